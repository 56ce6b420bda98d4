//! What the vault's open chain asks of the log rows: which of its zxids must be told apart, and
//! where a row should end. The costs are on the scale of those in [`super::rows`].

use crate::stage::facts::scene::Scene;
use crate::stage::facts::vault::BackupFacts;
use crate::telling::moves::RestorePart;
use crate::telling::moves::recovery::SINGLY;
use zablab_store::base::Order;
use zablab_store::model::Zxid;

/// The costs of merging two rows across these places.
const RESTORE_POINT: u32 = 600;
const HOLE: u32 = 400;
const REPLAYED: u32 = 330;
const MAIN_BACKUP: u32 = 270;
const NEAR_POINT: u32 = 60;
const SNAPSHOT: u32 = 50;
const OTHER_BACKUP: u32 = 40;
const RECORD: u32 = 10;

/// Only so many of the newest backups and records can have rows of their own.
const NEWEST: usize = 6;

/// Ascending zxids of the chain, each with the cost of not ending a row there.
pub(super) fn row_ends(scene: &Scene) -> Vec<(Zxid, u32)> {
    let (chain, mut ends) = (&scene.chain, Vec::new());
    let Some(base) = scene.chained().next() else {
        return ends;
    };
    let main = if chain.is_subject {
        MAIN_BACKUP
    } else {
        NEAR_POINT
    };
    let snapshot = base.contents.snapshot_end;
    ends.extend([
        (snapshot, SNAPSHOT),
        (base.contents.fuzzy_end(), SNAPSHOT),
        (base.top(), main),
    ]);
    for (age, backup) in scene.chained().rev().enumerate() {
        let cost = match () {
            () if backup.is_deleted() => HOLE,
            () if age == 0 || chain.focus.as_ref() == Some(&backup.name) => main,
            () if age < NEWEST => OTHER_BACKUP,
            () => continue,
        };
        ends.extend(edges(backup).map(|it| (it, cost)));
    }
    for (first, last) in chain.zxids.all() {
        ends.extend([(*first, 0), (*last, 0)]);
    }
    let logged = chain.zxids.after(snapshot);
    let newest = scene
        .chained_records((snapshot.next(), Zxid(i64::MAX)))
        .rev()
        .take(NEWEST);
    for zxid in newest
        .filter(|it| !it.txn.body.is_of_session())
        .map(|it| it.zxid())
    {
        let own = [Zxid(zxid.0 - 1), zxid]
            .into_iter()
            .filter(|it| chain.zxids.contains((*it, *it)));
        ends.extend(own.map(|it| (it, RECORD)));
    }

    let restore = scene
        .restore
        .as_ref()
        .filter(|it| scene.is_chained(&it.backup));
    let rebuild = scene
        .rebuild
        .as_ref()
        .filter(|it| scene.is_chained(&it.backup));
    let up_to = |zxid: Zxid| logged.descending().skip_while(move |it| *it > zxid);
    if let Some(point) = restore.map(|it| it.point).or(rebuild.map(|it| it.point)) {
        let cost = if chain.is_subject { NEAR_POINT } else { RECORD };
        ends.extend(up_to(point).take(SINGLY + 1).map(|it| (it, cost)));
    }
    if let Some(point) = scene.restore.as_ref().map(|it| it.point) {
        ends.push((point, RESTORE_POINT));
        ends.extend(logged.after(point).first().map(|it| (it, NEAR_POINT)));
    }
    if let Some(RestorePart::Replays(first, last)) = rebuild.and_then(|it| it.part) {
        ends.extend([
            (last, REPLAYED),
            (up_to(first).nth(1).unwrap_or(snapshot), REPLAYED),
        ]);
    }
    ends.retain(|(zxid, _)| zxid.counter() > 0 && zxid.0 > 0);
    ends.order_by_key(|(zxid, cost)| (*zxid, u32::MAX - cost));
    ends.dedup_by_key(|(zxid, _)| *zxid);
    ends
}

fn edges(backup: &BackupFacts) -> impl Iterator<Item = Zxid> {
    backup.follows.into_iter().chain([backup.top()])
}

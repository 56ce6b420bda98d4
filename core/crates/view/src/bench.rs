//! From the world to the frame.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::followed::{Followed, FollowedView, ReadView};
use super::frame::{
    ByteScale, Cell, CellState, Columns, EnsembleView, Fate, Fold, Frame, Lamp, ServerRow, Zx,
};
use super::ledger::{has_won, in_column, overruled};
use super::log_index::LogIndex;
use super::past_decisions::Recall;
use super::rows::Source;
use super::{backup_transfers, clients, cover, own_logs, phase, quorum, rows, said, verdict, wire};
use zablab_sim::check::Monitor;
use zablab_sim::protocol::zab::state::{Phase, Role};
use zablab_sim::world::{Cause, Message, Outcome, RequestOutcome, Step, World};
use zablab_store::base::{Gather, Order, ServerId};
use zablab_store::model::{Epoch, ErrorCode, Record, Zxid};

/// Columns of a frame; a page shows as many as it has room for.
const COLUMNS: usize = 24;
/// Messages of a frame; more cannot be told apart.
const MESSAGES: usize = 150;
/// Bytes of a log that a disk bar shows.
const BAR: u64 = 4_096;

/// What a frame is made from.
pub struct FrameInput<'a> {
    /// The world after the step.
    pub world: &'a World,
    /// The step that led here; none at the start.
    pub step: Option<&'a Step>,
    /// Says whether the ensemble has committed a transaction.
    pub is_committed: &'a dyn Fn(Zxid) -> bool,
    /// The checks, at that moment or later.
    pub monitor: &'a Monitor,
    /// The newest transaction that is committed.
    pub committed: Zxid,
    /// How many writes behind this one are committed; sessions are not counted.
    pub behind: &'a dyn Fn(Zxid) -> u64,
    /// What was noted before.
    pub recall: Recall<'a>,
    /// The write that a reader follows, when a lesson names one.
    pub followed: Option<Followed>,
    /// All that it names; a client that does not exist yet has none.
    pub named: Vec<Option<Followed>>,
    /// What its clients read.
    pub reads: Vec<ReadView>,
    /// The newest writes that clients were told of.
    pub told: Vec<Zxid>,
    /// The newest transaction to be shown as a column; the newest there is when the reader did not
    /// ask for older ones.
    pub until: Option<Zxid>,
    /// I1 to I6.
    pub lamps: Vec<Lamp>,
}

impl FrameInput<'_> {
    fn record(&self, zxid: Zxid) -> Option<Arc<Record>> {
        in_column(self.world, self.monitor, zxid)
    }

    fn overruled(&self, zxid: Zxid) -> Option<(Epoch, ServerId)> {
        overruled(self.world, self.monitor, zxid)
    }
}

impl Frame {
    /// The frame of a moment. `logs` only saves work.
    pub fn of(input: FrameInput<'_>, logs: &mut LogIndex) -> Self {
        let FrameInput { world, step, .. } = input;
        let until = input.until.unwrap_or(Zxid(i64::MAX));
        let mut sources: Vec<Source<'_>> = world
            .hosts()
            .iter()
            .map(|host| {
                let tail = logs.tail(host.id, &host.disk, COLUMNS, until);
                Source::of(host, tail, input.recall, input.monitor)
            })
            .collect();
        note_told(world, &mut sources);
        let (zxids, gone) = newest(&input, &sources, until);
        let servers = rows(&input, &sources, &zxids);
        let mut columns = columns(&input, &sources, &zxids);
        let column = |zxid: &Zxid| zxids.binary_search(zxid).ok();
        // That a session began or ended is nothing to lose.
        let is_write = |zxid: &&Zxid| {
            input
                .record(**zxid)
                .is_none_or(|it| !it.txn.body.is_of_session())
        };
        columns.lost = gone.iter().filter(is_write).filter_map(column).collect();
        let named = input.followed.and_then(|followed| column(&followed.zxid?));
        // The highlight and the line below are about one write.
        if let Some(at) = named.filter(|_| columns.lens.is_some()) {
            columns.lens = columns.open.contains(&at).then_some(at);
        }
        // Without a leader a number says nothing of a write.
        let has_leader = world.config().protocol.has_leader();
        let last = zxids.len().checked_sub(1).filter(|_| has_leader);
        let verdict = last.map(|last| {
            let at = named.or(columns.lens).unwrap_or(last);
            let mut fate = fate(&input, zxids[at]);
            // What had an OK was committed, also when a restore left it out.
            fate.committed |= gone.contains(&zxids[at]);
            verdict::verdict(world, &servers, at, zxids[at], &fate)
        });
        let followed = input.followed.or_else(|| {
            let at = columns.lens.or(zxids.len().checked_sub(1))?;
            // That a session was opened is only told where a text speaks of it.
            let newest = Followed::by_record(world, &*input.record(zxids[at])?);
            newest.filter(|it| !it.opens)
        });
        let follow = |it: Followed| follow(it, &input, &sources, &servers, &zxids);
        Self {
            followed: followed.map(follow),
            named: input.named.iter().map(|it| it.map(follow)).collect(),
            step: world.steps(),
            now_us: world.now().0,
            digest: format!("{:#018x}", world.digest()),
            ensemble: ensemble(world),
            scale: scale(&servers),
            messages: messages(world),
            lost: lost(step)
                .take(MESSAGES)
                .map(|m| wire::view(m, world, Fate::Lost))
                .collect(),
            cuts: world.cuts().collect(),
            groups: cover::groups(world),
            backups: cover::backups(world),
            // Who has never taken a backup is not reminded of it at every step.
            gap: cover::gap(world, input.committed, input.behind)
                .filter(|_| world.vault().iter().next().is_some()),
            cargo: backup_transfers::cargo(world, step),
            clients: clients::views(world, step, &gone),
            store: clients::store(world, step),
            caption: said::caption(world, step),
            phase: phase::phase(world, &servers, input.recall),
            verdict,
            columns,
            servers,
            lamps: input.lamps,
            reads: input.reads,
        }
    }
}

fn ensemble(world: &World) -> EnsembleView {
    let config = world.config();
    let count = |list: &[ServerId]| u8::try_from(list.len()).unwrap_or(u8::MAX);
    let own = config.profile.switches();
    EnsembleView {
        voters: count(&config.ensemble.voters),
        observers: count(&config.ensemble.observers),
        majority: u8::try_from(quorum::disks_needed(world)).unwrap_or(u8::MAX),
        protocol: config.protocol.name().to_owned(),
        tick_ms: config.tick.as_ms(),
        init_limit: config.init_limit,
        sync_limit: config.sync_limit,
        profile: config.profile.name().to_owned(),
        force_sync: config.force_sync,
        off: config
            .switches
            .off()
            .filter(|s| own.on(*s))
            .map(|s| s.card().name.to_owned())
            .collect(),
    }
}

/// Marks the writes for which servers have sent an OK to clients.
fn note_told(world: &World, sources: &mut [Source<'_>]) {
    for client in world.clients() {
        for invocation in client.history.iter().rev().take(clients::HISTORY) {
            if let RequestOutcome::Told {
                txn: Some(zxid),
                server,
                reply,
                ..
            } = &invocation.outcome
                && reply.outcome() == ErrorCode::Ok
                && let Some(source) = sources.iter_mut().find(|s| s.host.id == *server)
            {
                source.told.insert(*zxid);
            }
        }
    }
}

/// What became of the write that a reader follows.
fn follow(
    followed: Followed,
    input: &FrameInput<'_>,
    sources: &[Source<'_>],
    rows: &[ServerRow],
    zxids: &[Zxid],
) -> FollowedView {
    let zxid = followed.zxid;
    let deletes = |source: &&Source<'_>| {
        let least = match source.host.process {
            Some(_) => CellState::Applied,
            None => CellState::Durable,
        };
        let did = |zxid: Zxid| source.cell(zxid, &fate(input, zxid)).state >= least;
        followed.undone.is_some_and(did)
    };
    let column = zxid.and_then(|zxid| zxids.binary_search(&zxid).ok());
    // What servers hold of the older ones says nothing of a write that a later leader did not have.
    let is_older = |zxid: Zxid| zxids.first().is_some_and(|first| zxid < *first);
    let folded = zxid.is_some_and(|zxid| is_older(zxid) && input.overruled(zxid).is_none());
    followed.view(
        input.world,
        (column, folded),
        rows,
        zxid.is_some_and(|zxid| {
            (input.is_committed)(zxid) && has_won(input.world, input.monitor, zxid) != Some(false)
        }),
        zxid.is_some_and(|zxid| input.overruled(zxid).is_some()),
        sources.iter().filter(deletes).map(|s| s.host.id).collect(),
    )
}

/// The zxids of the columns, ascending, and those of them that are lost although a client was told.
///
/// Where no log holds any, the end of the newest snapshot stands for all that is in it: so it is after a
/// restore. A followed write and one with an OK keep their columns when no log holds them any more.
fn newest(input: &FrameInput<'_>, sources: &[Source<'_>], until: Zxid) -> (Vec<Zxid>, Vec<Zxid>) {
    let counts = |zxid: &Zxid| is_transaction(zxid) && *zxid <= until;
    let logged = sources.iter().flat_map(Source::zxids).filter(counts);
    let mut all: BTreeSet<Zxid> = logged.gather();
    if all.is_empty() {
        let snapshots = sources.iter().filter_map(|source| source.tail.snapshot());
        all.extend(snapshots.filter(counts).max());
    }
    let skip = all.len().saturating_sub(COLUMNS);
    let mut shown: BTreeSet<Zxid> = all.into_iter().skip(skip).gather();
    let first = shown.first().copied().unwrap_or(Zxid::ZERO);
    let lost: Vec<Zxid> = input
        .told
        .iter()
        .copied()
        .filter(|z| is_lost(input, sources, *z))
        .collect();
    let named = input.named.iter().flatten().filter_map(|it| it.zxid);
    // What a server cut from its log may still be in its data.
    let shows = |zxid: &Zxid| {
        let record = input.record(*zxid);
        let mut shown = sources.iter().map(|it| it.shown(*zxid, record.as_deref()));
        shown.any(|shown| shown == Some(true))
    };
    let cut = input.recall.all_cut().filter(|zxid| *zxid > first);
    let strays = cut.filter(shows);
    let kept = input.told.iter().copied().chain(named).chain(strays);
    shown.extend(kept.filter(|zxid| counts(zxid) && *zxid > first));
    // Writes can also be lost between what the snapshots hold and the first record of the logs.
    let before = older(sources, first).last().copied();
    for zxid in lost.iter().filter(|it| before < Some(**it) && **it < first) {
        shown.insert(*zxid);
        shown.extend(before);
    }
    (shown.into_iter().collect(), lost)
}

/// Is it on no disk and in no memory, or did the newest leader begin without it?
fn is_lost(input: &FrameInput<'_>, sources: &[Source<'_>], zxid: Zxid) -> bool {
    let holds = |source: &Source<'_>| {
        let tail = &source.tail;
        // What lies outside the records that are looked at is not lost only for that.
        let older = tail.first.is_some() && tail.records.first().is_some_and(|r| zxid < r.zxid);
        let newer = tail.next.is_some_and(|next| zxid >= next);
        older || newer || source.has(zxid, input.record(zxid).as_deref())
    };
    input.overruled(zxid).is_some() || !sources.iter().any(holds)
}

/// An epoch begins at counter 0; a file or a history may end there, but no transaction has that number.
fn is_transaction(zxid: &Zxid) -> bool {
    zxid.counter() > 0
}

fn fate(input: &FrameInput<'_>, zxid: Zxid) -> rows::Fate {
    rows::Fate {
        committed: (input.is_committed)(zxid),
        won: has_won(input.world, input.monitor, zxid),
        overruled: input.overruled(zxid),
        record: input.record(zxid),
    }
}

fn rows(input: &FrameInput<'_>, sources: &[Source<'_>], zxids: &[Zxid]) -> Vec<ServerRow> {
    let fates: Vec<rows::Fate> = zxids.iter().map(|zxid| fate(input, *zxid)).collect();
    let row = |source: &Source<'_>| {
        let mut row = source.row(input.world);
        let columns = zxids.iter().zip(&fates);
        let oldest = zxids.first().copied().unwrap_or(Zxid::ZERO);
        let displaced = own_logs::displaced(input.world, source.host, oldest);
        row.cells = columns
            .map(|(zxid, fate)| Cell {
                displaced: displaced.contains(zxid),
                ..source.cell(*zxid, fate)
            })
            .collect();
        // Older transactions are as far as the oldest one shown, which follows them.
        if let (Some(first), Some(last)) = (zxids.first(), last_folded(sources, zxids)) {
            row.fold.state = folded(source, last, row.cells[0].state);
            row.fold.durable = source.is_durable_before(*first);
        }
        row
    };
    sources.iter().map(row).collect()
}

/// What a server holds of everything up to `last`: all of it, or it counts as missing. How far one
/// comes that holds a part is in [`ServerRow::reaches`].
fn folded(source: &Source<'_>, last: Zxid, at_next: CellState) -> CellState {
    let applied = source.status().map(|status| status.applied);
    let holds = at_next >= CellState::Durable
        || source.tail.snapshot() >= Some(last)
        || source.zxids().any(|zxid| zxid == last);
    match applied {
        Some(applied) if applied >= last => CellState::Applied,
        _ if holds => CellState::Committed,
        _ => CellState::Missing,
    }
}

fn columns(input: &FrameInput<'_>, sources: &[Source<'_>], zxids: &[Zxid]) -> Columns {
    let is_open = |z: &Zxid| *z > input.committed && input.overruled(*z).is_none();
    let open = (0..zxids.len()).filter(|at| is_open(&zxids[*at])).collect();
    let later = input.until.and_then(|until| later(sources, until));
    let lens = zxids.last().is_some_and(|last| *last > input.committed) && later.is_none();
    let statuses = || sources.iter().filter_map(Source::status);
    let has_leader = input.world.config().protocol.has_leader();
    let mut leaders: Vec<(i64, ServerId)> = statuses()
        .filter(|s| s.phase == Phase::Broadcast && has_leader)
        .filter_map(|s| Some((s.current.0, s.leader?)))
        .collect();
    leaders.order();
    leaders.dedup();
    // What a server once promised to a leader that is gone is no epoch that comes.
    let coming = statuses().map(|s| {
        if s.role == Role::Leading {
            s.accepted.0
        } else {
            s.current.0
        }
    });
    let newest_epoch = coming.max().unwrap_or(0);
    let last_epoch = zxids.last().map_or(0, |z| z.epoch().0);
    Columns {
        fold: fold(sources, zxids),
        shown: zxids.iter().map(|z| Zx::from(*z)).collect(),
        later,
        open,
        lens: lens.then(|| zxids.len() - 1),
        lost: Vec::new(),
        leaders,
        next_epoch: (newest_epoch > last_epoch).then_some(newest_epoch),
    }
}

/// What lies behind the newest column that the reader asked for.
fn later(sources: &[Source<'_>], until: Zxid) -> Option<Fold> {
    let logged = sources.iter().flat_map(|s| [s.tail.next, s.tail.newest]);
    let known = logged
        .flatten()
        .chain(sources.iter().flat_map(Source::zxids));
    let behind: BTreeSet<Zxid> = known.filter(|z| *z > until && is_transaction(z)).gather();
    Some(folded_into_one(
        *behind.first()?,
        *behind.last()?,
        behind.len(),
    ))
}

/// A column for many. Within an epoch the numbers say how many they are, else so many as are known.
fn folded_into_one(first: Zxid, last: Zxid, known: usize) -> Fold {
    Fold {
        first: first.into(),
        last: last.into(),
        count: match first.epoch() == last.epoch() {
            true => u64::from(last.counter() - first.counter()) + 1,
            false => known as u64,
        },
    }
}

/// The last transaction before the columns, if anybody knows of one.
fn last_folded(sources: &[Source<'_>], zxids: &[Zxid]) -> Option<Zxid> {
    let first_shown = *zxids.first()?;
    let last = older(sources, first_shown).last().copied()?;
    Some(if last.epoch() == first_shown.epoch() {
        Zxid(first_shown.0 - 1)
    } else {
        last
    })
}

fn older(sources: &[Source<'_>], first_shown: Zxid) -> BTreeSet<Zxid> {
    let known = sources.iter().flat_map(Source::zxids);
    let oldest = sources.iter().filter_map(|s| s.tail.first);
    let snapshots = sources.iter().filter_map(|s| s.tail.snapshot());
    // A snapshot holds everything from the first write on, whatever was purged from the logs.
    let first = Zxid::new(first_shown.epoch(), 1);
    let begins = snapshots.clone().any(|zxid| zxid >= first).then_some(first);
    let all = known.chain(oldest).chain(snapshots).chain(begins);
    all.filter(|z| *z < first_shown && is_transaction(z))
        .gather()
}

fn fold(sources: &[Source<'_>], zxids: &[Zxid]) -> Option<Fold> {
    let first_shown = *zxids.first()?;
    let all = older(sources, first_shown);
    let last = last_folded(sources, zxids)?;
    Some(folded_into_one(*all.first()?, last, all.len()))
}

/// One scale for all bars: from the start of the file, or its last few kilobytes.
fn scale(rows: &[ServerRow]) -> ByteScale {
    let disks = || rows.iter().map(|row| &row.disk);
    let mut files: Vec<&String> = disks().filter_map(|d| d.file.as_ref()).collect();
    files.dedup();
    let to = disks()
        .map(|d| d.durable + d.pending + d.lost)
        .max()
        .unwrap_or(0);
    ByteScale {
        file: match files.as_slice() {
            [one] => Some((*one).clone()),
            _ => None,
        },
        from: to.saturating_sub(BAR) / 1_024 * 1_024,
        to: to.max(64),
    }
}

/// The newest messages on the wire.
fn messages(world: &World) -> Vec<super::frame::MessageView> {
    let on_it = world.in_flight().filter(|m| !world.waits_behind_tree(m));
    let mut flying: Vec<_> = on_it.collect();
    flying.order_by_key(|m| m.id);
    let skip = flying.len().saturating_sub(MESSAGES);
    let newest = flying.into_iter().skip(skip);
    newest
        .map(|m| wire::view(m, world, wire::pace(m, world)))
        .collect()
}

/// Messages that this step lost, or that reached nobody.
fn lost(step: Option<&Step>) -> impl Iterator<Item = &Message> {
    let unheard = step.and_then(|step| match &step.cause {
        Cause::Dropped(message) => Some(&**message),
        _ => None,
    });
    let outcomes = step.map_or(&[][..], |step| &step.outcomes);
    let on_the_way = outcomes.iter().filter_map(|outcome| match outcome {
        Outcome::Lost(message) => Some(&**message),
        _ => None,
    });
    unheard.into_iter().chain(on_the_way)
}

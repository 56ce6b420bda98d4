//! Checks the order of replies: in real time, within a session, and after a sync. These checks need no
//! model of the tree.

use litemap::LiteMap;

use super::{Answered, ClientHistory, Contradiction, ContradictionKind, Histories};
use zablab_store::base::{Instant, Order, SessionId};
use zablab_store::model::{ErrorCode, Request, Zxid};

/// Returns all ordering violations.
pub(super) fn judge(histories: &Histories) -> Vec<Contradiction> {
    let mut faults = Vec::new();
    real_time(histories, &mut faults);
    for story in &histories.stories {
        in_session(story, &mut faults);
    }
    after_sync(histories, &mut faults);
    faults
}

/// An index that answers: of the replies that had arrived by a given time, which one has the highest zxid?
struct HighestReplies<'a> {
    by_time: Vec<(Instant, Answered<'a>)>,
}

impl<'a> HighestReplies<'a> {
    fn of(answers: impl Iterator<Item = Answered<'a>>) -> Self {
        let mut all: Vec<Answered<'a>> = answers.collect();
        all.order_by_key(|a| a.at);
        let mut by_time: Vec<(Instant, Answered<'a>)> = Vec::new();
        for answer in all {
            let best = match by_time.last() {
                Some((_, before)) if before.zxid() >= answer.zxid() => *before,
                _ => answer,
            };
            by_time.push((answer.at, best));
        }
        Self { by_time }
    }

    /// The reply with the highest zxid among those that arrived before `at`.
    fn before(&self, at: Instant) -> Option<&Answered<'a>> {
        let place = self.by_time.partition_point(|(t, _)| *t < at);
        place.checked_sub(1).map(|last| &self.by_time[last].1)
    }
}

/// Checks that a write is ordered after every read and write that was answered before it was sent.
fn real_time(histories: &Histories, faults: &mut Vec<Contradiction>) {
    let known = HighestReplies::of(histories.answered());
    for write in histories.answered() {
        let (Some(zxid), Some(before)) = (write.txn, known.before(write.asked.invoked)) else {
            continue;
        };
        if before.zxid() >= zxid {
            faults.push(Contradiction::of(
                ContradictionKind::RealTime,
                before.named(),
                write.named(),
            ));
        }
    }
}

/// The last reply that a session has received, and the last reply to one of its writes.
#[derive(Clone, Copy, Default)]
struct LastReplies<'a> {
    last: Option<Answered<'a>>,
    write: Option<Answered<'a>>,
}

fn in_session(story: &ClientHistory, faults: &mut Vec<Contradiction>) {
    let mut sessions: LiteMap<SessionId, LastReplies<'_>> = LiteMap::new();
    for now in story.answered().filter(|a| a.reply.zxid > Zxid::ZERO) {
        let told = sessions.entry(now.asked.session).or_default();
        let mut fault = |kind, before: &Answered<'_>| {
            faults.push(Contradiction::of(kind, before.named(), now.named()));
        };
        if let Some(before) = told.last {
            if now.at < before.at {
                fault(ContradictionKind::ReplyOrder, &before);
            }
            if now.reply.zxid < before.reply.zxid {
                fault(ContradictionKind::WentBack, &before);
            }
        }
        if let Some(write) = told.write {
            if now.txn.is_some_and(|zxid| Some(zxid) <= write.txn) {
                fault(ContradictionKind::WriteOrder, &write);
            }
            if Some(now.reply.zxid) < write.txn {
                fault(ContradictionKind::OwnWriteUnseen, &write);
            }
        }
        told.last = Some(now);
        if now.txn.is_some() {
            told.write = Some(now);
        }
    }
}

/// Checks that a read after a sync in the same session sees every write confirmed before the sync was sent. The rule applies only
/// if one server answered both the sync and the read, and had reached the write's epoch at the sync.
fn after_sync(histories: &Histories, faults: &mut Vec<Contradiction>) {
    let confirmed = |a: &Answered<'_>| a.txn.is_some() && a.reply.outcome() == ErrorCode::Ok;
    let known = HighestReplies::of(histories.answered().filter(confirmed));
    for story in &histories.stories {
        let mut sync: Option<Answered<'_>> = None;
        for now in story.answered().filter(|a| a.reply.zxid > Zxid::ZERO) {
            if matches!(now.asked.request, ref r if matches!(**r, Request::Sync { .. })) {
                sync = Some(now);
            }
            let Some(sync) = sync.filter(|s| s.asked.session == now.asked.session) else {
                continue;
            };
            let Some(write) = known.before(sync.asked.invoked) else {
                continue;
            };
            let same_epoch = sync.reply.zxid.epoch() >= write.zxid().epoch();
            let same_server = sync.server == now.server;
            if same_epoch && same_server && Some(now.reply.zxid) < write.txn {
                faults.push(Contradiction::of(
                    ContradictionKind::StaleAfterSync,
                    write.named(),
                    now.named(),
                ));
            }
        }
    }
}

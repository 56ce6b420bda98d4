//! Finds a write again in another run, where its zxid differs.
//!
//! A write that a command has asked for is known by its request. Any other, such as a recipe's or
//! the end of a session, is known by what it does and by its time.

use std::mem::discriminant;
use std::sync::Arc;

use zablab_sim::history::Recorded;
use zablab_sim::world::World;
use zablab_store::base::Instant;
use zablab_store::model::Record;

use super::probe::ReplayEnding;
use super::request::TrackedRequest;
use super::trial::State;
use crate::facts::explainer::Explainer;
use crate::facts::servers::log_index::LogIndex;
use crate::facts::writes::{WriteId, WriteState};
use crate::facts::znode_changes::parent;

#[derive(Clone, Debug)]
pub(super) struct TrackedWrite {
    record: Arc<Record>,
    request: Option<TrackedRequest>,
    /// Whether the write is gone although it had got its OK.
    was_confirmed: bool,
    /// Like writes before this time of the original run are other ones.
    pub(super) not_before: Option<Instant>,
    /// The step of that time, which a replay changes to its own when it gets there.
    pub(super) from: u64,
}

impl TrackedWrite {
    pub(super) fn new(explainer: Explainer<'_>, record: &Arc<Record>) -> Self {
        let (timeline, writes) = (explainer.timeline, explainer.writes);
        let id = writes.id_of(record);
        let request = TrackedRequest::of(explainer, id).filter(|it| it.command.is_some());
        let time = |it: &Record| {
            Some(
                timeline
                    .index(timeline.monitor().first_seen(it.zxid())?.0)?
                    .at,
            )
        };
        let earlier = writes
            .transactions()
            .filter(|it| request.is_none() && it.zxid() < record.zxid() && is_like(it, record));
        let between = earlier.last().and_then(|it| time(it).zip(time(record)));
        let not_before = between.map(|(earlier, own)| Instant(earlier.0.midpoint(own.0)));
        Self {
            record: Arc::clone(record),
            was_confirmed: (writes.state(id, &mut LogIndex::default())).is_broken_promise(),
            request,
            not_before,
            from: not_before.map_or(0, |it| timeline.briefs().first_at(it)),
        }
    }

    pub(super) fn begin(&mut self, world: &World) {
        self.request.iter_mut().for_each(|it| it.begin(world));
    }

    pub(super) fn note_command(&mut self, recorded: &Recorded, world: &World) {
        (self.request.iter_mut()).for_each(|it| it.note_command(recorded, world));
    }

    /// The transactions of a replay that may stand for the write, oldest first.
    pub(super) fn found<'a>(&self, state: &'a State) -> Vec<&'a Arc<Record>> {
        if let Some(request) = &self.request {
            let id = request.entries.clone().next();
            let record = id.and_then(|it| {
                (state.writes()).record(WriteId::request(request.client, it as u32))
            });
            return Vec::from_iter(record.filter(|it| is_like_kind(it, &self.record)));
        }
        // A session that was opened during the replay may have another id.
        let is_own = |it: &Record| it.txn.header.session == self.record.txn.header.session;
        let has_session = state.monitor.seen().any(|(it, _)| is_own(it));
        let all = state.monitor.seen().filter(|(it, seen)| {
            seen.0 >= self.from && is_like(it, &self.record) && (is_own(it) || !has_session)
        });
        all.map(|(it, _)| it).collect()
    }

    /// `None` if the write is gone at the end of a replay, as it is in the run.
    pub(super) fn fate(&self, state: &State) -> Option<ReplayEnding> {
        let (writes, mut logs) = (state.writes(), LogIndex::default());
        let is_gone = |write: &WriteState| match self.was_confirmed {
            true => write.is_broken_promise(),
            false => write.fate.gone().is_some(),
        };
        let mut ending = ReplayEnding::NoOccasion;
        for record in self.found(state) {
            let write = writes.state(writes.id_of(record), &mut logs);
            let is_kept = write.fate.was_committed() && write.fate.gone().is_none();
            ending = match () {
                () if is_gone(&write) => return None,
                () if is_kept && self.request.is_some() => ReplayEnding::Kept,
                () if write.fate.gone().is_some() => ReplayEnding::Unconfirmed,
                () => ReplayEnding::Otherwise,
            };
        }
        Some(ending)
    }
}

fn is_like_kind(one: &Record, other: &Record) -> bool {
    discriminant(&one.txn.body) == discriminant(&other.txn.body)
}

fn is_like(one: &Record, other: &Record) -> bool {
    is_like_kind(one, other) && place(one) == place(other)
}

/// The first znode of a transaction. The name of a sequential one differs from run to run, so its
/// parent stands for it.
fn place(record: &Record) -> Option<&str> {
    let path = *record.txn.body.paths().first()?;
    let digits = path.bytes().rev().take_while(u8::is_ascii_digit).count();
    Some(if digits < 10 { path } else { parent(path) })
}

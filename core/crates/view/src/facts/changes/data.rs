//! What a stretch of a run has cost: lost writes, broken guarantees, and time without writes.

use std::ops::Range;

use zablab_sim::check::assumption::BrokenAssumption;
use zablab_sim::check::{INVARIANTS, Violation};
use zablab_sim::history::Timeline;
use zablab_sim::world::command::{CommandClass, DamageKind};
use zablab_sim::world::{Command, World};
use zablab_store::base::{Duration, Order, ServerId};
use zablab_store::model::Zxid;

use crate::facts::servers::log_index::LogIndex;
use crate::facts::why::actions::so_far;
use crate::facts::writes::{Fate, Gone, WriteId, WriteState, Writes};

/// How many of the newest writes are searched for one that is lost.
const NEWEST: usize = 24;

/// Confirmed writes that the servers have lost, other than by a restore that gave them up.
pub(crate) struct Loss {
    /// They are in the order of their zxids, and there is at least one.
    pub(crate) writes: Vec<WriteState>,
    /// The newest of them that a backup holds, and that backup.
    pub(crate) saved: Option<(Zxid, String)>,
    /// The oldest of them that no backup holds.
    pub(crate) missing: Option<(Zxid, Gone)>,
    pub(crate) cause: Option<LossCause>,
}

#[derive(Clone, Debug)]
pub(crate) enum LossCause {
    /// These servers had this write on disk when they were wiped.
    Wipes(Vec<ServerId>, Zxid),
    Assumption(BrokenAssumption),
}

impl Loss {
    pub(crate) fn since(
        timeline: &Timeline,
        start: u64,
        now: &Writes<'_>,
        logs: &mut LogIndex,
    ) -> Option<Self> {
        let confirmed = now.confirmed(NEWEST).into_iter();
        let mut writes = Vec::from_iter(confirmed.map(|id| now.state(id, logs)));
        writes.retain(|it| it.is_broken_promise() && it.fate != Fate::Lost(Gone::Declared));
        let then = writes.first().map(|_| timeline.world_at(start))?;
        writes.retain(|it| !was_lost(&now.in_world(&then), it.id, logs));
        writes.order_by_key(|it| it.zxid);
        let backup = |it: &WriteState| backups_with(it.id, now).pop().map(str::to_owned);
        let missing = writes.iter().find(|it| backup(it).is_none());
        Some(Self {
            cause: LossCause::of(writes.first()?, timeline, start, now),
            saved: writes.iter().rev().find_map(|it| it.zxid.zip(backup(it))),
            missing: missing.and_then(|it| it.zxid.zip(it.fate.gone())),
            writes,
        })
    }

    pub(crate) fn is_newer_than(&self, then: &Writes<'_>, logs: &mut LogIndex) -> bool {
        self.writes.iter().any(|it| !was_lost(then, it.id, logs))
    }
}

fn was_lost(then: &Writes<'_>, id: WriteId, logs: &mut LogIndex) -> bool {
    then.invocation(id).is_some() && then.state(id, logs).is_broken_promise()
}

impl LossCause {
    /// The checker's finding. It names one disk at most, so other wipes are read from the record.
    fn of(write: &WriteState, timeline: &Timeline, start: u64, now: &Writes<'_>) -> Option<Self> {
        let violation = first_violation(timeline, start..now.world().steps())?;
        let assumption = violation.assumption.clone()?;
        if !matches!(&assumption, BrokenAssumption::Damaged(it) if it.kind == DamageKind::Wiped) {
            return Some(Self::Assumption(assumption));
        }
        let wipes = so_far(timeline, now.world())
            .iter()
            .filter_map(|it| match *it.command {
                Command::Wipe(server) if Some(it.at_step) >= write.proposed_in => {
                    let then = timeline.world_at(it.at_step);
                    let state = now
                        .in_world(&then)
                        .state(write.id, &mut LogIndex::default());
                    state.on(server).durable.then_some(server)
                }
                _ => None,
            });
        let mut wiped = Vec::from_iter(wipes);
        wiped.order();
        wiped.dedup();
        write
            .zxid
            .filter(|_| !wiped.is_empty())
            .map(|zxid| Self::Wipes(wiped, zxid))
    }
}

/// The backups that hold a write, unless they are known to be useless for a restore.
pub(crate) fn backups_with<'a>(id: WriteId, writes: &Writes<'a>) -> Vec<&'a str> {
    let vault = writes.world().vault();
    let holders = vault.iter().filter(|(name, backup)| {
        backup.counts() && writes.is_in_backup(id, backup) && vault.chain(name).is_ok()
    });
    holders.map(|(name, _)| &**name).collect()
}

/// Whether there is data, and both the checker and the newest writes show that it is safe.
pub(crate) fn is_safe(timeline: &Timeline, now: &Writes<'_>, logs: &mut LogIndex) -> bool {
    let mut confirmed = now.confirmed(NEWEST);
    confirmed.retain(|it| now.invocation(*it).is_some());
    !confirmed.is_empty()
        && first_violation(timeline, 0..now.world().steps()).is_none()
        && confirmed
            .iter()
            .all(|it| now.state(*it, logs).fate == Fate::Kept)
}

/// The stage flags only the main guarantees, so those come first.
pub(crate) fn first_violation(timeline: &Timeline, steps: Range<u64>) -> Option<&Violation> {
    let all = timeline.monitor().verdicts().violations();
    all.filter(|it| steps.contains(&it.at.0))
        .min_by_key(|it| (!is_main(it), it.at))
}

pub(crate) fn is_main(violation: &Violation) -> bool {
    INVARIANTS
        .iter()
        .any(|(_, main)| *main == violation.property)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outage {
    /// There was a fault, but writes never stopped.
    Avoided,
    Lasted(Duration),
    /// The time includes a part before the reader acted.
    Continued(Duration),
}

impl Outage {
    /// Sums up `periods`, the outages that have ended after `since` steps.
    pub(crate) fn of(
        periods: &[Range<u64>],
        timeline: &Timeline,
        since: u64,
        now: &World,
    ) -> Option<Self> {
        if periods.is_empty() {
            let commands = so_far(timeline, now).iter().rev();
            let mut own = commands.take_while(|it| it.at_step >= since);
            return own
                .any(|it| it.command.class() == CommandClass::Fault)
                .then_some(Self::Avoided);
        }
        // The time before the first leader is no cost of anything that the reader did.
        let periods = periods.iter().filter(|it| it.start > 0);
        let time_after = |steps: u64| Some(timeline.index(steps - 1)?.at);
        let length = |it: &Range<u64>| Some(time_after(it.end)?.since(time_after(it.start)?));
        let time = periods.clone().filter_map(length).reduce(|a, b| a + b)?;
        Some(match periods.clone().any(|it| it.start <= since) {
            true => Self::Continued(time),
            false => Self::Lasted(time),
        })
    }
}

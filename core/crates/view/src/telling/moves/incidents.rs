//! Keeps the incidents of each step until its move is known. They belong to steps and not to
//! moves, so that no merging or skipping of moves can lose one.

use litemap::LiteMap;
use zablab_sim::world::{Cause, Step};
use zablab_store::base::StepId;

use crate::facts::incidents::{Incident, MessageFault};
use crate::facts::interrupts;

/// How much room the incidents of a step need.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Importance {
    /// At most, they correct a sentence that the step has anyway.
    Minor,
    /// They need a sentence, which may follow that of a folded move.
    Told,
    /// They need a move that is not folded.
    Decisive,
}

#[derive(Clone, Debug, Default)]
pub(super) struct IncidentLog {
    by_step: LiteMap<StepId, Vec<Incident>>,
    /// One incident of each kind since the last fault or repair.
    known: Vec<Incident>,
    /// Whether a wait has been told since the last fault, repair or victory.
    pub(super) is_stalled: bool,
}

impl IncidentLog {
    /// A lesson's own text tells its incidents, often after a question about them. So it keeps
    /// only those without which a sentence would be false.
    pub(super) fn add_planned(&mut self, step: &Step, all: &[Incident]) {
        let corrects =
            |it: &&Incident| matches!(it, Incident::OldNews(..) | Incident::DiskFull(..));
        self.keep(step, all.iter().filter(corrects).cloned().collect());
    }

    pub(super) fn add(&mut self, step: &Step, all: &[Incident]) -> Importance {
        if matches!(step.cause, Cause::Command(_)) && interrupts(step) {
            self.known.clear();
            self.is_stalled = false;
        }
        let (mut kept, mut importance) = (Vec::new(), Importance::Minor);
        for incident in all {
            match incident {
                Incident::Stalled(_) => self.is_stalled = true,
                Incident::Won(_) => self.is_stalled = false,
                _ => {}
            }
            let is_repeated = self.known.iter().any(|it| incident.repeats(it));
            importance = importance.max(match (incident, is_repeated) {
                // A slow link delays every message, and they all arrive.
                (Incident::Struck(MessageFault::SlowLink, _), true) => continue,
                (Incident::RefusedAgain(_), true) => continue,
                (Incident::RefusedAgain(_) | Incident::WatchesRenewed(..), _) => Importance::Told,
                (Incident::TimeoutRestarted(..), _) => Importance::Told,
                (Incident::OldNews(..), true) => Importance::Minor,
                (Incident::Won(_) | Incident::TwoLeaders(_), _) | (_, true) => Importance::Told,
                (_, false) => Importance::Decisive,
            });
            if !is_repeated && incident.is_repeatable() {
                self.known.push(incident.clone());
            }
            kept.push(incident.clone());
        }
        self.keep(step, kept);
        importance
    }

    fn keep(&mut self, step: &Step, incidents: Vec<Incident>) {
        if !incidents.is_empty() {
            self.by_step.insert(step.id, incidents);
        }
    }

    pub(super) fn of(&self, step: StepId) -> &[Incident] {
        self.by_step.get(&step).map_or(&[], Vec::as_slice)
    }

    /// Old news only qualifies another sentence, and says nothing by itself.
    pub(super) fn needs_sentence(&self, step: StepId) -> bool {
        self.of(step)
            .iter()
            .any(|it| !matches!(it, Incident::OldNews(..)))
    }

    /// Whether two steps fare alike, so that one sentence fits both. Only one of the servers whose
    /// election ends can win it.
    pub(super) fn are_alike(&self, one: StepId, other: StepId) -> bool {
        let covers = |one, other| {
            self.of(one).iter().all(|it| {
                matches!(it, Incident::Won(_))
                    || self.of(other).iter().any(|other| it.is_like(other))
            })
        };
        covers(one, other) && covers(other, one)
    }

    /// Whether a fault has struck the message that arrives in a step, or another of its broadcast.
    pub(super) fn has_told_sending(&self, step: &Step) -> bool {
        let Cause::Delivered(message) = &step.cause else {
            return false;
        };
        self.of(message.step).iter().any(|it| {
            matches!(it, Incident::Struck(_, it) if it.payload.word() == message.payload.word())
        })
    }
}

//! A move while it is being built: how it merges with others, and splits into the stages of a step.

use zablab_store::base::{Instant, StepId};
use zablab_store::model::Zxid;
use zablab_store::phrase::Phrase;

use super::facts::MoveFacts;
use super::recovery::RecoveryMove;
use super::restore::BackupReplay;
use super::subject::{FoldableActivity, MoveSubject};
use super::{Focus, MoveKind, MovePosition};

/// A move whose steps are still being collected.
#[derive(Clone, Debug)]
pub(super) struct OpenMove {
    pub(super) at: Instant,
    pub(super) steps: Vec<StepId>,
    pub(super) told: Vec<StepId>,
    pub(super) kind: MoveKind,
    pub(super) subject: MoveSubject,
    /// The write that the move's messages are about. Different writes get different moves, because "S1 and S2 acknowledge writes
    /// 3 and 4" would be false if each server acknowledged only one of them.
    pub(super) write: Option<Zxid>,
    /// Whether this is the first move after a fault or a chapter.
    pub(super) is_first: bool,
    /// The episode of the move's first step.
    pub(super) episode: Option<usize>,
    /// Whether this is the first move after a command of the reader.
    pub(super) begins_action: bool,
    /// If playback stops after this move, for example at a chapter, the number of steps up to that point.
    pub(super) stop: Option<u64>,
    pub(super) facts: MoveFacts,
}

impl OpenMove {
    /// Merges the following move into this one.
    pub(super) fn absorb(&mut self, later: Self) {
        self.steps.extend(later.steps);
        self.told.extend(later.told);
        self.facts.append(&later.facts);
        self.stop = later.stop;
    }

    /// Takes over the steps of a neighbouring move that is not shown.
    pub(super) fn take_steps(&mut self, other: Self) {
        self.steps.extend(other.steps);
        self.stop = self.stop.or(other.stop);
    }

    /// Whether this move shows a fault, or the message or fsync that a server was handling when it failed.
    pub(super) const fn is_fault(&self) -> bool {
        matches!(self.kind, MoveKind::Fault | MoveKind::BeforeFault)
    }

    pub(super) fn shares_actor_with(&self, other: &Self) -> bool {
        let mut actors = self.facts.actors.iter();
        actors.any(|it| other.facts.actors.contains(it))
    }

    /// The topic under which the move can be merged with others, or `None` if it is never merged, as for a fault, a read or
    /// a membership change.
    pub(super) fn topic(&self) -> Option<FoldableActivity> {
        self.subject
            .topic(&self.facts)
            .filter(|_| !self.is_fault() && self.facts.list_change.is_none())
    }

    /// If this move is caused by a timeout, returns an extra move to put before it, in which the user sees the timeout count
    /// down.
    pub(super) fn silence(&self) -> Option<Self> {
        let client = match self.subject {
            MoveSubject::Expiry(client) => Some(client),
            _ => None,
        };
        (self.facts.timed_out || client.is_some()).then(|| Self {
            steps: Vec::new(),
            kind: MoveKind::Silence,
            subject: MoveSubject::Silence(client),
            stop: None,
            ..self.clone()
        })
    }

    /// Returns one move for each stage of a server's recovery, to be played before `self`. `self` is changed to report only the
    /// end of the recovery.
    pub(super) fn split(&mut self, parts: Vec<RecoveryMove>) -> Vec<Self> {
        if let (MoveSubject::Recovered { zxid, .. }, false) = (&self.subject, parts.is_empty()) {
            self.subject = MoveSubject::EndOfRecovery(*zxid);
        }
        let part = |it: RecoveryMove| self.part(MoveKind::Recovery(it.what), it.line);
        parts.into_iter().map(part).collect()
    }

    /// A move that shows an early stage of this move's step.
    fn part(&self, kind: MoveKind, line: Phrase) -> Self {
        Self {
            steps: Vec::new(),
            kind,
            subject: MoveSubject::PartOfRecovery(line),
            stop: None,
            ..self.clone()
        }
    }

    /// The moves of a replay, to be played before `self`.
    pub(super) fn replay(&self, replay: &BackupReplay, focus: &Focus) -> Vec<Self> {
        let singly = match self.facts.detail {
            _ if focus.is_strict => usize::MAX,
            detail => detail.records_replayed_singly(),
        };
        let parts = replay.parts(singly).into_iter();
        parts
            .map(|(what, line)| self.part(MoveKind::Restore(what), line))
            .collect()
    }

    /// Whether the move `next` describes the same event on the same servers as this move, only for another write.
    pub(super) fn continues_with(&self, next: &Self) -> bool {
        let are_writes = self.write.is_some() && next.write.is_some();
        (are_writes || matches!(self.subject, MoveSubject::CatchUp(..)))
            && !next.is_first
            && !next.is_fault()
            && self.subject == next.subject
            && self.facts.is_like(&next.facts)
    }
}

/// Computes the playback position after each move, which is right after the newest step shown so far. Positions must be
/// distinct, so if several moves would share one, only the last move gets it. The earlier ones are placed one step before
/// it, with `MovePosition::part` counting 1, 2, and so on.
pub(super) fn positions(drafts: &[OpenMove]) -> Vec<MovePosition> {
    let mut newest = 0;
    let end = |draft: &OpenMove| {
        let first_told = draft.told.iter().min();
        let own = draft.steps.iter().chain(first_told).map(|it| it.0 + 1);
        newest = own.chain(draft.stop).fold(newest, u64::max);
        newest
    };
    let ends: Vec<u64> = drafts.iter().map(end).collect();
    let mut last = MovePosition::default();
    let position = |(at, draft): (usize, &OpenMove)| {
        let steps = ends[at] - 1;
        last = match draft.kind.is_part() || ends.get(at + 1) == Some(&ends[at]) {
            true if last.steps == steps => MovePosition {
                steps,
                part: last.part + 1,
            },
            true => MovePosition { steps, part: 1 },
            false => MovePosition::after(ends[at]),
        };
        last
    };
    drafts.iter().enumerate().map(position).collect()
}

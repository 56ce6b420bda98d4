//! The result with which a reader's own run ends. It leads with one outcome and its cause, and
//! keeps the other facts as details. It is computed from the run, and no author writes it.
//!
//! A cause comes from the record or from the checker. No action is blamed for merely being there.

mod draft;
mod ensemble;
mod write;

use std::ops::Range;

use zablab_sim::history::Timeline;
use zablab_sim::world::Command;
use zablab_store::phrase::Phrase;

use self::draft::{Draft, Line};
pub use self::draft::{Report, SHOWN_MAX};
use crate::facts::changes::data::{self, Loss, Outage};
use crate::facts::changes::{Aftermath, EnsembleChange};
use crate::facts::explainer::Explainer;
use crate::facts::servers::log_index::LogIndex;
use crate::facts::service::Service;
use crate::facts::why::Answer;
use crate::facts::writes::{WriteId, Writes};
use crate::telling::moves::ClientNews;
use crate::words::change;
use crate::words::outcome::OpenWrites;

/// The stretch of a run that a result describes, and what it is compared with.
pub struct Span<'a> {
    pub timeline: &'a Timeline,
    pub then: &'a Writes<'a>,
    pub now: &'a Writes<'a>,
    /// The reader's newest command, or `None` if the stretch is described as a whole.
    pub command: Option<&'a Command>,
    /// The position from which the run is the reader's own.
    pub own_start: u64,
    /// Whether the reader has left a lesson, which may have broken a guarantee by itself.
    pub has_departed: bool,
    /// The same stretch without the reader's commands. What happens there too is not their doing.
    pub without: Option<(&'a Timeline, &'a Writes<'a>)>,
    /// The end of the lesson's own run.
    pub lesson: Option<&'a Writes<'a>>,
    /// The periods without writes that have ended in the stretch, as positions.
    pub outages: Vec<Range<u64>>,
    /// Whatever has failed or waits takes its cause from these.
    pub answers: Vec<Answer>,
}

/// What the reader sees, and has asked for.
pub struct Audience {
    pub topic: Topic,
    /// The table of servers shows the ensemble anyway, and has little room for text.
    pub has_stage: bool,
    /// The full view has panels for the state of the ensemble.
    pub is_story: bool,
    /// In a sandbox, each earlier action has had its own result.
    pub is_sandbox: bool,
    /// The write that the reader has just sent.
    pub own_write: Option<WriteId>,
    /// The write to describe if none has been open.
    pub followed_write: Option<WriteId>,
    /// The replies and notifications that the clients' view has shown.
    pub news: Vec<ClientNews>,
    /// The caption of the last move, for a command that has had no other effect.
    pub last_move: Option<Phrase>,
}

/// What a result is about, unless a server has halted or data is lost.
pub enum Topic {
    /// A backup or a restore has finished.
    Vault(Report),
    /// A client has this answer to its request.
    Request(Vec<Phrase>),
    /// The action concerns only clients.
    Clients,
    Servers,
}

impl Span<'_> {
    pub fn report(&self, audience: &Audience, logs: &mut LogIndex) -> Option<Report> {
        let (before, now) = (self.then.world(), self.now.world());
        let action = self
            .command
            .map(|it| Aftermath::new(self.timeline, before, it, now));
        let mut changes = action.as_ref().map(Aftermath::changes).unwrap_or_default();
        if let Some(((timeline, end), command)) = self.without.zip(self.command) {
            let anyway = Aftermath::new(timeline, before, command, end.world()).changes();
            changes.retain(|it| !anyway.contains(it));
        }
        // The clients' view tells of a new holder itself.
        changes.retain(|it| audience.news.is_empty() || !matches!(it, EnsembleChange::Holds(_)));
        Teller {
            span: self,
            audience,
            action,
            changes,
        }
        .report(logs)
    }
}

struct Teller<'a> {
    span: &'a Span<'a>,
    audience: &'a Audience,
    action: Option<Aftermath<'a>>,
    /// The changes that would not have come without the action.
    changes: Vec<EnsembleChange>,
}

impl Teller<'_> {
    fn report(&self, logs: &mut LogIndex) -> Option<Report> {
        let (span, mut draft) = (self.span, Draft::default());
        let (mut is_success, mut lesson) = (false, Vec::new());
        let halted = self.of_action(Aftermath::halted);
        let troubles = self.troubles(&halted);
        let loss = Loss::since(span.timeline, span.own_start, span.now, logs);
        let (new_loss, old_loss) = match loss {
            Some(loss) if self.is_news(&loss, logs) => (self.of_loss(&loss), Vec::new()),
            loss => (
                Vec::new(),
                loss.map(|it| self.of_loss(&it)).unwrap_or_default(),
            ),
        };
        match &self.audience.topic {
            _ if !halted.is_empty() || !new_loss.is_empty() => {
                draft
                    .tell(self.of_halt(&halted))
                    .warn(new_loss)
                    .fold(troubles);
                self.fold_background(&mut draft, None);
            }
            Topic::Vault(report) => {
                is_success = report.is_success && troubles.is_empty();
                draft
                    .tell(report.main.clone())
                    .tell(troubles)
                    .tell(report.details.clone());
            }
            Topic::Request(answer) => {
                draft.tell(answer.clone());
                if span.command.is_some_and(|it| it.client().is_none()) {
                    draft.warn(self.of_action(Aftermath::deeds));
                    self.fold_background(&mut draft, None);
                }
                draft.warn(troubles);
            }
            Topic::Clients => {
                draft.tell(self.of_action(Aftermath::expired));
                draft.tell(self.of_action(Aftermath::deeds));
                draft.tell(self.audience.news.clone()).warn(troubles);
            }
            Topic::Servers => {
                let open = OpenWrites::between(span.then, span.now, logs);
                let write = self.main_write(&open, logs);
                match &write {
                    Some(write) => self.tell_write(&mut draft, write, &open, troubles, logs)?,
                    None if !self.audience.is_story => return None,
                    None => self.tell_ensemble(&mut draft, troubles),
                }
                let write = write.map(|it| it.id);
                self.fold_background(&mut draft, write);
                if write.is_none() && data::is_safe(span.timeline, span.now, logs) {
                    draft.fold([change::data::nothing_lost()]);
                }
                lesson = self.in_lesson(write).unwrap_or_default();
            }
        }
        draft.fold(old_loss).fold(self.broken_guarantee());
        Some(Report {
            is_success,
            lesson,
            ..draft.finish(span.now.world())
        })
    }

    /// Explains what the stage draws in red. A single halt is the headline instead.
    fn troubles(&self, halted: &[EnsembleChange]) -> Vec<Line> {
        let mut all = self.of_action(Aftermath::expired);
        all.extend(self.of_action(Aftermath::refused));
        all.extend(halted.iter().filter(|_| halted.len() > 1).cloned());
        let recent = data::first_violation(self.span.timeline, self.since()..self.end());
        let broken = self
            .broken_guarantee()
            .filter(|_| recent.is_some_and(data::is_main));
        all.into_iter().map(Line::from).chain(broken).collect()
    }

    /// Of several halts, that of the command's own server leads.
    fn of_halt(&self, halted: &[EnsembleChange]) -> Vec<Phrase> {
        let own = self.span.command.and_then(Command::server);
        let is_own =
            |it: &&EnsembleChange| matches!(it, EnsembleChange::Halted(id, _) if Some(*id) == own);
        match halted.iter().max_by_key(is_own) {
            Some(EnsembleChange::Halted(server, reason)) => change::halt(*server, reason).into(),
            _ => Vec::new(),
        }
    }

    /// A loss is news when it has just happened, and when the servers begin to serve without it.
    fn is_news(&self, loss: &Loss, logs: &mut LogIndex) -> bool {
        let then = self.span.then;
        let resumes = self.service().takes_writes() && !Service::of(then.world()).takes_writes();
        self.span.command.is_none_or(|command| {
            !matches!(command, Command::Vault(_)) && (resumes || loss.is_newer_than(then, logs))
        })
    }

    fn of_loss(&self, loss: &Loss) -> Vec<Line> {
        let cause = loss.cause.clone().map(Line::LossCause).or_else(|| {
            let answer = self.explainer().loss_of(loss.writes.first()?)?;
            answer.cause(self.span.now.world()).pop().map(Line::Said)
        });
        Vec::from_iter(
            [loss.headline().into()]
                .into_iter()
                .chain(cause)
                .chain(loss.extent().into_iter().map(Line::Said)),
        )
    }

    /// The actions, all that they changed, and the state of the ensemble.
    fn fold_background(&self, draft: &mut Draft, told: Option<WriteId>) {
        if self.audience.has_stage {
            draft.fold(self.of_action(Aftermath::deeds));
            draft
                .fold(self.of_action(Aftermath::direct_effect))
                .fold(self.changes.clone());
            draft.fold(self.of_action(|it| it.unanswered(told)));
            draft.fold([Line::Service]).fold(self.outage());
        }
    }

    fn broken_guarantee(&self) -> Option<Line> {
        let (span, start) = (self.span, self.span.own_start);
        let old = data::first_violation(span.timeline, 0..start).filter(|_| span.has_departed);
        let new = data::first_violation(span.timeline, start..self.end());
        change::data::broken(old, new).map(Line::Guarantee)
    }

    fn outage(&self) -> Option<Line> {
        let span = self.span;
        let outage = Outage::of(&span.outages, span.timeline, self.since(), span.now.world())?;
        self.service()
            .takes_writes()
            .then(|| Line::Outage(outage.phrase()))
    }

    /// A finding about the action, which is empty if the stretch is described as a whole.
    fn of_action<'s, T: Default>(&'s self, find: impl FnOnce(&'s Aftermath<'s>) -> T) -> T {
        self.action.as_ref().map(find).unwrap_or_default()
    }

    fn explainer(&self) -> Explainer<'_> {
        Explainer {
            timeline: self.span.timeline,
            writes: self.span.now,
        }
    }

    fn service(&self) -> Service {
        Service::of(self.span.now.world())
    }

    fn since(&self) -> u64 {
        self.span.then.world().steps()
    }

    fn end(&self) -> u64 {
        self.span.now.world().steps()
    }
}

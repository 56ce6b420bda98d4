//! Collects the lines of a result in the order of their importance, and tells each fact once.

use std::mem::discriminant;

use zablab_sim::protocol::Decision;
use zablab_sim::world::{Command, End, World};
use zablab_store::phrase::Phrase;

use crate::facts::changes::data::LossCause;
use crate::facts::changes::{Effect, EnsembleChange};
use crate::facts::service::Service;
use crate::facts::why::{Answer, ClientFact, Need};
use crate::telling::moves::ClientNews;
use crate::words::caption::breach;

/// How many lines are shown, including the headline.
pub const SHOWN_MAX: usize = 3;

/// A result, to be formatted with the names that the reader knows.
#[derive(Clone, Debug, Default)]
pub struct Report {
    /// The outcome, its cause, and then whatever deserves the room that is left.
    pub main: Vec<Phrase>,
    /// These are folded away even if there is room.
    pub details: Vec<Phrase>,
    pub is_success: bool,
    /// How the lesson's own run ends, if that compares.
    pub lesson: Vec<Phrase>,
}

/// A fact that may be proposed for several places in a result keeps its type until the end.
#[derive(Clone, Debug)]
pub(super) enum Line {
    Change(EnsembleChange),
    Effect(Effect),
    News(ClientNews),
    LossCause(LossCause),
    Service,
    /// A result has at most one line of each of the next four kinds.
    Outage(Phrase),
    Guarantee(Phrase),
    Copies(Phrase),
    Reply(Phrase),
    /// A sentence that has only one source, and so cannot be repeated.
    Said(Phrase),
}

impl Line {
    /// What the record says about an answer's question.
    pub(super) fn cause(answer: &Answer, world: &World) -> Vec<Self> {
        match &answer.wait.need {
            Need::Client(fact) if let ClientFact::SessionEnded(end) = &**fact => {
                vec![EnsembleChange::Expired(vec![End::Client(end.client)], end.reason()).into()]
            }
            _ => answer.cause(world).into_iter().map(Self::Said).collect(),
        }
    }

    fn repeats(&self, earlier: &Self) -> bool {
        match (self, earlier) {
            (Self::Change(one), Self::Change(other)) => one == other,
            (Self::Effect(one), Self::Effect(other)) => one == other,
            (Self::News(_) | Self::LossCause(_) | Self::Said(_), _) => false,
            _ => discriminant(self) == discriminant(earlier),
        }
    }

    /// A caption that is borrowed from a step may go on to a second sentence.
    fn room(&self) -> usize {
        match self {
            Self::Effect(
                Effect::Vault(_)
                | Effect::Reported(_, Decision::Restored { .. } | Decision::DiskRefused)
                | Effect::Done(Command::CutOneWay { .. }),
            ) => 2,
            Self::Effect(Effect::Reported(_, Decision::Purged { purge })) => {
                1 + usize::from(!purge.kept_snapshots.is_empty())
            }
            Self::News(news) if news.has_second_sentence => 2,
            Self::LossCause(LossCause::Assumption(it)) if breach::is_long(it) => 2,
            _ => 1,
        }
    }

    fn phrase(&self, world: &World) -> Phrase {
        match self {
            Self::Change(it) => it.phrase(world),
            Self::Effect(it) => it.phrase(world),
            Self::News(it) => it.phrase.clone(),
            Self::LossCause(it) => it.phrase(),
            Self::Service => Service::of(world).sentence(world),
            Self::Outage(it)
            | Self::Guarantee(it)
            | Self::Copies(it)
            | Self::Reply(it)
            | Self::Said(it) => it.clone(),
        }
    }
}

impl From<EnsembleChange> for Line {
    fn from(change: EnsembleChange) -> Self {
        Self::Change(change)
    }
}

impl From<Effect> for Line {
    fn from(effect: Effect) -> Self {
        Self::Effect(effect)
    }
}

impl From<ClientNews> for Line {
    fn from(news: ClientNews) -> Self {
        Self::News(news)
    }
}

impl From<Phrase> for Line {
    fn from(phrase: Phrase) -> Self {
        Self::Said(phrase)
    }
}

#[derive(Default)]
pub(super) struct Draft {
    pub(super) main: Vec<Line>,
    details: Vec<Line>,
}

impl Draft {
    pub(super) fn tell(&mut self, lines: impl IntoIterator<Item = impl Into<Line>>) -> &mut Self {
        self.main.extend(lines.into_iter().map(Into::into));
        self
    }

    /// Puts bad news right after the outcome and its first cause.
    pub(super) fn warn(&mut self, lines: impl IntoIterator<Item = impl Into<Line>>) -> &mut Self {
        let at = self.main.len().min(SHOWN_MAX - 1);
        self.main.splice(at..at, lines.into_iter().map(Into::into));
        self
    }

    pub(super) fn fold(&mut self, lines: impl IntoIterator<Item = impl Into<Line>>) -> &mut Self {
        self.details.extend(lines.into_iter().map(Into::into));
        self
    }

    pub(super) fn finish(self, world: &World) -> Report {
        let (mut report, mut told) = (Report::default(), Vec::<Line>::new());
        let (main_count, mut room) = (self.main.len(), 0);
        for (index, line) in self.main.into_iter().chain(self.details).enumerate() {
            if told.iter().any(|earlier| line.repeats(earlier)) {
                continue;
            }
            room += line.room();
            match index < main_count && room <= SHOWN_MAX {
                true => report.main.push(line.phrase(world)),
                false => report.details.push(line.phrase(world)),
            }
            told.push(line);
        }
        report
    }
}

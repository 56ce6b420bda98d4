//! Which sentences of the rules a step carries out, and with which values.
//!
//! Where a sentence would not be true of a server, nothing fires: under another protocol or kind
//! of quorum, during a change of members, and in a step that a crash or a full disk cuts short.

mod broadcast;
mod decision;
mod election;
mod epoch;
mod leaving;
mod step;
mod storage;

use zablab_sim::history::Timeline;
use zablab_store::base::{ServerId, StepId, Text};
use zablab_store::phrase::{Phrase, Wording};

pub(crate) use self::epoch::ComparedPromise;
pub(crate) use self::step::{RuleTracker, applies_to};
use super::{Rule, Sentence};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Firing {
    pub sentence: Sentence,
    pub server: ServerId,
    pub step: StepId,
    /// The condition is not met yet, as with a tally below the quorum or a running timeout.
    pub is_waiting: bool,
    /// One line, with each value between backticks: "At S1: offered `e2` > acceptedEpoch `e1`".
    pub values: Text,
}

/// What a move lights on the sheet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lit {
    /// A folded move has none.
    pub firing: Option<Firing>,
    /// The other rules that the move carries out, in the order in which they first fire.
    pub others: Vec<Rule>,
}

/// A [`Firing`] before its values are worded, which most never are.
#[derive(Clone, Debug)]
pub(crate) struct Fired {
    pub(crate) sentence: Sentence,
    server: ServerId,
    step: StepId,
    pub(crate) is_waiting: bool,
    /// Whether uncommitted writes are at stake, which is when Settle and a late Offer matter.
    pub(crate) has_open_writes: bool,
    /// The ids of the messages that it sends. Playback shows them only when they arrive.
    pub(crate) messages: Vec<u64>,
    values: Phrase,
}

impl Fired {
    pub(crate) fn worded(&self, wording: &Wording<'_>) -> Firing {
        let (server, values) = (self.server, &self.values);
        Firing {
            sentence: self.sentence,
            server,
            step: self.step,
            is_waiting: self.is_waiting,
            values: phrase!("At {server}: {values}", "{server}：{values}"; server, values)
                .worded(wording),
        }
    }

    const fn decides(&self) -> bool {
        use Sentence::{CheckQuorum, EstablishAnswer, JoinAnswer, PreferRound, StandAgain};
        !self.is_waiting
            && !matches!(
                self.sentence,
                StandAgain | PreferRound | JoinAnswer | CheckQuorum | EstablishAnswer
            )
    }
}

impl Firing {
    /// The latest firing of `rule` within the first `steps` steps that decided something, for a
    /// chapter that keeps it in view. It does not matter whether its move is folded. This replays
    /// the run from the last checkpoint before that firing.
    pub fn latest(timeline: &Timeline, rule: Rule, steps: u64) -> Option<Self> {
        let (mut end, mut latest) = (steps, None);
        while latest.is_none() {
            let mut walk = timeline.walk(end.checked_sub(1)?);
            let start = Some(walk.at()).filter(|it| *it < end)?;
            let mut tracker = RuleTracker::new(walk.world());
            while walk.at() < end
                && let Some(step) = walk.next(timeline)
            {
                let mut all = tracker.pass(&step, walk.world()).into_iter();
                latest = all
                    .rfind(|it| it.sentence.rule() == rule && it.decides())
                    .or(latest);
            }
            end = start;
        }
        latest.map(|it| it.worded(&Wording::default()))
    }
}

//! Folding: away from what a lesson is about, a whole write is one move, and so is a whole election or catch-up.
//!
//! Only moves that follow each other are joined, so folding cannot put an effect before its cause.

use super::grouping::Draft;
use super::subject::{Subject, Topic};
use zablab_store::model::Zxid;

/// A way between two stops that has more moves is folded further, because nobody watches so many.
const WAY_MAX: usize = 18;

/// What is shown message by message. The rest is folded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Focus {
    /// These writes; all of them if there is no list.
    pub writes: Option<Vec<Zxid>>,
    /// The votes of elections.
    pub elections: bool,
    /// The way from an election to a follower that serves: epochs, DIFF, TRUNC and SNAP.
    pub catch_ups: bool,
    /// How clients get their sessions.
    pub sessions: bool,
    /// Long ways between two stops stay as long as they are.
    pub is_strict: bool,
}

impl Focus {
    /// Nothing is folded.
    pub const EVERYTHING: Self = Self {
        writes: None,
        elections: true,
        catch_ups: true,
        sessions: true,
        is_strict: true,
    };

    /// The same with one topic less; nothing when all are folded already.
    fn narrowed(&self) -> Option<Self> {
        let mut next = self.clone();
        if next.sessions {
            next.sessions = false;
        } else if next.writes.is_none() {
            next.writes = Some(Vec::new());
        } else if next.catch_ups {
            next.catch_ups = false;
        } else if next.elections {
            next.elections = false;
        } else {
            next.writes.as_mut().filter(|it| !it.is_empty())?.clear();
        }
        Some(next)
    }

    /// The topic under which the first of these moves is folded, if it is.
    fn folds(&self, drafts: &[Draft]) -> Option<Topic> {
        let draft = drafts.first()?;
        let topic = draft.subject.topic(&draft.facts)?;
        let is_shown = match topic {
            Topic::Election => self.elections,
            Topic::CatchUp => self.catch_ups,
            Topic::Session => self.sessions,
            Topic::Write => {
                // A request has no zxid yet, so it goes with the next move that has one.
                let numbered = drafts.iter().find_map(|it| it.facts.writes());
                match (numbered, &self.writes) {
                    (Some(writes), _) if writes.are_of_sessions => self.sessions,
                    (Some(writes), Some(shown)) => shown.iter().any(|it| writes.contains(*it)),
                    _ => true,
                }
            }
        };
        (!is_shown).then_some(topic)
    }
}

/// The moves of one way between two stops.
pub(super) fn fold(way: Vec<Draft>, focus: &Focus) -> Vec<Draft> {
    let mut focus = focus.clone();
    let mut groups = grouped(&way, &focus);
    while groups.len() > WAY_MAX && !focus.is_strict {
        let Some(narrower) = focus.narrowed() else {
            break;
        };
        focus = narrower;
        groups = grouped(&way, &focus);
    }
    let mut drafts = way.into_iter();
    let join = |(topic, count): (Option<Topic>, usize)| {
        let mut first = drafts.next()?;
        for later in drafts.by_ref().take(count - 1) {
            first.absorb(later);
            first.subject = Subject::Folded(topic?);
        }
        Some(first)
    };
    groups.into_iter().filter_map(join).collect()
}

/// How many of the moves make each folded one. Clients connect while other things go on, so they join any topic.
fn grouped(way: &[Draft], focus: &Focus) -> Vec<(Option<Topic>, usize)> {
    let mut groups: Vec<(Option<Topic>, usize)> = Vec::new();
    for at in 0..way.len() {
        let topic = focus.folds(&way[at..]);
        match (groups.last_mut(), topic) {
            (Some((Some(open), count)), Some(topic))
                if *open == topic || *open == Topic::Session || topic == Topic::Session =>
            {
                *open = if topic == Topic::Session {
                    *open
                } else {
                    topic
                };
                *count += 1;
            }
            _ => groups.push((topic, 1)),
        }
    }
    groups
}

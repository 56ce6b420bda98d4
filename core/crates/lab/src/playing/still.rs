//! Chooses the move that a chapter's still picture shows.
//!
//! A chapter's text mostly describes its end, so an earlier move needs a clear reason. Only the
//! texts that are shown with English controls are read, so both languages get the same picture.
//! They are compared with the topics of the moves. A sentence is read only to find a quote.

use zablab_sim::world::End;
use zablab_store::base::Text;
use zablab_view::figure::FigureMoment;
use zablab_view::moves::{MoveEvent, MoveTopic};
use zablab_view::stage::{DeliveryState, Scene, Send, ServerWrite, Shot, StageLayout};

use crate::content::lesson::inferred::{self, mentions, words};
use crate::content::lesson::{LessonChapter, letters, named_topic};

/// What a chapter's still picture shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Still {
    #[default]
    LastMove,
    /// The chapter's end without the messages of its last move.
    AtRest,
    /// The move with this index among those that lead to the chapter.
    Earlier(usize),
}

pub(crate) struct Candidates<'a> {
    pub(crate) chapter: &'a LessonChapter,
    pub(crate) question: Option<&'a Text>,
    pub(crate) moves: &'a [FigureMoment],
    /// One for each of `moves`.
    pub(crate) topics: &'a [MoveTopic],
    pub(crate) end: &'a FigureMoment,
}

impl Candidates<'_> {
    /// What the setting `picture` names. A question is about the end, so it allows no earlier move.
    pub(crate) fn named(&self, setting: &str) -> Option<Still> {
        let wanted = letters(setting);
        let has_it = |it: &FigureMoment| {
            letters(&it.line.en).contains(&wanted) || letters(&it.line.zh).contains(&wanted)
        };
        // A quote comes first, because a released lesson may quote a word that is also a topic.
        let is_named = |it: &MoveTopic| named_topic::names(setting, it);
        let named = self.topics.iter().rposition(is_named);
        // The topic "ack" is not meant as a quote from "lacks" or "backup".
        let begins_word = |it: &FigureMoment| {
            let start = setting.trim().to_ascii_lowercase();
            mentions(&it.line.en, &start) || mentions(&it.line.zh, &start)
        };
        let is_quoted = |it: &FigureMoment| has_it(it) && (named.is_none() || begins_word(it));
        let at = self.moves.iter().rposition(is_quoted).or(named);
        match &*wanted {
            "" => None,
            "end" => Some(Still::AtRest),
            "last" => Some(Still::LastMove),
            _ => Some(self.of_move(at?))
                .filter(|it| self.question.is_none() || *it == Still::LastMove),
        }
    }

    pub(crate) fn best(&self) -> Still {
        // A chart keeps the earlier moves in sight.
        if self.end.shot.layout() == StageLayout::Messages {
            return Still::LastMove;
        }
        let LessonChapter {
            name,
            caption,
            spotlight,
            ..
        } = self.chapter;
        let stem = self.question.map_or("", |it| &it.en);
        let text = [&name.en, &caption.en, spotlight, stem].join(" ");

        match self
            .telling(&name.en, &text)
            .filter(|_| self.question.is_none())
        {
            Some(at) => self.of_move(at),
            None if caption.is_empty() || self.end_fits(&text) => Still::LastMove,
            None => Still::AtRest,
        }
    }

    const fn of_move(&self, at: usize) -> Still {
        if at + 1 == self.moves.len() {
            Still::LastMove
        } else {
            Still::Earlier(at)
        }
    }

    /// The move with the message or the event that the heading names. If only the text names it,
    /// the servers must already be as the text describes them.
    fn telling(&self, heading: &str, text: &str) -> Option<usize> {
        let end = self.end.shot.scene();
        let is_unsettled = |it: &FigureMoment| {
            it.shot.layout() == StageLayout::Clients || !are_servers_alike(it.shot.scene(), end)
        };
        let settled = self
            .moves
            .iter()
            .rposition(is_unsettled)
            .map_or(0, |at| at + 1);
        let best = |first: usize, fits: &dyn Fn(usize) -> bool| {
            let fitting = (first..self.moves.len()).filter(|at| fits(*at));
            fitting.max_by_key(|at| {
                // Of several comparisons of votes, the heading means the one whose field it names.
                let topic = &self.topics[*at];
                let is_meant = || topic.names.iter().any(|it| mentions(heading, it));
                topic.has(MoveEvent::Vote).then(is_meant)
            })
        };
        let named_by = |text: &str, first: usize| {
            let has_message = |at: usize| {
                let arrives = |it: &&Send| it.course == DeliveryState::Arrives && !it.is_earlier;
                let mut names =
                    words(text).filter(|it| it.len() > 2 && *it == it.to_ascii_uppercase());
                names.any(|name| {
                    let mut sends = drawn_sends(&self.moves[at].shot).iter().filter(arrives);
                    sends.any(|it| {
                        it.word.eq_ignore_ascii_case(name) || self.topics[at].has_name(name)
                    })
                })
            };
            best(first, &has_message).or_else(|| {
                inferred::fleeting_events(text)
                    .find_map(|event| best(first, &|at| self.topics[at].has(event)))
            })
        };
        named_by(heading, 0).or_else(|| named_by(text, settled).filter(|_| !self.end_fits(text)))
    }

    /// Whether the chapter speaks of what its last move draws or is about.
    fn end_fits(&self, text: &str) -> bool {
        let FigureMoment { shot, beside, .. } = self.end;
        let shots = beside.iter().map(|(_, other)| other).chain([shot]);
        let mut sends = shots
            .flat_map(|it| drawn_sends(it))
            .filter(|it| !it.is_earlier)
            .peekable();
        let mut events = self.topics.last().into_iter().flat_map(|it| &it.events);
        let is_told = events.any(|it| inferred::speaks_of(text, *it));
        let matters = |it: &Send| match it.word {
            // What is lost or still travels belongs to the state, and a question may be about it.
            _ if it.course != DeliveryState::Arrives => true,
            name if let Some(is_meant) = inferred::speaks_of_message(text, name) => is_meant,
            _ if matches!((it.from, it.to), (End::Client(_), _) | (_, End::Client(_))) => true,
            name => words(text).any(|it| it.trim_end_matches('s').eq_ignore_ascii_case(name)),
        };
        match sends.peek() {
            _ if shot.layout() == StageLayout::Clients => true,
            None => is_told || self.question.is_some() || self.moves.len() < 2,
            Some(_) => sends.any(matters),
        }
    }
}

fn drawn_sends(shot: &Shot) -> &[Send] {
    match shot.layout() {
        StageLayout::Storage(_) => &[],
        _ => &shot.scene().sends,
    }
}

fn are_servers_alike(one: &Scene, other: &Scene) -> bool {
    let held = |it: &ServerWrite| (it.zxid, it.look);
    let mut pairs = one.state.servers.iter().zip(&other.state.servers);
    pairs.all(|(one, other)| {
        one.role == other.role
            && one
                .records
                .iter()
                .map(held)
                .eq(other.records.iter().map(held))
    })
}

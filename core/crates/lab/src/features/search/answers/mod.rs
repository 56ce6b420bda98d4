//! Finds the common questions that a query asks in other words, and the errors that it quotes.

mod messages;
#[cfg(test)]
mod tests;

use std::cmp::Reverse;

use zablab_store::base::Order;

use self::messages::Message;
pub(super) use self::messages::quoted;
use super::query::{Form, PartSet, Query};
use super::synonyms::{self, WordKind};
use super::words::{self, is_chinese, plain, stem};
use crate::content::questions::CommonQuestion;

const ANSWERS_MAX: usize = 2;
/// A term of the question or its wordings counts this many times as much as one of the answer.
const IN_QUESTION: u32 = 3;
/// The worth of a wording that the query repeats, for each unit of its pieces' weight.
const REPEATED: u32 = 10;
/// The weight of a piece that is neither a stop word nor in nearly every lesson.
const SUBJECT: u32 = 4;
/// A term is rare if at most this many questions have it. It then identifies them by itself.
const MENTIONS_MAX: usize = 2;
/// No answer has most words of a long question, so this score is enough. One rare word that is in
/// both a question and its answer reaches it, and so do several less rare ones.
const LONG_SCORE_MIN: u32 = 65;
/// From this score on, an answer without a close rival is nearly always the right one. It takes
/// about two rare words of the question, or one that is a wording by itself.
const CLEAR_SCORE_MIN: u32 = 110;
/// How many bits of a [`PartSet`] one word takes.
const ONE_WORD: u32 = 2;
/// A piece of an error message identifies it from this many bits on.
const MESSAGE_PARTS_MIN: u32 = 3 * ONE_WORD;

/// The stem of a word or a pair of Chinese characters, with its weight.
type Piece = (String, u32);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct AnswerWords {
    question: CommonQuestion,
    wordings: Vec<Vec<Piece>>,
    messages: Vec<Message>,
    /// The normalized text of all wordings and messages, and of the answer.
    asked: String,
    answered: String,
}

/// The one or two entries that answer a query, best first.
#[derive(Default)]
pub(super) struct Answers {
    pub(super) best: Vec<CommonQuestion>,
    /// The parts of the query that occur in them.
    pub(super) parts: PartSet,
    pub(super) certainty: Certainty,
}

/// How likely it is that the best entry answers what was asked, and does not just share words.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Certainty {
    #[default]
    Low,
    /// It has half of the query and no better rival, which is enough unless a lesson fits.
    Fair,
    /// The query quotes its message, has only words of its question, or fits no other one nearly
    /// as well.
    High,
}

/// How a query matches one question.
#[derive(Default)]
struct Fit {
    score: u32,
    /// The weight of the longest wording that the query repeats.
    repeated: u32,
    in_question: PartSet,
    anywhere: PartSet,
    has_rare_word: bool,
}

impl AnswerWords {
    pub(super) fn new(question: CommonQuestion) -> Self {
        let own = [&question.question.en, &question.question.zh];
        let wordings = own.into_iter().chain(&question.wordings);
        let asked = wordings.clone().chain(&question.messages);
        let messages = question.messages.iter();
        Self {
            messages: messages.map(|message| Message::new(message)).collect(),
            wordings: wordings.map(|wording| pieces(wording)).collect(),
            asked: asked.map(|wording| plain(wording)).collect(),
            answered: plain(&question.markdown.en) + &plain(&question.markdown.zh),
            question,
        }
    }

    /// The weight of the longest wording whose pieces were all typed, in any order.
    fn repeated(&self, typed: &[Piece]) -> u32 {
        let is_typed = |wording: &&Vec<Piece>| wording.iter().all(|piece| typed.contains(piece));
        let weight = |wording: &Vec<Piece>| wording.iter().map(|(_, weight)| weight).sum();
        self.wordings
            .iter()
            .filter(is_typed)
            .map(weight)
            .max()
            .unwrap_or(0)
    }
}

/// Stop words are kept, because only they tell "what is ZooKeeper" from "who uses ZooKeeper".
fn pieces(text: &str) -> Vec<Piece> {
    let weight = |word: &str| match synonyms::kind(word) {
        WordKind::Subject => SUBJECT,
        _ => 1,
    };
    let mut pieces = Vec::new();
    words::each(text, |word, _| {
        if word.starts_with(is_chinese) {
            let signs: Vec<char> = word.chars().filter(|sign| *sign != '的').collect();
            // A single character counts too, or "Follower 比 Leader 新" would be any query with both
            // roles.
            let pairs = signs
                .windows(signs.len().clamp(1, 2))
                .map(String::from_iter);
            // Pairs overlap, so each counts half.
            pieces.extend(pairs.map(|pair| (pair, SUBJECT / 2)));
        } else {
            let word = if word == "zk" { "zookeeper" } else { word };
            pieces.push((stem(word).to_owned(), weight(stem(word)).min(weight(word))));
        }
    });
    pieces
}

/// `whole` is the text of the query without its limit of length, because a log's line begins with
/// a time, a thread and a class, and the cause of an exception comes last.
pub(super) fn find(all: &[AnswerWords], query: &Query<'_>, whole: &str) -> Answers {
    let quoted = quoted(all, &plain(whole));
    if !quoted.is_empty() {
        let best = quoted.into_iter().take(ANSWERS_MAX);
        return Answers {
            best: best.map(|(question, _)| question.clone()).collect(),
            parts: query.searched(),
            certainty: Certainty::High,
        };
    }
    let fits = fits(all, query);
    let mut found: Vec<_> = all.iter().zip(&fits).collect();
    found.retain(|(words, fit)| fit.is_candidate(&words.question, query));
    found.order_by_key(|(_, fit)| Reverse(fit.score));
    let Some(&(_, first)) = found.first() else {
        return Answers::default();
    };
    found.retain(|(_, fit)| is_close(fit.score, first.score));
    found.truncate(ANSWERS_MAX);
    let best = found.iter().map(|(words, _)| words.question.clone());
    Answers {
        best: best.collect(),
        parts: found.iter().fold(0, |parts, (_, fit)| parts | fit.anywhere),
        certainty: first.certainty(&fits, query),
    }
}

const fn is_close(score: u32, best: u32) -> bool {
    3 * score >= 2 * best
}

impl Fit {
    /// The query's parts count twice in the question, and once in the answer.
    const fn covered(&self) -> u32 {
        self.in_question.count_ones() + self.anywhere.count_ones()
    }

    fn is_candidate(&self, question: &CommonQuestion, query: &Query<'_>) -> bool {
        let (covered, searched) = (self.covered(), query.searched().count_ones());
        if searched == 0 {
            return self.repeated > 0;
        }
        let is_named =
            self.repeated >= SUBJECT || covered == 2 * searched && searched >= MESSAGE_PARTS_MIN;
        // Whoever asks what an epoch is has not met an error that mentions one.
        if question.is_about_error() && !is_named {
            return false;
        }
        covered > searched
            || self.has_rare_word && covered == searched
            || self.repeated >= SUBJECT && 3 * covered >= 2 * searched
            || query.is_long && self.score >= LONG_SCORE_MIN
    }

    /// Judges the best candidate. `all` are the fits of all questions, including this one.
    fn certainty(&self, all: &[Self], query: &Query<'_>) -> Certainty {
        let searched = query.searched().count_ones();
        let is_specific = searched > ONE_WORD || self.repeated >= SUBJECT || self.has_rare_word;
        let close = all.iter().filter(|fit| is_close(fit.score, self.score));
        if searched == 0
            || self.in_question == query.searched() && is_specific
            || self.score >= CLEAR_SCORE_MIN && close.count() == 1
        {
            Certainty::High
        } else if self.covered() >= searched && all.iter().all(|fit| fit.score <= self.score) {
            Certainty::Fair
        } else {
            Certainty::Low
        }
    }
}

fn fits(all: &[AnswerWords], query: &Query<'_>) -> Vec<Fit> {
    let typed = pieces(query.text);
    let fit = |words: &AnswerWords| {
        let repeated = words.repeated(&typed);
        Fit {
            score: REPEATED * repeated,
            repeated,
            ..Fit::default()
        }
    };
    let mut fits: Vec<Fit> = all.iter().map(fit).collect();
    // A query of stop words, such as "what is ZooKeeper", can only repeat a wording.
    if query.searched() == 0 {
        return fits;
    }
    for term in &query.terms {
        let weight = |text: &str| {
            let occurs = |form: &&Form| form.places(text).next().is_some();
            term.forms.iter().find(occurs).map_or(0, |form| form.weight)
        };
        let both = |words: &AnswerWords| [weight(&words.asked), weight(&words.answered)];
        let weights: Vec<[u32; 2]> = all.iter().map(both).collect();
        let mentions = weights.iter().filter(|both| **both != [0, 0]).count();
        // An error is no rival, because it is found only by its own wordings.
        let is_rival = |(words, [asked, _]): &(&AnswerWords, &[u32; 2])| {
            *asked > 0 && !words.question.is_about_error()
        };
        let questions = all.iter().zip(&weights).filter(is_rival).count();
        let rarity = (4 * all.len() / mentions.max(1)).max(1).ilog2();
        for (fit, [asked, answered]) in fits.iter_mut().zip(weights) {
            if asked + answered > 0 {
                fit.score += rarity * (IN_QUESTION * asked + answered) / 2;
                fit.in_question |= if asked > 0 { term.parts } else { 0 };
                fit.anywhere |= term.parts;
                let rivals = if asked > 0 { questions } else { mentions };
                fit.has_rare_word |= term.parts != 0 && rivals <= MENTIONS_MAX;
            }
        }
    }
    fits
}

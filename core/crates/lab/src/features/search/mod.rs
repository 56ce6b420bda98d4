//! The search of the lessons, in both languages at once.
//!
//! The [`Index`] holds the words of each lesson, field by field, read from `all.txt`, the file that holds all bundled lessons. A
//! query is split into terms: its words, its pairs of Chinese characters, and their synonyms. The result, [`SearchResults`], has the
//! matching lessons with their best sentences, the unknown words and the matching glossary entries.
//!
//! The bundled lessons are few, so a search reads all of their words. That is quicker to set up than an inverted index,
//! and it finds the beginning of a word as easily as a whole one.

mod answers;
mod entry;
#[cfg(test)]
mod long_tests;
mod names;
mod pasted;
mod query;
mod quote;
mod sentences;
#[cfg(test)]
mod subject_tests;
mod synonyms;
#[cfg(test)]
mod tests;
mod tools;
mod typo;
mod words;

use std::cmp::Reverse;
use std::ops::Range;

use crate::content::gallery::Card;
use crate::content::gallery::library::{lessons_in, questions_in};
use crate::content::glossary;
use crate::content::questions::CommonQuestion;
use answers::{AnswerWords, Certainty};
use entry::LessonWords;
pub(crate) use names::Names;
pub use pasted::{KnownLine, LogFindings, PastedLog, QUERY_MAX};
use query::{Form, Query};
pub use quote::Quote;
pub use tools::PageTool;
pub use tools::seeks_teaching;
use zablab_store::base::Order;

/// A query is answered well if one of this many first hits fits it.
const FIRST_HITS: usize = 3;

/// The search index: the words of every lesson that the lesson list shows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Index {
    /// The lessons in the order of the page's lesson list. This order breaks ties between equal scores.
    entries: Vec<LessonWords>,
    answers: Vec<AnswerWords>,
}

/// The answer to a query.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SearchResults {
    /// The matching lessons, best first.
    pub hits: Vec<Hit>,
    /// The words of the query, as they were typed, that occur neither in a lesson nor in the glossary.
    pub unknown: Vec<String>,
    /// The glossary entries for terms in the query, at most three.
    pub glossary: Vec<&'static glossary::Term>,
    answers: Vec<CommonQuestion>,
    is_answered: bool,
    forms: Vec<Form>,
    /// Whether every word of the query occurs in some lesson. A match in the glossary alone does not count.
    is_complete: bool,
    is_long: bool,
    fits: bool,
    seeks_glossary: bool,
    corrected: Option<String>,
}

/// A lesson that was found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hit {
    /// The id of the lesson.
    pub id: String,
    /// How many terms of the query occur in the lesson. Two Chinese characters count as one term.
    pub matched: u32,
    score: u32,
    quotes: [Option<Quote>; 2],
    is_named: bool,
    /// Whether the card and one sentence together have at least two thirds of the query.
    fits: bool,
}

impl Hit {
    /// Whether the query simply names the lesson by its title or topic, and so means its start.
    pub const fn is_named(&self) -> bool {
        self.is_named
    }
}

impl Index {
    /// Reads the text of `scenarios/all.txt`. Any other text gives an empty index.
    pub fn new(all: &str) -> Self {
        let mut cards: Vec<_> = lessons_in(all)
            .map(|(id, texts)| (Card::read(id, texts), texts))
            .filter(|(card, _)| card.is_listed())
            .collect();
        cards.order_by_key(|(card, _)| (card.group, card.order()));
        let entries = cards
            .iter()
            .map(|(card, texts)| LessonWords::new(card, texts));
        let questions = CommonQuestion::read_all(questions_in(all));
        Self {
            entries: entries.collect(),
            answers: questions.into_iter().map(AnswerWords::new).collect(),
        }
    }

    /// Builds an index from the lessons' titles and summaries alone. It is used until the texts of the chapters have been
    /// fetched.
    pub fn from_cards(cards: &[Card]) -> Self {
        let listed = cards.iter().filter(|card| card.is_listed());
        Self {
            entries: listed.map(|card| LessonWords::new(card, &[])).collect(),
            answers: Vec::new(),
        }
    }

    /// Whether the index has no lessons, for example because the web server sent an error page instead of `all.txt`.
    pub const fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Ranks the lessons by the fields that match and by how rare the terms are, so that a lesson
    /// about one term comes before a lesson that merely mentions several. A lesson with fewer than
    /// half as many terms as the best one is left out.
    ///
    /// Terms that meet in one sentence count more, and one typo is forgiven.
    pub fn find(&self, query: &str) -> SearchResults {
        let found = self.find_as_typed(query);
        // Until the chapters are there, an unknown word may well be spelled correctly. So may one
        // of a long question that has found an answer without it.
        if found.seeks_glossary
            || found.is_long && !found.answers.is_empty()
            || !self.entries.iter().any(LessonWords::has_chapters)
            || !PageTool::sought(query).is_empty()
        {
            return found;
        }
        let mut unknown = found.unknown.iter().take(typo::WORDS_MAX);
        // A long question has many everyday words that no lesson uses, and "bought" is no typo for
        // "brought". So its words are corrected only to terms of the glossary.
        let lessons: &[_] = if found.is_long { &[] } else { &self.entries };
        let corrected = unknown.find_map(|word| typo::in_letters(query, word, lessons));
        let is_doubtful = !found.fits && found.answers.is_empty() || !found.unknown.is_empty();
        let corrected =
            corrected.or_else(|| is_doubtful.then(|| typo::in_chinese(query)).flatten());
        match corrected.as_deref().map(|query| self.find_as_typed(query)) {
            Some(better) if !better.is_blank() => SearchResults {
                corrected,
                ..better
            },
            _ => found,
        }
    }

    fn find_as_typed(&self, query: &str) -> SearchResults {
        let whole = synonyms::with_usual_names(query);
        let query = Query::read(&whole);
        let (mut terms, mut in_lessons) = (Vec::new(), 0);
        for term in &query.terms {
            let matches: Vec<_> = self
                .entries
                .iter()
                .map(|entry| entry.matches(&term.forms))
                .collect();
            let lessons = matches.iter().filter(|found| found.weight > 0).count();
            let rarity = (4 * matches.len() / lessons.max(1)).max(1).ilog2();
            in_lessons |= if lessons > 0 { term.parts } else { 0 };
            terms.push((term, rarity, matches));
        }
        let hit = |(at, entry): (usize, &LessonWords)| {
            let own = terms
                .iter()
                .map(|(term, rarity, matches)| (*term, *rarity, &matches[at]));
            entry.hit(&query, &own.collect::<Vec<_>>())
        };
        let mut hits: Vec<Hit> = self.entries.iter().enumerate().filter_map(hit).collect();
        if query.is_general() {
            // Every lesson is about ZooKeeper, and the list begins with those for newcomers.
            hits.order_by_key(|hit| !hit.is_named);
        } else {
            hits.order_by_key(|hit| Reverse((hit.matched > 0, hit.score)));
        }
        let best = hits.first().map_or(0, |hit| hit.matched);
        hits.retain(|hit| 2 * hit.matched >= best);
        let (glossary, explained) = query.glossary(in_lessons);
        let answers = answers::find(&self.answers, &query, &whole);
        // One phrase of a short query must not outweigh another that a lesson teaches, as "best
        // practice" would outweigh "backups".
        let misses_subject = !query.is_long
            && terms.iter().any(|(term, _, matches)| {
                term.parts & !answers.parts != 0 && matches.iter().any(|it| it.is_taught)
            });
        let is_answered = match answers.certainty {
            _ if misses_subject => false,
            Certainty::High => true,
            Certainty::Fair => hits.first().is_none_or(|hit| !hit.fits),
            Certainty::Low => hits.is_empty() && !answers.best.is_empty(),
        };
        SearchResults {
            answers: answers.best,
            is_answered,
            fits: hits.iter().take(FIRST_HITS).any(|hit| hit.fits),
            seeks_glossary: tools::seeks_glossary(query.text),
            corrected: None,
            hits,
            unknown: query.typed_except(in_lessons | explained | answers.parts),
            is_complete: query.typed_except(in_lessons).is_empty(),
            is_long: query.is_long,
            glossary,
            forms: query.terms.into_iter().flat_map(|it| it.forms).collect(),
        }
    }
}

impl SearchResults {
    /// The one or two common questions or errors that are nearest to the query, best first.
    pub fn answers(&self) -> &[CommonQuestion] {
        &self.answers
    }

    /// Whether the first of [`Self::answers`] matches well enough to stand above the lessons.
    /// Otherwise they follow the best lesson, as related questions.
    pub const fn is_answered(&self) -> bool {
        self.is_answered
    }

    /// The query that was searched instead of the typed one, which had a typo.
    pub fn corrected(&self) -> Option<&str> {
        self.corrected.as_deref()
    }

    /// Whether one of the first lessons answers the query, rather than having some of its words.
    pub const fn fits_well(&self) -> bool {
        self.fits
    }

    /// Whether the query asks for the glossary page.
    pub const fn seeks_glossary(&self) -> bool {
        self.seeks_glossary
    }

    /// Whether the query was empty or had only stop words.
    pub const fn is_blank(&self) -> bool {
        self.forms.is_empty()
    }

    /// Returns the byte ranges of a text that match the query, in order and without overlap.
    pub fn marks(&self, text: &str) -> Vec<Range<usize>> {
        let (mut plain, mut places) = (String::from(" "), Vec::new());
        words::each(text, |word, place| {
            places.push((plain.len(), place));
            plain.extend([word, " "]);
        });
        // A full-width letter takes more bytes in the original text than after normalization, so offsets are mapped by counting
        // characters.
        let in_text = |at: usize| {
            let (start, place) = &places[places.partition_point(|(start, _)| *start <= at) - 1];
            let before = plain[*start..at].chars().count();
            let mut signs = text[place.clone()].char_indices();
            signs.nth(before).map_or(place.end, |it| place.start + it.0)
        };
        let found = self.forms.iter().flat_map(|form| form.places(&plain));
        let mut found: Vec<_> = found.map(|it| in_text(it.start)..in_text(it.end)).collect();
        found.order_by_key(|it| it.start);
        let mut marks: Vec<Range<usize>> = Vec::new();
        for place in found {
            match marks.last_mut() {
                Some(last) if place.start <= last.end => last.end = last.end.max(place.end),
                _ => marks.push(place),
            }
        }
        marks
    }
}

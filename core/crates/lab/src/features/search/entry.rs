//! The search index's entry for one lesson: its words, field by field, and the score of a match in each field.

use std::cmp::Reverse;

use super::Hit;
use super::query::{Form, PartSet, Query, QueryTerm};
use super::quote::Quote;
use super::sentences::{LessonText, Source};
use super::words::plain;
use crate::content::gallery::{Card, Group, WRITE_AHEAD};
use zablab_store::base::Text;

/// The weights of a match in the lesson's title, in the textbook terms below the title, in the author's extra search words, and
/// in the first paragraph.
const WEIGHTS: [u32; 4] = [14, 18, 14, 6];
/// The positions of the textbook terms and of the author's extra search words among the fields.
const TERMS: usize = 1;
const KEYWORDS: usize = 2;
/// If a sentence has several terms, each counts as this many more matches.
const TOGETHER: u32 = 3;
/// A sentence of fewer bytes rarely makes sense without its neighbours.
const SELF_CONTAINED_MIN: usize = 32;
/// Each match in the chapters has weight one, up to this many matches.
const MENTIONS_MAX: usize = 8;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct LessonWords {
    pub(super) id: String,
    /// A multiplier for the lesson's score. It is higher for the lessons of the course, which explain a subject, than for lessons
    /// about a ZooKeeper defect, which only touch on it.
    pub(super) preference: u32,
    /// The normalized text of each field, in the order of [`WEIGHTS`].
    fields: [String; 4],
    /// The normalized titles and topics by which a query can name the whole lesson.
    names: Vec<String>,
    texts: [LessonText; 2],
}

/// Where one term of a query occurs in a lesson.
#[derive(Default)]
pub(super) struct Matches {
    /// The lesson's score for the term, which is zero if it does not occur.
    pub(super) weight: u32,
    /// Whether the lesson's card says that it is about the term.
    is_topic: bool,
    /// Whether it stands among the textbook terms below the title, and not only as a synonym.
    pub(super) is_taught: bool,
    /// For each language, the positions of the matching sentences, with the weight of the form.
    sentences: [Vec<(usize, u32)>; 2],
}

/// A term of the query, its rarity among all lessons, and its matches in one lesson.
pub(super) type TermMatches<'a> = (&'a QueryTerm, u32, &'a Matches);

impl LessonWords {
    /// Builds a lesson's entry. `files` are the lesson's Markdown and its translation, or empty if they have not been
    /// loaded.
    pub(super) fn new(card: &Card, files: &[&str]) -> Self {
        let both = |text: &Text| plain(&[&*text.en, &text.zh].join(" "));
        let words = plain(&[&*card.words, &card.id].join(" "));
        let texts = [0, 1].map(|at| LessonText::read(files.get(at).unwrap_or(&"")));
        // A topic that has a chapter of its own, such as TRUNC, names that chapter.
        let is_chapter = |topic: &str| {
            texts
                .iter()
                .flat_map(|text| &text.chapters)
                .any(|chapter| chapter.title == topic.trim())
        };
        let topics = [&card.term.en, &card.term.zh].into_iter().flat_map(|term| {
            term.split([',', ':', '，', '、', '：', '与'])
                .chain([term.as_str()])
        });
        let names = topics
            .filter(|topic| !is_chapter(topic))
            .chain([&*card.title.en, &card.title.zh])
            .map(plain)
            .collect();
        Self {
            id: card.id.clone(),
            preference: match card.group {
                _ if card.id == WRITE_AHEAD => 6,
                Group::Using | Group::Zab | Group::Persistence | Group::Operations => 6,
                Group::Start => 5,
                Group::Museum | Group::Sandbox => 3,
                _ => 4,
            },
            fields: [
                both(&card.title),
                both(&card.term),
                words,
                both(&card.about),
            ],
            names,
            texts,
        }
    }

    /// The normalized texts that have the lesson's English words.
    pub(super) fn vocabulary(&self) -> impl Iterator<Item = &str> {
        self.fields
            .iter()
            .chain([&self.texts[0].plain])
            .map(String::as_str)
    }

    /// Whether the English chapters have exactly this spelling.
    pub(super) fn spells(&self, word: &str) -> bool {
        self.texts[0]
            .sentences
            .iter()
            .any(|sentence| sentence.text.contains(word))
    }

    pub(super) const fn has_chapters(&self) -> bool {
        !self.texts[0].chapters.is_empty()
    }

    /// Looks for one search term. `forms` are its variants, the weightiest first. In each field and
    /// sentence, only the best matching variant counts.
    pub(super) fn matches(&self, forms: &[Form]) -> Matches {
        let mut matches = Matches::default();
        for (at, field) in self.fields.iter().enumerate() {
            if let Some(form) = forms
                .iter()
                .find(|form| form.places(field).next().is_some())
            {
                matches.weight += WEIGHTS[at] * form.weight;
                // A synonym of a keyword is two guesses away from what the lesson says.
                matches.is_topic |= at != KEYWORDS || !form.is_synonym();
                matches.is_taught |= at == TERMS && !form.is_synonym();
            }
        }
        let mut in_chapters = 0;
        for form in forms {
            let mut mentions = 0;
            for (text, found) in self.texts.iter().zip(&mut matches.sentences) {
                for place in form.places(&text.plain) {
                    mentions += 1;
                    let at = text
                        .sentences
                        .partition_point(|sentence| sentence.start <= place.start)
                        - 1;
                    if found.iter().all(|(known, _)| *known != at) {
                        found.push((at, form.weight));
                    }
                }
            }
            in_chapters = in_chapters.max(form.weight * MENTIONS_MAX.min(mentions) as u32);
        }
        matches.weight += in_chapters;
        matches
    }

    /// Sums up the matches of all terms. Returns `None` if the lesson has none.
    pub(super) fn hit(&self, query: &Query<'_>, terms: &[TermMatches<'_>]) -> Option<Hit> {
        let (mut parts, mut topics, mut score): (PartSet, PartSet, u32) = (0, 0, 0);
        for (term, rarity, matches) in terms.iter().filter(|(_, _, matches)| matches.weight > 0) {
            parts |= term.parts;
            topics |= if matches.is_topic { term.parts } else { 0 };
            score += matches.weight * rarity;
        }
        if score == 0 {
            return None;
        }
        let best = [0, 1].map(|lang| self.best_sentence(lang, terms));
        let (mut together, mut covered) = (0, topics.count_ones());
        for (_, parts, weight) in best.iter().flatten() {
            covered = covered.max((topics | parts).count_ones());
            if parts.count_ones() > 2 {
                together = together.max(TOGETHER * weight);
            }
        }
        let quote = |lang: usize| match (best[lang], best[1 - lang]) {
            (Some((at, ..)), _) => self.quote(lang, lang, at),
            // A Chinese synonym of an English word is too loose a reason to quote a sentence.
            (None, _) if lang == 0 && query.text.is_ascii() => None,
            (None, other) => self.quote(lang, 1 - lang, other?.0),
        };
        let searched = query.searched();
        Some(Hit {
            id: self.id.clone(),
            matched: parts.count_ones().div_ceil(2),
            // A long lesson has most everyday words somewhere, so only those on its card or in one
            // sentence multiply the score.
            score: (score + together) * covered.max(1) * self.preference,
            quotes: [0, 1].map(quote),
            is_named: query.plain.trim().split(' ').eq(self.id.split('-'))
                || topics == searched && self.names.iter().any(|name| query.names(name)),
            fits: 3 * covered >= 2 * searched.count_ones(),
        })
    }

    /// Returns the position of the best sentence, the parts of the query in it, and their weight.
    /// The earliest of equals wins, because a lesson explains a word where it first uses it.
    fn best_sentence(
        &self,
        lang: usize,
        terms: &[TermMatches<'_>],
    ) -> Option<(usize, PartSet, u32)> {
        let sentences = &self.texts[lang].sentences;
        let mut totals: Vec<(PartSet, u32)> = vec![(0, 0); sentences.len()];
        for (term, rarity, matches) in terms {
            for (at, weight) in &matches.sentences[lang] {
                totals[*at].0 |= term.parts;
                totals[*at].1 += weight * rarity;
            }
        }
        let has_subject = terms.iter().any(|(term, ..)| term.parts != 0);
        let is_quotable = |at: usize| {
            let chapter = self.texts[0].chapters.get(sentences[at].chapter);
            sentences[at].source != Source::Unquoted
                && chapter.is_some_and(|chapter| !chapter.is_task)
        };
        let found = terms
            .iter()
            .filter(|(term, ..)| term.parts != 0 || !has_subject)
            .flat_map(|(_, _, matches)| &matches.sentences[lang]);
        let best = found
            .map(|(at, _)| *at)
            .filter(|at| is_quotable(*at))
            .max_by_key(|at| {
                let ((parts, weight), source) = (totals[*at], sentences[*at].source);
                let worth = match source {
                    Source::Summary => 4,
                    Source::Prose if sentences[*at].text.len() < SELF_CONTAINED_MIN => 1,
                    Source::Prose => 3,
                    Source::Code => 1,
                    _ => 2,
                };
                (parts.count_ones(), weight * worth, source, Reverse(*at))
            })?;
        Some((best, totals[best].0, totals[best].1))
    }

    /// Quotes the sentence at a position in the language `found_in`. A heading, or a sentence in
    /// the other language, is replaced by the prose at about the same place in its chapter.
    fn quote(&self, lang: usize, found_in: usize, at: usize) -> Option<Quote> {
        let mut sentence = &self.texts[found_in].sentences[at];
        let (chapter, start) = (sentence.chapter, sentence.start);
        if lang != found_in || sentence.source == Source::Heading {
            let prose = |lang: usize| {
                self.texts[lang]
                    .sentences
                    .iter()
                    .filter(move |other| other.chapter == chapter && other.source >= Source::Prose)
            };
            let before = prose(found_in).filter(|other| other.start < start).count();
            sentence = prose(lang).take(before + 1).last()?;
        }
        Some(Quote {
            sentence: sentence.text.clone(),
            is_in_passage: sentence.source == Source::Article,
            chapter: self.texts[0].chapters.get(chapter)?.id.clone(),
            chapter_title: self.texts[lang].chapters.get(chapter)?.title.clone(),
        })
    }
}

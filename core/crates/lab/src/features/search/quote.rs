//! The sentence that a search result shows.

use super::sentences::is_wide;
use super::{Hit, SearchResults};
use zablab_store::base::Lang;

/// The greatest width of a quotation, in Latin letters. A Chinese character is as wide as two.
pub(super) const WIDTH_MAX: usize = 200;
/// How many characters a shortened sentence keeps before its first match.
const LEAD: usize = 40;

/// A sentence of a lesson, and where it stands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quote {
    /// The sentence, table row or line of code, without Markdown.
    pub sentence: String,
    /// The id of the chapter.
    pub chapter: String,
    pub chapter_title: String,
    /// Whether only the article shows the sentence.
    pub is_in_passage: bool,
}

impl SearchResults {
    /// The best matching sentence of a hit, or `None` if no chapter has one.
    pub fn quote(&self, hit: &Hit, lang: Lang) -> Option<Quote> {
        let mut quote = hit.quotes[lang as usize].clone()?;
        let text = &quote.sentence;
        if overflow(text).is_some() {
            let is_break = |sign| sign == ' ' || is_wide(sign);
            let first = self.marks(text).first().map_or(0, |mark| mark.start);
            let lead = text[..first].char_indices().nth_back(LEAD);
            let start = lead.map_or(0, |(at, _)| {
                at + text[at..first].find(is_break).unwrap_or(0)
            });
            let (before, rest) = (if start > 0 { "…" } else { "" }, text[start..].trim_start());
            quote.sentence = match overflow(rest) {
                Some(end) => [
                    before,
                    &rest[..rest[..end].rfind(is_break).unwrap_or(end)],
                    "…",
                ]
                .concat(),
                None => [before, rest].concat(),
            };
        }
        Some(quote)
    }
}

/// Where a text becomes too wide to be quoted between two ellipses.
fn overflow(text: &str) -> Option<usize> {
    let mut width = 2;
    text.find(|sign| {
        width += 1 + usize::from(is_wide(sign));
        width > WIDTH_MAX
    })
}

//! Decides whether a query is the name of a tool, and does not just contain one.

use super::synonyms;
use super::words::{is_chinese, plain};

/// No name is longer, even with words around it.
const QUERY_BYTES_MAX: usize = 120;
/// The words with which a reader asks for any tool, besides the stop words.
const ASKING: &str =
    "open,show,start,find,page,tool,zablab,打开,进入,我要,我想,在哪里,在哪,在,用,页面,工具";

/// The names of one tool. Each list is separated by commas.
pub(crate) struct Names {
    pub(crate) own: &'static str,
    /// Words that may accompany a name, but are none by themselves.
    pub(crate) beside: &'static str,
    /// The start of a one-word name counts from this many letters on, so that the tool appears
    /// while the reader is typing.
    pub(crate) start_min: usize,
}

impl Names {
    /// Whether the query has a name and no other subject.
    pub(crate) fn are_all_of(&self, query: &str) -> bool {
        if query.trim().len() > QUERY_BYTES_MAX {
            return false;
        }
        let spelled = |list: &str| -> Vec<String> {
            let names = list.split(',').map(|name| plain(name).trim().to_owned());
            names.filter(|name| !name.is_empty()).collect()
        };
        let (own, beside) = (spelled(self.own), spelled(self.beside));
        let typed = plain(query);
        let (mut rest, mut has_name) = (typed.trim(), false);
        while !rest.is_empty() {
            let others = beside.iter().map(String::as_str).chain(ASKING.split(','));
            let others = others.chain(synonyms::stop_words());
            let words = others
                .map(|word| (word, false))
                .chain(own.iter().map(|name| (name.as_str(), true)));
            let longest = words
                .filter(|(word, _)| begins_with(rest, word))
                .max_by_key(|(word, _)| word.len());
            let Some((word, is_name)) = longest else {
                let is_begun = |name: &String| name.starts_with(rest) && !name.contains(' ');
                return rest.is_ascii() && rest.len() >= self.start_min && own.iter().any(is_begun);
            };
            has_name |= is_name;
            rest = rest[word.len()..].trim_start();
        }
        has_name
    }
}

/// Chinese has no spaces, so one of its words may end anywhere.
fn begins_with(text: &str, word: &str) -> bool {
    text.strip_prefix(word)
        .is_some_and(|rest| rest.is_empty() || rest.starts_with(' ') || word.ends_with(is_chinese))
}

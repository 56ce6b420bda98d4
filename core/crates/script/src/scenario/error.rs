//! The errors of scripts.
//!
//! Every error, whether from parsing or from running, has a line and a column. Where possible it says what was expected
//! and suggests the nearest valid word. [`Problem::text`] words it in both languages, and [`fmt::Display`] in English
//! with zxids as scripts write them.

use std::fmt;

use crate::spelling::WORD_MAX;
pub use crate::spelling::nearest;

use zablab_sim::world::Refusal;
use zablab_store::base::Text;
use zablab_store::base::sentence::Sentence;
use zablab_store::phrase::{self, Notation, ToPhrase};

/// A short description, in both languages, of what the parser expects.
pub type Phrase = Sentence;

/// A position in a script. Lines and columns count from 1, and columns count characters.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position {
    pub line: u32,
    pub column: u32,
}

/// A problem and its position in the script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptError {
    pub at: Position,
    pub problem: Problem,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    /// The parser found something other than it expected.
    Expected {
        what: Text,
        /// What was found, or `None` at the end of the line.
        found: Option<String>,
        /// The valid word whose spelling is closest to `found`.
        nearest: Option<String>,
    },
    /// A value outside its bounds.
    OutOfBounds {
        /// The name of the value.
        what: Text,
        /// The minimum and the maximum, as text.
        bounds: Box<[String; 2]>,
        found: String,
    },
    /// The words are valid, but not in this order or at this place in the script.
    Misplaced(Text),
    /// A limit, such as the size of a script or the number of steps, is exceeded.
    Limit {
        /// The unit that is counted.
        what: Text,
        max: u64,
    },
    /// The bytes at this place cannot be decoded.
    NotText,
    /// The script loads a data directory that was not supplied.
    NoImage(String),
    /// A data directory differs from the one with which the run was recorded.
    OtherImage(String),
    /// The simulation refused the command, because it is not possible in the current state.
    Refused(Refusal),
}

impl ScriptError {
    pub const fn new(at: Position, problem: Problem) -> Self {
        Self { at, problem }
    }

    pub(crate) const fn on_line(line: u32, problem: Problem) -> Self {
        Self::new(Position { line, column: 1 }, problem)
    }
}

impl Problem {
    /// The error that `what` was expected, but `found` was read.
    pub(crate) fn expected(what: impl Into<Text>, found: Option<&str>) -> Self {
        Self::Expected {
            what: what.into(),
            found: found.map(shortened),
            nearest: None,
        }
    }

    /// The error that `what` was expected but `found` was read, with the suggestion that `word` was meant.
    pub(crate) fn meant(what: impl Into<Text>, found: &str, word: &str) -> Self {
        Self::Expected {
            what: what.into(),
            found: Some(shortened(found)),
            nearest: Some(word.to_owned()),
        }
    }

    /// The error that one of `words` was expected, but `found` was read.
    pub(crate) fn expected_word<'a>(
        what: impl Into<Text>,
        found: Option<&str>,
        words: impl IntoIterator<Item = &'a str>,
    ) -> Self {
        Self::Expected {
            what: what.into(),
            found: found.map(shortened),
            nearest: found.and_then(|f| nearest(f, words)).map(str::to_owned),
        }
    }
}

impl Problem {
    /// The message for the user. It ends without a full stop, unless a second sentence gives a reason.
    pub fn text(&self) -> Text {
        self.phrase().text()
    }
}

impl ToPhrase for Problem {
    fn phrase(&self) -> phrase::Phrase {
        match self {
            Self::Expected {
                what,
                found,
                nearest,
            } => {
                let found = found.as_ref().map_or_else(
                    || phrase!(", found the end of the line", "，但这一行到此结束"),
                    |found| phrase!(", found {found}", "，实际是 {found}"; found = format!("{found:?}")),
                );
                let nearest = nearest.as_ref().map_or_else(Default::default, |word| {
                    phrase!("; did you mean {word}?", "；是否想写 {word}？"; word = format!("{word:?}"))
                });
                phrase!("expected {what}{found}{nearest}", "此处应为{what}{found}{nearest}"; what, found, nearest)
            }
            Self::OutOfBounds {
                what,
                bounds,
                found,
            } => phrase!(
                "{what} must be from {lo} to {hi}, not {found}", "{what}应在 {lo} 到 {hi} 之间，而不是 {found}";
                what, lo = &bounds[0], hi = &bounds[1], found
            ),
            Self::Misplaced(what) => what.phrase(),
            Self::Limit { what, max } => {
                phrase!("limit reached: at most {max} {what}", "达到上限：最多 {max} {what}"; max, what)
            }
            Self::NotText => phrase!(
                "this character cannot be decoded; save the file as UTF-8",
                "这个字符无法解码；请把文件另存为 UTF-8 编码"
            ),
            Self::NoImage(name) => phrase!(
                "there is no data directory {name}: drop it onto the page, or put it beside the script",
                "没有名为 {name} 的数据目录：请把它拖到页面上，或放在脚本旁边";
                name = format!("{name:?}")
            ),
            Self::OtherImage(name) => phrase!(
                "the data directory {name} has other bytes than this run was made with",
                "数据目录 {name} 的内容与本次运行所用的不同";
                name = format!("{name:?}")
            ),
            Self::Refused(refusal) => refusal.phrase(),
        }
    }
}

impl fmt::Display for Problem {
    /// Writes the English message, with zxids in the notation of scripts.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.phrase().english(Notation::Script))
    }
}

impl fmt::Display for ScriptError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}: {}", self.at.line, self.at.column, self.problem)
    }
}

impl std::error::Error for ScriptError {}

/// Truncates `text` for use in an error message.
fn shortened(text: &str) -> String {
    match text.char_indices().nth(WORD_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_say_what_was_expected_and_what_stands_there() {
        let e = ScriptError::new(
            Position { line: 4, column: 1 },
            Problem::expected_word(sentence!("a verb", "动词"), Some("crahs"), ["crash"]),
        );
        assert_eq!(
            e.to_string(),
            "4:1: expected a verb, found \"crahs\"; did you mean \"crash\"?"
        );
    }
}

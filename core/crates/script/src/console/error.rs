//! The errors of the console.
//!
//! An error prints the same English lines as `zkCli.sh`. Where this console adds something or behaves differently,
//! `ConsoleError::advice` says so in both languages.

use super::options::OptionError;
use super::verbs::{self, FOUR_LETTER_WORDS};
use crate::spelling::nearest;
use zablab_store::base::Text;

/// The maximum length of a line in bytes.
pub const LINE_MAX: usize = 64 * 1024;

/// A line that could not be parsed, or that the client rejects without asking a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsoleError {
    /// Warnings that `zkCli.sh` prints before the error.
    pub notices: Vec<String>,
    pub problem: ConsoleProblem,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConsoleProblem {
    /// The line is longer than [`LINE_MAX`].
    TooLong {
        /// The length of the line.
        bytes: usize,
    },
    /// The first word is not a command.
    NotFound {
        word: String,
        /// The known command with the most similar spelling.
        nearest: Option<&'static str>,
    },
    /// The argument of a four-letter command, such as `srvr`, is not a server id.
    NoServer(String),
    /// The options are wrong.
    Options(OptionError),
    /// Any other error. Holds the lines that `zkCli.sh` prints for it.
    Said(Vec<String>),
    /// `zkCli.sh` exits with an uncaught Java exception.
    Uncaught {
        /// The class name of the Java exception.
        exception: &'static str,
        message: String,
    },
}

pub(crate) const NUMBER_FORMAT: &str = "java.lang.NumberFormatException";
pub(crate) const ILLEGAL_ARGUMENT: &str = "java.lang.IllegalArgumentException";
pub(crate) const INDEX_OUT_OF_BOUNDS: &str = "java.lang.ArrayIndexOutOfBoundsException";
pub(crate) const NULL_POINTER: &str = "java.lang.NullPointerException";

impl From<ConsoleProblem> for ConsoleError {
    fn from(problem: ConsoleProblem) -> Self {
        Self {
            notices: Vec::new(),
            problem,
        }
    }
}

impl From<OptionError> for ConsoleError {
    fn from(error: OptionError) -> Self {
        ConsoleProblem::Options(error).into()
    }
}

impl ConsoleError {
    /// An error that `zkCli.sh` reports in one line.
    pub(crate) fn said(line: impl Into<String>) -> Self {
        ConsoleProblem::Said(vec![line.into()]).into()
    }

    /// An exception that `zkCli.sh` does not catch, so it exits.
    pub(crate) fn uncaught(exception: &'static str, message: impl Into<String>) -> Self {
        let message = message.into();
        ConsoleProblem::Uncaught { exception, message }.into()
    }

    /// An uncaught `NumberFormatException`.
    pub(crate) fn no_number(text: &str) -> Self {
        Self::uncaught(NUMBER_FORMAT, for_input(text))
    }

    /// An unknown command, with the most similar known one.
    pub(crate) fn not_found(word: &str) -> Self {
        let words = verbs::known_words();
        let same = words
            .iter()
            .copied()
            .find(|known| known.eq_ignore_ascii_case(word));
        ConsoleProblem::NotFound {
            word: word.to_owned(),
            nearest: same.or(counterpart(word)).or_else(|| nearest(word, words)),
        }
        .into()
    }

    /// Adds `notices` in front of this error's own warnings, so that they are printed first.
    pub fn after(mut self, mut notices: Vec<String>) -> Self {
        notices.append(&mut self.notices);
        Self { notices, ..self }
    }

    /// The lines that `zkCli.sh` prints. Empty if it would accept the line.
    pub fn lines(&self) -> Vec<String> {
        let mut lines = self.notices.clone();
        lines.extend(self.problem.lines());
        lines
    }

    /// An explanation that only this console prints.
    pub(crate) fn advice(&self) -> Option<Text> {
        self.problem.advice()
    }
}

impl ConsoleProblem {
    /// The lines that `zkCli.sh` prints.
    pub fn lines(&self) -> Vec<String> {
        match self {
            Self::TooLong { .. } | Self::NoServer(_) => Vec::new(),
            Self::NotFound { word, .. } => {
                let mut lines = verbs::usage();
                lines.push(format!("Command not found: Command not found {word}"));
                lines
            }
            Self::Options(error) => vec![error.to_string()],
            Self::Said(lines) => lines.clone(),
            Self::Uncaught { exception, message } => {
                vec![format!(
                    "Exception in thread \"main\" {exception}: {message}"
                )]
            }
        }
    }

    /// An explanation that only this console prints.
    pub(crate) fn advice(&self) -> Option<Text> {
        match self {
            Self::TooLong { bytes } => Some(text!(
                "A line has at most {it} bytes; this one has {bytes}.",
                "一行最多 {it} 字节，这一行有 {bytes} 字节。";
                it = LINE_MAX, bytes
            )),
            Self::NotFound { nearest, .. } => {
                let word = (*nearest)?;
                Some(text!("Did you mean {word}?", "想输入的是 {word} 吗？"; word))
            }
            Self::NoServer(found) => Some(text!(
                "Expected the number of a server, such as 2, found {found}.",
                "此处应为服务器编号，例如 2，实际为 {found}。";
                found = format!("{found:?}")
            )),
            Self::Uncaught { .. } => Some(text!(
                "zkCli.sh ends here; this console goes on.",
                "zkCli.sh 到此会退出；本控制台继续运行。"
            )),
            Self::Options(_) | Self::Said(_) => None,
        }
    }
}

/// The command for a word from a Unix shell, a client library or an older `zkCli.sh`.
fn counterpart(word: &str) -> Option<&'static str> {
    Some(match word.to_ascii_lowercase().as_str() {
        "rmr" => "deleteall",
        "rm" | "rmdir" | "del" | "remove" => "delete",
        "mkdir" | "touch" => "create",
        "cat" | "getdata" => "get",
        "put" | "update" | "setdata" => "set",
        "ls2" | "ll" | "dir" | "list" | "getchildren" => "ls",
        "exists" => "stat",
        "watch" => "addWatch",
        "exit" => "quit",
        _ => return None,
    })
}

/// The text that `help` prints after the command list of `zkCli.sh`. It lists the four-letter commands.
pub(crate) fn help_advice() -> Text {
    let words = FOUR_LETTER_WORDS.join(", ");
    text!(
        "Four-letter words, with the number of a server behind them if wanted: {words}.",
        "四字命令，后面可加服务器编号：{words}。";
        words
    )
}

/// Java's message for a `NumberFormatException`.
pub(crate) fn for_input(text: &str) -> String {
    format!("For input string: \"{text}\"")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn near(word: &str) -> Option<&'static str> {
        match ConsoleError::not_found(word).problem {
            ConsoleProblem::NotFound { nearest, .. } => nearest,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn the_nearest_command_is_suggested() {
        for (word, command) in [
            ("lss", Some("ls")),
            ("LS", Some("ls")),
            ("getacl", Some("getAcl")),
            ("GETALLCHILDRENNUMBER", Some("getAllChildrenNumber")),
            ("craete", Some("create")),
            ("srvrr", Some("srvr")),
            ("rmr", Some("deleteall")),
            ("mkdir", Some("create")),
            ("rm", Some("delete")),
            ("mv", None),
            ("banana", None),
            ("", None),
        ] {
            assert_eq!(near(word), command, "{word}");
        }
    }

    #[test]
    fn advice_comes_in_both_languages() {
        let problems = [
            ConsoleProblem::TooLong { bytes: 70_000 },
            ConsoleProblem::NotFound {
                word: String::new(),
                nearest: Some("ls"),
            },
            ConsoleProblem::NoServer("x".to_owned()),
            ConsoleError::no_number("x").problem,
        ];
        for problem in problems {
            let text = problem.advice().expect("it has advice");
            assert!(text.en.is_ascii() && !text.zh.is_ascii(), "{text:?}");
        }
    }
}

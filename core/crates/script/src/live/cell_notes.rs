//! What the run file of a map's cell says beyond the run: the verdict, and where the fault struck.
//!
//! Both are comments, because they do not change the replay. Every reader of format 2 therefore
//! opens such a file, and they cannot clash with a `beat` or `note` of the set-up.

use crate::scenario::token::{TokenKind, quote, tokens};
use zablab_sim::world::{Cause, Command, Outcome, Step};
use zablab_store::base::Text;

/// This line follows the step in which the fault struck.
pub(super) const FAULT_LINE: &str = "# zablab fault";
const VERDICT_START: &str = "# zablab verdict ";
/// A longer sentence would push the stage off a small screen.
const SENTENCE_MAX: usize = 400;

/// How a program fared. A replay cannot check this, because it runs without the program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CellVerdict {
    pub holds: bool,
    /// One line without control characters, which is safe to print.
    pub sentence: Text,
}

impl CellVerdict {
    /// A line that does not fit is an ordinary comment.
    pub(super) fn parse(line: &str) -> Option<Self> {
        let tokens = tokens(line.strip_prefix(VERDICT_START)?, 1).ok()?;
        let [outcome, en, zh] = tokens.as_slice() else {
            return None;
        };
        let (TokenKind::Text(en), TokenKind::Text(zh)) = (&en.kind, &zh.kind) else {
            return None;
        };
        Some(Self {
            holds: outcome.shown().parse().ok()?,
            sentence: Text::new(one_line(en), one_line(zh)),
        })
    }
}

/// Puts the verdict below the first line of a run file, where a person who opens it sees it.
pub fn add_verdict(run_file: &mut String, sentence: &Text, holds: bool) {
    let (en, zh) = (quote(&sentence.en), quote(&sentence.zh));
    let second_line = run_file.find('\n').map_or(0, |end| end + 1);
    run_file.insert_str(second_line, &format!("{VERDICT_START}{holds} {en} {zh}\n"));
}

fn one_line(sentence: &str) -> String {
    let mut line = String::new();
    for (count, sign) in sentence.chars().enumerate() {
        if count == SENTENCE_MAX {
            return line + "…";
        }
        line.push(if sign.is_control() { ' ' } else { sign });
    }
    line
}

/// Whether a reader sees a fault in this step. A delay or an armed trap only prepares one, and a
/// lost reply does not show until its client loses the connection.
pub(super) fn shows_fault(step: &Step) -> bool {
    if let Cause::Command(command) = &step.cause {
        match **command {
            Command::Crash { .. } | Command::Expire { .. } => return true,
            // A program may hang up by itself.
            Command::Outside { .. } => return false,
            _ => {}
        }
    }
    let mut outcomes = step.outcomes.iter();
    outcomes.any(|it| matches!(it, Outcome::Unknown { .. }))
}

//! Tells the code spans of an answer that state a fact, as in `expect leader 1`, from those that
//! readers should see.

use zablab_script::scenario::error::nearest;
use zablab_script::scenario::parser::{CLIENT_FACTS, FACTS};

/// Whether a code span is meant as an `expect`.
///
/// A misspelt one counts too, so that it never gives the answer away, and the check rejects it.
/// It must go on like a whole fact, because `except KeeperException` or `expected epoch` is
/// ordinary code.
pub(crate) fn is_claim(code: &str) -> bool {
    const ZERO_WIDTH_SPACE: char = '\u{200b}';
    let code = code.to_ascii_lowercase().replace(ZERO_WIDTH_SPACE, " ");
    let mut words = code.split_whitespace();
    let Some(verb) = words.next() else {
        return false;
    };
    let next = words.next();
    let is_fact =
        |word: &str| word == "not" || FACTS.contains(&word) || CLIENT_FACTS.contains(&word);
    match verb.strip_prefix("expect") {
        Some("") => next.is_some(),
        Some(rest) if is_fact(rest.trim_start_matches([':', '：', '-', '_'])) => true,
        _ => {
            let is_whole = matches!(next, Some("leader" | "quiet")) || words.next().is_some();
            let is_near = verb != "export" && nearest(verb, ["expect"]).is_some();
            is_near && next.is_some_and(is_fact) && is_whole
        }
    }
}

/// The byte at which the first such span begins in a line of Markdown.
pub fn first_claim(line: &str) -> Option<usize> {
    let mut openings = line.match_indices('`').map(|(at, _)| at).step_by(2);
    openings.find(|at| line[at + 1..].split('`').next().is_some_and(is_claim))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ordinary_code_is_no_claim() {
        let code = [
            "",
            "expect",
            "export data now",
            "expected epoch",
            "except Exception",
            "expect(leader)",
            "leader 1",
        ];
        for code in code {
            assert!(!is_claim(code), "{code}");
        }
    }

    #[test]
    fn the_first_claim_comes_after_other_code() {
        assert_eq!(first_claim("- [x] `ls` expect a `Expect leader`"), Some(20));
        assert_eq!(first_claim("- [x] `ls` expect leader `get`"), None);
    }
}

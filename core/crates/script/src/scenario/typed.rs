//! Normalises a script before parsing: line ends, and full-width or typographic characters.
//!
//! ```text
//!   CR or CRLF line ends                                    ──► text with \n
//!   ｅｎｓｅｍｂｌｅ　servers＝３  create /p “one”               ──► ensemble servers=3  create /p "one"
//! ```
//! Each character maps to exactly one character, so error columns match what the author sees. Strings, comments and
//! paths are left unchanged.

use std::borrow::Cow;

/// Replaces typographic characters in a script by those that the parser knows.
pub(crate) fn as_meant(text: &str) -> Cow<'_, str> {
    // Pasted text has not been through `decode`, and may still have its byte order mark.
    let text = text.trim_start_matches('\u{feff}');
    if text.is_ascii() && !text.contains('\r') {
        return Cow::Borrowed(text);
    }
    let mut out = String::with_capacity(text.len());
    let (mut place, mut before) = (CharContext::Between, '\n');
    let mut signs = text.chars().peekable();
    while let Some(sign) = signs.next() {
        let meant = match sign {
            // A lone CR is an old Mac line ending. The CR of a CRLF is dropped.
            '\r' if signs.peek() == Some(&'\n') => continue,
            '\r' => '\n',
            sign if place.is_free() => half_width(sign),
            sign => sign,
        };
        let escaped = before == '\\';
        place = place.after(meant, escaped);
        let meant = if place.is_quote(meant) { '"' } else { meant };
        out.push(meant);
        before = if escaped { ' ' } else { meant };
    }
    Cow::Owned(out)
}

/// The context of a character in a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum CharContext {
    /// Between two words.
    Between,
    /// In a word of the language.
    Word,
    /// In a path, which ends at a blank, or (if `line` is true) in a comment, which ends with the line.
    Own { line: bool },
    /// In a string. `curly` says whether a typographic quote opened it.
    Text { curly: bool },
    /// A quote that ends or begins a string.
    Quote { opens: bool, curly: bool },
}

impl CharContext {
    const fn is_free(self) -> bool {
        matches!(
            self,
            Self::Between | Self::Word | Self::Quote { opens: false, .. }
        )
    }

    const fn is_quote(self, sign: char) -> bool {
        matches!(self, Self::Quote { .. }) && is_quote(sign)
    }

    /// Returns the context of the character `sign`. `self` is the context of the previous character.
    fn after(self, sign: char, escaped: bool) -> Self {
        match self {
            _ if sign == '\n' => Self::Between,
            Self::Own { line: true } => self,
            Self::Own { line: false } if sign.is_whitespace() => Self::Between,
            Self::Own { .. } => self,
            Self::Text { curly } | Self::Quote { opens: true, curly } => {
                let ends = sign == '"' || curly && is_quote(sign);
                match ends && !escaped {
                    true => Self::Quote {
                        opens: false,
                        curly,
                    },
                    false => Self::Text { curly },
                }
            }
            _ if is_quote(sign) => Self::Quote {
                opens: true,
                curly: sign != '"',
            },
            _ if sign.is_whitespace() => Self::Between,
            Self::Between if sign == '#' => Self::Own { line: true },
            Self::Between if sign == '/' => Self::Own { line: false },
            _ => Self::Word,
        }
    }
}

const fn is_quote(sign: char) -> bool {
    matches!(sign, '"' | '“' | '”' | '„' | '‟' | '«' | '»')
}

/// Maps a full-width or Chinese punctuation character to its ASCII equivalent.
const fn half_width(sign: char) -> char {
    match sign {
        '\u{ff01}'..='\u{ff5e}' => match char::from_u32(sign as u32 - 0xfee0) {
            Some(half) => half,
            None => sign,
        },
        '、' => ',',
        '。' => '.',
        '–' | '—' | '−' => '-',
        sign => sign,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn signs_of_another_keyboard_mean_the_same_outside_of_strings() {
        let cases = [
            ("ensemble　servers＝３", "ensemble\u{3000}servers=3"),
            ("partition 1，2 3", "partition 1,2 3"),
            ("a create /p “１，two”", "a create /p \"１，two\""),
            ("a create /p \"“one”\"", "a create /p \"“one”\""),
            (
                "a create /订单，１ \"１，２\"",
                "a create /订单，１ \"１，２\"",
            ),
            (
                "run 1s # １，２ “x”\rrun 2s\r\nrun 3s",
                "run 1s # １，２ “x”\nrun 2s\nrun 3s",
            ),
            ("note \"a \\\" １\" run １s", "note \"a \\\" １\" run 1s"),
        ];
        for (typed, meant) in cases {
            assert_eq!(as_meant(typed), meant, "{typed}");
        }
    }
}

//! Turns the bytes of a user's file into text: UTF-8, or UTF-16 if a byte order mark says so, as
//! PowerShell writes it. The mark is no part of the text.
//!
//! `encoding_rs` does this in one call, but its tables of older encodings would add about 100 KB to
//! the compressed page. `myid` and `zoo.cfg` are read as Java reads them, and so not here.

use std::borrow::Cow;

use super::error::{Position, Problem, ScriptError};

/// Decodes all that it can, and puts U+FFFD in place of the rest. So `bytes` may be only the start
/// of a file.
pub fn decode_lossy(bytes: &[u8]) -> Cow<'_, str> {
    match bytes {
        [0xff, 0xfe, rest @ ..] => String::from_utf16le_lossy(rest).into(),
        [0xfe, 0xff, rest @ ..] => String::from_utf16be_lossy(rest).into(),
        [0xef, 0xbb, 0xbf, rest @ ..] | rest => String::from_utf8_lossy(rest),
    }
}

/// Decodes a whole file.
///
/// # Errors
/// If any bytes are invalid, with the place of the first damaged character.
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, ScriptError> {
    let text = decode_lossy(bytes);
    // A valid file may contain U+FFFD itself.
    let is_valid = || match bytes {
        [0xff, 0xfe, rest @ ..] => String::from_utf16le(rest).is_ok(),
        [0xfe, 0xff, rest @ ..] => String::from_utf16be(rest).is_ok(),
        _ => str::from_utf8(bytes).is_ok(),
    };
    match text.find(char::REPLACEMENT_CHARACTER) {
        Some(at) if !is_valid() => Err(ScriptError::new(end_of(&text[..at]), Problem::NotText)),
        _ => Ok(text),
    }
}

fn end_of(text: &str) -> Position {
    let last = text.rsplit(['\n', '\r']).next().unwrap_or_default();
    let line_ends = text.matches(['\n', '\r']).count() - text.matches("\r\n").count();
    Position {
        line: 1 + line_ends as u32,
        column: 1 + last.chars().count() as u32,
    }
}

/// How many bytes of a file give a text of more than `text_bytes` in any encoding. A reader that
/// stops there has either the whole text, or enough to see that it is too long.
pub const fn bytes_to_read(text_bytes: usize) -> usize {
    // In UTF-16, the mark and each ASCII character take two bytes.
    2 + 2 * (text_bytes + 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The text as UTF-8, UTF-16LE and UTF-16BE, each with its mark.
    fn marked(text: &str) -> [Vec<u8>; 3] {
        let text = format!("\u{feff}{text}");
        let wide = |of: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(of).collect();
        let (little, big) = (wide(u16::to_le_bytes), wide(u16::to_be_bytes));
        [text.into_bytes(), little, big]
    }

    #[test]
    fn every_encoding_gives_the_text_without_its_mark() {
        let text = "run 1s # 一 🙂 \u{fffd}\n";
        assert_eq!(decode(text.as_bytes()).as_deref(), Ok(text));
        for bytes in marked(text) {
            assert_eq!(decode(&bytes).as_deref(), Ok(text));
        }
    }

    #[test]
    fn a_missing_byte_costs_one_character_and_the_error_names_its_place() {
        for mut bytes in marked("a\r\nb\rc\n一二三") {
            bytes.pop();
            assert_eq!(decode_lossy(&bytes), "a\r\nb\rc\n一二\u{fffd}");
            let at = Position { line: 4, column: 3 };
            assert_eq!(decode(&bytes), Err(ScriptError::new(at, Problem::NotText)));
        }
    }

    #[test]
    fn a_text_that_was_read_in_part_is_too_long() {
        for bytes in marked(&"a".repeat(50)) {
            assert!(decode_lossy(&bytes[..bytes_to_read(10)]).len() > 10);
        }
        for bytes in marked(&"a".repeat(10)) {
            assert!(bytes.len() < bytes_to_read(10));
        }
    }
}

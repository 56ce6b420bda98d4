//! The percent-encoding of addresses.

use percent_encoding::{percent_decode_str, percent_encode_byte};

/// The signs that would end an address in an HTML attribute or a Markdown link, or that a site
/// generator would read as its own.
const ENDING: &str = " \"<>()\\`{}|";
/// The signs that give an address its structure, or begin an escape.
const STRUCTURE: &str = "%#?&:";

/// Makes an address safe to write into HTML or Markdown, without changing where it leads.
pub fn encoded_address(address: &str) -> String {
    encoded(address, |sign| ENDING.contains(sign))
}

/// The relative address of a file, whose folders are separated by `/`.
pub fn encoded_path(path: &str) -> String {
    encoded(path, |sign| {
        ENDING.contains(sign) || STRUCTURE.contains(sign)
    })
}

/// Letters beyond ASCII stay readable, because browsers encode them.
fn encoded(text: &str, is_special: impl Fn(char) -> bool) -> String {
    let mut address = String::new();
    for sign in text.chars() {
        match sign.is_ascii_control() || is_special(sign) {
            true => address.push_str(percent_encode_byte(sign as u8)),
            false => address.push(sign),
        }
    }
    address
}

/// Returns `None` for an incomplete escape, or if the result is not UTF-8.
pub(crate) fn percent_decoded(text: &str) -> Option<String> {
    let plain = percent_decode_str(text).decode_utf8().ok()?;
    // The library keeps an incomplete escape as it is, and shortens each whole one by two bytes.
    let escapes = text.matches('%').count();
    (plain.len() + 2 * escapes == text.len()).then(|| plain.into_owned())
}

/// Decodes the path in a Markdown link. An author may also have left a `%` unescaped, or used the backslashes of Windows.
pub(crate) fn decoded_path(path: &str) -> String {
    let plain = percent_decoded(path);
    plain
        .as_deref()
        .unwrap_or(path)
        .trim_end()
        .replace('\\', "/")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_encoded_path_is_only_a_path_and_names_the_same_file() {
        let name: String = ('\0'..='\u{7f}').chain(['锁']).collect();
        let address = encoded_path(&name);
        assert_eq!(percent_decoded(&address), Some(name));
        assert!(!address.contains(['?', '#', ':', '"', ')', ' ', '\n', '&']));
        assert_eq!(encoded_address(&address), address);
    }

    #[test]
    fn only_whole_escapes_of_whole_characters_are_decoded() {
        let plain = percent_decoded("a+%2b%2541%E9%94%81锁");
        assert_eq!(plain.as_deref(), Some("a++%41锁锁"));
        for damaged in ["%", "%20%2", "%%41", "%+1", "%zz", "%锁", "%E9%94"] {
            assert_eq!(percent_decoded(damaged), None, "{damaged}");
        }
    }
}

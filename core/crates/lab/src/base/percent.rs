//! Undoes the percent-encoding of addresses.

use percent_encoding::percent_decode_str;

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
    fn only_whole_escapes_of_whole_characters_are_decoded() {
        let plain = percent_decoded("a+%2b%2541%E9%94%81锁");
        assert_eq!(plain.as_deref(), Some("a++%41锁锁"));
        for damaged in ["%", "%20%2", "%%41", "%+1", "%zz", "%锁", "%E9%94"] {
            assert_eq!(percent_decoded(damaged), None, "{damaged}");
        }
    }
}

//! Breaks a text into lines, because SVG does not.

use crate::stage::layout::width::Font;

/// Punctuation that must not begin a line. `OPENING` is punctuation that must not end one.
const CLOSING: &str = "，。、；：？！）”’…";
const OPENING: &str = "（“‘";

/// Wraps a text into lines at most `room` wide. Lines break at spaces and between Chinese
/// characters, and inside a word only if it is too long for a line.
pub fn lines(text: &str, font: Font, room: f32) -> Vec<&str> {
    lines_fitting(text, &|line| font.width(line) <= room)
}

/// Like [`lines`], with another measure of width, such as the columns of a terminal.
pub fn lines_fitting<'a>(text: &'a str, fits: &dyn Fn(&str) -> bool) -> Vec<&'a str> {
    let is_chinese = |c: char| c > '\u{2e7f}';
    let (mut lines, mut start, mut allowed, mut before) = (Vec::new(), 0, 0, ' ');
    for (at, c) in text.char_indices() {
        let may_break = before == ' ' || is_chinese(before) || is_chinese(c);
        if may_break && !CLOSING.contains(c) && !OPENING.contains(before) {
            allowed = at;
        }
        while c != ' ' && at > start && !fits(&text[start..at + c.len_utf8()]) {
            let end = if allowed > start { allowed } else { at };
            lines.push(text[start..end].trim_end());
            start = end;
        }
        before = c;
    }
    lines.extend(Some(&text[start..]).filter(|it| !it.is_empty()));
    lines
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stage::layout::width::regular;

    #[test]
    fn lines_end_between_words_and_never_before_a_chinese_comma() {
        let broken = |text| lines(text, regular(10.0), 42.0);
        assert_eq!(broken("12 345 678"), ["12 345", "678"]);
        assert_eq!(broken("1 1234567890"), ["1", "1234567", "890"]);
        assert_eq!(broken("写入落盘，提交"), ["写入落", "盘，提交"]);
        assert!(broken("").is_empty());
    }
}

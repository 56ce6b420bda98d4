//! Hints for typing mistakes that `zkCli.sh` reports obscurely, or not at all.

use zablab_store::base::Text;

use super::error::LINE_MAX;
use super::options::take;
use super::parse::parse;
use super::verbs::verb;
use super::words::words;

const ACL_SCHEMES: [&str; 6] = ["world:", "auth:", "digest:", "ip:", "sasl:", "x509:"];

/// A hint about a line, with the line that was probably meant if there is one.
pub fn typing_hint(line: &str) -> Option<(Text, Option<String>)> {
    if line.len() > LINE_MAX {
        return None;
    }
    lookalikes(line).or_else(|| missing_quotes(line))
}

/// The key that was pressed for a character of an input method or a word processor.
fn ascii(c: char) -> char {
    match c {
        '\u{ff01}'..='\u{ff5e}' => char::from((u32::from(c) - 0xfee0) as u8),
        '\u{3000}' | '\u{a0}' => ' ',
        '“' | '”' => '"',
        '‘' | '’' => '\'',
        '–' | '—' => '-',
        '、' => '/',
        _ => c,
    }
}

fn lookalikes(line: &str) -> Option<(Text, Option<String>)> {
    let (mut meant, mut is_after_path) = (String::new(), false);
    let has_quotes = line.contains(['"', '\'']);
    for word in line.split_inclusive(|c| ascii(c) == ' ') {
        let plain: String = word.chars().map(ascii).collect();
        let last = plain.trim_end().chars().count().saturating_sub(1);
        let is_syntax = !is_after_path || !has_quotes && plain.starts_with('-') && last == 1;
        // A value may contain any character, so only the quotes around it are replaced.
        for (index, c) in word.chars().enumerate() {
            let is_edge = index == 0 || index == last && meant.contains(ascii(c));
            let is_quote = !has_quotes && is_edge && matches!(ascii(c), '"' | '\'');
            meant.push(if is_syntax || is_quote { ascii(c) } else { c });
        }
        is_after_path |= plain.contains('/');
    }
    // Other full-width characters may well belong to a name.
    let is_refused = parse(line).is_err();
    let (typed, plain) = line
        .chars()
        .zip(meant.chars())
        .find(|(typed, plain)| typed != plain && (is_refused || " /-\"'".contains(*plain)))?;
    let hint = match plain {
        ' ' => text!(
            "This line has a full-width or no-break space. Use a plain one.",
            "这一行含有全角或不换行空格，请改用半角空格。"
        ),
        _ => {
            text!("{typed} is not the ASCII character {plain}. Check your input method.", "{typed} 不是半角的 {plain}，请切换到英文输入法。";
            typed = typed.to_string(), plain = plain.to_string())
        }
    };
    Some((hint, Some(meant)))
}

fn missing_quotes(line: &str) -> Option<(Text, Option<String>)> {
    let words = words(line);
    let verb = verb(words.first()?)?;
    let taken = take(&words, &verb.spec).ok()?;
    let extra = taken.word(3).filter(|_| taken.words[1].starts_with('/'))?;
    let is_acl = ACL_SCHEMES.iter().any(|scheme| extra.starts_with(scheme));
    let hint = match verb.name {
        "create" if !is_acl => text!(
            "The word after the value is read as an ACL. A value with spaces needs quotes.",
            "值后面的词会被当作 ACL。带空格的值要加引号。"
        ),
        "set" => text!(
            "Words after the value are ignored. A value with spaces needs quotes, and a version needs -v.",
            "值后面的词会被忽略。带空格的值要加引号，版本号要用 -v 指定。"
        ),
        _ => return None,
    };
    let value = &taken.words[2..];
    let may_be_version = verb.name == "set" && extra.parse::<i32>().is_ok();
    let before = words
        .strip_suffix(value)
        .filter(|_| !may_be_version && !line.contains(['"', '\'']));
    Some((
        hint,
        before.map(|before| format!("{} \"{}\"", before.join(" "), value.join(" "))),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_hint_offers_the_line_that_was_meant() {
        for (line, meant) in [
            ("create -e /db db 1", Some("create -e /db \"db 1\"")),
            ("set -v 0 /a two words", Some("set -v 0 /a \"two words\"")),
            ("set /stock 7 0", None),
            ("set /a \"two words", None),
            ("ｌｓ\u{3000}、lock", Some("ls /lock")),
            ("get /a／b", Some("get /a/b")),
            ("create －e ／a 你好，世界", Some("create -e /a 你好，世界")),
            ("create /a\u{a0}x", Some("create /a x")),
            ("set /a “two words”", Some("set /a \"two words\"")),
            ("set /a 1 –v 0", Some("set /a 1 -v 0")),
        ] {
            assert_eq!(typing_hint(line).expect(line).1.as_deref(), meant);
        }
    }

    #[test]
    fn a_right_line_gets_no_hint() {
        for line in [
            "",
            "create /a x world:anyone:r",
            "set /a 'a “b” c' -v 0",
            "create /订单（一） 甲、乙说“好”",
        ] {
            assert_eq!(typing_hint(line), None, "{line}");
        }
    }
}

//! The texts of a scenario: as much of TOML as they need, as full keys with their values.
//!
//! ```text
//!   [beats.x]  en = "text"  ──► beats.x.en = text
//!   right = true            ──► true
//!   when = ['a', 'b']       ──► a, a line break, b
//! ```
//! Comments, one level of `[table]` headers, dotted keys, `"text"` with `\"` and `\\`, `'text'`, `true`, numbers,
//! and lists of texts on one line.

use std::collections::BTreeMap;

use zablab_store::base::Text;

/// Full keys and their values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Entries(BTreeMap<String, String>);

impl Entries {
    /// Reads a file; `Err` names a line that is not understood.
    pub(super) fn read(text: &str) -> Result<Self, usize> {
        let mut table = String::new();
        let mut entries = BTreeMap::new();
        let text = text.trim_start_matches('\u{feff}');
        for (at, line) in text.lines().enumerate() {
            let line = line.trim();
            if line.is_empty() || line.starts_with('#') {
                continue;
            }
            if let Some(name) = line.strip_prefix('[').and_then(|l| l.strip_suffix(']')) {
                table = format!("{}.", name.trim());
                continue;
            }
            let (key, text) = line.split_once('=').ok_or(at + 1)?;
            let key = format!("{table}{}", key.trim());
            let (value, rest) = value(text.trim()).ok_or(at + 1)?;
            let more = !rest.is_empty() && !rest.starts_with('#');
            if more || entries.insert(key, value).is_some() {
                return Err(at + 1);
            }
        }
        Ok(Self(entries))
    }

    /// One value.
    pub(super) fn get(&self, key: &str) -> Option<&str> {
        self.0.get(key).map(String::as_str)
    }

    /// A text in both languages: `key.en` and `key.zh`.
    pub(super) fn text(&self, key: &str) -> Option<Text> {
        let get = |lang: &str| self.get(&format!("{key}.{lang}"));
        Some(Text::new(get("en")?, get("zh")?))
    }

    /// Every key.
    pub(super) fn keys(&self) -> impl Iterator<Item = &str> {
        self.0.keys().map(String::as_str)
    }
}

/// The value at the start of `text`, and what stands behind it.
fn value(text: &str) -> Option<(String, &str)> {
    if let Some(list) = text.strip_prefix('[') {
        return many(list);
    }
    if let Some(quoted) = text.strip_prefix('\'') {
        let (inside, rest) = quoted.split_once('\'')?;
        return Some((inside.to_owned(), rest.trim_start()));
    }
    if let Some(quoted) = text.strip_prefix('"') {
        return escaped(quoted);
    }
    let end = text.find([',', ']', ' ']).unwrap_or(text.len());
    let (bare, rest) = text.split_at(end);
    let plain = bare == "true" || !bare.is_empty() && bare.chars().all(|c| c.is_ascii_digit());
    plain.then(|| (bare.to_owned(), rest.trim_start()))
}

fn escaped(text: &str) -> Option<(String, &str)> {
    let (mut inside, mut chars) = (String::new(), text.char_indices());
    while let Some((at, c)) = chars.next() {
        match c {
            '"' => return Some((inside, text[at + 1..].trim_start())),
            '\\' => inside.push(chars.next().filter(|(_, c)| "\"\\".contains(*c))?.1),
            c => inside.push(c),
        }
    }
    None
}

fn many(mut text: &str) -> Option<(String, &str)> {
    let mut all: Vec<String> = Vec::new();
    loop {
        text = text.trim_start();
        if let Some(rest) = text.strip_prefix(']') {
            return Some((all.join("\n"), rest.trim_start()));
        }
        let (one, rest) = value(text)?;
        all.push(one);
        text = rest.strip_prefix(',').unwrap_or(rest);
        if text.len() == rest.len() && !rest.starts_with(']') {
            return None;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn one(line: &str) -> Option<String> {
        let read = Entries::read(&format!("[t]\nkey = {line}\n")).ok()?;
        read.get("t.key").map(str::to_owned)
    }

    #[test]
    fn values_of_all_kinds() {
        assert_eq!(one("\"a \\\"b\\\" c\"").as_deref(), Some("a \"b\" c"));
        assert_eq!(
            one("'expect data /x \"1\"'").as_deref(),
            Some("expect data /x \"1\"")
        );
        assert_eq!(one("['a, b', \"c\"]").as_deref(), Some("a, b\nc"));
        assert_eq!(
            (one("true").as_deref(), one("12").as_deref()),
            (Some("true"), Some("12"))
        );
        for bad in ["", "yes", "\"a", "\"a\" b", "['a' 'b']", "['a'", "\"\\n\""] {
            assert_eq!(one(bad), None, "{bad}");
        }
    }

    #[test]
    fn a_comment_may_stand_behind_a_value() {
        assert_eq!(one("\"a # b\" # c").as_deref(), Some("a # b"));
        assert_eq!(one("true # yes").as_deref(), Some("true"));
    }

    #[test]
    fn a_line_that_is_not_understood_is_named() {
        assert_eq!(Entries::read("a = \"b\"\nnonsense"), Err(2));
        assert_eq!(Entries::read("a = \"b\"\na = \"c\""), Err(2));
        let read = Entries::read("# text\n[beats.x]\nen = \"E\"\nzh = \"Z\"\n")
            .expect("it is well formed");
        assert_eq!(read.text("beats.x"), Some(text!("E", "Z")));
    }
}

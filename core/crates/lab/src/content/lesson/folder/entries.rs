//! The TOML file of a lesson folder, flattened into full keys with their values as text.
//!
//! For example, `en = "text"` in the table `[beats.x]` becomes the key `beats.x.en` with the value `text`. The boolean `true`
//! becomes the text `true`, and an array becomes its items on separate lines.

use std::collections::BTreeMap;

use toml::Spanned;
use toml::de::{DeTable, DeValue};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Entries(BTreeMap<String, String>);

impl Entries {
    /// Parses a TOML file. An error consists of the line number and the parser's message.
    pub(super) fn read(text: &str) -> Result<Self, (usize, String)> {
        let table = DeTable::parse(text).map_err(|error| {
            let before = text.bytes().take(error.span().map_or(0, |it| it.start));
            let line = before.filter(|it| *it == b'\n').count() + 1;
            (line, error.message().to_owned())
        })?;
        let mut entries = Self::default();
        entries.add("", table.get_ref(), text);
        Ok(entries)
    }

    fn add(&mut self, prefix: &str, table: &DeTable, source: &str) {
        for (key, value) in table {
            let key = format!("{prefix}{}", key.get_ref());
            if let DeValue::Table(inner) = value.get_ref() {
                self.add(&format!("{key}."), inner, source);
            } else {
                self.0.insert(key, as_text(value, source));
            }
        }
    }

    pub(super) fn get(&self, key: &str) -> Option<&str> {
        self.0.get(key).map(String::as_str)
    }

    pub(super) fn keys(&self) -> impl Iterator<Item = &str> {
        self.0.keys().map(String::as_str)
    }
}

fn as_text(value: &Spanned<DeValue>, source: &str) -> String {
    match value.get_ref() {
        DeValue::String(text) => text.to_string(),
        DeValue::Array(items) => {
            let lines: Vec<String> = items.iter().map(|it| as_text(it, source)).collect();
            lines.join("\n")
        }
        _ => source.get(value.span()).unwrap_or_default().to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_of_all_kinds_become_text() {
        let file = "[t] # a table\na = ['a, b',\n  \"c\"]\nb = true # yes\nc = 12\nd = { en = \"\\u0045\", zh = '''Z''' }";
        let read = Entries::read(file).expect("it is TOML");
        let values = ["t.a", "t.b", "t.c"].map(|key| read.get(key));
        assert_eq!(values, [Some("a, b\nc"), Some("true"), Some("12")]);
        let texts = ["t.d.en", "t.d.zh"].map(|key| read.get(key));
        assert_eq!(texts, [Some("E"), Some("Z")]);
    }

    #[test]
    fn an_error_names_its_line() {
        for file in ["a = \"b\"\nnonsense", "a = \"b\"\na = \"c\""] {
            assert_eq!(Entries::read(file).map_err(|(line, _)| line), Err(2));
        }
    }
}

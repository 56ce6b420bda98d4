//! Parses, changes and prints an address of the page.

use std::fmt;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use zablab_store::base::Lang;

use super::key::{Key, Role, Section};
use crate::teaching::course::BuiltInUnit;

/// The length of an address that every browser keeps. Firefox has the lowest limit, of 1 MiB.
pub const ADDRESS_MAX: usize = 1_000_000;

/// The signs of paths, moments and lists stay readable.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'_')
    .remove(b'.')
    .remove(b'/')
    .remove(b':')
    .remove(b',')
    .remove(b'=');

/// A page that covers the lesson. The rest of the address still names the lesson behind it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Overlay {
    List,
    Search(String),
    /// The glossary, at the term with this id or else at its top.
    Glossary(String),
    /// "ZAB on one page", at the rule or other part with this id, or else at its top.
    Rules(String),
}

/// An absolute or a relative address.
///
/// Its pairs are kept as they were written. So the keys of a learning platform or of a later
/// release survive a change, and a wrong value can be quoted to the reader.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Address {
    page: String,
    sections: [Vec<String>; 2],
}

impl Address {
    pub fn parse(text: &str) -> Self {
        let (text, fragment) = text.split_once('#').unwrap_or((text, ""));
        let (page, query) = text.split_once('?').unwrap_or((text, ""));
        Self {
            page: page.to_owned(),
            sections: [pairs(query), pairs(fragment)],
        }
    }

    /// What stands before the query and the fragment.
    pub fn page(&self) -> &str {
        &self.page
    }

    /// Whether its host is the computer on which it is opened, so that it is useless to others.
    pub fn is_local(&self) -> bool {
        let host_and_port = self.page.split('/').nth(2).unwrap_or_default();
        let host = host_and_port.split(':').next().unwrap_or_default();
        host_and_port.starts_with("[::1]")
            || host.rsplit('.').next() == Some("localhost")
            || host == "0.0.0.0"
            || host.starts_with("127.") && host.ends_with(|last: char| last.is_ascii_digit())
    }

    #[must_use]
    pub fn on_page(self, page: &str) -> Self {
        Self {
            page: page.to_owned(),
            ..self
        }
    }

    fn pair(&self, key: Key) -> Option<&String> {
        self.sections[key.section() as usize]
            .iter()
            .find(|pair| key.is_in(pair))
    }

    fn put(&mut self, key: Key, pair: Option<String>) {
        let pairs = &mut self.sections[key.section() as usize];
        let comes_later = |pair: &String| {
            key.section() == Section::Fragment
                && Key::ALL
                    .iter()
                    .any(|later| *later > key && later.is_in(pair))
        };
        let at = pairs.iter().position(|pair| key.is_in(pair));
        let at = at.or_else(|| pairs.iter().position(comes_later));
        pairs.retain(|pair| !key.is_in(pair));
        if let Some(pair) = pair {
            pairs.insert(at.unwrap_or(pairs.len()), pair);
        }
    }

    pub fn has(&self, key: Key) -> bool {
        self.pair(key).is_some()
    }

    pub fn has_any(&self, role: Role) -> bool {
        role.keys().any(|key| self.has(key))
    }

    pub fn get(&self, key: Key) -> Option<String> {
        let (_, value) = self.pair(key)?.split_once('=').unwrap_or_default();
        Some(
            percent_decode_str(&value.replace('+', " "))
                .decode_utf8_lossy()
                .into_owned(),
        )
    }

    pub fn is(&self, key: Key, value: &str) -> bool {
        self.get(key).as_deref() == Some(value)
    }

    pub fn is_on(&self, key: Key) -> bool {
        self.is(key, "on")
    }

    /// `None` removes the key.
    pub fn set(&mut self, key: Key, value: Option<&str>) {
        let pair = value.map(|value| match value {
            "" => key.name().to_owned(),
            _ => format!("{}={}", key.name(), utf8_percent_encode(value, ESCAPED)),
        });
        self.put(key, pair);
    }

    #[must_use]
    pub fn with<'a>(mut self, key: Key, value: impl Into<Option<&'a str>>) -> Self {
        self.set(key, value.into());
        self
    }

    /// Gives all keys of this role the values that they have in `other`.
    #[must_use]
    pub fn with_all(mut self, role: Role, other: &Self) -> Self {
        for key in role.keys() {
            self.put(key, other.pair(key).cloned());
        }
        self
    }

    #[must_use]
    pub(crate) fn without(self, role: Role) -> Self {
        self.with_all(role, &Self::default())
    }

    pub(crate) fn names_same_content(&self, other: &Self) -> bool {
        Role::Content
            .keys()
            .all(|key| self.get(key) == other.get(key))
    }

    /// Leaves out the page and the fragment.
    #[must_use]
    pub fn query(&self) -> Self {
        Self {
            page: String::new(),
            sections: [self.sections[Section::Query as usize].clone(), Vec::new()],
        }
    }

    /// The fragment without its `#`, overlay and rule, for the decoders of runs, maps and lessons.
    pub fn fragment(&self) -> String {
        let is_overlay = |pair: &&str| Role::Overlay.keys().any(|key| key.is_in(pair));
        let pairs = self.sections[Section::Fragment as usize]
            .iter()
            .map(String::as_str);
        pairs
            .filter(|pair| !is_overlay(pair) && !Key::Rule.is_in(pair))
            .collect::<Vec<_>>()
            .join("&")
    }

    /// Replaces the fragment with one that is already encoded.
    #[must_use]
    pub fn with_fragment(mut self, fragment: &str) -> Self {
        self.sections[Section::Fragment as usize] = pairs(fragment);
        self
    }

    /// This lesson at the place that the fragment of `other` names.
    #[must_use]
    pub fn with_fragment_of(&self, other: &Self) -> Self {
        let moved = self.clone().with_fragment(&other.fragment());
        let part = other.get(Key::Part).or_else(|| self.get(Key::Part));
        moved
            .with_all(Role::Content, self)
            .with(Key::Part, part.as_deref())
            .with_rule_of(other)
            .with_overlay(other.overlay().as_ref())
    }

    #[must_use]
    pub(super) fn with_rule_of(self, other: &Self) -> Self {
        self.with(Key::Rule, other.get(Key::Rule).as_deref())
    }

    /// A position in the run, in the syntax of [`crate::Anchor`].
    pub fn at(&self) -> Option<String> {
        self.get(Key::At).or_else(|| self.get(Key::QueryAt))
    }

    pub fn chapter(&self) -> Option<String> {
        Some(self.at()?.strip_prefix("beat:")?.to_owned())
    }

    #[must_use]
    pub fn with_chapter<'a>(self, id: impl Into<Option<&'a str>>) -> Self {
        self.with(Key::At, id.into().map(|id| format!("beat:{id}")).as_deref())
    }

    /// Names the unit's lesson with this index, which counts from 0.
    #[must_use]
    pub fn with_part(self, index: Option<usize>) -> Self {
        self.with(
            Key::Part,
            index.map(|index| (index + 1).to_string()).as_deref(),
        )
    }

    #[must_use]
    pub fn with_lang(self, lang: impl Into<Option<Lang>>) -> Self {
        self.with(Key::Lang, lang.into().map(Lang::tag))
    }

    pub fn course(&self) -> Option<BuiltInUnit> {
        let id = self.get(Key::Course)?;
        BuiltInUnit::all().find(|unit| unit.id().eq_ignore_ascii_case(&id))
    }

    pub fn overlay(&self) -> Option<Overlay> {
        let search = self.get(Key::QuerySearch).or_else(|| self.get(Key::Search));
        search
            .map(Overlay::Search)
            .or_else(|| self.get(Key::Glossary).map(Overlay::Glossary))
            .or_else(|| self.get(Key::Rules).map(Overlay::Rules))
            .or_else(|| self.has(Key::Lessons).then_some(Overlay::List))
    }

    #[must_use]
    pub fn with_overlay(self, overlay: Option<&Overlay>) -> Self {
        let rest = self.without(Role::Overlay);
        match overlay {
            None => rest,
            Some(Overlay::List) => rest.with(Key::Lessons, ""),
            Some(Overlay::Search(query)) => rest.with(Key::Search, query.as_str()),
            Some(Overlay::Glossary(term)) => rest.with(Key::Glossary, term.as_str()),
            Some(Overlay::Rules(place)) => rest.with(Key::Rules, place.as_str()),
        }
    }

    /// What this address means in a page that was saved as one file, with the address `saved`.
    #[must_use]
    pub fn or_saved(mut self, saved: &Self) -> Self {
        let query = &mut self.sections[Section::Query as usize];
        if query.is_empty() {
            query.clone_from(&saved.sections[Section::Query as usize]);
        }
        let replacing = [
            Key::Scenario,
            Key::Course,
            Key::Practice,
            Key::Run,
            Key::Lesson,
        ];
        if saved.has(Key::Lesson) && replacing.iter().any(|key| self.has(*key)) {
            return self;
        }
        if self.fragment().is_empty() {
            let (overlay, rule) = (
                self.overlay(),
                self.get(Key::Rule).or_else(|| saved.get(Key::Rule)),
            );
            return self
                .with_fragment(&saved.fragment())
                .with(Key::Rule, rule.as_deref())
                .with_overlay(overlay.as_ref());
        }
        // The address names only a moment, so the lesson is still the one that the file carries.
        match saved.has(Key::Lesson) {
            true => self.with_all(Role::Content, saved),
            false => self,
        }
    }
}

impl fmt::Display for Address {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        out.write_str(&self.page)?;
        for (sign, pairs) in ['?', '#'].into_iter().zip(&self.sections) {
            if !pairs.is_empty() {
                write!(out, "{sign}{}", pairs.join("&"))?;
            }
        }
        Ok(())
    }
}

fn pairs(text: &str) -> Vec<String> {
    text.split('&')
        .filter(|pair| !pair.is_empty())
        .map(str::to_owned)
        .collect()
}

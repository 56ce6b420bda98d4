//! Bilingual format strings. They are stored as data and formatted by one small shared function. At compile time, `text!` checks
//! that both languages use the same arguments, and replaces each `{name}` with one byte that holds the argument's number.
//!
//! ```text
//!   text!("{s} votes for {leader}.", "{s} 投票给 {leader}。"; s, leader = vote.leader)
//!      │ when it is compiled: both languages name the same arguments, or it does not compile;
//!      │ each name becomes one byte, its number
//!      ▼
//!   Sentence("\1 votes for \2.\0\1 投票给 \2。") ──► say(&[&s, &vote.leader]) ──► Text
//! ```
//! An argument can be any `Display` value, or a [`Text`], which is inserted in the language of the surrounding
//! sentence.

use std::fmt::{Display, Write};

use super::lang::{Lang, Text};

/// A value that can be an argument of a sentence.
pub trait Say {
    /// Appends itself to `out` in the given language.
    fn say(&self, lang: Lang, out: &mut String);
}

impl<T: Display> Say for T {
    fn say(&self, _: Lang, out: &mut String) {
        write!(out, "{self}").expect("writing to a string cannot fail");
    }
}

impl Say for Text {
    fn say(&self, lang: Lang, out: &mut String) {
        out.push_str(self.get(lang));
    }
}

impl Say for &Text {
    fn say(&self, lang: Lang, out: &mut String) {
        out.push_str(self.get(lang));
    }
}

/// A sentence template with placeholders for its arguments. `text!` creates it.
///
/// Both languages are in one string, with a zero byte between them. Addresses hardly compress, and
/// a string for each language would make the page's download about 30 KB larger. Any other byte
/// below 0x20 is a placeholder that holds an argument's number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sentence(pub &'static str);

impl Sentence {
    /// The template of one language. Without arguments, that is the finished text.
    #[inline(never)]
    pub fn template(self, lang: Lang) -> &'static str {
        let (en, zh) = self.0.split_once('\0').unwrap_or((self.0, self.0));
        lang.pick(en, zh)
    }

    /// Formats the sentence in both languages.
    #[inline(never)]
    pub fn say(self, args: &[&dyn Say]) -> Text {
        Text {
            en: self.get(Lang::En, args),
            zh: self.get(Lang::Zh, args),
        }
    }

    /// Formats the sentence in one language.
    #[inline(never)]
    pub fn get(self, lang: Lang, args: &[&dyn Say]) -> String {
        let mut out = String::with_capacity(self.0.len() / 2 + 8 * args.len());
        for (words, arg) in self.pieces(lang) {
            out.push_str(words);
            if let Some(arg) = arg.and_then(|it| args.get(it)) {
                arg.say(lang, &mut out);
            }
        }
        out
    }

    /// The words between the placeholders, each with the index of the argument that follows them.
    pub(crate) fn pieces(self, lang: Lang) -> impl Iterator<Item = (&'static str, Option<usize>)> {
        let pieces = self.template(lang).split_inclusive(|sign| sign < ' ');
        pieces.map(|it| match it.as_bytes() {
            [.., number @ 1..b' '] => (&it[..it.len() - 1], Some(usize::from(number - 1))),
            _ => (it, None),
        })
    }
}

impl From<Sentence> for Text {
    /// Converts a sentence that has no arguments.
    fn from(sentence: Sentence) -> Self {
        sentence.say(&[])
    }
}

/// The length of `text` after each `{name}` is replaced by one byte.
pub const fn coded_len(text: &str) -> usize {
    let text = text.as_bytes();
    let (mut at, mut len) = (0, 0);
    while at < text.len() {
        if text[at] == b'{' {
            while text[at] != b'}' {
                at += 1;
            }
        }
        at += 1;
        len += 1;
    }
    len
}

/// Replaces each `{name}` in the two languages of `text` with one byte: its position in `names`,
/// counted from 1. A name that is unknown, or that one language lacks, is a compile error.
pub const fn coded<const LEN: usize>(text: &str, names: &[&str]) -> [u8; LEN] {
    let text = text.as_bytes();
    let mut out = [0; LEN];
    let (mut at, mut len, mut used) = (0, 0, 0_u32);
    while at <= text.len() {
        if at == text.len() || text[at] == 0 {
            let all = used.count_ones() as usize == names.len();
            assert!(all, "both languages say every argument");
            used = 0;
        } else if text[at] == b'{' {
            let start = at + 1;
            while text[at] != b'}' {
                at += 1;
            }
            let mut name = 0;
            while !is_at(text, start, at, names[name]) {
                name += 1;
                assert!(
                    name < names.len(),
                    "a sentence has a name that is no argument"
                );
            }
            out[len] = name as u8 + 1;
            used |= 1 << name;
        } else {
            assert!(text[at] >= b' ', "a sentence is one line");
            out[len] = text[at];
        }
        at += 1;
        len += 1;
    }
    out
}

const fn is_at(text: &[u8], start: usize, end: usize, name: &str) -> bool {
    let name = name.as_bytes();
    if end - start != name.len() {
        return false;
    }
    let mut at = 0;
    while at < name.len() {
        if text[start + at] != name[at] {
            return false;
        }
        at += 1;
    }
    true
}

/// Checks that a text without arguments has no byte that would be mistaken for a placeholder.
pub const fn plain(text: &'static str) -> &'static str {
    let bytes = text.as_bytes();
    let mut at = 0;
    while at < bytes.len() {
        assert!(
            bytes[at] >= b' ' || bytes[at] == 0,
            "a sentence is one line"
        );
        at += 1;
    }
    text
}

/// Converts the encoded bytes back to a string. Placeholders are ASCII control characters, so the bytes are valid
/// UTF-8.
pub const fn as_text(coded: &'static [u8]) -> &'static str {
    match std::str::from_utf8(coded) {
        Ok(text) => text,
        Err(_) => panic!("it was a text"),
    }
}

/// Builds a sentence template and checks it at compile time.
#[doc(hidden)]
#[macro_export]
macro_rules! sentence {
    ($en:literal, $zh:literal; $($name:ident),+) => {{
        use $crate::base::sentence as it;
        const TEXT: &str = concat!($en, "\0", $zh);
        const NAMES: &[&str] = &[$(stringify!($name)),+];
        const CODED: &str = it::as_text(&it::coded::<{ it::coded_len(TEXT) }>(TEXT, NAMES));
        it::Sentence(CODED)
    }};
    ($en:literal, $zh:literal) => {{
        const TEXT: &str = $crate::base::sentence::plain(concat!($en, "\0", $zh));
        $crate::base::sentence::Sentence(TEXT)
    }};
}

/// Expands one argument of `text!`: `name` stands for the variable of that name, and `name = expr` for the expression.
#[doc(hidden)]
#[macro_export]
macro_rules! said {
    ($name:ident) => {
        &$name as &dyn $crate::base::sentence::Say
    };
    ($name:ident = $value:expr) => {
        &$value as &dyn $crate::base::sentence::Say
    };
}

/// One sentence in both languages, as a [`Text`]: `text!("{n} logs", "{n} 个日志"; n = logs.len())`.
#[macro_export]
macro_rules! text {
    ($en:literal, $zh:literal $(,)?) => {
        $crate::sentence!($en, $zh).say(&[])
    };
    ($en:literal, $zh:literal; $($name:ident $(= $value:expr)?),+ $(,)?) => {
        $crate::sentence!($en, $zh; $($name),+).say(&[$($crate::said!($name $(= $value)?)),+])
    };
}

/// Like `text!`, for one language only: `say!(lang, "{n} logs", "{n} 个日志"; n)`.
#[macro_export]
macro_rules! say {
    ($lang:expr, $en:literal, $zh:literal; $($name:ident $(= $value:expr)?),+ $(,)?) => {
        $crate::sentence!($en, $zh; $($name),+).get($lang, &[$($crate::said!($name $(= $value)?)),+])
    };
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sentence_says_its_arguments_in_both_languages() {
        let who = Text::new("nobody", "没有人");
        let said = text!("{s} votes for {who}, {n} times.", "{s} 投给{who}，{n} 次。"; s = "S1", who, n = 1 + 1);
        assert_eq!(said.en, "S1 votes for nobody, 2 times.");
        assert_eq!(said.zh, "S1 投给没有人，2 次。");
        assert_eq!(say!(Lang::Zh, "{n}", "共 {n}"; n = 3), "共 3");
        assert_eq!(text!("{a}{b}{a}", "{b}{a}"; a = 1, b = 2).en, "121");
    }
}

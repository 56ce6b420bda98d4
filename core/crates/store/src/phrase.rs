//! Sentences that keep their template and their typed arguments until they are shown.
//!
//! The page, the stage and the command line write zxids differently, and a lesson has its own names for clients and backups.
//! `phrase!` builds a [`Phrase`] without knowing any of that, and the code that shows it supplies a [`Wording`]. Nothing searches
//! the result, so a path or a value that looks like a name or a zxid stays as it is.

use std::sync::Arc;

use crate::base::sentence::{Say, Sentence};
use crate::base::{Duration, Lang, ServerId, SessionId, StepId, Text};
use crate::model::{Epoch, ErrorCode, Zx, Zxid};

/// Like `text!`, but builds a [`Phrase`]. Each argument implements [`ToPhrase`].
#[macro_export]
macro_rules! phrase {
    ($en:literal, $zh:literal $(,)?) => {
        $crate::phrase::Phrase::new($crate::sentence!($en, $zh), &[])
    };
    ($en:literal, $zh:literal; $($name:ident $(= $value:expr)?),+ $(,)?) => {
        $crate::phrase::Phrase::new(
            $crate::sentence!($en, $zh; $($name),+),
            &[$($crate::phrase!(@argument $name $(= $value)?)),+],
        )
    };
    (@argument $name:ident) => { &$name };
    (@argument $name:ident = $value:expr) => { &$value };
}

/// How zxids are written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Notation {
    /// `e1·6`
    #[default]
    Page,
    /// `1.6`
    Script,
    /// `0x100000006`, as real servers write it.
    Hex,
    /// `6` for the zxids of this epoch, in a lesson that has not introduced epochs.
    Counter(Epoch),
    /// `write 6`, because a bare counter in a sentence could be mistaken for a count.
    Write(Epoch),
}

impl Notation {
    /// Writes a zxid that stands alone or follows its own noun.
    pub fn of(self, zxid: Zxid) -> String {
        match self {
            Self::Script if zxid.0 >= 0 => zxid.to_string(),
            Self::Hex if zxid.0 >= 0 => format!("{zxid:#x}"),
            Self::Counter(it) | Self::Write(it) if it == zxid.epoch() => zxid.counter().to_string(),
            _ => zxid.on_page().to_string(),
        }
    }
}

/// The notation and the names with which a phrase is shown. The default is that of the full view.
#[derive(Clone, Copy, Debug, Default)]
pub struct Wording<'a> {
    pub zxids: Notation,
    /// The people whom clients belong to, by the clients' names in the script.
    pub people: &'a [(String, Text)],
    /// What backups are called, by their names in the script.
    pub backups: &'a [(String, Text)],
    /// The numbers of the real servers that S1, S2 and so on stand for.
    pub myids: &'a [i64],
}

impl Wording<'_> {
    pub fn new(zxids: Notation) -> Self {
        Self {
            zxids,
            ..Self::default()
        }
    }
}

/// The name of the person who reads a lesson.
pub fn you() -> Text {
    text!("You", "你")
}

/// A sentence, or a part of one, that is not formatted yet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Phrase(Option<Arc<Part>>);

#[derive(Debug, PartialEq, Eq)]
enum Part {
    Template(Sentence, Vec<Phrase>),
    /// A path, a value or a number, which is shown as it is.
    Data(String),
    Words(Text),
    Server(ServerId),
    Zxid(Zxid),
    Proposal(Zxid),
    Client(String),
    Backup(String),
    BackupName(String),
}

impl Phrase {
    #[inline(never)]
    fn of(part: Part) -> Self {
        Self(Some(Arc::new(part)))
    }

    #[inline(never)]
    pub fn new(template: Sentence, args: &[&dyn ToPhrase]) -> Self {
        let args = args.iter().map(|it| it.phrase());
        Self::of(Part::Template(template, args.collect()))
    }

    /// `client a`, or with a lesson's names `your client` or `Ann’s client`.
    pub fn client(id: &str) -> Self {
        Self::of(Part::Client(id.to_owned()))
    }

    /// `backup b1`, or with a lesson's names `the backup ‘Sunday’`.
    pub fn backup(id: &str) -> Self {
        Self::of(Part::Backup(id.to_owned()))
    }

    /// `b1`, or with a lesson's names `‘Sunday’`.
    pub fn backup_name(id: &str) -> Self {
        Self::of(Part::BackupName(id.to_owned()))
    }

    /// The zxid that a leader proposes. Chinese calls it a proposal in every notation.
    pub fn proposal(zxid: Zxid) -> Self {
        Self::of(Part::Proposal(zxid))
    }

    /// `S1, S2`, with the punctuation of each language.
    pub fn list(all: impl IntoIterator<Item = Self>) -> Self {
        let list = all
            .into_iter()
            .reduce(|a, b| phrase!("{a}, {b}", "{a}、{b}"; a, b));
        list.unwrap_or_default()
    }

    /// Formats the phrase as the full view shows it.
    pub fn text(&self) -> Text {
        self.worded(&Wording::default())
    }

    pub fn worded(&self, wording: &Wording<'_>) -> Text {
        Text::new(self.get(Lang::En, wording), self.get(Lang::Zh, wording))
    }

    /// Formats the phrase for the command line.
    pub fn english(&self, zxids: Notation) -> String {
        self.get(Lang::En, &Wording::new(zxids))
    }

    pub fn get(&self, lang: Lang, wording: &Wording<'_>) -> String {
        let mut writer = PhraseWriter {
            lang,
            wording,
            out: String::new(),
            starts_sentence: true,
            last: Spacing::Punctuation,
            has_space: false,
        };
        writer.phrase(self);
        writer.out
    }
}

impl Say for Phrase {
    fn say(&self, lang: Lang, out: &mut String) {
        out.push_str(&self.get(lang, &Wording::default()));
    }
}

/// A value that can be an argument of `phrase!`.
pub trait ToPhrase {
    fn phrase(&self) -> Phrase;
}

macro_rules! to_phrase {
    ($($($type:ty),+ => |$it:ident| $phrase:expr;)+) => {$($(
        impl ToPhrase for $type {
            fn phrase(&self) -> Phrase {
                let $it = self;
                $phrase
            }
        }
    )+)+};
}

to_phrase! {
    Phrase => |it| it.clone();
    Text => |it| Phrase::of(Part::Words(it.clone()));
    ServerId => |it| Phrase::of(Part::Server(*it));
    Zx => |it| Phrase::of(Part::Zxid((*it).into()));
    str, String, Arc<str>, u8, u16, u32, u64, usize, i32, i64, Duration, Epoch, ErrorCode, SessionId, StepId
        => |it| Phrase::of(Part::Data(it.to_string()));
}

impl<T: ToPhrase + ?Sized> ToPhrase for &T {
    fn phrase(&self) -> Phrase {
        (**self).phrase()
    }
}

/// The classes of characters that decide whether Chinese needs a space between two parts.
#[derive(Clone, Copy)]
enum Spacing {
    Chinese,
    Latin,
    Punctuation,
}

impl Spacing {
    const fn of(sign: char) -> Self {
        match sign {
            '，' | '。' | '、' | '：' | '；' | '（' | '）' | '“' | '”' => {
                Self::Punctuation
            }
            '\u{3400}'..='\u{9fff}' => Self::Chinese,
            _ => Self::Latin,
        }
    }
}

struct PhraseWriter<'a> {
    lang: Lang,
    wording: &'a Wording<'a>,
    out: String,
    starts_sentence: bool,
    /// How the last part ended.
    last: Spacing,
    /// Whether the Chinese template has a space after the last part.
    has_space: bool,
}

impl PhraseWriter<'_> {
    fn phrase(&mut self, phrase: &Phrase) {
        let Some(part) = phrase.0.as_deref() else {
            return;
        };
        let (lang, wording) = (self.lang, self.wording);
        match part {
            Part::Template(template, args) => {
                for (words, arg) in template.pieces(lang) {
                    self.words(words);
                    if let Some(arg) = arg.and_then(|it| args.get(it)) {
                        self.phrase(arg);
                    }
                }
            }
            Part::Data(data) => self.data(data),
            Part::Words(text) => self.words(text.get(lang)),
            Part::Server(id) => match wording.myids.get(usize::from(id.0).wrapping_sub(1)) {
                Some(myid) => self.data(&format!("S{myid}")),
                None => self.data(&id.to_string()),
            },
            Part::Zxid(zxid) | Part::Proposal(zxid) => {
                if matches!((part, lang), (Part::Proposal(_), Lang::Zh)) {
                    self.words("提案");
                } else if wording.zxids == Notation::Write(zxid.epoch()) {
                    self.noun(lang.pick("write ", "写入"));
                }
                self.data(&wording.zxids.of(*zxid));
            }
            Part::Client(id) => match named(wording.people, id) {
                Some(name) if lang == Lang::En && name.en == you().en => self.noun("your client"),
                Some(name) => self.phrase(&phrase!("{name}’s client", "{name}的客户端"; name)),
                None => {
                    self.noun(lang.pick("client ", "客户端"));
                    self.data(id);
                }
            },
            Part::Backup(id) | Part::BackupName(id) => match named(wording.backups, id) {
                // A name in lower case, such as "yesterday's backup", is a description already.
                Some(name) if name.en.starts_with(|it: char| it.is_ascii_lowercase()) => {
                    self.noun(&say!(lang, "{name}", "“{name}”"; name));
                }
                Some(name) => {
                    let has_noun = name.get(lang).contains(lang.pick("backup", "备份"));
                    if matches!(part, Part::Backup(_)) && !has_noun {
                        self.noun(lang.pick("the backup ", "备份"));
                    }
                    self.words(&say!(lang, "‘{name}’", "“{name}”"; name));
                }
                None if matches!(part, Part::BackupName(_)) => self.data(id),
                None => {
                    self.noun(lang.pick("backup ", "备份"));
                    self.data(id);
                }
            },
        }
    }

    /// Writes words that take a capital at the start of an English sentence.
    fn noun(&mut self, words: &str) {
        match words.split_at_checked(1) {
            Some((first, rest)) if self.starts_sentence && self.lang == Lang::En => {
                self.words(&(first.to_ascii_uppercase() + rest));
            }
            _ => self.words(words),
        }
    }

    fn words(&mut self, words: &str) {
        let is_spaced = self.lang == Lang::Zh;
        let inner = if is_spaced { words.trim_ascii() } else { words };
        self.has_space |= words.starts_with(' ');
        if let Some((first, last)) = inner.chars().next().zip(inner.chars().next_back()) {
            self.push(inner, Spacing::of(first), Spacing::of(last));
            (self.has_space, self.starts_sentence) =
                (words.ends_with(' '), self.out.ends_with(". "));
        }
    }

    /// Data is set off like a Latin word even if it is Chinese, so that a reader sees where it ends.
    fn data(&mut self, data: &str) {
        if !data.is_empty() {
            self.push(data, Spacing::Latin, Spacing::Latin);
            (self.has_space, self.starts_sentence) = (false, false);
        }
    }

    fn push(&mut self, part: &str, first: Spacing, last: Spacing) {
        let needs_space = match (self.last, first) {
            (Spacing::Latin, Spacing::Latin) => self.has_space,
            (Spacing::Latin, Spacing::Chinese) | (Spacing::Chinese, Spacing::Latin) => true,
            _ => false,
        };
        if needs_space && self.lang == Lang::Zh {
            self.out.push(' ');
        }
        self.out.push_str(part);
        self.last = last;
    }
}

fn named<'a>(names: &'a [(String, Text)], id: &str) -> Option<&'a Text> {
    names.iter().find(|(it, _)| it == id).map(|(_, name)| name)
}

/// A duration that someone has chosen, such as a delay or a timeout: `200 ms`, `1.25 s`, `2 min`.
pub fn exactly(time: Duration) -> Phrase {
    const MINUTE: u64 = 60_000_000;
    const HOUR: u64 = 60 * MINUTE;
    match time.as_us() {
        us @ ..1_000_000 => phrase!("{n} ms", "{n} 毫秒"; n = decimal(us, 3)),
        us if us.is_multiple_of(HOUR) => phrase!("{n} h", "{n} 小时"; n = us / HOUR),
        us if us.is_multiple_of(MINUTE) => phrase!("{n} min", "{n} 分钟"; n = us / MINUTE),
        us => phrase!("{n} s", "{n} 秒"; n = decimal(us, 6)),
    }
}

/// Moves the point of `count` to the left by `places`, and writes no zeros at the end.
fn decimal(count: u64, places: u32) -> String {
    match places {
        0 => count.to_string(),
        _ if count.is_multiple_of(10) => decimal(count / 10, places - 1),
        _ => {
            let (unit, width) = (10_u64.pow(places), places as usize);
            format!("{}.{:0width$}", count / unit, count % unit)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stores(server: u8, counter: u32, path: &str) -> Phrase {
        phrase!(
            "{s} stores {zxid} ({path}).", "{s} 把 {zxid}（{path}）落盘。";
            s = ServerId(server), zxid = Zxid::new(Epoch(1), counter).on_page(), path
        )
    }

    #[test]
    fn the_wording_changes_servers_and_zxids_but_no_data() {
        let phrase = stores(1, 2, "/S1 e1·2");
        assert_eq!(
            phrase.english(Notation::Script),
            "S1 stores 1.2 (/S1 e1·2)."
        );
        let real = Wording {
            myids: &[700],
            ..Wording::new(Notation::Hex)
        };
        assert_eq!(
            phrase.get(Lang::En, &real),
            "S700 stores 0x100000002 (/S1 e1·2)."
        );
        assert_eq!(
            phrase.worded(&Wording::new(Notation::Write(Epoch(1)))),
            Text::new(
                "S1 stores write 2 (/S1 e1·2).",
                "S1 把写入 2（/S1 e1·2）落盘。"
            )
        );
        assert_eq!(
            phrase.worded(&Wording::new(Notation::Write(Epoch(2)))),
            phrase.text()
        );
    }

    #[test]
    fn names_get_their_capitals_and_spaces_from_their_place() {
        let phrase = phrase!(
            "{a} asks for {b}. {b} reaches {a}.", "{a}请求{b}。{b}到达{a}。";
            a = Phrase::client("a"), b = Phrase::backup("b")
        );
        assert_eq!(
            phrase.text(),
            Text::new(
                "Client a asks for backup b. Backup b reaches client a.",
                "客户端 a 请求备份 b。备份 b 到达客户端 a。"
            )
        );
        let wording = Wording {
            people: &[("a".to_owned(), you())],
            backups: &[("b".to_owned(), Text::new("the copy", "副本"))],
            ..Wording::default()
        };
        assert_eq!(
            phrase.worded(&wording),
            Text::new(
                "Your client asks for the copy. The copy reaches your client.",
                "你的客户端请求“副本”。“副本”到达你的客户端。"
            )
        );
    }
}

//! Parsers for the values of options. clap puts the option and the bad value in front of each error.

use std::ops::Range;
use std::time::Duration;

use clap::Args;
use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use clap::error::{ContextKind, ContextValue};
use jiff::fmt::temporal::DateTimeParser;
use jiff::tz::Disambiguation;
use zablab_core::base::{Lang, ServerId};
use zablab_core::model::{Epoch, Zxid};
use zablab_core::protocol::Profile;
use zablab_core::scenario::generate::Class;
use zablab_core::scenario::parser::value::{parse_date, parse_duration, parse_zxid};
use zablab_core::storage::backup::CopyOrder;
use zablab_core::view::stage::StageLayout;
use zablab_core::view::text::Kind;

use crate::server_files::release::Release;

type Parsed<T> = Result<T, &'static str>;

/// What to use for the releases from each of these on, until the next.
const RELEASE_TIPS: [([u32; 3], &str); 5] = [
    ([0, 0, 0], "for releases up to 3.8.4, use --as 3.8.0"),
    (
        [3, 8, 5],
        "from 3.8.5 on, 3.8 replays a log as 3.9.4 does, but treats an empty last log and gaps as \
         3.8.0 does: use --as 3.9.4, and then check with --as 3.8.0",
    ),
    (
        [3, 9, 0],
        "3.9.0 to 3.9.2 have the features of 3.9.4, but replay a log as 3.8.0 does: use \
         --as 3.9.4, and then check with --as 3.8.0",
    ),
    ([3, 9, 3], "for 3.9 from 3.9.3 on, use --as 3.9.4"),
    ([3, 10, 0], "from 3.10 on, use --as 3.10.0"),
];

pub fn release() -> impl TypedValueParser<Value = Release> {
    PossibleValuesParser::new(Release::all().map(Release::name)).map(|name| {
        let named = Release::all().find(|it| it.name() == name);
        named.expect("clap has checked the name")
    })
}

/// Parses a release for a verb that reads no `zoo.cfg`.
pub fn profile() -> impl TypedValueParser<Value = Profile> {
    release().map(Release::profile)
}

/// The tip for a word with the numbers of a release. `3.9` stands for the newest of its series.
fn release_tip(word: &str) -> Option<&'static str> {
    let parts = word.split(|sign: char| !sign.is_ascii_digit());
    let mut numbers = parts.filter_map(|part| part.parse().ok());
    let major = numbers.next()?;
    let mut next = || numbers.next().unwrap_or(u32::MAX);
    let release = [major, next(), next()];
    let found = RELEASE_TIPS.iter().rfind(|(first, _)| *first <= release);
    found.map(|(_, tip)| *tip)
}

/// Says what to use for a release that `--as` does not know. clap would suggest the most similar
/// spelling, which need not behave alike.
pub fn with_release_tips(mut error: clap::Error) -> clap::Error {
    let context = |kind| error.get(kind).map(ToString::to_string).unwrap_or_default();
    if context(ContextKind::InvalidArg).ends_with("<RELEASE>")
        && let Some(tip) = release_tip(&context(ContextKind::InvalidValue))
    {
        let tips = ContextValue::StyledStrs(vec![tip.into()]);
        error.remove(ContextKind::SuggestedValue);
        error.insert(ContextKind::Suggested, tips);
    }
    error
}

pub fn line_kind() -> impl TypedValueParser<Value = Kind> {
    let words = PossibleValuesParser::new(Kind::ALL.map(Kind::word));
    words.map(|word| Kind::from_word(&word).expect("clap has checked the word"))
}

pub fn class() -> impl TypedValueParser<Value = Class> {
    let letters = [("A", "a"), ("B", "b")].map(|(it, lower)| PossibleValue::new(it).alias(lower));
    PossibleValuesParser::new(letters).map(|letter| match &*letter {
        "A" | "a" => Class::A,
        _ => Class::B,
    })
}

pub fn copy_order() -> impl TypedValueParser<Value = CopyOrder> {
    PossibleValuesParser::new(["snapshot-first", "log-first"]).map(|word| match &*word {
        "snapshot-first" => CopyOrder::SnapshotFirst,
        _ => CopyOrder::LogsFirst,
    })
}

#[derive(Debug, Args)]
pub struct LangOption {
    /// The language of everything that is printed or written: en or zh-CN
    #[arg(long, default_value = "en", value_parser = lang)]
    pub lang: Lang,
}

pub fn lang(tag: &str) -> Parsed<Lang> {
    Lang::from_tag(tag).ok_or("expected a language, en or zh-CN")
}

pub fn layout() -> impl TypedValueParser<Value = StageLayout> {
    let words = PossibleValuesParser::new(StageLayout::ALL.map(StageLayout::word));
    words.map(|word| StageLayout::named(&word).unwrap_or_default())
}

pub fn storage_of(server: &str) -> Parsed<StageLayout> {
    StageLayout::storage_of(server).ok_or("expected a server, such as 2 or S2")
}

pub fn runs(word: &str) -> Parsed<usize> {
    let runs = word.parse().ok().filter(|runs| (1..=100).contains(runs));
    runs.ok_or("expected a number of runs from 1 to 100")
}

pub fn duration(word: &str) -> Parsed<Duration> {
    let time = parse_duration(word).ok_or("expected a time like 30m or 8h")?;
    Ok(Duration::from_micros(time.as_us()))
}

/// Parses a range of seeds: `1..2001`, which excludes 2001, or `1..`, which has no end.
pub fn seeds(word: &str) -> Parsed<Range<u64>> {
    let seeds = word.split_once("..").and_then(|(first, end)| match end {
        "" => Some(first.parse().ok()?..u64::MAX),
        end => Some(first.parse().ok()?..end.parse().ok()?),
    });
    let seeds = seeds.filter(|seeds| !seeds.is_empty());
    seeds.ok_or("expected seeds like 1..2001")
}

pub fn server_id(word: &str) -> Parsed<ServerId> {
    let id = word.parse().ok().filter(|id| *id > 0);
    id.map(ServerId).ok_or("expected the number of a server")
}

/// One of the numbers in `boot --order`. A real server may have any 64-bit number.
pub fn myid(word: &str) -> Parsed<i64> {
    word.parse().map_err(|_| "expected servers like 2,1,3")
}

pub fn zxid(word: &str) -> Parsed<Zxid> {
    parse_zxid(word).ok_or("expected a zxid like 1.7 or 0x100000007")
}

pub fn epoch(word: &str) -> Parsed<Epoch> {
    let epoch = word.parse().ok().map(Epoch);
    let epoch = epoch.filter(|epoch| (Epoch(0)..Epoch::LAST).contains(epoch));
    epoch.ok_or("expected an epoch, a number from 0 to 2147483646")
}

pub fn kept_backups(word: &str) -> Parsed<usize> {
    let count = word.parse().ok().filter(|count| *count > 0);
    count.ok_or("expected a number of full backups, at least 1")
}

pub fn days(word: &str) -> Parsed<u32> {
    let count = word.parse().ok().filter(|count| *count > 0);
    count.ok_or("expected a number of days, at least 1")
}

/// Parses whole hours or days, such as `12h` or `7d`, into hours.
pub fn hours(word: &str) -> Parsed<u32> {
    let in_unit = |(unit, hours): ([char; 2], u32)| {
        let count: u32 = word.strip_suffix(unit)?.trim_end().parse().ok()?;
        count.checked_mul(hours).filter(|it| *it > 0)
    };
    let found = [(['h', 'H'], 1), (['d', 'D'], 24)]
        .into_iter()
        .find_map(in_unit);
    found.ok_or("expected hours or days, such as 12h or 7d")
}

pub fn switch() -> impl TypedValueParser<Value = bool> {
    PossibleValuesParser::new(["on", "off"]).map(|word| word.eq_ignore_ascii_case("on"))
}

pub fn znode(word: &str) -> Parsed<String> {
    let below = word.strip_prefix('/');
    let below = below.ok_or("expected the path of a znode like /app")?;
    Ok(format!("/{}", below.trim_end_matches('/')))
}

pub fn rate(word: &str) -> Parsed<u64> {
    size(word).ok_or("expected bytes a second like 640, 64K, 10M")
}

pub fn max_buffer(word: &str) -> Parsed<i32> {
    // ZooKeeper doubles `jute.maxbuffer` in an `int`. From 1G on, that overflows to a negative limit, and the server can read
    // nothing.
    let bytes = size(word).filter(|bytes| *bytes < 1 << 30);
    let bytes = bytes.and_then(|bytes| i32::try_from(bytes).ok());
    bytes.ok_or("expected bytes below 1G, like 4194304 or 4M")
}

/// Parses a positive size in bytes, such as `640`, `64K`, `10M` or `1G`.
fn size(word: &str) -> Option<u64> {
    let unit = word.as_bytes().last().map(u8::to_ascii_uppercase);
    let (digits, unit) = match unit {
        Some(b'K') => (&word[..word.len() - 1], 1 << 10),
        Some(b'M') => (&word[..word.len() - 1], 1 << 20),
        Some(b'G') => (&word[..word.len() - 1], 1 << 30),
        _ => (word, 1),
    };
    let bytes = digits.parse::<u64>().ok()?.checked_mul(unit)?;
    (bytes > 0).then_some(bytes)
}

/// Parses a time into milliseconds since 1970. The input is either such a number, or a date and time with an offset or a time zone.
///
/// It never guesses, because a wrong guess restores the wrong data. A time without a zone is refused, and so is one
/// that occurs twice or never when the clocks change.
pub fn instant(word: &str) -> Result<i64, String> {
    if let Some(date) = spelled_date(word) {
        return Err(format!(
            "these digits would count as milliseconds since 1970; if you mean a date, write \
             {date}Z, or your offset from UTC in place of Z"
        ));
    }
    // Try the script language's date parser first. It accepts dates up to the end of the year 9999, one day more than `jiff` does.
    if let Some(ms) = word.parse().ok().or_else(|| parse_date(word)) {
        return Ok(ms);
    }
    let parser = DateTimeParser::new().disambiguation(Disambiguation::Reject);
    let expected = "expected a time like 2026-03-01T04:00Z, 2026-03-01T12:00+08:00 or \
                    2026-03-01T12:00[Asia/Shanghai], or milliseconds since 1970";
    let time = if word.ends_with(']') {
        let zoned = parser.parse_zoned_datetime(word);
        zoned
            .map_err(|why| format!("{why}; {expected}"))?
            .timestamp()
    } else {
        parser.parse_timestamp(word).map_err(|_| expected)?
    };
    // Round up to whole milliseconds, so that a transaction at 1 ms still counts as before a limit of 1.5 ms.
    Ok(time.as_millisecond() + i64::from(time.subsec_nanosecond() % 1_000_000 > 0))
}

/// The date and time that digits such as 20260301 or 20260301040000 spell. As milliseconds, they
/// would lie before 1977 or after 2600.
fn spelled_date(word: &str) -> Option<String> {
    let is_number = word.bytes().all(|it| it.is_ascii_digit());
    if !is_number || !word.starts_with("20") || ![8, 10, 12, 14, 17].contains(&word.len()) {
        return None;
    }
    let digits = format!("{word:0<17}");
    let compact = format!("{}T{}.{}", &digits[..8], &digits[8..14], &digits[14..]);
    Some(
        DateTimeParser::new()
            .parse_datetime(compact)
            .ok()?
            .to_string(),
    )
}

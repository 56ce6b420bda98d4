//! What the writer and the reader of a run file agree on: its limits, and the lines that are not script.
//!
//! These lines begin with the reserved word `zablab`, so no client's line can be mistaken for one.

use std::fmt;

use zablab_sim::world::World;
use zablab_sim::world::outside::PLACES_MAX;
use zablab_store::base::{Instant, Mix, Text};

/// The number of the format that this program writes. It also reads the earlier ones.
pub(super) const FORMAT: u64 = 2;
pub const RUN_BYTES_MAX: u64 = 64 << 20;
pub(crate) const RUN_STEPS_MAX: u64 = 8_000_000;
/// An `at` line cannot name an instant after 1,000 hours.
pub(super) const LAST_INSTANT: Instant = Instant(1_000 * 3_600 * 1_000_000);

/// The size at which a recording stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    pub bytes: u64,
    pub steps: u64,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            bytes: RUN_BYTES_MAX,
            steps: RUN_STEPS_MAX,
        }
    }
}

/// How a run file ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunFileEnding {
    Complete,
    /// The recording reached its limit, and the run went on without it.
    Limit,
    /// The last line is missing.
    Cut,
}

impl RunFileEnding {
    /// Its name in JSON.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Complete => "complete",
            Self::Limit => "limit",
            Self::Cut => "cut",
        }
    }

    /// Says why only the beginning of the run is there.
    pub fn notice(self) -> Option<Text> {
        match self {
            Self::Complete => None,
            Self::Limit => Some(text!(
                "The recording reached its limit ({size} MiB, {millions} million steps, {clients} clients or 1000 hours) and holds only the beginning of the run.",
                "记录已达到上限（{size} MiB、{millions}00 万步、{clients} 个客户端或 1000 小时），只保留了运行的开头部分。";
                size = RUN_BYTES_MAX >> 20, millions = RUN_STEPS_MAX / 1_000_000, clients = PLACES_MAX
            )),
            Self::Cut => Some(text!(
                "The recording breaks off, so this is only the beginning of the run. Stop zablab live with Ctrl-C to get a whole file.",
                "记录中途断开，这里只有运行的开头部分。用 Ctrl-C 结束 zablab live 才能得到完整的文件。"
            )),
        }
    }
}

/// What a replay must have reached at some line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Fingerprint {
    pub steps: u64,
    pub digest: u64,
    /// A checksum of the script lines so far. It tells an edited file from a changed engine.
    pub sum: u64,
}

impl Fingerprint {
    pub(super) fn of(world: &World, sum: Mix) -> Self {
        Self {
            steps: world.steps(),
            digest: world.digest(),
            sum: sum.value(),
        }
    }

    fn parse(words: &[&str]) -> Option<Self> {
        let [steps, digest, sum] = words else {
            return None;
        };
        // The length shows whether a file was cut within its last number.
        let hex = |digits: &str| {
            u64::from_str_radix(digits, 16)
                .ok()
                .filter(|_| digits.len() == 16)
        };
        Some(Self {
            steps: steps.strip_prefix("steps=")?.parse().ok()?,
            digest: hex(digest.strip_prefix("digest=0x")?)?,
            sum: hex(sum.strip_prefix("sum=0x")?)?,
        })
    }
}

impl fmt::Display for Fingerprint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { steps, digest, sum } = self;
        write!(f, "steps={steps} digest={digest:#018x} sum={sum:#018x}")
    }
}

/// Adds a script line to the checksum, without the blanks around it, which editors change.
pub(super) fn add_to_sum(sum: Mix, line: &str) -> Mix {
    sum.bytes(line.trim().as_bytes())
}

/// A line about the file itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Directive<'a> {
    Format(u64),
    /// The connect string that clients used.
    Connect(&'a str),
    Check(Fingerprint),
    End(Fingerprint),
    Limit(Fingerprint),
}

impl<'a> Directive<'a> {
    pub(super) fn is_meant(line: &str) -> bool {
        line.split_whitespace().next() == Some("zablab")
    }

    pub(super) fn parse(line: &'a str) -> Option<Self> {
        let words: Vec<&str> = line.split_whitespace().take(6).collect();
        match words.strip_prefix(&["zablab"])? {
            ["live", number] => number.parse().ok().map(Self::Format),
            ["connect", addresses] => Some(Self::Connect(addresses)),
            ["check", rest @ ..] => Fingerprint::parse(rest).map(Self::Check),
            ["end", rest @ ..] => Fingerprint::parse(rest).map(Self::End),
            ["limit", rest @ ..] => Fingerprint::parse(rest).map(Self::Limit),
            _ => None,
        }
    }
}

impl fmt::Display for Directive<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Format(number) => write!(f, "zablab live {number}"),
            Self::Connect(addresses) => write!(f, "zablab connect {addresses}"),
            Self::Check(it) => write!(f, "zablab check {it}"),
            Self::End(it) => write!(f, "zablab end {it}"),
            Self::Limit(it) => write!(f, "zablab limit {it}"),
        }
    }
}

/// Whether a piece of a run file ends with the line after which nothing more is written.
pub fn has_last_line(text: &str) -> bool {
    let last = text.lines().next_back().and_then(Directive::parse);
    matches!(last, Some(Directive::End(_) | Directive::Limit(_)))
}

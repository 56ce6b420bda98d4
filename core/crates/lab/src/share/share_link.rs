//! A run in a link: its script, the position to show, and the digest (hash of the run's steps) expected there.
//!
//! ```text
//!   #at=137&digest=9f2c01ab&run=zablab+1~ensemble+servers=3+seed=7~at+1.256s%2B2~crash+2+power
//! ```
//! A space is written as `+`, a line end as `~`, and anything else that a URL cannot hold as `%XX`. The digest covers the
//! run up to step `at`, so that the user can be warned if another version of ZabLab runs the script differently. All of this
//! is in the fragment, which is never sent to a server. A link without a digest may use any [`crate::Anchor`], as in
//! `#at=beat:start&run=…`.

use crate::base::percent::percent_decoded;
use percent_encoding::percent_encode_byte;
use zablab_script::scenario::parser::SCRIPT_BYTES_MAX;

/// The maximum number of characters in a link. A longer run is shared as a file.
pub const LINK_MAX: usize = 2_000;

/// A run as a link carries it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shared {
    /// The id of the bundled lesson that the run started from, if any.
    pub scenario: Option<String>,
    /// The script of the whole run.
    pub script: String,
    /// The step to show.
    pub at: u64,
    /// The upper 32 bits of the hash of the run up to step `at`. It detects a replay that diverges.
    pub digest: u32,
}

/// The moment that a link leads to.
#[derive(Clone, Debug)]
pub(crate) enum LinkDestination {
    /// A number of steps, and the hash that the run is expected to have after them.
    Step(u64, u32),
    /// The text of a [`crate::Anchor`].
    Named(String),
}

impl Shared {
    /// Encodes the run as a URL fragment, without the `#`.
    pub fn fragment(&self) -> String {
        let (at, digest) = (self.at, self.digest);
        format!("at={at}&digest={digest:08x}&run={}", encoded(&self.script))
    }

    /// Decodes a URL fragment. Returns `None` if it has no `run` parameter. Returns an error if that script cannot be
    /// decoded, or if the step number or the digest is missing or invalid.
    pub fn read(fragment: &str, scenario: Option<String>) -> Option<Result<Self, Unreadable>> {
        let of = |key: &str| value(fragment, key);
        let script = decoded(of("run")?);
        let at = of("at").and_then(|at| at.trim_prefix("t=").parse().ok());
        let digest = of("digest").and_then(|digest| u32::from_str_radix(digest, 16).ok());
        let read = || {
            Some(Self {
                scenario,
                script: script?,
                at: at?,
                digest: digest?,
            })
        };
        Some(read().ok_or(Unreadable))
    }
}

/// The error for a link whose run cannot be read, for example because the link was truncated or edited by hand.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Unreadable;

/// Whether a fragment was truncated between its step and its script, as in `at=137&digest=9f2c`.
pub(crate) fn ends_before_run(fragment: &str) -> bool {
    let fragment = fragment.trim_start_matches('#');
    let Some((before, after)) = fragment.split_once("&digest=") else {
        let last = fragment
            .split_once('&')
            .filter(|(at, _)| at.starts_with("at="));
        return last.is_some_and(|(_, last)| !last.is_empty() && "digest".starts_with(last));
    };
    let last = after.split_once('&').map_or("", |(_, last)| last);
    value(before, "run").is_none() && "run".starts_with(last)
}

pub(crate) fn value<'a>(fragment: &'a str, key: &str) -> Option<&'a str> {
    let mut pairs = fragment.trim_start_matches('#').split('&');
    pairs.find_map(|pair| pair.strip_prefix(key)?.strip_prefix('='))
}

pub(crate) fn encoded(script: &str) -> String {
    let mut text = String::new();
    for byte in script.trim_end().bytes() {
        match byte {
            b' ' => text.push('+'),
            b'\n' => text.push('~'),
            _ if is_plain(byte) => text.push(char::from(byte)),
            _ => text.push_str(percent_encode_byte(byte)),
        }
    }
    text
}

fn is_plain(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || b"-._*!$(),;:@/?=".contains(&byte)
}

pub(crate) fn decoded(text: &str) -> Option<String> {
    let script = percent_decoded(&text.replace('+', " ").replace('~', "\n"))? + "\n";
    Some(script).filter(|it| it.len() <= SCRIPT_BYTES_MAX)
}

/// Decodes the URL fragment of a link to a lesson into a script and a moment to show. Returns `None` if it contains neither.
pub(crate) fn read_lesson_link(
    fragment: &str,
    own_script: &str,
) -> Result<Option<(String, LinkDestination)>, Unreadable> {
    // A lesson supplies its own script, so a link to it may end with the digest without being truncated.
    let last_key = fragment.rsplit('&').next().unwrap_or_default();
    if ends_before_run(fragment) && !last_key.starts_with("digest=") {
        return Err(Unreadable);
    }
    let of = |key: &str| value(fragment, key);
    let run = of("run")
        .map(|it| decoded(it).ok_or(Unreadable))
        .transpose()?;
    let digest = of("digest").and_then(|it| u32::from_str_radix(it, 16).ok());
    let at = of("at")
        .and_then(decoded)
        .or_else(|| run.as_ref().map(|_| "0".to_owned()));
    let Some(at) = at.as_deref().map(str::trim) else {
        return Ok(None);
    };
    let step = at.trim_prefix("t=").parse().ok();
    let arrival = match step.zip(digest) {
        Some((step, digest)) => LinkDestination::Step(step, digest),
        None => LinkDestination::Named(at.to_owned()),
    };
    let script = run.unwrap_or_else(|| own_script.to_owned());
    Ok(Some((script, arrival)))
}

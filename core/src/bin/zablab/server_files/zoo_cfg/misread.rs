//! Explains values that a server accepts, but reads differently than their author meant.

use std::fmt;
use std::path::PathBuf;

use super::ConfigFault;
use super::properties::{
    ConfigEntry, MARK, MOVE_COMMENT, WRITE_SLASHES, as_typed, escaped, has_comment,
};

/// A configured path that leads a server to another place than the intended one.
#[derive(Clone, Debug)]
pub struct MisreadPath {
    /// Where the server looks.
    pub path: PathBuf,
    /// Whether the path does not exist and has characters that Latin-1 changes.
    pub is_garbled: bool,
    pub(super) fault: ConfigFault,
}

impl MisreadPath {
    /// `exists` says whether a value leads to a file or folder. Most mistakes are named even if it
    /// does, because a server creates the wrong directory at its first start.
    pub(super) fn of(
        entry: &ConfigEntry,
        path: PathBuf,
        exists: impl Fn(&str) -> bool,
    ) -> Option<Self> {
        let (value, typed) = (entry.value(), as_typed(entry.value()));
        let key = entry.key.trim_start_matches(MARK);
        let is_garbled = typed != value && !exists(value);
        let ends_at_hash = typed
            .split_once('#')
            .is_some_and(|(before, _)| exists(before));
        let mistake = |what: &str, next: &str| {
            entry.fault(
                format!("{what} part of the path, so {key} is {typed:?}"),
                next,
            )
        };
        let fault = if has_comment(&typed) || ends_at_hash {
            mistake("the comment is", MOVE_COMMENT)
        } else if typed.starts_with(['"', '\'', '“', '‘']) {
            mistake("the quotes are", "remove the quotes")
        } else if entry.lost_backslash {
            let why = format!("a single backslash begins an escape, so {key} is {typed:?}");
            entry.fault(why, WRITE_SLASHES)
        } else if typed.trim() != typed {
            mistake("an invisible space is", "remove it")
        } else if typed.starts_with(['~', '$', '%']) || typed.contains("${") {
            mistake("variables and ~ are", "write the path out in full")
        } else if is_garbled {
            entry.fault(
                format!("a server reads this file as Latin-1, and so does not find {typed}"),
                format!("write {key}={}", escaped(&typed)),
            )
        } else {
            return None;
        };
        Some(Self {
            path,
            is_garbled,
            fault,
        })
    }

    /// The fault of a data directory in which no server has run yet, and which it would find empty.
    pub fn starts_empty(&self) -> ConfigFault {
        ConfigFault {
            why: format!("{}, where there is no data", self.fault.why),
            exits: false,
            ..self.fault.clone()
        }
    }
}

impl fmt::Display for MisreadPath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.fault, self.fault.next)
    }
}

/// A note on a comment after any other value. It leaves the value out, which may be a password.
pub(super) fn comment_note(entry: &ConfigEntry) -> Option<String> {
    let value = as_typed(entry.value());
    let is_setting = entry
        .key
        .starts_with(|sign: char| sign.is_ascii_alphanumeric());
    (is_setting && (has_comment(&value) || value.starts_with("true#"))).then(|| {
        let (at, key) = (&entry.at, as_typed(&entry.key));
        format!("{at}: the comment is part of the value of {key}: {MOVE_COMMENT}")
    })
}

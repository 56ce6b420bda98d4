//! Parses a properties file like Java's `Properties.load`: as Latin-1, and keeping the blanks after a value.
//!
//! Such details decide whether ZooKeeper accepts a `zoo.cfg`. The crate `java-properties` is not used because it differs from
//! Java: it decodes Windows-1252 and looks for escapes in comments.

use std::collections::BTreeMap;

use super::ConfigFault;

/// A UTF-8 byte order mark, read as Latin-1.
pub const MARK: &str = "\u{ef}\u{bb}\u{bf}";
pub const MOVE_COMMENT: &str = "move the comment to a line of its own";
pub const WRITE_SLASHES: &str = "write / or \\\\ for each \\ of a path";
const BLANKS: [char; 3] = [' ', '\t', '\u{c}'];

/// One key and its value.
#[derive(Clone, Debug)]
pub struct ConfigEntry {
    /// The file and the line where it begins, as in `zoo.cfg:3`.
    pub at: String,
    pub key: String,
    /// The value with its trailing blanks.
    pub raw: String,
    /// Whether the value was written with a backslash that seems meant to separate folders.
    pub lost_backslash: bool,
    line: usize,
}

/// The entries of one file. If a key occurs several times, the last one counts.
#[derive(Clone, Debug)]
pub struct Properties {
    pub file: String,
    entries: BTreeMap<String, ConfigEntry>,
}

impl ConfigEntry {
    /// The trimmed value, which most settings use. Java trims control characters, too.
    pub fn value(&self) -> &str {
        self.raw.trim_matches(|sign| sign <= ' ')
    }

    /// Builds a configuration error located at this entry's line. `why` says what is wrong, and `next` how to fix it.
    pub fn fault(&self, why: impl Into<String>, next: impl Into<String>) -> ConfigFault {
        ConfigFault::new(&self.at, why, next)
    }

    /// Builds the error "KEY must be `wanted`" for this entry, with advice for common mistakes such as quotes around the
    /// value.
    pub fn is_not(&self, wanted: &str) -> ConfigFault {
        let (key, value) = (as_typed(&self.key), as_typed(&self.raw));
        let next = if value.contains('#') || has_comment(&value) {
            MOVE_COMMENT.to_owned()
        } else if value.contains(['"', '\'']) {
            "remove the quotes".to_owned()
        } else if key.starts_with("server.") && value.ends_with(BLANKS) {
            "remove the blanks at the end of the line".to_owned()
        } else {
            format!("correct the value of {key}")
        };
        self.fault(format!("{key} must be {wanted}, and is {value:?}"), next)
    }
}

impl Properties {
    /// Reads the bytes of `file`, and adds the lines that Java refuses to `faults`.
    pub fn read(file: &str, bytes: &[u8], faults: &mut Vec<ConfigFault>) -> Self {
        let text: String = bytes.iter().copied().map(char::from).collect();
        let text = text.replace("\r\n", "\n");
        let lines = text.split(['\n', '\r']);
        let mut lines = (1..).zip(lines.map(|line| line.trim_start_matches(BLANKS)));
        let mut entries = BTreeMap::new();
        while let Some((line, first)) = lines.next() {
            if first.is_empty() || first.starts_with(['#', '!']) {
                continue;
            }
            let mut whole = first.to_owned();
            while goes_on(&whole) {
                whole.pop();
                whole.push_str(lines.next().map_or("", |(_, more)| more));
            }
            let at = format!("{file}:{line}");
            let (key, value) = split(&whole);
            match unescaped(key).zip(unescaped(value)) {
                Some((key, raw)) => {
                    let entry = ConfigEntry {
                        at,
                        key,
                        raw,
                        lost_backslash: loses_backslash(value),
                        line,
                    };
                    entries.insert(entry.key.clone(), entry);
                }
                None => faults.push(ConfigFault::new(
                    &at,
                    "\\u is not followed by four hexadecimal digits",
                    WRITE_SLASHES,
                )),
            }
        }
        let file = file.to_owned();
        Self { file, entries }
    }

    pub fn get(&self, key: &str) -> Option<&ConfigEntry> {
        self.entries.get(key)
    }

    /// All entries, in the order of their lines.
    pub fn all(&self) -> Vec<&ConfigEntry> {
        let mut all: Vec<&ConfigEntry> = self.entries.values().collect();
        all.sort_by_key(|entry| entry.line);
        all
    }

    /// The value of a boolean setting, or `usual` if it is absent. Any word other than `true` counts as false.
    pub fn is(&self, key: &str, usual: bool) -> bool {
        let entry = self.get(key);
        entry.map_or(usual, |entry| entry.value().eq_ignore_ascii_case("true"))
    }

    /// The value of a numeric setting, or `None` if it is absent or not a number.
    pub fn number(&self, key: &str) -> Option<i32> {
        self.get(key)?.value().parse().ok()
    }
}

/// Whether a value goes on with what other formats would take for a comment.
pub fn has_comment(value: &str) -> bool {
    let mut later_words = value.split_whitespace().skip(1);
    // A semicolon before a word or number may belong to a member's client address.
    later_words
        .any(|word| word.starts_with(['#', '＃', '!']) || word.starts_with("//") || word == ";")
}

/// Decodes Latin-1 text as UTF-8 again, which gives what the author saw in the editor.
pub fn as_typed(text: &str) -> String {
    let bytes: Option<Vec<u8>> = text.chars().map(|sign| u8::try_from(sign).ok()).collect();
    let typed = bytes.and_then(|bytes| String::from_utf8(bytes).ok());
    typed.unwrap_or_else(|| text.to_owned())
}

/// Escapes backslashes and non-ASCII characters as `\uXXXX`, so that Java reads the value back as `text`.
pub fn escaped(text: &str) -> String {
    let unit = |unit: u16| match u8::try_from(unit) {
        Ok(byte) if byte.is_ascii() && byte != b'\\' => char::from(byte).to_string(),
        _ => format!("\\u{unit:04x}"),
    };
    text.encode_utf16().map(unit).collect()
}

/// Whether the line continues on the next one, which an odd number of backslashes at its end indicates.
fn goes_on(line: &str) -> bool {
    let slashes = line.len() - line.trim_end_matches('\\').len();
    slashes % 2 == 1
}

/// Splits a line into key and value, at the first `=`, `:` or blank that is not escaped.
fn split(line: &str) -> (&str, &str) {
    let mut is_protected = false;
    let end = line.find(|sign: char| {
        let ends = !is_protected && (sign == '=' || sign == ':' || BLANKS.contains(&sign));
        is_protected = sign == '\\' && !is_protected;
        ends
    });
    let (key, rest) = line.split_at(end.unwrap_or(line.len()));
    let rest = rest.trim_start_matches(BLANKS);
    let value = rest.strip_prefix(['=', ':']).unwrap_or(rest);
    (key, value.trim_start_matches(BLANKS))
}

/// Escapes of punctuation and of Unicode are deliberate, and programs write them into such files.
fn loses_backslash(written: &str) -> bool {
    let singles = written.replace(r"\\", "");
    let mut escapes = singles.split('\\').skip(1);
    escapes.any(|rest| !rest.starts_with(['u', ':', '=', ' ', '#', '!', '/']))
}

/// Replaces the backslash escapes in `text`. Returns `None` if a `\u` escape is malformed. Two `\u` escapes may form a
/// surrogate pair.
fn unescaped(text: &str) -> Option<String> {
    let mut units = Vec::with_capacity(text.len());
    let mut signs = text.chars();
    while let Some(sign) = signs.next() {
        if sign != '\\' {
            units.push(sign as u16);
            continue;
        }
        units.push(match signs.next() {
            Some('t') => 0x09,
            Some('n') => 0x0a,
            Some('f') => 0x0c,
            Some('r') => 0x0d,
            Some('u') => (0..4).try_fold(0, |unit, _| {
                Some(unit << 4 | signs.next()?.to_digit(16)? as u16)
            })?,
            Some(other) => other as u16,
            None => break,
        });
    }
    Some(String::from_utf16_lossy(&units))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_is_read_as_java_reads_it() {
        let text = "# C:\\users\r\n\r\n  dataDir = /data \r\ndataLogDir:/log\\\r\n  /apart\r\n\
            snapshot.trust.empty TRUE\r\n! another\r\nsome\\ key=C:\\\\data\\u4e2d\nraw=中\nbad=C:\\users";
        let mut faults = Vec::new();
        let read = Properties::read("zoo.cfg", text.as_bytes(), &mut faults);
        let entry = |key| read.get(key).expect("it is in the file");
        assert_eq!(entry("dataDir").raw, "/data ");
        assert_eq!(entry("dataDir").at, "zoo.cfg:3");
        assert_eq!(entry("dataLogDir").value(), "/log/apart");
        assert_eq!(entry("some key").value(), "C:\\data中");
        assert_eq!(entry("raw").value(), "\u{e4}\u{b8}\u{ad}");
        assert_eq!(escaped(&as_typed(entry("raw").value())), "\\u4e2d");
        assert!(read.is("snapshot.trust.empty", false));
        let places: Vec<&str> = faults.iter().map(|fault| &*fault.at).collect();
        assert_eq!(places, ["zoo.cfg:10"]);
    }
}

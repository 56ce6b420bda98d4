//! The archives in `tests/released/`: files that were made with a release and must keep working.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::path::{Path, PathBuf};

use flate2::read::GzDecoder;
use tempfile::TempDir;

/// The commit of each release, and the SHA-256 of its archive. Archives never change, so never edit an existing entry.
pub const RELEASES: [(&str, &str); 8] = [
    (
        "59eb76c",
        "424a5d8c538942500314330297442c7384b01965cbaf8be870fec589f48263fb",
    ),
    (
        "8cb0ab2d",
        "1966b8e455139295c09471f30cfe758a386a878fbf311e2f3d78556eb03b3e48",
    ),
    (
        "c084987e",
        "94c82bd8bc6056f417800b225125d1ceb5a96917f42e8e80680cecb3f12d49b1",
    ),
    (
        "932e9f6c",
        "7bd6721b9d0c194a6fa56d84521f47128571da96c8bb8f09ba387714b906e748",
    ),
    (
        "80d0e2ea",
        "c4e52f9bc966c3f05ee48619f9a691c2c8ed3a14e1c52486c3e0fb99e1066ea4",
    ),
    (
        "313934a9",
        "ea35aad75b473a574ee279a1806abda7b77adbb789b031916c09e800f4f9367a",
    ),
    (
        "93423480",
        "680f747a057ae5148f4fe3b377b58bb486a97074945c971e4ee1b667af501e22",
    ),
    (
        "4d669788",
        "1a2c0edff6fe74ec4b8715cb76bb45fb07d3beeb67fe9e7ae0fd377d2d8f1a3b",
    ),
];

/// The entries of `maps.json` that every test run opens, natively and in the page.
pub const MAP_SAMPLE: [&str; 5] = [
    "lesson-3/watch",
    "lesson-3/chapter",
    "lesson-5/s1-s2",
    "script-3/kill",
    "script-5/s1-s5",
];

/// The folder with the archives.
pub fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("released")
}

/// The archive of a release.
pub fn archive(release: &str) -> PathBuf {
    folder().join(format!("{release}.tar.gz"))
}

/// An unpacked copy of an archive, which a test may write to. It is deleted when it is dropped.
#[derive(Debug)]
pub struct Release {
    name: &'static str,
    copy: TempDir,
}

impl Release {
    /// Unpacks the archive of the release with this commit.
    pub fn unpack(name: &'static str) -> Self {
        let copy = TempDir::new().expect("there is room for a temporary folder");
        let file = File::open(archive(name)).expect("the archive is committed");
        let unpacked = tar::Archive::new(GzDecoder::new(file)).unpack(copy.path());
        unpacked.unwrap_or_else(|error| panic!("the archive of {name}: {error}"));
        Self { name, copy }
    }

    /// Unpacks every release, oldest first.
    pub fn all() -> impl Iterator<Item = Self> {
        RELEASES.into_iter().map(|(name, _)| Self::unpack(name))
    }

    /// Unpacks the release with this commit and all later ones, for a kind of file that earlier releases could not make.
    pub fn since(first: &str) -> impl Iterator<Item = Self> {
        let at = RELEASES.iter().position(|it| it.0 == first);
        let later = RELEASES.into_iter().skip(at.expect("it is a release"));
        later.map(|(name, _)| Self::unpack(name))
    }

    /// The commit of the release.
    pub const fn name(&self) -> &'static str {
        self.name
    }

    /// The folder that holds the files.
    pub fn root(&self) -> &Path {
        self.copy.path()
    }

    /// The text of a file that must be in the archive.
    pub fn text(&self, path: &str) -> String {
        let text = fs::read_to_string(self.root().join(path));
        text.unwrap_or_else(|error| panic!("{path} of {}: {error}", self.name))
    }

    /// The lines of a list in the archive, without comments.
    pub fn lines(&self, path: &str) -> Vec<String> {
        let text = self.text(path);
        let lines = text
            .lines()
            .filter(|l| !l.is_empty() && !l.starts_with('#'));
        lines.map(str::to_owned).collect()
    }

    /// Runs `check` on each item, and panics unless the items that fail are exactly those that `corrected.md` lists as
    /// expected failures. Listing an item that passes is an error too, because the entry would hide a later regression.
    pub fn assert_each<T: AsRef<str>>(
        &self,
        items: &[T],
        check: impl Fn(&T) -> Result<(), String>,
    ) {
        assert!(!items.is_empty(), "{} has nothing to check", self.name);
        let list = fs::read_to_string(folder().join("corrected.md")).expect("it is committed");
        let excused = excused(&list, self.name);
        let problems: Vec<String> = items
            .iter()
            .filter_map(|item| {
                let name = item.as_ref();
                match (check(item), excused.contains(name)) {
                    (Err(why), false) => Some(format!("{name}: {why}")),
                    (Ok(()), true) => Some(format!("{name}: passes; take it off corrected.md")),
                    _ => None,
                }
            })
            .collect();
        assert!(
            problems.is_empty(),
            "{} of {} released with {} no longer work; see tests/released/README.md\n{}",
            problems.len(),
            items.len(),
            self.name,
            problems.join("\n")
        );
    }
}

/// The items of `release` that are expected to fail, read from the Markdown table in `corrected.md`. A row counts only if it
/// gives a reason and a source.
fn excused(table: &str, release: &str) -> BTreeSet<String> {
    let item = |row: &str| {
        let cells: Vec<&str> = row
            .split('|')
            .map(|it| it.trim().trim_matches('`'))
            .collect();
        match cells[..] {
            ["", of, item, reason, source, ""] if of == release => {
                let explained = !reason.is_empty() && !source.is_empty();
                explained.then(|| item.to_owned())
            }
            _ => None,
        }
    };
    table.lines().filter_map(item).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_row_with_a_reason_and_a_source_excuses_its_item() {
        let table = "| Release | Item | Reason | Source |\n\
                     | r1 | `a.zab` | It sent a DIFF. | `LearnerHandler.java` |\n\
                     | r1 | `b.zab` | It is flaky. | |\n\
                     | r2 | `c.zab` | It sent a DIFF. | `LearnerHandler.java` |\n";
        assert_eq!(excused(table, "r1"), BTreeSet::from(["a.zab".to_owned()]));
    }
}

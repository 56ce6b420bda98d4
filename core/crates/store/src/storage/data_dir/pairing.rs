//! Pairs log directories with snapshot directories, for servers that store them separately. The diagram shows pairs of paths,
//! one above the other. The first four match because they are equal except for words such as `data` and `log`. Failing that, as
//! in the last pair, a directory with a name like `txnlog` matches the snapshot directory that it is beside or inside.
//!
//! ```text
//!   zk1/data   zk1-data.tgz/data   data/zk1   data1        equal but for words such as data and log
//!   zk1/log    zk1-log.tgz/log     log/zk1    datalog1
//!
//!   var/zookeeper                                          else: called a log, and beside it or in it
//!   var/txnlog
//! ```
//! The files do not show which directories belong together, so pairing uses the directory names. A wrong pair would combine the
//! files of two different servers, so two directories are paired only when neither has another match.

use crate::model::Zxid;
use crate::storage::scan::zxid_in_name;

/// Words in a name that indicate a log directory.
const LOG_WORDS: [&str; 6] = ["log", "logs", "txn", "tx", "transaction", "transactions"];
/// Generic words that, like `LOG_WORDS`, do not tell one server's directory from another's.
const OTHER_WORDS: [&str; 9] = [
    "data",
    "dir",
    "snap",
    "snapshot",
    "snapshots",
    "tar",
    "gz",
    "tgz",
    "zip",
];

/// A directory with files of a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Folder {
    path: String,
    /// The words of the path that tell one server from another.
    words: Vec<String>,
    is_called_log: bool,
    has_logs: bool,
    has_data: bool,
    myid: Option<i64>,
}

/// The result of searching for the logs of a directory that has none of its own. Folders are identified by their index in
/// the slice passed to `pair`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pairing {
    /// The directory's log is in the folder with this index.
    Log(usize),
    /// These log folders are candidates, but the match is ambiguous.
    Unclear(Vec<usize>),
}

impl Folder {
    /// Describes a directory. `path` uses `/` as its separator and does not include `version-2`. `names` are the names of its
    /// files.
    pub fn new<'a>(path: &str, names: impl Iterator<Item = &'a str>, myid: Option<i64>) -> Self {
        let (mut has_logs, mut has_data) = (false, false);
        for name in names {
            has_logs |= zxid_in_name(name, "log") >= Zxid::ZERO;
            has_data |= name.starts_with("snapshot.") || name == "currentEpoch";
        }
        let name = split(path).1.to_lowercase();
        let has_log_word = LOG_WORDS.iter().any(|word| name.contains(word));
        Self {
            path: path.to_owned(),
            words: own_words(path),
            is_called_log: has_log_word && own_words(&name).is_empty(),
            has_logs,
            has_data,
            myid,
        }
    }

    /// True if a server has used this directory but it has no log, so any log must be in another directory.
    pub const fn lacks_log(&self) -> bool {
        !self.has_logs && (self.has_data || self.myid.is_some())
    }

    /// True for a directory that has logs but no snapshot or `currentEpoch` file, like a `dataLogDir`.
    pub const fn has_only_logs(&self) -> bool {
        self.has_logs && !self.has_data
    }

    /// Whether the folder `log` could hold this server's logs. False if the folders' files, or the numbers in their paths (`zk1`,
    /// `zk2`), rule that out.
    pub fn may_own(&self, log: &Self) -> bool {
        let numbers = |folder: &Self| {
            let mut words = folder.words.clone();
            words.retain(|word| word.starts_with(|sign: char| sign.is_ascii_digit()));
            words
        };
        let (ours, theirs) = (numbers(self), numbers(log));
        self.fits(log) && (ours == theirs || ours.is_empty() || theirs.is_empty())
    }

    fn fits(&self, log: &Self) -> bool {
        let is_other = self.myid.zip(log.myid).is_some_and(|(a, b)| a != b);
        self.lacks_log() && log.has_only_logs() && !is_other
    }

    fn is_twin(&self, log: &Self) -> bool {
        self.is_named_like(log) && split(&self.path).0 == split(&log.path).0
    }

    fn is_named_like(&self, log: &Self) -> bool {
        self.words == log.words
    }

    fn is_near(&self, log: &Self) -> bool {
        let around = split(&log.path).0;
        log.is_called_log && (around == self.path || around == split(&self.path).0)
    }
}

/// For each folder without logs, finds the folder that holds them. It tries, in this order: a folder with a matching name in
/// the same parent, one with a matching name anywhere, and a nearby folder that is named like a log directory.
///
/// The result has one entry per folder, which is `None` if the folder needs no log folder or none matches.
pub fn pair(folders: &[Folder]) -> Vec<Option<Pairing>> {
    let mut found = vec![None; folders.len()];
    let mut free: Vec<usize> = (0..folders.len()).collect();
    let rules = [Folder::is_twin, Folder::is_named_like, Folder::is_near];
    // Match folders with snapshots first, so that a folder with only a `myid` file cannot claim the same log directory.
    let rounds = [true, false].map(|has_data| rules.map(|rule| (has_data, rule)));
    for (has_data, matches) in rounds.into_iter().flatten() {
        let mut claims = vec![0_usize; folders.len()];
        let mut wishes = Vec::new();
        for &data in free.iter().filter(|at| folders[**at].has_data == has_data) {
            let own = &folders[data];
            let fits = |log: &usize| own.fits(&folders[*log]) && matches(own, &folders[*log]);
            let logs: Vec<usize> = free.iter().copied().filter(fits).collect();
            logs.iter().for_each(|log| claims[*log] += 1);
            wishes.push((data, logs));
        }
        for (data, logs) in wishes {
            found[data] = match logs[..] {
                [] => None,
                [log] if claims[log] == 1 => Some(Pairing::Log(log)),
                _ => Some(Pairing::Unclear(logs)),
            };
        }
        free.retain(|at| found[*at].is_none() && claims[*at] == 0);
    }
    found
}

/// True when two paths differ only in words such as `data` and `log`.
pub fn is_same_server(one: &str, other: &str) -> bool {
    own_words(one) == own_words(other)
}

fn split(path: &str) -> (&str, &str) {
    path.rsplit_once('/').unwrap_or(("", path))
}

/// Splits a path into runs of letters and of digits, without the words that only describe the kind of directory.
fn own_words(path: &str) -> Vec<String> {
    let signs: Vec<char> = path.to_lowercase().chars().collect();
    let kind = |sign: &char| (sign.is_alphanumeric(), sign.is_ascii_digit());
    let runs = signs.chunk_by(|a, b| kind(a) == kind(b));
    let words = runs.filter(|run| run[0].is_alphanumeric());
    let words = words.map(|run| stem(&run.iter().collect::<String>()).to_owned());
    words.filter(|word| !word.is_empty()).collect()
}

/// Strips generic words from the end: `zkdatalog` becomes `zk`, and `datalogdir` becomes empty.
fn stem(mut word: &str) -> &str {
    let endings = || LOG_WORDS.iter().chain(&OTHER_WORDS);
    while let Some(rest) = endings().filter_map(|it| word.strip_suffix(it)).min() {
        word = rest;
    }
    word
}

#[cfg(test)]
mod tests {
    use super::*;

    fn data(path: &str) -> Folder {
        Folder::new(path, ["snapshot.0"].into_iter(), None)
    }

    fn log(path: &str) -> Folder {
        Folder::new(path, ["log.1"].into_iter(), None)
    }

    #[test]
    fn each_of_many_servers_gets_its_own_log() {
        for (snapshots, logs) in [
            ("zk#/data", "zk#/datalog"),
            ("zk#", "zk#/logs"),
            ("data/zk#", "dataLogDir/zk#"),
            ("zkdata#", "zkdatalog#"),
            ("zk#-data.tgz/data", "zk#-datalog.tar.gz/datalog"),
            ("zk#.zip/lib/zookeeper", "zk#.zip/lib/txnlog"),
        ] {
            let named = |form: &str, n: usize| form.replace('#', &n.to_string());
            let mut folders: Vec<Folder> = (1..=12).map(|n| data(&named(snapshots, n))).collect();
            folders.extend((1..=12).rev().map(|n| log(&named(logs, n))));
            let wanted: Vec<_> = (12..24).rev().map(|at| Some(Pairing::Log(at))).collect();
            assert_eq!(pair(&folders)[..12], wanted, "{snapshots}");
        }
    }

    #[test]
    fn archives_that_differ_only_in_their_endings_are_different_servers() {
        let archives = ["zk.tar.gz", "zk.zip"].into_iter();
        let halves = |name| [data(&format!("{name}/data")), log(&format!("{name}/log"))];
        let found = pair(&archives.flat_map(halves).collect::<Vec<_>>());
        assert_eq!(found[0], Some(Pairing::Log(1)));
        assert_eq!(found[2], Some(Pairing::Log(3)));
    }

    #[test]
    fn a_log_that_may_be_anothers_is_given_to_nobody() {
        let shared = pair(&[data("zk1"), data("zk2"), log("logs")]);
        let unclear = Some(Pairing::Unclear(vec![2]));
        assert_eq!(shared, [unclear.clone(), unclear, None]);
        let two = pair(&[data("data"), log("log"), log("datalog")]);
        assert_eq!(two[0], Some(Pairing::Unclear(vec![1, 2])));
        assert_eq!(pair(&[data("zk1/data"), log("zk2/datalog")]), [None, None]);
        assert!(!data("zk1/data").may_own(&log("zk2/datalog")));
        let numbered = |path, file, id| Folder::new(path, [file].into_iter(), Some(id));
        let others = [
            numbered("data", "snapshot.0", 1),
            numbered("log", "log.1", 2),
        ];
        assert_eq!(pair(&others), [None, None]);
    }
}

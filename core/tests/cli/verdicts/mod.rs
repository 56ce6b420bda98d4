//! Tests of the conclusions that `recover`, `boot` and `inspect` draw from real directories, which an operator would act on.
#![cfg(unix)]

mod access;
mod advice;
pub mod configs;
mod exact;
pub mod hazards;
mod keys;
mod listings;
mod losses;
pub mod members;
mod numbers;
mod past;
mod rehearsals;
mod releases;
mod repairs;
pub mod restores;
pub mod starts;
mod transcripts;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;
use zablab_core::base::SessionId;
use zablab_core::model::{Acl, Txn, TxnBody, TxnHeader, Zxid};
use zablab_core::storage::{encode_txn, log_writer, snapshot};
use zablab_core::tree::{Database, TreeRules};

use crate::program::program;

/// How a command ended.
pub struct Done {
    pub code: i32,
    /// Standard output, then standard error.
    pub told: String,
}

impl Done {
    fn of(command: &mut Command) -> Self {
        let done = command.output().expect("it runs");
        Self {
            code: done.status.code().expect("no signal ends it"),
            told: String::from_utf8_lossy(&[done.stdout, done.stderr].concat()).into_owned(),
        }
    }

    #[track_caller]
    fn is(&self, code: i32, says: &[&str]) -> &Self {
        assert_eq!(self.code, code, "{}", self.told);
        for words in says {
            assert!(self.told.contains(words), "no {words:?} in {}", self.told);
        }
        self
    }

    #[track_caller]
    fn lacks(&self, words: &str) -> &Self {
        assert!(!self.told.contains(words), "{words:?} in {}", self.told);
        self
    }

    fn json(&self) -> Value {
        serde_json::from_str(&self.told).expect("it is JSON")
    }
}

/// Runs a command line in a folder.
pub fn run(home: &Path, line: &str) -> Done {
    let mut command = Command::new(program());
    Done::of(command.args(line.split(' ')).current_dir(home))
}

/// A history of transactions, with the version counters that a leader would give them.
#[derive(Clone, Default)]
struct Past(Vec<Txn>);

impl Past {
    fn state(&self, upto: usize) -> Database {
        let mut db = Database::new();
        for txn in &self.0[..upto] {
            db.apply(txn, TreeRules::v3_8_0());
        }
        db
    }

    fn then(mut self, zxid: i64, body: TxnBody) -> Self {
        let header = TxnHeader {
            session: SessionId(1),
            cxid: 1,
            zxid: Zxid(zxid),
            time_ms: 1_767_225_600_000 + (zxid & 0xffff),
        };
        let digest = None;
        self.0.push(Txn {
            header,
            body,
            digest,
        });
        self
    }

    fn create(self, zxid: i64, path: &str, value: impl AsRef<[u8]>) -> Self {
        let parent = path.rsplit_once('/').expect("it has a parent").0;
        let state = self.state(self.0.len());
        let created = state.tree.node(parent).expect("it exists").stat.cversion;
        let body = TxnBody::Create {
            path: path.into(),
            data: Some(value.as_ref().into()),
            acl: Acl::open(),
            ephemeral: false,
            parent_cversion: created + 1,
            create2: false,
        };
        self.then(zxid, body)
    }

    fn set(self, zxid: i64, path: &str, value: &str) -> Self {
        let state = self.state(self.0.len());
        let body = TxnBody::SetData {
            path: path.into(),
            data: Some(value.as_bytes().into()),
            version: state.tree.node(path).expect("it exists").stat.version + 1,
        };
        self.then(zxid, body)
    }

    fn delete(self, zxid: i64, path: &str) -> Self {
        self.then(zxid, TxnBody::Delete { path: path.into() })
    }

    /// Writes a snapshot of the first `snapshot_after` transactions, and a log with the rest.
    fn write(&self, dir: &Path, snapshot_after: usize) -> PathBuf {
        let files = dir.join("version-2");
        let state = self.state(snapshot_after);
        let name = snapshot::file_name(state.last_zxid);
        put(&files.join(&*name), snapshot::whole(&state));
        let rest = &self.0[snapshot_after..];
        if let Some(first) = rest.first() {
            let mut log = log_writer::header().to_vec();
            for txn in rest {
                log.extend_from_slice(&log_writer::frame(&encode_txn(txn)));
            }
            put(&files.join(format!("log.{:x}", first.header.zxid.0)), log);
        }
        files
    }
}

/// The zxid of a counter in an epoch.
const fn zxid(epoch: i64, counter: i64) -> i64 {
    epoch << 32 | counter
}

/// Writes the data directory of a healthy ensemble member, with one znode and this `myid`.
fn member(dir: &Path, myid: &str) {
    Past::default().create(zxid(1, 1), "/a", "1").write(dir, 0);
    put(&dir.join("myid"), myid);
}

fn put(path: &Path, bytes: impl AsRef<[u8]>) {
    fs::create_dir_all(path.parent().expect("it is in a folder")).expect("a folder of the test");
    fs::write(path, bytes).expect("a file of the test");
}

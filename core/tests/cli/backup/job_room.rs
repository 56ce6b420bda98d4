//! A folder with a server's `zoo.cfg` and a `vault`, for the tests of `backup init` and `run`.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use serde_json::Value;

use super::manual::shell;
use super::stand_in::StandIn;
use super::{Told, told_in};
use crate::datadirs::scratch;

pub const HOUR_MS: i64 = 3_600_000;
pub const DAY_MS: i64 = 24 * HOUR_MS;
/// Makes the vault one of another host, which a job cannot tell from a new host name.
pub const RENAME_HOST: &str = r#"sed -i.old 's/"host": "/"host": "old-/' vault/_job.json"#;
const RUN: &str = "run vault --wait 1ms --json";

pub struct JobRoom {
    pub dir: PathBuf,
    pub server: StandIn,
}

impl JobRoom {
    pub fn new(name: &str) -> Self {
        let room = Self {
            dir: scratch(name),
            server: StandIn::start(),
        };
        room.configure("data");
        room
    }

    /// Writes the `zoo.cfg` of a server whose `dataDir` is `data`.
    pub fn configure(&self, log_dir: &str) {
        let (dir, port) = (self.dir.display(), self.server.port);
        let text = format!("clientPort={port}\ndataDir={dir}/data\ndataLogDir={dir}/{log_dir}\n");
        fs::write(self.dir.join("zoo.cfg"), text).expect("a file of the test");
    }

    pub fn init(&self, options: &str) -> Told {
        told_in(&self.dir, &format!("init vault --config zoo.cfg {options}"))
    }

    pub fn run(&self) -> Told {
        told_in(&self.dir, RUN)
    }

    #[track_caller]
    pub fn sh(&self, line: &str) {
        shell(&self.dir, line).is(0, &[]);
    }

    /// Runs the job on a copy of the vault that fills a small file system, and copies it back.
    /// Returns `None` if this system gives no user such a file system.
    pub fn run_on_full_volume(&self) -> Option<Told> {
        let mount = "mount -t tmpfs -o size=8m none vault";
        if shell(&self.dir, &format!("unshare -rm {mount}")).code != 0 {
            return None;
        }
        let steps = format!(
            "cp -a vault copy && {mount} && cp -a copy/. vault && rm -r copy || exit 9; \
             cat /dev/zero > vault/filler 2> /dev/null; zablab backup {RUN}; code=$?; \
             rm vault/filler; cp -a vault copy; exit $code"
        );
        let done = shell(&self.dir, &format!("unshare -rm sh -c '{steps}'"));
        self.sh("rm -r vault && mv copy vault");
        Some(done)
    }

    /// The names of the finished backups' folders.
    pub fn backups(&self) -> BTreeSet<String> {
        let entries = fs::read_dir(self.dir.join("vault"))
            .expect("it exists")
            .flatten();
        let names = entries.map(|it| it.file_name().to_string_lossy().into_owned());
        names.filter(|it| !it.contains(['.', '_'])).collect()
    }

    /// Moves every backup into the past, which a job cannot tell from the passing of time.
    pub fn let_pass(&self, ms: i64) {
        for entry in fs::read_dir(self.dir.join("vault"))
            .expect("it exists")
            .flatten()
        {
            let path = entry.path().join("manifest.json");
            let bytes = fs::read(&path).unwrap_or_default();
            if let Ok(mut manifest) = serde_json::from_slice::<Value>(&bytes) {
                for key in ["started_ms", "taken_ms"] {
                    manifest[key] = manifest[key].as_i64().map(|it| it - ms).into();
                }
                fs::write(path, manifest.to_string()).expect("ours");
            }
        }
    }
}

/// The names of the backups that a job has taken.
pub fn taken(done: &Told) -> Vec<String> {
    let said = done.json();
    let all = said["taken"].as_array().expect("it is a list").iter();
    all.filter_map(|it| Some(it["id"].as_str()?.to_owned()))
        .collect()
}

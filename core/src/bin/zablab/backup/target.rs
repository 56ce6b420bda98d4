//! The directories of the server that a backup is restored for. A server replays whatever its log directory holds after the
//! restored snapshot, so an old log there would undo the restore.

use std::collections::BTreeMap;
use std::io::Write;
use std::path::{Path, PathBuf};

use zablab_core::model::{Epoch, Zxid};
use zablab_core::protocol::Profile;
use zablab_core::storage::LastLog;
use zablab_core::storage::judge::RestoreNote;
use zablab_core::storage::scan::{self, zxid_in_name};

use super::failures::{ends_at, refused, words};
use super::places::{create_file, is_there, to_be};
use super::source_dir::listed;
use super::store_dir::sync_dir;
use super::take::now_ms;
use crate::args::RestoreOptions;
use crate::fsync::fsync;
use crate::output::CliError;
use crate::server_files::data_dir::{self, STAGING, version_2};
use crate::server_files::log_search;
use crate::server_files::zoo_cfg;

pub struct Target {
    /// The directory in which `version-2` is made.
    pub dir: PathBuf,
    /// Whether the user said where the log is. A search may miss it, or find that of another server.
    pub is_log_named: bool,
    /// The folders whose logs the server may read. They need not exist.
    logs: Vec<PathBuf>,
    /// The `dataDir` of the configuration, which `dir` need not be.
    data_dir: Option<PathBuf>,
}

impl Target {
    /// The file that [`Self::finish`] adds.
    pub const NOTE: &str = RestoreNote::FILE;

    pub fn of(options: &RestoreOptions) -> Result<Self, CliError> {
        let config = options.config.as_deref();
        let config = config
            .map(|path| zoo_cfg::read(path, Profile::V3_8_0, false))
            .transpose()?;
        let (data_dir, log_dir) = match config {
            Some(config) if config.data_dir.is_none() => {
                return Err(ends_at(
                    &config.path,
                    &"no dataDir: is this the zoo.cfg of a server?",
                ));
            }
            Some(config) => {
                config.misread.iter().for_each(|path| eprintln!("{path}"));
                (config.data_dir, config.log_dir)
            }
            None => (None, None),
        };
        let dir = options.to.clone().or(data_dir.clone());
        let dir = dir.expect("clap requires --to or --config");
        let text = dir.to_string_lossy();
        if let Some((data, log)) = text.rsplit_once(':')
            && !dir.exists()
            && Path::new(data).is_dir()
        {
            return Err(refused(&format!(
                "name two directories as --to {data} --log-dir {log}"
            )));
        }
        let real = to_be(&dir)?;
        let is_dir = |other: &PathBuf| to_be(other).is_ok_and(|other| other == real);
        let is_log_named = options.log_dir.is_some() || data_dir.as_ref().is_some_and(is_dir);
        let mut logs = Vec::new();
        match &options.log_dir {
            Some(named) if is_dir(named) => {}
            Some(named) => logs.push(version_2(named)?),
            None => logs.extend(log_dir.map(|dir| dir.join("version-2"))),
        }
        if !is_log_named {
            for found in log_search::candidates(&dir) {
                logs.push(version_2(&found)?);
            }
        }
        Ok(Self {
            dir,
            is_log_named,
            logs,
            data_dir,
        })
    }

    /// The server's `version-2`, and the copies of it that have been set aside under longer names.
    pub fn old_data(&self) -> Vec<PathBuf> {
        let dirs = [Some(&self.dir), self.data_dir.as_ref()]
            .into_iter()
            .flatten();
        let entries = dirs
            .filter_map(|dir| dir.read_dir().ok())
            .flatten()
            .flatten();
        let is_old = |name: &str| name.starts_with("version-2") && name != STAGING;
        let old = entries.filter(|it| is_old(&it.file_name().to_string_lossy()));
        old.map(|it| it.path()).collect()
    }

    /// Adds the note of the restore to the staging directory, and checks the logs a last time. The
    /// note travels with copies of `version-2` to the members whose logs cannot be checked here.
    pub fn finish(&self, zxid: Zxid, epoch: Epoch) -> Result<(), CliError> {
        let staging = self.dir.join(STAGING);
        let path = staging.join(Self::NOTE);
        let note = RestoreNote::new(zxid, epoch, now_ms()).to_string();
        let written = create_file(&path).and_then(|mut file| {
            file.write_all(note.as_bytes())?;
            fsync(&file)
        });
        written.map_err(|e| ends_at(&path, &e))?;
        sync_dir(&staging).map_err(|e| words(&e))?;
        self.check_logs(zxid)
    }

    /// Refuses if the log directory would keep the server from starting with exactly the tree at `zxid`.
    pub fn check_logs(&self, zxid: Zxid) -> Result<(), CliError> {
        for logs in &self.logs {
            let Some(why) = obstacle(logs, zxid)? else {
                continue;
            };
            let name = logs.components().as_path().display().to_string();
            let mut free = (1..).map(|n| format!("{name}.old-{n}"));
            let free = free
                .find(|it| !is_there(Path::new(it)))
                .expect("numbers do not end");
            let otherwise = match self.is_log_named {
                true => "",
                false => {
                    "\nif the server has another log directory, name it with --log-dir or --config"
                }
            };
            return Err(refused(&format!(
                "nothing was restored, because {name} {why}\n\
                 what to do: stop the server, rename {name} to {free}, and restore again{otherwise}"
            )));
        }
        Ok(())
    }
}

fn obstacle(dir: &Path, zxid: Zxid) -> Result<Option<String>, CliError> {
    if !dir.try_exists().map_err(|e| ends_at(dir, &e))? {
        return Ok(None);
    }
    let names = listed(dir, |_| true).map_err(|e| words(&e))?;
    if let Some(name) = names.iter().find(|name| name.starts_with("snapshot.")) {
        return Ok(Some(format!(
            "holds {name}, and no server starts with a snapshot in its log directory"
        )));
    }
    let begins = |name: &str| zxid_in_name(name, "log");
    let newest = names
        .iter()
        .map(|name| begins(name))
        .fold(Zxid::ZERO, Zxid::max);
    // If no log begins after the snapshot, a server reads only the newest one.
    for name in names.iter().filter(|name| begins(name) == newest) {
        let replays = format!("holds {name}, whose writes after {zxid:#x} a server would replay");
        if newest > zxid {
            return Ok(Some(replays));
        }
        let log = BTreeMap::from([(name.clone(), data_dir::content(&dir.join(&**name), &mut 0)?)]);
        match scan::records(&log, zxid.next(), LastLog::MustBeWhole).next() {
            Some(Ok(_)) => return Ok(Some(replays)),
            Some(Err(why)) => {
                return Ok(Some(format!(
                    "holds a damaged log, which stops a server ({why})"
                )));
            }
            None => {}
        }
    }
    Ok(None)
}

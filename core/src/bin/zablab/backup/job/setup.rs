//! The file that ties a vault to one member and to a policy.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Not;
use std::path::{Path, PathBuf};
use std::{env, fmt, mem, path};

use serde::{Deserialize, Serialize};
use zablab_core::protocol::Profile;
use zablab_core::storage::backup::BackupId;

use super::srvr::ClientAddress;
use crate::backup::failures::{ends_at, refused, words_at};
use crate::backup::json_file::{self, Unreadable};
use crate::backup::server::Server;
use crate::backup::vault::VaultDir;
use crate::output::CliError;
use crate::server_files::layout::{self, MayLack, Servers};

const FILE: &str = "_job.json";

#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Setup {
    pub config: PathBuf,
    pub member: Member,
    /// The path of the member's snapshots, under which the vault lists its backups.
    pub source: String,
    pub earlier_sources: BTreeSet<String>,
    pub policy: Policy,
    /// The bad backups that have raised their alarm. A chain is named after its full backup.
    pub reported: BTreeSet<String>,
    /// Those that a job has found while it failed for another reason, each with what is wrong.
    pub unreported: BTreeMap<String, String>,
    /// Whether the next job may run on any host, because the operator has announced a move. In a
    /// container, the host of `init` is not that of the job.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub has_moved: bool,
    /// The end of the older chain whose checksums a job has checked last.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_checked: Option<BackupId>,
}

#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Member {
    /// A standalone server needs none.
    pub myid: Option<i64>,
    pub host: String,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Policy {
    pub full_every_hours: u32,
    pub keep_days: u32,
    pub server_check: bool,
    pub restore_check: bool,
}

impl Default for Policy {
    fn default() -> Self {
        Self {
            full_every_hours: 24,
            keep_days: 7,
            server_check: true,
            restore_check: true,
        }
    }
}

impl Policy {
    pub fn not_checked(&self) -> Vec<&'static str> {
        let server = "whether the backup has the server's last write";
        let restore = "whether a restore gives the server's data";
        let all = [(self.server_check, server), (self.restore_check, restore)];
        all.into_iter()
            .filter(|(is_on, _)| !is_on)
            .map(|(_, what)| what)
            .collect()
    }
}

impl Setup {
    /// The configuration says where the member's directory is, so its backups follow it there.
    pub fn follow(&mut self, server: &Server) {
        let before = mem::replace(&mut self.source, server.name.clone());
        self.earlier_sources.insert(before);
        self.earlier_sources.remove(&self.source);
    }

    pub fn read(vault: &Path) -> Result<Option<Self>, CliError> {
        json_file::read(vault, FILE).map_err(|why| {
            let next = match why {
                Unreadable::Denied => "",
                Unreadable::Invalid(_) => "; move it away, and run `zablab backup init` again",
            };
            ends_at(&vault.join(FILE), &format!("{why}{next}"))
        })
    }

    /// Locks a vault that has been set up, and reads its setup.
    pub fn lock_vault(dir: &Path) -> Result<(VaultDir, Self), CliError> {
        let dir = whole_path(dir)?;
        let read = || {
            Self::read(&dir)?.ok_or_else(|| {
                let why = "no vault is set up here. Mount its volume or, if it is a new one, run \
                    `zablab backup init`";
                ends_at(&dir, &why)
            })
        };
        // Locking would create the vault, so it is looked at first.
        read()?;
        Ok((VaultDir::change(&dir)?, read()?))
    }

    pub fn write(&self, vault: &Path) -> Result<(), CliError> {
        json_file::write_for_all_readers(vault, FILE, self).map_err(|e| words_at(vault, &e))
    }
}

impl Member {
    pub fn of(server: &Server) -> Self {
        Self {
            myid: server.myid,
            host: gethostname::gethostname().to_string_lossy().to_lowercase(),
        }
    }
}

impl fmt::Display for Member {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.myid {
            Some(myid) => write!(f, "server {myid} on {}", self.host),
            None => write!(f, "a server without myid on {}", self.host),
        }
    }
}

/// Symbolic links are kept, because an upgrade often points one at a new folder.
pub fn whole_path(path: &Path) -> Result<PathBuf, CliError> {
    path::absolute(path).map_err(|e| ends_at(path, &e))
}

/// Finds the directories that a configuration names. Both paths must be whole, because this
/// changes the working directory, so that a relative `dataDir` means the same under cron.
pub fn locate(config: &Path, vault: &Path) -> Result<Server, CliError> {
    if let Err(why) = config.metadata() {
        let next = "name the server's zoo.cfg with `zablab backup init`";
        return Err(ends_at(config, &format!("{why}; {next}")));
    }
    let folder = config.parent().unwrap_or(config);
    env::set_current_dir(folder).map_err(|e| ends_at(folder, &e))?;
    let servers = Servers {
        configs: vec![config.to_owned()],
        may_lack: MayLack::Both,
        ..Servers::default()
    };
    let dirs = layout::places(&servers, Profile::V3_8_0)?.remove(0);
    if let Some(misread) = dirs
        .config
        .iter()
        .flat_map(|it| &it.misread)
        .find(|it| !it.path.is_dir())
    {
        return Err(refused(&misread.to_string()));
    }
    if !dirs.dir.is_dir() {
        let why = format!(
            "its dataDir {} is not here. Mount it, or correct the path",
            dirs.dir.display()
        );
        return Err(ends_at(config, &why));
    }
    let is_member = dirs.config.as_ref().is_some_and(|it| it.is_member);
    let server = Server::at(dirs, vault)?;
    if is_member && server.myid.is_none() {
        let why = "it has no readable myid. Check that its volume is mounted";
        return Err(ends_at(&server.dirs.dir, &why));
    }
    Ok(server)
}

/// Says why a server cannot be backed up by a job, if it keeps its writes only in memory.
pub fn without_log(server: &Server) -> Option<String> {
    let config = server.dirs.config.as_ref()?;
    let at = config.log_turned_off(server.myid)?;
    Some(format!(
        "{at}: with syncEnabled=false an observer writes no log, so its files lack the latest \
         writes. Remove that line and restart it, or back up a voter"
    ))
}

/// The error says what to do.
pub fn client_address(server: &Server) -> Result<ClientAddress, String> {
    let config = server.dirs.config.as_ref().expect("a job has one");
    let (host, port) = config.client_address(server.myid).ok_or_else(|| {
        match &config.dynamic_missing {
            Some(fault) => format!("{fault}, so the client port is unknown: {}", fault.next),
            None => format!(
                "{} gives this server no clientPort without TLS, so it cannot be asked. Add one, \
                 or run `zablab backup init` with --server-check off",
                config.path.display()
            ),
        }
    })?;
    Ok(ClientAddress { host, port })
}

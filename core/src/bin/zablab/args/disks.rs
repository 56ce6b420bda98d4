//! The options of the verbs for real data directories: `recover`, `boot`, `diff`, `export` and `inspect`.

use std::path::PathBuf;

use clap::{ArgAction, Args};
use zablab_core::base::ServerId;
use zablab_core::model::Zxid;
use zablab_core::protocol::Profile;
use zablab_lab::USUAL_RELEASE;

use super::values;
use crate::server_files::layout::{MayLack, Servers};
use crate::server_files::release::Release;

/// The largest ensemble that `boot` starts.
const SERVERS_MAX: usize = 9;

// The options that `recover`, `boot` and `diff` share.
#[derive(Debug, Args)]
pub struct Setup {
    #[arg(help = format!("Decide as this release would [default: {}]", USUAL_RELEASE.name()))]
    #[arg(long = "as", value_name = "RELEASE", value_parser = values::release())]
    release: Option<Release>,
    /// A server's configuration, in place of its DIR or beside it; one for each server, or one for all
    #[arg(long = "config", value_name = "zoo.cfg")]
    configs: Vec<PathBuf>,
    /// The server is started with -Djute.maxbuffer=N, such as 4194304 or 4M
    #[arg(long = "jute-maxbuffer", value_name = "N", value_parser = values::max_buffer)]
    max_buffer: Option<i32>,
}

impl Setup {
    pub fn release(&self) -> Release {
        self.release.unwrap_or(Release::Of(USUAL_RELEASE))
    }

    pub fn profile(&self) -> Profile {
        self.release().profile()
    }

    fn servers(&self, dirs: &[PathBuf]) -> Servers {
        Servers {
            dirs: dirs.to_vec(),
            configs: self.configs.clone(),
            max_buffer: self.max_buffer,
            is_release_known: self.release.is_some_and(|it| it != Profile::Zablab.into()),
            ..Servers::default()
        }
    }
}

#[derive(Debug, Args)]
pub struct RecoverArgs {
    /// A version-2 directory or its parent, or DIR:LOGDIR; it is never written to
    dir: Option<PathBuf>,
    /// The directory of the log, if it is not in DIR
    #[arg(long, value_name = "LOGDIR")]
    log_dir: Option<PathBuf>,
    #[command(flatten)]
    pub setup: Setup,
    /// The server is started with -Dzookeeper.multiAddress.enabled=true
    #[arg(long)]
    multi_address: bool,
    /// Exit with 1 if the files, zoo.cfg or the right to write would stop the server, or it would serve the wrong data
    #[arg(long)]
    pub check: bool,
    /// Give the tree as it was after this transaction: 1.7 or 0x100000007
    #[arg(long, value_name = "ZXID", value_parser = values::zxid)]
    pub until: Option<Zxid>,
    /// Print this znode and those below it, with whole values
    #[arg(long, value_parser = values::znode)]
    pub path: Option<String>,
    /// Accept logs without a snapshot (snapshot.trust.empty)
    #[arg(long)]
    pub trust_empty: bool,
    /// Do not trust an empty directory (db.autocreate)
    #[arg(long = "no-autocreate", action = ArgAction::SetFalse)]
    pub autocreate: bool,
    /// The server does not know znodes with a time to live, as is a server's default
    #[arg(long = "no-extended-types", action = ArgAction::SetFalse)]
    pub extended_types: bool,
    /// Leave the tree out of the JSON
    #[arg(long)]
    pub no_tree: bool,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}

impl RecoverArgs {
    pub fn servers(&self) -> Servers {
        Servers {
            log_dir: self.log_dir.clone(),
            may_lack: match (self.check, self.until) {
                (true, _) => MayLack::Both,
                (false, None) => MayLack::LogDir,
                (false, Some(_)) => MayLack::Neither,
            },
            multi_address: self.multi_address,
            ..self.setup.servers(self.dir.as_slice())
        }
    }

    pub(super) fn check(&self) -> Result<(), &'static str> {
        if self.check && self.until.is_some() {
            Err("--check judges a start, and no server stops at --until; give one of them")
        } else if self.servers().count() != 1 {
            Err("which DIR, or which --config zoo.cfg?")
        } else {
            Ok(())
        }
    }
}

#[derive(Debug, Args)]
pub struct BootOptions {
    /// The data directories of 2 to 9 servers, each as DIR or DIR:LOGDIR
    #[arg(value_name = "DIR")]
    pub(super) dirs: Vec<PathBuf>,
    /// Start the servers one after the other, by the numbers in myid (default: all at once)
    #[arg(long, value_name = "2,1,3", value_parser = values::myid)]
    #[arg(value_delimiter = ',', action = ArgAction::Set)]
    pub order: Option<Vec<i64>>,
    #[command(flatten)]
    pub setup: Setup,
    /// The servers are started with -Dzookeeper.multiAddress.enabled=true
    #[arg(long)]
    multi_address: bool,
    /// The servers do not know znodes with a time to live, as is a server's default
    #[arg(long = "no-extended-types", action = ArgAction::SetFalse)]
    pub extended_types: bool,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}

impl BootOptions {
    pub fn servers(&self) -> Servers {
        Servers {
            multi_address: self.multi_address,
            may_lack: MayLack::LogDir,
            ..self.setup.servers(&self.dirs)
        }
    }

    pub(super) fn check(&self) -> Result<(), &'static str> {
        match self.servers().count() {
            2..=SERVERS_MAX => Ok(()),
            _ => Err("an ensemble has 2 to 9 directories, one for each server"),
        }
    }
}

#[derive(Debug, Args)]
pub struct DiffOptions {
    /// The two data directories, each as DIR or DIR:LOGDIR
    #[arg(value_name = "DIR")]
    pub(super) dirs: Vec<PathBuf>,
    #[command(flatten)]
    pub setup: Setup,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}

impl DiffOptions {
    pub fn servers(&self) -> Servers {
        self.setup.servers(&self.dirs)
    }

    pub(super) fn check(&self) -> Result<(), &'static str> {
        match self.servers().count() {
            2 => Ok(()),
            _ => Err("which two directories?"),
        }
    }
}

#[derive(Debug, Args)]
pub struct ExportOptions {
    /// A script, a lesson, or the id of a bundled one
    #[arg(value_name = "FILE")]
    pub path: PathBuf,
    /// The server whose disk is written
    #[arg(long, value_name = "N", value_parser = values::server_id)]
    pub server: ServerId,
    /// A new or empty folder for DIR/myid and DIR/version-2
    #[arg(long, value_name = "DIR")]
    pub out: PathBuf,
    /// Write only what would survive a power loss
    #[arg(long)]
    pub durable: bool,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}

#[derive(Debug, Args)]
pub struct InspectOptions {
    /// Logs, snapshots, data directories or vaults
    #[arg(value_name = "FILE|DIR", required = true)]
    pub files: Vec<PathBuf>,
    /// Only records from this zxid on: 1.7 or 0x100000007
    #[arg(long, value_name = "ZXID")]
    pub from: Option<String>,
    /// Only records up to this zxid
    #[arg(long, value_name = "ZXID")]
    pub to: Option<String>,
    /// Only this znode and those below it, with whole values
    #[arg(long)]
    pub path: Option<String>,
    /// Only what this session did
    #[arg(long, value_name = "ID")]
    pub session: Option<String>,
    /// Print whole values for all znodes
    #[arg(long)]
    pub whole_values: bool,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}

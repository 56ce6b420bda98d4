//! The subcommands and options of `zablab backup`.

use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::{ArgMatches, Args, Subcommand};
use zablab_core::model::{Epoch, Zxid};
use zablab_core::storage::backup::{CopyOrder, KeepSessions, RestorePoint};

use super::values;
use crate::server_files::layout::Servers;

const MEMORY: &str =
    "A backup and those that it needs are held in memory, and may have 4 GiB at most.";

#[derive(Debug, Subcommand)]
pub enum BackupVerb {
    /// Set up a vault for the scheduled backups of one server
    #[command(after_help = "Run it again to change a setting. The others stay as they are.")]
    Init(InitOptions),
    /// The scheduled job: take the backup that is due, check it against the server, and prune
    #[command(after_help = MEMORY)]
    Run(JobOptions),
    /// Accept a break in the server's history that the job has reported, so that it passes again
    Accept(AcceptOptions),
    /// Back up a data directory into a vault; the server may run meanwhile
    Full {
        #[command(flatten)]
        options: TakeOptions,
        /// The order of copying; log-first is a mistake, to see what it does
        #[arg(long, default_value = "snapshot-first", value_parser = values::copy_order())]
        order: CopyOrder,
        /// Reach as far back as the server's files allow; this loads the data into memory
        #[arg(long)]
        oldest_snapshot: bool,
    },
    /// Back up what came since the newest backup of the same directory
    Incremental {
        #[command(flatten)]
        options: TakeOptions,
        /// Continue from this backup instead of the newest
        #[arg(long, value_name = "ID")]
        parent: Option<String>,
    },
    /// Try a restore in memory, and tell which zxids it can reach
    #[command(after_help = MEMORY)]
    Verify(VerifyOptions),
    /// Make a data directory for a server from a backup
    #[command(after_help = MEMORY)]
    Restore(RestoreOptions),
    /// List the backups in a vault, and the times and zxids that they cover
    List(ListOptions),
    /// Verify the newest backups, and delete the older ones
    #[command(after_help = MEMORY)]
    Prune(PruneOptions),
}

impl BackupVerb {
    pub(super) fn check(&self, matches: &ArgMatches) -> Result<(), &'static str> {
        // `--vault` overrides an earlier vault in either form, but a bare one after it is an error.
        let has_two_vaults = || {
            let positions = (matches.index_of("bare_vault")).zip(matches.index_of("vault"));
            positions.is_some_and(|(bare, option)| bare > option)
        };
        match self {
            Self::Full { options, .. } | Self::Incremental { options, .. }
                if options.server().count() != 1 =>
            {
                Err("of which --from DIR, or which --config zoo.cfg?")
            }
            Self::Restore(options) if options.until.is_some() && options.before.is_some() => {
                Err("--until or --before? Not both")
            }
            Self::List(_) | Self::Prune(_) if has_two_vaults() => {
                Err("two vaults are named; give VAULT or --vault VAULT")
            }
            _ => Ok(()),
        }
    }
}

#[derive(Debug, Args)]
pub struct InitOptions {
    /// The folder for backups; it is created if needed, and may have backups already
    pub vault: PathBuf,
    /// The configuration of the server on this machine
    #[arg(long, value_name = "zoo.cfg")]
    pub config: PathBuf,
    /// How often a full backup is due, such as 12h or 7d (default: 1d)
    #[arg(long, value_name = "TIME", value_parser = values::hours)]
    pub full_every: Option<u32>,
    /// How many days back a restore can go (default: 7)
    #[arg(long, value_name = "N", value_parser = values::days)]
    pub keep_days: Option<u32>,
    /// Ask the server for its last zxid; turn it off if it has only TLS (default: on)
    #[arg(long, value_parser = values::switch(), ignore_case = true, value_name = "on|off")]
    pub server_check: Option<bool>,
    /// Restore each backup in memory; turn it off if memory is short (default: on)
    #[arg(long, value_parser = values::switch(), ignore_case = true, value_name = "on|off")]
    pub restore_check: Option<bool>,
    /// Confirm that the vault's server now has another host name or place
    #[arg(long)]
    pub moved: bool,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}

#[derive(Debug, Args)]
pub struct JobOptions {
    /// A vault that `backup init` has set up
    pub vault: PathBuf,
    /// How long the server's log may take to get the write that it has reported
    #[arg(long, value_name = "TIME", default_value = "10s", value_parser = values::duration)]
    pub wait: Duration,
    /// Copy at most N bytes a second: 640, 64K, 10M
    #[arg(long, value_name = "N", value_parser = values::rate)]
    pub rate: Option<u64>,
    /// Show a progress bar even if standard error is not a terminal
    #[arg(long)]
    pub progress: bool,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}

impl JobOptions {
    /// The options of a backup into `vault`. The job locates the server itself.
    pub fn to_take(&self, vault: &Path) -> TakeOptions {
        TakeOptions {
            to: vault.to_owned(),
            rate: self.rate,
            progress: self.progress,
            ..TakeOptions::default()
        }
    }
}

#[derive(Debug, Args)]
pub struct AcceptOptions {
    /// The vault of the job; the last good backups from before the break stay in it
    pub vault: PathBuf,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}

// The options that `full` and `incremental` share.
#[derive(Debug, Default, Args)]
pub struct TakeOptions {
    /// A version-2 directory or its parent; it is never written to
    #[arg(long, value_name = "DIR")]
    from: Option<PathBuf>,
    /// The directory of the log, if it is not in DIR
    #[arg(long, value_name = "LOGDIR")]
    log_dir: Option<PathBuf>,
    /// The server's configuration, which names both directories, in place of --from
    #[arg(long = "config", value_name = "zoo.cfg")]
    configs: Vec<PathBuf>,
    /// The folder for backups; a full backup creates it if needed
    #[arg(long, value_name = "VAULT")]
    pub to: PathBuf,
    /// The name of the backup; an interrupted one is continued
    #[arg(long = "as")]
    pub id: Option<String>,
    /// Copy at most N bytes a second: 640, 64K, 10M
    #[arg(long, value_name = "N", value_parser = values::rate)]
    pub rate: Option<u64>,
    /// Show a progress bar even if standard error is not a terminal
    #[arg(long)]
    pub progress: bool,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}

impl TakeOptions {
    pub fn server(&self) -> Servers {
        Servers {
            dirs: self.from.as_slice().to_vec(),
            log_dir: self.log_dir.clone(),
            configs: self.configs.clone(),
            ..Servers::default()
        }
    }
}

#[derive(Debug, Args)]
pub struct VerifyOptions {
    /// The backup to test (default: all, or with --until the one that a restore would take)
    pub id: Option<String>,
    /// The folder with the backups
    #[arg(long)]
    pub vault: PathBuf,
    /// Exit with 1 unless this transaction can be reached: 1.7 or 0x100000007
    #[arg(long, value_name = "ZXID", value_parser = values::zxid)]
    pub until: Option<Zxid>,
    /// Show a progress bar even if standard error is not a terminal
    #[arg(long)]
    pub progress: bool,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}

#[derive(Debug, Args)]
pub struct RestoreOptions {
    /// The backup to restore (default: the newest that has the point)
    pub id: Option<String>,
    /// The folder with the backups
    #[arg(long)]
    pub vault: PathBuf,
    /// The new data directory. DIR/version-2 must not exist
    #[arg(long, value_name = "DIR", required_unless_present = "config")]
    pub to: Option<PathBuf>,
    /// The server's log directory, which is checked for old logs (default: search near DIR)
    #[arg(long, value_name = "LOGDIR")]
    pub log_dir: Option<PathBuf>,
    /// The server's configuration, which names both directories
    #[arg(long, value_name = "zoo.cfg")]
    pub config: Option<PathBuf>,
    /// Stop after this transaction: 1.7 or 0x100000007
    #[arg(long, value_name = "ZXID", value_parser = values::zxid)]
    until: Option<Zxid>,
    /// Stop before this time, such as 2026-03-01T04:00Z or 2026-03-01T12:00+08:00
    #[arg(long, value_name = "TIME", value_parser = values::instant)]
    before: Option<i64>,
    /// Leave out sessions and their ephemeral znodes
    #[arg(long)]
    drop_sessions: bool,
    /// The new epoch: above every member's, the same for all (default: the vault's highest + 1000)
    #[arg(long, value_name = "N", value_parser = values::epoch)]
    pub epoch: Option<Epoch>,
    /// Show a progress bar even if standard error is not a terminal
    #[arg(long)]
    pub progress: bool,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}

impl RestoreOptions {
    pub fn point(&self) -> RestorePoint {
        match (self.until, self.before) {
            (Some(zxid), _) => RestorePoint::Zxid(zxid),
            (None, Some(time)) => RestorePoint::BeforeTime(time),
            (None, None) => RestorePoint::End,
        }
    }

    pub fn keep(&self) -> KeepSessions {
        match self.drop_sessions {
            true => KeepSessions::NoSessions,
            false => KeepSessions::Sessions,
        }
    }
}

#[derive(Debug, Args)]
pub struct NamedVault {
    /// The folder with the backups
    #[arg(value_name = "VAULT", required_unless_present = "vault")]
    bare_vault: Option<PathBuf>,
    /// The same as VAULT
    #[arg(long)]
    vault: Option<PathBuf>,
}

impl NamedVault {
    pub fn path(&self) -> &Path {
        let vault = self.vault.as_ref().or(self.bare_vault.as_ref());
        vault.expect("clap requires one of them")
    }
}

#[derive(Debug, Args)]
pub struct ListOptions {
    #[command(flatten)]
    pub vault: NamedVault,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}

#[derive(Debug, Args)]
pub struct PruneOptions {
    #[command(flatten)]
    pub vault: NamedVault,
    /// Keep this many good full backups of each data directory, with their increments
    #[arg(long, value_name = "N", value_parser = values::kept_backups)]
    pub keep: usize,
    /// Verify, and say what would be deleted, but change nothing
    #[arg(long)]
    pub dry_run: bool,
    /// Show a progress bar even if standard error is not a terminal
    #[arg(long)]
    pub progress: bool,
    /// Print nothing but JSON on standard output
    #[arg(long)]
    pub json: bool,
}

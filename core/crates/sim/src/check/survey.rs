//! Surveys a disk: determines what recovery would find on it, now and after a power loss.
//!
//! A survey parses the files, which is slow. So it is taken only when following the log appends is not enough to know what a disk
//! holds: at each start, after a power loss, a truncation, a purge or damage, and when a snapshot finishes.

use std::sync::Arc;

use crate::protocol::{Config, Switch};
use zablab_store::model::{Record, Zxid};
use zablab_store::storage::recovery::recover;
use zablab_store::storage::scan::LastLog;
use zablab_store::storage::{Disk, Finding, Packing, RecoverOptions, epochs, purge, scan};
use zablab_store::tree::Database;

/// What a disk holds.
#[derive(Clone, Debug)]
pub(super) struct Survey {
    /// True if a server could start from this disk, because recovery accepts it.
    pub startable: bool,
    /// Zxid of the snapshot that recovery chooses.
    pub base: Zxid,
    /// The zxid of the newest snapshot that would survive a power loss.
    pub base_durable: Zxid,
    /// The log records after the older of `base` and `base_durable`, in order.
    pub log: Vec<SurveyedRecord>,
    /// The database that recovery produces, if it accepts the disk.
    pub database: Option<Database>,
}

/// A record found in a log.
#[derive(Clone, Debug)]
pub(super) struct SurveyedRecord {
    pub record: Arc<Record>,
    /// True if it would survive a power loss.
    pub durable: bool,
}

impl Survey {
    /// Reads a disk as a server of this configuration would at its next start.
    pub(super) fn of(disk: &Disk, config: &Config) -> Self {
        let options = RecoverOptions {
            window: 0,
            ..config.recover_options()
        };
        let recovery = recover(disk, &options);
        let loaded = |f: &Finding| match f {
            Finding::SnapshotLoaded { zxid, .. } => Some(*zxid),
            _ => None,
        };
        let base = recovery.report.iter().find_map(loaded).unwrap_or_default();
        let base_durable = durable_snapshot(disk, options.tmp_counts);
        let database = recovery.outcome.ok();
        let resume = config.switches.on(Switch::ResumeSync);
        let last = database.as_ref().map(|d| d.last_zxid);
        Self {
            startable: last.is_some_and(|last| epochs::read(disk, last, resume).is_ok()),
            base,
            base_durable,
            log: read_log(disk, base.min(base_durable)),
            database,
        }
    }
}

/// The zxid of the newest snapshot that would survive a power loss. A snapshot whose directory entry is not durable yet still
/// counts if it replaced a complete snapshot of the same name, because one of the two will survive.
fn durable_snapshot(disk: &Disk, tmp: bool) -> Zxid {
    let before = |name: &str| {
        let durable = disk.durable_content(name);
        durable.is_some_and(|content| Packing::of_name(name).looks_whole(content))
    };
    let survives = |name: &str| {
        disk.file(name).is_some_and(|f| f.pending_bytes() == 0)
            && (disk.name_is_durable(name) || before(name))
    };
    let mut newest_first = purge::whole_snapshots(disk, tmp).into_iter();
    let durable = newest_first.find(|(_, name)| survives(name));
    durable.map(|(zxid, _)| zxid).unwrap_or_default()
}

/// Every record after `base` that can be read, up to the first damage.
fn read_log(disk: &Disk, base: Zxid) -> Vec<SurveyedRecord> {
    let found = scan::records(disk, base.next(), LastLog::MayBeTorn).map_while(Result::ok);
    // Finding the end of a file's durable data may pass over the whole file, so it is done once.
    let (mut name, mut durable_end) = (None, 0);
    let surveyed = found.map(|found| {
        if name.as_ref() != Some(&found.file) {
            let file = disk.file(&found.file);
            let file = file.filter(|_| disk.name_is_durable(&found.file));
            durable_end = file.map_or(0, |it| it.durable_end());
            name = Some(found.file);
        }
        SurveyedRecord {
            durable: durable_end >= found.end,
            record: found.record,
        }
    });
    surveyed.collect()
}

//! Finds the snapshot for `backup full --oldest-snapshot`, and for a job's new chain after a gap.
//!
//! A server does not log the writes that it gets by SNAP. If they are the last of an epoch, its
//! zxids show no gap, so only a replay can tell whether an older snapshot leads to today's data.

use std::collections::BTreeSet;

use zablab_core::model::Zxid;
use zablab_core::storage::backup::{Source, trial_options, trial_outcome};
use zablab_core::storage::{FileName, LastLog, scan, snapshot};
use zablab_core::tree::Database;

use super::failures::words;
use super::server::Server;
use super::snapshot_check;
use crate::output::CliError;
use crate::server_files::data_dir::{self, DataDir, LoadMode};
use crate::server_files::layout;

struct Snapshot {
    name: FileName,
    zxid: Zxid,
    /// A write that it contains. The start of an epoch is none, so there the znodes must tell.
    write: Zxid,
}

/// The oldest snapshot whose replay gives the same data as a normal recovery. If there is none,
/// the backup goes on as usual, and reports what is wrong with the directory. The search goes no
/// further back than it takes to reach `needed`, and `tell` hears why a snapshot is not used.
pub fn snapshot(
    server: &Server,
    needed: Zxid,
    tell: &dyn Fn(String),
) -> Result<Option<Zxid>, CliError> {
    let all = loadable(server, needed)?;
    let dirs = &server.dirs;
    let mut dir = data_dir::read(&dirs.dir, dirs.log_dir.as_deref(), LoadMode::Needed)?;
    let Ok(normal) = layout::recovery(&mut dir, &trial_options(None))?.outcome else {
        return Ok(None);
    };
    let fails = |it: &Snapshot| {
        let why = replay(dir.clone(), it, &all, &normal).err();
        why.inspect(|why| tell(format!("{} is not used: {why}", it.name)))
            .is_some()
    };
    // Writes that the log lacks are missing from every older snapshot too. So a binary search
    // will do, which matters because a directory that is never purged has thousands.
    let found = match all.split_first() {
        Some((oldest, rest)) if fails(oldest) => rest.get(rest.partition_point(fails)),
        _ => all.first(),
    };
    Ok(found.map(|it| it.zxid))
}

/// Oldest first.
fn loadable(server: &Server, needed: Zxid) -> Result<Vec<Snapshot>, CliError> {
    let files = server.files();
    let names = files.names().map_err(|e| words(&e))?;
    let early_enough = names.iter().map(|it| snapshot::zxid_of(it));
    let first = early_enough
        .filter(|it| *it <= needed)
        .fold(Zxid::ZERO, Zxid::max);
    let mut all = Vec::new();
    for name in names {
        let zxid = snapshot::zxid_of(&name);
        if zxid >= first
            && !name.ends_with(".tmp")
            && let Ok(Ok(summary)) = snapshot_check::check(&files.path(&name), true)
        {
            let write = match zxid.is_epoch_start() {
                true => summary.last_write,
                false => zxid,
            };
            all.push(Snapshot { name, zxid, write });
        }
    }
    all.sort_by_key(|it| it.zxid);
    Ok(all)
}

fn replay(
    mut dir: DataDir,
    from: &Snapshot,
    all: &[Snapshot],
    normal: &Database,
) -> Result<(), String> {
    for name in Vec::from_iter(dir.files.keys().cloned()) {
        if name.starts_with("snapshot.") && name != from.name {
            dir.forget(&name);
        }
    }
    // A file may have been purged meanwhile, or the older logs may exceed the limit of memory.
    let unread = |error| match error {
        CliError::Input(why) | CliError::NoSpace(why) => why,
    };
    dir.fill_needed().map_err(unread)?;
    // Later writes may have overwritten the missing ones, but the points between would be wrong.
    let mut unlogged: BTreeSet<Zxid> = all.iter().map(|it| it.write).collect();
    for found in scan::records(&dir, from.zxid, LastLog::MayBeTorn).map_while(Result::ok) {
        unlogged.remove(&found.record.zxid());
    }
    if let Some(write) = unlogged.range(from.zxid.next()..).next() {
        return Err(format!("the later write {write:#x} is in no log"));
    }
    let options = trial_options(Some(normal.last_zxid));
    let recovery = layout::recovery(&mut dir, &options).map_err(unread)?;
    let db = trial_outcome(&recovery, false).map_err(|why| why.to_string())?;
    match db.tree.difference(&normal.tree) {
        Some(path) => Err(format!(
            "its replay differs from the server's data at {path:?}"
        )),
        None if db.sessions != normal.sessions => Err("its replay gives other sessions".to_owned()),
        None => Ok(()),
    }
}

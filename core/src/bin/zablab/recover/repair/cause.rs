//! Explains a refusal by what the files hold, where the server's own error would mislead.

use std::collections::BTreeMap;

use zablab_core::model::Zxid;
use zablab_core::storage::{
    Content, Corrupt, FileName, Finding, Found, LastLog, RecoverOptions, Recovery, StartRefusal,
    Why, scan,
};
use zablab_core::tree::is_poison;
use zablab_core::view::{findings, text};

use super::plan::is_gzipped;
use crate::server_files::data_dir::DataDir;

/// Why the server refuses its files, if it does.
pub fn cause(dir: &DataDir, rules: &RecoverOptions, recovery: &Recovery) -> Option<String> {
    let why = recovery.outcome.as_ref().err()?;
    let error = findings::refusal_phrase(why).english(text::Notation::Hex);
    Some(match why {
        StartRefusal::Corrupt(Corrupt {
            file: Some(file),
            why: Why::Magic(_),
            ..
        }) => match &dir.files[file] {
            it if it.data_end() == 0 => format!("{error}; the file holds only zeros"),
            it if is_gzipped(it) => format!("{error}; the file is gzipped"),
            it if may_be_packed(file, it) => {
                format!("{error}; if the file is compressed, unpack it and check again")
            }
            _ => error,
        },
        // A transaction that is sound in itself fails only for want of an access list.
        StartRefusal::Poison(zxid)
            if let Some(found) = record_of(dir, *zxid)
                && !is_poison(&found.record.txn, rules.rules)
                && let Some(snapshot) = loaded_snapshot(recovery).0 =>
        {
            let write = match found.record.txn.body.paths()[..] {
                [path] => format!("the write to {path}"),
                _ => "it".to_owned(),
            };
            format!("{error}: {write} needs an access list that {snapshot} lacks (ZOOKEEPER-4846)")
        }
        _ => error,
    })
}

/// Whether a file that does not begin like a log may be a compressed one, such as `log.1.xz`.
pub fn may_be_packed(name: &str, content: &Content) -> bool {
    is_gzipped(content) || (name.matches('.').count() > 1 && content.data_end() > 0)
}

pub fn record_of(dir: &DataDir, zxid: Zxid) -> Option<Found> {
    // A scan would begin one log earlier, which may not be loaded.
    let (_, name) = scan::log_files(dir)
        .into_iter()
        .rfind(|(first, _)| *first <= zxid)?;
    let log = BTreeMap::from([(name.clone(), dir.files[&name].clone())]);
    let found = scan::records(&log, zxid, LastLog::MayBeTorn).next()?.ok()?;
    (found.record.zxid() == zxid).then_some(found)
}

/// The snapshot that a recovery started from, and the findings from there on.
pub fn loaded_snapshot(recovery: &Recovery) -> (Option<&FileName>, &[Finding]) {
    let report = &recovery.report[..];
    let loaded = report
        .iter()
        .enumerate()
        .rev()
        .find_map(|(at, finding)| match finding {
            Finding::SnapshotLoaded { file, .. } => Some((Some(file), &report[at..])),
            _ => None,
        });
    loaded.unwrap_or((None, report))
}

//! What to do about a backup that was given up.

use zablab_core::base::Text;
use zablab_core::model::Zxid;
use zablab_core::storage::backup::{BrokenReason, Manifest, ManifestState, Source};
use zablab_core::storage::judge::Hazard;
use zablab_core::storage::scan::zxid_in_name;
use zablab_core::storage::{FileName, snapshot};

use super::source_dir::SourceDir;

/// A server that starts from damaged files writes a snapshot in which no check finds the loss.
pub const OTHER_SOURCE: &str = "back up another server. A full backup after the next snapshot is \
    right only if this server has been running since before its files were lost or damaged";

/// Advice for a backup that was given up, if its reason has none.
pub fn next_step(manifest: &Manifest, source: &SourceDir, has_config: bool) -> Option<String> {
    let ManifestState::Broken(why) = &manifest.state else {
        return None;
    };
    let names = source.names().unwrap_or_default();
    if let Some(gap) = gap(why, &names) {
        return Some(after(&gap));
    }
    let has_log = names.iter().any(|name| name.starts_with("log."));
    let advice = match why {
        BrokenReason::NoSnapshot if has_log && has_config => {
            "check that the dataDir is mounted. If there never was a snapshot and the log begins \
             at 0x1 or 0x100000001, set snapshot.trust.empty=true in zoo.cfg. Otherwise back up \
             another server, or stop this one and copy its directories"
        }
        BrokenReason::NoSnapshot if has_log => {
            "if the snapshots are elsewhere, name both directories as DIR:LOGDIR. If there never \
             was one and the log begins at 0x1 or 0x100000001, give --config a zoo.cfg with \
             snapshot.trust.empty=true. Otherwise back up another server, or stop this one and \
             copy its directories"
        }
        BrokenReason::NoSnapshot => "check that this is the dataDir of a server that has run",
        BrokenReason::Uncovered(_) | BrokenReason::Damaged { .. } => OTHER_SOURCE,
        BrokenReason::Vanished(_) | BrokenReason::SourceRestored => "take a new full backup",
        _ => return None,
    };
    Some(advice.to_owned())
}

/// The advice that every verb gives for a hazard, with a last resort that suits a backup.
pub fn after(hazard: &Hazard) -> String {
    hazard.advice(Text::same(OTHER_SOURCE)).en
}

/// The gap that stopped the copying, unless a snapshot among `names` covers it, as after SNAP.
fn gap(why: &BrokenReason, names: &[FileName]) -> Option<Hazard> {
    let (file, after, found) = match why {
        BrokenReason::Gap { file, after, found } => (file, *after, *found),
        BrokenReason::Uncovered(base) => {
            let logs = names.iter().map(|name| (zxid_in_name(name, "log"), name));
            let (first, file) = logs.filter(|(first, _)| *first >= Zxid::ZERO).min()?;
            (file, *base, first)
        }
        _ => return None,
    };
    let newest = names.iter().map(|name| snapshot::zxid_of(name));
    Hazard::gap(file, newest.fold(after, Zxid::max), found)
}

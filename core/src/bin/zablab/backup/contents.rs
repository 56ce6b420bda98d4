//! The snapshots and logs of a vault, for `zablab inspect`.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use zablab_core::storage::snapshot;

use super::chain::{self, Chain};
use super::vault::VaultDir;
use super::{fork, judgement, list, manifest_file};
use crate::server_files::data_dir::holds;

pub struct Contents {
    /// Oldest first. Backups overlap, so a record may be in several of these.
    pub files: Vec<PathBuf>,
    /// What cannot be read, and why the history may lack its end.
    pub faults: Vec<String>,
    /// Where the history has holes although nothing is damaged.
    pub notes: Vec<String>,
}

/// Returns `None` if `dir` is no vault.
pub fn of_vault(dir: &Path) -> Option<Contents> {
    if holds(dir, "")
        || ["version-2", "data/version-2"]
            .iter()
            .any(|it| dir.join(it).exists())
    {
        return None;
    }
    let vault = VaultDir::read(dir).ok()?;
    vault.refuse_if_empty().ok()?;
    let mut contents = Contents {
        files: Vec::new(),
        faults: vault.unreadable().iter().map(ToString::to_string).collect(),
        notes: list::holes(&vault),
    };
    for chains in chain::by_source(&chain::all(&vault)) {
        for history in chains.chunk_by(|older, next| fork::went_back(&vault, older, next).is_none())
        {
            contents.add_history(&vault, history);
        }
    }
    let doubts = judgement::doubts(&vault);
    contents
        .faults
        .extend(doubts.iter().map(ToString::to_string));
    Some(contents)
}

impl Contents {
    /// Adds chains whose zxids compare. A later backup may reach further back than an earlier one.
    fn add_history(&mut self, vault: &VaultDir, chains: &[Chain]) {
        for chain in chains {
            self.notes.extend(judgement::verdicts(vault, chain));
            self.faults
                .extend(vault.links(chain.tip()).err().map(|why| why.to_string()));
        }
        let (mut files, mut seen) = (Vec::new(), BTreeSet::new());
        for backup in chains.iter().flat_map(|it| &it.links) {
            for part in backup.files.iter().filter(|it| !it.name.ends_with("Epoch")) {
                if let Err(why) = judgement::check_file(vault, backup, part) {
                    self.faults.push(why.to_string());
                } else if seen.insert(&part.sha256) {
                    let first = part.records.as_ref().map(|it| it.first);
                    let first = first.unwrap_or(snapshot::zxid_of(&part.name));
                    files.push((first, vault.dir_of(&backup.id).join(&*part.name)));
                }
            }
        }
        files.sort_by_key(|(first, _)| *first);
        self.files.extend(files.into_iter().map(|(_, path)| path));
    }
}

/// Where a file begins in the server's log of that name. It is 0 unless the file belongs to an
/// increment, which holds only what was appended since its parent.
pub fn offset_in_log(file: &Path) -> u64 {
    let manifest = file.parent().and_then(|dir| manifest_file::read(dir).ok()?);
    let mut parts = manifest.iter().flat_map(|it| &it.files);
    let part = parts.find(|it| file.ends_with(&*it.name));
    // An edited manifest must not make an offset overflow.
    part.map_or(0, |it| it.from.min(u64::MAX / 4))
}

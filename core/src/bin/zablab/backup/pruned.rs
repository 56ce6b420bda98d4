//! The file in which a vault keeps what must outlast its pruned backups. Earlier releases ignore
//! it, and no backup can have its name.

use std::collections::BTreeSet;
use std::path::Path;

use serde::{Deserialize, Serialize};
use zablab_core::storage::backup::{BackupId, SourceFault};

use super::json_file::{self, Unreadable};

const FILE: &str = "_pruned.json";

#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pruned {
    /// The vault's highest epoch when it was last pruned.
    pub epoch: i64,
    /// Names are not used again, or a copy of the vault could mix two backups under one name.
    pub names: BTreeSet<BackupId>,
    /// The backups after which their directory went back. Those that showed it may be gone.
    pub went_back_after: BTreeSet<BackupId>,
}

impl Pruned {
    pub fn read(vault: &Path) -> Result<Self, String> {
        let found = json_file::read(vault, FILE).map(Option::unwrap_or_default);
        found.map_err(|why: Unreadable| why.with_advice(&vault.join(FILE)))
    }

    pub fn write(&self, vault: &Path) -> Result<(), SourceFault> {
        json_file::write_for_all_readers(vault, FILE, self)
    }
}

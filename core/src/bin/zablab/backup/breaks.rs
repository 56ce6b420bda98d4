//! The file that lists the breaks in a vault's history. It is apart from the catalog, because a
//! damaged catalog is replaced, and a break must not be forgotten with it.

use std::fmt;
use std::path::Path;

use serde::{Deserialize, Serialize};
use zablab_core::storage::backup::{BackupId, SourceFault};

use super::json_file::{self, Unreadable};

const FILE: &str = "_breaks.json";

#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Breaks {
    /// Oldest first.
    pub breaks: Vec<Break>,
}

/// A place at which the server's data did not go on from the earlier backups.
#[derive(Clone, Serialize, Deserialize)]
pub struct Break {
    /// The last backup of the earlier history.
    pub after: BackupId,
    /// The first backup of the new history. It may have been pruned.
    pub first: BackupId,
    pub why: String,
    /// Whether the operator has accepted it, or a restore explains it.
    pub is_accepted: bool,
}

impl Breaks {
    pub fn read(vault: &Path) -> Result<Self, String> {
        let found = json_file::read(vault, FILE).map(Option::unwrap_or_default);
        found.map_err(|why: Unreadable| why.with_advice(&vault.join(FILE)))
    }

    pub fn write(&self, vault: &Path) -> Result<(), SourceFault> {
        json_file::write_for_all_readers(vault, FILE, self)
    }

    pub fn accept_all(&mut self) {
        self.breaks.iter_mut().for_each(|it| it.is_accepted = true);
    }
}

impl fmt::Display for Break {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self {
            after, first, why, ..
        } = self;
        write!(f, "{first} does not continue {after}: {why}")
    }
}

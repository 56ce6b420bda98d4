//! Prints the result of `backup run`. Only warnings and the failure go to standard error, so cron
//! can discard the rest and mail what is left.

use serde::Serialize;
use zablab_core::storage::backup::BackupId;

use crate::output::{self, CliError};

#[derive(Default, Serialize)]
pub struct Report {
    /// Why the job failed, and what to do.
    pub why: Option<String>,
    pub taken: Vec<TakenBackup>,
    /// Why an increment was dropped in favour of a full backup.
    pub replaced: Option<String>,
    /// What the server reported before the copy.
    pub server_zxid: Option<String>,
    pub not_checked: Vec<&'static str>,
    pub removed: Vec<BackupId>,
    pub warnings: Vec<String>,
}

#[derive(Serialize)]
pub struct TakenBackup {
    pub id: BackupId,
    pub zxid: String,
    pub bytes: u64,
}

impl Report {
    pub fn print(&self, json: bool) -> Result<(), CliError> {
        self.warnings
            .iter()
            .for_each(|it| eprintln!("warning: {it}"));
        self.why.iter().for_each(|it| eprintln!("failed: {it}"));
        match json {
            true => output::print_json(self),
            false => output::print(&self.text()),
        }
    }

    fn text(&self) -> String {
        let mut lines = Vec::new();
        lines.extend(
            self.server_zxid
                .iter()
                .map(|it| format!("the server is at {it}")),
        );
        lines.extend(
            self.replaced
                .iter()
                .map(|it| format!("a new chain begins: {it}")),
        );
        for TakenBackup { id, zxid, bytes } in &self.taken {
            lines.push(format!("took {id}: {bytes} bytes, up to {zxid}"));
        }
        lines.extend(
            self.not_checked
                .iter()
                .map(|it| format!("not checked: {it}")),
        );
        match &self.removed[..] {
            [] => {}
            [one] => lines.push(format!("removed {one}")),
            all @ [first, .., last] => {
                lines.push(format!(
                    "removed {} backups, from {first} to {last}",
                    all.len()
                ));
            }
        }
        lines.into_iter().map(|it| it + "\n").collect()
    }
}

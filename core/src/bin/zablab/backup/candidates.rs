//! The backups that the operator can name when `restore` refuses to choose one.

use std::env;

use serde::Serialize;
use zablab_core::model::Zxid;
use zablab_core::storage::backup::{BackupId, Manifest, RestorePoint};

use super::chain::Chain;
use super::history::History;
use super::judgement;
use super::moments::described;
use super::vault::VaultDir;

#[derive(Serialize)]
pub struct Candidate<'a> {
    backup: &'a BackupId,
    /// Its last zxid, with the time.
    ends_at: String,
    lacks: Vec<String>,
    command: String,
}

/// The refused backup, the last good one before it, and the ends of the histories that the
/// operator has not given up yet.
pub fn instead_of<'a>(
    vault: &'a VaultDir,
    refused: &Chain<'a>,
    point: RestorePoint,
) -> Vec<Candidate<'a>> {
    let history = History::of(vault, refused.source());
    let is_good = |it: &&Manifest| {
        vault.position(&it.id) < refused.position
            && judgement::verdicts(vault, &Chain::to(vault, it)).is_empty()
    };
    let before_breaks = vault.open_breaks().rev();
    let mut backups = vec![refused.tip()];
    backups.extend(history.backups().find(is_good));
    backups.extend(before_breaks.filter_map(|it| vault.get(&it.after)));
    let chains = backups.into_iter().map(|it| Chain::to(vault, it));
    let may_have_point = |it: &Chain| match point {
        RestorePoint::End => true,
        RestorePoint::Zxid(zxid) => (it.first()..=it.last()).contains(&zxid),
        RestorePoint::BeforeTime(ms) => it.may_begin_before(ms),
    };
    let each = |chain: Chain<'a>| Candidate {
        backup: chain.id(),
        ends_at: described(&chain, chain.last()),
        lacks: lacks(vault, &chain, history.server_had()),
        command: command_with(chain.id()),
    };
    chains.filter(may_have_point).map(each).collect()
}

fn lacks(vault: &VaultDir, chain: &Chain, server_had: Option<Zxid>) -> Vec<String> {
    let mut all = judgement::verdicts(vault, chain);
    let mut breaks = vault.open_breaks();
    if let Some(found) = breaks.find(|it| it.after == *chain.id()) {
        all.push(format!(
            "it lacks what {} and later backups have",
            found.first
        ));
    } else if let Some(zxid) = server_had.filter(|it| *it > chain.last()) {
        all.push(format!("it lacks the server's writes up to {zxid:#x}"));
    }
    all
}

/// The present command with the name of a backup.
fn command_with(id: &str) -> String {
    let words = env::args_os().map(|it| it.to_string_lossy().into_owned());
    let words = Vec::from_iter(words.chain([id.to_owned()]));
    shlex::try_join(words.iter().map(String::as_str)).expect("an argument has no NUL")
}

impl Candidate<'_> {
    pub fn in_words(&self) -> String {
        let mut text = format!("{} ends at {}\n", self.backup, self.ends_at);
        text.extend(self.lacks.iter().map(|it| format!("  {it}\n")));
        text + &format!("  to restore it: {}\n", self.command)
    }
}

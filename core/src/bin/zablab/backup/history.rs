//! What the stored verdicts say about the backups of one data directory since its last break.

use zablab_core::model::Zxid;
use zablab_core::storage::backup::{BackupId, Manifest};

use super::breaks::Break;
use super::catalog::Entry;
use super::chain::Chain;
use super::fork;
use super::log_state::LogState;
use super::vault::VaultDir;
use super::verdict::{ServerVerdict, Verdict};

pub struct History<'a> {
    vault: &'a VaultDir,
    /// Newest first.
    entries: Vec<&'a Entry>,
    /// The backup with which it began, if that was after a break.
    first: Option<&'a BackupId>,
}

/// The position of the first backup after a break.
pub fn start_after(vault: &VaultDir, found: &Break) -> usize {
    let position = |id: &str| vault.entry(id).map(|_| vault.position(id));
    position(&found.first)
        .or(position(&found.after).map(|it| it + 1))
        .unwrap_or(0)
}

impl<'a> History<'a> {
    pub fn of(vault: &'a VaultDir, source: &str) -> Self {
        let is_own = |id: &str| vault.get(id).is_some_and(|it| it.source == source);
        let mut breaks = vault.breaks().iter();
        let last = breaks.rfind(|it| is_own(&it.first) || is_own(&it.after));
        let start = last.map_or(0, |it| start_after(vault, it));
        let own = vault.catalog().backups[start..].iter().rev();
        Self {
            vault,
            entries: Vec::from_iter(own.filter(|it| it.source.as_deref() == Some(source))),
            first: last.map(|it| &it.first),
        }
    }

    /// Newest first.
    fn verdicts(&self) -> impl Iterator<Item = &'a Verdict> {
        self.entries.iter().filter_map(|it| it.verdict.as_ref())
    }

    /// Newest first.
    pub fn backups(&self) -> impl Iterator<Item = &'a Manifest> {
        let found = self.entries.iter().filter_map(|it| self.vault.get(&it.id));
        found.filter(|it| it.is_whole())
    }

    /// The backup that the next one must continue. A backup that no job has judged serves only if
    /// there is no other, or one that was taken by hand after a wipe would hide the break.
    pub fn last_good(&self) -> Option<&'a Manifest> {
        let vault = self.vault;
        let is_judged_good = |it: &&Manifest| {
            vault.verdict(&it.id).is_some_and(Verdict::is_in_history) || Some(&it.id) == self.first
        };
        let looks_good = |it: &&Manifest| {
            let chain = Chain::to(vault, it);
            vault.verdict(&it.id).is_none()
                && fork::shows_history(vault, &chain)
                && !LogState::of(vault, &chain).lacks_writes()
        };
        (self.backups().find(is_judged_good)).or_else(|| self.backups().find(looks_good))
    }

    /// The last write that the server has confirmed. The start of an epoch is none: a follower
    /// may report a lower zxid after it.
    pub fn confirmed(&self) -> Option<Zxid> {
        let mut all = self.verdicts().filter_map(Verdict::confirmed);
        all.find(|it| !it.is_epoch_start())
    }

    /// The highest zxid that the server is known to have had, also if a job failed to copy it.
    pub fn server_had(&self) -> Option<Zxid> {
        let is_confirmed = |it: &&Entry| {
            it.verdict
                .as_ref()
                .is_some_and(|it| it.confirmed().is_some())
        };
        let since = self.entries.iter().position(is_confirmed);
        let entries = self
            .entries
            .iter()
            .take(since.map_or(usize::MAX, |at| at + 1));
        let reported = entries.filter_map(|it| Some(it.not_copied?.0));
        reported.chain(self.confirmed()).max()
    }

    /// Whether the server belongs to an ensemble, if its answers or the operator have said so.
    pub fn is_of_member(&self) -> Option<bool> {
        self.entries
            .iter()
            .find_map(|it| match it.verdict.as_ref()?.server {
                ServerVerdict::Confirmed { is_member, .. } => Some(is_member),
                ServerVerdict::Standalone if Some(&it.id) == self.first => Some(false),
                _ => None,
            })
    }

    /// The newest backup whose job did not miss the server's answer.
    pub fn last_answered(&self) -> Option<(&'a BackupId, &'a Verdict)> {
        let entries = self.entries.iter();
        let mut judged = entries.filter_map(|it| Some((&it.id, it.verdict.as_ref()?)));
        judged.find(|(_, it)| it.server != ServerVerdict::Unanswered)
    }

    /// The last node count that differed, with its zxid, unless a backup was confirmed since.
    pub fn other_count(&self) -> Option<(Zxid, ServerVerdict)> {
        let mut unconfirmed = self.verdicts().take_while(|it| it.confirmed().is_none());
        unconfirmed.find_map(|it| match it.server {
            ServerVerdict::OtherNodeCount { zxid, .. } => Some((zxid.0, it.server)),
            _ => None,
        })
    }
}

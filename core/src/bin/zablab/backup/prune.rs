//! `backup prune`: deletes the backups that [`Plan`] does not keep, and says why the others stay.

use serde::Serialize;
use zablab_core::storage::backup::{Manifest, SourceFault};

use super::chain::Chain;
use super::failures::{refused, words_at};
use super::pruned::Pruned;
use super::retention::{Keep, Plan, restore_failure};
use super::vault::{UnreadableBackup, VaultDir};
use super::{epoch, judgement, removal};
use crate::args::PruneOptions;
use crate::output::{self, CliError};

#[derive(Serialize)]
struct PruneJson<'a> {
    dry_run: bool,
    removed: Vec<&'a str>,
    bytes: u64,
    kept: Vec<KeptSet<'a>>,
    unreadable: &'a [UnreadableBackup],
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    doubts: &'a [String],
}

#[derive(Serialize)]
struct KeptSet<'a> {
    backups: Vec<&'a str>,
    verified: Option<bool>,
    why: &'a [String],
}

/// Returns false if a backup that should stay failed its verification, or the newest is in doubt.
pub fn prune(options: &PruneOptions) -> Result<bool, CliError> {
    // The vault is read first, so that no lock file is left in a directory that is no vault.
    let mut vault = VaultDir::read(options.vault.path())?;
    vault.refuse_if_empty()?;
    if !options.dry_run {
        vault = VaultDir::change(options.vault.path())?;
    }
    vault.pruned().map_err(|why| refused(why))?;
    vault.print_leftovers();
    let verify = |chain: &Chain| restore_failure(&vault, chain, options.progress);
    let mut plan = Plan::of(&vault, Keep::Newest(options.keep), &verify);
    plan.keep_contradicted(options.progress);
    if !options.dry_run {
        carry_out(&vault, &plan)?;
    }
    let doubts = Vec::from_iter(judgement::doubts(&vault).iter().map(ToString::to_string));
    tell(options, &vault, &plan, &plan.going(), &doubts)?;
    Ok(doubts.is_empty() && !plan.has_failed)
}

/// Deletes what the plan does not keep from a locked vault.
pub fn carry_out(vault: &VaultDir, plan: &Plan) -> Result<(), CliError> {
    let mut pruned = vault.pruned().map_err(|why| refused(why))?.clone();
    removal::finish(vault)?;
    let going = plan.going();
    // A comparison of trees is stored, so that each later job need not repeat it.
    if going.is_empty() && plan.went_back_after.is_subset(&pruned.went_back_after) {
        return Ok(());
    }
    pruned.epoch = epoch::highest(vault).0;
    pruned.names.extend(going.iter().map(|it| it.id.clone()));
    pruned
        .went_back_after
        .extend(plan.went_back_after.iter().cloned());
    delete(vault, &going, &pruned)
}

/// Saves `pruned` as early as possible. On a full disk, some backups must first make room for it.
fn delete(vault: &VaultDir, going: &[&Manifest], pruned: &Pruned) -> Result<(), CliError> {
    // An increment goes before its parent, so that every remaining chain is whole.
    let mut going = going.iter().rev();
    while let Err(fault) = pruned.write(vault.dir()) {
        match going.next().filter(|_| fault == SourceFault::Full) {
            Some(backup) => removal::remove(vault, &backup.id)?,
            None => return Err(words_at(vault.dir(), &fault)),
        }
    }
    going.try_for_each(|backup| removal::remove(vault, &backup.id))
}

fn tell(
    options: &PruneOptions,
    vault: &VaultDir,
    plan: &Plan,
    going: &[&Manifest],
    doubts: &[String],
) -> Result<(), CliError> {
    let bytes = going
        .iter()
        .map(|it| it.bytes())
        .fold(0, u64::saturating_add);
    if options.json {
        let kept = plan.sets.iter().filter(|set| !set.reasons.is_empty());
        let kept = kept.map(|set| KeptSet {
            backups: ids(&set.backups),
            verified: set.verified,
            why: &set.reasons,
        });
        return output::print_json(&PruneJson {
            dry_run: options.dry_run,
            removed: ids(going),
            bytes,
            kept: kept.collect(),
            unreadable: vault.unreadable(),
            doubts,
        });
    }
    let (kept, removed, freed) = match options.dry_run {
        true => ("would keep", "would remove", "would free"),
        false => ("kept", "removed", "freed"),
    };
    let mut text = String::new();
    for set in &plan.sets {
        text += &match set.reasons.is_empty() {
            true => format!("{removed} {}\n", set.name()),
            false => format!("{kept} {}: {}\n", set.name(), set.reasons.join("; ")),
        };
    }
    for UnreadableBackup { name, why } in vault.unreadable() {
        text += &format!("{kept} {name}: it cannot be read: {why}\n");
    }
    text += &format!("{freed} {bytes} bytes\n");
    text.extend(doubts.iter().map(|it| format!("failed: {it}\n")));
    output::print(&text)
}

fn ids<'a>(backups: &[&'a Manifest]) -> Vec<&'a str> {
    backups.iter().map(|it| &*it.id).collect()
}

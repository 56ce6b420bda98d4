//! `backup verify`: tries a restore in memory, and prints which zxids each backup can reach.

use serde::Serialize;
use zablab_core::model::Zxid;
use zablab_core::storage::backup::{BackupId, Manifest, RestorePoint, TrialResult, Warning};

use super::chain::{self, Chain};
use super::choose::choose;
use super::failures::refused;
use super::judgement::{self, Doubt};
use super::rebuild::{self, ChainRecovery};
use super::restore_report;
use super::vault::{UnreadableBackup, VaultDir};
use super::verdict::Fault;
use crate::args::VerifyOptions;
use crate::output::{self, CliError};

#[derive(Serialize)]
struct VerifiedBackup {
    id: BackupId,
    restorable: bool,
    first: Option<String>,
    last: Option<String>,
    digest: Option<String>,
    nodes: Option<usize>,
    txns: u64,
    why: Option<String>,
    warnings: Vec<String>,
    #[serde(skip)]
    is_inexact: bool,
}

#[derive(Serialize)]
struct JudgedAll {
    backups: Vec<VerifiedBackup>,
    /// Backups that are still being taken, and so are not verified.
    taking: Vec<BackupId>,
    /// Why a restore would not take the newest backup unless it is named.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    doubts: Vec<String>,
}

/// Verifies the named backup, or the one that a restore to `--until` would take, or else all except
/// one that is being taken right now. Returns true if each of them can be restored.
pub fn verify(options: &VerifyOptions) -> Result<bool, CliError> {
    let vault = VaultDir::read(&options.vault)?;
    let mut all = JudgedAll {
        backups: Vec::new(),
        taking: Vec::new(),
        doubts: Vec::new(),
    };
    let mut tell = |judged: VerifiedBackup| {
        if !options.json {
            output::print(&in_words(&judged))?;
        }
        all.backups.push(judged);
        Ok::<(), CliError>(())
    };
    if let Some(zxid) = options.until {
        tell(judged_at(&vault, zxid, options)?)?;
    } else if let Some(id) = &options.id {
        let backup = vault.known(id)?;
        if let Some(why) = vault.too_long(backup) {
            return Err(refused(&why));
        }
        tell(judged(&vault, backup, options))?;
    } else {
        vault.refuse_if_empty()?;
        vault.print_leftovers();
        for backup in vault.backups().filter(|backup| !vault.is_busy(backup)) {
            tell(judged(&vault, backup, options))?;
        }
        for UnreadableBackup { name, why } in vault.unreadable() {
            tell(VerifiedBackup::refused(
                name.as_str().into(),
                format!("it cannot be read: {why}"),
            ))?;
        }
        for backup in vault.backups().filter(|backup| vault.is_busy(backup)) {
            all.taking.push(backup.id.clone());
        }
        let mut doubts = judgement::doubts(&vault);
        for mut chains in chain::by_source(&chain::all(&vault)) {
            let is_inexact =
                |id: &&BackupId| all.backups.iter().any(|it| it.id == **id && it.is_inexact);
            doubts.extend(
                chains
                    .pop()
                    .map(|it| it.id())
                    .filter(is_inexact)
                    .map(Doubt::Inexact),
            );
        }
        all.doubts = doubts.iter().map(ToString::to_string).collect();
    }
    if options.json {
        output::print_json(&all)?;
    } else {
        let taking = all.taking.iter().map(|id| format!("{id}: being taken\n"));
        output::print(&taking.collect::<String>())?;
        let failed = all.backups.iter().filter(|it| !it.restorable);
        let failed: Vec<&str> = failed.map(|it| &*it.id).collect();
        if !failed.is_empty() && all.backups.len() > 1 {
            output::print(&format!("failed: {}\n", failed.join(", ")))?;
        }
        for doubt in &all.doubts {
            output::print(&format!("failed: {doubt}\n"))?;
        }
    }
    Ok(all.doubts.is_empty() && all.backups.iter().all(|judged| judged.restorable))
}

/// The verdict is that of a restore. A trial of the whole chain adds its range of points.
fn judged_at(
    vault: &VaultDir,
    zxid: Zxid,
    options: &VerifyOptions,
) -> Result<VerifiedBackup, CliError> {
    let (chains, point) = (chain::all(vault), RestorePoint::Zxid(zxid));
    let choice = choose(vault, &chains, options.id.as_ref(), point, options.progress)?;
    let mut warnings = restore_report::warnings(vault, &chains, &choice, point);
    // The tree is freed before the next one is built.
    let reached = choice
        .data
        .map(|it| (format!("{:#x}", it.db.last_zxid), it.db.tree.len()));
    let mut judged = judged(vault, choice.chain.tip(), options);
    warnings.retain(|it| !judged.warnings.contains(it));
    judged.warnings.extend(warnings);
    if let (Ok((zxid, nodes)), Some(why)) = (&reached, &judged.why) {
        judged
            .warnings
            .push(format!("Its end cannot be restored. {why}"));
        judged.first.get_or_insert(zxid.clone());
        (judged.last, judged.nodes, judged.digest) = (Some(zxid.clone()), Some(*nodes), None);
    }
    (judged.restorable, judged.why) = (reached.is_ok(), reached.err());
    Ok(judged)
}

fn judged(vault: &VaultDir, backup: &Manifest, options: &VerifyOptions) -> VerifiedBackup {
    let (id, chain) = (backup.id.clone(), Chain::to(vault, backup));
    let trial = match ChainRecovery::of(vault, &chain, options.progress) {
        Ok(trial) => trial,
        Err(why) => return VerifiedBackup::refused(id, why.to_string()),
    };
    let (mut verdict, files) = (trial.verdict.clone(), trial.files.clone());
    // Each tree is freed before the next one is built.
    let end = trial.end(vault, &chain).map(|it| it.warning);
    let at = |zxid| rebuild::until(&files, &chain, zxid).map(|it| it.warning);
    let Ok(range) = &mut verdict.restorable else {
        return VerifiedBackup::of(id, &verdict);
    };
    // The trial trusts only the end if the snapshot has no digest, but the log may show more.
    let lacks_digest = |it: &Warning| matches!(it, Warning::NoDigest { .. });
    if verdict.warnings.iter().any(lacks_digest) && at(chain.first()).is_ok() {
        range.first = chain.first();
        verdict.warnings.retain(|it| !lacks_digest(it));
    }
    let mut judged = VerifiedBackup::of(id, &verdict);
    judged.warnings.extend(judgement::verdicts(vault, &chain));
    match end {
        Ok(warning) => {
            judged.is_inexact = warning.is_some();
            judged.warnings.extend(warning);
        }
        Err(why) => judged.why = Some(why.to_string()),
    }
    if let Some(doubt @ Doubt::Faulty(_, Fault::WrongData(_))) =
        judgement::wrong_data(vault, &chain, chain.last())
    {
        let why = doubt.to_string();
        judged.warnings.retain(|it| *it != why);
        judged.why.get_or_insert(why);
    }
    judged.restorable = judged.why.is_none();
    judged
}

impl VerifiedBackup {
    /// The result for a backup that cannot be read, or is too large for a trial restore in memory.
    fn refused(id: BackupId, why: String) -> Self {
        Self {
            id,
            restorable: false,
            first: None,
            last: None,
            digest: None,
            nodes: None,
            txns: 0,
            why: Some(why),
            warnings: Vec::new(),
            is_inexact: false,
        }
    }

    fn of(id: BackupId, verdict: &TrialResult) -> Self {
        let range = verdict.restorable.as_ref().ok();
        let why = verdict.restorable.as_ref().err().map(ToString::to_string);
        Self {
            id,
            restorable: why.is_none(),
            first: range.map(|range| format!("{:#x}", range.first.0)),
            last: range.map(|range| format!("{:#x}", range.last.0)),
            digest: range.map(|range| range.digest.to_string()),
            nodes: range.map(|range| range.nodes),
            txns: verdict.txns,
            is_inexact: false,
            why,
            warnings: verdict.warnings.iter().map(ToString::to_string).collect(),
        }
    }
}

fn in_words(judged: &VerifiedBackup) -> String {
    let text = |text: &Option<String>| text.clone().unwrap_or_default();
    let mut words = match &judged.why {
        Some(why) => format!("{}: cannot be restored: {why}\n", judged.id),
        None => format!(
            "{}: can be restored to {}..{}, {} nodes\n",
            judged.id,
            text(&judged.first),
            text(&judged.last),
            judged.nodes.unwrap_or_default()
        ),
    };
    for warning in &judged.warnings {
        words.push_str(&format!("  warning: {warning}\n"));
    }
    words
}

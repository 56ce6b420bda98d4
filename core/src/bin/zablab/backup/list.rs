//! `backup list`: prints the backups and what they cover. It reads only the manifests, and the
//! lengths of the files.

use std::collections::BTreeSet;

use serde::Serialize;
use zablab_core::model::Zxid;
use zablab_core::storage::backup::{BackupId, Manifest, ManifestState};

use super::chain::{self, Chain};
use super::moments::{described, utc};
use super::vault::{UnreadableBackup, VaultDir};
use super::verdict::Verdict;
use super::{fork, judgement};
use crate::args::ListOptions;
use crate::output::{self, CliError};

#[derive(Default, Serialize)]
struct Listing<'a> {
    backups: Vec<&'a Manifest>,
    unreadable: &'a [UnreadableBackup],
    chains: Vec<ListedChain<'a>>,
    gaps: Vec<Gap<'a>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<String>,
    #[serde(skip)]
    text: String,
}

#[derive(Serialize)]
struct ListedChain<'a> {
    source: &'a str,
    backups: Vec<&'a BackupId>,
    first: Option<Point<'a>>,
    last: Option<Point<'a>>,
    /// Why the chain has no points.
    why: Option<String>,
}

/// No backup restores what happened between these two points.
#[derive(Serialize)]
struct Gap<'a> {
    source: &'a str,
    after: Point<'a>,
    before: Point<'a>,
    went_back: bool,
}

/// A zxid with bounds for its time. They are equal if a manifest names the transaction.
#[derive(Serialize)]
struct Point<'a> {
    backup: &'a BackupId,
    zxid: String,
    earliest_ms: Option<i64>,
    latest_ms: i64,
}

impl<'a> Point<'a> {
    fn of(chain: &Chain<'a>, zxid: Zxid) -> Self {
        Self {
            backup: chain.id(),
            zxid: format!("{zxid:#x}"),
            earliest_ms: chain.earliest_ms(zxid),
            latest_ms: chain.latest_ms(zxid),
        }
    }
}

/// It only describes the vault, so it always returns true.
pub fn list(options: &ListOptions) -> Result<bool, CliError> {
    let vault = VaultDir::read(options.vault.path())?;
    vault.print_leftovers();
    let mut listing = Listing {
        backups: vault.backups().collect(),
        unreadable: vault.unreadable(),
        text: vault.backups().map(|it| row(&vault, it)).collect(),
        ..Listing::default()
    };
    for UnreadableBackup { name, why } in vault.unreadable() {
        listing.text += &format!("{name:<12} not readable: {why}\n");
    }
    for chains in chain::by_source(&chain::all(&vault)) {
        for chain in &chains {
            let lost = judgement::lost_file(&vault, chain);
            let lost = lost.map(|why| format!("{} cannot be restored: {why}", chain.id()));
            listing.warnings.extend(lost);
            listing.warnings.extend(judgement::verdicts(&vault, chain));
        }
        listing.add_source(&vault, chains);
    }
    let doubts = judgement::doubts(&vault);
    listing
        .warnings
        .extend(doubts.iter().map(ToString::to_string));
    let mut seen = BTreeSet::new();
    listing.warnings.retain(|it| seen.insert(it.clone()));
    for warning in &listing.warnings {
        listing.text += &format!("warning: {warning}\n");
    }
    match options.json {
        true => output::print_json(&listing)?,
        false => output::print(&listing.text)?,
    }
    Ok(true)
}

/// Says where the backups of a directory do not form one history.
pub fn holes(vault: &VaultDir) -> Vec<String> {
    let mut listing = Listing::default();
    for chains in chain::by_source(&chain::all(vault)) {
        listing.add_source(vault, chains);
    }
    let gaps = listing.gaps.iter().map(
        |Gap {
             after,
             before,
             went_back,
             ..
         }| match went_back {
            true => format!("the directory went back after {}", after.backup),
            false => format!(
                "writes between {} and {} may be missing",
                after.zxid, before.zxid
            ),
        },
    );
    gaps.collect()
}

impl<'a> Listing<'a> {
    fn add_source(&mut self, vault: &VaultDir, chains: Vec<Chain<'a>>) {
        self.text += &format!(
            "\nrestore points of {}, not verified:\n",
            chains[0].source()
        );
        let (usable, broken): (Vec<_>, Vec<_>) =
            chains.into_iter().partition(|it| defect(it).is_none());
        let mut begin = 0;
        for (at, pair) in usable.windows(2).enumerate() {
            if let Some(how) = fork::went_back(vault, &pair[0], &pair[1]) {
                self.add_history(&usable[begin..=at]);
                self.add_gap(&pair[0], &pair[1], Some(how));
                begin = at + 1;
            }
        }
        self.add_history(&usable[begin..]);
        broken.iter().for_each(|chain| self.add_chain(chain));
    }

    /// Adds chains between which the directory did not go back, so that their zxids compare.
    fn add_history(&mut self, chains: &[Chain<'a>]) {
        let mut chains: Vec<&Chain> = chains.iter().collect();
        chains.sort_by_key(|it| it.first());
        let mut furthest: Option<&Chain> = None;
        for chain in chains {
            if let Some(before) = furthest.filter(|it| it.last().next() < chain.first()) {
                self.add_gap(before, chain, None);
            }
            self.add_chain(chain);
            furthest = furthest
                .filter(|it| it.last() > chain.last())
                .or(Some(chain));
        }
    }

    fn add_chain(&mut self, chain: &Chain<'a>) {
        let (why, first, last) = (defect(chain), chain.first(), chain.last());
        let name = match chain.links.len() {
            1 => chain.id().to_string(),
            _ => format!("{}..{}", chain.root().id, chain.id()),
        };
        let points = match &why {
            Some(why) => format!("none, because {why}"),
            None if first == last => described(chain, last),
            None => format!("{} to {}", described(chain, first), described(chain, last)),
        };
        self.text += &format!("  {name:<20} {points}\n");
        self.chains.push(ListedChain {
            source: chain.source(),
            backups: chain.links.iter().map(|it| &it.id).collect(),
            first: why.is_none().then(|| Point::of(chain, first)),
            last: why.is_none().then(|| Point::of(chain, last)),
            why,
        });
    }

    fn add_gap(&mut self, older: &Chain<'a>, newer: &Chain<'a>, went_back: Option<String>) {
        let (after, before) = (older.last(), newer.first());
        self.gaps.push(Gap {
            source: older.source(),
            after: Point::of(older, after),
            before: Point::of(newer, before),
            went_back: went_back.is_some(),
        });
        let what = went_back.unwrap_or(format!("no point between {after:#x} and {before:#x}"));
        self.text += &format!("  {:<20} {what}\n", "(gap)");
    }
}

fn defect(chain: &Chain) -> Option<String> {
    if let Some(parent) = &chain.root().parent {
        return Some(format!("{parent} is missing"));
    }
    (chain.first() > chain.last()).then(|| "the log ends before the snapshot does".to_owned())
}

fn row(vault: &VaultDir, backup: &Manifest) -> String {
    let parent = backup.parent.as_ref();
    let kind = parent.map_or("full".to_owned(), |parent| format!("after {parent}"));
    let state = match &backup.state {
        ManifestState::Whole => match vault.verdict(&backup.id).and_then(Verdict::in_words) {
            Some(verdict) => format!("whole, but {verdict}"),
            None => "whole".to_owned(),
        },
        ManifestState::Taking { .. } if vault.is_busy(backup) => "being taken".to_owned(),
        ManifestState::Taking { done, all } => format!("interrupted at {done} of {all} bytes"),
        ManifestState::Broken(why) => format!("given up. {why}"),
    };
    let log = backup.log();
    let log = log.map_or("-".to_owned(), |log| {
        format!("{:#x}..{:#x}", log.first, log.last)
    });
    let (id, bytes, taken) = (&backup.id, backup.bytes(), utc(backup.taken_ms));
    format!("{id:<12} {kind:<20} {log:<28} {bytes:>12} bytes  {taken}  {state}\n")
}

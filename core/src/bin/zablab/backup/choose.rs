//! Finds the chain for a restore, or for `verify --until`. If no backup is named, the manifests give
//! the candidates, which are loaded one at a time, newest first, until one restores the point.

use zablab_core::model::Zxid;
use zablab_core::storage::backup::{NotThere, RestorePoint};

use super::chain::{self, Chain, Presence, Write};
use super::failures::refused;
use super::fork::Fork;
use super::judgement::{self, Doubt};
use super::moments::{described, utc};
use super::rebuild::{self, Rebuilt, Refusal};
use super::typo;
use super::vault::VaultDir;
use crate::output::CliError;

pub struct Choice<'a> {
    /// The chain that gave the data, or that came closest.
    pub chain: Chain<'a>,
    pub data: Result<Rebuilt, String>,
    /// The other chains that should have given the point, each with the reason why it did not.
    pub passed_over: Vec<(Chain<'a>, Refusal)>,
    /// Whether the chain was refused only because it was not named.
    pub needs_name: bool,
}

/// `chains` are all chains of the vault.
pub fn choose<'a>(
    vault: &'a VaultDir,
    chains: &[Chain<'a>],
    named: Option<&String>,
    point: RestorePoint,
    progress: bool,
) -> Result<Choice<'a>, CliError> {
    let search = Search {
        vault,
        point,
        progress,
        failed: Vec::new(),
    };
    let mut choice = match named {
        Some(id) => search.only(Chain::to(vault, vault.known(id)?))?,
        None => search.among(chains)?,
    };
    if named.is_none()
        && let Some(why) = doubt(vault, chains, &choice, point)
    {
        choice.data = Err(name_it(&why, &choice.chain));
        choice.needs_name = true;
    }
    if let (Err(why), RestorePoint::Zxid(zxid)) = (&mut choice.data, point)
        && let Some(meant) = typo::meant(zxid, chains)
    {
        *why += &format!(" Did you mean {meant:#x}?");
    }
    Ok(choice)
}

fn name_it(why: &Doubt, chain: &Chain) -> String {
    format!("{why}. To restore {} as it is, name it.", chain.id())
}

/// Why the loaded data may not be what was asked for. A zxid is exact in any backup, and so is a
/// time that a later write follows. Any other point relies on the backup being complete.
fn doubt<'a>(
    vault: &'a VaultDir,
    chains: &[Chain],
    choice: &Choice<'a>,
    point: RestorePoint,
) -> Option<Doubt<'a>> {
    let (chain, data, newest) = (&choice.chain, choice.data.as_ref().ok()?, chains.last()?);
    let doubt = match point {
        RestorePoint::Zxid(_) => None,
        RestorePoint::BeforeTime(ms) if chain.reaches(ms) => None,
        _ if chain.id() == newest.id() => judgement::doubt_about(vault, chain),
        _ => judgement::doubt_about_end(vault, chain),
    };
    doubt
        .or_else(|| judgement::open_break(vault, chain))
        .or(data.warning.as_ref().map(|_| Doubt::Inexact(chain.id())))
}

struct Search<'a> {
    vault: &'a VaultDir,
    point: RestorePoint,
    progress: bool,
    failed: Vec<(Chain<'a>, Refusal)>,
}

impl<'a> Search<'a> {
    /// Tries this chain and no other.
    fn only(self, chain: Chain<'a>) -> Result<Choice<'a>, CliError> {
        let failure = match rebuild::at(self.vault, &chain, self.point, self.progress) {
            Ok(data) => return Ok(self.choice(chain, Ok(data))),
            Err(why) => (chain, why),
        };
        self.give_up(failure)
    }

    /// Fails if the choice would be a guess.
    fn among(self, chains: &[Chain<'a>]) -> Result<Choice<'a>, CliError> {
        let newest = chains.last();
        let newest = newest.ok_or_else(|| {
            let unreadable = self.vault.unreadable().last().map(|it| format!("; {it}"));
            refused(&format!(
                "this vault has no whole backup{}",
                unreadable.unwrap_or_default()
            ))
        })?;
        one_source(chains, self.point)?;
        let candidates = candidates(chains, self.point);
        one_history(&candidates, self.point)?;
        match self.point {
            // An older chain has another end, so it is no substitute for a damaged one.
            RestorePoint::End => self.only(newest.clone()),
            RestorePoint::Zxid(zxid) => self.until(chains, &candidates, zxid),
            RestorePoint::BeforeTime(ms) => self.before(chains, &candidates, ms),
        }
    }

    fn until(
        mut self,
        chains: &[Chain<'a>],
        candidates: &[&Chain<'a>],
        zxid: Zxid,
    ) -> Result<Choice<'a>, CliError> {
        // A zxid that no transaction has stands for the last one before it. But a chain may lack
        // it because the directory went back, and then an older chain has it.
        let mut lower: Option<(Chain, Rebuilt)> = None;
        let mut unknown_epoch = None;
        for chain in candidates {
            let is_same_history = |(newer, data): &(Chain, Rebuilt)| {
                chain.presence(zxid) != Presence::Held
                    && newer.presence(chain.last()) == Presence::Held
                    && chain.first() <= data.db.last_zxid
            };
            if lower.as_ref().is_some_and(is_same_history) {
                continue;
            }
            match self.load(chain, zxid) {
                Ok((chain, data)) if data.db.last_zxid == zxid => {
                    self.check_snapshot(candidates, &chain, &data)?;
                    return Ok(self.choice(chain, Ok(data)));
                }
                Ok(found) => lower = lower.or(Some(found)),
                Err(it @ (_, Refusal::NoSuchEpoch { .. })) => {
                    unknown_epoch = unknown_epoch.or(Some(it))
                }
                Err(failure) => self.failed.push(failure),
            }
        }
        if let Some(failure) = self.failed.pop() {
            return self.give_up(failure);
        }
        if let Some((chain, data)) = lower {
            return Ok(self.choice(chain, Ok(data)));
        }
        if let Some(failure) = unknown_epoch {
            return self.give_up(failure);
        }
        let earlier = chains.iter().filter(|it| it.last() < zxid);
        let later = chains.iter().filter(|it| it.first() > zxid);
        let later = later.min_by_key(|it| it.first());
        let Some(earlier) = earlier.max_by_key(|it| it.last()) else {
            return Ok(self.too_early(later.unwrap_or(&chains[0])));
        };
        let last = earlier.last();
        let gap = later.map_or(String::new(), |it| {
            let (id, first) = (&it.root().id, it.first());
            format!(" {id} begins at {first:#x}, and no backup in this vault covers the gap.")
        });
        let why = format!("{}{gap}", NotThere::Behind { last });
        Ok(self.choice(earlier.clone(), Err(why)))
    }

    /// After a directory went back, a snapshot without a log may be a restored point of the older
    /// history, or a new history that has reached the same zxid. Only the data can tell.
    fn check_snapshot(
        &self,
        candidates: &[&Chain],
        chain: &Chain,
        data: &Rebuilt,
    ) -> Result<(), CliError> {
        let mut older = candidates.iter().filter(|it| it.position < chain.position);
        if data.last_ms.is_none()
            && let Some(older) = older.find(|it| Fork::between(it, chain).is_some())
            && let Ok(Rebuilt { db, .. }) = rebuild::at(self.vault, older, self.point, false)
            && db.last_zxid == data.db.last_zxid
            && db.tree.digest() != data.db.tree.digest()
        {
            return Err(conflict(&[chain, older]));
        }
        Ok(())
    }

    fn before(
        mut self,
        chains: &[Chain<'a>],
        candidates: &[&Chain<'a>],
        ms: i64,
    ) -> Result<Choice<'a>, CliError> {
        // The first points that turned out to be later than the time.
        let mut too_late = Vec::new();
        for &chain in candidates {
            if chain.reaches(ms) && too_late.contains(&chain.first()) {
                continue;
            }
            if !chain.reaches(ms) && self.is_too_short(chains, chain, ms) {
                let (id, end) = (chain.id(), described(chain, chain.last()));
                let why = format!(
                    "It ends at {end}, and no backup covers the time from then to {}. Try the \
                     vault of another member or, to restore that end, name {id}.",
                    utc(ms)
                );
                return Ok(self.choice(chain.clone(), Err(why)));
            }
            match self.load(chain, chain.last_needed_before(ms)) {
                Ok((chain, data)) => return Ok(self.choice(chain, Ok(data))),
                Err((_, Refusal::TooEarly { first, .. })) => too_late.push(first),
                Err(failure) => self.failed.push(failure),
            }
        }
        if let Some(failure) = self.failed.pop() {
            return self.give_up(failure);
        }
        let oldest = chains
            .iter()
            .min_by_key(|it| self.vault.position(&it.root().id));
        Ok(self.too_early(oldest.unwrap_or(&chains[0])))
    }

    /// Whether a chain that ends before a time may lack writes of then, although the vault goes on
    /// after it. Beyond the newest backup nothing is known, so there a restore only warns.
    fn is_too_short(&self, chains: &[Chain], chain: &Chain, ms: i64) -> bool {
        let (last, last_ms) = (chain.last(), chain.latest_ms(chain.last()));
        let is_missing = |it: Write| it.ms < ms && (it.zxid > last || it.ms > last_ms);
        let mut newer = chains.iter().skip_while(|it| it.id() != chain.id()).skip(1);
        let mut failed = self.failed.iter().map(|(it, _)| it);
        if failed.any(|it| it.last_needed_before(ms) != last)
            || newer.clone().flat_map(Chain::writes).any(is_missing)
        {
            return true;
        }
        let Some(next) = newer.find(|it| it.last() != last) else {
            return false;
        };
        if next.first() == last || next.time_of(last.next()).is_some() {
            return false;
        }
        // The first log of a full backup is older than its snapshot, and may cover the time.
        if next.writes().any(|it| it.ms < ms)
            && let Err(Refusal::TooEarly {
                around: [Some(before), after],
                ..
            }) = rebuild::at(self.vault, next, self.point, false)
        {
            // A log that jumps past the snapshot lacks the writes that came by SNAP.
            let is_next = |it: Write| it.zxid.follows(last) && it.zxid <= next.first();
            return before.zxid != last || !after.is_some_and(is_next);
        }
        chain.tip().started_ms < ms
    }

    /// If the chain is damaged, this tries it without the increments that the point does not need.
    fn load(
        &mut self,
        chain: &Chain<'a>,
        needed: Zxid,
    ) -> Result<(Chain<'a>, Rebuilt), (Chain<'a>, Refusal)> {
        let at = |chain: Chain<'a>| {
            let data = rebuild::at(self.vault, &chain, self.point, self.progress);
            let data = data.map_err(|why| (chain.clone(), why))?;
            match judgement::wrong_data(self.vault, &chain, data.db.last_zxid) {
                Some(why) => Err((chain.clone(), Refusal::Verdict(name_it(&why, &chain)))),
                None => Ok((chain, data)),
            }
        };
        match (at(chain.clone()), chain.shortened(self.vault, needed)) {
            (Err(failure @ (_, Refusal::Damaged(_) | Refusal::TooLarge(_))), Some(shorter)) => {
                let found = at(shorter)?;
                self.failed.push(failure);
                Ok(found)
            }
            (result, _) => result,
        }
    }

    fn too_early(self, oldest: &Chain<'a>) -> Choice<'a> {
        let why = format!(
            "The earliest point is {}. If the server still has older files, `backup full \
             --oldest-snapshot` reaches further back.",
            described(oldest, oldest.first())
        );
        self.choice(oldest.clone(), Err(why))
    }

    fn give_up(self, (chain, why): (Chain<'a>, Refusal)) -> Result<Choice<'a>, CliError> {
        match why {
            Refusal::TooLarge(why) => Err(refused(&why)),
            why => Ok(Choice {
                needs_name: matches!(why, Refusal::Verdict(_)),
                ..self.choice(chain, Err(why.to_string()))
            }),
        }
    }

    fn choice(self, chain: Chain<'a>, data: Result<Rebuilt, String>) -> Choice<'a> {
        Choice {
            chain,
            data,
            passed_over: self.failed,
            needs_name: false,
        }
    }
}

/// The chains that may restore the point, newest first.
fn candidates<'a, 'b>(chains: &'b [Chain<'a>], point: RestorePoint) -> Vec<&'b Chain<'a>> {
    let all = chains.iter().rev();
    match point {
        RestorePoint::End => all.take(1).collect(),
        RestorePoint::BeforeTime(ms) => all.filter(|it| it.may_begin_before(ms)).collect(),
        RestorePoint::Zxid(zxid) => {
            let around = all.filter(|it| (it.first()..=it.last()).contains(&zxid));
            let (skipping, others): (Vec<_>, Vec<_>) =
                around.partition(|it| matches!(it.presence(zxid), Presence::SkippedAfter(_)));
            if others.is_empty() { skipping } else { others }
        }
    }
}

/// Nothing in a backup says to which ensemble it belongs, so directories are never mixed.
fn one_source(chains: &[Chain], point: RestorePoint) -> Result<(), CliError> {
    let sources = chain::by_source(chains);
    if sources.len() == 1 {
        return Ok(());
    }
    let each = sources.iter().map(|chains| {
        let source = chains[0].source();
        match candidates(chains, point).first() {
            Some(it) => format!("{} of {source}, taken {}", it.id(), utc(it.tip().taken_ms)),
            None => format!("none of {source}"),
        }
    });
    let each = each.collect::<Vec<_>>().join("; ");
    let which = if point == RestorePoint::End {
        ""
    } else {
        " for that point"
    };
    Err(refused(&format!(
        "which backup? The newest{which} are {each}"
    )))
}

fn one_history(candidates: &[&Chain], point: RestorePoint) -> Result<(), CliError> {
    let differ = |older: &Chain, newer: &Chain| {
        Fork::between(older, newer).is_some_and(|fork| match point {
            RestorePoint::End => false,
            RestorePoint::Zxid(zxid) => fork.is_ambiguous_at(zxid),
            RestorePoint::BeforeTime(ms) => fork.is_ambiguous_before(ms),
        })
    };
    // The newest chain of each history stands for it.
    let mut histories: Vec<&Chain> = Vec::new();
    for chain in candidates {
        if histories.iter().all(|newer| differ(chain, newer)) {
            histories.push(chain);
        }
    }
    if histories.len() < 2 {
        return Ok(());
    }
    Err(conflict(&histories))
}

fn conflict(newest_first: &[&Chain]) -> CliError {
    let each = newest_first.iter().rev();
    let each = each.map(|it| format!("{}, taken {}", it.id(), utc(it.tip().taken_ms)));
    refused(&format!(
        "which backup? The directory went back, so these have conflicting histories at that \
         point: {}. Name one of them",
        each.collect::<Vec<_>>().join("; ")
    ))
}

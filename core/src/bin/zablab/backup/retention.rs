//! Decides what `backup prune` and `backup run` keep. A full backup and all its increments form a
//! set, which stays or goes as a whole.

use std::collections::{BTreeMap, BTreeSet};

use zablab_core::storage::backup::{BackupId, Manifest, RestorePoint};

use super::chain::{self, Chain};
use super::continuity::{self, ByLog, Outline};
use super::fork::{self, Fork};
use super::judgement::{self, Doubt};
use super::log_state::LogState;
use super::rebuild::{self, Refusal};
use super::vault::VaultDir;
use super::verdict::{HistoryVerdict, Verdict};
use super::{history, removal};
use crate::server_files::data_dir::holds;

pub const DAY_MS: i64 = 86_400_000;

#[derive(Clone, Copy)]
pub enum Keep<'a> {
    /// This many good sets of each data directory.
    Newest(usize),
    /// What restores the last days of one data directory, and at least `newest` good sets of it.
    /// The backups of other directories all stay.
    Days {
        source: &'a str,
        days: u32,
        newest: usize,
        now_ms: i64,
    },
}

/// Says why a chain does not count as good, if it does not.
pub type Verify<'a> = &'a dyn Fn(&Chain) -> Option<String>;

/// Tries a restore of a chain in memory, and says why it fails or is not exact.
pub fn restore_failure(vault: &VaultDir, chain: &Chain, progress: bool) -> Option<String> {
    match rebuild::at(vault, chain, RestorePoint::End, progress) {
        Ok(end) => end.warning.map(|why| format!("not counted: {why}")),
        Err(Refusal::TooLarge(why)) => Some(format!("not counted: {why}")),
        Err(why) => Some(format!("broken, so not counted: {why}")),
    }
}

/// The age of each whole backup of a directory. The time between two backups counts as a day at
/// most, so that neither an outage of the job nor a jump of the clock expires the history.
pub fn ages_ms<'a>(vault: &'a VaultDir, source: &str, now_ms: i64) -> BTreeMap<&'a str, i64> {
    let own = vault
        .backups()
        .filter(|it| it.source == source && it.is_whole());
    let (mut later_ms, mut age) = (now_ms, 0);
    let aged = own.rev().map(|backup| {
        age += later_ms.saturating_sub(backup.taken_ms).clamp(0, DAY_MS);
        later_ms = backup.taken_ms;
        (&*backup.id, age)
    });
    aged.collect()
}

pub struct BackupSet<'a> {
    /// Each backup comes after its parent.
    pub backups: Vec<&'a Manifest>,
    /// Why the set stays. Without a reason, it goes.
    pub reasons: Vec<String>,
    /// Whether all its chains can be restored, once that has been tried.
    pub verified: Option<bool>,
    chains: Vec<Chain<'a>>,
}

impl BackupSet<'_> {
    pub fn name(&self) -> String {
        let names = self.backups.iter().map(|it| match it.is_whole() {
            true => it.id.to_string(),
            false => format!("{} (incomplete)", it.id),
        });
        match &names.collect::<Vec<_>>()[..] {
            [root, .., last] if self.backups.len() > 4 => {
                format!(
                    "{root} and {} increments up to {last}",
                    self.backups.len() - 1
                )
            }
            few => few.join(", "),
        }
    }

    /// Whether the server wrote nothing from this full backup until that of `newer`.
    fn is_repeated_by(&self, newer: &Self) -> bool {
        let (zxid, newer) = (newer.backups[0].zxid(), &newer.chains[0]);
        let is_same = |it: &Chain| it.last() == zxid && Fork::between(it, newer).is_none();
        self.backups[0].zxid() == zxid && self.chains.iter().all(is_same)
    }
}

pub struct Plan<'a> {
    /// Oldest first.
    pub sets: Vec<BackupSet<'a>>,
    pub went_back_after: BTreeSet<BackupId>,
    /// Whether a set failed that should have been among the newest good ones.
    pub has_failed: bool,
    /// For each directory that is pruned, the chains that show its history.
    histories: Vec<Vec<Chain<'a>>>,
    /// The position in `sets` for each backup.
    set_of: BTreeMap<&'a str, usize>,
    vault: &'a VaultDir,
    verify: Verify<'a>,
}

impl<'a> Plan<'a> {
    pub fn of(vault: &'a VaultDir, keep: Keep, verify: Verify<'a>) -> Self {
        let mut plan = Self {
            sets: sets(vault),
            went_back_after: BTreeSet::new(),
            has_failed: false,
            histories: Vec::new(),
            set_of: BTreeMap::new(),
            vault,
            verify,
        };
        for (at, set) in plan.sets.iter().enumerate() {
            plan.set_of
                .extend(set.backups.iter().map(|it| (&*it.id, at)));
        }
        let mut chains = chain::all(vault);
        // Backups whose parents form a circle are in no set, and so they stay.
        chains.retain(|it| plan.set_of.contains_key(&**it.id()));
        for chain in &chains {
            plan.sets[plan.set_of[&**chain.id()]]
                .chains
                .push(chain.clone());
        }
        match keep {
            Keep::Newest(wanted) => {
                for source in BTreeSet::from_iter(vault.backups().map(|it| &it.source)) {
                    plan.keep_newest(&chains, source, wanted);
                }
            }
            Keep::Days {
                source,
                days,
                newest,
                now_ms,
            } => {
                plan.keep_newest(&chains, source, newest);
                plan.keep_days(&ages_ms(vault, source, now_ms), days);
                plan.keep_all_but(source);
                chains.retain(|it| it.source() == source);
            }
        }
        plan.has_failed = plan.sets.iter().any(|it| it.verified == Some(false));
        chains.retain(|it| fork::shows_history(vault, it));
        plan.histories = chain::by_source(&chains);
        for chains in plan.histories.clone() {
            plan.keep_earlier_histories(&chains);
        }
        plan.keep_before_breaks();
        plan.keep_unclear();
        plan
    }

    /// Compares each chain that would go with the next one, unless a job has shown that it
    /// continues. This loads both where the logs do not overlap.
    pub fn keep_contradicted(&mut self, progress: bool) {
        for chains in self.histories.clone() {
            // What stays for one contradiction need not be compared any more.
            for end in (0..chains.len() - 1).rev() {
                let (earlier, later) = chains.split_at(end + 1);
                let is_going = |it: &Chain| self.sets[self.set_of[&**it.id()]].reasons.is_empty();
                if is_going(&earlier[end])
                    && !is_proven(self.vault, &earlier[end], &later[0])
                    && let Some(how) = contradiction(self.vault, &earlier[end], later, progress)
                {
                    self.keep_last_good(earlier, &how);
                }
            }
        }
    }

    /// For a machine that cannot load the trees: keeps each chain that only they could judge.
    pub fn keep_uncompared(&mut self) {
        for pair in self.histories.iter().flat_map(|it| it.windows(2)) {
            let (older, next) = (&pair[0], &pair[1]);
            let by_log = || continuity::by_log(self.vault, older, next, None);
            let reasons = &mut self.sets[self.set_of[&**older.id()]].reasons;
            if reasons.is_empty()
                && !is_proven(self.vault, older, next)
                && !matches!(by_log(), ByLog::Continues)
            {
                reasons
                    .push("only `backup prune` can show that the next chain continues it".into());
            }
        }
    }

    /// The backups that do not stay, each after its parent.
    pub fn going(&self) -> Vec<&'a Manifest> {
        let sets = self.sets.iter().filter(|set| set.reasons.is_empty());
        sets.flat_map(|set| set.backups.clone()).collect()
    }

    fn keep_newest(&mut self, chains: &[Chain], source: &str, mut wanted: usize) {
        // With `--parent`, a chain can continue in another directory. It then counts for both.
        let own = chains
            .iter()
            .filter(|it| it.links.iter().any(|link| link.source == source));
        let sets: Vec<usize> = own.map(|it| self.set_of[&**it.id()]).collect();
        // `furthest` is the kept set that reaches furthest back.
        let (mut furthest, mut copies) = (None::<usize>, Vec::new());
        for &at in BTreeSet::from_iter(&sets).into_iter().rev() {
            if wanted == 0 {
                break;
            }
            let set = &self.sets[at];
            let twin = furthest
                .map(|it| &self.sets[it])
                .filter(|it| set.is_repeated_by(it));
            let may_lack_log = |it| LogState::of(self.vault, it) == LogState::Unnamed;
            let counts = twin.is_none() && !set.chains.iter().all(may_lack_log);
            if twin.is_some_and(|it| it.chains[0].first() <= set.chains[0].first()) {
                copies.push(at);
            } else if self.keep_and_verify(at) {
                wanted -= usize::from(counts);
                furthest = Some(at);
            }
        }
        // The backups of an idle or stopped server get only the places that history leaves free.
        for at in copies {
            if wanted > 0 && self.keep_and_verify(at) {
                wanted -= 1;
            }
        }
        // An older set has the newest writes if its increment was resumed, or given `--parent`.
        if let Some(&at) = sets.last().filter(|at| self.sets[**at].reasons.is_empty()) {
            self.keep_and_verify(at);
            self.sets[at]
                .reasons
                .push("it has the newest backup".to_owned());
        }
    }

    fn keep_days(&mut self, ages_ms: &BTreeMap<&str, i64>, days: u32) {
        for at in (0..self.sets.len()).rev() {
            let Some(age) = ages_ms.get(&*self.sets[at].backups[0].id) else {
                continue;
            };
            let covers_first_day = *age >= i64::from(days) * DAY_MS && self.keep_and_verify(at);
            self.sets[at]
                .reasons
                .push(format!("the last {days} days need it"));
            if covers_first_day {
                break;
            }
        }
    }

    fn keep_all_but(&mut self, source: &str) {
        for set in &mut self.sets {
            let other = set.backups.iter().find(|it| it.source != source);
            set.reasons
                .extend(other.map(|it| format!("it belongs to {}", it.source)));
        }
    }

    fn keep_earlier_histories(&mut self, chains: &[Chain]) {
        for (end, pair) in chains.windows(2).enumerate() {
            if let Some(how) = fork::went_back(self.vault, &pair[0], &pair[1])
                && !is_proven(self.vault, &pair[0], &pair[1])
            {
                self.keep_last_good(&chains[..=end], &how);
            }
        }
    }

    /// Keeps the last of the chains, and those before it until one is good.
    fn keep_last_good(&mut self, chains: &[Chain], how: &str) {
        let last = chains.last().map(|it| it.id().clone());
        self.went_back_after.extend(last);
        for chain in chains.iter().rev() {
            let at = self.set_of[&**chain.id()];
            let is_good = self.keep_and_verify(at);
            let reason = format!("{how}, so it stays until you delete its folders");
            self.sets[at].reasons.push(reason);
            if is_good {
                break;
            }
        }
    }

    /// Until a break is accepted, the earlier history is the one that counts, so all of it stays.
    fn keep_before_breaks(&mut self) {
        let vault = self.vault;
        for found in vault.breaks() {
            let how = format!("the directory went back: {found}");
            let is_last = |it: &Chain| it.links.iter().any(|it| it.id == found.after);
            let chains = chain::all(vault);
            if let Some(last) = chains.iter().find(|it| is_last(it))
                && self.set_of.contains_key(&**last.id())
                && !self.went_back_after.contains(last.id())
            {
                let mut own = chain::of_source(vault, last.source());
                own.retain(|it| {
                    it.position <= last.position && self.set_of.contains_key(&**it.id())
                });
                self.keep_last_good(&own, &how);
            }
            if !found.is_accepted {
                let reason = Doubt::OpenBreak(found).to_string();
                self.keep_before(history::start_after(vault, found), &reason);
            }
        }
        if let Some(why) = vault.breaks_fault() {
            self.keep_before(usize::MAX, why);
        }
    }

    /// A set that fails stays too, because its earlier points may still be restorable.
    fn keep_and_verify(&mut self, at: usize) -> bool {
        let set = &mut self.sets[at];
        let doubt = |it| judgement::doubt_about_end(self.vault, it);
        if let Some(doubt) = set.chains.last().and_then(doubt) {
            if set.reasons.is_empty() {
                set.reasons.push(format!("not counted: {doubt}"));
            }
            return false;
        }
        *set.verified.get_or_insert_with(|| {
            let failure = set.chains.iter().find_map(self.verify);
            let is_good = failure.is_none();
            set.reasons.push(failure.unwrap_or("verified".to_owned()));
            let last = set.chains.last().into_iter();
            set.reasons
                .extend(last.flat_map(|it| judgement::verdicts(self.vault, it)));
            is_good
        })
    }

    fn keep_unclear(&mut self) {
        for set in self.sets.iter_mut().filter(|it| it.reasons.is_empty()) {
            let root = set.backups[0];
            let foreign = |it: &&Manifest| removal::own_files(&self.vault.dir_of(&it.id), it).err();
            set.reasons.extend(match &root.parent {
                Some(parent) => Some(format!("it needs {parent}, which is missing")),
                None if !root.is_whole() => {
                    Some("the next full backup resumes or replaces it".to_owned())
                }
                None => set.backups.iter().find_map(foreign),
            });
        }
        let vault = self.vault;
        for entry in vault
            .unreadable()
            .iter()
            .filter_map(|it| vault.entry(it.id()))
        {
            let id = &entry.id;
            if let Some(&at) = entry.parent.as_ref().and_then(|it| self.set_of.get(&**it)) {
                self.sets[at].reasons.push(format!("{id} needs it"));
            } else if entry.source.is_none() && !holds(&vault.dir().join(&**id), "snapshot.") {
                self.keep_before(vault.position(id), &format!("{id} may need it"));
            }
        }
        if let Some(why) = vault.catalog_fault() {
            self.keep_before(usize::MAX, &Doubt::OrderUnknown(why).to_string());
        }
    }

    fn keep_before(&mut self, position: usize, reason: &str) {
        for set in self.sets.iter_mut().filter(|it| it.reasons.is_empty()) {
            if self.vault.position(&set.backups[0].id) < position {
                set.reasons.push(reason.to_owned());
            }
        }
    }
}

/// Whether a job has shown that `next` has all that the server confirmed of `older`. The rest was
/// never committed if it is gone.
fn is_proven(vault: &VaultDir, older: &Chain, next: &Chain) -> bool {
    let continues = |it: &Verdict| {
        it.history == HistoryVerdict::Continues && it.compared_with.as_ref() == Some(older.id())
    };
    let is_good = |it: &Verdict| it.confirmed().is_some() && it.is_in_history();
    vault.verdict(older.id()).is_some_and(is_good)
        && vault.verdict(&next.root().id).is_some_and(continues)
}

/// Says how the directory went back after `older`, if the first of the `later` chains shows that.
/// A needless chain costs little, so all writes of `older` count as committed.
fn contradiction(
    vault: &VaultDir,
    older: &Chain,
    later: &[Chain],
    progress: bool,
) -> Option<String> {
    let committed = Some(older.last()).filter(|it| !it.is_epoch_start());
    let why = match continuity::by_log(vault, older, &later[0], committed) {
        ByLog::Continues => return None,
        ByLog::Contradicts(why) => why,
        ByLog::Unknown => {
            let (chain, old) = Outline::of_first_sound(vault, [older].into_iter(), progress)?;
            match Outline::of_first_sound(vault, later.iter(), progress) {
                Some((_, new)) => new.contradiction(&old, chain.last(), Some(chain.last()))?,
                None => "no later backup is sound enough to be compared with it".to_owned(),
            }
        }
    };
    Some(format!(
        "the directory went back after {}: {why}",
        older.id()
    ))
}

fn sets(vault: &VaultDir) -> Vec<BackupSet<'_>> {
    let mut children: BTreeMap<Option<&str>, Vec<&Manifest>> = BTreeMap::new();
    for backup in vault.backups() {
        let parent = backup
            .parent
            .as_deref()
            .filter(|it| vault.get(it).is_some());
        children.entry(parent).or_default().push(backup);
    }
    let roots = children.remove(&None).unwrap_or_default();
    let sets = roots.into_iter().map(|root| {
        let (mut backups, mut at) = (vec![root], 0);
        while let Some(&parent) = backups.get(at) {
            backups.extend(children.remove(&Some(&*parent.id)).unwrap_or_default());
            at += 1;
        }
        BackupSet {
            backups,
            reasons: Vec::new(),
            verified: None,
            chains: Vec::new(),
        }
    });
    sets.collect()
}

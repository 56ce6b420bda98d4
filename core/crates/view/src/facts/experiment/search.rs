//! Decides from the replays so far what is to blame, or which replay is needed next.
//!
//! The rule is written as if every replay were at hand. A missing one ends the attempt through `?`,
//! and the rule is evaluated again once it has run. So the search can pause after any step.

use zablab_sim::history::Recorded;
use zablab_sim::protocol::Switch;
use zablab_sim::world::World;

use super::path::CausalPath;
use super::probe::{Probe, ReplayEnding};
use super::suspects::{self, ConfigChange};
use super::trial::TrialResult;
use super::{Blame, Doubt, Finding, STEPS_MAX, TIMINGS, Tally};
use crate::facts::explainer::Explainer;
use crate::facts::why::Answer;
use crate::facts::why::actions::so_far;

/// Only the newest suspects are tested.
const SUSPECTS_MAX: usize = 12;
/// A search takes about 13 replays, which must fit the budget. Older suspects are not tested.
const REACH_STEPS: u64 = STEPS_MAX / 13;
const MAJORITY: u8 = TIMINGS / 2 + 1;

/// A set of suspects, with one bit for each.
type Suspects = u16;

/// How a replay differs from the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Variant {
    pub(super) omitted: Suspects,
    pub(super) setting: Option<ConfigChange>,
    /// 0 is the run's own.
    pub(super) timing: u8,
}

/// `Err` is the replay that has to run first.
type Known<T> = Result<T, Variant>;

/// What a replay without a suspect must lack, for that suspect to be blamed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Lacking {
    OnlyFact,
    /// This is asked only if the faults that make the occasion are all that the fact needs.
    OccasionToo,
}

#[derive(Clone, Debug)]
pub(super) struct Search {
    /// Oldest first.
    suspects: Vec<Recorded>,
    has_older: bool,
    /// The suspects on the causal path, and those of them that have completed the fact.
    acted: Suspects,
    completed: Suspects,
    blames_occasion: bool,
    settings: Vec<ConfigChange>,
    /// The corrections that are off. Those that the checker has confirmed come first.
    corrections: Vec<Switch>,
    confirmed: usize,
    results: Vec<(Variant, TrialResult)>,
}

impl Search {
    pub(super) fn new(
        explainer: Explainer<'_>,
        answer: &Answer,
        moment: &World,
        probe: &Probe,
    ) -> Self {
        let timeline = explainer.timeline;
        let all =
            Vec::from_iter(so_far(timeline, moment).iter().filter(|it| {
                suspects::is_suspect(&it.command) && probe.command != Some(it.at_step)
            }));
        let too_old = all.partition_point(|it| it.at_step + REACH_STEPS < moment.steps());
        let older = too_old.max(all.len().saturating_sub(SUSPECTS_MAX));
        let mut corrections = suspects::confirmed_corrections(timeline, moment);
        let confirmed = corrections.len();
        corrections.extend(moment.config().switches.off());
        let mut search = Self {
            suspects: all[older..].iter().copied().cloned().collect(),
            has_older: older > 0,
            acted: 0,
            completed: 0,
            blames_occasion: probe.blames_occasion(),
            settings: suspects::settings(timeline, moment, probe.client()),
            corrections,
            confirmed,
            results: Vec::new(),
        };
        let path = CausalPath::of(explainer, answer, moment, &search.suspects);
        search.acted = search.set_of(&path.acted);
        search.completed = search.set_of(&path.completed);
        search
    }

    pub(super) fn first_step(&self) -> Option<u64> {
        Some(self.suspects.first()?.at_step)
    }

    pub(super) fn steps_of(&self, set: Suspects) -> Vec<u64> {
        self.commands(set).map(|it| it.at_step).collect()
    }

    pub(super) fn note(&mut self, variant: Variant, result: TrialResult) {
        self.results.push((variant, result));
    }

    pub(super) fn finding(&self) -> Known<Finding> {
        Ok(Finding {
            blame: self.blame()?,
            setting: self.setting()?,
        })
    }

    /// Blamed commands stand without the settings. An acquittal would suggest that all was tested.
    pub(super) fn finding_so_far(&self) -> Finding {
        let blamed = self
            .blame()
            .ok()
            .filter(|it| matches!(it, Blame::Commands(..)));
        Finding {
            blame: blamed.unwrap_or(Blame::Undetermined(Doubt::OverBudget)),
            setting: None,
        }
    }

    fn blame(&self) -> Known<Blame> {
        let all = self.all();
        if all == 0 {
            return Ok(match self.has_older {
                true => Blame::Undetermined(Doubt::OverBudget),
                false => Blame::NoFault,
            });
        }
        let unblamed = match self.has_older {
            true => Blame::Undetermined(Doubt::OlderFaults),
            false => Blame::Regardless,
        };
        if !self.arises(0, 0)? {
            return Ok(Blame::Undetermined(Doubt::Timing));
        }
        if self.arises(all, 0)? {
            return Ok(unblamed);
        }
        Ok(match self.commands_to_blame(Lacking::OnlyFact)? {
            Some(blame) => blame,
            None if !self.blames_occasion => unblamed,
            None => (self.commands_to_blame(Lacking::OccasionToo)?)
                .unwrap_or(Blame::Undetermined(Doubt::Timing)),
        })
    }

    /// `None` if the fact cannot be prevented without taking its occasion away.
    fn commands_to_blame(&self, lacking: Lacking) -> Known<Option<Blame>> {
        let (all, undetermined) = (self.all(), Blame::Undetermined(Doubt::Timing));
        // In a race, a slower link or disk cannot be told from just another timing.
        let is_race = self.reproduced()? < MAJORITY;
        let is_luck = |it: &Suspects| is_race && self.commands(*it).any(suspects::only_slows);
        let lucky: Suspects = members(all).filter(is_luck).sum();
        // Several faults may each be enough, so that leaving out only one of them changes nothing.
        let (mut groups, mut named) = (Vec::new(), 0);
        while self.arises(named, 0)? {
            let group =
                self.without_luck(self.enough_among(all & !named, lacking)?, all & !named)?;
            let causes = group.named & !lucky;
            match (group.named, causes) {
                (0, _) => return Ok(None),
                (_, 0) => return Ok(Some(undetermined)),
                _ => {}
            }
            groups.push(self.commands(causes).cloned().collect());
            named |= causes;
        }
        if !lacking.is_shown_by(self.result(named, None, 0)?) {
            return Ok(None);
        }
        let tally = self.tally(named, None)?;
        Ok(Some(
            tally.map_or(undetermined, |it| Blame::Commands(groups, it)),
        ))
    }

    /// Leaves out one suspect after the other, as long as the fact still arises: newest first, and
    /// those that have acted last. Those that have completed the fact, or were decisive, stay.
    fn enough_among(&self, pool: Suspects, lacking: Lacking) -> Known<Group> {
        let mut decisive = 0;
        for suspect in members(pool & self.acted & !self.completed) {
            let result = self.result(self.only(pool & !suspect), None, 0)?;
            if lacking.is_shown_by(result) && self.set_of(&result.refused) == 0 {
                decisive |= suspect;
            }
        }
        let mut group = Group {
            kept: pool,
            named: pool & self.completed | decisive,
            decisive,
        };
        let open = pool & !group.named;
        let idle_first = members(open & self.acted).chain(members(open & !self.acted));
        for suspect in idle_first.rev() {
            let result = self.result(self.only(group.kept & !suspect), None, 0)?;
            let refused = self.set_of(&result.refused);
            // A command that only makes a named one possible, as a crash does for a wipe, stays in
            // the replays without being named. So does one that makes the occasion.
            match result.ending {
                _ if refused & group.named != 0 => {}
                None => group.kept &= !(suspect | refused),
                Some(_) if lacking.is_shown_by(result) => group.named |= suspect,
                Some(_) => {}
            }
        }
        Ok(group)
    }

    /// Drops the suspects that matter in no other timing, and so have only shifted the run's own.
    fn without_luck(&self, mut group: Group, pool: Suspects) -> Known<Group> {
        for suspect in members(group.named & !self.completed).rev() {
            if group.named == suspect {
                break;
            }
            let (mut is_tested, mut matters) = (false, false);
            let among = match group.decisive & suspect {
                0 => group.kept,
                _ => pool,
            };
            for timing in 1..TIMINGS {
                if !matters && self.arises(self.only(among), timing)? {
                    is_tested = true;
                    matters = !self.arises(self.only(among & !suspect), timing)?;
                }
            }
            if is_tested && !matters {
                group.kept &= !suspect;
                group.named &= !suspect;
            }
        }
        Ok(group)
    }

    fn setting(&self) -> Known<Option<(ConfigChange, Tally)>> {
        for &setting in &self.settings {
            if setting == ConfigChange::Release {
                for switch in &self.corrections[..self.confirmed] {
                    let setting = ConfigChange::Correction(*switch);
                    if let Some(tally) = self.tally(0, Some(setting))? {
                        return Ok(Some((setting, tally)));
                    }
                }
            }
            let Some(found) = self.cure(setting)? else {
                continue;
            };
            for switch in self
                .corrections
                .iter()
                .filter(|_| setting == ConfigChange::Release)
            {
                if let Some(found) = self.cure(ConfigChange::Correction(*switch))? {
                    return Ok(Some(found));
                }
            }
            return Ok(Some(found));
        }
        Ok(None)
    }

    /// A setting shifts the whole run, so a fact that needs a narrow race would vanish with any.
    fn cure(&self, setting: ConfigChange) -> Known<Option<(ConfigChange, Tally)>> {
        let tally = self.tally(0, Some(setting))?;
        let tally = tally.filter(|it| it.reproduced >= MAJORITY);
        Ok(tally.map(|it| (setting, it)))
    }

    /// `None` unless a change prevents the fact in the run's own timing and in most of all. Replays
    /// with the occasion and replays without it are never counted together.
    fn tally(&self, omitted: Suspects, setting: Option<ConfigChange>) -> Known<Option<Tally>> {
        let is_moot = |it: ReplayEnding| it == ReplayEnding::NoOccasion;
        let own = self.result(omitted, setting, 0)?.ending;
        let Some(mut ending) = own.filter(|it| setting.is_none() || !is_moot(*it)) else {
            return Ok(None);
        };
        let (mut prevented, reproduced) = (0, self.reproduced()?);
        for timing in 0..TIMINGS {
            let other = self.result(omitted, setting, timing)?.ending;
            if let Some(other) = other.filter(|it| is_moot(*it) == is_moot(ending)) {
                prevented += 1;
                ending = match (ending, other) {
                    _ if other == ending => ending,
                    (ReplayEnding::Unconfirmed, _) | (_, ReplayEnding::Unconfirmed) => {
                        ReplayEnding::Unconfirmed
                    }
                    _ => ReplayEnding::Otherwise,
                };
            }
        }
        Ok((prevented >= MAJORITY && reproduced > 0).then_some(Tally {
            ending,
            prevented,
            reproduced,
        }))
    }

    fn reproduced(&self) -> Known<u8> {
        (0..TIMINGS)
            .map(|timing| self.arises(0, timing).map(u8::from))
            .sum()
    }

    fn arises(&self, omitted: Suspects, timing: u8) -> Known<bool> {
        Ok(self.result(omitted, None, timing)?.ending.is_none())
    }

    fn result(
        &self,
        omitted: Suspects,
        setting: Option<ConfigChange>,
        timing: u8,
    ) -> Known<&TrialResult> {
        let variant = Variant {
            omitted,
            setting,
            timing,
        };
        let known = self.results.iter().find(|(it, _)| *it == variant);
        known.map(|(_, result)| result).ok_or(variant)
    }

    fn all(&self) -> Suspects {
        (1 << self.suspects.len()) - 1
    }

    /// What has to be left out so that only `kept` remain.
    fn only(&self, kept: Suspects) -> Suspects {
        self.all() & !kept
    }

    fn commands(&self, set: Suspects) -> impl Iterator<Item = &Recorded> {
        members(set).map(|bit| &self.suspects[bit.trailing_zeros() as usize])
    }

    fn set_of(&self, steps: &[u64]) -> Suspects {
        let is_among = |bit: &Suspects| self.commands(*bit).any(|it| steps.contains(&it.at_step));
        members(self.all()).filter(is_among).sum()
    }
}

impl Lacking {
    fn is_shown_by(self, result: &TrialResult) -> bool {
        (result.ending)
            .is_some_and(|it| it != ReplayEnding::NoOccasion || self == Self::OccasionToo)
    }
}

/// Suspects that together bring the fact about.
#[derive(Clone, Copy)]
struct Group {
    kept: Suspects,
    named: Suspects,
    /// Those that have acted, and whose absence alone prevents the fact. Among fewer suspects they
    /// may seem needless, but that is a run which did not happen.
    decisive: Suspects,
}

/// Each member as a set of its own, oldest first.
fn members(set: Suspects) -> impl DoubleEndedIterator<Item = Suspects> {
    (0..SUSPECTS_MAX)
        .map(|it| 1 << it)
        .filter(move |bit| set & bit != 0)
}

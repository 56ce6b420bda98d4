//! Finds the cause of a breach (a violated property) by replaying the run with one possible cause removed.
//!
//! A possible cause is blamed only if the property holds without it. Disk damage is tried first, because ZooKeeper promises
//! nothing after it. If the breach disappears only when all damage is removed, the likeliest damage is blamed. Next come
//! `forceSync=no`, the bug fixes that are off, and the simulated release's remaining differences from ZabLab's own rules. If
//! removing a single cause is not enough, a minimal set is blamed. A breach that remains with all of them removed is a bug in
//! ZabLab, and is reported without a cause.
//!
//! Any change can shift the timing, so that a breach disappears by chance. So a bug fix is named
//! only if it also prevents the breach under other timings that reproduce it. A fix can also avoid
//! a defect without repairing it: one that leads to a SNAP avoids every defect of a DIFF. So the
//! fixes that are related to the violated property are tried first. Among them, one that exists
//! for this property wins, and then the one whose replay matches the original run for longest.

use std::cell::{Cell, OnceCell};
use std::sync::Arc;

use super::assumption::{self, BrokenAssumption, Damage, DamageKind};
use super::monitor::Monitor;
use super::verdict::{Property, Violation};
use crate::protocol::{Config, Profile, Switch};
use crate::world::{Command, World};
use zablab_store::base::{Order, ServerId};

/// Limits the work of finding a violation's cause. The work is estimated as the number of steps up to the violation times
/// the number of possible causes. Above this limit, no replays are made, and the monitor's first guess is reported untested.
pub const STEPS_MAX: u64 = 1_000_000;
/// A replay may run for twice as many steps as the original run took to violate the property, plus this many.
const STEPS_BEYOND: u64 = 10_000;

/// A bug fix is tested under up to this many timings besides the run's own. With fewer than the
/// minimum, it counts as untested.
const TIMINGS: usize = 7;
const TIMINGS_MIN: usize = 2;
/// How many timings are tried in order to find those that reproduce the violation.
const TIMINGS_TRIED: u64 = 40;

/// Other random delays and disk losses, from the command with the index `from` on.
#[derive(Clone, Copy, Debug)]
struct Timing {
    seed: u64,
    from: u64,
}

/// One thing that may have caused the violation of a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Factor {
    Damage(ServerId, DamageKind),
    ForceSyncOff,
    SwitchOff(Switch),
    /// The release's differences from the fully fixed profile `zablab`, other than the bug fixes that have a switch.
    Release,
}

/// A running replay, with its limits and its result so far.
#[derive(Clone, Debug)]
pub struct BlameTrial {
    without: Vec<Factor>,
    property: Property,
    steps_max: u64,
    /// Counts down the disk-damaging commands that came before the violation in the original run. Once it is zero, the
    /// replay skips all further ones, because they might violate the property again.
    damages_left: usize,
    /// The run's digest (a hash of all steps so far) after each step, which shows where two replays diverge.
    digests: Vec<u64>,
    is_broken: bool,
    timing: Option<Timing>,
    commands: u64,
}

/// A callback that replays the run with the configuration and the commands that the [`BlameTrial`]
/// allows. It skips commands that have become impossible.
pub type Replay<'a> = &'a dyn Fn(&mut BlameTrial);

impl BlameTrial {
    /// The configuration of the replay.
    pub fn config(&self, of_run: &Config) -> Arc<Config> {
        let mut config = of_run.clone();
        for factor in &self.without {
            match factor {
                Factor::Damage(..) => {}
                Factor::ForceSyncOff => config.force_sync = true,
                Factor::SwitchOff(switch) => config.switches = config.switches.with(*switch, true),
                Factor::Release => config.profile = Profile::Zablab,
            }
        }
        Arc::new(config)
    }

    /// The command that varies the timing. Call this before each command of the run. Seeding anew
    /// each time gives a power loss the same luck with and without a fix that adds an fsync.
    pub fn reseed(&mut self) -> Option<Command> {
        self.commands += 1;
        let timing = self.timing.filter(|it| it.from < self.commands)?;
        Some(Command::Reseed(timing.seed << 32 | self.commands))
    }

    /// Whether the replay should perform this command. Call this once for each command of the run, in order.
    pub fn admits(&mut self, command: &Command) -> bool {
        let Some((server, kind)) = assumption::damage(command) else {
            return true;
        };
        let Some(left) = self.damages_left.checked_sub(1) else {
            return false;
        };
        self.damages_left = left;
        !self.without.contains(&Factor::Damage(server, kind))
    }

    /// Observes the replay after a step or a check. Returns false when the replay can stop.
    pub fn observe(&mut self, world: &World, monitor: &Monitor) -> bool {
        if world.steps() > self.digests.len() as u64 {
            self.digests.push(world.digest());
        }
        self.is_broken = monitor.verdicts().is_broken(self.property);
        !self.is_broken && world.steps() < self.steps_max
    }

    fn steps_in_common(&self, other: &Self) -> usize {
        let pairs = self.digests.iter().zip(&other.digests);
        pairs.take_while(|(a, b)| a == b).count()
    }
}

impl Monitor {
    /// True if the suspected cause of some violation has not been tested by replay yet.
    pub fn has_untested_breach(&self) -> bool {
        !self.findings.untested.is_empty()
    }

    /// For each violation whose cause is still only a guess, replaces the guess by the cause that replays confirm.
    pub(crate) fn find_causes(&mut self, config: &Config, replay: Replay<'_>) {
        for property in std::mem::take(&mut self.findings.untested) {
            let verdict = self.verdicts().of(property);
            let Some(violation) = verdict.violation() else {
                continue;
            };
            let assumptions = &self.findings.assumptions;
            let done = assumptions.commanded();
            let search = CauseSearch {
                violation,
                config,
                known: assumptions.damages(),
                done: &done[..done.partition_point(|it| it.at <= violation.at)],
                had_power_loss: assumptions.had_power_loss_by(violation.at),
                replay,
                timings: OnceCell::new(),
                replays: Cell::new(0),
            };
            let cause = search.cause();
            self.findings.verdicts.explain(property, cause);
        }
    }

    /// Copies the causes of violations from `original`. This monitor must belong to a replay of the run that `original` has
    /// watched.
    pub(crate) fn adopt_causes(&mut self, original: &Self) {
        self.findings.untested.clear();
        for known in original.verdicts().violations() {
            let cause = known.assumption.clone();
            self.findings.verdicts.explain(known.property, cause);
        }
    }
}

/// The search for the cause of one violation.
struct CauseSearch<'a> {
    violation: &'a Violation,
    config: &'a Config,
    /// The damage that the monitor has recorded.
    known: &'a [Damage],
    /// The damage that commands did before the violation, oldest first.
    done: &'a [Damage],
    had_power_loss: bool,
    replay: Replay<'a>,
    timings: OnceCell<Vec<Timing>>,
    replays: Cell<u64>,
}

impl CauseSearch<'_> {
    fn cause(&self) -> Option<BrokenAssumption> {
        let suspect = self.violation.assumption.clone();
        let all = self.factors();
        let is_clear = matches!(all[..], [] | [Factor::Damage(..) | Factor::ForceSyncOff])
            || suspect == Some(BrokenAssumption::ContradictoryCreate);
        // Member lists that were edited by hand cannot be tested as a cause, because a replay without the edits would be an
        // entirely different run.
        let is_of_lists = matches!(
            suspect,
            Some(BrokenAssumption::ListsDiffer(_) | BrokenAssumption::Standalone(_))
        );
        if is_clear || is_of_lists || self.violation.at.0 * all.len() as u64 > STEPS_MAX {
            return suspect;
        }
        let unchanged = self.play(&[], None);
        if !unchanged.is_broken {
            // The replay does not reproduce the violation even with nothing removed, so the suspected cause cannot be tested.
            // That would need the original script, which is not available.
            return suspect;
        }
        let round = |number: u8| -> Vec<Factor> {
            let of_round = all.iter().filter(|it| self.round_of(**it) == number);
            of_round.copied().collect()
        };
        let is_switch = |it: &&Factor| matches!(it, Factor::SwitchOff(_));
        let switches: Vec<Factor> = all.iter().filter(is_switch).copied().collect();
        let (direct, related, unrelated) = (round(0), round(1), round(3));
        // Several causes, such as two wiped disks, may each be enough to break the property, so that removing one alone does not
        // help. If removing all the likeliest causes together prevents the violation, the first of them is blamed.
        let likeliest = || (direct.len() > 1 && self.cures(&direct)).then(|| vec![direct[0]]);
        let cause = self
            .first_cure(&direct)
            .or_else(likeliest)
            .or_else(|| self.latest_cure(&related, &unchanged))
            .or_else(|| self.joint_cure(&related))
            .or_else(|| self.first_cure(&round(2)))
            .or_else(|| self.latest_cure(&unrelated, &unchanged))
            .or_else(|| self.first_cure(&round(4)))
            .or_else(|| unrelated.first().and_then(|_| self.joint_cure(&switches)))
            .or_else(|| self.joint_cure(&all));
        match cause {
            Some(cause) => Some(self.named(&cause)),
            None if self.play(&all, None).is_broken => None,
            // A breach that only other timings leave unexplained is no sign of a bug in this run.
            None if switches.is_empty() => suspect,
            None => Some(BrokenAssumption::SwitchesUntried),
        }
    }

    /// Lists the possible causes, which exclude the faults that ZooKeeper must survive. Damage comes first: the suspected damage,
    /// and then the rest from newest to oldest.
    fn factors(&self) -> Vec<Factor> {
        let suspect = match &self.violation.assumption {
            Some(BrokenAssumption::Damaged(damage)) => Some(damage),
            _ => None,
        };
        let mut factors = Vec::new();
        for damage in suspect.into_iter().chain(self.done.iter().rev()) {
            let factor = Factor::Damage(damage.server, damage.kind);
            if !factors.contains(&factor) {
                factors.push(factor);
            }
        }
        factors.extend((!self.config.force_sync).then_some(Factor::ForceSyncOff));
        factors.extend(self.config.switches.off().map(Factor::SwitchOff));
        factors.extend((self.config.profile != Profile::Zablab).then_some(Factor::Release));
        factors
    }

    /// Possible causes are tested in rounds, the likeliest first. Returns the round of `factor`, starting at 0.
    fn round_of(&self, factor: Factor) -> u8 {
        match factor {
            Factor::Damage(_, kind) if kind.can_break(self.violation.property) => 0,
            Factor::ForceSyncOff => 0,
            Factor::SwitchOff(switch) if self.is_related(switch) => 1,
            Factor::Damage(..) => 2,
            Factor::SwitchOff(_) => 3,
            Factor::Release => 4,
        }
    }

    /// Whether turning this bug fix off can plausibly break the violated property:
    /// - Any fix can break S9 (committed writes survive).
    /// - Other properties about what is on disk can be broken only by a fix that protects such a property.
    /// - The remaining properties can be broken by any fix, except that a fix which only adds an fsync needs a power loss to
    ///   matter.
    fn is_related(&self, switch: Switch) -> bool {
        let is_of_disks = |it: Property| it == Property::S2 || it.is_of_durability();
        let only_forces = matches!(
            switch,
            Switch::SyncDirectory
                | Switch::FsyncSnapshot
                | Switch::FsyncRecovered
                | Switch::ForceTruncation
        );
        match self.violation.property {
            Property::S9 => true,
            property if is_of_disks(property) => {
                Property::from_name(switch.card().property).is_some_and(is_of_disks)
            }
            _ => self.had_power_loss || !only_forces,
        }
    }

    fn first_cure(&self, candidates: &[Factor]) -> Option<Vec<Factor>> {
        let cure = candidates.iter().find(|it| self.cures(&[**it]))?;
        Some(vec![*cure])
    }

    /// Among the candidate causes whose removal prevents the violation, picks the likeliest.
    fn latest_cure(&self, candidates: &[Factor], unchanged: &BlameTrial) -> Option<Vec<Factor>> {
        let name = self.violation.property.name();
        let cures = candidates.iter().filter_map(|&factor| {
            let trial = self.play(&[factor], None);
            let guards_it = matches!(factor, Factor::SwitchOff(it) if it.card().property == name);
            (!trial.is_broken).then(|| ((guards_it, trial.steps_in_common(unchanged)), factor))
        });
        let mut cures: Vec<_> = cures.collect();
        cures.order_by_key(|(rank, _)| *rank);
        let mut likeliest_first = cures.into_iter().rev().map(|(_, factor)| vec![factor]);
        likeliest_first.find(|it| self.is_no_luck(it))
    }

    /// Finds a minimal set of two or more candidates whose joint removal prevents the violation.
    fn joint_cure(&self, candidates: &[Factor]) -> Option<Vec<Factor>> {
        if candidates.len() < 2 || !self.cures(candidates) {
            return None;
        }
        let mut needed = candidates.to_vec();
        for factor in candidates.iter().rev() {
            let fewer: Vec<Factor> = needed.iter().copied().filter(|it| it != factor).collect();
            if fewer.len() >= 2 && self.cures(&fewer) {
                needed = fewer;
            }
        }
        Some(needed)
    }

    fn named(&self, cause: &[Factor]) -> BrokenAssumption {
        let name = |factor: &Factor| match *factor {
            Factor::Damage(server, kind) => {
                let is_it = |it: &&Damage| (it.server, it.kind) == (server, kind);
                let known = self.known.iter().filter(|it| it.at <= self.violation.at);
                let newest = self.done.iter().chain(known).rfind(is_it);
                BrokenAssumption::Damaged(newest.expect("a factor comes from these").clone())
            }
            Factor::ForceSyncOff => BrokenAssumption::ForceSyncOff,
            Factor::SwitchOff(switch) => BrokenAssumption::SwitchOff(switch),
            Factor::Release => BrokenAssumption::Release(self.config.profile),
        };
        match cause {
            [one] => name(one),
            several => BrokenAssumption::Several(several.iter().map(name).collect()),
        }
    }

    fn cures(&self, without: &[Factor]) -> bool {
        !self.play(without, None).is_broken && self.is_no_luck(without)
    }

    /// Whether bug fixes that prevent the violation in this run do so under other timings too.
    fn is_no_luck(&self, without: &[Factor]) -> bool {
        let is_fix = |it: &Factor| matches!(it, Factor::SwitchOff(_) | Factor::Release);
        // Damage is reported as a fact and not as a cure, and a sole suspect has no rival.
        if !without.iter().any(is_fix) || self.factors().len() == 1 {
            return true;
        }
        let timings = self.timings.get_or_init(|| self.reproducing_timings());
        let holds = |it: &Timing| self.has_steps_left() && !self.play(without, Some(*it)).is_broken;
        timings.len() >= TIMINGS_MIN && timings.iter().all(holds)
    }

    /// The first half of the attempts varies the whole run. A violation that needs a narrow race
    /// seldom survives that, so the others keep more and more of the run's beginning.
    fn reproducing_timings(&self) -> Vec<Timing> {
        let (commands, half) = (self.play(&[], None).commands, TIMINGS_TRIED / 2);
        let all = (0..TIMINGS_TRIED)
            .take_while(|_| self.has_steps_left())
            .map(|seed| {
                let varied = commands >> seed.saturating_sub(half).div_ceil(3);
                Timing {
                    seed,
                    from: commands.saturating_sub(varied.max(1)),
                }
            });
        all.filter(|it| self.play(&[], Some(*it)).is_broken)
            .take(TIMINGS)
            .collect()
    }

    fn has_steps_left(&self) -> bool {
        self.replays.get() * self.violation.at.0 < STEPS_MAX
    }

    fn play(&self, without: &[Factor], timing: Option<Timing>) -> BlameTrial {
        let mut trial = BlameTrial {
            without: without.to_vec(),
            property: self.violation.property,
            steps_max: 2 * self.violation.at.0 + STEPS_BEYOND,
            damages_left: self.done.len(),
            digests: Vec::new(),
            is_broken: false,
            timing,
            commands: 0,
        };
        self.replays.update(|it| it + 1);
        (self.replay)(&mut trial);
        trial
    }
}

//! What is worth finding again in a run: its commits, its turning points, its deaths.
//!
//! Written while the run happens, one entry per event worth it; looking back only reads. A fork takes
//! the part before its first step along.

use std::sync::Arc;

use crate::coverage::Coverage;
use crate::milestones::Milestones;
use crate::recoveries::Recoveries;
use crate::trace::Traces;
use zablab_script::scenario::ast::Line;
use zablab_script::scenario::{Action, Witness};
use zablab_sim::check::{LAMPS, Monitor};
use zablab_sim::history::Timeline;
use zablab_sim::history::classify::{self, Weight};
use zablab_sim::protocol::{Decision, Effect};
use zablab_sim::world::vault::{self, VaultEvent};
use zablab_sim::world::{Actor, Outcome, Step};
use zablab_store::base::{Instant, ServerId, StepLog};
use zablab_store::model::Zxid;
use zablab_view::inspect::concern::is_of_role;
use zablab_view::past_decisions::Recall;
use zablab_view::{PastDecisions, Text, caption};

/// Turning points of a server that are told.
const TURNS: usize = 4;

/// The notes of one branch.
#[derive(Clone, Debug, Default)]
pub(crate) struct BranchIndex {
    /// Every step in short.
    pub(crate) traces: Traces,
    /// What breakpoints look for.
    pub(crate) milestones: Milestones,
    /// How servers came back.
    pub(crate) recoveries: Recoveries,
    /// When backups were copied.
    pub(crate) coverage: Coverage,
    /// How servers came to be what they are.
    decisions: Vec<(u64, (ServerId, Decision))>,
    /// Lines of the script that it was loaded from, with the number of steps from which on they have
    /// been carried out.
    lines: Vec<(u64, u32)>,
    /// Steps so far.
    steps: u64,
    /// Deaths of servers.
    deaths: Vec<(u64, (ServerId, Text))>,
    /// Committed transactions in order, with the number of steps after which they are.
    commits: Vec<(u64, Zxid)>,
    /// Those of them that open or close a session, and are no write of anybody's data.
    sessions: Vec<(u64, Zxid)>,
    /// Where joint restores turned history, each with the number of steps after which it had.
    restores: Vec<(u64, vault::HistoryForks)>,
    /// The end of the history that loaded disks brought, and since when it is committed.
    inherited: Option<(u64, Zxid)>,
    /// Since when each lamp has had something to say.
    lamps: [Option<u64>; 6],
    /// Snapshots and backups that were finished.
    copies: Vec<(u64, Copied)>,
    /// What the bench remembers.
    memory: PastDecisions,
}

/// A snapshot or a backup.
#[derive(Clone, Debug)]
pub(crate) struct Copied {
    /// The last transaction that it holds for sure.
    pub(crate) to: Zxid,
    /// Whose it is.
    pub(crate) server: ServerId,
    /// The name of a backup.
    pub(crate) backup: Option<Arc<str>>,
}

impl BranchIndex {
    /// Takes a step in; `timeline` is behind it.
    pub(crate) fn note(&mut self, step: &Step, timeline: &Timeline) {
        let shown = step.id.0 + 1;
        self.steps = shown;
        let weight = classify::weight(step);
        self.traces.push(step, weight, timeline.world());
        self.memory
            .note(step, timeline.world(), weight == Weight::Milestone);
        self.take_lamps(timeline.monitor(), shown);
        // Most steps of a long run are heartbeats.
        if weight == Weight::Background {
            return;
        }
        self.milestones.note(step, timeline);
        self.recoveries.note(step, timeline.world());
        self.coverage.note(step);
        let died = step.outcomes.iter().find_map(|o| match o {
            Outcome::Died { server, .. } => Some(*server),
            _ => None,
        });
        if let Some(server) = died {
            let said = caption::captions(step, timeline.world());
            let death = said
                .iter()
                .find(|c| matches!(c, caption::Caption::Died { .. }));
            self.deaths
                .extend(death.map(|c| (shown, (server, c.short()))));
        }
        let copies = step.outcomes.iter().filter_map(|o| copied(step, o));
        self.copies.extend(copies.map(|copy| (shown, copy)));
        self.take_restores(step);
        self.take_decisions(step);
        let origin = timeline.monitor().origin();
        if self.inherited.is_none() && origin > Zxid::ZERO {
            self.inherited = Some((shown, origin));
        }
        self.take_commits(timeline.monitor());
    }

    /// The run is at the end of its script: some checks are made only there.
    pub(crate) fn close(&mut self, timeline: &Timeline) {
        self.take_lamps(timeline.monitor(), timeline.len());
    }

    /// A joint restore ends what was committed behind its point, or brings it back.
    fn take_restores(&mut self, step: &Step) {
        for outcome in &step.outcomes {
            if let Outcome::Vault(VaultEvent::Restored { declared, epoch }) = outcome {
                let known = self.restores.last();
                let mut turns =
                    known.map_or_else(vault::HistoryForks::default, |(_, turns)| turns.clone());
                turns.add_fork(*epoch, declared.zxid);
                self.restores.push((step.id.0 + 1, turns));
            }
        }
    }

    /// Had a joint restore ended that transaction by then?
    fn has_ended(&self, zxid: Zxid, steps: u64) -> bool {
        let by_then = self.restores.up_to(steps).last();
        by_then.is_some_and(|(_, turns)| !turns.stand(zxid))
    }

    fn take_decisions(&mut self, step: &Step) {
        let Actor::Server(server) = step.actor else {
            return;
        };
        for outcome in &step.outcomes {
            if let Outcome::Effect(Effect::Decide(decision)) = outcome
                && is_of_role(decision)
            {
                let shown = step.id.0 + 1;
                self.decisions.push((shown, (server, decision.clone())));
            }
        }
    }

    /// The last turning points of a server in the first `steps` steps, each with its step, oldest first.
    pub(crate) fn decisions(&self, of: ServerId, steps: u64) -> Vec<(u64, ServerId, Decision)> {
        let newest = self.decisions.up_to(steps).iter().rev();
        let theirs = newest.filter(|(_, (server, _))| *server == of).take(TURNS);
        let turns = theirs.map(|(shown, (_, turn))| (shown - 1, of, turn.clone()));
        let mut all: Vec<_> = turns.collect();
        all.reverse();
        all
    }

    fn take_lamps(&mut self, monitor: &Monitor, shown: u64) {
        for (since, (_, property)) in self.lamps.iter_mut().zip(&LAMPS) {
            if since.is_none() && monitor.verdicts().is_judged(*property) {
                *since = Some(shown);
            }
        }
    }

    /// Which lamps had something to say when `steps` steps were shown.
    pub(crate) fn lamps_at(&self, steps: u64) -> [bool; 6] {
        self.lamps.map(|since| since.is_some_and(|at| at <= steps))
    }

    fn take_commits(&mut self, monitor: &Monitor) {
        let last = self.commits.last().map(|(_, zxid)| *zxid);
        if monitor.committed() == last.unwrap_or(Zxid::ZERO) {
            return;
        }
        let newest = monitor.ledger().rev();
        let (known, sessions) = (self.commits.len(), self.sessions.len());
        for (record, step, _) in newest {
            let zxid = record.zxid();
            if last.is_some_and(|last| zxid <= last) {
                break;
            }
            self.commits.push((step.0 + 1, zxid));
            if record.txn.body.is_of_session() {
                self.sessions.push((step.0 + 1, zxid));
            }
        }
        self.commits[known..].reverse();
        self.sessions[sessions..].reverse();
    }

    /// The part that a fork behind `steps` steps keeps.
    #[must_use]
    pub(crate) fn before(&self, steps: u64) -> Self {
        Self {
            traces: self.traces.before(steps),
            milestones: self.milestones.before(steps),
            recoveries: self.recoveries.before(steps),
            coverage: self.coverage.before(steps),
            decisions: self.decisions.up_to(steps).to_vec(),
            lines: self.lines.clone(),
            steps: self.steps,
            deaths: self.deaths.up_to(steps).to_vec(),
            copies: self.copies.up_to(steps).to_vec(),
            memory: self.memory.before(steps),
            commits: self.commits.up_to(steps).to_vec(),
            sessions: self.sessions.up_to(steps).to_vec(),
            restores: self.restores.up_to(steps).to_vec(),
            inherited: self.inherited.filter(|(at, _)| *at <= steps),
            lamps: self.lamps.map(|since| since.filter(|at| *at <= steps)),
        }
    }

    /// The last transaction that was committed when `steps` steps were shown.
    pub(crate) fn committed(&self, steps: u64) -> Zxid {
        let newest = self.commits.up_to(steps).iter().rev();
        let mut standing = newest.map(|(_, zxid)| *zxid);
        let last = standing.find(|zxid| !self.has_ended(*zxid, steps));
        last.unwrap_or_else(|| self.inherited_by(steps))
    }

    /// The end of the history that was there before, when it was known to be committed by then.
    fn inherited_by(&self, steps: u64) -> Zxid {
        let known = self.inherited.filter(|(at, _)| *at <= steps);
        known.map_or(Zxid::ZERO, |(_, origin)| origin)
    }

    /// Was that transaction committed by then?
    pub(crate) fn is_committed(&self, zxid: Zxid, steps: u64) -> bool {
        if zxid <= self.inherited_by(steps) {
            return true;
        }
        self.committed_in(zxid).is_some_and(|at| at <= steps) && !self.has_ended(zxid, steps)
    }

    /// After how many steps that transaction was committed.
    pub(crate) fn committed_in(&self, zxid: Zxid) -> Option<u64> {
        let found = self.commits.binary_search_by_key(&zxid, |(_, z)| *z);
        found.ok().map(|at| self.commits[at].0)
    }

    /// Number of transactions after `from`, up to and including `to`, that were committed by then.
    pub(crate) fn committed_between(&self, from: Zxid, to: Zxid, steps: u64) -> u64 {
        let known = self.commits.up_to(steps);
        let start = known.partition_point(|(_, zxid)| *zxid <= from);
        let between = known[start..].iter().take_while(|(_, zxid)| *zxid <= to);
        let standing = between.filter(|(_, zxid)| !self.has_ended(*zxid, steps));
        standing.count() as u64
    }

    /// Does that transaction change data? Opening and closing a session does not.
    pub(crate) fn is_write(&self, zxid: Zxid) -> bool {
        let found = self.sessions.binary_search_by_key(&zxid, |(_, z)| *z);
        found.is_err()
    }

    /// Committed writes after `from`: what would be missed if all ended there.
    pub(crate) fn writes_after(&self, from: Zxid, steps: u64) -> u64 {
        let all = self.committed_between(from, Zxid(i64::MAX), steps);
        let start = self.sessions.partition_point(|(_, zxid)| *zxid <= from);
        let sessions = self.sessions[start..].iter();
        let counted = sessions.filter(|(_, zxid)| self.is_committed(*zxid, steps));
        all - counted.count() as u64
    }

    /// The lines of its script, see [`super::BranchState::script_with_places`].
    pub(crate) fn lines(&self) -> &[(u64, u32)] {
        &self.lines
    }

    /// What the bench remembers when `steps` steps are shown.
    pub(crate) fn recall(&self, steps: u64) -> Recall<'_> {
        self.memory.at(steps)
    }

    /// Deaths with the number of steps shown then.
    pub(crate) fn deaths(&self) -> &[(u64, (ServerId, Text))] {
        &self.deaths
    }

    /// Snapshots and backups, in the order in which they were finished.
    pub(crate) fn copies(&self) -> &[(u64, Copied)] {
        &self.copies
    }

    /// When that server died.
    pub(crate) fn deaths_of(&self, server: ServerId) -> impl Iterator<Item = u64> {
        let deaths = self.deaths.iter();
        deaths.filter_map(move |(at, (died, _))| (*died == server).then_some(*at))
    }

    /// Who died with the last of so many steps, and for which time.
    pub(crate) fn death_at(&self, steps: u64) -> Option<(ServerId, u32)> {
        let (_, (server, _)) = self.deaths.iter().find(|(at, _)| *at == steps)?;
        let before = self.deaths_of(*server).take_while(|at| *at <= steps);
        Some((*server, u32::try_from(before.count()).ok()?))
    }

    /// Committed transactions, each with the number of steps after which it is.
    pub(crate) fn commits(&self) -> &[(u64, Zxid)] {
        &self.commits
    }
}

impl Witness for BranchIndex {
    fn line(&mut self, _: Instant, line: &Line) {
        let takes_no_time = matches!(
            line.action,
            Action::Ensemble(_) | Action::Beat(_) | Action::Note(_) | Action::Expect(_)
        );
        let from = self.steps + u64::from(!takes_no_time);
        self.lines.push((from, line.at.line));
    }

    fn step(&mut self, step: &Step, timeline: &Timeline) {
        self.note(step, timeline);
    }
}

fn copied(step: &Step, outcome: &Outcome) -> Option<Copied> {
    let (server, to, backup) = match (outcome, step.actor) {
        (
            Outcome::Effect(Effect::Decide(Decision::SnapshotDone { zxid, .. })),
            Actor::Server(id),
        ) => (id, *zxid, None),
        (
            Outcome::Vault(VaultEvent::Taken {
                backup,
                server,
                zxid,
                ..
            }),
            _,
        ) => (*server, *zxid, Some(Arc::clone(backup))),
        _ => return None,
    };
    Some(Copied { to, server, backup })
}

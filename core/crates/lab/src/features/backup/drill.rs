//! A drill is a rehearsal: it tries a restore on copies of the run, so that the user sees the result before doing it.
//!
//! The run itself is not changed. The first trial follows the restore plan exactly. In each further trial, one server also loses
//! power just as the restored servers start, or starts only after the others are serving.
//!
//! Each trial is a fork of the run that continues until the servers serve or a limit is reached. The writes that were
//! acknowledged before the drill are then looked up in the ledger, which lists what clients were told and where each write is
//! now. A plan that normally loses nothing may lose everything if one more server fails meanwhile, so each server that the plan
//! does not touch fails in a trial of its own.
//!
//! The user can keep a trial as an ordinary branch and step through it.
//!
//! A drill is not a proof: it tries only the failures listed here, and each only once.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use zablab_script::scenario::print;
use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::state::Role;
use zablab_sim::world::command::{Command, CrashKind};
use zablab_sim::world::vault::{RestoreOrder, RestorePoint, VaultOrder};
use zablab_sim::world::{Host, World};
use zablab_store::base::{ClientId, Duration, Gather, Instant, ServerId, StepId};
use zablab_store::model::Zxid;
use zablab_store::tree::{DataTree, Database};
use zablab_view::difference::{DifferenceRow, TreeDifference};
use zablab_view::frame::Zx;
use zablab_view::ledger::{Fate, LedgerRow, LedgerView};
use zablab_view::machines;
use zablab_view::{LogIndex, Text};

use crate::base::notice::{CurrentNotice, NoticeKind};
use crate::playing::player::Player;
use crate::run::{BranchState, Run, Shown};

/// How long a trial restore waits for the servers to serve clients again, in simulated time.
const PATIENCE: Duration = Duration::from_s(30);
/// How long the servers must keep serving clients before a trial restore ends.
const REST: Duration = Duration::from_s(1);
/// The step limit of one trial.
const STEPS_MAX: u64 = 40_000;
/// The maximum number of lost writes that an outcome lists.
const NAMED: usize = 40;

/// The restore that an operator intends to perform.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Plan {
    /// Copies backup files onto servers and starts them.
    Files {
        /// The backup for each server. Servers may get different ones.
        to: BTreeMap<ServerId, String>,
        /// Whether all servers are stopped and restarted, or only those that get files.
        all_stop: bool,
    },
    /// Rolls all members back together to one transaction of a backup, and declares which writes are lost.
    Joint {
        backup: String,
        /// The last transaction to keep. `None` means the end of the backup.
        until: Option<Zx>,
    },
    /// Wipes one disk and lets the leader resynchronize it, without a backup.
    Resync(ServerId),
}

/// An extra failure that a trial restore adds to the operator's plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Variation {
    None,
    /// A server loses power when the restored ones start.
    Dies(ServerId),
    /// A server starts only after the others are serving.
    Late(ServerId),
}

/// The result of one trial restore, which runs on a copy of the simulation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrialOutcome {
    pub variation: Variation,
    /// The microseconds from the start of the plan until all running servers first served clients, or `None` if they never
    /// did. A server that is down at that time, such as one that starts late, is not waited for.
    pub serves_after_us: Option<u64>,
    /// The number of acknowledged writes that the trial lost and that were not lost before it.
    pub lost: u64,
    /// The number of acknowledged writes that were lost before the trial and that the trial has recovered.
    pub back: u64,
    /// The number of acknowledged writes that were lost before the trial and still are.
    pub still: u64,
    /// The first few of the newly lost writes, oldest first.
    pub named: Vec<LostWrite>,
    /// The invariants that are violated after the trial and were not before it.
    pub red: Vec<String>,
    /// The state of each server at the end.
    pub servers: Vec<FinalServer>,
    /// How the data tree that clients can read has changed. `None` if no server was serving before the trial, or none after it.
    pub tree: Option<TreeChange>,
}

/// How a trial restore changed the data tree that clients can read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TreeChange {
    /// The zxid of the last transaction in the tree before the restore, and in the tree after it.
    pub zxids: [Zx; 2],
    /// The paths that differ, in ascending order.
    pub rows: Vec<DifferenceRow>,
    /// The number of further differing paths, which are left out of `rows`.
    pub more: u64,
}

/// An acknowledged write that was lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostWrite {
    pub zxid: Zx,
    /// The client that got the OK.
    pub client: String,
    /// The request, such as `create /orders/2`.
    pub request: String,
}

/// A server at the end of a trial.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FinalServer {
    pub server: ServerId,
    /// `None` if the server is down.
    pub role: Option<Role>,
    /// The last transaction that the server has applied.
    pub zxid: Option<Zx>,
}

/// The progress and the results of a drill (a trial restore), as the page shows them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DrillView {
    pub plan: Plan,
    /// The plan as lines of a script.
    pub lines: Vec<String>,
    /// The results of the finished trials. The first trial follows the plan without any extra failure.
    pub done: Vec<TrialOutcome>,
    /// The total number of trials.
    pub all: usize,
    /// For a joint restore (a rollback of all servers), the number of acknowledged writes that it discards on purpose.
    pub declared: Option<u64>,
    /// The reason why the plan cannot be carried out, if it was refused.
    pub refused: Option<Text>,
}

impl DrillView {
    /// Whether trials are still to be run.
    pub fn runs(&self) -> bool {
        self.refused.is_none() && self.done.len() < self.all
    }
}

/// One step of a plan.
#[derive(Clone, Debug)]
enum PlanStep {
    Do(Command),
    /// Simulates until all running servers serve.
    Settle,
}

/// A running or finished drill, that is, a set of trial restores on copies of the run.
#[derive(Clone, Debug)]
struct Drill {
    /// The position in the run at which the drill started.
    of: Shown,
    view: DrillView,
    before: StateBeforeDrill,
    parts: Vec<PlanStep>,
    /// The extra failure (a crash or a late start) of each trial, in the order in which the trials run.
    variations: Vec<Variation>,
    now: Option<DrillTrial>,
    kept: Vec<Arc<BranchState>>,
}

/// The state before the drill, so that earlier damage is not blamed on the plan.
#[derive(Clone, Debug)]
struct StateBeforeDrill {
    lost: BTreeSet<(ClientId, u32)>,
    lost_count: u64,
    violated: BTreeSet<String>,
    at: Instant,
    /// The tree that clients could read.
    tree: Option<(Zxid, DataTree)>,
}

/// A running trial.
#[derive(Clone, Debug)]
struct DrillTrial {
    variation: Variation,
    branch: BranchState,
    parts: VecDeque<PlanStep>,
    /// The simulated time at which the current wait for the servers to serve (a `Settle` step) began.
    waits: Option<Instant>,
    /// The time since which all running servers have been serving.
    serves: Option<Instant>,
    /// When all running servers first served.
    served: Option<Instant>,
    steps: u64,
}

/// The running or most recent drill. It is valid only at the position at which it started.
#[derive(Clone, Debug, Default)]
pub(crate) struct Drills {
    current: Option<Drill>,
}

impl Drills {
    /// Starts a drill (a set of trial restores) at the current step, and discards the previous one.
    pub(crate) fn begin(&mut self, player: &mut Player, plan: Plan) {
        player.clock.pause();
        let run = &player.run;
        let ledger = player.screen.ledger(run);
        let Some(world) = run.world() else {
            return;
        };
        let lost = ledger.rows.iter().filter(|row| is_lost(row));
        let before = StateBeforeDrill {
            lost: lost.map(|row| (row.client, row.entry)).gather(),
            lost_count: ledger.lost,
            violated: violated(run.branch().timeline.monitor(), run.at()),
            at: world.now(),
            tree: served(world).map(|db| (db.last_zxid, db.tree.clone())),
        };
        let parts = parts(&plan, world);
        let variations = variations(&plan, world);
        let forecast = order(&plan, world).and_then(|order| world.forecast(&order).ok());
        self.current = Some(Drill {
            of: run.shown_moment(),
            before,
            view: DrillView {
                plan,
                lines: lines(&parts),
                done: Vec::new(),
                all: variations.len(),
                declared: forecast.map(|declared| declared.lost.len() as u64),
                refused: None,
            },
            parts,
            variations,
            now: None,
            kept: Vec::new(),
        });
    }

    /// Returns the progress and results of the trial restores, if they were started at the current position in the run.
    pub(crate) fn view(&self, run: &Run) -> Option<DrillView> {
        let drill = self
            .current
            .as_ref()
            .filter(|d| d.of == run.shown_moment())?;
        Some(drill.view.clone())
    }

    /// Simulates the trial restores for at most `steps` steps. Returns true while there is more to do.
    pub(crate) fn advance(&mut self, run: &Run, status: &mut CurrentNotice, steps: u64) -> bool {
        let shown = run.shown_moment();
        let Some(mut drill) = self.current.take_if(|drill| drill.view.runs()) else {
            return false;
        };
        if drill.of != shown {
            return false;
        }
        status.mark_changed();
        let mut left = steps;
        while left > 0 && drill.view.runs() {
            // Beginning a trial counts as one step of the `steps` budget.
            left -= u64::from(drill.now.is_none());
            let mut trial = drill.now.take().unwrap_or_else(|| {
                let variation = drill.variations[drill.view.done.len()];
                DrillTrial {
                    variation,
                    branch: run.branch().fork(run.at(), String::new()),
                    parts: varied(variation, &drill.parts),
                    waits: None,
                    serves: None,
                    served: None,
                    steps: 0,
                }
            });
            match trial.go(&mut left) {
                Err(why) => drill.view.refused = Some(why),
                Ok(true) => drill.now = Some(trial),
                Ok(false) => drill.finish_trial(trial),
            }
        }
        let more = drill.view.runs();
        self.current = Some(drill);
        more
    }

    /// Turns a trial into a branch, and shows its first step.
    pub(crate) fn keep_trial(&mut self, player: &mut Player, at: usize) {
        let shown = player.run.shown_moment();
        let drill = self.current.as_ref().filter(|drill| drill.of == shown);
        let Some(kept) = drill.and_then(|drill| drill.kept.get(at)).cloned() else {
            return player.status.say(NoticeKind::Refused, gone());
        };
        if let Err(why) = player.run.check_room_for_branch() {
            return player.status.say(NoticeKind::Limit, why);
        }
        self.current = None;
        let (from, recording) = (kept.from, kept.timeline.recording());
        let restore = recording.commands[recording.commands_before(from)..].first();
        player.reader.layout_choice.restore = restore.cloned();
        player.adopt(BranchState::clone(&kept), from, |branch, _| {
            // A branch's name, such as b2, would pass for that of a backup here.
            text!(
                "A new branch shows the drill from step {from}. Play it, or step through it.",
                "新分支是这次演练，从第 {from} 步开始。可以播放，也可以逐步查看。";
                from = branch.from
            )
        });
    }
}

impl Drill {
    fn finish_trial(&mut self, trial: DrillTrial) {
        self.view.done.push(self.before.compare(&trial));
        let mut branch = trial.branch;
        branch.title = text!(
            "drill: {lines}",
            "演练：{lines}";
            lines = Text::new(self.view.lines.join("; "), self.view.lines.join("；"))
        );
        self.kept.push(Arc::new(branch));
    }
}

impl DrillTrial {
    /// Runs the trial for at most `left` steps, and subtracts the steps used from `left`. Returns true while there is more
    /// to do, or the reason if a command of the plan is refused.
    fn go(&mut self, left: &mut u64) -> Result<bool, Text> {
        while *left > 0 {
            match self.parts.front().cloned() {
                None => return Ok(false),
                Some(PlanStep::Do(command)) => {
                    let done = self.branch.perform(command);
                    done.map_err(|refusal| refusal.text())?;
                    self.parts.pop_front();
                    self.waits = None;
                }
                Some(PlanStep::Settle) => {
                    if self.settled() {
                        self.parts.pop_front();
                    }
                }
            }
            *left -= 1;
        }
        Ok(true)
    }

    /// Simulates one more event. Returns true once all running servers have served for a while, or a limit is reached.
    fn settled(&mut self) -> bool {
        let now = self.branch.timeline.now();
        let since = *self.waits.get_or_insert(now);
        if all_serve(self.branch.timeline.world()) {
            let serves = *self.serves.get_or_insert(now);
            self.served.get_or_insert(now);
            if now >= serves + REST {
                return true;
            }
        } else {
            self.serves = None;
        }
        self.steps += 1;
        let limit = since + PATIENCE;
        self.steps > STEPS_MAX || !self.branch.step_until(limit)
    }
}

impl StateBeforeDrill {
    fn compare(&self, trial: &DrillTrial) -> TrialOutcome {
        let timeline = &trial.branch.timeline;
        let ledger = LedgerView::of(
            &trial.branch.writes(timeline.world()),
            &mut LogIndex::default(),
        );
        let before = |row: &&LedgerRow| self.lost.contains(&(row.client, row.entry));
        let newly = |row: &&LedgerRow| is_lost(row) && !before(row);
        let named = ledger.rows.iter().rev().filter(newly).filter_map(lost);
        let old = ledger.rows.iter().filter(before);
        let (still, back): (Vec<&LedgerRow>, Vec<&LedgerRow>) = old.partition(|row| is_lost(row));
        let now_violated = violated(timeline.monitor(), timeline.len());
        TrialOutcome {
            variation: trial.variation,
            serves_after_us: trial.served.map(|at| at.0 - self.at.0),
            lost: (ledger.lost + back.len() as u64).saturating_sub(self.lost_count),
            back: back.len() as u64,
            still: still.len() as u64,
            named: named.take(NAMED).collect(),
            red: now_violated.difference(&self.violated).cloned().collect(),
            servers: machines::in_service(timeline.world())
                .map(standing)
                .collect(),
            tree: self.change(timeline.world()),
        }
    }

    fn change(&self, world: &World) -> Option<TreeChange> {
        let ((before, old), now) = (self.tree.as_ref()?, served(world)?);
        let (rows, more) = TreeDifference::rows_between(world, [old, &now.tree]);
        Some(TreeChange {
            zxids: [(*before).into(), now.last_zxid.into()],
            rows,
            more,
        })
    }
}

/// Returns the newest database that clients can read: of all serving servers, the one with the highest zxid.
fn served(world: &World) -> Option<&Database> {
    let processes = world.hosts().iter().flat_map(|host| &host.process);
    let serving = processes.filter(|peer| peer.serves());
    serving.map(Peer::db).max_by_key(|db| db.last_zxid)
}

fn is_lost(row: &LedgerRow) -> bool {
    row.told.is_some() && matches!(row.fate, Fate::Lost(_))
}

fn lost(row: &LedgerRow) -> Option<LostWrite> {
    Some(LostWrite {
        zxid: row.zxid?,
        client: row.name.clone(),
        request: row.request.clone(),
    })
}

/// Returns the invariants that are violated after this many steps.
fn violated(monitor: &zablab_sim::check::Monitor, steps: u64) -> BTreeSet<String> {
    let invariants = monitor
        .verdicts()
        .before(StepId(steps))
        .invariants()
        .into_iter();
    invariants
        .filter(|invariant| invariant.verdict.as_bool() == Some(false))
        .map(|invariant| invariant.name.to_owned())
        .gather()
}

fn standing(host: &Host) -> FinalServer {
    let status = host.process.as_ref().map(|peer| peer.status());
    FinalServer {
        server: host.id,
        role: status.map(|status| status.role),
        zxid: status.map(|status| status.applied.into()),
    }
}

/// Whether at least one server is running, and all running servers serve clients.
fn all_serve(world: &World) -> bool {
    let up = || world.hosts().iter().flat_map(|host| &host.process);
    up().next().is_some() && up().all(Peer::serves)
}

/// Returns the steps of a plan, in order.
fn parts(plan: &Plan, world: &World) -> Vec<PlanStep> {
    let all = || machines::in_service(world).map(|host| host.id);
    let stop = |server: ServerId| {
        world.host(server).is_up().then_some(Command::Crash {
            server,
            kind: CrashKind::Process,
        })
    };
    let mut commands = Vec::new();
    match plan {
        Plan::Files { to, all_stop } => {
            let touched = all().filter(|id| *all_stop || to.contains_key(id));
            let touched: Vec<ServerId> = touched.collect();
            commands.extend(touched.iter().filter_map(|id| stop(*id)));
            commands.extend(to.iter().map(|(to, backup)| Command::Copy {
                name: backup.clone(),
                to: *to,
            }));
            commands.extend(touched.into_iter().map(Command::Restart));
        }
        Plan::Joint { .. } => commands.extend(order(plan, world).map(restore)),
        Plan::Resync(server) => {
            commands.extend(stop(*server));
            commands.push(Command::Wipe(*server));
            commands.push(Command::Restart(*server));
        }
    }
    let parts = commands.into_iter().map(PlanStep::Do);
    parts.chain([PlanStep::Settle]).collect()
}

/// Returns the restore command's arguments if the plan is a joint restore (a rollback of all servers).
fn order(plan: &Plan, world: &World) -> Option<RestoreOrder> {
    let Plan::Joint { backup, until } = plan else {
        return None;
    };
    let all = machines::in_service(world).map(|host| host.id).collect();
    Some(RestoreOrder {
        until: until.map(|zx| RestorePoint::Zxid(zx.into())),
        ..RestoreOrder::whole(backup, all)
    })
}

fn restore(order: RestoreOrder) -> Command {
    Command::Vault(VaultOrder::Restore(order))
}

/// Lists the trial restores to run: the plan as it is, and one for each voter that could also crash or start late. A joint
/// restore (a rollback of all servers) gets only the first.
fn variations(plan: &Plan, world: &World) -> Vec<Variation> {
    let voters = &world.ensemble().voters;
    let fails = |id: &ServerId| match plan {
        // A standalone server has no peer that could fail.
        _ if voters.len() == 1 => None,
        _ if world.host(*id).is_spare => None,
        Plan::Joint { .. } => None,
        Plan::Files { all_stop: true, .. } => Some(Variation::Late(*id)),
        Plan::Files { to, .. } if to.contains_key(id) => None,
        Plan::Resync(server) if server == id => None,
        _ => world.host(*id).is_up().then_some(Variation::Dies(*id)),
    };
    let others = voters.iter().filter_map(fails);
    [Variation::None].into_iter().chain(others).collect()
}

/// Adds a trial's extra failure (a crash or a late start) to the steps of a restore plan.
fn varied(variation: Variation, parts: &[PlanStep]) -> VecDeque<PlanStep> {
    let mut parts: VecDeque<PlanStep> = parts.iter().cloned().collect();
    match variation {
        Variation::None => {}
        Variation::Dies(server) => {
            let kind = CrashKind::Power;
            parts.insert(
                parts.len() - 1,
                PlanStep::Do(Command::Crash { server, kind }),
            );
        }
        Variation::Late(server) => {
            let starts = |part: &PlanStep| matches!(part, PlanStep::Do(Command::Restart(id)) if *id == server);
            parts.retain(|part| !starts(part));
            parts.extend([PlanStep::Do(Command::Restart(server)), PlanStep::Settle]);
        }
    }
    parts
}

fn lines(parts: &[PlanStep]) -> Vec<String> {
    let said = parts.iter().filter_map(|part| match part {
        PlanStep::Do(command) => Some(print::command(command)),
        PlanStep::Settle => None,
    });
    said.collect()
}

fn gone() -> Text {
    text!(
        "You are at another moment now. Try the drill again.",
        "当前时刻已变，请重新演练。"
    )
}

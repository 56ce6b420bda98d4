//! Views that are computed only while their panel is open: trees, their differences, and the backups.

use std::collections::BTreeSet;

use zablab_sim::world::{Outcome, RequestOutcome, Step};
use zablab_store::base::{ClientId, Instant, ServerId};
use zablab_store::model::Zxid;
use zablab_view::difference::TreeDifference;
use zablab_view::ledger::LedgerView;
use zablab_view::tree::TreeView;
use zablab_view::vault::{DisasterCostView, VaultView};
use zablab_view::{LogIndex, cover};

use crate::run::{EventLine, Run, event};

/// Returns a server's data tree at the current step (see [`TreeView::of`]), or `None` if its process is not running.
pub(crate) fn tree(run: &Run, server: ServerId, toggled: &BTreeSet<String>) -> Option<TreeView> {
    let moment = run.branch().timeline.here()?;
    TreeView::of(&moment.world, moment.step.as_ref(), server, toggled)
}

/// Compares the data trees of two servers. Returns `None` if the process of either is not running.
pub(crate) fn tree_difference(
    run: &Run,
    left: ServerId,
    right: ServerId,
) -> Option<TreeDifference> {
    let index = &run.branch().index;
    let between = |after: Zxid, to: Zxid| index.commits().committed_between(after, to, run.at());
    let monitor = run.branch().timeline.monitor();
    TreeDifference::of(run.world()?, [left, right], between, monitor)
}

/// Returns the data of the backup panel at the current step: the backups, the recoveries, and the acknowledged writes that are
/// lost.
pub(crate) fn vault(run: &Run, logs: &mut LogIndex) -> VaultView {
    let branch = run.branch();
    let Some(moment) = branch.timeline.here() else {
        return VaultView::default();
    };
    let lost = LedgerView::lost(&branch.writes(&moment.world), logs);
    let (index, at) = (&branch.index, run.at());
    let behind = |reached: Zxid| index.commits().writes_after(reached, at);
    let gap = cover::gap(&moment.world, index.commits().newest(at), &behind);
    // A write that a restore has discarded no longer counts as committed.
    let in_gap = |zxid: &&Zxid| {
        gap.is_some_and(|gap| **zxid > gap.after.into()) && index.commits().is_committed(**zxid, at)
    };
    let monitor = branch.timeline.monitor();
    let toll = monitor.disaster_cost_at(at, &lost, index.recoveries.after_outage(at));
    VaultView {
        recoveries: index.recoveries.by(at).to_vec(),
        gap,
        lost_in_gap: lost.iter().filter(in_gap).count(),
        toll: toll.as_ref().map(DisasterCostView::from),
        ..VaultView::without_history(&moment.world)
    }
}

/// Returns the step in which a client got the reply to a request, or lost its connection. The client's history records only the
/// time, so the steps at that time are replayed to find it.
pub(crate) fn step_told(run: &Run, client: ClientId, entry: u32) -> Option<u64> {
    let timeline = &run.branch().timeline;
    let asked = timeline.world().clients().get(usize::from(client.0))?;
    let at = match asked.history.get(entry as usize)?.outcome {
        RequestOutcome::Told { at, .. } | RequestOutcome::Unknown { at } => at,
        RequestOutcome::Pending | RequestOutcome::Expired { .. } => return None,
    };
    let first = timeline.briefs().first_at(at);
    let end = timeline.briefs().first_at(Instant(at.0 + 1));
    let steps = timeline.steps(first..end);
    let found = steps.iter().find(|step| tells(step, client, entry));
    found.map(|step| step.id.0)
}

/// Returns all events that happen at the current simulated time, or nothing if there is only one.
pub(crate) fn concurrent(run: &Run) -> Vec<EventLine> {
    let branch = run.branch();
    let instant = branch.instant(run.at());
    if instant.end <= instant.start + 1 {
        return Vec::new();
    }
    let steps = branch.timeline.steps(instant);
    let world = branch.timeline.world();
    steps.iter().map(|step| event(step, world)).collect()
}

/// Whether the client learns the final outcome of a request in this step.
fn tells(step: &Step, who: ClientId, entry: u32) -> bool {
    step.outcomes.iter().any(|outcome| match outcome {
        Outcome::Told {
            client,
            entry: told,
            ..
        } => *client == who && *told == entry,
        Outcome::Unknown { client, entries } => *client == who && entries.contains(&entry),
        _ => false,
    })
}

//! Tests the `Writes` model, which tells where each write is stored and whether it was kept or lost. The model must agree
//! with the invariant checker, with the result of recovering each disk, and with the views that display it.
//!
//! The checker tracks disks through the effects of each step, while the model reads the bytes on the disks. The two are
//! compared after every step that is not a heartbeat.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use zablab_core::base::ServerId;
use zablab_core::check::Monitor;
use zablab_core::history::{Timeline, classify};
use zablab_core::model::{TxnBody, Zxid};
use zablab_core::protocol::{Decision, Effect};
use zablab_core::scenario::generate::{self, Class};
use zablab_core::scenario::{Options, Runner};
use zablab_core::storage::{LastLog, recover, scan};
use zablab_core::view::frame::{CellState, InLog, counted_first};
use zablab_core::view::ledger::LedgerView;
use zablab_core::view::writes::{Fate, Gone, Notes, Told, WriteId, WriteState, Writes};
use zablab_core::view::{Frame, FrameInput, LogIndex};
use zablab_core::world::vault::VaultEvent;
use zablab_core::world::{Outcome, Step, World};
use zablab_tests::scripts;
use zablab_tests::{Extent, seeds, sweep};

/// The number of random runs for each fault class, unless `ZABLAB_SEEDS` asks for more.
const SEEDS: u64 = 50;
/// The expensive comparisons are made once in this many steps.
const SAMPLE: usize = 16;
/// Scripts with more writes than this are left out, because they test other things and would take most of the time.
const WRITES_MAX: usize = 100;

type States = BTreeMap<WriteId, WriteState>;

macro_rules! ensure {
    ($holds:expr, $($why:tt)*) => {
        if !$holds {
            return Err(format!($($why)*));
        }
    };
}

sweep!(
    #[ignore = "slow"]
    the_model_agrees_with_the_checker_and_the_views_in_random_runs
);
fn the_model_agrees_with_the_checker_and_the_views_in_random_runs(extent: Extent) {
    let runs = seeds::or_fresh(1..=extent.seeds(SEEDS))
        .flat_map(|seed| [(seed, Class::A), (seed, Class::B)]);
    let wrong = runs.filter_map(|(seed, class)| {
        let why = check(generate::play(seed, class).0.timeline()).err()?;
        Some(format!("seed {seed} {class:?}: {why}"))
    });
    let wrong: Vec<String> = wrong.collect();
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

sweep!(
    #[ignore = "slow"]
    the_model_agrees_with_the_checker_and_the_views_under_reconfigurations
);
fn the_model_agrees_with_the_checker_and_the_views_under_reconfigurations(extent: Extent) {
    let wrong = seeds::or_fresh(1..=extent.seeds(SEEDS) / 2).filter_map(|seed| {
        let why = check(generate::play_with_reconfigurations(seed).0.timeline()).err()?;
        Some(format!("seed {seed}: {why}"))
    });
    let wrong: Vec<String> = wrong.collect();
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

sweep!(
    #[ignore = "slow"]
    the_model_agrees_with_the_checker_and_the_views_in_scripts
);
fn the_model_agrees_with_the_checker_and_the_views_in_scripts(extent: Extent) {
    let wrong = scripts::swept(extent).into_iter().filter_map(|path| {
        let program = Arc::new(scripts::read(&path));
        let mut runner = Runner::new(program, Options::default()).without_causes();
        runner.finish_with(&mut ());
        let timeline =
            Some(runner.timeline()).filter(|it| it.monitor().seen().count() <= WRITES_MAX);
        Some(format!("{}: {}", path.display(), check(timeline?).err()?))
    });
    let wrong: Vec<String> = wrong.collect();
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

pub(super) fn check(timeline: &Timeline) -> Result<(), String> {
    let whole = Notes::of(timeline);
    let (mut notes, mut monitor) = (Notes::default(), Monitor::new(timeline.world().config()));
    let (mut walk, mut logs) = (timeline.walk(0), LogIndex::default());
    let (mut before, mut count, mut is_just_restored) = (States::new(), 0, false);
    while let Some(step) = walk.next(timeline) {
        let world = walk.world();
        monitor.observe(&step, world);
        notes.note(&step, world, &monitor);
        if classify::is_background(&step) {
            continue;
        }
        count += 1;
        for outcome in &step.outcomes {
            match outcome {
                Outcome::Vault(VaultEvent::Restored { .. }) => is_just_restored = true,
                Outcome::Effect(Effect::Decide(Decision::Established { .. })) => {
                    is_just_restored = false
                }
                _ => {}
            }
        }
        let writes = Writes::at(world, &monitor, &notes);
        let now = states(&writes, &mut logs);
        let mut compare = || {
            with_checker(&writes, &monitor, &now, is_just_restored)?;
            with_step_before(&monitor, &before, &now)?;
            if count % SAMPLE == 0 {
                let later = Writes::at(world, timeline.monitor(), &whole);
                let mut pairs = now.values().zip(states(&later, &mut logs).into_values());
                let differs = pairs.find(|(now, later)| *now != later);
                ensure!(differs.is_none(), "the future shows: {differs:?}");
                with_recovery(world, &now)?;
                with_views(&writes, &step, &now, &mut logs)?;
            }
            Ok(())
        };
        compare().map_err(|why: String| format!("step {}: {why}", step.id.0))?;
        before = now;
    }
    Ok(())
}

/// Every write that was asked for or proposed so far.
fn states(writes: &Writes<'_>, logs: &mut LogIndex) -> States {
    let asked = writes.world().clients().iter().flat_map(|client| {
        let all = (0..).zip(client.history.iter());
        let own = all.filter(|(_, asked)| asked.request.is_write());
        own.map(|(entry, _)| WriteId::request(client.id, entry))
    });
    let proposed = writes.transactions().map(|record| writes.id_of(record));
    let ids: BTreeSet<WriteId> = asked.chain(proposed).collect();
    ids.into_iter()
        .map(|id| (id, writes.state(id, logs)))
        .collect()
}

fn brief(write: &WriteState) -> String {
    let places = write
        .places
        .iter()
        .map(|it| (it.state, it.durable, it.record));
    let (zxid, places): (_, Vec<_>) = (write.zxid.unwrap_or(Zxid::ZERO), places.collect());
    format!(
        "{} {zxid} is {:?}, {:?}, {places:?}",
        write.id, write.fate, write.told
    )
}

fn with_checker(
    writes: &Writes<'_>,
    monitor: &Monitor,
    now: &States,
    is_just_restored: bool,
) -> Result<(), String> {
    let world = writes.world();
    let lost = monitor.lost();
    // Detects a damaged log, on which the checker may wrongly report a write as lost. Without a durable snapshot, the
    // checker reads the log from its start and stops at the first damaged record.
    let has_fault = |server: &ServerId| {
        let mut records = scan::records(&world.host(*server).disk, Zxid(1), LastLog::MayBeTorn);
        records.any(|it| it.is_err())
    };
    for write in now.values() {
        let is_ok = matches!(write.told, Told::Ok(_));
        ensure!(
            !is_ok || write.fate.was_committed(),
            "not committed: {}",
            brief(write)
        );
        let Some(zxid) = write.zxid.filter(|_| world.config().protocol.has_leader()) else {
            continue;
        };
        // The invariant checker tracks only one transaction per zxid, so skip a zxid that was used twice.
        if writes.with_zxid(zxid).count() > 1 {
            continue;
        }
        let known = monitor
            .transaction(zxid)
            .ok_or_else(|| format!("unknown: {}", brief(write)))?;
        // The checker counts a failed multi request as confirmed, because the reply itself has no error code. The errors are
        // in the results of its operations.
        let is_multi = matches!(known.record.txn.body, TxnBody::Multi(_));
        let is_answered = is_ok || is_multi && matches!(write.told, Told::Refused(_));
        ensure!(
            is_answered == known.confirmed.is_some(),
            "confirmed: {}",
            brief(write)
        );
        if known.declared.is_some() {
            continue;
        }
        let committed = monitor.is_committed(zxid);
        ensure!(
            committed == write.fate.was_committed(),
            "committed {committed}: {}",
            brief(write)
        );
        // Right after the whole ensemble was restored from a backup, ignore the checker's claim that a leader has discarded
        // a committed write. Until a new leader is established, the checker still compares with the history of the previous
        // one.
        let overruled =
            monitor.overruled(zxid, world.steps()).is_some() && !(is_just_restored && committed);
        let is_found = || !lost.contains(&zxid) || write.durable_on.iter().all(has_fault);
        let agrees = match write.fate {
            Fate::Kept => is_found() && !overruled,
            // For an at-risk write, accept either verdict of the checker: still present, or discarded by a leader. The
            // checker ignores copies that are only in memory, and tracks only the newer of two leaders.
            Fate::AtRisk => is_found() || overruled,
            Fate::Lost(Gone::Overruled { .. }) | Fate::Dropped(Gone::Overruled { .. }) => overruled,
            Fate::Lost(_) => lost.contains(&zxid) || zxid <= monitor.origin(),
            Fate::Open | Fate::Dropped(_) => !overruled,
            Fate::NotSent | Fate::OnItsWay | Fate::NeverProposed => false,
        };
        ensure!(
            agrees,
            "lost {}, overruled {overruled}: {}",
            lost.contains(&zxid),
            brief(write)
        );
        let is_safe = !committed || write.fate == Fate::Kept;
        ensure!(
            is_safe || !keeps_promises(world, monitor),
            "not kept: {}",
            brief(write)
        );
    }
    Ok(())
}

fn keeps_promises(world: &World, monitor: &Monitor) -> bool {
    monitor.assumptions_hold() && world.config().protocol.has_leader()
}

/// Compares the state of each write with its state one step earlier. As long as ZooKeeper's fault assumptions hold, a write
/// that was reported as gone must not come back, except through a restore.
fn with_step_before(monitor: &Monitor, before: &States, now: &States) -> Result<(), String> {
    for (old, new) in before
        .values()
        .filter_map(|old| Some((old, now.get(&old.id)?)))
    {
        let was_gone = old.fate == Fate::NeverProposed || old.fate.gone().is_some();
        let is_gone = new.fate == Fate::NeverProposed || new.fate.gone().is_some();
        let was_declared = old.fate.gone() == Some(Gone::Declared);
        ensure!(
            !was_gone || is_gone || was_declared || !monitor.assumptions_hold(),
            "after {:?}: {}",
            old.fate,
            brief(new)
        );
        ensure!(
            old.zxid.is_none() || old.zxid == new.zxid,
            "another zxid: {}",
            brief(new)
        );
    }
    Ok(())
}

/// Every write that the model calls durable is recovered after a power loss.
fn with_recovery(world: &World, now: &States) -> Result<(), String> {
    for host in world.hosts() {
        let places = || now.values().map(|write| (write, write.on(host.id)));
        // Skip damaged logs. Recovery stops at a damaged record, but the model also reports the records after it.
        if places().any(|(_, place)| matches!(place.record, InLog::Damaged(_))) {
            continue;
        }
        let left = recover(&host.disk.durable_view(), &world.config().recover_options());
        let Ok(db) = left.outcome else {
            continue;
        };
        for (write, place) in places().filter(|(_, place)| place.durable) {
            let is_reached = place
                .zxid
                .is_some_and(|zxid| Zxid::from(zxid) <= db.last_zxid);
            ensure!(
                is_reached,
                "{} recovers to {}: {}",
                host.id,
                db.last_zxid,
                brief(write)
            );
        }
    }
    Ok(())
}

fn with_views(
    writes: &Writes<'_>,
    step: &Step,
    now: &States,
    logs: &mut LogIndex,
) -> Result<(), String> {
    let input = FrameInput {
        writes,
        step: Some(step),
        followed: None,
        named: Vec::new(),
        reads: Vec::new(),
        until: None,
        lamps: Vec::new(),
    };
    let (frame, ledger) = (Frame::of(input, logs), LedgerView::of(writes, logs));
    for row in &frame.servers {
        for entry in writes.log_of(row.id, 8, logs).entries {
            let place = writes.place(row.id, entry.id, entry.zxid, logs);
            let has_leader = !row.alone;
            ensure!(
                !has_leader || place == entry.place,
                "{entry:?} is also {place:?}"
            );
            let at = frame
                .columns
                .shown
                .iter()
                .position(|it| *it == entry.zxid.into());
            let cell = at.map(|at| (row.cells[at].state, row.cells[at].durable));
            let is_same = cell.is_none_or(|it| it == (entry.place.state, entry.place.durable));
            ensure!(is_same, "{entry:?} has the cell {cell:?}");
        }
    }
    for row in &ledger.rows {
        let id = WriteId::request(row.client, row.entry);
        let (why, is_lost) = (brief(&now[&id]), matches!(row.fate, Fate::Lost(_)));
        let is_given_up = row.fate == Fate::Lost(Gone::Declared) && row.told.is_some();
        let client = &writes.world().clients()[usize::from(row.client.0)];
        let listed = frame.clients.iter().find(|it| it.id == row.client);
        ensure!(listed.is_some() || client.has_left(), "no client: {why}");
        if let Some(listed) = listed.filter(|_| client.history.len() == row.entry as usize + 1) {
            let line = listed.request.as_ref();
            let is_marked = line.is_some_and(|it| it.lost);
            ensure!(
                is_marked == (is_lost && row.told.is_some()),
                "client: {why}"
            );
            ensure!(
                line.is_some_and(|it| it.given_up) == is_given_up,
                "client, given up: {why}"
            );
        }
        let mut shown = frame.columns.shown.iter();
        let at = shown.position(|it| Some(*it) == row.zxid && writes.named_by((*it).into()) == id);
        let Some(at) = at.filter(|_| !frame.servers[0].alone) else {
            continue;
        };
        let lists = &now[&id].lists;
        let voters = frame.servers.iter().filter(|it| lists.counts(it.id));
        let own = voters.map(|it| it.cells[at]).filter(|it| !it.rival);
        let is_shared = frame.servers.iter().any(|it| it.cells[at].rival);
        let durable = own.clone().filter(|it| it.durable).count();
        ensure!(
            is_shared || durable == usize::from(row.durable),
            "disks: {why}"
        );
        let is_marked = frame.columns.lost.contains(&at);
        ensure!(
            is_shared || is_marked == (is_lost && row.told.is_some()),
            "column: {why}"
        );
        ensure!(
            is_shared || frame.columns.given_up.contains(&at) == is_given_up,
            "column, given up: {why}"
        );
        ensure!(
            frame.columns.lens != Some(at) || row.fate == Fate::Open,
            "highlighted as undecided: {why}"
        );
        ensure!(
            frame.columns.open.contains(&at) == (row.fate == Fate::Open),
            "open: {why}"
        );
        let is_known = own.clone().any(|it| it.state == CellState::Committed);
        ensure!(!is_known || row.fate.was_committed(), "cell: {why}");
        if let Some(line) = frame
            .verdict
            .as_ref()
            .filter(|it| Some(it.zxid) == row.zxid)
        {
            let says_committed = line.fact.en.starts_with("committed");
            ensure!(
                says_committed == row.fate.was_committed(),
                "{}: {why}",
                line.fact.en
            );
            let bar = counted_first(&line.slots, |it| it.durable);
            let is_enough = match lists.change() {
                Some(_) => lists
                    .lists()
                    .all(|it| it.is_quorum(now[&id].durable_on.iter().copied())),
                None => row.durable >= line.majority,
            };
            ensure!(
                bar[usize::from(line.majority) - 1].durable == is_enough,
                "majority mark: {why}"
            );
            let is_gone = frame.followed.as_ref().is_some_and(|it| it.is_gone);
            ensure!(is_gone == row.fate.gone().is_some(), "followed: {why}");
        }
    }
    Ok(())
}

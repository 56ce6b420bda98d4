//! Builds a frame from the simulated world. A frame is the data that the page shows of the servers, logs and messages at one
//! instant.

use std::collections::BTreeSet;

use super::frame::{
    self, ByteScale, Columns, EnsembleView, Fold, Frame, InvariantView, ServerRow, Zx,
};
use super::rows::RowSource;
use super::{backup_transfers, phase, said, verdict};
use crate::facts::members::machines;
use crate::facts::members::quorum;
use crate::facts::servers::cover;
use crate::facts::servers::log_index::LogIndex;
use crate::facts::service;
use crate::facts::writes::{Fate, Gone, Told, WriteState, Writes};
use crate::panels::clients;
use crate::panels::clients::followed::{Followed, ReadView};
use crate::words::describe::wire;
use zablab_sim::protocol::zab::state::{Phase, Role};
use zablab_sim::world::{Cause, Message, Outcome, Step, World};
use zablab_store::base::{Gather, Order, ServerId};
use zablab_store::model::Zxid;

/// The maximum number of transactions that get their own column in the UI's table of logs. The page shows as many as fit.
const COLUMNS: usize = 24;
/// The maximum number of messages in a frame. A reader could not tell more messages apart.
const MESSAGES: usize = 150;
/// The approximate number of bytes at the end of a log file that are shown in the bar for a server's disk.
const BAR: u64 = 4_096;

/// What a frame is made from.
pub struct FrameInput<'a> {
    /// The world after the step, and the state of its writes.
    pub writes: &'a Writes<'a>,
    /// The step that led here, or `None` at the start of the run.
    pub step: Option<&'a Step>,
    /// The write whose progress the page tracks, if the lesson names one.
    pub followed: Option<Followed>,
    /// All writes that the lesson names. An entry is `None` while its client does not exist.
    pub named: Vec<Option<Followed>>,
    /// What the lesson's clients last read.
    pub reads: Vec<ReadView>,
    /// If the user has scrolled back in the table of logs, the newest transaction to show as a column.
    pub until: Option<Zxid>,
    /// The six safety invariants that the page lists, each with whether it holds.
    pub lamps: Vec<InvariantView>,
}

impl Frame {
    /// Builds the frame of one moment. `logs` is only a cache.
    pub fn of(input: FrameInput<'_>, logs: &mut LogIndex) -> Self {
        let FrameInput { writes, step, .. } = input;
        let world = writes.world();
        let until = input.until.unwrap_or(Zxid(i64::MAX));
        let sources = machines::in_service(world).map(|host| {
            let tail = logs.tail(host.id, &host.disk, COLUMNS, until);
            RowSource::of(host, tail, writes, logs)
        });
        let sources: Vec<RowSource<'_>> = sources.collect();
        let zxids = newest(&input, &sources, until, logs);
        let state = |zxid: &Zxid| writes.state(writes.named_by(*zxid), logs);
        let states: Vec<WriteState> = zxids.iter().map(state).collect();
        let servers = rows(writes, &sources, &zxids, &states, logs);
        let mut columns = columns(&input, &sources, &zxids, &states, &servers);
        let named = input.followed.and_then(|it| {
            let at = zxids.binary_search(&writes.record(it.id)?.zxid()).ok()?;
            Some((at, writes.state(it.id, logs)))
        });
        // If the lesson tracks a write that has a column, no other column may be highlighted, because `verdict` (the summary
        // below the table) describes that write. Its own column is highlighted only while the write is undecided.
        if let Some((at, _)) = named.as_ref().filter(|_| columns.lens.is_some()) {
            columns.lens = columns.open.contains(at).then_some(*at);
        }
        let newest = columns.lens.or(zxids.len().checked_sub(1));
        let judged = named.or_else(|| newest.map(|at| (at, states[at].clone())));
        // In a leaderless protocol each server assigns its own zxids, so one zxid can stand for different writes. Show no
        // summary then.
        let judged = judged.filter(|_| world.config().protocol.has_leader());
        let verdict = judged.map(|(at, write)| verdict::verdict(world, zxids[at], &write));
        let followed = input.followed.or_else(|| {
            // By default the newest write is tracked, unless it only creates a session.
            let write = Some(&states[newest?]).filter(|it| it.told != Told::Session)?;
            Followed::of(write.id, writes)
        });
        let mut follow = |it: Followed| it.view(writes, &zxids, logs);
        let commits = writes.commits();
        let behind = |zxid| commits.writes_after(zxid, world.steps());
        Self {
            followed: followed.map(&mut follow),
            named: input.named.iter().map(|it| it.map(&mut follow)).collect(),
            step: world.steps(),
            now_us: world.now().0,
            digest: format!("{:#018x}", world.digest()),
            ensemble: ensemble(world),
            deciders: states
                .iter()
                .map(|it| verdict::deciders(world, it))
                .collect(),
            scale: scale(&servers),
            messages: messages(world),
            lost: lost(step)
                .take(MESSAGES)
                .map(|m| wire::view(m, world, frame::MessageFate::Lost))
                .collect(),
            cuts: machines::cuts(world).collect(),
            groups: cover::groups(world),
            backups: cover::backups(world),
            // The writes that no backup covers are only shown in runs that have taken a backup.
            gap: cover::gap(world, commits.newest(world.steps()), &behind)
                .filter(|_| world.vault().iter().next().is_some()),
            cargo: backup_transfers::cargo(world, step),
            clients: clients::views(writes, step, logs),
            store: clients::store(world, step),
            caption: said::caption(world, step),
            phase: phase::phase(world, &servers, writes.recall()),
            verdict,
            columns,
            servers,
            lamps: input.lamps,
            reads: input.reads,
        }
    }
}

fn ensemble(world: &World) -> EnsembleView {
    let config = world.config();
    let count = |list: &[ServerId]| u8::try_from(list.len()).unwrap_or(u8::MAX);
    let own = config.profile.switches();
    EnsembleView {
        voters: count(&world.ensemble().voters),
        observers: count(&world.ensemble().observers),
        majority: u8::try_from(quorum::disks_needed(world)).unwrap_or(u8::MAX),
        protocol: config.protocol.name().to_owned(),
        tick_ms: config.tick.as_ms(),
        init_limit: config.init_limit,
        sync_limit: config.sync_limit,
        profile: config.profile.name().to_owned(),
        force_sync: config.force_sync,
        off: config
            .switches
            .off()
            .filter(|s| own.on(*s))
            .map(|s| s.card().name.to_owned())
            .collect(),
    }
}

/// The zxids that get a column in the UI's table of logs, ascending.
///
/// A write that the page tracks, or that was recently confirmed to a client, keeps its column even when no log holds it any
/// more, unless it is older than all other columns. If all logs are empty, as after a restore, the newest snapshot's zxid
/// gets a column.
fn newest(
    input: &FrameInput<'_>,
    sources: &[RowSource<'_>],
    until: Zxid,
    logs: &mut LogIndex,
) -> Vec<Zxid> {
    let writes = input.writes;
    let counts = |zxid: &Zxid| is_transaction(zxid) && *zxid <= until;
    let logged = sources.iter().flat_map(RowSource::zxids).filter(counts);
    let mut all: BTreeSet<Zxid> = logged.gather();
    if all.is_empty() {
        let snapshots = sources.iter().filter_map(|source| source.tail.snapshot());
        all.extend(snapshots.filter(counts).max());
    }
    let skip = all.len().saturating_sub(COLUMNS);
    let mut shown: BTreeSet<Zxid> = all.into_iter().skip(skip).gather();
    let first = shown.first().copied().unwrap_or(Zxid::ZERO);
    let zxid = |id| Some((id, writes.record(id)?.zxid()));
    let told: Vec<_> = writes
        .confirmed(COLUMNS)
        .into_iter()
        .filter_map(zxid)
        .collect();
    let named = input.named.iter().flatten().filter_map(|it| zxid(it.id));
    // A write that a server truncated from its log may still be in its data tree. If so, it keeps its column.
    let cut = writes.recall().all_cut().filter(|zxid| *zxid > first);
    let strays = cut.filter(|zxid| writes.is_in_any_data(*zxid, logs));
    let kept = told.iter().copied().chain(named).map(|(_, zxid)| zxid);
    shown.extend(
        kept.chain(strays)
            .filter(|zxid| counts(zxid) && *zxid > first),
    );
    // Also show confirmed writes that were lost and lie just before the first column, with no logged write or snapshot in
    // between.
    let before = older(sources, first).last().copied();
    for (id, zxid) in told {
        if before < Some(zxid) && zxid < first && writes.state(id, logs).fate.gone().is_some() {
            shown.insert(zxid);
            shown.extend(before);
        }
    }
    shown.into_iter().collect()
}

/// Whether a zxid can belong to a transaction. Counter 0 marks the start of an epoch: a file or a
/// history may end there, but no transaction has it.
fn is_transaction(zxid: &Zxid) -> bool {
    zxid.counter() > 0
}

fn rows(
    writes: &Writes<'_>,
    sources: &[RowSource<'_>],
    zxids: &[Zxid],
    states: &[WriteState],
    logs: &mut LogIndex,
) -> Vec<ServerRow> {
    let folded = last_folded(sources, zxids).map(|last| last_that_counts(writes, last, logs));
    let row = |source: &RowSource<'_>| {
        let mut row = source.row();
        let columns = zxids.iter().zip(states);
        row.cells = columns
            .map(|(zxid, write)| source.cell(*zxid, write, logs))
            .collect();
        // Older writes are collapsed into one column. If this server has the last of those writes, the column shows that
        // write's state. If it has only earlier ones, `ServerRow::reaches` says where its log ends.
        if let Some((zxid, write)) = &folded {
            let end = source.cell(*zxid, write, logs);
            if end.state.is_held() {
                (row.fold.state, row.fold.durable) = (end.state, end.durable);
            }
        }
        row
    };
    sources.iter().map(row).collect()
}

/// Picks the write whose state is shown in the column of collapsed older writes. This is normally the newest of them,
/// `last`. If `last` was dropped without being committed, no server is expected to have it, so the last committed write
/// before it is used.
fn last_that_counts(writes: &Writes<'_>, last: Zxid, logs: &mut LogIndex) -> (Zxid, WriteState) {
    let mut at = |zxid| (zxid, writes.state(writes.named_by(zxid), logs));
    let end = at(last);
    let mut commits = writes.commits().all().iter().rev();
    let is_before = |(step, zxid): &&(u64, Zxid)| *step <= writes.world().steps() && *zxid < last;
    match end.1.fate {
        Fate::Dropped(_) => commits.find(is_before).map_or(end, |(_, zxid)| at(*zxid)),
        _ => end,
    }
}

fn columns(
    input: &FrameInput<'_>,
    sources: &[RowSource<'_>],
    zxids: &[Zxid],
    states: &[WriteState],
    rows: &[ServerRow],
) -> Columns {
    let world = input.writes.world();
    let all = 0..zxids.len();
    let open = all.clone().filter(|at| states[*at].fate == Fate::Open);
    // The column of a lost write is not crossed out if some server has a different write under the same zxid.
    let has_rival = |at: usize| rows.iter().any(|row| row.cells[at].rival);
    let lost = all.filter(|at| states[*at].is_broken_promise() && !has_rival(*at));
    let is_given_up = |at: &usize| states[*at].fate == Fate::Lost(Gone::Declared);
    let later = input.until.and_then(|until| later(sources, until));
    let is_undecided = states.last().is_some_and(|last| last.fate == Fate::Open);
    let lens = is_undecided && later.is_none();
    let statuses = || sources.iter().filter_map(RowSource::status);
    let has_leader = world.config().protocol.has_leader();
    let mut leaders: Vec<(i64, ServerId)> = statuses()
        .filter(|s| s.phase == Phase::Broadcast && has_leader)
        .filter_map(|s| Some((s.current.0, s.leader?)))
        .collect();
    leaders.order();
    leaders.dedup();
    if service::two_ensembles(world).is_some() {
        // In a split brain, two leaders can have the same epoch. No leader is shown for such an epoch.
        let all = leaders.clone();
        leaders.retain(|(epoch, _)| all.iter().filter(|it| it.0 == *epoch).count() == 1);
    }
    // Find the newest epoch. A leader's `acceptedEpoch` counts, but a follower's does not: it may come from a leader that
    // has since failed, and then that epoch will never begin.
    let coming = statuses().map(|s| {
        if s.role == Role::Leading {
            s.accepted.0
        } else {
            s.current.0
        }
    });
    let newest_epoch = coming.max().unwrap_or(0);
    let last_epoch = zxids.last().map_or(0, |z| z.epoch().0);
    Columns {
        fold: fold(sources, zxids),
        shown: zxids.iter().map(|z| Zx::from(*z)).collect(),
        later,
        open: open.collect(),
        lens: lens.then(|| zxids.len() - 1),
        given_up: lost.clone().filter(is_given_up).collect(),
        lost: lost.collect(),
        leaders,
        next_epoch: (newest_epoch > last_epoch).then_some(newest_epoch),
    }
}

/// If the user has scrolled back to `until`, the later transactions, collapsed into one column.
fn later(sources: &[RowSource<'_>], until: Zxid) -> Option<Fold> {
    let logged = sources.iter().flat_map(|s| [s.tail.next, s.tail.newest]);
    let known = logged
        .flatten()
        .chain(sources.iter().flat_map(RowSource::zxids));
    let behind: BTreeSet<Zxid> = known.filter(|z| *z > until && is_transaction(z)).gather();
    Some(folded_into_one(
        *behind.first()?,
        *behind.last()?,
        behind.len(),
    ))
}

/// Collapses the transactions from `first` to `last` into one column. Within one epoch, their count is computed from the two
/// zxids. Across epochs that is not possible, so the count `known` is used.
fn folded_into_one(first: Zxid, last: Zxid, known: usize) -> Fold {
    Fold {
        first: first.into(),
        last: last.into(),
        count: match first.epoch() == last.epoch() {
            true => u64::from(last.counter() - first.counter()) + 1,
            false => known as u64,
        },
    }
}

/// The newest transaction that is too old for a column of its own, if any server has one.
fn last_folded(sources: &[RowSource<'_>], zxids: &[Zxid]) -> Option<Zxid> {
    let first_shown = *zxids.first()?;
    let last = older(sources, first_shown).last().copied()?;
    Some(if last.epoch() == first_shown.epoch() {
        Zxid(first_shown.0 - 1)
    } else {
        last
    })
}

fn older(sources: &[RowSource<'_>], first_shown: Zxid) -> BTreeSet<Zxid> {
    let known = sources.iter().flat_map(RowSource::zxids);
    let oldest = sources.iter().filter_map(|s| s.tail.first);
    let snapshots = sources.iter().filter_map(|s| s.tail.snapshot());
    // A snapshot from the first column's epoch or a later one contains that epoch's first write, so include that zxid even
    // if it was purged from the logs.
    let first = Zxid::new(first_shown.epoch(), 1);
    let begins = snapshots.clone().any(|zxid| zxid >= first).then_some(first);
    let all = known.chain(oldest).chain(snapshots).chain(begins);
    all.filter(|z| *z < first_shown && is_transaction(z))
        .gather()
}

fn fold(sources: &[RowSource<'_>], zxids: &[Zxid]) -> Option<Fold> {
    let first_shown = *zxids.first()?;
    let all = older(sources, first_shown);
    let last = last_folded(sources, zxids)?;
    Some(folded_into_one(*all.first()?, last, all.len()))
}

/// The byte range of the log file that the UI's bars for the servers' disks all show: the whole file, or its last few
/// kilobytes.
fn scale(rows: &[ServerRow]) -> ByteScale {
    let disks = || rows.iter().map(|row| &row.disk);
    let mut files: Vec<&String> = disks().filter_map(|d| d.file.as_ref()).collect();
    files.dedup();
    let to = disks()
        .map(|d| d.durable + d.pending + d.lost)
        .max()
        .unwrap_or(0);
    let from = to.saturating_sub(BAR) / 1_024 * 1_024;
    ByteScale {
        file: match files.as_slice() {
            [one] => Some((*one).clone()),
            _ => None,
        },
        from,
        // Leave spare room in the scale, because a bar that reached its end would look like a full disk.
        to: from + ((to - from) * 4 / 3).max(64).next_power_of_two(),
    }
}

/// The newest messages on the wire.
fn messages(world: &World) -> Vec<frame::MessageView> {
    let on_it = world.in_flight().filter(|m| !world.waits_behind_tree(m));
    let mut flying: Vec<_> = on_it.collect();
    flying.order_by_key(|m| m.id);
    let skip = flying.len().saturating_sub(MESSAGES);
    let newest = flying.into_iter().skip(skip);
    newest
        .map(|m| wire::view(m, world, wire::pace(m, world)))
        .collect()
}

/// The messages that were lost or dropped in this step.
fn lost(step: Option<&Step>) -> impl Iterator<Item = &Message> {
    let unheard = step.and_then(|step| match &step.cause {
        Cause::Dropped(message) => Some(&**message),
        _ => None,
    });
    let outcomes = step.map_or(&[][..], |step| &step.outcomes);
    let on_the_way = outcomes.iter().filter_map(|outcome| match outcome {
        Outcome::Lost(message) => Some(&**message),
        _ => None,
    });
    unheard.into_iter().chain(on_the_way)
}

//! Compares the picture with the run at each chapter of every bundled lesson. What the picture says about a write on a
//! server must match that server's data, disk and role, which are queried in an independent way.
//!
//! - A write shown as applied must be in the server's data tree, unless a later write changed the same znode.
//! - A write shown as gone must be absent from the tree.
//! - A write shown as stray (applied on this server, but discarded by the ensemble) must be in the tree.
//! - A write shown as on disk must be found by a recovery after a power loss.
//! - The count of servers shown as in sync must include every server that serves clients, and no server that is still
//!   agreeing on an epoch.

use std::collections::BTreeMap;

use super::gallery::at_each_beat;
use crate::seeds;
use crate::sweep;
use crate::sweep::Extent;
use crate::{Action, Lab};
use zablab_script::scenario::{generate, print};
use zablab_sim::protocol::zab::state::{Phase, Status};
use zablab_sim::world::{End, Host, World};
use zablab_store::model::{TxnBody, Zxid};
use zablab_store::storage::scan::log_files;
use zablab_store::storage::{LogFile, ReadFiles, recover};
use zablab_store::tree::DataTree;
use zablab_view::Target;
use zablab_view::frame::{Cell, CellState, Frame, InLog, OutcomeView, ServerRow};
use zablab_view::ledger::Fate;
use zablab_view::writes::WriteId;

/// For each znode, the zxid of the newest write to it, and whether that write deleted it.
type Newest = BTreeMap<String, (Zxid, bool)>;

/// The znodes that a transaction touches, each with whether it is deleted.
fn touched(body: &TxnBody) -> Vec<(String, bool)> {
    let deletes = matches!(
        body,
        TxnBody::Delete { .. } | TxnBody::DeleteContainer { .. } | TxnBody::CloseSession { .. }
    );
    match body {
        _ if body.is_error() => Vec::new(),
        TxnBody::Multi(parts) => parts.iter().flat_map(touched).collect(),
        // These leave their zxid in no stat.
        TxnBody::Check { .. } | TxnBody::SetAcl { .. } => Vec::new(),
        // A reconfig is ignored. `/zookeeper/config` mirrors the member list in the server's files, and a server may have learned
        // that list from an election vote instead of a transaction.
        TxnBody::Reconfig { .. } => Vec::new(),
        body => body
            .paths()
            .into_iter()
            .map(|path| (path.to_owned(), deletes))
            .collect(),
    }
}

/// The transactions in the logs of a server. A zxid can be reused after its disk was wiped.
fn logged(disk: &impl ReadFiles) -> BTreeMap<Zxid, TxnBody> {
    let mut found = BTreeMap::new();
    for (_, name) in log_files(disk) {
        let Some(content) = disk.content(&name) else {
            continue;
        };
        let Ok(mut file) = LogFile::open(name.clone(), content.clone()) else {
            continue;
        };
        while let Ok(Ok(record)) = file.next_record() {
            found.insert(record.record.zxid(), record.record.txn.body.clone());
        }
    }
    found
}

/// Whether `tree` reflects the write `zxid` to `path`. A deleted znode must be absent. Any other must have been created or last
/// changed by that write.
fn shows(tree: &DataTree, path: &str, (zxid, deletes): (Zxid, bool)) -> bool {
    match tree.node(path) {
        Some(node) => !deletes && [node.stat.czxid, node.stat.mzxid].contains(&zxid),
        None => deletes,
    }
}

struct Chapter<'a> {
    world: &'a World,
    frame: &'a Frame,
    /// The transactions that the server table shows, by zxid.
    bodies: BTreeMap<Zxid, TxnBody>,
    wrong: Vec<String>,
}

impl Chapter<'_> {
    fn look(&mut self) {
        let world = self.world;
        for row in &self.frame.servers {
            let host = world.host(row.id);
            self.data(row, host);
            self.disk(row, host);
            self.role(row, host);
        }
    }

    fn cells<'b>(&self, row: &'b ServerRow) -> Vec<(Zxid, &'b Cell)> {
        let shown = self.frame.columns.shown.iter().map(|zx| Zxid::from(*zx));
        shown.zip(&row.cells).collect()
    }

    fn data(&mut self, row: &ServerRow, host: &Host) {
        let Some(peer) = &host.process else {
            return;
        };
        let (tree, own) = (&peer.db().tree, logged(&host.disk));
        // Before it votes, a server applies its whole log, including what is not committed.
        let is_replayed = |at| peer.status().phase == Phase::Election && at <= peer.db().last_zxid;
        let mut newest = Newest::new();
        for (at, cell) in self.cells(row) {
            // After a wipe, two different writes can have the same zxid. The znodes that they touch cannot be checked by zxid,
            // and are skipped.
            let both = (own.get(&at), self.bodies.get(&at));
            let body = match both {
                (Some(one), Some(other)) if one != other => {
                    for (path, _) in [touched(one), touched(other)].concat() {
                        newest.remove(&path);
                    }
                    continue;
                }
                (one, other) => one.or(other),
            };
            let Some(body) = body else {
                continue;
            };
            for (path, deletes) in touched(body) {
                let path = path.as_str();
                match cell.state {
                    CellState::Applied => {
                        newest.insert(path.to_owned(), (at, deletes));
                    }
                    CellState::Durable if is_replayed(at) => {
                        newest.insert(path.to_owned(), (at, deletes));
                    }
                    CellState::Stray if !shows(tree, path, (at, deletes)) => {
                        self.wrong
                            .push(format!("{}: {path} does not show {at}", row.id));
                    }
                    CellState::Missing | CellState::Truncated
                        if !deletes && shows(tree, path, (at, false)) =>
                    {
                        self.wrong
                            .push(format!("{}: {path} shows {at}, which is not there", row.id));
                    }
                    _ => {}
                }
            }
        }
        for (path, what) in newest {
            if !shows(tree, &path, what) {
                let at = what.0;
                self.wrong
                    .push(format!("{}: {at} is applied, and {path} is other", row.id));
            }
        }
    }

    fn disk(&mut self, row: &ServerRow, host: &Host) {
        let options = self.world.config().recover_options();
        let left = recover(&host.disk.durable_view(), &options);
        let Ok(db) = left.outcome else {
            return;
        };
        for (at, cell) in self.cells(row) {
            let held = cell.durable && !matches!(cell.record, InLog::Damaged(_));
            if held && at > db.last_zxid {
                let last = db.last_zxid;
                self.wrong
                    .push(format!("{}: {at} on disk, which ends at {last}", row.id));
            }
        }
    }

    fn role(&mut self, row: &ServerRow, host: &Host) {
        let Some(said) = row.quorum else {
            return;
        };
        let lists = &host.member_files.membership;
        let count = |is: &dyn Fn(&Host, &Status) -> bool| {
            let voters = self.world.hosts().iter();
            let voters = voters.filter(|other| lists.counts(other.id));
            let fits = |other: &&Host| {
                let status = other.process.as_ref().map(|peer| peer.status());
                status.is_some_and(|it| it.leader == Some(host.id) && is(other, &it))
            };
            voters.filter(fits).count()
        };
        let cut = |other: &Host| {
            self.world
                .is_cut(End::Server(host.id), End::Server(other.id))
        };
        let serves = |other: &Host, it: &Status| {
            it.phase == Phase::Broadcast && !cut(other) && !other.paused
        };
        let in_sync = count(&serves)..=count(&|_, it| it.phase >= Phase::Synchronization);
        if !in_sync.contains(&usize::from(said)) {
            self.wrong
                .push(format!("{}: {said} in sync, not {in_sync:?}", row.id));
        }
    }
}

/// Lists the ways in which the picture contradicts the servers' real data, disks and roles at the current step.
fn untruths(lab: &mut Lab) -> Vec<String> {
    let frame = lab.frame();
    let timeline = &lab.run().branch().timeline;
    let here = timeline.here().expect("a moment");
    let monitor = timeline.monitor();
    let shown = frame.columns.shown.iter().map(|zx| Zxid::from(*zx));
    let bodies = shown.filter_map(|at| {
        let record = monitor.transaction(at)?.record;
        Some((at, record.txn.body.clone()))
    });
    let mut chapter = Chapter {
        world: &here.world,
        frame: &frame,
        bodies: bodies.collect(),
        wrong: Vec::new(),
    };
    chapter.look();
    chapter.wrong
}

#[test]
#[ignore = "slow"]
fn the_picture_and_the_menus_hold_in_random_runs_with_reconfigurations() {
    for seed in seeds::or_fresh(1..=6) {
        let (runner, _) = generate::play_with_reconfigurations(seed);
        let mut lab = super::at_end(&print::program(runner.program()));
        let total = lab.transport().total;
        for step in (0..=20).map(|part| total * part / 20) {
            lab.dispatch(Action::Seek(step));
            let wrong = untruths(&mut lab);
            assert!(wrong.is_empty(), "seed {seed}, step {step}: {wrong:?}");
            for row in &lab.frame().servers {
                assert!(lab.menu_page(&Target::Server(row.id)).is_some());
            }
        }
    }
}

sweep!(the_picture_says_what_data_disks_and_roles_say);
fn the_picture_says_what_data_disks_and_roles_say(extent: Extent) {
    let mut wrong = Vec::new();
    for scenario in extent.lessons() {
        at_each_beat(scenario.id, |beat, lab| {
            let found = untruths(lab).into_iter();
            wrong.extend(found.map(|what| format!("{}: {beat}: {what}", scenario.id)));
        });
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

/// Lists the disagreements about a write between three views: the server table, the writes that the lesson tracks, and the table
/// of the clients' writes (the ledger).
fn disagreements(lab: &mut Lab) -> Vec<String> {
    let (frame, ledger) = (lab.frame(), lab.ledger());
    let world = &lab.run().branch().timeline.here().expect("a moment").world;
    let mut wrong = Vec::new();
    for story in frame.followed.iter().chain(frame.named.iter().flatten()) {
        let mut rows = ledger.rows.iter().filter(|it| it.zxid.is_some());
        if let Some(row) = rows.find(|it| it.zxid == story.zxid && it.client == story.client)
            && story.is_gone != matches!(row.fate, Fate::Lost(_) | Fate::Dropped(_))
        {
            wrong.push(format!("{} is {:?}: story", row.request, row.fate));
        }
    }
    for (at, zx) in frame.columns.shown.iter().enumerate() {
        let named = lab.run().branch().writes(world).named_by(Zxid::from(*zx));
        let mut rows = ledger.rows.iter();
        let row = rows.find(|row| WriteId::request(row.client, row.entry) == named);
        let Some(row) = row.filter(|_| !frame.servers[0].alone) else {
            continue;
        };
        let lost = matches!(row.fate, Fate::Lost(_));
        let line = frame.verdict.as_ref().filter(|it| it.zxid == *zx);
        let disks = line.map(|it| it.slots.iter().filter(|slot| slot.durable).count());
        let cells = || frame.servers.iter().map(|it| it.cells[at]);
        let replaced =
            cells().any(|it| it.rival) && cells().all(|it| it.rival || !it.state.is_held());
        let agree = [
            (
                "column",
                row.told.is_none() || (frame.columns.lost.contains(&at) || replaced) == lost,
            ),
            (
                "line",
                line.is_none_or(|it| it.fact.en.starts_with("committed, but") == lost),
            ),
            (
                "disks",
                disks.is_none_or(|disks| disks == usize::from(row.durable)),
            ),
        ];
        let parts = agree.iter().filter(|(_, agrees)| !agrees);
        wrong.extend(parts.map(|(part, _)| format!("{zx} is {:?}: {part}", row.fate)));
    }
    wrong
}

sweep!(
    #[ignore = "slow"]
    bench_story_and_list_of_writes_agree_at_every_step
);
fn bench_story_and_list_of_writes_agree_at_every_step(extent: Extent) {
    let mut wrong = BTreeMap::new();
    for scenario in extent.lessons() {
        let mut lab = super::gallery::unveiled(scenario.id);
        for step in 0..=lab.transport().total {
            lab.dispatch(Action::Seek(step));
            for what in disagreements(&mut lab) {
                let steps = wrong.entry(format!("{}: {what}", scenario.id));
                steps.or_insert(step..step).end = step + 1;
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_write_that_the_list_calls_lost_is_lost_on_the_bench_and_at_its_client() {
    let mut seen = 0;
    for id in ["gossip", "purged-too-early", "safe-restore"] {
        at_each_beat(id, |beat, lab| {
            let (frame, ledger) = (lab.frame(), lab.ledger());
            for write in ledger
                .rows
                .iter()
                .filter(|it| matches!(it.fate, Fate::Lost(_)))
            {
                let place = format!("{id}, {beat}: {}", write.request);
                let column = frame
                    .columns
                    .shown
                    .iter()
                    .position(|zx| Some(*zx) == write.zxid);
                let at = column.expect(&place);
                let mut cells = frame.servers.iter().map(|row| row.cells[at]);
                assert!(
                    cells.all(|it| !it.state.is_held() || it.rival || it.displaced),
                    "{place}"
                );
                let asked = frame.clients[usize::from(write.client.0)].request.as_ref();
                let same = asked.filter(|it| it.outcome == OutcomeView::Confirmed(write.zxid));
                assert!(same.is_none_or(|it| it.lost), "{place}");
                seen += 1;
            }
        });
    }
    assert!(seen >= 6, "{seen}");
}

#[test]
fn what_clients_can_read_is_not_called_without_effect() {
    let mut said = Vec::new();
    at_each_beat("cut-and-back", |_, lab| {
        said.extend(
            lab.frame()
                .verdict
                .as_ref()
                .map(|it| it.fact.en.to_string()),
        );
    });
    assert_eq!(said[2], "on 0 of 3 disks: no effect");
    assert_eq!(said[3], "not committed, but in the data of S3");
}

#[test]
fn half_of_the_voters_are_never_called_a_majority() {
    let mut lab = super::gallery::unveiled("half-elects");
    // Start at the chapter `one`. Before the network is cut, three of the four voters really are a majority, so earlier steps are
    // not checked.
    lab.dispatch(Action::SeekBeat("one".to_owned()));
    for step in lab.transport().step..=lab.transport().total {
        lab.dispatch(Action::Seek(step));
        let frame = lab.frame();
        let said = format!("{:?}", (&frame.caption, &frame.phase, &frame.verdict));
        assert!(!said.to_lowercase().contains("a majority"), "{said}");
    }
    let frame = lab.frame();
    let leaders = frame.servers.iter().filter(|row| row.quorum.is_some());
    let claims: Vec<bool> = leaders.map(|row| row.claims).collect();
    assert_eq!(claims, [false, false], "both commit writes");
    let fates: Vec<Fate> = lab.ledger().rows.iter().map(|row| row.fate).collect();
    assert_eq!(fates, [Fate::AtRisk; 2], "each half serves its own");
    assert!(frame.columns.lost.is_empty());
}

//! A scene is the state to draw after a move, and what that move did. It holds only facts, without layout or timing.

use std::sync::Arc;

use super::client_side::ClientScene;
use super::delays::WaitingLine;
use super::flights::InFlight;
use super::members::Lists;
use super::people::Person;
use super::restore::{Rebuild, Restore, RestoreKind};
use super::sends::{DeliveryState, Send};
use super::slots::ZnodeSlots;
use super::state::VoteState;
use super::state::{RecordLook, Server, ServerWrite, ShownRole, State};
use super::transfer::VaultTransfer;
use super::znodes::{self, ZnodeFacts};
use crate::facts::decisions;
use crate::facts::servers::ranges::ZxidRanges;
use crate::facts::votes::VoteComparison;
use crate::facts::writes::WriteId;
use crate::telling::moves::{self, MoveKind, RecoveryPart};
use zablab_sim::protocol::zab::Packet;
use zablab_sim::protocol::zab::election::Vote;
use zablab_sim::protocol::zab::state;
use zablab_sim::protocol::{Config, Decision};
use zablab_sim::world::{Actor, Cause, Command, DiskFault, End, Message, Payload, Step, World};
use zablab_store::base::{ClientId, Order, ServerId};
use zablab_store::model::{Epoch, Zxid};

/// What the stage shows after a move.
#[derive(Clone, Debug, Default)]
pub struct Scene {
    /// The number of simulation steps shown so far. A step that is spread over several moves counts as soon as its first part is
    /// shown.
    pub steps: u64,
    /// Whether this is the scene before the first move.
    pub(crate) is_first: bool,
    /// The servers and the network.
    pub state: State,
    /// The messages to draw: those that arrive or are lost in this move, and those that are still in flight.
    pub sends: Vec<Send>,
    pub(crate) waiting: Vec<WaitingLine>,
    /// The votes in flight, the oldest first. They are not drawn.
    pub(crate) votes: Vec<Arc<Message>>,
    /// The other messages in flight, the oldest first.
    pub(crate) flights: Vec<InFlight>,
    /// The ids of those that were in flight before the move, and arrive in it.
    pub(crate) arrived: Vec<u64>,
    pub(crate) draws_all_messages: bool,
    /// What each server did in the move, in the order of `state.servers`.
    pub(crate) activities: Vec<Activity>,
    /// The clients, most recently active first.
    pub(crate) people: Vec<Person>,
    /// The zxids of the writes that the move's messages and fsyncs are about.
    pub(crate) touched: Vec<Zxid>,
    /// The id of each write that the lesson is about (`Story::writes`), or `None` while that write does not exist yet.
    pub(crate) named: Vec<Option<WriteId>>,
    /// The zxid of each write in `named`. It is remembered even after every server has lost the write.
    pub(crate) named_zxids: Vec<Option<Zxid>>,
    /// The writes in `named` that are highlighted.
    pub(crate) highlighted: Vec<WriteId>,
    /// Whether playback stops after this move, for example at the end of a chapter.
    pub(crate) is_stop: bool,
    /// The znodes to show, most relevant first.
    pub(crate) paths: Vec<Arc<str>>,
    pub(crate) slots: ZnodeSlots,
    pub(crate) transfers: Vec<VaultTransfer>,
    pub(crate) rebuild: Option<Rebuild>,
    /// A restore that is in progress. A finished restore stays here until playback has stopped at a scene that has a leader.
    pub(crate) restore: Option<Restore>,
    /// `None` if no part of the run is shown in the client's view.
    pub(crate) client_side: Option<ClientScene>,
}

/// What a server does in a move, and what its memory shows after it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Activity {
    pub(crate) counts: Vec<Count>,
    pub(crate) comparison: Option<ReceivedVote>,
    /// The votes with which the server counted a quorum in this move. It forgets them when its
    /// election ends, which may be in the same move.
    pub(crate) quorum_ballot: Option<VoteState>,
    pub(crate) znodes: Vec<ZnodeFacts>,
    /// The records that the move removed. They stay in the picture until the next move, or while
    /// they are highlighted.
    pub(crate) gone: Vec<ServerWrite>,
    /// The records that a restore gave up, even if they are too old to be among those, or the disk
    /// had lost them before.
    pub(crate) older_given_up: ZxidRanges,
    /// If the move truncates the server's log, the last zxid that is kept.
    pub(crate) cut: Option<Zxid>,
    /// How the server has caught up with its leader since playback last stopped: `DIFF`, `TRUNC` or `SNAP`. It is `None` if the
    /// server was missing nothing.
    pub(crate) caught_up_by: Option<&'static str>,
    pub(crate) forces: bool,
    pub(crate) times_out: bool,
    /// For a leader that stays in office after its timeout, the servers that it then drops.
    pub(crate) drops: Vec<ServerId>,
    /// For a leader, the clients whose sessions it expires in this move or the next.
    pub(crate) expires: Vec<ClientId>,
    pub(crate) disk_work: Option<DiskActivity>,
    /// If a restore or an operator raises the epoch on the disk, the epoch before.
    pub(crate) raised_from: Option<Epoch>,
}

/// What a server does with the files of its disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DiskActivity {
    Recovers(RecoveryPart),
    EndsRecovery,
    /// The server copies znodes into a snapshot.
    Saves,
    Purges,
}

/// A quorum count: the voters that have responded so far, in the order in which they responded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Count {
    pub(crate) of: Counted,
    pub(crate) have: Vec<ServerId>,
    /// The member lists that each need a quorum.
    pub(crate) lists: Lists,
}

/// What a quorum is needed for: matching votes in an election (`Votes`), FOLLOWERINFO messages (`Reports`), acceptances of a
/// new epoch (`Promises`), synchronized logs (`Logs`), or ACKs of a write (`Acks`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Counted {
    Votes(Vote),
    Reports,
    Promises(Epoch),
    Logs,
    Acks(Zxid),
    /// The voters that follow an established leader.
    Followers,
}

/// A server compares a vote that it has received with its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ReceivedVote {
    pub(crate) votes: VoteComparison,
    /// Whether the received vote is the better one.
    pub(crate) is_adopted: bool,
}

/// The kind of a move, and the steps that its caption describes.
#[derive(Clone, Copy)]
pub(crate) struct CaptionedSteps<'a> {
    pub(crate) kind: MoveKind,
    pub(crate) steps: &'a [Step],
    /// Whether the move completes a restore.
    pub(crate) restores: bool,
}

impl Scene {
    /// The ids of the votes that are on their way to a server, the oldest first. A delayed one is
    /// not among them, because the picture shows it.
    pub fn votes_to(&self, server: ServerId) -> Vec<u64> {
        let own = self.votes.iter().filter(|it| it.to == End::Server(server));
        own.map(|it| it.id).collect()
    }

    pub(crate) fn name_of(&self, end: End) -> String {
        match end {
            End::Server(id) => id.to_string(),
            End::Client(id) => {
                let person = self.people.iter().find(|it| it.id == id);
                person
                    .map(|it| it.name_in_script.clone())
                    .unwrap_or_default()
            }
        }
    }

    /// Whether a delay holds this message up, or did so until the move lost it.
    pub(crate) fn holds_up(&self, send: &Send) -> bool {
        self.waiting.iter().any(|it| it.ids.contains(&send.id))
    }

    pub(crate) fn servers(&self) -> impl Iterator<Item = (&Server, &Activity)> {
        let servers = self.state.servers.iter().map(|it| &**it);
        servers.zip(&self.activities)
    }

    /// The records of a server, including those that it just lost, in ascending order. A write that
    /// is only in a snapshot is included while it is highlighted.
    pub(crate) fn log<'a>(
        &self,
        server: &'a Server,
        activity: &'a Activity,
    ) -> Vec<&'a ServerWrite> {
        let is_drawn = |it: &&ServerWrite| {
            it.look != RecordLook::InSnapshot || self.highlighted.contains(&it.id)
        };
        let mut log: Vec<&ServerWrite> = server
            .records
            .iter()
            .filter(is_drawn)
            .chain(&activity.gone)
            .collect();
        log.order_by_key(|it| it.zxid);
        log.dedup_by_key(|it| it.zxid);
        log
    }

    /// Lets the servers that start after a restore show their trees instead of their first votes.
    pub(crate) fn show_restored_trees(&mut self, told: CaptionedSteps<'_>) {
        let Some(restore) = &self.restore else { return };
        for (server, activity) in self.state.servers.iter().zip(&mut self.activities) {
            let starts =
                |it: &Step| matches!(it.cause, Cause::Boot) && it.actor == Actor::Server(server.id);
            if activity.disk_work.is_none()
                && server.tree.is_some()
                && told.steps.iter().any(starts)
            {
                activity.counts.clear();
                activity.disk_work = (server.snapshot == Some(restore.point))
                    .then_some(DiskActivity::Recovers(RecoveryPart::LoadsSnapshot));
            }
        }
    }

    /// Copies from the scene `before` what must stay visible because the lesson's next text may refer to it: lost writes that are
    /// highlighted, deleted backups, a restore and the writes that it undid, and how each server caught up with its leader.
    pub(crate) fn keep_from(&mut self, before: &Self) {
        let zxid = |(at, id): (usize, &Option<WriteId>)| {
            let mut records = self.state.servers.iter().flat_map(|it| &it.records);
            let earlier = before
                .named_zxids
                .get(at)
                .filter(|_| before.named.get(at) == Some(id));
            records
                .find(|it| Some(it.id) == *id)
                .map(|it| it.zxid)
                .or(earlier.copied().flatten())
        };
        (self.state.vault).keep_deleted(&before.state.vault, before.is_stop || self.is_first);
        let leads = |it: &Arc<Server>| it.role == ShownRole::Leader;
        let is_seen = before.is_stop && before.state.servers.iter().any(leads);
        // A tree that was loaded only into memory ends with the first server that stops.
        let has_stopped = self.state.in_service().any(|it| it.role.is_down());
        let lasts = |it: &Restore| !(it.kind == RestoreKind::Loaded && has_stopped);
        let done = before.restore.clone();
        let done = done.filter(|it| it.is_done && !is_seen && lasts(it));
        let has_just_ended = self.restore.as_ref().is_some_and(|it| it.is_done);
        self.restore = self.restore.take().or(done);
        self.named_zxids = self.named.iter().enumerate().map(zxid).collect();
        for ((server, now), earlier) in self
            .state
            .servers
            .iter()
            .zip(&mut self.activities)
            .zip(&before.activities)
        {
            let stays = |it: &&ServerWrite| {
                let point = self
                    .restore
                    .as_ref()
                    .filter(|it| it.is_done)
                    .map(|it| it.point);
                let is_back = server.records.iter().any(|held| held.id == it.id)
                    || Some(it.zxid) <= point && server.in_snapshot.contains((it.zxid, it.zxid));
                let is_undone = it.look == RecordLook::Undone && self.restore.is_some();
                (self.highlighted.contains(&it.id) || is_undone)
                    && !is_back
                    && (it.is_durable || server.role.is_down())
            };
            now.gone.extend(earlier.gone.iter().filter(stays).cloned());
            if let Some(restore) = self.restore.as_ref().filter(|it| it.is_done) {
                let old = before.state.server(server.id).filter(|_| has_just_ended);
                now.older_given_up = old
                    .map_or(&earlier.older_given_up, |it| &it.older_zxids)
                    .after(restore.point);
                // Copied files keep their old epoch, so new writes may take these zxids again.
                if has_just_ended && restore.kind != RestoreKind::Copied {
                    for zxid in restore.given_up.iter().map(|it| it.zxid()) {
                        now.older_given_up.add((zxid, zxid));
                    }
                }
            }
            // After copied files, the epoch that an operator has raised is the point of the chapter.
            let is_copied =
                (self.restore.as_ref()).is_some_and(|it| it.kind == RestoreKind::Copied);
            let is_raised = |old: &Epoch| is_copied && !before.is_stop && *old < server.current;
            now.raised_from = now.raised_from.or(earlier.raised_from.filter(is_raised));
            now.cut = now
                .cut
                .or(earlier.cut.filter(|_| server.role == ShownRole::Joining));
            let arrived = self.sends.iter().filter(|it| {
                it.to == End::Server(server.id) && it.course == DeliveryState::Arrives
            });
            // The sync mode is only worth showing if there was data to transfer. The receiver may still be empty when a SNAP
            // arrives, so check whether any server has data.
            let has_any = |it: &Arc<Server>| {
                it.snapshot.is_some_and(|it| it.counter() > 0) || !it.records.is_empty()
            };
            let has_data = self.state.servers.iter().any(has_any) || now.cut.is_some();
            let mut by = arrived.filter_map(|it| match it.word {
                "diff" if it.cargo.is_some() => Some("DIFF"),
                "trunc" => Some("TRUNC"),
                "snap" => Some("SNAP"),
                _ => None,
            });
            let earlier = earlier
                .caught_up_by
                .filter(|_| !before.is_stop && !server.role.is_down());
            now.caught_up_by = by.next_back().filter(|_| has_data).or(earlier);
        }
    }
}

impl Activity {
    /// What a server did between two scenes. `gone` are the records that it lost meanwhile.
    pub(crate) fn of(
        (before, earlier): (&Server, &Self),
        after: &Server,
        (told, world): (CaptionedSteps<'_>, &World),
        (mut gone, paths): (Vec<ServerWrite>, &[Arc<str>]),
    ) -> Self {
        let all = told.steps.iter();
        let own: Vec<&Step> = all
            .filter(|it| it.actor == Actor::Server(after.id))
            .collect();
        let is_plain = matches!(told.kind, MoveKind::Plain | MoveKind::BeforeFault);
        let cut = match told.kind {
            MoveKind::Recovery(RecoveryPart::DropsTail(zxid)) if !own.is_empty() => Some(zxid),
            _ => own.iter().find_map(|step| cut(step)),
        };
        let is_cut =
            cut.is_some() || after.role == ShownRole::Joining || after.role == ShownRole::Follower;
        for record in &mut gone {
            record.look = match () {
                () if told.restores => RecordLook::Undone,
                () if is_cut || record.look == RecordLook::Torn => RecordLook::Dropped,
                () => RecordLook::Lost,
            };
        }
        let disk_work = disk_work((before, earlier), after, told.kind, &own);
        // If a server starts within a single move, its recovered znodes are not marked as changed. If the recovery is shown in
        // several moves, each move marks the znodes that it restores.
        let is_compared =
            before.role != ShownRole::Starting || matches!(told.kind, MoveKind::Recovery(_));
        let had = before.tree.as_ref().filter(|_| is_compared);
        let expires = own.iter().flat_map(|step| moves::expired(step, world));
        let expires: Vec<ClientId> = expires.collect();
        let forces = |step: &&Step| matches!(&step.cause, Cause::Synced { records, .. } if !records.is_empty());
        let sets_epoch = |step: &Step| match &step.cause {
            Cause::Command(it) => matches!(
                **it,
                Command::Disk {
                    fault: DiskFault::Epoch(_),
                    ..
                }
            ),
            _ => told.restores,
        };
        let is_raised = after.current > before.current && told.steps.iter().any(sets_epoch);
        Self {
            raised_from: is_raised.then_some(before.current),
            counts: counts(
                (before, earlier),
                after,
                told,
                if told.kind == MoveKind::Plain {
                    &own
                } else {
                    &[]
                },
            ),
            comparison: comparison(before, after, &own, world.config())
                .filter(|_| told.kind == MoveKind::Plain),
            znodes: znodes::in_memory(had, after, paths),
            gone,
            older_given_up: ZxidRanges::default(),
            cut,
            caught_up_by: None,
            quorum_ballot: None,
            forces: is_plain && own.iter().any(forces),
            times_out: told.kind == MoveKind::Silence && !own.is_empty() && expires.is_empty(),
            drops: own.first().map(|it| moves::dropped(it)).unwrap_or_default(),
            expires,
            disk_work,
        }
    }
}

fn disk_work(
    (before, earlier): (&Server, &Activity),
    after: &Server,
    kind: MoveKind,
    own: &[&Step],
) -> Option<DiskActivity> {
    let copied = |it: &Server| Some(it.files.newest()?.tree.as_ref()?.len());
    let is_writing = before.files.writing().is_some() || after.files.writing().is_some();
    let mut decided = own.iter().flat_map(|step| decisions(step));
    match (kind, earlier.disk_work) {
        (MoveKind::Recovery(part), _) if !own.is_empty() => Some(DiskActivity::Recovers(part)),
        (_, Some(DiskActivity::Recovers(_))) => Some(DiskActivity::EndsRecovery),
        _ if decided.any(|it| matches!(it, Decision::Purged { .. })) => Some(DiskActivity::Purges),
        _ if is_writing && !after.role.is_down() && copied(before) != copied(after) => {
            Some(DiskActivity::Saves)
        }
        _ => None,
    }
}

fn packet(step: &Step) -> Option<&Packet> {
    match &step.cause {
        Cause::Delivered(message) => match &message.payload {
            Payload::Peer(packet) => Some(packet),
            _ => None,
        },
        _ => None,
    }
}

fn cut(step: &Step) -> Option<Zxid> {
    let done = decisions(step).find_map(|it| match it {
        Decision::Truncated { to } => Some(*to),
        _ => None,
    });
    match packet(step) {
        Some(Packet::Trunc { zxid }) => Some(*zxid),
        _ => done,
    }
}

/// The quorum counts to show. The engine discards a count as soon as it is complete, but the
/// picture keeps it for the move that completes it.
fn counts(
    (before, earlier): (&Server, &Activity),
    server: &Server,
    told: CaptionedSteps<'_>,
    own: &[&Step],
) -> Vec<Count> {
    let count = |of: Counted, have: &[ServerId]| {
        let heard = earlier.counts.iter().find(|it| it.of == of);
        let heard = heard.map_or(&[][..], |it| &it.have);
        let mut have = have.to_vec();
        let place = |id: &ServerId| heard.iter().position(|it| it == id);
        have.order_by_key(|id| (place(id).unwrap_or(heard.len()), *id != server.id));
        // A quorum that activates a new member list was counted while that list was still pending, so use the lists from before
        // the activation.
        let activated = server.lists.active.version();
        let has_activated = before
            .lists
            .pending
            .as_ref()
            .is_some_and(|it| it.version() == activated);
        let lists = match of {
            Counted::Acks(zxid) if has_activated && zxid <= activated => &before.lists,
            Counted::Logs if has_activated => &before.lists,
            _ => &server.lists,
        };
        have.retain(|id| of != Counted::Logs || lists.counts(*id));
        Count {
            of,
            have,
            lists: lists.asked_for(of),
        }
    };
    if let Some(ballot) = &server.ballot {
        return vec![count(Counted::Votes(ballot.vote), &ballot.agreeing)];
    }
    let Some(quorums) = &server.quorums else {
        return Vec::new();
    };
    let got = |is: fn(&Packet) -> bool| own.iter().filter_map(|step| packet(step)).any(is);
    let decided = || own.iter().flat_map(|step| decisions(step));
    let establishes = decided().any(|it| matches!(it, Decision::Established { .. }));
    if server.role == ShownRole::Elected || establishes {
        return vec![match (&quorums.promised, &quorums.synced) {
            _ if got(|it| matches!(it, Packet::FollowerInfo { .. })) => {
                count(Counted::Reports, &quorums.reported)
            }
            (_, Some(have)) if !got(|it| matches!(it, Packet::AckEpoch { .. })) => {
                count(Counted::Logs, have)
            }
            (Some((epoch, have)), _) => count(Counted::Promises(*epoch), have),
            (None, _) => count(Counted::Reports, &quorums.reported),
        }];
    }
    let complete = decided().filter_map(|it| match it {
        Decision::QuorumOfAcks { zxid, acks } => Some(count(Counted::Acks(*zxid), acks)),
        _ => None,
    });
    let mut all: Vec<Count> = complete.collect();
    all.drain(..all.len().saturating_sub(3));
    let open = quorums.acks.iter().take(3 - all.len());
    all.extend(open.map(|(zxid, have)| count(Counted::Acks(*zxid), have)));
    // The ACK count explains why the COMMIT is sent, so keep showing the count while messages for its zxid arrive.
    let is_about = |it: &&Count| {
        let mut packets = told.steps.iter().filter_map(packet);
        packets.any(|sent| sent.zxid().map(Counted::Acks) == Some(it.of))
    };
    if all.is_empty() && told.kind == MoveKind::Plain {
        all.extend(earlier.counts.iter().filter(is_about).cloned());
    }
    all
}

fn comparison(
    before: &Server,
    after: &Server,
    own: &[&Step],
    config: &Config,
) -> Option<ReceivedVote> {
    // A server that has just become a voter had no vote to compare.
    let old = before
        .ballot
        .as_ref()
        .filter(|it| it.vote != Vote::NOBODY)?;
    let new = after.ballot.as_ref()?;
    let heard = |step: &&Step| match packet(step)? {
        Packet::Notification {
            vote,
            state: state::Role::Looking,
            round,
            ..
        } if *vote != old.vote && *round == old.round && vote.leader.0 > 0 => Some(*vote),
        _ => None,
    };
    let is_adopted = new.vote != old.vote;
    let votes = match is_adopted {
        true => VoteComparison::of(new.vote, old.vote, config),
        false => VoteComparison::of(old.vote, own.iter().rev().find_map(heard)?, config),
    };
    (!own.is_empty() && new.round == old.round && votes.holds())
        .then_some(ReceivedVote { votes, is_adopted })
}

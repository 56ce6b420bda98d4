//! The fault in which a client reconnects before its write is committed.
//!
//! Only a slow fsync can cause that. A slow link would also hold up the messages with which the
//! leader confirms the session to its new server.

use std::collections::BTreeSet;

use super::Live;
use super::strike::{Miss, Phase, Target};
use zablab_sim::protocol::framing::ConnectRequest;
use zablab_sim::protocol::zab::{Packet, Peer};
use zablab_sim::protocol::{Effect, Switch};
use zablab_sim::world::{ClientState, Command, Outcome, Payload, Range, Step, World};
use zablab_store::base::{Duration, Instant, ServerId};
use zablab_store::model::{Record, Zxid};

/// This is what the default ensemble allows.
const STANDALONE_DELAY_MAX: Duration = Duration::from_s(9);

#[derive(Clone, Debug)]
pub(super) struct LateCommit {
    target: Target,
    sent: Instant,
    zxid: Zxid,
    /// The write has passed through the client's old server and the leader. In ZooKeeper, these
    /// let the session's later requests wait for it, even on a new connection.
    informed: BTreeSet<ServerId>,
    /// Each of them turns the client away once, so that it goes where it can miss its own write.
    to_avoid: BTreeSet<ServerId>,
    /// The client's socket, if it has come to one of them anyway. The engine queues requests by
    /// connection, so they have to wait here.
    waiting: Option<(u64, ServerId)>,
    progress: Progress,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Progress {
    Sent,
    Proposed,
    Disconnected,
    Reconnected,
    /// The write is committed, and the client is still away. It need never come back.
    Committed,
    ReconnectedTooLate,
}

/// A standalone server sends no PROPOSAL, and a leader appends only when its disk is free.
fn proposed(outcome: &Outcome) -> Option<&Record> {
    match outcome {
        Outcome::Effect(Effect::Append { record, .. }) => Some(record),
        Outcome::Sent(message)
            if let Payload::Peer(Packet::Proposal(record)) = &message.payload =>
        {
            Some(record)
        }
        _ => None,
    }
}

impl LateCommit {
    pub(super) fn holds(&self, socket: u64) -> bool {
        self.waiting.is_some_and(|(held, _)| held == socket)
    }

    pub(super) fn observe(&mut self, step: &Step, world: &World) {
        let client = self.target.client(world);
        for outcome in &step.outcomes {
            if self.progress == Progress::Sent
                && let Some(record) = proposed(outcome)
                && record.txn.header.request() == (client.session, self.target.cxid)
                && self.target.is_connected(world)
            {
                (self.progress, self.zxid) = (Progress::Proposed, record.zxid());
            }
            if self.progress == Progress::Disconnected
                && matches!(outcome, Outcome::Effect(Effect::Commit(zxid)) if *zxid == self.zxid)
            {
                self.progress = Progress::Committed;
            }
        }
        let is_back = client.state == ClientState::Connected
            && client.connection() != Some(self.target.connection);
        self.progress = match self.progress {
            Progress::Disconnected if is_back => Progress::Reconnected,
            Progress::Committed if is_back => Progress::ReconnectedTooLate,
            progress => progress,
        };
    }

    pub(super) const fn miss(&self) -> Option<Miss> {
        match self.progress {
            Progress::Sent | Progress::Proposed => Some(Miss::NoEffect),
            Progress::ReconnectedTooLate => Some(Miss::ReconnectedTooLate),
            Progress::Disconnected | Progress::Reconnected | Progress::Committed => None,
        }
    }
}

impl Live {
    /// For how long an fsync can hold up a commit. After `syncLimit`, the leader would drop its
    /// followers, which is another fault.
    pub fn commit_delay_max(&self) -> Duration {
        let config = self.world().config();
        if !config.force_sync || !config.switches.on(Switch::FsyncBeforeAck) {
            return Duration::ZERO;
        }
        let mut peers = self.world().hosts().iter().flat_map(|host| &host.process);
        if peers.all(Peer::is_standalone) {
            return STANDALONE_DELAY_MAX;
        }
        let sync_limit = config.tick.times(u64::from(config.sync_limit));
        sync_limit.times(9).divided_by(10)
    }

    pub(super) fn slow_down_disks(&mut self, time: Duration, target: Target) -> LateCommit {
        let (latency, fsync) = self.world().delays();
        // Halfway, every server has begun its slow fsync, and none has begun the next.
        let halfway = self.now() + time.divided_by(2);
        self.strike.repair = Some((halfway, Command::Delays { latency, fsync }));
        let fsync = Range { lo: time, hi: time };
        self.perform(Command::Delays { latency, fsync })
            .expect("this command is never refused");
        let mut informed = BTreeSet::from([target.server]);
        informed.extend(self.runner.leader());
        let mut running = self.world().hosts().iter().filter(|host| host.is_up());
        let to_avoid = match running.all(|host| informed.contains(&host.id)) {
            true => BTreeSet::new(),
            false => informed.clone(),
        };
        LateCommit {
            target,
            sent: self.now(),
            zxid: Zxid::ZERO,
            informed,
            to_avoid,
            waiting: None,
            progress: Progress::Sent,
        }
    }

    pub(super) fn continue_late_commit(&mut self) {
        let (Phase::Committing(commit), world) = (&mut self.strike.phase, self.runner.world())
        else {
            return;
        };
        if let Some((socket, server)) = commit.waiting
            && let Some(peer) = &world.host(server).process
            && peer.db().last_zxid >= commit.zxid
        {
            commit.waiting = None;
            self.sockets.read_again(socket);
        }
        // If the connection broke any earlier, the write could be lost with it.
        if commit.progress == Progress::Proposed {
            commit.progress = Progress::Disconnected;
            let client = commit.target.client(world).name.clone();
            self.perform(Command::Drop { client }).ok();
        }
    }

    /// Returns false if the socket of this handshake is to be closed.
    pub(super) fn admit_late_writer(
        &mut self,
        socket: u64,
        server: ServerId,
        request: &ConnectRequest,
    ) -> bool {
        let (Phase::Committing(commit), world) = (&mut self.strike.phase, self.runner.world())
        else {
            return true;
        };
        let client = commit.target.client(world);
        if request.resumed() != Some(client.session) || !commit.informed.contains(&server) {
            return true;
        }
        // A further attempt must not cost the session, which would be a second fault.
        let away_ms = world.now().since(commit.sent).as_ms();
        let has_time = 3 * away_ms < u64::from(client.timeout_ms.unsigned_abs());
        if commit.progress == Progress::Disconnected && has_time && commit.to_avoid.remove(&server)
        {
            return false;
        }
        commit.waiting = Some((socket, server));
        true
    }
}

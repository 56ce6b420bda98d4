//! The fault in which a client reconnects before its write is committed.
//!
//! Only a slow fsync can cause that. A slow link would also hold up the messages with which the
//! leader confirms the session to its new server.

use std::collections::BTreeSet;

use super::Live;
use super::strike::{Miss, Phase, Target};
use zablab_sim::protocol::framing::ConnectRequest;
use zablab_sim::protocol::{Effect, Switch};
use zablab_sim::world::{ClientState, Command, Outcome, Range, Step, World};
use zablab_store::base::{Duration, ServerId};
use zablab_store::model::Zxid;

#[derive(Clone, Debug)]
pub(super) struct LateCommit {
    target: Target,
    /// The client's old server and the leader know of the write, and let the session's reads wait
    /// for it. Each turns the client away once, so that it goes where it can miss its own write.
    to_avoid: BTreeSet<ServerId>,
    progress: Progress,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Progress {
    Sent,
    Proposed(Zxid),
    Disconnected(Zxid),
    Reconnected,
    /// The write is committed, and the client is still away. It need never come back.
    Committed,
    ReconnectedTooLate,
}

impl LateCommit {
    pub(super) fn observe(&mut self, step: &Step, world: &World) {
        let client = self.target.client(world);
        for outcome in &step.outcomes {
            self.progress = match (self.progress, outcome) {
                (Progress::Sent, Outcome::Effect(Effect::Append { record, .. }))
                    if record.txn.header.request() == (client.session, self.target.cxid) =>
                {
                    Progress::Proposed(record.zxid())
                }
                (Progress::Disconnected(late), Outcome::Effect(Effect::Commit(zxid)))
                    if *zxid == late =>
                {
                    Progress::Committed
                }
                (progress, _) => progress,
            };
        }
        let is_back = client.state == ClientState::Connected
            && client.connection() != Some(self.target.connection);
        self.progress = match self.progress {
            Progress::Disconnected(_) if is_back => Progress::Reconnected,
            Progress::Committed if is_back => Progress::ReconnectedTooLate,
            progress => progress,
        };
    }

    pub(super) const fn miss(&self) -> Option<Miss> {
        match self.progress {
            Progress::Sent | Progress::Proposed(_) => Some(Miss::NoEffect),
            Progress::ReconnectedTooLate => Some(Miss::ReconnectedTooLate),
            Progress::Disconnected(_) | Progress::Reconnected | Progress::Committed => None,
        }
    }
}

#[doc(hidden)]
impl Live {
    /// For how long an fsync can hold up a commit. After `syncLimit`, the leader would drop its
    /// followers, which is another fault.
    pub fn commit_delay_max(&self) -> Duration {
        let config = self.world().config();
        if !config.force_sync || !config.switches.on(Switch::FsyncBeforeAck) {
            return Duration::ZERO;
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
        let mut to_avoid = BTreeSet::from([target.server]);
        to_avoid.extend(self.runner.leader());
        let mut running = self.world().hosts().iter().filter(|host| host.is_up());
        if running.all(|host| to_avoid.contains(&host.id)) {
            to_avoid.clear();
        }
        LateCommit {
            target,
            to_avoid,
            progress: Progress::Sent,
        }
    }

    /// Breaks the connection once the write is proposed. Any earlier, the write could be lost.
    pub(super) fn drop_late_writer(&mut self) {
        if let Phase::Committing(commit) = &mut self.strike.phase
            && let Progress::Proposed(zxid) = commit.progress
        {
            commit.progress = Progress::Disconnected(zxid);
            let client = commit.target.client(self.runner.world()).name.clone();
            self.perform(Command::Drop { client }).ok();
        }
    }

    pub(super) fn turns_away(&mut self, server: ServerId, request: &ConnectRequest) -> bool {
        let Phase::Committing(commit) = &mut self.strike.phase else {
            return false;
        };
        matches!(commit.progress, Progress::Disconnected(_))
            && request.resumed() == Some(commit.target.client(self.runner.world()).session)
            && commit.to_avoid.remove(&server)
    }
}

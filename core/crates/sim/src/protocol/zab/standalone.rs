//! A standalone server, which runs without an ensemble.
//!
//! There is no election and no epoch. Zxids continue from the last one on the disk, or start at 1 on an
//! empty disk. Otherwise it works like a leader, with the same request preparation, log and sessions.
//! Its own fsync is enough to commit.
//!
//! In ZooKeeper: `ZooKeeperServerMain`, `ZooKeeperServer`.

use super::TimeoutStart;
use super::broadcast::Leading;
use super::peer::{Cx, Peer, RoleState};
use super::state::Phase;
use super::synchronization::REAPER_INTERVAL;
use crate::protocol::machine::Timer;

impl Peer {
    /// Starts serving the recovered database immediately.
    pub(super) fn serve_alone(&mut self, cx: &mut Cx<'_>) {
        self.drop_orphans();
        self.number_sessions(cx);
        let sessions = self.tracked_sessions(cx.now, TimeoutStart::Loaded);
        let last = self.db.last_zxid;
        let mut leading = Leading::new(self.id, self.accepted);
        leading.phase = Phase::Broadcast;
        leading.last_proposed = last;
        leading.last_committed = last;
        leading.sessions = sessions;
        self.part = RoleState::Leading(Box::new(leading));
        self.write_startup_snapshot(cx);
        if self.config.protocol.has_leader() {
            cx.out.arm(Timer::Reaper, REAPER_INTERVAL);
            self.await_bucket(cx);
        }
    }
}

//! Discovery: a quorum agrees on an epoch that is higher than any it accepted before.
//!
//! The leader collects acceptedEpoch from a quorum, including itself, and takes the maximum plus one. It persists the new epoch
//! before announcing it. A learner persists it too, and then replies with its currentEpoch and last zxid. A learner whose history
//! is ahead of the leader's is disconnected. The leader keeps waiting for the others, and gives up if it has no quorum within
//! initLimit. While a reconfiguration is pending, real releases need only a quorum of the active member list. With the profile
//! `zablab`, which fixes all known bugs, the leader also needs a quorum of the pending list.
//!
//! In ZooKeeper: `Leader.getEpochToPropose`, `waitForEpochAck`, `Learner.registerWithLeader`.

use super::jobs::Then;
use super::learner::LearnStage;
use super::packet::Packet;
use super::peer::{Cx, Peer, RoleState};
use super::state::Phase;
use super::synchronization::LearnerState;
use crate::protocol::decision::{Decision, LeaveReason};
use crate::protocol::machine::{Effect, Timer};
use crate::protocol::quorum;
use crate::protocol::switch::Switch;
use zablab_store::base::ServerId;
use zablab_store::model::{Epoch, Zxid};
use zablab_store::storage::epochs::EpochFile;

impl Peer {
    // --- leader ---

    /// Handles FOLLOWERINFO or OBSERVERINFO.
    ///
    /// Rule: Offer.
    /// Rule: Resign.
    pub(super) fn on_learner_info(
        &mut self,
        cx: &mut Cx<'_>,
        from: ServerId,
        accepted: Epoch,
        participant: bool,
    ) {
        let forgets = self.config.switches.on(Switch::ForgetAcks);
        // A learner that has accepted a higher epoch than this leader's is locked out until the leader steps down. Normally
        // it is enough to step down for voters: a voter proposed that epoch, so the observers get back in along with it.
        // After a reconfiguration, however, that server may be an observer or gone, so observers must count too.
        let may_be_locked_out = participant || self.config.reconfig;
        let yields = may_be_locked_out && self.config.switches.on(Switch::YieldToPromise);
        let counts_until = cx.now + self.init_limit() + self.sync_limit();
        let RoleState::Leading(leading) = &mut self.part else {
            return;
        };
        if yields && leading.epoch.is_some_and(|epoch| accepted > epoch) {
            // The learner has accepted a higher epoch than this leader's. Accept it too before stepping down, so that the next
            // epoch is higher no matter who is elected.
            let then = Then::LearnerAccepted(accepted);
            self.write_epoch(cx, EpochFile::Accepted, accepted, then);
            cx.out.push(Effect::Close(from));
            self.leave(cx, LeaveReason::HigherPromise);
            return;
        }
        if forgets {
            leading.forget_acks(from);
        }
        leading
            .learners
            .insert(from, LearnerState::new(participant, cx.now, counts_until));
        match leading.epoch {
            Some(epoch) if leading.epoch_on_disk => {
                cx.out.send(from, Packet::LeaderInfo { epoch });
            }
            Some(_) => {}
            None => {
                leading.announced.insert(from, accepted);
                self.maybe_fix_epoch(cx);
            }
        }
    }

    /// Chooses the new epoch once a quorum has reported its acceptedEpoch.
    ///
    /// Rule: Offer.
    pub(super) fn maybe_fix_epoch(&mut self, cx: &mut Cx<'_>) {
        let RoleState::Leading(leading) = &self.part else {
            return;
        };
        let heard: Vec<ServerId> = leading.announced.keys().copied().collect();
        if leading.epoch.is_some() || !self.is_discovery_quorum(&heard) {
            return;
        }
        let RoleState::Leading(leading) = &mut self.part else {
            return;
        };
        let highest = leading
            .announced
            .values()
            .max()
            .copied()
            .unwrap_or_default();
        let epoch = Epoch(highest.0 + 1);
        leading.epoch = Some(epoch);
        cx.out.decide(Decision::ProposedEpoch { epoch });
        self.write_epoch(cx, EpochFile::Accepted, epoch, Then::LeaderAccepted(epoch));
    }

    /// Sends the new epoch to all connected learners, now that it is on disk.
    ///
    /// Rule: Offer.
    pub(super) fn offer_epoch(&mut self, cx: &mut Cx<'_>, epoch: Epoch) {
        let RoleState::Leading(leading) = &mut self.part else {
            return;
        };
        leading.epoch_on_disk = true;
        leading.last_proposed = Zxid::new(epoch, 0);
        for to in leading.learners.keys() {
            cx.out.send(*to, Packet::LeaderInfo { epoch });
        }
        leading.epoch_acks.insert(self.id);
        self.propose_first_version(cx, epoch);
        self.arm_init_limit(cx);
        self.maybe_agree_epoch(cx);
    }

    /// Handles ACKEPOCH, with which a learner accepts the new epoch. `current` is the learner's currentEpoch, or `None` if
    /// it had accepted the new epoch before, in which case it does not count towards the quorum.
    ///
    /// Rule: Check.
    pub(super) fn on_ack_epoch(
        &mut self,
        cx: &mut Cx<'_>,
        from: ServerId,
        current: Option<Epoch>,
        last_zxid: Zxid,
    ) {
        let own = (self.current, self.history_end());
        let count_all = !self.config.switches.on(Switch::ObserversDoNotCount);
        let will_vote =
            self.config.profile.discovers_with_pending_list() && self.membership.will_vote(from);
        // A joiner is a server that votes only in the pending member list. It is not rejected for being ahead of this
        // leader: it cannot be elected itself, so the pending list might then never have a quorum. Dropping its extra
        // records is safe. Until it has activated the new list, committing them also needed a quorum of the old list, and
        // then this leader would have them.
        let is_joiner = will_vote && !self.ensemble().is_voter(from);
        let check = self.config.switches.on(Switch::AckEpochCheck) && !is_joiner;
        let RoleState::Leading(leading) = &mut self.part else {
            return;
        };
        let Some(learner) = leading.learners.get_mut(&from) else {
            return;
        };
        learner.last_zxid = Some(last_zxid);
        let participant = learner.participant;
        if leading.epoch_agreed {
            self.sync_learner(cx, from);
            return;
        }
        if let Some(epoch) = current {
            if check && (epoch, last_zxid) > own {
                cx.out.decide(Decision::FollowerAhead {
                    follower: from,
                    epoch,
                    zxid: last_zxid,
                });
                leading.learners.remove(&from);
                cx.out.push(Effect::Close(from));
                return;
            }
            if (participant || will_vote || count_all) && last_zxid != Zxid::UNTRUSTED {
                leading.epoch_acks.insert(from);
            }
        }
        self.maybe_agree_epoch(cx);
    }

    /// Rule: Check.
    fn maybe_agree_epoch(&mut self, cx: &mut Cx<'_>) {
        let RoleState::Leading(leading) = &self.part else {
            return;
        };
        let Some(epoch) = leading.epoch else {
            return;
        };
        let acks: Vec<ServerId> = leading.epoch_acks.iter().copied().collect();
        if leading.epoch_agreed || !self.is_discovery_quorum(&acks) {
            return;
        }
        let RoleState::Leading(leading) = &mut self.part else {
            return;
        };
        leading.epoch_agreed = true;
        cx.out.decide(Decision::EpochAgreed { epoch });
        self.write_epoch(cx, EpochFile::Current, epoch, Then::LeaderCurrent(epoch));
    }

    fn is_discovery_quorum(&self, set: &[ServerId]) -> bool {
        let agrees = |list| quorum::has_answered(&self.config, list, set);
        match self.config.profile.discovers_with_pending_list() {
            true => self.membership.lists().all(agrees),
            false => agrees(self.ensemble()),
        }
    }

    // --- learner ---

    /// Connects to the elected leader. All attempts together may take initLimit.
    pub(super) fn connect_to_leader(&mut self, cx: &mut Cx<'_>) {
        let limit = self.init_limit();
        if let RoleState::Learning(learning) = &mut self.part {
            learning.tries += 1;
            cx.out.push(Effect::Connect(learning.leader));
            if learning.tries == 1 {
                cx.out.arm(Timer::ReadTimeout, limit);
            }
        }
    }

    /// Sends FOLLOWERINFO or OBSERVERINFO once the connection to the leader is open.
    ///
    /// Rule: Report.
    pub(super) fn register_with_leader(&mut self, cx: &mut Cx<'_>) {
        let limit = self.init_limit();
        let (accepted, version) = (self.accepted, self.membership.active.version);
        let RoleState::Learning(learning) = &mut self.part else {
            return;
        };
        learning.stage = LearnStage::Discovery;
        let packet = if learning.observer {
            Packet::ObserverInfo { accepted, version }
        } else {
            Packet::FollowerInfo { accepted, version }
        };
        cx.out.send(learning.leader, packet);
        cx.out.arm(Timer::ReadTimeout, limit);
    }

    /// Handles LEADERINFO, which announces the new epoch.
    ///
    /// Rule: Promise.
    pub(super) fn on_leader_info(&mut self, cx: &mut Cx<'_>, epoch: Epoch) {
        let accepted = self.accepted;
        let RoleState::Learning(learning) = &mut self.part else {
            return;
        };
        learning.epoch = epoch;
        if epoch > accepted {
            cx.out.decide(Decision::AcceptedEpoch { epoch });
            self.block(cx);
            self.write_epoch(cx, EpochFile::Accepted, epoch, Then::LearnerAccepted(epoch));
        } else if epoch == accepted {
            cx.out.decide(Decision::AcceptedEpochAgain { epoch });
            self.ack_epoch(cx, false);
        } else {
            cx.out.decide(Decision::RefusedEpoch {
                offered: epoch,
                accepted,
            });
            self.leave(cx, LeaveReason::OldEpoch);
        }
    }

    /// Answers LEADERINFO with ACKEPOCH. `counts` is false if this server had already accepted the epoch, in which case its answer
    /// does not count towards the leader's quorum.
    ///
    /// Rule: Promise.
    pub(super) fn ack_epoch(&mut self, cx: &mut Cx<'_>, counts: bool) {
        // This zxid is lower than that of any history, even an empty one, so the leader must send a
        // SNAP.
        let last_zxid = if self.needs_snap {
            Zxid::LOWEST
        } else {
            self.last_zxid()
        };
        let current = counts.then_some(self.current);
        let RoleState::Learning(learning) = &mut self.part else {
            return;
        };
        learning.stage = LearnStage::Syncing;
        learning.phase = Phase::Synchronization;
        cx.out
            .send(learning.leader, Packet::AckEpoch { current, last_zxid });
    }
}

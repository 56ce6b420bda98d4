//! The values with which the rules of discovery and synchronization fire.

use zablab_sim::protocol::zab::peer::RoleState;
use zablab_sim::protocol::zab::sync_plan::{NoDiskLog, SyncReason};
use zablab_sim::protocol::zab::{Packet, Peer, Phase};
use zablab_sim::protocol::{Decision, Switch};
use zablab_sim::world::{Cause, End, Payload, Step};
use zablab_store::base::ServerId;
use zablab_store::model::{Epoch, Zxid};
use zablab_store::phrase::Phrase;

use super::Fired;
use super::step::{ServerStep, arrival};
use crate::facts::decisions;
use crate::words::caption::z;
use crate::words::rules::Sentence;

/// A promise that a leader counts or refuses on its way to a quorum.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ComparedPromise {
    pub(crate) follower: ServerId,
    /// The follower's currentEpoch and last zxid.
    pub(crate) theirs: (Epoch, Zxid),
    pub(crate) own: (Epoch, Zxid),
    pub(crate) is_refused: bool,
}

impl ComparedPromise {
    /// `peer` is the acting server right after the step.
    pub(crate) fn of(step: &Step, peer: &Peer) -> Option<Self> {
        let (follower, packet) = arrival(step)?;
        let (Packet::AckEpoch { current, last_zxid }, RoleState::Leading(leading)) =
            (packet, peer.part())
        else {
            return None;
        };
        let is_refused = decisions(step).any(|it| matches!(it, Decision::FollowerAhead { .. }));
        let is_in_time = !leading.epoch_agreed
            || decisions(step).any(|it| matches!(it, Decision::EpochAgreed { .. }));
        // A server that is in no member list is noted too, but no quorum counts it.
        let is_counted = leading.epoch_acks.contains(&follower)
            && (peer.membership().counts(follower)
                || !peer.config().switches.on(Switch::ObserversDoNotCount));
        (is_refused || is_in_time && is_counted).then_some(Self {
            follower,
            theirs: ((*current)?, *last_zxid),
            own: step.before.map(|it| (it.current, it.applied))?,
            is_refused,
        })
    }

    pub(crate) fn is_newer(&self) -> bool {
        self.theirs > self.own
    }

    /// The follower's pair and the leader's, each like "e1, e1·2".
    pub(crate) fn pairs(&self) -> [Phrase; 2] {
        [self.theirs, self.own].map(
            |(epoch, zxid)| phrase!("e{epoch}, {zxid}", "e{epoch}, {zxid}"; epoch, zxid = z(zxid)),
        )
    }
}

impl ServerStep<'_> {
    pub(super) fn of_epoch(
        &mut self,
        sentence: Sentence,
        decision: &Decision,
    ) -> Option<&mut Fired> {
        let offer = |epoch: Epoch, sign: &str| {
            phrase!(
                "offered `e{epoch}` {sign} acceptedEpoch `e{accepted}`",
                "收到 `e{epoch}` {sign} acceptedEpoch `e{accepted}`";
                epoch, sign, accepted = self.before.accepted
            )
        };
        let mut messages = Vec::new();
        let values = match *decision {
            Decision::ProposedEpoch { epoch } => {
                let reports = &self.leading()?.announced;
                phrase!(
                    "{tally} reports, highest `e{highest}` + 1 = `e{epoch}`",
                    "{tally} 已报告，最大值 `e{highest}` + 1 = `e{epoch}`";
                    tally = self.tally(&mut reports.keys()), epoch,
                    highest = reports.values().max()?
                )
            }
            Decision::AcceptedEpoch { epoch } => offer(epoch, ">"),
            Decision::AcceptedEpochAgain { epoch } => offer(epoch, "="),
            Decision::RefusedEpoch { offered, .. } => offer(offered, "<"),
            Decision::EpochAgreed { .. } => self.promises()?,
            Decision::PlannedSync {
                learner,
                peer,
                plan,
            } => {
                let remark = match plan.reason {
                    SyncReason::TooOld {
                        disk: NoDiskLog::TooLong,
                        ..
                    } => phrase!(" (log too long)", "（日志太长）"),
                    _ => Phrase::default(),
                };
                messages = self.sent_ids(&|it| it.to == End::Server(learner));
                phrase!(
                    "{learner} has `{peer}`, so {mode} to `{zxid}`{remark}",
                    "{learner} 停在 `{peer}`，用 {mode} 对齐到 `{zxid}`{remark}";
                    learner, peer = z(peer), mode = plan.mode.word(), zxid = z(plan.zxid), remark
                )
            }
            Decision::Truncated { to } => phrase!(
                "end of log `{old}` → `{to}`", "日志末尾 `{old}` → `{to}`";
                old = z(self.before.logged), to = z(to)
            ),
            Decision::LoadedSnap { zxid } => self.tree_to(zxid),
            Decision::AckedNewLeader { epoch } => {
                messages = self.sent_ids(&|it| it.payload.zxid() == Some(Zxid::new(epoch, 0)));
                phrase!(
                    "has stored currentEpoch `e{epoch}`", "currentEpoch `e{epoch}` 已落盘"; epoch
                )
            }
            Decision::Established { history, .. } => self.adopters(history)?,
            _ => return None,
        };
        let fired = self.fire(sentence, values);
        fired.messages = messages;
        Some(fired)
    }

    /// Finds the firings of these rules for which the protocol records no decision.
    pub(super) fn joining(&mut self) {
        for message in self.sent() {
            if let Payload::Peer(Packet::FollowerInfo { accepted, .. }) = message.payload {
                let values = phrase!("reports acceptedEpoch `e{accepted}`", "报告 acceptedEpoch `e{accepted}`"; accepted);
                self.fire(Sentence::ReportEpoch, values).messages = vec![message.id];
            }
        }
        self.admitting();
        self.adopting();
    }

    fn admitting(&mut self) -> Option<&mut Fired> {
        let (leading, (from, packet)) = self.leading().zip(arrival(self.step))?;
        if let Some(promise) = ComparedPromise::of(self.step, self.peer) {
            let [theirs, own] = promise.pairs();
            let values = phrase!(
                "{from} `{theirs}` {sign} own `{own}`: {result}",
                "{from} `{theirs}` {sign} 自己 `{own}`，{result}";
                from, theirs, own,
                sign = if promise.is_newer() { ">" } else { "≤" },
                result = match promise.is_refused {
                    true => phrase!("refused", "拒绝"),
                    false => self.tally(&mut leading.epoch_acks.iter()),
                }
            );
            return Some(self.fire(Sentence::CheckCount, values));
        }
        if self.has(|_| true) || !leading.learners.contains_key(&from) {
            return None;
        }
        let epoch = leading.epoch?;
        let (sentence, values) = match packet {
            Packet::FollowerInfo { .. } => (
                Sentence::OfferLate,
                phrase!("{from} gets `e{epoch}` too", "{from} 也得到 `e{epoch}`"; from, epoch),
            ),
            Packet::AckEpoch { .. } if leading.epoch_agreed => {
                (Sentence::CheckQuorum, self.promises()?)
            }
            Packet::Ack { zxid } if zxid.is_epoch_start() && leading.phase != Phase::Broadcast => (
                Sentence::EstablishQuorum,
                self.adopters(self.after.applied)?,
            ),
            _ if self
                .sent()
                .any(|it| matches!(it.payload, Payload::Peer(Packet::UpToDate))) =>
            {
                (
                    Sentence::EstablishAnswer,
                    phrase!("{from} joins `e{epoch}`", "{from} 加入 `e{epoch}`"; from, epoch),
                )
            }
            _ => return None,
        };
        let fired = self.fire(sentence, values);
        fired.is_waiting = sentence == Sentence::EstablishQuorum;
        fired.has_open_writes =
            sentence == Sentence::OfferLate && leading.outstanding.first().is_some();
        Some(fired)
    }

    fn adopting(&mut self) {
        let RoleState::Learning(learning) = self.peer.part() else {
            return;
        };
        let (verb, zxid) = match (&self.step.cause, arrival(self.step)) {
            // While the follower is still cutting its log, it has not read the packet.
            (_, Some((_, Packet::NewLeader { .. }))) if learning.plan.is_empty() => {
                let values = phrase!("must finish Trim first", "要先完成截断");
                self.fire(Sentence::AdoptHistory, values).is_waiting = true;
                return;
            }
            (_, Some((_, Packet::NewLeader { .. }))) => {
                (phrase!("history to", "历史到"), self.after.applied)
            }
            (Cause::Synced { records, .. }, _)
                if self.earlier.is_adopting
                    && let Some(last) = records.last() =>
            {
                (phrase!("fsynced to", "已落盘到"), last.zxid())
            }
            _ => return,
        };
        let values = phrase!(
            "{verb} `{zxid}`, currentEpoch `e{current}`",
            "{verb} `{zxid}`，currentEpoch 为 `e{current}`";
            verb, zxid = z(zxid), current = self.after.current
        );
        self.fire(Sentence::AdoptHistory, values);
    }

    fn promises(&self) -> Option<Phrase> {
        let leading = self.leading()?;
        Some(phrase!(
            "{tally} have promised `e{epoch}`", "{tally} 已承诺 `e{epoch}`";
            tally = self.tally(&mut leading.epoch_acks.iter()), epoch = leading.epoch?
        ))
    }

    fn adopters(&self, history: Zxid) -> Option<Phrase> {
        Some(phrase!(
            "{tally} ACKs for the history to `{zxid}`", "到 `{zxid}` 的历史已有 {tally} 的 ACK";
            tally = self.tally(&mut self.leading()?.newleader_acks.iter()), zxid = z(history)
        ))
    }

    pub(super) fn tree_to(&self, new: Zxid) -> Phrase {
        let (old, new) = (z(self.before.applied), z(new));
        match old == new {
            true => phrase!("tree stays at `{new}`", "数据树停在 `{new}`"; new),
            false => phrase!("tree `{old}` → `{new}`", "数据树 `{old}` → `{new}`"; old, new),
        }
    }
}

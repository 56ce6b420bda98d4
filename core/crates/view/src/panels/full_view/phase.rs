//! The progress of election, discovery and synchronisation towards a quorum.
//!
//! While a server looks for a leader or a leader prepares its epoch, the full view shows a bar with one box for each voter and a
//! line at the size of a quorum, together with a statement and its reason. These examples show the boxes of each phase at the
//! left, and the reason at the right:
//!
//! ```text
//!   election         S1▸S3  S2▸S3  S3▸S3     S2 changes to S3: a higher zxid, e1·7 over e1·6
//!   discovery        S1 e2  S2 e2  S3 –      e2 is one above the highest that S2 heard
//!   synchronisation  S1 DIFF  S2 =  S3 –     S1 gets 2 writes: DIFF e1·6–e1·7
//! ```
//!
//! All of this comes from the servers' state and decisions. During broadcast the bar is not shown, and the page uses its place to
//! show which servers hold the highlighted write.

use serde::Serialize;

use super::election_step;
use crate::facts::members::quorum::{self, followers};
use crate::facts::servers::past_decisions::{Recall, SyncDecision};
use crate::facts::servers::server_row::{Ballot, ServerRow, SyncView};
use zablab_sim::protocol::Membership;
use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::broadcast::Leading;
use zablab_sim::protocol::zab::peer::RoleState;
use zablab_sim::protocol::zab::state::{Phase, Role};
use zablab_sim::protocol::zab::sync_plan::{NoDiskLog, SyncMode, SyncReason};
use zablab_sim::world::World;
use zablab_store::base::{Order, ServerId, Text};
use zablab_store::model::{Ensemble, Zx, Zxid};

/// The progress of an election, discovery or synchronisation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PhaseView {
    pub phase: Phase,
    /// One box per voter, in id order. During a reconfiguration, these are the voters of whichever member list, old or new, is
    /// further from its quorum.
    pub slots: Vec<VoterBox>,
    /// The number of voters needed for a quorum.
    pub majority: u8,
    /// The main statement, shown in bold.
    pub fact: Text,
    pub reason: Text,
}

/// One voter's box in the quorum bar of an election or a synchronisation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct VoterBox {
    pub server: ServerId,
    /// The label in the box, like `S3`, `e1` or `DIFF`. It may be empty.
    pub says: String,
    /// Whether the voter counts towards the quorum.
    pub counts: bool,
    /// Whether the server is down.
    pub down: bool,
}

/// The progress of the current phase, or `None` if there is nothing to show, as in normal
/// broadcast.
pub(crate) fn phase(world: &World, rows: &[ServerRow], recall: Recall<'_>) -> Option<PhaseView> {
    let leaders = world.hosts().iter().filter_map(|host| {
        let peer = host.process.as_ref()?;
        // A leader that has lost its quorum is ignored, because the others continue without it.
        let claims = |row: &ServerRow| row.id == host.id && row.claims;
        match peer.part() {
            RoleState::Leading(_) if rows.iter().any(claims) => None,
            RoleState::Leading(leading) => Some((host.id, peer, leading)),
            _ => None,
        }
    });
    let newest = leaders.max_by_key(|(_, peer, leading)| (peer.status().accepted, leading.phase));
    let scene = PhaseContext {
        world,
        rows,
        recall,
    };
    match newest {
        Some((id, _, leading)) if leading.phase == Phase::Discovery => {
            Some(scene.discovery(id, leading))
        }
        Some((id, _, leading)) if leading.phase == Phase::Synchronization => {
            Some(scene.synchronization(id, leading))
        }
        Some((id, _, leading)) => scene
            .election(Some(id))
            .or_else(|| scene.joining(id, leading)),
        None => scene.election(None),
    }
}

/// The votes that a LOOKING server has received, and the reason for its own vote.
pub(crate) fn ballot(peer: &Peer, recall: Recall<'_>) -> Option<Ballot> {
    let election = peer.election()?;
    let mut voters: Vec<ServerId> = peer.membership().voters().collect();
    voters.order();
    let heard = |voter: &ServerId| {
        let said = election.received.get(voter).or(election.settled.get(voter));
        (*voter, said.map(|h| h.vote.leader))
    };
    let heard: Vec<_> = voters.iter().map(heard).collect();
    let agree = heard
        .iter()
        .filter(|(_, says)| *says == Some(election.vote.leader));
    Some(Ballot {
        agree: small(agree.count()),
        decided: election.finalizing,
        why: election_step::newest_of_server(peer.id(), recall).unwrap_or_default(),
        heard,
    })
}

/// How a follower or observer is being synchronised with its leader at this moment.
pub(crate) fn syncing(peer: &Peer, recall: Recall<'_>) -> Option<SyncView> {
    let status = peer.status();
    let learns = matches!(status.role, Role::Following | Role::Observing);
    let leader = status
        .leader
        .filter(|_| learns && status.phase == Phase::Synchronization)?;
    recall.plan(leader, peer.id()).map(sync_view)
}

struct PhaseContext<'a> {
    world: &'a World,
    rows: &'a [ServerRow],
    recall: Recall<'a>,
}

/// The quorum bar: one box per voter, and the number of voters that make a quorum.
struct QuorumBar {
    slots: Vec<VoterBox>,
    majority: usize,
    /// A suffix such as " (old list)" that says which member list the bar shows. Empty unless a reconfiguration is pending.
    note: Text,
}

impl QuorumBar {
    fn counted(&self) -> usize {
        self.slots.iter().filter(|slot| slot.counts).count()
    }

    fn view(self, phase: Phase, fact: Text, reason: Text) -> PhaseView {
        PhaseView {
            phase,
            slots: self.slots,
            majority: small(self.majority),
            fact: text!("{fact}{note}", "{fact}{note}"; fact, note = self.note),
            reason,
        }
    }
}

impl PhaseContext<'_> {
    /// The quorum bar for one member list. A member whose machine has not been added to the run yet is shown as down.
    fn bar_of(&self, list: &Ensemble, say: impl Fn(&ServerRow) -> (String, bool)) -> QuorumBar {
        let slot = |server: &ServerId| {
            let row = self.rows.iter().find(|row| row.id == *server);
            let (says, counts) = row.map(&say).unwrap_or_default();
            VoterBox {
                server: *server,
                says,
                counts,
                down: !row.is_some_and(|row| row.power.has_memory()),
            }
        };
        QuorumBar {
            slots: list.voters.iter().map(slot).collect(),
            majority: quorum::votes_needed_in(self.world, list),
            note: Text::default(),
        }
    }

    /// The quorum bar for a phase that needs a quorum of each member list in `lists`. It shows the list that is further from its
    /// quorum.
    fn bar(&self, lists: &Membership, say: impl Fn(&ServerRow) -> (String, bool)) -> QuorumBar {
        let counted = self.rows.iter().filter(|row| say(row).1);
        let counted: Vec<ServerId> = counted.map(|row| row.id).collect();
        let list = quorum::weakest(lists, &counted);
        let note = match lists.change() {
            Some(next) if next.ensemble == *list => text!(" (pending list)", "（待定列表）"),
            Some(_) => text!(" (old list)", "（旧列表）"),
            None => Text::default(),
        };
        QuorumBar {
            note,
            ..self.bar_of(list, say)
        }
    }

    /// Describes a running election, or returns `None` if no server is LOOKING or nobody has voted. `leader` is a leader
    /// that is already in broadcast, if there is one.
    fn election(&self, leader: Option<ServerId>) -> Option<PhaseView> {
        let looking = self
            .rows
            .iter()
            .filter(|row| row.role == Some(Role::Looking));
        let voting = looking.clone().filter(|row| !row.observer);
        looking.clone().next()?;
        // A server that has finished its election counts as voting for its leader. Exception: if that leader is LOOKING
        // again and the server is already past the discovery phase, the server has not noticed the new election, so it has
        // no vote in it.
        let looks = |id: ServerId| looking.clone().any(|row| row.id == id);
        let chosen = |row: &ServerRow| row.phase == Some(Phase::Discovery);
        let vote_of = |row: &ServerRow| {
            let vote = row.vote.map(|vote| vote.leader);
            vote.or(row.leader.filter(|id| chosen(row) || !looks(*id)))
        };
        let voters = self.rows.iter().filter(|row| row.counts);
        let votes: Vec<ServerId> = voters.filter_map(vote_of).collect();
        let count = |id: &ServerId| votes.iter().filter(|vote| *vote == id).count();
        let (_, mut favourite) = votes.iter().map(|id| (count(id), *id)).max()?;
        let decided = voting
            .clone()
            .find(|row| row.ballot.as_ref().is_some_and(|b| b.decided));
        // `favourite` is the candidate with the most votes. But a server with a different member list may have a quorum for
        // another candidate, and then that candidate is shown instead.
        let lists = |id: ServerId| quorum::lists_of(self.world, id);
        if let Some(row) = decided.filter(|row| lists(row.id) != lists(favourite)) {
            favourite = vote_of(row).unwrap_or(favourite);
        }
        let counter = decided.map_or(favourite, |row| row.id);
        let bar = self.bar(lists(counter), |row| {
            let vote = vote_of(row);
            let says = vote.map_or_else(String::new, |id| id.to_string());
            (says, vote == Some(favourite))
        });
        let (all, majority) = (bar.slots.len(), bar.majority);
        let fact = match (decided, leader) {
            (Some(row), _) => election_step::decided(row.id, favourite, all, majority),
            (None, Some(leader)) => {
                election_step::finds(looking.clone().map(|row| row.id).next(), leader)
            }
            (None, None) => election_step::votes((bar.counted(), favourite), all, majority),
        };
        // Ignore servers that have restarted and not voted yet, because their last election step belongs to an earlier election.
        let has_begun = |id| {
            looking
                .clone()
                .any(|row| row.id == id && row.ballot.is_some())
        };
        let reason = election_step::newest(self.recall, has_begun).unwrap_or_default();
        Some(bar.view(Phase::Election, fact, reason))
    }

    fn discovery(&self, id: ServerId, leading: &Leading) -> PhaseView {
        let say = |row: &ServerRow| {
            let announced = leading.announced.get(&row.id);
            let counts = match leading.epoch {
                Some(_) => leading.epoch_acks.contains(&row.id),
                None => announced.is_some(),
            };
            let accepted = leading.epoch.filter(|_| counts).or(announced.copied());
            let says = accepted.map_or_else(String::new, |epoch| format!("e{epoch}"));
            (says, counts)
        };
        let bar = match self.world.config().profile.discovers_with_pending_list() {
            true => self.bar(quorum::lists_of(self.world, id), say),
            false => self.bar_of(self.world.host(id).ensemble(), say),
        };
        let (count, all) = (bar.counted(), bar.slots.len());
        let highest = leading.announced.values().max();
        let highest = highest.copied().unwrap_or_default();
        let (fact, reason) = match leading.epoch {
            None => (
                text!(
                    "{id} has the acceptedEpoch of {count} of {all} voters",
                    "{all} 台投票服务器中 {count} 台已向 {id} 报告 acceptedEpoch";
                    id, count, all
                ),
                text!(
                    "with {needed} of them, the new epoch is the highest plus one",
                    "满 {needed} 台即定下新 epoch：最高者加一";
                    needed = bar.majority
                ),
            ),
            Some(epoch) => (
                text!(
                    "{count} of {all} voters have accepted e{epoch}",
                    "{all} 台投票服务器中 {count} 台已接受 e{epoch}";
                    epoch, count, all
                ),
                text!(
                    "one above the highest epoch that {id} received, e{highest}",
                    "比 {id} 收到的最高 epoch e{highest} 大一";
                    id, highest
                ),
            ),
        };
        bar.view(Phase::Discovery, fact, reason)
    }

    fn synchronization(&self, id: ServerId, leading: &Leading) -> PhaseView {
        let bar = self.sync_bar(id, leading, |row| leading.newleader_acks.contains(row));
        let count = bar.counted();
        let (all, epoch) = (bar.slots.len(), leading.epoch.unwrap_or_default());
        let fact = text!(
            "e{epoch}: ACKs for NEWLEADER are in from {count} of {all} voters",
            "e{epoch}：{all} 台投票服务器中 {count} 台已对 NEWLEADER 回复 ACK";
            epoch, count, all
        );
        let plan = self.newest_plan(id, leading).map(|sync| sync.told);
        let reason = plan.unwrap_or_default();
        bar.view(Phase::Synchronization, fact, reason)
    }

    /// Describes a follower or observer that joins an ensemble whose leader is already in the broadcast phase.
    fn joining(&self, id: ServerId, leading: &Leading) -> Option<PhaseView> {
        let comes = |row: &&ServerRow| {
            let early = matches!(row.phase, Some(Phase::Discovery | Phase::Synchronization));
            row.leader == Some(id) && early
        };
        let row = self.rows.iter().find(comes)?;
        let reached = followers(self.world, id);
        let serving = |row: &ServerId| {
            reached.contains(row) && leading.learners.get(row).is_some_and(|l| l.serving)
        };
        let bar = self.sync_bar(id, leading, |row| *row == id || serving(row));
        let (learner, epoch) = (row.id, leading.epoch.unwrap_or_default());
        let fact = match row.phase {
            // The joining server may still refuse the epoch, so the text says "contacts" instead of "joins".
            Some(Phase::Discovery) => {
                text!("{learner} contacts {id}, which leads e{epoch}", "{learner} 联系 e{epoch} 的 Leader {id}"; learner, epoch, id)
            }
            _ => {
                text!("{learner} joins e{epoch}, led by {id}", "{learner} 加入 e{epoch}，Leader 是 {id}"; learner, epoch, id)
            }
        };
        let plan = row.sync.as_ref().map(|sync| sync.told.clone());
        let reason = plan.unwrap_or_default();
        Some(bar.view(Phase::Synchronization, fact, reason))
    }

    fn sync_bar(
        &self,
        id: ServerId,
        leading: &Leading,
        counts: impl Fn(&ServerId) -> bool,
    ) -> QuorumBar {
        let reached = followers(self.world, id);
        self.bar(quorum::lists_of(self.world, id), |row| {
            let known = leading.learners.get(&row.id);
            let known = known.filter(|_| reached.contains(&row.id));
            let planned = known.filter(|l| l.forwarding && !l.serving);
            let plan = planned.and_then(|_| self.recall.plan(id, row.id));
            let level = row.id == id || known.is_some_and(|l| l.serving);
            let says = match (level, plan) {
                (true, _) => "=",
                (_, Some(plan)) => plan.plan.mode.word(),
                (_, None) => "",
            };
            (says.to_owned(), counts(&row.id))
        })
    }

    fn newest_plan(&self, id: ServerId, leading: &Leading) -> Option<SyncView> {
        let reached = followers(self.world, id);
        let any = leading.learners.iter();
        let any = any.filter(|(learner, l)| l.forwarding && reached.contains(learner));
        let learners = any.clone().filter(|(_, l)| !l.synced);
        let mut plans = learners
            .chain(any)
            .filter_map(|(learner, _)| self.recall.plan(id, *learner));
        plans.next().map(sync_view)
    }
}

fn sync_view(planned: &SyncDecision) -> SyncView {
    let SyncDecision {
        leader,
        learner,
        peer,
        plan,
        ..
    } = planned;
    let (count, last) = (plan.count, Zx::from(plan.zxid));
    let sent = range(*peer, plan.zxid, count);
    let has = Zx::from(*peer);
    // These texts leave out the name of the server being synchronised ("gets 1 write"), because the page also shows them on
    // that server's label.
    let (what, why) = match plan.mode {
        SyncMode::Diff if count == 0 => ("DIFF".to_owned(), text!("gets no write", "无须补收")),
        // `count` is the number of writes that the leader sends. The receiver may lack more, if the leader's log has a gap.
        SyncMode::Diff => (
            format!("DIFF {sent}"),
            match count {
                1 => text!("gets 1 write", "补收 1 条事务"),
                _ => text!("gets {count} writes", "补收 {count} 条事务"; count),
            },
        ),
        SyncMode::Trunc => (
            format!("TRUNC → {last}"),
            text!("came with {has}, which {leader} had not committed", "连入时有 {has}，{leader} 当时没有提交它"; has, leader),
        ),
        SyncMode::Snap => (
            format!("SNAP {last}"),
            election_step::why_snap(plan.reason, last),
        ),
    };
    let also = match plan.mode {
        SyncMode::Trunc if count > 0 => {
            text!(", then {count} are sent", "，再补发 {count} 条事务"; count)
        }
        _ => Text::default(),
    };
    let from_disk = match plan.reason {
        SyncReason::InDiskLog { .. } => text!(", from the log on disk", "（取自磁盘日志）"),
        SyncReason::TooOld {
            disk: NoDiskLog::TooLong,
            ..
        } => text!(
            "; the logs are larger than a third of the snapshot",
            "；日志超过快照大小的三分之一"
        ),
        SyncReason::TooOld {
            disk: NoDiskLog::BeginsLater,
            ..
        } => text!(
            "; the leader’s log does not have its last write",
            "；Leader 的日志里没有它的最后一条写入"
        ),
        _ => Text::default(),
    };
    SyncView {
        mode: plan.mode,
        told: text!(
            "{learner} {why}: {what}{also}{from_disk}", "{learner} {why}：{what}{also}{from_disk}";
            learner, why, what, also, from_disk
        ),
        what,
        why,
    }
}

/// Formats the `count` writes after the zxid `peer`, up to and including `last`, like `e1·6–e1·7`. If their zxids are not
/// consecutive within one epoch, the first zxid cannot be computed, and the result is like `…e2·3`.
fn range(peer: Zxid, last: Zxid, count: u32) -> String {
    let end = Zx::from(last);
    let plain = peer.epoch() == last.epoch() && last.0 - peer.0 == i64::from(count);
    match (plain, count) {
        (true, 1) => end.to_string(),
        (true, _) => format!("{}–{end}", Zx::from(peer.next())),
        (false, _) => format!("…{end}"),
    }
}

fn small(n: usize) -> u8 {
    u8::try_from(n).unwrap_or(u8::MAX)
}

//! Fast leader election: servers exchange votes until a quorum agrees.
//!
//! Votes are compared by epoch, then zxid, then server id. No randomness or clock is involved. Round numbers separate
//! the votes of different attempts. A server that is not looking answers a looking one with its current leader.
//!
//! A looking server sends its vote to every voter, and reacts to their notifications as follows:
//!
//! - It adopts a better vote, and sends that to every voter.
//! - It joins a later round, and compares the received vote with its own initial vote.
//! - When a quorum votes as it does, it waits 200 ms for a better vote and then decides.
//! - When a quorum already follows a leader, and that leader confirms that it leads, it joins that leader at once.
//!
//! A vote binds nobody, so the winner may lack a committed write. Only [`super::discovery`] keeps
//! such a server from leading.
//!
//! A voter whose disk is unexpectedly empty (zxid -1) does not take part. It ignores looking servers and only joins an
//! existing leader.
//!
//! In ZooKeeper: `FastLeaderElection.lookForLeader`, `WorkerReceiver`.

use litemap::LiteMap;

use super::packet::Packet;
use super::peer::{Cx, Peer};
use super::state::Role;
use crate::protocol::decision::Decision;
use crate::protocol::machine::{Effect, Timer};
use crate::protocol::quorum;
use crate::protocol::switch::{Switch, Switches};
use zablab_store::base::{Duration, ServerId};
use zablab_store::model::{Epoch, Zxid};

/// How long a server waits for a better vote after a quorum has agreed. ZooKeeper: `finalizeWait`.
const FINALIZE_WAIT: Duration = Duration::from_ms(200);
/// The longest wait before votes are repeated. ZooKeeper: `maxNotificationInterval`.
const NOTIFY_MAX: Duration = Duration::from_s(60);
/// Once the interval between resends of its vote has grown beyond this, a server replies at once to another server that has
/// missed that vote. See `has_missed_better_vote`.
const RARE_RESEND: Duration = Duration::from_s(10);

/// What a server votes for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Vote {
    /// The proposed leader; `ServerId(0)` is nobody.
    pub leader: ServerId,
    /// The proposed leader's last logged zxid.
    pub zxid: Zxid,
    /// The proposed leader's currentEpoch.
    pub peer_epoch: Epoch,
}

impl Vote {
    /// An observer's initial vote, which loses to every other.
    pub const NOBODY: Self = Self {
        leader: ServerId(0),
        zxid: Zxid::LOWEST,
        peer_epoch: Epoch(i64::MIN),
    };

    /// The first criterion in which two votes differ, which decides between them. For equal votes it is `Criterion::Id`.
    pub fn differs_by(self, other: Self, switches: Switches) -> Criterion {
        let differs = |it: &Criterion| self.rank(*it) != other.rank(*it);
        let mut order = Criterion::order(switches).into_iter();
        order.find(differs).unwrap_or(Criterion::Id)
    }

    fn rank(self, criterion: Criterion) -> i64 {
        match criterion {
            Criterion::Epoch => self.peer_epoch.0,
            Criterion::Zxid => self.zxid.0,
            Criterion::Id => i64::from(self.leader.0),
        }
    }
}

/// A part of a vote. The higher value wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Criterion {
    /// The candidate's currentEpoch.
    Epoch,
    /// The candidate's last zxid.
    Zxid,
    /// The candidate's server id, which only breaks a tie.
    Id,
}

impl Criterion {
    /// The order in which votes are compared: epoch, zxid, id. If `Switch::VoteByEpoch` is off, the zxid wrongly comes
    /// first.
    pub const fn order(switches: Switches) -> [Self; 3] {
        match switches.on(Switch::VoteByEpoch) {
            true => [Self::Epoch, Self::Zxid, Self::Id],
            false => [Self::Zxid, Self::Epoch, Self::Id],
        }
    }
}

/// An election notification from another server: its vote, round and role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Heard {
    pub vote: Vote,
    pub round: u64,
    pub state: Role,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Election {
    /// What this server votes now.
    pub vote: Vote,
    /// Votes of this round, by sender.
    pub received: LiteMap<ServerId, Heard>,
    /// Votes of servers that follow or lead, by sender.
    pub settled: LiteMap<ServerId, Heard>,
    /// True once a quorum agrees, while the server waits for a possible better vote.
    pub finalizing: bool,
    wait: Duration,
    /// The number of votes in the last `Decision::TooFewVotes`, so that the same number is not reported twice in a row.
    reported: usize,
    /// The non-members that this server has replied to since it last resent its vote.
    answered: Vec<ServerId>,
}

impl Election {
    /// The servers whose vote in `round` equals this server's vote.
    fn agreeing(&self, round: u64) -> Vec<ServerId> {
        let received = self.received.iter();
        let same = received.filter(|(_, h)| h.vote == self.vote && h.round == round);
        same.map(|(id, _)| *id).collect()
    }
}

impl Peer {
    /// Starts a new round, votes for this server, and notifies every voter.
    ///
    /// Rule: Stand.
    pub(super) fn start_election(&mut self, cx: &mut Cx<'_>) {
        self.last_vote = match self.vote {
            Vote::NOBODY => self.initial_vote(),
            leader => leader,
        };
        self.await_read_only(cx);
        self.start_round(cx);
    }

    /// Forgets all votes of a running election, and starts a new round.
    pub(super) fn restart_election(&mut self, cx: &mut Cx<'_>) {
        cx.out.push(Effect::Disarm(Timer::Finalize));
        self.start_round(cx);
    }

    fn start_round(&mut self, cx: &mut Cx<'_>) {
        self.round += 1;
        let vote = self.initial_vote();
        self.vote = vote;
        self.election = Some(Election {
            vote,
            received: LiteMap::new(),
            settled: LiteMap::new(),
            finalizing: false,
            wait: FINALIZE_WAIT,
            reported: 0,
            answered: Vec::new(),
        });
        cx.out.decide(Decision::StartedRound {
            round: self.round,
            vote,
        });
        cx.out.arm(Timer::Notify, FINALIZE_WAIT);
        self.notify_all(cx);
        self.hear(cx, self.id, self.own_notification());
        for (from, heard) in std::mem::take(&mut self.early_votes) {
            self.on_notification(cx, from, heard);
        }
    }

    /// The vote with which this server would stand for election now.
    pub fn initial_vote(&self) -> Vote {
        if !self.ensemble().is_voter(self.id) {
            return Vote::NOBODY;
        }
        Vote {
            leader: self.id,
            zxid: self.last_zxid(),
            peer_epoch: self.current,
        }
    }

    fn own_notification(&self) -> Heard {
        Heard {
            vote: self.vote,
            round: self.round,
            state: self.announced_role(),
        }
    }

    /// The role that this server reports in notifications. Like ZooKeeper, it reports LOOKING only after its old role has been shut
    /// down.
    pub(super) fn announced_role(&self) -> Role {
        self.leaving.unwrap_or_else(|| self.role())
    }

    fn notify(&self, cx: &mut Cx<'_>, to: ServerId) {
        cx.out.send(to, self.notification_of(self.vote));
    }

    fn notification_of(&self, vote: Vote) -> Packet {
        Packet::Notification {
            vote,
            round: self.round,
            state: self.announced_role(),
            members: self.config.reconfig.then(|| self.membership.active.clone()),
        }
    }

    fn notify_all(&self, cx: &mut Cx<'_>) {
        for to in self.membership.voters().filter(|to| *to != self.id) {
            self.notify(cx, to);
        }
    }

    /// Resends the current vote when the election channel to `peer` comes back, if an election is running and `peer` is a
    /// voter.
    pub(super) fn on_link_up(&mut self, cx: &mut Cx<'_>, peer: ServerId) {
        if self.election.is_some() && self.membership.counts(peer) {
            self.notify(cx, peer);
        }
    }

    /// Resends the vote after a period of silence, and doubles the timeout.
    ///
    /// Rule: Stand.
    pub(super) fn on_notify_timer(&mut self, cx: &mut Cx<'_>) {
        let Some(election) = &mut self.election else {
            return;
        };
        election.answered.clear();
        election.wait = election.wait.times(2).min(NOTIFY_MAX);
        cx.out.arm(Timer::Notify, election.wait);
        let agreeing = election.agreeing(self.round);
        // During a reconfiguration there are two member lists. Report on the one in which the votes are not a quorum.
        let mut lists = self.membership.lists();
        let short = lists.find(|list| !quorum::may_lead(&self.config, list, &agreeing));
        let ensemble = short.unwrap_or(&self.membership.active.ensemble);
        let votes = agreeing.iter().filter(|id| ensemble.is_voter(**id)).count();
        // The votes can be enough and still elect nobody: if some come from servers that already
        // follow the candidate, the candidate itself must say that it leads.
        let is_news = std::mem::replace(&mut election.reported, votes) != votes && short.is_some();
        cx.out
            .decide(match is_news && self.membership.counts(self.id) {
                true => Decision::TooFewVotes {
                    leader: election.vote.leader,
                    votes,
                    voters: ensemble.voters.len(),
                },
                false => Decision::RepeatedVote,
            });
        self.notify_all(cx);
    }

    /// Handles a notification: replies if the sender needs it, and counts the vote if this server is looking.
    ///
    /// A sender that is not a voter in any of this server's member lists, such as an observer, gets a reply only if the
    /// sender is LOOKING. Otherwise the two would exchange notifications forever, because an observer itself answers a
    /// LOOKING voter. The reply names the last elected leader even during a new election, so the sender may first try to
    /// connect to a dead leader.
    ///
    /// Rule: Join.
    pub(super) fn on_notification(&mut self, cx: &mut Cx<'_>, from: ServerId, heard: Heard) {
        if !self.membership.counts(from) {
            if heard.state == Role::Looking && !self.has_answered_stranger(from) {
                let vote = match self.election {
                    Some(_) => self.last_vote,
                    None => self.vote,
                };
                cx.out.send(from, self.notification_of(vote));
            }
            return;
        }
        if self.election.is_some() {
            self.hear(cx, from, heard);
            if heard.state == Role::Looking && heard.round < self.round {
                self.notify(cx, from);
            }
        } else if self.announced_role() == Role::Looking {
            self.early_votes.insert(from, heard);
        } else if heard.state == Role::Looking {
            if self.leaving.is_some() {
                let leader = self.vote.leader;
                cx.out.decide(Decision::NamedOldLeader { to: from, leader });
            }
            self.notify(cx, from);
        }
    }

    /// Returns true if `from` is not a member and this server has already replied to it during the election. Otherwise records
    /// the reply.
    ///
    /// A non-member that is in a later round answers each reply at once. Real servers then exchange notifications as fast as they
    /// can, which changes nothing and would use up the step limit of a run.
    fn has_answered_stranger(&mut self, from: ServerId) -> bool {
        let is_stranger = !self.ensemble().contains(from);
        let Some(election) = self.election.as_mut().filter(|_| is_stranger) else {
            return false;
        };
        let was_answered = election.answered.contains(&from);
        election.answered.extend((!was_answered).then_some(from));
        was_answered
    }

    fn hear(&mut self, cx: &mut Cx<'_>, from: ServerId, heard: Heard) {
        let Some(election) = &mut self.election else {
            return;
        };
        // A server that votes only in the pending list cannot be elected, so its first vote is `Vote::NOBODY`. This server must
        // still join the sender's round. Otherwise the sender would ignore this server's votes as outdated, and the pending list
        // would never have a quorum.
        let is_joiner =
            heard.vote == Vote::NOBODY && !self.membership.active.ensemble.is_voter(from);
        if from != self.id && !self.membership.counts(heard.vote.leader) && !is_joiner {
            return;
        }
        if election.finalizing {
            if !self.beats(heard.vote, self.vote) {
                cx.out.arm(Timer::Finalize, FINALIZE_WAIT);
                return;
            }
            if let Some(election) = &mut self.election {
                election.finalizing = false;
            }
            cx.out.push(Effect::Disarm(Timer::Finalize));
            cx.out.decide(Decision::BetterVoteCame { from });
        }
        let wait = self.election.as_ref().map_or(FINALIZE_WAIT, |e| e.wait);
        cx.out.arm(Timer::Notify, wait);
        match heard.state {
            Role::Looking => self.hear_looking(cx, from, heard),
            Role::Following | Role::Leading => self.hear_settled(cx, from, heard),
            Role::Observing => {}
        }
    }

    /// Rule: Prefer.
    fn hear_looking(&mut self, cx: &mut Cx<'_>, from: ServerId, heard: Heard) {
        let abstains = self.last_zxid() == Zxid::UNTRUSTED && self.membership.counts(self.id);
        if abstains || heard.vote.zxid == Zxid::UNTRUSTED {
            return;
        }
        if heard.round < self.round {
            cx.out.decide(Decision::IgnoredOldRound {
                from,
                round: heard.round,
            });
            return;
        }
        if heard.round > self.round {
            self.join_round(cx, from, heard);
        } else if self.beats(heard.vote, self.vote) {
            cx.out.decide(Decision::AdoptedVote {
                from,
                vote: heard.vote,
            });
            self.change_vote(cx, heard.vote);
        } else if heard.vote != self.vote {
            cx.out.decide(Decision::KeptVote {
                from,
                vote: heard.vote,
            });
            if self.has_missed_better_vote(from, heard) {
                self.notify(cx, from);
            }
        }
        if let Some(election) = &mut self.election {
            election.received.insert(from, heard);
        }
        self.count_votes(cx);
    }

    /// True if `from` repeats a vote that is worse than this server's, and this server would not resend its own soon.
    ///
    /// This applies only if `reconfig` is enabled, where a member list is often so short that a quorum needs every voter.
    /// Other runs are left alone, so that saved scripts replay unchanged.
    fn has_missed_better_vote(&self, from: ServerId, heard: Heard) -> bool {
        let Some(election) = &self.election else {
            return false;
        };
        self.config.reconfig
            && self.config.profile.answers_repeated_vote()
            && election.wait > RARE_RESEND
            && election.received.get(&from) == Some(&heard)
            && self.beats(self.vote, heard.vote)
    }

    fn join_round(&mut self, cx: &mut Cx<'_>, from: ServerId, heard: Heard) {
        self.round = heard.round;
        if let Some(election) = &mut self.election {
            election.received.clear();
        }
        cx.out.decide(Decision::JoinedRound {
            from,
            round: heard.round,
        });
        let mine = self.initial_vote();
        let vote = if self.beats(heard.vote, mine) {
            heard.vote
        } else {
            mine
        };
        self.change_vote(cx, vote);
    }

    fn change_vote(&mut self, cx: &mut Cx<'_>, vote: Vote) {
        self.vote = vote;
        if let Some(election) = &mut self.election {
            election.vote = vote;
        }
        self.notify_all(cx);
        let mine = self.own_notification();
        if self.membership.counts(self.id)
            && let Some(election) = &mut self.election
        {
            election.received.insert(self.id, mine);
        }
    }

    /// Rule: Elect.
    fn count_votes(&mut self, cx: &mut Cx<'_>) {
        let Some(election) = &mut self.election else {
            return;
        };
        let same = election.agreeing(self.round);
        if self.is_quorum(&same) {
            let Some(election) = &mut self.election else {
                return;
            };
            election.finalizing = true;
            let vote = election.vote;
            cx.out.decide(Decision::QuorumOfVotes { vote });
            cx.out.push(Effect::Disarm(Timer::Notify));
            cx.out.arm(Timer::Finalize, FINALIZE_WAIT);
        }
    }

    /// Ends the election, because no better vote arrived during the final wait.
    ///
    /// Rule: Elect.
    pub(super) fn on_finalize_timer(&mut self, cx: &mut Cx<'_>) {
        let Some(vote) = self
            .election
            .as_ref()
            .filter(|e| e.finalizing)
            .map(|e| e.vote)
        else {
            return;
        };
        cx.out.decide(Decision::Elected {
            leader: vote.leader,
            round: self.round,
        });
        self.take_role(cx, vote);
    }

    /// Rule: Join.
    fn hear_settled(&mut self, cx: &mut Cx<'_>, from: ServerId, heard: Heard) {
        let leader = heard.vote.leader;
        let Some(election) = &mut self.election else {
            return;
        };
        if heard.round == self.round {
            election.received.insert(from, heard);
            let votes = self.election.as_ref().map(|e| e.received.clone());
            if votes.is_some_and(|v| self.leads_by(&v, &heard, |_| true)) {
                cx.out.decide(Decision::Elected {
                    leader,
                    round: self.round,
                });
                self.take_role(cx, heard.vote);
                return;
            }
        }
        if let Some(election) = &mut self.election {
            election.settled.insert(from, heard);
            let settled = election.settled.clone();
            let epoch = heard.vote.peer_epoch;
            if self.leads_by(&settled, &heard, |h| h.vote.peer_epoch == epoch) {
                self.round = heard.round;
                cx.out.decide(Decision::JoinedEstablished {
                    leader,
                    round: heard.round,
                });
                self.take_role(cx, heard.vote);
            }
        }
    }

    /// True if a quorum of `votes` names the same leader as `heard`, and that leader confirms that it leads.
    ///
    /// For servers that already follow or lead, zxid and round are not compared (ZOOKEEPER-1732, 1805), but `agrees` must
    /// accept the vote. The caller uses it to compare epochs when `votes` may come from different rounds. Within one round
    /// it does not compare them, because a leader that is not established yet still replies with the previous epoch.
    fn leads_by(
        &self,
        votes: &LiteMap<ServerId, Heard>,
        heard: &Heard,
        agrees: impl Fn(&Heard) -> bool,
    ) -> bool {
        let leader = heard.vote.leader;
        let same: Vec<ServerId> = votes
            .iter()
            .filter(|(_, h)| match h.state {
                Role::Looking => h.vote == heard.vote && h.round == heard.round,
                _ => h.vote.leader == leader && agrees(h),
            })
            .map(|(id, _)| *id)
            .collect();
        let confirmed = if leader == self.id {
            heard.round == self.round
        } else {
            votes.get(&leader).is_some_and(|h| h.state == Role::Leading)
        };
        if leader != self.id && self.config.profile.joins_despite_pending_list() {
            return confirmed && quorum::may_lead(&self.config, self.ensemble(), &same);
        }
        confirmed && self.is_quorum(&same)
    }

    /// Whether the new vote is better. ZooKeeper: `totalOrderPredicate`.
    ///
    /// Rule: Prefer.
    pub fn beats(&self, new: Vote, old: Vote) -> bool {
        if self.ensemble().weight(new.leader) == 0 {
            return false;
        }
        let criterion = new.differs_by(old, self.config.switches);
        new.rank(criterion) > old.rank(criterion)
    }

    /// True if `set` is a quorum of the active list and, while a change is pending, of the new one.
    pub(super) fn is_quorum(&self, set: &[ServerId]) -> bool {
        self.membership
            .lists()
            .all(|list| quorum::may_lead(&self.config, list, set))
    }
}

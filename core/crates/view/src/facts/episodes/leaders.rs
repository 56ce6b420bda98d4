//! Follows failovers and rejoins.
//!
//! Servers can be in different phases at the same time. The elected server decides the phase of a
//! failover, and the server that is furthest ahead decides that of a rejoin.

use zablab_sim::protocol::Decision;
use zablab_sim::protocol::zab::Packet;
use zablab_sim::protocol::zab::state::{Phase, Role, Status};
use zablab_sim::protocol::zab::sync_plan::SyncMode;
use zablab_sim::world::{Actor, Cause, End, Payload, Step, VaultEvent, World};
use zablab_store::base::ServerId;

use super::{
    ATTEMPTS_IN_DETAIL, EpisodeChange, EpisodeEnding, EpisodeKind, EpisodePhase, Episodes,
};
use crate::facts::service::{has_one_server, leads, reached, runs, stays_leader};
use crate::facts::{decisions, interrupts, vault_events};

impl Episodes {
    /// Returns the failover or rejoin that the step belongs to.
    pub(super) fn note_leaders(&mut self, step: &Step, world: &World) -> Option<usize> {
        let mut peers = world.hosts().iter().filter_map(|it| it.process.as_ref());
        let was_alone = self.led.is_empty() && peers.all(|peer| peer.is_standalone());
        if !world.config().protocol.has_leader() || was_alone {
            return None;
        }
        let had_leader = self.has_leader();
        let mut failover = self.failover_at(step.id.0);
        if let Some(id) = failover {
            failover = self.follow_failover(id, step, world);
        } else if had_leader && leader_with_quorum(world).is_none() {
            self.led.push((step.id.0 + 1, false));
            self.interrupt_all(step);
            failover = self.begin_failover(step, EpisodePhase::Detection, world);
        } else if !had_leader && is_looking(step.after) && !recovers(step) {
            failover = self.begin_failover(step, EpisodePhase::Election, world);
        }
        if !self.has_leader()
            && let Some(leader) = leader_with_quorum(world)
        {
            self.led.push((step.id.0 + 1, true));
            if let Some(id) = failover {
                self.end(id, step, EpisodeEnding::StillLeads(leader));
            }
        }
        self.drop_dead_servers(step, world);
        failover.or_else(|| self.follow_learner(step, world))
    }

    fn has_leader(&self) -> bool {
        self.led.last().is_some_and(|(_, led)| *led)
    }

    /// Ends what needs a leader. The servers of an open rejoin take part in the failover.
    fn interrupt_all(&mut self, step: &Step) {
        use EpisodeKind::{Failover, FirstElection, Rejoin, Session, Write};
        while let Some(id) = self
            .find_open(|it| matches!(it.kind, FirstElection | Failover | Rejoin | Write | Session))
        {
            self.end(id, step, EpisodeEnding::Interrupted);
        }
    }

    /// A restore stops the servers on purpose, so its failover begins only when they vote again.
    /// A lone server has nobody to fail over to, so it only crashes and restarts.
    fn begin_failover(&mut self, step: &Step, phase: EpisodePhase, world: &World) -> Option<usize> {
        if declares_restore(step) || has_one_server(world) && !self.led.is_empty() {
            return None;
        }
        let kind = match self.led.is_empty() {
            true => EpisodeKind::FirstElection,
            false => EpisodeKind::Failover,
        };
        let id = self.begin(kind, step);
        self.enter(id, step, phase.max(kind.phases()[0]));
        Some(id)
    }

    /// Returns the attempt that the step belongs to, which may be a new one.
    fn follow_failover(&mut self, mut id: usize, step: &Step, world: &World) -> Option<usize> {
        if declares_restore(step) {
            self.end(id, step, EpisodeEnding::Interrupted);
            return None;
        }
        let state = self.all[id].now();
        let is_elected = |server| status(world, server).is_some_and(|it| it.role == Role::Leading);
        if state.leader.is_some_and(|leader| !is_elected(leader)) {
            return Some(self.start_over(id, step, EpisodePhase::Detection));
        }
        self.note_retries(id, step, &state.given_up);
        let Actor::Server(server) = step.actor else {
            return Some(id);
        };
        let is_rival = state.leader.is_some_and(|leader| leader != server);
        let has_epoch_talks = state.phase > Some(EpisodePhase::Election);
        if votes(step) && world.host(server).ensemble().is_voter(server) {
            self.enter(id, step, EpisodePhase::Election);
        }
        match packet(step) {
            Some((_, Packet::FollowerInfo { .. })) if is_elected(server) && !has_epoch_talks => {
                self.change(id, step, EpisodeChange::Leader(server));
                self.enter(id, step, EpisodePhase::Discovery);
            }
            Some((from, packet)) if Some(from) == state.leader => self.note_sync(id, step, packet),
            _ => {}
        }
        for decision in decisions(step) {
            match *decision {
                // A server that dies in the step that elects it never leads this attempt.
                Decision::Elected { leader, .. } | Decision::SkippedElection { leader }
                    if leader == server && is_elected(server) =>
                {
                    // Old votes can elect a server that nobody follows any more.
                    if is_rival && state.leader.is_some_and(|it| has_quorum(world, it)) {
                        continue;
                    }
                    if is_rival && has_epoch_talks {
                        id = self.start_over(id, step, EpisodePhase::Election);
                    }
                    self.change(id, step, EpisodeChange::Leader(server));
                }
                Decision::ProposedEpoch { epoch }
                    if Some(epoch) > state.epoch && is_elected(server) =>
                {
                    if is_rival
                        && (state.epoch.is_some() || state.phase > Some(EpisodePhase::Discovery))
                    {
                        id = self.start_over(id, step, EpisodePhase::Discovery);
                    }
                    self.change(id, step, EpisodeChange::Leader(server));
                    self.change(id, step, EpisodeChange::Epoch(epoch));
                }
                Decision::Established { epoch, .. } if is_elected(server) => {
                    self.change(id, step, EpisodeChange::Leader(server));
                    self.change(id, step, EpisodeChange::Epoch(epoch));
                    self.establish(id, step, world, server);
                }
                _ => {}
            }
        }
        Some(id)
    }

    /// A follower can loop while its leader waits for a quorum, all within one attempt.
    fn note_retries(&mut self, id: usize, step: &Step, given_up: &[ServerId]) {
        if interrupts(step) && !given_up.is_empty() {
            return self.change(id, step, EpisodeChange::Disturbed);
        }
        let Actor::Server(server) = step.actor else {
            return;
        };
        let loops = |server: ServerId| {
            given_up.iter().filter(|it| **it == server).count() >= ATTEMPTS_IN_DETAIL
        };
        let peer = match step.cause {
            Cause::Opened(peer) | Cause::Closed(peer) => Some(peer),
            _ => packet(step).map(|(from, _)| from),
        };
        let was_following = step.before.is_some_and(|it| {
            matches!(it.role, Role::Following | Role::Observing) && it.phase != Phase::Broadcast
        });
        if loops(server) || peer.is_some_and(loops) {
            self.retries.push((step.id.0 + 1, id));
        } else if was_following && is_looking(step.after) {
            self.change(id, step, EpisodeChange::GivesUp(server));
        }
    }

    /// The followers that finish later stay in the failover's last phase.
    fn establish(&mut self, id: usize, step: &Step, world: &World, leader: ServerId) {
        self.enter(id, step, EpisodePhase::Broadcast);
        self.led.push((step.id.0 + 1, true));
        for host in reached(world, leader) {
            if status(world, host.id).is_some_and(|it| it.phase != Phase::Broadcast) {
                self.change(id, step, EpisodeChange::Joins(host.id));
            }
        }
        if self.all[id].now().remaining.is_empty() {
            self.end(id, step, EpisodeEnding::Done);
        }
    }

    fn start_over(&mut self, id: usize, step: &Step, phase: EpisodePhase) -> usize {
        let (kind, attempt) = (self.all[id].kind, self.all[id].attempt);
        self.end(id, step, EpisodeEnding::StartsOver);
        let next = self.begin(kind, step);
        (self.all[next].attempt, self.all[next].overlaps) = (attempt + 1, true);
        self.enter(next, step, phase.max(kind.phases()[0]));
        next
    }

    fn note_sync(&mut self, id: usize, step: &Step, packet: &Packet) {
        let mode = match packet {
            Packet::Diff { .. } => SyncMode::Diff,
            Packet::Trunc { .. } => SyncMode::Trunc,
            Packet::Snap { .. } => SyncMode::Snap,
            _ => return,
        };
        self.enter(id, step, EpisodePhase::Synchronization);
        if !self.all[id].now().syncs.contains(&mode) {
            self.change(id, step, EpisodeChange::Syncs(mode));
        }
    }

    /// Follows a server that catches up with an established leader.
    fn follow_learner(&mut self, step: &Step, world: &World) -> Option<usize> {
        let Actor::Server(server) = step.actor else {
            return None;
        };
        let sender = self.note_report(step, world);
        let Some(id) = self.joined_by(server) else {
            let catches_up = step.after.is_some_and(|it| it.phase != Phase::Broadcast);
            if catches_up && self.has_leader() && !recovers(step) {
                return Some(self.begin_rejoin(server, step, world));
            }
            return sender;
        };
        if is_looking(step.after) && step.before.is_some_and(|it| it.role != Role::Looking) {
            return Some(self.give_up(id, server, step, world));
        }
        match packet(step) {
            Some((_, Packet::LeaderInfo { epoch })) => {
                self.change(id, step, EpisodeChange::Epoch(*epoch))
            }
            // Where quorums do not overlap, the servers can elect a second leader among themselves.
            Some((_, Packet::FollowerInfo { .. }))
                if step.after.is_some_and(|it| it.role == Role::Leading) =>
            {
                self.enter(id, step, EpisodePhase::Discovery);
            }
            Some((_, packet)) => self.note_sync(id, step, packet),
            None => {}
        }
        self.note_choice(id, step);
        if step.after.is_some_and(|it| it.phase == Phase::Broadcast) {
            self.enter(id, step, EpisodePhase::Broadcast);
            self.leave(id, server, step, EpisodeEnding::Done);
        }
        Some(id)
    }

    /// Returns the episode of a packet's sender, whose discovery begins when its report arrives.
    fn note_report(&mut self, step: &Step, world: &World) -> Option<usize> {
        let (from, packet) = packet(step)?;
        let id = self.joined_by(from)?;
        // A report can still arrive when its sender has gone back to looking.
        if let Packet::FollowerInfo { .. } | Packet::ObserverInfo { .. } = packet
            && !is_looking(status(world, from))
            && !is_looking(step.after)
        {
            self.enter(id, step, EpisodePhase::Discovery);
        }
        Some(id)
    }

    fn note_choice(&mut self, id: usize, step: &Step) {
        let chosen = step.after.and_then(|it| it.leader);
        let is_new = chosen != step.before.and_then(|it| it.leader);
        if let Some(leader) = chosen.filter(|_| is_new && !self.all[id].kind.elects()) {
            self.change(id, step, EpisodeChange::Leader(leader));
        }
    }

    fn joined_by(&self, server: ServerId) -> Option<usize> {
        self.find_open(|it| it.kind != EpisodeKind::Backup && it.now().remaining.contains(&server))
    }

    /// Servers that look for the leader together, and reach each other, share an episode.
    fn begin_rejoin(&mut self, server: ServerId, step: &Step, world: &World) -> usize {
        let is_near = |other: &ServerId| !world.is_cut(End::Server(server), End::Server(*other));
        // A reconfiguration names the leader, and a server may have found it during a failover.
        let looks = is_looking(step.before) || is_looking(step.after);
        let phase = looks.then_some(EpisodePhase::Election);
        let open = self.find_open(|episode| {
            let state = episode.now();
            episode.kind == EpisodeKind::Rejoin
                && state.phase == phase
                && state.remaining.iter().all(is_near)
        });
        let id = open.unwrap_or_else(|| self.begin(EpisodeKind::Rejoin, step));
        if let Some(phase) = phase {
            self.enter(id, step, phase);
        }
        self.change(id, step, EpisodeChange::Joins(server));
        self.note_choice(id, step);
        id
    }

    /// A server goes back to looking. Its rejoin starts over, unless others get on with it.
    fn give_up(&mut self, id: usize, server: ServerId, step: &Step, world: &World) -> usize {
        let state = self.all[id].now();
        let all_look = state
            .remaining
            .iter()
            .all(|it| is_looking(status(world, *it)));
        if !all_look || state.phase == Some(EpisodePhase::Broadcast) {
            self.leave(id, server, step, EpisodeEnding::Done);
            return self.begin_rejoin(server, step, world);
        }
        let next = self.start_over(id, step, EpisodePhase::Election);
        for server in state.remaining {
            self.change(next, step, EpisodeChange::Joins(server));
        }
        next
    }

    fn leave(&mut self, id: usize, server: ServerId, step: &Step, ending: EpisodeEnding) {
        self.change(id, step, EpisodeChange::Leaves(server));
        if self.all[id].now().remaining.is_empty() {
            self.end(id, step, ending);
        }
    }

    fn drop_dead_servers(&mut self, step: &Step, world: &World) {
        for host in world.hosts().iter().filter(|it| it.process.is_none()) {
            if let Some(id) = self.joined_by(host.id) {
                self.leave(id, host.id, step, EpisodeEnding::Interrupted);
            }
        }
    }
}

fn leader_with_quorum(world: &World) -> Option<ServerId> {
    let mut hosts = world.hosts().iter();
    let leader = hosts.find(|host| leads(host) && has_quorum(world, host.id));
    leader.map(|host| host.id)
}

fn has_quorum(world: &World, leader: ServerId) -> bool {
    runs(world.host(leader)) && stays_leader(world, leader)
}

fn status(world: &World, server: ServerId) -> Option<Status> {
    world.host(server).process.as_ref().map(|it| it.status())
}

fn is_looking(status: Option<Status>) -> bool {
    status.is_some_and(|it| it.role == Role::Looking)
}

fn declares_restore(step: &Step) -> bool {
    vault_events(step).any(|it| matches!(it, VaultEvent::Declared(_)))
}

/// The step in which a server reads its disk belongs to its restart, although it votes there too.
fn recovers(step: &Step) -> bool {
    decisions(step).any(|it| matches!(it, Decision::Recovered { .. }))
}

/// Whether a server that was looking already compares or counts votes. Its first vote only
/// completes the detection.
fn votes(step: &Step) -> bool {
    is_looking(step.before)
        && decisions(step).any(|it| {
            matches!(
                it,
                Decision::AdoptedVote { .. }
                    | Decision::JoinedRound { .. }
                    | Decision::QuorumOfVotes { .. }
                    | Decision::TooFewVotes { .. }
                    | Decision::Elected { .. }
                    | Decision::JoinedEstablished { .. }
            )
        })
}

fn packet(step: &Step) -> Option<(ServerId, &Packet)> {
    let Cause::Delivered(message) = &step.cause else {
        return None;
    };
    match (message.from, &message.payload) {
        (End::Server(from), Payload::Peer(packet)) => Some((from, packet)),
        _ => None,
    }
}

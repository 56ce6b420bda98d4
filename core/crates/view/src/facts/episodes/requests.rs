//! Follows writes, reads and sessions.

use zablab_sim::protocol::zab::Packet;
use zablab_sim::protocol::zab::state::{Phase, Role};
use zablab_sim::protocol::{ClientPacket, Decision, Effect};
use zablab_sim::world::{
    Actor, Cause, Client, End, Outcome, Payload, Recipe, RequestOutcome, Step, World,
};
use zablab_store::base::{ClientId, SessionId};
use zablab_store::model::{ErrorCode, Record, Request, Zxid};

use super::{EpisodeChange, EpisodeEnding, EpisodeKind, EpisodePhase, Episodes};
use crate::facts::{decisions, interrupts};

impl Episodes {
    /// Returns the write, read or session that the step belongs to.
    pub(super) fn note_requests(&mut self, step: &Step, world: &World) -> Option<usize> {
        let steady = self.note_steady_writing(step, world);
        let mut owner = None;
        for outcome in &step.outcomes {
            let found = match outcome {
                Outcome::Effect(Effect::Propose(record)) => self.note_proposal(record, step, world),
                _ => self.note_answer(outcome, step, world),
            };
            owner = owner.or(found);
        }
        // A server that dies in this step takes no write any further. A leader goes on, though, if
        // the one that dies is the sender of the ACK.
        if !interrupts(step) || matches!(step.cause, Cause::Delivered(_)) && step.after.is_some() {
            owner = self.note_replication(step, world).or(owner);
        }
        let asked = self.note_new_requests(step, world);
        let is_for_clients = step.before.is_none_or(|it| it.phase == Phase::Broadcast)
            && step.after.is_none_or(|it| it.phase == Phase::Broadcast)
            && !matches!(step.cause, Cause::Timer(_));
        owner.or(asked).or(steady.filter(|_| is_for_clients))
    }

    fn note_steady_writing(&mut self, step: &Step, world: &World) -> Option<usize> {
        let open = self.find_open(|it| it.kind == EpisodeKind::SteadyWriting);
        match (open, world.clients().iter().any(keeps_writing)) {
            (None, true) => return Some(self.begin(EpisodeKind::SteadyWriting, step)),
            (Some(id), false) => self.end(id, step, EpisodeEnding::Done),
            _ => {}
        }
        open
    }

    fn note_new_requests(&mut self, step: &Step, world: &World) -> Option<usize> {
        let client = match (&step.cause, step.actor) {
            (Cause::Command(command), _) => world.client_named(command.client()?)?,
            (_, Actor::Client(id)) => &world.clients()[usize::from(id.0)],
            _ => return None,
        };
        let is_new = |entry: &usize| {
            client.history[*entry].outcome == RequestOutcome::Pending
                && !self.requests.contains_key(&(client.id, *entry as u32))
                && client.history[*entry].invoked == step.at
                && !keeps_writing(client)
        };
        let new = (0..client.history.len()).rev().take_while(is_new).last()?;
        let first = self.all.len();
        for entry in new..client.history.len() {
            let kind = match &*client.history[entry].request {
                Request::CloseSession => EpisodeKind::Session,
                request if request.is_write() => EpisodeKind::Write,
                _ => EpisodeKind::Read,
            };
            let id = self.add(kind, step);
            self.count_writes(id);
            self.all[id].request = Some((client.id, entry as u32));
            self.requests.insert((client.id, entry as u32), id);
            self.enter(id, step, EpisodePhase::Request);
        }
        Some(first)
    }

    /// Sessions and the reads of a recipe do not interrupt a series of writes.
    fn count_writes(&mut self, id: usize) {
        let (earlier, [episode, ..]) = self.all.split_at_mut(id) else {
            return;
        };
        let last = earlier.iter().rfind(|it| it.kind != EpisodeKind::Session);
        let so_far = last.map_or(0, |it| it.nth_write);
        episode.nth_write = match episode.kind {
            EpisodeKind::Write => so_far + 1,
            _ if episode.is_ordered => 0,
            _ => so_far,
        };
        let mut open = self.requests.values().chain(&self.open);
        if let Some(other) = open.find(|it| **it != id && earlier[**it].kind == EpisodeKind::Write)
            && episode.kind == EpisodeKind::Write
        {
            episode.pipeline = earlier[*other].pipeline;
        }
    }

    fn note_proposal(&mut self, record: &Record, step: &Step, world: &World) -> Option<usize> {
        let (session, cxid) = record.txn.header.request();
        let id = match request_of(world, session, cxid) {
            Some((client, _)) if keeps_writing(client) => {
                if self.write_of(record.zxid()).is_some() {
                    self.number(record.zxid(), None, step);
                }
                return None;
            }
            Some((client, entry)) if let Some(id) = self.requests.get(&(client.id, entry)) => *id,
            // Without a leader, each server proposes its own copy of a write.
            _ if !world.config().protocol.has_leader() => return None,
            _ if record.txn.body.is_of_session() && record.txn.body.paths().is_empty() => {
                self.begin(EpisodeKind::Session, step)
            }
            _ => {
                let id = self.begin(EpisodeKind::Write, step);
                self.count_writes(id);
                self.enter(id, step, EpisodePhase::Request);
                id
            }
        };
        if self.all[id].now().zxid.is_none() {
            self.change(id, step, EpisodeChange::Numbered(record.zxid()));
        }
        self.number(record.zxid(), Some(id), step);
        Some(id)
    }

    fn number(&mut self, zxid: Zxid, id: Option<usize>, step: &Step) {
        self.numbered.insert(zxid, id);
        self.numberings.push((step.id.0 + 1, (zxid, id)));
    }

    fn write_of(&self, zxid: Zxid) -> Option<usize> {
        *self.numbered.get(&zxid)?
    }

    fn note_answer(&mut self, outcome: &Outcome, step: &Step, world: &World) -> Option<usize> {
        let (client, entries) = match outcome {
            Outcome::Told { client, entry, .. } => (*client, std::slice::from_ref(entry)),
            Outcome::Unknown { client, entries } | Outcome::Expired { client, entries } => {
                (*client, &entries[..])
            }
            _ => return None,
        };
        let mut owner = None;
        for entry in entries {
            let Some(id) = self.requests.get(&(client, *entry)).copied() else {
                continue;
            };
            let ending = ending_of(world, client, *entry);
            if ending != EpisodeEnding::NoAnswer {
                self.enter(id, step, EpisodePhase::Reply);
            }
            self.end(id, step, ending);
            owner = owner.or(Some(id));
        }
        owner
    }

    /// Follows a request to the leader, and a write through its broadcast.
    fn note_replication(&mut self, step: &Step, world: &World) -> Option<usize> {
        let mut owner = None;
        for decision in decisions(step) {
            if let Decision::QuorumOfAcks { zxid, .. } = decision {
                owner = owner.or(self.advance(*zxid, step, EpisodePhase::Commit));
            }
        }
        let status = step.before.filter(|it| it.phase == Phase::Broadcast)?;
        let message = match &step.cause {
            Cause::Delivered(message) => message,
            Cause::Synced { records, .. } => {
                let is_leader =
                    status.role == Role::Leading && world.config().protocol.has_leader();
                for record in records {
                    // Until a PROPOSAL has arrived, the leader's own fsync is all that shows it.
                    let is_untold =
                        is_leader && self.phase_of(record.zxid()) < Some(EpisodePhase::Proposal);
                    let phase = match is_untold {
                        true => EpisodePhase::Proposal,
                        false => EpisodePhase::LogAndAck,
                    };
                    owner = owner.or(self.advance(record.zxid(), step, phase));
                }
                return owner;
            }
            _ => return owner,
        };
        let (session, cxid) = match (&message.payload, message.from) {
            (Payload::ToServer(ClientPacket::Request { cxid, .. }), End::Client(id)) => {
                (world.clients()[usize::from(id.0)].session, *cxid)
            }
            (Payload::Peer(Packet::Request { caller, .. }), _) => (caller.session, caller.cxid),
            (Payload::Peer(Packet::Proposal(record)), _) => {
                return self.advance(record.zxid(), step, EpisodePhase::Proposal);
            }
            (Payload::Peer(packet @ (Packet::Ack { .. } | Packet::Commit { .. })), _)
            | (Payload::Peer(packet @ Packet::Inform(..)), _) => {
                return owner.or(self.write_of(packet.zxid()?));
            }
            _ => return owner,
        };
        let (client, entry) = request_of(world, session, cxid)?;
        self.requests.get(&(client.id, entry)).copied()
    }

    fn phase_of(&self, zxid: Zxid) -> Option<EpisodePhase> {
        self.all[self.write_of(zxid)?].now().phase
    }

    /// Moves the write with this zxid on, unless it has ended. Nobody waits for a reply to a
    /// leader's own write, so that ends with its commit.
    fn advance(&mut self, zxid: Zxid, step: &Step, phase: EpisodePhase) -> Option<usize> {
        let id = self.write_of(zxid)?;
        if self.all[id].ends().is_none() {
            self.enter(id, step, phase);
            if phase == EpisodePhase::Commit && self.all[id].request.is_none() {
                self.end(id, step, EpisodeEnding::Done);
            }
        }
        Some(id)
    }
}

fn keeps_writing(client: &Client) -> bool {
    let recipe = client.recipe();
    recipe.is_some_and(|it| it.is_running() && matches!(it.recipe, Recipe::Write { .. }))
}

fn request_of(world: &World, session: SessionId, cxid: i32) -> Option<(&Client, u32)> {
    let mut newest = world.clients().iter().rev();
    newest.find_map(|client| Some((client, entry_of(client, (session, cxid))? as u32)))
}

fn ending_of(world: &World, client: ClientId, entry: u32) -> EpisodeEnding {
    match &world.clients()[usize::from(client.0)].history[entry as usize].outcome {
        RequestOutcome::Told { reply, .. } if reply.error == ErrorCode::Ok => EpisodeEnding::Done,
        RequestOutcome::Told { .. } => EpisodeEnding::Refused,
        _ => EpisodeEnding::NoAnswer,
    }
}

/// Finds the request that caused a transaction, and returns its index in the client's history. A client numbers its requests
/// (the cxid) from 1 in sending order, so the search can start at index `cxid - 1`.
pub(crate) fn entry_of(client: &Client, (session, cxid): (SessionId, i32)) -> Option<usize> {
    let first = usize::try_from(cxid).ok()?.checked_sub(1)?;
    let history = (client.session == session).then_some(&client.history)?;
    (first..history.len()).find(|entry| history[*entry].cxid == cxid)
}

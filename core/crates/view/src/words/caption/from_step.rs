//! Builds the captions (one-sentence descriptions) of what happened in a simulation step, in order.
//!
//! This module reads only names and clients' requests and replies from the world. These never change later, so a step's captions
//! are the same whenever they are built.

use std::mem::discriminant;
use std::sync::Arc;

use super::request::{answered, request, transaction};
use super::{Caption, MessageRef, QuorumRule, SessionKind, TxnRange, answer, members};
use crate::facts::members::machines;
use crate::facts::watching::RenewedWatches;
use crate::words::describe::wire;
use crate::words::names::wire_name;
use zablab_sim::history::classify::{self, Weight};
use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::election::Vote;
use zablab_sim::protocol::zab::packet::Packet;
use zablab_sim::protocol::zab::state::Role;
use zablab_sim::protocol::{ClientPacket, Decision, Effect, Protocol, ServerPacket, Switch, Timer};
use zablab_sim::world::client::{PING_XID, SET_WATCHES_XID};
use zablab_sim::world::{
    Actor, Cause, Client, Command, End, Endpoint, Message, Outcome, Payload, RequestOutcome, Step,
    VaultEvent, World,
};
use zablab_store::base::{ClientId, ServerId};
use zablab_store::model::{ReplyBody, Request, Zxid};
use zablab_store::phrase::{Phrase, ToPhrase};

/// The captions of a step. `world` is the state of the same simulation run after this step or after any later one.
pub fn captions(step: &Step, world: &World) -> Vec<Caption> {
    let mut teller = Teller::new(step, world);
    teller.cause();
    for outcome in &step.outcomes {
        teller.outcome(outcome);
    }
    teller.finish()
}

/// Who acts in a step, and the caption of its cause, even if [`captions`] leaves that out.
pub(super) fn actor_and_cause(step: &Step, world: &World) -> (Phrase, Option<Caption>) {
    let mut teller = Teller::new(step, world);
    match &step.cause {
        Cause::Delivered(message) => teller.say(Caption::Received(teller.message_ref(message))),
        Cause::Operator => {
            teller.said = captions(step, world);
            teller.said.retain(|said| matches!(said, Caption::Vault(_)));
        }
        _ => teller.cause(),
    }
    let actor = match step.actor {
        Actor::Client(id) => Phrase::client(&teller.name(id)),
        _ => teller.actor().phrase(),
    };
    (actor, teller.said.pop())
}

struct Teller<'a> {
    step: &'a Step,
    world: &'a World,
    said: Vec<Caption>,
}

impl<'a> Teller<'a> {
    const fn new(step: &'a Step, world: &'a World) -> Self {
        let said = Vec::new();
        Self { step, world, said }
    }

    fn say(&mut self, caption: Caption) {
        self.said.push(caption);
    }

    fn client(&self, id: ClientId) -> Option<&'a Client> {
        self.world.clients().get(usize::from(id.0))
    }

    fn name(&self, id: ClientId) -> String {
        wire::name(End::Client(id), self.world)
    }

    /// A client's requests at these indexes of its history.
    fn requests(&self, client: ClientId, entries: &[u32]) -> Vec<String> {
        let history = self.client(client).map(|c| &c.history);
        let asked = entries.iter().filter_map(|at| history?.get(*at as usize));
        asked.map(|i| request(&i.request)).collect()
    }

    fn who(&self, end: End) -> Endpoint {
        match end {
            End::Server(id) => Endpoint::Server(id),
            End::Client(id) => Endpoint::Client(self.name(id)),
        }
    }

    fn message_ref(&self, message: &Message) -> MessageRef {
        let word = match &message.payload {
            Payload::ToServer(ClientPacket::Request { request: asked, .. }) => request(asked),
            payload => wire_name(payload.word()),
        };
        MessageRef {
            from: self.who(message.from),
            to: self.who(message.to),
            word,
            zxid: message.payload.zxid().filter(|zxid| !zxid.is_epoch_start()),
        }
    }

    /// The acting server, or the placeholder `ServerId(0)` if the step's actor is not a server.
    fn actor(&self) -> ServerId {
        match self.step.actor {
            Actor::Server(id) => id,
            Actor::Client(_) | Actor::World => ServerId(0),
        }
    }

    fn cause(&mut self) {
        let (step, s) = (self.step, self.actor());
        match &step.cause {
            Cause::Command(command) => self.command(command),
            Cause::Delivered(message) => self.delivered(message),
            Cause::Dropped(message) => self.say(Caption::Dropped(self.message_ref(message))),
            Cause::Timer(Timer::HalfTick) if self.is_alone() => self.say(Caption::TickedAlone(s)),
            Cause::Timer(timer) => self.say(Caption::TimerFired(s, *timer)),
            Cause::Synced { records, .. } => match run(records.iter().map(|r| r.zxid())) {
                Some(run) => self.say(Caption::Forced(s, run)),
                None => self.say(Caption::ForcedFile(s)),
            },
            Cause::Boot => self.say(Caption::Booted(s)),
            Cause::LinkUp(peer) => self.say(Caption::LinkUp(s, *peer)),
            Cause::Opened(peer) => self.say(Caption::Opened(s, *peer)),
            Cause::Closed(peer) => self.say(Caption::Closed(s, *peer)),
            Cause::Passes(message) => {
                if let (End::Server(from), End::Server(to)) = (message.from, message.to) {
                    let (done, all) =
                        (step.at.since(message.sent), message.due.since(message.sent));
                    self.say(Caption::Passes {
                        from,
                        to,
                        percent: (done.as_us() * 100 / all.as_us().max(1)).min(99) as u8,
                        sent: s == from,
                    });
                }
            }
            Cause::DiskFailed => self.say(Caption::DiskFailed(s)),
            Cause::ClientConnected | Cause::Operator => {}
            Cause::ClientDisconnected(client) => {
                self.say(Caption::Disconnected(self.name(*client)));
            }
            Cause::ClientTimer => self.client_timer(),
            Cause::ProgramWake => {
                if let Actor::Client(id) = step.actor {
                    self.say(Caption::Woke(self.name(id)));
                }
            }
        }
    }

    /// The destination server of a message that was lost in this step.
    fn called_in_vain(&self) -> Option<ServerId> {
        self.step.outcomes.iter().find_map(|outcome| match outcome {
            Outcome::Lost(message) if let End::Server(id) = message.to => Some(id),
            _ => None,
        })
    }

    fn command(&mut self, command: &Arc<Command>) {
        match &**command {
            // The crash gets its caption from the `Died` outcome.
            Command::Crash { .. } | Command::PowerLoss { at: None, .. } => {}
            // The request fails at once, which its outcome says.
            Command::Invoke { .. }
                if matches!(self.step.outcomes[..], [Outcome::Expired { .. }]) => {}
            Command::Invoke {
                client,
                request: asked,
            } => self.say(Caption::Asked {
                client: client.clone(),
                request: request(asked),
                server: self.called().or_else(|| self.called_in_vain()),
            }),
            Command::Outside { client, action } => {
                let server = self.called().or_else(|| self.called_in_vain());
                let rules = self.world.config().tree_rules();
                self.say(super::outside::caption(client, action, server, rules));
            }
            _ => self.say(Caption::Command(Arc::clone(command))),
        }
    }

    fn delivered(&mut self, message: &Message) {
        if classify::is_background_message(&message.payload) {
            let (to, from) = (self.who(message.to), self.who(message.from));
            return self.say(Caption::HeardPing { to, from });
        }
        match (&message.payload, message.from, message.to) {
            (
                Payload::ToClient(ServerPacket::Connected {
                    session, read_only, ..
                }),
                End::Server(server),
                End::Client(id),
            ) => {
                let client = self.name(id);
                if session.0 == 0 {
                    self.say(Caption::Expired(client));
                } else {
                    let begins = |it: &Client| it.sessions_begun.contains(&self.step.at);
                    let kind = match self.client(id).is_some_and(begins) {
                        _ if *read_only => SessionKind::ReadOnly,
                        true => SessionKind::New,
                        false => SessionKind::Kept,
                    };
                    self.say(Caption::Connected {
                        client,
                        server,
                        kind,
                    });
                }
            }
            // A reply or watch event that reaches the application is captioned from `step.outcomes`. One that the client library
            // consumes itself has no outcome, and gets the plain `Received` caption below.
            (Payload::ToClient(ServerPacket::Reply { .. } | ServerPacket::Event(_)), ..)
                if !self.step.outcomes.is_empty() => {}
            _ => self.say(Caption::Received(self.message_ref(message))),
        }
    }

    fn client_timer(&mut self) {
        let Actor::Client(id) = self.step.actor else {
            return;
        };
        let client = self.name(id);
        if let Some(absent) = self.client(id).filter(|it| it.is_outside()) {
            let has_expired = absent.has_left();
            return self.say(Caption::Absent {
                client,
                has_expired,
            });
        }
        let dials = self.step.outcomes.iter().any(|outcome| match outcome {
            Outcome::Sent(m) => {
                matches!(m.payload, Payload::ToServer(ClientPacket::Connect { .. }))
            }
            _ => false,
        });
        match self.called() {
            Some(server) if dials => self.say(Caption::Dialled { client, server }),
            Some(_) => self.say(Caption::Pinged(Endpoint::Client(client))),
            None => self.say(Caption::Stranded(client)),
        }
    }

    /// The server to which a client sent something in this step.
    fn called(&self) -> Option<ServerId> {
        self.step.outcomes.iter().find_map(|outcome| match outcome {
            Outcome::Sent(m) => match (m.from, m.to) {
                (End::Client(_), End::Server(server)) => Some(server),
                _ => None,
            },
            _ => None,
        })
    }

    fn outcome(&mut self, outcome: &Outcome) {
        match outcome {
            Outcome::Effect(effect) => self.effect(effect),
            // For `CopiedBack`, the user command that caused it already has a caption. A write that the disk `Refused` is
            // captioned in the later step in which the server learns of the failure.
            Outcome::Vault(VaultEvent::CopiedBack { .. }) | Outcome::Refused(_) => {}
            Outcome::Struck { .. } => {}
            Outcome::Vault(event) => self.say(Caption::Vault(event.clone())),
            Outcome::Sent(message) => self.sent(message),
            Outcome::Lost(message) => {
                let message_ref = self.message_ref(message);
                match self.said.iter_mut().find_map(|c| match c {
                    Caption::Lost(messages) => Some(messages),
                    _ => None,
                }) {
                    Some(messages) => messages.push(message_ref),
                    None => self.say(Caption::Lost(vec![message_ref])),
                }
            }
            Outcome::Died {
                server,
                kind,
                point,
                lost,
            } => {
                let files = lost.iter().flat_map(|l| &l.files);
                self.say(Caption::Died {
                    server: *server,
                    kind: *kind,
                    point: *point,
                    lost: files.clone().map(|f| f.lost).sum(),
                    kept: files.clone().map(|f| f.kept).sum(),
                    torn: files.clone().any(|f| f.torn),
                    undone: lost.as_ref().map_or(0, |lost| lost.names.len()),
                });
            }
            Outcome::Told { client, entry, txn } => self.add_answer(*client, *entry, *txn),
            Outcome::Unknown { client, entries } => self.unanswered(*client, entries),
            Outcome::TurnedAway {
                client,
                server,
                why,
                next,
            } => self.say_instead_of_disconnected(Caption::TurnedAway {
                client: self.name(*client),
                server: *server,
                why: *why,
                next: *next,
            }),
            Outcome::GaveUpSession { client } => {
                self.say_instead_of_disconnected(Caption::GaveUpSession(self.name(*client)));
            }
            Outcome::Expired { client, entries } => self.say(Caption::NeverSent {
                client: self.name(*client),
                requests: self.requests(*client, entries),
            }),
            Outcome::Notified { client, entry } => self.notified(*client, *entry),
            Outcome::Recipe {
                client,
                recipe,
                path,
                standing,
            } => self.say(Caption::Recipe {
                client: self.name(*client),
                recipe: *recipe,
                path: path.to_string(),
                standing: standing.clone(),
            }),
            Outcome::Stored {
                client,
                token,
                highest,
                accepted,
            } => self.say(Caption::Stored {
                client: self.name(*client),
                token: *token,
                newer: highest.filter(|highest| highest > token),
                accepted: *accepted,
            }),
        }
    }

    fn unanswered(&mut self, id: ClientId, entries: &[u32]) {
        let history = self.client(id).map(|c| &c.history);
        let mut asked = entries.iter().filter_map(|at| history?.get(*at as usize));
        let sent = asked.any(|it| it.server.is_some() || *it.request == Request::CloseSession);
        let (client, requests) = (self.name(id), self.requests(id, entries));
        self.say_instead_of_disconnected(match sent {
            true => Caption::Unknown { client, requests },
            false => Caption::NoServer { client, requests },
        });
    }

    fn say_instead_of_disconnected(&mut self, caption: Caption) {
        let plain = |c: &Caption| matches!(c, Caption::Disconnected(_) | Caption::Stranded(_));
        self.said.retain(|c| !plain(c));
        self.say(caption);
    }

    fn notified(&mut self, client: ClientId, entry: u32) {
        let heard = self.client(client);
        if let Some(notice) = heard.and_then(|c| c.events.get(entry as usize)) {
            self.say(Caption::Notified {
                client: self.name(client),
                event: Arc::clone(&notice.event),
            });
        }
    }

    fn add_answer(&mut self, client: ClientId, entry: u32, txn: Option<Zxid>) {
        let history = self.client(client).map(|c| &c.history);
        let Some(invocation) = history.and_then(|all| all.get(entry as usize)) else {
            return;
        };
        let RequestOutcome::Told { reply, server, .. } = &invocation.outcome else {
            return;
        };
        if let (Request::Exists { .. }, ReplyBody::Stat(stat)) = (&*invocation.request, &reply.body)
        {
            return self.say(Caption::Exists {
                client: self.name(client),
                request: answered(invocation),
                server: *server,
                czxid: stat.czxid,
                version: stat.version,
            });
        }
        self.say(Caption::Told {
            client: self.name(client),
            request: answered(invocation),
            server: *server,
            zxid: txn,
            error: reply.outcome(),
            answer: answer::text(&invocation.request, &reply.body),
        });
    }

    fn effect(&mut self, effect: &Effect) {
        let s = self.actor();
        match effect {
            Effect::Decide(decision) if members::is_first_version(decision) => {}
            Effect::Decide(Decision::QuorumOfAcks { zxid, acks })
                if machines::lists_can_differ(self.world) =>
            {
                self.say(Caption::QuorumOf {
                    zxid: *zxid,
                    acks: acks.clone(),
                    rule: self.quorum_rule(*zxid),
                });
            }
            Effect::Decide(Decision::QuorumOfAcks { zxid, acks }) => self.say(Caption::Quorum {
                zxid: *zxid,
                acks: acks.len(),
                voters: self.world.config().ensemble.voters.len(),
                protocol: self.world.config().protocol,
            }),
            Effect::Decide(Decision::AdoptedVote { .. } | Decision::KeptVote { .. })
                if self.is_observer() =>
            {
                let peer = self.world.host(s).process.as_ref();
                if let Some(election) = peer.and_then(Peer::election) {
                    self.say(Caption::Expects(s, election.vote.leader));
                }
            }
            Effect::Decide(decision) => self.say(Caption::decided(self.world, s, decision)),
            Effect::Propose(record) => self.say(Caption::Proposed {
                leader: s,
                zxid: record.zxid(),
                what: transaction(&record.txn.body),
                alone: self.commits_alone(),
            }),
            Effect::Append { record, .. } => {
                self.grow(record.zxid(), |run| Caption::Appended(s, run));
            }
            Effect::Apply(record) => self.grow(record.zxid(), |run| Caption::Applied(s, run)),
            Effect::Commit(zxid) if self.leads() && self.activates(*zxid) => {
                self.say(Caption::Activated {
                    leader: s,
                    zxid: *zxid,
                });
            }
            Effect::Commit(zxid) if self.leads() => {
                let observers = match machines::lists_can_differ(self.world) {
                    true => self.sends(|packet| matches!(packet, Packet::Inform(..))),
                    false => !self.world.config().ensemble.observers.is_empty(),
                };
                self.grow(*zxid, |run| Caption::Committed {
                    leader: s,
                    run,
                    observers,
                });
            }
            Effect::ToClient {
                client,
                packet: ServerPacket::Reply { cxid, reply, txn },
                ..
            } if *cxid != PING_XID => self.say(Caption::Answered {
                server: s,
                client: self.name(*client),
                zxid: *txn,
                error: reply.outcome(),
            }),
            Effect::Halt(reason) => self.say(Caption::Halted(s, reason.clone())),
            _ => {}
        }
    }

    fn sends(&self, is_it: impl Fn(&Packet) -> bool) -> bool {
        self.step.outcomes.iter().any(|outcome| match outcome {
            Outcome::Sent(message) => matches!(&message.payload, Payload::Peer(it) if is_it(it)),
            _ => false,
        })
    }

    fn is_alone(&self) -> bool {
        let has_no_peer = || machines::lists_can_differ(self.world) && !self.sends(|_| true);
        self.world.hosts().len() == 1 || has_no_peer()
    }

    /// Whether the acting server is an observer and was not a voter at the start of the run. The second condition is needed
    /// because `world` may be from a later step, when a server that voted in this step has since become an observer.
    fn is_observer(&self) -> bool {
        let (s, first) = (self.actor(), &self.world.config().ensemble);
        !first.is_voter(s) && self.world.host(s).ensemble().observers.contains(&s)
    }

    /// Whether this step activates the member list that the transaction `zxid` has proposed.
    fn activates(&self, zxid: Zxid) -> bool {
        self.step.outcomes.iter().any(|outcome| {
            matches!(outcome, Outcome::Effect(Effect::Decide(Decision::ActivatedMembers { members, .. })) if members.version == zxid)
        })
    }

    fn quorum_rule(&self, zxid: Zxid) -> QuorumRule {
        let config = self.world.config();
        let mut rules = [Switch::StrictQuorum, Switch::ObserversDoNotCount].into_iter();
        if config.protocol != Protocol::Zab || !rules.all(|it| config.switches.on(it)) {
            QuorumRule::Other
        } else if self.activates(zxid) {
            QuorumRule::BothLists
        } else {
            QuorumRule::Majority
        }
    }

    /// Whether the server decides on writes without asking others.
    fn commits_alone(&self) -> bool {
        let peer = machines::find(self.world, self.actor()).and_then(|it| it.process.as_ref());
        !self.world.config().protocol.has_leader() || peer.is_some_and(Peer::is_standalone)
    }

    fn leads(&self) -> bool {
        let after = self.step.after.or(self.step.before);
        !self.commits_alone() && after.is_some_and(|status| status.leader == Some(self.actor()))
    }

    fn sent(&mut self, message: &Message) {
        if let Payload::ToServer(ClientPacket::Request { cxid, request }) = &message.payload
            && let (SET_WATCHES_XID, End::Client(id), End::Server(server)) =
                (*cxid, message.from, message.to)
            && let Some(watches) = RenewedWatches::of(request)
        {
            return self.say(Caption::WatchesAgain {
                client: self.name(id),
                server,
                watches,
            });
        }
        let (s, Payload::Peer(packet), End::Server(to)) =
            (self.actor(), &message.payload, message.to)
        else {
            return;
        };
        match packet {
            Packet::Ack { zxid } if !zxid.is_epoch_start() => {
                self.grow(*zxid, |run| Caption::Acked {
                    server: s,
                    leader: to,
                    run,
                });
            }
            Packet::Notification { vote, members, .. } => {
                let known = self.said.iter().any(|c| match c {
                    Caption::Voted(..) | Caption::NamedLeader(..) | Caption::Expects(..) => true,
                    Caption::Decided(_, d) | Caption::DecidedByHalf(_, d) => matches!(
                        d,
                        Decision::StartedRound { .. }
                            | Decision::AdoptedVote { .. }
                            | Decision::TooFewVotes { .. }
                            | Decision::NamedOldLeader { .. }
                    ),
                    _ => false,
                });
                let settled = self.step.after.filter(|after| after.role != Role::Looking);
                match settled.and_then(|after| after.leader) {
                    _ if known => {}
                    Some(leader) => self.say(Caption::NamedLeader(s, leader)),
                    None if members
                        .as_ref()
                        .map_or_else(|| self.is_observer(), |it| !it.ensemble.is_voter(s)) =>
                    {
                        self.say(Caption::Voted(s, Vote::NOBODY));
                    }
                    None => self.say(Caption::Voted(s, *vote)),
                }
            }
            _ => {}
        }
    }

    /// Extends the zxid range of the last caption of the kind that `new` builds to include `zxid`. If there is no such
    /// caption yet, adds a new one.
    fn grow(&mut self, zxid: Zxid, new: impl FnOnce(TxnRange) -> Caption) {
        let new = new(TxnRange::one(zxid));
        let same = |said: &&mut Caption| discriminant(&**said) == discriminant(&new);
        match self.said.iter_mut().rev().find(same).and_then(run_of) {
            Some(run) => *run = run.then(zxid),
            None => self.say(new),
        }
    }

    /// Returns the captions. Routine ones, such as pings, are dropped if the step has a caption of importance
    /// `Weight::Event` or higher.
    fn finish(mut self) -> Vec<Caption> {
        let most = self.said.iter().map(Caption::weight).max();
        if most >= Some(Weight::Event) {
            self.said
                .retain(|caption| caption.weight() > Weight::Background);
        }
        self.said
    }
}

/// The caption's range of transactions, if it is a kind of caption that has one.
const fn run_of(caption: &mut Caption) -> Option<&mut TxnRange> {
    match caption {
        Caption::Appended(_, run)
        | Caption::Applied(_, run)
        | Caption::Acked { run, .. }
        | Caption::Committed { run, .. } => Some(run),
        _ => None,
    }
}

fn run(zxids: impl Iterator<Item = Zxid>) -> Option<TxnRange> {
    zxids.fold(None, |run: Option<TxnRange>, zxid| {
        Some(run.map_or(TxnRange::one(zxid), |run| run.then(zxid)))
    })
}

//! The simulator's event loop. It takes the next event, passes it to the server or client that it is for, and returns a `Step`
//! that records what happened.

use std::sync::Arc;

use rpds::RedBlackTreeMapSync;

use super::agenda::{Agenda, Event, Signal, SyncDone};
use super::client::Client;
use super::command::Endpoint;
use super::dice::{AllDice, Drawer};
use super::host::Host;
use super::links::network::Network;
use super::message::{End, Message, Payload};
use super::refusal::Refusal;
use super::step::{Actor, Cause, Outcome, Step};
use super::store::ExternalStore;
use super::traps::Traps;
use super::vault::{JointRestore, Vault};
use crate::protocol::config::{Config, Range};
use crate::protocol::zab::peer::Peer;
use crate::protocol::zab::state::{Phase, Status};
use crate::protocol::{Input, Membership, Outbox};
use zablab_store::base::{ClientId, Dice, Instant, Mix, ServerId, StepId};
use zablab_store::model::{Members, Zxid};
use zablab_store::storage::{Disk, Image};

/// A whole simulated ensemble at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct World {
    pub(super) config: Arc<Config>,
    pub(super) now: Instant,
    steps: u64,
    pub(super) agenda: Agenda,
    pub(super) hosts: Vec<Host>,
    pub(super) members: Arc<Members>,
    pub(super) network: Network,
    pub(super) clients: Vec<Client>,
    pub(super) client_ids: RedBlackTreeMapSync<String, ClientId>,
    /// Whether clients remember their answered requests, and keep their place after they have left.
    pub(super) keeps_history: bool,
    pub(super) store: ExternalStore,
    pub(super) vault: Vault,
    pub(super) restoring: Option<Arc<JointRestore>>,
    pub(super) traps: Traps,
    /// The delays of the configuration, until a command changes them.
    pub(super) latency: Range,
    pub(super) fsync: Range,
    pub(super) dice: AllDice,
    pub(super) messages: u64,
    /// Empty between steps. It is kept so that the next step can use its memory.
    pub(super) outbox: Outbox,
    digest: Mix,
}

impl World {
    /// Creates the world at the start of a run, with empty disks. Every server is about to boot, except the spare ones and
    /// those that the configuration lists as stopped.
    pub fn new(config: Arc<Config>) -> Self {
        let first = Membership::from_zoo_cfg(config.ensemble.clone());
        let mut world = Self {
            now: Instant::ZERO,
            steps: 0,
            agenda: Agenda::default(),
            hosts: config.machines().map(|id| Host::new(id, &first)).collect(),
            members: first.active,
            network: Network::default(),
            clients: Vec::new(),
            client_ids: RedBlackTreeMapSync::new_sync(),
            keeps_history: true,
            store: ExternalStore::default(),
            vault: Vault::default(),
            restoring: None,
            traps: Traps::default(),
            latency: config.latency,
            fsync: config.fsync,
            dice: AllDice::new(config.seed),
            messages: 0,
            outbox: Outbox::default(),
            digest: Mix::new().add(config.seed),
            config,
        };
        for id in world.config.machines() {
            match world.config.stopped.contains(&id) || world.host(id).is_spare {
                true => world.host_mut(id).down = Some(super::DownReason::NotStarted),
                false => world.start_process(id),
            }
        }
        world
    }

    /// Replaces a server's disk by one that holds the files of an image.
    pub(crate) fn load(&mut self, server: ServerId, image: &Image) {
        let files = image.files().iter();
        let files = files.map(|(name, content)| (name.clone(), content.clone()));
        self.host_mut(server).disk = Disk::holding(files);
    }

    /// The configuration of the run.
    pub fn config(&self) -> &Arc<Config> {
        &self.config
    }

    /// The current simulated time.
    pub fn now(&self) -> Instant {
        self.now
    }

    /// The number of steps so far.
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// A running hash over every step so far.
    pub fn digest(&self) -> u64 {
        self.digest.value()
    }

    /// When the next event is due, or `None` if the event queue is empty.
    pub fn next_at(&self) -> Option<Instant> {
        self.agenda.next_at()
    }

    /// The machine that server `id` runs on. Panics if the run has no such machine.
    pub fn host(&self, id: ServerId) -> &Host {
        &self.hosts[usize::from(id.0) - 1]
    }

    pub(super) fn host_mut(&mut self, id: ServerId) -> &mut Host {
        &mut self.hosts[usize::from(id.0) - 1]
    }

    /// A server's disk, and the RNG that decides what a fault does to it.
    pub(super) fn disk_and_dice(&mut self, id: ServerId) -> (&mut Disk, &mut Dice) {
        let host = &mut self.hosts[usize::from(id.0) - 1];
        (&mut host.disk, self.dice.of(Drawer::Disk(id)))
    }

    /// All machines in id order, including the spare ones.
    pub fn hosts(&self) -> &[Host] {
        &self.hosts
    }

    /// All clients in order of appearance.
    pub fn clients(&self) -> &[Client] {
        &self.clients
    }

    pub fn client_named(&self, name: &str) -> Option<&Client> {
        self.client_ids.get(name).map(|id| self.client(*id))
    }

    pub(crate) fn forget_history(&mut self) {
        self.keeps_history = false;
        self.clients.iter_mut().for_each(Client::forget_answered);
    }

    pub(crate) const fn keeps_history(&self) -> bool {
        self.keeps_history
    }

    /// The external store that lock holders write to, see [`super::store`].
    pub const fn store(&self) -> &ExternalStore {
        &self.store
    }

    /// The backups that operators have taken.
    pub const fn vault(&self) -> &Vault {
        &self.vault
    }

    /// The number of messages sent so far. Message ids count from 1 in the same order.
    pub const fn messages_sent(&self) -> u64 {
        self.messages
    }

    /// Messages on the wire, in order of arrival.
    pub fn in_flight(&self) -> impl Iterator<Item = &Arc<Message>> {
        self.agenda.iter().filter_map(|e| match e {
            Event::Deliver(m) => Some(m),
            _ => None,
        })
    }

    /// Messages that wait for a cut link to heal, and are then retransmitted.
    pub fn held_back(&self) -> impl Iterator<Item = &Arc<Message>> {
        self.network
            .held
            .iter()
            .filter_map(|held| match &held.event {
                Event::Deliver(message) => Some(message),
                _ => None,
            })
    }

    /// The zxids of the first and last record that a server has written but not yet fsynced.
    pub fn unforced(&self, server: ServerId) -> Option<(Zxid, Zxid)> {
        let host = self.host(server);
        let syncing = self.agenda.iter().filter_map(|event| match event {
            Event::Synced(done) => Some(done),
            _ => None,
        });
        let own = syncing.filter(|d| d.server == server && d.incarnation == host.incarnation);
        let syncing = own.flat_map(|done| &done.records);
        let waiting = host.unsynced.iter().map(|(_, record)| record);
        let zxids = syncing.chain(waiting).map(|record| record.zxid());
        zxids.fold(None, |range, zxid| match range {
            None => Some((zxid, zxid)),
            Some((first, last)) => Some((zxid.min(first), zxid.max(last))),
        })
    }

    /// How long messages and fsyncs take now. A command may have changed the configured times.
    pub const fn delays(&self) -> (Range, Range) {
        (self.latency, self.fsync)
    }

    /// The extra latency on the link between `a` and `b`.
    pub fn slowness(&self, a: End, b: End) -> zablab_store::base::Duration {
        self.network.slowness(a, b)
    }

    /// Advances the clock to `at` without producing a step. No event that would produce a step may be due before `at`.
    pub fn advance_to(&mut self, at: Instant) {
        self.pass_silent(at);
        debug_assert!(
            self.next_at().is_none_or(|next| next >= at),
            "no event is skipped"
        );
        self.move_clock(at);
    }

    fn move_clock(&mut self, to: Instant) {
        if to > self.now {
            self.now = to;
            for host in self.hosts.iter_mut().filter(|host| host.writes_back) {
                host.disk.age(to);
            }
        }
    }

    /// Runs events until one produces a step. Returns `None` if the event queue runs empty first.
    pub fn step(&mut self) -> Option<Step> {
        self.step_until(Instant(u64::MAX))
    }

    /// Runs the next event that produces a step, if it is due at `limit` or earlier. Returns `None` otherwise. Events before
    /// it that produce no step are processed on the way.
    pub fn step_until(&mut self, limit: Instant) -> Option<Step> {
        // Without a step the clock stays, so later events must stay too. Otherwise a paused
        // server's timers would run out early, which a replay of the recording does not repeat.
        if self.agenda.until(limit).all(|event| self.is_silent(event)) {
            self.pass_silent(limit.min(self.now));
            return None;
        }
        self.pass_silent(limit);
        let (at, event) = self.agenda.pop()?;
        self.move_clock(at);
        self.happen(event)
    }

    /// Processes the silent events (those that produce no step) up to the time `limit`, stopping at the first event that is
    /// not silent. Silent events are not recorded, so a replay matches only if they are always processed at the same points:
    /// before a step, a command or a wait.
    pub(super) fn pass_silent(&mut self, limit: Instant) {
        while let Some((at, event)) = self.agenda.first()
            && at <= limit
            && self.is_silent(event)
        {
            let (_, event) = self.agenda.pop().expect("it was seen just now");
            let step = self.happen(event);
            debug_assert!(step.is_none(), "a silent event made a step");
        }
    }

    /// Whether an event is processed without producing a `Step`, for example because its receiver is down or paused, or its
    /// connection is gone.
    fn is_silent(&self, event: &Event) -> bool {
        if receiver(event).is_some_and(|end| self.is_paused(end)) {
            return !matches!(event, Event::Synced(_));
        }
        match event {
            Event::Deliver(_)
            | Event::Timer(..)
            | Event::Synced(_)
            | Event::ClientWake(_)
            | Event::ProgramWake(_) => false,
            Event::Vault(task) => !self.waits_for(task),
            Event::Signal(id, signal) => {
                self.host(*id).process.is_none()
                    || match signal {
                        Signal::LinkUp(peer) => {
                            let (a, b) = (End::Server(*id), End::Server(*peer));
                            !self.host(*peer).is_up() || self.is_cut(a, b)
                        }
                        Signal::Opened(peer, conn, _) => !self.network.is_alive(*id, *peer, *conn),
                        Signal::Closed(peer, conn) => !self.network.listens(*id, *peer, *conn),
                        Signal::Passes(_, message) => self.on_the_wire(*message).is_none(),
                        Signal::Boot | Signal::DiskFailed | Signal::Synced(_) => false,
                    }
            }
            Event::ClientClosed(id, conn) => !self.has_line(*id, *conn),
            Event::ClientGone(server, _, _) => self.host(*server).process.is_none(),
        }
    }

    fn happen(&mut self, event: Event) -> Option<Step> {
        if let Some(end) = receiver(&event)
            && self.is_paused(end)
        {
            return self.hold(end, event);
        }
        match event {
            Event::Deliver(message) => Some(self.deliver(message)),
            Event::Timer(id, timer) => {
                self.host_mut(id).timers[timer as usize] = None;
                Some(self.server_step(id, Cause::Timer(timer), Input::Fired(timer)))
            }
            Event::Synced(done) => Some(self.fsync_done(&done)),
            Event::Signal(id, signal) => self.signal(id, signal),
            Event::ClientWake(id) => Some(self.client_wake(id)),
            Event::ProgramWake(id) => Some(self.program_wake(id)),
            Event::ClientClosed(id, conn) => self.client_closed(id, conn),
            Event::ClientGone(server, client, conn) => {
                self.host(server).process.as_ref()?;
                let cause = Cause::ClientDisconnected(client);
                Some(self.server_step(server, cause, Input::ClientGone { client, conn }))
            }
            Event::Vault(task) => self.vault_goes_on(&task),
        }
    }

    /// Holds an event for a paused process. An fsync still completes, because the disk keeps working.
    fn hold(&mut self, end: End, event: Event) -> Option<Step> {
        let id = match end {
            End::Server(id) => id,
            End::Client(id) => {
                self.client_mut(id).held.push_back(event);
                return None;
            }
        };
        if let Event::Synced(done) = event {
            let (cause, input) = self.settle_fsync(&done);
            if let Some(Input::Synced(write)) = input {
                let held = Event::Signal(id, Signal::Synced(write));
                self.host_mut(id).held.push_back(held);
            }
            let before = self.status(id);
            return Some(self.finish_step(Actor::Server(id), cause, Vec::new(), before));
        }
        if let Event::Timer(_, timer) = event {
            self.host_mut(id).timers[timer as usize] = None;
        }
        self.host_mut(id).held.push_back(event);
        None
    }

    fn deliver(&mut self, message: Arc<Message>) -> Step {
        let cause = Cause::Delivered(Arc::clone(&message));
        match (&message.payload, message.from, message.to) {
            (Payload::Peer(packet), End::Server(from), End::Server(to)) => {
                if !packet.is_election() && !self.network.listens(to, from, message.conn) {
                    let before = self.status(to);
                    let cause = Cause::Dropped(Arc::clone(&message));
                    return self.finish_step(Actor::Server(to), cause, Vec::new(), before);
                }
                let input = Input::Receive {
                    from,
                    packet: packet.clone(),
                };
                self.server_step(to, cause, input)
            }
            (Payload::ToServer(packet), End::Client(client), End::Server(to)) => {
                let input = Input::Client {
                    client,
                    conn: message.conn,
                    packet: packet.clone(),
                };
                self.server_step(to, cause, input)
            }
            (Payload::ToClient(packet), _, End::Client(client)) => {
                let mut outcomes = Vec::new();
                self.client_receives(client, message.conn, packet.clone(), &mut outcomes);
                self.finish_step(Actor::Client(client), cause, outcomes, None)
            }
            _ => unreachable!("payload and ends are made to match when a message is sent"),
        }
    }

    fn fsync_done(&mut self, done: &SyncDone) -> Step {
        let id = done.server;
        let (cause, input) = self.settle_fsync(done);
        match input {
            Some(input) => self.server_step(id, cause, input),
            None => self.finish_step(Actor::Server(id), cause, Vec::new(), None),
        }
    }

    /// Completes an fsync on the disk. Returns the cause for the step and, if the process that requested the fsync is still
    /// running, the input that notifies it.
    fn settle_fsync(&mut self, done: &SyncDone) -> (Cause, Option<Input>) {
        let host = self.host_mut(done.server);
        host.disk.finish_sync(&done.ticket);
        let records = if host.disk.is_lying() {
            Vec::new()
        } else {
            done.records.clone()
        };
        let alive = host.process.is_some() && host.incarnation == done.incarnation;
        let cause = Cause::Synced {
            id: done.id,
            records,
        };
        (cause, alive.then_some(Input::Synced(done.id)))
    }

    fn signal(&mut self, id: ServerId, signal: Signal) -> Option<Step> {
        self.host(id).process.as_ref()?;
        let (cause, input) = match signal {
            Signal::Boot => (Cause::Boot, Input::Boot),
            Signal::LinkUp(peer) => {
                if !self.host(peer).is_up() || self.is_cut(End::Server(id), End::Server(peer)) {
                    return None;
                }
                (Cause::LinkUp(peer), Input::LinkUp(peer))
            }
            Signal::Opened(peer, conn, accepted) => {
                if !self.network.open_end(id, peer, conn) {
                    return None;
                }
                let (cause, input) = (Cause::Opened(peer), Input::Opened { peer, accepted });
                let step = self.server_step(id, cause, input);
                if accepted {
                    self.answer_call(id, peer, conn);
                }
                return Some(step);
            }
            Signal::Closed(peer, conn) => {
                if !self.forget_conn_end(id, peer, conn) {
                    return None;
                }
                (Cause::Closed(peer), Input::Closed(peer))
            }
            Signal::Passes(peer, message) => {
                let message = Arc::clone(self.on_the_wire(message)?);
                self.notice_next(id, peer, &message);
                (Cause::Passes(message), Input::Passes(peer))
            }
            Signal::DiskFailed => {
                self.host_mut(id).disk_failed = false;
                (Cause::DiskFailed, Input::DiskFailed)
            }
            Signal::Synced(write) => {
                let cause = Cause::Synced {
                    id: write,
                    records: Vec::new(),
                };
                (cause, Input::Synced(write))
            }
        };
        Some(self.server_step(id, cause, input))
    }

    /// Passes an input to a server and carries out the resulting effects.
    pub(super) fn server_step(&mut self, id: ServerId, cause: Cause, input: Input) -> Step {
        self.server_step_after(Vec::new(), id, cause, input)
    }

    /// Like `server_step`, but appends to the `outcomes` that the caller has already collected for this step.
    pub(super) fn server_step_after(
        &mut self,
        mut outcomes: Vec<Outcome>,
        id: ServerId,
        cause: Cause,
        input: Input,
    ) -> Step {
        let before = self.status(id);
        let renamed = matches!(cause, Cause::Synced { .. })
            && std::mem::take(&mut self.host_mut(id).epoch_renamed);
        if let Some(trap) = self.traps.before_input(id, &cause, renamed) {
            self.spring(trap, &mut outcomes);
        } else if self.run(id, &cause, input, &mut outcomes)
            && let Some(trap) = self.traps.after_step(id, &cause, &outcomes)
        {
            self.spring(trap, &mut outcomes);
        }
        self.finish_step(Actor::Server(id), cause, outcomes, before)
    }

    /// A server's status, or `None` while it is down or has not recovered from its disk yet.
    pub(super) fn status(&self, id: ServerId) -> Option<Status> {
        let booted = self.host(id).process.as_ref();
        booted
            .filter(|peer| peer.recovery().is_some())
            .map(Peer::status)
    }

    /// Builds the `Step` for an event and adds it to the running hash of all steps.
    pub(super) fn finish_step(
        &mut self,
        actor: Actor,
        cause: Cause,
        outcomes: Vec<Outcome>,
        before: Option<Status>,
    ) -> Step {
        let after = match actor {
            Actor::Server(id) => self.status(id),
            Actor::Client(_) | Actor::World => None,
        };
        if let (Actor::Server(id), Some(status)) = (actor, after)
            && status.phase == Phase::Broadcast
        {
            self.host_mut(id).knew_committed = Some(status.committed);
        }
        let step = Step {
            id: StepId(self.steps),
            at: self.now,
            actor,
            cause,
            outcomes,
            before: before.or(after.filter(|_| !matches!(actor, Actor::Server(_)))),
            after,
        };
        self.steps += 1;
        self.digest = super::step::mix(self.digest, &step);
        step
    }

    pub(super) fn server_exists(&self, id: ServerId) -> Result<(), Refusal> {
        let known = (1..=self.hosts.len()).contains(&usize::from(id.0));
        known.then_some(()).ok_or(Refusal::NoServer(id))
    }

    pub(super) fn end(&self, endpoint: &Endpoint) -> Result<End, Refusal> {
        match endpoint {
            Endpoint::Server(id) => self.server_exists(*id).map(|()| End::Server(*id)),
            Endpoint::Client(name) => self.client_id(name).map(End::Client),
        }
    }

    /// Converts an `End`, which identifies a client by id, to an `Endpoint`, which uses its name as commands do.
    pub fn endpoint(&self, end: End) -> Endpoint {
        match end {
            End::Server(id) => Endpoint::Server(id),
            End::Client(id) => Endpoint::Client(self.client(id).name.clone()),
        }
    }

    pub(super) fn client_id(&self, name: &str) -> Result<ClientId, Refusal> {
        self.client_named(name)
            .map(|c| c.id)
            .ok_or_else(|| Refusal::NoClient(name.to_owned()))
    }
}

/// The process that handles an event, or `None` for a backup or restore task.
pub(super) fn receiver(event: &Event) -> Option<End> {
    Some(match event {
        Event::Deliver(m) => m.to,
        Event::Timer(id, _) | Event::Signal(id, _) | Event::ClientGone(id, _, _) => {
            End::Server(*id)
        }
        Event::Synced(done) => End::Server(done.server),
        Event::ClientWake(id) | Event::ProgramWake(id) | Event::ClientClosed(id, _) => {
            End::Client(*id)
        }
        Event::Vault(_) => return None,
    })
}

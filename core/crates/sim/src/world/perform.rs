//! Executes commands, starts and stops processes, and opens and closes quorum connections. For cut links, see
//! [`super::links::cuts`].

use std::sync::Arc;

use super::agenda::{Event, Signal};
use super::client::CLIENTS_MAX;
use super::command::{Command, CrashKind, CrashPoint, DiskFault, Endpoint, WriteBack};
use super::dice::AllDice;
use super::host::DownReason;
use super::links::network::{Channel, Conn, HeldEvent};
use super::message::{End, Message};
use super::refusal::Refusal;
use super::step::{Actor, Cause, Outcome, Step};
use super::traps::{CrashTrap, TrapEffect};
use super::world::World;
use crate::protocol::zab::Peer;
use crate::protocol::{Input, Timer};
use zablab_store::base::{ConnId, Duration, Instant, ServerId, SessionId};
use zablab_store::storage::Unsynced;
use zablab_store::storage::{damage, epochs};

impl World {
    /// Executes a command as one step. A refused command changes nothing.
    pub fn perform(&mut self, command: &Arc<Command>) -> Result<Step, Refusal> {
        self.pass_silent(self.now());
        self.needs_simulated(command)?;
        let mut outcomes = Vec::new();
        let cause = Cause::Command(Arc::clone(command));
        let traps = self.traps.count();
        match &**command {
            Command::Snapshot(id, options) => {
                self.needs_up(*id)?;
                // A run without history must free its old records, but a purge never deletes the open log file.
                let input = if self.keeps_history {
                    Input::TakeSnapshot(*options)
                } else {
                    Input::RollLog
                };
                return Ok(self.server_step(*id, cause, input));
            }
            Command::Purge { server, retain } => {
                self.needs_up(*server)?;
                let input = Input::Purge { retain: *retain };
                return Ok(self.server_step(*server, cause, input));
            }
            Command::Expire { client } => {
                let (server, session) = self.session_tracker(client)?;
                return Ok(self.server_step(server, cause, Input::Expire(session)));
            }
            Command::Backup { .. }
            | Command::Copy { .. }
            | Command::AdminRestore { .. }
            | Command::Vault(_) => {
                return self.use_vault(command);
            }
            Command::Client {
                name,
                server,
                servers,
                timeout,
            } => self.new_client(name, *server, servers, *timeout)?,
            Command::Invoke { client, request } => {
                let id = self.client_id(client)?;
                self.awake_client(id)?;
                self.needs_machines_for(request)?;
                self.invoke(id, Arc::clone(request), &mut outcomes)?;
            }
            Command::Close { client } => {
                let id = self.client_id(client)?;
                self.awake_client(id)?;
                self.close_session(id, &mut outcomes)?;
            }
            Command::Drop { client } => {
                let id = self.client_id(client)?;
                self.drop_line(id, &mut outcomes);
            }
            Command::Recipe {
                client,
                recipe,
                path,
            } => {
                let id = self.client_id(client)?;
                self.begin_recipe(id, *recipe, path, &mut outcomes)?;
            }
            Command::Stop { client } => {
                let id = self.client_id(client)?;
                self.stop_recipe(id, &mut outcomes)?;
            }
            Command::PauseClient { client } => {
                let id = self.client_id(client)?;
                self.pause_client(id)?;
            }
            Command::ResumeClient { client } => {
                let id = self.client_id(client)?;
                self.resume_client(id)?;
            }
            Command::Outside { client, action } => {
                self.act_outside(client, action, &mut outcomes)?
            }
            Command::Aim(fault) => self.traps.set_aimed((**fault).clone()),
            Command::Disarm => self.traps.disarm(),
            Command::Delays { latency, fsync } => (self.latency, self.fsync) = (*latency, *fsync),
            Command::Reseed(seed) => self.dice = AllDice::new(*seed),
            Command::Fencing(on) => self.store.set_fencing(*on),
            Command::Crash { server, kind } => {
                self.needs_up(*server)?;
                self.die(*server, *kind, None, None, &mut outcomes);
            }
            Command::CrashAt {
                server,
                kind,
                point,
                zxid,
            } => {
                self.needs_up(*server)?;
                self.traps.set_crash(CrashTrap {
                    server: *server,
                    kind: *kind,
                    keep: None,
                    point: *point,
                    zxid: *zxid,
                });
            }
            Command::PowerLoss { server, keep, at } => {
                self.needs_up(*server)?;
                let (server, kind, keep) = (*server, CrashKind::Power, Some(*keep));
                match *at {
                    Some((point, zxid)) => self.traps.set_crash(CrashTrap {
                        server,
                        kind,
                        keep,
                        point,
                        zxid,
                    }),
                    None => self.die(server, kind, keep, None, &mut outcomes),
                }
            }
            Command::Load { server, image } => {
                self.server_exists(*server)?;
                if self.host(*server).recovery.is_some() {
                    return Err(Refusal::Started(*server));
                }
                self.load(*server, image);
            }
            Command::Restart(id) | Command::Start(id) => {
                self.needs_down(*id)?;
                self.needs_added(*id)?;
                self.start_process(*id);
            }
            Command::AddMachine { server, list } => self.add_machine(*server, list.as_ref())?,
            Command::EditMembers { server, members } => self.edit_members(*server, members)?,
            Command::Site { name, change } => self.change_site(name, *change, &mut outcomes)?,
            Command::AcceptReadOnly { client } => {
                let id = self.client_id(client)?;
                self.client_mut(id).accepts_read_only = true;
            }
            Command::Pause(id) => self.pause(*id)?,
            Command::Resume(id) => self.resume(*id)?,
            Command::Cut(a, b) => {
                let (a, b) = self.two_ends(a, b)?;
                self.cut(a, b, &mut outcomes);
            }
            Command::CutOneWay { from, to } => {
                let (from, to) = self.two_ends(from, to)?;
                self.cut_way(from, to, &mut outcomes);
            }
            Command::Partition(groups) => self.partition(groups, &mut outcomes)?,
            Command::Heal(None) => {
                self.network.beyond_partition.clear();
                self.network.beyond_clients.clear();
                let cuts: Vec<(End, End)> = self.cuts().collect();
                for (a, b) in cuts {
                    self.heal(a, b, &mut outcomes);
                }
            }
            Command::Heal(Some((a, b))) => {
                let (a, b) = self.two_ends(a, b)?;
                self.heal(a, b, &mut outcomes);
            }
            Command::Slow { a, b, by } => {
                let (a, b) = self.two_ends(a, b)?;
                self.network.set_slow(a, b, *by);
            }
            Command::Lose(packet) => self.set_packet_trap(packet, TrapEffect::Lost)?,
            Command::LoseAfterEarlier(packet) => {
                self.set_packet_trap(packet, TrapEffect::LostAfterEarlier)?
            }
            Command::Late { packet, by } => self.set_packet_trap(packet, TrapEffect::Late(*by))?,
            Command::Disk { server, fault } => self.disk_fault(*server, fault)?,
            Command::WriteBack { server, mode } => self.write_back(*server, *mode)?,
            Command::Clock { server, by_ms } => {
                self.server_exists(*server)?;
                let host = self.host_mut(*server);
                host.clock_offset_ms = host.clock_offset_ms.saturating_add(*by_ms);
            }
            Command::Wipe(id) => {
                self.needs_down(*id)?;
                self.host_mut(*id).disk.wipe();
            }
        }
        if self.traps.count() > traps {
            self.traps.account.enter(command);
        }
        let actor = match &**command {
            Command::Crash { server, .. }
            | Command::PowerLoss {
                server, at: None, ..
            } => Actor::Server(*server),
            _ => Actor::World,
        };
        Ok(self.finish_step(actor, cause, outcomes, None))
    }

    /// Why a command that needs server `id` to be running would be refused now, or `None` if it would be accepted.
    pub fn refuses_up(&self, id: ServerId) -> Option<Refusal> {
        self.needs_up(id).err()
    }

    /// Why a command that needs server `id` to be down would be refused now, or `None` if it would be accepted.
    pub fn refuses_down(&self, id: ServerId) -> Option<Refusal> {
        self.needs_down(id).err()
    }

    pub(super) fn needs_up(&self, id: ServerId) -> Result<(), Refusal> {
        self.server_exists(id)?;
        let up = self.host(id).is_up();
        up.then_some(()).ok_or(Refusal::Down(id))
    }

    pub(super) fn needs_down(&self, id: ServerId) -> Result<(), Refusal> {
        self.server_exists(id)?;
        let up = self.host(id).is_up();
        (!up).then_some(()).ok_or(Refusal::Up(id))
    }

    pub(super) fn two_ends(&self, a: &Endpoint, b: &Endpoint) -> Result<(End, End), Refusal> {
        let (a, b) = (self.end(a)?, self.end(b)?);
        (a != b).then_some((a, b)).ok_or(Refusal::SameEnd)
    }

    /// A client's session, and the server that can expire it. Of two leaders, only the newer one can still commit.
    fn session_tracker(&self, name: &str) -> Result<(ServerId, SessionId), Refusal> {
        let session = self.client(self.client_id(name)?).session;
        let awake = self
            .hosts
            .iter()
            .filter(|it| !it.paused && self.config.protocol.has_leader());
        let mut peers = awake.filter_map(|it| Some((it.id, it.process.as_ref()?)));
        let leaders = peers
            .clone()
            .filter(|(id, it)| it.serves() && it.status().leader == Some(*id));
        let local = peers.find(|(_, it)| it.service().is_local(session));
        match local.or(leaders.max_by_key(|(_, it)| it.status().current)) {
            Some((server, peer)) if peer.tracks(session) => Ok((server, session)),
            Some(_) => Err(Refusal::NoSession(name.to_owned())),
            None => Err(Refusal::NoLeaderToExpire),
        }
    }

    fn new_client(
        &mut self,
        name: &str,
        server: ServerId,
        servers: &[ServerId],
        timeout: Duration,
    ) -> Result<(), Refusal> {
        self.server_exists(server)?;
        for known in servers {
            self.server_exists(*known)?;
        }
        let mut servers = match servers.is_empty() {
            true => {
                let added = self
                    .hosts
                    .iter()
                    .filter(|host| !host.is_spare || host.id == server);
                added.map(|host| host.id).collect()
            }
            false => servers.to_vec(),
        };
        let Some(first) = servers.iter().position(|known| *known == server) else {
            return Err(Refusal::NotInConnectString(server));
        };
        servers.rotate_left(first);
        if self.client_named(name).is_some() {
            return Err(Refusal::ClientExists(name.to_owned()));
        }
        if self.clients.iter().filter(|it| !it.is_outside()).count() >= CLIENTS_MAX {
            return Err(Refusal::TooManyClients(CLIENTS_MAX));
        }
        self.add_client(name, servers, timeout);
        Ok(())
    }

    fn disk_fault(&mut self, id: ServerId, fault: &DiskFault) -> Result<(), Refusal> {
        self.server_exists(id)?;
        let host = self.host_mut(id);
        let no_file = |file: &str| Refusal::NoFile {
            server: id,
            file: file.to_owned(),
        };
        match fault {
            DiskFault::Full => host.disk.set_full(true),
            DiskFault::Lying => host.disk.set_lying(true),
            DiskFault::Ok => {
                host.disk.set_full(false);
                host.disk.set_lying(false);
                host.slow = 1;
            }
            DiskFault::Initialize => {
                self.needs_down(id)?;
                self.host_mut(id).disk.announce_empty();
            }
            DiskFault::Epoch(epoch) => {
                self.needs_down(id)?;
                epochs::write_by_hand(&mut self.host_mut(id).disk, *epoch);
            }
            DiskFault::Slow(times) => host.slow = (*times).max(1),
            DiskFault::Tear => {
                let (disk, dice) = self.disk_and_dice(id);
                damage::tear(disk, dice).ok_or_else(|| no_file("log.*"))?;
            }
            DiskFault::Flip { file, offset, bit } => {
                let len = host.disk.file(file).ok_or_else(|| no_file(file))?.len();
                if *offset >= len {
                    let file = file.clone();
                    return Err(Refusal::BeyondEnd { file, len });
                }
                host.disk.flip(file, *offset, *bit);
            }
            DiskFault::Delete { file } => {
                if !host.disk.delete(file) {
                    return Err(no_file(file));
                }
            }
        }
        Ok(())
    }

    fn write_back(&mut self, server: Option<ServerId>, mode: WriteBack) -> Result<(), Refusal> {
        server.map_or(Ok(()), |id| self.server_exists(id))?;
        let hosts = self.hosts.iter_mut();
        for host in hosts.filter(|host| server.is_none_or(|id| id == host.id)) {
            match mode {
                WriteBack::Now => host.disk.settle(),
                WriteBack::ByAge => host.writes_back = true,
                WriteBack::Never => host.writes_back = false,
            }
        }
        Ok(())
    }

    // --- processes ---

    pub(super) fn start_process(&mut self, id: ServerId) {
        let config = Arc::clone(&self.config);
        let now = self.now;
        self.traps.clear_crashes(id);
        let had_power = self.host(id).has_power();
        let membership = self.read_members(id);
        let host = self.host_mut(id);
        host.incarnation += 1;
        host.process = Some(Peer::with_membership(id, config, membership));
        host.down = None;
        host.paused = false;
        host.held.clear();
        if !had_power {
            self.reset_dead_conns(id);
        }
        self.agenda.plan(now, Event::Signal(id, Signal::Boot));
        self.raise_links(id);
    }

    /// Opens the election channels of a server that has just started.
    fn raise_links(&mut self, id: ServerId) {
        for peer in self.config.machines().filter(|peer| *peer != id) {
            self.network.begin_anew(id, peer, Channel::Election);
            self.raise_link(id, peer);
        }
    }

    pub(super) fn die(
        &mut self,
        id: ServerId,
        kind: CrashKind,
        keep: Option<Unsynced>,
        point: Option<CrashPoint>,
        outcomes: &mut Vec<Outcome>,
    ) {
        let mut lost = None;
        if kind == CrashKind::Power {
            let (disk, dice) = self.disk_and_dice(id);
            lost = Some(disk.crash_power_keeping(keep, dice));
            let host = self.host_mut(id);
            host.unsynced.clear();
            host.disk_free_at = Instant::ZERO;
            self.agenda
                .drop_events(|e| matches!(e, Event::Synced(d) if d.server == id));
        }
        let reason = match kind {
            CrashKind::Power => DownReason::Power,
            CrashKind::Process => DownReason::Process,
        };
        let died = outcomes.len();
        self.stop_process(id, reason, outcomes);
        outcomes.insert(
            died,
            Outcome::Died {
                server: id,
                kind,
                point,
                lost,
            },
        );
    }

    /// Discards a process's memory and timers and breaks its connections. After a power loss its peers are not
    /// notified.
    pub(super) fn stop_process(
        &mut self,
        id: ServerId,
        reason: DownReason,
        outcomes: &mut Vec<Outcome>,
    ) {
        let power = reason == DownReason::Power;
        self.traps.clear_crashes(id);
        let host = self.host_mut(id);
        host.process = None;
        host.paused = false;
        host.disk_failed = false;
        host.epoch_renamed = false;
        host.down = Some(reason);
        host.held.clear();
        host.timers = [None; Timer::ALL.len()];
        self.agenda.drop_events(|e| match e {
            Event::Timer(server, _)
            | Event::Signal(server, _)
            | Event::ClientGone(server, _, _) => *server == id,
            _ => false,
        });
        let me = End::Server(id);
        self.lose(|m| m.to == me || power && m.from == me, outcomes);
        let kept = |held: &HeldEvent| held.to != me && held.from != me;
        self.network.held.retain(kept);
        let conns: Vec<Conn> = self.conns_of(id);
        for conn in conns {
            if self.streams(me, conn.id) {
                self.shut(me, conn.id, outcomes);
            }
            let peer = conn.other(id);
            if let Some(conn) = self.network.conns.get_mut(&(conn.learner, conn.leader)) {
                conn.close_at(id);
                conn.dead |= power;
            }
            if !power {
                self.tell_closed(id, peer, conn.id);
            }
        }
        self.drop_lines_to(id, power);
    }

    fn conns_of(&self, id: ServerId) -> Vec<Conn> {
        let mine = |c: &&Conn| c.learner == id || c.leader == id;
        self.network.conns.values().filter(mine).copied().collect()
    }

    /// Resets the old connections of a server whose power is back, as its kernel would.
    fn reset_dead_conns(&mut self, id: ServerId) {
        for conn in self.conns_of(id).into_iter().filter(|c| c.dead) {
            self.tell_closed(id, conn.other(id), conn.id);
        }
        self.reset_lines_to(id);
    }

    // --- links ---

    pub(super) fn lose(&mut self, lost: impl Fn(&Message) -> bool, outcomes: &mut Vec<Outcome>) {
        let gone = |event: &Event| matches!(event, Event::Deliver(m) if lost(m));
        self.network.held.retain(|held| !gone(&held.event));
        let taken = self.agenda.take_messages(&lost);
        outcomes.extend(taken.into_iter().map(Outcome::Lost));
    }

    /// Breaks a connection after a lost packet. On a quorum connection, the messages in flight are lost and both ends are
    /// told that it closed. An election channel is simply opened again.
    pub(super) fn break_link(
        &mut self,
        from: ServerId,
        to: ServerId,
        channel: Channel,
        outcomes: &mut Vec<Outcome>,
    ) {
        let (a, b) = (End::Server(from), End::Server(to));
        match channel {
            Channel::Election => self.raise_link(from, to),
            Channel::Quorum => {
                let Some(conn) = self.network.open_conn(from, to).copied() else {
                    return;
                };
                let id = conn.id;
                self.lose(
                    |m| m.conn == id && (m.from == a && m.to == b || m.from == b && m.to == a),
                    outcomes,
                );
                if let Some(conn) = self.network.conns.get_mut(&(conn.learner, conn.leader)) {
                    conn.dead = true;
                }
                self.network.begin_anew(from, to, Channel::Quorum);
                self.tell_closed(from, to, id);
                self.tell_closed(to, from, id);
            }
        }
    }

    /// Breaks a quorum connection at a lost packet that was `due` at this time. Both ends learn of
    /// it only afterwards, so the earlier packets arrive.
    pub(super) fn break_link_at(&mut self, from: ServerId, to: ServerId, due: Instant) {
        let Some(conn) = self.network.open_conn(from, to).copied() else {
            return;
        };
        let broken = Conn { dead: true, ..conn };
        self.network
            .conns
            .insert((conn.learner, conn.leader), broken);
        self.network
            .arrive(to, from, Channel::Quorum, due, Duration::ZERO);
        self.tell_closed(from, to, conn.id);
        self.tell_closed(to, from, conn.id);
    }

    // --- quorum connections ---

    /// A learner connects to its leader.
    pub(super) fn connect(&mut self, from: ServerId, to: ServerId) {
        let id = self.network.next_conn();
        let conn = Conn {
            id,
            learner: from,
            leader: to,
            learner_open: true,
            leader_open: false,
            dead: false,
        };
        self.network.conns.insert((from, to), conn);
        self.network.begin_anew(from, to, Channel::Quorum);
        self.call(from, to, id);
    }

    /// Sends the first packet of a connection attempt. A host without power sends no response, not even a refusal. If the link is
    /// cut in either direction, the attempt is held back until the link heals.
    pub(super) fn call(&mut self, from: ServerId, to: ServerId, id: ConnId) {
        let (a, b) = (End::Server(from), End::Server(to));
        let (power, up) = (self.host(to).has_power(), self.host(to).is_up());
        let offer = Event::Signal(to, Signal::Opened(from, id, true));
        if power && self.is_cut(a, b) {
            self.hold_back(a, b, offer);
            return;
        }
        if let Some(conn) = self.network.conns.get_mut(&(from, to)) {
            conn.dead = !up;
        }
        if !power {
            return;
        }
        let there = self.now + self.latency(a, b);
        let there = self
            .network
            .arrive(from, to, Channel::Quorum, there, Duration::ZERO);
        if up {
            self.agenda.plan(there, offer);
        } else {
            let back = there + self.latency(a, b);
            let back = self
                .network
                .arrive(to, from, Channel::Quorum, back, Duration::ZERO);
            let signal = Signal::Closed(to, id);
            self.agenda.plan(back, Event::Signal(from, signal));
        }
    }

    /// Handles a connection attempt that has reached the leader. Unless the leader closed the connection at once, the learner is
    /// told that it is open.
    pub(super) fn answer_call(&mut self, leader: ServerId, learner: ServerId, id: ConnId) {
        if !self.network.listens(leader, learner, id) || self.network.is_dead(learner, leader) {
            return;
        }
        let opened = Event::Signal(learner, Signal::Opened(leader, id, false));
        self.travel(End::Server(leader), End::Server(learner), opened);
    }

    /// Closes `me`'s end of the quorum connection with `peer`. Messages in flight to `me` are lost, and `peer` is notified.
    pub(super) fn close_conn(&mut self, me: ServerId, peer: ServerId, outcomes: &mut Vec<Outcome>) {
        let Some(conn) = self.network.open_conn(me, peer).copied() else {
            return;
        };
        let key = (conn.learner, conn.leader);
        if let Some(conn) = self.network.conns.get_mut(&key) {
            conn.close_at(me);
        }
        let id = conn.id;
        self.shut(End::Server(me), id, outcomes);
        if !conn.is_open_at(peer) {
            self.network.conns.remove(&key);
        } else if !conn.dead {
            self.tell_closed(me, peer, id);
        }
    }

    /// Schedules the notification to `peer` that `me` has closed connection `id`.
    fn tell_closed(&mut self, me: ServerId, peer: ServerId, id: ConnId) {
        let closed = Event::Signal(peer, Signal::Closed(me, id));
        self.travel(End::Server(me), End::Server(peer), closed);
    }

    /// Marks `me`'s end of a connection as closed. Returns false if it was already closed or the connection is unknown.
    pub(super) fn forget_conn_end(&mut self, me: ServerId, peer: ServerId, id: ConnId) -> bool {
        for key in [(me, peer), (peer, me)] {
            let Some(conn) = self.network.conns.get_mut(&key) else {
                continue;
            };
            if conn.id == id {
                let open = conn.is_open_at(me);
                conn.close_at(me);
                if !conn.learner_open && !conn.leader_open {
                    self.network.conns.remove(&key);
                }
                return open;
            }
        }
        false
    }
}

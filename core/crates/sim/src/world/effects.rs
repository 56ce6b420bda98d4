//! Carries out the effects of a server's state machine: sets its timers, writes to its disk and sends its messages.
//!
//! The state machine makes every decision, and its effects are applied in order. This module adds only random delays, disk errors
//! and crashes. A *trap* is a crash that waits for a certain point, which can lie between two effects. When it fires, the remaining
//! effects are discarded.

use std::sync::Arc;

use super::agenda::{Event, Signal, SyncDone};
use super::command::CrashPoint;
use super::dice::Drawer;
use super::host::DownReason;
use super::links::network::Channel;
use super::message::{End, Message, Payload};
use super::step::{Cause, Outcome};
use super::traps::{Sprung, TrapEffect};
use super::world::World;
use crate::protocol::config::Range;
use crate::protocol::zab::Packet;
use crate::protocol::zab::peer::Cx;
use crate::protocol::{Decision, Effect, Input, Timer};
use zablab_store::base::{ConnId, Duration, FsyncId, Instant, Queue, ServerId, StepId};
use zablab_store::model::Record;
use zablab_store::storage::{FileName, FileOp, SyncTarget};

impl World {
    /// Passes an input to a server's state machine and applies the effects. Returns false if the process died
    /// meanwhile.
    pub(super) fn run(
        &mut self,
        id: ServerId,
        cause: &Cause,
        input: Input,
        outcomes: &mut Vec<Outcome>,
    ) -> bool {
        let now = self.now;
        let clock_ms = self.config.clock_ms;
        let mut out = std::mem::take(&mut self.outbox);
        let host = self.host_mut(id);
        let Some(process) = &mut host.process else {
            return false;
        };
        let wall_ms = clock_ms + now.0 as i64 / 1_000 + host.clock_offset_ms;
        let mut cx = Cx {
            now,
            wall_ms,
            disk: &host.disk,
            out: &mut out,
        };
        process.on(&mut cx, input);
        if let Some(report) = process.recovery() {
            host.recovery = Some(Arc::clone(report));
        }
        for effect in out.drain() {
            if let Some(trap) = self.traps.before_effect(id, &effect) {
                self.spring(trap, outcomes);
                return false;
            }
            if let Some(kind) = self.aimed_crash(&effect) {
                self.die(id, kind, None, None, outcomes);
                return false;
            }
            let point = self.traps.after_effect(id, cause, &effect);
            if !self.carry_out(id, effect, outcomes) {
                return false;
            }
            if let Some(trap) = point {
                self.spring(trap, outcomes);
                return false;
            }
        }
        self.outbox = out;
        true
    }

    fn carry_out(&mut self, id: ServerId, effect: Effect, outcomes: &mut Vec<Outcome>) -> bool {
        match &effect {
            Effect::Arm {
                timer,
                at_least,
                at_most,
            } => {
                self.arm(id, *timer, *at_least, *at_most);
                return true;
            }
            Effect::Disarm(timer) => {
                self.disarm(id, *timer);
                return true;
            }
            Effect::Send { .. } => {
                let Effect::Send { to, packet } = effect else {
                    unreachable!("just matched")
                };
                self.send(id, to, packet, outcomes);
                return true;
            }
            Effect::Connect(to) => self.connect(id, *to),
            Effect::Close(peer) => self.close_conn(id, *peer, outcomes),
            Effect::Append { .. } | Effect::Write(_) | Effect::Sync { .. } => {
                self.use_disk(id, &effect);
                outcomes.push(if self.host(id).disk_failed {
                    Outcome::Refused(effect)
                } else {
                    Outcome::Effect(effect)
                });
                return true;
            }
            Effect::ToClient {
                client,
                conn,
                packet,
            } => {
                self.send_to_client(id, *client, *conn, packet.clone(), outcomes);
                return true;
            }
            Effect::CloseClient { client, conn } => {
                self.server_closes_client(id, *client, *conn, outcomes);
            }
            Effect::Halt(reason) => {
                let down = DownReason::Halted(reason.clone());
                outcomes.push(Outcome::Effect(effect));
                self.stop_process(id, down, outcomes);
                return false;
            }
            // Record the commit now, because the process may crash before the step ends.
            Effect::Commit(zxid) => self.host_mut(id).learn_commit(*zxid),
            Effect::SaveMembers(membership) => self.save_members(id, membership),
            Effect::Decide(Decision::Established { .. }) => self.note_leader(id),
            Effect::Propose(_) | Effect::Apply(_) | Effect::Decide(_) => {}
        }
        outcomes.push(Outcome::Effect(effect));
        true
    }

    // --- timers ---

    fn arm(&mut self, id: ServerId, timer: Timer, at_least: Duration, at_most: Duration) {
        self.disarm(id, timer);
        let after = if at_least == at_most {
            at_least
        } else {
            self.dice
                .of(Drawer::Timer(id, timer))
                .duration(at_least, at_most)
        };
        let slot = self.agenda.plan(self.now + after, Event::Timer(id, timer));
        self.host_mut(id).timers[timer as usize] = Some(slot);
    }

    fn disarm(&mut self, id: ServerId, timer: Timer) {
        if let Some(slot) = self.host_mut(id).timers[timer as usize].take() {
            self.agenda.cancel(slot);
        }
    }

    // --- disk ---

    fn use_disk(&mut self, id: ServerId, effect: &Effect) {
        match effect {
            Effect::Append { record, ops } => self.append(id, record, ops),
            Effect::Write(op) => self.write(id, op),
            Effect::Sync { id: write, target } => self.sync(id, *write, target),
            _ => {}
        }
    }

    fn append(&mut self, id: ServerId, record: &Arc<Record>, ops: &[FileOp]) {
        for op in ops {
            self.write(id, op);
        }
        let host = self.host_mut(id);
        if let Some(op) = ops.last()
            && !host.disk_failed
        {
            let entry = (op.name().clone(), Arc::clone(record));
            host.unsynced.push_back(entry);
        }
    }

    /// Applies a file operation. After a disk error, all further writes are skipped until the process has been
    /// notified.
    fn write(&mut self, id: ServerId, op: &FileOp) {
        let now = self.now;
        let host = self.host_mut(id);
        if host.disk_failed {
            return;
        }
        if host.disk.apply_at(op, now).is_err() {
            host.disk_failed = true;
            self.agenda.plan(now, Event::Signal(id, Signal::DiskFailed));
        } else if let FileOp::Rename { to, .. } = op
            && to.ends_with("Epoch")
        {
            host.epoch_renamed = true;
        }
    }

    fn sync(&mut self, id: ServerId, write: FsyncId, target: &SyncTarget) {
        let Range { lo, hi } = self.fsync;
        let latency = self.dice.of(Drawer::Disk(id)).duration(lo, hi);
        let now = self.now;
        let host = self.host_mut(id);
        if host.disk_failed {
            return;
        }
        let due = host.disk_free_at.max(now) + latency.times(u64::from(host.slow));
        host.disk_free_at = due;
        let ticket = host.disk.begin_sync(target);
        let done = SyncDone {
            server: id,
            incarnation: host.incarnation,
            id: write,
            ticket,
            records: take_covered(&mut host.unsynced, target),
        };
        self.agenda.plan(due, Event::Synced(Arc::new(done)));
    }

    // --- network ---

    pub(super) fn latency(&mut self, a: End, b: End) -> Duration {
        let Range { lo, hi } = self.latency;
        self.dice.of(Drawer::Link(a, b)).duration(lo, hi) + self.network.slowness(a, b)
    }

    fn send(&mut self, from: ServerId, to: ServerId, packet: Packet, outcomes: &mut Vec<Outcome>) {
        let (a, b) = (End::Server(from), End::Server(to));
        let channel = if packet.is_election() {
            Channel::Election
        } else {
            Channel::Quorum
        };
        let conn = match channel {
            Channel::Election if !self.host(to).is_up() => return,
            Channel::Election => ConnId::default(),
            Channel::Quorum => match self.network.open_conn(from, to) {
                Some(conn) => conn.id,
                None => return,
            },
        };
        let (cut, dead) = match channel {
            Channel::Election => (!self.network.carries_votes(from, to), false),
            Channel::Quorum => {
                let conn = self.network.open_conn(from, to);
                (self.is_cut_from(a, b), conn.is_some_and(|c| c.dead))
            }
        };
        let payload = Payload::Peer(packet);
        let trap = self.traps.packet(a, b, &payload);
        let latency = self.latency(a, b) + trap.delay();
        let due = self.network.arrive(
            from,
            to,
            channel,
            self.now + latency,
            self.transfer_time(&payload),
        );
        let message = self.message(a, b, conn, payload, due);
        outcomes.extend(trap.outcome(&message));
        if cut || dead || trap.is_loss() {
            outcomes.push(Outcome::Lost(Arc::clone(&message)));
            if !dead && trap == TrapEffect::LostAfterEarlier && channel == Channel::Quorum {
                self.break_link_at(from, to, due);
            } else if cut && !dead {
                self.hold_back(a, b, Event::Deliver(message));
            } else if !dead {
                self.break_link(from, to, channel, outcomes);
            }
            return;
        }
        self.agenda.plan(due, Event::Deliver(Arc::clone(&message)));
        self.notice_bytes(&message);
        outcomes.push(Outcome::Sent(message));
    }

    pub(super) fn message(
        &mut self,
        from: End,
        to: End,
        conn: ConnId,
        payload: Payload,
        due: Instant,
    ) -> Arc<Message> {
        self.messages += 1;
        Arc::new(Message {
            id: self.messages,
            from,
            to,
            conn,
            payload,
            step: StepId(self.steps()),
            sent: self.now,
            due,
        })
    }

    /// Crashes a process that has reached the point at which `trap`, a crash scheduled earlier, was waiting.
    pub(super) fn spring(&mut self, trap: Sprung, outcomes: &mut Vec<Outcome>) {
        let point: Option<CrashPoint> = Some(trap.point);
        self.die(trap.server, trap.kind, trap.keep, point, outcomes);
    }
}

/// Removes from `unsynced` the records that an fsync of `target` makes durable, and returns them.
fn take_covered(
    unsynced: &mut Queue<(FileName, Arc<Record>)>,
    target: &SyncTarget,
) -> Vec<Arc<Record>> {
    let SyncTarget::Files(names) = target else {
        return Vec::new();
    };
    let mut covered = Vec::new();
    unsynced.retain(|(name, record)| {
        let hit = names.contains(name);
        if hit {
            covered.push(Arc::clone(record));
        }
        !hit
    });
    covered
}

//! Traps are faults that wait for a condition: a crash at a chosen point in a server's work (a crash point, such as "after an
//! fsync"), or the loss or delay of a matching packet.
//!
//! A trap fires once and is then removed. Crash points are detected from a server's inputs and effects, so the server's state
//! machine knows nothing about them.

use std::sync::Arc;

use litemap::LiteMap;

use super::aim::AimedFault;
use super::command::{Command, CrashKind, CrashPoint, PacketMatch};
use super::message::{End, Message, Payload};
use super::refusal::Refusal;
use super::step::{Cause, Outcome};
use super::world::World;
use crate::protocol::zab::Packet;
use crate::protocol::{Effect, Timer};
use rpds::VectorSync;
use zablab_store::base::{Duration, ServerId};
use zablab_store::model::Zxid;
use zablab_store::storage::FileOp;
use zablab_store::storage::Unsynced;

/// A crash that waits for its crash point.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct CrashTrap {
    pub server: ServerId,
    pub kind: CrashKind,
    /// Which unsynced bytes survive a power loss. With `None`, the RNG decides.
    pub keep: Option<Unsynced>,
    pub point: CrashPoint,
    /// If set, the trap fires only for this transaction.
    pub zxid: Option<Zxid>,
}

/// A crash trap that has fired.
pub type Sprung = CrashTrap;

/// A loss or delay that waits for a matching packet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PacketTrap {
    pub from: End,
    pub to: End,
    /// The name of the packet, as scripts write it.
    pub word: String,
    /// Matches only packets that carry this zxid.
    pub zxid: Option<Zxid>,
    /// The number of matching packets to let through before the trap fires.
    pub pass: u32,
    pub effect: TrapEffect,
}

/// What a trap does to a packet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TrapEffect {
    /// The packet travels normally.
    Pass,
    Late(Duration),
    Lost,
    /// The connection breaks only behind the packets that are already on it.
    LostAfterEarlier,
}

impl TrapEffect {
    pub(super) fn delay(self) -> Duration {
        match self {
            Self::Late(by) => by,
            Self::Pass | Self::Lost | Self::LostAfterEarlier => Duration::ZERO,
        }
    }

    pub(super) fn is_loss(self) -> bool {
        matches!(self, Self::Lost | Self::LostAfterEarlier)
    }

    pub(super) fn outcome(self, message: &Arc<Message>) -> Option<Outcome> {
        (self != Self::Pass).then(|| Outcome::Struck {
            message: Arc::clone(message),
            delay: (!self.is_loss()).then(|| self.delay()),
        })
    }
}

/// A trap, with the number of the command that armed it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Armed<T> {
    pub trap: T,
    number: usize,
}

/// What has become of the commands that armed a fault. They are numbered from 0.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Account {
    struck: VectorSync<Arc<Command>>,
    /// These include the faults that can no longer strike, such as those of a stopped server.
    unstruck: LiteMap<usize, Arc<Command>>,
    first_since_disarm: usize,
}

impl Account {
    fn next_number(&self) -> usize {
        self.struck.len() + self.unstruck.len()
    }

    pub(super) fn number<T>(&self, trap: T) -> Armed<T> {
        let number = self.next_number();
        Armed { trap, number }
    }

    pub(super) fn enter(&mut self, command: &Arc<Command>) {
        self.unstruck
            .insert(self.next_number(), Arc::clone(command));
    }

    pub(super) fn strike<T>(&mut self, armed: Armed<T>) -> T {
        self.struck.extend(self.unstruck.remove(&armed.number));
        armed.trap
    }
}

/// All traps that have not fired yet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Traps {
    crashes: Vec<Armed<CrashTrap>>,
    packets: Vec<Armed<PacketTrap>>,
    pub(super) aimed: Vec<Armed<AimedFault>>,
    pub(super) account: Account,
}

impl Traps {
    pub(crate) fn set_crash(&mut self, trap: CrashTrap) {
        self.crashes.push(self.account.number(trap));
    }

    pub(crate) fn set_packet(&mut self, trap: PacketTrap) {
        self.packets.push(self.account.number(trap));
    }

    pub(super) fn set_aimed(&mut self, fault: AimedFault) {
        self.aimed.push(self.account.number(fault));
    }

    /// Removes the crash traps of a server that has stopped or restarted.
    pub(crate) fn clear_crashes(&mut self, server: ServerId) {
        self.crashes.retain(|armed| armed.trap.server != server);
    }

    pub(super) fn forget(&mut self, end: End) {
        self.packets
            .retain(|Armed { trap, .. }| trap.from != end && trap.to != end);
    }

    pub(super) fn disarm(&mut self) {
        self.crashes.clear();
        self.packets.clear();
        self.aimed.clear();
        self.account.first_since_disarm = self.account.next_number();
    }

    pub(super) fn count(&self) -> usize {
        self.crashes.len() + self.packets.len() + self.aimed.len()
    }

    fn take(
        &mut self,
        server: ServerId,
        point: CrashPoint,
        zxid: impl Fn(Zxid) -> bool,
    ) -> Option<Sprung> {
        let hit =
            |t: &CrashTrap| t.server == server && t.point == point && t.zxid.is_none_or(&zxid);
        let found = self.crashes.iter().position(|armed| hit(&armed.trap))?;
        Some(self.account.strike(self.crashes.remove(found)))
    }

    /// Returns the trap that fires before a server handles an input. `epoch_renamed` is true for the first fsync after
    /// an epoch file was renamed into place.
    pub(super) fn before_input(
        &mut self,
        server: ServerId,
        cause: &Cause,
        epoch_renamed: bool,
    ) -> Option<Sprung> {
        if self.crashes.is_empty() {
            return None;
        }
        match cause {
            Cause::Synced { .. }
                if epoch_renamed
                    && let Some(trap) = self.take(server, CrashPoint::AfterEpoch, |_| true) =>
            {
                Some(trap)
            }
            Cause::Synced { records, .. } if !records.is_empty() => {
                let covers = |z| records.iter().any(|r| r.zxid() == z);
                self.take(server, CrashPoint::AfterFsync, covers)
            }
            _ => None,
        }
    }

    /// Returns the trap that fires before an effect is applied.
    pub(super) fn before_effect(&mut self, server: ServerId, effect: &Effect) -> Option<Sprung> {
        if self.crashes.is_empty() {
            return None;
        }
        match effect {
            Effect::Append { record, .. } => {
                self.take(server, CrashPoint::BeforeWrite, |z| z == record.zxid())
            }
            Effect::Commit(zxid) => self.take(server, CrashPoint::BeforeCommit, |z| z == *zxid),
            Effect::Write(FileOp::Create { name }) if name.ends_with("Epoch.tmp") => {
                self.take(server, CrashPoint::BeforeEpoch, |_| true)
            }
            _ => None,
        }
    }

    /// Returns the trap that fires right after an effect is applied.
    pub(super) fn after_effect(
        &mut self,
        server: ServerId,
        cause: &Cause,
        effect: &Effect,
    ) -> Option<Sprung> {
        if self.crashes.is_empty() {
            return None;
        }
        match effect {
            Effect::Append { record, .. } => {
                self.take(server, CrashPoint::AfterWrite, |z| z == record.zxid())
            }
            Effect::Write(FileOp::Write { name, .. })
                if name.starts_with("snapshot.")
                    && matches!(cause, Cause::Timer(Timer::SnapshotWalk)) =>
            {
                self.take(server, CrashPoint::DuringSnapshot, |_| true)
            }
            _ => None,
        }
    }

    /// Returns the trap that fires after a server has handled an input completely.
    pub(super) fn after_step(
        &mut self,
        server: ServerId,
        cause: &Cause,
        outcomes: &[Outcome],
    ) -> Option<Sprung> {
        if self.crashes.is_empty() {
            return None;
        }
        let committed = |z| {
            let is = |o: &Outcome| matches!(o, Outcome::Effect(Effect::Commit(c)) if *c == z);
            outcomes.iter().any(is)
        };
        let commits = |o: &Outcome| matches!(o, Outcome::Effect(Effect::Commit(_)));
        if outcomes.iter().any(commits)
            && let Some(trap) = self.take(server, CrashPoint::AfterCommit, committed)
        {
            return Some(trap);
        }
        match cause {
            Cause::Delivered(message) => {
                self.after_delivery(server, message.from, &message.payload)
            }
            Cause::Synced { records, .. } if !records.is_empty() => {
                let covers = |z| records.iter().any(|r| r.zxid() == z);
                let self_ack = !outcomes.iter().any(is_ack);
                self_ack
                    .then(|| self.take(server, CrashPoint::AfterAck, covers))
                    .flatten()
            }
            _ => None,
        }
    }

    fn after_delivery(&mut self, server: ServerId, from: End, payload: &Payload) -> Option<Sprung> {
        let Payload::Peer(packet) = payload else {
            return None;
        };
        match (packet, from) {
            (Packet::Ack { zxid }, End::Server(acker)) if !zxid.is_epoch_start() => {
                self.take(acker, CrashPoint::AfterAck, |z| z == *zxid)
            }
            (Packet::Diff { .. } | Packet::Trunc { .. } | Packet::Snap { .. }, _) => {
                self.take(server, CrashPoint::DuringSync, |_| false)
            }
            (Packet::Proposal(record), _) => {
                let zxid = record.zxid();
                let waits = |t: &&CrashTrap| {
                    t.server == server && t.point == CrashPoint::DuringSync && t.zxid == Some(zxid)
                };
                self.crashes.iter().map(|armed| &armed.trap).find(waits)?;
                self.take(server, CrashPoint::DuringSync, |z| z == zxid)
            }
            _ => None,
        }
    }

    /// Decides whether a packet that is about to be sent passes, is delayed or is lost.
    pub(super) fn packet(&mut self, from: End, to: End, payload: &Payload) -> TrapEffect {
        if self.packets.is_empty() {
            return TrapEffect::Pass;
        }
        let hit = |t: &PacketTrap| {
            t.from == from
                && t.to == to
                && t.word == payload.word()
                && t.zxid.is_none_or(|z| payload.zxid() == Some(z))
        };
        let Some(found) = self.packets.iter().position(|armed| hit(&armed.trap)) else {
            return TrapEffect::Pass;
        };
        if let Some(left) = self.packets[found].trap.pass.checked_sub(1) {
            self.packets[found].trap.pass = left;
            return TrapEffect::Pass;
        }
        self.account.strike(self.packets.remove(found)).effect
    }
}

fn is_ack(outcome: &Outcome) -> bool {
    matches!(outcome, Outcome::Sent(m) if matches!(m.payload, Payload::Peer(Packet::Ack { .. })))
}

impl World {
    /// Whether a crash, a loss or a delay still waits for its moment.
    pub fn has_armed_faults(&self) -> bool {
        self.traps.count() > 0
    }

    /// The armed faults that have struck, as they were commanded, in the order of striking.
    pub fn struck_faults(&self) -> impl DoubleEndedIterator<Item = &Command> + ExactSizeIterator {
        self.traps.account.struck.iter().map(Arc::as_ref)
    }

    /// The armed faults that have not struck, whether they still wait or not.
    pub fn unstruck_faults(&self) -> impl Iterator<Item = &Command> {
        self.traps.account.unstruck.values().map(Arc::as_ref)
    }

    /// Whether faults were armed since the last [`Command::Disarm`], and all of them have struck.
    pub fn all_faults_struck(&self) -> bool {
        let account = &self.traps.account;
        let first = account.first_since_disarm;
        account.next_number() > first && account.unstruck.last().is_none_or(|it| *it.0 < first)
    }

    /// The commands that would arm the faults that are still waiting.
    pub fn armed_faults(&self) -> Vec<Command> {
        let crashes = self.traps.crashes.iter().map(|Armed { trap, .. }| {
            let CrashTrap {
                server,
                kind,
                keep,
                point,
                zxid,
            } = *trap;
            match keep {
                Some(keep) => Command::PowerLoss {
                    server,
                    keep,
                    at: Some((point, zxid)),
                },
                None => Command::CrashAt {
                    server,
                    kind,
                    point,
                    zxid,
                },
            }
        });
        let packets = self.traps.packets.iter().map(|Armed { trap, .. }| {
            let packet = PacketMatch {
                from: self.endpoint(trap.from),
                to: self.endpoint(trap.to),
                word: trap.word.clone(),
                zxid: trap.zxid,
                nth: trap.pass + 1,
            };
            match trap.effect {
                TrapEffect::Lost => Command::Lose(packet),
                TrapEffect::LostAfterEarlier => Command::LoseAfterEarlier(packet),
                effect => Command::Late {
                    packet,
                    by: effect.delay(),
                },
            }
        });
        let aimed = self
            .traps
            .aimed
            .iter()
            .map(|armed| Arc::new(armed.trap.clone()));
        crashes
            .chain(packets)
            .chain(aimed.map(Command::Aim))
            .collect()
    }

    pub(super) fn set_packet_trap(
        &mut self,
        packet: &PacketMatch,
        effect: TrapEffect,
    ) -> Result<(), Refusal> {
        let (from, to) = self.two_ends(&packet.from, &packet.to)?;
        self.traps.set_packet(PacketTrap {
            from,
            to,
            word: packet.word.clone(),
            zxid: packet.zxid,
            pass: packet.nth.saturating_sub(1),
            effect,
        });
        Ok(())
    }
}

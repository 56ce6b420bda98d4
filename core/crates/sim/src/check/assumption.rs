//! The assumptions that the protocol relies on, and which of them were broken in this run.
//!
//! There are two classes of faults. ZooKeeper promises to survive class A: crashes, network cuts, pauses, slowness, clock
//! changes, torn unsynced writes and a full disk. Class B breaks an assumption: synced bytes change or vanish, an fsync
//! lies, or a bug fix is turned off. After that anything may be lost, so each violation names the assumption that explains
//! it.
//!
//! The property monitor sees only one run, so it can only guess the cause of a violation. [`super::blame`] tests that guess
//! by replay. The guess is the first of these that applies:
//!
//! 1. Member lists that allow disjoint quorums, a member that went on standalone, or a create
//!    whose flags contradict its op code.
//! 2. Damage to the affected server's disk, if that kind of damage can break the property.
//! 3. Old data that an operator restored, if the property is about histories.
//! 4. `forceSync=no`, if the property is about durability.
//! 5. Any disk damage.
//! 6. `forceSync=no`, for any property.
//! 7. The bug fixes that are off, without choosing among them.
//!
//! A disk that only pretends to sync counts as damaged from the first fsync that it ignores.

use std::sync::Arc;

use super::servers::ServerSet;
use super::verdict::Property;
use crate::protocol::{ClientPacket, Config, Profile, Switch, Switches, wire};
use crate::world::Payload;
use crate::world::command::{Command, DiskFault};
use crate::world::step::{Cause, Outcome, Step};
use zablab_store::base::{ServerId, StepId};
use zablab_store::model::Ensemble;

pub use crate::world::command::DamageKind;

/// An assumption that did not hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BrokenAssumption {
    /// A bug fix is off, because the release lacks it or it was turned off. With it turned on, the property holds.
    SwitchOff(Switch),
    /// Some bug fixes are off, and no replay has shown whether one of them matters.
    SwitchesUntried,
    /// `forceSync=no`: nothing waits for an fsync.
    ForceSyncOff,
    /// A disk was damaged.
    Damaged(Damage),
    /// Member lists were edited by hand, so that two leaders could have quorums with no server in common.
    ListsDiffer(Arc<ListsDiffer>),
    /// The simulated ZooKeeper release reads or applies writes differently from the profile `zablab`, which has all bug fixes.
    /// The difference is not one of the fixes that can be switched on individually.
    Release(Profile),
    /// The property holds only if all of these causes are removed.
    Several(Vec<Self>),
    /// A member of an ensemble went on standalone. It then gives out zxids of the old epoch, which others may have used.
    Standalone(ServerId),
    /// A client sent a create whose flags and op code disagree on whether it makes a container.
    ContradictoryCreate,
}

/// Two leaders that used different member lists to count their quorums, each with its list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListsDiffer {
    /// The step in which the later leader had its quorum.
    pub at: StepId,
    pub earlier: (ServerId, Ensemble),
    pub later: (ServerId, Ensemble),
}

/// Damage that no protocol promises to survive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Damage {
    pub server: ServerId,
    /// The step in which the damage was done.
    pub at: StepId,
    pub kind: DamageKind,
}

impl DamageKind {
    /// Whether this kind of damage can explain a violation of `property` on the same server. For example, damage after an fsync
    /// cannot explain an ACK that was sent before the data was durable. A corrupted byte cannot explain a decreasing epoch,
    /// because an epoch file is either intact or gone.
    pub(super) const fn can_break(self, property: Property) -> bool {
        match property {
            Property::S10 | Property::S12 | Property::S20 => matches!(self, Self::Lying),
            Property::S2 => matches!(
                self,
                Self::Lying | Self::Deleted | Self::Wiped | Self::Copied | Self::EpochSet
            ),
            _ => true,
        }
    }
}

/// The assumptions broken so far. Clones share the lists until one is modified.
#[derive(Clone, Debug)]
pub(super) struct Assumptions {
    switches: Switches,
    force_sync: bool,
    damages: Arc<Vec<Damage>>,
    /// The damage that commands asked for. Unlike `damages`, this includes a disk that is set to ignore fsyncs but has not
    /// ignored one yet.
    commanded: Arc<Vec<Damage>>,
    /// The first step in which a server lost power. A power loss breaks no assumption, but a missing fsync does no harm until the
    /// power fails.
    power_lost: Option<StepId>,
    /// The servers whose disks currently ignore fsyncs.
    lying: ServerSet,
    lists_were_edited: bool,
    /// The first two leaders whose member lists allowed disjoint quorums.
    lists: Option<Arc<ListsDiffer>>,
    /// The first server that ran standalone after another leader had served.
    standalone: Option<ServerId>,
    had_contradictory_create: bool,
}

impl Assumptions {
    pub(super) fn new(config: &Config) -> Self {
        Self {
            switches: config.switches,
            force_sync: config.force_sync,
            damages: Arc::default(),
            commanded: Arc::default(),
            power_lost: None,
            lying: ServerSet::default(),
            lists_were_edited: false,
            lists: None,
            standalone: None,
            had_contradictory_create: false,
        }
    }

    /// Records the damage that the step's command does, and returns the affected server.
    pub(super) fn note(&mut self, step: &Step) -> Option<ServerId> {
        let Cause::Command(command) = &step.cause else {
            return None;
        };
        if let Command::Disk {
            server,
            fault: DiskFault::Ok,
        } = &**command
        {
            self.lying.remove(*server);
        }
        self.lists_were_edited |= matches!(
            **command,
            Command::AddMachine { .. } | Command::EditMembers { .. }
        );
        self.had_contradictory_create |= step.outcomes.iter().any(sends_contradictory_create);
        let (server, kind) = damage(command)?;
        let at = step.id;
        Arc::make_mut(&mut self.commanded).push(Damage { server, at, kind });
        if kind == DamageKind::Lying {
            self.lying.insert(server);
            return Some(server);
        }
        Arc::make_mut(&mut self.damages).push(Damage { server, at, kind });
        Some(server)
    }

    /// Records a completed fsync. If the disk only pretended to sync, it counts as damaged from now on.
    pub(super) fn swallowed(&mut self, server: ServerId, at: StepId) {
        let kind = DamageKind::Lying;
        let known = |d: &Damage| d.server == server && d.kind == kind;
        if self.lies(server) && !self.damages.iter().any(known) {
            Arc::make_mut(&mut self.damages).push(Damage { server, at, kind });
        }
    }

    /// True once an operator has written a member list by hand, either by editing one or by adding a machine with its
    /// initial list. Until then, two quorums with no server in common would be a bug in the protocol.
    pub(super) fn lists_were_edited(&self) -> bool {
        self.lists_were_edited
    }

    /// True if member lists that were edited by hand may have given one epoch two leaders.
    pub(super) fn lists_differ(&self) -> bool {
        self.lists.is_some() || self.standalone.is_some()
    }

    pub(super) fn note_standalone(&mut self, server: ServerId) {
        self.standalone.get_or_insert(server);
    }

    pub(super) fn note_lists(&mut self, lists: ListsDiffer) {
        self.lists.get_or_insert_with(|| Arc::new(lists));
    }

    pub(super) fn note_power_loss(&mut self, at: StepId) {
        self.power_lost.get_or_insert(at);
    }

    pub(super) fn had_power_loss_by(&self, step: StepId) -> bool {
        self.power_lost.is_some_and(|at| at <= step)
    }

    /// The broken assumption that most likely explains a violation of `property`.
    pub(super) fn suspect(
        &self,
        property: Property,
        concerned: Option<ServerId>,
    ) -> Option<BrokenAssumption> {
        let unforced = || (!self.force_sync).then_some(BrokenAssumption::ForceSyncOff);
        // Disjoint quorums make histories diverge, but they cannot violate property S2, which requires that epochs on disk never
        // decrease.
        let lists = self.lists.clone().map(BrokenAssumption::ListsDiffer);
        lists
            .or(self.standalone.map(BrokenAssumption::Standalone))
            .filter(|_| property != Property::S2)
            .or_else(|| {
                let is_affected = property == Property::S15 || property.is_of_clients();
                (self.had_contradictory_create && is_affected)
                    .then_some(BrokenAssumption::ContradictoryCreate)
            })
            .or_else(|| self.damage_of(property, concerned))
            .or_else(|| self.spread_damage(property))
            .or_else(|| unforced().filter(|_| property.is_of_durability()))
            .or_else(|| self.newest_damage())
            .or_else(unforced)
            .or_else(|| self.off().next().map(|_| BrokenAssumption::SwitchesUntried))
    }

    /// All damage so far, oldest first.
    pub(super) fn damages(&self) -> &[Damage] {
        &self.damages
    }

    /// The commands that did damage, oldest first.
    pub(super) fn commanded(&self) -> &[Damage] {
        &self.commanded
    }

    /// True if the run has had only faults that ZooKeeper promises to survive (class A), and no bug fix is off.
    pub(super) fn all_hold(&self) -> bool {
        self.force_sync
            && self.damages.is_empty()
            && !self.lists_differ()
            && self.off().next().is_none()
    }

    /// True while the server's disk ignores fsyncs.
    pub(super) fn lies(&self, server: ServerId) -> bool {
        self.lying.contains(server)
    }

    /// True if the server's disk was never damaged.
    pub(super) fn disk_is_intact(&self, server: ServerId) -> bool {
        self.damages.iter().all(|d| d.server != server)
    }

    /// Picks the server to blame for a violation: the first of `servers` that has a damaged disk, or else simply the first of
    /// them.
    pub(super) fn likeliest(&self, servers: &[ServerId]) -> Option<ServerId> {
        let damaged = servers.iter().find(|s| !self.disk_is_intact(**s));
        damaged.or(servers.first()).copied()
    }

    fn off(&self) -> impl Iterator<Item = Switch> {
        self.switches.off()
    }

    fn damage_of(
        &self,
        property: Property,
        concerned: Option<ServerId>,
    ) -> Option<BrokenAssumption> {
        let own = |d: &&Damage| Some(d.server) == concerned && d.kind.can_break(property);
        let newest = self.damages.iter().rev().find(own);
        newest.cloned().map(BrokenAssumption::Damaged)
    }

    /// The newest case in which an operator restored old data or set an epoch by hand. Such damage can spread to other servers
    /// through elections and SNAP. Returns `None` unless `property` is about transaction histories.
    fn spread_damage(&self, property: Property) -> Option<BrokenAssumption> {
        let spreads = |d: &&Damage| {
            matches!(
                d.kind,
                DamageKind::Copied | DamageKind::Restored | DamageKind::EpochSet
            )
        };
        let newest = self.damages.iter().rev().find(spreads);
        let newest = newest.filter(|_| property.is_of_history());
        newest.cloned().map(BrokenAssumption::Damaged)
    }

    fn newest_damage(&self) -> Option<BrokenAssumption> {
        self.damages.last().cloned().map(BrokenAssumption::Damaged)
    }
}

/// The server whose disk a command damages, and the kind of damage.
pub(super) fn damage(command: &Command) -> Option<(ServerId, DamageKind)> {
    let kind = command.class().damage()?;
    Some((command.server()?, kind))
}

fn sends_contradictory_create(outcome: &Outcome) -> bool {
    let (Outcome::Sent(message) | Outcome::Lost(message)) = outcome else {
        return false;
    };
    let Payload::ToServer(ClientPacket::Request { request, .. }) = &message.payload else {
        return false;
    };
    wire::has_contradictory_flags(request)
}

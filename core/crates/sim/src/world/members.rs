//! The member lists on each machine, and the commands with which an operator adds machines and edits lists.
//!
//! A machine keeps its member lists in files beside `zoo.cfg`, not in the data directory. A backup therefore holds no member
//! list, and neither a wiped nor a full data disk affects the lists.

use std::sync::Arc;

use super::refusal::Refusal;
use super::world::World;
use crate::protocol::Membership;
use zablab_store::base::ServerId;
use zablab_store::model::{Ensemble, Member, Members, Request, Zxid};

/// The files that tell a starting server who the members are.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberFiles {
    pub membership: Membership,
    /// The versions of the member list that have been saved, each in a file `zoo.cfg.dynamic.<version>`, oldest first. A
    /// server never deletes these files.
    dynamic: Arc<[Zxid]>,
    /// Whether `zoo.cfg.bak` exists. A server makes this copy of `zoo.cfg` when it starts with reconfiguration enabled and
    /// with its member list in `zoo.cfg`.
    has_backup: bool,
}

impl MemberFiles {
    pub(super) fn new(membership: Membership) -> Self {
        Self {
            membership,
            dynamic: Arc::default(),
            has_backup: false,
        }
    }

    /// The names of the files, as a real server has them.
    pub fn names(&self) -> Vec<String> {
        let mut names = vec!["zoo.cfg".to_owned()];
        names.extend(self.has_backup.then(|| "zoo.cfg.bak".to_owned()));
        names.extend(
            self.dynamic
                .iter()
                .map(|it| format!("zoo.cfg.dynamic.{:x}", it.0)),
        );
        let pending = self.membership.pending.as_ref();
        names.extend(pending.map(|_| "zoo.cfg.dynamic.next".to_owned()));
        names
    }

    fn save(&mut self, membership: Membership) {
        let version = membership.active.version;
        if version != Zxid::ZERO && !self.dynamic.contains(&version) {
            self.dynamic = self.dynamic.iter().copied().chain([version]).collect();
        }
        self.membership = membership;
    }
}

impl World {
    /// The ensemble's current member list: the newest that a reconfiguration has activated, or else that of the most recently
    /// established leader. Individual servers may hold other lists, see [`super::Host::ensemble`].
    pub fn members(&self) -> &Members {
        &self.members
    }

    /// The voters and observers of [`Self::members`].
    pub fn ensemble(&self) -> &Ensemble {
        &self.members.ensemble
    }

    /// Puts a spare machine into service without starting it. Its member list is `list`, or by default the current members
    /// plus the machine itself.
    pub(super) fn add_machine(
        &mut self,
        id: ServerId,
        list: Option<&Ensemble>,
    ) -> Result<(), Refusal> {
        self.server_exists(id)?;
        if !self.host(id).is_spare {
            return Err(Refusal::NotSpare(id));
        }
        let ensemble = list.cloned().unwrap_or_else(|| self.joining_list(id));
        self.check_list(&ensemble)?;
        let host = self.host_mut(id);
        host.is_spare = false;
        host.member_files = MemberFiles::new(Membership::from_zoo_cfg(ensemble));
        Ok(())
    }

    /// The list with which a new machine starts: the current members plus the machine itself.
    pub fn joining_list(&self, id: ServerId) -> Ensemble {
        Ensemble::of(
            [Member::voter(id)]
                .into_iter()
                .chain(self.ensemble().members()),
        )
    }

    /// Replaces a stopped server's member list. If the server also has a pending list (proposed, but not known to be
    /// committed), that list is kept only if its version is higher than that of `members`.
    pub(super) fn edit_members(
        &mut self,
        id: ServerId,
        members: &Arc<Members>,
    ) -> Result<(), Refusal> {
        self.needs_down(id)?;
        self.needs_added(id)?;
        self.check_list(&members.ensemble)?;
        let files = &mut self.host_mut(id).member_files;
        let pending = files.membership.pending.clone();
        files.save(Membership {
            active: Arc::clone(members),
            pending: pending.filter(|it| it.version > members.version),
        });
        Ok(())
    }

    fn check_list(&self, list: &Ensemble) -> Result<(), Refusal> {
        list.servers().try_for_each(|id| self.server_exists(id))?;
        let is_valid = !list.voters.is_empty() && self.config.has_room_for(list);
        is_valid.then_some(()).ok_or(Refusal::BadMemberList)
    }

    /// Refuses a `reconfig` that names a server for which the run has no machine, because that member could not be simulated.
    pub(super) fn needs_machines_for(&self, request: &Request) -> Result<(), Refusal> {
        let Request::ChangeMembers(change) = request else {
            return Ok(());
        };
        match change.named().find(|it| self.server_exists(it.id).is_err()) {
            Some(missing) if self.config.reconfig => Err(Refusal::NoMachine(missing.id)),
            _ => Ok(()),
        }
    }

    pub(super) fn needs_added(&self, id: ServerId) -> Result<(), Refusal> {
        match self.host(id).is_spare {
            true => Err(Refusal::Spare(id)),
            false => Ok(()),
        }
    }

    /// Returns the member lists that a starting process reads from its files. Starting can also change those files: it may
    /// create `zoo.cfg.bak`, and real releases delete the file with the pending list.
    pub(super) fn read_members(&mut self, id: ServerId) -> Membership {
        let (is_dynamic, profile) = (self.config.reconfig, self.config.profile);
        let files = &mut self.host_mut(id).member_files;
        files.has_backup |= is_dynamic && files.membership.active.version == Zxid::ZERO;
        let found = files.membership.clone();
        files
            .membership
            .pending
            .take_if(|_| !profile.keeps_pending_file());
        found
    }

    pub(super) fn save_members(&mut self, id: ServerId, membership: &Membership) {
        if membership.active.version > self.members.version {
            self.members = Arc::clone(&membership.active);
        }
        self.host_mut(id).member_files.save(membership.clone());
    }

    /// With reconfiguration off, makes the new leader's member list the ensemble's current one. Lists have no versions in that
    /// mode, so there is no newest list to choose.
    pub(super) fn note_leader(&mut self, id: ServerId) {
        if !self.config.reconfig {
            self.members = Arc::clone(&self.host(id).member_files.membership.active);
        }
    }
}

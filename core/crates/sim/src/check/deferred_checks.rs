//! Checks that run after all outcomes of a step are processed: rereading disks, and comparing
//! databases and digests.

use std::sync::Arc;

use super::monitor::Monitor;
use super::observable::Observable;
use super::properties::{durability, order, tree};
use super::servers::ServerSet;
use crate::world::step::{Actor, Step};
use zablab_store::base::{ServerId, SessionId};
use zablab_store::model::{Record, Zxid};

/// The checks that a step has made necessary.
#[derive(Default)]
pub(super) struct DeferredChecks {
    /// Disks whose content must be read again.
    pub disks: ServerSet,
    /// Whether some disk may have lost data.
    pub losses: bool,
    /// Whether a process started in this step.
    pub booted: bool,
    /// The servers that loaded a database from disk.
    pub loaded: ServerSet,
    /// The zxid that the log was truncated to, if it was.
    pub cut_to: Option<Zxid>,
    /// The servers that began to serve.
    pub served: ServerSet,
    /// The last record that was applied in this step.
    pub applied: Option<Arc<Record>>,
    pub sessions: Vec<SessionId>,
}

impl Monitor {
    pub(super) fn deferred_checks<S: Observable>(
        &mut self,
        step: &Step,
        world: &S,
        deferred: &DeferredChecks,
    ) {
        for server in deferred.disks.iter() {
            self.survey(server, world, false);
        }
        if deferred.losses {
            durability::still_on_enough_disks(&mut self.ghost, &mut self.findings);
        }
        for server in deferred.loaded.iter() {
            self.loaded(server, world, deferred.cut_to);
        }
        for server in deferred.served.iter() {
            self.served(server, world);
        }
        if let (Some(record), Actor::Server(server)) = (&deferred.applied, step.actor)
            && let Some(database) = world.database(server)
        {
            let differs = tree::applied(&mut self.findings, server, record, database);
            if differs && self.ghost.model(server).serving {
                self.compare_serving(server, database);
            }
            for session in &deferred.sessions {
                if !database.sessions.contains_key(session) {
                    tree::session_closed(&mut self.findings, server, *session, database);
                }
            }
        }
    }

    pub(super) fn survey<S: Observable>(&mut self, server: ServerId, world: &S, compare: bool) {
        let survey = world.survey(server);
        let step = self.findings.step;
        if let Err(clash) = self.ghost.take_survey(server, &survey, step) {
            let zxid = self.ghost.model(server).logged;
            order::conflict(&mut self.findings, server, zxid, clash);
        }
        self.ghost.model_mut(server).started = true;
        durability::surveyed(&mut self.ghost, &mut self.findings, server, &survey);
        if let Some(database) = survey.database.filter(|_| compare) {
            self.compare_recovered(server, &database);
        }
    }

    /// Checks a database that was loaded from disk. `cut_to` is the zxid to which the log was truncated just before, if it
    /// was. If the database no longer ends at that zxid, because later packets have changed it, the comparison is postponed
    /// until the server serves.
    fn loaded<S: Observable>(&mut self, server: ServerId, world: &S, cut_to: Option<Zxid>) {
        let Some(database) = world.database(server) else {
            return;
        };
        let moved_on = cut_to.is_some_and(|to| database.last_zxid != to);
        let model = self.ghost.model_mut(server);
        model.applied = database.last_zxid;
        model.unproven = moved_on;
        if let Some(to) = cut_to {
            model.fuzzy_to = model.fuzzy_to.min(to);
        }
        tree::owners_are_open(&mut self.findings, server, database);
        if cut_to.is_none() {
            self.ghost.forget_undoing_without_trace(server);
            let (ghost, findings) = (&self.ghost, &mut self.findings);
            self.restores.reloaded(ghost, findings, server, database);
        }
        if !moved_on {
            self.compare_recovered(server, database);
        }
    }

    fn served<S: Observable>(&mut self, server: ServerId, world: &S) {
        self.restores.served(server);
        let Some(database) = world.database(server) else {
            return;
        };
        let differs = tree::digest_when_serving(&self.ghost, &mut self.findings, server, database);
        if std::mem::take(&mut self.ghost.model_mut(server).unproven) || differs {
            self.compare_serving(server, database);
        }
    }

    pub(super) fn read_epochs<S: Observable>(&mut self, server: ServerId, world: &S, start: bool) {
        let files = world.epochs(server);
        let findings = &mut self.findings;
        self.leadership.files(findings, server, files, start);
    }
}

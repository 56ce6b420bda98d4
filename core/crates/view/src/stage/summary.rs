//! Chooses the short sentence under which a move plays. The moves of one phase share it, so that
//! playback need not wait for the reader at each of them.

use super::facts::scene::Scene;
use super::facts::sends::DeliveryState;
use super::facts::state::ShownRole;
use crate::facts::episodes::{EpisodeEnding, EpisodeKind, EpisodePhase, Episodes};
use crate::facts::incidents::Incident;
use crate::telling::moves::{Move, MoveEvent, MoveKind};
use crate::words::summary::PlaySummary;

/// The events that belong to no phase's sentence, because they are faults or interrupt the routine.
const UNUSUAL: [MoveEvent; 10] = [
    MoveEvent::Crash,
    MoveEvent::Pause,
    MoveEvent::Disk,
    MoveEvent::Network,
    MoveEvent::Refusal,
    MoveEvent::Expiry,
    MoveEvent::Reconfig,
    MoveEvent::Trial,
    MoveEvent::Notification,
    MoveEvent::Snapshot,
];

pub(super) struct MoveToSum<'a> {
    pub(super) shown: &'a Move,
    pub(super) before: &'a Scene,
    pub(super) scene: &'a Scene,
}

impl MoveToSum<'_> {
    /// Returns `None` if the move needs its own sentence.
    pub(super) fn summary(&self, episodes: &Episodes) -> Option<PlaySummary> {
        let kind_of = |id: usize| episodes.all()[id].kind;
        let own = self.shown.place.own.map(|(id, phase)| (kind_of(id), phase));
        let is_given_up = self.shown.place.own.is_some_and(|(id, _)| {
            let episode = &episodes.all()[id];
            episode.kind == EpisodeKind::Restore
                && episode.at(self.scene.steps).ending == Some(EpisodeEnding::Interrupted)
        });
        if is_given_up || self.is_unusual(own.map(|(kind, _)| kind)) {
            return None;
        }
        let followed = self
            .shown
            .place
            .followed
            .map(|(id, phase)| (kind_of(id), phase));
        let (kind, phase) = match (own, followed) {
            (Some((EpisodeKind::Session, _)), _) if self.shown.kind == MoveKind::Folded => {
                return Some(PlaySummary::Connections);
            }
            _ if self.shown.kind == MoveKind::Folded => return self.by_events(),
            // Of pipelined writes, the sentence follows the oldest, as stepping by phase does.
            (Some((EpisodeKind::Write, _)), Some(oldest @ (EpisodeKind::Write, Some(_)))) => oldest,
            (Some(own), _) => own,
            // A timeout that runs down has no episode of its own yet.
            (None, _) => {
                followed.filter(|_| episodes.failover_at(self.shown.place.known).is_some())?
            }
        };
        let sends_request = self
            .scene
            .sends
            .iter()
            .any(|it| matches!(it.word, "request" | "sync"));
        let phase = match (phase, self.shown.topic.events.first()?) {
            (None, _) => return self.by_events().filter(|_| kind.is_request()),
            // A backup may also end because there was nothing to copy.
            (Some(EpisodePhase::Complete), _) => return None,
            // A backup's start and its choice of files come between the copies.
            (_, MoveEvent::Backup) => return None,
            // The phase has gone on without the server that this PROPOSAL reaches.
            (Some(EpisodePhase::Commit | EpisodePhase::Reply), MoveEvent::Proposal)
                if self.shown.place.own == self.shown.place.followed =>
            {
                return None;
            }
            // A client without a connection keeps its request.
            (Some(EpisodePhase::Request), MoveEvent::Request) if !sends_request => return None,
            (_, MoveEvent::Start) if kind != EpisodeKind::Restart => return None,
            // A large SNAP is on its way long before it begins the next phase.
            (Some(EpisodePhase::Discovery), MoveEvent::CatchUp) => EpisodePhase::Synchronization,
            (Some(EpisodePhase::Detection), _) if !self.had_acting_leader() => {
                return Some(PlaySummary::LeaderOut);
            }
            (Some(phase), _) => phase,
        };
        Some(PlaySummary::Phase(kind, phase))
    }

    fn had_acting_leader(&self) -> bool {
        let mut servers = self.before.servers();
        servers.any(|(it, _)| {
            matches!(it.role, ShownRole::Leader | ShownRole::Elected) && !it.is_frozen
        })
    }

    fn is_unusual(&self, own: Option<EpisodeKind>) -> bool {
        use EpisodeKind::{Backup, Read, Restart, Restore, Write};
        let is_fault = match self.shown.kind {
            MoveKind::Fault => !matches!(own, Some(Backup | Restart | Restore)),
            kind => kind == MoveKind::BeforeFault,
        };
        // Every election has a winner, and the strip names it.
        let has_incident = self
            .shown
            .incidents
            .iter()
            .any(|it| !matches!(it, Incident::Won(_)));
        let loses_request = matches!(own, Some(Write | Read))
            && self.shown.topic.events.first() == Some(&MoveEvent::Session);
        // The phases' sentences describe ZAB, and not the protocols without a leader.
        let is_leaderless = self
            .scene
            .servers()
            .any(|(it, _)| it.role == ShownRole::Peer);
        let mut servers = self.before.servers().zip(self.scene.servers());
        let stops_server =
            servers.any(|((old, _), (new, _))| !old.role.is_down() && new.role.is_down());
        let mut sends = self.scene.sends.iter().filter(|it| !it.is_earlier);
        is_fault
            || stops_server
            || has_incident
            || loses_request
            || is_leaderless
            || UNUSUAL.iter().any(|it| self.shown.topic.has(*it))
            || sends.any(|it| it.is_bad_news || it.course == DeliveryState::Lost)
    }

    fn by_events(&self) -> Option<PlaySummary> {
        use {
            EpisodeKind::Failover, EpisodeKind::Write, EpisodePhase as Phase, MoveEvent as Event,
        };
        let (kind, phase) = match self.shown.topic.events[..] {
            [Event::Session] => return Some(PlaySummary::Connections),
            [Event::CatchUp, Event::Election] => return Some(PlaySummary::ElectionAndCatchUp),
            [Event::Proposal, Event::Commit] => return Some(PlaySummary::Writes),
            [Event::Election] => (Failover, Phase::Election),
            [Event::CatchUp] => return Some(PlaySummary::CatchUp),
            [Event::Proposal] => (Write, Phase::Proposal),
            [Event::Fsync | Event::Ack] => (Write, Phase::LogAndAck),
            [.., Event::Commit] => (Write, Phase::Commit),
            _ => return None,
        };
        Some(PlaySummary::Phase(kind, phase))
    }
}

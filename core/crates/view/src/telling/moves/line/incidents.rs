//! Joins the routine sentence of a move with those of its incidents. The routine sentence says
//! what usually follows from an event, so it is cut down to the event where an incident intervenes.

use zablab_sim::protocol::Decision;
use zablab_sim::protocol::decision::LeaveReason;
use zablab_sim::world::{Cause, End, VaultEvent};
use zablab_store::model::Quorum;
use zablab_store::phrase::{Phrase, ToPhrase};

use super::{LineContext, routine, span};
use crate::facts::incidents::Incident;
use crate::telling::moves::MoveKind;
use crate::telling::moves::classifying::decided;
use crate::telling::moves::incidents::IncidentLog;
use crate::telling::moves::open_move::OpenMove;
use crate::telling::moves::subject::{FoldableActivity, MoveSubject};
use crate::words::caption::{self, Caption};
use crate::words::incident;

/// The incidents that a move tells.
pub(super) fn told_in(draft: &OpenMove, log: &IncidentLog) -> Vec<Incident> {
    let would_be_false = match &draft.subject {
        MoveSubject::Proposal(_) | MoveSubject::LeaderInfo(..) | MoveSubject::Request(_) => true,
        MoveSubject::Alone(it) => matches!(decided(it), Some(Decision::JoinedEstablished { .. })),
        _ => false,
    };
    let mut all = Vec::new();
    for step in &draft.steps {
        let is_described = draft.kind == MoveKind::Plain
            && draft.subject != MoveSubject::Incident
            && draft.told.binary_search(step).is_ok();
        let told = log.of(*step).iter().filter(|it| match it {
            _ if !draft.facts.is_unplanned => is_described && would_be_false,
            Incident::OldNews(..) => is_described,
            _ => true,
        });
        all.extend(told.cloned());
    }
    // In a lesson, one correction keeps the caption true and short.
    if !draft.facts.is_unplanned
        && let Some(last) = all.last().cloned()
    {
        all.retain(|it| it.is_like(&last));
    }
    all
}

impl LineContext<'_> {
    pub(super) fn with_incidents(&self, subject: &MoveSubject) -> Phrase {
        let has_winner = self
            .incidents
            .iter()
            .any(|it| matches!(it, Incident::Won(_)));
        let lead = match subject {
            MoveSubject::Incident => None,
            MoveSubject::Alone(it)
                if self.has_discard()
                    && matches!(decided(it), Some(Decision::Truncated { .. })) =>
            {
                None
            }
            MoveSubject::Elected(_) | MoveSubject::Folded(FoldableActivity::Election)
                if has_winner =>
            {
                None
            }
            MoveSubject::Alone(_) if has_winner && self.facts.elected.is_some() => None,
            _ => Some(
                self.bare_event(subject)
                    .unwrap_or_else(|| routine(self, subject)),
            ),
        };
        let lead = lead.map(|it| self.with_ephemerals(it, subject));
        let lead = lead.map(|it| self.with_circumstance(it, subject));
        let untold = self
            .incidents
            .iter()
            .filter(|it| !self.is_in_routine(it, subject));
        // An election that is folded into a catch-up is told first, as it happened first.
        if has_winner && *subject == MoveSubject::Folded(FoldableActivity::CatchUp) {
            let (won, later) = untold.partition(|it| matches!(it, Incident::Won(_)));
            let won = incident::told(None, won, self.world);
            let later = incident::told(lead, later, self.world);
            return phrase!("{won} {later}", "{won}{later}"; won, later);
        }
        incident::told(lead, untold.collect(), self.world)
    }

    /// Adds what only the script would tell, and a lesson's text would say.
    fn with_circumstance(&self, line: Phrase, subject: &MoveSubject) -> Phrase {
        let facts = self.facts;
        let counts = match subject {
            _ if !facts.is_unplanned => false,
            // A crash point can stop a follower in the step in which its ACK completes a quorum.
            MoveSubject::Alone(Caption::Died { server, .. })
                if let (Some((first, last, _)), [End::Server(leader)]) =
                    (facts.committed, &facts.committers[..])
                    && leader != server =>
            {
                return phrase!(
                    "{leader} has enough ACKs, and commits {writes}. {line}",
                    "{leader} 收到了足够的 ACK，提交 {writes}。{line}";
                    leader, writes = span((first, last)), line
                );
            }
            // An expiry is a write, so it can bring its leader to a crash point.
            MoveSubject::Alone(Caption::Command(_))
                if let Some(death) = self.death_at_crash_point() =>
            {
                return phrase!("{line} {death}", "{line}{death}"; line, death);
            }
            // Only `crash next reply` stops a server without a command or a crash point.
            MoveSubject::Alone(Caption::Died {
                server,
                point: None,
                ..
            }) if facts
                .first
                .iter()
                .any(|it| !matches!(it.cause, Cause::Command(_) | Cause::Operator)) =>
            {
                return phrase!(
                    "{server} is about to reply. {line}",
                    "{server} 正要响应客户端。{line}"; server, line
                );
            }
            MoveSubject::Alone(it) => matches!(
                decided(it),
                Some(
                    Decision::TooFewVotes { .. }
                        | Decision::WentLooking {
                            why: LeaveReason::NoQuorum
                        }
                )
            ),
            _ => subject.is_counted_ack() && facts.committed.is_some(),
        };
        match counts && self.world.ensemble().quorum != Quorum::Majority {
            true => {
                phrase!("{line} Groups and weights count.", "{line}这里按分组和权重计算。"; line)
            }
            false => line,
        }
    }

    fn death_at_crash_point(&self) -> Option<Phrase> {
        let said = caption::captions(self.facts.first.as_ref()?, self.world);
        let is_wanted = |it: &&Caption| matches!(it, Caption::Died { point: Some(_), .. });
        said.iter().find(is_wanted).map(Caption::phrase)
    }

    fn has_discard(&self) -> bool {
        self.incidents
            .iter()
            .any(|it| matches!(it, Incident::Discarded(_)))
    }

    fn is_in_routine(&self, incident: &Incident, subject: &MoveSubject) -> bool {
        use zablab_sim::world::Outcome::{Expired, Told, Unknown};
        match (incident, subject) {
            (Incident::BackupStopped(event), MoveSubject::Alone(Caption::Vault(said))) => {
                return event == said;
            }
            (Incident::WatchesRenewed(..), MoveSubject::Alone(Caption::WatchesAgain { .. })) => {
                return true;
            }
            (Incident::ClaimLost(..), MoveSubject::Alone(Caption::Recipe { .. })) => return true,
            (
                Incident::Discarded(it),
                MoveSubject::Alone(Caption::Vault(VaultEvent::Restored { declared, .. })),
            ) => {
                return it.was_confirmed && declared.drop_sessions;
            }
            _ => {}
        }
        let (Incident::BadAnswer(answer), Some(step), 1, None) = (
            incident,
            &self.facts.first,
            self.facts.steps,
            &self.facts.broken_by,
        ) else {
            return false;
        };
        let is_said = |outcome: &_| match (outcome, subject) {
            (
                Told { client, entry, .. },
                MoveSubject::Answer(_) | MoveSubject::Alone(Caption::Told { .. }),
            ) => (*client, *entry) == (answer.client, answer.entry),
            (
                Unknown { client, entries },
                MoveSubject::Alone(Caption::Unknown { .. } | Caption::NoServer { .. }),
            )
            | (Expired { client, entries }, MoveSubject::Alone(Caption::NeverSent { .. })) => {
                *client == answer.client && entries.contains(&answer.entry)
            }
            _ => false,
        };
        incident.is_failed_request() && step.outcomes.iter().any(is_said)
    }

    fn bare_event(&self, subject: &MoveSubject) -> Option<Phrase> {
        let (facts, actors, senders) = (self.facts, &self.actors.text, &self.senders.text);
        let is_usual = self.incidents.is_empty();
        if is_usual && (!facts.is_sending_told || facts.list_change.is_some()) {
            return None;
        }
        Some(match (subject, facts.numbered) {
            (MoveSubject::Request(_) | MoveSubject::Forward(_), Some((leader, first, last)))
                if !is_usual && self.world.config().protocol.has_leader() =>
            {
                phrase!(
                    "At the request of {senders}, {leader} proposes {writes}.",
                    "{leader} 收到{senders}的请求，发出{writes}。";
                    senders, leader, writes = self.proposals((first, last))
                )
            }
            (MoveSubject::Request(_), _) if facts.steps == 1 => phrase!(
                "{actors} gets {request} from {senders}.", "{actors} 收到{senders}的 {request}。";
                actors, senders, request = caption::request_in_full(facts.request.as_deref()?)
            ),
            (MoveSubject::Request(_), _) => phrase!(
                "{actors} gets {n} requests from {senders}.", "{actors} 收到{senders}的 {n} 个请求。";
                actors, senders, n = facts.steps
            ),
            (MoveSubject::Proposal(leader), _) => phrase!(
                "The PROPOSAL of {writes} from {leader} reaches {actors}.",
                "{leader} 发出的 {writes} 的 PROPOSAL 到达 {actors}。";
                leader, actors, writes = span(facts.zxids?)
            ),
            _ if is_usual => return None,
            (MoveSubject::Fsync(first, last), _) => phrase!(
                "An fsync puts {writes} on {disks} of {actors}.",
                "fsync 把 {writes} 写进了 {actors} 的磁盘{disks}。";
                writes = span((*first, *last)), actors,
                disks = self.actors.pick("the disk", "the disks")
            ),
            (MoveSubject::LeaderInfo(leader, epoch), _) => phrase!(
                "{leader} offers epoch e{epoch} (LEADERINFO).",
                "{leader} 提出 epoch e{epoch}（LEADERINFO）。"; leader, epoch
            ),
            (MoveSubject::AckNewLeader(leader), _)
                if self.has_discard() && facts.established.is_some() =>
            {
                phrase!(
                    "Enough servers have acknowledged NEWLEADER from {leader}.",
                    "足够多的服务器确认了 {leader} 的 NEWLEADER。"; leader
                )
            }
            (MoveSubject::AckNewLeader(leader), _) if facts.list_change.is_none() => phrase!(
                "Enough servers have acknowledged NEWLEADER, so {leader} begins epoch e{epoch}.",
                "确认 NEWLEADER 的服务器已经足够，{leader} 开启 epoch e{epoch}。";
                leader, epoch = facts.established?
            ),
            _ => return None,
        })
    }
}

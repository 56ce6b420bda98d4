//! Chooses, among all that fires in a move, the sentence of the rules that its caption is about.

use litemap::LiteMap;

use super::MoveKind;
use super::classifying::decided;
use super::open_move::OpenMove;
use super::subject::MoveSubject;
use crate::words::caption::Caption;
use crate::words::rules::{Fired, Lit, Rule, Sentence};
use zablab_sim::protocol::HaltReason;
use zablab_sim::world::{Cause, Step};
use zablab_store::base::StepId;
use zablab_store::phrase::Wording;

/// A [`Lit`] before its values are worded.
#[derive(Clone, Debug, Default)]
pub(crate) struct MoveRules {
    fired: Option<Fired>,
    others: Vec<Rule>,
}

impl MoveRules {
    pub(crate) fn worded(&self, wording: &Wording<'_>) -> Lit {
        Lit {
            firing: self.fired.as_ref().map(|it| it.worded(wording)),
            others: self.others.clone(),
        }
    }
}

#[derive(Debug, Default)]
pub(super) struct Lighting(LiteMap<StepId, StepRules>);

#[derive(Debug)]
struct StepRules {
    own: Vec<Fired>,
    /// What sent the message that arrives in the step.
    sender: Option<Fired>,
}

impl Lighting {
    pub(super) fn note(&mut self, step: &Step, own: Vec<Fired>) {
        let sender = match &step.cause {
            Cause::Delivered(message) if let Some(sent) = self.0.get(&message.step) => {
                let mut all = sent.own.iter();
                all.find(|it| it.messages.contains(&message.id)).cloned()
            }
            _ => None,
        };
        if !own.is_empty() || sender.is_some() {
            self.0.insert(step.id, StepRules { own, sender });
        }
    }

    pub(super) fn of(&self, shown: &OpenMove) -> MoveRules {
        let (subject, is_unplanned) = (&shown.subject, shown.facts.is_unplanned);
        let mut fired = self.chosen(shown).cloned();
        if let Some(fired) = &mut fired {
            fired.is_waiting |= shown.kind == MoveKind::Silence;
        }
        let (lit, mut others) = (fired.as_ref().map(|it| it.sentence.rule()), Vec::new());
        if shown.kind == MoveKind::Folded || shown.kind == MoveKind::Plain && lit.is_some() {
            let steps = shown.steps.iter().filter_map(|it| self.0.get(it));
            for it in steps.flat_map(|it| &it.own).filter(|it| !it.is_waiting) {
                let rule = it.sentence.rule();
                if Some(rule) != lit && !others.contains(&rule) {
                    others.push(rule);
                }
            }
        }
        // A recovery that fails has no values to show, but its rule is the one to look up.
        if is_unplanned
            && let MoveSubject::Alone(Caption::Halted(
                _,
                HaltReason::Refused(_) | HaltReason::Epochs(_),
            )) = subject
        {
            others.push(Rule::Recover);
        }
        MoveRules { fired, others }
    }

    fn chosen(&self, shown: &OpenMove) -> Option<&Fired> {
        let (subject, is_unplanned) = (&shown.subject, shown.facts.is_unplanned);
        let steps = match subject {
            _ if shown.kind == MoveKind::BeforeFault => return None,
            MoveSubject::Quiet(_) => &shown.steps,
            _ => &shown.told,
        };
        let mut all = Vec::new();
        for step in steps.iter().filter_map(|it| self.0.get(it)) {
            all.extend(step.sender.iter().chain(&step.own));
        }
        // The last one has the tally that the picture shows after the move.
        let last = |wanted: &dyn Fn(&Fired) -> bool| all.iter().copied().rfind(|it| wanted(it));
        let candidates = match subject {
            MoveSubject::LearnerInfo(_) if is_unplanned => &[Sentence::ReportEpoch],
            _ => sentences(subject),
        };
        let fired = candidates.iter().find_map(|sentence| {
            last(&|it| it.sentence == *sentence && !it.is_waiting)
                .or_else(|| last(&|it| it.sentence == *sentence))
        })?;
        // Settle and a late Offer have no move of their own, so they take over where they matter.
        // That needs a lesson's text to explain it, so other runs only list them.
        let yields = matches!(
            fired.sentence,
            Sentence::SuspectLeave | Sentence::ResignQuorum | Sentence::ReportEpoch
        );
        last(&|it| it.has_open_writes || it.sentence == Sentence::SettleReload)
            .filter(|_| yields && !is_unplanned && shown.kind != MoveKind::Silence)
            .or(Some(fired))
    }
}

/// The sentences that a move can be about. The first of them that has fired is lit.
fn sentences(subject: &MoveSubject) -> &'static [Sentence] {
    use Sentence as S;
    match subject {
        MoveSubject::FirstStart { .. } | MoveSubject::Looking(None) => &[S::StandRound],
        MoveSubject::Looking(Some(why)) => S::of_leaving(*why),
        MoveSubject::Adopted { .. } => &[S::PreferHigher],
        MoveSubject::KeptVote => &[S::PreferOrder],
        MoveSubject::QuorumOfVotes(_) => &[S::ElectWait],
        MoveSubject::Elected(_) => &[S::ElectDecide],
        MoveSubject::LearnerInfo(_) => &[S::OfferChoose, S::ReportEpoch],
        MoveSubject::LeaderInfo(..) => &[S::PromiseAbove],
        MoveSubject::AckEpoch(_) => &[
            S::CheckCount,
            S::AlignSnap,
            S::AlignTrunc,
            S::AlignDiff,
            S::CheckQuorum,
        ],
        MoveSubject::EmptyDiff(_) | MoveSubject::CatchUp(..) | MoveSubject::History(_) => {
            &[S::AlignSnap, S::AlignTrunc, S::AlignDiff]
        }
        MoveSubject::NewLeader(_) => &[S::AdoptHistory],
        MoveSubject::AckNewLeader(_) => &[S::EstablishQuorum, S::AdoptEpoch],
        // A chapter may stop between the storing of currentEpoch and the arrival of the ACK.
        MoveSubject::Quiet(_) => &[S::AdoptEpoch],
        MoveSubject::UpToDate(_) | MoveSubject::Forward(_) => &[S::ServeClients],
        MoveSubject::Request(_) => &[S::ProposeResult, S::ServeClients],
        // Log is complete on arrival only if it does not wait for the fsync.
        MoveSubject::Proposal(_) => &[S::LogAppend, S::ProposeSend],
        MoveSubject::Fsync(..) => &[S::LogAppend, S::AdoptHistory],
        MoveSubject::Ack(_) | MoveSubject::OwnAck(_) => &[S::CommitQuorum],
        MoveSubject::Commit(_) | MoveSubject::Inform(_) => &[S::ApplyTree],
        MoveSubject::Answer(_) | MoveSubject::Alone(Caption::Told { .. }) => {
            &[S::ApplyAnswer, S::ServeClients]
        }
        MoveSubject::Silence(None) => &[S::SuspectLeave, S::ResignQuorum, S::PingDrop],
        MoveSubject::Recovered { .. }
        | MoveSubject::PartOfRecovery(_)
        | MoveSubject::EndOfRecovery(_) => &[S::RecoverReplay],
        MoveSubject::Together(..) | MoveSubject::Alone(Caption::Command(_)) => {
            &[S::SnapshotBegin, S::SnapshotStore, S::PurgeKeep]
        }
        MoveSubject::Alone(caption) => decided(caption).map_or(&[], S::of_decision),
        MoveSubject::LateAck(_)
        | MoveSubject::Incident
        | MoveSubject::LastAck(_)
        | MoveSubject::Activate { .. }
        | MoveSubject::HandOver(_)
        | MoveSubject::NewerList
        | MoveSubject::Expiry(_)
        | MoveSubject::Silence(Some(_))
        | MoveSubject::Connect
        | MoveSubject::Revalidate(_)
        | MoveSubject::Revalidated(_)
        | MoveSubject::Sync(_)
        | MoveSubject::SyncDone(_)
        | MoveSubject::Spread(_)
        | MoveSubject::Folded(_) => &[],
    }
}

//! Explains an ended session, a lost claim, repeated refusals, and a late or missed notification.

use zablab_sim::world::{Client, ClientState, End, Recipe, RecipeState};
use zablab_store::model::Zxid;

use super::{Explainer, Incidents};
use crate::facts::incidents::Incident;
use crate::facts::why::{
    Answer, Claim, ClaimKind, ClientFact, GapKind, LostClaim, Need, Question, SessionEnd, Wait,
    WatchGap,
};

/// A restore can make the servers refuse every client, all for the same reason.
const REFUSALS_MAX: usize = 3;

pub(super) fn of_fact(question: Question, fact: ClientFact, steps: [Option<u64>; 2]) -> Answer {
    let wait = Wait::new(question, Need::Client(Box::new(fact)), Vec::new());
    Answer::new(wait, steps)
}

impl Explainer<'_> {
    /// A lost claim comes before the session's end, because it is what the reader has noticed.
    pub(super) fn of_clients(self, incidents: &Incidents, since: u64) -> Vec<Answer> {
        let mut all = Vec::new();
        for client in self.writes.world().clients().iter().rev() {
            let end = self.session_end(client, incidents, since);
            all.extend(self.lost_claim(client, end.as_ref(), incidents));
            let has_ended = end.is_some();
            all.extend(end.map(|it| {
                let steps = [None, Some(it.step)];
                let fact = ClientFact::SessionEnded(it);
                of_fact(Question::SessionEnded(client.id), fact, steps)
            }));
            all.extend(self.watch_gap(client, has_ended, incidents, since));
        }
        all
    }

    /// An earlier end is asked about again when the client learns of it, or is stopped by it.
    fn session_end(self, client: &Client, incidents: &Incidents, since: u64) -> Option<SessionEnd> {
        let is_expired = client.state == ClientState::Expired;
        let mut is_felt = false;
        for (_, incident) in incidents.iter().rev() {
            match incident {
                Incident::SessionEnded(it)
                    if it.client == client.id && (is_expired || self.is_final(it)) =>
                {
                    return Some(it.clone());
                }
                Incident::BadAnswer(it) if it.client == client.id => {
                    is_felt |= it.flaw.is_of_ended_session();
                }
                Incident::ClaimLost(id, _) => is_felt |= *id == client.id,
                _ => {}
            }
        }
        let has_learned = || {
            let before = self.timeline.world_at(since);
            (before.clients().get(usize::from(client.id.0))).is_none_or(Client::is_active)
        };
        if !(is_felt || is_expired && has_learned()) {
            return None;
        }
        let last = self.writes.world().steps().checked_sub(1)?;
        SessionEnd::of(self.timeline, client.id, last).filter(|it| is_expired || self.is_final(it))
    }

    fn is_final(self, end: &SessionEnd) -> bool {
        let mut commits = self
            .writes
            .committed_after(Zxid::ZERO, self.writes.world().steps());
        (end.proposal.as_ref()).is_none_or(|own| commits.any(|it| it.hash == own.hash))
    }

    fn lost_claim(
        self,
        client: &Client,
        end: Option<&SessionEnd>,
        incidents: &Incidents,
    ) -> Option<Answer> {
        let running = client.recipe()?;
        let (claim, step) = match end {
            Some(end) => (end.claim.clone()?, end.step),
            None => {
                let is_own =
                    |it: &Incident| matches!(it, Incident::ClaimLost(id, _) if *id == client.id);
                let (step, _) = incidents.iter().rfind(|(_, incident)| is_own(incident))?;
                let before = self.timeline.world_at(*step);
                let running = before.clients()[usize::from(client.id.0)].recipe()?;
                (Claim::of(running)?, *step)
            }
        };
        let holds = |other: &&Client| {
            other.recipe().is_some_and(|it| {
                it.path == claim.path
                    && matches!(
                        it.standing.state,
                        RecipeState::Holding | RecipeState::Leading
                    )
            })
        };
        // A frozen client believes in its claim long after its session has ended.
        let has_session = |other: &&Client| {
            let end = SessionEnd::of(self.timeline, other.id, self.writes.world().steps() - 1);
            !end.is_some_and(|it| self.is_final(&it))
        };
        let clients = self.writes.world().clients().iter();
        let others = clients.filter(|it| it.id != client.id && claim.kind != ClaimKind::Place);
        let lost = LostClaim {
            client: client.id,
            successor: others.filter(holds).find(has_session).map(|it| it.id),
            is_unaware: running.standing.state != RecipeState::Doubting
                && Claim::of(running).as_ref() == Some(&claim),
            end: end.cloned(),
            claim,
        };
        let (question, fact) = (Question::ClaimLost(client.id), ClientFact::ClaimLost(lost));
        Some(of_fact(question, fact, [Some(step), None]))
    }

    /// A notification that is due and has not come says most. Of the other gaps, the newest does.
    fn watch_gap(
        self,
        client: &Client,
        has_ended: bool,
        incidents: &Incidents,
        since: u64,
    ) -> Option<Answer> {
        let (mut late, mut is_news) = (None, has_ended);
        for (step, incident) in incidents {
            match incident {
                Incident::LateNotification(it) if it.client == client.id => {
                    late = Some((it.clone(), Some(*step)));
                }
                Incident::WatchesRenewed(id, _, _) => is_news |= *id == client.id,
                _ => {}
            }
        }
        // A recipe decides by itself which changes it still has to hear of.
        let is_wanted = |gap: &WatchGap| match client.recipe().map(|it| it.recipe) {
            Some(Recipe::Config) => !matches!(
                gap.kind,
                GapKind::Used | GapKind::NewChild | GapKind::Below | GapKind::NeverSet(_)
            ),
            recipe => recipe.is_none(),
        };
        let missed = WatchGap::missed(client, self.timeline, self.writes);
        let missed = missed.into_iter().filter(is_wanted);
        let missed = missed.filter(|it| is_news || it.commit >= since);
        // Of equal ones the last is taken, which is a missed change of the newest watch.
        let all = late.into_iter().chain(missed.rev().map(|it| (it, None)));
        let (mut gap, arrival) = all.max_by_key(|(it, _)| (it.kind.is_undelivered(), it.commit))?;
        // A client that is away does not know yet that its watches are gone.
        if has_ended && gap.kind == GapKind::Away {
            gap.kind = GapKind::SessionOver;
        }
        let question = Question::Watch {
            client: client.id,
            path: gap.path.clone(),
            is_missed: gap.kind.is_missed(),
        };
        let steps = [arrival, Some(gap.commit)];
        Some(of_fact(question, ClientFact::Watch(gap), steps))
    }

    /// Adds the refusals that go on. One that keeps a server out replaces that server's wait.
    pub(super) fn add_refusals(self, all: &mut Vec<Answer>, incidents: &Incidents) {
        let mut outsiders: Vec<End> = Vec::new();
        for (step, incident) in incidents.iter().rev() {
            let Incident::RefusedAgain(refusal) = *incident else {
                continue;
            };
            let outsider = refusal.outsider();
            let is_enough = matches!(outsider, End::Client(_)) && outsiders.len() >= REFUSALS_MAX;
            if is_enough || outsiders.contains(&outsider) || !refusal.lasts(self.writes.world()) {
                continue;
            }
            outsiders.push(outsider);
            let question = Question::Refused {
                server: refusal.server,
                party: refusal.party,
            };
            let answer = of_fact(question, ClientFact::Refused(refusal), [None, Some(*step)]);
            let is_replaced =
                |it: &Answer| matches!(outsider, End::Server(id) if it.wait.keeps_out(id));
            let is_later = |it: &Answer| matches!(it.wait.question, Question::Won(_));
            let place = all.iter().position(|it| is_replaced(it) || is_later(it));
            all.retain(|it| !is_replaced(it));
            all.insert(place.unwrap_or(all.len()), answer);
        }
    }
}

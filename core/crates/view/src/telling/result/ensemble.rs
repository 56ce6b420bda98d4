//! The result of an action that has decided no write: its main outcome for the servers, and why.

use zablab_sim::world::Command;

use super::{Draft, Line, Teller};
use crate::facts::changes::{Aftermath, EnsembleChange};
use crate::facts::service::Service;
use crate::facts::why::Question;
use crate::words::change::effects;

impl Teller<'_> {
    pub(super) fn tell_ensemble(&self, draft: &mut Draft, troubles: Vec<Line>) {
        let service = self.service();
        if let Some(action) = &self.action {
            self.tell_outcome(draft, action);
        } else if !service.takes_writes() {
            draft.tell([EnsembleChange::WritesStop]);
        }
        draft.tell(self.audience.news.last().cloned());
        if service != Service::of(self.span.then.world()) {
            draft.tell(self.outage());
        }
        // Where it matters, the outcome has told already who caught up.
        let others = self
            .changes
            .iter()
            .filter(|it| !matches!(it, EnsembleChange::Joined { .. }));
        draft.tell(others.cloned());
        if draft.main.len() + troubles.len() < 2 || self.action.is_none() {
            draft.tell([Line::Service]);
        }
        if self.action.is_none() && (self.since() + 1 == self.end() || draft.main.len() == 1) {
            draft.tell(self.audience.last_move.clone());
        }
        draft.warn(troubles);
    }

    fn tell_outcome(&self, draft: &mut Draft, action: &Aftermath<'_>) {
        let (command, takes_writes) = (action.command, self.service().takes_writes());
        let (deed, direct, strike) = (action.deed(), action.direct_effect(), action.strike());
        let quorum = action.remaining_quorum().map(Line::from);
        let cause = strike.clone().map(Line::from).or(quorum);
        let is_news = |change: &EnsembleChange| self.changes.contains(change);
        let verdict = action.vault_verdict().and_then(effects::vault_verdict);
        if let Some(lines) = effects::schedule(command).or(verdict) {
            draft.tell(lines);
        } else if let Some(stop) = action.writes_stop() {
            let why = self.why(|it| matches!(it, Question::NoLeader | Question::NoMajority(_)));
            draft.tell([stop]).tell(why.unwrap_or_default());
        } else if let Some(leader) = action.new_leader().filter(is_news) {
            // A restore always brings a new leader, so the restore is the news.
            let restore = deed.filter(|_| matches!(command, Command::Vault(_)));
            let why = self
                .why(|it| matches!(it, Question::Won(_)))
                .unwrap_or_default();
            draft
                .tell([restore.map_or(Line::from(leader), Line::from)])
                .tell(cause);
            draft.tell(why.into_iter().take(1)).tell(action.joined());
        } else if let Some(joined) = action.joined().filter(is_news) {
            draft.tell(action.in_sync()).tell(strike).tell([joined]);
        } else if let Some(goes_on) = action.lost_followers() {
            draft.tell([goes_on]).tell(cause);
        } else if let Some(starting @ EnsembleChange::Starting(server)) = action.starting() {
            let own = self
                .span
                .answers
                .iter()
                .find(|it| it.wait.keeps_out(server));
            let why = own.map(|it| Line::cause(it, self.span.now.world()));
            let why = why.or_else(|| self.why(|it| *it == Question::NoLeader));
            draft.tell([starting]).tell(why.unwrap_or_default());
        } else if strike.is_some() && takes_writes {
            draft.tell([EnsembleChange::WritesGoOn(None)]).tell(strike);
        } else if matches!(command, Command::Snapshot(..) | Command::Purge { .. }) {
            draft.tell(direct.or(deed));
        } else if !takes_writes {
            draft.tell(deed).tell(direct).tell([Line::Service]);
        } else if action.is_fault_of_no_server() {
            draft.tell(action.expired().pop()).tell(deed).tell(direct);
        } else {
            draft.tell(deed).tell(direct.map(Line::from).or(cause));
        }
    }

    /// What the record says about the first such question, if the moment raises one.
    pub(super) fn why(&self, is_meant: impl Fn(&Question) -> bool) -> Option<Vec<Line>> {
        let answer = self
            .span
            .answers
            .iter()
            .find(|it| is_meant(&it.wait.question))?;
        Some(Line::cause(answer, self.span.now.world()))
    }
}

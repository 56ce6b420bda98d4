//! The result of an action that has decided a write: its fate, and why.

use zablab_store::phrase::Phrase;

use super::{Draft, Line, Teller};
use crate::facts::changes::Aftermath;
use crate::facts::servers::log_index::LogIndex;
use crate::facts::service::Service;
use crate::facts::why::Question;
use crate::facts::writes::{Fate, Told, WriteId, WriteState, Writes};
use crate::words::outcome::{OpenWrites, WriteOutcome};

impl Teller<'_> {
    pub(super) fn main_write(&self, open: &OpenWrites, logs: &mut LogIndex) -> Option<WriteState> {
        let (now, audience) = (self.span.now, self.audience);
        let followed = audience
            .followed_write
            .filter(|id| now.invocation(*id).is_some());
        let main = open.main(self.service()).map(|it| it.id);
        Some(now.state(audience.own_write.or(main).or(followed)?, logs))
    }

    pub(super) fn tell_write(
        &self,
        draft: &mut Draft,
        state: &WriteState,
        open: &OpenWrites,
        troubles: Vec<Line>,
        logs: &mut LogIndex,
    ) -> Option<()> {
        let (span, is_sandbox) = (self.span, self.audience.is_sandbox);
        let write = WriteOutcome::of(state, span.now)?;
        let verdict = write
            .verdict_of_retry(logs)
            .unwrap_or_else(|| write.verdict());
        let (reply, copies) = (Line::Reply(write.reply()), write.copies().map(Line::Copies));
        let cause = self.cause_of(state);
        let plainly = copies.clone().unwrap_or_else(|| reply.clone());
        let reason = cause.clone().unwrap_or_else(|| vec![plainly.clone()]);
        let is_as_in = |other: &Writes<'_>| {
            other.invocation(state.id).is_some() && {
                let there = other.state(state.id, &mut LogIndex::default());
                (there.fate, there.told) == (state.fate, state.told)
            }
        };
        if !self.audience.has_stage {
            draft.tell([verdict]).tell(reason);
        } else if is_sandbox && is_as_in(span.then) && !self.of_action(Aftermath::deeds).is_empty()
        {
            // The previous result has told this fate already.
            self.tell_ensemble(draft, troubles);
            draft
                .warn(write.discarded())
                .fold([reply])
                .fold([verdict])
                .fold(reason);
        } else if let Some(both) = open.of_two_clients(span.now).filter(|_| is_sandbox) {
            let cause = open.main(self.service()).and_then(|it| self.cause_of(it));
            draft
                .tell(both)
                .tell(cause.unwrap_or_default())
                .tell(troubles);
        } else {
            let is_usual = matches!((state.fate, state.told), (Fate::Kept, Told::Ok(_)));
            // Then the copies decide the write, and the cause only explains the missing reply.
            let is_unanswered = state.told == Told::Unknown && state.fate.gone().is_none();
            draft.tell([verdict]);
            match (cause, self.of_action(Aftermath::strike)) {
                (Some(cause), _) if !is_unanswered => draft.tell(cause),
                _ if !self.service().takes_writes() => {
                    draft.tell(copies.clone()).tell([Line::Service])
                }
                (Some(mut cause), _) => draft.tell(copies.clone()).tell(cause.pop()),
                (None, Some(hit)) => draft.tell([hit]).tell(self.of_action(Aftermath::joined)),
                (None, None) => {
                    let quorum = self
                        .of_action(Aftermath::remaining_quorum)
                        .filter(|_| is_usual);
                    draft.tell([quorum.map_or(plainly, Line::from)]);
                    draft.tell(self.of_action(Aftermath::direct_effect))
                }
            };
            draft
                .tell([reply])
                .tell(copies)
                .warn(troubles)
                .fold(open.tally());
            if !is_usual && span.without.is_some_and(|(_, end)| is_as_in(end)) {
                draft.warn([WriteOutcome::same_without_action()]);
            }
        }
        Some(())
    }

    /// Why a write is gone, has failed or waits.
    fn cause_of(&self, write: &WriteState) -> Option<Vec<Line>> {
        if let Some(loss) = self.explainer().loss_of(write) {
            return Some(Line::cause(&loss, self.span.now.world()));
        }
        self.why(|question| match (question, write.id, write.told) {
            (Question::Waiting(it), WriteId::Request { client, .. }, Told::Waiting) => {
                it.client == client
            }
            (Question::SessionEnded(id), WriteId::Request { client, .. }, Told::Expired) => {
                *id == client
            }
            (Question::Failed(it) | Question::Unanswered(it, _), id, _) => {
                WriteId::request(it.client, it.entry) == id
            }
            _ => false,
        })
    }

    /// How the lesson's own run ends, for the same write if the lesson has it.
    pub(super) fn in_lesson(&self, write: Option<WriteId>) -> Option<Vec<Phrase>> {
        let (lesson, mut all) = (self.span.lesson?, Vec::new());
        let request = |writes: &Writes<'_>, id| Some(writes.invocation(id)?.request.clone());
        if let Some(id) = write.filter(|id| request(lesson, *id) == request(self.span.now, *id)) {
            let state = lesson.state(id, &mut LogIndex::default());
            let write = WriteOutcome::of(&state, lesson)?;
            all.extend([write.verdict(), write.reply()]);
        }
        all.push(Service::of(lesson.world()).sentence(lesson.world()));
        Some(all)
    }
}

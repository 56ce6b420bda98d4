//! Finds a request again in another run, where its place in the client's history may differ.

use std::ops::Range;

use zablab_sim::history::Recorded;
use zablab_sim::world::{Command, Invocation, RequestOutcome, World};
use zablab_store::base::{ClientId, Duration, Instant};
use zablab_store::model::ErrorCode;

use super::probe::ReplayEnding;
use crate::facts::explainer::Explainer;
use crate::facts::why::actions::so_far;
use crate::facts::writes::WriteId;

#[derive(Clone, Debug)]
pub(super) struct TrackedRequest {
    pub(super) client: ClientId,
    /// The part of the client's history that stands for the request. A recipe chooses its requests
    /// itself, so any that it makes in the replay does.
    pub(super) entries: Range<usize>,
    /// The original step of the command that has made it. A recipe's request has none.
    pub(super) command: Option<u64>,
}

impl TrackedRequest {
    /// `None` unless a client has asked for the write.
    pub(super) fn of(explainer: Explainer<'_>, write: WriteId) -> Option<Self> {
        let WriteId::Request { client: id, entry } = write else {
            return None;
        };
        let (now, entry) = (explainer.writes.world(), entry as usize);
        let client = &now.clients()[usize::from(id.0)];
        let at = client.history[entry].invoked;
        let earlier = (0..entry)
            .rev()
            .take_while(|it| client.history[*it].invoked == at);
        let mut commands = so_far(explainer.timeline, now).iter().filter(|it| {
            it.at == at
                && matches!(*it.command, Command::Invoke { .. } | Command::Close { .. })
                && it.command.client() == Some(&client.name)
        });
        Some(Self {
            client: id,
            entries: entry..entry + 1,
            command: commands.nth(earlier.count()).map(|it| it.at_step),
        })
    }

    /// A request that was made before a replay begins keeps its place.
    pub(super) fn begin(&mut self, world: &World) {
        let made = self.made(world);
        if self.entries.start >= made {
            self.entries = made..self.command.map_or(usize::MAX, |_| made);
        }
    }

    /// A replay has just performed this command.
    pub(super) fn note_command(&mut self, recorded: &Recorded, world: &World) {
        if self.command == Some(recorded.at_step) {
            self.entries = self.made(world).saturating_sub(1)..self.made(world);
        }
    }

    /// A recipe's requests that have ended by now do not stand for the one in question.
    pub(super) fn skip_ended(&mut self, world: &World) {
        if self.entries.end == usize::MAX {
            self.entries.start += self
                .asked(world)
                .take_while(|it| end_of(it).is_some())
                .count();
        }
    }

    fn made(&self, world: &World) -> usize {
        let client = world.clients().get(usize::from(self.client.0));
        client.map_or(0, |it| it.history.len())
    }

    pub(super) fn asked<'a>(&self, world: &'a World) -> impl Iterator<Item = &'a Invocation> {
        let client = world.clients().get(usize::from(self.client.0));
        (self.entries.clone()).map_while(move |entry| Some(&**client?.history.get(entry)?))
    }

    /// A request that loses its connection still lacks its reply, unless a recipe then repeats it.
    pub(super) fn lacks_reply(&self, world: &World) -> bool {
        self.asked(world).any(|it| match it.outcome {
            RequestOutcome::Pending => true,
            RequestOutcome::Told { .. } => false,
            _ => self.command.is_some(),
        })
    }

    /// `None` if it ends as in the run: with `error`, or else without a reply. A recipe may always
    /// have a new request under way, so its requests count only after `patience`.
    pub(super) fn reply(
        &self,
        world: &World,
        error: Option<ErrorCode>,
        patience: Duration,
    ) -> Option<ReplayEnding> {
        let (is_of_recipe, mut ending) = (self.command.is_none(), ReplayEnding::NoOccasion);
        for asked in self.asked(world) {
            match &asked.outcome {
                RequestOutcome::Told { reply, .. } if Some(reply.outcome()) == error => {
                    return None;
                }
                RequestOutcome::Told { .. } if is_of_recipe => ending = ReplayEnding::Otherwise,
                RequestOutcome::Told { reply, .. } => ending = ReplayEnding::Reply(reply.outcome()),
                RequestOutcome::Pending
                    if is_of_recipe && world.now().since(asked.invoked) < patience => {}
                _ if error.is_none() => return None,
                _ => {}
            }
        }
        Some(ending)
    }
}

pub(super) fn reply_to(asked: &Invocation) -> Option<ErrorCode> {
    match &asked.outcome {
        RequestOutcome::Told { reply, .. } => Some(reply.outcome()),
        _ => None,
    }
}

pub(super) const fn end_of(asked: &Invocation) -> Option<Instant> {
    match asked.outcome {
        RequestOutcome::Pending => None,
        RequestOutcome::Told { at, .. }
        | RequestOutcome::Unknown { at }
        | RequestOutcome::Expired { at } => Some(at),
    }
}

//! The sentences that name requests, watches and values where no lesson's text does.

use zablab_sim::protocol::ServerPacket;
use zablab_sim::world::{Cause, Payload, Step};
use zablab_store::model::{ErrorCode, ReplyBody};
use zablab_store::phrase::{Phrase, ToPhrase};

use super::LineContext;
use crate::facts::incidents::Incident;
use crate::facts::watching::sets_watch;
use crate::telling::moves::client_side::arriving_request;
use crate::telling::moves::subject::MoveSubject;
use crate::words::caption::{self, Caption};

impl LineContext<'_> {
    pub(super) fn of_exchanges(&self, subject: &MoveSubject) -> Option<Phrase> {
        let (facts, actors, senders) = (self.facts, &self.actors.text, &self.senders.text);
        if let MoveSubject::Answer(_)
        | MoveSubject::Alone(Caption::Told { .. } | Caption::Exists { .. }) = subject
            && let (1, Some(step)) = (facts.steps, &facts.first)
        {
            let line = self.of_one_event(subject);
            return Some(caption::with_watch_result(line, step, self.world));
        }
        if !facts.is_unplanned || !facts.has_reads || facts.exchanges.len() < facts.steps {
            return None;
        }
        let all = facts.exchanges.iter();
        Some(match subject {
            MoveSubject::Request(_) => phrase!(
                "{senders} sends {all} to {actors}.", "{senders}向 {actors} 发送 {all}。";
                senders, actors, all = Phrase::list(all.filter_map(request))
            ),
            MoveSubject::Answer(_) if facts.steps > 1 => phrase!(
                "{actors} gets answers from {senders} to {all}.",
                "{actors}依次收到 {senders} 的响应：{all}。";
                actors, senders, all = Phrase::list(all.filter_map(|it| self.answer(it)))
            ),
            _ => return None,
        })
    }

    /// An error is left to the sentence of its incident.
    fn answer(&self, step: &Step) -> Option<Phrase> {
        let children = match &step.cause {
            Cause::Delivered(it)
                if let Payload::ToClient(ServerPacket::Reply { reply, .. }) = &it.payload
                    && let ReplyBody::Children { names, .. } = &reply.body =>
            {
                names.len()
            }
            _ => 0,
        };
        let watch = caption::replied(step, self.world).and_then(|it| sets_watch(it.0, it.1));
        let (request, value) = match caption::captions(step, self.world).pop()? {
            Caption::Told { request, .. } if children > caption::NAMED_MAX => (
                request,
                phrase!("{children} children", "{children} 个子节点"; children),
            ),
            Caption::Told {
                request,
                answer: Some(it),
                ..
            } => (request, it.phrase()),
            Caption::Told { request, error, .. }
                if error == ErrorCode::Ok
                    || !self.incidents.iter().any(Incident::is_failed_request) =>
            {
                (request, error.phrase())
            }
            Caption::Told { request, .. } if watch.is_none() => return Some(request.phrase()),
            Caption::Told { request, error, .. } => (request, error.phrase()),
            Caption::Exists {
                request, version, ..
            } => (
                request,
                phrase!("version {version}", "版本 {version}"; version),
            ),
            _ => return None,
        };
        let value = match watch {
            Some(true) => phrase!("{value}, watched", "{value}，已监听"; value),
            Some(false) => phrase!("{value}, no watch", "{value}，未监听"; value),
            None => value,
        };
        Some(phrase!("{request} ({value})", "{request}（{value}）"; request, value))
    }
}

fn request(step: &Step) -> Option<Phrase> {
    Some(caption::request_in_full(arriving_request(step)?.1))
}

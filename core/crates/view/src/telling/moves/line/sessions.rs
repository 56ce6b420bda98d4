//! The sentences for clients that ask for a session, get one, or come back with their old one.

use zablab_sim::protocol::ClientPacket;
use zablab_sim::world::{Cause, Payload};
use zablab_store::phrase::{Phrase, ToPhrase};

use super::LineContext;
use crate::words::caption::SessionKind::Kept;
use crate::words::caption::{self, Caption};

impl LineContext<'_> {
    pub(super) fn connect(&self) -> Phrase {
        let (actors, senders) = (&self.actors.text, &self.senders.text);
        let resumes = self.facts.first.iter().any(|step| {
            matches!(&step.cause, Cause::Delivered(it) if matches!(
                it.payload,
                Payload::ToServer(ClientPacket::Connect { session, .. }) if session.0 != 0
            ))
        });
        match self.facts.senders.len() {
            1 if resumes => phrase!(
                "{senders} asks {actors} to continue its session.",
                "{senders}请求在 {actors} 上沿用原来的会话。"; senders, actors
            ),
            1 => phrase!(
                "{senders} asks {actors} for a session, because every request needs one.",
                "每个请求都需要会话，所以{senders}向 {actors} 申请会话。"; senders, actors
            ),
            n => phrase!(
                "{n} clients ask {actors} for their sessions, because every request needs one.",
                "每个请求都需要会话，所以 {n} 个客户端向 {actors} 申请会话。"; n, actors
            ),
        }
    }

    pub(super) fn folded_sessions(&self) -> Phrase {
        let last_of = |client| {
            let mut steps = self.facts.confirmations.iter();
            let step = steps.rfind(|it| it.actor.end() == Some(client))?;
            let mut said = caption::captions(step, self.world).into_iter();
            said.find(|it| matches!(it, Caption::Connected { .. }))
        };
        let all = Vec::from_iter(self.facts.connected.iter().copied().filter_map(last_of));
        let keeps = |it: &&_| matches!(it, Caption::Connected { kind: Kept, .. });
        let (n, kept) = (all.len(), all.iter().filter(keeps).count());
        match &all[..] {
            [] if self.facts.writes().is_some() => phrase!(
                "Opening or ending a session is a write too, so the leader orders it.",
                "会话的建立和结束也是写入，所以由 Leader 排序。"
            ),
            [] => phrase!(
                "A client asks for its session, because every request needs one.",
                "每个请求都需要会话，所以客户端先申请会话。"
            ),
            [one] => one.phrase(),
            [one, other] => phrase!("{one} {other}", "{one}{other}"; one, other),
            _ if kept == 0 => phrase!(
                "{n} clients connect, and each gets a new session.",
                "{n} 个客户端连上服务器，各自建立了新会话。"; n
            ),
            _ if kept == n => phrase!(
                "{n} clients reconnect and keep their sessions.",
                "{n} 个客户端重连成功，都沿用原来的会话。"; n
            ),
            _ => phrase!(
                "{n} clients connect: {new} with a new session, and {kept} with an old one.",
                "{n} 个客户端连上服务器：{new} 个建立新会话，{kept} 个沿用原来的会话。";
                n, new = n - kept, kept
            ),
        }
    }
}

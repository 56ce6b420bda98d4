//! The sentences for a connection that ends because of a lost or delayed message.

use super::{LineContext, SubjectNames};
use crate::telling::moves::classifying::dropped;
use crate::telling::moves::subject::MoveSubject;
use crate::words::names::the_message;
use zablab_sim::world::{Actor, End};
use zablab_store::phrase::Phrase;

impl LineContext<'_> {
    pub(super) fn of_break(&self, subject: &MoveSubject) -> Option<Phrase> {
        let cause = self
            .facts
            .broken_by
            .as_ref()
            .filter(|_| self.facts.steps == 1)?;
        let (step, who) = (self.facts.first.as_ref()?, &self.actors.text);
        let names = |ends: &[End]| SubjectNames::of(ends, self.world).text;
        let message = the_message(&cause.message, self.world);
        let dropped: Vec<End> = dropped(step).into_iter().map(End::Server).collect();
        let effect = match step.actor {
            Actor::Server(_) if dropped.is_empty() => {
                phrase!("{who} looks for a leader.", "{who} 重新寻找 Leader。"; who)
            }
            Actor::Server(_) => {
                phrase!("{who} drops {it}.", "{who} 不再等待 {it}。"; who, it = names(&dropped))
            }
            // The incidents go on to say what becomes of the client's requests.
            _ if cause.is_lost && !self.incidents.is_empty() => {
                return Some(phrase!(
                    "TCP cannot skip a lost message, so the connection breaks.",
                    "TCP 不能跳过丢失的消息，所以连接断开。"
                ));
            }
            _ => phrase!("The client must reconnect.", "客户端只能重连。"),
        };
        Some(match subject {
            MoveSubject::Silence(_) => phrase!(
                "{message} is delayed, and the heartbeats wait behind it. The timeout of {who} runs down.",
                "{message} 被延迟，心跳也堵在它后面，{who} 离超时越来越近。";
                message, who
            ),
            _ if cause.is_lost => phrase!(
                "{message} was lost. TCP cannot skip a message, so the connection breaks. {effect}",
                "{message} 丢失了。TCP 不能跳过消息，所以连接断开，{effect}";
                message, effect
            ),
            _ => phrase!(
                "{message} is delayed beyond the timeout, so the connection ends. {effect}",
                "{message} 直到超时仍未送达，所以连接断开，{effect}";
                message, effect
            ),
        })
    }
}

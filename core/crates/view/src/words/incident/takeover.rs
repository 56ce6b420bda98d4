//! The sentences for what the start of an epoch does to sessions and to deleted znodes.

use zablab_sim::world::{End, World};
use zablab_store::base::{ClientId, ServerId};
use zablab_store::phrase::Phrase;

use super::names;
use crate::facts::incidents::Revival;
use crate::words::caption::znodes;

impl Revival {
    pub(super) fn sentence(&self, world: &World) -> Phrase {
        let back = phrase!(
            "The restore brings back {it}.", "这次恢复带回了 {it}。"; it = znodes(&self.paths)
        );
        match &self.orphan {
            Some((path, client)) => phrase!(
                "{back} The ended session of {who} is open again, and its ephemeral {path} stays \
                 until that session times out.",
                "{back}{who}已结束的会话重新生效，它的临时节点 {path} 要等这个会话超时才会删除。";
                back, path, who = names([End::Client(*client)], world).text
            ),
            None => back,
        }
    }
}

pub(super) fn timeouts_restarted(leader: ServerId, silent: &[ClientId], world: &World) -> Phrase {
    phrase!(
        "As the new leader, {leader} starts every session’s timeout again, also for {who}.",
        "{leader} 成为 Leader 后，所有会话的超时都重新计时，{who}的也不例外。";
        leader, who = super::clients::clients(silent.to_vec(), world)
    )
}

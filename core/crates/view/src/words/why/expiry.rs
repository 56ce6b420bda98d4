//! The reasons for which a session expires.

use zablab_sim::world::{End, World};
use zablab_store::phrase::Phrase;

use crate::facts::why::ExpiryReason;
use crate::words::caption::SubjectNames;
use crate::words::names::exactly;
use crate::words::outcome::server_names;

impl ExpiryReason {
    pub(crate) fn sentence(&self, clients: &[End], world: &World) -> Phrase {
        let who = SubjectNames::of(clients, world);
        phrase!(
            "The {sessions} of {who} expired, because {why}.", "{who}的会话已过期{sessions}，因为{why}。";
            sessions = who.pick("session", "sessions"), who = who.text,
            why = self.clause(&who, &who.pick("it", "they"), world)
        )
    }

    /// `it` is what the English sentence calls `who`.
    pub(super) fn clause(&self, who: &SubjectNames, it: &Phrase, world: &World) -> Phrase {
        match self {
            Self::Ordered => phrase!("an operator forced that", "运维人员强制结束了会话"),
            Self::Frozen => phrase!(
                "a frozen client sends no heartbeat",
                "冻结的客户端发不出心跳"
            ),
            Self::KnowsOnly(ids) => phrase!(
                "{it} knew only {servers} and could not move to another server",
                "{it}连接串里只有 {servers}，无法改连其他服务器";
                it, servers = server_names(ids, world).text
            ),
            Self::AllDown => phrase!(
                "no server ran, and {it} gave up waiting", "没有服务器在运行，{it}客户端等到超时后放弃了"; it
            ),
            Self::ReachesNone => phrase!(
                "{it} could reach no running server", "{it}连不上任何运行中的服务器"; it
            ),
            Self::ReachesOnly(ids) => phrase!(
                "{it} could reach only {servers}, outside the majority",
                "{it}只连得上多数派之外的 {servers}"; it, servers = server_names(ids, world).text
            ),
            Self::Refused => phrase!(
                "{it} had seen a newer zxid, which the servers refuse",
                "{it}客户端见过的 zxid 比服务器的新，连接一直被拒绝"; it
            ),
            Self::TooLate(timeout) => phrase!(
                "no heartbeat got through within the timeout of {time}",
                "心跳没能在 {time}的超时时间内送达"; time = exactly(*timeout)
            ),
            Self::Local(server) => phrase!(
                "a local session exists only at {server}", "本地会话只存在于 {server} 上"; server
            ),
            Self::Unknown => phrase!(
                "the servers no longer have a record of {it}", "服务器上已经没有会话的记录{it}";
                it = who.pick("it", "them")
            ),
        }
    }
}

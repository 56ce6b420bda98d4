//! The sentences for what an action has changed among the servers and clients.

pub(crate) mod data;
pub(crate) mod effects;

use zablab_sim::protocol::HaltReason;
use zablab_sim::protocol::zab::election::Criterion;
use zablab_sim::protocol::zab::sync_plan::SyncMode;
use zablab_sim::world::{End, World};
use zablab_store::base::ServerId;
use zablab_store::phrase::{Phrase, ToPhrase};

use super::caption::{self, Caption, SubjectNames};
use crate::facts::changes::{Absence, CatchUp, EnsembleChange};

impl EnsembleChange {
    pub(crate) fn phrase(&self, world: &World) -> Phrase {
        let names = |who: &[End]| SubjectNames::of(who, world);
        let is = |who: &[End]| names(who).with("is", "are");
        let has = |who: &[End]| names(who).with("has", "have");
        match self {
            Self::Voted { who, candidate, by } => phrase!(
                "{who} to {candidate}{why}.", "{who} 改投 {candidate}{why}。";
                who = names(who).with("changed its vote", "changed their votes"),
                candidate, why = by.map(advantage).unwrap_or_default()
            ),
            Self::NewLeader(id) => {
                phrase!("{id} took over as leader.", "{id} 当选为新的 Leader。"; id)
            }
            Self::ElectedAgain(id) => {
                phrase!("{id} had to be elected again.", "集群重新选举，{id} 再次当选。"; id)
            }
            Self::InSync(who, leader) => phrase!(
                "{who} now in sync with the leader, {leader}.", "{who} 已与 Leader {leader} 同步。";
                who = is(who), leader
            ),
            Self::Joined {
                who,
                leader,
                how,
                was_serving,
            } => phrase!(
                "{who} {connected} to {leader}, and {how}.", "{who} {connected} {leader}，{how}。";
                who = names(who).text, leader, how = caught_up(*how),
                connected = match was_serving {
                    true => phrase!("had to reconnect", "只好重新连接"),
                    false => phrase!("connected", "连上"),
                }
            ),
            Self::Looking(who) => {
                phrase!("{who} looking for a leader.", "{who} 正在寻找 Leader。"; who = is(who))
            }
            Self::Starting(id) => phrase!(
                "{id} runs, but does not serve yet.", "{id} 已启动，但还不能提供服务。"; id
            ),
            Self::Halted(id, why) => Caption::Halted(*id, why.clone()).phrase(),
            Self::WritesStop => phrase!("No write can be committed now.", "现在无法提交任何写入。"),
            Self::WritesGoOn(None) => phrase!("Writes go on.", "写入照常进行。"),
            Self::WritesGoOn(Some(who)) => phrase!(
                "Writes go on without {who}.", "少了 {who}，写入照常进行。"; who = names(who).text
            ),
            Self::Quorum {
                absent,
                voters,
                is_majority,
            } => {
                let clauses = absent.iter().map(|(why, who)| absence(*why, &names(who)));
                let absent = clauses.reduce(|a, b| phrase!("{a} and {b}", "{a}，{b}"; a, b));
                let enough = match is_majority {
                    true => phrase!("{who} a majority", "{who} 已经过半"; who = is(voters)),
                    false => phrase!("{who} enough here", "这里有 {who} 就够了"; who = is(voters)),
                };
                phrase!(
                    "{absent}, but {enough}.", "{absent}，但 {enough}。";
                    absent = absent.unwrap_or_default(), enough
                )
            }
            Self::NoneToSpare => phrase!(
                "Each remaining voter is now needed for a write.",
                "现在写入离不开剩下的任何一台投票服务器。"
            ),
            Self::Holds(id) => {
                let client = &world.clients()[usize::from(id.0)];
                let state = client
                    .recipe()
                    .map(|it| caption::recipe_phrase(&client.name, it));
                state.unwrap_or_default()
            }
            Self::Moved(who, server) => phrase!(
                "{who} reconnected to {server} and kept {whose}.",
                "{who}重连到 {server}，会话还在{whose}。";
                server, whose = names(who).pick("its session", "their sessions"),
                who = names(who).text
            ),
            Self::Disconnected(who) => phrase!(
                "{who} looking for a server.", "{who}正在寻找可用的服务器。"; who = is(who)
            ),
            Self::Refused { clients, servers } => phrase!(
                "{who} seen a newer zxid than {servers}, and a server refuses such a client.",
                "{who}见过的 zxid 比 {servers} 的新，服务器会拒绝这样的客户端。";
                who = has(clients), servers = has(servers)
            ),
            Self::Unanswered(who) => phrase!(
                "{who} lost the connection before an answer came.", "{who}还没收到响应，连接就断了。";
                who = names(who).text
            ),
            Self::Expired(who, why) => why.sentence(who, world),
        }
    }
}

/// A halt as a headline and its reason.
pub(crate) fn halt(server: ServerId, reason: &HaltReason) -> [Phrase; 2] {
    let (what, why) = caption::halt_parts(server, reason);
    let why = match reason {
        HaltReason::Refused(_) | HaltReason::Epochs(_) => {
            phrase!("It cannot trust its disk ({why}).", "磁盘内容不可信（{why}）。"; why)
        }
        _ => phrase!("The reason is that {why}.", "原因是{why}。"; why),
    };
    [phrase!("{what}.", "{what}。"; what), why]
}

fn advantage(by: Criterion) -> Phrase {
    match by {
        Criterion::Epoch => phrase!(", whose epoch is higher", "，因为后者的 epoch 更大"),
        Criterion::Zxid => phrase!(", whose log is newer", "，因为后者的事务日志更新"),
        Criterion::Id => phrase!(", whose id is higher", "，因为后者的 myid 更大"),
    }
}

fn caught_up(how: CatchUp) -> Phrase {
    match how.mode {
        SyncMode::Diff if !how.had_missed => phrase!("had missed nothing", "不缺任何写入"),
        SyncMode::Diff => phrase!("got the missing writes (DIFF)", "补齐了缺少的写入（DIFF）"),
        SyncMode::Trunc => phrase!(
            "dropped the writes that the leader has not committed (TRUNC)",
            "截掉了 Leader 没有提交的写入（TRUNC）"
        ),
        SyncMode::Snap => phrase!("got the whole tree (SNAP)", "收到了整棵数据树（SNAP）"),
    }
}

fn absence(why: Absence, who: &SubjectNames) -> Phrase {
    let (is, has) = (who.with("is", "are"), who.with("has", "have"));
    match why {
        Absence::NoPower => phrase!("{has} no power", "{has} 断电"; has),
        Absence::Down => phrase!("{is} down", "{is} 没有运行"; is),
        Absence::Frozen => phrase!("{is} frozen", "{is} 被冻结"; is),
        Absence::CutOff => phrase!("{is} cut off from the leader", "{is} 连不上 Leader"; is),
    }
}

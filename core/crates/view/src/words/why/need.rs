//! The first sentence of an answer: what the rule needs.

use zablab_sim::world::World;
use zablab_store::base::{ServerId, Text};
use zablab_store::phrase::Phrase;

use super::{clients, servers};
use crate::facts::why::Obstacle::DiskFull;
use crate::facts::why::{Electorate, Need, Purpose, Wait};
use crate::facts::writes::Gone;
use crate::words::caption::z;
use crate::words::incident::{because, listed, values};
use crate::words::rules::Rule;

impl Electorate {
    /// How many of which servers make a quorum, such as "2 of the voters S1, S2 and S3".
    pub(super) fn phrase(&self, world: &World) -> Phrase {
        let who = servers(&self.voters, world);
        let list = match self.is_new {
            true => phrase!("the new list’s voters {who}", "新列表的投票服务器{who}"; who),
            false => phrase!("the voters {who}", "投票服务器{who}"; who),
        };
        match self.needed {
            _ if self.voters.len() == 1 => {
                phrase!("the only voter, {who}", "唯一的投票服务器{who}"; who)
            }
            Some(2) if self.voters.len() == 2 => phrase!("both of {list}", "{list}两台都"; list),
            Some(n) if n == self.voters.len() => phrase!("all of {list}", "{list}全部"; list),
            Some(n) => phrase!("{n} of {list}", "{list}中有 {n} 台"; n, list),
            None if self.groups.len() < 2 => {
                phrase!("a majority by weight of {list}", "{list}中权重过半的"; list)
            }
            None => {
                let group = |it: &Vec<_>| phrase!("({it})", "（{it}）"; it = Text::list(it));
                phrase!(
                    "a majority by weight in more than half of the groups {all}",
                    "在{all}这些分组的过半数里，都有权重过半的服务器";
                    all = listed(self.groups.iter().map(group).collect())
                )
            }
        }
    }
}

pub(super) fn sentence(wait: &Wait, world: &World) -> (Phrase, Option<Rule>) {
    let (phrase, rule) = match &wait.need {
        Need::Quorum {
            server,
            purpose,
            have,
            of,
        } => quorum(
            (*server, *purpose),
            (have, of),
            wait.question.is_of_past(),
            world,
        ),
        Need::Client(fact) => return (clients::sentences(fact, world).need, None),
        Need::Election => (
            phrase!(
                "A new leader needs the votes of a quorum, and too few servers are voting.",
                "选出新 Leader 需要足够的选票，但参加投票的服务器太少。"
            ),
            Rule::Elect,
        ),
        Need::Confirmation {
            server,
            leader,
            heard,
            of,
        } => (
            phrase!("To join the leader {leader}, {server} must hear from {of}, including \
            {leader} itself, and it has heard from {who}.",
            "{server} 要跟随 {leader}，需要{of}回应，其中要有 {leader} 本身；目前{who}回应。";
            server, leader, of = of.phrase(world),
            who = match heard[..] {
                [] => phrase!("nobody", "还没有服务器"),
                _ => phrase!("{it}", "只有{it}"; it = servers(heard, world)),
            }),
            Rule::Join,
        ),
        Need::CatchUp { server, leader } => (
            phrase!("{server} serves only once it has the history of {leader}.", "{server} 与 {leader} 同步完成后才能提供服务。"; server, leader),
            Rule::Adopt,
        ),
        Need::Running(server) if wait.hindrances.iter().any(|it| it.obstacle == DiskFull) => (
            phrase!("{server} serves only while it runs and can write to its disk.", "{server} 正常运行、磁盘可写，才能提供服务。"; server),
            Rule::Recover,
        ),
        Need::Running(server) => (
            phrase!("{server} serves only while it runs.", "{server} 正常运行，才能提供服务。"; server),
            Rule::Recover,
        ),
        Need::Connection => (
            phrase!(
                "A client sends a request only after a server has accepted its connection.",
                "有服务器接受连接之后，客户端才会发出请求。"
            ),
            Rule::Serve,
        ),
        Need::Exchange(server) => (
            phrase!("The request has to reach {server}, and the reply has to return on the same connection.", "请求要送到 {server}，响应也要沿同一条连接返回。"; server),
            Rule::Serve,
        ),
        Need::Leader { server, leader } => (
            phrase!("{server} replies only after {leader} has got the request and reported the commit.", "{leader} 收到请求并通知提交之后，{server} 才会响应。"; server, leader),
            Rule::Apply,
        ),
        Need::OwnTree { server, missing } => (
            phrase!("{server} answers reads from its own tree, which lacked the committed {zxid}.", "{server} 用自己的数据树响应读请求，而树中还没有已提交的 {zxid}。"; server, zxid = z(*missing)),
            Rule::Serve,
        ),
        Need::Valid(error) => return (clients::condition(*error), None),
        Need::History(Gone::Overruled { leader, epoch }) => (
            phrase!("Followers adopt their leader’s history, and {leader} began e{epoch} without this write.", "Follower 以 Leader 的历史为准，而 {leader} 开启 e{epoch} 时没有这次写入。"; leader, epoch),
            Rule::Establish,
        ),
        Need::History(Gone::NoDisk) => (
            phrase!(
                "A write lasts only on a disk, and no server’s disk has this one.",
                "写入只有落盘才能保留，而所有服务器的磁盘上都没有它。"
            ),
            Rule::Log,
        ),
        Need::History(Gone::Declared) => {
            let need = phrase!(
                "A restore gives up every write after the point that it goes back to.",
                "恢复备份会放弃恢复点之后的所有写入。"
            );
            return (need, None);
        }
        Need::History(gone) => {
            return (
                phrase!("The reason is that {why}.", "原因是{why}。"; why = gone.text()),
                None,
            );
        }
        Need::BestVote(None) => (
            phrase!(
                "The best vote of a quorum wins, and it needed to beat nobody.",
                "足够多的服务器比较选票，最优者当选，这次没有竞争对手。"
            ),
            Rule::Elect,
        ),
        Need::BestVote(Some(it)) => (
            phrase!("The best vote of a quorum wins, and {leader} beat {rival}: {why}{values}.", "足够多的服务器比较选票，最优者当选，{leader} 胜过 {rival}：{why}{values}。";
                leader = it.better.leader, rival = it.worse.leader, why = because(it.by, world), values = values(*it)),
            Rule::Prefer,
        ),
        Need::Anomaly(it) => return it.need(world),
    };
    (phrase, Some(rule))
}

fn quorum(
    (server, purpose): (ServerId, Purpose),
    (have, of): (&[ServerId], &Electorate),
    is_past: bool,
    world: &World,
) -> (Phrase, Rule) {
    let (what, rule) = match purpose {
        Purpose::Votes => (phrase!("the same vote", "投出相同的选票"), Rule::Elect),
        Purpose::Reports => (
            phrase!("a report (FOLLOWERINFO)", "报到（FOLLOWERINFO）"),
            Rule::Offer,
        ),
        Purpose::Promises => (
            phrase!("a promise for its epoch", "承诺接受它的 epoch"),
            Rule::Check,
        ),
        Purpose::Logs => (
            phrase!("an ACK for NEWLEADER", "对 NEWLEADER 回 ACK"),
            Rule::Establish,
        ),
        Purpose::Followers => (phrase!("support", "支持它"), Rule::Resign),
        Purpose::Acks(zxid) => (
            phrase!("an ACK for {zxid}", "对 {zxid} 回 ACK"; zxid = z(zxid)),
            Rule::Commit,
        ),
    };
    let from = of.phrase(world);
    let got = match have {
        [] => phrase!("none", "一台也没有"),
        [own] if *own == server => phrase!("only its own", "只有它自己"),
        _ => phrase!("it from {who}", "有 {who}"; who = servers(have, world)),
    };
    let (needs, has) = match is_past {
        true => (Text::new("needed", "需要"), Text::new("had", "当时")),
        false => (Text::new("needs", "需要"), Text::new("has", "目前")),
    };
    (
        phrase!("{server} {needs} {what} from {from}, and {has} {got}.", "{server} {needs}{from}{what}，{has}{got}。"; server, needs, what, from, has, got),
        rule,
    )
}

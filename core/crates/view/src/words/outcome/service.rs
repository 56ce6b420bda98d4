//! Says who leads an ensemble, or what it lacks.

use zablab_sim::world::{End, Host, World};
use zablab_store::phrase::Phrase;

use crate::facts::members::{machines, quorum};
use crate::facts::service::{Service, leads, runs};

impl Service {
    /// Says who leads or, if nobody does, what is missing.
    pub fn sentence(self, world: &World) -> Phrase {
        let (machines, list) = (machines::in_service(world), world.ensemble());
        let serves = |it: &&Host| runs(it) && it.process.as_ref().is_some_and(|it| it.serves());
        let (count, all) = (machines.clone().filter(serves).count(), machines.count());
        let needed = match quorum::disks_needed(world) {
            _ if quorum::goes_by_weight(world) => {
                phrase!(
                    "by groups and weights, that is no quorum",
                    "按分组和权重计算，不够法定人数"
                )
            }
            n if n == list.majority_size() => phrase!("a majority is {n}", "过半需要 {n} 台"; n),
            n => phrase!("a write needs {n}", "写入需要 {n} 台"; n),
        };
        let voters = match list.voters.len() {
            n if n == all => phrase!("{n} servers", "{n} 台服务器"; n),
            n => phrase!("{n} voters", "{n} 台有投票权的服务器"; n),
        };
        match self {
            Self::Led(only) if all == 1 => {
                phrase!("{only} serves on its own.", "{only} 独自提供服务。"; only)
            }
            Self::TooFew(0) if all == 1 => {
                phrase!("The only server does not run.", "唯一的服务器没有运行。")
            }
            Self::Led(leader) => phrase!(
                "{leader} leads, and {count} of {all} servers serve.",
                "{leader} 是 Leader，{all} 台中有 {count} 台在服务。"; leader, count, all
            ),
            Self::SplitBrain(one, other) => phrase!(
                "{one} and {other} both lead, and each commits on its own.",
                "{one} 和 {other} 都是 Leader，各自提交写入。"; one, other
            ),
            Self::Leaderless => phrase!(
                "Writes are taken by {count} of {all} servers, without a leader.",
                "{all} 台中有 {count} 台接受写入，不需要 Leader。"; count, all
            ),
            Self::TooFew(0) => phrase!(
                "None of {voters} runs; {needed}.", "{voters}都没有运行，{needed}。"; voters, needed
            ),
            Self::TooFew(1) => phrase!(
                "1 of {voters} runs; {needed}.", "{voters}中只有 1 台在运行，{needed}。"; voters, needed
            ),
            Self::TooFew(n) => phrase!(
                "{n} of {voters} run; {needed}.", "{voters}中只有 {n} 台在运行，{needed}。"; n, voters, needed
            ),
            Self::Partitioned(n) => phrase!(
                "The largest connected group has {n} of {voters}; {needed}.",
                "{voters}中，彼此连通的最多只有 {n} 台，{needed}。"; n, voters, needed
            ),
            Self::NoLeader
                if let Some(host) =
                    machines::in_service(world).find(|it| runs(it) && leads(it)) =>
            {
                phrase!(
                    "{id} has lost its majority, and the others have not agreed on a leader.",
                    "{id} 已失去过半支持，其他服务器还没有确立 Leader。"; id = host.id
                )
            }
            Self::NoLeader
                if machines::cuts(world)
                    .any(|it| matches!(it, (End::Server(_), End::Server(_)))) =>
            {
                phrase!(
                    "Enough servers run, but links are cut, and they have not agreed on a leader.",
                    "运行的服务器数量足够，但有链路中断，还没有确立 Leader。"
                )
            }
            Self::NoLeader => phrase!(
                "Enough servers run, but they have not agreed on a leader.",
                "运行的服务器数量足够，但还没有确立 Leader。"
            ),
        }
    }
}

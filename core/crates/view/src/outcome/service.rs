//! Whether an ensemble can commit a write, and what is missing if it cannot.

use zablab_sim::protocol::zab::state::{Phase, Role};
use zablab_sim::world::{End, Host, World};
use zablab_store::base::ServerId;
use zablab_store::phrase::Phrase;

use crate::members::{machines, quorum};

/// The state of the whole ensemble, as an outside observer knows it. The servers themselves may not have noticed it yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Service {
    /// This leader reaches enough followers to commit.
    Led(ServerId),
    /// Two leaders can each commit without the other.
    SplitBrain(ServerId, ServerId),
    /// The protocol has no leader, and some server runs.
    Leaderless,
    /// Only this many voters run.
    TooFew(usize),
    /// Enough voters run, but no server reaches more than this many, itself included.
    Partitioned(usize),
    /// Enough voters reach each other, but they have not established a leader.
    NoLeader,
}

impl Service {
    pub fn of(world: &World) -> Self {
        let running = || machines::in_service(world).filter(|it| runs(it));
        if !world.config().protocol.has_leader() {
            return running()
                .next()
                .map_or(Self::TooFew(0), |_| Self::Leaderless);
        }
        let mut leaders = running().filter(|it| can_commit(world, it));
        match (leaders.next(), leaders.next()) {
            (Some(one), Some(other)) => return Self::SplitBrain(one.id, other.id),
            (Some(leader), None) => return Self::Led(leader.id),
            (None, _) => {}
        }
        let voters = || running().filter(|it| world.ensemble().is_voter(it.id));
        let reach = |from: &Host| {
            let is_near = |to: &&Host| !world.is_cut(End::Server(from.id), End::Server(to.id));
            voters().filter(is_near).count()
        };
        let needed = quorum::disks_needed(world);
        match (voters().count(), voters().map(reach).max().unwrap_or(0)) {
            (count, _) if count < needed => Self::TooFew(count),
            (_, most) if most < needed => Self::Partitioned(most),
            _ => Self::NoLeader,
        }
    }

    pub const fn takes_writes(self) -> bool {
        matches!(self, Self::Led(_) | Self::SplitBrain(..) | Self::Leaderless)
    }

    /// Says who leads or, if nobody does, what is missing.
    pub fn sentence(self, world: &World) -> Phrase {
        let (machines, list) = (machines::in_service(world), world.ensemble());
        let serves = |it: &&Host| runs(it) && it.process.as_ref().is_some_and(|it| it.serves());
        let (count, all) = (machines.clone().filter(serves).count(), machines.count());
        let needed = match quorum::disks_needed(world) {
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

const fn runs(host: &Host) -> bool {
    host.process.is_some() && !host.paused
}

fn leads(host: &Host) -> bool {
    let status = host.process.as_ref().map(|it| it.status());
    status.is_some_and(|it| (it.role, it.phase) == (Role::Leading, Phase::Broadcast))
}

fn can_commit(world: &World, host: &Host) -> bool {
    leads(host) && {
        let followers = quorum::followers(world, host.id);
        let mut lists = quorum::distinct(quorum::lists_of(world, host.id));
        lists.all(|it| quorum::count_in(it, &followers) >= quorum::disks_needed_in(world, it))
    }
}

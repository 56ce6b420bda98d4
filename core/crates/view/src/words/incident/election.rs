//! The sentences that say why a vote or a candidate wins.

use zablab_sim::protocol::zab::election::{Criterion, Vote};
use zablab_sim::world::{End, World};
use zablab_store::base::Text;
use zablab_store::model::Zxid;
use zablab_store::phrase::{Phrase, ToPhrase};

use super::names;
use crate::facts::incidents::{Victory, VoteComparison};
use crate::words::caption::z;

/// `victory` is the first of `count` elections that the same server wins.
pub(super) fn sentence(victory: &Victory, count: usize, world: &World) -> Phrase {
    let leader = victory.leader;
    let absent = names(victory.absent.iter().copied().map(End::Server), world).text;
    let wins = match count {
        2.. => {
            phrase!("{leader} is elected {count} times", "{leader} 当选了 {count} 次"; leader, count)
        }
        _ if victory.absent.is_empty() => phrase!("{leader} is elected", "{leader} 当选"; leader),
        _ => phrase!(
            "{leader} is elected, with no vote from {absent}",
            "{leader} 当选，{absent}没有给它投票"; leader, absent
        ),
    };
    let weightless = names(victory.weightless.iter().copied().map(End::Server), world).text;
    let wins = match victory.weightless[..] {
        [] => wins,
        _ => phrase!(
            "With weight 0, {weightless} cannot lead. {wins}",
            "{weightless} 的权重为 0，不能当选。{wins}"; weightless, wins
        ),
    };
    let told = match victory.closest {
        Some(it) => phrase!(
            "{wins}. It beats {rival}: {why}{values}.", "{wins}。它胜过 {rival}：{why}{values}。";
            wins, rival = it.worse.leader, why = because(it.by, world), values = values(it)
        ),
        None if victory.is_only_voter => phrase!(
            "{leader} is the only voter, so it leads without a contest.",
            "{leader} 是唯一的投票服务器，所以直接担任 Leader。"; leader
        ),
        None => phrase!("{wins}. It needed to beat nobody.", "{wins}。这次没有竞争对手。"; wins),
    };
    // A reader expects the highest id to win, even if another server came closer.
    let rival = victory.closest.map(|it| it.worse.leader);
    let defeat = victory.defeat.filter(|it| Some(it.loser) != rival);
    match defeat.and_then(|it| it.reason()) {
        Some(reason) => phrase!("{told} {reason}", "{told}{reason}"; told, reason),
        None => told,
    }
}

pub(crate) fn values(VoteComparison { better, worse, by }: VoteComparison) -> Phrase {
    let value = |vote: Vote| match by {
        Criterion::Epoch if vote.peer_epoch.0 > 0 => {
            phrase!("e{it}", "e{it}"; it = vote.peer_epoch)
        }
        Criterion::Zxid if vote.zxid > Zxid::ZERO => z(vote.zxid).phrase(),
        _ => phrase!("none", "空"),
    };
    match by {
        Criterion::Id => Phrase::default(),
        _ => {
            phrase!(" ({a} against {b})", "（{a}，对方为{b}）"; a = value(better), b = value(worse))
        }
    }
}

/// Explains why a vote wins: the criteria that were equal, then the one that decided.
pub(crate) fn because(deciding: Criterion, world: &World) -> Text {
    let order = Criterion::order(world.config().switches);
    let equal = order
        .into_iter()
        .take_while(|it| *it != deciding)
        .map(|it| match it {
            Criterion::Epoch => text!("same epoch", "epoch 相同"),
            Criterion::Zxid => text!("same zxid", "zxid 相同"),
            Criterion::Id => text!("same id", "myid 相同"),
        });
    let higher = match deciding {
        Criterion::Epoch => text!("higher epoch", "epoch 更大"),
        Criterion::Zxid => text!("higher zxid", "zxid 更大"),
        Criterion::Id => text!("higher id", "myid 更大"),
    };
    Text::joined(equal.chain([higher]), ", ", "，")
}

//! The sentences for anomalies. A move and an answer to "Why?" share those that give the reason.

use zablab_sim::check::Property;
use zablab_sim::protocol::zab::election::Criterion;
use zablab_sim::world::World;
use zablab_store::base::{ServerId, Text};
use zablab_store::model::Zxid;
use zablab_store::phrase::{Phrase, ToPhrase};
use zablab_store::storage::backup::NotRestorable;

use super::caption::{breach, halt_parts, stopped, z};
use super::guarantee;
use super::incident::{listed, values};
use super::names::exactly;
use super::rules::Rule;
use crate::facts::why::anomalies::{
    Anomaly, BackupFailure, BackupFault, BackupTrouble, Defeat, DefeatReason, FailedRestore,
    LeaderClaim, RestoreFault, Rivalry, RivalryEnd,
};

pub(super) fn backup_question(name: &str, trouble: BackupTrouble) -> Phrase {
    let backup = Phrase::backup(name);
    match trouble {
        BackupTrouble::Stalled => phrase!(
            "Why have the backups “{name}” stalled?", "定期备份“{name}”为什么停了？"; name
        ),
        BackupTrouble::Stopped => {
            phrase!("Why has {backup} stopped?", "{backup}为什么停了？"; backup)
        }
        BackupTrouble::Broken => {
            phrase!("Why has {backup} failed?", "{backup}为什么失败了？"; backup)
        }
        BackupTrouble::FailedTrial => {
            phrase!("Why can {backup} not be restored?", "{backup}为什么无法恢复？"; backup)
        }
    }
}

pub(super) fn guarantee_question(property: Property) -> Phrase {
    match property {
        // All servers may agree with each other, and still not with what was committed.
        Property::S5 | Property::S15 => phrase!(
            "Why does a server have the wrong data?",
            "为什么有服务器的数据不对？"
        ),
        _ => phrase!(
            "Why is the guarantee “{it}” broken?", "“{it}”这项保证为什么被破坏了？";
            it = guarantee::name(property)
        ),
    }
}

impl Anomaly {
    /// The first sentence of an answer.
    pub(super) fn need(&self, world: &World) -> (Phrase, Option<Rule>) {
        match self {
            Self::Defeat(it) => (it.need(world), Some(Rule::Prefer)),
            Self::Rivalry(it) => (it.claims(), Some(Rule::Establish)),
            Self::Backup(it) => (it.need(), None),
            Self::Restore(it) => it.need(),
            Self::Breach(it) => (guarantee::sentence(it.property).phrase(), None),
        }
    }

    /// The second sentence, unless hindrances give it.
    pub(super) fn reason(&self, world: &World) -> Option<Phrase> {
        Some(match self {
            Self::Defeat(it) => return it.reason(),
            Self::Rivalry(it) => it.reason(),
            Self::Backup(it) => it.reason(),
            Self::Restore(it) => it.reason(),
            Self::Breach(it) => breach::what_phrase(&it.what, world),
        })
    }
}

const fn field(criterion: Criterion) -> &'static str {
    match criterion {
        Criterion::Epoch => "currentEpoch",
        _ => "zxid",
    }
}

impl Defeat {
    fn need(&self, world: &World) -> Phrase {
        let [first, second, _] = Criterion::order(world.config().switches).map(field);
        match self.reason {
            DefeatReason::Outvoted(_) => phrase!(
                "Votes are compared by {first}, then by {second}, and only then by id.",
                "选票先比 {first}，再比 {second}，最后才比 myid。"; first, second
            ),
            DefeatReason::Weightless => phrase!(
                "A server with weight 0 cannot lead.",
                "权重为 0 的服务器不能当选。"
            ),
            DefeatReason::NoCandidate => phrase!(
                "{loser} is no voter in its own member list, so it was no candidate.",
                "{loser} 在自己的成员列表里不是投票服务器，所以没有参选。"; loser = self.loser
            ),
            DefeatReason::Absent => phrase!(
                "{loser} would have beaten {winner}, but a quorum elects without waiting for it.",
                "{loser} 本可以胜过 {winner}，但票数够了就能选出 Leader，不必等它。";
                loser = self.loser, winner = self.winner
            ),
        }
    }

    pub(super) fn reason(&self) -> Option<Phrase> {
        let DefeatReason::Outvoted(compared) = self.reason else {
            return None;
        };
        Some(phrase!(
            "{loser} lost in spite of its higher id, because {winner} had the higher {field}{values}.",
            "{loser} 的 myid 虽然更大，却因 {winner} 的 {field} 更大而落选{values}。";
            loser = self.loser, winner = self.winner, field = field(compared.by),
            values = values(compared)
        ))
    }
}

impl LeaderClaim {
    fn clause(&self) -> Phrase {
        let (leader, epoch) = (self.leader, self.epoch);
        match self.followers[..] {
            [] => phrase!(
                "{leader} leads e{epoch} alone", "{leader} 是 e{epoch} 的 Leader，却已无人跟随";
                leader, epoch
            ),
            _ => phrase!(
                "{leader} leads e{epoch} with {who}", "{leader} 是 e{epoch} 的 Leader，有 {who} 跟随";
                leader, epoch, who = listed(self.followers.iter().map(ServerId::phrase).collect())
            ),
        }
    }
}

impl Rivalry {
    fn claims(&self) -> Phrase {
        phrase!(
            "{newer}, while {older}.", "{newer}；{older}。";
            newer = self.newer.clause(), older = self.older.clause()
        )
    }

    fn reason(&self) -> Phrase {
        let older = self.older.leader;
        match self.end {
            RivalryEnd::Timeout(limit) => phrase!(
                "{older} gives up once it counts too few followers, and a silent one counts for \
                 syncLimit ({limit}).",
                "{older} 清点出 Follower 不够时才会退位，而没有回应的 Follower 在 syncLimit（{limit}）内仍然算数。";
                older, limit = exactly(limit)
            ),
            RivalryEnd::Thaw => phrase!(
                "{older} is frozen, so it notices nothing and cannot step down.",
                "{older} 被冻结，什么也察觉不到，也就不会退位。"; older
            ),
            RivalryEnd::Never => phrase!(
                "By its own count {older} still has a quorum, so it does not give up.",
                "按 {older} 自己的算法，跟随它的服务器仍然足够，所以它不会退位。"; older
            ),
        }
    }

    pub(super) fn sentence(&self) -> Phrase {
        phrase!(
            "Now two servers claim to lead. {reason}", "现在有两台服务器自认是 Leader。{reason}";
            reason = self.reason()
        )
    }
}

/// How far a backup reaches.
fn reach(zxid: Zxid) -> Phrase {
    match zxid > Zxid::ZERO {
        true => phrase!("the writes up to {it}", "到 {it} 为止"; it = z(zxid)),
        false => phrase!("no write", "不含任何写入"),
    }
}

impl BackupFailure {
    fn need(&self) -> Phrase {
        let (source, reach) = (self.source, reach(self.zxid));
        let is_unfinished = matches!(&self.fault,
            BackupFault::FailedTrial(NotRestorable::Incomplete { backup, .. })
                if *backup == self.name);
        match self.trouble() {
            BackupTrouble::Stalled => phrase!(
                "Each must copy the new writes from {source} to the backup storage.",
                "每次备份都要把 {source} 上的新写入复制到备份存储。"; source
            ),
            BackupTrouble::FailedTrial if !is_unfinished => phrase!(
                "Its snapshot and its log must be complete and intact.",
                "备份的快照和日志必须齐全、完好。"
            ),
            _ => phrase!(
                "It needs a whole copy of the history of {source}, and so far holds {reach}.",
                "备份需要 {source} 完整连续的日志，已复制的部分{reach}。"; source, reach
            ),
        }
    }

    fn reason(&self) -> Phrase {
        let source = self.source;
        let why = match &self.fault {
            BackupFault::Stopped(why) => return stopped(why).phrase(),
            BackupFault::Broken(why) => return why.phrase(),
            BackupFault::FailedTrial(why) => return why.phrase(),
            BackupFault::VaultCut => phrase!("The storage was cut off", "备份存储连不上"),
            BackupFault::SourceOff => phrase!("{source} lost power", "{source} 已断电"; source),
            BackupFault::ParentDeleted(name) => phrase!(
                "The last one, {name}, was deleted", "上一份备份 {name} 已被删除";
                name = Phrase::backup_name(name)
            ),
            BackupFault::SourceBehind => phrase!(
                "{source} got no writes from the leader", "{source} 收不到 Leader 的写入"; source
            ),
        };
        match self.zxid > Zxid::ZERO {
            true => phrase!(
                "{why}, so these backups end at {zxid}.", "{why}，所以这些备份只到 {zxid} 为止。";
                why, zxid = z(self.zxid)
            ),
            false => phrase!("{why}.", "{why}。"; why),
        }
    }

    pub(super) fn sentence(&self) -> Phrase {
        phrase!(
            "The backups “{name}” stall. {reason}", "定期备份“{name}”停了：{reason}";
            name = self.name, reason = self.reason()
        )
    }
}

impl FailedRestore {
    fn need(&self) -> (Phrase, Option<Rule>) {
        let (server, backup, reach) = (self.server, Phrase::backup(&self.backup), reach(self.zxid));
        let (but, rule) = match self.fault {
            RestoreFault::Undone { .. } => (
                Text::new(
                    "a follower adopts its leader’s history",
                    "Follower 以 Leader 的历史为准",
                ),
                Some(Rule::Align),
            ),
            RestoreFault::Refused(_) => (
                Text::new(
                    "it starts only from files that it trusts",
                    "文件可信它才会启动",
                ),
                Some(Rule::Recover),
            ),
            RestoreFault::Running | RestoreFault::DiskFull => {
                let need = phrase!(
                    "To get {backup} ({reach}), every server must stay stopped and be able to write.",
                    "恢复{backup}（{reach}）期间，每台服务器都必须保持停机，而且磁盘可写。";
                    backup, reach
                );
                return (need, None);
            }
        };
        let need = phrase!(
            "{server} got {backup} ({reach}), but {but}.",
            "{server} 恢复了{backup}（{reach}），但{but}。"; server, backup, reach, but
        );
        (need, rule)
    }

    fn reason(&self) -> Phrase {
        let server = self.server;
        match &self.fault {
            RestoreFault::Running => {
                phrase!("{server} was started too early.", "{server} 启动得太早。"; server)
            }
            RestoreFault::DiskFull => {
                phrase!("The disk of {server} was full.", "{server} 的磁盘已满。"; server)
            }
            RestoreFault::Refused(why) => phrase!(
                "It refused them: {why}.", "它拒绝启动：{why}。"; why = halt_parts(server, why).1
            ),
            RestoreFault::Undone { leader, mode } => phrase!(
                "The leader {leader} has changed the restored data to its own, with a {mode}.",
                "Leader {leader} 通过 {mode} 把恢复出的数据改成了自己的数据。"; leader, mode = mode.word()
            ),
        }
    }

    /// The sentence before this one has already told a refusal or a cancellation.
    pub(super) fn sentence(&self) -> Phrase {
        let (server, backup) = (self.server, Phrase::backup(&self.backup));
        match self.fault {
            RestoreFault::Undone { .. } => phrase!(
                "The restore of {server} from {backup} is undone. {reason}",
                "{server} 从{backup}恢复的数据没能保留：{reason}";
                server, backup, reason = self.reason()
            ),
            RestoreFault::Refused(_) => phrase!(
                "So the restore of {server} from {backup} fails.",
                "{server} 从{backup}恢复失败。"; server, backup
            ),
            RestoreFault::Running | RestoreFault::DiskFull => self.reason(),
        }
    }
}

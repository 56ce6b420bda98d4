//! The one description of each [`Decision`], which captions, moves, the election strip, Details and the command line read.

use super::event::ballot;
use super::source::Citation;
use super::source::Paper::{Broadcast, Discovery, Oracle, Synchronization};
use super::{SubjectNames, members, z};
use crate::words::names::listed;
use zablab_sim::protocol::Decision;
use zablab_sim::protocol::decision::{LeaveReason, Purge};
use zablab_sim::protocol::zab::sync_plan::{NoDiskLog, SyncMode, SyncPlan, SyncReason};
use zablab_store::base::{ServerId, Text};
use zablab_store::model::Zxid;
use zablab_store::phrase::{Phrase, ToPhrase};
use zablab_store::storage::{FileName, snapshot};

/// Decides whether `zablab run` prints a decision without being asked.
pub(crate) enum DecisionKind {
    /// It is needed to understand the run.
    Reason,
    /// It is routine.
    Choice,
}

/// The servers that have made the same decision, and what a long sentence needs that the decision does not record.
#[derive(Default)]
pub(crate) struct Deciders {
    pub(crate) who: SubjectNames,
    /// The server that has decided, if there is only one.
    pub(crate) only: Option<ServerId>,
    /// Why the better of two votes is better.
    pub(crate) why: Option<Text>,
    pub(crate) candidate: Option<ServerId>,
    /// Whether a changed vote completes a quorum.
    pub(crate) is_enough: bool,
    /// The client whose session has expired.
    pub(crate) client: Option<Phrase>,
}

impl Deciders {
    fn each(&self) -> Phrase {
        self.who.pick("It", "Each")
    }
}

/// Turns each column of the table into a function. The matches are exhaustive, so a new decision needs a row.
macro_rules! decisions {
    (|$decision:ident, $s:ident, $quorum:ident, $all:ident| $(
        $name:ident $({ $($fields:tt)* })? => $kind:ident, $source:expr, $(role: $role:literal,)?
        short: $short:expr $(, long: $long:expr)?;
    )+) => {
        #[expect(unused_variables)]
        pub(crate) const fn kind($decision: &Decision) -> DecisionKind {
            match $decision { $(Decision::$name $({ $($fields)* })? => DecisionKind::$kind,)+ }
        }

        /// Where ZooKeeper's code and the paper make the decision.
        #[expect(unused_variables)]
        pub const fn source($decision: &Decision) -> Citation {
            match $decision { $(Decision::$name $({ $($fields)* })? => $source,)+ }
        }

        /// Whether a decision explains how a server reached its current role and state.
        #[expect(unused_variables)]
        pub const fn is_of_role($decision: &Decision) -> bool {
            match $decision { $(Decision::$name $({ $($fields)* })? => $($role ||)? false,)+ }
        }

        /// The sentence for one server's decision. `by_half` says that half of the voters are a quorum in this run.
        pub(crate) fn short($decision: &Decision, $s: ServerId, by_half: bool) -> Phrase {
            let $quorum = match by_half {
                true => phrase!("At least half of the ensemble", "至少一半"),
                false => phrase!("A majority", "过半"),
            };
            match $decision { $(Decision::$name $({ $($fields)* })? => $short,)+ }
        }

        /// The sentence that explains a decision of one or more servers, or `None` if the short one says it all.
        #[expect(unused_variables)]
        pub(crate) fn long($decision: &Decision, $all: &Deciders) -> Option<Phrase> {
            match $decision { $(Decision::$name $({ $($fields)* })? => decisions!(@optional $($long)?),)+ }
        }
    };
    (@optional) => { None };
    (@optional $long:expr) => { Some($long) };
}

decisions! { |decision, s, quorum, all|
    StartedRound { round, vote } => Choice, Citation::of_phase("FastLeaderElection.lookForLeader", Oracle),
        short: match vote.leader == ServerId(0) {
            true => phrase!(
                "{s} looks for a leader in round {round}. It has no vote.", "{s} 进入第 {round} 轮选举，它没有投票权。"; s, round
            ),
            false => phrase!(
                "{s} looks for a leader in round {round} and votes for {vote}.", "{s} 进入第 {round} 轮选举，投票给 {vote}。";
                s, round, vote = ballot(vote)
            ),
        },
        long: phrase!(
            "{who} for a leader. {each} votes for itself until it hears a better vote.",
            "{who} 开始寻找 Leader{each}，在收到更优的选票之前先投给自己。";
            who = all.who.with("looks", "look"), each = all.each()
        );
    AdoptedVote { from, vote } => Choice, Citation::of_phase("FastLeaderElection.totalOrderPredicate", Oracle),
        short: phrase!(
            "The vote of {from} is better, so {s} now votes for {vote}.", "{from} 的选票更优，{s} 改为投票给 {vote}。";
            from, s, vote = ballot(vote)
        ),
        long: phrase!(
            "{who} to {candidate}: {why}.{enough}", "{who} 改投 {candidate}：{why}。{enough}";
            who = all.who.with("changes its vote", "change their votes"), candidate = vote.leader, why = all.why.as_ref()?,
            enough = match all.is_enough {
                true => phrase!(" That makes enough votes.", "票数已经足够。"),
                false => Phrase::default(),
            }
        );
    KeptVote { from, vote } => Choice, Citation::of_phase("FastLeaderElection.totalOrderPredicate", Oracle),
        short: phrase!(
            "{from} votes for {vote}. That is not better, so {s} keeps its vote.", "{from} 投票给 {vote}，并不更优，{s} 保持原票。";
            from, vote = ballot(vote), s
        ),
        long: match &all.why {
            Some(why) => phrase!(
                "{from} sent a vote for {leader}, but {s} keeps its own: {why}.", "{from} 发来投给 {leader} 的票，{s} 保持原票：{why}。";
                from, leader = vote.leader, s = all.who.text, why
            ),
            None => phrase!(
                "{who}, because no vote that has come is better.", "没有收到更优的选票，所以 {who} 保持原票。";
                who = all.who.with("keeps its vote", "keep their votes")
            ),
        };
    JoinedRound { from, round } => Choice, Citation::of_phase("FastLeaderElection.lookForLeader", Oracle),
        short: phrase!(
            "{from} is already in round {round}, so {s} joins that round.", "{from} 已在第 {round} 轮，{s} 加入这一轮。"; from, round, s
        ),
        long: phrase!(
            "{s} joins round {round}, and changes its vote to {candidate}: {why}.",
            "{s} 加入第 {round} 轮，改投 {candidate}：{why}。";
            s = all.who.text, round, candidate = all.candidate?, why = all.why.as_ref()?
        );
    IgnoredOldRound { from, round } => Choice, Citation::of_phase("FastLeaderElection.lookForLeader", Oracle),
        short: phrase!(
            "{s} ignores the vote of {from}, because round {round} is over.", "{s} 忽略 {from} 的选票，因为第 {round} 轮已结束。"; s, from, round
        );
    QuorumOfVotes { vote } => Choice, Citation::of_phase("FastLeaderElection.lookForLeader", Oracle),
        short: phrase!(
            "{quorum} votes for {leader}. {s} waits a little for a better vote.", "{quorum}的选票投给 {leader}，{s} 稍等，看有没有更优的选票。";
            quorum, leader = vote.leader, s
        ),
        long: phrase!(
            "{who} enough votes for {candidate}. {each} waits a moment, because a better vote may be on its way.",
            "{who} 看到{candidate}的票数已经足够{each}，但还要稍等，因为可能有更优的选票在路上。";
            who = all.who.with("counts", "count"), each = all.each(),
            candidate = match all.only == Some(vote.leader) {
                true => phrase!("itself", "自己"),
                false => vote.leader.phrase(),
            }
        );
    BetterVoteCame { from } => Choice, Citation::of_phase("FastLeaderElection.lookForLeader", Oracle),
        short: phrase!(
            "{from} has sent a better vote, so {s} continues the election.", "{from} 发来更优的选票，{s} 继续选举。"; from, s
        );
    Elected { leader, round } => Reason, Citation::of_phase("FastLeaderElection.lookForLeader", Oracle), role: true,
        short: match *leader == s {
            true => phrase!("{s} is elected in round {round}.", "{s} 在第 {round} 轮当选。"; s, round),
            false => phrase!(
                "The election is over for {s}: it follows {leader}.", "{s} 的选举结束，它跟随 {leader}。"; s, leader
            ),
        },
        long: phrase!(
            "No better vote has come, so the election is over for {actors}: {leader} is to lead.",
            "没有更优的选票，所以 {actors} 的选举结束，由 {leader} 担任 Leader。";
            actors = all.who.text, leader
        );
    JoinedEstablished { leader, .. } => Reason, Citation::of_phase("FastLeaderElection.receivedFollowingNotification", Oracle), role: true,
        short: phrase!(
            "{s} has heard from enough servers that {leader} leads, so it tries to join.",
            "{s} 从足够多的服务器那里听说 {leader} 是 Leader，于是尝试加入。"; leader, s
        );
    RepeatedVote => Choice, Citation::of_phase("FastLeaderElection.sendNotifications", Oracle),
        short: phrase!("{s} has no answer and sends its vote again.", "{s} 没有收到回应，重发选票。"; s);
    TooFewVotes { leader, votes, voters } => Reason, Citation::of_phase("FastLeaderElection.sendNotifications", Oracle),
        short: match *leader == s {
            true => phrase!(
                "{s} counts {votes} of {voters} votes for {s}. That is too few, so it keeps asking.",
                "{s} 只得到 {voters} 票中的 {votes} 票，不足以当选，于是继续询问。";
                s, votes, voters
            ),
            false => phrase!(
                "{s} counts {votes} of {voters} votes for {leader}. That is too few, so it keeps asking.",
                "{s} 看到 {leader} 只得到 {voters} 票中的 {votes} 票，还不够，于是继续询问。";
                s, votes, voters, leader
            ),
        };
    NamedOldLeader { to, leader } => Choice, Citation::code("FastLeaderElection.WorkerReceiver"),
        short: phrase!(
            "{s} is still finishing its writes. It tells {to} that {leader} leads, and forgets the vote.",
            "{s} 还在完成自己的写入，它回答 {to}：Leader 是 {leader}，并丢弃这张选票。";
            s, to, leader
        );
    ProposedEpoch { epoch } => Reason, Citation::of_phase("Leader.getEpochToPropose", Discovery),
        short: phrase!(
            "{quorum} has reported to {s}, so it proposes a new epoch: e{epoch}.", "{quorum}的服务器已向 {s} 报到，它提出新 epoch e{epoch}。"; quorum, s, epoch
        );
    AcceptedEpoch { epoch } => Choice, Citation::of_phase("Learner.registerWithLeader", Discovery), role: true,
        short: phrase!(
            "{s} accepts e{epoch} and writes the file acceptedEpoch.", "{s} 接受 e{epoch}，写入 acceptedEpoch 文件。"; s, epoch
        );
    AcceptedEpochAgain { epoch } => Reason, Citation::of_phase("Learner.registerWithLeader", Discovery),
        short: phrase!(
            "{s} has accepted e{epoch} before, so it makes no new promise, and only says where its \
             log ends.",
            "{s} 以前接受过 e{epoch}，所以不再重新承诺，只告知自己的日志写到了哪里。"; s, epoch
        );
    RefusedEpoch { offered, accepted } => Reason, Citation::of_phase("Learner.registerWithLeader", Discovery), role: true,
        short: phrase!(
            "{s} refuses e{offered}, because it has already accepted e{accepted}.", "{s} 拒绝 e{offered}，因为它已接受 e{accepted}。"; s, offered, accepted
        );
    FollowerAhead { follower, epoch, zxid } => Reason, Citation::of_phase("Leader.waitForEpochAck", Discovery), role: true,
        short: phrase!(
            "{follower} is newer, with currentEpoch e{epoch} and zxid {zxid}, so {s} turns it away.",
            "{follower} 比 {s} 新（currentEpoch e{epoch}，zxid {zxid}），所以被拒绝。";
            follower, epoch, zxid = z(*zxid), s
        );
    EpochAgreed { epoch } => Reason, Citation::of_phase("Leader.waitForEpochAck", Discovery), role: true,
        short: phrase!(
            "{quorum} has accepted e{epoch}. Next, the logs are made equal.", "{quorum}的服务器已接受 e{epoch}，接下来对齐日志。"; quorum, epoch
        );
    PlannedSync { learner, peer, plan } => Reason, Citation::of_phase("LearnerHandler.syncFollower", Synchronization), role: true,
        short: planned(s, *learner, *peer, plan);
    Truncated { to } => Reason, Citation::of_phase("Learner.syncWithLeader", Synchronization), role: true,
        short: phrase!("{s} cuts its log back to {zxid}.", "{s} 把事务日志截断到 {zxid}。"; s, zxid = z(*to));
    NeedsSnap => Reason, Citation::OURS, role: true,
        short: phrase!(
            "After the cut, {s} could not rebuild its tree from its files, so it asks for a \
             full copy.",
            "截断后 {s} 无法用剩下的文件重建数据树，所以它请求全量同步。"; s
        );
    LoadedSnap { zxid } => Reason, Citation::of_phase("Learner.syncWithLeader", Synchronization), role: true,
        short: phrase!(
            "{s} has taken over the whole data tree as of {zxid}.", "{s} 已接收截至 {zxid} 的整棵数据树。"; s, zxid = z(*zxid)
        );
    AckedNewLeader { epoch } => Choice, Citation::of_phase("Learner.syncWithLeader", Synchronization), role: true,
        short: phrase!(
            "{s} joins e{epoch} and sends its ACK for NEWLEADER.", "{s} 加入 e{epoch}，对 NEWLEADER 回复 ACK。"; s, epoch
        );
    Established { epoch, history } => Reason, Citation::of_phase("Leader.waitForNewLeaderAck", Synchronization), role: true,
        short: match history.counter() == 0 {
            true => phrase!(
                "{quorum} now has the log of the leader, and e{epoch} begins.", "{quorum}的服务器已有 Leader 的日志，epoch e{epoch} 开始。"; quorum, epoch
            ),
            false => phrase!(
                "{quorum} now has the log of the leader. e{epoch} begins, and everything up to {zxid} is committed.",
                "{quorum}的服务器已有 Leader 的日志，epoch e{epoch} 开始，{zxid} 及之前的写入全部提交。";
                quorum, epoch, zxid = z(*history)
            ),
        };
    Serving => Choice, Citation::of_phase("Learner.syncWithLeader", Synchronization), role: true,
        short: phrase!("{s} is up to date and serves clients.", "{s} 已同步，开始服务客户端。"; s);
    QuorumOfAcks { zxid, acks } => Reason, Citation::of_phase("Leader.tryToCommit", Broadcast),
        short: phrase!(
            "With {acks}, {zxid} has enough ACKs.", "{acks} 已对 {zxid} 回复 ACK，数量足够。";
            acks = listed(acks.iter().map(ToPhrase::phrase).collect()), zxid = z(*zxid)
        );
    LateAck { from, zxid } => Choice, Citation::of_phase("Leader.processAck", Broadcast),
        short: phrase!(
            "The ACK of {from} for {zxid} arrives after the commit.", "收到 {from} 对 {zxid} 的 ACK 时，{zxid} 已经提交。"; from, zxid = z(*zxid)
        );
    FailedRequest { zxid, error } => Reason, Citation::code("PrepRequestProcessor.pRequest"),
        short: phrase!(
            "The request fails with {error}. It still gets a number, {zxid}.", "请求失败（{error}），但仍占用编号 {zxid}。"; error, zxid = z(*zxid)
        );
    ForwardedWrite { .. } => Choice, Citation::code("FollowerRequestProcessor.run"),
        short: phrase!("{s} forwards the write to its leader.", "{s} 把写入转发给 Leader。"; s);
    GroupCommit { records } => Choice, Citation::code("SyncRequestProcessor.flush"),
        short: phrase!(
            "{records} records share one fsync on {s}.", "{s} 的 {records} 条记录共用一次 fsync。"; records, s
        );
    CounterUsedUp => Reason, Citation::of_phase("Leader.propose", Broadcast),
        short: phrase!(
            "{s} has used up the zxids of its epoch, so a new epoch is needed.", "{s} 用完了本 epoch 的 zxid，需要新 epoch。"; s
        );
    NotedMembers { members } => Reason, Citation::code("QuorumPeer.setLastSeenQuorumVerifier"),
        short: members::noted(s, members);
    DroppedMembers { members } => Reason, Citation::code("QuorumPeer.setLastSeenQuorumVerifier"),
        short: phrase!(
            "The leader does not know the proposed member list {list}, so {s} forgets it.", "Leader 不知道待定的成员列表 {list}，{s} 把它丢弃。";
            list = members::member_list(&members.ensemble), s
        );
    ActivatedMembers { members, from_vote } => Reason, Citation::code("QuorumPeer.processReconfig"),
        short: members::activated(s, members, *from_vote);
    NamedSuccessor { successor } => Reason, Citation::code("Leader.getDesignatedLeader"),
        short: phrase!(
            "{s} names {successor} as the next leader, and commits nothing more.", "{s} 指定 {successor} 接任 Leader，自己不再提交。"; s, successor
        );
    SkippedElection { leader } => Reason, Citation::code("QuorumPeer.updateServerState"),
        short: match *leader == s {
            true => phrase!(
                "{s} was named as the next leader, and takes over without an election.", "{s} 被指定接任 Leader，不经选举直接上任。"; s
            ),
            false => phrase!(
                "{s} joins {leader} without an election.", "{s} 不经选举，直接连接 {leader}。"; s, leader
            ),
        },
        long: match all.who.text == leader.phrase() {
            true => short(decision, *leader, false),
            false => phrase!(
                "The change has named {next} as leader, so {who} no election.",
                "变更已经指定 {next} 担任 Leader，所以 {who} 不必选举。";
                next = leader, who = all.who.with("needs", "need")
            ),
        };
    LearnerHasNewerMembers { learner, version } => Reason, Citation::code("LearnerHandler.run"),
        short: phrase!(
            "{s} turns {learner} away: it has a newer member list, version {version}.", "{s} 拒绝 {learner}：它的成员列表更新，版本为 {version}。";
            s, learner, version = z(*version)
        );
    ServesReadOnly => Reason, Citation::code("QuorumPeer.run"),
        short: phrase!(
            "{s} has found no leader, and now serves reads from its own tree.", "{s} 找不到 Leader，进入只读模式，用自己的数据树回答读请求。"; s
        );
    RefusedReadOnly { why, .. } => Reason, Citation::code("ReadOnlyZooKeeperServer.validateSession"),
        short: members::refused_read_only(s, *why);
    WentLooking { why } => Reason, source_of_leaving(*why), role: true,
        short: went_looking(s, *why),
        long: match why {
            LeaveReason::Silence => phrase!(
                "{who} heard nothing from the leader for too long. {each} votes for itself.",
                "{who} 太久没有收到 Leader 的消息{each}，于是发起选举，先投给自己。";
                who = all.who.with("has", "have"), each = all.each()
            ),
            _ => phrase!(
                "{who} lost the connection to the leader. {each} votes for itself.",
                "{who} 与 Leader 的连接断开{each}，于是发起选举，先投给自己。";
                who = all.who.with("has", "have"), each = all.each()
            ),
        };
    DroppedLearner { learner, why } => Reason, Citation::code("LearnerHandler.run"), role: true,
        short: match why {
            LeaveReason::ConnectionLost => phrase!(
                "{s} drops {learner}: the connection broke.", "连接已断，{s} 不再等待 {learner}。"; s, learner
            ),
            _ => phrase!("{s} drops {learner}: {why}.", "{s} 断开与 {learner} 的连接：{why}。"; s, learner, why = because(*why)),
        };
    RefusedStaleServer { seen, have } => Reason, Citation::code("ZooKeeperServer.processConnectRequest"),
        short: phrase!(
            "{s} refuses the client: the client has seen {seen}, but {s} has only {have}.", "{s} 拒绝客户端：客户端见过 {seen}，{s} 只到 {have}。";
            s, seen = z(*seen), have = z(*have)
        );
    LocalSession { session, change } => Reason, Citation::code("UpgradeableSessionTracker"),
        short: members::local_session(s, *session, *change);
    ExpiredSession { session } => Reason, Citation::code("SessionTrackerImpl.run"),
        short: phrase!(
            "{s} ends session {session}. That is a write too.",
            "{s} 判定会话 {session} 过期，这也是一次写入。"; s, session
        ),
        long: phrase!(
            "{leader} ends the session of {client}. That is a write too.",
            "{leader} 判定{client}的会话过期。这也是一次写入。";
            leader = all.who.text, client = all.client.as_ref()?
        );
    SessionRevalidated { session, valid: true } => Choice, Citation::code("Leader.revalidateSession"),
        short: phrase!("Session {session} is alive at {s}.", "会话 {session} 在 {s} 上有效。"; session, s);
    SessionRevalidated { session, .. } => Reason, Citation::code("Leader.revalidateSession"),
        short: phrase!("{s} answers that session {session} is over.", "{s} 响应：会话 {session} 已结束。"; s, session);
    Recovered { snapshot, replayed, zxid, stops } => Reason, Citation::code("FileTxnSnapLog.restore"), role: true,
        short: {
            let from = snapshot.map_or_else(
                || phrase!("finds no snapshot", "没有快照"),
                |at| phrase!("loads {file}", "加载 {file}"; file = format!("snapshot.{at:x}")),
            );
            let stops = match stops {
                0 | 1 => Phrase::default(),
                _ => phrase!(
                    ", past places where a log ended early",
                    "，途中有日志提前结束"
                ),
            };
            let replayed = match replayed {
                1 => phrase!("1 transaction", " 1 条事务"),
                n => phrase!("{n} transactions", " {n} 条事务"; n),
            };
            phrase!(
                "{s} {from} and replays {replayed}, up to {zxid}{stops}.", "{s} {from}，重放{replayed}，直到 {zxid}{stops}。";
                s, from, replayed, zxid = z(*zxid), stops
            )
        },
        long: phrase!(
            "{who} from disk: {first}, then {then}. The data reaches {zxid}.",
            "{who} 从磁盘恢复：{first}，{then}。数据到 {zxid} 为止。";
            who = all.who.with("recovers", "recover"), zxid = z(*zxid),
            first = match snapshot {
                Some(it) => phrase!("first {file}", "先加载 {file}"; file = snapshot::file_name(*it)),
                None => phrase!("no snapshot", "没有快照"),
            },
            then = match replayed {
                0 => phrase!("nothing to replay", "没有需要重放的记录"),
                1 => phrase!("one record of the log", "再重放 1 条日志记录"),
                n => phrase!("{n} records of the log", "再重放 {n} 条日志记录"; n),
            }
        );
    FreshDisk { trusted: true } => Reason, Citation::code("FileTxnSnapLog.restore"), role: true,
        short: phrase!(
            "The disk of {s} is empty, so it starts as a new server.",
            "{s} 的磁盘为空，所以它作为新服务器启动。"; s
        );
    FreshDisk { .. } => Reason, Citation::code("FileTxnSnapLog.restore"), role: true,
        short: phrase!(
            "The disk of {s} is empty. It may follow, but its vote does not count.", "{s} 的磁盘为空。它可以跟随，但选票不计数。"; s
        );
    SnapshotBegun { zxid, walk: true } => Reason, Citation::code("ZooKeeperServer.takeSnapshot"),
        short: phrase!(
            "{s} starts {file} while writes continue.", "{s} 开始生成 {file}，同时继续处理写入。"; s, file = format!("snapshot.{zxid:x}")
        );
    SnapshotBegun { zxid, .. } => Reason, Citation::code("ZooKeeperServer.takeSnapshot"),
        short: phrase!(
            "{s} writes {file} in one go.", "{s} 一次写完 {file}。"; s, file = format!("snapshot.{zxid:x}")
        );
    SnapshotDone { zxid, fuzzy_to } => Reason, Citation::code("ZooKeeperServer.takeSnapshot"), role: true,
        short: match zxid == fuzzy_to {
            true => phrase!("{file} of {s} is complete.", "{s} 的 {file} 已完成。"; file = format!("snapshot.{zxid:x}"), s),
            false => phrase!(
                "{file} of {s} is complete. It may have some of the writes after {from}, up to {to} (fuzzy).",
                "{s} 的 {file} 已完成，其中可能含有 {from} 之后、直到 {to} 的部分写入（模糊快照）。";
                file = format!("snapshot.{zxid:x}"), s, from = z(*zxid), to = z(*fuzzy_to)
            ),
        };
    TooBusyToSnap => Choice, Citation::code("SyncRequestProcessor.run"),
        short: phrase!(
            "{s} takes no snapshot now: it is still writing one, or its data is being replaced.", "{s} 此刻不生成快照：上一份还没写完，或者它的数据正在被替换。"; s
        );
    Purged { purge } => Reason, Citation::code("PurgeTxnLog.purge"),
        short: purged(s, purge);
    DiskRefused => Reason, Citation::code("SyncRequestProcessor.run"), role: true,
        short: phrase!("{s} cannot go on without that write.", "写不进去，{s} 无法继续。"; s);
    Restored { zxid, durable: false, .. } => Reason, Citation::code("ZooKeeperServer.restoreFromSnapshot"), role: true,
        short: phrase!(
            "{s} loads the restored tree of {zxid} into memory. Its disk and its counter do not change.",
            "{s} 把 {zxid} 时的数据树恢复到内存，但没有写盘，计数器也没有前移。";
            s, zxid = z(*zxid)
        );
    Restored { zxid, at, .. } => Reason, Citation::OURS, role: true,
        short: phrase!(
            "{s} loads the restored tree of {zxid}, and first writes it to {file}.", "{s} 恢复 {zxid} 时的数据树，先把它写成 {file}。";
            s, zxid = z(*zxid), file = format!("snapshot.{at:x}")
        );
}

fn purged(s: ServerId, purge: &Purge) -> Phrase {
    let kept = files(&purge.kept_snapshots, &purge.kept_logs);
    let deleted = files(&purge.deleted_snapshots, &purge.deleted_logs);
    let (n, has) = (purge.retain, purge.kept_snapshots.len());
    let deletes = match purge.deleted_snapshots.len() + purge.deleted_logs.len() {
        0 => phrase!("{s} deletes nothing", "{s} 没有删除任何文件"; s),
        _ => phrase!("{s} deletes {deleted}", "{s} 删除 {deleted}"; s, deleted),
    };
    match has {
        0 => phrase!(
            "{deletes}, because no snapshot is complete on its disk.",
            "{deletes}，因为它的磁盘上还没有完整的快照。"; deletes
        ),
        _ if has < n => phrase!(
            "{deletes}. A purge keeps up to {n} complete snapshots with their logs: {kept}.",
            "{deletes}。清理最多保留 {n} 份完整的快照和它们需要的日志：{kept}。"; deletes, n, kept
        ),
        _ => phrase!(
            "{deletes}. The newest {n} complete snapshots and their logs stay: {kept}.",
            "{deletes}。保留最新的 {n} 份完整快照和它们需要的日志：{kept}。"; deletes, n, kept
        ),
    }
}

/// Names the files. More than two of a kind become a range.
fn files(snapshots: &[FileName], logs: &[FileName]) -> Phrase {
    let mut all = Vec::new();
    for kind in [snapshots, logs] {
        match kind {
            [first, _, .., last] => {
                all.push(phrase!("{first} to {last}", "{first} 至 {last}"; first, last));
            }
            _ => all.extend(kind.iter().map(ToPhrase::phrase)),
        }
    }
    listed(all)
}

fn planned(s: ServerId, learner: ServerId, last: Zxid, plan: &SyncPlan) -> Phrase {
    let peer = z(last);
    let SyncPlan {
        mode,
        count,
        reason,
        ..
    } = plan;
    match (mode, count) {
        (SyncMode::Diff, 0) => phrase!(
            "{s} has nothing newer than {learner}, so it sends an empty DIFF.", "{s} 没有比 {learner} 更新的写入，发送空的 DIFF。"; s, learner
        ),
        (SyncMode::Diff, 1) => phrase!(
            "{s} has one newer write for {learner} and sends it (DIFF).", "{s} 有 1 个较新的写入，补发给 {learner}（DIFF）。"; s, learner
        ),
        (SyncMode::Diff, n) => phrase!(
            "{s} has {n} newer writes for {learner} and sends them (DIFF).", "{s} 有 {n} 个较新的写入，补发给 {learner}（DIFF）。"; s, n, learner
        ),
        // The decision does not say whether the leader has the write as an open proposal.
        (SyncMode::Trunc, _) => {
            let surplus = phrase!(
                "{learner} has {peer}, which {s} has not committed",
                "{learner} 多出 {s} 没有提交的 {peer}"; learner, peer, s
            );
            truncation(&surplus, plan)
        }
        (SyncMode::Snap, _) => match reason {
            SyncReason::OtherEpoch { .. } => phrase!(
                "The log of {learner} took another course in an older epoch, so it gets a full copy (SNAP).",
                "{learner} 的日志在旧 epoch 走了另一条路，需要全量同步（SNAP）。"; learner
            ),
            SyncReason::Nothing => phrase!(
                "{learner} reports nothing to continue from, so it gets a full copy (SNAP).",
                "{learner} 报告没有可接续的日志，需要全量同步（SNAP）。"; learner
            ),
            SyncReason::TooOld { disk, .. } => phrase!(
                "{why}, so {learner} gets a full copy (SNAP).",
                "{why}，所以 {learner} 需要全量同步（SNAP）。";
                why = no_disk_log(s, last, *disk), learner
            ),
            // The only other reason for a SNAP is `UnknownEpoch`.
            _ => phrase!(
                "{learner} reports {peer}, which is no write but the start of an epoch. {s} cannot \
                 compare that, and sends a full copy (SNAP).",
                "{learner} 报告的 {peer} 不是写入，只是 epoch 的起点。{s} 无从比较，于是全量同步（SNAP）。";
                learner, peer, s
            ),
        },
    }
}

/// Why a leader does not send a DIFF from its log on disk to a learner whose last zxid is `peer`.
pub(crate) fn no_disk_log(s: ServerId, peer: Zxid, why: NoDiskLog) -> Phrase {
    let (is_no_write, peer) = (peer.is_epoch_start(), z(peer));
    match why {
        _ if is_no_write => phrase!(
            "A DIFF from disk must continue from a write",
            "从磁盘补发的 DIFF 必须接在某次写入之后"
        ),
        NoDiskLog::TooLong => phrase!(
            "The missing logs exceed a third of the snapshot",
            "要补的日志超过快照大小的三分之一"
        ),
        NoDiskLog::BeginsLater => {
            phrase!("The log of {s} has no record {peer}", "{s} 的日志里没有 {peer}"; s, peer)
        }
        NoDiskLog::MayHaveGap => phrase!(
            "{s} trusts no log from before its loaded snapshot",
            "{s} 加载过更新的快照，不再信任快照之前的日志"; s
        ),
        NoDiskLog::Broken => phrase!(
            "The log of {s} cannot continue from {peer}", "{s} 的日志接不上 {peer}"; s, peer
        ),
    }
}

/// The sentence for a TRUNC, after a clause on what the follower has too much.
pub(crate) fn truncation(surplus: &Phrase, plan: &SyncPlan) -> Phrase {
    let then = match plan.count {
        0 => Phrase::default(),
        1 => phrase!(", then one write is sent", "，再补发 1 条事务"),
        n => phrase!(", then {n} writes are sent", "，再补发 {n} 条事务"; n),
    };
    phrase!(
        "{surplus}. It must cut its log back to {zxid} (TRUNC){then}.",
        "{surplus}，要把事务日志截断到 {zxid}（TRUNC）{then}。";
        surplus, zxid = z(plan.zxid), then
    )
}

fn went_looking(s: ServerId, why: LeaveReason) -> Phrase {
    match why {
        LeaveReason::ConnectionLost => {
            phrase!("{s} has lost its leader and looks for another one.", "{s} 失去了 Leader，重新选举。"; s)
        }
        LeaveReason::Silence => phrase!(
            "{s} has received nothing for too long and looks for a leader.", "{s} 太久没有收到消息，进入选举。"; s
        ),
        LeaveReason::LeaderUnreachable => {
            phrase!("{s} cannot reach the leader and looks again.", "{s} 连不上 Leader，重新选举。"; s)
        }
        LeaveReason::NoQuorum => phrase!(
            "{s} is no longer followed by a majority and steps down.", "不再有过半的服务器跟随 {s}，它退位。"; s
        ),
        LeaveReason::Reconfigured => phrase!(
            "{s} gives up its role, as the new member list requires.", "按照新的成员列表，{s} 放弃原来的角色。"; s
        ),
        _ => {
            phrase!("{s} leaves and looks for a leader: {why}.", "{s} 离开并重新选举：{why}。"; s, why = because(why))
        }
    }
}

fn because(why: LeaveReason) -> Phrase {
    match why {
        LeaveReason::ConnectionLost => phrase!("the connection broke", "连接断开"),
        LeaveReason::Silence => phrase!(
            "nothing has come from it for too long",
            "太久没有收到它的消息"
        ),
        LeaveReason::LeaderUnreachable => phrase!("the leader cannot be reached", "连不上 Leader"),
        LeaveReason::NoQuorum => {
            phrase!("no majority followed in time", "没有过半的服务器按时跟随")
        }
        LeaveReason::InitLimit => phrase!("initLimit is over", "initLimit 已到"),
        LeaveReason::HigherPromise => phrase!(
            "another server has accepted a higher epoch",
            "有服务器接受了更高的 epoch"
        ),
        LeaveReason::OldEpoch => phrase!("the offered epoch is too old", "对方的 epoch 太旧"),
        LeaveReason::CounterUsedUp => {
            phrase!(
                "the zxids of the epoch are used up",
                "本 epoch 的 zxid 用完"
            )
        }
        LeaveReason::DiskError => phrase!("the disk refused a write", "磁盘拒绝写入"),
        LeaveReason::UnknownCommit => phrase!(
            "it no longer knew the proposal that was committed (ZOOKEEPER-4394)",
            "它已不记得被提交的那条提案（ZOOKEEPER-4394）"
        ),
        LeaveReason::GapInDiff => phrase!(
            "the history that it was sent skips a write (ZOOKEEPER-4925)",
            "收到的历史漏掉了一条事务（ZOOKEEPER-4925）"
        ),
        LeaveReason::NeedsTree => {
            phrase!("it needs a full copy of the data tree", "它需要整棵数据树")
        }
        LeaveReason::Reconfigured => phrase!("the member list has changed", "成员列表已变更"),
        LeaveReason::SlowAck => phrase!("its ACK has not come in time", "没有按时收到它的 ACK"),
        LeaveReason::Restored => phrase!(
            "it writes a restored data tree to disk",
            "它要把恢复的数据树落盘"
        ),
    }
}

const fn source_of_leaving(why: LeaveReason) -> Citation {
    Citation::code(match why {
        LeaveReason::HigherPromise | LeaveReason::NeedsTree | LeaveReason::Restored => {
            return Citation::OURS;
        }
        LeaveReason::NoQuorum | LeaveReason::InitLimit | LeaveReason::CounterUsedUp => {
            "Leader.lead"
        }
        LeaveReason::ConnectionLost
        | LeaveReason::Silence
        | LeaveReason::LeaderUnreachable
        | LeaveReason::OldEpoch
        | LeaveReason::UnknownCommit => "Follower.followLeader",
        LeaveReason::GapInDiff => "Learner.enforceContinuousProposal",
        LeaveReason::Reconfigured => "QuorumPeer.processReconfig",
        LeaveReason::SlowAck => "LearnerHandler.ping",
        LeaveReason::DiskError => "SyncRequestProcessor.run",
    })
}

//! The line of a move: what happens and why.

use std::sync::Arc;

use super::subject::{Subject, decisions};
use crate::caption::{self, z};
use crate::{Text, wire};
use zablab_sim::protocol::decision::LeaveReason;
use zablab_sim::protocol::zab::Packet;
use zablab_sim::protocol::zab::election::Criterion;
use zablab_sim::protocol::{ClientPacket, Decision};
use zablab_sim::world::{Cause, End, Payload, Step, World};
use zablab_store::base::Order;
use zablab_store::model::{Epoch, Request, Zxid};

/// So many servers are named; more are counted.
const NAMED_MAX: usize = 3;

/// What the like steps of a move come to.
#[derive(Clone, Debug, Default)]
pub(super) struct Facts {
    steps: usize,
    /// The first step, for a line that is about one event after all.
    first: Option<Step>,
    actors: Vec<End>,
    senders: Vec<End>,
    /// The lowest and the highest zxid that the messages are about.
    zxids: Option<(Zxid, Zxid)>,
    /// The last request that arrived, from a client or forwarded.
    request: Option<Arc<Request>>,
    /// What the last proposal does, such as `create /p`.
    proposed: String,
    /// The writes that a leader commits, and the ACKs that it had for the last.
    committed: Option<(Zxid, Zxid, usize)>,
    established: Option<Epoch>,
}

impl Facts {
    pub(super) fn add(&mut self, step: &Step) {
        self.steps += 1;
        self.first.get_or_insert_with(|| step.clone());
        note(&mut self.actors, step.actor.end());
        if let Cause::Delivered(message) = &step.cause {
            note(&mut self.senders, Some(message.from));
            if let Some(zxid) = message.payload.zxid() {
                let (low, high) = self.zxids.unwrap_or((zxid, zxid));
                self.zxids = Some((low.min(zxid), high.max(zxid)));
            }
            match &message.payload {
                Payload::ToServer(ClientPacket::Request { request, .. })
                | Payload::Peer(Packet::Request { request, .. }) => {
                    self.request = Some(Arc::clone(request));
                }
                Payload::Peer(Packet::Proposal(record)) => {
                    self.proposed =
                        caption::subject(record.txn.body.word(), record.txn.body.path());
                }
                _ => {}
            }
        }
        for decision in decisions(step) {
            match decision {
                Decision::QuorumOfAcks { zxid, acks } => {
                    let first = self.committed.map_or(*zxid, |(first, ..)| first);
                    self.committed = Some((first, *zxid, acks.len()));
                }
                Decision::Established { epoch, .. } => self.established = Some(*epoch),
                _ => {}
            }
        }
    }

    /// True when the same servers do the same in both.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        let commits = |it: &Self| it.committed.map(|(.., acks)| acks);
        self.actors == other.actors
            && self.senders == other.senders
            && commits(self) == commits(other)
    }

    /// Adds like facts about later writes.
    pub(super) fn append(&mut self, later: &Self) {
        self.steps += later.steps;
        self.zxids = self
            .zxids
            .zip(later.zxids)
            .map(|((first, _), (_, last))| (first, last));
        self.committed = self
            .committed
            .zip(later.committed)
            .map(|((first, ..), (_, last, acks))| (first, last, acks));
    }
}

fn note(ends: &mut Vec<End>, end: Option<End>) {
    if let Some(end) = end.filter(|it| !ends.contains(it)) {
        ends.push(end);
        ends.order();
    }
}

/// Servers or clients as the subject of a sentence.
struct Names {
    text: Text,
    is_plural: bool,
}

impl Names {
    fn of(ends: &[End], world: &World) -> Self {
        let names: Vec<String> = ends.iter().map(|end| wire::name(*end, world)).collect();
        let text = match names.split_last() {
            None => Text::default(),
            Some((only, [])) => Text::same(only),
            Some(_) if names.len() > NAMED_MAX && matches!(ends[0], End::Server(_)) => {
                text!("{n} servers", "{n} 台服务器"; n = names.len())
            }
            Some((last, others)) => {
                text!("{others} and {last}", "{others} 和 {last}"; others = Text::list(others), last)
            }
        };
        Self {
            text,
            is_plural: names.len() > 1,
        }
    }

    /// The English words that agree with them. Chinese needs none.
    fn pick(&self, one: &str, several: &str) -> Text {
        Text::new(if self.is_plural { several } else { one }, "")
    }

    /// The names with an English verb, such as `S1 and S2 apply`. In Chinese it is the names alone.
    fn with(&self, one: &str, several: &str) -> Text {
        let verb = self.pick(one, several).en;
        Text::new(format!("{} {verb}", self.text.en), &*self.text.zh)
    }
}

/// The line of a move with that subject.
pub(super) fn of(subject: &Subject, facts: &Facts, world: &World) -> Text {
    let line = Line {
        facts,
        world,
        actors: Names::of(&facts.actors, world),
        senders: Names::of(&facts.senders, world),
    };
    let text = line.of_clients(subject);
    let text = text.or_else(|| line.of_writes(subject));
    let text = text.or_else(|| line.of_elections(subject));
    let text = text.or_else(|| line.of_epochs(subject));
    let text = text.unwrap_or_else(|| line.of_one_event(subject));
    // A count of servers ends in a Chinese word, which needs no blank behind it.
    Text::new(text.en, text.zh.replace("台服务器 ", "台服务器"))
}

struct Line<'a> {
    facts: &'a Facts,
    world: &'a World,
    actors: Names,
    senders: Names,
}

impl Line<'_> {
    fn of_one_event(&self, subject: &Subject) -> Text {
        if let Subject::Alone(caption) = subject {
            return caption.text();
        }
        let said = self
            .facts
            .first
            .iter()
            .flat_map(|step| caption::captions(step, self.world));
        caption::main(&said.collect::<Vec<_>>()).map_or_else(Text::default, caption::Caption::text)
    }

    fn opens_session(&self) -> bool {
        self.facts.steps == 1
            && matches!(
                self.facts.request.as_deref(),
                Some(Request::CreateSession { .. })
            )
    }

    fn of_clients(&self, subject: &Subject) -> Option<Text> {
        let (actors, senders, n) = (&self.actors.text, &self.senders.text, self.facts.steps);
        Some(match subject {
            Subject::Request(_) if n == 1 => text!(
                "Client {senders} sends {request} to {actors}, the server that it is connected to.",
                "客户端 {senders} 把 {request} 发给与它相连的 {actors}。";
                senders, actors, request = caption::request(self.facts.request.as_deref()?)
            ),
            Subject::Request(_) => text!(
                "Client {senders} sends {n} requests to {actors}, without waiting for an answer in between.",
                "客户端 {senders} 不等响应，连续向 {actors} 发送 {n} 个请求。";
                senders, n, actors
            ),
            Subject::Answer(_) if n > 1 => text!(
                "Client {actors} gets {n} answers from {senders}, in the order of its requests.",
                "客户端 {actors} 按请求的顺序收到 {senders} 的 {n} 个响应。";
                actors, n, senders
            ),
            Subject::Connect if self.senders.is_plural => text!(
                "{n} clients ask {actors} for their sessions, because every request needs one.",
                "每个请求都需要会话，所以 {n} 个客户端向 {actors} 申请会话。";
                n = self.facts.senders.len(), actors
            ),
            Subject::Connect => text!(
                "Client {senders} asks {actors} for its session, because every request needs one.",
                "每个请求都需要会话，所以客户端 {senders} 向 {actors} 申请会话。";
                senders, actors
            ),
            Subject::Revalidate(leader) => text!(
                "Only the leader knows whether a session is still alive, so {who} {leader} (REVALIDATE).",
                "只有领导者知道会话是否还有效，所以 {who} 询问 {leader}（REVALIDATE）。";
                who = self.senders.with("asks", "ask"), leader
            ),
            Subject::Revalidated(leader) => text!(
                "{leader} answers that the session is alive, so {actors} may serve the client.",
                "{leader} 回答会话仍然有效，所以 {actors} 可以继续服务这个客户端。";
                leader, actors
            ),
            Subject::Sync(leader) => text!(
                "{who} SYNC to {leader}, which will answer after the writes that it has proposed so far.",
                "{who} 向 {leader} 发送 SYNC，{leader} 会在此前提出的写入之后回答。";
                who = self.senders.with("sends", "send"), leader
            ),
            Subject::SyncDone(leader) => text!(
                "The answer to SYNC follows the commits of {leader}, so {who} caught up with them.",
                "SYNC 的回答排在 {leader} 的 COMMIT 之后，所以 {who} 已经追上了。";
                leader, who = self.actors.with("has", "have")
            ),
            _ => return None,
        })
    }

    fn of_writes(&self, subject: &Subject) -> Option<Text> {
        let (actors, senders) = (&self.actors.text, &self.senders.text);
        let writes = self.facts.zxids.map(span).unwrap_or_default();
        let it = them(self.facts.zxids);
        let voters = self.world.config().ensemble.voters.len();
        Some(match (subject, self.facts.committed) {
            (Subject::Forward(leader), _) if self.opens_session() => text!(
                "A new session is a write too, so {senders} forwards it to the leader, {leader}.",
                "新建会话也是一次写入，所以 {senders} 把它转发给领导者 {leader}。";
                senders, leader
            ),
            (Subject::Forward(leader), _) => text!(
                "Only the leader puts writes in order, so {who} {what} to {leader}.",
                "只有领导者能给写入排序，所以 {who} 把{what}转发给 {leader}。";
                who = self.senders.with("forwards", "forward"), leader,
                what = match self.facts.steps {
                    1 => text!("the write", "写入"),
                    n => text!("{n} writes", " {n} 个写入"; n),
                }
            ),
            (Subject::Proposal(leader), _) => text!(
                "{leader} proposes {writes}. {who} {it} into the log, but only an fsync will put {it} on disk.",
                "{leader} 发出提案 {writes}。{who} 把{it}放进日志，但要等 fsync 之后才算落盘。";
                leader, it, who = self.actors.with("takes", "take"),
                writes = match self.facts.zxids {
                    Some((first, last)) if first == last => text!("{writes} ({what})", "{writes}（{what}）"; writes, what = self.facts.proposed),
                    _ => writes,
                }
            ),
            (Subject::Fsync(first, last), _) => text!(
                "An fsync puts {writes} on {disks} of {actors}, so a power loss cannot take {it} any more.",
                "fsync 把 {writes} 写进了 {actors} 的磁盘{disks}，此后断电也不会丢失{it}。";
                writes = span((*first, *last)), actors, it = them(Some((*first, *last))),
                disks = self.actors.pick("the disk", "the disks")
            ),
            (Subject::Ack(leader), Some((first, last, acks))) => text!(
                "ACK from {senders}: that makes {acks} of {voters} voters, which is enough. {leader} commits {writes}.",
                "收到 {senders} 的 ACK，{voters} 台投票服务器中已有 {acks} 台，数量足够，{leader} 提交 {writes}。";
                senders, acks, voters, leader, writes = span((first, last))
            ),
            (Subject::Ack(leader), None) => text!(
                "With an ACK, {who} {writes} as stored. {leader} needs more of them before it can commit.",
                "{who} 用 ACK 报告 {writes} 已保存。{leader} 还要等更多的 ACK 才能提交。";
                who = self.senders.with("reports", "report"), writes, leader
            ),
            (Subject::OwnAck(leader), Some((first, last, acks))) => text!(
                "{leader} counts its own disk: that makes {acks} of {voters} voters, which is enough. It commits {writes}.",
                "{leader} 算上自己的磁盘，{voters} 台投票服务器中已有 {acks} 台，数量足够，于是提交 {writes}。";
                leader, acks, voters, writes = span((first, last))
            ),
            (Subject::LateAck(leader), _) => text!(
                "ACK from {senders} for {writes}: {leader} has committed already, so it changes nothing.",
                "{senders} 对 {writes} 的 ACK 到达时，{leader} 已经提交，所以它不影响结果。";
                senders, writes, leader
            ),
            (Subject::Commit(leader), _) => text!(
                "COMMIT from {leader} makes {writes} final, so {who} {it} to the tree.",
                "{leader} 的 COMMIT 表示 {writes} 已成定局，所以 {who} 把{it}应用到数据树。";
                leader, writes, it, who = self.actors.with("applies", "apply")
            ),
            (Subject::Inform(leader), _) => text!(
                "Observers are not asked, so {leader} sends {writes} to {actors} only after the commit (INFORM).",
                "观察者不参与表决，所以 {leader} 在提交之后才把 {writes} 发给 {actors}（INFORM）。";
                leader, writes, actors
            ),
            (Subject::Spread(from), _) => text!(
                "No leader orders the writes here, so {from} sends what it has straight to {actors}.",
                "这里没有领导者给写入排序，所以 {from} 直接把写入发给 {actors}。";
                from, actors
            ),
            _ => return None,
        })
    }

    fn of_elections(&self, subject: &Subject) -> Option<Text> {
        let actors = &self.actors;
        let each = actors.pick("It", "Each");
        Some(match subject {
            Subject::FirstStart { votes: false } => text!(
                "{who} with nothing on disk. {each} stores an empty snapshot first, to have something to recover from.",
                "{who} 从空磁盘启动{each}，先保存一份空快照，作为以后恢复的起点。";
                who = actors.with("starts", "start"), each
            ),
            Subject::FirstStart { votes: true } => text!(
                "{who} with nothing on disk. {each} knows no leader, so it votes for itself.",
                "{who} 从空磁盘启动{each}，还不知道谁是领导者，所以先投给自己。";
                who = actors.with("starts", "start"), each
            ),
            Subject::Looking(Some(LeaveReason::Silence)) => text!(
                "{who} heard nothing from the leader for too long. {each} votes for itself.",
                "{who} 太久没有收到领导者的消息{each}，于是发起选举，先投给自己。";
                who = actors.with("has", "have"), each
            ),
            Subject::Looking(Some(_)) => text!(
                "{who} lost the connection to the leader. {each} votes for itself.",
                "{who} 与领导者的连接断开{each}，于是发起选举，先投给自己。";
                who = actors.with("has", "have"), each
            ),
            Subject::Looking(None) => text!(
                "{who} for a leader. {each} votes for itself until it hears a better vote.",
                "{who} 开始寻找领导者{each}，在收到更优的选票之前先投给自己。";
                who = actors.with("looks", "look"), each
            ),
            Subject::Adopted {
                candidate,
                by,
                is_enough,
            } => text!(
                "{who} to {candidate}: {why}.{enough}", "{who} 改投 {candidate}：{why}。{enough}";
                who = actors.with("changes its vote", "change their votes"), candidate, why = because(*by, self.world),
                enough = match is_enough {
                    true => text!(" That makes enough votes.", "票数已经足够。"),
                    false => Text::default(),
                }
            ),
            Subject::KeptVote => text!(
                "{who}, because no vote that has come is better.", "没有收到更优的选票，所以 {who} 保持原票。";
                who = actors.with("keeps its vote", "keep their votes")
            ),
            Subject::QuorumOfVotes(candidate) => text!(
                "{who} enough votes for {candidate}. {each} waits a moment, because a better vote may be on its way.",
                "{who} 看到 {candidate} 的票数已经足够{each}，但还要稍等，因为可能有更优的选票在路上。";
                who = actors.with("counts", "count"), candidate, each
            ),
            Subject::Elected(leader) => text!(
                "No better vote has come, so the election is over for {actors}: {leader} is to lead.",
                "没有更优的选票，所以 {actors} 的选举结束，由 {leader} 担任领导者。";
                actors = actors.text, leader
            ),
            _ => return None,
        })
    }

    fn of_epochs(&self, subject: &Subject) -> Option<Text> {
        let (actors, senders) = (&self.actors, &self.senders);
        Some(match (subject, self.facts.established) {
            (Subject::LearnerInfo(leader), _) => text!(
                "{who} to {leader} with the last accepted epoch, because a leader must not use a lower one.",
                "{who} 向 {leader} 报到，并告知自己最后接受的纪元，因为领导者不能使用更低的纪元。";
                who = senders.with("reports", "report"), leader
            ),
            (Subject::LeaderInfo(leader, epoch), _) => text!(
                "{leader} offers epoch e{epoch} (LEADERINFO). {who} it, which is a promise to follow no older leader.",
                "{leader} 提出纪元 e{epoch}（LEADERINFO）。{who} 接受它，也就是承诺不再跟随更旧的领导者。";
                leader, epoch, who = actors.with("accepts", "accept")
            ),
            (Subject::AckEpoch(leader), _) => text!(
                "With ACKEPOCH, {who} where {logs}, so {leader} can see what is missing there.",
                "{who} 用 ACKEPOCH 告知自己的日志写到了哪里{logs}，{leader} 由此知道缺了什么。";
                who = senders.with("says", "say"), logs = senders.pick("its log ends", "their logs end"), leader
            ),
            (Subject::EmptyDiff(leader), _) => text!(
                "{leader} has no committed write that {who}, so its DIFF is empty.",
                "{leader} 已提交的写入 {who} 都有，所以 DIFF 是空的。";
                leader, who = actors.with("lacks", "lack")
            ),
            (Subject::History(leader), _) => text!(
                "{leader} sends {writes} to {actors}, because a server must catch up before it serves.",
                "服务器必须先追上才能提供服务，所以 {leader} 把 {writes} 发给 {actors}。";
                leader, writes = self.facts.zxids.map(span)?, actors = actors.text
            ),
            (Subject::NewLeader(leader), _) => text!(
                "With NEWLEADER, {leader} asks {actors} to store its history and join its epoch.",
                "{leader} 用 NEWLEADER 要求 {actors} 保存它的历史，并加入它的纪元。";
                leader, actors = actors.text
            ),
            (Subject::AckNewLeader(leader), Some(epoch)) => text!(
                "{who} NEWLEADER. That is enough, so epoch e{epoch} begins, and the whole log of {leader} is committed.",
                "{who} 对 NEWLEADER 回复 ACK。数量足够，纪元 e{epoch} 开始，{leader} 的整个日志都已提交。";
                who = senders.with("acknowledges", "acknowledge"), epoch, leader
            ),
            (Subject::AckNewLeader(leader), None) => text!(
                "{who} NEWLEADER, which tells {leader} that its history has arrived.",
                "{who} 对 NEWLEADER 回复 ACK，{leader} 由此知道历史已经送达。";
                who = senders.with("acknowledges", "acknowledge"), leader
            ),
            (Subject::UpToDate(leader), _) => text!(
                "UPTODATE says that the epoch of {leader} has begun, so {who} to serve clients.",
                "UPTODATE 表示 {leader} 的纪元已经开始，所以 {who} 开始服务客户端。";
                leader, who = actors.with("starts", "start")
            ),
            _ => return None,
        })
    }
}

fn span((first, last): (Zxid, Zxid)) -> Text {
    match first == last {
        true => Text::same(z(first).to_string()),
        false => text!("{first} to {last}", "{first} 至 {last}"; first = z(first), last = z(last)),
    }
}

fn them(zxids: Option<(Zxid, Zxid)>) -> Text {
    match zxids {
        Some((first, last)) if first != last => text!("them", "它们"),
        _ => text!("it", "它"),
    }
}

/// The criteria that were equal, and the one that decided.
fn because(deciding: Criterion, world: &World) -> Text {
    let order = Criterion::order(world.config().switches);
    let equal = order
        .into_iter()
        .take_while(|it| *it != deciding)
        .map(|it| match it {
            Criterion::Epoch => text!("same epoch", "纪元相同"),
            Criterion::Zxid => text!("same zxid", "zxid 相同"),
            Criterion::Id => text!("same id", "编号相同"),
        });
    let higher = match deciding {
        Criterion::Epoch => text!("higher epoch", "纪元更大"),
        Criterion::Zxid => text!("higher zxid", "zxid 更大"),
        Criterion::Id => text!("higher id", "编号更大"),
    };
    Text::joined(equal.chain([higher]), ", ", "，")
}

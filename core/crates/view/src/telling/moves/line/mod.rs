//! Writes the sentence that tells the user what happens in a move, and why. A move is a group of simulation steps that playback
//! shows at once.

mod breaks;
mod exchanges;
mod incidents;
mod leaving;
mod members;
mod promises;
mod sessions;
mod storage;
mod sync;

use super::classifying::dropped;
use super::facts::MoveFacts;
use super::folding::Detail;
use super::incidents::IncidentLog;
use super::open_move::OpenMove;
use super::subject::{FoldableActivity, MoveSubject};
use super::unplanned::changes_tally;
use crate::facts::decisions;
use crate::facts::incidents::Incident;
use crate::words::caption::decision::{self, Deciders};
use crate::words::caption::{self, Caption, NAMED_MAX, SubjectNames, z};
use crate::words::incident::because;
pub(super) use crate::words::names::roughly as time;
use zablab_sim::protocol::zab::election::Vote;
use zablab_sim::protocol::zab::state::Role;
use zablab_sim::world::{End, World};
use zablab_store::base::{ClientId, Order};
use zablab_store::model::{ErrorCode, Quorum, Request, Zxid};
use zablab_store::phrase::{Phrase, ToPhrase};

/// The sentences for a move, and the incidents that they tell.
pub(super) fn of(draft: &OpenMove, log: &IncidentLog, world: &World) -> (Phrase, Vec<Incident>) {
    let incidents = incidents::told_in(draft, log);
    let facts = &draft.facts;
    let line = LineContext {
        facts,
        incidents: &incidents,
        world,
        actors: SubjectNames::of(&facts.actors, world),
        senders: SubjectNames::of(&facts.senders, world),
    };
    let text = line.with_incidents(&draft.subject);
    let is_folded = matches!(draft.subject, MoveSubject::Folded(_));
    let text = match facts.has_leaders_snapshot && facts.detail == Detail::ByPhase && !is_folded {
        true => phrase!(
            "{text} A new leader first writes a snapshot.",
            "{text}新 Leader 会先写一份快照。"; text
        ),
        false => text,
    };
    (text, incidents)
}

fn routine(line: &LineContext<'_>, subject: &MoveSubject) -> Phrase {
    let text = line.of_members(subject);
    let text = text.or_else(|| line.of_break(subject));
    let text = text.or_else(|| sync::of(subject, line.facts));
    let text = text.or_else(|| line.of_leaving(subject));
    let text = text.or_else(|| line.of_exchanges(subject));
    let text = text.or_else(|| line.of_clients(subject));
    let text = text.or_else(|| line.of_writes(subject));
    let text = text.or_else(|| line.of_recoveries(subject));
    let text = text.or_else(|| line.of_decision(subject));
    let text = text.or_else(|| line.of_first_start(subject));
    let text = text.or_else(|| line.of_promises(subject));
    let text = text.or_else(|| line.of_epochs(subject));
    let text = text.or_else(|| match subject {
        MoveSubject::Alone(Caption::Vault(event)) => line.of_backups(event),
        MoveSubject::Alone(_) => line.of_stream(),
        MoveSubject::Together(what, servers) => Some(line.of_several(what, servers)),
        _ => None,
    });
    let text = text.or_else(|| line.of_waiting(subject));
    let text = text.or_else(|| line.of_folded(subject));
    text.unwrap_or_else(|| line.of_one_event(subject))
}

struct LineContext<'a> {
    facts: &'a MoveFacts,
    incidents: &'a [Incident],
    world: &'a World,
    actors: SubjectNames,
    senders: SubjectNames,
}

impl LineContext<'_> {
    fn of_one_event(&self, subject: &MoveSubject) -> Phrase {
        if let MoveSubject::Alone(caption) | MoveSubject::CatchUp(_, caption) = subject {
            return caption.phrase();
        }
        let said = self
            .facts
            .first
            .iter()
            .flat_map(|step| caption::captions(step, self.world));
        caption::main(&said.collect::<Vec<_>>()).map_or_else(Phrase::default, Caption::phrase)
    }

    fn proposals(&self, (first, last): (Zxid, Zxid)) -> Phrase {
        let zxid = Phrase::proposal(first);
        match &self.facts.proposed {
            Some(record) if first == last => {
                let what = caption::transaction(&record.txn.body);
                phrase!("{zxid} ({what})", "{zxid}（{what}）"; zxid, what)
            }
            _ => phrase!("{zxid} to {last}", "{zxid} 至 {last}"; zxid, last = z(last)),
        }
    }

    /// The error that the move's only proposal records.
    fn refusal(&self) -> Option<ErrorCode> {
        let writes = self.facts.writes().filter(|it| it.first == it.last);
        writes.and(caption::refusal(&self.facts.proposed.as_ref()?.txn.body))
    }

    fn opens_session(&self) -> bool {
        self.facts.steps == 1
            && matches!(
                self.facts.request.as_deref(),
                Some(Request::CreateSession { .. })
            )
    }

    fn of_clients(&self, subject: &MoveSubject) -> Option<Phrase> {
        let (actors, senders, n) = (&self.actors.text, &self.senders.text, self.facts.steps);
        Some(match subject {
            MoveSubject::Request(_) if n == 1 => phrase!(
                "{senders} sends {request} to {actors}, the server that it is connected to.",
                "{senders}把 {request} 发给与它相连的 {actors}。";
                senders, actors, request = caption::request_in_full(self.facts.request.as_deref()?)
            ),
            MoveSubject::Request(_) => phrase!(
                "{senders} sends {n} requests to {actors}, without waiting for an answer in between.",
                "{senders}不等响应，连续向 {actors} 发送 {n} 个请求。";
                senders, n, actors
            ),
            MoveSubject::Answer(_) if n > 1 => phrase!(
                "{actors} gets {n} answers from {senders}, in the order of its requests.",
                "{actors}按请求的顺序收到 {senders} 的 {n} 个响应。";
                actors, n, senders
            ),
            MoveSubject::Alone(Caption::Notified { event, .. }) if self.actors.is_plural => {
                phrase!(
                    "{actors} are notified: {event}.", "{actors}收到通知：{event}。";
                    actors, event = caption::subject(event.kind.name(), Some(&event.path))
                )
            }
            MoveSubject::Connect => self.connect(),
            MoveSubject::Revalidate(leader) => phrase!(
                "Only the leader knows whether a session is still alive, so {who} {leader} (REVALIDATE).",
                "只有 Leader 知道会话是否还有效，所以 {who} 询问 {leader}（REVALIDATE）。";
                who = self.senders.with("asks", "ask"), leader
            ),
            MoveSubject::Revalidated(leader) => phrase!(
                "{leader} answers that the session is alive, so {actors} may serve the client.",
                "{leader} 回答会话仍然有效，所以 {actors} 可以继续服务这个客户端。";
                leader, actors
            ),
            MoveSubject::Sync(leader) => phrase!(
                "{who} SYNC to {leader}, which will answer after the writes that it has proposed so far.",
                "{who} 向 {leader} 发送 SYNC，{leader} 会在此前提出的写入之后回答。";
                who = self.senders.with("sends", "send"), leader
            ),
            MoveSubject::SyncDone(leader) => phrase!(
                "The answer to SYNC follows the commits of {leader}, so {who} caught up with them.",
                "SYNC 的回答排在 {leader} 的 COMMIT 之后，所以 {who} 已经追上了。";
                leader, who = self.actors.with("has", "have")
            ),
            _ => return None,
        })
    }

    fn is_own_ack(&self) -> bool {
        let facts = self.facts;
        facts.is_unplanned
            && self.world.config().protocol.has_leader()
            && facts.steps == 1
            && !facts.catches_up
            && facts
                .first
                .iter()
                .any(|it| it.before.is_some() && changes_tally(it, None))
    }

    fn voters(&self) -> usize {
        let lists = self.facts.lists.as_ref();
        let list = lists.map(|it| &it.after.active.ensemble);
        list.unwrap_or(self.world.ensemble()).voters.len()
    }

    fn of_writes(&self, subject: &MoveSubject) -> Option<Phrase> {
        let (actors, senders) = (&self.actors.text, &self.senders.text);
        let writes = self.facts.zxids.map(span).unwrap_or_default();
        let it = them(self.facts.zxids);
        let voters = self.voters();
        Some(match (subject, self.facts.committed) {
            (MoveSubject::Forward(leader), _) if self.opens_session() => phrase!(
                "A new session is a write too, so {senders} forwards it to the leader, {leader}.",
                "新建会话也是一次写入，所以 {senders} 把它转发给 Leader {leader}。";
                senders, leader
            ),
            (MoveSubject::Forward(leader), _) => phrase!(
                "Only the leader puts writes in order, so {who} {what} to {leader}.",
                "只有 Leader 能给写入排序，所以 {who} 把{what}转发给 {leader}。";
                who = self.senders.with("forwards", "forward"), leader,
                what = match self.facts.steps {
                    1 => phrase!("the write", "写入"),
                    n => phrase!("{n} writes", " {n} 次写入"; n),
                }
            ),
            (MoveSubject::Proposal(_), _) if self.facts.is_remainder => phrase!(
                "Now the PROPOSAL of {writes} reaches {actors} too.",
                "{writes} 的 PROPOSAL 这时也到了 {actors}。";
                writes, actors
            ),
            (MoveSubject::Fsync(first, last), _)
                if self.facts.precedes_proposal && self.facts.is_unplanned =>
            {
                phrase!(
                    "{actors} has proposed {writes}. Its own fsync ends before any PROPOSAL \
                     arrives, and counts like an ACK.",
                    "{actors} 已发出提案 {writes}。PROPOSAL 还没有送达，它自己先落盘，这也算一个 ACK。";
                    writes = span((*first, *last)), actors
                )
            }
            (MoveSubject::Fsync(first, last), _) if self.is_own_ack() => phrase!(
                "An fsync puts the proposed {writes} on the leader’s own disk. {actors} counts \
                 that like an ACK.",
                "fsync 把提案 {writes} 写进了 Leader 自己的磁盘，{actors} 把这也算作一个 ACK。";
                writes = span((*first, *last)), actors
            ),
            (MoveSubject::Proposal(leader), _) if let Some(error) = self.refusal() => phrase!(
                "{leader} refuses the write with {error}. A refusal is logged too, so it goes \
                 to {actors} as the proposal {writes}.",
                "{leader} 以 {error} 拒绝这次写入。拒绝也要记入日志，所以作为提案 {writes} 发给 {actors}。";
                leader, error, actors, writes
            ),
            (MoveSubject::Proposal(leader), _) => phrase!(
                "{leader} proposes {writes}. {who} {it} into the log, but only an fsync will put {it} on disk.",
                "{leader} 发出{writes}。{who} 把{it}追加到事务日志，但要等 fsync 之后才算落盘。";
                leader, it, who = self.actors.with("takes", "take"),
                writes = self.proposals(self.facts.zxids?)
            ),
            (MoveSubject::Fsync(first, last), _) => phrase!(
                "An fsync puts {writes} on {disks} of {actors}, so a power loss cannot take {copies} any more.",
                "fsync 把 {writes} 写进了 {actors} 的磁盘{disks}，{copies}断电后仍在。";
                writes = span((*first, *last)), actors,
                copies = match self.actors.is_plural || first != last {
                    true => phrase!("these copies", "这些副本"),
                    false => phrase!("this copy", "这份副本"),
                },
                disks = self.actors.pick("the disk", "the disks")
            ),
            (MoveSubject::Ack(leader), Some((first, last, acks))) => phrase!(
                "ACK from {senders}: that makes {acks} of {voters} voters, which is enough. {leader} commits {writes}.",
                "收到 {senders} 的 ACK，{voters} 台投票服务器中已有 {acks} 台，数量足够，{leader} 提交 {writes}。";
                senders, acks, voters, leader, writes = span((first, last))
            ),
            (MoveSubject::Ack(leader), None) => phrase!(
                "With an ACK, {who} {writes} as stored. {leader} needs more of them before it can commit.",
                "{who} 用 ACK 报告 {writes} 已保存。{leader} 还要等更多的 ACK 才能提交。";
                who = self.senders.with("reports", "report"), writes, leader
            ),
            (MoveSubject::OwnAck(leader), Some((first, last, 1))) if voters == 1 => phrase!(
                "{leader} is the only voter. It counts its own disk, which is enough, and commits {writes}.",
                "{leader} 是唯一的投票服务器，自己落盘就够了，于是提交 {writes}。";
                leader, writes = span((first, last))
            ),
            (MoveSubject::OwnAck(leader), Some((first, last, acks))) => phrase!(
                "{leader} counts its own disk: that makes {acks} of {voters} voters, which is enough. It commits {writes}.",
                "{leader} 算上自己的磁盘，{voters} 台投票服务器中已有 {acks} 台，数量足够，于是提交 {writes}。";
                leader, acks, voters, writes = span((first, last))
            ),
            (MoveSubject::LateAck(leader), _) => phrase!(
                "ACK from {senders} for {writes}: {leader} has committed already, so it changes nothing.",
                "{senders} 对 {writes} 的 ACK 到达时，{leader} 已经提交，所以它不影响结果。";
                senders, writes, leader
            ),
            (MoveSubject::LastAck(leader), _) => phrase!(
                "With an ACK, {senders} tells {leader} that it has stored {writes}.",
                "{senders} 用 ACK 告诉 {leader}，它已经保存了 {writes}。";
                senders, leader, writes
            ),
            (MoveSubject::Commit(leader), _) => phrase!(
                "{leader} has committed {writes} (COMMIT), so {who} {it} to the tree.",
                "{leader} 的 COMMIT 表示 {writes} 已提交，所以 {who} 把{it}应用到数据树。";
                leader, writes, it, who = self.actors.with("applies", "apply")
            ),
            (MoveSubject::Inform(leader), _) => phrase!(
                "Observers are not asked, so {leader} sends {writes} to {actors} only after the commit (INFORM).",
                "Observer 不参与表决，所以 {leader} 在提交之后才把 {writes} 发给 {actors}（INFORM）。";
                leader, writes, actors
            ),
            (MoveSubject::Spread(from), _) => phrase!(
                "No leader orders the writes here, so {from} sends what it has straight to {actors}.",
                "这里没有 Leader 给写入排序，所以 {from} 直接把写入发给 {actors}。";
                from, actors
            ),
            _ => return None,
        })
    }

    fn client(&self, id: ClientId) -> Phrase {
        SubjectNames::of(&[End::Client(id)], self.world).text
    }

    /// The long sentence of the decision that all servers of the move have made.
    fn of_decision(&self, subject: &MoveSubject) -> Option<Phrase> {
        let mut all = Deciders {
            who: self.actors.clone(),
            only: match self.facts.actors[..] {
                [End::Server(id)] => Some(id),
                _ => None,
            },
            ..Deciders::default()
        };
        match subject {
            MoveSubject::Adopted { by, is_enough, .. } => {
                (all.why, all.is_enough) = (Some(because(*by, self.world)), *is_enough);
            }
            MoveSubject::KeptVote
                if self.facts.is_unplanned && self.facts.steps > self.facts.actors.len() =>
            {
                return Some(phrase!(
                    "{who}, because none of the {n} votes received is better.",
                    "先后收到的 {n} 张选票都不更优，所以 {who} 保持原票。";
                    who = self.actors.with("keeps its vote", "keep their votes"),
                    n = self.facts.steps
                ));
            }
            MoveSubject::Alone(_) => {
                let change = self
                    .facts
                    .vote_change
                    .filter(|it| it.worse != Vote::NOBODY)?;
                all.candidate = Some(change.better.leader);
                all.why = Some(because(change.by, self.world));
            }
            MoveSubject::Expiry(client) => all.client = Some(self.client(*client)),
            _ => {}
        }
        let made = decisions(self.facts.first.as_ref()?);
        decision::long(made.filter(|it| subject.is_about(it)).last()?, &all)
    }

    fn of_first_start(&self, subject: &MoveSubject) -> Option<Phrase> {
        let actors = &self.actors;
        let each = actors.pick("It", "Each");
        Some(match subject {
            MoveSubject::FirstStart { votes: false } => phrase!(
                "{who} with nothing on disk. {each} stores an empty snapshot first, to have something to recover from.",
                "{who} 从空磁盘启动{each}，先保存一份空快照，作为以后恢复的起点。";
                who = actors.with("starts", "start"), each
            ),
            MoveSubject::FirstStart { votes: true } => phrase!(
                "{who} with nothing on disk. {each} knows no leader, so it votes for itself.",
                "{who} 从空磁盘启动{each}，还不知道谁是 Leader，所以先投给自己。";
                who = actors.with("starts", "start"), each
            ),
            _ => return None,
        })
    }

    fn of_epochs(&self, subject: &MoveSubject) -> Option<Phrase> {
        let (actors, senders) = (&self.actors, &self.senders);
        Some(match (subject, self.facts.established) {
            (MoveSubject::Alone(_), Some(epoch))
                if self.facts.is_unplanned && self.voters() == 1 =>
            {
                phrase!(
                    "{leader} needs no follower, so epoch e{epoch} begins, and its whole log is committed.",
                    "{leader} 不需要 Follower，epoch e{epoch} 随即开始，整个日志都已提交。";
                    leader = actors.text, epoch
                )
            }
            // By its weight, a leader can be a quorum without any follower.
            (MoveSubject::Alone(_), Some(epoch))
                if self.world.ensemble().quorum != Quorum::Majority =>
            {
                phrase!(
                    "By groups and weights, a quorum has the log of {leader}, so \
                 epoch e{epoch} begins.",
                    "按分组和权重计算，拥有 {leader} 日志的服务器已够法定人数，epoch e{epoch} 开始。";
                    leader = actors.text, epoch
                )
            }
            (MoveSubject::LearnerInfo(leader), _) if !self.facts.late_reports.is_empty() => {
                phrase!(
                    "{who} the last accepted epoch, as {leader} must not go lower. {leader} has \
                     its quorum without {late}.",
                    "{who} 报告自己最后接受的 epoch，因为 {leader} 不能使用更低的。不算 {late}，人数也已经够了。";
                    who = senders.with("reports", "report"), leader,
                    late = SubjectNames::of(&self.facts.late_reports, self.world).text
                )
            }
            (MoveSubject::LearnerInfo(leader), _) => phrase!(
                "{who} to {leader} with the last accepted epoch, because a leader must not use a lower one.",
                "{who} 向 {leader} 报到，并告知自己最后接受的 epoch，因为 Leader 不能使用更低的 epoch。";
                who = senders.with("reports", "report"), leader
            ),
            (MoveSubject::LeaderInfo(leader, epoch), _) => phrase!(
                "{leader} offers epoch e{epoch} (LEADERINFO). {who} it, which is a promise to follow no older leader.",
                "{leader} 提出 epoch e{epoch}（LEADERINFO）。{who} 接受它，也就是承诺不再跟随更旧的 Leader。";
                leader, epoch, who = actors.with("accepts", "accept")
            ),
            (MoveSubject::AckEpoch(leader), _) => phrase!(
                "With ACKEPOCH, {who} where {logs}, so {leader} can see what is missing there.",
                "{who} 用 ACKEPOCH 告知自己的日志写到了哪里{logs}，{leader} 由此知道缺了什么。";
                who = senders.with("says", "say"), logs = senders.pick("its log ends", "their logs end"), leader
            ),
            (MoveSubject::EmptyDiff(leader), _) => phrase!(
                "{leader} has no committed write that {who}, so its DIFF is empty.",
                "{leader} 已提交的写入 {who} 都有，所以 DIFF 是空的。";
                leader, who = actors.with("lacks", "lack")
            ),
            (MoveSubject::History(leader), _) => phrase!(
                "{leader} sends {writes} to {actors}, because a server must catch up before it serves.",
                "服务器必须先追上才能提供服务，所以 {leader} 把 {writes} 发给 {actors}。";
                leader, writes = self.facts.zxids.map(span)?, actors = actors.text
            ),
            (MoveSubject::NewLeader(leader), _) => phrase!(
                "With NEWLEADER, {leader} asks {actors} to store its history and join its epoch.",
                "{leader} 用 NEWLEADER 要求 {actors} 保存它的历史，并加入它的 epoch。";
                leader, actors = actors.text
            ),
            (MoveSubject::AckNewLeader(leader), Some(epoch)) => phrase!(
                "{who} NEWLEADER, having stored currentEpoch e{epoch}. That is enough: epoch e{epoch} begins, and the whole log of {leader} is committed.",
                "{who} 把 currentEpoch 存为 e{epoch}，再对 NEWLEADER 回复 ACK。数量足够，epoch e{epoch} 开始，{leader} 的整个日志都已提交。";
                who = senders.with("acknowledges", "acknowledge"), epoch, leader
            ),
            (MoveSubject::AckNewLeader(leader), None) => phrase!(
                "{who} NEWLEADER, having stored the new currentEpoch. That tells {leader} that its history has arrived.",
                "{who} 存好新的 currentEpoch，再对 NEWLEADER 回复 ACK，{leader} 由此知道历史已经送达。";
                who = senders.with("acknowledges", "acknowledge"), leader
            ),
            (MoveSubject::UpToDate(leader), _) => phrase!(
                "UPTODATE says that the epoch of {leader} has begun, so {who} to serve clients.",
                "UPTODATE 表示 {leader} 的 epoch 已经开始，所以 {who} 开始服务客户端。";
                leader, who = actors.with("starts", "start")
            ),
            _ => return None,
        })
    }

    fn of_waiting(&self, subject: &MoveSubject) -> Option<Phrase> {
        let role = self.facts.first.as_ref().and_then(|step| step.before);
        let silent = self.facts.first.iter().flat_map(dropped).map(End::Server);
        let silent: Vec<End> = silent.collect();
        Some(match subject {
            MoveSubject::Silence(Some(client)) => phrase!(
                "{leader} hears nothing from {client}, so the timeout of its session runs down.",
                "{leader} 收不到{client}的消息，会话离超时越来越近。";
                leader = self.actors.text, client = self.client(*client)
            ),
            MoveSubject::Silence(_) if !silent.is_empty() => phrase!(
                "{leader} waits for an answer from {silent}, and the timeout runs down.",
                "{leader} 等不到 {silent} 的回应，离超时越来越近。";
                leader = self.actors.text, silent = SubjectNames::of(&silent, self.world).text
            ),
            // It may have dropped them all, so that it waits for nobody.
            MoveSubject::Silence(_)
                if self.facts.is_unplanned && role.is_some_and(|it| it.role == Role::Leading) =>
            {
                phrase!(
                    "{leader} still acts as the leader, until it next counts who answers.",
                    "{leader} 仍以 Leader 自居，直到下一次清点有谁回应。";
                    leader = self.actors.text
                )
            }
            MoveSubject::Silence(_) if role.is_some_and(|it| it.role == Role::Leading) => phrase!(
                "{leader} waits for answers that do not come, and its timeout runs down.",
                "{leader} 等不到回应，离超时越来越近。";
                leader = self.actors.text
            ),
            MoveSubject::Silence(_) => phrase!(
                "Nobody tells {actors} what has become of the leader. There is only silence, and the timeout runs down.",
                "{actors} 不知道 Leader 出了什么事，只是一直收不到消息，离超时越来越近。";
                actors = self.actors.text
            ),
            MoveSubject::Quiet(passed) if passed.as_ms() < 50 => {
                phrase!("The run continues for a moment.", "运行又继续了片刻。")
            }
            MoveSubject::Quiet(passed) => phrase!(
                "{time} pass, in which nothing is decided.", "过去了 {time}，其间没有做出任何决定。"; time = time(*passed)
            ),
            _ => return None,
        })
    }

    fn of_folded(&self, subject: &MoveSubject) -> Option<Phrase> {
        let MoveSubject::Folded(topic) = subject else {
            return None;
        };
        let writes = self.facts.writes();
        Some(match topic {
            FoldableActivity::Write if self.facts.notifications > 0 && self.is_by_phase() => {
                self.folded_notifications()
            }
            FoldableActivity::Write if writes.is_some_and(|it| !it.are_of_sessions) => {
                self.folded_writes()?
            }
            FoldableActivity::Write | FoldableActivity::Session => self.folded_sessions(),
            FoldableActivity::Election => self.folded_election(),
            FoldableActivity::CatchUp => self.folded_catch_up(),
            FoldableActivity::Refusal => self.folded_refusals(),
            FoldableActivity::Repetition if self.facts.is_unplanned => phrase!(
                "{who} the same steps {times}, for {time}.",
                "{who}把同样的步骤{times}，持续了 {time}。";
                who = self.repeaters().with("repeats", "repeat"),
                times = match self.facts.repeats {
                    1 => phrase!("once", "又做了一遍"),
                    n => phrase!("up to {n} times", "重复了至多 {n} 遍"; n),
                },
                time = time(self.facts.until.since(self.facts.first.as_ref()?.at))
            ),
            FoldableActivity::Repetition => phrase!(
                "The same happens again and again, for {time}.", "同样的事反复发生，持续了 {time}。";
                time = time(self.facts.until.since(self.facts.first.as_ref()?.at))
            ),
        })
    }

    /// Those who only answer, and clients that connect meanwhile, repeat nothing.
    fn repeaters(&self) -> SubjectNames {
        let mut servers = Vec::from_iter(self.facts.choices.iter().map(|it| it.0));
        servers.order();
        servers.dedup();
        match servers.is_empty() {
            true => self.actors.clone(),
            false => SubjectNames::of(&servers, self.world),
        }
    }

    fn is_by_phase(&self) -> bool {
        self.facts.detail == Detail::ByPhase
    }

    fn folded_notifications(&self) -> Phrase {
        let facts = self.facts;
        let is_news = facts.numbered.is_some() || facts.committed.is_some();
        let who = SubjectNames::of(&facts.notified, self.world).text;
        let notified = match (facts.notified.len(), facts.notifications) {
            (_, 1) => phrase!("{who} gets a notification.", "{who}收到一条通知。"; who),
            (1, n) => phrase!("{who} gets {n} notifications.", "{who}收到 {n} 条通知。"; who, n),
            (clients, n) => phrase!(
                "{clients} clients get {n} notifications.",
                "{clients} 个客户端共收到 {n} 条通知。"; clients, n
            ),
        };
        match self.folded_writes().filter(|_| is_news) {
            Some(writes) => phrase!("{writes} {notified}", "{writes}{notified}"; writes, notified),
            None => notified,
        }
    }

    fn folded_writes(&self) -> Option<Phrase> {
        let facts = self.facts;
        let committed = facts.committed.map(|(first, last, _)| (first, last));
        let Some((leader, first, last)) = facts.numbered else {
            return Some(match committed {
                Some(all) => phrase!(
                    "Enough servers have acknowledged {writes}, so the leader commits {it}.",
                    "确认了 {writes} 的服务器已经足够，所以 Leader 提交{it}。";
                    writes = span(all), it = them(committed)
                ),
                None => phrase!(
                    "What was still under way for {writes} arrives.", "与 {writes} 有关、还在路上的消息陆续到达。";
                    writes = span(facts.writes().map(|it| (it.first, it.last))?)
                ),
            });
        };
        let it = them(Some((first, last)));
        let writes = self.proposals((first, last));
        Some(match committed {
            Some((_, done))
                if self.is_by_phase()
                    && (first, done) == (last, last)
                    && let Some((client, _)) = facts.confirmed.filter(|it| it.1 == last) =>
            {
                phrase!(
                    "{leader} proposes {writes} and commits it. {client} gets OK.",
                    "{leader} 发出{writes}并提交，{client}收到 OK。";
                    leader, writes, client = SubjectNames::of(&[client], self.world).text
                )
            }
            Some((_, done)) if done >= last => phrase!(
                "{leader} proposes {writes}. Enough servers store {it}, so {leader} commits {it}.",
                "{leader} 发出{writes}。足够多的服务器保存了{it}，于是 {leader} 提交。";
                leader, writes, it
            ),
            Some((_, done)) => phrase!(
                "{leader} proposes {writes}. So far it has enough ACKs to commit up to {done}.",
                "{leader} 发出{writes}。目前收到的 ACK 只够提交到 {done}。";
                leader, writes, done = z(done)
            ),
            None => phrase!(
                "{leader} proposes {writes}. It will commit {it} once enough servers have acknowledged {it}.",
                "{leader} 发出{writes}。要等足够多的服务器确认之后，才能提交{it}。";
                leader, writes, it
            ),
        })
    }

    fn folded_election(&self) -> Phrase {
        let facts = self.facts;
        let side_of = |end: &End| {
            let mut sides = facts.sides.iter();
            sides.position(|side| matches!(end, End::Server(id) if side.contains(id)))
        };
        // No vote crosses a partition, so only one side is named.
        let named = facts
            .elected
            .map(End::Server)
            .or(facts.looking.first().copied());
        let mut servers = facts.looking.clone();
        servers.retain(|it| side_of(it) == named.as_ref().and_then(side_of));
        let who = SubjectNames::of(&servers, self.world).with("compares", "compare");
        let chose = |leader| {
            facts
                .choices
                .iter()
                .filter(move |it| it.1 == leader)
                .map(|it| it.0)
        };
        match facts.elected {
            // The candidate itself may never count enough votes.
            Some(leader) if chose(leader).all(|it| it != End::Server(leader)) => {
                let mut voters = Vec::from_iter(chose(leader));
                voters.order();
                voters.dedup();
                phrase!(
                    "{who} enough votes for {leader}, and will try to follow it.",
                    "{who} 看到 {leader} 的票数已经足够，准备跟随它。";
                    who = SubjectNames::of(&voters, self.world).with("counts", "count"), leader
                )
            }
            Some(leader) if servers.is_empty() => phrase!(
                "The best vote wins: {leader} is to lead.", "最优的选票胜出，由 {leader} 担任 Leader。"; leader
            ),
            Some(leader) => phrase!(
                "{who} votes, and the best vote wins: {leader} is to lead.",
                "{who} 比较选票，最优的选票胜出，由 {leader} 担任 Leader。";
                who, leader
            ),
            None if servers.len() < facts.looking.len() => phrase!(
                "No vote crosses the partition, so each side holds its own election.",
                "选票过不了分区，所以各侧只能各自选举。"
            ),
            None if facts.is_unplanned
                && let [End::Server(only)] = servers[..] =>
            {
                phrase!("{only} has not found a leader yet.", "{only} 还没有找到 Leader。"; only)
            }
            None => phrase!(
                "{who} votes, but the election is not over yet.",
                "{who} 在比较选票，但选举还没有结束。";
                who
            ),
        }
    }

    fn folded_catch_up(&self) -> Phrase {
        let facts = self.facts;
        let learners = SubjectNames::of(&facts.learners, self.world);
        let was_elected = |leader| facts.choices.contains(&(End::Server(leader), leader));
        match (facts.established, facts.leader) {
            (Some(epoch), Some(leader)) if !facts.is_unplanned && was_elected(leader) => phrase!(
                "{leader} is elected, and enough servers take over its log. Now it leads epoch \
                 e{epoch}, and that whole log is committed.",
                "{leader} 当选，足够多的服务器同步了它的日志。它成为 epoch e{epoch} 的 Leader，整个日志都已提交。";
                leader, epoch
            ),
            (None, Some(leader)) if !facts.is_unplanned && was_elected(leader) => phrase!(
                "{leader} is elected, and the servers begin to agree on an epoch and on its log.",
                "{leader} 当选，服务器开始就 epoch 和它的日志达成一致。"; leader
            ),
            (Some(epoch), Some(leader)) => phrase!(
                "Enough servers take over the log of {leader}. Now {leader} leads epoch e{epoch}, and its whole log is committed.",
                "足够多的服务器同步了 {leader} 的日志。{leader} 成为 Leader，进入 epoch e{epoch}，它的整个日志都已提交。";
                leader, epoch
            ),
            (None, Some(leader)) if !facts.serving.is_empty() => phrase!(
                "{who} up with the log of {leader}, which a server must do before it serves clients.",
                "{who} 追上了 {leader} 的日志。服务器必须先追上，才能服务客户端。";
                who = SubjectNames::of(&facts.serving, self.world).with("catches", "catch"), leader
            ),
            (None, Some(leader)) if !facts.learners.is_empty() => phrase!(
                "{who} to catch up with {leader}: first the epoch, then the log.",
                "{who} 开始追赶 {leader}：先确认 epoch，再同步日志。";
                who = learners.with("begins", "begin"), leader
            ),
            _ if let Some(leader) = facts.elected => phrase!(
                "A server hears that {leader} leads, and reports to it.",
                "有服务器听说 {leader} 是 Leader，于是向它报到。"; leader
            ),
            _ => phrase!(
                "The servers begin to agree on an epoch and on one log.",
                "服务器开始就 epoch 和日志达成一致。"
            ),
        }
    }
}

fn span((first, last): (Zxid, Zxid)) -> Phrase {
    match first == last {
        true => z(first).phrase(),
        false => {
            phrase!("{first} to {last}", "{first} 至 {last}"; first = z(first), last = z(last))
        }
    }
}

fn them(zxids: Option<(Zxid, Zxid)>) -> Phrase {
    match zxids {
        Some((first, last)) if first != last => phrase!("them", "它们"),
        _ => phrase!("it", "它"),
    }
}

//! Turns each `Caption` into a sentence in English and Chinese. The sentences for user commands, protocol decisions and recipes
//! are in their own files.

use super::command::end;
use super::{Caption, MessageRef, TxnRange, clause, client, command, decision, recipe, vault, z};
use crate::Text;
use crate::words::describe::findings;
use crate::words::names::listed;
use zablab_sim::protocol::zab::election::Vote;
use zablab_sim::protocol::{HaltReason, Protocol, Timer};
use zablab_sim::world::{CrashKind, CrashPoint};
use zablab_store::base::ServerId;
use zablab_store::model::ErrorCode;
use zablab_store::phrase::{Phrase, ToPhrase};

pub(super) fn sentence(caption: &Caption) -> Phrase {
    match caption {
        Caption::Command(command) => command::sentence(command),
        Caption::Died {
            server,
            kind,
            point,
            lost,
            kept,
            torn,
            undone,
        } => died(
            *server,
            *kind,
            *point,
            power_loss(*lost, *kept, *torn, *undone),
        ),
        Caption::Halted(server, reason) => halted(*server, reason),
        Caption::Lost(messages) => lost(messages),
        Caption::Booted(_)
        | Caption::Opened(..)
        | Caption::Closed(..)
        | Caption::Dialled { .. } => {
            phrase!("{clause}.", "{clause}。"; clause = clause::of(caption).unwrap_or_default())
        }
        Caption::LinkUp(s, peer) => {
            phrase!("{s} can exchange votes with {peer}.", "{s} 可以与 {peer} 交换选票了。"; s, peer)
        }
        Caption::Passes {
            from,
            to,
            percent,
            sent: true,
        } => phrase!(
            "{from} has sent {percent}% of its data to {to} (SNAP).",
            "{from} 已向 {to} 发送 {percent}% 的全量数据（SNAP）。";
            from, percent, to
        ),
        Caption::Passes {
            from, to, percent, ..
        } => phrase!(
            "{to} has received {percent}% of the data of {from} (SNAP).",
            "{to} 已收到 {from} 的 {percent}% 全量数据（SNAP）。";
            to, percent, from
        ),
        Caption::Received(p) => phrase!(
            "{to} gets {what} from {from}.", "{to}收到{from}发来的 {what}。";
            to = end(&p.to), what = message_ref(p), from = end(&p.from)
        ),
        Caption::Dropped(p) => phrase!(
            "{what} from {from} arrives, but {to} no longer listens.",
            "{from}发来的 {what} 到达时，{to}已不再接收。";
            what = message_ref(p), from = end(&p.from), to = end(&p.to)
        ),
        Caption::TickedAlone(s) => {
            phrase!("Half a tick has passed for {s}.", "{s} 定时检查（每半个 tick 一次）。"; s)
        }
        Caption::TimerFired(s, timer) => timer_fired(*s, *timer),
        Caption::Voted(server, vote) if vote.leader == ServerId(0) => {
            phrase!("{server} has no vote.", "{server} 没有投票权。"; server)
        }
        Caption::Voted(server, vote) => {
            phrase!("{server} votes for {vote}.", "{server} 投票给 {vote}。"; server, vote = ballot(vote))
        }
        Caption::Expects(server, leader) => phrase!(
            "{server} is an observer and has no vote. By the votes of the others it expects {leader} to lead.",
            "{server} 是 Observer，没有投票权。从其他服务器的选票看，它预计 {leader} 会当选。"; server, leader
        ),
        Caption::NamedLeader(server, leader) if server == leader => {
            phrase!("{server} answers that it leads.", "{server} 回答：自己是 Leader。"; server)
        }
        Caption::NamedLeader(server, leader) => {
            phrase!("{server} answers that {leader} leads.", "{server} 回答：Leader 是 {leader}。"; server, leader)
        }
        Caption::Proposed {
            leader,
            zxid,
            what,
            alone: true,
        } => phrase!(
            "{leader} takes the write {what} and numbers it {zxid} in its own log.",
            "{leader} 接受写入 {what}，在自己的日志里编号为 {zxid}。";
            leader, zxid = z(*zxid), what
        ),
        Caption::Proposed {
            leader, zxid, what, ..
        } => phrase!(
            "{leader} numbers the write {zxid} ({what}) and sends PROPOSAL to all voters.",
            "{leader} 把写入编号为 {zxid}（{what}），向所有投票服务器发送提案（PROPOSAL）。";
            leader, zxid = z(*zxid), what
        ),
        Caption::Appended(s, run) => phrase!(
            "{s} adds {run} to its log. It is not on disk yet.", "{s} 把 {run} 写入事务日志，尚未落盘。";
            s, run = span(run)
        ),
        // The sentence says "reports" because a faulty disk can confirm an fsync without storing the data.
        Caption::Forced(s, run) => phrase!(
            "The disk of {s} reports that {run} is stored.", "{s} 的磁盘报告 {run} 已落盘。";
            s, run = span(run)
        ),
        Caption::ForcedFile(s) => {
            phrase!("The disk of {s} reports that a file is stored.", "{s} 的磁盘报告一个文件已落盘。"; s)
        }
        Caption::Acked {
            server,
            leader,
            run,
        } if server == leader => phrase!(
            "{server} counts its own ACK for {run}.", "{server} 计入自己对 {run} 的 ACK。";
            server, run = span(run)
        ),
        Caption::Acked { server, run, .. } => phrase!(
            "{server} sends its ACK for {run}.", "{server} 对 {run} 回复 ACK。";
            server, run = span(run)
        ),
        Caption::Quorum {
            zxid, voters: 1, ..
        } => phrase!(
            "The only voter has acknowledged {zxid}.", "唯一的投票服务器已确认 {zxid}。"; zxid = z(*zxid)
        ),
        Caption::Quorum {
            zxid,
            voters,
            protocol: Protocol::WaitForAll,
            ..
        } => phrase!(
            "All {voters} voters have sent an ACK for {zxid}.", "{voters} 台投票服务器已全部对 {zxid} 回复 ACK。";
            voters, zxid = z(*zxid)
        ),
        Caption::Quorum {
            zxid, acks, voters, ..
        } if acks * 2 == *voters => phrase!(
            "ACKs for {zxid} are in from {acks} of {voters} voters. Here, half is enough.",
            "已收到 {voters} 台投票服务器中 {acks} 台对 {zxid} 的 ACK，这里一半就够。";
            acks, voters, zxid = z(*zxid)
        ),
        Caption::Quorum {
            zxid, acks, voters, ..
        } if acks * 2 < *voters => phrase!(
            "ACKs for {zxid} are in from {acks} of {voters} voters: a quorum by groups and weights.",
            "已收到 {voters} 台投票服务器中 {acks} 台对 {zxid} 的 ACK，按分组和权重计算已够法定人数。";
            acks, voters, zxid = z(*zxid)
        ),
        Caption::Quorum {
            zxid, acks, voters, ..
        } => phrase!(
            "ACKs for {zxid} are in from {acks} of {voters} voters: a majority.",
            "已收到 {voters} 台投票服务器中 {acks} 台对 {zxid} 的 ACK，过半。";
            acks, voters, zxid = z(*zxid)
        ),
        Caption::QuorumOf { zxid, acks, rule } => super::members::quorum(*zxid, acks, *rule),
        Caption::Activated { leader, zxid } => phrase!(
            "{leader} commits {zxid} and sends COMMITANDACTIVATE.", "{leader} 提交 {zxid} 并发送 COMMITANDACTIVATE。";
            leader, zxid = z(*zxid)
        ),
        Caption::Committed {
            leader,
            run,
            observers: true,
        } => phrase!(
            "{leader} commits {run}. Followers get COMMIT, observers get INFORM.",
            "{leader} 提交 {run}，向 Follower 发送 COMMIT，向 Observer 发送 INFORM。";
            leader, run = span(run)
        ),
        Caption::Committed { leader, run, .. } => phrase!(
            "{leader} commits {run} and sends COMMIT.", "{leader} 提交 {run} 并发送 COMMIT。";
            leader, run = span(run)
        ),
        Caption::Applied(s, run) => {
            phrase!("{s} applies {run}.", "{s} 应用 {run}。"; s, run = span(run))
        }
        Caption::DiskFailed(s) => {
            phrase!("The disk of {s} refuses a write: it is full.", "{s} 的磁盘拒绝写入：空间已满。"; s)
        }
        Caption::Decided(s, decision) => decision::short(decision, *s, false),
        Caption::DecidedByHalf(s, decision) => decision::short(decision, *s, true),
        Caption::Vault(event) => vault::event(event),
        Caption::Answered {
            server,
            client,
            zxid,
            error,
        } => match (error, zxid) {
            (ErrorCode::Ok, Some(zxid)) => phrase!(
                "{server} answers {client}: {zxid} is committed.", "{server} 响应{client}：{zxid} 已提交。";
                server, client = Phrase::client(client), zxid = z(*zxid)
            ),
            (ErrorCode::Ok, None) => {
                phrase!("{server} answers {client}.", "{server} 响应{client}。"; server, client = Phrase::client(client))
            }
            (error, _) => phrase!(
                "{server} answers {client} with an error: {error}.", "{server} 向{client}返回错误：{error}。";
                server, client = Phrase::client(client), error
            ),
        },
        Caption::Told {
            client,
            request,
            server,
            zxid,
            error,
            answer,
        } => {
            let answer = answer.as_ref();
            let answer = answer.map_or_else(Phrase::default, |it| phrase!(": {it}", "：{it}"; it));
            match (error, zxid) {
                (ErrorCode::Ok, Some(zxid)) => phrase!(
                    "{client} gets OK from {server} for {request} ({zxid}){answer}.",
                    "{client}收到 {server} 的响应：{request} 成功（{zxid}）{answer}。";
                    client = Phrase::client(client), server, request, zxid = z(*zxid), answer
                ),
                (ErrorCode::Ok, None) => phrase!(
                    "{client} gets the answer from {server} to {request}{answer}.",
                    "{client}收到 {server} 对 {request} 的响应{answer}。";
                    client = Phrase::client(client), server, request, answer
                ),
                (error, _) => phrase!(
                    "{client} gets an error from {server} for {request}: {error}{answer}.",
                    "{client}收到 {server} 的响应：{request} 失败，{error}{answer}。";
                    client = Phrase::client(client), server, request, error, answer
                ),
            }
        }
        Caption::Exists {
            client,
            request,
            server,
            czxid,
            version,
        } => phrase!(
            "{client} gets the answer from {server} to {request}: it was created by {czxid} and has version {version}.",
            "{client}收到 {server} 对 {request} 的响应：由 {czxid} 创建，版本 {version}。";
            client = Phrase::client(client), server, request, czxid = z(*czxid), version
        ),
        Caption::Unknown { client, requests } => client::unknown(&Phrase::client(client), requests),
        Caption::NoServer { client, requests } => {
            client::no_server(&Phrase::client(client), requests)
        }
        Caption::TurnedAway {
            client,
            server,
            why,
            next,
        } => client::turned_away(&Phrase::client(client), *server, *why, *next),
        Caption::WatchesAgain {
            client,
            server,
            watches,
        } => phrase!(
            "{client} sets its watches again at {server}. {effect}",
            "{client}在 {server} 上重新注册 Watcher。{effect}";
            client = Phrase::client(client), server, effect = client::after_renewal(*watches)
        ),
        Caption::NeverSent { client, requests } => match requests.as_slice() {
            [one] => phrase!(
                "The session of {client} is over. {one} was never sent.",
                "{client}的会话已结束，{one} 从未发出。";
                client = Phrase::client(client), one
            ),
            all => phrase!(
                "The session of {client} is over. {n} requests were never sent.",
                "{client}的会话已结束，{n} 个请求从未发出。";
                client = Phrase::client(client), n = all.len()
            ),
        },
        Caption::Notified { client, event } => {
            let by = event.zxid;
            let by = by.map_or_else(
                Phrase::default,
                |it| phrase!(" ({it})", "（{it}）"; it = z(it)),
            );
            phrase!(
                "{client} is notified: {kind} {path}{by}.", "{client}收到通知：{kind} {path}{by}。";
                client = Phrase::client(client), kind = event.kind.name(), path = event.path, by
            )
        }
        Caption::Recipe {
            client,
            recipe,
            path,
            standing,
        } => recipe::sentence(&Phrase::client(client), *recipe, path, standing),
        Caption::Stored {
            client,
            token,
            newer,
            accepted,
        } => recipe::stored(&Phrase::client(client), *token, *newer, *accepted),
        Caption::Woke(client) => {
            phrase!("The program of {client} continues.", "{client}的程序继续运行。"; client = Phrase::client(client))
        }
        Caption::Asked {
            client,
            request,
            server: Some(server),
        } => phrase!(
            "{client} sends {request} to {server}.", "{client}向 {server} 发送 {request}。";
            client = Phrase::client(client), request, server
        ),
        Caption::Asked {
            client, request, ..
        } => phrase!(
            "{client} is not connected, so {request} waits.",
            "{client}尚未连接，{request} 只能等待。";
            client = Phrase::client(client), request
        ),
        Caption::Connected {
            client,
            server,
            kind,
        } => client::connected(&Phrase::client(client), *server, *kind),
        Caption::Expired(client) => phrase!(
            "{client} learns that its session has expired.", "{client}得知自己的会话已过期。";
            client = Phrase::client(client)
        ),
        Caption::GaveUpSession(client) => phrase!(
            "{client} gives up its session: it has heard from no server for 4/3 of its timeout.",
            "{client}联系不上服务器的时间已达会话超时的 4/3，所以自行放弃会话。";
            client = Phrase::client(client)
        ),
        Caption::Absent {
            client,
            has_expired: true,
        } => phrase!(
            "{client} has not come back, and its session is over.", "{client}没有重连，会话已结束。"; client = Phrase::client(client)
        ),
        Caption::Absent { client, .. } => {
            phrase!("{client} has not come back yet.", "{client}仍未重连。"; client = Phrase::client(client))
        }
        Caption::Stranded(client) => phrase!(
            "{client} reaches no server and will try the next one.", "{client}连不上服务器，稍后换下一台。";
            client = Phrase::client(client)
        ),
        Caption::Disconnected(client) => {
            phrase!("{client} has lost its connection.", "{client}的连接已断开。"; client = Phrase::client(client))
        }
        Caption::HeardPing { to, from } => phrase!(
            "{to} gets a heartbeat from {from}.", "{to}收到{from}的心跳。";
            to = end(to), from = end(from)
        ),
        Caption::Pinged(by) => phrase!("{by} sends a heartbeat.", "{by}发送心跳。"; by = end(by)),
    }
}

fn message_ref(p: &MessageRef) -> Phrase {
    match p.zxid {
        Some(zxid) => phrase!("{word} {zxid}", "{word} {zxid}"; word = p.word, zxid = z(zxid)),
        None => p.word.phrase(),
    }
}

pub(super) fn span(run: &TxnRange) -> Phrase {
    match run.count {
        1 => z(run.last).phrase(),
        _ => {
            phrase!("{first} to {last}", "{first} 至 {last}"; first = z(run.first), last = z(run.last))
        }
    }
}

/// One or two paths, or the first and the number of the others.
pub(crate) fn znodes(paths: &[String]) -> Phrase {
    match paths {
        [first, others @ ..] if others.len() > 1 => {
            phrase!("{first} and {n} more", "{first} 和另外 {n} 个节点"; first, n = others.len())
        }
        _ => listed(paths.iter().map(ToPhrase::phrase).collect()),
    }
}

/// The candidate of a vote, with its last zxid.
pub(super) fn ballot(vote: &Vote) -> Phrase {
    phrase!("{leader} ({zxid})", "{leader}（{zxid}）"; leader = vote.leader, zxid = z(vote.zxid))
}

fn lost(messages: &[MessageRef]) -> Phrase {
    match messages {
        [] => Phrase::default(),
        [one] => phrase!(
            "{what} from {from} to {to} is lost.", "{from}发给{to}的 {what} 丢失。";
            what = message_ref(one), from = end(&one.from), to = end(&one.to)
        ),
        [a, b] => phrase!(
            "{a} to {to} and {b} to {other} are lost.", "途中发给{to}的 {a} 和发给{other}的 {b} 丢失。";
            a = message_ref(a), to = end(&a.to), b = message_ref(b), other = end(&b.to)
        ),
        many => {
            phrase!("{n} messages on their way are lost.", "途中的 {n} 条消息丢失。"; n = many.len())
        }
    }
}

fn died(server: ServerId, kind: CrashKind, point: Option<CrashPoint>, loss: Phrase) -> Phrase {
    let at = point.map(moment).map_or_else(Phrase::default, |at| {
        let at = &at;
        phrase!(" {at}", "{at}，"; at)
    });
    match kind {
        CrashKind::Process => phrase!(
            "The process of {server} dies{at}. What it has written stays on its disk.",
            "{at}{server} 的进程退出，已写入磁盘的内容保留。";
            server, at
        ),
        CrashKind::Power => phrase!(
            "{server} loses power{at}. {loss}", "{at}{server} 断电，{loss}"; server, at, loss
        ),
    }
}

/// Describes what a power loss did to unsynced writes. Some of them may survive, although nothing guaranteed that.
fn power_loss(lost: u64, kept: u64, torn: bool, undone: usize) -> Phrase {
    match (lost, kept) {
        (0, 0) if undone > 0 => phrase!(
            "A change to its directory was not on disk yet and is undone.",
            "目录的变更尚未落盘，已被撤销。"
        ),
        (0, 0) => phrase!(
            "All that it had written was on disk.",
            "断电前写入的内容均已落盘。"
        ),
        (0, 1) => phrase!(
            "One byte had no fsync yet and survives only by luck.",
            "有 1 字节尚未刷盘，只是侥幸保留了下来。"
        ),
        (0, _) => phrase!(
            "{kept} bytes had no fsync yet and survive only by luck.",
            "有 {kept} 字节尚未刷盘，只是侥幸保留了下来。";
            kept
        ),
        _ if torn && lost == 1 => phrase!(
            "One byte was not on disk yet and is lost. The last record is torn.",
            "尚未落盘的 1 字节丢失，最后一条记录残缺。"
        ),
        _ if torn => phrase!(
            "{lost} bytes were not on disk yet and are lost. The last record is torn.",
            "尚未落盘的 {lost} 字节丢失，最后一条记录残缺。";
            lost
        ),
        _ if lost == 1 => phrase!(
            "One byte was not on disk yet and is lost.",
            "尚未落盘的 1 字节丢失。"
        ),
        _ => phrase!(
            "{lost} bytes were not on disk yet and are lost.", "尚未落盘的 {lost} 字节丢失。"; lost
        ),
    }
}

/// A crash point in a few words.
pub(crate) fn moment(point: CrashPoint) -> Text {
    match point {
        CrashPoint::BeforeWrite => text!("before it writes", "写入之前"),
        CrashPoint::AfterWrite => text!("after the write, before the fsync", "写入之后、刷盘之前"),
        CrashPoint::AfterFsync => text!("after the fsync, before the ACK", "刷盘之后、ACK 之前"),
        CrashPoint::AfterAck => text!("when the ACK has arrived", "ACK 到达之后"),
        CrashPoint::BeforeCommit => text!("before it commits", "提交之前"),
        CrashPoint::AfterCommit => text!("after it commits", "提交之后"),
        CrashPoint::DuringSnapshot => text!("in the middle of a snapshot", "生成快照途中"),
        CrashPoint::DuringSync => text!("in the middle of synchronisation", "同步途中"),
        CrashPoint::BeforeEpoch => text!("before it writes an epoch file", "写入 epoch 文件之前"),
        CrashPoint::AfterEpoch => text!("when an epoch file is on disk", "epoch 文件落盘之后"),
    }
}

fn halted(server: ServerId, reason: &HaltReason) -> Phrase {
    let (what, why) = halt_parts(server, reason);
    phrase!("{what}: {why}.", "{what}：{why}。"; what, why)
}

/// The clauses for what a process did when it exited by itself, and why.
pub(crate) fn halt_parts(server: ServerId, reason: &HaltReason) -> (Phrase, Phrase) {
    let refuses = phrase!("{server} refuses to start", "{server} 拒绝启动"; server);
    let stops = phrase!("{server} stops itself", "{server} 自行停止"; server);
    match reason {
        HaltReason::Refused(why) => (refuses, findings::refusal_phrase(why)),
        HaltReason::Epochs(why) => (refuses, findings::epochs(why).phrase()),
        HaltReason::UnmatchedCommit { commit, .. } => (
            stops,
            phrase!(
                "COMMIT {zxid} is not for the proposal that is next",
                "COMMIT {zxid} 与下一个待提交的提案不符"; zxid = z(*commit)
            ),
        ),
        HaltReason::TruncFailed(to) => (
            stops,
            phrase!("it cannot cut its log back to {zxid}", "无法把事务日志截断到 {zxid}"; zxid = z(*to)),
        ),
        HaltReason::Poison(zxid) => (
            stops,
            phrase!("it cannot apply {zxid}", "无法应用 {zxid}"; zxid = z(*zxid)),
        ),
        HaltReason::NotAMember => (
            refuses,
            phrase!(
                "its id is not in its member list",
                "它的 myid 不在自己的成员列表中"
            ),
        ),
        HaltReason::DiskRefuses => (
            stops,
            phrase!("its disk takes no write at all", "磁盘拒绝一切写入"),
        ),
    }
}

/// Why a process exited by itself, in a few words.
pub(crate) fn halt_reason(reason: &HaltReason) -> Text {
    match reason {
        HaltReason::Refused(_) => text!("it cannot trust its disk", "磁盘内容不可信"),
        HaltReason::Epochs(_) => {
            text!("its epoch files contradict its log", "epoch 文件与日志矛盾")
        }
        HaltReason::UnmatchedCommit { .. } => text!("a COMMIT that does not fit", "COMMIT 对不上"),
        HaltReason::TruncFailed(_) => text!("its log cannot be cut", "日志无法截断"),
        HaltReason::Poison(_) => text!("a transaction that it cannot apply", "遇到无法应用的事务"),
        HaltReason::NotAMember => text!("it is not in its member list", "不在自己的成员列表中"),
        HaltReason::DiskRefuses => text!("its disk takes no write", "磁盘拒绝写入"),
    }
}

fn timer_fired(s: ServerId, timer: Timer) -> Phrase {
    match timer {
        Timer::Notify => phrase!("{s} sends its vote again.", "{s} 重发自己的选票。"; s),
        Timer::ReadOnly => {
            phrase!("{s} has still not found a leader.", "{s} 仍然没有找到 Leader。"; s)
        }
        Timer::Finalize => {
            phrase!("{s} has waited long enough for a better vote.", "{s} 等待更优选票的时间已到。"; s)
        }
        Timer::Reconnect => {
            phrase!("{s} tries again to reach its leader.", "{s} 再次尝试连接 Leader。"; s)
        }
        Timer::ReadTimeout => {
            phrase!("{s} has received nothing for too long.", "{s} 太久没有收到消息。"; s)
        }
        Timer::HalfTick => {
            phrase!("{s} sends heartbeats to its followers.", "{s} 向跟随自己的服务器发送心跳。"; s)
        }
        Timer::InitLimit => {
            phrase!("{s} has waited initLimit ticks.", "{s} 已等待 initLimit 个 tick。"; s)
        }
        Timer::SnapshotWalk => {
            phrase!("{s} writes more znodes into its snapshot.", "{s} 把下一批 znode 写入快照。"; s)
        }
        Timer::Reaper => phrase!(
            "{s} looks for empty containers and for znodes whose time is over.", "{s} 检查空的容器和到期的 TTL znode。"; s
        ),
        Timer::SessionBucket => {
            phrase!("{s} looks for sessions that have timed out.", "{s} 检查会话是否超时。"; s)
        }
        Timer::Turn => phrase!("{s} looks for what is due.", "{s} 检查有没有到期的任务。"; s),
        Timer::ObserverDelay => {
            phrase!("The pause of observer {s} is over.", "Observer {s} 的等待结束。"; s)
        }
    }
}

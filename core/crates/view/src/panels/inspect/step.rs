//! The inspection of a step: its cause, what changed, and its outcomes.

use super::rule::Explanation::{self, Plain, Quoted};
use super::source::Citation;
use super::{InspectContext, Inspection, meaning, message, words};
use crate::panels::inspect::target::Target;
use crate::words::caption;
use crate::words::rules::Sentence;
use crate::words::text::packet;
use zablab_sim::protocol::Timer;
use zablab_sim::world::{Cause, Outcome};
use zablab_store::base::Text;

/// The maximum number of messages listed.
const MESSAGES: usize = 8;

pub(super) fn inspect(look: &InspectContext<'_>) -> Option<Inspection> {
    let seen = look.step?;
    let step = seen.step;
    let said = caption::captions(step, look.world);
    let main = caption::main(&said);
    let about = main.map(caption::Caption::text).unwrap_or_default();
    let number = step.id.0 + 1;
    let title = text!("step {number}", "第 {number} 步"; number);
    let mut it = Inspection::new(title, about);
    it.plain(text!("when", "时间"), words::seconds(step.at.0));
    let actor = step.actor.end();
    if let Some(who) = actor.and_then(|end| message::who(look.world, end)) {
        it.plain(text!("by", "执行者"), &who.0);
        it.near(Text::same(who.0), who.1);
    }
    it.row(text!("cause", "起因"), cause(&step.cause));
    let change = caption::change(step);
    if !change.is_empty() {
        it.row(text!("what changed", "变化"), change);
    }
    for caption in said.iter().filter(|c| Some(*c) != main) {
        it.row(text!("also", "此外"), caption.text());
    }
    if let Cause::Delivered(m) | Cause::Dropped(m) = &step.cause {
        let (meaning, source) = meaning::of_message(&m.payload);
        it.explain(meaning, source, look.world.config());
        let word = packet::payload(&m.payload);
        it.near(
            text!("what arrived: {word}", "到达的消息：{word}"; word),
            Target::Message(m.id),
        );
    } else {
        let (meaning, code) = why(&step.cause);
        it.explain(meaning, Citation::code(code), look.world.config());
    }
    let led = [
        (seen.sender, text!("sent in", "发出于")),
        (seen.before, text!("previous step here", "此处的上一步")),
    ];
    for (step, which) in led {
        if let Some(step) = step {
            let n = step + 1;
            let name = text!("{which} #{n}", "{which} #{n}"; which, n);
            it.near(name, Target::Step(step));
        }
    }
    let sent = step.outcomes.iter().filter_map(|o| match o {
        Outcome::Sent(m) => Some(m),
        _ => None,
    });
    for m in sent.take(MESSAGES) {
        let (word, to) = (packet::payload(&m.payload), message::name(look.world, m.to));
        it.near(
            text!("sends {to} {word}", "发给 {to}：{word}"; to, word),
            Target::Message(m.id),
        );
    }
    Some(it)
}

/// Explains this kind of cause, and names the method that handles it.
fn why(cause: &Cause) -> (Explanation, &'static str) {
    match cause {
        Cause::Command(_) => (
            Plain(text!(
                "The user did this. It is a line of the script.",
                "这是用户的操作，也是脚本中的一行。"
            )),
            "ZabLab",
        ),
        Cause::Timer(timer) => timer_why(*timer),
        Cause::Synced { .. } => (
            Plain(text!(
                "The disk reports that everything written before this fsync is stored.",
                "磁盘报告：这次 fsync 之前写入的内容已落盘。"
            )),
            "SyncRequestProcessor.flush",
        ),
        Cause::Boot => (Quoted(&[Sentence::RecoverReplay]), "FileTxnSnapLog.restore"),
        Cause::LinkUp(_) => (
            Plain(text!(
                "Both processes run and the link works, so they can exchange votes.",
                "两端进程都在运行，链路正常，可以交换选票。"
            )),
            "QuorumCnxManager.connectOne",
        ),
        Cause::Opened(_) => (
            Plain(text!(
                "A server connected to the leader that it elected.",
                "服务器连接了它选出的 Leader。"
            )),
            "Learner.connectToLeader",
        ),
        Cause::Closed(_) => (
            Plain(text!(
                "The other side closed the connection or died, or a message was lost.",
                "对方关闭了连接或进程退出，或者有消息丢失。"
            )),
            "QuorumPeer.run",
        ),
        Cause::Passes(_) => (
            Plain(text!(
                "A full copy takes time. Each part that arrives shows both servers that the other one still works, so they do not give up.",
                "全量数据需要时间传输。每收到一部分，双方都知道对方还在，所以不会放弃。"
            )),
            "Learner.syncWithLeader",
        ),
        Cause::DiskFailed => (
            Plain(text!(
                "The disk refused a write. The server must not continue as if it were stored.",
                "磁盘拒绝了写入，服务器不能当作已落盘而继续。"
            )),
            "SyncRequestProcessor.run",
        ),
        Cause::ProgramWake => (
            Plain(text!(
                "The program of the client has waited long enough.",
                "客户端程序等待的时间到了。"
            )),
            "ZooKeeper recipes",
        ),
        Cause::Operator => (
            Plain(text!(
                "The work of an operator takes time and continues by itself.",
                "运维操作需要时间，会自行推进。"
            )),
            "zablab backup",
        ),
        _ => (
            Plain(text!(
                "The client manages its connection: it connects, sends a heartbeat, or gives up.",
                "客户端管理自己的连接：建立连接、发送心跳，或放弃。"
            )),
            "ClientCnxn.SendThread",
        ),
    }
}

fn timer_why(timer: Timer) -> (Explanation, &'static str) {
    match timer {
        Timer::Notify => (
            Quoted(&[Sentence::StandAgain]),
            "FastLeaderElection.lookForLeader",
        ),
        Timer::ReadOnly => (
            Plain(text!(
                "The election has lasted for two seconds or one tick, whichever is longer.",
                "选举已持续两秒或一个 tick（取较长者）。"
            )),
            "QuorumPeer.run",
        ),
        Timer::Finalize => (
            Quoted(&[Sentence::ElectWait, Sentence::ElectDecide]),
            "FastLeaderElection.lookForLeader",
        ),
        Timer::Reconnect => (
            Plain(text!(
                "The leader did not answer. The server tries again, five times in all.",
                "Leader 没有回应，服务器再试一次，总共最多五次。"
            )),
            "Learner.connectToLeader",
        ),
        Timer::ReadTimeout => (Quoted(&[Sentence::SuspectLeave]), "Learner.readPacket"),
        Timer::HalfTick => (
            Quoted(&[Sentence::PingSend, Sentence::PingDrop]),
            "Leader.lead",
        ),
        Timer::InitLimit => (Quoted(&[Sentence::ResignQuorum]), "Leader.waitForEpochAck"),
        Timer::SnapshotWalk => (
            Plain(text!(
                "A snapshot is written piece by piece while writes continue.",
                "快照分段写出，写入不停。"
            )),
            "ZooKeeperServer.takeSnapshot",
        ),
        Timer::Reaper => (
            Plain(text!(
                "From time to time, the leader looks for empty containers and for TTL znodes whose time is over.",
                "Leader 定期检查空的容器和到期的 TTL znode。"
            )),
            "ContainerManager.checkContainers",
        ),
        Timer::SessionBucket => (
            Plain(text!(
                "Sessions expire in groups, at the end of a tick.",
                "会话在 tick 结束时成批过期。"
            )),
            "SessionTrackerImpl.run",
        ),
        Timer::ObserverDelay => (
            Plain(text!(
                "An observer waits up to 200 ms before it looks for a leader, so that not all observers come at once.",
                "Observer 最多等待 200 ms 再寻找 Leader，以免所有 Observer 同时涌来。"
            )),
            "Observer.waitForObserverElectionDelay",
        ),
        Timer::Turn => (
            Plain(text!(
                "ZooKeeper has no such timer. Here no leader orders the writes, and each server works by its own clock.",
                "ZooKeeper 没有这种定时器。这里没有 Leader 给写入排序，每台服务器按自己的时钟行事。"
            )),
            "ZabLab",
        ),
    }
}

fn cause(cause: &Cause) -> Text {
    match cause {
        Cause::Command(_) => text!("the user", "用户操作"),
        Cause::Delivered(_) => text!("a message arrives", "消息到达"),
        Cause::Dropped(_) => text!(
            "a message arrives, but is not accepted",
            "消息到达，但未被接收"
        ),
        Cause::Timer(_) => text!("a timer runs out", "定时器到期"),
        Cause::Synced { .. } => text!("an fsync finishes", "一次 fsync 完成"),
        Cause::Boot => text!("the process starts", "进程启动"),
        Cause::LinkUp(_) => text!("votes can be exchanged", "可以交换选票"),
        Cause::Opened(_) => text!("a connection opens", "连接建立"),
        Cause::Closed(_) | Cause::ClientDisconnected(_) => {
            text!("a connection is gone", "连接断开")
        }
        Cause::Passes(_) => text!("part of a long message arrives", "长消息的一部分到达"),
        Cause::DiskFailed => text!("the disk reports an error", "磁盘报错"),
        Cause::ClientConnected => text!("a client's connection opens", "客户端连接建立"),
        Cause::ClientTimer => text!("a client wakes up", "客户端定时唤醒"),
        Cause::ProgramWake => text!("a client's program continues", "客户端程序继续"),
        Cause::Operator => text!("an operator's work continues", "运维操作继续"),
    }
}

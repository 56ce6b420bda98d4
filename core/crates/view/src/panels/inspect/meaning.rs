//! Explains each kind of message by its rule or in a sentence, with a reference to
//! ZooKeeper's code or the Zab paper.

use super::rule::Explanation::{self, Plain, Quoted};
use super::source::{Citation, Paper};
use crate::words::rules::{Rule, Sentence};
use zablab_sim::protocol::zab::packet::Packet;
use zablab_sim::protocol::{ClientPacket, ServerPacket};
use zablab_sim::world::Payload;

pub(super) fn of_message(payload: &Payload) -> (Explanation, Citation) {
    match payload {
        Payload::Peer(packet) => peer(packet),
        Payload::ToServer(ClientPacket::Connect { .. }) => (
            Plain(text!(
                "The client names its session and the newest zxid that it has seen. A server that is behind this zxid refuses it.",
                "客户端报告自己的会话，以及见过的最新 zxid。落后于该 zxid 的服务器会拒绝它。"
            )),
            Citation::code("ZooKeeperServer.processConnectRequest"),
        ),
        Payload::ToServer(ClientPacket::Request { .. }) => (
            Plain(text!(
                "A client sends a request. Its server answers reads itself, and sends writes to the leader.",
                "客户端的请求。它所连的服务器直接响应读请求，把写请求转发给 Leader。"
            )),
            Citation::code("ZooKeeperServer.processPacket"),
        ),
        Payload::ToClient(ServerPacket::Connected { .. }) => (
            Plain(text!(
                "The server accepts the session and sets its timeout, or says that the session is over.",
                "服务器接受会话并给出超时时间，或告知会话已结束。"
            )),
            Citation::code("ZooKeeperServer.finishSessionInit"),
        ),
        Payload::ToClient(ServerPacket::Event(_)) => (
            Plain(text!(
                "A watched znode has changed. This reaches the client before the new data does.",
                "被监听的 znode 有变化。通知先于新数据到达客户端。"
            )),
            Citation::code("WatchManager.triggerWatch"),
        ),
        Payload::ToClient(ServerPacket::Reply { .. }) => (
            Plain(text!(
                "The answer. For a write, OK means that it is committed and that this server has applied it.",
                "响应。对写请求来说，返回成功表示它已提交，而且这台服务器已应用。"
            )),
            Citation::code("FinalRequestProcessor.processRequest"),
        ),
    }
}

fn peer(packet: &Packet) -> (Explanation, Citation) {
    match packet {
        Packet::Notification { .. } => (
            Plain(text!(
                "A vote, and the state of its sender. Only the newest vote of each server counts.",
                "一张选票，附发送者的状态。每台服务器只有最新的一张有效。"
            )),
            Citation::of_phase("FastLeaderElection.sendNotifications", Paper::Oracle),
        ),
        Packet::FollowerInfo { .. } | Packet::ObserverInfo { .. } => (
            Quoted(&[Sentence::ReportEpoch]),
            Citation::of_phase("Learner.registerWithLeader", Paper::Discovery),
        ),
        Packet::LeaderInfo { .. } => (
            Quoted(&[Sentence::OfferChoose, Sentence::OfferSend]),
            Citation::of_phase("LearnerHandler.run", Paper::Discovery),
        ),
        Packet::AckEpoch { .. } => (
            Quoted(&[
                Sentence::PromiseAbove,
                Sentence::PromiseSend,
                Sentence::PromiseEqual,
            ]),
            Citation::of_phase("Learner.registerWithLeader", Paper::Discovery),
        ),
        Packet::Diff { .. } => (
            Quoted(&[Sentence::AlignEach, Sentence::AlignDiff]),
            Citation::of_phase("LearnerHandler.syncFollower", Paper::Synchronization),
        ),
        Packet::Snap { .. } => (
            Quoted(Rule::Align.sentences()),
            Citation::of_phase("LearnerHandler.syncFollower", Paper::Synchronization),
        ),
        Packet::Trunc { .. } => (
            Quoted(&[Sentence::TrimTrunc]),
            Citation::of_phase("LearnerHandler.syncFollower", Paper::Synchronization),
        ),
        Packet::NewLeader { .. } => (
            Quoted(&[Sentence::AdoptHistory, Sentence::AdoptEpoch]),
            Citation::of_phase("Learner.syncWithLeader", Paper::Synchronization),
        ),
        Packet::UpToDate => (
            Quoted(&[Sentence::EstablishQuorum, Sentence::EstablishAnswer]),
            Citation::of_phase("Learner.syncWithLeader", Paper::Synchronization),
        ),
        Packet::Proposal(_) => (
            Quoted(&[Sentence::ProposeResult, Sentence::ProposeSend]),
            Citation::of_phase("Leader.propose", Paper::Broadcast),
        ),
        Packet::Ack { zxid } if zxid.is_epoch_start() => (
            Quoted(&[Sentence::AdoptHistory, Sentence::AdoptEpoch]),
            Citation::of_phase("Learner.syncWithLeader", Paper::Synchronization),
        ),
        Packet::Ack { .. } => (
            Quoted(&[Sentence::LogAppend]),
            Citation::of_phase("SendAckRequestProcessor.processRequest", Paper::Broadcast),
        ),
        Packet::Commit {
            next_leader: Some(_),
            ..
        }
        | Packet::Inform(_, Some(_)) => (
            Plain(text!(
                "A majority of the old and of the new member list has the change. The receiver now counts by the new list, under the leader that this message names.",
                "新旧两份成员列表都有过半的服务器收到了这次变更。接收方从此按新列表计数，并跟随消息中指定的 Leader。"
            )),
            Citation::code("Leader.commitAndActivate"),
        ),
        Packet::Commit { .. } => (
            Quoted(&[Sentence::CommitQuorum]),
            Citation::of_phase("Leader.commit", Paper::Broadcast),
        ),
        Packet::Inform(..) => (
            Plain(text!(
                "A committed write for an observer. It has no vote, so it gets no proposal before.",
                "发给 Observer 的已提交写入。Observer 不投票，所以事先不会收到提案。"
            )),
            Citation::code("Leader.inform"),
        ),
        Packet::Ping { .. } | Packet::PingReply { .. } => (
            Plain(text!(
                "A heartbeat. The answer also names the sessions that are still active. ZooKeeper calls both PING.",
                "心跳。回应中还带有仍然活跃的会话。在 ZooKeeper 里两者都叫 PING。"
            )),
            Citation::code("LearnerHandler.ping"),
        ),
        Packet::Gossip(_) => (
            Plain(text!(
                "Here no leader orders the writes. A server tells a neighbour what is new, and the newer value wins. ZooKeeper has no such message.",
                "这里没有 Leader 给写入排序。服务器把新内容告诉一个邻居，较新的值胜出。ZooKeeper 没有这种消息。"
            )),
            Citation::code("ZabLab"),
        ),
        Packet::Stamped(_) => (
            Plain(text!(
                "Here no leader orders the writes. Each one carries the time of the server that took it. ZooKeeper has no such message.",
                "这里没有 Leader 给写入排序。每次写入都带着接收它的服务器的时间。ZooKeeper 没有这种消息。"
            )),
            Citation::code("ZabLab"),
        ),
        Packet::Request { .. } => (
            Quoted(&[Sentence::ServeClients]),
            Citation::code("Learner.request"),
        ),
        Packet::Revalidate { .. } | Packet::Revalidated { .. } => (
            Plain(text!(
                "A client has come back with its session. The leader knows whether the session is still open. ZooKeeper calls both question and answer REVALIDATE.",
                "客户端带着原来的会话回来了，会话是否仍有效由 Leader 判断。在 ZooKeeper 里问答都叫 REVALIDATE。"
            )),
            Citation::code("Learner.validateSession"),
        ),
        Packet::Sync { .. } => (
            Plain(text!(
                "A client wants to read nothing older than now. The answer comes after all writes that are under way.",
                "客户端要求读到的数据不早于此刻。响应排在所有进行中的写入之后。"
            )),
            Citation::code("Leader.processSync"),
        ),
    }
}

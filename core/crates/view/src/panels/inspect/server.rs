//! Inspects a server: its role, epochs and zxids, timers and disk.

use super::rule::Explanation::{Plain, Quoted};
use super::source::{Citation, Paper};
use super::{InspectContext, Inspection, members, words};
use crate::facts::members::machines;
use crate::panels::full_view::frame::{Power, ServerRow, Zx};
use crate::panels::inspect::target::Target;
use crate::words::caption;
use crate::words::describe::wire;
use crate::words::rules::Sentence;
use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::peer::RoleState;
use zablab_sim::protocol::zab::state::{Phase, Role};
use zablab_sim::protocol::{Config, Timer};
use zablab_sim::world::{End, Host};
use zablab_store::base::{ServerId, Text};
use zablab_store::storage::ReadFiles;

/// The maximum number of clients listed.
const CLIENTS: usize = 16;

pub(super) fn inspect(id: ServerId, look: &InspectContext<'_>) -> Option<Inspection> {
    let row = look.frame.servers.iter().find(|row| row.id == id)?;
    let host = machines::find(look.world, id)?;
    let mut it = Inspection::new(Text::same(id.to_string()), about(row));
    numbers(&mut it, row, host);
    members::rows(&mut it, host, look.world);
    if let Some(peer) = &host.process {
        memory(&mut it, look, host, peer);
    }
    disk(&mut it, row, host, look.world.config());
    reason(&mut it, row, look.world.config());
    if let Some(leader) = row.leader.filter(|leader| *leader != id) {
        it.near(
            text!("its leader {leader}", "它的 Leader {leader}"; leader),
            Target::Server(leader),
        );
        it.near_link(id, leader);
    }
    let clients = look.frame.clients.iter();
    for client in clients.filter(|c| c.server == Some(id)).take(CLIENTS) {
        let name = &client.name;
        let text = text!("client {name}", "客户端 {name}"; name);
        it.near(text, Target::Client(client.id));
    }
    for name in host.disk.names().iter().rev() {
        it.near(
            Text::same(name.to_string()),
            Target::File(id, name.to_string()),
        );
    }
    Some(it)
}

fn about(row: &ServerRow) -> Text {
    match (&row.power, row.role, row.phase) {
        (Power::PowerLost, ..) => text!("no power", "断电"),
        (Power::Killed, ..) => text!("process killed", "进程被杀"),
        (Power::NotStarted, ..) => text!("not started", "未启动"),
        (Power::Halted(why), ..) => text!("stopped itself: {why}", "自行停止：{why}"; why),
        (Power::Paused, ..) => text!("frozen (SIGSTOP)", "已冻结（SIGSTOP）"),
        (Power::Up, ..) if row.read_only => text!("no leader, read-only", "没有 Leader，只读模式"),
        (Power::Up, Some(Role::Following), Some(phase)) if !row.counts => {
            text!("follower without a vote, {phase}", "没有投票权的 Follower，{phase}"; phase = caption::phase(phase))
        }
        (Power::Up, Some(Role::Looking), _) => words::role(Role::Looking),
        (Power::Up, Some(role), Some(phase)) => {
            let (role, phase) = (words::role(role), caption::phase(phase));
            text!("{role}, {phase}", "{role}，{phase}"; role, phase)
        }
        (Power::Up, ..) => text!("starting", "正在启动"),
    }
}

fn numbers(it: &mut Inspection, row: &ServerRow, host: &Host) {
    if let (Some(role), Some(phase)) = (row.role, row.phase) {
        it.row(text!("role", "角色"), words::role(role));
        it.row(text!("phase", "阶段"), caption::phase(phase));
    }
    if row.power.has_memory() {
        it.row(text!("leader", "Leader"), words::list(row.leader));
    }
    if row.claims {
        it.row(
            text!("majority", "过半"),
            text!(
                "thinks that it leads, but no majority follows",
                "自认 Leader，但没有过半的服务器跟随"
            ),
        )
        .bad = true;
    }
    it.plain(Text::same("acceptedEpoch"), row.accepted);
    it.plain(Text::same("currentEpoch"), row.current);
    match host.process.as_ref().map(Peer::status) {
        Some(status) => {
            it.zxid(text!("last logged", "最后写入日志"), status.logged.into());
            it.zxid(text!("last committed", "最后提交"), status.committed.into());
            it.zxid(text!("last applied", "最后应用"), status.applied.into());
        }
        None => {
            let newest = row.reaches.unwrap_or_default();
            it.zxid(text!("newest on disk", "磁盘上最新"), newest);
        }
    }
}

fn memory(it: &mut Inspection, look: &InspectContext<'_>, host: &Host, peer: &Peer) {
    if peer.role() == Role::Looking {
        let vote = peer.vote();
        let zxid: Zx = vote.zxid.into();
        if vote.leader.0 > 0 {
            it.plain(text!("vote", "选票"), format!("{} ({zxid})", vote.leader));
        }
        it.plain(text!("round", "轮次"), peer.round());
    }
    if let RoleState::Leading(leading) = peer.part() {
        let learners = leading.learners.keys();
        it.row(text!("learners", "学习者"), words::list(learners));
        it.plain(
            text!("proposals not committed", "未提交的提案"),
            leading.outstanding.len(),
        );
        it.plain(text!("sessions", "会话"), leading.sessions.len());
    }
    let clients = peer.service().connections();
    let clients = clients.map(|(id, _)| wire::name(End::Client(id), look.world));
    it.row(text!("clients here", "连接的客户端"), words::list(clients));
    if let Some(walk) = peer.walk() {
        let (done, all) = (walk.nodes_done(), peer.db().tree.len());
        it.plain(
            text!("snapshot under way", "正在生成快照"),
            format!("{done}/{all}"),
        );
    }
    let now = look.world.now();
    for timer in Timer::ALL {
        if let Some(at) = host.timer(timer).filter(|_| !host.paused) {
            let left = Text::same(words::seconds(at.since(now).as_us()));
            it.row(words::timer(timer), left);
        }
    }
}

fn disk(it: &mut Inspection, row: &ServerRow, host: &Host, config: &Config) {
    let disk = &row.disk;
    if let Some(file) = &disk.file {
        it.plain(text!("newest log", "最新日志"), file);
        it.plain(
            text!("on disk, not yet", "已落盘，未落盘"),
            format!("{} B, {} B", disk.durable, disk.pending),
        );
    }
    for name in host.disk.names() {
        let bytes = host.disk.file(&name).map_or(0, |it| it.pending_bytes());
        let risk = match host.disk.name_is_durable(&name) {
            false => text!("name not on disk", "文件名未落盘"),
            true if bytes == 0 || disk.file.as_deref() == Some(&*name) => continue,
            true => text!("{bytes} B not on disk yet", "{bytes} B 未落盘"; bytes),
        };
        it.row(Text::same(name.to_string()), risk);
    }
    it.row(Text::same("forceSync"), words::yes_no(config.force_sync))
        .bad = !config.force_sync;
    let mut bad = |what| it.row(text!("disk", "磁盘"), what).bad = true;
    if disk.full {
        bad(text!("full: writes are refused", "已满：拒绝写入"));
    }
    if disk.lying {
        bad(text!(
            "lies: reports writes as stored that are not",
            "谎报：没有落盘，也返回成功"
        ));
    }
    if host.slow > 1 {
        let times = host.slow;
        it.row(
            Text::same("fsync"),
            text!("{times} times slower", "慢 {times} 倍"; times),
        )
        .bad = true;
    }
    if host.clock_offset_ms != 0 {
        it.plain(
            text!("wall clock", "系统时钟"),
            format!("{:+} ms", host.clock_offset_ms),
        );
    }
}

/// Adds the general explanation of the server's current role and phase.
fn reason(it: &mut Inspection, row: &ServerRow, config: &Config) {
    let (meaning, source) = match (row.role, row.phase) {
        (None, _) => (
            Plain(text!(
                "It is down. Its memory is gone, and only its disk is left.",
                "它没有运行。内存已丢失，只剩磁盘上的内容。"
            )),
            Citation::code("QuorumPeerMain.runFromConfig"),
        ),
        (Some(_), _) if row.read_only => (
            Plain(text!(
                "It has no leader and goes on voting. Meanwhile it serves reads from its own tree, which may be out of date, and refuses writes.",
                "它没有 Leader，仍在参加选举。在此期间它用自己的数据树回答读请求，数据可能过时；写请求一律拒绝。"
            )),
            Citation::code("ReadOnlyZooKeeperServer"),
        ),
        (Some(Role::Following), Some(Phase::Broadcast)) if !row.counts => (
            Plain(text!(
                "It is no voter in the member list of its leader. It logs proposals and serves clients, but its ACKs do not count.",
                "在 Leader 的成员列表里，它不是投票服务器。它照常记录提案、服务客户端，但它的 ACK 不算数。"
            )),
            Citation::code("SyncedLearnerTracker.addAck"),
        ),
        (Some(Role::Looking), _) => (
            Quoted(&[Sentence::PreferHigher, Sentence::PreferOrder]),
            Citation::of_phase("FastLeaderElection.lookForLeader", Paper::Oracle),
        ),
        (Some(Role::Leading), Some(Phase::Broadcast)) => (
            Plain(text!(
                "Enough voters have its whole log, so it can number new writes.",
                "足够多的服务器已有它的全部日志，所以它可以给新的写入编号。"
            )),
            Citation::of_phase("Leader.lead", Paper::Broadcast),
        ),
        (Some(Role::Leading), _) => (
            Plain(text!(
                "It is elected. It must not propose writes before a majority has accepted the new epoch and has its log.",
                "它已当选。但要等过半的服务器接受新 epoch，并有了它的日志，它才能发出提案。"
            )),
            Citation::of_phase("Leader.lead", Paper::Discovery),
        ),
        (Some(Role::Following), Some(Phase::Broadcast)) => (
            Quoted(&[Sentence::LogAppend]),
            Citation::of_phase("Follower.followLeader", Paper::Broadcast),
        ),
        (Some(Role::Observing), Some(Phase::Broadcast)) => (
            Plain(text!(
                "It has the log of the leader and gets every committed write, but it never votes or sends ACKs.",
                "它已有 Leader 的日志，也会收到每条已提交的事务，但不投票，也不回 ACK。"
            )),
            Citation::code("Observer.observeLeader"),
        ),
        (Some(_), _) => (
            Plain(text!(
                "It has found a leader. It first copies what it lacks, and then serves clients.",
                "它找到了 Leader，先补齐缺少的数据，再服务客户端。"
            )),
            Citation::of_phase("Learner.syncWithLeader", Paper::Synchronization),
        ),
    };
    it.explain(meaning, source, config);
}

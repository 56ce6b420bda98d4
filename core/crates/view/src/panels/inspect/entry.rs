//! Inspects a transaction, on one server or on all.

use super::rule::Explanation::{self, Plain, Quoted};
use super::source::{Citation, Paper};
use super::{InspectContext, Inspection, words};
use crate::facts::members::quorum;
use crate::facts::writes::{Fate, Told, WriteState};
use crate::panels::full_view::frame::{CellState, Zx};
use crate::panels::inspect::target::Target;
use crate::words::rules::Sentence;
use crate::words::text::packet;
use zablab_sim::protocol::Protocol;
use zablab_sim::protocol::zab::peer::RoleState;
use zablab_sim::world::World;
use zablab_store::base::{ServerId, Text};
use zablab_store::model::Record;
use zablab_store::storage::codec;

/// The bytes that a log adds to each record: the header and the end marker.
const FRAME: usize = 13;

/// Builds the inspector panel's content for a transaction in one server's log.
pub(super) fn on_server(server: ServerId, zx: Zx, look: &InspectContext<'_>) -> Option<Inspection> {
    let write = look.write?;
    let place = write.places.iter().find(|it| it.server == server)?;
    let cell = place.cell(write.told);
    let about = words::cell(cell);
    let title = text!("{zx} on {server}", "{server} 上的 {zx}"; zx, server);
    let mut it = Inspection::new(title, about.clone());
    it.row(text!("here", "此处"), about);
    it.row(
        text!("survives a power loss", "断电后仍在"),
        words::yes_no(cell.durable),
    );
    it.row(
        text!("it returned OK to a client", "由它返回成功"),
        words::yes_no(cell.told),
    );
    reason(&mut it, cell.state);
    general(&mut it, zx, write.record.as_ref()?, write);
    holders(&mut it, look, write);
    it.near(
        text!("{zx} on all servers", "所有服务器上的 {zx}"; zx),
        Target::Transaction(zx),
    );
    it.near(Text::same(server.to_string()), Target::Server(server));
    Some(it)
}

/// Builds the inspector panel's content for a transaction across all servers.
pub(super) fn everywhere(zx: Zx, look: &InspectContext<'_>) -> Option<Inspection> {
    let write = look.write?;
    let mut it = Inspection::new(Text::same(zx.to_string()), heading(write));
    general(&mut it, zx, write.record.as_ref()?, write);
    let places = write.places.iter();
    for place in places.filter(|it| !look.world.host(it.server).is_spare) {
        let cell = place.cell(write.told);
        it.row(Text::same(place.server.to_string()), words::cell(cell));
    }
    holders(&mut it, look, write);
    it.explain(
        match write.lists.change() {
            Some(_) => Plain(text!(
                "A change of the member list was pending when it was proposed. So it needs ACKs from a majority of the old list and from a majority of the new one.",
                "提出它时有一份成员列表待定，所以新旧两份列表都要有过半的 ACK，它才能提交。"
            )),
            None => rule(look.world),
        },
        Citation::of_phase("Leader.tryToCommit", Paper::Broadcast),
        look.world.config(),
    );
    for row in &look.frame.servers {
        let server = row.id;
        it.near(
            text!("on {server}", "在 {server} 上"; server),
            Target::Entry(server, zx),
        );
    }
    Some(it)
}

fn heading(write: &WriteState) -> Text {
    let got_ok = matches!(write.told, Told::Ok(_));
    match write.fate {
        Fate::Kept | Fate::AtRisk if got_ok => {
            text!("committed, client got OK", "已提交，已返回成功")
        }
        Fate::Kept | Fate::AtRisk => {
            text!("committed, no client got OK yet", "已提交，尚未返回成功")
        }
        Fate::Lost(gone) if got_ok => {
            text!("lost, although its client got OK: {why}", "已返回成功，却丢失了：{why}"; why = gone.text())
        }
        Fate::Lost(gone) => {
            text!("committed, but lost: {why}", "已提交却丢失：{why}"; why = gone.text())
        }
        Fate::Dropped(gone) => text!("not committed: {why}", "未提交：{why}"; why = gone.text()),
        Fate::Open | Fate::NotSent | Fate::OnItsWay | Fate::NeverProposed => {
            text!("not committed", "未提交")
        }
    }
}

/// Explains when a write counts as committed in this run.
fn rule(world: &World) -> Explanation {
    match world.config().protocol {
        Protocol::Zab if quorum::half_decides(world) => Plain(text!(
            "In this run half of the voters are enough to commit it, and to elect a leader. Two halves may share no server, so a later leader may not have it.",
            "这次运行中，半数的投票服务器就能提交，也能选出 Leader。两个“半数”可能没有共同的服务器，所以以后的 Leader 可能缺少该事务。"
        )),
        Protocol::Zab => Quoted(&[Sentence::CommitQuorum]),
        Protocol::WaitForAll => Plain(text!(
            "In this run it is committed when the leader has ACKs from all voters.",
            "这次运行中，Leader 收到所有投票服务器的 ACK，它才提交。"
        )),
        Protocol::ByTimestamp | Protocol::Gossip => Plain(text!(
            "This run has no leader. Each server carries it out by itself, under a number of its own.",
            "这次运行没有 Leader。每台服务器各自执行它，并各自编号。"
        )),
    }
}

fn general(it: &mut Inspection, zx: Zx, record: &Record, write: &WriteState) {
    it.zxid(Text::same("zxid"), zx);
    it.plain(text!("what", "内容"), packet::txn(record));
    let header = &record.txn.header;
    it.plain(
        text!("session, request", "会话，请求号"),
        format!("{}, {}", header.session, header.cxid),
    );
    let bytes = codec::encode_txn(&record.txn).len() + FRAME;
    it.plain(text!("in a log", "在日志中"), format!("{bytes} B"));
    let at = |step: Option<u64>| step.map_or_else(words::none, |s| Text::same(format!("#{s}")));
    it.row(text!("first seen in", "首次出现于"), at(write.proposed_in));
    it.row(text!("committed in", "提交于"), at(write.committed_in));
    let ok = write
        .answered_in
        .filter(|_| matches!(write.told, Told::Ok(_)));
    it.row(text!("client got OK in", "返回成功于"), at(ok));
}

/// Adds rows for the disks that hold the write, and for the acknowledgements that a leader has.
fn holders(it: &mut Inspection, look: &InspectContext<'_>, write: &WriteState) {
    let labels = [
        text!("on disk at", "已落盘的服务器"),
        text!("in the pending list", "待定列表中已落盘的"),
    ];
    for (label, list) in labels.into_iter().zip(quorum::distinct(&write.lists)) {
        let holders = write.durable_on.iter().filter(|id| list.is_voter(**id));
        let (count, names) = (holders.clone().count(), words::list(holders));
        it.row(
            label,
            text!(
                "{names} ({count}; {needed} are needed)",
                "{names}（{count} 台，需要 {needed} 台）";
                names, count, needed = quorum::disks_needed_in(look.world, list)
            ),
        );
    }
    for host in look.world.hosts() {
        let Some(RoleState::Leading(leading)) = host.process.as_ref().map(|p| p.part()) else {
            continue;
        };
        let proposal = write.zxid.and_then(|zxid| leading.outstanding.get(&zxid));
        if let Some(proposal) = proposal.filter(|it| Some(&it.record) == write.record.as_ref()) {
            let acks = words::list(proposal.acks.iter());
            let name = host.id;
            it.row(
                text!("ACKs that {name} has", "{name} 已收到的 ACK"; name),
                acks,
            );
        }
    }
}

fn reason(it: &mut Inspection, state: CellState) {
    let (text, code) = match state {
        CellState::Missing => (
            text!(
                "It has not reached this server, or it was lost before it was on disk.",
                "它没有到达这台服务器，或者落盘之前就丢失了。"
            ),
            "Follower.processPacket",
        ),
        CellState::Truncated => (
            text!(
                "The new leader does not have it, so this server cut it off its log.",
                "新 Leader 未收到该事务，所以这台服务器把它从事务日志中截掉了。"
            ),
            "ZKDatabase.truncateLog",
        ),
        CellState::Stray => (
            text!(
                "The leader does not have it, but the data of this server shows it: an old snapshot brought it back.",
                "Leader 没有该事务，但这台服务器的数据里有：它从旧快照里又回来了。"
            ),
            "FileTxnSnapLog.truncateLog",
        ),
        CellState::Proposed => (
            text!(
                "It is not on disk yet, so a power loss would lose it. The ACK normally waits for the disk.",
                "它尚未落盘，此时断电会丢失。通常要等落盘之后才回 ACK。"
            ),
            "SyncRequestProcessor.run",
        ),
        CellState::Durable => (
            text!(
                "It is on disk, so the server can send its ACK. It is committed when the leader has ACKs from a majority.",
                "它已落盘，服务器可以回复 ACK。Leader 收到过半的 ACK 后就会提交。"
            ),
            "SyncRequestProcessor.flush",
        ),
        CellState::Committed => (
            text!(
                "It is committed. This server has not applied it yet, or it is down.",
                "它已提交。这台服务器尚未应用，或者没有运行。"
            ),
            "CommitProcessor.run",
        ),
        CellState::Applied => (
            text!(
                "It is committed, and clients of this server can read it.",
                "它已提交，这台服务器的客户端可以读到。"
            ),
            "FinalRequestProcessor.processRequest",
        ),
    };
    it.because(text, Citation::of_phase(code, Paper::Broadcast));
}

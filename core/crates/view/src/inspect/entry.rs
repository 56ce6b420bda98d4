//! A transaction: on one server, and on all.

use super::source::{Paper, Source};
use super::{Inspection, Look, Txn, words};
use crate::frame::{Cell, CellState, ServerRow, Zx};
use crate::target::Target;
use crate::text::packet;
use zablab_sim::protocol::zab::peer::Part;
use zablab_store::base::{ServerId, Text};
use zablab_store::storage::codec;

/// Frame and end byte of a record in a log.
const FRAME: usize = 13;

/// The transaction in the log of one server.
pub(super) fn on_server(server: ServerId, zx: Zx, look: &Look<'_>) -> Option<Inspection> {
    let row = look.frame.servers.iter().find(|row| row.id == server)?;
    let txn = look.txn?;
    let cell = cell(look, row, zx);
    let about = cell.map_or_else(|| text!("decided long ago", "早已确定"), words::cell);
    let title = text!("{zx} on {server}", "{server} 上的 {zx}"; zx, server);
    let mut it = Inspection::new(title, about.clone());
    it.row(text!("here", "此处"), about);
    if let Some(cell) = cell {
        it.row(
            text!("survives a power loss", "断电后仍在"),
            words::yes_no(cell.durable),
        );
        it.row(
            text!("it returned OK to a client", "由它返回成功"),
            words::yes_no(cell.told),
        );
        reason(&mut it, cell.state);
    }
    general(&mut it, zx, txn);
    holders(&mut it, look, zx);
    it.near(
        text!("{zx} on all servers", "所有服务器上的 {zx}"; zx),
        Target::Transaction(zx),
    );
    it.near(Text::same(server.to_string()), Target::Server(server));
    Some(it)
}

/// The transaction on all servers.
pub(super) fn everywhere(zx: Zx, look: &Look<'_>) -> Option<Inspection> {
    let txn = look.txn?;
    let about = match (txn.committed, txn.told) {
        (_, Some(_)) => text!("committed, client got OK", "已提交，已返回成功"),
        (Some(_), None) => text!("committed, no client got OK yet", "已提交，尚未返回成功"),
        (None, _) => text!("not committed", "未提交"),
    };
    let mut it = Inspection::new(Text::same(zx.to_string()), about);
    general(&mut it, zx, txn);
    for row in &look.frame.servers {
        if let Some(cell) = cell(look, row, zx) {
            it.row(Text::same(row.id.to_string()), words::cell(cell));
        }
    }
    holders(&mut it, look, zx);
    it.because(
        text!("It is committed when the leader has ACKs from a majority. Later leaders are elected by a majority too, and two majorities always share a server.", "领导者收到过半的 ACK，它就提交了。以后的领导者也要过半的服务器选出，而两个“过半”至少重叠一台服务器。"),
        Source::of_phase("Leader.tryToCommit", Paper::Broadcast),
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

/// What the bench shows of it, when it has a column.
fn cell(look: &Look<'_>, row: &ServerRow, zx: Zx) -> Option<Cell> {
    let at = look.frame.columns.shown.iter().position(|z| *z == zx)?;
    row.cells.get(at).copied()
}

fn general(it: &mut Inspection, zx: Zx, txn: Txn<'_>) {
    it.zxid(Text::same("zxid"), zx);
    it.plain(text!("what", "内容"), packet::txn(txn.record));
    let header = &txn.record.txn.header;
    it.plain(
        text!("session, request", "会话，请求号"),
        format!("{}, {}", header.session, header.cxid),
    );
    let bytes = codec::encode_txn(&txn.record.txn).len() + FRAME;
    it.plain(text!("in a log", "在日志中"), format!("{bytes} B"));
    let at =
        |step: Option<u64>| step.map_or_else(words::none, |s| Text::same(format!("#{}", s + 1)));
    it.row(text!("first seen in", "首次出现于"), at(Some(txn.seen)));
    it.row(text!("committed in", "提交于"), at(txn.committed));
    it.row(text!("client got OK in", "返回成功于"), at(txn.told));
}

/// Whose disks hold it, and whose acknowledgements a leader has.
fn holders(it: &mut Inspection, look: &Look<'_>, zx: Zx) {
    let voters = look.frame.servers.iter().filter(|row| !row.observer);
    let held = voters.filter(|row| cell(look, row, zx).is_some_and(|c| c.durable));
    let held: Vec<ServerId> = held.map(|row| row.id).collect();
    if look.frame.columns.shown.contains(&zx) {
        let (count, needed) = (held.len(), look.frame.ensemble.majority);
        let names = words::list(held);
        it.row(
            text!("on disk at", "已落盘的服务器"),
            text!(
                "{names} ({count}; {needed} are needed)",
                "{names}（{count} 台，需要 {needed} 台）";
                names, count, needed
            ),
        );
    }
    for host in look.world.hosts() {
        let Some(Part::Leading(leading)) = host.process.as_ref().map(|p| p.part()) else {
            continue;
        };
        if let Some(proposal) = leading.outstanding.get(&zx.into()) {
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
                "新领导者没有它，所以这台服务器把它从日志中截掉了。"
            ),
            "ZKDatabase.truncateLog",
        ),
        CellState::Stray => (
            text!(
                "The leader does not have it, but the data of this server shows it: an old snapshot brought it back.",
                "领导者没有它，但这台服务器的数据里有：它从旧快照里又回来了。"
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
                "它已落盘，服务器可以回复 ACK。领导者收到过半的 ACK 后就会提交。"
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
    it.because(text, Source::of_phase(code, Paper::Broadcast));
}

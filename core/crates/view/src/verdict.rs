//! The line under the lens: who holds one transaction, and what follows from it.

use super::clients::HISTORY;
use super::followed::Followed;
use super::frame::{CellState, ServerRow, Slot, Verdict};
use super::quorum::disks_needed;
use super::rows::{Fate, serves};
use zablab_sim::protocol::Protocol;
use zablab_sim::protocol::zab::peer::Part;
use zablab_sim::world::{Client, Invocation, RequestOutcome, World};
use zablab_store::base::Text;
use zablab_store::model::{ErrorCode, Record, TxnBody, Zxid};

/// The verdict on `zxid`, which stands at `column` of the rows.
pub(super) fn verdict(
    world: &World,
    rows: &[ServerRow],
    column: usize,
    zxid: Zxid,
    fate: &Fate,
) -> Verdict {
    let protocol = world.config().protocol;
    let fate = &Fate {
        committed: fate.committed && fate.won != Some(false),
        ..fate.clone()
    };
    let slot = |row: &ServerRow| {
        let cell = row.cells.get(column).copied().unwrap_or_default();
        Slot::new(row.id, cell, !row.power.has_memory())
    };
    let voters = rows.iter().filter(|row| !row.observer);
    let slots: Vec<Slot> = voters.map(slot).collect();
    let held = slots.iter().filter(|slot| slot.durable).count();
    let (disks, needed) = ((held, slots.len()), disks_needed(world));
    let quorum = held >= needed;
    let mut cells = rows.iter().filter_map(|row| row.cells.get(column));
    let is_anywhere = cells.clone().any(|cell| cell.state.is_held());
    let told = cells.any(|cell| cell.told && !cell.other);
    Verdict {
        zxid: zxid.into(),
        majority: u8::try_from(needed).unwrap_or(u8::MAX),
        fact: stray(world, rows, column, fate)
            .unwrap_or_else(|| fact(disks, (quorum, protocol), fate, is_anywhere)),
        reason: match is_anywhere || fate.committed || fate.overruled.is_some() {
            true => reason(world, zxid, fate, told, quorum),
            false => text!("no server has it any more", "已经没有服务器保存它"),
        },
        slots,
    }
}

/// A write that the leader does not have, and that somebody shows all the same.
fn stray(world: &World, rows: &[ServerRow], column: usize, fate: &Fate) -> Option<Text> {
    let cell = |row: &&ServerRow| row.cells.get(column).map(|cell| cell.state);
    let uncommitted = fate.record.as_ref().filter(|_| !fate.committed);
    let served = |id| uncommitted.is_some_and(|it| serves(world.host(id), it));
    let shows = rows
        .iter()
        .filter(|row| cell(row) == Some(CellState::Stray) || served(row.id));
    let who = Text::list(shows.map(|row| row.id));
    match (who.is_empty(), fate.committed) {
        (true, _) => None,
        (_, true) => Some(
            text!("committed, but only in the data of {who}", "已提交，却只在 {who} 的数据里"; who),
        ),
        (_, false) => Some(
            text!("not committed, but in the data of {who}", "没有提交，却在 {who} 的数据里"; who),
        ),
    }
}

fn fact(
    (held, all): (usize, usize),
    (enough, protocol): (bool, Protocol),
    fate: &Fate,
    is_anywhere: bool,
) -> Text {
    match (fate.committed, enough) {
        (true, _) if fate.overruled.is_some() || !is_anywhere => text!(
            "committed, but lost; on {held} of {all} disks",
            "已提交却丢失；{held}/{all} 台已落盘";
            held, all
        ),
        (false, _) if fate.overruled.is_some() => {
            text!("on {held} of {all} disks: no effect", "{held}/{all} 台已落盘，未生效"; held, all)
        }
        (false, _) if fate.won == Some(false) || !is_anywhere => {
            text!("not committed; {held} of {all} disks", "未提交；{held}/{all} 台已落盘"; held, all)
        }
        (true, _) => {
            text!("committed; {held} of {all} disks", "已提交；{held}/{all} 台已落盘"; held, all)
        }
        (false, true) if protocol == Protocol::WaitForAll => {
            text!("on all {all} disks", "{all} 台全部落盘"; all)
        }
        (false, false) if protocol == Protocol::WaitForAll => {
            text!("on {held} of {all} disks: all are needed", "{held}/{all} 台已落盘，须全部落盘"; held, all)
        }
        (false, true) if held * 2 <= all => {
            text!("on {held} of {all} disks: enough here", "{held}/{all} 台已落盘，这里就够了"; held, all)
        }
        (false, true) => {
            text!("on {held} of {all} disks: a majority", "{held}/{all} 台已落盘，过半"; held, all)
        }
        (false, false) => {
            text!("on {held} of {all} disks: no majority yet", "{held}/{all} 台已落盘，未过半"; held, all)
        }
    }
}

/// The request of a client that got OK under this number.
fn got_ok(client: &Client, zxid: Zxid) -> Option<&Invocation> {
    let mut newest = client.history.iter().rev().take(HISTORY);
    let found = newest.find(|asked| {
        matches!(&asked.outcome, RequestOutcome::Told { reply, txn: Some(txn), .. }
            if *txn == zxid && reply.outcome() == ErrorCode::Ok)
    });
    found.map(|asked| &**asked)
}

/// Has its client stopped waiting for an answer?
fn is_unknown(world: &World, record: &Record) -> bool {
    let asked = |client: &Client| {
        let newest = client.history.iter().rev().take(HISTORY);
        let mut its = newest.filter(|it| (it.session, it.cxid) == record.txn.header.request());
        its.any(|it| matches!(it.outcome, RequestOutcome::Unknown { .. }))
    };
    world.clients().iter().any(asked)
}

fn reason(world: &World, zxid: Zxid, fate: &Fate, told: bool, quorum: bool) -> Text {
    let record = fate.record.as_deref();
    if let Some((epoch, leader)) = fate.overruled {
        return text!("{leader} began e{epoch} without it", "{leader} 开始 e{epoch} 时没有它"; leader, epoch);
    }
    if fate.won == Some(false) {
        return text!(
            "the committed write with this number is another",
            "这个编号下提交的是另一个写入"
        );
    }
    if fate.committed {
        let mut clients = world.clients().iter();
        let asked = clients.find_map(|client| got_ok(client, zxid));
        let same = |asked: &Invocation| {
            record.is_some_and(|record| record.txn.header.request() == (asked.session, asked.cxid))
        };
        let is = |what: fn(&Followed) -> bool| {
            let found = record.and_then(|record| Followed::by_record(world, record));
            found.as_ref().is_some_and(what)
        };
        let refused = record.is_some_and(|it| matches!(it.txn.body, TxnBody::Error { .. }));
        return match asked {
            _ if told => text!("a client got OK for it", "已向客户端返回成功"),
            Some(asked) if same(asked) => text!("a client got OK for it", "已向客户端返回成功"),
            // The number was given twice.
            Some(_) => text!(
                "a client got OK for a write with this number",
                "客户端收到过这个编号的成功答复"
            ),
            None if refused => text!("refused: it changes nothing", "被拒绝，不改变数据"),
            None if is(|it| it.opens) => {
                text!("its client has the session", "客户端已有会话")
            }
            None if is(Followed::is_by_leader) => {
                text!(
                    "the leader ended a session",
                    "由领导者结束会话，并非客户端请求"
                )
            }
            None if record.is_some_and(|record| is_unknown(world, record)) => {
                text!("its client got no answer", "客户端没有收到响应")
            }
            None => text!("no client got OK for it yet", "尚未向客户端返回成功"),
        };
    }
    let needed = disks_needed(world);
    let leading = world
        .hosts()
        .iter()
        .find_map(|host| match host.process.as_ref()?.part() {
            Part::Leading(leading) => Some((host.id, leading.outstanding.get(&zxid)?.acks.len())),
            _ => None,
        });
    match (leading, quorum) {
        (Some((leader, acks)), _) => text!(
            "{leader} has {acks} of {needed} ACKs; the client still waits",
            "{leader} 收到 {acks}/{needed} 个 ACK，客户端还在等";
            leader, acks, needed
        ),
        (None, true) => text!(
            "no leader now; the next one will have it",
            "现在没有领导者；下一任会有这个写入"
        ),
        (None, false) => text!(
            "no leader now; the next one decides",
            "现在没有领导者；由下一任决定去留"
        ),
    }
}

//! The summary (verdict) of one transaction: which servers hold it, and whether it is committed, at risk or lost.

use super::frame::{CellState, Deciders, Slot, WriteVerdict};
use crate::facts::members::quorum::{self, count_in, disks_needed_in};
use crate::facts::writes::{Fate, Gone, Told, WriteOnServer, WriteState};
use zablab_sim::protocol::Protocol;
use zablab_sim::protocol::zab::peer::RoleState;
use zablab_sim::world::World;
use zablab_store::base::{ServerId, Text};
use zablab_store::model::{Ensemble, TxnBody, Zxid};

pub(super) fn deciders(world: &World, write: &WriteState) -> Deciders {
    let list = quorum::weakest(&write.lists, &write.durable_on);
    Deciders {
        voters: list.voters.clone(),
        majority: u8::try_from(disks_needed_in(world, list)).unwrap_or(u8::MAX),
    }
}

/// The summary of `write`, which is shown in the column of `zxid`.
pub(crate) fn verdict(world: &World, zxid: Zxid, write: &WriteState) -> WriteVerdict {
    let Deciders { voters, majority } = deciders(world, write);
    WriteVerdict {
        zxid: zxid.into(),
        slots: voters
            .iter()
            .map(|id| Slot::of(&write.on(*id), world))
            .collect(),
        majority,
        fact: stray(world, write).unwrap_or_else(|| fact(world, write)),
        reason: match write.fate {
            Fate::Kept | Fate::AtRisk | Fate::Lost(Gone::NoDisk) => answer(write),
            Fate::Lost(gone) | Fate::Dropped(gone) => gone.text(),
            Fate::Open if write.has_committed_rival => text!(
                "the committed write with this number is another",
                "这个编号下提交的是另一条事务"
            ),
            Fate::Open | Fate::NotSent | Fate::OnItsWay | Fate::NeverProposed => {
                waiting(world, zxid, write)
            }
        },
    }
}

/// The text for a write that is in some server's data tree although it is not committed, or although it is committed but
/// lost or on no voter's disk. `None` for any other write.
fn stray(world: &World, write: &WriteState) -> Option<Text> {
    let committed = write.fate.was_committed();
    let shows =
        |it: &&WriteOnServer| it.state == CellState::Stray || !committed && it.is_served(world);
    let who = Text::list(write.places.iter().filter(shows).map(|it| it.server));
    match (who.is_empty(), committed) {
        (true, _) => None,
        (_, true) if write.fate.gone().is_none() && !write.durable_on.is_empty() => None,
        (_, true) => Some(
            text!("committed, but only in the data of {who}", "已提交，却只在 {who} 的数据里"; who),
        ),
        (_, false) => Some(
            text!("not committed, but in the data of {who}", "没有提交，却在 {who} 的数据里"; who),
        ),
    }
}

fn fact(world: &World, write: &WriteState) -> Text {
    let list = quorum::weakest(&write.lists, &write.durable_on);
    let (held, all) = (count_in(list, &write.durable_on), list.voters.len());
    match write.fate {
        Fate::Lost(Gone::Declared) => text!("committed, but given up", "曾提交，现已放弃"),
        Fate::Lost(_) => text!(
            "committed, but lost; on {held} of {all} disks",
            "已提交却丢失；{held}/{all} 台已落盘";
            held, all
        ),
        Fate::Dropped(Gone::Overruled { .. } | Gone::Declared) => {
            text!("on {held} of {all} disks: no effect", "{held}/{all} 台已落盘，未生效"; held, all)
        }
        Fate::Open if !write.has_committed_rival => match write.lists.change() {
            Some(next) => {
                let share = |list| share(list, &write.durable_on);
                text!(
                    "on {old} old and {new} new disks", "已落盘：旧列表 {old}，新列表 {new}";
                    old = share(&write.lists.active.ensemble), new = share(&next.ensemble)
                )
            }
            None => progress(world, list, held),
        },
        Fate::Dropped(Gone::NoDisk | Gone::Replaced | Gone::Displaced)
        | Fate::Open
        | Fate::NotSent
        | Fate::OnItsWay
        | Fate::NeverProposed => {
            text!("not committed; {held} of {all} disks", "未提交；{held}/{all} 台已落盘"; held, all)
        }
        Fate::Kept | Fate::AtRisk => {
            text!("committed; {held} of {all} disks", "已提交；{held}/{all} 台已落盘"; held, all)
        }
    }
}

/// How many voters of a list are among `have`, as in `2/3`.
fn share(list: &Ensemble, have: &[ServerId]) -> String {
    format!("{}/{}", count_in(list, have), list.voters.len())
}

fn progress(world: &World, list: &Ensemble, held: usize) -> Text {
    let all = list.voters.len();
    let waits_for_all = world.config().protocol == Protocol::WaitForAll;
    match held >= disks_needed_in(world, list) {
        true if waits_for_all => text!("on all {all} disks", "{all} 台全部落盘"; all),
        false if waits_for_all => {
            text!("on {held} of {all} disks: all are needed", "{held}/{all} 台已落盘，须全部落盘"; held, all)
        }
        true if held * 2 <= all => {
            text!("on {held} of {all} disks: enough here", "{held}/{all} 台已落盘，这里就够了"; held, all)
        }
        true => {
            text!("on {held} of {all} disks: a majority", "{held}/{all} 台已落盘，过半"; held, all)
        }
        false => {
            text!("on {held} of {all} disks: no majority yet", "{held}/{all} 台已落盘，未过半"; held, all)
        }
    }
}

/// What the client of a committed write knows.
fn answer(write: &WriteState) -> Text {
    let body = write.record.as_ref().map(|record| &record.txn.body);
    let refused = || text!("refused: it changes nothing", "被拒绝，不改变数据");
    match (write.told, body) {
        (Told::Ok(_), _) => text!("a client got OK for it", "已向客户端返回成功"),
        (Told::Refused(_), _) | (_, Some(TxnBody::Error { .. })) => refused(),
        (Told::Session, _) => text!("its client has the session", "客户端已有会话"),
        (Told::Nobody, Some(TxnBody::CloseSession { .. })) => text!(
            "the leader ended a session",
            "由 Leader 结束会话，并非客户端请求"
        ),
        (Told::Unknown | Told::Expired, _) => {
            text!("its client got no answer", "客户端没有收到响应")
        }
        (Told::Nobody | Told::Waiting, _) => {
            text!("no client got OK for it yet", "尚未向客户端返回成功")
        }
    }
}

/// Describes what an uncommitted write is waiting for.
fn waiting(world: &World, zxid: Zxid, write: &WriteState) -> Text {
    let list = quorum::weakest(&write.lists, &write.durable_on);
    let needed = disks_needed_in(world, list);
    let leading = world.hosts().iter().find_map(|host| {
        let RoleState::Leading(leading) = host.process.as_ref()?.part() else {
            return None;
        };
        let proposal = leading.outstanding.get(&zxid)?;
        (Some(&proposal.record) == write.record.as_ref()).then_some((host.id, proposal.acks.len()))
    });
    match (leading, count_in(list, &write.durable_on) >= needed) {
        (Some((leader, _)), _) if write.lists.change().is_some() => text!(
            "{leader} needs ACKs from a majority of each member list",
            "{leader} 需要新旧两份成员列表各有过半的 ACK";
            leader
        ),
        (Some((leader, acks)), _) => text!(
            "{leader} has {acks} of {needed} ACKs; the client still waits",
            "{leader} 收到 {acks}/{needed} 个 ACK，客户端还在等";
            leader, acks, needed
        ),
        (None, true) => text!(
            "no leader now; the next one will have it",
            "现在没有 Leader；下一任会有这条事务"
        ),
        (None, false) => text!(
            "no leader now; the next one decides",
            "现在没有 Leader；由下一任决定去留"
        ),
    }
}

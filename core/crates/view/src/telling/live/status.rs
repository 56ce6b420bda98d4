//! The text below the stage while a client keeps writing. It names no single write, so it stays long enough to be read.

use super::log::{LiveEvent, LiveLog};
use super::strip::length_of;
use super::tally::steady_writer;
use crate::Text;
use crate::facts::members::{machines, quorum};
use crate::facts::service::{self, Service};
use zablab_sim::protocol::Protocol;
use zablab_sim::protocol::zab::state::{Phase, Role};
use zablab_sim::protocol::zab::sync_plan::SyncMode;
use zablab_sim::world::command::CommandClass;
use zablab_sim::world::{Client, ClientState, End, Host, World};
use zablab_store::base::{ServerId, StepLog};

/// A headline, which changes only when an outage begins or ends or writes are lost, and its
/// explanation.
pub fn status(log: &LiveLog, world: &World) -> Option<(Text, Text)> {
    let (writer, steps) = (steady_writer(world)?, world.steps());
    let is_out = log.tally.open_outage(steps, world.now()).is_some();
    let ended = log
        .tally
        .outages
        .up_to(steps)
        .beyond(log.period(steps).start)
        .last();
    let head = match ended {
        _ if is_out => text!("No write is being confirmed.", "写入得不到确认。"),
        Some((_, outage)) => {
            text!("Writes resumed after {length}.", "写入中断 {length}后恢复。"; length = length_of(outage))
        }
        None => {
            text!("Client {name} keeps writing.", "客户端 {name} 持续写入。"; name = writer.name)
        }
    };
    let text = match leader(world) {
        Some((leader, count)) => {
            let leads = text!("{leader} leads, with {count} of {all} servers.", "{leader} 是 Leader，{all} 台中有 {count} 台正常工作。"; leader, count, all = machines::in_service(world).count());
            let is_catching_up = matches!(log.event_at(steps), Some(LiveEvent::CatchesUp(..)));
            let more = if is_out && !is_catching_up {
                Some(obstacle(writer, world, leader))
            } else {
                catch_up(log, steps)
            };
            Text::joined([leads].into_iter().chain(more), " ", "")
        }
        None if world.config().protocol.has_leader() => without_leader(world),
        None => Text::default(),
    };
    Some(match recent_loss(log, steps) {
        Some(loss) => (loss, Text::joined([head, text], " ", "")),
        None => (head, text),
    })
}

/// Counts the confirmed writes that have gone since the reader's last command other than a repair.
fn recent_loss(log: &LiveLog, steps: u64) -> Option<Text> {
    let (since, _) = log.events.up_to(steps).iter().rfind(|(_, (_, event))| {
        matches!(event, LiveEvent::Command(command) if command.class() != CommandClass::Repair)
    })?;
    let (before, now) = (log.losses_at(since - 1), log.losses_at(steps));
    let added = |old: &[usize], new: &[usize]| {
        new.iter()
            .filter(|index| old.binary_search(index).is_err())
            .count()
    };
    Some(
        match (
            added(&before.lost, &now.lost),
            added(&before.undone, &now.undone),
        ) {
            (0, 0) => return None,
            (0, 1) => text!(
                "The restore gave up 1 confirmed write.",
                "恢复备份时放弃了 1 次已确认的写入。"
            ),
            (0, n) => {
                text!("The restore gave up {n} confirmed writes.", "恢复备份时放弃了 {n} 次已确认的写入。"; n)
            }
            (1, _) => text!("1 confirmed write is lost.", "1 次已确认的写入丢了。"),
            (n, _) => text!("{n} confirmed writes are lost.", "{n} 次已确认的写入丢了。"; n),
        },
    )
}

/// The servers that serve under `leader` and still reach it.
fn working_with(world: &World, leader: ServerId) -> impl Iterator<Item = ServerId> {
    service::reached(world, leader).filter_map(move |host| {
        let status = host.process.as_ref()?.status();
        (status.phase == Phase::Broadcast && status.leader == Some(leader)).then_some(host.id)
    })
}

/// The leader that can commit, and the number of servers that work with it.
fn leader(world: &World) -> Option<(ServerId, usize)> {
    let (Service::Led(id) | Service::SplitBrain(id, _)) = Service::of(world) else {
        return None;
    };
    let serving = Vec::from_iter(working_with(world, id));
    // A new leader can commit a moment before its followers serve clients.
    Some(match service::commits_with(world, id, &serving) {
        true => (id, serving.len()),
        false => (id, quorum::followers(world, id).len()),
    })
}

fn without_leader(world: &World) -> Text {
    let can_lead = |it: &&Host| service::runs(it) && Service::is_within_reach(world, it.id);
    let candidates = world.hosts().iter().filter(can_lead);
    let mut candidates = candidates.filter_map(|it| Some(it.process.as_ref()?.status()));
    if let service @ (Service::TooFew(_) | Service::Partitioned(_)) = Service::of(world) {
        // A majority may well be running if the run needs something else.
        if quorum::goes_by_weight(world) || world.config().protocol != Protocol::Zab {
            return service.sentence(world).text();
        }
        text!(
            "No majority of the servers runs and is connected, so nothing can be committed.",
            "正在运行且彼此连通的服务器没有过半，无法提交任何写入。"
        )
    } else if candidates.any(|it| it.role == Role::Leading || it.phase != Phase::Broadcast) {
        text!(
            "A majority must elect a leader and synchronize with it before writes can go on.",
            "过半的服务器要先选出 Leader 并完成同步，写入才能继续。"
        )
    } else {
        text!(
            "The majority has lost its leader, but has not noticed yet.",
            "多数派已经联系不上 Leader，但还没有察觉。"
        )
    }
}

/// Why the writer gets no OK although a leader can commit.
fn obstacle(writer: &Client, world: &World, leader: ServerId) -> Text {
    let name = &writer.name;
    let is_cut = |id| world.is_cut(End::Client(writer.id), End::Server(id));
    match writer
        .server
        .filter(|_| writer.state == ClientState::Connected)
    {
        _ if writer.paused => text!("Client {name} is frozen.", "客户端 {name} 已冻结。"; name),
        _ if working_with(world, leader).all(is_cut) => {
            text!("Client {name} cannot reach any of them.", "客户端 {name} 连不上其中任何一台。"; name)
        }
        Some(server) => {
            text!("Client {name} is waiting for {server}.", "客户端 {name} 还在等 {server} 响应。"; name, server)
        }
        None => {
            text!("Client {name} is looking for a server that accepts it.", "客户端 {name} 正在寻找能接受它的服务器。"; name)
        }
    }
}

/// Describes how servers have caught up since the reader's last command.
fn catch_up(log: &LiveLog, steps: u64) -> Option<Text> {
    let newest = log.events.up_to(steps).iter().rev().map(|(_, (_, it))| it);
    let mut recent = newest.take_while(|it| !matches!(it, LiveEvent::Command(_)));
    let LiveEvent::CatchesUp(server, plan) =
        recent.find(|it| matches!(it, LiveEvent::CatchesUp(..)))?
    else {
        return None;
    };
    Some(match plan.mode {
        SyncMode::Diff => {
            text!("It sent {server} the writes that it had missed (DIFF).", "Leader 把 {server} 缺少的事务补发给了它（DIFF）。"; server)
        }
        SyncMode::Trunc => {
            text!("It told {server} to drop the writes that the leader has not committed (TRUNC).", "Leader 让 {server} 截掉了多出来的事务（TRUNC）。"; server)
        }
        SyncMode::Snap => {
            text!("It sent {server} the whole tree (SNAP).", "Leader 把整棵数据树发给了 {server}（SNAP）。"; server)
        }
    })
}

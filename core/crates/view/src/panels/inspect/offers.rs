//! Lists the actions that the user can perform on a selected item, such as crashing a server. Whether each is possible at the
//! moment shown is checked later, against the simulated world.
//!
//! A server can be cut off alone or with another, and from six servers on also with two neighbours. A client stays on its server's
//! side, also if it connects after the split or if single cuts add up to one. The script then gets lines such as `cut b 1`, except in
//! a task.

use std::sync::Arc;

use super::operation::{BackupNames, Offer, Offers, Operation, PastChange};
pub use super::sides::{cut_off, with_client_sides};
use super::sides::{partition, splits};
use super::{InspectContext, members, vault, znode};
use crate::facts::members::machines;
use crate::panels::full_view::frame::Zx;
use crate::panels::inspect::target::Target;
use crate::words::caption;
use crate::words::names::{exactly, wire_name};
use zablab_sim::protocol::WalkOptions;
use zablab_sim::protocol::zab::state::Role;
use zablab_sim::world::aim::{AimedEffect, AimedFault, Leg};
use zablab_sim::world::command::{Argument, FAULTS, Fault, MenuEntry, MenuSection, Syntax};
use zablab_sim::world::{
    Cause, Client, Command, CrashKind, CrashPoint, End, Endpoint, Host, PacketMatch,
};
use zablab_store::base::{ClientId, Duration, ServerId, Text};
use zablab_store::model::Request;
use zablab_store::storage::ReadFiles;

/// The number of snapshots that a purge keeps.
const RETAIN: u32 = 3;
/// The delays that are offered for a message.
const LATE_MS: [u64; 4] = [20, 200, 1_000, 2_000];

/// The actions that the user can perform on `target`, in groups.
pub fn for_target(target: &Target, look: &InspectContext<'_>) -> Vec<Offers> {
    with_names(target, look, &[])
}

pub(super) fn with_names(
    target: &Target,
    look: &InspectContext<'_>,
    names: BackupNames,
) -> Vec<Offers> {
    let mut groups = match target {
        Target::Server(id) => server(*id, look, names),
        Target::Client(id) => client(*id, look),
        Target::Message(id) => message(*id, look),
        Target::Entry(server, zx) => fates(*server, *zx, look),
        Target::Transaction(_) | Target::Lamp(_) => Vec::new(),
        Target::File(server, name) => {
            vec![file(*server, name, look), disk(*server, look)]
        }
        Target::Step(_) => step(look),
        Target::Link(a, b) => vec![link(*a, *b, look)],
        Target::Backup(name) => vault::backup(name, look, names),
        Target::Znode(server, path) => vec![znode::offers(*server, path, look)],
        Target::Vault => vault::all(look, names),
    };
    groups.retain(|group| !group.all.is_empty());
    groups
}

fn server(id: ServerId, look: &InspectContext<'_>, names: BackupNames) -> Vec<Offers> {
    let crash = |kind| Command::Crash { server: id, kind };
    let purge = Command::Purge {
        server: id,
        retain: RETAIN,
    };
    let c = Offer::command;
    let mut operations = vec![
        c(
            "crash-power",
            text!("Cut the power", "断电"),
            crash(CrashKind::Power),
        )
        .with_effect(text!(
            "Only what is on disk remains",
            "只有已落盘的数据还在"
        ))
        .destructive(),
        c(
            "crash-process",
            text!("Kill the process", "杀死进程"),
            crash(CrashKind::Process),
        )
        .with_effect(text!(
            "What it wrote still reaches the disk",
            "已写入的数据仍会落盘"
        ))
        .destructive(),
    ];
    operations.extend(faults(MenuSection::Process, id, None, look));
    operations.extend([
        Offer::new(
            "isolate",
            text!("Cut all its links", "断开它的所有链路"),
            Operation::Isolate(id),
        )
        .with_effect(text!("Also those to its clients", "与客户端的也断开")),
        c(
            "heal",
            text!("Heal all links", "恢复所有链路"),
            Command::Heal(None),
        )
        .with_effect(text!("Messages pass again", "消息重新通行")),
        Offer::new(
            "write",
            text!("A client writes here", "客户端在此写入"),
            Operation::Write(id),
        ),
        Offer::new(
            "connect",
            text!("A client connects here", "客户端连接到此"),
            Operation::Connect(id),
        ),
        c(
            "snapshot",
            text!("Take a snapshot", "生成快照"),
            Command::Snapshot(id, WalkOptions::default()),
        ),
        c(
            "purge",
            text!(
                "Delete old files, keep 3 snapshots",
                "清理旧文件，保留 3 份快照"
            ),
            purge,
        ),
    ]);
    operations.extend(machines::find(look.world, id).map(|it| vault::full_backup(it, look)));
    operations.extend(faults(MenuSection::Host, id, None, look));
    let mut groups = vec![
        Offers::new(text!("Server", "服务器"), operations),
        points(text!("Lose power later", "稍后断电"), id, CrashKind::Power),
        disk(id, look),
        links(id, look),
        splits(id, look.world),
        points(
            text!("Kill the process later", "稍后杀死进程"),
            id,
            CrashKind::Process,
        ),
        vault::copies(id, look.world, names),
        deletions(id, look),
    ];
    groups.extend(members::site(id, look.world));
    groups.push(members::spare(look.world));
    groups
}

/// One user action for each crash point (a protocol step such as "after the fsync"), which schedules a crash of the server there.
fn points(name: Text, server: ServerId, kind: CrashKind) -> Offers {
    let trap = |point: &CrashPoint| {
        let label = text!("Crash {moment}", "{moment}宕机"; moment = caption::moment(*point));
        let id = format!("{}-{}", kind.word(), point.word());
        let command = Command::CrashAt {
            server,
            kind,
            point: *point,
            zxid: None,
        };
        Offer::command(&id, label, command).destructive()
    };
    Offers::new(name, CrashPoint::ALL.iter().map(trap).collect())
}

fn disk(server: ServerId, look: &InspectContext<'_>) -> Offers {
    let row = look.frame.servers.iter().find(|row| row.id == server);
    let file = row.and_then(|row| row.disk.file.as_deref());
    let all = faults(MenuSection::Disk, server, file, look);
    Offers::new(text!("Disk", "磁盘"), all)
}

fn file(server: ServerId, name: &str, look: &InspectContext<'_>) -> Offers {
    let all = faults(MenuSection::File, server, Some(name), look);
    Offers::new(text!("File", "文件"), all)
}

/// Offers to delete each snapshot and log of a server.
fn deletions(server: ServerId, look: &InspectContext<'_>) -> Offers {
    let mut all = Vec::new();
    for name in machines::find(look.world, server).map_or_else(Vec::new, |it| it.disk.names()) {
        if name.starts_with("snapshot.") || name.starts_with("log.") {
            let mut offers = file(server, &name, look).all.into_iter();
            let (offer, id) = (
                offers.find(|it| it.id == "delete-file"),
                format!("delete-{name}"),
            );
            all.extend(offer.map(|it| Offer { id, ..it }));
        }
    }
    Offers::new(text!("Delete a file", "删除文件"), all)
}

/// The user actions that inject the [`FAULTS`] of one menu section. Faults that need a file are left out if `file` is `None`.
fn faults(
    section: MenuSection,
    server: ServerId,
    file: Option<&str>,
    look: &InspectContext<'_>,
) -> Vec<Offer> {
    let offer = |fault: &Fault, entry: &MenuEntry| {
        let argument = match fault.syntax {
            Syntax::File(_) => Argument::File(file?),
            Syntax::Bit(_) => bit_near_end(server, file?, look)?,
            _ => entry.argument,
        };
        let command = fault.command(server, argument)?;
        Some(Offer {
            effect: (entry.effect)(),
            destructive: entry.is_destructive,
            ..Offer::command(entry.id, (entry.label)(argument), command)
        })
    };
    let mut all = Vec::new();
    for fault in FAULTS {
        let entries = fault.menu.iter().filter(|it| it.section == section);
        all.extend(entries.filter_map(|entry| offer(fault, entry)));
    }
    all
}

/// The bit to corrupt in `file`. It is ten bytes before the end of the data, so in a log it damages the last record.
fn bit_near_end<'a>(
    server: ServerId,
    file: &'a str,
    look: &InspectContext<'_>,
) -> Option<Argument<'a>> {
    let host = machines::find(look.world, server)?;
    let offset = host.disk.file(file)?.content().data_end().checked_sub(10)?;
    Some(Argument::Bit {
        file,
        offset,
        bit: 0,
    })
}

/// Offers to cut or heal each link of a server.
fn links(id: ServerId, look: &InspectContext<'_>) -> Offers {
    let others = machines::in_service(look.world).filter(|host| host.id != id);
    let one = |peer: ServerId| {
        let (a, b) = (Endpoint::Server(id), Endpoint::Server(peer));
        if look.world.is_cut(End::Server(id), End::Server(peer)) {
            let label = text!("Heal the link to {peer}", "恢复到 {peer} 的链路"; peer);
            return Offer::command(&format!("heal-{peer}"), label, Command::Heal(Some((a, b))));
        }
        let label = text!("Cut the link to {peer}", "断开到 {peer} 的链路"; peer);
        Offer::command(&format!("cut-{peer}"), label, Command::Cut(a, b))
    };
    Offers::new(
        text!("Links", "链路"),
        others.map(|host| one(host.id)).collect(),
    )
}

fn link(a: ServerId, b: ServerId, look: &InspectContext<'_>) -> Offers {
    let (end_a, end_b) = (Endpoint::Server(a), Endpoint::Server(b));
    let slow = |ms| Command::Slow {
        a: end_a.clone(),
        b: end_b.clone(),
        by: Duration::from_ms(ms),
    };
    let c = Offer::command;
    let both = Some((end_a.clone(), end_b.clone()));
    let mut all = vec![
        c(
            "cut",
            text!("Cut", "断开"),
            Command::Cut(end_a.clone(), end_b.clone()),
        )
        .with_effect(text!("Nothing passes, either way", "两个方向都不通")),
        one_way(a, b),
        one_way(b, a),
        c("heal", text!("Heal", "恢复"), Command::Heal(both))
            .with_effect(text!("Messages pass again", "消息重新通行")),
        c("slow-50", text!("50 ms slower", "慢 50 ms"), slow(50)),
        c("slow-500", text!("500 ms slower", "慢 500 ms"), slow(500)).with_effect(text!(
            "Every message takes that much longer",
            "每条消息都要多走这么久"
        )),
        c("slow-0", text!("Usual speed", "恢复原速"), slow(0)),
    ];
    for (from, to) in [(a, b), (b, a)] {
        for word in words(from, look) {
            let packet = PacketMatch {
                from: Endpoint::Server(from),
                to: Endpoint::Server(to),
                word: (*word).to_owned(),
                zxid: None,
                nth: 1,
            };
            let big = wire_name(word);
            let label = text!("Lose the next {big} {from}→{to}", "丢失下一条 {from}→{to} 的 {big}"; big, from, to);
            let id = format!("lose-{word}-{from}-{to}");
            all.push(Offer::command(
                &id,
                label,
                Command::LoseAfterEarlier(packet),
            ));
        }
    }
    Offers::new(text!("Link", "链路"), all)
}

fn one_way(from: ServerId, to: ServerId) -> Offer {
    let label = text!("Cut from {from} to {to} only", "只断开 {from} 到 {to}"; from, to);
    let (a, b) = (Endpoint::Server(from), Endpoint::Server(to));
    let command = Command::CutOneWay { from: a, to: b };
    Offer::command(&format!("cut-{from}-{to}"), label, command)
}

/// The types of packets from server `from` that the user is offered to lose: the main ones that it sends in its current
/// role.
fn words(from: ServerId, look: &InspectContext<'_>) -> &'static [&'static str] {
    let row = look.frame.servers.iter().find(|row| row.id == from);
    match row.and_then(|row| row.role) {
        Some(Role::Leading) => &["proposal", "commit", "newleader"],
        Some(Role::Following) => &["ack", "request"],
        Some(Role::Observing) => &["request"],
        Some(Role::Looking) => &["notification"],
        None => &[],
    }
}

fn simulated_client(client: &Client, look: &InspectContext<'_>) -> Vec<Offer> {
    let name = client.name.clone();
    let ask = |request| Command::Invoke {
        client: name.clone(),
        request: Arc::new(request),
    };
    let (write, path) = (znode::next_write(look.world), znode::free_path(look.world));
    let read = Request::GetChildren {
        path: "/".to_owned(),
        watch: false,
    };
    let next = client.next_server();
    let label =
        text!("Break its connection, so that it tries {next}", "断开连接，它会改连 {next}"; next);
    let of = || name.clone();
    let c = Offer::command;
    vec![
        c(
            "write",
            text!("Write: create {path}", "写：create {path}"; path),
            ask(write),
        )
        .with_effect(text!("Goes through the leader", "要经过 Leader")),
        c("read", text!("Read: ls /", "读：ls /"), ask(read)).with_effect(text!(
            "Its server answers alone",
            "由它连接的服务器独自回答"
        )),
        c("drop", label, Command::Drop { client: of() }),
        c(
            "pause",
            text!("Freeze (SIGSTOP)", "冻结（SIGSTOP）"),
            Command::PauseClient { client: of() },
        )
        .with_effect(text!("Its session may expire", "它的会话可能因此过期")),
        c(
            "resume",
            text!("Continue (SIGCONT)", "继续（SIGCONT）"),
            Command::ResumeClient { client: of() },
        )
        .with_effect(text!("Goes on where it stopped", "从停下的地方继续")),
        c(
            "stop",
            text!("End its recipe", "停止锁/队列等示例"),
            Command::Stop { client: of() },
        ),
        c(
            "close",
            text!("Close the session", "关闭会话"),
            Command::Close { client: of() },
        )
        .destructive(),
    ]
}

/// A real program sends its own requests, so only faults are offered.
fn outside_client(client: &Client) -> Vec<Offer> {
    let name = || client.name.clone();
    let lose_reply = Command::Aim(Arc::new(AimedFault {
        effect: AimedEffect::Lose(Leg::Reply),
        operation: None,
        path: None,
        client: Some(name()),
        nth: 1,
    }));
    vec![
        Offer::command(
            "lose-reply",
            text!("Lose its next reply", "丢弃它的下一个响应"),
            lose_reply,
        )
        .with_effect(text!("The request is still carried out", "请求照常执行")),
        Offer::command(
            "drop",
            text!("Break its connection", "断开连接"),
            Command::Drop { client: name() },
        ),
        Offer::command(
            "expire",
            text!("Expire its session", "让会话过期"),
            Command::Expire { client: name() },
        )
        .with_effect(text!(
            "Its ephemeral znodes are deleted",
            "它的临时节点会被删除"
        ))
        .destructive(),
    ]
}

fn client(id: ClientId, look: &InspectContext<'_>) -> Vec<Offers> {
    let Some(client) = look
        .world
        .clients()
        .get(usize::from(id.0))
        .filter(|it| !it.has_left())
    else {
        return Vec::new();
    };
    let of = || client.name.clone();
    let c = Offer::command;
    let mut all = match client.is_outside() {
        true => outside_client(client),
        false => simulated_client(client, look),
    };
    if let Some(server) = client.server {
        let (a, b) = (Endpoint::Client(of()), Endpoint::Server(server));
        let cut = look.world.is_cut(End::Client(id), End::Server(server));
        all.push(if cut {
            let label = text!("Heal the link to {server}", "恢复到 {server} 的链路"; server);
            Offer::command("heal", label, Command::Heal(Some((a, b))))
        } else {
            let label = text!("Cut the link to {server}", "断开到 {server} 的链路"; server);
            Offer::command("cut", label, Command::Cut(a, b))
        });
    }
    let is_cut = |it: &Host| look.world.is_cut(End::Client(id), End::Server(it.id));
    if machines::in_service(look.world).any(is_cut) {
        let label = text!("Heal all links", "恢复所有链路");
        all.push(c("heal-all", label, Command::Heal(None)));
    }
    if !machines::in_service(look.world).all(is_cut) {
        let command = partition(look.world, vec![Endpoint::Client(of())]);
        let effect = text!("From all servers", "与所有服务器断开");
        all.push(c("cut-off", text!("Cut it off", "隔离它"), command).with_effect(effect));
    }
    vec![Offers::new(text!("Client", "客户端"), all)]
}

fn message(id: u64, look: &InspectContext<'_>) -> Vec<Offers> {
    let Some(trace) = look.trace else {
        return Vec::new();
    };
    let mut groups = vec![what_if(id)];
    if let (End::Server(a), End::Server(b)) = (trace.message.from, trace.message.to) {
        groups.push(link(a, b, look));
    }
    groups
}

fn what_if(message: u64) -> Offers {
    let lost = Operation::WhatIf(PastChange::Lost(message));
    let mut all = vec![
        Offer::new("what-if-lost", text!("it got lost?", "它丢失了？"), lost)
            .with_effect(text!("Its connection breaks with it", "连接随之断开")),
    ];
    for ms in LATE_MS {
        let by = Duration::from_ms(ms);
        let label = text!("it came {by} late?", "它晚到 {by}？"; by = exactly(by));
        let late = Operation::WhatIf(PastChange::Late(message, by));
        all.push(
            Offer::new(&format!("what-if-late-{ms}"), label, late)
                .with_effect(text!("Those behind it wait too", "后面的消息也要等")),
        );
    }
    Offers::new(text!("What if …", "如果……"), all)
}

/// Builds "What if" actions in which the server loses power while handling this transaction, one for each crash point, such
/// as after the fsync. Each action replays the run and schedules the crash just before the transaction is proposed.
fn fates(server: ServerId, zx: Zx, look: &InspectContext<'_>) -> Vec<Offers> {
    let Some(seen) = look.write.and_then(|write| write.proposed_in) else {
        return Vec::new();
    };
    let around = [
        CrashPoint::BeforeWrite,
        CrashPoint::AfterWrite,
        CrashPoint::AfterFsync,
        CrashPoint::AfterAck,
        CrashPoint::BeforeCommit,
        CrashPoint::AfterCommit,
    ];
    let fate = |point: CrashPoint| {
        let label = text!(
            "{server} lost power {moment}?", "{server} 在{moment}断电？"; server, moment = caption::moment(point)
        );
        let command = Command::CrashAt {
            server,
            kind: CrashKind::Power,
            point,
            zxid: Some(zx.into()),
        };
        let change = PastChange::Done {
            after: seen - 1,
            command,
        };
        let id = format!("what-if-{}", point.word());
        Offer::new(&id, label, Operation::WhatIf(change)).destructive()
    };
    let all = around.into_iter().map(fate).collect();
    vec![Offers::new(text!("What if …", "如果……"), all)]
}

fn step(look: &InspectContext<'_>) -> Vec<Offers> {
    let Some(seen) = look.step else {
        return Vec::new();
    };
    let step = seen.step;
    let mut all = match &step.cause {
        Cause::Delivered(m) | Cause::Dropped(m) => what_if(m.id).all,
        Cause::Command(_) => vec![Offer::new(
            "what-if-without",
            text!("this was not done?", "没有做这一步操作？"),
            Operation::WhatIf(PastChange::Without(step.id.0)),
        )],
        _ => Vec::new(),
    };
    if let Some(End::Server(server)) = step.actor.end() {
        let crash = Command::Crash {
            server,
            kind: CrashKind::Power,
        };
        let operation = |after| {
            Operation::WhatIf(PastChange::Done {
                after,
                command: crash.clone(),
            })
        };
        let at = step.id.0;
        let label = text!("{server} lost power just before?", "{server} 在这之前断电？"; server);
        all.push(Offer::new("what-if-power-before", label, operation(at)).destructive());
        let label = text!("{server} lost power right after?", "{server} 在这之后断电？"; server);
        all.push(Offer::new("what-if-power-after", label, operation(at + 1)).destructive());
    }
    vec![Offers::new(text!("What if …", "如果……"), all)]
}

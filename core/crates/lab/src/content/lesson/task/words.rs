//! Short labels for the goals of a task and for the student's actions. A goal or action without a label here is shown as its
//! script line.

use zablab_script::scenario::ast::{Claim, Fact, On, ReplyOutcome, TxnTarget};
use zablab_script::scenario::print;
use zablab_sim::world::vault::VaultOrder;
use zablab_sim::world::{Command, CrashKind, DiskFault, Endpoint, SiteChange};
use zablab_store::base::Text;
use zablab_store::model::{ErrorCode, Request};
use zablab_view::caption;
use zablab_view::value;

use crate::content::lesson::guide::{FollowedWrite, Guide};
use zablab_store::phrase::{Phrase, Wording, you};

/// The label of a goal whose author gave it none.
pub(crate) fn goal(claim: &Claim) -> Text {
    let place = |on: &On| match on {
        On::All => Text::default(),
        On::Servers(all) => text!(" on {it}", "在 {it} 上，"; it = Text::list(all)),
    };
    match (&claim.fact, claim.not) {
        (Fact::Lost(None), true) => text!("A write with an OK is lost", "一次已确认的写入丢失"),
        (Fact::Lost(None), false) => text!("No write with an OK is lost", "已确认的写入都还在"),
        (Fact::Lost(Some(TxnTarget::Path(path))), false) => {
            text!("The write to {path} had an OK and is lost", "{path} 的写入已确认，却丢失了"; path)
        }
        (Fact::Leader(None), false) => text!("A server leads", "有 Leader"),
        (Fact::Leader(Some(None)), false) => text!("No server leads", "没有 Leader"),
        (Fact::Leader(Some(Some(id))), false) => text!("{id} leads", "{id} 是 Leader"; id),
        (Fact::Synced(id), false) => text!("{id} serves clients", "{id} 在提供服务"; id),
        (
            Fact::Members {
                list,
                version: None,
                on,
            },
            false,
        ) => {
            text!("The member list is {list}{on}", "{on}成员列表是 {list}"; list = caption::member_list(list), on = place(on))
        }
        (Fact::ReadOnly(id), false) => text!("{id} is read-only", "{id} 处于只读模式"; id),
        (Fact::Quiet, false) => text!("All running servers serve", "运行中的服务器都在服务"),
        (Fact::Sync(id, mode), false) => {
            text!("{id} receives {mode}", "{id} 收到 {mode}"; id, mode = mode.word())
        }
        (Fact::Absent { path, on }, false) => {
            text!("There is no {path}{on}", "{on}没有 {path}"; path, on = place(on))
        }
        (
            Fact::Data {
                path,
                data: Some(data),
                on,
            },
            false,
        ) => {
            text!("{path} is “{data}”{on}", "{on}{path} 是“{data}”"; path, data = value::label(data), on = place(on))
        }
        (
            Fact::Reply {
                client,
                outcome: Some(ReplyOutcome::Told(ErrorCode::Ok)),
                data: None,
                ..
            },
            false,
        ) => text!("Client {client} gets an OK", "客户端 {client} 收到成功响应"; client),
        _ => Text::same(print::claim(claim)),
    }
}

fn end(end: &Endpoint) -> String {
    match end {
        Endpoint::Server(id) => id.to_string(),
        Endpoint::Client(name) => name.clone(),
    }
}

/// What the lesson calls the write that this command sends.
pub(crate) fn write_name<'a>(command: &Command, guide: &'a Guide) -> Option<&'a Text> {
    let Command::Invoke { client, request } = command else {
        return None;
    };
    let is_it = |it: &&FollowedWrite| it.follow.client == *client && it.follow.is_of(request);
    let named = guide
        .writes
        .iter()
        .find(is_it)
        .filter(|_| request.is_write());
    named.map(|it| &it.name).filter(|it| !it.is_empty())
}

/// The name that a client has in the picture.
pub(crate) fn person(client: &str, guide: &Guide) -> Option<Text> {
    let (_, name) = guide.people.iter().find(|(it, _)| it == client)?;
    Some(match name.is_empty() {
        true => you(),
        false => name.clone(),
    })
}

/// Like [`action`], but also names the sender of a request if the lesson has several named clients.
pub(crate) fn past_action(command: &Command, guide: &Guide) -> Text {
    let what = action(command, guide);
    match command.client().and_then(|it| person(it, guide)) {
        Some(who) if guide.people.len() > 1 => text!("{who}: {what}", "{who}：{what}"; who, what),
        _ => what,
    }
}

pub(crate) fn action(command: &Command, guide: &Guide) -> Text {
    if let Some(name) = write_name(command, guide) {
        return text!("Write “{name}”", "写入“{name}”"; name);
    }
    let wording = Wording {
        backups: &guide.backups,
        ..Wording::default()
    };
    match command {
        Command::Invoke { request, .. } => match &**request {
            Request::GetData { path, .. } => text!("Read {path}", "读取 {path}"; path),
            _ => Text::same(caption::request(request)),
        },
        Command::Crash {
            server,
            kind: CrashKind::Process,
        } => text!("Kill {server}", "杀死 {server}"; server),
        Command::Crash { server, .. } | Command::PowerLoss { server, .. } => {
            text!("Power off {server}", "{server} 断电"; server)
        }
        Command::Restart(server) | Command::Start(server) => {
            text!("Start {server}", "启动 {server}"; server)
        }
        Command::Pause(server) => text!("Freeze {server}", "冻结 {server}"; server),
        Command::Resume(server) => text!("Continue {server}", "继续 {server}"; server),
        Command::Wipe(server) => text!("Wipe {server}", "清空 {server}"; server),
        Command::Cut(a, b) => text!("Cut {a}–{b}", "切断 {a}–{b}"; a = end(a), b = end(b)),
        Command::Slow { a, b, by } => {
            text!("{a}–{b} + {by}", "{a}–{b} + {by}"; a = end(a), b = end(b), by)
        }
        Command::Partition(groups) => {
            let servers = |it: &&Vec<Endpoint>| {
                it.iter()
                    .filter(|it| matches!(it, Endpoint::Server(_)))
                    .count()
            };
            let apart = groups
                .iter()
                .rev()
                .min_by_key(servers)
                .into_iter()
                .flatten();
            let is_server = |it: &&Endpoint| matches!(it, Endpoint::Server(_));
            let has_server = apart.clone().any(|it| is_server(&it));
            let named = apart.filter(|it| is_server(it) || !has_server).map(end);
            match has_server {
                true => text!("Cut off {it}", "隔离 {it}"; it = Text::list(named)),
                false => text!("Cut off the client", "隔离客户端"),
            }
        }
        Command::AddMachine { server, list: None } => {
            text!("Add {server}", "添加 {server}"; server)
        }
        Command::AddMachine {
            server,
            list: Some(list),
        } => {
            text!("Add {server} with {list}", "添加 {server}，列表为 {list}"; server, list = caption::member_list(list))
        }
        Command::EditMembers { server, members } => text!(
            "Give {server} the list {list}", "把 {server} 的列表改为 {list}"; server, list = caption::member_list(&members.ensemble)
        ),
        Command::Site { name, change } => match change {
            SiteChange::PowerOff => text!("Power off {name}", "机房 {name} 断电"; name),
            SiteChange::PowerOn => text!("Power on {name}", "机房 {name} 恢复供电"; name),
            SiteChange::Cut => text!("Cut off {name}", "机房 {name} 断网"; name),
            SiteChange::Heal => text!("Connect {name}", "机房 {name} 恢复网络"; name),
        },
        Command::Heal(_) => text!("Heal", "恢复链路"),
        Command::Copy { name, to } => {
            phrase!("Copy {name} to {to}", "把 {name} 复制到 {to}"; name = Phrase::backup_name(name), to).worded(&wording)
        }
        Command::Disk { server, fault } => match fault {
            DiskFault::Slow(_) => text!("Slow disk on {server}", "{server} 磁盘变慢"; server),
            DiskFault::Flip { .. } => text!("Flip a bit on {server}", "{server} 比特翻转"; server),
            DiskFault::Tear => text!("Tear a record on {server}", "{server} 记录残缺"; server),
            DiskFault::Delete { .. } => {
                text!("Delete a file on {server}", "{server} 删除文件"; server)
            }
            _ => Text::same(print::command(command)),
        },
        Command::Vault(VaultOrder::Take(order)) => match &order.parent {
            Some(parent) => {
                phrase!("Incremental backup after {parent}", "基于 {parent} 做增量备份"; parent = Phrase::backup_name(parent)).worded(&wording)
            }
            None => text!("Full backup", "全量备份"),
        },
        Command::Vault(VaultOrder::Verify(name)) => {
            phrase!("Verify {name}", "校验 {name}"; name = Phrase::backup_name(name)).worded(&wording)
}
Command::AdminRestore { name, to } => {
            phrase!("Load {name} into {to}", "把 {name} 载入 {to}"; name = Phrase::backup_name(name), to).worded(&wording)
}
Command::Vault(VaultOrder::Restore(order)) => {
            phrase!("Restore {name}", "恢复到 {name}"; name = Phrase::backup_name(&order.name)).worded(&wording)
        }
        _ => Text::same(print::command(command)),
    }
}

//! Captions as clauses that follow "just after" or "until", as in the failure map.

use super::command::end;
use super::event::span;
use super::{Caption, MessageRef, from_step, z};
use zablab_sim::protocol::Timer;
use zablab_sim::world::vault::{TakeOrder, VaultOrder};
use zablab_sim::world::{Cause, Command, Endpoint, Step, VaultEvent, World};
use zablab_store::base::{ServerId, Text};
use zablab_store::phrase::Phrase;

/// The event that causes a step. `name` is the label of its message, or its line in the script.
pub fn clause(step: &Step, world: &World, name: &Text) -> Phrase {
    let (who, caption) = from_step::actor_and_cause(step, world);
    let specific = caption.and_then(|caption| match &caption {
        Caption::Received(message) => Some(arrival(message, name)),
        other => of(other),
    });
    specific.unwrap_or_else(|| match &step.cause {
        Cause::Command(command) if let Some(clause) = of_command(command) => clause,
        Cause::Command(_) => phrase!("“{name}” is carried out", "执行“{name}”"; name),
        Cause::Operator => phrase!("the backup tool takes its next step", "备份工具执行下一步"),
        Cause::ClientConnected => phrase!("{who} gets a connection", "{who} 建立连接"; who),
        Cause::Timer(Timer::Finalize) => phrase!("{who} ends its election", "{who} 结束选举"; who),
        Cause::Timer(_) | Cause::ClientTimer => {
            phrase!("a timer of {who} expires", "{who} 的定时器到期"; who)
        }
        Cause::ClientDisconnected(_) => {
            phrase!("{who} finds a connection closed", "{who} 发现连接关闭"; who)
        }
        _ => phrase!("{who} takes its next step", "{who} 执行下一步"; who),
    })
}

/// Some of these clauses, with a full stop, are also the caption's sentence.
pub(super) fn of(caption: &Caption) -> Option<Phrase> {
    Some(match caption {
        Caption::Booted(s) => phrase!("{s} starts from its disk", "{s} 从自己的磁盘启动"; s),
        Caption::Opened(s, peer) | Caption::LinkUp(s, peer) => {
            phrase!("{s} has a connection to {peer}", "{s} 与 {peer} 建立了连接"; s, peer)
        }
        Caption::Closed(s, peer) => {
            phrase!("{s} loses its connection to {peer}", "{s} 与 {peer} 的连接断开"; s, peer)
        }
        Caption::Dialled { client, server } => {
            phrase!("{client} connects to {server}", "{client}连接 {server}"; client = Phrase::client(client), server)
        }
        Caption::Asked {
            client, request, ..
        } => {
            phrase!("{client} sends {request}", "{client}发出 {request}"; client = Phrase::client(client), request)
        }
        Caption::Command(command) if let Command::Recipe { client, .. } = &**command => {
            phrase!("{client} starts its program", "{client}启动程序"; client = Phrase::client(client))
        }
        Caption::Dropped(MessageRef { to, word, .. }) => {
            phrase!("{to} drops a late {word}", "{to} 丢弃迟到的 {word}"; to = end(to), word)
        }
        Caption::Passes {
            from, sent: true, ..
        } => phrase!("{from} sends a part of the SNAP", "{from} 发出 SNAP 的一部分"; from),
        Caption::Passes { to, .. } => {
            phrase!("a part of the SNAP reaches {to}", "SNAP 的一部分到达 {to}"; to)
        }
        Caption::Forced(s, run) => {
            phrase!("the fsync of {run} ends on {s}", "{s} 完成 {run} 的 fsync"; s, run = span(run))
        }
        Caption::ForcedFile(s) => phrase!("an fsync ends on {s}", "{s} 完成 fsync"; s),
        Caption::DiskFailed(s) => phrase!("the disk of {s} refuses a write", "{s} 写盘失败"; s),
        Caption::TimerFired(s, Timer::SnapshotWalk) => {
            phrase!("{s} writes a part of its snapshot", "{s} 写出一部分快照"; s)
        }
        Caption::Vault(VaultEvent::Copying { file, .. }) => {
            phrase!("a part of {file} is copied", "复制 {file} 的一部分"; file)
        }
        Caption::Vault(VaultEvent::Taken { backup, .. }) => {
            phrase!("{backup} is complete", "{backup} 完成"; backup = Phrase::backup(backup))
        }
        Caption::Vault(VaultEvent::Staged { server, .. }) => {
            phrase!("the restore’s files reach {server}", "待恢复的文件到达 {server}"; server)
        }
        Caption::Vault(VaultEvent::Restored { .. }) => {
            phrase!("the restore is complete", "恢复完成")
        }
        _ => return None,
    })
}

/// A rarer command has no clause, and is quoted from the script.
fn of_command(command: &Command) -> Option<Phrase> {
    Some(match command {
        Command::Snapshot(s, _) => phrase!("{s} begins a snapshot", "{s} 开始写快照"; s),
        Command::Purge { server, .. } => {
            phrase!("{server} deletes its old files", "{server} 清理旧文件"; server)
        }
        Command::Backup { from, name, .. } => begun(*from, name),
        Command::Vault(VaultOrder::Take(TakeOrder { from, name, .. })) => begun(*from, name),
        Command::Vault(VaultOrder::Verify(name)) => {
            phrase!("{name} is tested", "校验{name}"; name = Phrase::backup(name))
        }
        Command::Vault(VaultOrder::Restore(_)) | Command::AdminRestore { .. } => {
            phrase!("the restore begins", "开始恢复")
        }
        Command::Copy { name, to } => {
            phrase!("{name} is put on {to}", "把{name}放到 {to} 上"; name = Phrase::backup(name), to)
        }
        Command::Crash { server, .. }
        | Command::PowerLoss {
            server, at: None, ..
        } => {
            phrase!("{server} goes down", "{server} 宕机"; server)
        }
        Command::Restart(s) | Command::Start(s) => phrase!("{s} is started", "启动 {s}"; s),
        Command::Cut(a, b) => {
            phrase!("the link between {a} and {b} is cut", "{a} 与 {b} 之间的链路断开"; a = end(a), b = end(b))
        }
        Command::Partition(_) => phrase!("the network splits", "网络分区"),
        Command::Heal(_) => phrase!("the network is repaired", "网络修复"),
        Command::Client { name, .. } => {
            phrase!("{name} appears", "{name}出现"; name = Phrase::client(name))
        }
        Command::Close { client } => {
            phrase!("{client} ends its session", "{client}关闭会话"; client = Phrase::client(client))
        }
        _ => return None,
    })
}

fn begun(from: ServerId, backup: &str) -> Phrase {
    phrase!("{backup} of {from} begins", "开始从 {from} 复制{backup}"; backup = Phrase::backup(backup), from)
}

fn arrival(message: &MessageRef, name: &Text) -> Phrase {
    let (Endpoint::Server(from), Endpoint::Server(to)) = (&message.from, &message.to) else {
        return phrase!("the {name} reaches {to}", "{name} 到达 {to}"; name, to = end(&message.to));
    };
    match (&*message.word, message.zxid) {
        ("NOTIFICATION", _) => {
            phrase!("{from}’s vote reaches {to}", "{from} 的选票到达 {to}"; from, to)
        }
        ("PROPOSAL" | "ACK" | "COMMIT" | "INFORM", Some(zxid)) => phrase!(
            "{from}’s {name} for {zxid} reaches {to}", "{from} 对 {zxid} 的 {name} 到达 {to}";
            from, name, zxid = z(zxid), to
        ),
        _ => phrase!("{from}’s {name} reaches {to}", "{from} 的 {name} 到达 {to}"; from, name, to),
    }
}

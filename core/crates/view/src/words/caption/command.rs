//! The captions, in English and Chinese, for the commands that a user gives to the simulation, such as crashing a server.

use super::event::moment;
use super::{alone, members, outside, recipe, vault, z};
use crate::words::names::{self, exactly};
use zablab_sim::match_command;
use zablab_sim::world::command::FaultCommand;
use zablab_sim::world::command::WriteBack;
use zablab_sim::world::{BackupKind, Command, CrashKind, Endpoint};
use zablab_store::base::Duration;
use zablab_store::phrase::{Phrase, ToPhrase};
use zablab_store::storage::purge::RETAIN_MIN;
use zablab_store::tree::TreeRules;

pub(super) fn end(endpoint: &Endpoint) -> Phrase {
    match endpoint {
        Endpoint::Server(id) => id.phrase(),
        Endpoint::Client(name) => Phrase::client(name),
    }
}

fn group(ends: &[Endpoint]) -> Phrase {
    Phrase::list(ends.iter().map(end))
}

/// The command in a few words, as the label of its mark on the timeline.
pub(super) fn short(command: &Command) -> Phrase {
    match command {
        Command::Partition(groups) => match alone(groups) {
            Some((one, _)) => phrase!("{one} is cut off", "{one} 断网"; one = end(one)),
            None => sentence(command),
        },
        _ => sentence(command),
    }
}

pub(super) fn sentence(command: &Command) -> Phrase {
    match_command!(match command {
        Declared => fault,
        Command::Client { name, server, .. } => phrase!(
            "{name} appears and connects to {server} first.", "{name}出现，先连接 {server}。"; name = Phrase::client(name), server
        ),
        Command::Invoke { client, request } => phrase!(
            "{client} wants {request}.", "{client}要执行 {request}。";
            client = Phrase::client(client), request = super::request_in_full(request)
        ),
        Command::Close { client } => {
            phrase!("{client} ends its session.", "{client}关闭会话。"; client = Phrase::client(client))
        }
        Command::Drop { client } => {
            phrase!("The connection of {client} breaks.", "{client}的连接中断。"; client = Phrase::client(client))
        }
        Command::Recipe {
            client,
            recipe,
            path,
        } => recipe::begun(&Phrase::client(client), *recipe, path),
        Command::Stop { client } => {
            phrase!("{client} is asked to stop.", "{client}被要求结束。"; client = Phrase::client(client))
        }
        Command::PauseClient { client } => phrase!(
            "The process of {client} freezes, and does not notice it.", "{client}的进程冻结，它自己并不知道。";
            client = Phrase::client(client)
        ),
        Command::ResumeClient { client } => phrase!(
            "The process of {client} continues where it stopped.", "{client}的进程从停下的地方继续。"; client = Phrase::client(client)
        ),
        Command::AddMachine { server, list } =>
            members::added(*server, list.as_ref().map(members::member_list)),
        Command::EditMembers { server, members } => members::edited(
            *server,
            members.version,
            &members::member_list(&members.ensemble)
        ),
        Command::Site { name, change } => members::site(name, *change),
        Command::AcceptReadOnly { client } => phrase!(
            "{client} also accepts a read-only server.", "{client}声明也接受只读的服务器。"; client = Phrase::client(client)
        ),
        Command::WriteBack { server, mode } => {
            let on = server.map_or_else(
                || phrase!("every machine", "每台机器上"),
                |s| phrase!("{s}", "{s} 上"; s),
            );
            match mode {
                WriteBack::Now => {
                    phrase!("On {on}, the kernel writes its page cache to disk.", "{on}，内核把页缓存写回磁盘。"; on)
                }
                WriteBack::Never => {
                    phrase!("On {on}, only an fsync makes data durable from now on.", "{on}，此后只有 fsync 才能让数据落盘。"; on)
                }
                _ => {
                    phrase!("On {on}, the kernel writes back old data again.", "{on}，内核恢复定期回写。"; on)
                }
            }
        }
        Command::Outside { client, action } =>
            outside::caption(client, action, None, TreeRules::zablab()).phrase(),
        Command::Aim(fault) => outside::aimed(fault),
        Command::Expire { client } => phrase!(
            "The session of {client} is made to expire.", "{client}的会话被强制过期。"; client = Phrase::client(client)
        ),
        Command::Disarm => phrase!("The armed faults are cancelled.", "取消预设的故障。"),
        Command::Delays { latency, fsync } => phrase!(
            "From now on, a message takes up to {latency}, and an fsync up to {fsync}.",
            "此后每条消息最多耗时 {latency}，每次 fsync 最多耗时 {fsync}。";
            latency = exactly(latency.hi), fsync = exactly(fsync.hi)
        ),
        Command::Reseed(seed) => {
            phrase!("Random delays now come from seed {seed}.", "此后的随机延迟改用种子 {seed}。"; seed)
        }
        Command::Fencing(true) => phrase!(
            "The store outside now refuses writes with an old token.",
            "外部存储开始拒绝令牌过旧的写入。"
        ),
        Command::Fencing(false) => phrase!(
            "The store outside takes every write.",
            "外部存储接受所有写入。"
        ),
        // Used only when a recorded crash command could not be carried out in a replay. `died` in `event.rs` describes actual
        // crashes.
        Command::Crash {
            server,
            kind: CrashKind::Power,
        } => phrase!("{server} loses power.", "{server} 断电。"; server),
        Command::Crash { server, .. } => {
            phrase!("The process of {server} is killed.", "{server} 的进程被杀死。"; server)
        }
        Command::PowerLoss { server, at, .. } => {
            let (server, kind) = (*server, CrashKind::Power);
            sentence(&match *at {
                Some((point, zxid)) => Command::CrashAt {
                    server,
                    kind,
                    point,
                    zxid,
                },
                None => Command::Crash { server, kind },
            })
        }
        Command::CrashAt {
            server,
            kind,
            point,
            zxid,
        } => {
            let what = match kind {
                CrashKind::Power => phrase!("will lose power", "断电"),
                CrashKind::Process => phrase!("will be killed", "退出"),
            };
            let of = zxid.map_or_else(
                Phrase::default,
                |zxid| phrase!(" {zxid}", "（{zxid}）"; zxid = z(zxid)),
            );
            phrase!(
                "A trap is set: {server} {what} {moment}{of}.", "已设陷阱：{server} 将在{moment}{of}{what}。";
                server, what, moment = moment(*point), of
            )
        }
        Command::Load { server, image } => phrase!(
            "{server} gets the files of the data directory {name}.", "{server} 的磁盘装入数据目录 {name} 的文件。";
            server, name = format!("{:?}", image.name)
        ),
        Command::Backup {
            kind,
            from,
            name,
            snapshot,
        } => match kind {
            BackupKind::Cold => vault::beginning_with(
                *snapshot,
                phrase!(
                    "An operator copies the files of {from} as {name}.",
                    "运维人员复制 {from} 的文件，存为{name}。";
                    from, name = Phrase::backup(name)
                ),
            ),
            BackupKind::Hot => phrase!(
                "An operator lets {from} write a snapshot to {name}.", "运维人员让 {from} 输出快照，存为{name}。";
                from, name = Phrase::backup(name)
            ),
            _ => phrase!(
                "An operator takes {name} of {from}.", "运维人员备份 {from}，存为{name}。"; name = Phrase::backup(name), from
            ),
        },
        Command::Copy { name, to } => phrase!(
            "An operator replaces the files of {to} with {name}.", "运维人员用{name}替换 {to} 的文件。"; to, name = Phrase::backup(name)
        ),
        Command::AdminRestore { name, to } => phrase!(
            "An operator gives {name} to {to} while it runs (admin restore).",
            "运维人员把{name}交给正在运行的 {to}（admin restore）。";
            name = Phrase::backup(name), to
        ),
        Command::Vault(order) => vault::order(order),
        Command::Snapshot(s, options) if let Some(pace) = options.pace => phrase!(
            "An operator asks {s} for a snapshot, slowed down to one znode every {pace}.",
            "运维人员要求 {s} 生成快照，速度放慢到每 {pace}一个 znode。";
            s, pace = exactly(pace)
        ),
        Command::Snapshot(s, _) => {
            phrase!("An operator asks {s} for a snapshot.", "运维人员要求 {s} 生成快照。"; s)
        }
        Command::Purge { server, retain } => phrase!(
            "An operator asks {server} to delete old files and to keep {retain} snapshots.",
            "运维人员要求 {server} 清理旧文件，保留 {retain} 份快照。";
            server, retain = (*retain as usize).max(RETAIN_MIN)
        ),
        Command::Cut(a, b) => phrase!(
            "The link between {a} and {b} is cut.", "{a} 与 {b} 之间的链路断开。"; a = end(a), b = end(b)
        ),
        Command::CutOneWay { from, to } => phrase!(
            "The link from {from} to {to} is cut. The other direction works.",
            "{from} 到 {to} 的链路断开，反方向正常。";
            from = end(from), to = end(to)
        ),
        Command::Partition(groups) => match alone(groups) {
            Some((one, others)) => phrase!(
                "{one} is cut off from {others}.", "{one} 与 {others} 断开。"; one = end(one), others = group(others)
            ),
            None => phrase!(
                "The network splits: {sides}.", "网络断成几块：{sides}。";
                sides = groups.iter().map(|it| group(it)).reduce(|a, b| phrase!("{a} | {b}", "{a} ｜ {b}"; a, b)).unwrap_or_default()
            ),
        },
        Command::Heal(Some((a, b))) => phrase!(
            "The link between {a} and {b} works again.", "{a} 与 {b} 之间的链路恢复。"; a = end(a), b = end(b)
        ),
        Command::Slow { a, b, by } if *by == Duration::ZERO => phrase!(
            "The link between {a} and {b} has its usual speed again.", "{a} 与 {b} 之间的链路恢复原速。";
            a = end(a), b = end(b)
        ),
        Command::Slow { a, b, by } => phrase!(
            "The link between {a} and {b} is slower by {by}.", "{a} 与 {b} 之间的链路变慢 {by}。";
            a = end(a), b = end(b), by = exactly(*by)
        ),
        Command::Lose(p) | Command::LoseAfterEarlier(p) => phrase!(
            "The next {word} from {from} to {to} will be lost.", "{from} 发给 {to} 的下一条 {word} 将丢失。";
            word = names::kind(&p.word), from = end(&p.from), to = end(&p.to)
        ),
        Command::Late { packet: p, by } => phrase!(
            "The next {word} from {from} to {to} will be late by {by}.", "{from} 发给 {to} 的下一条 {word} 将延迟 {by}。";
            word = names::kind(&p.word), from = end(&p.from), to = end(&p.to), by = exactly(*by)
        ),
        Command::Heal(None) => phrase!("All links work again.", "所有链路恢复。"),
    })
}

fn fault(command: FaultCommand<'_>) -> Phrase {
    command.sentence().phrase()
}

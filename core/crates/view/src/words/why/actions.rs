//! Says what the blamed commands did. Like commands share a verb.

use zablab_sim::history::Recorded;
use zablab_sim::world::aim::{AimedEffect, Leg};
use zablab_sim::world::vault::{VaultFault, VaultOrder};
use zablab_sim::world::{Command, CrashKind, DiskFault, Endpoint, PacketMatch, SiteChange};
use zablab_store::phrase::{Phrase, ToPhrase};

use super::joined;
use crate::words::incident::listed;
use crate::words::{caption, names};

pub(super) fn clauses(actions: &[&Recorded]) -> Option<Phrase> {
    let mut groups: Vec<Vec<&Command>> = Vec::new();
    for command in actions.iter().map(|it| &*it.command) {
        match groups.iter_mut().find(|all| shares_verb(all[0], command)) {
            Some(all) if all.contains(&command) => {}
            Some(all) => all.push(command),
            None => groups.push(vec![command]),
        }
    }
    let clause =
        |all: &Vec<&Command>| verb(all[0], &listed(all.iter().map(|it| object(it)).collect()));
    match &groups[..] {
        [one, other] if one.len() + other.len() == 2 => {
            Some(phrase!("{a} and {b}", "{a}，又{b}"; a = clause(one), b = clause(other)))
        }
        _ => joined(groups.iter().map(clause).collect()),
    }
}

fn shares_verb(one: &Command, other: &Command) -> bool {
    use Command::{Crash, Cut, Disk, Late, Lose, LoseAfterEarlier, Pause, PowerLoss, Slow, Wipe};
    match (one, other) {
        (Crash { kind, .. }, Crash { kind: other, .. }) => kind == other,
        (PowerLoss { .. }, PowerLoss { .. }) => true,
        (Crash { kind, .. }, PowerLoss { .. }) | (PowerLoss { .. }, Crash { kind, .. }) => {
            *kind == CrashKind::Power
        }
        (Disk { fault, .. }, Disk { fault: other, .. }) => fault == other,
        (Slow { by, .. }, Slow { by: other, .. }) | (Late { by, .. }, Late { by: other, .. }) => {
            by == other
        }
        (Cut(..) | Command::CutOneWay { .. }, Cut(..) | Command::CutOneWay { .. })
        | (Lose(_) | LoseAfterEarlier(_), Lose(_) | LoseAfterEarlier(_))
        | (Pause(_), Pause(_))
        | (Wipe(_), Wipe(_))
        | (Command::EditMembers { .. }, Command::EditMembers { .. })
        | (Command::Copy { .. }, Command::Copy { .. }) => true,
        _ => one == other,
    }
}

fn name(end: &Endpoint) -> Phrase {
    match end {
        Endpoint::Server(id) => id.phrase(),
        Endpoint::Client(name) => Phrase::client(name),
    }
}

fn message(packet: &PacketMatch) -> Phrase {
    phrase!("the {word} from {from} to {to}", "{from}发给{to}的 {word}"; word = names::kind(&packet.word), from = name(&packet.from), to = name(&packet.to))
}

fn any(leg: Leg) -> Phrase {
    match leg {
        Leg::Request => phrase!("a request", "一个请求"),
        Leg::Reply => phrase!("a reply", "一个响应"),
    }
}

fn object(command: &Command) -> Phrase {
    match command {
        Command::Cut(a, b) | Command::Slow { a, b, .. } => {
            phrase!("{a}–{b}", "{a}–{b}"; a = name(a), b = name(b))
        }
        Command::CutOneWay { from, to } => {
            phrase!("{a}→{b}", "{a}→{b}"; a = name(from), b = name(to))
        }
        Command::Partition(groups) => {
            let side = |ends: &Vec<Endpoint>| phrase!("({all})", "（{all}）"; all = Phrase::list(ends.iter().map(name)));
            groups
                .iter()
                .map(side)
                .reduce(|a, b| phrase!("{a} from {b}", "{a}与{b}"; a, b))
                .unwrap_or_default()
        }
        Command::Lose(packet)
        | Command::LoseAfterEarlier(packet)
        | Command::Late { packet, .. } => message(packet),
        Command::Site { name, .. } => phrase!("site {name}", "机房 {name}"; name),
        Command::Vault(order) => order.backup().map(Phrase::backup).unwrap_or_default(),
        _ if let Some(client) = command.client() => Phrase::client(client),
        _ => command.server().map(|it| it.phrase()).unwrap_or_default(),
    }
}

fn verb(command: &Command, it: &Phrase) -> Phrase {
    match command {
        Command::Crash {
            kind: CrashKind::Process,
            ..
        }
        | Command::CrashAt {
            kind: CrashKind::Process,
            ..
        } => phrase!("stopped {it}", "停掉了{it}"; it),
        Command::Crash { .. }
        | Command::CrashAt { .. }
        | Command::PowerLoss { .. }
        | Command::Site {
            change: SiteChange::PowerOff,
            ..
        } => phrase!("switched off {it}", "让{it}断电"; it),
        Command::Pause(_) | Command::PauseClient { .. } => phrase!("froze {it}", "冻结了{it}"; it),
        Command::Cut(..) | Command::CutOneWay { .. } => {
            phrase!("cut {it}", "切断了{it}之间的链路"; it)
        }
        Command::Partition(_) => phrase!("separated {it}", "把{it}隔开"; it),
        Command::Site { .. } => {
            phrase!("cut off {it} from the others", "切断了{it}与外界的连接"; it)
        }
        Command::Slow { by, .. } => {
            phrase!("slowed {it} by {by}", "让{it}之间的链路慢了 {by}"; it, by = names::exactly(*by))
        }
        Command::Lose(_) | Command::LoseAfterEarlier(_) => {
            phrase!("chose to lose {it}", "让{it}丢失"; it)
        }
        Command::Late { by, .. } => {
            phrase!("delayed {it} by {by}", "把{it}延迟了 {by}"; it, by = names::exactly(*by))
        }
        Command::Aim(fault) => match fault.effect {
            AimedEffect::Late(leg, by) => {
                phrase!("delayed {it} by {by}", "把{it}延迟了 {by}"; it = any(leg), by = names::exactly(by))
            }
            AimedEffect::Lose(leg) | AimedEffect::LoseAfterEarlier(leg) => {
                phrase!("chose to lose {it}", "让{it}丢失"; it = any(leg))
            }
            _ => phrase!(
                "let a server crash before its reply",
                "让服务器在响应前崩溃"
            ),
        },
        Command::Disk {
            fault: DiskFault::Full,
            ..
        } => phrase!("filled the disk of {it}", "写满了{it}的磁盘"; it),
        Command::Disk {
            fault: DiskFault::Slow(_),
            ..
        } => phrase!("slowed the disk of {it}", "让{it}的磁盘变慢"; it),
        Command::Disk {
            fault: DiskFault::Lying,
            ..
        } => phrase!("made the disk of {it} lie", "让{it}的磁盘谎报落盘"; it),
        Command::Disk {
            fault: DiskFault::Delete { file },
            ..
        } => phrase!("deleted {file} on {it}", "删除了{it}上的 {file}"; it, file),
        Command::Disk {
            fault: DiskFault::Flip { file, .. },
            ..
        } => phrase!("flipped a bit in {file} on {it}", "翻转了{it}上 {file} 的一个比特"; it, file),
        Command::Wipe(_) => phrase!("wiped {it}", "清空了{it}的磁盘"; it),
        Command::Copy { .. } | Command::AdminRestore { .. } => {
            phrase!("gave {it} the data of a backup", "用备份覆盖了{it}的数据"; it)
        }
        Command::Disk {
            fault: DiskFault::Epoch(epoch),
            ..
        } => {
            phrase!("set the epoch of {it} to {epoch}", "把{it}的 epoch 改成了 {epoch}"; it, epoch = epoch.0)
        }
        Command::Vault(VaultOrder::Stop(_)) => phrase!("stopped {it}", "停止了{it}"; it),
        Command::Vault(VaultOrder::Fault(fault)) => match fault {
            VaultFault::Capacity(_) => phrase!("limited the vault’s space", "限制了备份库的容量"),
            VaultFault::Cut(_) => phrase!("cut off the vault", "切断了到备份库的连接"),
            VaultFault::Flip { .. } => {
                phrase!("flipped a bit in {it}", "翻转了{it}中的一个比特"; it)
            }
            VaultFault::Delete(_) => phrase!("deleted {it}", "删除了{it}"; it),
        },
        Command::Vault(_) => phrase!("restored {it}", "用{it}恢复了数据"; it),
        Command::Snapshot(..) => phrase!("had {it} take a snapshot", "让{it}生成了快照"; it),
        Command::Purge { .. } => phrase!("purged old files on {it}", "清理了{it}上的旧文件"; it),
        Command::Clock { .. } => phrase!("moved the clock of {it}", "调整了{it}的时钟"; it),
        Command::Invoke { request, .. } => {
            phrase!("asked for {it}", "发起了 {it}"; it = caption::request(request))
        }
        Command::EditMembers { .. } => {
            phrase!("edited the member list of {it}", "修改了{it}的成员列表"; it)
        }
        Command::WriteBack { .. } => {
            phrase!("stopped the kernel’s write-back", "关掉了内核的自动回写")
        }
        Command::Drop { .. } => phrase!("dropped the connection of {it}", "断开了{it}的连接"; it),
        Command::Expire { .. } => phrase!("ended the session of {it}", "结束了{it}的会话"; it),
        _ => phrase!("changed the files of {it}", "改动了{it}的文件"; it),
    }
}

//! The sentences for what a command has done directly.

use zablab_sim::world::vault::VaultOrder;
use zablab_sim::world::{Command, CrashKind, DiskFault, Endpoint, Message, VaultEvent, World};
use zablab_store::phrase::{Phrase, ToPhrase};

use crate::facts::changes::Effect;
use crate::words::caption::{self, Caption, SubjectNames};
use crate::words::names::{self, exactly};

impl Effect {
    pub(crate) fn phrase(&self, world: &World) -> Phrase {
        let named = |message: &Message| names::the_message(message, world);
        match self {
            Self::Done(command) => done(command),
            Self::Dormant(command) => dormant(command),
            Self::FailedStart(id) => {
                phrase!("An operator tries to start {id}.", "运维人员尝试启动 {id}。"; id)
            }
            Self::Wiped(who) => phrase!(
                "The disks of {who} are emptied.", "{who} 的磁盘被清空。";
                who = SubjectNames::of(who, world).text
            ),
            Self::Sprung(id, CrashKind::Power, point) => phrase!(
                "{id} loses power {when}.", "{id} 在{when}断电。"; id, when = caption::moment(*point)
            ),
            Self::Sprung(id, CrashKind::Process, point) => phrase!(
                "{id} is killed {when}.", "{id} 在{when}退出。"; id, when = caption::moment(*point)
            ),
            Self::Lost(message) => phrase!(
                "{it} was lost, and TCP cannot skip a message, so the connection broke.",
                "{it} 丢失，而 TCP 不能跳过消息，所以连接断开了。"; it = named(message)
            ),
            Self::Delayed {
                message,
                by,
                has_timed_out: true,
            } => phrase!(
                "{it} was {by} late, and held up the heartbeats until the connection timed out.",
                "{it} 延迟 {by}，心跳也堵在它后面，连接因此超时。";
                it = named(message), by = exactly(*by)
            ),
            Self::Delayed { message, by, .. } => phrase!(
                "{it} was {by} late, and held up all behind it.",
                "{it} 延迟 {by}，排在后面的消息都得等。"; it = named(message), by = exactly(*by)
            ),
            Self::Reported(id, decision) => Caption::decided(world, *id, decision).phrase(),
            Self::Vault(event) => Caption::Vault(event.clone()).phrase(),
        }
    }
}

/// Some captions go on to explain their command, for which a result has no room.
fn done(command: &Command) -> Phrase {
    match command {
        Command::Pause(id) => phrase!("{id} freezes.", "{id} 冻结。"; id),
        Command::Vault(VaultOrder::Take(order)) => phrase!(
            "An operator starts a backup of {from}.", "运维人员开始备份 {from}。"; from = order.from
        ),
        Command::Vault(VaultOrder::Verify(name)) => {
            phrase!("An operator tests {it}.", "运维人员测试{it}。"; it = Phrase::backup(name))
        }
        Command::Vault(VaultOrder::Restore(order)) => phrase!(
            "An operator restores {it}.", "运维人员恢复{it}。"; it = Phrase::backup(&order.name)
        ),
        _ => Caption::Command(command.clone().into()).phrase(),
    }
}

fn dormant(command: &Command) -> Phrase {
    match (command, command.server()) {
        (Command::Slow { .. }, _) => phrase!(
            "Messages on that link take longer, but no server has lost its leader over it.",
            "这条链路上的消息变慢了，但没有服务器因此失去 Leader。"
        ),
        (Command::Cut(Endpoint::Client(name), _), _) => phrase!(
            "{who} was not using that link.", "{who}当时没有使用这条链路。"; who = Phrase::client(name)
        ),
        (Command::Cut(..), _) => phrase!(
            "Neither of them leads, so only an election needs that link.",
            "两台都不是 Leader，只有选举时才用到这条链路。"
        ),
        (Command::Clock { .. }, _) => phrase!(
            "Timeouts and the order of writes do not depend on that clock.",
            "超时和写入的顺序都不依赖系统时钟。"
        ),
        (
            Command::Disk {
                fault: DiskFault::Lying,
                ..
            },
            _,
        ) => phrase!(
            "A lying disk does harm only at a power loss.",
            "磁盘谎报落盘，要到断电时才会造成损失。"
        ),
        (
            Command::Disk {
                fault: DiskFault::Full | DiskFault::Slow(_),
                ..
            },
            Some(id),
        ) => phrase!(
            "{id} has not had to log a new write since.", "此后 {id} 还没有新的事务要写入日志。"; id
        ),
        (Command::CrashAt { .. }, Some(id)) => {
            phrase!("{id} has not reached that point yet.", "{id} 还没有执行到这一步。"; id)
        }
        (_, Some(id)) => phrase!(
            "{id} will find the changed files at its next start.",
            "{id} 下次启动时才会读到改动后的文件。"; id
        ),
        (_, None) => phrase!(
            "No such message has been sent yet.",
            "目前还没有发出这样的消息。"
        ),
    }
}

/// The headline and the rule, if the command orders regular backups.
pub(crate) fn schedule(command: &Command) -> Option<[Phrase; 2]> {
    let rule = match command {
        Command::Vault(VaultOrder::Policy(Some(order))) => caption::policy(order).phrase(),
        Command::Vault(VaultOrder::Ship(order)) => phrase!(
            "The log of {from} is copied every {every}.", "每 {every} 复制一次 {from} 的事务日志。";
            from = order.from, every = exactly(order.every)
        ),
        _ => return None,
    };
    let head = phrase!(
        "ZabLab now takes backups by itself.",
        "ZabLab 开始自动备份。"
    );
    Some([head, rule])
}

/// The headline and the reason, if the event ends a trial restore or a backup that has failed.
pub(crate) fn vault_verdict(event: &VaultEvent) -> Option<[Phrase; 2]> {
    let incomplete =
        |name: &str| phrase!("{it} is not complete.", "{it}没有完成。"; it = Phrase::backup(name));
    Some(match event {
        VaultEvent::Verified { backup, verdict } => {
            let it = Phrase::backup(backup);
            let head = match verdict.restorable {
                Ok(_) => phrase!("{it} passes its trial restore.", "{it}通过了试恢复。"; it),
                Err(_) => phrase!("{it} fails its trial restore.", "{it}没有通过试恢复。"; it),
            };
            [head, verdict.phrase()]
        }
        VaultEvent::Stopped { backup, why, .. } => {
            [incomplete(backup), caption::stopped(why).phrase()]
        }
        VaultEvent::Broken { backup, why, .. } => [incomplete(backup), why.phrase()],
        VaultEvent::NothingNew { server: id, .. } => [
            phrase!("There is no new backup.", "没有产生新备份。"),
            phrase!("The log of {id} has nothing new.", "{id} 的事务日志没有新内容。"; id),
        ],
        _ => return None,
    })
}

//! The events after which a fault is injected, and their names.

#![expect(
    clippy::disallowed_types,
    reason = "the threads of a map share a result that each would compute alike"
)]

use std::sync::OnceLock;

use zablab_script::scenario::print;
use zablab_sim::history::classify::is_background;
use zablab_sim::protocol::{Effect, Timer};
use zablab_sim::world::{Actor, Cause, Command, End, Outcome, Payload, Step, VaultEvent, World};
use zablab_store::base::{Instant, ServerId, Text};
use zablab_store::phrase::{Phrase, ToPhrase};
use zablab_view::stage::message_name;

/// Whether a fault is tried after this step. Heartbeats are left out, but not a disk's work in the background.
pub(super) fn counts(step: &Step) -> bool {
    match &step.cause {
        Cause::Synced { .. } => true,
        Cause::Command(command) if **command == Command::Disarm => false,
        _ => {
            let writes = |it: &Outcome| matches!(it, Outcome::Effect(Effect::Write(_)));
            !is_background(step) || step.outcomes.iter().any(writes)
        }
    }
}

#[derive(Clone, Debug)]
pub(super) struct Event {
    /// The kind of event and its place, such as `proposal-s1`. A plan numbers the repeats.
    pub(super) key: String,
    pub(super) steps: u64,
    pub(super) at: Instant,
    pub(super) name: Text,
    pub(super) hue: &'static str,
    pub(super) place: Place,
    /// What happens, to follow "just after" or "when".
    pub(super) clause: Phrase,
    /// Whether the map's fact holds in the end if the script stops here and no fault is added. It
    /// costs a run, so it is found out only once a cell fails.
    pub(super) holds_without_fault: OnceLock<bool>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Place {
    /// A message arrives at a server.
    At(ServerId),
    /// A server does something by itself.
    On(ServerId),
    Client(String),
    /// A request leaves this client.
    Sent(String),
    Nowhere,
}

const PLAIN: &str = "hue-slate";

/// An event's word in keys, its name, its colour class and its clause.
type Naming = (String, Text, &'static str, Phrase);

impl Event {
    pub(super) fn of(step: &Step, world: &World) -> Self {
        let place = place_of(step, world);
        let (who, suffix) = match &place {
            Place::At(id) | Place::On(id) => (id.phrase(), format!("-s{}", id.0)),
            Place::Client(name) | Place::Sent(name) => (Phrase::client(name), format!("-{name}")),
            Place::Nowhere => (Phrase::default(), String::new()),
        };
        let (word, name, hue, clause) = naming(step, &who);
        Self {
            key: word + &suffix,
            steps: step.id.0 + 1,
            at: step.at,
            name,
            hue,
            place,
            clause,
            holds_without_fault: OnceLock::new(),
        }
    }
}

fn place_of(step: &Step, world: &World) -> Place {
    match (&step.cause, step.actor) {
        (Cause::Command(command), _) => match (&**command, command.client()) {
            (Command::Invoke { client, .. }, _) => Place::Sent(client.clone()),
            (_, Some(client)) => Place::Client(client.to_owned()),
            (_, None) => command.server().map_or(Place::Nowhere, Place::On),
        },
        (Cause::Delivered(_) | Cause::Dropped(_) | Cause::Passes(_), Actor::Server(id)) => {
            Place::At(id)
        }
        (_, Actor::Server(id)) => Place::On(id),
        (_, Actor::Client(id)) => Place::Client(world.clients()[usize::from(id.0)].name.clone()),
        (_, Actor::World) => Place::Nowhere,
    }
}

fn naming(step: &Step, who: &Phrase) -> Naming {
    let (word, name, hue, clause) = match &step.cause {
        Cause::Command(command) => return of_command(command, who),
        Cause::Operator => return of_vault(step),
        Cause::Delivered(message) => {
            let (name, hue) = message_name(&message.payload);
            let word = message.payload.word();
            let clause = match (message.from, &message.payload) {
                (End::Server(from), _) if word == "notification" => {
                    phrase!("{from}’s vote reaches {who}", "{from} 的选票到达 {who}"; from, who)
                }
                (End::Server(from), Payload::Peer(_)) => {
                    phrase!("{from}’s {name} reaches {who}", "{from} 的 {name} 到达 {who}"; from, name, who)
                }
                _ => phrase!("the {name} reaches {who}", "{name} 到达 {who}"; name, who),
            };
            // A client's request must not share its key with the REQUEST that a follower forwards.
            let is_call = matches!(message.from, End::Client(_)) && word == "request";
            (if is_call { "call" } else { word }, name, hue, clause)
        }
        Cause::Dropped(message) => (
            "dropped",
            text!("dropped", "丢弃"),
            "hue-loss",
            phrase!("{who} drops a late {name}", "{who} 丢弃迟到的 {name}"; who, name = message_name(&message.payload).0),
        ),
        Cause::Passes(_) => (
            "part",
            text!("SNAP part", "SNAP 片段"),
            "hue-copy",
            phrase!("a part of the SNAP reaches {who}", "SNAP 的一部分到达 {who}"; who),
        ),
        Cause::Synced { .. } => (
            "fsync",
            Text::same("fsync"),
            "hue-durable",
            phrase!("an fsync ends on {who}", "{who} 完成 fsync"; who),
        ),
        Cause::Timer(Timer::SnapshotWalk) => (
            "walk",
            text!("snapshot", "写快照"),
            "hue-copy",
            phrase!("{who} writes a part of its snapshot", "{who} 写出一部分快照"; who),
        ),
        Cause::Timer(Timer::Finalize) => (
            "elected",
            text!("decides", "选举结束"),
            "hue-lead",
            phrase!("{who} ends its election", "{who} 结束选举"; who),
        ),
        Cause::Timer(_) | Cause::ClientTimer => (
            "timeout",
            text!("timer", "定时器"),
            PLAIN,
            phrase!("a timer of {who} expires", "{who} 的定时器到期"; who),
        ),
        Cause::ProgramWake => (
            "recipe",
            text!("recipe", "客户端程序"),
            PLAIN,
            phrase!("{who} takes its next step", "{who} 执行下一步"; who),
        ),
        Cause::Boot => (
            "boot",
            text!("start", "启动"),
            PLAIN,
            phrase!("{who} starts", "{who} 启动"; who),
        ),
        Cause::LinkUp(_) | Cause::Opened(_) | Cause::ClientConnected => (
            "opened",
            text!("connected", "已连接"),
            PLAIN,
            phrase!("{who} gets a connection", "{who} 建立连接"; who),
        ),
        Cause::Closed(_) | Cause::ClientDisconnected(_) => (
            "closed",
            text!("closed", "连接关闭"),
            "hue-loss",
            phrase!("{who} finds a connection closed", "{who} 发现连接关闭"; who),
        ),
        Cause::DiskFailed => (
            "disk-error",
            text!("disk error", "磁盘错误"),
            "hue-loss",
            phrase!("the disk of {who} refuses a write", "{who} 写盘失败"; who),
        ),
    };
    (word.to_owned(), name, hue, clause)
}

fn of_command(command: &Command, who: &Phrase) -> Naming {
    if let Command::Invoke { request, .. } = command {
        let name = request.word();
        let clause = phrase!("{who} sends its {name}", "{who} 发出 {name}"; who, name);
        return ("send".to_owned(), Text::same(name), PLAIN, clause);
    }
    if let Command::Recipe { client, .. } = command {
        let clause =
            phrase!("{who} starts its program", "{who}启动程序"; who = Phrase::client(client));
        return ("recipe".to_owned(), text!("start", "启动"), PLAIN, clause);
    }
    let line = print::command(command);
    let verb = line.split(' ').find(|it| Some(*it) != command.client());
    let verb = verb.unwrap_or_default();
    let clause = phrase!("“{line}” is carried out", "执行“{line}”"; line);
    (verb.to_owned(), Text::same(verb), PLAIN, clause)
}

fn of_vault(step: &Step) -> Naming {
    let newest = step.outcomes.iter().rev().find_map(|it| match it {
        Outcome::Vault(event) => Some(event),
        _ => None,
    });
    let (word, name, clause) = match newest {
        Some(VaultEvent::Copying { file, .. }) => (
            "copy",
            match file.starts_with("log") {
                true => text!("copy log", "复制日志"),
                false => text!("copy snapshot", "复制快照"),
            },
            phrase!("a part of {file} is copied", "复制 {file} 的一部分"; file),
        ),
        Some(VaultEvent::Taken { backup, .. }) => (
            "taken",
            text!("complete", "备份完成"),
            phrase!("{it} is complete", "{it} 完成"; it = Phrase::backup(backup)),
        ),
        Some(VaultEvent::Staged { server, .. }) => (
            "staged",
            text!("restore", "恢复"),
            phrase!("the restore’s files reach {server}", "待恢复的文件到达 {server}"; server),
        ),
        Some(VaultEvent::Restored { .. }) => (
            "restored",
            text!("restored", "恢复完成"),
            phrase!("the restore is complete", "恢复完成"),
        ),
        _ => (
            "vault",
            text!("backup", "备份"),
            phrase!("the backup tool takes its next step", "备份工具执行下一步"),
        ),
    };
    (word.to_owned(), name, "hue-copy", clause)
}

//! The events after which a fault is injected, and their names.

#![expect(
    clippy::disallowed_types,
    reason = "the threads of a map share a result that each would compute alike"
)]

use std::sync::OnceLock;

use zablab_script::scenario::print;
use zablab_sim::history::classify::is_background;
use zablab_sim::protocol::{Effect, Timer};
use zablab_sim::world::vault::VaultOrder;
use zablab_sim::world::{Actor, Cause, Command, End, Outcome, Step, VaultEvent, World};
use zablab_store::base::{Instant, ServerId, Text};
use zablab_store::phrase::Phrase;
use zablab_view::caption;
use zablab_view::stage::message_name;

/// Whether a fault is tried after this step. Heartbeats are left out, but not a disk's work in the background.
pub(super) fn counts(step: &Step) -> bool {
    match &step.cause {
        Cause::Synced { .. } => true,
        Cause::Command(command) if **command == Command::Disarm => false,
        _ => {
            let writes = |outcome: &Outcome| matches!(outcome, Outcome::Effect(Effect::Write(_)));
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
    pub(super) place: EventSite,
    /// What happens, to follow "just after" or "until".
    pub(super) clause: Phrase,
    /// Whether the map's fact holds in the end if the script stops here and no fault is added. It
    /// costs a run, so it is found out only once a cell fails.
    pub(super) holds_without_fault: OnceLock<bool>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum EventSite {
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

/// An event's word in keys, which links depend on, and the name and colour class of its column.
struct Label {
    word: String,
    name: Text,
    hue: &'static str,
}

fn label(word: &str, name: Text, hue: &'static str) -> Label {
    let word = word.to_owned();
    Label { word, name, hue }
}

impl Event {
    pub(super) fn of(step: &Step, world: &World) -> Self {
        let place = place_of(step, world);
        let suffix = match &place {
            EventSite::At(id) | EventSite::On(id) => format!("-s{}", id.0),
            EventSite::Client(name) | EventSite::Sent(name) => format!("-{name}"),
            EventSite::Nowhere => String::new(),
        };
        let Label { word, name, hue } = label_of(step);
        let clause = match &step.cause {
            Cause::Command(line) => caption::clause(step, world, &Text::same(print::command(line))),
            _ => caption::clause(step, world, &name),
        };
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

fn place_of(step: &Step, world: &World) -> EventSite {
    match (&step.cause, step.actor) {
        (Cause::Command(command), _) => match (&**command, command.client()) {
            (Command::Invoke { client, .. }, _) => EventSite::Sent(client.clone()),
            (_, Some(client)) => EventSite::Client(client.to_owned()),
            (_, None) => command.server().map_or(EventSite::Nowhere, EventSite::On),
        },
        (Cause::Delivered(_) | Cause::Dropped(_) | Cause::Passes(_), Actor::Server(id)) => {
            EventSite::At(id)
        }
        (_, Actor::Server(id)) => EventSite::On(id),
        (_, Actor::Client(id)) => {
            EventSite::Client(world.clients()[usize::from(id.0)].name.clone())
        }
        (_, Actor::World) => EventSite::Nowhere,
    }
}

fn label_of(step: &Step) -> Label {
    match &step.cause {
        Cause::Command(command) => of_command(command),
        Cause::Operator => of_vault(step),
        Cause::Delivered(message) => {
            let (name, hue) = message_name(&message.payload);
            let word = message.payload.word();
            // A client's request must not share its key with the REQUEST that a follower forwards.
            let is_call = matches!(message.from, End::Client(_)) && word == "request";
            label(if is_call { "call" } else { word }, name, hue)
        }
        Cause::Dropped(_) => label("dropped", text!("dropped", "丢弃"), "hue-loss"),
        Cause::Passes(_) => label("part", text!("SNAP part", "SNAP 片段"), "hue-copy"),
        Cause::Synced { .. } => label("fsync", Text::same("fsync"), "hue-durable"),
        Cause::Timer(Timer::SnapshotWalk) => label("walk", text!("snapshot", "写快照"), "hue-copy"),
        Cause::Timer(Timer::Finalize) => label("elected", text!("decides", "选举结束"), "hue-lead"),
        Cause::Timer(_) | Cause::ClientTimer => label("timeout", text!("timer", "定时器"), PLAIN),
        Cause::ProgramWake => label("recipe", text!("recipe", "客户端程序"), PLAIN),
        Cause::Boot => label("boot", text!("start", "启动"), PLAIN),
        Cause::LinkUp(_) | Cause::Opened(_) | Cause::ClientConnected => {
            label("opened", text!("connected", "已连接"), PLAIN)
        }
        Cause::Closed(_) | Cause::ClientDisconnected(_) => {
            label("closed", text!("closed", "连接关闭"), "hue-loss")
        }
        Cause::DiskFailed => label("disk-error", text!("disk error", "磁盘错误"), "hue-loss"),
    }
}

fn of_command(command: &Command) -> Label {
    match command {
        Command::Invoke { request, .. } => label("send", Text::same(request.word()), PLAIN),
        Command::Recipe { .. } => label("recipe", text!("start", "启动"), PLAIN),
        _ => {
            let line = print::command(command);
            let verb = line.split(' ').find(|word| Some(*word) != command.client());
            let verb = verb.unwrap_or_default();
            label(
                verb,
                Text::new(verb, chinese_name(command).unwrap_or(verb)),
                PLAIN,
            )
        }
    }
}

/// In English, the verb of the script's line is a word of the reader's language already.
const fn chinese_name(command: &Command) -> Option<&'static str> {
    Some(match command {
        Command::Snapshot(..) => "开始快照",
        Command::Backup { .. } | Command::Vault(VaultOrder::Take(_)) => "开始备份",
        Command::Vault(VaultOrder::Verify(_)) => "校验",
        Command::Vault(VaultOrder::Restore(_)) | Command::AdminRestore { .. } => "开始恢复",
        Command::Copy { .. } => "替换文件",
        Command::Purge { .. } => "清理",
        Command::Crash { .. } | Command::PowerLoss { .. } => "宕机",
        Command::Restart(_) | Command::Start(_) => "启动",
        Command::Cut(..) | Command::Partition(_) => "断网",
        Command::Heal(_) => "恢复链路",
        Command::Client { .. } => "新客户端",
        Command::Close { .. } => "关闭会话",
        _ => return None,
    })
}

fn of_vault(step: &Step) -> Label {
    let mut events = step.outcomes.iter().filter_map(|outcome| match outcome {
        Outcome::Vault(event) => Some(event),
        _ => None,
    });
    let (word, name) = match events.next_back() {
        Some(VaultEvent::Copying { file, .. }) if file.starts_with("log") => {
            ("copy", text!("copy log", "复制日志"))
        }
        Some(VaultEvent::Copying { .. }) => ("copy", text!("copy snapshot", "复制快照")),
        Some(VaultEvent::Taken { .. }) => ("taken", text!("complete", "备份完成")),
        Some(VaultEvent::Staged { .. }) => ("staged", text!("restore", "恢复")),
        Some(VaultEvent::Restored { .. }) => ("restored", text!("restored", "恢复完成")),
        _ => ("vault", text!("backup", "备份")),
    };
    label(word, name, "hue-copy")
}

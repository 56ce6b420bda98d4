//! Which commands a task allows, and which of them count as faults.

use zablab_script::scenario::error::nearest;
use zablab_script::scenario::parser::{CLIENT_VERBS, VERBS};
use zablab_script::scenario::print;
use zablab_sim::world::Command;
use zablab_sim::world::command::{CommandClass, FAULTS, Fault};
use zablab_store::base::Text;

/// The entries of [`FAULTS`] that are real faults. The others are repairs, which an exercise always allows.
fn faults() -> impl Iterator<Item = &'static Fault> {
    FAULTS.iter().filter(|it| it.class.is_fault())
}

/// The command verbs that a task's `allow` setting lists. `None` means that there is no such setting, and all are allowed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Allowed(Option<Vec<String>>);

impl Allowed {
    /// Parses a list such as `crash, cut, disk lying`. Unknown words are skipped, and a message for each is returned too.
    pub(crate) fn read(list: &str) -> (Self, Vec<Text>) {
        let (mut verbs, mut problems) = (Vec::new(), Vec::new());
        for item in list.to_ascii_lowercase().split([',', '，', '、']) {
            match item.split_whitespace().collect::<Vec<_>>()[..] {
                ["disk", fault] if faults().any(|it| it.disk_word() == Some(fault)) => {
                    verbs.push(format!("disk {fault}"));
                }
                ref words => {
                    for word in words {
                        match unknown(word) {
                            Some(problem) => problems.push(problem),
                            None => verbs.push((*word).to_owned()),
                        }
                    }
                }
            }
        }
        (Self(Some(verbs)), problems)
    }

    /// The verbs of the `allow` setting, if there is one.
    pub(crate) fn listed(&self) -> Option<&[String]> {
        self.0.as_deref()
    }

    pub(crate) fn has(&self, verb: &str) -> bool {
        let verbs = self.0.as_ref();
        verbs.is_none_or(|all| all.iter().any(|it| it == verb))
    }

    /// Whether any fault of a server or of its disk from [`FAULTS`] is allowed.
    pub(crate) fn has_server_fault(&self) -> bool {
        faults().any(|it| self.has(it.name) || self.has(it.verb()))
    }

    /// Whether every listed verb is a client's request, so that no fault is offered.
    pub(crate) fn has_only_requests(&self) -> bool {
        let is_request = |verb: &String| CLIENT_VERBS.contains(&verb.as_str()) && verb != "drop";
        self.0
            .as_ref()
            .is_some_and(|verbs| verbs.iter().all(is_request))
    }

    /// Whether nothing that is allowed can remove a persistent znode.
    pub(super) fn keeps_znodes(&self) -> bool {
        const KEEPING: [&str; 9] = [
            "create", "set", "acl", "close", "get", "ls", "exists", "sync", "watch",
        ];
        let keeps = |verb: &String| KEEPING.contains(&verb.as_str());
        self.0.as_ref().is_some_and(|verbs| verbs.iter().all(keeps))
    }

    /// Whether the author listed this verb explicitly, as opposed to allowing everything.
    pub(crate) fn names(&self, verb: &str) -> bool {
        self.0.is_some() && self.has(verb)
    }

    /// Whether the task allows a command. Loading an imported disk is never allowed, and repairs always are. Creating a
    /// client is always allowed too, because each request of that client is checked like any other.
    pub(crate) fn permits(&self, command: &Command) -> bool {
        let verb = verb(command);
        match command {
            Command::Load { .. } => false,
            Command::Client { .. } => true,
            Command::Disk { .. } => is_repair(command) || self.has("disk") || self.has(&verb),
            _ => is_repair(command) || self.has(&verb),
        }
    }
}

fn unknown(word: &str) -> Option<Text> {
    let known = || {
        VERBS
            .into_iter()
            .chain(CLIENT_VERBS)
            .chain(["add", "members", "site"])
            .chain(FAULTS.iter().map(Fault::verb))
    };
    if known().any(|it| it == word) {
        return None;
    }
    Some(match nearest(word, known()) {
        Some(meant) => {
            text!("There is no verb “{word}”. Did you mean “{meant}”?", "没有“{word}”这个命令，是不是“{meant}”？"; word, meant)
        }
        None => text!(
            "There is no verb “{word}”. Name commands of the script language, such as crash, cut, wipe or create.",
            "没有“{word}”这个命令。请写脚本语言的命令，如 crash、cut、wipe、create。"; word
        ),
    })
}

/// Returns the script verb of a command, such as `crash` or `create`. For a disk fault it includes the kind, as in `disk lying`.
pub(crate) fn verb(command: &Command) -> String {
    if let Some(declared) = command.as_fault() {
        return declared.fault.name.to_owned();
    }
    let line = print::command(command);
    let mut words = line.split([' ', '=', '\n']);
    let word = match command {
        Command::Invoke { .. }
        | Command::AcceptReadOnly { .. }
        | Command::Close { .. }
        | Command::Drop { .. }
        | Command::Recipe { .. }
        | Command::Stop { .. } => words.nth(1),
        _ => words.next(),
    };
    word.unwrap_or_default().to_owned()
}

fn is_repair(command: &Command) -> bool {
    command.class() == CommandClass::Repair
}

/// Whether a command counts against the number of faults that an exercise allows. Repairs, client requests, backups and restores
/// do not.
pub fn is_fault(command: &Command) -> bool {
    command.class().is_fault()
}

//! The rules of a task whose student types commands of zkCli.sh.

use zablab_script::scenario::Action;
use zablab_sim::world::Command;
use zablab_store::base::Text;
use zablab_store::model::Request;

use super::Task;
use crate::base::zkcli;

/// The commands that change something, each as a verb of `allow` and as it is typed.
const WRITES: [(&str, &str); 6] = [
    ("create", "create"),
    ("set", "set"),
    ("delete", "delete"),
    ("acl", "setAcl"),
    ("reconfig", "reconfig"),
    ("close", "close"),
];

impl Task {
    /// Whether the student has consoles (`consoles: yes`).
    pub(crate) const fn is_typed(&self) -> bool {
        self.is_typed
    }

    /// The author's solution as pairs of a client and a line of zkCli.sh, or `None` if a part of it cannot be typed.
    pub fn typed_solution(&self) -> Option<Vec<(String, String)>> {
        let mut lines = Vec::new();
        for action in self.read_actions(&self.solution).ok()? {
            match action {
                Action::Perform(it) => lines.push((it.client()?.to_owned(), self.line_for(&it)?)),
                Action::WriteWithLastVersion { .. } => return None,
                _ => {}
            }
        }
        Some(lines)
    }

    /// What the student types for a command, if the task has consoles.
    pub(crate) fn line_for(&self, command: &Command) -> Option<String> {
        match command {
            Command::Invoke { request, .. } if self.is_typed => zkcli::line_of(request),
            Command::Close { .. } if self.is_typed => zkcli::line_of(&Request::CloseSession),
            _ => None,
        }
    }

    /// Nobody can work in a console without looking around, so reads need no permission. `deleteall` sends its deletes in a multi.
    pub(super) fn permits_typed(&self, command: &Command) -> bool {
        match command {
            Command::Invoke { request, .. } if self.is_typed => match &**request {
                Request::Multi(all) => {
                    self.allowed.has("delete")
                        && all.iter().all(|it| matches!(it, Request::Delete { .. }))
                }
                other => !other.is_write(),
            },
            _ => false,
        }
    }

    /// Says that a line is refused, and what can be typed instead.
    pub(crate) fn refusal_of_line(&self, line: &str) -> Text {
        let verb = line.split_whitespace().next().unwrap_or_default();
        let refusal = text!("This task does not allow {verb}.", "本任务不允许使用 {verb}。"; verb);
        if !self.is_typed {
            return refusal;
        }
        let writes = WRITES.iter().filter(|(it, _)| self.allowed.has(it));
        let allowed = Text::list(writes.map(|(_, it)| *it).chain(["ls", "get", "stat"]));
        text!("{refusal} You can use {allowed}.", "{refusal}可以使用 {allowed}。"; refusal, allowed)
    }
}

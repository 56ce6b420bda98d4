//! Divides the reader's commands into the actions that they chose. It reads only what the script
//! says, so a link has the same actions.

use zablab_sim::history::Recorded;
use zablab_sim::world::Command;
use zablab_sim::world::vault::VaultOrder;
use zablab_view::inspect::Operation;
use zablab_view::inspect::offers::with_client_sides;

use super::BranchState;
use super::last_action::is_of_clients_link;
use crate::base::commands::{is_write, of_operation};

impl BranchState {
    /// The actions after `start` steps. Each is one or more commands in consecutive steps.
    pub(crate) fn own_actions(&self, start: u64) -> Vec<&[Recorded]> {
        let recording = self.timeline.recording();
        let mut rest = &recording.commands[recording.commands_before(start)..];
        let mut actions = Vec::new();
        // After a change of the past, the lesson's commands are repeated up to a `disarm`.
        let disarm = rest.iter().position(|it| *it.command == Command::Disarm);
        if let Some(disarm) = disarm.filter(|_| self.noted_departure().is_some()) {
            actions.extend(rest[..disarm].chunks(1).filter(|it| {
                let is_what_if = self.index.what_ifs.number_at(it[0].at_step).is_some();
                // An old link marks no what-if, but only a reader loses a message in this way.
                is_what_if
                    || it[0].at_step == start
                    || matches!(*it[0].command, Command::LoseAfterEarlier(_))
            }));
            rest = &rest[disarm + 1..];
        }
        for mut together in rest.chunk_by(|a, b| (a.at, a.at_step + 1) == (b.at, b.at_step)) {
            while !together.is_empty() {
                let (action, later) = together.split_at(self.length_of_action(together));
                actions.push(action);
                together = later;
            }
        }
        actions
    }

    /// How many of these commands the first one's entry in a menu gives. A reader may have chosen
    /// the same commands one by one during a pause, so in doubt the world of that step decides.
    fn length_of_action(&self, together: &[Recorded]) -> usize {
        let commands = || together.iter().map(|it| &*it.command);
        let links = commands().skip(1).take_while(|it| is_of_clients_link(it));
        let (links, before) = (links.count(), || {
            self.timeline.world_at(together[0].at_step)
        });
        let has_wipes = || commands().any(|it| matches!(it, Command::Wipe(_)));
        let expected = match (&*together[0].command, commands().nth(links + 1)) {
            (
                Command::Client { name, .. },
                Some(Command::Invoke { client, .. } | Command::Recipe { client, .. }),
            ) if name == client => return links + 2,
            (
                Command::Backup {
                    name,
                    snapshot: Some(_),
                    ..
                },
                Some(Command::Vault(VaultOrder::Restore(order))),
            ) if links == 0 && *name == order.name => return 2,
            (first, _) if links > 0 => with_client_sides(&before(), vec![first.clone()]),
            (Command::Stop { .. }, Some(next @ Command::Recipe { .. })) if is_write(next) => {
                return 2;
            }
            (Command::Crash { .. } | Command::Wipe(_), _) if has_wipes() => {
                of_operation(&before(), &Operation::LoseAllDisks)
            }
            _ => return 1,
        };
        match commands().take(expected.len()).eq(&expected) {
            true => expected.len().max(1),
            false => 1,
        }
    }
}

//! What each command has done directly, or that it has done nothing yet.

use std::sync::Arc;

use zablab_sim::protocol::Decision;
use zablab_sim::world::command::CommandClass;
use zablab_sim::world::vault::VaultOrder;
use zablab_sim::world::{
    Command, CrashKind, CrashPoint, DiskFault, Endpoint, Message, Outcome, VaultEvent,
};
use zablab_store::base::{Duration, ServerId};

use super::servers::status;
use super::{Aftermath, Parties};
use crate::facts::service::Service;
use crate::facts::vault_events;
use crate::facts::why::actions::{effect_on, so_far};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    /// The command did just what it says.
    Done(Command),
    /// The command has made no difference so far, as is usual for one of its kind.
    Dormant(Command),
    FailedStart(ServerId),
    /// Several disks were emptied at once.
    Wiped(Parties),
    Sprung(ServerId, CrashKind, CrashPoint),
    Lost(Arc<Message>),
    Delayed {
        message: Arc<Message>,
        by: Duration,
        has_timed_out: bool,
    },
    /// A server has reported on the work that was ordered.
    Reported(ServerId, Decision),
    Vault(VaultEvent),
}

impl Aftermath<'_> {
    /// The effect of each command, without those that only come along with another.
    pub(crate) fn deeds(&self) -> Vec<Effect> {
        let mut all = self.commands();
        all.retain(|(_, command)| match command {
            _ if std::ptr::eq(*command, self.command) => true,
            Command::Disarm
            | Command::Client { .. }
            | Command::Cut(Endpoint::Client(_), _)
            | Command::Heal(Some((Endpoint::Client(_), _))) => false,
            Command::Crash { server, .. } => !self.wipes(*server),
            _ => true,
        });
        Vec::from_iter(
            all.into_iter()
                .filter_map(|(step, it)| self.deed_of(step, it)),
        )
    }

    /// The effect of the newest command. A request has none, because its answer is its result.
    pub(crate) fn deed(&self) -> Option<Effect> {
        let (step, command) = self.commands().pop()?;
        self.deed_of(step, command)
    }

    fn deed_of(&self, step: u64, command: &Command) -> Option<Effect> {
        let is_up = |id| self.now.host(id).is_up();
        let special = match *command {
            Command::Invoke { .. } => return None,
            Command::Start(id) | Command::Restart(id) if !is_up(id) => {
                Some(Effect::FailedStart(id))
            }
            Command::Wipe(_) => self.several_wiped().map(Effect::Wiped),
            Command::CrashAt {
                server,
                kind,
                point,
                ..
            } => {
                let has_sprung = self.before.host(server).is_up() && !is_up(server);
                has_sprung.then_some(Effect::Sprung(server, kind, point))
            }
            _ => self.strike_of(step, command),
        };
        special.or_else(|| Some(Effect::Done(command.clone())))
    }

    /// What the newest `lose` or `late` that has hit a message did to it.
    pub(crate) fn strike(&self) -> Option<Effect> {
        let mut newest_first = self.commands().into_iter().rev();
        newest_first.find_map(|(step, command)| self.strike_of(step, command))
    }

    fn strike_of(&self, armed_in: u64, command: &Command) -> Option<Effect> {
        let steps = self.steps.iter().filter(|step| step.id.0 >= armed_in);
        let mut outcomes = steps.flat_map(|step| &step.outcomes);
        outcomes.find_map(|outcome| match outcome {
            Outcome::Struck { message, delay }
                if effect_on(command, message, self.now) == Some(*delay) =>
            {
                Some(
                    delay.map_or(Effect::Lost(Arc::clone(message)), |by| Effect::Delayed {
                        message: Arc::clone(message),
                        by,
                        has_timed_out: self.breaks.iter().any(|it| it.message.id == message.id),
                    }),
                )
            }
            _ => None,
        })
    }

    /// The work that the newest command has ordered, or that it has had no effect yet.
    pub(crate) fn direct_effect(&self) -> Option<Effect> {
        let work = match self.command {
            Command::Vault(_) | Command::Backup { .. } => {
                let events = self.steps.iter().flat_map(vault_events);
                events
                    .filter(|it| !it.is_progress())
                    .last()
                    .cloned()
                    .map(Effect::Vault)
            }
            command => command.server().and_then(|server| self.report_of(server)),
        };
        work.or_else(|| {
            self.is_dormant()
                .then(|| Effect::Dormant(self.command.clone()))
        })
    }

    fn report_of(&self, server: ServerId) -> Option<Effect> {
        use Decision::{DiskRefused, Purged, Restored, SnapshotDone, TooBusyToSnap};
        let report = self.decisions_of(server).find(|decision| match decision {
            SnapshotDone { .. } | TooBusyToSnap => matches!(self.command, Command::Snapshot(..)),
            Purged { .. } => matches!(self.command, Command::Purge { .. }),
            other => matches!(other, Restored { .. } | DiskRefused),
        });
        Some(Effect::Reported(server, report?.clone()))
    }

    fn is_dormant(&self) -> bool {
        let statuses = |id: &ServerId| [self.before, self.now].map(|world| status(world, *id));
        let follows = |id: &ServerId| {
            let leaders = statuses(id).map(|status| status?.leader);
            leaders
                .iter()
                .all(|leader| leader.is_some() && *leader != Some(*id))
        };
        match self.command {
            Command::Lose(_) | Command::LoseAfterEarlier(_) | Command::Late { .. } => {
                matches!(self.deed(), Some(Effect::Done(_)))
            }
            Command::CrashAt { server, .. } => self.now.host(*server).is_up(),
            Command::Slow { by, .. } => {
                let is_led = Service::of(self.now).takes_writes();
                *by > Duration::ZERO && is_led && self.changes().is_empty()
            }
            Command::Cut(Endpoint::Client(name), Endpoint::Server(server)) => {
                let home = self.before.client_named(name).and_then(|it| it.server);
                home.is_some_and(|it| it != *server)
            }
            Command::Cut(Endpoint::Server(a), Endpoint::Server(b)) => follows(a) && follows(b),
            Command::Clock { .. } => self.now.config().protocol.has_leader(),
            Command::Disk {
                server,
                fault: DiskFault::Full | DiskFault::Slow(_),
            } => {
                let [old, new] = statuses(server).map(|status| Some(status?.logged));
                old == new
            }
            Command::Disk { fault, .. } => *fault != DiskFault::Ok,
            Command::Wipe(_) => self.several_wiped().is_none(),
            command => matches!(command, Command::Copy { .. } | Command::EditMembers { .. }),
        }
    }

    /// The verdict of a trial restore that was ordered, or the end of a backup that has failed.
    pub(crate) fn vault_verdict(&self) -> Option<&VaultEvent> {
        use VaultEvent::{Broken, NothingNew, Stopped, Verified};
        let events = self.steps.iter().flat_map(vault_events);
        let verdicts = events.filter(|event| match self.command {
            Command::Vault(VaultOrder::Verify(_)) => matches!(event, Verified { .. }),
            Command::Vault(VaultOrder::Take(_)) => {
                matches!(event, Stopped { .. } | Broken { .. } | NothingNew { .. })
            }
            _ => false,
        });
        verdicts.last()
    }

    pub(crate) fn is_fault_of_no_server(&self) -> bool {
        self.command.server().is_none() && self.command.class() == CommandClass::Fault
    }

    /// The reader's commands with their steps. Those after the newest are the lesson's, which are
    /// repeated in a changed past.
    fn commands(&self) -> Vec<(u64, &Command)> {
        let first = self
            .timeline
            .recording()
            .commands_before(self.before.steps());
        let all = so_far(self.timeline, self.now).iter().skip(first);
        let mut all = Vec::from_iter(all.map(|it| (it.at_step, &*it.command)));
        match all
            .iter()
            .position(|(_, it)| std::ptr::eq(*it, self.command))
        {
            Some(newest) => all.truncate(newest + 1),
            None => all.push((self.before.steps(), self.command)),
        }
        all
    }

    fn wipes(&self, server: ServerId) -> bool {
        self.commands()
            .iter()
            .any(|(_, it)| **it == Command::Wipe(server))
    }

    fn several_wiped(&self) -> Option<Parties> {
        self.servers(|id| self.wipes(id)).filter(|it| it.len() > 1)
    }
}

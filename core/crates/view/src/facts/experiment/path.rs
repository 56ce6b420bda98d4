//! Finds the commands on a fact's causal path: those that set up what the record says was in the
//! way. Other commands may have been enough as well, but then in a run that did not happen.

use zablab_sim::history::Recorded;
use zablab_sim::world::aim::AimedEffect;
use zablab_sim::world::{Command, DiskFault, End, SiteChange, World};

use crate::facts::explainer::Explainer;
use crate::facts::servers::log_index::LogIndex;
use crate::facts::why::actions::effect_on;
use crate::facts::why::hindrance::{blocked, stopped};
use crate::facts::why::{
    Answer, ClientFact, GapKind, Hindrance, Need, Obstacle, Question, WatchGap, connection,
};

/// Each command is given by its step.
#[derive(Default)]
pub(super) struct CausalPath {
    pub(super) acted: Vec<u64>,
    /// Those that ended the connection, took a copy of the write, or were the event themselves.
    pub(super) completed: Vec<u64>,
}

impl CausalPath {
    pub(super) fn of(
        explainer: Explainer<'_>,
        answer: &Answer,
        moment: &World,
        suspects: &[Recorded],
    ) -> Self {
        let (wait, mut path) = (&answer.wait, Self::default());
        let mut hindrances = wait.told();
        if let Need::Client(_) | Need::Anomaly(_) = wait.need {
            path.completed.extend(answer.steps[1].filter(|_| {
                use Question::{Backup, Broken, SessionEnded};
                matches!(wait.question, Backup(..) | Broken(_) | SessionEnded(_))
            }));
            // Such an answer lists no hindrances, so those of its client are looked up.
            if let Some(own @ End::Client(id)) = wait.question.subject() {
                for &server in moment.clients()[usize::from(id.0)].servers() {
                    hindrances.extend(blocked(moment, own, End::Server(server)));
                    hindrances.extend(stopped(moment, End::Server(server)));
                }
            }
        }
        if let Need::Client(fact) = &wait.need
            && let ClientFact::Watch(gap) = &**fact
            // A client that is away may still be told, so nothing has completed that gap.
            && gap.kind != GapKind::Away
        {
            path.completed
                .extend(disconnection(explainer, gap, suspects));
        }
        for hindrance in &hindrances {
            let is_source = |it: &&Recorded| match (&hindrance.obstacle, &wait.question) {
                (Obstacle::LostCopy, Question::Gone(record))
                    if let End::Server(id) = hindrance.party =>
                {
                    it.command.server() == Some(id) && erases(&it.command) && {
                        let before = explainer.timeline.world_at(it.at_step);
                        let (then, write) = (
                            explainer.writes.in_world(&before),
                            explainer.writes.id_of(record),
                        );
                        (then.place(id, write, record.zxid(), &mut LogIndex::default())).is_held()
                    }
                }
                _ => sets_up(&it.command, hindrance, moment),
            };
            let Some(source) = suspects.iter().rfind(is_source) else {
                continue;
            };
            path.acted.push(source.at_step);
            let completes = match (&wait.question, &wait.need, &hindrance.obstacle) {
                (Question::Gone(_), ..) => true,
                (
                    Question::Unanswered(..),
                    Need::Exchange(own),
                    Obstacle::Down | Obstacle::Frozen,
                ) => source.command.server() == Some(*own),
                _ => false,
            };
            path.completed.extend(completes.then_some(source.at_step));
        }
        path
    }
}

/// The crash that has ended the connection over which a notification was due.
fn disconnection(explainer: Explainer<'_>, gap: &WatchGap, suspects: &[Recorded]) -> Option<u64> {
    let committed = explainer.writes.commits().committed_in(gap.due)?;
    let after = |steps| connection(&explainer.timeline.world_at(steps), gap.client);
    let crash = suspects.iter().find(|it| {
        it.at_step >= committed
            && matches!(
                *it.command,
                Command::Crash { .. } | Command::PowerLoss { .. }
            )
            && after(it.at_step).is_some_and(|own| after(committed) == Some(own))
            && after(it.at_step + 1).is_none()
    });
    Some(crash?.at_step)
}

const fn erases(command: &Command) -> bool {
    match command {
        Command::Disk {
            fault: DiskFault::Lying | DiskFault::Epoch(_),
            ..
        } => false,
        Command::Crash { .. } | Command::PowerLoss { .. } => true,
        _ => command.class().damage().is_some(),
    }
}

fn sets_up(command: &Command, Hindrance { party, obstacle }: &Hindrance, world: &World) -> bool {
    use Command::{Crash, CrashAt, Cut, CutOneWay, Pause, PauseClient, PowerLoss};
    let is_own = match *party {
        End::Server(id) => command.server() == Some(id),
        End::Client(id) => command.client() == Some(&world.clients()[usize::from(id.0)].name),
    };
    match (obstacle, command) {
        (Obstacle::Down, Crash { .. } | CrashAt { .. } | PowerLoss { .. })
        | (Obstacle::Frozen, Pause(_) | PauseClient { .. }) => is_own,
        (Obstacle::DiskFull, Command::Disk { fault, .. }) => is_own && *fault == DiskFault::Full,
        (Obstacle::Down, Command::Aim(fault)) => matches!(fault.effect, AimedEffect::Crash(_)),
        (Obstacle::Down, Command::Site { change, .. }) => *change == SiteChange::PowerOff,
        (Obstacle::Cut { .. }, Command::Site { change, .. }) => *change == SiteChange::Cut,
        (Obstacle::Cut { .. }, Command::Partition(_)) => true,
        (Obstacle::Cut { to, .. }, Cut(a, b) | CutOneWay { from: a, to: b }) => {
            let ends = [*party, *to].map(|it| world.endpoint(it));
            ends.contains(a) && ends.contains(b)
        }
        (Obstacle::Message(_, message), _) if obstacle.is_fault() => {
            effect_on(command, message, world).is_some()
        }
        _ => false,
    }
}

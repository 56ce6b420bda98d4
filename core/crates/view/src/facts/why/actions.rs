//! Looks up the commands of a run, and the messages that they are aimed at.

use std::ops::Range;

use zablab_sim::history::{Recorded, Timeline};
use zablab_sim::world::aim::AimedEffect;
use zablab_sim::world::{Command, End, Endpoint, Message, World};
use zablab_store::base::Duration;

/// The commands that `world` has seen.
pub(crate) fn so_far<'a>(timeline: &'a Timeline, world: &World) -> &'a [Recorded] {
    let recording = timeline.recording();
    &recording.commands[..recording.commands_before(world.steps())]
}

/// Whether a command in these steps is a fault, or gives a server other data.
pub(crate) fn has_fault(timeline: &Timeline, steps: Range<u64>) -> bool {
    timeline.recording().commands.iter().any(|it| {
        let class = it.command.class();
        steps.contains(&it.at_step) && (class.is_fault() || class.damage().is_some())
    })
}

/// If a command is aimed at such a message, its delay, or `None` for a loss.
pub(crate) fn effect_on(
    command: &Command,
    message: &Message,
    world: &World,
) -> Option<Option<Duration>> {
    let word = message.payload.word();
    let (packet, delay) = match command {
        Command::Lose(packet) | Command::LoseAfterEarlier(packet) => (packet, None),
        Command::Late { packet, by } => (packet, Some(*by)),
        Command::Aim(fault)
            if !matches!((message.from, message.to), (End::Server(_), End::Server(_))) =>
        {
            let ends = [message.from, message.to].map(|it| world.endpoint(it));
            if fault
                .client
                .clone()
                .is_some_and(|it| !ends.contains(&Endpoint::Client(it)))
            {
                return None;
            }
            return match fault.effect {
                AimedEffect::Lose(leg) | AimedEffect::LoseAfterEarlier(leg)
                    if leg.word() == word =>
                {
                    Some(None)
                }
                AimedEffect::Late(leg, by) if leg.word() == word => Some(Some(by)),
                _ => None,
            };
        }
        _ => return None,
    };
    let is_match = packet.word == word
        && packet.from == world.endpoint(message.from)
        && packet.to == world.endpoint(message.to)
        && (packet.zxid.is_none() || packet.zxid == message.payload.zxid());
    is_match.then_some(delay)
}

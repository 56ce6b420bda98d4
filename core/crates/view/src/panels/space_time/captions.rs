//! The text and the symbol of an event in the space-time diagram, where each event has a column.

use super::EventSymbol;
use crate::panels::full_view::frame::{EndView, Role};
use crate::words::caption::{self, Caption};
use zablab_sim::protocol::zab::state::Status;
use zablab_sim::protocol::{Decision, Effect, ServerPacket};
use zablab_sim::world::command::{Affected, CommandClass};
use zablab_sim::world::{Actor, Cause, Command, Outcome, Payload, Step, World};
use zablab_store::base::Text;
use zablab_store::model::ErrorCode;

/// The step's main caption.
pub(super) fn sentence(step: &Step, world: &World) -> Text {
    let said = caption::captions(step, world);
    caption::main(&said).map(Caption::text).unwrap_or_default()
}

/// The short label that the diagram shows beside a crash, or beside an event that belongs to no single server or client.
pub(super) fn label(step: &Step, world: &World, mark: EventSymbol) -> Option<Text> {
    let said = || caption::captions(step, world);
    match mark {
        EventSymbol::Death if step.actor != Actor::World => {
            let died = said().into_iter().find_map(|caption| match &caption {
                Caption::Died { .. } => Some(caption.short()),
                Caption::Halted(server, _) => {
                    Some(text!("{server} exits", "{server} 退出"; server))
                }
                _ => None,
            });
            died.map(|text| text.without_stop())
        }
        // For a command to the whole ensemble, such as a restore, name the command and not the servers that it stops.
        EventSymbol::Fence | EventSymbol::Death => {
            said().first().map(|caption| caption.short().without_stop())
        }
        _ => None,
    }
}

/// The server or client on whose line the diagram draws a step. A user's command to a client is drawn on that client's line.
pub(super) fn who(step: &Step, actor: Actor, world: &World) -> Option<EndView> {
    if let Some(known) = actor.end() {
        return Some(known);
    }
    let Cause::Command(command) = &step.cause else {
        return None;
    };
    let client = world.client_named(command.client()?)?;
    Some(EndView::Client(client.id))
}

/// The symbol for a step. `on_a_line` says whether the step belongs to a single server or client, and so is drawn on its
/// line.
pub(super) fn mark(step: &Step, on_a_line: bool) -> EventSymbol {
    let by_outcome = step.outcomes.iter().filter_map(|o| of_outcome(step, o));
    by_outcome
        .max()
        .or_else(|| of_cause(&step.cause))
        .or_else(|| looks(step).then_some(EventSymbol::Looking))
        .unwrap_or(if on_a_line {
            EventSymbol::Dot
        } else {
            EventSymbol::Fence
        })
}

fn of_outcome(step: &Step, outcome: &Outcome) -> Option<EventSymbol> {
    match outcome {
        Outcome::Died { .. } | Outcome::Effect(Effect::Halt(_)) => Some(EventSymbol::Death),
        Outcome::Unknown { entries, .. } if !entries.is_empty() => Some(EventSymbol::Unknown),
        Outcome::Expired { .. } | Outcome::GaveUpSession { .. } => Some(EventSymbol::Denied),
        Outcome::Told { .. } => Some(if is_error(step) {
            EventSymbol::Denied
        } else {
            EventSymbol::Told
        }),
        Outcome::Refused(_) => Some(EventSymbol::Trouble),
        Outcome::Vault(event) => (!event.is_progress()).then_some(EventSymbol::Snapshot),
        Outcome::Stored { accepted, .. } => Some(if *accepted {
            EventSymbol::Told
        } else {
            EventSymbol::Denied
        }),
        Outcome::Effect(Effect::Decide(decision)) => match decision {
            Decision::Established { .. } => Some(EventSymbol::Leads),
            Decision::QuorumOfAcks { .. } => Some(EventSymbol::Quorum),
            Decision::Truncated { .. } => Some(EventSymbol::Cut),
            Decision::SnapshotBegun { .. } | Decision::SnapshotDone { .. } => {
                Some(EventSymbol::Snapshot)
            }
            _ => None,
        },
        _ => None,
    }
}

fn of_cause(cause: &Cause) -> Option<EventSymbol> {
    match cause {
        Cause::Boot => Some(EventSymbol::Start),
        Cause::DiskFailed => Some(EventSymbol::Trouble),
        Cause::Command(command) => match &**command {
            Command::Restart(_) | Command::Start(_) => Some(EventSymbol::Start),
            Command::Pause(_) | Command::PauseClient { .. } => Some(EventSymbol::Paused),
            Command::Resume(_) | Command::ResumeClient { .. } => Some(EventSymbol::Resumed),
            Command::Disk { .. } => Some(EventSymbol::Trouble),
            Command::Fencing(_) => Some(EventSymbol::Fence),
            other => match (other.class(), other.affected()) {
                (CommandClass::Damage(_), _) => Some(EventSymbol::Trouble),
                (_, Affected::Link(..) | Affected::AllLinks) => Some(EventSymbol::Fence),
                _ => None,
            },
        },
        _ => None,
    }
}

fn is_error(step: &Step) -> bool {
    match &step.cause {
        Cause::Delivered(message) => match &message.payload {
            Payload::ToClient(ServerPacket::Reply { reply, .. }) => reply.error != ErrorCode::Ok,
            _ => false,
        },
        _ => false,
    }
}

/// Whether the server starts an election in this step.
fn looks(step: &Step) -> bool {
    let role = |status: &Option<Status>| status.as_ref().map(|s| s.role);
    role(&step.after) == Some(Role::Looking) && role(&step.before) != Some(Role::Looking)
}

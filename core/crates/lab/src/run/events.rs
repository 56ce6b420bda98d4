//! Formats a step as one line of the event list.

use std::ops::Range;

use zablab_sim::history::Timeline;
use zablab_sim::world::{Actor, Cause, Step, World};
use zablab_store::base::Text;
use zablab_view::caption;

/// One line of the list of events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventLine {
    /// The index of the step. To show that step, seek to `step + 1`.
    pub step: u64,
    /// The simulated time, in microseconds.
    pub at_us: u64,
    /// The server or client that acts, such as `S2` or `a`. It is empty for an event of the simulated world itself.
    pub who: String,
    /// What happened.
    pub text: Text,
    /// How many captions (sentences that describe the step) there are besides the one in `text`.
    pub more: u32,
    /// How the state of the acting server changed, such as `following → looking`.
    pub change: Text,
}

/// Replays a range of steps and returns their lines.
pub(crate) fn events(timeline: &Timeline, steps: Range<u64>) -> Vec<EventLine> {
    let steps = timeline.steps(steps).into_iter();
    steps.map(|step| event(&step, timeline.world())).collect()
}

/// Returns the event list's line for a step. If several captions describe the step, the line shows the most important one.
pub(crate) fn event(step: &Step, world: &World) -> EventLine {
    let said = caption::captions(step, world);
    EventLine {
        step: step.id.0,
        at_us: step.at.0,
        who: who(step, world),
        text: caption::main(&said)
            .map(caption::Caption::text)
            .unwrap_or_default(),
        more: u32::try_from(said.len().saturating_sub(1)).unwrap_or(u32::MAX),
        change: caption::change(step),
    }
}

/// Names the actor of a step. A command to a client is attributed to that client.
fn who(step: &Step, world: &World) -> String {
    match (step.actor, &step.cause) {
        (Actor::Server(id), _) => id.to_string(),
        (Actor::Client(id), _) => {
            let client = world.clients().get(usize::from(id.0));
            client.map(|c| c.name.clone()).unwrap_or_default()
        }
        (Actor::World, Cause::Command(command)) => command.client().unwrap_or_default().to_owned(),
        (Actor::World, _) => String::new(),
    }
}

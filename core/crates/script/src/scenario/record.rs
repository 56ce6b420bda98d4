//! Converts a run into a script that repeats the user's commands at the same points.
//!
//! Each command is preceded by an `at` line. For example, `at 1.256s+2` runs all events before 1.256 s and the first two events at
//! that instant.
//!
//! The position is exact: a command between two events of the same instant is replayed between the same two. Such a
//! script has no conditional waits. `until leader` becomes the time at which the leader was established.

use std::sync::Arc;

use super::ast::{Action, Program};
use zablab_sim::history::{Beat, Keep, StepKind, Timeline};
use zablab_sim::world::Command;
use zablab_store::base::{Instant, Order};

/// The run so far as a script.
pub fn recorded(timeline: &Timeline) -> Program {
    if timeline.briefs().len() == timeline.len() {
        return ScriptWriter::written(timeline);
    }
    // This timeline has not kept all its steps, so the number of events at each simulated time is unknown. Replay the run to get
    // them.
    let (recording, steps) = (timeline.recording(), timeline.len());
    ScriptWriter::written(&Timeline::replay(recording, steps, Keep::Everything))
}

/// A script being written: its lines so far, and the point of the run that they reach.
struct ScriptWriter<'a> {
    timeline: &'a Timeline,
    actions: Vec<Action>,
    here: Option<Action>,
}

impl<'a> ScriptWriter<'a> {
    fn written(timeline: &'a Timeline) -> Program {
        let recording = timeline.recording();
        let mut page = ScriptWriter {
            timeline,
            actions: vec![Action::Ensemble(Arc::clone(&recording.config))],
            here: None,
        };
        let beat = |b: &Beat| (b.at_step, Action::Beat(b.name.clone()));
        let note = |n: &Beat| (n.at_step, Action::Note(n.name.clone()));
        let beats = recording.beats.iter().map(beat);
        let mut names: Vec<(u64, Action)> = beats.chain(recording.notes.iter().map(note)).collect();
        names.order_by_key(|(steps, _)| *steps);
        let mut names = names.into_iter().peekable();
        for recorded in &recording.commands {
            while let Some((steps, name)) = names.next_if(|(s, _)| *s <= recorded.at_step) {
                page.write(steps, None, name);
            }
            let action = match &*recorded.command {
                Command::Load { server, image } => Action::Load {
                    dir: image.name.clone(),
                    server: *server,
                    sha256: Some(image.sha256.clone()),
                },
                _ => Action::Perform(Arc::clone(&recorded.command)),
            };
            page.write(recorded.at_step, Some(recorded.at), action);
        }
        for (steps, name) in names {
            page.write(steps, None, name);
        }
        page.go_to(place(timeline, timeline.len(), None));
        Program::of(page.actions)
    }

    fn write(&mut self, steps: u64, instant: Option<Instant>, action: Action) {
        self.go_to(place(self.timeline, steps, instant));
        self.actions.push(action);
    }

    fn go_to(&mut self, place: Action) {
        if self.here.as_ref() != Some(&place) {
            self.actions.push(place.clone());
            self.here = Some(place);
        }
    }
}

/// Builds the `at` line, such as `at 1.256s+2`, that advances a replay to the point after the first `steps` steps. The time
/// is `instant`, or by default that of the last of those steps. The number after `+` counts the events at that time, but not
/// the commands.
fn place(timeline: &Timeline, steps: u64, instant: Option<Instant>) -> Action {
    let last = steps.checked_sub(1).and_then(|last| timeline.index(last));
    let instant = instant.or(last.map(|last| last.at)).unwrap_or_default();
    let since = timeline.briefs().first_at(instant);
    let brief = |step: &u64| timeline.index(*step);
    let events = (since..steps).filter(|s| brief(s).is_some_and(|b| b.kind != StepKind::Command));
    Action::At {
        instant,
        after: Some(events.count() as u64),
    }
}

//! Moves: the events of a run in the portions in which a reader takes them in.
//!
//! A move is one cause with its like effects: the arrivals of one broadcast, the answers to it, the fsyncs of the same
//! records, one comparison of votes, one fault. It has one line that says what happens and why.
//!
//! ```text
//!   Step ──► subject     what it is about; like steps have equal subjects
//!        ──► grouping    which move it joins, without coming before its causes
//!   Move ──► line        the sentence
//! ```
//! Like steps are gathered even when others happened between them, unless one of those led to the later step. So the moves
//! are another order of the same run: each server and client keeps the order of its own steps, and no message arrives before
//! it was sent. A step that only sends something opens the first move that shows an effect of it. Heartbeats and the like
//! ([`is_background`](zablab_sim::history::classify::is_background)) are in no move.

mod grouping;
mod line;
mod subject;

pub use grouping::Grouping;

use crate::text::{TextLine, in_script};
use zablab_sim::history::{Beat, Timeline};
use zablab_store::base::{Instant, StepId, Text};

/// One cause with its like effects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Move {
    /// When the first of the events that the line tells of happened.
    pub at: Instant,
    /// Its steps, in the order of the run.
    pub steps: Vec<StepId>,
    /// What happens, and why, in at most 25 words; only sentences about backups may have more.
    pub line: Text,
}

/// The moves of a whole run. It is played again for that. No move reaches across a chapter.
pub fn of(timeline: &Timeline) -> Vec<Move> {
    let world = timeline.world();
    let mut grouping = Grouping::default();
    let mut chapters = timeline.recording().beats.iter().peekable();
    timeline.replay_from(0, &mut |step| {
        while chapters.next_if(|it| it.at_step <= step.id.0).is_some() {
            grouping.end_chapter();
        }
        grouping.add(step, world);
        true
    });
    grouping.finish(world)
}

/// One line for each move, with zxids as scripts write them. Chapters stand between them.
pub fn as_text(moves: &[Move], chapters: &[Beat]) -> String {
    let mut chapters = chapters.iter().peekable();
    let mut text = String::new();
    for it in moves {
        let is_before = |chapter: &&Beat| {
            it.steps
                .last()
                .is_some_and(|last| chapter.at_step <= last.0)
        };
        while let Some(chapter) = chapters.next_if(is_before) {
            text.push_str(&format!("           > beat {}\n", chapter.name));
        }
        let line = TextLine {
            at: it.at,
            text: in_script(&it.line),
        };
        text.push_str(&format!("{line}\n"));
    }
    text.extend(chapters.map(|chapter| format!("           > beat {}\n", chapter.name)));
    text
}

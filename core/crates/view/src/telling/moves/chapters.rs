//! The chapters that a plain script gets from its episodes, after its last `beat`.
//!
//! They are no beats. They are addressed by their steps, and never enter a script or a digest.

use zablab_sim::history::Timeline;
use zablab_store::base::Text;

use crate::facts::episodes::{Episode, EpisodeKind, Episodes};
use crate::words::episode::writes;

/// A plain script opens at its first beat if that has this name, and what comes before is set-up.
pub const OPENING_BEAT: &str = "start";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptChapter {
    /// The number of steps after which the chapter's episodes have been shown.
    pub step: u64,
    pub title: Text,
}

/// The number of steps before a script's first request, fault or `beat`.
pub fn set_up(timeline: &Timeline, episodes: &Episodes) -> u64 {
    let first = timeline.recording().beats.first();
    episodes
        .set_up()
        .min(first.map_or(u64::MAX, |it| it.at_step))
}

/// The number of steps before the moment at which a plain script opens.
pub fn opening(timeline: &Timeline, episodes: &Episodes) -> u64 {
    match timeline.recording().beats.first() {
        Some(first) if first.name == OPENING_BEAT => first.at_step,
        _ => set_up(timeline, episodes),
    }
}

/// Without a `beat`, the first chapter is the end of the set-up.
pub fn script_chapters(timeline: &Timeline, episodes: &Episodes) -> Vec<ScriptChapter> {
    let (all, last_beat) = (episodes.all(), timeline.recording().beats.last());
    let start = last_beat.map_or(episodes.set_up(), |it| it.at_step);
    let mut heads = Vec::from_iter(episodes.chapter_heads(start));
    heads.dedup_by_key(|id| all[*id].begins);
    let mut chapters = Vec::new();
    if last_beat.is_none() && !heads.is_empty() {
        chapters.push(ScriptChapter {
            step: start,
            title: text!("Start", "开始"),
        });
    }
    let ends = heads.iter().copied().skip(1).chain([all.len()]);
    for (first, end) in heads.iter().zip(ends) {
        // The wait for a timeout belongs to the episode that the timeout begins.
        let step = all
            .get(end)
            .map_or(timeline.len(), |next| match next.is_ordered {
                true => next.begins,
                // A recipe makes its next request in the step that brings the last reply.
                false if all[*first..end].iter().any(|it| ends_in(it, next.begins)) => {
                    next.begins + 1
                }
                false => episodes
                    .active_until(next.begins)
                    .max(all[*first].begins + 1),
            });
        chapters.push(ScriptChapter {
            step,
            title: title(&all[*first..end], step),
        });
    }
    chapters
}

fn ends_in(request: &Episode, step: u64) -> bool {
    request.kind.is_request() && request.ends() == Some(step + 1)
}

/// A chapter of overlapping episodes is named after the one that changes most.
fn title(shared: &[Episode], steps: u64) -> Text {
    let rank = |episode: &&Episode| match episode.kind {
        EpisodeKind::Restore => 0,
        EpisodeKind::Failover | EpisodeKind::FirstElection => 1,
        EpisodeKind::Backup | EpisodeKind::Restart => 2,
        EpisodeKind::Other(_) => 3,
        EpisodeKind::Rejoin => 4,
        EpisodeKind::SteadyWriting | EpisodeKind::Write => 5,
        EpisodeKind::Read | EpisodeKind::Session => 6,
    };
    let main = shared.iter().min_by_key(rank).unwrap_or(&shared[0]);
    match shared.iter().filter(|it| it.kind == main.kind).count() {
        count @ 2.. if main.kind == EpisodeKind::Write => writes(count),
        _ => main.title(steps),
    }
}

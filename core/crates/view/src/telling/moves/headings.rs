//! The headings of episodes and phases in a printed list of moves.

use zablab_store::base::Lang;

use super::{Move, MoveKind};
use crate::facts::episodes::{EpisodeKind, EpisodePhase, Episodes};
use crate::words::episode::writes;

/// For each move, the lines that stand above it. The first `set_up` steps have one heading.
pub(super) fn of<'a>(
    moves: &'a [Move],
    episodes: &'a Episodes,
    set_up: u64,
    lang: Lang,
) -> impl Iterator<Item = String> + 'a {
    let mut last: Option<(Option<usize>, Option<_>)> = None;
    moves.iter().enumerate().map(move |(at, current)| {
        let place = current.place;
        let shown = place.shown.filter(|_| place.known > set_up);
        let Some((id, phase)) = shown else {
            let is_first = last.replace((None, None)).is_none();
            return match is_first {
                true => format!("# {}\n", lang.pick("Set-up", "准备")),
                false => String::new(),
            };
        };
        let episode = &episodes.all()[id];
        let is_write = episode.kind == EpisodeKind::Write;
        let together = || episodes.pipelined_with(id, u64::MAX).filter(|_| is_write);
        let first = Some(together().next().unwrap_or(id));
        let phase = phase.filter(|_| current.kind != MoveKind::Folded);
        let mut lines = String::new();
        let is_new = last.is_none_or(|(before, _)| before != first);
        if is_new {
            // The move may also hold the last steps of an earlier write.
            let entered = current.told.iter().flat_map(|step| episodes.entered(*step));
            let proposed = entered.filter(|it| it.1 == EpisodePhase::Proposal).count();
            let title = match together().count().max(proposed) {
                count @ 2.. if is_write => writes(count),
                // A server that is cut off rejoins only under a later heading, if at all.
                _ if episode.kind == EpisodeKind::Rejoin => {
                    let places = moves[at..].iter().map(|it| it.place);
                    let below = places.take_while(|it| it.shown.is_some_and(|it| it.0 == id));
                    episode.title(below.last().unwrap_or(place).known)
                }
                _ => episode.title(u64::MAX),
            };
            lines += &format!("# {}\n", title.get(lang));
        }
        let is_later = place.begins_phase && last.is_none_or(|(_, before)| before != phase);
        if let Some(phase) = phase.filter(|_| is_new || is_later) {
            lines += &format!("## {}\n", phase.name().get(lang));
        }
        if is_new || is_later && phase.is_some() {
            last = Some((first, phase));
        }
        lines
    })
}

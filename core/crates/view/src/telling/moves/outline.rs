//! Places each move in the outline of its run: in an episode, and in one of its phases.

use litemap::LiteMap;
use zablab_store::base::StepId;

use super::{Move, MoveKind, RecoveryPart, RestorePart};
use crate::facts::episodes::{EpisodeKind, EpisodePhase, Episodes};

/// An episode, by its index, and its phase if it has reached one.
pub type PhaseOf = (usize, Option<EpisodePhase>);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MovePlace {
    /// What the move's sentence is about. A timeout that runs down is about no episode yet.
    pub own: Option<PhaseOf>,
    /// What the strip shows. That is the failover for as long as one lacks a leader, and a move
    /// that begins nothing new leaves the strip as it is.
    pub shown: Option<PhaseOf>,
    /// The same, but of pipelined writes the oldest that is unanswered.
    pub followed: Option<PhaseOf>,
    /// The number of steps of which the outline may speak after this move. Moves reorder steps, so
    /// this can be less than the move's position.
    pub known: u64,
    /// Whether stepping by phase stops before this move.
    pub begins_phase: bool,
}

impl MovePlace {
    /// The place of a picture that no move has led to.
    pub(crate) fn after(steps: u64, episodes: &Episodes) -> Self {
        let id = episodes.failover_at(steps).or(episodes.latest_owner(steps));
        Self {
            shown: id.map(|id| (id, episodes.all()[id].at(steps).phase)),
            known: steps,
            ..Self::default()
        }
    }
}

/// Fills in the places of `moves`, which follow the first `start` steps.
pub(crate) fn place(moves: &mut [Move], start: u64, episodes: &Episodes) {
    let mut reached: LiteMap<usize, Option<EpisodePhase>> = LiteMap::new();
    let mut last = MovePlace::after(start, episodes);
    let (mut followed_before, mut seen, mut follows_fault) = (None, start, true);
    for index in 0..moves.len() {
        let current = &moves[index];
        let (first, newest) = (current.told.first(), current.told.last());
        let leads_up = matches!(current.kind, MoveKind::Silence | MoveKind::BeforeFault);
        let own = own_phase(current, episodes).filter(|_| !leads_up);
        let own = own.map(|(id, phase)| {
            let phase = phase.max(reached.get(&id).copied().flatten());
            reached.insert(id, phase);
            (id, phase)
        });
        seen = match (leads_up, first, newest) {
            (true, Some(first), _) => seen.max(first.0),
            (_, _, Some(newest)) => seen.max(newest.0 + 1),
            _ => seen,
        };
        let next = moves.get(index + 1).and_then(|it| it.told.first());
        let untold = next.map_or(seen, |next| next.0 + u64::from(Some(next) == first));
        let known = seen.min(untold).max(last.known);
        let shown = shown_phase(own, (last.shown, last.known), known, episodes);
        let followed = shown.map(|it| followed(it, (last.known, known), episodes));
        let is_fault = current.kind == MoveKind::Fault && is_fault_of(own, episodes);
        last = MovePlace {
            own,
            shown,
            followed,
            known,
            begins_phase: followed != followed_before || is_fault || follows_fault,
        };
        (followed_before, follows_fault) = (followed, is_fault);
        moves[index].place = last;
    }
}

/// The episode of a move's first step that has one, or for a summary of its last. Clients connect
/// at any time, so a session counts only if there is nothing else.
pub(super) fn episode_of(told: &[StepId], is_folded: bool, episodes: &Episodes) -> Option<usize> {
    let owners = || told.iter().filter_map(|step| episodes.owner(*step));
    let mut main = owners().filter(|id| episodes.all()[*id].kind != EpisodeKind::Session);
    let found = if is_folded {
        main.next_back()
    } else {
        main.next()
    };
    found.or_else(|| owners().next())
}

fn own_phase(current: &Move, episodes: &Episodes) -> Option<PhaseOf> {
    let id = episode_of(&current.told, current.kind == MoveKind::Folded, episodes)?;
    let (episode, told) = (&episodes.all()[id], &current.told);
    // A move gathers later steps of its kind, which may have come during a later phase.
    let first = told
        .iter()
        .find(|step| episodes.owner(**step) == Some(id))?;
    let begun = episode.phases().filter(|(steps, _)| {
        *steps <= first.0 + 1 || told.binary_search(&StepId(steps - 1)).is_ok()
    });
    let phase = begun.last().map(|(_, phase)| phase);
    let part = match current.kind {
        MoveKind::Recovery(RecoveryPart::SkipsSnapshot | RecoveryPart::LoadsSnapshot)
        | MoveKind::Restore(RestorePart::LoadsSnapshot) => Some(EpisodePhase::LoadSnapshot),
        MoveKind::Recovery(_) | MoveKind::Restore(_) => Some(EpisodePhase::Replay),
        _ => None,
    };
    Some((id, part.map_or(phase, |part| phase.min(Some(part)))))
}

fn shown_phase(
    own: Option<PhaseOf>,
    (before, known_before): (Option<PhaseOf>, u64),
    known: u64,
    episodes: &Episodes,
) -> Option<PhaseOf> {
    let kind = own.map(|(id, _)| episodes.all()[id].kind);
    let yields = kind.is_none_or(|it| it.is_request() || matches!(it, EpisodeKind::Other(_)));
    if let Some(id) = episodes.failover_at(known).filter(|_| yields) {
        let phase = episodes.all()[id].at(known).phase;
        return Some((id, phase)).max(before.filter(|(shown, _)| *shown == id));
    }
    let is_late = |(id, _): &PhaseOf| {
        episodes.all()[*id]
            .ends()
            .is_some_and(|ends| ends <= known_before)
            && before.is_some_and(|(shown, _)| shown > *id)
    };
    // What goes on in the background does not take the strip from what the reader waits for.
    let is_background = |(id, phase): &PhaseOf| match episodes.all()[*id].kind {
        EpisodeKind::Session | EpisodeKind::SteadyWriting => true,
        kind => kind == EpisodeKind::FirstElection && *phase == Some(EpisodePhase::Broadcast),
    };
    let is_waiting = before.is_some_and(|(shown, _)| {
        let episode = &episodes.all()[shown];
        matches!(
            episode.kind,
            EpisodeKind::Write | EpisodeKind::Read | EpisodeKind::Backup
        ) && episode.ends().is_none_or(|ends| ends > known)
    });
    own.filter(|it| !(is_late(it) || is_waiting && is_background(it)))
        .or(before)
}

/// Of pipelined writes, stepping by phase follows the oldest that was unanswered before the move.
fn followed(shown: PhaseOf, (before, known): (u64, u64), episodes: &Episodes) -> PhaseOf {
    let (id, all) = (shown.0, episodes.all());
    let mut writes = episodes.pipelined_with(id, known);
    let oldest = (all[id].kind == EpisodeKind::Write)
        .then(|| writes.find(|write| all[*write].ends().is_none_or(|ends| ends > before)));
    match oldest.flatten().filter(|oldest| *oldest != id) {
        Some(oldest) => (oldest, all[oldest].at(known).phase),
        None => shown,
    }
}

/// The steps of a backup, a restore and a restart interrupt other moves too, but are no faults.
fn is_fault_of(own: Option<PhaseOf>, episodes: &Episodes) -> bool {
    use EpisodeKind::{Backup, Restart, Restore};
    own.is_some_and(|(id, _)| !matches!(episodes.all()[id].kind, Backup | Restart | Restore))
}

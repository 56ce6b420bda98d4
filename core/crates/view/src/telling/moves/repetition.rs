//! Finds the moves that only repeat earlier ones: the attempts of a loop, the writes after the
//! first, and the episodes of a lesson's chapter that go the same way.

use std::ops::RangeInclusive;

use super::facts::MoveWrites;
use super::folding::{Detail, Focus, Folding, Treatment};
use super::minor::is_held_up;
use super::open_move::OpenMove;
use super::subject::{FoldableActivity, MoveSubject};
use super::together::SharedEvent;
use super::view_detail::DiskWorkDetail;
use crate::facts::episodes::{
    EpisodeEnding, EpisodeKind, EpisodePhase, Episodes, WRITES_IN_DETAIL,
};
use crate::words::caption::Caption;
use zablab_sim::protocol::Decision;
use zablab_sim::world::{Command, VaultEvent};
use zablab_store::base::Order;

/// How each move is treated if it begins a phase, or belongs to a loop or to a later write.
pub(super) fn repetitions(way: &[OpenMove], folding: Folding<'_>) -> Vec<Option<Treatment>> {
    let (episodes, is_scripted) = (folding.episodes, folding.opening.is_some());
    let later_writes = later_writes(way, folding);
    let mut is_amid_writes = false;
    let mut detailed: Vec<usize> = Vec::new();
    let (mut is_in_loop, mut first_attempt) = (false, None);
    let mut treatment = |draft: &OpenMove| {
        let episode = draft.episode.map(|id| (id, &episodes.all()[id]));
        let is_many = episode.is_some_and(|(id, episode)| {
            let has_room = !is_scripted && detailed.len() < WRITES_IN_DETAIL as usize;
            if episode.kind == EpisodeKind::Write && has_room && !detailed.contains(&id) {
                detailed.push(id);
            }
            episode.kind == EpisodeKind::SteadyWriting
                || episode.nth_write > WRITES_IN_DETAIL && !has_room && !detailed.contains(&id)
        });
        // What clients and the leader do between two attempts belongs to the loop as well.
        is_in_loop = match episode {
            _ if draft.is_fault() => false,
            // A chapter must show once what it then says is repeated.
            Some((id, episode)) if episode.kind.elects() || episode.kind == EpisodeKind::Rejoin => {
                let is_first = id == *first_attempt.get_or_insert(id);
                episodes.is_repetition(id) && (!is_first || draft.facts.is_unplanned)
                    || draft.told.iter().all(|step| episodes.is_retry(*step))
            }
            Some((_, episode)) => is_in_loop && episode.kind == EpisodeKind::Session,
            None => is_in_loop,
        };
        let is_by_phase = draft.facts.detail == Detail::ByPhase;
        // One move can advance several writes, and is folded only if all of them are.
        let is_later = episode.is_some()
            && episodes_of(draft, episodes).all(|id| later_writes.binary_search(&id).is_ok());
        // A notification keeps its move unless that would split a write, or one of many.
        is_amid_writes = match episode {
            _ if draft.is_fault() => false,
            Some(_) if is_many => true,
            Some(_) if is_later && draft.facts.numbered.is_some() => true,
            _ => is_amid_writes && draft.facts.committed.is_none(),
        };
        match draft.topic() {
            Some(FoldableActivity::Write)
                if is_by_phase && is_later && !is_in_loop && !is_held_up(draft, folding.spread) =>
            {
                Some(Treatment::Folded(FoldableActivity::Write))
            }
            _ if draft.facts.begins_phase => Some(Treatment::Shown),
            _ if is_in_loop && !draft.facts.is_decisive => {
                Some(Treatment::Folded(FoldableActivity::Repetition))
            }
            Some(FoldableActivity::Write) if is_many => {
                Some(Treatment::Folded(FoldableActivity::Write))
            }
            None if is_many && is_read_request(draft) => Some(Treatment::Skipped),
            None if is_by_phase && is_amid_writes && is_plain_notification(draft) => {
                Some(Treatment::Folded(FoldableActivity::Write))
            }
            _ => None,
        }
    };
    let mut all = Vec::from_iter(way.iter().map(&mut treatment));
    // Between other moves, a piece of a loop may be too short to be called a repetition.
    let (mut start, in_loop) = (0, Some(Treatment::Folded(FoldableActivity::Repetition)));
    for run in all.chunk_by_mut(|one, other| one == other) {
        let drafts = &way[start..start + run.len()];
        start += run.len();
        if run[0] == in_loop && drafts.iter().all(|it| it.facts.choices.is_empty()) {
            run.fill(None);
        }
    }
    all
}

/// The episodes, in ascending order, of the writes on this way that are one move outside a lesson.
/// Those are all but the first, those that overlap it or meet a fault, and the reader's own.
fn later_writes(way: &[OpenMove], folding: Folding<'_>) -> Vec<usize> {
    let (episodes, steps) = (folding.episodes, steps_of(way));
    let from = folding.opening.unwrap_or(*steps.start());
    let mut since = episodes.all().iter().skip(episodes.begun(from).len());
    let first = since.find(|it| it.kind == EpisodeKind::Write);
    // An error in the reply has its own move, and does not change how the write travels.
    let is_struck = |it: &&OpenMove| it.facts.is_decisive && !it.facts.is_at_clients();
    let struck = Vec::from_iter(way.iter().filter(is_struck).filter_map(|it| it.episode));
    let mut all = Vec::from_iter(way.iter().flat_map(|it| episodes_of(it, episodes)));
    all.order();
    all.dedup();
    all.retain(|id| {
        let write = &episodes.all()[*id];
        let Some(ends) = write.ends().filter(|_| write.kind == EpisodeKind::Write) else {
            return false;
        };
        let mut replication = write.phases().skip(1);
        let is_whole = steps.contains(&ends) && replication.all(|it| it.0 > *steps.start());
        let is_answered = matches!(
            write.at(ends).ending,
            Some(EpisodeEnding::Done | EpisodeEnding::Refused)
        );
        let meets_fault = !is_answered
            || struck.contains(id)
            || folding
                .faults
                .iter()
                .any(|it| (write.begins..ends).contains(it));
        let is_first = first.is_some_and(|it| it.pipeline == write.pipeline)
            || folding.opening.is_none() && write.is_ordered;
        ends <= *steps.start() || is_whole && !meets_fault && !is_first
    });
    all
}

/// The move's own episode, and those that it takes beyond their request.
fn episodes_of(draft: &OpenMove, episodes: &Episodes) -> impl Iterator<Item = usize> {
    let entered = draft.told.iter().flat_map(|step| episodes.entered(*step));
    let advanced = entered.filter(|(_, phase)| *phase != EpisodePhase::Request);
    draft.episode.into_iter().chain(advanced.map(|(id, _)| id))
}

/// The numbers of completed steps from before the way to after it.
fn steps_of(way: &[OpenMove]) -> RangeInclusive<u64> {
    let steps = || way.iter().flat_map(|it| &it.steps).map(|step| step.0);
    steps().min().unwrap_or(0)..=steps().max().map_or(0, |last| last + 1)
}

const fn is_plain_notification(draft: &OpenMove) -> bool {
    matches!(draft.subject, MoveSubject::Alone(Caption::Notified { .. }))
        && !draft.facts.has_incidents
}

/// A lesson's chapter shows only the first of the episodes that go the same way, and the writes
/// that the lesson names.
pub(super) fn add_repetitions_of_lesson(
    repeated: &mut [Option<Treatment>],
    way: &[OpenMove],
    (focus, episodes): (&Focus, &Episodes),
) {
    let mut firsts = FirstOfKind::of(way);
    for (draft, treatment) in way.iter().zip(repeated) {
        let is_named = |writes: MoveWrites| {
            let mut named = focus.writes.iter().flatten();
            named.any(|zxid| writes.contains(*zxid))
        };
        if firsts.repeats(draft, episodes) && !draft.facts.writes().is_some_and(is_named) {
            *treatment = treatment.or(draft.topic().map(Treatment::Folded));
        }
    }
}

/// The episodes that a lesson shows on the way to one chapter.
pub(super) struct FirstOfKind {
    shown: Vec<usize>,
    /// An episode that reaches beyond these steps is part of another chapter too, so it neither
    /// repeats nor is repeated.
    steps: RangeInclusive<u64>,
}

impl FirstOfKind {
    pub(super) fn of(way: &[OpenMove]) -> Self {
        Self {
            shown: Vec::new(),
            steps: steps_of(way),
        }
    }

    /// Takes in the next move, and returns whether its episode goes like an earlier one.
    pub(super) fn repeats(&mut self, draft: &OpenMove, episodes: &Episodes) -> bool {
        let is_inside = |id: &usize| {
            let episode = &episodes.all()[*id];
            self.steps.contains(&episode.begins)
                && episode
                    .ends()
                    .is_some_and(|ends| self.steps.contains(&ends))
        };
        let own = draft.episode.filter(is_inside);
        let Some(id) = own.filter(|id| draft.facts.is_plain_chapter() && !self.shown.contains(id))
        else {
            return false;
        };
        let repeats = self.shown.iter().any(|it| episodes.follows_like(id, *it));
        self.shown.extend((!repeats).then_some(id));
        repeats
    }
}

pub(super) const fn is_read_request(draft: &OpenMove) -> bool {
    matches!(draft.subject, MoveSubject::Request(_)) && draft.facts.has_reads
}

/// Merges the moves of each backup that repeats an earlier one, under the last move's sentence. A
/// view may ask the same for every backup, snapshot and restart.
pub(super) fn with_short_disk_work(way: Vec<OpenMove>, folding: Folding<'_>) -> Vec<OpenMove> {
    let (mut moves, mut firsts) = (Vec::<OpenMove>::new(), FirstOfKind::of(&way));
    let episodes = folding.episodes;
    for draft in way {
        let repeats = firsts.repeats(&draft, episodes)
            || draft.episode.is_some_and(|id| episodes.is_repetition(id));
        let is_one_move = draft.facts.detail == Detail::ByPhase
            && folding.view.disk_work == DiskWorkDetail::OneMove;
        match moves.last_mut() {
            Some(last)
                if last.episode == draft.episode
                    && copies_on(&last.subject, &draft.subject)
                    && (repeats || is_one_move)
                    || is_one_move && !last.facts.has_incidents && completes(last, &draft) =>
            {
                last.subject = draft.subject.clone();
                last.facts.first.clone_from(&draft.facts.first);
                last.absorb(draft);
            }
            _ => moves.push(draft),
        }
    }
    moves
}

/// Whether `next` ends the restart or the snapshot that `first` begins.
fn completes(first: &OpenMove, next: &OpenMove) -> bool {
    use MoveSubject::{Alone, Recovered, Together};
    match (&first.subject, &next.subject) {
        (_, Recovered { .. }) if next.facts.meets_damage => false,
        (Alone(Caption::Command(command)), Recovered { .. }) => {
            matches!(**command, Command::Restart(_)) && first.episode == next.episode
        }
        (Together(SharedEvent::Restart, _), Recovered { .. }) => first.episode == next.episode,
        (
            Alone(Caption::Decided(server, Decision::SnapshotBegun { .. })),
            Alone(Caption::Decided(same, Decision::SnapshotDone { .. })),
        ) => server == same,
        (
            Together(SharedEvent::BeginSnapshot(_), servers),
            Together(SharedEvent::EndSnapshot(_), same),
        ) => servers.iter().all(|it| same.contains(it)),
        _ => false,
    }
}

const fn copies_on(first: &MoveSubject, next: &MoveSubject) -> bool {
    use VaultEvent::{Begun, Copying, Taken};
    matches!(
        (first, next),
        (
            MoveSubject::Alone(Caption::Vault(Begun { .. } | Copying { .. })),
            MoveSubject::Alone(Caption::Vault(Copying { .. } | Taken { .. })),
        )
    )
}

/// The number of attempts in these moves, or of tries that a follower makes within one.
pub(super) fn attempts(first: &OpenMove, rest: &[OpenMove], episodes: &Episodes) -> usize {
    let drafts = || std::iter::once(first).chain(rest);
    let all = drafts().filter_map(|it| it.episode);
    let mut attempts = Vec::from_iter(all.filter(|id| !episodes.all()[*id].kind.is_request()));
    attempts.order();
    attempts.dedup();
    let mut choosers = Vec::from_iter(drafts().flat_map(|it| &it.facts.choices).map(|it| it.0));
    choosers.order();
    let tries = choosers.chunk_by(|one, other| one == other).map(<[_]>::len);
    tries.fold(attempts.len().max(1), Ord::max)
}

//! Finds the moves outside a lesson that add too little for a sentence of their own: late ACKs,
//! further arrivals of a broadcast, and the messages that a view leaves to their phase.
//!
//! Such a move joins the like one just before it, whose sentence then names its servers too.
//! Otherwise `folding` gives its steps to a neighbour. A fault or an incident is never minor.

use zablab_sim::protocol::Decision;
use zablab_sim::world::Cause;
use zablab_store::base::{Duration, ServerId};

use super::classifying::decided;
use super::folding::Detail;
use super::open_move::OpenMove;
use super::subject::MoveSubject;
use super::view_detail::{CatchUpDetail, ViewDetail};
use crate::facts::episodes::{EpisodePhase, Episodes};
use crate::words::caption::Caption;

/// A phase takes at most this many spreads, unless something holds it up.
const SPREADS_OF_PHASE: u64 = 4;

/// Joins like moves, and marks the minor ones. Events within `spread` count as one instant.
pub(super) fn marked(
    mut way: Vec<OpenMove>,
    view: ViewDetail,
    episodes: &Episodes,
    spread: Duration,
) -> Vec<OpenMove> {
    if view.catch_ups == CatchUpDetail::EachPhase {
        for stretch in way.chunk_by_mut(|one, next| !one.is_fault() && !next.is_fault()) {
            leave_to_phases(stretch, episodes, spread.times(SPREADS_OF_PHASE));
        }
    }
    let (mut moves, mut said) = (Vec::<OpenMove>::new(), Vec::new());
    for mut draft in way {
        if draft.is_fault() {
            said.clear();
        }
        let is_said = says_again(&draft, &mut said);
        if !is_routine(&draft) || draft.facts.begins_phase || draft.facts.is_minor {
            moves.push(draft);
            continue;
        }
        let is_recent = |it: &&OpenMove| !it.is_fault() && draft.at <= it.facts.until + spread;
        let first = moves.len() - moves.iter().rev().take_while(is_recent).count();
        let recent = &moves[first..];
        if let Some(like) = shares_sentence(recent, &draft) {
            let skipped = moves.split_off(first + like + 1);
            let like = &mut moves[first + like];
            skipped.into_iter().for_each(|it| like.take_steps(it));
            like.absorb(draft);
            continue;
        }
        draft.facts.is_minor = is_said
            || is_after_commit(&draft, recent, spread)
            || recent.iter().any(|it| is_further(&draft, it));
        moves.push(draft);
    }
    moves
}

/// Whether the move is outside a lesson, and decides nothing that needs its own sentence.
fn is_routine(draft: &OpenMove) -> bool {
    let facts = &draft.facts;
    facts.detail == Detail::ByPhase
        && !(draft.is_fault() || facts.has_incidents || facts.is_decisive)
        && (facts.committed.is_none() && facts.established.is_none())
        && facts.list_change.is_none()
        && facts.promises.iter().all(|it| !it.is_refused)
}

/// Whether a message has taken much longer than usual to arrive in this move.
pub(super) fn is_held_up(draft: &OpenMove, spread: Duration) -> bool {
    draft.facts.first.iter().any(
        |step| matches!(&step.cause, Cause::Delivered(message) if step.at > message.sent + spread),
    )
}

fn is_after_commit(draft: &OpenMove, recent: &[OpenMove], spread: Duration) -> bool {
    match draft.subject {
        MoveSubject::LateAck(_) => !is_held_up(draft, spread),
        MoveSubject::Fsync(_, last) if !draft.facts.catches_up => {
            let mut commits = recent.iter().filter_map(|it| it.facts.committed);
            commits.any(|(_, committed, _)| last <= committed)
        }
        _ => false,
    }
}

/// Whether `draft` only tells of further servers, or once more, what `earlier` has told.
fn is_further(draft: &OpenMove, earlier: &OpenMove) -> bool {
    use MoveSubject as Subject;
    // Servers that fare differently are not further ones.
    if !earlier.subject.is_of_writes() && earlier.facts.has_incidents
        || earlier.facts.promises.iter().any(|it| it.is_refused)
    {
        return false;
    }
    let candidate = |it: &OpenMove| it.facts.vote_change.map(|change| change.better.leader);
    match (&draft.subject, &earlier.subject) {
        (Subject::Adopted { by, .. }, Subject::Adopted { by: other, .. }) => {
            by == other && candidate(draft) == candidate(earlier)
        }
        (Subject::Alone(own), Subject::Alone(other)) => match (decided(own), decided(other)) {
            (Some(Decision::JoinedRound { .. }), Some(Decision::JoinedRound { .. })) => {
                candidate(draft) == candidate(earlier)
            }
            (Some(Decision::NamedOldLeader { .. }), Some(Decision::NamedOldLeader { .. })) => {
                draft.facts.actors == earlier.facts.actors
            }
            _ => false,
        },
        (own, other) => {
            let is_of_many = names_servers(own)
                || matches!(
                    own,
                    Subject::LeaderInfo(..)
                        | Subject::AckEpoch(_)
                        | Subject::CatchUp(..)
                        | Subject::AckNewLeader(_)
                );
            is_of_many && own == other && draft.write == earlier.write
        }
    }
}

/// Whether the subject's sentence is true of any number of servers, and needs only their names.
const fn names_servers(subject: &MoveSubject) -> bool {
    use MoveSubject as Subject;
    matches!(
        subject,
        Subject::Proposal(_)
            | Subject::Fsync(..)
            | Subject::Commit(_)
            | Subject::Inform(_)
            | Subject::Looking(_)
            | Subject::Adopted { .. }
            | Subject::QuorumOfVotes(_)
            | Subject::LearnerInfo(_)
            | Subject::EmptyDiff(_)
            | Subject::History(_)
            | Subject::NewLeader(_)
            | Subject::UpToDate(_)
    )
}

/// The index of the last move in `recent` that is shown, if its sentence can tell `draft` too.
fn shares_sentence(recent: &[OpenMove], draft: &OpenMove) -> Option<usize> {
    let at = recent.iter().rposition(|it| !it.facts.is_minor)?;
    let like = &recent[at];
    let is_like = match (&like.subject, &draft.subject) {
        (
            MoveSubject::Alone(Caption::Notified { event, .. }),
            MoveSubject::Alone(Caption::Notified { event: other, .. }),
        ) => {
            (event.kind, &event.path) == (other.kind, &other.path) && !draft.shares_actor_with(like)
        }
        (own, other) => own == other && names_servers(own) && like.write == draft.write,
    };
    // The picture after the move must still be the one that the sentence describes.
    let stays = recent[at + 1..]
        .iter()
        .all(|it| !it.shares_actor_with(like));
    (is_like && stays && is_routine(like) && !like.facts.precedes_proposal).then_some(at)
}

/// What a server or a client may keep saying until the next fault or repair.
#[derive(PartialEq, Eq)]
enum Refrain {
    TooFewVotes(ServerId, usize),
    Stored(Caption),
}

fn says_again(draft: &OpenMove, said: &mut Vec<Refrain>) -> bool {
    let MoveSubject::Alone(caption) = &draft.subject else {
        return false;
    };
    let refrain = match (caption, decided(caption)) {
        (Caption::Stored { .. }, _) => Refrain::Stored(caption.clone()),
        (_, Some(Decision::TooFewVotes { leader, votes, .. })) => {
            Refrain::TooFewVotes(*leader, *votes)
        }
        _ => return false,
    };
    let is_said = said.contains(&refrain);
    said.extend((!is_said).then_some(refrain));
    is_said
}

/// The phase to which a message of a catch-up belongs, and how well it stands for that phase.
fn rank(draft: &OpenMove) -> Option<(EpisodePhase, u8)> {
    use EpisodePhase::{Broadcast, Discovery, Synchronization};
    Some(match &draft.subject {
        MoveSubject::LearnerInfo(_) => (Discovery, 0),
        MoveSubject::Alone(it)
            if matches!(decided(it), Some(Decision::AcceptedEpochAgain { .. })) =>
        {
            (Discovery, 1)
        }
        MoveSubject::AckEpoch(_) => (Discovery, 2),
        MoveSubject::LeaderInfo(..) => (Discovery, 3),
        MoveSubject::AckNewLeader(_) if draft.facts.established.is_some() => (Broadcast, 1),
        MoveSubject::NewLeader(_) | MoveSubject::AckNewLeader(_) => (Synchronization, 0),
        MoveSubject::Fsync(..) if draft.facts.catches_up => (Synchronization, 0),
        MoveSubject::EmptyDiff(_) | MoveSubject::CatchUp(..) => (Synchronization, 1),
        MoveSubject::UpToDate(_) => (Broadcast, 0),
        _ => return None,
    })
}

/// Marks each message of a catch-up as minor if another one nearby stands for its phase.
fn leave_to_phases(stretch: &mut [OpenMove], episodes: &Episodes, reach: Duration) {
    for at in 0..stretch.len() {
        let draft = &stretch[at];
        let Some((phase, own)) = rank(draft).filter(|_| is_routine(draft)) else {
            continue;
        };
        let is_near = |other: &usize| {
            let time = stretch[*other].at;
            time <= draft.at + reach && draft.at <= time + reach
        };
        // Servers that rejoin together share a move, which then begins a phase for each of them.
        let tells_all = |other: &OpenMove| {
            let mut owners = draft.told.iter().filter_map(|it| episodes.owner(*it));
            owners.all(|id| other.told.iter().any(|it| episodes.owner(*it) == Some(id)))
        };
        let is_better = |other: &usize| {
            let other = &stretch[*other];
            other.episode == draft.episode
                && rank(other).is_some_and(|it| it.0 == phase && it.1 > own)
                && (!draft.facts.begins_phase || tells_all(other))
        };
        // A slower server's message cannot begin a phase once a faster one has begun the next.
        let is_in_time = |other: &usize| {
            let other = &stretch[*other];
            let is_next = rank(other).is_some_and(|it| it.0 > phase) && other.facts.begins_phase;
            !(draft.facts.begins_phase && is_next && other.episode == draft.episode)
        };
        let later = (at + 1..stretch.len())
            .take_while(|it| is_near(it) && is_in_time(it))
            .find(is_better);
        let earlier = (0..at).rev().take_while(is_near).find(is_better);
        match later {
            Some(better) => {
                let begins_phase = std::mem::take(&mut stretch[at].facts.begins_phase);
                stretch[better].facts.begins_phase |= begins_phase;
            }
            None if earlier.is_none() || draft.facts.begins_phase => continue,
            None => {}
        }
        stretch[at].facts.is_minor = true;
    }
}

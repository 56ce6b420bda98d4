//! Shortens the playback of a lesson by merging ("folding") moves. A move is a group of simulation steps that is shown as one
//! animation. A write, election or synchronisation that the lesson is not about becomes a single move, and repeated events are
//! shown once.
//!
//! Only consecutive moves are joined, so folding cannot put an effect before its cause.
//!
//! A lesson that names backups, or is in the group `persistence` or `operations`, shows messages only for the writes that it
//! highlights. A move in which a server notes, activates or forgets a member list is never folded.

use std::mem::discriminant;

use super::classifying::decided;
use super::facts::MoveWrites;
use super::open_move::OpenMove;
use super::subject::{FoldableActivity, MoveSubject};
use zablab_store::model::Zxid;

/// If there are more moves than this between two points at which playback stops (such as chapters), less detail is shown, because
/// a user would not watch them all.
pub(super) const WAY_MAX: usize = 18;
/// The minimum number of consecutive moves, each like an earlier one, that is treated as a repetition.
const REPEATS_MIN: usize = 6;
/// If an action of the reader leads to at most this many writes, none of them is folded.
const OWN_WRITES_MAX: u32 = 4;

/// Which parts of a run are shown message by message. Any part that is not selected here is merged into a single move.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Focus {
    /// The writes to show in detail, or `None` for all.
    pub writes: Option<Vec<Zxid>>,
    /// Whether to show the individual votes of elections.
    pub elections: bool,
    /// Whether to show the messages between an election and serving clients: the epoch exchange, DIFF, TRUNC and SNAP.
    pub catch_ups: bool,
    /// Whether to show how a starting server loads its snapshot and replays its log.
    pub recoveries: bool,
    /// Whether to show the setup of a run: clients opening sessions, and servers with empty logs synchronizing.
    pub preparations: bool,
    /// Whether to show a client's read request on its way to the server. If false, only the answer is shown.
    pub reads: bool,
    /// If true, only the parts that the fields above deselect are merged. If false, repetitions and long sequences of moves
    /// are merged as well.
    pub is_strict: bool,
}

/// Whether a move is shown as it is, merged with its neighbours, or skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Treatment {
    Shown,
    Folded(FoldableActivity),
    /// The move is not shown, and its steps are added to the next move.
    Skipped,
}

impl Focus {
    /// Shows every part of a run in detail.
    pub const EVERYTHING: Self = Self {
        writes: None,
        elections: true,
        catch_ups: true,
        recoveries: true,
        preparations: true,
        reads: true,
        is_strict: true,
    };

    /// The detail for a run that has no lesson to say what matters.
    pub(crate) fn usual() -> Self {
        Self {
            preparations: false,
            is_strict: false,
            ..Self::EVERYTHING
        }
    }

    /// Returns a `Focus` with slightly less detail for the moves in `way`, or `None` if there is no detail left to drop.
    /// Detail is dropped in this order: the setup, all writes but the first, reads, synchronisations, elections, and the
    /// remaining write.
    fn narrowed(&self, way: &[OpenMove], keeps_writes: bool) -> Option<Self> {
        let mut next = self.clone();
        let is_start = |it: &&OpenMove| {
            it.facts.numbered.is_some() || matches!(it.subject, MoveSubject::Proposal(_))
        };
        let writes = way
            .iter()
            .filter(is_start)
            .filter_map(|it| it.facts.writes());
        let mut zxids = writes.filter(|it| !it.are_of_sessions).map(|it| it.first);
        let first = zxids.find(|zxid| {
            self.writes
                .as_ref()
                .is_none_or(|shown| shown.contains(zxid))
        });
        if next.preparations {
            next.preparations = false;
        } else if !keeps_writes
            && next
                .writes
                .as_ref()
                .is_none_or(|it| it.len() > 1 && first.is_some())
        {
            next.writes = Some(Vec::from_iter(first));
        } else if next.reads {
            next.reads = false;
        } else if next.catch_ups {
            next.catch_ups = false;
        } else if next.elections {
            next.elections = false;
        } else {
            next.writes.as_mut().filter(|it| !it.is_empty())?.clear();
        }
        Some(next)
    }

    /// Whether the move `way[at]` is shown as it is, merged with its neighbours, or skipped. `proposed` is the highest zxid that an
    /// earlier move proposes, which spares each new write a search through all of them.
    fn treatment(&self, way: &[OpenMove], at: usize, proposed: Option<Zxid>) -> Treatment {
        let (earlier, drafts) = way.split_at(at);
        // An ACK does not say whether its write only opens or closes a session, so look that up in the earlier proposal.
        let is_of_sessions = |writes: MoveWrites| {
            if Some(writes.last) > proposed {
                return writes.are_of_sessions;
            }
            let mut proposals = earlier
                .iter()
                .rev()
                .filter(|it| matches!(it.subject, MoveSubject::Proposal(_)));
            let own =
                proposals.find_map(|it| it.facts.writes().filter(|it| it.contains(writes.last)));
            own.unwrap_or(writes).are_of_sessions
        };
        let draft = &drafts[0];
        let Some(topic) = draft.topic() else {
            let is_read = matches!(draft.subject, MoveSubject::Request(_)) && draft.facts.has_reads;
            return if is_read && !self.reads {
                Treatment::Skipped
            } else {
                Treatment::Shown
            };
        };
        // The election after a restore is routine, unless a lesson has chosen its own focus.
        let is_routine = draft.facts.follows_restore && !self.is_strict && self.writes.is_none();
        let is_shown = match topic {
            FoldableActivity::Election | FoldableActivity::CatchUp if is_routine => false,
            FoldableActivity::CatchUp if draft.facts.rejoins => false,
            FoldableActivity::Refusal => self.is_strict,
            FoldableActivity::Election => self.elections,
            FoldableActivity::CatchUp => {
                self.catch_ups && (self.preparations || !draft.facts.is_of_first_epoch())
            }
            FoldableActivity::Session => self.preparations,
            FoldableActivity::Repetition => true,
            // A client's request has no zxid yet, so take the zxids from this move or the first later move that has any.
            FoldableActivity::Write => {
                match (drafts.iter().find_map(|it| it.facts.writes()), &self.writes) {
                    (Some(writes), _) if is_of_sessions(writes) => self.preparations,
                    (Some(writes), Some(shown)) => shown.iter().any(|it| writes.contains(*it)),
                    _ => true,
                }
            }
        };
        if is_shown {
            Treatment::Shown
        } else {
            Treatment::Folded(topic)
        }
    }
}

/// Merges the moves that `focus` does not show in detail. `way` holds the moves between two points at which playback stops.
pub(super) fn fold(mut way: Vec<OpenMove>, focus: &Focus) -> Vec<OpenMove> {
    if focus.is_strict {
        return joined(grouped(&way, focus), way);
    }
    if way.len() > WAY_MAX {
        way = joined(repetitions(&way), way);
    }
    let mut focus = focus.clone();
    let (keeps_writes, mut room) = (has_few_own_writes(&way), WAY_MAX);
    if keeps_writes {
        focus.writes = None;
        room += way.iter().filter(|it| it.subject.is_counted_ack()).count();
    }
    loop {
        let groups = grouped(&way, &focus);
        let shown = groups.iter().filter(|(it, _)| *it != Treatment::Skipped);
        match focus
            .narrowed(&way, keeps_writes)
            .filter(|_| shown.count() > room)
        {
            Some(narrower) => focus = narrower,
            None => return joined(groups, way),
        }
    }
}

fn has_few_own_writes(way: &[OpenMove]) -> bool {
    let proposed = |it: &OpenMove| {
        let (_, first, last) = it.facts.numbered?;
        (!it.facts.writes()?.are_of_sessions).then(|| last.counter().abs_diff(first.counter()) + 1)
    };
    way.iter().any(|it| it.facts.is_unplanned)
        && way.iter().filter_map(proposed).sum::<u32>() <= OWN_WRITES_MAX
}

/// Merges each group into one move. A group is given as its treatment and its number of consecutive moves in `way`.
fn joined(groups: Vec<(Treatment, usize)>, way: Vec<OpenMove>) -> Vec<OpenMove> {
    let (mut drafts, mut moves) = (way.into_iter(), Vec::<OpenMove>::new());
    let mut skipped: Option<OpenMove> = None;
    for (treatment, count) in groups {
        let Some(mut first) = drafts.next() else {
            break;
        };
        if treatment == Treatment::Folded(FoldableActivity::Repetition) {
            first.facts.repeats = times(&first, &drafts.as_slice()[..count - 1]);
        }
        for later in drafts.by_ref().take(count - 1) {
            let are_incidents = [&first, &later]
                .iter()
                .all(|it| it.subject == MoveSubject::Incident);
            first.absorb(later);
            if are_incidents {
                continue;
            }
            first.subject = MoveSubject::Folded(match treatment {
                Treatment::Folded(topic) => topic,
                Treatment::Shown | Treatment::Skipped => FoldableActivity::Write,
            });
        }
        skipped
            .take()
            .into_iter()
            .for_each(|earlier| first.take_steps(earlier));
        match treatment {
            // The next move may be seconds later, which would misdate the incidents.
            Treatment::Skipped if first.facts.has_incidents => {
                first.subject = MoveSubject::Incident;
                moves.push(first);
            }
            Treatment::Skipped => skipped = Some(first),
            Treatment::Shown | Treatment::Folded(_) => moves.push(first),
        }
    }
    match (skipped, moves.last_mut()) {
        (Some(rest), Some(last)) => last.take_steps(rest),
        (rest, _) => moves.extend(rest),
    }
    moves
}

/// Splits `way` into groups of consecutive moves that `focus` merges, and returns each group's treatment and number of
/// moves. Clients connect at any time, so a move that opens a session can merge with neighbours of any topic.
fn grouped(way: &[OpenMove], focus: &Focus) -> Vec<(Treatment, usize)> {
    let mut groups: Vec<(Treatment, usize)> = Vec::new();
    let mut proposed = None;
    for (at, draft) in way.iter().enumerate() {
        let treatment = focus.treatment(way, at, proposed);
        if matches!(draft.subject, MoveSubject::Proposal(_)) {
            proposed = proposed.max(draft.facts.writes().map(|it| it.last));
        }
        match (groups.last_mut(), treatment) {
            (Some((Treatment::Folded(open), count)), Treatment::Folded(topic))
                if *open == topic
                    || *open == FoldableActivity::Session
                    || topic == FoldableActivity::Session =>
            {
                *open = if topic == FoldableActivity::Session {
                    *open
                } else {
                    topic
                };
                *count += 1;
            }
            (_, treatment) => groups.push((treatment, 1)),
        }
    }
    // Skip a merged group of write moves that proposes nothing, commits nothing and opens no session, such as a late ACK.
    let mut start = 0;
    for (treatment, count) in &mut groups {
        let is_news = |it: &OpenMove| {
            it.facts.numbered.is_some()
                || it.facts.committed.is_some()
                || !it.facts.connected.is_empty()
        };
        if *treatment == Treatment::Folded(FoldableActivity::Write)
            && !way[start..start + *count].iter().any(is_news)
        {
            *treatment = Treatment::Skipped;
        }
        start += *count;
    }
    skip_fragments(&mut groups, way);
    groups
}

/// In the reader's run, other moves interrupt a folded election or synchronisation. Of the pieces
/// that decide nothing, only the first is shown, and one that precedes a fault or a stop.
fn skip_fragments(groups: &mut [(Treatment, usize)], mut way: &[OpenMove]) {
    use FoldableActivity::{CatchUp, Election};
    let mut begun = Vec::new();
    for (treatment, count) in groups {
        let (own, rest) = way.split_at(*count);
        way = rest;
        let Treatment::Folded(topic @ (Election | CatchUp)) = *treatment else {
            continue;
        };
        let is_idle = |OpenMove { facts, .. }: &OpenMove| {
            facts.is_unplanned
                && (facts.elected.is_none() || topic == CatchUp)
                && facts.established.is_none()
                && facts.serving.is_empty()
                && facts.connected.is_empty()
        };
        if !begun.contains(&topic) {
            begun.push(topic);
        } else if own.iter().all(is_idle) && rest.first().is_some_and(|it| !it.is_fault()) {
            *treatment = Treatment::Skipped;
        }
    }
}

/// Groups the moves in which servers only repeat what they have done since the last fault, such as
/// trying to join a leader.
fn repetitions(way: &[OpenMove]) -> Vec<(Treatment, usize)> {
    let (mut seen, mut repeats): (Vec<&OpenMove>, Vec<bool>) = (Vec::new(), Vec::new());
    for draft in way {
        let is_again = seen.iter().any(|it| is_like(it, draft));
        match () {
            () if draft.is_fault() => seen.clear(),
            () if !is_again
                && draft.topic() != Some(FoldableActivity::Write)
                && !draft.facts.has_reads =>
            {
                seen.push(draft)
            }
            () => {}
        }
        // In an unplanned run, the end of the repetition is news even if it has happened before.
        let facts = &draft.facts;
        let is_news = facts.is_decisive || facts.is_unplanned && facts.established.is_some();
        repeats.push(is_again && !draft.is_fault() && !is_news);
    }
    let group = |run: &[bool]| match run[0] && run.len() >= REPEATS_MIN {
        true => vec![(Treatment::Folded(FoldableActivity::Repetition), run.len())],
        false => vec![(Treatment::Shown, 1); run.len()],
    };
    repeats.chunk_by(|a, b| a == b).flat_map(group).collect()
}

/// How often the most frequent event among these moves happens.
fn times(first: &OpenMove, rest: &[OpenMove]) -> usize {
    let mut counts = vec![(first, 1)];
    for draft in rest {
        match counts.iter_mut().find(|(it, _)| is_like(it, draft)) {
            Some((_, count)) => *count += 1,
            None => counts.push((draft, 1)),
        }
    }
    counts.into_iter().map(|(_, count)| count).fold(1, Ord::max)
}

/// Whether the same servers do the same thing in both moves. Election rounds and epochs are ignored, but the elected leader must
/// be the same.
fn is_like(one: &OpenMove, other: &OpenMove) -> bool {
    one.facts.actors == other.facts.actors
        && match (&one.subject, &other.subject) {
            (MoveSubject::Alone(one), MoveSubject::Alone(other)) => {
                match decided(one).zip(decided(other)) {
                    Some((one, other)) => discriminant(one) == discriminant(other),
                    None => one == other,
                }
            }
            (MoveSubject::LeaderInfo(one, _), MoveSubject::LeaderInfo(other, _)) => one == other,
            (one, other) => one == other,
        }
}

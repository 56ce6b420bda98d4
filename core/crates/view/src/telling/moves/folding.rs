//! Shortens playback by merging ("folding") moves. A lesson folds what is not its subject. Outside
//! a lesson, the set-up and the later writes are folded, and minor moves join a neighbour. Both
//! fold repetitions: the attempts of a loop, many writes in a row, and scheduled backups.
//!
//! How many moves there are never decides what is folded. Only consecutive moves are joined, so
//! folding cannot put an effect before its cause.
//!
//! A lesson that names backups, or is in the group `persistence` or `operations`, shows messages only for the writes that it
//! highlights. A move in which a server notes, activates or forgets a member list is never folded.

use super::facts::MoveWrites;
use super::open_move::OpenMove;
use super::repetition::{
    add_repetitions_of_lesson, attempts, is_read_request, repetitions, with_short_disk_work,
};
use super::subject::{FoldableActivity, MoveSubject};
use super::view_detail::ViewDetail;
use super::{minor, recovery};
use crate::facts::episodes::Episodes;
use zablab_sim::world::End;
use zablab_store::base::{Duration, ServerId};
use zablab_store::model::Zxid;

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
    /// If true, only the parts that the fields above deselect are merged. If false, repetitions are merged as
    /// well.
    pub is_strict: bool,
}

/// What decides how much of a move is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Detail {
    #[default]
    Lesson,
    /// A teacher has named a move of this chapter as its picture, so nothing that the lesson's
    /// focus shows is folded as a repetition.
    Pictured,
    SetUp,
    ByPhase,
}

impl Detail {
    pub(super) fn focus(self, of_lesson: &Focus) -> &Focus {
        static SET_UP: Focus = Focus {
            writes: None,
            elections: false,
            catch_ups: false,
            recoveries: false,
            preparations: false,
            reads: false,
            is_strict: false,
        };
        static BY_PHASE: Focus = Focus::BY_PHASE;
        match self {
            Self::Lesson | Self::Pictured => of_lesson,
            Self::SetUp => &SET_UP,
            Self::ByPhase => &BY_PHASE,
        }
    }

    /// How many of the last records of a replay get a move each.
    pub(super) const fn records_replayed_singly(self) -> usize {
        match self {
            Self::Lesson | Self::Pictured | Self::SetUp => recovery::SINGLY,
            Self::ByPhase => 0,
        }
    }
}

/// Whether a move is shown as it is, merged with its neighbours, or skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Treatment {
    Shown,
    Folded(FoldableActivity),
    /// The move is not shown, and its steps are added to a neighbouring move.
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
    pub(crate) const BY_PHASE: Self = Self {
        writes: None,
        elections: true,
        catch_ups: true,
        recoveries: true,
        preparations: false,
        reads: true,
        is_strict: false,
    };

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
            return if is_read_request(draft) && !self.reads {
                Treatment::Skipped
            } else {
                Treatment::Shown
            };
        };
        // The election after a restore is routine, unless a lesson has chosen its own focus.
        let is_by_phase = draft.facts.detail == Detail::ByPhase;
        let is_routine = draft.facts.follows_restore
            && !(is_by_phase || self.is_strict)
            && self.writes.is_none();
        let is_shown = match topic {
            FoldableActivity::Election | FoldableActivity::CatchUp if is_routine => false,
            FoldableActivity::CatchUp if is_by_phase => true,
            FoldableActivity::Refusal => self.is_strict,
            // A standalone server starts without an election.
            FoldableActivity::Election if draft.facts.detail == Detail::SetUp => {
                draft.facts.looking.is_empty()
            }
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

/// What decides how the moves between two points at which playback stops are merged.
#[derive(Clone, Copy)]
pub(super) struct Folding<'a> {
    pub(super) focus: &'a Focus,
    pub(super) episodes: &'a Episodes,
    pub(super) view: ViewDetail,
    /// How far apart in time the steps of one move may be.
    pub(super) spread: Duration,
    /// The steps of the faults, also on other ways.
    pub(super) faults: &'a [u64],
    /// In a script, the number of steps before it opens. Its writes are counted from there, whereas
    /// those of a lesson or of the reader are counted anew on each way.
    pub(super) opening: Option<u64>,
}

impl Folding<'_> {
    /// Merges the moves that are not shown in detail.
    pub(super) fn fold(self, way: Vec<OpenMove>) -> Vec<OpenMove> {
        let way = with_short_disk_work(way, self);
        let way = minor::marked(way, self.view, self.episodes, self.spread);
        let mut repeated = repetitions(&way, self);
        if !self.focus.is_strict {
            add_repetitions_of_lesson(&mut repeated, &way, (self.focus, self.episodes));
        }
        joined(grouped(&way, (self.focus, self.view), &repeated), way, self)
    }
}

/// Merges each group into one move. A group is given as its treatment and its number of consecutive moves in `way`.
fn joined(
    groups: Vec<(Treatment, usize)>,
    way: Vec<OpenMove>,
    Folding {
        episodes, spread, ..
    }: Folding<'_>,
) -> Vec<OpenMove> {
    let (mut drafts, mut moves) = (way.into_iter(), Vec::<OpenMove>::new());
    let mut skipped: Option<OpenMove> = None;
    for (treatment, count) in groups {
        let Some(mut first) = drafts.next() else {
            break;
        };
        if treatment == Treatment::Folded(FoldableActivity::Repetition) {
            first.facts.repeats = attempts(&first, &drafts.as_slice()[..count - 1], episodes);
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
        match (skipped.take(), moves.last_mut()) {
            // What ends an activity stays with it, unless the next one follows at once.
            (Some(earlier), Some(last))
                if earlier.facts.detail == Detail::ByPhase
                    && !last.is_fault()
                    && earlier.at <= last.facts.until + spread
                    && earlier.facts.until + spread < first.at =>
            {
                last.take_steps(earlier);
            }
            (Some(earlier), _) => first.take_steps(earlier),
            (None, _) => {}
        }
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
fn grouped(
    way: &[OpenMove],
    (focus, view): (&Focus, ViewDetail),
    repeated: &[Option<Treatment>],
) -> Vec<(Treatment, usize)> {
    let mut groups: Vec<(Treatment, usize)> = Vec::new();
    let mut proposed = None;
    for (at, draft) in way.iter().enumerate() {
        let focus = draft.facts.detail.focus(focus);
        let treatment = match repeated[at].unwrap_or_else(|| focus.treatment(way, at, proposed)) {
            Treatment::Shown
                if let Some(server) = view.disk_of
                    && let Some(it) = beside_disk(draft, server) =>
            {
                it
            }
            Treatment::Shown if draft.facts.is_minor => Treatment::Skipped,
            treatment => treatment,
        };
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
            // A lesson tells a whole failover or rejoin in one move.
            (
                Some((open @ Treatment::Folded(FoldableActivity::Election), count)),
                Treatment::Folded(FoldableActivity::CatchUp),
            ) if draft.facts.is_plain_chapter() || view.disk_of.is_some() => {
                (*open, *count) = (treatment, *count + 1)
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
                || it.facts.detail == Detail::ByPhase && it.facts.notifications > 0
        };
        if *treatment == Treatment::Folded(FoldableActivity::Write)
            && !way[start..start + *count].iter().any(is_news)
        {
            *treatment = Treatment::Skipped;
        }
        // Other moves can come between a client's CONNECT and its session, which is one move.
        let (own, later) = way[start..].split_at(*count);
        let is_untold = |it: &OpenMove| it.facts.is_unplanned && !it.facts.has_incidents;
        let connects = |it: &OpenMove| !it.facts.connected.is_empty();
        if *treatment == Treatment::Folded(FoldableActivity::Session)
            && own.iter().all(|it| is_untold(it) && !connects(it))
            && later.iter().take_while(|it| !it.is_fault()).any(connects)
        {
            *treatment = Treatment::Skipped;
        }
        start += *count;
    }
    skip_connections(&mut groups, way);
    groups
}

/// The storage view draws no messages. Of a write that other views show in detail, it keeps only
/// the fsync of its own server apart.
fn beside_disk(draft: &OpenMove, server: ServerId) -> Option<Treatment> {
    use FoldableActivity::{CatchUp, Election, Write};
    let is_own_fsync = matches!(
        draft.subject,
        MoveSubject::Fsync(..) | MoveSubject::OwnAck(_)
    ) && draft.facts.actors.contains(&End::Server(server));
    match draft
        .topic()
        .filter(|_| draft.facts.detail != Detail::Pictured)?
    {
        Write if is_own_fsync => Some(Treatment::Shown),
        topic @ (Write | Election | CatchUp) => Some(Treatment::Folded(topic)),
        _ => None,
    }
}

/// Outside a lesson, a client that connects gets a move only if nothing follows. One that only
/// reconnects gets none even then, if the move before it is about the servers.
fn skip_connections(groups: &mut [(Treatment, usize)], way: &[OpenMove]) {
    let last_shown = groups.iter().rposition(|it| it.0 != Treatment::Skipped);
    let (mut start, mut can_join_earlier) = (0, false);
    for (at, (treatment, count)) in groups.iter_mut().enumerate() {
        let own = &way[start..start + *count];
        start += *count;
        let is_routine = own.iter().all(|it| {
            it.facts.detail == Detail::ByPhase
                && !(it.facts.has_incidents || it.facts.closes_session)
        });
        let has_later = Some(at) < last_shown;
        let is_skipped = match treatment {
            Treatment::Folded(FoldableActivity::Session) => has_later || can_join_earlier,
            Treatment::Folded(FoldableActivity::Write) => {
                has_later && own.iter().all(|it| !it.facts.changes_data())
            }
            _ => false,
        };
        if is_routine && is_skipped {
            *treatment = Treatment::Skipped;
        } else if *treatment != Treatment::Skipped {
            // The picture of a client's loss must not show it connected again.
            let facts = &own[0].facts;
            can_join_earlier =
                !(own[0].is_fault() || facts.is_at_clients() || facts.broken_by.is_some());
        }
    }
}

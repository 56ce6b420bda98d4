//! Groups the steps of a simulation run into moves, which a user can follow one at a time.
//!
//! A step is a single event, such as one message arriving at one server. A move is a group of steps that playback shows at once:
//! the arrivals of one broadcast, the answers to it, the fsyncs of the same records, one comparison of votes, or one fault. Each
//! move has one sentence that says what happens and why.
//!
//! Moves are built by seven modules, in this order:
//!
//! - `classifying` gives each step its kind of event. Steps of the same kind can share a move.
//! - `grouping` assigns each step to a move, so that no step is shown before its causes.
//! - `folding` merges what `minor` and `repetition` find, and the moves that the [`Focus`] does not show in detail.
//! - `line` writes the sentence for each move.
//! - `lighting` chooses the rule of ZAB that each move lights.
//! - `topic` says what each move is about, for code that chooses between moves.
//! - `outline` places each move in an episode and a phase.
//!
//! Similar steps are grouped even if unrelated steps happened between them. So the moves are a reordering of the run in which
//! each server and client keeps the order of its own steps, and no message arrives before it is sent. A step that only sends
//! something goes into the first move that shows one of its effects. Heartbeats and other background steps
//! ([`is_background`](zablab_sim::history::classify::is_background)) are in no move.
//! Outside a lesson, `unplanned` limits this reordering, and every incident gets a sentence. There
//! `view_detail` says how finely each view tells a run.
//!
//! A single step can also take several moves to show. For example, a starting server loads a snapshot in one move and replays its
//! log in the next. A [`MovePosition`] in a run therefore has two numbers: the completed steps, and the moves already shown of the
//! next step.

mod chapters;
mod classifying;
pub(crate) mod client_side;
mod facts;
mod folding;
mod grouping;
mod headings;
mod incidents;
mod lighting;
mod line;
mod minor;
pub(crate) mod notation;
mod open_move;
mod outline;
pub(crate) mod recovery;
mod repetition;
pub(crate) mod restore;
mod subject;
mod together;
mod topic;
mod unplanned;
mod view_detail;

use std::ops::Range;

pub use chapters::{OPENING_BEAT, ScriptChapter, opening, script_chapters, set_up};
pub(crate) use classifying::{dropped, expired};
pub use client_side::{ClientNews, client_news};
pub use folding::Focus;
pub(crate) use grouping::acts;
pub(crate) use lighting::MoveRules;
pub use outline::MovePlace;
pub(crate) use outline::place;
pub use recovery::RecoveryPart;
pub use restore::RestorePart;
pub use topic::{MoveEvent, MoveTopic};
pub(crate) use unplanned::Unplanned;
pub(crate) use view_detail::ViewDetail;

use crate::facts::episodes::Episodes;
use crate::facts::incidents::{FactTracker, Incident};
use crate::facts::writes::Notes;
use crate::words::rules::RuleTracker;
use crate::words::text::TextLine;
use grouping::Grouping;
use lighting::Lighting;
use zablab_sim::history::{Beat, Timeline};
use zablab_store::base::{Instant, Lang, StepId, Text};
use zablab_store::phrase::{Notation, Phrase, Wording};

/// How many steps before the requested range are read too, because a sentence may refer to a decision made in those steps.
const LEAD_IN: u64 = 512;

/// A group of similar steps that is shown at once and described by one sentence, such as all arrivals of one broadcast.
#[derive(Clone, Debug)]
pub struct Move {
    /// The time of the first event that the move's sentence describes.
    pub at: Instant,
    /// The position in the run after this move. Positions increase from move to move.
    pub position: MovePosition,
    /// The move's steps, in the order of the run.
    pub steps: Vec<StepId>,
    /// The steps that the move's sentence describes. The other steps only lead up to these.
    pub told: Vec<StepId>,
    /// Whether the move shows the steps in `told` in full, only one stage of them, or as a summary.
    pub kind: MoveKind,
    /// What happens and why, in at most 25 words. Only sentences about backups may be longer.
    /// Outside a lesson, a sentence follows for each kind of incident in the move, and for the
    /// snapshot of a new leader.
    pub line: Text,
    /// The `line` before its zxids are formatted. Moves of two runs are compared by it.
    pub phrase: Phrase,
    /// The rules of ZAB that the move carries out.
    pub(crate) rules: MoveRules,
    /// What the move is about, for code that chooses between moves.
    pub topic: MoveTopic,
    /// The move's episode and phase. It depends on the moves around it, so it is filled in last,
    /// and [`of`] leaves it empty.
    pub place: MovePlace,
    /// The incidents that the move tells.
    pub incidents: Vec<Incident>,
}

/// Whether a move shows its simulation steps in full, only one stage of them, or as a summary.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MoveKind {
    /// The move shows its steps completely.
    Plain,
    /// The move is a fault, or another event that may affect all servers. All earlier steps are in this move or in earlier ones.
    Fault,
    /// The move shows timeouts running down. The steps in which they expire are in the next move.
    Silence,
    /// The move shows a message arriving, or an fsync finishing, at a server that fails in the same step. The next move shows the
    /// failure.
    BeforeFault,
    /// The move shows one stage of a server's recovery. The whole start is a single simulation step, which counts as completed
    /// only in the move after the last stage.
    Recovery(RecoveryPart),
    /// The move summarizes several moves that the [`Focus`] does not show in detail.
    Folded,
    /// The move shows one stage of a restore or a trial restore, which is a single step too.
    Restore(RestorePart),
}

impl MoveKind {
    /// Whether the move shows an early stage of a simulation step, such as a timeout counting down. A later move completes that
    /// step.
    pub(crate) const fn is_part(self) -> bool {
        matches!(
            self,
            Self::Silence | Self::BeforeFault | Self::Recovery(_) | Self::Restore(_)
        )
    }
}

/// A place in a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct MovePosition {
    /// The number of completed steps.
    pub steps: u64,
    /// How many moves of the next step have been shown. It is 0 unless that step takes several moves to show, as a recovery does.
    pub part: u32,
}

impl MovePosition {
    /// The position right after this number of steps.
    pub const fn after(steps: u64) -> Self {
        Self { steps, part: 0 }
    }
}

/// What decides which moves are folded.
#[derive(Clone, Copy)]
pub(crate) struct Emphasis<'a> {
    pub(crate) focus: &'a Focus,
    pub(crate) episodes: &'a Episodes,
    /// The steps of the chapters whose picture a teacher has chosen.
    pub(crate) pictured: &'a [Range<u64>],
    pub(crate) view: ViewDetail,
}

impl<'a> Emphasis<'a> {
    const fn of(focus: &'a Focus, episodes: &'a Episodes) -> Self {
        Self {
            focus,
            episodes,
            pictured: &[],
            view: ViewDetail::SERVERS,
        }
    }
}

/// Replays a whole run and returns its moves in full detail, without the incidents that a lesson's
/// text would tell. No move spans a chapter boundary.
pub fn of(timeline: &Timeline) -> Vec<Move> {
    let (span, episodes) = (0..timeline.len(), Episodes::default());
    let emphasis = Emphasis::of(&Focus::EVERYTHING, &episodes);
    of_span(timeline, span, &beats(timeline), emphasis, None)
}

/// The moves of a whole run that is not a lesson, as the stage tells it.
pub fn of_script(timeline: &Timeline, notes: &Notes) -> Vec<Move> {
    let unplanned = Unplanned {
        from: 0,
        own_from: u64::MAX,
        is_task: false,
        notes,
    };
    let (span, episodes) = (0..timeline.len(), notes.episodes());
    let emphasis = Emphasis::of(&Focus::BY_PHASE, episodes);
    let mut stops = beats(timeline);
    stops.extend(script_chapters(timeline, episodes).iter().map(|it| it.step));
    let mut moves = of_span(timeline, span, &stops, emphasis, Some(unplanned));
    place(&mut moves, 0, episodes);
    moves
}

fn beats(timeline: &Timeline) -> Vec<u64> {
    let chapters = timeline.recording().beats.iter();
    chapters.map(|it| it.at_step).collect()
}

/// The moves of the steps in `span`. `stops` are ascending step counts at which a move must end.
pub(crate) fn of_span(
    timeline: &Timeline,
    span: Range<u64>,
    stops: &[u64],
    emphasis: Emphasis<'_>,
    unplanned: Option<Unplanned<'_>>,
) -> Vec<Move> {
    let world = timeline.world();
    let episodes = emphasis.episodes;
    let start = (
        span.start,
        set_up(timeline, episodes),
        opening(timeline, episodes),
    );
    let mut grouping = Grouping::new(start, emphasis, unplanned);
    let mut stops = stops.iter().filter(|it| **it > span.start).peekable();
    let first = span.start.saturating_sub(LEAD_IN);
    let mut walk = timeline.walk(first);
    let mut tracker = FactTracker::new(timeline, unplanned.map(|it| it.notes), walk.world());
    let (mut rules, mut lighting) = (RuleTracker::new(walk.world()), Lighting::default());
    while walk.at() < span.end
        && let Some(step) = walk.next(timeline)
    {
        let known = tracker.pass(&step, walk.world());
        match step.id.0 >= first {
            true => lighting.note(&step, rules.pass(&step, walk.world())),
            false => rules.skip(&step, walk.world()),
        }
        if step.id.0 >= span.start {
            while let Some(stop) = stops.next_if(|it| **it <= step.id.0) {
                grouping.stop_at(*stop);
            }
            grouping.add(&step, &known, world);
            grouping.note_ensemble(&step, walk.world());
            grouping.note_promise(&step, walk.world());
            grouping.note_recovery(&step, walk.world());
            grouping.note_vault(&step, walk.world());
        } else if step.id.0 >= first {
            grouping.skip(&step, &known, world);
        }
    }
    grouping.stop_at(span.end);
    grouping.finish(&lighting, world)
}

/// Formats the moves of a lesson's run one per line, with the chapters in between.
pub fn transcript(timeline: &Timeline, lang: Lang) -> String {
    let no_headings = std::iter::repeat(String::new());
    listed(
        &of(timeline),
        no_headings,
        &timeline.recording().beats,
        lang,
    )
}

/// The moves of a run that is not a lesson, under the headings of their episodes and phases.
pub fn outlined_transcript(timeline: &Timeline, lang: Lang) -> String {
    let notes = Notes::of(timeline);
    let (moves, episodes) = (of_script(timeline, &notes), notes.episodes());
    let headings = headings::of(&moves, episodes, set_up(timeline, episodes), lang);
    listed(&moves, headings, &timeline.recording().beats, lang)
}

/// One line for each move, with zxids in script notation, below the `headings` of that move.
fn listed(
    moves: &[Move],
    headings: impl Iterator<Item = String>,
    chapters: &[Beat],
    lang: Lang,
) -> String {
    let wording = Wording::new(Notation::Script);
    let mut chapters = chapters.iter().peekable();
    let mut text = String::new();
    for (it, headings) in moves.iter().zip(headings) {
        let is_before = |chapter: &&Beat| MovePosition::after(chapter.at_step) < it.position;
        while let Some(chapter) = chapters.next_if(is_before) {
            text.push_str(&format!("           > beat {}\n", chapter.name));
        }
        let line = TextLine {
            at: it.at,
            text: it.phrase.get(lang, &wording),
        };
        text.push_str(&format!("{headings}{line}\n"));
    }
    text.extend(chapters.map(|chapter| format!("           > beat {}\n", chapter.name)));
    text
}

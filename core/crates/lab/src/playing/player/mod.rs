//! The player holds a run, the position in it that is shown, and the state of playback. It is shared by the *features*, which are
//! parts of the simulator such as the console or the inspector.
//!
//! A feature that only reads takes `&Run`. A feature that seeks in the run or edits it takes `&mut Player`, which keeps the
//! frame, the stage and any side-by-side run up to date. The player does not depend on actions, jobs or panels.

#![expect(
    clippy::disallowed_types,
    reason = "each player owns its answers, and a `OnceCell` would take `Sync` from `Lab`"
)]

mod consoles;
mod edits;
mod layout;
mod pace;
mod passages;
mod recording;
mod stage;

use std::sync::Arc;
use std::sync::OnceLock;

use zablab_store::base::Instant;

use self::consoles::ConsoleChoice;
pub(crate) use self::consoles::ConsolesWanted;
pub(crate) use self::pace::Pace;
pub(crate) use self::passages::Passages;
pub(crate) use self::recording::Recording;
use crate::base::notice::{CurrentNotice, NoticeKind};
use crate::content::gallery::Library;
use crate::content::group::Group;
use crate::content::lesson::Lesson;
use crate::playing::beside::SideBySide;
use crate::playing::consequence::RunResult;
use crate::playing::highlight::Highlighter;
use crate::playing::playback::PlaybackClock;
use crate::playing::reader::ReaderState;
use crate::playing::screen::Screen;
use crate::playing::staging::Staging;
use crate::playing::why::{Inquiry, WhyView};
use crate::run::breakpoints::Breakpoints;
use crate::run::{BranchState, Run};

/// The maximum number of steps that a branch may have.
const STEPS_MAX: u64 = 1_000_000;
/// The maximum number of steps by which [`Player::look_ahead`] grows a branch.
const AHEAD: u64 = 4_000;

/// What the reader has entered in the form for writes. An empty field stands for its suggestion.
#[derive(Clone, Debug, Default)]
pub(crate) struct WriteDraft {
    /// The choice lasts until the next write, whose client the run then remembers.
    pub(crate) client: Option<String>,
    pub(crate) path: String,
    pub(crate) value: String,
}

#[derive(Clone, Debug)]
pub(crate) struct Player {
    pub(crate) run: Run,
    pub(crate) reader: ReaderState,
    pub(crate) screen: Screen,
    pub(crate) beside: SideBySide,
    pub(crate) consoles: ConsoleChoice,
    pub(crate) draft: WriteDraft,
    pub(crate) highlighter: Highlighter,
    pub(crate) clock: PlaybackClock,
    pub(crate) breakpoints: Breakpoints,
    pub(crate) status: CurrentNotice,
    /// Set if the run comes from a run file.
    pub(crate) recording: Option<Recording>,
    /// Computed when a front end first asks for them after a change.
    pub(crate) questions: OnceLock<WhyView>,
    /// Set while an answer is open.
    pub(crate) why: Option<WhyView>,
    /// The replays for those answers of `why` that the reader has opened.
    pub(crate) inquiries: Vec<Inquiry>,
    /// While the run without an answer's cause is shown: its edition, and the player to return to.
    pub(crate) asking: Option<(u64, Box<Player>)>,
    /// The result of removing an action, with the edition of the run and the step that it is for.
    pub(crate) variation: Option<((u64, u64), RunResult)>,
    /// The edition of a run that has come from a link, until the reader takes it over.
    pub(crate) shared_edition: Option<u64>,
    staging: Option<Staging>,
    /// Whether the stage is wanted in all views. The story view always has it.
    pub(crate) wants_stage: bool,
}

impl Player {
    /// Creates a player that shows the start of a branch.
    pub(crate) fn new(main: BranchState) -> Self {
        let mut player = Self {
            run: Run::new(main),
            questions: OnceLock::new(),
            why: None,
            inquiries: Vec::new(),
            asking: None,
            variation: None,
            shared_edition: None,
            reader: ReaderState::default(),
            screen: Screen::default(),
            beside: SideBySide::default(),
            consoles: ConsoleChoice::default(),
            draft: WriteDraft::default(),
            highlighter: Highlighter::default(),
            clock: PlaybackClock::default(),
            breakpoints: Breakpoints::default(),
            status: CurrentNotice::default(),
            recording: None,
            staging: None,
            wants_stage: false,
        };
        player.show(0);
        player.update_script();
        player
    }

    /// Seeks to the position after `steps` steps and builds the data to display there. Playback and the stage are not affected.
    pub(crate) fn show(&mut self, steps: u64) {
        self.questions.take();
        let (before, focus) = (self.run.at(), self.reader.focus(&self.run, steps));
        self.screen.show(&mut self.run, steps, focus);
        if before != self.run.at() {
            self.reader.set_chapters_turned(0);
        }
        self.beside
            .follow(&self.run, Instant(self.screen.frame().now_us));
    }

    /// Goes to a step, at most to the end of the branch. Running playback continues from there, but pauses if the stage is shown.
    pub(crate) fn jump(&mut self, steps: u64) {
        self.clock.forget_range();
        self.show(steps.min(self.run.branch().timeline.len()));
        if let Some(staging) = &mut self.staging {
            staging.mark_stale();
        }
    }

    pub(crate) const fn pause(&mut self) {
        self.clock.pause();
        if let Some(file) = &mut self.recording {
            (file.is_following, file.has_skipped) = (false, false);
        }
    }

    pub(crate) fn pause_at(&mut self, steps: u64) {
        self.clock.pause();
        self.jump(steps);
    }

    /// Simulates until the branch has at least `steps` steps. Returns false if it cannot: no event is left, the step limit is
    /// reached, or an unanswered question comes first.
    pub(crate) fn grow_to(&mut self, steps: u64) -> bool {
        if self.run.branch().rest.is_some() {
            return self.run.branch().timeline.len() >= steps;
        }
        if steps > STEPS_MAX {
            self.status.say(
                NoticeKind::Limit,
                text!(
                    "A run has at most 1,000,000 steps.",
                    "一次运行最多 1,000,000 步。"
                ),
            );
            return false;
        }
        while self.run.branch().timeline.len() < steps {
            if !self.run.branch_mut().step() {
                return false;
            }
        }
        true
    }

    /// Grows the branch until `find` finds a step after the one shown. If it finds none, the branch stays as it was.
    pub(crate) fn look_ahead(&mut self, find: fn(&BranchState, u64) -> Option<u64>) -> Option<u64> {
        let before = self.run.keep_branch();
        let (at, len) = (self.run.at(), before.timeline.len());
        for steps in len..=len + AHEAD {
            if let Some(found) = find(self.run.branch(), at) {
                if steps > len {
                    let seen = before.foreseen.unwrap_or(len).min(len);
                    self.run.branch_mut().foreseen = Some(seen.max(at));
                }
                return Some(found);
            }
            if !self.grow_to(steps + 1) {
                break;
            }
        }
        self.run.swap_branch(self.run.shown(), before);
        None
    }

    /// Updates the text of the run's script. That is too slow to do at every step, so it is skipped during playback.
    pub(crate) fn update_script(&mut self) {
        if !self.clock.is_playing() {
            self.screen.update_script(&self.run);
        }
    }

    pub(crate) fn set_lesson(&mut self, lesson: Option<Arc<Lesson>>, library: &Library) {
        let before = self.run.lesson().cloned();
        self.run.set_lesson(lesson);
        self.read_lesson(before.as_ref(), library);
    }

    /// Loads the texts and questions of the run's lesson into [`ReaderState`]. The answers are kept if the lesson is the same as
    /// `before`.
    pub(crate) fn read_lesson(&mut self, before: Option<&Arc<Lesson>>, library: &Library) {
        let lesson = self.run.lesson().map(Arc::as_ref);
        if before.map(Arc::as_ref) != lesson {
            self.reader.forget_answers();
            // Another number of servers opens another sandbox, but for the reader it is the same one.
            let is_sandbox =
                |it: Option<&Lesson>| it.is_none_or(|it| it.group == Some(Group::Sandbox));
            if !(is_sandbox(before.map(Arc::as_ref)) && is_sandbox(lesson)) {
                self.reader.layout_choice = Default::default();
            }
            let corrected = lesson.and_then(|it| library.lesson(it.corrected.as_ref()?));
            self.beside.offer_corrected(corrected);
        }
        self.reader.read_lesson(&self.run);
        self.beside.read_lesson(lesson);
    }

    /// Hides the steps of the lesson's scripted run that come after its first unanswered question. If there is no such question,
    /// all steps become visible again.
    pub(crate) fn cut_at_question(&mut self) {
        if let Some(main) = self.reader.visible_branch(&self.run) {
            self.run.swap_branch(0, main);
            self.breakpoints.forget();
        }
    }

    /// Goes back to a copy of this player. The counters go on, so that no cache takes a later state for one that it has seen.
    pub(crate) fn return_to(&mut self, earlier: Self) {
        let later = std::mem::replace(self, earlier);
        self.run.succeed(&later.run);
        self.status = later.status;
    }

    /// Drops what was derived from the old run, whose lesson was `before`, and shows step `at` of the new one.
    pub(crate) fn show_replaced_run(
        &mut self,
        before: Option<&Arc<Lesson>>,
        at: u64,
        library: &Library,
    ) {
        self.why = None;
        self.read_lesson(before, library);
        self.cut_at_question();
        self.breakpoints.forget();
        self.screen.forget_events();
        self.jump(at);
    }
}

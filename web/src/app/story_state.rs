//! Holds the UI state of the story view, and translates the user's requests, such as "next chapter", into simulator actions and
//! page effects.

use std::cell::Cell;

use yew::Callback;
use zablab_lab::map::MapAction;
use zablab_lab::navigation::Ui;
use zablab_lab::{Action, Activity, Button, Direction, Lab, ScreenKind, StoryView};

use crate::browser::focus::focus_on;
use crate::browser::scheduler::now_ms;
use crate::views::story::{Controls, scroll_text};
use crate::widgets::motion::{grow, is_still};
use crate::widgets::requests::{StoryRequest, action_for, lasting_pause};

/// A press of the main button is ignored for this many milliseconds after playback stops by itself. The user probably meant
/// to skip the animation, but by then the button has a different function.
const LATE_PRESS_MS: f64 = 400.0;

#[derive(Default)]
pub(super) struct StoryState {
    chosen: Option<usize>,
    sure: Option<usize>,
    /// Whether the reader has moved away from the position in the run at which the page opened.
    moved: bool,
    /// Whether the screen is blacked out in lecture mode.
    is_blank: bool,
    /// Whether lecture mode leaves out the text. It stays so from one lesson to the next.
    hides_text: bool,
    /// The focused button is about to disappear, so the main button must get the focus.
    refocus: Cell<bool>,
    had_focus: Cell<bool>,
    /// Whether an animated switch between views (a browser view transition) has started. The transition sends its request a
    /// second time, and that request must be carried out instead of starting another transition.
    grows: bool,
    /// Whether the story was playing at the last render.
    was_playing: Cell<bool>,
    /// When playback last stopped by itself, on the page's clock.
    arrived_ms: Option<f64>,
}

/// What the page has to do after a request from the story view.
pub(super) enum StoryEffect {
    Ignore,
    Render,
    /// Handles the given request instead of the original one.
    Replace(StoryRequest),
    Act(Action),
    /// Goes to the chapter with this number, past any open question.
    Jump(usize),
    /// Goes to the last chapter of the lesson before this one, if a unit has one.
    PreviousLesson,
    OpenList,
    Review,
    StartAgain,
    ShowView(Ui),
    /// Returns to the moment that the page was opened with.
    GoHome,
    /// Switches to the story view, the only view that can show a lesson's exercise, and then carries out the request.
    ShowTask,
    /// Passes the request to the open unit, if there is one. If no unit handles it, [`StoryState::actions`] turns the request
    /// into playback actions.
    Play,
}

impl StoryState {
    pub(super) const fn has_moved(&self) -> bool {
        self.moved
    }

    pub(super) const fn note_move(&mut self) {
        self.moved = true;
    }

    pub(super) const fn is_blank(&self) -> bool {
        self.is_blank
    }

    pub(super) const fn hides_text(&self) -> bool {
        self.hides_text
    }

    pub(super) const fn end_blank(&mut self) {
        self.is_blank = false;
    }

    /// The indexes of the answer and of the confidence level that the reader has selected.
    pub(super) const fn chosen(&self) -> (Option<usize>, Option<usize>) {
        (self.chosen, self.sure)
    }

    pub(super) const fn forget_choice(&mut self) {
        (self.chosen, self.sure) = (None, None);
    }

    /// Called after the clock has advanced. Records when playback stops by itself.
    pub(super) fn stepped(&mut self, lab: &Lab) {
        if self.was_playing.get() && !lab.is_playing() {
            self.arrived_ms = Some(now_ms());
        }
    }

    fn has_just_arrived(&self) -> bool {
        let since_ms = self.arrived_ms.map(|arrived_ms| now_ms() - arrived_ms);
        since_ms.is_some_and(|ms| (0.0..LATE_PRESS_MS).contains(&ms))
    }

    /// Called before a render, which replaces the main button if it becomes a link or ceases to be one.
    pub(super) fn note_focus(&self) {
        let focused = gloo_utils::document().active_element();
        self.had_focus
            .set(focused.is_some_and(|element| element.matches("[data-kind=next]") == Ok(true)));
    }

    /// Called after a render. Moves the focus to the main button if the focused one has disappeared.
    pub(super) fn drawn(&self, story: &StoryView, playing: bool) {
        self.was_playing
            .set(playing && story.moves.hold_ms.is_some());
        let is_lost = self.had_focus.get()
            && gloo_utils::document().active_element() == Some(gloo_utils::body().into());
        let is_wanted = !story.has_open_question() && self.refocus.take();
        if is_lost || is_wanted {
            focus_on("[data-kind='next']");
        }
    }

    /// Starts an animated view transition if the request needs one. The browser first captures the old page, and then
    /// `again` sends the request a second time. Returns false for that second request, which the caller must carry out.
    pub(super) fn begin_transition(
        &mut self,
        request: StoryRequest,
        again: Callback<StoryRequest>,
    ) -> bool {
        self.grows = !self.grows;
        if self.grows {
            grow(move || again.emit(request));
        }
        self.grows
    }

    pub(super) fn handle(
        &mut self,
        request: StoryRequest,
        lab: &Lab,
        controls: &Controls,
    ) -> StoryEffect {
        if controls.may_jump
            && let Some(number) = jump_target(request, lab, &controls.story)
        {
            self.forget_choice();
            (self.moved, self.arrived_ms) = (true, None);
            return StoryEffect::Jump(number);
        }
        if let Some(effect) = in_detour(request, controls) {
            return effect;
        }
        let (kind, main) = (controls.kind, controls.buttons.main);
        let has_left = kind != ScreenKind::Card && lab.own_run().is_some();
        let is_at_start = controls.story.number == 1 && controls.story.here && !controls.story.own;
        let way_back = match controls.activity {
            Activity::MapRun(_) => StoryRequest::Map,
            _ => StoryRequest::Lesson,
        };
        match request {
            // During playback the main button skips the animation, but once playback stops it sends one of these requests.
            // Ignore a press right after the stop, because it was probably meant to skip.
            StoryRequest::Next
            | StoryRequest::NextLesson
            | StoryRequest::NextReview
            | StoryRequest::AllLessons
            | StoryRequest::FreePlay
            | StoryRequest::Send
                if self.has_just_arrived() =>
            {
                StoryEffect::Ignore
            }
            StoryRequest::FreePlay if kind == ScreenKind::Card && has_task(lab) => {
                StoryEffect::ShowTask
            }
            StoryRequest::Next
                if has_left && matches!(main, Button::BackToLesson | Button::BackToMap) =>
            {
                StoryEffect::Replace(way_back)
            }
            StoryRequest::Back | StoryRequest::Previous
                if kind == ScreenKind::Lecture
                    && !has_left
                    && controls.strip.is_some()
                    && lab.lesson().is_none_or(|_| lab.is_sandbox()) =>
            {
                StoryEffect::Replace(StoryRequest::Phase(Direction::Back))
            }
            StoryRequest::Previous if controls.activity == Activity::Sandbox => {
                StoryEffect::Replace(StoryRequest::Move(Direction::Back))
            }
            StoryRequest::Back if has_left => StoryEffect::Replace(way_back),
            StoryRequest::Next if kind == ScreenKind::Lecture => self.next_in_lecture(controls),
            StoryRequest::Next if main == Button::NextPhase => {
                StoryEffect::Replace(StoryRequest::Phase(Direction::Forward))
            }
            StoryRequest::Map => StoryEffect::Act(Action::Map(MapAction::Open(None))),
            StoryRequest::Blank => {
                self.is_blank = !self.is_blank;
                StoryEffect::Act(Action::Pause)
            }
            StoryRequest::Narration => {
                self.hides_text ^= controls.buttons.offers(Button::Narration);
                StoryEffect::Render
            }
            StoryRequest::Back | StoryRequest::Previous if controls.may_jump && is_at_start => {
                StoryEffect::PreviousLesson
            }
            StoryRequest::AllLessons => StoryEffect::OpenList,
            StoryRequest::NextReview => StoryEffect::Review,
            StoryRequest::Next if main == Button::NextReview => StoryEffect::Review,
            StoryRequest::StartAgain => {
                self.refocus.set(true);
                StoryEffect::StartAgain
            }
            StoryRequest::Choose(place) => {
                let Some(&answer) = open_answers(lab).get(place) else {
                    return StoryEffect::Ignore;
                };
                self.chosen = Some(answer);
                // Enter must now submit the answer, instead of pressing whichever button was used last.
                if kind != ScreenKind::Lecture {
                    focus_on(&format!(
                        "input[data-kind=answer][data-id={}]",
                        char::from(b'a' + answer as u8)
                    ));
                }
                StoryEffect::Render
            }
            StoryRequest::Sure(sure) => {
                self.sure = (self.sure != Some(sure)).then_some(sure);
                StoryEffect::Render
            }
            StoryRequest::View(ui) => StoryEffect::ShowView(ui),
            StoryRequest::Home => {
                self.moved = false;
                StoryEffect::GoHome
            }
            _ => StoryEffect::Play,
        }
    }

    fn next_in_lecture(&mut self, controls: &Controls) -> StoryEffect {
        match controls.buttons.main {
            // A clicker cannot scroll, so Next first shows the rest of a long text.
            _ if scroll_text(Direction::Forward) => StoryEffect::Ignore,
            // In a lecture nobody enters an answer, so Next reveals the right one.
            Button::Answer if let Some(question) = &controls.story.question => {
                self.chosen = question.answers.iter().position(|answer| answer.right);
                StoryEffect::Replace(StoryRequest::Answer)
            }
            Button::NextPhase => StoryEffect::Replace(StoryRequest::Phase(Direction::Forward)),
            Button::SendWrite => StoryEffect::Replace(StoryRequest::Send),
            Button::NextLesson => StoryEffect::Replace(StoryRequest::NextLesson),
            main if controls.buttons.offers(main) => StoryEffect::Play,
            _ => StoryEffect::Ignore,
        }
    }

    /// The lab actions that carry out a request. The list is empty if the request does not apply at this moment.
    pub(super) fn actions(&mut self, request: StoryRequest, lab: &Lab) -> Vec<Action> {
        let (story, watch) = (lab.story_view(), !is_still());
        let Some(action) = action_for(
            request,
            &story,
            self.chosen,
            watch,
            lab.plays_on() || lab.is_playing() && !story.own,
        ) else {
            return Vec::new();
        };
        let is_in_transport = request == StoryRequest::Finish && story.own && lab.task().is_none();
        if request.removes_its_button() && !is_in_transport {
            self.refocus.set(true);
        }
        // The answer that was selected before an own run is still selected after it.
        if lab.own_run().is_none()
            || matches!(request, StoryRequest::Chapter(_) | StoryRequest::Previous)
        {
            self.forget_choice();
        }
        self.moved = true;
        self.arrived_ms = None;
        let mut actions = Vec::from_iter(lasting_pause(&action));
        actions.push(action);
        if request == StoryRequest::Answer && story.question.is_some_and(|it| !it.then.is_empty()) {
            // Continue playback after the answer, because the run then shows whether it was right.
            actions.push(Action::Next { watch });
        }
        actions
    }
}

fn jump_target(request: StoryRequest, lab: &Lab, story: &StoryView) -> Option<usize> {
    let (reached, _) = lab.reached_chapter()?;
    // During playback, the run is already at the chapter that the picture is heading for.
    let passed = if story.own { reached } else { story.number };
    match request {
        StoryRequest::Chapter(number) => Some(number),
        StoryRequest::Jump(Direction::Forward) => Some(passed + 1),
        StoryRequest::Jump(Direction::Back) => passed.checked_sub(usize::from(story.here)),
        _ => None,
    }
}

/// The requests that mean something else on a map or in a recording.
fn in_detour(request: StoryRequest, controls: &Controls) -> Option<StoryEffect> {
    use StoryRequest::{AllLessons, Back, Map, Next, PlayOrPause, Previous, View};
    let is_lecture = controls.kind == ScreenKind::Lecture;
    let on_map = |action| StoryEffect::Act(Action::Map(action));
    Some(match (controls.activity, request) {
        (Activity::MapRun(_), Map) => on_map(MapAction::Back),
        // With these two, a clicker gets from a map to one of its runs and back.
        (Activity::Map(_), Next) if is_lecture => on_map(MapAction::Watch { watch: !is_still() }),
        (Activity::Map(_), Back | Previous) if is_lecture => on_map(MapAction::Close),
        (Activity::Map(_), View(_) | AllLessons | StoryRequest::StartAgain) => return None,
        // The lesson under a map stays where the reader has left it, and a recording has no panels.
        (Activity::Map(_), _) | (Activity::Recording(_), View(Ui::Full)) => StoryEffect::Ignore,
        (Activity::Recording(_), Next) => {
            StoryEffect::Replace(StoryRequest::Move(Direction::Forward))
        }
        (Activity::Recording(_), Back | Previous) => {
            StoryEffect::Replace(StoryRequest::Move(Direction::Back))
        }
        (Activity::Recording(_), PlayOrPause) if !controls.buttons.offers(Button::Pause) => {
            StoryEffect::Act(Action::Play)
        }
        _ => return None,
    })
}

fn has_task(lab: &Lab) -> bool {
    lab.lesson().is_some_and(|it| it.task().is_some())
}

/// The answers to choose from, in the order shown. There are none unless a question is open.
pub(super) fn open_answers(lab: &Lab) -> Vec<usize> {
    let story = lab.story_view();
    let open = story
        .question
        .as_ref()
        .filter(|_| story.has_open_question());
    open.zip(lab.lesson())
        .map_or_else(Vec::new, |(question, lesson)| lesson.answer_order(question))
}

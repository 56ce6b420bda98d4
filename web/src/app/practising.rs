//! Practice mode, in which generated practice questions are shown in place of a lesson.

use std::ops::ControlFlow;

use yew::prelude::*;
use zablab_lab::answers::ReaderRecord;
use zablab_lab::navigation::{Address, Complaint, Key, Ui};
use zablab_lab::{Action, Lab};

use super::screen::RenderState;
use super::session::PageSession;
use crate::browser::saved_run;
use crate::teaching::practice::{PracticeRequest, PracticeState, PracticeView};
use crate::views::help::shortcuts::Shortcut;
use crate::views::story;
use crate::widgets::requests::StoryRequest;

#[derive(Default)]
pub(super) struct Practising {
    /// The question that was opened last.
    practice: Option<PracticeState>,
}

/// What the page has to do after a request from the practice view.
pub(super) enum PracticeEffect {
    /// Submits the answer with this index to the lab, and continues playback.
    Answer(usize),
    Open(PracticeState),
}

impl Practising {
    /// The practice question that the URL names, if any. An invalid name gives a random question and a message for the
    /// reader.
    pub(super) fn named_by(address: &Address) -> Option<(PracticeState, Option<Complaint>)> {
        Some(match PracticeState::named(&address.get(Key::Practice)?) {
            Ok(practice) => (practice, None),
            Err(why) => (PracticeState::any(None), Some(Complaint::Practice(why))),
        })
    }

    /// The practice question on screen. `None` if something else is open, or the reader has changed the question's run.
    pub(super) fn shown(&self, lab: &Lab) -> Option<&PracticeState> {
        let practice = self.practice.as_ref()?;
        (lab.lesson() == Some(practice.lesson()) && !lab.story_view().own).then_some(practice)
    }

    pub(super) fn open(&mut self, practice: PracticeState, session: &PageSession) {
        session.time.catch_up();
        let mut lab = session.lab.borrow_mut();
        // Clear the earlier answers. Two seeds can generate the same question, which would otherwise appear as already
        // answered.
        lab.forget_answers();
        lab.dispatch(Action::OpenLesson(practice.lesson().clone()));
        self.practice = Some(practice);
    }

    /// Called for each answer that the lab gets.
    pub(super) fn note_answer(&mut self, lab: &Lab, record: &mut ReaderRecord) {
        let is_shown = self.shown(lab).is_some();
        if let Some(practice) = self.practice.as_mut().filter(|_| is_shown) {
            practice.count_for_route(record);
        }
    }

    pub(super) fn close(&mut self) {
        self.practice = None;
    }

    pub(super) fn handle(
        &mut self,
        request: PracticeRequest,
        session: &mut PageSession,
    ) -> Option<PracticeEffect> {
        let practice = self.practice.as_mut()?;
        let next = match request {
            PracticeRequest::Answer(at) if session.lab.borrow().is_asking() => {
                practice.answer(at);
                return Some(PracticeEffect::Answer(at));
            }
            PracticeRequest::Answer(_) => return None,
            PracticeRequest::Next(level) => practice.next(level),
            PracticeRequest::Kind(kind) => PracticeState::any(kind),
        };
        // Delete the saved run of the question that is being left. Runs are saved per URL and each question has its own, so
        // they would otherwise fill the storage.
        saved_run::write(None);
        session.notices.clear();
        Some(PracticeEffect::Open(next))
    }

    /// Returns `Break` for a shortcut that practice mode handles itself, with the resulting request if there is one.
    /// Returns `Continue` if the story view should handle the shortcut.
    pub(super) fn intercept(
        &self,
        shortcut: Shortcut,
        lab: &Lab,
        ui: Ui,
    ) -> ControlFlow<Option<PracticeRequest>> {
        let Some(practice) = self.shown_in(lab, ui) else {
            return ControlFlow::Continue(());
        };
        ControlFlow::Break(match shortcut {
            Shortcut::Chapter(digit) => {
                practice.answer_of_digit(digit).map(PracticeRequest::Answer)
            }
            Shortcut::Story(StoryRequest::Choose(letter)) => practice
                .lettered_answers()
                .nth(letter)
                .map(PracticeRequest::Answer),
            Shortcut::Story(StoryRequest::Answer | StoryRequest::Next) if lab.is_asking() => None,
            Shortcut::Story(StoryRequest::Answer) => Some(PracticeRequest::Next(None)),
            Shortcut::Story(StoryRequest::Next) if lab.story_view().is_at_last_chapter() => {
                Some(PracticeRequest::Next(None))
            }
            Shortcut::Layout => None,
            _ => return ControlFlow::Continue(()),
        })
    }

    pub(super) fn view(&self, screen: &RenderState) -> Option<Html> {
        let RenderState {
            session,
            lab,
            context,
            callbacks,
            ..
        } = *screen;
        let practice = self.shown_in(lab, context.ui)?.clone();
        let (story, on_story) = (lab.story_view(), &callbacks.story);
        let size = screen.size_class();
        let stages = (session.time.stages(), None, false);
        let pictures = story::pictures(lab, &story, None, context.lang, stages);
        let is_embedded = context.ui == Ui::Embed;
        Some(html! {
            <div
                class={classes!("app", "storied", size.class(), is_embedded.then_some("reader"))}
                ref={session.root.clone()}
            >
                if !is_embedded {
                    { screen.story_top(size, &story) }
                }
                <PracticeView
                    {practice}
                    {story}
                    is_open={lab.is_asking()}
                    shot={lab.shot()}
                    {pictures}
                    whole={screen.whole_page()}
                    ask={&callbacks.practice}
                    {on_story}
                />
                { screen.notice() }
            </div>
        })
    }

    /// The practice question on screen, if the view `ui` supports practice mode. Views that do not support it show the
    /// question as a normal lesson.
    fn shown_in(&self, lab: &Lab, ui: Ui) -> Option<&PracticeState> {
        self.shown(lab)
            .filter(|_| matches!(ui, Ui::Story | Ui::Embed))
    }
}

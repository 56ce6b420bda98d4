//! Support for running inside another site's `<iframe>`: reports the state to that host page, and handles requests to step or
//! reset.

use zablab_lab::navigation::Ui;
use zablab_lab::{Action, Lab, StoryView};

use super::Msg;
use super::homework::HomeworkState;
use super::session::PageSession;
use super::unit_state::UnitState;
use crate::browser::host::{self, Reported};
use crate::browser::projector;
use crate::views::story;
use crate::widgets::requests::StoryRequest;

#[derive(Default)]
pub(super) struct HostFrame {
    reported: Reported,
    is_slide: bool,
    is_scored: bool,
}

impl HostFrame {
    /// Notes that the host page has sent a request, so that the next report has the full state instead of only the changes.
    pub(super) const fn note_request(&mut self) {
        self.reported.ask();
    }

    /// Whether the host is a slide deck that reveals the answers. They are then not the reader's own.
    pub(super) const fn is_slide(&self) -> bool {
        self.is_slide
    }

    /// Whether the host has said that it keeps a score of the answers.
    pub(super) const fn is_scored(&self) -> bool {
        self.is_scored
    }

    pub(super) const fn set_scored(&mut self, is_scored: bool) {
        self.is_scored = is_scored;
    }

    pub(super) fn show_slide(&mut self, session: &mut PageSession, at: &str, reveals: bool) {
        self.is_slide = true;
        session.change(|lab| lab.show_slide(at, reveals));
    }

    /// Posts what has changed to the host page, if there is one.
    pub(super) fn report(
        &mut self,
        lab: &Lab,
        story: &StoryView,
        unit: &UnitState,
        homework: &HomeworkState,
    ) {
        // A script from a link may still be loading. Until then the simulator holds a different run, which must not be
        // reported.
        if host::window().is_none() || lab.working().is_some() {
            return;
        }
        let height = story::wanted_height().map(|it| projector::on_screen(it.into()).ceil() as u32);
        match homework.assigned() {
            Some(it) => self.reported.report_homework(it.for_host()),
            None => self.reported.report(lab, story, unit.for_host(lab), height),
        }
    }

    /// The message for a host page's request to step: by one chapter in the story view, and otherwise by one step of the
    /// run.
    pub(super) fn step(ui: Ui, is_forward: bool) -> Msg {
        match (ui.view(), is_forward) {
            ("story", true) => Msg::Act(Action::NextChapter),
            ("story", false) => Msg::Story(StoryRequest::Back),
            _ => Msg::Act(Action::Step(if is_forward { 1 } else { -1 })),
        }
    }

    /// Reopens the scenario that the frame's URL names, because the reader may have switched to another lesson since.
    pub(super) fn reopen_scenario(session: &PageSession) {
        let mut lab = session.lab.borrow_mut();
        if let Some(id) = session.place.scenario.clone().or_else(|| lab.scenario()) {
            lab.dispatch(Action::Open(id));
            // The run must be complete before a moment can be looked up in it.
            while lab.work(u64::MAX) {}
        }
    }
}

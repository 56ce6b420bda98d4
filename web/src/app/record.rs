//! Connects the page to the record that counts: the reader's progress, a unit or a homework.
//!
//! The rules are in [`zablab_lab::answers`].

use yew::prelude::*;
use zablab_lab::answers::{ArticleEvent, ReaderEvent};
use zablab_lab::navigation::Event;
use zablab_lab::progress::RouteStep;
use zablab_lab::{Action, Lab};

use super::App;
use crate::widgets::unsaved::Unsaved;

impl App {
    /// Called before the lab gets the action.
    pub(super) fn note_press(&mut self, action: &Action) {
        let event = self.presses.before(&self.session.lab.borrow(), action);
        event.into_iter().for_each(|it| self.note_event(it));
    }

    pub(super) fn note_hosts_move(&mut self) {
        let events = self.presses.after_host(&self.session.lab.borrow());
        events.into_iter().for_each(|it| self.note_event(it));
    }

    /// Called after each change of the lab, before it is rendered or reported to a host.
    pub(super) fn follow_answers(&mut self) {
        let mut lab = self.session.lab.borrow_mut();
        if self.is_recorded(&lab) {
            self.record.recall(&mut lab);
        }
        // A figure asks no questions, so nobody could get past one.
        let asks = !self.session.place.is_figure || self.frame.is_scored();
        let has_returned = self.presses.ask_passed_questions(&mut lab)
            || asks
                && self.is_scored(&lab)
                && match self.homework.assigned() {
                    Some(assigned) => assigned.ask_open_questions(&mut lab),
                    None => self.unit.ask_open_questions(&mut lab),
                };
        let events = self.presses.after(&lab);
        drop(lab);
        events.into_iter().for_each(|it| self.note_event(it));
        if has_returned {
            self.story.forget_choice();
            self.begin_work();
            self.tell_history(Event::Edited);
        }
    }

    pub(super) fn note_in_article(&mut self, chapter: String, event: ArticleEvent) {
        let lab = self.session.lab.borrow();
        if let Some(lesson) = lab.scenario().filter(|_| self.counts_as_progress(&lab)) {
            if let Some(step) = self.step_on_route(&lab) {
                self.record.take_up(step);
            }
            self.record.note_in_article(lesson, chapter, event);
        }
    }

    fn note_event(&mut self, event: ReaderEvent) {
        let lab = self.session.lab.borrow();
        if matches!(event, ReaderEvent::Answered { .. }) {
            self.practice.note_answer(&lab, &mut self.record);
        }
        if self.is_recorded(&lab) {
            if let Some(step) = self.step_on_route(&lab) {
                self.record.take_up(step);
            }
            self.record.note(&lab, event);
        } else if self.homework.is_open() {
            self.homework.note(&lab, event);
        } else if !self.frame.is_slide() {
            self.unit.note(&lab, event);
        }
    }

    /// The shown lesson, if it is open as a part of the short route.
    fn step_on_route(&self, lab: &Lab) -> Option<RouteStep> {
        let shown = self.unit.shown(lab)?;
        (shown.unit.is_route() && !self.record.is_reviewing())
            .then_some(RouteStep::Lesson(shown.at))
    }

    pub(super) fn unsaved_notice(&self) -> Html {
        let lang = self.session.place.lang;
        let progress = || {
            (
                "progress.txt".to_owned(),
                self.record.progress().to_string(),
            )
        };
        let file = (self
            .homework
            .assigned()
            .and_then(|it| it.unsaved_file(lang)))
        .or_else(|| self.unit.unsaved_file(lang));
        let is_progress = file.is_none();
        html! {
            if let Some((name, text)) = file.or_else(|| self.record.is_unsaved().then(progress)) {
                <Unsaved {lang} {name} {text} {is_progress} />
            }
        }
    }
}

//! A teacher's lesson in the page: how it is opened, and what the address says while it is shown.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;
use zablab_lab::Lab;

use super::{App, Msg};
use crate::lesson_source::{self, Found, Outcome, ProblemSheet, Problems};
use crate::place::{self, Complaint, Shown, Ui};
use crate::progress::{self, now_ms};
use crate::upload::Picked;

/// For so many milliseconds the first drawing waits for a lesson's script. After that the page shows how far it is.
const FIRST_WAIT_MS: f64 = 3_000.0;

/// What the page knows beyond what the lab does.
#[derive(Default)]
pub(super) struct TeachersLesson {
    /// The lesson of the address with which the page was opened.
    pub(super) home: Option<Found>,
    problems: Option<Problems>,
    /// How often a lesson was to be opened.
    attempts: u32,
}

impl TeachersLesson {
    pub(super) fn problem_sheet(&self) -> Html {
        html! {
            if let Some(problems) = self.problems.clone() { <ProblemSheet {problems} attempt={self.attempts} /> }
        }
    }

    /// The lesson that was fetched, as long as the address names it.
    fn served(&self) -> Option<&Found> {
        let is_named = place::lesson_files().is_some();
        self.home.as_ref().filter(|home| home.is_served && is_named)
    }

    /// What the address has to name, so that a reload shows it again.
    pub(super) fn shown(&self, lab: &Lab) -> Shown {
        let Some(files) = lab.lesson_files() else {
            return lab.scenario().map_or(Shown::Script, Shown::Scenario);
        };
        match self.served().and_then(|home| home.lesson.files()) == Some(files) {
            true => Shown::ServedLesson,
            false => Shown::CarriedLesson(files.fragment()),
        }
    }
}

impl App {
    /// Reads the files of a lesson, and opens it then.
    pub(super) fn read_lesson(ctx: &Context<Self>, picked: Picked) {
        let open = ctx.link().callback(Msg::Lesson);
        spawn_local(async move {
            let files = picked.plain_files().await;
            open.emit(lesson_source::from_files(files).await);
        });
    }

    /// Opens a lesson, or says why not and changes nothing.
    pub(super) fn open_lesson(&mut self, outcome: Outcome) {
        let problems = outcome.as_ref().map_or_else(|it| it, |it| &it.warnings);
        self.lesson.problems = Some(problems.clone()).filter(|it| !it.is_empty());
        self.lesson.attempts += 1;
        let Ok(found) = outcome else {
            return;
        };
        self.notes.forget();
        self.story.forget_choice();
        self.time.clock.catch_up();
        let opened = (self.lab.borrow_mut()).open_lesson_at(found.lesson, &found.fragment);
        if opened.is_err() {
            self.notes.complaints.push(Complaint::Carried);
        }
        self.begin_work();
    }

    /// The same for a lesson that the reader brings while the page is open. It begins in the story view.
    pub(super) fn open_brought_lesson(&mut self, outcome: Outcome) {
        if outcome.is_ok() && self.place.ui == Ui::Full {
            self.place.ui = Ui::Story;
            self.lab.borrow_mut().ask_questions(true);
            self.fit_room();
        }
        self.open_lesson(outcome);
    }

    /// The lesson to open now that the part behind `#` has changed; none if only another moment is asked for.
    pub(super) fn lesson_of_new_fragment(&self) -> Option<Outcome> {
        let fragment = place::hash();
        let has_run = fragment.contains("run=");
        let is_moment = place::read_at().is_some() && !has_run;
        match lesson_source::from_fragment() {
            Some(Ok(it)) if is_moment && it.lesson.files() == self.lab.borrow().lesson_files() => {
                None
            }
            None if has_run => {
                let served = self.lesson.served()?.clone();
                Some(Ok(Found { fragment, ..served }))
            }
            carried => carried,
        }
    }

    /// Finishes the script under way before anything is drawn, so that no other scenario is seen first.
    pub(super) fn finish_first_work(&mut self) {
        let until_ms = now_ms() + FIRST_WAIT_MS;
        while progress::slice(&mut self.lab.borrow_mut()) && now_ms() < until_ms {}
        self.begin_work();
    }

    pub(super) fn write_address(&self) {
        place::write_address(&self.lesson.shown(&self.lab.borrow()), self.place.ui);
    }
}

//! Tracks lessons that a teacher wrote, as opposed to the bundled ones. It keeps the lesson that the page was opened with,
//! and shows the errors and warnings from the last attempt to open one.

use yew::prelude::*;
use zablab_lab::Lab;
use zablab_lab::navigation::{Address, Key};

use crate::browser::address;
use crate::sources::lesson_source::{self, LoadProblems, LoadResult, LoadedLesson, ServedScript};
use crate::widgets::problem_sheet::ProblemSheet;

/// What the page keeps about a teacher's lesson in addition to the simulator's state.
#[derive(Default)]
pub(super) struct TeachersLesson {
    /// The lesson that the URL named when the page was opened.
    home: Option<LoadedLesson>,
    /// The script that the URL named instead.
    script: Option<ServedScript>,
    problems: Option<LoadProblems>,
    /// How many attempts were made to open a lesson.
    attempts: u32,
}

impl TeachersLesson {
    pub(super) fn new(home: Option<LoadedLesson>, script: Option<ServedScript>) -> Self {
        Self {
            home,
            script,
            ..Self::default()
        }
    }

    pub(super) const fn home(&self) -> Option<&LoadedLesson> {
        self.home.as_ref()
    }

    /// Keeps the errors or warnings of an attempt to open a lesson, and returns the lesson if there is one.
    pub(super) fn accept(&mut self, outcome: LoadResult) -> Option<LoadedLesson> {
        let problems = outcome.as_ref().map_or_else(|it| it, |it| &it.warnings);
        self.problems = Some(problems.clone()).filter(|it| !it.is_empty());
        self.attempts += 1;
        outcome.ok()
    }

    pub(super) fn problem_sheet(&self) -> Html {
        html! {
            if let Some(problems) = self.problems.clone() {
                <ProblemSheet {problems} attempt={self.attempts} />
            }
        }
    }

    pub(super) fn shows_served_lesson(&self, lab: &Lab) -> bool {
        let served = self.served().filter(|it| it.unit.is_none());
        served.is_some_and(|it| Some(&it.lesson) == lab.lesson())
    }

    pub(super) const fn script(&self) -> Option<&ServedScript> {
        self.script.as_ref()
    }

    /// Whether the run is the script that the URL names, and the reader has not changed it.
    pub(super) fn shows_served_script(&self, lab: &Lab) -> bool {
        self.script().is_some_and(|script| {
            address::query().has(Key::LessonFile) && script.text() == lab.shared().script
        })
    }

    /// The lesson that was fetched from a server, as long as the URL still names it.
    pub(super) fn served(&self) -> Option<&LoadedLesson> {
        let is_named = || address::query().has(Key::LessonFile);
        self.home
            .as_ref()
            .filter(|home| home.is_served && is_named())
    }

    /// The lesson to open after the URL fragment has changed. `None` if the fragment brings no new lesson, for example
    /// because it only names another position in the current one.
    pub(super) fn of_new_fragment(&self, address: &Address, lab: &Lab) -> Option<LoadResult> {
        if lesson_source::carries_unit(address) {
            return None;
        }
        let fragment = address.fragment();
        let has_run = address.has(Key::Run);
        let is_moment = address.at().is_some() && !has_run;
        match lesson_source::from_fragment(address) {
            Some(Ok(it)) if is_moment && Some(it.lesson.files()) == lab.lesson_files() => None,
            None if has_run => {
                let served = self.served()?.clone();
                Some(Ok(LoadedLesson { fragment, ..served }))
            }
            carried => carried,
        }
    }
}

//! The state that all parts of the page share: the lab, its clock, the settings, the window and the notices.
//!
//! Those parts, such as the editor or homework, depend on this module, but it depends on none of them.

mod notices;

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;
use zablab_lab::navigation::{Complaint, ServerDisplay, Ui, UrlSettings};
use zablab_lab::{Action, Lab};
use zablab_view::inspect::Operation;

use self::notices::Notices;
use crate::base::lab_handle::LabHandle;
use crate::browser::document;
use crate::browser::scheduler::now_ms;
use crate::stage::time::Time;
use crate::widgets::context::{Layout, window_size};
use crate::widgets::motion::is_still;
use crate::widgets::progress;

/// How long a render waits for a lesson's script, in milliseconds. After that the page shows a progress bar.
const FIRST_WAIT_MS: f64 = 3_000.0;

pub(super) struct PageSession {
    pub(super) lab: Rc<RefCell<Lab>>,
    pub(super) time: Time,
    pub(super) place: UrlSettings,
    pub(super) room: WindowSize,
    pub(super) notices: Notices,
    /// The root element of the view that is shown.
    pub(super) root: NodeRef,
}

/// The size of the window and the layout that fits it.
pub(super) struct WindowSize {
    pub(super) layout: Layout,
    pub(super) width: u32,
    pub(super) height: u32,
}

impl WindowSize {
    fn measure(ui: Ui) -> Self {
        let (width, height) = window_size();
        Self {
            layout: Layout::of(width, height, ui),
            width,
            height,
        }
    }
}

impl PageSession {
    /// `on_step` is called when the clock has something new to render, such as another step, and `on_sight` when the page is
    /// scrolled out of view or back.
    pub(super) fn new(
        lab: Lab,
        place: UrlSettings,
        complaints: Vec<Complaint>,
        on_step: Callback<()>,
        on_sight: Callback<()>,
    ) -> Self {
        let lab = Rc::new(RefCell::new(lab));
        let session = Self {
            time: Time::new(&lab, on_step, on_sight),
            lab,
            room: WindowSize::measure(place.ui),
            place,
            notices: Notices::new(complaints),
            root: NodeRef::default(),
        };
        session.lab.borrow_mut().show_stage(session.shows_stage());
        session
    }

    pub(super) fn handle<K>(&self, key: impl FnOnce(&Lab) -> K) -> LabHandle<K> {
        LabHandle::new(&self.lab, key)
    }

    /// Whether the full view shows the stage instead of the server table.
    pub(super) fn shows_stage(&self) -> bool {
        self.place.ui.view() == "full" && self.place.picture == ServerDisplay::Stage
    }

    /// A task, a map and an experiment need more than the stage, so they are shown as in any other
    /// frame.
    pub(super) fn shows_figure(&self) -> bool {
        let lab = self.lab.borrow();
        self.place.is_figure
            && self.place.ui == Ui::Embed
            && lab.task().is_none()
            && lab.map().or(lab.map_behind()).is_none()
            && lab.experiment().or(lab.experiment_behind()).is_none()
    }

    /// Applies a language or a theme that the host asks for, without storing it.
    pub(super) fn look_like(&mut self, lang: Option<&str>, theme: Option<&str>) {
        self.place.look_like(lang, theme);
        document::show_looks(&self.place);
    }

    /// Updates the layout after the window size or the view has changed.
    pub(super) fn fit_room(&mut self) {
        self.room = WindowSize::measure(self.place.ui);
        self.time.catch_up();
        self.lab.borrow_mut().show_stage(self.shows_stage());
    }

    pub(super) fn show_view(&mut self, ui: Ui) {
        self.place.ui = ui;
        self.time.catch_up();
        self.lab.borrow_mut().ask_questions(ui.view() == "story");
        self.fit_room();
        // The story view may show a map at this chapter.
        if self.lab.borrow().is_mapping() {
            self.time.set_running(true);
        }
    }

    /// Applies `change` to the simulator, after advancing it by the playback time since the clock's last tick. Also clears
    /// the previous action's notices.
    pub(super) fn change<T>(&mut self, change: impl FnOnce(&mut Lab) -> T) -> T {
        self.notices.clear();
        // While a client keeps writing, playback could go on to a picture that nobody has seen.
        if !self.lab.borrow().keeps_writing() {
            self.time.catch_up();
        }
        change(&mut self.lab.borrow_mut())
    }

    pub(super) fn dispatch(&mut self, action: Action) {
        // While the stage is shown, turn these actions into `Action::Act`, so that their effect is played at once. Actions chosen
        // in the picture itself behave the same way.
        let at_once = |operation| Action::Act {
            operation,
            watch: !is_still(),
        };
        let action = match action {
            Action::Perform(command) if self.shows_stage() => at_once(Operation::Do(command)),
            Action::Isolate(server) if self.shows_stage() => at_once(Operation::Isolate(server)),
            Action::Write(server) if self.shows_stage() => at_once(Operation::Write(server)),
            action => action,
        };
        self.change(|lab| lab.dispatch(action));
    }

    /// Starts the simulator's pending work, such as running a script. A short batch runs now, and the rest in later animation
    /// frames.
    pub(super) fn begin_work(&self) {
        let working = progress::slice(&mut self.lab.borrow_mut());
        self.time
            .set_running(working || self.lab.borrow().is_playing());
    }

    /// Runs the pending script before the next render, up to a time limit, so that the previous scenario is not shown briefly
    /// first.
    pub(super) fn work_ahead(&self) {
        let until_ms = now_ms() + FIRST_WAIT_MS;
        while progress::slice(&mut self.lab.borrow_mut())
            && !self.lab.borrow().is_mapping()
            && now_ms() < until_ms
        {}
    }
}

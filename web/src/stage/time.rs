//! Playback time: the clock advances the simulation while the page is visible.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;
use zablab_lab::Lab;

use super::deferred_render::DeferredRender;
use crate::stage::Stages;
use crate::widgets::motion::{AnimationClock, NextTick, Sight, WaitLine, is_still};
use crate::widgets::progress;

/// The clock and the animations that it drives.
pub(crate) struct Time {
    clock: AnimationClock,
    stages: Stages,
    wait_line: WaitLine,
    deferred: Rc<DeferredRender>,
    /// Whether the next render must update all panes, because something other than the playback position has changed.
    hurries: Cell<bool>,
    /// Whether the page is visible: its tab is shown, and it is not scrolled out of view. Playback is suspended otherwise.
    seen: Rc<Cell<bool>>,
    sight: Option<Sight>,
    on_sight: Callback<()>,
}

impl Time {
    pub(crate) fn new(
        lab: &Rc<RefCell<Lab>>,
        on_step: Callback<()>,
        on_sight: Callback<()>,
    ) -> Self {
        let seen = Rc::new(Cell::new(true));
        let deferred = Rc::new(DeferredRender::default());
        let stages = Stages::default();
        Self {
            clock: clock(on_step, lab, &stages, &seen, &deferred),
            stages,
            wait_line: WaitLine::default(),
            deferred,
            hurries: Cell::new(true),
            seen,
            sight: None,
            on_sight,
        }
    }

    /// Advances the simulator by the playback time since the clock's last tick, so that the next action applies to what the
    /// user sees.
    pub(crate) fn catch_up(&self) {
        self.clock.catch_up();
    }

    pub(crate) fn set_running(&self, is_running: bool) {
        match is_running {
            true => self.clock.start(),
            false => self.clock.rest(),
        }
    }

    pub(crate) const fn stages(&self) -> &Stages {
        &self.stages
    }

    /// Renders an expensive pane, throttled during playback.
    pub(crate) fn pane(&self, name: &'static str, draw: impl FnOnce() -> Html) -> Html {
        self.deferred.pane(name, draw)
    }

    /// If `more` is true, makes the next render update all panes, including those that are throttled during playback.
    pub(crate) fn hurry(&self, more: bool) {
        self.hurries.set(self.hurries.get() || more);
    }

    pub(crate) fn begin_drawing(&self, lab: &Lab) {
        self.deferred
            .begin(!self.hurries.take() && lab.is_playing());
        self.stages.prepare(lab, is_still());
    }

    /// Called after a render. Brings the stages to the simulator's time.
    pub(crate) fn drawn(&mut self, lab: &Lab, root: Option<&Element>, first: bool) {
        if let Some(root) = root.filter(|_| first) {
            self.sight = Some(Sight::of(root, self.on_sight.clone()));
        }
        self.stages.rendered(lab);
        self.deferred.end();
    }

    /// Updates the progress bar in the lesson's main button, which counts down the time until playback goes on to the next
    /// animation. `hold_ms` is that time in total, or `None` if the lesson is not playing by itself.
    pub(crate) fn show_wait(&mut self, lab: &Lab, root: Option<&Element>, hold_ms: Option<u32>) {
        let hold_ms = hold_ms.filter(|_| self.seen.get() && !is_still());
        let wait = hold_ms.map(|hold_ms| (lab.held_ms(), hold_ms));
        self.wait_line.follow(root, wait);
    }

    /// Suspends playback when the page is hidden, and resumes it from the same point when it is visible again.
    pub(crate) fn follow_sight(&mut self, lab: &RefCell<Lab>, root: Option<&Element>) {
        let seen = self.sight.as_ref().is_none_or(Sight::is_seen);
        if seen == self.seen.get() {
            return;
        }
        self.clock.catch_up();
        self.seen.set(seen);
        let lab = lab.borrow();
        if seen && (lab.is_playing() || lab.is_replaying_run_file()) {
            self.clock.start();
        } else if lab.working().is_none() && !lab.is_mapping() && !lab.is_testing_cause() {
            self.clock.rest();
        }
        self.show_wait(&lab, root, lab.story_view().moves.hold_ms);
    }
}

fn has_curve(lab: &Lab) -> bool {
    lab.experiment().is_some_and(|it| it.results.rounds() > 0)
}

/// Creates the playback clock. It triggers a Yew render only when the shown step changes, a throttled pane is due for an
/// update, or a long job has progress to report.
fn clock(
    on_step: Callback<()>,
    lab: &Rc<RefCell<Lab>>,
    stages: &Stages,
    seen: &Rc<Cell<bool>>,
    deferred: &Rc<DeferredRender>,
) -> AnimationClock {
    let (late, waiting) = (Rc::clone(deferred), Rc::clone(deferred));
    let (seen, watching) = (Rc::clone(seen), Rc::clone(seen));
    let (passing, planning) = (Rc::clone(lab), Rc::clone(lab));
    let (on_progress, stages) = (on_step.clone(), stages.clone());
    let pass = move |passed_us| {
        let mut lab = passing.borrow_mut();
        let before = lab.version();
        lab.advance(if seen.get() { passed_us } else { 0 });
        if lab.version() == before && late.due_us() != Some(0) {
            stages.follow(&lab);
        } else {
            on_step.emit(());
        }
    };
    let is_report_due = Cell::new(false);
    let next = move || {
        let mut lab = planning.borrow_mut();
        let (before, had_curve) = (lab.version(), has_curve(&lab));
        let works = progress::slice(&mut lab);
        // Report the progress of a long job only at intervals, and when it ends. The first curve
        // of an experiment does not wait.
        let has_news = is_report_due.replace(false) || lab.version() != before;
        if has_news && works && !waiting.is_due() && had_curve == has_curve(&lab) {
            is_report_due.set(true);
        } else if has_news {
            on_progress.emit(());
        }
        match lab.wait_us() {
            _ if works => NextTick::Frame,
            // While the picture is animating, request the next frame at once. Such a frame needs no Yew render, so the
            // minimum interval between renders does not apply.
            Some(0) if watching.get() && lab.motion_ms().is_some() => NextTick::Frame,
            Some(wait_us) if watching.get() => {
                let due_us = wait_us.min(waiting.due_us().unwrap_or(u64::MAX));
                NextTick::After(due_us.max(waiting.rest_us()))
            }
            _ => NextTick::Rest,
        }
    };
    AnimationClock::new(pass, next)
}

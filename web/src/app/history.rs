//! Connects [`zablab_lab::navigation::History`] to the browser and to the rest of the page.

use std::rc::Rc;

use zablab_lab::navigation::{
    Address, BrowserEffect, Effect, Entry, Event, Key, LabOptions, Moment, PageEffect, Report,
    Role, Ui, Viewed,
};
use zablab_lab::{Action, Lab};

use super::App;
use super::navigation::Wanted;
use crate::browser::{address, document, history, saved_run, storage};
use crate::sources::lesson_source::{LoadedUnit, bundled};
use crate::sources::upload;

/// What Back needs to show a lesson again, with the same run and the same answers.
#[derive(Clone)]
pub(super) struct SavedVisit {
    run: String,
    unit: Option<Rc<LoadedUnit>>,
    ui: Ui,
    read_chapter: Option<String>,
}

impl App {
    /// Returns true if the event has made the page show something else.
    pub(super) fn tell_history(&mut self, event: Event<SavedVisit>) -> bool {
        let mut has_changed = false;
        for effect in self.history.handle(event) {
            match effect {
                Effect::Browser(effect) => {
                    if !history::perform(&effect) && matches!(effect, BrowserEffect::Push(_)) {
                        return self.tell_history(Event::PushRefused);
                    }
                }
                Effect::Page(effect) => {
                    self.show_entry(effect);
                    has_changed = true;
                }
            }
        }
        self.list_requests = self
            .list_requests
            .max(self.history.overlay().is_some().into());
        has_changed
    }

    /// Tells the history what is shown, and saves an edited run under its new address.
    pub(super) fn report_place(&mut self) {
        let lab = self.session.lab.borrow();
        let is_edited = self.autosave.is_outdated(&lab);
        let is_in_detour = self.detour_depth(&lab).is_some_and(|depth| depth > 0);
        let saves = self.history.is_page_behind() || is_in_detour && !lab.is_playing();
        drop(lab);
        let Some(report) = self.report(saves) else {
            return;
        };
        if is_edited {
            self.tell_history(Event::Edited);
        }
        if self.tell_history(Event::Shown(report)) {
            return self.follow_lab();
        }
        if is_edited && self.history.is_settled() {
            let lab = self.session.lab.borrow();
            let saved = self.origin(&lab).saved();
            self.autosave.save(&lab, saved.as_deref());
        }
    }

    /// The run is stored under the address, so it must not be saved while the two differ.
    pub(super) fn save_run(&self) {
        if self.history.is_settled() && !self.is_loading() {
            saved_run::write(self.origin(&self.session.lab.borrow()).saved().as_deref());
        }
    }

    pub(super) fn begin_visit(&mut self) {
        self.story.forget_choice();
        self.save_run();
        self.tell_history(Event::BeginVisit(
            self.report(true).and_then(|report| report.saved),
        ));
    }

    pub(super) fn follow_browser(&mut self, address: Address, entry: Option<Entry>) {
        self.forget_postponed_moment();
        let close = Action::OpenDisk(None);
        self.session.lab.borrow_mut().dispatch(close);
        self.tell_history(Event::Moved {
            address,
            entry,
            page: self.report(true),
        });
    }

    pub(super) fn prefer(&mut self, key: Key, word: &'static str) {
        storage::remember(key.name(), word);
        document::show_looks(&self.session.place);
        self.tell_history(Event::Prefer(key, word));
        self.save_run();
    }

    /// There is no report while something is loading, because the lab still holds the previous run.
    fn report(&self, saves: bool) -> Option<Report<SavedVisit>> {
        let (lab, ui) = (self.session.lab.borrow(), self.session.place.ui);
        if lab.working().is_some() || self.wanted.is_some() || self.awaits_disks {
            return None;
        }
        let (origin, practice) = (
            self.origin(&lab),
            self.practising().and_then(|it| it.shown(&lab)),
        );
        Some(Report {
            viewed: Viewed {
                content: origin.shown(practice),
                part: origin.unit.as_ref().map(|unit| unit.at),
                moment: self.moment(&lab),
                ui,
                options: LabOptions::of(&lab),
            },
            depth: self.detour_depth(&lab),
            // Homework comes back from its address, which also restricts the page to it again.
            saved: (saves && !self.homework.is_open()).then(|| SavedVisit {
                run: lab.saved_in_any_case(),
                unit: origin.unit.map(|shown| shown.unit),
                ui,
                read_chapter: self.read_chapter.clone(),
            }),
        })
    }

    /// The full view has branches and undo instead of detours.
    fn detour_depth(&self, lab: &Lab) -> Option<u8> {
        (self.session.place.ui.view() == "story" && !self.editing.is_open())
            .then(|| lab.detour_depth())
    }

    fn moment(&self, lab: &Lab) -> Moment {
        // These reload at a place of their own.
        if self.session.place.ui == Ui::Embed
            || self.editing.is_open()
            || self.homework.is_open()
            || self.practice.shown(lab).is_some()
        {
            return Moment::Unnamed;
        }
        match (Moment::of(lab), self.read_chapter.clone()) {
            (Moment::Chapter { .. }, _) if self.record.is_reviewing() => Moment::Review,
            (Moment::Chapter { .. }, Some(id)) => Moment::Chapter {
                id,
                is_opening: false,
            },
            (moment, _) => moment,
        }
    }

    fn show_entry(&mut self, effect: PageEffect<SavedVisit>) {
        self.presses.cancel();
        match effect {
            PageEffect::Follow(address) if self.follow_live_address(&address) => {}
            PageEffect::Follow(address) => {
                self.editing.close();
                self.follow_fragment(address);
            }
            PageEffect::Reopen(address) => self.reopen(address),
            PageEffect::Restore(saved, address) => self.restore(saved, &address),
            PageEffect::Leave(depth, address) => {
                self.session.change(|lab| lab.leave_detours(depth));
                if Ui::named_by(&address) == Some(Ui::Read) {
                    self.show_view(Ui::Read);
                }
                self.begin_work();
            }
        }
    }

    fn reopen(&mut self, address: Address) {
        self.editing.close();
        self.record.end_review();
        self.session.change(|lab| lab.leave_detours(0));
        // A student's place is not in the address, and opening that would ask for their name again.
        if self.homework.is_open() {
            return;
        }
        self.show_view(address::settings(&address, &bundled::library()).0.ui);
        let is_in_unit = self.unit.shown(&self.session.lab.borrow()).is_some();
        match address.has_any(Role::Moment) {
            true => self.follow_fragment(address),
            false if is_in_unit => self.open_unit_part(0, ""),
            false => self.session.change(Lab::go_to_opening),
        }
        self.begin_work();
    }

    pub(super) fn restore_with_disks(&mut self, run: String) {
        self.awaits_disks = true;
        upload::bring_back(&self.session.lab, run, self.callbacks.brought.clone());
    }

    fn restore(&mut self, saved: SavedVisit, address: &Address) {
        self.awaited_options = Some(LabOptions::named_by(address));
        self.read_wanted(address);
        self.wanted = self
            .wanted
            .take()
            .or(saved.read_chapter.map(Wanted::Chapter));
        self.editing.close();
        self.leave_lesson();
        self.story.forget_choice();
        self.unit.open(saved.unit);
        self.show_view(saved.ui);
        if self.open_named_practice(address) {
            return;
        }
        match saved_run::place_of_disks(&saved.run) {
            Some(_) => self.restore_with_disks(saved.run),
            None => self.act(Action::Restore(saved.run)),
        }
    }
}

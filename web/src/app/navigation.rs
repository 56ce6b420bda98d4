//! Switches the page from one lesson to another: closes what belongs to the old lesson, and opens
//! the new one.

use std::rc::Rc;
use std::sync::Arc;

use wasm_bindgen_futures::spawn_local;
use zablab_lab::course::BuiltInUnit;
use zablab_lab::homework::Homework;
use zablab_lab::lesson::Lesson;
use zablab_lab::navigation::{Address, Complaint, Event, Key, LabOptions, Overlay, Ui};
use zablab_lab::progress::{LessonPart, RouteStep};
use zablab_lab::search::PageTool;
use zablab_lab::share_link::Unreadable;
use zablab_lab::{Action, Activity, Group, Lab, Shared};
use zablab_view::rules::Rule;

use super::App;
use super::framed::HostFrame;
use super::postponed::Postponed;
use super::practising::Practising;
use crate::browser::{address, host, saved_run};
use crate::sources::lesson_source::{self, LoadResult, bundled};
use crate::teaching::editor::storage::Stored;
use crate::teaching::homework::Assigned;
use crate::teaching::practice::PracticeState;
use crate::widgets::destination::{Destination, in_unit};

/// What to show of a lesson, once it has been fetched and played.
pub(super) enum Wanted {
    /// Its beginning, in the player.
    Player,
    Chapter(String),
    Passage(String),
    /// Its last chapter, for a lecturer who goes back from the lesson after it.
    End,
    Task,
    Review,
    Tool(PageTool),
}

impl App {
    pub(super) fn visit(&mut self, destination: Destination) {
        self.wanted = None;
        match destination {
            _ if let Some(file) = destination.in_book() => {
                self.leave_for_book(&file, matches!(destination, Destination::BehindList));
            }
            Destination::Tool(tool) => {
                self.open_for(tool.opening().0.to_owned(), Wanted::Tool(tool))
            }
            Destination::Chapter { lesson, chapter } => {
                self.open_for(lesson, Wanted::Chapter(chapter))
            }
            Destination::Passage { lesson, chapter } => {
                self.open_for(lesson, Wanted::Passage(chapter))
            }
            Destination::Task(lesson) => self.open_for(lesson, Wanted::Task),
            Destination::Review => self.open_review(),
            Destination::List => self.open_overlay(Overlay::List),
            Destination::Search => self.open_overlay(Overlay::Search(String::new())),
            Destination::Glossary(term) => self.open_overlay(Overlay::Glossary(term)),
            Destination::Rules(place) => self.open_overlay(Overlay::Rules(place)),
            Destination::FromRules { place, to } => {
                self.tell_history(Event::ChangeOverlay(Some(Overlay::Rules(place))));
                match *to {
                    Destination::Lesson(id) => self.open_for(id, Wanted::Player),
                    other => self.visit(other),
                }
            }
            Destination::BehindList => {
                self.tell_history(Event::CloseOverlay);
            }
            Destination::Within(place) if let Some(overlay) = place.overlay() => {
                self.open_overlay(overlay)
            }
            Destination::Within(place) => {
                // Back would close the editor, and homework has no saved visits.
                if !self.editing.is_open() && !self.homework.is_open() {
                    self.begin_visit();
                }
                if self.frame.is_scored() && self.unit.shown(&self.session.lab.borrow()).is_none() {
                    self.presses.before_scored_link(&self.session.lab.borrow());
                }
                self.follow_fragment(place);
            }
            Destination::Lesson(id) => self.act(Action::Open(id)),
            Destination::Practice(kind) => {
                self.begin_visit();
                self.editing.close();
                if self.session.place.ui != Ui::Embed {
                    self.show_view(Ui::Story);
                }
                self.open_practice(PracticeState::any(kind));
            }
            Destination::Script(script) => {
                self.begin_visit();
                self.act(Action::Load(script));
            }
            Destination::Route(step, place) => {
                self.record.take_up(step);
                match step {
                    RouteStep::Drill(kind) => self.visit(Destination::Practice(Some(kind))),
                    RouteStep::Lesson(index) => {
                        let fragment = in_unit(index, place.as_ref()).fragment();
                        self.open_when_read(lesson_source::from_course(
                            BuiltInUnit::Route,
                            fragment,
                        ));
                    }
                }
            }
            Destination::Course(unit) => {
                self.open_when_read(lesson_source::from_course(unit, String::new()))
            }
        }
    }

    fn leave_for_book(&mut self, file: &str, has_closed_list: bool) {
        // The list opens again until the file arrives, because nobody chose the lesson behind it.
        self.list_requests += u32::from(has_closed_list);
        let location = gloo_utils::window().location();
        let _ = match has_closed_list {
            true => location.replace(file),
            false => location.assign(file),
        };
    }

    pub(super) fn open_overlay(&mut self, overlay: Overlay) {
        // Pause, because the reader cannot follow a lesson that keeps playing behind the lesson list.
        self.act(Action::Pause);
        self.record.refresh();
        self.report_place();
        self.list_requests += u32::from(self.history.overlay().is_none());
        self.tell_history(Event::OpenOverlay(overlay));
    }

    pub(super) fn show_view(&mut self, ui: Ui) {
        self.keyboard.reset_help();
        self.story.end_blank();
        self.read_chapter = None;
        if self.session.place.ui == Ui::Present {
            self.presses.cancel();
        }
        self.session.show_view(ui);
        if ui == Ui::Read {
            self.record.end_review();
            self.session.dispatch(Action::Hold);
            self.session.change(|lab| lab.leave_detours(0));
        }
        if ui == Ui::Present {
            self.record.withdraw(&mut self.session.lab.borrow_mut());
        }
    }

    fn open_for(&mut self, lesson: String, wanted: Wanted) {
        self.act(Action::Open(lesson));
        self.wanted = Some(wanted);
    }

    pub(super) fn open_review(&mut self) {
        let next = self.record.progress().missed().find_map(bundled::card);
        match next {
            Some(card) => self.open_for(card.id, Wanted::Review),
            None => {
                self.record.end_review();
                self.open_overlay(Overlay::List);
            }
        }
    }

    pub(super) fn read_wanted(&mut self, address: &Address) {
        self.map.read_address(address);
        self.wanted = address
            .is_on(Key::Task)
            .then_some(Wanted::Task)
            .or(address.is_on(Key::Review).then_some(Wanted::Review));
    }

    pub(super) fn show_wanted(&mut self) {
        let is_ready = self.session.lab.borrow().working().is_none() && !self.awaited.is_waiting();
        let Some(wanted) = self.wanted.take_if(|_| is_ready) else {
            return;
        };
        let ui = self.session.place.ui;
        if matches!(wanted, Wanted::Passage(_)) && ui != Ui::Embed {
            self.show_view(Ui::Read);
        } else if ui == Ui::Full || ui == Ui::Read && !matches!(wanted, Wanted::Chapter(_)) {
            self.show_view(Ui::Story);
        }
        let is_recorded = self.is_recorded(&self.session.lab.borrow());
        match wanted {
            Wanted::Player => {}
            Wanted::End => self
                .session
                .change(|lab| lab.jump_to_chapter(lab.chapter_titles().len())),
            Wanted::Tool(tool) => self.act(tool.opening().1),
            Wanted::Passage(id) | Wanted::Chapter(id) => self.go_to(format!("beat:{id}")),
            Wanted::Task
                if self
                    .homework
                    .assigned()
                    .is_some_and(|it| it.work().is_none()) => {}
            Wanted::Task => self.session.change(Lab::go_to_task),
            Wanted::Review if !is_recorded => {}
            Wanted::Review => {
                if !self.session.change(|lab| self.record.review(lab)) {
                    self.open_review();
                }
            }
        }
        self.presses.cancel();
        self.begin_work();
        self.tell_history(Event::Edited);
    }

    pub(super) fn start_again(&mut self) {
        let Some(id) = self.session.lab.borrow().scenario() else {
            return;
        };
        self.record.start_again(vec![id.clone()]);
        self.read_chapter = None;
        self.record.end_review();
        self.presses.cancel();
        self.story.forget_choice();
        self.session.change(|lab| {
            lab.forget_answers();
            lab.dispatch(Action::Open(id));
        });
        self.begin_work();
    }

    /// Opens the map that the URL names.
    pub(super) fn follow_map(&mut self) {
        let lab = self.session.lab.borrow();
        let is_offered = self.offers_map(&lab);
        let awaited = self.map.take_awaited(&lab, is_offered);
        let awaited = awaited.filter(|_| !self.is_locked(&lab));
        drop(lab);
        if let Some(action) = awaited {
            self.act(Action::Map(action));
        }
    }

    /// Goes to a named moment of the run, such as `commit:1.3`. A notice is shown if there is no such moment.
    pub(super) fn go_to(&mut self, anchor: String) {
        self.presses.cancel();
        self.read_chapter = None;
        self.session.time.catch_up();
        self.session.lab.borrow_mut().dispatch(Action::Go(anchor));
        self.begin_work();
    }

    /// Opens the run encoded in the URL, or reports that it cannot be decoded.
    pub(super) fn follow_link(&mut self, carried: Result<Action, Unreadable>) {
        match carried {
            // A code block is no link that may have been cut off, so its errors keep their lines.
            Ok(Action::LoadAt { script, .. }) if host::is_code_block() => {
                self.act(Action::Load(script))
            }
            Ok(action) => {
                self.act(action);
                self.session.notices.note_link();
            }
            Err(Unreadable) => self.session.notices.complain(Complaint::Carried),
        }
    }

    /// Resets an embedded page to the lesson and moment that it was opened with.
    pub(super) fn go_home(&mut self) {
        if let Some(home) = self.lesson.home().cloned() {
            return self.open_lesson(Ok(home));
        }
        if let Some(script) = self.lesson.script() {
            return self.follow_link(Ok(script.opening(&address::current())));
        }
        if let Some(carried) = Shared::action(
            &address::current().fragment(),
            self.session.place.scenario.clone(),
        ) {
            return self.follow_link(carried);
        }
        HostFrame::reopen_scenario(&self.session);
        match self.session.place.at.clone() {
            Some(at) => self.go_to(at),
            None => self.begin_work(),
        }
    }

    /// Prepares to open something else. Stops waiting for any lesson that is still being fetched, so that it cannot replace
    /// the new choice. Also closes the homework, and passes the bundled lessons fetched so far to the simulator.
    pub(super) fn leave_lesson(&mut self) {
        self.awaited.cancel();
        self.forget_postponed_moment();
        self.read_chapter = None;
        self.record.end_review();
        self.homework.close();
        let mut lab = self.session.lab.borrow_mut();
        lab.dispatch(Action::OpenRule(None));
        lab.close_run_file();
        lab.set_library(bundled::library());
    }

    /// Follows the running ensemble that the URL names. Returns false if it names none.
    pub(super) fn follow_live_address(&mut self, address: &Address) -> bool {
        let Some(token) = address.get(Key::Live) else {
            return false;
        };
        if !self.live.follows(&token) {
            self.make_way_for_run_file();
            self.awaited_options = Some(LabOptions::named_by(address));
            let on_input = self.callbacks.run_file.clone();
            self.live
                .connect(&mut self.session.lab.borrow_mut(), token, on_input);
        }
        true
    }

    pub(super) fn open_run_file(&mut self, name: String, text: String) {
        self.begin_visit();
        self.make_way_for_run_file();
        // The address of a run file is that of the lesson behind it, without a token.
        self.report_place();
        self.live
            .open_file(&mut self.session.lab.borrow_mut(), name, text);
        self.begin_work();
    }

    fn make_way_for_run_file(&mut self) {
        self.leave_lesson();
        self.editing.close();
        self.practice.close();
        if self.session.place.ui != Ui::Present {
            self.show_view(Ui::Story);
        }
    }

    /// Prepares to open a bundled lesson: leaves the current lesson and adds an entry to the browser's history.
    pub(super) fn begin_visit_of(&mut self, id: &str) {
        // A lesson from the list leaves the full view, unless it is for free experiments.
        let is_sandbox = bundled::card(id).is_some_and(|card| card.group == Group::Sandbox);
        let starts_in_story =
            self.history.overlay().is_some() && self.session.place.ui == Ui::Full && !is_sandbox;
        let strikes = self.strikes_clause(id);
        self.begin_visit();
        self.unit.close_lecture();
        self.counterexample = strikes.then(|| self.history.entry().clone());
        let rule = self.session.lab.borrow().open_rule();
        self.leave_lesson();
        // Another size of the sandbox is another lesson, but the reader goes on with the same work.
        if is_sandbox {
            self.session.dispatch(Action::OpenRule(rule));
        }
        // The record brings back what the reader has answered, but not what a link has passed over.
        if self.is_recorded(&self.session.lab.borrow())
            && self.session.lab.borrow().scenario().as_deref() == Some(id)
        {
            self.session.change(Lab::forget_answers);
        }
        if starts_in_story {
            self.show_view(Ui::Story);
        }
    }

    pub(super) fn follow_fragment(&mut self, address: Address) {
        self.session.notices.clear_complaints();
        let [lang, theme] = [Key::HostLang, Key::HostTheme].map(|key| address.get(key));
        self.session.look_like(lang.as_deref(), theme.as_deref());
        match address.get(Key::Rule) {
            Some(id) if Rule::from_id(&id).is_none() => {
                self.session.notices.complain(Complaint::Rule(id))
            }
            Some(_) => self.awaited_options = Some(LabOptions::named_by(&address)),
            None => {}
        }
        self.read_wanted(&address);
        let fragment = address.fragment();
        if self.unit.is_meant_by(&address) {
            if let Some(at) = self.unit.part_named_by(&address) {
                return self.open_unit_part(at, &fragment);
            }
        } else if lesson_source::carries_unit(&address) {
            return self.open_when_read(lesson_source::from_address(address));
        }
        let lab = self.session.lab.borrow();
        let (lesson, scenario) = (self.lesson.of_new_fragment(&address, &lab), lab.scenario());
        drop(lab);
        if let Some(lesson) = lesson {
            self.open_brought_lesson(lesson);
        } else if let Some(carried) = Shared::action(&fragment, scenario) {
            self.follow_link(carried);
        } else if let Some(at) = address.at() {
            self.follow_moment(at);
        }
    }

    /// Goes to the moment that a new fragment names.
    pub(super) fn follow_moment(&mut self, at: String) {
        if self.is_loading() {
            return self.postponed.push(Postponed::Moment(at));
        }
        self.record.end_review();
        if matches!(self.session.lab.borrow().activity(), Activity::Task(_)) {
            self.session.dispatch(Action::BackToLesson);
        }
        // Pause, because a reader who follows a link wants to see that moment, not what comes after it.
        self.session.lab.borrow_mut().dispatch(Action::Pause);
        self.session.place.at = Some(at.clone());
        self.go_to(at);
    }

    pub(super) fn open_fetched(&mut self, id: String, has_come: bool) {
        if !self.awaited.take(&id) {
            return;
        }
        if has_come {
            // While something is wanted, the present visit is not saved, and Back would reload.
            let wanted = self.wanted.take();
            self.act(Action::Open(id));
            self.wanted = wanted;
        } else {
            self.wanted = None;
            self.tell_history(Event::ChangeOverlay(None));
            self.session.notices.complain(Complaint::NotFetched);
        }
    }

    /// Opens a lesson that the reader supplies while the page is open. It starts in the story view.
    pub(super) fn open_brought_lesson(&mut self, outcome: LoadResult) {
        // For a lesson in the URL fragment, the browser has already added a history entry.
        if let Ok(found) = &outcome
            && (found.fragment.is_empty() || found.unit.as_ref().is_some_and(|it| it.is_recorded()))
        {
            self.begin_visit();
            if Address::default()
                .with_fragment(&found.fragment)
                .is_on(Key::Task)
            {
                self.wanted = Some(Wanted::Task);
            }
        }
        let unit = outcome.as_ref().ok().and_then(|it| it.unit.as_ref());
        if unit.is_some_and(|it| it.is_lecture()) {
            // The class must not see the answers that the lecturer has given in the open lesson.
            self.session.change(Lab::forget_answers);
            self.show_view(Ui::Present);
        } else if outcome.is_ok() && self.session.place.ui == Ui::Full {
            self.show_view(Ui::Story);
        }
        self.open_lesson(outcome);
    }

    /// Opens a teacher's lesson. On failure it shows the problems and leaves the current lesson open.
    pub(super) fn open_lesson(&mut self, outcome: LoadResult) {
        let Some(found) = self.lesson.accept(outcome) else {
            return;
        };
        // For a unit, open the dialog that lists its lessons. Do not open it if the link names one of the lessons, if the page is
        // embedded (the dialog would steal the keyboard focus), or if it would cover the rules or warnings.
        // A lecture begins at once, because a clicker cannot close a dialog.
        let shows_list = found.unit.as_ref().is_some_and(|it| {
            it.course.part_in(&found.fragment).is_none()
                && !(it.is_lecture() && self.session.place.ui == Ui::Present)
        }) && self.session.place.ui != Ui::Embed
            && !matches!(self.history.overlay(), Some(Overlay::Rules(_)))
            && found.warnings.is_empty();
        // Answers that came from the reader's own record must not count for a teacher's unit.
        if found.unit.is_some() && self.is_recorded(&self.session.lab.borrow()) {
            self.session.change(Lab::forget_answers);
        }
        // The list's Continue only closes it, so the lesson behind it opens at the reader's place.
        if shows_list
            && self.wanted.is_none()
            && self.session.place.ui != Ui::Present
            && found.unit.as_ref().is_some_and(|it| it.is_recorded())
            && let Some(place) = &self.record.progress().place
            && found.lesson.bundled_id() == Some(&place.lesson)
            && matches!(place.part, LessonPart::Chapter(_))
        {
            self.wanted = Some(Wanted::Chapter(place.chapter.clone()));
        }
        self.unit.open(found.unit);
        if shows_list {
            self.unit.show_list();
        }
        match found.homework {
            Some(homework) => self.open_homework(homework),
            None => self.begin_lesson(found.lesson, &found.fragment),
        }
    }

    /// Opens lesson `at`, counted from 0, of the unit. The URL `fragment` may name a moment to start at.
    pub(super) fn open_unit_part(&mut self, at: usize, fragment: &str) {
        if let Some(lesson) = self.unit.lesson(at) {
            self.begin_lesson(lesson, fragment);
        }
    }

    pub(super) fn open_previous_lesson(&mut self) {
        let shown = self.unit.shown(&self.session.lab.borrow());
        if let Some(at) = shown.and_then(|it| it.at.checked_sub(1)) {
            self.begin_visit();
            self.open_unit_part(at, "");
            self.wanted = Some(Wanted::End);
        }
    }

    fn begin_lesson(&mut self, lesson: Arc<Lesson>, fragment: &str) {
        self.presses.cancel();
        self.leave_lesson();
        self.story.forget_choice();
        let opened = self
            .session
            .change(|lab| lab.open_lesson_at(lesson, fragment));
        if opened.is_err() {
            self.session.notices.complain(Complaint::Carried);
        }
        self.begin_work();
    }

    /// Opens a homework. The page asks for the student's name, unless the tab was reloaded and still knows it.
    fn open_homework(&mut self, homework: Rc<Homework>) {
        self.session.lab.borrow_mut().close_run_file();
        let mut assigned = Assigned::new(homework);
        let position = saved_run::read().and_then(|it| assigned.resume(&it));
        self.act(Action::Pause);
        self.homework.open(assigned);
        self.practice.close();
        self.show_view(Ui::Story);
        if let Some((part, chapter)) = position {
            self.open_homework_part(part, chapter.as_deref());
        }
    }

    pub(super) fn open_homework_part(&mut self, part: usize, chapter: Option<&str>) {
        if self.homework.open_part(part, chapter, &mut self.session) {
            self.story.forget_choice();
            self.begin_work();
        }
    }

    /// Opens the practice question that the URL names. Returns false if it names none.
    pub(super) fn open_named_practice(&mut self, address: &Address) -> bool {
        let Some((practice, complaint)) = Practising::named_by(address) else {
            return false;
        };
        self.open_practice(practice);
        if let Some(complaint) = complaint {
            self.session.notices.complain(complaint);
        }
        true
    }

    pub(super) fn open_practice(&mut self, practice: PracticeState) {
        self.unit.close();
        self.leave_lesson();
        self.practice.open(practice, &self.session);
        self.finish_first_work();
    }

    pub(super) fn open_editor(&mut self, draft: Stored) {
        self.editing.open(draft);
        self.show_view(Ui::Story);
        // Close any open unit. A draft that was copied from one must still be shared as a single lesson.
        self.unit.close();
    }

    fn open_when_read(&self, reading: impl Future<Output = Option<LoadResult>> + 'static) {
        let open = self.callbacks.lesson.clone();
        spawn_local(async move { open.emit(reading.await) });
    }
}

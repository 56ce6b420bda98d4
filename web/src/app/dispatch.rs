//! Routes each UI message (`Msg`) to the part of the page that handles it, such as the editor or homework, and carries out
//! the effect that the handler returns.

use std::ops::ControlFlow;

use yew::html::Scope;
use yew::prelude::*;
use zablab_lab::map::MapAction;
use zablab_lab::navigation::{Event, Key, Overlay, ServerDisplay, Ui};
use zablab_lab::{Action, Activity, Given};
use zablab_view::Target;
use zablab_view::stage::StageLayout;

use super::editing::EditorEffect;
use super::framed::HostFrame;
use super::homework::HomeworkEffect;
use super::navigation::Wanted;
use super::postponed::Postponed;
use super::practising::PracticeEffect;
use super::story_state::StoryEffect;
use super::unit_state::UnitEffect;
use super::{App, Msg, keyboard};
use crate::browser::host::HostRequest;
use crate::browser::{document, storage};
use crate::sources::lesson_source::bundled;
use crate::sources::link::copy;
use crate::teaching::{homework, practice};
use crate::views::help::shortcuts::Shortcut;
use crate::views::panels::Panel;
use crate::widgets::context::Layout;
use crate::widgets::motion::is_still;
use crate::widgets::requests::{EditorRequest, StoryRequest};

impl App {
    /// Handles a message. Returns true if the page must be rendered again.
    pub(super) fn dispatch(&mut self, link: &Scope<Self>, msg: Msg) -> bool {
        if matches!(msg, Msg::Act(_) | Msg::Story(_)) {
            self.tell_history(Event::Pressed);
        }
        let session = &mut self.session;
        match msg {
            Msg::Act(action) => self.act(action),
            Msg::Stepped => {
                session.lab.borrow_mut().rest_when_quiet();
                self.story.stepped(&session.lab.borrow());
                self.looks.follow_invariants(&self.session.lab.borrow());
            }
            Msg::Seen => {
                session
                    .time
                    .follow_sight(&session.lab, session.root.cast().as_ref());
                return false;
            }
            Msg::Resized => session.fit_room(),
            Msg::Read(chapter) => {
                if self.read_chapter.replace(chapter) != self.read_chapter {
                    self.report_place();
                }
                return false;
            }
            Msg::InArticle(chapter, event) => self.note_in_article(chapter, event),
            Msg::Stored => {
                self.record.refresh();
                self.unit.refresh();
            }
            Msg::Search(query) => {
                self.tell_history(Event::ChangeOverlay(Some(Overlay::Search(query))));
            }
            Msg::Lang => {
                session.place.lang = session.place.lang.other();
                self.prefer(Key::Lang, self.session.place.lang.tag());
            }
            Msg::Theme => {
                let is_system_dark = document::matches("(prefers-color-scheme: dark)");
                session.place.theme = session.place.theme.toggled(is_system_dark);
                self.prefer(Key::Theme, self.session.place.theme.word());
            }
            Msg::Picture(picture) => self.show_picture(picture),
            Msg::NextLayout => self.show_next_layout(),
            Msg::Select(server) => self.looks.select(server),
            Msg::Inspect(target) => self.inspect(target),
            Msg::Show(Panel::Disk) => self.show_storage(),
            Msg::Show(panel) => self.looks.show(panel),
            Msg::Highlight(wanted) => {
                self.looks.choose_highlight(wanted, &session.lab.borrow());
                if wanted.is_some() {
                    self.dispatch(link, Msg::Picture(ServerDisplay::Stage));
                    self.act(Action::Layout(StageLayout::Messages));
                }
            }
            Msg::Link if self.homework.is_open() => {}
            Msg::Link => {
                let (lab, on_copied) = (session.lab.borrow(), link.callback(Msg::Copied));
                let (unit, lang) = (self.unit.shown(&lab), session.place.lang);
                session
                    .notices
                    .copy_link(&lab, unit.as_ref(), lang, on_copied);
            }
            Msg::Copied(copied) => session.notices.set_copied(copied),
            Msg::Understood => session.notices.clear(),

            Msg::Help => self.keyboard.open_help(),
            Msg::Go => self.keyboard.open_go(),
            Msg::Key(event) => return self.on_key(link, &event),
            Msg::Story(request) => return self.on_story(request),
            Msg::Editor(request) => self.on_editor(request),
            Msg::Practice(request) => self.on_practice(request),
            Msg::Homework(request) => self.on_homework(request),
            Msg::Host(asked) => self.on_host(link, asked),
            Msg::Visit(destination) => self.visit(destination),
            Msg::Moved(address, entry) => self.follow_browser(address, entry),
            Msg::Fetched(id, has_come) => self.open_fetched(id, has_come),
            Msg::Lesson(outcome) => self.open_brought_lesson(outcome),
            Msg::Leaves => {
                // Do not overwrite a saved run that is still being restored.
                if !session.lab.borrow().is_importing() {
                    self.save_run();
                }
                return false;
            }
            Msg::Drop(msg) => return self.on_drop(link, msg),
            Msg::OpenRunFile(name, text) => self.open_run_file(name, text),
            Msg::RunFile(input) => {
                // Most news of a running ensemble are heartbeats, which need no render.
                session.time.catch_up();
                let before = session.lab.borrow().version();
                session.lab.borrow_mut().tell_run_file(input);
                session.begin_work();
                return session.lab.borrow().version() != before;
            }
            Msg::CopyConnect => {
                let connect = session.lab.borrow().run_file().and_then(|it| it.connect);
                link.send_future(async move {
                    Msg::ConnectCopied(copy(&connect.unwrap_or_default()).await.is_ok())
                });
            }
            Msg::ConnectCopied(is_copied) => self.live.is_copied = is_copied,
            Msg::Brought => {
                self.awaits_disks = false;
                self.begin_work();
            }
        }
        true
    }

    pub(super) fn act(&mut self, action: Action) {
        self.live.is_copied = false;
        match &action {
            Action::Open(id) if bundled::is_missing(id) => {
                return self
                    .awaited
                    .fetch(id.clone(), self.callbacks.fetched.clone());
            }
            Action::Open(id) => self.begin_visit_of(id),
            Action::Load(_) => self.leave_lesson(),
            // The stage is locked during a scored question, and a map's run would unlock it.
            Action::Map(MapAction::Watch { .. }) if self.is_locked(&self.session.lab.borrow()) => {
                return;
            }
            Action::Map(_) if self.session.place.ui == Ui::Full => self.show_view(Ui::Story),
            Action::Act { .. } => crate::views::story::what_if::note_first_use(),
            _ => {}
        }
        let opens = matches!(action, Action::Open(_) | Action::Load(_));
        self.note_press(&action);
        self.session.dispatch(action);
        self.begin_work();
        if opens && self.session.room.layout != Layout::Widescreen {
            let fine = self.session.lab.borrow().notice().is_none();
            self.looks
                .show(if fine { Panel::Caption } else { Panel::Script });
        }
    }

    fn show_picture(&mut self, picture: ServerDisplay) {
        self.session.place.picture = picture;
        self.prefer(Key::Picture, picture.word());
        self.session.fit_room();
    }

    /// Shows the selected server's storage on the stage, and its recovery forecast in the Details.
    fn show_storage(&mut self) {
        let lab = self.session.lab.borrow();
        let (frame, selected) = (lab.frame(), self.looks.selected());
        let row = frame.servers.iter().find(|it| it.id == selected);
        let server = row.or(frame.servers.first()).map(|it| it.id);
        self.looks.inspect(server.map(Target::Server), false, &lab);
        drop(lab);
        self.show_picture(ServerDisplay::Stage);
        self.act(Action::Layout(StageLayout::Storage(server)));
    }

    /// In the full view, the table stands between the last layout and the first.
    fn show_next_layout(&mut self) {
        let (ui, shown) = (
            self.session.place.ui,
            self.controls(&self.session.lab.borrow()).layout,
        );
        let Some(shown) = shown.filter(|_| ui != Ui::Min) else {
            return;
        };
        let [first, ..] = StageLayout::ALL;
        match (ui, shown.next()) {
            (Ui::Full, _) if !self.session.shows_stage() => {
                self.act(Action::Layout(first));
                self.show_picture(ServerDisplay::Stage);
            }
            (Ui::Full, None) => self.show_picture(ServerDisplay::Table),
            (_, next) => self.act(Action::Layout(next.unwrap_or(first))),
        }
    }

    /// Starts the simulator's pending work, and updates the selected server and the visible panel.
    pub(super) fn begin_work(&mut self) {
        self.session.begin_work();
        let lab = self.session.lab.borrow();
        self.looks.follow_story(&lab);
        self.looks.follow_invariants(&lab);
    }

    /// Like [`Self::begin_work`], but first does the simulator's pending work synchronously, up to a time limit, so that the
    /// next render can show the result.
    pub(super) fn finish_first_work(&mut self) {
        self.session.work_ahead();
        self.begin_work();
    }

    /// Opens the inspector on an item such as a server or a message, or closes it for `None`.
    fn inspect(&mut self, target: Option<Target>) {
        let one_panel = self.session.room.layout != Layout::Widescreen;
        self.looks
            .inspect(target, one_panel, &self.session.lab.borrow());
    }

    fn on_key(&mut self, link: &Scope<Self>, event: &KeyboardEvent) -> bool {
        if self.story.is_blank() && !keyboard::has_modifier(event) {
            // The speaker has blacked out the screen. The next key only ends the blackout, so the audience sees the same
            // picture as before.
            event.prevent_default();
            return self.on_story(StoryRequest::Blank);
        }
        let shortcut = match keyboard::take_shortcut(event, &self.session) {
            Some(Shortcut::Leave) => return self.on_escape(),
            Some(shortcut) => shortcut,
            None => return false,
        };
        let (lab, ui) = (self.session.lab.borrow(), self.session.place.ui);
        let message = match self.practising().map(|it| it.intercept(shortcut, &lab, ui)) {
            Some(ControlFlow::Break(request)) => request.map(Msg::Practice),
            _ => keyboard::message(shortcut, event, &lab, ui),
        };
        drop(lab);
        message.is_some_and(|message| self.dispatch(link, message))
    }

    /// Handles the Escape key: leaves a map, a run of an experiment or lecture mode, or else closes
    /// one open item, such as a notice. If nothing is open, removes the keyboard focus. Returns
    /// true if the page must be rendered again.
    fn on_escape(&mut self) -> bool {
        let lab = self.session.lab.borrow();
        let leaving = match lab.activity() {
            Activity::Map(_) if lab.experiment().is_none() => Some(MapAction::Close),
            Activity::MapRun(_) if lab.experiment_behind().is_some() => Some(MapAction::Back),
            _ => None,
        };
        drop(lab);
        if let Some(action) = leaving {
            self.tell_history(Event::Pressed);
            self.act(Action::Map(action));
            return true;
        }
        let has_notice =
            !self.session.notices.is_empty() || self.session.lab.borrow().notice().is_some();
        if !has_notice && self.close_shown_rules() {
            return true;
        }
        if self.session.place.ui == Ui::Present {
            return self.on_story(StoryRequest::View(Ui::Story));
        }
        if has_notice {
            self.act(Action::Dismiss);
        } else if self.session.lab.borrow().compared().is_some() {
            self.act(Action::Compare(None));
        } else if self.looks.inspected().is_some() {
            self.inspect(None);
        } else if self.highlight().is_some() {
            self.looks
                .choose_highlight(None, &self.session.lab.borrow());
        } else {
            keyboard::release_focus();
            return false;
        }
        true
    }

    fn on_story(&mut self, request: StoryRequest) -> bool {
        let (lab, ui) = (self.session.lab.borrow(), self.session.place.ui);
        if self
            .homework
            .intercepts(request, &lab, &self.callbacks.homework)
        {
            return false;
        }
        // The lab still shows the lesson that is being left, so another press of the clicker would
        // only start loading anew.
        if ui == Ui::Present && request.turns_page() && self.is_loading() {
            return false;
        }
        if (ui, request) == (Ui::Read, StoryRequest::FreePlay) {
            self.wanted = Some(Wanted::Task);
            return true;
        }
        // When the page is embedded or the editor is open, keyboard shortcuts must not switch to another view.
        let is_view_fixed = ui == Ui::Embed || self.editing.is_open();
        if request.changes_view()
            && (is_view_fixed
                || self
                    .story
                    .begin_transition(request, self.callbacks.story.clone()))
        {
            return false;
        }
        let controls = self.controls(&lab);
        let effect = self.story.handle(request, &lab, &controls);
        drop(lab);
        match effect {
            StoryEffect::Ignore => return false,
            StoryEffect::Render => {}
            StoryEffect::Replace(other) => return self.on_story(other),
            StoryEffect::Act(action) => self.act(action),
            StoryEffect::Jump(number) => {
                self.session.change(|lab| lab.jump_to_chapter(number));
                self.begin_work();
            }
            StoryEffect::PreviousLesson => self.open_previous_lesson(),
            StoryEffect::OpenList => self.open_overlay(Overlay::List),
            StoryEffect::Review => self.open_review(),
            StoryEffect::StartAgain => self.start_again(),
            StoryEffect::ShowView(ui) => {
                if let Some(chapter) = self.read_chapter.take() {
                    self.go_to(format!("beat:{chapter}"));
                }
                self.show_view(ui);
                storage::remember("view", ui.view());
                if self.session.shows_stage() {
                    // Remember whether the user sees the stage or the server table. Otherwise a reload of the full view could
                    // fall back to the table.
                    storage::remember("picture", self.session.place.picture.word());
                }
            }
            StoryEffect::GoHome => self.go_home(),
            StoryEffect::ShowTask => {
                self.show_view(Ui::Story);
                return self.play(request);
            }
            StoryEffect::Play => return self.on_unit(request) || self.play(request),
        }
        true
    }

    /// Carries out a playback request, such as "next chapter". Returns false if the request does not apply at this moment.
    fn play(&mut self, request: StoryRequest) -> bool {
        let actions = self.story.actions(request, &self.session.lab.borrow());
        let applies = !actions.is_empty();
        actions.into_iter().for_each(|action| self.act(action));
        applies
    }

    /// Passes a request to the open unit. Returns false if there is none or it does not handle the request.
    fn on_unit(&mut self, request: StoryRequest) -> bool {
        // These buttons also finish a lesson that opens at its last chapter.
        let counts = matches!(request, StoryRequest::NextLesson | StoryRequest::Part(_))
            && self.unit.record(&self.session.lab.borrow()).is_some();
        if counts && request == StoryRequest::NextLesson {
            self.presses.count_place();
            self.follow_answers();
        }
        let is_progress = self.counts_as_progress(&self.session.lab.borrow());
        let effect = self.unit.handle(
            request,
            &mut self.session.lab.borrow_mut(),
            &mut self.record,
            is_progress,
        );
        match effect {
            None => return false,
            Some(UnitEffect::Render) => {}
            Some(UnitEffect::Visit(at)) => {
                self.begin_visit();
                self.open_unit_part(at, "");
            }
            Some(UnitEffect::Reopen(at)) => {
                self.open_unit_part(at, "");
            }
        }
        if counts {
            self.presses.count_place();
        }
        self.story.note_move();
        true
    }

    fn on_editor(&mut self, request: EditorRequest) {
        match self.editing.handle(request, &mut self.session) {
            Some(EditorEffect::Open(draft)) => {
                self.begin_visit();
                self.open_editor(draft);
            }
            Some(EditorEffect::Previewed { at_once }) => {
                self.story.forget_choice();
                match at_once {
                    true => self.finish_first_work(),
                    false => self.begin_work(),
                }
            }
            None => {}
        }
    }

    fn on_practice(&mut self, request: practice::PracticeRequest) {
        match self.practice.handle(request, &mut self.session) {
            Some(PracticeEffect::Answer(at)) => {
                self.act(Action::Give(Given::Answer(at)));
                self.act(Action::Next { watch: !is_still() });
            }
            Some(PracticeEffect::Open(practice)) => self.open_practice(practice),
            None => {}
        }
    }

    fn on_homework(&mut self, request: homework::HomeworkRequest) {
        match self.homework.handle(request, self.session.place.lang) {
            Some(HomeworkEffect::OpenPart(part)) => self.open_homework_part(part, None),
            Some(HomeworkEffect::Pause) => self.act(Action::Pause),
            None => {}
        }
    }

    pub(super) fn on_host(&mut self, link: &Scope<Self>, asked: HostRequest) {
        if self.is_loading() || !self.postponed.is_empty() {
            return self.postponed.push(Postponed::Host(asked));
        }
        match asked.stored {
            // This answers a report. Reporting again would make the two pages answer each other for ever.
            Some(is_stored) => self.homework.note_stored(is_stored),
            None => self.frame.note_request(),
        }
        if let Some(is_scored) = asked.scored {
            self.frame.set_scored(is_scored);
        }
        for (chapter, counted) in &asked.answers {
            let mut lab = self.session.lab.borrow_mut();
            lab.show_counted_answer(chapter, *counted);
        }
        // The host steps through the lesson, and knows nothing of the reader's own run.
        if asked.step != 0
            && self.session.place.ui.view() == "story"
            && matches!(
                self.session.lab.borrow().activity(),
                Activity::OwnRun(_) | Activity::Map(_) | Activity::MapRun(_)
            )
        {
            self.act(Action::BackToLesson);
        }
        if asked.pause || asked.at.is_some() {
            self.act(Action::Pause);
        }
        let record = asked.record.as_deref();
        if self.homework.begin_hosted(asked.student.as_deref(), record) {
            self.open_homework_part(0, None);
        }
        let part = self
            .unit
            .follow_host(record, asked.part, &mut self.session.lab.borrow_mut());
        if let Some(at) = part {
            self.open_unit_part(at, "");
            // The embedding page's message may also name a position to go to, which can only be looked up once the new lesson
            // has run.
            self.finish_first_work();
            self.presses.count_place();
        }
        match (asked.at, asked.reveal) {
            (Some(at), Some(reveals)) if !self.homework.is_open() => {
                self.story.forget_choice();
                self.frame.show_slide(&mut self.session, &at, reveals);
                self.begin_work();
            }
            (Some(at), _) => {
                self.go_to(at);
                self.note_hosts_move();
            }
            (None, _) => {}
        }
        for _ in 0..asked.step.unsigned_abs() {
            self.dispatch(link, HostFrame::step(self.session.place.ui, asked.step > 0));
        }
        let (lang, theme) = (asked.lang.as_deref(), asked.theme.as_deref());
        self.session.look_like(lang, theme);
    }
}

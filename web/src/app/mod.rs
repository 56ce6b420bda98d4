//! The root component, which connects the *features* of the page (parts such as the editor or homework) and composes
//! their views.
//!
//! A click or a key press becomes a message, which changes the lab and causes a render. During playback, the clock advances the
//! lab. After each render, the marks (moving message symbols) and stages are synchronized with the lab:
//!
//! ```text
//!   click, key ──► Msg::Act ──► lab.dispatch, a slice of lab.work ──► render
//!   clock ──► lab.advance ──► Msg::Stepped ──► render, when a step was shown
//!         ──► a slice of lab.work, while a job is under way
//!   render ──► marks and stages follow the lab (see `motion` and `stage`)
//! ```
//! Each feature is a struct with private fields, which gets the [`PageSession`] or only the lab. No feature changes another
//! one: it returns an effect, and [`App`] carries that out. [`dispatch`] routes the messages, and [`navigation`] switches
//! from one lesson to another.

mod bundled_lesson;
mod dispatch;
mod drops;
mod editing;
mod framed;
mod history;
mod homework;
mod keyboard;
mod listeners;
mod live_state;
mod looks;
mod map_state;
mod messages;
mod navigation;
mod postponed;
mod practising;
mod record;
mod reload;
mod rules;
mod screen;
mod session;
mod story_state;
mod teachers_lesson;
mod unit_state;

use std::rc::Rc;

use gloo_events::EventListener;
use web_sys::Element;
use yew::prelude::*;
use zablab_lab::answers::{Presses, ReaderRecord};
use zablab_lab::navigation::{Address, Entry, Event, History, LabOptions, Ui};
use zablab_lab::{Action, Activity, Lab, ScreenKind, Series, Shared, Surroundings};

use self::bundled_lesson::AwaitedLesson;
use self::drops::Drops;
use self::editing::Editing;
use self::framed::HostFrame;
use self::history::SavedVisit;
use self::homework::HomeworkState;
use self::keyboard::Keyboard;
use self::listeners::listeners;
use self::live_state::LiveState;
use self::looks::Looks;
use self::map_state::MapState;
use self::messages::Callbacks;
use self::navigation::Wanted;
use self::postponed::Postponed;
use self::practising::Practising;
use self::reload::{Autosave, RecoveryLink, RunOwner};
use self::screen::{FullView, RenderState, story_view};
use self::session::PageSession;
use self::story_state::StoryState;
use self::teachers_lesson::TeachersLesson;
use self::unit_state::UnitState;
use crate::browser::document::{self, set_root_attribute, show_run_attributes, show_title};
use crate::browser::{self, address, host, progress, saved_run, scheduler};
use crate::menus::gallery::{Gallery, overlay_title};
use crate::sources::lesson_source::{Opening, bundled};
use crate::stage::server_table::Definitions;
use crate::views::figure::{Figures, Scoring};
use crate::views::panels::Panel;
use crate::views::story::Controls;
use crate::widgets::context::PageContext;
use crate::widgets::motion::is_still;

pub use self::messages::Msg;

#[derive(Default, PartialEq, Properties)]
pub struct Props {
    #[prop_or_default]
    pub(crate) opening: Option<Opening>,
}

pub struct App {
    session: PageSession,
    story: StoryState,
    map: MapState,
    live: LiveState,
    /// The options that the address names, until its lesson has been loaded.
    awaited_options: Option<LabOptions>,
    looks: Looks,
    keyboard: Keyboard,
    history: History<SavedVisit>,
    /// The query with which the page was loaded. The history removes an exam from the address bar.
    first_query: Address,
    /// How often the lesson list was requested. Each request resets the list's state.
    list_requests: u32,
    wanted: Option<Wanted>,
    /// The entry of the history at which a struck clause has opened its lesson.
    counterexample: Option<Entry>,
    postponed: Vec<Postponed>,
    /// The chapter to which the reader has scrolled an article. The lab follows when they play.
    read_chapter: Option<String>,
    record: ReaderRecord,
    presses: Presses,
    awaited: AwaitedLesson,
    /// Whether the disks of a saved run are still being read from the browser's cache.
    awaits_disks: bool,
    lesson: TeachersLesson,
    unit: UnitState,
    homework: HomeworkState,
    practice: Practising,
    editing: Editing,
    frame: HostFrame,
    autosave: Autosave,
    recovery: RecoveryLink,
    drops: Drops,
    callbacks: Callbacks,
    /// Kept here because dropping a listener removes it.
    _listeners: Vec<EventListener>,
}

impl Component for App {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let address = address::current();
        let (mut place, complaints) = address::settings(&address, &bundled::library());
        document::show_looks(&place);
        let (entry, now_ms) = (browser::history::entry(), js_sys::Date::now() as u64);
        let (history, effect) =
            History::start(address::in_bar(), entry, address::embedding(), now_ms);
        browser::history::perform(&effect);
        let scenario = place.scenario.as_deref();
        let mut lab = Lab::open_in(bundled::library(), scenario, place.ui.view() == "story");
        if Ui::named_by(&address).is_some_and(|ui| ui != Ui::Read) && place.at.is_none() {
            place.at = lab.start_without_questions();
        }
        let (lesson, script) = match ctx.props().opening.clone() {
            Some(Opening::Lesson(lesson)) => (Some(lesson), None),
            Some(Opening::Script(script)) => (None, Some(script)),
            None => (None, None),
        };
        let carried = match &script {
            Some(script) => Some(Ok(script.opening(&address))),
            None if lesson.is_some() => None,
            None => Shared::action(&address.fragment(), place.scenario.clone()),
        };
        let saved = Autosave::read(&address, lesson.as_ref(), carried.is_some());
        let comes_back = saved.is_some();
        // A run with imported disks can only be restored after the disks have been loaded.
        let disks = saved.as_deref().and_then(saved_run::place_of_disks);
        if let Some(saved) = saved.as_ref().filter(|_| disks.is_none()) {
            lab.dispatch(Action::Restore(saved.clone()));
        }
        let options = LabOptions::named_by(&address);
        options.apply_at_start(&mut lab);
        let on_step = ctx.link().callback(|()| Msg::Stepped);
        let on_sight = ctx.link().callback(|()| Msg::Seen);
        let mut app = Self {
            autosave: Autosave::new(&lab, disks.clone()),
            session: PageSession::new(lab, place, complaints, on_step, on_sight),
            story: StoryState::default(),
            map: MapState::default(),
            live: LiveState::default(),
            awaited_options: Some(options),
            looks: Looks::default(),
            keyboard: Keyboard::default(),
            list_requests: history.overlay().is_some().into(),
            history,
            first_query: address.query(),
            wanted: None,
            counterexample: None,
            postponed: Vec::new(),
            read_chapter: None,
            record: progress::read(&bundled::library().cards()),
            presses: Presses::default(),
            awaited: AwaitedLesson::default(),
            awaits_disks: false,
            lesson: TeachersLesson::new(lesson.clone().and_then(Result::ok), script),
            unit: UnitState::default(),
            homework: HomeworkState::default(),
            practice: Practising::default(),
            editing: Editing::default(),
            frame: HostFrame::default(),
            recovery: RecoveryLink::default(),
            drops: Drops::default(),
            callbacks: Callbacks::new(ctx.link()),
            _listeners: listeners(ctx.link()),
        };
        app.read_wanted(&address);
        if let Some(home) = app.lesson.home() {
            app.unit.open(home.unit.clone());
        }
        if let Some(lesson) = lesson.filter(|_| !comes_back) {
            app.open_lesson(lesson);
        } else if let Some(carried) = carried.filter(|_| !comes_back) {
            app.follow_link(carried);
        } else if let Some(saved) = saved.filter(|_| disks.is_some()) {
            app.restore_with_disks(saved);
        } else if comes_back {
            app.begin_work();
        } else if let Some(at) = app.session.place.at.clone() {
            app.go_to(at);
        }
        if app.lesson.home().is_some() {
            app.finish_first_work();
        }
        app.open_named_practice(&address);
        if let Some(draft) = Editing::draft_before_reload() {
            app.open_editor(draft);
        }
        app.follow_live_address(&address);
        app.follow_lab();

        app
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        self.session.time.hurry(!matches!(msg, Msg::Stepped));
        let has_changed = self.dispatch(ctx.link(), msg);
        self.live.follow(&mut self.session.lab.borrow_mut());
        if has_changed {
            self.follow_postponed(ctx.link());
            self.follow_lab();
        }
        has_changed
    }

    fn view(&self, _: &Context<Self>) -> Html {
        // `rendered` draws the stage and sets the root's attributes, which must not lag behind the text.
        scheduler::flush_after_render();
        self.story.note_focus();
        let lab = self.session.lab.borrow();
        self.session.time.begin_drawing(&lab);
        let (frame, context) = (lab.frame(), self.context(&lab));
        let screen = RenderState {
            session: &self.session,
            lab: &lab,
            frame: &frame,
            context: &context,
            controls: &self.controls(&lab),
            has_article: self.has_article(&lab),
            callbacks: &self.callbacks,
            help_requests: self.keyboard.help_requests(),
            shows_script: self.looks.panel() == Panel::Script || host::is_code_block(),
        };
        html! {
            <ContextProvider<PageContext> context={context.clone()}>
                <Definitions />
                <Figures
                    lab={self.session.handle(|_| ())}
                    scoring={self.scoring(&lab)}
                    prints_moment={self.prints_moment(&lab)}
                >
                    { self.main_view(&screen) }
                </Figures>
                if self.list_requests > 0 {
                    <Gallery
                        key={self.list_requests}
                        overlay={self.history.overlay().cloned()}
                        on_search={&self.callbacks.search}
                        shown={lab.scenario().filter(|_| browser::book::way_back().is_none())}
                        struck={lab.struck_clauses()}
                        on_lang={&self.callbacks.lang}
                        on_theme={&self.callbacks.theme}
                    />
                }
                { self.homework.grading(&screen) }
                { self.unit.sheet(&lab, self.record.progress(), &self.callbacks.story) }
                { self.lesson.problem_sheet() }
                { self.unsaved_notice() }
                { self.drop_view() }
                <crate::teaching::exam::LinkedExam query={self.first_query.clone()} />
            </ContextProvider<PageContext>>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, first: bool) {
        let lab = self.session.lab.borrow();
        let root = self.session.root.cast::<Element>();
        self.session.time.drawn(&lab, root.as_ref(), first);
        let playing = lab.is_playing();
        let story = lab.story_view();
        self.session
            .time
            .show_wait(&lab, root.as_ref(), story.moves.hold_ms);
        set_root_attribute("data-view", self.session.place.ui.view());
        if !self.session.shows_figure() {
            show_run_attributes(&lab, &story);
        }
        let (place, is_editing) = (&self.session.place, self.editing.is_open());
        if let Some(link) = self
            .recovery
            .update(&self.origin(&lab), &story, place, is_editing)
        {
            set_root_attribute("data-link", &link);
        }
        // While a homework is asking for the student's name, its lesson is not open yet, so there is no title to show.
        let has_title = self
            .homework
            .assigned()
            .is_none_or(|it| it.work().is_some());
        let overlay = self
            .history
            .overlay()
            .map(|overlay| overlay_title(overlay, place.lang));
        show_title(overlay.or(has_title.then(|| story.title.get(place.lang))));
        if first {
            set_root_attribute("data-ready", "true");
        }
        self.frame.report(&lab, &story, &self.unit, &self.homework);
        self.story.drawn(&story, playing);
        self.map.drawn(&lab);
    }
}

impl App {
    /// Brings the address and the record up to date, and the lab with what they hold for it.
    fn follow_lab(&mut self) {
        let is_loaded = self.session.lab.borrow().working().is_none();
        let options = self.awaited_options.take_if(|_| is_loaded);
        let is_view_named = options.is_some() && Ui::named_by(&self.first_query).is_some();
        if let Some(options) = options {
            options.apply_when_loaded(&mut self.session.lab.borrow_mut());
        }
        let is_experiment = self.session.lab.borrow_mut().take_new_experiment();
        if is_experiment && self.session.place.ui == Ui::Full && !is_view_named {
            self.show_view(Ui::Story);
        }
        self.show_wanted();
        self.editing.show_block(&mut self.session);
        let lab = self.session.lab.borrow();
        let can_be_read =
            lab.working().is_some() || self.has_article(&lab) && lab.detour_depth() == 0;
        drop(lab);
        if self.session.place.ui == Ui::Read && !can_be_read {
            self.show_view(Ui::Story);
            self.tell_history(Event::Edited);
        }
        self.follow_answers();
        let lab = self.session.lab.borrow();
        if lab.is_mapping() {
            self.session.time.set_running(true);
        }
        drop(lab);
        self.follow_map();
        self.follow_names();
        self.session.lab.borrow_mut().follow_rules();
        self.session.lab.borrow_mut().highlight(self.highlight());
        self.report_place();
    }

    /// The panels know only the script's names, so the stage follows them.
    fn follow_names(&self) {
        let is_full = self.session.place.ui.view() == "full";
        self.session.lab.borrow_mut().use_script_names(is_full);
    }

    /// Only the full view has the buttons that remove a highlight.
    fn highlight(&self) -> Option<zablab_lab::Highlight> {
        let is_full = self.session.place.ui == Ui::Full;
        self.looks.highlight().filter(|_| is_full)
    }

    fn has_article(&self, lab: &Lab) -> bool {
        lab.lesson().is_some() && !lab.is_sandbox() && self.practice.shown(lab).is_none()
    }

    /// Whether what happens in the lab is progress. The lab does not follow an article's reader.
    fn is_recorded(&self, lab: &Lab) -> bool {
        self.session.place.ui != Ui::Read && self.counts_as_progress(lab)
    }

    /// Whether the lesson on the screen counts for the reader's own progress.
    fn counts_as_progress(&self, lab: &Lab) -> bool {
        matches!(self.session.place.ui, Ui::Story | Ui::Full | Ui::Read)
            && host::window().is_none()
            && !(self.homework.is_open() || self.editing.is_open() || lab.is_sandbox())
            && lab.scenario().is_some()
            && self.unit.record(lab).is_none()
    }

    fn origin<'a>(&'a self, lab: &'a Lab) -> RunOwner<'a> {
        RunOwner {
            lab,
            lesson: &self.lesson,
            unit: self.unit.shown(lab),
            homework: self.homework.assigned(),
        }
    }

    fn context(&self, lab: &Lab) -> PageContext {
        let PageSession { place, room, .. } = &self.session;
        let editor = Editing::entry(lab, place.ui, &self.callbacks.editor);
        PageContext {
            lang: place.lang,
            layout: room.layout,
            ui: place.ui,
            width: room.width,
            still: is_still(),
            progress: Rc::clone(self.record.progress()),
            asks: lab.is_asking(),
            editor: editor.filter(|_| !self.homework.is_open()),
            act: self.callbacks.act.clone(),
            go: self.callbacks.go.clone(),
            selected: self.looks.selected(),
            select: self.callbacks.select.clone(),
            inspected: self.looks.inspected().cloned(),
            inspect: self.callbacks.inspect.clone(),
            grade: self.callbacks.grade.clone(),
            take_lesson: self.callbacks.take_lesson.clone(),
            lesson: self.with_rules(
                lab,
                self.origin(lab).into_context(
                    self.editing.is_open(),
                    self.frame.is_slide(),
                    self.is_scored(lab),
                    self.offers_map(lab),
                ),
            ),
        }
    }

    fn controls(&self, lab: &Lab) -> Controls {
        let (ui, (chosen, sure)) = (self.session.place.ui, self.story.chosen());
        let kind = match (ui, lab.activity()) {
            (Ui::Story | Ui::Read | Ui::Embed, _) | (_, Activity::Task(_)) => ScreenKind::Story,
            (Ui::Present, _) => ScreenKind::Lecture,
            (Ui::Full | Ui::Min, _) => ScreenKind::Card,
        };
        let series = match (self.homework.assigned(), self.unit.shown(lab)) {
            (Some(homework), _) => Series::Homework {
                leads_on: homework.onward(lab).is_some(),
            },
            _ if self.record.is_reviewing() => Series::Review,
            (None, Some(unit)) => Series::Unit {
                has_next: unit.next(self.record.progress()).is_some(),
            },
            (None, None) => Series::Library,
        };
        let (progress, id) = (
            self.record.progress(),
            lab.scenario()
                .filter(|_| self.counts_as_progress(lab))
                .unwrap_or_default(),
        );
        let around = Surroundings {
            kind,
            series,
            is_embedded: ui == Ui::Embed,
            is_preview: self.editing.is_open(),
            has_moved: self.story.has_moved(),
            has_chosen_answer: chosen.is_some(),
            offers_map: self.offers_map(lab),
            has_record: progress.has_begun(&id),
            is_task_solved: progress.is_solved(&id)
                || series == Series::Homework { leads_on: true },
        };
        let story = lab.story_view_with_reply();
        Controls {
            buttons: lab.buttons(&story, around),
            strip: lab.phase_strip(),
            layout: (!lab.replaces_stage()).then(|| lab.layout()),
            story,
            activity: lab.activity(),
            has_record: around.has_record,
            is_review: series == Series::Review,
            may_jump: self.may_jump(lab),
            hides_text: kind == ScreenKind::Lecture && self.story.hides_text(),
            kind,
            chosen,
            sure,
            lab: self.session.handle(Lab::version),
            on_story: self.callbacks.story.clone(),
        }
    }

    /// Whether chapters behind an open question can be reached. They give its answer away, so this
    /// is only for a lecture whose answers nobody grades.
    fn may_jump(&self, lab: &Lab) -> bool {
        self.session.place.ui == Ui::Present
            && self.has_article(lab)
            && !(self.homework.is_open() || self.frame.is_scored())
            && !matches!(lab.activity(), Activity::Task(_) | Activity::Recording(_))
    }

    /// A frame is printed as a figure of its host's page. On a learning platform it fills that page,
    /// so there it prints a handout.
    fn prints_moment(&self, lab: &Lab) -> bool {
        let is_hosted = || self.unit.for_host(lab).is_some_and(|unit| unit.is_hosted);
        self.session.place.ui == Ui::Embed
            && host::window().is_some()
            && !(self.homework.is_open() || self.frame.is_scored() || is_hosted())
    }

    /// Whether an open question counts for a score.
    fn is_locked(&self, lab: &Lab) -> bool {
        lab.is_asking() && self.is_scored(lab)
    }

    /// A map could solve the task of a homework, and the views of practice and `ui=min` have no room for one.
    fn offers_map(&self, lab: &Lab) -> bool {
        self.session.place.ui != Ui::Min
            && !matches!(self.scoring(lab), Scoring::Lesson | Scoring::NotBegun)
            && lab.offers_map(self.is_scored(lab))
    }

    /// On slides and in a lecture, the speaker reveals the answers.
    fn is_scored(&self, lab: &Lab) -> bool {
        let is_shown_to_class = self.frame.is_slide() || self.session.place.ui == Ui::Present;
        !is_shown_to_class
            && (self.frame.is_scored() || !matches!(self.scoring(lab), Scoring::Unscored))
    }

    fn scoring(&self, lab: &Lab) -> Scoring {
        match self.homework.assigned() {
            Some(it) if it.work().is_none() => Scoring::NotBegun,
            Some(_) => Scoring::Lesson,
            None if self.practising().and_then(|it| it.shown(lab)).is_some() => Scoring::Lesson,
            None => self
                .unit
                .record(lab)
                .map_or(Scoring::Unscored, Scoring::Unit),
        }
    }

    /// The state of practice mode, or `None` while the editor is open. The editor treats a practice question as an ordinary
    /// lesson.
    fn practising(&self) -> Option<&Practising> {
        (!self.editing.is_open()).then_some(&self.practice)
    }

    fn main_view(&self, screen: &RenderState) -> Html {
        match screen.context.ui {
            _ if let Some(view) = self.live.view(screen, self.story.is_blank()) => view,
            _ if let Some(view) = self.practising().and_then(|it| it.view(screen)) => view,
            Ui::Read => screen.article(self.is_scored(screen.lab)),
            Ui::Embed if self.session.shows_figure() => screen.figure(self.is_scored(screen.lab)),
            Ui::Story | Ui::Present | Ui::Embed => {
                let story = story_view(screen, &self.story, &self.editing, &self.homework);
                self.editing.around(screen, story)
            }
            Ui::Full | Ui::Min => FullView {
                screen,
                looks: &self.looks,

                go_requests: self.keyboard.go_requests(),
            }
            .view(),
        }
    }
}

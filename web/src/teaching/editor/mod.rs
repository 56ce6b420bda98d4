//! The editor: a lesson's Markdown beside a preview that plays the lesson.
//!
//! Typed text is saved at once. After a pause in typing, it is parsed, its script is run in time slices, and the preview is
//! updated. After a longer pause, the lesson is checked. Moving the cursor moves the preview to that part of the lesson,
//! and moving through the preview moves the cursor.
//!
//! [`zablab_lab::editor`] parses the text and decides what each button inserts.

mod drafts;
mod entry;
mod field;
mod format;
mod identity;
pub(crate) mod storage;
mod view;
mod words;

use std::rc::Rc;

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use web_sys::{File, HtmlTextAreaElement};
use yew::prelude::*;
use zablab_lab::Lab;
use zablab_lab::editor::{
    Draft, Edit, PreviewBlock, PreviewMoment, SuggestedFacts, end_of_line, image_address,
    line_at_offset,
};
use zablab_lab::lesson::{LessonFiles, LessonImages, LessonProblem, is_same_file_name};
use zablab_view::{Lang, Text};

use self::identity::Original;
use self::storage::Stored;
use self::words::Word;
use crate::base::lab_handle::LabHandle;
use crate::browser::scheduler::now_ms;
use crate::browser::{download, styles};
use crate::sources::lesson_source::addresses_for;
use crate::sources::upload::Picked;
use crate::widgets::requests::EditorRequest;

pub(crate) use self::entry::{WriteButtons, edit_button};

/// The text is parsed after a pause in typing of this length.
const READ_AFTER_MS: u32 = 250;
/// The lesson is checked after a pause in typing of this length. The pause is longer because a check blocks the page.
const CHECK_AFTER_MS: u32 = 700;
const SLICE_MS: f64 = 8.0;

pub(crate) fn example(lang: Lang) -> LessonFiles {
    LessonFiles {
        lesson: zablab_lab::editor::example(lang).to_owned(),
        translation: None,
    }
}

fn confirms(question: &str) -> bool {
    let answer = gloo_utils::window().confirm_with_message(question);
    answer.unwrap_or(false)
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// The draft that the editor opens with.
    pub(crate) first: Rc<Stored>,
    /// The files of the last drop that was meant for the editor.
    pub(crate) dropped: Rc<Vec<(String, File)>>,
    pub(crate) lab: LabHandle<u64>,
    /// A separate handle to the simulator for the Share button. Unlike `lab` it never changes, so the button is not rendered
    /// again at every step.
    pub(crate) shared: LabHandle<()>,
    pub(crate) story: Html,
    pub(crate) lang: Lang,
    pub(crate) ask: Callback<EditorRequest>,
    pub(crate) on_lang: Callback<MouseEvent>,
    pub(crate) on_theme: Callback<MouseEvent>,
}

/// What one of the editor's buttons inserts into the lesson's text.
#[derive(Clone, Copy)]
pub(crate) enum Insert {
    Chapter,
    Question,
    Task,
    /// A condition for an answer's `expect`. The index refers to the editor's suggestions, which are conditions that hold at
    /// the position shown in the preview.
    Fact(usize),
}

pub(crate) enum Msg {
    Typed,
    CursorMoved,
    /// The text area has lost the focus.
    Left,
    Work,
    Check,
    Insert(Insert),
    Edited,
    /// Puts the cursor on this line. The flag is true for the translation file, and false for the lesson file.
    GoTo(u32, bool),
    ShowTranslation(bool),
    ShowPreview(bool),
    RemoveTranslation,
    /// Gives the draft the id under which students have begun its original.
    KeepWork,
    Download,
    Close,
    ShowDrafts,
    Files(Picked),
    Open(Result<Stored, Text>),
    /// The paths and bytes of the image files that were dropped or picked.
    Images(Vec<(String, Result<Vec<u8>, Text>)>),
}

/// What to do with the text area after the next render.
enum AfterRender {
    Reveal,
    /// Puts the cursor at the end of the editor's current line, `Editor::line`.
    Place {
        takes_focus: bool,
    },
}

pub(crate) struct Editor {
    stored: Stored,
    is_saved: bool,
    /// The current content of the text areas. While the author types, it is newer than `draft`, which holds the last parsed
    /// text.
    files: LessonFiles,
    /// The images of the draft. One that the text no longer shows stays here, so that undo brings it back.
    images: LessonImages,
    /// Why an image of the last drop was not added.
    image_refusal: Option<Text>,
    draft: Draft,
    original: Option<Original>,
    is_read: bool,
    problems: Rc<[LessonProblem]>,
    facts: SuggestedFacts,
    /// The position in the lesson that the preview shows. It is `None` if the draft has nothing to play, or while the author
    /// experiments in the preview outside the script.
    moment: Option<PreviewMoment>,
    /// What the preview has opened at that position, because the cursor is in it.
    block: Option<PreviewBlock>,
    /// The language that the preview was last asked for.
    preview_lang: Option<Lang>,
    /// The value of `Lab::edition`, the simulator's edit counter, when the preview was last requested.
    asked_at: u64,
    line: u32,
    in_translation: bool,
    /// Whether the preview is shown instead of the text, on screens that fit only one of them.
    shows_preview: bool,
    /// The text areas of the lesson and of the translation.
    areas: [NodeRef; 2],
    image_field: NodeRef,
    /// How many drafts were opened. Each draft gets new text areas, so that undo cannot bring back the text of an earlier draft.
    opened: u32,
    drafts_calls: u32,
    refusal: Option<Text>,
    pending: Option<AfterRender>,
    /// A stack of pending edits, each with a flag that is true if it is for the translation file. They are applied one by
    /// one, because only the visible text area can take an edit.
    edits: Vec<(bool, Edit)>,
    timer: Option<Timeout>,
    on_input: Callback<InputEvent>,
    on_blur: Callback<FocusEvent>,
    _selection: EventListener,
}

impl Component for Editor {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        styles::load_once(
            "editor",
            include_str!("../../../../static/styles/features/editor.css"),
        );
        let (link, stored) = (ctx.link().clone(), Stored::clone(&ctx.props().first));
        let moved = move |_: &Event| link.send_message(Msg::CursorMoved);
        let mut editor = Self {
            stored: stored.clone(),
            is_saved: true,
            files: LessonFiles::default(),
            images: LessonImages::default(),
            image_refusal: None,
            draft: Draft::default(),
            original: None,
            is_read: false,
            problems: Rc::default(),
            facts: SuggestedFacts::default(),
            moment: None,
            block: None,
            preview_lang: None,
            asked_at: 0,
            line: 1,
            in_translation: false,
            shows_preview: false,
            areas: Default::default(),
            image_field: NodeRef::default(),
            opened: 0,
            drafts_calls: 0,
            refusal: None,
            pending: None,
            edits: Vec::new(),
            timer: None,
            on_input: ctx.link().callback(|_| Msg::Typed),
            on_blur: ctx.link().callback(|_| Msg::Left),
            _selection: EventListener::new(&gloo_utils::document(), "selectionchange", moved),
        };
        editor.open(ctx, stored);
        editor
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Typed => self.take_text(ctx),
            Msg::CursorMoved => return self.cursor_moved(ctx),
            Msg::Left if !self.edits.is_empty() || self.is_up_to_date(ctx) => return false,
            Msg::Left => self.work(ctx, true),
            Msg::Work => self.work(ctx, false),
            Msg::Check => {
                self.draft.check();
                self.take_problems();
            }
            Msg::Insert(what) => self.insert(ctx, what),
            Msg::Edited if let Some((in_translation, _)) = self.edits.last() => {
                self.in_translation = *in_translation
            }
            Msg::Edited => {
                self.take_text(ctx);
                self.work(ctx, false);
                self.pending = Some(AfterRender::Reveal);
            }
            Msg::GoTo(line, in_translation) => self.go_to(ctx, line, in_translation),
            Msg::ShowTranslation(wanted) => {
                let line = self
                    .moment
                    .as_ref()
                    .and_then(|it| self.draft.line_of(it, wanted));
                self.go_to(ctx, line.unwrap_or(1), wanted);
            }
            Msg::ShowPreview(wanted) => self.shows_preview = wanted,
            Msg::RemoveTranslation if confirms(Word::ReallyRemove.get(ctx.props().lang)) => {
                self.files.translation = None;
                self.take_text(ctx);
                ctx.link().send_message(Msg::ShowTranslation(false));
            }
            Msg::KeepWork => self.keep_work(ctx),
            Msg::Download => self.download(ctx.props().lang),
            Msg::Close if self.may_leave(ctx) => ctx.props().ask.emit(EditorRequest::Close),
            Msg::ShowDrafts => (self.drafts_calls, self.refusal) = (self.drafts_calls + 1, None),
            Msg::Files(picked) => ctx.link().send_future(drafts::read(picked)),
            Msg::Images(files) => self.add_images(ctx, files),
            Msg::Open(Ok(stored)) if self.may_leave(ctx) => self.open(ctx, stored),
            Msg::RemoveTranslation | Msg::Close | Msg::Open(Ok(_)) => return false,
            Msg::Open(Err(why)) => {
                (self.drafts_calls, self.refusal) = (self.drafts_calls + 1, Some(why))
            }
        }
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let dropped = &ctx.props().dropped;
        if !Rc::ptr_eq(dropped, &old.dropped) {
            (ctx.link()).send_message(Msg::Files(Picked::Files(dropped.to_vec())));
        }
        self.preview_moved(ctx);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        self.page(ctx)
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let Some(area) = self.area() else {
            return;
        };
        if let Some((_, edit)) = self.edits.pop_if(|(it, _)| *it == self.in_translation) {
            field::apply(&area, &edit);
            return ctx.link().send_message(Msg::Edited);
        }
        match self.pending.take() {
            Some(AfterRender::Place { takes_focus }) => {
                let end = end_of_line(self.text(), self.line);
                field::select(&area, end..end);
                if takes_focus {
                    field::focus(&area);
                }
                field::reveal_cursor(&area);
            }
            Some(AfterRender::Reveal) => drop(field::reveal_cursor(&area)),
            None => {}
        }
    }
}

impl Editor {
    fn area(&self) -> Option<HtmlTextAreaElement> {
        self.areas[usize::from(self.in_translation)].cast()
    }

    fn text(&self) -> &str {
        let translation = self.files.translation.as_ref();
        translation
            .filter(|_| self.in_translation)
            .unwrap_or(&self.files.lesson)
    }

    /// The files with their images.
    fn whole(&self) -> LessonFiles {
        self.images.carried_by(&self.files)
    }

    /// Whether the text has been parsed and its script has run.
    fn is_settled(&self) -> bool {
        self.is_read && !self.draft.is_working()
    }

    /// Whether the preview reflects everything that was typed.
    fn is_up_to_date(&self, ctx: &Context<Self>) -> bool {
        self.is_settled() && ctx.props().lab.ask(|lab| self.is_shown(lab))
    }

    /// Whether the draft may be closed. Asks for confirmation if unsaved text would be lost.
    fn may_leave(&self, ctx: &Context<Self>) -> bool {
        let is_safe = self.is_saved || self.whole() == self.stored.files;
        is_safe || confirms(Word::ReallyLeave.get(ctx.props().lang))
    }

    fn after(&mut self, ctx: &Context<Self>, wait_ms: u32, msg: Msg) {
        let link = ctx.link().clone();
        self.timer = Some(Timeout::new(wait_ms, move || link.send_message(msg)));
    }

    fn open(&mut self, ctx: &Context<Self>, stored: Stored) {
        (self.files, self.images) = LessonImages::split(&stored.files);
        self.stored = stored;
        self.is_saved = self.stored.save(&self.whole());
        (self.opened, self.image_refusal) = (self.opened + 1, None);
        self.areas = Default::default();
        self.draft = Draft::default();
        self.draft
            .read_with(self.files.clone(), self.images.clone());
        // Start in the file whose language the author has been reading.
        self.in_translation =
            self.files.translation.is_some() && self.draft.lang() != ctx.props().lang;
        (self.is_read, self.line, self.shows_preview) = (true, 1, false);
        self.pending = Some(AfterRender::Place { takes_focus: true });
        self.work(ctx, true);
        self.original = self.find_original();
    }

    fn take_text(&mut self, ctx: &Context<Self>) {
        let [lesson, translation] = self
            .areas
            .each_ref()
            .map(|it| it.cast::<HtmlTextAreaElement>());
        if let Some(area) = lesson {
            self.files.lesson = area.value();
        }
        if let Some((area, text)) = translation.zip(self.files.translation.as_mut()) {
            *text = area.value();
        }
        self.is_saved = self.stored.save(&self.whole());
        self.is_read = false;
        self.line = self.cursor_line().unwrap_or(self.line);
        self.after(ctx, READ_AFTER_MS, Msg::Work);
    }

    /// Parses the text and runs its script, for one time slice or to the end.
    fn work(&mut self, ctx: &Context<Self>, at_once: bool) {
        if !std::mem::replace(&mut self.is_read, true) {
            self.draft
                .read_with(self.files.clone(), self.images.clone());
            if let Some(original) = &mut self.original {
                original.compare(&self.files);
            }
        }
        let until_ms = now_ms() + SLICE_MS;
        while self.draft.work() {
            if !at_once && now_ms() > until_ms {
                return self.after(ctx, 0, Msg::Work);
            }
        }
        self.take_problems();
        self.timer = None;
        if self.draft.needs_check() {
            self.after(ctx, CHECK_AFTER_MS, Msg::Check);
        }
        self.follow_cursor(ctx, at_once);
    }

    fn take_problems(&mut self) {
        let before = std::mem::replace(&mut self.problems, self.draft.problems().into());
        // A longer problem list shrinks the text area, and may now cover the line that is being written.
        if self.problems.len() > before.len() && self.cursor_line().is_some() {
            self.pending.get_or_insert(AfterRender::Reveal);
        }
    }

    fn cursor_line(&self) -> Option<u32> {
        let area = self.area().filter(field::has_focus)?;
        Some(line_at_offset(self.text(), field::cursor(&area)))
    }

    fn cursor_moved(&mut self, ctx: &Context<Self>) -> bool {
        let is_new = |line: &u32| *line != self.line || self.moment.is_none();
        let Some(line) = self.cursor_line().filter(is_new) else {
            return false;
        };
        self.line = line;
        self.follow_cursor(ctx, false);
        true
    }

    fn go_to(&mut self, ctx: &Context<Self>, line: u32, in_translation: bool) {
        (self.line, self.in_translation, self.shows_preview) = (line, in_translation, false);
        self.pending = Some(AfterRender::Place { takes_focus: true });
        self.follow_cursor(ctx, false);
    }

    /// Whether the simulator currently holds the run of this draft.
    fn is_shown(&self, lab: &Lab) -> bool {
        lab.lesson() == self.draft.playable() && lab.working().is_none()
    }

    fn follow_cursor(&mut self, ctx: &Context<Self>, at_once: bool) {
        if !self.is_settled() {
            return;
        }
        let own = self.draft.lang();
        let lang = self.files.translation.as_ref().map(|_| {
            if self.in_translation {
                own.other()
            } else {
                own
            }
        });
        let moment = self.draft.moment_at(self.line, self.in_translation);
        let (is_shown, edition) = ctx
            .props()
            .lab
            .ask(|lab| (self.is_shown(lab), lab.edition()));
        let block = self.draft.block_at(self.line, self.in_translation);
        let is_there =
            is_shown && block == self.block && (&moment, lang) == (&self.moment, self.preview_lang);
        self.block = block;
        (self.moment, self.preview_lang, self.asked_at) = (moment, lang, edition);
        self.find_facts();
        let wanted = self.draft.playable().cloned().zip(self.moment.clone());
        if let Some((lesson, moment)) = wanted.filter(|_| !is_there) {
            ctx.props().ask.emit(EditorRequest::Preview {
                lesson,
                moment,
                block,
                lang,
                at_once: at_once && !self.draft.is_cut_short(),
            });
        }
    }

    fn preview_moved(&mut self, ctx: &Context<Self>) {
        let lab = &ctx.props().lab;
        if !self.is_settled() || lab.ask(|lab| lab.working().is_some()) {
            return;
        }
        if !lab.ask(|lab| self.is_shown(lab)) {
            // The preview no longer shows the draft. The author has opened another run there, by undo or with the button at
            // the lesson's end, so show the draft again.
            if lab.ask(Lab::edition) != self.asked_at {
                self.follow_cursor(ctx, true);
            }
            return;
        }
        let moment = lab.ask(Lab::previewed);
        let was_in_task = self.shows_task();
        if was_in_task && moment.is_none() {
            return;
        }
        if was_in_task || moment != self.moment {
            (self.moment, self.block) = (moment, None);
            self.facts = SuggestedFacts::default();
            let line = self
                .moment
                .as_ref()
                .and_then(|it| self.draft.line_of(it, self.in_translation));
            // Never move the cursor while the text area has the focus.
            if let Some(line) = line.filter(|_| self.cursor_line().is_none()) {
                self.line = line;
                self.pending = Some(AfterRender::Place { takes_focus: false });
            }
        }
        if self.facts.all.is_empty() && !lab.ask(Lab::is_playing) {
            self.find_facts();
        }
    }

    /// The line of the lesson file for which `expect` conditions are suggested and inserted. It is the cursor's line. While
    /// the translation is being edited it is 1, because a translation has no such conditions.
    const fn line_in_lesson(&self) -> u32 {
        if self.in_translation { 1 } else { self.line }
    }

    fn shows_task(&self) -> bool {
        self.block == Some(PreviewBlock::Task)
    }

    fn find_facts(&mut self) {
        let facts = self
            .moment
            .as_ref()
            .map(|it| self.draft.facts(it, self.line_in_lesson()));
        self.facts = facts.unwrap_or_default();
    }

    fn insert(&mut self, ctx: &Context<Self>, what: Insert) {
        if !self.is_settled() {
            self.work(ctx, true);
        }
        let Some(moment) = &self.moment else {
            return;
        };
        let (draft, line) = (&self.draft, self.line_in_lesson());
        let (own, translated) = match what {
            Insert::Chapter => (
                draft.insert_chapter(moment),
                draft.insert_in_translation(moment, false),
            ),
            Insert::Question => (
                draft.insert_question(moment),
                draft.insert_in_translation(moment, true),
            ),
            Insert::Task => draft
                .insert_task(moment)
                .map_or((None, None), |(own, translated)| (Some(own), translated)),
            Insert::Fact(at) => (
                self.facts
                    .all
                    .get(at)
                    .and_then(|it| draft.insert_fact(moment, line, it)),
                None,
            ),
        };
        self.edits = [own.map(|it| (false, it)), translated.map(|it| (true, it))]
            .into_iter()
            .flatten()
            .collect();
        // Edit the file that the author is in last, so that it is still the visible one afterwards. `edits` is a stack, so
        // its first entry is applied last.
        if self.in_translation {
            self.edits.reverse();
        }
        if let Some((in_translation, _)) = self.edits.last() {
            (self.in_translation, self.shows_preview) = (*in_translation, false);
        }
    }

    /// Supplies each image where the text already names its file, and shows the others below the cursor.
    fn add_images(&mut self, ctx: &Context<Self>, files: Vec<(String, Result<Vec<u8>, Text>)>) {
        let (mut new, mut texts) = (Vec::new(), self.files.clone());
        self.image_refusal = None;
        let dropped: Vec<String> = files.iter().map(|(path, _)| path.clone()).collect();
        for (path, bytes) in files {
            let namesakes = dropped
                .iter()
                .filter(|other| is_same_file_name(other, &path));
            let name = match path.rsplit_once('/') {
                Some((_, name)) if namesakes.count() == 1 => name,
                _ => &path,
            };
            let shown = self.images.addresses_of_file(&self.files, name);
            let is_meant =
                |place: &str| confirms(&words::use_image_for(ctx.props().lang, name, place));
            let Some(named) = addresses_for(&path, &dropped, shown, is_meant) else {
                self.image_refusal = Some(text!(
                    "{name} was not added. To add it as a new image, rename the file.",
                    "未添加 {name}。如果它是一张新图片，请先给文件改名。"; name
                ));
                continue;
            };
            let address = named.is_empty().then(|| image_address(name));
            let mut addresses = named.iter().chain(&address);
            match bytes
                .and_then(|bytes| addresses.try_for_each(|it| self.images.add(it, &bytes, &texts)))
            {
                Ok(()) => {
                    // The limit counts the images that the text shows, so it has to see the new ones.
                    texts
                        .lesson
                        .extend(address.iter().map(|it| format!("\n\n![]({it})")));
                    new.extend(address);
                }
                Err(why) => {
                    self.image_refusal = Some(
                        text!("{name} was not added. {why}", "未能添加 {name}。{why}"; name, why),
                    )
                }
            }
        }
        (self.is_saved, self.is_read) = (self.stored.save(&self.whole()), false);
        self.work(ctx, true);
        if !new.is_empty() {
            let edit = self
                .draft
                .insert_images(&new, self.line, self.in_translation);
            self.edits.push((self.in_translation, edit));
            self.shows_preview = false;
        }
    }

    fn download(&self, lang: Lang) {
        let files = self.whole();
        let [lesson, translation] = self.draft.file_names();
        download::offer_text(&lesson, &files.lesson, lang);
        if let Some(text) = &files.translation {
            download::offer_text(&translation, text, lang);
        }
    }
}

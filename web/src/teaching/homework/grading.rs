//! The teacher's grading dialog: reads dropped hand-ins (the files that students submit), finds their lesson, and
//! grades them in time slices.

use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;

use web_sys::{File, HtmlDialogElement, HtmlInputElement};
use yew::platform::time::sleep;
use yew::prelude::*;
use zablab_lab::homework::platform::{Submission, is_submission};
use zablab_lab::homework::{GradeRow, Gradebook, HandIn, Homework};
use zablab_lab::lesson::Lesson;
use zablab_view::{Lang, Text};

use super::table::Table;
use super::words::{self, Word};
use super::{HomeworkRequest, adopt_style};
use crate::browser::download::{self, file_name};
use crate::browser::scheduler::now_ms;
use crate::sources::hand_ins::{is_hidden, is_lesson, submissions_in};
use crate::sources::lesson_source::{self, bundled};
use crate::sources::upload::Picked;
use crate::teaching::editor::storage;
use crate::views::panels::pressing;
use crate::widgets::icon::Icon;
use crate::widgets::sheet::Sheet;

/// Grading yields to the browser after this many milliseconds.
const SLICE_MS: f64 = 150.0;

type HandInFiles = Vec<(String, File)>;

/// A button that opens the file picker through a hidden input.
pub(crate) fn file_button(
    label: Html,
    field: &NodeRef,
    take: &Callback<Picked>,
    lang: Lang,
) -> Html {
    let onchange = callback!([take], move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let picked = Picked::listed(field.files().as_ref());
        field.set_value("");
        take.emit(picked);
    });
    html! {
        <>
            <input
                ref={field}
                class="hide"
                type="file"
                multiple=true
                {onchange}
                aria-label={Word::HandIns.get(lang)}
                tabindex="-1"
                data-kind="field"
                data-id="hand-ins"
            />
            <button
                type="button"
                class="btn"
                onclick={pressing(field)}
                data-kind="grades"
                data-id="add"
            >
                { label }
            </button>
        </>
    }
}

#[derive(Properties)]
pub(crate) struct Props {
    /// The most recently dropped files. Files from earlier drops stay in the table of grades.
    pub(crate) files: Rc<HandInFiles>,
    /// The current homework, if the page was opened from a homework link.
    pub(crate) assigned: Option<Rc<Homework>>,
    /// The lesson that is open.
    pub(crate) lesson: Option<Arc<Lesson>>,
    pub(crate) lang: Lang,
    pub(crate) take: Callback<Picked>,
    pub(crate) ask: Callback<HomeworkRequest>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.files, &other.files) && self.lang == other.lang
    }
}

pub(crate) enum GradingMsg {
    Read {
        submissions: Vec<Submission>,
        /// Why a zip was refused.
        refusal: Option<Text>,
        /// The homework made from a lesson file, if one was among the files.
        brought: Option<Result<Homework, Text>>,
    },
    /// The search for the homework that the submitted files belong to has ended.
    Found(Result<Homework, Text>),
    GradeMore,
    ToggleIndividual,
    SaveCsv,
}

#[derive(Default)]
pub(crate) struct Grading {
    /// The path and content of every file dropped so far. They are kept so that they can be graded again when the teacher
    /// adds a lesson file.
    files: Vec<Submission>,
    graded: usize,
    book: Option<Gradebook>,
    rows: Rc<Vec<GradeRow>>,
    /// Whether the teacher has said that no groups handed in.
    is_individual: bool,
    /// Why no lesson was found to grade against, or why the lesson file that the teacher added is not used.
    problem: Option<Text>,
    /// Why a zip of the last drop was refused.
    refusal: Option<Text>,
    dialog: NodeRef,
    field: NodeRef,
}

impl Component for Grading {
    type Message = GradingMsg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        adopt_style();
        ctx.link().send_future(read(Rc::clone(&ctx.props().files)));
        Self::default()
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        if !Rc::ptr_eq(&ctx.props().files, &old.files) {
            ctx.link().send_future(read(Rc::clone(&ctx.props().files)));
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, step: GradingMsg) -> bool {
        match step {
            GradingMsg::Read {
                submissions,
                refusal,
                brought,
            } => {
                self.files.extend(submissions);
                (self.problem, self.refusal) = (None, refusal);
                match (brought, self.typical()) {
                    (Some(brought), _) => ctx.link().send_message(GradingMsg::Found(brought)),
                    (None, typical) if self.book.is_none() && !self.files.is_empty() => {
                        let Props {
                            assigned, lesson, ..
                        } = ctx.props();
                        let found = find(typical, assigned.clone(), lesson.clone());
                        ctx.link()
                            .send_future(async { GradingMsg::Found(found.await) });
                    }
                    (None, _) => {}
                }
            }
            GradingMsg::Found(Ok(homework)) => {
                (self.book, self.graded, self.problem) = (Some(Gradebook::new(homework)), 0, None);
            }
            GradingMsg::Found(Err(why)) => self.problem = Some(why),
            GradingMsg::GradeMore => {}
            GradingMsg::ToggleIndividual => self.is_individual = !self.is_individual,
            GradingMsg::SaveCsv => {
                let lang = ctx.props().lang;
                if let Some(book) = &self.book {
                    let name = file_name(book.homework().lesson().title().get(lang)) + ".csv";
                    download::offer_text(&name, &book.csv(lang), lang);
                }
                return false;
            }
        }
        self.grade_some(ctx);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props {
            lang, take, ask, ..
        } = ctx.props();
        let (lang, homework) = (*lang, self.book.as_ref().map(Gradebook::homework));
        let left = self.files.len() - self.graded;
        let is_done = homework.is_some() && left == 0;
        let title = homework.map_or(Word::HandIns.get(lang), |it| it.lesson().title().get(lang));
        let head = html! {
            <>
                if homework.is_some() {
                    <span class="homework-pill">{ Word::HandIns.get(lang) }</span>
                }
                <div
                    class="grades-tools"
                >
                    { file_button(html! {<>{ Icon::Plus.html() }{ Word::AddFiles.get(lang) }</>}, &self.field, take, lang) }
                    <button
                        type="button"
                        class="btn primary"
                        disabled={!is_done}
                        onclick={ctx.link().callback(|_| GradingMsg::SaveCsv)}
                        data-kind="grades"
                        data-id="csv"
                    >
                        { Word::SaveCsv.get(lang) }
                    </button>
                </div>
            </>
        };
        let status = match self.refusal.as_ref().or(self.problem.as_ref()) {
            Some(why) => why.get(lang).to_owned(),
            None if is_done => String::new(),
            None => words::files_left(lang, left.max(1)),
        };
        html! {
            <Sheet
                node={self.dialog.clone()}
                id="grades"
                title={title.to_owned()}
                {head}
                on_close={ask.reform(|_| HomeworkRequest::EndGrading)}
            >
                <p class="grades-status" role="status" data-kind="grades" data-id="status">
                    { status }
                </p>
                if is_done && self.rows.iter().any(|it| it.may_be_from_group()) {
                    <label class="grades-individual">
                        <input
                            type="checkbox"
                            checked={self.is_individual}
                            onchange={ctx.link().callback(|_| GradingMsg::ToggleIndividual)}
                            data-kind="grades"
                            data-id="individual"
                        />
                        { Word::Individual.get(lang) }
                    </label>
                }
                if let Some(homework) = homework {
                    <Table rows={Rc::clone(&self.rows)} homework={homework.clone()} />
                }
            </Sheet>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, first: bool) {
        if let Some(dialog) = self.dialog.cast::<HtmlDialogElement>().filter(|_| first) {
            // This fails only for a dialog that is already open or not in the document, and this one is neither.
            let _ = dialog.show_modal();
        }
    }
}

impl Grading {
    fn grade_some(&mut self, ctx: &Context<Self>) {
        let Some(book) = &mut self.book else {
            return;
        };
        book.set_individual(self.is_individual);
        let until_ms = now_ms() + SLICE_MS;
        for (path, bytes) in &self.files[self.graded..] {
            book.add(path, bytes.as_deref().map_err(Text::clone));
            self.graded += 1;
            if now_ms() > until_ms {
                ctx.link().send_future(async {
                    sleep(Duration::ZERO).await;
                    GradingMsg::GradeMore
                });
                break;
            }
        }
        // Update the table only for the first results and at the end. Drawing a long table after every time slice would take
        // as long as the grading itself.
        if self.rows.is_empty() || self.graded == self.files.len() {
            self.rows = Rc::new(book.rows());
        }
    }

    /// Finds the lesson title that most of the submitted files name, and returns one submission with that title.
    fn typical(&self) -> Option<HandIn> {
        let mut by_title = BTreeMap::<String, (usize, HandIn)>::new();
        for hand_in in self
            .files
            .iter()
            .filter_map(|(_, it)| HandIn::read(it.as_ref().ok()?).ok())
        {
            by_title
                .entry(hand_in.title().to_owned())
                .or_insert((0, hand_in))
                .0 += 1;
        }
        by_title.into_values().max_by_key(|it| it.0).map(|it| it.1)
    }
}

async fn read(files: Rc<HandInFiles>) -> GradingMsg {
    let shown = files.iter().filter(|(path, _)| !is_hidden(path)).cloned();
    let (mut lesson, mut others): (HandInFiles, HandInFiles) =
        shown.partition(|(path, _)| is_lesson(path));
    if !lesson.is_empty() {
        lesson.extend(others.extract_if(.., |(path, _)| {
            lesson_source::is_image(path) && !is_submission(path)
        }));
    }
    let (mut submissions, mut refusal) = (Vec::new(), None);
    for (path, file) in others {
        match submissions_in(path.clone(), &file).await {
            Ok(read) => submissions.extend(read),
            // A zip in a folder comes from one student, and gets a row like any other file that cannot be graded.
            Err(why) if path.contains('/') => submissions.push((path, Err(why))),
            Err(why) => refusal = Some(text!("{path}: {why}", "{path}：{why}"; path, why)),
        }
    }
    let brought = match lesson.is_empty() {
        true => None,
        false => {
            let found = lesson_source::from_files(lesson).await;
            Some(
                found
                    .map_err(|it| it.first_error())
                    .and_then(|it| Homework::of(&it.lesson)),
            )
        }
    };
    GradingMsg::Read {
        submissions,
        refusal,
        brought,
    }
}

/// Finds the homework that the submitted files belong to; `typical` is one of them. It tries the
/// open homework link or, without one, the open lesson, then the editor's drafts, and then the
/// bundled lesson with the title that `typical` names.
async fn find(
    typical: Option<HandIn>,
    assigned: Option<Rc<Homework>>,
    lesson: Option<Arc<Lesson>>,
) -> Result<Homework, Text> {
    let is_meant = |it: &Homework| {
        typical
            .as_ref()
            .is_none_or(|typical| it.is_meant_by(typical))
    };
    let open = match assigned {
        Some(assigned) => Some((*assigned).clone()),
        None => lesson.and_then(|it| Homework::of(&it).ok()),
    };
    if let Some(open) = open.filter(is_meant) {
        return Ok(open);
    }
    let drafts = storage::all().into_iter();
    let mut drafts = drafts.filter_map(|it| Lesson::read(it.files).ok());
    if let Some(typical) = &typical
        && let Some(draft) = drafts.find(|it| typical.is_for(it))
    {
        return Homework::of(&draft);
    }
    let title = typical.as_ref().map_or("?", HandIn::title);
    let cards = bundled::library().cards();
    if let Some(card) = cards.iter().find(|it| it.title.en == title)
        && bundled::load(&card.id).await
        && let Some(lesson) = bundled::library().lesson(&card.id)
    {
        return Homework::of(&lesson);
    }
    Err(Text::new(
        words::which_lesson(Lang::En, title),
        words::which_lesson(Lang::Zh, title),
    ))
}

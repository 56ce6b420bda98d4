//! The form in which a teacher makes a paper exam of practice questions, and prints it.

mod link;
mod pages;
mod words;

use gloo_timers::callback::Timeout;
use web_sys::HtmlInputElement;
use yew::prelude::*;
use zablab_lab::exam::{Exam, ExamPlan, ExamRegister, MarkedExam, PrintMark};
use zablab_lab::navigation::Address;
use zablab_lab::practice::{LEVELS, PracticeKind};
use zablab_view::Lang;

use self::link::Settings;
use self::pages::Printed;
use crate::browser::scheduler::now_ms;
use crate::browser::{progress, styles};
use crate::sources::link::copy;
use crate::teaching::practice::new_seed;
use crate::views::figure::print_pages;
use crate::widgets::context::{set_to, use_page_context};
use crate::widgets::picker::Picker;
use crate::widgets::sheet::{Sheet, use_sheet};

pub(crate) use self::words::Word;

const SLICE_MS: f64 = 30.0;

#[derive(PartialEq, Properties)]
pub(crate) struct ButtonProps {
    pub(crate) class: &'static str,
    #[prop_or("exam")]
    pub(crate) kind: &'static str,
    pub(crate) id: &'static str,
    #[prop_or_default]
    pub(crate) children: Html,
}

/// A button that opens the form in a dialog of its own.
#[component]
pub(crate) fn ExamButton(props: &ButtonProps) -> Html {
    let (lang, calls) = (use_page_context().lang, use_state(|| 0_u32));
    let node = use_sheet(*calls);
    html! {
        <>
            <button
                type="button"
                class={props.class}
                onclick={set_to(&calls, *calls + 1)}
                aria-haspopup="dialog"
                data-kind={props.kind}
                data-id={props.id}
            >
                { props.children.clone() }
            </button>
            if *calls > 0 {
                { dialog(node, lang, *calls, None) }
            }
        </>
    }
}

/// Lets scripts open the form by its released attributes in a view that has no menu.
pub(crate) fn button_for_scripts() -> Html {
    html! {
        <span hidden=true>
            <ExamButton class="" kind="share" id="exam" />
        </span>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct LinkedProps {
    pub(crate) query: Address,
}

/// Opens the form if the page was loaded from the link to an exam.
#[component]
pub(crate) fn LinkedExam(props: &LinkedProps) -> Html {
    let lang = use_page_context().lang;
    let linked = use_memo((), |()| Settings::named_by(&props.query, lang));
    let node = use_sheet(u32::from(linked.is_some()));
    html! {
        if linked.is_some() {
            { dialog(node, lang, 1, (*linked).clone()) }
        }
    }
}

fn dialog(node: NodeRef, lang: Lang, openings: u32, linked: Option<Settings>) -> Html {
    let sheet = html! {
        <Sheet {node} id="exam" title={Word::PaperExam.get(lang)}>
            <ExamForm {lang} {openings} {linked} />
        </Sheet>
    };
    create_portal(sheet, gloo_utils::body().into())
}

#[derive(PartialEq, Properties)]
struct Props {
    lang: Lang,
    openings: u32,
    linked: Option<Settings>,
}

/// A message names only what changes. While questions are generated, the form may be rendered
/// late, so a whole plan from the last render could undo the change before.
enum ExamMsg {
    Kind(PracticeKind, bool),
    Number(fn(&mut ExamPlan, u32), u32),
    NewNumber,
    /// Goes back to the exam at this position of `issued`.
    Earlier(Option<usize>),
    Title(String),
    Lang(Option<Lang>),
    TypedNumber(String),
    BadNumber,
    Copy,
    /// The link, and whether the clipboard took it.
    Copied(String, bool),
    Work,
    Print(Printed),
}

struct ExamForm {
    exam: Exam,
    mark: PrintMark,
    register: ExamRegister,
    issued: Vec<MarkedExam>,
    /// Whether the storage took the last change.
    is_kept: bool,
    title: String,
    /// The language of the printed pages, if the teacher has chosen one.
    lang: Option<Lang>,
    /// The number while it is being typed, which each generated question would otherwise erase.
    typed_number: Option<String>,
    problems: Vec<String>,
    /// The link that was copied last, and what the button then says.
    copied: Option<(String, Word)>,
    link_field: NodeRef,
    /// What the teacher asked to print before all questions were generated.
    wanted: Option<Printed>,
    timer: Option<Timeout>,
}

impl Component for ExamForm {
    type Message = ExamMsg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        styles::load_once(
            "exam",
            include_str!("../../../../static/styles/features/exam.css"),
        );
        styles::load_once("exam-pages", &pages::numbering());
        ctx.link().send_message(ExamMsg::Work);
        let (register, linked) = (ExamRegister::new(progress::storage()), &ctx.props().linked);
        let (mut problems, kept) = match linked {
            Some(linked) => (linked.problems.clone(), None),
            None => (Vec::new(), register.current()),
        };
        if !problems.is_empty() {
            problems.push(Word::OtherExam.get(ctx.props().lang).to_owned());
        }
        let shown = kept.unwrap_or_else(|| {
            let asked = linked.clone().unwrap_or_else(Settings::usual);
            MarkedExam {
                mark: register.mark_for(&asked.plan, asked.mark, new_seed),
                plan: asked.plan,
                title: asked.title,
                lang: None,
            }
        });
        Self {
            // A broken link must not take the place of the exam that the teacher is working on.
            is_kept: !problems.is_empty() || register.set_current(&shown),
            exam: Exam::new(shown.plan),
            mark: shown.mark,
            issued: register.issued(),
            register,
            title: shown.title,
            lang: shown.lang,
            typed_number: None,
            problems,
            copied: None,
            link_field: NodeRef::default(),
            wanted: None,
            timer: None,
        }
    }

    /// Each button has a form of its own, so another one may have changed the exam meanwhile.
    fn changed(&mut self, ctx: &Context<Self>, before: &Props) -> bool {
        if ctx.props().openings != before.openings
            && self.is_kept
            && let Some(current) = self.register.current()
        {
            self.issued = self.register.issued();
            self.show(current);
            ctx.link().send_message(ExamMsg::Work);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: ExamMsg) -> bool {
        let before = self.shown();
        match msg {
            ExamMsg::Kind(kind, is_on) => self.change(|plan| {
                let is_chosen = |it: &PracticeKind| match *it == kind {
                    true => is_on,
                    false => plan.kinds.contains(it),
                };
                plan.kinds = PracticeKind::ALL.into_iter().filter(is_chosen).collect();
            }),
            ExamMsg::Number(set, number) => self.change(|plan| set(plan, number)),
            ExamMsg::NewNumber => self.change(|plan| plan.seed = new_seed()),
            ExamMsg::Earlier(at) => {
                if let Some(earlier) = at.and_then(|at| self.issued.get(at)) {
                    self.show(earlier.clone());
                }
            }
            ExamMsg::Lang(lang) => self.lang = lang,
            ExamMsg::TypedNumber(typed) => self.typed_number = Some(typed),
            ExamMsg::BadNumber => {
                self.typed_number = None;
                let lang = ctx.props().lang;
                self.problems = vec![words::bad_number(lang, &words::range(lang, 0, u32::MAX))];
            }
            ExamMsg::Copy => {
                // The same press may have confirmed a new number that is not rendered yet.
                let address = link::address(&self.as_printed(ctx));
                self.issue(ctx);
                ctx.link().send_future(async move {
                    let is_copied = copy(&address).await.is_ok();
                    ExamMsg::Copied(address, is_copied)
                });
            }
            ExamMsg::Copied(address, true) => self.copied = Some((address, Word::Copied)),
            ExamMsg::Copied(address, false) => {
                if let Some(field) = self.link_field.cast::<HtmlInputElement>() {
                    field.select();
                }
                self.copied = Some((address, Word::Selected));
            }
            ExamMsg::Title(title) => self.title = title,
            ExamMsg::Print(printed) => self.wanted = Some(printed),
            ExamMsg::Work => {
                let until_ms = now_ms() + SLICE_MS;
                while self.exam.work() && now_ms() < until_ms {}
                if let Some(printed) = self
                    .wanted
                    .take_if(|_| self.exam.generated() == self.exam.plan().total())
                {
                    self.issue(ctx);
                    let lang = self.text_lang(ctx);
                    let pages = pages::pages(lang, &self.title, self.mark, &self.exam, printed);
                    // The browser lays out the pages during the call, and Yew cannot render them while it runs this component.
                    self.timer = Some(Timeout::new(0, move || print_pages(pages)));
                    return true;
                }
            }
        }
        if self.shown() != before {
            self.is_kept = self.register.set_current(&self.shown());
        }
        if self.wanted.is_some() || self.left() > 0 {
            let link = ctx.link().clone();
            self.timer = Some(Timeout::new(0, move || link.send_message(ExamMsg::Work)));
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (lang, plan) = (ctx.props().lang, self.exam.plan());
        let print = |id: &'static str, class: &'static str, word: Word, printed: Printed| {
            html! {
                <button
                    type="button"
                    {class}
                    disabled={plan.kinds.is_empty()}
                    onclick={ctx.link().callback(move |_| ExamMsg::Print(printed))}
                    data-kind="exam"
                    data-id={id}
                >
                    { word.get(lang) }
                </button>
            }
        };
        let (state, status) = match self.left() {
            _ if plan.kinds.is_empty() => ("empty", Word::ChooseKind.get(lang).to_owned()),
            0 if self.exam.repeats() > 0 => ("ready", words::repeats(lang, self.exam.repeats())),
            0 if self.exam.shared() > 0 => ("ready", words::shared(lang, self.exam.shared())),
            0 => ("ready", Word::KeyIsLast.get(lang).to_owned()),
            _ => ("working", Word::Working.get(lang).to_owned()),
        };
        html! {
            <div class="exam-form" data-kind="exam" data-id="form" data-state={state}>
                if self.problems.is_empty() && self.is_kept {
                    <p>{ Word::About.get(lang) }</p>
                } else if self.problems.is_empty() {
                    <p role="alert" data-kind="exam" data-id="not-kept">
                        { Word::NotKept.get(lang) }
                    </p>
                } else {
                    <p role="alert" data-kind="exam" data-id="problem">
                        { self.problems.join(lang.pick(" ", "")) }
                    </p>
                }
                <fieldset>
                    <legend>{ Word::Kinds.get(lang) }</legend>
                    { for PracticeKind::ALL.map(|it| self.kind(ctx, it)) }
                </fieldset>
                { self.fields(ctx) }
                { self.marks(ctx) }
                { self.link(ctx) }
                <div class="exam-print">
                    { print("print", "btn primary", Word::PrintAll, Printed::All) }
                    { print("sheets", "btn", Word::OnlySheets, Printed::Sheets) }
                    { print("key", "btn", Word::OnlyKey, Printed::Key) }
                </div>
                <p role="status">{ status }</p>
            </div>
        }
    }
}

impl ExamForm {
    fn left(&self) -> usize {
        self.exam.plan().total() - self.exam.generated()
    }

    fn text_lang(&self, ctx: &Context<Self>) -> Lang {
        self.lang.unwrap_or(ctx.props().lang)
    }

    fn shown(&self) -> MarkedExam {
        MarkedExam {
            mark: self.mark,
            plan: self.exam.plan().clone(),
            title: self.title.clone(),
            lang: self.lang,
        }
    }

    fn as_printed(&self, ctx: &Context<Self>) -> MarkedExam {
        MarkedExam {
            lang: Some(self.text_lang(ctx)),
            ..self.shown()
        }
    }

    fn show(&mut self, exam: MarkedExam) {
        if exam.plan != *self.exam.plan() {
            (self.exam, self.wanted) = (Exam::new(exam.plan), None);
        }
        (self.mark, self.title, self.lang) = (exam.mark, exam.title, exam.lang);
        self.typed_number = None;
        self.problems.clear();
    }

    fn change(&mut self, edit: impl FnOnce(&mut ExamPlan)) {
        let mut plan = self.exam.plan().clone();
        edit(&mut plan);
        let same = (plan == *self.exam.plan()).then_some(self.mark);
        let mark = self.register.mark_for(&plan, same, new_seed);
        self.show(MarkedExam {
            mark,
            plan,
            ..self.shown()
        });
    }

    fn issue(&mut self, ctx: &Context<Self>) {
        self.is_kept =
            self.register.issue(&self.as_printed(ctx)) && self.register.set_current(&self.shown());
        self.issued = self.register.issued();
    }

    /// The list that leads from a print mark back to its exam.
    fn marks(&self, ctx: &Context<Self>) -> Html {
        let lang = ctx.props().lang;
        let entry = |(at, exam): (usize, &MarkedExam)| {
            let title = Some(exam.title.trim()).filter(|it| !it.is_empty());
            let title = title.unwrap_or(Word::Exam.get(exam.lang.unwrap_or(lang)));
            (at.to_string(), format!("{} · {title}", exam.mark))
        };
        let position = self.issued.iter().position(|it| it.mark == self.mark);
        let fresh = position.is_none().then(|| {
            let label = format!("{} · {}", self.mark, Word::NotPrinted.get(lang));
            (String::new(), label)
        });
        let earlier = self.issued.iter().enumerate().map(entry);
        let options: Vec<_> = fresh.into_iter().chain(earlier).collect();
        html! {
            <div class="exam-fields exam-link">
                <label>
                    { Word::Mark.get(lang) }
                    <Picker
                        label={Word::Mark.get(lang)}
                        class=""
                        kind="exam-mark"
                        {options}
                        value={position.map(|at| at.to_string()).unwrap_or_default()}
                        on_pick={ctx.link().callback(|at: String| ExamMsg::Earlier(at.parse().ok()))}
                    />
                </label>
                <button
                    type="button"
                    class="btn"
                    onclick={ctx.link().callback(|_| ExamMsg::NewNumber)}
                    data-kind="exam"
                    data-id="new"
                >
                    { Word::NewExam.get(lang) }
                </button>
            </div>
        }
    }

    fn link(&self, ctx: &Context<Self>) -> Html {
        let (lang, plan) = (ctx.props().lang, self.exam.plan());
        let address = if plan.kinds.is_empty() {
            String::new()
        } else {
            link::address(&self.as_printed(ctx))
        };
        let copied = self.copied.as_ref().filter(|(last, _)| *last == address);
        let (disabled, value) = (address.is_empty(), address.clone());
        let onclick = ctx.link().callback(|_: MouseEvent| ExamMsg::Copy);
        html! {
            <div class="exam-fields exam-link">
                <label>
                    { Word::Link.get(lang) }
                    <input
                        ref={&self.link_field}
                        type="text"
                        readonly=true
                        {value}
                        data-kind="exam"
                        data-id="link"
                    />
                </label>
                <button
                    type="button"
                    class="btn"
                    {disabled}
                    {onclick}
                    aria-live="polite"
                    data-kind="exam"
                    data-id="copy"
                >
                    { copied.map_or(Word::Copy, |(_, word)| *word).get(lang) }
                </button>
            </div>
        }
    }

    fn kind(&self, ctx: &Context<Self>, kind: PracticeKind) -> Html {
        let onchange = ctx.link().callback(move |event: Event| {
            ExamMsg::Kind(
                kind,
                event.target_unchecked_into::<HtmlInputElement>().checked(),
            )
        });
        html! {
            <label>
                <input
                    type="checkbox"
                    checked={self.exam.plan().kinds.contains(&kind)}
                    {onchange}
                    data-kind="exam"
                    data-id={kind.name()}
                />
                { kind.title().get(ctx.props().lang) }
            </label>
        }
    }

    fn fields(&self, ctx: &Context<Self>) -> Html {
        let (lang, plan) = (ctx.props().lang, self.exam.plan());
        let changing = |change: fn(&mut ExamPlan, u32)| {
            ctx.link()
                .callback(move |typed: String| match typed.trim().parse() {
                    Ok(number) => ExamMsg::Number(change, number),
                    Err(_) => ExamMsg::BadNumber,
                })
        };
        let picker = |id: &'static str,
                      word: Word,
                      options: Vec<(String, String)>,
                      value: usize,
                      on_pick: Callback<String>| {
            html! {
                <label>
                    { word.get(lang) }
                    <Picker
                        label={word.get(lang)}
                        class=""
                        kind={id}
                        {options}
                        value={value.to_string()}
                        {on_pick}
                    />
                </label>
            }
        };
        let up_to = |most: usize| {
            (1..=most)
                .map(|it| (it.to_string(), it.to_string()))
                .collect::<Vec<_>>()
        };
        let mut levels = up_to(LEVELS.into());
        levels.insert(0, ("0".to_owned(), Word::Rising.get(lang).to_owned()));
        let languages = [Lang::En, Lang::Zh].map(|lang| {
            (
                lang.tag().to_owned(),
                lang.pick("English", "中文").to_owned(),
            )
        });
        let typed = |event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value();
        let on_seed = changing(|plan, seed| plan.seed = seed)
            .reform(|event: Event| event.target_unchecked_into::<HtmlInputElement>().value());
        html! {
            <div class="exam-fields">
                { picker("exam-questions", Word::Questions, up_to(ExamPlan::QUESTIONS_MAX), plan.questions, changing(|plan, it| plan.questions = it as usize)) }
                { picker("exam-variants", Word::Variants, up_to(ExamPlan::VARIANTS_MAX), plan.variants, changing(|plan, it| plan.variants = it as usize)) }
                { picker("exam-level", Word::Level, levels, plan.level.unwrap_or(0).into(), changing(|plan, it| plan.level = (it > 0).then_some(it as u8))) }
                <label>
                    { Word::Number.get(lang) }
                    <input
                        type="text"
                        inputmode="numeric"
                        maxlength="10"
                        value={self.typed_number.clone().unwrap_or_else(|| plan.seed.to_string())}
                        oninput={ctx.link().callback(move |event| ExamMsg::TypedNumber(typed(event)))}
                        onchange={on_seed}
                        data-kind="exam"
                        data-id="number"
                    />
                </label>
                <label class="exam-title">
                    { Word::Title.get(lang) }
                    <input
                        type="text"
                        maxlength={link::TITLE_MAX.to_string()}
                        value={self.title.clone()}
                        placeholder={Word::Exam.get(self.text_lang(ctx))}
                        oninput={ctx.link().callback(move |event| ExamMsg::Title(typed(event)))}
                        data-kind="exam"
                        data-id="title"
                    />
                </label>
                <label>
                    { Word::Language.get(lang) }
                    <Picker
                        label={Word::Language.get(lang)}
                        class=""
                        kind="exam-language"
                        options={languages.to_vec()}
                        value={self.text_lang(ctx).tag()}
                        on_pick={ctx.link().callback(|tag: String| ExamMsg::Lang(Lang::from_tag(&tag)))}
                    />
                </label>
            </div>
        }
    }
}

//! The header above every view of a run, the list of lessons and the glossary.

use web_sys::{Element, Node};
use yew::prelude::*;
use zablab_lab::Action;
use zablab_lab::course::{BuiltInUnit, Lecture};
use zablab_lab::navigation::Ui;
use zablab_view::rules::Rule;
use zablab_view::{Lang, Text};

use crate::base::lab_handle::LabHandle;
use crate::base::words::Word as PageWord;
use crate::browser::document::{in_book, toggle_full_screen};
use crate::browser::focus::{find_all, focus};
use crate::browser::listen::listen;
use crate::teaching::editor::edit_button;
use crate::teaching::exam::{self, ExamButton};
use crate::teaching::share::dialog::Share;
use crate::views::help::Help;
use crate::views::story::erase::erase_lesson_sheet;
use crate::widgets::context::{PageContext, set_to, use_page_context};
use crate::widgets::destination::{Destination, LinkTo};
use crate::widgets::icon::{Icon, logo};
use crate::widgets::requests::{EditorRequest, Start, StoryRequest};

crate::base::words::words! {
    Lessons: "Lessons", "课程";
    Sandbox: "Sandbox", "沙盒";
    Glossary: "Glossary", "术语表";
    Search: "Search", "搜索";
    Read: "Read", "阅读";
    Play: "Play", "互动";
    Menu: "Menu", "菜单";
    FrontPage: "Front page", "首页";
    Practice: "Practice", "练习";
    Teachers: "For teachers", "教师工具";
    Plans: "Lecture plans", "教案";
    Write: "Write a lesson", "编写课程";
    Lecture: "Lecture mode", "课堂投影";
    StartAgain: "Clear this lesson’s progress…", "清除本课进度……";
    ShowRules: "Show the rule of each step", "显示每一步的规则";
    LeaveFullView: "Leave full view", "退出完整视图";
    Back: "Back", "返回";
    Help: "Help", "帮助";
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// Whether the bar is so narrow that most of its links are in the menu.
    pub(crate) is_compact: bool,
    pub(crate) on_lang: Callback<MouseEvent>,
    pub(crate) on_theme: Callback<MouseEvent>,
    /// `None` above the list and the glossary.
    #[prop_or_default]
    pub(crate) run: Option<ShownRun>,
    /// What a view without a row for its title shows between the links and the tools.
    #[prop_or_default]
    pub(crate) children: Html,
}

#[derive(Clone, PartialEq)]
pub(crate) struct ShownRun {
    pub(crate) title: Text,
    pub(crate) lab: LabHandle<()>,
    /// A run file can be neither edited nor shared.
    pub(crate) is_run_file: bool,
    pub(crate) has_record: bool,
    pub(crate) has_article: bool,
    /// The help opens whenever this count changes to a non-zero value.
    pub(crate) help: u32,
    pub(crate) on_help: Callback<MouseEvent>,
    pub(crate) on_files: Callback<MouseEvent>,
    pub(crate) on_story: Callback<StoryRequest>,
}

#[component]
pub(crate) fn Header(props: &Props) -> Html {
    let context = use_page_context();
    let (lang, run) = (context.lang, props.run.as_ref());
    let erase_requests = use_state(|| 0_u32);
    let is_in = |ui| run.is_some() && context.ui == ui;
    let (is_full, is_minimal) = (is_in(Ui::Full), is_in(Ui::Min));
    let switch = run.filter(|_| !is_minimal).and_then(|run| match is_full {
        true => Some(way_back(lang, run, props.is_compact)),
        false => run.has_article.then(|| view_switch(&context, run)),
    });
    let has_switch = switch.is_some();
    let front_page = in_book("index", lang).filter(|_| !is_minimal);
    // Keys and fingers use the menu's entry, because the bar has no Tab stop or room to spare.
    let logo_link = front_page.clone().filter(|_| !props.is_compact);
    let kind = run.map_or("gallery", |_| "tool");
    let link = |id: &'static str, word: Word, to: Destination| {
        html! {
            <LinkTo {to} class="tool" {kind} {id}>
                if word == Word::Search {
                    { Icon::Find.html() }
                }
                { word.get(lang) }
            </LinkTo>
        }
    };
    let entry = |id: &'static str,
                 label: &'static str,
                 key: &'static str,
                 onclick: Callback<MouseEvent>| {
        html! {
            <button type="button" class="tool" {onclick} data-kind={kind} data-id={id}>
                { label }
                if run.is_some() {
                    <kbd aria-hidden="true">{ key }</kbd>
                }
            </button>
        }
    };
    let places = html! {
        <>
            { link("play", Word::Sandbox, Destination::Lesson("playground-3".to_owned())) }
            { link("glossary", Word::Glossary, Destination::Glossary(String::new())) }
            { link("search", Word::Search, Destination::Search) }
        </>
    };
    let for_teachers = match (run, &context.editor) {
        (Some(run), _) => {
            let lecture = run.on_story.reform(|_| StoryRequest::View(Ui::Present));
            // In the full view, this key has another job.
            let key = if is_full { "" } else { "P" };
            html! {
                <>
                    { entry("present", Word::Lecture.get(lang), key, lecture) }
                    if !run.is_run_file {
                        { edit_button(&context) }
                    }
                </>
            }
        }
        (None, Some(editor)) => entry(
            "author",
            Word::Write.get(lang),
            "",
            editor.ask.reform(|_| EditorRequest::Open(Start::Example)),
        ),
        (None, None) => Html::default(),
    };
    let plan = |lecture: Lecture| {
        let to = Destination::Course(BuiltInUnit::Lecture(lecture));
        html! {
            <LinkTo {to} class="tool" {kind} id={lecture.id()}>
                { lecture.title().get(lang).to_owned() }
            </LinkTo>
        }
    };
    let rules = context.lesson.rules.as_ref();
    let offers_rules = run.is_some() && rules.is_some_and(|it| it.open.is_none());
    let show_rules = context.ask(Action::OpenRule(Some(Rule::Commit)));
    html! {
        <@{run.map_or("div", |_| "header")}
            class={classes!("top", "stop", props.is_compact.then_some("compact"), has_switch.then_some("with-switch"))}
        >
            <@{if logo_link.is_some() { "a" } else { "span" }}
                class="brand"
                tabindex={logo_link.is_some().then_some("-1")}
                title={logo_link.is_some().then_some(Word::FrontPage.get(lang))}
                href={logo_link.clone()}
            >
                { logo() }
                <span>{ "ZabLab" }</span>
            </@>
            { link("gallery", Word::Lessons, Destination::List) }
            if !props.is_compact {
                { places.clone() }
            }
            { props.children.clone() }
            <div class="tools">
                { switch.unwrap_or_default() }
                <button
                    type="button"
                    class="tool"
                    onclick={&props.on_lang}
                    lang={lang.other().tag()}
                    data-kind={kind}
                    data-id="lang"
                >
                    { context.word(PageWord::OtherLanguage) }
                </button>
                if let Some(run) = run.filter(|run| !run.is_run_file && !is_minimal) {
                    <Share title={run.title.clone()} lab={run.lab.clone()} />
                }
                <Menu
                    {kind}
                    {lang}
                >
                    if !is_minimal {
                        if props.is_compact {
                            { places }
                        }
                        <LinkTo
                            to={Destination::Rules(String::new())}
                            class="tool"
                            {kind}
                            id="rules"
                        >
                            { zablab_book::rules::title(lang) }
                        </LinkTo>
                        if offers_rules {
                            { entry("show-rules", Word::ShowRules.get(lang), "", show_rules) }
                        }
                        { link("practice", Word::Practice, Destination::Practice(None)) }
                        if let Some(href) = front_page {
                            <a class="tool" {href} data-kind={kind} data-id="front-page">
                                { Word::FrontPage.get(lang) }
                            </a>
                        }
                        <hr/>
                        if let Some(run) = run {
                            if is_full {
                                { entry("files", context.word(PageWord::OpenDisks), "", run.on_files.clone()) }
                            }
                            if run.has_record {
                                { entry("start-again", Word::StartAgain.get(lang), "", set_to(&erase_requests, *erase_requests + 1)) }
                            }
                        }
                        <details>
                            // Any other press closes the menu.
                            <summary
                                class="tool"
                                onclick={|event: MouseEvent| event.stop_propagation()}
                                data-kind={kind}
                                data-id="teachers"
                            >
                                { Word::Teachers.get(lang) }
                                { Icon::Down.at(14) }
                            </summary>
                            <div>
                                { for_teachers }
                                // Scripts know this entry by its released attributes.
                                <ExamButton
                                    class="tool"
                                    kind={run.map_or(kind, |_| "share")}
                                    id="exam"
                                >
                                    { exam::Word::PaperExam.get(lang) }
                                </ExamButton>
                                <p>{ Word::Plans.get(lang) }</p>
                                { for Lecture::ALL.map(plan) }
                            </div>
                        </details>
                        <hr />
                    }
                    { entry("theme", context.word(PageWord::Theme), "T", props.on_theme.clone()) }
                    if let Some(run) = run {
                        { entry("fullscreen", context.word(PageWord::FullScreen), "F", Callback::from(|_| toggle_full_screen())) }
                        { entry("help", Word::Help.get(lang), "?", run.on_help.clone()) }
                    }
                </Menu>
                if let Some(run) = run {
                    <Help summons={run.help} has_button=false />
                    { erase_lesson_sheet(lang, &run.title, *erase_requests, &run.on_story) }
                }
            </div>
        </@>
    }
}

fn way_back(lang: Lang, run: &ShownRun, is_compact: bool) -> Html {
    let word = if is_compact {
        Word::Back
    } else {
        Word::LeaveFullView
    };
    html! {
        <button
            type="button"
            class="tool way-back"
            onclick={run.on_story.reform(|_| StoryRequest::View(Ui::Story))}
            title={Word::LeaveFullView.get(lang)}
            data-kind="tool"
            data-id="story"
        >
            { Icon::StepBack.html() }
            { word.get(lang) }
        </button>
    }
}

fn view_switch(context: &PageContext, run: &ShownRun) -> Html {
    let choice = |id: &'static str, word: Word, ui: Ui| {
        let is_shown = context.ui == ui;
        let onclick = (!is_shown).then(|| run.on_story.reform(move |_| StoryRequest::View(ui)));
        html! {
            <button
                type="button"
                aria-pressed={is_shown.to_string()}
                tabindex={is_shown.then_some("-1")}
                {onclick}
                data-kind="view"
                data-id={id}
            >
                <span>{ word.get(context.lang) }</span>
            </button>
        }
    };
    html! {
        <div class="view-switch">
            { choice("read", Word::Read, Ui::Read) }
            { choice("play", Word::Play, Ui::Story) }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct MenuProps {
    kind: &'static str,
    lang: Lang,
    children: Html,
}

/// The entries stay in the document while it is closed, because scripts press them by their
/// released attributes.
#[component]
fn Menu(props: &MenuProps) -> Html {
    let node = use_node_ref();
    use_effect_with(node.clone(), |node| {
        let listeners = ["pointerdown", "focusin"].map(|name| {
            let node = node.clone();
            listen(&gloo_utils::document(), name, move |event: &Event| {
                let target: Option<Node> = event.target_dyn_into();
                // In a dialog, Safari focuses the dialog when one of its buttons is pressed.
                let is_around = |menu: &Node| {
                    name == "focusin"
                        && target
                            .as_ref()
                            .is_some_and(|target| target.contains(Some(menu)))
                };
                if node
                    .get()
                    .is_some_and(|menu| !menu.contains(target.as_ref()) && !is_around(&menu))
                {
                    close(&node);
                }
            })
        });
        move || drop(listeners)
    });
    let refocus = |menu: Element| focus(find_all(&menu, "summary").into_iter().next());
    let onclick = callback!([node], move |_: MouseEvent| close(&node)
        .into_iter()
        .for_each(refocus));
    let onkeydown = callback!([node], move |event: KeyboardEvent| {
        if event.key() == "Escape"
            && let Some(menu) = close(&node)
        {
            event.prevent_default();
            refocus(menu);
        }
    });
    html! {
        <details class="header-menu" ref={node} {onkeydown}>
            <summary class="tool" data-kind={props.kind} data-id="menu">
                <span>{ Word::Menu.get(props.lang) }</span>
                { Icon::Menu.html() }
            </summary>
            <div {onclick}>{ props.children.clone() }</div>
        </details>
    }
}

/// Returns the menu if it was open.
fn close(node: &NodeRef) -> Option<Element> {
    let menu = node
        .cast::<Element>()
        .filter(|menu| menu.has_attribute("open"))?;
    menu.remove_attribute("open").ok()?;
    Some(menu)
}

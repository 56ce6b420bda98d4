//! Renders the lesson editor's HTML.

use web_sys::HtmlInputElement;
use yew::prelude::*;
use zablab_lab::Lab;
use zablab_lab::editor::TrueFact;
use zablab_lab::lesson::LessonProblem;

use super::drafts::Drafts;
use super::field::Field;
use super::format::FormatHelp;
use super::words::{self, Word};
use super::{Editor, Insert, Msg};
use crate::base::words::Word as PageWord;
use crate::sources::upload::Picked;
use crate::teaching::share::dialog::Share;
use crate::teaching::share::omissions::Findings;
use crate::views::panels::pressing;
use crate::widgets::icon::{Icon, icon_button, logo};

impl Editor {
    pub(super) fn page(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        html! {
            <div class={classes!("editor", self.shows_preview.then_some("shows-preview"))}>
                { self.top(ctx) }
                <section class="editor-text" aria-label={Word::Text.get(ctx.props().lang)}>
                    { self.tool_bar(ctx) }
                    <div class="editor-fields" key={self.opened}>
                        { self.field(ctx, false) }
                        { self.field(ctx, true) }
                    </div>
                    { self.problem_list(ctx) }
                </section>
                <div class="editor-preview">{ self.preview(ctx) }</div>
                <Drafts
                    calls={self.drafts_calls}
                    open={self.stored.key.clone()}
                    refusal={self.refusal.clone()}
                    on_open={link.callback(|it| Msg::Open(Ok(it)))}
                    on_files={link.callback(Msg::Files)}
                />
            </div>
        }
    }

    fn top(&self, ctx: &Context<Self>) -> Html {
        let (props, link, lang) = (ctx.props(), ctx.link(), ctx.props().lang);
        // The Share button exports the lesson that the simulator holds, so hide it while a very long draft is still loading.
        let is_coming = self.draft.is_cut_short() && !props.lab.ask(|lab| self.is_shown(lab));
        let [name, translated] = self.draft.file_names();
        let pane = |word: Word, id: &'static str, is_preview: bool| {
            choice(
                word.get(lang),
                id,
                self.shows_preview == is_preview,
                link.callback(move |_| Msg::ShowPreview(is_preview)),
            )
        };
        html! {
            <header class="top editor-top">
                <span class="brand">
                    { logo() }
                    <span>{ "ZabLab" }</span>
                </span>
                <div class="conf editor-panes" role="group" aria-label={Word::Pane.get(lang)}>
                    { pane(Word::Text, "text", false) }
                    { pane(Word::Preview, "preview", true) }
                </div>
                <p class="editor-name">
                    <b>{ if self.in_translation { translated } else { name } }</b>
                    if self.is_saved {
                        <span>{ Word::Saved.get(lang) }</span>
                    }
                </p>
                <div class="tools">
                    <button
                        type="button"
                        class="btn"
                        onclick={link.callback(|_| Msg::ShowDrafts)}
                        aria-haspopup="dialog"
                        data-kind="editor"
                        data-id="drafts"
                    >
                        { Word::Drafts.get(lang) }
                    </button>
                    <button
                        type="button"
                        class="btn"
                        onclick={link.callback(|_| Msg::Download)}
                        data-kind="editor"
                        data-id="download"
                    >
                        { Icon::Disks.html() }
                        <span>{ Word::Download.get(lang) }</span>
                    </button>
                    if let Some(lesson) = self.draft.playable().filter(|_| !is_coming) {
                        <Share
                            title={lesson.title().clone()}
                            lab={props.shared.clone()}
                            findings={Findings {
                                omissions: self.draft.omissions().into(),
                                warnings: self.problems.iter().filter(|it| !it.is_error).count(),
                            }}
                        />
                        { crate::teaching::exam::button_for_scripts() }
                    }
                    <button
                        type="button"
                        class="tool"
                        onclick={&props.on_lang}
                        lang={lang.other().tag()}
                        data-kind="tool"
                        data-id="lang"
                    >
                        { PageWord::OtherLanguage.get(lang) }
                    </button>
                    { icon_button("tool", Icon::Theme.html(), PageWord::Theme.get(lang), "tool", "theme", props.on_theme.clone()) }
                    { icon_button("tool", Icon::Close.html(), Word::Close.get(lang), "editor", "close", link.callback(|_| Msg::Close)) }
                </div>
            </header>
        }
    }

    fn tool_bar(&self, ctx: &Context<Self>) -> Html {
        let (link, lang) = (ctx.link(), ctx.props().lang);
        let insert = |word: Word, id: &'static str, what: Insert| {
            let disabled =
                !self.can_insert() || matches!(what, Insert::Task) && self.draft.has_task();
            html! {
                <button
                    type="button"
                    class="btn"
                    {disabled}
                    onclick={link.callback(move |_| Msg::Insert(what))}
                    data-kind="insert"
                    data-id={id}
                >
                    { Icon::Plus.html() }
                    { word.get(lang) }
                </button>
            }
        };
        let file = |word: Word, id: &'static str, is_translation: bool| {
            choice(
                word.get(lang),
                id,
                self.in_translation == is_translation,
                link.callback(move |_| Msg::ShowTranslation(is_translation)),
            )
        };
        let on_images = link.callback(|event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            let picked = Picked::listed(field.files().as_ref());
            field.set_value("");
            Msg::Files(picked)
        });
        html! {
            <div class="editor-bar">
                <div class="editor-inserts" role="group" aria-label={Word::Insert.get(lang)}>
                    { insert(Word::Chapter, "chapter", Insert::Chapter) }
                    { insert(Word::Question, "question", Insert::Question) }
                    { insert(Word::Task, "task", Insert::Task) }
                    <button
                        type="button"
                        class="btn"
                        onclick={pressing(&self.image_field)}
                        data-kind="insert"
                        data-id="image"
                    >
                        { Icon::Plus.html() }
                        { Word::Image.get(lang) }
                    </button>
                    <input
                        ref={&self.image_field}
                        class="hide"
                        type="file"
                        accept="image/*"
                        multiple=true
                        onchange={on_images}
                        aria-label={Word::Image.get(lang)}
                        tabindex="-1"
                        data-kind="field"
                        data-id="image"
                    />
                </div>
                <FormatHelp />
                if self.files.translation.is_some() {
                    <div class="editor-files">
                        <div class="conf" role="group" aria-label={Word::File.get(lang)}>
                            { file(Word::Lesson, "lesson", false) }
                            { file(Word::Translation, "translation", true) }
                        </div>
                        { icon_button("tool i", Icon::Trash.html(), Word::RemoveTranslation.get(lang), "editor", "remove-translation", link.callback(|_| Msg::RemoveTranslation)) }
                    </div>
                }
                if let Some(why) = &self.image_refusal {
                    <p class="editor-note" role="alert">{ why.get(lang) }</p>
                }
                { self.offer_to_keep_work(ctx) }
                if !self.is_saved {
                    <p class="editor-note" role="alert">{ Word::NotSaved.get(lang) }</p>
                }
            </div>
        }
    }

    fn can_insert(&self) -> bool {
        self.moment
            .as_ref()
            .is_some_and(|it| self.draft.can_insert_at(it))
    }

    fn field(&self, ctx: &Context<Self>, is_translation: bool) -> Html {
        let (text, label) = match (is_translation, &self.files.translation) {
            (false, _) => (&self.files.lesson, Word::LessonText),
            (true, Some(text)) => (text, Word::TranslationText),
            (true, None) => return Html::default(),
        };
        let (lang, is_shown) = (ctx.props().lang, is_translation == self.in_translation);
        html! {
            <Field
                area={self.areas[usize::from(is_translation)].clone()}
                {is_translation}
                {is_shown}
                label={label.get(lang)}
                text={text.clone()}
                line={if is_shown { self.line } else { 0 }}
                problems={self.problems.clone()}
                {lang}
                on_input={&self.on_input}
                on_blur={&self.on_blur}
            />
        }
    }

    fn problem_list(&self, ctx: &Context<Self>) -> Html {
        let lang = ctx.props().lang;
        let errors = self.problems.iter().filter(|it| it.is_error).count();
        let warnings = self.problems.len() - errors;
        let is_checked = self.is_settled() && !self.draft.needs_check();
        let row = |it: &LessonProblem| {
            let (line, in_translation) = (it.line, it.in_translation);
            let place = if in_translation {
                words::place_in_translation(lang, line)
            } else {
                words::place(lang, line)
            };
            let (class, word) = if it.is_error {
                ("has-error", Word::Error)
            } else {
                ("has-warning", Word::Warning)
            };
            html! {
                <li>
                    <button
                        type="button"
                        {class}
                        onclick={ctx.link().callback(move |_| Msg::GoTo(line, in_translation))}
                        data-kind="problem"
                        data-id={line.to_string()}
                    >
                        <b>{ place }</b>
                        { " " }
                        <span>
                            <span class="sr">{ word.get(lang) }</span>
                            { it.what.get(lang) }
                        </span>
                    </button>
                </li>
            }
        };
        html! {
            <div
                class="editor-problems"
                data-state={if is_checked { "checked" } else { "checking" }}
            >
                <p>
                    <span role="status">
                        if errors > 0 {
                            <span class="has-error">{ words::errors(lang, errors) }</span>
                            { " " }
                        }
                        if warnings > 0 {
                            <span class="has-warning">{ words::warnings(lang, warnings) }</span>
                        }
                    </span>
                    if self.draft.needs_check() {
                        { Word::Checking.get(lang) }
                    } else if self.problems.is_empty() {
                        { Icon::Tick.html() }
                        { Word::NoProblems.get(lang) }
                    }
                </p>
                if !self.problems.is_empty() {
                    <ul aria-label={Word::Problems.get(lang)}>
                        { for self.problems.iter().map(row) }
                    </ul>
                }
            </div>
        }
    }

    fn preview(&self, ctx: &Context<Self>) -> Html {
        let (props, lang) = (ctx.props(), ctx.props().lang);
        if self.draft.playable().is_none() {
            return html! {
                <main class="editor-empty">
                    <h1>{ Word::NoPreview.get(lang) }</h1>
                    <p>{ Word::FixFirst.get(lang) }</p>
                </main>
            };
        }
        let has_error = self.problems.iter().any(|it| it.is_error);
        let note = self
            .draft
            .ends_before()
            .map(|line| words::ends_before(lang, line));
        let note = note.or_else(|| has_error.then(|| Word::LeavesOut.get(lang).to_owned()));
        // The editor already reports a failed `expect` condition at its line, so hide the preview's error notice about it.
        let is_told = self.moment.is_some() && !self.draft.is_cut_short();
        html! {
            <>
                <section class="editor-caption" aria-label={Word::Preview.get(lang)}>
                    <b>{ Word::StudentsSee.get(lang) }</b>
                    if let Some(note) = note {
                        <span class="editor-note" data-kind="editor" data-id="cut">{ note }</span>
                    } else {
                        <span>{ Word::Follows.get(lang) }</span>
                    }
                </section>
                <div
                    class={classes!("editor-story", is_told.then_some("is-told"))}
                    lang={self.preview_lang.map(|it| it.tag())}
                >
                    { props.story.clone() }
                </div>
                if !self.shows_task() {
                    { self.fact_list(ctx) }
                }
            </>
        }
    }

    fn fact_list(&self, ctx: &Context<Self>) -> Html {
        let (lang, disabled) = (ctx.props().lang, !self.can_insert());
        let title = match &self.facts.checked_at {
            Some(chapter) => words::true_at(lang, chapter),
            None => Word::TrueNow.get(lang).to_owned(),
        };
        let plays = ctx.props().lab.ask(Lab::is_playing);
        let hint = match self.moment {
            None => Word::OwnRun,
            Some(_) if plays => Word::Plays,
            Some(_) => Word::PressFact,
        };
        let row = |(at, fact): (usize, &TrueFact)| {
            html! {
                <li>
                    <button
                        type="button"
                        aria-disabled={disabled.to_string()}
                        onclick={ctx.link().callback(move |_| Msg::Insert(Insert::Fact(at)))}
                        data-kind="fact"
                        data-id={fact.code()}
                    >
                        { Icon::Plus.html() }
                        <span>{ fact.words.get(lang) }</span>
                        { " " }
                        <code>{ fact.code() }</code>
                    </button>
                </li>
            }
        };
        html! {
            <section class="editor-facts" aria-label={Word::TrueNow.get(lang)}>
                <div>
                    <h2>{ title }</h2>
                    <p>{ hint.get(lang) }</p>
                </div>
                if !plays {
                    <ul>{ for self.facts.all.iter().enumerate().map(row) }</ul>
                }
            </section>
        }
    }
}

fn choice(
    name: &'static str,
    id: &'static str,
    is_chosen: bool,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <button
            type="button"
            aria-pressed={is_chosen.to_string()}
            {onclick}
            data-kind="editor"
            data-id={id}
        >
            { name }
        </button>
    }
}

//! The practice view: the question and the count of right answers in a row, the stage, and below it the answers or the verdict.

use std::sync::Arc;

use yew::prelude::*;
use zablab_lab::StoryView;
use zablab_lab::course::BuiltInUnit;
use zablab_lab::practice::{LEVELS, PracticeKind, Streak};
use zablab_lab::progress::RouteStep;
use zablab_view::stage::Shot;
use zablab_view::{Lang, Text};

use super::servers::Servers;
use super::words::Word;
use super::{PracticeRequest, PracticeState, words as say};
use crate::browser::focus::focus_on;
use crate::browser::styles;
use crate::views::story::{Hint, ScrollingText, Word as StoryWord, open_whole, paragraph};
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::destination::{Destination, LinkTo};
use crate::widgets::icon::Icon;
use crate::widgets::live_region::LiveRegion;
use crate::widgets::picker::Picker;
use crate::widgets::requests::StoryRequest;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) practice: PracticeState,
    pub(crate) story: StoryView,
    pub(crate) is_open: bool,
    pub(crate) shot: Option<Arc<Shot>>,
    pub(crate) pictures: Html,
    /// In an embedded page, the URL that opens the full page.
    pub(crate) whole: Option<String>,
    pub(crate) ask: Callback<PracticeRequest>,
    pub(crate) on_story: Callback<StoryRequest>,
}

/// Everything below the top bar.
#[component]
pub(crate) fn PracticeView(props: &Props) -> Html {
    styles::load_once(
        "practice",
        include_str!("../../../../static/styles/features/practice.css"),
    );
    let context = use_page_context();
    let (lang, case) = (context.lang, &props.practice.case);
    // The pressed button disappears, so move the focus to the new question or to the button that continues. Otherwise
    // keyboard users would have to start again at the top of the page.
    let is_first = use_mut_ref(|| true);
    use_effect_with(props.is_open, move |is_open| {
        if !is_first.replace(false) {
            focus_on(if *is_open {
                "#stem"
            } else {
                ".practice .onward"
            });
        }
    });
    let has_servers = props.is_open && case.answers().iter().any(|it| it.server.is_some());
    let spoken = match props.is_open {
        true => [case.situation(), case.stem()]
            .map(|it| it.get(lang))
            .join(" "),
        false => verdict_words(lang, &props.practice).join(" "),
    };
    html! {
        <main class="practice" data-kind="practice" data-id={props.practice.name()}>
            { head(&context, props) }
            <div class="practice-stage">
                { props.pictures.clone() }
                if let Some(shot) = props.shot.clone().filter(|_| has_servers) {
                    <Servers case={case.clone()} {shot} ask={&props.ask} />
                }
            </div>
            <section class="practice-below">
                if props.is_open {
                    { question(lang, props) }
                } else {
                    { verdict(&context, props) }
                }
            </section>
            <LiveRegion text={spoken} {lang} playing=false turning=false />
        </main>
    }
}

fn head(context: &PageContext, props: &Props) -> Html {
    let lang = context.lang;
    let PracticeState { case, streak, .. } = &props.practice;
    let kinds = PracticeKind::ALL.map(|it| (it.name().to_owned(), it.title().get(lang).to_owned()));
    let levels = (1..=LEVELS).map(|it| (it.to_string(), say::level(lang, it)));
    let on_kind =
        (props.ask).reform(|it: String| PracticeRequest::Kind(PracticeKind::from_name(&it)));
    let on_level = (props.ask).reform(|it: String| PracticeRequest::Next(it.parse().ok()));
    let count = match (streak.length(), streak.best()) {
        (0, 0) if case.level() < LEVELS => say::harder_after(lang, Streak::GOAL),
        (0, best @ 1..) => say::best(lang, best),
        (length, _) => say::in_a_row(lang, length),
    };
    html! {
        <div class="practice-head">
            <span class="practice-badge">{ Word::Practice.get(lang) }</span>
            <div class="practice-kind">
                <h1 class="story-title">{ case.kind().title().get(lang) }</h1>
                <Picker
                    label={Word::Kind.get(lang)}
                    class=""
                    kind="kind"
                    options={kinds.to_vec()}
                    value={case.kind().name()}
                    on_pick={on_kind}
                />
            </div>
            <div class="practice-streak">
                <Picker
                    key={case.level()}
                    label={Word::Level.get(lang)}
                    class=""
                    kind="level"
                    options={levels.collect::<Vec<_>>()}
                    value={case.level().to_string()}
                    on_pick={on_level}
                />
                <span key="dots" class="practice-dots">
                    { for (0..Streak::GOAL).map(|at| html! { <i class={(at < streak.length()).then_some("done")}></i> }) }
                </span>
                <b key="count" data-kind="practice" data-id="streak">{ count }</b>
            </div>
            { route_link(context, case.kind()) }
            { open_whole(lang, props.whole.as_deref()) }
        </div>
    }
}

fn question(lang: Lang, props: &Props) -> Html {
    let case = &props.practice.case;
    let button = |(at, letter): (usize, char)| {
        html! {
            <button
                type="button"
                class="opt"
                onclick={props.ask.reform(move |_| PracticeRequest::Answer(at))}
                aria-keyshortcuts={letter.to_string()}
                data-kind="practice-answer"
                data-id={letter.to_ascii_lowercase().to_string()}
            >
                <kbd aria-hidden="true">{ letter }</kbd>
                <span>{ case.answers()[at].text.get(lang) }</span>
            </button>
        }
    };
    let buttons = props.practice.lettered_answers().zip('A'..).map(button);
    html! {
        <>
            <div class="read">
                <ScrollingText moment={(0, 0, false)}>
                    <p>{ paragraph(props.story.prose.get(lang), case.situation().get(lang)) }</p>
                </ScrollingText>
                <h2 id="stem" tabindex="-1">{ case.stem().get(lang) }</h2>
            </div>
            <div class="act">
                <div class="practice-answers" role="group" aria-labelledby="stem">
                    { for buttons }
                </div>
                <div class="links">
                    <Hint text={case.kind().hint().get(lang).to_owned()} />
                </div>
            </div>
        </>
    }
}

/// The three texts shown after an answer: whether it was right or wrong, what happens in the run, and why. The first is
/// empty if the reader moved past the question in another view without answering it here.
fn verdict_words(lang: Lang, practice: &PracticeState) -> [&str; 3] {
    let case = &practice.case;
    let answer = &case.answers()[practice.chosen.unwrap_or_else(|| case.right())];
    let judged = match practice.chosen {
        None => "",
        Some(_) if answer.is_right => Word::Right.get(lang),
        Some(_) => Word::Wrong.get(lang),
    };
    [judged, case.summary().get(lang), answer.why.get(lang)]
}

/// The way back to the route's list, for a reader to whom this kind of question is a step of it.
fn route_link(context: &PageContext, kind: PracticeKind) -> Html {
    let (lang, step, route) = (context.lang, RouteStep::Drill(kind), BuiltInUnit::Route);
    let (number, all) = step.number();
    html! {
        if context.progress.has_joined_route() && route.drills().contains(&kind) {
            <LinkTo to={Destination::Course(route)} class="btn unit-button" kind="unit" id="list">
                if context.progress.is_done(step) {
                    { Icon::Tick.html() }
                } else {
                    { Icon::Story.html() }
                }
                <span>{ route.title().get(lang) }</span>
                <b>{ say::drill(lang, number, all) }</b>
            </LinkTo>
        }
    }
}

/// The main button after the answer that has completed a drill of the short route.
fn along_route(context: &PageContext) -> Html {
    let list = Destination::Course(BuiltInUnit::Route);
    let (id, word, to) = match context.progress.next_step() {
        Some(step @ RouteStep::Drill(_)) => (
            "next-drill",
            Word::NextDrill,
            Destination::Route(step, None),
        ),
        _ if context.progress.is_at_end_of_route() => ("end-route", Word::EndRoute, list),
        _ => ("route", Word::BackToRoute, list),
    };
    onward(id, word.get(context.lang), context.visit(to))
}

fn onward(id: &'static str, label: &str, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button
            type="button"
            class="btn primary onward"
            {onclick}
            data-kind="practice"
            data-id={id}
        >
            <span>{ label }</span>
            { Icon::Next.html() }
        </button>
    }
}

fn verdict(context: &PageContext, props: &Props) -> Html {
    let (lang, practice) = (context.lang, &props.practice);
    let (case, next_level) = (&practice.case, practice.streak.next_level());
    let [judged, summary, why] = verdict_words(lang, practice);
    let chosen = practice.chosen.map(|at| &case.answers()[at]);
    let wrong: Option<&Text> = chosen.filter(|it| !it.is_right).map(|it| &it.text);
    let (id, icon) = match (chosen, wrong) {
        (None, _) => ("none", Icon::Next),
        (_, None) => ("right", Icon::Tick),
        _ => ("wrong", Icon::Close),
    };
    let next = match next_level == case.level() {
        true => Word::Next.get(lang).to_owned(),
        false => say::on_to(lang, next_level),
    };
    let (watch, request) = match props.story.is_between_chapters() {
        true => (StoryWord::NextStep.get(lang), StoryRequest::Next),
        false => (Word::Again.get(lang), StoryRequest::Again),
    };
    let ask_next = props
        .ask
        .reform(|_: MouseEvent| PracticeRequest::Next(None));
    let (main, (link_id, link, on_link)) = if practice.completes_drill {
        (along_route(context), ("next", next.as_str(), ask_next))
    } else {
        let to_lesson = context.visit(Destination::Lesson(case.kind().lesson_id().to_owned()));
        (
            onward("next", &next, ask_next),
            ("lesson", Word::Lesson.get(lang), to_lesson),
        )
    };
    html! {
        <>
            <div class="read">
                <p class="practice-move">
                    if props.story.is_between_chapters() {
                        { props.story.text.get(lang) }
                    } else if practice.is_repeat {
                        { Word::Repeat.get(lang) }
                    }
                </p>
                <ScrollingText moment={(0, 0, true)}>
                    <div class="practice-verdict" data-kind="verdict" data-id={id}>
                        <span>{ icon.at(20) }</span>
                        <div>
                            <h2>{ judged }{ lang.pick(" ", "") }{ summary }</h2>
                            if let Some(wrong) = wrong {
                                { " " }
                                <small>{ say::you_said(lang, wrong.get(lang)) }</small>
                            }
                            <p>
                                { why }
                            </p>
                        </div>
                    </div>
                </ScrollingText>
            </div>
            <div class="act">
                { main }
                <div class="links">
                    <button
                        type="button"
                        class="link"
                        onclick={props.on_story.reform(move |_| request)}
                        data-kind="practice"
                        data-id="watch"
                    >
                        { watch }
                    </button>
                    if context.lesson.opens_lessons {
                        <button
                            type="button"
                            class="link"
                            onclick={on_link}
                            data-kind="practice"
                            data-id={link_id}
                        >
                            { link }
                        </button>
                    }
                </div>
            </div>
        </>
    }
}

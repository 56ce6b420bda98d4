//! Lays out the story view: on its own, in an `<iframe>`, in a lecture or as the editor's preview.

use yew::prelude::*;
use zablab_lab::navigation::Ui;
use zablab_lab::{Button, Lab};

use super::RenderState;
use crate::app::editing::Editing;
use crate::app::homework::HomeworkState;
use crate::app::story_state::StoryState;
use crate::menus::gallery::resume_line;
use crate::sources::lesson_source::bundled;
use crate::stage::console::{self, ConsoleRow};
use crate::stage::sandbox;
use crate::views::experiment::ExperimentScreen;
use crate::views::map::MapScreen;
use crate::views::story::{self, Present, SizeClass, Story, rules};
use crate::views::task::TaskScreen;
use crate::widgets::live_region::LiveRegion;

/// In a narrower window, a row of buttons for the views would take the room of the phases.
const VIEW_ROW_FROM: u32 = 1320;

pub(in crate::app) fn story_view(
    screen: &RenderState,
    state: &StoryState,
    editing: &Editing,
    homework: &HomeworkState,
) -> Html {
    if let Some(form) = homework.name_form(screen) {
        return form;
    }
    let RenderState {
        session,
        lab,
        context,
        controls,
        ..
    } = *screen;
    let (story, lang) = (&controls.story, context.lang);
    let embedded = context.ui == Ui::Embed;
    let (size, lang) = editing
        .preview_looks(&session.room, lang)
        .unwrap_or((screen.size_class(), lang));
    let map = lab.map().map(|map| MapScreen {
        context,
        map,
        story,
    });
    let experiment = lab.experiment().map(|experiment| ExperimentScreen {
        context,
        experiment,
    });
    let page = match (&map, &experiment) {
        (Some(it), _) if !it.map.is_chapters => Some(it.page(lab, screen.whole_page().as_deref())),
        (_, Some(it)) if !it.experiment.is_chapters => {
            // The full view has the script's own run, and its editor.
            let full = (context.ui == Ui::Story)
                .then(|| controls.button(context, Button::FullView, "btn quiet"));
            Some(it.page(screen.whole_page().as_deref(), full.unwrap_or_default()))
        }
        _ => None,
    };
    if let Some(page) = page {
        let presents = context.ui == Ui::Present;
        return html! {
            <div
                class={classes!("app", "storied", size.class(), embedded.then_some("reader"), presents.then_some("presents"))}
                ref={session.root.clone()}
            >
                if !embedded && !presents && !editing.is_open() {
                    { screen.story_top(size, story) }
                }
                { page }
                { screen.notice() }
            </div>
        };
    }
    let beside = lab.beside();
    let pictures = match map {
        Some(map) => map.in_chapter(),
        None if let Some(experiment) = experiment => experiment.in_chapter(),
        None => story::pictures(
            lab,
            story,
            beside.as_ref(),
            lang,
            (session.time.stages(), screen.hands(), true),
        ),
    };

    // Pass `playing=false`, so that screen readers announce every caption even during playback. In this view each caption
    // stays long enough to be read. While a client keeps writing, only outages and recoveries are announced.
    let spoken = match story.consequence.as_ref().filter(|_| lab.keeps_writing()) {
        Some(status) => status.head.clone(),
        None => story.plain(),
    };
    let spoken = spoken.get(lang).to_owned() + &rules::spoken(lang, &context.lesson);
    let spoken = html! {
        <LiveRegion text={spoken} {lang} playing=false turning=false />
    };
    let task = lab.task();
    // The editor's preview has half of the window, and two stages need the whole width.
    let width = session.room.width / if editing.is_open() { 2 } else { 1 };
    let width = width - u32::from(context.lesson.has_rules_column) * rules::COLUMN_WIDTH;
    let has_text = !controls.hides_text;
    let is_long = has_text
        && beside.is_none()
        && story::has_long_text(lang, story, context.ui == Ui::Present);
    let is_text_beside =
        has_text && task.is_none() && story::is_text_beside(width, session.room.height, is_long);
    let strip = lab
        .write_strip()
        .filter(|_| lab.experiment().is_none())
        .map(|strip| html! { <sandbox::Strip {strip} {lang} /> });
    let counts = (strip.is_some() && lab.is_sandbox()).then(|| sandbox::counts(context, lab));
    let has_consoles = lab.shows_consoles() && !lab.replaces_stage();
    let consoles =
        has_consoles.then(|| html! { <ConsoleRow lab={session.handle(Lab::console_version)} /> });
    let pictures = html! { <>{ pictures }{ for consoles }{ for strip }</> };
    let sandbox = (controls.buttons.main == Button::WriteForm).then(|| {
        html! {
            <>
                { sandbox::experiments::menu(context) }
                { console::switch(context, lab) }
                { sandbox::sizes(context, lab) }
            </>
        }
    });
    let layout = is_text_beside.then_some("text-beside");
    let class = classes!(
        "app",
        "storied",
        size.class(),
        story::state(story),
        rules::class(&context.lesson),
        layout,
        has_consoles.then_some("with-consoles"),
        is_long.then_some("long-text")
    );
    if context.ui == Ui::Present && task.is_none() {
        // A lecture's grid has one cell for the picture.
        let pictures = html! {
            if has_consoles {
                <div class="pictures">{ pictures }</div>
            } else {
                { pictures }
            }
        };
        return html! {
            <div class={classes!(class, "presents")} ref={session.root.clone()}>
                <Present
                    controls={controls.clone()}
                    {pictures}
                    is_blank={state.is_blank()}
                    help={screen.help_requests}
                />
                { screen.notice() }
                { spoken }
            </div>
        };
    }
    let has_view_row =
        sandbox.is_some() && !embedded && size != SizeClass::Frame && width >= VIEW_ROW_FROM;
    let first = bundled::library()
        .cards()
        .first()
        .map(|card| card.id.clone());
    let is_at_start = story.is_first_screen() && !state.has_moved() && lab.scenario() == first;
    let greets =
        is_at_start && !embedded && context.lesson.opens_lessons && context.lesson.unit.is_none();
    let whole = screen.whole_page();
    html! {
        <div class={classes!(class, embedded.then_some("reader"))} ref={session.root.clone()}>
            if let Some(bar) = homework.bar(screen) {
                { bar }
            } else if !embedded && !editing.is_open() {
                { screen.story_top(size, story) }
            }
            if greets {
                { resume_line(context, "story") }
            }
            if let Some(task) = task {
                <TaskScreen
                    {task}
                    is_typed={has_consoles}
                    controls={controls.clone()}
                    {pictures}
                    {whole}
                />
            } else {
                <Story
                    controls={controls.clone()}
                    {pictures}
                    {whole}
                    {sandbox}
                    {counts}
                    {has_view_row}
                />
            }
            { screen.notice() }
            { spoken }
        </div>
    }
}

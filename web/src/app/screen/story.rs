//! Lays out the story view: on its own, in an `<iframe>`, in a lecture or as the editor's preview.

use yew::prelude::*;
use zablab_lab::Lab;

use super::RenderState;
use crate::app::editing::Editing;
use crate::app::homework::HomeworkState;
use crate::app::story_state::{StoryState, has_next_lesson};
use crate::browser::place::Ui;
use crate::console::{self, ConsoleRow};
use crate::map::MapScreen;
use crate::sandbox::{self, SandboxControls};
use crate::story::{self, Present, Stops, Story};
use crate::task::TaskScreen;
use crate::widgets::live_region::LiveRegion;
use crate::widgets::toast::veil;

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
        ..
    } = *screen;
    let unit = context.lesson.unit.as_ref();
    let (mut story, lang) = (lab.story_view_with_reply(), context.lang);
    let on_story = screen.callbacks.story.clone();
    let embedded = context.ui == Ui::Embed;
    if embedded {
        // The embedding site chooses what its frame shows, so the lesson ends with its own task.
        (story.then, story.next_course) = (None, None);
        story.leads_to_list = false;
    }
    let (size, lang) = editing
        .preview_looks(&session.room, lang)
        .unwrap_or((screen.size_class(), lang));
    let map = lab.map().map(|map| MapScreen {
        context,
        map,
        story: &story,
    });
    if let Some(map) = map.as_ref().filter(|it| !it.map.is_chapters) {
        let presents = context.ui == Ui::Present;
        return html! {
            <div class={classes!("app", "storied", size.class(), embedded.then_some("reader"), presents.then_some("presents"))} ref={session.root.clone()}>
                if !embedded && !presents && !editing.is_open() { { screen.story_top(size, &story) } }
                { map.page(lab, screen.whole_page().as_deref()) }
                { screen.notice() }
            </div>
        };
    }
    let beside = lab.beside();
    let pictures = match map {
        Some(map) => map.in_chapter(),
        None => story::pictures(
            lab,
            &story,
            beside.as_ref(),
            lang,
            (session.time.stages(), screen.hands()),
        ),
    };
    let (chosen, playing) = (state.chosen(), lab.is_playing());
    // Pass `playing=false`, so that screen readers announce every caption even during playback. In this view each caption
    // stays long enough to be read. While a client keeps writing, only outages and recoveries are announced.
    let spoken = match story.consequence.as_ref().filter(|_| lab.is_live()) {
        Some(status) => status.head.clone(),
        None => story.plain(),
    };
    let spoken = html! { <LiveRegion text={spoken.get(lang).to_owned()} {lang} playing=false turning=false /> };
    let task = lab.task();
    // The editor's preview has half of the window, and two stages need the whole width.
    let width = session.room.width / if editing.is_open() { 2 } else { 1 };
    let is_long = beside.is_none() && story::has_long_text(lang, &story);
    let is_text_beside =
        task.is_none() && story::is_text_beside(width, session.room.height, is_long);
    let stage_width = if is_text_beside { width / 2 } else { width };
    let strip = lab
        .write_strip()
        .map(|it| sandbox::strip(&it, lang, stage_width));
    let has_consoles = lab.shows_consoles() && lab.map().is_none();
    let consoles =
        has_consoles.then(|| html! { <ConsoleRow lab={session.handle(Lab::console_version)} /> });
    let pictures = html! {<>{ pictures }{ for consoles }{ for strip }</>};
    // In a unit or in homework, the main button has to lead on to the next part.
    let is_sandbox = lab.is_sandbox()
        && unit.is_none()
        && !context.lesson.is_from_map
        && !context.lesson.is_homework
        && !editing.is_open();
    let writer = (story.own && !lab.limits_actions()).then(|| session.handle(Lab::version));
    let sandbox = is_sandbox.then(|| {
        let controls = html! { <SandboxControls lab={session.handle(Lab::version)} story={story.clone()} on_story={&on_story} /> };
        (html! {<>{ console::switch(context, lab) }{ sandbox::sizes(context, lab) }</>}, controls)
    });
    let layout = is_text_beside.then_some("text-beside");
    let class = classes!(
        "app",
        "storied",
        size.class(),
        story::state(&story),
        layout,
        has_consoles.then_some("with-consoles"),
        is_long.then_some("long-text")
    );
    if context.ui == Ui::Present && task.is_none() {
        // A lecture's grid has one cell for the picture.
        let pictures = html! { if has_consoles { <div class="pictures">{ pictures }</div> } else { { pictures } } };
        return html! {
            <div class={classes!(class, "presents")} ref={session.root.clone()}>
                <Present {story} {pictures} {playing} chosen={chosen.0} {on_story} is_blank={state.is_blank()}
                    has_next_lesson={has_next_lesson(lab, unit)} help={screen.help_requests} />
                { screen.notice() }
                { spoken }
            </div>
        };
    }
    // `None` means that the timeline is not offered: in an embedded page, in the editor, or beside a second run or a map, which
    // leave no room for it.
    let shows_timeline =
        (!embedded && beside.is_none() && lab.map().is_none() && !editing.is_open())
            .then_some(state.shows_timeline());
    let timeline = (shows_timeline == Some(true)).then(|| screen.timeline());
    let whole = screen.whole_page();
    let footer = html! { <Stops story={story.clone()} can_undo={lab.can_undo_own() && !context.lesson.is_from_map} is_sandbox={lab.is_sandbox()} is_lesson={lab.lesson().is_some() && !lab.is_sandbox()} timeline={shows_timeline} home={embedded.then_some(state.has_moved())} on_story={on_story.clone()} /> };
    html! {
        <div class={classes!(class, embedded.then_some("reader"))} ref={session.root.clone()}>
            if let Some(bar) = homework.bar(screen) { { bar } } else if !embedded && !editing.is_open() { { screen.story_top(size, &story) } }
            if let Some(task) = task {
                <TaskScreen {task} is_typed={has_consoles} dead_end={lab.dead_end()}
                    has_next_lesson={has_next_lesson(lab, unit) && (unit.is_some() || !embedded)} {story} {playing} {on_story} {pictures} {whole} />
            } else {
                <Story {story} {chosen} {playing} {on_story} {pictures} {timeline} {footer} {whole} {sandbox} {writer} />
            }
            { screen.notice() }
            if screen.is_dragging && !embedded { { veil(lang) } }
            { spoken }
        </div>
    }
}

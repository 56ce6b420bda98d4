//! The stage alone, above a strip for its caption and keys: in an article, or as `ui=figure`.
//!
//! It plays a copy of the lab, so nothing that happens here reaches the lesson, a score or a record.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;
use zablab_lab::{Action, Given, Lab, ScreenKind, Surroundings};

use crate::base::lab_handle::LabHandle;
use crate::browser::document::show_run_attributes;
use crate::browser::listen::listen;
use crate::browser::{host, scheduler};
use crate::sources::link::{self, LinkOptions};
use crate::stage::time::Time;
use crate::views::story::{self, Controls, ScrollingText};
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::motion::is_still;
use crate::widgets::requests::{StoryRequest, action_for, lasting_pause};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle<u64>,
    /// `None` if the figure is the whole page, and shows the lab's own moment.
    #[prop_or_default]
    pub(crate) chapter: Option<String>,
    /// Whether it begins by playing the moves that lead to the chapter.
    pub(crate) replays: bool,
    /// Whether it otherwise begins with the picture that the chapter has in an article.
    #[prop_or(true)]
    pub(crate) shows_still: bool,
    pub(crate) is_scored: bool,
}

fn copy_at_chapter(props: &Props) -> Lab {
    let mut lab = props.lab.ask(Lab::clone);
    if !props.is_scored {
        let chapters = lab.moments_from(true).into_iter();
        lab.recall(
            chapters
                .map(|name| (name.replacen("beat:", "", 1), Given::Skipped))
                .collect(),
        );
    }
    if let Some(chapter) = &props.chapter {
        lab.dispatch(Action::Go(format!("beat:{chapter}")));
    }
    // Only the set-up leads to the first chapter.
    if props.replays && lab.story_view().number > 1 {
        lab.dispatch(Action::Again { watch: !is_still() });
    } else if props.shows_still {
        lab.show_still();
    }
    lab
}

/// A map needs the whole page, so it opens in a tab of its own.
fn open_map(mut lab: Lab, action: Action, context: &PageContext) {
    lab.dispatch(action);
    let wanted = LinkOptions {
        lang: Some(context.lang),
        ..LinkOptions::default()
    };
    let address = link::address(&lab, context.lesson.unit.as_ref(), wanted);
    // A sandboxed frame may forbid that.
    let _ =
        gloo_utils::window().open_with_url_and_target_and_features(&address, "_blank", "noopener");
}

/// The properties are read once, so another moment needs another `key`.
#[component]
pub(crate) fn LiveFigure(props: &Props) -> Html {
    super::load_styles();
    let (outer, redraw, root) = (use_page_context(), use_force_update(), use_node_ref());
    let redraw = Callback::from(move |()| redraw.force_update());
    let lab = use_mut_ref(|| copy_at_chapter(props));
    let time: Rc<RefCell<Time>> = use_mut_ref(|| Time::new(&lab, redraw.clone(), redraw.clone()));
    let act = callback!([lab, time, redraw, outer], move |action: Action| {
        time.borrow().catch_up();
        match action {
            Action::Map(_) => open_map(lab.borrow().clone(), action, &outer),
            _ => lab.borrow_mut().dispatch(action),
        }
        time.borrow().set_running(true);
        redraw.emit(());
    });
    let (is_whole_page, is_first) = (props.chapter.is_none(), use_mut_ref(|| true));
    let after_render = callback!([lab, time, root], move |()| {
        let (mut time, root, is_first) =
            (time.borrow_mut(), root.cast::<Element>(), is_first.take());
        time.drawn(&lab.borrow(), root.as_ref(), is_first);
        time.follow_sight(&lab, root.as_ref());
        if is_first {
            time.set_running(lab.borrow().is_playing());
        }
        if is_whole_page {
            show_run_attributes(&lab.borrow(), &lab.borrow().story_view());
        }
    });
    use_effect(move || after_render.emit(()));
    use_effect_with((), move |()| {
        if is_whole_page {
            host::report_painted();
        }
        let listener = listen(
            &gloo_utils::window(),
            "visibilitychange",
            move |_: &Event| redraw.emit(()),
        );
        move || drop(listener)
    });

    scheduler::flush_after_render();
    let (handle, lab, time) = (
        LabHandle::new(&lab, Lab::version),
        lab.borrow(),
        time.borrow(),
    );
    time.begin_drawing(&lab);
    let (context, story) = (PageContext { act, ..outer }, lab.story_view());
    let on_story = callback!([context.act, story], move |request: StoryRequest| {
        let action = action_for(request, &story, None, !is_still(), false);
        action
            .as_ref()
            .and_then(lasting_pause)
            .into_iter()
            .chain(action)
            .for_each(|action| act.emit(action));
    });
    let hands = (!lab.is_asking()).then(|| handle.clone());
    let pictures = story::pictures(
        &lab,
        &story,
        lab.beside().as_ref(),
        context.lang,
        (time.stages(), hands, !lab.is_asking()),
    );
    let kind = ScreenKind::Figure;
    let controls = Controls {
        strip: None,
        layout: None,
        buttons: lab.buttons(
            &story,
            Surroundings {
                kind,
                ..Surroundings::default()
            },
        ),
        activity: lab.activity(),
        story,
        kind,
        has_record: false,
        is_review: false,
        may_jump: false,
        hides_text: false,
        chosen: None,
        sure: None,
        lab: handle,
        on_story,
    };
    // On paper, nothing can be pressed, so the lesson's own text takes the place of the strip.
    let printed = controls.story.plain().get(context.lang).to_owned();
    let returns = controls
        .buttons
        .returns
        .iter()
        .map(|button| controls.button(&context, *button, "btn"));
    html! {
        <ContextProvider<PageContext> context={context.clone()}>
            <div class="live-figure" ref={root} data-kind="figure" data-id="stage">
                { pictures }
                <div class="figure-strip" data-printed={printed}>
                    { caption(&context, &lab, &controls) }
                    <div class="figure-keys">{ for returns }{ controls.steps(&context) }</div>
                </div>
            </div>
        </ContextProvider<PageContext>>
    }
}

fn caption(context: &PageContext, lab: &Lab, controls: &Controls) -> Html {
    let (lang, story) = (context.lang, &controls.story);
    let text = match (lab.notice(), &story.consequence, lab.shot()) {
        (Some(notice), ..) => notice.text.get(lang).into(),
        (_, Some(result), _) => {
            html! {
                <div data-kind="result" data-id="own">
                    <b>{ result.head.get(lang) }</b>
                    { " " }
                    { result.text.get(lang) }
                    { story::result_details(lang, &result.details) }
                </div>
            }
        }
        _ if lab.is_asking() => Html::default(),
        (.., Some(shot)) if !shot.line.is_empty() && !lab.is_at_rest() => {
            shot.line.get(lang).into()
        }
        _ => lang
            .pick(
                "Press a server, or step forward.",
                "点一台服务器，或者前进一步。",
            )
            .into(),
    };
    html! {
        <ScrollingText class="figure-text" moment={(story.number, story.moves.count, false)}>
            <div role="status" data-kind="caption" data-id="figure">{ text }</div>
        </ScrollingText>
    }
}

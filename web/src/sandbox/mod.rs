//! The controls of the sandbox in the story view: its size, the form for writes, and the strip of confirmed writes.

mod form;
mod link;
mod strip;

use yew::prelude::*;
use zablab_lab::{Action, Lab, StoryView};
use zablab_view::Lang;

use crate::app::StoryRequest;
use crate::browser::styles;
use crate::context::{PageContext, use_page_context};
use crate::lab_handle::LabHandle;
use crate::story::{self, is_on_the_way};
use crate::transport::speed;
use crate::widgets::icon::Icon;
use form::WriteForm;
pub(crate) use link::WriteLink;
pub(crate) use strip::strip;

crate::words::words! {
    Servers: "Servers", "服务器";
}

fn load_styles() {
    styles::load_once(
        "sandbox",
        include_str!("../../../static/styles/features/sandbox.css"),
    );
}

/// The buttons that start afresh with another number of servers.
pub(crate) fn sizes(context: &PageContext, lab: &Lab) -> Html {
    let label = Word::Servers.get(context.lang);
    let button = |voters: u8| {
        let is_current = lab.first_voters() == usize::from(voters);
        html! {
            <button type="button" aria-pressed={is_current.to_string()} onclick={context.ask(lab.resized_sandbox(voters))}
                data-kind="servers" data-id={voters.to_string()}>{ voters }</button>
        }
    };
    html! {
        <div class="sandbox-sizes"><span aria-hidden="true">{ label }</span>
            <div class="conf" role="group" aria-label={label}>{ for [3, 5, 7].map(button) }</div>
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle<u64>,
    pub(crate) story: StoryView,
    pub(crate) on_story: Callback<StoryRequest>,
}

/// The form and the links below it. They stand in place of a lesson's main button.
#[component]
pub(crate) fn SandboxControls(props: &Props) -> Html {
    let (context, lab) = (use_page_context(), &props.lab);
    let say = |word: story::Word| word.get(context.lang);
    let ask = |request| props.on_story.reform(move |_| request);
    let link = |(kind, id): (&'static str, &'static str),
                icon: Icon,
                label: &'static str,
                onclick: Callback<MouseEvent>| {
        html! {
            <button type="button" class="link" {onclick} title={label} data-kind={kind} data-id={id}>{ icon.html() }<span>{ label }</span></button>
        }
    };
    let (is_live, has_more) = (lab.ask(Lab::is_live), is_on_the_way(&props.story));
    let time = if lab.ask(Lab::is_playing) {
        link(
            ("story", "pause"),
            Icon::Stop,
            say(story::Word::Pause),
            context.ask(Action::Pause),
        )
    } else if is_live || has_more {
        link(
            ("story", "play"),
            Icon::Play,
            say(story::Word::Play),
            context.ask(Action::Play),
        )
    } else {
        link(
            ("next", "story"),
            Icon::Play,
            say(story::Word::LetTimePass),
            ask(StoryRequest::Next),
        )
    };
    html! {
        <div class="act sandbox-act">
            <WriteForm lab={lab.clone()} is_sandbox=true />
            <div class="links">
                { time }
                if props.story.consequence.is_some() && !is_live && !has_more { { story::what_if::map_link(context.lang, &context.lesson, &props.on_story) } }
                if is_live { { speed(&context, lab.ask(Lab::speed)) } }
                if has_more { { link(("story", "finish"), Icon::NextNotable, say(story::Word::Finish), ask(StoryRequest::Finish)) } }
            </div>
        </div>
    }
}

//! The strip that stands in place of the title: the episode, and a button for each of its phases.
//!
//! ```text
//!   Failover ▾   Detection ⟩ Election [S4] ⟩ Discovery ⟩ Synchronization ⟩ Broadcast
//! ```
//! It lies over the title, which keeps its room, so that the stage never changes its size.

use yew::prelude::*;
use zablab_lab::{Action, Lab, ListedEpisode, PhaseAction, WhyAction};
use zablab_view::Lang;
use zablab_view::episodes::{PhaseProgress, PhaseStrip, ResultKind, StripPhase};
use zablab_view::stage::StageLayout;

use super::Controls;
use crate::base::lab_handle::LabHandle;
use crate::base::words::seconds;
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::icon::Icon;
use crate::widgets::motion::is_still;
use crate::widgets::popover::{Item, Popover};

crate::base::words::words! {
    Phases: "Phases", "阶段";
    SoFar: "all episodes so far", "到目前为止的全部过程";
    Done: "done", "已完成";
    Why: "Why?", "为什么？";
}

/// Returns the title alone if there is no strip.
pub(super) fn over_title(context: &PageContext, controls: &Controls, title: Html) -> Html {
    let Some(strip) = &controls.strip else {
        return title;
    };
    let lang = context.lang;
    let name = strip.title.get(lang);
    let face = html! { <><span aria-hidden="true">{ name }</span>{ Icon::Down.at(12) }</> };
    let phase = |(index, phase)| button(context, index, phase);
    // A chart names the phases itself, above its columns.
    let has_phases = !strip.phases.is_empty() && controls.layout != Some(StageLayout::Messages);
    html! {
        <div class="under-strip">
            { title }
            <nav class="phase-strip" aria-label={Word::Phases.get(lang)} data-kind="phases">
                <Popover
                    id="episodes"
                    label={format!("{name}: {}", Word::SoFar.get(lang))}
                    {face}
                    class="episode-name"
                >
                    <EpisodeList lab={controls.lab.clone()} shown={strip.episode} />
                </Popover>
                <div class={classes!("phase-room", (strip.phases.len() < 4).then_some("few"))}>
                    if has_phases {
                        <ol>{ for strip.phases.iter().enumerate().map(phase) }</ol>
                    }
                    { why(context, controls, strip) }
                </div>
                <span class="sr" role="status">
                    { name }
                    if let Some(phase) = strip.current() {
                        { ", " }{ phase.name().get(lang) }
                    }
                </span>
            </nav>
        </div>
    }
}

fn button(context: &PageContext, index: usize, shown: &StripPhase) -> Html {
    let (lang, phase) = (context.lang, shown.phase);
    let state = match shown.progress {
        PhaseProgress::Passed => "passed",
        PhaseProgress::Current => "current",
        PhaseProgress::Ahead => "ahead",
    };
    let onclick = context.act.reform(move |_: MouseEvent| {
        let watch = !is_still();
        Action::Phase(PhaseAction::Play { phase, watch })
    });
    let result = shown.result.as_ref().map(|result| {
        let hue = match result.kind {
            ResultKind::Leader => "of-leader",
            ResultKind::Sync => "of-sync",
            ResultKind::Proposed => "of-proposal",
            ResultKind::Committed => "of-commit",
            ResultKind::Failure => "of-failure",
        };
        html! { <>{ " " }<b class={hue}>{ result.text.get(lang) }</b></> }
    });
    html! {
        <li class={state}>
            <button
                type="button"
                {onclick}
                title={phase.summary().get(lang).to_owned()}
                aria-current={(shown.progress == PhaseProgress::Current).then_some("step")}
                data-kind="episode-phase"
                data-id={phase.word()}
                data-state={state}
            >
                <i aria-hidden="true">{ index + 1 }</i>
                <span class="phase-name">{ phase.name().get(lang) }</span>
                { for result }
                if shown.progress == PhaseProgress::Passed {
                    <span class="sr">{ ", " }{ Word::Done.get(lang) }</span>
                }
            </button>
        </li>
    }
}

/// The question of a run that has come to rest in the middle of an episode.
fn why(context: &PageContext, controls: &Controls, strip: &PhaseStrip) -> Html {
    let (lang, why) = (context.lang, &context.lesson.why);
    let is_stuck = controls.story.consequence.is_some() && !strip.has_ended;
    let asked = why.answers.first();
    html! {
        if let Some(asked) = asked.filter(|_| is_stuck && strip.current().is_some()) {
            <button
                type="button"
                class="phase-why"
                title={asked.question.get(lang).to_owned()}
                onclick={context.ask(Action::Why(WhyAction::Open(0)))}
                data-kind="story"
                data-id="why-stuck"
            >
                { Word::Why.get(lang) }
            </button>
        }
    }
}

#[derive(PartialEq, Properties)]
struct ListProps {
    lab: LabHandle<u64>,
    shown: usize,
}

/// This is a component, so that the list is only made while it is open.
#[component]
fn EpisodeList(props: &ListProps) -> Html {
    let context = use_page_context();
    let entry = |episode: ListedEpisode| {
        html! {
            <Item
                kind="episode"
                id={episode.index.to_string()}
                onclick={context.ask(Action::Phase(PhaseAction::Show(episode.index)))}
                on={episode.index == props.shown}
                note={seconds(episode.at.0)}
            >
                { episode.title.get(context.lang) }
            </Item>
        }
    };
    html! { <>{ for props.lab.ask(Lab::episodes_so_far).into_iter().map(entry) }</> }
}

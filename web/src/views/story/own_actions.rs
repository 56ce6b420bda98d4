//! The part of the footer that has a dot for each action of an own run, "To the start" and the
//! speed. A small window has them all in one list.

use yew::prelude::*;
use zablab_lab::{Action, Button, Lab, OwnAction, OwnActions, ReplayAction, ScreenKind, Speed};
use zablab_view::Lang;

use super::Controls;
use crate::base::words::{self, seconds};
use crate::browser::focus::focus_on;
use crate::views::transport::speed;
use crate::widgets::context::PageContext;
use crate::widgets::icon::Icon;
use crate::widgets::popover::{Item, Popover};
use crate::widgets::progress::in_next_frame;

const DOTS: usize = 8;
/// In a lecture, this many dots around the current one have their names beside them.
const NAMED: usize = 4;

crate::base::words::words! {
    Actions: "Actions", "操作";
    GoThere: "Go there", "跳到这里";
    Without: "Run without this action", "去掉这个操作再运行";
    ToStart: "To the start", "回到开头";
}

fn item(context: &PageContext, id: String, action: ReplayAction, inside: Html) -> Html {
    let removes = matches!(action, ReplayAction::Without(_));
    let onclick = context
        .ask(Action::Replay(action))
        .reform(move |event: MouseEvent| {
            if removes {
                // The dot that would get the focus back may be gone.
                in_next_frame(|| focus_on("[data-kind=story][data-id=undo]"));
            }
            event
        });
    html! { <Item kind="replay" {id} {onclick}>{ inside }</Item> }
}

fn name(context: &PageContext, it: &OwnAction) -> String {
    format!("{}. {}", it.index + 1, it.title.get(context.lang))
}

fn choices(context: &PageContext, it: &OwnAction) -> Html {
    let choice = |id: &str, action, word: Word| {
        let id = format!("{id}-{}", it.index + 1);
        item(context, id, action, word.get(context.lang).into())
    };
    html! {
        <div class="own-action" role="group" aria-label={name(context, it)}>
            <p><b>{ name(context, it) }</b><span>{ seconds(it.at.0) }</span></p>
            { choice("go", ReplayAction::GoTo(it.index), Word::GoThere) }
            { choice("without", ReplayAction::Without(it.index), Word::Without) }
        </div>
    }
}

pub(super) fn dots(context: &PageContext, controls: &Controls, all: &OwnActions) -> Html {
    let first_of = |n: usize| (all.done + 1).max(n).min(all.total).saturating_sub(n);
    let (first, named) = (first_of(DOTS), first_of(NAMED)..first_of(NAMED) + NAMED);
    let dot = |it: &OwnAction| {
        let face = html! {
            <>
                <i />
                if controls.kind == ScreenKind::Lecture && named.contains(&it.index) {
                    <span class="action-name" aria-hidden="true">
                        { it.name.get(context.lang) }
                    </span>
                }
            </>
        };
        let class = classes!(
            "action-dot",
            it.is_fault.then_some("harms"),
            (it.index < all.done).then_some("begun"),
            (it.index + 1 == all.done).then_some("current")
        );
        html! {
            <Popover
                key={it.index}
                id={format!("action-{}", it.index + 1)}
                label={name(context, it)}
                {face}
                {class}
            >
                { choices(context, it) }
            </Popover>
        }
    };
    html! {
        if all.total > 0 {
            <div class={classes!("own-actions", (all.total > DOTS).then_some("many-actions"))}>
                { list(context, controls, all) }
                <div class="action-dots">
                    { for all.listed.iter().filter(|it| it.index >= first).take(DOTS).map(dot) }
                </div>
            </div>
        }
    }
}

fn list(context: &PageContext, controls: &Controls, all: &OwnActions) -> Html {
    let (lang, count) = (context.lang, format!("{}/{}", all.done, all.total));
    let pace = |it: Speed| {
        html! {
            <Item
                kind="speed"
                id={it.per_mille().to_string()}
                onclick={context.ask(Action::SetSpeed(it))}
                on={it == controls.lab.ask(Lab::speed)}
            >
                { it.label() }
            </Item>
        }
    };
    let to_start = Word::ToStart.get(lang).into();
    html! {
        <Popover
            id="actions"
            label={format!("{} {count}", Word::Actions.get(lang))}
            face={html! { <>{ count }{ Icon::Down.at(12) }</> }}
        >
            { item(context, "list-start".to_owned(), ReplayAction::ToStart, to_start) }
            { for all.listed.iter().map(|it| choices(context, it)) }
            <div class="own-action">
                <p><b>{ context.word(words::Word::Speed) }</b></p>
                { for Speed::ALL.into_iter().map(pace) }
            </div>
        </Popover>
    }
}

/// What stands before the four buttons that move in time.
pub(super) fn start_and_speed(
    context: &PageContext,
    controls: &Controls,
    all: &OwnActions,
) -> Html {
    let label = Word::ToStart.get(context.lang);
    html! {
        <div class="start-and-speed">
            // While a client keeps writing, the speed stands beside its switch.
            if !controls.buttons.offers(Button::Speed) {
                { speed(context, controls.lab.ask(Lab::speed)) }
            }
            <button
                type="button"
                class="btn i"
                title={label}
                aria-label={label}
                aria-disabled={(all.done == 0).then_some("true")}
                onclick={context.ask(Action::Replay(ReplayAction::ToStart))}
                data-kind="replay"
                data-id="start"
            >
                { Icon::First.html() }
            </button>
        </div>
    }
}

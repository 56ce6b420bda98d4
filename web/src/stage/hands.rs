//! Makes the objects on the stage clickable. A click pauses playback and opens a menu. Closing the menu without a choice resumes
//! playback.
//!
//! The targets are invisible rectangles in a second `<svg>` over the picture, which is measured in pixels. Together they form one
//! tab stop. A mouse or a finger never leaves the focus on them, so that the arrow keys keep driving the lesson.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, Node};
use yew::prelude::*;
use zablab_lab::map::MapAction;
use zablab_lab::navigation::Ui;
use zablab_lab::{Action, Lab, ServerId, Tool, ToolButton};
use zablab_view::inspect::Operation;
use zablab_view::stage::{Animation, Area, Pressable, Shot, StageLayout};
use zablab_view::{Lang, Target};

use super::buttons::StageButtons;
use super::menu::{MenuChoice, StageMenu, is_sheet, map_entry};
use super::scroller::{self, Scrolling};
use super::whole;
use crate::base::lab_handle::LabHandle;
use crate::browser::focus::focus;
use crate::browser::listen::listen;
use crate::widgets::context::use_page_context;
use crate::widgets::popover::holds;
use crate::widgets::progress::in_next_frame;

/// The minimum width and height of a target, and the distance of its outline from the object, in pixels.
const LEAST: f32 = 24.0;
const MARGIN: f32 = 3.0;

crate::base::words::words! {
    Things: "Things on the stage", "画面上的对象";
}

/// The clickable areas of the picture, in pixels relative to the element that contains it.
#[derive(PartialEq)]
pub(super) struct ClickAreas {
    things: Vec<Pressable>,
    /// The markers that stand for several messages, each with the ids of those.
    lists: Vec<(Target, Vec<u64>)>,
    hides_vault: bool,
    buttons: StageButtons,
}

impl ClickAreas {
    pub(super) fn of(shot: &Shot, animation: &Animation, width: u32, lab: &Lab) -> Self {
        let picture = animation.area();
        let zoom = width as f32 / picture.width;
        let span = |start: f32, length: f32, limit: f32| {
            let (middle, half) = (
                (start + length / 2.0) * zoom,
                (length * zoom).max(LEAST) / 2.0 + MARGIN,
            );
            let start = (middle - half).max(1.0);
            (
                start,
                ((middle + half).min(limit * zoom - 1.0) - start).max(0.0),
            )
        };
        let mut things = animation.pressables();
        things.retain(|it| lab.has_menu(&it.target));
        for it in &mut things {
            let own = &mut it.area;
            (own.x, own.width) = span(own.x, own.width, picture.width);
            (own.y, own.height) = span(own.y, own.height, picture.height);
            it.knob = it.knob.map(|(x, y)| (x * zoom, y * zoom + MARGIN));
        }
        let buttons = match shot.is_interactive() {
            true => StageButtons::of(animation, zoom, lab),
            false => StageButtons::default(),
        };
        let list = |it: &Pressable| match it.target {
            Target::Message(id) => {
                Some((it.target.clone(), animation.messages_with(id, is_sheet())))
            }
            _ => None,
        };
        let lists = things
            .iter()
            .filter_map(list)
            .filter(|(_, ids)| ids.len() > 1)
            .collect();
        Self {
            hides_vault: lab.is_sandbox()
                && shot.layout() == StageLayout::Servers
                && things.iter().all(|it| it.target != Target::Vault),
            things,
            lists,
            buttons,
        }
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) lab: LabHandle<u64>,
    pub(super) layout: Rc<ClickAreas>,
    /// What the lesson's tools do to each server. Power has a button that acts at once; the others are in the menu.
    pub(super) tools: Vec<ToolButton>,
    pub(super) scrolling: Option<Scrolling>,
}

/// A menu that is open.
#[derive(Clone, PartialEq)]
struct OpenMenu {
    target: Target,
    /// Whether the run was playing when the menu opened.
    resumes: bool,
    /// The time stamp of the event that opened it.
    since: f64,
    /// The element that gets the focus back, unless a pointer on the stage opened the menu.
    opener: Option<Element>,
}

/// The buttons, and the open menu if there is one.
#[component]
pub(super) fn Hands(props: &Props) -> Html {
    let (context, root, things) = (use_page_context(), use_node_ref(), &props.layout.things);
    let open = use_state_eq(|| None::<OpenMenu>);
    let current = use_state_eq(|| None::<Target>);
    // The servers that the split under the pointer or the focus would cut off.
    let apart = use_state_eq(Vec::<ServerId>::new);
    let has_keyboard = use_mut_ref(|| false);
    let (shown, playing) = props.lab.ask(|lab| (lab.shown(), lab.plays_on()));
    let stop = things
        .iter()
        .position(|it| current.as_ref() == Some(&it.target));
    let stop = stop.unwrap_or(0);

    let set_open = open.setter();
    use_effect_with(shown, move |_| set_open.set(None));
    let close = callback!([open, context.act], move |()| {
        if open.as_ref().is_some_and(|it| it.resumes) {
            act.emit(Action::Play);
        }
        open.set(None);
    });
    {
        let (root, close) = (root.clone(), close.clone());
        use_effect_with((*open).clone(), move |open| {
            let outside = open.as_ref().map(|it| it.since).map(|since| {
                listen(&gloo_utils::document(), "click", move |event: &Event| {
                    // A click on an item that opens a submenu removes that item from the document. Ignore such targets, or
                    // the click would count as outside the menu and close it.
                    let at = event.target_dyn_into::<Node>().filter(Node::is_connected);
                    // A link outside may have opened the menu, and its click arrives here afterwards.
                    if event.time_stamp() > since && at.is_some_and(|at| !holds(&root, &at)) {
                        close.emit(());
                    }
                })
            });
            move || drop(outside)
        });
    }
    {
        // Restore the focus if the focused znode or message has left the picture.
        let (root, has_keyboard) = (root.clone(), Rc::clone(&has_keyboard));
        use_effect(move || {
            let active = gloo_utils::document().active_element();
            if *has_keyboard.borrow() && active.is_none_or(|it| it.tag_name() == "BODY") {
                focus_thing(&root, stop);
            }
        });
    }

    let press = callback!([open, current, close, context.act], move |(
        target,
        since,
        is_pointer,
    ): (
        Target,
        f64,
        bool
    )| {
        current.set(Some(target.clone()));
        if open.as_ref().is_some_and(|it| it.target == target) {
            return close.emit(());
        }
        let resumes = playing || open.as_ref().is_some_and(|it| it.resumes);
        act.emit(Action::Hold);
        let opener = gloo_utils::document()
            .active_element()
            .filter(|_| !is_pointer);
        open.set(Some(OpenMenu {
            target,
            resumes,
            since,
            opener,
        }));
    });
    let watch = !context.still;
    let on_choice = callback!([open, close, context.act, context.inspect], move |choice| {
        let opener = open.as_ref().and_then(|it| it.opener.clone());
        focus(opener.map(JsCast::unchecked_into));
        match choice {
            // The page ignores a key whose target has left the document.
            MenuChoice::PageKey => {
                let open = open.setter();
                return in_next_frame(move || open.set(None));
            }
            MenuChoice::Nothing => return close.emit(()),
            MenuChoice::Details => inspect.emit(open.as_ref().map(|it| it.target.clone())),
            MenuChoice::Map => {
                if let Some(Target::Server(id)) = open.as_ref().map(|it| &it.target) {
                    act.emit(Action::Map(MapAction::Open(Some(*id))));
                }
            }
            MenuChoice::Does(operation) => act.emit(Action::Act { operation, watch }),
        }
        open.set(None);
    });
    // In a lesson at rest, the last edit is the one that opened the lesson.
    let can_undo = context.ui.view() == "full"
        || props
            .lab
            .ask(|lab| lab.can_undo_own() || lab.task().is_some());
    let is_lecture = context.ui == Ui::Present && props.lab.ask(|lab| lab.task().is_none());
    let onkeydown = callback!(
        [
            props.layout,
            root,
            press,
            current,
            has_keyboard,
            context.act
        ],
        move |event: KeyboardEvent| {
            let (key, count) = (event.key(), layout.things.len().max(1));
            *has_keyboard.borrow_mut() = !matches!(&*key, "Tab" | "Escape");
            let go = |to: usize| {
                current.set(layout.things.get(to).map(|it| it.target.clone()));
                focus_thing(&root, to);
            };
            match &*key {
                _ if event.ctrl_key() || event.meta_key() || event.alt_key() => return,
                // A lecture keeps the keys that its footer names and that a clicker sends.
                " " | "ArrowRight" | "ArrowLeft" | "End" if is_lecture => return,
                "ArrowRight" | "ArrowDown" => go((stop + 1) % count),
                "ArrowLeft" | "ArrowUp" => go((stop + count - 1) % count),
                "Home" => go(0),
                "End" => go(count - 1),
                "Enter" | " " => layout
                    .things
                    .get(stop)
                    .into_iter()
                    .for_each(|it| press.emit((it.target.clone(), event.time_stamp(), false))),
                "z" | "Z" if can_undo => act.emit(Action::Undo),
                _ => return,
            }
            event.prevent_default();
        }
    );

    let opened = open
        .as_ref()
        .and_then(|open| things.iter().find(|it| it.target == open.target));
    let menu = use_memo(
        (opened.map(|it| it.target.clone()), shown),
        |(target, _)| {
            if let Some((_, ids)) = props
                .layout
                .lists
                .iter()
                .find(|(it, _)| Some(it) == target.as_ref())
            {
                return Some(Rc::new(
                    props.lab.ask_mut(|lab: &mut Lab| lab.menu_of_messages(ids)),
                ));
            }
            let mut menu = props
                .lab
                .ask_mut(|lab: &mut Lab| lab.menu_page(target.as_ref()?))?;
            if matches!(target, Some(Target::Server(_))) && props.layout.hides_vault {
                menu.items.extend(props.lab.ask_mut(Lab::vault_entry));
            }
            if context.lesson.offers_map && matches!(target, Some(Target::Server(_))) {
                menu.items.push(map_entry());
            }
            Some(Rc::new(menu))
        },
    );
    let button = |(at, it): (usize, &Pressable)| {
        let onclick = callback!(
            [press, has_keyboard, it.target],
            move |event: MouseEvent| {
                *has_keyboard.borrow_mut() = false;
                press.emit((target.clone(), event.time_stamp(), event.detail() > 0));
            }
        );
        let onfocus = callback!([current, it.target], move |_| current
            .set(Some(target.clone())));
        let is_apart =
            opened.is_some() && matches!(it.target, Target::Server(id) if apart.contains(&id));
        let name = it.knob.map(|(x, bottom)| {
            let (y, size) = (it.area.y, bottom - it.area.y);
            rect(
                "name",
                Area {
                    x: x - size / 2.0,
                    y,
                    width: size,
                    height: size,
                },
            )
        });
        html! {
            <g
                key={it.id.clone()}
                role="button"
                tabindex={if at == stop { "0" } else { "-1" }}
                aria-label={it.name.clone()}
                aria-haspopup="menu"
                aria-expanded={(opened == Some(it)).to_string()}
                {onclick}
                {onfocus}
                data-kind="target"
                data-id={it.id.clone()}
                data-state={is_apart.then_some("apart")}
            >
                { rect("outline", it.area) }
                { name.unwrap_or_default() }
            </g>
        }
    };
    let perform = context.act.reform(move |command| Action::Act {
        operation: Operation::Do(command),
        watch,
    });
    let keep_focus = Callback::from(|event: MouseEvent| event.prevent_default());
    let on_preview = callback!([apart], move |servers| apart.set(servers));
    let is_of_vault =
        opened.is_some_and(|it| matches!(it.target, Target::Vault | Target::Backup(_)));
    let left_of = things
        .iter()
        .find(|it| is_of_vault && it.target == Target::Vault)
        .map(|it| it.area.x);
    let mut tools = props.tools.clone();
    let is_open = |server| opened.is_some_and(|it| it.target == Target::Server(server));
    tools.retain(|it| it.tool != Tool::Power && is_open(it.server));
    let targets = html! {
        <svg
            role="toolbar"
            aria-label={Word::Things.get(context.lang)}
            {onkeydown}
            onmousedown={keep_focus.clone()}
        >
            { for things.iter().enumerate().map(button) }
        </svg>
    };
    html! {
        <div class="hands" ref={root.clone()}>
            { scroller::around(props.scrolling.clone(), targets) }
            <svg role="none" onmousedown={keep_focus}>
                { props.layout.buttons.html(&props.tools, opened.is_some(), context.lang, &perform) }
            </svg>
            if let Some((it, menu)) = opened.zip((*menu).clone()) {
                <StageMenu
                    key={it.id.clone()}
                    {menu}
                    {tools}
                    shows_costs={props.lab.ask(|lab| lab.task().is_some())}
                    thing={it.clone()}
                    {left_of}
                    has_keyboard={*has_keyboard.borrow()}
                    stage={root}
                    {on_choice}
                    {on_preview}
                />
            }
        </div>
    }
}

fn rect(part: &'static str, area: Area) -> Html {
    html! {
        <rect
            class={format!("target-{part}")}
            x={whole(area.x)}
            y={whole(area.y)}
            width={whole(area.width)}
            height={whole(area.height)}
            rx="12"
        />
    }
}

fn focus_thing(root: &NodeRef, at: usize) {
    let selector = format!("[data-kind=target]:nth-child({})", at + 1);
    let found = root
        .cast::<Element>()
        .and_then(|it| it.query_selector(&selector).ok()?);
    // The unchecked cast is fine, because an SVG element has the same `focus` method.
    focus(found.map(JsCast::unchecked_into));
}

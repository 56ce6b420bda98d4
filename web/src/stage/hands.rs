//! Makes the objects on the stage clickable. A click pauses playback and opens a menu. Closing the menu without a choice resumes
//! playback. In a chart, a heading goes to its move, and the arrows at the sides scroll.
//!
//! The targets are invisible rectangles in a second `<svg>` over the picture, which is measured in pixels. Together they form one
//! tab stop. A mouse or a finger never leaves the focus on them, so that the arrow keys keep driving the lesson.

use std::rc::Rc;
use std::sync::Arc;

use wasm_bindgen::JsCast;
use web_sys::{Element, Node};
use yew::prelude::*;
use zablab_lab::map::MapAction;
use zablab_lab::navigation::Ui;
use zablab_lab::{Action, Lab, ServerId, Tool, ToolButton};
use zablab_view::inspect::Operation;
use zablab_view::stage::{Area, Shot, StoragePress};
use zablab_view::{Lang, Target};

use super::menu::{MenuChoice, StageMenu, map_entry};
use super::scroller::{self, Scrolling};
use super::spots::{Press, Spot, Spots};
use super::storage::{HeadSlider, PathSearch, head_key};
use super::whole;
use crate::base::lab_handle::LabHandle;
use crate::browser::focus::focus;
use crate::browser::listen::listen;
use crate::widgets::context::use_page_context;
use crate::widgets::popover::holds;
use crate::widgets::progress::in_next_frame;

crate::base::words::words! {
    Things: "Things on the stage", "画面上的对象";
    Chart: "Columns and messages of the chart", "图中的列与消息";
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    /// `None` if nothing has a menu.
    pub(super) lab: Option<LabHandle<u64>>,
    pub(super) layout: Rc<Spots>,
    /// What the lesson's tools do to each server. Power has a button that acts at once; the others are in the menu.
    pub(super) tools: Vec<ToolButton>,
    pub(super) scrolling: Option<Scrolling>,
    pub(super) on_chart_scroll: Callback<usize>,
    pub(super) shot: Arc<Shot>,
    pub(super) on_storage: Callback<StoragePress>,
}

/// A menu that is open.
#[derive(Clone, PartialEq)]
struct OpenMenu {
    /// The key of its [`Spot`].
    key: String,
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
    let (context, root, spots) = (use_page_context(), use_node_ref(), &props.layout.all);
    let open = use_state_eq(|| None::<OpenMenu>);
    let current = use_state_eq(|| None::<String>);
    // The servers that the split under the pointer or the focus would cut off.
    let apart = use_state_eq(Vec::<ServerId>::new);
    let has_keyboard = use_mut_ref(|| false);
    let is_so = |test: fn(&Lab) -> bool| props.lab.as_ref().is_some_and(|lab| lab.ask(test));
    let shown = props.lab.as_ref().map(|lab| lab.ask(Lab::shown));
    let (playing, is_task) = (is_so(Lab::plays_on), is_so(|lab| lab.task().is_some()));
    let stop = spots
        .iter()
        .position(|it| current.as_ref() == Some(&it.key));
    let stop = stop.unwrap_or_else(|| props.layout.first_stop());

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

    let on_chart_scroll = &props.on_chart_scroll;
    let press = callback!(
        [open, close, on_chart_scroll, props.on_storage, context.act],
        move |(spot, since, is_pointer): (Spot, f64, bool)| {
            let target = match spot.press {
                Press::Seek(position) => {
                    open.set(None);
                    return act.emit(Action::SeekMove(position));
                }
                Press::Scroll(row) => {
                    close.emit(());
                    return on_chart_scroll.emit(row);
                }
                Press::Storage(press) => {
                    open.set(None);
                    act.emit(Action::Hold);
                    return on_storage.emit(press);
                }
                Press::Head(_) => return,
                Press::Menu(..) if open.as_ref().is_some_and(|it| it.key == spot.key) => {
                    return close.emit(());
                }
                Press::Menu(thing, _) => thing.target,
            };
            let resumes = playing || open.as_ref().is_some_and(|it| it.resumes);
            act.emit(Action::Hold);
            let opener = gloo_utils::document()
                .active_element()
                .filter(|_| !is_pointer);
            open.set(Some(OpenMenu {
                key: spot.key,
                target,
                resumes,
                since,
                opener,
            }));
        }
    );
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
    let can_undo =
        props.lab.is_some() && (context.ui.view() == "full" || is_so(Lab::can_undo_own) || is_task);
    let is_lecture = context.ui == Ui::Present && !is_task;
    let on_focus = props.on_storage.reform(StoragePress::Focus);
    let onkeydown = callback!(
        [
            props.layout,
            props.shot,
            on_focus,
            root,
            press,
            current,
            has_keyboard,
            context.act
        ],
        move |event: KeyboardEvent| {
            let key = event.key();
            *has_keyboard.borrow_mut() = !matches!(&*key, "Tab" | "Escape");
            let to = layout.after_key(stop, &key, layout.is_chart && !is_lecture);
            match &*key {
                _ if event.ctrl_key() || event.meta_key() || event.alt_key() => return,
                // A lecture keeps the keys that its footer names and that a clicker sends.
                " " | "ArrowRight" | "ArrowLeft" | "End" if is_lecture => return,
                "PageDown" | "PageUp" if is_lecture => return,
                _ if let Some(Press::Head(head)) = layout.all.get(stop).map(|it| &it.press)
                    && let Some(key) = head_key(&key) =>
                {
                    on_focus.emit(head.after_key(key));
                }
                "Escape" if let Some(closed) = shot.focus().closed() => {
                    *has_keyboard.borrow_mut() = true;
                    event.stop_propagation();
                    on_focus.emit(closed);
                }
                _ if let Some(to) = to => {
                    current.set(layout.all.get(to).map(|it| it.key.clone()));
                    focus_thing(&root, to);
                }
                "Enter" | " " if let Some(it) = layout.all.get(stop) => {
                    press.emit((it.clone(), event.time_stamp(), false));
                }
                "z" | "Z" if can_undo => act.emit(Action::Undo),
                _ => return,
            }
            event.prevent_default();
        }
    );

    let opened_spot = open.as_ref().and_then(|open| props.layout.find(&open.key));
    let (opened, among) = match opened_spot.map(|it| &it.press) {
        Some(Press::Menu(thing, among)) => (Some(thing), among.clone()),
        _ => (None, Vec::new()),
    };
    let menu = use_memo(
        (opened.map(|it| it.target.clone()), among, shown),
        |(target, among, _)| {
            let lab = props.lab.as_ref()?;
            if among.len() > 1 {
                return Some(Rc::new(lab.ask_mut(|lab| lab.menu_of_messages(among))));
            }
            let mut menu = lab.ask_mut(|lab| lab.menu_page(target.as_ref()?))?;
            if matches!(target, Some(Target::Server(_))) && props.layout.hides_vault {
                menu.items.extend(lab.ask_mut(Lab::vault_entry));
            }
            if context.lesson.offers_map && matches!(target, Some(Target::Server(_))) {
                menu.items.push(map_entry());
            }
            Some(Rc::new(menu))
        },
    );
    let on_click = |key: &str| {
        let key = key.to_owned();
        callback!(
            [props.layout, press, current, has_keyboard],
            move |event: MouseEvent| {
                let (Some(spot), is_pointer) = (layout.find(&key), event.detail() > 0) else {
                    return;
                };
                *has_keyboard.borrow_mut() = false;
                current.set(Some(key.clone()));
                let spot = if is_pointer {
                    layout.under_finger(spot)
                } else {
                    spot
                };
                press.emit((spot.clone(), event.time_stamp(), is_pointer));
            }
        )
    };
    let body = |it: &Spot| {
        html! {
            <g
                key={it.key.clone()}
                class="column-body"
                onclick={on_click(&it.key)}
                data-kind={it.kind}
                data-id={it.id.clone()}
                data-state={(opened_spot == Some(it)).then_some("open")}
            >
                { rect("outline", it.area) }
            </g>
        }
    };
    let arrow = |(key, points): &(String, String)| {
        html! {
            <polyline
                class="arrow-line"
                points={points.clone()}
                onclick={on_click(key)}
                data-kind="arrow"
                data-id={key.clone()}
                data-state={opened_spot.filter(|it| it.key == *key).map(|_| "open")}
            />
        }
    };
    let button = |(at, it): (usize, &Spot)| {
        let onfocus = callback!([current, it.key], move |_| current.set(Some(key.clone())));
        if let Press::Head(head) = &it.press {
            return html! {
                <HeadSlider
                    key={it.key.clone()}
                    head={head.clone()}
                    zoom={props.layout.zoom}
                    is_tab_stop={at == stop}
                    {onfocus}
                    on_focus={&on_focus}
                >
                    { rect("outline", it.area) }
                </HeadSlider>
            };
        }
        let thing = it.thing();
        let is_apart = opened
            .and(thing)
            .is_some_and(|it| matches!(it.target, Target::Server(id) if apart.contains(&id)));
        let name = thing.and_then(|it| it.knob).map(|(x, bottom)| {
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
                key={it.key.clone()}
                role="button"
                tabindex={if at == stop { "0" } else { "-1" }}
                aria-label={it.name.clone()}
                aria-haspopup={thing.map(|_| "menu")}
                aria-expanded={thing.map(|_| (opened_spot == Some(it)).to_string())}
                onclick={on_click(&it.key)}
                {onfocus}
                data-kind={it.kind}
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
    let left_of = spots
        .iter()
        .filter_map(Spot::thing)
        .find(|it| is_of_vault && it.target == Target::Vault)
        .filter(|_| !props.shot.layout().is_storage())
        .map(|it| it.area.x);
    let mut tools = props.tools.clone();
    let is_open = |server| opened.is_some_and(|it| it.target == Target::Server(server));
    tools.retain(|it| it.tool != Tool::Power && is_open(it.server));
    let name = match props.layout.is_chart {
        true => Word::Chart,
        false => Word::Things,
    };
    let targets = html! {
        <svg
            role="toolbar"
            aria-label={name.get(context.lang)}
            {onkeydown}
            onmousedown={keep_focus.clone()}
        >
            { for spots.iter().enumerate().map(button) }
        </svg>
    };
    html! {
        <div class="hands" ref={root.clone()}>
            if props.layout.is_chart {
                <svg aria-hidden="true" onmousedown={keep_focus.clone()}>
                    <g>{ for props.layout.bodies.iter().map(body) }</g>
                    <g>{ for props.layout.arrows.iter().map(arrow) }</g>
                </svg>
            }
            { scroller::around(props.scrolling.clone(), targets) }
            if !props.layout.bytes.is_empty() {
                <svg aria-hidden="true" onmousedown={keep_focus.clone()}>
                    { for props.layout.bytes.iter().map(body) }
                </svg>
            }
            if let Some(place) = props.layout.search {
                <PathSearch shot={Arc::clone(&props.shot)} {place} on_focus={&on_focus} />
            }
            <svg role="none" onmousedown={keep_focus}>
                { props.layout.buttons.html(&props.tools, opened.is_some(), context.lang, &perform) }
            </svg>
            if let Some((it, menu)) = opened.zip((*menu).clone()) {
                <StageMenu
                    key={open.as_ref().map_or("", |it| &it.key)}
                    {menu}
                    {tools}
                    shows_costs={is_task}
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
    let selector = format!("[role=toolbar] > :nth-child({})", at + 1);
    let found = root
        .cast::<Element>()
        .and_then(|it| it.query_selector(&selector).ok()?);
    // The unchecked cast is fine, because an SVG element has the same `focus` method.
    focus(found.map(JsCast::unchecked_into));
}

//! Makes the objects on the stage clickable. A click pauses playback and opens a menu. Closing the menu without a choice resumes
//! playback.
//!
//! The buttons are in a second `<svg>` over the picture. It is measured in pixels, so that the small round handles on the
//! objects keep their size however the picture is scaled. Together the buttons form one tab stop.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, Node};
use yew::prelude::*;
use zablab_lab::{Action, Lab, ServerId, Tool, ToolButton};
use zablab_view::inspect::Operation;
use zablab_view::stage::{Animation, Area, Pressable, SiteButton};
use zablab_view::{Lang, Target};

use super::XHTML;
use super::menu::{MenuChoice, StageMenu};
use crate::browser::focus::focus;
use crate::browser::listen::listen;
use crate::context::use_page_context;
use crate::lab_handle::LabHandle;
use crate::widgets::icon::Icon;
use crate::widgets::popover::holds;

/// The minimum width and height of a button, in pixels. The next constant, `REACH`, is the diameter of the click area around
/// the small round handle that marks an object as clickable.
const LEAST: f32 = 24.0;
const REACH: i32 = 44;

crate::words::words! {
    Things: "Things on the stage", "舞台上的对象";
}

/// The clickable areas of the picture, in pixels relative to the element that contains it.
#[derive(PartialEq)]
pub(super) struct ClickAreas {
    things: Vec<Pressable>,
    power_buttons: Vec<(ServerId, (f32, f32))>,
    site_buttons: Vec<SiteButton>,
    button_size: f32,
}

impl ClickAreas {
    pub(super) fn of(animation: &Animation, width: u32, lab: &Lab) -> Self {
        let zoom = width as f32 / animation.area().width;
        let mut things = animation.pressables();
        things.retain(|it| lab.has_menu(&it.target));
        for it in &mut things {
            let own = it.area;
            let (width, height) = (
                (own.width * zoom).max(LEAST),
                (own.height * zoom).max(LEAST),
            );
            it.area = Area {
                x: (own.x + own.width / 2.0) * zoom - width / 2.0,
                y: (own.y + own.height / 2.0) * zoom - height / 2.0,
                width,
                height,
            };
            it.knob = it.knob.map(|(x, y)| (x * zoom, y * zoom));
        }
        let mut power_buttons = animation.power_buttons();
        for (_, (x, y)) in &mut power_buttons {
            (*x, *y) = (*x * zoom, *y * zoom);
        }
        // If the lesson limits the actions, the faults of a site are only in the menus, which check them and show their cost.
        let mut site_buttons = match lab.limits_actions() {
            true => Vec::new(),
            false => animation.site_buttons(),
        };
        for it in &mut site_buttons {
            it.center = (it.center.0 * zoom, it.center.1 * zoom);
        }
        Self {
            things,
            power_buttons,
            site_buttons,
            button_size: animation.button_size(),
        }
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) lab: LabHandle<u64>,
    pub(super) layout: Rc<ClickAreas>,
    /// What the lesson's tools do to each server. Power has a button that acts at once; the others are in the menu.
    pub(super) tools: Vec<ToolButton>,
}

/// A menu that is open.
#[derive(Clone, PartialEq)]
struct OpenMenu {
    target: Target,
    /// Whether the run was playing when the menu opened.
    resumes: bool,
}

/// The buttons, and the open menu if there is one.
#[component]
pub(super) fn Hands(props: &Props) -> Html {
    let (context, root, things) = (use_page_context(), use_node_ref(), &props.layout.things);
    let open = use_state_eq(|| None::<OpenMenu>);
    let current = use_state_eq(|| None::<Target>);
    let has_keyboard = use_mut_ref(|| false);
    let (shown, playing) = props.lab.ask(|lab| (lab.shown(), lab.is_playing()));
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
            let outside = open.is_some().then(|| {
                listen(&gloo_utils::document(), "click", move |event: &Event| {
                    // A click on an item that opens a submenu removes that item from the document. Ignore such targets, or
                    // the click would count as outside the menu and close it.
                    let at = event.target_dyn_into::<Node>().filter(Node::is_connected);
                    if at.is_some_and(|at| !holds(&root, &at)) {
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

    let press = callback!(
        [open, current, close, context.act],
        move |target: Target| {
            current.set(Some(target.clone()));
            if open.as_ref().is_some_and(|it| it.target == target) {
                return close.emit(());
            }
            let resumes = playing || open.as_ref().is_some_and(|it| it.resumes);
            act.emit(Action::Hold);
            open.set(Some(OpenMenu { target, resumes }));
        }
    );
    let watch = !context.still;
    let on_choice = callback!(
        [open, close, root, context.act, context.inspect],
        move |choice| {
            focus_thing(&root, stop);
            match choice {
                MenuChoice::Nothing => return close.emit(()),
                MenuChoice::Details => inspect.emit(open.as_ref().map(|it| it.target.clone())),
                MenuChoice::Does(operation) => act.emit(Action::Act { operation, watch }),
            }
            open.set(None);
        }
    );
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
                "ArrowRight" | "ArrowDown" => go((stop + 1) % count),
                "ArrowLeft" | "ArrowUp" => go((stop + count - 1) % count),
                "Home" => go(0),
                "End" => go(count - 1),
                "Enter" | " " => layout
                    .things
                    .get(stop)
                    .into_iter()
                    .for_each(|it| press.emit(it.target.clone())),
                "z" | "Z" => act.emit(Action::Undo),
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
            props
                .lab
                .ask_mut(|lab: &mut Lab| lab.menu_page(target.as_ref()?))
                .map(Rc::new)
        },
    );
    let pressed = |it: &Pressable| {
        let target = it.target.clone();
        callback!([press, has_keyboard], move |_: MouseEvent| {
            *has_keyboard.borrow_mut() = false;
            press.emit(target.clone());
        })
    };
    let reach = |it: &Pressable| {
        let (x, y) = it.knob?;
        Some(
            html! { <circle class="reach" cx={whole(x)} cy={whole(y)} r={(REACH / 2).to_string()} onclick={pressed(it)} /> },
        )
    };
    let button = |(at, it): (usize, &Pressable)| {
        let onfocus = callback!([current, it.target], move |_| current
            .set(Some(target.clone())));
        let own = it.area;
        html! {
            <g key={it.id.clone()} role="button" tabindex={if at == stop { "0" } else { "-1" }} aria-label={it.name.clone()} aria-haspopup="menu"
                aria-expanded={(opened == Some(it)).to_string()} onclick={pressed(it)} {onfocus} data-kind="target" data-id={it.id.clone()}>
                <rect x={whole(own.x - 3.0)} y={whole(own.y - 3.0)} width={whole(own.width + 6.0)} height={whole(own.height + 6.0)} rx="15" />
                { knob(it, props.layout.button_size <= LEAST) }
            </g>
        }
    };
    let size = props.layout.button_size;
    let power = |(server, (x, y)): &(ServerId, (f32, f32))| {
        let mut tools = props.tools.iter();
        let tool = tools.find(|it| it.server == *server && it.tool == Tool::Power)?;
        let operation = Operation::Do(tool.command.clone());
        let onclick = context.act.reform(move |_| Action::Act {
            operation: operation.clone(),
            watch,
        });
        let label = tool.label.get(context.lang);
        // The power button is not a tab stop, because the first item of the server's menu does the same.
        Some(html! {
            <foreignObject key={server.0} x={whole(x - size / 2.0)} y={whole(y - size / 2.0)} width={whole(size)} height={whole(size)}>
                <button xmlns={XHTML} type="button" class="power-knob" tabindex="-1" {onclick} title={label.to_owned()} aria-label={format!("{label} {server}")}
                    data-kind={tool.tool.word()} data-id={server.to_string()}>{ Icon::Power.html() }</button>
            </foreignObject>
        })
    };
    let site = |it: &SiteButton| {
        let operation = Operation::Do(it.command.clone());
        let onclick = context.act.reform(move |_| Action::Act {
            operation: operation.clone(),
            watch,
        });
        let icon = match (it.is_power, it.repairs) {
            (true, _) => Icon::Power,
            (false, true) => Icon::Heal,
            (false, false) => Icon::Cut,
        };
        let (x, y) = it.center;
        html! {
            <foreignObject key={it.id.clone()} x={whole(x - size / 2.0)} y={whole(y - size / 2.0)} width={whole(size)} height={whole(size)}>
                <button xmlns={XHTML} type="button" class="power-knob" {onclick} title={it.label.clone()} aria-label={it.label.clone()}
                    data-kind="site-button" data-id={it.id.clone()}>{ icon.html() }</button>
            </foreignObject>
        }
    };
    let mut tools = props.tools.clone();
    let is_open = |server| opened.is_some_and(|it| it.target == Target::Server(server));
    tools.retain(|it| it.tool != Tool::Power && is_open(it.server));
    html! {
        <div class={classes!("hands", playing.then_some("in-motion"))} ref={root.clone()}>
            <svg role="toolbar" aria-label={Word::Things.get(context.lang)} {onkeydown}>
                <g>{ for things.iter().filter_map(reach) }</g>
                <g>{ for things.iter().enumerate().map(button) }</g>
            </svg>
            <svg role="none">{ for props.layout.power_buttons.iter().filter_map(power) }</svg>
            if !props.layout.site_buttons.is_empty() {
                <svg role="none">{ for props.layout.site_buttons.iter().map(site) }</svg>
            }
            if let Some((it, menu)) = opened.zip((*menu).clone()) {
                <StageMenu key={it.id.clone()} {menu} {tools} shows_costs={props.lab.ask(|lab| lab.task().is_some())} beside={it.area} stage={root} {on_choice} />
            }
        </div>
    }
}

pub(super) fn whole(length: f32) -> String {
    (length as i32).to_string()
}

fn knob(thing: &Pressable, is_small: bool) -> Html {
    let Some((x, y)) = thing.knob else {
        return Html::default();
    };
    let (radius, size) = if is_small { (9, 14) } else { (13, 18) };
    let icon = match thing.target {
        Target::Link(..) => Icon::Cut,
        _ => Icon::Down,
    };
    html! {
        <g class="knob" transform={format!("translate({} {})", x as i32 - size / 2, y as i32 - size / 2)}>
            <circle cx={(size / 2).to_string()} cy={(size / 2).to_string()} r={radius.to_string()} />{ icon.at(size as u32) }
        </g>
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

//! The menu of an object on the stage (the animated picture of a run). It opens beside the object, or on a phone as a
//! sheet over the text.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;
use zablab_lab::task::is_fault;
use zablab_view::Lang;
use zablab_view::inspect::{Menu, MenuRow, Operation, Press};
use zablab_view::stage::Area;

use super::XHTML;
use super::hands::whole;
use crate::browser::focus::{find_all, focus};
use crate::browser::projector;
use crate::context::{Layout, use_page_context, window_size};
use crate::task::fault_mark;
use crate::widgets::icon::{Icon, icon_button};
use crate::widgets::popover::on_key;

/// The menu's width in pixels. It and the sizes below match `static/styles/story/hands.css`. A menu that is taller than
/// these sizes predict scrolls.
const WIDTH: f32 = 350.0;
/// The extra width for showing an item's cost, in an exercise that allows only a limited number of faults.
const COST_WIDTH: f32 = 70.0;
const HEAD: f32 = 76.0;
const ROW: f32 = 50.0;
const GAP: f32 = 16.0;

/// A menu item gets the icon of the first of these prefixes that its id starts with.
const ICONS: [(&str, Icon); 24] = [
    ("crash-power", Icon::Power),
    ("power", Icon::Power),
    ("crash", Icon::Close),
    ("process", Icon::Close),
    ("what-if-lost", Icon::Close),
    ("lose", Icon::Close),
    ("restart", Icon::Restart),
    ("restore", Icon::Share),
    ("pause", Icon::Freeze),
    ("resume", Icon::Thaw),
    ("heal", Icon::Heal),
    ("cut", Icon::Cut),
    ("links", Icon::Cut),
    ("isolate", Icon::Cut),
    ("disk", Icon::Disk),
    ("wipe", Icon::Trash),
    ("delete", Icon::Trash),
    ("slow", Icon::Slow),
    ("what-if-late", Icon::Slow),
    ("full", Icon::Disks),
    ("incremental", Icon::Plus),
    ("add", Icon::Plus),
    ("verify", Icon::Tick),
    ("read", Icon::Find),
];

crate::words::words! {
    Back: "Back", "返回";
    Close: "Close", "关闭";
    Details: "Details", "详情";
    OneFault: "1 fault", "1 次故障";
}

/// What the reader chose in a menu.
pub(super) enum MenuChoice {
    Nothing,
    /// Opens the inspector on the object.
    Details,
    Does(Operation),
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) menu: Rc<Menu>,
    /// Whether to mark the items that use up one of the faults that an exercise allows.
    pub(super) shows_costs: bool,
    /// The area of the object that the menu belongs to, in pixels relative to the picture.
    pub(super) beside: Area,
    pub(super) stage: NodeRef,
    pub(super) on_choice: Callback<MenuChoice>,
}

/// The menu, showing its top level or a submenu.
#[component]
pub(super) fn StageMenu(props: &Props) -> Html {
    let (context, node) = (use_page_context(), use_node_ref());
    let lang = context.lang;
    // The indices of the items that lead to the open submenu.
    let way = use_state(Vec::<usize>::new);
    use_effect_with((node.clone(), (*way).clone()), |(node, _)| {
        let lines = node.cast().map(|it| find_all(&it, "[role=menuitem]"));
        focus(lines.and_then(|it| it.into_iter().next()));
    });
    let page = page_at(&props.menu, &way);
    let choose = callback!([props.menu, props.on_choice, way], move |at: usize| {
        match page_at(&menu, &way).rows.get(at).map(|it| &it.press) {
            Some(Press::Does(operation)) => on_choice.emit(MenuChoice::Does(operation.clone())),
            Some(Press::Opens(_)) => way.set([&way[..], &[at]].concat()),
            Some(Press::Refused) | None => {}
        }
    });
    let back = callback!([way], move |()| way
        .set(way[..way.len().saturating_sub(1)].to_vec()));
    let close = props.on_choice.reform(|()| MenuChoice::Nothing);
    let onkeydown = callback!([node, choose, back, close], move |event: KeyboardEvent| {
        let key = event.key();
        match (&*key, key.parse::<usize>()) {
            _ if event.ctrl_key() || event.meta_key() || event.alt_key() => return,
            (_, Ok(number @ 1..)) => choose.emit(number - 1),
            ("ArrowLeft" | "Backspace", _) => back.emit(()),
            ("Tab", _) => close.emit(()),
            // Consume this key, or the page would treat it as "next".
            ("ArrowRight", _) => {}
            _ => return on_key(&event, &node, &close),
        }
        event.prevent_default();
    });
    let button = |icon: Icon, word: Word, id: &'static str, press: Callback<MouseEvent>| {
        icon_button(
            "btn i quiet",
            icon.html(),
            word.get(lang),
            "stage-menu",
            id,
            press,
        )
    };
    let is_sheet = context.layout == Layout::Phone;
    let inside = html! {
        <div xmlns={XHTML} class={classes!("stage-menu", is_sheet.then_some("from-below"), (page.rows.len() > 4).then_some("long"))} ref={node} role="dialog"
            aria-label={props.menu.title.get(lang).to_owned()} {onkeydown} data-kind="menu" data-id="stage">
            <div class="menu-head">
                if !way.is_empty() { { button(Icon::StepBack, Word::Back, "back", back.reform(|_| ())) } }
                <p><b>{ page.title.get(lang) }</b>{ " " }<span>{ page.about.get(lang) }</span></p>
                if context.ui.view() == "full" { { button(Icon::Find, Word::Details, "details", props.on_choice.reform(|_| MenuChoice::Details)) } }
                { button(Icon::Close, Word::Close, "close", close.reform(|_| ())) }
            </div>
            <div role="menu" aria-label={page.title.get(lang).to_owned()}>{ for page.rows.iter().enumerate().map(|(at, it)| line(it, at, lang, props.shows_costs, &choose)) }</div>
        </div>
    };
    if is_sheet {
        return inside;
    }
    let place = place(props, page.rows.len());
    html! {
        <svg class="menu-place" role="none">
            <foreignObject x={whole(place.x)} y={whole(place.y)} width={whole(place.width)} height={whole(place.height)}>{ inside }</foreignObject>
        </svg>
    }
}

fn page_at<'a>(menu: &'a Menu, way: &[usize]) -> &'a Menu {
    way.iter().fold(menu, |page, at| {
        match page.rows.get(*at).map(|it| &it.press) {
            Some(Press::Opens(next)) => next,
            _ => page,
        }
    })
}

fn line(row: &MenuRow, at: usize, lang: Lang, shows_cost: bool, choose: &Callback<usize>) -> Html {
    let is_fault =
        matches!(&row.press, Press::Does(Operation::Do(it)) if shows_cost && is_fault(it));
    let known = ICONS.iter().find(|(id, _)| row.id.starts_with(id));
    let icon = match (known, &row.press) {
        (Some((_, icon)), _) => *icon,
        _ if matches!(&*row.id, "write" | "set") => Icon::Write,
        (None, Press::Opens(_)) => Icon::More,
        (None, _) => Icon::Next,
    };
    html! {
        <button type="button" key={row.id.clone()} role="menuitem" aria-disabled={(row.press == Press::Refused).then_some("true")}
            onclick={choose.reform(move |_| at)} data-kind="verb" data-id={row.id.clone()}>
            { icon.at(20) }<span><b>{ row.label.get(lang) }</b><small>{ row.effect.get(lang) }</small></span>
            if is_fault { <em class="fault-cost">{ fault_mark(true) }<span>{ Word::OneFault.get(lang) }</span></em> }
            if at < 9 { <kbd aria-hidden="true">{ at + 1 }</kbd> }
        </button>
    }
}

/// The area for a menu, in pixels of the stage: beside its object and inside the window.
fn place(props: &Props, rows: usize) -> Area {
    let stage = props
        .stage
        .cast::<Element>()
        .map(|it| it.get_bounding_client_rect());
    let own = |length: f64| projector::own_box(length) as f32;
    let [left, top, right, height] = stage.map_or([0.0; 4], |it| {
        [it.left(), it.top(), it.width(), it.height()].map(own)
    });
    let (thing, bottom) = (props.beside, window_size().1 as f32 - top - GAP / 2.0);
    let width = WIDTH + if props.shows_costs { COST_WIDTH } else { 0.0 };
    let x = match thing.right() + GAP + width <= right {
        true => thing.right() + GAP,
        false => (thing.x - GAP - width).max(GAP / 2.0 - left),
    };
    // Start the menu low enough that the neighbouring server's icon and role stay visible and, if there is room, high
    // enough that it does not cover the page's main button.
    let (below_role, needed) = ((thing.height / 5.0).min(84.0), HEAD + ROW * rows as f32);
    let wanted = (thing.y + below_role).min((height - needed).max(2.0 * below_role));
    let y = wanted.min(bottom - needed).max(GAP / 2.0 - top);
    Area {
        x,
        y,
        width,
        height: bottom - y,
    }
}

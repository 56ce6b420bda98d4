//! The menu of an object on the stage. It opens below the object's name, or on a phone as a sheet over the text.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;
use zablab_lab::{ServerId, ToolButton};
use zablab_view::inspect::{MenuItem, MenuPage, Operation};
use zablab_view::stage::{Area, Pressable};
use zablab_view::{Lang, Target, Text};

use super::{XHTML, placed, whole};
use crate::browser::focus::{find_all, focus};
use crate::browser::{projector, styles};
use crate::widgets::context::{use_page_context, window_size};
use crate::widgets::icon::{Icon, icon_button};
use crate::widgets::menu::{MAP_ENTRY, MenuList};
use crate::widgets::popover::on_key;

/// The menu's width in pixels, and its width if the entries have a second line or show their cost.
const WIDTH: (f32, f32) = (290.0, 370.0);
/// The distance from the edges of the window.
const GAP: f32 = 6.0;
/// In a narrower window, the menu is a sheet at the bottom.
const SHEET_BELOW: u32 = 600;

crate::base::words::words! {
    Back: "Back", "返回";
    Close: "Close", "关闭";
    Details: "Details", "详情";
}

/// What the reader chose in a menu.
pub(super) enum MenuChoice {
    Nothing,
    /// A key that moves through the lesson, and that the page handles next.
    PageKey,
    /// Opens the inspector on the object.
    Details,
    Map,
    Does(Operation),
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) menu: Rc<MenuPage>,
    pub(super) tools: Vec<ToolButton>,
    /// Whether to mark the items that use up one of the faults that an exercise allows.
    pub(super) shows_costs: bool,
    /// The object that the menu belongs to, measured in pixels of the stage.
    pub(super) thing: Pressable,
    /// The x that the menu stays left of, so that the records in the vault remain in sight.
    pub(super) left_of: Option<f32>,
    /// Whether the arrow keys were moving between the objects on the stage before the menu opened.
    pub(super) has_keyboard: bool,
    pub(super) on_preview: Callback<Vec<ServerId>>,
    pub(super) stage: NodeRef,
    pub(super) on_choice: Callback<MenuChoice>,
}

/// The menu, showing its top level or a submenu.
#[component]
pub(super) fn StageMenu(props: &Props) -> Html {
    let (context, node) = (use_page_context(), use_node_ref());
    let lang = context.lang;
    // The submenus that were opened, the one shown last.
    let way = use_state(Vec::<Rc<MenuPage>>::new);
    use_effect_with((node.clone(), way.len()), |(node, _)| {
        let lines = node.cast().map(|it| find_all(&it, "[role=menuitem]"));
        focus(lines.and_then(|it| it.into_iter().next()));
    });
    let page = Rc::clone(way.last().unwrap_or(&props.menu));
    let choose = callback!([props.on_choice, way], move |item| match item {
        MenuItem::Offer(it) if it.refusal.is_none() =>
            on_choice.emit(MenuChoice::Does(it.operation)),
        MenuItem::Page(it) if it.id == MAP_ENTRY => on_choice.emit(MenuChoice::Map),
        MenuItem::Page(it) => way.set([&way[..], &[Rc::new(it)]].concat()),
        _ => {}
    });
    let pick = callback!([page, choose], move |at: usize| {
        if let Some(item) = page.items.get(at) {
            choose.emit(item.clone());
        }
    });
    let back = callback!([way], move |()| way
        .set(way[..way.len().saturating_sub(1)].to_vec()));
    let close = props.on_choice.reform(|()| MenuChoice::Nothing);
    let keeps_arrows = props.has_keyboard || !way.is_empty();
    let onkeydown = callback!(
        [node, pick, back, close, props.on_choice],
        move |event: KeyboardEvent| {
            let key = event.key();
            match (&*key, key.parse::<usize>()) {
                _ if event.ctrl_key() || event.meta_key() || event.alt_key() => return,
                (_, Ok(number)) => pick.emit(number.wrapping_sub(1)),
                // A presentation clicker sends one of these pairs.
                ("PageDown" | "PageUp", _) => return on_choice.emit(MenuChoice::PageKey),
                ("ArrowRight" | "ArrowLeft", _) if !keeps_arrows => {
                    return on_choice.emit(MenuChoice::PageKey);
                }
                ("ArrowLeft" | "Backspace", _) => back.emit(()),
                ("Tab", _) => close.emit(()),
                // Consume this key, or the page would treat it as "next".
                ("ArrowRight", _) => {}
                _ => return on_key(&event, &node, &close),
            }
            event.prevent_default();
        }
    );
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
    // A label alone does not say what a restore would undo.
    let shows_effects = matches!(props.thing.target, Target::Vault | Target::Backup(_));
    // The splits with another server are listed here directly, so the title has the attributes of their submenu.
    let pairs = (page.id == "links" && page.items.iter().any(|it| it.id() == "single"))
        .then_some("isolate-pair");
    let list = MenuList {
        shows_effects,
        preview: props.on_preview.clone(),
        lang,
        is_on_stage: true,
        shows_costs: props.shows_costs,
        tools: &props.tools,
        choose,
    };
    let is_sheet = is_sheet();
    let inside = html! {
        <div
            xmlns={XHTML}
            class={classes!("stage-menu", is_sheet.then_some("from-below"), (page.items.len() > 5).then_some("long"))}
            ref={node}
            role="dialog"
            aria-label={props.menu.title.get(lang).to_owned()}
            {onkeydown}
            data-kind="menu"
            data-id="stage"
        >
            <div class="menu-head">
                if !way.is_empty() {
                    { button(Icon::StepBack, Word::Back, "back", back.reform(|_| ())) }
                }
                <p>
                    <b data-kind={pairs.map(|_| "verb")} data-id={pairs}>
                        { page.title.get(lang) }
                    </b>
                    { " " }
                    <span>{ page.about.get(lang) }</span>
                </p>
                if context.ui.view() == "full" {
                    { button(Icon::Find, Word::Details, "details", props.on_choice.reform(|_| MenuChoice::Details)) }
                }
                { button(Icon::Close, Word::Close, "close", close.reform(|_| ())) }
            </div>
            if !page.contents.is_empty() {
                { contents(&page.contents, lang) }
            }
            <div role="menu" aria-label={page.title.get(lang).to_owned()}>
                { list.html(&page.items) }
            </div>
        </div>
    };
    if is_sheet {
        return inside;
    }
    let (column, above) = place(
        props,
        if shows_effects || props.shows_costs || !props.menu.contents.is_empty() {
            WIDTH.1
        } else {
            WIDTH.0
        },
    );
    // The empty element above the menu shrinks if the menu would reach below the window.
    let inside = html! {
        <div xmlns={XHTML} class="menu-column">
            <svg width="0" height={whole(above)} aria-hidden="true" />
            { inside }
        </div>
    };
    html! { <svg class="menu-place" role="none">{ placed(column, inside) }</svg> }
}

fn contents(rows: &[(Text, Text)], lang: Lang) -> Html {
    styles::load_once(
        "menu-contents",
        include_str!("../../../static/styles/features/menu_contents.css"),
    );
    let row = |(name, value): &(Text, Text)| {
        html! {
            <>
                <dt>{ name.get(lang) }</dt>
                <dd>{ value.get(lang) }</dd>
            </>
        }
    };
    html! {
        <dl class="menu-contents" data-kind="menu" data-id="contents">
            { for rows.iter().map(row) }
        </dl>
    }
}

pub(super) fn is_sheet() -> bool {
    window_size().0 < SHEET_BELOW
}

/// The last entry of a server's menu. It looks like a submenu, because it leads to further choices.
pub(super) fn map_entry() -> MenuItem {
    let [en, zh] = [Lang::En, Lang::Zh].map(|it| crate::base::words::Word::TryEveryMoment.get(it));
    let mut page = MenuPage::new(Text::new(en, zh), Vec::new());
    page.id = MAP_ENTRY.to_owned();
    MenuItem::Page(page)
}

/// The column of the window in which the menu stands, in pixels of the stage, and the free height that it wants above itself.
fn place(props: &Props, width: f32) -> (Area, f32) {
    let stage = props
        .stage
        .cast::<Element>()
        .map(|it| it.get_bounding_client_rect());
    let [left, top, bottom] = stage.map_or([0.0; 3], |it| {
        [it.left(), it.top(), it.bottom()].map(|it| projector::own_box(it) as f32)
    });
    let (own, window) = (props.thing.area, window_size());
    let (x, y) = props
        .thing
        .knob
        .unwrap_or((own.x + own.width / 2.0, own.bottom()));
    let last_x = window.0 as f32 - 3.0 * GAP - left - width;
    let column = Area {
        x: props
            .left_of
            .map_or(x - width / 2.0, |edge| edge - width)
            .min(last_x)
            .max(GAP - left),
        y: GAP - top,
        width,
        height: window.1 as f32 - 2.0 * GAP,
    };
    if props.menu.contents.is_empty() {
        return (column, (top + y - GAP).max(0.0));
    }
    // A snapshot stands at the foot of the stage, so a menu below it would cover the controls.
    let x = Some(own.x - GAP - width).filter(|it| left + it >= GAP);
    let beside = Area {
        x: x.unwrap_or((own.x + own.width + GAP).min(last_x)),
        height: column.height.min(bottom - GAP),
        ..column
    };
    (beside, beside.height)
}

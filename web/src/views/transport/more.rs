//! The overflow menu of a narrow playback bar, with a submenu for each entry.

use yew::prelude::*;
use zablab_lab::Transport;

use super::words::{self, Word};
use super::{BookmarkList, BranchTree, BreakpointList, GoField, branches, edits, unit_list};
use crate::base::lab_handle::LabHandle;
use crate::base::words as page;
use crate::widgets::context::{set_to, use_page_context};
use crate::widgets::popover::{Item, focus_first};

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) transport: Transport,
    pub(super) lab: LabHandle<u64>,
    pub(super) servers: u8,
    pub(super) on_link: Callback<MouseEvent>,
}

/// Whether the main menu or one of its submenus is shown.
#[derive(Clone, Copy, PartialEq, Eq)]
enum MenuPage {
    Menu,
    Branches,
    Units,
    Breakpoints,
    Bookmarks,
    Go,
}

#[component]
pub(super) fn More(props: &Props) -> Html {
    let context = use_page_context();
    let lang = context.lang;
    let shown = use_state(|| MenuPage::Menu);
    let t = &props.transport;
    let (page, first) = (use_node_ref(), use_mut_ref(|| true));
    // The pressed item disappears, so move the focus into the menu or submenu that replaces it.
    use_effect_with((page.clone(), *shown), move |(page, _)| {
        if let Some(page) = page.cast().filter(|_| !first.replace(false)) {
            focus_first(&page);
        }
    });
    let to = |page: MenuPage| set_to::<_, MouseEvent>(&shown, page);
    let inside = match *shown {
        MenuPage::Menu => {
            let name = branches::shown(lang, t);
            let (unit, _) = words::unit(lang, t.unit);
            let item = |page: MenuPage, id: &'static str, word: &'static str, note: String| {
                html! { <Item kind="more" {id} onclick={to(page)} {note} stays=true>{ word }</Item> }
            };
            return html! {
                <div ref={page}>
                    { item(MenuPage::Units, "unit", Word::Unit.get(lang), unit.to_owned()) }
                    { item(MenuPage::Go, "go", Word::GoTo.get(lang), format!("{}/{}", t.step, t.total)) }
                    { item(MenuPage::Branches, "branch", page::Word::Branch.get(lang), name) }
                    { item(MenuPage::Breakpoints, "breakpoints", Word::Breakpoints.get(lang), t.breakpoints.to_string()) }
                    { item(MenuPage::Bookmarks, "bookmarks", Word::Bookmarks.get(lang), String::new()) }
                    <hr class="msep" />
                    <Item kind="more" id="link" onclick={props.on_link.clone()}>
                        { page::Word::CopyLink.get(lang) }
                    </Item>
                    <div class="row">{ edits(&context, t) }</div>
                </div>
            };
        }
        MenuPage::Branches => html! { <BranchTree lab={props.lab.clone()} /> },
        MenuPage::Units => unit_list(&context, t.unit),
        MenuPage::Breakpoints => {
            html! { <BreakpointList lab={props.lab.clone()} servers={props.servers} /> }
        }
        MenuPage::Bookmarks => html! { <BookmarkList lab={props.lab.clone()} step={t.step} /> },
        MenuPage::Go => html! { <GoField lab={props.lab.clone()} step={t.step} /> },
    };
    html! {
        <div ref={page}>
            <Item kind="more" id="back" onclick={to(MenuPage::Menu)} stays=true>
                { "‹ " }
                { Word::Back.get(lang) }
            </Item>
            <hr class="msep" />
            { inside }
        </div>
    }
}

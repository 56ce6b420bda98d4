//! The tree panel: the in-memory znodes of one server, or the differences between two servers.
//!
//! It shows the server that is selected in the server table. The tree is one tab stop: the up and down arrows move
//! between rows, and right and left expand and collapse.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

use yew::prelude::*;
use zablab_lab::ServerId;
use zablab_view::frame::ServerRow;
use zablab_view::tree::{TreeRow, TreeView};
use zablab_view::znode::{DataView, NodeKind};

use super::chosen::{Chosen, use_chosen};
use super::markup::{bring_into_view, element, span};
use super::service_words as words;
use super::service_words::Word;
use super::tree_difference::differences;
use super::znode::znode_card;
use crate::base::lab_handle::LabHandle;
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::icon::Icon;
use crate::widgets::node_name::node_name;
use crate::widgets::picker::Picker;

/// The number of levels that are indented. Deeper ones get no further indentation.
const LEVELS: u32 = 12;
/// Up to this many servers get a button each. More are shown in a drop-down.
const BUTTONS: usize = 5;

/// The selection in the tree panel. It is kept while another panel is shown.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct TreeChoice {
    /// The server to compare the selected one with, or `None` to show the selected server's tree alone.
    pub(crate) against: Option<ServerId>,
    /// The paths of the nodes that the user has toggled: expanded if they are collapsed by default, or the other way round.
    pub(crate) toggled: BTreeSet<String>,
    /// The path of the node that the user has selected, whose details are shown. With `None`, a default node is shown.
    pub(crate) path: Option<String>,
}

impl TreeChoice {
    /// Expands or collapses a node.
    fn toggle(&mut self, path: &str) {
        if !self.toggled.remove(path) {
            self.toggled.insert(path.to_owned());
        }
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    /// The selection from when the panel was last open.
    pub(crate) last: Rc<RefCell<TreeChoice>>,
    pub(crate) rows: Vec<ServerRow>,
}

#[component]
pub(crate) fn TreePanel(props: &Props) -> Html {
    let context = use_page_context();
    let choice = use_chosen(Rc::clone(&props.last));
    let rows = &props.rows;
    let row = rows.iter().find(|row| row.id == context.selected);
    let row = row.or(rows.first());
    let server = row.map(|row| row.id);
    let against = choice.against.filter(|other| Some(*other) != server);
    let other = against.and_then(|id| rows.iter().find(|row| row.id == id));
    let alone = server.filter(|_| other.is_none());
    let asked = (props.lab.clone(), alone, choice.toggled.clone());
    let tree = use_memo(asked, |(lab, server, toggled)| {
        lab.ask(|lab| lab.tree((*server)?, toggled)).map(Rc::new)
    });
    let Some(row) = row else {
        return Html::default();
    };
    html! {
        <section
            class="service"
            aria-label={context.word(crate::base::words::Word::Tree)}
            data-kind="panel"
            data-id="tree"
        >
            { chooser(&context, row.id, other.map(|row| row.id), rows, &choice) }
            if let Some(other) = other {
                { differences(&context, &props.lab, row, other) }
            } else if let Some(view) = &*tree {
                { znodes(&context, &props.lab, row.id, view, &choice) }
            } else {
                <p class="svgone" data-kind="tree" data-id="gone">
                    { words::gone(context.lang, row) }
                </p>
            }
        </section>
    }
}

/// The controls that select the server and the one to compare it with.
fn chooser(
    context: &PageContext,
    server: ServerId,
    against: Option<ServerId>,
    rows: &[ServerRow],
    choice: &Chosen<TreeChoice>,
) -> Html {
    let none = (String::new(), Word::NoOther.get(context.lang).to_owned());
    let others = rows.iter().filter(|row| row.id != server);
    let named = others.map(|row| (row.id.0.to_string(), words::server(context.lang, row)));
    let options: Vec<(String, String)> = std::iter::once(none).chain(named).collect();
    let on_pick = choice.changing(|it, id: String| it.against = id.parse().ok().map(ServerId));
    let value = against.map(|id| id.0.to_string()).unwrap_or_default();
    html! {
        <div class="svbar">
            if rows.len() > BUTTONS {
                { server_list(context, server, rows) }
            } else {
                { server_buttons(context, server, rows) }
            }
            { labelled(context, Word::CompareWith, "compare", options, value, on_pick) }
        </div>
    }
}

/// A button for each server.
fn server_buttons(context: &PageContext, server: ServerId, rows: &[ServerRow]) -> Html {
    let one = |row: &ServerRow| {
        let id = row.id;
        let down = !row.power.has_memory();
        html! {
            <button
                type="button"
                class={classes!(down.then_some("down"))}
                aria-pressed={(id == server).to_string()}
                title={words::server(context.lang, row)}
                onclick={context.select.reform(move |_| id)}
                data-kind="tree-server"
                data-id={id.to_string()}
            >
                { id.to_string() }
            </button>
        }
    };
    html! {
        <div class="tabs" role="group" aria-label={Word::Server.get(context.lang)}>
            { for rows.iter().map(one) }
        </div>
    }
}

fn server_list(context: &PageContext, server: ServerId, rows: &[ServerRow]) -> Html {
    let named = rows
        .iter()
        .map(|row| (row.id.0.to_string(), words::server(context.lang, row)));
    let options: Vec<(String, String)> = named.collect();
    let select = context.select.clone();
    let on_pick = Callback::from(move |value: String| {
        if let Ok(id) = value.parse() {
            select.emit(ServerId(id));
        }
    });
    let value = server.0.to_string();
    labelled(
        context,
        Word::Server,
        "tree-server",
        options,
        value,
        on_pick,
    )
}

/// A picker with a visible label.
fn labelled(
    context: &PageContext,
    word: Word,
    kind: &'static str,
    options: Vec<(String, String)>,
    value: String,
    on_pick: Callback<String>,
) -> Html {
    let label = word.get(context.lang);
    let inside = html! {
        <>
            <span aria-hidden="true">{ label }</span>
            <Picker {label} class="cmp" {kind} {options} {value} {on_pick} />
        </>
    };
    element("span", "svcmp", inside)
}

/// The tree of one server, and the details of one node.
fn znodes(
    context: &PageContext,
    lab: &LabHandle,
    server: ServerId,
    view: &Rc<TreeView>,
    choice: &Chosen<TreeChoice>,
) -> Html {
    let path = choice.path.clone().unwrap_or_else(|| first(view));
    let current = view.rows.iter().position(|row| row.path == path);
    let onkeydown = keys(view, current, choice);
    html! {
        <>
            <p class="svsum" data-kind="tree" data-id="about">
                { words::about(context.lang, view) }
                if !view.removed.is_empty() {
                    <b>{ words::removed(context.lang, &view.removed.join(" ")) }</b>
                }
            </p>
            <div class="svsplit">
                <div
                    class="znodes"
                    role="tree"
                    tabindex="0"
                    {onkeydown}
                    aria-label={words::tree_of(context.lang, server)}
                    aria-activedescendant={current.map(item_id)}
                    data-kind="znodes"
                    data-id={server.to_string()}
                >
                    { for view.rows.iter().enumerate().map(|(at, row)| item(context, at, row, current, choice)) }
                    if view.more > 0 {
                        <p class="svmore" role="none">{ words::more(context.lang, view.more) }</p>
                    }
                </div>
                { znode_card(context, lab, server, path) }
            </div>
        </>
    }
}

/// The node that is selected by default: the first one other than `/` and `/zookeeper`.
fn first(view: &TreeView) -> String {
    let own = |row: &&TreeRow| !matches!(row.path.as_str(), "/" | "/zookeeper");
    let found = view.rows.iter().find(own).or(view.rows.first());
    found.map(|row| row.path.clone()).unwrap_or_default()
}

fn item_id(at: usize) -> String {
    format!("znode-{at}")
}

fn item(
    context: &PageContext,
    at: usize,
    row: &TreeRow,
    current: Option<usize>,
    choice: &Chosen<TreeChoice>,
) -> Html {
    let now = current == Some(at);
    let path = row.path.clone();
    let onclick = choice.changing(move |choice, _| choice.path = Some(path.clone()));
    // A leaf gets no toggle handler, so a click in the place of its toggle just selects the row.
    let ontoggle = (row.children > 0).then(|| {
        callback!([choice, row.path], move |event: MouseEvent| {
            event.stop_propagation();
            choice.change(|choice| choice.toggle(&path));
        })
    });
    let expanded = (row.children > 0).then(|| row.open.to_string());
    let level = row.level.min(LEVELS);
    html! {
        <div
            key={row.path.clone()}
            id={item_id(at)}
            role="treeitem"
            aria-level={row.level.to_string()}
            aria-expanded={expanded}
            aria-selected={now.to_string()}
            class={classes!("zn", format!("l{level}"), row.touched.map(|_| "touched"))}
            {onclick}
            data-kind="znode"
            data-id={row.path.clone()}
        >
            <span class={classes!("ztw", row.open.then_some("open"))} onclick={ontoggle}>
                if row.children > 0 {
                    { Icon::Down.at(14) }
                }
            </span>
            { mark(&row.kind) }
            { element("span", "zname", node_name(&row.name)) }
            { row.touched.map(|touch| span("ztouch", words::touch(touch).get(context.lang))).unwrap_or_default() }
            { preview(row.data.as_ref()) }
            { span(if row.kind == NodeKind::Persistent { "sr" } else { "zkind" }, words::kind(context.lang, &row.kind)) }
            { span("zver", format!("v{}", row.version)) }
        </div>
    }
}

/// The icon for a kind of znode: a square for persistent, a dashed one for ephemeral, a box for container, a clock for
/// TTL.
fn mark(kind: &NodeKind) -> Html {
    let (class, path) = match kind {
        NodeKind::Persistent => ("per", "M3 3H11V11H3Z"),
        NodeKind::Ephemeral { .. } => ("eph", "M3 3H11V11H3Z"),
        NodeKind::Container => ("con", "M2.500 5H11.500V11.500H2.500ZM4.500 2.500H9.500"),
        NodeKind::Ttl(_) => ("ttl", "M12 7A5 5 0 1 1 2 7A5 5 0 1 1 12 7ZM7 4V7L9 8.500"),
    };
    html! {
        <svg
            class={classes!("zmark", class)}
            width="14"
            height="14"
            viewBox="0 0 14 14"
            aria-hidden="true"
        >
            <path d={path} />
        </svg>
    }
}

/// Handles the tree's keys. Up, Down, Home and End move between rows; Right, Left, Space and Enter expand and collapse.
fn keys(
    view: &Rc<TreeView>,
    current: Option<usize>,
    choice: &Chosen<TreeChoice>,
) -> Callback<KeyboardEvent> {
    callback!([view, choice], move |event: KeyboardEvent| {
        let (rows, at) = (&view.rows, current.unwrap_or(0));
        let Some(row) = rows.get(at) else {
            return;
        };
        let (last, has_children) = (rows.len() - 1, row.children > 0);
        let parent = rows[..at].iter().rposition(|it| it.level < row.level);
        // The row to go to, or `None` to expand or collapse this one.
        let to = match event.key().as_str() {
            "ArrowUp" => Some(at.saturating_sub(1)),
            "ArrowDown" => Some(last.min(at + usize::from(current.is_some()))),
            "Home" => Some(0),
            "End" => Some(last),
            "ArrowRight" if has_children && !row.open => None,
            "ArrowRight" if has_children => Some(last.min(at + 1)),
            "ArrowLeft" if row.open => None,
            "ArrowLeft" => Some(parent.unwrap_or(at)),
            " " | "Enter" if has_children => None,
            "ArrowRight" | " " | "Enter" => Some(at),
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        match to {
            None => choice.change(|choice| choice.toggle(&row.path)),
            Some(to) => {
                show(to);
                choice.change(|choice| choice.path = Some(rows[to].path.clone()));
            }
        }
    })
}

/// Scrolls a row into view.
fn show(at: usize) {
    if let Some(row) = gloo_utils::document().get_element_by_id(&item_id(at)) {
        bring_into_view(&row);
    }
}

/// A narrow row keeps the last two bytes of a binary value, because numbers differ there.
fn preview(data: Option<&DataView>) -> Html {
    let mut start = data.map(DataView::quoted).unwrap_or_default();
    if !data.is_some_and(|it| it.hex && it.rest == 0) {
        return span("zdata", start);
    }
    let end = start.split_off(start.len().saturating_sub("00 00".len()));
    html! { <span class="zdata binary">{ span("zstart", start) }{ end }</span> }
}

//! The switch between the views of a run: a row of buttons, a menu, or entries of another menu.
//!
//! ```text
//!   View [ Servers | Messages | Clients | Storage ]        [ ⇄ Messages ▾ ]
//! ```
//! Each entry has the kind `layout`, and stays in the document while its menu is closed.

use yew::prelude::*;
use zablab_lab::Action;
use zablab_lab::navigation::{ServerDisplay, Ui};
use zablab_view::Lang;
use zablab_view::stage::StageLayout;

use super::Controls;
use super::story_words::Word as StoryWord;
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::icon::Icon;
use crate::widgets::popover::{Item, Popover, use_close};

crate::base::words::words! {
    View: "View", "视角";
    Servers: "Servers", "服务器";
    AboutServers: "memory and disks", "内存和磁盘";
    Messages: "Messages", "消息";
    AboutMessages: "a sequence chart", "时序图";
    Clients: "Clients", "客户端";
    AboutClients: "the tree and watches", "数据树和监听";
    Storage: "Storage", "存储";
    AboutStorage: "log, snapshots and backups", "日志、快照和备份";
    Table: "Table", "表格";
    AboutTable: "the logs side by side", "逐条对照各台的日志";
}

#[derive(Clone, Copy)]
struct Entry {
    icon: Icon,
    name: Word,
    about: Word,
}

const TABLE: Entry = Entry {
    icon: Icon::Grid,
    name: Word::Table,
    about: Word::AboutTable,
};

impl Entry {
    const fn of(layout: StageLayout) -> Self {
        let (icon, name, about) = match layout {
            StageLayout::Servers => (Icon::Servers, Word::Servers, Word::AboutServers),
            StageLayout::Messages => (Icon::Messages, Word::Messages, Word::AboutMessages),
            StageLayout::Clients => (Icon::Client, Word::Clients, Word::AboutClients),
            StageLayout::Storage(_) => (Icon::Disk, Word::Storage, Word::AboutStorage),
        };
        Self { icon, name, about }
    }

    fn item(
        self,
        lang: Lang,
        (kind, id): (&'static str, &'static str),
        is_shown: bool,
        onclick: Callback<MouseEvent>,
    ) -> Html {
        html! {
            <Item {kind} {id} {onclick} on={is_shown} about={self.about.get(lang)}>
                { self.icon.html() }
                { self.name.get(lang) }
            </Item>
        }
    }

    /// The button that names this entry as the present one, and opens `entries`.
    fn menu(self, lang: Lang, entries: Html) -> Html {
        let name = self.name.get(lang);
        let label =
            say!(lang, "{view}: {name}", "{view}：{name}"; view = Word::View.get(lang), name);
        let face = html! {
            <>
                { self.icon.html() }
                <span class="layout-name" aria-hidden="true">{ name }</span>
                { Icon::Down.at(12) }
            </>
        };
        html! {
            <Popover id="layout" {label} {face} class="layout-switch" keeps_children=true>
                <div class="layout-entries">{ entries }</div>
            </Popover>
        }
    }
}

/// An entry of a menu for each layout.
fn entries(context: &PageContext, shown: Option<StageLayout>) -> Html {
    let entry = |layout: StageLayout| {
        let is_shown = shown.is_some_and(|it| it.is_like(layout));
        let onclick = context.ask(Action::Layout(layout));
        Entry::of(layout).item(context.lang, ("layout", layout.word()), is_shown, onclick)
    };
    StageLayout::ALL.map(entry).into_iter().collect()
}

fn menu(context: &PageContext, shown: StageLayout, last: Option<Html>) -> Html {
    let entries = html! {
        <>
            { entries(context, Some(shown)) }
            if let Some(last) = last {
                <hr class="msep" />
                { last }
            }
        </>
    };
    Entry::of(shown).menu(context.lang, entries)
}

impl Controls {
    /// The menu in the bottom bar, with `last` below the views. An embedded page has it at the top.
    pub(crate) fn switch_in_bar(&self, context: &PageContext, last: Option<Html>) -> Html {
        let shown = self.layout.filter(|_| context.ui != Ui::Embed);
        shown.map_or_default(|shown| menu(context, shown, last))
    }

    /// The corner of an embedded page: the menu, which ends with the link to the `whole` page.
    pub(crate) fn switch_in_frame(&self, context: &PageContext, whole: Option<&str>) -> Html {
        let Some(shown) = self.layout.filter(|_| context.ui == Ui::Embed) else {
            return super::open_whole(context.lang, whole);
        };
        let link = whole.map(|address| html! { <WholePage address={address.to_owned()} /> });
        html! { <div class="frame-switch">{ menu(context, shown, link) }</div> }
    }

    /// The views at the top of a lecture's menu.
    pub(super) fn switch_in_lecture(&self, context: &PageContext) -> Html {
        html! {
            if self.layout.is_some() {
                <div class="layout-entries">{ entries(context, self.layout) }</div>
                <hr class="msep" />
            }
        }
    }
}

/// The row of buttons, for a sandbox that has the room.
pub(crate) fn row(context: &PageContext, shown: StageLayout) -> Html {
    let (lang, label) = (context.lang, Word::View.get(context.lang));
    let button = |layout: StageLayout| {
        let entry = Entry::of(layout);
        html! {
            <button
                type="button"
                aria-pressed={layout.is_like(shown).to_string()}
                onclick={context.ask(Action::Layout(layout))}
                title={entry.about.get(lang)}
                data-kind="layout"
                data-id={layout.word()}
            >
                { entry.name.get(lang) }
            </button>
        }
    };
    html! {
        <div class="layout-row">
            <span aria-hidden="true">{ label }</span>
            <div class="conf" role="group" aria-label={label}>
                { for StageLayout::ALL.map(button) }
            </div>
        </div>
    }
}

/// The menu of the full view, which also offers the table. `shown` is `None` while that is shown.
pub(crate) fn with_table(
    context: &PageContext,
    shown: Option<StageLayout>,
    on_picture: &Callback<ServerDisplay>,
) -> Html {
    let show = |picture| on_picture.reform(move |_: MouseEvent| picture);
    let (stage, table) = (ServerDisplay::Stage, ServerDisplay::Table);
    // Every layout is drawn on the stage, so a press on any of them also reaches their group.
    let entries = html! {
        <>
            <div onclick={show(stage)} data-kind="picture" data-id={stage.word()}>
                { entries(context, shown) }
            </div>
            { TABLE.item(context.lang, ("picture", table.word()), shown.is_none(), show(table)) }
        </>
    };
    shown.map_or(TABLE, Entry::of).menu(context.lang, entries)
}

#[derive(PartialEq, Properties)]
struct WholePageProps {
    address: AttrValue,
}

#[component]
fn WholePage(props: &WholePageProps) -> Html {
    let (lang, close) = (use_page_context().lang, use_close());
    html! {
        <a
            class="item"
            href={props.address.clone()}
            target="_blank"
            rel="noopener"
            onclick={close.reform(|_: MouseEvent| ())}
            data-kind="tool"
            data-id="open"
        >
            <span>{ Icon::Outward.html() }{ StoryWord::OpenInZabLab.get(lang) }</span>
        </a>
    }
}

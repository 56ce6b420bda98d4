//! Renders the entries of a menu: on the stage, in the table's menus and in the Details panel.

use yew::prelude::*;
use zablab_lab::task::is_fault;
use zablab_lab::{ServerId, ToolButton};
use zablab_view::Lang;
use zablab_view::inspect::{MenuIcon, MenuItem, Operation};

use crate::widgets::icon::{Icon, fault_mark};

crate::base::words::words! {
    OneFault: "1 fault", "1 次故障";
    Grave: "may lose data", "可能丢失数据";
}

/// The id of the entry that opens the failure map.
pub(crate) const MAP_ENTRY: &str = "map";

pub(crate) struct MenuList<'a> {
    pub(crate) lang: Lang,
    /// On the stage, entries are numbered, and a submenu is an entry to choose. Elsewhere, entries show
    /// their script line, and submenus unfold in place.
    pub(crate) is_on_stage: bool,
    /// Whether an entry's effect is its second line. Otherwise it is a tooltip.
    pub(crate) shows_effects: bool,
    /// Gets the servers that the entry under the pointer or the focus would cut off.
    pub(crate) preview: Callback<Vec<ServerId>>,
    /// Whether to mark the entries that use up one of a task's faults.
    pub(crate) shows_costs: bool,
    /// The label of an entry that does the job of one of these tools has that tool's `data-` attributes.
    pub(crate) tools: &'a [ToolButton],
    pub(crate) choose: Callback<MenuItem>,
}

impl MenuList<'_> {
    pub(crate) fn html(&self, items: &[MenuItem]) -> Html {
        let entries = items.iter().enumerate();
        entries.map(|(at, it)| self.entry(at, it)).collect()
    }

    fn entry(&self, at: usize, item: &MenuItem) -> Html {
        let (lang, is_on_stage) = (self.lang, self.is_on_stage);
        let (offer, icon, label, effect) = match item {
            MenuItem::Offer(it) => (Some(it), it.icon(), &it.label, &it.effect),
            MenuItem::Page(it) if is_on_stage => (None, it.icon, &it.title, &it.effect),
            MenuItem::Page(it) => {
                return html! {
                    <details open={at == 0} key={it.title.en.clone()}>
                        <summary>{ it.title.get(lang) }</summary>
                        { self.html(&it.items) }
                    </details>
                };
            }
        };
        let command = match offer.map(|it| (&it.operation, &it.refusal)) {
            Some((Operation::Do(command), None)) => Some(command),
            _ => None,
        };
        let tool = self.tools.iter().find(|it| Some(&it.command) == command);
        let refusal = offer.and_then(|it| it.refusal.as_ref());
        let (detailed, grave) = (offer.filter(|_| !is_on_stage), Word::Grave.get(lang));
        let (apart, others) = offer
            .filter(|_| is_on_stage)
            .and_then(|it| it.split())
            .unwrap_or_default();
        let sizes = (!apart.is_empty()).then(|| format!("{} | {others}", apart.len()));
        let split = apart
            .iter()
            .fold("split".to_owned(), |id, it| format!("{id}-{}", it.0));
        let preview = self.preview.reform(move |()| apart.clone());
        let icon = if item.id() == MAP_ENTRY {
            Icon::Grid
        } else {
            drawing(icon)
        };
        let note = refusal.or(self.shows_effects.then_some(effect));
        // A menu opens under the pointer, where a double click must destroy nothing.
        let is_destructive = offer.is_some_and(|it| it.destructive);
        let (id, item) = (item.id().to_owned(), item.clone());
        let onclick = callback!([self.choose], move |event: MouseEvent| {
            if event.detail() < 2 || !is_destructive {
                choose.emit(item.clone());
            }
        });
        html! {
            <button
                type="button"
                key={id.clone()}
                class="menu-item"
                role={is_on_stage.then_some("menuitem")}
                {onclick}
                onmouseover={preview.reform(|_| ())}
                onfocus={preview.reform(|_| ())}
                title={(note.is_none() && !effect.is_empty()).then(|| effect.get(lang).to_owned())}
                aria-disabled={refusal.map(|_| "true")}
                disabled={refusal.is_some() && !is_on_stage}
                data-kind={if is_on_stage { "verb" } else { "deed" }}
                data-id={id.clone()}
            >
                { icon.at(20) }
                <span
                    data-kind={tool.map(|it| it.tool.word())}
                    data-id={tool.map(|it| it.server.to_string())}
                >
                    <b>
                        { label.get(lang) }
                        if offer.is_none() {
                            { "…" }
                        }
                        // A destructive operation is marked with a symbol, not only with a colour.
                        if detailed.is_some_and(|it| it.destructive) {
                            <i title={grave}>
                                { "!" }
                                <span class="sr">{ grave }</span>
                            </i>
                        }
                    </b>
                    if let Some(it) = detailed.filter(|_| refusal.is_none()) {
                        <code>{ &it.line }</code>
                    } else if let Some(note) = note {
                        <small>{ note.get(lang) }</small>
                    }
                </span>
                if let Some(sizes) = sizes {
                    <small class="split-sizes" data-kind="verb" data-id={split}>{ sizes }</small>
                }
                if self.shows_costs && command.is_some_and(is_fault) {
                    <em class="fault-cost">
                        { fault_mark(true) }
                        <span>{ Word::OneFault.get(lang) }</span>
                    </em>
                }
                if is_on_stage && at < 9 {
                    <kbd aria-hidden="true">{ at + 1 }</kbd>
                }
            </button>
        }
    }
}

pub(crate) const fn drawing(icon: MenuIcon) -> Icon {
    match icon {
        MenuIcon::Power => Icon::Power,
        MenuIcon::Kill => Icon::Close,
        MenuIcon::Restart => Icon::Restart,
        MenuIcon::Freeze => Icon::Freeze,
        MenuIcon::Resume => Icon::Thaw,
        MenuIcon::Cut => Icon::Cut,
        MenuIcon::Heal => Icon::Heal,
        MenuIcon::Slow => Icon::Slow,
        MenuIcon::Disk => Icon::Disk,
        MenuIcon::Delete => Icon::Trash,
        MenuIcon::Backup => Icon::Disks,
        MenuIcon::Add => Icon::Plus,
        MenuIcon::Verify => Icon::Tick,
        MenuIcon::Restore => Icon::Share,
        MenuIcon::Read => Icon::Find,
        MenuIcon::Write => Icon::Write,
        MenuIcon::More => Icon::More,
        _ => Icon::Next,
    }
}

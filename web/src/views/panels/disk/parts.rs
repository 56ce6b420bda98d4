//! The parts of a file: the records of a log or the items of a snapshot. They are shown as a row of cells, like those
//! of the server table, or as a list. Both are paged.

use yew::prelude::*;
use zablab_view::disk::{FileSelection, FileView, PartRow, Pick, Safety};

use super::choice::DiskChoice;
use super::room::RowCapacity;
use super::words::{self, Word};
use crate::views::panels::chosen::Chosen;
use crate::views::panels::markup::span;
use crate::widgets::context::PageContext;
use crate::widgets::icon::Icon;

/// Renders the file's parts (log records or snapshot items) near the selected one as a row of cells.
pub(super) fn cells(context: &PageContext, file: &FileView, choice: &Chosen<DiskChoice>) -> Html {
    let lang = context.lang;
    let now = file.part.as_ref().map_or(0, |part| part.row.number);
    let open = |number: usize| picking(file, choice, number);
    html! {
        <div class="drail" role="group" aria-label={Word::Parts.get(lang)}>
            { arrow(Word::Earlier.get(lang), "part-back", Icon::Back, (now > 0).then(|| open(now - 1))) }
            <div class="dcells">
                { for file.rows.iter().map(|row| cell(context, row, row.number == now, open(row.number))) }
            </div>
            { arrow(Word::Later.get(lang), "part-next", Icon::Forward, (now + 1 < file.parts).then(|| open(now + 1))) }
        </div>
    }
}

/// The buttons that jump to the newest record, choose between showing fields and bytes, and toggle the list of records.
pub(super) fn switch(
    context: &PageContext,
    room: RowCapacity,
    choice: &Chosen<DiskChoice>,
) -> Html {
    let one = |word: Word, id: &'static str, now: bool, new: DiskChoice| {
        html! {
            <button
                type="button"
                class="dpin"
                aria-pressed={now.to_string()}
                onclick={choice.changing(move |choice, _| *choice = new.clone())}
                data-kind="disk"
                data-id={id}
            >
                { word.get(context.lang) }
            </button>
        }
    };
    let show = |list: bool, bytes: bool| DiskChoice {
        list,
        bytes,
        first: None,
        ..DiskChoice::clone(choice)
    };
    let newest = DiskChoice {
        shown: FileSelection::default(),
        ..show(false, choice.bytes)
    };
    let record = !choice.list;
    let follows = record && choice.shown == FileSelection::default();
    html! {
        <div class="dswitch">
            { one(Word::Newest, "newest", follows, newest) }
            if room.either {
                { one(Word::Fields, "fields", record && !choice.bytes, show(false, false)) }
                { one(Word::Bytes, "bytes", record && choice.bytes, show(false, true)) }
            }
            { one(Word::List, "list", choice.list, show(record, choice.bytes)) }
        </div>
    }
}

fn cell(context: &PageContext, row: &PartRow, now: bool, onclick: Callback<MouseEvent>) -> Html {
    let name = words::cell(context.lang, row);
    let text = match (row.zxid, row.about.rsplit('/').next()) {
        (Some(zxid), _) => zxid.counter.to_string(),
        (None, None | Some("")) => row.word.get(context.lang).to_owned(),
        (None, Some(name)) => name.to_owned(),
    };
    let named = row.zxid.is_none().then_some("named");
    html! {
        <button
            key={row.number}
            type="button"
            class={classes!("dcell", safety_class(row.safety), (!row.good).then_some("dbroke"), named)}
            aria-pressed={now.to_string()}
            aria-label={name}
            {onclick}
            data-kind="disk-part"
            data-id={row.number.to_string()}
        >
            { span("", text) }
        </button>
    }
}

/// The paged list of parts.
pub(super) fn list(
    context: &PageContext,
    file: &FileView,
    room: RowCapacity,
    choice: &Chosen<DiskChoice>,
) -> Html {
    let lang = context.lang;
    let last = file.first + file.rows.len();
    let go = |first: usize| choice.changing(move |choice, _| choice.first = Some(first));
    let (back, on) = (file.first > 0, last < file.parts);
    let now = file.part.as_ref().map(|part| part.row.number);
    html! {
        <div class="dlist" data-kind="disk-list" data-id={file.name.clone()}>
            <div class="drail turns">
                { arrow(Word::First.get(lang), "list-first", Icon::First, back.then(|| go(0))) }
                { arrow(Word::Earlier.get(lang), "list-back", Icon::Back, back.then(|| go(file.first.saturating_sub(room.list)))) }
                { span("dwin", words::window(file.first + 1, last, file.parts)) }
                { arrow(Word::Later.get(lang), "list-next", Icon::Forward, on.then(|| go(last))) }
                { arrow(Word::Last.get(lang), "list-last", Icon::NextNotable, on.then(|| go(file.parts))) }
            </div>
            <table class="dparts">
                <thead>
                    <tr>
                        <th scope="col" class="n">{ Word::Offset.get(lang) }</th>
                        <th scope="col">{ "zxid" }</th>
                        <th scope="col">{ Word::What.get(lang) }</th>
                        <th scope="col" class="n">{ "B" }</th>
                    </tr>
                </thead>
                <tbody>
                    { for file.rows.iter().map(|row| list_row(context, row, now, picking(file, choice, row.number))) }
                </tbody>
            </table>
        </div>
    }
}

fn list_row(
    context: &PageContext,
    row: &PartRow,
    now: Option<usize>,
    onclick: Callback<MouseEvent>,
) -> Html {
    let name = words::cell(context.lang, row);
    let zxid = row.zxid.map(|zxid| zxid.to_string()).unwrap_or_default();
    html! {
        <tr
            key={row.number}
            class={classes!((now == Some(row.number)).then_some("sel"), (!row.good).then_some("bad"))}
        >
            <td class="n">{ row.at }</td>
            <td>{ zxid }</td>
            <td class="dwhat">
                <button
                    type="button"
                    aria-label={name}
                    {onclick}
                    data-kind="disk-part"
                    data-id={row.number.to_string()}
                >
                    <span class={classes!("dmark", safety_class(row.safety))} />
                    { row.word.get(context.lang) }
                    { " " }
                    { &row.about }
                </button>
            </td>
            <td class="n">{ row.len }</td>
        </tr>
    }
}

/// A callback that selects a part of the current file.
fn picking(file: &FileView, choice: &Chosen<DiskChoice>, number: usize) -> Callback<MouseEvent> {
    let name = file.name.clone();
    choice.changing(move |choice, _| {
        choice.open(Some(name.clone()), Pick::Number(number));
        choice.list = false;
    })
}

/// The CSS class that shows whether bytes survive a power loss.
pub(super) const fn safety_class(safety: Safety) -> &'static str {
    match safety {
        Safety::Durable => "yd",
        Safety::Pending => "yp",
        Safety::Dropped => "yx",
        Safety::Zeros => "yz",
    }
}

/// A paging button, disabled if it has no callback.
fn arrow(
    name: impl Into<AttrValue>,
    id: impl Into<AttrValue>,
    icon: Icon,
    onclick: Option<Callback<MouseEvent>>,
) -> Html {
    html! {
        <button
            type="button"
            class="dturn"
            aria-label={name.into()}
            disabled={onclick.is_none()}
            {onclick}
            data-kind="disk-turn"
            data-id={id.into()}
        >
            { icon.at(12) }
        </button>
    }
}

/// The previous button, the current range and the next button.
pub(super) fn pager(
    context: &PageContext,
    name: Word,
    id: &'static str,
    window: String,
    back: Option<Callback<MouseEvent>>,
    on: Option<Callback<MouseEvent>>,
) -> Html {
    let label = |to: Word| format!("{}: {}", name.get(context.lang), to.get(context.lang));
    html! {
        <div class="dpager">
            { arrow(label(Word::Earlier), format!("{id}-back"), Icon::Back, back) }
            { span("dwin", window) }
            { arrow(label(Word::Later), format!("{id}-next"), Icon::Forward, on) }
        </div>
    }
}

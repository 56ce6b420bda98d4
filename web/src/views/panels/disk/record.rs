//! Shows one part of a file, such as a log record, in detail: a table of its fields, and a hex dump below. The field
//! selected by mouse or arrow keys is highlighted in both and described in the last line.

use std::rc::Rc;

use yew::prelude::*;
use zablab_lab::ServerId;
use zablab_view::Lang;
use zablab_view::disk::{FieldView, FileView, PartView, Safety, Tone};
use zablab_view::frame::Zx;

use super::hex::hex;
use super::parts::pager;
use super::room::RowCapacity;
use super::words::{self, Word};
use crate::views::panels::markup::{element, span};
use crate::widgets::context::{PageContext, set_to, use_page_context};

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) file: Rc<Option<FileView>>,
    pub(super) server: ServerId,
    pub(super) room: RowCapacity,
    pub(super) lens: Option<Zx>,
    /// Whether to show bytes instead of fields, if there is no room for both.
    pub(super) bytes: bool,
}

/// Tracks which field is hovered or selected.
#[derive(Clone)]
pub(super) struct Pointer {
    /// The field under the mouse.
    hover: UseStateHandle<Option<usize>>,
    /// The field selected by a click or a key.
    cursor: UseStateHandle<Option<usize>>,
    fields: usize,
}

impl Pointer {
    /// The highlighted field.
    pub(super) fn at(&self) -> Option<usize> {
        self.hover.or(*self.cursor).filter(|at| *at < self.fields)
    }

    /// A callback that highlights a field while the mouse is over it.
    pub(super) fn over<E: 'static>(&self, field: Option<usize>) -> Callback<E> {
        set_to(&self.hover, field)
    }

    /// A callback that selects a field.
    pub(super) fn choose(&self, field: usize) -> Callback<MouseEvent> {
        set_to(&self.cursor, Some(field))
    }

    /// A callback that moves the selection with the arrow keys.
    pub(super) fn keys(&self) -> Callback<KeyboardEvent> {
        let (hover, cursor) = (self.hover.clone(), self.cursor.clone());
        let last = self.fields.saturating_sub(1);
        let at = self.at();
        Callback::from(move |event: KeyboardEvent| {
            let to = match event.key().as_str() {
                "ArrowDown" | "ArrowRight" => at.map_or(0, |at| last.min(at + 1)),
                "ArrowUp" | "ArrowLeft" => at.map_or(last, |at| at.saturating_sub(1)),
                "Home" => 0,
                "End" => last,
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            hover.set(None);
            cursor.set(Some(to));
        })
    }
}

#[component]
pub(super) fn RecordCard(props: &Props) -> Html {
    let context = use_page_context();
    let room = props.room;
    let file = (*props.file).as_ref();
    let found = file.and_then(|file| Some((file, file.part.as_ref()?)));
    let pointer = Pointer {
        hover: use_state_eq(|| None),
        cursor: use_state_eq(|| None),
        fields: found.map_or(0, |(_, part)| part.fields.len()),
    };
    let pages = use_state_eq(|| (0_usize, 0_usize));
    let Some((file, part)) = found else {
        return Html::default();
    };
    let (fpage, bpage) = *pages;
    // While a field is highlighted, show the page that contains it, whichever page the user had turned to.
    let per_page = room.lines * room.bytes;
    let fpage = pointer.at().map_or(fpage, |at| at / room.fields);
    let bpage = pointer.at().map_or(bpage, |at| {
        page_with(&part.fields[at], part.row.at, per_page, bpage)
    });
    let turn = |fields: usize, bytes: usize| {
        callback!([pages, pointer], move |_: MouseEvent| {
            pointer.cursor.set(None);
            pages.set((fields, bytes));
        })
    };
    let lang = context.lang;
    let (all, shown) = (part.fields.len(), fpage * room.fields);
    let more_fields = (all > room.fields).then(|| {
        let window = words::window(shown + 1, all.min(shown + room.fields), all);
        let back = (fpage > 0).then(|| turn(fpage - 1, bpage));
        let on = (shown + room.fields < all).then(|| turn(fpage + 1, bpage));
        pager(&context, Word::MoreFields, "fields", window, back, on)
    });
    let len = part.row.len.min(file.hex.bytes.len() as u64) as usize;
    let start = (bpage * per_page).min(len);
    let end = len.min(start + per_page);
    let more_bytes = (len > per_page).then(|| {
        let window = words::window(start + 1, end, len);
        let back = (bpage > 0).then(|| turn(fpage, bpage - 1));
        let on = (end < len).then(|| turn(fpage, bpage + 1));
        pager(&context, Word::MoreBytes, "bytes", window, back, on)
    });
    let both = !room.either;
    html! {
        <div
            class="drec"
            onmouseleave={pointer.over(None)}
            data-kind="disk-record"
            data-id={part.row.number.to_string()}
        >
            if both || !props.bytes {
                { table(&context, part, &pointer, shown, props) }
            }
            if both || props.bytes {
                { hex(&context, file, part, &pointer, start..end, room.bytes) }
            }
            <div class="dfoot">
                { named(lang, part, &pointer) }
                if both || !props.bytes {
                    { more_fields.unwrap_or_default() }
                }
                if both || props.bytes {
                    { more_bytes.unwrap_or_default() }
                }
            </div>
        </div>
    }
}

/// The index of a page of the hex dump that shows some of the field's bytes. The current page, `open`, is preferred.
fn page_with(field: &FieldView, base: u64, per_page: usize, open: usize) -> usize {
    let first = (field.at - base) as usize / per_page;
    let last = (field.at + field.len.max(1) - 1 - base) as usize / per_page;
    open.clamp(first, last)
}

/// The caption of a part: what it is, its offset, and what is wrong with it.
pub(super) fn caption(lang: Lang, file: &FileView) -> Html {
    let Some(part) = &file.part else {
        return Html::default();
    };
    let row = &part.row;
    let bad = !part.verdict.is_empty();
    html! {
        <p class="dcap">
            { words::place(lang, file, row) }
            if let Some(zxid) = row.zxid {
                <b>{ zxid.to_string() }</b>
                { words::stands(lang, row.len, row.at) }
            }
            if row.safety != Safety::Durable {
                { span(if row.safety == Safety::Pending { "dbadge yp" } else { "dbadge yx" }, words::safety(lang, row.safety)) }
            }
            if bad {
                { element("em", "bad", part.verdict.get(lang).to_owned().into()) }
            }
        </p>
    }
}

fn table(
    context: &PageContext,
    part: &PartView,
    pointer: &Pointer,
    shown: usize,
    props: &Props,
) -> Html {
    let (active, room) = (pointer.at(), props.room);
    let window = part.fields.iter().enumerate().skip(shown).take(room.fields);
    let open = part.row.zxid.is_some() && part.row.zxid == props.lens;
    html! {
        <table
            class="dfields"
            role="grid"
            tabindex="0"
            onkeydown={pointer.keys()}
            aria-label={Word::Fields.get(context.lang)}
            aria-activedescendant={active.map(field_id)}
            data-kind="disk-fields"
            data-id={props.server.to_string()}
        >
            <tbody>
                { for window.map(|(at, field)| field_row(context.lang, at, field, open, pointer)) }
            </tbody>
        </table>
    }
}

fn field_id(at: usize) -> String {
    format!("disk-field-{at}")
}

fn field_row(lang: Lang, at: usize, field: &FieldView, open: bool, pointer: &Pointer) -> Html {
    let active = pointer.at() == Some(at);
    let tone = match field.tone {
        Tone::Plain => None,
        Tone::Good => Some("ok"),
        Tone::Bad => Some("bad"),
        Tone::Key => Some(if open { "key lens2" } else { "key" }),
    };
    // For a long field, show only the first six bytes, which leaves room for the number of remaining bytes, as in `+58`.
    let (bytes, more) = match field.len > field.head.len() as u64 {
        true => (&field.head[..6], Some(format!("+{}", field.len - 6))),
        false => (&field.head[..], None),
    };
    html! {
        <tr
            id={field_id(at)}
            role="row"
            aria-selected={active.to_string()}
            class={classes!(tone)}
            onmouseenter={pointer.over(Some(at))}
            onclick={pointer.choose(at)}
            data-kind="disk-field"
            data-id={field.name}
        >
            <td class="off" role="gridcell">{ field.at }</td>
            <th scope="row" role="rowheader">{ field.name }</th>
            <td class="by" role="gridcell">
                { pairs(bytes) }
                if let Some(more) = more {
                    { " " }
                    { element("i", "", more.into()) }
                }
            </td>
            <td class="val" role="gridcell">{ field.meaning.get(lang) }</td>
        </tr>
    }
}

/// Formats bytes in hex: `00 ff 12`.
pub(super) fn pairs(bytes: &[u8]) -> String {
    let pairs: Vec<String> = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
    pairs.join(" ")
}

/// The range, name and meaning of the highlighted field.
fn named(lang: Lang, part: &PartView, pointer: &Pointer) -> Html {
    let Some(field) = pointer.at().map(|at| &part.fields[at]) else {
        return html! { <p class="dsaid">{ Word::Hint.get(lang) }</p> };
    };
    let last = field.at + field.len.max(1) - 1;
    let place = if last > field.at {
        format!("{}–{last}", field.at)
    } else {
        field.at.to_string()
    };
    html! {
        <p class="dsaid" data-kind="disk-named" data-id={field.name}>
            { span("off", place) }
            { " " }
            <b>{ field.name }</b>
            { " " }
            { span("", field.meaning.get(lang).to_owned()) }
            { span("dabout", field.about.get(lang).to_owned()) }
        </p>
    }
}

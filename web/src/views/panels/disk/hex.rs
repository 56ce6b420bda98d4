//! The hex dump: offsets, bytes and ASCII. Consecutive bytes of one field form one span, coloured by the kind of field
//! and marked by whether it survives a power loss.

use std::ops::Range;

use yew::prelude::*;
use zablab_view::disk::{FieldGroup, FieldView, FileView, HexView, PartView, Safety, Tone};

use super::parts::safety_class;
use super::record::{Pointer, pairs};
use super::words::Word;
use crate::views::panels::markup::span;
use crate::widgets::context::PageContext;

/// Renders the bytes in `range`, which counts from the start of the selected part of the file, such as a log record.
pub(super) fn hex(
    context: &PageContext,
    file: &FileView,
    part: &PartView,
    pointer: &Pointer,
    range: Range<usize>,
    per_line: usize,
) -> Html {
    let active = pointer.at();
    let hex = &file.hex;
    let row = |start: usize| {
        let runs = runs(part, hex, start..range.end.min(start + per_line));
        html! {
            <div class="dhrow" role="none">
                <span class="off" aria-hidden="true">{ hex.from + start as u64 }</span>
                <span class="dhb" role="none">
                    { for runs.iter().map(|run| bytes(context, part, hex, pointer, run)) }
                </span>
                <span class="dha" aria-hidden="true">
                    { for runs.iter().map(|run| letters(hex, pointer, run)) }
                </span>
            </div>
        }
    };
    html! {
        <div
            class="dhex"
            role="listbox"
            tabindex="0"
            onkeydown={pointer.keys()}
            aria-label={Word::Bytes.get(context.lang)}
            aria-activedescendant={active.map(|at| format!("disk-byte-{at}"))}
            data-kind="disk-bytes"
            data-id={part.row.number.to_string()}
        >
            { for range.clone().step_by(per_line).map(row) }
        </div>
    }
}

/// Bytes of one field in one row.
struct FieldBytes {
    field: usize,
    bytes: Range<usize>,
    safety: Safety,
}

fn runs(part: &PartView, hex: &HexView, range: Range<usize>) -> Vec<FieldBytes> {
    let mut runs: Vec<FieldBytes> = Vec::new();
    for byte in range {
        let at = hex.from + byte as u64;
        let has_it = |field: &FieldView| (field.at..field.at + field.len).contains(&at);
        let field = part.fields.iter().position(has_it).unwrap_or(usize::MAX);
        let safety = hex.stretches.iter().find(|(end, _)| at < *end);
        let safety = safety.map_or(Safety::Durable, |(_, safety)| *safety);
        match runs.last_mut() {
            Some(run) if run.field == field && run.safety == safety => run.bytes.end = byte + 1,
            _ => runs.push(FieldBytes {
                field,
                bytes: byte..byte + 1,
                safety,
            }),
        }
    }
    runs
}

fn bytes(
    context: &PageContext,
    part: &PartView,
    hex: &HexView,
    pointer: &Pointer,
    run: &FieldBytes,
) -> Html {
    let Some(field) = part.fields.get(run.field) else {
        return span("", pairs(&hex.bytes[run.bytes.clone()]));
    };
    let on = pointer.at() == Some(run.field);
    let class = classes!(
        "db",
        colour(field),
        safety_class(run.safety),
        on.then_some("on")
    );
    let text = pairs(&hex.bytes[run.bytes.clone()]);
    let first = hex.from + run.bytes.start as u64 == field.at;
    let over = pointer.over(Some(run.field));
    let onclick = pointer.choose(run.field);
    if !first {
        return html! {
            <span {class} aria-hidden="true" onmouseenter={over} {onclick}>{ text }</span>
        };
    }
    // The accessible name must include the visible text.
    let said = format!("{text} {} {}", field.name, field.meaning.get(context.lang));
    html! {
        <span
            {class}
            role="option"
            id={format!("disk-byte-{}", run.field)}
            aria-selected={on.to_string()}
            aria-label={said}
            onmouseenter={over}
            {onclick}
            data-kind="disk-byte"
            data-id={field.name}
        >
            { text }
        </span>
    }
}

fn letters(hex: &HexView, pointer: &Pointer, run: &FieldBytes) -> Html {
    let letter = |byte: &u8| match byte {
        b'!'..=b'~' => char::from(*byte),
        _ => '.',
    };
    let text: String = hex.bytes[run.bytes.clone()].iter().map(letter).collect();
    let on = pointer.at() == Some(run.field);
    let class = classes!(safety_class(run.safety), on.then_some("on"));
    html! { <span {class}>{ text }</span> }
}

/// The CSS class that colours a field.
fn colour(field: &FieldView) -> &'static str {
    match (field.tone, field.group) {
        (Tone::Bad, _) => "kbad",
        (Tone::Good, _) => "kok",
        (_, FieldGroup::Frame) => "kframe",
        (_, FieldGroup::Head) => "khead",
        (_, FieldGroup::Zxid) => "kzxid",
        (_, FieldGroup::Body) => "kbody",
        (_, FieldGroup::Digest) => "kdigest",
        (_, FieldGroup::Blank) => "kblank",
    }
}

//! The table of a disk's files. For each file it shows how many bytes are durable and how many still wait for an fsync.

use yew::prelude::*;
use zablab_view::disk::{DiskView, FileRow, Pick};

use super::choice::DiskChoice;
use super::parts::pager;
use super::room::RowCapacity;
use super::words::{self, Word};
use crate::base::words::Word as PageWord;
use crate::views::panels::chosen::Chosen;
use crate::views::panels::markup::span;
use crate::widgets::context::PageContext;
use crate::widgets::percent::percent;
use crate::widgets::picker::Picker;

pub(super) fn files(
    context: &PageContext,
    view: &DiskView,
    shown: Option<&str>,
    room: RowCapacity,
    choice: &Chosen<DiskChoice>,
) -> Html {
    let lang = context.lang;
    let all = view.files.len();
    let is_shown = |file: &FileRow| Some(file.name.as_str()) == shown;
    let at = view.files.iter().position(is_shown).unwrap_or(0);
    let first = at
        .saturating_sub(room.files / 2)
        .min(all.saturating_sub(room.files));
    let window = &view.files[first..(first + room.files).min(all)];
    let on_pick = choice.changing(|choice, name| choice.open(Some(name), Pick::Newest));
    let open = |name: &str| {
        let name = name.to_owned();
        on_pick.reform(move |_: MouseEvent| name.clone())
    };
    if room.files == 0 {
        let option = |file: &FileRow| (file.name.clone(), listed(context, file));
        let options: Vec<_> = view.files.iter().map(option).collect();
        let value = shown.unwrap_or_default().to_owned();
        return html! {
            <Picker
                label={Word::File.get(lang)}
                class="cmp"
                kind="disk-file"
                {options}
                {value}
                {on_pick}
            />
        };
    }
    let more = (all > room.files).then(|| {
        let window = words::window(first + 1, first + window.len(), all);
        let back = (at > 0).then(|| open(&view.files[at - 1].name));
        let on = view.files.get(at + 1).map(|next| open(&next.name));
        pager(context, Word::MoreFiles, "files", window, back, on)
    });
    html! {
        <table class="dfiles">
            <thead>
                <tr>
                    <th scope="col">
                        <span class="dfhead">{ "version-2/" }{ more.unwrap_or_default() }</span>
                    </th>
                    <th scope="col">{ span("sr", Word::Filled.get(lang)) }</th>
                    <th scope="col" class="n">{ PageWord::OnDisk.get(lang) }</th>
                    <th scope="col" class="n">{ PageWord::Pending.get(lang) }</th>
                </tr>
            </thead>
            <tbody>
                { for window.iter().map(|file| row(context, file, is_shown(file), open(&file.name))) }
            </tbody>
        </table>
    }
}

/// The label of a file in the drop-down that replaces the table when there is little room.
fn listed(context: &PageContext, file: &FileRow) -> String {
    let mut text = format!("{}: {}", file.name, file.durable);
    if file.pending > 0 {
        let pending = PageWord::Pending.get(context.lang);
        text.push_str(&format!(" + {} {pending}", file.pending));
    }
    text
}

fn row(context: &PageContext, file: &FileRow, now: bool, onclick: Callback<MouseEvent>) -> Html {
    let note = words::file_note(context.lang, file);
    let loud = file.lost > 0 || file.back > 0 || file.name_pending;
    html! {
        <tr key={file.name.clone()} class={classes!(now.then_some("sel"))}>
            <th scope="row">
                <button
                    type="button"
                    aria-pressed={now.to_string()}
                    {onclick}
                    data-kind="disk-file"
                    data-id={file.name.clone()}
                >
                    { &file.name }
                </button>
            </th>
            <td class="fb">
                if let Some(note) = note {
                    { span(if loud { "dfnote loud" } else { "sr" }, note) }
                }
                if !loud {
                    { bar(file) }
                }
            </td>
            <td class="n">{ file.durable }</td>
            <td class={classes!("n", "p", (file.pending > 0).then_some("on"))}>{ file.pending }</td>
        </tr>
    }
}

/// A bar that shows durable bytes solid and pending bytes dashed.
fn bar(file: &FileRow) -> Html {
    let share = |bytes: u64| percent(bytes * 100_000 / file.data().max(1));
    html! {
        <svg width="64" height="8" aria-hidden="true">
            <rect class="alloc" x="0.5" y="0.5" width="63" height="7" />
            <rect class="durb" width={share(file.durable)} height="8" />
            if file.pending > 0 {
                <rect
                    class="pendb"
                    x={share(file.durable)}
                    y="0.5"
                    width={share(file.pending)}
                    height="7"
                />
            }
        </svg>
    }
}

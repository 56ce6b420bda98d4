//! The disk column of the server table. It shows how many bytes are durable and how many wait for an fsync, as numbers and
//! as a bar. All rows use the same scale.

use std::sync::Arc;

use yew::prelude::*;
use zablab_view::Target;
use zablab_view::frame::{ByteScale, DiskRow, Frame, InLog, Phase, ServerRow};

use crate::base::words::{self, Word};
use crate::widgets::context::use_page_context;
use crate::widgets::percent::percent;

#[derive(Properties)]
pub(super) struct Props {
    pub(super) frame: Arc<Frame>,
    /// The index of the server's row in `frame.servers`.
    pub(super) at: usize,
}

/// Compares only what the disk cell draws, so that other changes in the frame cause no render.
impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        let note = |row: &ServerRow| {
            (
                row.id,
                row.phase,
                row.accepted,
                row.current,
                is_ahead_of_log(row),
            )
        };
        let same = |a: &ServerRow, b: &ServerRow| note(a) == note(b) && a.disk == b.disk;
        let rows = self.row().zip(other.row());
        self.frame.scale == other.frame.scale && rows.is_some_and(|(a, b)| same(a, b))
    }
}

impl Props {
    fn row(&self) -> Option<&ServerRow> {
        self.frame.servers.get(self.at)
    }
}

/// The disk column of one row.
#[component]
pub(super) fn DiskCell(props: &Props) -> Html {
    let context = use_page_context();
    let Some(row) = props.row() else {
        return Html::default();
    };
    let scale = &props.frame.scale;
    let disk = &row.disk;
    let fault = match disk {
        DiskRow { full: true, .. } => Some(context.word(Word::DiskFull).to_owned()),
        DiskRow { lying: true, .. } => Some(context.word(Word::DiskLying).to_owned()),
        DiskRow { slow: 2.., .. } => Some(words::slow_disk(context.lang, disk.slow)),
        DiskRow { replaced: true, .. } => Some(context.word(Word::LogReplaced).to_owned()),
        _ => None,
    };
    let (accepted, current) = words::epochs(context.lang);
    // Show a server's epochs until it serves again, because they decide how it rejoins and nothing else in its row shows
    // them.
    let serves = row.phase == Some(Phase::Broadcast);
    let own_file = disk
        .file
        .as_ref()
        .filter(|_| scale.file.is_none() && serves);
    let (id, file) = (row.id, disk.file.clone());
    let looked = file.clone().map(|name| Target::File(id, name));
    let pressed = looked.is_some() && context.inspected == looked;
    let onclick = context.look_at(looked.unwrap_or(Target::Server(id)));
    html! {
        <button
            type="button"
            class="dk"
            {onclick}
            aria-pressed={pressed.to_string()}
            data-kind="disk"
            data-id={id.to_string()}
        >
            <span class="sr">{ id.to_string() }{ " " }</span>
            <span class="dl" title={file}>
                <span>
                    { context.word(Word::OnDisk) }
                    { " " }
                    <b>{ disk.durable }</b>
                    <span class="unit">{ " B" }</span>
                </span>
                <span class={classes!("pend", (disk.pending > 0).then_some("on"))}>
                    { context.word(Word::Pending) }
                    { " " }
                    <b>{ disk.pending }</b>
                </span>
            </span>
            { bar(disk, scale) }
            <span class="dl ep">
                if let Some(fault) = fault {
                    <em class="bad">{ fault }</em>
                } else if is_ahead_of_log(row) {
                    <span>{ context.word(Word::RestInSnapshot) }</span>
                } else if let Some(file) = own_file {
                    <span class="mono">{ file }</span>
                } else {
                    <span>
                        { accepted }
                        <b>{ row.accepted }</b>
                        { current }
                        <b>{ row.current }</b>
                    </span>
                }
            </span>
        </button>
    }
}

/// Whether the server's newest write is only in a snapshot. A server that has received a snapshot from its leader is up to
/// date although its log is short or missing.
fn is_ahead_of_log(row: &ServerRow) -> bool {
    let newest = row.cells.iter().rfind(|cell| cell.state.is_held());
    row.phase == Some(Phase::Broadcast) && newest.is_some_and(|cell| cell.record == InLog::Purged)
}

fn bar(disk: &DiskRow, scale: &ByteScale) -> Html {
    let at = |byte: u64| percent(thousandths(byte, scale));
    let wide = |from: u64, to: u64| {
        let (from, to) = (thousandths(from, scale), thousandths(to, scale));
        percent(to.saturating_sub(from))
    };
    let written = disk.durable + disk.pending;
    let whole = disk
        .ends
        .iter()
        .filter(|end| **end > scale.from && **end < disk.durable);
    html! {
        <svg class="dbar" width="100%" height="16" aria-hidden="true">
            // The bar's length does not represent the disk's capacity. A full disk is therefore shown separately, by
            // colouring the whole bar.
            if disk.full {
                <rect class="lossb" x="0" y="2.5" width="100%" height="11" />
            }
            <rect
                class="durb"
                x="0"
                y="2.5"
                width={wide(scale.from, disk.durable)}
                height="11"
            />
            if disk.pending > 0 {
                <rect
                    class={classes!("pendb", disk.syncing.then_some("sync"))}
                    x={at(disk.durable)}
                    y="2.5"
                    width={wide(disk.durable, written)}
                    height="11"
                />
            }
            if disk.lost > 0 {
                <rect
                    class="lossb"
                    x={at(written)}
                    y="2.5"
                    width={wide(written, written + disk.lost)}
                    height="11"
                />
            }
            { for whole.map(|end| html! { <line class="rb" x1={at(*end)} x2={at(*end)} y1="2.5" y2="13.5" /> }) }
            if disk.durable > scale.from {
                <line class="dend" x1={at(disk.durable)} x2={at(disk.durable)} y1="0" y2="16" />
            }
        </svg>
    }
}

/// The position of a byte on the bar, in thousandths of a percent.
fn thousandths(byte: u64, scale: &ByteScale) -> u64 {
    let length = scale.to.saturating_sub(scale.from).max(1);
    let at = byte.clamp(scale.from, scale.to.max(scale.from)) - scale.from;
    at * 100_000 / length
}

//! The disk panel, which shows a server's files down to single bytes, and what the server would recover from them now.
//!
//! From top to bottom, it shows the files with their durable and pending bytes, a preview of recovery ("If it lost power
//! now: …"), the parts of the selected file (log records or snapshot items), and the fields and bytes of the selected
//! part.
//!
//! The panel follows the newest log record of the selected server until the user selects another record. Inspecting a log
//! entry or a file in the server table also selects it here. Everything shown is computed by the simulator. Long files are
//! parsed over several animation frames.

mod choice;
mod files;
mod hex;
mod parts;
mod record;
mod room;
mod words;

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;
use zablab_view::Target;
use zablab_view::disk::{FileAsk, Outlook, OutlookView, Pick};
use zablab_view::frame::{ServerRow, Zx};

use self::files::files;
use self::parts::{cells, list, switch};
use self::record::{RecordCard, caption};
use self::room::RowCapacity;
use self::words::Word;
use super::chosen::use_chosen;
use super::markup::{element, line, span};
use super::tree::server_buttons;
use crate::base::lab_handle::LabHandle;
use crate::base::words::{Word as PageWord, label_width};
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::motion::SizeObserver;
use crate::widgets::progress::in_next_frame;

pub(crate) use self::choice::DiskChoice;

/// How many raw bytes are requested at once. It is more than is shown, so that paging needs no new query.
const BYTES: u64 = 4_096;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    /// The selection from when the panel was last open.
    pub(crate) last: Rc<RefCell<DiskChoice>>,
    pub(crate) rows: Vec<ServerRow>,
    /// The zxid of the undecided write that the server table highlights. It is highlighted in the record's fields too.
    pub(crate) lens: Option<Zx>,
}

#[component]
pub(crate) fn DiskPanel(props: &Props) -> Html {
    let context = use_page_context();
    let lab = &props.lab;
    let choice = use_chosen(Rc::clone(&props.last));
    // Select the entry or file that is inspected in the server table.
    let same_choice = choice.clone();
    use_effect_with(context.inspected.clone(), move |target| {
        let (file, pick) = match target {
            _ if *target == same_choice.inspected => return,
            Some(Target::Entry(_, zxid)) => (None, Pick::Transaction(*zxid)),
            Some(Target::File(_, name)) => (Some(name.clone()), Pick::Newest),
            _ => return,
        };
        same_choice.change(|choice| {
            choice.open(file, pick);
            choice.list = false;
            choice.inspected = target.clone();
        });
    });
    let rows = &props.rows;
    let server = rows.iter().find(|row| row.id == context.selected);
    let server = server
        .or(rows.first())
        .map_or(context.selected, |row| row.id);
    let again = use_state(|| 0_u32);
    let outlook = use_memo((lab.clone(), server, *again), |(lab, server, _)| {
        lab.ask_mut(|lab| lab.outlook(*server))
    });
    let disk = use_memo((lab.clone(), server), |(lab, server)| {
        lab.ask(|lab| lab.disk(*server))
    });
    // Measure the panel, because its height depends on the content above it.
    let (node, tall) = (use_node_ref(), use_state_eq(|| 0_u32));
    let measured = callback!([node, tall], move |()| {
        if let Some(pane) = node.cast::<Element>() {
            tall.set(pane.client_height().unsigned_abs());
        }
    });
    use_effect_with((node.clone(), disk.is_some()), move |(node, _)| {
        measured.emit(());
        let size = node.cast().map(|pane| SizeObserver::of(&pane, measured));
        move || drop(size)
    });
    let room = RowCapacity::for_panel(&context, *tall, lines(&context, (*outlook).as_ref()));
    let ask = FileAsk {
        choice: choice.shown.clone(),
        first: choice.first,
        rows: if choice.list { room.list } else { room.cells },
        from: None,
        bytes: BYTES,
    };
    let file = use_memo(
        (lab.clone(), server, ask, *again),
        |(lab, server, ask, _)| lab.ask_mut(|lab| lab.file(*server, ask)),
    );
    let file_reads = (*file).as_ref().is_some_and(|it| it.reading.is_some());
    let outlook_reads = (*outlook).as_ref().is_some_and(|it| it.reading.is_some());
    let unfinished = file_reads || outlook_reads;
    use_effect_with((unfinished, *again), move |(unfinished, _)| {
        if *unfinished {
            in_next_frame(move || again.set(*again + 1));
        }
    });
    let Some(view) = &*disk else {
        return Html::default();
    };
    let shown = (*file).as_ref();
    let name = shown.map(|file| file.name.as_str());
    let listed = files(&context, view, name, room, &choice);
    html! {
        <section
            ref={node}
            class="diskpane"
            aria-label={context.word(PageWord::Disk)}
            data-kind="panel"
            data-id="disk"
        >
            <div class="dtop">
                { server_buttons(&context, "disk-server", server, rows) }
                if room.files == 0 {
                    { listed.clone() }
                }
                { state(&context, view) }
            </div>
            <div class="dleft">
                if room.files > 0 {
                    { listed }
                }
                if !room.low {
                    { outlooks(&context, (*outlook).as_ref()) }
                }
            </div>
            if let Some(shown) = shown {
                <div class="dright">
                    if choice.list {
                        <div class="drow">{ switch(&context, room, &choice) }</div>
                        { list(&context, shown, room, &choice) }
                    } else {
                        { cells(&context, shown, &choice) }
                        <div class="drow">
                            { caption(context.lang, shown) }
                            { switch(&context, room, &choice) }
                        </div>
                        <RecordCard
                            file={Rc::clone(&file)}
                            {server}
                            {room}
                            lens={props.lens}
                            bytes={choice.bytes}
                        />
                    }
                </div>
            } else {
                { line("svgone", Word::NoFiles.get(context.lang)) }
            }
        </section>
    }
}

/// The disk's status: full, lying (it reports an fsync that it has not done), or else whether `forceSync` is on.
fn state(context: &PageContext, view: &zablab_view::disk::DiskView) -> Html {
    let (class, word) = if view.full {
        ("dstate bad", PageWord::DiskFull.get(context.lang))
    } else if view.lying {
        ("dstate bad", Word::Lying.get(context.lang))
    } else if view.force_sync {
        ("dstate", Word::ForceSyncOn.get(context.lang))
    } else {
        ("dstate bad", Word::ForceSyncOff.get(context.lang))
    };
    span(class, word)
}

/// Estimates how many lines the recovery preview takes.
fn lines(context: &PageContext, view: Option<&OutlookView>) -> u32 {
    let width = if context.width >= 1_800 { 428 } else { 364 };
    let all = view.map(|view| view.lines.as_slice()).unwrap_or_default();
    let lines = all
        .iter()
        .map(|one| label_width(&words::line(context.lang, one)) / width + 1);
    lines.sum::<u64>().max(1) as u32
}

/// Renders the preview of what the server would recover if it failed now.
fn outlooks(context: &PageContext, view: Option<&OutlookView>) -> Html {
    let lang = context.lang;
    let Some(view) = view else {
        return Html::default();
    };
    let inside = match view.reading {
        Some((done, total)) => line("dnote", words::reading(lang, done, total)),
        None if view.asking => line("dnote", Word::AfterAnswer.get(lang)),
        None if view.later => line("dnote", Word::WhilePlaying.get(lang)),
        None => view.lines.iter().map(|one| outlook(context, one)).collect(),
    };
    html! {
        <div
            class="douts"
            role="group"
            aria-label={Word::Outlook.get(lang)}
            data-kind="outlook"
            data-id="now"
        >
            { inside }
        </div>
    }
}

fn outlook(context: &PageContext, outlook: &Outlook) -> Html {
    let lang = context.lang;
    let refused = outlook.refusal.is_some();
    let lost = outlook.lost_range().map(|range| words::lost(lang, &range));
    let epochs = outlook.epochs;
    let epochs = epochs.map(|(accepted, current)| words::epochs(lang, accepted, current));
    let id = format!("{:?}", outlook.cause);
    html! {
        <p
            class={classes!("dout", refused.then_some("bad"))}
            data-kind="outlook-line"
            data-id={id}
        >
            <b>{ words::cause(lang, outlook.cause) }</b>
            { " " }
            { outlook.story.get(lang) }
            { " → " }
            { element("b", "dend2", words::outcome(lang, outlook).into()) }
            if let Some(epochs) = epochs {
                { span("dep", epochs) }
            }
            if let Some(lost) = lost {
                { element("em", "bad", lost.into()) }
            }
        </p>
    }
}

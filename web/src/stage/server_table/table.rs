//! The component that assembles the server table.

use std::rc::Rc;
use std::sync::Arc;

use yew::prelude::*;
use zablab_lab::LostQuorum;
use zablab_lab::ServerId;
use zablab_view::Target;
use zablab_view::frame::{ClientView, EndView, Frame, MessageView};
use zablab_view::strip::Strip;

use super::band::PhaseBand;
use super::client::store::StoreLine;
use super::client::{self, client_line};
use super::cover::backups;
use super::disk::DiskCell;
use super::legend::legend;
use super::log::{LogColumns, LogHead};
use super::parcels::parcels;
use super::plate::Plate;
use super::roving::use_roving;
use super::spot::HighlightedTargets;
use super::verdict::VerdictLine;
use super::way::MarkPath;
use super::wires::Wires;
use super::{TableMetrics, glyph};
use crate::base::words::{self, Word};
use crate::widgets::context::{Layout, PageContext, use_page_context};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) frame: Arc<Frame>,
    /// The targets that the current chapter highlights.
    #[prop_or_default]
    pub(crate) spotlight: Vec<Target>,
}

/// The server table of a frame.
#[component]
pub(crate) fn ServerTable(props: &Props) -> Html {
    let context = use_page_context();
    let frame = &*props.frame;
    let rows = frame.servers.len();
    let metrics = TableMetrics::of(context.layout, context.width, rows);
    let strip = Rc::new(Strip::fit(&frame.columns, metrics.slots));
    let density = if rows > 5 { "many" } else { "few" };
    let narrow = context.layout != Layout::Widescreen;
    // In a narrow layout, the progress of an election or synchronization shares one footer line with the clients. With up to
    // five servers, a client whose request has an unknown outcome takes priority.
    let waits = narrow && rows <= 5 && frame.clients.iter().any(|client| client.unknown > 0);
    let spot = HighlightedTargets::of(&context, frame, &props.spotlight);
    let lost_quorum = LostQuorum::shown_in(frame, context.asks);
    let whole = &props.frame;
    html! {
        <section
            class={classes!("server-table", narrow.then_some("sm"), density, format!("n{rows}"), spot.class())}
            aria-label={context.word(Word::Ensemble)}
        >
            <div class="bhead">
                <div class="hc">
                    if let (Some(store), false) = (&frame.store, narrow) {
                        <StoreLine store={store.clone()} />
                    }
                    { context.word(Word::Clients) }
                </div>
                <div class="hp">{ plate_head(&context, frame) }</div>
                <div class="hw">{ context.word(Word::OnTheWire) }</div>
                <div class="hl">
                    <LogHead
                        frame={Arc::clone(whole)}
                        strip={Rc::clone(&strip)}
                        {metrics}
                        spot={spot.clone()}
                    />
                </div>
                <div class="hd">{ disk_head(&context, frame) }</div>
            </div>
            <div class="bbody">
                { for frame.servers.iter().enumerate().map(|(at, row)| {
                    let dead = !row.power.has_memory();
                    html! {<>
                        <div class={classes!("crow", format!("r{at}"))}>{ clients(&context, frame, row.id, metrics) }</div>
                        <div class={classes!("prow", format!("r{at}"), dead.then_some("dead"), spot.server(row.id))}>
                            <Plate frame={Arc::clone(whole)} {at} {metrics} {lost_quorum} />
                        </div>
                        <div class={classes!("disk", format!("r{at}"))}><DiskCell frame={Arc::clone(whole)} {at} /></div>
                    </>}
                }) }
                <div class="wcell">
                    <Wires frame={Arc::clone(whole)} {metrics} />
                </div>
                <div class="lcell">
                    <LogColumns
                        frame={Arc::clone(whole)}
                        strip={Rc::clone(&strip)}
                        {metrics}
                        spot={spot.clone()}
                    />
                </div>
                { parcels(&context, frame) }
            </div>
            { backups(&context, frame, &strip, metrics) }
            <div class="bfoot">
                if let Some(view) = frame.phase.as_ref().filter(|_| !waits) {
                    <PhaseBand view={view.clone()} full={!narrow} />
                } else if narrow && rows > 5 {
                    <p class="counts">{ words::counts(context.lang, &frame.servers) }</p>
                } else if narrow {
                    if let Some(client) = spokesman(&frame.clients) {
                        { client_line(client, frame.now_us, &context) }
                    }
                } else {
                    { legend(&context, frame, &strip) }
                }
                if let (Some(store), true) = (&frame.store, narrow) {
                    <StoreLine store={store.clone()} />
                }
                if let Some(verdict) = frame.verdict.as_ref().filter(|_| !context.asks) {
                    <VerdictLine verdict={verdict.clone()} full={!narrow && frame.phase.is_none()} />
                }
            </div>
        </section>
    }
}

fn plate_head(context: &PageContext, frame: &Frame) -> Html {
    match context.layout {
        Layout::Widescreen => html! { context.word(Word::Servers) },
        _ => {
            html! { words::ensemble(context.lang, frame.ensemble.voters, frame.ensemble.observers) }
        }
    }
}

fn disk_head(context: &PageContext, frame: &Frame) -> Html {
    match &frame.scale.file {
        Some(file) => html! {
            <>
                <span class="mono">{ file }</span>
                <span class="zr">
                    { words::byte_range(context.lang, frame.scale.from, frame.scale.to) }
                </span>
            </>
        },
        None => html! { context.word(Word::NewestLog) },
    }
}

/// The clients of one server, with their messages to and from it.
fn clients(context: &PageContext, frame: &Frame, server: ServerId, metrics: TableMetrics) -> Html {
    if context.layout != Layout::Widescreen {
        return Html::default();
    }
    let all = frame.clients.iter();
    let here: Vec<&ClientView> = all.filter(|c| c.server == Some(server)).collect();
    if here.is_empty() {
        return Html::default();
    }
    let flights = frame
        .messages
        .iter()
        .filter_map(|m| client_flight(context, m, server));
    html! {
        <>
            { client::clients(&here, frame.now_us, context, metrics.lines == 1) }
            <ClientWire label={context.word(Word::OnTheWire)}>{ for flights }</ClientWire>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct ClientWireProps {
    label: AttrValue,
    children: Html,
}

/// The messages between a server and its clients. They form one tab stop, in which the arrow keys move between messages.
#[component]
fn ClientWire(props: &ClientWireProps) -> Html {
    let roving = use_roving(1, Callback::noop());
    let any = !matches!(&props.children, Html::VList(list) if list.is_empty());
    html! {
        <div
            class="cwire"
            role="group"
            aria-label={props.label.clone()}
            tabindex={any.then_some("0")}
            ref={roving.node.clone()}
            onkeydown={roving.onkeydown()}
        >
            { props.children.clone() }
        </div>
    }
}

fn client_flight(context: &PageContext, message: &MessageView, server: ServerId) -> Option<Html> {
    let way = match (message.from, message.to) {
        (EndView::Client(_), EndView::Server(to)) if to == server => MarkPath::horizontal(4, 18),
        (EndView::Server(from), EndView::Client(_)) if from == server => {
            MarkPath::horizontal(18, 4)
        }
        _ => return None,
    };
    Some(glyph::flight(context, message, way, Html::default()))
}

/// The client to show if there is only one line: one with an unknown outcome, or else the one with the newest request.
fn spokesman(clients: &[ClientView]) -> Option<&ClientView> {
    let asked = || clients.iter().filter(|c| c.request.is_some());
    let newest = || asked().max_by_key(|c| c.request.as_ref().map(|r| r.since_us));
    let unknown = asked().find(|c| c.unknown > 0);
    unknown.or_else(newest).or(clients.first())
}

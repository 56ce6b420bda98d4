//! The wire column shows the network: bracket-shaped lines between the servers' rows, and the marks (message symbols)
//! on them.
//!
//! A partition is drawn as a wall between the rows of its groups. A single cut link is labelled in the rows of its two
//! ends.

use std::sync::Arc;

use yew::prelude::*;
use zablab_lab::{Order, ServerId};
use zablab_view::Target;
use zablab_view::frame::{EndView, Frame, Glyph, MessageFate, MessageView, ServerRow};
use zablab_view::lanes::{self, LaneBracket, Lanes, ROW};

use super::roving::use_roving;
use super::way::MarkPath;
use super::{TableMetrics, glyph, log, words as say};
use crate::base::words::{self, Word};
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::lists::{keyed, list};
use crate::widgets::percent::percent;

#[derive(Properties)]
pub(super) struct Props {
    pub(super) frame: Arc<Frame>,
    pub(super) metrics: TableMetrics,
}

/// Compares only what the wire column draws, so that other changes in the frame cause no render.
impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        let (a, b) = (&*self.frame, &*other.frame);
        let rows = |frame: &Frame| frame.servers.len();
        let same = |(a, b): (&ServerRow, &ServerRow)| a.id == b.id && a.power == b.power;
        rows(a) == rows(b)
            && a.servers.iter().zip(&b.servers).all(same)
            && a.messages == b.messages
            && a.lost == b.lost
            && a.cuts == b.cuts
            && a.groups == b.groups
            && self.metrics == other.metrics
    }
}

#[component]
pub(super) fn Wires(props: &Props) -> Html {
    let context = use_page_context();
    let frame = &*props.frame;
    let messages = [frame.messages.as_slice(), &frame.lost].concat();
    let ids: Vec<ServerId> = frame.servers.iter().map(|row| row.id).collect();
    let lanes = lanes::lay_out(&messages, &ids);
    let roving = use_roving(1, Callback::noop());
    let drawing = WireContext {
        context: &context,
        props,
        frame,
        messages: &messages,
        lanes: &lanes,
    };
    html! {
        <div
            class="wires"
            role="group"
            aria-label={context.word(Word::OnTheWire)}
            tabindex={(!lanes.brackets.is_empty()).then_some("0")}
            ref={roving.node.clone()}
            onkeydown={roving.onkeydown()}
            onfocusin={roving.onfocusin()}
        >
            <svg width="100%" height="100%" aria-hidden="true">
                { list((1..ids.len()).map(|at| log::rule(drawing.y(at as u32 * ROW)))) }
                { keyed(lanes.brackets.iter().map(|b| (drawing.key(b), drawing.bracket(b)))) }
                { list((1..ids.len()).map(|at| drawing.wall(at))) }
            </svg>
            { list(lanes.brackets.iter().flat_map(|b| drawing.flights(b))) }
            <div class="stubs">{ for (0..ids.len()).map(|at| drawing.stub(at)) }</div>
        </div>
    }
}

struct WireContext<'a> {
    context: &'a PageContext,
    props: &'a Props,
    frame: &'a Frame,
    /// The messages in flight, and those lost in this step.
    messages: &'a [MessageView],
    lanes: &'a Lanes,
}

impl WireContext<'_> {
    /// Converts a vertical position, in which a row is `ROW` high, into thousandths of a percent of the column's height.
    fn y(&self, height: u32) -> u32 {
        let rows = self.frame.servers.len().max(1);
        height * 100_000 / (ROW * rows as u32)
    }

    fn x(&self, lane: usize) -> u32 {
        let first = if self.props.metrics.labels { 20 } else { 14 };
        let apart = match (self.lanes.width, self.props.metrics.labels) {
            (..=2, true) => 64,
            (3, true) => 36,
            (4, true) => 32,
            (..=3, false) => 28,
            _ => 22,
        };
        first + apart * lane as u32
    }

    /// A unique key for a bracket (a path that messages of one sender share): the lowest id of its messages.
    fn key(&self, bracket: &LaneBracket) -> u64 {
        let ids = bracket.flights.iter();
        let ids = ids.map(|flight| self.messages[flight.message].id);
        ids.min().unwrap_or_default()
    }

    fn bracket(&self, bracket: &LaneBracket) -> Html {
        let x = self.x(bracket.lane).to_string();
        let (top, bottom) = bracket.span();
        let at = |height| percent(self.y(height));
        let flies = |height: &u32| {
            let mut there = bracket.flights.iter().filter(|f| f.enters == *height);
            there.any(|f| self.messages[f.message].fate != MessageFate::Lost)
        };
        let enter = |height: &u32| {
            let class = if flies(height) { "wire" } else { "wire cut" };
            html! {
                <line
                    {class}
                    x1={x.clone()}
                    x2="2"
                    y1={at(*height)}
                    y2={at(*height)}
                    marker-end="url(#ah)"
                />
            }
        };
        html! {
            <>
                <line
                    class="wire"
                    x1="0"
                    x2={x.clone()}
                    y1={at(bracket.leaves)}
                    y2={at(bracket.leaves)}
                />
                <line class="wire" x1={x.clone()} x2={x.clone()} y1={at(top)} y2={at(bottom)} />
                { for bracket.enters.iter().map(enter) }
            </>
        }
    }

    /// Draws the symbols of the messages that share one path. If several have the same label, only the last one shows it.
    fn flights(&self, bracket: &LaneBracket) -> Vec<Html> {
        let outermost = bracket.lane + 1 == self.lanes.width;
        let room = self.lanes.width <= 2 || self.lanes.width == 3 && outermost;
        let labels = self.props.metrics.labels && room;
        let x = self.x(bracket.lane);
        let message = |flight: &lanes::BracketMessage| &self.messages[flight.message];
        let said =
            |flight: &lanes::BracketMessage| (self.label(message(flight)), message(flight).zxid);
        // Messages that travel together have room for only one label.
        let times =
            |flight: &lanes::BracketMessage| (message(flight).sent_us, message(flight).due_us);
        let mark = |(at, flight): (usize, &lanes::BracketMessage)| {
            let ends = [bracket.leaves, flight.enters];
            let aside = self.aside(bracket, flight);
            let [leaves, enters] = ends.map(|at| self.y(at.saturating_add_signed(aside)));
            let way = MarkPath::vertical(x, leaves, enters);
            let mut later = bracket.flights[at + 1..].iter();
            let last = !later.any(|it| {
                said(it) == said(flight) || times(it) == times(flight) || self.is_near(it, flight)
            });
            let words = (labels && last).then(|| self.words(message(flight)));
            glyph::flight(
                self.context,
                message(flight),
                way,
                words.unwrap_or_default(),
            )
        };
        // Draw heartbeats first, so that they cover no other mark.
        let all = bracket.flights.iter().enumerate();
        let is_ping = |(_, it): &(usize, &lanes::BracketMessage)| message(it).glyph == Glyph::Ping;
        let others = all.clone().filter(|it| !is_ping(it));
        all.filter(is_ping).chain(others).map(mark).collect()
    }

    /// Whether two messages are in flight on the same path, so that their symbols would overlap.
    fn is_near(&self, a: &lanes::BracketMessage, b: &lanes::BracketMessage) -> bool {
        let [one, other] = [a, b].map(|it| &self.messages[it.message]);
        let both_fly = one.fate != MessageFate::Lost && other.fate != MessageFate::Lost;
        a.enters == b.enters && both_fly
    }

    /// The vertical offset that keeps a message's symbol from covering earlier ones. Messages that are lost together each
    /// get their own offset. Among messages that travel together, the first stays in place and all the others share one
    /// offset.
    fn aside(&self, bracket: &LaneBracket, flight: &lanes::BracketMessage) -> i32 {
        let is_lost =
            |it: &lanes::BracketMessage| self.messages[it.message].fate == MessageFate::Lost;
        let mut same = bracket.flights.iter().filter(|other| {
            let lost_together = is_lost(other) && is_lost(flight) && other.enters == flight.enters;
            lost_together || self.is_near(other, flight)
        });
        let place = same.position(|other| other.message == flight.message);
        let place = place.unwrap_or(0) as i32;
        let step = ROW as i32;
        match self.messages[flight.message].fate {
            MessageFate::Lost => place * step / 3,
            _ if bracket.leaves > flight.enters => place.min(1) * step * 2 / 5,
            _ => place.min(1) * -step * 2 / 5,
        }
    }

    fn words(&self, message: &MessageView) -> Html {
        let x = if message.glyph.is_wide() { "30" } else { "16" };
        let label = self.label(message).to_owned();
        let zxid = message.zxid.map(|zx| zx.to_string());
        let two = !label.is_empty() && zxid.is_some();
        html! {
            <>
                if !label.is_empty() {
                    <text class="wl" {x} y={if two { "-7.5" } else { "0.5" }}>{ label }</text>
                }
                if let Some(zxid) = zxid {
                    <text class="wl num" {x} y={if two { "7.5" } else { "0.5" }}>{ zxid }</text>
                }
            </>
        }
    }

    /// The label beside a message's symbol. With three or more paths side by side, there is only room for the message's zxid.
    fn label<'b>(&self, message: &'b MessageView) -> &'b str {
        if self.lanes.width > 2 && message.zxid.is_some() {
            ""
        } else {
            message.label.get(self.context.lang)
        }
    }

    /// Whether a label fits at this height. It does not fit where the path of a message passes.
    fn has_room(&self, height: u32) -> bool {
        let passes = |(top, bottom)| top < height + ROW / 2 && height < bottom + ROW / 2;
        self.props.metrics.labels
            && !self
                .lanes
                .brackets
                .iter()
                .map(LaneBracket::span)
                .any(passes)
    }

    /// The line above row `at` that shows a network partition, if that row and the one above it are on different sides.
    fn wall(&self, at: usize) -> Html {
        if !apart(self.frame, at) {
            return Html::default();
        }
        let y = percent(self.y(at as u32 * ROW));
        let groups = self.frame.groups.iter();
        let groups: Vec<String> = groups.map(|group| words::server_names(group)).collect();
        let groups = groups.join(" | ");
        html! {
            <g class="wall" data-kind="wall" data-id={at.to_string()}>
                <title>{ say::wall(self.context.lang, &groups) }</title>
                <line class="wallb" x1="0" x2="100%" y1={y.clone()} y2={y.clone()} />
                <line class="walll" x1="0" x2="100%" y1={y.clone()} y2={y.clone()} />
                if self.has_room(at as u32 * ROW) {
                    <text class="wl wallt" x="99%" y={y}>{ groups }</text>
                }
            </g>
        }
    }

    /// The label in the row of a server whose links are down or cut.
    fn stub(&self, at: usize) -> Html {
        let row = &self.frame.servers[at];
        let Some((class, text, other)) = self.trouble(row) else {
            return html! { <div class="stub" /> };
        };
        let link = other.map(|other| (row.id.min(other), row.id.max(other)));
        let inside = html! {
            <>
                <svg width="36" height="12" aria-hidden="true">
                    <path class={classes!("wire", class)} d="M0 6H24" />
                    <path class={classes!("wx", class)} d="M23 1 33 11M33 1 23 11" />
                </svg>
                <span>{ text.clone() }</span>
            </>
        };
        let bare = !self.has_room(at as u32 * ROW + ROW / 2);
        let class = classes!("cutl", bare.then_some("bare"));
        html! {
            <div class="stub">
                if let Some((a, b)) = link {
                    <button
                        type="button"
                        {class}
                        title={text}
                        onclick={self.context.look_at(Target::Link(a, b))}
                        data-kind="link"
                        data-id={format!("{a}-{b}")}
                    >
                        { inside }
                    </button>
                } else {
                    <span {class} title={text}>{ inside }</span>
                }
            </div>
        }
    }

    fn trouble(&self, row: &ServerRow) -> Option<(&'static str, String, Option<ServerId>)> {
        if !row.power.has_memory() {
            return Some(("cut", self.context.word(Word::LinksBroken).to_owned(), None));
        }
        let me = EndView::Server(row.id);
        let mut others: Vec<ServerId> = self
            .frame
            .cuts
            .iter()
            .filter_map(|(a, b)| match (*a == me, *b == me, a, b) {
                (true, _, _, EndView::Server(id)) | (_, true, EndView::Server(id), _) => Some(*id),
                _ => None,
            })
            .collect();
        others.order();
        others.dedup();
        let first = others.first().copied();
        if others.is_empty() {
            None
        } else if others.len() + 1 == self.frame.servers.len() {
            Some(("fenced", self.context.word(Word::CutOff).to_owned(), first))
        } else {
            let text = words::cut_from(self.context.lang, &words::server_names(&others));
            Some(("fenced", text, first))
        }
    }
}

/// Whether a row's server is in a different partition from the one above it.
fn apart(frame: &Frame, at: usize) -> bool {
    let group = |at: usize| {
        let id = frame.servers[at].id;
        frame.groups.iter().position(|group| group.contains(&id))
    };
    frame.groups.len() > 1 && at > 0 && group(at - 1) != group(at)
}

//! Draws one tile (a fixed-length section of the time axis) of the space-time plot: the servers' lines, disk operations,
//! message arrows and events.
//!
//! A tile is rendered again only when its content, its layout or the highlight changes. Its layer of messages is also
//! rendered at each step while one of those messages is in flight.

use std::rc::Rc;
use std::sync::Arc;

use yew::prelude::*;
use zablab_lab::ServerId;
use zablab_view::Lang;
use zablab_view::frame::{EndView, Phase};
use zablab_view::space_time::labels::{LabelPlace, TileLabels};
use zablab_view::space_time::{
    Arrow, ArrowEnd, Band, Column, DiagramRole, DiskSpan, DiskWork, EventSymbol, IdleStretch, Lane,
    Span, Tile, Written,
};

use super::axis::{Axis, PlotPoint, height};
use super::focus::DiagramFocus;
use super::marks;
use crate::widgets::lists::keyed;

/// The layers of a tile, from bottom to top.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TileLayer {
    /// The background: phase colours, lines, disk operations, and zigzags where quiet periods are left out.
    Ground,
    /// The arrows of messages.
    Messages,
    /// The icons and labels of events.
    Events,
}

#[derive(Clone, Properties)]
pub(super) struct Props {
    pub(super) tile: Arc<Tile>,
    pub(super) part: TileLayer,
    pub(super) lanes: Rc<Vec<Lane>>,
    pub(super) axis: Axis,
    pub(super) lang: Lang,
    /// The position of the current moment in half columns, if this is the layer of messages and one of them is in flight.
    /// Otherwise it is `None`, so that advancing the simulation does not re-render the layer.
    pub(super) now: Option<u64>,
    pub(super) focus: Option<Rc<DiagramFocus>>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        let same_focus = match (&self.focus, &other.focus) {
            (Some(one), Some(two)) => Rc::ptr_eq(one, two),
            (one, two) => one.is_none() && two.is_none(),
        };
        let key = |props: &Self| (props.axis, props.lang, props.now, props.part);
        Arc::ptr_eq(&self.tile, &other.tile)
            && key(self) == key(other)
            && same_focus
            && self.lanes == other.lanes
    }
}

/// One layer of a tile.
#[component]
pub(super) fn TilePlot(props: &Props) -> Html {
    let tile = &*props.tile;
    let drawn = match props.part {
        TileLayer::Ground => ground(props),
        TileLayer::Messages => props.arrows(&tile.arrows),
        TileLayer::Events => {
            let event = |column: &Column| Some((column.at, props.event(column)?));
            keyed(tile.columns.iter().filter_map(event))
        }
    };
    html! { <g>{ drawn }</g> }
}

fn ground(props: &Props) -> Html {
    let tile = &*props.tile;
    let disks = |snapshot: bool| {
        let of_kind = |disk: &&DiskSpan| matches!(disk.work, DiskWork::Snapshot(_)) == snapshot;
        let disks = tile.disks.iter().filter(of_kind);
        keyed(disks.map(|disk| (of_server(disk.server, disk.from), props.disk(disk))))
    };
    html! {
        <>
            { keyed(tile.bands.iter().map(|band| (band.from, props.tint(band)))) }
            { keyed(tile.columns.iter().map(|column| (column.at, props.rule(column)))) }
            { keyed(tile.spans.iter().map(|span| (of_server(span.server, span.from), props.span(span)))) }
            { disks(true) }
            { disks(false) }
            { keyed(tile.folds.iter().map(|fold| (fold.at, props.fold(fold)))) }
        </>
    }
}

/// Draws the arrows of messages that do not end in any of the rendered tiles.
pub(super) fn open_arrows(props: &Props, open: &[Arrow]) -> Html {
    html! { <g>{ props.arrows(open) }</g> }
}

/// A Yew key made from a server and a start position in half columns.
fn of_server(server: ServerId, from: u64) -> u64 {
    from << 8 | u64::from(server.0)
}

/// Redraws the current event, and earlier events whose labels extend past the current moment, on top of the translucent
/// layer that dims the future. That keeps their labels readable.
pub(super) fn events_on_top(props: &Props, now: u64) -> Html {
    let passed = props.tile.columns.iter().filter(|column| column.at <= now);
    let reach = passed.filter(|column| column.at == now || props.labels().reaches(column, now));
    reach.filter_map(|column| props.event(column)).collect()
}

impl Props {
    fn height(&self, end: EndView) -> u32 {
        height(&self.lanes, end)
    }

    /// The position of a server's disk line across the time axis, or `None` if there is no room for disk lines.
    fn disk_height(&self, server: EndView) -> Option<u32> {
        let found = self.lanes.iter().find(|lane| lane.who == server);
        found.and_then(|lane| lane.disk)
    }

    fn dim(&self, belongs: impl Fn(&DiagramFocus) -> bool) -> Option<&'static str> {
        let focus = self.focus.as_ref()?;
        (!belongs(focus)).then_some("dim")
    }

    /// The background colour for election, discovery or synchronization. Normal operation (broadcast) has none.
    fn tint(&self, band: &Band) -> Html {
        let class = match band.era.phase {
            Phase::Broadcast => return Html::default(),
            Phase::Election => "tint el",
            Phase::Discovery => "tint di",
            Phase::Synchronization => "tint sy",
        };
        let axis = self.axis;
        axis.across(classes!(class), axis.along(band.from), axis.along(band.to))
    }

    fn rule(&self, column: &Column) -> Html {
        let axis = self.axis;
        let along = axis.along(column.at);
        let class = match column.mark {
            EventSymbol::Fence => "col fence",
            EventSymbol::Death => "col hot",
            _ => "col",
        };
        axis.line(classes!(class), (along, 0), (along, 100_000))
    }

    fn span(&self, span: &Span) -> Html {
        let axis = self.axis;
        let server = EndView::Server(span.server);
        let (from, to) = (axis.along(span.from), axis.along(span.to));
        let (line, disk) = (self.height(server), self.disk_height(server));
        let draw = |class: &'static str, across: u32| {
            axis.line(classes!(class), (from, across), (to, across))
        };
        match span.life {
            DiagramRole::Down | DiagramRole::Paused => {
                let low = disk.unwrap_or(line);
                let thick = if disk.is_some() {
                    (low - line) / 2
                } else {
                    3_000
                };
                let (top, high) = (line.saturating_sub(thick), low + thick);
                let class = if span.life == DiagramRole::Down {
                    "deadband"
                } else {
                    "deadband paused"
                };
                let [x, y] = axis.place((from, top));
                let [width, height] = axis.place(((to - from).max(0), high - top));
                html! { <rect {class} {x} {y} {width} {height} /> }
            }
            life => {
                let class = match life {
                    DiagramRole::Leading => "lane lead",
                    DiagramRole::Claims => "lane lead claims",
                    DiagramRole::Observing => "lane obs",
                    DiagramRole::Looking => "lane look",
                    _ => "lane",
                };
                html! { <>{ for disk.map(|disk| draw("dtrack", disk)) }{ draw(class, line) }</> }
            }
        }
    }

    fn disk(&self, disk: &DiskSpan) -> Html {
        let axis = self.axis;
        let Some(across) = self.disk_height(EndView::Server(disk.server)) else {
            return Html::default();
        };
        let (from, to) = (axis.along(disk.from), axis.along(disk.to));
        let dim = self.dim(|focus| focus.has_disk(disk));
        match &disk.work {
            DiskWork::Snapshot(_) => {
                axis.line(classes!("dsnap", dim), (from, across), (to, across))
            }
            DiskWork::Written { ends, .. } => {
                let end = match ends {
                    Written::GoesOn => Html::default(),
                    Written::Gone => axis.stamp((to, across), "#ev-lost", classes!(dim)),
                    Written::Forced(zxid) => axis.at(
                        (to, across),
                        html! {
                            <g class={classes!(dim)}>
                                <path class="df" d={if axis.down { "M-5 0H5" } else { "M0-5V5" }} />
                                if axis.down {
                                    <text class="dn" x="8" y="11">{ zxid.to_string() }</text>
                                } else {
                                    <text class="dn" x="-5" y=".5">{ zxid.to_string() }</text>
                                }
                            </g>
                        },
                    ),
                };
                html! {
                    <>{ axis.line(classes!("dw", dim), (from, across), (to, across)) }{ end }</>
                }
            }
        }
    }

    fn fold(&self, fold: &IdleStretch) -> Html {
        let axis = self.axis;
        let along = axis.along(fold.at);
        let zig = if axis.down { "#ev-zag" } else { "#ev-zig" };
        let zigzag = |lane: &Lane| axis.stamp((along, lane.at), zig, Classes::new());
        self.lanes.iter().map(zigzag).collect()
    }

    fn arrows(&self, all: &[Arrow]) -> Html {
        keyed(all.iter().map(|arrow| (arrow.id, self.arrow(arrow))))
    }

    fn arrow(&self, arrow: &Arrow) -> Html {
        let axis = self.axis;
        let lines = (self.height(arrow.from), self.height(arrow.to));
        let [start, end] = ends(axis, arrow, lines);
        let dim = self.dim(|focus| focus.has_arrow(arrow));
        let lit = self.focus.is_some() && dim.is_none();
        let class = classes!("msg", marks::hue(arrow.glyph), dim, lit.then_some("lit"));
        let flies = self.now.filter(|now| arrow.crosses(*now));
        let Some(now) = flies else {
            return self.whole(arrow, class, start, end, dim);
        };
        let here = at_now(axis, arrow, lines, now);
        let ahead = classes!(class.clone(), "est");
        // The message is in flight, so draw its line in two parts that meet at the cursor (the current moment). Its icon is
        // drawn there separately, by `SpaceTimeView::riding`.
        html! { <>{ axis.line(class, start, here) }{ axis.line(ahead, here, end) }</> }
    }

    fn whole(
        &self,
        arrow: &Arrow,
        class: Classes,
        start: PlotPoint,
        end: PlotPoint,
        dim: Option<&'static str>,
    ) -> Html {
        let axis = self.axis;
        let mark = between(start, end, arrow.mark_at);
        let mark = axis.stamp(mark, marks::glyph(arrow.glyph), classes!(dim));
        match arrow.end {
            ArrowEnd::Arrived => html! { <>{ axis.arrow(class, start, end) }{ mark }</> },
            ArrowEnd::Flying => {
                html! { <>{ axis.line(classes!(class, "est"), start, end) }{ mark }</> }
            }
            ArrowEnd::Lost(_) => {
                // End the line of a lost message just before the column in which it was lost.
                let end = between(start, end, 940);
                html! {
                    <>
                        { axis.line(class, start, end) }
                        { mark }
                        { axis.stamp(end, "#ev-lost", classes!(dim)) }
                    </>
                }
            }
            ArrowEnd::Dropped => html! {
                <>
                    { axis.line(class, start, end) }
                    { mark }
                    { axis.stamp(between(start, end, 900), "#ev-lost", classes!(dim)) }
                </>
            },
        }
    }

    fn labels(&self) -> TileLabels<'_> {
        TileLabels {
            tile: &self.tile,
            lanes: &self.lanes,
            pitch: self.axis.pitch,
            lang: self.lang,
        }
    }

    /// Draws an event's icon and label. Returns `None` for an event of the whole ensemble, which [`super::fences`] labels.
    fn event(&self, column: &Column) -> Option<Html> {
        let axis = self.axis;
        let point = (axis.along(column.at), self.height(column.who?));
        let dim = self.dim(|focus| focus.has(column));
        let stamp = axis.stamp(point, marks::event(column.mark), classes!("ev", dim));
        let label = column.label.as_ref().and_then(|label| {
            let (x, y) = match axis.down {
                true => ("12", "-12"),
                false => match self.labels().place(column)? {
                    LabelPlace::After => ("13", ".5"),
                    LabelPlace::Above => ("9", "-13"),
                    LabelPlace::Below => ("9", "14"),
                },
            };
            let label = label.get(self.lang);
            Some(axis.at(
                point,
                html! { <text class={classes!("evl", dim)} {x} {y}>{ label }</text> },
            ))
        });
        Some(html! { <>{ stamp }{ label.unwrap_or_default() }</> })
    }
}

/// The start and end points of a message's arrow. `from` and `to` are the positions of the sender's and the receiver's lines
/// across the time axis.
fn ends(axis: Axis, arrow: &Arrow, (from, to): (u32, u32)) -> [PlotPoint; 2] {
    let across = match arrow.end {
        ArrowEnd::Lost(way) => part(from, to, way),
        ArrowEnd::Arrived | ArrowEnd::Dropped | ArrowEnd::Flying => to,
    };
    let half = arrow.ends + u64::from(arrow.end == ArrowEnd::Flying);
    [(axis.along(arrow.leaves), from), (axis.along(half), across)]
}

/// The point on a message's arrow that the message has reached at the moment `now`.
pub(super) fn at_now(axis: Axis, arrow: &Arrow, lines: (u32, u32), now: u64) -> PlotPoint {
    let [start, end] = ends(axis, arrow, lines);
    let gone = (axis.along(now) - start.0).max(0);
    let way = gone * 1_000 / (end.0 - start.0).max(1);
    between(start, end, u32::try_from(way).unwrap_or(1_000))
}

/// Interpolates between `from` and `to`. `way` is the fraction in thousandths.
fn part(from: u32, to: u32, way: u32) -> u32 {
    let (from, to) = (i64::from(from), i64::from(to));
    (from + (to - from) * i64::from(way) / 1_000) as u32
}

fn between(from: PlotPoint, to: PlotPoint, way: u32) -> PlotPoint {
    let along = from.0 + (to.0 - from.0) * i64::from(way) / 1_000;
    (along, part(from.1, to.1, way))
}

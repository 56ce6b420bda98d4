//! Renders the parts of the space-time diagram: the toolbar, the names of servers and clients, the bands that name the
//! leader, the plot, and a button for each event.

use std::rc::Rc;
use std::sync::Arc;

use yew::prelude::*;
use zablab_view::space_time::{Arrow, Column, Lane, TILE, Tile};

use super::axis::height;
use super::bands::bands;
use super::columns::TileColumns;
use super::fences::Fences;
use super::focus::DiagramFocus;
use super::life_bar::life_bar;
use super::plot::{self, TileLayer, TilePlot};
use super::view::{Msg, SpaceTimeView};
use super::{marks, space_time_words as words};
use crate::base::words::{Word, instant};
use crate::widgets::context::Layout;
use crate::widgets::icon::Icon;
use crate::widgets::lists::{keyed, list};
use crate::widgets::percent::percent;

/// How many pixels a label can extend beyond the last event on the time axis.
const WORDS: i64 = 240;

impl SpaceTimeView {
    pub(super) fn head(&self, ctx: &Context<Self>) -> Html {
        let (lang, link) = (self.context.lang, ctx.link());
        let life = match self.focus.as_deref() {
            Some(DiagramFocus::Life(life)) => Some(life),
            _ => None,
        };
        let picked = matches!(self.focus.as_deref(), Some(DiagramFocus::Cone(_)));
        if let Some(life) = life {
            let inspects = self.context.inspected.is_some();
            let inspect = self.context.inspect.clone();
            let close = link.callback(move |_| {
                if inspects {
                    inspect.emit(None);
                }
                Msg::Life(None)
            });
            return life_bar(&self.context, life, ctx.props().run.key().step, close);
        }
        let page =
            |id: &'static str, drawing: Icon, name: &'static str, ahead: bool, enabled: bool| {
                html! {
                    <button
                        type="button"
                        class="btn quiet i"
                        aria-label={name}
                        title={name}
                        disabled={!enabled}
                        onclick={link.callback(move |_| Msg::Page(ahead))}
                        data-kind="space-time"
                        data-id={id}
                    >
                        { drawing.html() }
                    </button>
                }
            };
        let offers = ctx.props().offers;
        html! {
            <div class="lab sthead">
                if self.context.layout == Layout::Widescreen {
                    <h2>{ self.context.word(Word::Time) }</h2>
                    <span class="sub">{ words::Word::About.get(lang) }</span>
                    <span class="tkey" aria-hidden="true">
                        <i class="k w" />
                        { words::Word::Written.get(lang) }
                        <i class="k f" />
                        { Word::OnDisk.get(lang) }
                    </span>
                }
                <span
                    class="sttools"
                >
                    if !self.sees_now() {
                        <button
                            type="button"
                            class="btn"
                            onclick={link.callback(|_| Msg::ToNow)}
                            data-kind="space-time"
                            data-id="now"
                        >
                            { words::Word::ToNow.get(lang) }
                        </button>
                    }
                    if let Some(zx) = offers {
                        <button
                            type="button"
                            class="btn quiet"
                            onclick={link.callback(move |_| Msg::Life(Some(zx)))}
                            data-kind="space-time"
                            data-id="life"
                        >
                            { words::life_of(lang, zx) }
                        </button>
                    }
                    <button
                        type="button"
                        class="btn quiet"
                        aria-pressed={picked.to_string()}
                        title={words::Word::CausesLong.get(lang)}
                        onclick={link.callback(|_| Msg::Causes)}
                        data-kind="space-time"
                        data-id="causes"
                    >
                        { words::Word::Causes.get(lang) }
                    </button>
                    { page("earlier", Icon::Back, words::Word::Earlier.get(lang), false, self.offset > 0) }
                    { page("later", Icon::Forward, words::Word::Later.get(lang), true, self.offset < self.furthest()) }
                </span>
            </div>
        }
    }

    /// Renders the names of the servers and clients at the start of their lines.
    pub(super) fn names(&self) -> Html {
        let down = self.axis.down;
        // The distance in pixels between a server's line and its disk's line. The disk is labelled only if its label fits
        // there.
        let apart = |lane: &Lane, disk: u32| u64::from(disk - lane.at) * self.breadth / 100_000;
        let name = |lane: &Lane| {
            let others = lane.others.len();
            let name = if others > 0 {
                format!("{} +{others}", lane.name)
            } else {
                lane.name.clone()
            };
            let disk = lane.disk.filter(|disk| !down && apart(lane, *disk) >= 12);
            let at = percent(lane.at);
            let class = classes!("lid", lane.disk.is_none().then_some("lcl"));
            html! {
                <>
                    if down {
                        <text {class} x={at} y="50%">{ name }</text>
                    } else {
                        <text {class} x="0" y={at}>{ name }</text>
                    }
                    if let Some(disk) = disk {
                        <text class="dsk" x="0" y={percent(disk)}>
                            { words::Word::Disk.get(self.context.lang) }
                        </text>
                    }
                </>
            }
        };
        html! {
            <svg class="stnames" aria-hidden="true" width="100%" height="100%">
                { for self.lanes.iter().map(name) }
            </svg>
        }
    }

    /// An empty element that stands for the whole diagram, so that the scroll bar has the right range.
    pub(super) fn space(&self) -> Html {
        let long = (self.whole() / self.scale() + self.axis.names()).to_string();
        let [width, height] = self.axis.turned(long, "1".to_owned());
        html! { <svg class="stspace" {width} {height} aria-hidden="true" /> }
    }

    /// The width and height of an `<svg>` that covers all rendered tiles.
    fn sizes(&self) -> [String; 2] {
        let long = self.axis.px((self.drawn.1 - self.drawn.0) * TILE * 2);
        self.axis.turned(long.to_string(), "100%".to_owned())
    }

    pub(super) fn band(&self) -> Html {
        let (axis, lang) = (self.axis, self.context.lang);
        let [width, height] = self.sizes();
        let at = axis.along(self.picture.now.at);
        let time = format!("{} s", instant(self.picture.now.us));
        let wide = time.len() as i64 * 7 + 8;
        // The time badge extends from the cursor towards the past, so that it does not cover what comes next.
        let badge = at + 6 - wide..at + 6;
        let tiles = self.picture.tiles.iter();
        let tiles = tiles.map(|tile| bands(tile, axis, lang, badge.clone()));
        let (left, middle) = (format!("-{}", wide - 6), format!("-{}", wide / 2 - 6));
        let badge = html! {
            <g transform={axis.down.then_some("rotate(90)")}>
                <rect class="nowb" x={left} y="-9" width={wide.to_string()} height="18" rx="3" />
                <text class="nowt" x={middle} y=".5">{ time }</text>
            </g>
        };
        html! {
            <svg class="stband" {width} {height} aria-hidden="true">
                { list(tiles) }
                { axis.at((at, 50_000), badge) }
            </svg>
        }
    }

    pub(super) fn plot(&self) -> Html {
        let (axis, picture) = (self.axis, &self.picture);
        let [width, height] = self.sizes();
        let columns = || picture.tiles.iter().flat_map(|tile| &tile.columns);
        let (first, last) = (columns().next(), columns().next_back());
        let number = |column: Option<&_>| column.map_or(0, |c: &Column| c.step + 1);
        let name = words::picture(self.context.lang, number(first), number(last));
        let now = picture.now.at;
        let along = axis.along(now);
        let ends = axis.along(picture.cells * 2);
        // The future is drawn pale. Extend that area beyond the last column, so that it also covers the last labels.
        let pales = ends
            + if picture.cells * 2 > now + 1 {
                WORDS
            } else {
                0
            };
        let fences = Fences::of(picture, axis, self.context.lang, self.focus.as_deref());
        html! {
            <svg class="st" {width} {height} role="img" aria-label={name}>
                { list(self.lanes.iter().filter(|lane| lane.disk.is_none()).map(|lane| self.client(lane, ends))) }
                // Draw layer by layer, so that a label that extends into the next tile lies above that tile's background.
                { list([TileLayer::Ground, TileLayer::Messages, TileLayer::Events].into_iter().flat_map(|part| self.tiles(part))) }
                { self.open() }
                { fences.draw(|column| column.at > now) }
                if ends > along {
                    { axis.across(classes!("wash"), along, pales) }
                    { axis.across(classes!("veil"), along, ends) }
                }
                { axis.line(classes!("nowl"), (along, 0), (along, 100_000)) }
                { keyed(self.flying().map(|arrow| (arrow.id, self.riding(arrow)))) }
                { list(picture.tiles.iter().map(|tile| plot::events_on_top(&self.props(tile, TileLayer::Events, None), now))) }
                { fences.draw(|column| column.at <= now) }
                { self.parting() }
            </svg>
        }
    }

    fn client(&self, lane: &Lane, ends: i64) -> Html {
        let from = self.axis.along(0).max(0);
        let class = classes!("lane", "cl");
        self.axis.line(class, (from, lane.at), (ends, lane.at))
    }

    fn props(&self, tile: &Arc<Tile>, part: TileLayer, now: Option<u64>) -> plot::Props {
        plot::Props {
            tile: Arc::clone(tile),
            part,
            lanes: Rc::clone(&self.lanes),
            axis: self.axis,
            lang: self.context.lang,
            now,
            focus: self.focus.clone(),
        }
    }

    /// Renders one layer of every tile.
    fn tiles(&self, part: TileLayer) -> impl Iterator<Item = Html> {
        let now = self.picture.now.at;
        self.picture.tiles.iter().map(move |tile| {
            let mut arrows = tile.arrows.iter();
            let flies = part == TileLayer::Messages && arrows.any(|arrow| arrow.crosses(now));
            let props = self.props(tile, part, flies.then_some(now));
            html! { <TilePlot key={tile.index * 3 + part as u64} ..props /> }
        })
    }

    fn open(&self) -> Html {
        match self.picture.tiles.last() {
            Some(tile) => {
                let props = self.props(tile, TileLayer::Messages, Some(self.picture.now.at));
                plot::open_arrows(&props, &self.picture.open)
            }
            None => Html::default(),
        }
    }

    /// The messages that are in flight at the current moment, in drawing order.
    fn flying(&self) -> impl Iterator<Item = &Arrow> {
        let now = self.picture.now.at;
        let ended = self.picture.tiles.iter().flat_map(|tile| &tile.arrows);
        let all = ended.chain(&self.picture.open);
        let all = all.filter(move |arrow| arrow.crosses(now));
        // Draw the wide icons, which hold a word, last. A single letter on top of a word would make both unreadable.
        let words = all.clone().filter(|arrow| arrow.glyph.is_wide());
        all.filter(|arrow| !arrow.glyph.is_wide()).chain(words)
    }

    /// The icon of a message in flight, drawn where its arrow crosses the cursor.
    fn riding(&self, arrow: &Arrow) -> Html {
        let (from, to) = (
            height(&self.lanes, arrow.from),
            height(&self.lanes, arrow.to),
        );
        let here = plot::at_now(self.axis, arrow, (from, to), self.picture.now.at);
        let dim = self.focus.as_ref().filter(|focus| !focus.has_arrow(arrow));
        let class = classes!(dim.map(|_| "dim"));
        self.axis.stamp(here, marks::glyph(arrow.glyph), class)
    }

    /// When two branches (alternative continuations of a run) are compared, draws a labelled line where they first differ.
    fn parting(&self) -> Html {
        let Some(at) = self.picture.parts_at else {
            return Html::default();
        };
        let along = self.axis.along(at);
        let text = words::Word::Parts.get(self.context.lang);
        html! {
            <>
                { self.axis.line(classes!("parts"), (along, 0), (along, 100_000)) }
                { self.axis.at((along, 3_500), html! { <text class="evl" x="6" y=".5">{ text }</text> }) }
            </>
        }
    }

    pub(super) fn columns(&self, ctx: &Context<Self>) -> Html {
        let now = self.picture.now.step;
        let tiles = &self.picture.tiles;
        let has = |tile: &Tile, step: Option<u64>| {
            step.filter(|step| tile.columns.iter().any(|c| c.step == *step))
        };
        let first = || Some(tiles.iter().flat_map(|tile| &tile.columns).next()?.step);
        let here = tiles.iter().any(|tile| has(tile, now).is_some());
        let stop = if here { now } else { first() };
        let picked = match self.focus.as_deref() {
            Some(DiagramFocus::Cone(cone)) => Some(cone.of),
            _ => None,
        };
        let shown = ctx.props().run.key().step;
        let exact = now.filter(|step| step + 1 == shown);
        let on_press = ctx.link().callback(Msg::Press);
        let one = |tile: &Arc<Tile>| {
            html! {
                <TileColumns
                    key={tile.index}
                    tile={Arc::clone(tile)}
                    axis={self.axis}
                    lang={self.context.lang}
                    now={has(tile, exact)}
                    stop={has(tile, stop)}
                    picked={has(tile, picked)}
                    on_press={on_press.clone()}
                />
            }
        };
        tiles.iter().map(one).collect()
    }
}

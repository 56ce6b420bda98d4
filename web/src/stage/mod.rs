//! The component that shows the stage. `zablab_view::stage` lays the picture out and draws it; this component measures the
//! available box and puts the result into the page.
//!
//! When a move begins, Yew renders the component and the move is laid out for the size of the box. In each animation frame after
//! that, `Stages::follow` writes the SVG groups that have changed directly to the DOM, without Yew.
//!
//! If two runs do not fit on a phone, the page shows one at a time, with a switch above it.
//!
//! The folders here hold the full view's pictures of a run, and the controls below the stage.

mod buttons;
pub(crate) mod console;
mod deferred_render;
mod drawing;
mod hands;
mod menu;
pub(crate) mod sandbox;
mod scroller;
pub(crate) mod server_table;
mod spots;
mod storage;
pub(crate) mod time;

use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

use web_sys::Element;
use yew::prelude::*;
use zablab_lab::navigation::Ui;
use zablab_lab::{Action, Activity, Lab, ToolButton};
use zablab_view::Lang;
use zablab_view::moves::MovePosition;
use zablab_view::stage::{Area, Shot, StageLayout, StoragePress, Table, TreeScroll};

use self::drawing::Drawing;
use self::hands::Hands;
use self::scroller::Scrolling;
use self::spots::{Allowed, Spots};
use crate::base::lab_handle::LabHandle;
use crate::widgets::context::{PageContext, window_size};
use crate::widgets::motion::SizeObserver;
use crate::widgets::progress::in_next_frame;

pub(crate) use drawing::Stages;

pub(crate) const XHTML: &str = "http://www.w3.org/1999/xhtml";
/// The smallest box for which a lecture lays its picture out, before enlarging it.
const LECTURE_BOX: (f32, f32) = (782.0, 316.0);
/// In a lower window, a question and its answers need the room more than the close-ups do.
const CLOSE_UPS_FROM: u32 = 640;

#[derive(Properties)]
pub(crate) struct Props {
    pub(crate) shot: Arc<Shot>,
    /// The accessible name of the picture.
    pub(crate) label: String,
    pub(crate) lang: Lang,
    pub(crate) stages: Stages,
    /// What the lesson's tools do to each server.
    #[prop_or_default]
    pub(crate) tools: Vec<ToolButton>,
    /// A handle to the lab, if the objects in the picture are clickable.
    #[prop_or_default]
    pub(crate) hands: Option<LabHandle<u64>>,
    /// The earliest move to which a heading of the chart leads, or `None` if none does.
    #[prop_or_default]
    pub(crate) seeks_from: Option<MovePosition>,
    /// Takes a press on another server's tab in the storage view.
    #[prop_or_default]
    pub(crate) on_tab: Option<Callback<zablab_lab::ServerId>>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.shot, &other.shot)
            && (&self.label, self.lang, &self.tools) == (&other.label, other.lang, &other.tools)
            && (&self.hands, self.seeks_from) == (&other.hands, other.seeks_from)
    }
}

impl Props {
    /// The storage view offers a flip or a restore only where the reader may change the run.
    fn own_shot(&self) -> Arc<Shot> {
        let can_act =
            |it: &LabHandle<u64>| it.ask(|lab| !matches!(lab.activity(), Activity::Recording(_)));
        match self.shot.layout().is_storage() && self.hands.as_ref().is_some_and(can_act) {
            true => Arc::new(Shot::clone(&self.shot).acting(true)),
            false => Arc::clone(&self.shot),
        }
    }
}

/// A change that the stage detects after it was rendered.
pub(crate) enum LayoutChange {
    /// The size of its box may have changed.
    Resized,
    /// The clickable areas have moved, or the box needs another minimum height.
    Outdated,
    /// The reader has scrolled the tree to this row, or the chart to this column.
    Scrolled(usize),
    /// The reader has pressed something in the storage view.
    Storage(StoragePress),
}

/// The inputs of the last layout, so that the picture is not laid out again while they stay the same.
#[derive(PartialEq)]
struct LaidOut {
    shot: Arc<Shot>,
    size: (u32, u32),
    lang: Lang,
    has_hands: bool,
    seeks_from: Option<MovePosition>,
    first_row: Option<usize>,
}

/// One run as a picture, with its buttons and its table for screen readers.
pub(crate) struct StageComponent {
    frame: NodeRef,
    svg: NodeRef,
    /// An empty element that gives the box its minimum height, since the page uses no `style` attributes.
    spacer: NodeRef,
    drawing: Option<Rc<RefCell<Drawing>>>,
    laid_out: Option<LaidOut>,
    pressables: Option<Rc<Spots>>,
    watcher: Option<SizeObserver>,
    scroll: Option<TreeScroll>,
    /// The shot of the properties, as the reader has chosen to see it.
    shot: Arc<Shot>,
    /// The row to which the reader has scrolled during this move.
    first_row: Option<usize>,
}

impl Component for StageComponent {
    type Message = LayoutChange;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        Self {
            shot: ctx.props().own_shot(),
            frame: NodeRef::default(),
            svg: NodeRef::default(),
            spacer: NodeRef::default(),
            drawing: None,
            laid_out: None,
            pressables: None,
            watcher: None,
            scroll: None,
            first_row: None,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, change: LayoutChange) -> bool {
        match change {
            LayoutChange::Resized if self.new_min_height(ctx.props()).is_some() => {
                // Browsers report an error if an element is resized from within its own `ResizeObserver`.
                let link = ctx.link().clone();
                in_next_frame(move || link.send_message(LayoutChange::Outdated));
                false
            }
            LayoutChange::Resized => self.lay_out(ctx),
            LayoutChange::Outdated => true,
            LayoutChange::Storage(press) => {
                let page = ctx.link().context::<PageContext>(Callback::noop());
                let action = match (press, &ctx.props().on_tab) {
                    (StoragePress::Focus(focus), _) if focus == *self.shot.focus() => return false,
                    (StoragePress::Focus(focus), _) => {
                        self.shot = Arc::new(self.shot.focused(focus));
                        return self.lay_out(ctx);
                    }
                    (StoragePress::Tab(id), Some(on_tab)) => {
                        on_tab.emit(id);
                        return false;
                    }
                    (StoragePress::Tab(id), None) => Action::Layout(StageLayout::Storage(Some(id))),
                    (StoragePress::Act(operation), _) => {
                        let watch = page.as_ref().is_some_and(|(page, _)| !page.still);
                        Action::Act { operation, watch }
                    }
                };
                page.into_iter()
                    .for_each(|(page, _)| page.act.emit(action.clone()));
                false
            }
            LayoutChange::Scrolled(row) if self.scroll.is_some_and(|it| it.first_row == row) => {
                false
            }
            LayoutChange::Scrolled(row) => {
                self.first_row = Some(row);
                self.lay_out(ctx)
            }
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        // The next move brings its own znode into view. Live playback has too many pictures for that.
        let (props, keeps_writing) = (ctx.props(), |it: &LabHandle<u64>| {
            it.ask(|lab| lab.keeps_writing())
        });
        let is_next = match props.shot.layout() {
            layout if layout != old.shot.layout() => true,
            StageLayout::Messages => !std::ptr::eq(props.shot.scene(), old.shot.scene()),
            _ => {
                props.shot.scene().steps != old.shot.scene().steps
                    && !props.hands.as_ref().is_some_and(keeps_writing)
            }
        };
        if is_next {
            self.first_row = None;
        }
        if !Arc::ptr_eq(&props.shot, &old.shot) || props.hands.is_some() != old.hands.is_some() {
            let (shot, focus) = (props.own_shot(), self.shot.focus());
            let focus = match () {
                () if shot.layout() != old.shot.layout() || props.on_tab.is_some() => None,
                () if shot.shows_moment_of(&old.shot) => Some(focus.clone()),
                () => Some(focus.after(shot.topic())),
            };
            let focus = focus.filter(|it| it != shot.focus());
            self.shot = focus.map_or_else(|| Arc::clone(&shot), |it| Arc::new(shot.focused(it)));
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let scrolling = self.scroll.map(|at| Scrolling {
            at,
            on_row: ctx.link().callback(LayoutChange::Scrolled),
        });
        html! {
            <div
                class="stage-box"
                ref={self.frame.clone()}
                data-layout={props.shot.layout().word()}
            >
                <svg
                    class="stage"
                    ref={self.svg.clone()}
                    role="img"
                    aria-label={props.label.clone()}
                    data-kind="stage"
                />
                if let Some(layout) = self.pressables.clone() {
                    <Hands
                        lab={props.hands.clone()}
                        {layout}
                        tools={props.tools.clone()}
                        {scrolling}
                        on_chart_scroll={ctx.link().callback(LayoutChange::Scrolled)}
                        shot={Arc::clone(&self.shot)}
                        on_storage={ctx.link().callback(LayoutChange::Storage)}
                    />
                } else if scrolling.is_some() {
                    { scroller::around(scrolling, html! { <svg aria-hidden="true"></svg> }) }
                }
                <svg
                    class="spacer"
                    ref={self.spacer.clone()}
                    width="0"
                    height="0"
                    aria-hidden="true"
                />
                <div class="sr">
                    { table("stage-table", &self.shot.table(props.lang)) }
                    if let Some(requests) = props.shot.requests_table(props.lang) {
                        { table("requests-table", &requests) }
                    }
                </div>
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if let Some(frame) = self.frame.cast::<Element>().filter(|_| first) {
            let resized = ctx.link().callback(|()| LayoutChange::Resized);
            self.watcher = Some(SizeObserver::of(&frame, resized));
            let svg = self.svg.cast::<Element>();
            self.drawing = svg.map(|svg| ctx.props().stages.mount(svg));
        }
        if let Some((spacer, height)) = self.new_min_height(ctx.props()) {
            // This cannot fail, because the attribute's name is valid.
            let _ = spacer.set_attribute("height", &height);
        }
        if self.lay_out(ctx) {
            ctx.link().send_message(LayoutChange::Outdated);
        }
    }
}

impl StageComponent {
    /// The spacer and the height at which the labels stay readable, unless it has that height already.
    fn new_min_height(&self, props: &Props) -> Option<(Element, String)> {
        let (frame, spacer) = (
            self.frame.cast::<Element>()?,
            self.spacer.cast::<Element>()?,
        );
        let width = Some(frame.client_width().unsigned_abs()).filter(|it| *it > 0)?;
        let height = match window_size().1 {
            CLOSE_UPS_FROM.. => props.shot.height_with_close_ups(width, props.lang),
            _ => props.shot.min_height(width, props.lang),
        };
        let height = height.to_string();
        (spacer.get_attribute("height")? != height).then_some((spacer, height))
    }

    /// Lays out and draws the picture for the element's current size. Returns true if the buttons must be rendered again.
    fn lay_out(&mut self, ctx: &Context<Self>) -> bool {
        let props = ctx.props();
        let (Some(frame), Some(drawing)) = (self.frame.cast::<Element>(), &self.drawing) else {
            return false;
        };
        let (width, height) = (frame.client_width(), frame.client_height());
        let size = (width.unsigned_abs(), height.unsigned_abs());
        let has_hands = props.hands.is_some();
        let wanted = LaidOut {
            shot: Arc::clone(&self.shot),
            size,
            lang: props.lang,
            has_hands,
            seeks_from: props.seeks_from,
            first_row: self.first_row,
        };
        let is_done = self.laid_out.as_ref() == Some(&wanted);
        // A box that is hidden has no size.
        if is_done || width == 0 || height == 0 {
            return false;
        }
        self.laid_out = Some(wanted);
        let page = ctx.link().context::<PageContext>(Callback::noop());
        let drawn = match page.is_some_and(|(page, _)| page.ui == Ui::Present) {
            true => lecture_size(&props.shot, size, props.lang),
            false => size,
        };
        let animation = self.shot.scrolled(drawn, props.lang, self.first_row);
        let before = std::mem::replace(&mut self.scroll, animation.scroll());
        let spots = |lab: Option<&Lab>| {
            let seeks_from = props.seeks_from;
            let allowed = Allowed { lab, seeks_from };
            Spots::of((&self.shot, &animation), size.0, props.lang, allowed)
        };
        let spots = match &props.hands {
            Some(lab) => Some(lab.ask(|lab| spots(Some(lab)))),
            None => Some(spots(None)).filter(|it| !it.all.is_empty()),
        };
        let had_spots = std::mem::replace(&mut self.pressables, spots.map(Rc::new)).is_some();
        let mut drawing = drawing.borrow_mut();
        drawing.begin(animation, props.stages.moment_ms());
        had_spots || self.pressables.is_some() || before != self.scroll
    }
}

/// The size for which a lecture lays out a picture that then fills a box of `size`. The smaller it
/// is, the larger are the labels, but the log rows that matter must still fit.
fn lecture_size(shot: &Shot, size: (u32, u32), lang: Lang) -> (u32, u32) {
    let (width, height) = (size.0 as f32, size.1 as f32);
    let most = (width / LECTURE_BOX.0).min(height / LECTURE_BOX.1);
    std::iter::successors(Some(most), |zoom| Some(zoom * 0.9))
        .take_while(|zoom| *zoom > 1.0)
        .map(|zoom| {
            (
                (width / zoom).round() as u32,
                (height / zoom).round() as u32,
            )
        })
        .find(|&(width, height)| shot.fits(width, height, lang))
        .unwrap_or(size)
}

/// Puts HTML at a place that is given in pixels of the stage, without a `style` attribute.
pub(crate) fn placed(area: Area, inside: Html) -> Html {
    html! {
        <foreignObject
            x={whole(area.x)}
            y={whole(area.y)}
            width={whole(area.width)}
            height={whole(area.height)}
        >
            { inside }
        </foreignObject>
    }
}

fn whole(length: f32) -> String {
    (length as i32).to_string()
}

pub(crate) fn table(kind: &'static str, table: &Table) -> Html {
    let row = |cells: &Vec<String>| {
        let cell = |(at, cell): (usize, &String)| match at {
            0 => html! { <th scope="row">{ cell }</th> },
            _ => html! { <td>{ cell }</td> },
        };
        html! { <tr>{ for cells.iter().enumerate().map(cell) }</tr> }
    };
    html! {
        <table data-kind={kind}>
            <thead>
                <tr>
                    { for table.head.iter().map(|head| html! { <th scope="col">{ head }</th> }) }
                </tr>
            </thead>
            <tbody>{ for table.rows.iter().map(row) }</tbody>
        </table>
    }
}

//! The component of the space-time diagram. It tracks which part of the diagram is visible, and handles scrolling and
//! input.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, FocusOptions, HtmlElement};
use yew::context::ContextHandle;
use yew::prelude::*;
use zablab_lab::Action;
use zablab_view::Target;
use zablab_view::frame::Zx;
use zablab_view::space_time::{Lane, SpaceTime, TILE, lanes};

use super::axis::Axis;
use super::focus::DiagramFocus;
use super::{DiagramHandle, space_time_words as words};
use crate::base::words::Word;
use crate::widgets::context::{Layout, PageContext};
use crate::widgets::motion::{Shift, SizeObserver};
use crate::widgets::progress::in_next_frame;

/// The total height in pixels of the bands above the plot and the buttons below it.
const AROUND: u64 = 42;
/// If there are fewer pixels than this per server or client line, the compact layout without disk lines is used.
const APART: u64 = 17;
/// The maximum length of the scrollable element in pixels, because browsers limit it. If the diagram is longer, one scrolled
/// pixel stands for several pixels of the diagram.
const SCROLL_MAX: u64 = 8_000_000;
/// During playback, the scroll bar's thumb may lag behind the diagram by this many pixels.
const LAG: u64 = 12;
/// The diagram scrolls to keep the current moment between these two positions, in percent of the length of its visible
/// part.
const EASY: (u64, u64) = (12, 80);

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// The handle to the run and the moment to draw.
    pub(crate) run: DiagramHandle,
    /// The transaction that the toolbar has a button for, or `None` for no such button. The button highlights all steps of
    /// that transaction.
    pub(crate) offers: Option<Zx>,
}

/// The messages of the [`SpaceTimeView`] component.
pub(crate) enum Msg {
    /// The context has changed.
    PageContext(Box<PageContext>),
    /// The reader has scrolled the diagram.
    Scrolled,
    /// The simulator has not computed all visible tiles (sections of the diagram) yet, so request them again.
    Again,
    /// The size of the scroll box may have changed.
    Measured,
    /// The button of the event at this step was pressed.
    Press(u64),
    /// A key was pressed while an event's button had the focus.
    Key(KeyboardEvent),
    /// Scrolls back to the current moment.
    ToNow,
    /// Scrolls by four fifths of the visible length: forward if true, and otherwise back.
    Page(bool),
    /// Toggles the highlight on the causes and effects of the current step.
    Causes,
    /// Highlights all steps of this write, or removes that highlight for `None`.
    Life(Option<Zx>),
}

/// The inputs of a highlight: the selected step, the selected transaction, and the run's cache key from `DiagramHandle::age`.
type HighlightKey = (Option<u64>, Option<Zx>, (u64, usize, u64));

/// The space-time diagram, which shows servers and clients as lines and messages as arrows.
pub(crate) struct SpaceTimeView {
    pub(super) context: PageContext,
    _context: ContextHandle<PageContext>,
    scroll: NodeRef,
    pub(super) slab: NodeRef,
    /// The transform that positions the slab, the element with the rendered tiles.
    shift: Shift,
    /// The last known position of the scroll bar, or -1 if it must be set again.
    bar: Cell<i32>,
    /// The observer that reports when the scroll box is resized.
    size: Option<SizeObserver>,
    pub(super) axis: Axis,
    /// The length of the visible part of the diagram along the time axis, in pixels.
    length: u64,
    /// The size of the plot across the time axis, in pixels.
    pub(super) breadth: u64,
    /// The distance from the start of the diagram to the start of its visible part, in pixels.
    pub(super) offset: u64,
    /// The index of the first rendered tile (section of the diagram), and the index after the last one.
    pub(super) drawn: (u64, u64),
    /// Whether the reader has scrolled during playback. The diagram then stops following the current moment.
    held: bool,
    pub(super) picture: SpaceTime,
    pub(super) lanes: Rc<Vec<Lane>>,
    causes: bool,
    life: Option<Zx>,
    pub(super) focus: Option<Rc<DiagramFocus>>,
    /// The inputs that `focus` was computed from, so that it is computed again only when they change.
    picked: Option<HighlightKey>,
    /// Whether the current event's button must get the focus after the next render, because a key or a click led to that
    /// event.
    refocus: bool,
}

impl Component for SpaceTimeView {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let hear = ctx
            .link()
            .callback(|context| Msg::PageContext(Box::new(context)));
        let (context, handle) = ctx
            .link()
            .context::<PageContext>(hear)
            .expect("App provides the context to every component");
        let axis = Axis::of(&context);
        let mut view = Self {
            axis,
            context,
            _context: handle,
            scroll: NodeRef::default(),
            slab: NodeRef::default(),
            shift: Shift::default(),
            bar: Cell::new(0),
            size: None,
            length: 640,
            breadth: 200,
            offset: 0,
            drawn: (0, 0),
            held: false,
            picture: SpaceTime::default(),
            lanes: Rc::default(),
            causes: false,
            life: None,
            focus: None,
            picked: None,
            refocus: false,
        };
        view.look(&ctx.props().run, true);
        view
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let run = &ctx.props().run;
        let moved = *run != old.run;
        self.held &= run.key().playing;
        self.look(run, moved && !self.held);
        self.pick_out(run);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let run = &ctx.props().run;
        match msg {
            Msg::PageContext(context) => {
                self.context = *context;
                let axis = Axis::of(&self.context);
                let turned = (axis.down, axis.pitch) != (self.axis.down, self.axis.pitch);
                if turned {
                    // The direction or scale of the time axis has changed, so the visible area must be measured again.
                    self.axis = axis;
                    self.size = None;
                    self.look(run, true);
                }
                self.pick_out(run);
            }
            Msg::Scrolled => return self.scrolled(run),
            Msg::Again => self.pull(run),
            Msg::Measured => {
                let size = self.measure();
                let Some(size) = size.filter(|size| *size != (self.length, self.breadth)) else {
                    return false;
                };
                (self.length, self.breadth) = size;
                // The browser may have moved the scroll bar during the resize, so force it to be set again.
                self.bar.set(-1);
                self.look(run, !self.held);
            }
            Msg::Press(step) => self.press(step, run),
            Msg::Key(event) => return self.key(&event),
            Msg::ToNow => {
                self.held = false;
                self.look(run, true);
            }
            Msg::Page(ahead) => {
                self.held = run.key().playing;
                let by = self.length * 4 / 5;
                let to = if ahead {
                    self.offset + by
                } else {
                    self.offset.saturating_sub(by)
                };
                self.offset = to.min(self.furthest());
                self.pull(run);
            }
            Msg::Causes => {
                self.causes = !self.causes;
                self.life = None;
                if matches!(self.context.inspected, Some(Target::Step(_))) {
                    self.causes = false;
                    self.context.inspect.emit(None);
                }
                self.pick_out(run);
            }
            Msg::Life(zx) => {
                self.life = zx;
                self.pick_out(run);
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let lang = self.context.lang;
        html! {
            <section
                class={classes!("time", self.axis.down.then_some("down"), self.axis.class())}
                aria-label={self.context.word(Word::Time)}
                data-kind="panel"
                data-id="time"
            >
                { self.head(ctx) }
                <div
                    class="stscroll"
                    ref={self.scroll.clone()}
                    onscroll={ctx.link().callback(|_| Msg::Scrolled)}
                >
                    <div class="stlong">
                        <div class="stport">
                            { self.names() }
                            <div class={classes!("stclip", (self.offset > 0).then_some("goeson"))}>
                                <div class="slab" ref={self.slab.clone()}>
                                    { self.band() }
                                    { self.plot() }
                                    <div
                                        class="stcols"
                                        role="group"
                                        aria-label={words::Word::Columns.get(lang)}
                                        onkeydown={ctx.link().callback(Msg::Key)}
                                    >
                                        { self.columns(ctx) }
                                    </div>
                                </div>
                            </div>
                        </div>
                        { self.space() }
                    </div>
                </div>
            </section>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if self.size.is_none() {
            self.watch(ctx);
        }
        self.place(ctx.props().run.key().playing);
        if !self.picture.complete {
            let link = ctx.link().clone();
            in_next_frame(move || link.send_message(Msg::Again));
        }
        if std::mem::take(&mut self.refocus) {
            self.focus_now();
        }
    }
}

// --- Scrolling and measuring the visible window ---

impl SpaceTimeView {
    /// The length of the whole diagram in pixels, including a margin after its end.
    pub(super) fn whole(&self) -> u64 {
        self.axis.px(self.picture.cells * 2) + self.length / 4
    }

    pub(super) fn furthest(&self) -> u64 {
        self.whole().saturating_sub(self.length)
    }

    /// How many pixels of the diagram one scrolled pixel stands for. It is 1 unless the diagram exceeds [`SCROLL_MAX`].
    pub(super) fn scale(&self) -> u64 {
        self.whole() / SCROLL_MAX + 1
    }

    /// Requests the visible tiles from the lab. If `follow` is true, first scrolls the current moment into view.
    fn look(&mut self, run: &DiagramHandle, follow: bool) {
        if follow {
            let bare = run.window(0..0);
            self.picture.cells = bare.cells;
            self.follow(bare.now.at);
        }
        self.offset = self.offset.min(self.furthest());
        self.pull(run);
    }

    fn follow(&mut self, now: u64) {
        let (now, length) = (self.axis.px(now), self.length);
        let (low, high) = (length * EASY.0 / 100, length * EASY.1 / 100);
        let near = now + length > self.offset && now < self.offset + 2 * length;
        if now > self.offset + high {
            let at = if near { high } else { length * 2 / 3 };
            self.offset = now.saturating_sub(at);
        } else if now < self.offset + low {
            let at = if near { low } else { length * 2 / 3 };
            self.offset = now.saturating_sub(at);
        }
    }

    /// The range of tiles (sections of the diagram) to render: the visible ones, and one more on each side.
    fn needed(&self) -> (u64, u64) {
        let tile = self.axis.px(TILE * 2);
        let first = (self.offset / tile).saturating_sub(1);
        (first, (self.offset + self.length) / tile + 2)
    }

    fn pull(&mut self, run: &DiagramHandle) {
        self.drawn = self.needed();
        let (first, end) = self.drawn;
        self.axis.start = first * TILE * 2;
        self.picture = run.window(first * TILE..end * TILE);
        let all = self.picture.lanes.len() as u64;
        let lanes = if self.breadth < all * APART {
            lanes::compact(&self.picture.lanes)
        } else {
            self.picture.lanes.clone()
        };
        if *self.lanes != lanes {
            self.lanes = Rc::new(lanes);
        }
    }

    fn scrolled(&mut self, run: &DiagramHandle) -> bool {
        let Some(scroll) = self.scroll.cast::<Element>() else {
            return false;
        };
        let at = if self.axis.down {
            scroll.scroll_top()
        } else {
            scroll.scroll_left()
        };
        let at = u64::try_from(at).unwrap_or(0);
        if at.abs_diff(self.offset / self.scale()) <= 1 {
            return false;
        }
        let before = self.sees_now();
        self.offset = at * self.scale();
        self.bar.set(i32::try_from(at).unwrap_or(i32::MAX));
        self.held = run.key().playing;
        let (first, end) = self.needed();
        let tile = self.axis.px(TILE * 2);
        let inside =
            self.offset >= self.drawn.0 * tile && self.offset + self.length <= self.drawn.1 * tile;
        if !inside || first.abs_diff(self.drawn.0) > 1 || end.abs_diff(self.drawn.1) > 1 {
            self.pull(run);
            return true;
        }
        self.place(run.key().playing);
        before != self.sees_now()
    }

    pub(super) fn sees_now(&self) -> bool {
        let now = self.axis.px(self.picture.now.at);
        (self.offset..=self.offset + self.length).contains(&now)
    }

    /// Measures the scroll box now, and again whenever it is resized.
    fn watch(&mut self, ctx: &Context<Self>) {
        if let Some(scroll) = self.scroll.cast::<Element>() {
            let measured = ctx.link().callback(|()| Msg::Measured);
            self.size = Some(SizeObserver::of(&scroll, measured));
            ctx.link().send_message(Msg::Measured);
        }
    }

    /// Measures the visible length along the time axis and the size of the plot across it, in pixels.
    fn measure(&self) -> Option<(u64, u64)> {
        let scroll = self.scroll.cast::<Element>()?;
        let wide = u64::try_from(scroll.client_width()).ok()?;
        let high = u64::try_from(scroll.client_height()).ok()?;
        let [along, across] = self.axis.turned(wide, high);
        let length = along.saturating_sub(self.axis.names());
        (length > 0).then(|| (length, across.saturating_sub(AROUND)))
    }

    /// Moves the rendered tiles and the scroll bar to the current offset. During playback the scroll bar may lag by a few
    /// pixels, because each change of its position forces the browser to lay out the page.
    fn place(&self, playing: bool) {
        let (Some(slab), Some(scroll)) =
            (self.slab.cast::<Element>(), self.scroll.cast::<Element>())
        else {
            return;
        };
        let along = self.axis.px(self.axis.start) as i64 - self.offset as i64;
        let way = if self.axis.down { 'Y' } else { 'X' };
        self.shift.put(&slab, &format!("translate{way}({along}px)"));
        let bar = i32::try_from(self.offset / self.scale()).unwrap_or(i32::MAX);
        let lags = u64::from(bar.abs_diff(self.bar.get())) * self.scale() * self.length;
        if bar == self.bar.get() || playing && lags < LAG * self.whole() {
            return;
        }
        self.bar.set(bar);
        if self.axis.down {
            scroll.set_scroll_top(bar);
        } else {
            scroll.set_scroll_left(bar);
        }
    }
}

// --- Mouse and keyboard input ---

impl SpaceTimeView {
    /// Goes to the event whose button was pressed. If it is already the current event, toggles the highlight on its causes
    /// and effects.
    fn press(&mut self, step: u64, run: &DiagramHandle) {
        self.refocus = true;
        if step + 1 != run.key().step {
            self.context.act.emit(Action::Seek(step + 1));
            return;
        }
        let picked = self.context.inspected == Some(Target::Step(step)) || self.causes;
        if self.context.layout == Layout::Widescreen {
            self.causes = false;
            let target = (!picked).then_some(Target::Step(step));
            self.context.inspect.emit(target);
        } else {
            self.causes = !picked;
        }
        self.life = None;
        self.pick_out(run);
    }

    fn key(&mut self, event: &KeyboardEvent) -> bool {
        if event.shift_key() || event.ctrl_key() || event.alt_key() || event.meta_key() {
            return false;
        }
        let ahead = match (event.key().as_str(), self.axis.down) {
            ("ArrowRight", false) | ("ArrowDown", true) => true,
            ("ArrowLeft", false) | ("ArrowUp", true) => false,
            _ => return false,
        };
        event.prevent_default();
        event.stop_propagation();
        let now = self.picture.now.at;
        let columns = || self.picture.tiles.iter().flat_map(|tile| &tile.columns);
        let found = if ahead {
            columns().find(|column| column.at > now)
        } else {
            columns().rfind(|column| column.at < now)
        };
        let action = match (found, ahead) {
            (Some(column), _) => Action::Seek(column.step + 1),
            (None, true) => Action::Step(1),
            (None, false) => Action::Step(-1),
        };
        self.refocus = true;
        self.context.act.emit(action);
        false
    }

    fn focus_now(&self) {
        let slab = self.slab.cast::<Element>();
        let found = slab.and_then(|slab| slab.query_selector("button[tabindex=\"0\"]").ok()?);
        if let Some(button) = found.and_then(|found| found.dyn_into::<HtmlElement>().ok()) {
            let options = FocusOptions::new();
            options.set_prevent_scroll(true);
            // It does not matter if this fails because the button is gone.
            let _ = button.focus_with_options(&options);
        }
    }

    /// Recomputes which part of the diagram is highlighted, if the run has changed or a different step or transaction is
    /// selected or inspected.
    fn pick_out(&mut self, run: &DiagramHandle) {
        let life = match &self.context.inspected {
            Some(Target::Transaction(zx) | Target::Entry(_, zx)) => Some(*zx),
            _ => self.life,
        };
        let step = match &self.context.inspected {
            Some(Target::Step(step)) => Some(*step),
            _ if self.causes => self.picture.now.step,
            _ => None,
        };
        let picked = (step, life, run.age());
        if self.picked == Some(picked) {
            return;
        }
        self.picked = Some(picked);
        let focus = match (step, life) {
            (Some(step), _) => run.cone(step).map(DiagramFocus::Cone),
            (None, Some(zx)) => run.life(zx).map(DiagramFocus::Life),
            (None, None) => None,
        };
        if self.focus.as_deref() != focus.as_ref() {
            self.focus = focus.map(Rc::new);
        }
    }
}

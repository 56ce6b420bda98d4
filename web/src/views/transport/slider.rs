//! The slider, which shows the run as a line with a thumb at the current step.
//!
//! Marks on the line show chapters, breakpoints and crashes, with labels above them that never overlap. Below the line are the
//! backups and the related branches: those that fork from the branch shown, and its parent.

use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;
use zablab_lab::{Action, MarkKind, Scale, TimelineMark, Transport};

use super::branches;
use super::cover::covers;
use crate::base::words as page;
use crate::widgets::context::{Layout, PageContext};
use crate::widgets::percent::percent;

/// The width of the other controls beside the slider in the widest layout, in pixels.
const AROUND: u32 = 720;
/// Marks of one kind that are closer than this many pixels are merged.
pub(super) const CLOSE: u64 = 4;
/// Crash marks that are closer than this many pixels are merged. It is the width of one such mark.
const CRASH: u64 = 17;
/// The length of the track in thousandths of a percent.
const WHOLE: u64 = 100_000;

/// Renders the slider. `sentence` is the caption of the current step, for screen readers.
pub(super) fn slider(context: &PageContext, t: &Transport, sentence: &str) -> Html {
    let act = context.act.clone();
    let oninput = move |event: InputEvent| {
        let input: HtmlInputElement = event.target_unchecked_into();
        if let Ok(step) = input.value().parse() {
            act.emit(Action::Seek(step));
        }
    };
    let now = place(t.step, t.scale);
    let text = format!(
        "{}: {sentence}",
        page::step_of(context.lang, t.step, t.total)
    );
    let roomy = context.layout == Layout::Widescreen;
    html! {
        <div class="slider">
            <svg class="track" width="100%" height="100%" aria-hidden="true">
                <line class="trk" x1="0" x2="100%" y1="54%" y2="54%" />
                <line class="trk on" x1="0" x2={now.clone()} y1="54%" y2="54%" />
                if let Some((from, to)) = t.scale.shortened() {
                    <line
                        class="trk-gaps"
                        x1={place(from, t.scale)}
                        x2={place(to, t.scale)}
                        y1="54%"
                        y2="54%"
                    />
                }
                if !t.covers.is_empty() {
                    { covers(context, t) }
                }
                { forks(context, t, roomy) }
                { for named(context, t).into_iter().map(|(mark, named)| draw(context, mark, t.scale, named && roomy)) }
                if let Some(step) = t.differs {
                    { difference(step, t.scale) }
                }
                <svg
                    class="ov"
                    x={now}
                    y="54%"
                    width="1"
                    height="1"
                >
                    <circle class="thumb" r="8" />
                    <circle class="thumbd" r="2.5" />
                </svg>
            </svg>
            <input
                {oninput}
                class="range"
                type="range"
                min="0"
                max={t.total.to_string()}
                value={t.step.to_string()}
                aria-label={context.word(page::Word::Timeline)}
                aria-valuetext={text}
                data-kind="transport"
                data-id="slider"
            />
            if t.scale.shortened().is_some() {
                { pointer_area(context, t.scale) }
            }
        </div>
    }
}

/// An overlay that handles pointer input when the slider compresses part of the run, so that its steps are not evenly
/// spaced. The `<input type="range">` below the overlay assumes even spacing, so it then handles only the keyboard.
fn pointer_area(context: &PageContext, scale: Scale) -> Html {
    let act = context.act.clone();
    let seek = Callback::from(move |event: PointerEvent| {
        let area: HtmlElement = event.target_unchecked_into();
        if event.buttons() == 1 && event.type_() == "pointerdown" {
            let _ = area.set_pointer_capture(event.pointer_id());
        }
        if area.has_pointer_capture(event.pointer_id()) {
            let [x, width] = [event.offset_x(), area.client_width()].map(|it| it.max(0) as u64);
            act.emit(Action::Seek(scale.step_at(x, width)));
        }
    });
    let onclick = |event: MouseEvent| {
        let input = event
            .target_unchecked_into::<HtmlElement>()
            .previous_element_sibling();
        if let Some(input) = input {
            let _ = input.unchecked_into::<HtmlElement>().focus();
        }
    };
    html! { <div class="range" onpointerdown={&seek} onpointermove={seek.clone()} {onclick} /> }
}

/// The estimated width of the track, in pixels.
pub(super) fn track(context: &PageContext) -> u64 {
    u64::from(context.width.saturating_sub(AROUND).max(100))
}

/// Draws the branches that fork from the branch shown, and a stub for its parent.
fn forks(context: &PageContext, t: &Transport, roomy: bool) -> Html {
    let track = track(context);
    let mut free = 0;
    let mut drawn = Vec::new();
    let own = t.branches.get(t.branch);
    if let Some(parent) = own.and_then(|own| t.branches.get(own.parent?)) {
        let from = own.map_or(0, |own| own.from);
        let at = t.scale.place(from, track);
        let start = t.scale.place(from, WHOLE);
        let name = branches::label(context.lang, parent);
        free = at + 34 + page::label_width(&name);
        drawn.push(fork(start, start + WHOLE / 24, roomy.then_some(name)));
    }
    let others = t.branches.iter().rev();
    for branch in others.filter(|other| other.parent == Some(t.branch)) {
        let name = branches::label(context.lang, branch);
        let (from, to) = (branch.from, branch.total.min(t.total).max(branch.from));
        let (left, end) = (t.scale.place(from, track), t.scale.place(to, track));
        let width = page::label_width(&name) + 24;
        let fits = roomy && left >= free && end + width <= track + 140;
        if fits {
            free = end + width;
        }
        let (from, to) = (t.scale.place(from, WHOLE), t.scale.place(to, WHOLE));
        drawn.push(fork(from, to, fits.then_some(name)));
    }
    drawn.into_iter().collect()
}

/// Draws one fork. `from` and `to` are positions on a track of length [`WHOLE`].
fn fork(from: u64, to: u64, name: Option<String>) -> Html {
    let bend = from + WHOLE / 80;
    let [from, bend, to] = [from, bend, to.max(bend)].map(|it| percent(it.min(WHOLE)));
    html! {
        <>
            <line class="fork" x1={from} x2={bend.clone()} y1="54%" y2="83%" />
            <line class="fork" x1={bend} x2={to.clone()} y1="83%" y2="83%" />
            <svg class="ov" x={to} y="83%" width="1" height="1">
                <circle class="forkend" r="3" />
                if let Some(name) = name {
                    <text class="forkl" x="9" y="0.5">{ name }</text>
                }
            </svg>
        </>
    }
}

/// The marks to draw on the slider, such as chapters and crashes. Each comes with a flag that says whether its label fits
/// without touching another.
fn named<'a>(context: &PageContext, t: &'a Transport) -> Vec<(&'a TimelineMark, bool)> {
    let track = track(context);
    let at = |mark: &TimelineMark| t.scale.place(mark.step, track);
    let span = |mark: &TimelineMark| {
        let width = page::label_width(mark.name.get(context.lang)) * 9 / 8 + 16;
        match near_end(mark, t.scale) {
            true => (at(mark).saturating_sub(width), at(mark) + 10),
            false => (at(mark), at(mark) + width),
        }
    };
    // Always label the current chapter, because a neighbour's label above the thumb would be mistaken for it.
    let shown = |mark: &TimelineMark| mark.kind == MarkKind::Beat && mark.step == t.step;
    let kept = t.marks.iter().find(|mark| shown(mark)).map(span);
    let mut free = 0;
    let mut last: [Option<u64>; 5] = [None; 5];
    let mut drawn = Vec::new();
    // While a question is open, hide the marks and labels that would reveal what comes next.
    let hidden = |mark: &TimelineMark| context.asks && mark.step > t.step;
    let told = |mark: &&TimelineMark| mark.kind == MarkKind::Beat || !hidden(mark);
    for mark in t.marks.iter().filter(told) {
        let before = last[mark.kind as usize].replace(at(mark));
        let close = if mark.kind == MarkKind::Crash {
            CRASH
        } else {
            CLOSE
        };
        if before.is_some_and(|before| at(mark) < before + close) && mark.kind != MarkKind::Beat {
            last[mark.kind as usize] = before;
            continue;
        }
        if matches!(mark.kind, MarkKind::Flag | MarkKind::Bookmark) {
            drawn.push((mark, false));
            continue;
        }
        let (left, right) = span(mark);
        let gives_way = !shown(mark) && kept.is_some_and(|(from, to)| left < to && from < right);
        let room = left >= free && !gives_way && !hidden(mark);
        if room {
            free = right;
        }
        drawn.push((mark, room));
    }
    drawn
}

/// Whether a mark is so near the end that its label goes to its left.
fn near_end(mark: &TimelineMark, scale: Scale) -> bool {
    scale.place(mark.step, WHOLE) * 100 > WHOLE * 88
}

fn draw(context: &PageContext, mark: &TimelineMark, scale: Scale, named: bool) -> Html {
    let x = place(mark.step, scale);
    let anchor = if near_end(mark, scale) {
        "end"
    } else {
        "start"
    };
    html! {
        <>
            if named {
                <svg class="ov" x={x.clone()} y="20%" width="1" height="1">
                    <text class="chl" text-anchor={anchor}>{ mark.name.get(context.lang) }</text>
                </svg>
            }
            { sign(mark.kind, x) }
        </>
    }
}

fn sign(kind: MarkKind, x: String) -> Html {
    let inside = match kind {
        MarkKind::Beat => {
            return html! { <line class="chap" x1={x.clone()} x2={x} y1="38%" y2="64%" /> };
        }
        MarkKind::Crash => {
            html! {
                <>
                    <circle class="crossb" r="8" />
                    <path class="crossm" d="M-4-4 4 4M4-4-4 4" />
                </>
            }
        }
        MarkKind::Broken => html! { <path class="lm bad" d="M0-9 8 6H-8Z" /> },
        MarkKind::Flag => html! { <path class="flagm" d="M0 0V-14H9L7-10.5 9-7H0" /> },
        MarkKind::Bookmark => html! { <path class="starm" d="M-3.5-14H3.5V-4L0-6.800-3.500-4Z" /> },
    };
    html! { <svg class="ov" {x} y="54%" width="1" height="1">{ inside }</svg> }
}

/// Draws a diamond on the track at the first difference between the two branches that are being compared.
fn difference(step: u64, scale: Scale) -> Html {
    html! {
        <svg class="ov" x={place(step + 1, scale)} y="54%" width="1" height="1">
            <path class="differs" d="M0-8 6 0 0 8-6 0Z" />
        </svg>
    }
}

/// The position of a step on the track, as a CSS percentage.
pub(super) fn place(step: u64, scale: Scale) -> String {
    percent(scale.place(step, WHOLE))
}

/// The point halfway between two steps on the track, as a CSS percentage. The scale is uneven, so the middle step may lie
/// elsewhere.
pub(super) fn middle(from: u64, to: u64, scale: Scale) -> String {
    percent(scale.place(from, WHOLE).midpoint(scale.place(to, WHOLE)))
}

/// The distance between two steps on the track, as a CSS percentage.
pub(super) fn span(from: u64, to: u64, scale: Scale) -> String {
    percent(scale.place(to, WHOLE) - scale.place(from, WHOLE))
}

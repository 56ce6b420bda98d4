//! The marks (small symbols) of messages in flight, and the animations that move them.
//!
//! Yew renders a mark but never sets its position. After each render the marks are looked up in the DOM again. A mark
//! whose element and path are unchanged keeps its animation. The animation of a removed mark is cancelled.

use std::cell::RefCell;

use js_sys::{Array, Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Animation, Element, FillMode, KeyframeEffect, KeyframeEffectOptions};
use zablab_lab::{Flight, Lab};

use super::{is_still, way};

/// The duration of the movement along a whole path, in the animation's own time. With 1,000, an animation time of n puts the
/// symbol n thousandths along its path. The real speed is set through the playback rate.
pub(super) const WHOLE: f64 = 1_000.0;
/// Times that differ by less than this count as equal. Even at the highest speed, a message's symbol moves less than two
/// pixels in this time.
const SAME_MS: f64 = 0.5;

#[derive(Default)]
pub(crate) struct Marks {
    marks: Vec<MovingMark>,
}

impl Marks {
    /// Finds the message symbols below `root` again after a render.
    pub(crate) fn collect(&mut self, root: &Element) {
        let mut old = std::mem::take(&mut self.marks);
        let Ok(found) = root.query_selector_all("[data-way]:not(.otherrun *)") else {
            return;
        };
        if is_still() {
            return;
        }
        for at in 0..found.length() {
            let element = found.item(at).and_then(|node| node.dyn_into().ok());
            let mark = element.and_then(|element| MovingMark::of(element, &mut old));
            self.marks.extend(mark);
        }
    }

    /// Moves every message symbol to the position of its message in the simulation. `stands_ms` is the `performance.now()`
    /// time up to which the simulation has been advanced, or `None` while the clock is stopped.
    pub(crate) fn follow(&mut self, lab: &Lab, stands_ms: Option<f64>) {
        let stands_ms = stands_ms.filter(|_| lab.is_playing());
        for mark in &mut self.marks {
            if let Some(flight) = lab.flight(mark.id) {
                mark.course(MessageMotion::of(flight, stands_ms));
            }
        }
    }
}

/// How a message's symbol moves along its path.
#[derive(Clone, Copy, PartialEq)]
enum MessageMotion {
    /// It stands still at a position, in thousandths of its path.
    Stands(f64),
    /// It left its start at `left_ms` (a `performance.now()` time) and takes `whole_ms` for the whole path.
    Moves { left_ms: f64, whole_ms: f64 },
}

impl MessageMotion {
    fn of(flight: Flight, stands_ms: Option<f64>) -> Self {
        let (gone_us, whole_us) = (flight.gone_us as f64, flight.whole_us as f64);
        match stands_ms {
            // The symbol moves only while the clock runs and the message's flight time is not over. A symbol that reaches
            // the end of its path early waits there.
            Some(stands_ms) if flight.gone_us < flight.whole_us => Self::Moves {
                left_ms: stands_ms - gone_us / 1_000.0,
                whole_ms: whole_us / 1_000.0,
            },
            _ => Self::Stands(gone_us * WHOLE / whole_us),
        }
    }

    /// Whether two motions give the same position at all times. Times that differ by less than `SAME_MS` count as equal.
    fn is(self, other: Self) -> bool {
        match (self, other) {
            (
                Self::Moves { left_ms, whole_ms },
                Self::Moves {
                    left_ms: l,
                    whole_ms: w,
                },
            ) => {
                let left_ms = left_ms - l;
                let arrives_ms = left_ms + whole_ms - w;
                left_ms.abs() < SAME_MS && arrives_ms.abs() < SAME_MS
            }
            _ => self == other,
        }
    }
}

struct MovingMark {
    id: u64,
    /// The element's `data-way` attribute, which holds its path.
    way: String,
    element: Element,
    animation: Animation,
    course: Option<MessageMotion>,
}

impl MovingMark {
    /// Returns the message symbol for a DOM element. If `known` has one with the same element and path, it is taken from
    /// there and keeps its animation.
    fn of(element: Element, known: &mut Vec<Self>) -> Option<Self> {
        let id = element.get_attribute("data-id")?.parse().ok()?;
        let way = element.get_attribute("data-way")?;
        let same = |mark: &Self| mark.id == id && mark.way == way && mark.element == element;
        if let Some(at) = known.iter().position(same) {
            return Some(known.swap_remove(at));
        }
        let animation = animation(&element, way::ends(&way)?).ok()?;
        Some(Self {
            id,
            way,
            element,
            animation,
            course: None,
        })
    }

    /// Applies a motion to the animation, unless it already has that motion.
    fn course(&mut self, course: MessageMotion) {
        if self.course.is_some_and(|now| now.is(course)) {
            return;
        }
        if self.course.is_none() {
            // The symbol is hidden until this attribute is set, because a slow machine may paint a frame before the symbol
            // has its position. Setting an attribute with a valid name cannot fail.
            let _ = self.element.set_attribute("data-placed", "");
        }
        self.course = Some(course);
        match course {
            MessageMotion::Stands(at) => {
                self.animation.set_start_time(None);
                self.animation.set_current_time(Some(at));
            }
            MessageMotion::Moves { left_ms, whole_ms } => {
                self.animation.set_playback_rate(WHOLE / whole_ms);
                self.animation.set_start_time(Some(left_ms));
            }
        }
    }
}

impl Drop for MovingMark {
    fn drop(&mut self) {
        self.animation.cancel();
    }
}

/// Creates an animation that moves an element from one end of a path to the other. The element stays at the start before
/// the animation, and at the end afterwards.
///
/// The movement takes only the first half of the animation, and the second half holds the end position. Browsers do extra
/// work in the frames just before an animation finishes, and the idle half lets the element be removed before then.
fn animation(element: &Element, ends: [String; 2]) -> Result<Animation, JsValue> {
    let [from, to] = ends.map(JsValue::from);
    transforming(element, &Array::of3(&from, &to, &to))
}

/// Positions an element without a style attribute, by means of a paused animation.
#[derive(Default)]
pub(crate) struct Shift(RefCell<Option<(Animation, Element, String)>>);

impl Shift {
    /// Applies a transform to the element.
    pub(crate) fn put(&self, element: &Element, transform: &str) {
        let stands = |(_, at, there): &(_, Element, String)| at == element && there == transform;
        if self.0.borrow().as_ref().is_some_and(stands) {
            return;
        }
        let place = JsValue::from(transform);
        let Ok(new) = transforming(element, &Array::of2(&place, &place)) else {
            return;
        };
        new.set_current_time(Some(0.0));
        // Cancel the old animation only after the new one exists, so that no frame shows the element without a transform.
        let new = (new, element.clone(), transform.to_owned());
        if let Some((old, ..)) = self.0.replace(Some(new)) {
            old.cancel();
        }
    }
}

/// Creates a paused animation whose keyframes are the CSS transforms in `places`.
pub(super) fn transforming(element: &Element, places: &Array) -> Result<Animation, JsValue> {
    let keyframes = Object::new();
    Reflect::set(&keyframes, &"transform".into(), places)?;
    let timing = KeyframeEffectOptions::new();
    timing.set_duration_f64(2.0 * WHOLE);
    timing.set_fill(FillMode::Both);
    let effect = KeyframeEffect::new_with_opt_element_and_keyframes_and_keyframe_effect_options(
        Some(element),
        Some(&keyframes),
        &timing,
    )?;
    Animation::new_with_effect(Some(&effect))
}

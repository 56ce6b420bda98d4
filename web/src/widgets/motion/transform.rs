//! Transforms through the Web Animations API, because the page's content security policy forbids style attributes.

use std::cell::RefCell;

use js_sys::{Array, Object, Reflect};
use wasm_bindgen::JsValue;
use web_sys::{Animation, Element, FillMode, KeyframeEffect, KeyframeEffectOptions};

/// The duration of every animation in its own time. The real duration is set through the playback rate.
pub(super) const WHOLE: f64 = 1_000.0;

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
    timing.set_duration_f64(WHOLE);
    timing.set_fill(FillMode::Both);
    let effect = KeyframeEffect::new_with_opt_element_and_keyframes_and_keyframe_effect_options(
        Some(element),
        Some(&keyframes),
        &timing,
    )?;
    Animation::new_with_effect(Some(&effect))
}

//! Transforms through the Web Animations API, because the page's content security policy forbids style attributes.

use js_sys::{Array, Object, Reflect};
use wasm_bindgen::JsValue;
use web_sys::{Animation, Element, FillMode, KeyframeEffect, KeyframeEffectOptions};

/// The duration of every animation in its own time. The real duration is set through the playback rate.
pub(super) const WHOLE: f64 = 1_000.0;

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

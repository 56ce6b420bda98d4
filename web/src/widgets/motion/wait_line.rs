//! The thin progress line in the main button. During playback it shows how long it is until the next move appears.
//!
//! The browser animates it, so that none of our code runs while the reader reads.

use js_sys::Array;
use web_sys::{Animation, Element};

use super::transform::{WHOLE, transforming};

/// The line's animation, if one is running.
#[derive(Default)]
pub(crate) struct WaitLine(Option<Animation>);

impl WaitLine {
    /// Animates the line inside `root`. `wait` holds the elapsed and the total time in milliseconds. If it is `None`, the
    /// line is empty.
    pub(crate) fn follow(&mut self, root: Option<&Element>, wait: Option<(u32, u32)>) {
        if let Some(old) = self.0.take() {
            old.cancel();
        }
        let Some((root, (passed_ms, whole_ms))) = root.zip(wait) else {
            return;
        };
        let Ok(Some(line)) = root.query_selector(".wait-line > i") else {
            return;
        };
        let ends = Array::of2(&"scaleX(0)".into(), &"scaleX(1)".into());
        self.0 = transforming(&line, &ends).ok();
        if let Some(animation) = &self.0 {
            let rate = WHOLE / f64::from(whole_ms.max(1));
            animation.set_playback_rate(rate);
            animation.set_current_time(Some(rate * f64::from(passed_ms)));
            // `play` can only fail for an endless animation.
            let _ = animation.play();
        }
    }
}

//! The page's polite live region, which announces the captions to screen readers.
//!
//! While paused, every step is announced. During playback, only turning points such as a new leader or a crash are
//! announced, and at most one every 1.5 seconds, because a screen reader that is constantly interrupted is useless. A
//! violated invariant is announced at once by its own card. No timer is needed, because the region is updated with each
//! render.

use yew::prelude::*;
use zablab_view::Lang;

use crate::browser::scheduler::now_ms;

/// The minimum time between two announcements during playback, in milliseconds.
const PAUSE_MS: f64 = 1_500.0;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// The announcement for the current moment.
    pub(crate) text: AttrValue,
    pub(crate) lang: Lang,
    pub(crate) playing: bool,
    /// Whether the current step is a turning point, such as a new leader, a commit or a crash.
    pub(crate) turning: bool,
}

/// The last announcement.
#[derive(Default)]
struct Said {
    text: AttrValue,
    at_ms: f64,
}

/// The visually hidden live region.
#[component]
pub(crate) fn LiveRegion(props: &Props) -> Html {
    let said = use_mut_ref(Said::default);
    let mut said = said.borrow_mut();
    let now_ms = now_ms();
    let due = !props.playing || props.turning && now_ms - said.at_ms >= PAUSE_MS;
    if due && said.text != props.text {
        said.text = props.text.clone();
        said.at_ms = now_ms;
    }
    html! {
        <p
            class="sr"
            role="status"
            aria-live="polite"
            lang={props.lang.tag()}
            data-kind="speaker"
            data-id="captions"
        >
            { &said.text }
        </p>
    }
}

//! Runs long jobs in time slices that leave room for rendering, and shows their progress.

use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use yew::prelude::*;
use zablab_lab::{Lab, Work, WorkKind};
use zablab_view::Lang;

use crate::base::words::{self, Word};
use crate::browser::scheduler::now_ms;

/// How many milliseconds of an animation frame a job may take. The rest is for rendering.
const SLICE_MS: f64 = 6.0;
/// Nothing is animated while a map fills, a cause is tested or a long piece of a run file is
/// replayed, so these may take two frames at a time.
const LONG_SLICE_MS: f64 = 28.0;
/// How many steps run between two checks of the clock.
const STEPS: u64 = 64;

/// Continues the lab's current job for one time slice. Returns true if there is more to do.
pub(crate) fn slice(lab: &mut Lab) -> bool {
    let start_ms = now_ms();
    while lab.work(STEPS) {
        if now_ms() - start_ms
            >= if lab.is_mapping() || lab.is_testing_cause() || lab.is_replaying_run_file() {
                LONG_SLICE_MS
            } else {
                SLICE_MS
            }
        {
            return true;
        }
    }
    false
}

/// Runs a closure in the next animation frame.
pub(crate) fn in_next_frame(then: impl FnOnce() + 'static) {
    let then = Closure::once_into_js(then);
    // If the window draws no frames, the closure is not needed either.
    let _ = gloo_utils::window().request_animation_frame(then.unchecked_ref());
}

/// The progress bar. The run behind it stays usable.
pub(crate) fn progress(lang: Lang, work: Work, on_stop: Callback<MouseEvent>) -> Html {
    let Work {
        line, lines, kind, ..
    } = work;
    let label = Word::Working.get(lang);
    html! {
        <div class="toast" role="status" data-kind="progress" data-id="work">
            if kind == WorkKind::Search {
                <progress aria-label={label} />
            } else {
                <progress
                    aria-label={label}
                    value={line.to_string()}
                    max={lines.max(1).to_string()}
                />
            }
            <span>{ words::work(lang, work) }</span>
            <button
                type="button"
                class="btn"
                onclick={on_stop}
                data-kind="progress"
                data-id="stop"
            >
                { Word::GiveUp.get(lang) }
            </button>
        </div>
    }
}

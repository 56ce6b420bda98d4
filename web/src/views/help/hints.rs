//! Hints for a first visit: one small card at a time, next to the element that it explains.
//!
//! They block nothing and take no focus. They are not shown in a small window, in an `<iframe>`, if the URL points to a
//! particular moment of a run, or once they have been closed. Without local storage they appear again on the next visit.

use yew::prelude::*;
use zablab_lab::navigation::{Role, Ui};
use zablab_view::Lang;

use crate::browser::{address, host, storage};
use crate::widgets::context::{Layout, use_page_context};
use crate::widgets::icon::{Icon, icon_button};

crate::base::words::words! {
    Hints: "Hints", "提示";
    Next: "Next", "下一条";
    Close: "Close the hints", "关闭提示";
    Steps: "Step through the run with the arrow keys, or drag the timeline. Stepping back changes nothing.",
        "用方向键逐步查看，或拖动时间线。后退不会改变任何东西。";
    Scenarios: "More than eighty scenarios are ready to step through. “Lessons” opens the list.",
        "有八十多个现成的场景可以逐步查看，点“课程”打开列表。";
    Break: "Press a server and break it. Your action becomes a line of the script and starts a branch. The old run is kept.",
        "点一台服务器，然后弄坏它。你的操作会成为脚本里的一行和一个新分支，原来的运行保留。";
    InvariantsHint: "Six guarantees are checked at every step. If one is broken, this mark turns red, the run stops, and you see why.",
        "每一步都会核对六项保证。有一项不成立，这里就会变红，播放随即暂停，并说明原因。";
}

/// The hints, each with the CSS class that positions it.
const HINTS: [(&str, Word); 4] = [
    ("at-time", Word::Steps),
    ("at-lessons", Word::Scenarios),
    ("at-acts", Word::Break),
    ("at-invariants", Word::InvariantsHint),
];
/// The storage key that records that the hints were seen.
const KEY: &str = "hints";
const SEEN: &str = "seen";

/// The current hint, if there is one.
#[component]
pub(crate) fn Hints() -> Html {
    let context = use_page_context();
    let lang = context.lang;
    let at = use_state(first);
    let Some((place, word)) = at
        .and_then(|at| HINTS.get(at))
        .filter(|_| context.ui == Ui::Full && context.layout == Layout::Widescreen)
    else {
        return Html::default();
    };
    let number = at.unwrap_or_default() + 1;
    let go = |to: Option<usize>| {
        callback!([at], move |_: MouseEvent| {
            if to.is_none() {
                storage::remember(KEY, SEEN);
            }
            at.set(to);
        })
    };
    let next = (number < HINTS.len()).then_some(number);
    html! {
        <aside
            class={classes!("hint", *place)}
            aria-label={Word::Hints.get(lang)}
            data-kind="hint"
            data-id={number.to_string()}
        >
            <p>{ word.get(lang) }</p>
            <div class="hrow">
                <span class="num">{ format!("{number}/{}", HINTS.len()) }</span>
                if next.is_some() {
                    <button
                        type="button"
                        class="btn"
                        onclick={go(next)}
                        data-kind="hint-next"
                        data-id="hints"
                    >
                        { Word::Next.get(lang) }
                    </button>
                }
                { icon_button("btn i", Icon::Close.html(), Word::Close.get(lang), "hint-close", "hints", go(None)) }
            </div>
        </aside>
    }
}

/// The index of the first hint, or `None` if no hints should be shown.
fn first() -> Option<usize> {
    let framed = host::window().is_some();
    let seen = storage::remembered(KEY).is_some();
    // A reader who has followed a link to something wants to see that.
    let here = address::current();
    let is_linked = here.at().is_some() || here.has_any(Role::Content);
    (!framed && !seen && !is_linked).then_some(0)
}

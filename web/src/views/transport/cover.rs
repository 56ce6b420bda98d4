//! The backups under the slider's track: when each was copied, and the gap that none covers.
//!
//! Each backup is a bracket over the time in which it was copied. A hatched area marks the writes that are in no backup.
//!
//! The panel that lists the backups says the same in words, so this picture is hidden from screen readers.

use yew::prelude::*;
use zablab_lab::{Cover, Transport};

use super::slider::{CLOSE, middle, place, span, track};
use crate::base::words::label_width;
use crate::stage::server_table::gap_words;
use crate::widgets::context::{Layout, PageContext};

/// Only this many of the newest backups are drawn.
const SHOWN: usize = 24;

/// Draws the backups, and the range of writes that are in no backup.
pub(super) fn covers(context: &PageContext, t: &Transport) -> Html {
    let track = track(context);
    // Label the backups only in the widest layout, and only if the run has a single branch, because the labels of further
    // branches would need the same room.
    let roomy = context.layout == Layout::Widescreen && t.branches.len() == 1;
    let x = |step: u64| t.scale.place(step, track);
    let gap = t.gap.map(|gap| (x(gap.from), x(gap.to)));
    let mut free = 0;
    let mut last = None;
    let skip = t.covers.len().saturating_sub(SHOWN);
    let drawn = t.covers[skip..].iter().filter_map(|cover| {
        let (from, to) = (x(cover.from), x(cover.to));
        if last.is_some_and(|last| to < last + CLOSE) {
            return None;
        }
        last = Some(to);
        let text = label(cover);
        let end = from + 6 + label_width(&text);
        let clear = gap.is_none_or(|(left, right)| end < left || from > right);
        let named = roomy && from >= free && end < track + 100 && clear;
        if named {
            free = end + 4;
        }
        Some(bracket(t, cover, named.then_some(text)))
    });
    let drawn: Html = drawn.collect();
    html! { <>{ hatched(context, t, track, roomy) }{ drawn }</> }
}

/// A backup's name and, if known, its zxid: `b1 e1·60`.
fn label(cover: &Cover) -> String {
    match cover.zxid {
        Some(zxid) => format!("{} {zxid}", cover.name),
        None => cover.name.clone(),
    }
}

fn bracket(t: &Transport, cover: &Cover, name: Option<String>) -> Html {
    let class = classes!("cov", (!cover.whole).then_some("soft"));
    let (from, to) = (place(cover.from, t.scale), place(cover.to, t.scale));
    let end = |x: &str| {
        html! {
            <svg class="ov" x={x.to_owned()} y="54%" width="1" height="1">
                <path class={class.clone()} d="M0 7V13" />
            </svg>
        }
    };
    html! {
        <>
            { end(&from) }
            { end(&to) }
            <svg class="ov" y="54%" width="100%" height="1">
                <line class={class.clone()} x1={from.clone()} x2={to} y1="13" y2="13" />
            </svg>
            if let Some(at) = cover.reaches {
                <svg class="ov" y="54%" width="100%" height="1">
                    <line
                        class="cov far"
                        x1={place(at, t.scale)}
                        x2={from.clone()}
                        y1="10"
                        y2="10"
                    />
                </svg>
                <svg class="ov" x={place(at, t.scale)} y="54%" width="1" height="1">
                    <path class="covto" d="M-3.500 13 0 7 3.500 13Z" />
                </svg>
            }
            if let Some(name) = name {
                <svg class="ov" x={from} y="54%" width="1" height="1">
                    <text class="covl" y="22">{ name }</text>
                </svg>
            }
        </>
    }
}

/// The hatched gap, from the first transaction that no backup has to the current moment.
fn hatched(context: &PageContext, t: &Transport, track: u64, roomy: bool) -> Html {
    let Some(gap) = t.gap else {
        return Html::default();
    };
    let text = gap_words(context.lang, gap.count);
    let (from, to) = (gap.from.min(t.total), gap.to.min(t.total));
    let wide = t.scale.place(to, track) - t.scale.place(from, track);
    let inside = roomy && wide >= label_width(&text) + 8;
    let (width, height) = (span(from, to, t.scale), if inside { "13" } else { "7" });
    let middle = middle(from, to, t.scale);
    html! {
        <svg class="ov" y="54%" width="100%" height="1">
            <rect class="covgap" x={place(from, t.scale)} y="14" {width} {height} />
            if inside {
                <text class="gapl covl" x={middle} y="21">{ text }</text>
            }
        </svg>
    }
}

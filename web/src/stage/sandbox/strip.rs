//! Draws the strip of confirmed writes. Positions are percentages, so that labels keep their size at any width.

use yew::prelude::*;
use zablab_view::live::{StripGap, WriteStrip};
use zablab_view::{Lang, Text, text};

const WIDTH_MS: u64 = WriteStrip::WIDTH_MS;
/// The distance between the labels of the time axis.
const AXIS_MS: u64 = 5_000;

fn percent(ms: u64) -> String {
    let hundredths = ms * 10_000 / WIDTH_MS;
    format!("{}.{:02}%", hundredths / 100, hundredths % 100)
}

fn label(text: &str, at: u64, y: &'static str, anchor: &'static str) -> Html {
    let dx = match anchor {
        "start" => "4",
        "end" => "-4",
        _ => "0",
    };
    html! { <text x={percent(at)} {y} {dx} text-anchor={anchor}>{ text }</text> }
}

/// A path that has `stroke` at each of these places.
fn ticks(places: &[u64], stroke: &str) -> String {
    let tick = |at: &u64| ["M".to_owned(), at.to_string(), stroke.to_owned()];
    places.iter().flat_map(tick).collect()
}

/// `width` is that of the room for the stage, in pixels. It only decides which labels fit.
pub(crate) fn strip(strip: &WriteStrip, lang: Lang, width: u32) -> Html {
    super::load_styles();
    let pixels = u64::from(width.clamp(300, 1_300)) * 5 / 6;
    let room = |text: &str| {
        text.chars()
            .map(|it| if it.is_ascii() { 7 } else { 13 })
            .fold(6, |sum, it| sum + it)
            * WIDTH_MS
            / pixels
    };
    let gap = |gap: &StripGap| {
        let (start, length) = (gap.span.start, gap.span.end - gap.span.start);
        let long = text!("none for {length}", "中断 {length}"; length = gap.length);
        let text = if room(long.get(lang)) <= length {
            &long
        } else {
            &gap.length
        }
        .get(lang);
        let middle = (start + length / 2).clamp(room(text) / 2, WIDTH_MS - room(text) / 2);
        html! {
            <g
                class="write-gap"
                data-kind="outage"
                data-state={if gap.is_open { "open" } else { "over" }}
            >
                <rect x={percent(start)} y="17" width={percent(length)} height="20" rx="3" />
                { label(text, middle, "31", "middle") }
            </g>
        }
    };
    // Newer marks are labelled first: on their right if there is room, or else on their left.
    let mut free_until = WIDTH_MS;
    let marks = strip.marks.iter().rev().map(|mark| {
        let (text, at) = (mark.label.get(lang), mark.at);
        let is_covered = at > free_until;
        let side = match at + room(text) <= free_until {
            true => Some(("start", at)),
            false => at
                .checked_sub(room(text))
                .filter(|_| !is_covered)
                .map(|it| ("end", it)),
        };
        free_until = free_until.min(side.map_or(at, |it| it.1));
        html! {
            <g data-kind="strip-mark" data-id={mark.kind}>
                <line
                    x1={percent(at)}
                    x2={percent(at)}
                    y1={if is_covered { "14" } else { "2" }}
                    y2="20"
                />
                { for side.map(|(anchor, _)| label(text, at, "12", anchor)) }
            </g>
        }
    });
    let marks: Html = marks.collect();
    let first = strip.offset_ms.next_multiple_of(AXIS_MS);
    let axis = (first..strip.offset_ms + WIDTH_MS * 19 / 20).step_by(AXIS_MS as usize);
    let axis = axis.map(|ms| {
        label(
            &format!("{} s", ms / 1_000),
            ms - strip.offset_ms,
            "51",
            "middle",
        )
    });
    let losses = [
        (
            "undone",
            &strip.undone,
            text!("{n} given up", "{n} 次已放弃"; n = strip.undone.total),
        ),
        (
            "lost",
            &strip.lost,
            text!("{n} lost", "{n} 次丢失"; n = strip.lost.total),
        ),
    ];
    let losses = || losses.iter().filter(|(_, loss, _)| loss.total > 0);
    // These ticks are shorter, so that colour is not the only difference.
    let gone = losses().map(|(id, loss, _)| {
        html! { <path data-kind="gone-writes" data-id={*id} d={ticks(&loss.ticks, " .6v.4")} /> }
    });
    let counts =
        losses().map(|(id, _, count)| html! { <span data-id={*id}>{ count.get(lang) }</span> });
    let name = text!(
        "Confirmed writes in the last 20 seconds: {count}. Outages: {gaps}.", "最近 20 秒内确认了 {count} 次写入，中断 {gaps} 次。";
        count = strip.ticks.len(), gaps = strip.gaps.len()
    );
    let said = losses().map(|(_, _, count)| text!("{count} in all.", "共 {count}。"; count));
    let name = Text::joined([name].into_iter().chain(said), " ", "");
    html! {
        <div
            class="write-strip"
            role="img"
            aria-label={name.get(lang).to_owned()}
            data-kind="write-strip"
        >
            <p>
                <b>{ strip.total }</b>
                { text!("confirmed", "次确认").get(lang) }
                { for counts }
            </p>
            <svg>
                <svg
                    y="20"
                    height="16"
                    viewBox={format!("0 0 {WIDTH_MS} 1")}
                    preserveAspectRatio="none"
                >
                    <path d={ticks(&strip.ticks, " 0v1")} />
                    { for gone }
                </svg>
                <line x2="100%" y1="37.5" y2="37.5" />
                { for strip.gaps.iter().map(gap) }
                { marks }
                <g class="write-axis">{ for axis }</g>
            </svg>
        </div>
    }
}

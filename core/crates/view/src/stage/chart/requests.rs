//! Draws each request as a bar from its call to its reply, and ties a stale read to the write that
//! it has missed.

use std::ops::Range;

use zablab_store::model::Request;
use zablab_store::phrase::Phrase;

use super::frame::Scale;
use super::model::{Chart, Freshness, Horizon, Lane, RequestBar, RequestEnd};
use super::sheet::{PieceTiming, Sheet};
use super::subjects::{ChartWords, path_label};
use crate::stage::facts::people::{self, StatusTone};
use crate::stage::layout::geometry::{Area, area, point};
use crate::stage::layout::width::{bold, regular};
use crate::stage::story::Overlay;
use crate::stage::svg::{Canvas, TextAnchor};
use crate::words::{caption, value};

/// The room at either end of a bar's texts.
const INSET: f32 = 6.0;
/// The most characters of a value.
const VALUE_MAX: usize = 16;
/// A shared bar names its requests one by one up to this number.
const LISTED_MAX: usize = 4;

/// What a bar says and how it looks. Its texts come in several lengths, the longest first.
pub(super) struct BarContent {
    pub(super) asked: Vec<String>,
    pub(super) result: Vec<String>,
    state: BarState,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum BarState {
    Answered,
    Confirmed,
    Failed,
    Unanswered,
    Waiting,
    /// The answer lacks a committed write, which alone does not break linearizability.
    Outdated,
    Stale,
}

impl BarState {
    const fn word(self) -> &'static str {
        match self {
            Self::Answered => "answered",
            Self::Confirmed => "confirmed",
            Self::Failed => "failed",
            Self::Unanswered => "unanswered",
            Self::Waiting => "waiting",
            Self::Outdated => "outdated",
            Self::Stale => "stale",
        }
    }

    /// The classes of the bar, and of the text of its result.
    const fn classes(self) -> (&'static str, &'static str) {
        match self {
            Self::Answered => ("record card-cover", ""),
            Self::Confirmed => ("record record-committed", ""),
            Self::Failed => ("record-wrong", "text-hue hue-loss"),
            Self::Unanswered => ("record-wrong card-open", "text-hue hue-loss"),
            Self::Waiting => ("znode card-open", "text-quiet"),
            Self::Outdated => ("record-wrong", ""),
            Self::Stale => ("chart-stale", ""),
        }
    }
}

impl Chart {
    /// The requests that are open in any of these columns, each with its index.
    pub(super) fn requests_in(
        &self,
        columns: &Range<usize>,
    ) -> impl Iterator<Item = (usize, &RequestBar)> {
        self.requests.iter().enumerate().filter(|(_, it)| {
            let has_ended = |end: &RequestEnd| end.spot.column < columns.start;
            it.call.column < columns.end && !it.end.as_ref().is_some_and(has_ended)
        })
    }
}

impl RequestBar {
    pub(super) fn end_by(&self, horizon: Horizon) -> Option<&RequestEnd> {
        self.end.as_ref().filter(|it| horizon.has(it.spot))
    }
}

impl ChartWords<'_> {
    fn request(&self, request: &Request) -> Vec<String> {
        let (word, Some(path)) = (request.word(), request.path().map(path_label)) else {
            return vec![caption::request(request), request.word().to_owned()];
        };
        let data = match request {
            Request::Create { data, .. } | Request::SetData { data, .. } => data.as_deref(),
            _ => None,
        };
        let Some(data) = data.filter(|it| !it.is_empty()) else {
            return vec![format!("{word} {path}"), path, word.to_owned()];
        };
        let mut data = value::label(data);
        if let Some((cut, _)) = data.char_indices().nth(VALUE_MAX) {
            data.replace_range(cut.., "…");
        }
        let data = people::value(&data, &self.outline.story);
        let data = data.get(self.lang);
        vec![
            format!("{word} {path} {data}"),
            format!("{path} {data}"),
            data.to_owned(),
        ]
    }

    /// A request as it is at `horizon`. An open question hides whether an answer is old.
    pub(super) fn bar(&self, bar: &RequestBar, horizon: Horizon, overlay: &Overlay) -> BarContent {
        let (end, lang) = (bar.end_by(horizon), self.lang);
        let invocation = end.map_or(&bar.asked, |it| &it.answered);
        let (mut result, tone) = people::status(invocation, false, &self.outline.story);
        // A third form would only say that an answer came.
        result.truncate(2);
        let mut result: Vec<String> = result.iter().map(|it: &Phrase| self.label(it)).collect();
        let state = match end {
            None => BarState::Waiting,
            Some(end) if end.freshness == Freshness::Stale && !overlay.asks => BarState::Stale,
            Some(end) if end.freshness != Freshness::Current && !overlay.asks => BarState::Outdated,
            Some(end) if !end.is_answered() => BarState::Unanswered,
            Some(_) if tone == StatusTone::Bad => BarState::Failed,
            Some(_) if bar.asked.request.is_write() => BarState::Confirmed,
            Some(_) => BarState::Answered,
        };
        let verdict = match state {
            BarState::Stale => Some(lang.pick("stale", "已过时")),
            BarState::Outdated => Some(lang.pick("old value", "旧值")),
            _ => None,
        };
        if let Some((first, verdict)) = result.first().zip(verdict) {
            result.insert(
                0,
                say!(lang, "{first}, {verdict}", "{first}，{verdict}"; first, verdict),
            );
        }
        BarContent {
            asked: self.request(&bar.asked.request),
            result,
            state,
        }
    }

    /// Overlapping requests of one client share a bar.
    fn shared_bar(&self, bars: &[&RequestBar], horizon: Horizon, overlay: &Overlay) -> BarContent {
        let mut all: Vec<BarContent> = bars
            .iter()
            .map(|it| self.bar(it, horizon, overlay))
            .collect();
        let (lang, n) = (self.lang, all.len());
        let each = |form: usize| Vec::from_iter(all.iter().map(|it| &*it.asked[form])).join(", ");
        let mut asked = if n <= LISTED_MAX {
            vec![each(0), each(1)]
        } else {
            Vec::new()
        };
        asked.push(say!(lang, "{n} requests", "{n} 个请求"; n));
        let waiting = all
            .iter()
            .filter(|it| it.state == BarState::Waiting)
            .count();
        let results = Vec::from_iter(all.iter().filter_map(|it| it.result.last().cloned()));
        let worst = (0..n).max_by_key(|it| all[*it].state).unwrap_or(0);
        let mut shared = all.swap_remove(worst);
        if n > 1 {
            let alike = 1 + all.iter().filter(|it| it.result == shared.result).count();
            let count = if shared.state == BarState::Waiting {
                waiting
            } else {
                alike
            };
            shared.result = shared
                .result
                .iter()
                .map(|it| format!("{count} × {it}"))
                .collect();
            if alike < n && n <= LISTED_MAX {
                shared.result.insert(0, results.join(", "));
            }
            shared.asked = asked;
        }
        shared
    }
}

/// The width that the bar of a request needs for its texts.
pub(super) fn width(scale: &Scale<'_>, request: usize) -> f32 {
    let bar = &scale.chart().requests[request];
    let content = scale
        .words
        .bar(bar, Horizon::after(usize::MAX), &Overlay::default());
    let result = content
        .result
        .last()
        .map_or(0.0, |it| bold(scale.font).width(it));
    (regular(scale.font).width(&content.asked[0]) + result).min(220.0) + 3.0 * INSET + 1.0
}

fn draw_bar(scale: &Scale<'_>, place: Area, content: &BarContent) -> Canvas {
    let (mut c, (shape, class)) = (Canvas::default(), content.state.classes());
    let (left, room) = (regular(scale.font), place.width - 2.0 * INSET);
    let right = match content.state {
        BarState::Waiting => left,
        _ => bold(scale.font),
    };
    c.rect(place, 4.0, shape);
    let result_beside =
        |asked: &str| right.fitting(room - left.width(asked) - INSET, &content.result);
    let both = content.asked.iter().find_map(|asked| {
        let result = result_beside(asked);
        let is_enough = !result.is_empty() || content.state == BarState::Waiting;
        (is_enough && left.width(asked) <= room).then(|| (asked.clone(), result))
    });
    let (asked, result) = both.unwrap_or_else(|| match right.fitting(room, &content.result) {
        result if result.is_empty() => (left.fitting(room, &content.asked), result),
        result => (String::new(), result),
    });
    let y = place.center().y;
    c.text(
        point(place.x + INSET, y),
        TextAnchor::Start,
        &asked,
        left,
        "",
    );
    c.text(
        point(place.right() - INSET, y),
        TextAnchor::End,
        &result,
        right,
        class,
    );
    c
}

impl Sheet<'_> {
    pub(super) fn draw_requests(&mut self) {
        let (frame, chart) = (self.frame, self.frame.scale.chart());
        let open: Vec<&RequestBar> = chart.requests_in(&frame.window).map(|it| it.1).collect();
        for &(lane, y) in &frame.lanes {
            let mut own = open
                .iter()
                .copied()
                .filter(|it| Lane::Client(it.client) == lane)
                .peekable();
            while let Some(first) = own.next() {
                let end_of = |it: &RequestBar| it.end_by(frame.horizon()).map(|it| it.spot);
                let (mut bars, mut end) = (vec![first], end_of(first));
                while let Some(next) = own.next_if(|it| end.is_none_or(|end| it.call < end)) {
                    end = end.zip(end_of(next)).map(|(a, b)| a.max(b));
                    bars.push(next);
                }
                let (left, right) = (
                    frame.x(first.call),
                    end.map_or(frame.end(), |it| frame.x(it)),
                );
                if right > left {
                    let height = frame.scale.pill();
                    self.draw_request(&bars, area(left, y - height / 2.0, right - left, height));
                }
            }
        }
    }

    fn draw_request(&mut self, bars: &[&RequestBar], place: Area) {
        let (frame, scale, first) = (self.frame, &self.frame.scale, bars[0]);
        let content_at = |moves| {
            let mut content = scale.words.shared_bar(
                bars,
                Horizon {
                    moves,
                    ..frame.horizon()
                },
                self.overlay,
            );
            if first.call.column < frame.window.start {
                // The bar must not look as if the call were at the edge of the window.
                let shortest = content.asked.last().cloned();
                content
                    .asked
                    .iter_mut()
                    .for_each(|it| it.insert_str(0, "… "));
                content.asked.extend(shortest);
            }
            content
        };
        let content = content_at(frame.moves);
        let ends = bars.iter().filter_map(|it| it.end_by(self.frame.horizon()));
        let timing = match ends.map(|it| it.spot).max().filter(|it| self.moves(*it)) {
            Some(spot) => {
                let earlier = content_at(spot.of_move - 1);
                let earlier = draw_bar(scale, place, &earlier).content();
                PieceTiming::Changes(self.time(self.frame.x(spot)), earlier)
            }
            None => PieceTiming::Always,
        };
        let id = format!(
            "{}-{}",
            scale.chart().client_names[usize::from(first.client.0)],
            first.entry
        );
        let group = self.group(
            format!("chart/request-{id}"),
            draw_bar(scale, place, &content),
        );
        let group = group.with("data-kind", "request").with("data-id", id);
        self.taken.push(place.inset(0.5, 0.5));
        self.add_below(group.with("data-state", content.state.word()), timing);
    }

    /// Draws a line from the end of a write to the call of each read that has missed it. A read
    /// that overlaps the write gets only a caption.
    pub(super) fn tie_stale_reads(&mut self) {
        let (frame, scale, chart) = (self.frame, &self.frame.scale, self.frame.scale.chart());
        let lang = scale.words.lang;
        for (index, read) in chart
            .requests_in(&frame.window)
            .filter(|_| !self.overlay.asks)
        {
            let Some(end) = read
                .end_by(frame.horizon())
                .filter(|it| frame.shows(it.spot))
            else {
                continue;
            };
            let Some(y) = frame.y(Lane::Client(read.client)) else {
                continue;
            };
            let (call, mut c) = (frame.x(read.call), Canvas::default());
            let write = end.missed.map(|it| &chart.requests[it]);
            let returned = write.and_then(|it| Some((it.client, it.end.as_ref()?.spot)));
            let (texts, class) = match end.freshness {
                Freshness::Stale => {
                    let returned = returned.filter(|(_, spot)| frame.shows(*spot));
                    let other = returned.and_then(|(writer, _)| frame.y(Lane::Client(writer)));
                    let start = other.map_or(y, |it| it + (y - it).signum() * scale.pill() / 2.0);
                    let left = returned.map_or(scale.left, |(_, spot)| frame.x(spot));
                    c.line(
                        &[point(left, start), point(left, y), point(call, y)],
                        "chart-tie",
                    );
                    let texts = [
                        lang.pick(
                            "stale: the write had ended before this read began",
                            "已过时：读取开始前，写入就已完成",
                        ),
                        lang.pick("stale: the write had ended", "已过时：写入早已完成"),
                        lang.pick("stale", "已过时"),
                    ];
                    (texts, "text-hue hue-loss")
                }
                Freshness::Overlapping => {
                    let texts = [
                        lang.pick(
                            "old value, but the write had not ended yet",
                            "读到旧值，但写入当时还没有完成",
                        ),
                        lang.pick("overlaps the write", "与写入重叠"),
                        lang.pick("old value", "旧值"),
                    ];
                    (texts, "text-quiet")
                }
                Freshness::Current => continue,
            };
            let (x, away) = (
                call.midpoint(frame.x(end.spot)),
                scale.pill() / 2.0 + scale.font * 0.8,
            );
            let look = (regular(scale.font), class);
            self.caption(
                &mut c,
                &[(x, y - away), (x, y + away)],
                &texts.map(str::to_owned),
                look,
            );
            let group = self.group(format!("chart/tie{index}"), c);
            self.add_above(group, self.appearance(end.spot, frame.x(end.spot)));
        }
    }
}

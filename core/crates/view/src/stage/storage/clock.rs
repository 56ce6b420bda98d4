//! Draws the data loss (RPO) and the downtime (RTO) as two spans on a clock, because an outage has
//! no zxids. The lost records fan out into one span, and the seam after them into the other.

use super::focus::UpperBox;
use super::history::Disaster;
use super::sheet::{Ink, Sheet};
use super::subject::Subject;
use crate::Lang;
use crate::stage::draw::TileTrim;
use crate::stage::layout::geometry::{Area, area, point, within};
use crate::stage::marks::Layer;
use crate::stage::svg::TextAnchor;
use crate::words::names::measured;
use zablab_store::base::{Duration, Instant};

/// The least height of the upper box for the clock.
pub(super) const CLOCK_HEIGHT: f32 = 84.0;

impl Subject<'_> {
    /// The labels of the two spans, each with its longest form first.
    pub(super) fn cost_words(&self, disaster: &Disaster, lang: Lang) -> [Vec<String>; 2] {
        let (cost, n) = (&disaster.cost, disaster.cost.lost.len());
        let time = |it: Duration| measured(it);
        let writes = match n {
            1 => lang.pick("1 write", "1 次写入").to_owned(),
            _ => say!(lang, "{n} writes", "{n} 次写入"; n),
        };
        let loss = match cost.rpo().map(time) {
            Some(time) => vec![
                say!(
                    lang,
                    "Data loss (RPO): {writes} in {time}",
                    "数据丢失（RPO）：{time}内的 {writes}";
                    writes, time
                ),
                format!("RPO {time}"),
                "RPO".to_owned(),
            ],
            None => {
                vec![say!(lang, "Data loss (RPO): {writes}", "数据丢失（RPO）：{writes}"; writes)]
            }
        };
        let down = cost.rto().map(time).map_or_default(|time| {
            vec![
                say!(lang, "Downtime (RTO): {time}", "停机（RTO）：{time}"; time),
                format!("RTO {time}"),
                "RTO".to_owned(),
            ]
        });
        [loss, down]
    }
}

impl Sheet<'_> {
    pub(super) fn draw_clock(&mut self, disaster: &Disaster) {
        let (subject, upper, lang, cost) =
            (self.subject, self.heights.upper, self.lang, &disaster.cost);
        let right = self.close_button(subject.focus.showing(UpperBox::Tree));
        let (last_ok, title) = (cost.last_before.unwrap_or(disaster.ends), self.title_y());
        let first = cost.gap.map_or(last_ok, |it| it.0.min(last_ok));
        let (left, right) = (
            if self.is_wide { self.axis.left } else { 14.0 },
            if self.is_wide {
                right - 40.0
            } else {
                right - 4.0
            },
        );
        let length = disaster.ends.since(first).0.max(1);
        let x = |at: Instant| {
            left + (right - left) * (at.since(first).0 as f32 / length as f32).min(1.0)
        };
        let height = (upper.height * 0.25).clamp(22.0, 32.0);
        let ruler = upper.center().y + height / 2.0 + 6.0;
        let [loss, down] = subject.cost_words(disaster, lang);
        let lost = [cost.lost.first(), cost.lost.last()].map(|it| self.axis.span_of(*it?));
        let seam = lost[1]
            .as_ref()
            .map(|it| it.end)
            .or(cost.kept.map(|it| self.axis.x_after(it)));
        let spans = [
            (
                "rpo",
                cost.gap,
                loss.clone(),
                lost[0].as_ref().map(|it| it.start),
                ["fill-hue hue-loss", "storage-fan hue-loss"],
            ),
            (
                "rto",
                Some((last_ok, disaster.ends)),
                down,
                seam,
                ["fill-hue hue-slate", "storage-fan hue-slate"],
            ),
        ];
        for (id, times, texts, foot, [class, fan]) in spans {
            let Some((from, to)) = times.map(|(from, to)| (x(from), x(to))) else {
                continue;
            };
            let bar = area(
                from,
                ruler - 6.0 - height,
                (to - from - 1.0).max(2.0),
                height,
            );
            let words = self.words(&texts[..texts.len().min(2)], Ink::REVERSE, bar.width - 6.0);
            if words.text.is_empty() {
                let below = (0.0..to.max(90.0), ruler + 12.0, TextAnchor::End);
                self.text(&format!("clock/{id}/name"), below, &texts[1..], Ink::STRONG);
            }
            self.tile(
                &format!("clock/{id}"),
                (Layer::Record, bar),
                (class, TileTrim::Plain),
                vec![words],
            )
            .data = Some(("span", id.to_owned(), ""));
            if let Some((foot, seam)) = foot.zip(seam) {
                let (edge, disk, tape) = (upper.bottom(), self.heights.disk.y, self.heights.tape.y);
                let corners = [
                    (from, ruler),
                    (to, ruler),
                    (to, edge),
                    (seam, disk),
                    (seam, tape),
                    (foot, tape),
                    (foot, disk),
                    (from, edge),
                ];
                self.shape(&format!("clock/{id}/fan"), Layer::Band, &corners, fan);
            }
        }
        self.line(
            "clock/ruler",
            (point(left, ruler), point(right, ruler)),
            "storage-bracket",
        );
        let moments = [
            (
                "new",
                Some(disaster.ends),
                [
                    lang.pick("first new OK", "恢复后首个 OK"),
                    lang.pick("new OK", "新的 OK"),
                ],
            ),
            (
                "kept",
                cost.gap.map(|it| it.0),
                [
                    lang.pick("last write that survived", "最后一次幸存的写入"),
                    lang.pick("last kept", "最后幸存"),
                ],
            ),
            (
                "last",
                Some(last_ok),
                [lang.pick("last OK", "最后一个 OK"), ""],
            ),
        ];
        let top = ruler - 6.0 - height;
        for (id, at, texts) in moments {
            let Some(at) = at.map(x) else { continue };
            self.line(
                &format!("clock/{id}/pin"),
                (point(at, top - 6.0), point(at, ruler)),
                "storage-bracket",
            );
            self.plain(
                &format!("clock/{id}/dot"),
                (Layer::Token, Area::around(point(at, ruler), 7.0, 7.0)),
                "fill-ink",
            );
            self.label_near(&format!("clock/{id}"), (at, top - 14.0), &texts, Ink::PLAIN);
        }
        if let Some(at) = disaster.restore_begins.map(x) {
            let corners = [
                (at, ruler + 2.0),
                (at + 5.0, ruler + 9.0),
                (at - 5.0, ruler + 9.0),
            ];
            self.shape(
                "clock/restore/pin",
                Layer::Record,
                &corners,
                "fill-hue hue-copy",
            );
            self.taken.push(area(at - 5.0, ruler + 2.0, 10.0, 7.0));
            self.label_near(
                "clock/restore",
                (at, ruler + 17.0),
                &[lang.pick("restore begins", "开始恢复")],
                Ink::COPY,
            );
        }
        // The ticks are a round number of microseconds apart.
        let steps = (0..12).flat_map(|power| [1, 2, 5].map(|it| it * 10_u64.pow(power)));
        let step = steps
            .into_iter()
            .find(|it| length / it < 6)
            .unwrap_or(length);
        for tick in (first.0.div_ceil(step)..=disaster.ends.0 / step).map(|it| Instant(it * step)) {
            let text = [subject.shot.outline.label(
                &crate::words::names::exactly(tick.since(Instant::ZERO)),
                lang,
            )];
            let (key, at) = (format!("clock/tick/{}", tick.0), x(tick));
            if self
                .text(
                    &key,
                    (at - 50.0..at + 50.0, ruler + 15.0, TextAnchor::Middle),
                    &text,
                    Ink::QUIET,
                )
                .is_some()
            {
                self.line(
                    &format!("{key}/line"),
                    (point(at, ruler), point(at, ruler + 5.0)),
                    "storage-bracket",
                );
            }
        }
        let name = [lang.pick("clock", "时钟")];
        self.text(
            "upper/title",
            (upper.x + 12.0..left, title, TextAnchor::Start),
            &name,
            Ink::STRONG,
        );
        if cost.gap.is_none() {
            self.text(
                "clock/rpo/name",
                (left + 8.0..right, upper.bottom() - 10.0, TextAnchor::Start),
                &loss,
                Ink::STRONG,
            );
        }
    }

    /// Writes the first free text around a point, or as near to it as the box allows.
    fn label_near(&mut self, key: &str, (x, y): (f32, f32), texts: &[&str], ink: Ink) {
        for text in texts {
            let half = self.font(ink).width(text) / 2.0 + 1.0;
            for x in [x, x + half - 4.0, x - half + 4.0] {
                let x = within(x, half + 8.0, self.heights.upper.right() - half - 6.0);
                if self
                    .text(
                        key,
                        (x - half..x + half, y, TextAnchor::Middle),
                        &[text],
                        ink,
                    )
                    .is_some()
                {
                    return;
                }
            }
        }
    }
}

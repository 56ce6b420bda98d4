//! The marks that span the servers or lie beside them: highlighted log rows and their labels, partitions, and the bracket below
//! the servers that an explanation refers to.

use super::{Entrance, Layer, MarkCollector, fitting};
use crate::facts::writes::WriteId;
use crate::stage::draw::{Shape, Words};
use crate::stage::layout::geometry::{Area, area, point, within};
use crate::stage::layout::width::{bold, regular};
use crate::stage::story::{NamedWrite, Which};
use crate::stage::svg::TextAnchor;
use crate::stage::words;

impl MarkCollector<'_> {
    pub(super) fn margins(&mut self) {
        let (plan, m) = (self.plan, self.plan.metrics);
        let (first, last) = self.columns.extent();
        let left = if plan.has_no_margin() {
            first - 3.0
        } else {
            (first - plan.left).max(0.0) + 1.0
        };
        let between = plan.record_height().1;
        for (nth, row) in self.highlighted_rows().into_iter().enumerate() {
            let right = last + m.either(10.0, 3.0);
            let band = plan
                .in_rows((row, row), left, right - left)
                .inset(0.0, -between / 2.0);
            self.add(
                None,
                &format!("highlight{nth}"),
                (Layer::Highlight, band),
                Shape::Highlight,
            );
        }
        let top = self
            .columns
            .clients
            .iter()
            .map(|it| it.area.y)
            .fold(plan.network_top(), f32::min);
        for (nth, x) in self.columns.gaps.iter().enumerate() {
            let line = area(*x, top, 0.0, plan.disk_bottom + m.rim - top);
            let mark = self.add(
                None,
                &format!("partition{nth}"),
                (Layer::Highlight, line),
                Shape::Partition,
            );
            (mark.entrance, mark.data) = (Entrance::Grows, Some(("gap", nth.to_string(), "")));
        }
        if plan.has_footer {
            self.bracket();
        }
        let has_footer = self.outline.has_footer && self.footer();
        match plan.has_no_margin() {
            true => self.upright_names(plan.has_legend && !has_footer),
            false => self.names(left, first - m.either(18.0, 8.0)),
        }
    }

    /// The label beside the row of a write, in several forms, longest first.
    fn head(&self, write: &NamedWrite, id: Option<WriteId>) -> Vec<String> {
        let lang = self.plan.lang;
        let records = self
            .scene
            .servers()
            .flat_map(|(server, it)| server.records.iter().chain(&it.gone));
        let mut own = records
            .filter(|it| Some(it.id) == id)
            .filter_map(|it| it.record.as_deref());
        match write.head.get(lang) {
            "" => own.next().map_or_else(
                || match write.which {
                    Which::Zxid(zxid) => vec![self.outline.zxids().of(zxid)],
                    Which::Request(_) => vec![lang.pick("to come", "待写入").to_owned()],
                },
                |it| words::operation(it, lang),
            ),
            head => vec![head.to_owned(), write.label.get(lang).to_owned()],
        }
    }

    /// The row labels: each with its row, whether it is highlighted, and its texts. Two highlighted
    /// writes in one row share a label.
    fn heads(&self) -> Vec<(usize, bool, Vec<String>)> {
        let mut heads: Vec<(usize, bool, Vec<String>)> = Vec::new();
        for ((write, id), row) in self
            .outline
            .story
            .writes
            .iter()
            .zip(&self.scene.named)
            .zip(&self.rows.named)
        {
            let is_highlighted = write.highlighted.contains(&self.scene.steps);
            let Some(row) = row.filter(|row| {
                is_highlighted || !write.head.is_empty() && self.rows.is_single(*row)
            }) else {
                continue;
            };
            let texts = self.head(write, *id);
            match heads.iter_mut().find(|(other, ..)| *other == row) {
                Some((_, true, other)) if is_highlighted && *other != texts => {
                    *other = other
                        .iter()
                        .zip(&texts)
                        .map(|(one, two)| format!("{one} / {two}"))
                        .collect();
                    other.push(self.plan.lang.pick("two writes", "两次写入").to_owned());
                }
                Some(other) if is_highlighted => *other = (row, true, texts),
                Some(_) => {}
                None => heads.push((row, is_highlighted, texts)),
            }
        }
        heads
    }

    pub(super) fn side_label(&mut self, name: &str, (x, y): (f32, f32), words: Words) {
        if let Some(mark) = self.label(
            (None, name),
            point(x, y),
            Words {
                anchor: TextAnchor::End,
                ..words
            },
        ) {
            mark.is_optional = true;
        }
    }

    fn names(&mut self, left: f32, x: f32) {
        let (plan, m, lang) = (self.plan, self.plan.metrics, self.plan.lang);
        let middle = |row: usize| plan.in_rows((row, row), x, 0.0).center().y;
        let quiet = |text: &str| fitting(regular(m.small), x - left, &[text], "text-quiet");
        for (nth, (row, is_highlighted, texts)) in self.heads().into_iter().enumerate() {
            // The bracket around the writes that are given up has its own label there.
            if self
                .area_of("given-up/brace")
                .is_some_and(|it| (it.y..it.bottom()).contains(&middle(row)))
            {
                continue;
            }
            let words = match is_highlighted {
                true => fitting(bold(m.font), x - left - 4.0, &texts, ""),
                false => fitting(regular(m.small), x - left, &texts, "text-quiet"),
            };
            self.side_label(&format!("head{nth}"), (x, middle(row)), words);
        }
        // Beside a low memory box, the line would run through the text of a client.
        if !plan.shows_memory() {
            return;
        }
        self.add(
            None,
            "boundary",
            (
                Layer::Machine,
                area(left, plan.disk_top, x + 4.0 - left, 0.0),
            ),
            Shape::Boundary,
        );
        self.side_label(
            "memory",
            (x, plan.disk_top - m.small * 0.7),
            quiet(lang.pick("memory", "内存")),
        );
        self.side_label(
            "disk",
            (x, plan.disk_top + m.small * 0.6),
            quiet(lang.pick("disk", "磁盘")),
        );
        if self.outline.story.is_bare && self.rows.len() > 1 {
            self.side_label(
                "older",
                (x, middle(0)),
                quiet(lang.pick("older writes", "更早的写入")),
            );
        }
    }

    /// Adds the labels for a picture that has no left margin to hold them. "memory" and "disk" are written vertically, and a
    /// legend below the picture names the highlighted write.
    fn upright_names(&mut self, has_key: bool) {
        let (plan, m, lang) = (self.plan, self.plan.metrics, self.plan.lang);
        for (name, word, top, bottom) in [
            (
                "memory",
                lang.pick("memory", "内存"),
                plan.memory_top,
                plan.disk_top,
            ),
            (
                "disk",
                lang.pick("disk", "磁盘"),
                plan.disk_top,
                plan.disk_bottom,
            ),
        ] {
            if plan.is_compact || plan.left < m.small {
                break;
            }
            let place = Area::around(point(m.small / 2.0 + 0.5, (top + bottom) / 2.0), 0.0, 0.0);
            self.add(None, name, (Layer::Words, place), Shape::Upright(word))
                .is_optional = true;
        }
        let heads = self
            .heads()
            .into_iter()
            .filter(|(_, is_highlighted, _)| *is_highlighted);
        let names: Vec<String> = heads
            .filter_map(|(.., texts)| texts.into_iter().next())
            .collect();
        let words = fitting(
            bold(m.small),
            plan.width - plan.left - 32.0,
            &[names.join(lang.pick(", ", "，"))],
            "",
        );
        if has_key && self.overlay.bracket.is_none() && !words.text.is_empty() {
            let y = plan.foot + m.small;
            self.add(
                None,
                "key",
                (Layer::Highlight, area(plan.left, y - 6.0, 22.0, 12.0)),
                Shape::Highlight,
            );
            self.label(
                (None, "head"),
                point(plan.left + 28.0, y),
                Words {
                    anchor: TextAnchor::Start,
                    ..words
                },
            );
        }
    }

    fn bracket(&mut self) {
        let (plan, m) = (self.plan, self.plan.metrics);
        let Some((servers, text)) = &self.overlay.bracket else {
            return;
        };
        let runs = self
            .columns
            .servers
            .chunk_by(|a, b| servers.contains(&a.id) == servers.contains(&b.id));
        let runs = runs.filter(|run| servers.contains(&run[0].id));
        let spans: Vec<(f32, f32)> = runs
            .map(|run| (run[0].x, run[run.len() - 1].x + run[run.len() - 1].width))
            .collect();
        let (Some((left, _)), Some((_, right))) = (spans.first().copied(), spans.last().copied())
        else {
            return;
        };
        let y = plan.foot + m.either(11.0, 5.0);
        for (nth, (from, to)) in spans.into_iter().enumerate() {
            self.add(
                None,
                &format!("bracket{nth}"),
                (Layer::Words, area(from, y, to - from, 0.0)),
                Shape::Bracket,
            );
        }
        let words = fitting(bold(m.font), plan.width - 4.0, &[text.get(plan.lang)], "");
        let half = words.font.width(&words.text) / 2.0 + 2.0;
        let at = point(
            within((left + right) / 2.0, half, plan.width - half),
            y + m.font / 2.0 + m.either(9.0, 4.0),
        );
        if let Some(mark) = self.label((None, "joined"), at, words) {
            mark.data = Some(("bracket", "story".to_owned(), ""));
        }
    }
}

//! Draws a failure map as SVG, for a file or for a printed handout. Each outcome has its own symbol, so colour is not needed.

use std::ops::Range;

use zablab_store::base::{Lang, Text};
use zablab_view::figure::drawing::{
    CROWN, Canvas, Font, MARGIN, Point, StageIcon, TextAnchor, area, bold, lines, point, regular,
};
use zablab_view::figure::{Figure, Style, Svg};
use zablab_view::guarantee;
use zablab_view::stage::{Area, Picture, SvgGroup};

use super::fact_words::OutcomeNames;
use super::view::{MapCell, MapColumn, MapRow, MapView, Outcome};

/// The widths beyond which the columns continue in a further table below.
const FILE_WIDTH_MAX: f32 = 1_800.0;
const PRINT_WIDTH_MAX: f32 = 1_050.0;
/// A map with few columns still needs this width for its title and legend.
const WIDTH_MIN: f32 = 960.0;
/// Longer names, which come from a script, are shortened.
const LABEL_WIDTH_MAX: f32 = 280.0;
const ROW_HEIGHT: f32 = 44.0;
const HEADING_HEIGHT: f32 = 76.0;
const SERVER_WIDTH: f32 = 30.0;
const GAP: f32 = 4.0;
const EVENT: Font = bold(12.0);
const SMALL: Font = regular(13.0);
const BODY: Font = regular(14.0);
const HEADING: Font = bold(13.0);

/// The words that depend on what a map judges: a write, a fact or a real program.
#[derive(Clone, Debug)]
pub struct Labels {
    pub columns_heading: Text,
    pub legend: Vec<(Outcome, Text)>,
}

impl Labels {
    pub fn of_script(map: &MapView, names: &OutcomeNames) -> Self {
        let entry = |&(outcome, runs): &(Outcome, usize)| {
            (
                outcome,
                named_legend_entry(names.of(outcome), outcome, runs),
            )
        };
        Self {
            columns_heading: columns_heading(),
            legend: map.legend.iter().map(entry).collect(),
        }
    }
}

/// The map as a file of its own. `compared` are the options of the `ensemble` line that are being compared.
pub fn svg(map: &MapView, compared: Option<&str>, lang: Lang, style: Style) -> Svg {
    let labels = Labels::of_script(map, &OutcomeNames::default());
    labelled_svg(map, title(map, compared), &labels, lang, style)
}

pub fn labelled_svg(map: &MapView, title: Text, labels: &Labels, lang: Lang, style: Style) -> Svg {
    let figure = Figure::new(title, lang, style);
    let mut drawing = Drawing::new(map, labels, lang, FILE_WIDTH_MAX);
    drawing.y = figure.head(&mut drawing.canvas, drawing.width) + 16.0;
    drawing.add_all();
    let size = (drawing.width, drawing.y + MARGIN / 2.0);
    figure.file(size, map.scope.get(lang), &drawing.canvas.content())
}

/// The map without its title, to be styled by the page that prints it.
pub fn picture(map: &MapView, lang: Lang) -> Picture {
    let labels = Labels::of_script(map, &OutcomeNames::default());
    let mut drawing = Drawing::new(map, &labels, lang, PRINT_WIDTH_MAX);
    drawing.add_all();
    let [left, width, height] =
        [MARGIN, drawing.width - 2.0 * MARGIN, drawing.y].map(|it| it as u32);
    Picture {
        view_box: format!("{left} 0 {width} {height}"),
        groups: vec![SvgGroup {
            key: "map".into(),
            attributes: Vec::new(),
            content: drawing.canvas.content(),
        }],
    }
}

/// "One write to /x · a power cut at every moment · force-sync=no"
pub fn title(map: &MapView, compared: Option<&str>) -> Text {
    let parts = [map.subject.clone(), map.title.clone()].into_iter();
    Text::joined(parts.chain(compared.map(Text::same)), " · ", " · ")
}

pub fn columns_heading() -> Text {
    text!("Just after", "在此之后")
}

/// What is said of events that the compared settings do not have.
pub fn absence() -> Text {
    text!("Does not happen", "不会发生")
}

/// The signs beside a cell's symbol, which [`mark_notes`] explains.
pub fn marks(cell: &MapCell) -> &'static str {
    match (cell.also.is_empty(), cell.broken.is_empty()) {
        (true, true) => "",
        (true, false) => "!",
        (false, true) => "*",
        (false, false) => "*!",
    }
}

pub fn mark_notes(map: &MapView) -> Vec<Text> {
    let mut notes = guarantee_notes(map);
    if cells(map).any(|it| !it.also.is_empty()) {
        notes.push(text!(
            "“*” marks an outcome that depends on the seed or the order of restarts.",
            "“*”表示结果取决于种子或重启顺序。"
        ));
    }
    notes
}

/// The sentences about broken guarantees. A cell whose fault breaks one is marked with "!".
pub(crate) fn guarantee_notes(map: &MapView) -> Vec<Text> {
    let mut broken = Vec::new();
    for property in cells(map).flat_map(|it| &it.broken) {
        if !broken.contains(property) {
            broken.push(*property);
        }
    }
    let names = |all: &[_]| {
        let names = all.iter().copied().map(guarantee::name);
        (!all.is_empty()).then(|| Text::joined(names, "; ", "；"))
    };
    let by_fault = names(&broken).map(|names| {
        text!("“!” marks a run that breaks a guarantee: {names}.", "“!”表示该次运行违反了保证：{names}。"; names)
    });
    let anyway = names(&map.broken_anyway).map(|names| {
        text!("Broken even without a fault: {names}.", "不注入故障也会违反：{names}。"; names)
    });
    by_fault.into_iter().chain(anyway).collect()
}

/// The cells that have been computed.
pub fn cells(map: &MapView) -> impl Iterator<Item = &MapCell> {
    map.rows.iter().flat_map(|it| &it.cells).flatten()
}

/// The symbol of an outcome in a box of 24 units around the origin, and the class that colours it and its background.
pub const fn symbol(outcome: Outcome) -> (&'static str, &'static str) {
    match outcome {
        Outcome::Dropped | Outcome::FailsAnyway => {
            (r#"<path d="M-6 0H6" class="pen"/>"#, "outcome-dropped")
        }
        Outcome::Kept => (
            r#"<path d="M-8-6a8 3 0 0 0 16 0 8 3 0 0 0-16 0V6a8 3 0 0 0 16 0V-6" class="pen"/>"#,
            "outcome-kept",
        ),
        Outcome::Confirmed | Outcome::Holds => (StageIcon::Tick.markup(), "outcome-good"),
        Outcome::Lost | Outcome::Fails => (StageIcon::Cross.markup(), "outcome-bad"),
        Outcome::Expired => (
            r#"<path d="M-8-5H8M-3-8H3M-6-5-5 8H5L6-5" class="pen"/>"#,
            "outcome-unavailable",
        ),
        Outcome::Split => (
            r#"<path d="M-7-3H7M-7 3H7M4-8-4 8" class="pen"/>"#,
            "outcome-bad",
        ),
        Outcome::Unavailable => (StageIcon::Pause.markup(), "outcome-unavailable"),
    }
}

struct Drawing<'a> {
    map: &'a MapView,
    labels: &'a Labels,
    lang: Lang,
    canvas: Canvas,
    width: f32,
    /// Where the cells begin, to the right of the names of the rows.
    left: f32,
    column_width: f32,
    columns_per_table: usize,
    /// Where the next part begins.
    y: f32,
}

impl<'a> Drawing<'a> {
    fn new(map: &'a MapView, labels: &'a Labels, lang: Lang, width_max: f32) -> Self {
        let width = |font: Font, text: &Text| font.width(text.get(lang)).min(LABEL_WIDTH_MAX);
        let rows = map.rows.iter();
        let names = rows.map(|it| width(BODY, &it.name) + SERVER_WIDTH * it.servers.len() as f32);
        let left = MARGIN + names.fold(width(HEADING, &map.rows_heading), f32::max) + 24.0;
        let columns = map.columns.iter();
        let headings =
            columns.map(|it| (width(EVENT, &it.name) + 18.0).max(width(SMALL, &it.place) + 8.0));
        let column_width = headings.fold(72.0, f32::max);
        let count = map.columns.len().max(1);
        let fitting = ((width_max - left + MARGIN) / column_width) as usize;
        let columns_per_table = count.div_ceil(count.div_ceil(fitting.max(1)));
        let filling = (WIDTH_MIN - MARGIN - left) / columns_per_table as f32;
        let column_width = column_width.max(filling.min(2.0 * column_width));
        Self {
            map,
            labels,
            lang,
            canvas: Canvas::default(),
            width: (left + column_width * columns_per_table as f32 + MARGIN).max(WIDTH_MIN),
            left,
            column_width,
            columns_per_table,
            y: GAP,
        }
    }

    fn add_all(&mut self) {
        let (map, count) = (self.map, self.map.columns.len());
        for first in (0..count).step_by(self.columns_per_table) {
            self.add_table(first..count.min(first + self.columns_per_table));
        }
        self.add_legend();
        if cells(map).any(|it| it.original.is_some()) {
            self.add_note(&text!(
                "A small mark at the upper left is the outcome with the original settings.",
                "左上角的小标记是原有配置下的结果。"
            ));
        }
        for note in mark_notes(map).iter().chain([&map.scope]) {
            self.add_note(note);
        }
    }

    fn label(&mut self, at: Point, anchor: TextAnchor, text: &Text, font: Font, class: &str) {
        let text = font.shortened(LABEL_WIDTH_MAX, text.get(self.lang));
        self.canvas.text(at, anchor, &text, font, class);
    }

    fn add_table(&mut self, columns: Range<usize>) {
        let (map, top, left, width) = (self.map, self.y, self.left, self.column_width);
        let middle = |nth: usize| left + width * (nth as f32 + 0.5);
        self.label(
            point(left - 10.0, top + 13.0),
            TextAnchor::End,
            &self.labels.columns_heading,
            HEADING,
            "",
        );
        self.label(
            point(MARGIN, top + 59.0),
            TextAnchor::Start,
            &map.rows_heading,
            HEADING,
            "",
        );
        let ends = [0, columns.len() - 1].map(|nth| point(middle(nth), top + 13.0));
        self.canvas.line(&ends, "connection");
        self.y += HEADING_HEIGHT;
        let failing = |row: &MapRow| row.servers.iter().filter(|it| it.fails).count();
        for rows in map.rows.chunk_by(|a, b| failing(a) == failing(b)) {
            for row in rows {
                let y = self.y + ROW_HEIGHT / 2.0;
                self.add_row_heading(row, y);
                for (nth, cell) in row.cells[columns.clone()].iter().enumerate() {
                    if let Some(cell) = cell {
                        self.add_cell(
                            cell,
                            Area::around(point(middle(nth), y), width - GAP, ROW_HEIGHT),
                        );
                    }
                }
                self.y += ROW_HEIGHT + GAP;
            }
            self.y += 2.0 * GAP;
        }
        let (mut nth, cells_top) = (0, top + HEADING_HEIGHT);
        for alike in map.columns[columns].chunk_by(|a, b| a.is_absent == b.is_absent) {
            if alike[0].is_absent {
                let (x, height) = (
                    left + width * nth as f32 + GAP / 2.0,
                    self.y - 3.0 * GAP - cells_top,
                );
                self.add_absence(area(x, cells_top, width * alike.len() as f32 - GAP, height));
            }
            for column in alike {
                self.add_column_heading(column, point(middle(nth), top + 13.0));
                nth += 1;
            }
        }
        self.y += 3.0 * GAP;
    }

    fn add_absence(&mut self, place: Area) {
        self.canvas.rect(place, 4.0, "vacancy");
        let words = absence();
        let (all, center) = (
            lines(words.get(self.lang), SMALL, place.width - GAP),
            place.center(),
        );
        for (nth, line) in all.iter().enumerate() {
            let y = center.y + 18.0 * (nth as f32 + 0.5 - all.len() as f32 / 2.0);
            self.canvas
                .centered(point(center.x, y), line, SMALL, "text-quiet");
        }
    }

    fn add_column_heading(&mut self, column: &MapColumn, at: Point) {
        let width = EVENT.width(column.name.get(self.lang)) + 30.0;
        let pill = Area::around(at, width.min(self.column_width - GAP), 26.0);
        if column.is_absent {
            self.canvas.rect(pill, 13.0, "vacancy");
            return self.label(
                at,
                TextAnchor::Middle,
                &column.name,
                EVENT,
                "text-quiet text-struck",
            );
        }
        self.canvas
            .rect(pill, 13.0, &format!("pill {}", column.hue));
        for (below, text, font, class) in [
            (
                0.0,
                &column.name,
                EVENT,
                &*format!("text-hue {}", column.hue),
            ),
            (28.0, &column.place, SMALL, ""),
            (46.0, &column.time, SMALL, "text-quiet"),
        ] {
            self.label(
                point(at.x, at.y + below),
                TextAnchor::Middle,
                text,
                font,
                class,
            );
        }
    }

    fn add_row_heading(&mut self, row: &MapRow, y: f32) {
        self.label(point(MARGIN, y), TextAnchor::Start, &row.name, BODY, "");
        let c = &mut self.canvas;
        for (nth, server) in row.servers.iter().rev().enumerate() {
            let at = point(self.left - 8.0 - SERVER_WIDTH * (nth as f32 + 0.5), y);
            if !server.fails {
                c.circle(at, 1.5, "fill-hue hue-slate");
                continue;
            }
            if server.leads {
                c.icon(CROWN, point(at.x, y - 12.5), 13.0, "coronet hue-lead");
            }
            let class = if server.leads {
                "pill hue-lead"
            } else {
                "pill hue-slate"
            };
            c.rect(Area::around(at, 26.0, 26.0), 6.0, class);
            c.centered(at, &server.id.to_string(), EVENT, "");
        }
    }

    fn add_cell(&mut self, cell: &MapCell, place: Area) {
        self.add_outcome(cell.outcome, place);
        if let Some(original) = cell.original {
            self.add_outcome(original, area(place.x + 3.0, place.y + 3.0, 19.0, 18.0));
        }
        let at = point(place.right() - 6.0, place.y + 13.0);
        let class = format!("text-hue {}", symbol(cell.outcome).1);
        self.canvas
            .text(at, TextAnchor::End, marks(cell), bold(17.0), &class);
    }

    fn add_outcome(&mut self, outcome: Outcome, place: Area) {
        let (markup, class) = symbol(outcome);
        self.canvas.rect(place, 4.0, &format!("fill-tint {class}"));
        self.canvas.icon(
            markup,
            place.center(),
            (place.height * 0.8).min(25.0),
            class,
        );
    }

    fn add_legend(&mut self) {
        let mut x = MARGIN;
        for (outcome, entry) in &self.labels.legend {
            // The name of a fact's outcome is a sentence, so an entry may take a whole line.
            let text = BODY.shortened(self.width - 2.0 * MARGIN - 36.0, entry.get(self.lang));
            let width = 36.0 + BODY.width(&text);
            if x + width > self.width - MARGIN {
                (x, self.y) = (MARGIN, self.y + 32.0);
            }
            self.add_outcome(*outcome, area(x, self.y, 28.0, 24.0));
            let at = point(x + 36.0, self.y + 12.0);
            self.canvas.text(at, TextAnchor::Start, &text, BODY, "");
            x += width + 32.0;
        }
        self.y += 36.0;
    }

    fn add_note(&mut self, note: &Text) {
        // A viewer may substitute a font that is wider than the measured one.
        for line in lines(
            note.get(self.lang),
            SMALL,
            (self.width - 2.0 * MARGIN) / 1.1,
        ) {
            self.canvas.text(
                point(MARGIN, self.y + 10.0),
                TextAnchor::Start,
                line,
                SMALL,
                "text-quiet",
            );
            self.y += 20.0;
        }
    }
}

/// Only bad outcomes are counted. The runs are not equally likely, so the other numbers would mislead.
pub fn legend_entry(outcome: Outcome, runs: usize) -> Text {
    named_legend_entry(outcome.name(), outcome, runs)
}

/// Like [`legend_entry`], for an outcome that has another name in its map.
pub fn named_legend_entry(name: Text, outcome: Outcome, runs: usize) -> Text {
    match runs {
        _ if !matches!(outcome, Outcome::Lost | Outcome::Fails) => name,
        0 => text!("{name}: none", "{name}：无"; name),
        1 => text!("{name}: 1 run", "{name}：1 次"; name),
        _ => text!("{name}: {runs} runs", "{name}：{runs} 次"; name, runs),
    }
}

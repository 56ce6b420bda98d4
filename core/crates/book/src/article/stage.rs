//! Draws the stage of each chapter at one width. What has not changed since the previous picture
//! recedes, so that similar pictures differ.

use zablab_lab::{Question, ServerId};
use zablab_view::Lang;
use zablab_view::figure::FigureMoment;
use zablab_view::figure::drawing::{area, stacked};
use zablab_view::stage::{Animation, Shot, StageLayout, SvgGroup, close_ups};

use super::content::{Chapter, Picture};
use super::names::{Names, attribute};
use super::writer::div;
use crate::tree::{Element, Node, Role, Stage, element};

pub(crate) const WIDE: u32 = 696;
pub(crate) const NARROW: u32 = 358;
/// A higher picture would not fit a small window, so the stage folds its logs instead.
const HEIGHT_MAX: u32 = 460;
/// The height that is added to the least one if the pictures then say more.
const SPARE: u32 = 60;
/// The heights by which the memories may grow, so that they show the znodes that the text names.
const EXTRA_MEMORY: [u32; 5] = [0, 24, 48, 72, 104];

pub(crate) struct Painter {
    width: u32,
    /// One for all pictures of the servers, so that what does not change stays in its place.
    height: u32,
    extra_memory: u32,
    lang: Lang,
    /// The previous picture of the run, and of the run beside it.
    previous: [Vec<SvgGroup>; 2],
    /// What the article's key has to explain.
    pub(super) painted: Vec<Animation>,
    pub(super) has_faded: bool,
}

impl Painter {
    pub(crate) fn new(chapters: &[Chapter], width: u32, lang: Lang) -> Self {
        let mut height = if width == WIDE { 260 } else { 300 };
        let shots = chapters
            .iter()
            .filter_map(|chapter| match &chapter.picture {
                Some(Picture::Stage(moment)) => Some(&moment.shot),
                _ => None,
            });
        let mut shots = shots.filter(|shot| shot.layout() == StageLayout::Servers);
        while height < HEIGHT_MAX && !shots.clone().all(|shot| shot.fits(width, height, lang)) {
            height += 20;
        }
        let labels = |shot: &Shot, height| shot.animation(width, height, lang).labels().len();
        if shots.any(|shot| labels(shot, height + SPARE) > labels(shot, height)) {
            height += SPARE;
        }
        let with = |extra_memory| Self {
            extra_memory,
            width,
            height,
            lang,
            previous: Default::default(),
            painted: Vec::new(),
            has_faded: false,
        };
        if with(0).count_close_ups(chapters) == 0 {
            return with(0);
        }
        let all = EXTRA_MEMORY.into_iter().map(with);
        all.min_by_key(|it| it.count_close_ups(chapters))
            .unwrap_or_else(|| with(0))
    }

    pub(crate) fn paint(&mut self, chapter: &Chapter, moment: &FigureMoment) -> Element {
        let mut whole = if self.width == WIDE {
            div("at-wide")
        } else {
            div("at-narrow").role(Role::Decoration)
        };
        let Some((names, other)) = &moment.beside else {
            let chart = self.chart(chapter, &moment.shot);
            return whole.child(chart.unwrap_or_else(|| self.drawn(chapter, (0, &moment.shot))));
        };
        for (side, shot) in [&moment.shot, other].into_iter().enumerate() {
            let name = element("p").child(names[side].get(self.lang));
            let drawn = self.drawn(chapter, (side, shot));
            whole = whole.child(div("figure-half").child(name).child(drawn));
        }
        whole
    }

    pub(super) fn forget_previous(&mut self) {
        self.previous = Default::default();
        self.painted.clear();
    }

    /// The picture, and below it what the chapter names but its columns are too narrow for.
    fn complete(&self, chapter: &Chapter, shot: &Shot) -> Animation {
        let mut stage = self.laid_out(shot);
        stage.add_close_ups(close_ups(shot, &stage, &|path| chapter.names.has(path)));
        stage
    }

    /// How many boxes the article's pictures need below them.
    fn count_close_ups(&self, chapters: &[Chapter]) -> usize {
        let count = |chapter: &Chapter| match &chapter.picture {
            Some(Picture::Stage(it)) => close_ups(&it.shot, &self.laid_out(&it.shot), &|path| {
                chapter.names.has(path)
            })
            .len(),
            _ => 0,
        };
        chapters.iter().map(count).sum()
    }

    fn laid_out(&self, shot: &Shot) -> Animation {
        let shot = shot.grown(self.extra_memory);
        let least = shot.min_height(self.width, self.lang);
        let at = |height: u32| shot.animation(self.width, height.max(least), self.lang);
        let usual = at(self.height);
        if self.width == WIDE || shot.layout() != StageLayout::Clients {
            return usual;
        }
        // A small tree would leave most of a narrow picture empty.
        let mut lower = [160, 200, 240].into_iter().map(at);
        let says_all = |stage: &Animation| stage.labels().len() >= usual.labels().len();
        lower.find(says_all).unwrap_or(usual)
    }

    /// The chart of the chapter's moves, in as many rows as it needs.
    fn chart(&mut self, chapter: &Chapter, shot: &Shot) -> Option<Node> {
        let moves = Some(chapter.charted_moves).filter(|it| *it > 0)?;
        let rows = shot.chart_rows(moves, self.width, self.lang);
        rows.first()?;
        let (transforms, height) = stacked(&rows, area(0.0, 0.0, self.width as f32, 0.0));
        let mut body = String::new();
        for (transform, row) in transforms.iter().zip(&rows) {
            body.extend([r#"<g class="ink-chart" transform=""#, transform, r#"">"#]);
            let mut groups = row.at(u32::MAX).groups;
            // The numbers refer to the list of moves, which a question withholds.
            groups.retain(|it| chapter.moves.len() > 1 || &*it.key != "chart/numbers");
            body.extend(groups.iter().map(without_data));
            body.push_str("</g>");
        }
        // The next picture of the servers has nothing to be compared with.
        self.previous = Default::default();
        self.painted.extend(rows);
        Some(Node::Stage(Stage {
            width: self.width,
            height: height.ceil() as u32,
            description: description(shot, self.lang),
            body,
        }))
    }

    fn drawn(&mut self, chapter: &Chapter, (side, shot): (usize, &Shot)) -> Node {
        let stage = self.complete(chapter, shot);
        let (groups, area) = (stage.at(u32::MAX).groups, stage.area());
        let (width, height) = (area.width.round() as u32, area.height.round() as u32);
        let question = chapter.question.as_ref();
        let mut ink = Ink {
            stage: &stage,
            has_faded: false,
            previous: &self.previous[side],
            names: &chapter.names,
            question,
            answered: question
                .filter(|_| side == 0)
                .and_then(|question| self.with_bracket(chapter, shot, question)),
        };
        let body = ink.markup(&groups);
        self.has_faded |= ink.has_faded;
        self.previous[side] = groups;
        self.painted.push(stage);
        Node::Stage(Stage {
            width,
            height,
            description: description(shot, self.lang),
            body,
        })
    }

    /// The picture while a reply is open, if the question has a bracket.
    fn with_bracket(
        &self,
        chapter: &Chapter,
        shot: &Shot,
        question: &Question,
    ) -> Option<Vec<SvgGroup>> {
        question.joins.first()?;
        let id = |name: &String| Some(ServerId(name.strip_prefix('S')?.parse().ok()?));
        let servers = question.joins.iter().filter_map(id).collect();
        let mut shot = shot.clone();
        shot.overlay_mut().bracket = Some((servers, question.joined.clone()));
        Some(self.complete(chapter, &shot).at(u32::MAX).groups)
    }
}

/// Decides how strongly each group of one picture is drawn.
struct Ink<'a> {
    stage: &'a Animation,
    has_faded: bool,
    previous: &'a [SvgGroup],
    names: &'a Names,
    question: Option<&'a Question>,
    answered: Option<Vec<SvgGroup>>,
}

impl Ink<'_> {
    fn markup(&mut self, groups: &[SvgGroup]) -> String {
        // If nothing stood out, the whole picture would only look pale.
        let has_news = groups.iter().any(|group| !self.previous.contains(group));
        let classed = groups
            .iter()
            .map(|group| (self.class(group, has_news), group));
        let added = self
            .answered
            .iter()
            .flatten()
            .filter(|group| !has_key(groups, group));
        let all: Vec<_> = classed
            .chain(added.map(|group| ("ink-answered", group)))
            .collect();
        self.has_faded |= all.iter().any(|(class, _)| *class == "ink-same");
        let mut svg = String::new();
        for alike in all.chunk_by(|one, next| one.0 == next.0) {
            svg.extend([r#"<g class=""#, alike[0].0, r#"">"#]);
            svg.extend(alike.iter().map(|(_, group)| without_data(group)));
            svg.push_str("</g>");
        }
        svg
    }

    fn class(&self, group: &SvgGroup, has_news: bool) -> &'static str {
        let (kind, id) = (attribute(group, "data-kind"), attribute(group, "data-id"));
        if let Some((answered, question)) = self.answered.as_ref().zip(self.question) {
            if !has_key(answered, group) {
                return "ink-unanswered";
            }
            if kind == "server" && question.joins.iter().any(|it| it == id) {
                return "ink-joined";
            }
        }
        let is_evidence = self.question.is_some() && self.stage.shows_data(group);
        let stays = is_evidence || matches!(kind, "pointed" | "message" | "close-up");
        if has_news
            && !stays
            && self.previous.contains(group)
            && !self.names.cover(group, self.stage)
        {
            "ink-same"
        } else {
            "ink-new"
        }
    }
}

fn has_key(groups: &[SvgGroup], wanted: &SvgGroup) -> bool {
    groups.iter().any(|group| group.key == wanted.key)
}

/// The `data-` attributes are left out, because they name the parts of the live stage.
fn without_data(group: &SvgGroup) -> String {
    let mut attributes = group.attributes.clone();
    attributes.retain(|(name, _)| !name.starts_with("data-"));
    let content = group.content.to_string();
    if attributes.is_empty() {
        return content;
    }
    Element {
        attributes,
        ..element("g")
    }
    .child(Node::Svg(content))
    .to_string()
}

/// What a screen reader says in place of the picture.
fn description(shot: &Shot, lang: Lang) -> String {
    let sentence = |mut row: Vec<String>| {
        row.retain(|cell| !cell.is_empty());
        row.join(lang.pick(", ", "，")) + lang.pick(". ", "。")
    };
    shot.table(lang).rows.into_iter().map(sentence).collect()
}

//! Plays a lesson once, and decides what its article may show.

use std::sync::Arc;

use zablab_lab::course::{Course, UnitRecord};
use zablab_lab::lesson::{Element, Lesson, Node, Prose};
use zablab_lab::{
    ArticleText, ClientConsole, ConsoleLine, Handout, HandoutChapter, Lab, QuestionText, Still,
    StoryView,
};
use zablab_view::figure::FigureMoment;
use zablab_view::stage::{Shot, StageLayout};
use zablab_view::{Lang, Text};

use super::content::{Article, Blocks, Chapter, Exercise, Picture};
use super::names::Names;
use super::plot::LazyPlot;

/// Nobody reads a longer list, and a script can have thousands of moves in one chapter.
const MOVES_MAX: usize = 30;
/// A chart of fewer moves, such as one of a single read, has nothing to compare them with.
const CHARTED_MIN: usize = 4;

impl Article {
    /// What `lab` shows, as with [`Handout::of`]. Where answers are scored, it ends at the first
    /// open question, without that question's replies.
    pub fn of(lab: &Lab, is_scored: bool) -> Self {
        Self::collect(Handout::of(lab, is_scored), lab.lesson(), lab.title())
    }

    /// One for each of [`Course::handouts`].
    pub fn of_course(course: &Course, record: Option<&UnitRecord>) -> Vec<Option<Self>> {
        let lessons = course.parts.iter().map(|part| &part.lesson);
        let handouts = lessons.zip(course.handouts(record));
        handouts
            .map(|(lesson, it)| Some(Self::collect(it?, Some(lesson), lesson.title().clone())))
            .collect()
    }

    /// Returns `None` if the script cannot be run. `answered` is the number of closed questions, if
    /// answers are scored.
    pub(crate) fn of_lesson(lesson: &Arc<Lesson>, answered: Option<usize>) -> Option<Self> {
        let handout = Handout::of_lesson(lesson, answered)?;
        Some(Self::collect(handout, Some(lesson), lesson.title().clone()))
    }

    fn collect(handout: Handout, lesson: Option<&Arc<Lesson>>, title: Text) -> Self {
        let mut chapters = chapters(&handout);
        // A run of the reader's own has none of the lesson's chapters.
        let told = lesson.filter(|_| chapters.iter().any(|chapter| !chapter.id.is_empty()));
        let text = told.map(|lesson| lesson.article_text());
        for (id, around) in text.iter().flat_map(|text| &text.questions) {
            if let Some(chapter) = chapters.iter_mut().find(|chapter| chapter.id == *id) {
                restore_order(chapter, around);
            }
        }
        if handout.awaits_answer {
            withhold_replies(&mut chapters);
        }
        let ending = handout.ending.as_ref();
        if let Some((last, ending)) = chapters.last_mut().zip(ending) {
            finish(last, ending);
        }
        let mut article = Self {
            lesson: lesson.cloned(),
            title,
            introduction: text
                .map(|text| formatted(&text.introduction))
                .unwrap_or_default(),
            chapters,
            awaits_answer: handout.awaits_answer,
            corrections_note: ending.and_then(|ending| ending.corrections_note.clone()),
            exercise: told.and_then(|lesson| exercise(&handout, lesson)),
            id: handout.lesson_id,
            ..Self::default()
        };
        if let Some(text) = text {
            article.add_passages(text);
        }
        article
    }

    fn add_passages(&mut self, text: &ArticleText) {
        (self.problem, self.sources) = (text.problem.clone(), text.sources.clone());
        for (id, passage) in &text.passages {
            if let Some(chapter) = self.chapters.iter_mut().find(|chapter| chapter.id == *id) {
                chapter.passage = passage.clone();
            }
        }
        if let [first, next, ..] = &mut self.chapters[..]
            && text.opening.as_ref() == Some(&first.id)
            && !text.problem.is_empty()
            && first.question.is_none()
            && first.consoles.is_empty()
            && next.picture.is_some()
        {
            (first.is_replaced, first.name) = (true, Text::default());
            if first.is_authored {
                self.introduction = first.prose.clone();
            }
        }
    }
}

fn plain(text: &Text) -> Blocks {
    Blocks::of(&Prose::default(), text)
}

fn formatted(prose: &Prose) -> Blocks {
    Blocks::of(prose, &Text::default())
}

/// Puts the texts around a question back where the author wrote them.
fn restore_order(chapter: &mut Chapter, text: &QuestionText) {
    match &text.chapter {
        Some(prose) => chapter.prose = formatted(prose),
        None => (chapter.name, chapter.prose) = Default::default(),
    }
    chapter.context = text.context.clone();
    chapter.explanation = text.explanation.clone();
    chapter.after = text.after.clone();
    let answers = chapter
        .question
        .iter_mut()
        .flat_map(|question| &mut question.answers);
    for (answer, reply) in answers.zip(&text.replies) {
        (answer.why, answer.reply) = (Text::default(), reply.clone());
    }
}

fn chapters(handout: &Handout) -> Vec<Chapter> {
    let mut chapters = Vec::new();
    let (mut last_stage, mut consoles) = (None, &[][..]);
    for (at, chapter) in handout.chapters.iter().enumerate() {
        let prose = &chapter.prose;
        let (still, shown, is_chosen) = match &chapter.still {
            Some(it) => (it.kind, &it.moment, it.is_authored),
            None => (Still::LastMove, &chapter.moment, false),
        };
        let (question, mut moment) = (chapter.question.as_ref(), shown.clone());
        let is_chart = shown.shot.layout() == StageLayout::Messages && shown.beside.is_none();
        let way = match is_chart {
            true => charted_way(&handout.chapters[..=at]),
            false => chapter.moves.clone(),
        };
        let moves = if question.is_some() { &[] } else { &way[..] };
        if moves.is_empty() || still == Still::AtRest || moment.line == chapter.moment.text {
            moment.line = Text::default();
        }
        let mut map = chapter.map.clone();
        let predicted_map = map.take_if(|_| chapter.predicts_map);
        let block = chapter.experiment.as_ref();
        let experiment = block.and_then(|block| block.experiment());
        let picture = if experiment.is_some() {
            None
        } else if let Some(map) = map {
            Some(Picture::Map(Box::new(map)))
        } else {
            // A single move may only say that time passes.
            let is_known = !is_chosen
                && chapter.moves.len() <= usize::from(moment.beside.is_none())
                && question.is_none_or(|question| question.joins.is_empty())
                && last_stage.is_some_and(|last| looks_alike(last, &moment));
            last_stage = Some(shown);
            (!is_known).then_some(Picture::Stage(moment))
        };
        // A chapter without a text of its own borrows a move's sentence, which names nothing.
        let own_text = (!prose.is_empty()).then_some(&chapter.moment.text);
        let earlier_moves = moves.len().saturating_sub(MOVES_MAX);
        let after_picture = match still {
            Still::Earlier(nth) => chapter.moves.len() - 1 - nth,
            _ => 0,
        };
        let charted_moves = match is_chart {
            true => way.len().min(MOVES_MAX).saturating_sub(after_picture),
            false => 0,
        };
        chapters.push(Chapter {
            id: chapter.id.clone(),
            name: chapter.name.clone(),
            prose: Blocks::of(prose, &chapter.moment.text),
            is_authored: !prose.is_empty(),
            passage: Prose::default(),
            is_replaced: false,
            point: [None; 2],
            button: chapter.button.clone(),
            question: question.cloned(),
            context: Prose::default(),
            explanation: Prose::default(),
            after: Prose::default(),
            picture,
            still,
            names: Names::of(&[
                &chapter.name.en,
                own_text.map_or("", |it| &it.en),
                own_text.map_or("", |it| &it.zh),
                question.map_or("", |it| &it.stem.en),
                &chapter.shown,
            ]),
            predicted_map,
            // A further question of the chapter does not repeat the plot.
            plot: experiment
                .filter(|_| block.is_some_and(|block| block.chapter == chapter.id))
                .map(LazyPlot::new),
            moves: moves[earlier_moves..].to_vec(),
            earlier_moves,
            charted_moves,
            consoles: printed_since(consoles, &chapter.consoles),
        });
        if !chapter.consoles.is_empty() {
            consoles = &chapter.consoles;
        }
    }
    chapters
}

/// The moves of the last chapter, after those of as many earlier chapters as its chart needs.
fn charted_way(chapters: &[HandoutChapter]) -> Vec<FigureMoment> {
    let mut way = Vec::new();
    for chapter in chapters.iter().rev() {
        way.splice(..0, chapter.moves.iter().cloned());
        if way.len() >= CHARTED_MIN {
            break;
        }
    }
    way
}

/// One moment can have two pictures, because a question hides a part or the layout changes.
fn looks_alike(before: &FigureMoment, now: &FigureMoment) -> bool {
    let drawn = |shot: &Shot| {
        shot.clone()
            .interactive(false)
            .animation(696, 316, Lang::En)
            .at(u32::MAX)
    };
    let shown = drawn(&now.shot);
    shown == drawn(&before.shot) || shown == drawn(&before.shot.at_rest())
}

fn printed_since(
    before: &[ClientConsole],
    now: &[ClientConsole],
) -> Vec<(String, Vec<ConsoleLine>)> {
    let fresh = |console: &ClientConsole| {
        let earlier = before.iter().find(|earlier| earlier.id == console.id);
        let known = earlier.map_or(&[][..], |earlier| &earlier.view.lines);
        let lines = console
            .view
            .lines
            .iter()
            .skip_while(|line| known.contains(line));
        let lines: Vec<ConsoleLine> = lines.cloned().collect();
        (!lines.is_empty()).then(|| (console.name.clone(), lines))
    };
    now.iter().filter_map(fresh).collect()
}

/// Removes the replies that the player has not shown yet: those of the open question, and those
/// that belong to a chapter after it.
fn withhold_replies(chapters: &mut [Chapter]) {
    let Some((open, earlier)) = chapters.split_last_mut() else {
        return;
    };
    open.button = Text::default();
    let passed: Vec<String> = earlier.iter().map(|chapter| chapter.id.clone()).collect();
    let waiting = earlier.iter_mut().filter(|chapter| {
        let question = chapter.question.as_ref();
        question
            .is_some_and(|question| !question.then.is_empty() && !passed.contains(&question.then))
    });
    waiting.chain([open]).for_each(remove_replies);
}

fn remove_replies(chapter: &mut Chapter) {
    let Some(question) = &mut chapter.question else {
        return;
    };
    (chapter.explanation, chapter.after) = Default::default();
    question.joins.clear();
    (question.head, question.joined) = Default::default();
    for answer in &mut question.answers {
        (answer.why, answer.reply) = Default::default();
        answer.right = false;
    }
}

/// Finds the point to remember, unless the text leads up to a question.
fn finish(last: &mut Chapter, ending: &StoryView) {
    if last.question.is_some() || !last.is_authored {
        return;
    }
    // The player heads this whole text with "Remember".
    let is_all = ending.lesson && ending.challenge.is_some();
    let is_point = |block: &Node| matches!(block, Node::Element(Element::Takeaway, _));
    for (blocks, point) in last.prose.0.iter_mut().zip(&mut last.point) {
        split_at_remember(blocks);
        let has_paragraph = matches!(blocks[..], [Node::Element(Element::Paragraph, _), ..]);
        *point = blocks
            .iter()
            .position(is_point)
            .or((is_all && has_paragraph).then_some(0));
        if let Some(at) = *point {
            separate_label(&mut blocks[at]);
        }
    }
}

/// Leaves a takeaway only where it begins with a label, and gives that label its colon. Chinese
/// Markdown has the colon outside the bold word.
fn separate_label(point: &mut Node) {
    let Node::Element(kind @ Element::Takeaway, inside) = point else {
        return;
    };
    match &mut inside[..] {
        [_] => *kind = Element::Paragraph,
        [Node::Element(_, label), Node::Text(text), ..] if text.starts_with([':', '：']) => {
            label.push(Node::Text(text.remove(0).into()));
        }
        _ => {}
    }
}

/// Gives a closing "Remember: …" a paragraph of its own.
fn split_at_remember(blocks: &mut Vec<Node>) -> Option<()> {
    let Node::Element(Element::Paragraph, inside) = blocks.last_mut()? else {
        return None;
    };
    let split = |node: &Node| {
        let Node::Text(text) = node else { return None };
        ["Remember:", "记住："].into_iter().find_map(|label| {
            let (before, after) = text.split_once(label)?;
            let begins_sentence = before.trim_end().ends_with(['.', '。']);
            begins_sentence.then(|| [before, label, after].map(|part| Node::Text(part.to_owned())))
        })
    };
    let mut nodes = inside.iter().enumerate();
    let (at, [before, label, after]) = nodes.find_map(|(at, node)| Some((at, split(node)?)))?;
    let mut point = vec![Node::Element(Element::Strong, vec![label]), after];
    point.extend(inside.drain(at + 1..));
    inside[at] = before;
    blocks.push(Node::Element(Element::Takeaway, point));
    Some(())
}

fn exercise(handout: &Handout, lesson: &Lesson) -> Option<Exercise> {
    let ending = handout.ending.as_ref()?;
    let (heading, prose) = &lesson.article_text().task;
    Some(Exercise {
        heading: heading.clone(),
        prose: match &handout.task {
            None if lesson.is_bundled() || heading.is_empty() => plain(ending.challenge.as_ref()?),
            _ => formatted(prose),
        },
        task: handout.task.clone(),
        from: ending.back_to.clone(),
    })
}

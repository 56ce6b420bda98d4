//! What an article shows, in both languages and without any markup.

use std::sync::Arc;

use zablab_lab::lesson::{Element, Lesson, Node, Prose};
use zablab_lab::task::Task;
use zablab_lab::{ConsoleLine, HandoutMap, Question, Still};
use zablab_view::figure::FigureMoment;
use zablab_view::{Lang, Text};

use super::names::Names;
use super::plot::LazyPlot;

/// What a lesson's run shows, in both languages. Collecting it takes longer than rendering it.
#[derive(Default)]
pub struct Article {
    /// A script of the reader's own has none.
    pub(crate) lesson: Option<Arc<Lesson>>,
    /// The id of a bundled lesson.
    pub(crate) id: Option<String>,
    pub(crate) title: Text,
    /// The text between the title and the first chapter.
    pub(crate) introduction: Blocks,
    /// What a stranger reads first, beside the key picture. Without it, there is no such picture.
    pub(crate) problem: Prose,
    pub(crate) sources: Prose,
    pub(crate) chapters: Vec<Chapter>,
    /// Whether the last chapter's question is scored and open. Nothing follows it then.
    pub(crate) awaits_answer: bool,
    pub(crate) corrections_note: Option<Text>,
    pub(crate) exercise: Option<Exercise>,
}

/// Formatted text in both languages.
#[derive(Clone, Default)]
pub(crate) struct Blocks(pub(crate) [Vec<Node>; 2]);

pub(crate) struct Chapter {
    /// The id and the name are empty for the present moment of a run without chapters. The name
    /// is also empty for a further question of the same chapter.
    pub(crate) id: String,
    pub(crate) name: Text,
    /// The author's whole text, or else the engine's sentence.
    pub(crate) prose: Blocks,
    /// Whether the text is the author's, and so in the lesson's language.
    pub(crate) is_authored: bool,
    /// The text that the player omits.
    pub(crate) passage: Prose,
    /// Whether this is the generated first chapter, and the article's opening has taken its place.
    pub(crate) is_replaced: bool,
    /// In each language, which block of `prose` is the point to remember. Only the last chapter
    /// has one.
    pub(crate) point: [Option<usize>; 2],
    /// The label of the player's main button at this chapter. Empty means "Continue".
    pub(crate) button: Text,
    /// If it is scored and open, it has no replies, no right answer and no bracket.
    pub(crate) question: Option<Question>,
    /// The text between the question and its answers.
    pub(crate) context: Prose,
    /// What every reply goes on to say. It is withheld with the replies, and so is `after`.
    pub(crate) explanation: Prose,
    /// The sections that follow the question.
    pub(crate) after: Prose,
    /// `None` if nothing has happened since the previous picture.
    pub(crate) picture: Option<Picture>,
    pub(crate) still: Still,
    pub(crate) names: Names,
    /// The map that the question predicts. It is folded away like the replies.
    pub(crate) predicted_map: Option<HandoutMap>,
    /// The experiment that takes the place of the picture. It follows the question, if there is
    /// one.
    pub(crate) plot: Option<LazyPlot>,
    /// The last moves that lead here. Beside a question there are none, as they may hint at the
    /// answer.
    pub(crate) moves: Vec<FigureMoment>,
    /// How many moves came before those.
    pub(crate) earlier_moves: usize,
    /// How many moves the picture has, if it is a chart of one run. They begin with the first of
    /// `moves`, unless those are withheld.
    pub(crate) charted_moves: usize,
    /// Each client's name, with what its console has printed since the previous chapter.
    pub(crate) consoles: Vec<(String, Vec<ConsoleLine>)>,
}

#[allow(
    clippy::large_enum_variant,
    reason = "nearly every picture is a stage, so a box would save nothing"
)]
pub(crate) enum Picture {
    /// Its `line` is the caption, which is empty at rest and beside a question.
    Stage(FigureMoment),
    Map(Box<HandoutMap>),
}

/// What the reader can do after the last chapter.
pub(crate) struct Exercise {
    /// `None` if the lesson only invites the reader to experiment.
    pub(crate) task: Option<Arc<Task>>,
    /// Its heading in the author's file.
    pub(crate) heading: Text,
    /// The task's text, or that invitation.
    pub(crate) prose: Blocks,
    /// The name of the chapter at which it starts, unless that is the last one.
    pub(crate) from: Option<Text>,
}

impl Blocks {
    pub(crate) fn get(&self, lang: Lang) -> &[Node] {
        &self.0[lang as usize]
    }

    /// The formatted text, or else `plain` as one paragraph, and then what the player folds away.
    pub(crate) fn of(prose: &Prose, plain: &Text) -> Self {
        Self([Lang::En, Lang::Zh].map(|lang| {
            let mut blocks = match (prose.get(lang), plain.get(lang)) {
                ([], "") => Vec::new(),
                ([], text) => vec![Node::Element(Element::Paragraph, Node::with_servers(text))],
                (blocks, _) => blocks.to_vec(),
            };
            blocks.extend_from_slice(prose.why(lang));
            blocks
        }))
    }
}

impl Chapter {
    /// The paragraph to remember, without its label. It is also part of `prose`.
    pub(crate) fn remember(&self, lang: Lang) -> Option<&[Node]> {
        match self.prose.get(lang).get(self.point[lang as usize]?)? {
            Node::Element(Element::Takeaway, inside) => inside.get(1..),
            Node::Element(_, inside) => Some(inside),
            _ => None,
        }
    }
}

impl Article {
    /// The position of the chapter that has the picture for `id`, or else for the end. A chapter in
    /// which nothing new happens has the picture before it, and a scored article may end too early.
    pub(crate) fn pictured(&self, id: Option<&str>) -> Option<usize> {
        let end = match id {
            Some(id) => 1 + self.chapters.iter().position(|chapter| chapter.id == id)?,
            None => self.chapters.len(),
        };
        self.chapters[..end]
            .iter()
            .rposition(|chapter| chapter.picture.is_some())
    }

    /// The explanations of the glossary's terms, in the order in which the texts use them.
    pub(crate) fn terms(&self, lang: Lang) -> Vec<&'static str> {
        let mut lines = Vec::new();
        add_terms(self.problem.get(lang), &mut lines);
        for chapter in &self.chapters {
            add_terms(chapter.prose.get(lang), &mut lines);
            for answer in chapter
                .question
                .iter()
                .flat_map(|question| &question.answers)
            {
                add_terms(answer.reply.get(lang), &mut lines);
            }
            for prose in [
                &chapter.passage,
                &chapter.context,
                &chapter.explanation,
                &chapter.after,
            ] {
                add_terms(prose.get(lang), &mut lines);
            }
        }
        if let Some(exercise) = &self.exercise {
            add_terms(exercise.prose.get(lang), &mut lines);
        }
        lines
    }
}

pub(super) fn add_terms(nodes: &[Node], lines: &mut Vec<&'static str>) {
    for node in nodes {
        match node {
            Node::Term { line, .. } if !lines.contains(line) => lines.push(line),
            Node::Element(_, inside) => add_terms(inside, lines),
            _ => {}
        }
    }
}

/// Whether the block is a table, code or an image, which can take the column of a picture.
pub(crate) fn is_wide(block: &Node) -> bool {
    match block {
        Node::Element(Element::Paragraph, inside) => matches!(inside[..], [Node::Image(_)]),
        _ => matches!(
            block,
            Node::CodeBlock(_) | Node::Element(Element::Language(_) | Element::Table, _)
        ),
    }
}

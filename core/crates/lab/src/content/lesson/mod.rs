//! A lesson: a script with its chapters, texts and questions.
//!
//! `markdown` parses `NAME.md` into blocks, and `outline` groups them into sections. `assemble` combines these with the
//! translation, `NAME.zh.md`, into a [`Lesson`]. The lesson can then be played, and `check` verifies its `expect` lines. `folder`
//! converts the older format (`scenario.zab` and `scenario.toml`) to Markdown.

mod answer_order;
pub(crate) mod article_text;
mod assemble;
mod check;
pub(crate) mod claim_span;
pub(crate) mod comments;
mod dollars;
pub(crate) mod drawn;
pub(crate) mod events;
mod experiment_block;
mod file;
#[cfg(feature = "embedded")]
mod folder;
mod formula;
pub(crate) mod guide;
mod head;
#[cfg(feature = "embedded")]
pub(crate) mod house_rules;
mod html;
mod images;
pub(crate) mod inferred;
mod introduction;
mod map_block;
mod markdown;
pub(crate) mod named_topic;
mod outline;
mod passage;
mod problem;
mod prose;
mod rules_links;
pub(crate) mod script;
mod settings;
pub(crate) mod slugs;
pub(crate) mod task;
mod task_block;
#[cfg(test)]
mod tests;
mod top_settings;
mod translation;

use std::collections::BTreeMap;
use std::sync::Arc;

pub(crate) use self::settings::{RULE_PREFIX, layout_setting, letters};
use crate::content::group::Group;
pub use check::Checked;
pub(crate) use check::OTHER_SEEDS;
pub use experiment_block::ExperimentBlock;
pub use file::{is_markdown, original_name, text_of, too_large, translation_names};
#[cfg(feature = "embedded")]
pub use folder::ConvertedFolder;
pub use formula::Formula;
pub use formula::MathNode;
use guide::Guide;
pub(crate) use head::FrontMatter;
pub(crate) use images::FileImages;
pub use images::{
    FILE_BYTES_MAX, ImageFailures, LessonImages, image_path, images_too_large, is_same_file_name,
};
pub use images::{IMAGES_BYTES_MAX, Image};
pub(crate) use introduction::Introduction;
pub use map_block::MapBlock;
pub(crate) use markdown::{escaped, with_plain_spelling};
pub use problem::{Flaw, LessonProblem};
pub use prose::FormulaLines;
pub use prose::{Element, Node, Prose};
use task::Task;
use zablab_store::base::Text;
use zablab_view::Lang;
use zablab_view::stage::StageLayout;

/// The size limit of a lesson file without its images. It is about thirty times the size of the longest bundled lesson.
pub const LESSON_BYTES_MAX: usize = 256 * 1024;

/// The Markdown of a lesson, as its author saved it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonFiles {
    /// `NAME.md`, with the script.
    pub lesson: String,
    /// `NAME.zh.md`, the translation of the lesson's text.
    pub translation: Option<String>,
}

/// A lesson that can be played.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lesson {
    /// The id by which links name the lesson. Only bundled lessons have one.
    pub(crate) id: Option<String>,
    pub(crate) title: Text,
    pub(crate) script: Arc<str>,
    pub(crate) group: Option<Group>,
    /// The chapter at which the lesson opens, as `beat:NAME`. It is ignored where the lesson's questions are asked but no write
    /// is tracked, and for a bundled lesson in the story view.
    pub(crate) start: Option<String>,
    key: Option<String>,
    /// The picture leaves out data trees and counts, for beginners who have not learned about them yet.
    pub(crate) is_bare: bool,
    pub(crate) layout: Option<StageLayout>,
    /// The layouts that chapters choose for themselves, by the ids of the chapters.
    pub(crate) chapter_layouts: Vec<(String, StageLayout)>,
    /// The znode whose children are the queue of a lock.
    pub(crate) lock: Option<Arc<str>>,
    /// The chapters by their names in the script.
    pub(crate) chapters: BTreeMap<String, LessonChapter>,
    pub(crate) drawn: drawn::Drawn,
    pub(crate) beside: Option<OtherRules>,
    /// If the lesson shows a ZooKeeper bug, the id of the bundled lesson that has the same chapters with the bug fixed.
    pub(crate) corrected: Option<String>,
    pub(crate) guide: Option<Guide>,
    /// How the lesson would go differently on a ZooKeeper release.
    pub(crate) release: Option<Text>,
    pub(crate) task: Option<Arc<Task>>,
    /// Whether the consoles stand below the stage. `None` leaves that to the address and the reader.
    pub(crate) consoles: Option<bool>,
    /// The failure maps by the ids of their chapters. A block with a mistake is `None`.
    maps: Vec<(String, Option<MapBlock>)>,
    experiments: Vec<ExperimentBlock>,
    source: LessonSource,
}

/// A chapter: a named position in the run with the author's texts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonChapter {
    pub name: Text,
    /// The chapter's text without formatting.
    pub caption: Text,
    /// The chapter's text with its formatting.
    pub prose: Prose,
    /// Whether playback on the way to this chapter waits for a button press after each animation, instead of running
    /// automatically.
    pub goes_by_moves: bool,
    /// The label of the main button at this chapter. Empty means "Continue".
    pub next: Text,
    /// The objects that the picture highlights, such as servers or backups. Their names are separated by spaces, and are
    /// parsed by [`zablab_view::Target::named`].
    pub spotlight: String,
}

/// The settings for a second run of the same script, which is shown beside the first for comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct OtherRules {
    /// The options of the script's `ensemble` line that differ in the second run.
    pub(crate) rules: String,
    /// The names of the first run and of the second.
    pub(crate) names: [Text; 2],
}

/// The source files of a lesson and what was extracted from them. They are kept so that the lesson can be shared and
/// checked.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct LessonSource {
    files: LessonFiles,
    lang: Option<Lang>,
    /// The language tags of the texts that are shown with English and with Chinese controls.
    lang_tags: [String; 2],
    summary: Text,
    article: article_text::ArticleText,
    /// These are not among the warnings: homework rejects a variant that has a new warning,
    /// and a variant renames the servers in headings.
    article_warnings: Vec<LessonProblem>,
    formula_lines: FormulaLines,
    script: script::LessonScript,
    /// The script lines from code blocks tagged `zab check`. They check the lesson, and are left out of the script that is
    /// played.
    checks: script::LessonScript,
    claims: Vec<check::AnswerClaims>,
    task_lines: task_block::TaskLines,
    warnings: Vec<LessonProblem>,
    advice: Vec<LessonProblem>,
}

impl Lesson {
    /// What is valid but may surprise the author. Only the editor shows it.
    pub(crate) fn advice(&self) -> &[LessonProblem] {
        &self.source.advice
    }

    /// Parses a Markdown lesson without running it. Problems that do not prevent showing it are in [`Self::warnings`].
    ///
    /// # Errors
    /// All its errors and warnings, in the order of their lines, if there is an error among them.
    pub fn read(files: LessonFiles) -> Result<Self, Vec<LessonProblem>> {
        assemble::lesson(files)
    }

    /// Parses a bundled lesson. If it has no question, no client write to track and no exercise, the user may act freely in it,
    /// as in a plain script.
    pub(crate) fn read_bundled(
        id: &str,
        [lesson, translation]: [&str; 2],
    ) -> Result<Self, Vec<LessonProblem>> {
        let mut lesson = Self::read(LessonFiles {
            lesson: lesson.to_owned(),
            translation: Some(translation.to_owned()),
        })?;
        lesson.id = Some(id.to_owned());
        if lesson.task.is_none() {
            (lesson.guide).take_if(|it| it.questions.is_empty() && !it.has_write());
        }
        Ok(lesson)
    }

    /// Whether the lesson ships with ZabLab, as opposed to being loaded from a teacher's file.
    pub const fn is_bundled(&self) -> bool {
        self.id.is_some()
    }

    /// The id by which links name a bundled lesson.
    pub fn bundled_id(&self) -> Option<&str> {
        self.id.as_deref()
    }

    /// The lesson's title. Without a translation, it is the same in both languages.
    pub const fn title(&self) -> &Text {
        &self.title
    }

    /// The lesson's code blocks tagged `zab`, joined into one script. A `beat` line marks where each chapter pauses.
    pub fn script(&self) -> &str {
        &self.script
    }

    /// The lesson's task, or `None` if it has no task with a goal.
    pub fn task(&self) -> Option<&Task> {
        self.task.as_deref()
    }

    pub(crate) fn graded_questions(&self) -> impl Iterator<Item = &guide::Question> {
        self.guide.iter().flat_map(Guide::graded_questions)
    }

    /// The Markdown files that the lesson was parsed from.
    pub const fn files(&self) -> &LessonFiles {
        &self.source.files
    }

    /// The lesson's language, or `None` if it has both. Any language but Chinese counts as English; see [`Self::lang_tag`].
    pub const fn lang(&self) -> Option<Lang> {
        self.source.lang
    }

    /// The language tag, such as `es`, of the text that the lesson shows while the controls are in `lang`.
    pub fn lang_tag(&self, lang: Lang) -> &str {
        &self.source.lang_tags[lang as usize]
    }

    pub const fn formula_lines(&self) -> &FormulaLines {
        &self.source.formula_lines
    }

    pub const fn article_text(&self) -> &article_text::ArticleText {
        &self.source.article
    }

    /// The first paragraph below the title, without formatting.
    #[cfg(test)]
    pub(crate) const fn summary(&self) -> &Text {
        &self.source.summary
    }

    /// The id of the chapter whose picture shows the lesson's main point.
    pub fn key_chapter(&self) -> Option<&str> {
        self.key.as_deref()
    }

    /// The warnings from parsing.
    pub fn warnings(&self) -> &[LessonProblem] {
        &self.source.warnings
    }

    /// The line of the task's `vary` setting, or 0.
    pub(crate) const fn vary_line(&self) -> u32 {
        self.source.task_lines.vary
    }

    /// Returns the line number in the Markdown file that corresponds to a line of [`Self::script`].
    pub fn line_in_file(&self, line: u32) -> u32 {
        self.source.script.line_in_file(line)
    }
}

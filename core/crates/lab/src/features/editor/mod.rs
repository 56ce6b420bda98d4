//! The lesson editor: parses and runs a draft, and computes the edits that the insert buttons make.
//!
//! [`Draft::read`] parses the text, and repeated calls of [`Draft::work`] run its script. [`Draft::playable`] then returns the
//! lesson for `Lab::preview`, cut off before any error. [`Draft::check`] checks its `expect` lines, also with other seeds, and
//! [`Draft::problems`] lists the results.
//!
//! The line of the cursor maps to a [`PreviewMoment`] of the run and back. For a moment, the editor suggests facts (true statements that
//! a script can wait for or expect), and computes the [`Edit`] that inserts a chapter, a question, a task or a fact.
//!
//! The page owns the text, and nothing here changes it. A change to the prose alone does not run the script again.

mod facts;
mod from_run;
mod insert;
mod lines;
mod moments;
mod omissions;
mod played;
mod problems;
mod task;
#[cfg(test)]
mod tests;
mod waits;

use std::sync::Arc;

pub use crate::content::lesson::claim_span::first_claim;
use crate::content::lesson::{
    Checked, Lesson, LessonFiles, LessonImages, LessonProblem, with_plain_spelling,
};
pub use facts::{SuggestedFacts, TrueFact};
pub(crate) use from_run::{CHAPTERS_MAX, as_lesson, files_to_copy, heading, shortened};
pub use insert::image_address;
use lines::LessonLines;
pub use lines::{Edit, LineRole, end_of_line, line_at_offset, line_kinds};
pub use moments::PreviewBlock;
pub use moments::PreviewMoment;
pub use omissions::{Omission, Omitted};
use played::{Played, STEPS_MAX};
use problems::{CheckResult, judged};
use zablab_script::scenario::Program;
use zablab_store::base::Order;
use zablab_view::Lang;

/// The lesson that a new English draft begins with.
pub(crate) const EXAMPLE: &str = include_str!("../../../../../../static/examples/two-disks.md");

/// The lesson that a new draft in this language begins with.
pub const fn example(lang: Lang) -> &'static str {
    lang.pick(
        EXAMPLE,
        include_str!("../../../../../../static/examples/two-disks.zh-CN.md"),
    )
}

/// The maximum number of attempts to parse a draft. Each attempt removes the parts that had errors in the previous one. A draft that still has
/// errors after that gets no preview.
const ATTEMPTS_MAX: usize = 12;
/// The number of cached runs. Two are needed, because a script with a failing line is run twice: in full, and up to that line.
const RUNS_KEPT: usize = 2;
const STEM_CHARS_MAX: usize = 40;

/// A lesson that is being written, as it was last read.
#[derive(Clone, Debug, Default)]
pub struct Draft {
    title: String,
    lines: LessonLines,
    translated_lines: LessonLines,
    lang: Lang,
    images: LessonImages,
    /// The problems that the parser found in the text, and the run-time error of the script if it has one.
    problems: Vec<LessonProblem>,
    playable: Option<Playable>,
    ends_before: Option<u32>,
    /// Cached runs of the script. The last one is the newest, and belongs to the lesson in `playable`.
    runs: Vec<Played>,
    verdict: Option<CheckResult>,
}

#[derive(Clone, Debug)]
struct Playable {
    lesson: Arc<Lesson>,
    /// The parsed script, with the line numbers of the draft's Markdown.
    program: Program,
    /// The lesson's files without their images.
    texts: LessonFiles,
    lines: LessonLines,
}

impl LessonFiles {
    /// The files as a text field holds them: without a byte order mark, and with `\n` between lines.
    #[must_use]
    pub fn normalized(&self) -> Self {
        Self {
            lesson: with_plain_spelling(&self.lesson),
            translation: self.translation.as_deref().map(with_plain_spelling),
        }
    }

    /// Returns the text of the first `#` heading, even if the lesson has errors.
    pub fn title(&self) -> &str {
        let mut lines = self.lesson.split('\n').zip(line_kinds(&self.lesson));
        let title = lines.find(|(_, kind)| *kind == LineRole::Title);
        title.map_or("", |(text, _)| text.trim_matches(['#', ' ']))
    }
}

impl Draft {
    /// Parses the current text, see [`LessonFiles::normalized`]. [`Self::work`] must be called afterwards.
    pub fn read(&mut self, files: LessonFiles) {
        self.read_with(files, LessonImages::default());
    }

    /// Like [`Self::read`], for a text that shows images which are kept apart from it.
    pub fn read_with(&mut self, files: LessonFiles, images: LessonImages) {
        self.images = images;
        self.lines = LessonLines::of(&files.lesson);
        self.translated_lines = LessonLines::of(files.translation.as_deref().unwrap_or_default());
        self.ends_before = None;
        let read = Lesson::read(self.images.carried_by(&files));
        self.problems = read
            .as_ref()
            .map_or_else(Vec::clone, |it| it.warnings().to_vec());
        files.title().clone_into(&mut self.title);
        self.salvage(files, read);
        let original = self.playable.as_ref().map(|it| &it.texts);
        let alone = original.map(|it| LessonFiles {
            lesson: it.lesson.clone(),
            translation: None,
        });
        let lang = alone.and_then(|it| Lesson::read(it).ok()?.lang());
        self.lang = lang.unwrap_or(self.lang);
    }

    /// Plays a few hundred steps of the script. True while there is more to do.
    pub fn work(&mut self) -> bool {
        let (Some(playable), Some(run)) = (&self.playable, self.runs.last_mut()) else {
            return false;
        };
        if run.is_working() {
            run.play_slice();
            return true;
        }
        let Some(what) = run.failure() else {
            return false;
        };
        let failed = LessonProblem {
            in_translation: false,
            line: playable.program.lines[run.last_line()].at.line,
            is_error: true,
            what,
        };
        self.problems.push(failed.clone());
        let files = playable.texts.clone();
        self.salvage(files, Err(vec![failed]));
        true
    }

    /// Is there more for [`Self::work`] to do?
    pub fn is_working(&self) -> bool {
        self.run()
            .is_some_and(|(_, run)| run.is_working() || run.failure().is_some())
    }

    /// Makes a lesson from as much of the files as can be parsed, and starts running it.
    fn salvage(&mut self, mut files: LessonFiles, mut read: Result<Lesson, Vec<LessonProblem>>) {
        for _ in 0..ATTEMPTS_MAX {
            let Err(problems) = &read else {
                break;
            };
            let (left, cut) = problems::without_errors(&files, problems);
            if left == files {
                break;
            }
            (files, self.ends_before) = (left, cut.or(self.ends_before));
            read = Lesson::read(self.images.carried_by(&files));
        }
        self.playable = read.ok().and_then(|lesson| {
            Some(Playable {
                program: lesson.program().ok()?,
                lesson: Arc::new(lesson),
                lines: LessonLines::of(&files.lesson),
                texts: files,
            })
        });
        let Some(Playable { program, .. }) = &self.playable else {
            return;
        };
        let known = self.runs.iter().position(|it| it.is_of(program));
        let run = known.map_or_else(|| Played::begin(program.clone()), |at| self.runs.remove(at));
        self.runs.push(run);
        self.runs.drain(..self.runs.len().saturating_sub(RUNS_KEPT));
    }

    /// Returns the file names for saving the lesson and its translation. They are derived from the title, up to its first colon
    /// or full stop.
    pub fn file_names(&self) -> [String; 2] {
        let sentence = self.title.split(". ").next().unwrap_or_default();
        let title = sentence
            .split([':', '：'])
            .next()
            .unwrap_or_default()
            .to_lowercase();
        let words = title.split(|it: char| !it.is_alphanumeric());
        let words: Vec<&str> = words.filter(|it| !it.is_empty()).collect();
        let stem: String = words.join("-").chars().take(STEM_CHARS_MAX).collect();
        let stem = if stem.is_empty() {
            "lesson"
        } else {
            stem.trim_end_matches('-')
        };
        let other = self.lang.other().pick("en", "zh");
        [format!("{stem}.md"), format!("{stem}.{other}.md")]
    }

    /// The language of the lesson itself. Its translation is in the other one.
    pub const fn lang(&self) -> Lang {
        self.lang
    }

    /// The lesson that the preview shows: the draft without its invalid questions, up to the first error in its script.
    pub fn playable(&self) -> Option<&Arc<Lesson>> {
        self.playable.as_ref().map(|it| &it.lesson)
    }

    /// The line of the error at which the preview is cut off, if there is one.
    pub const fn ends_before(&self) -> Option<u32> {
        self.ends_before
    }

    /// Is the run longer than what the editor checks?
    pub fn is_cut_short(&self) -> bool {
        self.run().is_some_and(|(_, run)| run.is_cut_short())
    }

    fn run(&self) -> Option<(&Playable, &Played)> {
        self.playable.as_ref().zip(self.runs.last())
    }

    /// Whether anything that the check reads has changed since the last [`Self::check`].
    pub fn needs_check(&self) -> bool {
        let playable = self.playable.as_ref();
        playable.is_some_and(|it| self.verdict_on(&judged(&it.lines).1).is_none())
    }

    /// The body of [`Self::check`], which is defined in a higher layer because it knows homework.
    pub(crate) fn check_by(&mut self, check: impl FnOnce(&Lesson, u64) -> Checked) {
        let Some(playable) = &self.playable else {
            return;
        };
        let (numbers, judged) = judged(&playable.lines);
        let found = check(&playable.lesson, STEPS_MAX).problems.into_iter();
        let of_text = [
            playable.lesson.warnings(),
            playable.lesson.article_warnings(),
        ]
        .concat();
        let of_run = found.filter(|it| !of_text.contains(it));
        let placed = of_run.map(|it| (numbers.partition_point(|line| *line < it.line), it));
        let problems = placed.collect();
        self.verdict = Some(CheckResult { judged, problems });
    }

    fn verdict_on(&self, judged: &[String]) -> Option<&CheckResult> {
        self.verdict.as_ref().filter(|it| it.judged == judged)
    }

    /// Returns all problems that have been found so far, sorted by line.
    pub fn problems(&self) -> Vec<LessonProblem> {
        let mut all = self.problems.clone();
        if let Some((playable, run)) = self.run() {
            all.extend_from_slice(playable.lesson.advice());
            all.extend_from_slice(playable.lesson.article_warnings());
            let (numbers, judged) = judged(&playable.lines);
            // A script that is cut off at an error fails claims that the whole one may keep.
            let checked = self
                .verdict_on(&judged)
                .filter(|_| self.ends_before.is_none());
            let checked = checked.into_iter();
            all.extend(
                checked
                    .flat_map(|it| &it.problems)
                    .map(|(at, it)| LessonProblem {
                        line: numbers.get(*at).copied().unwrap_or(it.line),
                        ..it.clone()
                    }),
            );
            if run.is_cut_short() {
                all.push(LessonProblem {
                    in_translation: false,
                    line: playable.program.lines[run.last_line()].at.line,
                    is_error: false,
                    what: text!(
                        "The run is too long to be checked here beyond this line. Download the lesson and use “zablab lesson check”.",
                        "运行太长，这一行之后的内容无法在这里检查。请下载课程，用“zablab lesson check”检查。"
                    ),
                });
            }
        }
        all.order_by_key(|it| (it.in_translation, it.line));
        all
    }
}

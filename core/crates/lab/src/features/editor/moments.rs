//! Maps lines of a draft (the lesson being edited) to moments of the run and back. It also finds the facts, such as
//! `stored /x on=5`, that hold at a moment.

use std::ops::Range;
use std::sync::Arc;

use super::Draft;
use super::facts::{SuggestedFacts, TrueFact, true_facts};
use super::lines::{LessonLines, LineRole};
use crate::base::anchor::Anchor;
use crate::playing::story::StoryView;
use zablab_script::scenario;
use zablab_script::scenario::ast::Line;
use zablab_store::base::Order;

/// The maximum number of facts that the editor suggests.
const OFFERED_MAX: usize = 16;

/// A position in a lesson that the editor's preview can show.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PreviewMoment {
    /// The end of the chapter with this id. Its question, if it has one, is still unanswered.
    Chapter(String),
    /// The end of the chapter with this id, after the answer with this index was given.
    Reply(String, usize),
    /// The position after this many steps, between two chapters.
    Step(u64),
}

/// A part of a lesson that a student reaches only by a press at its [`PreviewMoment`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PreviewBlock {
    Map,
    Task,
}

impl PreviewMoment {
    pub(super) fn chapter(&self) -> Option<&str> {
        match self {
            Self::Chapter(id) | Self::Reply(id, _) => Some(id),
            Self::Step(_) => None,
        }
    }

    pub(crate) fn anchor(&self) -> Anchor {
        match self {
            Self::Chapter(id) | Self::Reply(id, _) => Anchor::Beat(id.clone()),
            Self::Step(steps) => Anchor::Step(*steps),
        }
    }

    /// Returns the position in the lesson that the page shows, given its state in `story`. Returns `None` if the user has
    /// left the lesson's scripted run.
    pub(crate) fn of(story: StoryView, step: u64) -> Option<Self> {
        let story = Some(story).filter(|it| !it.own)?;
        let chapter = story.chapters.get(story.number.wrapping_sub(1));
        let is_asked_here = story.question.is_some_and(|it| it.then.is_empty());
        let answer = story.answer.filter(|_| is_asked_here);
        Some(match (chapter.filter(|_| story.here), answer) {
            (Some(it), Some((answer, _))) => Self::Reply(it.id.clone(), answer),
            (Some(it), None) => Self::Chapter(it.id.clone()),
            (None, _) => Self::Step(step),
        })
    }
}

/// A point at which the lesson pauses, that is, a `beat` line of the script. The parser generates one for each chapter, and
/// one for each question after the chapter's first. These get the line number of their heading. An author may also write a
/// chapter's `beat` explicitly.
#[derive(Clone, Copy, Debug)]
pub(super) struct LessonPause<'a> {
    pub(super) id: &'a str,
    pub(super) line: u32,
    /// The step of the `beat`, or `None` if it lies beyond the steps that the editor simulates.
    pub(super) step: Option<u64>,
}

impl Draft {
    pub(super) fn program_lines(&self) -> impl DoubleEndedIterator<Item = (usize, &Line)> {
        let lines = self.playable.as_ref().map(|it| &it.program.lines[..]);
        lines.unwrap_or_default().iter().enumerate()
    }

    pub(super) fn stops(&self) -> impl DoubleEndedIterator<Item = LessonPause<'_>> {
        self.program_lines()
            .filter_map(|(index, it)| match &it.action {
                scenario::Action::Beat(id) => Some(LessonPause {
                    id,
                    line: it.at.line,
                    step: self.steps_of(index).map(|it| it.start),
                }),
                _ => None,
            })
    }

    /// Returns the range of steps during which the program line with this index runs.
    pub(super) fn steps_of(&self, index: usize) -> Option<Range<u64>> {
        let (start, end) = self.run()?.1.span(index)?;
        Some(start.step..end.step)
    }

    pub(super) fn step_of(&self, moment: &PreviewMoment) -> Option<u64> {
        match moment {
            PreviewMoment::Step(steps) => Some(*steps),
            _ => {
                self.stops()
                    .find(|it| moment.chapter() == Some(it.id))?
                    .step
            }
        }
    }

    /// Returns the pauses of one chapter: at its end and at each of its questions. `section` is the chapter's range of lines
    /// in the Markdown file. A `beat` line (a named moment of the script) counts only if its name is the id of a chapter.
    pub(super) fn stops_of(&self, section: Range<u32>) -> impl Iterator<Item = LessonPause<'_>> {
        let lesson = self.playable().map(Arc::as_ref);
        let is_of_heading =
            move |it: &LessonPause| lesson.is_some_and(|all| all.chapters.contains_key(it.id));
        (self.stops().filter(is_of_heading)).filter(move |it| section.contains(&it.line))
    }

    /// Returns the moment to preview while the cursor is on `line`: just after the command on that line, or else the end of the
    /// chapter that contains it.
    pub fn moment_at(&self, line: u32, in_translation: bool) -> Option<PreviewMoment> {
        let lines = &self.playable.as_ref()?.lines;
        let line = match in_translation {
            true => counterpart(line, &self.translated_lines, &self.lines),
            false => line,
        };
        let section = lines.section(line);
        let questions = lines.of_kind(LineRole::Question, section.start..line + 1);
        let of_section = self.stops_of(section.clone());
        let Some(stop) = of_section.take(questions.count().max(1)).last() else {
            let before = self.stops().rfind(|it| it.line <= line);
            let nearest = before.or_else(|| self.stops().next())?;
            return Some(PreviewMoment::Chapter(nearest.id.to_owned()));
        };
        let is_watched = lines.kind(section.start) == LineRole::Chapter;
        let id = stop.id.to_owned();
        Some(match lines.kind(line) {
            LineRole::Script if is_watched => {
                let is_done = |at: u32| (section.start + 1..=line).contains(&at);
                let last = self.program_lines().rfind(|(_, it)| {
                    is_done(it.at.line) && lines.kind(it.at.line) == LineRole::Script
                });
                let steps = last.and_then(|(index, _)| self.steps_of(index));
                let on_the_way = steps.filter(|it| Some(it.end) != stop.step);
                on_the_way.map_or(PreviewMoment::Chapter(id), |it| PreviewMoment::Step(it.end))
            }
            // A question's `explained-at` setting postpones the feedback on its answers to a later chapter, so that feedback
            // cannot be previewed here.
            LineRole::Reply
                if let Some(question) = lines.question(line)
                    && question
                        .clone()
                        .all(|it| lines.setting(it, "explained-at").is_none()) =>
            {
                let answers = lines.of_kind(LineRole::Answer, question.start..line);
                PreviewMoment::Reply(id, answers.count().saturating_sub(1))
            }
            _ => PreviewMoment::Chapter(id),
        })
    }

    /// Returns what the preview opens at [`Self::moment_at`] while the cursor is on `line`.
    pub fn block_at(&self, mut line: u32, in_translation: bool) -> Option<PreviewBlock> {
        let playable = self.playable.as_ref()?;
        if in_translation {
            line = counterpart(line, &self.translated_lines, &self.lines);
        }
        if playable.lines.is_in_task(line) && playable.lesson.guide.as_ref()?.challenge.is_some() {
            return Some(PreviewBlock::Task);
        }
        playable.lines.is_in_map(line).then_some(PreviewBlock::Map)
    }

    /// Returns the line of the draft that corresponds to a moment: a chapter's text, a question, a reply, or the running command.
    pub fn line_of(&self, moment: &PreviewMoment, in_translation: bool) -> Option<u32> {
        let line = self.line_in_lesson(moment)?;
        Some(match in_translation {
            true => counterpart(line, &self.lines, &self.translated_lines),
            false => line,
        })
    }

    fn line_in_lesson(&self, moment: &PreviewMoment) -> Option<u32> {
        let lines = &self.playable.as_ref()?.lines;
        let Some(id) = moment.chapter() else {
            let step = self.step_of(moment)?;
            let reaches = |index| self.steps_of(index).is_some_and(|it| it.end >= step);
            let (_, line) = self.program_lines().find(|(index, _)| reaches(*index))?;
            return Some(line.at.line);
        };
        let stop = self.stops().find(|it| it.id == id)?;
        let section = lines.section(stop.line);
        let Some(nth) = self.stops_of(section.clone()).position(|it| it.id == id) else {
            return Some(stop.line);
        };
        let Some(question) = lines.of_kind(LineRole::Question, section.clone()).nth(nth) else {
            let mut prose = lines.of_kind(LineRole::Text, section);
            let first = prose.find(|it| *it > stop.line && !lines.text(*it).trim().is_empty());
            return first.or(Some(stop.line));
        };
        let PreviewMoment::Reply(_, given) = moment else {
            return Some(question);
        };
        let mut answers = lines.of_kind(LineRole::Answer, question..section.end);
        let answer = answers.nth(*given)?;
        Some(answer + u32::from(lines.kind(answer + 1) == LineRole::Reply))
    }

    /// Returns the facts to suggest while the cursor is on `line` of the lesson and the preview shows `moment`.
    pub fn facts(&self, moment: &PreviewMoment, line: u32) -> SuggestedFacts {
        let checked_at = self.answer_at(moment, line).and_then(|answer| {
            let mut question = self.lines.question(answer)?.rev();
            let id = question.find_map(|it| self.lines.setting(it, "checked-at"))?;
            Some(id.trim_matches(['#', '"']).to_owned())
        });
        let moment = checked_at
            .clone()
            .map_or(moment.clone(), PreviewMoment::Chapter);
        let all = self.step_of(&moment).and_then(|it| self.facts_after(it));
        SuggestedFacts {
            checked_at,
            all: all.unwrap_or_default(),
        }
    }

    fn facts_after(&self, steps: u64) -> Option<Vec<TrueFact>> {
        let (_, run) = self.run()?;
        let mut all = true_facts(&run.after(steps)?);
        let earlier = self
            .stops()
            .filter_map(|it| it.step)
            .rfind(|it| *it < steps);
        if let Some(before) = earlier.and_then(|it| run.after(it)) {
            let held: Vec<TrueFact> = true_facts(&before);
            all.order_by_key(|it| held.contains(it));
        }
        all.truncate(OFFERED_MAX);
        Some(all)
    }

    /// If `line` is within an answer to the question that is asked at this moment, returns the first line of that answer.
    pub(super) fn answer_at(&self, moment: &PreviewMoment, line: u32) -> Option<u32> {
        let is_in_answer = matches!(self.lines.kind(line), LineRole::Answer | LineRole::Reply);
        let is_shown = self.moment_at(line, false)?.chapter() == moment.chapter();
        let mut answers = self.lines.of_kind(LineRole::Answer, 1..line + 1);
        answers.next_back().filter(|_| is_in_answer && is_shown)
    }
}

/// Maps a line of a lesson to the matching line of its translation, or the reverse, by counting headings and answers.
pub(super) fn counterpart(line: u32, from: &LessonLines, to: &LessonLines) -> u32 {
    fn landmarks(lines: &LessonLines) -> impl Iterator<Item = u32> {
        let kinds = [LineRole::Chapter, LineRole::Question, LineRole::Answer];
        lines
            .all()
            .filter(move |it| kinds.contains(&lines.kind(*it)))
    }
    let passed = landmarks(from).take_while(|it| *it <= line).count();
    let found = landmarks(to).take(passed).last().unwrap_or(1);
    let both_reply = [from.kind(line), to.kind(found + 1)] == [LineRole::Reply; 2];
    found + u32::from(both_reply)
}

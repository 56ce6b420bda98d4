//! A run in the hands of a user as text, to be kept over a reload.
//!
//! Only what cannot be derived is kept: the script of every branch and the place that is shown. All
//! the rest comes back by running the scripts again.
//!
//! ```text
//! zablab-run 1
//! scenario leader-power-loss        absent for a script of one's own
//! lesson 40                         or a teacher's lesson: so many lines of its file follow
//! translation 22                    likewise, if it has one
//! shown 1 235                       branch and step
//! break commit                      a breakpoint, see [`super::Condition`]
//! bookmark main 44 the vote         branch, step, and name if it has one
//! branch b2 199 2 main              name, where it left another one, lines of its script, which one
//! S3 loses power                    what started it, in English
//! S3 断电                           and in Chinese
//! …the script
//! ```

use std::collections::VecDeque;
use std::iter::Peekable;
use std::str::Split;
use std::sync::Arc;

use super::Lab;
use super::breakpoints::Condition;
use super::lesson::{Lesson, LessonFiles};
use super::run::{BranchState, MarkedStep, RunState};
use super::scenarios::Scenario;
use zablab_store::base::Text;

/// Beyond so many bytes only the branch that is shown is kept.
const BYTES_MAX: usize = 1024 * 1024;
const HEAD: &str = "zablab-run 1";

/// What was kept. Its branches come back one by one, as their scripts run.
#[derive(Clone, Debug)]
pub(super) struct SavedRun {
    pub(super) state: RunState,
    pub(super) breakpoints: Vec<Condition>,
    /// Branches that are still to run.
    pub(super) left: VecDeque<SavedLine>,
}

/// A branch that was kept.
#[derive(Clone, Debug)]
pub(super) struct SavedLine {
    name: String,
    title: Text,
    from: u64,
    parent: Option<String>,
    pub(super) script: String,
}

impl Lab {
    /// The run as text for [`super::Action::Restore`]; `None` while it is a built-in scenario as it
    /// comes.
    pub fn saved(&self) -> Option<String> {
        let source = &self.run.branch().whole().source;
        let untouched = |it: &Arc<Lesson>| source.as_deref() == Some(it.script());
        let unmarked = self.run.bookmarks().is_empty() && self.breakpoints.set.is_empty();
        if self.run.branches().len() == 1 && unmarked && self.run.lesson().is_some_and(untouched) {
            return None;
        }
        let all = self.written(self.run.branches(), self.run.shown());
        if all.len() <= BYTES_MAX {
            return Some(all);
        }
        let shown = self.run.keep_branch();
        Some(self.written(&[shown], 0))
    }

    fn written(&self, branches: &[Arc<BranchState>], shown: usize) -> String {
        let mut lines = vec![HEAD.to_owned()];
        lines.extend(self.scenario().map(|id| format!("scenario {id}")));
        lines.extend(self.lesson_files().map(LessonFiles::saved));
        lines.push(format!("shown {shown} {}", self.run.at()));
        let set = self.breakpoints.set.iter();
        lines.extend(set.map(|condition| format!("break {condition}")));
        for MarkedStep { branch, step, name } in self.run.bookmarks() {
            lines.push(format!("bookmark {branch} {step} {name}"));
        }
        for branch in branches {
            let script = branch.whole().script();
            let count = script.split('\n').count();
            let parent = branch.parent.as_deref().unwrap_or("-");
            let (name, from, title) = (&branch.name, branch.from, &branch.title);
            lines.push(format!("branch {name} {from} {count} {parent}"));
            lines.extend([&title.en, &title.zh].map(|text| text.replace('\n', " ")));
            lines.push(script);
        }
        lines.join("\n") + "\n"
    }
}

impl LessonFiles {
    /// The lines that stand for these files in [`Lab::saved`].
    pub fn saved(&self) -> String {
        let file = |key: &str, text: &str| format!("{key} {}\n{text}", text.split('\n').count());
        let lesson = file("lesson", &self.lesson);
        match &self.translation {
            Some(translation) => format!("{lesson}\n{}", file("translation", translation)),
            None => lesson,
        }
    }
}

impl SavedRun {
    /// The branch that the next script gave.
    pub(super) fn add_branch(&mut self, branch: BranchState) {
        if let Some(line) = self.left.pop_front() {
            // In a teacher's lesson, a branch that the reader began stays his own, with its way back to the lesson.
            let is_teachers = self
                .state
                .lesson
                .as_ref()
                .is_some_and(|it| it.files().is_some());
            let is_readers = is_teachers && line.parent.is_some();
            self.state.branches.push(Arc::new(BranchState {
                name: line.name,
                title: line.title,
                from: line.from,
                parent: line.parent,
                source: branch.source.filter(|_| !is_readers),
                ..branch
            }));
        }
    }

    /// Reads what [`Lab::saved`] wrote; `None` when it is something else.
    pub(super) fn read(text: &str) -> Option<Self> {
        let mut lines = text.split('\n').peekable();
        if lines.next()? != HEAD {
            return None;
        }
        let id = lines.next_if(|line| line.starts_with("scenario "));
        let scenario = id.and_then(|line| Scenario::find(&line["scenario ".len()..]));
        let lesson = match read_file("lesson ", &mut lines) {
            Some(lesson) => {
                let translation = read_file("translation ", &mut lines);
                Some(Arc::new(
                    Lesson::read(LessonFiles {
                        lesson,
                        translation,
                    })
                    .ok()?,
                ))
            }
            None => scenario.map(Scenario::lesson),
        };
        let (branch, at) = lines.next()?.strip_prefix("shown ")?.split_once(' ')?;
        let (branch, at): (usize, u64) = (branch.parse().ok()?, at.parse().ok()?);
        let mut breakpoints = Vec::new();
        let mut bookmarks = Vec::new();
        while let Some(line) =
            lines.next_if(|l| l.starts_with("break ") || l.starts_with("bookmark "))
        {
            match line.split_once(' ')? {
                ("break", condition) => breakpoints.push(Condition::parse(condition)?),
                (_, mark) => bookmarks.push(read_mark(mark)?),
            }
        }
        let mut left = VecDeque::new();
        while let Some(head) = lines.next().filter(|line| !line.is_empty()) {
            let mut words = head.strip_prefix("branch ")?.split(' ');
            let (name, from) = (words.next()?.to_owned(), words.next()?.parse().ok()?);
            let count: usize = words.next()?.parse().ok()?;
            let parent = words.next().filter(|parent| *parent != "-");
            let parent = parent.map(str::to_owned);
            let title = Text::new(lines.next()?, lines.next()?);
            let script: Vec<&str> = lines.by_ref().take(count).collect();
            left.push_back(SavedLine {
                name,
                title,
                from,
                parent,
                script: script.join("\n"),
            });
        }
        let last = left.len().checked_sub(1)?;
        let state = RunState {
            lesson,
            branches: Vec::new(),
            shown: branch.min(last),
            at,
            bookmarks: Some(bookmarks),
        };
        Some(Self {
            state,
            breakpoints,
            left,
        })
    }
}

fn read_file(key: &str, lines: &mut Peekable<Split<'_, char>>) -> Option<String> {
    let head = lines.next_if(|line| line.starts_with(key))?;
    let count = head[key.len()..].parse().ok()?;
    Some(lines.take(count).collect::<Vec<_>>().join("\n"))
}

fn read_mark(text: &str) -> Option<MarkedStep> {
    let mut words = text.splitn(3, ' ');
    Some(MarkedStep {
        branch: words.next()?.to_owned(),
        step: words.next()?.parse().ok()?,
        name: words.next()?.to_owned(),
    })
}

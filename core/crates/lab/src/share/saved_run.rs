//! Saves a user's run as text, so that it survives a reload.
//!
//! Only what cannot be derived is saved, chiefly the script of every branch and the current position. The rest is restored by
//! running the scripts again.
//!
//! ```text
//! zablab-run 1
//! scenario leader-power-loss        the id of the lesson, if it ships with ZabLab
//! lesson 40                         for a teacher's lesson instead: this many lines of its file follow
//! translation 22                    likewise, if it has one
//! shown 1 235                       branch and step
//! turned 1                          how many chapters at that step the reader has clicked past, if any
//! answer power-loss 1               a question's chapter, and the index of the chosen answer or `skipped`
//! break commit                      a breakpoint, see [`crate::Condition`]
//! bookmark main 44 the vote         branch, step, and name if it has one
//! branch b2 199 2 main own          name, step of the fork, lines of its script, parent, `own` if the reader made it
//! S3 loses power                    the action that created the branch, in English
//! S3 断电                           and in Chinese
//! …the script
//! ```
//! What was typed in the consoles comes last, see [`super::saved_consoles`].

use std::collections::VecDeque;
use std::iter::Peekable;
use std::str::Split;
use std::sync::Arc;

use zablab_store::base::Text;

use super::saved_consoles::SavedConsoles;
use crate::content::gallery::Library;
use crate::content::lesson::{Lesson, LessonFiles};
use crate::playing::player::Player;
use crate::playing::reader::{Given, ReaderProgress};
use crate::run::breakpoints::Condition;
use crate::run::{BranchState, MarkedStep, Origin, RunState};

/// Above this size, not counting a teacher's files, only the current branch is saved.
const BYTES_MAX: usize = 1024 * 1024;
const HEAD: &str = "zablab-run 1";

/// A saved run that is being restored. Its branches are added one by one as their scripts finish.
#[derive(Clone, Debug)]
pub(crate) struct SavedRun {
    pub(crate) state: RunState,
    pub(crate) breakpoints: Vec<Condition>,
    pub(crate) reader: ReaderProgress,
    pub(crate) consoles: SavedConsoles,
    /// The branches whose scripts have not been run yet.
    pub(crate) left: VecDeque<SavedBranch>,
}

#[derive(Clone, Debug)]
pub(crate) struct SavedBranch {
    name: String,
    title: Text,
    from: u64,
    parent: Option<String>,
    /// Whether the reader made the branch. If so, its script was generated from the reader's commands, not written by an author.
    is_own: bool,
    pub(crate) script: String,
}

/// Returns the run as text for [`crate::Action::Restore`], or `None` if it is an unchanged lesson without further branches,
/// bookmarks or breakpoints.
pub(crate) fn saved(player: &Player) -> Option<String> {
    let source = &player.run.branch().whole().source;
    let untouched = |it: &Arc<Lesson>| source.as_deref() == Some(it.script());
    let unmarked = player.run.bookmarks().is_empty() && player.breakpoints.conditions().is_empty();
    if player.run.branches().len() == 1 && unmarked && player.run.lesson().is_some_and(untouched) {
        return None;
    }
    Some(saved_in_any_case(player))
}

/// Returns the run as text even for an unchanged lesson, to keep the answers and the position.
pub(crate) fn saved_in_any_case(player: &Player) -> String {
    let all = written(player, player.run.branches(), player.run.shown());
    let files = player.run.teachers_files();
    let of_files = files.map_or(0, |it| {
        it.lesson.len() + it.translation.as_ref().map_or(0, String::len)
    });
    if all.len() <= BYTES_MAX + of_files {
        return all;
    }
    written(player, &[player.run.keep_branch()], 0)
}

fn written(player: &Player, branches: &[Arc<BranchState>], shown: usize) -> String {
    let mut lines = vec![HEAD.to_owned()];
    lines.extend(
        player
            .run
            .lesson()
            .and_then(|it| it.id.clone())
            .map(|id| format!("scenario {id}")),
    );
    lines.extend(player.run.teachers_files().map(LessonFiles::saved));
    lines.push(format!("shown {shown} {}", player.run.at()));
    let turned = Some(player.reader.progress().chapters_turned).filter(|it| *it > 0);
    lines.extend(turned.map(|it| format!("turned {it}")));
    lines.extend(
        player
            .reader
            .progress()
            .given
            .iter()
            .map(|(chapter, given)| match given {
                Given::Answer(at) => format!("answer {chapter} {at}"),
                Given::Skipped => format!("answer {chapter} skipped"),
            }),
    );
    let set = player.breakpoints.conditions().iter();
    lines.extend(set.map(|condition| format!("break {condition}")));
    for MarkedStep { branch, step, name } in player.run.bookmarks() {
        lines.push(format!("bookmark {branch} {step} {name}"));
    }
    for branch in branches {
        let script = branch.whole().script();
        let count = script.split('\n').count();
        let parent = branch.parent.as_deref().unwrap_or("-");
        let (name, from, title) = (&branch.name, branch.from, &branch.title);
        let own = branch.whole().source.as_ref().map_or(" own", |_| "");
        lines.push(format!("branch {name} {from} {count} {parent}{own}"));
        lines.extend([&title.en, &title.zh].map(|text| text.replace('\n', " ")));
        lines.push(script);
    }
    lines.join("\n") + "\n"
}

impl LessonFiles {
    /// Encodes these files as they appear in the text of [`crate::Lab::saved`].
    pub(crate) fn saved(&self) -> String {
        let file = |key: &str, text: &str| format!("{key} {}\n{text}", text.split('\n').count());
        let lesson = file("lesson", &self.lesson);
        match &self.translation {
            Some(translation) => format!("{lesson}\n{}", file("translation", translation)),
            None => lesson,
        }
    }
}

impl Lesson {
    /// Whether `saved`, a text from [`crate::Lab::saved`], is a run of this lesson. A bundled lesson is recognized by its
    /// id, and a teacher's lesson by the exact text of its files.
    pub fn has_saved_run(&self, saved: &str) -> bool {
        match self.id.as_ref() {
            Some(id) => saved.starts_with(&format!("{HEAD}\nscenario {id}\n")),
            None => saved.contains(&self.files().saved()),
        }
    }
}

impl SavedRun {
    /// Adds a restored branch. `branch` is the result of running the script of the first entry in `left`. That entry is
    /// removed, and supplies the branch's name, title and parent.
    pub(crate) fn add_branch(&mut self, branch: BranchState) {
        if let Some(line) = self.left.pop_front() {
            let mut branch = BranchState {
                name: line.name,
                title: line.title,
                from: line.from,
                parent: line.parent,
                source: branch.source.filter(|_| !line.is_own),
                ..branch
            };
            self.consoles.add_to(&mut branch);
            self.state.branches.push(Arc::new(branch));
        }
    }

    /// Reads what [`crate::Lab::saved`] wrote; `None` when it is something else.
    pub(crate) fn read(text: &str, library: &Library) -> Option<Self> {
        let mut lines = text.split('\n').peekable();
        if lines.next()? != HEAD {
            return None;
        }
        let id = lines.next_if(|line| line.starts_with("scenario "));
        let scenario = id.and_then(|line| library.lesson(&line["scenario ".len()..]));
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
            None => scenario,
        };
        let (branch, at) = lines.next()?.strip_prefix("shown ")?.split_once(' ')?;
        let (branch, at): (usize, u64) = (branch.parse().ok()?, at.parse().ok()?);
        let reader = read_reader_state(&mut lines)?;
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
            let is_own = words.next() == Some("own");
            let title = Text::new(lines.next()?, lines.next()?);
            let script: Vec<&str> = lines.by_ref().take(count).collect();
            left.push_back(SavedBranch {
                name,
                title,
                from,
                parent,
                is_own,
                script: script.join("\n"),
            });
        }
        let last = left.len().checked_sub(1)?;
        let state = RunState {
            // The real origin is known only after the first branch has run.
            origin: Origin::Script,
            lesson,
            branches: Vec::new(),
            shown: branch.min(last),
            at,
            bookmarks: Some(bookmarks),
        };
        Some(Self {
            state,
            breakpoints,
            reader,
            consoles: SavedConsoles::read(lines),
            left,
        })
    }
}

fn read_file(key: &str, lines: &mut Peekable<Split<'_, char>>) -> Option<String> {
    let head = lines.next_if(|line| line.starts_with(key))?;
    let count = head[key.len()..].parse().ok()?;
    Some(lines.take(count).collect::<Vec<_>>().join("\n"))
}

fn read_reader_state(lines: &mut Peekable<Split<'_, char>>) -> Option<ReaderProgress> {
    let mut reader = ReaderProgress::default();
    while let Some(line) = lines.next_if(|l| l.starts_with("turned ") || l.starts_with("answer ")) {
        let (key, rest) = line.split_once(' ')?;
        if key == "turned" {
            reader.chapters_turned = rest.parse::<u16>().ok()?.into();
        } else {
            let (chapter, answer) = rest.rsplit_once(' ')?;
            let given = answer.parse().map_or(Given::Skipped, Given::Answer);
            reader.given.insert(chapter.to_owned(), given);
        }
    }
    Some(reader)
}

fn read_mark(text: &str) -> Option<MarkedStep> {
    let mut words = text.splitn(3, ' ');
    Some(MarkedStep {
        branch: words.next()?.to_owned(),
        step: words.next()?.parse().ok()?,
        name: words.next()?.to_owned(),
    })
}

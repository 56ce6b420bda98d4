//! The text of the progress record, and what release 0.4.0 stored in its place.
//!
//! ```text
//! zablab-progress 1
//! place election votes 3                   lesson, chapter, and its number or `end` or `task`
//! finished leader-dies
//! solved leader-dies
//! answer leader-dies power-loss 0 missed   the choice or `-`; `right`, `missed` or `reviewed`
//! route election on                        the step of the short route; `on`, `aside` or `done`
//! drilled sync
//! ```
//! The book's files have no simulator, so `static/book_progress.js` only keeps notes. They have a
//! key of their own, because release 0.5.0 shares the storage and drops unknown lines.
//! Release 0.6.0 appended them to the record, even where it had no first line yet. Reading applies
//! the notes of both places in order, and the next save turns them into the lines above.
//!
//! ```text
//! read election votes 3                    as in `place`
//! opened leader-dies power-loss 0 wrong    the option's index in the file; `right` or `wrong`
//! ```

use std::fmt;

use super::{AnswerResult, FirstAnswer, LastPlace, LessonPart, Progress, RoutePlace, RouteStep};
use crate::content::gallery::Card;
use crate::teaching::course::LinkTarget;
use crate::teaching::course::record::key;
use crate::teaching::practice::PracticeKind;

const HEAD: &str = "zablab-progress";
const RESULTS: [(AnswerResult, &str); 3] = [
    (AnswerResult::Right, "right"),
    (AnswerResult::Missed, "missed"),
    (AnswerResult::Reviewed, "reviewed"),
];

/// The keys under which 0.4.0 stored its courses. They must not follow a change of the titles.
const OLD_COURSES: [&str; 5] = [
    "unit.Start here",
    "unit.Using ZooKeeper",
    "unit.How ZAB works",
    "unit.Persistence, backup and recovery",
    "unit.Running an ensemble",
];

impl Progress {
    /// Returns `None` for the format of a later release, which must not be overwritten. A damaged
    /// line is left out, so that it does not cost the others.
    pub fn read(text: &str) -> Option<Self> {
        let mut progress = Self::default();
        for line in text.lines() {
            match line.split(' ').collect::<Vec<_>>()[..] {
                [HEAD, number] if number != "1" => return None,
                ["finished", lesson] => progress.finished.push(lesson.to_owned()),
                ["solved", lesson] => progress.solved.push(lesson.to_owned()),
                ["drilled", kind] => progress.drilled.extend(PracticeKind::from_name(kind)),
                ["route", id, state] => {
                    let step = RouteStep::all().find(|step| step.id() == id);
                    let is_set_aside = state == "aside";
                    progress.route = step.map(|step| RoutePlace { step, is_set_aside });
                }
                [kind @ ("place" | "read"), lesson, chapter, part] => {
                    let part = match part {
                        "end" => LessonPart::End,
                        "task" => LessonPart::Task,
                        number => LessonPart::Chapter(number.parse().unwrap_or(1)),
                    };
                    let place = LastPlace {
                        lesson: lesson.to_owned(),
                        chapter: chapter.to_owned(),
                        part,
                    };
                    match kind {
                        "read" => progress.read_up_to(place),
                        _ => progress.place = Some(place),
                    }
                }
                [
                    "opened",
                    lesson,
                    question,
                    choice,
                    mark @ ("right" | "wrong"),
                ] => {
                    if let Ok(choice) = choice.parse() {
                        progress.open_option(lesson, question, choice, mark == "right");
                    }
                }
                ["answer", lesson, question, choice, word] => {
                    let result = RESULTS.iter().find(|(_, name)| *name == word);
                    progress
                        .answers
                        .extend(result.map(|&(result, _)| FirstAnswer {
                            lesson: lesson.to_owned(),
                            question: question.to_owned(),
                            choice: choice.parse().ok(),
                            result,
                        }));
                }
                _ => {}
            }
        }
        Some(progress)
    }

    /// Whether the page has saved this text. Otherwise it has at most the notes of articles.
    pub(crate) fn has_head(text: &str) -> bool {
        text.starts_with(HEAD)
    }

    /// Takes over the finished lessons and the results of the built-in courses from 0.4.0.
    pub(crate) fn migrated(cards: &[Card], stored: impl Fn(&str) -> Option<String>) -> Self {
        let courses = OLD_COURSES
            .map(|name| stored(name).unwrap_or_default())
            .join(",");
        let mut progress = Self::default();
        for Card { id, .. } in cards {
            let prefix = key(&LinkTarget::BuiltIn(id.clone())) + ":";
            let signs = courses
                .split(',')
                .find_map(|entry| entry.strip_prefix(&prefix))
                .unwrap_or_default();
            if signs.ends_with('!') || stored(&format!("done.{id}")).is_some() {
                progress.finished.push(id.clone());
            }
            for (index, sign) in signs.chars().enumerate() {
                let result = match sign {
                    'r' => AnswerResult::Right,
                    'w' => AnswerResult::Missed,
                    _ => continue,
                };
                progress.answers.push(FirstAnswer {
                    lesson: id.clone(),
                    question: format!("#{index}"),
                    choice: None,
                    result,
                });
            }
        }
        progress
    }
}

impl fmt::Display for Progress {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        writeln!(out, "{HEAD} 1")?;
        if let Some(LastPlace {
            lesson,
            chapter,
            part,
        }) = &self.place
        {
            write!(out, "place {lesson} {chapter} ")?;
            match part {
                LessonPart::Chapter(number) => writeln!(out, "{number}")?,
                LessonPart::End => writeln!(out, "end")?,
                LessonPart::Task => writeln!(out, "task")?,
            }
        }
        for lesson in &self.finished {
            writeln!(out, "finished {lesson}")?;
        }
        for lesson in &self.solved {
            writeln!(out, "solved {lesson}")?;
        }
        for FirstAnswer {
            lesson,
            question,
            choice,
            result,
        } in &self.answers
        {
            let choice = choice.map_or("-".to_owned(), |choice| choice.to_string());
            let (_, result) = RESULTS[*result as usize];
            writeln!(out, "answer {lesson} {question} {choice} {result}")?;
        }
        if let Some(RoutePlace { step, is_set_aside }) = self.route {
            // Only the book's script needs `done`, because it does not know the steps.
            let state = match self.next_step() {
                _ if is_set_aside => "aside",
                Some(_) => "on",
                None => "done",
            };
            writeln!(out, "route {} {state}", step.id())?;
        }
        for kind in &self.drilled {
            writeln!(out, "drilled {}", kind.name())?;
        }
        Ok(())
    }
}

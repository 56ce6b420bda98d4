//! Caches the problems that checking a draft (the lesson being edited) has found, and removes the parts with errors so that the
//! rest can be previewed.

use super::lines::{LessonLines, LineRole};
use super::omissions::Omitted;
use crate::content::lesson::claim_span::first_claim;
use crate::content::lesson::{LessonFiles, LessonProblem};

/// The settings that the check reads, apart from those of tasks and maps.
const CHECKED_KEYS: [&str; 4] = ["checked-at", "picture", "practice", "show"];

/// The cached result of checking a draft's `expect` assertions. It stays valid as long as the author changes only prose.
#[derive(Clone, Debug)]
pub(super) struct CheckResult {
    pub(super) judged: Vec<String>,
    /// Each problem with the index of its line in `judged`. A line number would become stale as the author types.
    pub(super) problems: Vec<(usize, LessonProblem)>,
}

/// Returns the numbers of the lines that affect the check of the `expect` assertions, and the relevant part of each line. If
/// those parts are unchanged, the check need not be repeated.
pub(super) fn judged(lines: &LessonLines) -> (Vec<u32>, Vec<String>) {
    let essence = |line: u32| {
        let text = lines.text(line);
        Some(match lines.kind(line) {
            LineRole::Script | LineRole::Check => text.to_owned(),
            _ if lines.is_in_checked_block(line) => text.to_owned(),
            LineRole::Title | LineRole::Question => "#".to_owned(),
            LineRole::Chapter => format!("##{}", text.rsplit_once("{#").map_or("", |it| it.1)),
            LineRole::Setting => {
                let mut keys = CHECKED_KEYS.iter();
                keys.find_map(|key| lines.setting(line, key))
                    .map(|_| text.to_owned())?
            }
            LineRole::Answer => format!("{}{}", is_ticked(text), code_spans(text)),
            // An answer's `expect` assertions may continue on a second line.
            _ if first_claim(text).is_some() => code_spans(text),
            _ => return None,
        })
    };
    let found = lines.all().filter_map(|line| Some((line, essence(line)?)));
    found.unzip()
}

fn code_spans(text: &str) -> String {
    let spans: Vec<&str> = text.split('`').skip(1).step_by(2).collect();
    spans.join("`")
}

/// Whether this first line of an answer marks it as the right one.
pub(super) fn is_ticked(answer: &str) -> bool {
    let inside = answer.split_once('[');
    inside.is_some_and(|(_, rest)| rest.starts_with(['x', 'X']))
}

/// Removes the parts of a lesson that have errors, without changing the numbers of the remaining lines. Also returns the line at
/// which the lesson had to be cut off, if any.
pub(super) fn without_errors(
    files: &LessonFiles,
    problems: &[LessonProblem],
) -> (LessonFiles, Option<u32>) {
    let lines = LessonLines::of(&files.lesson);
    let mut left: Vec<&str> = files.lesson.split('\n').collect();
    let mut cut = None;
    let errors = problems
        .iter()
        .filter(|it| it.is_error && !it.in_translation);
    for line in errors.map(|it| it.line) {
        let emptied = match Omitted::for_error_in(lines.kind(line)) {
            Omitted::Check => line..line + 1,
            Omitted::Question => lines
                .question(line)
                .unwrap_or(line..lines.section(line).end),
            Omitted::Rest | Omitted::Translation => {
                left.truncate((line as usize).saturating_sub(1));
                cut = Some(line);
                break;
            }
        };
        // A script block (tagged `zab`) may be placed below a question. It is kept, because the run needs it.
        let stays = |it: u32| matches!(lines.kind(it), LineRole::Script | LineRole::Fence);
        for line in emptied.filter(|it| !stays(*it)) {
            left[line as usize - 1] = "";
        }
    }
    let left = LessonFiles {
        lesson: left.join("\n"),
        // The translation is dropped, because it would no longer have the same chapters and questions.
        translation: None,
    };
    (left, cut)
}

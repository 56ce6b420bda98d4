//! The script of a Markdown lesson, in which each line is stored with its line number in the Markdown file.

use super::problem::Problems;
pub(crate) use crate::base::script_head::verb_of;
use zablab_script::scenario::{Program, ScriptError, parse};
use zablab_store::base::Order;

/// The maximum number of syntax errors that are reported. The parser stops at its first error, so each further one costs another pass.
const ERRORS_MAX: usize = 20;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct LessonScript {
    pub(super) lines: Vec<(u32, String)>,
}

impl LessonScript {
    /// Adds the lines of a Markdown code block. `fence` is the line number of its opening fence.
    pub(super) fn add_block(&mut self, fence: u32, text: &str) {
        let lines = text.lines().map(str::to_owned);
        self.lines.extend((fence + 1..).zip(lines));
    }

    /// Whether the script has a command before its first `beat` line (where a chapter pauses).
    pub(super) fn has_commands(&self) -> bool {
        let lines = self.lines.iter().map(|(_, text)| text.trim_start());
        let mut lines = lines.take_while(|it| beat_of(it).is_none());
        lines.any(|it| !it.is_empty() && !it.starts_with('#'))
    }

    /// If the first command is an `ensemble` below the line `heading` of the file, moves it in
    /// front of the chapters' `beat` lines and returns its line. Without it, each later line that
    /// names one of its servers could be an error too.
    pub(super) fn lift_ensemble_below(&mut self, heading: u32) -> Option<u32> {
        let is_beat = |(_, text): &(u32, String)| beat_of(text).is_some();
        let first = self.lines.iter().position(|(_, text)| {
            verb_of(text).is_some_and(|it| !matches!(&*it, "beat" | "zablab"))
        })?;
        let (line, text) = &self.lines[first];
        let line = Some(*line).filter(|it| *it > heading)?;
        verb_of(text).filter(|it| it == "ensemble")?;
        self.lines[..=first].order_by_key(is_beat);
        Some(line)
    }

    pub(super) fn text(&self) -> String {
        let lines = self.lines.iter();
        lines.flat_map(|(_, text)| [text, "\n"]).collect()
    }

    pub(super) fn line_in_file(&self, line: u32) -> u32 {
        let found = self.lines.get((line as usize).saturating_sub(1));
        found.or(self.lines.last()).map_or(1, |(line, _)| *line)
    }

    /// Parses the script. Line numbers in the program and in an error refer to the Markdown file.
    pub(super) fn program(&self) -> Result<Program, ScriptError> {
        let mut program = parse(&self.text()).map_err(|mut error| {
            error.at.line = self.line_in_file(error.at.line);
            error
        })?;
        for line in &mut program.lines {
            line.at.line = self.line_in_file(line.at.line);
        }
        Ok(program)
    }

    /// Reports each line that cannot be parsed, and blanks it. Returns the program of the remaining lines, if they are valid.
    pub(super) fn parse_leniently(&mut self, problems: &mut Problems) -> Option<Program> {
        for _ in 0..ERRORS_MAX {
            let error = match parse(&self.text()) {
                Ok(program) => return Some(program),
                Err(error) => error,
            };
            problems.error(self.line_in_file(error.at.line), error.problem.text());
            let at = (error.at.line as usize).saturating_sub(1);
            let (_, text) = self.lines.get_mut(at)?;
            let is_limit = matches!(
                error.problem,
                zablab_script::scenario::Problem::Limit { .. }
            );
            if std::mem::take(text).is_empty() || is_limit {
                return None;
            }
        }
        None
    }
}

/// Returns `NAME` if the line is `beat NAME`, which marks where a chapter pauses.
pub(crate) fn beat_of(line: &str) -> Option<&str> {
    let mut words = line.split('#').next()?.split_whitespace();
    words.next().filter(|it| it.eq_ignore_ascii_case("beat"))?;
    words.next()
}

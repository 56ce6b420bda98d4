//! Reads and replays a run file, also while it is still being written.
//!
//! A replay that departs from the recorded run goes on as well as it can, so that a file still opens after the engine has been
//! corrected. [`RunReplay::difference`] then says so.

use std::sync::Arc;

use super::cell_notes::{CellVerdict, FAULT_LINE};
use super::format::{
    Directive, FORMAT, Fingerprint, RUN_BYTES_MAX, RUN_STEPS_MAX, RunFileEnding, add_to_sum,
};
use super::line_buffer::LineBuffer;
use crate::scenario::ast::Line;
use crate::scenario::parser::incremental::{LineParser, OpenBlock};
use crate::scenario::{Action, Images, Options, Problem, Program, Runner, ScriptError, Witness};
use zablab_sim::history::{Keep, Timeline};
use zablab_sim::protocol::Profile;
use zablab_sim::world::Command;
use zablab_sim::world::outside::OutsideAction;
use zablab_store::base::{Instant, Mix, Text};
use zablab_store::tree::TreeRules;

/// Why [`RunReplay::advance`] has returned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReplayProgress {
    /// The budget is used up.
    More,
    /// Every whole line so far is replayed.
    NeedsInput,
    Ended(RunFileEnding),
    Failed(ScriptError),
}

#[derive(Clone, Debug)]
pub struct RunReplay {
    options: Options,
    images: Images,
    input: LineBuffer,
    has_all_input: bool,
    line: u32,
    bytes: u64,
    sum: Mix,
    format: Option<u64>,
    block: OpenBlock,
    /// The number of lines before the one with which `block` begins.
    before_block: u32,
    parser: LineParser,
    runner: Option<Runner>,
    connect: Option<String>,
    verdict: Option<CellVerdict>,
    fault: Option<(u64, Instant)>,
    departure: Option<ScriptError>,
    edit: Option<ScriptError>,
    end: Option<ReplayProgress>,
}

impl RunReplay {
    pub fn new(keep: Keep) -> Self {
        Self {
            options: Options {
                keep,
                profile: None,
                // The runner asks for room before it knows whether the next event makes a step.
                steps_max: RUN_STEPS_MAX + 1,
            },
            images: Images::new(),
            input: LineBuffer::default(),
            has_all_input: false,
            line: 0,
            bytes: 0,
            sum: Mix::new(),
            format: None,
            block: OpenBlock::default(),
            before_block: 0,
            parser: LineParser::default(),
            runner: None,
            connect: None,
            verdict: None,
            fault: None,
            departure: None,
            edit: None,
            end: None,
        }
    }

    /// Supplies data directories for `load` lines. A replay that has failed for want of one can then go on.
    #[must_use]
    pub fn with_images(mut self, images: Images) -> Self {
        self.images.extend(images);
        self.end.take_if(|it| {
            matches!(
                it,
                ReplayProgress::Failed(ScriptError {
                    problem: Problem::NoImage(_),
                    ..
                })
            )
        });
        self
    }

    /// Gives the recorded commands to another release.
    #[must_use]
    pub const fn with_profile(mut self, profile: Option<Profile>) -> Self {
        self.options.profile = profile;
        self
    }

    /// Adds the next piece of the file, which may end anywhere.
    pub fn feed(&mut self, text: &str) {
        self.input.push(text);
    }

    pub const fn end_of_input(&mut self) {
        self.has_all_input = true;
    }

    /// Replays at most `budget` steps.
    pub fn advance(&mut self, budget: u64, witness: &mut impl Witness) -> ReplayProgress {
        let last = self
            .timeline()
            .map_or(0, Timeline::len)
            .saturating_add(budget);
        loop {
            if let Some(end) = &self.end {
                return end.clone();
            }
            let went = match self.play_line(last, witness) {
                Ok(false) => return ReplayProgress::More,
                Ok(true) => self.read_line(),
                Err(error) => Err(error),
            };
            match went {
                Ok(true) => {}
                Ok(false) => return ReplayProgress::NeedsInput,
                Err(error) => self.end = Some(ReplayProgress::Failed(error)),
            }
        }
    }

    /// `None` until the `ensemble` line is read.
    pub const fn runner(&self) -> Option<&Runner> {
        self.runner.as_ref()
    }

    pub fn timeline(&self) -> Option<&Timeline> {
        self.runner().map(Runner::timeline)
    }

    /// The caller may seek in the timeline, or keep it between two calls of `advance`, but must not add steps.
    pub fn timeline_mut(&mut self) -> Option<&mut Timeline> {
        self.runner.as_mut().map(Runner::timeline_mut)
    }

    pub fn into_timeline(self) -> Option<Timeline> {
        self.runner.map(Runner::into_timeline)
    }

    /// The number of lines read so far.
    pub const fn line(&self) -> u32 {
        self.line
    }

    /// The connect string of the recorded run.
    pub fn connect(&self) -> Option<&str> {
        self.connect.as_deref()
    }

    pub const fn verdict(&self) -> Option<&CellVerdict> {
        self.verdict.as_ref()
    }

    /// The number of steps and the time just after the fault of a map's cell has struck.
    pub const fn fault(&self) -> Option<(u64, Instant)> {
        self.fault
    }

    /// Why the replay so far is not the recorded run.
    pub fn difference(&self) -> Option<&ScriptError> {
        self.edit.as_ref().or(self.departure.as_ref())
    }

    /// Whether lines differ from those that were written.
    pub const fn is_edited(&self) -> bool {
        self.edit.is_some()
    }

    pub const fn is_under_other_release(&self) -> bool {
        self.options.profile.is_some()
    }

    /// Plays the present line until the run has `last` steps, and returns whether the line is done.
    fn play_line(&mut self, last: u64, witness: &mut impl Witness) -> Result<bool, ScriptError> {
        let Some(runner) = &mut self.runner else {
            return Ok(true);
        };
        while let Some((name, image)) = self.images.pop_first() {
            runner.add_image(name, image);
        }
        match runner.play_lines(last, witness) {
            Err(ScriptError {
                at,
                problem: problem @ (Problem::Refused(_) | Problem::Misplaced(_)),
            }) => {
                runner.set_line(None);
                self.depart(at.line, problem.text());
                Ok(true)
            }
            played => played.map(|()| runner.line().is_none()),
        }
    }

    /// Returns false if it needs more input.
    fn read_line(&mut self) -> Result<bool, ScriptError> {
        let Some(line) = self.input.next_line().map(str::to_owned) else {
            self.check_size(self.input.rest().len())?;
            match self.has_all_input {
                // An editor may drop the last line end. Any other line without one may be only half there.
                true if Directive::parse(self.input.rest()).is_some() => self.input.push("\n"),
                true => self.close(RunFileEnding::Cut)?,
                false => return Ok(false),
            }
            return Ok(true);
        };
        self.line += 1;
        self.bytes += line.len() as u64 + 1;
        self.check_size(0)?;
        // A file that was appended to another has its byte order mark in the middle.
        let line = line.trim_start_matches('\u{feff}');
        match (is_remark(line), self.block.bytes()) {
            (true, 0) => self.read_remark(line.trim()),
            (false, 0) if Directive::is_meant(line) || self.format.is_none() => {
                self.read_directive(line)?
            }
            _ => self.read_script(line)?,
        }
        Ok(true)
    }

    fn read_remark(&mut self, line: &str) {
        if line == FAULT_LINE {
            self.fault = self.timeline().map(|it| (it.len(), it.now()));
        } else if self.verdict.is_none()
            && let Some(verdict) = CellVerdict::parse(line)
        {
            self.verdict = Some(verdict);
            // It was added to a finished recording, which may have been full.
            self.bytes -= line.len() as u64;
        }
    }

    fn check_size(&self, unread: usize) -> Result<(), ScriptError> {
        if self.bytes + unread as u64 <= RUN_BYTES_MAX {
            return Ok(());
        }
        let (what, max) = (
            text!("bytes in a run file", "字节（运行文件的长度）"),
            RUN_BYTES_MAX,
        );
        Err(ScriptError::on_line(
            self.line.max(1),
            Problem::Limit { what, max },
        ))
    }

    fn read_directive(&mut self, line: &str) -> Result<(), ScriptError> {
        match (self.format.is_some(), Directive::parse(line)) {
            (false, Some(Directive::Format(number @ 1..=FORMAT))) => self.format = Some(number),
            (false, Some(Directive::Format(number))) if number > FORMAT => {
                return Err(self.error(text!(
                    "this run file has format {number}, and this ZabLab reads up to format {known}; use a newer ZabLab",
                    "此运行文件的格式为 {number}，而当前的 ZabLab 最高只能读取格式 {known}；请改用更新的版本"; number, known = FORMAT
                )));
            }
            (false, _) => {
                return Err(self.error(text!(
                    "a run file begins with zablab live and its format",
                    "运行文件的第一行应为 zablab live 及格式编号"
                )));
            }
            (true, Some(Directive::Connect(addresses))) => {
                self.connect = Some(addresses.to_owned())
            }
            (true, Some(Directive::Check(recorded))) => self.compare(recorded),
            (true, Some(Directive::End(recorded))) => {
                self.read_end(recorded, RunFileEnding::Complete)?
            }
            (true, Some(Directive::Limit(recorded))) => {
                self.read_end(recorded, RunFileEnding::Limit)?
            }
            (true, _) => {
                return Err(self.error(text!(
                    "this line is damaged; use the file as zablab live wrote it",
                    "这一行已损坏；请使用 zablab live 写出的原始文件"
                )));
            }
        }
        Ok(())
    }

    fn read_script(&mut self, line: &str) -> Result<(), ScriptError> {
        if !is_remark(line) {
            self.sum = add_to_sum(self.sum, line);
        }
        if self.block.bytes() == 0 {
            self.before_block = self.line - 1;
        }
        let Some(text) = self.block.add(line) else {
            return Ok(());
        };
        let mut lines = self.parser.parse(&text).map_err(|mut error| {
            error.at.line += self.before_block;
            error
        })?;
        let line = lines
            .pop()
            .filter(|it| lines.is_empty() && is_recorded(&it.action));
        let Some(Line { mut at, action }) = line else {
            return Err(self.error(text!(
                "a run file holds only commands and at lines; remove this line",
                "运行文件只能包含命令和 at 行；请删除这一行"
            )));
        };
        at.line += self.before_block;
        match (&mut self.runner, &action) {
            (Some(runner), _) if self.format == Some(1) => {
                let action = as_in_format_1(action, runner.world().config().tree_rules());
                runner.set_line(Some(Line { at, action }));
            }
            (Some(runner), _) => runner.set_line(Some(Line { at, action })),
            (None, Action::Ensemble(config)) => {
                self.options.profile.take_if(|it| *it == config.profile);
                // There is no whole program to replay, so the timeline searches for the causes of violations.
                let runner = Runner::new(Arc::new(Program::of([action])), self.options);
                let runner = self.runner.insert(runner.without_causes());
                runner.timeline_mut().set_finds_causes(true);
                runner.forget_transactions();
                if self.format == Some(1) {
                    runner.timeline_mut().let_newcomers_escape();
                }
            }
            (None, _) => return Err(self.no_ensemble()),
        }
        Ok(())
    }

    fn compare(&mut self, recorded: Fingerprint) {
        let Some(runner) = &self.runner else { return };
        let replayed = Fingerprint::of(runner.world(), self.sum);
        if replayed.sum != recorded.sum && self.edit.is_none() {
            self.edit = Some(self.error(text!(
                "the file was changed above this line, so this is not the recorded run",
                "文件在这一行之前被改动过，因此这不是当时记录的运行"
            )));
        } else if replayed != recorded {
            let [found, wanted] = [replayed, recorded].map(|it| format!("{:#018x}", it.digest));
            self.depart(
                self.line,
                text!(
                    "the digest is {found} after {steps} steps, not {wanted} after {recorded}",
                    "{steps} 步之后的摘要为 {found}，而记录的是 {recorded} 步之后的 {wanted}";
                    found, wanted, steps = replayed.steps, recorded = recorded.steps
                ),
            );
        }
    }

    fn depart(&mut self, line: u32, why: Text) {
        self.departure.get_or_insert_with(|| {
            ScriptError::on_line(line, Problem::Misplaced(text!(
                "the replay differs from the recorded run ({why}); use the version of ZabLab that wrote the file",
                "回放与记录的运行不一致（{why}）；请使用写出此文件的 ZabLab 版本"; why
            )))
        });
    }

    fn read_end(
        &mut self,
        recorded: Fingerprint,
        ending: RunFileEnding,
    ) -> Result<(), ScriptError> {
        if !self.input.rest().lines().all(is_remark) {
            return Err(self.error(text!(
                "the run ends with this line; remove what follows it",
                "运行到这一行就结束了；请删除后面的内容"
            )));
        }
        self.compare(recorded);
        self.close(ending)
    }

    fn close(&mut self, ending: RunFileEnding) -> Result<(), ScriptError> {
        let Some(runner) = &mut self.runner else {
            return Err(self.no_ensemble());
        };
        runner.close();
        self.input = LineBuffer::default();
        self.end = Some(ReplayProgress::Ended(ending));
        Ok(())
    }

    fn no_ensemble(&self) -> ScriptError {
        self.error(text!(
            "the ensemble line is missing; use the whole file as zablab live wrote it",
            "缺少 ensemble 行；请使用 zablab live 写出的完整文件"
        ))
    }

    fn error(&self, why: Text) -> ScriptError {
        ScriptError::on_line(self.line.max(1), Problem::Misplaced(why))
    }
}

/// In format 1, a create kept flags that contradict its op code under every profile.
fn as_in_format_1(line: Action, rules: TreeRules) -> Action {
    let uncorrected = TreeRules {
        refuse_poison: false,
        ..rules
    };
    if let Action::Perform(command) = &line
        && let Command::Outside { client, action } = &**command
        && let Some(request) = action.request(uncorrected)
        && action
            .request(rules)
            .is_some_and(|corrected| corrected != request)
    {
        let (client, action) = (client.clone(), OutsideAction::Request(request));
        return Action::Perform(Arc::new(Command::Outside { client, action }));
    }
    line
}

fn is_remark(line: &str) -> bool {
    matches!(line.trim_start().chars().next(), None | Some('#'))
}

const fn is_recorded(action: &Action) -> bool {
    matches!(
        action,
        Action::Ensemble(_)
            | Action::At { .. }
            | Action::Perform(_)
            | Action::Load { .. }
            | Action::Beat(_)
            | Action::Note(_)
    )
}

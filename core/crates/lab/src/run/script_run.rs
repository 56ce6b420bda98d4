//! Runs a script a few steps at a time, so that the page stays responsive. The result is a branch.

use std::sync::Arc;

use zablab_script::scenario::parser::parse_saved;
use zablab_script::scenario::{
    Images, Options, Position, Program, Progress, Runner, ScriptError, parse,
};
use zablab_sim::history::Keep;
use zablab_store::base::Text;
use zablab_view::moves::script_chapters;

use super::disk_names::with_aliases;
use super::layouts::ScriptLayout;
use super::{BranchIndex, BranchState};
use crate::base::notice::{Notice, NoticeKind};
use crate::base::work::{Work, WorkKind};

/// A script in progress. It runs in slices of a few steps each, so that the page stays responsive.
#[derive(Clone, Debug)]
pub(crate) struct ScriptRun {
    runner: Runner,
    index: BranchIndex,
    script: Arc<str>,
    /// A notice to show when the script has finished, unless one of its `expect` claims has failed.
    note: Option<Box<Notice>>,
    /// Whether a line that cannot be carried out just ends the run.
    pub(crate) ends_at_failure: bool,
}

/// The result of running a script for a limited number of steps.
#[allow(
    clippy::large_enum_variant,
    reason = "it is returned once a slice and never stored"
)]
pub(crate) enum Slice {
    /// There is more to do.
    More(ScriptRun),
    /// The script has finished. The notice reports a failed `expect` claim, or else is the one passed to `set_note`.
    Done(BranchState, Option<Notice>),
    /// A line cannot be carried out.
    Failed(ScriptError),
}

impl ScriptRun {
    /// Parses a script and prepares to run it. `images` are the disks that it may load.
    pub(crate) fn start(script: &str, images: Images) -> Result<Self, ScriptError> {
        Ok(Self::of(parse(script)?, script, images))
    }

    /// Like [`Self::start`], for a branch of a saved run.
    pub(crate) fn start_saved(script: &str, images: Images) -> Result<Self, ScriptError> {
        Ok(Self::of(parse_saved(script)?, script, images))
    }

    fn of(program: Program, script: &str, images: Images) -> Self {
        let program = Arc::new(program);
        let images = with_aliases(images, &program);
        let options = Options {
            keep: Keep::Everything,
            ..Options::default()
        };
        Self {
            runner: Runner::new(program, options).with_images(images),
            index: BranchIndex::default(),
            script: script.into(),
            note: None,
            ends_at_failure: false,
        }
    }

    /// Goes on for at most `steps` steps.
    pub(crate) fn advance(mut self, steps: u64) -> Slice {
        match self.runner.advance_with(steps, &mut self.index) {
            Progress::More => Slice::More(self),
            Progress::Failed(error) if !self.ends_at_failure => Slice::Failed(error),
            Progress::Failed(_) | Progress::Finished => {
                let notice = self.failed_claim().or(self.note.map(|note| *note));
                let timeline = self.runner.into_timeline();
                self.index.close(&timeline);
                let branch = BranchState {
                    script_layout: ScriptLayout::of(&self.script, &timeline),
                    source: Some(self.script),
                    script_chapters: script_chapters(&timeline, self.index.notes.episodes()).into(),
                    ..BranchState::main(timeline, self.index)
                };
                Slice::Done(branch, notice)
            }
        }
    }

    fn failed_claim(&self) -> Option<Notice> {
        let mut checks = self.runner.checks().iter();
        let (check, saw) = checks.find_map(|it| Some((it, it.saw.as_ref()?)))?;
        let text = text!(
            "this is not true: {claim} ({saw})", "这一条不成立：{claim}（{saw}）";
            claim = check.text, saw = saw.without_stop()
        );
        Some(script_notice(text, check.at))
    }

    pub(crate) fn work(&self, kind: WorkKind) -> Work {
        let lines = u32::try_from(self.script.lines().count()).unwrap_or(u32::MAX);
        Work {
            kind,
            line: self.runner.line().map_or(lines, |line| line.at.line),
            lines,
            steps: self.runner.timeline().len(),
            now_us: self.runner.timeline().now().0,
        }
    }

    /// Runs a script to its end in one call.
    pub(crate) fn to_end(script: &str) -> Result<(BranchState, Option<Notice>), ScriptError> {
        let mut run = Self::start(script, Images::new())?;
        loop {
            match run.advance(u64::MAX) {
                Slice::More(more) => run = more,
                Slice::Done(branch, notice) => return Ok((branch, notice)),
                Slice::Failed(error) => return Err(error),
            }
        }
    }

    pub(crate) const fn script(&self) -> &Arc<str> {
        &self.script
    }

    pub(crate) fn set_note(&mut self, note: Notice) {
        self.note = Some(Box::new(note));
    }
}

/// What is wrong with a script, and where.
pub(crate) fn script_notice(text: Text, at: Position) -> Notice {
    Notice {
        kind: NoticeKind::Script,
        text,
        place: Some((at.line, at.column)),
    }
}

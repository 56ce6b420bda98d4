//! Work that takes longer than one screen refresh: running a script, restoring a saved run, replaying or growing a branch.
//!
//! There is at most one job. While it runs, the current run can still be used, and a script that turns out to be invalid
//! changes nothing. The caller chooses how many steps each call may simulate.

use std::sync::Arc;

use zablab_script::scenario::{Images, Problem, ScriptError};
use zablab_store::base::Text;
use zablab_view::inspect::PastChange;

use crate::base::notice::{CurrentNotice, Notice, NoticeKind};
use crate::base::work::{Work, WorkKind};
use crate::content::gallery::Library;
use crate::content::lesson::Lesson;
use crate::experiment::Experiment;
use crate::features::disks::import::Imports;
use crate::features::what_if::WhatIfReplay;
use crate::playing::controls::steps::GrowthJob;
use crate::playing::controls::{places, questions};
use crate::playing::player::Player;
use crate::run::{BranchState, Origin, Run, RunState, ScriptRun, Slice, script_notice};
use crate::share::links;
use crate::share::saved_run::SavedRun;
use crate::share::senders_view::SendersView;
use crate::share::share_link::LinkDestination;

#[derive(Clone, Debug, Default)]
pub(crate) struct LabJobs {
    job: Option<LabJob>,
}

/// The player that a job acts on, and the lessons and imported disks that the job's script may need.
pub(crate) struct JobContext<'a> {
    pub(crate) player: &'a mut Player,
    pub(crate) library: &'a Library,
    pub(crate) imports: &'a Imports,
}

#[derive(Clone, Debug)]
enum LabJob {
    /// Runs a script that will replace the current run. `link` is the position to show afterwards, if the script came from a
    /// link.
    Load {
        script: Box<ScriptRun>,
        lesson: Option<Arc<Lesson>>,
        link: Option<LinkDestination>,
    },
    /// Restores a saved run by running the script of each of its branches in turn. The first field is the script that is
    /// running now.
    Restore(Box<ScriptRun>, Box<SavedRun>),
    WhatIf(Box<WhatIfReplay>),
    Grow(GrowthJob),
}

impl LabJobs {
    pub(crate) const fn is_busy(&self) -> bool {
        self.job.is_some()
    }

    pub(crate) fn cancel(&mut self) {
        self.job = None;
    }

    pub(crate) fn cancel_growth(&mut self) {
        self.job.take_if(|job| matches!(job, LabJob::Grow(_)));
    }

    /// Starts a background job for the rest of a forward jump, or of a search for the next place to stop, that was too long
    /// to simulate at once. Does nothing for `None`.
    pub(crate) fn grow(&mut self, growth: Option<GrowthJob>) {
        if let Some(growth) = growth {
            self.job = Some(LabJob::Grow(growth));
        }
    }

    pub(crate) fn what_if(&mut self, player: &mut Player, change: PastChange, seen: Option<u64>) {
        self.replay(WhatIfReplay::start(&player.run, change, seen), player);
    }

    pub(crate) fn replay(
        &mut self,
        replay: Result<WhatIfReplay, (NoticeKind, Text)>,
        player: &mut Player,
    ) {
        player.clock.pause();
        match replay {
            Ok(replay) => self.job = Some(LabJob::WhatIf(Box::new(replay))),
            Err((kind, why)) => player.status.say(kind, why),
        }
    }

    /// Starts running a script that will replace the current run. `images` are the disks that were imported with the script.
    pub(crate) fn load(
        &mut self,
        context: JobContext,
        script: &str,
        images: Images,
        lesson: Option<Arc<Lesson>>,
        link: Option<LinkDestination>,
    ) {
        let mut all = context.imports.images(&context.player.run);
        all.extend(images);
        match ScriptRun::start(script, all).map(Box::new) {
            Ok(script) => {
                self.job = Some(LabJob::Load {
                    script,
                    lesson,
                    link,
                })
            }
            Err(error) => context.player.status.set_notice(Some(error_notice(&error))),
        }
    }

    /// Shows a note once the script that is being loaded has finished. An error in the script takes precedence over the note.
    pub(crate) fn note_after_script(&mut self, status: &mut CurrentNotice, text: Text) {
        let note = Notice {
            kind: NoticeKind::Limit,
            text,
            place: None,
        };
        match &mut self.job {
            Some(LabJob::Load { script, .. } | LabJob::Restore(script, _)) => script.set_note(note),
            _ if status.notice().is_none() => status.set_notice(Some(note)),
            _ => {}
        }
    }

    /// Begins to run the branches of a saved run again. `None` is one that could not be read.
    pub(crate) fn restore(&mut self, context: JobContext, saved: Option<SavedRun>) {
        match saved {
            Some(saved) => self.restore_next(context, Box::new(saved)),
            None => context.player.status.say(NoticeKind::Refused, unreadable()),
        }
    }

    pub(crate) fn progress(&self, run: &Run) -> Option<Work> {
        let timeline = &run.branch().timeline;
        Some(match self.job.as_ref()? {
            LabJob::Load { script, .. } => script.work(WorkKind::Script),
            LabJob::Restore(script, _) => script.work(WorkKind::Restore),
            LabJob::WhatIf(replay) => replay.work(),
            LabJob::Grow(_) => Work {
                kind: WorkKind::Search,
                line: 0,
                lines: 0,
                steps: timeline.len(),
                now_us: timeline.now().0,
            },
        })
    }

    /// Does at most `steps` steps of the job. True if a newly loaded script has replaced the run.
    pub(crate) fn advance(&mut self, context: JobContext, steps: u64) -> bool {
        match self.job.take() {
            Some(LabJob::Load {
                script,
                lesson,
                link,
            }) => return self.advance_load(context, *script, lesson, link, steps),
            Some(LabJob::Restore(script, mut saved)) => match script.advance(steps) {
                Slice::More(script) => self.job = Some(LabJob::Restore(Box::new(script), saved)),
                Slice::Done(branch, _) => {
                    saved.add_branch(branch);
                    self.restore_next(context, saved);
                }
                Slice::Failed(error) => {
                    let why = match error.problem {
                        Problem::NoImage(_) => disks_are_gone(),
                        _ => unreadable(),
                    };
                    context.player.status.say(NoticeKind::Refused, why);
                }
            },
            Some(LabJob::WhatIf(mut replay)) => match replay.advance(steps) {
                true => self.job = Some(LabJob::WhatIf(replay)),
                false => replay.finish(context.player),
            },
            Some(LabJob::Grow(growth)) => self.grow(growth.advance(context.player, steps)),
            None => {}
        }
        false
    }

    fn advance_load(
        &mut self,
        context: JobContext,
        script: ScriptRun,
        lesson: Option<Arc<Lesson>>,
        link: Option<LinkDestination>,
        steps: u64,
    ) -> bool {
        let JobContext {
            player, library, ..
        } = context;
        // A link may carry a script other than the lesson's own. Errors in such a script cannot be mapped to lines of the
        // lesson's file.
        let file = lesson
            .clone()
            .filter(|it| it.script == *script.script() && !it.is_bundled());
        let located = |notice| with_line_in_file(notice, file.as_deref());
        match script.advance(steps) {
            Slice::More(script) => {
                let script = Box::new(script);
                self.job = Some(LabJob::Load {
                    script,
                    lesson,
                    link,
                });
            }
            Slice::Failed(error) => player
                .status
                .set_notice(Some(located(error_notice(&error)))),
            Slice::Done(mut branch, notice) => {
                // Without its comments the script still runs, so their mistake is only a notice.
                let source = branch.source.as_deref().filter(|_| lesson.is_none());
                let mistake = source.and_then(|it| Experiment::read(it).err());
                let notice = mistake.as_ref().map(error_notice).or(notice);
                let view = link
                    .as_ref()
                    .and(branch.source.as_deref())
                    .and_then(SendersView::read);
                branch.source.take_if(|_| view.is_some());
                let fork = view
                    .as_ref()
                    .and_then(|view| view.fork)
                    .filter(|step| *step <= branch.timeline.len());
                let left = lesson
                    .as_ref()
                    .and_then(|it| lesson_left_in(&branch, it, fork));
                match left.or_else(|| fork.map(|step| (branch.cut(step), step))) {
                    Some((main, from)) => {
                        let parent = Some(main.name.clone());
                        replace_run(player, library, main, lesson);
                        questions::skip_before(player, from);
                        let title = text!("your own run", "你自己的运行");
                        let own = BranchState {
                            title,
                            from,
                            parent,
                            source: None,
                            ..branch
                        };
                        player.adopt(own, u64::MAX, |_, _| Text::default());
                    }
                    None => replace_run(player, library, branch, lesson),
                }
                player.status.set_notice(notice.map(located));
                if let Some(arrival) = link {
                    links::arrive(player, arrival);
                    player.shared_edition = Some(player.run.edition());
                }
                if let Some(view) = view {
                    view.show(player);
                }
                return true;
            }
        }
        false
    }

    /// Starts replaying the next branch of a saved run, or shows the run once all its branches have been replayed.
    fn restore_next(&mut self, context: JobContext, saved: Box<SavedRun>) {
        let JobContext {
            player,
            library,
            imports,
        } = context;
        if let Some(next) = saved.left.front() {
            match ScriptRun::start_saved(&next.script, imports.images(&player.run)) {
                Ok(script) => self.job = Some(LabJob::Restore(Box::new(script), saved)),
                Err(_) => player.status.say(NoticeKind::Refused, unreadable()),
            }
            return;
        }
        let SavedRun {
            mut state,
            breakpoints,
            reader,
            ..
        } = *saved;
        state.origin = Origin::of(state.lesson.as_deref(), &state.branches[0]);
        let (at, len) = (state.at, state.branches[state.shown].timeline.len());
        player.breakpoints.replace(breakpoints);
        let before = player.run.lesson().cloned();
        player.run.restore(state);
        // The user's answers must be restored first. Otherwise the first question would count as unanswered, and all steps
        // after it would be hidden.
        player.read_lesson(before.as_ref(), library);
        player.reader.set_answers(reader.given);
        let lesson = player.run.lesson().cloned();
        player.show_replaced_run(lesson.as_ref(), at, library);
        player.reader.set_chapters_turned(reader.chapters_turned);
        // The saved position may lie beyond the end of the script. In that case, simulate the missing steps.
        self.grow((at > len).then(|| GrowthJob::to(at)));
    }
}

/// If a link carries a run in which a reader has left this lesson, returns the lesson's own branch and the step of the departure.
/// Whoever opens the link can then go back to the lesson too.
fn lesson_left_in(
    branch: &BranchState,
    lesson: &Lesson,
    fork: Option<u64>,
) -> Option<(BranchState, u64)> {
    let from = branch
        .noted_departure()
        .or(fork)
        .filter(|_| branch.source.as_deref() != Some(lesson.script()))?;
    let (main, _) = ScriptRun::to_end(lesson.script()).ok()?;
    (from <= main.timeline.len() && branch.agrees_with(&main, from)).then_some((main, from))
}

/// Replaces the current run with a loaded branch. A lesson is shown at its opening chapter, and any other script at its end.
fn replace_run(
    player: &mut Player,
    library: &Library,
    branch: BranchState,
    lesson: Option<Arc<Lesson>>,
) {
    let name = lesson.as_ref().map_or_else(
        || text!("another script", "另一个脚本"),
        |it| it.title.clone(),
    );
    let (before, end) = (player.run.lesson().cloned(), branch.timeline.len());
    let state = RunState {
        origin: Origin::of(lesson.as_deref(), &branch),
        lesson,
        branches: vec![Arc::new(branch)],
        shown: 0,
        at: end,
        bookmarks: Some(Vec::new()),
    };
    player.clock.pause();
    player.clock.set_unit(None);
    player.run.replace(name, state);
    player.show_replaced_run(before.as_ref(), end, library);
    places::go_to_opening(player);
}

fn error_notice(error: &ScriptError) -> Notice {
    script_notice(error.problem.text(), error.at)
}

/// Translates the line number in a script error to the line of the lesson's Markdown file, because a teacher never sees the
/// script that is generated from that file.
fn with_line_in_file(notice: Notice, lesson: Option<&Lesson>) -> Notice {
    let Some(((line, _), lesson)) = notice.place.zip(lesson) else {
        return notice;
    };
    let line = lesson.line_in_file(line);
    Notice {
        kind: NoticeKind::Refused,
        text: text!("Line {line} of the lesson: {what}", "课程第 {line} 行：{what}"; line, what = notice.text),
        place: None,
    }
}

fn disks_are_gone() -> Text {
    text!(
        "The last run used imported disks, and the browser did not keep them. \
         Import them again, or open the run file if you downloaded it.",
        "上次的运行用了导入的磁盘，但浏览器没有保留。请重新导入，或打开已下载的运行文件。"
    )
}

fn unreadable() -> Text {
    text!("Your last run cannot be read.", "无法读取你上次的运行。")
}

//! Replays a run file of `zablab live`, and says whether that gave the recorded run.

use std::path::Path;

use zablab_core::base::Instant;
use zablab_core::live::{ReplayProgress, RunFileEnding, RunReplay};
use zablab_core::say;
use zablab_core::scenario::{Problem, ScriptError, Show, Transcript};
use zablab_core::view::text::Filter;

use super::report::{RecordingReport, RunReport};
use crate::args::RunOptions;
use crate::boot;
use crate::output::{self, CliError, lang};

/// The number of steps between two pieces of the transcript.
const SLICE: u64 = 10_000;

/// Returns true if the replay is the recorded run and breaks no guarantee. Under another release, only the guarantees count.
pub fn run(path: &Path, text: String, options: &RunOptions) -> Result<(bool, RunReport), CliError> {
    let mut replay = RunReplay::new(options.keep()).with_profile(options.profile);
    replay.feed(&text);
    drop(text);
    replay.end_of_input();
    let (replay, ending) = play(replay, path, options)?;
    let (name, notice) = (path.display(), ending.notice().unwrap_or_default());
    let notice = notice.get(lang());
    let runner = replay.runner().expect("a run that has ended has begun");
    let mut report = super::report_of(runner, options, false)?;
    match ending {
        RunFileEnding::Cut => {
            return Err(CliError::Input(format!(
                "{name}:{}:1: {notice}",
                replay.line() + 1
            )));
        }
        RunFileEnding::Limit => eprintln!("{name}: {notice}"),
        RunFileEnding::Complete => {}
    }
    let verified = replay.difference().is_none();
    let may_differ = replay.is_under_other_release() && !replay.is_edited();
    match replay.difference() {
        Some(_) if may_differ => eprintln!(
            "{name}: {}",
            lang().pick(
                "this release gives another run than the recorded one; the clients could not react to it, and commands that had become impossible were skipped",
                "这个版本的运行过程与记录不同；客户端无法随之调整，已不能执行的命令被跳过"
            )
        ),
        Some(difference) => eprintln!("{}", output::script_error(path, difference)),
        None if options.has_transcript() => {
            let digest = format!("{:#018x}", runner.world().digest());
            let line = say!(lang(), "The digest is {digest}, as recorded.", "摘要是 {digest}，与记录一致。"; digest);
            output::print(&(line + "\n"))?;
        }
        None => {}
    }
    for property in runner.unforeseen() {
        let what = say!(lang(), "guarantee {title} is broken", "保证 {title} 被破坏"; title = property.title());
        eprintln!("{name}: {what}");
    }
    if !options.json {
        print_verdict(&replay)?;
    }
    report.recording = Some(RecordingReport::of(&replay, ending));
    Ok(((verified || may_differ) && runner.passed(), report))
}

/// It comes last, so that the green guarantees of the servers do not pass for the program's result.
fn print_verdict(replay: &RunReplay) -> Result<(), CliError> {
    let Some(verdict) = replay.verdict() else {
        return Ok(());
    };
    let sign = if verdict.holds { '✓' } else { '✗' };
    let line = say!(lang(), "Recorded verdict: {it}", "记录的结论：{it}"; it = verdict.sentence);
    let mut text = format!("\n{sign} {line}\n");
    if let Some((_, at)) = replay.fault() {
        // The lines above have whole milliseconds, so this can be searched for.
        let at = Instant(at.0 - at.0 % 1_000);
        text += &say!(lang(), "  The fault strikes at {at} s.", "  故障发生在 {at} 秒。"; at);
        text.push('\n');
    }
    output::print(&text)
}

fn play(
    mut replay: RunReplay,
    path: &Path,
    options: &RunOptions,
) -> Result<(RunReplay, RunFileEnding), CliError> {
    let show = options.show().unwrap_or(Show::new(Filter::notable()));
    let mut transcript = Transcript::new(show).in_lang(lang());
    loop {
        let progress = match options.has_transcript() {
            true => replay.advance(SLICE, &mut transcript),
            false => replay.advance(SLICE, &mut ()),
        };
        if let (ReplayProgress::Ended(_), Some(timeline)) = (&progress, replay.timeline())
            && options.has_transcript()
        {
            transcript.ending(timeline);
        }
        output::print(&transcript.take())?;
        match (progress, replay.runner()) {
            (ReplayProgress::More | ReplayProgress::NeedsInput, _) => {}
            (ReplayProgress::Ended(ending), _) => return Ok((replay, ending)),
            (
                ReplayProgress::Failed(ScriptError {
                    problem: Problem::NoImage(_),
                    ..
                }),
                Some(runner),
            ) => {
                let images = boot::images_of(path, runner.program())?;
                replay = replay.with_images(images);
            }
            (ReplayProgress::Failed(error), _) => return Err(output::bad_script(path, &error)),
        }
    }
}

//! `zablab run`: runs a script, or every script in a directory, and prints what happens and whether the expectations held.

mod report;
mod saved_run;
mod why;

use std::path::{Path, PathBuf};
use std::sync::Arc;

use serde::Serialize;
use zablab_core::live::is_run_file;
use zablab_core::scenario::runner::Options;
use zablab_core::scenario::transcript::tell_in;
use zablab_core::scenario::{Progress, Runner, decode_lossy};
use zablab_core::view::moves;
use zablab_core::{say, text};

use self::report::RunReport;
use crate::args::RunOptions;
use crate::boot;
use crate::lesson::bundled;
use crate::lesson::file::{LessonPaths, is_markdown};
use crate::output::{self, CliError, io_reason, lang};

#[derive(Serialize)]
struct Reports {
    runs: Vec<RunReport>,
}

/// Runs the script or the folder of scripts in `options`. If the folder contains a `run.zab`, only that script is run.
/// Returns true if all expectations held and no guarantee was broken unexpectedly.
pub fn run(options: &RunOptions) -> Result<bool, CliError> {
    if !options.path.is_dir() {
        let (held, report) = run_file(&options.path, options)?;
        if options.json {
            output::print_json(&report)?;
        }
        return Ok(held);
    }
    let own = options.path.join("run.zab");
    if own.is_file() {
        let (held, report) = run_file(&own, options)?;
        if options.json {
            output::print_json(&report)?;
        }
        return Ok(held);
    }
    run_all(&options.path, options)
}

/// Runs every script below a directory, in the order of their paths.
fn run_all(dir: &Path, options: &RunOptions) -> Result<bool, CliError> {
    let mut scripts = Vec::new();
    collect(dir, &mut scripts).map_err(|e| CliError::at(dir, &io_reason(&e)))?;
    scripts.sort();
    if scripts.is_empty() {
        return Err(CliError::at(
            dir,
            &text!("no .zab file here", "这里没有 .zab 文件"),
        ));
    }
    let mut all_held = true;
    let mut runs = Vec::new();
    let mut unread = 0;
    for path in scripts {
        if !options.json {
            output::print(&format!("== {}\n", path.display()))?;
        }
        match run_file(&path, options) {
            Ok((held, mut report)) => {
                all_held &= held;
                report.file = Some(path.display().to_string());
                runs.push(report);
            }
            Err(CliError::Input(why)) => {
                eprintln!("{why}");
                unread += 1;
            }
            Err(other) => return Err(other),
        }
    }
    if options.json {
        output::print_json(&Reports { runs })?;
    }
    match unread {
        0 => Ok(all_held),
        1 => Err(CliError::Input(
            lang()
                .pick("one script could not be run", "有 1 个脚本无法运行")
                .to_owned(),
        )),
        n => Err(CliError::Input(
            say!(lang(), "{n} scripts could not be run", "有 {n} 个脚本无法运行"; n),
        )),
    }
}

fn collect(dir: &Path, found: &mut Vec<PathBuf>) -> std::io::Result<()> {
    for entry in std::fs::read_dir(dir)? {
        let path = entry?.path();
        if path.is_dir() {
            collect(&path, found)?;
        } else if path
            .extension()
            .is_some_and(|e| e == "zab" || e == "zabrun")
        {
            found.push(path);
        }
    }
    Ok(())
}

fn run_file(path: &Path, options: &RunOptions) -> Result<(bool, RunReport), CliError> {
    let paths = is_markdown(path).then(|| LessonPaths::of(path));
    let path = paths.as_ref().map_or(path, LessonPaths::lesson);
    let is_lesson = paths.is_some() || bundled::find(path)?.is_some();
    let script = if is_lesson {
        output::read_script(path)?
    } else {
        // The file is read only once, because it may be a pipe.
        let bytes = output::script_bytes(path)?;
        if is_run_file(&bytes) {
            return saved_run::run(path, decode_lossy(&bytes).into_owned(), options);
        }
        output::parse_script(path, &bytes)?
    };
    let run_options = Options {
        keep: options.keep(),
        profile: options.profile,
        ..Options::default()
    };
    let show = options.show().unwrap_or(script.show);
    let tell = |text: &str| match options.has_transcript() {
        true => output::print(text),
        false => Ok(()),
    };
    let images = boot::images_of(path, &script.program)?;
    let runner = Runner::new(Arc::new(script.program), run_options).with_images(images);
    let (runner, progress) = tell_in(lang(), runner, show, tell)?;
    if let Progress::Failed(error) = progress {
        return Err(output::bad_script(path, &error));
    }
    let report = report_of(&runner, options, is_lesson)?;
    blame(path, &runner);
    Ok((runner.passed(), report))
}

/// The report of a finished run. If the moves are wanted, it has them with `--json`, and they are printed otherwise.
fn report_of(
    runner: &Runner,
    options: &RunOptions,
    is_lesson: bool,
) -> Result<RunReport, CliError> {
    let mut report = RunReport::of(runner);
    let timeline = runner.timeline();
    if options.why {
        report.why = why::answer(timeline, options)?;
    } else if options.moves && options.json {
        report.add_moves(&moves::of(timeline));
    } else if options.moves {
        output::print(&match is_lesson {
            true => moves::transcript(timeline, lang()),
            false => moves::outlined_transcript(timeline, lang()),
        })?;
    }
    Ok(report)
}

/// Prints the failed expectations and the unexpectedly broken invariants to standard error.
fn blame(path: &Path, runner: &Runner) {
    let path = path.display();
    for check in runner.checks() {
        if let Some(saw) = &check.saw {
            let what = say!(lang(), "{claim} failed: {saw}", "{claim} 不成立：{saw}"; claim = check.text, saw);
            eprintln!("{path}:{}:{}: {what}", check.at.line, check.at.column);
        }
    }
    for property in runner.unforeseen() {
        let what = say!(
            lang(),
            "guarantee {title} is broken, and no line expects it (expect property {title} false)",
            "保证 {title} 被破坏；如果这是预期的结果，请加一行 expect property {title} false";
            title = property.title()
        );
        eprintln!("{path}: {what}");
    }
}

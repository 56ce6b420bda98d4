//! Runs the named steps of a test run, measures their times, and prints a summary.
//!
//! A step passes, fails, or is skipped because a tool is [`Missing`]. A skipped step is reported prominently, both when it
//! happens and in the summary. In CI it counts as a failure.

use std::io::{self, BufRead, BufReader};
use std::process::{Command, ExitStatus};
use std::sync::Mutex;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use xshell::{Cmd, Shell};

use super::libtest::Totals;
use crate::packages::Missing;
use crate::shell;

/// How many lines of a failed command's output the summary repeats, because CI may keep only the end of a log.
const LAST_LINES: usize = 30;
const UNPOISONED: &str = "nothing panics while it holds the lock";

/// All steps of one run. Several threads may run steps at once.
#[derive(Debug)]
pub(super) struct Steps {
    strict: bool,
    start: Instant,
    done: Mutex<Vec<Done>>,
}

#[derive(Debug)]
struct Done {
    name: String,
    /// When the step began, measured from the start of the test run.
    began: Duration,
    took: Duration,
    outcome: Outcome,
}

#[derive(Debug)]
enum Outcome {
    Passed,
    Failed(anyhow::Error),
    Skipped(anyhow::Error),
}

impl Steps {
    /// If `strict` is true, a step that lacks a tool fails instead of being skipped.
    pub(super) fn new(strict: bool) -> Self {
        Self {
            strict,
            start: Instant::now(),
            done: Mutex::default(),
        }
    }

    /// Runs one step in a shell of its own, and returns its result if it passed.
    pub(super) fn step<T>(&self, name: &str, work: impl FnOnce(&Shell) -> Result<T>) -> Option<T> {
        println!("\n== {name} ==");
        let began = self.start.elapsed();
        let (made, outcome) = match shell::in_root().and_then(|sh| work(&sh)) {
            Ok(made) => (Some(made), Outcome::Passed),
            Err(error) if error.is::<Missing>() && !self.strict => (None, Outcome::Skipped(error)),
            Err(error) => (None, Outcome::Failed(error)),
        };
        let done = Done {
            name: name.to_owned(),
            began,
            took: self.start.elapsed() - began,
            outcome,
        };
        done.print();
        self.done.lock().expect(UNPOISONED).push(done);
        made
    }

    /// Prints the result of each step, and a line of totals. Returns an error if a step failed.
    pub(super) fn summary(self, totals: &Totals, left_out: &str) -> Result<()> {
        println!("\n== summary ==\n{:>17}{:>10}", "began", "took");
        let mut done = self.done.into_inner().expect(UNPOISONED);
        done.sort_by_key(|step| step.began);
        let (mut failed, mut skipped) = (Vec::new(), 0);
        for step in &done {
            step.print();
            match step.outcome {
                Outcome::Passed => {}
                Outcome::Failed(_) => failed.push(step.name.as_str()),
                Outcome::Skipped(_) => skipped += 1,
            }
        }
        if skipped > 0 {
            println!(
                "\nATTENTION: {skipped} of the steps above did not run. What is missing is named there."
            );
        }
        let took = self.start.elapsed().as_secs();
        println!(
            "\n{totals} in {} min {} s. {left_out}",
            took / 60,
            took % 60
        );
        ensure!(failed.is_empty(), "failed: {}", failed.join(", "));
        Ok(())
    }
}

impl Done {
    fn print(&self) {
        let (word, why) = match &self.outcome {
            Outcome::Passed => ("passed", String::new()),
            Outcome::Failed(error) => ("FAILED", format!("{error:#}")),
            Outcome::Skipped(error) => ("SKIPPED", format!("{error:#}")),
        };
        let (began, took) = (self.began.as_secs(), self.took.as_secs_f64());
        println!("{word:<8}{began:>7} s{took:>8.1} s  {}", self.name);
        why.lines().for_each(|line| println!("          {line}"));
    }
}

/// What a command printed on both its streams, and how it ended.
pub(super) struct Log {
    command: String,
    status: ExitStatus,
    pub(super) lines: Vec<String>,
}

impl Log {
    /// Runs a command, and prints its lines as they come.
    pub(super) fn of(cmd: Cmd) -> Result<Self> {
        let command = cmd.to_string();
        println!("$ {command}");
        let (reader, writer) = io::pipe()?;
        let mut child = Command::from(cmd)
            .stdout(writer.try_clone()?)
            .stderr(writer)
            .spawn()
            .with_context(|| format!("cannot run `{command}`"))?;
        let mut lines = Vec::new();
        for line in BufReader::new(reader).split(b'\n') {
            let line = String::from_utf8_lossy(&line?).trim_end().to_owned();
            println!("{line}");
            lines.push(line);
        }
        Ok(Self {
            command,
            status: child.wait()?,
            lines,
        })
    }

    /// If the command failed, the error has its last lines.
    pub(super) fn check(&self) -> Result<()> {
        let Self {
            command,
            status,
            lines,
        } = self;
        let last = lines[lines.len().saturating_sub(LAST_LINES)..].join("\n");
        ensure!(status.success(), "`{command}` failed ({status})\n{last}");
        Ok(())
    }
}

pub(super) fn run_logged(cmd: Cmd) -> Result<()> {
    Log::of(cmd)?.check()
}

#[cfg(test)]
mod tests {
    use anyhow::anyhow;
    use xshell::cmd;

    use super::*;

    fn run(strict: bool, result: Result<()>) -> Result<(), String> {
        let steps = Steps::new(strict);
        steps.step("a step", |_| result);
        steps
            .summary(&Totals::default(), "")
            .map_err(|error| error.to_string())
    }

    #[test]
    fn what_is_missing_fails_only_on_a_build_server() {
        let missing = || Err(Missing("a browser".into()).into());
        assert_eq!(run(false, missing()), Ok(()));
        assert_eq!(run(true, missing()), Err("failed: a step".into()));
    }

    #[test]
    fn a_failed_step_fails_the_run() {
        let failed = Err(anyhow!("one is not two"));
        assert_eq!(run(false, failed), Err("failed: a step".into()));
        assert_eq!(run(true, Ok(())), Ok(()));
    }

    #[test]
    fn both_streams_of_a_command_are_read_and_its_failure_is_told() -> Result<()> {
        let sh = Shell::new()?;
        assert!(Log::of(cmd!(sh, "cargo --version"))?.lines[0].starts_with("cargo 1."));
        let why = run_logged(cmd!(sh, "cargo --no-such-option")).map_err(|it| it.to_string());
        assert!(why.is_err_and(|why| why.contains("failed") && why.contains("Usage")));
        Ok(())
    }
}

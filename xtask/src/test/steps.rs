//! Runs the named steps of a test run, measures their times, and prints a summary.
//!
//! A step passes, fails, or is skipped because a tool is missing. A skipped step is reported prominently, both when it
//! happens and in the summary. In CI it counts as a failure.

use std::sync::Mutex;
use std::time::{Duration, Instant};

use super::programs::Timed;
use crate::shell;

/// How many of the slowest tests the summary names.
const SLOWEST: usize = 20;

/// Why a step did not pass.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Stop {
    /// The step ran and failed.
    Failed(String),
    /// The step could not run. The text says what to install and how.
    Missing(String),
}

impl From<String> for Stop {
    fn from(why: String) -> Self {
        Self::Failed(why)
    }
}

/// All steps of one run. Several threads may run steps at once.
#[derive(Debug)]
pub(super) struct Steps {
    strict: bool,
    start: Instant,
    done: Mutex<Vec<Done>>,
    tests: Mutex<Vec<Timed>>,
}

#[derive(Debug)]
struct Done {
    name: String,
    /// When the step began, measured from the start of the test run.
    began: Duration,
    took: Duration,
    stop: Option<Stop>,
}

const UNPOISONED: &str = "nothing panics while it holds the lock";

impl Steps {
    /// If `strict` is true, a step that lacks a tool fails instead of being skipped.
    pub(super) fn new(strict: bool) -> Self {
        Self {
            strict,
            start: Instant::now(),
            done: Mutex::default(),
            tests: Mutex::default(),
        }
    }

    /// Runs one step, and returns its result if it passed.
    pub(super) fn step<T>(&self, name: &str, work: impl FnOnce() -> Result<T, Stop>) -> Option<T> {
        shell::say(&format!("\n== {name} =="));
        let began = self.start.elapsed();
        let result = work();
        let took = self.start.elapsed() - began;
        let (made, stop) = match result {
            Ok(made) => (Some(made), None),
            Err(Stop::Missing(what)) if self.strict => (None, Some(Stop::Failed(what))),
            Err(stop) => (None, Some(stop)),
        };
        shell::say(&match &stop {
            None => format!("-- {name}: passed in {:.1} s", took.as_secs_f64()),
            Some(Stop::Failed(why)) => format!("-- {name}: FAILED: {why}"),
            Some(Stop::Missing(what)) => format!("-- {name}: SKIPPED: {what}"),
        });
        let name = name.to_owned();
        let done = Done {
            name,
            began,
            took,
            stop,
        };
        self.done.lock().expect(UNPOISONED).push(done);
        made
    }

    /// Like `step`, for a step that runs in parallel with others. Its output is buffered and printed when it ends.
    pub(super) fn step_aside<T>(
        &self,
        name: &str,
        work: impl FnOnce() -> Result<T, Stop>,
    ) -> Option<T> {
        println!("-- {name}: begins in the background");
        shell::held_back(|| self.step(name, work))
    }

    /// Notes tests that ran, for the list of the slowest.
    pub(super) fn note(&self, tests: Vec<Timed>) {
        self.tests.lock().expect(UNPOISONED).extend(tests);
    }

    /// Prints the slowest tests and the result of each step. Returns an error if a step failed.
    pub(super) fn summary(self) -> Result<(), String> {
        let mut tests = self.tests.into_inner().expect(UNPOISONED);
        tests.sort_by(|a, b| b.seconds.total_cmp(&a.seconds));
        if !tests.is_empty() {
            println!("\n== slowest of {} tests ==", tests.len());
        }
        for Timed { name, seconds } in tests.iter().take(SLOWEST) {
            println!("{seconds:>7.1} s  {name}");
        }
        println!("\n== summary ==\n{:>17}{:>10}", "began", "took");
        let mut done = self.done.into_inner().expect(UNPOISONED);
        done.sort_by_key(|step| step.began);
        let mut failed = Vec::new();
        let mut skipped = 0;
        for Done {
            name,
            began,
            took,
            stop,
        } in &done
        {
            let word = match stop {
                None => "passed",
                Some(Stop::Failed(_)) => {
                    failed.push(name.as_str());
                    "FAILED"
                }
                Some(Stop::Missing(_)) => {
                    skipped += 1;
                    "SKIPPED"
                }
            };
            let (began, took) = (began.as_secs(), took.as_secs_f64());
            println!("{word:<8}{began:>7} s{took:>8.1} s  {name}");
            if let Some(Stop::Failed(text) | Stop::Missing(text)) = stop {
                println!("          {}", text.replace('\n', "\n          "));
            }
        }
        let total = self.start.elapsed().as_secs();
        println!("total: {} min {} s", total / 60, total % 60);
        if skipped > 0 {
            println!(
                "\nATTENTION: {skipped} of the steps above did not run. What is missing is named there."
            );
        }
        if failed.is_empty() {
            Ok(())
        } else {
            Err(format!("failed: {}", failed.join(", ")))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(strict: bool, stop: Option<Stop>) -> Result<(), String> {
        let steps = Steps::new(strict);
        steps.step("a step", || stop.map_or(Ok(()), Err));
        steps.summary()
    }

    #[test]
    fn what_is_missing_fails_only_on_a_build_server() {
        let missing = || Some(Stop::Missing("a browser".into()));
        assert_eq!(run(false, missing()), Ok(()));
        assert_eq!(run(true, missing()), Err("failed: a step".into()));
    }

    #[test]
    fn a_failed_step_fails_the_run() {
        let failed = Some(Stop::Failed("one is not two".into()));
        assert_eq!(run(false, failed), Err("failed: a step".into()));
        assert_eq!(run(true, None), Ok(()));
    }
}

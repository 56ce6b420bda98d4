//! Runs `cargo test`, and reads from its output how many tests passed and why others failed.

use std::fmt;
use std::sync::atomic::{AtomicUsize, Ordering};

use anyhow::{Result, ensure};
use xshell::Cmd;

use super::steps::Log;

/// How many lines of a failed test's output the summary repeats.
const LINES_PER_FAILURE: usize = 20;

/// The tests of all steps so far.
#[derive(Debug, Default)]
pub(super) struct Totals {
    passed: AtomicUsize,
    failed: AtomicUsize,
}

impl Totals {
    /// Fails if no test ran, so that a mistyped filter does not look like a pass.
    pub(super) fn run(&self, test: Cmd) -> Result<()> {
        ensure!(self.count(test)? > 0, "no test has such a name");
        Ok(())
    }

    /// Fails unless each of the tests ran, so that a renamed one is not silently left out.
    pub(super) fn run_exactly(&self, test: Cmd, names: &[&str]) -> Result<()> {
        let passed = self.count(test.args(["--include-ignored", "--exact"]).args(names))?;
        ensure!(
            passed == names.len(),
            "only {passed} of these exist: {names:#?}"
        );
        Ok(())
    }

    fn count(&self, test: Cmd) -> Result<usize> {
        let log = Log::of(test)?;
        let passed = sum(&log.lines, " passed");
        self.passed.fetch_add(passed, Ordering::Relaxed);
        self.failed
            .fetch_add(sum(&log.lines, " failed"), Ordering::Relaxed);
        // Later test programs push a failure out of the log's last lines.
        let failures = failures(&log.lines);
        ensure!(failures.is_empty(), "{}", failures.join("\n"));
        log.check().map(|()| passed)
    }
}

impl fmt::Display for Totals {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [passed, failed] = [&self.passed, &self.failed].map(|n| n.load(Ordering::Relaxed));
        write!(f, "{passed} tests passed and {failed} failed")
    }
}

/// Adds up one number of the lines like `test result: ok. 12 passed; 0 failed; 3 ignored`.
fn sum(lines: &[String], outcome: &str) -> usize {
    let number = |line: &String| -> Option<usize> {
        let (before, _) = line.strip_prefix("test result:")?.split_once(outcome)?;
        before.rsplit(' ').next()?.parse().ok()
    };
    lines.iter().filter_map(number).sum()
}

/// The heading of each failed test with the end of its output, but without a backtrace.
fn failures(lines: &[String]) -> Vec<String> {
    let is_heading = |line: &str| line.starts_with("---- ") && line.ends_with(" ----");
    let is_end = |line: &String| line == "failures:" || line == "stack backtrace:";
    let mut found = Vec::new();
    for section in lines.chunk_by(|_, next| !is_heading(next) && !is_end(next)) {
        if let [heading, output @ ..] = section
            && is_heading(heading)
        {
            found.push(heading.clone());
            found.extend_from_slice(&output[output.len().saturating_sub(LINES_PER_FAILURE)..]);
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn totals_and_failures_are_read_from_all_programs() {
        let log = "failures:
---- a stdout ----
1 passed, but 2 should
stack backtrace:
   0: a
---- golden::b ----
the text differs
failures:
    a
test result: FAILED. 10 passed; 2 failed; 1 ignored
test result: ok. 5 passed; 0 failed; 0 ignored";
        let lines: Vec<String> = log.lines().map(str::to_owned).collect();
        assert_eq!((sum(&lines, " passed"), sum(&lines, " failed")), (15, 2));
        assert_eq!(failures(&lines), [&lines[1..3], &lines[5..7]].concat());
    }
}

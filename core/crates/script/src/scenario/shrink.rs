//! Shrinks a failing script.
//!
//! Delta debugging over lines: leave out as many as possible, in large pieces first, as long as the
//! script still shows the same failure. Removing a line may make later ones invalid, such as the restart of a server
//! that never crashed. Those are removed too. The caller defines what counts as the same failure.
//!
//! In the literature: Zeller and Hildebrandt, *ddmin*.

use std::sync::Arc;

use super::ast::{Action, Line, Program};
use super::error::Problem;
use super::parser;
use super::print;
use super::runner::{Options, Progress, Runner};

/// The maximum number of scripts to try. Each may take a second.
pub const TRIES_MAX: u32 = 2_000;

/// The smallest program found whose finished run satisfies `fails`. If the original does not fail, it is returned
/// unchanged.
pub fn shrink(program: &Program, fails: &dyn Fn(&Runner) -> bool) -> Program {
    let mut search = Shrinker { fails, tries: 0 };
    let Some(mut best) = search.attempt(program.lines.clone()) else {
        return program.clone();
    };
    let mut pieces = 2;
    while best.len() > 1 && search.tries < TRIES_MAX {
        match search.without_one_piece(&best, pieces) {
            Some(smaller) => {
                best = smaller;
                pieces = 2.max(pieces - 1);
            }
            None if pieces >= best.len() => break,
            None => pieces = (pieces * 2).min(best.len()),
        }
    }
    Program::of(best.into_iter().map(|l| l.action))
}

struct Shrinker<'a> {
    fails: &'a dyn Fn(&Runner) -> bool,
    tries: u32,
}

impl Shrinker<'_> {
    /// Splits the lines into `pieces` parts, and tries to leave out each part, starting with the last. Returns the first
    /// remainder that still fails.
    fn without_one_piece(&mut self, lines: &[Line], pieces: usize) -> Option<Vec<Line>> {
        let size = lines.len().div_ceil(pieces);
        for start in (0..lines.len()).step_by(size).rev() {
            if self.tries >= TRIES_MAX {
                return None;
            }
            let end = (start + size).min(lines.len());
            let rest = lines[..start].iter().chain(&lines[end..]);
            let rest: Vec<Line> = rest.cloned().collect();
            if let Some(failing) = self.attempt(rest) {
                return Some(failing);
            }
        }
        None
    }

    /// Runs the lines, dropping those that have become invalid. Returns the rest if they still fail.
    fn attempt(&mut self, lines: Vec<Line>) -> Option<Vec<Line>> {
        let mut lines = sensible(lines)?;
        loop {
            self.tries += 1;
            let program = Program::of(lines.iter().map(|l| l.action.clone()));
            let mut runner = Runner::new(Arc::new(program), Options::default()).without_causes();
            match runner.finish_with(&mut ()) {
                Progress::Failed(error) => {
                    let refused =
                        matches!(error.problem, Problem::Refused(_) | Problem::Misplaced(_));
                    let place = runner.program().lines.iter().position(|l| l.at == error.at);
                    let place = place.filter(|_| refused && self.tries < TRIES_MAX)?;
                    lines.remove(place);
                }
                _ => return (self.fails)(&runner).then_some(lines),
            }
        }
    }
}

/// Drops the lines that no longer parse, such as those of a client whose declaration was removed.
///
/// Returns `None` if a line adds a machine that the configuration lacks, which happens when the `ensemble` line was removed.
/// The parser would then add the machine to the configuration, so the printed script would have an `ensemble` line again.
fn sensible(mut lines: Vec<Line>) -> Option<Vec<Line>> {
    loop {
        let program = Program::of(lines.iter().map(|l| l.action.clone()));
        let error = match parser::parse(&print::program(&program)) {
            Ok(parsed) => {
                let has_all = parsed.config().last_machine() == program.config().last_machine();
                return has_all.then_some(lines);
            }
            Err(error) => error,
        };
        let place = place_of(&program, error.at.line)?;
        lines.remove(place);
    }
}

/// The index of the action at a line of the printed script. A multi takes several lines.
fn place_of(program: &Program, line: u32) -> Option<usize> {
    let mut first = 2;
    for (i, action) in program.actions().enumerate() {
        let height = height(action);
        if (first..first + height).contains(&line) {
            return Some(i);
        }
        first += height;
    }
    None
}

fn height(action: &Action) -> u32 {
    print::action(action).lines().count() as u32
}

#[cfg(test)]
mod tests {
    use zablab_store::base::ServerId;

    use super::*;

    /// Shrinks a script to the lines that leave this server down.
    fn keeping_down(server: u8, script: &str) -> String {
        let is_down = |runner: &Runner| {
            let mut hosts = runner.world().hosts().iter();
            hosts.any(|it| it.id == ServerId(server) && !it.is_spare && !it.is_up())
        };
        print::program(&shrink(
            &parser::parse(script).expect("the script parses"),
            &is_down,
        ))
    }

    #[test]
    fn only_the_lines_that_matter_remain() {
        let script =
            "zablab 1\nclient a\nrun 1s\ncrash 1 power\ncrash 2 power\nrestart 1\na create /x\n";
        assert_eq!(keeping_down(2, script), "zablab 1\ncrash 2 power\n");
    }

    #[test]
    fn an_added_machine_stays_declared() {
        let script =
            "zablab 1\nensemble servers=3 spare=1 seed=7\nrun 1s\nadd 4\nexpect equal 1,4\n";
        let expected = "zablab 1\nensemble servers=3 spare=1 seed=7\nadd 4\n";
        assert_eq!(keeping_down(4, script), expected);
    }
}

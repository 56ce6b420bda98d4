//! Checks the run of a random scenario.
//!
//! - Class A (only faults that ZooKeeper must survive): every safety property holds, the script's final expectations are
//!   met, and liveness holds.
//! - Class B (any fault): the run ends without a panic, every violation names the steps that prove it, and every safety
//!   violation also names the assumption that was broken.
//!
//! In both classes, the caller can also ask for a second run of the script, which must be the same as the first.
//!
//! For an even seed, a second scenario is also run and checked, in which the ensemble's membership changes.

use std::panic::{self, UnwindSafe};
use std::sync::Arc;

use super::ast::Program;
use super::error::ScriptError;
use super::generate::{self, Class};
use super::parser;
use super::print;
use super::runner::{Options, Progress, Runner};
use zablab_sim::check::{Property, Verdict, Violation};
use zablab_sim::world::World;
use zablab_view::text::violation;

/// A seed whose run failed the checks.
#[derive(Clone, Debug)]
pub struct Failure {
    pub seed: u64,
    pub class: Class,
    /// The script that reproduces it.
    pub script: String,
    pub reasons: Vec<String>,
}

/// Statistics of a run that passed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    pub steps: u64,
    /// The number of violated properties. It is 0 unless the scenario has faults that ZooKeeper need not survive (class B).
    pub violations: u32,
}

/// Runs and checks the scenario of a seed. With `twice`, it also reruns the script and compares. A panic is reported as
/// a failure, so that its seed is not lost. That failure has no script, because the script is generated during the run.
pub fn judge(seed: u64, class: Class, twice: bool) -> Result<Tally, Box<Failure>> {
    catching_panics(seed, class, || {
        let mut tally = check(seed, class, generate::play(seed, class), twice)?;
        if seed.is_multiple_of(2) {
            let played = match class {
                Class::A => generate::play_with_reconfigurations(seed),
                Class::B => generate::play_with_edited_lists(seed),
            };
            let more = check(seed, class, played, twice)?;
            tally.steps += more.steps;
            tally.violations += more.violations;
        }
        Ok(tally)
    })
}

fn catching_panics(
    seed: u64,
    class: Class,
    play: impl FnOnce() -> Result<Tally, Box<Failure>> + UnwindSafe,
) -> Result<Tally, Box<Failure>> {
    panic::catch_unwind(play).unwrap_or_else(|payload| {
        let owned = payload.downcast_ref::<String>().map(String::as_str);
        let message = owned.or_else(|| payload.downcast_ref::<&str>().copied());
        Err(Box::new(Failure {
            seed,
            class,
            script: String::new(),
            reasons: vec![format!("panic: {}", message.unwrap_or("no message"))],
        }))
    })
}

fn check(
    seed: u64,
    class: Class,
    (mut runner, error): (Runner, Option<ScriptError>),
    twice: bool,
) -> Result<Tally, Box<Failure>> {
    runner.find_causes();
    let mut reasons: Vec<String> = error.iter().map(ToString::to_string).collect();
    reasons.extend(complaints(&runner, class));
    let script = print::program(runner.program());
    if twice && error.is_none() {
        reasons.extend(second_run(&script, &runner));
    }
    if reasons.is_empty() {
        let violations = runner.timeline().monitor().verdicts().violations();
        return Ok(Tally {
            steps: runner.timeline().len(),
            violations: violations.count() as u32,
        });
    }
    Err(Box::new(Failure {
        seed,
        class,
        script,
        reasons,
    }))
}

/// Lists the checks that a finished run fails. `class` says which faults its scenario could contain, and so which checks apply.
pub fn complaints(runner: &Runner, class: Class) -> Vec<String> {
    let world = runner.world();
    let violations = runner.timeline().monitor().verdicts().violations();
    match class {
        Class::A => {
            let failed = runner.checks().iter().filter(|c| !c.ok).map(|c| {
                let saw = c.saw.as_ref().map_or("", |it| &it.en);
                format!("{}: {}: {saw}", c.at.line, c.text)
            });
            failed.chain(violations.map(|v| told(v, world))).collect()
        }
        Class::B => violations.filter_map(|v| unexplained(v, world)).collect(),
    }
}

/// Describes a violation, followed by the steps that prove it and by the assumption about faults that the run broke.
fn told(v: &Violation, world: &World) -> String {
    let witness: Vec<String> = v.witness.iter().map(|s| s.0.to_string()).collect();
    let assumption = match &v.assumption {
        Some(broken) => format!("{broken:?}"),
        None => "none".to_owned(),
    };
    format!(
        "{}; witness: steps {}; broken assumption: {assumption}",
        violation(v, world),
        witness.join(", ")
    )
}

/// Returns a complaint if a violation lacks its evidence. Every violation must name the steps that prove it. A safety violation
/// must also name the assumption about faults that the run broke.
fn unexplained(v: &Violation, world: &World) -> Option<String> {
    if v.witness.is_empty() {
        return Some(format!("no witness: {}", told(v, world)));
    }
    let liveness = !Property::is_safety(v.property);
    if v.assumption.is_none() && !liveness {
        return Some(format!("no broken assumption: {}", told(v, world)));
    }
    None
}

/// The verdict on each property, with the causes of violations removed so that two runs can be compared. Finding a cause takes
/// replays, which the second run of a script skips.
fn findings(runner: &Runner) -> Vec<Verdict> {
    let verdicts = runner.timeline().monitor().properties().into_iter();
    let plain = verdicts.map(|(_, mut verdict)| {
        if let Verdict::Broken(violation) = &mut verdict {
            Arc::make_mut(violation).assumption = None;
        }
        verdict
    });
    plain.collect()
}

/// Runs the printed script and compares it with the run it came from. Returns a complaint, or `None` if the two runs are the
/// same.
fn second_run(script: &str, first: &Runner) -> Option<String> {
    let program: Program = match parser::parse(script) {
        Ok(program) => program,
        Err(error) => return Some(format!("the script cannot be read again: {error}")),
    };
    let mut second = Runner::new(Arc::new(program), Options::default()).without_causes();
    if let Progress::Failed(error) = second.finish_with(&mut ()) {
        return Some(format!("the script does not run again: {error}"));
    }
    let (a, b) = (first.world(), second.world());
    let same = a.digest() == b.digest() && a.steps() == b.steps();
    let verdicts = findings(first) == findings(&second);
    (!same || !verdicts).then(|| {
        let (a, b) = (a.steps(), b.steps());
        format!("the second run is another one: {a} and {b} steps, equal checks: {verdicts}")
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_panic_is_a_failure_with_its_seed() {
        let failure =
            catching_panics(42, Class::B, || panic!("step {}", 7)).expect_err("it panicked");
        assert_eq!(
            (failure.seed, failure.reasons),
            (42, vec!["panic: step 7".to_owned()])
        );
    }
}

//! Runs a lesson and checks its `expect` claims, first with its own seed, and then with other seeds to find claims that hold only
//! by chance.

use std::sync::Arc;

use litemap::LiteMap;

use super::problem::{LessonProblem, Problems};
use super::script::{LessonScript, beat_of};
use super::{Lesson, LessonSource};
use zablab_script::scenario::{Options, Program, Progress, Runner, ScriptError};
use zablab_store::base::Text;

/// How many other seeds a lesson is played with.
pub(crate) const OTHER_SEEDS: u64 = 20;

/// The `expect` claims of one answer. For the right answer all must hold, and for a wrong answer at least one must fail.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct AnswerClaims {
    pub(super) line: u32,
    pub(super) is_right: bool,
    pub(super) claims: Vec<String>,
    /// The chapter of the question.
    pub(super) asked_at: String,
    /// The chapter at which the `expect` assertions are checked. `chapter_line` is the line of the file that selects it.
    pub(super) chapter: String,
    pub(super) chapter_line: u32,
}

/// The result of checking a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Checked {
    /// The problems found by running the lesson, and the parser's warnings, sorted by line.
    pub problems: Vec<LessonProblem>,
    /// Whether the script ran without an error with its own seed, and all checks of that run and of the exercise passed. A
    /// failure with another seed is only a warning, and reaching the step limit is not a failure.
    pub holds: bool,
    /// Whether the run with the lesson's own seed reached the step limit.
    pub is_cut_short: bool,
}

/// The failures of one run, by their line numbers in the Markdown file.
#[derive(Default)]
struct Failures {
    claims: LiteMap<u32, Text>,
    /// The line at which the script could not go on.
    stop: Option<(u32, Text)>,
    /// The run reached the step limit before the end of the script.
    is_cut_short: bool,
}

impl Lesson {
    /// Parses the lesson's script, including the code blocks tagged `zab check`. Line numbers in the result refer to the Markdown
    /// file.
    ///
    /// # Errors
    /// Never for a lesson that [`Self::read`] has accepted.
    pub fn program(&self) -> Result<Program, ScriptError> {
        let source = &self.source;
        let lines = [&source.script.lines[..], &source.checks.lines].concat();
        LessonScript { lines }.program()
    }

    /// Dead links and misplaced pictures. Only the author is told of them, and not a reader who
    /// opens the lesson.
    pub(crate) fn article_warnings(&self) -> &[LessonProblem] {
        &self.source.article_warnings
    }

    /// The part of [`Self::check`] that plays the script, the maps, the experiments and the task.
    pub(crate) fn check_with(&self, other_seeds: u64, steps: u64) -> Checked {
        let mut problems = Problems::default();
        problems.all.extend_from_slice(self.warnings());
        problems.all.extend_from_slice(self.article_warnings());
        let script = check(&self.source, other_seeds, steps, &mut problems);
        let holds = script.holds
            && super::map_block::check(self, steps, &mut problems)
            && super::experiment_block::check(self, steps, &mut problems)
            && super::task_block::check(self, &mut problems);
        Checked {
            problems: problems.sorted(),
            holds,
            ..script
        }
    }
}

fn check(
    source: &LessonSource,
    other_seeds: u64,
    mut steps: u64,
    problems: &mut Problems,
) -> Checked {
    let (mut script, answers) = with_claims(source);
    let mut unread = Problems::default();
    let program = script.parse_leniently(&mut unread);
    // The script itself has already been parsed, so any error here is in the `expect` assertion of an answer.
    let are_read = unread.all.is_empty();
    for problem in unread.all {
        problems.warn(problem.line, problem.what);
    }
    let Some(program) = program else {
        return Checked::default();
    };
    let mut play = |program: Program| failures(program, &script, &answers, &mut steps);
    let own = play(program.clone());
    let is_placed = |it: &AnswerClaims| answers.values().any(|placed| std::ptr::eq(*placed, it));
    let holds = are_read
        && own.claims.is_empty()
        && own.stop.is_none()
        && source.claims.iter().all(is_placed);
    let checked = Checked {
        problems: Vec::new(),
        holds,
        is_cut_short: own.is_cut_short,
    };
    for (line, what) in own.claims {
        problems.warn(line, what);
    }
    if let Some((line, what)) = own.stop {
        problems.error(line, what);
    }
    if !holds {
        return checked;
    }
    let mut unlucky: LiteMap<u32, (u64, u64, Text)> = LiteMap::new();
    for seed in (1..=other_seeds).map(|n| program.config().seed.wrapping_add(n)) {
        let run = play(reseeded(&program, seed));
        if run.is_cut_short {
            return checked;
        }
        // Only the first failure of a run is counted, because later ones usually follow from it.
        if let Some((line, what)) = run.claims.into_iter().chain(run.stop).min_by_key(|it| it.0) {
            unlucky.entry(line).or_insert((0, seed, what)).0 += 1;
        }
    }
    for (line, (count, seed, what)) in unlucky {
        problems.warn(line, text!(
            "This depends on luck: it fails with {count} of {all} other seeds. Wait with “until” for what you need, or fix the delays with latency= and fsync=. With seed={seed}: {what}",
            "这里靠的是运气：换 {all} 个种子，有 {count} 个不成立。请用 until 等待需要的条件，或用 latency= 和 fsync= 固定延迟。seed={seed} 时：{what}";
            count, all = other_seeds, seed, what
        ));
    }
    checked
}

/// Inserts the `expect` assertions of each answer into the script, just before the `beat` line (the pause) of the chapter at
/// which they are checked. Returns that script, and a map from each inserted line to its answer.
fn with_claims(source: &LessonSource) -> (LessonScript, LiteMap<u32, &AnswerClaims>) {
    let (mut script, mut answers) = (LessonScript::default(), LiteMap::new());
    for line in source.script.lines.iter().chain(&source.checks.lines) {
        if let Some(chapter) = beat_of(&line.1) {
            for answer in source.claims.iter().filter(|it| it.chapter == chapter) {
                for claim in &answer.claims {
                    script.lines.push((answer.line, claim.clone()));
                    answers.insert(script.lines.len() as u32, answer);
                }
            }
        }
        script.lines.push(line.clone());
    }
    (script, answers)
}

fn failures(
    program: Program,
    script: &LessonScript,
    answers: &LiteMap<u32, &AnswerClaims>,
    steps_left: &mut u64,
) -> Failures {
    let mut runner = Runner::new(Arc::new(program), Options::default()).without_causes();
    let mut failures = Failures::default();
    match runner.advance(*steps_left) {
        Progress::Failed(error) => {
            failures.stop = Some((script.line_in_file(error.at.line), error.problem.text()));
        }
        Progress::More => failures.is_cut_short = true,
        Progress::Finished => {}
    }
    *steps_left = steps_left.saturating_sub(runner.timeline().len());
    let mut wrong_answers_hold = LiteMap::new_vec();
    for check in runner.checks() {
        let line = script.line_in_file(check.at.line);
        let saw = check.saw.as_ref().map(Text::without_stop);
        let (claim, saw) = (&check.text, saw.unwrap_or_default());
        let what = match answers.get(&check.at.line) {
            Some(answer) if !answer.is_right => {
                *wrong_answers_hold.entry(line).or_insert(true) &= check.ok;
                continue;
            }
            _ if check.ok => continue,
            Some(_) => text!(
                "This answer is marked right, but “{claim}” fails: {saw}. If it comes true later, name that chapter with checked-at.",
                "这个选项被标为正确，但“{claim}”不成立：{saw}。如果它稍后才成立，请用 checked-at 指明那一章。"; claim, saw
            ),
            None => text!("“{claim}” fails: {saw}.", "“{claim}”不成立：{saw}。"; claim, saw),
        };
        failures.claims.entry(line).or_insert(what);
    }
    for (line, _) in wrong_answers_hold.into_iter().filter(|(_, holds)| *holds) {
        let what = text!(
            "This answer is marked wrong, but it is what happens.",
            "这个选项被标为错误，但实际发生的正是它。"
        );
        failures.claims.insert(line, what);
    }
    failures
}

fn reseeded(program: &Program, seed: u64) -> Program {
    let mut config = program.config();
    Arc::make_mut(&mut config).seed = seed;
    program.with_config(config)
}

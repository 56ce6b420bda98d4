//! Searches for the numberings of a lesson's servers under which the lesson plays out the same.
//!
//! ZAB is not symmetric: between equal logs the highest id wins, and each link and disk has its own random delays. So every
//! numbering is simulated. It is valid if the lesson's `expect` lines hold, each server has the same state at each chapter as its
//! counterpart in the original, the solution solves the lesson's exercise, and doing nothing does not.

use std::sync::Arc;

use litemap::LiteMap;
use zablab_script::scenario::{Action, Options, Problem, Program, Runner, print};
use zablab_sim::protocol::zab::state::Role;
use zablab_sim::world::{Command, World};
use zablab_store::base::{Dice, ServerId, Text, rng::Subject};
use zablab_store::model::{Epoch, Zxid};

use super::variant::Variant;
use super::{read, rewrite};
use crate::content::lesson::Lesson;

/// The maximum number of server numberings to try. A handed-in file names its numbering and seed, and grading from the lesson
/// file repeats the search. So changing this limit or the next two could make old files impossible to grade.
const NUMBERINGS_MAX: usize = 24;
/// The maximum number of seeds to try for each numbering. A failure may be due just to the random delays, so another seed
/// can succeed.
const SEEDS_MAX: u64 = 8;
/// The search gives up once its runs have taken this many steps in total, because the page is frozen while it runs.
const STEPS_MAX: u64 = 60_000;

/// The valid and the rejected numberings of a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variants {
    /// The valid variants, starting with the author's original numbering.
    pub(super) holding: Vec<Variant>,
    left_out: LiteMap<Vec<u8>, Text>,
    /// Why only the author's numbering was tried, although the lesson asks for variants.
    obstacle: Option<Text>,
}

impl Variants {
    /// Searches for the variants of a lesson. Unless its task has `vary: servers`, the only one is the author's original
    /// numbering.
    pub fn of(lesson: &Lesson) -> Self {
        let config = lesson.program().unwrap_or_default().config();
        let own = Variant {
            numbers: config.ensemble.voters.iter().map(|it| it.0).collect(),
            seed: config.seed,
        };
        let mut variants = Self {
            holding: vec![own.clone()],
            left_out: LiteMap::new(),
            obstacle: None,
        };
        if lesson.task().is_some_and(|it| it.varies()) {
            match VariantSearch::new(lesson, &own) {
                Ok(search) => variants.add_others(search, &own),
                Err(why) => variants.obstacle = Some(why),
            }
        }
        variants
    }

    fn add_others(&mut self, mut search: VariantSearch, own: &Variant) {
        let mut open = numberings(own.voters());
        for seed in (0..SEEDS_MAX).map(|more| own.seed.wrapping_add(more)) {
            for numbers in std::mem::take(&mut open) {
                if search.steps > STEPS_MAX {
                    return;
                }
                let variant = Variant { numbers, seed };
                if let Err(why) = search.prove(&variant) {
                    open.push(variant.numbers.clone());
                    self.left_out.entry(variant.numbers).or_insert(why);
                } else {
                    self.left_out.remove(&variant.numbers);
                    self.holding.push(variant);
                }
            }
        }
    }

    /// The variants that students get, as written in the files they hand in: `132-7` is the server numbering 1, 3, 2 with seed 7.
    pub fn given(&self) -> Vec<String> {
        self.holding.iter().map(Variant::to_string).collect()
    }

    /// Each numbering that was tried and is not given out, such as `213`, with the reason.
    pub fn left_out(&self) -> impl Iterator<Item = (String, &Text)> {
        let digits = |numbers: &[u8]| numbers.iter().map(u8::to_string).collect();
        self.left_out.iter().map(move |(it, why)| (digits(it), why))
    }

    /// Returns a warning if the lesson asks for variants but only the original numbering is usable.
    pub(crate) fn warning(&self) -> Option<Text> {
        let why = self
            .left_out
            .values()
            .next()
            .filter(|_| self.holding.len() == 1);
        let why = why.map(|why| {
            text!("No other numbering of the servers holds. For example: {why}", "其他编号方式都不成立。例如：{why}"; why = why.clone())
        });
        let why = self.obstacle.clone().or(why)?;
        Some(
            text!("All students get the same variant. {why}", "所有学生将得到同一个变体。{why}"; why),
        )
    }
}

/// Returns the lesson rewritten with the server ids and the seed of a variant.
pub(super) fn lesson_in(lesson: &Lesson, variant: &Variant) -> Result<Lesson, Text> {
    if variant.is_original() {
        return Ok(lesson.clone());
    }
    let config = lesson.program().unwrap_or_default().config();
    read(rewrite::renumbered(lesson.files(), &config, variant))
}

/// Returns renumberings of the servers, other than the author's numbering, in a fixed pseudo-random order.
///
/// The original leader must still win the first election, which goes to the highest running id. Servers with higher ids can
/// be started late, but the rest must be a majority. So the leader's new id must be above half the number of voters.
fn numberings(voters: u8) -> Vec<Vec<u8>> {
    let (mut dice, mut all) = (Dice::new(voters.into(), Subject::Generator), Vec::new());
    for _ in 0..50 * NUMBERINGS_MAX {
        let mut numbers: Vec<u8> = (1..=voters).collect();
        for at in 1..numbers.len() {
            numbers.swap(at, dice.below(at as u64 + 1) as usize);
        }
        let can_lead = numbers.last().is_some_and(|it| *it > voters / 2);
        if can_lead && !numbers.is_sorted() && !all.contains(&numbers) {
            all.push(numbers);
        }
    }
    all.truncate(NUMBERINGS_MAX - 1);
    all
}

struct VariantSearch<'a> {
    original: &'a Lesson,
    /// The state of the original lesson's run at each chapter.
    chapters: Vec<EnsembleState>,
    /// The number of steps in the original lesson's run.
    length: u64,
    steps: u64,
}

impl<'a> VariantSearch<'a> {
    fn new(original: &'a Lesson, own: &Variant) -> Result<Self, Text> {
        if original.beside.is_some() {
            return Err(text!(
                "A lesson with a second run beside it is not varied.",
                "带有并排对照运行的课程不会生成变体。"
            ));
        }
        if tells_machines_apart(&original.program().unwrap_or_default()) {
            return Err(text!(
                "A lesson with spare machines, sites or changing members is not varied.",
                "带有备用机器、机房或成员变更的课程不会生成变体。"
            ));
        }
        if !original.task().is_some_and(|it| it.has_solution()) {
            return Err(text!(
                "Add a “zab solution” block, which proves that a variant can be solved.",
                "请添加“zab solution”代码块，用来证明每个变体都有解。"
            ));
        }
        let mut search = Self {
            original,
            chapters: Vec::new(),
            length: STEPS_MAX,
            steps: 0,
        };
        search.chapters = search.play(original, own)?;
        search.length = search.steps;
        Ok(search)
    }

    fn prove(&mut self, variant: &Variant) -> Result<(), Text> {
        let lesson = lesson_in(self.original, variant)?;
        if let Some(new) = lesson.warnings().get(self.original.warnings().len()) {
            return Err(new.what.clone());
        }
        self.play(&lesson, variant)?;
        // Charge four runs to the step budget: one each for checking the `expect` lines, reaching the exercise, playing its
        // solution, and checking that waiting alone does not solve it.
        self.steps += 4 * self.length;
        let checked = lesson.check_with(0, u64::MAX);
        let mut new = checked.problems.into_iter().filter(|it| {
            !lesson.warnings().contains(it) && !lesson.article_warnings().contains(it)
        });
        match checked.holds {
            true => Ok(()),
            false => Err(new.next().map(|it| it.what).unwrap_or_default()),
        }
    }

    /// Runs a variant and returns its state at each chapter. Fails at the first `expect` that is false, or at the first chapter
    /// whose state differs from the original's.
    fn play(&mut self, lesson: &Lesson, variant: &Variant) -> Result<Vec<EnsembleState>, Text> {
        let program = lesson.program().map_err(|it| it.problem.text())?;
        let options = Options {
            steps_max: 2 * self.length,
            ..Options::default()
        };
        let start = Program::of([Action::Ensemble(program.config())]);
        let mut runner = Runner::new(Arc::new(start), options).without_causes();
        let mut chapters = Vec::new();
        let mut actions = program
            .actions()
            .filter(|it| !matches!(it, Action::Ensemble(_)));
        let played = actions.try_for_each(|action| {
            let played = runner.play(action.clone(), &mut ());
            played.map_err(|it| match it.problem {
                Problem::Limit { .. } => text!(
                    "“{line}” takes much longer than in the lesson, or never ends.",
                    "“{line}”比原课程慢得多，或者永远等不到。"; line = print::action(action)
                ),
                other => other.text(),
            })?;
            if let Some(check) = runner.checks().last()
                && let Some(saw) = &check.saw
            {
                let (claim, saw) = (&check.text, saw.without_stop());
                return Err(text!("“{claim}” fails: {saw}.", "“{claim}”不成立：{saw}。"; claim, saw));
            }
            if let Action::Beat(chapter) = action {
                let state = EnsembleState::of(runner.world(), variant);
                if self.chapters.get(chapters.len()).is_some_and(|it| *it != state) {
                    return Err(text!(
                        "At the chapter “{chapter}” the servers have other roles, logs or clients than the text assumes.",
                        "在“{chapter}”这一章，服务器的角色、日志或客户端与正文不符。"; chapter
                    ));
                }
                chapters.push(state);
            }
            Ok(())
        });
        self.steps += runner.timeline().len();
        played.map(|()| chapters)
    }
}

/// The state of each server, in the order of the original ids. It is compared between a variant and the original, because a
/// chapter's text may describe this state without an `expect` line that checks it.
#[derive(PartialEq, Eq)]
struct EnsembleState(Vec<ServerState>);

#[derive(PartialEq, Eq)]
struct ServerState {
    /// The server's role, its epoch, and its last logged and last applied zxids. `None` while it is down.
    running: Option<(Role, Epoch, Zxid, Zxid)>,
    is_writing: bool,
    clients: Vec<String>,
}

impl EnsembleState {
    fn of(world: &World, variant: &Variant) -> Self {
        let server = |id: ServerId| {
            let status = world.host(id).process.as_ref().map(|it| it.status());
            let clients = world.clients().iter().filter(|it| it.server == Some(id));
            ServerState {
                running: status.map(|it| (it.role, it.current, it.logged, it.applied)),
                is_writing: world.unforced(id).is_some(),
                clients: clients.map(|it| it.name.clone()).collect(),
            }
        };
        let ids = world.hosts().iter().map(|it| variant.number_of(it.id.0));
        Self(ids.map(ServerId).map(server).collect())
    }
}

/// Whether a script uses reconfiguration, spare servers or sites. Such a script cannot be varied, because the server ids in those
/// settings are not renumbered.
pub(super) fn tells_machines_apart(program: &Program) -> bool {
    let config = program.config();
    let edits = |it: &Action| matches!(it, Action::Perform(command) if matches!(**command, Command::EditMembers { .. }));
    config.reconfig || config.spare > 0 || !config.sites.is_empty() || program.actions().any(edits)
}

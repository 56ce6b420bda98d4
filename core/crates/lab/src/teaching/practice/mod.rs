//! Practice questions, generated from a seed and answered by the engine.
//!
//! A [`Case`] is one generated question. Its kind, level and seed determine a script, and running that script yields the right
//! answer and the explanations. The case is then shown as a [`Lesson`].
//!
//! Each kind has a module that generates a random situation, simulates it and describes what happened. None of them predicts
//! the outcome. Links and homework refer to cases by their seeds, so a kind must keep drawing the same random numbers in the
//! same order.
//!
//! For `Case::new(Kind::Election, 2, 4711)`, the right answer is `case.answers()[case.right()]`,
//! and `case.lesson()` is its lesson.

mod backups;
mod commit;
mod election;
mod kind;
mod markdown;
mod restart;
mod search;
mod streak;
mod survival;
mod sync;
mod trial;

use std::fmt;
use std::str::FromStr;

use crate::content::gallery::Group;
use crate::content::lesson::Lesson;
pub use kind::PracticeKind;
pub use search::is_sought;
pub use streak::{AnsweredCases, Streak};
use zablab_store::base::rng::Subject;
use zablab_store::base::{Dice, ServerId, Text};
use zablab_store::phrase::ToPhrase;

/// The number of difficulty levels, which count from 1.
pub const LEVELS: u8 = 3;

/// One generated practice question, with its situation and answers. `Display` prints its kind, level and seed, as in
/// `election-2-4711`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Case {
    kind: PracticeKind,
    level: u8,
    seed: u32,
    question: CaseQuestion,
}

/// One of the answers that a case offers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PracticeAnswer {
    /// The label of the answer's button.
    pub text: Text,
    /// The explanation that the student reads after choosing this answer.
    pub why: Text,
    /// Whether this answer is what happened in the simulation.
    pub is_right: bool,
    /// If the answer is a server, that server, so that the student can click it in the picture.
    pub server: Option<ServerId>,
    /// Conditions in the script language, such as `role 3 leading`. They all hold at the end of the run only if this answer is
    /// right.
    facts: Vec<String>,
    /// The part of `why` by which exams tell cases apart, if that is not all of it.
    gist: Option<Text>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct CaseQuestion {
    /// The script up to the question. `outcome` continues it up to the step that reveals the answer.
    setup: String,
    outcome: String,
    /// The question is displayed like a lesson of this group. That decides which parts of the protocol are animated message by
    /// message.
    group: Group,
    /// What the picture highlights, in the syntax of a lesson's `show` setting.
    show: String,
    hides_counts: bool,
    situation: Text,
    stem: Text,
    summary: Text,
    answers: Vec<PracticeAnswer>,
}

impl Case {
    /// Generates a case and simulates it once to find the right answer. `level` is clamped to the range from 1 to [`LEVELS`].
    pub fn new(kind: PracticeKind, level: u8, seed: u32) -> Self {
        let level = level.clamp(1, LEVELS);
        let stream = (kind as u64) << 8 | u64::from(level);
        let dice = &mut Dice::numbered(seed.into(), Subject::Generator, stream);
        let question = match kind {
            PracticeKind::Election => election::question(level, dice),
            PracticeKind::Commit => commit::question(level, dice),
            PracticeKind::Sync => sync::question(level, dice),
            PracticeKind::Survival => survival::question(level, dice),
            PracticeKind::Restart => restart::question(level, dice),
            PracticeKind::Backups => backups::question(level, dice),
        };
        Self {
            kind,
            level,
            seed,
            question,
        }
    }

    /// Returns a different case of the same kind. It tries further seeds as needed, because two seeds may give the same case.
    #[must_use]
    pub fn next(&self, level: u8, seed: u32) -> Self {
        (0..)
            .map(|more| Self::new(self.kind, level, seed.wrapping_add(more)))
            .find(|it| it.question != self.question)
            .expect("each level has several cases")
    }

    /// The kind of question that this case asks.
    pub const fn kind(&self) -> PracticeKind {
        self.kind
    }

    /// The difficulty, from 1 to [`LEVELS`].
    pub const fn level(&self) -> u8 {
        self.level
    }

    /// What the student needs to know besides the picture.
    pub const fn situation(&self) -> &Text {
        &self.question.situation
    }

    /// The text of the question.
    pub const fn stem(&self) -> &Text {
        &self.question.stem
    }

    /// What happens, in one sentence.
    pub const fn summary(&self) -> &Text {
        &self.question.summary
    }

    /// The answers, in the order in which they are offered. Exactly one is right.
    pub fn answers(&self) -> &[PracticeAnswer] {
        &self.question.answers
    }

    /// The index of the right answer in [`Self::answers`].
    pub fn right(&self) -> usize {
        let right = self.answers().iter().position(|it| it.is_right);
        right.expect("the answers cover every outcome")
    }

    /// The question as a lesson in both languages. It has two chapters: `question` asks it, and `answer` shows the outcome.
    pub fn lesson(&self) -> Lesson {
        let read = Lesson::read(markdown::files(self.kind, &self.question));
        read.expect("generated lessons are tested")
    }

    /// A lesson that ends at the question. The stage plans its layout from a lesson's whole run and
    /// all its texts, so only this picture cannot depend on the answer.
    pub(crate) fn lesson_without_outcome(&self) -> Lesson {
        let read = Lesson::read(markdown::without_outcome(self.kind, &self.question));
        read.expect("generated lessons are tested")
    }

    /// Whether a student would take two cases for the same question. Exams skip such cases, so a
    /// change here, or a new detail in an explanation without a `gist`, changes released exams.
    pub(crate) fn is_like(&self, other: &Self) -> bool {
        let compared = |answer: &PracticeAnswer| PracticeAnswer {
            why: answer.gist.as_ref().unwrap_or(&answer.why).clone(),
            gist: None,
            ..answer.clone()
        };
        let [own, others] = [self, other].map(|case| case.answers().iter().map(compared));
        self.situation() == other.situation() && self.stem() == other.stem() && own.eq(others)
    }
}

impl fmt::Display for Case {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}-{}-{}", self.kind.name(), self.level, self.seed)
    }
}

impl FromStr for Case {
    type Err = Text;

    fn from_str(name: &str) -> Result<Self, Text> {
        let read = || {
            let (kind, rest) = name.split_once('-')?;
            let (level, seed) = rest.split_once('-')?;
            let level = level.parse().ok().filter(|it| (1..=LEVELS).contains(it))?;
            Some(Self::new(
                PracticeKind::from_name(kind)?,
                level,
                seed.parse().ok()?,
            ))
        };
        read().ok_or_else(|| {
            text!(
                "There is no practice question “{name}”. A name looks like election-2-4711: a kind ({kinds}), a level from 1 to {last}, and a number.",
                "没有名为“{name}”的练习题。名称形如 election-2-4711：题型（{kinds}）、难度（1 到 {last}）和编号。";
                name, kinds = Text::list(PracticeKind::ALL.map(PracticeKind::name)), last = LEVELS
            )
        })
    }
}

impl PracticeAnswer {
    /// Creates an answer without a verdict or an explanation. Both are filled in after the simulation.
    fn new(text: Text, facts: impl IntoIterator<Item = String>) -> Self {
        Self {
            text,
            why: Text::default(),
            is_right: false,
            server: None,
            gist: None,
            facts: facts.into_iter().collect(),
        }
    }
}

/// Gives all answers the same explanation, made of these sentences.
fn explained(
    mut answers: Vec<PracticeAnswer>,
    sentences: impl IntoIterator<Item = Text>,
) -> Vec<PracticeAnswer> {
    let why = Text::joined(sentences, " ", "");
    for answer in &mut answers {
        answer.why = why.clone();
    }
    answers
}

/// Joins names as in `S1, S2 and S4`.
fn listed(names: &[impl ToString]) -> Text {
    let all = names.iter().map(|it| it.to_string().phrase());
    zablab_view::names::listed(all.collect()).text()
}

/// Picks `count` of these servers at random, and keeps their order.
fn some_of(dice: &mut Dice, servers: &[ServerId], count: u64) -> Vec<ServerId> {
    let mut chosen = servers.to_vec();
    while chosen.len() as u64 > count {
        chosen.remove(dice.below(chosen.len() as u64) as usize);
    }
    chosen
}

fn without(servers: &[ServerId], left_out: &[ServerId]) -> Vec<ServerId> {
    let rest = servers.iter().filter(|it| !left_out.contains(it));
    rest.copied().collect()
}

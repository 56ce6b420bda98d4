//! Reads and checks the code block tagged `experiment`, with which a chapter shows an experiment.

use std::sync::Arc;

use zablab_script::scenario::ScriptError;
use zablab_store::base::Text;

use super::Lesson;
use super::assemble::{Assembly, WithTranslation};
use super::outline::Section;
use super::problem::Problems;
use super::prose::{Element, Node};
use super::script::verb_of;
use crate::base::script_head;
use crate::experiment::{Experiment, Sweep};

/// The experiment that a chapter shows in place of its stage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExperimentBlock {
    /// The id of the chapter. Its question is the prediction.
    pub chapter: String,
    pub title: Text,
    pub script: Arc<str>,
    /// The ids of the chapter's further questions.
    also_at: Vec<String>,
    /// The line of the opening fence.
    pub line: u32,
}

impl ExperimentBlock {
    /// `None` if the block has a mistake.
    pub fn experiment(&self) -> Option<Experiment> {
        let mut experiment = Experiment::read(&self.script).ok()??;
        if !self.title.is_empty() {
            experiment.title = self.title.clone();
        }
        Some(experiment)
    }
}

impl Lesson {
    pub fn experiments(&self) -> impl Iterator<Item = &ExperimentBlock> {
        self.experiments.iter()
    }

    /// The experiment of the chapter with this id.
    pub fn experiment_at(&self, chapter: &str) -> Option<&ExperimentBlock> {
        let mut all = self.experiments();
        all.find(|it| it.chapter == chapter || it.also_at.iter().any(|id| id == chapter))
    }
}

/// The text of a code block tagged `experiment`.
pub(super) fn tagged(node: &Node) -> Option<&str> {
    match node {
        Node::Element(Element::Language(tag), inside)
            if let [Node::CodeBlock(text)] = &inside[..] =>
        {
            tag.eq_ignore_ascii_case("experiment").then_some(text)
        }
        _ => None,
    }
}

/// Lessons that are older than experiments may use the tag for any code, which stays on display.
/// A translation needs only the title.
pub(super) fn is_meant(text: &str, in_translation: bool) -> bool {
    let is_title =
        text.lines().all(|it| verb_of(it).is_none()) && script_head::title(text).is_some();
    in_translation && is_title || !matches!(Experiment::read(text), Ok(None))
}

/// Tells the author what a script lacks that is tagged `experiment` but stays on display.
pub(super) fn warn_of_plain_script(fence: u32, text: &str, problems: &mut Problems) {
    let first = text.lines().find_map(verb_of).unwrap_or_default();
    if matches!(&*first, "zablab" | "ensemble")
        && let Err(error) = Experiment::required(text, None, None)
    {
        warn(fence, &error, problems);
    }
}

fn warn(fence: u32, error: &ScriptError, problems: &mut Problems) {
    problems.warn(fence + error.at.line, cannot_run(error.problem.text()));
}

fn cannot_run(why: Text) -> Text {
    text!("This experiment cannot be run: {why}", "无法运行这个实验：{why}"; why)
}

pub(super) fn misplaced() -> Text {
    text!(
        "This experiment is ignored. A ## chapter can have one experiment or one map, above its \
         questions.",
        "这个实验被忽略了。每个 ## 章节最多一个实验或一张故障图，须写在问题之前。"
    )
}

impl Assembly {
    /// Adds a chapter's experiment, or shows it also at a further question of that chapter.
    pub(super) fn add_experiment(
        &mut self,
        pair: WithTranslation<Section>,
        id: &str,
        is_first: bool,
    ) {
        let Some((line, script)) = &pair.0.experiment else {
            return;
        };
        if let Some(block) = self.lesson.experiments.last_mut().filter(|_| !is_first) {
            return block.also_at.push(id.to_owned());
        }
        match Experiment::read(script) {
            Err(error) => warn(*line, &error, &mut self.problems),
            Ok(Some(experiment)) if !pair.0.questions.is_empty() => {
                let sweep = Sweep::new(experiment);
                let results = sweep.results();
                if results
                    .own
                    .is_none_or(|own| own + 1 == results.values.len())
                {
                    self.advice.warn(*line, text!(
                        "Students see the whole plot before they answer. If they should predict a \
                         part, give the script one of the first values: those after it stay \
                         hidden.",
                        "学生作答前就能看到整张图。要让他们先预测，请把脚本里的值改成靠前的某个取值，它后面的取值会先隐藏。"
                    ));
                }
            }
            Ok(_) => {}
        }
        let title = self.text(pair, |section| {
            let title = (section.experiment.as_ref()).and_then(|(_, it)| script_head::title(it));
            title.unwrap_or_default().to_owned()
        });
        self.lesson.experiments.push(ExperimentBlock {
            chapter: id.to_owned(),
            title,
            script: script.as_str().into(),
            also_at: Vec::new(),
            line: *line,
        });
    }
}

/// Runs the experiments for `steps` steps in all, and reports their failed runs and whatever else
/// the reader would be warned of. Returns whether all can be run.
pub(super) fn check(lesson: &Lesson, mut steps: u64, problems: &mut Problems) -> bool {
    let mut holds = true;
    for block in lesson.experiments() {
        let Some(mut sweep) = block.experiment().map(Sweep::new) else {
            holds = false;
            continue;
        };
        while sweep.is_busy() && sweep.steps() < steps {
            sweep.advance(steps - sweep.steps());
        }
        steps = steps.saturating_sub(sweep.steps());
        let results = sweep.results();
        let mut failures = results.runs.iter().flatten().map(|it| it.failure.clone());
        holds &= results.rounds() == 0 || failures.clone().any(|it| it.is_none());
        let first = failures.find_map(|it| it);
        let remarks = Text::joined(results.remarks().into_iter().chain(first), " ", "");
        if !remarks.is_empty() {
            problems.warn(block.line, remarks);
        }
    }
    holds
}

//! `zablab run --why`: the answers to the questions that a moment raises.

use serde::Serialize;
use zablab_core::base::{Lang, Text};
use zablab_core::history::Timeline;
use zablab_core::view::why::{Experiment, Explainer};
use zablab_core::view::writes::{Notes, Writes};
use zablab_lab::{WhyAnswer, WhySentence};
use zablab_store::phrase::{Notation, Wording};

use super::{CliError, RunOptions};
use crate::output;

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct AnswerReport {
    kind: &'static str,
    question: Text,
    sentences: Vec<SentenceReport>,
    cause_known: bool,
}

#[derive(Debug, Serialize)]
struct SentenceReport {
    text: Text,
    steps: Vec<u64>,
    rule: Option<&'static str>,
}

/// Prints the answers, or returns them for the report with `--json`.
pub fn answer(
    timeline: &Timeline,
    options: &RunOptions,
) -> Result<Option<Vec<AnswerReport>>, CliError> {
    let lang = output::lang();
    let notes = Notes::of(timeline);
    let at = options
        .at
        .as_deref()
        .map(|it| zablab_lab::place_in(timeline, it))
        .transpose();
    let at = at.map_err(|why| CliError::Input(format!("zablab run: --at: {}", why.get(lang))))?;
    let world = &timeline.world_at(at.unwrap_or(timeline.len()));
    let writes = &Writes::at(world, timeline.monitor(), &notes);
    let wording = Wording::new(Notation::Script);
    let explainer = Explainer { timeline, writes };
    // Programs rely on every released kind of answer, including those that surprise no reader.
    let all = match options.json {
        true => explainer.answers(0),
        false => explainer.questions(0),
    };
    let all = all.into_iter().map(|facts| {
        let mut answer = WhyAnswer::of(&facts, (timeline, world), &wording);
        if let Some(mut experiment) = Experiment::new(explainer, &facts) {
            answer.conclude(&experiment.finish(timeline), &[], timeline, &wording);
        }
        answer
    });
    if options.json {
        return Ok(Some(all.map(report).collect()));
    }
    let blocks = Vec::from_iter(all.map(|it| {
        let lines = String::from_iter(it.sentences.iter().map(|it| line(it, lang)));
        format!("{}\n{lines}", it.question.get(lang))
    }));
    match blocks[..] {
        [] => output::print(lang.pick(
            "Nothing waits, is lost or has failed.\n",
            "没有等待、丢失或失败的事情。\n",
        ))?,
        _ => output::print(&blocks.join("\n"))?,
    }
    Ok(None)
}

fn line(sentence: &WhySentence, lang: Lang) -> String {
    let places = sentence
        .places
        .iter()
        .map(|(steps, _)| format!("t={steps}"));
    let links = Vec::from_iter(places.chain(sentence.rule.map(|it| it.name(lang).to_owned())));
    match links[..] {
        [] => format!("  {}\n", sentence.text.get(lang)),
        _ => format!("  {}  [{}]\n", sentence.text.get(lang), links.join(", ")),
    }
}

fn report(answer: WhyAnswer) -> AnswerReport {
    let sentence = |it: WhySentence| SentenceReport {
        text: it.text,
        steps: it.places.iter().map(|it| it.0).collect(),
        rule: it.rule.map(|it| it.id()),
    };
    AnswerReport {
        kind: answer.kind,
        question: answer.question,
        sentences: answer.sentences.into_iter().map(sentence).collect(),
        cause_known: answer.is_cause_known,
    }
}

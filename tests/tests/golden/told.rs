//! Copies from the lab the texts that the page shows, each with a label.

use zablab_core::base::{Instant, Lang};
use zablab_lab::{Action, Lab, WhyAction, WhySentence};

/// A label, such as a time or `result`, and its text.
pub type Line = (String, String);

/// The caption of the present move, with the time of its picture and the rule that it lights.
pub fn caption(lab: &Lab, lang: Lang) -> Line {
    let firing = lab.rules().and_then(|rules| rules.lit.firing);
    let rule = firing.map(|it| it.sentence.rule().name(lang).to_owned());
    (
        seconds(Instant(lab.frame().now_us)),
        with_links(lab.story_view().text.get(lang), Vec::from_iter(rule)),
    )
}

/// All that is shown when playback has stopped, with every fold opened.
pub fn at_rest(lab: &Lab, lang: Lang) -> Vec<Line> {
    let mut lines = Vec::new();
    let mut add = |label: &str, text: &str| {
        if !text.is_empty() {
            lines.push((label.to_owned(), text.to_owned()));
        }
    };
    if let Some(notice) = lab.notice() {
        add("notice", notice.text.get(lang));
    }
    if let Some(result) = lab.story_view().consequence {
        let label = if result.is_success {
            "success"
        } else {
            "result"
        };
        add(label, result.head.get(lang));
        add("", result.text.get(lang));
        add("details", result.details.get(lang));
    }
    if let Some(result) = lab.own_run().and_then(|run| run.in_lesson) {
        add("lesson", result.head.get(lang));
        add("", result.text.get(lang));
    }
    let mut asking = lab.clone();
    for index in 0..lab.why().answers.len() {
        asking.dispatch(Action::Why(WhyAction::Open(index)));
        while asking.work(10_000) {}
        let answer = &asking.why().answers[index];
        add("why", answer.question.get(lang));
        for it in &answer.sentences {
            add("", &sentence(it, lang));
        }
    }
    lines
}

fn sentence(sentence: &WhySentence, lang: Lang) -> String {
    let mut links = Vec::from_iter(sentence.places.iter().map(|(_, at)| seconds(*at)));
    links.dedup();
    links.extend(sentence.rule.map(|rule| rule.name(lang).to_owned()));
    with_links(sentence.text.get(lang), links)
}

fn with_links(text: &str, links: Vec<String>) -> String {
    match links.is_empty() {
        true => text.to_owned(),
        false => format!("{text}  [{}]", links.join(", ")),
    }
}

fn seconds(at: Instant) -> String {
    Instant(at.0 - at.0 % 1_000).to_string()
}

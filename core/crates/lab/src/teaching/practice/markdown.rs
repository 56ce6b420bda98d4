//! Writes a generated practice question as a Markdown lesson and its translation.

use super::{CaseQuestion, PracticeAnswer, PracticeKind};
use crate::content::lesson::{LessonFiles, escaped};
use zablab_store::base::Lang;

pub(super) fn files(kind: PracticeKind, question: &CaseQuestion) -> LessonFiles {
    LessonFiles {
        lesson: file(kind, question, Lang::En),
        translation: Some(file(kind, question, Lang::Zh)),
    }
}

pub(super) fn without_outcome(kind: PracticeKind, question: &CaseQuestion) -> LessonFiles {
    let parts = [
        format!("# {}", kind.title().en),
        top_settings(question),
        block("zab", &question.setup),
        "## Question".to_owned(),
        highlights(question),
        escaped(&question.situation.en),
        escaped(&question.stem.en),
        // The stage draws epochs and snapshots only if a text mentions them.
        escaped(&kind.hint().en),
    ];
    LessonFiles {
        lesson: parts.join("\n\n"),
        translation: None,
    }
}

fn block(tag: &str, lines: &str) -> String {
    match lines.trim_end() {
        "" => String::new(),
        lines => format!("```{tag}\n{lines}\n```"),
    }
}

fn top_settings(question: &CaseQuestion) -> String {
    let bare = if question.hides_counts { "yes" } else { "no" };
    block(
        "lesson",
        &format!("group: {}\nbare: {bare}", question.group.id()),
    )
}

fn highlights(question: &CaseQuestion) -> String {
    match question.show.as_str() {
        "" => String::new(),
        things => block("lesson", &format!("show: {things}")),
    }
}

fn file(kind: PracticeKind, question: &CaseQuestion, lang: Lang) -> String {
    // Scripts and `expect` assertions go only into the English file, because a translation holds only text.
    let in_original = |text: String| match lang {
        Lang::En => text,
        Lang::Zh => String::new(),
    };
    let answer = |it: &PracticeAnswer| {
        let facts = it.facts.iter().map(|fact| format!(" `expect {fact}`"));
        format!(
            "- [{}] {}{}\n  > {}\n",
            if it.is_right { 'x' } else { ' ' },
            escaped(it.text.get(lang)),
            in_original(facts.collect()),
            escaped(it.why.get(lang))
        )
    };
    let show = in_original(highlights(question));
    let settings = format!(
        "{}hint: {}\nsummary: {}",
        in_original("checked-at: answer\nexplained-at: answer\n".to_owned()),
        kind.hint().get(lang),
        question.summary.get(lang)
    );
    let parts = [
        format!("# {}", kind.title().get(lang)),
        in_original(top_settings(question)),
        in_original(block("zab", &question.setup)),
        format!("## {} {{#question}}", lang.pick("Question", "题目")),
        show.clone(),
        escaped(question.situation.get(lang)),
        format!("### {}", escaped(question.stem.get(lang))),
        block("lesson", &settings),
        question.answers.iter().map(answer).collect(),
        format!("## {} {{#answer}}", lang.pick("Answer", "答案")),
        show,
        in_original(block("zab", &question.outcome)),
        escaped(question.summary.get(lang)),
    ];
    let parts = parts.iter().filter(|it| !it.is_empty());
    let parts: Vec<&str> = parts.map(|it| it.trim_end()).collect();
    parts.join("\n\n") + "\n"
}

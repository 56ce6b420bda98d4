//! A question whose replies are folded, so that answering needs no script.

use zablab_lab::lesson::{Lesson, Prose};
use zablab_lab::{Choice, Question};

use super::content::{Blocks, Chapter, Picture};
use super::writer::{Writer, div};
use crate::tree::{Element, Role, element};

pub(super) fn question(
    writer: &Writer,
    lesson: &Lesson,
    chapter: &Chapter,
    question: &Question,
) -> Element {
    let kicker = if matches!(chapter.picture, Some(Picture::Map(_))) {
        writer.word("p", "Read the map", "看图作答")
    } else {
        writer.word("p", "Predict", "猜一猜")
    };
    let has_replies = question.answers.iter().any(|answer| answer.right);
    // The summary and the explanation of a prediction stand beside its plot.
    let has_findings = chapter.plot.is_some();
    let answer = |(letter, index_in_file): (char, usize)| {
        let answer = &question.answers[index_in_file];
        let label = element(if has_replies { "summary" } else { "p" })
            .child(element("b").child(letter.to_string()))
            .child(
                element("span")
                    .role(Role::Answer(letter))
                    .children(writer.line(&answer.text)),
            );
        if !has_replies {
            return div("book-answer").child(label);
        }
        let mut option = element("details")
            .class(if answer.right {
                "book-answer is-right"
            } else {
                "book-answer"
            })
            .with("name", format!("answer-{}", question.at));
        // The reader's record notes the options that have this attribute.
        if question.is_graded {
            option = option.with("data-option", index_in_file.to_string());
        }
        let reply = reply(writer, question, answer, has_findings);
        option.children([label, reply.role(Role::Reply(Some(letter)))])
    };
    let text = |class, prose: &Prose, role| {
        let blocks = prose.get(writer.lang);
        (!blocks.is_empty()).then(|| div(class).role(role).children(writer.prose(blocks)))
    };
    let explanation = text(
        "book-explanation book-prose",
        &chapter.explanation,
        Role::Reply(None),
    );
    let stem = element("h3").heading(question.stem.get(writer.lang), None);
    div("book-question")
        .role(Role::Question)
        .child(kicker.class("book-kicker"))
        .child(stem.children(writer.line(&question.stem)))
        .children(text(
            "book-context book-prose",
            &chapter.context,
            Role::Context,
        ))
        .children(('A'..).zip(lesson.answer_order(question)).map(answer))
        .children(explanation.filter(|_| !has_findings))
}

fn reply(writer: &Writer, question: &Question, answer: &Choice, has_findings: bool) -> Element {
    let verdict = if answer.right {
        writer.word("b", "Right. ", "答对了。")
    } else {
        writer.word("b", "Not quite. ", "不对。")
    };
    let mut reply = div("book-reply book-prose").child(verdict);
    if !question.head_is_answer && !has_findings {
        reply = reply
            .children(writer.line(&question.head))
            .child(writer.lang.pick(" ", ""));
    }
    reply.children(writer.prose(Blocks::of(&answer.reply, &answer.why).get(writer.lang)))
}

//! A question whose replies are folded, so that answering needs no script and records nothing.

use zablab_lab::{Choice, Question};

use super::content::Blocks;
use super::writer::{Writer, div};
use crate::tree::{Element, element};

pub(super) fn question(writer: &Writer, question: &Question, reads_map: bool) -> Element {
    let kicker = if reads_map {
        writer.word("p", "Read the map", "看图作答")
    } else {
        writer.word("p", "Predict", "猜一猜")
    };
    let has_replies = question.answers.iter().any(|answer| answer.right);
    let answer = |(letter, answer): (char, &Choice)| {
        let label = element(if has_replies { "summary" } else { "p" })
            .child(element("b").child(letter.to_string()))
            .child(element("span").children(writer.line(&answer.text)));
        if !has_replies {
            return div("book-answer").child(label);
        }
        element("details")
            .class(if answer.right {
                "book-answer is-right"
            } else {
                "book-answer"
            })
            .with("name", format!("answer-{}", question.at))
            .child(label)
            .child(reply(writer, question, answer))
    };
    div("book-question")
        .child(kicker.class("book-kicker"))
        .child(element("h3").children(writer.line(&question.stem)))
        .children(('A'..).zip(&question.answers).map(answer))
}

fn reply(writer: &Writer, question: &Question, answer: &Choice) -> Element {
    let verdict = if answer.right {
        writer.word("b", "Right. ", "答对了。")
    } else {
        writer.word("b", "Not quite. ", "不对。")
    };
    let mut reply = div("book-reply book-prose").child(verdict);
    if !question.head_is_answer {
        reply = reply
            .children(writer.line(&question.head))
            .child(writer.lang.pick(" ", ""));
    }
    reply.children(writer.prose(Blocks::of(&answer.reply, &answer.why).get(writer.lang)))
}

//! Tests that converting a lesson folder to Markdown preserves its content.

use super::entries::Entries;
use super::guide::guide;
use super::{check_lesson, convert_lesson};
use crate::content::glossary::plain;
use crate::content::lesson::{Lesson, house_rules};
use zablab_store::base::Text;

const SCRIPT: &str = include_str!("../../../../../../../static/lesson-template/scenario.zab");
const TEXTS: &str = include_str!("../../../../../../../static/lesson-template/scenario.toml");

fn converted(script: &str, texts: &str) -> Lesson {
    let files = convert_lesson(script, texts).expect("the folder can be read");
    Lesson::read(files).expect("its Markdown has no error")
}

#[test]
fn script_chapters_question_and_task_come_through() {
    assert_eq!(check_lesson(SCRIPT, TEXTS), []);
    let (lesson, entries) = (
        converted(SCRIPT, TEXTS),
        Entries::read(TEXTS).expect("it is TOML"),
    );
    assert_eq!(lesson.script(), SCRIPT);
    assert_eq!(house_rules::flaws(&lesson, "template"), []);
    assert_eq!(Some(lesson.title.clone()), entries.text("title"));
    for (id, chapter) in &lesson.chapters {
        let was = |table: &str| plain(&entries.text(&format!("{table}.{id}")).unwrap_or_default());
        let texts = [&chapter.name, &chapter.caption, &chapter.next].map(Text::clone);
        assert_eq!(texts, ["beats", "captions", "next"].map(was));
    }
    let (new, old) = (
        lesson.guide.expect("it asks"),
        guide(&entries).expect("it asks"),
    );
    assert_eq!((&new.writes, &new.people), (&old.writes, &old.people));
    assert_eq!(
        (&new.challenge, &new.from, &new.tools),
        (&old.challenge, &old.from, &old.tools)
    );
    assert_eq!(new.hints, old.hints.iter().map(plain).collect::<Vec<_>>());
    let said = |guide: &crate::content::lesson::guide::Guide| {
        let question = &guide.questions[0];
        let answers = question
            .answers
            .iter()
            .map(|it| (plain(&it.text), plain(&it.why), it.right));
        let texts = [
            &question.stem,
            &question.hint,
            &question.head,
            &question.joined,
        ]
        .map(plain);
        (
            question.at.clone(),
            question.joins.clone(),
            texts,
            answers.collect::<Vec<_>>(),
        )
    };
    assert_eq!(said(&new), said(&old));
}

#[test]
#[ignore = "slow"]
fn signs_that_mean_something_in_markdown_stay_text() {
    const PIECES: [&str; 22] = [
        "a", "中", " ", "*", "_", "`", "\\", "[", "]", "(x)", "<b>", "&amp;", "#", ">", "-", "1.",
        "2)", "~~~", "!", "|", "+", "=",
    ];
    let count = PIECES.len();
    for number in 0..count.pow(3) {
        let text = [1, count, count * count]
            .map(|it| PIECES[number / it % count])
            .concat();
        let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
        let texts = format!("title.en = '{text}'\n[captions.one]\nen = '{text}'\n");
        let lesson = converted("ensemble servers=1\nbeat one\n", &texts);
        assert_eq!(lesson.chapters["one"].caption, Text::same(&*text));
        assert!(
            text.is_empty() || lesson.title.en == text,
            "{text}: {}",
            lesson.title.en
        );
    }
}

#[test]
fn a_wrong_answer_stays_wrong_for_the_check() {
    let texts = TEXTS.replace(
        "expect data /order \"paid\" on=1,2,3",
        "expect absent /order on=1",
    );
    assert_ne!(texts, TEXTS);
    assert!(!converted(SCRIPT, &texts).check().holds);
}

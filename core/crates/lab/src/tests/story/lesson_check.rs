//! Tests that mistakes in a lesson's files are found and reported with their location.

use crate::check_lesson;
use crate::scenarios::SCENARIOS;

const SCRIPT: &str = include_str!("../../../../../../static/lesson-template/scenario.zab");
const TEXTS: &str = include_str!("../../../../../../static/lesson-template/scenario.toml");

#[test]
#[ignore = "slow"]
fn our_lessons_are_right_and_so_is_what_a_new_one_begins_with() {
    assert_eq!(check_lesson(SCRIPT, TEXTS), []);
    let mut count = 0;
    for lesson in SCENARIOS {
        assert_eq!(lesson.check(), [], "{}", lesson.id);
        count += 1;
    }
    assert!(count > 0);
}

/// Replaces `was` by `is` in the lesson template's `scenario.toml`, and returns the one problem that the checker reports.
fn texts_with(was: &str, is: &str) -> String {
    assert!(TEXTS.contains(was), "{was}");
    one(SCRIPT, &TEXTS.replacen(was, is, 1))
}

/// Replaces `was` by `is` in the lesson template's script, and returns the one problem that the checker reports.
fn script_with(was: &str, is: &str) -> String {
    assert!(SCRIPT.contains(was), "{was}");
    one(&SCRIPT.replacen(was, is, 1), TEXTS)
}

fn one(script: &str, texts: &str) -> String {
    let flaws: Vec<String> = check_lesson(script, texts)
        .iter()
        .map(ToString::to_string)
        .collect();
    assert_eq!(flaws.len(), 1, "{flaws:#?}");
    flaws[0].clone()
}

#[test]
fn a_wrong_answer_is_not_what_happens() {
    let wrong = texts_with(
        "truth = ['expect data /order \"paid\" on=1,2,3']",
        "truth = ['expect absent /order on=1']",
    );
    assert!(
        wrong.starts_with("scenario.toml, question.1.truth: the marked answer is not what happens"),
        "{wrong}"
    );
    let refuted = texts_with(
        "refuted = ['expect absent /order on=1,2,3']",
        "refuted = ['expect role 3 leading']",
    );
    assert_eq!(
        refuted,
        "scenario.toml, question.1.a.refuted: this answer is called wrong, but it is what happens"
    );
    let two = texts_with("[question.1.a]", "[question.1.a]\nright = true");
    assert!(two.contains("2 answers have `right = true`"), "{two}");
}

#[test]
fn a_missing_language_is_named() {
    let missing = texts_with("zh = \"恢复供电\"\n", "");
    assert_eq!(
        missing,
        "scenario.toml, beats.back.en: beats.back.zh is missing: both languages count"
    );
}

#[test]
fn a_chapter_that_is_never_reached_is_named() {
    let texts = texts_with(
        "[beats.back]",
        "[beats.later]\nen = \"later\"\nzh = \"以后\"\n[beats.back]",
    );
    assert_eq!(
        texts,
        "scenario.toml, beats.later.en: never reached: the script has no `beat later`"
    );
    let failed = script_with("until leader within=20s", "until leader 9 within=20s");
    assert!(failed.starts_with("scenario.zab:"), "{failed}");
    let untrue = script_with("expect lost none", "expect role 1 down");
    assert!(untrue.contains("expect role 1 down"), "{untrue}");
}

#[test]
fn long_texts_unknown_words_and_lines_that_nobody_reads_are_named() {
    let long = format!("en = \"{}OK\"", "word ".repeat(45));
    let long = texts_with("en = \"OK\"", &long);
    assert_eq!(
        long,
        "scenario.toml, beats.ok.en: 46 words; at most 45 are read"
    );
    let word = texts_with("your write {on disk}", "your write {on tape}");
    assert!(word.contains("nobody explains {on tape}"), "{word}");
    let server = texts_with("But [S1],", "But [S7],");
    assert!(server.contains("there is no server [S7]"), "{server}");
    let line = texts_with("[end]", "nonsense");
    assert!(line.starts_with("scenario.toml:"), "{line}");
    let write = texts_with("path = \"/order\"", "path = \"/else\"");
    assert!(write.contains("client a never writes /else"), "{write}");
}

#[test]
fn what_nobody_would_read_is_named() {
    let key = texts_with("[question.1.a]", "joints = \"S1\"\n[question.1.a]");
    assert_eq!(
        key,
        "scenario.toml, question.1.joints: a lesson has no such key"
    );
    let server = texts_with("[question.1.a]", "joins = \"S1 S9\"\n[question.1.a]");
    assert_eq!(
        server,
        "scenario.toml, question.1.joins: there is no server S9"
    );
    let then = texts_with("\n[question.1.a]", "\nthen = \"back\"\n[question.1.a]");
    assert_eq!(
        then,
        "scenario.toml, question.1.then: the explanation would take the place of the last text: add a chapter"
    );
    let number = texts_with("[free.1]", "[free.2]");
    assert!(
        number.starts_with("scenario.toml, free.2: never read"),
        "{number}"
    );
    let claim = texts_with(
        "when = ['expect role 3 down']",
        "when = ['expect role 9 down']",
    );
    assert!(claim.starts_with("scenario.toml, free.1.when: "), "{claim}");
    let button = texts_with("en = \"Switch them on again\"", "en = \"Next\"");
    assert!(button.ends_with("say what will happen"), "{button}");
    let answer = texts_with("zh = \"还在，返回成功前就已落盘\"\n", "");
    assert!(answer.contains("question.1.b"), "{answer}");
}

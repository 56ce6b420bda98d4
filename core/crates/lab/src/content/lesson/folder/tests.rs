//! Tests that converting a lesson folder preserves its content, and that a mistake is named with
//! its place in the folder.

use super::ConvertedFolder;
use super::entries::Entries;
use crate::content::glossary::plain;
use crate::content::lesson::{Lesson, house_rules};
use zablab_store::base::Text;

const SCRIPT: &str = include_str!("sample/scenario.zab");
const TEXTS: &str = include_str!("sample/scenario.toml");

fn converted(script: &str, texts: &str) -> Lesson {
    let folder = ConvertedFolder::of(script, texts).expect("the folder can be read");
    Lesson::read(folder.files).expect("its Markdown has no error")
}

/// All that is wrong with a folder, each as `place: what`.
fn mistakes(script: &str, texts: &str) -> Vec<String> {
    let folder = match ConvertedFolder::of(script, texts) {
        Ok(folder) => folder,
        Err(flaw) => return vec![flaw.to_string()],
    };
    let problems = Lesson::read(folder.files.clone()).map_or_else(
        |problems| problems,
        |it| it.check_with(0, u64::MAX).problems,
    );
    let problems = (problems.iter()).map(|it| format!("{}: {}", folder.place_of(it), it.what.en));
    let flaws = folder.flaws.iter().map(ToString::to_string);
    flaws.chain(problems).collect()
}

#[test]
fn script_chapters_question_and_task_come_through() {
    assert_eq!(mistakes(SCRIPT, TEXTS), [""; 0]);
    let lesson = converted(SCRIPT, TEXTS);
    let entries = Entries::read(TEXTS).expect("it is TOML");
    let was = |key: &str| {
        let of = |lang: &str| entries.get(&format!("{key}.{lang}")).unwrap_or_default();
        plain(&Text::new(of("en"), of("zh")))
    };
    assert_eq!(lesson.script(), SCRIPT);
    assert_eq!(house_rules::flaws(&lesson, "sample"), []);
    assert_eq!(lesson.title, was("title"));
    for (id, chapter) in &lesson.chapters {
        let texts = [&chapter.name, &chapter.caption, &chapter.next].map(Text::clone);
        let keys = ["beats", "captions", "next"].map(|table| format!("{table}.{id}"));
        assert_eq!(texts, keys.map(|key| was(&key)));
    }
    let guide = lesson.guide.expect("it asks");
    let ([write], [question]) = (&guide.writes[..], &guide.questions[..]) else {
        panic!("it has one write and one question");
    };
    assert_eq!([&write.follow.client, &write.follow.path], ["a", "/order"]);
    assert_eq!(write.name, was("write.name"));
    assert_eq!(guide.people, [("a".to_owned(), Text::default())]);
    assert_eq!(guide.challenge, Some(was("end.challenge")));
    assert_eq!(guide.hints, [was("free.1")]);
    assert_eq!(question.at, "power-loss");
    assert_eq!(
        [&question.stem, &question.hint, &question.head].map(Text::clone),
        ["question.1", "question.1.hint", "question.1.head"].map(was)
    );
    let answers = question.answers.iter();
    assert_eq!(
        Vec::from_iter(answers.map(|it| (it.text.clone(), it.why.clone(), it.right))),
        [
            (was("question.1.a"), was("question.1.a.why"), false),
            (was("question.1.b"), was("question.1.b.why"), true),
        ]
    );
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
fn a_mistake_in_the_texts_is_named_with_its_key() {
    for (right, wrong, key, what) in [
        (
            "data /order \"paid\"",
            "absent /order",
            "question.1.truth",
            "marked right",
        ),
        (
            "absent /order on=1,2,3",
            "lost none",
            "question.1.a.refuted",
            "marked wrong",
        ),
        (
            "[question.1.a]",
            "[question.1.a]\nright = true",
            "question.1",
            "2 right answers",
        ),
        (
            "truth-at = \"back\"",
            "truth-at = \"bak\"",
            "question.1.truth-at",
            "no chapter",
        ),
        (
            "path = \"/order\"",
            "path = \"/else\"",
            "write",
            "no write of client",
        ),
        (
            "group = \"start\"",
            "group = \"strat\"",
            "group",
            "no such group",
        ),
        ("[end]", "[end]\nfrom = \"later\"", "end.from", "no chapter"),
        // The Markdown shows none of the following.
        (
            "zh = \"恢复供电\"\n",
            "",
            "beats.back.en",
            "beats.back.zh is missing",
        ),
        (
            "[beats.back]",
            "[beats.later]",
            "beats.later.en",
            "no `beat later`",
        ),
        (
            "at = \"power-loss\"",
            "at = \"later\"",
            "question.1.at",
            "no `beat later`",
        ),
        (
            "at = \"power-loss\"",
            "",
            "question.1.en",
            "question.1.at is missing",
        ),
        (
            "[question.1.b]",
            "[question.2.b]",
            "question.1.en",
            "b.en is missing",
        ),
        (
            "\nen = \"The power comes",
            "\n# \"",
            "question.1.a.en",
            "question.1.en is missing",
        ),
        (
            "challenge.",
            "# ",
            "free.1.en",
            "end.challenge.en is missing",
        ),
        ("truth-at", "truth-on", "question.1.truth-on", "no such key"),
        (
            "path = \"/order\"",
            "",
            "write.client",
            "write.path is missing",
        ),
        (
            "[end]",
            "[end]\ntools = ['power', 'axe']",
            "end.tools",
            "found \"axe\"",
        ),
        (
            "order = \"9\"",
            "order = \"last\"",
            "order",
            "expected a number",
        ),
    ] {
        assert!(TEXTS.contains(right), "{right}");
        let found = mistakes(SCRIPT, &TEXTS.replacen(right, wrong, 1));
        let place = format!("scenario.toml, {key}: ");
        let is_it = |it: &String| it.starts_with(&place) && it.contains(what);
        assert!(found.iter().any(is_it), "{key}: {found:#?}");
    }
}

#[test]
fn a_mistake_in_the_script_or_in_the_syntax_is_named_with_its_line() {
    let line_of = |text: &str, line: &str| 1 + text.lines().take_while(|it| *it != line).count();
    for (right, wrong) in [
        ("expect lost none", "expect role 1 down"),
        ("restart 2", "restart 1"),
        ("restart 2", "restrat 2"),
    ] {
        let found = mistakes(&SCRIPT.replace(right, wrong), TEXTS);
        let place = format!("scenario.zab:{}:", line_of(SCRIPT, right));
        assert!(
            matches!(&found[..], [it] if it.starts_with(&place)),
            "{found:#?}"
        );
    }
    let found = mistakes(SCRIPT, &TEXTS.replace("[end]", "nonsense"));
    let place = format!("scenario.toml:{}:", line_of(TEXTS, "[end]"));
    assert!(
        matches!(&found[..], [it] if it.starts_with(&place)),
        "{found:#?}"
    );
}

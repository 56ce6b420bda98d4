//! Tests that parse, check and play Markdown lessons as people write them.

mod answer_order;
mod fairness;
mod formulas;
mod images;
mod revision;

use std::sync::Arc;

use super::prose::plain;
use super::{Element, LESSON_BYTES_MAX, Lesson, LessonFiles, LessonProblem, Node};
use crate::{Action, Given, Handout, Lab};
use zablab_view::Lang;

const EXAMPLE: &str = include_str!("../../../../../../../static/examples/two-disks.md");
/// The first six lines of a lesson: a title, and a script that starts an ensemble and connects a client.
const TOP: &str = "# T\n```zab\nuntil quiet\nclient a server=3\nuntil quiet\n```\n";

fn try_read(lesson: &str, translation: Option<&str>) -> Result<Lesson, Vec<LessonProblem>> {
    Lesson::read(LessonFiles {
        lesson: lesson.to_owned(),
        translation: translation.map(str::to_owned),
    })
}

fn read(text: &str) -> Lesson {
    try_read(text, None).expect("the lesson has no error")
}

fn open(text: &str) -> Lab {
    Lab::open_lesson(Arc::new(read(text))).expect("its script runs")
}

fn next(lab: &mut Lab) {
    lab.dispatch(Action::Next { watch: false });
}

#[track_caller]
fn assert_problems(found: &[LessonProblem], expected: &[(u32, &str)]) {
    let fits = |(it, (line, words)): (&LessonProblem, &(u32, &str))| {
        it.line == *line && it.what.en.contains(words)
    };
    assert!(
        found.len() == expected.len() && found.iter().zip(expected).all(fits),
        "{found:#?}"
    );
}

/// The text of the only chapter.
fn prose(markdown: &str) -> Vec<Node> {
    let lesson = read(&format!("{TOP}## C\n{markdown}"));
    lesson.chapters["c"].prose.get(Lang::En).to_vec()
}

fn all_nodes(nodes: &[Node]) -> Vec<&Node> {
    let mut all = Vec::new();
    for node in nodes {
        all.push(node);
        if let Node::Element(_, inner) = node {
            all.extend(all_nodes(inner));
        }
    }
    all
}

#[test]
fn the_example_is_played_from_its_set_up_to_its_takeaway() {
    let checked = read(EXAMPLE).check();
    assert_eq!((checked.holds, checked.problems), (true, Vec::new()));

    let mut lab = Lab::open_story(None);
    lab.dispatch(Action::OpenLesson(Arc::new(read(EXAMPLE))));
    while lab.work(1_000) {}
    let told = lab.story_view();
    assert_eq!(
        (told.number, told.chapters.len(), told.questions),
        (1, 4, 2)
    );
    assert_eq!(told.title.zh, "Two disks of five: does the write survive?");
    assert_eq!(told.next.en, "Cut the network, and write");
    assert_eq!((lab.scenario(), lab.saved()), (None, None));

    next(&mut lab);
    next(&mut lab);
    let asked = lab.story_view().question.expect("it waits for an answer");
    let answers: Vec<&str> = asked.answers.iter().map(|it| &*it.text.en).collect();
    assert_eq!(answers, ["Yes, it is on disk", "No"]);
    assert!(!lab.script().contains("heal"), "the end is hidden");
    let shown = lab.frame().followed.clone().expect("`show` names it");
    assert_eq!(shown.durable_on.len(), 2);

    lab.dispatch(Action::Give(Given::Answer(0)));
    let said = "It is, but on two disks of five. A majority is three. The answer: No.";
    assert_eq!(lab.story_view().plain().en, said);
    next(&mut lab);
    lab.dispatch(Action::Give(Given::Answer(1)));
    next(&mut lab);
    let told = lab.story_view();
    assert!(told.is_end);
    let last = told.prose.get(Lang::En).last();
    std::assert_matches!(last, Some(Node::Element(Element::Takeaway, _)));
    assert_eq!(
        lab.results(),
        [("two-disks", Some(false)), ("new-leader", Some(true))]
    );
}

#[test]
fn other_spellings_give_the_same_lesson() {
    let meaning = |text: &str| {
        let lesson = read(text);
        assert_problems(lesson.warnings(), &[]);
        (lesson.title, lesson.script, lesson.chapters, lesson.guide)
    };
    let (title, body) = EXAMPLE.split_once('\n').expect("it has lines");
    let spellings = [
        EXAMPLE.replace('\n', "\r\n"),
        EXAMPLE.replace('\n', "\r"),
        format!("\u{feff}{EXAMPLE}"),
        EXAMPLE.replace("# ", "#\u{a0}"),
        EXAMPLE.replace("# ", "#\u{3000}"),
        EXAMPLE.replace("- [x]", "-\u{a0}[x]"),
        EXAMPLE.replace("- [", "-\u{3000}["),
        EXAMPLE.replace("- [ ] ", "- [\u{3000}]\u{a0}"),
        EXAMPLE.replace("- [", "* ["),
        EXAMPLE.replace("- [", "1. [").replace("  > ", "   > "),
        EXAMPLE.replace("\n- [x]", "\n\n- [X]"),
        EXAMPLE.replace("  > ", "\t> "),
        EXAMPLE.replace("  > ", "> "),
        EXAMPLE.replace("```", "~~~"),
        EXAMPLE
            .replace("```zab", "``` ZAB")
            .replace("button: ", "Button："),
        EXAMPLE
            .replace("{#healed}", "{ #healed }")
            .replace("at: healed", "at: #healed"),
        EXAMPLE.replace("## Healed", "<!-- Ask the class first. -->\n\n## Healed"),
        format!("---\ntitle: Week 7\nformat: html\ntags:\n  - zab\n---\n{EXAMPLE}"),
        format!("---\ntitle: \"{}\"\n---\n{body}", &title[2..]),
    ];
    for text in spellings {
        assert_eq!(meaning(&text), meaning(EXAMPLE), "{text}");
    }
}

#[test]
fn all_problems_come_at_once_with_their_lines() {
    let text = "#\n```zab\nuntil leadr\n```\n## One\n```lesson\nbuton: Go\nyou: a\n```\n\
        ```zab\ncrash 9 power\n```\n### Which?\n- [x] A\n- [x] B\n## Two {#2}\n### And now?\n";
    let expected = [
        (1, "no title"),
        (3, "leader"),
        (7, "Did you mean “button”"),
        (8, "before the first chapter"),
        (11, "9"),
        (13, "2 right answers"),
        (16, "cannot name this chapter"),
        (17, "no answers"),
    ];
    let problems = try_read(text, None).expect_err("it has errors");
    assert_problems(&problems, &expected);
    let errors = problems.iter().filter(|it| it.is_error).map(|it| it.line);
    assert_eq!(errors.collect::<Vec<_>>(), [3, 11, 13]);

    let refusal = |text: &str| try_read(text, None).expect_err("it is no lesson");
    assert_problems(&refusal("# Notes\nText."), &[(1, "no script")]);
    assert_problems(
        &refusal(&"x".repeat(LESSON_BYTES_MAX + 1)),
        &[(1, "256 KiB")],
    );
}

#[test]
fn a_block_whose_picture_stands_under_another_subheading_gets_a_warning() {
    let write = "```zab\na create /x \"1\"\nuntil quiet\n```\n";
    let question = "### Who leads?\n- [x] S3\n- [ ] S1\n";
    for (chapter, lines) in [
        (format!("### A\n{write}### B\n"), &[9][..]),
        (format!("{write}### A\n{write}### B\n{write}"), &[8, 13]),
        (format!("{question}### B\n{write}"), &[12]),
        (format!("### A\n### B\n{write}{write}"), &[]),
        (format!("### A\n{write}{question}### B\n"), &[]),
        (format!("### A\n{write}## D\n### B\n"), &[]),
        ("```zab\nexpect leader 3\n```\n### B\n".to_owned(), &[]),
    ] {
        let lesson = read(&format!("{TOP}## C\n{chapter}"));
        let checked = lesson.check_with(0, u64::MAX);
        let expected = Vec::from_iter(lines.iter().map(|it| (*it, "another subheading")));
        assert_problems(&checked.problems, &expected);
        assert!(checked.holds && lesson.warnings().is_empty(), "{chapter}");
    }
}

#[test]
fn an_ensemble_in_a_chapter_is_one_error_that_says_where_it_belongs() {
    let block = "```zab\n# Five.\nensemble servers=5\nuntil quiet\ncrash 5 power\n```\n";
    let advice = "above the first ## heading";
    for (text, expected) in [
        (format!("# T\n## C\n{block}"), &[(5, advice)][..]),
        (format!("# T\n## B\nText.\n## C\n{block}"), &[(7, advice)]),
        (
            format!("# T\n## C\n{}", block.replace("crash 5", "crash 6")),
            &[(5, advice), (7, "not 6")],
        ),
        (
            format!("{TOP}## C\n```zab\nensemble servers=3\n```\n"),
            &[(9, "must be the first command")],
        ),
    ] {
        assert_problems(&try_read(&text, None).expect_err("it is wrong"), expected);
    }
}

#[test]
fn the_check_finds_answers_that_are_not_what_happens() {
    let text = format!(
        "{TOP}## C\n### Who?\n- [x] S1 `expect leader 1`\n- [ ] S3 `expect leader 3`\n\
         - [ ] Both `expect leader 3` `expect leader 1`\n- [ ] S2 `expect leeder 2`\n```zab check\nexpect leader 2\n```\n"
    );
    let checked = read(&text).check();
    let expected = [
        (9, "marked right"),
        (10, "marked wrong"),
        (12, "leader"),
        (14, "fails"),
    ];
    assert_problems(&checked.problems, &expected);
    assert!(!checked.holds);
    assert_problems(&read(&text).check_within(10).problems, &[(12, "leader")]);

    let nowhere = read(&EXAMPLE.replace("at: healed", "at: heeled")).check();
    assert!(!nowhere.holds && nowhere.problems[0].what.en.contains("no chapter “heeled”"));
}

#[test]
fn the_check_warns_of_a_claim_that_holds_only_by_chance() {
    let lesson = |wait: &str| {
        let script = format!("a create /x \"1\"\n{wait}\nexpect stored /x on=1,2,3");
        read(&format!("{TOP}## C\n```zab\n{script}\n```\n")).check()
    };
    let mut waits = (1..40).map(|ms| lesson(&format!("run {ms}ms")));
    let lucky = waits
        .find(|it| it.holds)
        .expect("the write is stored in the end");
    assert_problems(&lucky.problems, &[(11, "depends on luck")]);
    assert_problems(&lesson("until stored /x on=1,2,3").problems, &[]);
}

#[test]
fn a_script_that_stops_names_the_line_of_the_file() {
    let lesson = read(&format!("{TOP}## C\nText.\n\n```zab\nrestart 1\n```\n"));
    let problems = lesson.check().problems;
    assert_problems(&problems, &[(11, "server 1 is up")]);
    assert!(problems[0].is_error);
    let mut lab = Lab::open_story(Some("leader-dies"));
    lab.dispatch(Action::OpenLesson(Arc::new(lesson)));
    while lab.work(1_000) {}
    let notice = lab.notice().expect("it says why");
    assert!(
        notice.text.en.starts_with("Line 11 of the lesson"),
        "{notice:?}"
    );
    assert_eq!(lab.scenario().as_deref(), Some("leader-dies"));
}

#[test]
fn chapters_and_questions_at_one_moment_come_one_by_one() {
    let ask = |stem: &str| format!("### {stem}\n- [x] Yes\n- [ ] No\n");
    let text = format!(
        "{TOP}## A\nOne.\n## B\nTwo.\n{}{}## C\nThree.\n",
        ask("P?"),
        ask("Q?")
    );
    let mut lab = open(&text);
    let mut seen = Vec::new();
    for _ in 0..4 {
        let told = lab.story_view();
        seen.push(format!(
            "{} {} {}",
            told.number,
            told.plain().en.trim(),
            told.is_end
        ));
        lab.dispatch(Action::Give(Given::Answer(0)));
        next(&mut lab);
    }
    assert_eq!(
        seen,
        [
            "1 One. false",
            "2 Two. P? false",
            "3 Q? false",
            "4 Three. true"
        ]
    );
    assert_eq!(lab.results().len(), 2);

    let mut lab = open(&text);
    lab.dispatch(Action::Go("beat:c".to_owned()));
    assert_eq!(lab.story_view().text.en, "Three.");
    assert_eq!(lab.anchor().to_string(), "beat:c");
    lab.dispatch(Action::SeekBeat("a".to_owned()));
    assert_eq!(lab.story_view().text.en, "One.");
    let handout: Vec<String> = Handout::of(&lab, false)
        .chapters
        .into_iter()
        .map(|it| it.moment.text.en)
        .collect();
    assert_eq!(handout, ["One.", "Two.", "", "Three."]);
}

#[test]
fn pace_move_takes_one_press_for_each_move() {
    let presses = |settings: &str| {
        let write = "```zab\na create /x \"1\"\nuntil reply a\n```\n";
        let mut lab = open(&format!("{TOP}## C\n```lesson\n{settings}\n```\n{write}"));
        let moves = lab.story_view().moves.of;
        let presses = (1..50).find(|_| {
            next(&mut lab);
            lab.story_view().is_end
        });
        (presses, moves)
    };
    assert_eq!(presses("").0, Some(1));
    let (presses, moves) = presses("pace: move");
    assert!(
        moves > 3 && presses == Some(moves),
        "{presses:?} for {moves}"
    );
}

#[test]
fn html_stays_text_and_only_web_links_are_links() {
    let html = "<script>alert(1)</script>";
    assert_eq!(plain(&prose(html)), html);
    assert_eq!(
        plain(&prose("a <img src=x onerror=y> b")),
        "a <img src=x onerror=y> b"
    );
    let is_link = |address: &str| {
        let nodes = prose(&format!("[here](<{address}>)"));
        assert_eq!(plain(&nodes), "here");
        all_nodes(&nodes)
            .iter()
            .any(|it| matches!(it, Node::Element(Element::Link(_), _)))
    };
    for address in [
        "week8.md",
        "../a?at=beat:x",
        "#at=beat:x",
        "HTTPS://zookeeper.apache.org/doc",
    ] {
        assert!(is_link(address), "{address}");
    }
    for address in [
        "javascript:x",
        " JavaScript:x",
        "java&#9;script:x",
        "javascript&colon;x",
        "data:text/html,x",
    ] {
        assert!(!is_link(address), "{address}");
    }
    assert_eq!(
        plain(&prose(&format!("{} deep", ">".repeat(50_000)))),
        "deep"
    );
}

#[test]
fn servers_and_terms_are_recognised_and_brackets_are_text() {
    let text =
        "The Leader S3 and the leader of {S1, S2} [Junqueira 2011] use /log, S3x and `zxid`.";
    let nodes = prose(text);
    let marked = all_nodes(&nodes).into_iter().filter_map(|node| match node {
        Node::Server(word) | Node::Term { word, .. } => Some(&**word),
        _ => None,
    });
    assert_eq!(marked.collect::<Vec<_>>(), ["Leader", "S3", "S1", "S2"]);
    let spoken = open(&format!("{TOP}## C\n{text}")).story_view().plain().en;
    assert_eq!(spoken, text.replace('`', ""));
}

#[test]
fn a_translation_gives_the_other_language_unless_it_does_not_match() {
    let text = format!("{TOP}## C\nText.\n### Who?\n- [ ] Nobody\n- [x] S3\n");
    let chinese =
        "# 标题\n## 第一章\n过半的服务器\n已经落盘。\n### 是谁？\n- [ ] 没有人\n- [x] S3\n";
    let both = try_read(&text, Some(chinese)).expect("it has no error");
    let caption = &both.chapters["c"].caption;
    assert_eq!(
        (&*caption.en, &*caption.zh),
        ("Text.", "过半的服务器已经落盘。")
    );
    assert_eq!((both.lang(), read(&text).lang()), (None, Some(Lang::En)));

    let short =
        try_read(&text, Some(&chinese.replace("- [ ] 没有人\n", ""))).expect("it only warns");
    assert_problems(short.warnings(), &[(2, "as many questions and answers")]);
    assert!(short.warnings()[0].in_translation && short.title().zh == "T");

    let alone = read(&chinese.replace("# 标题\n", &TOP.replace("# T", "# 标题")));
    assert_eq!(alone.lang(), Some(Lang::Zh));
    assert!(alone.chapters.contains_key("chapter-1"));
}

#[test]
fn a_task_without_a_goal_is_free_play_from_its_chapter() {
    let task = "## Task: break it\nLose the write.\n```task\nfrom: two-disks\n```\n\
        ```zab solution\nwipe 4\n```\n";
    let mut lab = open(&format!("{EXAMPLE}\n{task}"));
    lab.dispatch(Action::Go("beat:healed".to_owned()));
    let told = lab.story_view();
    assert_eq!(
        told.challenge.map(|it| it.en).as_deref(),
        Some("Lose the write.")
    );
    assert!(!lab.script().contains("wipe"));
    lab.dispatch(Action::FreePlay);
    assert!(lab.has_hands());
    assert_eq!(Ok(lab.transport().step), lab.place_of("beat:two-disks"));
}

#[test]
fn a_hint_that_is_left_out_gets_a_warning_at_its_line() {
    let with = |hints| {
        let hints = "hint: Look again.\n".repeat(hints);
        read(&format!(
            "{TOP}## C\nText.\n## Task: T\n```task\n{hints}```\n"
        ))
    };
    assert_problems(with(8).warnings(), &[]);
    assert_problems(with(9).warnings(), &[(19, "8 hints")]);
}

#[test]
fn keep_takes_the_luck_out_of_a_power_loss() {
    let lesson = |keep: &str, fact: &str| {
        let script = format!(
            "crash 1 power at=after-write {keep}\na create /x \"1\"\nuntil crash 1\nexpect {fact} /x on=1"
        );
        format!("{TOP}## C\n```zab\n{script}\n```\n")
    };
    for (keep, fact, is_torn) in [
        ("keep=none", "not stored", false),
        ("keep=all", "stored", false),
        ("keep=torn", "not stored", true),
    ] {
        let text = lesson(keep, fact);
        assert_problems(&read(&text).check().problems, &[]);
        let lab = open(&text);
        let timeline = &lab.run().branch().timeline;
        let mut outcomes = timeline
            .steps(0..timeline.len())
            .into_iter()
            .flat_map(|it| it.outcomes.clone());
        let torn = outcomes.find_map(|outcome| match outcome {
            zablab_sim::world::step::Outcome::Died { lost, .. } => {
                Some(lost?.files.iter().any(|it| it.torn))
            }
            _ => None,
        });
        assert_eq!(torn, Some(is_torn), "{keep}");
    }
    for fact in ["stored", "not stored"] {
        assert_eq!(read(&lesson("", fact)).check().problems.len(), 1, "{fact}");
    }
}

#[test]
fn a_lesson_stays_the_teachers_at_a_question_however_its_beat_is_spelled() {
    for beat in ["beat q", "beat q # pause", "BEAT  q"] {
        let question = "Text.\n\n### Why?\n\n- [x] Yes\n- [ ] No\n";
        let later = "## End\n```zab\ncrash 1 power\n```\n";
        let lab = open(&format!(
            "{TOP}## Q\n```zab\n# up to beat q\n{beat}\nrun 1s\n```\n{question}{later}"
        ));
        assert!(lab.is_asking(), "{beat}");
        let script = lab.player().run.branch().source.clone();
        let script = script.expect("only the reader's own run has no source");
        assert!(script.ends_with(&format!("\n{beat}\n")), "{script}");
    }
}

/// A lesson whose `map` block begins on line 13, between the writes to `/y` and `/z`.
fn with_map(keys: &str) -> String {
    let script = "```zab\na create /x\na create /y\nuntil quiet\n```";
    format!("{TOP}## C\n{script}\n```map\n{keys}\n```\n## Later\n```zab\na create /z\n```\n")
}

#[test]
fn an_empty_map_is_of_the_last_write_up_to_its_chapter_and_leaves_the_script_alone() {
    let lesson = try_read(&with_map(""), Some("# 题\n## 一\n## 二\n")).expect("it has no error");
    assert_problems(&lesson.check_with(0, u64::MAX).problems, &[]);
    assert_eq!(
        lesson.script(),
        read(&with_map("").replace("```map", "```text")).script()
    );
    assert_eq!(lesson.map_at("later"), None);
    let mut explorer = lesson.map_at("c").expect("it has a map").explorer();
    explorer.advance(2_000);
    let map = lesson.with_wording(|it| explorer.view(it));
    assert!(
        map.expect("its columns are known")
            .subject
            .en
            .ends_with("/y")
    );
}

#[test]
fn a_map_that_cannot_be_made_fails_the_check_with_its_line() {
    for (keys, line, words) in [
        ("write: x", 14, "path of a znode"),
        ("write: /x\nfact: leader", 15, "one write or one fact"),
        ("to: later", 14, "start, c."),
        ("fault: fire", 14, "power, kill"),
        ("repair-after: 5", 14, "such as 5s"),
        ("compare: force-sink=no", 14, "force-sync"),
        ("write: /z", 13, "/z"),
        ("fact: leeder", 13, "leeder"),
        ("from: #c\nto: start", 13, "Swap"),
    ] {
        let checked = read(&with_map(keys)).check_with(0, u64::MAX);
        assert_problems(&checked.problems, &[(line, words)]);
        assert!(!checked.holds, "{keys}");
    }
    for (text, line, words) in [
        (with_map("faults: kill"), 14, "Did you mean “fault”"),
        (with_map("```\n```map"), 15, "one map"),
        (format!("{TOP}```map\n```\n"), 7, "one map"),
    ] {
        assert_problems(read(&text).warnings(), &[(line, words)]);
    }
}

#[test]
fn any_language_tag_marks_the_text_and_a_name_of_a_language_is_reported() {
    let in_language =
        |tag: &str| format!("---\nlang: {tag}\n---\n{TOP}## C\n日本語の文章です。漢字が多い。\n");
    let tags = |lesson: &Lesson| [Lang::En, Lang::Zh].map(|it| lesson.lang_tag(it).to_owned());
    for (written, tag, side) in [
        ("ja", "ja", Lang::En),
        ("'pt_BR'", "pt-BR", Lang::En),
        ("zh-TW", "zh-TW", Lang::Zh),
        ("ZH", "zh-CN", Lang::Zh),
    ] {
        let lesson = read(&in_language(written));
        assert_eq!(
            (tags(&lesson), lesson.lang()),
            ([tag; 2].map(str::to_owned), Some(side))
        );
        assert_problems(lesson.warnings(), &[]);
    }
    let translated =
        try_read(&in_language("es"), Some("# 标题\n## 章\n")).expect("it has no error");
    assert_eq!(tags(&translated), ["es", "zh-CN"]);
    assert_problems(
        read(&in_language("Spanish")).warnings(),
        &[(2, "such as en, zh, es")],
    );
}

//! Tests of homework, from the teacher's lesson to the table of grades.

mod corrections;
mod platforms;
mod variants;

use std::sync::Arc;

use zablab_store::base::Lang;
use zablab_view::inspect::Operation;

use super::*;
use crate::content::task::TaskAction;
use crate::{Action, Command, Given, Lab};

const EXAMPLE: &str = include_str!("../../../../../../../static/examples/homework.md");
const CHINESE_EXAMPLE: &str =
    include_str!("../../../../../../../static/examples/homework.zh-CN.md");

fn lesson(text: &str) -> Lesson {
    let (lesson, translation) = (text.to_owned(), None);
    Lesson::read(LessonFiles {
        lesson,
        translation,
    })
    .expect("it is a lesson")
}

fn homework() -> Homework {
    let carried = Homework::from_fragment(
        "homework=12345-7_21453-7_13425-7_41523-7",
        &Arc::new(lesson(EXAMPLE)),
    );
    carried.and_then(Result::ok).expect("it is homework")
}

fn student(name: &str) -> Student {
    Student::named(name).expect("it is a name")
}

fn begin(homework: &Homework, name: &str, kept: &str) -> Assignment {
    Assignment::begin(homework, student(name), kept).expect("the variant can be read")
}

/// Returns the hand-in of a student who answers every question correctly, and solves the task like the example lesson's
/// solution.
fn perfect(homework: &Homework, name: &str) -> HandIn {
    let work = begin(homework, name, "");
    let right = |lesson: &Arc<Lesson>| {
        let all = lesson.graded_questions();
        all.map(|it| it.answers.iter().position(|it| it.right).map(Given::Answer))
            .collect::<Vec<_>>()
    };
    let [first, second] = [4, 5].map(|it| work.hand_in().variant.number_of(it));
    HandIn {
        answers: right(&work.parts()[0]),
        practice: work.parts()[1..].iter().flat_map(right).collect(),
        claims_solved: true,
        actions: format!("crash {first} power\ncrash {second} power\nstep 2000\n"),
        ..work.hand_in().clone()
    }
}

#[test]
#[ignore = "slow"]
fn the_link_carries_the_variants_and_no_solution() {
    assert_link_carries_variants_and_no_solution(EXAMPLE);
    assert_link_carries_variants_and_no_solution(CHINESE_EXAMPLE);
}

#[test]
fn the_link_carries_no_comment_and_hand_ins_from_a_link_that_did_still_fit() {
    let commented = lesson(&format!("{EXAMPLE}\n<!-- Most of them pick B. -->\n"));
    let homework = Homework::of(&commented).expect("it has questions");
    let carried = LessonFiles::from_fragment(&homework.fragment()).and_then(Result::ok);
    assert!(
        !carried
            .expect("it is whole")
            .lesson
            .contains("Most of them")
    );
    let earlier = read(rewrite::without_solution(commented.files())).expect("it is a lesson");
    assert!(earlier.files().lesson.contains("Most of them"));
    let earlier = Homework::with(Arc::new(earlier), homework.variants.clone());
    assert_eq!(
        perfect(&earlier.expect("it is homework"), "Li"),
        perfect(&homework, "Li")
    );
}

fn assert_link_carries_variants_and_no_solution(example: &str) {
    let mut files = lesson(
        &example
            .replace('\n', "\r\n")
            .replace("zab solution", "ZAB  Solution"),
    )
    .files()
    .clone();
    files.translation = Some(files.lesson.clone());
    let homework =
        Homework::of(&Lesson::read(files).expect("it is a lesson")).expect("it has questions");
    let fragment = homework.fragment();
    let carried = LessonFiles::from_fragment(&fragment)
        .and_then(Result::ok)
        .expect("it is whole");
    assert!(!format!("{carried:?}").contains("crash 4 power"));
    let carried = Arc::new(Lesson::read(carried).expect("it is a lesson"));
    assert!(carried.task().is_some_and(|it| !it.has_solution()));
    assert_eq!(
        Homework::from_fragment(&fragment, &carried),
        Some(Ok(homework))
    );
    assert_eq!(Homework::from_fragment("lesson=x", &carried), None);
    for damaged in [
        "homework=",
        "homework=123-7",
        "homework=11234-7",
        "homework=12345-7_",
    ] {
        assert!(
            matches!(Homework::from_fragment(damaged, &carried), Some(Err(_))),
            "{damaged}"
        );
    }
}

#[test]
fn another_spelling_of_a_name_gets_the_same_work_and_a_class_gets_every_variant() {
    for names in [
        [
            "José Müller-Li",
            "  jose\u{301}  MU\u{308}LLER li",
            "\u{feff}JoseMullerLi",
        ],
        ["s2026 0042", "Ｓ２０２６００４２", "S2026-0042\u{3000}"],
        ["张三", "张 三", "张\u{3000}三\u{200b}"],
    ] {
        assert!(
            names
                .iter()
                .all(|it| student(it).key() == student(names[0]).key()),
            "{names:?}"
        );
    }
    assert!(
        ["", " - ", &"x".repeat(81)]
            .iter()
            .all(|it| Student::named(it).is_err())
    );
    let homework = homework();
    let parts = |name| begin(&homework, name, "").parts().to_vec();
    assert_eq!(parts("S 1042"), parts("ｓ１０４２"));
    assert_ne!(parts("s1042")[1..], parts("s1043")[1..]);
    let mut counts = vec![0; homework.variant_count()];
    for number in 0..100 * counts.len() {
        counts[homework.variant_of(&student(&format!("2026{number:04}")))] += 1;
    }
    assert!(counts.iter().all(|it| (75..125).contains(it)), "{counts:?}");
}

#[test]
fn a_wrong_practice_line_and_a_lesson_with_nothing_to_grade_are_refused() {
    let with = |line: &str| {
        Homework::of(&lesson(&format!(
            "# T\n```lesson\n{line}\n```\n```zab\nrun 1s\n```\n"
        )))
    };
    assert_eq!(
        with("practice：４ Sync、commit").map(|it| it.points_max()),
        Ok(4)
    );
    for line in [
        "practice: 21",
        "practice: election",
        "practice: 2 elections",
    ] {
        assert!(
            with(line).is_err_and(|it| it.en.contains("election, commit")),
            "{line}"
        );
    }
    assert!(with("").is_err_and(|it| it.en.contains("nothing to grade")));
}

#[test]
fn the_first_answer_and_the_best_attempt_are_kept_and_come_back() {
    let (homework, mut lab) = (homework(), Lab::open_story(None));
    let mut work = begin(&homework, "Ann", "");
    let act = |work: &mut Assignment, lab: &mut Lab, action| {
        lab.dispatch(action);
        while lab.work(u64::MAX) {}
        *work = work.after(lab).unwrap_or_else(|| work.clone());
    };
    work.open(0, Some("two-disks"), &mut lab);
    act(&mut work, &mut lab, Action::Give(Given::Answer(0)));
    lab.forget_answers();
    act(&mut work, &mut lab, Action::Give(Given::Answer(1)));
    assert_eq!(work.hand_in().answers, [Some(Given::Answer(0)), None]);

    let mut work = begin(&homework, "ANN", &work.hand_in().to_string());
    work.open(0, None, &mut lab);
    assert_eq!(lab.results(), [("two-disks", Some(false))]);
    act(&mut work, &mut lab, Action::Next { watch: false });
    act(&mut work, &mut lab, Action::Give(Given::Answer(2)));
    act(&mut work, &mut lab, Action::FreePlay);
    for server in [4, 5].map(|it| crate::ServerId(work.hand_in().variant.number_of(it))) {
        let operation = Operation::Do(Command::Crash {
            server,
            kind: crate::CrashKind::Power,
        });
        act(
            &mut work,
            &mut lab,
            Action::Act {
                operation,
                watch: false,
            },
        );
    }
    act(&mut work, &mut lab, Action::NextChapter);
    act(&mut work, &mut lab, Action::Task(TaskAction::Restart));
    assert_eq!(
        (work.progress().of_lesson(), work.next_part(&lab)),
        ((3, 3), Some(1))
    );
    work.open(1, None, &mut lab);
    act(&mut work, &mut lab, Action::Give(Given::Skipped));

    let kept = work.hand_in().to_string();
    let again = begin(&homework, "ann", &kept);
    again.open(0, None, &mut lab);
    assert!(lab.task().is_some_and(|it| it.is_solved));
    assert_eq!(
        (again.progress(), again.next_practice()),
        (work.progress(), Some(2))
    );
    assert_eq!(
        begin(&homework, "Bob", &kept).progress().of_lesson(),
        (0, 3)
    );
    let row = Gradebook::new(homework).grade(again.hand_in());
    let watched = row
        .replay
        .as_ref()
        .and_then(AttemptReplay::lab)
        .expect("it has actions");
    assert!(watched.shot().is_some() && watched.task().is_some_and(|it| it.is_solved));
    assert_eq!(
        (row.faults(), row.points(), row.notes),
        (Some(2), 2, Vec::new())
    );
}

#[test]
fn the_chinese_example_is_the_same_homework_and_gives_the_same_points() {
    let english = homework();
    let chinese = Homework::from_fragment(&english.fragment(), &Arc::new(lesson(CHINESE_EXAMPLE)));
    let chinese = chinese.and_then(Result::ok).expect("it is homework");
    assert_eq!(chinese.version(), english.version());
    let hand_in = perfect(&chinese, "张三");
    let row = Gradebook::new(chinese).grade(&hand_in);
    assert_eq!((row.points(), row.notes), (6, Vec::new()));
}

#[test]
fn each_bad_file_gets_a_clear_row_and_the_others_are_graded() {
    let homework = homework();
    let file = |name: &str| perfect(&homework, name).to_string();
    let with_actions = |name: &str, actions: &str| {
        HandIn {
            actions: actions.to_owned(),
            ..perfect(&homework, name)
        }
        .to_string()
    };
    let with_detour = |name: &str| {
        with_actions(
            name,
            &format!("heal\nheal\n{}", perfect(&homework, name).actions),
        )
    };
    let variant = |name: &str| homework.variant_of(&student(name));
    let mut others = (0..).map(|it| format!("Copy {it}"));
    let copier = others
        .find(|it| variant(it) != variant("Ann"))
        .expect("there are variants");
    let twin = others
        .find(|it| variant(it) == variant("Ann"))
        .expect("there are few variants");
    let mut book = Gradebook::new(homework.clone());
    let files = [
        (
            with_detour("Ann"),
            "solved",
            6,
            format!("Same actions as {twin}"),
        ),
        (
            with_detour(&twin),
            "solved",
            6,
            "Same actions as Ann".to_owned(),
        ),
        (file("Bo"), "solved", 6, String::new()),
        (file("Cy"), "solved", 6, String::new()),
        (
            with_actions("Edited", "step 5"),
            "not solved",
            5,
            "but the replay fails".to_owned(),
        ),
        (
            file("Ann").replace("Ann", &copier),
            "not graded",
            0,
            format!("another variant ({})", variant("Ann") + 1),
        ),
        (
            String::new(),
            "not graded",
            0,
            "The file is empty".to_owned(),
        ),
        (
            with_actions("Hours", "run 1000h"),
            "not solved",
            5,
            "longer than".to_owned(),
        ),
        (
            with_actions(
                "Budget",
                "crash 1 power\nrestart 1\ncrash 1 power\ncrash 2 power",
            ),
            "not solved",
            5,
            "fault".to_owned(),
        ),
        (
            with_actions("Verb", "cut 1 2"),
            "not solved",
            5,
            "does not allow".to_owned(),
        ),
        (
            with_actions("Typo", "crush 1"),
            "not solved",
            5,
            "Action 1".to_owned(),
        ),
        (
            file("Cut").replace("\nend", ""),
            "not graded",
            0,
            "cut off".to_owned(),
        ),
        (
            file("New").replace("hand-in 1", "hand-in 2"),
            "not graded",
            0,
            "newer ZabLab".to_owned(),
        ),
        (
            HandIn {
                version: 1,
                title: "Week 3".to_owned(),
                ..perfect(&homework, "Old")
            }
            .to_string(),
            "not graded",
            0,
            "“Week 3”".to_owned(),
        ),
        (
            "%PDF-1.7".to_owned(),
            "not graded",
            0,
            "Not a hand-in".to_owned(),
        ),
        (
            "x".repeat(HAND_IN_BYTES_MAX + 1),
            "not graded",
            0,
            "Too large".to_owned(),
        ),
    ];
    for (at, (text, ..)) in files
        .iter()
        .enumerate()
        .chain(files.iter().enumerate().take(2))
    {
        book.add(&at.to_string(), Ok(text.as_bytes()));
    }
    let rows = book.rows();
    assert_eq!(rows.len(), files.len());
    for row in rows {
        let (_, verdict, points, note) = &files[row.file.parse::<usize>().expect("it is a number")];
        assert_eq!(
            (&*row.verdict().en, row.points()),
            (*verdict, *points),
            "{}",
            row.note().en
        );
        assert!(
            row.note().en.contains(note),
            "{}: {}",
            row.name,
            row.note().en
        );
    }
    book.add("again", Ok(file("A N N").as_bytes()));
    assert!(
        book.rows()[..]
            .iter()
            .filter(|it| it.note().en.contains("One of 2 files"))
            .count()
            == 2
    );
}

#[test]
fn a_hand_in_survives_mail_programs_and_editors() {
    let hand_in = HandIn {
        answers: vec![Some(Given::Skipped), None],
        ..perfect(&homework(), "张 José")
    };
    let text = hand_in.to_string();
    let utf16 = [0xfeff]
        .into_iter()
        .chain(text.encode_utf16())
        .flat_map(u16::to_le_bytes);
    for changed in [
        text.clone().into_bytes(),
        utf16.collect(),
        format!("\u{feff}{}", text.replace('\n', " \r\n\r\n")).into_bytes(),
        text.trim_end()
            .replace('\n', "\r")
            .replace(' ', "\u{a0}")
            .into_bytes(),
        format!(
            "Subject: week 7\nname: Eve\n\n> {}\n-- \nSent from my phone",
            text.replace('\n', "\n> ")
        )
        .into_bytes(),
        text.replace("name: ", "Name：")
            .replace("? -", "？ –")
            .into_bytes(),
    ] {
        assert_eq!(
            HandIn::read(&changed).as_ref(),
            Ok(&hand_in),
            "{}",
            String::from_utf8_lossy(&changed)
        );
    }
    let latin: Vec<u8> = text.replace('张', "").chars().map(|it| it as u8).collect();
    assert!(HandIn::read(&latin).is_err_and(|it| it.en.contains("UTF-8")));
}

#[test]
fn a_spreadsheet_reads_names_as_text() {
    let homework = homework();
    let mut book = Gradebook::new(homework.clone());
    for name in ["=SUM(A1)", "+1", "-2", "@x", "＝y", "z;=1", "张三, \"3\""] {
        book.add("a.txt", Ok(perfect(&homework, name).to_string().as_bytes()));
    }
    book.add("=empty.txt", Ok(b""));
    let csv = book.csv(Lang::En);
    assert!(csv.starts_with(
        "\u{feff}Name,Variant,Points,Out of,Task,Faults,Q1,Q2,P1,P2,P3,Answers,Note,File\r\n"
    ));
    for start in [
        "'=SUM(A1),",
        "'+1,",
        "'-2,",
        "'@x,",
        "'＝y,",
        "\"z;'=1\",",
        "\"张三, \"\"3\"\"\",",
    ] {
        let line = csv.lines().find(|it| it.starts_with(start)).expect(start);
        assert!(line.contains(",6,6,solved,2,1,1,1,1,1,B C "), "{line}");
    }
    assert!(csv.contains("\r\n'=empty.txt,,,,not graded,,,,,,,,The file is empty,'=empty.txt\r\n"));
}

#[test]
fn equal_actions_get_no_note_if_they_go_straight_to_the_goal_or_most_of_the_class_has_them() {
    let homework = homework();
    let noted = |detours: &[usize]| {
        let mut book = Gradebook::new(homework.clone());
        let names = (0..).map(|it| format!("Student {it}"));
        let names = names.filter(|it| homework.variant_of(&student(it)) == 0);
        for (name, detour) in names.zip(detours) {
            let mut hand_in = perfect(&homework, &name);
            hand_in.actions.insert_str(0, &"heal\n".repeat(*detour));
            book.add(&name, Ok(hand_in.to_string().as_bytes()));
        }
        let rows = book.rows();
        assert!(rows.iter().all(|it| it.faults().is_some()));
        rows.iter().filter(|it| !it.notes.is_empty()).count()
    };
    assert_eq!(noted(&[0, 0]), 0);
    assert_eq!(noted(&[0, 0, 0, 1, 1]), 0);
    assert_eq!(noted(&[0, 3, 3, 3]), 0);
    assert_eq!(noted(&[0, 0, 0, 3, 3, 4]), 2);
}

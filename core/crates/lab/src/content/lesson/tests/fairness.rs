//! Measures how well a reader who knows nothing can guess the answers of the bundled lessons.

use zablab_view::Lang;

use super::{Lesson, TOP, read};
use crate::{Group, Library};

/// By how many percentage points a rule of thumb may beat chance. A course has few questions, so
/// its figures vary more.
const OVERALL_MAX: f64 = 10.0;
const COURSE_MAX: f64 = 20.0;

/// A guesser ranks each answer by its place and its text, and picks one of the highest at random.
type Rank = fn(i64, &str) -> i64;

const RULES: [(&str, Rank); 6] = [
    ("shortest", |_, text| -(text.chars().count() as i64)),
    ("longest", |_, text| text.chars().count() as i64),
    ("first", |place, _| -place),
    ("last", |place, _| place),
    ("No", |_, text| says_no(text).into()),
    ("no reason", |_, text| (!gives_reason(text)).into()),
];

/// The answers of a question as they are shown, each with whether it is right.
type Answers = Vec<(String, bool)>;

fn says_no(text: &str) -> bool {
    let word = text.split(|sign: char| !sign.is_alphabetic()).next();
    matches!(
        word,
        Some("No" | "Not" | "Nothing" | "Nobody" | "None" | "Never" | "Neither")
    ) || text.starts_with(['不', '没', '否'])
        || text.starts_with("无法")
}

/// A reason follows a conjunction, a colon, or a short verdict such as "Yes,".
fn gives_reason(text: &str) -> bool {
    let conjunctions = ["because", "since", ", as ", ", so ", "因为", "所以"];
    let parts = text.split_once([',', '，', '。']).or(text.split_once(". "));
    conjunctions.iter().any(|word| text.contains(word))
        || text.contains([':', ';', '：', '；'])
        || parts.is_some_and(|(verdict, rest)| verdict.chars().count() <= 4 && !rest.is_empty())
}

fn shown(lesson: &Lesson, lang: Lang) -> Vec<Answers> {
    let questions = lesson.guide.iter().flat_map(|guide| &guide.questions);
    let answers = questions.map(|question| {
        let order = lesson.answer_order(question).into_iter();
        order
            .map(|at| &question.answers[at])
            .map(|answer| (answer.text.get(lang).to_owned(), answer.right))
            .collect()
    });
    answers.collect()
}

fn points_over_chance(questions: &[Answers], rank: Rank) -> f64 {
    let gain = |answers: &Answers| {
        let ranked = (0..)
            .zip(answers)
            .map(|(place, (text, is_right))| (rank(place, text), *is_right));
        let highest = ranked.clone().map(|(rank, _)| rank).max();
        let picked = ranked.filter(|(rank, _)| Some(*rank) == highest);
        let right = picked.clone().filter(|(_, is_right)| *is_right).count();
        right as f64 / picked.count() as f64 - 1.0 / answers.len() as f64
    };
    100.0 * questions.iter().map(gain).sum::<f64>() / questions.len() as f64
}

fn rules_above(limit: f64, questions: &[Answers]) -> Vec<&'static str> {
    assert!(!questions.is_empty());
    let above = RULES
        .into_iter()
        .filter(|(_, rank)| points_over_chance(questions, *rank) > limit);
    above.map(|(name, _)| name).collect()
}

#[test]
fn no_rule_of_thumb_answers_the_bundled_questions() {
    let library = Library::default();
    let cards = library.cards();
    let lessons = cards
        .iter()
        .map(|card| library.lesson(&card.id).expect("it is bundled"));
    let lessons: Vec<_> = lessons.collect();
    let courses = Group::ALL.into_iter().filter(|group| group.is_course());
    let heads = RULES.map(|(name, _)| format!("{name:>10}")).concat();
    println!("points over chance questions{heads}");
    let mut unfair = Vec::new();
    for course in courses.map(Some).chain([None]) {
        let (name, limit) = course.map_or(("all", OVERALL_MAX), |it| (it.id(), COURSE_MAX));
        for lang in [Lang::En, Lang::Zh] {
            let own = lessons
                .iter()
                .filter(|lesson| course.is_none() || lesson.group == course);
            let questions: Vec<Answers> = own.flat_map(|lesson| shown(lesson, lang)).collect();
            let cells =
                RULES.map(|(_, rank)| format!("{:+10.0}", points_over_chance(&questions, rank)));
            println!(
                "{name:12}{:6}{:10}{}",
                lang.tag(),
                questions.len(),
                cells.concat()
            );
            unfair.extend(
                rules_above(limit, &questions)
                    .into_iter()
                    .map(|rule| (name, lang, rule)),
            );
        }
    }
    assert_eq!(unfair, []);
}

#[test]
fn the_measure_finds_each_rule_that_works() {
    for (answers, rules) in [
        (
            ["[ ] It is kept", "[x] Lost", "[ ] It waits"],
            &["shortest"][..],
        ),
        (["[ ] Kept", "[x] It is lost", "[ ] Open"], &["longest"]),
        (["[x] S1", "[ ] S2", "[ ] S3"], &["first"]),
        (["[ ] S1", "[ ] S2", "[x] S3"], &["last"]),
        (["[ ] Now", "[x] Never", "[ ] Always"], &["No"]),
        (["[ ] 会", "[x] 不会", "[ ] 有时会"], &["No"]),
        (
            ["[ ] S1: new", "[x] The leader", "[ ] S2 because of its id"],
            &["no reason"],
        ),
        (
            ["[ ] 在，已落盘", "[x] 已经被删掉", "[ ] 在，有三份"],
            &["no reason"],
        ),
        (["[ ] S1", "[x] S2", "[ ] S3"], &[]),
    ] {
        let lesson = read(&format!("{TOP}## C\n### Q\n- {}\n", answers.join("\n- ")));
        assert_eq!(
            rules_above(COURSE_MAX, &shown(&lesson, Lang::En)),
            rules,
            "{answers:?}"
        );
    }
}

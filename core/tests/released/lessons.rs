//! Released Markdown lessons, units, homework and practice cases still ask the same questions and give the same grades.

use std::fs;
use std::process::Command;
use std::sync::Arc;

use serde_json::{Value, json};
use zablab_core::base::Lang;
use zablab_core::lab::course::{Course, CourseFiles, UnitRecord, without_waiting};
use zablab_core::lab::exam::{Exam, ExamPlan, ExamQuestion};
use zablab_core::lab::homework::{Assignment, Homework, Student};
use zablab_core::lab::lesson::{Lesson, LessonFiles, Node};
use zablab_core::lab::practice::{Case, PracticeKind};
use zablab_core::lab::scenarios::Scenario;
use zablab_core::lab::task::{Attempt, Judge};
use zablab_core::lab::{Lab, Question};
use zablab_core::scenario::{Action, parse};
use zablab_tests::released::Release;
use zablab_tests::{Extent, sweep};

use crate::{bundled_id, each_entry, go, is_played, list, same, text};

/// The first release that had these kinds of files.
const RELEASE: &str = "c084987e";

#[test]
#[ignore = "slow"]
fn lesson_files_keep_their_questions_and_tasks() {
    each_entry(
        RELEASE,
        "lessons.json",
        |_| true,
        |release, path, then| {
            let lesson = read(release, path)?;
            same("the title", &json!(lesson.title().en), &then["title"])?;
            asks_the_same(lesson, then)
        },
    );
}

/// Hand-ins and the scores of units name questions and answers by position, so today's lessons must keep those positions.
#[test]
#[ignore = "slow"]
fn bundled_lessons_keep_their_ids_questions_and_tasks() {
    let is_bundled = |path: &str| bundled_id(path).is_some();
    each_entry(RELEASE, "lessons.json", is_bundled, |_, path, then| {
        let today = bundled_id(path).and_then(Scenario::find);
        asks_the_same(today.ok_or("there is no such lesson")?.lesson(), then)
    });
}

#[test]
#[ignore = "slow"]
fn practice_links_give_the_same_run_and_right_answer() {
    each_entry(
        RELEASE,
        "practice.json",
        |_| true,
        |_, link, then| {
            let case = link.trim_start_matches("?practice=").parse::<Case>();
            let case = case.map_err(|why| why.en)?;
            if commands(case.lesson().script())? != commands(text(&then["script"]))? {
                return Err(format!("it used to be: {}", then["situation"]));
            }
            let answers = case.answers().iter().map(|it| (&*it.text.en, it.is_right));
            same_answers(&answers.collect::<Vec<_>>(), then)
        },
    );
}

sweep!(exam_numbers_give_the_same_cases_and_key);
fn exam_numbers_give_the_same_cases_and_key(extent: Extent) {
    let is_wanted = |number: &str| extent == Extent::Whole || number == "4711";
    each_entry("932e9f6c", "exams.json", is_wanted, |_, number, then| {
        let kinds = list(&then["kinds"])
            .iter()
            .map(text)
            .map(PracticeKind::from_name);
        let mut exam = Exam::new(ExamPlan {
            kinds: kinds.collect::<Option<_>>().ok_or("a kind is unknown")?,
            questions: list(&then["key"][0]).len(),
            variants: list(&then["key"]).len(),
            level: then["level"].as_u64().map(|level| level as u8),
            seed: number.parse().expect("it is a number"),
        });
        while exam.work() {}
        let entry = |ExamQuestion { case, .. }: &ExamQuestion| {
            format!("{case} {}", char::from(b'A' + case.right() as u8))
        };
        let key = exam
            .variants()
            .map(|sheet| Value::from_iter(sheet.iter().map(entry)));
        same("the key", &key.collect(), &then["key"])
    });
}

#[test]
fn a_lesson_keeps_its_image_in_a_link_and_in_a_single_file() {
    for release in Release::since("932e9f6c") {
        let drawing = release.text("static/examples/quorums.svg");
        let encoded = data_encoding::BASE64.encode(drawing.as_bytes());
        let url = format!("data:image/svg+xml;base64,{encoded}");
        let file = read(&release, "lessons/with-image.md").expect("it can be read");
        for lesson in [carried(&fragment(&release, "image")), Arc::new(file)] {
            let mut lab = Lab::open_lesson(lesson).expect("it runs");
            assert_eq!(go(&mut lab, "beat:quorums-overlap"), Ok(()));
            assert!(has_image(lab.story_view().prose.get(Lang::En), &url));
        }
    }
}

fn has_image(nodes: &[Node], url: &str) -> bool {
    nodes.iter().any(|node| match node {
        Node::Image(image) => image.data_url() == url,
        Node::Element(_, children) => has_image(children, url),
        _ => false,
    })
}

sweep!(
    #[ignore = "slow"]
    hand_ins_get_the_same_grades
);
fn hand_ins_get_the_same_grades(extent: Extent) {
    each_entry(
        RELEASE,
        "grades.json",
        |it| is_played(extent, it) || it.starts_with("links/"),
        grade,
    );
}

#[test]
fn links_carry_their_lessons() {
    for release in Release::since(RELEASE) {
        for (name, path, chapter) in [
            ("lesson", "static/examples/two-disks.md", "beat:two-disks"),
            (
                "translated",
                "static/scenarios/leader-dies.md",
                "beat:copies",
            ),
        ] {
            let lesson = carried(&fragment(&release, name));
            assert_eq!(Ok(&*lesson), read(&release, path).as_ref());
            let mut lab = Lab::open_lesson(lesson).expect("it runs");
            assert_eq!(go(&mut lab, chapter), Ok(()));
        }
    }
}

#[test]
fn a_unit_opens_from_its_link_with_the_score_that_a_reader_had() {
    for release in Release::since(RELEASE) {
        let fragment = fragment(&release, "unit");
        let files = CourseFiles::from_fragment(&fragment).expect("it holds a unit");
        let files = files.expect("it is whole");
        let reading = without_waiting(Course::read(files.unit.clone(), &files, None));
        let unit = reading.and_then(|it| it.course).expect("it can be read");
        let titles: Vec<&str> = unit.parts.iter().map(|it| &*it.title.en).collect();
        assert_eq!(titles, ["The leader dies", "Two disks of five"]);
        assert_eq!(unit.part_in(&fragment), Some(1));
        let score = UnitRecord::read(&unit, &release.text("unit-record.txt")).score();
        assert_eq!((score.right, score.answered, score.finished), (2, 3, 1));
    }
}

#[test]
fn a_student_continues_the_homework_of_a_link() {
    for release in Release::since(RELEASE) {
        let fragment = fragment(&release, "homework");
        let homework = Homework::from_fragment(&fragment, &carried(&fragment));
        let homework = homework.expect("it holds homework").expect("it is whole");
        let student = Student::named("amara okafor").expect("it is a name");
        let work = Assignment::begin(&homework, student, &release.text("homework/perfect.txt"));
        assert!(work.expect("it begins").progress().is_complete());
    }
}

/// Reads a lesson of an archive, with its translation if that is there.
pub fn read(release: &Release, path: &str) -> Result<Lesson, String> {
    let translation = release.root().join(path).with_extension("zh.md");
    let files = LessonFiles {
        lesson: release.text(path),
        translation: fs::read_to_string(translation).ok(),
    };
    Lesson::read(files).map_err(|problems| format!("{problems:?}"))
}

fn asks_the_same(lesson: Lesson, then: &Value) -> Result<(), String> {
    if let Some(solution) = then["task"]["solution"].as_str() {
        let outcome = Judge::new(&lesson).and_then(|it| it.replay(&Attempt::parse(solution)?));
        if !outcome.map_err(|why| why.en)?.is_solved {
            return Err("the released solution no longer solves the task".to_owned());
        }
    }
    let questions = questions(lesson);
    for (at, then) in list(&then["questions"]).iter().enumerate() {
        let question = questions.get(at).ok_or("a question is missing")?;
        same(
            "the chapter of a question",
            &json!(question.at),
            &then["at"],
        )?;
        let answers = question.answers.iter().map(|it| (&*it.text.en, it.right));
        same_answers(&answers.collect::<Vec<_>>(), then)?;
    }
    Ok(())
}

/// Only homework lists the questions of a lesson. Naming its variant saves the search for all of them.
fn questions(lesson: Lesson) -> Vec<Question> {
    let config = parse(lesson.script()).expect("it was read").config();
    let fragment = format!(
        "homework={}-7",
        &"123456789"[..config.ensemble.voters.len()]
    );
    let homework = Homework::from_fragment(&fragment, &Arc::new(lesson)).and_then(Result::ok);
    let homework = homework.expect("the variant fits");
    homework.questions().into_iter().cloned().collect()
}

/// An answer may be reworded, but it may not move, and the same one must be right.
fn same_answers(answers: &[(&str, bool)], then: &Value) -> Result<(), String> {
    let right = answers.iter().position(|it| it.1);
    same("the right answer", &json!(right), &then["right"])?;
    for (at, old) in list(&then["answers"]).iter().enumerate() {
        let answer = answers.get(at).ok_or("an answer is missing")?;
        if answer.0 != text(old) && answers.iter().any(|it| it.0 == text(old)) {
            return Err(format!("the answer {old} has moved"));
        }
    }
    Ok(())
}

/// What a script does, without the lines that only present it.
pub fn commands(script: &str) -> Result<Vec<Action>, String> {
    let program = parse(script).map_err(|error| error.to_string())?;
    let acts = |it: &&Action| matches!(it, Action::Ensemble(_) | Action::Perform(_));
    Ok(program.actions().filter(acts).cloned().collect())
}

/// `lesson` is a lesson's file, the id of a bundled one, or a file that holds a link.
fn grade(release: &Release, lesson: &str, then: &Value) -> Result<(), String> {
    let lesson = match lesson.starts_with("links/") {
        true => format!("zablab.html{}", release.text(lesson).trim()),
        false => lesson.to_owned(),
    };
    let output = Command::new(env!("CARGO_BIN_EXE_zablab"))
        .args(["lesson", "grade", &lesson, text(&then["folder"]), "--json"])
        .current_dir(release.root())
        .output()
        .map_err(|error| error.to_string())?;
    let rows = serde_json::from_slice::<Value>(&output.stdout);
    let rows = rows.map_err(|_| String::from_utf8_lossy(&output.stderr))?;
    for (at, row) in list(&then["rows"]).iter().enumerate() {
        for (key, value) in row.as_object().expect("it is an object") {
            same(&format!("`{key}` of row {at}"), &rows[at][key], value)?;
        }
    }
    Ok(())
}

fn fragment(release: &Release, name: &str) -> String {
    let link = release.text(&format!("links/{name}.txt"));
    link.trim().trim_start_matches('#').to_owned()
}

pub fn carried(fragment: &str) -> Arc<Lesson> {
    let files = LessonFiles::from_fragment(fragment).expect("it holds a lesson");
    Arc::new(Lesson::read(files.expect("it is whole")).expect("it can be read"))
}

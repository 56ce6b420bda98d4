//! A program that uses what the release 932e9f6c added for Rust programs. It is never adapted: when
//! it no longer compiles or passes, the promise of compatibility is broken.

use std::future::ready;

use zablab_core::history::Keep;
use zablab_core::lab::course::without_waiting;
use zablab_core::lab::exam::{Exam, ExamPlan};
use zablab_core::lab::explore::{FaultKind, Outcome};
use zablab_core::lab::lesson::{Lesson, LessonFiles};
use zablab_core::lab::map::MapAction;
use zablab_core::lab::practice::PracticeKind;
use zablab_core::lab::{Action, Group, Lab};
use zablab_core::live::{RunReplay, is_run_file};
use zablab_core::view::{self, Lang, Text};

const SCRIPT: &str = "zablab 1
ensemble servers=3 latency=2ms fsync=5ms
until quiet
client a server=1
until quiet
a create /x \"1\"
until quiet
beat written
";

fn act(lab: &mut Lab, action: Action) {
    lab.dispatch(action);
    while lab.work(1_000) {}
}

fn after_a_write() -> Lab {
    let mut lab = Lab::open_story(None);
    act(&mut lab, Action::Load(SCRIPT.to_owned()));
    act(&mut lab, Action::Go("beat:written".to_owned()));
    lab
}

#[test]
fn a_confirmed_write_survives_in_the_failure_map() {
    let mut lab = after_a_write();
    act(&mut lab, Action::Map(MapAction::Open(None)));
    let cell = MapAction::Select("s1-s2-s3".to_owned(), "reply-a".to_owned());
    act(&mut lab, Action::Map(cell));
    let map = lab.map().expect("it is open");
    assert_eq!(map.request.fault, FaultKind::Power);
    let run = map.run.as_ref().expect("a cell is selected");
    assert_eq!(run.outcome, Outcome::Confirmed);
}

#[test]
fn a_typed_line_becomes_part_of_the_run() {
    let mut lab = after_a_write();
    let typed = Action::Type {
        client: "a".to_owned(),
        text: "create /typed two".to_owned(),
        watch: false,
    };
    act(&mut lab, typed);
    assert!(lab.script().contains("a create /typed"));
    assert!(Lab::gallery().iter().any(|card| card.group == Group::Using));
}

#[test]
fn an_exam_has_the_planned_questions() {
    let mut exam = Exam::new(ExamPlan {
        kinds: vec![PracticeKind::Election],
        questions: 1,
        variants: 2,
        level: Some(2),
        seed: 7,
    });
    while exam.work() {}
    let levels: Vec<u8> = exam.variants().map(|sheet| sheet[0].case.level()).collect();
    assert_eq!(levels, [2, 2]);
}

#[test]
fn a_lesson_takes_in_its_image() {
    let files = LessonFiles {
        lesson: "# Title\n\n```zab\nuntil quiet\n```\n\n## One\n\n![A dot](dot.svg)\n".to_owned(),
        translation: None,
    };
    let drawing = b"<svg xmlns='http://www.w3.org/2000/svg'><circle r='1'/></svg>";
    let loading = files.with_images(|_address| ready(Some(Ok(drawing.to_vec()))));
    let (files, _failures) = without_waiting(loading).expect("nothing waits");
    let lesson = Lesson::read(files).expect("the lesson is correct");
    assert!(lesson.files().lesson.contains("data:image/svg+xml;base64,"));
}

#[test]
fn the_beginning_of_a_run_file_is_replayed() {
    let file = "zablab live 1\nensemble servers=3\nat 1s+0\nbeat ready\n";
    assert!(is_run_file(file.as_bytes()) && !is_run_file(SCRIPT.as_bytes()));
    let mut replay = RunReplay::new(Keep::NoHistory);
    replay.feed(file);
    replay.advance(u64::MAX, &mut ());
    assert!(replay.runner().is_some());
}

/// `view::text` is also a module, so an import of that name would not notice a missing macro.
#[test]
fn the_macros_of_the_view_make_texts() {
    let text: Text = view::text!("leader", "领导者");
    assert_eq!(text.get(Lang::En), "leader");
    assert_eq!(
        view::say!(Lang::En, "{n} votes", "{n} 票"; n = 2_u32),
        "2 votes"
    );
}

//! A reader's progress record and the links into the courses keep their meaning.

use serde_json::json;
use zablab_core::lab::course::{Course, CourseFiles, LinkTarget, as_unit, without_waiting};
use zablab_core::lab::scenarios::Scenario;
use zablab_core::lab::{Given, Group, Lab};
use zablab_lab::progress::Progress;
use zablab_tests::released::{self, Release};

use crate::{each_entry, follow, same, text};

/// The first release that had the record and these links.
const RELEASE: &str = "80d0e2ea";

#[test]
fn a_record_keeps_its_place_lessons_and_answers() {
    let stored = Release::unpack(RELEASE).text("progress.txt");
    let read = Progress::read(&stored).expect("its format is known");
    let mut record = Progress::read(&read.to_string()).expect("it was just written");
    let ids = ["leader-dies", "znodes", "election"];
    let lessons = ids.map(|id| Scenario::find(id).expect("it is bundled").lesson());
    for lesson in &lessons {
        record.drop_outdated(lesson);
    }
    assert_eq!(record, read, "no answer is lost");
    assert_eq!(ids.map(|id| record.is_finished(id)), [true, true, false]);
    assert_eq!(ids.map(|id| record.is_solved(id)), [true, false, false]);
    assert_eq!(Vec::from_iter(record.missed()), ["znodes", "election"]);
    let given: [&[Given]; 3] = [
        &[Given::Answer(0)],
        &[Given::Answer(1); 3],
        &[Given::Skipped],
    ];
    for (lesson, then) in lessons.iter().zip(given) {
        let now = Vec::from_iter(record.responses(lesson).into_iter().map(|it| it.1));
        assert!(now.starts_with(then), "{now:?}");
    }
    let place = record.place.expect("it has a place");
    assert_eq!(place.lesson, "election");
    assert_eq!(
        follow(&format!("?s=election#at=beat:{}", place.chapter)),
        Ok(())
    );
}

/// The page of 0.8.0 offered this file after a failed save. It is also the text that it stored.
#[test]
fn a_saved_file_opens_with_the_same_answers() {
    let file = std::fs::read(released::folder().join("progress/4d669788.txt"));
    let file = file.expect("it is committed");
    assert!(Progress::is_file(&file));
    let mut record = Progress::default();
    record.merge(&Progress::from_file(&file).expect("its format is known"));
    for (id, is_finished, answers) in [
        ("leader-dies", true, &[("power-loss", 0)][..]),
        (
            "election",
            false,
            &[("first", 1), ("logs", 1), ("stopped", 1)],
        ),
    ] {
        let lesson = Scenario::find(id).expect("it is bundled").lesson();
        let then = (answers.iter()).map(|&(at, choice)| (at.to_owned(), Given::Answer(choice)));
        assert_eq!(record.responses(&lesson), Vec::from_iter(then));
        assert_eq!(record.is_finished(id), is_finished);
    }
    assert!(record.missed().eq(["leader-dies", "election", "election"]));
    let place = record.place.expect("it has a place");
    assert_eq!([place.lesson, place.chapter], ["election", "stopped"]);
}

#[test]
fn the_parts_of_a_course_lead_to_the_same_lessons() {
    each_entry(
        RELEASE,
        "courses.json",
        |_| true,
        |_, id, then| {
            let group = Group::ALL.into_iter().find(|group| group.id() == id);
            let unit = group.and_then(|group| as_unit(&Lab::gallery(), group));
            let unit = unit.ok_or("there is no such course")?;
            let reading = without_waiting(Course::read(unit, &CourseFiles::default(), None));
            let course = reading
                .and_then(|it| it.course)
                .ok_or("it cannot be read")?;
            for (link, lesson) in then.as_object().expect("it is an object") {
                let (_, fragment) = link.split_once('#').expect("it has a fragment");
                let part = course.part_in(fragment).map(|at| &course.parts[at].target);
                let Some(LinkTarget::BuiltIn(now)) = part else {
                    return Err(format!("{link} leads to no lesson"));
                };
                same(link, &json!(now), lesson)?;
                if let Some((_, moment)) = fragment.split_once("&at=") {
                    follow(&format!("?s={}#at={moment}", text(lesson)))?;
                }
            }
            Ok(())
        },
    );
}

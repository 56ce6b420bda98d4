//! Tests of the setting `draw`, and of the keywords that stand in for it.

use std::sync::Arc;

use zablab_view::Lang;
use zablab_view::moves::MoveEvent;
use zablab_view::stage::Picture;

use crate::content::lesson::{Lesson, LessonFiles};
use crate::{Handout, Library, speaks_of_marks};

const DELETION: &str = "disk 1 delete file=log.100000001\nrun 10ms";

fn lesson(settings: &str, script: &str, text: &str) -> Arc<Lesson> {
    let lesson = format!(
        "# S1\n```lesson\n{settings}\n```\n\
         ```zab\nensemble servers=3 latency=2ms fsync=5ms\nuntil quiet\nclient a server=3\n\
         a create /x \"1\"\nuntil quiet\ncrash 1 process\n```\n\
         ## S1 {{#gone}}\n```zab\n{script}\n```\n{text}\n"
    );
    let files = LessonFiles {
        lesson,
        translation: None,
    };
    Arc::new(Lesson::read(files).expect("it is valid"))
}

fn picture(settings: &str, text: &str) -> Picture {
    let handout = Handout::of_lesson(&lesson(settings, DELETION, text), None).expect("it runs");
    let part = handout.chapters.last().expect("it has chapters");
    part.moment.shot.animation(1220, 600, Lang::En).at(u32::MAX)
}

#[test]
fn a_lost_log_is_drawn_alike_in_any_wording() {
    let listed = picture("", "An operator deletes a log file of S1.");
    let file = [
        ("kind", "file"),
        ("id", "S1/log.100000001"),
        ("state", "deleted"),
    ];
    let file = file.map(|(name, value)| format!(r#"data-{name}="{value}""#));
    assert!(listed.to_svg("").contains(&file.join(" ")));
    assert_eq!(picture("", "An operator deletes a logfile of S1."), listed);
    assert_eq!(picture("", "运维人员删除了 S1 的一个日志文件。"), listed);
    assert_ne!(picture("", "S1 has another profile."), listed);
}

#[test]
fn the_setting_takes_the_place_of_the_keywords() {
    for setting in ["draw: files, epochs", "Draw：Epoch、FILE"] {
        assert_eq!(lesson(setting, DELETION, "Gone.").warnings(), []);
        assert_eq!(picture(setting, "Gone."), picture("", "An epoch file."));
    }
    assert_eq!(
        picture("draw: plain", "An epoch file."),
        picture("", "Gone.")
    );
}

#[test]
fn the_setting_unfolds_what_the_group_would_fold() {
    let shows_discovery = |settings: &str| {
        let lesson = lesson(settings, "restart 1\nuntil quiet", "S1 gets a DIFF.");
        let handout = Handout::of_lesson(&lesson, None).expect("it runs");
        let mut topics = handout.chapters.iter().flat_map(|it| &it.topics);
        topics.any(|it| it.has(MoveEvent::Discovery))
    };
    assert!(!shows_discovery("group: disks"));
    assert!(shows_discovery("group: disks\ndraw: catch-ups"));
}

#[test]
fn an_unknown_word_is_reported_with_its_line_and_ignored() {
    for setting in ["draw:", "draw: flies", "draw: files, flies"] {
        let lesson = lesson(setting, DELETION, "A file.");
        let [warning] = lesson.warnings() else {
            panic!("{setting}: {:?}", lesson.warnings());
        };
        assert_eq!(warning.line, 3);
        assert!(warning.what.en.contains("files") && warning.what.zh.contains("files"));
        assert_eq!(picture(setting, "A file."), picture("", "A file."));
    }
}

#[test]
fn catching_up_is_not_taken_for_a_watch() {
    assert!(speaks_of_marks("Watches fire once.", "watch"));
    assert!(!speaks_of_marks("S1 catches up.", "watch"));
}

#[test]
fn every_bundled_lesson_says_what_is_drawn() {
    let library = Library::default();
    for card in library.cards().iter() {
        let lesson = library.lesson(&card.id).expect("it is bundled");
        assert!(
            lesson.drawn.is_authored,
            "{}.md needs the setting draw",
            card.id
        );
    }
}

//! Checks the warnings for a chapter that asks for the bytes of a record.

use zablab_core::lab::Handout;
use zablab_core::lab::lesson::{Lesson, LessonFiles};

#[test]
fn the_author_is_warned_of_bytes_that_are_missing_or_shown_in_another_chapter() {
    let warnings = |show: &str, next: &str| {
        let lesson = format!(
            "# Bytes\n```zab\nuntil quiet\nclient a\nuntil quiet\n```\n## One\n```lesson\n\
             show: {show}\n```\n```zab\na create /p\nuntil quiet\n```\nA write.\n## Two\n{next}Done.\n"
        );
        let files = LessonFiles {
            lesson,
            translation: None,
        };
        let problems = Handout::picture_problems(&Lesson::read(files).expect("it is valid"));
        assert!(problems.iter().all(|it| it.line == 9));
        String::from_iter(problems.iter().map(|it| &*it.what.en))
    };
    let run = "```zab\nrun 1s\n```\n";
    assert_eq!(warnings("S1/e1·2, Bytes", run), "");
    for show in ["bytes", "S1/e1·9, bytes", "S9/e1·2, bytes"] {
        assert!(warnings(show, run).starts_with("No bytes"), "{show}");
    }
    assert!(warnings("S1/e1·2, bytes", "").contains("the same moment"));
}

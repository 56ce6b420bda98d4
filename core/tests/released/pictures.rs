//! The settings `picture`, `opening` and `draw` of released lessons keep their effects.

use std::sync::Arc;

use serde_json::Value;
use zablab_core::base::Lang;
use zablab_core::lab::lesson::{Lesson, LessonFiles};
use zablab_lab::{Handout, Still};
use zablab_tests::released::Release;

use crate::{each_entry, lessons, printed_json, text};

#[test]
#[ignore = "slow"]
fn articles_show_the_pictures_that_their_authors_chose() {
    each_entry("313934a9", "pictures.json", |_| true, same_pictures);
}

fn same_pictures(release: &Release, path: &str, then: &Value) -> Result<(), String> {
    let lesson = Arc::new(lessons::read(release, path)?);
    let played = Handout::of_lesson(&lesson, None).ok_or("it does not run")?;
    for (chapter, setting) in then["pictures"].as_object().expect("it is an object") {
        let printed = played.chapters.iter().find(|it| it.id == *chapter);
        let still = printed.and_then(|it| it.still.as_ref());
        let still = still.ok_or_else(|| format!("{chapter} has no picture"))?;
        let fits = match setting.as_str() {
            Some("end") => still.kind == Still::AtRest,
            Some("last") => still.kind == Still::LastMove,
            Some(words) => still.moment.line.en.contains(words),
            // This is a topic. The picture counts as the author's only if a move has that topic.
            None => still.kind != Still::AtRest,
        };
        if !(fits && still.is_authored) {
            return Err(format!("{chapter} does not show {setting}"));
        }
    }
    let documents = printed_json(release, &format!("lesson render {path} --out out --json"))?;
    let opening = format!("data-key-chapter={}", then["opening"]);
    match release.text(text(&documents[0])).contains(&opening) {
        true => Ok(()),
        false => Err(format!("it does not open with {}", then["opening"])),
    }
}

/// Pictures and moves may change, so each word is only compared with `plain`, under today's code.
#[test]
#[ignore = "slow"]
fn each_word_of_draw_changes_what_is_drawn() {
    let release = Release::unpack("93423480");
    let file = release.text("lessons/draw.md");
    let line = file.lines().find(|it| it.starts_with("draw: "));
    let line = line.expect("it has the setting");
    let drawn_with = |setting: &str| {
        let files = LessonFiles {
            lesson: file.replace(line, setting),
            translation: None,
        };
        let lesson = Arc::new(Lesson::read(files).expect("it can be read"));
        assert_eq!(lesson.warnings(), [], "{setting}");
        let played = Handout::of_lesson(&lesson, None).expect("it runs");
        let moves = Vec::from_iter(played.chapters.iter().map(|it| it.moves.len()));
        let shots = played.chapters.iter().map(|it| &it.moment.shot);
        let pictures = shots.map(|it| it.animation(1_220, 600, Lang::En).at(u32::MAX));
        (moves, Vec::from_iter(pictures))
    };
    let plain = drawn_with("draw: plain");
    assert!(plain != drawn_with(""), "`plain` overrules the keywords");
    let words = Vec::from_iter(line.trim_start_matches("draw: ").split(", "));
    release.assert_each(&words, |word| {
        match drawn_with(&format!("draw: {word}")) == plain {
            true => Err("it has no effect".to_owned()),
            false => Ok(()),
        }
    });
}

//! The settings `picture` and `opening` of released lessons choose the same pictures.

use std::sync::Arc;

use serde_json::Value;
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
        let details = played.details.iter().find(|it| it.id == *chapter);
        let still = details.and_then(|it| it.still.as_ref());
        let still = still.ok_or_else(|| format!("{chapter} has no picture"))?;
        let fits = match text(setting) {
            "end" => still.kind == Still::AtRest,
            "last" => still.kind == Still::LastMove,
            words => still.moment.line.en.contains(words),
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

//! One screen has one name for a write, a client and a state.

use super::*;
use crate::{Direction, Given};
use zablab_view::Lang;

const LANGS: [Lang; 2] = [Lang::En, Lang::Zh];
const FORWARD: Action = Action::Move {
    direction: Direction::Forward,
    watch: false,
};

/// The labels of the stage, its table for screen readers, its sentence and the result.
fn on_stage(lab: &Lab, lang: Lang) -> Vec<String> {
    let shot = lab.shot().expect("the stage is shown");
    let labels = shot.animation(1220, 600, lang).labels();
    let mut all: Vec<String> = labels.into_iter().map(|it| it.text).collect();
    all.extend(shot.table(lang).rows.concat());
    let result = lab.story_view().consequence.unwrap_or_default();
    all.extend([&shot.line, &result.head, &result.text].map(|it| it.get(lang).to_owned()));
    all
}

/// Collects what `read` finds at each move of a lesson, in both languages.
fn throughout(mut lab: Lab, read: impl Fn(&Lab, Lang) -> Vec<String>) -> Vec<String> {
    let mut all = Vec::new();
    for _ in 0..200 {
        all.extend(LANGS.into_iter().flat_map(|lang| read(&lab, lang)));
        if lab.is_asking() {
            lab.dispatch(Action::Give(Given::Skipped));
        } else if lab.story_view().is_end {
            break;
        }
        lab.dispatch(FORWARD);
    }
    all
}

#[track_caller]
fn assert_words(said: &[String], wanted: &[&str], unwanted: &[&str]) {
    let find = |word: &str| said.iter().find(|it| it.contains(word));
    for word in wanted {
        assert!(find(word).is_some(), "{word} is missing");
    }
    for word in unwanted {
        assert_eq!(find(word), None, "{word}");
    }
}

#[test]
fn beside_the_panels_the_stage_has_their_names() {
    let lessons = ["You", "你的客户端", "PROPOSAL 6", "write 6", "写入 6"];
    let panels = ["Client a", "客户端 a", "PROPOSAL e1·6", "e1·"];
    let mut lab = Lab::open_story(Some("leader-dies"));
    assert_words(&throughout(lab.clone(), on_stage), &lessons, &panels);
    assert_eq!(lab.names_note(), None);

    lab.use_script_names(true);
    assert_words(&throughout(lab.clone(), on_stage), &panels, &lessons);
    let note = lab.names_note().expect("the lesson names a client");
    assert_eq!(note.en, "In the lesson’s text, “You” is client a.");
    assert_eq!(note.zh, "课文中的“你”是客户端 a。");
}

#[test]
fn a_result_names_a_write_and_its_client_as_the_stage_does() {
    let mut lab = Lab::open_story(Some("leader-dies"));
    lab.dispatch(Action::Next { watch: false });
    lab.dispatch(Action::Act {
        operation: zablab_view::inspect::Operation::Do(crash(1, CrashKind::Power)),
        watch: false,
    });
    assert_ne!(consequence(&lab), "");
    for (uses, unwanted) in [
        (false, ["e1·", "lient a ", "客户端 a"]),
        (true, ["write 6", "our client", "你的客户端"]),
    ] {
        lab.use_script_names(uses);
        assert_words(&LANGS.map(|it| on_stage(&lab, it)).concat(), &[], &unwanted);
    }
}

#[test]
fn a_change_of_names_keeps_the_position_and_playback() {
    let mut lab = Lab::open_story(Some("leader-dies"));
    lab.dispatch(Action::Next { watch: true });
    let position = lab.position();
    lab.use_script_names(true);
    assert_eq!((lab.position(), lab.is_playing()), (position, true));
    assert!((0..400).any(|_| !lab.advance(250_000)));
    assert_eq!(lab.story_view().number, 2);
}

#[test]
fn a_write_is_committed_or_given_up_and_nothing_else() {
    let with_events = |lab: &Lab, lang| {
        let events = lab.event_page().past;
        let events = events.iter().map(|it| it.text.get(lang).to_owned());
        events.chain(on_stage(lab, lang)).collect()
    };
    let said = ["leader-dies", "one-write", "undo-a-delete"]
        .map(|id| throughout(Lab::open_story(Some(id)), with_events));
    assert_words(
        &said.concat(),
        &["committed", "已提交", "given up", "已放弃"],
        &[
            "final",
            "is done",
            "kept",
            "undone",
            "已生效",
            "定局",
            "已保留",
            "撤销",
        ],
    );
}

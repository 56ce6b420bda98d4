//! Does what each bundled lesson suggests for free play, with the controls on the screen.

use zablab_view::Lang;
use zablab_view::stage::{StageLayout, StoragePress};

use super::menus::{offers, pressables};
use super::*;
use crate::sweep;
use crate::sweep::Extent;

/// Each line has a lesson's id and its presses. `-2` cuts the power of S2, and `+2` starts it. `write` and `wait` are the main
/// button. `OBJECT:ENTRY` chooses an entry by its id, or else the first with this part of a label, in which `_` is a space.
/// After `!`, the next press comes during the first move.
const PRESSES: &str = include_str!("suggestions.txt");

/// The storage view has the menu of a server only once the reader has pressed its tab.
fn open_tab(lab: &mut Lab, object: &str) {
    let shot = lab.shot().expect("a stage");
    let picture = shot.scrolled((1_220, 600), Lang::En, None);
    let controls = picture.storage_controls();
    for button in controls.into_iter().flat_map(|it| &it.buttons) {
        if let StoragePress::Tab(server) = button.press
            && button.id == object
        {
            lab.dispatch(Action::Layout(StageLayout::Storage(Some(server))));
        }
    }
}

fn press(lab: &mut Lab, word: &str) -> Result<(), String> {
    let (watch, word) = (word.ends_with('!'), word.trim_end_matches('!'));
    let mut entry = |object: &str, entry: &str| {
        open_tab(lab, object);
        let mut things = pressables(lab).into_iter();
        let thing = things
            .find(|it| it.id.trim_start_matches("client-") == object && lab.has_menu(&it.target));
        let all = offers(lab, &thing.ok_or("it cannot be pressed")?.target);
        let by_label = all
            .iter()
            .find(|it| it.label.en.contains(&entry.replace('_', " ")));
        let offer = all.iter().find(|it| it.id == entry).or(by_label);
        let operation = offer.ok_or("it is not offered")?.operation.clone();
        Ok::<_, String>(Action::Act { operation, watch })
    };
    let action = match (word.split_at(1), word.split_once(':')) {
        (("-", server), _) => entry(&format!("S{server}"), "crash-power")?,
        (("+", server), _) => entry(&format!("S{server}"), "restart")?,
        (_, Some((object, id))) => entry(object, id)?,
        _ if word == "write" => Action::SendWrite { watch },
        _ => Action::Next { watch },
    };
    let commands = |lab: &Lab| lab.run().branch().timeline.recording().commands.len();
    let before = commands(lab);
    lab.dispatch(action);
    lab.dispatch(Action::Hold);
    match word == "wait" || commands(lab) > before {
        true => Ok(()),
        false => Err(format!("nothing was done: {:?}", lab.notice())),
    }
}

sweep!(
    #[ignore = "slow"]
    what_a_lesson_suggests_can_be_done_on_its_stage
);
fn what_a_lesson_suggests_can_be_done_on_its_stage(extent: Extent) {
    let mut problems = Vec::new();
    for id in extent.lessons().map(|it| it.id) {
        let lesson = Library::default().lesson(id).expect("it is bundled");
        if lesson.task().is_some() || !lesson.files().lesson.contains("```task") {
            continue;
        }
        let words = PRESSES
            .lines()
            .find_map(|it| it.strip_prefix(id)?.strip_prefix(' '));
        let words = words.unwrap_or_else(|| panic!("add {id} to suggestions.txt"));
        let mut lab = Lab::open_story(Some(id));
        lab.dispatch(Action::FreePlay);
        for word in words.split(' ') {
            problems.extend(
                press(&mut lab, word)
                    .err()
                    .map(|why| format!("{id}, {word}: {why}")),
            );
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

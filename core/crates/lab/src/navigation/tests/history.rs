//! Presses, links, Back, Forward and reloads.

use zablab_store::base::rng::{Dice, Subject};
use zablab_view::inspect::Operation;

use super::tab::Tab;
use crate::navigation::{Event, Overlay, Ui};
use crate::scenarios::Scenario;
use crate::seeds;
use crate::sweep::Extent;
use crate::{Action, Activity, Command, CrashKind, Given, Library, ServerId};

/// A link to a moment opens the first in the story view, and the second in the full view.
const LESSONS: [&str; 2] = ["leader-dies", "recipe-queue"];

fn library() -> Library {
    let entry = |id| {
        let [lesson, translation] = Scenario::find(id).expect("it is bundled").texts;
        format!("\u{c}{id}\n\u{c}{lesson}\u{c}{translation}")
    };
    let file = LESSONS.map(entry).concat();
    let mut library = Library::from_index(&file).expect("it is an index");
    assert!(LESSONS.iter().all(|id| library.add_lesson(id, &file)));
    library
}

fn crash() -> Action {
    Action::Act {
        operation: Operation::Do(Command::Crash {
            server: ServerId(1),
            kind: CrashKind::Power,
        }),
        watch: false,
    }
}

fn press_something(tab: &mut Tab, dice: &mut Dice) {
    let is_in_story = tab.settings.ui == Ui::Story;
    match (tab.lab.leaving(), dice.below(4)) {
        (Some(leaving), _) => tab.press(leaving),
        (None, 0) => tab.show_view(if is_in_story { Ui::Full } else { Ui::Story }),
        (None, 1) if is_in_story && tab.lab.story_view().is_end => tab.press(Action::FreePlay),
        (None, 1 | 2) if is_in_story => tab.press(crash()),
        (None, _) => {
            tab.press(Action::Give(Given::Skipped));
            tab.press(Action::NextChapter);
        }
    }
}

fn do_something(tab: &mut Tab, dice: &mut Dice) {
    let fragments = [
        "at=beat:copies",
        "at=beat:returned",
        "at=beat:race",
        "at=120",
        "task=on",
        "lessons",
    ];
    let overlays = [
        Overlay::List,
        Overlay::Search("a&b".into()),
        Overlay::Glossary("epoch".into()),
        Overlay::Rules("promise".into()),
    ];
    match dice.below(16) {
        0 => tab.press(Action::Open((*dice.pick(&LESSONS)).to_owned())),
        1 | 2 => tab.type_fragment(dice.pick::<&str>(&fragments)),
        3 => _ = tab.tell(Event::OpenOverlay(dice.pick(&overlays).clone())),
        4 => _ = tab.tell(Event::CloseOverlay),
        5 => tab.switch_language(),
        6 => tab.reload(),
        7..=10 => tab.go(*dice.pick(&[-3, -2, -1, -1, -1, 1, 1, 2])),
        _ if tab.lab.working().is_some() => {}
        _ => {
            tab.tell(Event::CloseOverlay);
            press_something(tab, dice);
        }
    }
    tab.report();
}

/// The address is checked by opening it in another tab. Most steps do not wait for the one before.
fn address_and_page_agree(extent: Extent) {
    let library = library();
    for seed in seeds::or_fresh(0..extent.seeds(100)) {
        let mut dice = Dice::new(seed, Subject::Generator);
        let mut tab = Tab::open(&library, "?s=leader-dies&lang=en&lms=7");
        for step in 0..40 {
            do_something(&mut tab, &mut dice);
            if dice.chance(2, 5) {
                tab.wait();
                let (other, entries) = (Tab::open(&library, tab.address()), &tab.browser.entries);
                assert_eq!(
                    other.screen(),
                    tab.screen(),
                    "seed {seed}, step {step}: {} in {entries:?}",
                    tab.address()
                );
                assert!(tab.address().contains("lms=7"));
            }
        }
    }
}

crate::sweep!(
    #[ignore = "slow"]
    address_and_page_agree
);

#[test]
fn back_and_forward_show_what_each_entry_showed_when_it_was_left() {
    let library = library();
    for seed in seeds::or_fresh(0..10) {
        let mut dice = Dice::new(seed, Subject::Generator);
        let mut tab = Tab::open(&library, "?s=leader-dies");
        let seen = |tab: &Tab| (tab.screen(), tab.lab.detour_depth());
        let mut screens = vec![seen(&tab)];
        for _ in 0..6 {
            match dice.below(4) {
                0 => tab.type_fragment(dice.pick::<&str>(&["at=beat:copies", "task=on"])),
                1 if tab.lab.activity() == Activity::Lesson
                    && !tab.address().contains("lessons") =>
                {
                    tab.press(crash())
                }
                2 => _ = tab.tell(Event::OpenOverlay(Overlay::List)),
                _ => tab.press(Action::Open((*dice.pick(&LESSONS)).to_owned())),
            }
            tab.wait();
            screens.resize(tab.browser.at + 1, seen(&tab));
        }
        for _ in 0..12 {
            tab.go(*dice.pick(&[-3, -2, -1, 1, 2]));
            if dice.chance(2, 3) {
                tab.wait();
                assert_eq!(seen(&tab), screens[tab.browser.at], "seed {seed}");
            }
        }
    }
}

#[test]
fn back_from_a_typed_chapter_shows_the_beginning_also_after_a_reload() {
    for reloads in [false, true] {
        let mut tab = Tab::open(&library(), "?s=leader-dies");
        tab.type_fragment("at=beat:new-leader");
        assert_eq!(tab.lab.story_view().number, 5);
        if reloads {
            tab.reload();
        }
        tab.go(-1);
        tab.wait();
        assert_eq!(
            (tab.address(), tab.lab.story_view().number),
            ("?s=leader-dies", 1)
        );
    }
}

#[test]
fn back_keeps_the_language_that_was_chosen_in_a_detour() {
    let mut tab = Tab::open(&library(), "?s=leader-dies&lang=en");
    tab.press(crash());
    tab.switch_language();
    tab.go(-1);
    assert_eq!(
        (tab.address(), tab.lab.activity()),
        ("?s=leader-dies&lang=zh-CN", Activity::Lesson)
    );
}

#[test]
fn back_leaves_a_task_that_a_reload_is_still_restoring() {
    let end = "?s=leader-dies#at=beat:returned";
    let mut tab = Tab::open(&library(), end);
    tab.press(Action::FreePlay);
    tab.reload();
    assert!(tab.lab.working().is_some());
    tab.go(-1);
    tab.wait();
    assert_eq!((tab.address(), tab.lab.activity()), (end, Activity::Lesson));
}

#[test]
fn an_exact_link_stays_until_the_reader_moves_and_an_exam_goes_at_once() {
    let mut tab = Tab::open(&library(), "?s=leader-dies&exam=7&title=x#at=120");
    tab.tell(Event::OpenOverlay(Overlay::List));
    tab.tell(Event::CloseOverlay);
    tab.wait();
    assert_eq!(
        (tab.address(), tab.browser.at),
        ("?s=leader-dies#at=120", 0)
    );
}

#[test]
fn a_link_to_a_chapter_leaves_the_query_alone_if_that_names_the_view() {
    for query in ["?s=recipe-queue", "?s=recipe-queue&ui=full"] {
        let mut tab = Tab::open(&library(), &format!("{query}#at=beat:empty"));
        tab.type_fragment("at=beat:race");
        assert_eq!(tab.address(), format!("{query}#at=beat:race"));
    }
}

#[test]
fn the_address_of_a_lesson_that_did_not_load_stays_for_a_reload() {
    let link = "?lesson=missing.md#at=beat:two-disks";
    assert_eq!(Tab::open(&library(), link).address(), link);
}

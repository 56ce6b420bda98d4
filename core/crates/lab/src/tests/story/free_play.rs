//! Tests of free play, in which the reader experiments with a lesson's run: the menus, and the outcomes that the page
//! reports.

use super::*;
use crate::content::lesson::{Lesson, LessonFiles};
use crate::{Given, Tool};
use zablab_view::Target;
use zablab_view::inspect::{MenuItem, Operation};

/// Opens a bundled lesson and enters free play, where the reader experiments with the run. The lesson's exercise is replaced by
/// one that has no goal, starts at the chapter `from`, and allows the script commands named in `allow`.
fn free(id: &str, from: &str, allow: &str) -> Lab {
    let bundled = Library::default().lesson(id).expect("it is bundled");
    let (chapters, _) = (bundled.files().lesson.split_once("## Task")).expect("it has a task");
    let lesson = Lesson::read(LessonFiles {
        lesson: format!(
            "{chapters}## Try\n```task\nfrom: {from}\nallow: {allow}\nhint: Look.\n```"
        ),
        translation: None,
    });
    let mut lab = Lab::open_lesson(Arc::new(lesson.expect("it is sound"))).expect("it runs");
    lab.ask_questions(false);
    while lab.story_view().challenge.is_none() {
        if lab.is_asking() {
            lab.dispatch(Action::Give(Given::Skipped));
        }
        lab.dispatch(Action::Next { watch: false });
    }
    lab.ask_questions(true);
    lab.dispatch(Action::FreePlay);
    assert!(
        lab.story_view().turn.is_some(),
        "{id}: nothing was done yet"
    );
    assert_eq!(lab.story_view().hints.len(), 1, "{id}");
    lab
}

/// Chooses the entry for `tool`, which must be on the first page of the server's menu.
fn press(lab: &mut Lab, tool: Tool, server: u8) {
    let is_it = |deed: &ToolButton| (deed.tool, deed.server) == (tool, ServerId(server));
    let deed = lab.story_view().tool_buttons.into_iter().find(is_it);
    let deed = deed.unwrap_or_else(|| panic!("S{server} has no button {}", tool.word()));
    let (target, operation) = (Target::Server(deed.server), Operation::Do(deed.command));
    let menu = lab.menu_page(&target).expect("a menu");
    let does_it = |it: &MenuItem| matches!(it, MenuItem::Offer(it) if it.operation == operation && it.refusal.is_none());
    assert!(
        lab.has_menu(&target) && menu.items.iter().any(does_it),
        "{tool:?}: {menu:?}"
    );
    lab.dispatch(Action::Act {
        operation,
        watch: false,
    });
}

#[test]
fn the_allowed_verbs_filter_the_menus() {
    for (allow, wanted) in [
        ("crash, wipe", "crash-power crash-process wipe"),
        ("partition", "isolate"),
        ("get", "read"),
        ("crash, pause", "crash-power links pause more"),
    ] {
        let mut lab = free("old-value", "door", allow);
        let s1 = Target::Server(ServerId(1));
        assert!(lab.has_hands() && lab.has_menu(&s1), "{allow}");
        let menu = lab.menu_page(&s1).expect("a menu");
        let ids: Vec<&str> = menu.items.iter().map(MenuItem::id).collect();
        assert_eq!(ids.join(" "), wanted);
    }
}

#[test]
fn a_server_that_is_cut_off_can_be_reconnected() {
    let mut lab = free("overtaken-history", "apart", "partition");
    assert!(!lab.frame().cuts.is_empty());
    press(&mut lab, Tool::Network, 2);
    assert!(lab.frame().cuts.is_empty());
}

/// Presses the main button, at most five times, until the page reports an outcome with the verdict
/// `wanted` at the end of its headline.
fn comes_to(lab: &mut Lab, wanted: &str) {
    let mut heads = vec![consequence(lab)];
    while heads.last().is_some_and(|head| !head.ends_with(wanted)) && heads.len() < 6 {
        lab.dispatch(NEXT);
        heads.push(consequence(lab));
    }
    assert!(
        heads.last().is_some_and(|head| head.ends_with(wanted)),
        "{heads:?}"
    );
}

const SEND: Action = Action::SendWrite { watch: false };
const WON: &str = "got an OK.";
const NEXT: Action = Action::Next { watch: false };

#[test]
fn the_seat_goes_to_the_side_with_a_majority() {
    let mut lab = free("two-leaders", "one-leader", "partition, crash");
    press(&mut lab, Tool::Network, 1);
    lab.dispatch(SEND);
    assert_eq!(consequence(&lab), "The write is committed.");

    let mut lab = free("two-leaders", "one-leader", "partition, crash");
    press(&mut lab, Tool::Network, 3);
    lab.dispatch(NEXT);
    lab.dispatch(SEND);
    comes_to(&mut lab, "The write is lost.");
}

#[test]
fn a_server_is_asked_before_and_after_it_has_heard() {
    let mut lab = free("old-value", "door", "get, crash");
    lab.dispatch(SEND);
    press(&mut lab, Tool::Ask, 1);
    assert_eq!(consequence(&lab), "S1 answers “1111”.");
    for _ in 0..4 {
        lab.dispatch(Action::Step(50));
    }
    press(&mut lab, Tool::Ask, 1);
    assert_eq!(consequence(&lab), "S1 answers “2222”.");
}

#[test]
fn two_empty_disks_take_everything_with_them() {
    let mut lab = free("half-a-write", "sent-again", "crash, wipe");
    for server in 1..=3 {
        press(&mut lab, Tool::Power, server);
    }
    for server in [1, 2] {
        press(&mut lab, Tool::Wipe, server);
    }
    for server in [1, 2] {
        press(&mut lab, Tool::Power, server);
    }
    assert_eq!(
        consequence(&lab),
        "The write is committed, but it can still be lost."
    );
    press(&mut lab, Tool::Power, 3);
    comes_to(&mut lab, WON);
}

#[test]
#[ignore = "slow"]
fn who_starts_first_decides_what_a_backup_costs() {
    for (order, wanted) in [([1, 2, 3], WON), ([1, 3, 2], "The write is committed.")] {
        let mut lab = free("backup", "no-effect", "crash, restore");
        for server in 1..=3 {
            press(&mut lab, Tool::Power, server);
        }
        for server in [1, 2] {
            press(&mut lab, Tool::Restore, server);
        }
        for server in order {
            press(&mut lab, Tool::Power, server);
        }
        comes_to(&mut lab, wanted);
    }
}

#[test]
fn the_challenge_knows_when_it_is_won_and_how() {
    let mut lab = Lab::open(Some("sandbox-3"));
    lab.dispatch(Action::Seek(u64::MAX));
    lab.dispatch(SEND);
    for server in 1..=3 {
        press(&mut lab, Tool::Power, server);
    }
    for server in 1..=3 {
        lab.dispatch(Action::Perform(Command::Wipe(ServerId(server))));
    }
    for server in 1..=3 {
        press(&mut lab, Tool::Power, server);
    }
    for _ in 0..4 {
        lab.dispatch(NEXT);
    }
    let won = lab.story_view().consequence.unwrap_or_default();
    assert!(won.head.en.starts_with("A write is lost"), "{won:?}");
    assert!(won.text.en.contains("wipe of S1, S2 and S3"), "{won:?}");
}

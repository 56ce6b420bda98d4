//! Tests of who chooses the layout, and that the choice reaches those with whom a run is shared.

use zablab_view::Lang;
use zablab_view::stage::StageLayout::{self, Clients, Messages, Servers};

use super::sharing::opened;
use super::*;
use crate::Given;
use crate::content::lesson::{Lesson, LessonFiles};
use crate::navigation::{Address, Key, LabOptions, exact_moment};

pub(super) const COMMANDS: &str = "ensemble servers=3\nuntil quiet\nclient a\nuntil quiet\n\
    a create /x\nuntil quiet\n";

pub(super) fn script(head: &str) -> Lab {
    let mut lab = Lab::new(&format!("{head}\n{COMMANDS}")).expect("the script runs");
    lab.ask_questions(true);
    lab
}

pub(super) fn lesson(files: LessonFiles) -> Lab {
    let lesson = Lesson::read(files).expect("the lesson can be read");
    Lab::open_lesson(Arc::new(lesson)).expect("its script runs")
}

/// Its first and last chapters show the servers, and the one between them the messages.
fn mixed_lesson() -> Lab {
    lesson(LessonFiles {
        lesson: format!(
            "# Mixed\n\n```zab\n{COMMANDS}```\n\n## One {{#one}}\n\nText.\n\n\
             ## Two {{#two}}\n\n```lesson\nlayout: Messages\n```\n\n\
             ```zab\na create /y\nuntil quiet\n```\n\nText.\n\n\
             ## Three {{#three}}\n\n```zab\na create /z\nuntil quiet\n```\n\nText.\n"
        ),
        translation: None,
    })
}

pub(super) fn in_chapters(lab: &Lab) -> [StageLayout; 3] {
    ["one", "two", "three"].map(|chapter| {
        let mut lab = lab.clone();
        lab.dispatch(Action::SeekBeat(chapter.to_owned()));
        lab.layout()
    })
}

pub(super) fn follow(lab: &mut Lab, address: &Address) {
    LabOptions::named_by(address).apply_when_loaded(lab);
}

pub(super) fn link(lab: &Lab) -> Address {
    LabOptions::of(lab).written_into(exact_moment(lab))
}

fn write(lab: &mut Lab) {
    lab.dispatch(Action::Seek(lab.transport().total));
    lab.dispatch(Action::SendWrite { watch: false });
    finish(lab);
    assert!(lab.story_view().own);
}

#[test]
fn a_script_names_its_layout_in_any_ordinary_spelling() {
    for head in [
        "# layout: messages",
        "#layout:messages",
        "  # Layout : Messages \r",
        "# layout： messages。",
        "# layout: \"messages\"",
        "# layout: message",
        "# layout: messages  # as a chart",
        "zablab 1\n# title: A write\n\n# layout: messages",
        "# layout: three servers\n# layout: messages\n# layout: clients",
    ] {
        assert_eq!(script(head).layout(), Messages, "{head}");
    }
    for layout in StageLayout::ALL {
        let lab = script(&format!("# layout: {}", layout.word()));
        assert!(lab.layout().is_like(layout));
    }
}

#[test]
fn a_comment_that_only_looks_like_the_setting_changes_nothing() {
    for head in [
        "# layout: two racks",
        "# layout: clients in one rack, servers in another",
        "# layout:",
        "# the layout: clients",
    ] {
        let lab = script(head);
        assert_eq!((lab.layout(), lab.notice()), (Servers, None), "{head}");
    }
    let below = Lab::new(&format!("{COMMANDS}# layout: clients\n")).expect("the script runs");
    assert_eq!(below.layout(), Servers);
}

#[test]
fn the_reader_wins_over_the_address_and_the_address_over_the_author() {
    let mut lab = script("# layout: messages");
    follow(&mut lab, &Address::parse("?layout=clients"));
    assert_eq!(lab.layout(), Clients);
    lab.dispatch(Action::Layout(Servers));
    assert_eq!(lab.layout(), Servers);
    assert!(link(&lab).is(Key::Layout, "servers"));
    lab.dispatch(Action::Layout(Messages));
    assert!(!link(&lab).has(Key::Layout));
}

#[test]
fn an_address_holds_for_all_chapters_until_the_reader_picks_the_authors_layout() {
    let mut lab = mixed_lesson();
    assert_eq!(in_chapters(&lab), [Servers, Messages, Servers]);
    follow(&mut lab, &Address::parse("?layout=servers"));
    assert_eq!(in_chapters(&lab), [Servers; 3]);
    lab.dispatch(Action::Layout(Clients));
    assert_eq!(in_chapters(&lab), [Clients; 3]);
    lab.dispatch(Action::Layout(Servers));
    assert_eq!(in_chapters(&lab), [Servers, Messages, Servers]);
}

#[test]
fn a_link_to_an_own_run_keeps_the_layout_that_its_script_had_named() {
    let mut sender = script("# layout: messages");
    write(&mut sender);
    assert_eq!(sender.layout(), Messages);
    let address = link(&sender);
    let mut receiver = opened(&sender, &address.fragment());
    follow(&mut receiver, &address);
    assert_eq!(
        (receiver.layout(), receiver.position()),
        (Messages, sender.position())
    );
}

#[test]
fn a_code_block_and_a_lesson_made_from_a_run_keep_its_layout() {
    for (head, is_own) in [("", false), ("# layout: clients", false), ("", true)] {
        for layout in StageLayout::ALL {
            let mut sender = script(head);
            sender.dispatch(Action::Layout(layout));
            assert!(sender.layout().is_like(layout));
            let layout = sender.layout();
            if is_own {
                write(&mut sender);
                let shown = sender.demonstration().expect("an own run");
                assert_eq!(lesson(shown.files("Mine", Lang::En)).layout(), layout);
            }
            let block = sender.code_block().expect("it is no lesson");
            assert_eq!(Lab::new(&block).expect("it runs").layout(), layout);
            let is_named = !head.is_empty() || layout != Servers;
            assert_eq!(block.matches("# layout:").count(), usize::from(is_named));
        }
    }
}

#[test]
fn both_runs_of_a_comparison_follow_a_switch_that_keeps_the_moment() {
    let mut lab = Lab::open_story(Some("all-must-agree"));
    lab.dispatch(Action::SeekBeat("one-is-off".to_owned()));
    lab.dispatch(Action::Give(Given::Skipped));
    lab.dispatch(Action::SeekBeat("waits".to_owned()));
    let moment = |lab: &Lab| (lab.position(), lab.story_view().number);
    let before = moment(&lab);
    for layout in [Messages, Clients, Servers] {
        lab.dispatch(Action::Layout(layout));
        let shots = [lab.shot(), lab.beside().and_then(|it| it.shot)];
        let shots = shots.map(|it| it.expect("each run has a stage"));
        assert_eq!(shots.each_ref().map(|it| it.layout()), [layout; 2]);
        assert_eq!(moment(&lab), before);
        let [here, there] = shots.map(|it| format!("{:?}", it.animation(600, 400, Lang::En)));
        assert_ne!(here, there, "only one run has answered in {layout:?}");
    }
}

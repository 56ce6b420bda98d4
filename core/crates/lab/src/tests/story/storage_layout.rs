//! Tests of which runs and chapters get the storage view, and of which server it shows.

use zablab_sim::world::Command;
use zablab_sim::world::vault::VaultOrder;
use zablab_store::base::ServerId;
use zablab_view::inspect::Operation;
use zablab_view::stage::StageLayout::{self, Messages, Servers, Storage};

use super::layouts::{COMMANDS, follow, in_chapters, lesson, link, script};
use super::sharing::opened;
use super::*;
use crate::content::lesson::{Lesson, LessonFiles};
use crate::navigation::{Address, Key};

const BACKUP: &str = "backup cold from=2 as=B1\nuntil backup B1 whole\n";
const WRITE: &str = "a create /y\nuntil quiet\n";

const fn storage(server: u8) -> StageLayout {
    Storage(Some(ServerId(server)))
}

fn script_with(commands: &str) -> Lab {
    let mut lab = Lab::new(&format!("{COMMANDS}{commands}")).expect("the script runs");
    lab.ask_questions(true);
    lab
}

/// A lesson of three chapters, with settings at its top, and settings and commands in the second.
fn files(top: &str, set_up: &str, second: &str, commands: &str) -> LessonFiles {
    LessonFiles {
        lesson: format!(
            "# Mine\n\n```lesson\n{top}\n```\n\n```zab\n{COMMANDS}{set_up}```\n\n\
             ## One {{#one}}\n\nText.\n\n\
             ## Two {{#two}}\n\n```lesson\n{second}\n```\n\n```zab\n{commands}```\n\nText.\n\n\
             ## Three {{#three}}\n\n```zab\nrun 1s\n```\n\nText.\n"
        ),
        translation: None,
    }
}

fn act(lab: &mut Lab, command: Command) {
    let edition = lab.edition();
    let operation = Operation::Do(command);
    lab.dispatch(Action::Act {
        operation,
        watch: false,
    });
    finish(lab);
    assert_ne!(lab.edition(), edition, "{:?}", lab.notice());
}

fn verify(lab: &mut Lab) {
    act(lab, Command::Vault(VaultOrder::Verify("B1".into())));
}

#[test]
fn a_script_or_an_address_names_the_server() {
    for value in ["storage S2", "Storage  s2", "storage 2", "\"storage S2\""] {
        assert_eq!(script(&format!("# layout: {value}")).layout(), storage(2));
    }
    assert_eq!(script("# layout: storage S9").layout(), storage(1));
    assert_eq!(script("# layout: messages S2").layout(), Servers);
    for (query, layout) in [
        ("?layout=storage", storage(1)),
        ("?layout=storage&server=2", storage(2)),
        ("?server=S3", storage(3)),
        ("?layout=storage&server=0", storage(1)),
        ("?layout=messages&server=2", Messages),
    ] {
        let mut lab = script("");
        follow(&mut lab, &Address::parse(query));
        assert_eq!(lab.layout(), layout, "{query}");
        assert_eq!(link(&lab).has(Key::Server), layout.is_storage());
    }
}

#[test]
fn the_commands_of_a_plain_script_choose_its_view_and_server() {
    for (commands, layout) in [
        ("crash 2 process\n", Servers),
        ("snapshot 3\ncrash 2 process\n", storage(3)),
        ("crash 2 process\nsnapshot 3\n", storage(2)),
        (BACKUP, storage(2)),
        ("snapshot 3\ncut 1 2\n", Servers),
    ] {
        assert_eq!(script_with(commands).layout(), layout, "{commands}");
    }
    let opens = |script: &str| Lab::new(script).expect("it runs").layout();
    assert_eq!(opens("ensemble servers=1\nuntil quiet\n"), storage(1));
    assert_eq!(opens("# layout: servers\nensemble servers=1\n"), Servers);
}

#[test]
fn the_readers_commands_change_neither_the_view_nor_the_server_even_for_others() {
    for (head, layout) in [("", Servers), ("# layout: storage", storage(1))] {
        let mut sender = script(head);
        sender.dispatch(Action::Seek(sender.transport().total));
        act(
            &mut sender,
            Command::Snapshot(ServerId(3), Default::default()),
        );
        assert_eq!(sender.layout(), layout);
        let address = link(&sender);
        let mut receiver = opened(&sender, &address.fragment());
        follow(&mut receiver, &address);
        assert_eq!(receiver.layout(), layout);
        let block = sender.code_block().expect("it is no lesson");
        assert_eq!(Lab::new(&block).expect("it runs").layout(), layout);
    }
}

#[test]
fn a_chapter_uses_storage_for_what_no_other_view_draws() {
    let purge = "purge 3\nrun 1s\n";
    let trial = "backup verify B1\nrun 1s\n";
    let restore = "restore B1 to=1,2,3\nrun 1s\n";
    for (top, set_up, second, commands, layout) in [
        ("", "", "layout: storage S3", WRITE, storage(3)),
        ("", "", "show: S2/e1·2, bytes", WRITE, storage(2)),
        ("layout: servers", "", "show: Clock", WRITE, storage(1)),
        ("", "", "show: S3/log.100000001", WRITE, storage(3)),
        ("", "", "show: S2/snapshot.0", WRITE, storage(2)),
        ("", BACKUP, "show: B1", WRITE, storage(2)),
        ("", BACKUP, "", trial, storage(2)),
        ("", BACKUP, "", restore, storage(2)),
        ("draw: files", "", "", purge, storage(3)),
        ("draw: plain", "", "", purge, Servers),
        ("", "", "show: S2/currentEpoch, S2/e1·2", WRITE, Servers),
        ("", "", "", BACKUP, Servers),
        ("", BACKUP, "layout: servers", trial, Servers),
        ("layout: servers", BACKUP, "show: B1", trial, Servers),
    ] {
        let lab = lesson(files(top, set_up, second, commands));
        let case = format!("{top} / {second} / {commands}");
        assert_eq!(in_chapters(&lab), [Servers, layout, Servers], "{case}");
    }
}

#[test]
fn a_server_that_the_script_lacks_is_an_error_of_the_lesson() {
    for (top, second) in [("layout: storage S4", ""), ("", "layout: storage 4")] {
        let problems = Lesson::read(files(top, "", second, WRITE)).expect_err("there is no S4");
        assert!(problems[0].is_error && problems[0].what.en.contains("no server S4"));
    }
}

#[test]
fn a_tab_holds_for_its_chapter_unless_the_reader_chose_the_view() {
    let mut lab = lesson(files("layout: storage S2", "", "layout: messages", WRITE));
    lab.dispatch(Action::SeekBeat("one".to_owned()));
    lab.dispatch(Action::Layout(storage(3)));
    assert_eq!(in_chapters(&lab), [storage(3), Messages, storage(2)]);
    lab.dispatch(Action::SeekBeat("two".to_owned()));
    lab.dispatch(Action::Layout(Storage(None)));
    assert_eq!(in_chapters(&lab), [storage(3); 3]);
    lab.dispatch(Action::SeekBeat("three".to_owned()));
    lab.dispatch(Action::Layout(Storage(None)));
    assert_eq!((lab.layout(), in_chapters(&lab)[1]), (storage(2), Messages));
}

#[test]
fn a_trial_restore_shows_storage_until_it_is_undone_or_the_reader_switches() {
    let mut lab = lesson(files("", BACKUP, "", WRITE));
    lab.dispatch(Action::SeekBeat("two".to_owned()));
    lab.dispatch(Action::Layout(Messages));
    verify(&mut lab);
    assert_eq!(lab.layout(), storage(2));
    lab.dispatch(Action::Undo);
    assert_eq!(lab.layout(), Messages);
    verify(&mut lab);
    lab.dispatch(Action::Layout(Servers));
    assert_eq!(lab.layout(), Servers);
    verify(&mut lab);
    lab.dispatch(Action::Layout(storage(3)));
    assert_eq!(lab.layout(), storage(3));
    lab.dispatch(Action::BackToLesson);
    assert_eq!(in_chapters(&lab), [Servers; 3]);
}

#[test]
fn a_what_if_keeps_the_storage_view_and_a_task_shows_the_servers() {
    let mut files = files("layout: storage S2", "", "layout: storage S3", WRITE);
    files.lesson += "\n## Task\n\n```task\nfrom: two\ngoal: data /z \"1\"\n```\n\nWrite.\n\n\
        ```zab solution\na create /z \"1\"\nuntil quiet\n```\n";
    let mut lab = lesson(files);
    lab.ask_questions(true);
    lab.dispatch(Action::SeekBeat("two".to_owned()));
    act(&mut lab, Command::Snapshot(ServerId(1), Default::default()));
    assert_eq!(lab.layout(), storage(3));
    lab.dispatch(Action::BackToLesson);
    lab.dispatch(Action::FreePlay);
    assert!(matches!(lab.activity(), Activity::Task(_)));
    assert_eq!(lab.layout(), Servers);
    lab.dispatch(Action::Layout(Storage(None)));
    assert!(lab.layout().is_storage());
}

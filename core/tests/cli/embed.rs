//! Tests `zablab embed`. Its links are opened as the page opens them.

use std::fs;
use std::process::{Command, Output};

use tempfile::TempDir;
use zablab_core::lab::lesson::LessonFiles;
use zablab_core::lab::{Lab, Shared};

use crate::program::program;

const SCRIPT: &str = "until quiet\nclient a\na create /a \"(x ~ y)\"\nuntil reply a OK\n";
const LESSON: &str = include_str!("../../../static/examples/two-disks.md");

fn folder_with(name: &str, text: &str) -> TempDir {
    let folder = tempfile::tempdir().expect("there is a folder for temporary files");
    fs::write(folder.path().join(name), text).expect("it can be written to");
    folder
}

fn embed(folder: &TempDir, arguments: &[&str]) -> Output {
    let mut command = Command::new(program());
    command.args(["embed", "--site", "https://HOST/zablab"]);
    let done = command.args(arguments).current_dir(folder).output();
    done.expect("the program starts")
}

fn printed(folder: &TempDir, arguments: &[&str]) -> String {
    let done = embed(folder, arguments);
    assert!(done.status.success(), "{done:?}");
    String::from_utf8(done.stdout).expect("it is text")
}

fn between<'a>(text: &'a str, start: &str, end: &str) -> &'a str {
    let (_, rest) = text.split_once(start).expect(start);
    rest.split_once(end).expect(end).0
}

#[test]
fn a_frame_names_a_bundled_lesson_and_carries_an_own_one() {
    let folder = folder_with("week7.md", LESSON);
    let bundled = printed(
        &folder,
        &["leader-dies", "--at", "power-loss", "--lang", "zh"],
    );
    let address = "https://HOST/zablab/?s=leader-dies&lang=zh-CN&ui=embed#at=power-loss";
    assert_eq!(between(&bundled, "<iframe src=\"", "\""), address);
    let own = printed(&folder, &["week7.md"]);
    let files = LessonFiles::from_fragment(between(&own, "#", "\""));
    assert_eq!(files.and_then(Result::ok).expect("a lesson").lesson, LESSON);
}

#[test]
fn a_picture_lies_beside_its_script_and_links_to_the_same_run() {
    let folder = folder_with("my [1].zab", SCRIPT);
    let markdown = printed(&folder, &["my [1].zab", "--picture"]);
    let start = "[![my \\[1\\]](my%20[1].zablab.svg) Run it in ZabLab](https://HOST/zablab/";
    assert!(markdown.starts_with(start), "{markdown}");
    let svg = fs::read_to_string(folder.path().join("my [1].zablab.svg"));
    assert!(svg.expect("it was written").contains("/a"));

    let fragment = between(&markdown, "?ui=story&embed=on#", ")");
    let mut lab = Lab::open_story(None);
    let action = Shared::action(fragment, None).and_then(Result::ok);
    lab.dispatch(action.expect("it has a run"));
    while lab.work(u64::MAX) {}
    assert_eq!(lab.shared().script, format!("# title: my [1]\n{SCRIPT}"));
    assert_eq!((&*lab.title().en, lab.story_view().number), ("my [1]", 1));
}

#[test]
fn no_sign_of_a_file_name_or_of_the_site_ends_an_address() {
    let folder = folder_with("a.zab", SCRIPT);
    let mut names = vec![("a&b #1 (锁).svg", "a%26b%20%231%20%28锁%29.svg")];
    if cfg!(unix) {
        names.push(("week1: who leads?.svg", "week1%3A%20who%20leads%3F.svg"));
    }
    for (name, address) in names {
        let markdown = printed(&folder, &["a.zab", "--picture", "--out", name]);
        assert_eq!(between(&markdown, "](", ")"), address);
        assert!(folder.path().join(name).is_file());
    }
    let mut command = Command::new(program());
    command.args(["embed", "election", "--site", "https://HOST:8/a\"<b>%20c/"]);
    let frame = command.output().expect("the program starts").stdout;
    assert_eq!(
        between(&String::from_utf8_lossy(&frame), "src=\"", "\""),
        "https://HOST:8/a%22%3Cb%3E%20c/?s=election&ui=embed"
    );
}

#[test]
fn a_script_too_long_for_a_link_is_served_instead() {
    let folder = folder_with("long.zab", &("# 一行很长的注释\n".repeat(1_000) + SCRIPT));
    let refused = embed(&folder, &["long.zab", "--picture"]);
    let advice = String::from_utf8_lossy(&refused.stderr);
    assert!(advice.contains("--served") && advice.contains("?lesson=long.zab"));
    assert_eq!((refused.status.code(), refused.stdout.len()), (Some(2), 0));
    assert_eq!(fs::read_dir(&folder).expect("a folder").count(), 1);
    printed(&folder, &["long.zab", "--served", "--at", "beat:start"]);
    let frame = printed(&folder, &["long.zab", "--served"]);
    assert!(
        frame.contains("/zablab/?lesson=long.zab&ui=embed\""),
        "{frame}"
    );
}

#[test]
fn a_wrong_moment_or_a_unit_prints_no_snippet() {
    let unit = include_str!("../../../static/examples/unit.md");
    let folder = folder_with("unit.md", unit);
    for (arguments, words) in [
        (&["leader-dies", "--at", "power-los"][..], "power-loss"),
        (&["leader-dies", "--served"], "leave out --served"),
        (&["unit.md"], "is a unit"),
    ] {
        let done = embed(&folder, arguments);
        assert_eq!((done.status.code(), done.stdout.len()), (Some(2), 0));
        assert!(
            String::from_utf8_lossy(&done.stderr).contains(words),
            "{done:?}"
        );
    }
}

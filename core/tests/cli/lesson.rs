//! Markdown lessons on the command line.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::program::program;

/// The exit code, and both outputs as one text.
fn zablab(dir: &Path, arguments: &str) -> (Option<i32>, String) {
    let mut command = Command::new(program());
    let done = command.current_dir(dir).args(arguments.split(' ')).output();
    let done = done.expect("the program starts");
    let said = [done.stdout, done.stderr].concat();
    (
        done.status.code(),
        String::from_utf8_lossy(&said).into_owned(),
    )
}

#[test]
fn a_new_lesson_is_checked_run_and_drawn_and_a_mistake_names_its_line() {
    let dir = tempfile::tempdir().expect("there is a folder for temporary files");
    let (dir, file) = (dir.path(), dir.path().join("week7.md"));
    assert_eq!(zablab(dir, "lesson new week7.md").0, Some(0));
    assert_eq!(zablab(dir, "lesson new week7.md").0, Some(2));
    assert_eq!(
        zablab(dir, "lesson check week7.md"),
        (Some(0), "week7.md: right\n".to_owned())
    );
    assert_eq!(zablab(dir, "run week7.md").0, Some(0));
    assert_eq!(
        zablab(dir, "figure week7.md --at two-disks --out x.svg").0,
        Some(0)
    );
    let svg = fs::read_to_string(dir.join("x.svg")).expect("it was drawn");
    assert!(svg.contains("The write is on the disks of"));

    let text = fs::read_to_string(&file).expect("it was written");
    let line = text.lines().position(|it| it == "heal").expect("it heals") + 1;
    for (instead, command, code) in [
        ("heel", "lesson check week7.md", 1),
        ("heel", "run week7.md", 2),
        ("expect leader 1", "lesson check week7.md --json", 1),
        ("expect leader 1", "run week7.md", 1),
    ] {
        fs::write(&file, text.replace("\nheal\n", &format!("\n{instead}\n")))
            .expect("it can be changed");
        let (status, said) = zablab(dir, command);
        assert!(
            status == Some(code) && said.contains(&format!("week7.md:{line}:")),
            "{command}: {said}"
        );
    }

    fs::write(&file, text).expect("it can be changed");
    fs::write(dir.join("week7.zh.md"), "# 第七周\n").expect("it can be written");
    let (status, said) = zablab(dir, "lesson check week7.md week7.zh.md");
    assert_eq!((status, said.lines().count()), (Some(0), 2), "{said}");
    assert!(said.contains("week7.zh.md:1: warning: The translation is not used"));
}

#[test]
fn a_unit_is_checked_with_each_of_its_lessons() {
    let dir = tempfile::tempdir().expect("there is a folder for temporary files");
    let dir = dir.path();
    let write = |name: &str, text: &str| fs::write(dir.join(name), text).expect("it is written");
    assert_eq!(zablab(dir, "lesson new week/a.md").0, Some(0));
    let unit = "# Week\n\n1. [A](a.md)\n2. [B](?s=leader-dies)\n";
    write("week/unit.md", unit);
    let right = "week/unit.md: right\nweek/a.md: right\n".to_owned();
    assert_eq!(
        zablab(dir, "lesson check week/unit.md week/a.md"),
        (Some(0), right)
    );

    write(
        "week/unit.md",
        &format!("{unit}3. [C](absent.md)\n4. [D](d.md)\n"),
    );
    write(
        "week/d.md",
        "# D\n```zab\nuntil quiet\nexpect leader 1\n```\n",
    );
    let (status, said) = zablab(dir, "lesson check week/unit.md");
    assert_eq!(status, Some(1), "{said}");
    for line in [
        "week/unit.md:5: error: absent.md",
        "week/a.md: right",
        "week/d.md:4: ",
    ] {
        assert!(said.contains(line), "{said}");
    }
}

//! Runs the manual's crontab and its guide to real data, as they are printed.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use super::Told;
use crate::datadirs::scratch;
use crate::program::program;

const REFERENCE: &str = include_str!("../../../../docs/reference/backups.md");
const GUIDE: &str = include_str!("../../../../docs/guides/real-data.md");
const CHINESE_GUIDE: &str = include_str!("../../../../docs/guides/real-data.zh-CN.md");

/// The lines of the crontab, in its order.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Job {
    Hourly,
    Nightly,
    Prune,
}

impl Job {
    pub(super) fn line(self) -> &'static str {
        let jobs = REFERENCE.lines().filter(|it| it.contains(" * * * "));
        let jobs: Vec<&str> = jobs.collect();
        assert_eq!(jobs.len(), 3, "{jobs:?}");
        let line = jobs[self as usize];
        &line[line.find("zablab").expect("it has a command")..]
    }
}

/// Runs a line with the crontab's variables set to `zoo.cfg` and `vault` in `room`.
pub(super) fn shell(room: &Path, line: &str) -> Told {
    let bin = program().parent().expect("it lies in a folder").display();
    let mut command = Command::new("sh");
    command.args(["-c", line]).current_dir(room);
    command.env(
        "PATH",
        format!("{bin}:{}", env::var("PATH").unwrap_or_default()),
    );
    command.envs([("CONFIG", "zoo.cfg"), ("VAULT", "vault")]);
    Told::of(command)
}

/// Moves the logs of the directory `data` into `logs`, and writes a `zoo.cfg` that names both.
pub(super) fn set_log_apart(room: &Path, data: &str, logs: &str) {
    let [from, to] = [data, logs].map(|it| room.join(it).join("version-2"));
    if from != to {
        let _ = fs::remove_dir_all(&to);
        fs::create_dir_all(&to).expect("a folder of the test");
        for file in fs::read_dir(&from).expect("it was exported").flatten() {
            if file.file_name().to_string_lossy().starts_with("log.") {
                fs::rename(file.path(), to.join(file.file_name())).expect("ours");
            }
        }
    }
    let dir = room.display();
    let config = format!("clientPort=2181\ndataDir={dir}/{data}\ndataLogDir={dir}/{logs}\n");
    fs::write(room.join("zoo.cfg"), config).expect("a file of the test");
}

/// The language and the text of each fenced block.
fn blocks(page: &str) -> Vec<(&str, &str)> {
    let fenced = page.split("```").skip(1).step_by(2);
    fenced.filter_map(|it| it.split_once('\n')).collect()
}

/// Runs the commands in a part of the guide, and finds the printed output in the real one.
fn follow(room: &Path, part: &str, as_here: impl Fn(&str) -> String) {
    let blocks = blocks(part);
    let commands = blocks.iter().enumerate().filter(|(_, it)| it.0 == "sh");
    assert!(commands.clone().count() > 5);
    for (at, (_, line)) in commands {
        let done = shell(room, line);
        // The guide ends by showing what goes wrong if only one server is restored.
        done.is(i32::from(line.contains("boot zk1 zk1")), &[]);
        let printed = blocks.get(at + 1).filter(|it| it.0 == "text");
        let printed = as_here(printed.map_or("", |it| it.1));
        let mut rest = &*done.out;
        for piece in printed.split(['…', '\n']).map(str::trim) {
            let found = rest.split_once(piece);
            rest = found
                .unwrap_or_else(|| panic!("no {piece:?} in {done:#?}"))
                .1;
        }
    }
}

#[test]
fn the_guide_prints_what_it_shows_in_both_languages() {
    assert_eq!(blocks(GUIDE), blocks(CHINESE_GUIDE));
    let room = scratch("guide");
    fs::write(room.join("mistake.zab"), blocks(GUIDE)[0].1).expect("a file of the test");
    follow(&room, GUIDE, str::to_owned);
}

/// Follows the guide on a vault that the crontab made of a server with a `dataLogDir`. The delete
/// lies in an increment. The folder then has the old files in `zk1`, and the result in `restored`.
pub fn guide_on_a_scheduled_vault() -> PathBuf {
    let room = scratch("guide");
    let script = blocks(GUIDE)[0].1;
    let before = |line: &str| script.split_once(line).expect(line).0.to_owned() + "run 1s\n";
    for (script, job) in [
        (before("you create /routes"), Job::Hourly),
        (before("colleague delete"), Job::Hourly),
        (script.to_owned(), Job::Hourly),
        (format!("{script}snapshot 1\nrun 1s\n"), Job::Nightly),
        (script.to_owned(), Job::Prune),
    ] {
        fs::write(room.join("now.zab"), script).expect("a file of the test");
        let export =
            "rm -rf zk1 data; zablab export now.zab --server 1 --out zk1 && cp -r zk1 data";
        shell(&room, export).is(0, &[]);
        set_log_apart(&room, "data", "ssd/wal");
        shell(&room, job.line()).is(0, &[]);
    }
    shell(&room, "zablab inspect vault/inc-3").is(0, &["delete /routes"]);
    let (_, part) = GUIDE
        .split_once("## Find the delete")
        .expect("it is a section");
    follow(&room, part, |printed| printed.replace("full-1", "inc-4"));
    room
}

#[test]
fn the_guide_finds_and_undoes_a_delete_inside_an_increment() {
    let room = guide_on_a_scheduled_vault();
    // The later full backup has the same records.
    let history = shell(&room, "zablab inspect vault --path /routes").out;
    assert_eq!(history.matches("delete /routes").count(), 1, "{history}");
}

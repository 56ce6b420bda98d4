//! Runs the guide to real data as it is printed.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use zablab_core::model::Zxid;

use super::Told;
use super::job_room::{HOUR_MS, JobRoom};
use super::stand_in::Answer;
use crate::program::program;

const GUIDE: &str = include_str!("../../../../docs/guides/real-data.md");
const CHINESE_GUIDE: &str = include_str!("../../../../docs/guides/real-data.zh-CN.md");
const SCHEDULE: &str = "## Back up on a schedule";

/// Runs a line in `room`, with `zablab` on the path.
pub(super) fn shell(room: &Path, line: &str) -> Told {
    let bin = program().parent().expect("it lies in a folder").display();
    let mut command = Command::new("sh");
    command.args(["-c", line]).current_dir(room);
    command.env(
        "PATH",
        format!("{bin}:{}", env::var("PATH").unwrap_or_default()),
    );
    Told::of(command)
}

/// Moves the logs of the directory `data` into `logs`.
pub(super) fn move_logs(room: &Path, data: &str, logs: &str) {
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
}

/// Moves the logs, and writes a `zoo.cfg` that names both directories.
pub(super) fn set_log_apart(room: &Path, data: &str, logs: &str) {
    move_logs(room, data, logs);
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
/// Returns how many commands there were.
fn follow(room: &Path, part: &str, as_here: impl Fn(&str) -> String) -> usize {
    let blocks = blocks(part);
    let commands = blocks.iter().enumerate().filter(|(_, it)| it.0 == "sh");
    for (at, (_, line)) in commands.clone() {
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
    commands.count()
}

#[test]
fn the_guide_prints_what_it_shows_in_both_languages() {
    assert_eq!(blocks(GUIDE), blocks(CHINESE_GUIDE));
    let room = JobRoom::new("guide");
    let (by_hand, scheduled) = GUIDE.split_once(SCHEDULE).expect("it is a section");
    fs::write(room.dir.join("mistake.zab"), blocks(GUIDE)[0].1).expect("a file of the test");
    assert!(follow(&room.dir, by_hand, str::to_owned) > 5);
    room.sh("cp -r zk1 data");
    room.server.answers(Answer::At(Zxid(0x1_0000_0008), 2));
    let (dir, port) = (room.dir.display(), room.server.port);
    let scheduled = scheduled
        .replace("/etc/zookeeper/conf", &dir.to_string())
        .replace("/backup/zk1", &format!("{dir}/zk1-vault"))
        .replace("/usr/local/bin/zablab", &program().to_string_lossy())
        .replace(":2181", &format!(":{port}"));
    assert_eq!(follow(&room.dir, &scheduled, str::to_owned), 2);
}

/// Follows the guide on a vault that the job made of a server with a `dataLogDir`. The delete lies
/// in an increment. The folder then has the old files in `zk1`, and the result in `restored`.
pub fn guide_on_a_scheduled_vault() -> PathBuf {
    let room = JobRoom::new("guide");
    room.configure("ssd/wal");
    let script = blocks(GUIDE)[0].1;
    let before = |line: &str| script.split_once(line).expect(line).0.to_owned() + "run 1s\n";
    for (script, writes, znodes, hours) in [
        (before("you create /routes"), 4, 2, 1),
        (before("colleague delete"), 6, 3, 1),
        (script.to_owned(), 8, 2, 24),
        (format!("{script}snapshot 1\nrun 1s\n"), 8, 2, 0),
    ] {
        fs::write(room.dir.join("now.zab"), script).expect("a file of the test");
        room.sh("rm -rf zk1 data; zablab export now.zab --server 1 --out zk1 && cp -r zk1 data");
        move_logs(&room.dir, "data", "ssd/wal");
        room.server
            .answers(Answer::At(Zxid(0x1_0000_0000 + writes), znodes));
        room.init("").is(0, &[]);
        room.run().is(0, &[]);
        room.let_pass(hours * HOUR_MS);
    }
    shell(&room.dir, "zablab inspect vault/inc-3").is(0, &["delete /routes"]);
    let part = GUIDE.split_once("## Find the delete");
    let part = part.and_then(|(_, rest)| rest.split_once(SCHEDULE));
    let (part, _) = part.expect("both are sections");
    assert!(
        follow(&room.dir, part, |printed| printed
            .replace("full-1", "inc-4"))
            > 5
    );
    room.dir
}

#[test]
fn the_guide_finds_and_undoes_a_delete_inside_an_increment() {
    let room = guide_on_a_scheduled_vault();
    // The later full backup has the same records.
    let history = shell(&room, "zablab inspect vault --path /routes").out;
    assert_eq!(history.matches("delete /routes").count(), 1, "{history}");
}

//! Tests `zablab explore`: its text, JSON and SVG, the scripts that it prints, and its errors.

use std::fs;
use std::process::Command;

use serde_json::{Value, json};
use tempfile::TempDir;
use unicode_width::UnicodeWidthStr;

use crate::program::program;

const WRITE: &str = "ensemble servers=3 latency=2ms fsync=5ms
until quiet
client a server=1
until quiet
beat ready
a create /x \"1\"
until reply a OK
beat done
";

/// A folder with the script `run.zab`.
struct Folder(TempDir);

impl Folder {
    fn with(script: &str) -> Self {
        let folder = Self(tempfile::tempdir().expect("there is a folder for temporary files"));
        folder.save("run.zab", script);
        folder
    }

    fn save(&self, name: &str, text: &str) {
        fs::write(self.0.path().join(name), text).expect("it can be written to");
    }

    /// Checks the exit code, and returns the output or the error. In an argument, `_` stands for a space.
    #[track_caller]
    fn on_cores(&self, cores: &str, arguments: &str, code: i32) -> String {
        let mut command = Command::new(program());
        command.current_dir(&self.0).env("RAYON_NUM_THREADS", cores);
        command.args(arguments.split(' ').map(|it| it.replace('_', " ")));
        let done = command.output().expect("the program starts");
        let [out, errors] =
            [done.stdout, done.stderr].map(|it| String::from_utf8(it).expect("it is text"));
        assert_eq!(done.status.code(), Some(code), "{arguments}: {out}{errors}");
        assert_eq!(if code == 2 { &out } else { &errors }, "", "{arguments}");
        out + &errors
    }

    #[track_caller]
    fn zablab(&self, arguments: &str, code: i32) -> String {
        self.on_cores("2", arguments, code)
    }

    #[track_caller]
    fn json(&self, arguments: &str, code: i32) -> Value {
        serde_json::from_str(&self.zablab(&format!("{arguments} --json"), code))
            .expect("it is JSON")
    }

    #[track_caller]
    fn play(&self, script: &str) -> String {
        self.save("cell.zab", script);
        self.zablab("run cell.zab", 0)
    }
}

/// The words of the line of a text map that ends with this event.
fn line_of(text: &str, event: &str) -> String {
    let line = text.lines().find(|it| it.ends_with(event)).expect(text);
    line.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn json_has_every_run_with_its_script_whatever_the_number_of_cores() {
    let folder = Folder::with(WRITE);
    let [one, many] = ["1", "5"].map(|cores| folder.on_cores(cores, "explore . --json", 0));
    assert_eq!(one, many);
    let map: Value = serde_json::from_str(&one).expect("it is JSON");
    let cells = map["cells"].as_array().expect("it is a list");
    assert_eq!(cells.len(), 7 * 13);
    for (event, outcome, fact) in [
        ("request-s3", "dropped", "absent /x"),
        ("proposal-s2", "kept", "data /x \"1\""),
        ("reply-a", "confirmed", "reply a OK"),
    ] {
        let cell = cells
            .iter()
            .find(|it| it["servers"] == json!([3]) && it["event"] == event);
        let cell = cell.expect(event);
        assert_eq!(cell["outcome"], outcome);
        let script = cell["script"].as_str().expect("it is text");
        folder.play(&format!("{script}expect {fact}\n"));
    }
}

#[test]
fn a_comparison_shows_the_loss_and_how_to_play_it() {
    let folder = Folder::with(&WRITE.replace("/x", "\"/<x>&\""));
    let command = "explore run.zab --compare force-sync=no";
    let text = folder.zablab(&format!("{command} --out x.svg"), 1);
    assert!(
        line_of(&text, "reply-a").ends_with("✓ ✓ ✓ ✓! ✓! ✓! ✗!(✓) reply-a"),
        "{text}"
    );
    assert!(line_of(&text, "does not happen").starts_with("fsync"));
    let cell = text.split_whitespace().last().expect("it ends with a hint");
    let script = folder.zablab(&format!("{command} --cell {cell}"), 1);
    folder.play(&(script + "expect lost any\n"));
    let svg = fs::read_to_string(folder.0.path().join("x.svg")).expect("it is written");
    for words in [
        "/&lt;x&gt;&amp;",
        "force-sync=no",
        "OK but LOST",
        "seed 7",
        "PROPOSAL",
    ] {
        assert!(svg.contains(words), "{words}");
    }
    for foreign in ["<x>", "var(", "class="] {
        assert!(!svg.contains(foreign), "{foreign}");
    }
}

#[test]
fn a_map_of_many_servers_fits_in_a_hundred_columns() {
    let script = WRITE
        .replace("servers=3", "servers=5 observers=1")
        .replace("until reply a OK\n", "");
    for lang in ["en", "zh-CN"] {
        let text = Folder::with(&script).zablab(&format!("explore . --to done --lang {lang}"), 0);
        assert!(text.lines().all(|it| it.width() <= 100), "{text}");
        let lines = text.lines().filter(|it| it.ends_with(" send-a"));
        let cells = lines
            .flat_map(str::split_whitespace)
            .filter(|it| ["-", "o", "✓"].contains(it));
        assert_eq!(cells.count(), 31, "{text}");
    }
}

#[test]
fn the_search_prints_a_script_that_fails_or_says_what_it_tried() {
    let folder = Folder::with(WRITE);
    let nothing = folder.json("explore . --find --budget 20", 0);
    assert_eq!(
        (&nothing["runs"], &nothing["failure"]),
        (&json!(20), &Value::Null)
    );
    let script = folder.zablab("explore . --find --compare force-sync=no", 1);
    folder.play(&(script + "expect lost any\n"));
}

#[test]
fn the_options_and_a_chapters_block_reach_the_script_of_a_run() {
    let folder = Folder::with(WRITE);
    let block = "fact: leader 3\nfrom: done\nfault: kill\nrepair-after: 1s";
    folder.save(
        "x.md",
        &format!("# T\n```zab\n{WRITE}a get /x\n```\n## C\n```map\n{block}\n```\n"),
    );
    let map = folder.json(
        "explore x.md --chapter c --as 3.8.0 --repair-after 7s --repeat --cell S3:send-a",
        0,
    );
    assert_eq!(map["cells"][0]["outcome"], "fails");
    assert!(map["scope"].to_string().contains("49 runs"), "{map}");
    let script = map["cells"][0]["script"].as_str().expect("it is text");
    for line in ["profile=3.8.0", "crash 3 process\nrun 7s"] {
        assert!(script.contains(line), "{script}");
    }
    folder.play(script);
}

#[test]
fn bad_input_is_named_with_the_next_step() {
    let folder = Folder::with(WRITE);
    folder.save("bad.zab", "until quiet\nrestart 1\n");
    for (arguments, words) in [
        ("bad.zab", "bad.zab:2:1"),
        (". --from redy", "ready, done"),
        (". --write /y", "/y"),
        (". --fact leeder_3", "leader"),
        (". --fact leader --write /x", "cannot be used with"),
        (". --compare force-sink=no", "force-sync"),
        (". --find --compare force-sink=no", "force-sync"),
        (". --fault fire", "isolation"),
        (". --repair-after 5", "like 500ms"),
        (". --budget 5", "--find"),
        (". --out x.png", "must end in .svg"),
        (". --chapter done", "map block"),
        (". --fault connection --cell s9:send-a", "one of a"),
        (". --fault connection --cell a:sent-a", "\"send-a\""),
    ] {
        let error = folder.zablab(&format!("explore {arguments}"), 2);
        assert!(error.contains(words), "{arguments}: {error}");
    }
}

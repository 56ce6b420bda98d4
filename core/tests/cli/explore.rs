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

const CONNECTED: &str = "until quiet\nclient a server=1\nuntil quiet\n";

/// Undoes the wrapping of lines and comments.
fn in_one_line(text: &str) -> String {
    text.replace("\n# ", " ").replace('\n', " ")
}

/// The words of the line of a text map that ends with this event.
fn line_of(text: &str, event: &str) -> String {
    let line = text.lines().find(|it| it.ends_with(event)).expect(text);
    line.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
#[ignore = "slow"]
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
#[ignore = "slow"]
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

#[test]
fn settling_never_flushes_the_write_that_is_judged() {
    let folder = Folder::with(&format!(
        "ensemble force-sync=no\n{CONNECTED}a create /order\nuntil reply a OK\nbeat answered\nrun 100ms"
    ));
    for (subject, outcome) in [("", "lost"), (" --fact znode_/order", "fails")] {
        let command = format!("explore . --from answered{subject}");
        let map = folder.json(&command, 1);
        let last = map["cells"].as_array().and_then(|cells| cells.last());
        assert_eq!(last.expect("all three fail")["outcome"], outcome);
        let found = folder.json(&format!("{command} --find --budget 200"), 1);
        assert_eq!(found["failure"]["outcome"], outcome);
    }
    // The script breaks a guarantee by itself, which counts for the search as it does for the map.
    let nothing = folder.zablab("explore . --find --fault connection --budget 20", 1);
    assert!(nothing.starts_with("No added fault"), "{nothing}");
}

#[test]
fn disks_are_settled_although_no_wait_precedes_the_write() {
    let folder =
        Folder::with("ensemble profile=3.9.4\nclient a server=1\na create /order\nuntil quiet");
    let map = folder.zablab("explore .", 0);
    assert!(!map.contains("Unavailable"), "{map}");
    let from_boot = folder.zablab("explore . --fact leader --fault connection", 0);
    assert!(in_one_line(&from_boot).contains("brand new"), "{from_boot}");
}

#[test]
fn armed_faults_strike_and_later_ones_are_named() {
    let script = format!("{CONNECTED}lose 3 1 commit\na create /order\nrun 2s\ncrash 2 power");
    let map = in_one_line(&Folder::with(&script).zablab("explore . --fault connection", 0));
    assert!(
        !map.contains("OK at") && map.contains("left out: “crash 2 power”"),
        "{map}"
    );
}

#[test]
#[ignore = "slow"]
fn a_cell_tells_the_effect_of_its_run() {
    let reconfig = "ensemble servers=4 reconfig=yes super=secret\nuntil quiet\nclient a server=2\n\
                    a auth digest \"super:secret\"\nuntil quiet\na reconfig remove=1";
    let ephemeral =
        "until quiet\nclient a servers=1 timeout=4s\nuntil quiet\na create /w ephemeral";
    let child = "until quiet\nclient a server=3\nclient b server=1\nuntil quiet\n\
                 slow a 3 20ms\nb create /app\na create /app/job";
    let orphan = format!("{CONNECTED}a create /app/job");
    let one_way = format!("{CONNECTED}cut 2 3 one-way\na create /order");
    for (script, cell, outcome, words, fact) in [
        (
            reconfig,
            "s1-s2-s3-s4:request-s4",
            "kept",
            "activates it",
            "members 2,3,4",
        ),
        (
            ephemeral,
            "s1:reply-a",
            "expired",
            "the session ended",
            "absent /w",
        ),
        (
            child,
            "s1:send-a",
            "dropped",
            "stopped the create of /app",
            "reply a NONODE",
        ),
        (
            &orphan,
            "s2:send-a",
            "dropped",
            "as it is without the fault",
            "reply a NONODE",
        ),
        (
            &one_way,
            "s2:send-a --fault isolation",
            "confirmed",
            "cut off",
            "not arrived 3 2 proposal 1.2",
        ),
    ] {
        let folder = Folder::with(script);
        let run = &folder.json(&format!("explore . --cell {cell}"), 0)["cells"][0];
        assert!(
            run["outcome"] == outcome && run["sentence"].to_string().contains(words),
            "{run}"
        );
        folder.play(&format!(
            "{}expect {fact}\n",
            run["script"].as_str().expect("it is text")
        ));
    }
}

#[test]
#[ignore = "slow"]
fn a_write_that_only_some_servers_have_is_not_called_kept() {
    let folder = Folder::with(&format!(
        "ensemble protocol=by-timestamp\n{CONNECTED}a create /x"
    ));
    let map =
        crate::program::zablab("explore", &[folder.0.path().to_owned()], &[]).expect("it is JSON");
    let cells = map["cells"].as_array().expect("it is a list");
    assert!(cells.iter().any(|cell| cell["outcome"] == "split"));
    for cell in cells {
        let facts = match cell["outcome"].as_str() {
            Some("kept" | "confirmed") => "znode /x",
            Some("split") => "not znode /x\nexpect not absent /x",
            _ => "absent /x",
        };
        folder.play(&format!(
            "{}expect {facts}\n",
            cell["script"].as_str().expect("it is text")
        ));
    }
}

#[test]
fn an_isolation_that_nobody_notices_says_so() {
    let folder = Folder::with(&format!(
        "ensemble tick=2s sync-limit=5\n{CONNECTED}a create /x"
    ));
    let map = in_one_line(&folder.zablab("explore . --fault isolation", 0));
    assert!(
        map.contains("because the links heal before") && map.contains("repair-after"),
        "{map}"
    );
    assert!(
        !folder
            .zablab("explore . --fault isolation --repair-after 15s", 0)
            .contains("repair-after")
    );
}

#[test]
fn the_search_honours_the_fact_and_the_fault_and_a_failing_fact_does_not_count() {
    let folder = Folder::with(WRITE);
    let found = folder.json(
        "explore . --from ready --fact znode_/x --fault kill --find",
        0,
    );
    assert_eq!(
        (&found["failure"]["outcome"], &found["runs"]),
        (&json!("fails"), &json!(7 * 13))
    );
    assert!(found["failure"]["sentence"].to_string().contains("killed"));
    assert!(
        folder
            .zablab("explore . --find --budget 5", 0)
            .starts_with("The budget ended")
    );
}

#[test]
fn the_table_and_the_picture_say_the_outcomes_of_a_fact_in_words() {
    let folder = Folder::with(WRITE);
    let table = folder.zablab("explore . --from ready --fact leader_3 --out map.svg", 0);
    assert!(table.contains("✓ S3 leads   ✗ S3 does not lead"), "{table}");
    let picture = fs::read_to_string(folder.0.path().join("map.svg")).expect("it was written");
    assert!(picture.contains(">S3 does not lead: "), "{picture}");
}

#[test]
fn moments_at_which_a_fact_fails_without_a_fault_are_marked() {
    let map = Folder::with(WRITE).json("explore . --fault connection --fact znode_/x", 0);
    let cells = map["cells"].as_array().expect("it is a list");
    let sent = cells
        .iter()
        .position(|cell| cell["event"] == "send-a")
        .expect("it is sent");
    for (index, cell) in cells.iter().enumerate() {
        assert_eq!(cell["outcome"] == "fails-anyway", index < sent, "{cell}");
    }
}

#[test]
fn a_write_is_found_in_a_multi_and_by_its_sequential_name() {
    let folder = Folder::with(&format!(
        "{CONNECTED}a create /stock\na create /job- \"first\" sequential\nuntil quiet\n\
         a multi {{\nset /stock \"6\"\ncreate /order\n}}\nuntil quiet\na create /job- \"last\" sequential"
    ));
    for (path, line) in [
        ("/stock", "}"),
        ("/order", "}"),
        ("/job-0000000001", "\"first\" sequential"),
        ("/job-0000000003", "\"last\" sequential"),
    ] {
        let script = folder.zablab(
            &format!("explore . --write {path} --fault connection --cell a:send-a"),
            0,
        );
        assert!(script.contains(&format!("{line}\na drop")), "{script}");
    }
    folder.zablab("explore . --write /job-0000000002", 2);
}

#[test]
fn a_quorum_by_groups_or_weights_is_available_and_is_not_called_a_majority() {
    for settings in [
        "servers=3 groups=1,2,3 weights=1:3 stopped=2,3",
        "servers=9 groups=1,2,3/4,5,6/7,8,9 stopped=3,6,7,8,9",
    ] {
        let folder = Folder::with(&WRITE.replace("servers=3", settings));
        let map = folder.zablab("explore run.zab --fault connection", 0);
        assert!(
            map.contains("OK and kept") && !map.contains("Unavailable"),
            "{map}"
        );
        let run = folder.zablab("run run.zab", 0);
        assert!(
            run.contains("voters: a quorum") && !run.contains("voters: a majority"),
            "{run}"
        );
    }
}

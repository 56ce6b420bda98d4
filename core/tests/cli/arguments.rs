//! The parsing of arguments: unusual spellings that scripts may rely on, errors, help and completions.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use crate::datadirs::scratch;
use crate::program::program;

const SCRIPT: &str = "zablab 1
ensemble servers=3
until leader within=10s
client a server=1
a create /x \"1\"
until reply a within=5s
run 1s
a create /y \"2\"
until reply a within=5s
run 1s
";

/// A folder with the script `a.zab`, the data directories `s1` and `s2`, and the backup `full-1` in `vault`.
struct Folder(PathBuf);

impl Folder {
    fn new(name: &str) -> Self {
        let folder = Self(scratch(name));
        fs::write(folder.0.join("a.zab"), SCRIPT).expect("the folder is writable");
        folder.succeeds("export a.zab --server 1 --out s1");
        folder.succeeds("export a.zab --server 2 --out s2");
        folder.succeeds("backup full --from s1 --to vault");
        folder
    }

    /// Returns the exit code, standard output and standard error.
    fn run(&self, line: &str) -> (Option<i32>, String, String) {
        let mut zablab = Command::new(program());
        let done = zablab.current_dir(&self.0).args(line.split_whitespace());
        let done = done.output().expect("it starts");
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        (done.status.code(), text(&done.stdout), text(&done.stderr))
    }

    fn succeeds(&self, line: &str) -> String {
        let (code, out, err) = self.run(line);
        assert_eq!(code, Some(0), "{line}: {err}");
        out
    }
}

#[test]
#[ignore = "slow"]
fn unusual_spellings_mean_the_same_as_the_usual_ones() {
    let folder = Folder::new("spellings");
    folder.succeeds("lesson new a.md");
    for (unusual, usual) in [
        ("", "--help"),
        ("help", "-h"),
        ("help nonsense", "--help"),
        ("-V", "--version"),
        ("-- backup list vault", "backup list vault"),
        ("run --json --json -- a.zab", "run a.zab --json"),
        ("run a.zab --verbose --show disk", "run a.zab --show=disk"),
        ("run a.zab --show disk --verbose", "run a.zab --verbose"),
        ("run a.zab --show vote --show disk", "run a.zab --show disk"),
        (
            "swarm --seeds 1..2 --class b --json",
            "swarm --seeds 1..2 --class B --json",
        ),
        (
            "recover s1 --until 1.3 --until 1.2",
            "recover s1 --until 0x100000002",
        ),
        (
            "boot s1 --order 1,2 s2 --order 2,1",
            "boot s1 s2 --order 2,1",
        ),
        ("diff s1 --json s2", "diff s1 s2 --json"),
        ("inspect s1 --session -5", "inspect s1 --session 5"),
        ("backup list missing --vault vault", "backup list vault"),
        ("lesson --json check a.md", "lesson check a.md --json"),
    ] {
        assert_eq!(
            folder.succeeds(unusual),
            folder.succeeds(usual),
            "{unusual}"
        );
    }
    folder.succeeds("lesson new b.md --json");
    folder.succeeds("swarm --seeds 1..2 --save=");
    folder.succeeds("backup incremental --from missing --from s1 --to vault --as second");
    assert!(folder.0.join("vault/second").is_dir());
    folder.succeeds("figure a.zab --grey --lang zh_TW --out x.png --out -x.SVG");
    assert!(folder.0.join("-x.SVG").is_file());
}

#[test]
fn a_bad_command_line_ends_with_2_and_names_the_mistake_and_the_next_step() {
    let folder = Folder::new("mistakes");
    for (line, mistake, next) in [
        ("recovr s1", "'recovr'", "'recover'"),
        ("backup restor", "'restor'", "'restore'"),
        ("lesson chek", "'chek'", "'check'"),
        ("recover s1 --no-tre", "'--no-tre'", "'--no-tree'"),
        ("run a.zab --as 3.9", "'3.9' for '--as", "3.9.4"),
        ("run a.zab --show disk,vot", "'vot' for '--show", "'vote'"),
        (
            "run a.zab --json=yes",
            "'yes' for '--json'",
            "Usage: zablab run",
        ),
        ("run a.zab --version", "'--version'", "Usage: zablab run"),
        ("--json run a.zab", "'--json'", "--help"),
        ("swarm --seeds 5..5", "'5..5' for '--seeds", "1..2001"),
        (
            "export a.zab --out s3",
            "--server <N>",
            "Usage: zablab export",
        ),
        ("recover", "which DIR", "Usage: zablab recover"),
        (
            "recover s1 --check --until 1.2",
            "--until",
            "give one of them",
        ),
        ("boot s1", "2 to 9 directories", "Usage: zablab boot"),
        ("diff s1 s2 s1", "which two", "Usage: zablab diff"),
        ("diff s1 s2 --multi-address", "'--multi-address'", "--help"),
        (
            "backup verify --vault vault full-1 other",
            "'other'",
            "Usage: zablab backup verify",
        ),
        (
            "backup list --vault vault other",
            "two vaults",
            "give VAULT or",
        ),
        ("lesson check --csv grades.csv", "--csv", "only `grade`"),
        ("completions tcsh", "'tcsh'", "bash"),
    ] {
        let (code, out, err) = folder.run(line);
        assert_eq!((code, &*out), (Some(2), ""), "{line}");
        assert!(err.contains(mistake) && err.contains(next), "{line}: {err}");
    }
}

#[test]
fn a_time_with_an_offset_or_a_zone_names_the_same_instant_as_in_utc() {
    let folder = Folder::new("times");
    let restore = |time: &str| {
        let _ = fs::remove_dir_all(folder.0.join("to"));
        folder.run(&format!(
            "backup restore --vault vault --to to --before {time}"
        ))
    };
    let restored = |time: &str| {
        let (code, out, err) = restore(time);
        assert_eq!(code, Some(0), "{time}: {out}{err}");
        out
    };
    // The simulated run that was backed up begins at midnight UTC. It writes `/x` in its first second and `/y` after that.
    let between = restored("2026-01-01T00:00:01Z");
    assert_ne!(between, restored("9999-12-31T23:59:59Z"));
    for time in [
        "1767225601000",
        "2026-01-01T08:00:01+08:00",
        "2025-12-31T19:00:01-05:00",
        "2026-01-01T08:00:01[Asia/Shanghai]",
    ] {
        assert_eq!(restored(time), between, "{time}");
    }
    assert_eq!(
        restored("2026-01-01T08:01+08:00"),
        restored("2026-01-01T00:01:00Z")
    );

    let log = folder.succeeds("inspect s1 --path /y");
    let written = log
        .split(' ')
        .find(|word| word.starts_with("2026-"))
        .expect("a record has its time");
    assert_eq!(restored(written), between);
    assert_ne!(restored(&written.replace('Z', "1Z")), between);

    for unclear in [
        "2026-01-01T00:00:01",
        "2026-01-01T00:00:01+08:00[UTC]",
        "2026-01-01T00:00:01[Asia/Nowhere]",
        "2026-03-29T02:30[Europe/Berlin]",
        "2026-10-25T02:30[Europe/Berlin]",
    ] {
        let (code, _, err) = restore(unclear);
        assert!(
            code == Some(2) && err.contains("a time like"),
            "{unclear}: {err}"
        );
    }
}

#[test]
fn every_verb_has_its_own_help_and_the_manual_and_the_completions_know_its_options() {
    let folder = Folder::new("help");
    let manual = include_str!("../../../docs/reference/cli.md");
    let completions = ["bash", "zsh"].map(|shell| folder.succeeds(&format!("completions {shell}")));
    let (mut waiting, mut verbs) = (vec![String::new()], 0);
    while let Some(verb) = waiting.pop() {
        verbs += 1;
        let help = folder.succeeds(&format!("{verb} --help"));
        assert!(help.contains(&format!("Usage: zablab{verb} ")), "{help}");
        assert_eq!(help, folder.succeeds(&format!("help {verb}")));
        assert!(manual.contains(&format!("zablab{verb}")), "{verb}");
        for option in help
            .split_whitespace()
            .filter(|word| word.starts_with("--"))
        {
            let option = option.trim_end_matches(|c: char| !c.is_alphabetic());
            assert!(manual.contains(option), "{verb} {option}");
            assert!(
                completions.iter().all(|it| it.contains(option)),
                "{verb} {option}"
            );
        }
        let listed = help.lines().skip_while(|line| *line != "Verbs:").skip(1);
        let names = listed.map_while(|line| line.split_whitespace().next());
        waiting.extend(
            names
                .filter(|name| *name != "help")
                .map(|name| format!("{verb} {name}")),
        );
    }
    assert!(verbs > 20, "only {verbs} verbs were found");
}

#[test]
fn the_backup_benchmark_leaves_an_existing_folder_of_its_name_alone() {
    let folder = Folder::new("bench");
    folder.succeeds("backup full --from s1 --to zablab-bench");
    let (code, _, err) = folder.run("bench --backup .");
    assert_eq!(code, Some(2), "{err}");
    assert!(err.contains("name another directory"), "{err}");
    assert!(
        folder
            .succeeds("backup list zablab-bench")
            .contains("full-1")
    );
}

#[test]
fn both_directories_of_a_server_may_have_a_colon() {
    let folder = Folder::new("colons");
    // On Windows, the drive supplies it.
    let home = folder.0.join(if cfg!(windows) { "zk" } else { "C:" });
    let (data, log) = (home.join("data"), home.join("wal"));
    fs::create_dir_all(log.join("version-2")).expect("the folder is writable");
    fs::rename(folder.0.join("s1"), &data).expect("it was exported");
    let file = "version-2/log.100000001";
    fs::rename(data.join(file), log.join(file)).expect("it was exported");
    let done = Command::new(program())
        .args(["diff", &format!("{}:{}", data.display(), log.display())])
        .arg(folder.0.join("s2"))
        .output()
        .expect("it starts");
    assert!(done.status.success(), "{done:?}");
}

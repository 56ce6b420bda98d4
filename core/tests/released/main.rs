//! Checks that the scripts, lessons, links, saved runs, backups and command lines of earlier releases still work.
//!
//! The files come from the archives in `tests/released/`, whose README says what to do when a test here fails. No
//! digest or step number is compared, because a corrected engine may change those.

#![allow(
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "only the engine is deterministic"
)]

mod addresses;
mod book;
mod catalog;
mod explored;
mod homework;
mod job;
mod lessons;
mod live;
mod maps;
mod notes;
mod pictures;
mod progress;
mod pruned;
mod restore_note;
mod sandboxes;
mod vaults;
mod what_if;
mod why;

use std::fs;
use std::path::Path;
use std::process::{Command, Output};
use std::sync::Arc;

use serde_json::{Map, Value, json};
use sha2::{Digest, Sha256};
use zablab_core::history::Keep;
use zablab_core::lab::lesson::{Lesson, LessonFiles};
use zablab_core::lab::{Action, Anchor, Lab, NoticeKind, Shared};
use zablab_core::live::{ReplayProgress, RunFileEnding};
use zablab_core::scenario::{Options, Program, Progress, Runner, parse};
use zablab_tests::released::{self, RELEASES, Release};
use zablab_tests::{Extent, rig, sweep};

/// The lessons and folders of the sample. `draws` is among them because it notices any change of random numbers.
const SAMPLE: [&str; 13] = [
    "draws",
    "election",
    "examples",
    "full-and-incremental",
    "happy-path",
    "leader-dies",
    "leader-power-loss",
    "lock-by-hand",
    "membership",
    "observer-writes",
    "starter",
    "two-leaders",
    "two-lists",
];

fn is_played(extent: Extent, path: &str) -> bool {
    extent == Extent::Whole || path.split(['/', '.']).any(|it| SAMPLE.contains(&it))
}

/// The id of the bundled lesson that a path in an archive belongs to.
fn bundled_id(path: &str) -> Option<&str> {
    path.strip_prefix("static/scenarios/")?
        .split(['/', '.'])
        .next()
}

/// Checks the wanted entries of a JSON object in the archives since the release `first`.
fn each_entry(
    first: &str,
    file: &str,
    is_wanted: impl Fn(&str) -> bool,
    check: fn(&Release, &str, &Value) -> Result<(), String>,
) {
    for release in Release::since(first) {
        each_entry_of(&release, file, &is_wanted, check);
    }
}

fn each_entry_of(
    release: &Release,
    file: &str,
    is_wanted: impl Fn(&str) -> bool,
    check: fn(&Release, &str, &Value) -> Result<(), String>,
) {
    let all: Map<_, _> = serde_json::from_str(&release.text(file)).expect("it is JSON");
    let keys: Vec<&String> = all.keys().filter(|key| is_wanted(key)).collect();
    release.assert_each(&keys, |key| check(release, key, &all[*key]));
}

fn same(what: &str, now: &Value, then: &Value) -> Result<(), String> {
    match now == then {
        true => Ok(()),
        false => Err(format!("{what} is {now}, and was {then}")),
    }
}

fn text(value: &Value) -> &str {
    value.as_str().expect("the archive has a text here")
}

fn list(value: &Value) -> &[Value] {
    value.as_array().expect("the archive has a list here")
}

/// Runs a command line in the folder of a release.
fn zablab(release: &Release, line: &str) -> Output {
    Command::new(env!("CARGO_BIN_EXE_zablab"))
        .args(line.split(' '))
        .current_dir(release.root())
        .output()
        .expect("it starts")
}

fn exit_code(release: &Release, line: &str) -> i32 {
    let status = zablab(release, line).status;
    status.code().expect("no signal has ended it")
}

/// The output of a command line that must succeed.
fn printed_json(release: &Release, line: &str) -> Result<Value, String> {
    let output = zablab(release, line);
    if !output.status.success() {
        return Err(format!("{output:?}"));
    }
    serde_json::from_slice(&output.stdout).map_err(|error| error.to_string())
}

/// A line of `scripts.txt`: the path of a script or lesson, then the names of the positions in its run that must still exist.
struct Script {
    path: String,
    moments: Vec<String>,
}

impl AsRef<str> for Script {
    fn as_ref(&self) -> &str {
        &self.path
    }
}

fn scripts(release: &Release, extent: Extent) -> Vec<Script> {
    let script = |line: &String| {
        let mut words = line.split(' ').map(str::to_owned);
        let path = words.next().expect("a line is not empty");
        let moments = words.collect();
        Script { path, moments }
    };
    let lines = release.lines("scripts.txt");
    let all = lines.iter().map(script);
    all.filter(|it| is_played(extent, &it.path)).collect()
}

#[test]
fn nobody_has_edited_an_archive() {
    for (name, sum) in RELEASES {
        let bytes = fs::read(released::archive(name)).expect("the archive is committed");
        let found = data_encoding::HEXLOWER.encode(&Sha256::digest(bytes));
        assert_eq!(found, sum, "the archive of {name} was edited");
    }
}

sweep!(
    #[ignore = "slow"]
    scripts_meet_their_expectations_and_reach_their_named_moments
);
fn scripts_meet_their_expectations_and_reach_their_named_moments(extent: Extent) {
    for release in Release::all() {
        release.assert_each(&scripts(&release, extent), |script| {
            let (program, text) = if script.path.ends_with(".md") {
                // Only the program has the lesson's `zab check` block, which names the guarantees that are meant to break.
                let lesson = lessons::read(&release, &script.path)?;
                (lesson.program(), lesson.script().to_owned())
            } else {
                let text = release.text(&script.path);
                (parse(&text), text)
            };
            passes(program.map_err(|error| error.to_string())?)?;
            if script.moments.is_empty() {
                return Ok(());
            }
            let mut lab = Lab::new(&text).map_err(|error| error.to_string())?;
            script.moments.iter().try_for_each(|it| go(&mut lab, it))
        });
    }
}

sweep!(
    #[ignore = "slow"]
    built_in_scenarios_keep_their_ids_and_chapters
);
/// A published address such as `?s=ID#at=beat:NAME` opens the current bundled lesson with that id, so that lesson must keep its id
/// and the names of its moments.
fn built_in_scenarios_keep_their_ids_and_chapters(extent: Extent) {
    for release in Release::all() {
        let mut addresses = Vec::new();
        for Script { path, moments } in scripts(&release, extent) {
            let Some(id) = bundled_id(&path) else {
                continue;
            };
            let chapters = moments.iter().filter(|it| it.starts_with("beat:"));
            addresses.push(format!("?s={id}"));
            addresses.extend(chapters.map(|chapter| format!("?s={id}#at={chapter}")));
        }
        release.assert_each(&addresses, |address| follow(address));
    }
}

#[test]
fn links_open() {
    for release in Release::since("8cb0ab2d") {
        release.assert_each(&release.lines("links.txt"), |link| follow(link));
    }
}

#[test]
fn links_to_a_readers_own_run_keep_its_actions_and_the_way_back() {
    each_entry(
        "932e9f6c",
        "own-runs.json",
        |_| true,
        |_, _, then| {
            let mut lab = open_story(text(&then["link"]))?;
            lab.own_run()
                .ok_or("it is not shown as the reader's own run")?;
            let has_action = |lab: &Lab| lab.script().contains(text(&then["action"]));
            if !has_action(&lab) {
                return Err(format!("{} is missing", then["action"]));
            }
            lab.dispatch(Action::BackToLesson);
            finish(&mut lab);
            match lab.own_run().is_some() || has_action(&lab) {
                true => Err("it does not lead back to the lesson".to_owned()),
                false => Ok(()),
            }
        },
    );
}

/// The step is the one that the link names. The move at that step may change.
#[test]
fn links_to_varied_runs_and_to_moves_open_at_their_steps() {
    each_entry(
        "93423480",
        "steps.json",
        |_| true,
        |_, _, then| {
            let lab = open_story(text(&then["link"]))?;
            same("the step", &json!(lab.transport().step), &then["step"])
        },
    );
}

#[test]
#[ignore = "slow"]
fn a_saved_run_comes_back_with_its_branches_bookmarks_and_breakpoints() {
    for release in Release::since("8cb0ab2d") {
        let saved = release.text("runs/saved.txt");
        let mut lab = Lab::open(None);
        lab.dispatch(Action::Restore(saved));
        finish(&mut lab);
        assert_eq!(lab.scenario().as_deref(), Some("leader-power-loss"));
        let transport = lab.transport();
        let names: Vec<&str> = transport.branches.iter().map(|it| &*it.name).collect();
        assert_eq!((names, transport.branch), (vec!["main", "b2"], 1));
        assert_eq!(transport.branches[1].title.zh, "断电 first");
        assert_eq!(transport.breakpoints, 1);
        assert_eq!(lab.bookmarks()[0].name, "the writes");
        assert!(lab.script().contains("crash 1 power"), "{}", lab.script());
    }
}

/// A release's command lines run in order in one folder, because later commands read what earlier ones wrote. Some of them
/// also open that release's lesson folders and backups.
#[test]
#[ignore = "slow"]
fn command_lines_end_with_the_same_exit_codes() {
    for release in Release::all() {
        release.assert_each(&release.lines("commands.txt"), |line| {
            let (code, arguments) = line.split_once(" zablab ").expect("code, command");
            let output = zablab(&release, arguments);
            if output.status.code() != code.parse().ok() {
                let said = String::from_utf8_lossy(&output.stderr);
                return Err(format!("{}: {said}", output.status));
            }
            if code != "2" && arguments.contains("--json") {
                let json = serde_json::from_slice::<Value>(&output.stdout);
                json.map_err(|error| format!("its output is not JSON: {error}"))?;
            }
            Ok(())
        });
    }
}

/// Runs a script, and returns an error if an expectation fails or a property breaks unexpectedly, as `zablab run` does.
fn passes(program: Program) -> Result<(), String> {
    let options = Options {
        keep: Keep::NoHistory,
        ..Options::default()
    };
    let mut runner = Runner::new(Arc::new(program), options);
    if let Progress::Failed(error) = runner.finish_with(&mut ()) {
        return Err(error.to_string());
    }
    if let Some(check) = runner.checks().iter().find(|check| !check.ok) {
        let saw = check.saw.as_ref().map_or("", |it| &it.en);
        return Err(format!("line {}: {}: {saw}", check.at.line, check.text));
    }
    match runner.unforeseen().first() {
        Some(property) => Err(format!("{} is broken", property.name())),
        None => Ok(()),
    }
}

/// Opens a shared link in the same way as the page does.
fn follow(address: &str) -> Result<(), String> {
    let (query, fragment) = address.split_once('#').unwrap_or((address, ""));
    let scenario = query.split(['?', '&']).find_map(|it| it.strip_prefix("s="));
    let mut lab = Lab::open(scenario);
    if scenario.is_some() && lab.scenario().as_deref() != scenario {
        return Err("there is no such scenario".to_owned());
    }
    let Some(shared) = Shared::read(fragment, scenario.map(str::to_owned)) else {
        let moment = fragment.strip_prefix("at=");
        return moment.map_or(Ok(()), |it| go(&mut lab, &it.replace("%23", "#")));
    };
    let shared = shared.map_err(|_| "the run in the link cannot be read")?;
    lab.dispatch(Action::Follow(shared.clone()));
    finish(&mut lab);
    // Ignore a notice of the kind `Limit`. It says that the run's digest (hash) differs from the one in the link, which can
    // happen after a bug fix in the engine.
    if let Some(notice) = lab.notice().filter(|it| it.kind != NoticeKind::Limit) {
        return Err(notice.text.en.to_string());
    }
    // Since 0.6.0, a last comment describes the sender's view. It is no part of the run.
    let end = shared.script.rfind("\n# own ");
    let script = end.map_or(&*shared.script, |at| &shared.script[..=at]);
    if lab.shared().script != script {
        return Err("the run in the link is not the one that is shown".to_owned());
    }
    passes(parse(&shared.script).map_err(|error| error.to_string())?)
}

/// Opens the run and the moment of a link in the story view.
fn open_story(link: &str) -> Result<Lab, String> {
    let (query, fragment) = link.split_once('#').unwrap_or((link, ""));
    let scenario = query
        .split(['?', '&'])
        .find_map(|pair| pair.strip_prefix("s="));
    let mut lab = Lab::open_story(scenario);
    if let Some(action) = Shared::action(fragment, scenario.map(str::to_owned)) {
        lab.dispatch(action.map_err(|_| "the run in the link cannot be read")?);
        finish(&mut lab);
    } else if let Some(moment) = fragment
        .split('&')
        .find_map(|pair| pair.strip_prefix("at="))
    {
        go(&mut lab, &moment.replace("%23", "#"))?;
    }
    Ok(lab)
}

fn go(lab: &mut Lab, moment: &str) -> Result<(), String> {
    let anchor = Anchor::parse(moment).ok_or_else(|| format!("{moment} is not a moment"))?;
    lab.dispatch(Action::Go(moment.to_owned()));
    finish(lab);
    match lab.find(&anchor) {
        Ok(step) if step == lab.transport().step => Ok(()),
        Ok(step) => Err(format!("{moment} is at step {step}, which is not shown")),
        Err(why) => Err(why.en.to_string()),
    }
}

fn finish(lab: &mut Lab) {
    while lab.work(1_000) {}
}

#[test]
fn lesson_folders_become_markdown_with_the_same_script_and_right_answers() {
    let release = Release::unpack("8cb0ab2d");
    for name in ["leader-dies", "template"] {
        let folder = release.root().join("lessons").join(name);
        let file = folder.with_extension("md");
        let zablab = |verb: &str, path: &Path| {
            let mut command = Command::new(env!("CARGO_BIN_EXE_zablab"));
            let done = command.args(["lesson", verb]).arg(path).output();
            done.expect("it starts").status.code()
        };
        assert_eq!(zablab("convert", &folder), Some(0));
        assert_eq!(
            zablab("convert", &folder),
            Some(2),
            "nothing is overwritten"
        );
        assert_eq!(zablab("check", &file), Some(0));
        let files = LessonFiles {
            lesson: release.text(&format!("lessons/{name}.md")),
            translation: Some(release.text(&format!("lessons/{name}.zh.md"))),
        };
        let lesson = Lesson::read(files).expect("the check has read it");
        assert_eq!(
            lesson.script(),
            release.text(&format!("lessons/{name}/scenario.zab"))
        );
        assert_eq!((lesson.lang(), lesson.warnings()), (None, &[][..]));
    }
}

/// The lesson link and the student's submission (`hand-in-1.txt`) were saved from the web page. The student's name must still
/// select the same lesson variant and practice questions.
#[test]
fn a_hand_in_of_format_1_gets_the_same_grade_from_its_lesson_and_from_its_link() {
    let folder = released::folder().join("homework");
    let link = fs::read_to_string(folder.join("link.txt")).expect("it is committed");
    for lesson in ["lesson.md", link.trim()] {
        let mut command = Command::new(env!("CARGO_BIN_EXE_zablab"));
        let arguments = ["lesson", "grade", lesson, "hand-in-1.txt", "--json"];
        let done = command.current_dir(&folder).args(arguments).output();
        let rows = serde_json::from_slice::<Value>(&done.expect("it starts").stdout);
        let row = &rows.expect("it prints JSON")[0];
        let keys = ["name", "solved", "faults", "points", "out_of", "notes"];
        assert_eq!(
            json!(keys.map(|it| &row[it])),
            json!(["José 张三", true, 2, 4, 6, []])
        );
    }
}

#[test]
fn a_run_file_of_format_1_leaves_the_znodes_that_its_client_wrote() {
    let file = fs::read_to_string(released::folder().join("live/kazoo-1.zabrun"));
    let (replay, end) = rig::replayed(&file.expect("it is committed"), u64::MAX);
    assert_eq!(end, ReplayProgress::Ended(RunFileEnding::Complete));
    assert!(!replay.is_edited());
    let mut runner = replay.runner().expect("it has run").clone();
    let claims = r#"expect data /orders "one"
        expect data /orders/1 hex:ff00
        expect data /orders/2 "two"
        expect data /orders/3 "three"
        expect absent /me
        expect crash 3"#;
    for claim in parse(claims).expect("they are well-formed").actions() {
        assert_eq!(runner.play(claim.clone(), &mut ()), Ok(()));
    }
    assert!(runner.passed(), "{:?}", runner.checks());
}

#[test]
fn a_run_file_of_format_1_verifies_under_the_rules_that_format_2_changed() {
    use zablab_core::check::assumption::BrokenAssumption;

    let file = fs::read_to_string(released::folder().join("live/escape-1.zabrun"));
    let file = file.expect("it is committed");
    let (replay, _) = rig::replayed(&file, u64::MAX);
    assert_eq!(replay.difference(), None);
    let verdicts = replay.timeline().expect("it has run").monitor().verdicts();
    let causes: Vec<_> = verdicts
        .violations()
        .map(|breach| &breach.assumption)
        .collect();
    assert_eq!(causes, [&Some(BrokenAssumption::ContradictoryCreate)]);
    let (renumbered, _) = rig::replayed(&file.replace("live 1", "live 2"), u64::MAX);
    assert!(renumbered.difference().is_some());
}

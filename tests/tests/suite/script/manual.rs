//! Tests the manual of the script language, `docs/reference/scripts.md` and `membership.md`.
//! Its example scripts must run and
//! pass, and it must cover every keyword of the language.
//!
//! An example that loads a data directory gets the disks that the previous example left. The manual tells a reader how to do
//! the same with `zablab export`.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::sync::Arc;

use zablab_core::check::Property;
use zablab_core::protocol::Switch;
use zablab_core::protocol::zab::Packet;
use zablab_core::scenario::ast::Action;
use zablab_core::scenario::parser::{CLIENT_FACTS, CLIENT_VERBS, FACTS, UNRESERVED_VERBS, VERBS};
use zablab_core::scenario::{Check, Images, Options, Program, Progress, Runner, parse};
use zablab_core::storage::{Image, ReadFiles};
use zablab_core::world::command::FAULTS;
use zablab_core::world::{CrashPoint, RecipeState};

#[test]
fn every_script_of_the_manual_passes() {
    let page = page();
    let mut before: Option<Runner> = None;
    for script in scripts(&page) {
        let program = parse(script).unwrap_or_else(|e| panic!("{e}\n{script}"));
        let images = images(&program, before.as_ref());
        let runner = Runner::new(Arc::new(program), Options::default());
        let mut runner = runner.with_images(images);
        let progress = runner.finish_with(&mut ());
        assert_eq!(progress, Progress::Finished, "{script}");
        let failed: Vec<&Check> = runner.checks().iter().filter(|c| !c.ok).collect();
        let broken = runner.unforeseen();
        assert!(runner.passed(), "{failed:#?} {broken:?}\n{script}");
        before = Some(runner);
    }
}

#[test]
fn every_verb_and_every_fact_has_a_row_and_an_example() {
    let page = page();
    let rows: BTreeSet<&str> = page.lines().filter_map(subject).collect();
    let [verbs, requests, facts] = used(&scripts(&page));
    let lists: [(&[&'static str], BTreeSet<&str>); 5] = [
        (&VERBS, verbs.clone()),
        (&UNRESERVED_VERBS, verbs),
        (&CLIENT_VERBS, requests),
        (&FACTS, facts.clone()),
        (CLIENT_FACTS, facts),
    ];
    for (words, used) in lists {
        let (in_no_row, in_no_script) = (missing(words, &rows), missing(words, &used));
        assert!(in_no_row.is_empty(), "no row: {in_no_row:?}");
        assert!(in_no_script.is_empty(), "no script: {in_no_script:?}");
    }
}

#[test]
fn every_declared_fault_has_a_row() {
    let page = page();
    for fault in FAULTS {
        let start = match fault.disk_word() {
            Some(word) => format!("| `disk N {word}"),
            None => format!("| `{} ", fault.name),
        };
        assert!(
            page.contains(&start),
            "docs/reference/scripts.md needs a row that begins with {start}"
        );
    }
}

#[test]
fn every_value_with_a_name_is_in_the_manual() {
    let page = page();
    let mut names = Packet::WORDS.to_vec();
    names.extend(CrashPoint::ALL.map(CrashPoint::word));
    names.extend(RecipeState::ALL.map(RecipeState::word));
    names.extend(Switch::ALL.iter().map(|switch| switch.card().name));
    names.extend(Property::ALL.iter().map(|property| property.name()));
    names.retain(|name| !page.contains(&format!("`{name}`")));
    assert!(names.is_empty(), "{names:?}");
}

fn page() -> String {
    let read = |name| {
        let file = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("../docs/reference")
            .join(name);
        fs::read_to_string(&file).unwrap_or_else(|e| panic!("{}: {e}", file.display()))
    };
    read("scripts.md") + &read("membership.md")
}

/// The contents of the Markdown code blocks whose language is `zab`, in order.
fn scripts(page: &str) -> Vec<&str> {
    let blocks = page.split("\n```zab\n").skip(1);
    let found: Vec<&str> = blocks
        .map(|rest| rest.split_once("\n```\n").expect("a block has an end").0)
        .collect();
    assert!(!found.is_empty(), "there are no scripts");
    found
}

/// The data directories for a script's `load` commands. Each is the disk that the same server had after the previous
/// script.
fn images(program: &Program, before: Option<&Runner>) -> Images {
    let mut images = Images::new();
    for action in program.actions() {
        let Action::Load { dir, server, .. } = action else {
            continue;
        };
        let before = before.expect("another script stands before one that loads a disk");
        let disk = &before.world().host(*server).disk;
        let names = disk.names().into_iter();
        let files = names
            .filter_map(|name| disk.content(&name).cloned().map(|content| (name, content)))
            .collect();
        images.insert(dir.clone(), Arc::new(Image::new(dir, files)));
    }
    images
}

/// The first word in a table row: `run` in "| `run TIME` | lets this much time pass |".
fn subject(row: &str) -> Option<&str> {
    row.strip_prefix("| `")?.split([' ', '`']).next()
}

fn missing(words: &[&'static str], there: &BTreeSet<&str>) -> Vec<&'static str> {
    let words = words.iter().copied();
    words.filter(|word| !there.contains(word)).collect()
}

/// The words that these scripts use: the commands, the client requests, and the conditions after `until` and `expect`.
fn used<'a>(scripts: &[&'a str]) -> [BTreeSet<&'a str>; 3] {
    let mut verbs = BTreeSet::new();
    let mut requests = BTreeSet::new();
    let mut facts = BTreeSet::new();
    for line in scripts.iter().flat_map(|script| script.lines()) {
        let words: Vec<&str> = line.split_whitespace().filter(|w| *w != "not").collect();
        match words[..] {
            ["#", ..] => {}
            // An indented line is one operation of a `multi` request.
            [request, ..] if line.starts_with(' ') => {
                requests.insert(request);
            }
            [verb @ ("until" | "expect"), fact, ..] => {
                verbs.insert(verb);
                facts.insert(fact);
            }
            [verb, ..] if VERBS.contains(&verb) || UNRESERVED_VERBS.contains(&verb) => {
                verbs.insert(verb);
            }
            [_, request, ..] => {
                requests.insert(request);
            }
            _ => {}
        }
    }
    [verbs, requests, facts]
}

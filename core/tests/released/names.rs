//! Every name that a release made public can still be imported.

mod imports;

use std::collections::BTreeSet;

use zablab_tests::released::Release;

const IMPORTS: &str = include_str!("names/imports.rs");
const CHANGELOG: &str = include_str!("../../../CHANGELOG.md");

/// The names of 8cb0ab2d that were removed before the promise covered them, and that no adapter can serve. Never add one.
const GONE: [&str; 9] = [
    "lab::Column",
    "lab::Does",
    "lab::Kept",
    "lab::Person",
    "lab::Picture",
    "view::frame::OwnPlace",
    "view::inspect::Txn",
    "view::ledger::Books",
    "view::own_logs::OwnPlace",
];

/// The compiler checks the imports. This test makes sure that deleting one is no way to satisfy it.
#[test]
fn every_released_name_is_imported_or_known_to_be_gone() {
    let name = |line: &'static str| {
        line.strip_prefix("use zablab_core::")?
            .strip_suffix(" as _;")
    };
    let imported: BTreeSet<&str> = IMPORTS.lines().filter_map(name).collect();
    let names = Release::with_rust_since("c084987e").flat_map(|it| it.lines("names.txt"));
    let missing: BTreeSet<String> = names.filter(|it| !imported.contains(&**it)).collect();
    assert_eq!(missing, GONE.map(str::to_owned).into());
}

#[test]
fn every_name_that_is_gone_has_an_upgrade_step() {
    let sections = CHANGELOG.split("\n##");
    let steps: String = sections
        .filter(|it| it.starts_with("# Upgrade steps"))
        .collect();
    for name in GONE {
        assert!(steps.contains(&format!("`{name}`")), "{name}");
    }
}

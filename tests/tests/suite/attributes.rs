//! Compares the `data-kind` values that the manual promises with the sources. The page tests look for the main ones in a browser.

use std::collections::BTreeSet;

use zablab_tests::source::files;

/// The kinds in the first column of the manual's table.
fn promised() -> BTreeSet<&'static str> {
    let (_, table) = include_str!("../../../docs/reference/attributes.md")
        .split_once("\n## The main elements")
        .expect("the manual has this section");
    table
        .lines()
        .filter_map(|row| row.split('|').nth(1))
        .flat_map(|cell| cell.split('`').skip(1).step_by(2))
        .collect()
}

#[test]
fn the_page_has_the_kinds_that_the_manual_lists() {
    let folders = [
        "web/src/",
        "core/crates/book/src/",
        "core/crates/view/src/stage/",
        "core/crates/lab/src/content/tools.rs",
        "static/recovery.js",
    ];
    let sources = files()
        .into_iter()
        .filter(|file| folders.iter().any(|it| file.path.starts_with(it)));
    let sources: String = sources.map(|file| file.text.replace('\'', "\"")).collect();
    let promised = promised();
    assert!(promised.len() > 30, "{promised:?}");
    for kind in &promised {
        assert!(
            sources.contains(&format!("\"{kind}\"")),
            "{kind} is promised, but gone"
        );
    }
}

//! All scripts of the project, compiled in because wasm tests cannot read directories.

use zablab_core::lab::scenarios::SCENARIOS;

const SCRIPTS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/scripts.rs"));

/// The name and the text of every script, sorted by name. A name is the path without the file extension. It begins with
/// `scripts/` for a test script, and with `static/` for the script of a bundled lesson.
pub fn scripts() -> impl Iterator<Item = (String, &'static str)> {
    let own = SCRIPTS
        .iter()
        .map(|(name, text)| ((*name).to_owned(), *text));
    let lessons = SCENARIOS.iter();
    own.chain(lessons.map(|it| (format!("static/scenarios/{}", it.id), it.script())))
}

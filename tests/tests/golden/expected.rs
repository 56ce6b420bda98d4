//! Compares a text with the file that holds it, or writes that file anew.

use std::fs;
use std::path::Path;

use libtest_mimic::Failed;

/// The maximum number of lines in a file, so that people still read it.
pub const LINES_MAX: usize = 150;

/// With `ZABLAB_ACCEPT`, writes the file. Otherwise fails with a diff unless the file has this
/// text. A checkout may have changed its line ends, so these do not count.
pub fn compare(path: &Path, found: &str) -> Result<(), Failed> {
    if std::env::var_os("ZABLAB_ACCEPT").is_some() {
        return Ok(fs::write(path, found)?);
    }
    let name = path.display().to_string();
    let wanted = fs::read_to_string(path).map_err(|error| format!("{name}: {error}"))?;
    let wanted = wanted.replace("\r\n", "\n");
    if wanted == found {
        return Ok(());
    }
    let diff = similar::TextDiff::from_lines(wanted.as_str(), found);
    Err(format!(
        "the text differs (ZABLAB_ACCEPT=1 writes it anew)\n{}",
        diff.unified_diff().header(&name, "this run")
    )
    .into())
}

//! The origin of an article whose lesson is a file on this machine.

use std::path::{self, Path, PathBuf};

use zablab_book::export::origin::Origin;
use zablab_core::base::Lang;

/// For a unit, `script` is the list of its lessons.
pub fn of_file(file: &Path, out: &Path, title: &str, script: &str, lang: Lang) -> Origin {
    Origin::of_file(&resolved(file), &resolved(out), title, script, lang)
}

/// The canonical form of a path whose last folders may not exist yet.
fn resolved(path: &Path) -> PathBuf {
    let path = path::absolute(path).unwrap_or_else(|_| path.to_owned());
    let from = |start: &Path| {
        Some(
            start
                .canonicalize()
                .ok()?
                .join(path.strip_prefix(start).ok()?),
        )
    };
    path.ancestors()
        .find_map(from)
        .unwrap_or_else(|| path.clone())
}

//! The paths of the repository, the caches and the tools.
//!
//! Tools are kept in the user's cache, in one folder per version. This leaves the user's own installations untouched,
//! and a second clone of the repository can reuse them.

use std::env;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

/// The root of the repository.
pub(crate) fn root() -> PathBuf {
    let here = env::var_os("CARGO_MANIFEST_DIR")
        .map(PathBuf::from)
        .unwrap_or_else(|| PathBuf::from(env!("CARGO_MANIFEST_DIR")));
    here.parent().map(Path::to_path_buf).unwrap_or(here)
}

/// The folder of the release page.
pub(crate) fn dist() -> PathBuf {
    root().join("dist")
}

/// The folder of the development page, with its files arranged like those of the release page.
pub(crate) fn quick_page() -> PathBuf {
    root().join("target/quick-page")
}

/// The project's cache folder, which is shared between runs and between clones.
pub(crate) fn cache() -> PathBuf {
    user_cache().join("zablab")
}

/// The folder of Cargo's output.
pub(crate) fn target() -> PathBuf {
    let chosen = env::var_os("CARGO_TARGET_DIR").map(PathBuf::from);
    (chosen.or_else(lasting_target)).unwrap_or_else(|| root().join("target"))
}

/// In CI, a fresh clone builds into a folder that outlives it, so that dependencies are compiled
/// only once. A clone in which the page or the tests have been built goes on with that build.
pub(crate) fn lasting_target() -> Option<PathBuf> {
    // It is decided once, so that all steps of a run agree.
    static IS_BUILT: LazyLock<bool> = LazyLock::new(|| {
        let has_profile = |profile: &&str| root().join("target").join(profile).is_dir();
        ["debug", "dev-page"].iter().any(has_profile)
    });
    let is_chosen = env::var_os("CARGO_TARGET_DIR").is_some();
    (ci() && !*IS_BUILT && !is_chosen).then(|| cache().join("build/workspace"))
}

/// The user's cache folder on this operating system.
pub(crate) fn user_cache() -> PathBuf {
    let home = |name: &str| {
        env::var_os(name)
            .map(PathBuf::from)
            .filter(|path| path.is_absolute())
    };
    let base = if cfg!(windows) {
        home("LOCALAPPDATA")
    } else if cfg!(target_os = "macos") {
        home("HOME").map(|home| home.join("Library/Caches"))
    } else {
        home("XDG_CACHE_HOME").or_else(|| home("HOME").map(|home| home.join(".cache")))
    };
    base.unwrap_or_else(|| root().join("target/cache"))
}

/// The folder of one tool at one version.
pub(crate) fn tool(name: &str, version: &str) -> PathBuf {
    cache().join("tools").join(format!("{name}-{version}"))
}

/// Whether this runs in CI, where a missing tool is a failure and lock files must not change.
pub(crate) fn ci() -> bool {
    env::var("CI").is_ok_and(|value| !matches!(value.as_str(), "" | "0" | "false"))
}

/// Finds a program on PATH.
pub(crate) fn on_path(name: &str) -> Option<PathBuf> {
    let file = format!("{name}{}", env::consts::EXE_SUFFIX);
    env::split_paths(&env::var_os("PATH")?)
        .map(|folder| folder.join(&file))
        .find(|path| path.is_file())
}

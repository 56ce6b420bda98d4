//! Unpacks the archives of data directories that real ZooKeeper servers wrote, so that tests can read them.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering};

/// The `.tar.gz` archives in `tests/datadirs`. They are unpacked into one folder, so their directory names must not overlap.
const ARCHIVES: [&str; 4] = ["standalone", "ensemble", "past", "restores"];

/// The repository's `tests/` folder. It holds test scripts, data recorded from real servers, and the programs that run real
/// servers.
pub fn test_data() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests")
}

pub fn recordings() -> PathBuf {
    test_data().join("datadirs")
}

/// The folder with all recorded directories, which are unpacked once in a test run.
pub fn unpacked() -> &'static Path {
    static UNPACKED: OnceLock<PathBuf> = OnceLock::new();
    UNPACKED.get_or_init(|| {
        let folder = scratch("datadirs");
        for archive in ARCHIVES {
            unpack(archive, &folder);
        }
        folder
    })
}

pub fn unpack(archive: &str, folder: &Path) {
    let file = recordings().join(format!("{archive}.tar.gz"));
    let done = Command::new("tar")
        .arg("-xzf")
        .arg(&file)
        .arg("-C")
        .arg(folder)
        .status();
    let done = done.expect("tar is on this machine");
    assert!(done.success(), "{} cannot be unpacked", file.display());
}

/// The names of the recorded directories that hold one server each.
pub fn recorded() -> Vec<String> {
    let all = fs::read_dir(unpacked()).expect("it was unpacked").flatten();
    let is_server = |dir: &fs::DirEntry| {
        ["version-2", "data/version-2"]
            .iter()
            .any(|it| dir.path().join(it).is_dir())
    };
    let mut names: Vec<String> = all
        .filter(is_server)
        .map(|dir| dir.file_name().to_string_lossy().into_owned())
        .collect();
    names.sort();
    assert!(names.len() > 30, "only {names:?}");
    names
}

/// A fresh folder of this test run.
pub fn scratch(name: &str) -> PathBuf {
    static COUNT: AtomicUsize = AtomicUsize::new(0);
    let n = COUNT.fetch_add(1, Ordering::Relaxed);
    let run = std::process::id();
    // `zablab` searches a data directory's neighbours for its log. Each run has its own parent
    // folder, so that the thousands of folders left by earlier runs do not slow that search.
    let parent = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("run-{run}"));
    let folder = parent.join(format!("{name}-{n}"));
    // An earlier run may have had the same process id, as is usual in a container.
    if folder.exists() {
        fs::remove_dir_all(&folder).expect("the folder of an earlier run can be removed");
    }
    fs::create_dir_all(&folder).expect("the folder of the tests can be written to");
    folder
}

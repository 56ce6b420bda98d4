//! Measures the size of the download.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use zablab_core::lab::scenarios::SCENARIOS;

use super::figure::Figure;

/// A Node script that prints the size of a file after brotli. It is the fallback if `brotli` is not installed.
const WITH_NODE: &str = "const {constants: c, brotliCompressSync: brotli} = require('zlib'); \
    const text = require('fs').readFileSync(process.argv[1]); \
    console.log(brotli(text, {params: {[c.BROTLI_PARAM_QUALITY]: 11, [c.BROTLI_PARAM_SIZE_HINT]: text.length}}).length)";

/// Measures what the page fetches before its code, and all that it fetches for the largest lesson.
pub(crate) fn figures() -> Vec<Figure> {
    let Some(dist) = env::var_os("ZABLAB_DIST").map(PathBuf::from) else {
        return Vec::new();
    };
    let files = fs::read_dir(&dist).into_iter().flatten().flatten();
    // Skip the examples and the copies that `cargo xtask dist` adds, because the page does not load them.
    let is_copy = |path: &Path| {
        path.ends_with("zablab.html")
            || path
                .extension()
                .is_some_and(|end| end == "tgz" || end == "zip")
    };
    let files = files.map(|entry| entry.path());
    let files: Vec<PathBuf> = files
        .filter(|path| path.is_file() && !is_copy(path))
        .collect();
    let weigh = |files: &[PathBuf]| -> Option<f64> {
        let sizes: Option<Vec<f64>> = files.iter().map(|file| compressed(file)).collect();
        Some(sizes?.iter().sum::<f64>() / 1_000.0)
    };
    let is_code = |file: &PathBuf| {
        file.file_name()
            .is_some_and(|name| name.to_string_lossy().starts_with("zablab-web"))
    };
    let (mut code, picture): (Vec<_>, Vec<_>) = files.into_iter().partition(is_code);
    let in_scenarios = |name: String| dist.join("scenarios").join(name);
    code.push(in_scenarios("index.txt".to_owned()));
    let lessons = SCENARIOS.iter().filter_map(|it| {
        weigh(&["txt", "opening.json"].map(|end| in_scenarios(format!("{}.{end}", it.id))))
    });
    let [Some(picture), Some(code), Some(lesson)] =
        [weigh(&picture), weigh(&code), lessons.reduce(f64::max)]
    else {
        eprintln!("(neither brotli nor node is here: the page is not weighed)");
        return Vec::new();
    };
    vec![
        Figure::new("first picture and text, brotli", picture, "KB").within(60.0, 60.0),
        Figure::new("largest lesson, brotli", picture + code + lesson, "KB")
            .within(1_500.0, 1_000.0),
    ]
}

/// The size of a file in bytes after brotli at its highest quality, or `None` if neither `brotli` nor `node` could compress
/// it.
fn compressed(file: &Path) -> Option<f64> {
    let brotli = Command::new("brotli")
        .args(["-q", "11", "-c"])
        .arg(file)
        .stderr(Stdio::null())
        .output();
    if let Some(output) = brotli.ok().filter(|output| output.status.success()) {
        return Some(output.stdout.len() as f64);
    }
    let node = Command::new("node")
        .args(["-e", WITH_NODE])
        .arg(file)
        .output();
    let text = String::from_utf8(node.ok()?.stdout).ok()?;
    text.trim().parse().ok()
}

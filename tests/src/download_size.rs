//! Measures how much a built page downloads, for the benchmark and for the test of its limit.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use zablab_core::lab::Lab;
use zablab_core::lab::scenarios::SCENARIOS;

/// The most that the page may fetch for a lesson, after brotli.
pub const LESSON_KB_MAX: f64 = 2_850.0;

/// A Node script that prints the size of each file after brotli. It is the fallback if `brotli` is
/// not installed.
const WITH_NODE: &str = "const {constants: c, brotliCompressSync: brotli} = require('zlib');
    for (const file of process.argv.slice(1)) {
        const text = require('fs').readFileSync(file);
        const params = {[c.BROTLI_PARAM_QUALITY]: 11, [c.BROTLI_PARAM_SIZE_HINT]: text.length};
        console.log(String(brotli(text, {params}).length));
    }";

/// Only a site that embeds ZabLab loads these, and never the page itself.
const HOSTS_SCRIPTS: [&str; 2] = ["embed.js", "embed_blocks.js"];

/// Sizes after brotli.
pub struct DownloadSize {
    /// What the page fetches before its code.
    pub first_picture_kb: f64,
    /// All that it fetches for the largest lesson.
    pub largest_lesson_kb: f64,
}

/// Returns `None` if neither `brotli` nor `node` is installed.
pub fn measure(dist: &Path) -> Option<DownloadSize> {
    let files = fs::read_dir(dist).into_iter().flatten().flatten();
    // The page loads neither the examples nor the copies that `cargo xtask dist` adds, and from a
    // host with brotli it does not load the wasm's gzip.
    let is_copy = |path: &Path| {
        path.ends_with("zablab.html")
            || path.ends_with("THIRD-PARTY.txt")
            || path
                .extension()
                .is_some_and(|end| end == "gz" || end == "tgz" || end == "zip")
    };
    let is_for_hosts = |path: &Path| HOSTS_SCRIPTS.iter().any(|name| path.ends_with(name));
    let files = files.map(|entry| entry.path());
    let files: Vec<PathBuf> = files
        .filter(|path| path.is_file() && !is_copy(path) && !is_for_hosts(path))
        .collect();
    let weigh = |files: &[PathBuf]| Some(compressed_kb(files)?.iter().sum::<f64>());
    let is_code = |file: &PathBuf| {
        file.file_name()
            .is_some_and(|name| name.to_string_lossy().starts_with("zablab-web"))
    };
    let (mut code, picture): (Vec<_>, Vec<_>) = files.into_iter().partition(is_code);
    let in_scenarios = |name: String| dist.join("scenarios").join(name);
    code.push(in_scenarios("index.txt".to_owned()));
    let lessons = SCENARIOS
        .iter()
        .map(|lesson| in_scenarios(format!("{}.txt", lesson.id)));
    let lessons = compressed_kb(&Vec::from_iter(lessons.filter(|file| file.is_file())))?;
    // Brotli is too slow for all articles, so the longest file stands for the largest download.
    let longest_article = |ids: &[&str]| {
        let files = ids
            .iter()
            .flat_map(|id| ["en", "zh"].map(|lang| dist.join(format!("read/{lang}/{id}.html"))));
        let sized = files.filter_map(|file| Some((file.metadata().ok()?.len(), file)));
        weigh(sized.max().map(|(_, file)| file).as_slice())
    };
    let ids: Vec<&str> = SCENARIOS.iter().map(|lesson| lesson.id).collect();
    let picture = weigh(&picture)?;
    Some(DownloadSize {
        first_picture_kb: picture + longest_article(&[Lab::lessons().first()?])?,
        largest_lesson_kb: picture
            + longest_article(&ids)?
            + weigh(&code)?
            + lessons.into_iter().reduce(f64::max)?,
    })
}

/// The size of each file after brotli at its highest quality, or `None` if neither `brotli` nor
/// `node` could compress them.
fn compressed_kb(files: &[PathBuf]) -> Option<Vec<f64>> {
    let bytes: Option<Vec<usize>> = files.iter().map(|file| with_brotli(file)).collect();
    let bytes = bytes.or_else(|| with_node(files))?;
    Some(bytes.iter().map(|it| *it as f64 / 1_000.0).collect())
}

fn with_brotli(file: &Path) -> Option<usize> {
    let output = Command::new("brotli")
        .args(["-q", "11", "-c"])
        .arg(file)
        .stderr(Stdio::null())
        .output()
        .ok()?;
    output.status.success().then_some(output.stdout.len())
}

/// Starting Node takes longer than compressing a lesson, so one process gets all files.
fn with_node(files: &[PathBuf]) -> Option<Vec<usize>> {
    let node = Command::new("node")
        .args(["-e", WITH_NODE])
        .args(files)
        .output();
    let output = node.ok().filter(|it| it.status.success())?;
    let text = String::from_utf8(output.stdout).ok()?;
    text.lines().map(|line| line.parse().ok()).collect()
}

//! Builds the release page: one folder, `dist/`, that any web server can serve under any path.
//!
//! trunk builds it, with two changes that trunk has no option for:
//! - the wasm loses its name section (a third of its size), unless `ZABLAB_NAMES` is set;
//! - the script that starts the page moves from the HTML into a file, so that the page runs under a
//!   content security policy without inline scripts.
//!
//! Its wasm is split in two (see [`split`]), its style sheets are merged (see [`styles`]), and it gets the [`manual`].

use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::tools::Toolbox;
use crate::{files, manual, places, shell, split, styles};

/// `cargo xtask build`.
pub(crate) fn run(args: &[String]) -> Result<(), String> {
    if let Some(extra) = args.first() {
        return Err(format!("build takes no argument, found `{extra}`"));
    }
    build(&Toolbox::for_release()?)?;
    report(&places::dist())
}

/// Builds `dist/`.
pub(crate) fn build(tools: &Toolbox) -> Result<(), String> {
    let mut trunk = tools.trunk(&["build", "--release"])?;
    if std::env::var_os("ZABLAB_NAMES").is_none() {
        trunk.env("ZABLAB_REMOVE_NAMES", "1");
    }
    split::prepare(&mut trunk)?;
    run_trunk(&mut trunk, &places::dist())?;
    split::split(&places::dist(), tools)?;
    move_start_script(&places::dist())?;
    styles::gather(&places::dist())?;
    manual::add(&places::dist())
}

/// Builds the development page, reusing the build output of `serve`, and arranges its files like those of the release page.
/// The wasm is not split. Returns the folder of the page.
pub(crate) fn build_quickly(tools: &Toolbox) -> Result<PathBuf, String> {
    let folder = places::root().join("target/quick-page");
    run_trunk(&mut tools.trunk(&["build"])?, &folder)?;
    move_start_script(&folder)?;
    styles::gather(&folder)?;
    manual::add(&folder)?;
    Ok(folder)
}

/// Runs trunk and copies its output to `folder`. Trunk's own output is kept unmodified, so that a browser test can check
/// the result of a plain `trunk build` without compiling again.
fn run_trunk(trunk: &mut Command, folder: &Path) -> Result<(), String> {
    let original = places::root().join("target/trunk-page");
    shell::run(trunk.arg("--dist").arg(&original))?;
    files::clear(folder)?;
    files::copy(&original, folder)
}

/// Fails unless the folder holds a built page.
pub(crate) fn expect_in(folder: &Path) -> Result<(), String> {
    match folder.join("index.html").is_file() {
        true => Ok(()),
        false => Err(format!(
            "{} holds no page; `cargo xtask dist` builds one",
            folder.display()
        )),
    }
}

/// Adds a `<meta>` element to the page that gives the address of a file beside it. The Help dialog links only to files
/// announced this way, so it needs no request to find out whether they exist.
pub(crate) fn announce(folder: &Path, name: &str, address: &str) -> Result<(), String> {
    let index = folder.join("index.html");
    let html = files::read(&index)?;
    let meta = format!("<meta name=\"zablab-{name}\" content=\"{address}\">");
    if html.contains(&meta) {
        return Ok(());
    }
    files::write(&index, html.replacen("</head>", &(meta + "</head>"), 1))
}

/// Moves the inline module script of `index.html` into a file of its own.
fn move_start_script(dist: &Path) -> Result<(), String> {
    let index = dist.join("index.html");
    let html =
        fs::read_to_string(&index).map_err(|error| format!("{}: {error}", index.display()))?;
    let (html, script) = split_start_script(&html)
        .ok_or("dist/index.html holds no inline module script: has trunk changed?")?;
    let mut hasher = DefaultHasher::new();
    script.hash(&mut hasher);
    let name = format!("start-{:016x}.js", hasher.finish());
    let html = html.replace("{start}", &name);
    fs::write(dist.join(&name), script)
        .and_then(|()| fs::write(&index, html))
        .map_err(|error| format!("cannot write the page: {error}"))
}

/// Returns the page with a placeholder `{start}` for the script's file name, and the script.
fn split_start_script(html: &str) -> Option<(String, String)> {
    const OPEN: &str = "<script type=\"module\">";
    const CLOSE: &str = "</script>";
    let start = html.find(OPEN)?;
    let body = start + OPEN.len();
    let end = body + html[body..].find(CLOSE)?;
    let link = "<script type=\"module\" src=\"./{start}\"></script>";
    let page = format!("{}{link}{}", &html[..start], &html[end + CLOSE.len()..]);
    Some((page, html[body..end].trim().to_owned() + "\n"))
}

/// Prints the files of the built page with their sizes.
pub(crate) fn report(dist: &Path) -> Result<(), String> {
    let mut files: Vec<(String, u64)> = fs::read_dir(dist)
        .map_err(|error| format!("{}: {error}", dist.display()))?
        .filter_map(Result::ok)
        .filter_map(|entry| {
            let size = entry.metadata().ok().filter(|data| data.is_file())?.len();
            Some((entry.file_name().to_string_lossy().into_owned(), size))
        })
        .collect();
    files.sort();
    println!("{}", dist.display());
    for (name, size) in files {
        println!("{size:>10}  {name}");
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_start_script_moves_out_of_the_page() {
        let html = "<head><script type=\"module\">\nimport a from './a.js';\n</script></head>";
        let (page, script) = split_start_script(html).expect("one inline script");
        assert_eq!(script, "import a from './a.js';\n");
        assert_eq!(
            page,
            "<head><script type=\"module\" src=\"./{start}\"></script></head>"
        );
        assert_eq!(split_start_script(&page), None);
    }
}

//! Builds the release page: one folder, `dist/`, that any web server can serve under any path.
//!
//! trunk builds it. Then the script that starts the page moves from the HTML into a file, so that the page runs under a
//! content security policy without inline scripts, the style sheets are merged (see [`styles`]), and the page gets the
//! [`manual`] and the [`book`]. The wasm stays as trunk made it.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use xshell::{Cmd, Shell};

use crate::tools::Toolbox;
use crate::{book, files, manual, notices, places, styles};

/// The file that trunk leaves in its output folder, so that two builds take turns.
pub(crate) const TRUNK_LOCK: &str = ".trunk-lock";

/// `cargo xtask build`.
pub(crate) fn run(sh: &Shell) -> Result<()> {
    build(sh, &Toolbox::for_page(sh)?)?;
    report(&places::dist())
}

/// Builds `dist/`.
pub(crate) fn build(sh: &Shell, tools: &Toolbox) -> Result<()> {
    let dist = places::dist();
    build_into(&dist, tools.trunk(sh, &["build", "--release"])?)?;
    notices::add(sh, &dist)?;
    manual::add(sh, &dist)?;
    book::add(sh, &dist, &[])
}

/// Builds the development page, reusing the build output of `serve`, and arranges its files like those of the release page.
/// It gets no manual, so that it needs no mdBook. Returns the folder of the page.
pub(crate) fn build_quickly(sh: &Shell, tools: &Toolbox) -> Result<PathBuf> {
    let folder = places::quick_page();
    build_into(&folder, tools.trunk(sh, &["build"])?)?;
    Ok(folder)
}

/// Trunk's own output is kept unmodified, so that a browser test can check the result of a plain `trunk build` without
/// compiling again.
fn build_into(folder: &Path, trunk: Cmd) -> Result<()> {
    let original = places::root().join("target/trunk-page");
    trunk.arg("--dist").arg(&original).run()?;
    arrange(&original, folder)
}

fn arrange(original: &Path, folder: &Path) -> Result<()> {
    files::clear(folder)?;
    files::copy(original, folder)?;
    files::remove(&folder.join(TRUNK_LOCK))?;
    move_start_script(folder)?;
    styles::gather(folder)
}

/// Fails unless the folder holds a built page.
pub(crate) fn expect_in(folder: &Path) -> Result<()> {
    match folder.join("index.html").is_file() {
        true => Ok(()),
        false => bail!(
            "{} holds no page; `cargo xtask dist` builds one",
            folder.display()
        ),
    }
}

/// Adds a `<meta>` element to the page that gives the address of a file beside it. The Help dialog links only to files
/// announced this way, so it needs no request to find out whether they exist.
pub(crate) fn announce(folder: &Path, name: &str, address: &str) -> Result<()> {
    let index = folder.join("index.html");
    let html = files::read(&index)?;
    let meta = format!("<meta name=\"zablab-{name}\" content=\"{address}\">");
    if html.contains(&meta) {
        return Ok(());
    }
    files::write(&index, html.replacen("</head>", &(meta + "</head>"), 1))
}

/// Says how to reach a file that a task has added to the page.
pub(crate) fn print_way_to(folder: &Path, file: &str) -> Result<()> {
    // Opened from the disk, the file could not start the simulator.
    if files::read(&folder.join("index.html"))?.contains("name=\"zablab-served\"") {
        println!("-- reload the page that trunk serves, and open Help: it now links to {file}");
    } else {
        println!("-- open {}", folder.join(file).display());
    }
    Ok(())
}

/// Moves the inline module script of `index.html` into a file of its own.
fn move_start_script(dist: &Path) -> Result<()> {
    let index = dist.join("index.html");
    let html = files::read(&index)?;
    let (html, script) = split_start_script(&html)
        .context("dist/index.html holds no inline module script: has trunk changed?")?;
    let mut hasher = DefaultHasher::new();
    script.hash(&mut hasher);
    let name = format!("start-{:016x}.js", hasher.finish());
    let html = html.replace("{start}", &name);
    files::write(&dist.join(&name), script)?;
    files::write(&index, html)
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
pub(crate) fn report(dist: &Path) -> Result<()> {
    println!("{}", dist.display());
    for name in files::names(dist)? {
        let metadata = dist.join(&name).metadata()?;
        if metadata.is_file() {
            println!("{:>10}  {name}", metadata.len());
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_does_not_get_the_lock_file_of_trunk() -> Result<()> {
        let html = r#"<link rel="stylesheet" href="./a.css"><script type="module"></script>"#;
        let built = files::folder_with(&[("index.html", html), ("a.css", ""), (".trunk-lock", "")]);
        let page = files::folder_with(&[]);
        arrange(built.path(), page.path())?;
        let names = files::names(page.path())?;
        let kinds: Vec<_> = names
            .iter()
            .filter_map(|it| it.rsplit('.').next())
            .collect();
        assert_eq!(kinds, ["html", "js", "css"]);
        Ok(())
    }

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

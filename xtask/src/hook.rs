//! `cargo xtask trunk-hook`: what trunk runs after each build, before it moves the new page into place.
//!
//! Trunk has one output folder for `serve` and `build`. `Trunk.toml` points it away from `dist/`, so that serving never
//! overwrites a release page, and this hook copies the result of a plain `trunk build` to `dist/`.

use std::env;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use crate::{files, lessons, loading, page, places};

/// The output folder that `Trunk.toml` names.
const DEFAULT_OUTPUT: &str = "target/serve";
/// The path of trunk's live-reload socket. Only a page built by `trunk serve` contains it, so it tells that page from one
/// built by `trunk build`.
const RELOAD: &str = ".well-known/trunk/ws";

pub(crate) fn run() -> Result<()> {
    let folder = |name| {
        let folder = env::var_os(name).map(PathBuf::from);
        folder.with_context(|| format!("{name} is not set: only trunk runs this task"))
    };
    let (page, output) = (folder("TRUNK_STAGING_DIR")?, folder("TRUNK_DIST_DIR")?);
    lessons::write(&page)?;
    loading::describe_lessons(&page)?;
    let is_release = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    loading::describe_wasm(&page, is_release)?;
    let default = places::root().join(DEFAULT_OUTPUT).canonicalize();
    if default.is_ok_and(|it| output.canonicalize().is_ok_and(|output| it == output)) {
        copy_unless_served(&page, &places::dist())?;
    }
    Ok(())
}

fn copy_unless_served(page: &Path, dist: &Path) -> Result<()> {
    if files::read(&page.join("index.html"))?.contains(RELOAD) {
        // Help names this folder in the commands that add the manual and the book. A built page
        // may be published, and its readers have no use for them.
        return page::announce(page, "served", DEFAULT_OUTPUT);
    }
    files::clear(dist)?;
    files::copy(page, dist)?;
    println!("-- the page is in {}", dist.display());
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::folder_with;

    #[test]
    fn a_build_replaces_the_release_page_and_serving_does_not() {
        let dist = folder_with(&[("index.html", "release"), ("zablab.html", "")]);
        let after = |index: &str| {
            let page = folder_with(&[("index.html", index)]);
            copy_unless_served(page.path(), dist.path()).expect("it can be copied");
            files::below(dist.path()).expect("it is a folder")
        };
        let served = "<script>`${protocol}://${address}${base}.well-known/trunk/ws`</script>";
        assert_eq!(after(served), ["index.html", "zablab.html"]);
        assert_eq!(after("built"), ["index.html"]);
    }

    #[test]
    fn only_a_served_page_learns_its_folder() -> Result<()> {
        for (body, is_served) in [(RELOAD, true), ("built", false)] {
            let page = folder_with(&[("index.html", &format!("</head>{body}"))]);
            copy_unless_served(page.path(), folder_with(&[]).path())?;
            let html = files::read(&page.path().join("index.html"))?;
            let meta = r#"<meta name="zablab-served" content="target/serve">"#;
            assert_eq!(html.contains(meta), is_served);
        }
        Ok(())
    }

    #[test]
    fn trunk_is_configured_for_this_hook() {
        let config = files::read(&places::root().join("Trunk.toml")).expect("it is there");
        assert!(config.contains(&format!("dist = \"{DEFAULT_OUTPUT}\"")));
        assert!(config.contains("\"trunk-hook\""));
    }
}

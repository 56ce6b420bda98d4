//! `cargo xtask dist` and `pack`: the page in every form in which it is distributed.
//!
//! ```text
//!   dist/index.html …               the page for a web server, with its manual and its book (see `page`)
//!   dist/zablab.html                the page in one file; the page generates it, so this needs Chromium
//!   dist/zablab-VERSION-site.zip    the two above, in a folder zablab/
//!   dist/zablab-VERSION.tgz         the same for `npm install`, which puts them into node_modules/zablab/
//!   dist/zablab-VERSION-player.zip  only the page and its lessons, for a course's site (see `player`)
//! ```

use std::path::{Path, PathBuf};

use anyhow::Result;
use xshell::Shell;

use super::{VERSION, archive, player};
use crate::packages::root_on_debian;
use crate::tools::Toolbox;
use crate::{browser, files, manual, notices, page, places, single};

/// `cargo xtask dist`.
pub(crate) fn run(sh: &Shell) -> Result<()> {
    need_chromium(sh)?;
    page::build(sh, &Toolbox::for_page(sh)?)?;
    add_packages(&places::dist())
}

/// `cargo xtask pack [FOLDER]`: like `dist`, but for a page that is already built. Its manual is rendered again.
pub(crate) fn pack(sh: &Shell, folder: Option<PathBuf>) -> Result<()> {
    let folder = folder.unwrap_or_else(places::dist);
    page::expect_in(&folder)?;
    need_chromium(sh)?;
    notices::add(sh, &folder)?;
    manual::add(sh, &folder)?;
    add_packages(&folder)
}

/// Makes sure that Chromium is installed, so that a missing browser is reported before the long build instead of after it.
fn need_chromium(sh: &Shell) -> Result<()> {
    if browser::program().is_none() && root_on_debian(sh) {
        browser::chromium(sh)?;
    }
    single::chromium().map(drop)
}

fn add_packages(dist: &Path) -> Result<()> {
    single::save(dist)?;
    let zip = dist.join(format!("zablab-{VERSION}-site.zip"));
    site_zip(dist, &staging("zip"), &zip)?;
    let staged = staging("player");
    player::copy(dist, &staged.join("zablab"))?;
    let zip = dist.join(format!("zablab-{VERSION}-player.zip"));
    archive::zip(&staged, "zablab", &zip)?;
    npm_package(dist, &dist.join(format!("zablab-{VERSION}.tgz")))?;
    page::report(dist)
}

fn staging(name: &str) -> PathBuf {
    places::root().join("target").join(name)
}

fn site_zip(dist: &Path, staging: &Path, file: &Path) -> Result<()> {
    files::clear(staging)?;
    copy_page(dist, &staging.join("zablab"))?;
    archive::zip(staging, "zablab", file)
}

/// Packs the page in `dist` as an npm package, a `.tgz` at the path `file`.
pub(crate) fn npm_package(dist: &Path, file: &Path) -> Result<()> {
    let staging = staging("npm");
    files::clear(&staging)?;
    copy_page(dist, &staging.join("package"))?;
    let about = format!(
        "{{\n  \"name\": \"zablab\",\n  \"version\": \"{VERSION}\",\n  \"description\": \"A simulated ZooKeeper ensemble in a page\",\n  \
         \"license\": \"Apache-2.0\",\n  \"main\": \"index.html\"\n}}\n"
    );
    files::write(&staging.join("package/package.json"), about)?;
    archive::tar(&staging, "package", file)
}

/// A folder that is given to `pack` may come straight from trunk, or have been packed before.
pub(super) fn is_part_of_page(name: &str) -> bool {
    !name.ends_with(".zip") && !name.ends_with(".tgz") && name != page::TRUNK_LOCK
}

/// Copies the page with the licence, and without the archives that lie beside it.
pub(super) fn copy_page(dist: &Path, to: &Path) -> Result<()> {
    for name in files::names(dist)? {
        if is_part_of_page(&name) {
            files::copy(&dist.join(&name), &to.join(name))?;
        }
    }
    files::copy(&places::root().join("LICENSE"), &to.join("LICENSE"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::folder_with;

    #[test]
    fn the_zip_holds_the_page_and_the_licence_in_one_folder_and_no_other_archive() {
        let dist = folder_with(&[
            ("index.html", "页面"),
            ("scenarios/a.txt", "a"),
            (".trunk-lock", ""),
            ("zablab-0.0.1.tgz", ""),
            ("zablab-0.0.1-site.zip", ""),
        ]);
        let staging = folder_with(&[("zablab/stale.js", "")]);
        let file = dist.path().join("site.zip");
        site_zip(dist.path(), staging.path(), &file).expect("it can be packed");
        let (names, texts): (Vec<_>, Vec<_>) = archive::unzipped(&file).into_iter().unzip();
        let expected = ["LICENSE", "index.html", "scenarios/a.txt"];
        assert_eq!(names, expected.map(|it| format!("zablab/{it}")));
        assert_eq!(texts[1..], ["页面", "a"]);
    }
}

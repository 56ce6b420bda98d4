//! `cargo xtask site`: adds the page in `dist/` to the public site, in `target/site/`.
//!
//! ```text
//!   index.html …    the newest page
//!   0.1.0/          a release, which never changes
//!   versions.html   the list of releases
//!   builds.txt      the code files of the last builds, one build a line
//! ```
//! The code files of earlier builds are kept, because a tab that is still open may need them: the Share dialog
//! fetches all code again. Their names contain a hash, so they do not collide.

use std::path::Path;

use anyhow::Result;

use super::stored_site::StoredSite;
use super::{VERSION, check_tag, dist};
use crate::{files, manual, page, places};

/// The number of recent builds whose `.js`, `.css` and `.wasm` files stay on the site. Each build takes about 10 MB.
const BUILDS_KEPT: usize = 20;
const BUILDS: &str = "builds.txt";
/// The file in which GitHub Pages stores a custom domain. It is kept when the page is replaced.
const DOMAIN: &str = "CNAME";

/// `cargo xtask site [--tag TAG] [--push]`.
pub(crate) fn run(tag: Option<&str>, wants_push: bool) -> Result<()> {
    let release = tag.map(check_tag).transpose()?.map(|()| VERSION);
    let (root, dist) = (places::root(), places::dist());
    page::expect_in(&dist)?;
    let site = root.join("target/site");
    let stored = StoredSite::fetch(&root, &site)?;
    add(&dist, &site, release)?;
    if wants_push {
        stored.push()?;
    }
    println!("-- the site is in {}", site.display());
    Ok(())
}

/// Adds the page in `dist` to the site: as the release with this version or, for `None`, as the newest page at the root.
fn add(dist: &Path, site: &Path, release: Option<&str>) -> Result<()> {
    match release {
        Some(version) if site.join(version).exists() => {
            println!("-- {version}/ is published already, and stays as it is");
        }
        Some(version) => dist::copy_page(dist, &site.join(version))?,
        None => {}
    }
    // A release does not replace the newest page at the root, because its tag may be on an older commit.
    if release.is_none() || !site.join("index.html").exists() {
        replace_root(dist, site)?;
    }
    list_releases(site)
}

fn replace_root(dist: &Path, site: &Path) -> Result<()> {
    let mut code = files::names(dist)?;
    code.retain(|name| {
        [".js", ".css", ".wasm", ".wasm.gz"]
            .iter()
            .any(|end| name.ends_with(end))
    });
    let newest = code.join(" ");
    let earlier = match site.join(BUILDS) {
        file if file.exists() => files::read(&file)?,
        _ => String::new(),
    };
    let mut builds = vec![newest.as_str()];
    builds.extend(earlier.lines().filter(|it| *it != newest));
    builds.truncate(BUILDS_KEPT);

    for name in files::names(site)? {
        let is_code = builds.iter().any(|it| it.split(' ').any(|it| it == name));
        if !is_code && name != DOMAIN && precedence(&name).is_none() {
            files::remove(&site.join(name))?;
        }
    }
    dist::copy_page(dist, site)?;
    files::write(&site.join(BUILDS), builds.join("\n") + "\n")
}

/// The sort key of a version such as `1.2.3` or `1.2.3-rc.1`, or `None` for any other name. The flag is true if there is no
/// suffix, so that a final release sorts after its pre-releases.
fn precedence(name: &str) -> Option<([u64; 3], bool)> {
    let (numbers, suffix) = name.split_once('-').unwrap_or((name, ""));
    let numbers: Option<Vec<u64>> = numbers.split('.').map(|it| it.parse().ok()).collect();
    Some((numbers?.try_into().ok()?, suffix.is_empty()))
}

fn list_releases(site: &Path) -> Result<()> {
    let mut versions = files::names(site)?;
    versions.retain(|it| precedence(it).is_some());
    if versions.is_empty() {
        return Ok(());
    }
    versions.sort_by_key(|it| precedence(it));
    let rows = versions.iter().rev().map(|it| {
        format!(
            "| [ZabLab {it}]({it}/index.html) | [English]({it}/manual/index.html) · \
             <a lang=\"zh-CN\" href=\"{it}/manual/index.zh-CN.html\">中文</a> | \
             <a href=\"{it}/zablab.html\" download>zablab.html</a> |\n"
        )
    });
    let text = format!(
        "A numbered version never changes. For a course, open one and share from there: the links then show the same \
         all semester.\n\n\
         <p lang=\"zh-CN\">带编号的版本发布后不再改动。用于课程时，请先打开其中一个版本再分享，链接的内容整个学期都不会变。</p>\n\n\
         | Page | Manual | Download |\n| --- | --- | --- |\n{}",
        rows.collect::<String>()
    );
    files::write(
        &site.join("versions.html"),
        manual::beside_page("Versions", &text),
    )?;
    page::announce(site, "versions", "./versions.html")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::folder_with;

    fn publish(site: &Path, build: usize, release: Option<&str>) {
        let dist = folder_with(&[
            ("index.html", &format!("<head></head>{build}")),
            (&format!("code-{build}.wasm"), ""),
            ("style-same.css", ""),
            (&format!("scenarios/{build}.txt"), ""),
            ("zablab-0.1.0.tgz", ""),
        ]);
        add(dist.path(), site, release).expect("it can be added");
    }

    fn text(site: &Path, name: &str) -> String {
        files::read(&site.join(name)).expect("it is there")
    }

    #[test]
    fn a_new_page_leaves_only_the_code_of_the_last_builds() {
        let site = folder_with(&[(DOMAIN, "")]);
        let site = site.path();
        // Publishing the same build again must not count as a new build, which would evict the files of older ones.
        for build in [0, 1].into_iter().chain([1; BUILDS_KEPT]) {
            publish(site, build, None);
        }
        let expected = "CNAME LICENSE builds.txt code-0.wasm code-1.wasm index.html scenarios/1.txt style-same.css";
        assert_eq!(
            files::below(site).expect("it is a folder").join(" "),
            expected
        );
        assert_eq!(text(site, "index.html"), "<head></head>1");

        (2..=BUILDS_KEPT).for_each(|build| publish(site, build, None));
        let exists =
            ["code-0.wasm", "code-1.wasm", "style-same.css"].map(|it| site.join(it).exists());
        assert_eq!(exists, [false, true, true]);
    }

    #[test]
    fn a_release_never_changes_and_is_listed() {
        let site = folder_with(&[]);
        let site = site.path();
        publish(site, 1, Some("0.9.0"));
        assert!(text(site, "index.html").ends_with('1'));
        publish(site, 2, None);
        publish(site, 3, Some("0.9.0"));
        publish(site, 4, Some("0.10.0"));
        publish(site, 5, Some("0.10.0-rc.1"));

        assert_eq!(text(site, "0.9.0/index.html"), "<head></head>1");
        assert_eq!(text(site, "0.10.0/index.html"), "<head></head>4");
        let index = text(site, "index.html");
        assert!(index.ends_with('2') && index.matches("versions.html").count() == 1);
        let list = text(site, "versions.html");
        let rows =
            ["0.10.0", "0.10.0-rc.1", "0.9.0"].map(|it| list.find(&format!("\"{it}/index.html\"")));
        assert!(rows[0].is_some() && rows.is_sorted(), "{list}");
    }
}

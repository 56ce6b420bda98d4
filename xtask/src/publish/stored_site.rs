//! Stores the public site in `origin`, because GitHub Pages replaces all files in each deployment.
//!
//! The site is a single commit, so that old builds do not add up in the repository. The checkout's
//! own index and files are not touched.

use std::path::Path;

use anyhow::Result;
use xshell::{Shell, cmd};

use crate::files;

/// This is no branch, because `git clone` would fetch it, and the site is larger than the source.
pub(super) const REF: &str = "refs/site/pages";
/// Releases up to 0.5.0 stored the site here, and links to its versions must keep working.
const OLD_BRANCH: &str = "refs/heads/gh-pages";

pub(super) struct StoredSite {
    /// A shell in which git has the site as its work tree, and an index of its own.
    sh: Shell,
    /// The ref's commit at the time of the fetch, or an empty string if it does not exist yet.
    commit: String,
}

impl StoredSite {
    /// Replaces the folder `site` by the stored files.
    pub(super) fn fetch(repository: &Path, site: &Path) -> Result<Self> {
        let (sh, index) = (Shell::new()?, site.with_extension("index"));
        files::clear(site)?;
        sh.remove_path(&index)?;
        sh.change_dir(repository);
        sh.set_var("GIT_WORK_TREE", site);
        sh.set_var("GIT_INDEX_FILE", index);
        for role in ["AUTHOR", "COMMITTER"] {
            sh.set_var(format!("GIT_{role}_NAME"), "ZabLab");
            sh.set_var(format!("GIT_{role}_EMAIL"), "zablab@localhost");
        }
        let commit = check_out(&sh, REF)?.unwrap_or_default();
        if commit.is_empty() {
            check_out(&sh, OLD_BRANCH)?;
        }
        Ok(Self { sh, commit })
    }

    /// Stores the folder's files, unless somebody else has pushed since the fetch.
    pub(super) fn push(&self) -> Result<()> {
        let Self { sh, commit: old } = self;
        cmd!(sh, "git -c core.autocrlf=false add --all --force").run()?;
        let tree = cmd!(sh, "git write-tree").read()?;
        let new = cmd!(sh, "git commit-tree -m 'Publish the site' {tree}").read()?;
        cmd!(
            sh,
            "git push --quiet --force-with-lease={REF}:{old} origin {new}:{REF}"
        )
        .run()?;
        Ok(())
    }
}

/// Returns the commit, or `None` if `origin` has no such ref.
fn check_out(sh: &Shell, name: &str) -> Result<Option<String>> {
    // If a failure were mistaken for an empty site, the next push would delete all releases.
    if cmd!(sh, "git ls-remote origin {name}").read()?.is_empty() {
        return Ok(None);
    }
    cmd!(sh, "git fetch --quiet --no-tags origin {name}").run()?;
    let commit = cmd!(sh, "git rev-parse FETCH_HEAD").read()?;
    cmd!(
        sh,
        "git -c core.autocrlf=false read-tree --reset -u {commit}"
    )
    .run()?;
    Ok(Some(commit))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::folder_with;

    #[test]
    fn the_site_survives_outside_clones_and_no_push_is_lost() {
        let home = folder_with(&[]);
        let home = home.path();
        let sh = Shell::new().expect("a shell");
        sh.change_dir(home);
        let git = |line: &str| sh.cmd("git").args(line.split(' ')).read().expect(line);
        git("init --bare origin");
        git("clone origin clone");
        let clone = home.join("clone");
        files::write(&clone.join(".gitignore"), "/target").expect("it can be written");
        let site = |name: &str| clone.join("target").join(name);
        let fetch = |name: &str| StoredSite::fetch(&clone, &site(name));
        let with_file = |name: &str| {
            let stored = fetch(name).expect("origin can be read");
            files::write(&site(name).join(name).join("index.html"), name).expect("it is written");
            stored
        };

        with_file("a").push().expect("it is the first push");
        let late = with_file("late");
        with_file("b").push().expect("nobody has pushed since");
        assert!(late.push().is_err());
        fetch("read").expect("origin can be read");
        assert_eq!(
            files::below(&site("read")).expect("it is a folder"),
            ["a/index.html", "b/index.html"]
        );
        assert_eq!(git(&format!("-C origin rev-list --count {REF}")), "1");
        assert_eq!(git("-C clone status --short"), "?? .gitignore");
        git("clone --no-local origin student");
        assert_eq!(
            git("-C student cat-file --batch-all-objects --batch-check"),
            ""
        );

        // The branch of an earlier release is read only until the first push.
        git(&format!("-C origin branch gh-pages {REF}"));
        git(&format!("-C origin update-ref -d {REF}"));
        with_file("c").push().expect("the ref is free");
        fetch("read").expect("origin can be read");
        assert_eq!(
            files::names(&site("read")).expect("it is a folder"),
            ["a", "b", "c"]
        );

        files::remove(&home.join("origin")).expect("it can be removed");
        assert!(fetch("none").is_err());
    }
}

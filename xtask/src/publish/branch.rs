//! Stores the public site in a branch of `origin`, because GitHub Pages replaces all files with each deployment.
//!
//! The branch has a single commit, so that old builds do not add up in the repository. The checkout's own index and
//! files are not touched.

use std::path::Path;

use anyhow::Result;
use xshell::{Shell, cmd};

use crate::files;

const BRANCH: &str = "refs/heads/gh-pages";

pub(super) struct Branch {
    /// A shell in which git has the site as its work tree, and an index of its own.
    sh: Shell,
    /// The branch's commit at the time of the fetch, or an empty string if the branch does not exist yet.
    commit: String,
}

impl Branch {
    /// Replaces the folder `site` by the files of the branch.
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
        let mut commit = String::new();
        // A failure here must be an error. If it were mistaken for an empty site, the next push would delete all releases.
        if !cmd!(sh, "git ls-remote origin {BRANCH}").read()?.is_empty() {
            cmd!(sh, "git fetch --quiet --no-tags origin {BRANCH}").run()?;
            commit = cmd!(sh, "git rev-parse FETCH_HEAD").read()?;
            cmd!(
                sh,
                "git -c core.autocrlf=false read-tree --reset -u {commit}"
            )
            .run()?;
        }
        Ok(Self { sh, commit })
    }

    /// Replaces the branch by the folder's files, unless somebody else has pushed since the fetch.
    pub(super) fn push(&self) -> Result<()> {
        let Self { sh, commit: old } = self;
        cmd!(sh, "git -c core.autocrlf=false add --all --force").run()?;
        let tree = cmd!(sh, "git write-tree").read()?;
        let new = cmd!(sh, "git commit-tree -m 'Publish the site' {tree}").read()?;
        cmd!(
            sh,
            "git push --quiet --force-with-lease={BRANCH}:{old} origin {new}:{BRANCH}"
        )
        .run()?;
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::folder_with;

    #[test]
    fn the_site_survives_in_its_branch_and_no_push_is_lost() {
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
        let fetch = |name: &str| Branch::fetch(&clone, &site(name));
        let with_file = |name: &str| {
            let branch = fetch(name).expect("origin can be read");
            files::write(&site(name).join(name).join("index.html"), name).expect("it is written");
            branch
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
        assert_eq!(git("-C origin rev-list --count gh-pages"), "1");
        assert_eq!(git("-C clone status --short"), "?? .gitignore");

        files::remove(&home.join("origin")).expect("it can be removed");
        assert!(fetch("none").is_err());
    }
}

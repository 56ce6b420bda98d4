//! Stores the public site in a branch of `origin`, because GitHub Pages replaces all files with each deployment.
//!
//! The branch has a single commit, so that old builds do not add up in the repository. The checkout's own index and
//! files are not touched.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::{files, shell};

const BRANCH: &str = "refs/heads/gh-pages";

pub(super) struct Branch {
    repository: PathBuf,
    site: PathBuf,
    /// The branch's commit at the time of the fetch, or an empty string if the branch does not exist yet.
    commit: String,
}

impl Branch {
    /// Replaces the folder `site` by the files of the branch.
    pub(super) fn fetch(repository: &Path, site: &Path) -> Result<Self, String> {
        let mut branch = Self {
            repository: repository.to_owned(),
            site: site.to_owned(),
            commit: String::new(),
        };
        files::clear(site)?;
        files::remove(&branch.index())?;
        // A failure here must be an error. If it were mistaken for an empty site, the next push would delete all releases.
        if branch.ask(&["ls-remote", "origin", BRANCH])?.is_empty() {
            return Ok(branch);
        }
        branch.run(&["fetch", "--quiet", "--no-tags", "origin", BRANCH])?;
        branch.commit = branch.ask(&["rev-parse", "FETCH_HEAD"])?;
        branch.run(&["read-tree", "--reset", "-u", &branch.commit])?;
        Ok(branch)
    }

    /// Replaces the branch by the folder's files, unless somebody else has pushed since the fetch.
    pub(super) fn push(&self) -> Result<(), String> {
        self.run(&["add", "--all", "--force"])?;
        let tree = self.ask(&["write-tree"])?;
        let commit = self.ask(&["commit-tree", "-m", "Publish the site", &tree])?;
        let lease = format!("--force-with-lease={BRANCH}:{}", self.commit);
        let update = format!("{commit}:{BRANCH}");
        self.run(&["push", "--quiet", &lease, "origin", &update])
    }

    fn index(&self) -> PathBuf {
        self.site.with_extension("index")
    }

    fn git(&self, args: &[&str]) -> Command {
        let mut git = Command::new("git");
        git.current_dir(&self.repository)
            .env("GIT_WORK_TREE", &self.site)
            .env("GIT_INDEX_FILE", self.index())
            .args(["-c", "core.autocrlf=false"])
            .args(args);
        for role in ["AUTHOR", "COMMITTER"] {
            git.env(format!("GIT_{role}_NAME"), "ZabLab");
            git.env(format!("GIT_{role}_EMAIL"), "zablab@localhost");
        }
        git
    }

    fn run(&self, args: &[&str]) -> Result<(), String> {
        shell::run_reading(&mut self.git(args), shell::say)
    }

    /// Runs git with these arguments and returns its output.
    fn ask(&self, args: &[&str]) -> Result<String, String> {
        let command = format!("git {}", args.join(" "));
        let output = self.git(args).output();
        let output = output.map_err(|error| format!("cannot run `{command}`: {error}"))?;
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).trim().to_owned();
        match output.status.success() {
            true => Ok(text(&output.stdout)),
            false => Err(format!("`{command}` failed: {}", text(&output.stderr))),
        }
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
        let git = |line: &str| {
            let mut git = Command::new("git");
            shell::output(git.current_dir(home).args(line.split(' '))).expect(line)
        };
        git("init --bare origin");
        git("clone origin clone");
        let clone = home.join("clone");
        files::write(&clone.join(".gitignore"), "/target").expect("it can be written");
        let fetch = |name: &str| Branch::fetch(&clone, &clone.join("target").join(name));
        let with_file = |name: &str| {
            let branch = fetch(name).expect("origin can be read");
            files::write(&branch.site.join(name).join("index.html"), name).expect("it is written");
            branch
        };

        assert_eq!(with_file("a").push(), Ok(()));
        let late = with_file("late");
        assert_eq!(with_file("b").push(), Ok(()));
        assert!(late.push().is_err());
        let site = fetch("read").expect("origin can be read").site;
        assert_eq!(
            files::below(&site).expect("it is a folder"),
            ["a/index.html", "b/index.html"]
        );
        assert_eq!(git("-C origin rev-list --count gh-pages"), "1");
        assert_eq!(git("-C clone status --short"), "?? .gitignore");

        files::remove(&home.join("origin")).expect("it can be removed");
        assert!(fetch("none").is_err());
    }
}

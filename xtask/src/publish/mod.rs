//! The tasks behind the workflows in `.github/`, which `docs/contributing/publishing.md` describes.
//!
//! ```text
//!   tag      refuses a tag that is not the version in Cargo.toml
//!   dist     the page as a folder, one HTML file, a zip and an npm package
//!   binary   the command line and the page in an archive
//!   site     the public site: the newest page, and each release under its version
//! ```

mod archive;
pub(crate) mod binary;
pub(crate) mod dist;
pub(crate) mod player;
pub(crate) mod site;
mod stored_site;

use anyhow::{Result, bail};

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// `cargo xtask tag TAG`.
pub(crate) fn tag(tag: &str) -> Result<()> {
    check_tag(tag)?;
    println!("{tag} is the version in Cargo.toml");
    Ok(())
}

fn check_tag(tag: &str) -> Result<()> {
    if tag.strip_prefix('v') == Some(VERSION) {
        return Ok(());
    }
    bail!(
        "the tag is `{tag}`, but Cargo.toml has the version {VERSION}\n  \
         Use the tag v{VERSION}, or change the version, commit, and tag that commit."
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{files, places};

    #[test]
    fn only_the_version_in_cargo_toml_can_be_tagged() {
        assert!(check_tag(&format!("v{VERSION}")).is_ok());
        for tag in [VERSION, "v99.0.0", &format!("v{VERSION}-rc.1"), "main", ""] {
            let refused = check_tag(tag);
            assert!(
                refused.is_err_and(|why| why.to_string().contains(VERSION)),
                "{tag}"
            );
        }
    }

    fn workflow(name: &str) -> String {
        files::read(&places::root().join(".github/workflows").join(name)).expect("it is there")
    }

    #[test]
    fn the_workflow_serves_the_ref_that_stores_the_site() {
        assert!(workflow("pages.yml").contains(&format!("ref: {}\n", stored_site::REF)));
    }

    #[test]
    fn the_workflows_call_tasks_that_exist() {
        let both = workflow("test.yml") + &workflow("publish.yml");
        let calls = both.split("cargo xtask ").skip(1);
        let tasks: Vec<&str> = calls
            .filter_map(|it| it.split([' ', '\r', '\n', '`']).next())
            .collect();
        assert!(tasks.len() > 4, "{tasks:?}");
        for task in tasks {
            assert!(
                crate::tasks::command().find_subcommand(task).is_some(),
                "{task}"
            );
        }
    }
}

//! Writes the licences of the libraries that the page and the command line contain.
//!
//! The texts are read from the crates themselves, so the file follows `Cargo.lock`. It also says
//! where each crate's source is, which the MPL requires.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use anyhow::{Context, Result};
use serde_json::Value;
use xshell::Shell;

use crate::{files, shell};

pub(crate) const FILE: &str = "THIRD-PARTY.txt";

const LIBRARIES: &str = "tree --package=zablab-core --package=zablab-web --target=all \
                         --edges=normal,no-proc-macro --prefix=none";

/// Adds the file to the folder of a page.
pub(crate) fn add(sh: &Shell, folder: &Path) -> Result<()> {
    let tree = shell::cargo(sh, LIBRARIES).read()?;
    let linked = BTreeSet::from_iter(tree.lines().map(|it| it.trim_end_matches(" (*)")));
    let metadata = shell::cargo(sh, "metadata --format-version=1").read()?;
    let metadata: Value = serde_json::from_str(&metadata)?;
    let packages = metadata["packages"].as_array();

    let mut notices = "ZabLab contains these libraries, unchanged. Their source code is at the \
                       addresses below,\nand their licence files follow the list.\n\n"
        .to_owned();
    let mut users: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for package in packages.context("`cargo metadata` lists no packages")? {
        let [name, version, licence, manifest] = ["name", "version", "license", "manifest_path"]
            .map(|key| package[key].as_str().unwrap_or_default());
        // The lines of our own crates do not match, because they end with a path.
        if linked.contains(&*format!("{name} v{version}")) {
            notices += &format!("{name} ({licence}): https://crates.io/crates/{name}/{version}\n");
            for text in licence_texts(&Path::new(manifest).with_file_name(""))? {
                users.entry(text).or_default().push(name);
            }
        }
    }
    for (text, names) in users {
        notices += &format!("\n==== {} ====\n\n{text}\n", names.join(", "));
    }
    files::write(&folder.join(FILE), notices)
}

fn licence_texts(folder: &Path) -> Result<Vec<String>> {
    let is_licence = |name: &String| {
        let starts = ["LICENSE", "LICENCE", "COPYING", "COPYRIGHT", "NOTICE"];
        starts.iter().any(|it| name.to_uppercase().starts_with(it)) && folder.join(name).is_file()
    };
    let names = files::names(folder)?.into_iter().filter(is_licence);
    names
        .map(|name| Ok(files::read(&folder.join(name))?.trim().to_owned()))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::folder_with;

    #[test]
    fn the_notices_have_the_licence_and_the_source_of_each_shipped_library() -> Result<()> {
        let folder = folder_with(&[]);
        add(&shell::in_root()?, folder.path())?;
        let notices = files::read(&folder.path().join(FILE))?;
        for name in ["imbl", "yew", "clap"] {
            assert!(notices.contains(&format!("/crates/{name}/")), "{name}");
        }
        assert!(notices.contains("Mozilla Public License Version 2.0"));
        for name in ["zablab-store", "proptest", "xshell"] {
            assert!(!notices.contains(&format!("/crates/{name}/")), "{name}");
        }

        // The page as one file travels alone, so it names the libraries under the MPL itself.
        let page = include_str!("../../web/src/teaching/share/single.rs");
        for (name, _) in notices.lines().filter_map(|it| it.split_once(" (MPL")) {
            assert!(page.contains(&format!("/crates/{name} ")), "{name}");
        }
        Ok(())
    }
}

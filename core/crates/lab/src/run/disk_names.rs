//! Finds the imported disks that a script loads, even if they were imported under other names than the script uses.
//!
//! A disk is named by its path, which depends on what else was imported with it. The same disk is called `s1` if its archive is
//! imported alone, and `zk.tar.gz/s1` together with another archive. A script that was written for one name must also run with
//! the other.

use std::sync::Arc;

use zablab_script::scenario::ast::Action;
use zablab_script::scenario::{Images, Program};
use zablab_store::storage::Image;

/// Adds an alias for each disk name that the program loads but no disk has. The disk is identified by the `sha256` in the `load`
/// line, or else by the end of its path. An ambiguous name gets no alias.
pub(crate) fn with_aliases(mut images: Images, program: &Program) -> Images {
    for action in program.actions() {
        let Action::Load { dir, sha256, .. } = action else {
            continue;
        };
        let end = format!("/{dir}");
        let mut meant = images.values().filter(|image| match sha256 {
            Some(digest) => image.sha256 == *digest,
            None => image.name.ends_with(&end),
        });
        let first = meant.next();
        let only = first.filter(|first| meant.all(|other| other.sha256 == first.sha256));
        if let Some(image) = only.filter(|_| !images.contains_key(dir)) {
            let mut alias = Image::clone(image);
            alias.name.clone_from(dir);
            images.insert(dir.clone(), Arc::new(alias));
        }
    }
    images
}

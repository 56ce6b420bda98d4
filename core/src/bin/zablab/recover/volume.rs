//! Finds directories that may be the mount point of an absent volume.
//!
//! A server takes an empty directory for a first start, and so does every repair that makes it
//! start. The files cannot tell the two apart, so this only warns, ahead of any other advice.

use std::path::Path;

use crate::server_files::data_dir::{self, STAGING};
use crate::server_files::layout::ServerDirs;

/// Why an empty member must wait for the others.
const ONLY_WITH_LEADER: &str = "If it has lost its files, start this member only while the others \
    have a leader without it, because with a lagging one it forms a majority that lacks confirmed \
    writes";

/// The directories of a server that hold none of its data.
pub struct EmptyDirs {
    names: Vec<String>,
    is_member: bool,
}

impl EmptyDirs {
    /// Returns `None` if there are none, or if no `zoo.cfg` or `myid` shows a server.
    pub fn of(place: &ServerDirs, myid: Option<i64>) -> Option<Self> {
        let config = place.config.as_ref();
        // A misread path is empty for a reason that has its own advice.
        let is_misread =
            |dir: &Path| config.is_some_and(|it| it.misread.iter().any(|it| it.path == dir));
        let log_dir = place.log_dir.as_ref().filter(|it| **it != place.dir);
        let names: Vec<String> = std::iter::once(&place.dir)
            .chain(log_dir)
            .filter(|dir| is_empty(dir) && !is_misread(dir))
            .map(|dir| dir.display().to_string())
            .collect();
        let is_server = config.is_some() || myid.is_some();
        (is_server && !names.is_empty()).then(|| Self {
            names,
            is_member: config.is_none_or(|it| it.is_member),
        })
    }

    /// The finding, for the notes.
    pub fn note(&self) -> String {
        let names = self.names.join(" or ");
        format!("there is no data in {names}, as at a first start or without a mounted volume")
    }

    /// What to do, including the repair `next` that applies if the volume is there.
    pub fn advice(&self, next: Option<&str>) -> String {
        let names = self.names.join(" and of ");
        let mut steps = vec![format!("first check that the volume of {names} is mounted")];
        steps.extend(self.is_member.then(|| ONLY_WITH_LEADER.to_owned()));
        steps.extend(next.map(|next| format!("Only if it is mounted: {next}")));
        steps.join(". ")
    }
}

/// A folder `version-2` proves nothing, because even a start that fails creates it. Nor does
/// `myid`, which a container writes at each start. But the marker of a first start and an
/// unfinished restore show that the operator knows the directory.
fn is_empty(dir: &Path) -> bool {
    let is_prepared = ["initialize", STAGING]
        .iter()
        .any(|it| dir.join(it).exists());
    !is_prepared && !data_dir::holds(dir, "") && !data_dir::holds(&dir.join("version-2"), "")
}

//! Finds the servers, znodes, writes and backups that a chapter names, in either language.

use zablab_lab::speaks_of_marks;
use zablab_view::stage::{Animation, SvgGroup};

pub(crate) struct Names(String);

impl Names {
    pub(super) fn of(texts: &[&str]) -> Self {
        Self(texts.join(" "))
    }

    pub(super) fn has(&self, name: &str) -> bool {
        let words = self
            .0
            .split(|it: char| !it.is_ascii_alphanumeric() && !"/·-_.".contains(it));
        !name.is_empty()
            && words
                .map(|it| it.trim_end_matches('.'))
                .any(|it| it == name)
    }

    /// A server stands out by its name square. All of its records would leave nothing to recede.
    pub(super) fn cover(&self, group: &SvgGroup, stage: &Animation) -> bool {
        let id = attribute(group, "data-id");
        let of_backup = ["vault/", "backup/"]
            .iter()
            .find_map(|it| group.key.strip_prefix(it)?.split('/').next());
        let is_named = match attribute(group, "data-kind") {
            "server" | "client" | "file" => self.has(id),
            "entry" => self.has(id) || self.has(attribute(group, "data-zxids")),
            kind => speaks_of_marks(&self.0, kind),
        };
        let path = group.key.split_once("znode").map(|(_, path)| path);
        is_named
            || path.or(of_backup).is_some_and(|it| self.has(it))
            || stage.paths_on(group).any(|it| self.has(it))
    }
}

/// Empty if the group does not have it.
pub(super) fn attribute<'a>(group: &'a SvgGroup, name: &str) -> &'a str {
    let found = group.attributes.iter().find(|(key, _)| *key == name);
    found.map_or("", |(_, value)| value)
}

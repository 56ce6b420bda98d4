//! Reads a bundled scenario, which is a script and a TOML file, as a lesson.

use std::sync::Arc;

use super::guide::Guide;
use super::{Lesson, OtherRules};
use crate::gallery::Group;
use crate::scenarios::Scenario;

impl Scenario {
    pub(crate) fn lesson(&self) -> Arc<Lesson> {
        let entries = self.entries();
        let english = entries.keys().filter(|key| key.ends_with(".en"));
        let english: Vec<&str> = english.filter_map(|key| entries.get(key)).collect();
        let beside = entries.get("beside.rules").map(|rules| OtherRules {
            rules: rules.to_owned(),
            names: ["beside.here", "beside.there"].map(|key| entries.text(key).unwrap_or_default()),
        });
        Arc::new(Lesson {
            id: Some(self.id),
            title: self.title(),
            script: self.script().into(),
            group: Group::of(self),
            start: self.start(),
            is_bare: entries.get("bare") == Some("true"),
            chapters: self.beats(),
            wording: english.join(" ").to_ascii_lowercase(),
            beside,
            corrected: entries.get("beside.corrected").map(str::to_owned),
            guide: Guide::read(&entries),
            source: None,
        })
    }
}

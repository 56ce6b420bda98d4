//! Says what the groups of a move's final picture show, so that nothing has to search their SVG.

use super::animation::Animation;
use super::change::RenderedMark;
use super::draw::Shape;
use super::svg::SvgGroup;

impl Animation {
    /// Whether the group is a record, a znode, a snapshot, or a card such as that of a backup.
    pub fn shows_data(&self, group: &SvgGroup) -> bool {
        if self.storage.is_some() {
            let data = self.mark_of(group).and_then(|it| it.mark.data.as_ref());
            return data.is_some_and(|it| it.0 != "server");
        }
        use Shape::{Card, Entry, Node, Snapshot, ZnodeCard};
        matches!(
            self.mark_of(group).map(|it| &it.mark.shape),
            Some(Entry(_) | Node(_) | ZnodeCard(_) | Snapshot(_) | Card(_))
        )
    }

    /// The paths of znodes with which the group is labelled.
    pub fn paths_on(&self, group: &SvgGroup) -> impl Iterator<Item = &str> {
        let labels = self.mark_of(group).into_iter().flat_map(|it| &it.labels);
        labels
            .flat_map(|it| it.text.split([' ', ':']))
            .filter(|it| it.len() > 1 && it.starts_with('/'))
    }

    fn mark_of(&self, group: &SvgGroup) -> Option<&RenderedMark> {
        let mut marks = self.changes.iter().flat_map(|it| &it.to);
        marks.find(|it| it.mark.key == group.key)
    }
}

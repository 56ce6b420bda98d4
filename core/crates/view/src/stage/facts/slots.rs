//! Gives each znode of a sandbox a place in the memory boxes, which it keeps while it is shown.

use std::sync::Arc;

use super::scene::Scene;
use super::znodes::ZNODES;

/// The path in each place. The size of the picture is not known yet, so there is one list for each
/// number of places.
#[derive(Clone, Debug, Default)]
pub(crate) struct ZnodeSlots([Vec<Arc<str>>; ZNODES]);

impl ZnodeSlots {
    /// The places in the next scene. A znode gives way only to one that was used more recently, so
    /// it returns to its place even after all servers were down.
    pub(crate) fn in_next(&self, scene: &Scene) -> Self {
        let held = || {
            scene
                .activities
                .iter()
                .flat_map(|it| &it.znodes)
                .map(|it| &it.path)
        };
        let mut recent: Vec<&Arc<str>> = Vec::new();
        for path in scene.paths.iter().chain(held()) {
            if held().any(|it| it == path) && !recent.contains(&path) {
                recent.push(path);
            }
        }
        let mut next = self.clone();
        for (slots, places) in next.0.iter_mut().zip(1..) {
            let wanted = &recent[..recent.len().min(places)];
            for &path in wanted.iter().rev() {
                match slots.iter().position(|it| !wanted.contains(&it)) {
                    _ if slots.contains(path) => {}
                    Some(free) => slots[free] = Arc::clone(path),
                    None => slots.push(Arc::clone(path)),
                }
            }
        }
        next
    }

    pub(crate) fn among(&self, places: usize) -> &[Arc<str>] {
        &self.0[places.clamp(1, ZNODES) - 1]
    }
}

//! Finds the cut links that need a line of their own, because neither a zigzag nor the frame of a site shows them.

use super::columns::partings;
use super::outline::Outline;
use crate::stage::facts::scene::Scene;
use zablab_sim::world::End;
use zablab_store::base::ServerId;

/// A link that is cut in one direction only has its sender first.
pub(crate) fn single_cuts(scene: &Scene, outline: &Outline) -> Vec<(End, End)> {
    let state = &scene.state;
    if state.cuts.is_empty() {
        return Vec::new();
    }
    let has_zigzag = !partings(scene, outline).is_empty();
    let side = |id: ServerId| state.sides.iter().find(|it| it.contains(&id));
    let is_shown = |a: End, b: End| match (a, b) {
        (End::Server(a), End::Server(b)) => {
            has_zigzag && side(a) != side(b)
                || outline.sites.iter().any(|it| {
                    it.servers.contains(&a) != it.servers.contains(&b) && state.faults_of(it).is_cut
                })
        }
        // The client is on another side of a split than the server.
        (client, End::Server(server)) | (End::Server(server), client) => {
            let reaches = |side: &Vec<ServerId>| {
                side.iter()
                    .any(|it| !state.is_cut(client, End::Server(*it)))
            };
            state.sides.iter().any(reaches) && !side(server).is_some_and(reaches)
        }
        _ => true,
    };
    let mut all = state.one_way_cuts.clone();
    for &(a, b) in &state.cuts {
        if !is_shown(a, b) && !all.contains(&(a, b)) && !all.contains(&(b, a)) {
            all.push((a, b));
        }
    }
    all
}

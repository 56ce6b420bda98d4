//! Which machines of a run the views show. A spare machine is left out until it is added.

use zablab_sim::world::{End, Host, World};
use zablab_store::base::ServerId;

/// The machines that are not spare, in id order. They need not run, and need not be in any member list.
pub fn in_service(world: &World) -> impl Iterator<Item = &Host> + Clone {
    world.hosts().iter().filter(|host| !host.is_spare)
}

/// The machine with this id, unless it is spare or the run has none.
pub fn find(world: &World, id: ServerId) -> Option<&Host> {
    in_service(world).find(|host| host.id == id)
}

/// The cut links, without those of spare machines, which a partition cuts too.
pub fn cuts(world: &World) -> impl Iterator<Item = (End, End)> {
    let is_spare = |end: End| matches!(end, End::Server(id) if world.host(id).is_spare);
    let cuts = world.cuts();
    cuts.filter(move |(a, b)| !is_spare(*a) && !is_spare(*b))
}

/// Whether a server of this run may have, or may get, another list than the first one.
pub(crate) fn lists_can_differ(world: &World) -> bool {
    let config = world.config();
    let is_edited = |host: &Host| *host.ensemble() != config.ensemble;
    config.reconfig || config.spare > 0 || world.hosts().iter().any(is_edited)
}

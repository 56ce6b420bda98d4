//! Which machines of a run the views show. A spare machine is left out until it is added.

use zablab_sim::world::{End, Host, World};
use zablab_store::base::ServerId;

/// The machines in id order, without the spare ones that have not been added yet. A machine is included even if it is down or in
/// no member list.
pub fn in_service(world: &World) -> impl Iterator<Item = &Host> + Clone {
    world.hosts().iter().filter(|host| !host.is_spare)
}

/// The machine with this id, or `None` if it does not exist or is a spare that has not been added yet.
pub fn find(world: &World, id: ServerId) -> Option<&Host> {
    in_service(world).find(|host| host.id == id)
}

/// The cut links. A partition also cuts the links of spare machines, but those machines are not shown, so their links are left
/// out.
pub fn cuts(world: &World) -> impl Iterator<Item = (End, End)> {
    let is_spare = |end: End| matches!(end, End::Server(id) if world.host(id).is_spare);
    let cuts = world.cuts();
    cuts.filter(move |(a, b)| !is_spare(*a) && !is_spare(*b))
}

/// Whether any server's member list differs, or may later differ, from the one with which the run began.
pub(crate) fn lists_can_differ(world: &World) -> bool {
    let config = world.config();
    let is_edited = |host: &Host| *host.ensemble() != config.ensemble;
    config.reconfig || config.spare > 0 || world.hosts().iter().any(is_edited)
}

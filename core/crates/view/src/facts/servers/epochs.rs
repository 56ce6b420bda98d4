//! A server's `acceptedEpoch` and `currentEpoch`, whether or not its process runs.

use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::state::{Role, Status};
use zablab_sim::world::Host;
use zablab_store::model::{Epoch, Zxid};
use zablab_store::storage::epochs;

/// The accepted and the current epoch. They come from the disk if the process is down or has not
/// read its epoch files yet.
pub(crate) fn epochs_of(host: &Host) -> (Epoch, Epoch) {
    let is_unread = |it: &Status| it.role == Role::Looking && it.accepted == Epoch::default();
    match host.process.as_ref().map(Peer::status) {
        Some(status) if !is_unread(&status) => (status.accepted, status.current),
        _ => epochs_on_disk(host),
    }
}

/// The same as the files have them, which differs while the process waits to have them written.
pub(crate) fn epochs_on_disk(host: &Host) -> (Epoch, Epoch) {
    epochs::read(&host.disk, Zxid::ZERO, true).map_or_default(|it| (it.accepted, it.current))
}

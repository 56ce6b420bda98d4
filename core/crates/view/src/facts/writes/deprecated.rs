//! Adapters for the functions that [`crate::ledger`] offered before there was [`Writes`].
//!
//! Their callers have no [`Notes`], so they use only those queries that read nothing but the world and the monitor.

use std::sync::Arc;

use super::holder::has_in_data;
use super::{Notes, Writes};
use zablab_sim::check::Monitor;
use zablab_sim::world::{Host, World};
use zablab_store::base::ServerId;
use zablab_store::model::{Epoch, Record, Zxid};

/// The transaction that a zxid refers to: the first that got it, until every server has another one.
#[deprecated(note = "use `Writes::named_by` and `Writes::record`")]
pub fn in_column(world: &World, monitor: &Monitor, zxid: Zxid) -> Option<Arc<Record>> {
    let notes = Notes::default();
    let writes = Writes::at(world, monitor, &notes);
    writes.record_named_by(zxid).cloned()
}

/// If several transactions have this zxid and a quorum has applied one, returns whether that is the one of [`in_column`].
#[deprecated(note = "use `fate` and `has_committed_rival` of `Writes::state`")]
pub fn has_won(world: &World, monitor: &Monitor, zxid: Zxid) -> Option<bool> {
    let notes = Notes::default();
    let writes = Writes::at(world, monitor, &notes);
    if !writes.has_leader() || writes.with_zxid(zxid).count() < 2 {
        return None;
    }
    let winner = writes.with_zxid(zxid).find(|record| {
        let has =
            |it: &&Host| it.process.as_ref().and_then(|it| has_in_data(it, record)) == Some(true);
        let holders = world.hosts().iter().filter(has);
        world.ensemble().is_quorum(holders.map(|it| it.id))
    });
    Some(winner? == writes.record_named_by(zxid)?)
}

/// The newest leader and its epoch, if it began without this transaction and no older leader still keeps it.
#[deprecated(note = "look for `Gone::Overruled` in the `fate` of `Writes::state`")]
pub fn overruled(world: &World, monitor: &Monitor, zxid: Zxid) -> Option<(Epoch, ServerId)> {
    let is_kept = Writes::at(world, monitor, &Notes::default()).is_kept_by_older_leader(zxid);
    monitor.overruled(zxid, world.steps()).filter(|_| !is_kept)
}

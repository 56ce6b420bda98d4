//! Determines the state of a write on a server in protocols without a leader, where each server makes its own transaction for the
//! write. This example shows three servers' logs, and the resulting state of the write A:
//!
//! ```text
//!   S1   … 4 write A                 A is in effect
//!   S2   … 4 write A │ 5 write B     A is displaced: B overwrote it without knowing of it
//!   S3   … 4 write B                 A has not arrived
//! ```
//!
//! A later write is a normal overwrite if the server that accepted it already knew the earlier write. Otherwise the two are
//! concurrent: the later write *displaces* the earlier one, and no client is told.

use std::sync::Arc;

use super::Writes;
use super::fate::NumberedWrite;
use super::holder::Holder;
use super::id::WriteId;
use super::place::WriteOnServer;
use crate::facts::servers::server_row::CellState;
use zablab_store::base::ServerId;
use zablab_store::model::Record;

impl<'a> Writes<'a> {
    pub(super) fn place_without_leader(&self, holder: &Holder<'a>, id: WriteId) -> WriteOnServer {
        let server = holder.host.id;
        let record = self.record_on(server, id);
        let place = record.map(|record| self.place_of(holder, &self.txn(record)));
        place
            .filter(WriteOnServer::is_held)
            .unwrap_or(WriteOnServer::missing(server))
    }

    /// Adjusts the state of a write on one server for protocols without a leader. These have no ensemble-wide commit, so on a
    /// server that is down a write is at most durable.
    pub(super) fn adjust_without_leader(
        &self,
        holder: &Holder<'a>,
        txn: &NumberedWrite<'a>,
        place: &mut WriteOnServer,
    ) {
        if holder.status.is_none() {
            place.state = place.state.min(CellState::Durable);
        }
        place.displaced = place.state == CellState::Applied && self.is_displaced(holder, txn);
        place.in_data &= !place.displaced;
    }

    /// The last transaction that a server made for this write.
    fn record_on(&self, server: ServerId, id: WriteId) -> Option<&'a Arc<Record>> {
        let mut all = self.notes.records(id, self.steps()).iter();
        let own = all.rfind(|(_, it)| it.by.is_none_or(|by| by == server));
        own.map(|(_, it)| &it.record)
    }

    fn is_displaced(&self, holder: &Holder<'a>, txn: &NumberedWrite<'a>) -> bool {
        let last_writer = || {
            let node = holder
                .peer()?
                .db()
                .tree
                .node(txn.record?.txn.body.path()?)?;
            let newest = holder.applied(node.stat.mzxid)?;
            (newest.zxid() > txn.zxid).then(|| self.id_of(newest))
        };
        let Some(winner) = last_writer().filter(|winner| *winner != txn.id) else {
            return false;
        };
        let origin = self.invocation(winner).and_then(|asked| asked.server);
        let knew = origin.is_some_and(|origin| {
            let zxid = |id| self.record_on(origin, id).map(|it| it.zxid());
            zxid(txn.id).is_some_and(|own| Some(own) < zxid(winner))
        });
        !knew
    }
}

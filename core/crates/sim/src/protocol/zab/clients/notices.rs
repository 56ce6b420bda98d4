//! Sends watch notifications to clients.
//!
//! Watches fire while a transaction is applied, so notifications are sent in transaction order and
//! before any reply that reflects the new state.
//!
//! In ZooKeeper: `WatchManager.triggerWatch`, `DataTree.setWatches`, `NIOServerCnxn.process`.

use std::sync::Arc;

use crate::protocol::machine::{Effect, ServerPacket};
use crate::protocol::zab::peer::{Cx, Peer};
use zablab_store::base::{ClientId, ConnId};
use zablab_store::model::watch::WatchList;
use zablab_store::model::{WatchEvent, Zxid};
use zablab_store::tree::{NodeChange, auth};

impl Peer {
    pub(in crate::protocol::zab) fn tell_watchers(
        &mut self,
        cx: &mut Cx<'_>,
        zxid: Zxid,
        changes: &[NodeChange],
    ) {
        if self.service.watches.is_empty() {
            return;
        }
        let zxid = self.rules.events_carry_zxid.then_some(zxid);
        for change in changes {
            let Some(kind) = change.change.event() else {
                continue;
            };
            let told = self.service.watches.fire(&change.path, kind, self.rules);
            let path = Arc::clone(&change.path);
            let event = Arc::new(WatchEvent { kind, path, zxid });
            for conn in told {
                self.tell(cx, conn, &event, change);
            }
        }
    }

    /// Sends a watch event to a connection. If the simulated ZooKeeper release checks ACLs for watch events (`events_need_read`),
    /// the event is sent only if the connection may read the node.
    fn tell(&self, cx: &mut Cx<'_>, conn: ConnId, event: &Arc<WatchEvent>, change: &NodeChange) {
        let mut found = self.service.conns.iter().filter(|(_, c)| c.conn == conn);
        let Some((client, connection)) = found.next() else {
            return;
        };
        let list = change.acl.as_deref().unwrap_or_default();
        if self.rules.events_need_read && !auth::may_read(list, &connection.ids) {
            return;
        }
        let event = Arc::clone(event);
        cx.out.push(Effect::ToClient {
            client: *client,
            conn,
            packet: ServerPacket::Event(event),
        });
    }

    /// Restores a client's watches. Changes since `seen` are notified immediately, and the other
    /// watches are set again. Returns false if setting one of them fails.
    pub(in crate::protocol::zab) fn set_watches(
        &mut self,
        cx: &mut Cx<'_>,
        (client, conn): (ClientId, ConnId),
        seen: Zxid,
        list: &WatchList,
    ) -> bool {
        let (tree, rules) = (&self.db.tree, self.rules);
        let watches = &mut self.service.watches;
        let (missed, done) = watches.set_again(tree, conn, seen, list, rules);
        for (kind, path) in missed {
            let zxid = None;
            let packet = ServerPacket::Event(Arc::new(WatchEvent { kind, path, zxid }));
            cx.out.push(Effect::ToClient {
                client,
                conn,
                packet,
            });
        }
        done
    }
}

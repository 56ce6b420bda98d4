//! Finds the deletes that clients have made. A `deleteall` counts as one, although it arrives as
//! one or more multis, the last of which ends with the root of the subtree.

use crate::words::caption;
use zablab_sim::world::{RequestOutcome, World};
use zablab_store::base::Order;
use zablab_store::model::{ErrorCode, Request, Zxid};

/// The first zxid and the last request of each delete that succeeded.
pub(super) fn newest_first(world: &World) -> Vec<(Zxid, &Request)> {
    let mut all: Vec<(Zxid, &Request)> = Vec::new();
    for client in world.clients() {
        let mut root = None;
        for asked in client.history.iter().rev() {
            let (request, later_root) = (&*asked.request, root.take());
            let zxid = match &asked.outcome {
                RequestOutcome::Told {
                    reply,
                    txn: Some(zxid),
                    ..
                } if reply.outcome() == ErrorCode::Ok => *zxid,
                _ => continue,
            };
            if later_root.is_some_and(|it| deletes_within(request, it))
                && let Some(later) = all.last_mut()
            {
                (later.0, root) = (zxid, later_root);
            } else {
                let deleted = caption::deleted(request);
                root = deleted.filter(|_| matches!(request, Request::Multi(_)));
                if deleted.is_some() {
                    all.push((zxid, request));
                }
            }
        }
    }
    all.order_by_key(|it| it.0);
    all.reverse();
    all
}

fn deletes_within(request: &Request, root: &str) -> bool {
    let is_within = |op| caption::deleted(op).is_some_and(|it| caption::is_within(it, root));
    matches!(request, Request::Multi(ops) if ops.iter().all(is_within))
}

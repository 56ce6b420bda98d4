//! Lists the requests of a real program, for its failure map.

use zablab_sim::world::{Client, World};
use zablab_store::model::Request;

/// A request of an outside client, other than `close` and those that its library sends by itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedRequest {
    /// Its number as `nth=` counts, so an earlier `close` leaves a gap.
    pub nth: u32,
    pub client: String,
    pub operation: &'static str,
    /// For a multi, this is the path of its first operation.
    pub path: Option<String>,
    pub is_write: bool,
    /// The other outside clients that owned an ephemeral znode when it arrived.
    pub owners: Vec<String>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Requests {
    counted: u32,
    pub listed: Vec<ListedRequest>,
}

impl Requests {
    /// Returns `None` for a request that no fault can strike.
    pub(super) fn add(
        &mut self,
        client: &Client,
        request: &Request,
        world: &World,
    ) -> Option<&ListedRequest> {
        if client.cxid_for(request) < 0 || client.holds_dead_connection() {
            return None;
        }
        self.counted += 1;
        let path = match request {
            Request::CloseSession => return None,
            Request::Multi(parts) | Request::MultiRead(parts) => {
                parts.iter().find_map(Request::path)
            }
            _ => request.path(),
        };
        let others = world.clients().iter().filter(|other| other.id != client.id);
        let owners = others.filter(|other| owns_ephemeral(other, world));
        self.listed.push(ListedRequest {
            nth: self.counted,
            client: client.name.clone(),
            operation: request.word(),
            path: path.map(str::to_owned),
            is_write: request.is_write(),
            owners: owners.map(|owner| owner.name.clone()).collect(),
        });
        self.listed.last()
    }
}

/// Asks the client's own server, because another may not have applied what the client was told.
pub(super) fn owns_ephemeral(client: &Client, world: &World) -> bool {
    let is_closing = client
        .last()
        .is_some_and(|last| *last.request == Request::CloseSession);
    let server = client.server.filter(|_| client.is_outside() && !is_closing);
    let peer = server.and_then(|server| world.host(server).process.as_ref());
    peer.is_some_and(|peer| {
        peer.db()
            .tree
            .ephemerals_of(client.session)
            .next()
            .is_some()
    })
}

//! Lists the requests of a real program, and finds one of them again in a later run.

use std::collections::{BTreeMap, BTreeSet};

use zablab_sim::world::{Client, World};
use zablab_store::model::Request;

/// The shortest group of a UUID has this many digits, all of which may be letters.
const HEX_DIGITS_MIN: usize = 4;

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

impl ListedRequest {
    /// Whether client, operation and path are the same, apart from the words of the path that may
    /// be generated, such as UUIDs, times and sequence numbers.
    pub fn is_like(&self, other: &Self) -> bool {
        self.client == other.client
            && self.operation == other.operation
            && self.fixed_words().eq(other.fixed_words())
    }

    fn fixed_words(&self) -> impl Iterator<Item = &str> {
        let names = self.path.iter().flat_map(|path| path.split('/'));
        names.flat_map(|name| {
            let words = name.split(|sign: char| !sign.is_alphanumeric());
            let fixed = words.filter(|word| !word.is_empty() && !may_be_generated(word));
            fixed.chain(["/"])
        })
    }
}

fn may_be_generated(word: &str) -> bool {
    word.bytes().any(|byte| byte.is_ascii_digit())
        || word.len() >= HEX_DIGITS_MIN && word.bytes().all(|byte| byte.is_ascii_hexdigit())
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

/// Recognises a request of the first run in a later one. Its number would not do, because polls
/// and threads shift the numbers.
#[derive(Clone, Debug)]
pub struct RequestFinder {
    wanted: ListedRequest,
    position: Position,
    /// The paths of the first run's requests that are like the wanted one. If one of them comes
    /// again, it was not generated, and cannot stand for another.
    known_paths: BTreeSet<Option<String>>,
    seen: Positions,
}

/// Where a request stands among those that are like it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Position {
    /// How many other paths had come when its path came first.
    path: usize,
    /// How often its path has come, this time included.
    occurrence: usize,
}

#[derive(Clone, Debug, Default)]
struct Positions(BTreeMap<Option<String>, Position>);

impl Positions {
    fn count(&mut self, request: &ListedRequest) -> Position {
        let new = Position {
            path: self.0.len(),
            occurrence: 0,
        };
        let position = self.0.entry(request.path.clone()).or_insert(new);
        position.occurrence += 1;
        *position
    }
}

impl RequestFinder {
    pub fn new(first_run: &[ListedRequest], index: usize) -> Self {
        let wanted = &first_run[index];
        let is_alike = |request: &&ListedRequest| request.is_like(wanted);
        let mut earlier = Positions::default();
        for request in first_run[..index].iter().filter(is_alike) {
            earlier.count(request);
        }
        let alike = first_run.iter().filter(is_alike);
        Self {
            wanted: wanted.clone(),
            position: earlier.count(wanted),
            known_paths: alike.map(|request| request.path.clone()).collect(),
            seen: Positions::default(),
        }
    }

    /// Takes the requests of a later run in their order.
    pub fn finds(&mut self, request: &ListedRequest) -> bool {
        if !request.is_like(&self.wanted) {
            return false;
        }
        let position = self.seen.count(request);
        if request.path == self.wanted.path {
            position.occurrence == self.position.occurrence
        } else {
            position == self.position && !self.known_paths.contains(&request.path)
        }
    }
}

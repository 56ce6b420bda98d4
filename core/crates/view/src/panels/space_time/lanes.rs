//! Computes the vertical positions of the lanes, the horizontal lines of the space-time diagram.
//!
//! The servers are in the middle, in id order. A client goes above them if its first server is in the upper half, and below them
//! otherwise. Lanes move only when a client is added. If there are too many clients above or below, the last ones share a lane,
//! labelled with the first one's name and a count.

use super::Lane;
use crate::facts::members::machines;
use crate::panels::full_view::frame::EndView;
use zablab_sim::world::World;
use zablab_store::base::ServerId;

/// The maximum number of client lanes above the servers, and also below them.
const CLIENT_LINES: usize = 3;
/// Height of a client's line.
const CLIENT: u32 = 20;
/// The height of a server's lane, which has one track for the server and one for its disk.
const SERVER: u32 = 36;
/// The vertical offsets of a server's line (`LINE`) and of its disk's line (`DISK`) from the top of the server's lane.
const LINE: u32 = 12;
const DISK: u32 = 27;
/// The margin above and below all lanes.
const MARGIN: u32 = 6;

/// A client's endpoint and name.
type Who = (EndView, String);

/// The lanes for the servers and clients of `world`, from top to bottom.
pub fn lay_out(world: &World) -> Vec<Lane> {
    let servers: Vec<ServerId> = machines::in_service(world).map(|host| host.id).collect();
    let upper = servers.len().div_ceil(2);
    let (mut top, mut bottom) = (Vec::new(), Vec::new());
    // Only the first few get a line of their own, so outside clients that have left come last.
    let (left, present): (Vec<_>, Vec<_>) = world.clients().iter().partition(|it| it.has_left());
    for client in present.into_iter().chain(left.into_iter().rev()) {
        let at = client
            .first_server()
            .and_then(|server| servers.iter().position(|id| *id == server));
        let who = (EndView::Client(client.id), client.name.clone());
        match at {
            Some(at) if at < upper => top.push(who),
            _ => bottom.push(who),
        }
    }
    let lines = top.len().min(CLIENT_LINES) + bottom.len().min(CLIENT_LINES);
    let units = 2 * MARGIN + lines as u32 * CLIENT + servers.len() as u32 * SERVER;
    let mut pen = Pen {
        lanes: Vec::new(),
        down: MARGIN,
        units,
    };
    pen.clients(&top);
    for id in servers {
        pen.server(id);
    }
    pen.clients(&bottom);
    pen.lanes
}

/// Appends lanes from top to bottom.
struct Pen {
    lanes: Vec<Lane>,
    down: u32,
    units: u32,
}

impl Pen {
    fn height(&self, inside: u32) -> u32 {
        (self.down + inside) * 100_000 / self.units.max(1)
    }

    fn clients(&mut self, clients: &[Who]) {
        let alone = if clients.len() > CLIENT_LINES {
            CLIENT_LINES - 1
        } else {
            clients.len()
        };
        for at in 0..clients.len().min(CLIENT_LINES) {
            let (who, name) = &clients[at];
            let others = match clients.get(at + 1..) {
                Some(others) if at == alone => others.iter().map(|(who, _)| *who).collect(),
                _ => Vec::new(),
            };
            let line = Lane {
                who: *who,
                name: name.clone(),
                others,
                at: self.height(CLIENT / 2),
                disk: None,
            };
            self.lanes.push(line);
            self.down += CLIENT;
        }
    }

    fn server(&mut self, id: ServerId) {
        let line = Lane {
            who: EndView::Server(id),
            name: id.to_string(),
            others: Vec::new(),
            at: self.height(LINE),
            disk: Some(self.height(DISK)),
        };
        self.lanes.push(line);
        self.down += SERVER;
    }
}

/// The lane on which a server or client is drawn. A client may share its lane with others.
pub fn lane_of(lanes: &[Lane], end: EndView) -> Option<&Lane> {
    let mut lanes = lanes.iter();
    lanes.find(|lane| lane.who == end || lane.others.contains(&end))
}

/// The lanes for a compact diagram: spread evenly over the height, and without the lines for disks.
pub fn compact(lanes: &[Lane]) -> Vec<Lane> {
    let all = lanes.len().max(1) as u32;
    let closer = |(at, lane): (usize, &Lane)| Lane {
        at: (at as u32 * 2 + 1) * 50_000 / all,
        disk: None,
        ..lane.clone()
    };
    lanes.iter().enumerate().map(closer).collect()
}

//! Gives every link a wire of its own.
//!
//! ```text
//!    ╭─( PROPOSAL )──────────────────────╮
//!    │               ╭─( PROPOSAL )────╮ │
//!   S1              S2                  S3
//! ```
//!
//! A follower that is k columns from its leader uses the k-th track from below, so the wires of one
//! leader nest and never cross. Each has a stretch beside its follower with no wire of that leader
//! below it. The link's messages rest there.

use zablab_sim::world::End;
use zablab_store::base::{ClientId, ServerId};

use super::columns::{ServerColumn, StageColumns};
use super::geometry::{Point, Route, mix, point, within};
use super::plan::StagePlan;
use crate::stage::facts::sends::Send;

/// The height of the marker of a message in flight, as a share of a label's.
pub(crate) const MARKER_HEIGHT: f32 = 0.76;
/// With more servers, markers on the whole length of their wires could not be told apart.
const SERVERS_WITH_WIDE_LANES: usize = 5;

/// The way of a message, and where on it labels and markers belong.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LinkPath {
    pub(crate) route: Route,
    /// The x at which the link's own stretch begins, at its follower or client, and where it ends.
    pub(crate) stretch: (f32, f32),
    /// The y below which a label leaves the next higher wire visible.
    pub(crate) ceiling: f32,
    /// Whether no other wire of the same leader runs above this one.
    pub(crate) is_outermost: bool,
    pub(crate) is_arc: bool,
    /// Whether it leads from a follower to its leader, or from a client to its server.
    pub(crate) is_upward: bool,
}

impl LinkPath {
    pub(crate) const fn reversed(mut self) -> Self {
        (self.route.from, self.route.to) = (self.route.to, self.route.from);
        self.is_upward = !self.is_upward;
        self
    }

    /// Where the sign of a cut stands. Both directions have room to wait before it.
    pub(crate) fn cut_point(&self) -> Point {
        self.route.at(self
            .route
            .distance_to(mix(self.stretch.0, self.stretch.1, 0.5)))
    }

    /// The y of the center of something of this height that rests on the wire.
    pub(crate) fn rest_y(&self, height: f32) -> f32 {
        within(
            self.ceiling + height / 2.0,
            self.route.lane,
            self.route.lane + height / 2.0 - 1.0,
        )
    }
}

impl StageColumns {
    /// The wire from a follower to its leader, or from a client to its server.
    pub(crate) fn route(&self, plan: &StagePlan, ends: (End, End)) -> Option<Route> {
        Some(self.link(plan, ends)?.route)
    }

    /// A message says which end leads, so it keeps its wire when the servers change their roles.
    pub(crate) fn path_of(&self, plan: &StagePlan, send: &Send) -> Option<LinkPath> {
        let is_upward = match (send.word, send.from, send.to) {
            ("notification" | "gossip" | "stamped", End::Server(from), End::Server(to)) => {
                return self.arc(plan, from, to);
            }
            ("sync", End::Server(from), End::Server(to)) => self.server(from)?.follows == Some(to),
            (word, ..) => matches!(
                word,
                "request"
                    | "connect"
                    | "ack"
                    | "ackepoch"
                    | "followerinfo"
                    | "observerinfo"
                    | "revalidate"
                    | "pingreply"
            ),
        };
        match is_upward {
            true => self.link(plan, (send.from, send.to)),
            false => self
                .link(plan, (send.to, send.from))
                .map(LinkPath::reversed),
        }
    }

    pub(crate) fn link(&self, plan: &StagePlan, ends: (End, End)) -> Option<LinkPath> {
        match ends {
            _ if !plan.has_network() => None,
            (End::Server(follower), End::Server(leader)) => self.to_leader(plan, follower, leader),
            (End::Client(client), End::Server(server)) => self.to_server(plan, client, server),
            (End::Server(server), End::Client(client)) => {
                self.to_server(plan, client, server).map(LinkPath::reversed)
            }
            (End::Client(_), End::Client(_)) => None,
        }
    }

    fn index(&self, id: ServerId) -> Option<usize> {
        self.servers.iter().position(|it| it.id == id)
    }

    /// The y of a track. The servers' tracks count from 1, and the clients' lie above them.
    fn track(&self, plan: &StagePlan, number: usize) -> f32 {
        let (m, servers) = (&plan.metrics, self.servers.len().max(2) - 1);
        // Few messages rest on the tracks of clients, so those lie closer together.
        let level =
            |it: usize| it.min(servers) as f32 - 1.0 + it.saturating_sub(servers) as f32 * 0.45;
        let (top, gaps) = (
            plan.network_top() + 2.0,
            level(servers + plan.client_tracks).max(1.0),
        );
        // In a low picture, the lowest track also comes nearer to the servers.
        let lowest = within(
            top + gaps * m.tag * 0.55,
            plan.lane_y(0),
            plan.lane_y(0) + m.lane * 0.3,
        );
        lowest - ((lowest - top) / gaps).min(m.lane) * level(number)
    }

    fn path(
        &self,
        plan: &StagePlan,
        (from, to): (Point, Point),
        track: usize,
        stretch: (f32, f32),
    ) -> LinkPath {
        LinkPath {
            route: Route {
                from,
                to,
                lane: self.track(plan, track),
                radius: plan.metrics.lane * 0.9,
            },
            stretch,
            is_outermost: false,
            is_arc: false,
            is_upward: true,
            ceiling: (self.track(plan, track + 1) + 4.0).max(plan.network_top()),
        }
    }

    /// The distance between two wires that end at a leader.
    fn port_spacing(&self, leader: &ServerColumn) -> f32 {
        let count = self.servers.len() as f32;
        (leader.token * 0.3)
            .min(leader.token * 1.5 / (count - 1.0).max(1.0))
            .min(leader.width / (count + 1.0))
    }

    fn to_leader(
        &self,
        plan: &StagePlan,
        follower: ServerId,
        leader: ServerId,
    ) -> Option<LinkPath> {
        let (own, hub, count) = (
            self.index(follower)?,
            self.index(leader)?,
            self.servers.len(),
        );
        let (next, toward) = match own < hub {
            true => (own + 1, 1.0),
            false => (own.checked_sub(1)?, -1.0),
        };
        let port = ((hub + count - own) % count) as f32 - count as f32 / 2.0;
        let from = self.servers[own].port(plan, 0.0);
        let to = self.servers[hub].port(plan, port * self.port_spacing(&self.servers[hub]));
        let end = if next == hub {
            to.x
        } else {
            self.servers[next].middle()
        };
        let margin = toward * ((end - from.x).abs() * 0.06).min(plan.metrics.tag * 0.36);
        let mut path = self.path(
            plan,
            (from, to),
            own.abs_diff(hub),
            (from.x + margin, end - margin),
        );
        if self.shares_track(own, hub) {
            let half = (self.track(plan, 1) - self.track(plan, 2)) / 2.0;
            (path.route.lane, path.ceiling) = (path.route.lane + half, path.ceiling + half);
        }
        Some(LinkPath {
            is_outermost: own == 0 || own == count - 1,
            ..path
        })
    }

    /// Whether a wire to a leader further right runs along the same part of the same track.
    fn shares_track(&self, own: usize, hub: usize) -> bool {
        let length = own.abs_diff(hub);
        self.servers.iter().enumerate().any(|(other, column)| {
            column
                .follows
                .and_then(|it| self.index(it))
                .is_some_and(|rival| {
                    rival > hub
                        && other.abs_diff(rival) == length
                        && other.min(rival).abs_diff(own.min(hub)) < length
                })
        })
    }

    fn to_server(&self, plan: &StagePlan, client: ClientId, server: ServerId) -> Option<LinkPath> {
        let (seat, column) = (self.client(client)?.area, self.server(server)?);
        let from = match plan.clients_above {
            Some(_) => point(seat.center().x, seat.bottom() + seat.height * 0.3),
            None => point(seat.center().x, seat.y - 3.0),
        };
        let is_between =
            |it: &ServerColumn| (it.middle() - from.x) * (it.middle() - column.middle()) < 0.0;
        let is_far = plan.clients_above.is_some() || self.servers.iter().any(is_between);
        // A far client lands on the side away from the leader, where no message rests.
        let shift = match column.follows.and_then(|it| self.server(it)) {
            Some(leader) if is_far => {
                (column.middle() - leader.middle()).signum() * column.token * 0.4
            }
            leader => {
                let ports = leader.map_or(self.servers.len() as f32 / 2.0, |_| 0.0);
                (from.x - column.middle()).signum()
                    * (ports * self.port_spacing(column)).max(column.token * 0.4)
            }
        };
        let nth = self.clients.iter().position(|it| it.id == client)?;
        let track = match plan.client_tracks {
            _ if !is_far => 1,
            0 => self.servers.len().max(2) - 1,
            tracks => self.servers.len() + nth % tracks,
        };
        let to = column.port(plan, shift);
        let length = within(
            to.x - from.x,
            -plan.metrics.wing * 1.5,
            plan.metrics.wing * 1.5,
        );
        Some(self.path(
            plan,
            (from, to),
            track,
            (from.x + length * 0.1, from.x + length * 0.9),
        ))
    }

    /// Votes, and the messages of protocols without a leader, pass between all pairs of servers.
    /// So they take arcs, which are higher when longer.
    fn arc(&self, plan: &StagePlan, from: ServerId, to: ServerId) -> Option<LinkPath> {
        let (a, b) = (
            self.index(from)?,
            self.index(to).filter(|_| plan.has_network())?,
        );
        let lean = (b as f32 - a as f32).signum() * 0.4 / a.abs_diff(b).max(1) as f32;
        let [from, to] = [(a, lean), (b, -lean)]
            .map(|(at, lean)| self.servers[at].port(plan, lean * self.servers[at].token));
        let stretch = (mix(from.x, to.x, 0.25), mix(from.x, to.x, 0.75));
        let mut path = self.path(plan, (from, to), a.abs_diff(b), stretch);
        // The lowest lane is for the votes that have arrived.
        let share = (a.abs_diff(b) as f32 - 1.0) / (self.servers.len().max(3) as f32 - 2.0);
        let lowest = plan.lane_y(1);
        path.route.lane = mix(lowest, plan.network_top() + plan.metrics.tag * 0.2, share);
        (path.route.radius, path.ceiling) = (plan.width, plan.network_top());
        Some(LinkPath {
            is_arc: true,
            ..path
        })
    }

    /// Whether markers on neighbouring wires can pass each other.
    pub(crate) fn has_wide_lanes(&self, plan: &StagePlan) -> bool {
        let spacing = self.track(plan, 1) - self.track(plan, 2);
        self.servers.len() <= SERVERS_WITH_WIDE_LANES && spacing > plan.metrics.tag * MARKER_HEIGHT
    }

    /// The x at which the way of a message's marker begins, and where it ends. That is the whole
    /// wire if the lanes are wide, and otherwise the link's own stretch. A wire's ends shift when
    /// roles change, so this measures from the middles of servers and clients.
    pub(crate) fn marker_range(
        &self,
        plan: &StagePlan,
        send: &Send,
        path: &LinkPath,
    ) -> (f32, f32) {
        let middle = |end: End| match end {
            End::Server(id) => self.server(id).map(ServerColumn::middle),
            End::Client(id) => self.client(id).map(|it| it.area.center().x),
        };
        let [from, to] = [send.from, send.to].map(|it| middle(it).unwrap_or_default());
        // A client's wire ends anywhere on the near half of the server's name, or a little beyond.
        let server_end = |seat: f32, server: f32| {
            let (token, reach) = (plan.metrics.token, plan.metrics.wing * 1.5);
            let near = within(seat, server - token, server + token);
            match self.has_wide_lanes(plan) {
                true => near,
                false => within(near, seat - reach, seat + reach),
            }
        };
        match (send.is_between_servers(), path.is_upward) {
            _ if path.is_arc => (path.route.from.x, path.route.to.x),
            (true, _) if self.has_wide_lanes(plan) => (from, to),
            (true, true) => path.stretch,
            (true, false) => (path.stretch.1, path.stretch.0),
            (false, true) => (from, server_end(from, to)),
            (false, false) => (server_end(to, from), to),
        }
    }
}

impl ServerColumn {
    /// The point above the server's name at which a wire ends, `shift` to the right of its middle.
    fn port(&self, plan: &StagePlan, shift: f32) -> Point {
        let above = if self.is_tall { 0.76 } else { 0.5 };
        point(
            self.middle() + shift,
            plan.memory_top - above * self.token - 3.0,
        )
    }
}

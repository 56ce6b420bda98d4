//! Divides the width of the stage into one column per server. All columns stay inside the picture.
//!
//! Some servers get extra width. A server that compares votes gets room for two ballots, and a leader gets room for its quorum
//! count. A server gets more than half of the total width if it recovers, writes a snapshot, or has a snapshot that a chapter
//! points at. A network partition is drawn as a gap between two columns, and sites stand apart too. A spare machine
//! gets no column until it is added.
//!
//! The columns of a sandbox are always equal, so that they hold still.
//!
//! With six or more servers on a phone, or five beside a vault, a column can be too narrow for words. It then has no role, a record
//! shows only its counter or no text, a tree is an icon, a ballot names only its candidate, and a list of three voters is `#3`. With
//! five servers on a phone, only one shows two votes side by side. In a box narrower than 295 pixels, text is below 11 pixels.

use super::outline::Outline;
use super::plan::StagePlan;
use super::seats::{Seat, seats};
use crate::facts::servers::files::{SnapshotFile, SnapshotState};
use crate::stage::facts::scene::{Activity, Scene};
use crate::stage::facts::state::{Server, ShownRole};
use zablab_sim::protocol::HaltReason;
use zablab_sim::protocol::zab::election::Criterion;
use zablab_store::base::{ClientId, Order, ServerId};

/// The minimum width of a column that shows a comparison of votes.
const BALLOTS: f32 = 120.0;
/// The width at which a column shows short paths with their values.
const VALUES: f32 = 128.0;
/// The fraction of the total width that a server's column gets when it is widened to show the server's files.
const OPENED: f32 = 0.58;
/// The minimum width to which a column is squeezed to make room for another.
const SQUEEZED: f32 = 19.0;

/// The horizontal positions of servers and clients.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct StageColumns {
    /// The server columns, from left to right.
    pub(crate) servers: Vec<ServerColumn>,
    pub(crate) clients: Vec<Seat>,
    /// The centers of the gaps between the sides of a partition.
    pub(crate) gaps: Vec<f32>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct ServerColumn {
    pub(crate) id: ServerId,
    pub(crate) x: f32,
    pub(crate) width: f32,
    /// The size of the server's token, the square that shows its name.
    pub(crate) token: f32,
    /// Whether the column shows the server's files, for which a lesson widens it.
    pub(crate) is_open: bool,
    /// Whether the server's name square has a crown or a ring, so that message arrows must end higher.
    pub(super) is_tall: bool,
    /// The leader that the server follows.
    pub(super) follows: Option<ServerId>,
}

/// Why a server wants more than an even share of the width.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Want {
    Count,
    /// The server leads, but counts nothing while playback stops. It keeps its width unless that squeezes the others.
    NextCount,
    Ballots,
    Files,
    /// The server shows the values that all servers have, for which the vault leaves little room.
    Values,
}

/// The servers that need more than an even share of the width. The result must not depend on the picture size, because the
/// duration of a move is computed from it.
pub(crate) fn wide(scene: &Scene, outline: &Outline) -> Vec<(ServerId, Want)> {
    if outline.story.is_sandbox {
        return Vec::new();
    }
    let opened = opened(scene, outline);
    // There may be room to show only one server's comparison of votes. Prefer a comparison that is decided by epoch or zxid over
    // one that is decided by server id.
    let mut servers: Vec<_> = scene.servers().collect();
    servers.order_by_key(|(_, it)| it.comparison.is_some_and(|it| it.votes.by == Criterion::Id));
    let sample = sample(scene, outline).filter(|_| opened.is_none());
    let wants = servers.into_iter().filter_map(|(server, it)| {
        let leads =
            outline.has_counts && matches!(server.role, ShownRole::Leader | ShownRole::Elected);
        match () {
            () if opened == Some(server.id) => None,
            () if it.comparison.is_some() && !outline.story.is_bare => {
                Some((server.id, Want::Ballots))
            }
            () if sample == Some(server.id) => Some((server.id, Want::Values)),
            () if server.ballot.is_some() => None,
            () if it.counts.is_empty() && sample.is_some() => None,
            () if (scene.is_stop || scene.is_first)
                && it.counts.is_empty()
                && outline.order.len() > 3 =>
            {
                leads.then_some((server.id, Want::NextCount))
            }
            () => leads.then_some((server.id, Want::Count)),
        }
    });
    let opened = opened.map(|id| (id, Want::Files));
    opened.into_iter().chain(wants).collect()
}

/// The server that stands for all, if the scene is about data on which they agree.
fn sample(scene: &Scene, outline: &Outline) -> Option<ServerId> {
    let is_mentioned =
        (scene.is_stop || scene.is_first) && !outline.story.mentioned_at(scene.steps).is_empty();
    let is_of_data = is_mentioned || scene.restore.as_ref().is_some_and(|it| it.is_done);
    let mut digests = scene
        .state
        .in_service()
        .map(|it| it.tree.as_ref().map(|it| it.digest()));
    let first = digests.next()??;
    let agree = digests.all(|it| it == Some(first))
        && scene.activities.iter().all(|it| it.counts.is_empty());
    let is_shown = |id: &&ServerId| outline.story.points_at(scene.steps, &id.to_string());
    outline
        .order
        .iter()
        .find(is_shown)
        .or(outline.order.first())
        .copied()
        .filter(|_| outline.has_vault && is_of_data && agree)
}

/// The server whose column is widened to show its file names and the title of its snapshot, if
/// any. It must be the only one whose snapshot the lesson points at, or that works on its files, or
/// that refuses to start, or that has an unusual snapshot, in this order.
pub(crate) fn opened(scene: &Scene, outline: &Outline) -> Option<ServerId> {
    let only = |matters: &dyn Fn(&Server, &Activity) -> bool| {
        let mut all = scene.servers().filter(|(server, it)| matters(server, it));
        let first = all.next().filter(|_| all.next().is_none());
        first.map(|(server, _)| server.id)
    };
    let is_odd = |it: &SnapshotFile| {
        it.fuzzy_to.is_some() && outline.story.shows_snapshots
            || matches!(it.state, SnapshotState::Unfinished | SnapshotState::Damaged)
    };
    let compares = scene.activities.iter().any(|it| it.comparison.is_some());
    if outline.story.is_bare || compares || !outline.has_snapshots {
        return None;
    }
    let is_pointed_at = |server: &Server| {
        let snapshot = format!("{}/snapshot.", server.id);
        let mut words = outline.story.pointed_at(scene.steps);
        (scene.is_stop || scene.is_first) && words.any(|it| it.starts_with(&snapshot))
    };
    only(&|server, _| is_pointed_at(server))
        .or_else(|| only(&|server, it| it.disk_work.is_some() || server.files.writing().is_some()))
        .or_else(|| {
            only(&|server, _| {
                server
                    .refusal
                    .as_ref()
                    .is_some_and(|why| *why != HaltReason::NotAMember)
            })
        })
        .or_else(|| only(&|server, _| server.files.newest().is_some_and(is_odd)))
        .or_else(|| only(&|server, _| !server.is_spare))
}

/// The column indexes before which a partition gap is drawn. Empty if there would be more than two,
/// or if the servers of one side are not adjacent.
pub(crate) fn partings(scene: &Scene, outline: &Outline) -> Vec<usize> {
    let side = |id: &ServerId| scene.state.sides.iter().position(|it| it.contains(id));
    let order = outline.drawn_in(scene);
    let pairs = order.windows(2).zip(1..);
    let mut turns: Vec<usize> = pairs
        .filter(|(it, _)| side(&it[0]) != side(&it[1]))
        .map(|(_, at)| at)
        .collect();
    if turns.len() >= scene.state.sides.len() || turns.len() > 2 {
        turns.clear();
    }
    turns
}

impl StageColumns {
    pub(crate) fn of(plan: &StagePlan, scene: &Scene, outline: &Outline) -> Self {
        let order = outline.drawn_in(scene);
        let (m, count) = (&plan.metrics, order.len());
        let partings = partings(scene, outline);
        let opening = match outline.story.is_sandbox {
            true => 0.0,
            false => m.gap.min(20.0) + m.either(26.0, 10.0),
        };
        let is_border =
            |at: usize| at > 0 && outline.site_of(order[at - 1]) != outline.site_of(order[at]);
        // Always leave room for a partition gap between two sites (data centres), so that no column moves when they are cut
        // apart.
        let border = (2.0 * plan.site_margin() + m.either(22.0, 9.0) - m.gap).max(0.0);
        let borders = (0..count).filter(|at| is_border(*at)).count();
        let openings = partings.iter().filter(|at| !is_border(**at)).count();
        let room = plan.width
            - plan.left
            - plan.right
            - m.gap * (count - 1) as f32
            - opening * openings as f32
            - border * borders as f32;
        let even = (room / count as f32).min(304.0);
        let for_count = outline.voters as f32 * m.either(20.0, 12.0)
            + 2.0 * m.pad
            + if outline.has_joint_counts {
                m.either(70.0, 40.0)
            } else {
                22.0
            };
        let (mut granted, mut left_over): (Vec<(ServerId, f32)>, f32) = (Vec::new(), room);
        let (wide, opened) = (wide(scene, outline), opened(scene, outline));
        for &(id, want) in &wide {
            let others = (count - granted.len() - 1) as f32;
            let wanted = match want {
                Want::Count | Want::NextCount | Want::Ballots if !plan.shows_memory() => continue,
                // During a reconfiguration the leader shows two quorum counts. With many servers their full width may not fit.
                // Ask only for the width that is left, because a request that is too large is refused entirely.
                Want::Count if outline.has_joint_counts => {
                    for_count.min(left_over - (SQUEEZED + 1.0) * others)
                }
                Want::Count | Want::NextCount => for_count,
                Want::Values => VALUES,
                Want::Ballots => BALLOTS * m.either(1.4, 1.0),
                Want::Files => (room - others * m.either(120.0, 44.0))
                    .min(room * if count > 1 { OPENED } else { 1.0 })
                    .min(m.either(620.0, 400.0)),
            };
            let least = match want {
                // The other servers must still show their own ballots.
                Want::Ballots if granted.is_empty() => 2.0 * SQUEEZED,
                _ if granted.is_empty() && want != Want::NextCount => SQUEEZED,
                // With different member lists there may be a second leader. Squeeze the other columns more, so that its quorum
                // count fits too.
                Want::Count if outline.has_lists => 2.3 * SQUEEZED,
                _ => 3.3 * SQUEEZED,
            };
            if wanted > even && left_over - wanted >= least * others {
                granted.push((id, wanted));
                left_over -= wanted;
            }
        }
        let usual = even.min(left_over / (count - granted.len()).max(1) as f32);
        let mut x = plan.left + (left_over - usual * (count - granted.len()) as f32) / 2.0;
        let mut columns = Self {
            servers: Vec::new(),
            clients: Vec::new(),
            gaps: Vec::new(),
        };
        for (at, id) in order.iter().enumerate() {
            let extra = match partings.contains(&at) {
                _ if is_border(at) => border,
                true => opening,
                false => 0.0,
            };
            if partings.contains(&at) {
                columns.gaps.push(x + (extra - m.gap) / 2.0);
            }
            x += extra;
            let width = granted
                .iter()
                .find(|(it, _)| it == id)
                .map_or(usual, |(_, width)| *width);
            let is_tall = scene.servers().any(|(server, it)| {
                server.id == *id
                    && (it.times_out
                        || matches!(
                            server.role,
                            ShownRole::Leader | ShownRole::Elected | ShownRole::Looking
                        ))
            });
            let token = m.token.min(width - 2.0).min((even * 0.6).max(26.0));
            columns.servers.push(ServerColumn {
                id: *id,
                x,
                width,
                token,
                is_open: opened == Some(*id),
                is_tall,
                follows: scene
                    .servers()
                    .find(|(it, _)| it.id == *id)
                    .and_then(|(it, _)| it.follows)
                    .filter(|it| it != id),
            });
            x += width + m.gap;
        }
        columns.clients = seats(plan, scene, outline, &columns.gaps);
        columns
    }

    /// A copy of `self` with the column positions and widths of `other`. The client positions and `is_tall` flags stay those of
    /// `self`. The partition gaps come from `other` if both have equally many, and are dropped otherwise.
    pub(crate) fn widened_like(&self, other: &Self) -> Self {
        let widened = |own: &ServerColumn| ServerColumn {
            is_tall: own.is_tall,
            follows: own.follows,
            ..*other.server(own.id).unwrap_or(own)
        };
        Self {
            servers: self.servers.iter().map(widened).collect(),
            clients: self.clients.clone(),
            gaps: if self.gaps.len() == other.gaps.len() {
                other.gaps.clone()
            } else {
                Vec::new()
            },
        }
    }

    pub(crate) fn server(&self, id: ServerId) -> Option<&ServerColumn> {
        self.servers.iter().find(|it| it.id == id)
    }

    pub(crate) fn client(&self, id: ClientId) -> Option<&Seat> {
        self.clients.iter().find(|it| it.id == id)
    }

    /// The left edge of the first server and the right edge of the last.
    pub(crate) fn extent(&self) -> (f32, f32) {
        let (first, last) = (self.servers.first(), self.servers.last());
        (
            first.map_or(0.0, |it| it.x),
            last.map_or(0.0, |it| it.x + it.width),
        )
    }
}

impl ServerColumn {
    pub(crate) fn middle(&self) -> f32 {
        self.x + self.width / 2.0
    }
}

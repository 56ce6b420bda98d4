//! The basic marks of a server: its memory box and disk, its name square (token), its role, and its link to the leader.

use super::{Entrance, Layer, MarkCollector, fitting};
use crate::Lang;
use crate::stage::draw::{ServerToken, Shape};
use crate::stage::facts::scene::{Activity, Count};
use crate::stage::facts::state::{Server, ShownRole, State};
use crate::stage::layout::columns::ServerColumn;
use crate::stage::layout::geometry::{Area, area, point};
use crate::stage::layout::heights::ROLE;
use crate::stage::layout::width::{bold, regular};
use crate::stage::words;
use crate::words::names::exactly;
use zablab_sim::world::End;

/// The role label below a server's name square, longest form first.
pub(crate) fn role_words(state: &State, server: &Server, lang: Lang) -> [&'static str; 2] {
    match () {
        () if server.is_frozen => [lang.pick("frozen", "已冻结"), lang.pick("frozen", "冻结")],
        () if state.is_overtaken(server) => [
            lang.pick("thinks it leads", "自以为是 Leader"),
            lang.pick("leader?", "Leader？"),
        ],
        () if server.is_read_only => [
            lang.pick("read-only", "只读模式"),
            lang.pick("reads", "只读"),
        ],
        () if server.role == ShownRole::Follower && state.is_outsider(server) => [
            lang.pick("follows, no vote", "跟随，无投票权"),
            lang.pick("no vote", "不投票"),
        ],
        // An observer looks for a leader too, but must not be taken for a voter.
        () if server.role == ShownRole::Looking && server.is_observer => [
            lang.pick("observer, looking", "Observer，寻找 Leader"),
            lang.pick("observer", "Observer"),
        ],
        () => words::role(server.role, lang),
    }
}

/// The value of a server's `data-state` attribute. The full view uses the same values.
pub(crate) const fn server_state(server: &Server) -> &'static str {
    match server.role {
        _ if server.is_frozen => "paused",
        ShownRole::Leader | ShownRole::Elected | ShownRole::Peer => "leading",
        ShownRole::Follower | ShownRole::Observer | ShownRole::Joining if server.is_observer => {
            "observing"
        }
        ShownRole::Follower | ShownRole::Observer | ShownRole::Joining => "following",
        ShownRole::Looking => "looking",
        ShownRole::Starting => "starting",
        ShownRole::NoPower | ShownRole::Stopped | ShownRole::Refuses => "down",
    }
}

impl MarkCollector<'_> {
    pub(super) fn server(&mut self, column: &ServerColumn, server: &Server, activity: &Activity) {
        let (plan, state) = (self.plan, &self.scene.state);
        let owner = Some(End::Server(server.id));
        let class = match server.role {
            role if role.is_down() => "memory-off",
            _ if server.is_frozen => "memory-frozen",
            ShownRole::Leader => "memory-leads",
            _ => "",
        };
        let memory = area(
            column.x,
            plan.memory_top,
            column.width,
            plan.disk_top - plan.memory_top,
        );
        let disk = area(
            column.x,
            plan.disk_top,
            column.width,
            plan.disk_bottom - plan.disk_top,
        );
        self.add(
            owner,
            "memory",
            (Layer::Machine, memory),
            Shape::Memory(class),
        );
        self.add(owner, "disk", (Layer::Machine, disk), Shape::Disk);
        self.add(owner, "walls", (Layer::Outline, disk), Shape::Walls);

        let waits = server.ballot.as_ref().is_some_and(|it| it.waits);
        let around = Area::around(
            point(column.middle(), plan.memory_top),
            column.token,
            column.token,
        );
        let has_ring = column.width >= column.token * 1.5;
        if (activity.times_out || waits) && has_ring {
            let hue = if waits { "hue-lead" } else { "hue-loss" };
            let ring = self.add(
                owner,
                "timeout",
                (Layer::Token, around),
                Shape::Timeout(hue),
            );
            (ring.entrance, ring.level) = (Entrance::RunsDown, if waits { 0.3 } else { 0.06 });
        }
        let token = ServerToken {
            has_ring: has_ring && server.role == ShownRole::Looking && !waits,
            ..server_token(state, server)
        };
        self.add(owner, "token", (Layer::Token, around), Shape::Token(token))
            .data = Some(("server", server.id.to_string(), server_state(server)));
        self.role(column, server, activity);

        let is_calm = self.outline.story.is_bare && self.scene.is_first;
        let Some(leader) = server.follows.filter(|it| *it != server.id && !is_calm) else {
            return;
        };
        let ends = (End::Server(server.id), End::Server(leader));
        if let Some(route) = self.columns.route(plan, ends) {
            let is_broken = state.is_down(ends.1) || state.is_cut(ends.0, ends.1);
            self.link(owner, &format!("link/{leader}"), (route, ends), is_broken);
        }
    }

    /// The y of the role label below a server's name square, or `None` if the label would leave too little room for the content
    /// of the memory box.
    pub(super) fn role_y(
        &self,
        column: &ServerColumn,
        server: &Server,
        activity: &Activity,
    ) -> Option<f32> {
        let (plan, m) = (self.plan, &self.plan.metrics);
        if plan.znode_rows.is_some() {
            return Some(plan.memory_top + ROLE - m.font * 0.7);
        }
        let has_ring = (server.role == ShownRole::Looking || activity.times_out)
            && column.width >= column.token * 1.5;
        let y = plan.memory_top
            + column.token * if has_ring { 0.8 } else { 0.5 }
            + m.font * m.either(0.95, 0.8);
        let floats = server
            .records
            .iter()
            .chain(&activity.gone)
            .any(|it| !it.is_durable);
        let tray = if floats { plan.tray().1 + 2.0 } else { 0.0 };
        let has_line = plan.is_compact
            && plan.shows_memory()
            && !self.outline.story.is_bare
            && !(activity.counts.is_empty() && activity.znodes.is_empty());
        let card = match () {
            () if !plan.shows_memory() => 0.0,
            // The label carries the round, which matters more than the details of a vote.
            () if self.outline.story.shows_rounds => 0.0,
            // During a reconfiguration, reserve room for the quorum counts of both member lists. They matter more than the role
            // label, since the name square shows the role too.
            () if activity.comparison.is_none() && activity.counts.iter().any(Count::is_joint) => {
                2.0 * m.small + m.either(34.0, 13.0)
            }
            () if server.ballot.is_none() || server.is_read_only => {
                if has_line && !activity.times_out {
                    24.0
                } else {
                    0.0
                }
            }
            () if self.shows_ballots(column) => m.either(112.0, 74.0),
            () if self.outline.story.is_bare => m.either(40.0, 30.0),
            () => m.either(72.0, 48.0),
        };
        (y + m.font / 2.0 + card + tray <= plan.disk_top - m.rim).then_some(y)
    }

    /// Whether the server is isolated but no partition gap is drawn to show it.
    fn is_cut_off(&self, server: &Server) -> bool {
        let sides = &self.scene.state.sides;
        self.columns.gaps.is_empty()
            && sides.len() > 1
            && sides.iter().any(|it| it[..] == [server.id])
    }

    fn role(&mut self, column: &ServerColumn, server: &Server, activity: &Activity) {
        let Some(y) = self.role_y(column, server, activity) else {
            return;
        };
        let (lang, m) = (self.plan.lang, &self.plan.metrics);
        let mut texts = role_words(&self.scene.state, server, lang).map(str::to_owned);
        let class = match server.role {
            role if role.is_down() => "text-on-off",
            _ if server.is_frozen => "",
            // This timeout only drops silent servers, so the role must not read as if the leader were about to step down.
            _ if activity.times_out && !activity.drops.is_empty() => {
                if let [silent] = activity.drops[..] {
                    texts[0] = say!(lang, "waits for {silent}", "等待 {silent}"; silent);
                }
                ""
            }
            _ if activity.times_out => {
                let time = self.outline.label(&exactly(self.outline.patience), lang);
                let silence = if server.role == ShownRole::Leader {
                    lang.pick("hears too few", "回应不足")
                } else {
                    lang.pick("silence", "无消息")
                };
                texts = [
                    if server.role == ShownRole::Follower {
                        format!("{silence} {time}")
                    } else {
                        String::new()
                    },
                    silence.to_owned(),
                ];
                "hue-loss text-hue"
            }
            _ if server.is_read_only => "hue-volatile text-hue",
            _ if self.is_cut_off(server) => {
                let word = lang.pick("cut off", "被隔离");
                texts = [
                    say!(lang, "{role}, {word}", "{role}，{word}"; role = texts[1], word),
                    word.to_owned(),
                ];
                "hue-loss text-hue"
            }
            _ if self.scene.state.is_overtaken(server) => "hue-loss text-hue",
            _ if server.clock_offset_ms != 0 => {
                let offset = format!("{:+} ms", server.clock_offset_ms);
                let clock = say!(lang, "clock {offset}", "时钟 {offset}"; offset);
                texts[0] = say!(lang, "{role}, {clock}", "{role}，{clock}"; role = texts[1], clock);
                if server.role == ShownRole::Peer {
                    texts[1] = clock;
                }
                ""
            }
            ShownRole::Leader | ShownRole::Elected | ShownRole::Looking => "hue-lead text-hue",
            ShownRole::Follower if self.scene.state.is_outsider(server) => "",
            ShownRole::Follower | ShownRole::Observer | ShownRole::Peer => "text-quiet",
            _ => "",
        };
        if let Some(round) = server.round.filter(|_| self.outline.story.shows_rounds) {
            let round = words::round(round, lang);
            texts = [
                say!(lang, "{role}, {round}", "{role}，{round}"; role = texts[1], round),
                round,
            ];
        }
        let font = if class == "text-quiet" { regular } else { bold };
        let room = column.width - 4.0;
        let fits = font(m.font).width(&texts[1]) <= room;
        let words = fitting(
            font(if fits { m.font } else { m.font.min(13.0) }),
            room,
            &texts,
            class,
        );
        self.label(
            (Some(End::Server(server.id)), "role"),
            point(column.middle(), y),
            words,
        );
    }
}

pub(crate) fn server_token(state: &State, server: &Server) -> ServerToken {
    ServerToken {
        id: server.id,
        role: server.role,
        is_observer: server.is_observer,
        is_outsider: state.is_outsider(server),
        is_read_only: server.is_read_only,
        is_frozen: server.is_frozen,
        is_overtaken: state.is_overtaken(server),
        has_ring: false,
    }
}

//! Draws what stands still in the client's view: the znodes, the clients, the ensemble and the external store.

use super::content::{Content, Status, Znode, ZnodeLook};
use super::regions::{Regions, STRIP_END, Seat};
use super::tree::{COUNTER, PlacedTree};
use crate::stage::draw::{Shape, Trail, Words};
use crate::stage::facts::people::StatusTone;
use crate::stage::layout::geometry::{Area, Point, area, point};
use crate::stage::layout::plan::StagePlan;
use crate::stage::layout::width::{Font, bold, regular};
use crate::stage::marks::{
    Layer, Mark, fitting, server_state, server_token, store_names, store_state, store_words,
};
use crate::stage::svg::TextAnchor;
use zablab_sim::world::End;

/// Collects the marks of one scene.
pub(super) struct Sheet<'a> {
    pub(super) content: &'a Content<'a>,
    pub(super) plan: &'a StagePlan,
    pub(super) regions: &'a Regions<'a>,
    pub(super) znodes: &'a [Znode<'a>],
    pub(super) tree: &'a PlacedTree,
    pub(super) marks: Vec<Mark>,
}

fn words(status: &Status, font: Font, room: f32) -> Words {
    let class = match status.tone {
        StatusTone::Good => "hue-committed text-hue",
        StatusTone::Bad | StatusTone::Stale => "hue-loss text-hue",
        StatusTone::Neutral if font.is_bold => "",
        StatusTone::Neutral => "text-quiet",
    };
    fitting(font, room, &status.texts, class)
}

impl Sheet<'_> {
    pub(super) fn add(&mut self, key: &str, place: (Layer, Area), shape: Shape) -> &mut Mark {
        self.marks.push_mut(Mark::new(key, place, shape))
    }

    fn label(&mut self, key: &str, (at, anchor): (Point, TextAnchor), words: Words) -> &mut Mark {
        self.add(
            key,
            (Layer::Words, Area::around(at, 0.0, 0.0)),
            Shape::Words(Words { anchor, ..words }),
        )
    }

    /// Highlights a client or a server at the chapter that names it.
    fn point_at(&mut self, name: &str, place: Area) {
        let (scene, story) = (self.content.scene, &self.content.shot.outline.story);
        if story.chapters_at(scene.steps).next().is_some() && story.points_at(scene.steps, name) {
            let mark = self.add(
                &format!("pointed/{name}"),
                (Layer::Highlight, place.inset(-4.0, -4.0)),
                Shape::Highlight,
            );
            mark.data = Some(("pointed", name.to_owned(), ""));
        }
    }

    pub(super) fn znodes(&mut self) {
        let (
            Content {
                scene, side, lang, ..
            },
            tree,
            znodes,
        ) = (*self.content, self.tree, self.znodes);
        for row in &tree.rows {
            let Znode { path, look, .. } = znodes[row.index];
            if !row.twig.is_empty() {
                self.add(
                    &format!("twig{path}"),
                    (Layer::Ground, Area::default()),
                    Shape::Trail(Trail::line(row.twig.clone(), "twig")),
                );
            }
            // A znode's menu acts through a server, which must have the version that is drawn.
            let version = side.committed.tree.node(path).map(|it| it.stat.mzxid);
            let mut servers = side.serving.iter().filter_map(|it| scene.state.server(*it));
            let server = servers.find(|it| {
                it.tree
                    .as_ref()
                    .and_then(|it| it.node(path))
                    .map(|it| it.stat.mzxid)
                    == version
            });
            let mark = self.add(
                &format!("znode{}{path}", row.part),
                (Layer::Record, row.area),
                Shape::ZnodeCard(row.card.clone()),
            );
            mark.owner = server
                .filter(|_| look != ZnodeLook::Absent && path != "/")
                .map(|it| End::Server(it.id));
            mark.data = Some(("znode", path.to_owned(), look.names().0));
        }
        if let (Some(_), Some(first), Some(last)) =
            (tree.scroll, tree.rows.first(), tree.rows.last())
        {
            let (list, all) = (self.regions.list, znodes.len() - 1);
            let parent = znodes[first.index]
                .parent
                .filter(|it| *it > 0 && !self.regions.is_wide);
            let (first, last) = (first.index.max(1), last.index.max(1));
            let count = say!(lang, "↕ {first}–{last} of {all}", "↕ {first}–{last}，共 {all} 个"; first, last, all);
            let long = match parent {
                Some(it) => {
                    say!(lang, "{count}, from {it}", "{count}，接 {it}"; count, it = znodes[it].path)
                }
                None => say!(lang, "{count}: scroll for more", "{count}，可滚动"; count),
            };
            let words = fitting(regular(12.0), list.width, &[long, count], "text-quiet");
            self.label(
                "counter",
                (
                    point(list.x, list.bottom() - COUNTER / 2.0),
                    TextAnchor::Start,
                ),
                words,
            );
        }
    }

    pub(super) fn other_clients(&mut self, place: Area) {
        let count = self.content.side.clients.len() - self.regions.seats.len();
        let texts = [
            say!(self.content.lang, "{count} more clients", "另有 {count} 个客户端"; count),
            format!("+{count}"),
        ];
        let words = fitting(regular(12.0), place.width, &texts, "text-quiet");
        self.label("others", (place.center(), TextAnchor::Middle), words);
    }

    /// Draws the strip of servers.
    pub(super) fn ensemble(&mut self) {
        let (&Regions { strip, pitch, .. }, Content { shot, scene, .. }) =
            (self.regions, *self.content);
        let (status, mut x) = (self.content.ensemble(), strip.x + 5.0);
        let class = if status.tone == StatusTone::Bad {
            "ensemble card-bad"
        } else {
            "ensemble"
        };
        self.add("ensemble", (Layer::Machine, strip), Shape::Frame(class))
            .data = Some(("ensemble", "ensemble".to_owned(), status.state));
        for server in shot
            .outline
            .drawn_in(scene)
            .iter()
            .filter_map(|it| scene.state.server(*it))
        {
            let (name, place) = (
                server.id.to_string(),
                area(x + 2.0, strip.y + 9.0, pitch - 7.0, pitch - 7.0),
            );
            self.point_at(&name, place);
            let mark = self.add(
                &format!("{name}/token"),
                (Layer::Token, place),
                Shape::Token(server_token(&scene.state, server)),
            );
            (mark.owner, mark.data) = (
                Some(End::Server(server.id)),
                Some(("server", name, server_state(server))),
            );
            x += pitch;
        }
        let words = words(
            &status,
            regular(self.plan.metrics.small),
            strip.right() - x - STRIP_END,
        );
        self.label(
            "ensemble/status",
            (point(x + 5.0, strip.center().y + 1.0), TextAnchor::Start),
            words,
        );
    }

    pub(super) fn store(&mut self, place: Area) {
        let (
            Content {
                shot, scene, lang, ..
            },
            line,
            size,
        ) = (*self.content, self.regions.line, self.plan.metrics.small);
        let store = scene.state.store.clone().unwrap_or_default();
        self.add(
            "store",
            (Layer::Machine, place),
            Shape::Frame("cabinet hue-slate"),
        )
        .data = Some(("store", "store".to_owned(), store_state(&store)));
        let (at, room) = (
            |nth: usize| {
                (
                    point(place.x + 8.0, place.y + 4.0 + line * (nth as f32 + 0.5)),
                    TextAnchor::Start,
                )
            },
            place.width - 12.0,
        );
        let [name, short, _] = store_names(&store, lang);
        let long = say!(lang, "external {name}", "{name}（外部）"; name);
        self.label(
            "store/name",
            at(0),
            fitting(bold(size), room, &[&*long, name, short], ""),
        );
        let writes = store_words(&store, scene, shot.outline.zxids(), lang);
        if writes.is_empty() {
            self.label(
                "store/empty",
                at(1),
                fitting(
                    regular(size),
                    room,
                    &[lang.pick("nothing written yet", "还没有写入")],
                    "text-quiet",
                ),
            );
        }
        let first = writes
            .len()
            .saturating_sub((place.height / line) as usize - 1);
        for (nth, it) in writes.iter().enumerate().skip(first) {
            let forms = [(0, 0), (0, 1), (1, 1)]
                .into_iter()
                .filter(|(_, result)| !it.result[*result].is_empty());
            let texts: Vec<String> = forms
                .map(|(who, result)| format!("{}  {}", it.who[who], it.result[result]))
                .chain([it.result[1].clone()])
                .collect();
            let class = if it.is_stale { "hue-loss text-hue" } else { "" };
            self.label(
                &format!("store/{nth}"),
                at(nth - first + 1),
                fitting(regular(size), room, &texts, class),
            );
        }
    }

    pub(super) fn client(&mut self, seat: &Seat) {
        let (
            Seat {
                client,
                card,
                bubble,
                lines,
            },
            content,
            m,
        ) = (*seat, self.content, self.plan.metrics);
        let (
            &Regions {
                is_wide,
                joins_consoles,
                line,
                ..
            },
            id,
        ) = (self.regions, &client.view.name);
        let (key, session) = (
            format!("client{}", client.view.id.0),
            content.session(client),
        );
        if is_wide {
            // The lower edge of a console's head lies outside the picture.
            let frame = Area {
                height: card.height + if joins_consoles { 12.0 } else { 0.0 },
                ..card
            };
            self.add(
                &format!("{key}/card"),
                (Layer::Machine, frame),
                Shape::Frame("client-card"),
            );
        }
        self.point_at(id, bubble);
        let (class, state) = match session.state {
            _ if client.view.paused => ("bubble-frozen", "paused"),
            "closed" | "expired" => ("bubble-ended", "closed"),
            "connected" | "lagging" => ("", "connected"),
            _ => ("", "connecting"),
        };
        let name = bold(m.font + 1.0).shortened(bubble.width - 4.0, &content.name(client));
        let mark = self.add(
            &format!("{key}/bubble"),
            (Layer::Token, bubble),
            Shape::Bubble(name, class),
        );
        (mark.owner, mark.data) = (
            Some(End::Client(client.view.id)),
            Some(("client", id.clone(), state)),
        );

        let (pad, top) = (
            bubble.x - card.x,
            card.center().y - line * lines as f32 / 2.0,
        );
        let mut right = card.right() - pad * 0.6;
        let mut write = |nth: usize,
                         (kind, status): (&'static str, &Status),
                         font: Font,
                         anchor: TextAnchor| {
            let left = if nth == 0 || !is_wide {
                bubble.right() + pad.max(6.0) * 0.5 + 4.0
            } else {
                bubble.x
            };
            let is_at_end = anchor == TextAnchor::End;
            let words = words(
                status,
                font,
                (right - left) * if is_at_end { 0.5 } else { 1.0 },
            );
            let at = point(
                if is_at_end { right } else { left },
                top + line * (nth as f32 + 0.5),
            );
            right -= if is_at_end {
                font.width(&words.text) + 8.0
            } else {
                0.0
            };
            let mark = self.label(&format!("{key}/{kind}"), (at, anchor), words);
            (mark.owner, mark.data) = (
                Some(End::Client(client.view.id)),
                Some((kind, id.clone(), status.state)),
            );
        };
        write(
            lines - 1,
            ("session", &session),
            regular(m.small),
            if lines == 1 {
                TextAnchor::End
            } else {
                TextAnchor::Start
            },
        );
        let others = [
            ("standing", content.standing(client)),
            ("outcome", content.request(client)),
        ];
        let others = others
            .iter()
            .filter_map(|(kind, it)| Some((*kind, it.as_ref()?)));
        for (nth, it) in others.take(lines.max(2) - 1).enumerate() {
            write(
                nth,
                it,
                if nth == 0 {
                    bold(m.font)
                } else {
                    regular(m.small)
                },
                TextAnchor::Start,
            );
        }
    }
}

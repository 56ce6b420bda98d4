//! What memory shows: one card, the first that applies of ballots, a leader's count and the tree.

use super::super::columns::Column;
use super::super::draw::{Ballot, Icon, Node, Shape};
use super::super::geometry::{Area, area, point, within};
use super::super::scene::{Activity, Comparison, Count, Counted, Znode};
use super::super::state::{Role, Server};
use super::super::timing::FIELD;
use super::super::width::{bold, regular};
use super::super::words;
use super::{Layer, Sheet, fitting};
use zablab_sim::protocol::zab::election::{Criterion, Vote};
use zablab_sim::world::End;
use zablab_store::base::{Order, ServerId};

impl Sheet<'_> {
    pub(super) fn memory(&mut self, column: &Column, server: &Server, activity: &Activity) {
        let (plan, m) = (self.plan, self.plan.metrics);
        let top = match self.role_y(column, server, activity) {
            Some(y) => y + m.font / 2.0 + m.either(8.0, 3.0),
            None => plan.memory_top + column.token * 0.8 + 3.0,
        };
        let floats = server
            .records
            .iter()
            .chain(&activity.gone)
            .any(|it| !it.is_durable);
        let (above_tray, above_disk) = (
            plan.tray().0 - m.either(6.0, 2.0),
            plan.disk_top - m.rim - m.either(6.0, 2.0),
        );
        // A card keeps its place when records come and go below it, unless it needs their room.
        let is_low = above_tray - top < m.either(60.0, 36.0);
        let bottom = if !floats && (server.ballot.is_some() || is_low) {
            above_disk
        } else {
            above_tray
        };
        let card = area(
            column.x + m.pad,
            top,
            column.width - 2.0 * m.pad,
            bottom - top,
        );
        let owner = Some(End::Server(server.id));
        let is_bare = self.outline.story.is_bare;
        match (&server.ballot, &activity.counts[..]) {
            _ if card.height < m.small => {}
            (Some(ballot), [count]) => self.votes(
                (server.id, column),
                card,
                (ballot.vote, count),
                activity.comparison,
            ),
            _ if is_bare => {}
            _ if server.role == Role::NoPower => {
                let texts = [plan.lang.pick("memory is gone", "内存已清空")];
                self.label(
                    (owner, "gone"),
                    card.center(),
                    fitting(
                        regular(m.small),
                        card.width,
                        &texts,
                        "text-quiet text-on-off",
                    ),
                );
            }
            (_, []) if self.overlay.is_quiet => {}
            (_, []) => self.tree(server.id, card, &activity.znodes),
            (_, [count]) => self.count(server.id, card, count),
            (_, counts) => self.counts(server.id, card, counts),
        }
    }

    /// Is there room for the three fields of a ballot?
    pub(super) fn shows_ballots(&self, column: &Column) -> bool {
        !self.outline.story.is_bare
            && column.width - 2.0 * self.plan.metrics.pad >= self.plan.metrics.either(130.0, 100.0)
    }

    fn tree(&mut self, server: ServerId, card: Area, znodes: &[Znode]) {
        let (m, owner) = (self.plan.metrics, Some(End::Server(server)));
        let (height, font) = (m.either(32.0, 19.0), regular(m.small));
        if card.width < m.either(64.0, 44.0) || card.height < height {
            let size = card.width.min(card.height).min(26.0);
            if !znodes.is_empty() {
                self.add(
                    owner,
                    "tree",
                    (Layer::Card, Area::around(card.center(), size, size)),
                    Shape::Icon(Icon::Tree, "hue-slate"),
                );
            }
            return;
        }
        // Every server shows the same znodes, so that a difference between two trees is a difference in the picture.
        let wanted = |path: &str| {
            let all = self.scene.activities.iter().flat_map(|it| &it.znodes);
            let widths = all
                .filter(|it| &*it.path == path)
                .map(|it| bold(m.small).width(&self.znode_texts(it)[1]));
            widths.fold(0.0, f32::max).min(m.either(170.0, 120.0))
        };
        // Where a parent has more children than are shown, their number stands at the end.
        let all = self.scene.activities.iter().flat_map(|it| &it.znodes);
        let is_crowded = all.map(|it| it.siblings).max() > Some(2);
        let more = if is_crowded && card.width > 120.0 {
            font.width("+99")
        } else {
            0.0
        };
        let card = Area {
            width: card.width - more,
            ..card
        };
        let (mut paths, mut pitch) = (Vec::new(), m.either(56.0, 36.0));
        for path in &self.scene.paths {
            let width = wanted(path);
            let next = pitch.max(width + m.either(32.0, 18.0));
            if width > 0.0 && (paths.is_empty() || next * (paths.len() + 1) as f32 <= card.width) {
                paths.push(path);
                pitch = next.min(card.width);
            }
        }
        let mut shown: Vec<&Znode> = znodes
            .iter()
            .filter(|it| paths.contains(&&it.path))
            .collect();
        if shown.is_empty() {
            // An empty memory would be taken for a loss.
            shown.extend(znodes.first());
            pitch = shown
                .first()
                .map_or(0.0, |it| wanted(&it.path) + m.either(32.0, 18.0))
                .min(card.width);
        }
        shown.order_by_key(|it| split(&it.path));
        let tall = card.height.min(height + m.small + m.either(30.0, 16.0));
        let has_parents = card.height >= height + m.small + 16.0
            && shown.iter().any(|it| split(&it.path).0 != "/");
        let top = card.y + (card.height - if has_parents { tall } else { height }) / 2.0;
        let y = if has_parents {
            top + tall - height
        } else {
            top
        };
        let mut x = card.center().x - pitch * shown.len() as f32 / 2.0;
        let mut hidden = 0;
        for siblings in shown.chunk_by(|a, b| split(&a.path).0 == split(&b.path).0) {
            let (parent, width) = (split(&siblings[0].path).0, pitch * siblings.len() as f32);
            let root = point(
                x + width / 2.0,
                if has_parents { top + m.small + 3.0 } else { y },
            );
            if has_parents {
                let room = if siblings.len() == shown.len() {
                    card.width
                } else {
                    width - 4.0
                };
                let texts = [parent, split(parent).1, "…"];
                let at = point(root.x, top + m.small / 2.0);
                self.label(
                    (owner, &format!("parent{parent}")),
                    at,
                    fitting(font, room, &texts, "text-quiet"),
                );
            }
            for znode in siblings {
                let place = area(x, y, pitch, height).inset(m.either(3.0, 1.5), 0.0);
                let (texts, room) = (self.znode_texts(znode), place.width - m.either(12.0, 7.0));
                // A znode that stands alone needs no name to be told from others, and its value is what changes.
                let value = texts[1]
                    .strip_prefix(&texts[2])
                    .and_then(|it| it.strip_prefix(": "));
                let choices = [
                    &*texts[0],
                    &texts[1],
                    value.filter(|_| paths.len() == 1).unwrap_or_default(),
                    &texts[2],
                ];
                let text = bold(m.small).fitting(room, &choices[usize::from(has_parents)..]);
                let node = Node {
                    text: if text.is_empty() {
                        bold(m.small).shortened(room, &texts[2])
                    } else {
                        text
                    },
                    root: point(root.x - place.center().x, root.y - y),
                    is_ephemeral: znode.is_ephemeral,
                    is_undecided: znode.is_undecided,
                    is_fresh: znode.is_fresh,
                    is_gone: znode.is_gone,
                };
                let state = if znode.is_gone { "deleted" } else { "present" };
                self.add(
                    owner,
                    &format!("znode{}", znode.path),
                    (Layer::Card, place),
                    Shape::Node(node),
                )
                .data = Some(("znode", format!("{server}{}", znode.path), state));
                x += pitch;
            }
            hidden += siblings[0]
                .siblings
                .saturating_sub(siblings.iter().filter(|it| !it.is_gone).count());
        }
        if hidden > 0 {
            let room = card.right() + more - x;
            let words = fitting(
                font,
                room,
                &[
                    say!(self.plan.lang, "{hidden} more", "另 {hidden} 个"; hidden),
                    format!("+{hidden}"),
                ],
                "text-quiet",
            );
            let at = point(x + 2.0 + font.width(&words.text) / 2.0, y + height / 2.0);
            self.label((owner, "more"), at, words);
        }
    }

    /// With its whole path, with its name, and without its value.
    fn znode_texts(&self, znode: &Znode) -> [String; 3] {
        let (name, is_sequential) = words::znode_name(&znode.path);
        let named = self
            .outline
            .story
            .values
            .iter()
            .find(|(data, _)| *data == znode.value);
        let value = named.map_or(&*znode.value, |(_, name)| name.get(self.plan.lang));
        let value = if znode.is_undecided && !value.is_empty() {
            format!("{value}?")
        } else {
            value.to_owned()
        };
        match value.is_empty() || is_sequential {
            true if is_sequential => [name.clone(), name.clone(), name],
            true => [znode.path.to_string(), name.clone(), name],
            false => [
                format!("{}: {value}", znode.path),
                format!("{name}: {value}"),
                name,
            ],
        }
    }

    const fn need(&self, count: &Count) -> usize {
        match count.of {
            Counted::Acks(_) => self.outline.needed.1,
            _ => self.outline.needed.0,
        }
    }

    /// One slot for each voter, filled in the order of arrival. The post stands where it is enough.
    fn slots(&mut self, server: ServerId, line: Area, count: &Count) {
        let (m, voters, owner) = (
            self.plan.metrics,
            self.outline.voters,
            Some(End::Server(server)),
        );
        let gap = within(line.width / voters as f32 / 4.0, 1.5, 9.0);
        let pitch = ((line.width + gap) / voters as f32).min(m.either(66.0, 38.0));
        let left = line.x + (line.width + gap - pitch * voters as f32) / 2.0;
        let (name, hue) = match count.of {
            Counted::Acks(zxid) => (format!("acks{zxid}"), "hue-durable"),
            Counted::Votes(vote) => (format!("votes{}", vote.leader), "hue-lead"),
            Counted::Reports => ("reports".to_owned(), "hue-lead"),
            Counted::Promises(_) => ("promises".to_owned(), "hue-lead"),
            Counted::Logs => ("logs".to_owned(), "hue-lead"),
        };
        for at in 0..voters {
            let place = area(left + pitch * at as f32, line.y, pitch - gap, line.height);
            let voter = count.have.get(at).copied();
            let texts = voter.map(|it| [it.to_string(), it.0.to_string()]);
            let room = if line.height >= m.small + 2.0 {
                place.width - 2.0
            } else {
                0.0
            };
            let shape = Shape::Slot(texts.map(|it| (bold(m.small).fitting(room, &it), hue)));
            self.add(owner, &format!("{name}/{at}"), (Layer::Card, place), shape)
                .sender = voter;
        }
        let post = area(
            left + pitch * self.need(count) as f32 - gap / 2.0,
            line.y,
            0.0,
            line.height,
        );
        self.add(
            owner,
            &format!("{name}/post"),
            (Layer::Record, post),
            Shape::Post,
        );
    }

    fn verdict(&mut self, server: ServerId, line: Area, count: &Count) {
        let (have, need, size) = (count.have.len(), self.need(count), self.plan.metrics.small);
        let texts = words::verdict(have, self.outline.voters, need, self.plan.lang);
        let words = match have >= need {
            true => fitting(bold(size), line.width + 4.0, &texts, ""),
            false => fitting(regular(size), line.width + 4.0, &texts, "text-quiet"),
        };
        self.label((Some(End::Server(server)), "verdict"), line.center(), words);
    }

    fn count(&mut self, server: ServerId, card: Area, count: &Count) {
        let m = self.plan.metrics;
        let (height, line) = (
            m.either(32.0, 18.0).min(card.height),
            m.small + m.either(9.0, 4.0),
        );
        let lines = ((card.height - height) / line).min(2.0) as u32;
        let y = card.y
            + (card.height - height - line * lines as f32) / 2.0
            + if lines > 0 { line } else { 0.0 };
        if lines > 0 {
            let texts =
                words::counted(count.of, self.plan.lang).map(|it| self.outline.numbered(&it));
            let at = point(card.center().x, y - line + m.small / 2.0);
            self.label(
                (Some(End::Server(server)), "counted"),
                at,
                fitting(regular(m.small), card.width + 4.0, &texts, "text-quiet"),
            );
        }
        self.slots(server, area(card.x, y, card.width, height), count);
        if lines > 1 {
            self.verdict(
                server,
                area(card.x, y + height + line - m.small, card.width, m.small),
                count,
            );
        }
    }

    /// Several proposals at once, each with its zxid in front.
    fn counts(&mut self, server: ServerId, card: Area, counts: &[Count]) {
        let m = self.plan.metrics;
        let name = |count: &Count| match count.of {
            Counted::Acks(zxid) => self.outline.numbered(&zxid.on_page().to_string()),
            _ => String::new(),
        };
        let counts = &counts[..counts
            .len()
            .min((card.height / (m.small + 6.0)) as usize)
            .max(1)];
        let names: Vec<String> = counts.iter().map(name).collect();
        let indent = names
            .iter()
            .map(|it| bold(m.small).width(it))
            .fold(0.0, f32::max)
            + 8.0;
        if counts.len() == 1 || card.width - indent < self.outline.voters as f32 * 8.0 {
            return self.count(server, card, &counts[0]);
        }
        let pitch = (card.height / counts.len() as f32).min(m.either(34.0, 22.0));
        let width = (card.width - indent).min(self.outline.voters as f32 * m.either(56.0, 36.0));
        let (x, top) = (
            card.center().x - (width + indent) / 2.0,
            card.center().y - pitch * counts.len() as f32 / 2.0,
        );
        for (at, (count, name)) in counts.iter().zip(&names).enumerate() {
            let y = top + pitch * at as f32;
            let words = fitting(bold(m.small), indent, &[name], "");
            self.label(
                (Some(End::Server(server)), &format!("count{name}")),
                point(x + indent / 2.0 - 3.0, y + pitch / 2.0),
                words,
            );
            self.slots(server, area(x + indent, y + 2.0, width, pitch - 4.0), count);
        }
    }

    /// The server's own ballot, and below it either the one that it has received or the voters that agree.
    fn votes(
        &mut self,
        (server, column): (ServerId, &Column),
        card: Area,
        (vote, count): (Vote, &Count),
        comparison: Option<Comparison>,
    ) {
        let (m, lang, owner) = (self.plan.metrics, self.plan.lang, Some(End::Server(server)));
        let least = m.small + 5.0;
        if !self.shows_ballots(column) || card.height < least {
            return self.candidate(server, card, vote, count);
        }
        let card = card.inset((card.width - 230.0).max(0.0) / 2.0, 0.0);
        let has_heads = card.height >= 2.0 * least + m.small + 12.0;
        let heads = if has_heads { m.small + 3.0 } else { 0.0 };
        let height = within((card.height - heads) * 0.3, least, 32.0);
        let between = within(
            card.height - heads - 2.0 * height - m.small - 8.0,
            9.0,
            20.0,
        );
        let upper = area(card.x, card.y + heads, card.width, height);
        let lower = Area {
            y: upper.bottom() + between,
            ..upper
        };
        let note = Area {
            y: lower.bottom() + m.either(6.0, 3.0),
            height: m.small,
            ..upper
        };
        let has_lower = lower.bottom() <= card.bottom() + 1.0;
        let comparison = comparison.filter(|_| has_lower);
        let field = |at: usize| card.x + card.width * (at as f32 + 0.5) / 3.0;
        let criteria = self.outline.criteria;
        let deciding =
            comparison.and_then(|it| criteria.iter().position(|criterion| *criterion == it.by));
        for (at, criterion) in criteria.into_iter().enumerate().filter(|_| has_heads) {
            let (font, class) = if deciding == Some(at) {
                (bold as fn(_) -> _, "")
            } else {
                (regular as fn(_) -> _, "text-quiet")
            };
            let words = fitting(
                font(m.either(14.0, 12.0)),
                card.width / 3.0 + 6.0,
                &[words::criterion(criterion, lang)],
                class,
            );
            self.label(
                (owner, &format!("field{at}")),
                point(field(at), card.y + m.small / 2.0),
                words,
            );
        }
        let (Some(it), Some(deciding)) = (comparison, deciding) else {
            self.ballot(server, upper, vote, false);
            if has_lower {
                self.slots(
                    server,
                    Area {
                        height: height.min(24.0),
                        ..lower
                    },
                    count,
                );
            }
            if note.bottom() <= card.bottom() {
                self.verdict(server, note, count);
            }
            return;
        };
        self.ballot(server, upper, it.own, it.is_adopted);
        self.ballot(server, lower, it.received, !it.is_adopted);
        let stripe = area(
            field(deciding) - card.width / 6.0 - 2.0,
            card.y - 2.0,
            card.width / 3.0 + 4.0,
            lower.bottom() - card.y + 5.0,
        );
        self.add(
            owner,
            "deciding",
            (Layer::Highlight, stripe),
            Shape::Highlight,
        )
        .delay = FIELD * (deciding + 1) as f32;
        for at in 0..=deciding {
            let place = Area::around(point(field(at), lower.y - between / 2.0), 14.0, 8.0);
            let shape = Shape::Compared((at == deciding).then_some(it.is_adopted));
            self.add(
                owner,
                &format!("compared{at}"),
                (Layer::Record, place),
                shape,
            )
            .delay = FIELD * (at + 1) as f32;
        }
        let result = match it.is_adopted {
            true => {
                say!(lang, "the vote for {it} wins", "投给 {it} 的选票胜出"; it = it.received.leader)
            }
            false => lang.pick("keeps its vote", "保持原票").to_owned(),
        };
        let short = say!(lang, "{it} wins", "{it} 胜出"; it = vote.leader);
        if note.bottom() <= card.bottom()
            && let Some(mark) = self.label(
                (owner, "verdict"),
                note.center(),
                fitting(bold(m.small), card.width + 4.0, &[result, short], ""),
            )
        {
            mark.delay = FIELD * (deciding + 1) as f32;
        }
    }

    fn ballot(&mut self, server: ServerId, place: Area, vote: Vote, is_beaten: bool) {
        let font = regular(self.plan.metrics.font);
        let field = |criterion: Criterion| {
            let text = match criterion {
                Criterion::Epoch => format!("e{}", vote.peer_epoch),
                Criterion::Zxid if vote.zxid.0 <= 0 => "0".to_owned(),
                Criterion::Zxid => self.outline.numbered(&vote.zxid.on_page().to_string()),
                Criterion::Id => vote.leader.to_string(),
            };
            font.fitting(place.width / 3.0 - 2.0, &[&*text, "…"])
        };
        let shape = Shape::Ballot(Ballot {
            fields: self.outline.criteria.map(field),
            is_beaten,
        });
        let name = format!("ballot{}/{}/{}", vote.leader, vote.zxid, vote.peer_epoch);
        self.add(
            Some(End::Server(server)),
            &name,
            (Layer::Card, place),
            shape,
        )
        .data = Some((
            "ballot",
            format!("{server}/{}", vote.leader),
            if is_beaten { "beaten" } else { "own" },
        ));
    }

    /// Where there is no room for a ballot, only its candidate is shown.
    fn candidate(&mut self, server: ServerId, card: Area, vote: Vote, count: &Count) {
        let (m, lang) = (self.plan.metrics, self.plan.lang);
        let height = card.height.min(m.either(34.0, 22.0));
        let slots = m.either(22.0, 14.0);
        let has_slots = !self.outline.story.is_bare
            && card.height >= height + slots + 10.0
            && card.width >= self.outline.voters as f32 * 6.0;
        let y = card.y + (card.height - height - if has_slots { slots + 10.0 } else { 0.0 }) / 2.0;
        let texts = [
            say!(lang, "votes for {it}", "投给 {it}"; it = vote.leader),
            say!(lang, "for {it}", "投 {it}"; it = vote.leader),
            vote.leader.to_string(),
            vote.leader.0.to_string(),
        ];
        let text = bold(m.font).fitting(card.width - 6.0, &texts);
        let width = (bold(m.font).width(&text) + m.either(28.0, 14.0)).min(card.width);
        let place = Area::around(point(card.center().x, y + height / 2.0), width, height);
        self.add(
            Some(End::Server(server)),
            "candidate",
            (Layer::Card, place),
            Shape::Candidate(text),
        )
        .data = Some(("ballot", format!("{server}/{}", vote.leader), "own"));
        if has_slots {
            self.slots(
                server,
                area(card.x, y + height + 9.0, card.width, slots),
                count,
            );
        }
    }
}

/// The parent of a znode and its name.
fn split(path: &str) -> (&str, &str) {
    match path.rsplit_once('/') {
        Some(("", name)) => ("/", name),
        parts => parts.unwrap_or(("/", path)),
    }
}

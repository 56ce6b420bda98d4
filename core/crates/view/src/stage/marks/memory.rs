//! The content of a server's memory box. It shows the first of these that applies: the server's votes, its
//! [sessions](super::sessions), a leader's quorum count, or the [tree](super::tree).

use super::{Layer, Sheet, fitting};
use crate::stage::draw::{Ballot, Shape};
use crate::stage::facts::scene::{Activity, Comparison, Count, Counted, DiskWork};
use crate::stage::facts::state::{Role, Server};
use crate::stage::layout::columns::Column;
use crate::stage::layout::geometry::{Area, area, point, within};
use crate::stage::layout::width::{bold, regular};
use crate::stage::timing::FIELD;
use crate::stage::words;
use zablab_sim::protocol::zab::election::{Criterion, Vote};
use zablab_sim::world::End;
use zablab_store::base::ServerId;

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
        // The card normally leaves space below it for records that are not fsynced, so that it does not move when they come and
        // go. It uses that space only if the space is empty and the card needs it.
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
        // Show the tree instead of the quorum counts if there is only one voter, or if a recovery has just rebuilt the tree.
        let shows_tree =
            self.outline.voters == 1 || activity.disk_work == Some(DiskWork::EndsRecovery);
        let counts = if shows_tree {
            &[]
        } else {
            &activity.counts[..]
        };
        match (&server.ballot, counts) {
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
            _ if let Some(why) = &server.refusal => self.refusal(server, card, why),
            _ if self.shows_sessions(server, activity) => self.sessions(server, activity, card),
            (_, []) if self.overlay.is_quiet => {}
            (_, [])
                if self.outline.story.shows_trees
                    && server.tree.is_some()
                    && activity.znodes.is_empty() =>
            {
                let texts = [
                    plan.lang.pick("the tree is empty", "数据树是空的"),
                    plan.lang.pick("empty tree", "空树"),
                ];
                let words = fitting(regular(m.small), card.width, &texts, "text-quiet");
                self.label((owner, "empty"), card.center(), words);
            }
            (_, []) => self.tree(server, card, &activity.znodes),
            (_, [count]) => self.count(server.id, card, count),
            (_, counts) => self.counts(server.id, card, counts),
        }
    }

    /// Whether there is room for the three fields of a ballot.
    pub(super) fn shows_ballots(&self, column: &Column) -> bool {
        !self.outline.story.is_bare
            && column.width - 2.0 * self.plan.metrics.pad >= self.plan.metrics.either(130.0, 100.0)
    }

    const fn need(&self, count: &Count) -> usize {
        match count.of {
            Counted::Acks(_) => self.outline.needed.1,
            _ => self.outline.needed.0,
        }
    }

    /// Adds one slot per voter, filled in order of arrival, and a line that marks the quorum.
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

    /// Adds the ACK counts of several proposals, each labeled with its zxid.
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

    /// Adds the server's own vote. Below it goes either the received vote that it is compared with, or the voters that agree.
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

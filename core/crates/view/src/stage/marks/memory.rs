//! The content of a server's memory box. It shows the first of these that applies: the server's votes, its
//! [sessions](super::sessions), a leader's [quorum count](super::gauge), or the [tree](super::tree).

use super::{Layer, MarkCollector, fitting};
use crate::stage::draw::{Shape, TextBox, VoteFields};
use crate::stage::facts::scene::{Activity, Count, Counted, DiskActivity, ReceivedVote};
use crate::stage::facts::state::{Server, ShownRole};
use crate::stage::layout::columns::ServerColumn;
use crate::stage::layout::geometry::{Area, area, point, within};
use crate::stage::layout::width::{bold, regular};
use crate::stage::timing::FIELD;
use crate::stage::words;
use zablab_sim::protocol::zab::election::{Criterion, Vote};
use zablab_sim::world::End;
use zablab_store::base::ServerId;

impl MarkCollector<'_> {
    pub(super) fn memory(&mut self, column: &ServerColumn, server: &Server, activity: &Activity) {
        let (plan, m) = (self.plan, self.plan.metrics);
        let is_joint = activity.counts.iter().any(Count::is_joint);
        let top = match self.role_y(column, server, activity) {
            Some(y) => y + m.font / 2.0 + m.either(8.0, 3.0),
            // Two quorum counts or a compact box need extra height, so start closer to the square with the server's name. There is
            // room, because the ring around that square is only drawn while the server is voting or timing out.
            None if (is_joint || plan.is_compact)
                && server.role != ShownRole::Looking
                && !activity.times_out =>
            {
                plan.memory_top + column.token * 0.5 + 4.0
            }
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
        // The card in the memory box normally leaves space below it for records that are not fsynced, so that it does not move
        // when they come and go. It extends into that space only if there are no such records and it needs the room.
        let is_low = above_tray - top < m.either(60.0, 36.0)
            || is_joint && above_tray - top < m.either(90.0, 52.0);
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
        // Do the same for a read-only server: it is still in an election, but the tree from which it serves reads matters
        // more.
        let is_alone =
            |it: &Count| it.of != Counted::Followers && !it.is_joint() && it.gauge().voters == 1;
        let shows_tree = activity.counts.iter().any(is_alone)
            || activity.disk_work == Some(DiskActivity::EndsRecovery)
            || server.is_read_only && activity.comparison.is_none();
        let counts = if shows_tree {
            &[]
        } else {
            &activity.counts[..]
        };
        match (&server.ballot, counts) {
            _ if card.height < m.small || !plan.shows_memory() => {}
            (Some(_), [count]) if count.is_joint() && activity.comparison.is_none() && !is_bare => {
                self.count(server.id, card, count)
            }
            (Some(ballot), [count]) => self.votes(
                (server.id, column),
                card,
                (ballot.vote, count),
                activity.comparison,
            ),
            _ if is_bare => {}
            _ if server.role == ShownRole::NoPower => {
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
            (_, []) if self.overlay.is_quiet && server.tree.is_some() => self.cover(owner, card),
            (_, [])
                if self.outline.story.shows_trees
                    && server.tree.is_some()
                    && activity.znodes.is_empty()
                    && activity.raised_from.is_none() =>
            {
                let texts = [
                    plan.lang.pick("the tree is empty", "数据树是空的"),
                    plan.lang.pick("empty tree", "空树"),
                ];
                let words = fitting(regular(m.small), card.width, &texts, "text-quiet");
                self.label((owner, "empty"), card.center(), words);
            }
            (_, []) => self.tree(server, (card, true), &activity.znodes),
            (_, [count])
                if let Some((tree, rest)) = self.shared_with_tree(card, activity, count) =>
            {
                self.tree(server, (tree, false), &activity.znodes);
                self.count(server.id, rest, count);
            }
            (_, [count]) => self.count(server.id, card, count),
            (_, counts) => self.counts(server.id, card, counts),
        }
    }

    /// The places of one line of znodes and of the count below it, if the chapter names a znode
    /// and the card is high enough for the count to keep its title.
    fn shared_with_tree(
        &self,
        card: Area,
        activity: &Activity,
        count: &Count,
    ) -> Option<(Area, Area)> {
        let (m, scene) = (self.plan.metrics, self.scene);
        let mentioned = self.outline.story.mentioned_at(scene.steps);
        let is_named = activity
            .znodes
            .iter()
            .any(|it| mentioned.contains(&it.path));
        let line = m.either(32.0, 19.0);
        let rest = area(
            card.x,
            card.y + line + 3.0,
            card.width,
            card.height - line - 3.0,
        );
        let fits = rest.height >= m.small + m.either(41.0, 22.0) && !count.is_joint();
        let may_show = (scene.is_stop || scene.is_first) && !self.overlay.is_quiet;
        (may_show && is_named && fits).then_some((
            Area {
                height: line,
                ..card
            },
            rest,
        ))
    }

    /// Covers a tree that would give an answer away. An empty memory would look like a loss.
    fn cover(&mut self, owner: Option<End>, card: Area) {
        let (m, lang) = (self.plan.metrics, self.plan.lang);
        let line =
            |texts: &[&str]| fitting(regular(m.small), card.width - 4.0, texts, "text-quiet");
        let mut lines = vec![
            line(&[
                lang.pick("data hidden", "数据已遮住"),
                words::hidden(lang),
                "?",
            ]),
            line(&[lang.pick("until you answer", "作答后显示")]),
        ];
        if lines[1].text.is_empty() || card.height < TextBox::height(2, &m) {
            lines.pop();
        }
        self.add(
            owner,
            "cover",
            (Layer::Card, card),
            Shape::Card(TextBox {
                class: "card-cover",
                lines,
            }),
        );
    }

    /// Whether a column is wide enough for the three fields of a vote side by side. The picture for beginners omits the fields.
    pub(super) fn shows_ballots(&self, column: &ServerColumn) -> bool {
        if self.plan.znode_rows.is_some() {
            return column.width >= 94.0;
        }
        !self.outline.story.is_bare
            && column.width - 2.0 * self.plan.metrics.pad >= self.plan.metrics.either(130.0, 100.0)
    }

    /// Adds the server's own vote. Below it goes either the received vote that it is compared with, or the voters that agree.
    pub(super) fn votes(
        &mut self,
        (server, column): (ServerId, &ServerColumn),
        card: Area,
        (vote, count): (Vote, &Count),
        comparison: Option<ReceivedVote>,
    ) {
        let (m, lang, owner) = (self.plan.metrics, self.plan.lang, Some(End::Server(server)));
        let least = m.small + 5.0;
        if self.outline.story.is_bare {
            return self.candidate(server, card, vote);
        }
        if !self.shows_ballots(column) || card.height < least {
            return self.small_ballot(server, card, vote, count);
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
        let deciding = comparison.and_then(|it| {
            criteria
                .iter()
                .position(|criterion| *criterion == it.votes.by)
        });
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
        let (own, received) = match it.is_adopted {
            true => (it.votes.worse, it.votes.better),
            false => (it.votes.better, it.votes.worse),
        };
        self.ballot(server, upper, own, it.is_adopted);
        self.ballot(server, lower, received, !it.is_adopted);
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
                say!(lang, "the vote for {it} wins", "投给 {it} 的选票胜出"; it = received.leader)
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

    pub(super) fn fields(&self, vote: Vote) -> [String; 3] {
        self.outline.criteria.map(|criterion| match criterion {
            Criterion::Epoch => format!("e{}", vote.peer_epoch),
            Criterion::Zxid if vote.zxid.0 <= 0 => "0".to_owned(),
            Criterion::Zxid => self.outline.zxids().of(vote.zxid),
            Criterion::Id => vote.leader.to_string(),
        })
    }

    /// Adds a vote in a narrow column, with its fields one below the other, or close together in a line if the box is low.
    fn small_ballot(&mut self, server: ServerId, card: Area, vote: Vote, count: &Count) {
        let (m, room) = (self.plan.metrics, card.inset(-2.0, -2.0));
        let (font, mut fields) = (bold(m.either(15.0, 12.0)), self.fields(vote));
        let widest = |fields: &[String; 3]| {
            fields
                .iter()
                .map(|it| font.width(it) + 2.0)
                .fold(0.0, f32::max)
        };
        let is_stacked = room.height > 3.0 * font.size + 0.5;
        let in_line = font.width(&fields.concat()) + 9.0;
        if room.width < if is_stacked { widest(&fields) } else { in_line } {
            return self.candidate(server, card, vote);
        }
        let named = [0, 1, 2].map(|at| {
            format!(
                "{} {}",
                words::criterion(self.outline.criteria[at], self.plan.lang),
                fields[at]
            )
        });
        if is_stacked && widest(&named) <= room.width {
            fields = named;
        }
        let height = (font.size + 4.0) * if is_stacked { 3.0 } else { 1.0 };
        let place = Area {
            height: height.min(room.height),
            ..room
        }
        .inset(((room.width - 88.0) / 2.0).max(0.0), 0.0);
        let shape = VoteFields {
            fields,
            size: font.size,
            is_stacked,
            is_beaten: false,
        };
        self.add_ballot(server, place, vote, shape);
        let slots = area(
            card.x,
            place.bottom() + 7.0,
            card.width,
            m.either(22.0, 14.0),
        );
        if slots.bottom() <= card.bottom()
            && !count.is_joint()
            && card.width >= count.gauge().voters as f32 * 6.0
        {
            self.slots(server, slots, count);
        }
    }

    fn ballot(&mut self, server: ServerId, place: Area, vote: Vote, is_beaten: bool) {
        let shape = VoteFields {
            fields: self.fields(vote),
            size: self.plan.metrics.font,
            is_stacked: false,
            is_beaten,
        };
        self.add_ballot(server, place, vote, shape);
    }

    pub(super) fn add_ballot(
        &mut self,
        server: ServerId,
        place: Area,
        vote: Vote,
        fields: VoteFields,
    ) {
        let (is_beaten, shape) = (fields.is_beaten, Shape::Ballot(fields));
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

    /// Adds a vote that shows only its candidate, for when the vote's other fields are not drawn.
    pub(super) fn candidate(&mut self, server: ServerId, card: Area, vote: Vote) {
        let (m, lang) = (self.plan.metrics, self.plan.lang);
        let height = card.height.min(m.either(34.0, 22.0));
        let y = card.y + (card.height - height) / 2.0;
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
    }
}

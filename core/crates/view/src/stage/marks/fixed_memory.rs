//! Draws the memory of a sandbox: the tree, and below it one tally or ballot.
//!
//! A lesson arranges a [memory](super::memory) for what each chapter mentions. Here no text says
//! where to look, so the places depend only on the size of the picture.

use zablab_sim::protocol::zab::election::Vote;
use zablab_sim::world::End;
use zablab_store::base::ServerId;
use zablab_store::say;

use super::{MarkCollector, fitting};
use crate::stage::draw::VoteFields;
use crate::stage::facts::scene::{Activity, Count, Counted};
use crate::stage::facts::state::Server;
use crate::stage::facts::znodes::{ZnodeFacts, count_undrawn};
use crate::stage::layout::columns::ServerColumn;
use crate::stage::layout::geometry::{Area, Point, area, point};
use crate::stage::layout::heights::{ROLE, ZNODE};
use crate::stage::layout::width::{bold, regular};
use crate::stage::words;

/// The least width in which a znode has a name, and in which the number of the others fits too.
const NAME_FROM: f32 = 26.0;
const COUNT_FROM: f32 = 60.0;
const LINE: f32 = 15.0;

impl MarkCollector<'_> {
    pub(super) fn fixed_memory(
        &mut self,
        column: &ServerColumn,
        (server, activity): (&Server, &Activity),
        rows: usize,
    ) {
        let (top, bottom) = (self.plan.memory_top + ROLE, self.plan.tray().0 - 3.0);
        let whole = area(column.x + 3.0, top, column.width - 6.0, bottom - top);
        let is_of_move = |it: &&Count| matches!(it.of, Counted::Acks(zxid) if self.scene.touched.contains(&zxid));
        let count = activity
            .counts
            .iter()
            .find(is_of_move)
            .or(activity.counts.first());
        let vote = server.ballot.as_ref().map(|it| it.vote);
        if let Some(own) = vote.zip(count)
            && activity.comparison.is_some()
            && self.shows_ballots(column)
            && whole.height > 3.0 * LINE
        {
            return self.votes((server.id, column), whole, own, activity.comparison);
        }
        let tree = Area {
            height: ZNODE * rows as f32,
            ..whole
        };
        self.znodes_in_slots(server, &activity.znodes, (tree, rows));
        let card = area(whole.x, tree.bottom(), whole.width, bottom - tree.bottom());
        let card = card.inset((card.width - 170.0).max(card.width * 0.05) / 2.0, 0.0);
        let (upper, lower) = (
            Area {
                height: LINE,
                ..card
            },
            Area {
                y: bottom - LINE,
                height: LINE,
                ..card
            },
        );
        let has_both = card.height >= 2.0 * LINE;
        match (vote, count) {
            _ if self.shows_sessions(server, activity) => self.sessions(server, activity, card),
            (_, None) => {}
            (_, Some(count)) if count.is_joint() => self.count(server.id, card, count),
            (Some(vote), _) if !has_both => self.ballot_line(server.id, lower, vote),
            (_, Some(count)) => {
                match vote {
                    Some(vote) => self.ballot_line(server.id, upper, vote),
                    None if has_both => self.tally_title(server.id, upper, count),
                    None => {}
                }
                self.slots(server.id, lower, count);
            }
        }
    }

    fn ballot_line(&mut self, server: ServerId, line: Area, vote: Vote) {
        let (fields, size) = (self.fields(vote), 12.0);
        if line.width < bold(size).width(&fields.concat()) + 9.0 {
            return self.candidate(server, line, vote);
        }
        self.add_ballot(
            server,
            line,
            vote,
            VoteFields {
                fields,
                size,
                is_stacked: false,
                is_beaten: false,
            },
        );
    }

    fn tally_title(&mut self, server: ServerId, line: Area, count: &Count) {
        let (gauge, lang, size) = (count.gauge(), self.plan.lang, self.plan.metrics.small);
        let [long, mut short] = words::counted(count.of, self.outline.zxids(), lang);
        if let Counted::Acks(zxid) = count.of {
            short = self.outline.zxids().of(zxid);
        }
        let share = format!("{}/{}", gauge.have.len(), gauge.voters);
        let [long, short] =
            [long, short].map(|what| say!(lang, "{what}: {share}", "{what}：{share}"; what, share));
        // The wording is chosen for the bold font, so that it stays when the quorum is reached.
        let mut words = fitting(bold(size), line.width + 4.0, &[long, short, share], "");
        if !gauge.is_enough() {
            (words.font, words.class) = (regular(size), "text-quiet");
        }
        self.label((Some(End::Server(server)), "counted"), line.center(), words);
    }

    fn znodes_in_slots(
        &mut self,
        server: &Server,
        recent: &[ZnodeFacts],
        (card, rows): (Area, usize),
    ) {
        let Some(tree) = server.tree.as_ref().filter(|_| !recent.is_empty()) else {
            return;
        };
        if card.width < NAME_FROM {
            return self.tree_icon(server.id, card);
        }
        let (size, slots) = (
            self.plan.metrics.small,
            self.scene.slots.of_tree(rows, tree, recent),
        );
        let more = match count_undrawn(tree, slots.iter().flatten()) {
            hidden @ 1.. if card.width >= COUNT_FROM => format!("+{hidden}"),
            _ => String::new(),
        };
        let more = fitting(regular(size), card.width / 2.0, &[more], "text-quiet");
        let indent = more.font.width(&more.text);
        let mut after = card.right() + 1.0 - indent;
        for (nth, znode) in slots.iter().enumerate() {
            let Some(znode) = znode else { continue };
            let room = card.width + 2.0 - if nth + 1 == rows { indent } else { 0.0 };
            let width = (bold(size).width(&self.znode_texts(znode)[0]) + 14.0).min(room);
            let x = (card.center().x - width / 2.0).min(card.x - 1.0 + room - width);
            let place = area(x, card.y + ZNODE * nth as f32, width, ZNODE - 3.0);
            self.znode(server.id, znode, (place, Point::default()));
            if nth + 1 == rows {
                after = after.min(place.right() + 3.0);
            }
        }
        let at = point(
            after + 0.5 + indent / 2.0,
            card.bottom() - ZNODE / 2.0 - 1.5,
        );
        self.label((Some(End::Server(server.id)), "more"), at, more);
    }
}

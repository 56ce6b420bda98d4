//! Divides the client's view into the places of the ensemble, the external store, the clients and the tree.
//!
//! A wide picture has the clients in a row at the bottom, and the store and the ensemble in its upper corners. A narrow one has
//! the clients in a column below the ensemble, and the store at the bottom.

use super::content::Content;
use crate::stage::facts::client_side::SessionFacts;
use crate::stage::layout::geometry::{Area, area, within};
use crate::stage::layout::plan::StagePlan;
use crate::stage::layout::width::bold;
use crate::stage::marks::store_words;
use zablab_store::base::Order;

const WIDE_FROM: f32 = 520.0;
const STRIP: f32 = 38.0;
/// The space after the last server of the strip, or after its words.
pub(super) const STRIP_END: f32 = 10.0;
/// The least height of the tree: one znode of two lines, and the line that says how many there are.
const TREE_MIN: f32 = 58.0;
/// The least width of a client in a row, and its least height in a column.
const SEAT_MIN: (f32, f32) = (104.0, 31.0);
/// The page puts consoles in columns from this width in pixels, for at most this many clients.
pub const CONSOLE_COLUMNS: (f32, usize) = (640.0, 4);

pub(super) struct Regions<'a> {
    pub(super) is_wide: bool,
    pub(super) strip: Area,
    /// The distance between two servers in the strip.
    pub(super) pitch: f32,
    pub(super) store: Option<Area>,
    pub(super) seats: Vec<Seat<'a>>,
    /// The place of the note that counts the clients without a seat.
    pub(super) others: Option<Area>,
    /// The height of a line of text on a client's card and in the store.
    pub(super) line: f32,
    /// Whether the cards are the heads of consoles, and so are open at the bottom.
    pub(super) joins_consoles: bool,
    /// The band between tree and clients in which lines run sideways.
    pub(super) lanes: Area,
    /// A rectangle for the indented tree. A tree that fans out may use all the free room above the lanes.
    pub(super) list: Area,
    lacking: f32,
    store_lines: Option<f32>,
}

#[derive(Clone, Copy)]
pub(super) struct Seat<'a> {
    pub(super) client: &'a SessionFacts,
    pub(super) card: Area,
    pub(super) bubble: Area,
    pub(super) lines: usize,
}

impl<'a> Regions<'a> {
    pub(super) fn of(content: &Content<'a>, plan: &StagePlan) -> Self {
        Self::with_store(content, plan, store_lines(content))
    }

    /// How much higher the picture would have to be. A store counts before its first write, so that the page does not jump then.
    pub(super) fn lacking(content: &Content<'a>, plan: &StagePlan) -> f32 {
        Self::with_store(content, plan, content.shot.outline.has_store.then_some(1.0)).lacking
    }

    fn with_store(content: &Content<'a>, plan: &StagePlan, store_lines: Option<f32>) -> Self {
        let servers = content.shot.outline.order.len() as f32;
        let pitch = ((plan.width - STRIP_END - 8.0) / servers).min(31.0);
        let has_words =
            plan.width >= 900.0 || plan.width >= 600.0 && !content.shot.outline.has_store;
        let width = 5.0
            + pitch * servers
            + STRIP_END
            + if has_words {
                plan.metrics.small * 8.0
            } else {
                0.0
            };
        let mut regions = Self {
            is_wide: plan.width >= WIDE_FROM,
            strip: area(plan.width - width - 1.0, 1.0, width, STRIP),
            pitch,
            store: None,
            seats: Vec::new(),
            others: None,
            line: plan.metrics.font + 3.0,
            joins_consoles: false,
            lanes: Area::default(),
            list: Area::default(),
            lacking: 0.0,
            store_lines,
        };
        match regions.is_wide {
            true => regions.in_row(content, plan),
            false => regions.in_column(content, plan),
        }
        if regions.seats.len() < content.side.clients.len() {
            regions.others = regions.seats.pop().map(|it| it.card);
        }
        regions.lacking = regions.lacking.max(TREE_MIN - regions.list.height);
        regions
    }

    fn in_row(&mut self, content: &Content<'a>, plan: &StagePlan) {
        let (clients, consoles) = (
            chosen(content, (plan.width / SEAT_MIN.0) as usize),
            &content.shot.presentation.consoles,
        );
        self.joins_consoles = !consoles.is_empty()
            && plan.width * plan.zoom >= CONSOLE_COLUMNS.0
            && clients.len() <= CONSOLE_COLUMNS.1;
        self.line += if plan.height >= 300.0 { 4.0 } else { 1.0 };
        let weight = |it: &&SessionFacts| {
            if self.joins_consoles && consoles.contains(&it.view.id) {
                5.0
            } else {
                2.0
            }
        };
        let gap = if self.joins_consoles || plan.width >= 900.0 {
            16.0 / plan.zoom
        } else {
            6.0
        };
        // A console whose client does not exist yet still takes its column.
        let vacant = consoles
            .iter()
            .filter(|it| self.joins_consoles && usize::from(it.0) >= clients.len())
            .count() as f32;
        let (weights, gaps) = (
            (clients.iter().map(weight).sum::<f32>() + 5.0 * vacant).max(1.0),
            gap * (clients.len() as f32 + vacant - 1.0),
        );
        let unit =
            ((plan.width - gaps) / weights).min(if self.joins_consoles { f32::MAX } else { 190.0 });
        let lines = match self.joins_consoles {
            true if clients
                .iter()
                .all(|it| weight(it) * unit >= plan.metrics.font * 26.0) =>
            {
                1
            }
            false
                if plan.height >= 300.0
                    && consoles.is_empty()
                    && content
                        .side
                        .clients
                        .iter()
                        .any(|it| content.standing(it).is_some()) =>
            {
                3
            }
            _ => 2,
        };
        let height = self.line * lines as f32 + 10.0;
        let (mut x, top) = (
            (plan.width - gaps - unit * weights) / 2.0,
            plan.height - height - 1.0,
        );
        let (size, rise) = (plan.metrics.font * 1.8, plan.metrics.font * 0.7);
        for client in clients {
            let width = weight(&client) * unit;
            let bubble = area(
                x + within(width * 0.04, 5.0, 16.0),
                top - rise,
                bubble_width(content, client, plan).min(width * 0.4),
                size,
            );
            self.seats.push(Seat {
                client,
                card: area(x + 0.5, top, width - 1.0, height),
                bubble,
                lines,
            });
            x += width + gap;
        }
        let band = within((plan.height - 100.0) * 0.27, 24.0, 84.0);
        self.lanes = area(0.0, top - rise - band, plan.width, band);
        if let Some(most) = self.store_lines {
            let writes = within(((self.lanes.y - 60.0) / 40.0).floor(), 1.0, most);
            self.store = Some(area(
                1.0,
                if plan.height >= 240.0 { 10.0 } else { 1.0 },
                plan.metrics.small * if plan.width >= 900.0 { 20.0 } else { 14.0 },
                self.line * (writes + 1.0) + 8.0,
            ));
        }
        let left = self.store.map_or(2.0, |it| it.right() + 12.0);
        let below = self.store.map_or(0.0, Area::bottom).max(STRIP) + 6.0;
        self.list = match self.strip.x - left {
            between @ 260.0.. => area(left, 2.0, between, self.lanes.y - 2.0),
            _ => area(2.0, below, plan.width - 4.0, self.lanes.y - below),
        };
    }

    fn in_column(&mut self, content: &Content<'a>, plan: &StagePlan) {
        let (top, mut bottom) = (STRIP + 4.0, plan.height);
        // In the lowest frames, five clients and a store would push the answers to a question out of sight.
        let most = 5 - usize::from(self.store_lines.is_some());
        let least = content.shot.outline.clients.len().min(most) as f32 * SEAT_MIN.1;
        if let Some(most) = self.store_lines {
            let writes = within(
                ((bottom - top - least.max(130.0) - 30.0) / 24.0).floor(),
                1.0,
                most,
            );
            let height = self.line * (writes + 1.0) + 8.0;
            self.store = Some(area(1.0, bottom - height - 1.0, plan.width - 2.0, height));
            bottom -= height + 4.0;
        }
        self.lacking = top + least - bottom;
        let clients = chosen(content, ((bottom - top + 0.1) / SEAT_MIN.1) as usize);
        let bubble = clients
            .iter()
            .map(|it| bubble_width(content, it, plan))
            .fold(0.0, f32::max)
            .min(64.0);
        let width = bubble + within(plan.width * 0.29, 92.0, 140.0);
        let (x, height) = (
            plan.width - width,
            ((bottom - top) / clients.len().max(1) as f32).min(58.0),
        );
        for (nth, client) in clients.into_iter().enumerate() {
            let card = area(x, top + height * nth as f32, width, height);
            self.seats.push(Seat {
                client,
                card,
                bubble: area(x, card.center().y - 13.0, bubble, 21.0),
                lines: 2,
            });
        }
        self.lanes = area(x - 28.0, top, 28.0, bottom - top);
        let y = if self.strip.x < x - 12.0 { top } else { 2.0 };
        self.list = area(2.0, y, self.lanes.x - 2.0, bottom - y);
    }
}

/// How many writes the store would list, or `None` until the run uses it.
fn store_lines(content: &Content<'_>) -> Option<f32> {
    let writes = store_words(
        content.scene.state.store.as_ref()?,
        content.scene,
        content.shot.outline.zxids(),
        content.lang,
    );
    Some(writes.len().clamp(1, 3) as f32)
}

fn bubble_width(content: &Content<'_>, client: &SessionFacts, plan: &StagePlan) -> f32 {
    let font = plan.metrics.font;
    (bold(font + 1.0).width(&content.name(client)) + 10.0).max(if font > 14.0 {
        42.0
    } else {
        26.0
    })
}

/// At most `most` clients in the order of their ids. Those that the chapter names come first, then those that acted last.
fn chosen<'a>(content: &Content<'a>, most: usize) -> Vec<&'a SessionFacts> {
    let (scene, mut clients) = (content.scene, Vec::from_iter(&content.side.clients));
    clients.order_by_key(|client| {
        let is_named = content
            .shot
            .outline
            .story
            .points_at(scene.steps, &client.view.name);
        (
            !is_named,
            scene.people.iter().position(|it| it.id == client.view.id),
        )
    });
    // If not all fit, the last place goes to a note, so the least important client must stand there.
    let overflows = clients.len() > most;
    clients.truncate(most);
    let last = clients.pop_if(|_| overflows);
    clients.order_by_key(|it| it.view.id);
    clients.extend(last);
    clients
}

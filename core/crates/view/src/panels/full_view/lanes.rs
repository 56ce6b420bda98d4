//! The lanes (vertical tracks) of the messages between servers in the full view.
//!
//! Servers are rows. A message leaves its sender's row to the right, runs up or down a vertical
//! lane and turns back into its receiver's row, forming a bracket. Messages that a server sent at
//! the same time share a bracket, so a broadcast is one shape. If that needs too many lanes, all
//! messages of a sender share one, which keeps an election of nine servers narrow. Brackets that do
//! not overlap share a lane, and short ones nest inside long ones.
//!
//! Heights are in thousandths of a row: row 2 reaches from 2000 to 3000.

use super::frame::{EndView, MessageView};
use zablab_store::base::{Order, ServerId};

/// The height of a server's row, in this module's units.
pub const ROW: u32 = 1_000;
/// If more lanes than this are needed, all messages of a sender are merged into one bracket.
const WIDE: usize = 3;
/// How far above and below the middle of a row the ends of nested brackets attach.
const SPREAD: u32 = 170;

/// The layout of all messages between servers at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lanes {
    /// The brackets, ordered from shortest to longest.
    pub brackets: Vec<LaneBracket>,
    /// The number of vertical lanes in use.
    pub width: usize,
}

/// The bracket-shaped path that messages of one sender share: out of the sender's row, along a vertical lane, and into each
/// receiver's row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LaneBracket {
    /// The index of the bracket's vertical lane, counted from the innermost.
    pub lane: usize,
    /// The height at which the bracket leaves the sender's row.
    pub leaves: u32,
    /// The heights at which the bracket enters the receivers' rows, in ascending order.
    pub enters: Vec<u32>,
    /// The messages that travel along this bracket, oldest first.
    pub flights: Vec<BracketMessage>,
}

/// One message on a bracket.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BracketMessage {
    /// Index of the message in the frame.
    pub message: usize,
    /// The height at which the message enters its receiver's row.
    pub enters: u32,
}

impl LaneBracket {
    /// The heights of the bracket's top and bottom ends.
    pub fn span(&self) -> (u32, u32) {
        let ends = self.enters.iter().copied().chain([self.leaves]);
        let top = ends.clone().min().unwrap_or(self.leaves);
        (top, ends.max().unwrap_or(self.leaves))
    }
}

/// Lays out the messages between servers. Messages to or from clients are skipped.
pub fn lay_out(messages: &[MessageView], rows: &[ServerId]) -> Lanes {
    let row_of = |end: EndView| match end {
        EndView::Server(id) => rows.iter().position(|row| *row == id),
        EndView::Client(_) => None,
    };
    let rows_of = |view: &MessageView| Some((row_of(view.from)?, row_of(view.to)?));
    let apart = bundled(messages, rows_of, |view| view.sent_us);
    if apart.width <= WIDE {
        return apart;
    }
    bundled(messages, rows_of, |_| 0)
}

/// Lays out the messages so that those with the same sender and the same `key` share a bracket.
fn bundled(
    messages: &[MessageView],
    rows_of: impl Fn(&MessageView) -> Option<(usize, usize)>,
    key: impl Fn(&MessageView) -> u64,
) -> Lanes {
    let mut bundles: Vec<LaneBundle> = Vec::new();
    for (message, view) in messages.iter().enumerate() {
        let Some((from, to)) = rows_of(view) else {
            continue;
        };
        let key = key(view);
        match bundles.iter_mut().find(|b| b.from == from && b.key == key) {
            Some(bundle) => bundle.to.push((message, to)),
            None => bundles.push(LaneBundle {
                from,
                key,
                to: vec![(message, to)],
                lane: 0,
            }),
        }
    }
    bundles.order_by_key(|b| (b.rows().1 - b.rows().0, b.from, b.key));
    let width = assign_lanes(&mut bundles);
    let brackets = bundles.iter().map(|b| b.bracket(width)).collect();
    Lanes { brackets, width }
}

struct LaneBundle {
    from: usize,
    key: u64,
    to: Vec<(usize, usize)>,
    lane: usize,
}

impl LaneBundle {
    /// The topmost and the bottommost server row that these messages connect.
    fn rows(&self) -> (usize, usize) {
        let rows = self.to.iter().map(|(_, to)| *to).chain([self.from]);
        let first = rows.clone().min().unwrap_or(self.from);
        (first, rows.max().unwrap_or(self.from))
    }

    /// Computes the bracket-shaped path of these messages. The outer lanes attach higher in their top row and lower in their
    /// bottom row than the inner lanes, so nested paths do not cross.
    fn bracket(&self, width: usize) -> LaneBracket {
        let (first, last) = self.rows();
        let port = |row: usize| {
            let middle = at_most_u32(row) * ROW + ROW / 2;
            if first == last || (row != first && row != last) {
                return middle;
            }
            let outward = SPREAD * 2 * at_most_u32(self.lane) / at_most_u32(width.max(2) - 1);
            if row == first {
                middle + SPREAD - outward
            } else {
                middle - SPREAD + outward
            }
        };
        let flights: Vec<BracketMessage> = self
            .to
            .iter()
            .map(|(message, to)| BracketMessage {
                message: *message,
                enters: port(*to),
            })
            .collect();
        let mut enters: Vec<u32> = flights.iter().map(|f| f.enters).collect();
        enters.order();
        enters.dedup();
        LaneBracket {
            lane: self.lane,
            leaves: port(self.from),
            enters,
            flights,
        }
    }
}

/// Gives each bundle (messages that share a path) the innermost vertical lane that no overlapping bundle uses. Returns the number
/// of lanes.
fn assign_lanes(bundles: &mut [LaneBundle]) -> usize {
    let mut width = 0;
    for at in 0..bundles.len() {
        let (first, last) = bundles[at].rows();
        let taken: Vec<usize> = bundles[..at]
            .iter()
            .filter(|b| b.rows().0 <= last && first <= b.rows().1)
            .map(|b| b.lane)
            .collect();
        let lane = (0..).find(|l| !taken.contains(l)).unwrap_or(0);
        bundles[at].lane = lane;
        width = width.max(lane + 1);
    }
    width
}

fn at_most_u32(n: usize) -> u32 {
    u32::try_from(n).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::panels::full_view::frame::{Glyph, MessageFate};
    use zablab_store::base::Text;

    fn message(from: u8, to: u8) -> MessageView {
        MessageView {
            id: u64::from(from) * 10 + u64::from(to),
            from: EndView::Server(ServerId(from)),
            to: EndView::Server(ServerId(to)),
            glyph: Glyph::Vote,
            label: Text::default(),
            title: Text::default(),
            zxid: None,
            sent_us: 0,
            due_us: 1,
            fate: MessageFate::Flies,
        }
    }

    fn rows(n: u8) -> Vec<ServerId> {
        (1..=n).map(ServerId).collect()
    }

    #[test]
    fn opposite_messages_nest() {
        let lanes = lay_out(&[message(2, 3), message(3, 2)], &rows(4));
        let spans: Vec<_> = lanes.brackets.iter().map(LaneBracket::span).collect();
        assert_eq!(lanes.width, 2);
        assert_eq!(spans, [(1_670, 2_330), (1_330, 2_670)]);
    }

    #[test]
    fn a_broadcast_is_one_bracket() {
        let all = [message(1, 2), message(1, 3), message(1, 4)];
        let lanes = lay_out(&all, &rows(4));
        assert_eq!(lanes.brackets.len(), 1);
        assert_eq!(lanes.brackets[0].enters.len(), 3);
        assert_eq!(lanes.brackets[0].flights.len(), 3);
    }

    #[test]
    fn two_broadcasts_are_two_brackets_as_long_as_there_is_room() {
        let sent = |message: MessageView, sent_us| MessageView { sent_us, ..message };
        let two = [
            sent(message(1, 2), 5),
            sent(message(1, 3), 5),
            sent(message(1, 2), 9),
        ];
        assert_eq!(lay_out(&two, &rows(3)).brackets.len(), 2);
        let many: Vec<_> = (0..6).map(|at| sent(message(1, 3), at)).collect();
        assert_eq!(lay_out(&many, &rows(3)).brackets.len(), 1);
    }

    #[test]
    fn brackets_that_do_not_meet_share_a_lane() {
        let lanes = lay_out(&[message(1, 2), message(3, 4)], &rows(4));
        assert_eq!((lanes.brackets.len(), lanes.width), (2, 1));
    }

    #[test]
    fn everybody_votes_to_everybody_in_as_many_lanes_as_senders() {
        let all: Vec<_> = (1..=5)
            .flat_map(|a| (1..=5).filter(move |b| *b != a).map(move |b| message(a, b)))
            .collect();
        assert_eq!(lay_out(&all, &rows(5)).width, 5);
    }
}

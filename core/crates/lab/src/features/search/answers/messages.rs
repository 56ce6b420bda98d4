//! Recognises the error messages in a log, and decides which of them matter most.

use std::cmp::Reverse;
use std::ops::Range;

use zablab_store::base::Order;

use super::super::words::plain;
use super::AnswerWords;
use crate::content::questions::{CommonQuestion, MessageKind};

/// The most bytes that a `…` stands for. Without a limit, parts of unrelated lines would add up to
/// a message, and the search for them would take quadratic time.
const GAP_MAX: usize = 600;
/// Messages within this many bytes belong to one failure. That is more than a few stack traces, and
/// less than a server prints when it starts.
const FAILURE_BYTES: usize = 8_000;

/// The fixed parts of a message, normalized, between which the server prints numbers or paths.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Message(Vec<String>);

impl Message {
    pub(super) fn new(written: &str) -> Self {
        Self(written.split('…').map(plain).collect())
    }

    /// The places at which a normalized text has all of its parts in order.
    fn places<'a>(&'a self, text: &'a str) -> impl Iterator<Item = Range<usize>> + 'a {
        let (first, others) = (self.0[0].as_str(), &self.0[1..]);
        text.match_indices(first).filter_map(move |(start, _)| {
            // A part begins and ends with a space, which it may share with its neighbours.
            let end = others
                .iter()
                .try_fold(start + first.len() - 1, |from, part| {
                    let near = &text[from..text.floor_char_boundary(from + GAP_MAX + part.len())];
                    Some(from + near.find(part.as_str())? + part.len() - 1)
                })?;
            Some(start + 1..end)
        })
    }
}

/// The entries whose messages are in a normalized text, each with the place of one message.
///
/// The last failure comes first. Within it, the last message comes first, because a log names a
/// failure before its cause, and the general messages of a server that exits follow all others.
pub(in super::super) fn quoted<'a>(
    all: &'a [AnswerWords],
    text: &str,
) -> Vec<(&'a CommonQuestion, Range<usize>)> {
    let found = all.iter().map(|words| {
        let places = words.messages.iter().flat_map(|it| it.places(text));
        (&words.question, places.collect::<Vec<_>>())
    });
    let found: Vec<_> = found.collect();
    let failures = found
        .iter()
        .filter(|(question, _)| question.kind != MessageKind::Harmless);
    let ends = failures.flat_map(|(_, places)| places).map(|it| it.end);
    let recent = ends.max().unwrap_or(0).saturating_sub(FAILURE_BYTES);
    let chosen = found.iter().filter_map(|(question, places)| {
        let in_failure = places.iter().filter(|it| it.end >= recent);
        let place = (in_failure.min_by_key(|it| it.end))
            .or_else(|| places.iter().max_by_key(|it| it.end))?;
        Some((*question, place.clone()))
    });
    let mut chosen: Vec<_> = chosen.collect();
    chosen.order_by_key(|(question, place)| {
        let is_general = question.kind == MessageKind::General;
        (
            question.kind == MessageKind::Harmless,
            place.end < recent,
            is_general.then_some(place.end),
            Reverse(place.end),
        )
    });
    chosen
}

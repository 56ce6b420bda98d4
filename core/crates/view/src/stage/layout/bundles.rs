//! Groups similar messages into bundles. The messages of a bundle share one lane, which is a horizontal track above the servers.
//! Each bundle takes the lowest free lane.

use crate::stage::facts::sends::{DeliveryState, Send};
use zablab_sim::world::End;
use zablab_store::base::ServerId;

/// Similar messages that share a lane.
pub(crate) struct MessageBundle<'a> {
    pub(crate) sends: Vec<&'a Send>,
    /// The column indexes of its leftmost and rightmost server, or `None` if one end is a client.
    span: Option<(usize, usize)>,
    pub(crate) lane: usize,
    /// Whether the messages differ in their details, such as the zxid. If so, a label that they share shows only the message
    /// name.
    pub(crate) is_mixed: bool,
}

pub(crate) fn lanes_needed(sends: &[Send], order: &[ServerId]) -> usize {
    let bundles = bundles(sends, order, usize::MAX).into_iter();
    bundles.map(|it| it.lane + 1).max().unwrap_or(0)
}

pub(crate) fn bundles<'a>(
    sends: &'a [Send],
    order: &[ServerId],
    lanes: usize,
) -> Vec<MessageBundle<'a>> {
    let place = |end: End| order.iter().position(|it| End::Server(*it) == end);
    let kind = |it: &Send| {
        (
            it.word,
            it.phase,
            it.course == DeliveryState::UnderWay,
            place(it.from).and(place(it.to)).is_some(),
        )
    };
    let mut all: Vec<MessageBundle<'a>> = Vec::new();
    for send in sends {
        let is_same =
            |it: &Send| (&it.name, &it.about, &it.cargo) == (&send.name, &send.about, &send.cargo);
        let span = place(send.from)
            .zip(place(send.to))
            .map(|(a, b)| (a.min(b), a.max(b)));
        let like: Vec<usize> = (0..all.len())
            .filter(|at| kind(all[*at].sends[0]) == kind(send))
            .collect();
        let same = like.iter().find(|at| is_same(all[**at].sends[0]));
        match same.or(like.get(1)).map(|at| &mut all[*at]) {
            Some(bundle) => {
                bundle.is_mixed |= same.is_none();
                bundle.span = bundle
                    .span
                    .zip(span)
                    .map(|(old, new)| (old.0.min(new.0), old.1.max(new.1)));
                bundle.sends.push(send);
            }
            None => all.push(MessageBundle {
                sends: vec![send],
                span,
                lane: 0,
                is_mixed: false,
            }),
        }
    }
    let mut placed: Vec<MessageBundle<'a>> = Vec::new();
    for mut bundle in all {
        let crosses = |it: &MessageBundle<'_>| {
            it.span
                .zip(bundle.span)
                .is_some_and(|(a, b)| a.0 < b.1 && b.0 < a.1)
        };
        let is_free = |lane: &usize| !placed.iter().any(|it| it.lane == *lane && crosses(it));
        match (0..lanes).find(is_free) {
            Some(lane) => bundle.lane = lane,
            None => bundle.lane = placed.len() % lanes,
        }
        placed.push(bundle);
    }
    placed
}

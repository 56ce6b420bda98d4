//! Checks one-shot watches from a client's view: every event has a matching watch, and arrives before a
//! read shows the change.
//!
//! A watch is set by a reply and consumed by an event. A client restores its watches on each new
//! connection before it sends anything else, so the rules also hold across connections. If a reply and an
//! event arrive at the same instant, either order is accepted.
//!
//! Only one-shot watches are checked. A client that adds persistent watches or removes any watch is
//! skipped. An outside client need not restore its watches, so an event is owed to it only within one connection.

use std::collections::{BTreeMap, BTreeSet};

use super::{Answered, ClientHistory, Contradiction, ContradictionKind, Histories};
use crate::world::client::{Client, ReceivedEvent};
use crate::world::outside::Reconnects;
use zablab_store::base::{Gather, Instant};
use zablab_store::model::{ErrorCode, EventKind, ReplyBody, Request, Zxid};

/// A server's two watch tables: data (including existence) and children.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum WatchedAspect {
    Data,
    Children,
}

/// The version of a node that a read saw: its czxid, and its mzxid or pzxid. `None` if the node was
/// missing.
type SeenVersion = Option<(Zxid, Zxid)>;

/// A read of a kind that can set a watch.
struct WatchableRead<'a> {
    answer: Answered<'a>,
    path: &'a str,
    list: WatchedAspect,
    watches: bool,
    shown: SeenVersion,
}

/// Returns all violations of the watch rules.
pub(super) fn judge(histories: &Histories, owners: &[Client]) -> Vec<Contradiction> {
    let mut faults = Vec::new();
    let has_one_shots_only = |s: &ClientHistory| {
        !s.asked.iter().any(|i| {
            matches!(
                *i.request,
                Request::AddWatch { .. } | Request::RemoveWatches { .. }
            )
        })
    };
    let none = Reconnects::default();
    for (place, story) in histories.stories.iter().enumerate() {
        let reconnects = owners
            .get(place)
            .and_then(|it| it.outside.as_deref())
            .unwrap_or(&none);
        if reconnects.renewed_persistent || !has_one_shots_only(story) {
            continue;
        }
        let looks: Vec<WatchableRead<'_>> = story.answered().filter_map(look).collect();
        waited_for(story, reconnects, &looks, &mut faults);
        told_in_time(story, reconnects, &looks, &mut faults);
    }
    faults
}

fn look(answer: Answered<'_>) -> Option<WatchableRead<'_>> {
    let (path, list, watch) = match &*answer.asked.request {
        Request::GetData { path, watch } | Request::Exists { path, watch } => {
            (path, WatchedAspect::Data, *watch)
        }
        Request::GetChildren { path, watch } => (path, WatchedAspect::Children, *watch),
        _ => return None,
    };
    // The empty path reads the root, but a watch on it never fires.
    let watch = watch && !path.is_empty();
    let missing = answer.reply.error == ErrorCode::NoNode;
    let is_exists = matches!(*answer.asked.request, Request::Exists { .. });
    let shown = match &answer.reply.body {
        ReplyBody::Data { stat, .. } | ReplyBody::Stat(stat) => Some((stat.czxid, stat.mzxid)),
        ReplyBody::Children { stat, .. } => Some((stat.czxid, stat.pzxid)),
        _ if missing => None,
        _ => return None,
    };
    Some(WatchableRead {
        answer,
        path,
        list,
        watches: watch && (shown.is_some() || is_exists),
        shown,
    })
}

/// Whether an event consumes the watches in this watch table.
fn uses_up(notice: &ReceivedEvent, list: WatchedAspect) -> bool {
    match notice.event.kind {
        EventKind::Created | EventKind::DataChanged => list == WatchedAspect::Data,
        EventKind::ChildrenChanged => list == WatchedAspect::Children,
        EventKind::Deleted => true,
    }
}

/// Checks that every event has a watch that has not fired yet. A deletion normally consumes both the data watch and the child
/// watch. But when a client restores its watches on a deleted node, each fires its own event (`DataTree.setWatches`). These
/// events have no zxid and consume one watch each.
fn waited_for(
    story: &ClientHistory,
    reconnects: &Reconnects,
    looks: &[WatchableRead<'_>],
    faults: &mut Vec<Contradiction>,
) {
    let watching = looks.iter().filter(|it| it.watches);
    let set: BTreeSet<_> = watching.map(|it| (it.path, it.list, it.answer.at)).gather();
    let mut used: BTreeMap<(&str, WatchedAspect), Instant> = BTreeMap::new();
    for notice in &story.heard {
        let path = &*notice.event.path;
        let is_set = |list: &WatchedAspect| {
            let since = used.get(&(path, *list)).copied().unwrap_or(Instant::ZERO);
            set.range((path, *list, since)..)
                .next()
                .is_some_and(|it| *it <= (path, *list, notice.at))
        };
        let lists = [WatchedAspect::Data, WatchedAspect::Children].into_iter();
        let lists: Vec<WatchedAspect> = lists.filter(|list| uses_up(notice, *list)).collect();
        match lists.iter().copied().find(is_set) {
            Some(one) if notice.event.zxid.is_none() => {
                used.insert((path, one), notice.at);
            }
            Some(_) => used.extend(lists.iter().map(|list| ((path, *list), notice.at))),
            None if reconnects.renewed_paths.contains(path) => {}
            None => faults.push(Contradiction {
                kind: ContradictionKind::UnwatchedEvent,
                first: None,
                second: None,
                detail: format!("{} hears {:?} at {}", story.name, notice.event, notice.at),
            }),
        }
    }
}

/// Checks that a watch fires in time: after the read that set it, and before the first read that shows the change. The event's
/// zxid must also lie between the zxids of those two reads.
fn told_in_time(
    story: &ClientHistory,
    reconnects: &Reconnects,
    looks: &[WatchableRead<'_>],
    faults: &mut Vec<Contradiction>,
) {
    let connects: BTreeSet<Instant> = reconnects.times.iter().copied().gather();
    let mut events: BTreeMap<(&str, Instant), Vec<&ReceivedEvent>> = BTreeMap::new();
    for it in &story.heard {
        events.entry((&it.event.path, it.at)).or_default().push(it);
    }
    for (old, changed) in looks.iter().zip(first_changes(looks)) {
        let Some(new) = changed.filter(|_| old.watches).map(|it| &looks[it]) else {
            continue;
        };
        let (since, until) = (old.answer.at, new.answer.at);
        if connects
            .range(since..)
            .next()
            .is_some_and(|it| *it <= until)
        {
            continue;
        }
        let between = events
            .range((old.path, since)..)
            .take_while(|(key, _)| **key <= (old.path, until));
        let heard: Vec<&ReceivedEvent> = between
            .flat_map(|(_, it)| it)
            .copied()
            .filter(|it| uses_up(it, old.list))
            .collect();
        let (from, to) = (old.answer.reply.zxid, new.answer.reply.zxid);
        let fits = |n: &&ReceivedEvent| n.event.zxid.is_none_or(|z| from < z && z <= to);
        let kind = match (heard.is_empty(), heard.iter().any(fits)) {
            (true, _) => ContradictionKind::MissedEvent,
            (false, false) => ContradictionKind::EventOutOfPlace,
            (false, true) => continue,
        };
        faults.push(Contradiction::of(
            kind,
            old.answer.named(),
            new.answer.named(),
        ));
    }
}

/// For each read, the index of the next read of its kind and session that shows another version of the node.
fn first_changes(looks: &[WatchableRead<'_>]) -> Vec<Option<usize>> {
    let (mut changes, mut later) = (vec![None; looks.len()], BTreeMap::new());
    for (place, look) in looks.iter().enumerate().rev() {
        if let Some(next) = later.insert((look.path, look.list, look.answer.asked.session), place) {
            changes[place] = if looks[next].shown == look.shown {
                changes[next]
            } else {
                Some(next)
            };
        }
    }
    changes
}

//! Chooses what a map covers when it opens, from the reader's place in the run.

use zablab_sim::world::{Command, CrashKind, World};
use zablab_store::base::ServerId;
use zablab_store::model::Request;
use zablab_view::writes::WriteId;

use super::selection::Selection;
use crate::explore::{FaultKind, MapRequest, Subject};
use crate::lesson::MapBlock;
use crate::player::Player;

/// The map of the chapter that is shown, once its question is closed.
pub(super) fn chapters_block(player: &Player) -> Option<&MapBlock> {
    let place = player.place();
    let is_read = player.reader.is_story() && player.run.shows_authors_branch();
    if !is_read || place.is_on_the_way || place.is_asking() {
        return None;
    }
    player
        .run
        .lesson()?
        .map_at(&place.chapters_reached().last()?.name)
}

/// The current or last write, unless that only prepares the one that the lesson is about. Without a write, the map asks whether
/// a leader emerges.
pub(super) fn usual_request(player: &Player) -> MapRequest {
    let last = player.run.world().and_then(|it| writes(it).max());
    match coming_write(player).or(last) {
        Some((_, write)) => MapRequest {
            subject: Subject::Write(write),
            ..MapRequest::default()
        },
        None => about_fact(player, Subject::Fact("leader".to_owned())),
    }
}

/// The write that the lesson tracks, if it is still to be sent.
fn coming_write(player: &Player) -> Option<(u64, WriteId)> {
    let (branch, follow) = (
        player.run.branch().whole(),
        &player.reader.guide()?.writes.first()?.follow,
    );
    let world = branch.timeline.world();
    let client = world.client_named(&follow.client)?;
    let (entry, write) = (0..)
        .zip(client.history.iter())
        .find(|(_, it)| it.request.is_write() && follow.is_of(&it.request))?;
    let id = WriteId::request(client.id, entry);
    branch
        .writes(player.run.world()?)
        .invocation(id)
        .is_none()
        .then_some((write.invoked.0, id))
}

/// Each write of a client, after the time at which it was asked for.
fn writes(world: &World) -> impl Iterator<Item = (u64, WriteId)> {
    world.clients().iter().flat_map(|client| {
        let all = (0..).zip(client.history.iter());
        all.filter(|(_, it)| {
            it.request.is_write()
                && !matches!(
                    *it.request,
                    Request::CreateSession { .. } | Request::CloseSession
                )
        })
        .map(|(entry, it)| (it.invoked.0, WriteId::request(client.id, entry)))
    })
}

/// A fact has no stretch of its own, so it gets the steps that lead to the current chapter.
pub(super) fn about_fact(player: &Player, subject: Subject) -> MapRequest {
    let beats = &player.run.branch().whole().timeline.recording().beats;
    let at = player.run.at().max(1);
    let (before, after) = beats.split_at(beats.partition_point(|it| it.at_step < at));
    MapRequest {
        subject,
        from: before.last().map(|it| it.name.clone()),
        to: after.first().map(|it| it.name.clone()),
        ..MapRequest::default()
    }
}

/// The cell of the pressed server at this moment, or else that of the last crash in the reader's own run.
pub(super) fn first_cell(player: &Player, pressed: Option<ServerId>) -> (Selection, FaultKind) {
    let own = player
        .run
        .last_command()
        .filter(|it| pressed.is_none() && it.0 >= player.run.own_start());
    let (server, fault) = match own {
        Some((
            _,
            Command::Crash {
                server,
                kind: CrashKind::Process,
            },
        )) => (Some(*server), FaultKind::Kill),
        Some((_, Command::Crash { server, .. })) => (Some(*server), FaultKind::Power),
        _ => (pressed, FaultKind::Power),
    };
    let steps = Some(own.map_or(player.seen().steps, |it| it.0));
    (
        Selection {
            server,
            steps,
            keys: None,
        },
        fault,
    )
}

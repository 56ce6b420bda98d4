//! The way back from the reader's own run, or from a task, to the lesson.

use crate::playing::player::Player;
use crate::playing::reader::ReaderPosition;

pub(crate) fn to_lesson(player: &mut Player) {
    let place = player
        .reader
        .way_back(&player.run, player.run.branch().departure());
    // Undo brings these branches back.
    while player.reader.drops_own_runs()
        && player.run.branch().departure().is_some()
        && player.run.delete_branch(player.run.shown()).is_some()
    {}
    player.run.switch_to(0);
    show(player, place);
}

/// In the story view, the name of a chapter means that of the lesson, also in an own run.
pub(super) fn before_chapter(player: &mut Player) {
    if player.mode().hides_branches() && player.mode().is_what_if() {
        to_lesson(player);
    }
}

pub(super) fn show(player: &mut Player, place: ReaderPosition) {
    player.pause_at(place.position.steps);
    if player.run.at() == place.position.steps {
        player.stage_at(place.position);
        player.reader.set_chapters_turned(place.chapters_turned);
    }
}

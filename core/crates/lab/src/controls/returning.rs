//! The way back from the reader's own run to the lesson.

use zablab_view::moves::MovePosition;

use crate::player::Player;

/// Returns to the move at which the reader left the lesson. Returns false, and does nothing, if the shown branch has no
/// departure.
pub(crate) fn to_departure(player: &mut Player) -> bool {
    let Some(departure) = player.run.branch().departure() else {
        return false;
    };
    // The story view has no list of branches, so those that were made there would only pile up. Undo brings them back.
    if player.reader.is_story() && player.reader.left_at().is_some_and(|it| it.is_story) {
        while player.run.branch().departure().is_some()
            && player.run.delete_branch(player.run.shown()).is_some()
        {}
    }
    player.run.switch_to(0);
    show_left_move(player, departure);
    true
}

/// Shows the move of the lesson at which the reader acted. After a reload only the step of their departure is known.
pub(super) fn show_left_move(player: &mut Player, departure: u64) {
    let left = player
        .reader
        .left_at()
        .filter(|it| it.departure == departure);
    let position = left.map_or(MovePosition::after(departure), |it| it.position);
    player.pause_at(position.steps);
    if player.run.at() == position.steps {
        player.stage_at(position);
        player
            .reader
            .set_chapters_turned(left.map_or(0, |it| it.chapters_turned));
    }
}

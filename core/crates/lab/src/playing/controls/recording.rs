//! Decides which move of a growing run is shown next, and for how long.
//!
//! A write takes milliseconds, and its moves take half a minute to read. So a stage that follows the ensemble has three paces: it
//! leaves time to read while nothing else has happened, hurries while a little has, and skips ahead when it falls far behind.

use zablab_sim::world::Command;

use crate::base::unit::Direction;
use crate::playing::playback::{PictureTimer, PlayRange, Speed, reading_ms};
use crate::playing::player::{Player, Recording};
use crate::playing::reader::LayoutChoice;
use crate::playing::staging::Staging;
use crate::playing::story::said_by_engine;

/// The wait between the first news and its first move, in which the rest of a short exchange arrives.
const GATHER_US: u64 = 400_000;
/// If more steps than this are waiting, only their result is shown.
const BURST_STEPS: u64 = 600;
const BURST_PICTURE_US: u64 = 700_000;
/// The stage hurries for this long, and then skips to the newest passage.
const HURRY_US: u64 = 20_000_000;
/// While the replay itself is behind, the stage shows a picture only this often, and leaves it the processor.
const CATCH_UP_PICTURE_US: u64 = 4_000_000;

/// Every function of this file is called only at [`crate::playing::player::Pace::Recording`].
const fn state(player: &mut Player) -> &mut Recording {
    player
        .recording
        .as_mut()
        .expect("the run comes from a run file")
}

/// Shows the result of the newest move, and keeps up from there if the ensemble still runs.
pub(crate) fn go_to_now(player: &mut Player) {
    seek(player, u64::MAX);
    await_next(player);
}

pub(crate) fn seek(player: &mut Player, offset: u64) {
    player.pause();
    let (number, steps) = state(player).passages.at_offset(offset);
    show_still(player, number, steps);
}

/// Shows the first move that reaches this number of steps.
pub(crate) fn seek_move(player: &mut Player, steps: u64) {
    player.pause();
    let passage = state(player).passages.reaching(steps);
    show_still(player, passage, steps);
}

/// Shows the move that tells of the last of these steps.
pub(crate) fn go_to_step(player: &mut Player, steps: u64) {
    seek_move(player, steps);
    let last = steps.saturating_sub(1);
    if let Some(number) = player.staging().and_then(|it| it.move_telling(last)) {
        show_move(player, number, false);
    }
}

/// At the end of a finished recording, playback begins again.
pub(super) fn play(player: &mut Player) {
    if !state(player).is_live && !player.has_recorded_move(Direction::Forward) {
        seek(player, 0);
    }
    await_next(player);
}

pub(super) fn step(player: &mut Player, direction: Direction, watch: bool) {
    player.pause();
    player.clock.stop();
    if !player.has_recorded_move(direction) {
        return;
    }
    match (direction, move_number(player), state(player).shown) {
        (Direction::Forward, ..) => {
            let timer = show_next(player, watch);
            start(player, PlayRange::ThisMove, timer);
        }
        (Direction::Back, number @ 2.., _) => _ = show_move(player, number - 1, false),
        (Direction::Back, _, passage) => show_still(player, passage - 1, u64::MAX),
    }
}

pub(super) fn switch_layout(player: &mut Player, chosen: LayoutChoice) {
    player.reader.layout_choice = chosen;
    let next = player.staging().and_then(Staging::next_move);
    let steps = next.map_or(u64::MAX, |_| player.run.at());
    let (passage, clock) = (state(player).shown, player.clock.clone());
    player.forget_stage();
    show_still(player, passage, steps);
    player.clock = clock;
    player.clock.finish_motion();
}

/// Lets playback go on if it has been waiting for the file to grow or to end.
pub(crate) fn wake(player: &mut Player) {
    if player.clock.is_playing() && player.clock.range() == Some(PlayRange::AwaitingFile) {
        await_next(player);
    }
}

fn await_next(player: &mut Player) {
    if player.has_recorded_move(Direction::Forward) {
        player.clock.set_speed(Speed::Normal);
        return player
            .clock
            .start(PlayRange::Endless, PictureTimer::still(GATHER_US));
    }
    let file = state(player);
    file.is_following = file.is_live;
    if file.is_live {
        player
            .clock
            .start(PlayRange::AwaitingFile, PictureTimer::default());
    } else {
        player.clock.stop();
    }
}

/// Counts for how long the stage has been behind. Returns true while the replay itself is behind,
/// so that the clock has to wait.
pub(super) fn catches_up(player: &mut Player, wall_us: u64) -> bool {
    let file = state(player);
    if !(file.is_replaying && file.is_following) {
        file.catching_up_us = 0;
        file.hurried_us = if file.hurries() {
            file.hurried_us + wall_us
        } else {
            0
        };
        return false;
    }
    file.catching_up_us += wall_us;
    if file.catching_up_us > CATCH_UP_PICTURE_US && file.is_behind() {
        file.catching_up_us = 0;
        go_to_now(player);
        state(player).has_skipped = true;
        player.status.mark_changed();
    } else if file.catching_up_us > GATHER_US {
        player.clock.finish_motion();
    }
    true
}

pub(super) fn play_next(player: &mut Player) {
    if !player.has_recorded_move(Direction::Forward) {
        return await_next(player);
    }
    let file = state(player);
    let newest = file.passages.newest();
    let waiting = file.passages.length() - file.passages.offset_of(file.shown, u64::MAX);
    let timer = if file.hurries() && waiting > BURST_STEPS {
        show_still(player, newest, u64::MAX);
        state(player).has_skipped = true;
        PictureTimer::still(BURST_PICTURE_US)
    } else if file.hurried_us > HURRY_US {
        stage(player, newest);
        state(player).has_skipped = true;
        show_move(player, 1, true)
    } else {
        show_next(player, true)
    };
    start(player, PlayRange::Endless, timer);
}

fn start(player: &mut Player, range: PlayRange, timer: PictureTimer) {
    let speed = if state(player).hurries() {
        Speed::Double
    } else {
        Speed::Normal
    };
    player.clock.set_speed(speed);
    player.clock.start(range, timer);
}

fn stage(player: &mut Player, passage: usize) {
    let file = state(player);
    let (steps, continues) = (file.passages.close(passage), passage == file.shown + 1);
    (file.shown, file.has_skipped) = (passage, false);
    if !file.is_behind() {
        file.hurried_us = 0;
    }
    player.stage_passage(steps, continues);
}

/// Shows the first move of a passage that reaches `steps`, or else its last.
fn show_still(player: &mut Player, passage: usize, steps: u64) {
    player.clock.stop();
    if passage != state(player).shown || player.staging().is_none() {
        stage(player, passage);
    }
    let number = player
        .staging()
        .map_or(0, |staging| staging.move_reaching(steps));
    show_move(player, number, false);
}

fn show_next(player: &mut Player, watch: bool) -> PictureTimer {
    if player.staging().and_then(Staging::next_move).is_none() {
        let next = state(player).shown + 1;
        stage(player, next);
    }
    show_move(player, move_number(player) + 1, watch)
}

fn show_move(player: &mut Player, number: usize, watch: bool) -> PictureTimer {
    let motion_ms = player.show_passage_move(number);
    let sentence = match player.move_line() {
        None => text!(
            "The ensemble is waiting for your client.",
            "集群正在等待你的客户端。"
        ),
        Some(line) if !player.staging().is_some_and(Staging::is_quiet) => line,
        // An armed fault makes no move, but the reader needs to know that it has arrived.
        Some(_) if is_after_readers_command(player) => said_by_engine(player),
        // A move in which nothing happens for this layout must not replace the last sentence that
        // said something.
        Some(_) if state(player).is_following => return PictureTimer::default(),
        Some(line) => line,
    };
    let file = state(player);
    let reading_ms = if file.hurries() {
        0
    } else {
        reading_ms(&sentence)
    };
    file.sentence = sentence;
    PictureTimer::animated(if watch { motion_ms } else { 0 }, reading_ms)
}

fn is_after_readers_command(player: &Player) -> bool {
    let last = player.run.last_command();
    last.is_some_and(|(step, command)| {
        step + 1 == player.run.at() && !matches!(command, Command::Outside { .. })
    })
}

/// The moves of a passage are counted from 1.
fn move_number(player: &Player) -> usize {
    player.staging().map_or(0, Staging::index)
}

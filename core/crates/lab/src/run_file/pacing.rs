//! Decides which move of a growing run is shown next, and for how long.
//!
//! A write takes milliseconds, and its moves take half a minute to read. So a stage that follows the ensemble has three paces: it
//! leaves time to read while nothing else has happened, hurries while a little has, and skips ahead when it falls far behind.

use zablab_sim::world::Command;
use zablab_store::base::Text;
use zablab_view::stage::StageLayout;

use super::passages::Passages;
use crate::playback::{PictureTimer, PlayRange, Speed, reading_ms};
use crate::player::Player;
use crate::staging::Staging;
use crate::story::said_by_engine;
use crate::unit::Direction;

/// The wait between the first news and its first move, in which the rest of a short exchange arrives.
const GATHER_US: u64 = 400_000;
/// If more steps than this are waiting, only their result is shown.
const BURST_STEPS: u64 = 600;
const BURST_PICTURE_US: u64 = 700_000;
/// The stage hurries for this long, and then skips to the newest passage.
const HURRY_US: u64 = 20_000_000;
/// While the replay itself is behind, the stage shows a picture only this often, and leaves it the processor.
const CATCH_UP_PICTURE_US: u64 = 4_000_000;

#[derive(Clone, Debug, Default)]
pub(super) struct Pacing {
    pub(super) passages: Passages,
    /// The number of the passage on the stage.
    shown: usize,
    /// Whether the stage goes on by itself, which includes waiting for news.
    pub(super) is_playing: bool,
    /// Whether the stage keeps up with the ensemble. This stays set while an open menu holds the picture.
    pub(super) is_following: bool,
    /// Whether moves were left out before the passage on the stage.
    pub(super) has_skipped: bool,
    hurried_us: u64,
    catching_up_us: u64,
    pub(super) sentence: Text,
}

impl Pacing {
    pub(super) fn offset(&self, player: &Player) -> u64 {
        self.passages.offset_of(self.shown, player.run.at())
    }

    pub(super) fn has_previous(&self, player: &Player) -> bool {
        self.shown > 0 || move_number(player) > 1
    }

    pub(super) fn has_next(&self, player: &Player) -> bool {
        self.is_behind() || player.staging().and_then(Staging::next_move).is_some()
    }

    const fn is_behind(&self) -> bool {
        self.shown < self.passages.newest()
    }

    pub(super) const fn pause(&mut self, player: &mut Player) {
        (self.is_playing, self.is_following, self.has_skipped) = (false, false, false);
        player.clock.stop();
    }

    /// Shows the result of the newest move. With `follows`, the stage keeps up from there.
    pub(super) fn go_to_end(&mut self, player: &mut Player, follows: bool) {
        self.seek(player, u64::MAX);
        (self.is_playing, self.is_following) = (follows, follows);
    }

    pub(super) fn seek(&mut self, player: &mut Player, offset: u64) {
        self.pause(player);
        let (number, steps) = self.passages.at_offset(offset);
        self.show_still(player, number, steps);
    }

    pub(super) fn step(&mut self, player: &mut Player, direction: Direction, watch: bool) {
        self.pause(player);
        match (direction, move_number(player)) {
            (Direction::Forward, _) if self.has_next(player) => {
                let timer = self.show_next(player, watch);
                player.clock.set_speed(Speed::Normal);
                player.clock.start(PlayRange::ThisMove, timer);
            }
            (Direction::Back, number @ 2..) => {
                self.show_move(player, number - 1, false);
            }
            (Direction::Back, _) if self.shown > 0 => {
                self.show_still(player, self.shown - 1, u64::MAX)
            }
            _ => {}
        }
    }

    pub(super) fn switch_layout(&mut self, player: &mut Player, layout: StageLayout) {
        player.reader.chosen_layout = Some(layout).filter(|it| *it != StageLayout::default());
        let steps = match player.staging().and_then(Staging::next_move) {
            Some(_) => player.run.at(),
            None => u64::MAX,
        };
        player.forget_stage();
        self.show_still(player, self.shown, steps);
    }

    /// Starts the clock if a move is waiting. At the end, playback follows an ensemble that `is_running`, and otherwise pauses.
    pub(super) fn go_on(&mut self, player: &mut Player, is_running: bool) {
        if !self.is_playing || player.clock.is_playing() {
            return;
        }
        if self.has_next(player) {
            player.clock.set_speed(Speed::Normal);
            player
                .clock
                .start(PlayRange::Live, PictureTimer::still(GATHER_US));
        } else {
            (self.is_playing, self.is_following) = (is_running, is_running);
        }
    }

    /// Lets time pass while a part of the file still waits to be replayed.
    pub(super) fn catch_up(&mut self, player: &mut Player, wall_us: u64) {
        self.catching_up_us += wall_us;
        if self.catching_up_us > CATCH_UP_PICTURE_US && self.is_behind() {
            self.go_to_end(player, true);
            (self.catching_up_us, self.has_skipped) = (0, true);
            player.status.mark_changed();
        } else if self.catching_up_us > GATHER_US {
            player.clock.finish_motion();
        }
    }

    pub(super) fn advance(&mut self, player: &mut Player, wall_us: u64) {
        self.catching_up_us = 0;
        let hurries = self.is_following && self.is_behind();
        self.hurried_us = if hurries {
            self.hurried_us + wall_us
        } else {
            0
        };
        if player
            .clock
            .pass(wall_us * player.clock.speed().per_mille() / 1_000)
            .is_none()
        {
            return;
        }
        player.clock.stop();
        player.status.mark_changed();
        if !self.is_playing || !self.has_next(player) {
            return;
        }
        let waiting = self.passages.length() - self.passages.offset_of(self.shown, u64::MAX);
        let timer = if hurries && waiting > BURST_STEPS {
            self.show_still(player, self.passages.newest(), u64::MAX);
            self.has_skipped = true;
            PictureTimer::still(BURST_PICTURE_US)
        } else if self.hurried_us > HURRY_US {
            self.stage(player, self.passages.newest());
            self.has_skipped = true;
            self.show_move(player, 1, true)
        } else {
            self.show_next(player, true)
        };
        player
            .clock
            .set_speed(match self.is_following && self.is_behind() {
                true => Speed::Double,
                false => Speed::Normal,
            });
        player.clock.start(PlayRange::Live, timer);
    }

    fn stage(&mut self, player: &mut Player, number: usize) {
        player.stage_passage(self.passages.close(number), number == self.shown + 1);
        (self.shown, self.has_skipped) = (number, false);
        if !self.is_behind() {
            self.hurried_us = 0;
        }
    }

    /// Shows the first move of a passage that reaches `steps`, or else its last.
    fn show_still(&mut self, player: &mut Player, number: usize, steps: u64) {
        if number != self.shown || player.staging().is_none() {
            self.stage(player, number);
        }
        let number = player.staging().map_or(0, |it| it.move_reaching(steps));
        self.show_move(player, number, false);
    }

    fn show_next(&mut self, player: &mut Player, watch: bool) -> PictureTimer {
        if player.staging().and_then(Staging::next_move).is_none() {
            self.stage(player, self.shown + 1);
        }
        self.show_move(player, move_number(player) + 1, watch)
    }

    fn show_move(&mut self, player: &mut Player, number: usize, watch: bool) -> PictureTimer {
        let motion_ms = player.show_passage_move(number);
        self.sentence = match player.move_line() {
            None => text!(
                "The ensemble is waiting for your client.",
                "集群正在等待你的客户端。"
            ),
            Some(line) if !player.staging().is_some_and(Staging::is_quiet) => line,
            // A fault that is only armed makes no move, but the reader needs to know that it has arrived.
            Some(_) if is_after_readers_command(player) => said_by_engine(player),
            // A move in which nothing happens for this layout must not replace the last sentence that said something.
            Some(_) if self.is_following => return PictureTimer::default(),
            Some(line) => line,
        };
        let reads = !(self.is_following && self.is_behind());
        PictureTimer::animated(
            if watch { motion_ms } else { 0 },
            if reads { reading_ms(&self.sentence) } else { 0 },
        )
    }
}

fn is_after_readers_command(player: &Player) -> bool {
    let last = player.run.last_command();
    last.is_some_and(|(step, it)| {
        step + 1 == player.run.at() && !matches!(it, Command::Outside { .. })
    })
}

/// The moves of a passage are counted from 1.
fn move_number(player: &Player) -> usize {
    player.staging().map_or(0, Staging::index)
}

//! Collects the moments from which figures (exported pictures) are made.
//!
//! A copy of the `Lab` steps through the lesson as a reader would, so a figure matches the stage on the page. It never passes an
//! unanswered question, so it cannot reveal the answer.

use zablab_store::base::Text;
use zablab_view::figure::FigureMoment;

use super::Lab;
use crate::base::unit::Direction;
use crate::features::action::Action;
use crate::playing::controls::{self, questions};
use crate::playing::playback::{PictureTimer, reading_ms};

/// The maximum number of moves in one exported chart or animation.
pub(crate) const FIGURE_MOVES_MAX: usize = 60;

/// The moves from which a reader chooses a range for a figure.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RecentMoves {
    /// The most recent moves, up to the end of the current chapter.
    pub moves: Vec<FigureMoment>,
    /// The index of the first move that leads to the current chapter.
    pub chapter_start: usize,
}

/// A paused copy of a `Lab` in its mode for lessons. It can be stepped through without affecting the original.
pub(super) struct Storyboard {
    pub(super) lab: Lab,
}

impl Storyboard {
    pub(super) fn of(lab: &Lab) -> Self {
        let (position, mut lab) = (lab.position(), lab.clone());
        lab.player.clock.pause();
        lab.jobs.cancel();
        lab.use_script_names(false);
        lab.ask_questions(true);
        lab.player.stage_at(position);
        controls::settle(&mut lab.player);
        Self { lab }
    }

    pub(super) fn recent_moves(mut self) -> RecentMoves {
        self.lab.player.set_resting(false);
        for _ in 0..FIGURE_MOVES_MAX / 2 {
            let moves = self.lab.story_view().moves;
            let leads_on = moves.done > 0 || !moves.can_go_back && moves.of > 0;
            if !leads_on || !self.make_move(Direction::Forward) {
                break;
            }
        }
        let (mut moves, mut way) = (Vec::new(), None);
        while moves.len() < FIGURE_MOVES_MAX {
            if !moves.is_empty() && self.lab.story_view().here {
                way.get_or_insert(moves.len());
            }
            moves.extend(Some(self.present()).filter(|it| !it.line.is_empty()));
            if !self.make_move(Direction::Back) {
                break;
            }
        }
        moves.reverse();
        RecentMoves {
            chapter_start: way.map_or(0, |way| moves.len() - way),
            moves,
        }
    }

    pub(super) fn moves_since(mut self, name: Option<&str>) -> Result<Vec<FigureMoment>, Text> {
        self.lab.player.set_resting(false);
        let (end, last) = (self.lab.position(), self.present());
        match name {
            Some(name) => {
                questions::skip_to(&mut self.lab.player, name);
                self.lab.place_of(name)?;
                self.lab.dispatch(Action::Go(name.to_owned()));
            }
            None => {
                // A script's own chapters would cut a failover off from the write before it.
                let run = &self.lab.player.run;
                let beats = run.branch().timeline.recording().beats.iter();
                let chapters = beats.map(|it| it.at_step).chain(run.script_opening());
                let before = chapters.filter(|it| *it < end.steps + u64::from(end.part));
                self.lab.dispatch(Action::Seek(before.max().unwrap_or(0)));
            }
        }
        let mut moves = Vec::new();
        while self.lab.position() < end && self.make_move(Direction::Forward) {
            if moves.len() == FIGURE_MOVES_MAX {
                return Err(text!(
                    "A figure has at most {most} moves. Let it begin later.",
                    "一张图最多包含 {most} 步，请选一个更晚的起点。";
                    most = FIGURE_MOVES_MAX
                ));
            }
            // If the range ends in the middle of a move, that move is cut short.
            moves.push(match self.lab.position() > end {
                true => last.clone(),
                false => self.present(),
            });
        }
        moves.retain(|it| !it.line.is_empty());
        match moves.is_empty() {
            true => Err(text!(
                "Nothing happens between these two moments. Let the figure begin earlier.",
                "这两个时刻之间没有任何事发生，请选一个更早的起点。"
            )),
            false => Ok(moves),
        }
    }

    /// Goes one move forward or back. Returns false if there is none in that direction.
    fn make_move(&mut self, direction: Direction) -> bool {
        let (before, watch) = (self.lab.position(), false);
        self.lab.dispatch(Action::Move { direction, watch });
        // A chart or a film needs the messages of the last move too.
        self.lab.player.set_resting(false);
        self.lab.position() != before
    }

    pub(super) fn present(&self) -> FigureMoment {
        present(&self.lab)
    }
}

/// What a lab with a stage shows.
pub(super) fn present(lab: &Lab) -> FigureMoment {
    let shot = lab.shot().expect("the story view has a stage");
    let beside = lab.beside();
    let beside = beside.and_then(|it| Some(([it.here, it.there], it.shot?)));
    let other_ms = beside.as_ref().map_or(0, |(_, it)| it.motion_ms());
    let line = lab.player.move_line().unwrap_or_default();
    FigureMoment {
        hold_ms: PictureTimer::animated(shot.motion_ms().max(other_ms), reading_ms(&line))
            .hold_ms(),
        text: lab.story_view().plain(),
        shot,
        beside,
        line,
    }
}

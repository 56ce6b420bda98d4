//! Switches the stage to another layout, without leaving the moment that it shows.

use zablab_sim::history::Beat;
use zablab_sim::world::End;
use zablab_view::moves::MovePosition;
use zablab_view::stage::{Presentation, StageLayout};

use super::{Pace, Player};
use crate::playing::playback::{PictureTimer, PlayRange};
use crate::playing::reader::LayoutChoice;

impl Player {
    pub(crate) fn layout(&self) -> StageLayout {
        self.reader.layout_of(&self.run, self.chapter_of_layout())
    }

    /// The chapter whose layout the present moment has.
    fn chapter_of_layout(&self) -> Option<&Beat> {
        let (run, place, at) = (&self.run, self.place(), self.position());
        // Several chapters can stop at one step, each with its own layout.
        let reached = place.chapters_reached().pop();
        let is_past = at.part > 0 || run.shown() != 0 && at.steps == run.own_start();
        let mut beats = run.branch().whole().timeline.recording().beats.iter();
        reached
            .filter(|_| !place.is_on_the_way && run.shown() == 0)
            .or_else(|| beats.find(|it| at.steps + u64::from(is_past) <= it.at_step))
            .or_else(|| self.reader.left_chapter(run))
    }

    pub(crate) fn shows_clients_view(&self) -> bool {
        self.mode().has_stage() && self.layout() == StageLayout::Clients
    }

    /// The servers and clients that the open answer names.
    pub(super) fn named_by_answer(&self) -> Vec<End> {
        let open = self.why.as_ref().and_then(|it| it.opened());
        open.map(|it| it.named.clone()).unwrap_or_default()
    }

    pub(super) fn presentation(&mut self) -> Presentation {
        Presentation {
            layout: self.layout(),
            consoles: if self.shows_consoles() {
                self.open_consoles()
            } else {
                Vec::new()
            },
            highlighted: match self.layout() {
                StageLayout::Messages => self.highlighter.steps(&self.run),
                _ => None,
            },
        }
    }

    /// Builds the moves anew, and lets playback go on to where it was heading.
    pub(crate) fn rebuild_stage(&mut self, here: MovePosition) {
        if self.pace() == Pace::Writing {
            self.stage_moment(false);
            return;
        }
        let (end, was_playing) = (self.end_of_way(), self.clock.is_playing());
        if let Some((_, last)) = self.stage_way(here, end.unwrap_or(here.steps)) {
            self.clock
                .start(PlayRange::ToMove(last), PictureTimer::animated(0, 0));
            if !was_playing {
                self.clock.pause();
            }
        }
    }

    /// What to store when the reader picks this layout. Picking the author's own stores none, which
    /// lets the later chapters choose again. A server's tab changes only the server.
    pub(crate) fn choice_for(&self, layout: StageLayout) -> LayoutChoice {
        let (mut choice, chapter) = (self.reader.layout_choice.clone(), self.chapter_of_layout());
        if let Some(server) = layout.server() {
            choice.tab = Some((server, chapter.cloned()));
            if self.layout().is_storage() {
                return choice;
            }
        }
        let authored = self.reader.authored_layout(&self.run, chapter);
        LayoutChoice {
            layout: Some(layout).filter(|it| !it.is_like(authored)),
            restore: None,
            ..choice
        }
    }

    pub(crate) fn switch_layout(&mut self, chosen: LayoutChoice) {
        let before = std::mem::replace(&mut self.reader.layout_choice, chosen);
        if self.reader.layout_choice == before || self.staging().is_none() {
            return;
        }
        let is_between_stops =
            self.pace() != Pace::Writing && self.staging().is_some_and(|it| !it.is_at_stop());
        self.rebuild_stage(MovePosition::after(self.run.at()));
        if is_between_stops
            && self.place().chapters().next().is_none()
            && let Some(staging) = self.staging_mut()
        {
            staging.pass_through_here();
        }
    }
}

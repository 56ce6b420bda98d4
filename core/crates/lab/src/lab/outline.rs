//! The outline of the run, for the strip above the stage and for slides.

use zablab_view::episodes::PhaseStrip;
use zablab_view::moves::MovePosition;

use super::Lab;
use super::figure::Storyboard;
use crate::base::anchor::Anchor;
use crate::features::action::Action;
use crate::playing::controls::phases::PhaseAction;
use crate::playing::outline::{self, ListedEpisode};
use crate::playing::player::Pace;

/// After this many fragments, a slide goes on by chapter.
const FRAGMENTS_MAX: usize = 200;

impl Lab {
    pub fn phase_strip(&self) -> Option<PhaseStrip> {
        (!self.replaces_stage()).then(|| outline::strip(&self.player))?
    }

    pub fn episodes_so_far(&self) -> Vec<ListedEpisode> {
        outline::episodes_so_far(&self.player)
    }

    /// The moments at which a script's main button stops, from the opening or from here.
    pub(super) fn ends_of_phases(&self, is_beginning: bool) -> Vec<String> {
        let mut lab = Storyboard::of(self).lab;
        if is_beginning {
            lab.go_to_opening();
        }
        let end = MovePosition::after(lab.player.run.branch().timeline.len());
        let mut moments = vec![lab.position()];
        while lab.position() < end {
            let (run, before) = (&lab.player.run, lab.position());
            let chapter = run.next_chapter(run.at()).unwrap_or(end.steps);
            let by_phase = lab.player.pace() == Pace::Moves && moments.len() < FRAGMENTS_MAX;
            lab.dispatch(match by_phase {
                true => Action::Phase(PhaseAction::Next { watch: false }),
                false => Action::Seek(chapter),
            });
            if lab.position() <= before {
                break;
            }
            moments.push(lab.position());
        }
        let name = |it: MovePosition| match it.part {
            0 => Anchor::Step(it.steps).to_string(),
            part => Anchor::Part(it.steps, part).to_string(),
        };
        moments.into_iter().map(name).collect()
    }
}

//! What a front end reads to show the controls of the sandbox.

use zablab_sim::protocol::Profile;
use zablab_view::live::{Measure, WriteStrip};
use zablab_view::stage::StageLayout;

use super::Lab;
use crate::content::gallery::sandbox_with_clients;
use crate::content::group::Group;
use crate::features::action::{Action, Speed};
use crate::features::write_form::WriteForm;
use crate::playing::player::Pace;
use crate::run::Origin;

impl Lab {
    pub fn is_sandbox(&self) -> bool {
        self.player.mode().is_sandbox()
    }

    /// The layout in which the stage shows the present moment.
    pub fn layout(&self) -> StageLayout {
        self.player.layout()
    }

    /// The layout that a link has to name, because its lesson or its script does not.
    pub(crate) fn linked_layout(&self) -> Option<StageLayout> {
        // An experiment chooses the layout of its run, which must not become that of the lesson.
        let player = (self.experiment_behind()).map_or(&self.player, |_| self.linked_player());
        let (run, choice) = (&player.run, &player.reader.layout_choice);
        let shown = player.layout();
        let is_chosen = choice.layout.is_some() || choice.restore_in(run).is_some();
        match run.origin() {
            // An address holds for all chapters, which may be about different servers.
            Origin::Lesson
                if choice.tab.is_none() && choice.layout.is_some_and(StageLayout::is_storage) =>
            {
                choice.layout
            }
            _ if is_chosen => Some(shown),
            _ if run.lesson().is_some() => None,
            Origin::Script => Some(shown).filter(|it| run.layout_as_script() != Some(*it)),
            _ => Some(shown).filter(|it| *it != StageLayout::Servers),
        }
    }

    /// Whether a client keeps writing, so that playback has no end.
    pub fn keeps_writing(&self) -> bool {
        self.player.pace() == Pace::Writing
    }

    pub const fn speed(&self) -> Speed {
        self.player.clock.speed()
    }

    pub fn write_form(&self) -> Option<WriteForm<'_>> {
        WriteForm::of(&self.player)
    }

    /// Keeps what the form's fields hold, so that the menus write the same.
    pub fn set_write_fields(&mut self, path: String, value: String) {
        (self.player.draft.path, self.player.draft.value) = (path, value);
    }

    /// Whether playback goes on by itself, which it does not after the animation of a single step.
    pub fn plays_on(&self) -> bool {
        self.player.clock.plays_on()
    }

    /// Whether an action will show its first step and wait; see [`Action::StayPaused`].
    pub const fn stays_paused(&self) -> bool {
        self.player.clock.stays_paused
    }

    pub fn write_strip(&self) -> Option<WriteStrip> {
        let run = &self.player.run;
        WriteStrip::of(&run.branch().index.live, run.world()?)
    }

    /// A measure over the last 20 seconds of steady writing.
    pub fn recent(&self, measure: Measure) -> Option<f64> {
        let run = &self.player.run;
        run.branch().index.live.recent(measure, run.world()?)
    }

    /// The number of voters with which the run began.
    pub fn first_voters(&self) -> usize {
        self.player
            .run
            .branch()
            .timeline
            .world()
            .config()
            .ensemble
            .voters
            .len()
    }

    /// The action that starts a sandbox of 3, 5 or 7 voters, with the observers and the release of this one.
    pub fn resized_sandbox(&self, voters: u8) -> Action {
        let config = self.player.run.branch().timeline.world().config();
        match (config.ensemble.observers.len() as u8, config.profile) {
            (0, Profile::Zablab) => Action::Open(format!("playground-{voters}")),
            (observers, profile) => {
                Action::Load(sandbox_with_clients(voters, observers, profile.name()))
            }
        }
    }

    /// Whether the story view has an edit to undo. Having come here from another lesson does not count.
    pub fn can_undo_own(&self) -> bool {
        let run = &self.player.run;
        run.state_before_edit().is_some_and(|before| {
            let lesson = before.lesson.as_ref();
            match self.is_sandbox() {
                true => lesson.is_none_or(|it| it.group == Some(Group::Sandbox)),
                false => run.branch().source.is_none() && lesson == run.lesson(),
            }
        })
    }
}

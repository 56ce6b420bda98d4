//! Shows a run file of `zablab live`: a saved one, or the growing one of a running ensemble.
//!
//! Only the file adds steps to this run. The reader's faults become script lines, which the front end sends to the ensemble, and
//! which come back in the file. The run that was open before waits behind this one, and links and saved runs keep describing it,
//! so they never hold what a real client has sent.

pub(crate) mod faults;
mod pacing;
mod passages;
mod view;

use std::mem;

use zablab_script::live::{ReplayProgress, RunReplay};
use zablab_script::scenario::Images;
use zablab_sim::history::Keep;
use zablab_sim::world::Client;
use zablab_store::base::Text;

use self::pacing::Pacing;
use crate::action::Action;
use crate::notice::NoticeKind;
use crate::player::Player;
use crate::run::{BranchIndex, BranchState};
use crate::work::{Work, WorkKind};

pub use self::view::{RunFileState, RunFileView};

/// What a front end has to tell about the open run file.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum RunFileInput {
    /// The next piece of the file.
    Text(String),
    /// Nothing more will come.
    End,
    WrongToken,
    /// The reader returns to the newest moment.
    Now,
    /// The reader goes to this [`RunFileView::offset`].
    Seek(u64),
    /// The ensemble has not performed a line, for this reason.
    Refused(Text),
}

#[derive(Clone, Debug)]
pub(crate) struct RunFile {
    /// The name of a saved file, or `None` for a running ensemble.
    name: Option<String>,
    replay: RunReplay,
    progress: ReplayProgress,
    lines: usize,
    /// Whether the replay has changed something that the front end has not been told to render.
    has_news: bool,
    is_token_wrong: bool,
    /// The index until the run is shown. Then its branch has it.
    index: BranchIndex,
    /// The earlier run, once this one has taken its place.
    behind: Option<Player>,
    pacing: Pacing,
    unsent: Vec<String>,
}

impl RunFile {
    pub(crate) fn new(name: Option<String>, images: Images) -> Self {
        Self {
            name,
            replay: RunReplay::new(Keep::Everything).with_images(images),
            progress: ReplayProgress::NeedsInput,
            lines: 0,
            has_news: false,
            is_token_wrong: false,
            index: BranchIndex::default(),
            behind: None,
            pacing: Pacing::default(),
            unsent: Vec::new(),
        }
    }

    pub(crate) fn close(self, player: &mut Player) {
        if let Some(behind) = self.behind {
            player.return_to(behind);
        }
    }

    pub(crate) const fn behind(&self) -> Option<&Player> {
        self.behind.as_ref()
    }

    const fn is_shown(&self) -> bool {
        self.behind.is_some()
    }

    pub(crate) const fn is_busy(&self) -> bool {
        matches!(self.progress, ReplayProgress::More)
    }

    const fn is_running(&self) -> bool {
        self.name.is_none()
            && matches!(
                self.progress,
                ReplayProgress::More | ReplayProgress::NeedsInput
            )
    }

    pub(crate) const fn is_playing(&self) -> bool {
        self.pacing.is_playing
    }

    /// A fault happens now, so it is not offered on a picture of the past.
    pub(crate) const fn takes_faults(&self) -> bool {
        self.is_running() && self.pacing.is_following
    }

    pub(crate) fn take_unsent(&mut self) -> Vec<String> {
        mem::take(&mut self.unsent)
    }

    pub(crate) fn take(&mut self, player: &mut Player, input: RunFileInput) {
        match input {
            RunFileInput::Text(text) => {
                self.lines += text.lines().count();
                self.replay.feed(&text);
                return self.wake();
            }
            RunFileInput::End | RunFileInput::WrongToken => {
                self.is_token_wrong = matches!(input, RunFileInput::WrongToken);
                self.replay.end_of_input();
                self.wake();
            }
            RunFileInput::Refused(why) => player.status.say(NoticeKind::Refused, why),
            _ if !self.is_shown() => {}
            RunFileInput::Now => self.pacing.go_to_end(player, self.is_running()),
            RunFileInput::Seek(offset) => self.pacing.seek(player, offset),
        }
        player.status.mark_changed();
    }

    fn wake(&mut self) {
        if matches!(self.progress, ReplayProgress::NeedsInput) {
            self.progress = ReplayProgress::More;
        }
    }

    /// Every action that is not listed here would edit the run or simulate beyond the file, and does nothing.
    pub(crate) fn act(&mut self, player: &mut Player, action: Action) {
        let (is_running, takes_faults) = (self.is_running(), self.takes_faults());
        let pacing = &mut self.pacing;
        match action {
            Action::Layout(layout) if self.behind.is_none() => player.switch_layout(layout),
            _ if self.behind.is_none() => {}
            Action::Layout(layout) => pacing.switch_layout(player, layout),
            Action::Pause => pacing.pause(player),
            Action::Hold => {
                pacing.is_playing = false;
                player.clock.stop();
            }
            Action::Play => {
                if !is_running && !pacing.has_next(player) {
                    pacing.seek(player, 0);
                }
                pacing.is_playing = true;
            }
            Action::Move { direction, watch } => pacing.step(player, direction, watch),
            Action::Act { operation, .. } if takes_faults && faults::is_offered(&operation) => {
                self.unsent.extend(faults::lines(
                    player.run.branch().timeline.world(),
                    &operation,
                ));
                // The reader expects the fault as the next move.
                pacing.go_to_end(player, true);
            }
            _ => {}
        }
        pacing.go_on(player, is_running);
    }

    pub(crate) fn advance(&mut self, player: &mut Player, wall_us: u64) {
        match self.is_busy() && self.pacing.is_following {
            true => self.pacing.catch_up(player, wall_us),
            false => self.pacing.advance(player, wall_us),
        }
        self.pacing.go_on(player, self.is_running());
    }

    /// Replays at most `steps` steps. Returns true while there is more to do.
    pub(crate) fn work(&mut self, player: &mut Player, steps: u64) -> bool {
        if !self.is_busy() {
            return false;
        }
        if self.is_shown() {
            self.extend(player, steps);
        } else {
            self.load(player, steps);
        }
        self.is_busy()
    }

    pub(crate) fn loading(&self) -> Option<Work> {
        let timeline = self.replay.timeline();
        (self.is_busy() && !self.is_shown()).then(|| Work {
            kind: WorkKind::Script,
            line: self.replay.line(),
            lines: self.lines as u32,
            steps: timeline.map_or(0, |it| it.len()),
            now_us: timeline.map_or(0, |it| it.now().0),
        })
    }

    /// Replays what has come so far, and then shows its end.
    fn load(&mut self, player: &mut Player, steps: u64) {
        player.status.mark_changed();
        self.progress = self.replay.advance(steps, &mut self.index);
        let Some(timeline) = self.replay.timeline() else {
            return;
        };
        self.pacing.passages.extend(timeline, &self.index);
        if self.is_busy() {
            return;
        }
        if self.is_running() && !timeline.world().clients().iter().any(Client::is_outside) {
            self.pacing.passages.add_rest();
        }
        // A new player prints its run as a script, which is quick only while the run is empty.
        let mut own = Player::new(BranchState::main(
            timeline.fork_at(0),
            BranchIndex::default(),
        ));
        own.reader.set_story(true);
        own.reader.chosen_layout = player.reader.chosen_layout;
        own.run.branch_mut().index = mem::take(&mut self.index);
        self.swap_timelines(own.run.branch_mut());
        self.behind = Some(player.clone());
        player.return_to(own);
        self.pacing.go_to_end(player, self.is_running());
    }

    fn extend(&mut self, player: &mut Player, steps: u64) {
        let news = |it: &Self| {
            (
                it.pacing.passages.newest(),
                it.is_running(),
                it.replay.difference().is_some(),
            )
        };
        let (before, branch) = (news(self), player.run.branch_mut());
        self.swap_timelines(branch);
        self.progress = self.replay.advance(steps, &mut branch.index);
        self.swap_timelines(branch);
        self.pacing.passages.extend(&branch.timeline, &branch.index);
        self.pacing.go_on(player, self.is_running());
        // A render after every slice would take more time than the replay.
        self.has_news |= news(self) != before;
        if !self.is_busy() && mem::take(&mut self.has_news) {
            player.status.mark_changed();
        }
    }

    /// The replay has the timeline while it adds steps, and the branch at all other times.
    fn swap_timelines(&mut self, branch: &mut BranchState) {
        if let Some(timeline) = self.replay.timeline_mut() {
            mem::swap(timeline, &mut branch.timeline);
        }
    }
}

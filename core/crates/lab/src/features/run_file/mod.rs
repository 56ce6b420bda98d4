//! Shows a run file of `zablab live`: a saved one, or the growing one of a running ensemble.
//!
//! Only the file adds steps to this run. The reader's faults become script lines, which the front end sends to the ensemble, and
//! which come back in the file. The run that was open before waits behind this one, and links and saved runs keep describing it,
//! so they never hold what a real client has sent.

pub(crate) mod faults;
mod view;

use std::mem;

use zablab_script::live::{ReplayProgress, RunReplay};
use zablab_script::scenario::Images;
use zablab_sim::history::Keep;
use zablab_sim::world::Client;
use zablab_store::base::Text;
use zablab_view::inspect::Operation;

use crate::base::notice::NoticeKind;
use crate::base::work::{Work, WorkKind};
use crate::features::map::Maps;
use crate::playing::controls::recording;
use crate::playing::player::{Passages, Player, Recording};
use crate::run::{BranchIndex, BranchState};

pub use self::view::{RunFileState, RunFileView};

/// What a front end has to tell about the open run file.
#[derive(Clone, Debug, PartialEq, Eq)]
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
    /// The reader returns to the fault of a map's cell.
    Fault,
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
    /// The player takes over the index and the passages once the run is shown.
    index: BranchIndex,
    passages: Passages,
    /// The earlier run, once this one has taken its place.
    behind: Option<Player>,
    maps_behind: Maps,
    unsent: Vec<String>,
}

/// What a growing file can change on the screen while the picture stays.
#[derive(PartialEq)]
struct News {
    newest_passage: Option<usize>,
    is_running: bool,
    differs: bool,
    seconds_behind: u64,
}

impl RunFile {
    pub(crate) fn new(name: Option<String>, images: Images, maps_behind: Maps) -> Self {
        Self {
            name,
            replay: RunReplay::new(Keep::Everything).with_images(images),
            progress: ReplayProgress::NeedsInput,
            lines: 0,
            has_news: false,
            is_token_wrong: false,
            index: BranchIndex::default(),
            behind: None,
            maps_behind,
            passages: Passages::default(),
            unsent: Vec::new(),
        }
    }

    pub(crate) fn close(mut self, player: &mut Player) -> Maps {
        if let Some(behind) = self.behind {
            let edition = behind.run.edition();
            player.return_to(behind);
            self.maps_behind.renumber(edition, player.run.edition());
        }
        self.maps_behind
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

    pub(crate) fn take_unsent(&mut self) -> Vec<String> {
        mem::take(&mut self.unsent)
    }

    pub(crate) fn take(&mut self, player: &mut Player, input: RunFileInput) {
        match input {
            RunFileInput::Text(text) => {
                self.lines += text.lines().count();
                self.replay.feed(&text);
                return self.wake(player);
            }
            RunFileInput::End | RunFileInput::WrongToken => {
                self.is_token_wrong = matches!(input, RunFileInput::WrongToken);
                self.replay.end_of_input();
                self.wake(player);
            }
            RunFileInput::Refused(why) => player.status.say(NoticeKind::Refused, why),
            _ if !self.is_shown() => {}
            RunFileInput::Now => recording::go_to_now(player),
            RunFileInput::Fault => self.go_to_fault_or_end(player),
            RunFileInput::Seek(offset) => recording::seek(player, offset),
        }
        player.status.mark_changed();
    }

    fn wake(&mut self, player: &mut Player) {
        if matches!(self.progress, ReplayProgress::NeedsInput) {
            self.progress = ReplayProgress::More;
        }
        self.report_to(player);
    }

    fn report_to(&self, player: &mut Player) {
        if let Some(file) = &mut player.recording {
            (file.is_live, file.is_replaying) = (self.is_running(), self.is_busy());
        }
    }

    /// Queues a fault for the running ensemble.
    pub(crate) fn send(&mut self, player: &mut Player, operation: &Operation) {
        if player.takes_live_faults() && faults::is_offered(operation) {
            self.unsent.extend(faults::lines(
                player.run.branch().timeline.world(),
                operation,
            ));
            // The reader expects the fault as the next move.
            recording::go_to_now(player);
        }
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

    /// Replays what has come so far, and then shows its fault or else its end.
    fn load(&mut self, player: &mut Player, steps: u64) {
        player.status.mark_changed();
        self.progress = self.replay.advance(steps, &mut self.index);
        let Some(timeline) = self.replay.timeline() else {
            return;
        };
        self.passages.extend(timeline, &self.index);
        if self.is_busy() {
            return;
        }
        if self.is_running() && !timeline.world().clients().iter().any(Client::is_outside) {
            self.passages.add_rest();
        }
        // A new player prints its run as a script, which is quick only while the run is empty.
        let mut own = Player::new(BranchState::main(
            timeline.fork_at(0),
            BranchIndex::default(),
        ));
        own.run.mark_as_run_file();
        own.reader.set_story(true);
        own.reader.layout_choice = player.reader.layout_choice.clone();
        own.run.branch_mut().index = mem::take(&mut self.index);
        self.swap_timelines(own.run.branch_mut());
        own.recording = Some(Recording {
            passages: mem::take(&mut self.passages),
            ..Recording::default()
        });
        self.report_to(&mut own);
        self.behind = Some(player.clone());
        player.return_to(own);
        self.go_to_fault_or_end(player);
    }

    fn go_to_fault_or_end(&self, player: &mut Player) {
        match self.replay.fault() {
            Some((steps, _)) => recording::go_to_step(player, steps),
            None => recording::go_to_now(player),
        }
    }

    fn extend(&mut self, player: &mut Player, steps: u64) {
        let before = self.news(player);
        let branch = player.run.branch_mut();
        self.swap_timelines(branch);
        self.progress = self.replay.advance(steps, &mut branch.index);
        self.swap_timelines(branch);
        if let Some(file) = &mut player.recording {
            file.passages.extend(&branch.timeline, &branch.index);
        }
        self.report_to(player);
        recording::wake(player);
        // A render after every slice would take more time than the replay.
        self.has_news |= self.news(player) != before;
        if !self.is_busy() && mem::take(&mut self.has_news) {
            player.status.mark_changed();
        }
    }

    fn news(&self, player: &Player) -> News {
        News {
            newest_passage: player.recording.as_ref().map(|file| file.passages.newest()),
            is_running: self.is_running(),
            differs: self.replay.difference().is_some(),
            seconds_behind: view::seconds_behind(player),
        }
    }

    /// The replay has the timeline while it adds steps, and the branch at all other times.
    fn swap_timelines(&mut self, branch: &mut BranchState) {
        if let Some(timeline) = self.replay.timeline_mut() {
            mem::swap(timeline, &mut branch.timeline);
        }
    }
}

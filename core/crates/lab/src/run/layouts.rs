//! The layouts that the author of a lesson or a script has chosen, or that follow from what they
//! wrote.

use std::sync::Arc;

use zablab_sim::history::{Beat, Recorded, Timeline};
use zablab_sim::protocol::Switch;
use zablab_sim::world::command::DamageKind;
use zablab_sim::world::vault::VaultOrder;
use zablab_sim::world::{Command, Outcome, Step};
use zablab_store::base::ServerId;
use zablab_view::stage::{StageLayout, Story, default_storage_server, is_about_storage};

use super::{Origin, Run};
use crate::base::script_head;
use crate::content::lesson::Lesson;
use crate::content::lesson::drawn::Detail;

/// What a script says about layouts. It is noted when the script is loaded, so that the reader's
/// commands change nothing.
#[derive(Clone, Debug, Default)]
pub(crate) struct ScriptLayout {
    /// The layout in a comment `# layout: WORD`.
    named: Option<StageLayout>,
    is_about_storage: bool,
    server: Option<ServerId>,
    /// The steps of the chapters at which a server loses a whole file.
    file_losses: Arc<[(u64, ServerId)]>,
}

impl ScriptLayout {
    pub(super) fn of(script: &str, timeline: &Timeline) -> Self {
        let recording = timeline.recording();
        let end = recording.beats.last().map_or(0, |it| it.at_step);
        let commands = recording.commands[..recording.commands_before(end)].iter();
        let losses = commands.filter(|it| loses_file(it, timeline));
        Self {
            named: script_head::layout(script).map(|(_, it)| it),
            is_about_storage: is_about_storage(timeline),
            server: Some(default_storage_server(timeline)),
            file_losses: losses
                .filter_map(|it| Some((it.at_step, it.command.server()?)))
                .collect(),
        }
    }
}

impl Run {
    /// The layout in which a chapter is shown unless the reader chooses another.
    pub(crate) fn authored_layout(&self, chapter: Option<&Beat>) -> StageLayout {
        let script = self.script_layout();
        let layout = match self.lesson() {
            Some(lesson) => chapter
                .and_then(|it| self.chapter_layout(lesson, &it.name))
                .or(lesson.layout),
            None => {
                let is_storage = script.is_about_storage && self.origin() == Origin::Script;
                (script.named).or(is_storage.then_some(StageLayout::Storage(None)))
            }
        };
        layout.unwrap_or_default()
    }

    /// Gives a storage view the default server, unless it names one that the run has.
    pub(crate) fn with_server(&self, layout: StageLayout) -> StageLayout {
        let StageLayout::Storage(named) = layout else {
            return layout;
        };
        let config = &self.branch().timeline.recording().config;
        let server = config.machines().find(|it| Some(*it) == named);
        StageLayout::Storage(server.or(self.script_layout().server).or(Some(ServerId(1))))
    }

    /// The layout in which others get the shown branch as a plain script. The reader's own run is
    /// printed anew, without comments, and has `None` if its commands would decide.
    pub(crate) fn layout_as_script(&self) -> Option<StageLayout> {
        match (self.lesson(), &self.branch().source) {
            (None, Some(_)) => Some(self.with_server(self.authored_layout(None))),
            _ => (!is_about_storage(&self.branch().timeline)).then_some(StageLayout::Servers),
        }
    }

    fn script_layout(&self) -> &ScriptLayout {
        &self.branches()[0].whole().script_layout
    }

    /// Returns `None` for a chapter that has the layout of its lesson.
    fn chapter_layout(&self, lesson: &Lesson, id: &str) -> Option<StageLayout> {
        let shown = lesson.chapters.get(id)?.spotlight.split_whitespace();
        let is_close_up = shown.clone().any(|word| {
            word.eq_ignore_ascii_case(Story::BYTES) || word.eq_ignore_ascii_case(Story::CLOCK)
        });
        let owner = shown.clone().find_map(|word| {
            let (server, part) = word.split_once('/')?;
            let is_file = part.starts_with("log.") || part.starts_with("snapshot.");
            StageLayout::storage_of(server).filter(|_| is_file || is_close_up)
        });
        let usual = lesson.layout.and_then(StageLayout::server);
        let storage = owner.unwrap_or(StageLayout::Storage(usual));
        let own = lesson.chapter_layouts.iter().find(|(it, _)| it == id);
        match (own.map(|(_, it)| *it), lesson.layout) {
            (Some(StageLayout::Storage(None)), _) | (None, Some(StageLayout::Storage(_))) => {
                Some(storage)
            }
            (Some(own), _) => Some(own),
            _ if is_close_up => Some(storage),
            (None, Some(_)) => None,
            _ if owner.is_some() || shown.clone().any(|it| self.has_backup(it)) => Some(storage),
            _ => self.layout_of_way(lesson, id),
        }
    }

    fn has_backup(&self, name: &str) -> bool {
        let timeline = &self.branches()[0].whole().timeline;
        let mut commands = timeline.recording().commands.iter();
        // A backup that was deleted is no longer in the vault.
        timeline.world().vault().get(name).is_some()
            || commands
                .any(|it| matches!(&*it.command, Command::Vault(it) if it.backup() == Some(name)))
    }

    /// The storage view, if the way to a chapter has something that no other view draws: the replay
    /// of a backup, or the loss of a file in a lesson that is about files and has no backups.
    fn layout_of_way(&self, lesson: &Lesson, id: &str) -> Option<StageLayout> {
        let timeline = &self.branches()[0].whole().timeline;
        let recording = timeline.recording();
        let end = self.branches()[0].whole().beat(id)?;
        let start = recording.beats.iter().rfind(|it| it.at_step < end)?.at_step;
        let way = recording.commands_before(start)..recording.commands_before(end);
        if (recording.commands[way].iter()).any(|it| replays_backup(&it.command)) {
            return Some(StageLayout::Storage(None));
        }
        let mut losses = self.script_layout().file_losses.iter();
        let (_, server) = losses.find(|(at, _)| (start..end).contains(at))?;
        let has_backups = timeline.world().vault().iter().next().is_some();
        (lesson.drawn.has(Detail::Files) && !has_backups)
            .then_some(StageLayout::Storage(Some(*server)))
    }
}

/// Whether the command is a restore or a trial restore.
pub(crate) const fn replays_backup(command: &Command) -> bool {
    matches!(
        command,
        Command::Vault(VaultOrder::Restore(_) | VaultOrder::Verify(_))
    )
}

fn loses_file(done: &Recorded, timeline: &Timeline) -> bool {
    let loses_name = |step: &Step| {
        let is_it = |it: &Outcome| match it {
            Outcome::Died {
                lost: Some(lost), ..
            } => !lost.names.is_empty(),
            _ => false,
        };
        step.outcomes.iter().any(is_it)
    };
    let forces_names = timeline.world().config().switches.on(Switch::SyncDirectory);
    match &*done.command {
        Command::Purge { .. } => true,
        Command::Crash { .. } | Command::PowerLoss { .. } if !forces_names => {
            let steps = timeline.steps(done.at_step..done.at_step + 1);
            steps.iter().any(loses_name)
        }
        command => command.class().damage() == Some(DamageKind::Deleted),
    }
}

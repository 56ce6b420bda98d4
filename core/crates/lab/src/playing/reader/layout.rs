//! Decides which steps are shown in which layout. The choice of the reader or the address
//! comes first, then the chapter's, then that of the lesson or the script.

use zablab_sim::history::{Beat, Recorded, Timeline};
use zablab_sim::world::Command;
use zablab_sim::world::vault::VaultOrder;
use zablab_store::base::ServerId;
use zablab_view::stage::{Layouts, StageLayout};

use super::ReaderState;
use crate::run::{Origin, Run};

/// What the reader or the address has chosen instead of the author's layouts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LayoutChoice {
    /// The layout of all chapters.
    pub(crate) layout: Option<StageLayout>,
    /// The server whose tab was pressed last, and the chapter in which that was.
    pub(crate) tab: Option<(ServerId, Option<Beat>)>,
    /// The restore that the reader has asked for since their last switch. It brings the storage
    /// view only while it is part of the shown run, so every way of taking it back also leaves that
    /// view.
    pub(crate) restore: Option<Recorded>,
}

impl LayoutChoice {
    pub(crate) fn everywhere(layout: StageLayout) -> Self {
        Self {
            layout: Some(layout),
            ..Self::default()
        }
    }

    pub(crate) fn restore_in(&self, run: &Run) -> Option<&Command> {
        let (restore, branch) = (self.restore.as_ref()?, run.branch());
        let recording = branch.timeline.recording();
        let done = (recording.commands).get(recording.commands_before(restore.at_step));
        (done == Some(restore) && branch.source.is_none()).then_some(&restore.command)
    }
}

impl ReaderState {
    /// A storage view always names its server.
    pub(crate) fn layout_of(&self, run: &Run, chapter: Option<&Beat>) -> StageLayout {
        let (choice, authored) = (&self.layout_choice, self.authored_layout(run, chapter));
        let (layout, restore) = (choice.layout.unwrap_or(authored), choice.restore_in(run));
        if !layout.is_storage() && restore.is_none() {
            return layout;
        }
        // The text of another chapter speaks of the server that its author has chosen.
        let is_told =
            run.origin() == Origin::Lesson && choice.layout.is_none() && authored.is_storage();
        let tab = (choice.tab.as_ref()).filter(|(_, at)| !is_told || at.as_ref() == chapter);
        let tab = tab.map(|(server, _)| *server);
        let server = tab.or(layout.server()).or(authored.server());
        let shown = run.with_server(StageLayout::Storage(server));
        match restore {
            Some(Command::Vault(VaultOrder::Restore(order)))
                if tab.is_none() && !order.to.iter().any(|it| Some(*it) == shown.server()) =>
            {
                run.with_server(StageLayout::Storage(order.to.first().copied()))
            }
            _ => shown,
        }
    }

    /// In a task, the reader must reach every server and client, which the storage view does not
    /// draw.
    pub(crate) fn authored_layout(&self, run: &Run, chapter: Option<&Beat>) -> StageLayout {
        match run.authored_layout(chapter) {
            StageLayout::Storage(_) if self.task_start(run).is_some() => StageLayout::Servers,
            layout => layout,
        }
    }

    /// `timeline` is that of the shown branch, or of the run beside it.
    pub(crate) fn layouts(&self, run: &Run, timeline: &Timeline) -> Layouts {
        let beats = timeline.recording().beats.iter();
        let chapters = beats.map(|it| (it.at_step, self.layout_of(run, Some(it))));
        Layouts {
            chapters: chapters.collect(),
            rest: self.layout_of(run, self.left_chapter(run)),
        }
    }

    /// The chapter in which a run of the reader's own began, and whose layout it keeps.
    pub(crate) fn left_chapter<'a>(&self, run: &'a Run) -> Option<&'a Beat> {
        let at = run.branch().departure()?;
        let beats = &run.branches()[0].whole().timeline.recording().beats;
        let later = &beats[beats.partition_point(|it| it.at_step < at)..];
        let turned = later.get(self.way_back(run, Some(at)).chapters_turned);
        turned.filter(|it| it.at_step == at).or(later.first())
    }

    /// The number of steps before the reader's own commands, if there are any.
    pub(crate) fn own_from(&self, run: &Run) -> Option<u64> {
        match run.origin() {
            Origin::Script | Origin::RunFile if run.branch().source.is_some() => None,
            Origin::Script if run.shown() == 0 => run.chapter_steps().last().or(Some(0)),
            Origin::Script | Origin::RunFile => Some(run.own_start()),
            Origin::Lesson | Origin::Sandbox => self.unplanned_from(run),
        }
    }

    pub(crate) fn unplanned_from(&self, run: &Run) -> Option<u64> {
        let branch = run.branch();
        match run.origin() {
            Origin::Sandbox => Some(branch.timeline.recording().beats.first()?.at_step),
            Origin::Script | Origin::RunFile => Some(0),
            Origin::Lesson => {
                let is_own = branch.source.is_none() && branch.parent.is_some();
                branch
                    .noted_departure()
                    .or_else(|| is_own.then(|| run.own_start()))
            }
        }
    }
}

//! A shot is one move with the scenes (the states to draw) before and after it. A front end needs nothing else to draw that move
//! at any size.

use std::sync::Arc;

use zablab_sim::world::End;

use super::animation::Animation;
use super::chart::{Chart, ShotChart};
use super::client_view::{self, ClientPicture, Overflow};
use super::facts::scene::Scene;
use super::facts::sends::DeliveryState;
use super::facts::vault::BackupStatus;
use super::layout::needs::Needs;
use super::layout::outline::Outline;
use super::layout::plan::StagePlan;
use super::marks::close_ups_height;
use super::storage::{ShotStorage, StorageFocus, StorageHistory, Trial};
use super::story::{Overlay, Presentation, StageLayout};
use super::table::{self, Table};
use super::timing::Timing;
use crate::telling::moves::MoveTopic;
use crate::{Lang, Text};

/// One move with the states before and after it, ready to be laid out.
#[derive(Clone, Debug)]
pub struct Shot {
    /// The sentence that says what happens in the move, and why. It is empty for the first scene.
    pub line: Text,
    pub(crate) topic: MoveTopic,
    pub(crate) before: Arc<Scene>,
    pub(crate) after: Arc<Scene>,
    pub(crate) outline: Arc<Outline>,
    /// If the stage has a messages view: its chart, and the number of this move in it.
    pub(super) chart: Option<(Arc<Chart>, usize)>,
    /// If the stage has a storage view: its history, and the number of this move in it.
    pub(super) storage: Option<(Arc<StorageHistory>, usize)>,
    pub(super) focus: StorageFocus,
    pub(super) trial: Option<Arc<Trial>>,
    /// Whether the storage view offers what changes the run, such as a flip or a restore.
    pub(crate) can_act: bool,
    pub(crate) overlay: Overlay,
    pub(crate) is_interactive: bool,
    /// `None` if the picture must stay within its box.
    pub(crate) extra_memory: Option<u32>,
    pub(crate) presentation: Presentation,
    pub(crate) named: Vec<End>,
}

impl PartialEq for Shot {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.before, &other.before)
            && Arc::ptr_eq(&self.after, &other.after)
            && self.extra_memory == other.extra_memory
            && self.overlay == other.overlay
            && self.presentation == other.presentation
            && self.named == other.named
            && (&self.focus, self.can_act) == (&other.focus, other.can_act)
            && self.is_interactive == other.is_interactive
    }
}

impl Eq for Shot {}

impl Shot {
    /// Lays out the move in a box of this size in pixels. The client's view becomes higher than the box if its tree needs that.
    pub fn animation(&self, width: u32, height: u32, lang: Lang) -> Animation {
        // Only the page has consoles that continue the clients' cards.
        let mut alone = self.clone();
        alone.presentation.consoles.clear();
        alone.laid_out((width, height), lang, Overflow::Grows)
    }

    /// Like [`Self::animation`], but a tree that is too large scrolls. It begins with `first_row`, or else shows its last change.
    /// For a chart, that is the first column.
    pub fn scrolled(&self, size: (u32, u32), lang: Lang, first_row: Option<usize>) -> Animation {
        self.laid_out(size, lang, Overflow::Scrolls(first_row))
    }

    fn laid_out(&self, (width, height): (u32, u32), lang: Lang, overflow: Overflow) -> Animation {
        let size = (width.max(1) as f32, height.max(1) as f32);
        if let Some(chart) = ShotChart::of(self) {
            return chart.animation(size, lang, overflow);
        }
        if let Some(storage) = ShotStorage::of(self) {
            return storage.animation(size, lang, matches!(overflow, Overflow::Scrolls(_)));
        }
        match self.client_picture(lang) {
            Some(picture) => picture.animation(size, overflow),
            None => Animation::of(self, size, lang),
        }
    }

    fn client_picture(&self, lang: Lang) -> Option<ClientPicture<'_>> {
        (self.layout() == StageLayout::Clients).then(|| ClientPicture::of(self, lang))?
    }

    #[must_use]
    pub fn presented(self, presentation: Presentation) -> Self {
        Self {
            presentation,
            ..self
        }
    }

    /// The same move with a mark on each of these servers and clients.
    #[must_use]
    pub fn naming(self, named: Vec<End>) -> Self {
        Self { named, ..self }
    }

    /// The state after the move, without the messages and timeouts that only its line explains.
    #[must_use]
    pub fn at_rest(&self) -> Self {
        let mut scene = Scene::clone(&self.after);
        scene.sends.retain(|it| it.is_earlier);
        scene.waiting.retain(|it| it.left.is_some());
        for activity in &mut scene.activities {
            (activity.forces, activity.times_out) = (false, false);
        }
        if let Some(side) = &mut scene.client_side {
            side.exchanges.clear();
        }
        let after = Arc::new(scene);
        Self {
            before: Arc::clone(&after),
            after,
            ..self.clone()
        }
    }

    /// The state after the move, without the conclusions that the stage draws for a learner: the
    /// count of a quorum, which epoch is the newest, and whether a backup can still be used.
    #[must_use]
    pub fn without_hints(&self) -> Self {
        let (mut scene, mut outline) = (Scene::clone(&self.after), Outline::clone(&self.outline));
        for activity in &mut scene.activities {
            activity.counts.clear();
        }
        for backup in &mut Arc::make_mut(&mut scene.state.vault).backups {
            if matches!(backup.status, BackupStatus::Needs { .. }) {
                backup.status = BackupStatus::Complete;
            }
        }
        (outline.has_counts, outline.has_hints) = (false, false);
        scene.waiting.clear();
        if std::mem::take(&mut scene.draws_all_messages) {
            scene.flights.clear();
        }
        let after = Arc::new(scene);
        let mut shot = Self {
            line: Text::default(),
            before: Arc::clone(&after),
            after,
            outline: Arc::new(outline),
            ..self.clone()
        };
        shot.overlay.asks = true;
        shot
    }

    /// The same move in a picture that exceeds its box, by what its wires need and by this much
    /// for its trees.
    #[must_use]
    pub fn grown(&self, extra_memory: u32) -> Self {
        Self {
            extra_memory: Some(extra_memory),
            ..self.clone()
        }
    }

    /// Whether the move shows this message with a cross, or behind a clock.
    pub fn shows_fault_of(&self, message: u64) -> bool {
        let layout = self.outline.story.layouts.at(self.after.steps);
        if let (Some((chart, moves)), StageLayout::Messages) = (&self.chart, layout) {
            return chart.shows_fault_of(message, *moves);
        }
        let mut lost = self
            .after
            .sends
            .iter()
            .filter(|it| it.course == DeliveryState::Lost);
        lost.any(|it| it.id == message)
            || self
                .after
                .waiting
                .iter()
                .any(|it| it.ids.contains(&message))
    }

    /// What the move is about.
    pub const fn topic(&self) -> &MoveTopic {
        &self.topic
    }

    /// How the line writes zxids.
    pub fn notation(&self) -> zablab_store::phrase::Notation {
        self.outline.wording().zxids
    }

    /// The layout in which the move is drawn.
    pub fn layout(&self) -> StageLayout {
        match self.presentation.layout {
            StageLayout::Messages if self.chart.is_some() => StageLayout::Messages,
            StageLayout::Clients if self.after.client_side.is_some() => StageLayout::Clients,
            _ if let Some(it) = ShotStorage::of(self) => StageLayout::Storage(Some(it.server())),
            _ => StageLayout::Servers,
        }
    }

    /// The least height of a box of this width in which no label is smaller than 11 pixels. It is the same for all moves that
    /// lead to one chapter.
    pub fn min_height(&self, width: u32, lang: Lang) -> u32 {
        if let Some(chart) = ShotChart::of(self) {
            return chart.min_height(width.max(1) as f32) as u32 + 1;
        }
        if let Some(storage) = ShotStorage::of(self) {
            return storage.min_height(width.max(1) as f32) as u32 + 1;
        }
        if let Some(picture) = self.client_picture(lang) {
            return picture.min_height(width.max(1) as f32) as u32 + 1;
        }
        let (outline, width) = (&self.outline, width.max(1) as f32);
        StagePlan::min_height(outline, self.needs(), width, lang) as u32 + 1
    }

    /// The least height at which the close-ups of what the chapter names have room too.
    pub fn height_with_close_ups(&self, width: u32, lang: Lang) -> u32 {
        let least = self.min_height(width, lang);
        match self.layout() {
            StageLayout::Messages | StageLayout::Clients | StageLayout::Storage(_) => least,
            StageLayout::Servers => {
                let size = (width.max(1) as f32, least as f32);
                least + self.close_ups_below((size, 0.0), lang).ceil() as u32
            }
        }
    }

    /// The step of the chapter to which the move leads, and the height in pixels that this box
    /// keeps free for the chapter's close-ups. All moves that lead there keep the same.
    pub(crate) fn close_ups_in(
        &self,
        (width, height): (f32, f32),
        lang: Lang,
    ) -> Option<(u64, f32)> {
        let (_, steps) = self.outline.stop_after(&self.after)?;
        let most = height - StagePlan::min_height(&self.outline, self.needs(), width, lang);
        let mut reserved = 0.0;
        // The room is taken from the servers, which may then omit more.
        while reserved < most {
            match self.close_ups_below(((width, height), reserved), lang) {
                needed if needed > reserved => reserved = needed.ceil().min(most),
                _ => break,
            }
        }
        (reserved > 0.0).then_some((steps, reserved))
    }

    /// The height of the chapter's close-ups, in a box of which some height is reserved. Two runs
    /// side by side both take the greater height, so that their rows line up.
    fn close_ups_below(&self, room: ((f32, f32), f32), lang: Lang) -> f32 {
        // A question may hide the data, and an article adds its own close-ups to a grown picture.
        let is_wanted = !self.overlay.is_quiet && self.extra_memory.is_none();
        let Some((stop, _)) = self.outline.stop_after(&self.after).filter(|_| is_wanted) else {
            return 0.0;
        };
        let both = self.outline.beside.iter().chain([&self.outline]);
        let heights = both.filter_map(|outline| {
            let chapter = outline.naming_chapter(stop)?;
            let plan = StagePlan::above(outline, self.needs_in(outline, chapter), room, lang);
            Some(close_ups_height(&plan, chapter, outline))
        });
        heights.fold(0.0, f32::max)
    }

    /// Whether a box of this size shows the log rows that matter without shrinking the picture.
    pub fn fits(&self, width: u32, height: u32, lang: Lang) -> bool {
        if let Some(chart) = ShotChart::of(self) {
            return chart.fits(width, height);
        }
        if self.layout().is_storage() {
            // The files need both the width and the rows.
            return width >= 900 && height >= 400;
        }
        if self.layout() == StageLayout::Clients {
            return self.min_height(width, lang) <= height;
        }
        let needs = self.needs();
        let plan = StagePlan::new(&self.outline, needs, (width as f32, height as f32), lang);
        plan.zoom >= 1.0 && plan.rows >= needs.rows.min(self.outline.rows)
    }

    pub const fn overlay_mut(&mut self) -> &mut Overlay {
        &mut self.overlay
    }

    /// Sets whether the reader can act on the picture. If so, even a low box keeps the things that can be pressed.
    #[must_use]
    pub fn interactive(self, is_interactive: bool) -> Self {
        Self {
            is_interactive,
            ..self
        }
    }

    /// Sets whether the storage view offers to flip a bit and to restore.
    #[must_use]
    pub fn acting(self, can_act: bool) -> Self {
        Self { can_act, ..self }
    }

    pub const fn is_interactive(&self) -> bool {
        self.is_interactive
    }

    pub(crate) fn needs(&self) -> Needs {
        self.needs_in(&self.outline, &self.after)
    }

    fn needs_in(&self, outline: &Outline, scene: &Scene) -> Needs {
        let needs = outline.needs_of(scene);
        if self.is_interactive {
            needs.with_targets()
        } else {
            needs
        }
    }

    /// An upper bound on the duration of the motion, for any size of box.
    pub fn motion_ms(&self) -> u32 {
        match self.is_still() {
            true => 0,
            false if let Some(chart) = ShotChart::of(self) => chart.motion_ms() as u32,
            false if let Some(storage) = ShotStorage::of(self) => storage.motion_ms() as u32,
            false if self.layout() == StageLayout::Clients => {
                client_view::motion_ms(&self.after) as u32
            }
            false => Timing::longest(&self.before, &self.after, &self.outline) as u32,
        }
    }

    /// What the picture shows, for a screen reader.
    pub fn table(&self, lang: Lang) -> Table {
        if let Some(chart) = ShotChart::of(self) {
            return chart.table(lang);
        }
        if let Some(storage) = ShotStorage::of(self) {
            return storage.table(lang);
        }
        self.client_picture(lang)
            .map_or_else(|| table::of(self, lang), |it| it.table())
    }

    /// The state to draw once the animation has ended.
    pub fn scene(&self) -> &Scene {
        &self.after
    }

    pub(crate) fn is_still(&self) -> bool {
        Arc::ptr_eq(&self.before, &self.after)
    }
}

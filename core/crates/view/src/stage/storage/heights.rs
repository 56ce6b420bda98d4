//! Divides the height of a storage picture between its rows.
//!
//! Every row begins at the least height at which it can be read, and then they grow in the order of
//! their importance. The needs are those of a whole lesson if they fit, so that nothing jumps.

use super::axis::Axis;
use super::subject::Subject;
use super::vault::chains;
use crate::stage::layout::geometry::{Area, area};

/// How many moments are asked for their needs, of the stops and of the way to the present one.
const MOMENTS_MAX: usize = 24;
/// The upper box grows beyond this height only if nothing else wants the room.
const UPPER: f32 = 146.0;
/// The height of a snapshot's row, and what its znodes add.
pub(super) const SNAPSHOT: (f32, f32) = (26.0, 28.0);
/// The height of a chain's row, and what a second line adds.
const CHAIN: (f32, f32) = (28.0, 16.0);

/// What some moments need room for.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Room {
    pub(super) ranks: u64,
    snapshots: usize,
    chains: usize,
    has_vault: bool,
    has_floats: bool,
    has_znodes_in_snapshot: bool,
    /// Whether the znodes of a snapshot matter more than the other files.
    is_about_snapshot: bool,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Heights {
    pub(super) tabs: Area,
    pub(super) upper: Area,
    pub(super) disk: Area,
    /// The records. The names of their files stand above them.
    pub(super) tape: Area,
    pub(super) file_tab: f32,
    pub(super) snapshot_rows: usize,
    pub(super) opens_snapshot: bool,
    pub(super) vault: Option<Area>,
    pub(super) chain_rows: usize,
    pub(super) chain: f32,
}

impl Room {
    fn of(subject: &Subject<'_>) -> Self {
        let discussed = subject.discussed_snapshot();
        let is_named = |name: &str| {
            subject
                .story()
                .points_at(subject.scene.steps, &subject.id_of(name))
        };
        let chains = chains(subject).len();
        Self {
            ranks: Axis::of(subject).len(),
            snapshots: subject.snapshot_bars().len(),
            chains,
            has_vault: chains > 0 || subject.story().is_sandbox,
            has_floats: subject.disk.runs().any(|(_, it)| !it.is_durable)
                || subject.server.records.iter().any(|it| !it.is_durable),
            has_znodes_in_snapshot: discussed.is_some(),
            is_about_snapshot: discussed
                .is_some_and(|it| it.fuzzy_to.is_some() || is_named(&it.name))
                && subject.past.purge.is_none(),
        }
    }

    fn and(self, other: Self) -> Self {
        Self {
            ranks: self.ranks.max(other.ranks),
            snapshots: self.snapshots.max(other.snapshots),
            chains: self.chains.max(other.chains),
            has_vault: self.has_vault || other.has_vault,
            has_floats: self.has_floats || other.has_floats,
            has_znodes_in_snapshot: self.has_znodes_in_snapshot || other.has_znodes_in_snapshot,
            is_about_snapshot: self.is_about_snapshot || other.is_about_snapshot,
        }
    }

    /// The needs of the way to the next stop, and those of the whole stage.
    pub(super) fn around(subject: &Subject<'_>) -> [Self; 2] {
        let (history, way) = (subject.history, subject.history.way_to_stop(subject.at));
        let of = |room: Self, at: usize| subject.at(at).map_or(room, |it| room.and(Self::of(&it)));
        let stride = way.len().div_ceil(MOMENTS_MAX);
        let own = way.rev().step_by(stride).fold(Self::of(subject), of);
        let is_shown = |at: &usize| {
            let scene = &history.moments[*at].scene;
            scene.is_stop && subject.story().layouts.at(scene.steps).is_storage()
        };
        let stops = (0..history.moments.len())
            .filter(is_shown)
            .take(MOMENTS_MAX);
        // Most writes float only between two stops.
        [
            own,
            Self {
                has_floats: true,
                ..stops.fold(own, of)
            },
        ]
    }

    /// The height at which every row has all that it wants.
    pub(super) fn full_height(self) -> f32 {
        const AMPLE: f32 = 2_000.0;
        AMPLE - (Heights::of(self, (0.0, AMPLE), None).0.upper.height - UPPER)
    }

    /// `bytes` is the height of the upper box if it shows bytes. The other files then give way.
    pub(super) fn least_height(self, bytes: Option<f32>) -> f32 {
        let heights = Heights::of(self, (0.0, 0.0), bytes).0;
        heights.vault.unwrap_or(heights.disk).bottom() + 1.0
    }
}

impl Heights {
    /// Also returns whether all snapshots and chains have their rows, or as many as are ever drawn.
    pub(super) fn of(room: Room, (width, height): (f32, f32), bytes: Option<f32>) -> (Self, bool) {
        let rows = usize::from(bytes.is_none());
        let (mut tabs, mut upper, mut gap) = (32.0, bytes.unwrap_or(34.0), 10.0);
        let (mut file_tab, mut tape, mut pad, mut chain) = (17.0, 34.0, 3.0, CHAIN.0);
        let (mut snapshots, mut chains, mut opened) =
            (rows, rows * usize::from(room.has_vault), 0.0);
        let vault = |chains: usize| {
            if chains > 0 {
                9.0 + CHAIN.0 * chains as f32
            } else {
                0.0
            }
        };
        let mut left = height
            - (tabs + upper + gap + file_tab + tape + 3.0 * pad + 4.0)
            - (SNAPSHOT.0 * snapshots as f32 + vault(chains));
        let mut takes = |cost: f32| {
            let fits = cost <= left;
            left -= if fits { cost } else { 0.0 };
            fits
        };
        let grow = |size: &mut f32, to: f32, takes: &mut dyn FnMut(f32) -> bool| {
            if *size < to && takes(to - *size) {
                *size = to;
            }
        };
        let add_rows =
            |rows: &mut usize, to: usize, each: f32, takes: &mut dyn FnMut(f32) -> bool| {
                while *rows < to && takes(each) {
                    *rows += 1;
                }
            };
        let first_chain = if chains == 0 { 9.0 } else { 0.0 };
        add_rows(&mut snapshots, 1, SNAPSHOT.0, &mut takes);
        add_rows(
            &mut chains,
            usize::from(room.has_vault),
            CHAIN.0 + first_chain,
            &mut takes,
        );
        let most_chains = if chains > 0 { room.chains.min(4) } else { 0 };
        if room.is_about_snapshot && snapshots > 0 {
            grow(&mut opened, SNAPSHOT.1, &mut takes);
        }
        add_rows(&mut chains, most_chains.min(2), CHAIN.0, &mut takes);
        grow(&mut gap, 28.0, &mut takes);
        grow(&mut upper, 52.0, &mut takes);
        add_rows(
            &mut snapshots,
            room.snapshots.min(3),
            SNAPSHOT.0,
            &mut takes,
        );
        if room.has_floats {
            grow(&mut gap, 44.0, &mut takes);
        }
        grow(&mut upper, 72.0, &mut takes);
        add_rows(&mut chains, most_chains, CHAIN.0, &mut takes);
        add_rows(
            &mut snapshots,
            room.snapshots.min(6),
            SNAPSHOT.0,
            &mut takes,
        );
        let is_whole = chains >= most_chains && snapshots >= room.snapshots.min(6) && gap >= 28.0;
        grow(&mut tape, 42.0, &mut takes);
        grow(&mut tabs, 38.0, &mut takes);
        if room.has_znodes_in_snapshot && snapshots > 0 {
            grow(&mut opened, SNAPSHOT.1, &mut takes);
        }
        if chains > 0 && takes(CHAIN.1 * chains as f32) {
            chain += CHAIN.1;
        }
        grow(&mut upper, 100.0, &mut takes);
        if takes(4.0 * 4.0 + 4.0) {
            (pad, file_tab) = (pad + 4.0, file_tab + 4.0);
        }
        grow(&mut gap, 52.0, &mut takes);
        grow(&mut tabs, 44.0, &mut takes);
        grow(&mut tape, 52.0, &mut takes);
        grow(&mut upper, UPPER, &mut takes);
        grow(&mut gap, 70.0, &mut takes);
        upper += left.max(0.0);
        let below = |above: Area, gap: f32, height: f32| {
            area(1.0, above.bottom() + gap, width - 2.0, height)
        };
        let tabs = area(1.0, 1.0, width - 2.0, tabs);
        let upper = below(tabs, 0.0, upper);
        let files = SNAPSHOT.0 * snapshots as f32 + opened;
        let disk = below(upper, gap, file_tab + tape + files + 3.0 * pad + 2.0);
        let heights = Self {
            tabs,
            upper,
            disk,
            tape: area(1.0, disk.y + pad + file_tab, width - 2.0, tape),
            file_tab,
            snapshot_rows: snapshots,
            opens_snapshot: opened > 0.0,
            vault: (chains > 0).then(|| below(disk, pad + 1.0, 5.0 + chain * chains as f32)),
            chain_rows: chains,
            chain,
        };
        (heights, is_whole)
    }

    /// The top of the first snapshot's row.
    pub(super) fn snapshots_top(&self) -> f32 {
        self.tape.bottom() + (self.tape.y - self.file_tab - self.disk.y) + 4.0
    }

    pub(super) fn gap(&self) -> Area {
        area(
            1.0,
            self.upper.bottom(),
            self.upper.width,
            self.disk.y - self.upper.bottom(),
        )
    }
}

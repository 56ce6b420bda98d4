//! The storage view: one server's log, snapshots and backups on one axis of zxids.
//!
//! ```text
//!    [S1 e1·7]  S2 e1·7   S3 e1·7
//!   ┌ memory ─────── (/db: db-b) ──── (/routes: eu) ──────────┐   or bytes, or the clock
//!   └─────────────────────────────────────────────‹ ›─────────┘
//!   ┌ disk    log  [e1·1–5      ][e1·6 /db: db-b]  │ [e1·7]   ┐
//!   │   snapshots [ snapshot.100000005 :::::::::]             │
//!   └ vault       [ monday   e1·5 ]═[ tuesday    ]            ┘
//! ```
//!
//! The facts come first. `history` is built once for a stage, `subject` holds one moment of it,
//! and `focus` what the reader has chosen. `trial` replays the log to the head, `znodes` compares
//! trees, and `fields` reads bytes. For a picture, `heights` and `axis` divide the box. The other
//! modules draw their rows onto a `sheet`, and `motion` gives the changes their times.

mod axis;
mod bytes;
mod clock;
mod fields;
mod focus;
mod head;
mod heights;
mod history;
mod motion;
mod notes;
mod sheet;
mod snapshots;
mod subject;
mod table;
mod tabs;
mod tape;
mod tree;
mod trial;
mod vault;
mod words;
mod znodes;

use std::sync::Arc;

pub use focus::{HeadKey, ReplayHead, StorageButton, StorageControls, StorageFocus, StoragePress};
pub(super) use history::StorageHistory;
pub(super) use trial::Trial;

use super::change::{drawn, paired};
use super::draw::TileTrim;
use super::layout::plan::{StagePlan, WIDTH_MIN};
use super::marks::Layer;
use super::svg::TextAnchor;
use super::{Animation, Shot, Story, Table};
use crate::Lang;
use axis::Axis;
use focus::UpperBox;
use heights::{Heights, Room};
use sheet::{Ink, Sheet};
use subject::Subject;

use zablab_store::base::ServerId;
use zablab_store::model::Zxid;
use znodes::Write;

/// A larger box shows the picture enlarged.
const LARGEST: (f32, f32) = (1_220.0, 520.0);
/// A picture with height to spare is enlarged too, as long as it keeps this width.
const NARROWEST: f32 = 1_000.0;
/// From this width on, the rows have their names in a margin.
const WIDE: f32 = 640.0;
const MARGIN: f32 = 112.0;

/// The storage picture after the move of a shot.
pub(super) struct ShotStorage<'a>(Subject<'a>);

impl<'a> ShotStorage<'a> {
    /// It is `None` unless the shot is presented in the storage view.
    pub(super) fn of(shot: &'a Shot) -> Option<Self> {
        Subject::of(shot).map(Self)
    }

    pub(super) const fn server(&self) -> ServerId {
        self.0.server.id
    }

    pub(super) fn motion_ms(&self) -> f32 {
        self.0.motion_ms()
    }

    pub(super) fn table(&self, lang: Lang) -> Table {
        self.0.table(lang)
    }

    pub(super) fn min_height(&self, width: f32) -> f32 {
        let points_at = |word| self.0.story().points_at(self.0.scene.steps, word);
        let upper = match () {
            () if points_at(Story::BYTES) => Some(bytes::bytes_height(width).start),
            () => points_at(Story::CLOCK).then_some(clock::CLOCK_HEIGHT),
        };
        let [room, _] = Room::around(&self.0);
        room.least_height(upper).max(room.least_height(None)) * (width / WIDTH_MIN).min(1.0)
    }

    /// With `has_controls`, the picture has buttons and a handle.
    pub(super) fn animation(
        &self,
        (width, height): (f32, f32),
        lang: Lang,
        has_controls: bool,
    ) -> Animation {
        let (subject, rooms) = (self.0, Room::around(&self.0));
        let enlarged =
            |(most_width, most_height)| f32::min(width / most_width, height / most_height);
        let zoom = enlarged(LARGEST).max(enlarged((NARROWEST, rooms[1].full_height())));
        let zoom = zoom.max(1.0).min(width / WIDTH_MIN);
        let zoom = zoom.min(height / rooms[0].least_height(None));
        let size = (width / zoom, height / zoom);
        let plan = StagePlan::without_servers(size, zoom, lang);
        let sheet = |subject| draw(Sheet::of(subject, (rooms, size), lang, has_controls));
        let Sheet {
            marks, controls, ..
        } = sheet(subject);
        let after = drawn(marks, &plan);
        // What the reader has opened is there at once.
        let is_still = subject.shot.is_still() || *subject.focus != StorageFocus::default();
        let before = subject.before().filter(|_| !is_still);
        let before = before.map_or_else(|| after.clone(), |it| drawn(sheet(it).marks, &plan));
        let after = after
            .into_iter()
            .filter(|it| !is_still || !it.mark.is_travelling());
        let mut changes = paired(before, after.collect());
        motion::schedule(&mut changes);
        let mut animation = Animation::of_changes(plan, changes);
        animation.storage = Some(controls);
        animation
    }
}

impl<'a> Sheet<'a> {
    /// `rooms` has the needs of the chapter, and those of the whole stage.
    fn of(
        subject: Subject<'a>,
        (rooms, size): ([Room; 2], (f32, f32)),
        lang: Lang,
        has_controls: bool,
    ) -> Self {
        let fitting = |upper| match Heights::of(rooms[1], size, upper) {
            (heights, true) => heights,
            _ => Heights::of(rooms[0], size, upper).0,
        };
        let (mut heights, least) = (
            fitting(None),
            match subject.upper() {
                UpperBox::Tree if subject.trial.is_some() => 72.0,
                UpperBox::Tree => 0.0,
                UpperBox::Clock => clock::CLOCK_HEIGHT,
                UpperBox::Bytes(..) => bytes::bytes_height(size.0).end,
            },
        );
        if heights.upper.height < least {
            heights = fitting(Some(least.min(size.1 - rooms[0].least_height(Some(0.0)))));
        }
        let is_wide = size.0 >= WIDE;
        let mut sheet = Self {
            subject,
            axis: Axis::of(&subject),
            heights,
            lang,
            size: match size {
                (1_100.0.., 420.0..) => 14.0,
                (760.0.., _) => 13.0,
                _ => 12.0,
            },
            is_wide,
            has_controls,
            delay: 0.0,
            marks: Vec::new(),
            controls: StorageControls::default(),
            taken: Vec::new(),
            solids: Vec::new(),
        };
        let span = if is_wide {
            MARGIN
        } else {
            snapshots::STUB + 6.0
        }..sheet.axis_end();
        // Room is kept for later records as long as that leaves each enough for a value.
        let fits = |ranks: &u64| *ranks as f32 * 84.0 <= span.end - span.start;
        let reserved = [rooms[1].ranks, rooms[0].ranks]
            .into_iter()
            .find(fits)
            .unwrap_or(0);
        let wishes = sheet.wishes(span, reserved);
        sheet.axis.divide(&wishes);
        sheet
    }

    pub(super) fn axis_end(&self) -> f32 {
        self.heights.disk.right() - if self.is_wide { 22.0 } else { 6.0 }
    }
}

/// What needs its place most is drawn first, because a later text gives way to an earlier one.
fn draw(mut sheet: Sheet<'_>) -> Sheet<'_> {
    let (subject, heights, lang) = (sheet.subject, sheet.heights, sheet.lang);
    let (upper, arrived) = (subject.upper(), subject.arrival_ms());
    let shows_tree = upper == UpperBox::Tree;
    sheet.delay = arrived;
    let tab = sheet.draw_tabs();
    let class = match () {
        () if !shows_tree => "memory",
        () if subject.trial.is_some() || subject.scene.rebuild.is_some() => "memory storage-trial",
        () if subject.server.tree.is_none() => "memory memory-off",
        () if subject.server.is_frozen => "memory memory-frozen",
        () => "memory",
    };
    let trim = TileTrim::Tab(tab.x - heights.upper.x, tab.width, tab.height);
    sheet.tile(
        "upper",
        (Layer::Machine, heights.upper),
        (class, trim),
        Vec::new(),
    );
    if shows_tree {
        sheet.draw_handle();
    }
    sheet.delay = 0.0;
    sheet.plain("disk", (Layer::Machine, heights.disk), "disk-body");
    sheet.draw_tape();
    sheet.delay = arrived;
    match (subject.opened_part(lang), subject.disaster()) {
        (Some(part), _) => sheet.draw_bytes(&part),
        (_, Some(disaster)) if upper == UpperBox::Clock => sheet.draw_clock(disaster),
        _ => sheet.draw_tree(),
    }
    let is_restored = subject.scene.transfers.iter().any(|it| it.is_back());
    sheet.delay = if is_restored { arrived } else { 0.0 };
    sheet.draw_snapshots();
    sheet.delay = if subject.scene.transfers.is_empty() {
        0.0
    } else {
        arrived
    };
    sheet.draw_vault();
    sheet.delay = arrived;
    if shows_tree {
        sheet.draw_head_line();
    }
    sheet.draw_notes();
    let (disk, name) = (heights.disk, [lang.pick("disk", "磁盘")]);
    if sheet.is_wide {
        sheet.text(
            "disk/name",
            (disk.x + 12.0..MARGIN, disk.y + 15.0, TextAnchor::Start),
            &name,
            Ink::STRONG,
        );
        let place = (
            0.0..MARGIN - snapshots::STUB - 10.0,
            heights.tape.center().y + 1.0,
            TextAnchor::End,
        );
        sheet.text("tape/name", place, &[lang.pick("log", "日志")], Ink::QUIET);
    } else {
        sheet.note(
            "disk/name",
            (0.0..disk.right() - 14.0, disk.y + 11.0, TextAnchor::End),
            &name,
            Ink::STRONG,
        );
    }
    sheet.draw_copies();
    sheet
}

impl Shot {
    /// The reader's choices in the storage view.
    pub const fn focus(&self) -> &StorageFocus {
        &self.focus
    }

    /// Whether both shots end at the same move of a run, so that a focus fits both.
    pub fn shows_moment_of(&self, other: &Self) -> bool {
        let both = self.storage.as_ref().zip(other.storage.as_ref());
        both.is_some_and(|(own, other)| Arc::ptr_eq(&own.0, &other.0) && own.1 == other.1)
    }

    /// The same moment as the reader has chosen to see it. This replays the log if the head has
    /// moved, so the result is worth keeping.
    #[must_use]
    pub fn focused(&self, focus: StorageFocus) -> Self {
        let mut shot = Self {
            focus,
            ..self.clone()
        };
        let (StorageFocus { head, source, .. }, subject) = (&shot.focus, Subject::of(&shot));
        let trial = subject.zip(*head).map(|(subject, head)| match &self.trial {
            Some(old) if old.asked == (head, source.clone()) || subject.is_replay_postponed() => {
                Arc::clone(old)
            }
            _ => Arc::new(subject.trial_input().replay(head, source.as_ref())),
        });
        shot.trial = trial;
        shot
    }

    /// The same moment with a trial replay of the whole log, so that a disk shows its tree although
    /// its server does not run.
    #[must_use]
    pub fn replayed_to_end(self) -> Self {
        match Subject::of(&self).and_then(|it| it.stops().last()) {
            Some(last) => self.focused(StorageFocus {
                keeps_trial: true,
                ..self.focus.with_head(last)
            }),
            None => self,
        }
    }

    /// Puts the head just before a record that writes to `path`: at first the last delete, or else
    /// the last write, and then the earlier ones in turn. Returns `None` if the log has none.
    pub fn before_write_to(&self, path: &str) -> Option<StorageFocus> {
        let subject = Subject::of(self)?;
        let path = format!("/{}", path.trim().trim_matches('/'));
        let mut found: Vec<(Zxid, bool)> = Vec::new();
        for record in subject.disk.records_after(Zxid::ZERO) {
            let own = Write::all(std::slice::from_ref(&record)).rfind(|it| it.path == path);
            found.extend(own.map(|it| (it.zxid, it.deletes())));
        }
        let head = self.focus.head.filter(|_| self.focus.path == path);
        let earlier = found.iter().rfind(|it| Some(it.0) <= head);
        let first = found.iter().rfind(|it| it.1).filter(|_| head.is_none());
        let (zxid, _) = earlier.or(first).or(found.last())?;
        Some(StorageFocus {
            path,
            source: None,
            ..self.focus.with_head(subject.stop_before(*zxid))
        })
    }

    /// The tree of the trial replay, if the reader has moved the head.
    pub fn trial_tree(&self) -> Option<&zablab_store::tree::DataTree> {
        self.trial.as_ref()?.tree.as_ref()
    }

    /// Whether the chapter asks for the bytes of a record, and that record was found.
    pub fn has_record_bytes(&self) -> bool {
        Subject::of(self)
            .is_some_and(|it| it.points_at(Story::BYTES) && it.authored_bytes().is_some())
    }
}

impl Animation {
    /// What the reader can do with a storage picture. It is `None` in the other views.
    pub const fn storage_controls(&self) -> Option<&StorageControls> {
        self.storage.as_ref()
    }
}

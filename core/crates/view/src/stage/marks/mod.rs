//! Turns a scene (the state to draw after a group of steps) into a list of marks. A mark is one drawn element, with a bounding
//! box that can be animated and a key that stays the same from scene to scene.
//!
//! A mark may have a server or client as its owner. In the animation, the mark then changes when a message reaches the owner.

mod backup;
mod client;
mod cuts;
mod delays;
mod disk;
mod files;
mod fixed_memory;
mod footer;
mod gauge;
mod margin;
mod members;
mod memory;
mod named;
mod pile;
mod pointing;
mod restore;
mod server;
mod sessions;
mod store;
mod transfer;
mod tree;
mod vault;

pub(crate) use backup::{BackupWords, backup_name, backup_words, state_word as backup_state};
pub(crate) use client::{client_status, name_staleness};
pub(crate) use delays::delay_words;
pub(crate) use footer::cause_words;
pub(crate) use pile::Pile;
pub(crate) use restore::{restore_words, trial_words};
pub(crate) use server::{role_words, server_state, server_token};
pub(crate) use store::{store_names, store_state, store_words};
pub(crate) use transfer::transfer_words;

use std::rc::Rc;

use super::draw::{Shape, Words};
use super::facts::scene::Scene;
use super::layout::columns::StageColumns;
use super::layout::geometry::{Area, Point, Track};
use super::layout::outline::Outline;
use super::layout::plan::StagePlan;
use super::layout::rows::Rows;
use super::layout::width::Font;
use super::story::Overlay;
use super::svg::TextAnchor;
use zablab_sim::world::End;
use zablab_store::base::ServerId;
use zablab_store::model::Zxid;

/// One drawn element of the stage, such as a log record or a label.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Mark {
    pub(crate) key: Rc<str>,
    pub(crate) layer: Layer,
    pub(crate) area: Area,
    /// The progress of an animated shape, from 0 to 1: how much of a timeout is left, or how much of a line is drawn.
    pub(crate) level: f32,
    pub(crate) shape: Shape,
    /// The server or client that this element belongs to. If an animated message reaches that owner, the element changes when the
    /// message arrives.
    pub(crate) owner: Option<End>,
    /// If several messages reach the owner, the mark changes when the message from this server arrives.
    pub(crate) sender: Option<ServerId>,
    pub(crate) entrance: Entrance,
    pub(crate) delay: f32,
    /// The area that a new mark flies in from. For example, a znode comes from the record that is
    /// replayed.
    pub(crate) source: Option<Area>,
    /// The values of the SVG attributes `data-kind`, `data-id` and `data-state`.
    pub(crate) data: Option<(&'static str, String, &'static str)>,
    /// The value of `data-zxids`: all records that a box stands for, however short its label is.
    pub(crate) zxids: Option<String>,
    /// Whether the mark is omitted if its text would overlap another text.
    pub(crate) is_optional: bool,
}

impl Mark {
    pub(crate) const fn is_travelling(&self) -> bool {
        matches!(self.entrance, Entrance::Carried(..))
    }

    pub(crate) fn new(key: &str, (layer, area): (Layer, Area), shape: Shape) -> Self {
        Self {
            key: key.into(),
            layer,
            area,
            level: 1.0,
            shape,
            owner: None,
            sender: None,
            entrance: Entrance::Fades,
            delay: 0.0,
            source: None,
            data: None,
            zxids: None,
            is_optional: false,
        }
    }
}

/// The order of painting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Layer {
    Ground,
    Machine,
    Band,
    Highlight,
    Exception,
    Outline,
    Card,
    Record,
    Words,
    Token,
    Top,
    /// Above the arrows of the messages that travel.
    Message,
}

/// How a new mark appears.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Entrance {
    Fades,
    /// The element flies in from the server's name square if a message caused it to appear.
    Arrives,
    /// The mark is a line that is drawn from one end to the other.
    Grows,
    /// The mark is a timeout ring or bar that starts full and shrinks to its `level`.
    RunsDown,
    /// The mark is an arrow of the client's view, which is drawn at an even speed.
    Travels,
    /// The mark is a copy, which is seen only on its way. The number is its turn among the copies
    /// of the move, from 0 for the first to 1 for the last.
    Carried(Track, f32),
}

/// Collects the drawn elements ([`Mark`]s) of one picture.
struct MarkCollector<'a> {
    plan: &'a StagePlan,
    columns: &'a StageColumns,
    scene: &'a Scene,
    outline: &'a Outline,
    overlay: &'a Overlay,
    rows: Rows,
    marks: Vec<Mark>,
    /// The records that the label of some box on a disk identifies.
    labelled: Vec<Zxid>,
}

pub(crate) fn of(
    plan: &StagePlan,
    columns: &StageColumns,
    scene: &Scene,
    settings: (&Outline, &Overlay),
    named: &[End],
) -> Vec<Mark> {
    let mut sheet = collected(plan, columns, scene, settings, named);
    if let Some((steps, top)) = plan.close_ups
        && steps == scene.steps
        && (scene.is_stop || scene.is_first)
    {
        // A low box has room only for the first lines.
        let fits = |it: &Mark| it.area.center().y + plan.metrics.either(13.5, 9.5) <= plan.height;
        let (marks, _) = sheet.close_ups(top);
        sheet.marks.extend(marks.into_iter().filter(fits));
    }
    sheet.marks
}

/// The height in pixels that the close-ups of a chapter's scene need below this plan.
pub(crate) fn close_ups_height(plan: &StagePlan, scene: &Scene, outline: &Outline) -> f32 {
    let (columns, overlay) = (StageColumns::of(plan, scene, outline), Overlay::default());
    let sheet = collected(plan, &columns, scene, (outline, &overlay), &[]);
    sheet.close_ups(0.0).1 * plan.zoom
}

fn collected<'a>(
    plan: &'a StagePlan,
    columns: &'a StageColumns,
    scene: &'a Scene,
    (outline, overlay): (&'a Outline, &'a Overlay),
    named: &[End],
) -> MarkCollector<'a> {
    let mut sheet = MarkCollector {
        plan,
        columns,
        scene,
        outline,
        overlay,
        rows: Rows::of(scene, outline, plan.rows),
        marks: Vec::new(),
        labelled: Vec::new(),
    };
    for (server, activity) in scene.servers() {
        if let Some(column) = columns.server(server.id) {
            sheet.server(column, server, activity);
            sheet.disk(column, server, activity);
            match plan.znode_rows {
                Some(rows) if !server.role.is_down() => {
                    sheet.fixed_memory(column, (server, activity), rows)
                }
                _ => sheet.memory(column, server, activity),
            }
            if let Some(work) = activity.disk_work {
                sheet.trace_disk_work(server, work);
            }
        }
    }
    if outline.has_lists {
        sheet.member_lists();
    }
    sheet.sites();
    sheet.clients();
    sheet.cut_links();
    sheet.waiting_lines();
    if outline.has_store {
        sheet.store();
    }
    if outline.has_vault && plan.side > 0.0 {
        sheet.vault();
        sheet.restore_point();
        sheet.transfers();
    }
    sheet.margins();
    if scene.is_stop || scene.is_first {
        for words in outline.story.chapters_at(scene.steps).map(|it| &it.pointed) {
            // If a chapter points at all servers, none is highlighted.
            let has_all = columns
                .servers
                .iter()
                .all(|it| words.contains(&it.id.to_string()));
            sheet.point_at(words, !has_all);
        }
    }
    sheet.point_at(
        &Vec::from_iter(named.iter().map(|it| scene.name_of(*it))),
        true,
    );
    sheet
}

impl MarkCollector<'_> {
    fn add(
        &mut self,
        owner: Option<End>,
        name: &str,
        (layer, area): (Layer, Area),
        shape: Shape,
    ) -> &mut Mark {
        let key = match owner {
            Some(End::Server(id)) => format!("{id}/{name}"),
            Some(End::Client(id)) => format!("client{}/{name}", id.0),
            None => name.to_owned(),
        };
        self.marks.push_mut(Mark {
            owner,
            ..Mark::new(&key, (layer, area), shape)
        })
    }

    fn area_of(&self, key: &str) -> Option<Area> {
        let mark = self.marks.iter().find(|it| &*it.key == key)?;
        Some(mark.area)
    }

    /// Adds a line of text and returns its mark. An empty text is not added, and gives `None`.
    fn label(
        &mut self,
        (owner, name): (Option<End>, &str),
        at: Point,
        words: Words,
    ) -> Option<&mut Mark> {
        let area = Area::around(at, 0.0, 0.0);
        (!words.text.is_empty())
            .then(|| self.add(owner, name, (Layer::Words, area), Shape::Words(words)))
    }
}

/// Chooses the first of `texts` that fits into the width `room`, and returns it as a centred label.
pub(crate) fn fitting<T: AsRef<str>>(
    font: Font,
    room: f32,
    texts: &[T],
    class: &'static str,
) -> Words {
    Words {
        text: font.fitting(room, texts),
        font,
        anchor: TextAnchor::Middle,
        class,
    }
}

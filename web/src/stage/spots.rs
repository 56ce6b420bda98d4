//! The places of a picture that the reader can press, and the way of the arrow keys among them.

use zablab_lab::{Lab, Order};
use zablab_view::moves::MovePosition;
use zablab_view::stage::{
    Animation, Area, ChartControls, Pressable, ReplayHead, Shot, StageLayout, StorageControls,
    StoragePress,
};
use zablab_view::{Lang, Target};

use super::buttons::StageButtons;
use super::menu::is_sheet;
use super::whole;
use crate::browser::document;

/// The minimum width and height of a target, and the distance of its outline from the object, in
/// pixels.
const LEAST: f32 = 24.0;
const MARGIN: f32 = 3.0;

crate::base::words::words! {
    Earlier: "Show earlier messages", "显示更早的消息";
    Later: "Show later messages", "显示更晚的消息";
}

/// What a press does.
#[derive(Clone, PartialEq)]
pub(super) enum Press {
    /// Opens the object's menu, or a list of these messages if there are several.
    Menu(Pressable, Vec<u64>),
    Seek(MovePosition),
    /// Scrolls a chart to this value of `first_row`.
    Scroll(usize),
    Storage(StoragePress),
    /// The head of the storage view, which is a slider.
    Head(ReplayHead),
}

#[derive(Clone, PartialEq)]
pub(super) struct Spot {
    /// Unique in the picture, and the same in the next one. Two columns can have the same `id`.
    pub(super) key: String,
    pub(super) kind: &'static str,
    pub(super) id: String,
    pub(super) name: String,
    pub(super) area: Area,
    pub(super) press: Press,
    /// In a chart, the spots of one column have the same number.
    column: usize,
}

/// The clickable areas of the picture, in pixels relative to the element that contains it.
#[derive(Default, PartialEq)]
pub(super) struct Spots {
    /// In the order of the keyboard.
    pub(super) all: Vec<Spot>,
    /// For a mouse, the whole arrows of a chart: the key of each one's spot, and its points.
    pub(super) arrows: Vec<(String, String)>,
    /// For a finger, the columns of a chart, each of which offers all its messages.
    pub(super) bodies: Vec<Spot>,
    /// For a pointer, the single bytes in the storage view.
    pub(super) bytes: Vec<Spot>,
    /// The place of the storage view's field for a path.
    pub(super) search: Option<Area>,
    /// The pixels per unit of the picture.
    pub(super) zoom: f32,
    pub(super) is_chart: bool,
    pub(super) hides_vault: bool,
    pub(super) buttons: StageButtons,
}

/// What the reader may do with a picture.
#[derive(Clone, Copy)]
pub(super) struct Allowed<'a> {
    /// `None` if nothing has a menu.
    pub(super) lab: Option<&'a Lab>,
    /// The earliest move to which a heading leads, or `None` if none does.
    pub(super) seeks_from: Option<MovePosition>,
}

/// Converts the picture's units to pixels.
#[derive(Clone, Copy)]
struct Scale {
    picture: Area,
    zoom: f32,
}

impl Scale {
    fn exact(self, it: Area) -> Area {
        Area {
            x: it.x * self.zoom,
            y: it.y * self.zoom,
            width: it.width * self.zoom,
            height: it.height * self.zoom,
        }
    }

    /// An area that is large enough to press, with a margin around it.
    fn roomy(self, it: Area, margin: f32) -> Area {
        let span = |start: f32, length: f32, limit: f32| {
            let middle = (start + length / 2.0) * self.zoom;
            let half = (length * self.zoom).max(LEAST) / 2.0 + margin;
            let start = (middle - half).max(1.0);
            let end = (middle + half).min(limit * self.zoom - 1.0);
            (start, (end - start).max(0.0))
        };
        let (x, width) = span(it.x, it.width, self.picture.width);
        let (y, height) = span(it.y, it.height, self.picture.height);
        Area {
            x,
            y,
            width,
            height,
        }
    }

    fn target(self, it: &Pressable, among: Vec<u64>, column: usize) -> Spot {
        let thing = Pressable {
            area: self.roomy(it.area, MARGIN),
            knob: it
                .knob
                .map(|(x, y)| (x * self.zoom, y * self.zoom + MARGIN)),
            ..it.clone()
        };
        Spot {
            key: it.id.clone(),
            kind: "target",
            id: it.id.clone(),
            name: it.name.clone(),
            area: thing.area,
            press: Press::Menu(thing, among),
            column,
        }
    }
}

impl Spots {
    pub(super) fn of(
        (shot, animation): (&Shot, &Animation),
        width: u32,
        lang: Lang,
        allowed: Allowed,
    ) -> Self {
        let picture = animation.area();
        let scale = Scale {
            picture,
            zoom: width as f32 / picture.width,
        };
        let (mut spots, mut things) = (Self::default(), Vec::new());
        if let Some(lab) = allowed.lab {
            things = animation.pressables();
            things.retain(|it| lab.has_menu(&it.target));
            spots.hides_vault = lab.is_sandbox()
                && shot.layout() == StageLayout::Servers
                && things.iter().all(|it| it.target != Target::Vault);
            if shot.is_interactive() {
                spots.buttons = StageButtons::of(animation, scale.zoom, lab);
            }
        }
        let chart = animation.chart_controls();
        if chart.is_some() {
            things.retain(|it| message_of(it).is_none());
            things.order_by_key(|it| it.area.y.max(0.0) as u32);
        }
        for it in &things {
            let among = message_of(it).map(|id| animation.messages_with(id, is_sheet()));
            spots
                .all
                .push(scale.target(it, among.unwrap_or_default(), 0));
        }
        if let Some(chart) = chart {
            spots.add_chart(chart, scale, lang, allowed);
        }
        if let Some(storage) = animation.storage_controls() {
            spots.add_storage(storage, scale);
        }
        spots
    }

    fn add_storage(&mut self, storage: &StorageControls, scale: Scale) {
        (self.search, self.zoom) = (storage.search.map(|it| scale.exact(it)), scale.zoom);
        let spot = |(kind, id): (&'static str, &str), name: &str, area, press| Spot {
            key: format!("{kind}-{id}"),
            kind,
            id: id.to_owned(),
            name: name.to_owned(),
            area,
            press,
            column: 0,
        };
        for it in &storage.buttons {
            let (list, area) = match it.name.is_empty() {
                true => (&mut self.bytes, scale.exact(it.area)),
                false => (&mut self.all, scale.roomy(it.area, 0.0)),
            };
            list.push(spot(
                (it.kind, &it.id),
                &it.name,
                area,
                Press::Storage(it.press.clone()),
            ));
        }
        // The head comes last, so that it lies above the others.
        let head = storage
            .head
            .iter()
            .map(|it| (scale.roomy(it.handle, MARGIN), Press::Head(it.clone())));
        self.all
            .extend(head.map(|(area, press)| spot(("replay-head", ""), "", area, press)));
    }

    fn add_chart(&mut self, chart: &ChartControls, scale: Scale, lang: Lang, allowed: Allowed) {
        self.is_chart = true;
        let is_finger = is_sheet() || document::matches("(pointer: coarse)");
        let arrow = |id: &str, word: Word, column, (area, row): (Area, usize)| Spot {
            key: id.to_owned(),
            kind: "chart-scroll",
            id: id.to_owned(),
            name: word.get(lang).to_owned(),
            area: scale.roomy(area, 0.0),
            press: Press::Scroll(row),
            column,
        };
        self.all.extend(
            chart
                .earlier
                .map(|it| arrow("earlier", Word::Earlier, 1, it)),
        );
        for (at, it) in chart.columns.iter().enumerate() {
            let twins = chart.columns[..at].iter();
            let twins = twins
                .filter(|other| other.last_step == it.last_step)
                .count();
            let heading = Spot {
                key: format!("column-{}-{twins}", it.last_step),
                kind: "column",
                id: it.last_step.to_string(),
                name: it.name.clone(),
                area: scale.roomy(it.heading, 0.0),
                press: Press::Seek(it.position),
                column: at + 2,
            };
            if allowed.seeks_from.is_some_and(|from| from <= it.position) {
                self.all.push(heading.clone());
            }
            let has_menu =
                |it: &&Pressable| allowed.lab.is_some_and(|lab| lab.has_menu(&it.target));
            let messages = Vec::from_iter(it.messages.iter().filter(has_menu));
            for message in &messages {
                self.all.push(scale.target(message, Vec::new(), at + 2));
            }
            if let Some(&first) = messages.first().filter(|_| is_finger) {
                let area = scale.exact(it.body);
                let among = messages.iter().filter_map(|it| message_of(it)).collect();
                let thing = Pressable {
                    area,
                    knob: None,
                    ..first.clone()
                };
                self.bodies.push(Spot {
                    key: format!("{}-body", heading.key),
                    kind: "column-messages",
                    area,
                    press: Press::Menu(thing, among),
                    ..heading
                });
            }
        }
        for (id, corners) in chart.arrows.iter().filter(|_| !is_finger) {
            let is_own = |it: &&Spot| it.thing().and_then(message_of) == Some(*id);
            let pixels = corners.iter().flat_map(|&(x, y)| [x, y]);
            let points = Vec::from_iter(pixels.map(|it| whole(it * scale.zoom))).join(" ");
            let own = self.all.iter().find(is_own);
            self.arrows.extend(own.map(|it| (it.key.clone(), points)));
        }
        let last = chart.columns.len() + 2;
        self.all
            .extend(chart.later.map(|it| arrow("later", Word::Later, last, it)));
    }

    pub(super) fn find(&self, key: &str) -> Option<&Spot> {
        self.all
            .iter()
            .chain(&self.bodies)
            .chain(&self.bytes)
            .find(|it| it.key == key)
    }

    /// A finger cannot aim at one arrow of a chart, so it chooses among all in the column.
    /// With a mouse, this is the spot itself.
    pub(super) fn under_finger<'a>(&'a self, spot: &'a Spot) -> &'a Spot {
        let mut bodies = self.bodies.iter().filter(|_| spot.kind == "target");
        bodies.find(|it| it.column == spot.column).unwrap_or(spot)
    }

    /// The index of the Tab stop until the reader chooses another: a chart's newest column, or
    /// the head of the storage view.
    pub(super) fn first_stop(&self) -> usize {
        match self.is_chart {
            true => self.top_of(self.all.len().saturating_sub(1)),
            false => self
                .all
                .iter()
                .position(|it| matches!(it.press, Press::Head(_)))
                .unwrap_or(0),
        }
    }

    /// The index of the spot to which a key leads, or `None` if it is no such key. With
    /// `by_column`, left and right choose a column, and up and down stay in it.
    pub(super) fn after_key(&self, at: usize, key: &str, by_column: bool) -> Option<usize> {
        let count = self.all.len().max(1);
        let (next, previous) = ((at + 1) % count, (at + count - 1) % count);
        let (top, bottom) = (self.top_of(at), self.bottom_of(at));
        Some(match (key, by_column) {
            ("ArrowRight", true) => (bottom + 1) % count,
            ("ArrowLeft", true) => self.top_of((top + count - 1) % count),
            ("ArrowDown", true) if at == bottom => top,
            ("ArrowUp", true) if at == top => bottom,
            ("ArrowRight" | "ArrowDown", _) => next,
            ("ArrowLeft" | "ArrowUp", _) => previous,
            ("Home", _) => 0,
            ("End", true) => self.top_of(count - 1),
            ("End", false) => count - 1,
            _ => return None,
        })
    }

    fn top_of(&self, at: usize) -> usize {
        let column = self.all.get(at).map_or(0, |it| it.column);
        self.all.partition_point(|it| it.column < column)
    }

    fn bottom_of(&self, at: usize) -> usize {
        let column = self.all.get(at).map_or(0, |it| it.column);
        self.all
            .partition_point(|it| it.column <= column)
            .saturating_sub(1)
    }
}

impl Spot {
    /// The object whose menu a press opens.
    pub(super) const fn thing(&self) -> Option<&Pressable> {
        match &self.press {
            Press::Menu(thing, _) => Some(thing),
            _ => None,
        }
    }
}

const fn message_of(it: &Pressable) -> Option<u64> {
    match it.target {
        Target::Message(id) => Some(id),
        _ => None,
    }
}

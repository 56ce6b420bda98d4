//! Collects the marks and the controls of one storage picture, and keeps its texts apart.
//!
//! What is drawn first keeps its place. A later text takes the longest of its forms that is still
//! free, or is left out.

use std::ops::Range;

use super::axis::Axis;
use super::focus::{StorageButton, StorageControls, StorageFocus, StoragePress};
use super::heights::Heights;
use super::subject::Subject;
use crate::Lang;
use crate::panels::inspect::target::Target;
use crate::stage::Pressable;
use crate::stage::draw::{Shape, Tile, TileTrim, Words};
use crate::stage::layout::geometry::{Area, Point, area, point};
use crate::stage::layout::width::{Font, bold, regular};
use crate::stage::marks::{Layer, Mark};
use crate::stage::svg::TextAnchor;
use zablab_store::model::Zxid;

/// The weight and the CSS classes of a text.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Ink(pub(super) bool, pub(super) &'static str);

impl Ink {
    pub(super) const PLAIN: Self = Self(false, "");
    pub(super) const STRONG: Self = Self(true, "");
    pub(super) const QUIET: Self = Self(false, "text-quiet");
    pub(super) const STRUCK: Self = Self(false, "text-quiet text-struck");
    pub(super) const COPY: Self = Self(false, "hue-copy text-hue");
    pub(super) const LOSS: Self = Self(true, "hue-loss text-hue");
    pub(super) const WARM: Self = Self(false, "hue-volatile text-hue");
    pub(super) const GOOD: Self = Self(false, "hue-committed text-hue");
    pub(super) const REVERSE: Self = Self(true, "text-reverse");

    pub(super) const fn strong(self) -> Self {
        Self(true, self.1)
    }
}

/// A storage picture while it is being drawn.
pub(super) struct Sheet<'a> {
    pub(super) subject: Subject<'a>,
    pub(super) axis: Axis<'a>,
    pub(super) heights: Heights,
    pub(super) lang: Lang,
    pub(super) size: f32,
    /// Whether there is a margin for the names of the rows.
    pub(super) is_wide: bool,
    /// Whether buttons are drawn, which a static picture omits.
    pub(super) has_controls: bool,
    /// The time at which the marks that are added now begin to change.
    pub(super) delay: f32,
    pub(super) marks: Vec<Mark>,
    pub(super) controls: StorageControls,
    /// The places of the texts, and of the boxes that have texts.
    pub(super) taken: Vec<Area>,
    /// The boxes that a note must avoid too.
    pub(super) solids: Vec<Area>,
}

impl Sheet<'_> {
    pub(super) const fn font(&self, ink: Ink) -> Font {
        if ink.0 {
            bold(self.size)
        } else {
            regular(self.size)
        }
    }

    pub(super) fn zxid(&self, zxid: Zxid) -> String {
        self.subject.shot.outline.zxids().of(zxid)
    }

    /// The first of `texts` that fits into `room`.
    pub(super) fn words<T: AsRef<str>>(&self, texts: &[T], ink: Ink, room: f32) -> Words {
        let font = self.font(ink);
        Words {
            text: font.fitting(room, texts),
            font,
            anchor: TextAnchor::Middle,
            class: ink.1,
        }
    }

    pub(super) fn add(&mut self, key: &str, place: (Layer, Area), shape: Shape) -> &mut Mark {
        // A defective release may log a zxid twice, and two snapshots may have the same one.
        let mut key = key.to_owned();
        while self.area_of(&key).is_some() {
            key.push('+');
        }
        self.marks.push_mut(Mark {
            delay: self.delay,
            ..Mark::new(&key, place, shape)
        })
    }

    /// Adds a box. If it has texts, no later text may cover it.
    pub(super) fn tile(
        &mut self,
        key: &str,
        (layer, place): (Layer, Area),
        (class, trim): (&'static str, TileTrim),
        mut lines: Vec<Words>,
    ) -> &mut Mark {
        lines.retain(|it| !it.text.is_empty());
        self.taken.extend((!lines.is_empty()).then_some(place));
        self.solids.extend((layer >= Layer::Card).then_some(place));
        let radius = match layer {
            Layer::Machine => 9.0,
            Layer::Token | Layer::Top => 16.0,
            _ => 4.0,
        };
        self.add(
            key,
            (layer, place),
            Shape::Tile(Tile {
                class,
                radius,
                lines,
                trim,
            }),
        )
    }

    pub(super) fn plain(
        &mut self,
        key: &str,
        place: (Layer, Area),
        class: &'static str,
    ) -> &mut Mark {
        self.tile(key, place, (class, TileTrim::Plain), Vec::new())
    }

    pub(super) fn line(&mut self, key: &str, (from, to): (Point, Point), class: &'static str) {
        let place = area(from.x, from.y, to.x - from.x, to.y - from.y);
        self.add(key, (Layer::Outline, place), Shape::Line(class));
    }

    /// Writes the first of `texts` that is free within `span`, at its start, middle or end.
    pub(super) fn text<T: AsRef<str>>(
        &mut self,
        key: &str,
        (span, y, anchor): (Range<f32>, f32, TextAnchor),
        texts: &[T],
        ink: Ink,
    ) -> Option<Area> {
        let (font, edge) = (self.font(ink), self.heights.disk.right() - 3.0);
        let (start, end) = (span.start.max(3.0), span.end.min(edge));
        let placed = |text: &T| {
            let width = font.width(text.as_ref());
            let x = match anchor {
                TextAnchor::Start => start,
                TextAnchor::Middle => (start + end - width) / 2.0,
                TextAnchor::End => end - width,
            };
            let place = area(x, y - self.size / 2.0, width, self.size);
            let is_free = !self
                .taken
                .iter()
                .any(|it| it.overlaps(place.inset(-3.0, 0.0)));
            (width > 0.0 && width <= end - start && is_free)
                .then(|| (text.as_ref().to_owned(), place))
        };
        let (text, place) = texts.iter().find_map(placed)?;
        let x = match anchor {
            TextAnchor::Start => place.x,
            TextAnchor::Middle => place.center().x,
            TextAnchor::End => place.right(),
        };
        let words = Shape::Words(Words {
            text,
            font,
            anchor,
            class: ink.1,
        });
        self.add(
            key,
            (Layer::Top, Area::around(point(x, y), 0.0, 0.0)),
            words,
        );
        self.taken.push(place);
        Some(place)
    }

    /// Like [`Self::text`], for a text that stands outside of all boxes.
    pub(super) fn note<T: AsRef<str>>(
        &mut self,
        key: &str,
        place: (Range<f32>, f32, TextAnchor),
        texts: &[T],
        ink: Ink,
    ) -> Option<Area> {
        let texts_only = self.taken.len();
        self.taken.extend(&self.solids);
        let found = self.text(key, place, texts, ink);
        self.taken.truncate(texts_only);
        self.taken.extend(found);
        // A guide or the head may pass behind it.
        let below_tape = self.heights.tape.bottom()..self.heights.disk.bottom();
        if let Some(place) = found.filter(|it| below_tape.contains(&it.y)) {
            self.plain(
                &format!("{key}/back"),
                (Layer::Token, place.inset(-3.0, -1.0)),
                "exception",
            );
        }
        found
    }

    /// Draws a bracket over a stretch of the axis, with a text at the height `text_y`. Its ends
    /// point away from that text.
    pub(super) fn bracket(
        &mut self,
        key: &str,
        span: Range<f32>,
        (y, text_y): (f32, f32),
        texts: &[String],
    ) {
        let line = area(span.start + 3.0, y - 1.0, span.end - span.start - 6.0, 2.0);
        if line.width < 6.0
            || self
                .solids
                .iter()
                .chain(&self.taken)
                .any(|it| it.overlaps(line))
        {
            return;
        }
        // A long text may reach beyond a short bracket.
        let (middle, edge) = (line.center().x, self.heights.disk.right() - 8.0);
        let reach = (edge - middle).min(middle - 8.0);
        let places = [
            (middle - reach..middle + reach, TextAnchor::Middle),
            (0.0..line.right(), TextAnchor::End),
            (line.x..edge, TextAnchor::Start),
        ];
        let mut tries = texts
            .iter()
            .flat_map(|it| places.clone().map(|place| (it, place)));
        let name = format!("{key}/text");
        if tries.any(|(it, (span, anchor))| {
            self.note(&name, (span, text_y, anchor), &[it], Ink::QUIET)
                .is_some()
        }) {
            let tip = y + if text_y > y { -5.0 } else { 5.0 };
            let corners = [
                (line.x, tip),
                (line.x, y),
                (line.right(), y),
                (line.right(), tip),
            ];
            self.shape(key, Layer::Outline, &corners, "storage-bracket");
        }
    }

    /// Adds straight lines through these points.
    pub(super) fn shape(
        &mut self,
        key: &str,
        layer: Layer,
        corners: &[(f32, f32)],
        class: &'static str,
    ) {
        let corners = corners.iter().map(|&(x, y)| point(x, y)).collect();
        self.add(
            key,
            (layer, Area::default()),
            Shape::Polyline(corners, class),
        );
    }

    /// Frames what the chapter's text points at.
    pub(super) fn point_at(&mut self, name: &str, place: Area) {
        if self.subject.points_at(name) {
            let frame = self.plain(
                &format!("pointed/{name}"),
                (Layer::Band, place.inset(-3.0, -3.0)),
                "highlight",
            );
            frame.data = Some(("pointed", name.to_owned(), ""));
        }
    }

    pub(super) fn button(
        &mut self,
        (kind, mut id): (&'static str, String),
        name: String,
        area: Area,
        press: StoragePress,
    ) {
        while self
            .controls
            .buttons
            .iter()
            .any(|it| (it.kind, &it.id) == (kind, &id))
        {
            id.push('+');
        }
        if self.has_controls {
            self.controls.buttons.push(StorageButton {
                kind,
                id,
                name,
                area,
                press,
            });
        }
    }

    /// Draws a button that ends at `right`, and returns its left edge.
    pub(super) fn drawn_button(
        &mut self,
        id: &str,
        (right, y): (f32, f32),
        (label, name): (&str, &str),
        press: StoragePress,
    ) -> f32 {
        if !self.has_controls {
            return right;
        }
        let (class, ink) = match press {
            StoragePress::Act(_) => ("storage-action", Ink(true, "text-on-button")),
            _ => ("storage-button", Ink::PLAIN),
        };
        let width = (self.font(ink).width(label) + 16.0).max(24.0);
        let place = area(right - width, y - 11.0, width, 22.0);
        let lines = vec![self.words(&[label], ink, width)];
        self.tile(
            &format!("button/{id}"),
            (Layer::Record, place),
            (class, TileTrim::Plain),
            lines,
        );
        self.button(("storage", id.to_owned()), name.to_owned(), place, press);
        place.x - 6.0
    }

    /// The button that leads back from bytes, the clock or a trial. Returns its left edge.
    pub(super) fn close_button(&mut self, focus: StorageFocus) -> f32 {
        let (upper, name) = (self.heights.upper, self.lang.pick("Close", "关闭"));
        self.drawn_button(
            "close",
            (upper.right() - 6.0, self.title_y()),
            ("✕", name),
            StoragePress::Focus(focus),
        )
    }

    /// The height of the first line in the upper box.
    pub(super) fn title_y(&self) -> f32 {
        self.heights.upper.y
            + if self.heights.upper.height < 100.0 {
                15.0
            } else {
                18.0
            }
    }

    pub(super) fn menu(&mut self, target: Target, (id, name): (String, String), area: Area) {
        self.controls.menus.push(Pressable {
            target,
            id,
            name,
            area,
            knob: None,
        });
    }

    pub(super) fn file_menu(&mut self, file: &str, area: Area) {
        let server = self.subject.server.id;
        let name = say!(self.lang, "{file} on {server}", "{server} 上的 {file}"; file, server);
        self.menu(
            Target::File(server, file.to_owned()),
            (self.subject.id_of(file), name),
            area,
        );
    }

    /// The place of the mark with this key, if it has been drawn.
    pub(super) fn area_of(&self, key: &str) -> Option<Area> {
        self.marks
            .iter()
            .find(|it| &*it.key == key)
            .map(|it| it.area)
    }
}

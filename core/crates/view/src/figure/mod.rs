//! Figures are self-contained SVG files that show the stage.
//!
//! There are three kinds: a still picture of one moment (`layout`), a sequence chart of a part of
//! the run (`numbered`), and an animation (`film` and `keyframes`). Each first produces SVG with
//! the stage's CSS classes, which `standalone` turns into a file.
//!
//! The caller passes in the page's style sheets, so a figure has no colours of its own. Their rules
//! are converted to attributes, because many SVG viewers support little CSS and no variables.

mod film;
mod keyframes;
mod layout;
mod numbered;
mod standalone;
mod style;
mod value;

use crate::stage::layout::wrap;

use std::sync::Arc;

use crate::stage::Shot;
use crate::{Lang, Text};
pub use film::Film;
use layout::FigureLayout;
pub use style::Style;

/// What a higher layer needs to draw a figure of its own in the same style.
pub mod drawing {
    pub use super::layout::{MARGIN, stacked};
    pub use super::wrap::{lines, lines_fitting};
    pub use crate::stage::draw::icon::{CROWN, StageIcon};
    pub use crate::stage::layout::geometry::{Point, area, point};
    pub use crate::stage::layout::width::{Font, bold, regular};
    pub use crate::stage::svg::{Canvas, TextAnchor};
}

/// One position in a lesson or run, with the move that leads to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FigureMoment {
    /// The data for the stage of the servers and clients.
    pub shot: Arc<Shot>,
    /// If two runs are compared: the names of both, and the data for the picture of the second.
    pub beside: Option<([Text; 2], Arc<Shot>)>,
    /// The sentence that describes the move.
    pub line: Text,
    /// The text of the lesson's chapter at this position, or the same as `line` if there is no chapter.
    pub text: Text,
    /// How long the move is shown during playback.
    pub hold_ms: u32,
}

/// What all kinds of figures have in common.
#[derive(Clone, Debug)]
pub struct Figure {
    /// The title above the picture, which is also its name for screen readers.
    pub title: Text,
    /// The language of all words.
    pub lang: Lang,
    /// The rules of `static/tokens.css` and `static/stage.css`.
    pub style: Style,
    /// Whether to convert every colour to the grey of the same brightness.
    pub is_grey: bool,
    /// Whether to draw the title (above the picture) and the explanatory text (below it).
    pub has_caption: bool,
}

/// A whole SVG file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Svg {
    pub text: String,
    /// Its width and height in pixels.
    pub size: (u32, u32),
}

impl Figure {
    /// A figure in colour, with its caption.
    pub const fn new(title: Text, lang: Lang, style: Style) -> Self {
        Self {
            title,
            lang,
            style,
            is_grey: false,
            has_caption: true,
        }
    }

    /// Draws a still picture of `moment`, as it looks when its animation has ended.
    pub fn still(&self, moment: &FigureMoment) -> Svg {
        let text = moment.text.get(self.lang);
        let layout = FigureLayout::of(self, std::slice::from_ref(moment), &[text]);
        let groups = layout.place(self, moment, text).at(u32::MAX);
        self.file(layout.size, text, &layout::markup(&groups))
    }

    /// Draws consecutive moves of the messages view as a numbered sequence chart. If two runs are
    /// compared, only the first is drawn. Returns `None` if there is no move to draw, or if the
    /// moves were built for another view.
    pub fn chart(&self, moves: &[FigureMoment]) -> Option<Svg> {
        numbered::of(self, moves)
    }

    /// Animates the moves one after another, each with the sentence that describes it. Returns `None` if there are no moves.
    pub fn film(&self, moves: &[FigureMoment]) -> Option<Film> {
        Film::of(self, moves)
    }
}

//! The space-time diagram, which shows each server and client as a line and each message as an arrow.
//!
//! The time axis is divided into equal slots called columns. The diagram can have any length, so it is cut into tiles of a
//! fixed number of columns, and only the tiles in or near the visible part are rendered. An empty element as long as the
//! whole diagram gives the scroll box a native scroll bar. The rendered tiles are in one element, called the slab, which a
//! CSS transform moves inside a fixed, clipping viewport. The slab holds the bands that name the leader, the plot with its
//! cursor at the current moment, and a button for each event.
//!
//! Scrolling moves the slab, and requests other tiles from the simulator only when they are about to become visible. A
//! simulation step moves the cursor, and re-renders only the tiles that have a message in flight.

mod axis;
mod bands;
mod columns;
mod fences;
mod focus;
mod life_bar;
mod marks;
mod picture;
mod plot;
mod run;
mod space_time_words;
mod view;

pub(crate) use marks::small_marks;
pub(crate) use run::DiagramHandle;
pub(crate) use view::SpaceTimeView;

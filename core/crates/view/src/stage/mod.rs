//! The stage: an animated picture that shows how a run works, one move at a time. A move is a group of similar steps that one
//! sentence describes. In this sketch of three servers, S1 has fsynced write 6 and acknowledges it to the leader S3, while S2 has
//! that write only in memory:
//!
//! ```text
//!        ╭──( ACK 6 )──────────────╮        the network: messages travel along wires
//!     ┌─[S1]──┐   ┌─[S2]──┐   ┌─[S3]──┐
//!     │ tree  │   │ ┄ 6 ┄ │   │ ■ □│□ │     memory: one card, and records that are not forced yet
//!     ├───────┤   ├───────┤   ├───────┤
//!     │   6   │   │       │   │   6   │     the disk: the log is a pile, and its n-th record
//!     │  1–5  │   │  1–5  │   │  1–5  │     has the same height on every server
//!     └───────┘   └───────┘   └───────┘
//! ```
//! The code first collects the facts, then lays them out, and then animates them. None of these steps depends on a particular
//! scenario or on a browser. Each line below shows the inputs of a step, its result, and what the result contains (a mark is one
//! drawn element):
//!
//! ```text
//!   Timeline, Story ──► Stage        the moves, and a Scene after each: facts without any position
//!   Stage, Overlay  ──► Shot         one move, with the scenes before and after it
//!   Shot, a box     ──► Animation    plan, columns and rows give keyed marks; wires carry the messages
//!   Animation, time ──► Picture      keyed SVG groups, which a page mounts and a file can hold
//! ```
//! Text is measured with a table of widths, so the same run gives the same picture everywhere. A
//! label uses the longest of its forms that fits, and is omitted if none does. The classes of the
//! SVG are styled in `static/stage.css`.

mod animation;
mod change;
mod draw;
mod facts;
pub(crate) mod layout;
pub(crate) mod marks;
mod sequence;
mod shot;
mod story;
pub(crate) mod svg;
mod table;
pub(crate) mod tag;
mod targets;
mod timing;
mod wires;
mod words;

pub use animation::Animation;
pub use draw::definitions;
pub use facts::scene::Scene;
pub use facts::sends::{Course, Send};
pub use facts::state::{Held, Look, Role, Server, State};
pub use layout::geometry::Area;
pub use sequence::Stage;
pub use shot::Shot;
pub use story::{NamedWrite, Overlay, Story, Which};
pub use svg::{Group, Label, Picture};
pub use table::Table;
pub use targets::{Pressable, SiteButton};

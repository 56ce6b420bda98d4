//! The stage: an animated SVG picture that shows a run one move at a time. A move is a group of similar simulation steps that one
//! caption describes.
//!
//! In the sketch below, server S1 has fsynced write 6 and acknowledges it to the leader S3, while S2 has it only in memory:
//!
//! ```text
//!        ╭──( ACK 6 )──────────────╮        the network: messages travel along lines (wires)
//!     ┌─[S1]──┐   ┌─[S2]──┐   ┌─[S3]──┐
//!     │ tree  │   │ ┄ 6 ┄ │   │ ■ □│□ │     memory: the tree or a quorum count, and records not yet fsynced
//!     ├───────┤   ├───────┤   ├───────┤
//!     │   6   │   │       │   │   6   │     the disk: the log grows upwards, and its n-th record
//!     │  1–5  │   │  1–5  │   │  1–5  │     is in the same row on every server
//!     └───────┘   └───────┘   └───────┘
//! ```
//!
//! The code collects the data, lays it out and then animates it. None of this depends on a particular scenario or on a browser.
//! Each line below shows the inputs of one phase, its result, and what the result contains:
//!
//! ```text
//!   Timeline, Story ──► Stage        the moves, and after each a Scene: the state to draw, without coordinates
//!   Stage, Overlay  ──► Shot         one move, with the scenes before and after it
//!   Shot, a size    ──► Animation    the positioned elements (marks), and the wires of the messages
//!   Animation, time ──► Picture      SVG groups with stable keys, for a web page or an SVG file
//! ```
//!
//! `client_view` is a second layout of the same shots, with one tree and the clients instead of the servers.
//! `chart` is a third, a sequence chart of the messages, and `storage` shows one server's files.
//!
//! Text is measured with a table of widths, so the same run gives the same picture everywhere. A label uses the longest of its
//! forms that fits, and is omitted if none does. The classes of the SVG are styled in `static/stage.css`.
//!
//! In story mode, `Lab::shot` gives the present shot, and
//! `shot.animation(1220, 600, Lang::En).at(u32::MAX).to_svg(&shot.line.en)` draws it. That SVG
//! also needs `static/tokens.css`.

mod animation;
mod buttons;
mod change;
mod chart;
mod client_view;
mod close_ups;
mod contents;
mod default_layout;
pub(crate) mod draw;
mod facts;
pub(crate) mod layout;
mod legend;
pub(crate) mod marks;
mod sequence;
mod shot;
mod storage;
mod story;
mod summary;
pub(crate) mod svg;
mod table;
pub(crate) mod tag;
mod targets;
mod timing;
mod vault_table;
mod wires;
mod words;

pub use crate::words::summary::PlaySummary;
pub use animation::Animation;
pub use buttons::SiteButton;
pub use chart::{ChartColumn, ChartControls};
pub use client_view::{CONSOLE_COLUMNS, TreeScroll};
pub use close_ups::{CloseUp, close_ups};
pub use default_layout::{default_storage_server, is_about_storage};
pub use draw::definitions;
pub use facts::scene::Scene;
pub use facts::sends::{DeliveryState, Send};
pub use facts::state::{RecordLook, Server, ServerWrite, ShownRole, State};
pub use layout::geometry::Area;
pub use legend::{article_legend, legend};
pub use sequence::Stage;
pub use shot::Shot;
pub use storage::{
    HeadKey, ReplayHead, StorageButton, StorageControls, StorageFocus, StoragePress,
};
pub use story::{
    Layouts, NamedWrite, Overlay, Presentation, StageLayout, Story, StoryChapter, Which,
};
pub use svg::{Label, Picture, SvgGroup};
pub use table::Table;
pub use tag::message_name;
pub use targets::Pressable;

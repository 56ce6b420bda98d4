//! The panels beside and below the server table.

mod actions;
mod breach;
mod caption;
mod chosen;
mod events;
mod files;
mod highlights;
mod markup;
mod script;
mod service_words;
mod tabs;
mod tree;
mod tree_difference;
mod vault;
mod writes;
mod znode;

pub(crate) use actions::Actions;
pub(crate) use breach::BreachCard;
pub(crate) use caption::{caption, sentences};
pub(crate) use events::Events;
pub(crate) use files::{DiskSheet, FilesPanel};
pub(crate) use highlights::Highlights;
pub(crate) use markup::pressing;
pub(crate) use script::ScriptBox;
pub(crate) use tabs::{Panel, Tabs};
pub(crate) use tree::{TreeChoice, TreePanel};
pub(crate) use vault::VaultPanel;
pub(crate) use writes::WritesPanel;

//! The inspector, which explains a selected item (the *target*) such as a server or a message, and the menus of
//! operations on that item.
//!
//! ```text
//!   click ──► context.inspect(Target) ──► InspectPanel   state, why, history, operations
//!   right click, long press, the menu key, Shift+F10 ──► ContextMenu ──┐
//!   Faults ──► FaultMenu ─────────────────────────────────────────────┴─► operations ──► context.act
//! ```
//! All three show the same list of operations, which comes from the engine. This module does not know what an operation
//! does.

mod context_menu;
mod named;
mod operations;
mod outlook;
mod panel;
mod words;

pub(crate) use context_menu::ContextMenu;
pub(crate) use operations::FaultMenu;
pub(crate) use panel::InspectPanel;
pub(crate) use words::Word as InspectWord;

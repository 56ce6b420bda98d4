//! What all views are made of: small components, their context, and their requests to the app.

pub(crate) mod context;
pub(crate) mod destination;
pub(crate) mod drop;
pub(crate) mod icon;
pub(crate) mod lesson_context;
pub(crate) mod lists;
pub(crate) mod live_region;
pub(crate) mod menu;
pub(crate) mod motion;
pub(crate) mod node_name;
pub(crate) mod percent;
pub(crate) mod picker;
pub(crate) mod popover;
pub(crate) mod problem_sheet;
pub(crate) mod progress;
pub(crate) mod requests;
pub(crate) mod sheet;
pub(crate) mod toast;
pub(crate) mod unsaved;

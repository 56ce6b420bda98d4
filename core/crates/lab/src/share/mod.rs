//! Exports a run: as a link, or as text that the page stores to survive a reload.

pub(crate) mod lesson_link;
pub(crate) mod links;
pub(crate) mod saved_consoles;
pub(crate) mod saved_run;
pub(crate) mod senders_view;
pub mod share_link;
pub(crate) mod slides;

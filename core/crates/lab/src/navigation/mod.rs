//! The page's address and its place in the browser's history, without a browser.
//!
//! ```text
//!   text ◄──► Address ──► UrlSettings    what a link opens
//!   Lab ──► Viewed ──► Address           what the address bar says
//!   Event ──► History ──► Effect         what adds an entry, and where Back leads
//! ```

mod address;
mod author_link;
mod dropped;
mod history;
mod key;
mod lab_options;
mod published;
mod settings;
#[cfg(test)]
mod tests;
mod viewed;

pub use self::address::{ADDRESS_MAX, Address, Overlay};
pub use self::author_link::{AuthorLink, UnitFile};
pub use self::dropped::{DropKind, DropRefusal, DropScreen, DroppedFile, FileFormat, Taker};
pub use self::history::{BrowserEffect, Effect, Entry, Event, History, PageEffect, Report};
pub use self::key::{Key, Role};
pub use self::lab_options::LabOptions;
pub use self::settings::{Complaint, ServerDisplay, Theme, Ui, UrlSettings};
pub use self::viewed::{Content, Embedding, Moment, Viewed, exact_moment};

//! Decides what counts as a reader's answer, and saves it so that no tab loses another's work.
//!
//! ```text
//!   Presses ──► ReaderEvent ──► ReaderRecord, UnitAnswers or HomeworkAnswers ──► Saved ──► Storage
//! ```
//! A record never copies the lab's answers. Those include questions that a link has passed over,
//! and answers that another tab has since cleared. Where a score counts, the lab follows the
//! record instead.

mod homework;
mod hosted;
mod presses;
mod reader;
mod saved;
#[cfg(test)]
mod tests;
mod unit;

pub use super::course::record::CountedAnswer;
pub use homework::HomeworkAnswers;
pub use presses::{Presses, ReaderEvent};
pub use reader::{ArticleEvent, ReaderRecord};
pub use saved::Storage;
pub use unit::UnitAnswers;

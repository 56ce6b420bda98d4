//! Puts a single step, fact or rule into words, in both languages.

mod anomaly;
pub mod caption;
pub(crate) mod change;
pub(crate) mod describe;
pub(crate) mod episode;
pub(crate) mod guarantee;
pub(crate) mod incident;
pub mod names;
pub mod outcome;
pub mod rules;
pub(crate) mod summary;
pub mod text;
pub mod value;
pub(crate) mod why;

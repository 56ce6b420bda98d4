//! Checks of every view in many windows, languages and themes.

pub(crate) mod fit;
mod matrix;
mod sizes;

//! Exports a run or a lesson as a link, a single HTML file or a SCORM package.

pub(crate) mod dialog;
pub(crate) mod scorm;
pub(crate) mod single;
mod snippets;
pub(crate) mod still;

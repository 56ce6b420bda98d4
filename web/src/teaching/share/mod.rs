//! Exports a run or a lesson as a link, a single HTML file or a SCORM package.

pub(crate) mod dialog;
mod embed;
mod groups;
mod homework;
pub(crate) mod omissions;
mod own_lesson;
mod rows;
pub(crate) mod scorm;
pub(crate) mod single;
mod site;
mod snippets;
pub(crate) mod still;
mod subject;
mod words;

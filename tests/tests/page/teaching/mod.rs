//! What a teacher uses: own lessons, the editor, embedding in an `<iframe>`, exports and homework.

mod course;
mod editor;
mod examples;
mod figure;
mod framed;
mod handout;
mod homework;
mod scorm;
pub(crate) mod share;
mod snippets;
pub(crate) mod teachers_lesson;
mod units;

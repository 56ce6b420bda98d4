//! Homework in the page: the student's screens, and the teacher's table of hand-ins (the files that students submit).
//!
//! The rules are in [`zablab_lab::homework`]. This module adds the forms, files and storage.

mod assigned;
mod bar;
mod grading;
mod player;
mod table;
mod words;

use web_sys::File;

use crate::browser::styles;
pub(crate) use assigned::Assigned;
pub(crate) use bar::{Bar, NameForm};

pub(crate) use grading::{Grading, file_button};
pub(crate) use words::{Word, summary};

/// A request from the student's or the teacher's screens.
pub enum HomeworkRequest {
    /// Begins or continues the work of the student with this name.
    Begin(String),
    /// Returns to the name form.
    OtherName,
    /// Opens a part of the homework: 0 is the lesson, and the practice questions are numbered from 1.
    Part(usize),
    /// Downloads the hand-in, or reports it to the learning platform.
    HandIn,
    /// Hands unfinished work in to the learning platform, after the warning.
    HandInAnyway,
    /// Downloads the hand-in of work that is done on a learning platform.
    SaveFile,
    /// Grades these files, with their paths.
    Grade(Vec<(String, File)>),
    /// The table of hand-ins was closed.
    EndGrading,
}

fn adopt_style() {
    styles::load_once(
        "homework",
        include_str!("../../../../static/styles/features/homework.css"),
    );
}

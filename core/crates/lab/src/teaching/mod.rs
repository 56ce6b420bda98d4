//! What is made from lessons and runs for a class: units, homework, practice and exams.

pub mod answers;
pub mod course;
pub mod exam;
pub mod homework;
mod lesson_check;
pub mod practice;
pub mod progress;

//! Tests of the practice questions and the tasks of the bundled lessons.

mod exams;
mod practice;
mod tasks;
mod typing;
mod wrong_ways;

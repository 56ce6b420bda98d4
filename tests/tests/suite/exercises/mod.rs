//! Tests of the practice questions and the tasks (exercises) of the bundled lessons.

mod practice;
mod tasks;

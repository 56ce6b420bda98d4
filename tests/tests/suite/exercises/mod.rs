//! Tests of the practice questions and the tasks of the bundled lessons.

mod exams;
mod experiment_player;
mod practice;
mod predictions;
mod tasks;
mod typing;
mod wrong_ways;

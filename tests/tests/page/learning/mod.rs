//! Tests of what a student uses: the animated lessons, the list of lessons, tasks and practice questions.

mod answers;
mod beside;
mod clients_view;
pub(crate) mod consoles;
pub(crate) mod download;
mod first;
mod gallery;
mod hands;
mod layouts;
mod lessons;
mod lit_rule;
mod live;
mod loading;
mod map;
mod phases;
mod place;
mod practice;
mod reading;
mod recovery;
mod route;
mod sandbox;
mod search;
mod stage;
pub(crate) mod story;
mod story_fit;
mod tasks;
mod what_if;

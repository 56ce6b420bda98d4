//! The ways to look at a run: the story, the article, the map, an experiment and the parts of the
//! full view.

pub(crate) mod book;
pub(crate) mod experiment;
pub(crate) mod figure;
pub(crate) mod help;
pub(crate) mod inspect;
pub(crate) mod invariants;
pub(crate) mod live;
pub(crate) mod map;
pub(crate) mod panels;
pub(crate) mod story;
pub(crate) mod task;
pub(crate) mod transport;

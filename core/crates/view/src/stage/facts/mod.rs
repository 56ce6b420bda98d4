//! Replays a run to collect the data that the stage shows after each move. Positions and sizes are computed later, in `layout`.

pub(crate) mod aftermath;
pub(crate) mod cause;
pub(crate) mod client_side;
pub(crate) mod compose;
pub(crate) mod contents;
pub(crate) mod delays;
pub(crate) mod flights;
pub(crate) mod lingering;
pub(crate) mod lock;
pub(crate) mod members;
pub(crate) mod people;
pub(crate) mod reader;
pub(crate) mod replay;
pub(crate) mod restore;
pub(crate) mod scene;
pub(crate) mod sends;
pub(crate) mod slots;
pub(crate) mod state;
pub(crate) mod transfer;
pub(crate) mod vault;
pub(crate) mod znodes;

//! Computes the layout of the stage for a given size: server columns, log rows and the routes of messages.

pub(crate) mod columns;
pub(crate) mod cuts;
pub(crate) mod geometry;
pub(crate) mod heights;
pub(crate) mod needs;
pub(crate) mod outline;
pub(crate) mod plan;
pub(crate) mod routes;
pub(crate) mod rows;
pub(crate) mod seats;
pub(crate) mod width;
pub(crate) mod wrap;

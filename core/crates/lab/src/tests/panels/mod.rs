//! Tests of the panels of the full view.

mod clients;
mod disks;
mod events;
mod explain;
mod highlights;
mod server_table;
mod service;
mod status;

use super::*;

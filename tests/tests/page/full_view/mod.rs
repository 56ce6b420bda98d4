//! Tests of the full view: the server table, the panels and the playback controls.

mod archives;
mod clients;
mod console;
mod disk_tab;
pub(crate) mod disks;
mod faults;
mod highlights;
mod inspect;
mod like_the_story;
mod long_flow;
mod motion;
mod parcels;
mod scripts;
mod server_table;
mod service;
mod time;
mod transport;
mod vault;

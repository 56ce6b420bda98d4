//! Finds and reads the files of a real ZooKeeper server: its data directories and its `zoo.cfg`.

pub mod data_dir;
pub mod layout;
pub mod log_search;
pub mod release;
mod strays;
pub mod zoo_cfg;

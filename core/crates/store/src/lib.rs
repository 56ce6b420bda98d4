//! What one ZooKeeper server stores: the data tree in memory, and its log, snapshots and backups on a simulated disk.
//!
//! Each module uses only those listed before it: [`base`], [`model`], [`tree`], [`storage`].

#[macro_use]
pub mod base;
pub mod model;
pub mod storage;
pub mod tree;

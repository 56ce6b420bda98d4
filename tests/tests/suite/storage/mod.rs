//! Tests of disks, imported data directories, backups and restores.

mod corruption;
mod durability;
mod fuzzy;
mod imports;
mod log_after_snap;
mod older_snapshot;
mod restores;
mod vault;

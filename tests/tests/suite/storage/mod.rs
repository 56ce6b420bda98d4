//! Tests of disks, imported data directories, backups and restores.

mod corruption;
mod durability;
mod imports;
mod restores;
mod vault;

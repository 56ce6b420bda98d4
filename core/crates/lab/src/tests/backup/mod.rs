//! Tests of backups, of the risks of a restore, and of drills (trial restores on copies of the run).

mod cargo;
mod drill;
mod risk;
mod vault;

use super::*;

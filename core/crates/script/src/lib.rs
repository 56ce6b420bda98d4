//! The two languages that drive a run: scripts ([`scenario`]) and the commands of `zkCli.sh` ([`console`]).

#[macro_use]
extern crate zablab_store;

pub mod console;
pub mod live;
pub mod scenario;
mod spelling;
pub mod translator;

//! The two languages that drive a run: scripts ([`scenario`]) and the commands of `zkCli.sh` ([`console`]).

#[macro_use]
extern crate zablab_store;

pub mod console;
#[doc(hidden)]
pub mod live;
pub mod scenario;
mod spelling;
#[doc(hidden)]
pub mod translator;

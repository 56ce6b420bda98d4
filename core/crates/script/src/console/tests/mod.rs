//! Tests of the console as a whole: against recorded output of the real `zkCli.sh`, against a failing server, and with random text.

mod recorded;
mod server;
mod tasks;

#[cfg(not(target_arch = "wasm32"))]
mod random;

//! Tests of addresses, and of the history in a simulated browser.

mod addresses;
mod history;
mod tab;

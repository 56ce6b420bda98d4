//! Small types and helpers that depend on nothing else in the lab.

pub mod anchor;
pub(crate) mod client_log;
pub(crate) mod commands;
pub(crate) mod notice;
pub(crate) mod other_rules;
pub(crate) mod percent;
pub(crate) mod script_head;
pub mod unit;
pub(crate) mod work;
pub(crate) mod zkcli;

//! The basics: simulated time, random numbers, ids, text in English and Chinese, collections that are cheap to clone, a sort,
//! and helpers for lists of values recorded per simulation step. This layer depends on no other.

#[macro_use]
pub mod sentence;

pub mod calendar;
pub mod hash;
pub mod id;
pub mod lang;
pub mod order;
pub mod ordered;
pub mod queue;
pub mod rng;
pub mod step_log;
pub mod time;

pub use calendar::DateTime;
pub use hash::Mix;
pub use id::{ClientId, ConnId, FsyncId, ServerId, SessionId, StepId};
pub use lang::{Lang, Text};
pub use order::{Gather, Order};
pub use ordered::Ordered;
pub use queue::Queue;
pub use rng::Dice;
pub use step_log::StepLog;
pub use time::{Duration, Instant};

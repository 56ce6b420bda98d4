//! A server as a pure state machine: it receives inputs and emits effects.
//!
//! It has no access to a clock, an RNG, sockets or files. It requests timers and writes as effects,
//! and the world performs them and responds with inputs. A server can therefore be cloned,
//! compared, replayed and displayed.
//!
//! ```text
//!            Input ──► Peer::on ──► Outbox of Effects ──► the world
//!              ▲                                             │
//!              └──── message, timer, fsync done, client ◄────┘
//! ```

pub mod config;
pub mod decision;
pub mod framing;
pub mod machine;
pub mod membership;
pub mod quorum;
pub mod rules;
pub mod switch;
pub mod wire;
pub mod zab;

pub use config::{Config, Range, Site};
pub use decision::Decision;
pub use machine::{
    ClientPacket, Effect, HaltReason, Input, Outbox, ServerPacket, Timer, WalkOptions,
};
pub use membership::Membership;
pub use rules::Protocol;
pub use switch::{Profile, Switch, Switches};

//! Checks the invariants of a run at every step.
//!
//! The monitor receives every step of a run together with the resulting world. It keeps *ghost state*: a record
//! of what has happened so far, organized so that ZooKeeper's properties are easy to check. It counts quorums by a rule
//! of its own, and inspects bytes, messages and states where it can instead of trusting what a server
//! reports. It has no side effects, so a run is the same with and without checks.
//!
//! It reads disks with the servers' `recover` and builds the expected trees with their `Database::apply`, so a fault in those
//! can escape it. They are compared with real servers instead, and [`history`] has its own model of the tree.
//!
//! A write is *confirmed* once a client has been told that it succeeded. A server *delivers* a transaction when it applies it
//! while serving clients. A *breach* is a violation of a property. The safety properties have the ids S1 to S20, the liveness
//! properties L1 to L6. The web page shows six of them as the invariants I1 to I6:
//!
//! ```text
//!   id    property                 checks
//!   I1    S9  LeaderCompleteness   is each confirmed write in every later history, and on some disk in every quorum?
//!   I2    S5  PrefixConsistency    do all servers deliver one sequence?
//!   I3    S1  LeaderUnique         was at most one leader established per epoch?
//!   I4    S17 ClientOrder          does a session never see an older state than before?
//!   I5    S14 RecoverEquiv         do snapshot and log restore the exact tree, including children and ACLs?
//!   I6    S16 Session              does no ephemeral outlive its session?
//! ```
//!
//! # Properties
//!
//! | | what is observed | what is checked |
//! |---|---|---|
//! | S1 | state before and after a step | a server enters broadcast as leader: its epoch must have had no leader yet |
//! | S2 | epoch files, memory copies | no epoch decreases, accepted ≥ current, history not ahead when serving |
//! | S3 | every record proposed, logged, forced, applied or found on a disk | one hash per zxid |
//! | S4 | records applied while serving | some leader proposed it |
//! | S5 | the same, and trees received whole | they match the server's position in the committed sequence |
//! | S6, S7 | the same | the preceding proposal was delivered; epochs do not decrease |
//! | S8 | proposals, late commits | the leader holds all that was delivered before its epoch |
//! | S9 | establishments, commits, answers, disks that lost something | see `properties/durability.rs` |
//! | S10 | ACK packets as they leave | the record and all before it are durable there |
//! | S11 | ACKs of NEWLEADER as they leave | durable history = the leader's, currentEpoch = the epoch |
//! | S12 | a leader's commits | next zxid; a quorum has acknowledged it and holds it durably |
//! | S13 | appends, and logs as they are read | no hole, not even between epochs |
//! | S14 | databases | full compare at each load, at the end of each snapshot, at the end of the run |
//! | S15 | trees after each transaction, and when a server begins to serve | the digest the leader computed |
//! | S16 | trees after the close of a session, after a load, at the end | no ephemeral of a closed session |
//! | S17 | answers that reached a client | order, zxid, own writes |
//! | S18, S19 | what the clients were told, at the end of the run | see [`history`]; [`Unjudged`] says when not |
//! | S20 | `restore` | applies from the first restore on: what was restored is there, and stays |
//! | L1-L6 | a period without faults | on demand, see [`liveness`] |
//!
//! # Joint restores
//!
//! A *joint restore* restores several servers from one backup, and declares the zxid at which history ends. The history up to
//! that zxid becomes the committed sequence: from then on every server must deliver it and every disk must hold it. The restore
//! lists the confirmed writes that it discards, and losing those violates nothing. Every other confirmed write must still be
//! preserved. [`Monitor::disaster_cost`] reports the data loss and downtime.
//!
//! # Verdicts
//!
//! Only the first breach of each property is kept, with the relevant steps, typed details, and the broken
//! assumption that explains it ([`assumption`], [`blame`]). The property then stays broken for the rest of the
//! run. A breach without a broken assumption is a bug in the engine. Checking continues after a breach as far as
//! possible, so later breaches may only be consequences of the first.
//!
//! # Cost
//!
//! A step such as a PING costs only a scan of its outcomes. A transaction costs a few lookups in a persistent map per server. A
//! disk is parsed only when it may have lost data or a snapshot has finished. Databases are compared in full only at the points
//! listed for property S14 in the table above.
//!
//! # What is left out
//!
//! - Sessions and data that were on disk before the run are not checked. The committed sequence starts after the
//!   first leader's history, and S9 covers only later transactions.
//! - A power loss may leave a fuzzy snapshot ahead of its log. Such a tree is compared when the server
//!   begins to serve, not at the load.
//! - During a run, reads are checked only by zxid and, for the session's own last write, by mzxid. Content is
//!   checked by S14 and S15, and by [`history`], which checks the replies of a whole run.

pub mod assumption;
pub mod blame;
pub mod breach_detail;
pub mod history;
pub mod monitor;
mod properties;
pub mod verdict;

mod compare;
mod deferred_checks;
mod disaster_cost;
mod dissect;
mod findings;
mod ghost;
mod members;
mod observable;
mod quorum;
mod replay;
mod servers;
mod survey;
#[cfg(test)]
mod tests;

pub use assumption::{BrokenAssumption, Damage, DamageKind, ListsDiffer};
pub use breach_detail::{BreachDetail, Difference};
pub use disaster_cost::DisasterCost;
pub use monitor::Monitor;
pub use properties::answers::{REQUESTS_MAX, Unjudged};
pub use properties::liveness;
pub use verdict::{INVARIANTS, Invariant, Property, Verdict, Verdicts, Violation};

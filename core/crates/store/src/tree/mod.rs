//! The data tree, the database that contains it, and the preparation of transactions.
//!
//! On the leader, `Prep` turns a request into a transaction. Once that is committed, every server applies it with
//! `Database::apply`. A [`Database`] holds the sessions, the last zxid and the [`DataTree`].
//!
//! This layer does no file or network I/O. `Applied` lists what changed, [`Watches`] says which connections watch it, and
//! the layers above notify them.
//!
//! # Invariants
//!
//! - A transaction carries only absolute values, so it is safe to apply to a tree that already reflects it or later ones.
//!   Recovery from a fuzzy snapshot depends on this.
//! - The digest of a tree is the sum of the digests of its nodes, kept up to date by every change. The leader computes it in
//!   advance: a transaction's digest is that of the tree after it.
//! - Two servers that have applied the same transactions have equal trees ([`DataTree::difference`]), but their ACL ids may
//!   differ, because each server assigns them itself.
//! - Cloning a database copies only a few pointers. Clones share their unchanged nodes.
//!
//! # What is left out
//!
//! SASL and X.509 identities, and local sessions. For a membership change, this layer only writes the new member list to
//! `/zookeeper/config`; the caller validates and activates it.
//!
//! In ZooKeeper: `DataTree`, `ZKDatabase`, `PrepRequestProcessor`.

pub mod acl;
pub mod auth;
pub mod data_tree;
pub mod database;
pub mod path;
pub mod prepare;
pub mod read;
pub mod rules;
pub mod watches;
pub mod znode;

mod apply;
mod children;
mod digest;
mod loading;
mod pending;
mod quota;
#[cfg(test)]
mod tests;

pub use acl::AclId;
pub use apply::{Applied, Change, NodeChange, is_poison};
pub use auth::AuthId;
pub(crate) use children::ChildName;
pub use children::Children;
pub use data_tree::DataTree;
pub use database::Database;
pub(crate) use loading::TreeLoader;
pub use path::BadPath;
pub use prepare::{Prep, PrepContext};
pub use quota::is_local;
pub use rules::TreeRules;
pub use watches::Watches;
pub use znode::{NodeOwner, NodeStat, Znode};

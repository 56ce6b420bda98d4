//! Reads from a transaction which znodes it changes, and how.

use zablab_store::model::TxnBody;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ZnodeChange {
    Create,
    Set,
    Delete,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ZnodeKind {
    Persistent,
    Ephemeral,
    Container,
    Ttl,
}

pub(crate) fn changes(body: &TxnBody) -> Vec<(&str, ZnodeChange)> {
    let change = match body {
        TxnBody::Multi(parts) => return parts.iter().flat_map(changes).collect(),
        TxnBody::Create { .. } | TxnBody::CreateTtl { .. } | TxnBody::CreateContainer { .. } => {
            ZnodeChange::Create
        }
        TxnBody::SetData { .. } | TxnBody::Reconfig { .. } => ZnodeChange::Set,
        TxnBody::Delete { .. } | TxnBody::DeleteContainer { .. } | TxnBody::CloseSession { .. } => {
            ZnodeChange::Delete
        }
        _ => return Vec::new(),
    };
    body.paths().into_iter().map(|it| (it, change)).collect()
}

/// The kind of the znode `wanted`, if the transaction creates it.
pub(crate) fn created_kind(body: &TxnBody, wanted: &str) -> Option<ZnodeKind> {
    match body {
        TxnBody::Multi(parts) => parts.iter().rev().find_map(|it| created_kind(it, wanted)),
        _ if body.path() != Some(wanted) => None,
        TxnBody::Create {
            ephemeral: true, ..
        } => Some(ZnodeKind::Ephemeral),
        TxnBody::Create { .. } => Some(ZnodeKind::Persistent),
        TxnBody::CreateContainer { .. } => Some(ZnodeKind::Container),
        TxnBody::CreateTtl { .. } => Some(ZnodeKind::Ttl),
        _ => None,
    }
}

pub(crate) fn creates_ephemeral(body: &TxnBody, wanted: &str) -> bool {
    created_kind(body, wanted) == Some(ZnodeKind::Ephemeral)
}

pub(crate) fn parent(path: &str) -> &str {
    &path[..path.rfind('/').map_or(0, |at| at.max(1))]
}

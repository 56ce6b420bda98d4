//! Reads from a transaction which znodes it changes, and how.

use zablab_store::model::TxnBody;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ZnodeChange {
    Create,
    Set,
    Delete,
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

pub(crate) fn creates_ephemeral(body: &TxnBody, wanted: &str) -> bool {
    match body {
        TxnBody::Multi(parts) => parts.iter().any(|it| creates_ephemeral(it, wanted)),
        _ => matches!(body, TxnBody::Create { path, ephemeral: true, .. } if path == wanted),
    }
}

pub(crate) fn parent(path: &str) -> &str {
    &path[..path.rfind('/').map_or(0, |at| at.max(1))]
}

//! Prints the complete values of znodes, so that users can salvage them. The one-line description of a record or znode shows only
//! the beginning of a value.

use data_encoding::{BASE64, HEXLOWER};
use serde::Serialize;
use zablab_core::model::TxnBody;
use zablab_core::model::txn::Data;
use zablab_core::view::value::as_text;

/// The value that a znode has, or that a transaction gives it.
#[derive(Serialize)]
pub struct ZnodeValue {
    path: String,
    #[serde(serialize_with = "base64")]
    data: Data,
}

impl ZnodeValue {
    /// Returns `None` for a znode whose value is null.
    pub fn of(path: &str, data: Option<&Data>) -> Option<Self> {
        Some(Self {
            path: if path.is_empty() { "/" } else { path }.to_owned(),
            data: data?.clone(),
        })
    }

    /// The values that a transaction writes; a `multi` may have several.
    pub fn in_txn(body: &TxnBody) -> Vec<Self> {
        match body {
            TxnBody::Create { path, data, .. }
            | TxnBody::CreateTtl { path, data, .. }
            | TxnBody::CreateContainer { path, data, .. }
            | TxnBody::SetData { path, data, .. }
            | TxnBody::Reconfig { path, data, .. } => {
                Self::of(path, data.as_ref()).into_iter().collect()
            }
            TxnBody::Multi(parts) => parts.iter().flat_map(Self::in_txn).collect(),
            _ => Vec::new(),
        }
    }

    pub fn path(&self) -> &str {
        &self.path
    }

    /// The whole value, to print below `line`, or `None` if that line already contains it. Text is printed unchanged so
    /// that it can be copied, and other bytes in hexadecimal.
    pub fn below(&self, line: &str) -> Option<String> {
        let (path, bytes) = (&self.path, self.data.len());
        match as_text(&self.data) {
            Some(text) if line.contains(&format!("{path} \"{text}\"")) => None,
            Some(text) => Some(format!("  {path}, {bytes} bytes: {text}\n")),
            None => {
                let hex = HEXLOWER.encode(&self.data);
                Some(format!("  {path}, {bytes} bytes in hex: {hex}\n"))
            }
        }
    }
}

/// True when `path` is `top`, or lies below it.
pub fn is_within(path: &str, top: &str) -> bool {
    let below = path.strip_prefix(top.trim_end_matches('/'));
    below.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

fn base64<S: serde::Serializer>(data: &Data, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&BASE64.encode(data))
}

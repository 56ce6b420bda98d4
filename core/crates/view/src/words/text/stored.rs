//! Formats a log record or a snapshot's znode as one line.
//!
//! ```text
//!   2026-11-20T09:48:26.123Z session=0x100001d11ab0000 cxid=3 create2 /a "one" acl=world:anyone:cdrwa …
//! ```

use std::sync::Arc;

use crate::words::text::znode::{DataView, acl_line};
use zablab_store::base::calendar::DateTime;
use zablab_store::model::{Acl, Record, TxnBody};
use zablab_store::tree::{NodeOwner, Znode};

/// The maximum number of data bytes shown on a line.
const SHOWN: usize = 48;

/// Formats a record: its time, session, cxid and operation.
pub fn record(record: &Record) -> String {
    let header = &record.txn.header;
    let digest = record.txn.digest.map(|digest| format!(" digest={digest}"));
    format!(
        "{} session={:#x} cxid={} {}{}",
        moment(header.time_ms),
        header.session.0,
        header.cxid,
        body(&record.txn.body),
        digest.unwrap_or_default()
    )
}

/// Formats a znode: its path, data and stat.
pub fn node(path: &str, node: &Znode) -> String {
    let stat = &node.stat;
    let owner = match stat.owner() {
        NodeOwner::Nobody => String::new(),
        NodeOwner::Session(session) => format!(" ephemeral={:#x}", session.0),
        NodeOwner::Container => " container".to_owned(),
        NodeOwner::Ttl(ms) => format!(" ttl={ms}ms"),
    };
    let path = if path.is_empty() { "/" } else { path };
    format!(
        "{path} {}{owner} version={} cversion={} aversion={} czxid={:#x} pzxid={:#x} acl={}",
        data(node.data.as_deref()),
        stat.version,
        stat.cversion,
        stat.aversion,
        stat.czxid.0,
        stat.pzxid.0,
        node.acl.0
    )
}

fn body(body: &TxnBody) -> String {
    let word = body.word();
    match body {
        TxnBody::Create {
            path,
            data: bytes,
            acl,
            ephemeral,
            parent_cversion,
            create2,
        } => {
            let word = if *create2 { "create2" } else { word };
            let ephemeral = if *ephemeral { " ephemeral" } else { "" };
            let made = made(path, bytes, acl, *parent_cversion);
            format!("{word} {made}{ephemeral}")
        }
        TxnBody::CreateTtl {
            path,
            data: bytes,
            acl,
            parent_cversion,
            ttl_ms,
        } => {
            let made = made(path, bytes, acl, *parent_cversion);
            format!("{word} {made} ttl={ttl_ms}ms")
        }
        TxnBody::CreateContainer {
            path,
            data: bytes,
            acl,
            parent_cversion,
        } => format!("{word} {}", made(path, bytes, acl, *parent_cversion)),
        TxnBody::Delete { path } | TxnBody::DeleteContainer { path } => format!("{word} {path}"),
        TxnBody::SetData {
            path,
            data: bytes,
            version,
        }
        | TxnBody::Reconfig {
            path,
            data: bytes,
            version,
        } => format!("{word} {path} {} version={version}", data(bytes.as_deref())),
        TxnBody::SetAcl { path, acl, version } => {
            format!(
                "{word} {path} acl={} aversion={version}",
                acl_line(acl, ",")
            )
        }
        TxnBody::CreateSession { timeout_ms } => format!("{word} timeout={timeout_ms}ms"),
        TxnBody::CloseSession { paths } => {
            let paths = paths.as_deref().map(|paths| paths.join(" "));
            format!(
                "{word} {}",
                paths.as_deref().unwrap_or("(paths not listed)")
            )
        }
        TxnBody::Check { path, version } => format!("{word} {path} version={version}"),
        TxnBody::Multi(parts) => {
            let parts: Vec<String> = parts.iter().map(self::body).collect();
            format!("{word} [{}]", parts.join("; "))
        }
        TxnBody::Unread { code, bytes } => {
            let len = bytes.as_ref().map_or(0, |bytes| bytes.len());
            format!("{word} type={code} {len} B")
        }
        TxnBody::Error { code } => format!("{word} {}", super::packet::error((*code).into())),
    }
}

fn made(path: &str, bytes: &Option<Arc<[u8]>>, acl: &[Acl], parent_cversion: i32) -> String {
    format!(
        "{path} {} acl={} parentCVersion={parent_cversion}",
        data(bytes.as_deref()),
        acl_line(acl, ",")
    )
}

fn data(bytes: Option<&[u8]>) -> String {
    bytes.map_or_else(
        || "null".to_owned(),
        |bytes| DataView::short(bytes, SHOWN).quoted(),
    )
}

fn moment(ms: i64) -> String {
    let at = DateTime::of_ms(ms);
    let [hour, minute, second] = at.time;
    format!(
        "{:04}-{:02}-{:02}T{hour:02}:{minute:02}:{second:02}.{:03}Z",
        at.year, at.month, at.day, at.ms
    )
}

//! Converts the simulated server's replies to the JSON of a trace recorded from a real ZooKeeper server, so that the two can be
//! compared.
//!
//! Each reply is encoded to wire bytes and then decoded as the recorder (the client that recorded the trace) does. The detour is
//! deliberate: for some replies the trace has only the length in bytes, and that length must match.

use data_encoding::BASE64;
use serde_json::{Map, Value, json};

use crate::protocol::wire::op;
use crate::storage::Corrupt;
use crate::storage::jute::{Reader, Writer};

/// Decodes the body of a reply to JSON, as the client that recorded the trace does. `word` is the request's name in the trace.
pub(super) fn read(word: &str, body: &[u8]) -> Map<String, Value> {
    let mut reader = Reader::new(body);
    if reader.remaining() == 0 {
        return Map::new();
    }
    let read = fields(word, &mut reader);
    let found = read.unwrap_or_else(|_| json!({ "unreadable": body.len() }));
    match found {
        Value::Object(fields) => fields,
        _ => Map::new(),
    }
}

fn fields(word: &str, r: &mut Reader<'_>) -> Result<Value, Corrupt> {
    Ok(match word {
        "create" => json!({ "path": r.string()? }),
        "create2" | "createContainer" | "createTTL" => {
            json!({ "path": r.string()?, "stat": read_stat(r)? })
        }
        "exists" | "setData" | "setACL" | "check" => json!({ "stat": read_stat(r)? }),
        "getData" => json!({ "data": read_data(r)?, "stat": read_stat(r)? }),
        "getChildren" => json!({ "children": sorted(r)? }),
        "getChildren2" => json!({ "children": sorted(r)?, "stat": read_stat(r)? }),
        "getACL" => json!({
            "acl": r.vector(|r| Ok(json!([r.int()?, r.string()?, r.string()?])))?,
            "stat": read_stat(r)?,
        }),
        "sync" => {
            let path = r.buffer()?.map(String::from_utf8_lossy);
            json!({ "path": path })
        }
        "getEphemerals" => json!({ "ephemerals": sorted(r)? }),
        "getAllChildrenNumber" => json!({ "total": r.int()? }),
        "multi" | "multiRead" => json!({ "results": read_results(r)? }),
        _ => json!({ "raw": r.remaining() }),
    })
}

/// The string that a client decodes after the server has serialized `text`. A character outside the Basic Multilingual Plane
/// becomes six replacement characters.
pub(super) fn on_the_wire(text: &str) -> String {
    let mut out = Writer::new();
    out.string(text);
    String::from_utf8_lossy(&out.bytes()[4..]).into_owned()
}

/// Decodes a whoAmI reply. Older traces contain only the length of this reply.
pub(super) fn identities(body: &[u8]) -> Option<Value> {
    let mut reader = Reader::new(body);
    let pair = |r: &mut Reader<'_>| Ok(json!([r.string()?, r.string()?]));
    reader.vector(pair).ok().map(Value::Array)
}

fn read_results(r: &mut Reader<'_>) -> Result<Vec<Value>, Corrupt> {
    let mut results = Vec::new();
    loop {
        let (kind, done, _) = (r.int()?, r.bool()?, r.int()?);
        if done {
            return Ok(results);
        }
        results.push(match kind {
            -1 => json!({ "err": r.int()? }),
            op::CREATE => json!({ "op": "create", "path": r.string()? }),
            op::CREATE2 => json!({ "op": "create2", "path": r.string()?, "stat": read_stat(r)? }),
            op::SET_DATA => json!({ "op": "setData", "stat": read_stat(r)? }),
            op::GET_DATA => {
                json!({ "op": "getData", "data": read_data(r)?, "stat": read_stat(r)? })
            }
            op::GET_CHILDREN => json!({ "op": "getChildren", "children": sorted(r)? }),
            op::DELETE => json!({ "op": "delete" }),
            op::CHECK => json!({ "op": "check" }),
            other => json!({ "op": other }),
        });
    }
}

fn read_data(r: &mut Reader<'_>) -> Result<Option<String>, Corrupt> {
    Ok(r.buffer()?.map(|data| BASE64.encode(data)))
}

fn sorted(r: &mut Reader<'_>) -> Result<Vec<String>, Corrupt> {
    let mut names = r.vector(Reader::string)?;
    names.sort_unstable();
    Ok(names)
}

fn read_stat(r: &mut Reader<'_>) -> Result<Value, Corrupt> {
    Ok(json!({
        "czxid": r.long()?,
        "mzxid": r.long()?,
        "ctime": r.long()?,
        "mtime": r.long()?,
        "version": r.int()?,
        "cversion": r.int()?,
        "aversion": r.int()?,
        "ephemeralOwner": r.long()?,
        "dataLength": r.int()?,
        "numChildren": r.int()?,
        "pzxid": r.long()?,
    }))
}

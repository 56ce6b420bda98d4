//! Decodes client requests from their op code and body.
//!
//! Decoding never fails, because a real server responds to any bytes. A body that cannot be decoded or
//! lacks a required field becomes [`Request::Malformed`], which records whether it consumes a zxid. An
//! unknown op code becomes [`Request::Unknown`]. Bytes after a complete body are ignored.
//!
//! Decoding does not read the tree or do the server's later validation, so an invalid path or flag is passed through. The table
//! shows how ZooKeeper releases differ in handling malformed requests.
//!
//! | what is odd | until 3.8 | from 3.9 on |
//! | --- | --- | --- |
//! | body of a write ends early | takes a zxid | takes none |
//! | create with no path | takes a zxid | takes a zxid |
//! | multi with no path in it | its zxid is lost | takes a zxid |
//! | flags in a multi that no mode has | that operation fails | nothing is decoded |
//! | `deleteContainer` from a client | refused | done |
//!
//! In ZooKeeper: `PrepRequestProcessor.pRequestHelper`, `MultiOperationRecord`, the request records.

use std::sync::Arc;

use zablab_store::model::request::{CreateMode, CreateOp, Taken};
use zablab_store::model::watch::{WatchKind, WatchList, WatchMode};
use zablab_store::model::{Acl, MemberChange, Request, Zxid};
use zablab_store::storage::Corrupt;
use zablab_store::storage::jute::Reader;
use zablab_store::tree::watches::NOWHERE;
use zablab_store::tree::{TreeRules, auth};

/// Op codes of requests. ZooKeeper: `ZooDefs.OpCode`.
pub mod op {
    pub const CREATE: i32 = 1;
    pub const DELETE: i32 = 2;
    pub const EXISTS: i32 = 3;
    pub const GET_DATA: i32 = 4;
    pub const SET_DATA: i32 = 5;
    pub const GET_ACL: i32 = 6;
    pub const SET_ACL: i32 = 7;
    pub const GET_CHILDREN: i32 = 8;
    pub const SYNC: i32 = 9;
    pub const PING: i32 = 11;
    pub const GET_CHILDREN2: i32 = 12;
    pub const CHECK: i32 = 13;
    pub const MULTI: i32 = 14;
    pub const CREATE2: i32 = 15;
    pub const RECONFIG: i32 = 16;
    pub const CHECK_WATCHES: i32 = 17;
    pub const REMOVE_WATCHES: i32 = 18;
    pub const CREATE_CONTAINER: i32 = 19;
    pub const DELETE_CONTAINER: i32 = 20;
    pub const CREATE_TTL: i32 = 21;
    pub const MULTI_READ: i32 = 22;
    pub const AUTH: i32 = 100;
    pub const SET_WATCHES: i32 = 101;
    pub const GET_EPHEMERALS: i32 = 103;
    pub const GET_ALL_CHILDREN_NUMBER: i32 = 104;
    pub const SET_WATCHES2: i32 = 105;
    pub const ADD_WATCH: i32 = 106;
    pub const WHO_AM_I: i32 = 107;
    pub const CREATE_SESSION: i32 = -10;
    pub const CLOSE_SESSION: i32 = -11;
}

/// The largest frame that a server accepts, in bytes. A larger one closes the connection. ZooKeeper:
/// `jute.maxbuffer`.
pub const FRAME_MAX: usize = 1_048_575;

/// Decodes the body of a request with op code `op`.
pub fn decode(op: i32, body: &[u8], rules: TreeRules) -> Request {
    if op == op::CHECK && rules.refuse_bare_check {
        return Request::Unknown { op };
    }
    let mut body = Body {
        reader: Reader::new(body),
        rules,
    };
    body.request(op)
        .unwrap_or_else(|fault| body.malformed(op, fault))
}

/// If a create's flags contradict its op code, the flags that describe the znode that it makes.
///
/// The op code decides whether the znode is a container, but a real leader calculates the digest
/// from the flags, and so reports a mismatch against itself. No flags mean a sequential container.
const fn matching_flags(mode: CreateMode, op: CreateOp) -> Option<CreateMode> {
    use CreateMode::{Container, Ephemeral, EphemeralSequential, Persistent, PersistentSequential};

    match (op, mode) {
        (CreateOp::Create | CreateOp::Create2, Container) => Some(Persistent),
        (CreateOp::Container, Persistent | Ephemeral) => Some(Container),
        (CreateOp::Container, PersistentSequential | EphemeralSequential) => {
            Some(CreateMode::Other(-1))
        }
        _ => None,
    }
}

pub(crate) fn has_contradictory_flags(request: &Request) -> bool {
    match request {
        Request::Create { mode, op, .. } => matching_flags(*mode, *op).is_some(),
        Request::Multi(parts) => parts.iter().any(has_contradictory_flags),
        _ => false,
    }
}

pub(crate) fn with_matching_flags(mut request: Request) -> Request {
    match &mut request {
        Request::Create { mode, op, .. } => *mode = matching_flags(*mode, *op).unwrap_or(*mode),
        Request::Multi(parts) => *parts = parts.drain(..).map(with_matching_flags).collect(),
        _ => {}
    }
    request
}

/// Why a body cannot be decoded.
#[derive(Clone, Copy)]
enum DecodeError {
    /// It ends early, or has an invalid length.
    Bytes,
    /// A required field is null.
    Null,
    /// An op code or flag is unknown or not allowed here.
    Word,
    /// The ACL of a create in a multi is null, which the server does not expect.
    Unexpected,
}

impl From<Corrupt> for DecodeError {
    fn from(_: Corrupt) -> Self {
        Self::Bytes
    }
}

struct Body<'a> {
    reader: Reader<'a>,
    rules: TreeRules,
}

impl Body<'_> {
    fn malformed(&self, op: i32, fault: DecodeError) -> Request {
        let write = matches!(
            op,
            op::CREATE
                | op::CREATE2
                | op::CREATE_CONTAINER
                | op::CREATE_TTL
                | op::DELETE
                | op::DELETE_CONTAINER
                | op::SET_DATA
                | op::SET_ACL
                | op::CHECK
        );
        let zxid = match (op, fault) {
            (op::MULTI, DecodeError::Null) if !self.rules.decodes_before_zxid => Taken::Lost,
            (_, DecodeError::Unexpected) => Taken::Nothing,
            (op::MULTI | op::CREATE_SESSION, _) => Taken::Logged,
            (_, DecodeError::Bytes) if write && self.rules.decodes_before_zxid => Taken::Nothing,
            _ if write => Taken::Logged,
            _ => Taken::Nothing,
        };
        Request::Malformed { zxid }
    }

    fn request(&mut self, op: i32) -> Result<Request, DecodeError> {
        Ok(match op {
            op::CREATE | op::CREATE2 | op::CREATE_CONTAINER | op::CREATE_TTL => self.create(op)?,
            op::DELETE => {
                let (path, version) = self.path_and_int()?;
                Request::Delete {
                    path: path.ok_or(DecodeError::Null)?,
                    version,
                }
            }
            op::SET_DATA => {
                let path = self.text()?.unwrap_or_default();
                let data = self.reader.buffer()?.map(Arc::from);
                let version = self.reader.int()?;
                Request::SetData {
                    path,
                    data,
                    version,
                }
            }
            op::SET_ACL => {
                let path = self.text()?.unwrap_or_default();
                let acl = self.acl()?;
                let version = self.reader.int()?;
                Request::SetAcl { path, acl, version }
            }
            op::CHECK => {
                let (path, version) = self.path_and_int()?;
                let path = path.unwrap_or_default();
                Request::Check { path, version }
            }
            op::MULTI => Request::Multi(self.multi()?),
            op::DELETE_CONTAINER => self.delete_container()?,
            op::CREATE_SESSION => Request::CreateSession {
                timeout_ms: self.reader.int()?,
            },
            op::CLOSE_SESSION => Request::CloseSession,
            op::RECONFIG => self.reconfig()?,
            op::PING => Request::Ping,
            op::AUTH => self.auth()?,
            _ => return self.read(op),
        })
    }

    fn read(&mut self, op: i32) -> Result<Request, DecodeError> {
        Ok(match op {
            op::EXISTS => {
                let (path, watch) = self.path_and_watch()?;
                Request::Exists { path, watch }
            }
            op::GET_DATA => {
                let (path, watch) = self.path_and_watch()?;
                Request::GetData { path, watch }
            }
            op::GET_CHILDREN | op::GET_CHILDREN2 => {
                let (path, watch) = self.path_and_watch()?;
                Request::GetChildren { path, watch }
            }
            op::GET_ACL => Request::GetAcl { path: self.path()? },
            op::GET_ALL_CHILDREN_NUMBER => Request::GetAllChildrenNumber { path: self.path()? },
            op::SYNC => Request::Sync {
                path: self.text()?.unwrap_or_default(),
            },
            op::GET_EPHEMERALS => Request::GetEphemerals {
                prefix: self.text()?.unwrap_or_default(),
            },
            op::MULTI_READ => Request::MultiRead(self.multi_read()?),
            op::WHO_AM_I => Request::WhoAmI,
            _ => return self.watch(op),
        })
    }

    fn watch(&mut self, op: i32) -> Result<Request, DecodeError> {
        Ok(match op {
            op::ADD_WATCH => {
                let (path, mode) = self.path_and_int()?;
                let mode = WatchMode::from_code(mode).ok_or(DecodeError::Word)?;
                let path = path.unwrap_or_else(|| NOWHERE.to_owned());
                Request::AddWatch { path, mode }
            }
            op::CHECK_WATCHES => {
                let (path, kind) = self.path_and_kind()?;
                let path = self.or_nowhere(path)?;
                Request::CheckWatches { path, kind }
            }
            op::REMOVE_WATCHES => {
                let (path, kind) = self.path_and_kind()?;
                let path = path.unwrap_or_else(|| NOWHERE.to_owned());
                Request::RemoveWatches { path, kind }
            }
            op::SET_WATCHES | op::SET_WATCHES2 => {
                let seen = Zxid(self.reader.long()?);
                let mut watches = WatchList {
                    data: self.texts()?,
                    exist: self.texts()?,
                    children: self.texts()?,
                    ..WatchList::default()
                };
                if op == op::SET_WATCHES2 {
                    watches.persistent = self.texts_or_nowhere()?;
                    watches.recursive = self.texts_or_nowhere()?;
                }
                let watches = Arc::new(watches);
                Request::SetWatches { seen, watches }
            }
            _ => Request::Unknown { op },
        })
    }

    fn create(&mut self, op: i32) -> Result<Request, DecodeError> {
        let path = self.text()?;
        let data = self.reader.buffer()?.map(Arc::from);
        let acl = self.acl()?;
        let flags = self.reader.int()?;
        let (op, ttl_ms) = match op {
            op::CREATE_TTL => {
                let ttl_ms = self.reader.long()?;
                (CreateOp::Ttl(ttl_ms), ttl_ms)
            }
            op::CREATE_CONTAINER => (CreateOp::Container, -1),
            op::CREATE2 => (CreateOp::Create2, -1),
            _ => (CreateOp::Create, -1),
        };
        let mode = CreateMode::from_flags(flags, ttl_ms);
        let path = match (path, mode) {
            (Some(path), _) => path,
            // The server checks the flags before the path.
            (None, CreateMode::Other(_)) => String::new(),
            (None, _) => return Err(DecodeError::Null),
        };
        Ok(Request::Create {
            path,
            data,
            acl,
            mode,
            op,
        })
    }

    /// Decodes a `deleteContainer`. Before 3.9, ZooKeeper does not read its path from the body. The path is then left empty,
    /// so that the server rejects the request.
    fn delete_container(&mut self) -> Result<Request, DecodeError> {
        if !self.rules.decodes_before_zxid {
            let path = String::new();
            return Ok(Request::DeleteContainer { path });
        }
        let path = self.path()?;
        Ok(Request::DeleteContainer { path })
    }

    fn reconfig(&mut self) -> Result<Request, DecodeError> {
        Ok(Request::ChangeMembers(Arc::new(MemberChange {
            joining: self.text()?,
            leaving: self.text()?,
            members: self.text()?,
            version: Some(Zxid(self.reader.long()?)).filter(|version| version.0 != -1),
        })))
    }

    /// Decodes an unused int, the scheme and the credentials. Null credentials fail authentication.
    fn auth(&mut self) -> Result<Request, DecodeError> {
        self.reader.int()?;
        let scheme = self.text()?.unwrap_or_default();
        let proof = self.reader.buffer()?.map(<[u8]>::to_vec);
        let (scheme, auth) = match proof {
            Some(auth) => (scheme, auth),
            None => (String::new(), Vec::new()),
        };
        Ok(Request::Auth { scheme, auth })
    }

    fn multi(&mut self) -> Result<Vec<Request>, DecodeError> {
        let (mut operations, mut null) = (Vec::new(), false);
        while let Some(op) = self.next_operation()? {
            let operation = match op {
                op::CREATE | op::CREATE2 | op::CREATE_CONTAINER | op::CREATE_TTL => {
                    self.create_in_multi(op)
                }
                op::DELETE | op::SET_DATA | op::CHECK => self.with_path(op),
                _ => return Err(DecodeError::Word),
            };
            match operation {
                Err(DecodeError::Null) => null = true,
                operation => operations.push(operation?),
            }
        }
        if null {
            return Err(DecodeError::Null);
        }
        Ok(operations)
    }

    /// Decodes a multi-read. Its reads never set watches. A read without a path becomes malformed, and the reply ends before
    /// it. If all operations are writes, each becomes malformed too, but mixing reads and writes is a decoding error.
    fn multi_read(&mut self) -> Result<Vec<Request>, DecodeError> {
        let mut reads = Vec::new();
        let mut writes = false;
        while let Some(op) = self.next_operation()? {
            let is_read = matches!(op, op::GET_DATA | op::GET_CHILDREN);
            if !reads.is_empty() && is_read == writes {
                return Err(DecodeError::Word);
            }
            writes = !is_read;
            let read = match op {
                op::GET_DATA | op::GET_CHILDREN => self.read(op),
                op::CREATE | op::CREATE2 | op::CREATE_CONTAINER | op::CREATE_TTL => {
                    self.create_in_multi(op)
                }
                op::DELETE | op::CHECK | op::SET_DATA => self.request(op),
                _ => return Err(DecodeError::Word),
            };
            let watch = false;
            reads.push(match read {
                Ok(Request::GetData { path, .. }) => Request::GetData { path, watch },
                Ok(Request::GetChildren { path, .. }) => Request::GetChildren { path, watch },
                Ok(_) | Err(DecodeError::Null) => Request::Malformed {
                    zxid: Taken::Nothing,
                },
                Err(fault) => return Err(fault),
            });
        }
        Ok(reads)
    }

    /// The header of the next operation of a multi: its type, or `None` at the end.
    fn next_operation(&mut self) -> Result<Option<i32>, DecodeError> {
        let op = self.reader.int()?;
        let done = self.reader.bool()?;
        self.reader.int()?;
        Ok((!done).then_some(op))
    }

    /// An operation of a multi, whose path must not be null.
    fn with_path(&mut self, op: i32) -> Result<Request, DecodeError> {
        let is_null = matches!(self.reader.clone().buffer(), Ok(None));
        let operation = self.request(op);
        match operation {
            Ok(_) if is_null => Err(DecodeError::Null),
            operation => operation,
        }
    }

    /// Decodes a create inside a multi, where the flags decide which kind of create it is.
    fn create_in_multi(&mut self, op: i32) -> Result<Request, DecodeError> {
        let no_acl = self.is_acl_null();
        let mut request = self.with_path(op)?;
        let Request::Create { mode, op: kind, .. } = &mut request else {
            return Err(DecodeError::Word);
        };
        let lives = matches!(mode, CreateMode::Ttl(_) | CreateMode::TtlSequential(_));
        let early = self.rules.decodes_before_zxid && !matches!(kind, CreateOp::Ttl(_));
        if early && no_acl {
            return Err(DecodeError::Unexpected);
        }
        if early && (lives || matches!(mode, CreateMode::Other(_))) {
            return Err(DecodeError::Word);
        }
        *kind = match (*mode, *kind) {
            (CreateMode::Container, _) => CreateOp::Container,
            (_, CreateOp::Ttl(_)) if !lives => CreateOp::Create,
            (_, CreateOp::Container) if !self.rules.multi_keeps_create2 => CreateOp::Create,
            (_, same) => same,
        };
        Ok(request)
    }

    /// True if the next create has a null ACL.
    fn is_acl_null(&self) -> bool {
        let mut ahead = self.reader.clone();
        let skipped = ahead.buffer().is_ok() && ahead.buffer().is_ok();
        skipped && ahead.int().is_ok_and(|count| count < 0)
    }

    fn path_and_watch(&mut self) -> Result<(String, bool), DecodeError> {
        let path = self.text()?;
        let watch = self.reader.bool()?;
        Ok((path.ok_or(DecodeError::Null)?, watch))
    }

    fn path_and_int(&mut self) -> Result<(Option<String>, i32), DecodeError> {
        Ok((self.text()?, self.reader.int()?))
    }

    fn path_and_kind(&mut self) -> Result<(Option<String>, WatchKind), DecodeError> {
        let (path, kind) = self.path_and_int()?;
        let kind = WatchKind::from_code(kind).ok_or(DecodeError::Word)?;
        let by_mode = matches!(kind, WatchKind::Persistent | WatchKind::Recursive);
        if by_mode && !self.rules.watch_modes_are_independent {
            return Err(DecodeError::Word);
        }
        Ok((path, kind))
    }

    /// Replaces a null watch path with `NOWHERE`, a path whose watches never fire. Before ZooKeeper 3.9 a null path is an error.
    fn or_nowhere(&self, path: Option<String>) -> Result<String, DecodeError> {
        match path {
            None if self.rules.decodes_before_zxid => Ok(NOWHERE.to_owned()),
            path => path.ok_or(DecodeError::Null),
        }
    }

    fn path(&mut self) -> Result<String, DecodeError> {
        self.text()?.ok_or(DecodeError::Null)
    }

    /// A string, or null.
    fn text(&mut self) -> Result<Option<String>, DecodeError> {
        let bytes = self.reader.buffer()?;
        Ok(bytes.map(|bytes| String::from_utf8_lossy(bytes).into_owned()))
    }

    /// Decodes a vector of strings. Neither the vector nor any of its strings may be null.
    fn texts(&mut self) -> Result<Vec<String>, DecodeError> {
        let is_null = self.reader.clone().int()? < 0;
        let texts = self.reader.vector(|r| {
            let bytes = r.buffer()?;
            Ok(bytes.map(|bytes| String::from_utf8_lossy(bytes).into_owned()))
        })?;
        let texts: Option<Vec<String>> = texts.into_iter().collect();
        texts.filter(|_| !is_null).ok_or(DecodeError::Null)
    }

    /// Decodes a vector of paths. The vector must not be null, and a null element becomes `NOWHERE`.
    fn texts_or_nowhere(&mut self) -> Result<Vec<String>, DecodeError> {
        if self.reader.clone().int()? < 0 {
            return Err(DecodeError::Null);
        }
        Ok(self.reader.vector(|r| {
            let bytes = r.buffer()?.map(String::from_utf8_lossy);
            Ok(bytes.map_or_else(|| NOWHERE.to_owned(), Into::into))
        })?)
    }

    /// Decodes an ACL. A null list reads as empty, and each scheme and id may be null.
    fn acl(&mut self) -> Result<Vec<Acl>, DecodeError> {
        Ok(self.reader.vector(|r| {
            let perms = r.int()?;
            let scheme = r.buffer()?.map(String::from_utf8_lossy);
            let id = r.buffer()?.map(String::from_utf8_lossy);
            Ok(Acl {
                perms,
                scheme: scheme.map(Into::into).unwrap_or_default(),
                id: id.map_or_else(|| auth::NULL_ID.to_owned(), Into::into),
            })
        })?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn body(parts: &[&[u8]]) -> Vec<u8> {
        parts.concat()
    }

    #[test]
    fn a_body_that_ends_early_takes_a_zxid_until_3_9() {
        let taken = |rules| match decode(op::DELETE, &[0, 0, 0, 2, b'/'], rules) {
            Request::Malformed { zxid, .. } => zxid,
            other => panic!("{other:?}"),
        };
        assert_eq!(taken(TreeRules::v3_8_0()), Taken::Logged);
        assert_eq!(taken(TreeRules::v3_9_4()), Taken::Nothing);
    }

    #[test]
    fn bytes_behind_a_body_are_ignored() {
        let bytes = body(&[&[0, 0, 0, 2], b"/a", &[1], b"more"]);
        let path = "/a".to_owned();
        let watch = true;
        assert_eq!(
            decode(op::EXISTS, &bytes, TreeRules::zablab()),
            Request::Exists { path, watch }
        );
    }

    #[test]
    fn an_op_code_that_nobody_knows_stays_unknown() {
        let rules = TreeRules::zablab();
        assert_eq!(decode(99, &[], rules), Request::Unknown { op: 99 });
    }
}

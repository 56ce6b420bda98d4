//! The bytes of a client's connection: frames, the handshake, replies and watch events. [`super::wire`] decodes the requests.
//!
//! In ZooKeeper: `NIOServerCnxn`, `ConnectRequest`, `ConnectResponse`, `ReplyHeader`, `WatcherEvent`.

use super::machine::ClientPacket;
use super::wire::{FRAME_MAX, op};
use zablab_store::base::SessionId;
use zablab_store::model::request::CreateOp;
use zablab_store::model::session::{Password, password};
use zablab_store::model::{
    Acl, ErrorCode, EventKind, Reply, ReplyBody, Request, Stat, WatchEvent, Zxid,
};
use zablab_store::storage::jute::{Reader, Writer};
use zablab_store::tree::TreeRules;

const EVENT_XID: i32 = -1;
/// The `KeeperState` in every event that a server sends.
const SYNC_CONNECTED: i32 = 3;

/// The body of the first frame in `buffer`, or `None` if it is incomplete. The error is a length that no server accepts.
pub fn next_frame(buffer: &[u8]) -> Result<Option<&[u8]>, i32> {
    let Some((length, rest)) = buffer.split_first_chunk() else {
        return Ok(None);
    };
    let length = i32::from_be_bytes(*length);
    match usize::try_from(length) {
        Ok(length @ ..=FRAME_MAX) => Ok(rest.get(..length)),
        _ => Err(length),
    }
}

/// Splits the frame of a request into its xid, op code and body.
pub fn split_request(frame: &[u8]) -> Option<(i32, i32, &[u8])> {
    let (xid, rest) = frame.split_first_chunk()?;
    let (op, body) = rest.split_first_chunk()?;
    Some((i32::from_be_bytes(*xid), i32::from_be_bytes(*op), body))
}

fn framed(header: &Writer, body: &[u8]) -> Vec<u8> {
    let length = (header.bytes().len() + body.len()) as u32;
    [&length.to_be_bytes(), header.bytes(), body].concat()
}

/// What a client asks for when it connects. The fields are those of [`ClientPacket::Connect`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ConnectRequest {
    pub last_zxid: Zxid,
    pub timeout_ms: i32,
    pub session: SessionId,
    pub password: Password,
    pub read_only: bool,
}

impl ConnectRequest {
    /// The password that a correct client presents with `session`.
    pub fn usual_password(session: SessionId) -> Password {
        match session {
            SessionId(0) => Password::default(),
            _ => password(session),
        }
    }

    /// The session that the client wants to resume, if it has the right password.
    pub fn resumed(&self) -> Option<SessionId> {
        Some(self.session).filter(|it| it.0 != 0 && self.password == password(*it))
    }

    pub(crate) const fn packet(self) -> ClientPacket {
        ClientPacket::Connect {
            last_zxid: self.last_zxid,
            session: self.session,
            password: self.password,
            timeout_ms: self.timeout_ms,
            read_only: self.read_only,
        }
    }
}

/// The first frame of a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Handshake {
    pub request: ConnectRequest,
    /// Clients older than 3.4 neither send nor expect it.
    has_read_only_byte: bool,
}

impl Handshake {
    /// A password of another length than 16 bytes becomes zeros, which are wrong for every session.
    pub fn decode(frame: &[u8]) -> Option<Self> {
        let mut reader = Reader::new(frame);
        let _protocol_version = reader.int().ok()?;
        let last_zxid = Zxid(reader.long().ok()?);
        let timeout_ms = reader.int().ok()?;
        let session = SessionId(reader.long().ok()?);
        let password = reader.buffer().ok()?.and_then(|it| it.try_into().ok());
        let read_only = reader.bool().ok();
        Some(Self {
            request: ConnectRequest {
                last_zxid,
                timeout_ms,
                session,
                password: password.unwrap_or_default(),
                read_only: read_only == Some(true),
            },
            has_read_only_byte: read_only.is_some(),
        })
    }

    /// The frame with which a server answers.
    pub fn response(
        &self,
        session: SessionId,
        password: &Password,
        timeout_ms: i32,
        read_only: bool,
    ) -> Vec<u8> {
        let mut out = Writer::new();
        out.int(0)
            .int(timeout_ms)
            .long(session.0)
            .buffer(Some(password));
        if self.has_read_only_byte {
            out.bool(read_only);
        }
        framed(&out, &[])
    }
}

pub fn event_frame(event: &WatchEvent) -> Vec<u8> {
    let kind = match event.kind {
        EventKind::Created => 1,
        EventKind::Deleted => 2,
        EventKind::DataChanged => 3,
        EventKind::ChildrenChanged => 4,
    };
    let mut out = Writer::new();
    out.int(EVENT_XID)
        .long(event.zxid.map_or(-1, |it| it.0))
        .int(0);
    out.int(kind).int(SYNC_CONNECTED).string(&event.path);
    framed(&out, &[])
}

/// Puts the length and the header before the result of [`reply_body`].
pub fn reply_frame(xid: i32, reply: &Reply, body: &[u8]) -> Vec<u8> {
    let mut header = Writer::new();
    header.int(xid).long(reply.zxid.0).int(reply.error.code());
    framed(&header, body)
}

/// Encodes the body of the reply to a request of type `op`. `asked` is the body of that request, which only a sync needs.
pub fn reply_body(
    op: i32,
    asked: &[u8],
    request: &Request,
    reply: &Reply,
    rules: TreeRules,
) -> Vec<u8> {
    let mut out = Writer::new();
    match (&reply.body, request) {
        (ReplyBody::Multi(results), _) => multi(&mut out, request, results, rules),
        _ if reply.error != ErrorCode::Ok => {}
        (_, Request::Sync { .. }) => echo(&mut out, asked),
        (_, Request::AddWatch { .. }) => {
            out.int(0);
        }
        (body, _) => single(&mut out, op, body),
    }
    out.into_bytes()
}

/// Encodes the reply to a SYNC request, which repeats the path from the request, even if that is null.
fn echo(out: &mut Writer, asked: &[u8]) {
    let mut reader = Reader::new(asked);
    if let Ok(path) = reader.buffer() {
        out.buffer(path);
    }
}

fn single(out: &mut Writer, op: i32, body: &ReplyBody) {
    match body {
        ReplyBody::Empty | ReplyBody::Session { .. } | ReplyBody::Multi(_) => {}
        ReplyBody::Created { path, stat: s } => {
            out.string(path);
            if op != op::CREATE {
                stat(out, s);
            }
        }
        ReplyBody::Stat(s) => stat(out, s),
        ReplyBody::Data { data, stat: s } => {
            out.buffer(data.as_deref());
            stat(out, s);
        }
        ReplyBody::Children { names, stat: s } => {
            strings(out, names);
            if op != op::GET_CHILDREN {
                stat(out, s);
            }
        }
        ReplyBody::Acl { list, stat: s } => {
            out.vector(list, |out, entry: &Acl| {
                out.int(entry.perms).string(&entry.scheme).string(&entry.id);
            });
            stat(out, s);
        }
        ReplyBody::Paths(paths) => strings(out, paths),
        ReplyBody::Number(number) => {
            out.int(*number);
        }
        ReplyBody::Identities(ids) => {
            out.vector(ids, |out, (scheme, id): &(String, String)| {
                out.string(scheme).string(id);
            });
        }
    }
}

fn multi(
    out: &mut Writer,
    request: &Request,
    results: &[(ErrorCode, ReplyBody)],
    rules: TreeRules,
) {
    let asked: &[Request] = match request {
        Request::Multi(asked) | Request::MultiRead(asked) => asked,
        _ => &[],
    };
    let failed = matches!(request, Request::Multi(_))
        && results.iter().any(|(code, _)| *code != ErrorCode::Ok);
    for ((code, body), request) in results.iter().zip(asked) {
        if failed || *code != ErrorCode::Ok {
            out.int(-1).bool(false).int(code.code()).int(code.code());
            continue;
        }
        let op = result_type(request, rules);
        out.int(op).bool(false).int(0);
        single(out, op, body);
    }
    out.int(-1).bool(true).int(-1);
}

/// The op code that marks this operation's result in the reply to a multi request.
const fn result_type(request: &Request, rules: TreeRules) -> i32 {
    match request {
        Request::Create { op, .. } => match op {
            CreateOp::Create => op::CREATE,
            CreateOp::Create2 if !rules.multi_keeps_create2 => op::CREATE,
            _ => op::CREATE2,
        },
        Request::Delete { .. } => op::DELETE,
        Request::SetData { .. } => op::SET_DATA,
        Request::GetData { .. } => op::GET_DATA,
        Request::GetChildren { .. } => op::GET_CHILDREN,
        _ => op::CHECK,
    }
}

fn strings(out: &mut Writer, texts: &[String]) {
    out.vector(texts, |out, text: &String| {
        out.string(text);
    });
}

fn stat(out: &mut Writer, stat: &Stat) {
    out.long(stat.czxid.0).long(stat.mzxid.0);
    out.long(stat.ctime).long(stat.mtime);
    out.int(stat.version).int(stat.cversion).int(stat.aversion);
    out.long(stat.ephemeral_owner);
    out.int(stat.data_length).int(stat.num_children);
    out.long(stat.pzxid.0);
}

//! Sends the requests of a recorded trace to the simulated server one by one, and collects the differences from the recorded
//! replies.
//!
//! If a recorded zxid is ahead of the simulated server's, the real server did background work, such as expiring a session. The
//! simulated server's timers are then run until it catches up. The trace does not say which session expired, so sessions that it
//! uses later are kept alive, and the rest expire in the order of their timeouts.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use serde_json::{Map, Value, json};

use super::answer;
use super::body;
use super::compare::{Differences, Mismatch};
use super::lone::{Lone, ServerOutput};
use super::trace::{Exchange, Trace, TraceError, TracedWatchEvent};
use crate::base::{ConnId, SessionId};
use crate::model::session::password;
use crate::model::{Reply, Request, Zxid};
use crate::protocol::framing;
use crate::protocol::wire::{self, op};
use crate::protocol::{ClientPacket, Profile, ServerPacket};
use crate::storage::jute::Reader;
use crate::world::client::{AUTH_XID, PING_XID};

/// The maximum number of timers that are fired while waiting for the server to reach a recorded zxid. They cover about 20 simulated minutes.
const TIMERS_MAX: u32 = 2_500;

/// The result of playing a trace.
#[derive(Clone, Debug)]
pub struct TraceOutcome {
    /// Requests that were played.
    pub steps: usize,
    /// Differences, in order.
    pub mismatches: Vec<Mismatch>,
}

/// Plays a trace against a simulated server of the ZooKeeper release `profile`. A step that cannot be encoded as a request is an
/// error.
pub fn play(trace: &Trace, profile: Profile) -> Result<TraceOutcome, TraceError> {
    let mut player = TracePlayer::new(trace, profile);
    let mut steps = 0;
    for (at, exchange) in trace.exchanges() {
        steps += 1;
        player.differences.step = at;
        player
            .exchange(exchange)
            .map_err(|why| TraceError::Step { step: at, why })?;
    }
    Ok(TraceOutcome {
        steps,
        mismatches: player.differences.found,
    })
}

/// A client connection in the trace.
#[derive(Clone, Debug)]
struct TracedConnection {
    conn: ConnId,
    /// The id that the connection's session has in the trace.
    session: i64,
    open: bool,
    /// Events that have arrived but are not compared yet, each with the zxid that caused it.
    pending: VecDeque<(TracedWatchEvent, Zxid)>,
}

struct TracePlayer {
    lone: Lone,
    differences: Differences,
    lines: BTreeMap<String, TracedConnection>,
    next_conn: u64,
    next_cxid: i32,
    /// For each recorded session id, the index of the last step that uses the session.
    used_until: BTreeMap<i64, usize>,
    /// True if the program that recorded the trace collected the watch events of every client after every step.
    asks_everybody: bool,
}

/// The result of one step: the simulated server's reply in the trace's JSON format, and the connections that it closed.
type Came = (Map<String, Value>, Vec<ConnId>);

/// What the client of the current step received.
#[derive(Default)]
struct Got {
    reply: Option<Reply>,
    connected: Option<ServerPacket>,
    /// Connections that the server closed, in order.
    closed: Vec<ConnId>,
}

impl TracePlayer {
    fn new(trace: &Trace, profile: Profile) -> Self {
        let asks = |(_, e): (usize, &Exchange)| e.closed.is_some() || e.op == "drop";
        Self {
            lone: Lone::new(profile, trace.enforces_quota()),
            differences: Differences::default(),
            lines: BTreeMap::new(),
            next_conn: 1,
            next_cxid: 1,
            used_until: used_until(trace),
            asks_everybody: trace.exchanges().any(asks),
        }
    }

    fn exchange(&mut self, exchange: &Exchange) -> Result<(), String> {
        let (reply, closed) = match exchange.op.as_str() {
            "connect" => self.connect(exchange)?,
            "drop" => self.drop_line(exchange),
            "expire" => self.expire(exchange),
            "frame" => self.frame(exchange)?,
            _ => self.request(exchange)?,
        };
        self.differences.objects("reply", &exchange.reply, &reply);
        self.compare_events(exchange);
        self.compare_closed(exchange, &reply, &closed);
        Ok(())
    }

    // --- the kinds of steps ---

    fn request(&mut self, exchange: &Exchange) -> Result<Came, String> {
        let Some(line) = self.lines.get(&exchange.client) else {
            return Ok((connection("none"), Vec::new()));
        };
        if self.lone.halted().is_some() || !line.open {
            return Ok((connection("closed"), Vec::new()));
        }
        let conn = line.conn;
        let (op, bytes) = body::request(&exchange.op, &exchange.args)?;
        let request = wire::decode(op, &bytes, self.lone.rules());
        if unanswerable(op, &request) {
            self.lone.close(conn);
            let closed = self.collect(Some((&exchange.client, 0))).closed;
            return Ok((connection("closed"), closed));
        }
        let cxid = match op {
            op::AUTH => AUTH_XID,
            op::PING => PING_XID,
            _ => {
                self.next_cxid += 1;
                self.next_cxid
            }
        };
        self.catch_up(exchange, conn, cxid, &request);
        self.lone.ask(conn, cxid, request.clone());
        let got = self.collect(Some((&exchange.client, cxid)));
        let reply = self.reply_object(exchange, (op, &bytes), &request, &got, conn);
        Ok((reply, got.closed))
    }

    fn reply_object(
        &self,
        exchange: &Exchange,
        (op, bytes): (i32, &[u8]),
        request: &Request,
        got: &Got,
        conn: ConnId,
    ) -> Map<String, Value> {
        let Some(reply) = &got.reply else {
            if self.lone.halted().is_some() || got.closed.contains(&conn) {
                return connection("closed");
            }
            return match &got.connected {
                Some(packet) => object(json!({ "strange": connected_len(packet) })),
                None => connection("silent"),
            };
        };
        let mut object = Map::new();
        object.insert("zxid".to_owned(), reply.zxid.0.into());
        object.insert("err".to_owned(), reply.error.code().into());
        let encoded = framing::reply_body(op, bytes, request, reply, self.lone.rules());
        let err = reply.error.code();
        if err == 0 && exchange.op == "whoAmI" && exchange.reply.contains_key("clientInfo") {
            let ids = answer::identities(&encoded).unwrap_or(Value::Null);
            object.insert("clientInfo".to_owned(), ids);
        } else if err == 0 || exchange.op == "multi" {
            object.extend(answer::read(&exchange.op, &encoded));
        } else if !encoded.is_empty() {
            object.insert("raw".to_owned(), encoded.len().into());
        }
        object
    }

    fn connect(&mut self, exchange: &Exchange) -> Result<Came, String> {
        if self.lone.halted().is_some() {
            return Ok((connection("refused"), Vec::new()));
        }
        let conn = ConnId(self.next_conn);
        self.next_conn += 1;
        let recorded = recorded_session(&exchange.reply);
        let packet = self.introduction(exchange, recorded)?;
        let line = TracedConnection {
            conn,
            session: recorded.unwrap_or(0),
            open: true,
            pending: VecDeque::new(),
        };
        self.lines.insert(exchange.client.clone(), line);
        self.lone.connect(conn, packet);
        let got = self.collect(Some((&exchange.client, 0)));
        let Some(ServerPacket::Connected {
            session,
            password: shown,
            timeout_ms,
            ..
        }) = got.connected
        else {
            return Ok((connection("closed"), got.closed));
        };
        if let Some(recorded) = recorded
            && recorded != 0
        {
            self.differences
                .names
                .sessions
                .entry(recorded)
                .or_insert(session.0);
        }
        let names = &self.differences.names.sessions;
        let known = names.iter().find(|(_, ours)| **ours == session.0);
        let id = known.map_or(session.0, |(recorded, _)| *recorded);
        let passwd = match session.0 {
            0 => hex(&shown),
            _ => hex(&password(SessionId(id))),
        };
        let reply = json!({
            "session": format!("{:#x}", id),
            "timeout": timeout_ms,
            "passwd": passwd,
        });
        Ok((object(reply), got.closed))
    }

    /// Builds the connect request. Older traces do not record passwords, so if such a trace shows the connection as refused, a
    /// wrong password is sent.
    fn introduction(
        &self,
        exchange: &Exchange,
        recorded: Option<i64>,
    ) -> Result<ClientPacket, String> {
        let args = &exchange.args;
        let asked = body::number(args, "session", 0)?;
        let names = &self.differences.names.sessions;
        let session = SessionId(names.get(&asked).copied().unwrap_or(asked));
        let right = match args.get("passwd").and_then(Value::as_str) {
            Some(shown) => shown == hex(&password(SessionId(asked))),
            None => recorded != Some(0),
        };
        Ok(ClientPacket::Connect {
            last_zxid: Zxid(body::number(args, "last", 0)?),
            session,
            password: match right {
                true => password(session),
                false => [b'x'; 16],
            },
            timeout_ms: body::number(args, "timeout", 30_000)? as i32,
            read_only: false,
        })
    }

    fn drop_line(&mut self, exchange: &Exchange) -> Came {
        if let Some(line) = self.lines.get_mut(&exchange.client) {
            line.open = false;
            self.lone.hang_up(line.conn);
        }
        let got = self.collect(None);
        (exchange.reply.clone(), got.closed)
    }

    /// Advances time until this client's session expires, while all other sessions are kept alive.
    fn expire(&mut self, exchange: &Exchange) -> Came {
        let recorded = self
            .lines
            .get(&exchange.client)
            .map_or(0, |line| line.session);
        let ours = self.ours(recorded);
        for _ in 0..TIMERS_MAX {
            if !self.lone.peer().db().sessions.contains_key(&ours) {
                break;
            }
            let all = self.lone.peer().db().sessions.clone();
            let others = all.keys().filter(|session| **session != ours);
            self.lone.keep(others.copied());
            self.lone.pass();
        }
        let got = self.collect(None);
        let mut reply = exchange.reply.clone();
        reply.insert("zxid".to_owned(), self.lone.zxid().0.into());
        (reply, got.closed)
    }

    /// Sends raw bytes followed by a ping. An invalid frame closes the connection.
    fn frame(&mut self, exchange: &Exchange) -> Result<Came, String> {
        let Some(line) = self.lines.get(&exchange.client) else {
            return Ok((connection("closed"), Vec::new()));
        };
        let conn = line.conn;
        let mut stream = body::bytes(&exchange.args, "bytes")?.unwrap_or_default();
        stream.extend(PING_FRAME);
        let mut reader = Reader::new(&stream);
        while let Ok(len) = reader.int() {
            let len = usize::try_from(len).ok();
            let frame = len.filter(|len| (1..=wire::FRAME_MAX).contains(len));
            let header = frame.and_then(|len| reader.take(len).ok()).and_then(header);
            let Some((cxid, op, body)) = header else {
                self.lone.close(conn);
                break;
            };
            let request = wire::decode(op, body, self.lone.rules());
            self.lone.ask(conn, cxid, request);
            if reader.remaining() == 0 {
                break;
            }
        }
        let got = self.collect(Some((&exchange.client, PING_XID)));
        let reply = match &got.reply {
            Some(reply) => object(json!({ "zxid": reply.zxid.0, "err": 0 })),
            None => connection("closed"),
        };
        Ok((reply, got.closed))
    }

    // --- the server's background work, such as expiring sessions ---

    /// Advances time while the simulated server's reply would have a lower zxid than the recorded one.
    fn catch_up(&mut self, exchange: &Exchange, conn: ConnId, cxid: i32, request: &Request) {
        let Some(recorded) = exchange.reply.get("zxid").and_then(Value::as_i64) else {
            return;
        };
        for _ in 0..TIMERS_MAX {
            let mut trial = self.lone.clone();
            trial.ask(conn, cxid, request.clone());
            let answers = trial.answers();
            let reply = answers.iter().find_map(|(_, answer)| match answer {
                ServerOutput::Reply(to, reply) if *to == cxid => Some(reply.zxid.0),
                _ => None,
            });
            if reply.is_none_or(|zxid| zxid <= 0 || zxid >= recorded) {
                return;
            }
            let alive = self.used_later();
            self.lone.keep(alive);
            if !self.lone.pass() {
                return;
            }
        }
    }

    /// The simulated server's ids for the sessions that this step or a later one uses.
    fn used_later(&self) -> Vec<SessionId> {
        let now = self.differences.step;
        let later = self.used_until.iter().filter(|(_, until)| **until >= now);
        later.map(|(recorded, _)| self.ours(*recorded)).collect()
    }

    fn ours(&self, recorded: i64) -> SessionId {
        let names = &self.differences.names.sessions;
        SessionId(names.get(&recorded).copied().unwrap_or(recorded))
    }

    // --- replies and events ---

    /// Distributes the server's answers to the connections. `acting` is the step's client and the cxid of its request.
    fn collect(&mut self, acting: Option<(&str, i32)>) -> Got {
        let mut got = Got::default();
        for (conn, answer) in self.lone.answers() {
            let found = self.lines.iter_mut().find(|(_, line)| line.conn == conn);
            let Some((name, line)) = found else {
                continue;
            };
            let mine = acting.filter(|(client, _)| client == name);
            match answer {
                ServerOutput::Event(event, cause) => {
                    let heard = TracedWatchEvent {
                        to: name.clone(),
                        kind: event.kind.name().to_owned(),
                        path: answer::on_the_wire(&event.path),
                        zxid: event.zxid.map_or(-1, |zxid| zxid.0),
                    };
                    line.pending.push_back((heard, cause));
                }
                ServerOutput::Reply(cxid, reply) => {
                    if mine.is_some_and(|(_, mine)| mine == cxid) {
                        got.reply = Some(Reply::clone(&reply));
                    }
                }
                ServerOutput::Connected(packet) => {
                    if mine.is_some() {
                        got.connected = Some(packet);
                    }
                }
                ServerOutput::Closed => {
                    line.open = false;
                    got.closed.push(conn);
                }
            }
        }
        got
    }

    /// Compares the watch events with the recorded ones. Their order matters, except among those that one transaction causes at one
    /// client.
    fn compare_events(&mut self, exchange: &Exchange) {
        let mut expected: BTreeMap<&str, Vec<&TracedWatchEvent>> = BTreeMap::new();
        for heard in &exchange.events {
            expected.entry(&heard.to).or_default().push(heard);
        }
        for (name, line) in &mut self.lines {
            let wanted = expected.remove(name.as_str()).unwrap_or_default();
            let polled = self.asks_everybody || *name == exchange.client;
            let ours: Vec<Value> = line.pending.iter().map(|(heard, _)| event(heard)).collect();
            let agree = take_events(&mut line.pending, &wanted);
            let connects = exchange.op == "connect" && !self.asks_everybody;
            if !agree || (polled && !connects && !line.pending.is_empty()) {
                line.pending.clear();
                let wanted = wanted.iter().map(|heard| event(heard)).collect();
                let field = format!("events.{name}");
                self.differences.add(&field, wanted, ours.into());
            }
        }
        for (name, wanted) in expected {
            let wanted = wanted.iter().map(|heard| event(heard)).collect();
            let field = format!("events.{name}");
            self.differences.add(&field, wanted, json!([]));
        }
    }

    fn compare_closed(
        &mut self,
        exchange: &Exchange,
        reply: &Map<String, Value>,
        closed: &[ConnId],
    ) {
        if !self.asks_everybody {
            return;
        }
        let without_acting = reply.contains_key("connection");
        let names = self.lines.iter().filter(|(name, line)| {
            let acting = **name == exchange.client && without_acting;
            closed.contains(&line.conn) && !acting
        });
        let ours: BTreeSet<String> = names.map(|(name, _)| name.clone()).collect();
        let theirs = exchange.closed.clone().unwrap_or_default();
        let theirs: BTreeSet<String> = theirs.into_iter().collect();
        if ours != theirs {
            self.differences.add("closed", json!(theirs), json!(ours));
        }
    }
}

/// Removes the wanted events from the front of the queue. Returns false if they are not there.
fn take_events(
    pending: &mut VecDeque<(TracedWatchEvent, Zxid)>,
    wanted: &[&TracedWatchEvent],
) -> bool {
    let same = |a: &TracedWatchEvent, b: &TracedWatchEvent| {
        (&a.kind, &a.path, a.zxid) == (&b.kind, &b.path, b.zxid)
    };
    for heard in wanted {
        let Some((_, cause)) = pending.front() else {
            return false;
        };
        let cause = *cause;
        let group = pending.iter().take_while(|(_, zxid)| *zxid == cause);
        let found = group.into_iter().position(|(ours, _)| same(ours, heard));
        match found {
            Some(at) => pending.remove(at),
            None => return false,
        };
    }
    true
}

/// The last step at which each recorded session is used.
fn used_until(trace: &Trace) -> BTreeMap<i64, usize> {
    let mut sessions: BTreeMap<&str, i64> = BTreeMap::new();
    let mut until = BTreeMap::new();
    for (at, exchange) in trace.exchanges() {
        if exchange.op == "connect" {
            let session = recorded_session(&exchange.reply).unwrap_or(0);
            sessions.insert(&exchange.client, session);
        }
        let heard = exchange.events.iter().map(|heard| heard.to.as_str());
        for name in heard.chain([exchange.client.as_str()]) {
            if let Some(session) = sessions.get(name) {
                until.insert(*session, at);
            }
        }
    }
    until
}

fn recorded_session(reply: &Map<String, Value>) -> Option<i64> {
    let text = reply.get("session")?.as_str()?.strip_prefix("0x")?;
    u64::from_str_radix(text, 16).ok().map(u64::cast_signed)
}

/// Whether the server closes the connection on this request instead of sending an error reply.
fn unanswerable(op: i32, request: &Request) -> bool {
    const SASL: i32 = 102;
    op == SASL || (op == op::AUTH && matches!(request, Request::Malformed { .. }))
}

/// The bytes of a ping request, including the length prefix.
const PING_FRAME: [u8; 12] = [0, 0, 0, 8, 0xFF, 0xFF, 0xFF, 0xFE, 0, 0, 0, 11];

/// The cxid, op code and body of a request in a frame.
fn header(frame: &[u8]) -> Option<(i32, i32, &[u8])> {
    let mut reader = Reader::new(frame);
    let (cxid, op) = (reader.int().ok()?, reader.int().ok()?);
    Some((cxid, op, &frame[8..]))
}

/// The length of a connect response: version, timeout, session, password and read-only flag.
const fn connected_len(_: &ServerPacket) -> usize {
    4 + 4 + 8 + 4 + 16 + 1
}

fn event(heard: &TracedWatchEvent) -> Value {
    json!({ "type": heard.kind, "path": heard.path, "zxid": heard.zxid })
}

fn connection(word: &str) -> Map<String, Value> {
    object(json!({ "connection": word }))
}

fn object(value: Value) -> Map<String, Value> {
    match value {
        Value::Object(object) => object,
        _ => Map::new(),
    }
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

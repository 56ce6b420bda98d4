//! The connections of outside clients: it turns their bytes into commands, names the clients, and returns their answers.

use std::collections::{BTreeMap, BTreeSet};

use super::{Live, Output};
use crate::translator::Translator;
use zablab_sim::protocol::framing::{ConnectRequest, Handshake, next_frame};
use zablab_sim::protocol::wire::FRAME_MAX;
use zablab_sim::world::outside::{OutsideAction, PLACES_MAX, Reach};
use zablab_sim::world::{Actor, Client, Command, Step, World};
use zablab_store::base::{ClientId, Duration, Instant, ServerId, SessionId, Text};
use zablab_view::status;

/// How long a handshake or a begun frame may take to arrive.
const STALL: Duration = Duration::from_s(10);
/// Further requests of a connection wait while it has this many, or this many bytes, unanswered.
const UNANSWERED_MAX: (usize, usize) = (100, 4 << 20);
/// A waiting connection is read until this much is buffered, so that its end is usually noticed at once.
const READ_AHEAD: usize = 64 << 10;
/// The size of a frame's length, and of a four-letter word.
const PREFIX: usize = 4;

#[derive(Clone, Debug, Default)]
pub(super) struct Sockets {
    open: BTreeMap<u64, Socket>,
    of_client: BTreeMap<ClientId, u64>,
    /// The sockets that may have a frame to read.
    ready: BTreeSet<u64>,
    deadlines: BTreeMap<u64, Instant>,
    /// The number in the newest name.
    named: u64,
    ports: BTreeMap<ServerId, u16>,
}

#[derive(Clone, Debug)]
struct Socket {
    server: ServerId,
    buffer: Vec<u8>,
    consumed: usize,
    is_held: bool,
    /// `None` until the handshake has arrived.
    link: Option<Link>,
}

#[derive(Clone, Debug)]
struct Link {
    client: ClientId,
    name: String,
    translator: Translator,
}

/// What the front of a socket's buffer asks for.
enum Incoming {
    Nothing,
    /// The handshake, or the rest of a frame, has yet to arrive.
    Incomplete,
    Word(Vec<u8>),
    Handshake(Handshake),
    Request(Command),
    Malformed(Text),
}

impl Socket {
    fn unread(&self) -> &[u8] {
        &self.buffer[self.consumed..]
    }

    fn takes_frames(&self) -> bool {
        let has_room = |link: &Link| {
            let (requests, bytes) = link.translator.unanswered();
            link.translator.is_open() && requests < UNANSWERED_MAX.0 && bytes < UNANSWERED_MAX.1
        };
        !self.is_held && self.link.as_ref().is_none_or(has_room)
    }

    fn next(&mut self, world: &World, port: Option<u16>) -> Incoming {
        let unread = &self.buffer[self.consumed..];
        if !self.takes_frames() || unread.is_empty() && self.link.is_some() {
            return Incoming::Nothing;
        }
        if let Some(word) = unread
            .get(..PREFIX)
            .filter(|it| self.link.is_none() && status::is_word(it))
        {
            return match world.reach(self.server) {
                Reach::Accepts => Incoming::Word(word_answer(world, self.server, word, port)),
                Reach::Refuses => Incoming::Word(Vec::new()),
                Reach::Silent => Incoming::Nothing,
            };
        }
        let frame = match next_frame(unread) {
            Ok(Some(frame)) => frame,
            Ok(None) => return Incoming::Incomplete,
            Err(length) => {
                return Incoming::Malformed(text!(
                    "it announced a packet of {length} bytes, and the limit is {max}",
                    "它声明的数据包长度为 {length} 字节，而上限是 {max}"; length, max = FRAME_MAX
                ));
            }
        };
        self.consumed += PREFIX + frame.len();
        let incoming = match &mut self.link {
            None => Handshake::decode(frame).map(Incoming::Handshake),
            Some(link) => link.translator.command(frame, world).map(Incoming::Request),
        };
        incoming.unwrap_or_else(|| {
            Incoming::Malformed(text!(
                "it sent a malformed packet",
                "它发送的数据包格式有误"
            ))
        })
    }
}

fn word_answer(world: &World, server: ServerId, word: &[u8], port: Option<u16>) -> Vec<u8> {
    let answer = status::on_the_wire(world, server, word);
    match port {
        // A server that does not serve answers with a sentence in place of its settings.
        Some(port) if word == b"conf" && answer.contains(&b'=') => {
            [format!("clientPort={port}\n").into_bytes(), answer].concat()
        }
        _ => answer,
    }
}

impl Sockets {
    /// A four-letter word waits in its socket while the server is silent, which a line may end.
    pub(super) fn retry_words(&mut self) {
        let waiting = self.open.iter().filter(|(_, socket)| socket.link.is_none());
        self.ready.extend(waiting.map(|(number, _)| number));
    }

    pub(super) fn read_again(&mut self, socket: u64) {
        self.ready.insert(socket);
    }

    pub(super) fn next_deadline(&self) -> Option<Instant> {
        self.deadlines.values().min().copied()
    }

    /// The names that the next new clients will get.
    pub(super) fn coming_names(&self) -> impl Iterator<Item = String> + use<> {
        (self.named + 1..).map(|number| format!("c{number}"))
    }

    /// Passes on the bytes and the close that reach an outside client in this step.
    pub(super) fn deliver(&mut self, step: &Step, world: &World, outputs: &mut Vec<Output>) {
        if let Actor::Client(client) = step.actor
            && let Some(&socket) = self.of_client.get(&client)
            && let Some(Socket {
                server,
                link: Some(link),
                ..
            }) = self.open.get_mut(&socket)
        {
            let was_open = link.translator.is_open();
            let bytes = link.translator.answer(step, world);
            outputs.extend(bytes.map(|bytes| Output::Send { socket, bytes }));
            if link.translator.is_closed(world) {
                return self.close(socket, outputs);
            }
            if link.translator.is_open() && !was_open {
                let session = world
                    .client_named(&link.name)
                    .map_or(SessionId(0), |it| it.session);
                outputs.push(Output::Notice(text!(
                    "{name} is connected to {server}, with session {session}.",
                    "{name} 已连接到 {server}，会话为 {session}。"; name = link.name, server = *server, session
                )));
            }
            self.ready.insert(socket);
        }
    }

    /// A session keeps its name. A name that never got a session is used again, so a client that has to try many times is still c1.
    fn name_for(&mut self, request: &ConnectRequest, world: &World) -> String {
        let is_unused = |it: &&Client| {
            it.is_outside() && it.session == SessionId(0) && it.connection().is_none()
        };
        if let Some(client) = world
            .resumed_by(request)
            .or_else(|| world.clients().iter().find(is_unused))
        {
            return client.name.clone();
        }
        let mut names = self.coming_names().inspect(|_| self.named += 1);
        names
            .find(|it| world.client_named(it).is_none())
            .expect("the names do not run out")
    }

    /// Closes a socket whose connection the world no longer has.
    fn close(&mut self, socket: u64, outputs: &mut Vec<Output>) {
        self.remove(socket);
        outputs.push(Output::Close { socket });
    }

    fn remove(&mut self, socket: u64) -> Option<Link> {
        self.deadlines.remove(&socket);
        let link = self.open.remove(&socket)?.link?;
        self.of_client.remove(&link.client);
        Some(link)
    }
}

impl Live {
    /// Says on which port a server listens, for its answer to `conf`.
    pub fn set_client_port(&mut self, server: ServerId, port: u16) {
        self.sockets.ports.insert(server, port);
    }

    /// A program has connected to a server's port. The caller numbers the sockets, and never uses a number twice.
    pub fn opened(&mut self, socket: u64, server: ServerId) {
        let opened = Socket {
            server,
            buffer: Vec::new(),
            consumed: 0,
            is_held: false,
            link: None,
        };
        self.sockets.open.insert(socket, opened);
        let connections = self
            .sockets
            .open
            .values()
            .filter(|open| open.server == server)
            .count();
        self.warnings
            .count_connections(connections, &mut self.outputs);
        self.wake(socket);
    }

    /// Takes any piece of a socket's stream. A closed socket is ignored.
    pub fn received(&mut self, socket: u64, bytes: &[u8]) {
        if let Some(open) = self.sockets.open.get_mut(&socket) {
            open.buffer.drain(..std::mem::take(&mut open.consumed));
            open.buffer.extend_from_slice(bytes);
            self.wake(socket);
        }
    }

    /// False while the caller should not read this socket, because enough of its requests wait.
    pub fn wants_bytes(&self, socket: u64) -> bool {
        self.sockets.open.get(&socket).is_none_or(|it| {
            it.unread().len() < READ_AHEAD || matches!(next_frame(it.unread()), Ok(None))
        })
    }

    /// Holds back a socket's requests, or lets them go on. This keeps answers from piling up before a slow reader.
    pub fn hold(&mut self, socket: u64, is_held: bool) {
        if let Some(open) = self.sockets.open.get_mut(&socket) {
            open.is_held = is_held;
            self.wake(socket);
        }
    }

    /// The socket has ended or failed. Its session lives on until it expires.
    pub fn closed(&mut self, socket: u64) {
        self.hang_up(socket);
        self.react();
    }

    pub(super) fn close_stalled(&mut self) {
        let now = self.now();
        while let Some((&socket, _)) = self.sockets.deadlines.iter().find(|(_, due)| **due <= now) {
            self.throw_out(
                socket,
                text!("it has stalled for {time}", "它已停滞 {time}"; time = STALL.to_string()),
            );
        }
    }

    /// Handles at most one frame of one socket. Returns false if no socket is ready.
    pub(super) fn read_frame(&mut self) -> bool {
        let Some(socket) = self.sockets.ready.pop_first() else {
            return false;
        };
        let open = self.sockets.open.get_mut(&socket);
        let Some(open) = open.filter(|_| !self.strike.holds(socket)) else {
            return true;
        };
        let (server, deadline) = (open.server, self.sockets.deadlines.remove(&socket));
        let port = self.sockets.ports.get(&server).copied();
        let handled = match open.next(self.runner.world(), port) {
            Incoming::Nothing => Ok(()),
            Incoming::Incomplete => {
                self.sockets.deadlines.insert(
                    socket,
                    deadline.unwrap_or(self.runner.world().now() + STALL),
                );
                Ok(())
            }
            Incoming::Word(bytes) => {
                self.outputs.push(Output::Send { socket, bytes });
                self.sockets.close(socket, &mut self.outputs);
                Ok(())
            }
            Incoming::Handshake(handshake) => self.connect(socket, server, handshake),
            Incoming::Request(command) => {
                self.sockets.ready.insert(socket);
                self.perform_request(socket, command)
                    .map_err(|it| it.text())
            }
            Incoming::Malformed(why) => Err(why),
        };
        if let Err(why) = handled {
            self.throw_out(socket, why);
        }
        true
    }

    fn wake(&mut self, socket: u64) {
        self.sockets.ready.insert(socket);
        self.react();
    }

    fn connect(&mut self, socket: u64, server: ServerId, handshake: Handshake) -> Result<(), Text> {
        if !self.admit_late_writer(socket, server, &handshake.request) {
            self.sockets.close(socket, &mut self.outputs);
            return Ok(());
        }
        let (request, world) = (handshake.request, self.runner.world());
        let name = self.sockets.name_for(&request, world);
        if world.clients().len() >= PLACES_MAX && world.client_named(&name).is_none() {
            self.recorder.end_at_limit();
            self.forget_history_at_limit();
        }
        let (client, action) = (name.clone(), OutsideAction::Connect { server, request });
        self.perform(Command::Outside { client, action })
            .map_err(|it| it.text())?;
        let client = self
            .runner
            .world()
            .client_named(&name)
            .expect("it has just connected");
        if let Some(&earlier) = self.sockets.of_client.get(&client.id) {
            self.sockets.close(earlier, &mut self.outputs);
        }
        self.sockets.of_client.insert(client.id, socket);
        let open = self
            .sockets
            .open
            .get_mut(&socket)
            .expect("it has just been read");
        open.link = Some(Link {
            client: client.id,
            name,
            translator: Translator::new(handshake, client),
        });
        Ok(())
    }

    fn throw_out(&mut self, socket: u64, why: Text) {
        let Some(Socket { server, link, .. }) = self.sockets.open.get(&socket) else {
            return;
        };
        let notice = match link {
            Some(Link { name, .. }) => {
                text!("The connection of {name} is closed: {why}.", "{name} 的连接已关闭：{why}。"; name, why)
            }
            None => {
                text!("A connection to {server} is closed: {why}.", "到 {server} 的一个连接已关闭：{why}。"; server = *server, why)
            }
        };
        self.outputs
            .extend([Output::Notice(notice), Output::Close { socket }]);
        self.hang_up(socket);
    }

    fn hang_up(&mut self, socket: u64) {
        if let Some(Link { name: client, .. }) = self.sockets.remove(socket) {
            let action = OutsideAction::HangUp;
            // A refusal means that the connection is gone already.
            self.perform(Command::Outside { client, action }).ok();
        }
    }
}

//! The real ports of the simulated servers, and the clients' connections to them.

use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::net::{Ipv6Addr, SocketAddr};
use std::task::{Context, Poll};

use zablab_core::base::{Duration, Instant, ServerId};
use zablab_core::live::Live;
use zablab_core::world::outside::Reach;

use super::connection::Connection;
use super::port::{ACCEPT_PAUSE_MS, Port, cannot_listen};
use super::terminal::Terminal;
use crate::output::CliError;

const CONNECTIONS_MAX: usize = 500;
/// Beyond this many unsent bytes in all, the connection with the most is closed.
const UNSENT_BYTES_MAX: usize = 512 << 20;
const READ_BYTES: usize = 64 << 10;
/// The end of a process reaches its clients over the simulated network. On a slow or cut link, no answer waits for that.
const CLOSE_TIMEOUT: Duration = Duration::from_ms(100);

pub struct Sockets {
    ports: BTreeMap<ServerId, Port>,
    /// The same ports on `::1`, because a client that is given `localhost` may pick either address.
    ipv6_ports: BTreeMap<ServerId, Port>,
    accepted: Vec<Connection>,
    connections: BTreeMap<u64, Connection>,
    last_socket: u64,
    accept_from: Instant,
    close_deadline: Instant,
    buffer: Vec<u8>,
    terminal: Terminal,
}

impl Sockets {
    /// Gives each machine its port, also those that are not running yet.
    pub fn bind(first_port: u16, live: &Live, terminal: Terminal) -> Result<Self, CliError> {
        #[cfg(unix)]
        raise_file_limit();
        let servers = || live.world().hosts().iter().map(|it| it.id);
        let offset = |id: ServerId| u16::from(id.0) - 1;
        if let Some(last) = servers().max()
            && let highest = u16::MAX - offset(last)
            && first_port > highest
        {
            return Err(CliError::Input(format!(
                "--port {first_port} leaves no port for {last}; choose {highest} or less, or 0 for free ports"
            )));
        }
        let (mut ports, mut ipv6_ports) = (BTreeMap::new(), BTreeMap::new());
        for id in servers() {
            let number = if first_port == 0 {
                0
            } else {
                first_port + offset(id)
            };
            let port = Port::open(number, &id.to_string(), "--port")?;
            let ipv6 = SocketAddr::from((Ipv6Addr::LOCALHOST, port.address().port()));
            ports.insert(id, port);
            match Port::listening_on(ipv6) {
                Ok(port) => _ = ipv6_ports.insert(id, port),
                // This machine has no IPv6.
                Err(e) if e.kind() != ErrorKind::AddrInUse => {}
                // Nobody would see a warning, and programs with a fixed port often use `localhost`.
                Err(e) if terminal.is_silent() && first_port != 0 => {
                    return Err(cannot_listen(ipv6, &e, &id.to_string(), "--port"));
                }
                Err(_) => terminal.warn(ipv6_warning(id)),
            }
        }
        let mut sockets = Self {
            ports,
            ipv6_ports,
            accepted: Vec::new(),
            connections: BTreeMap::new(),
            last_socket: 0,
            accept_from: Instant::ZERO,
            close_deadline: Instant::ZERO,
            buffer: vec![0; READ_BYTES],
            terminal,
        };
        sockets.update_ports(live).map_err(CliError::Input)?;
        Ok(sockets)
    }

    pub fn addresses(&self) -> impl Iterator<Item = (ServerId, SocketAddr)> {
        self.ports.iter().map(|(id, port)| (*id, port.address()))
    }

    pub fn deadlines(&self, now: Instant) -> impl Iterator<Item = Instant> {
        let all = [self.accept_from, self.close_deadline];
        all.into_iter().filter(move |it| *it > now)
    }

    /// Is ready when `read`, `write` or `update_ports` has something to do.
    pub fn poll_ready(&mut self, context: &mut Context<'_>, live: &Live) -> Poll<()> {
        let may_accept = self.accept_from <= live.now();
        for (server, port) in self.ports.iter_mut().chain(&mut self.ipv6_ports) {
            if port.poll_probe(context).is_ready() {
                return Poll::Ready(());
            }
            if !may_accept {
                continue;
            }
            match port.poll_accept(context) {
                Poll::Ready(Ok(stream)) => self.accepted.push(Connection::new(stream, *server)),
                Poll::Ready(Err(_)) => {
                    self.accept_from = live.now() + Duration::from_ms(ACCEPT_PAUSE_MS);
                    return Poll::Ready(());
                }
                Poll::Pending => {}
            }
        }
        let is_ready =
            |(socket, it): (&u64, &Connection)| it.is_ready(context, live.wants_bytes(*socket));
        match !self.accepted.is_empty() || self.connections.iter().any(is_ready) {
            true => Poll::Ready(()),
            false => Poll::Pending,
        }
    }

    /// Hands the driver one piece from each connection, and then the new connections.
    pub fn read(&mut self, live: &mut Live) {
        for (&socket, connection) in &mut self.connections {
            if !live.wants_bytes(socket) {
                continue;
            }
            match connection.read(&mut self.buffer) {
                Some([]) => {}
                Some(bytes) => live.received(socket, bytes),
                None => {
                    live.closed(socket);
                    connection.close_after_flush();
                }
            }
        }
        for connection in self.accepted.drain(..) {
            let server = connection.server;
            if self.connections.len() >= CONNECTIONS_MAX {
                self.terminal.notify(format!(
                    "A connection to {server} is closed: {CONNECTIONS_MAX} are open, which is the limit."
                ));
                continue;
            }
            self.last_socket += 1;
            self.connections.insert(self.last_socket, connection);
            live.set_client_port(server, self.ports[&server].address().port());
            live.opened(self.last_socket, server);
        }
    }

    pub fn send(&mut self, socket: u64, bytes: &[u8]) {
        if let Some(connection) = self.connections.get_mut(&socket) {
            connection.queue(bytes);
        }
    }

    pub fn close(&mut self, socket: u64) {
        if let Some(connection) = self.connections.get_mut(&socket) {
            connection.close_after_flush();
        }
    }

    /// Writes what the sockets take, and drops the connections that have ended.
    pub fn write(&mut self, live: &mut Live) {
        let unsent = || {
            self.connections
                .iter()
                .map(|(socket, it)| (it.unsent_bytes(), *socket))
        };
        let is_full = unsent().map(|(bytes, _)| bytes).sum::<usize>() > UNSENT_BYTES_MAX;
        let evicted = unsent().max().filter(|_| is_full).map(|(_, socket)| socket);
        self.connections.retain(|&socket, connection| {
            let (server, was_congested) = (connection.server, connection.is_congested());
            let error = connection.flush(live.now()).err().map(|it| it.kind());
            let is_unread = error == Some(ErrorKind::TimedOut) || evicted == Some(socket);
            if is_unread {
                self.terminal.notify(format!(
                    "A connection to {server} is closed: it does not read its replies."
                ));
            }
            // The world does not know of a connection before its handshake, so it cannot close it.
            let is_orphan = !connection.was_answered() && refuses(live, server);
            if is_unread || is_orphan || error.is_some() || connection.is_finished() {
                live.closed(socket);
                return false;
            }
            if was_congested {
                live.hold(socket, connection.is_congested());
            }
            true
        });
    }

    /// Makes the ports of stopped servers refuse connections. A port that is lost is reported once.
    pub fn update_ports(&mut self, live: &Live) -> Result<(), String> {
        let mut result = Ok(());
        for (&server, port) in self.ports.iter_mut().chain(&mut self.ipv6_ports) {
            let listens = !refuses(live, server);
            if port.is_listening() && !listens {
                self.close_deadline = live.now() + CLOSE_TIMEOUT;
            }
            let address = port.address();
            match port.update(listens) {
                Ok(()) => {}
                Err(_) if address.is_ipv6() => self.terminal.warn(ipv6_warning(server)),
                Err(e) if listens => {
                    let why = format!(
                        "{server} cannot listen on {address} again: {e}; it will as soon as the \
                         port is free"
                    );
                    self.terminal.notify(why.clone());
                    result = Err(why);
                }
                Err(_) => self.terminal.warn(format!(
                    "Warning: {server} is stopped, and its clients now reach another program on \
                     {address}. End that program, or start again with --port 0."
                )),
            }
        }
        result
    }

    /// Whether the connections of a stopped server are about to close, or a port is about to open.
    pub fn is_changing(&self, live: &Live) -> bool {
        let awaits_close = live.now() < self.close_deadline
            && self.connections.values().any(|it| refuses(live, it.server));
        let mut ports = self.ports.values().chain(self.ipv6_ports.values());
        awaits_close || ports.any(Port::is_opening)
    }
}

fn ipv6_warning(server: ServerId) -> String {
    format!("Warning: another program has the port of {server} on ::1, so avoid localhost.")
}

fn refuses(live: &Live, server: ServerId) -> bool {
    live.world().reach(server) == Reach::Refuses
}

/// macOS allows only 256 open files by default. If the limit stays low, further connections wait in the backlog.
#[cfg(unix)]
fn raise_file_limit() {
    use rustix::process::{Resource, getrlimit, setrlimit};

    let mut limit = getrlimit(Resource::Nofile);
    let wanted = limit
        .maximum
        .unwrap_or(u64::MAX)
        .min(2 * CONNECTIONS_MAX as u64);
    limit.current = limit.current.map(|it| it.max(wanted));
    let _ = setrlimit(Resource::Nofile, limit);
}

#[cfg(test)]
mod tests {
    use std::net::TcpListener;

    use super::*;
    use crate::live::SetUp;

    #[tokio::test]
    async fn a_busy_ipv6_port_is_an_error_where_nobody_reads_warnings() {
        let Ok(other) = TcpListener::bind("[::1]:0") else {
            return;
        };
        let address = other.local_addr().expect("it is bound");
        let live = SetUp::read(None).and_then(|it| it.start());
        let bound = live.and_then(|it| Sockets::bind(address.port(), &it, Terminal::silent()));
        let wanted = format!(":{}: the port is already in use", address.port());
        assert!(matches!(bound, Err(CliError::Input(why)) if why.contains(&wanted)));
    }
}

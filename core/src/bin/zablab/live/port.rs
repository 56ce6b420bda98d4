//! A loopback port that can refuse connections for a while, as that of a stopped server does.

use std::io::{self, ErrorKind};
use std::net::{Ipv4Addr, SocketAddr};
use std::task::{Context, Poll};

use tokio::net::{TcpListener, TcpSocket, TcpStream};

use crate::output::CliError;

/// How long to wait after a failed `accept`. Without free file descriptors, it would fail again at once.
pub const ACCEPT_PAUSE_MS: u64 = 100;
const BACKLOG: u32 = 1024;
/// Whether a socket that is bound but does not listen refuses connections. On macOS they hang instead, so a stopped server
/// has to give up its port there.
const CAN_RESERVE: bool = cfg!(any(target_os = "linux", windows));

pub struct Port {
    address: SocketAddr,
    listener: Option<TcpListener>,
    reservation: Option<TcpSocket>,
}

impl Port {
    /// Listens on port `number`, or on a free one for 0. An error names the port's `owner` and the `option` that moves it.
    pub fn open(number: u16, owner: &str, option: &str) -> Result<Self, CliError> {
        let wanted = SocketAddr::from((Ipv4Addr::LOCALHOST, number));
        let opened = listen(wanted).and_then(|listener| {
            Ok(Self {
                address: listener.local_addr()?,
                listener: Some(listener),
                reservation: None,
            })
        });
        opened.map_err(|e| {
            let why = match e.kind() {
                ErrorKind::AddrInUse => "the port is already in use".to_owned(),
                _ => e.to_string(),
            };
            CliError::Input(format!(
                "{owner} cannot listen on {wanted}: {why}; choose another with {option}, or a free one with {option} 0"
            ))
        })
    }

    pub fn address(&self) -> SocketAddr {
        self.address
    }

    pub fn is_listening(&self) -> bool {
        self.listener.is_some()
    }

    /// Takes effect before it returns. Listening again fails if another program has taken the port.
    pub fn set_listening(&mut self, wanted: bool) -> io::Result<()> {
        if wanted == self.is_listening() {
            return Ok(());
        }
        (self.listener, self.reservation) = (None, None);
        if wanted {
            self.listener = Some(listen(self.address)?);
        } else if CAN_RESERVE {
            self.reservation = reserve(self.address).ok();
        }
        Ok(())
    }

    pub fn poll_accept(&self, context: &mut Context<'_>) -> Poll<io::Result<TcpStream>> {
        let Some(listener) = &self.listener else {
            return Poll::Pending;
        };
        listener.poll_accept(context).map_ok(|(stream, _)| {
            // This fails only if the peer has gone, which the first read reports.
            let _ = stream.set_nodelay(true);
            stream
        })
    }
}

fn bind(address: SocketAddr) -> io::Result<TcpSocket> {
    let socket = TcpSocket::new_v4()?;
    // On Unix, connections that were just closed would block the port. On Windows, the option would steal a busy port.
    socket.set_reuseaddr(cfg!(unix))?;
    socket.bind(address)?;
    Ok(socket)
}

fn listen(address: SocketAddr) -> io::Result<TcpListener> {
    bind(address)?.listen(BACKLOG)
}

fn reserve(address: SocketAddr) -> io::Result<TcpSocket> {
    let socket = bind(address)?;
    // With this option, Linux would let another program bind the port while nobody listens.
    socket.set_reuseaddr(false)?;
    Ok(socket)
}

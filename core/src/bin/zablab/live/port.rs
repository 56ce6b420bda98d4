//! A loopback port that can refuse connections for a while, as that of a stopped server does.

use std::io::{self, ErrorKind};
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};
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
    ipv6: Option<Box<Self>>,
}

impl Port {
    /// Listens on port `number`, or on a free one for 0. An error names the port's `owner` and the `option` that moves it.
    pub fn open(number: u16, owner: &str, option: &str) -> Result<Self, CliError> {
        let wanted = SocketAddr::from((Ipv4Addr::LOCALHOST, number));
        Self::listening_on(wanted).map_err(|e| {
            let why = match e.kind() {
                ErrorKind::AddrInUse => "the port is already in use".to_owned(),
                _ => e.to_string(),
            };
            CliError::Input(format!(
                "{owner} cannot listen on {wanted}: {why}; choose another with {option}, or a free one with {option} 0"
            ))
        })
    }

    fn listening_on(address: SocketAddr) -> io::Result<Self> {
        let listener = listen(address)?;
        Ok(Self {
            address: listener.local_addr()?,
            listener: Some(listener),
            reservation: None,
            ipv6: None,
        })
    }

    /// Also listens on `::1`, because a client that is given `localhost` may pick either address.
    pub fn add_ipv6(&mut self) -> io::Result<()> {
        let address = SocketAddr::from((Ipv6Addr::LOCALHOST, self.address.port()));
        self.ipv6 = Some(Box::new(Self::listening_on(address)?));
        Ok(())
    }

    pub fn address(&self) -> SocketAddr {
        self.address
    }

    pub fn is_listening(&self) -> bool {
        self.listener.is_some()
    }

    /// Takes effect before it returns. Listening again fails if another program has taken the port.
    pub fn set_listening(&mut self, wanted: bool) -> io::Result<()> {
        if let Some(ipv6) = &mut self.ipv6 {
            // The connect string names the other address, and the next call tries this one again.
            let _ = ipv6.set_listening(wanted);
        }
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
        if let Some(ready @ Poll::Ready(_)) =
            self.ipv6.as_ref().map(|port| port.poll_accept(context))
        {
            return ready;
        }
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
    let socket = match address {
        SocketAddr::V4(_) => TcpSocket::new_v4()?,
        SocketAddr::V6(_) => TcpSocket::new_v6()?,
    };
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

//! A loopback port that can refuse connections for a while, as that of a stopped server does.

use std::io::{self, ErrorKind};
use std::net::{Ipv4Addr, SocketAddr};
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::{Duration, Instant};

use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::task::{JoinHandle, spawn_blocking};

use super::probe::is_served;
use crate::output::CliError;

/// How long to wait after a failed `accept`. Without free file descriptors, it would fail again at once.
pub const ACCEPT_PAUSE_MS: u64 = 100;
const BACKLOG: u32 = 1024;
const PROBE_PAUSE: Duration = Duration::from_secs(1);
/// Whether a socket that is bound but does not listen refuses connections. On macOS they hang instead, so a stopped server
/// has to give up its port there.
const CAN_RESERVE: bool = cfg!(any(target_os = "linux", windows));

pub struct Port {
    address: SocketAddr,
    should_listen: bool,
    listener: Option<TcpListener>,
    reservation: Option<TcpSocket>,
    probe: Probe,
    /// Whether the latest probe, or the attempt to listen after it, met an obstacle.
    is_lost: bool,
}

/// The search for another program on a port where we do not listen.
enum Probe {
    Due(Instant),
    Running(JoinHandle<bool>),
    Done { is_served: bool },
}

impl Port {
    /// Listens on port `number`, or on a free one for 0. An error names the port's `owner` and the `option` that moves it.
    pub fn open(number: u16, owner: &str, option: &str) -> Result<Self, CliError> {
        let wanted = SocketAddr::from((Ipv4Addr::LOCALHOST, number));
        Self::listening_on(wanted).map_err(|e| cannot_listen(wanted, &e, owner, option))
    }

    /// Blocks for a probe, so it is only for the start.
    pub fn listening_on(address: SocketAddr) -> io::Result<Self> {
        if address.port() != 0 && is_served(address) {
            return Err(ErrorKind::AddrInUse.into());
        }
        let listener = listen(address)?;
        Ok(Self {
            address: listener.local_addr()?,
            should_listen: true,
            listener: Some(listener),
            reservation: None,
            probe: Probe::Due(Instant::now()),
            is_lost: false,
        })
    }

    pub fn address(&self) -> SocketAddr {
        self.address
    }

    pub fn is_listening(&self) -> bool {
        self.listener.is_some()
    }

    /// Whether it is about to listen again, and only waits for its probe.
    pub fn is_opening(&self) -> bool {
        self.should_listen && !self.is_listening() && !self.is_lost
    }

    /// Stops listening at once, but begins only in a call after `poll_probe` was ready.
    ///
    /// It fails once when another program has the port, also if we need not listen, because our
    /// clients then reach that program. Later calls keep trying to listen.
    pub fn update(&mut self, should_listen: bool) -> io::Result<()> {
        if should_listen != self.should_listen {
            (self.should_listen, self.is_lost) = (should_listen, false);
            self.listener = None;
            if CAN_RESERVE && !should_listen && self.reservation.is_none() {
                self.reservation = reserve(self.address).ok();
            }
            // A probe that was abandoned could meet our own listener.
            if !matches!(self.probe, Probe::Running(_)) {
                self.probe = Probe::Due(Instant::now());
            }
        }
        if self.is_listening() || (self.is_lost && !should_listen) {
            return Ok(());
        }
        match self.probe {
            Probe::Due(time) if time <= Instant::now() => {
                let address = self.address;
                self.probe = Probe::Running(spawn_blocking(move || is_served(address)));
                Ok(())
            }
            Probe::Done { is_served } => {
                self.probe = Probe::Due(Instant::now() + PROBE_PAUSE);
                let result = self.after_probe(is_served);
                let is_known = std::mem::replace(&mut self.is_lost, result.is_err());
                if is_known { Ok(()) } else { result }
            }
            _ => Ok(()),
        }
    }

    fn after_probe(&mut self, is_served: bool) -> io::Result<()> {
        if is_served {
            return Err(io::Error::other("another program answers there"));
        }
        if self.should_listen {
            self.reservation = None;
            self.listener = Some(listen(self.address)?);
        }
        Ok(())
    }

    /// Is ready when `update` has something to do.
    pub fn poll_probe(&mut self, context: &mut Context<'_>) -> Poll<()> {
        let Probe::Running(task) = &mut self.probe else {
            return Poll::Pending;
        };
        let is_served = ready!(Pin::new(task).poll(context)).unwrap_or(true);
        self.probe = Probe::Done { is_served };
        Poll::Ready(())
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

pub fn cannot_listen(
    address: SocketAddr,
    error: &io::Error,
    owner: &str,
    option: &str,
) -> CliError {
    let why = match error.kind() {
        ErrorKind::AddrInUse => "the port is already in use".to_owned(),
        _ => error.to_string(),
    };
    CliError::Input(format!(
        "{owner} cannot listen on {address}: {why}; choose another with {option}, or a free one \
         with {option} 0"
    ))
}

fn bind(address: SocketAddr) -> io::Result<TcpSocket> {
    let socket = match address {
        SocketAddr::V4(_) => TcpSocket::new_v4()?,
        SocketAddr::V6(_) => TcpSocket::new_v6()?,
    };
    // On Unix, connections that were just closed would block the port. On Windows, the option would steal a busy port.
    // For port 0 it is set only afterwards, so that the system does not pick a shared port.
    socket.set_reuseaddr(cfg!(unix) && address.port() != 0)?;
    socket.bind(address)?;
    socket.set_reuseaddr(cfg!(unix))?;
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

#[cfg(test)]
mod tests {
    use std::future::poll_fn;

    use tokio::time::timeout;

    use super::*;

    const PATIENCE: Duration = Duration::from_secs(30);

    async fn update_with_probe(port: &mut Port, should_listen: bool) -> io::Result<()> {
        port.probe = Probe::Due(Instant::now());
        port.update(should_listen).expect("no probe has ended");
        let probed = timeout(PATIENCE, poll_fn(|context| port.poll_probe(context)));
        probed.await.expect("a probe has begun");
        port.update(should_listen)
    }

    #[tokio::test]
    async fn a_named_port_is_probed_before_it_is_bound() -> io::Result<()> {
        let other = listen((Ipv4Addr::LOCALHOST, 0).into())?;
        assert!(Port::open(other.local_addr()?.port(), "S1", "--port").is_err());
        timeout(PATIENCE, other.accept()).await?.map(drop)
    }

    #[tokio::test]
    async fn a_port_that_was_taken_is_reported_and_regained_when_it_is_free() -> io::Result<()> {
        let mut port = Port::listening_on((Ipv4Addr::LOCALHOST, 0).into())?;
        update_with_probe(&mut port, false).await?;
        // This is the state on macOS.
        port.reservation = None;
        let other = listen(port.address())?;
        for should_listen in [false, true] {
            let result = update_with_probe(&mut port, should_listen).await;
            assert!(result.is_err_and(|it| it.to_string().contains("another program")));
        }
        update_with_probe(&mut port, true).await?;
        assert!(!port.is_listening() && !port.is_opening());
        drop(other);
        update_with_probe(&mut port, true).await?;
        assert!(port.is_listening());
        Ok(())
    }
}

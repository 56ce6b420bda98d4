//! Finds out whether another program serves a loopback address.
//!
//! A successful bind does not tell: Windows and macOS let us bind beside a server that listens on
//! all addresses, as ZooKeeper does, and we would then take its local clients.

use std::net::{SocketAddr, TcpStream};
use std::time::Duration;

use tokio::net::TcpSocket;

/// The system completes a local handshake at once, without the server's help. A refusal takes two
/// seconds on Windows, so silence counts as one.
const TIMEOUT: Duration = Duration::from_millis(50);

/// Connects, and hangs up without sending anything. It blocks, so keep it off the event loop.
pub fn is_served(address: SocketAddr) -> bool {
    TcpStream::connect_timeout(&address, TIMEOUT).is_ok_and(|stream| has_peer(stream, address))
}

/// A socket connects to itself if the system happens to give it the free port that it calls.
fn has_peer(stream: TcpStream, called: SocketAddr) -> bool {
    let is_alone = stream.local_addr().is_ok_and(|own| own == called);
    if is_alone {
        // Otherwise the closed connection would block the port for a minute.
        let _ = TcpSocket::from_std_stream(stream).set_reuseaddr(true);
    }
    !is_alone
}

#[cfg(test)]
mod tests {
    use std::io;
    use std::net::TcpListener;

    use super::*;

    #[test]
    fn a_listener_is_found_although_it_never_accepts() -> io::Result<()> {
        let ipv6 = TcpListener::bind("[::1]:0").ok();
        for listener in [TcpListener::bind("127.0.0.1:0")?].into_iter().chain(ipv6) {
            assert!(is_served(listener.local_addr()?));
        }
        Ok(())
    }

    #[test]
    fn a_port_without_a_listener_is_not_served() -> io::Result<()> {
        let socket = TcpSocket::new_v4()?;
        socket.bind(([127, 0, 0, 1], 0).into())?;
        assert!(!is_served(socket.local_addr()?));
        Ok(())
    }

    #[cfg(target_os = "linux")]
    #[tokio::test]
    async fn a_probe_that_meets_itself_leaves_the_port_free() -> io::Result<()> {
        let socket = TcpSocket::new_v4()?;
        socket.bind(([127, 0, 0, 1], 0).into())?;
        let address = socket.local_addr()?;
        let stream = socket.connect(address).await?.into_std()?;
        assert!(!has_peer(stream, address));
        TcpListener::bind(address).map(drop)
    }
}

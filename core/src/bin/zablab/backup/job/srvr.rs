//! Asks a running server for its last zxid and its number of znodes. `srvr` is the one four-letter
//! word that every server answers, whatever its whitelist says.
//!
//! In ZooKeeper: `StatCommand`, `FourLetterCommands`.

use std::fmt;
use std::io::{self, ErrorKind, Read, Write};
use std::net::{TcpStream, ToSocketAddrs};
use std::time::{Duration, Instant};

use zablab_core::model::Zxid;

const TIMEOUT: Duration = Duration::from_secs(5);
/// An answer has about 300 bytes, so a longer one comes from another program.
const ANSWER_MAX: usize = 64 << 10;

pub struct ClientAddress {
    pub host: String,
    pub port: u16,
}

impl fmt::Display for ClientAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.host.contains(':') {
            true => write!(f, "[{}]:{}", self.host, self.port),
            false => write!(f, "{}:{}", self.host, self.port),
        }
    }
}

#[derive(Clone, Copy)]
pub struct Answer {
    /// The last zxid that the server has applied.
    pub zxid: Zxid,
    /// It counts the root twice, as `""` and as `"/"`.
    pub nodes: u64,
    pub is_standalone: bool,
    /// Releases before 3.5 do not create `/zookeeper/config`.
    pub has_config_node: bool,
}

/// The error says why there is no answer, and what to do. A port that `has_answered` before does
/// not need TLS.
pub fn answer(address: &ClientAddress, has_answered: bool) -> Result<Answer, String> {
    let answer = ask(address).map_err(|error| {
        let why = match error.kind() {
            ErrorKind::WouldBlock | ErrorKind::TimedOut => format!("within {TIMEOUT:?}"),
            kind => format!("({kind})"),
        };
        format!("{address} does not answer {why}. Check that the server runs")
    })?;
    let answer = String::from_utf8_lossy(&answer);
    let field = |name: &str| Some(answer.lines().find_map(|it| it.strip_prefix(name))?.trim());
    let zxid = field("Zxid: 0x").and_then(|it| i64::from_str_radix(it, 16).ok());
    let nodes = field("Node count:").and_then(|it| it.parse().ok());
    let version = field("Zookeeper version:").unwrap_or_default();
    let rejoin = "Check that it can reach a quorum";
    let tls = match has_answered {
        true => "",
        false => ". If that port needs TLS, run `zablab backup init` with --server-check off",
    };
    match (field("Mode:"), zxid.zip(nodes)) {
        (Some("read-only"), _) => Err(format!("the server at {address} is read-only. {rejoin}")),
        (Some(mode), Some((zxid, nodes))) => Ok(Answer {
            zxid: Zxid(zxid),
            nodes,
            is_standalone: mode == "standalone",
            has_config_node: !["3.3.", "3.4."].iter().any(|it| version.starts_with(it)),
        }),
        _ if answer.contains("not currently serving") => {
            Err(format!("the server at {address} is not serving. {rejoin}"))
        }
        _ if answer.is_empty() => Err(format!(
            "{address} closed the connection at once, as a server does at maxClientCnxns. Close \
             some connections from this machine, or raise that limit{tls}"
        )),
        _ => Err(format!(
            "{address} does not answer srvr as ZooKeeper does. Check the client port in \
             zoo.cfg{tls}"
        )),
    }
}

fn ask(address: &ClientAddress) -> io::Result<Vec<u8>> {
    let mut candidates = (&*address.host, address.port).to_socket_addrs()?;
    let deadline = Instant::now() + TIMEOUT;
    let left = || {
        let left = deadline.checked_duration_since(Instant::now());
        left.filter(|it| !it.is_zero()).ok_or(ErrorKind::TimedOut)
    };
    let mut connected = Err(ErrorKind::NotFound.into());
    while let (Err(_), Some(candidate)) = (&connected, candidates.next()) {
        connected = TcpStream::connect_timeout(&candidate, left()?);
    }
    let mut stream = connected?;
    // If the server has already closed the connection, reading shows that too.
    let _ = stream.write_all(b"srvr");
    let (mut answer, mut piece) = (Vec::new(), [0; 1 << 10]);
    while answer.len() < ANSWER_MAX {
        stream.set_read_timeout(Some(left()?))?;
        match stream.read(&mut piece) {
            Ok(0) => break,
            Ok(len) => answer.extend_from_slice(&piece[..len]),
            // Some servers reset the connection once they have answered.
            Err(e) if e.kind() == ErrorKind::ConnectionReset => break,
            Err(e) => return Err(e),
        }
    }
    Ok(answer)
}

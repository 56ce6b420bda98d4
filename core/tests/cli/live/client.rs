//! A blocking connection to a port of `zablab live`.

use std::io::{ErrorKind, Read, Write};
use std::net::TcpStream;

use zablab_tests::frames::{create, handshake, sized};

use super::PATIENCE;

pub struct Socket(pub TcpStream);

impl Socket {
    pub fn open(address: &str, first_bytes: &[u8]) -> Self {
        let stream = TcpStream::connect(address).expect("the port listens");
        stream.set_read_timeout(Some(PATIENCE)).expect("it is open");
        let mut socket = Self(stream);
        socket.send(first_bytes);
        socket
    }

    pub fn with_session(address: &str) -> Self {
        let mut socket = Self::open(address, &handshake());
        let answer = socket.frame();
        assert_eq!(answer.len(), 37);
        assert_ne!(answer[8..16], [0; 8], "it has a session id");
        socket
    }

    pub fn send(&mut self, bytes: &[u8]) {
        self.0.write_all(bytes).expect("the connection is open");
    }

    pub fn frame(&mut self) -> Vec<u8> {
        let mut length = [0; 4];
        self.0.read_exact(&mut length).expect("a frame arrives");
        let mut frame = vec![0; u32::from_be_bytes(length) as usize];
        self.0.read_exact(&mut frame).expect("the frame is whole");
        frame
    }

    /// The body of the next reply, which must be a success with this xid.
    pub fn reply(&mut self, xid: i32) -> Vec<u8> {
        let mut frame = self.frame();
        assert_eq!(frame[..4], xid.to_be_bytes());
        assert_eq!(frame[12..16], [0; 4], "the error code");
        frame.split_off(16)
    }

    pub fn create(&mut self, path: &str, data: &[u8]) {
        self.send(&create(7, path, data));
        assert_eq!(self.reply(7), sized(path.as_bytes()));
    }

    /// All that arrives until the other side closes the connection.
    pub fn rest(mut self) -> String {
        let mut bytes = Vec::new();
        if let Err(error) = self.0.read_to_end(&mut bytes) {
            // Windows may call it an abort if the other side had input left to read.
            let is_aborted = cfg!(windows) && error.kind() == ErrorKind::ConnectionAborted;
            assert!(
                error.kind() == ErrorKind::ConnectionReset || is_aborted,
                "{error}"
            );
        }
        String::from_utf8_lossy(&bytes).into_owned()
    }

    /// Whether neither a byte nor the end of the connection has arrived so far.
    pub fn is_silent(&self) -> bool {
        self.0.set_nonblocking(true).expect("it is a socket");
        let peeked = self.0.peek(&mut [0]);
        self.0.set_nonblocking(false).expect("it is a socket");
        peeked.is_err_and(|it| it.kind() == ErrorKind::WouldBlock)
    }
}

pub fn is_ok(address: &str) -> bool {
    Socket::open(address, b"ruok").rest() == "imok"
}

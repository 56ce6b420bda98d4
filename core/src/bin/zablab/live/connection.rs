//! The socket of one client, with the bytes that wait for it. No call blocks, so one client cannot hold up the others.

use std::collections::VecDeque;
use std::io::{self, ErrorKind};
use std::task::Context;

use tokio::net::TcpStream;
use zablab_core::base::{Duration, Instant, ServerId};

/// With more unsent bytes than this, the client's further requests stay in the socket.
const BACK_PRESSURE_BYTES: usize = 64 << 10;
const UNREAD_TIMEOUT: Duration = Duration::from_s(10);

pub struct Connection {
    pub server: ServerId,
    stream: TcpStream,
    unsent: VecDeque<u8>,
    /// The time of the run since which the socket has taken none of the unsent bytes.
    blocked_since: Option<Instant>,
    was_answered: bool,
    closing: bool,
}

impl Connection {
    pub fn new(stream: TcpStream, server: ServerId) -> Self {
        Self {
            server,
            stream,
            unsent: VecDeque::new(),
            blocked_since: None,
            was_answered: false,
            closing: false,
        }
    }

    /// Whether `read` or `flush` can make progress. If not, the task is woken when they can.
    pub fn is_ready(&self, context: &mut Context<'_>, wants_input: bool) -> bool {
        (wants_input && self.may_read() && self.stream.poll_read_ready(context).is_ready())
            || (!self.unsent.is_empty() && self.stream.poll_write_ready(context).is_ready())
    }

    fn may_read(&self) -> bool {
        !self.closing && !self.is_congested()
    }

    pub fn is_congested(&self) -> bool {
        self.unsent.len() > BACK_PRESSURE_BYTES
    }

    /// Returns the bytes that have arrived, which may be none, or `None` if the client has hung up.
    pub fn read<'a>(&self, buffer: &'a mut [u8]) -> Option<&'a [u8]> {
        if !self.may_read() {
            return Some(&[]);
        }
        match self.stream.try_read(buffer) {
            Err(e) if e.kind() == ErrorKind::WouldBlock => Some(&[]),
            Ok(0) | Err(_) => None,
            Ok(length) => Some(&buffer[..length]),
        }
    }

    pub fn queue(&mut self, bytes: &[u8]) {
        self.unsent.extend(bytes);
        self.was_answered = true;
    }

    pub fn was_answered(&self) -> bool {
        self.was_answered
    }

    pub fn unsent_bytes(&self) -> usize {
        self.unsent.len()
    }

    /// Writes as much as the socket takes. Fails with `TimedOut` if the client has stopped reading.
    pub fn flush(&mut self, now: Instant) -> io::Result<()> {
        while !self.unsent.is_empty() {
            match self.stream.try_write(self.unsent.as_slices().0) {
                Ok(0) => return Err(ErrorKind::WriteZero.into()),
                Ok(length) => {
                    self.unsent.drain(..length);
                    self.blocked_since = None;
                }
                Err(e) if e.kind() == ErrorKind::WouldBlock => {
                    return match now < *self.blocked_since.get_or_insert(now) + UNREAD_TIMEOUT {
                        true => Ok(()),
                        false => Err(ErrorKind::TimedOut.into()),
                    };
                }
                Err(e) => return Err(e),
            }
        }
        // A fresh buffer is contiguous. That matters because kazoo reads the answer to a four-letter word only once.
        self.unsent = VecDeque::new();
        Ok(())
    }

    pub fn close_after_flush(&mut self) {
        self.closing = true;
    }

    pub fn is_finished(&self) -> bool {
        self.closing && self.unsent.is_empty()
    }
}

//! Identifiers for the things on the page that a reader can point at and inspect.
//!
//! A target is only an identifier and does not depend on the current step, so the thing it names
//! may not exist yet or may be gone. Its description is computed elsewhere, for the step that is
//! shown.

use serde::Serialize;

use crate::panels::full_view::frame::{Frame, Zx};
use zablab_store::base::{ClientId, ServerId};

/// Something that can be inspected.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Target {
    Server(ServerId),
    /// A client and its session.
    Client(ClientId),
    /// A message, by its number in the run.
    Message(u64),
    /// A transaction in the log of one server.
    Entry(ServerId, Zx),
    /// A transaction across all servers. In the page's table of logs, which has a row per server, this is one column.
    Transaction(Zx),
    /// A file on the disk of a server, by its name.
    File(ServerId, String),
    /// One of the six invariants whose status the page shows, by its id (`I1` to `I6`).
    Lamp(String),
    /// A step of the run, by its zero-based index. Its result is visible once `step + 1` steps have run.
    Step(u64),
    /// The link between two servers, the lower id first.
    Link(ServerId, ServerId),
    /// A backup in the vault, by its name.
    Backup(String),
    /// The vault with all backups.
    Vault,
    /// A znode in the tree of one server, by its path.
    Znode(ServerId, String),
}

impl Target {
    /// Parses the name by which a lesson refers to a target. Returns `None` if `frame` has no such server, transaction,
    /// client, invariant or backup. File names are not checked. The forms are:
    ///
    /// ```text
    ///   S2                 a server
    ///   e1·3               a transaction on all servers, by its zxid
    ///   S2/e1·3            a transaction in one server's log
    ///   S2/log.100000001   a file on a server's disk
    ///   S1-S3              the link between two servers
    ///   a                  a client
    ///   I1                 an invariant
    ///   b1                 a backup
    /// ```
    pub fn named(word: &str, frame: &Frame) -> Option<Self> {
        if frame.backups.iter().any(|it| it.name == word) {
            return Some(Self::Backup(word.to_owned()));
        }
        if let Some((server, of)) = word.split_once('/') {
            let server = server_named(server, frame)?;
            if let Some(zx) = Zx::named(of) {
                return frame.has(zx).then_some(Self::Entry(server, zx));
            }
            return Some(Self::File(server, of.to_owned()));
        }
        if let Some((one, other)) = word.split_once('-') {
            let (one, other) = (server_named(one, frame)?, server_named(other, frame)?);
            return Some(Self::Link(one.min(other), one.max(other)));
        }
        if let Some(server) = server_named(word, frame) {
            return Some(Self::Server(server));
        }
        if let Some(zx) = Zx::named(word) {
            return frame.has(zx).then_some(Self::Transaction(zx));
        }
        if frame.lamps.iter().any(|invariant| invariant.id == word) {
            return Some(Self::Lamp(word.to_owned()));
        }
        let client = frame.clients.iter().find(|client| client.name == word)?;
        Some(Self::Client(client.id))
    }

    /// The server that the target belongs to, if any.
    pub const fn server(&self) -> Option<ServerId> {
        match self {
            Self::Server(server)
            | Self::Entry(server, _)
            | Self::File(server, _)
            | Self::Znode(server, _) => Some(*server),
            Self::Client(_)
            | Self::Message(_)
            | Self::Transaction(_)
            | Self::Lamp(_)
            | Self::Step(_)
            | Self::Link(..)
            | Self::Backup(_)
            | Self::Vault => None,
        }
    }
}

/// Parses a name like `S2`, if the frame has such a server.
fn server_named(word: &str, frame: &Frame) -> Option<ServerId> {
    let id = ServerId(word.strip_prefix('S')?.parse().ok()?);
    frame.servers.iter().any(|row| row.id == id).then_some(id)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::panels::full_view::frame::{Columns, Fold, ServerRow};

    #[test]
    fn a_word_names_what_the_server_table_shows_and_nothing_else() {
        let zx = |counter| Zx { epoch: 1, counter };
        let frame = Frame {
            servers: vec![ServerRow::follower(ServerId(1))],
            columns: Columns {
                fold: Some(Fold {
                    first: zx(1),
                    last: zx(3),
                    count: 3,
                }),
                shown: vec![zx(4)],
                ..Columns::default()
            },
            ..Frame::default()
        };
        let named = |word| Target::named(word, &frame);
        let s1 = ServerId(1);
        assert_eq!(named("S1"), Some(Target::Server(s1)));
        assert_eq!(named("e1·4"), Some(Target::Transaction(zx(4))));
        assert_eq!(named("S1/e1·2"), Some(Target::Entry(s1, zx(2))));
        let file = Target::File(s1, "log.100000001".to_owned());
        assert_eq!(named("S1/log.100000001"), Some(file));
        for word in [
            "S2", "e1·5", "e2·2", "S2/e1·2", "S1-S2", "a", "I1", "", "e1",
        ] {
            assert_eq!(named(word), None, "{word}");
        }
    }
}

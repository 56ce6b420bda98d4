//! Describes one znode as `zkCli` does: its kind, stat, access control list and data.
//!
//! [`ZnodeView`] contains what the commands `stat`, `getAcl` and `get` print. [`DataView`] shows the data as text, or in hex if
//! it is not printable.
//!
//! The tree does not record whether a create was sequential, so the view can only say that a name
//! looks like it ([`ZnodeView::looks_sequential`]).
//!
//! In ZooKeeper: `StatPrinter`, `AclPrinter`.

use crate::facts::members::machines;
use crate::words::caption;
use crate::words::value;
use zablab_sim::protocol::zab::Peer;
use zablab_sim::world::World;
use zablab_store::base::{ServerId, SessionId};
use zablab_store::model::Zx;
use zablab_store::model::{Acl, Zxid};
use zablab_store::tree::{NodeOwner, Znode};

/// The maximum number of data bytes in a `ZnodeView`. The rest are only counted.
const DATA: usize = 16 * 1024;
/// The maximum number of data bytes shown in a one-line preview.
const PREVIEW: usize = 64;
/// The number of bytes per line of a hex dump.
const HEX_LINE: usize = 8;
/// Digits that the server appends to the name of a sequential node.
const SUFFIX: usize = 10;

/// The details of one znode: its kind, stat, access control list and data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ZnodeView {
    pub path: String,
    pub kind: NodeKind,
    /// Whether its name ends like that of a sequential znode.
    pub looks_sequential: bool,
    /// The fields of the znode's stat, in the order of `zkCli`.
    pub stat: Vec<StatLine>,
    /// The znode's access control list as `scheme:id:perms`, or `None` if the server has lost the list.
    pub acl: Option<Vec<String>>,
    /// The znode's data. `None` is null, which is not the same as empty.
    pub data: Option<DataView>,
}

/// The kind of a znode, as far as the tree records it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NodeKind {
    /// The znode stays until it is deleted.
    Persistent,
    /// The znode is deleted when its session ends.
    Ephemeral {
        /// The session, in hex.
        session: String,
        /// The client that owns the session, if it is a client of this run.
        client: Option<String>,
    },
    /// The znode is deleted automatically once its last child is gone.
    Container,
    /// The znode is deleted once it has no children and was not changed for this many milliseconds.
    Ttl(i64),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StatLine {
    /// The name of the field in `zkCli`, such as `cZxid`.
    pub name: &'static str,
    /// The value as `zkCli` prints it, except that dates have another format.
    pub value: String,
    /// The same value in ZabLab's notation, if it has one: a zxid as `e1·7`, or a session as its client's name.
    pub also: Option<String>,
}

/// The data of a znode, formatted for display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DataView {
    /// The text, or the bytes in hex.
    pub text: String,
    /// Whether `text` is hex, because the data is not printable text.
    pub hex: bool,
    /// The length of all data in bytes.
    pub length: u64,
    /// The number of bytes that are not shown.
    pub rest: u64,
}

impl ZnodeView {
    /// The view of a znode on a server, or `None` if the server is down or lacks the znode.
    pub fn at(world: &World, server: ServerId, path: &str) -> Option<Self> {
        let tree = &process(world, server)?.db().tree;
        let node = tree.node(path)?;
        let list = tree.acl_of(node);
        Some(Self {
            path: path.to_owned(),
            kind: kind(world, node),
            looks_sequential: looks_sequential(path),
            stat: stat(world, node),
            acl: list.map(|list| list.iter().map(Acl::to_string).collect()),
            data: node.data.as_deref().map(DataView::full),
        })
    }
}

impl DataView {
    /// The first `DATA` bytes, as text or as a hex dump.
    fn full(data: &[u8]) -> Self {
        Self::first_bytes(data, DATA, hex_dump)
    }

    /// The first `most` bytes, on one line.
    pub(crate) fn short(data: &[u8], most: usize) -> Self {
        Self::first_bytes(data, most, hex_line)
    }

    /// The text in quotes, like `"paid"`, or the hex bytes. An ellipsis marks truncated data.
    pub fn quoted(&self) -> String {
        let rest = if self.rest > 0 { "…" } else { "" };
        if self.hex {
            format!("{}{rest}", self.text)
        } else {
            format!("\"{}{rest}\"", self.text)
        }
    }

    fn first_bytes(data: &[u8], most: usize, hex: fn(&[u8]) -> String) -> Self {
        let shown = &data[..data.len().min(most)];
        let (text, bytes, is_hex) = match text_of(shown) {
            Some(text) => (text.to_owned(), text.len(), false),
            None => (hex(shown), shown.len(), true),
        };
        Self {
            text,
            hex: is_hex,
            length: data.len() as u64,
            rest: (data.len() - bytes) as u64,
        }
    }
}

/// The first `PREVIEW` bytes of a znode's data, or `None` if the data is null.
pub(crate) fn preview(node: &Znode) -> Option<DataView> {
    Some(DataView::short(node.data.as_deref()?, PREVIEW))
}

/// An access control list on one line.
pub(crate) fn acl_line(list: &[Acl], between: &str) -> String {
    let entries: Vec<String> = list.iter().map(Acl::to_string).collect();
    entries.join(between)
}

pub(crate) fn kind(world: &World, node: &Znode) -> NodeKind {
    match node.stat.owner() {
        NodeOwner::Nobody => NodeKind::Persistent,
        NodeOwner::Container => NodeKind::Container,
        NodeOwner::Ttl(ms) => NodeKind::Ttl(ms),
        NodeOwner::Session(session) => NodeKind::Ephemeral {
            session: session.to_string(),
            client: client_of(world, session),
        },
    }
}

/// The client that has, or once had, the session `session`.
pub(crate) fn owner_of(world: &World, session: SessionId) -> Option<&zablab_sim::world::Client> {
    let mut clients = world.clients().iter();
    let had = |client: &&zablab_sim::world::Client| {
        client.session == session || client.history.iter().any(|i| i.session == session)
    };
    clients.find(had)
}

pub(crate) fn client_of(world: &World, session: SessionId) -> Option<String> {
    owner_of(world, session).map(|client| client.name.clone())
}

/// Whether a name ends in exactly ten digits. The tree does not record whether a create was
/// sequential.
fn looks_sequential(path: &str) -> bool {
    let digits = path.bytes().rev().take_while(u8::is_ascii_digit).count();
    digits == SUFFIX
}

/// The stat fields as a client sees them, in the order of `zkCli`.
pub(crate) fn stat(world: &World, node: &Znode) -> Vec<StatLine> {
    let stat = node.client_stat();
    let line = |name, value: String, also| StatLine { name, value, also };
    let zxid = |name, zxid: Zxid| {
        let also = (zxid.0 > 0).then(|| Zx::from(zxid).to_string());
        line(name, format!("{zxid:#x}"), also)
    };
    let plain = |name, number: i32| line(name, number.to_string(), None);
    let owner = SessionId(stat.ephemeral_owner);
    let client = (owner.0 != 0).then(|| client_of(world, owner)).flatten();
    vec![
        zxid("cZxid", stat.czxid),
        line("ctime", utc(stat.ctime), None),
        zxid("mZxid", stat.mzxid),
        line("mtime", utc(stat.mtime), None),
        zxid("pZxid", stat.pzxid),
        plain("cversion", stat.cversion),
        plain("dataVersion", stat.version),
        plain("aclVersion", stat.aversion),
        line("ephemeralOwner", owner.to_string(), client),
        plain("dataLength", stat.data_length),
        plain("numChildren", stat.num_children),
    ]
}

/// Text that can be shown: UTF-8 without control characters. A character that is cut off at the end
/// of `bytes` is left out.
fn text_of(bytes: &[u8]) -> Option<&str> {
    let end = match std::str::from_utf8(bytes) {
        Err(error) if error.error_len().is_none() && error.valid_up_to() > 0 => error.valid_up_to(),
        _ => bytes.len(),
    };
    value::as_text(&bytes[..end])
}

/// Formats bytes like `00 ff 12`.
fn hex_line(bytes: &[u8]) -> String {
    let pairs: Vec<String> = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
    pairs.join(" ")
}

/// Formats bytes as lines of offset, hex and printable ASCII.
fn hex_dump(bytes: &[u8]) -> String {
    let mut text = String::new();
    for (at, line) in bytes.chunks(HEX_LINE).enumerate() {
        let letters: String = line
            .iter()
            .map(|byte| match byte {
                b' '..=b'~' => char::from(*byte),
                _ => '.',
            })
            .collect();
        let width = HEX_LINE * 3 - 1;
        let (offset, hex) = (at * HEX_LINE, hex_line(line));
        text += &format!("{offset:04x}  {hex:width$}  {letters}\n");
    }
    text
}

/// Milliseconds since 1970 as a date of the Gregorian calendar: `2026-01-01 00:00:01.238 UTC`.
pub(crate) fn utc(ms: i64) -> String {
    format!("{} UTC", caption::time(ms))
}

/// The process of a server, if it runs.
pub(crate) fn process(world: &World, server: ServerId) -> Option<&Peer> {
    let host = machines::find(world, server)?;
    host.process.as_ref()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_text_and_everything_else_is_hex() {
        let short = |data: &[u8]| {
            let view = DataView::short(data, 8);
            (view.text, view.hex, view.length, view.rest)
        };
        assert_eq!(short(b"paid"), ("paid".to_owned(), false, 4, 0));
        assert_eq!(short(b""), (String::new(), false, 0, 0));
        assert_eq!(short(b"\xff\x00"), ("ff 00".to_owned(), true, 2, 0));
        assert_eq!(short(b"a\x07"), ("61 07".to_owned(), true, 2, 0));
        assert_eq!(short(b"0123456789"), ("01234567".to_owned(), false, 10, 2));
        // The byte limit falls in the middle of the third character, so that character is left out.
        let cut = short("数据树".as_bytes());
        assert_eq!(cut, ("数据".to_owned(), false, 9, 3));
        // An invalid character that is not at the end makes the data binary.
        assert!(short(b"\xe6\x95a").1);
    }

    #[test]
    fn hex_in_full_has_offsets_and_letters() {
        let view = DataView::full(b"\x00\x01ZabLab\xff!");
        assert_eq!(
            view.text,
            "0000  00 01 5a 61 62 4c 61 62  ..ZabLab\n0008  ff 21                    .!\n"
        );
        let long = DataView::full(&vec![0xff; DATA + 3]);
        assert_eq!((long.length, long.rest), (DATA as u64 + 3, 3));
    }

    #[test]
    fn a_date_has_milliseconds() {
        assert_eq!(utc(1_767_225_601_238), "2026-01-01 00:00:01.238 UTC");
    }

    #[test]
    fn ten_digits_at_the_end_look_sequential() {
        assert!(looks_sequential("/queue/item0000000012"));
        assert!(!looks_sequential("/queue/item000000012"));
        assert!(!looks_sequential("/queue/item00000000012"));
        assert!(!looks_sequential("/queue"));
    }
}

//! `myid`, the file that holds the number of a server.
//!
//! A server reads the first line as a signed 64-bit number and tolerates nothing around it. In ZooKeeper:
//! `QuorumPeerConfig.setupMyId`.

use crate::base::Text;

/// The maximum number of characters quoted in an error message.
const QUOTED: usize = 40;

/// What a `myid` file holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MyId {
    /// A valid server id.
    Number(i64),
    /// An invalid first line. It stops a server from starting, even a standalone one.
    Unreadable(String),
}

impl MyId {
    /// Reading this many bytes of the file is enough.
    pub const BYTES: u64 = 256;

    /// Parses the start of a `myid` file.
    pub fn read(bytes: &[u8]) -> Self {
        let text = String::from_utf8_lossy(bytes);
        let line = text.split(['\n', '\r']).next().unwrap_or_default();
        line.parse()
            .map_or_else(|_| Self::Unreadable(line.to_owned()), Self::Number)
    }

    /// The intended number, even if whitespace or a byte order mark makes a server reject it.
    pub fn meant(&self) -> Option<i64> {
        match self {
            Self::Number(number) => Some(*number),
            Self::Unreadable(line) => line.trim_start_matches('\u{feff}').trim().parse().ok(),
        }
    }

    /// Why a server does not start with this file, or `None` if the file is valid.
    pub fn fault(&self) -> Option<Text> {
        let Self::Unreadable(line) = self else {
            return None;
        };
        let quoted: String = line.chars().take(QUOTED).collect();
        let quoted = format!("{quoted:?}");
        Some(if line.starts_with('\u{feff}') {
            text!(
                "myid begins with a byte order mark",
                "myid 以字节顺序标记（BOM）开头"
            )
        } else if self.meant().is_some() {
            text!("myid has a blank beside its number: {quoted}", "myid 的数字旁有空白：{quoted}"; quoted)
        } else {
            text!("the first line of myid is not a number: {quoted}", "myid 的第一行不是数字：{quoted}"; quoted)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_long_number_is_read_and_nothing_may_stand_beside_it() {
        for (text, number) in [
            ("0", 0),
            ("1001\n", 1001),
            ("-5\r\n", -5),
            ("+007\nanything", 7),
            ("9223372036854775807", i64::MAX),
        ] {
            assert_eq!(MyId::read(text.as_bytes()), MyId::Number(number));
        }
        for (text, meant, why) in [
            ("1 \n", Some(1), "blank"),
            ("\t2", Some(2), "blank"),
            ("\u{feff}3", Some(3), "byte order mark"),
            ("", None, "not a number"),
            ("\n1", None, "not a number"),
            ("9223372036854775808", None, "not a number"),
        ] {
            let read = MyId::read(text.as_bytes());
            assert_eq!(read.meant(), meant, "{text:?}");
            let fault = read.fault().expect("a server refuses it");
            assert!(fault.en.contains(why), "{text:?}: {}", fault.en);
        }
    }
}

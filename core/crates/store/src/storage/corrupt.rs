//! The error type for corrupt bytes, with the location and the reason.
//!
//! Every reader reports bad bytes with this type. Recovery decides what to do about each error.

use std::fmt;

use super::op::FileName;
use crate::base::Text;

/// Bytes that cannot be read.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Corrupt {
    /// The file, or `None` if the bytes came from the network or the caller has not named the file yet.
    pub file: Option<FileName>,
    /// The byte offset at which reading failed.
    pub offset: u64,
    /// What is wrong there.
    pub why: Why,
}

/// The reason that bytes cannot be read.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Why {
    /// The data ends in the middle of a value.
    End,
    /// The file does not start with the expected magic number.
    Magic([u8; 4]),
    /// A length is negative or larger than the reader accepts.
    Length(i32),
    /// A required value is null.
    Null,
    /// The stored checksum does not match the bytes.
    Checksum {
        /// The checksum in the file.
        stored: i64,
        /// The checksum computed from the bytes.
        computed: u32,
    },
    /// The transaction's type code is unknown.
    TxnType(i32),
    /// The snapshot does not end as a finished snapshot does.
    Unfinished,
    /// A value in a snapshot is longer than 64 MiB, which is more than ZooKeeper ever writes.
    TooLong,
    /// A compressed file cannot be decompressed.
    Packing,
    /// An invalid znode path.
    Path(String),
    /// A node's `ephemeralOwner` has an extended type other than TTL, which no ZooKeeper release
    /// defines.
    Owner(i64),
    /// A file that should contain one decimal number contains something else.
    Number(String),
}

impl Corrupt {
    /// An error that is not yet attributed to a file.
    pub fn at(offset: u64, why: Why) -> Self {
        Self {
            file: None,
            offset,
            why,
        }
    }

    /// The same error, located in `file`, with `base` added to its offset.
    #[must_use]
    pub fn within(self, file: &FileName, base: u64) -> Self {
        Self {
            file: Some(file.clone()),
            offset: self.offset.saturating_add(base),
            ..self
        }
    }
}

impl Corrupt {
    pub fn text(&self) -> Text {
        let (why, offset) = (self.why.text(), self.offset);
        match &self.file {
            Some(file) => text!(
                "{file}: {why} at byte {offset}", "{file} 第 {offset} 字节：{why}"; file, why, offset
            ),
            None => text!("{why} at byte {offset}", "第 {offset} 字节：{why}"; why, offset),
        }
    }
}

impl Why {
    /// A short description.
    pub fn text(&self) -> Text {
        match self {
            Self::End => text!("the data ends too early", "数据提前结束"),
            Self::Magic(_) => text!("wrong magic number", "文件开头的标识（magic）错误"),
            Self::Length(len) => text!("impossible length {len}", "长度 {len} 不合理"; len),
            Self::Null => text!("null where a value is needed", "必须有值的地方是空值"),
            Self::Checksum { .. } => text!("wrong checksum", "校验和不符"),
            Self::TxnType(code) => {
                text!("unsupported transaction type {code}", "不支持的事务类型 {code}"; code)
            }
            Self::Unfinished => text!("the snapshot was never finished", "快照没有写完"),
            Self::TooLong => text!("a value is longer than 64 MiB", "值超过 64 MiB"),
            Self::Packing => text!("the data cannot be unpacked", "无法解压"),
            Self::Path(path) => {
                text!("impossible path {path}", "不可能的路径 {path}"; path = format!("{path:?}"))
            }
            Self::Owner(owner) => text!(
                "unknown ephemeralOwner {owner}", "znode 所有者 {owner} 的类型未知"; owner = format!("{owner:#x}")
            ),
            Self::Number(text) => {
                text!("{text} is not a number", "{text} 不是数字"; text = format!("{text:?}"))
            }
        }
    }
}

impl fmt::Display for Corrupt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text().en)
    }
}

impl fmt::Display for Why {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text().en)
    }
}

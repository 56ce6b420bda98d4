//! Descriptions of expected input that several error messages share.

use super::super::error::Phrase;

pub const SERVER: Phrase = sentence!("a server id", "服务器编号");
pub const BACKUP: Phrase = sentence!("the name of a backup", "备份名");
pub const END: Phrase = sentence!("a server id or a client", "服务器编号或客户端名");
pub const CLIENT: Phrase = sentence!("a client", "客户端名");
pub const COUNT: Phrase = sentence!("how many", "数量");
pub const PATH: Phrase = sentence!("a path like /p", "路径，如 /p");
pub(crate) const YES_NO: Phrase = sentence!("yes or no", "yes 或 no");
pub const SEED: Phrase = sentence!("a seed", "随机种子");
pub const SIZE: Phrase = sentence!("a size", "大小");
pub const OPEN: Phrase = sentence!("{", "{");
pub(crate) const DEED: Phrase = sentence!("what the client does", "客户端的操作");
pub(crate) const TRUTH: Phrase = sentence!("true or false", "true 或 false");
pub(crate) const QUOTED: Phrase = sentence!("text in double quotes", "双引号中的文本");
pub(crate) const DEATH: Phrase = sentence!("power or process", "power 或 process");
pub(crate) const COLOUR: Phrase = sentence!("green or red", "green 或 red");
pub const READ: Phrase = sentence!("get or ls, or }", "get 或 ls，或 }");
pub(crate) const RATE: Phrase = sentence!("bytes a second", "每秒字节数");
pub const VERB: Phrase = sentence!("a verb or a client", "动词或客户端名");
pub(crate) const NEW_CLIENT: Phrase = sentence!("a name for the client", "客户端的名称");
pub(crate) const NEW_BACKUP: Phrase = sentence!("a name for the backup", "备份的名称");
pub const SPAN: Phrase = sentence!("a duration like 500ms", "时长，如 500ms");
pub(crate) const OPERATION: Phrase = sentence!(
    "an operation of the multi, or }",
    "multi 中的一个操作，或 }"
);
pub(crate) const BIT: Phrase = sentence!("a bit", "位号");
pub const ENDS: Phrase = sentence!("two different ends", "两个不同的端点");

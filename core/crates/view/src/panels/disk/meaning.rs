//! The texts for the fields of a file: names, explanations and values.

use crate::panels::full_view::frame::Zx;
use crate::words::names::exactly;
use crate::words::text::packet::error;
use crate::words::text::znode::{DataView, acl_line, client_of, utc};
use zablab_sim::world::World;
use zablab_store::base::{Duration, SessionId, Text};
use zablab_store::model::Zxid;
use zablab_store::storage::anatomy::ItemKind;
use zablab_store::storage::{Field, Name, Part, PartKind, PartStatus, Value};
use zablab_store::tree::{NodeOwner, NodeStat};

/// The maximum number of data bytes shown on one line.
const SHOWN: usize = 48;
/// A timestamp less than this many milliseconds after the start of the run is shown as seconds since the start, not as a date.
const SECONDS: i64 = 100_000_000;

/// How a field is highlighted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tone {
    Plain,
    /// The field is a checksum or an end byte, and it is correct.
    Good,
    /// The field is damaged, for example a checksum that does not match.
    Bad,
    /// The field is the zxid that identifies the transaction.
    Key,
}

/// The context for describing the fields of one part.
pub(crate) struct FieldContext<'a> {
    world: &'a World,
    item: Option<ItemKind>,
    damaged: bool,
}

impl<'a> FieldContext<'a> {
    pub(crate) fn new(world: &'a World, part: &Part, verdict: &PartStatus) -> Self {
        Self {
            world,
            item: match part.kind {
                PartKind::Item(item, _) => Some(item),
                _ => None,
            },
            damaged: matches!(verdict, PartStatus::Damaged(_)),
        }
    }

    fn session(&self, id: i64) -> Text {
        let session = SessionId(id);
        match client_of(self.world, session) {
            Some(name) if id != 0 => text!("client {name}", "客户端 {name}"; name),
            _ => Text::same(session.to_string()),
        }
    }

    fn owner(&self, owner: i64) -> Text {
        let stat = NodeStat {
            ephemeral_owner: owner,
            ..NodeStat::default()
        };
        match stat.owner() {
            NodeOwner::Nobody => text!("none", "无"),
            NodeOwner::Session(session) => self.session(session.0),
            NodeOwner::Container => text!("container", "容器"),
            NodeOwner::Ttl(ms) => Text::same(format!("TTL {ms} ms")),
        }
    }

    fn time(&self, ms: i64) -> Text {
        let since = ms - self.world.config().clock_ms;
        if (0..SECONDS).contains(&since) {
            Text::same(format!("{}.{:03} s", since / 1_000, since % 1_000))
        } else {
            Text::same(if ms == 0 { "0".to_owned() } else { utc(ms) })
        }
    }
}

/// The name of a field: ZooKeeper's own, where it has one.
pub(crate) const fn name(reading: &FieldContext<'_>, field: &Field) -> &'static str {
    match field.name {
        Name::Magic => "magic",
        Name::Format | Name::Version => "version",
        Name::DbId => "dbid",
        Name::Checksum | Name::Seal => "adler32",
        Name::Length | Name::PartLength => "length",
        Name::End => "end",
        Name::Session => "session",
        Name::Cxid => "cxid",
        Name::Zxid => "zxid",
        Name::Time => "time",
        Name::Type | Name::PartType => "type",
        Name::Path if matches!(reading.item, Some(ItemKind::End)) => "end",
        Name::Path => "path",
        Name::Data => "data",
        Name::Acl => "acl",
        Name::AclId => "acl no.",
        Name::Ephemeral => "ephemeral",
        Name::ParentCversion | Name::Cversion => "cversion",
        Name::Ttl => "ttl",
        Name::Timeout => "timeout",
        Name::Paths => "paths",
        Name::Code => "err",
        Name::Parts => "parts",
        Name::Digest => "digest",
        Name::Sessions | Name::Lists => "count",
        Name::Czxid => "czxid",
        Name::Mzxid => "mzxid",
        Name::Ctime => "ctime",
        Name::Mtime => "mtime",
        Name::Aversion => "aversion",
        Name::Owner => "owner",
        Name::Pzxid => "pzxid",
        Name::Slash => "mark",
        Name::Text => "text",
        Name::Packed => "packed",
        Name::Zeros => "zeros",
        Name::Rest => "rest",
    }
}

/// An explanation of this kind of field.
pub(crate) fn about(reading: &FieldContext<'_>, field: &Field) -> Text {
    match field.name {
        Name::Magic => text!("what every such file starts with", "此类文件的固定开头"),
        Name::Format => text!("version of the format", "格式版本"),
        Name::DbId => text!("number of the database, not used", "数据库编号，未使用"),
        Name::Checksum => text!("checksum of the record", "记录内容的校验和"),
        Name::Length | Name::PartLength => text!("bytes that follow", "其后的字节数"),
        Name::End => text!(
            "written last; without it, the record is torn",
            "最后写入，缺少它说明记录残缺"
        ),
        Name::Session => text!("session of the request", "所属会话"),
        Name::Cxid => text!("number of the request in its session", "会话内的请求编号"),
        Name::Zxid => text!("place in the order of all writes", "在所有写入中的次序"),
        Name::Time => text!("the leader's clock", "Leader 的时钟"),
        Name::Type | Name::PartType => text!("what the transaction does", "事务类型"),
        Name::Path if matches!(reading.item, Some(ItemKind::End)) => {
            text!("no more znodes follow", "其后不再有 znode")
        }
        Name::Path => text!("path of the znode", "znode 的路径"),
        Name::Data => text!("data of the znode", "znode 的数据"),
        Name::Acl => text!("access rights", "访问权限"),
        Name::AclId => text!(
            "number in the table of access lists",
            "在访问控制表中的编号"
        ),
        Name::Ephemeral => text!("1: deleted with its session", "1 表示随会话删除"),
        Name::ParentCversion => text!("cversion of the parent afterwards", "父节点此后的 cversion"),
        Name::Ttl => text!("time to live", "存活时间"),
        Name::Version => text!("version of the data afterwards", "此后的数据版本"),
        Name::Timeout => text!("timeout of the session", "会话超时"),
        Name::Paths => text!(
            "ephemerals deleted with the session",
            "随会话删除的临时节点"
        ),
        Name::Code => text!("why the request failed", "请求失败的原因"),
        Name::Parts => text!("how many operations follow", "其后的操作数"),
        Name::Digest => text!(
            "digest of the whole tree afterwards",
            "此后整棵数据树的摘要"
        ),
        Name::Sessions => text!("how many sessions follow", "其后的会话数"),
        Name::Lists => text!("how many access lists follow", "其后的访问控制表项数"),
        Name::Czxid => text!("transaction that created it", "创建它的事务"),
        Name::Mzxid => text!(
            "transaction that changed its data last",
            "最后修改数据的事务"
        ),
        Name::Ctime => text!("when it was created", "创建时间"),
        Name::Mtime => text!("when its data was changed last", "最后修改数据的时间"),
        Name::Cversion => text!("changes of its children", "子节点变更次数"),
        Name::Aversion => text!("changes of its access list", "访问控制变更次数"),
        Name::Owner => text!("session that it belongs to", "所属会话（临时节点）"),
        Name::Pzxid => text!(
            "transaction that changed its children last",
            "最后变更子节点的事务"
        ),
        Name::Seal => text!("checksum of everything before", "此前全部内容的校验和"),
        Name::Slash => text!("ends a section", "一节的结束标记"),
        Name::Text => text!("a line of text", "一行文本"),
        Name::Packed => text!("a packed snapshot", "压缩的快照"),
        Name::Zeros => text!("space for later records", "为后续记录预留的空间"),
        Name::Rest => text!("these bytes are not read", "这些字节不会被读取"),
    }
}

/// The value of a field in words.
pub(crate) fn meaning(reading: &FieldContext<'_>, field: &Field) -> Text {
    let Value::Number(number) = field.value else {
        return said(&field.value, field);
    };
    match field.name {
        Name::Session => reading.session(number),
        Name::Owner => reading.owner(number),
        Name::Zxid | Name::Czxid | Name::Mzxid | Name::Pzxid => zxid(number),
        Name::Time | Name::Ctime | Name::Mtime => reading.time(number),
        Name::Type | Name::PartType => Text::same(type_word(number)),
        Name::Timeout | Name::Ttl => match u32::try_from(number) {
            Ok(ms) => exactly(Duration::from_ms(ms.into())).text(),
            // A damaged file can hold any number.
            Err(_) => Text::same(format!("{number} ms")),
        },
        Name::Code => Text::same(error(number)),
        Name::Digest => Text::same(format!("{number:x}")),
        Name::Checksum => Text::same(format!("{number:08x}")),
        _ => Text::same(number.to_string()),
    }
}

/// Formats a field value that is not a number.
fn said(value: &Value, field: &Field) -> Text {
    match value {
        Value::Sum(stored, computed) if *stored == i64::from(*computed) => {
            text!("matches", "校验通过")
        }
        Value::Sum(_, computed) => text!(
            "differs: computed {sum}", "不符：算得 {sum}"; sum = format!("{computed:08x}")
        ),
        Value::Flag(true) if field.name == Name::End => text!("complete", "完整"),
        Value::Flag(false) if field.name == Name::End => text!("missing", "缺失"),
        Value::Flag(true) => text!("yes", "是"),
        Value::Flag(false) => text!("no", "否"),
        Value::Text(text) if text.is_empty() => text!("root", "根"),
        Value::Text(text) => Text::same(text.trim_end()),
        Value::Data(None) => Text::same("null"),
        Value::Data(Some(data)) if data.is_empty() => text!("empty", "空"),
        Value::Data(Some(data)) => Text::same(short(data)),
        Value::Acl(list) => Text::same(acl_line(list, ", ")),
        Value::Paths(paths) if paths.is_empty() => text!("none", "无"),
        Value::Paths(paths) => Text::same(paths.join(" ")),
        Value::Digest(version, digest) => Text::same(format!("v{version} {digest:x}")),
        Value::Bytes if field.name == Name::Zeros => text!("written ahead", "预分配"),
        Value::Bytes | Value::Number(_) => text!("not read", "不读取"),
    }
}

/// How a field is highlighted.
pub(crate) fn tone(reading: &FieldContext<'_>, field: &Field) -> Tone {
    match (&field.value, field.name) {
        (Value::Sum(stored, computed), _) if *stored == i64::from(*computed) => Tone::Good,
        (Value::Flag(true), Name::End) => Tone::Good,
        (Value::Sum(..), _) | (Value::Flag(false), Name::End) => Tone::Bad,
        (_, Name::Text) if reading.damaged => Tone::Bad,
        (_, Name::Zxid) if reading.item.is_none() => Tone::Key,
        _ => Tone::Plain,
    }
}

/// The numeric value of the first field called `name`.
pub(crate) fn number_in(fields: &[Field], name: Name) -> Option<i64> {
    match fields.iter().find(|field| field.name == name)?.value {
        Value::Number(number) => Some(number),
        _ => None,
    }
}

/// The name of a part and a short summary of its content.
pub(crate) fn title(part: &Part, fields: &[Field]) -> (Text, String) {
    let number = |name| number_in(fields, name);
    let about = fields.iter().find_map(|field| match &field.value {
        Value::Text(path) if path.is_empty() => Some("/".to_owned()),
        Value::Text(path) => Some(path.trim_end().to_owned()),
        Value::Paths(paths) => Some(paths.join(" ")),
        _ => None,
    });
    let word = match part.kind {
        PartKind::Record(_) | PartKind::Cut => match number(Name::Type) {
            Some(code) if code != 0 => Text::same(type_word(code)),
            _ => text!("torn record", "残缺的记录"),
        },
        PartKind::Header => text!("header", "文件头"),
        PartKind::Unread => text!("not read", "不读取"),
        PartKind::Zeros => text!("zeros", "零"),
        PartKind::Text => text!("text", "文本"),
        PartKind::Packed => text!("packed", "压缩"),
        PartKind::Item(item, _) => item_word(item),
    };
    let about = match part.kind {
        PartKind::Item(ItemKind::End, _) => None,
        PartKind::Item(ItemKind::Sessions, _) => number(Name::Sessions).map(|n| n.to_string()),
        PartKind::Item(ItemKind::Lists, _) => number(Name::Lists).map(|n| n.to_string()),
        PartKind::Item(ItemKind::Session, _) => number(Name::Session).map(|n| format!("{n:#x}")),
        PartKind::Item(ItemKind::List, _) => number(Name::AclId).map(|n| n.to_string()),
        _ => about,
    };
    (word, about.unwrap_or_default())
}

/// Why the parser that recovery uses rejects a part. Empty if the part is valid.
pub(crate) fn verdict(verdict: &PartStatus) -> Text {
    match verdict {
        PartStatus::Whole => Text::default(),
        PartStatus::Torn(1) => text!("torn: only 1 byte is left", "残缺：只有 1 字节"),
        PartStatus::Torn(kept) => {
            text!("torn: only {kept} bytes are left", "残缺：只有 {kept} 字节"; kept)
        }
        PartStatus::NoEndByte => text!("its end byte is missing", "缺少结束字节"),
        PartStatus::Short => text!("the record is too short", "记录长度不足"),
        PartStatus::Damaged(why) => why.text(),
        PartStatus::Unread => text!("reading ends before it", "读取在此之前已结束"),
    }
}

fn item_word(item: ItemKind) -> Text {
    match item {
        ItemKind::Head => text!("header", "文件头"),
        ItemKind::Sessions => text!("sessions", "会话"),
        ItemKind::Session => text!("session", "会话"),
        ItemKind::Lists => text!("access lists", "访问控制表"),
        ItemKind::List => text!("access list", "访问控制"),
        ItemKind::Node => text!("znode", "znode"),
        ItemKind::End => text!("end of znodes", "znode 结束"),
        ItemKind::Seal => text!("checksum", "校验和"),
        ItemKind::Digest => text!("digest", "摘要"),
        ItemKind::LastZxid => text!("last zxid", "最后的 zxid"),
        ItemKind::Broken => text!("cut off", "残缺"),
    }
}

fn zxid(number: i64) -> Text {
    Text::same(match number {
        0 => "0".to_owned(),
        _ => Zx::from(Zxid(number)).to_string(),
    })
}

/// The name of a transaction type.
fn type_word(code: i64) -> String {
    let word = match code {
        -11 => "closeSession",
        -10 => "createSession",
        -1 => "error",
        1 => "create",
        2 => "delete",
        5 => "setData",
        7 => "setACL",
        13 => "check",
        14 => "multi",
        15 => "create2",
        16 => "reconfig",
        19 => "createContainer",
        20 => "deleteContainer",
        21 => "createTTL",
        _ => return format!("? {code}"),
    };
    word.to_owned()
}

fn short(data: &[u8]) -> String {
    let view = DataView::short(data, SHOWN);
    let rest = if view.rest > 0 { "…" } else { "" };
    format!("{}{rest}", view.text)
}

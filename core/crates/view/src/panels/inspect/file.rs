//! Inspects a file on a disk, or a backup in the vault.

use super::source::Citation;
use super::{InspectContext, Inspection, words};
use crate::facts::members::machines;
use crate::panels::inspect::target::Target;
use zablab_sim::world::BackupKind;
use zablab_store::base::{ServerId, Text};

pub(super) fn inspect(
    server: ServerId,
    name: &str,
    look: &InspectContext<'_>,
) -> Option<Inspection> {
    let host = machines::find(look.world, server)?;
    let file = host.disk.file(name)?;
    let title = text!("{name} on {server}", "{server} 上的 {name}"; name, server);
    let durable = host.disk.name_is_durable(name);
    let pending = file.pending_bytes();
    let about = match (durable, pending) {
        (false, _) => text!(
            "a power loss may delete the whole file",
            "断电可能会丢失整个文件"
        ),
        (true, 0) => text!("all of it survives a power loss", "断电后完整保留"),
        (true, _) => text!("its newest bytes are not on disk yet", "最新的字节尚未落盘"),
    };
    let mut it = Inspection::new(title, about);
    let bytes = |n: u64| Text::same(format!("{n} B"));
    it.row(text!("length", "长度"), bytes(file.len()));
    it.row(
        text!("data ends at", "数据止于"),
        bytes(file.content().data_end()),
    );
    it.row(text!("on disk", "已落盘"), bytes(file.durable_end()));
    it.row(text!("not on disk yet", "未落盘"), bytes(pending));
    // A truncation that is not fsynced yet can be undone.
    let back = file.durable_end().saturating_sub(file.data_end());
    if durable && back > 0 {
        it.row(
            text!("a power loss brings back", "断电后会重现"),
            bytes(back),
        );
    }
    it.row(
        text!("its name is on disk", "文件名已落盘"),
        words::yes_no(durable),
    );
    let (text, code) = kind(name);
    it.because(text, Citation::code(code));
    it.near(Text::same(server.to_string()), Target::Server(server));
    Some(it)
}

fn kind(name: &str) -> (Text, &'static str) {
    match name.split('.').next().unwrap_or_default() {
        "log" => (
            text!(
                "A transaction log: one record after the other, each with its checksum. The name has the zxid of the first one. The zeros at the end are space for later records.",
                "事务日志：记录依次排列，各有校验和。文件名是首条记录的 zxid。末尾的零是为后续记录预留的空间。"
            ),
            "FileTxnLog.append",
        ),
        "snapshot" => (
            text!(
                "A snapshot: a copy of the data tree, made while writes went on. It surely has everything up to the zxid in its name. Recovery replays the log from there.",
                "快照：整棵数据树的副本，生成期间写入不停。文件名中的 zxid 及之前的写入必定在内，恢复时从那里开始重放事务日志。"
            ),
            "FileSnap.serialize",
        ),
        "acceptedEpoch" => (
            text!(
                "The newest epoch that this server has accepted. It does not follow a leader of an older one.",
                "这台服务器接受过的最新 epoch。它不会跟随更旧 epoch 的 Leader。"
            ),
            "QuorumPeer.setAcceptedEpoch",
        ),
        "currentEpoch" => (
            text!(
                "The newest epoch that this server has joined. Votes are compared by this number first.",
                "这台服务器加入过的最新 epoch。比较选票时最先看它。"
            ),
            "QuorumPeer.setCurrentEpoch",
        ),
        _ => (
            text!("A file in version-2.", "version-2 中的文件。"),
            "FileTxnSnapLog",
        ),
    }
}

pub(super) fn backup(name: &str, look: &InspectContext<'_>) -> Option<Inspection> {
    let backup = look.world.vault().get(name)?;
    let (kind, source) = (backup.kind, backup.source);
    let title = text!("backup {name}", "备份 {name}"; name);
    let about = match kind {
        BackupKind::Full => text!("full backup of {source}", "{source} 的全量备份"; source),
        BackupKind::Incremental => {
            text!("incremental backup of {source}", "{source} 的增量备份"; source)
        }
        BackupKind::Cold => text!("files of {source}", "{source} 的文件"; source),
        BackupKind::Hot => text!("snapshot streamed by {source}", "{source} 输出的快照流"; source),
    };
    let mut it = Inspection::new(title, about);
    it.zxid(text!("up to", "截至"), backup.zxid.into());
    it.plain(text!("taken at", "时间"), words::seconds(backup.taken_at.0));
    it.plain(text!("files", "文件数"), backup.files.len());
    it.plain(text!("bytes", "字节数"), backup.bytes());
    it.because(
        text!("Server failures do not affect a backup. If all servers are restored to it, all later writes are lost.", "服务器发生故障不影响备份。如果所有服务器都恢复到它，此后的写入会全部丢失。"),
        Citation::code(match kind {
            BackupKind::Full | BackupKind::Incremental => "zablab backup",
            BackupKind::Cold => "cp -r version-2",
            BackupKind::Hot => "Commands.SnapshotCommand",
        }),
    );
    it.near(Text::same(source.to_string()), Target::Server(source));
    Some(it)
}

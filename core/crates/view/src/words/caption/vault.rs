//! The captions, in both languages, for an operator's commands to the vault and for their results.

use super::z;
use crate::words::names::exactly;
use zablab_sim::world::vault::{
    BackupKind, CopyOrder, Declared, FirstSnapshot, Held, PolicyOrder, RestoreOrder, RestorePoint,
    StopReason, TakeOrder, VaultEvent, VaultFault, VaultOrder,
};
use zablab_store::base::{DateTime, ServerId, Text};
use zablab_store::model::Zxid;
use zablab_store::phrase::{Phrase, ToPhrase};

/// The sentence for an operator's command to the vault.
pub(in crate::words::caption) fn order(order: &VaultOrder) -> Phrase {
    match order {
        VaultOrder::Take(order) => beginning_with(order.snapshot, backup_order(order)),
        VaultOrder::Ship(order) => {
            let (name, from, every) = (&order.name, order.from, exactly(order.every));
            phrase!(
                "From now on, ZabLab copies the log of {from} every {every}, starting after {parent}. The backups are called {name}-1, {name}-2, … With ZooKeeper, this takes a cron job.",
                "从现在起 ZabLab 每 {every} 传送一次 {from} 的事务日志，从 {parent} 之后开始。增量备份依次为 {name}-1、{name}-2……ZooKeeper 要靠 cron 脚本来做。";
                from, every, parent = Phrase::backup_name(&order.parent), name
            )
        }
        VaultOrder::Resume(name) => {
            phrase!("An operator continues {name}.", "运维人员继续{name}。"; name = Phrase::backup(name))
        }
        VaultOrder::Stop(name) => {
            phrase!("An operator stops copying to “{name}”.", "运维人员停止向“{name}”复制。"; name = Phrase::backup_name(name))
        }
        VaultOrder::Verify(name) => {
            phrase!("An operator tests whether {name} can be restored. ZooKeeper has no such test: you try it on a spare server and read its warnings.", "运维人员测试 {name} 能否恢复。ZooKeeper 没有这项测试，要用备份启动一台备用服务器，并查看它的警告。"; name = Phrase::backup_name(name))
        }
        VaultOrder::Policy(None) => {
            phrase!(
                "Backups are no longer taken by a policy.",
                "不再按策略做备份。"
            )
        }
        VaultOrder::Policy(Some(order)) => phrase!(
            "{rule} Only ZabLab has backup policies. With ZooKeeper, this takes a cron job.",
            "{rule}备份策略是 ZabLab 独有的，ZooKeeper 要靠 cron 脚本来做。";
            rule = policy(order)
        ),
        VaultOrder::Restore(order) => restore(order),
        VaultOrder::Fault(fault) => self::fault(fault),
    }
}

/// Adds to the sentence about a new backup which snapshot was chosen for it, if any.
pub(in crate::words::caption) fn beginning_with(
    first: Option<FirstSnapshot>,
    said: Phrase,
) -> Phrase {
    match first {
        Some(FirstSnapshot::Oldest) => phrase!(
            "{said} It begins with the oldest usable snapshot.", "{said}备份从最早的可用快照开始。"; said
        ),
        Some(FirstSnapshot::At(zxid)) => phrase!(
            "{said} It begins with the snapshot at {zxid}.", "{said}备份从 {zxid} 的快照开始。";
            said, zxid = zxid.on_page()
        ),
        None => said,
    }
}

fn backup_order(order: &TakeOrder) -> Phrase {
    let (name, from) = (&order.name, order.from);
    match (&order.parent, order.order) {
        (Some(parent), _) => phrase!(
            "An operator starts the incremental backup {name}: the log of {from} after {parent}. With ZooKeeper, a script does this.",
            "运维人员开始增量备份 {name}：{from} 在 {parent} 之后的事务日志。ZooKeeper 没有这条命令，要用脚本拷贝新的日志文件。";
            name = Phrase::backup_name(name), from, parent = Phrase::backup_name(parent)
        ),
        (None, CopyOrder::SnapshotFirst) => phrase!(
            "An operator starts the full backup {name} of {from}: the snapshot first, then the log.",
            "运维人员开始对 {from} 做全量备份 {name}：先复制快照，再复制事务日志。";
            name = Phrase::backup_name(name), from
        ),
        (None, CopyOrder::LogsFirst) => phrase!(
            "An operator starts the full backup {name} of {from}: the log first, then the snapshot. That is the wrong order.",
            "运维人员开始对 {from} 做全量备份 {name}：先复制事务日志，再复制快照。这个顺序是错的。";
            name = Phrase::backup_name(name), from
        ),
    }
}

/// The sentence for a backup policy.
pub(crate) fn policy(order: &PolicyOrder) -> Text {
    let increments = order.incremental.map_or_else(
        Text::default,
        |every| text!(", an incremental one every {every}", "，每 {every}一次增量备份"; every = exactly(every)),
    );
    let keep = order.keep.map_or_else(Text::default, |keep| match keep {
        1 => text!(
            "; one full one is kept, with the incremental ones after it",
            "；保留 1 份全量备份及其后的增量备份"
        ),
        _ => text!(
            "; {keep} full ones are kept, with the incremental ones after them",
            "；保留 {keep} 份全量备份及其后的增量备份";
            keep
        ),
    });
    let age = order.age.map_or_else(
        Text::default,
        |age| text!("; backups older than {age} are deleted", "；超过 {age}的清除"; age = exactly(age)),
    );
    text!(
        "{from}: a full backup every {full}{increments}{keep}{age}.",
        "{from}：每 {full}一次全量备份{increments}{keep}{age}。";
        from = order.from, full = exactly(order.full), increments, keep, age
    )
}

fn fault(fault: &VaultFault) -> Phrase {
    match fault {
        VaultFault::Capacity(None) => {
            phrase!(
                "There is enough space for backups again.",
                "备份空间恢复充足。"
            )
        }
        VaultFault::Capacity(Some(room)) => {
            phrase!("There is space for only {room} B of backups.", "备份空间总共只有 {room} B。"; room)
        }
        VaultFault::Cut(true) => phrase!(
            "No server can reach the backup storage any more.",
            "所有服务器都连不上备份存储了。"
        ),
        VaultFault::Cut(false) => {
            phrase!(
                "The backup storage can be reached again.",
                "备份存储又可以连上了。"
            )
        }
        VaultFault::Flip {
            backup,
            file,
            offset,
            ..
        } => phrase!(
            "A bit of {file} in {backup} flips, at byte {offset}.",
            "{backup}中的 {file} 在第 {offset} 字节翻转了一位。";
            file, backup = Phrase::backup(backup), offset
        ),
        VaultFault::Delete(name) => {
            phrase!("{name} is deleted.", "{name}被删除。"; name = Phrase::backup(name))
        }
    }
}

fn restore(order: &RestoreOrder) -> Phrase {
    let until = match order.until {
        None | Some(RestorePoint::End) => Phrase::default(),
        Some(point) => phrase!(", {point}", "，{point}"; point = self::point(point)),
    };
    let drops = match order.drop_sessions {
        true => phrase!(
            " All sessions end, and their ephemeral znodes are deleted.",
            "所有会话随之结束，其临时节点一并删除。"
        ),
        false => Phrase::default(),
    };
    phrase!(
        "An operator restores {name} on {servers} together{until}. ZooKeeper has no such command: you copy the files.{drops}",
        "运维人员用{name}同时恢复 {servers}{until}。这是 ZabLab 独有的命令，ZooKeeper 要逐台拷贝文件。{drops}";
        name = Phrase::backup(&order.name), servers = Text::list(&*order.to), until, drops
    )
}

/// The point up to which a backup is restored, in words.
fn point(point: RestorePoint) -> Phrase {
    match point {
        RestorePoint::End => phrase!("up to its end", "到末尾为止"),
        RestorePoint::Zxid(zxid) => {
            let zxid = z(zxid);
            phrase!("up to {zxid}", "到 {zxid} 为止"; zxid)
        }
        RestorePoint::BeforeTime(ms) => {
            let at = time(ms);
            phrase!("up to the last transaction before {at}", "到 {at} 之前的最后一条事务为止"; at)
        }
    }
}

/// The sentence for an event in the vault.
pub(in crate::words::caption) fn event(event: &VaultEvent) -> Phrase {
    match event {
        VaultEvent::Begun {
            backup,
            server,
            kind,
            again,
            ..
        } => begun(backup, *server, *kind, *again),
        VaultEvent::Copying {
            backup,
            server,
            file,
            bytes,
            done,
            all,
            ..
        } => {
            let all = all.max(done);
            phrase!(
                "{server} sends {bytes} B of {file} to {backup}, {done} of about {all} B so far.",
                "正在把 {server} 的 {file}（{bytes} B）备份到 {backup}，总进度 {done}/{all} B。";
                bytes, file, server, backup = Phrase::backup_name(backup), done, all
            )
        }
        VaultEvent::PassedOver { backup, file, .. } => phrase!(
            "{file} cannot be used, so {backup} takes an older snapshot.",
            "{file} 无法使用，{backup} 改用更早的快照。";
            file, backup = Phrase::backup_name(backup)
        ),
        VaultEvent::Taken {
            backup,
            zxid,
            at_once: true,
            ..
        } => phrase!(
            "{backup} goes up to {zxid}.", "{backup}到 {zxid} 为止。"; backup = Phrase::backup(backup), zxid = z(*zxid)
        ),
        VaultEvent::Taken {
            backup,
            kind,
            bytes,
            zxid,
            ..
        } => {
            phrase!(
                "The {kind} backup {backup} is complete: {bytes} B, up to {zxid}.",
                "{kind} {backup} 已完成：{bytes} B，到 {zxid} 为止。";
                kind = kind_of(*kind), backup = Phrase::backup_name(backup), bytes, zxid = z(*zxid)
            )
        }
        VaultEvent::NothingNew { server, .. } => {
            phrase!("The log of {server} has nothing new, so there is no new backup.", "{server} 的事务日志没有新内容，不产生新备份。"; server)
        }
        VaultEvent::Stopped {
            backup,
            why,
            done: 0,
            ..
        } => phrase!(
            "{backup} stops before it has copied anything. {why}",
            "{backup}还没有复制任何内容就停止了。{why}";
            backup = Phrase::backup(backup), why = stopped(why)
        ),
        VaultEvent::Stopped {
            backup,
            why,
            done,
            all,
            ..
        } => {
            phrase!(
                "{backup} stops at {done} of {all} B and is not complete. {why}",
                "{backup}停在 {done} / {all} B，不完整。{why}";
                backup = Phrase::backup(backup), done, all = all.max(done), why = stopped(why)
            )
        }
        VaultEvent::Broken { backup, why, .. } => {
            phrase!(
                "{backup} can never be completed. {why}",
                "{backup}已无法完成。{why}";
                backup = Phrase::backup(backup), why = why.phrase()
            )
        }
        VaultEvent::Verified { backup, verdict } => {
            let all = verdict.warnings.iter().fold(
                verdict.phrase(),
                |all, more| phrase!("{all} {more}", "{all}{more}"; all, more = more.phrase()),
            );
            phrase!("{backup}: {all}", "{backup}：{all}"; backup = Phrase::backup_name(backup), all)
        }
        VaultEvent::Retired { gone, held, .. } => retired(gone, held),
        // The user command that caused this event already has a caption.
        VaultEvent::CopiedBack { .. } => Phrase::default(),
        VaultEvent::Declared(declared) => declaration(declared),
        VaultEvent::Staged {
            backup,
            server,
            bytes,
        } => phrase!(
            "Files of {backup} ({bytes} B) are copied to {server} and checked. {server} still has its old files too.",
            "{backup}的文件（{bytes} B）已复制到 {server} 并通过校验，{server} 的旧文件也还在。";
            backup = Phrase::backup(backup), server, bytes
        ),
        VaultEvent::Restored { declared, epoch } => restored(declared, epoch.0),
        VaultEvent::GivenUp { backup, server } => phrase!(
            "The restore of {backup} is cancelled, because {server} is running or its disk is full. No disk has changed.",
            "{server} 正在运行或磁盘已满，{backup} 的恢复取消。所有磁盘都没有改动。";
            backup = Phrase::backup_name(backup), server
        ),
    }
}

fn begun(backup: &str, server: ServerId, kind: BackupKind, again: bool) -> Phrase {
    let kind = kind_of(kind);
    match again {
        true => phrase!(
            "The {kind} backup {backup} of {server} continues where it stopped.",
            "{server} 的{kind} {backup} 从中断处继续。";
            kind, backup = Phrase::backup_name(backup), server
        ),
        false => phrase!(
            "The {kind} backup {backup} of {server} starts.",
            "{server} 的{kind} {backup} 开始。";
            kind, backup = Phrase::backup_name(backup), server
        ),
    }
}

fn kind_of(kind: BackupKind) -> Phrase {
    match kind {
        BackupKind::Full => phrase!("full", "全量备份"),
        BackupKind::Incremental => phrase!("incremental", "增量备份"),
        BackupKind::Cold => phrase!("cold", "冷备份"),
        BackupKind::Hot => phrase!("streamed", "快照导出"),
    }
}

fn retired(gone: &[std::sync::Arc<str>], held: &[Held]) -> Phrase {
    let deletes = (!gone.is_empty()).then(
        || phrase!("The policy deletes {names}.", "按策略清除 {names}。"; names = Phrase::list(gone.iter().map(|it| Phrase::backup_name(it)))),
    );
    let stays = held.first().map(|Held { parent, child }| {
        phrase!(
            "{parent} is due to be deleted, but {child} needs it.",
            "{parent} 已到期，但 {child} 依赖它，所以保留。";
            parent = Phrase::backup_name(parent), child = Phrase::backup_name(child)
        )
    });
    match (deletes, stays) {
        (Some(deletes), Some(stays)) => {
            phrase!("{deletes} {stays}", "{deletes}{stays}"; deletes, stays)
        }
        (Some(one), None) | (None, Some(one)) => one,
        (None, None) => phrase!(
            "No backup is due to be deleted any more.",
            "没有到期待清除的备份了。"
        ),
    }
}

fn declaration(d: &Declared) -> Phrase {
    phrase!(
        "After the restore of {backup}, the data will end at {zxid}. {price}",
        "恢复 {backup} 后，数据将到 {zxid} 为止。{price}";
        zxid = z(d.zxid), backup = Phrase::backup_name(&d.backup), price = price(&d.lost)
    )
}

fn restored(d: &Declared, epoch: i64) -> Phrase {
    let sessions = match (d.drop_sessions, d.ephemerals) {
        (false, _) => Phrase::default(),
        (_, 0) => phrase!(" All sessions ended.", "所有会话已结束。"),
        (_, 1) => phrase!(
            " All sessions ended, and one ephemeral znode was deleted.",
            "所有会话已结束，1 个临时节点随之删除。"
        ),
        (_, n) => phrase!(
            " All sessions ended, and {n} ephemeral znodes were deleted.",
            "所有会话已结束，{n} 个临时节点随之删除。"; n
        ),
    };
    phrase!(
        "The data of {servers} now ends at {zxid}, and the epoch is e{epoch}. {price}{sessions}",
        "{servers} 的数据现在到 {zxid} 为止，epoch 升为 e{epoch}。{price}{sessions}";
        servers = Text::list(&*d.servers), zxid = z(d.zxid), epoch, price = price(&d.lost), sessions
    )
}

/// The sentence for the confirmed writes that a restore gives up.
fn price(lost: &[Zxid]) -> Phrase {
    match lost {
        [] => phrase!(
            "No write that a client got OK for is given up.",
            "没有放弃任何已返回成功的写入。"
        ),
        [one] => {
            let one = z(*one);
            phrase!("Given up, although a client got OK: {one}.", "放弃已返回成功的写入 {one}。"; one)
        }
        [first, .., last] => {
            let (first, last, count) = (z(*first), z(*last), lost.len());
            phrase!(
                "Given up, although clients got OK: {count} writes, {first} to {last}.",
                "放弃 {count} 次已返回成功的写入，从 {first} 到 {last}。";
                count, first, last
            )
        }
    }
}

/// Why a backup stopped halfway.
pub(crate) fn stopped(why: &StopReason) -> Text {
    match why {
        StopReason::Operator => text!("An operator stopped it.", "运维人员停止了它。"),
        StopReason::SourceDown => text!("The source lost power.", "源服务器断电。"),
        StopReason::Fault(fault) => fault.text(),
    }
}

/// Formats milliseconds since 1970 as a UTC time, like `2026-01-01 00:00:05.250`.
pub(crate) fn time(ms: i64) -> String {
    let at = DateTime::of_ms(ms);
    let [hour, minute, second] = at.time;
    format!(
        "{:04}-{:02}-{:02} {hour:02}:{minute:02}:{second:02}.{:03}",
        at.year, at.month, at.day, at.ms
    )
}

//! The inspector panel's content for the vault, and the user's actions on it and on its backups.

use std::sync::Arc;

use super::operation::{BackupNames, Offer, Offers, backup_name};
use super::{Citation, InspectContext, Inspection, deletions, words};
use crate::facts::members::machines;
use crate::panels::inspect::target::Target;
use crate::words::caption;
use crate::words::names::exactly;
use zablab_sim::world::vault::{
    BackupKind, CopyOrder, CopyState, Declared, PolicyOrder, RATE, RestoreOrder, RestorePoint,
    ShipOrder, TakeOrder, VaultFault, VaultOrder,
};
use zablab_sim::world::{Command, Host, RequestOutcome, World};
use zablab_store::base::{Duration, Order, ServerId, Text};
use zablab_store::model::{ErrorCode, Request, Zxid};

/// The capacity, in bytes, that the vault gets when the user chooses to shrink it.
const SMALL: u64 = 2 << 10;
/// The intervals for log shipping and for the backup policy's full and incremental backups. They are short because a simulated
/// run is short.
const SHIP: Duration = Duration::from_s(1);
const FULL: Duration = Duration::from_s(8);
const INCREMENT: Duration = Duration::from_s(2);
/// The number of full backups that the policy keeps.
const KEEP: u32 = 2;
/// The maximum number of discarded writes that the description of a restore lists by name.
const NAMED: usize = 2;
/// The ids of the offers to restore to just before a delete, beginning with the newest delete.
pub(super) const BEFORE: [&str; 3] = ["restore-before", "restore-before2", "restore-before3"];

pub(super) fn vault(look: &InspectContext<'_>) -> Inspection {
    let about = text!(
        "kept outside of the ensemble, so server crashes do not affect them",
        "存放在集群之外，服务器宕机不影响备份"
    );
    let mut it = Inspection::new(text!("backups", "备份"), about);
    it.because(vault_is_ours(), Citation::code("zablab backup"));
    let count = look.world.vault().iter().count();
    it.plain(text!("backups", "备份数"), count);
    for (name, backup) in look.world.vault().iter() {
        let name = name.to_string();
        let taken = format!("{name}: {}", words::seconds(backup.taken_at.0));
        it.plain(text!("taken", "时间"), taken);
        it.near(Text::same(name.clone()), Target::Backup(name));
    }
    it
}

/// Says which backup features exist only in ZabLab, so that no operator expects them from ZooKeeper.
pub fn vault_is_ours() -> Text {
    text!(
        "The vault, incremental backups, policies, verification and the restore of all servers to a zxid are ZabLab's own. With ZooKeeper, you copy version-2 or stream a snapshot, and you restore each server by hand.",
        "备份库、增量备份、备份策略、校验，以及把所有服务器恢复到某个 zxid，都是 ZabLab 独有的。ZooKeeper 要靠拷贝 version-2 或导出快照来备份，再逐台手动恢复。"
    )
}

/// The user's actions on the vault: each way to back up each server, and the faults that can be injected into the vault.
pub(super) fn all(look: &InspectContext<'_>, names: BackupNames) -> Vec<Offers> {
    let servers = machines::in_service(look.world).map(|host| ways_to_take(host, look, names));
    servers.chain([faults(look)]).collect()
}

/// The full backup of a server, for that server's own menu.
pub(super) fn full_backup(host: &Host, look: &InspectContext<'_>) -> Offer {
    Offer {
        id: "backup".to_owned(),
        label: text!("Take a full backup", "全量备份"),
        ..ways_to_take(host, look, &[]).all.remove(0)
    }
}

fn ways_to_take(host: &Host, look: &InspectContext<'_>, names: BackupNames) -> Offers {
    let from = host.id;
    let name = free_backup_name(look.world, "b");
    let kept = |kind| Command::Backup {
        kind,
        from,
        name: name.clone(),
        snapshot: None,
    };
    let take = |parent: Option<Arc<str>>, order| {
        Command::Vault(VaultOrder::Take(TakeOrder {
            from,
            name: name.as_str().into(),
            parent,
            order,
            snapshot: None,
            rate: RATE,
        }))
    };
    let offer = |id: &str, label, command| Offer::command(&format!("{id}-{from}"), label, command);
    let mut operations = vec![
        offer(
            "full",
            text!(
                "Full, while it runs: snapshot first, then the log",
                "在线全量：先快照，后日志"
            ),
            take(None, CopyOrder::SnapshotFirst),
        )
        .with_effect(text!(
            "A snapshot and the log above it",
            "快照加上其后的事务日志"
        )),
        offer(
            "full-log-first",
            text!(
                "Full, in the wrong order: log first",
                "在线全量，顺序错误：先日志"
            ),
            take(None, CopyOrder::LogsFirst),
        ),
        offer(
            "cold",
            text!(
                "All its files at one moment (cold when it is down)",
                "同一时刻的全部文件（停机时即冷备）"
            ),
            kept(BackupKind::Cold),
        ),
        offer(
            "hot",
            text!(
                "A snapshot, streamed (admin snapshot)",
                "由服务器导出快照（admin snapshot）"
            ),
            kept(BackupKind::Hot),
        ),
    ];
    operations.extend(following(look, names, from, |parent| {
        take(Some(parent), CopyOrder::SnapshotFirst)
    }));
    let label = text!("By policy: full every {FULL}, incremental every {INCREMENT}, keep {KEEP}", "按策略：每 {FULL} 全量，每 {INCREMENT} 增量，保留 {KEEP} 份"; FULL, INCREMENT, KEEP);
    let rule = Command::Vault(VaultOrder::Policy(Some(PolicyOrder {
        from,
        name: free_backup_name(look.world, "p").as_str().into(),
        full: FULL,
        incremental: Some(INCREMENT),
        keep: Some(KEEP),
        age: None,
        rate: RATE,
    })));
    operations.push(offer("policy", label, rule));
    Offers::new(text!("From {from}", "取自 {from}"; from), operations)
}

/// The user actions that build on a server's newest backup: an incremental backup, and continuous log shipping.
fn following(
    look: &InspectContext<'_>,
    names: BackupNames,
    from: ServerId,
    take: impl Fn(Arc<str>) -> Command,
) -> [Offer; 2] {
    let parent = newest_of(look, from);
    let after = parent.as_ref().map_or_else(
        Text::default,
        |parent| text!(", after {parent}", "，从“{parent}”之后开始"; parent = backup_name(names, parent)),
    );
    let base = parent.clone().unwrap_or_default();
    let ship = Command::Vault(VaultOrder::Ship(ShipOrder {
        from,
        name: free_backup_name(look.world, "ship").as_str().into(),
        parent: base.clone(),
        every: SHIP,
        rate: RATE,
    }));
    let offers = [
        Offer::command(
            &format!("incremental-{from}"),
            text!("Incremental{after}", "增量{after}"; after),
            take(base.clone()),
        )
        .with_effect(text!("Only the log after {base}", "只复制“{base}”之后的事务日志"; base = backup_name(names, &base))),
        Offer::command(
            &format!("ship-{from}"),
            text!("Copy its log every {time}{after}", "每 {time}传送日志{after}"; time = exactly(SHIP), after),
            ship,
        ),
    ];
    let label = text!("There is no complete backup of {from} yet. Take a full one first.", "{from} 还没有完整的备份，请先做一次全量备份。"; from);
    match parent {
        Some(_) => offers,
        None => offers.map(|offer| offer.refused(label.clone())),
    }
}

/// The newest backup of a server that can be the parent of an incremental one.
fn newest_of(look: &InspectContext<'_>, server: ServerId) -> Option<Arc<str>> {
    let theirs = look.world.vault().iter().filter(|(_, backup)| {
        let good = backup.manifest.is_whole() && backup.manifest.end().is_some();
        backup.source == server && good
    });
    let newest = theirs.max_by_key(|(_, backup)| (backup.taken_at, backup.zxid));
    newest.map(|(name, _)| Arc::clone(name))
}

/// The first unused name that consists of `stem` and a number, such as `b1` or `b2`.
pub fn free_backup_name(world: &World, stem: &str) -> String {
    let vault = world.vault();
    let names = (1_u32..).map(|n| format!("{stem}{n}"));
    let taken = |name: &str| vault.get(name).is_some() || vault.ships.contains_key(name);
    let mut free = names.filter(|name| !taken(name));
    free.next().expect("there are more numbers than backups")
}

fn faults(look: &InspectContext<'_>) -> Offers {
    let fault = |fault| Command::Vault(VaultOrder::Fault(fault));
    let mut operations = vec![
        Offer::command(
            "cut",
            text!("Cut its link", "切断链路"),
            fault(VaultFault::Cut(true)),
        ),
        Offer::command(
            "heal",
            text!("Heal its link", "恢复链路"),
            fault(VaultFault::Cut(false)),
        ),
        Offer::command(
            "small",
            text!("Leave only {SMALL} B of space", "只留 {SMALL} B 空间"; SMALL),
            fault(VaultFault::Capacity(Some(SMALL))),
        ),
        Offer::command(
            "roomy",
            text!("No limit of space", "不限空间"),
            fault(VaultFault::Capacity(None)),
        ),
        Offer::command(
            "no-policy",
            text!("Cancel the policy", "取消策略"),
            Command::Vault(VaultOrder::Policy(None)),
        ),
    ];
    operations.extend(look.world.vault().ships.values().map(|ship| {
        let (name, from) = (&ship.order.name, ship.order.from);
        Offer::command(
            &format!("stop-{name}"),
            text!("Stop copying the log of {from} ({name})", "停止传送 {from} 的日志（{name}）"; from, name),
            Command::Vault(VaultOrder::Stop(name.clone())),
        )
    }));
    Offers::new(text!("Backup storage", "备份存储"), operations)
}

/// The user's actions on a backup: verify, restore, resume, copy to one server, or damage it.
pub(super) fn backup(name: &str, look: &InspectContext<'_>, names: BackupNames) -> Vec<Offers> {
    let servers: Vec<ServerId> = machines::in_service(look.world)
        .map(|host| host.id)
        .collect();
    let order = |order| Command::Vault(order);
    let mut whole = vec![
        Offer::command(
            "verify",
            text!(
                "Test whether it can be restored, and up to where",
                "试恢复：能否恢复，能恢复到哪一点"
            ),
            order(VaultOrder::Verify(name.into())),
        )
        .with_effect(text!(
            "Reads it back; no server is touched",
            "完整读一遍，不影响服务器"
        )),
        Offer::command(
            "delete",
            text!(
                "Delete it, even if others need it",
                "删除，即使有其他备份依赖它"
            ),
            order(VaultOrder::Fault(VaultFault::Delete(name.into()))),
        )
        .destructive(),
    ];
    whole.splice(1..1, restores(name, &servers, look, names));
    let backup = look.world.vault().get(name);
    whole.extend(backup.and_then(|backup| match &backup.work {
        CopyState::Running(_) => Some(Offer::command(
            "stop",
            text!("Stop it", "停止"),
            order(VaultOrder::Stop(name.into())),
        )),
        CopyState::Stopped(_) => Some(Offer::command(
            "resume",
            text!("Continue where it stopped", "从中断处继续"),
            order(VaultOrder::Resume(name.into())),
        )),
        CopyState::Idle => None,
    }));
    let one = servers.into_iter().flat_map(|to| {
        let copy = Command::Copy {
            name: name.to_owned(),
            to,
        };
        let restore = Command::AdminRestore {
            name: name.to_owned(),
            to,
        };
        let label = text!("Copy its files to {to}, which must be down", "把文件复制到 {to}（须已停止）"; to);
        let copy = Offer::command(&format!("copy-{to}"), label, copy).destructive();
        let label = text!("Load it into {to}, which must be running", "载入 {to}（须正在运行）"; to);
        let restore = Offer::command(&format!("admin-restore-{to}"), label, restore).destructive();
        [copy, restore]
    });
    vec![
        Offers::new(text!("Backup {name}", "备份 {name}"; name), whole),
        Offers::new(text!("Only one server", "只恢复一台"), one.collect()),
    ]
}

/// Offers to replace the files of a server with those of each complete backup.
pub(super) fn copies(to: ServerId, world: &World, names: BackupNames) -> Offers {
    let whole = world.vault().iter().filter(|it| it.1.manifest.is_whole());
    let all = whole.map(|(name, _)| {
        let label = text!("Restore {name}", "恢复：{name}"; name = backup_name(names, name));
        let (id, name) = (format!("restore-{name}"), name.to_string());
        Offer::command(&id, label, Command::Copy { name, to })
            .with_effect(text!(
                "Replaces the files on its disk",
                "替换它磁盘上的文件"
            ))
            .destructive()
    });
    Offers::new(text!("Restore a backup", "恢复备份"), all.collect())
}

/// The names of the complete backups, newest first, each with its source server.
pub(super) fn newest_first(look: &InspectContext<'_>) -> Vec<(String, ServerId)> {
    let all = look.world.vault().iter();
    let mut whole: Vec<_> = all.filter(|(_, it)| it.manifest.is_whole()).collect();
    whole.order_by_key(|(_, it)| it.taken_at);
    let named = whole.iter().rev();
    named
        .map(|(name, it)| (name.to_string(), it.source))
        .collect()
}

/// The writes that were confirmed to clients.
fn confirmed(world: &World) -> impl Iterator<Item = (Zxid, &Request)> {
    let asked = world.clients().iter().flat_map(|it| it.history.iter());
    asked.filter_map(|it| match &it.outcome {
        RequestOutcome::Told { reply, txn, .. } if reply.error == ErrorCode::Ok => {
            Some(((*txn)?, &*it.request))
        }
        _ => None,
    })
}

/// A sentence about the confirmed writes that a restore discards.
pub fn undone(declared: &Declared, world: &World) -> Text {
    let lost = confirmed(world).filter(|(zxid, _)| declared.lost.contains(zxid));
    match declared.lost.len() {
        0 => text!(
            "No write with an OK is given up.",
            "已返回成功的写入都还在。"
        ),
        1..=NAMED => {
            let writes = Text::list(lost.map(|(_, it)| caption::request(it)));
            text!("Given up: {writes}.", "放弃的写入：{writes}。"; writes)
        }
        all => {
            text!("Given up: {all} writes that had an OK.", "放弃了 {all} 次已返回成功的写入。"; all)
        }
    }
}

/// Offers to restore all servers to the end of a backup, and to just before each of the last few
/// deletes that it holds and its parent does not.
fn restores(
    name: &str,
    servers: &[ServerId],
    look: &InspectContext<'_>,
    names: BackupNames,
) -> Vec<Offer> {
    let (world, shown) = (look.world, backup_name(names, name));
    let offer = |id: &str, label, until: Option<Zxid>| {
        let mut order = RestoreOrder::whole(name, servers.to_vec());
        order.until = until.map(RestorePoint::Zxid);
        let mut effect = Text::default();
        if let Ok(declared) = world.forecast(&order) {
            // The record before the first of an epoch has a zxid that only the backup knows.
            order.until = until.and(Some(RestorePoint::Zxid(declared.zxid)));
            effect = undone(&declared, world);
        }
        Offer::command(id, label, Command::Vault(VaultOrder::Restore(order)))
            .with_effect(effect)
            .destructive()
    };
    let label = text!("Restore all servers to {shown}", "把所有服务器恢复到“{shown}”"; shown);
    let mut all = vec![offer("restore-jointly", label, None)];
    let Some(backup) = world.vault().get(name) else {
        return all;
    };
    let parent = backup.manifest.parent.as_ref();
    let before = parent.and_then(|it| world.vault().get(it));
    let is_own = |zxid: Zxid| zxid <= backup.zxid && before.is_none_or(|it| it.zxid < zxid);
    let own = deletions::newest_first(world)
        .into_iter()
        .filter(|it| is_own(it.0));
    for (id, (zxid, request)) in BEFORE.into_iter().zip(own) {
        let label = text!(
            "Restore {shown} to just before {it}",
            "用“{shown}”恢复到 {it} 之前"; shown, it = caption::request(request)
        );
        all.push(offer(id, label, Some(Zxid(zxid.0 - 1))));
    }
    all
}

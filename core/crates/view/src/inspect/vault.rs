//! What can be done about the vault, and about one of its backups.

use std::sync::Arc;

use super::operation::{Offer, Offers};
use super::{Inspection, Look, words};
use crate::target::Target;
use zablab_sim::world::vault::{
    BackupKind, CopyOrder, PolicyOrder, RATE, RestoreOrder, ShipOrder, TakeOrder, VaultFault,
    VaultOrder, Work,
};
use zablab_sim::world::{Command, Host};
use zablab_store::base::{Duration, ServerId, Text};

/// What a vault has room for when it is made small.
const SMALL: u64 = 2 << 10;
/// How often the log is shipped, and what a rule does how often: a run is short.
const SHIP: Duration = Duration::from_s(1);
const FULL: Duration = Duration::from_s(8);
const INCREMENT: Duration = Duration::from_s(2);
/// Full backups that a rule keeps.
const KEEP: u32 = 2;

/// The vault as it is looked at closely.
pub(super) fn vault(look: &Look<'_>) -> Inspection {
    let about = text!(
        "kept outside of the ensemble, so server crashes do not affect them",
        "存放在集群之外，服务器宕机不影响备份"
    );
    let mut it = Inspection::new(text!("backups", "备份"), about);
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

/// Every way to take a backup, server by server; and what can happen to the vault itself.
pub(super) fn all(look: &Look<'_>) -> Vec<Offers> {
    let servers = look
        .world
        .hosts()
        .iter()
        .map(|host| ways_to_take(host, look));
    servers.chain([faults(look)]).collect()
}

fn ways_to_take(host: &Host, look: &Look<'_>) -> Offers {
    let from = host.id;
    let name = free_name(look, "b");
    let kept = |kind| Command::Backup {
        kind,
        from,
        name: name.clone(),
    };
    let take = |parent: Option<Arc<str>>, order| {
        Command::Vault(VaultOrder::Take(TakeOrder {
            from,
            name: name.as_str().into(),
            parent,
            order,
            rate: RATE,
        }))
    };
    let offer = |id: &str, label, command| Offer::command(&format!("{id}-{from}"), label, command);
    let mut operations = vec![
        offer(
            "full",
            text!(
                "full, while it runs: snapshot first, then the log",
                "在线全量：先快照，后日志"
            ),
            take(None, CopyOrder::SnapshotFirst),
        ),
        offer(
            "full-log-first",
            text!(
                "full, in the wrong order: log first",
                "在线全量，顺序错误：先日志"
            ),
            take(None, CopyOrder::LogsFirst),
        ),
        offer(
            "cold",
            text!(
                "all its files at one moment (cold when it is down)",
                "同一时刻的全部文件（停机时即冷备）"
            ),
            kept(BackupKind::Cold),
        ),
        offer(
            "hot",
            text!(
                "a snapshot, streamed (admin snapshot)",
                "由服务器导出快照（admin snapshot）"
            ),
            kept(BackupKind::Hot),
        ),
    ];
    operations.extend(following(look, from, |parent| {
        take(Some(parent), CopyOrder::SnapshotFirst)
    }));
    let label = text!("by policy: full every {FULL}, incremental every {INCREMENT}, keep {KEEP}", "按策略：每 {FULL} 全量，每 {INCREMENT} 增量，保留 {KEEP} 份"; FULL, INCREMENT, KEEP);
    let rule = Command::Vault(VaultOrder::Policy(Some(PolicyOrder {
        from,
        name: free_name(look, "p").as_str().into(),
        full: FULL,
        incremental: Some(INCREMENT),
        keep: Some(KEEP),
        age: None,
        rate: RATE,
    })));
    operations.push(offer("policy", label, rule));
    Offers::new(text!("from {from}", "取自 {from}"; from), operations)
}

/// What goes on from the newest backup of a server: an increment, and the log shipped all the time.
fn following(look: &Look<'_>, from: ServerId, take: impl Fn(Arc<str>) -> Command) -> [Offer; 2] {
    let parent = newest_of(look, from);
    let after = parent.as_ref().map_or_else(
        Text::default,
        |parent| text!(", after {parent}", "，从 {parent} 之后开始"; parent),
    );
    let base = parent.clone().unwrap_or_default();
    let ship = Command::Vault(VaultOrder::Ship(ShipOrder {
        from,
        name: free_name(look, "ship").as_str().into(),
        parent: base.clone(),
        every: SHIP,
        rate: RATE,
    }));
    let offers = [
        Offer::command(
            &format!("incremental-{from}"),
            text!("incremental{after}", "增量{after}"; after),
            take(base),
        ),
        Offer::command(
            &format!("ship-{from}"),
            text!("copy its log every {SHIP}{after}", "每 {SHIP} 传送日志{after}"; SHIP, after),
            ship,
        ),
    ];
    let label = text!("There is no complete backup of {from} yet. Take a full one first.", "{from} 还没有完整的备份，请先做一次全量备份。"; from);
    match parent {
        Some(_) => offers,
        None => offers.map(|offer| offer.refused(label.clone())),
    }
}

/// The last backup of that server that an increment can go on from.
fn newest_of(look: &Look<'_>, server: ServerId) -> Option<Arc<str>> {
    let theirs = look.world.vault().iter().filter(|(_, backup)| {
        let good = backup.manifest.is_whole() && backup.manifest.end().is_some();
        backup.source == server && good
    });
    let newest = theirs.max_by_key(|(_, backup)| (backup.taken_at, backup.zxid));
    newest.map(|(name, _)| Arc::clone(name))
}

/// `b1`, or the next number that no backup has.
fn free_name(look: &Look<'_>, stem: &str) -> String {
    let vault = look.world.vault();
    let names = (1_u32..).map(|n| format!("{stem}{n}"));
    let taken = |name: &str| vault.get(name).is_some() || vault.ships.contains_key(name);
    let mut free = names.filter(|name| !taken(name));
    free.next().expect("there are more numbers than backups")
}

fn faults(look: &Look<'_>) -> Offers {
    let fault = |fault| Command::Vault(VaultOrder::Fault(fault));
    let mut operations = vec![
        Offer::command(
            "cut",
            text!("cut its link", "切断链路"),
            fault(VaultFault::Cut(true)),
        ),
        Offer::command(
            "heal",
            text!("heal its link", "恢复链路"),
            fault(VaultFault::Cut(false)),
        ),
        Offer::command(
            "small",
            text!("leave only {SMALL} B of space", "只留 {SMALL} B 空间"; SMALL),
            fault(VaultFault::Capacity(Some(SMALL))),
        ),
        Offer::command(
            "roomy",
            text!("no limit of space", "不限空间"),
            fault(VaultFault::Capacity(None)),
        ),
        Offer::command(
            "no-policy",
            text!("cancel the policy", "取消策略"),
            Command::Vault(VaultOrder::Policy(None)),
        ),
    ];
    operations.extend(look.world.vault().ships.values().map(|ship| {
        let (name, from) = (&ship.order.name, ship.order.from);
        Offer::command(
            &format!("stop-{name}"),
            text!("stop copying the log of {from} ({name})", "停止传送 {from} 的日志（{name}）"; from, name),
            Command::Vault(VaultOrder::Stop(name.clone())),
        )
    }));
    Offers::new(text!("Backup storage", "备份存储"), operations)
}

/// What can be done with a backup: tried, restored to all, gone on with, put on one server, spoiled.
pub(super) fn backup(name: &str, look: &Look<'_>) -> Vec<Offers> {
    let servers: Vec<ServerId> = look.world.hosts().iter().map(|host| host.id).collect();
    let order = |order| Command::Vault(order);
    let joint = RestoreOrder::whole(name, servers.clone());
    let mut whole = vec![
        Offer::command(
            "verify",
            text!(
                "test whether it can be restored, and up to where",
                "试恢复：能否还原，到哪一点"
            ),
            order(VaultOrder::Verify(name.into())),
        ),
        Offer::command(
            "restore-jointly",
            text!("restore all servers to it", "把所有服务器还原到它"),
            order(VaultOrder::Restore(joint)),
        )
        .destructive(),
        Offer::command(
            "delete",
            text!(
                "delete it, even if others need it",
                "删除，即使有其他备份依赖它"
            ),
            order(VaultOrder::Fault(VaultFault::Delete(name.into()))),
        )
        .destructive(),
    ];
    let backup = look.world.vault().get(name);
    whole.extend(backup.and_then(|backup| match &backup.work {
        Work::Running(_) => Some(Offer::command(
            "stop",
            text!("stop it", "停止"),
            order(VaultOrder::Stop(name.into())),
        )),
        Work::Stopped(_) => Some(Offer::command(
            "resume",
            text!("continue where it stopped", "从中断处继续"),
            order(VaultOrder::Resume(name.into())),
        )),
        Work::Idle => None,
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
        let label = text!("copy its files to {to}, which must be down", "把文件复制到 {to}（须已停止）"; to);
        let copy = Offer::command(&format!("copy-{to}"), label, copy).destructive();
        let label = text!("load it into {to}, which must be running", "载入 {to}（须正在运行）"; to);
        let restore = Offer::command(&format!("admin-restore-{to}"), label, restore).destructive();
        [copy, restore]
    });
    vec![
        Offers::new(text!("Backup {name}", "备份 {name}"; name), whole),
        Offers::new(text!("Only one server", "只还原一台"), one.collect()),
    ]
}

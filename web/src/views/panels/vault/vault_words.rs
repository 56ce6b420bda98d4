//! The English and Chinese texts of the panel for the vault.

use zablab_lab::ServerId;
use zablab_lab::drill::{FinalServer, Plan, TreeChange, TrialOutcome, Variation};
use zablab_view::Lang;
use zablab_view::cover::percent_copied;
use zablab_view::frame::{GapView, Role, Zx};
use zablab_view::vault::{
    BackupKind, PolicyView, RecoveryView, RestoringView, ShipView, VaultBackup, VaultView,
};

use crate::base::words::grouped;

/// The maximum number of file sizes that are written out in the sum for a backup's size.
const TERMS: usize = 6;

crate::base::words::words! {
    Empty: "There are no backups yet. If all disks lose a write, it is gone for good.", "还没有备份。如果所有磁盘都丢了某次写入，就再也找不回来。";
    BackUp: "Back up", "备份";
    LinkCut: "link cut", "链路已断";
    RestoreThis: "Restore…", "恢复…";
    Restore: "Restore", "恢复";
    RestoreHow: "Choose a way and try it on a copy. Your run does not change.",
        "选一种方式，先拷贝一份来演练，当前运行不受影响。";
    Way: "How", "方式";
    WayJoint: "restore all servers together, in a new epoch (ZabLab only)", "所有服务器一起恢复，进入新 epoch（ZabLab 独有）";
    WayFiles: "copy its files to chosen servers", "把文件复制到选定的服务器";
    WayResync: "use no backup, let the leader refill a server", "不用备份，由 Leader 补齐一台服务器";
    Until: "restore up to", "恢复到";
    AllStop: "stop all servers first", "先停下所有服务器";
    Try: "Try it", "演练";
    Back: "Back to the backups", "回到备份列表";
    Risks: "Risks at this moment", "此刻这样做的风险";
    NoRisk: "At this moment, no write with OK is at risk.", "此刻没有已返回成功的写入面临风险。";
    Trials: "What happened in the drill", "演练结果";
    KeepPlanned: "Do it", "照此执行";
    KeepVariation: "Show this run", "查看这次运行";
    NothingLost: "no write with OK is lost", "已返回成功的写入没有丢失";
    NotServing: "after 30 s, some servers still do not serve", "30 秒后仍有服务器未恢复服务";
    Minority: "The restored server lacks writes that it had acknowledged. If a majority still has them, the leader sends them again, and the restore had no effect. If other servers are empty, lag behind or fail just then, a majority may lack them.",
        "被恢复的服务器缺少自己回过 ACK 的写入。如果过半的服务器仍有这些写入，Leader 会补发，恢复等于没做。如果其余服务器是空的、落后的，或恰好出故障，过半的服务器可能就都没有这些写入。";
    Majority: "The restored servers are a majority. If they elect a leader without the others, all writes that only the others have are lost.",
        "被恢复的服务器已经过半。如果它们不等其他服务器就选出 Leader，只有其他服务器才有的写入就会丢失。";
    Everybody: "All servers stop and get the same files. They all have the same data, so it does not matter which one starts first. Writes that are not in the backup are lost, and you know them beforehand.",
        "全部停机后，每台都放上同样的文件。每台的数据完全相同，无论谁先启动，都不会出现两份不同的历史。备份里没有的写入会丢失，而且事先就知道。";
    Mixed: "All servers get the files, but not all of them stop first. A server that still runs has writes that the backup lacks, so two different histories meet.",
        "每台都放上文件，但没有先全部停机。仍在运行的服务器有备份里没有的写入，两份不同的历史会碰到一起。";
    Different: "The servers get files of different moments. The first majority that forms keeps the newest log among its members. Writes that only another server has are deleted, even if a client got OK for them.",
        "各台服务器放上的是不同时刻的文件。最先凑够过半的几台以其中最新的日志为准，只有其他服务器才有的写入会被删除，即使已返回成功。";
    Resync: "The right way when one disk is lost and a majority still serves. The leader sends the missing data, and no backup is read. Until that is done, the ensemble has one copy fewer.",
        "只丢一块磁盘、过半的服务器仍在服务时，应该这样做。Leader 补发数据，不读任何备份。补齐之前，集群少一份副本。";
    SameTree: "clients read the same tree as before", "客户端读到的数据树与之前相同";
    Joint: "ZabLab's own restore. The backup is tested first. Then all servers stop and get the same tree, in a new epoch. You see beforehand which writes will be lost, and no others can be. No release of ZooKeeper has this. There, you stop all servers, copy the same files to each and raise the epoch by hand.", "ZabLab 自己的恢复方式。先试恢复备份，然后所有服务器停机，换成同一棵数据树，并进入新 epoch。哪些写入会丢失，事先就会列出，此外不会再丢。ZooKeeper 各版本都没有这个功能，要全部停机，给每台拷贝同样的文件，再手动调大 epoch。";
    Nobody: "Choose at least one server.", "请至少选择一台服务器。";
}

crate::base::words::phrases! {
    to_the_end(zxid: Zx): "the end of the backup, {zxid}", "备份末尾 {zxid}";
    write(zxid: Zx, request: &str, client: &str): "{zxid} {request}, client {client} got OK", "{zxid} {request}，已向客户端 {client} 返回成功";
    red(invariants: &str): "on the way, {invariants} is broken", "途中 {invariants} 不成立";
    resync(server: ServerId): "empty the disk of {server}", "清空 {server} 的磁盘";
    copy_to(server: ServerId): "copy the files to {server}", "把文件复制到 {server}";
    backup_of(server: ServerId): "the backup for {server}", "{server} 用哪份备份";
    /// The label of a backup's action menu.
    deeds_of(name: &str): "Actions for {name}", "对 {name} 的操作";
    restore_of(name: &str): "Restore {name}…", "恢复 {name}…";
}

crate::base::words::plurals! {
    /// Writes that were lost earlier and that the restore does not bring back.
    stays_lost(n: u64): "{n} write was lost before and stays lost" | "{n} writes were lost before and stay lost", "此前丢失的 {n} 次写入没有找回";
    /// Writes that were lost earlier and that the restore brings back.
    comes_back(n: u64): "{n} lost write is back, and no other is lost" | "{n} lost writes are back, and no other is lost",
        "找回此前丢失的 {n} 次写入，没有新的丢失";
    /// Writes that the restore loses.
    gets_lost(n: u64): "{n} write with OK is lost" | "{n} writes with OK are lost", "丢失 {n} 次已返回成功的写入";
    /// Writes that were confirmed to clients and that the restore discards on purpose. The restore lists them before it
    /// starts.
    given_up(n: u64): "{n} write with OK is given up, as listed" | "{n} writes with OK are given up, as listed", "按清单放弃 {n} 次已返回成功的写入";
    differs(n: u64): "{n} znode differs: before and after" | "{n} znodes differ: before and after", "数据树有 {n} 个 znode 不同：前后对比";
    backups(n: usize, bytes: &str): "{n} backup, {bytes} B" | "{n} backups, {bytes} B", "{n} 份备份，{bytes} B";
    /// Writes that came after the newest backup.
    gap_after(n: u64, after: Zx, lost: &str):
        "{n} write after {after} is in no backup{lost}" | "{n} writes after {after} are in no backup{lost}",
        "{after} 之后有 {n} 次写入不在任何备份中{lost}";
}

/// The general explanation of a restore plan, which does not depend on the results of its trial runs.
pub(super) fn meaning(plan: &Plan, voters: usize) -> Word {
    match plan {
        Plan::Joint { .. } => Word::Joint,
        Plan::Resync(_) => Word::Resync,
        Plan::Files { to, all_stop } => match (to.len(), all_stop) {
            (0, _) => Word::Nobody,
            _ if to.values().any(|backup| Some(backup) != to.values().next()) => Word::Different,
            (n, true) if n >= voters => Word::Everybody,
            (n, false) if n >= voters => Word::Mixed,
            (n, _) if 2 * n > voters => Word::Majority,
            _ => Word::Minority,
        },
    }
}

/// The name of one trial of a restore, such as "as planned" or "S2 loses power just then".
pub(super) fn variation(lang: Lang, variation: Variation) -> String {
    match variation {
        Variation::None => lang.pick("as planned", "按计划").to_owned(),
        Variation::Dies(s) => say!(lang, "{s} loses power just then", "恰在此时 {s} 断电"; s),
        Variation::Late(s) => say!(lang, "{s} starts last", "{s} 最后启动"; s),
    }
}

/// Summarizes which writes a trial lost or brought back, such as `2 writes with OK are lost`. `declared` is the number of
/// confirmed writes that the restore discards on purpose. If the trial lost exactly that many, they are called "given up"
/// instead.
pub(super) fn lost(lang: Lang, outcome: &TrialOutcome, declared: Option<u64>) -> String {
    match (outcome.lost, outcome.back, outcome.still) {
        (0, 0, 0) => Word::NothingLost.get(lang).to_owned(),
        (0, 0, still) => stays_lost(lang, still),
        (0, back, 0) => comes_back(lang, back),
        (0, back, still) => say!(
            lang,
            "{back} of the lost writes are back, {still} stay lost",
            "此前丢失的写入找回 {back} 个，仍丢失 {still} 个";
            back, still
        ),
        (lost, ..) if declared == Some(lost) => given_up(lang, lost),
        (lost, ..) => gets_lost(lang, lost),
    }
}

/// Says when service resumed in a trial restore: `served again after 2.140 s`.
pub(super) fn serves(lang: Lang, outcome: &TrialOutcome) -> String {
    match outcome.serves_after_us.map(crate::base::words::seconds) {
        Some(after) => say!(lang, "served again after {after}", "{after} 后恢复服务"; after),
        None => Word::NotServing.get(lang).to_owned(),
    }
}

/// A server's state after a trial restore: `S2 leads, at e2·1`.
pub(super) fn standing(lang: Lang, standing: &FinalServer) -> String {
    let server = standing.server;
    let does = match standing.role {
        None => lang.pick("down", "已停止"),
        Some(Role::Leading) => lang.pick("leads", "Leader"),
        Some(Role::Following) => lang.pick("follows", "跟随"),
        Some(Role::Observing) => lang.pick("observes", "Observer"),
        Some(Role::Looking) => lang.pick("cannot join", "无法加入"),
    };
    match standing.zxid {
        Some(at) => {
            say!(lang, "{server} {does}, at {at}", "{server} {does}，至 {at}"; server, does, at)
        }
        None => format!("{server} {does}"),
    }
}

/// The labels of the trees before and after a restore: `before, e2·2`, `after, e4·0`.
pub(super) fn before_and_after(lang: Lang, tree: &TreeChange) -> [String; 2] {
    let [before, after] = tree.zxids;
    [
        say!(lang, "before, {before}", "之前 {before}"; before),
        say!(lang, "after, {after}", "之后 {after}"; after),
    ]
}

/// The progress of the trial restores: `trial 2 of 4`.
pub(super) fn trial(lang: Lang, done: usize, all: usize) -> String {
    let now = (done + 1).min(all);
    say!(lang, "trial {now} of {all}", "第 {now}/{all} 次"; now, all)
}

/// The number and total size of the backups, and the vault's capacity if it is limited: `3 backups, 77,934 of 128,000 B`.
pub(super) fn total(lang: Lang, view: &VaultView) -> String {
    let (n, bytes) = (view.backups.len(), grouped(view.bytes));
    match view.capacity.map(grouped) {
        None => backups(lang, n, &bytes),
        Some(room) => {
            say!(lang, "{n} backups, {bytes} of {room} B", "{n} 份备份，{bytes}/{room} B"; n, bytes, room)
        }
    }
}

/// The label of a line in the panel's summary, such as "Policy" or "Gap now".
pub(super) fn fact(lang: Lang, name: &str) -> &'static str {
    match name {
        "policy" => lang.pick("Policy", "策略"),
        "ship" => lang.pick("Log copy", "日志传送"),
        "restoring" => lang.pick("Restoring", "恢复中"),
        "gap" => lang.pick("Gap now", "当前差距"),
        "recovery" => lang.pick("Recovered", "恢复方式"),
        _ => lang.pick("Cost", "代价"),
    }
}

/// The backup policy, and when it runs next.
pub(super) fn policy(lang: Lang, policy: &PolicyView) -> String {
    let mut text = policy.words.get(lang).to_owned();
    if let Some(next) = policy.next_us.map(crate::base::words::seconds) {
        text += &say!(lang, " Next in {next}.", "{next} 后执行下一次。"; next);
    }
    for (parent, child) in &policy.held {
        text += &say!(
            lang,
            " {parent} is old but stays, because {child} needs it.",
            "{parent} 已过期但保留，因为 {child} 依赖 {parent}。";
            parent, child
        );
    }
    text
}

/// Describes a server's recovery: whether it was automatic or manual, its method, the number of bytes and the duration.
pub(super) fn recovery(lang: Lang, recovery: &RecoveryView) -> String {
    let (server, means) = (recovery.server, recovery.means.words());
    let took = crate::base::words::seconds(recovery.took_us);
    let bytes = grouped(recovery.bytes);
    let how = if recovery.means.is_automatic() {
        lang.pick("by itself", "自动")
    } else {
        lang.pick("by hand", "手工")
    };
    match recovery.then.as_ref().map(|then| then.words()) {
        None => say!(
            lang,
            "{server} {how}: {means}, {bytes} B, {took}",
            "{server} {how}：{means}，{bytes} B，{took}";
            server, how, means, bytes, took
        ),
        Some(then) => say!(
            lang,
            "{server} {how}: {means}, then {then}, {bytes} B in all, {took}",
            "{server} {how}：{means}，随后{then}，共 {bytes} B，{took}";
            server, how, means, then, bytes, took
        ),
    }
}

/// Describes the log shipping from one server: `log of S2 every 5.00 s, continues b3`.
pub(super) fn ship(lang: Lang, ship: &ShipView) -> String {
    let every = crate::base::words::seconds(ship.every_us);
    let (server, last) = (ship.server, &ship.last);
    say!(
        lang,
        "log of {server} every {every}, continues {last}",
        "每 {every} 传送 {server} 的事务日志，接在 {last} 之后";
        server, every, last
    )
}

/// The progress of a restore: `b1 to e1·60: files ready on 2 of 3; 4 writes with OK are given up, as listed`.
pub(super) fn restoring(lang: Lang, restoring: &RestoringView) -> String {
    let RestoringView { backup, to, .. } = restoring;
    let (ready, all) = (restoring.staged.len(), restoring.servers.len());
    let lost = given_up(lang, restoring.lost.len() as u64);
    say!(
        lang,
        "{backup} to {to}: files ready on {ready} of {all}; {lost}",
        "{backup} 恢复到 {to}：{ready}/{all} 台文件就绪；{lost}";
        backup, to, ready, all, lost
    )
}

/// Describes the writes that no backup covers: `14 writes after e1·86 are in no backup`.
pub(super) fn gap(lang: Lang, gap: GapView, lost: usize) -> String {
    let GapView { after, count, .. } = gap;
    let lost = match lost {
        0 => String::new(),
        _ => say!(lang, "; {lost} lost", "，其中 {lost} 个已丢失"; lost),
    };
    match (after.counter, count) {
        (0, 1) => {
            say!(lang, "the only write is in no usable backup{lost}", "全部 1 次写入都不在可用的备份中{lost}"; lost)
        }
        (0, _) => say!(
            lang,
            "all {count} writes are in no usable backup{lost}",
            "全部 {count} 次写入都不在可用的备份中{lost}";
            count, lost
        ),
        _ => gap_after(lang, count, after, &lost),
    }
}

/// A backup's kind, source server and parent: `incremental, from S2, needs b1`.
pub(super) fn kind(lang: Lang, backup: &VaultBackup) -> String {
    let kind = match backup.kind {
        BackupKind::Full => lang.pick("full", "全量"),
        BackupKind::Incremental => lang.pick("incremental", "增量"),
        BackupKind::Cold => lang.pick("cold, all files", "冷备，全部文件"),
        BackupKind::Hot => lang.pick("streamed snapshot", "导出的快照"),
    };
    let server = backup.server;
    match &backup.parent {
        None => say!(lang, "{kind}, from {server}", "{kind}，取自 {server}"; kind, server),
        Some(parent) => {
            say!(lang, "{kind}, from {server}, needs {parent}", "{kind}，取自 {server}，依赖 {parent}"; kind, server, parent)
        }
    }
}

/// Lists the files of a backup: `snapshot.100000050 + log.100000051`.
pub(super) fn files(files: &[(String, u64)]) -> String {
    let names: Vec<&str> = files.iter().map(|(name, _)| name.as_str()).collect();
    names.join(" + ")
}

/// A backup's size `B`, written as the sum of its file sizes `Dᵢ`: `B = ΣDᵢ = 2,140 + 33,904 = 36,044 B`. An incremental
/// backup adds the size of its parent, here `b1`: `B = B(b1) + ΣΔDᵢ = 36,044 + 2,140 = 38,184 B`.
pub(super) fn sizes(lang: Lang, backup: &VaultBackup) -> String {
    let mut terms: Vec<String> = backup.files.iter().map(|(_, len)| grouped(*len)).collect();
    if terms.len() > TERMS {
        terms.truncate(TERMS - 1);
        terms.push("…".to_owned());
    }
    if let Some(parent) = backup.parent.as_ref().filter(|_| backup.chain_bytes == 0) {
        let own = grouped(backup.bytes);
        return say!(
            lang,
            "ΣΔDᵢ = {own} B of its own; {parent} or a backup that it needs is missing",
            "ΣΔDᵢ = 自身 {own} B；缺少 {parent} 或其所依赖的备份";
            own, parent
        );
    }
    let all = grouped(backup.chain_bytes);
    let rule = match &backup.parent {
        None => "ΣDᵢ".to_owned(),
        Some(parent) => {
            terms.insert(0, grouped(backup.chain_bytes.saturating_sub(backup.bytes)));
            format!("B({parent}) + ΣΔDᵢ")
        }
    };
    match terms.len() {
        0 | 1 => format!("B = {rule} = {all} B"),
        _ => format!("B = {rule} = {} = {all} B", terms.join(" + ")),
    }
}

/// The zxids that a backup covers, and how it was taken: `e1·61 … e1·80 · all files, copied`.
pub(super) fn extent(lang: Lang, backup: &VaultBackup) -> String {
    let range = match backup.from {
        Some(from) => format!("{from} … {}", backup.to),
        None => format!("→ {}", backup.to),
    };
    let mut text = format!("{range} · {}", backup.way.get(lang));
    if let Some((at, Some(fuzzy))) = backup.snapshot {
        text += &say!(lang, " · snapshot {at}, fuzzy to {fuzzy}", " · 快照 {at}，模糊至 {fuzzy}"; at, fuzzy);
    }
    if backup.tail_may_go {
        text += lang.pick(
            " · its last records may be uncommitted",
            " · 末尾记录可能未提交",
        );
    }
    text
}

/// The progress of a copy: `12,288 of 41,890 B, 29 %`, or "starting" while `all` is 0.
pub(super) fn copied(lang: Lang, done: u64, all: u64) -> String {
    if all == 0 {
        return lang.pick("starting", "正在开始").to_owned();
    }
    let percent = percent_copied(done, all);
    let (done, all) = (grouped(done), grouped(all));
    say!(lang, "{done} of {all} B, {percent} %", "{done}/{all} B，{percent} %"; done, all, percent)
}

/// The file that is being copied, and the time left.
pub(super) fn copying(lang: Lang, file: &str, eta_us: u64) -> String {
    if file.is_empty() {
        return String::new();
    }
    let left = crate::base::words::seconds(eta_us);
    say!(lang, " · {file}, {left} left", " · {file}，约剩 {left}"; file, left)
}

//! The files panel's texts in English and Chinese.

use zablab_lab::{ImportView, ServerId};
use zablab_view::Lang;
use zablab_view::import::{ImportVerdictView, ImportedDiskView};

crate::base::words::words! {
    RealDisks: "Disks of real servers", "真实服务器的磁盘";
    How: "Drop data directories, archives of them (tar, tar.gz, zip), single files or a run file anywhere on the page. Your browser reads them, and nothing is uploaded. At most 64 MiB of content and 1 GiB in all.",
        "把数据目录、它的压缩包（tar、tar.gz、zip）、单个文件或运行文件拖到页面任意位置。文件只在浏览器内读取，不会上传。内容最多 64 MiB，总长最多 1 GiB。";
    PickFiles: "Choose files…", "选择文件…";
    PickDirectory: "Choose a directory…", "选择目录…";
    JudgedAs: "Checked as", "检查依据";
    CloseImport: "Remove", "移除";
    Report: "What recovery finds", "恢复过程";
    File: "File", "文件";
    Length: "length", "长度";
    DataEnds: "data ends", "数据末尾";
    Use: "Start an ensemble from them", "用它们启动集群";
    Open: "Show its log and snapshots", "查看日志和快照";
    Directory: "Directory", "目录";
    ToReport: "Report and files", "报告和文件";
    ToStart: "Start an ensemble…", "启动集群…";
    Empty: "empty", "空";
    OwnEach: "Each server starts from its own disk and gets the number of its place.", "每台服务器用自己的磁盘启动，编号按位置重写。";
    SameDisk: "Servers with the same disk are copies with the same history, as after a cold restore.",
        "使用同一磁盘的服务器互为副本，历史相同，就像用冷备份恢复之后。";
    SomeEmpty: "A server without a disk starts empty and gets its data from the leader.", "没有磁盘的服务器从空开始，由 Leader 发送数据。";
    EmptyMajority: "Most servers here are empty. If they elect a leader without the others, the data on the disks is lost, as with real servers.",
        "这里过半的服务器是空的。如果它们抢先选出 Leader，磁盘上的数据就会丢失，真实服务器也是如此。";
    NoDisk: "No server has a disk yet.", "还没有服务器分到磁盘。";
    DurableOnly: "only what survives a power loss", "只要断电后仍在的部分";
    Download: "Download this server's disk", "下载这台服务器的磁盘";
    DownloadRun: "Download this run", "下载这次运行";
    OutHow: "A .tar.gz with myid and version-2. A real server can start from it.", "含 myid 和 version-2 的 .tar.gz，真实服务器可由此启动。";
    RunHow: "A link has no room for disks, but the run file has.", "链接放不下磁盘，运行文件可以。";
}

crate::base::words::phrases! {
    disk_of(server: ServerId, step: u64): "Disk of {server} at step {step}", "第 {step} 步时 {server} 的磁盘";
    disk_for(server: usize): "Disk for S{server}", "S{server} 的磁盘";
    /// Says that a server with this disk would refuse to start in an ensemble because of the epochs stored on the disk.
    epochs_refused(why: &str): "In an ensemble this server does not start: {why}", "作为集群成员时无法启动：{why}";
    next(step: &str): "What to do: {step}.", "处理办法：{step}。";
}

crate::base::words::plurals! {
    files(n: usize, size: &str): "{n} file, {size}" | "{n} files, {size}", "{n} 个文件，{size}";
    /// The number of data tree digests that do not match.
    mismatches(n: usize): "{n} digest mismatch" | "{n} digest mismatches", "{n} 处摘要不符";
}

/// What recovery found, and the disk's `myid` if it has one: `snapshot.86, 13 replayed, 0 digest mismatches, acceptedEpoch
/// 1, currentEpoch 1, myid 2`.
pub(super) fn facts(lang: Lang, disk: &ImportedDiskView, verdict: &ImportVerdictView) -> String {
    let [accepted, current] = verdict.epochs.each_ref().map(Option::as_deref);
    let mut parts = Vec::new();
    parts.extend(verdict.snapshot.clone());
    parts
        .push(say!(lang, "{replayed} replayed", "重放 {replayed} 条"; replayed = verdict.replayed));
    parts.push(mismatches(lang, verdict.mismatches));
    parts.extend(accepted.map(|epoch| format!("acceptedEpoch {epoch}")));
    parts.extend(current.map(|epoch| format!("currentEpoch {epoch}")));
    parts.extend(disk.myid.map(|id| format!("myid {id}")));
    parts.join(lang.pick(", ", "，"))
}

/// The sentences that explain how the imported disks are assigned to servers, such as two servers sharing one disk.
pub(super) fn meaning(plan: &[Option<usize>]) -> Vec<Word> {
    let chosen: Vec<usize> = plan.iter().flatten().copied().collect();
    if chosen.is_empty() {
        return vec![Word::NoDisk];
    }
    let again = |(at, disk): (usize, &usize)| chosen[..at].contains(disk);
    let same = chosen.iter().enumerate().any(again);
    let empty = plan.len() - chosen.len();
    let mut said = Vec::new();
    said.push(if same { Word::SameDisk } else { Word::OwnEach });
    if empty > 0 {
        said.push(Word::SomeEmpty);
    }
    if empty * 2 > plan.len() {
        said.push(Word::EmptyMajority);
    }
    said
}

/// The index and name of each disk, as the options of a picker.
pub(super) fn names(view: &ImportView) -> Vec<(String, String)> {
    let disks = view.disks.iter().enumerate();
    disks
        .map(|(at, disk)| (at.to_string(), disk.name.clone()))
        .collect()
}

/// The picker's options: each disk by name, and "empty".
pub(super) fn choices(lang: Lang, view: &ImportView) -> Vec<(String, String)> {
    let mut choices = names(view);
    choices.push((String::new(), Word::Empty.get(lang).to_owned()));
    choices
}

/// Formats a size in a suitable unit: `880 B`, `12.5 KB`, `64.0 MB`.
pub(super) fn size(bytes: u64) -> String {
    let tenths = |unit: u64| format!("{}.{}", bytes / unit, bytes % unit * 10 / unit);
    match bytes {
        0..1_024 => format!("{bytes} B"),
        1_024..1_048_576 => format!("{} KB", tenths(1 << 10)),
        _ => format!("{} MB", tenths(1 << 20)),
    }
}

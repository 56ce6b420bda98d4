//! Maps imported directories to servers. A separate log directory is merged with the snapshot directory of the same server, and
//! unusual `myid` values are reported in a note.

use std::collections::BTreeMap;

use super::sorting::{is_of_disk, name_of};
use zablab_store::base::Text;
use zablab_store::storage::judge::RestoreNote;
use zablab_store::storage::pairing::{self, Folder, Pairing};
use zablab_store::storage::{Content, FileName, MyId};

/// The files of one server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct ImportedFiles {
    pub(super) name: String,
    pub(super) myid: Option<MyId>,
    /// It is not among `files`, because no server reads it and it must not change a run.
    pub(super) restore: Option<RestoreNote>,
    pub(super) files: BTreeMap<FileName, Content>,
}

impl ImportedFiles {
    pub(super) fn number(&self) -> Option<i64> {
        self.myid.as_ref()?.meant()
    }

    fn folder(&self) -> Folder {
        let names = self.files.keys().map(|name| &**name);
        Folder::new(&self.name, names, self.number())
    }
}

/// Merges each separate log directory into the disk that holds the snapshots of the same server.
pub(super) fn join_logs(disks: &mut Vec<ImportedFiles>, notes: &mut Vec<Text>) {
    let folders: Vec<Folder> = disks.iter().map(ImportedFiles::folder).collect();
    let mut pairings = pairing::pair(&folders);
    // If the import has just one snapshot directory and one log directory, they belong to one server, whatever their names.
    for (data, log) in [(0, 1), (1, 0)] {
        if folders.len() == 2 && folders[data].may_own(&folders[log]) {
            pairings[data] = Some(Pairing::Log(log));
        }
    }
    let names: Vec<String> = disks.iter().map(|disk| name_of(&disk.name, "")).collect();
    let mut joined = vec![false; disks.len()];
    for (data, pairing) in pairings.into_iter().enumerate() {
        let Some(Pairing::Log(log)) = pairing else {
            continue;
        };
        notes.push(text!(
            "{logs} is taken as the log directory of {name}: one server with two directories.",
            "把 {logs} 视为 {name} 的事务日志目录：同一台服务器的两个目录。";
            logs = names[log], name = names[data]
        ));
        let apart = std::mem::take(&mut disks[log]);
        disks[data].files.extend(apart.files);
        disks[data].myid = disks[data].myid.take().or(apart.myid);
        joined[log] = true;
    }
    for (at, name) in names.iter().enumerate() {
        if names.len() > 1 && folders[at].has_only_logs() && !joined[at] {
            notes.push(text!(
                "{name} has logs and no snapshot, and its name does not tell whose they are. If they belong to another directory, name the two as in zk1/data and zk1/datalog.",
                "{name} 只有事务日志而没有快照，从名称看不出它属于哪台服务器。如果它属于另一个目录，请按 zk1/data 和 zk1/datalog 的方式命名。";
                name
            ));
        }
    }
    let mut joined = joined.into_iter();
    disks.retain(|_| joined.next() == Some(false));
}

/// Removes the directories that have nothing to recover from, and returns their names.
pub(super) fn take_empty(disks: &mut Vec<ImportedFiles>) -> Vec<String> {
    let is_empty = |disk: &mut ImportedFiles| !disk.files.keys().any(|name| is_of_disk(name));
    let empty = disks.extract_if(.., is_empty);
    empty.map(|disk| disk.name).collect()
}

/// Returns notes on `myid` files that a real server would refuse, and on ids that no simulated server can have. `disks` must be
/// sorted by their ids.
pub(super) fn about_numbers(disks: &[ImportedFiles]) -> Vec<Text> {
    let mut notes = Vec::new();
    for disk in disks {
        if let Some(why) = disk.myid.as_ref().and_then(MyId::fault) {
            notes.push(text!(
                "A real server does not start from {name}: {why}.",
                "真实服务器无法从 {name} 启动：{why}。";
                name = disk.name, why
            ));
        }
    }
    let numbers: Vec<i64> = disks.iter().filter_map(ImportedFiles::number).collect();
    if numbers.iter().any(|number| !(1..=9).contains(number)) {
        notes.push(text!(
            "Servers count from 1 here. The disks keep the order of their myid, which is all that an election compares: {numbers}.",
            "这里的服务器从 1 开始编号。磁盘按 myid 的顺序排列，选举只比较这个顺序：{numbers}。";
            numbers = Text::list(numbers)
        ));
    }
    notes
}

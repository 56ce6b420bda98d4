//! Lists all files on one server's disk by name, for lessons that discuss individual files.
//!
//! It is the server whose log or epoch file a chapter names in `show`. Otherwise, if the texts mention files, it is the first server
//! that loses one through a purge, a deletion or a power loss. A deleted file stays until the next chapter. A run with a vault or an
//! external store has no list, because they take its place.

use super::scene::Scene;
use super::state::State;
use crate::Lang;
use crate::facts::servers::files::{FileCache, SnapshotState};
use crate::stage::story::Story;
use crate::stage::words;
use zablab_sim::protocol::Config;
use zablab_sim::world::Host;
use zablab_store::base::Order;
use zablab_store::model::{Epoch, Zxid};
use zablab_store::phrase::Notation;
use zablab_store::storage::epochs::{self, EpochFile};
use zablab_store::storage::{FileName, ReadFiles, scan, snapshot};

/// A file in the list.
#[derive(Clone, Debug)]
pub(crate) struct ListedFile {
    pub(crate) name: FileName,
    pub(crate) holds: Holds,
    pub(crate) state: FileState,
}

/// What a file holds.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Holds {
    Epoch(Option<Epoch>),
    /// The file is a log. The fields are the zxid in its name, and the zxids of its first and last record, if it has any.
    Records(Zxid, Option<(Zxid, Zxid)>),
    Tree(Zxid),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FileState {
    Whole,
    Unfinished,
    /// The directory has not been fsynced since the file got its name, so a power loss may remove the file.
    NameUnforced,
    Damaged,
    /// The file was deleted since playback last stopped, for example at a chapter.
    Deleted,
}

/// The epoch files, logs and snapshots of a server.
pub(crate) fn of(host: &Host, config: &Config, cache: &mut FileCache) -> Vec<ListedFile> {
    let listed = |name: FileName| {
        let content = host.disk.content(&name)?;
        let (log, tree) = (scan::zxid_in_name(&name, "log"), snapshot::zxid_of(&name));
        let epoch_files = [EpochFile::Accepted, EpochFile::Current];
        let (holds, state) = if epoch_files.iter().any(|it| it.name() == &*name) {
            let epoch = epochs::epoch_in(content).ok();
            (Holds::Epoch(epoch), damaged_if(epoch.is_none()))
        } else if log >= Zxid::ZERO {
            let decoded = cache.decoded((host.id, &name), content, config);
            (
                Holds::Records(log, decoded.records),
                damaged_if(decoded.is_corrupt),
            )
        } else if tree >= Zxid::ZERO {
            let state = match cache.snapshot(host, config, (tree, &name))?.state {
                SnapshotState::Whole | SnapshotState::Unforced => FileState::Whole,
                SnapshotState::Writing | SnapshotState::Unfinished => FileState::Unfinished,
                SnapshotState::Damaged => FileState::Damaged,
            };
            (Holds::Tree(tree), state)
        } else {
            return None;
        };
        let state = match state {
            FileState::Whole if !host.disk.name_is_durable(&name) => FileState::NameUnforced,
            state => state,
        };
        Some(ListedFile { name, holds, state })
    };
    host.disk.names().into_iter().filter_map(listed).collect()
}

const fn damaged_if(is_damaged: bool) -> FileState {
    match is_damaged {
        true => FileState::Damaged,
        false => FileState::Whole,
    }
}

/// The current files and those deleted since playback last stopped, oldest first. Epoch files are omitted if the lesson never
/// mentions epochs.
pub(crate) fn in_scene(state: &State, before: &Scene, story: &Story) -> Vec<ListedFile> {
    let files = state.servers.iter().flat_map(|it| &it.listing);
    let is_wanted = |it: &&ListedFile| story.shows_epochs || !matches!(it.holds, Holds::Epoch(_));
    let mut now: Vec<ListedFile> = files.filter(is_wanted).cloned().collect();
    for file in &before.listing {
        // A `.tmp` file that is gone was renamed, so it is not shown as deleted.
        let is_over =
            before.is_stop && file.state == FileState::Deleted || file.name.ends_with(".tmp");
        if !is_over && now.iter().all(|it| it.name != file.name) {
            now.push(ListedFile {
                state: FileState::Deleted,
                ..file.clone()
            });
        }
    }
    now.order_by_key(|it| match it.holds {
        Holds::Epoch(_) => (None, it.name.clone()),
        Holds::Records(zxid, _) | Holds::Tree(zxid) => (Some(zxid), it.name.clone()),
    });
    now
}

impl ListedFile {
    /// The file name and a shorter label for the file.
    pub(crate) fn names(&self, zxids: Notation, lang: Lang) -> [String; 2] {
        let short = match self.holds {
            Holds::Tree(zxid) => say!(lang, "snapshot {it}", "快照 {it}"; it = zxids.of(zxid)),
            Holds::Records(zxid, _) => say!(lang, "log {it}…", "日志 {it}…"; it = zxids.of(zxid)),
            Holds::Epoch(_) => self.name.trim_end_matches("Epoch").to_owned(),
        };
        [self.name.to_string(), short]
    }

    /// Texts that say what the file contains and what is wrong with it, longest first.
    pub(crate) fn details(&self, zxids: Notation, lang: Lang) -> Vec<String> {
        let holds = match self.holds {
            Holds::Epoch(epoch) => epoch.map(|it| format!("e{it}")),
            Holds::Records(_, records) => records.map(|it| words::range(it).english(zxids)),
            Holds::Tree(zxid) if zxid == Zxid::ZERO => Some(lang.pick("empty", "空").to_owned()),
            Holds::Tree(zxid) => Some(format!("…{}", zxids.of(zxid))),
        };
        let states = match self.state {
            FileState::Whole => return holds.into_iter().collect(),
            FileState::Unfinished => vec![lang.pick("unfinished", "没写完")],
            FileState::NameUnforced => vec![
                lang.pick("name not on disk", "文件名未落盘"),
                lang.pick("name at risk", "未落盘"),
            ],
            FileState::Damaged => vec![lang.pick("damaged", "已损坏")],
            FileState::Deleted => vec![lang.pick("deleted", "已删除")],
        };
        let with_both = states.iter().filter_map(|state| {
            let holds = holds.as_ref()?;
            Some(say!(lang, "{holds}, {state}", "{holds}，{state}"; holds, state))
        });
        with_both
            .chain(states.iter().map(|it| (*it).to_owned()))
            .collect()
    }
}

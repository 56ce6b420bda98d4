//! The files of one disk: its snapshots and logs, and the content of the snapshots.
//!
//! The stage draws the snapshot that recovery would load, and a later one that it would not. The others are only counted. Above
//! 256 KB the content is left out.

use litemap::LiteMap;

use crate::facts::servers::log_index;
use crate::facts::servers::past_decisions::fuzzy_end;
use zablab_sim::protocol::Config;
use zablab_sim::world::Host;
use zablab_store::base::{Order, ServerId};
use zablab_store::model::Zxid;
use zablab_store::storage::{
    Content, FileName, Packing, ReadFiles, SnapshotReader, scan, snapshot,
};
use zablab_store::tree::DataTree;

/// The size in bytes above which a file is not decoded, and so is drawn without its content.
const BYTES_MAX: u64 = 1 << 18;

/// The snapshots and logs on one disk, as far as the picture shows them.
#[derive(Clone, Debug, Default)]
pub(crate) struct DiskFiles {
    /// The snapshot that a recovery would load.
    pub(crate) usable: Option<SnapshotFile>,
    /// The newest snapshot, if it is newer than `usable` and so would not be loaded.
    pub(crate) newer: Option<SnapshotFile>,
    /// The number of snapshots before the usable one.
    pub(crate) older: usize,
    /// The log files with the zxids in their names, oldest first.
    pub(crate) logs: Vec<(Zxid, FileName)>,
}

#[derive(Clone, Debug)]
pub(crate) struct SnapshotFile {
    pub(crate) name: FileName,
    pub(crate) zxid: Zxid,
    /// For a fuzzy snapshot (one taken while writes continued), the last write that it may contain.
    pub(crate) fuzzy_to: Option<Zxid>,
    pub(crate) state: SnapshotState,
    /// The znodes that can be read from the file.
    pub(crate) tree: Option<DataTree>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SnapshotState {
    Whole,
    /// The server is still writing the file.
    Writing,
    /// The file is complete, but it is not fsynced yet or still has its temporary name.
    Unforced,
    Unfinished,
    Damaged,
}

/// Files that have been read, so that each is decoded only once.
#[derive(Debug, Default)]
pub(crate) struct FileCache(LiteMap<(ServerId, FileName), (Content, Decoded)>);

#[derive(Clone, Debug, Default)]
struct Decoded {
    tree: Option<DataTree>,
    is_corrupt: bool,
    digest_at: Option<Zxid>,
}

impl DiskFiles {
    /// Reads the files of a host. `usable` is the zxid of the snapshot that recovery would load, as decided by the `writes`
    /// module.
    pub(crate) fn of(
        host: &Host,
        config: &Config,
        usable: Option<Zxid>,
        cache: &mut FileCache,
    ) -> Self {
        let names = host.disk.names().into_iter();
        let mut all: Vec<(Zxid, FileName)> = names.map(|it| (snapshot::zxid_of(&it), it)).collect();
        all.retain(|(zxid, _)| *zxid >= Zxid::ZERO);
        all.order();
        let place = all.iter().position(|(zxid, _)| Some(*zxid) == usable);
        let newer = all.last().filter(|(zxid, _)| Some(*zxid) > usable);
        let mut file =
            |(zxid, name): &(Zxid, FileName)| cache.snapshot(host, config, (*zxid, name));
        Self {
            usable: place.and_then(|at| file(&all[at])),
            newer: newer.and_then(file),
            older: place.unwrap_or(0),
            logs: scan::log_files(&host.disk),
        }
    }

    pub(crate) fn newest(&self) -> Option<&SnapshotFile> {
        self.newer.as_ref().or(self.usable.as_ref())
    }

    pub(crate) fn writing(&self) -> Option<&SnapshotFile> {
        self.newest()
            .filter(|it| it.state == SnapshotState::Writing)
    }
}

impl SnapshotFile {
    /// Reads a snapshot that is on no server's disk. Damage is not reported, because an operator
    /// learns of it only from a verification.
    pub(crate) fn copied(name: &FileName, content: &Content, config: &Config) -> Self {
        let (zxid, decoded) = (snapshot::zxid_of(name), decode(name, content, config));
        Self {
            name: name.clone(),
            zxid,
            fuzzy_to: decoded.digest_at.and_then(|to| fuzzy_end(zxid, to)),
            state: SnapshotState::Whole,
            tree: decoded.tree,
        }
    }
}

impl FileCache {
    pub(crate) fn snapshot(
        &mut self,
        host: &Host,
        config: &Config,
        (zxid, name): (Zxid, &FileName),
    ) -> Option<SnapshotFile> {
        let content = host.disk.content(name)?;
        let decoded = self.decoded((host.id, name), content, config);
        let peer = host.process.as_ref();
        // A finished snapshot stays beside a new one of the same zxid.
        let is_older = host.disk.file(&format!("{name}.tmp")).is_some();
        let writer = peer.filter(|it| it.walk().is_some_and(|walk| walk.zxid == zxid) && !is_older);
        let is_pending = host.disk.file(name)?.pending_bytes() > 0;
        let fuzzy_to = writer.map(|it| it.status().applied).or(decoded.digest_at);
        Some(SnapshotFile {
            name: name.clone(),
            zxid,
            fuzzy_to: fuzzy_to.and_then(|to| fuzzy_end(zxid, to)),
            state: match () {
                () if writer.is_some() => SnapshotState::Writing,
                () if !Packing::of_name(name).looks_whole(content) => SnapshotState::Unfinished,
                () if decoded.is_corrupt => SnapshotState::Damaged,
                () if is_pending || name.ends_with(".tmp") => SnapshotState::Unforced,
                () => SnapshotState::Whole,
            },
            tree: decoded.tree,
        })
    }

    fn decoded(
        &mut self,
        (server, name): (ServerId, &FileName),
        content: &Content,
        config: &Config,
    ) -> Decoded {
        let (known, decoded) = self.0.entry((server, name.clone())).or_default();
        if !log_index::same(known, content) {
            (*known, *decoded) = (content.clone(), decode(name, content, config));
        }
        decoded.clone()
    }
}

/// Decodes a snapshot. For an incomplete one, the znodes written so far are kept.
fn decode(name: &FileName, content: &Content, config: &Config) -> Decoded {
    if content.stored_bytes() > BYTES_MAX {
        return Decoded::default();
    }
    let rules = config.recover_options().read_rules();
    let Ok(mut reader) = SnapshotReader::open(name.clone(), content.clone(), rules) else {
        return Decoded {
            is_corrupt: true,
            ..Decoded::default()
        };
    };
    let is_corrupt = reader.advance(u64::MAX).is_err();
    let loaded = reader.finish();
    Decoded {
        tree: Some(loaded.database.tree),
        is_corrupt,
        digest_at: loaded.digest.map(|(zxid, _)| zxid),
    }
}

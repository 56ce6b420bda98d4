//! Checks a new backup against its server: whether it reaches the zxid that the server reported,
//! and whether a restore of its chain gives the server's data.

use std::collections::BTreeMap;
use std::fs::File;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::{self, BufRead, BufReader, Read};
use std::path::Path;
use std::thread;
use std::time::{Duration, Instant};

use zablab_core::model::Zxid;
use zablab_core::storage::backup::{Manifest, Source, Sum, trial_options, trial_outcome};
use zablab_core::storage::recovery::Recovering;
use zablab_core::storage::{Content, FileName, Finding, Recovery, snapshot};
use zablab_core::tree::{DataTree, Database, is_local, path};

use super::srvr::Answer;
use crate::backup::chain::{Chain, Presence};
use crate::backup::rebuild::{self, ChainRecovery};
use crate::backup::server::Server;
use crate::backup::vault::VaultDir;
use crate::backup::verdict::{Hex, ServerVerdict};
use crate::backup::{PIECE, copy_check, epoch};
use crate::server_files::{data_dir, layout};

const RESYNC: &str = "If the others have the right data, stop this member. Once they have a \
    leader without it, set its version-2 folders aside, and let it rejoin.";

/// The server's snapshots with their lengths, newest first. They are listed before the server is
/// asked, so one that keeps its length has no write beyond the reported zxid. A later one may have
/// parts of later writes, and without a digest it does not say so.
#[derive(PartialEq, Eq)]
pub struct Snapshots(Vec<(Zxid, FileName, u64)>);

impl Snapshots {
    pub fn of(server: &Server) -> Self {
        let files = server.files();
        let names = files.names().unwrap_or_default().into_iter();
        let mut all: Vec<_> = names
            .filter_map(|name| {
                Some((
                    snapshot::zxid_of(&name),
                    name.clone(),
                    files.len(&name).ok()?,
                ))
            })
            .filter(|(zxid, name, _)| *zxid >= Zxid::ZERO && !name.ends_with(".tmp"))
            .collect();
        all.sort_by(|a, b| b.cmp(a));
        Self(all)
    }

    pub fn newest(&self) -> Option<Zxid> {
        self.0.first().map(|it| it.0)
    }

    /// The newest one that has not changed since the listing.
    pub fn newest_unchanged(&self, server: &Server) -> Option<Zxid> {
        let now = Self::of(server);
        self.0.iter().find(|it| now.0.contains(it)).map(|it| it.0)
    }

    /// Whether the snapshot of a backup, if it has one, was finished at the listing.
    pub fn had_finished(&self, backup: &Manifest) -> bool {
        let base = backup.snapshot.iter().filter(|it| it.zxid > Zxid::ZERO);
        let mut parts = base.flat_map(|base| backup.files.iter().find(|it| it.name == base.file));
        parts.all(|part| {
            self.0
                .iter()
                .any(|(_, name, len)| (name, len) == (&part.name, &part.len))
        })
    }
}

/// A follower applies a write when the leader commits it, which may be before it has logged it.
/// Returns false if the write has not come in time.
pub fn wait_for_log(
    server: &Server,
    snapshots: &Snapshots,
    zxid: Zxid,
    patience: Duration,
) -> bool {
    if zxid.is_epoch_start() || snapshots.0.iter().any(|(it, ..)| *it >= zxid) {
        return true;
    }
    let (began, mut pause) = (Instant::now(), Duration::from_millis(20));
    while server.last_logged().is_none_or(|it| it.zxid < zxid) {
        let Some(left) = patience.checked_sub(began.elapsed()) else {
            return false;
        };
        thread::sleep(pause.min(left));
        pause *= 2;
    }
    true
}

/// Until its first write, a new leader reports the start of its epoch, which is in no log. Its
/// epoch files then show that the directory is its own. Unlike 3.4, releases 3.8 and 3.9 write all
/// their data into a snapshot at the election, and so does a follower that gets that zxid by SNAP.
pub fn has_zxid(vault: &VaultDir, chain: &Chain, zxid: Zxid) -> bool {
    if zxid.is_epoch_start() {
        let is_passed = chain.base() > zxid && !chain.base().is_epoch_start();
        return epoch::of_backup(vault, chain.tip()) >= zxid.epoch() && !is_passed;
    }
    match chain.presence(zxid) {
        Presence::Held | Presence::Possible => true,
        Presence::SkippedAfter(_) => false,
        // A follower that gets an empty DIFF goes on reporting its last write.
        Presence::Outside => zxid < chain.base() && chain.base().is_epoch_start(),
    }
}

pub enum Checked {
    Good,
    /// The backup stays, but a restore may not give the right data.
    Inexact(String),
    /// A new full backup may do better.
    Wrong(String),
    /// The same, because this snapshot of the server leads to other data.
    Differs(FileName),
}

/// The number of znodes in a restored tree.
#[derive(Clone, Copy)]
pub struct NodeCount {
    znodes: u64,
    has_config_node: bool,
}

impl NodeCount {
    fn of(tree: &DataTree) -> Self {
        Self {
            znodes: tree.len() as u64,
            has_config_node: tree.node(path::CONFIG).is_some(),
        }
    }

    /// The verdict for a count that does not fit the server's. No transaction creates the config
    /// node, so across an upgrade from 3.4 either side may be alone in having it.
    pub fn other_than(self, answer: Answer) -> Option<ServerVerdict> {
        let (server, copy) = (answer.nodes, self.znodes + 1);
        let with_config =
            copy + u64::from(answer.has_config_node) - u64::from(self.has_config_node);
        let zxid = Hex(answer.zxid);
        (server != copy && server != with_config).then_some(ServerVerdict::OtherNodeCount {
            zxid,
            server,
            copy,
        })
    }
}

/// Restores a chain in memory, and counts its znodes at `count_at` if the chain has that point.
/// Only a hash of that tree is kept while the server's is built.
pub fn by_restore(
    vault: &VaultDir,
    chain: &Chain,
    server: &Server,
    snapshots: &Snapshots,
    count_at: Option<Zxid>,
    progress: bool,
) -> (Checked, Option<NodeCount>) {
    let newest = snapshots.0.first();
    let must_compare = !newest.is_some_and(|(_, name, _)| is_base(vault, chain, server, name));
    let restored = ChainRecovery::of(vault, chain, progress).and_then(|trial| {
        let files = trial.files.clone();
        let end = trial.end(vault, chain)?;
        Ok((
            files,
            must_compare.then(|| hash(&end.db)),
            NodeCount::of(&end.db.tree),
            end.warning,
        ))
    });
    let (mut files, restored, at_end, warning) = match restored {
        Ok(found) => found,
        Err(why) => return (Checked::Wrong(why.to_string()), None),
    };
    let count = count_at.and_then(|zxid| match zxid.max(chain.first()) {
        zxid if zxid >= chain.last() => Some(at_end),
        zxid => Some(NodeCount::of(
            &rebuild::until(&files, chain, zxid).ok()?.db.tree,
        )),
    });
    files.retain(|name, _| name.starts_with("log."));
    let inexact = warning.map(|why| Checked::Inexact(format!("{why} {RESYNC}")));
    let differs = restored.and_then(|it| disagreement(vault, chain, server, snapshots, files, it));
    (differs.or(inexact).unwrap_or(Checked::Good), count)
}

/// Whether this snapshot of the server is the one that the chain begins with.
fn is_base(vault: &VaultDir, chain: &Chain, server: &Server, name: &FileName) -> bool {
    let full = chain.root();
    full.snapshot.as_ref().is_some_and(|it| it.file == *name)
        && copy_check::is_still_there(name, &vault.dir_of(&full.id), &server.files())
}

/// Replays the chain's logs onto the newest snapshot that the server could start from.
fn disagreement(
    vault: &VaultDir,
    chain: &Chain,
    server: &Server,
    snapshots: &Snapshots,
    logs: BTreeMap<FileName, Content>,
    restored: u64,
) -> Option<Checked> {
    chain.root().snapshot.as_ref()?;
    let files = server.files();
    let candidates = snapshots
        .0
        .iter()
        .filter(|(zxid, ..)| *zxid >= chain.base());
    for (_, name, len) in candidates {
        if is_base(vault, chain, server, name) {
            return None;
        }
        let Some(recovery) = replay_onto(&files.path(name), name, *len, logs.clone()) else {
            continue;
        };
        let is_loaded = |it: &Finding| matches!(it, Finding::SnapshotLoaded { .. });
        if recovery.report.iter().any(is_loaded) {
            let is_equal = trial_outcome(&recovery, false).is_ok_and(|db| hash(db) == restored);
            return (!is_equal).then(|| Checked::Differs(name.clone()));
        }
    }
    // A full backup begins at a snapshot that came after the listing, or at the empty tree.
    let has_no_snapshot = snapshots.0.is_empty();
    (chain.links.len() > 1 && !has_no_snapshot)
        .then(|| Checked::Wrong("The server has no snapshot left to compare it with.".to_owned()))
}

/// Recovers from a snapshot of the server, unless that no longer has the length `len`, or is too
/// large for a tree in memory.
fn replay_onto(
    path: &Path,
    name: &FileName,
    len: u64,
    mut files: BTreeMap<FileName, Content>,
) -> Option<Recovery> {
    let end = data_dir::end_of(path, name).ok()?;
    let content = end.or_else(|| data_dir::content(path, &mut 0).ok());
    files.insert(
        name.clone(),
        content.filter(|it| it.len() == len && len <= data_dir::CONTENT_MAX)?,
    );
    let mut work = Recovering::new(&files, &trial_options(None));
    work.stream_snapshot(name.clone(), Box::new(File::open(path).ok()?.take(len)));
    Some(layout::finish_with_progress(work))
}

/// Covers all that clients can see, which ZooKeeper's own digest does not. A server writes the
/// local znodes outside of transactions, so only their presence counts.
fn hash(db: &Database) -> u64 {
    let mut hasher = DefaultHasher::new();
    for (path, node) in db.tree.iter() {
        path.hash(&mut hasher);
        if !is_local(path) {
            (&node.data, node.stat, db.tree.acl_of(node)).hash(&mut hasher);
        }
    }
    db.sessions.iter().for_each(|it| it.hash(&mut hasher));
    hasher.finish()
}

/// Says which file of a chain no longer has its checksum. This needs little memory.
pub fn changed_file(vault: &VaultDir, chain: &Chain) -> Option<String> {
    if let Err(why) = vault.links(chain.tip()) {
        return Some(why.to_string());
    }
    chain.links.iter().find_map(|backup| {
        let dir = vault.dir_of(&backup.id);
        let mut parts = backup.files.iter();
        let part =
            parts.find(|it| sha256(&dir.join(&*it.name)).ok().as_ref() != Some(&it.sha256))?;
        Some(format!(
            "{} of {} is damaged or missing.",
            part.name, backup.id
        ))
    })
}

fn sha256(path: &Path) -> io::Result<String> {
    let mut file = BufReader::with_capacity(PIECE as usize, File::open(path)?);
    let mut sum = Sum::default();
    while let len @ 1.. = file.fill_buf()?.len() {
        sum.add(file.buffer());
        file.consume(len);
    }
    Ok(sum.text())
}

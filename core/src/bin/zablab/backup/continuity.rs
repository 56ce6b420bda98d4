//! Decides whether a chain continues the history of earlier ones: by its log if that reaches back
//! far enough, and otherwise by comparing the trees.
//!
//! A server logs a write before it is committed, and may truncate it later. So only the writes up
//! to a zxid that is known to be committed must be there.

use std::sync::Arc;

use zablab_core::model::Zxid;
use zablab_core::storage::backup::RestorePoint;
use zablab_core::tree::{DataTree, NodeOwner, NodeStat, is_local, path};

use super::chain::{Chain, Presence};
use super::rebuild::{self, Refusal};
use super::vault::VaultDir;
use super::{copy_check, judgement};

/// What the files alone show, without loading any data.
pub enum ByLog {
    Continues,
    /// The text says how the two differ.
    Contradicts(String),
    Unknown,
}

/// `committed` is a write that `newer` must have.
pub fn by_log(vault: &VaultDir, older: &Chain, newer: &Chain, committed: Option<Zxid>) -> ByLog {
    if let Some(zxid) = committed
        .filter(|it| newer.last() < *it || matches!(newer.presence(*it), Presence::SkippedAfter(_)))
    {
        return ByLog::Contradicts(format!("it lacks the write {zxid:#x}"));
    }
    if newer.links.iter().any(|it| it.id == *older.id()) {
        return ByLog::Continues;
    }
    let mut reused = newer.writes();
    if let Some(write) = reused.find(|it| older.time_of(it.zxid).is_some_and(|ms| ms != it.ms)) {
        return ByLog::Contradicts(format!("it has another write as {:#x}", write.zxid));
    }
    match has_end_of(vault, older, newer) {
        true => ByLog::Continues,
        false => ByLog::Unknown,
    }
}

/// A record from before the snapshot proves nothing, because a server goes on in its open log
/// after a SNAP.
fn has_end_of(vault: &VaultDir, older: &Chain, newer: &Chain) -> bool {
    let snapshot = |chain: &Chain| {
        let (full, base) = (chain.root(), chain.root().snapshot.as_ref()?);
        Some(
            full.files
                .iter()
                .find(|it| it.name == base.file)?
                .sha256
                .clone(),
        )
    };
    match older.tip().end().filter(|it| it.zxid == older.last()) {
        Some(end) if end.zxid >= newer.base() => newer.links.iter().any(|backup| {
            let mut parts = backup.files.iter();
            parts.any(|part| {
                let file = vault.dir_of(&backup.id).join(&*part.name);
                part.name == end.file && copy_check::has_record(&file, part.from, end)
            })
        }),
        Some(_) => false,
        None => snapshot(older).is_some_and(|it| Some(it) == snapshot(newer)),
    }
}

/// The stats of a tree's znodes, in the order of their paths. It stands in for the tree while
/// another is loaded.
pub struct Outline(Vec<(Arc<str>, NodeStat)>);

impl Outline {
    pub fn of(tree: &DataTree) -> Self {
        let shared = tree.iter().filter(|(path, _)| !is_local(path));
        Self(Vec::from_iter(
            shared.map(|(path, it)| (path.clone(), it.stat)),
        ))
    }

    /// The outline at the end of a chain.
    pub fn load(vault: &VaultDir, chain: &Chain, progress: bool) -> Result<Self, Refusal> {
        let end = rebuild::at(vault, chain, RestorePoint::End, progress)?;
        Ok(Self::of(&end.db.tree))
    }

    /// The first of `chains` that loads and has no verdict against it. A chain that does not is
    /// tried again without its increments.
    pub fn of_first_sound<'a, 'c: 'a>(
        vault: &'c VaultDir,
        chains: impl Iterator<Item = &'a Chain<'c>>,
        progress: bool,
    ) -> Option<(Chain<'c>, Self)> {
        let with_full = |it: &Chain<'c>| {
            let full = (it.links.len() > 1).then(|| Chain::to(vault, it.root()));
            [Some(it.clone()), full].into_iter().flatten()
        };
        let all = chains.flat_map(with_full);
        let mut sound = all.filter(|it| judgement::wrong_data(vault, it, it.last()).is_none());
        sound.find_map(|chain| {
            let outline = Self::load(vault, &chain, progress).ok()?;
            Some((chain, outline))
        })
    }

    fn get(&self, path: &str) -> Option<&NodeStat> {
        let at = self.0.binary_search_by(|(it, _)| (**it).cmp(path));
        Some(&self.0[at.ok()?].1)
    }

    /// Whether this tree has that very znode, and not a later one of the same name.
    fn has(&self, path: &str, stat: &NodeStat) -> bool {
        let is_same = |it: &NodeStat| (it.czxid, it.ctime) == (stat.czxid, stat.ctime);
        self.get(path).is_some_and(is_same)
    }

    /// Whether both trees have a znode that the same write has created.
    pub fn shares_a_znode_with(&self, other: &Self) -> bool {
        let mut created = self.0.iter().filter(|(_, it)| it.czxid > Zxid::ZERO);
        created.any(|(path, stat)| other.has(path, stat))
    }

    /// Says why no writes can lead from `older`, the tree at the zxid `last`, to this one.
    /// `committed` is the last write of `older` that is known to be committed.
    pub fn contradiction(
        &self,
        older: &Self,
        last: Zxid,
        committed: Option<Zxid>,
    ) -> Option<String> {
        // No leader truncates a write of an earlier epoch, or one that this tree still shows.
        let shown = self.0.iter().flat_map(|(_, it)| [it.mzxid, it.pzxid]);
        let kept = shown.filter(|it| *it <= last).chain(committed);
        let kept = kept.fold(Zxid::new(last.epoch(), 0), Zxid::max);
        let mut all = self.0.iter();
        let differs = all.find_map(|(path, new)| older.went_back(path, new, last, kept));
        differs.or_else(|| {
            let mut lasting = older.0.iter().filter(|(path, it)| {
                it.owner() == NodeOwner::Nobody
                    && it.czxid > Zxid::ZERO
                    && (committed.is_none() || it.czxid <= kept)
                    && !path::ancestors(path).any(|it| it == path::ZOOKEEPER)
            });
            let (path, stat) = lasting.next()?;
            let survives = self.has(path, stat) || lasting.any(|(path, it)| self.has(path, it));
            (!survives).then(|| format!("all persistent znodes are gone, such as {path:?}"))
        })
    }

    /// Says why `new` cannot be a later state of a znode. This is the tree at the zxid `last`, and
    /// its writes after `kept` may have been truncated.
    fn went_back(&self, path: &str, new: &NodeStat, last: Zxid, kept: Zxid) -> Option<String> {
        let old = self.get(path).filter(|it| it.czxid == new.czxid);
        let how = match old {
            _ if new.czxid > last => return None,
            Some(old) if old.ctime != new.ctime => "has another ctime",
            Some(old) if old.pzxid <= kept && new.cversion < old.cversion => "has a lower cversion",
            Some(old) if old.mzxid <= kept && new.mzxid < old.mzxid => "has an older value",
            Some(old)
                if old.mzxid <= kept
                    && old.mzxid < new.mzxid
                    && !has_grown(old.version, new.version) =>
            {
                "was set since, but has no higher version"
            }
            Some(old) if last <= kept && has_grown(new.aversion, old.aversion) => {
                "has an older ACL"
            }
            Some(old) if new.mzxid <= last && (new.mzxid, new.mtime) > (old.mzxid, old.mtime) => {
                "has a value that it did not have then"
            }
            Some(_) => return None,
            None => {
                // A delete leaves its zxid in the parent, so this shows if one may be truncated.
                let mut above = path::ancestors(path).filter_map(|it| self.get(it));
                if above.any(|it| it.pzxid > kept) {
                    return None;
                }
                "did not exist then, although its czxid is older"
            }
        };
        Some(format!("{path:?} {how}"))
    }
}

/// A version wraps around after 2³¹ changes.
const fn has_grown(from: i32, to: i32) -> bool {
    to.wrapping_sub(from) > 0
}

//! Chooses the znodes that the upper box shows, and finds what is remarkable about each.

use std::sync::Arc;

use super::subject::Subject;
use crate::facts::servers::files::{SnapshotFile, SnapshotState};
use crate::stage::facts::znodes::ZnodeFacts;
use crate::words::value;
use zablab_store::model::{Record, TxnBody, Zxid};
use zablab_store::tree::DataTree;

/// How many records after the head are searched for znodes that will differ.
const LATER_MAX: usize = 24;
const VALUE_MAX: usize = 24;

#[derive(Clone, Debug)]
pub(super) struct ShownZnode {
    pub(super) path: Arc<str>,
    /// `None` if the tree lacks the znode.
    pub(super) value: Option<String>,
    pub(super) note: ZnodeNote,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ZnodeNote {
    Plain,
    /// The move has created, changed or deleted it.
    Fresh,
    /// A write to it is in the log, but not applied.
    Pending,
    /// Its value comes from a record that the server does not know to be committed.
    Undecided,
    /// Its parent does not list it as a child, which only a defect can cause.
    Orphan,
    /// The snapshot that is being written has it.
    Copied,
    CopiedThenChanged,
    ChangedThenCopied,
    /// The replayed snapshot has missed this write, and the replay has not reached it.
    Stale(Zxid),
    /// A snapshot has brought this write, although the log has not been applied up to it.
    Ahead(Zxid),
    /// The replay has added a write that its snapshot had missed. The snapshot had this value.
    Repaired(Option<String>),
    /// In a trial, the server's present tree has this other value, or lacks the znode.
    Differs(Option<String>),
}

/// One operation on one znode.
pub(super) struct Write<'a> {
    pub(super) zxid: Zxid,
    pub(super) path: &'a str,
    pub(super) body: &'a TxnBody,
}

impl Write<'_> {
    /// The operations of these records that change data, in their order.
    pub(super) fn all(
        records: &[Arc<Record>],
    ) -> impl DoubleEndedIterator<Item = Write<'_>> + Clone {
        let applied = records.iter().filter(|it| !it.txn.body.is_error());
        applied.flat_map(|record| {
            let bodies = match &record.txn.body {
                TxnBody::Multi(parts) => &parts[..],
                body => std::slice::from_ref(body),
            };
            let changes = bodies
                .iter()
                .filter(|it| !matches!(it, TxnBody::Check { .. } | TxnBody::SetAcl { .. }));
            changes.flat_map(move |body| {
                body.paths().into_iter().map(move |path| Write {
                    zxid: record.zxid(),
                    path,
                    body,
                })
            })
        })
    }

    pub(super) const fn deletes(&self) -> bool {
        self.body.data().is_none()
    }

    /// Whether a tree has this write, or a later one to the same znode.
    pub(super) fn is_in(&self, tree: &DataTree) -> bool {
        tree.node(self.path)
            .map_or(self.deletes(), |it| it.stat.mzxid >= self.zxid)
    }
}

pub(super) fn value_in(tree: &DataTree, path: &str) -> Option<String> {
    Some(value::shortened(
        tree.node(path)?.data.as_deref().unwrap_or_default(),
        VALUE_MAX,
    ))
}

/// The paths below `root`, parents first, without those that every tree has.
pub(super) fn paths_below<'a>(
    tree: &'a DataTree,
    root: &str,
) -> impl Iterator<Item = Arc<str>> + use<'a> {
    let level = |path: Arc<str>| {
        let names = Vec::from_iter(tree.iter_children(&path));
        (path, names.into_iter())
    };
    let mut open = vec![level(root.into())];
    std::iter::from_fn(move || {
        loop {
            let (parent, names) = open.last_mut()?;
            let Some(name) = names.next() else {
                open.pop();
                continue;
            };
            let path: Arc<str> = format!("{}/{name}", parent.trim_suffix("/")).into();
            if &*path != "/zookeeper" {
                open.push(level(Arc::clone(&path)));
                return Some(path);
            }
        }
    })
}

impl Subject<'_> {
    /// The znodes of the upper box, most relevant first, without those that the reader has paged
    /// past.
    pub(super) fn znodes(&self, most: usize) -> Vec<ShownZnode> {
        let (Some(tree), Some(head)) = (self.tree(), self.head()) else {
            return Vec::new();
        };
        let (later, replayed) = (
            self.records_after(head, LATER_MAX),
            self.replayed_snapshot(),
        );
        let is_in_progress =
            |it: &&SnapshotFile| it.state == SnapshotState::Writing || it.fuzzy_to == Some(head);
        let writing = self.disk.snapshots.last().filter(is_in_progress);
        let fuzzy = replayed
            .or(writing)
            .map(|it| self.fuzzy_records(it))
            .unwrap_or_default();
        let last = self.records_after(Zxid(head.0 - 1), 1);
        let earlier = self.before().filter(|_| self.trial.is_none());
        let notes = Notes {
            subject: self,
            tree,
            head,
            earlier: earlier
                .and_then(|it| it.tree())
                .filter(|_| self.replay().is_none_or(|it| it.reached > it.from)),
            replayed,
            writing,
            fuzzy: &fuzzy,
            later: &later,
        };
        let written = |records| Write::all(records).map(|it| Arc::<str>::from(it.path));
        let sought = Some(&*self.focus.path).filter(|it| it.starts_with('/'));
        let mut first = Vec::from_iter(sought.map(Arc::from));
        first.extend(
            sought
                .into_iter()
                .flat_map(|it| paths_below(tree, it))
                .take(self.focus.skipped + most),
        );
        first.extend(written(&fuzzy).take(most));
        if self.trial.is_some() {
            first.extend(written(&later[..later.len().min(1)]).rev().take(most));
            first.extend(written(&last).take(2).chain(written(&later).take(most)));
        }
        first.extend(
            self.scene
                .rebuild
                .iter()
                .flat_map(|it| it.paths.iter().cloned()),
        );
        first.extend(self.story().mentioned_at(self.scene.steps).iter().cloned());
        first.extend(self.scene.paths.iter().cloned());
        let mut chosen: Vec<ShownZnode> = Vec::new();
        for path in first {
            if &*path != "/"
                && !path.starts_with("/zookeeper/")
                && chosen.iter().all(|it| it.path != path)
            {
                chosen.extend(notes.znode(path));
            }
        }
        let others = paths_below(tree, "/").filter(|path| chosen.iter().all(|it| it.path != *path));
        let others = others.skip(self.focus.skipped.saturating_sub(chosen.len()));
        let own = chosen.iter().skip(self.focus.skipped).cloned();
        own.chain(others.filter_map(|it| notes.znode(it)))
            .take(most)
            .collect()
    }
}

/// What the znodes of a tree are compared with.
struct Notes<'a> {
    subject: &'a Subject<'a>,
    tree: &'a DataTree,
    head: Zxid,
    /// The tree before the move.
    earlier: Option<&'a DataTree>,
    replayed: Option<&'a SnapshotFile>,
    writing: Option<&'a SnapshotFile>,
    /// The records in the fuzzy range of either snapshot, and the first ones after the head.
    fuzzy: &'a [Arc<Record>],
    later: &'a [Arc<Record>],
}

impl Notes<'_> {
    /// A znode that the tree lacks is shown only if that is remarkable.
    fn znode(&self, path: Arc<str>) -> Option<ShownZnode> {
        let subject = self.subject;
        let explained = || match subject.trial {
            _ if ZnodeFacts::of(self.tree, &path).is_some_and(|it| it.is_orphan) => {
                Some(ZnodeNote::Orphan)
            }
            Some(_) => self.of_replay(&path).or_else(|| self.difference(&path)),
            None => self.of_replay(&path).or_else(|| self.of_memory(&path)),
        };
        let version = |tree: &DataTree| tree.node(&path).map(|it| it.stat.mzxid);
        let is_kept = subject.trial.is_none()
            && subject.scene.rebuild.is_none()
            && subject
                .activity
                .znodes
                .iter()
                .any(|it| it.path == path && it.is_gone);
        let is_fresh = is_kept
            || self
                .earlier
                .is_some_and(|it| version(it) != version(self.tree));
        let note = subject.explains().then(explained).flatten();
        let note = note.unwrap_or(if is_fresh {
            ZnodeNote::Fresh
        } else {
            ZnodeNote::Plain
        });
        let value = value_in(self.tree, &path);
        (value.is_some() || note != ZnodeNote::Plain).then_some(ShownZnode { path, value, note })
    }

    fn of_replay(&self, path: &str) -> Option<ZnodeNote> {
        let saved = self.replayed?.tree.as_ref()?;
        let writes = || Write::all(self.fuzzy).filter(|it| it.path == path);
        let (mut done, mut coming) = (
            writes().filter(|it| it.zxid <= self.head),
            writes().filter(|it| it.zxid > self.head),
        );
        // A znode that is yet to be created and deleted is rightly absent.
        let is_early = |it: &Write| match self.tree.node(path) {
            Some(node) => node.stat.mzxid == it.zxid,
            None => {
                it.deletes()
                    && writes()
                        .next()
                        .is_some_and(|first| !creates(first.body) || first.zxid <= self.head)
            }
        };
        if let Some(write) = coming.clone().find(is_early) {
            return Some(ZnodeNote::Ahead(write.zxid));
        }
        if let Some(write) = coming.next() {
            return Some(ZnodeNote::Stale(write.zxid));
        }
        let is_repaired = !done.next_back()?.is_in(saved);
        is_repaired.then(|| ZnodeNote::Repaired(value_in(saved, path)))
    }

    fn difference(&self, path: &str) -> Option<ZnodeNote> {
        // The notes speak of the present as what came later.
        let is_past = Some(self.head) <= self.subject.disk.applied;
        let now = self.subject.server.tree.as_ref().filter(|_| is_past)?;
        let [own, other] = [self.tree, now].map(|it| it.node(path).map(|it| &it.data));
        (own != other).then(|| ZnodeNote::Differs(value_in(now, path)))
    }

    fn of_memory(&self, path: &str) -> Option<ZnodeNote> {
        let (subject, node) = (self.subject, self.tree.node(path)?);
        if node.stat.mzxid > self.head {
            return Some(ZnodeNote::Ahead(node.stat.mzxid));
        }
        if subject.replay().is_some() {
            return None;
        }
        if let Some(file) = self.writing
            && let Some(saved) = file.tree.as_ref().and_then(|it| it.node(path))
        {
            return Some(match saved.stat.mzxid {
                it if it < node.stat.mzxid => ZnodeNote::CopiedThenChanged,
                it if it > file.zxid => ZnodeNote::ChangedThenCopied,
                _ if file.state == SnapshotState::Writing => ZnodeNote::Copied,
                _ => return None,
            });
        }
        if subject
            .activity
            .znodes
            .iter()
            .any(|it| &*it.path == path && it.is_undecided)
        {
            return Some(ZnodeNote::Undecided);
        }
        Write::all(self.later)
            .any(|it| it.path == path)
            .then_some(ZnodeNote::Pending)
    }
}

const fn creates(body: &TxnBody) -> bool {
    matches!(
        body,
        TxnBody::Create { .. } | TxnBody::CreateTtl { .. } | TxnBody::CreateContainer { .. }
    )
}

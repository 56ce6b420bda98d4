//! The table of access control lists (ACLs). Nodes store an id, and the table maps it to the list.
//!
//! A list gets an id when it is first used and is removed when its last use ends. An id is never
//! reused while the server runs. A snapshot stores the table before the nodes, so a node in a fuzzy
//! snapshot may have an id that the table lacks. Replay fixes that, provided that the id is not
//! assigned to another list in the meantime.
//!
//! In ZooKeeper: `ReferenceCountedACLCache`.

use std::sync::Arc;

use rpds::RedBlackTreeMapSync;

use crate::model::Acl;

/// The id of a list in the table.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AclId(pub i64);

impl AclId {
    /// The ACL that allows everyone everything. The nodes of a fresh tree use it, and it is never
    /// stored in the table. An identical list from a client gets its own id.
    pub const OPEN: Self = Self(-1);
}

/// A list and its reference count.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct CountedAcl {
    list: Arc<[Acl]>,
    uses: u32,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct AclTable {
    open: Arc<[Acl]>,
    lists: RedBlackTreeMapSync<AclId, CountedAcl>,
    ids: RedBlackTreeMapSync<Arc<[Acl]>, AclId>,
    highest: AclId,
}

impl Default for AclTable {
    fn default() -> Self {
        Self {
            open: Acl::open().into(),
            lists: RedBlackTreeMapSync::new_sync(),
            ids: RedBlackTreeMapSync::new_sync(),
            highest: AclId::default(),
        }
    }
}

impl AclTable {
    /// A table without lists.
    pub(crate) fn new() -> Self {
        Self::default()
    }

    /// Looks up a list by id. It can be missing after a fuzzy snapshot is loaded, until replay
    /// finishes.
    pub(crate) fn get(&self, id: AclId) -> Option<&Arc<[Acl]>> {
        if id == AclId::OPEN {
            return Some(&self.open);
        }
        self.lists.get(&id).map(|entry| &entry.list)
    }

    /// All lists in id order, as a snapshot stores them.
    pub(crate) fn iter(&self) -> impl ExactSizeIterator<Item = (AclId, &Arc<[Acl]>)> {
        self.lists.iter().map(|(id, entry)| (*id, &entry.list))
    }

    pub(crate) fn len(&self) -> usize {
        self.lists.size()
    }

    /// The reference count of an id.
    #[cfg(test)]
    pub(crate) fn uses(&self, id: AclId) -> u32 {
        self.lists.get(&id).map_or(0, |entry| entry.uses)
    }

    /// Inserts a list under the id from a snapshot, with a reference count of 0.
    pub(crate) fn insert_raw(&mut self, id: AclId, list: Arc<[Acl]>) {
        self.reserve(id);
        self.ids.insert_mut(list.clone(), id);
        self.lists.insert_mut(id, CountedAcl { list, uses: 0 });
    }

    /// Returns the list's id, assigning one if needed, and increments its reference count.
    pub(super) fn take(&mut self, list: &[Acl]) -> AclId {
        if let Some(id) = self.ids.get(list).copied() {
            self.add_use(id);
            return id;
        }
        let id = AclId(self.highest.0 + 1);
        self.insert_raw(id, list.into());
        self.add_use(id);
        id
    }

    /// Removes the lists that no node uses.
    pub(super) fn purge_unused(&mut self) {
        let unused: Vec<AclId> = self
            .lists
            .iter()
            .filter(|(_, entry)| entry.uses == 0)
            .map(|(id, _)| *id)
            .collect();
        for id in unused {
            self.remove(id);
        }
    }

    /// Ensures that new lists get ids above `id`.
    pub(super) fn reserve(&mut self, id: AclId) {
        self.highest = self.highest.max(id);
    }

    /// The highest id assigned or reserved so far.
    pub(super) const fn highest(&self) -> AclId {
        self.highest
    }

    /// Increments a reference count. Unknown ids are ignored.
    pub(super) fn add_use(&mut self, id: AclId) {
        if let Some(entry) = self.lists.get_mut(&id) {
            entry.uses += 1;
        }
    }

    /// Decrements a reference count, and removes the list when it reaches 0.
    pub(super) fn drop_use(&mut self, id: AclId) {
        let Some(entry) = self.lists.get_mut(&id) else {
            return;
        };
        entry.uses = entry.uses.saturating_sub(1);
        if entry.uses == 0 {
            self.remove(id);
        }
    }

    fn remove(&mut self, id: AclId) {
        if let Some(entry) = self.lists.get(&id) {
            let list = entry.list.clone();
            self.lists.remove_mut(&id);
            self.ids.remove_mut(&*list);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_lives_from_the_first_use_to_the_last_and_never_comes_back() {
        let mut table = AclTable::new();
        let (read, open) = ([Acl::world(1)], Acl::open());
        assert_eq!(table.take(&read), AclId(1));
        assert_eq!(table.take(&open), AclId(2));
        assert_eq!(table.take(&open), AclId(2));
        assert_eq!((table.uses(AclId(2)), table.len()), (2, 2));
        table.drop_use(AclId(2));
        table.drop_use(AclId(2));
        assert_eq!(table.get(AclId(2)), None);
        assert_eq!(table.take(&open), AclId(3));
        assert_eq!(table.get(AclId::OPEN).map(|list| list.to_vec()), Some(open));
    }

    #[test]
    fn a_loaded_table_continues_after_its_highest_number() {
        let mut table = AclTable::new();
        table.insert_raw(AclId(7), Acl::open().into());
        table.insert_raw(AclId(3), [Acl::world(1)].into());
        assert_eq!(table.take(&Acl::open()), AclId(7));
        assert_eq!(table.take(&[Acl::world(2)]), AclId(8));
        table.purge_unused();
        let ids: Vec<AclId> = table.iter().map(|(id, _)| id).collect();
        assert_eq!(ids, [AclId(7), AclId(8)]);
    }

    #[test]
    fn numbers_that_the_table_lacks_are_not_counted() {
        let mut table = AclTable::new();
        table.add_use(AclId(9));
        table.drop_use(AclId(9));
        assert_eq!(table, AclTable::new());
    }
}

//! The names of a znode's children.
//!
//! Most znodes have no child or one, and a B-tree's smallest node has room for sixteen. So a znode
//! holds only a pointer, and gets a set with its second child.

use std::borrow::Borrow;
use std::cmp::Ordering;
use std::fmt;
use std::sync::Arc;

use imbl::OrdSet;

/// A sorted set of names. Clones share them.
#[derive(Clone, Default)]
pub struct Children(Option<Arc<Names>>);

#[derive(Clone)]
enum Names {
    One(ChildName),
    Many(OrdSet<ChildName>),
}

impl Children {
    pub fn len(&self) -> usize {
        match self.0.as_deref() {
            None => 0,
            Some(Names::One(_)) => 1,
            Some(Names::Many(names)) => names.len(),
        }
    }

    pub const fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    pub fn contains(&self, name: &str) -> bool {
        match self.0.as_deref() {
            None => false,
            Some(Names::One(only)) => only.as_str() == name,
            Some(Names::Many(names)) => names.contains(name),
        }
    }

    /// The names in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &str> {
        self.names().map(ChildName::as_str)
    }

    pub(crate) fn names(&self) -> impl DoubleEndedIterator<Item = &ChildName> {
        let (one, many) = match self.0.as_deref() {
            None => (None, None),
            Some(Names::One(only)) => (Some(only), None),
            Some(Names::Many(names)) => (None, Some(names)),
        };
        one.into_iter().chain(many.into_iter().flatten())
    }

    /// A name that is listed twice counts once. Sorted names take linear time.
    pub(super) fn of(mut names: impl ExactSizeIterator<Item = ChildName>) -> Self {
        let names = match names.len() {
            0 | 1 => names.next().map(Names::One),
            _ => Some(Names::Many(names.collect())),
        };
        Self(names.map(Arc::new))
    }

    pub(super) fn insert(&mut self, name: ChildName) {
        let Some(names) = self.0.as_mut().map(Arc::make_mut) else {
            self.0 = Some(Arc::new(Names::One(name)));
            return;
        };
        if let Names::One(only) = names {
            *names = Names::Many(OrdSet::unit(only.clone()));
        }
        if let Names::Many(names) = names {
            names.insert(name);
        }
    }

    pub(super) fn remove(&mut self, name: &str) {
        if self.len() == 1 && self.contains(name) {
            self.0 = None;
        } else if let Some(Names::Many(names)) = self.0.as_mut().map(Arc::make_mut) {
            names.remove(name);
        }
    }
}

impl PartialEq for Children {
    fn eq(&self, other: &Self) -> bool {
        let is_shared = self.0.as_ref().map(Arc::as_ptr) == other.0.as_ref().map(Arc::as_ptr);
        is_shared || self.len() == other.len() && self.iter().eq(other.iter())
    }
}

impl Eq for Children {}

impl fmt::Debug for Children {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.iter()).finish()
    }
}

/// The last component of a path. It shares the path's memory, and compares as the name alone.
#[derive(Clone, Debug)]
pub(crate) struct ChildName {
    path: Arc<str>,
    start: usize,
}

impl ChildName {
    pub(super) fn of(path: Arc<str>) -> Self {
        let slash = path.bytes().rposition(|byte| byte == b'/');
        let start = slash.map_or(0, |slash| slash + 1);
        Self { path, start }
    }

    pub(crate) fn as_str(&self) -> &str {
        &self.path[self.start..]
    }
}

impl Borrow<str> for ChildName {
    fn borrow(&self) -> &str {
        self.as_str()
    }
}

impl Ord for ChildName {
    fn cmp(&self, other: &Self) -> Ordering {
        self.as_str().cmp(other.as_str())
    }
}

impl PartialOrd for ChildName {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for ChildName {
    fn eq(&self, other: &Self) -> bool {
        self.as_str() == other.as_str()
    }
}

impl Eq for ChildName {}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::base::rng::{Dice, Subject};
    use crate::seeds;

    #[test]
    fn children_behave_as_a_set_of_names_and_leave_their_clones_alone() {
        let mut dice = Dice::new(seeds::first(1), Subject::Network);
        let (mut children, mut model) = (Children::default(), BTreeSet::new());
        let child = |name: &str| ChildName::of(format!("/parent/{name}").into());
        for _ in 0..2_000 {
            let (before, model_before) = (children.clone(), model.clone());
            let name = ["a", "b", "é"][dice.between(0, 2) as usize];
            if dice.between(0, 1) == 0 {
                children.insert(child(name));
                model.insert(name);
            } else {
                children.remove(name);
                model.remove(name);
            }
            assert!(children.iter().eq(model.iter().copied()));
            assert!(before.iter().rev().eq(model_before.iter().rev().copied()));
            assert_eq!(children.len(), model.len());
            assert_eq!(children.is_empty(), model.is_empty());
            assert_eq!(children.contains("a"), model.contains("a"));
            assert_eq!(children == before, model == model_before);
            assert_eq!(children, Children::of(model.iter().copied().map(child)));
        }
    }
}

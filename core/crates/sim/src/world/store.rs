//! An external store that the holder of a lock writes to.
//!
//! ZooKeeper can tell a client that it holds a lock, but cannot stop it from acting after it has lost the lock. The
//! client may have been paused while its session expired. Only the store can prevent that, if every write carries a
//! token that grows from holder to holder. A store with *fencing* rejects a token that is lower than one it has seen.
//!
//! It is simpler than a real store: a write takes no time and is never lost.

use rpds::VectorSync;

use zablab_store::base::{ClientId, Instant};
use zablab_store::model::Zxid;

/// A write that reached the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StoreWrite {
    pub client: ClientId,
    /// The fencing token that the client presented.
    pub token: Zxid,
    pub at: Instant,
    /// False when it was refused.
    pub accepted: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExternalStore {
    fencing: bool,
    writes: VectorSync<StoreWrite>,
    highest: Option<Zxid>,
    in_order: bool,
    refused: u32,
}

impl Default for ExternalStore {
    fn default() -> Self {
        Self {
            fencing: false,
            writes: VectorSync::new_sync(),
            highest: None,
            in_order: true,
            refused: 0,
        }
    }
}

impl ExternalStore {
    /// Whether the store rejects a write whose token is lower than one it has seen.
    pub const fn fencing(&self) -> bool {
        self.fencing
    }

    /// The highest fencing token that the store has seen.
    pub const fn highest(&self) -> Option<Zxid> {
        self.highest
    }

    /// False once the store has accepted a write with a lower token than an earlier write had. In that case two clients acted
    /// as the lock's holder at the same time.
    pub const fn is_in_order(&self) -> bool {
        self.in_order
    }

    /// All writes that reached the store, oldest first.
    pub fn writes(&self) -> impl Iterator<Item = &StoreWrite> {
        self.writes.iter()
    }

    /// The last write that reached the store.
    pub fn last(&self) -> Option<&StoreWrite> {
        self.writes.last()
    }

    /// The numbers of accepted and of rejected writes.
    pub fn counts(&self) -> (u32, u32) {
        let all = u32::try_from(self.writes.len()).unwrap_or(u32::MAX);
        (all - self.refused, self.refused)
    }

    pub(super) const fn set_fencing(&mut self, fencing: bool) {
        self.fencing = fencing;
    }

    /// Records a write and returns whether it was accepted.
    pub(super) fn write(&mut self, client: ClientId, token: Zxid, at: Instant) -> bool {
        let old = self.highest.is_some_and(|highest| token < highest);
        let accepted = !(old && self.fencing);
        self.refused += u32::from(!accepted);
        self.in_order &= !(old && accepted);
        self.highest = self.highest.max(Some(token));
        self.writes.push_back_mut(StoreWrite {
            client,
            token,
            at,
            accepted,
        });
        accepted
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn write(store: &mut ExternalStore, client: u16, token: i64) -> bool {
        store.write(ClientId(client), Zxid(token), Instant::ZERO)
    }

    #[test]
    fn without_fencing_an_old_token_is_taken_and_noted() {
        let mut store = ExternalStore::default();
        assert!(write(&mut store, 0, 5) && write(&mut store, 1, 9) && store.is_in_order());
        assert!(write(&mut store, 0, 5));
        assert!(!store.is_in_order());
        assert_eq!(store.counts(), (3, 0));
        assert_eq!(store.highest(), Some(Zxid(9)));
    }

    #[test]
    fn with_fencing_an_old_token_is_refused_and_the_same_one_is_not() {
        let mut store = ExternalStore::default();
        store.set_fencing(true);
        assert!(write(&mut store, 0, 5) && write(&mut store, 0, 5) && write(&mut store, 1, 9));
        assert!(!write(&mut store, 0, 5));
        assert!(write(&mut store, 1, 9) && store.is_in_order());
        assert_eq!(store.counts(), (4, 1));
        assert!(store.last().is_some_and(|last| last.accepted));
    }
}

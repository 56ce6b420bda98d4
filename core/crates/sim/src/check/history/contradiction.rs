//! Contradictions in client histories: their kind, and the operations involved.

use std::fmt;

use zablab_store::model::Zxid;

/// Identifies an operation in error messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OperationName {
    pub client: String,
    /// Its index in the client's history.
    pub entry: u32,
    pub word: &'static str,
    /// The request's path, or empty if it has none.
    pub path: String,
    /// The zxid of a write, or of the state that a read saw.
    pub zxid: Option<Zxid>,
}

/// How two operations contradict each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ContradictionKind {
    /// The first operation was answered before the second, a write, was sent, but that write does not have a higher zxid.
    RealTime,
    /// A session's writes were not executed in request order.
    WriteOrder,
    /// A session's replies did not arrive in request order.
    ReplyOrder,
    /// A reply reflects an older state (a lower zxid) than an earlier reply in the same session.
    WentBack,
    /// A reply reflects a state that lacks an earlier write of the same session.
    OwnWriteUnseen,
    /// A read after a sync misses a write that was confirmed before the sync was sent.
    StaleAfterSync,
    /// Two different writes were answered with the same zxid.
    SameZxid,
    /// A write's reply differs from what the reference model of the tree gives at that zxid.
    WrongResult,
    /// A read's reply differs from what the reference model of the tree gives at that zxid.
    WrongRead,
    /// When the tree is read back at the end of the run, a reply differs from the reference model, for example because a
    /// confirmed write is missing.
    Lost,
    /// A node that should exist was not read back at the end of the run.
    NotReadBack,
    /// A client got a reply to a write, but that write is not among the committed transactions.
    Uncommitted,
    /// The zxid in a write's reply belongs to another request in the committed order.
    Misplaced,
    /// The committed order has a write that no client requested.
    Unasked,
    /// The client got no reply to a write, and the result in the committed transaction differs from what the reference model of
    /// the tree gives.
    WrongRecord,
    /// An event arrived without a matching watch, or arrived twice.
    UnwatchedEvent,
    /// A read shows a new state before the watch on the old state has fired.
    MissedEvent,
    /// A watch event's zxid is out of range. It must be above the zxid of the read that set the watch, and not above the zxid of
    /// the first read that shows the change.
    EventOutOfPlace,
}

/// One contradiction in what the clients saw.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contradiction {
    pub kind: ContradictionKind,
    /// The operation that `second` contradicts. `None` if no such operation can be named, for example because `second`
    /// contradicts the initial state, or a transaction that no client requested.
    pub first: Option<OperationName>,
    /// The inconsistent operation. `None` if the fault is not in a reply, as with an unexpected watch event or a node that
    /// was not read back.
    pub second: Option<OperationName>,
    /// The values involved, for the error message.
    pub detail: String,
}

impl Contradiction {
    pub(super) fn of(kind: ContradictionKind, first: OperationName, second: OperationName) -> Self {
        Self {
            kind,
            first: Some(first),
            second: Some(second),
            detail: String::new(),
        }
    }
}

impl fmt::Display for OperationName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (client, entry) = (&self.client, self.entry);
        write!(f, "{client}#{entry} {} {}", self.word, self.path)?;
        match self.zxid {
            Some(zxid) => write!(f, " at {zxid}"),
            None => Ok(()),
        }
    }
}

impl fmt::Display for Contradiction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}", self.kind)?;
        for named in [&self.first, &self.second].into_iter().flatten() {
            write!(f, "; {named}")?;
        }
        match self.detail.as_str() {
            "" => Ok(()),
            detail => write!(f, "; {detail}"),
        }
    }
}

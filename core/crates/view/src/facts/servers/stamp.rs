//! Identifies the write that a transaction carries out, independently of its zxid.

use zablab_store::base::Mix;
use zablab_store::model::Record;

/// A hash of the parts of a transaction that are the same on every server, even in protocols where
/// each server assigns its own zxid.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stamp(pub(crate) u64);

impl Stamp {
    /// Two transactions have the same stamp when they carry out the same write.
    pub fn of(record: &Record) -> Self {
        let (header, body) = (&record.txn.header, &record.txn.body);
        let mix = Mix::new()
            .add(header.session.0 as u64)
            .add(header.cxid as u64)
            .add(header.time_ms as u64);
        // Transactions that a server creates itself all have cxid 0 (the cxid is the client's request number). Several can
        // also have the same time, such as deletions of container znodes. So hash the type and path too, to tell them apart.
        let mix = match header.cxid {
            0 => mix
                .add(body.type_code() as u64)
                .bytes(body.path().unwrap_or_default().as_bytes()),
            _ => mix,
        };
        Self(mix.value())
    }
}

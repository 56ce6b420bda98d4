//! What tells the transactions of two writes apart, whatever their zxids are.

use zablab_store::base::Mix;
use zablab_store::model::Record;

/// A hash of those parts of a transaction that every server keeps, also where each gives it a zxid of its own.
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
        // All that a server asks for by itself has the cxid 0, and it may delete several containers in one millisecond.
        let mix = match header.cxid {
            0 => mix
                .add(body.type_code() as u64)
                .bytes(body.path().unwrap_or_default().as_bytes()),
            _ => mix,
        };
        Self(mix.value())
    }
}

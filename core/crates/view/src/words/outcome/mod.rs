//! How a run has turned out, in sentences: whether the ensemble can commit, and what became of the writes that were open.

mod gone;
mod service;
mod write;

use zablab_store::base::Duration;
use zablab_store::phrase::Phrase;

pub use self::write::{OpenWrites, WriteOutcome};
pub(crate) use self::write::{backups_with, server_names};
pub use crate::facts::service::Service;

/// A duration in milliseconds, or from one second on in tenths of seconds.
pub fn lasting(time: Duration) -> Phrase {
    match time.as_ms() {
        ms @ ..1_000 => phrase!("{ms} ms", "{ms} 毫秒"; ms = ms.max(1)),
        ms => {
            let tenths = (ms + 50) / 100;
            phrase!("{s} s", "{s} 秒"; s = format!("{}.{}", tenths / 10, tenths % 10))
        }
    }
}

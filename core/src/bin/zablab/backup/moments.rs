//! Prints the times of backups and of their transactions.

use zablab_core::base::calendar::DateTime;
use zablab_core::model::Zxid;

use super::chain::Chain;

/// A time in a form that `--before` accepts.
pub fn utc(ms: i64) -> String {
    let DateTime {
        year,
        month,
        day,
        time: [hour, minute, second],
        ms,
        ..
    } = DateTime::of_ms(ms);
    format!("{year:04}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}.{ms:03}Z")
}

/// A zxid of a chain with its time, as closely as the manifests give that.
pub fn described(chain: &Chain, zxid: Zxid) -> String {
    let latest = chain.latest_ms(zxid);
    let time = match chain.earliest_ms(zxid) {
        Some(earliest) if earliest >= latest => utc(earliest),
        Some(earliest) => format!("between {} and {}", utc(earliest), utc(latest)),
        None => format!("before {}", utc(latest)),
    };
    format!("{zxid:#x} ({time})")
}

/// A length of time, rounded down to the largest unit of which it has two or more.
pub fn span(ms: u64) -> String {
    let units = [
        (86_400_000, "days"),
        (3_600_000, "hours"),
        (60_000, "minutes"),
        (1_000, "seconds"),
    ];
    let (size, unit) = units
        .into_iter()
        .find(|(size, _)| ms / size >= 2)
        .unwrap_or((1, "ms"));
    format!("{} {unit}", ms / size)
}

//! Durations in sentences, and beside the figures of a panel.

use zablab_store::base::Duration;
use zablab_store::phrase::Phrase;
pub use zablab_store::phrase::exactly;

/// A duration in milliseconds, or from one second on in tenths of seconds.
pub fn lasting(time: Duration) -> Phrase {
    exactly(Duration::from_ms(match time.as_ms() {
        ms @ ..1_000 => ms.max(1),
        ms => (ms + 50) / 100 * 100,
    }))
}

/// The length of a stretch in which nothing happens, so that fractions would only distract.
pub(crate) fn roughly(time: Duration) -> Phrase {
    match time.as_ms() {
        ..2_000 => lasting(time),
        ms => phrase!("{s} seconds", "{s} 秒"; s = (ms + 500) / 1_000),
    }
}

/// A figure for a panel, the same in both languages: `265 ms`, `1.01 s` or `11 min 20 s`.
pub(crate) fn measured(time: Duration) -> String {
    match time.as_ms() {
        ms @ ..1_000 => format!("{ms} ms"),
        ms @ ..60_000 => format!("{}.{:02} s", ms / 1_000, ms % 1_000 / 10),
        ms => format!("{} min {} s", ms / 60_000, ms / 1_000 % 60),
    }
}

/// Microseconds as the run's clock shows them: `1.256 s`.
pub(crate) fn clock(us: u64) -> String {
    format!("{}.{:03} s", us / 1_000_000, us / 1_000 % 1_000)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_chosen_duration_keeps_its_digits_and_a_measured_one_is_rounded() {
        for (us, exact, rounded) in [
            (0, "0 ms", "1 ms"),
            (1_500, "1.5 ms", "1 ms"),
            (1_050_000, "1.05 s", "1.1 s"),
            (2_000_000, "2 s", "2 s"),
            (120_000_000, "2 min", "2 min"),
        ] {
            assert_eq!(exactly(Duration(us)).text().en, exact);
            assert_eq!(lasting(Duration(us)).text().en, rounded);
        }
    }
}

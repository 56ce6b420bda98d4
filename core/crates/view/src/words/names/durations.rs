//! Durations in sentences, and beside the figures of a panel.

use zablab_store::base::Duration;
use zablab_store::phrase::Phrase;

/// A duration that someone has chosen, such as a delay or a timeout: `200 ms`, `1.25 s`, `2 min`.
pub fn exactly(time: Duration) -> Phrase {
    const MINUTE: u64 = 60_000_000;
    const HOUR: u64 = 60 * MINUTE;
    match time.as_us() {
        us @ ..1_000_000 => phrase!("{n} ms", "{n} 毫秒"; n = decimal(us, 3)),
        us if us.is_multiple_of(HOUR) => phrase!("{n} h", "{n} 小时"; n = us / HOUR),
        us if us.is_multiple_of(MINUTE) => phrase!("{n} min", "{n} 分钟"; n = us / MINUTE),
        us => phrase!("{n} s", "{n} 秒"; n = decimal(us, 6)),
    }
}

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

/// Moves the point of `count` to the left by `places`, and writes no zeros at the end.
fn decimal(count: u64, places: u32) -> String {
    match places {
        0 => count.to_string(),
        _ if count.is_multiple_of(10) => decimal(count / 10, places - 1),
        _ => {
            let (unit, width) = (10_u64.pow(places), places as usize);
            format!("{}.{:0width$}", count / unit, count % unit)
        }
    }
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

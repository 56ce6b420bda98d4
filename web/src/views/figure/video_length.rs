//! Finds out whether a recorded video lost its end, which happens if the encoder falls behind.
//!
//! The times are read from the file, because the content security policy that the page supports
//! lets no `<video>` load it.

/// An animation ends with a pause of this length, so a video without it still shows every move.
const TOLERANCE_MS: u64 = 1_500;

/// A file that is not understood passes, so that an unknown browser can still save videos.
pub(super) fn is_too_short(video: &[u8], wanted_ms: u32) -> bool {
    length_ms(video).is_some_and(|length| length + TOLERANCE_MS < u64::from(wanted_ms))
}

fn length_ms(video: &[u8]) -> Option<u64> {
    match video {
        [] => Some(0),
        [0x1a, 0x45, 0xdf, 0xa3, ..] => webm_ms(video),
        _ => mp4_ms(video),
    }
}

/// The time of the last frame. Recorders use the format's default unit, the millisecond.
fn webm_ms(mut rest: &[u8]) -> Option<u64> {
    // These ids lack the bit that gives their width.
    const SEGMENT: u64 = 0x0853_8067;
    const CLUSTER: u64 = 0x0f43_b675;
    const TIMESTAMP: u64 = 0x67;
    const BLOCK_GROUP: u64 = 0x20;
    const BLOCK: u64 = 0x21;
    const SIMPLE_BLOCK: u64 = 0x23;
    let (mut cluster, mut last) = (0, 0);
    // If no frame was encoded, Chromium writes zeros after the header.
    while let [1..=255, ..] = rest {
        let (id, size) = (variable_number(&mut rest)?, variable_number(&mut rest)?);
        if matches!(id, SEGMENT | CLUSTER | BLOCK_GROUP) {
            continue;
        }
        let mut body = rest.split_off(..usize::try_from(size).ok()?)?;
        if id == TIMESTAMP {
            cluster = number(body);
        } else if matches!(id, BLOCK | SIMPLE_BLOCK) {
            let _track = variable_number(&mut body)?;
            last = cluster + number(body.get(..2)?);
        }
    }
    Some(last)
}

/// The end of the last frame in a fragmented MP4 with one track.
fn mp4_ms(mut rest: &[u8]) -> Option<u64> {
    const HAS_DURATIONS: u64 = 0x100;
    const FIELDS_OF_RUN: u64 = 0x005;
    const FIELDS_OF_FRAME: u64 = 0xf00;
    let (mut ticks_per_second, mut ticks) = (0, None);
    while !rest.is_empty() {
        let (size, kind) = rest.split_off(..8)?.split_at(4);
        let size = match number(size) {
            1 => number(rest.split_off(..8)?).checked_sub(16)?,
            size => size.checked_sub(8)?,
        };
        if matches!(kind, b"moov" | b"trak" | b"mdia" | b"moof" | b"traf") {
            continue;
        }
        let body = rest.split_off(..usize::try_from(size).ok()?)?;
        let field = |at: u32| body.chunks(4).nth(at as usize).map(number);
        if kind == b"mdhd" {
            // Version 1 has two longer dates before this field.
            ticks_per_second = field(if body.starts_with(&[1]) { 5 } else { 3 })?;
        } else if kind == b"tfdt" {
            ticks = Some(number(body.get(4..)?));
        } else if kind == b"trun" {
            let flags = field(0).filter(|flags| flags & HAS_DURATIONS != 0)?;
            let first = 2 + (flags & FIELDS_OF_RUN).count_ones();
            let step = (flags & FIELDS_OF_FRAME).count_ones();
            for frame in 0..field(1)? as u32 {
                *ticks.get_or_insert(0_u64) += field(first + frame * step)?;
            }
        }
    }
    (ticks? * 1_000).checked_div(ticks_per_second)
}

/// The leading zeros of the first byte count the bytes that follow it.
fn variable_number(rest: &mut &[u8]) -> Option<u64> {
    let width = rest.first()?.leading_zeros() as usize + 1;
    Some(number(rest.split_off(..width)?) & ((1 << (7 * width)) - 1))
}

fn number(bytes: &[u8]) -> u64 {
    bytes
        .iter()
        .fold(0, |sum, byte| (sum << 8) | u64::from(*byte))
}

#[cfg(test)]
mod tests {
    use super::is_too_short;

    /// Each browser recorded a canvas for two seconds, which was painted every 500 ms.
    #[wasm_bindgen_test::wasm_bindgen_test(unsupported = test)]
    fn a_recording_may_lack_only_the_last_pause() {
        for video in [
            &include_bytes!("recordings/chromium.webm")[..],
            include_bytes!("recordings/chromium.mp4"),
            include_bytes!("recordings/firefox.webm"),
        ] {
            assert!(!is_too_short(video, 2_900) && is_too_short(video, 3_600));
        }
        assert!(is_too_short(b"\x1a\x45\xdf\xa3\x80\0\0\0", 2_000));
        let later_fragment = b"\0\0\0\x10tfdt\0\0\0\0\x01\0\0\0";
        let video = [
            &include_bytes!("recordings/chromium.mp4")[..],
            later_fragment,
        ];
        assert!(!is_too_short(&video.concat(), 9_000));
        assert!(is_too_short(b"", 2_000) && !is_too_short(b"another format", 2_000));
    }
}

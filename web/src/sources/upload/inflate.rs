//! Decompresses data in portions that are small enough for one animation frame.
//!
//! The browser's `DecompressionStream` is not used, because it fails on any data after the first gzip member. Such data is
//! common: BSD tar pads its output to a pipe with zeros, and `bgzip` or concatenating files with `cat` gives several
//! members.

use std::io::{self, Write};

use flate2::write::{DeflateDecoder, GzDecoder};

/// The first bytes of a gzip member.
pub(super) const GZIP: &[u8] = b"\x1f\x8b";
/// A portion ends after this many decompressed bytes. The limit is on the output because the zeros of a preallocated
/// transaction log expand a thousandfold.
const PORTION: usize = 1 << 20;

/// The compression format and the decoder's state.
pub(super) enum Inflating {
    Stored,
    /// Inside a deflated file of a zip archive.
    Deflate(DeflateDecoder<Vec<u8>>),
    /// Inside a gzip member.
    Gzip(Box<GzDecoder<Vec<u8>>>),
    /// After a gzip member, where zeros or another one may follow.
    Between,
    /// After the last gzip member, in trailing bytes that are not gzip.
    LeftOver,
}

impl Inflating {
    pub(super) fn gzip() -> Self {
        Self::Gzip(Box::new(GzDecoder::new(Vec::new())))
    }

    pub(super) fn deflate() -> Self {
        Self::Deflate(DeflateDecoder::new(Vec::new()))
    }

    /// Decompresses a portion into `out`, and returns how many input bytes it consumed.
    pub(super) fn push(&mut self, packed: &[u8], out: &mut Vec<u8>) -> io::Result<usize> {
        let mut rest = packed;
        while !rest.is_empty() && out.len() < PORTION {
            rest = &rest[self.take(rest, out)?..];
        }
        Ok(packed.len() - rest.len())
    }

    /// Ends the decompression. Returns the output that the decoder still held, or an error if a gzip member is cut off or
    /// has a wrong checksum.
    pub(super) fn finish(&mut self) -> io::Result<Vec<u8>> {
        let out = match self {
            Self::Deflate(decoder) => decoder.try_finish().map(|()| decoder.get_mut())?,
            Self::Gzip(decoder) => decoder.try_finish().map(|()| decoder.get_mut())?,
            Self::Stored | Self::Between | Self::LeftOver => return Ok(Vec::new()),
        };
        Ok(std::mem::take(out))
    }

    pub(super) const fn left_bytes_over(&self) -> bool {
        matches!(self, Self::LeftOver)
    }

    fn take(&mut self, packed: &[u8], out: &mut Vec<u8>) -> io::Result<usize> {
        match self {
            Self::Stored => out.extend_from_slice(packed),
            Self::Deflate(decoder) => {
                let taken = decoder.write(packed)?;
                out.append(decoder.get_mut());
                if taken > 0 {
                    return Ok(taken);
                }
            }
            Self::Gzip(decoder) => {
                let taken = decoder.write(packed)?;
                out.append(decoder.get_mut());
                // The decoder consumes no more input once its gzip member has ended.
                if taken == 0 {
                    out.append(&mut self.finish()?);
                    *self = Self::Between;
                }
                return Ok(taken);
            }
            Self::Between => {
                let zeros = packed.iter().take_while(|byte| **byte == 0).count();
                match &packed[zeros..] {
                    [] => {}
                    // The second magic byte may only arrive with the next piece.
                    next if next.starts_with(GZIP) || next == &GZIP[..1] => *self = Self::gzip(),
                    _ => *self = Self::LeftOver,
                }
                return Ok(zeros);
            }
            Self::LeftOver => {}
        }
        Ok(packed.len())
    }
}

#[cfg(test)]
pub(super) mod tests {
    use flate2::Compression;
    use flate2::write::GzEncoder;

    use super::*;

    pub(in crate::sources::upload) fn gzipped(bytes: &[u8]) -> Vec<u8> {
        let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
        encoder.write_all(bytes).expect("in memory");
        encoder.finish().expect("in memory")
    }

    /// Decompresses `packed` in pieces of `piece` bytes. Returns the output and whether there were trailing bytes, or `None`
    /// if the data is damaged.
    fn unpacked(packed: &[u8], piece: usize) -> Option<(Vec<u8>, bool)> {
        let (mut inflating, mut all, mut rest) = (Inflating::gzip(), Vec::new(), packed);
        while !rest.is_empty() {
            let mut out = Vec::new();
            let taken = inflating.push(&rest[..piece.min(rest.len())], &mut out);
            assert!(out.len() < 2 * PORTION);
            rest = &rest[taken.ok()?..];
            all.extend(out);
        }
        all.extend(inflating.finish().ok()?);
        Some((all, inflating.left_bytes_over()))
    }

    #[wasm_bindgen_test::wasm_bindgen_test(unsupported = test)]
    fn members_and_padding_are_read_however_the_bytes_come() {
        let (one, empty, two) = (gzipped(b"one "), gzipped(b""), gzipped(b"two"));
        let packed = [&one[..], &empty, &[0; 700], &two, &[0; 9]].concat();
        for piece in [1, 2, 13, 10_000] {
            let read = |tail: &[u8]| unpacked(&[&packed, tail].concat(), piece);
            assert_eq!(read(b""), Some((b"one two".to_vec(), false)));
            assert_eq!(read(b"logout\n"), Some((b"one two".to_vec(), true)));
        }
    }

    #[wasm_bindgen_test::wasm_bindgen_test(unsupported = test)]
    fn zeros_come_in_portions() {
        let zeros = vec![0; 3 * PORTION];
        assert!(unpacked(&gzipped(&zeros), usize::MAX) == Some((zeros, false)));
    }

    #[wasm_bindgen_test::wasm_bindgen_test(unsupported = test)]
    fn a_cut_or_a_wrong_checksum_is_an_error() {
        let mut packed = gzipped(b"some bytes of a log");
        for cut in 0..packed.len() {
            assert_eq!(unpacked(&packed[..cut], 5), None, "{cut}");
        }
        let checksum = packed.len() - 8;
        packed[checksum] ^= 1;
        assert_eq!(unpacked(&packed, 5), None);
        assert_eq!(unpacked(&[&packed[..], &[0; 9]].concat(), 5), None);
    }
}

//! Verifies the checksums ("seals") of a snapshot while its bytes are streamed. The diagram shows the end of a snapshot file, with
//! the size of each section in bytes.
//!
//! ```text
//!   … nodes "/" │ seal 1 │ zxid version digest │ seal 2 │ zxid │ seal 3
//!                 13       20                    13       8      13
//! ```
//! Each seal is the checksum of everything before it. The last bytes of a file therefore show which
//! sections it has: a position holds a seal if the checksum stored there is correct. The digest
//! section names the last transaction whose effects may be in the file.
//!
//! Nodes are not parsed. A file with valid seals may still have invalid content, which recovery
//! detects.

use simd_adler32::Adler32;

use crate::model::Zxid;

/// The size of a seal in bytes: a checksum and the string `"/"` after it.
const SEAL: usize = 13;
/// The size of the digest section.
const DIGEST: usize = 20;
/// The size of the last-processed-zxid section, added in 3.9.
const LAST_PROCESSED: usize = 8;
/// The maximum distance from the first seal to the end of the file.
const TAIL: usize = SEAL + DIGEST + SEAL + LAST_PROCESSED + SEAL;
/// The string `"/"` in Jute encoding.
const SLASH: [u8; 5] = [0, 0, 0, 1, b'/'];

/// The running checksum and the last bytes of a streamed snapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Seals {
    /// The Adler-32 of everything before `tail`.
    sum: u32,
    tail: Vec<u8>,
}

impl Default for Seals {
    fn default() -> Self {
        Self {
            sum: Adler32::new().finish(),
            tail: Vec::new(),
        }
    }
}

impl Seals {
    /// Feeds in the next bytes of the file.
    pub(super) fn pass(&mut self, bytes: &[u8]) {
        let (front, back) = bytes.split_at(bytes.len().saturating_sub(TAIL));
        let mut sum = Adler32::from_checksum(self.sum);
        if front.is_empty() {
            self.tail.extend_from_slice(back);
            let gone = self.tail.len().saturating_sub(TAIL);
            sum.write(&self.tail[..gone]);
            self.tail.drain(..gone);
        } else {
            sum.write(&self.tail);
            sum.write(front);
            self.tail.clear();
            self.tail.extend_from_slice(back);
        }
        self.sum = sum.finish();
    }

    /// Returns the zxid of the digest section, if there is one. Fails if the last seal is wrong.
    pub(super) fn finish(&self) -> Result<Option<Zxid>, ()> {
        if !self.is_seal(SEAL) {
            return Err(());
        }
        let third = SEAL + LAST_PROCESSED + SEAL;
        let digest_ends = match self.is_seal(third) {
            true => third,
            false => SEAL,
        };
        let digest = digest_ends + DIGEST;
        Ok(match self.is_seal(digest + SEAL) {
            true => self.long(digest).map(Zxid),
            false => None,
        })
    }

    /// Whether a valid checksum starts `before_end` bytes before the end.
    fn is_seal(&self, before_end: usize) -> bool {
        let Some(at) = self.tail.len().checked_sub(before_end) else {
            return false;
        };
        let mut sum = Adler32::from_checksum(self.sum);
        sum.write(&self.tail[..at]);
        self.long(before_end) == Some(i64::from(sum.finish()))
            && self.tail[at + 8..].starts_with(&SLASH)
    }

    fn long(&self, before_end: usize) -> Option<i64> {
        let at = self.tail.len().checked_sub(before_end)?;
        let bytes = self.tail[at..].first_chunk::<8>()?;
        Some(i64::from_be_bytes(*bytes))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::Epoch;
    use crate::storage::snapshot;
    use crate::tree::Database;

    fn seals(bytes: &[u8], piece: usize) -> Result<Option<Zxid>, ()> {
        let mut seals = Seals::default();
        bytes.chunks(piece).for_each(|piece| seals.pass(piece));
        seals.finish()
    }

    #[test]
    fn the_digest_is_found_however_the_bytes_come() {
        let mut db = Database::new();
        db.last_zxid = Zxid::new(Epoch(1), 9);
        let whole = snapshot::whole(&db);
        let without_third = &whole[..whole.len() - SEAL - LAST_PROCESSED];
        let without_digest = &without_third[..without_third.len() - SEAL - DIGEST];
        for piece in [1, 7, TAIL, 1_000] {
            assert_eq!(seals(&whole, piece), Ok(Some(db.last_zxid)));
            assert_eq!(seals(without_third, piece), Ok(Some(db.last_zxid)));
            assert_eq!(seals(without_digest, piece), Ok(None));
            assert_eq!(seals(&whole[..whole.len() - 1], piece), Err(()));
        }
        for at in 0..whole.len() {
            let mut flipped = whole.clone();
            flipped[at] ^= 4;
            assert_eq!(seals(&flipped, 100), Err(()), "byte {at}");
        }
    }
}

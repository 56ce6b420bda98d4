//! A student's identity: the name or student number typed in, and the hashes of it that choose the student's homework.

use zablab_store::base::Text;

const NAME_CHARS_MAX: usize = 80;

/// The unaccented letter for each character from U+00C0 onward, or a dot if there is none.
const PLAIN_LETTERS: &[u8] = b"aaaaaa.ceeeeiiii.nooooo..uuuuy..aaaaaa.ceeeeiiii.nooooo..uuuuy.yaaaaaaccccccccdd..eeeeeeeeeegggg\
    gggghh..iiiiiiiii...jjkk.llllll....nnnnnn...oooooo..rrrrrrsssssssstttt..uuuuuuuuuuuuwwyyyzzzzzz.";

/// A student, identified by a normalized form of the typed name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Student {
    name: String,
    key: String,
}

impl Student {
    /// # Errors
    /// If the name has no letter or digit, or is too long.
    pub fn named(typed: &str) -> Result<Self, Text> {
        let name = one_line(typed);
        let key: String = name.chars().flat_map(plain).collect();
        if key.is_empty() {
            return Err(text!(
                "A name needs at least one letter or digit.",
                "姓名或学号至少要有一个文字或数字。"
            ));
        }
        if name.chars().count() > NAME_CHARS_MAX {
            return Err(text!(
                "A name has at most {most} characters.",
                "姓名或学号最多 {most} 个字符。"; most = NAME_CHARS_MAX
            ));
        }
        Ok(Self { name, key })
    }

    /// The name as it was typed, with its whitespace collapsed.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The normalized name. It is the same for spellings that differ only in case, accents, spaces, punctuation or character
    /// width.
    pub(crate) fn key(&self) -> &str {
        &self.key
    }

    /// Hashes the normalized name together with `purpose`, to choose a variant or a seed. Grading old hand-ins depends on the
    /// result, so it must never change.
    pub(super) fn draw(&self, purpose: &str) -> u64 {
        hash([&self.key, purpose])
    }
}

/// FNV-1a with the SplitMix64 finalizer, so that student numbers which differ in one digit get unrelated hashes. The engine's own
/// hash is not used, because it may change between releases and this one must not.
pub(super) fn hash<'a>(words: impl IntoIterator<Item = &'a str>) -> u64 {
    let bytes = words.into_iter().flat_map(|it| it.bytes().chain([0xff]));
    let sum = bytes.fold(0xcbf2_9ce4_8422_2325, |sum: u64, byte| {
        (sum ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3)
    });
    let sum = (sum ^ (sum >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let sum = (sum ^ (sum >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    sum ^ (sum >> 31)
}

/// Collapses whitespace, and removes control characters and bidirectional overrides that could disturb a terminal.
pub(super) fn one_line(text: &str) -> String {
    let is_invisible = |it: char| {
        it.is_control()
            || matches!(it, '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{feff}')
    };
    let words = text
        .split_whitespace()
        .map(|it| it.replace(is_invisible, ""));
    let words: Vec<String> = words.filter(|it| !it.is_empty()).collect();
    words.join(" ")
}

/// Maps a full-width character to its ASCII form.
pub(super) fn half_width(sign: char) -> char {
    match sign {
        '\u{ff01}'..='\u{ff5e}' => char::from((u32::from(sign) - 0xfee0) as u8),
        _ => sign,
    }
}

fn plain(sign: char) -> impl Iterator<Item = char> {
    let place = (sign as usize).checked_sub(0xc0);
    let sign = match place.and_then(|at| PLAIN_LETTERS.get(at)) {
        Some(letter) if *letter != b'.' => char::from(*letter),
        _ => half_width(sign),
    };
    sign.to_lowercase().filter(|it| it.is_alphanumeric())
}

//! The width of a text, from a table, so that a layout needs no browser and is the same everywhere.
//!
//! The page scales every font until its digits are 0.56 em wide. Each entry is the widest of Arial, Noto Sans and DejaVu Sans
//! at that scale, in hundredths of an em.

/// The widths of the ASCII characters from space to tilde.
#[rustfmt::skip]
const REGULAR: [u8; 95] = [
    28, 36, 41, 74, 56, 90, 72, 24, 35, 35, 54, 74, 28, 34, 28, 37, 56, 56, 56, 56, 56, 56, 56, 56, 56, 56, 30, 30, 74, 74, 74, 56,
    103, 67, 67, 73, 73, 67, 62, 79, 73, 33, 51, 67, 56, 89, 75, 79, 67, 79, 73, 67, 62, 73, 67, 95, 67, 67, 62, 35, 37, 35, 74, 56,
    44, 56, 61, 51, 61, 56, 34, 61, 61, 26, 26, 53, 26, 92, 61, 60, 61, 61, 41, 51, 36, 61, 52, 77, 52, 52, 51, 56, 54, 56, 74,
];
#[rustfmt::skip]
const BOLD: [u8; 95] = [
    28, 37, 48, 68, 56, 90, 74, 26, 37, 37, 54, 68, 31, 34, 31, 41, 56, 56, 56, 56, 56, 56, 56, 56, 56, 56, 34, 34, 68, 68, 68, 62,
    98, 73, 73, 73, 73, 67, 62, 79, 75, 38, 56, 73, 62, 93, 80, 79, 67, 79, 73, 67, 62, 74, 67, 95, 67, 67, 62, 37, 41, 37, 68, 56,
    41, 59, 62, 56, 62, 58, 38, 62, 65, 30, 30, 61, 30, 96, 65, 62, 62, 62, 45, 56, 43, 65, 56, 84, 57, 56, 51, 58, 54, 58, 68,
];

/// The size and weight of a text.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Font {
    pub(crate) size: f32,
    pub(crate) is_bold: bool,
}

pub const fn regular(size: f32) -> Font {
    Font {
        size,
        is_bold: false,
    }
}

pub const fn bold(size: f32) -> Font {
    Font {
        size,
        is_bold: true,
    }
}

impl Font {
    pub fn width(self, text: &str) -> f32 {
        let table = if self.is_bold { &BOLD } else { &REGULAR };
        let hundredths = |c: char| match c {
            ' '..='~' => u32::from(table[c as usize - 32]),
            '·' | '‘' | '’' => 33,
            '–' | '“' | '”' => 56,
            '\u{a0}'..='\u{52f}' => 80,
            // Chinese characters are square, and emoji are somewhat wider.
            '\u{1f000}'.. => 130,
            _ => 102,
        };
        text.chars().map(hundredths).sum::<u32>() as f32 * self.size / 100.0
    }

    /// The first non-empty text that fits into `room`, or an empty string if none does.
    pub(crate) fn fitting<T: AsRef<str>>(self, room: f32, texts: &[T]) -> String {
        let mut texts = texts.iter().map(AsRef::as_ref);
        let found = texts.find(|it| !it.is_empty() && self.width(it) <= room);
        found.unwrap_or_default().to_owned()
    }

    /// Returns the text, cut off with an ellipsis if it is wider than `room`. This is for texts that have no shorter form,
    /// such as names that users chose.
    pub fn shortened(self, room: f32, text: &str) -> String {
        if self.width(text) <= room {
            return text.to_owned();
        }
        let ends = text.char_indices().map(|(at, _)| at).skip(1);
        let fits = ends.take_while(|end| self.width(&text[..*end]) + self.width("…") <= room);
        fits.last()
            .map_or_else(String::new, |end| format!("{}…", &text[..end]))
    }

    /// For a text that ends with a znode's value. Binary numbers differ in their last digits, so
    /// those stay.
    pub(crate) fn shortened_value(self, room: f32, text: &str, is_binary: bool) -> String {
        if !is_binary || self.width(text) <= room {
            return self.shortened(room, text);
        }
        let end = &text[text.char_indices().nth_back(3).map_or(0, |(at, _)| at)..];
        let end = end.trim_prefix("00");
        match self.shortened(room - self.width(end), text) {
            start if start.is_empty() => self.fitting(room, &[format!("…{end}")]),
            start => start + end,
        }
    }
}

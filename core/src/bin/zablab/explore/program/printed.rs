//! Collects what the user's program prints, and searches it for the texts that decide a run.

use std::collections::{BTreeSet, VecDeque};

use zablab_core::base::Text;
use zablab_core::text;

use super::shortened;

/// This much is kept of the beginning of the output, and as much of its end.
const KEPT_BYTES: usize = 512 << 10;
const SHOWN_LINES: usize = 20;
const SHOWN_WIDTH: usize = 200;

/// Standard output and standard error, in the order in which they were written.
#[derive(Default)]
pub struct Printed {
    head: Vec<u8>,
    left_out: usize,
    tail: VecDeque<u8>,
    searches: Vec<Search>,
}

/// It reads the output as it comes, because the middle of a long one is not kept.
struct Search {
    text: String,
    is_required: bool,
    is_found: bool,
    /// The latest bytes, in which the text may have begun.
    window: Vec<u8>,
}

impl Search {
    fn add(&mut self, bytes: &[u8]) {
        self.window.extend(bytes);
        self.is_found |= String::from_utf8_lossy(&self.window).contains(&self.text);
        self.window
            .drain(..self.window.len().saturating_sub(self.text.len()));
    }
}

impl Printed {
    pub fn new(required: &[String], forbidden: &[String]) -> Self {
        let search = |text: &String, is_required| Search {
            text: text.clone(),
            is_required,
            is_found: false,
            window: Vec::new(),
        };
        let forbidden = forbidden.iter().map(|text| search(text, false));
        let required = required.iter().map(|text| search(text, true));
        Self {
            searches: forbidden.chain(required).collect(),
            ..Self::default()
        }
    }

    pub fn add(&mut self, bytes: &[u8]) {
        for search in &mut self.searches {
            search.add(bytes);
        }
        let (head, tail) = bytes.split_at(bytes.len().min(KEPT_BYTES - self.head.len()));
        self.head.extend(head);
        self.tail.extend(tail);
        let excess = self.tail.len().saturating_sub(KEPT_BYTES);
        self.tail.drain(..excess);
        self.left_out = self.left_out.saturating_add(excess);
    }

    pub fn bytes(&self) -> Vec<u8> {
        let mut bytes = self.head.clone();
        if self.left_out > 0 {
            bytes.extend(format!("\n[zablab left out {} bytes]\n", self.left_out).bytes());
        }
        bytes.extend(&self.tail);
        bytes
    }

    pub fn last_lines(&self) -> Vec<String> {
        let bytes = self.bytes();
        let output = String::from_utf8_lossy(&bytes);
        let last: Vec<&str> = output.trim_end().lines().rev().take(SHOWN_LINES).collect();
        last.iter()
            .rev()
            .map(|line| shortened(line, SHOWN_WIDTH))
            .collect()
    }

    /// The last line that `usual` lacks, since that is likely to show what a fault has caused.
    /// If there is none, it is the last line of all.
    pub fn telling_line(&self, usual: &Self) -> Option<String> {
        let [output, usual] =
            [self, usual].map(|it| String::from_utf8_lossy(&it.bytes()).into_owned());
        let usual: BTreeSet<&str> = usual.lines().map(str::trim_end).collect();
        let mut lines = output
            .lines()
            .map(str::trim_end)
            .filter(|line| !line.is_empty());
        let unusual = lines.clone().rfind(|line| !usual.contains(line));
        Some(shortened(
            unusual.or_else(|| lines.next_back())?,
            SHOWN_WIDTH,
        ))
    }

    /// A clause that names a text which is missing or forbidden.
    pub fn objection(&self) -> Option<Text> {
        let failed = self
            .searches
            .iter()
            .find(|search| search.is_found != search.is_required)?;
        let text = shortened(&failed.text, SHOWN_WIDTH);
        Some(match failed.is_required {
            true => text!("the program never prints \"{text}\"", "程序始终没有输出“{text}”"; text),
            false => text!("the program prints \"{text}\"", "程序输出了“{text}”"; text),
        })
    }
}

pub fn quoted(last_lines: &[String]) -> Option<Text> {
    let lines: String = last_lines
        .iter()
        .flat_map(|line| ["\n  | ", line])
        .collect();
    let heading = text!("Its output ends with:", "程序最后的输出：");
    (!lines.is_empty()).then(|| heading.map(|heading| heading.to_owned() + &lines))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_telling_line_may_be_far_from_the_end_and_is_otherwise_the_last() {
        let printed = |text: &str| {
            let mut printed = Printed::default();
            printed.add(text.as_bytes());
            printed
        };
        let usual = printed("begun\nsaved\nEOFError\n");
        let long = format!(
            "retry\nConnectionLoss\n\n{}",
            "EOFError\n".repeat(SHOWN_LINES)
        );
        for (output, line) in [
            (&*long, Some("ConnectionLoss")),
            ("begun\nEOFError\n\n", Some("EOFError")),
            ("\n", None),
        ] {
            assert_eq!(printed(output).telling_line(&usual).as_deref(), line);
        }
    }

    #[test]
    fn a_text_is_found_across_reads_and_where_the_output_is_not_kept() {
        let mut printed = Printed::new(&[], &["异常".to_owned()]);
        printed.add(&vec![0xff; KEPT_BYTES]);
        for byte in "异常".bytes() {
            assert!(printed.objection().is_none());
            printed.add(&[byte]);
        }
        printed.add(&vec![b'.'; KEPT_BYTES]);
        assert!(printed.objection().is_some());
        assert!(!String::from_utf8_lossy(&printed.bytes()).contains("异常"));
    }
}

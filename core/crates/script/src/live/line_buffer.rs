//! Splits text that arrives in arbitrary pieces into lines, whichever line ends it has.

#[derive(Clone, Debug, Default)]
pub(super) struct LineBuffer {
    text: String,
    /// Where the next line begins.
    start: usize,
    /// No line ends between `start` and here, so a long line is searched only once.
    searched: usize,
    is_after_return: bool,
}

impl LineBuffer {
    pub(super) fn push(&mut self, text: &str) {
        if self.start > self.text.len() / 2 {
            self.text.drain(..self.start);
            self.searched -= std::mem::take(&mut self.start);
        }
        self.text.push_str(text);
    }

    /// The next line that has its line end.
    pub(super) fn next_line(&mut self) -> Option<&str> {
        loop {
            let rest = &self.text.as_bytes()[self.searched..];
            let Some(length) = rest.iter().position(|it| matches!(it, b'\n' | b'\r')) else {
                self.searched = self.text.len();
                return None;
            };
            let line = self.start..self.searched + length;
            let is_return = rest[length] == b'\r';
            let ends_crlf = self.is_after_return && line.is_empty() && !is_return;
            self.is_after_return = is_return;
            (self.start, self.searched) = (line.end + 1, line.end + 1);
            if !ends_crlf {
                return Some(&self.text[line]);
            }
        }
    }

    /// The text that no call of `next_line` has returned.
    pub(super) fn rest(&self) -> &str {
        &self.text[self.start..]
    }
}

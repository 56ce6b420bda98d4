//! A progress bar for reading large files. It appears only on a terminal, and only once the command has run for a while.

use std::io::{self, IsTerminal};
use std::sync::LazyLock;
use std::time::{Duration, Instant};

use indicatif::{ProgressBar, ProgressStyle};

const TEMPLATE: &str = "[{bar:24}] {percent:>3}%  {wide_msg}";
const DELAY: Duration = Duration::from_secs(2);

/// When the first bar was made. The delay counts from then, because a command may read many files that each take little time.
static START: LazyLock<Instant> = LazyLock::new(Instant::now);

pub struct ReadProgress {
    what: String,
    /// When the bar appears, or `None` if standard error is no terminal.
    due: Option<Instant>,
    bar: Option<ProgressBar>,
}

impl ReadProgress {
    pub fn new(what: &str) -> Self {
        Self {
            what: what.to_owned(),
            due: io::stderr().is_terminal().then(|| *START + DELAY),
            bar: None,
        }
    }

    /// Starts over for another file, without changing when the bar is due.
    pub fn begin(&mut self, what: &str) {
        what.clone_into(&mut self.what);
        if let Some(bar) = self.bar.take() {
            bar.finish_and_clear();
        }
    }

    pub fn tell(&mut self, done: u64, all: u64) {
        if self.due.is_none_or(|due| Instant::now() < due) {
            return;
        }
        let bar = self.bar.get_or_insert_with(|| {
            let style = ProgressStyle::with_template(TEMPLATE).expect("the template is valid");
            let bar = ProgressBar::new(all).with_style(style.progress_chars("#."));
            bar.with_message(self.what.clone())
        });
        if bar.length() != Some(all) {
            bar.set_length(all);
        }
        bar.set_position(done);
    }

    /// Clears the bar's line for other output. The bar comes back if nothing more is printed for a while.
    pub fn hide(&mut self) {
        if let Some(bar) = self.bar.take() {
            bar.finish_and_clear();
        }
        self.due = self.due.map(|_| Instant::now() + DELAY);
    }
}

impl Drop for ReadProgress {
    fn drop(&mut self) {
        self.hide();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_bar_appears_when_it_is_due_and_waits_again_after_other_output() {
        let mut progress = ReadProgress::new("snapshot.1");
        progress.due = None;
        progress.tell(1, 10);
        assert!(progress.bar.is_none());

        let before = Instant::now();
        progress.due = Some(before);
        progress.tell(3, 12);
        let shown = progress.bar.as_ref().map(|it| (it.position(), it.length()));
        assert_eq!(shown, Some((3, Some(12))));

        progress.hide();
        assert!(progress.bar.is_none());
        assert!(progress.due >= Some(before + DELAY));
    }
}

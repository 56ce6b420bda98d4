//! The progress bar of `backup` on standard error, with bytes, speed and remaining time.

use std::fmt;
use std::io::{self, IsTerminal, Write};

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressState, ProgressStyle, TermLike};

const TEMPLATE: &str = "[{bar:24}] {numbers}  {wide_msg}";
const DRAWS_PER_SECOND: u8 = 10;
const MEGABYTE: f64 = 1e6;

pub struct CopyProgress {
    bar: ProgressBar,
    is_shown: bool,
    /// True while the bar is drawn and its line has not been ended with a newline.
    is_open: bool,
}

impl CopyProgress {
    /// The bar is shown if standard error is a terminal, or if it is `forced`. A resumed backup passes the bytes that
    /// it has already copied as `before`, so that they do not count for the speed.
    pub fn new(forced: bool, before: u64) -> Self {
        let numbers = move |state: &ProgressState, out: &mut dyn fmt::Write| {
            let _ = out.write_str(&numbers(state, before));
        };
        let style = ProgressStyle::with_template(TEMPLATE).expect("the template is valid");
        let style = style.with_key("numbers", numbers).progress_chars("#.");
        Self {
            bar: ProgressBar::hidden().with_style(style),
            is_shown: forced || io::stderr().is_terminal(),
            is_open: false,
        }
    }

    /// Shows the bytes that are done, their total, and the name of the current file or backup.
    pub fn tell(&mut self, (done, all): (u64, u64), what: &str) {
        if !self.is_shown {
            return;
        }
        if self.bar.message() != what {
            self.bar.set_message(what.to_owned());
        }
        if !std::mem::replace(&mut self.is_open, true) {
            self.bar.set_draw_target(draw_target());
        }
        self.bar.update(|state| {
            state.set_len(all);
            state.set_pos(done);
        });
    }

    /// Draws the final state and ends the line.
    pub fn end(&mut self, progress: (u64, u64), what: &str) {
        self.tell(progress, what);
        // Unlike `finish`, `abandon` does not move the bar to 100%.
        self.bar.abandon();
        self.close();
    }

    /// Leaves the bar as it is and ends its line, so that the next message has a line of its own.
    pub fn close(&mut self) {
        if std::mem::take(&mut self.is_open) {
            self.bar.set_draw_target(ProgressDrawTarget::hidden());
            eprintln!();
        }
    }
}

impl Drop for CopyProgress {
    fn drop(&mut self) {
        self.close();
    }
}

fn numbers(state: &ProgressState, before: u64) -> String {
    let (done, all) = (state.pos(), state.len().unwrap_or_default());
    // Show at most 99% until the end. The total grows as files are found, so all known bytes can be done while work remains.
    let limit = if state.is_finished() { 100 } else { 99 };
    let percent = (100 * done).checked_div(all).unwrap_or(100).min(limit);
    let speed = done.saturating_sub(before) as f64 / state.elapsed().as_secs_f64().max(0.001);
    let left = all.saturating_sub(done) as f64 / speed.max(1.0);
    format!(
        "{percent:>3}%  {:.1} of {:.1} MB  {:.0} MB/s  {left:.0} s left",
        done as f64 / MEGABYTE,
        all as f64 / MEGABYTE,
        speed / MEGABYTE,
    )
}

fn draw_target() -> ProgressDrawTarget {
    let terminal = ProgressDrawTarget::stderr_with_hz(DRAWS_PER_SECOND);
    match terminal.is_hidden() {
        true => ProgressDrawTarget::term_like_with_hz(Box::new(PlainStderr), DRAWS_PER_SECOND),
        false => terminal,
    }
}

/// A draw target for standard error when it is a pipe, a file or a dumb terminal, where `indicatif` would draw nothing. It writes
/// no escape codes: the bar has one line, so a carriage return is the only cursor movement needed.
#[derive(Debug)]
struct PlainStderr;

impl TermLike for PlainStderr {
    fn width(&self) -> u16 {
        100
    }

    fn move_cursor_up(&self, _: usize) -> io::Result<()> {
        Ok(())
    }

    fn move_cursor_down(&self, _: usize) -> io::Result<()> {
        Ok(())
    }

    fn move_cursor_right(&self, _: usize) -> io::Result<()> {
        Ok(())
    }

    fn move_cursor_left(&self, _: usize) -> io::Result<()> {
        Ok(())
    }

    fn write_line(&self, line: &str) -> io::Result<()> {
        writeln!(io::stderr(), "{line}")
    }

    fn write_str(&self, text: &str) -> io::Result<()> {
        io::stderr().write_all(text.as_bytes())
    }

    fn clear_line(&self) -> io::Result<()> {
        self.write_str("\r")
    }

    fn flush(&self) -> io::Result<()> {
        io::stderr().flush()
    }
}

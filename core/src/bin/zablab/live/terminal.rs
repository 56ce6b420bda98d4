//! Standard input and output. Each has a thread, so that the ensemble runs on when a pipe is full, empty or closed.

use std::io::{self, BufRead, Read, Write};
use std::thread;
use std::time::Duration;

use tokio::runtime::Handle;
use tokio::sync::{mpsc, oneshot};

use super::line::{self, LINE_BYTES_MAX, Line, Source};
use crate::output;

pub const USAGE: &str =
    "Type a line of script, such as `crash 1 power`, or `help` for more. Ctrl-C ends the run.";
const HELP: &str = "\
crash 3 power                          S3 falls silent; with `process`, it closes its connections
restart 3                              S3 starts again
until synced 3 within=10s              wait until it serves
cut 1 c1                               cut a link; `heal` repairs all
c1 drop                                break a connection, and keep its session
expire c1                              end a session
lose next reply op=create path=/lock/  the create succeeds, but its client is not told
The manual's page on scripts has all lines. Ctrl-C ends the run.";
const WAITING: &str = "Waiting. Further lines begin when this one is done or has timed out.";
const WAITING_TEXTS_MAX: usize = 1024;
const FLUSH_TIMEOUT: Duration = Duration::from_secs(2);

enum Job {
    Print(String),
    Flush(oneshot::Sender<()>),
}

#[derive(Clone)]
pub struct Terminal {
    json: bool,
    jobs: mpsc::Sender<Job>,
}

impl Terminal {
    pub fn new(json: bool) -> Self {
        let (jobs, mut waiting) = mpsc::channel(WAITING_TEXTS_MAX);
        thread::spawn(move || {
            while let Some(job) = waiting.blocking_recv() {
                match job {
                    Job::Print(text) if json => {
                        _ = io::stderr().write_all(printable(&text).as_bytes());
                    }
                    Job::Print(text) => _ = output::print(&printable(&text)),
                    Job::Flush(done) => _ = done.send(()),
                }
            }
        });
        Self { json, jobs }
    }

    /// Prints a text for people. It is dropped if nobody has read the earlier ones.
    pub fn notify(&self, text: String) {
        let _ = self.jobs.try_send(Job::Print(text));
    }

    pub async fn flush(&self) {
        let (done, flushed) = oneshot::channel();
        let _ = tokio::time::timeout(FLUSH_TIMEOUT, async {
            let _ = self.jobs.send(Job::Flush(done)).await;
            flushed.await
        })
        .await;
    }

    /// Performs and answers the lines of standard input one after the other, until it ends.
    pub fn read_lines(&self, ensemble: mpsc::Sender<Line>) {
        let (Self { json, jobs }, runtime) = (self.clone(), Handle::current());
        thread::spawn(move || {
            while let Some(bytes) = next_line().filter(|_| !ensemble.is_closed()) {
                if !json {
                    let typed = bytes.trim_ascii().to_ascii_lowercase();
                    if matches!(&*typed, b"help" | b"?") {
                        let _ = jobs.blocking_send(Job::Print(HELP.to_owned()));
                        continue;
                    }
                    if typed.starts_with(b"until ") {
                        let _ = jobs.blocking_send(Job::Print(WAITING.to_owned()));
                    }
                }
                let answer =
                    runtime.block_on(line::perform(&bytes, Source::StandardInput, &ensemble));
                if json {
                    let _ = output::print_json(&answer);
                } else if !bytes.trim_ascii().is_empty() {
                    let _ = jobs.blocking_send(Job::Print(match answer.error {
                        None => format!("ok: {}", answer.line),
                        Some(_) if matches!(&*answer.line, "quit" | "exit") => {
                            format!("error: that is no line of script. {USAGE}")
                        }
                        Some(why) => format!("error: {why}"),
                    }));
                }
            }
        });
    }
}

/// Of a line that is too long, this keeps only enough to reject it.
fn next_line() -> Option<Vec<u8>> {
    #[cfg(unix)]
    wait_for_foreground();
    let (mut input, mut bytes) = (io::stdin().lock(), Vec::new());
    let mut limited = input.by_ref().take(LINE_BYTES_MAX as u64 + 1);
    limited.read_until(b'\n', &mut bytes).ok()?;
    if bytes.len() > LINE_BYTES_MAX && !bytes.ends_with(b"\n") {
        input.skip_until(b'\n').ok()?;
    }
    (!bytes.is_empty()).then_some(bytes)
}

/// The system stops a background job, such as `zablab live &`, as soon as it reads from its terminal.
#[cfg(unix)]
fn wait_for_foreground() {
    use rustix::{process::getpgrp, termios::tcgetpgrp};

    while tcgetpgrp(io::stdin()).is_ok_and(|foreground| foreground != getpgrp()) {
        thread::sleep(Duration::from_millis(250));
    }
}

/// Ends the line, and replaces the characters with which a client's path or value could control the terminal.
fn printable(text: &str) -> String {
    let is_odd = |c: char| c.is_control() && !matches!(c, '\n' | '\t');
    text.replace(is_odd, "\u{fffd}") + "\n"
}

//! Standard input and output. Each has a thread, so that the ensemble runs on when a pipe is full, empty or closed.

use std::io::{self, BufRead, BufReader, Read, Stdin, Write};
use std::thread;
use std::time::Duration;

use tokio::runtime::Handle;
use tokio::sync::{mpsc, oneshot};
use zablab_core::live::Answer;
use zablab_core::scenario::decode_lossy;

use super::line::{self, LINE_BYTES_MAX, Line, Reply, Source};
use crate::output;

pub const USAGE: &str =
    "Type a line of script, such as `crash 1 power`, or `help` for more. Ctrl-C ends the run.";
const HELP: &str = "\
status                                 who leads, the names of the sessions, and the armed faults
crash 3 power                          S3 falls silent; with `process`, it closes its connections
crash leader power                     the same for whichever server leads
restart 3                              S3 starts again
until synced 3 within=10s              wait until it serves
cut 1 c1                               cut a link; `heal` repairs all
partition c1 1,2,3                     cut off c1 and every new session
c1 drop                                break a connection, and keep its session
expire c1                              end a session
lose next reply op=create path=/lock/  the create succeeds, but its client is not told
expect struck                          check that every armed fault has struck
The manual's page on scripts has all lines. Ctrl-C ends the run.";
const WAITING: &str = "Waiting. Further lines begin when this one is done or has timed out.";
const NO_HISTORY: &str =
    "the arrow keys do not work here; for a history, start `rlwrap zablab live`";
const WAITING_TEXTS_MAX: usize = 1024;
const FLUSH_TIMEOUT: Duration = Duration::from_secs(2);

enum TerminalRequest {
    Print(String),
    Warn(String),
    Flush(oneshot::Sender<()>),
}

#[derive(Clone)]
pub struct Terminal {
    json: bool,
    jobs: mpsc::Sender<TerminalRequest>,
}

impl Terminal {
    pub fn new(json: bool) -> Self {
        let (jobs, mut waiting) = mpsc::channel(WAITING_TEXTS_MAX);
        thread::spawn(move || {
            while let Some(job) = waiting.blocking_recv() {
                match job {
                    TerminalRequest::Print(text) if !json => _ = output::print(&printable(&text)),
                    TerminalRequest::Print(text) | TerminalRequest::Warn(text) => {
                        _ = io::stderr().write_all(printable(&text).as_bytes());
                    }
                    TerminalRequest::Flush(done) => _ = done.send(()),
                }
            }
        });
        Self { json, jobs }
    }

    /// Prints nothing, for an ensemble that nobody watches.
    pub fn silent() -> Self {
        let (jobs, _) = mpsc::channel(1);
        Self { json: true, jobs }
    }

    /// Prints a text for people. It is dropped if nobody has read the earlier ones.
    pub fn notify(&self, text: String) {
        let _ = self.jobs.try_send(TerminalRequest::Print(text));
    }

    /// Like `notify`, but on standard error also without `--json`.
    pub fn warn(&self, text: String) {
        let _ = self.jobs.try_send(TerminalRequest::Warn(text));
    }

    pub fn is_silent(&self) -> bool {
        self.jobs.is_closed()
    }

    pub async fn flush(&self) {
        let (done, flushed) = oneshot::channel();
        let _ = tokio::time::timeout(FLUSH_TIMEOUT, async {
            let _ = self.jobs.send(TerminalRequest::Flush(done)).await;
            flushed.await
        })
        .await;
    }

    /// Performs and answers the lines of standard input one after the other, until it ends.
    pub fn read_lines(&self, ensemble: mpsc::Sender<Line>) {
        let (terminal, runtime) = (self.clone(), Handle::current());
        thread::spawn(move || {
            let mut input = BufReader::new(io::stdin());
            while let Some(bytes) = next_line(&mut input).filter(|_| !ensemble.is_closed()) {
                let reply = runtime.block_on(terminal.reply_to(&bytes, &ensemble));
                if terminal.json {
                    let _ = output::print_json(&reply);
                } else if !bytes.trim_ascii().is_empty() {
                    let _ = terminal.jobs.blocking_send(TerminalRequest::Print(
                        match (reply.status, reply.answer.error) {
                            (Some(status), _) => status.to_string(),
                            (None, None) if reply.warning.is_some() => {
                                format!("ok: {} (but that session has ended)", reply.answer.line)
                            }
                            (None, None) => format!("ok: {}", reply.answer.line),
                            (None, Some(why)) => format!("error: {why}"),
                        },
                    ));
                }
            }
        });
    }

    async fn reply_to(&self, bytes: &[u8], ensemble: &mpsc::Sender<Line>) -> Reply {
        let typed = decode_lossy(bytes);
        let typed = typed.trim();
        let done = || {
            Reply::from(Answer {
                ok: true,
                line: typed.to_owned(),
                error: None,
                error_zh: None,
            })
        };
        match &*typed.to_ascii_lowercase() {
            "status" => Reply {
                status: line::status(ensemble).await,
                ..done()
            },
            "help" | "?" => {
                self.notify(HELP.to_owned());
                done()
            }
            "quit" | "exit" => line::failure(typed, format!("that is no line of script. {USAGE}")),
            keys if keys.starts_with('\u{1b}') => line::failure(typed, NO_HISTORY.to_owned()),
            script => {
                if !self.json && script.starts_with("until ") {
                    let _ = self
                        .jobs
                        .send(TerminalRequest::Print(WAITING.to_owned()))
                        .await;
                }
                line::perform(bytes, Source::StandardInput, ensemble).await
            }
        }
    }
}

/// Of a line that is too long, this keeps only enough to reject it.
fn next_line(input: &mut BufReader<Stdin>) -> Option<Vec<u8>> {
    #[cfg(unix)]
    if input.buffer().is_empty() {
        wait_for_typing(input.get_ref());
    }
    let mut bytes = Vec::new();
    let mut limited = input.by_ref().take(LINE_BYTES_MAX as u64 + 1);
    limited.read_until(b'\n', &mut bytes).ok()?;
    if bytes.len() > LINE_BYTES_MAX && !bytes.ends_with(b"\n") {
        input.skip_until(b'\n').ok()?;
    }
    (!bytes.is_empty()).then_some(bytes)
}

/// The system stops a background job as soon as it reads from its terminal, and `bg` repeats a read
/// that Ctrl-Z has interrupted. So a read begins only in the foreground, and when it will not wait.
#[cfg(unix)]
fn wait_for_typing(input: &Stdin) {
    use rustix::event::{PollFd, PollFlags, poll};
    use rustix::{io::Errno, process::getpgrp, termios::tcgetpgrp};

    while poll(&mut [PollFd::new(input, PollFlags::IN)], None) == Err(Errno::INTR)
        || tcgetpgrp(input).is_ok_and(|foreground| foreground != getpgrp())
    {
        thread::sleep(Duration::from_millis(250));
    }
}

/// Ends the line, and replaces the characters with which a client's path or value could control the terminal.
fn printable(text: &str) -> String {
    let is_odd = |c: char| c.is_control() && !matches!(c, '\n' | '\t');
    text.replace(is_odd, "\u{fffd}") + "\n"
}

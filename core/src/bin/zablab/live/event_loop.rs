//! The loop that carries time, bytes and lines to the pure driver, and carries out what it returns.
//!
//! One task owns all sockets of the ensemble. So a line is answered only after the ports and connections reflect it.

use std::collections::BTreeMap;
use std::future::{pending, poll_fn};
use std::pin::pin;
use std::sync::Arc;

use tokio::sync::{mpsc, oneshot};
use tokio::task::yield_now;
use tokio::time::sleep_until;
use zablab_core::base::Duration;
use zablab_core::live::{Live, Output};

use super::clock::Clock;
use super::line::{self, Line, Reply, Source};
use super::page::PageServer;
use super::save::SaveFile;
use super::sockets::Sockets;
use super::terminal::Terminal;

/// Unread connections and lost ports are checked at least this often.
const SLEEP_MAX: Duration = Duration::from_s(1);

pub struct EventLoop {
    pub live: Live,
    pub sockets: Sockets,
    pub terminal: Terminal,
    pub page: Option<Arc<PageServer>>,
    pub save: Option<SaveFile>,
    /// Whether the lines of the run file stay in `live`, for the caller to take at the end.
    pub keeps_recording: bool,
}

/// The lines that have begun and are not answered yet.
#[derive(Default)]
struct OpenLines {
    last_ticket: u64,
    /// Standard input has no ticket, and sends one line at a time.
    running: BTreeMap<Option<u64>, oneshot::Sender<Reply>>,
    /// The latest warning of each running line. Standard error has them all.
    warnings: BTreeMap<Option<u64>, String>,
    done: Vec<(oneshot::Sender<Reply>, Reply)>,
}

impl OpenLines {
    fn begin(&mut self, line: Line, live: &mut Live) {
        let (source, text, answer) = match line {
            Line::Script {
                source,
                text,
                answer,
            } => (source, text, answer),
            Line::Status(answer) => return drop(answer.send(live.status())),
        };
        let ticket = match source {
            Source::StandardInput => {
                live.type_line(&text);
                None
            }
            Source::Page => {
                self.last_ticket += 1;
                live.submit(self.last_ticket, &text);
                Some(self.last_ticket)
            }
        };
        self.running.insert(ticket, answer);
    }
}

impl EventLoop {
    /// Serves until `stop`, and then ends the run file.
    pub async fn run<T>(
        &mut self,
        mut lines: mpsc::Receiver<Line>,
        stop: impl Future<Output = T>,
    ) -> T {
        let mut stop = pin!(stop);
        let mut clock = Clock::starting_at(self.live.now());
        let mut open = OpenLines::default();
        let stopped = loop {
            let now = self.live.now();
            let deadlines = self.sockets.deadlines(now).chain(self.live.next_due());
            let due = deadlines.fold(now + SLEEP_MAX, Ord::min);
            let mut line = None;
            tokio::select! {
                stopped = &mut stop => break stopped,
                () = sleep_until(clock.real_time_of(due)) => {}
                () = poll_fn(|context| self.sockets.poll_ready(context, &self.live)) => {}
                () = page_is_waiting(self.page.as_deref()) => self.live.want_news(),
                Some(next) = lines.recv() => line = Some(next),
            }
            self.live.advance_to(clock.read(due));
            self.sockets.read(&mut self.live);
            if let Some(line) = line {
                open.begin(line, &mut self.live);
            }
            self.carry_out(&mut open);
            // A client that always has more to say must not keep the runtime from polling the other sockets.
            yield_now().await;
        };
        self.live.finish();
        self.record();
        stopped
    }

    fn carry_out(&mut self, open: &mut OpenLines) {
        let mut outputs = self.live.take_outputs();
        loop {
            for output in outputs {
                match output {
                    Output::Send { socket, bytes } => self.sockets.send(socket, &bytes),
                    Output::Close { socket } => self.sockets.close(socket),
                    Output::Warning(text) => self.terminal.warn(text.en),
                    Output::Notice(text) => self.terminal.notify(text.en),
                    Output::LineWarning { ticket, text } => {
                        open.warnings.insert(ticket, text.en);
                    }
                    Output::Answer { ticket, answer } => {
                        let warning = open.warnings.remove(&ticket);
                        let reply = Reply {
                            warning,
                            ..answer.into()
                        };
                        let sender = open.running.remove(&ticket);
                        open.done.extend(sender.map(|it| (it, reply)));
                    }
                }
            }
            if let Err(why) = self.sockets.update_ports(&self.live) {
                for (_, reply) in &mut open.done {
                    *reply = line::failure(&reply.answer.line, why.clone());
                }
            }
            // Writing can end a connection or release its held requests, which may give further outputs.
            self.sockets.write(&mut self.live);
            outputs = self.live.take_outputs();
            if outputs.is_empty() {
                break;
            }
        }
        self.record();
        if !self.sockets.is_changing(&self.live) {
            for (sender, answer) in open.done.drain(..) {
                // The page that asked may have been closed.
                let _ = sender.send(answer);
            }
        }
    }

    fn record(&mut self) {
        if self.keeps_recording {
            return;
        }
        let lines = self.live.take_recorded();
        if lines.is_empty() {
            return;
        }
        if let Some(page) = &self.page {
            page.append(&lines);
        }
        if let Some(warning) = self.save.as_mut().and_then(|it| it.append(&lines)) {
            self.terminal.notify(warning);
        }
    }
}

async fn page_is_waiting(page: Option<&PageServer>) {
    match page {
        Some(page) => page.is_waiting().await,
        None => pending().await,
    }
}

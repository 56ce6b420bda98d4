//! The driver of a live run: it advances the world to the caller's time, and lets sockets and typed lines act between steps.

mod baseline;
mod late_commit;
mod notices;
mod purging;
mod requests;
mod sockets;
mod status;
mod strike;
mod typed_lines;
mod warnings;

use std::sync::Arc;

pub use self::baseline::{Baseline, RequestFinder};
use self::notices::Notices;
use self::purging::Purging;
pub use self::requests::ListedRequest;
use self::sockets::Sockets;
pub use self::status::RunStatus;
use self::strike::Strike;
pub use self::strike::{Miss, RequestFault};
pub use self::typed_lines::Answer;
use self::typed_lines::TypedLines;
use self::warnings::Warnings;
use super::format::{Limits, RunFileEnding};
use super::recorder::Recorder;
use super::set_up;
use crate::scenario::{Action, Images, Options, Problem, Program, Runner, ScriptError};
use zablab_sim::world::{Command, World};
use zablab_store::base::{Duration, Instant, Text};

/// One call of `advance_to` runs at most this many events, so that the caller stays responsive while it catches up.
const SLICE: u32 = 10_000;
/// How long after a step the page hears of it. The steps that follow at once then share its line in the file.
const NEWS_DELAY: Duration = Duration::from_ms(50);
/// How often the page hears that time passes, if nothing else happens.
const CLOCK_NEWS: Duration = Duration::from_s(1);

/// Something that the caller must do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Output {
    Send {
        socket: u64,
        bytes: Vec<u8>,
    },
    /// Closes a socket after the bytes that were sent to it.
    Close {
        socket: u64,
    },
    /// A line is done. It has no ticket if it came from [`Live::type_line`].
    Answer {
        ticket: Option<u64>,
        answer: Answer,
    },
    /// News for the person at the terminal.
    Notice(Text),
    /// News that decides what a test has proved, which belongs on standard error.
    Warning(Text),
    /// Repeats a warning that belongs to the coming answer with this ticket.
    LineWarning {
        ticket: Option<u64>,
        text: Text,
    },
}

/// A running ensemble that outside clients can connect to.
#[derive(Clone, Debug)]
pub struct Live {
    runner: Runner,
    recorder: Recorder,
    sockets: Sockets,
    strike: Strike,
    typed: TypedLines,
    notices: Notices,
    warnings: Warnings,
    /// `Some` once the recording has ended and the history is forgotten.
    purging: Option<Purging>,
    news_due: Option<Instant>,
    outputs: Vec<Output>,
}

impl Live {
    /// Plays `set_up`, and then on until the servers that can serve do. A false claim in it is an error.
    pub fn start(set_up: Program, images: Images, limits: Limits) -> Result<Self, ScriptError> {
        let typed = TypedLines::after(&set_up);
        let runner = Runner::new(Arc::new(set_up), Options::default());
        let mut runner = runner.with_images(images).without_causes();
        let mut recorder = Recorder::new(runner.world(), limits);
        set_up::play(&mut runner, &mut recorder)?;
        let mut live = Self {
            warnings: Warnings::after(runner.world()),
            runner,
            recorder,
            sockets: Sockets::default(),
            strike: Strike::default(),
            typed,
            notices: Notices::default(),
            purging: None,
            news_due: None,
            outputs: Vec::new(),
        };
        live.forget_history_at_limit();
        Ok(live)
    }

    /// Continues with the short delays of the default set-up. A script's own are long enough to be
    /// watched, which would make a real program's writes five times slower.
    pub fn shorten_delays(&mut self) {
        let (latency, fsync) = (set_up::LOCAL_LATENCY, set_up::SSD_FSYNC);
        self.perform(Command::Delays { latency, fsync })
            .expect("this command is never refused");
    }

    /// Writes the connect string into the run file, for the page to show.
    pub fn announce(&mut self, connect: &str) {
        self.recorder.announce(self.now(), connect);
    }

    pub fn world(&self) -> &World {
        self.runner.world()
    }

    /// The simulated time, which includes that of the set-up.
    pub fn now(&self) -> Instant {
        self.world().now()
    }

    /// When [`Self::advance_to`] next has something to do.
    pub fn next_due(&self) -> Option<Instant> {
        self.deadlines().chain(self.world().next_at()).min()
    }

    /// Lets time pass. After a long gap it stops early, and [`Self::next_due`] is then still before `to`.
    pub fn advance_to(&mut self, to: Instant) {
        for _ in 0..SLICE {
            let limit = self.deadlines().fold(to, Instant::min).max(self.now());
            if self.runner.step_towards(limit, &mut self.recorder) {
                self.after_step();
                self.react();
                continue;
            }
            self.close_stalled();
            self.repair_strike();
            self.react();
            if self.news_due.take_if(|due| *due <= limit).is_some() {
                self.recorder.mark(limit);
                self.forget_history_at_limit();
            }
            if limit >= to {
                return;
            }
        }
    }

    /// Asks for one more line in the run file soon, because a page has read all of it. A run that nobody watches thus writes
    /// nothing while it is idle.
    pub fn want_news(&mut self) {
        let delay = match self.recorder.has_unwritten_steps() {
            true => NEWS_DELAY,
            false => CLOCK_NEWS,
        };
        self.news_due
            .get_or_insert(self.recorder.written_until() + delay);
    }

    pub fn take_outputs(&mut self) -> Vec<Output> {
        std::mem::take(&mut self.outputs)
    }

    /// The lines that the run file has gained since the last call.
    pub fn take_recorded(&mut self) -> String {
        self.recorder.take()
    }

    /// Writes the last line of the run file, unless the limit has ended it before.
    pub fn finish(&mut self) {
        self.recorder.finish(self.now());
    }

    fn deadlines(&self) -> impl Iterator<Item = Instant> {
        self.typed
            .deadlines()
            .chain(self.sockets.next_deadline())
            .chain(self.strike.deadline())
            .chain(self.news_due)
    }

    /// Does all that is possible without more time. Waiting lines see the world after each request.
    fn react(&mut self) {
        self.continue_strike();
        self.continue_lines();
        while self.read_frame() {
            self.continue_lines();
        }
        while let Some(command) = self.purging.as_mut().and_then(Purging::next_command) {
            // A server that has died meanwhile refuses, and is purged after its next writes.
            self.perform(command).ok();
        }
    }

    fn perform(&mut self, command: Command) -> Result<(), Problem> {
        self.act(Action::Perform(Arc::new(command)))
    }

    fn act(&mut self, action: Action) -> Result<(), Problem> {
        let steps = self.world().steps();
        self.runner
            .act(action, &mut self.recorder)
            .map_err(|it| it.problem)?;
        if self.world().steps() > steps {
            self.after_step();
        }
        Ok(())
    }

    fn after_step(&mut self) {
        let timeline = self.runner.timeline();
        let (Some(step), world) = (timeline.last(), timeline.world()) else {
            return;
        };
        self.strike.observe(step, world);
        self.sockets.deliver(step, world, &mut self.outputs);
        self.notices.observe(step, timeline, &mut self.outputs);
        self.warnings.observe(step, world, &mut self.outputs);
        if let Some(purging) = &mut self.purging {
            purging.observe(step, world);
        }
        self.news_due = self.news_due.map(|due| due.min(step.at + NEWS_DELAY));
        self.forget_history_at_limit();
    }

    fn forget_history_at_limit(&mut self) {
        if !self.recorder.has_ended() || self.purging.is_some() {
            return;
        }
        self.purging = Some(Purging::default());
        self.runner.timeline_mut().forget_history();
        self.runner.forget_transactions();
        self.outputs.push(Output::Notice(text!(
            "{limit} The servers go on, but guarantees are no longer checked.",
            "{limit}服务器继续运行，但不再检查各项保证。"; limit = RunFileEnding::Limit.notice().unwrap_or_default()
        )));
    }
}

//! Starts the user's program, waits for its end, and collects what it prints.

use std::ffi::OsString;
use std::io::{self, PipeReader, Read};
use std::process::{Command, ExitStatus, Stdio};
use std::sync::{Arc, Mutex, PoisonError, mpsc};
use std::thread;
use std::time::{Duration, Instant};

use tokio::time::sleep;
use zablab_core::base::Text;
use zablab_core::text;

use super::descendants::Family;
use super::printed::Printed;
use super::{refusal, written};
use crate::args::ExploreOptions;
use crate::output::CliError;

pub const CONNECT_MARK: &str = "{connect}";
const POLL: Duration = Duration::from_millis(5);
/// A longer gap between two polls means that we were suspended, which is not the program's fault.
const GAP_MAX: Duration = Duration::from_secs(1);
/// The ensemble runs on for this long, to handle what the program sent without waiting.
const LINGER: Duration = Duration::from_millis(20);
/// A process that has escaped may hold the pipe open for ever.
const OUTPUT_TIMEOUT: Duration = Duration::from_secs(1);

#[derive(Clone, Copy)]
pub enum Exit {
    Status(ExitStatus),
    TimedOut(Duration),
}

impl Exit {
    pub fn code(self) -> Option<i32> {
        match self {
            Self::Status(status) => status.code(),
            Self::TimedOut(_) => None,
        }
    }

    fn text(self) -> Text {
        match (self, self.code()) {
            (_, Some(code)) => {
                text!("the program exits with {code}", "程序的退出码为 {code}"; code)
            }
            (Self::Status(status), None) => {
                text!("the program is ended by {status}", "程序被信号终止（{status}）"; status)
            }
            (Self::TimedOut(time), None) => {
                text!("the program still runs after {time}", "程序在 {time} 后仍未结束"; time = written(time))
            }
        }
    }
}

pub struct Ended {
    pub exit: Exit,
    pub took: Duration,
    pub output: Printed,
}

impl Ended {
    pub fn is_success(&self) -> bool {
        self.exit.code() == Some(0) && self.output.objection().is_none()
    }

    pub fn text(&self) -> Text {
        let objection = self
            .output
            .objection()
            .filter(|_| self.exit.code() == Some(0));
        objection.unwrap_or_else(|| self.exit.text())
    }
}

/// When this returns, the program and the processes that it started have been ended.
pub async fn run(
    options: &ExploreOptions,
    connect: &str,
    limit: Duration,
) -> Result<Ended, CliError> {
    let program = &options.program;
    let cannot_run = |error: io::Error| {
        refusal(&format!(
            "--program: cannot run {:?}: {error}; there is no shell, so give the command and its \
             arguments as separate words, such as --program python3 test.py",
            program[0]
        ))
    };
    let (mut family, pipe) = start(program, connect).map_err(cannot_run)?;
    let output = Printed::new(&options.must_print, &options.must_not_print);
    let output = Arc::new(Mutex::new(output));
    let end_of_output = collect(pipe, Arc::clone(&output));
    let (mut took, mut polled) = (Duration::ZERO, Instant::now());
    let exit = loop {
        match family.try_wait().map_err(cannot_run)? {
            Some(status) => break Exit::Status(status),
            None if took >= limit => break Exit::TimedOut(limit),
            None => sleep(POLL).await,
        }
        took += polled.elapsed().min(GAP_MAX);
        polled = Instant::now();
    };
    drop(family);
    // After a timeout the ensemble stops at once, so that the run file ends with the program stuck.
    if matches!(exit, Exit::Status(_)) {
        sleep(LINGER).await;
    }
    let _ = end_of_output.recv_timeout(OUTPUT_TIMEOUT);
    let output = std::mem::take(&mut *output.lock().unwrap_or_else(PoisonError::into_inner));
    Ok(Ended { exit, took, output })
}

fn start(program: &[OsString], connect: &str) -> io::Result<(Family, PipeReader)> {
    let filled = |argument: &OsString| match argument.to_str() {
        Some(text) => text.replace(CONNECT_MARK, connect).into(),
        None => argument.clone(),
    };
    let (reader, writer) = io::pipe()?;
    let mut command = Command::new(super::lookup::executable(&program[0]));
    command
        .args(program[1..].iter().map(filled))
        .env("ZABLAB_CONNECT", connect)
        // Otherwise, what a hanging Python program has printed would die in its buffer.
        .env("PYTHONUNBUFFERED", "1")
        .stdin(Stdio::null())
        .stdout(writer.try_clone()?)
        .stderr(writer);
    Ok((Family::start(&mut command)?, reader))
}

/// Reads on a thread, so that the program never waits for a full pipe.
fn collect(mut pipe: PipeReader, output: Arc<Mutex<Printed>>) -> mpsc::Receiver<()> {
    let (done, end_of_output) = mpsc::channel();
    thread::spawn(move || {
        let mut buffer = vec![0; 64 << 10];
        while let Ok(count @ 1..) = pipe.read(&mut buffer) {
            let mut output = output.lock().unwrap_or_else(PoisonError::into_inner);
            output.add(&buffer[..count]);
        }
        let _ = done.send(());
    });
    end_of_output
}

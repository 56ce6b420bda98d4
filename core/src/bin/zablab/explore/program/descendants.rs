//! Ends the processes of a run: when its program exits, at its timeout, and when we are stopped.

use std::collections::BTreeSet;
use std::process::{self, Child, Command, ExitStatus};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::{io, thread};

use super::refusal;
use crate::live::runtime;
use crate::output::CliError;

/// The process ids of the programs that are running.
static RUNNING: Mutex<BTreeSet<u32>> = Mutex::new(BTreeSet::new());

fn running() -> MutexGuard<'static, BTreeSet<u32>> {
    RUNNING.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A program and the processes that it starts. Dropping it kills them all.
pub struct Family(Child);

impl Family {
    pub fn start(command: &mut Command) -> io::Result<Self> {
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(command, 0);
        let mut running = running();
        let child = command.spawn()?;
        running.insert(child.id());
        Ok(Self(child))
    }

    pub fn try_wait(&mut self) -> io::Result<Option<ExitStatus>> {
        // After a signal, only its handler may reap. If the program vanished while the handler
        // lists our children, it would find nobody to kill and overlook the program's orphans.
        let _running = running();
        self.0.try_wait()
    }
}

impl Drop for Family {
    fn drop(&mut self) {
        let mut running = running();
        kill_family(self.0.id());
        let _ = self.0.kill().and_then(|()| self.0.wait());
        running.remove(&self.0.id());
        // An orphan may belong to any run that is going on.
        #[cfg(target_os = "linux")]
        if running.is_empty() {
            orphans::kill();
        }
    }
}

/// From now on, Ctrl-C and its like kill all programs, and then end this process.
pub fn end_them_on_signals() -> Result<(), CliError> {
    #[cfg(target_os = "linux")]
    orphans::adopt();
    let runtime = runtime()?;
    let signal = {
        let _context = runtime.enter();
        next_signal().map_err(|error| refusal(&format!("cannot handle Ctrl-C: {error}")))?
    };
    thread::spawn(move || {
        let number = runtime.block_on(signal);
        // The lock is never released, so no further run begins and no killed one is judged.
        let running = running();
        running.iter().copied().for_each(kill_family);
        #[cfg(target_os = "linux")]
        orphans::kill();
        process::exit(128 + number);
    });
    Ok(())
}

#[cfg(unix)]
fn kill_family(id: u32) {
    use rustix::process::{Pid, Signal, kill_process_group};

    if let Some(group) = Pid::from_raw(id as i32) {
        // This fails if all of them have ended.
        let _ = kill_process_group(group, Signal::KILL);
    }
}

#[cfg(windows)]
fn kill_family(id: u32) {
    let _ = Command::new("taskkill")
        .args(["/F", "/T", "/PID", &id.to_string()])
        .output();
}

/// Installs the handlers at once. The future gives the number of the signal.
#[cfg(unix)]
fn next_signal() -> io::Result<impl Future<Output = i32>> {
    use std::task::Poll;
    use tokio::signal::unix::{SignalKind, signal};

    let kinds = [
        SignalKind::interrupt(),
        SignalKind::terminate(),
        SignalKind::quit(),
    ];
    let hangup = (!is_under_nohup()).then(SignalKind::hangup);
    let mut handlers = Vec::new();
    for kind in kinds.into_iter().chain(hangup) {
        handlers.push((kind.as_raw_value(), signal(kind)?));
    }
    Ok(std::future::poll_fn(move |context| {
        for (number, handler) in &mut handlers {
            if handler.poll_recv(context).is_ready() {
                return Poll::Ready(*number);
            }
        }
        Poll::Pending
    }))
}

#[cfg(windows)]
fn next_signal() -> io::Result<impl Future<Output = i32>> {
    const INTERRUPT: i32 = 2;
    let stop = crate::live::stop_signal()?;
    Ok(async move {
        stop.await;
        INTERRUPT
    })
}

/// Only Linux tells safe code which signals are ignored. SIGHUP is the lowest bit.
#[cfg(unix)]
fn is_under_nohup() -> bool {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let mask = status.lines().find_map(|line| line.strip_prefix("SigIgn:"));
    mask.is_some_and(|mask| u64::from_str_radix(mask.trim(), 16).is_ok_and(|bits| bits & 1 == 1))
}

/// Daemons and wrappers such as `timeout` leave their process group. Linux can make them our
/// children once their parents have ended.
#[cfg(target_os = "linux")]
mod orphans {
    use std::fs;
    use std::sync::LazyLock;

    use rustix::process::{
        Pid, Signal, WaitOptions, getpid, kill_process, set_child_subreaper, waitpid,
    };

    /// A shell may have left us children of its own, as in `zablab … > >(tee log)`.
    static INHERITED: LazyLock<Vec<Pid>> = LazyLock::new(children);

    pub fn adopt() {
        LazyLock::force(&INHERITED);
        // Without it, the process groups still end.
        let _ = set_child_subreaper(Some(getpid()));
    }

    /// Each round makes orphans of the next generation.
    pub fn kill() {
        loop {
            let mut killed = children();
            killed.retain(|id| !INHERITED.contains(id) && kill_process(*id, Signal::KILL).is_ok());
            if killed.is_empty() {
                return;
            }
            for id in killed {
                let _ = waitpid(Some(id), WaitOptions::empty());
            }
        }
    }

    fn children() -> Vec<Pid> {
        let own_id = std::process::id().to_string();
        let child = |entry: fs::DirEntry| {
            let id = Pid::from_raw(entry.file_name().to_str()?.parse().ok()?)?;
            // The line begins with "ID (NAME) STATE PARENT", and a name can hold any bytes.
            let stat = fs::read(entry.path().join("stat")).ok()?;
            let stat = String::from_utf8_lossy(&stat);
            let parent = stat.rsplit_once(')')?.1.split_whitespace().nth(1)?;
            (parent == own_id).then_some(id)
        };
        let entries = fs::read_dir("/proc").into_iter().flatten().flatten();
        entries.filter_map(child).collect()
    }
}

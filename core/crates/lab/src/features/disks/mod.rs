//! Predicts what a server would recover if it restarted now, by running the real recovery code on
//! the current bytes of its disk.
//!
//! A large disk takes longer than one screen refresh. The view then reports its progress, and the
//! page calls again. Results are cached.

pub(crate) mod export;
pub(crate) mod import;

use std::collections::BTreeMap;
use std::fmt;

use litemap::LiteMap;
use zablab_sim::protocol::switch::Switch;
use zablab_sim::world::{Host, World};
use zablab_store::base::{Gather, ServerId};
use zablab_store::storage::epochs::{self, EpochRefusal, Epochs};
use zablab_store::storage::{
    Content, Disk, FileName, ReadFiles, RecoverOptions, Recovering, Recovery,
};
use zablab_view::disk::{Outlook, OutlookView, RecoveryTrigger, ends_of};
use zablab_view::machines;

use crate::run::Run;

/// The maximum number of bytes that the recovery code processes in one call.
const BYTES_RECOVERED: u64 = 96 << 10;
/// The largest disk, in bytes, whose recovery is predicted during playback. The prediction is repeated at every step, which would
/// be too slow for a larger disk.
const BYTES_PLAYED: u64 = 256 << 10;

type FileContents = BTreeMap<FileName, Content>;

/// Caches recovery results, including unfinished ones, which the next call continues.
#[derive(Default)]
pub(crate) struct DiskCache {
    judged: LiteMap<(ServerId, bool), DiskRecovery>,
}

impl Clone for DiskCache {
    fn clone(&self) -> Self {
        Self::default()
    }
}

impl fmt::Debug for DiskCache {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "DiskCache({} recoveries)", self.judged.len())
    }
}

/// A running or finished recovery of a set of files.
struct DiskRecovery {
    files: FileContents,
    options: RecoverOptions,
    state: RecoveryState,
}

enum RecoveryState {
    Working(Box<Recovering>),
    Done(Box<Recovery>),
}

impl DiskCache {
    /// Returns what the server would recover if it crashed or started now. The result holds only the reason for waiting if a
    /// question is unanswered (`is_asking`), if the disk is too large to recover during playback, or if the recovery needs
    /// another call to finish.
    pub(crate) fn outlook(
        &mut self,
        run: &Run,
        server: ServerId,
        is_asking: bool,
        is_playing: bool,
    ) -> Option<OutlookView> {
        let world = &run.branch().timeline.here()?.world;
        let host = machines::find(world, server)?;
        if is_asking {
            return Some(OutlookView {
                asking: true,
                ..OutlookView::default()
            });
        }
        let (seen, durable) = (files(&host.disk), files(&host.disk.durable_view()));
        let size: u64 = seen.values().map(Content::data_end).sum();
        if is_playing && size > BYTES_PLAYED {
            return Some(OutlookView {
                later: true,
                ..OutlookView::default()
            });
        }
        let pending = !are_same(&seen, &durable);
        let options = world.config().recover_options();
        let judged = &mut self.judged;
        let mut reading = judge(judged, (server, true), seen, options);
        if pending && reading.is_none() {
            reading = judge(judged, (server, false), durable, options);
        }
        if reading.is_some() {
            return Some(OutlookView {
                reading,
                ..OutlookView::default()
            });
        }
        Some(OutlookView {
            lines: lines(judged, host, world, pending),
            ..OutlookView::default()
        })
    }
}

fn files(disk: &Disk) -> FileContents {
    let names = disk.names().into_iter();
    let contents = names.filter_map(|name| Some((name.clone(), disk.content(&name)?.clone())));
    contents.gather()
}

fn are_same(a: &FileContents, b: &FileContents) -> bool {
    let mut pairs = a.iter().zip(b.iter());
    a.len() == b.len()
        && pairs.all(|((name, one), (other, two))| {
            name == other && one.len() == two.len() && one.same_until(two) == one.len()
        })
}

/// Starts or continues the cached recovery of these files. While it is unfinished, returns the bytes done and the total, and
/// afterwards `None`. The flag in `key` is true for the files as the server sees them, and false for what a power loss would
/// leave.
fn judge(
    judged: &mut LiteMap<(ServerId, bool), DiskRecovery>,
    key: (ServerId, bool),
    files: FileContents,
    options: RecoverOptions,
) -> Option<(u64, u64)> {
    let known = |j: &DiskRecovery| j.options == options && are_same(&j.files, &files);
    if !judged.get(&key).is_some_and(known) {
        let work = Recovering::new(&files, &options);
        let state = RecoveryState::Working(Box::new(work));
        judged.insert(
            key,
            DiskRecovery {
                files,
                options,
                state,
            },
        );
    }
    let one = judged.get_mut(&key)?;
    if let RecoveryState::Working(work) = &mut one.state {
        if !work.advance(BYTES_RECOVERED) {
            let progress = work.progress();
            return Some((progress.done, progress.done + progress.left));
        }
        let nothing = Recovering::new(&FileContents::new(), &options);
        let done = std::mem::replace(&mut **work, nothing).finish();
        one.state = RecoveryState::Done(Box::new(done));
    }
    None
}

fn lines(
    judged: &LiteMap<(ServerId, bool), DiskRecovery>,
    host: &Host,
    world: &World,
    pending: bool,
) -> Vec<Outlook> {
    let done = |seen: bool| match judged.get(&(host.id, seen)) {
        Some(DiskRecovery {
            state: RecoveryState::Done(done),
            files,
            ..
        }) => Some((&**done, files)),
        _ => None,
    };
    let Some((all, files)) = done(true) else {
        return Vec::new();
    };
    let line = |cause, recovery: &Recovery, files: &FileContents| {
        let epochs = epochs_of(world, host, recovery, files);
        let outlook = Outlook::of(cause, recovery, epochs.as_ref(), files);
        match host.ensemble().contains(host.id) {
            true => outlook,
            false => outlook.outside_its_list(),
        }
    };
    let cause = match (host.is_up(), pending) {
        (false, _) => RecoveryTrigger::Start,
        (true, false) => RecoveryTrigger::Crash,
        (true, true) => RecoveryTrigger::Process,
    };
    let mut lines = Vec::new();
    if let Some((durable, kept)) = done(false).filter(|_| pending) {
        let power = line(RecoveryTrigger::Power, durable, kept);
        lines.push(power.less_than(ends_of(durable), all));
    }
    lines.push(line(cause, all, files));
    lines
}

/// Returns the epochs that a server would read from its epoch files after this recovery. `None` if the recovery has failed,
/// or if the server is standalone.
fn epochs_of(
    world: &World,
    host: &Host,
    recovery: &Recovery,
    files: &FileContents,
) -> Option<Result<Epochs, EpochRefusal>> {
    let config = world.config();
    let is_standalone = config.standalone && host.ensemble().servers().count() == 1;
    let last = ends_of(recovery).filter(|_| !is_standalone)?;
    let resume = config.switches.on(Switch::ResumeSync);
    Some(epochs::read(files, last, resume))
}

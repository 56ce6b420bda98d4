//! The log queue: appends records, syncs them as a group, and then acknowledges them.
//!
//! When no fsync is running, all waiting records are appended and one fsync is started. When it finishes, they are acknowledged in
//! order. Records that arrive in the meantime form the next group.
//!
//! An ack is sent only after the record is durable. Setting `forceSync=no`, or turning off the switch `fsync-before-ack`, breaks
//! that rule on purpose. In ZooKeeper: `SyncRequestProcessor`, `SendAckRequestProcessor`, `AckRequestProcessor`.

use std::sync::Arc;

use super::peer::{Cx, Peer, RoleState};
use crate::protocol::WalkOptions;
use crate::protocol::decision::Decision;
use crate::protocol::machine::Effect;
use crate::protocol::switch::{Profile, Switch};
use zablab_store::base::{FsyncId, Gather, Mix, Queue};
use zablab_store::model::{Record, Zxid};
use zablab_store::storage::{LogWriter, SyncTarget};

/// A record in the log queue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Queued {
    pub record: Arc<Record>,
    /// Acknowledge it when it is durable.
    pub ack: bool,
}

/// The state of the log queue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pipeline {
    pub(super) writer: LogWriter,
    waiting: Queue<Queued>,
    in_flight: Option<(FsyncId, Arc<[Queued]>)>,
    /// Last zxid appended, durable or not.
    pub(super) logged: Zxid,
    /// Last zxid known to be durable.
    pub(super) durable: Zxid,
    since_roll: u32,
    roll_at: u32,
    /// True if the server left its leader without waiting for the queue to drain.
    abandoned: bool,
}

/// The open log file, and how near it is to being rolled.
pub(super) struct OpenLog {
    writer: LogWriter,
    since_roll: u32,
    roll_at: u32,
}

impl Pipeline {
    pub(super) fn new(pre_alloc: u64, last: Zxid) -> Self {
        Self {
            writer: LogWriter::new(pre_alloc),
            waiting: Queue::new(),
            in_flight: None,
            logged: last,
            durable: last,
            since_roll: 0,
            roll_at: 0,
            abandoned: false,
        }
    }

    pub(super) fn roll_soon(&mut self) {
        (self.since_roll, self.roll_at) = (1, 1);
    }

    /// True if the server can start an election without waiting for this queue.
    pub(super) fn is_settled(&self) -> bool {
        self.is_idle() || self.abandoned
    }

    /// Lets the server leave without waiting. Queued records are still written, but are not
    /// acknowledged.
    pub(super) fn abandon(&mut self) {
        self.abandoned = true;
        let mute = |entry: &Queued| Queued {
            record: Arc::clone(&entry.record),
            ack: false,
        };
        self.waiting = self.waiting.iter().map(mute).gather();
        if let Some((_, batch)) = &mut self.in_flight {
            *batch = batch.iter().map(mute).collect();
        }
    }

    /// Clears the abandoned flag when the server takes a role again.
    pub(super) fn take_up(&mut self) {
        self.abandoned = false;
    }

    /// True when nothing waits and no fsync runs.
    pub fn is_idle(&self) -> bool {
        self.waiting.is_empty() && self.in_flight.is_none()
    }

    /// The records that are being synced or waiting to be written.
    pub fn queued(&self) -> impl Iterator<Item = &Queued> {
        let flying = self.in_flight.iter().flat_map(|(_, batch)| batch.iter());
        flying.chain(self.waiting.iter())
    }
}

impl Peer {
    /// Adds a record to the log queue. If `ack` is true, the record is acknowledged once it is durable.
    pub(super) fn log(&mut self, cx: &mut Cx<'_>, record: Arc<Record>, ack: bool) {
        self.pipeline.waiting.push_back(Queued { record, ack });
        self.pump_log(cx);
    }

    /// Queues records as if the log thread were busy: they are not written until another fsync has finished (ZOOKEEPER-4785).
    pub(super) fn log_later(&mut self, cx: &mut Cx<'_>, records: Vec<Arc<Record>>) {
        let entries = records
            .into_iter()
            .map(|record| Queued { record, ack: true });
        self.pipeline.waiting.extend(entries);
        if self.pipeline.in_flight.is_none() {
            let id = self.sync(cx, SyncTarget::Directory);
            self.pipeline.in_flight = Some((id, Arc::default()));
        }
    }

    /// Appends a record at once, without fsync and without ack.
    pub(super) fn append_now(&mut self, cx: &mut Cx<'_>, record: &Arc<Record>) {
        let ops = self.pipeline.writer.append(record);
        self.pipeline.logged = record.zxid();
        cx.out.push(Effect::Append {
            record: Arc::clone(record),
            ops,
        });
        self.pipeline.since_roll += 1;
    }

    /// The target of an fsync of the log: the open log file, or the directory if no file is open.
    pub(super) fn log_target(&self) -> SyncTarget {
        match self.pipeline.writer.current() {
            Some(name) => SyncTarget::Files(vec![name.clone()]),
            None => SyncTarget::Directory,
        }
    }

    /// Rule: Log.
    fn pump_log(&mut self, cx: &mut Cx<'_>) {
        if self.pipeline.in_flight.is_some() || self.pipeline.waiting.is_empty() {
            return;
        }
        let mut batch = Vec::new();
        let mut rolled = false;
        while !rolled && let Some(entry) = self.pipeline.waiting.pop_front() {
            self.append_now(cx, &entry.record);
            batch.push(entry);
            rolled = self.is_roll_due();
        }
        if batch.len() > 1 {
            let records = batch.len() as u32;
            cx.out.decide(Decision::GroupCommit { records });
        }
        let batch: Arc<[Queued]> = batch.into();
        let target = self.log_target();
        if rolled {
            self.roll(cx);
        }
        let early = !self.config.force_sync || !self.config.switches.on(Switch::FsyncBeforeAck);
        if self.config.force_sync {
            let id = self.sync(cx, target);
            self.pipeline.in_flight = Some((id, batch.clone()));
        }
        if early {
            self.ack_batch(cx, &batch);
        }
    }

    /// Handles a finished fsync of the log queue. Returns false if `id` belongs to some other fsync.
    ///
    /// Rule: Log.
    pub(super) fn on_log_synced(&mut self, cx: &mut Cx<'_>, id: FsyncId) -> bool {
        match self.pipeline.in_flight.take() {
            Some((expected, batch)) if expected == id => {
                if let Some(last) = batch.last() {
                    self.pipeline.durable = last.record.zxid();
                }
                if self.config.switches.on(Switch::FsyncBeforeAck) {
                    self.ack_batch(cx, &batch);
                }
                self.pump_log(cx);
                true
            }
            other => {
                self.pipeline.in_flight = other;
                false
            }
        }
    }

    fn ack_batch(&mut self, cx: &mut Cx<'_>, batch: &[Queued]) {
        for entry in batch.iter().filter(|e| e.ack) {
            let zxid = entry.record.zxid();
            match &self.part {
                RoleState::Leading(_) => self.on_ack(cx, self.id, zxid),
                RoleState::Learning(_) => self.send_ack(cx, zxid),
                RoleState::Looking => {}
            }
        }
    }

    /// Whether enough records were appended to roll the log. The threshold varies, so that the servers do not all take a snapshot
    /// at once. The variation is a hash of server id and zxid, and does not use the RNG.
    fn is_roll_due(&mut self) -> bool {
        let half = self.config.snap_count.max(2) / 2;
        if self.pipeline.roll_at == 0 {
            let jitter = Mix::new()
                .add(u64::from(self.id.0))
                .add(self.pipeline.logged.0 as u64)
                .value();
            self.pipeline.roll_at = half + (jitter % u64::from(half)) as u32;
        }
        self.pipeline.since_roll > self.pipeline.roll_at
    }

    /// Closes the log file and starts a snapshot. The next file is started only after this one is
    /// synced. Otherwise a power loss could drop the end of the first file but keep the second.
    ///
    /// Rule: Snapshot.
    fn roll(&mut self, cx: &mut Cx<'_>) {
        self.pipeline.since_roll = 0;
        self.pipeline.roll_at = 0;
        self.pipeline.writer.roll();
        self.begin_walk(cx, WalkOptions::default());
    }

    /// Resets the log queue to the database's last zxid and drops any queued records, after a load, a
    /// SNAP or a disk error.
    pub(super) fn reset_log(&mut self) {
        self.pipeline = Pipeline::new(self.config.pre_alloc, self.db.last_zxid);
    }

    /// The log that stays open while a SNAP replaces the tree, or while the server reloads its
    /// files after an unfinished one. In a release neither touches the log, so the writes that came
    /// by SNAP are missing in the middle of a file. The profile `zablab` begins a new file, and so
    /// must a server with `Switch::CheckDiskLog`, which deletes the old one.
    ///
    /// In ZooKeeper: `ZKDatabase.deserializeSnapshot` and `clear`, which do not call `rollLog`.
    pub(super) fn log_that_stays_open(&self) -> Option<OpenLog> {
        let deletes_it = self.config.switches.on(Switch::CheckDiskLog);
        (self.config.profile != Profile::Zablab && !deletes_it).then(|| OpenLog {
            writer: self.pipeline.writer.clone(),
            since_roll: self.pipeline.since_roll,
            roll_at: self.pipeline.roll_at,
        })
    }

    /// Goes on writing into `log` after the queue was reset.
    pub(super) fn continue_log(&mut self, log: Option<OpenLog>) {
        if let Some(log) = log {
            self.pipeline.writer = log.writer;
            self.pipeline.since_roll = log.since_roll;
            self.pipeline.roll_at = log.roll_at;
        }
    }
}

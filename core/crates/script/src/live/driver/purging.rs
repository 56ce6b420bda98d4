//! Keeps the simulated disks, which lie in memory, from growing for ever after the recording has ended.

use std::collections::{BTreeMap, VecDeque};

use zablab_sim::protocol::Effect;
use zablab_sim::protocol::WalkOptions;
use zablab_sim::world::{Actor, Command, Outcome, Step, World};
use zablab_store::base::ServerId;
use zablab_store::storage::ReadFiles;

/// A server logs at least this many bytes between two snapshots.
const LOG_BYTES_MIN: u64 = 4 << 20;

#[derive(Clone, Debug, Default)]
pub(super) struct Purging {
    /// The bytes that each server may log before its next snapshot.
    allowance: BTreeMap<ServerId, u64>,
    due: VecDeque<Command>,
}

impl Purging {
    pub(super) fn observe(&mut self, step: &Step, world: &World) {
        let Actor::Server(server) = step.actor else {
            return;
        };
        let allowance = self.allowance.entry(server).or_insert(LOG_BYTES_MIN);
        for outcome in &step.outcomes {
            if let Outcome::Effect(Effect::Append { record, .. }) = outcome {
                *allowance = allowance.saturating_sub(record.payload.len() as u64);
            }
        }
        if *allowance > 0 {
            return;
        }
        // A larger tree is written less often, so that snapshots never cost more than the log does.
        let disk = &world.host(server).disk;
        let snapshots = disk
            .names()
            .into_iter()
            .filter(|it| it.starts_with("snapshot."));
        let sizes = snapshots.filter_map(|it| Some(disk.content(&it)?.len()));
        *allowance = sizes.fold(LOG_BYTES_MIN, u64::max);
        self.due.extend([
            Command::Purge { server, retain: 3 },
            Command::Snapshot(server, WalkOptions::default()),
        ]);
    }

    pub(super) fn next_command(&mut self) -> Option<Command> {
        self.due.pop_front()
    }
}

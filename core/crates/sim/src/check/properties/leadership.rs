//! Checks two properties: an epoch has at most one established leader (S1), and a server's epochs never decrease (S2).
//!
//! S1 uses a server's status before and after a step, not its own reports: a leader is established
//! when it enters broadcast. S2 reads the epoch files after each rename and at each start. A power
//! loss may undo a rename that is not durable yet, so S2 only requires that the epochs never fall
//! below what the server acted on, which is its in-memory copy.

use std::sync::Arc;

use crate::check::breach_detail::BreachDetail;
use crate::check::findings::Findings;
use crate::check::ghost::{EstablishedLeader, Ghost};
use crate::check::verdict::Property;
use zablab_store::base::{ServerId, StepId};
use zablab_store::model::{Epoch, Zxid};
use zablab_store::storage::epochs::EpochFile;

/// What the monitor knows about the epochs of one server.
#[derive(Clone, Copy, Debug)]
struct KnownEpochs {
    /// The server's in-memory acceptedEpoch and currentEpoch, each with the step that set it. The server acts on these values,
    /// and updates them only after the file is durable.
    acted: [(Epoch, StepId); 2],
    /// The values in the server's acceptedEpoch and currentEpoch files.
    files: [Option<Epoch>; 2],
    /// The server's in-memory epochs from before its last restart, kept until it votes again. Until that vote, no other
    /// server knows the epochs that it read from disk at the restart, so it is no violation if a power loss takes it back to
    /// these older ones.
    before_start: Option<[Epoch; 2]>,
}

impl KnownEpochs {
    /// The initial state. The epochs are -1, the lowest possible value: a server that does not trust its empty disk starts there.
    const NOTHING: Self = Self {
        acted: [(Epoch(-1), StepId(0)); 2],
        files: [None; 2],
        before_start: None,
    };
}

/// The state needed to check that an epoch has at most one leader and that epochs never decrease (properties S1 and S2).
#[derive(Clone, Debug)]
pub(in crate::check) struct Leadership {
    known: Vec<KnownEpochs>,
}

impl Leadership {
    pub(in crate::check) fn new(servers: usize) -> Self {
        Self {
            known: vec![KnownEpochs::NOTHING; servers],
        }
    }

    /// Records that a server has become the established leader of `epoch`, and checks that the epoch had no leader before
    /// (property S1).
    pub(in crate::check) fn established(
        ghost: &mut Ghost,
        findings: &mut Findings,
        leader: ServerId,
        epoch: Epoch,
    ) {
        if let Some(first) = ghost.established.get(&epoch) {
            findings.report(
                Property::S1,
                Some(leader),
                &[first.at],
                BreachDetail::TwoLeaders {
                    epoch,
                    first: first.leader,
                    second: leader,
                },
            );
        }
        let established = EstablishedLeader {
            leader,
            at: findings.step,
            history: Zxid::new(epoch, 0),
            lacks: None,
            without: Arc::new([]),
        };
        ghost.established.insert_mut(epoch, established);
    }

    /// Handles the start of a process. If the previous process never voted, no other server saw the epochs that it had read, so
    /// they no longer count as acted on.
    pub(in crate::check) fn starts(&mut self, server: ServerId) {
        let known = &mut self.known[usize::from(server.0) - 1];
        let now = known.acted.map(|(epoch, _)| epoch);
        let before = *known.before_start.get_or_insert(now);
        for ((acted, _), before) in known.acted.iter_mut().zip(before) {
            *acted = before.min(*acted);
        }
    }

    /// Records that a server has voted or taken a role. The epochs that it read from disk at its start now count as acted
    /// on, and must never decrease.
    pub(in crate::check) fn votes(&mut self, server: ServerId) {
        self.known[usize::from(server.0) - 1].before_start = None;
    }

    /// Checks that a running server's in-memory epochs have not decreased.
    pub(in crate::check) fn acts_on(
        &mut self,
        findings: &mut Findings,
        server: ServerId,
        epochs: [Epoch; 2],
    ) {
        let at = findings.step;
        let known = &mut self.known[usize::from(server.0) - 1];
        for (index, file) in FILES.into_iter().enumerate() {
            let (from, seen) = known.acted[index];
            let to = epochs[index];
            if to < from {
                fell(findings, server, file, (from, to), seen);
            }
            if to != from {
                known.acted[index] = (to, at);
            }
        }
    }

    /// Records the values in a server's epoch files, and checks that acceptedEpoch is not below currentEpoch. If the server
    /// is starting (`start`), the values must also not be lower than the epochs that it acted on before.
    pub(in crate::check) fn files(
        &mut self,
        findings: &mut Findings,
        server: ServerId,
        files: [Option<Epoch>; 2],
        start: bool,
    ) {
        let known = &mut self.known[usize::from(server.0) - 1];
        known.files = files;
        if start {
            for (index, file) in FILES.into_iter().enumerate() {
                let (from, seen) = known.acted[index];
                let to = files[index].unwrap_or(from.min(Epoch(0)));
                if to < from {
                    fell(findings, server, file, (from, to), seen);
                }
                known.acted[index].0 = to;
            }
        }
        if let [Some(accepted), Some(current)] = files
            && accepted < current
        {
            let what = BreachDetail::AcceptedBelowCurrent {
                server,
                accepted,
                current,
            };
            findings.report(Property::S2, Some(server), &[], what);
        }
    }

    /// Checks that a server that begins to serve has no history from a later epoch than its currentEpoch (property S2).
    pub(in crate::check) fn serves(
        &self,
        ghost: &Ghost,
        findings: &mut Findings,
        server: ServerId,
    ) {
        let zxid = ghost.model(server).logged;
        if let Some(current) = self.current(server)
            && zxid.epoch() > current
        {
            let what = BreachDetail::HistoryAheadOfEpoch {
                server,
                zxid,
                current,
            };
            findings.report(Property::S2, Some(server), &[], what);
        }
    }

    /// The highest epoch that a server has acted on.
    pub(in crate::check) fn highest(&self) -> Epoch {
        let acted = self.known.iter().flat_map(|known| known.acted);
        acted.map(|(epoch, _)| epoch).max().unwrap_or_default()
    }

    /// The epoch in a server's currentEpoch file.
    pub(in crate::check) fn current(&self, server: ServerId) -> Option<Epoch> {
        self.known[usize::from(server.0) - 1].files[1]
    }
}

const FILES: [EpochFile; 2] = [EpochFile::Accepted, EpochFile::Current];

fn fell(
    findings: &mut Findings,
    server: ServerId,
    file: EpochFile,
    (from, to): (Epoch, Epoch),
    seen: StepId,
) {
    let what = BreachDetail::EpochFell {
        server,
        file,
        from,
        to,
    };
    findings.report(Property::S2, Some(server), &[seen], what);
}

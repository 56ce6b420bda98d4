//! Why one vote beats another. Moves, results, answers and the stage all ask here.

use zablab_sim::protocol::Config;
use zablab_sim::protocol::zab::election::{Criterion, Vote};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VoteComparison {
    pub better: Vote,
    pub worse: Vote,
    pub by: Criterion,
}

impl VoteComparison {
    pub(crate) fn of(better: Vote, worse: Vote, config: &Config) -> Self {
        let by = better.differs_by(worse, config.switches);
        Self { better, worse, by }
    }

    /// Whether `better` really is. A server also changes its vote by starting a new round, in which
    /// it compares nothing with its old one.
    pub(crate) fn holds(self) -> bool {
        match self.by {
            Criterion::Epoch => self.better.peer_epoch > self.worse.peer_epoch,
            Criterion::Zxid => self.better.zxid > self.worse.zxid,
            Criterion::Id => self.better.leader > self.worse.leader,
        }
    }
}

//! Switches that turn individual corrections (bug fixes) off, and release profiles, which are sets of switches.
//!
//! A switch is *on* for the correct behaviour. Turning it off reproduces one bug from ZooKeeper's history or one
//! textbook mistake. The code checks the switch at run time, at the point where it makes the choice. Switches are part
//! of a run's configuration, so recordings and links include them.

use std::fmt;

use serde::Serialize;

macro_rules! switches {
    ($($variant:ident, $name:literal, $issue:literal, $property:literal, $lesson:literal;)*) => {
        /// One correction that can be turned off.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Switch { $(#[doc = $lesson] $variant,)* }

        impl Switch {
            /// Every switch, in the order of the list.
            pub const ALL: &'static [Self] = &[$(Self::$variant,)*];

            pub const fn card(self) -> SwitchDescription {
                match self {
                    $(Self::$variant => SwitchDescription {
                        name: $name, issue: $issue, property: $property, lesson: $lesson,
                    },)*
                }
            }
        }
    };
}

/// The description of a switch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct SwitchDescription {
    /// Its name in scripts.
    pub name: &'static str,
    /// The ZooKeeper issue that this fix belongs to. Instead of an issue, it is "own" if only ZabLab has the fix, or "classic" if
    /// the switch shows a textbook mistake that no release made.
    pub issue: &'static str,
    /// The id of the checked property that can be violated while the switch is off, such as `S10`.
    pub property: &'static str,
    /// What it does, in one sentence.
    pub lesson: &'static str,
}

switches! {
    LogBeforeNewleaderAck, "log-before-newleader-ack", "ZOOKEEPER-3911", "S10",
        "A learner logs the synchronised history before it acknowledges NEWLEADER, not after UPTODATE.";
    EpochAfterLog, "epoch-after-log", "ZOOKEEPER-4643", "S9",
        "A learner writes currentEpoch only after the synchronised history is durable.";
    FsyncBeforeNewleaderAck, "fsync-before-newleader-ack", "ZOOKEEPER-4646", "S10",
        "A learner waits for the fsync of the synchronised history before it acknowledges NEWLEADER.";
    WriteBeforeNewleaderAck, "write-before-newleader-ack", "ZOOKEEPER-4785", "S10",
        "A learner writes the synchronised history itself instead of leaving it to its log queue.";
    FsyncBeforeAck, "fsync-before-ack", "classic", "S10",
        "A server acknowledges a proposal only after its record is forced to disk.";
    TruncDropsSnapshots, "trunc-drops-snapshots", "ZOOKEEPER-1549", "S5",
        "TRUNC deletes snapshots newer than the cut and asks for SNAP when none remains.";
    ForceTruncation, "force-truncation", "own", "S14",
        "What TRUNC cuts off is forced to disk before the learner goes on: a power loss cannot bring it back.";
    ReloadAfterDiskError, "reload-after-disk-error", "ZOOKEEPER-4882", "S13",
        "After a failed log write the database is reloaded from disk instead of kept in memory.";
    CheckDiskLog, "check-disk-log", "ZOOKEEPER-2846", "S13",
        "A leader sends its on-disk log only if it has no hole.";
    FastForward, "fast-forward", "ZOOKEEPER-2845", "S5",
        "On the way back to an election the logged tail is applied, so that the vote counts it.";
    SettleBeforeVote, "settle-before-vote", "ZOOKEEPER-4712", "S15",
        "A learner that leaves lets its log queue finish before it votes, so nothing is written behind its back.";
    QueueBeforeNewleader, "queue-before-newleader", "ZOOKEEPER-3104", "S11",
        "NEWLEADER is sent behind everything the learner must have.";
    DiscardPartialSnap, "discard-partial-snap", "ZOOKEEPER-3642", "S14",
        "A learner that leaves in the middle of SNAP forgets the received tree.";
    RolloverGuard, "rollover-guard", "ZOOKEEPER-1277", "S3",
        "A leader whose counter is used up steps down instead of carrying into the epoch.";
    SyncDirectory, "sync-directory", "own", "S2",
        "The directory is forced to disk after a file is created or renamed.";
    FsyncSnapshot, "fsync-snapshot", "own", "S9",
        "A snapshot is forced to disk before recovery or purge may rely on it.";
    FsyncRecovered, "fsync-recovered", "own", "S9",
        "After a restart, recovered bytes that were never forced are forced before the first vote.";
    ResumeSync, "resume-sync", "ZOOKEEPER-2354", "L6",
        "A server that crashed between forcing the synchronised history and writing currentEpoch starts again.";
    RefuseGap, "refuse-gap", "own", "S13",
        "Recovery refuses a log with a hole, also right after the snapshot.";
    ReattachChild, "reattach-child", "ZOOKEEPER-4846", "S14",
        "Replay asks the parent's child list whether a node exists, and attaches it again.";
    RestoreIsDurable, "restore-is-durable", "own", "S20",
        "An admin restore is forced to disk under a number beyond all that were given out, before the server serves it.";
    YieldToPromise, "yield-to-promise", "own", "L6",
        "A leader steps down when a voter comes back that has promised a higher epoch, instead of locking it out.";
    ForgetAcks, "forget-acks", "own", "S12",
        "A leader forgets the acks of a learner that comes back: it may cut off what it acknowledged.";
    AckEpochCheck, "ack-epoch-check", "classic", "S9",
        "A leader turns a follower away whose history is ahead of its own.";
    VoteByEpoch, "vote-by-epoch", "classic", "L1",
        "A vote compares epochs before zxids.";
    StrictQuorum, "strict-quorum", "classic", "S1",
        "A quorum is more than half of the voters, not half of them.";
    ObserversDoNotCount, "observers-do-not-count", "classic", "S9",
        "An observer's acknowledgement never counts towards a quorum.";
}

impl Switch {
    /// Looks up a switch by its name.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|s| s.card().name == name)
    }

    const fn bit(self) -> u64 {
        1 << self as u64
    }
}

/// The state of all switches.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct Switches(u64);

impl Switches {
    pub fn all_on() -> Self {
        Switch::ALL.iter().fold(Self(0), |s, w| s.with(*w, true))
    }

    /// True if this bug fix is on.
    pub const fn on(self, switch: Switch) -> bool {
        self.0 & switch.bit() != 0
    }

    /// A copy with one switch changed.
    #[must_use]
    pub const fn with(self, switch: Switch, on: bool) -> Self {
        if on {
            Self(self.0 | switch.bit())
        } else {
            Self(self.0 & !switch.bit())
        }
    }

    /// The switches that are off, in order.
    pub fn off(self) -> impl Iterator<Item = Switch> {
        Switch::ALL.iter().copied().filter(move |s| !self.on(*s))
    }
}

impl fmt::Debug for Switches {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("off")?;
        f.debug_list()
            .entries(self.off().map(|s| s.card().name))
            .finish()
    }
}

/// Which release a server behaves as.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Profile {
    /// Release 3.9 with all known bugs fixed: no [`Switch`] is off.
    Zablab,
    /// Release 3.8.0 with its defects.
    V3_8_0,
    /// Release 3.9.4 with its defects.
    V3_9_4,
}

/// The bug fixes that no real release has.
const IN_NO_RELEASE: &[Switch] = &[
    Switch::TruncDropsSnapshots,
    Switch::ForceTruncation,
    Switch::ReloadAfterDiskError,
    Switch::CheckDiskLog,
    Switch::SyncDirectory,
    Switch::FsyncSnapshot,
    Switch::FsyncRecovered,
    Switch::ResumeSync,
    Switch::RestoreIsDurable,
    Switch::YieldToPromise,
    Switch::ForgetAcks,
    Switch::RefuseGap,
];

/// The bug fixes that 3.8.0 lacks, besides those in `IN_NO_RELEASE`. These fixes put a learner's disk writes in a safe
/// order, and make the learner finish them before it votes.
const LACKING_3_8_0: [Switch; 4] = [
    Switch::EpochAfterLog,
    Switch::FsyncBeforeNewleaderAck,
    Switch::WriteBeforeNewleaderAck,
    Switch::SettleBeforeVote,
];

impl Profile {
    pub const ALL: [Self; 3] = [Self::Zablab, Self::V3_8_0, Self::V3_9_4];

    /// Its name in scripts.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Zablab => "zablab",
            Self::V3_8_0 => "3.8.0",
            Self::V3_9_4 => "3.9.4",
        }
    }

    /// Whether TTL nodes are enabled by default. In real releases they are disabled by default.
    pub fn knows_extended_types(self) -> bool {
        self == Self::Zablab
    }

    /// Whether an observer pauses before it looks for a new leader, as it does in real releases. The profile `zablab` does not
    /// pause (like `observer.election.DelayMs=0`), because stored scripts depend on that timing.
    pub(crate) fn delays_observers(self) -> bool {
        self != Self::Zablab
    }

    /// Whether a server with a pending member list joins an established leader whose followers are not a quorum of that list. In
    /// real releases it does not. So if it is the only server that saw the proposed list, it can be locked out until the next
    /// election.
    pub(crate) fn joins_despite_pending_list(self) -> bool {
        self == Self::Zablab
    }

    /// Whether `zoo.cfg.dynamic.next`, the file with the pending member list, is kept when the server starts. Real releases
    /// read the file and delete it, so a second restart makes the server forget a change that it may have acknowledged.
    /// ZooKeeper: `QuorumPeer.setQuorumVerifier`.
    pub(crate) fn keeps_pending_file(self) -> bool {
        self == Self::Zablab
    }

    /// Whether the discovery phase also needs a quorum of the pending member list. Real releases need only a quorum of the active
    /// list, which can lose writes: a server that missed the commit of a reconfiguration can start a new epoch with old members
    /// alone. With that higher currentEpoch it wins a later election, and truncates what the new members have committed.
    /// ZooKeeper: `Leader.getEpochToPropose`, `waitForEpochAck`.
    pub fn discovers_with_pending_list(self) -> bool {
        self == Self::Zablab
    }

    /// Whether a looking server replies with its own vote when another server repeats a worse vote of the same round.
    ///
    /// Real releases do not reply. A server that missed the better vote must then wait until another server resends it. But
    /// the others resend only after a period of silence, and each vote that the waiting server repeats restarts their
    /// timers. If the quorum needs the waiting server, the election can take minutes.
    pub(crate) fn answers_repeated_vote(self) -> bool {
        self == Self::Zablab
    }

    /// The bug fixes that this release has.
    pub fn switches(self) -> Switches {
        let (unreleased, lacking): (&[Switch], &[Switch]) = match self {
            Self::Zablab => (&[], &[]),
            Self::V3_8_0 => (IN_NO_RELEASE, &LACKING_3_8_0),
            Self::V3_9_4 => (IN_NO_RELEASE, &[Switch::ReattachChild]),
        };
        let off = unreleased.iter().chain(lacking);
        off.fold(Switches::all_on(), |s, w| s.with(*w, false))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_unique_and_found_again() {
        for s in Switch::ALL {
            assert_eq!(Switch::from_name(s.card().name), Some(*s));
        }
    }

    #[test]
    fn a_profile_differs_from_the_corrected_one_by_its_list() {
        assert_eq!(Profile::Zablab.switches().off().count(), 0);
        assert!(!Profile::V3_8_0.switches().on(Switch::EpochAfterLog));
        assert!(Profile::V3_9_4.switches().on(Switch::EpochAfterLog));
        assert!(!Profile::V3_9_4.switches().on(Switch::ReattachChild));
    }
}

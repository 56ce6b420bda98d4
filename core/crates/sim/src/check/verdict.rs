//! The results of the checks: whether each property holds, and if not, why and at which steps.
//!
//! A verdict contains no text. `BreachDetail` describes a breach (a violation) with typed data, from which the UI and the script
//! runner build their messages.

use std::sync::Arc;

use serde::Serialize;

use super::assumption::BrokenAssumption;
use super::breach_detail::BreachDetail;
use zablab_store::base::StepId;

macro_rules! properties {
    ($($variant:ident, $title:literal, $doc:literal;)*) => {
        /// A checked property of a run. [`crate::check`] has a table of all of them.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
        pub enum Property { $(#[doc = $doc] $variant,)* }

        impl Property {
            /// Every property, in the order in which reports list them.
            pub const ALL: &'static [Self] = &[$(Self::$variant,)*];

            /// The short name, such as `S3`, for scripts and JSON. Messages to the user use the long name (`title`), because
            /// `S3` could be mistaken for server 3.
            pub const fn name(self) -> &'static str {
                match self { $(Self::$variant => stringify!($variant),)* }
            }

            pub const fn title(self) -> &'static str {
                match self { $(Self::$variant => $title,)* }
            }

            /// A one-sentence description of the property.
            pub const fn sentence(self) -> &'static str {
                match self { $(Self::$variant => $doc,)* }
            }
        }
    };
}

properties! {
    S1, "LeaderUnique", "At most one server is ever established as leader of an epoch.";
    S2, "EpochMonotone", "The epoch files of a server never go back, and acceptedEpoch is never below currentEpoch.";
    S3, "ZxidUnique", "A zxid names one transaction for ever.";
    S4, "Integrity", "Only what a leader proposed is delivered.";
    S5, "PrefixConsistency", "The sequences that any two servers deliver are one a prefix of the other.";
    S6, "LocalPrimaryOrder", "What one leader proposed is delivered in its order, without gaps.";
    S7, "GlobalPrimaryOrder", "Transactions of an earlier epoch are delivered before those of a later one.";
    S8, "PrimaryIntegrity", "A leader that proposes holds all that earlier epochs ever delivered.";
    S9, "LeaderCompleteness", "What was committed or confirmed is in the history of every later leader, and on a disk of every quorum.";
    S10, "AckAfterDurable", "A server acknowledges only what its disk holds, with all that comes before.";
    S11, "NewLeaderAck", "A server that acknowledges NEWLEADER durably holds the history of that leader, and the epoch.";
    S12, "CommitOrder", "A leader commits in zxid order, each time with a quorum of durable acknowledgements.";
    S13, "NoGap", "The history on a disk has no hole.";
    S14, "RecoverEquiv", "Snapshot and log give the tree that the history gives, children and access control lists included.";
    S15, "DigestAgree", "The tree digest after a transaction is the one that the leader computed.";
    S16, "Session", "No ephemeral node outlives its session.";
    S17, "ClientOrder", "A session is answered in order and never reads backwards.";
    S18, "WatchOrder", "An event reaches a client before any reply that shows the change.";
    S19, "WriteLinear", "Acknowledged writes are linearizable.";
    S20, "RestoreFaithful", "A restore gives the state of the original history at the chosen zxid.";
    L1, "LeaderElected", "A quorum that is left in peace establishes a leader.";
    L2, "WritesComplete", "A write is answered in time.";
    L3, "AllDeliver", "What is committed reaches every connected server.";
    L4, "NoFlapping", "No server keeps leaving an established leader.";
    L5, "SessionsExpire", "An abandoned session is closed in time.";
    L6, "RejoinPossible", "A server with an intact disk can rejoin.";
}

impl Property {
    /// True for the safety properties S1-S20, which a single step can break.
    pub const fn is_safety(self) -> bool {
        (self as usize) < Self::L1 as usize
    }

    /// True for S9 to S12, which say what must be on disks.
    pub(crate) const fn is_of_durability(self) -> bool {
        matches!(self, Self::S9 | Self::S10 | Self::S11 | Self::S12)
    }

    /// True for the properties that compare histories or the trees that result from them.
    pub(crate) const fn is_of_history(self) -> bool {
        matches!(
            self,
            Self::S1 | Self::S3 | Self::S5 | Self::S8 | Self::S9 | Self::S14 | Self::S15
        )
    }

    /// True for watch order (S18) and linearizability (S19), which are checked at the end of a run from what the clients
    /// received.
    pub const fn is_of_clients(self) -> bool {
        matches!(self, Self::S18 | Self::S19)
    }

    /// Looks up a property by its short or long name.
    pub fn from_name(name: &str) -> Option<Self> {
        let is_it = |p: &Self| p.name() == name || p.title().eq_ignore_ascii_case(name);
        Self::ALL.iter().copied().find(is_it)
    }
}

/// The result of checking one property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Nothing in this run could have broken it, or it is not evaluated yet.
    NotApplicable,
    /// It holds so far.
    Holds,
    /// It is broken, and stays so for the rest of the run.
    Broken(Arc<Violation>),
}

impl Verdict {
    /// Whether the property holds, or `None` if it does not apply. Reports use this form.
    pub const fn as_bool(&self) -> Option<bool> {
        match self {
            Self::NotApplicable => None,
            Self::Holds => Some(true),
            Self::Broken(_) => Some(false),
        }
    }

    /// The breach, if there is one.
    pub fn violation(&self) -> Option<&Violation> {
        match self {
            Self::Broken(violation) => Some(violation),
            _ => None,
        }
    }
}

/// A breach of a property: the first one of the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    pub property: Property,
    /// The step that broke it.
    pub at: StepId,
    /// The steps that contributed to the violation, in order. The last one is `at`.
    pub witness: Vec<StepId>,
    pub what: BreachDetail,
    /// The assumption, such as a working fsync, that did not hold in this run and so explains the violation. `None` means that
    /// the simulator itself has a bug.
    pub assumption: Option<BrokenAssumption>,
}

/// One of the six properties that the web page shows as invariants, with its verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Invariant {
    /// `I1` to `I6`.
    pub name: &'static str,
    /// The property it shows.
    pub property: Property,
    pub verdict: Verdict,
}

/// The six invariants that the web page shows, each with the property that it stands for.
pub const INVARIANTS: [(&str, Property); 6] = [
    ("I1", Property::S9),
    ("I2", Property::S5),
    ("I3", Property::S1),
    ("I4", Property::S17),
    ("I5", Property::S14),
    ("I6", Property::S16),
];

/// All verdicts of a run at a moment; cheap to clone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdicts {
    broken: Arc<[Option<Arc<Violation>>]>,
    applicable: u32,
}

impl Default for Verdicts {
    fn default() -> Self {
        Self {
            broken: vec![None; Property::ALL.len()].into(),
            applicable: 0,
        }
    }
}

impl Verdicts {
    /// The verdict on one property.
    pub fn of(&self, property: Property) -> Verdict {
        match &self.broken[property as usize] {
            Some(violation) => Verdict::Broken(violation.clone()),
            None if self.applies(property) => Verdict::Holds,
            None => Verdict::NotApplicable,
        }
    }

    pub fn invariants(&self) -> [Invariant; 6] {
        INVARIANTS.map(|(name, property)| Invariant {
            name,
            property,
            verdict: self.of(property),
        })
    }

    /// The short name, such as `S3`, and the verdict of every property.
    pub(crate) fn properties(&self) -> Vec<(&'static str, Verdict)> {
        Property::ALL
            .iter()
            .map(|p| (p.name(), self.of(*p)))
            .collect()
    }

    /// Every breach, in the order of the properties.
    pub fn violations(&self) -> impl Iterator<Item = &Violation> {
        self.broken.iter().flatten().map(|v| &**v)
    }

    /// These verdicts without the violations that occurred in step `next` or later. A property that was first evaluated
    /// later still counts as evaluated.
    #[must_use]
    pub fn before(&self, next: StepId) -> Self {
        let earlier = |v: &Option<Arc<Violation>>| v.clone().filter(|v| v.at < next);
        Self {
            broken: self.broken.iter().map(earlier).collect(),
            applicable: self.applicable,
        }
    }

    /// True if a breach of the property has been recorded.
    pub(super) fn is_broken(&self, property: Property) -> bool {
        self.broken[property as usize].is_some()
    }

    /// Marks the property as evaluated in this run.
    pub(super) fn apply_to(&mut self, property: Property) {
        self.applicable |= 1 << property as u32;
    }

    /// Keeps the first breach of a property and drops later ones.
    pub(super) fn keep(&mut self, violation: Violation) {
        let slot = violation.property as usize;
        if self.broken[slot].is_none() {
            let mut broken = self.broken.to_vec();
            broken[slot] = Some(Arc::new(violation));
            self.broken = broken.into();
        }
    }

    /// Marks the property as not evaluated. A recorded breach is kept.
    pub(super) fn withdraw(&mut self, property: Property) {
        self.applicable &= !(1 << property as u32);
    }

    /// Replaces the broken assumption that is recorded as the cause of the property's violation.
    pub(super) fn explain(&mut self, property: Property, assumption: Option<BrokenAssumption>) {
        let mut broken = self.broken.to_vec();
        if let Some(violation) = &mut broken[property as usize] {
            Arc::make_mut(violation).assumption = assumption;
        }
        self.broken = broken.into();
    }

    /// True if the property has been evaluated in this run, whatever the result.
    pub fn is_judged(&self, property: Property) -> bool {
        self.applies(property) || self.is_broken(property)
    }

    fn applies(&self, property: Property) -> bool {
        self.applicable & (1 << property as u32) != 0
    }
}

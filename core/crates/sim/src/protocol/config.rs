//! The configuration of a run: everything that is fixed before the first event.
//!
//! Servers read their own settings (`zoo.cfg` in ZooKeeper), and the world reads the seed, latencies and clock. The
//! type lives in the protocol layer because that layer must not depend on the world.

use super::rules::Protocol;
use super::switch::{Profile, Switch, Switches};
use zablab_store::base::{Duration, ServerId};
use zablab_store::model::{Ensemble, Zxid};
use zablab_store::storage::{GapRule, RecoverOptions, jute};
use zablab_store::tree::TreeRules;

/// Largest number of voters.
pub const VOTERS_MAX: u8 = 9;
/// Largest number of observers.
pub const OBSERVERS_MAX: u8 = 4;

/// Largest number of machines in a run, members and spare ones together.
pub const MACHINES_MAX: u8 = VOTERS_MAX + OBSERVERS_MAX;

/// A data centre: a group of machines that can all lose power, or be cut off from the other machines, at once.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Site {
    pub name: String,
    pub servers: Vec<ServerId>,
}

/// An inclusive range from which the simulation picks random durations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Range {
    pub lo: Duration,
    pub hi: Duration,
}

impl Range {
    /// From `lo` to `hi` milliseconds.
    pub const fn ms(lo: u64, hi: u64) -> Self {
        Self {
            lo: Duration::from_ms(lo),
            hi: Duration::from_ms(hi),
        }
    }

    /// The middle, rounded down.
    pub const fn middle(self) -> Duration {
        Duration::from_us(self.lo.as_us().midpoint(self.hi.as_us()))
    }
}

/// A run's configuration. The defaults are what a script's `ensemble` command gives without options.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Config {
    /// The member list with which the run begins. Each server has its own copy, which may change later.
    pub ensemble: Ensemble,
    /// The number of spare machines. Their ids follow those of the members, and they do nothing until a command adds them.
    pub spare: u8,
    /// The data centres. A machine is in at most one.
    pub sites: Vec<Site>,
    /// ZooKeeper's `reconfigEnabled`: clients may change the member list, and servers send their list along with votes and
    /// NEWLEADER.
    pub reconfig: bool,
    /// ZooKeeper's `readonlymode.enabled`: a server that finds no leader serves reads.
    pub read_only: bool,
    /// ZooKeeper's `localSessionsEnabled` with `localSessionsUpgradingEnabled`: a session is known only to its own server until it
    /// creates an ephemeral znode.
    pub local_sessions: bool,
    /// The servers that do not start when the run begins, in ascending order.
    pub stopped: Vec<ServerId>,
    /// The replication protocol.
    pub protocol: Protocol,
    /// The seed of all random number streams.
    pub seed: u64,
    pub profile: Profile,
    /// The corrections (bug fixes, see [`Switch`]) that are on. They start as those of the release `profile`, and can then
    /// be turned on or off one by one.
    pub switches: Switches,
    /// ZooKeeper's `tickTime`.
    pub tick: Duration,
    /// ZooKeeper's `initLimit`, in ticks.
    pub init_limit: u32,
    /// ZooKeeper's `syncLimit`, in ticks.
    pub sync_limit: u32,
    /// ZooKeeper's `snapCount`: a server takes a snapshot after it has logged between half this many and this many
    /// transactions.
    pub snap_count: u32,
    /// ZooKeeper's `commitLogCount`: how many committed transactions a server keeps in memory.
    pub commit_log: u32,
    /// ZooKeeper's `preAllocSize`: the size in bytes by which a log file is preallocated.
    pub pre_alloc: u64,
    /// ZooKeeper's `forceSync`: whether a server fsyncs a transaction before it acknowledges it.
    pub force_sync: bool,
    /// ZooKeeper's `zookeeper.db.autocreate`: whether an empty disk counts as a valid empty database.
    pub db_autocreate: bool,
    /// Accept logs without a snapshot. ZooKeeper: `zookeeper.snapshot.trust.empty`.
    pub trust_empty: bool,
    /// One-way delay of a message.
    pub latency: Range,
    /// Duration of an fsync.
    pub fsync: Range,
    /// The transfer rate of a SNAP in bytes per second, or `None` for no limit. All other packets are small enough to
    /// ignore.
    pub snap_rate: Option<u64>,
    /// The largest zxid counter that a leader assigns. Lower it to demonstrate the rollover. A real leader steps down
    /// when it would propose 2^32 - 1. ZooKeeper: `Leader.propose`.
    pub counter_max: u32,
    /// Shortest and longest session timeout in milliseconds; 2 and 20 ticks when not given. ZooKeeper:
    /// `minSessionTimeout`, `maxSessionTimeout`.
    pub session_timeout: [Option<i32>; 2],
    /// A client that authenticates by digest as `super:` with this password may do everything. Without it there is no
    /// superuser. ZooKeeper: `DigestAuthenticationProvider.superDigest`.
    pub super_password: Option<String>,
    /// Hard limits of quotas are enforced. ZooKeeper: `zookeeper.enforceQuota`.
    pub enforce_quota: bool,
    /// A server whose list names only itself runs without an ensemble: no election, no epochs. ZooKeeper:
    /// `standaloneEnabled`, `ZooKeeperServerMain`.
    pub standalone: bool,
    /// Support TTL nodes. Real releases have this off by default, and then mistake a TTL node for the ephemeral of an
    /// unknown session. ZooKeeper: `zookeeper.extendedTypesEnabled`.
    pub extended_types: bool,
    /// The size in bytes of the longest record or value that a server reads from its files: twice its `jute.maxbuffer`.
    pub longest_record: i32,
    /// Wall clock of every server at instant 0, in milliseconds since 1970.
    pub clock_ms: i64,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            ensemble: Ensemble::majority(3, 0),
            spare: 0,
            sites: Vec::new(),
            reconfig: false,
            read_only: false,
            local_sessions: false,
            stopped: Vec::new(),
            protocol: Protocol::default(),
            seed: 7,
            profile: Profile::Zablab,
            switches: Profile::Zablab.switches(),
            tick: Duration::from_ms(500),
            init_limit: 10,
            sync_limit: 4,
            snap_count: 100_000,
            commit_log: 500,
            pre_alloc: 64 * 1024,
            force_sync: true,
            db_autocreate: true,
            trust_empty: false,
            latency: Range::ms(1, 5),
            fsync: Range::ms(2, 8),
            snap_rate: None,
            counter_max: Zxid::COUNTER_MAX - 1,
            session_timeout: [None; 2],
            super_password: None,
            enforce_quota: false,
            standalone: false,
            extended_types: true,
            longest_record: jute::LENGTH_MAX,
            clock_ms: 1_767_225_600_000,
        }
    }
}

impl Config {
    /// Every machine of the run in id order: the initial members, then the spare machines.
    pub fn machines(&self) -> impl Iterator<Item = ServerId> + use<> {
        (1..=self.last_machine().0).map(ServerId)
    }

    pub fn last_machine(&self) -> ServerId {
        ServerId(self.ensemble.servers().count() as u8 + self.spare)
    }

    /// True if the run has a machine for every member of `list`, and the list is within the limits of the simulation.
    pub(crate) fn has_room_for(&self, list: &Ensemble) -> bool {
        let machines = ServerId(1)..=self.last_machine();
        list.servers().all(|id| machines.contains(&id))
            && list.voters.len() <= usize::from(VOTERS_MAX)
            && list.observers.len() <= usize::from(OBSERVERS_MAX)
    }

    /// The data centre that a machine belongs to, if any.
    pub fn site_of(&self, id: ServerId) -> Option<&Site> {
        self.sites.iter().find(|site| site.servers.contains(&id))
    }

    /// How a server recovers from its disk: as the simulated ZooKeeper release does, adjusted by the settings and bug fixes
    /// chosen here.
    pub fn recover_options(&self) -> RecoverOptions {
        let release = self.release();
        let careful = self.switches.on(Switch::RefuseGap);
        let gaps = match careful {
            true => release.gaps,
            false => release.gaps.min(GapRule::Inner),
        };
        RecoverOptions {
            autocreate: self.db_autocreate,
            trust_empty: self.trust_empty,
            gaps,
            snapshot_must_be_repaired: careful && release.snapshot_must_be_repaired,
            rules: self.tree_rules(),
            window: self.commit_log as usize,
            longest: self.longest_record,
            extended_types: self.extended_types,
            ..release
        }
    }

    /// How the tree behaves in the cases where ZooKeeper releases differ, given this run's release and switches.
    pub fn tree_rules(&self) -> TreeRules {
        TreeRules {
            reattach_child: self.switches.on(Switch::ReattachChild),
            ..self.release().rules
        }
    }

    /// Bounds of a session's timeout, in milliseconds.
    pub fn session_timeouts(&self) -> (i32, i32) {
        let tick = i32::try_from(self.tick.as_ms()).unwrap_or(i32::MAX / 20);
        let [least, most] = self.session_timeout;
        let least = least.unwrap_or(tick.saturating_mul(2));
        let most = most.unwrap_or(tick.saturating_mul(20));
        (least, most.max(least))
    }

    fn release(&self) -> RecoverOptions {
        match self.profile {
            Profile::Zablab => RecoverOptions::ZABLAB,
            Profile::V3_8_0 => RecoverOptions::V3_8_0,
            Profile::V3_9_4 => RecoverOptions::V3_9_4,
        }
    }
}

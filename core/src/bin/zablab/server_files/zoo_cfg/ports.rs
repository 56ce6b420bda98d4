//! The ports that one server opens, and whether it can open them all. ZooKeeper's parser checks little of this, so a server
//! fails only when it binds them.
//!
//! In ZooKeeper: `QuorumPeerMain.runFromConfig`, `QuorumPeer.start`, `ZooKeeperServerMain.runFromConfig`.

use super::address::Address;
use super::members::ConfiguredServer;
use super::properties::ConfigEntry;
use super::{ConfigFault, ZooCfg, settings};
use crate::server_files::release::Release;

const NETTY: &str = "org.apache.zookeeper.server.NettyServerCnxnFactory";
const NIO: &str = "org.apache.zookeeper.server.NIOServerCnxnFactory";
const PROMETHEUS: &str = "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";
const ADMIN_PORT: i32 = 8080;
const METRICS_PORT: i32 = 7000;
/// The number that stands for no port.
const NO_PORT: i32 = -1;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Purpose {
    Metrics,
    SecureMetrics,
    Clients,
    SecureClients,
    Admin,
    Election,
    /// Only a leader opens this port.
    Quorum,
    /// Only a follower opens this port.
    ObserverMaster,
}

struct Listener<'a> {
    purpose: Purpose,
    /// A server with several addresses needs only one of them to be free.
    addresses: Vec<Address>,
    /// The line that sets the port, or `None` for a default.
    entry: Option<&'a ConfigEntry>,
}

/// The listeners of one server.
pub struct Ports<'a> {
    config: &'a ZooCfg,
    line: Option<&'a ConfiguredServer>,
    /// In the order in which a member binds them.
    listeners: Vec<Listener<'a>>,
    pub faults: Vec<ConfigFault>,
    pub notes: Vec<String>,
}

impl<'a> Ports<'a> {
    pub fn of(config: &'a ZooCfg, myid: Option<i64>) -> Self {
        let line = config.line_of(myid);
        let mut ports = Self {
            config,
            line,
            listeners: Vec::new(),
            faults: Vec::new(),
            notes: Vec::new(),
        };
        let value = |key: &str| config.settings.get(key).map(ConfigEntry::value);
        let provider = config.settings.get("metricsProvider.className");
        if let Some(provider) = provider.filter(|it| it.value() == PROMETHEUS) {
            ports.add_metrics(provider);
        }
        ports.add_clients(
            Purpose::Clients,
            "clientPort",
            line.and_then(|it| it.client.as_ref()),
        );
        let secure = line.and_then(|it| it.secure_client.as_ref());
        ports.add_clients(Purpose::SecureClients, "secureClientPort", secure);
        let has_admin = match config.release {
            Release::V3_10_0 => config.settings.is("admin.enableServer", false),
            // Unlike other switches, this one is compared with regard to case.
            Release::Of(_) => value("admin.enableServer") != Some("false"),
        };
        if has_admin {
            let host = value("admin.serverAddress");
            ports.add_http(Purpose::Admin, host, "admin.serverPort", ADMIN_PORT);
        }
        if let Some(line) = line.filter(|_| config.is_member) {
            ports.add_peers(line);
        }
        ports.faults.extend(ports.factory_fault());
        ports.find_clashes();
        ports
    }

    /// Where the server listens for clients without TLS, unless it takes any free port.
    pub(super) fn clients(&self) -> Option<&Address> {
        let listener = self
            .listeners
            .iter()
            .find(|it| it.purpose == Purpose::Clients)?;
        listener.addresses.first().filter(|it| it.port != 0)
    }

    /// Describes a port that this server and `other` both need in order to start, if their lines put them on one host.
    pub fn shared_with(&self, other: &Self) -> Option<String> {
        let (own, theirs) = (self.line?, other.line?);
        let host = own.election.first().filter(|it| !it.is_wildcard())?;
        if own.entry.key == theirs.entry.key || !host.has_host_of(theirs.election.first()?)? {
            return None;
        }
        // One file that stands for all servers tells only their member lines apart.
        let has_own_file = self.config.path != other.config.path;
        let is_needed = |it: &&Listener<'_>| {
            !matches!(
                it.purpose,
                Purpose::Admin | Purpose::Quorum | Purpose::ObserverMaster
            ) && (has_own_file || it.entry.is_some_and(|it| it.key.starts_with("server.")))
        };
        self.listeners
            .iter()
            .filter(is_needed)
            .find_map(|listener| {
                let mut others = other.listeners.iter().filter(is_needed);
                others.find(|it| listener.is_blocked_by(it) == Some(true))?;
                Some(format!(
                    "{}: {} and {} both need port {} on {}, so only one of them can run",
                    listener.entry.unwrap_or(&own.entry).at,
                    own.entry.key,
                    theirs.entry.key,
                    listener.port(),
                    host.host
                ))
            })
    }

    fn add(&mut self, purpose: Purpose, addresses: Vec<Address>, entry: Option<&'a ConfigEntry>) {
        if !addresses.is_empty() {
            self.listeners.push(Listener {
                purpose,
                addresses,
                entry,
            });
        }
    }

    fn add_http(&mut self, purpose: Purpose, host: Option<&str>, key: &str, default: i32) {
        let all = &self.config.settings;
        if let Ok(port) = u16::try_from(all.number(key).unwrap_or(default)) {
            self.add(purpose, vec![Address::new(host, port)], all.get(key));
        }
    }

    /// Adds the ports of Prometheus. From 3.10 on, there is one for TLS too, and no default.
    fn add_metrics(&mut self, provider: &ConfigEntry) {
        let all = &self.config.settings;
        let host = all.get("metricsProvider.httpHost").map(ConfigEntry::value);
        let (plain, secure) = ("metricsProvider.httpPort", "metricsProvider.httpsPort");
        if self.config.release != Release::V3_10_0 {
            return self.add_http(Purpose::Metrics, host, plain, METRICS_PORT);
        }
        let port = |key| all.number(key).unwrap_or(NO_PORT);
        self.add_http(Purpose::Metrics, host, plain, NO_PORT);
        // If the two are equal, one listener serves both.
        if port(plain) != port(secure) {
            self.add_http(Purpose::SecureMetrics, host, secure, NO_PORT);
        } else if port(plain) == NO_PORT {
            self.faults.push(provider.fault(
                "Prometheus needs a port, and 3.10 has no default for it",
                format!("set {plain}={METRICS_PORT}, or {secure}"),
            ));
        }
    }

    /// The address in the member line, `listed`, wins over the setting `key`, but the two must agree.
    fn add_clients(&mut self, purpose: Purpose, key: &str, listed: Option<&Address>) {
        let all = &self.config.settings;
        let entry = all
            .get(key)
            .filter(|_| settings::has_port(all, key, self.config.release));
        let host = all.get(&format!("{key}Address")).map(ConfigEntry::value);
        let set = entry.and_then(|it| Some(Address::new(host, settings::port(it.value())?)));
        let Some((line, listed)) = self.line.zip(listed) else {
            return self.add(purpose, Vec::from_iter(set), entry);
        };
        if let Some(set) = set.filter(|set| listed.contradicts(set)) {
            self.faults.push(line.entry.fault(
                format!(
                    "{} has its clients at {listed}, and {key} has them at {set}",
                    line.entry.key
                ),
                format!("make the two equal, or remove {key} and {key}Address"),
            ));
        }
        self.add(purpose, vec![listed.clone()], Some(&line.entry));
    }

    fn add_peers(&mut self, line: &'a ConfiguredServer) {
        let on_all = self.config.settings.is("quorumListenOnAllIPs", false);
        let bound = |addresses: &[Address], port: Option<u16>| -> Vec<Address> {
            let one = |it: &Address| {
                Address::new(
                    (!on_all).then_some(it.host.as_str()),
                    port.unwrap_or(it.port),
                )
            };
            addresses.iter().map(one).collect()
        };
        self.add(
            Purpose::Election,
            bound(&line.election, None),
            Some(&line.entry),
        );
        if !line.votes {
            return;
        }
        self.add(
            Purpose::Quorum,
            bound(&line.quorum, None),
            Some(&line.entry),
        );
        let entry = self.config.settings.get("observerMasterPort");
        if let Some(port) = entry.and_then(|it| settings::port(it.value())) {
            self.add(
                Purpose::ObserverMaster,
                bound(&line.quorum, Some(port)),
                entry,
            );
        }
    }

    /// Checks the class that accepts clients. A line in `zoo.cfg` overrides the Java flag, so the flag matters only without one.
    fn factory_fault(&self) -> Option<ConfigFault> {
        let find = |purpose| self.listeners.iter().find(|it| it.purpose == purpose);
        let secure = find(Purpose::SecureClients);
        secure.or(find(Purpose::Clients))?;
        let Some(entry) = self.config.settings.get("serverCnxnFactory") else {
            // From 3.10 on, a server takes Netty for TLS by itself.
            let secure = secure.filter(|_| self.config.release != Release::V3_10_0);
            return Some(secure?.entry?.fault(
                "a secureClientPort (TLS) needs Netty, and serverCnxnFactory is not set, unless by the Java flag -Dzookeeper.serverCnxnFactory",
                format!(
                    "add serverCnxnFactory={NETTY}; this check sees no Java flags, and the line \
                     does no harm beside one; 3.10 needs neither, so for it use --as 3.10.0"
                ),
            ));
        };
        let class = entry.value();
        let why = match class {
            NETTY => return None,
            NIO => secure.map(|_| {
                "a secureClientPort (TLS) needs Netty, and serverCnxnFactory names NIO".to_owned()
            })?,
            _ if settings::is_class_name(class)
                && class.contains('.')
                && !class.starts_with("org.apache.zookeeper.") =>
            {
                return None;
            }
            _ => format!(
                "serverCnxnFactory must be the full name of a class that exists, and is {class:?}"
            ),
        };
        Some(entry.fault(why, format!("write serverCnxnFactory={NETTY}")))
    }

    fn find_clashes(&mut self) {
        let is_alone = self.config.is_standalone();
        for (at, second) in self.listeners.iter().enumerate() {
            for first in &self.listeners[..at] {
                let is_blocked = second.is_blocked_by(first);
                // The only later port than a leader's is a follower's, and no server has both roles at once.
                if is_blocked == Some(false) || first.purpose == Purpose::Quorum {
                    continue;
                }
                let clash = |result| self.clash(first, second, result);
                match second.purpose {
                    _ if is_blocked.is_none() => {
                        let open =
                            clash(", which fails if their hosts resolve to the same address");
                        self.notes.push(open.to_string());
                    }
                    Purpose::Admin if !is_alone => {
                        let harmless = clash(", so a member runs without its AdminServer");
                        self.notes.push(harmless.to_string());
                    }
                    Purpose::Quorum => {
                        let fault = clash(", so the server fails whenever it is elected");
                        self.faults.push(fault.without_exit());
                    }
                    Purpose::ObserverMaster => {
                        let fault = clash(", so the server fails whenever it follows");
                        self.faults.push(fault.without_exit());
                    }
                    _ => {
                        let fault = clash("");
                        self.faults.push(fault);
                    }
                }
            }
        }
    }

    fn clash(&self, first: &Listener<'_>, second: &Listener<'_>, result: &str) -> ConfigFault {
        let mut why = format!(
            "{} and {} are both {}{result}",
            first.name(),
            second.name(),
            second.port()
        );
        let mut next = "give each a port of its own".to_owned();
        if [first.purpose, second.purpose].contains(&Purpose::Admin) {
            why.push_str("; a Java flag such as -Dzookeeper.admin.enableServer=false, or a class path without Jetty, would change that");
            if self.config.settings.get("admin.enableServer").is_none() {
                why.push_str("; 3.10 has no AdminServer by default, so for it use --as 3.10.0");
            }
            next.push_str(", or write admin.enableServer=false; this check sees no Java flags, so repeat them in zoo.cfg");
        }
        let at = second
            .entry
            .or(first.entry)
            .map_or(&self.config.settings.file, |it| &it.at);
        ConfigFault::new(at, why, next)
    }
}

impl Listener<'_> {
    fn port(&self) -> u16 {
        self.addresses[0].port
    }

    fn name(&self) -> String {
        let key = self.entry.map(|it| it.key.as_str());
        let kind = match self.purpose {
            Purpose::Metrics => "metricsProvider.httpPort",
            Purpose::SecureMetrics => "metricsProvider.httpsPort",
            Purpose::Clients => "clientPort",
            Purpose::SecureClients => "secureClientPort",
            Purpose::Admin => "admin.serverPort",
            Purpose::Election => "election port",
            Purpose::Quorum => "quorum port",
            Purpose::ObserverMaster => "observerMasterPort",
        };
        match key {
            None => format!("the default {kind}"),
            Some(key) if key == kind => kind.to_owned(),
            Some(key) => format!("the {kind} of {key}"),
        }
    }

    /// Whether `other` takes all its addresses, or `None` if that depends on what a name resolves to.
    fn is_blocked_by(&self, other: &Listener<'_>) -> Option<bool> {
        let is_blocked = |if_unknown: bool| {
            let is_taken = |own: &Address| {
                other
                    .addresses
                    .iter()
                    .any(|it| own.overlaps(it).unwrap_or(if_unknown))
            };
            self.addresses.iter().all(is_taken)
        };
        let surely = is_blocked(false);
        (surely == is_blocked(true)).then_some(surely)
    }
}

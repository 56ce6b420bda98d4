//! A server's answers to the four-letter words, such as `srvr` and `mntr`.
//!
//! The lines and their order match a real server. Values that are not simulated, like latencies and packet counts, are omitted. A
//! connection is shown with its client's name instead of an address. Every word is allowed, as with `4lw.commands.whitelist=*`,
//! but most are only answered while the server is serving clients.
//!
//! The query is not simulated: no client connects, and it is not a step of the run.
//!
//! In ZooKeeper: `server.command.*Command`, `ZooKeeperServer.dumpConf`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::facts::members::machines;
use crate::words::describe::wire;
use zablab_sim::protocol::Profile;
use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::connections::ServerConnection;
use zablab_sim::protocol::zab::peer::RoleState;
use zablab_sim::protocol::zab::state::Role;
use zablab_sim::world::{End, Host, World};
use zablab_store::base::{ConnId, DateTime, Gather, Instant, ServerId};
use zablab_store::storage::ReadFiles;

const NOT_SERVING: &str = "This ZooKeeper instance is not currently serving requests";

/// The lines that `server` answers to a four-letter word. If the server is down, the result is the
/// error that `nc` would print.
pub fn answer(world: &World, server: ServerId, word: &str) -> Vec<String> {
    lines(world, server, word, world.config().profile.name())
}

/// Whether a connection begins with a four-letter word. As the length of a frame, four letters would be far too large.
pub fn is_word(start: &[u8]) -> bool {
    start
        .first_chunk::<4>()
        .is_some_and(|it| it.iter().all(u8::is_ascii_lowercase))
}

/// The bytes that a running server sends to a real program before it closes the connection.
pub fn on_the_wire(world: &World, server: ServerId, word: &[u8]) -> Vec<u8> {
    let word = String::from_utf8_lossy(&word[..word.len().min(4)]);
    // Programs choose their features by the release number, so the corrected profile names the release that it is based on.
    let release = match world.config().profile {
        Profile::Zablab => Profile::V3_9_4,
        release => release,
    };
    let version = format!("{}-zablab", release.name());
    let lines = lines(world, server, &word, &version);
    let text: String = lines.iter().flat_map(|line| [line, "\n"]).collect();
    match (&*word, lines == [NOT_SERVING]) {
        ("isro", true) => "null".to_owned(),
        ("ruok" | "isro", _) => lines.concat(),
        ("cons" | "wchc" | "wchp", false) => text + "\n",
        _ => text,
    }
    .into_bytes()
}

fn lines(world: &World, server: ServerId, word: &str, version: &str) -> Vec<String> {
    let Some(host) = machines::find(world, server) else {
        return vec![format!("there is no server {}", server.0)];
    };
    let Some(peer) = &host.process else {
        return vec!["Connection refused".to_owned()];
    };
    let status = StatusContext {
        world,
        host,
        peer,
        version,
    };
    match word {
        "ruok" => return vec!["imok".to_owned()],
        "envi" => return status.envi(),
        _ if !peer.serves() && !peer.is_read_only() => return vec![NOT_SERVING.to_owned()],
        _ => {}
    }
    match word {
        "conf" => status.conf(),
        "dirs" => status.dirs(),
        "crst" => vec!["Connection stats reset.".to_owned()],
        "srst" => vec!["Server stats reset.".to_owned()],
        "srvr" => status.srvr(false),
        "stat" => status.srvr(true),
        "mntr" => status.mntr(),
        "isro" if peer.is_read_only() => vec!["ro".to_owned()],
        "isro" => vec!["rw".to_owned()],
        "cons" => status.cons(true),
        "dump" => status.dump(),
        "wchs" => status.wchs(),
        "wchc" => status.watches_by_session(),
        "wchp" => status.watches_by_path(),
        _ => vec![format!(
            "{word} is not executed because ZabLab does not simulate it."
        )],
    }
}

struct StatusContext<'a> {
    world: &'a World,
    host: &'a Host,
    peer: &'a Peer,
    version: &'a str,
}

impl StatusContext<'_> {
    fn mode(&self) -> &'static str {
        match self.peer.role() {
            _ if self.peer.is_read_only() => "read-only",
            Role::Leading if self.peer.is_standalone() => "standalone",
            Role::Leading => "leader",
            Role::Observing => "observer",
            Role::Following | Role::Looking => "follower",
        }
    }

    fn envi(&self) -> Vec<String> {
        vec![
            "Environment:".to_owned(),
            format!("zookeeper.version={}", self.version),
            format!("host.name=zk{}", self.host.id.0),
        ]
    }

    /// The number of znodes. As in ZooKeeper, the root counts twice, as `""` and `"/"`.
    fn nodes(&self) -> usize {
        self.peer.db().tree.len() + 1
    }

    fn connections(&self) -> Vec<(String, &ServerConnection)> {
        let all = self.peer.service().connections();
        all.map(|(id, connection)| (wire::name(End::Client(id), self.world), connection))
            .collect()
    }

    fn outstanding(&self) -> usize {
        let queues = self.peer.service().connections();
        queues.map(|(_, connection)| connection.queue.len()).sum()
    }

    fn srvr(&self, clients: bool) -> Vec<String> {
        let mut lines = vec![format!("Zookeeper version: {}", self.version)];
        if self.peer.is_read_only() {
            lines.push("READ-ONLY mode; serving only read-only clients".to_owned());
        }
        if clients {
            lines.push("Clients:".to_owned());
            lines.extend(self.cons(false));
            lines.push(String::new());
        }
        lines.push(format!("Connections: {}", self.connections().len()));
        lines.push(format!("Outstanding: {}", self.outstanding()));
        lines.push(format!("Zxid: {:#x}", self.peer.db().last_zxid.0));
        lines.push(format!("Mode: {}", self.mode()));
        lines.push(format!("Node count: {}", self.nodes()));
        lines
    }

    fn cons(&self, full: bool) -> Vec<String> {
        let line = |(name, connection): (String, &ServerConnection)| {
            let queued = connection.queue.len();
            match full {
                true => format!(
                    " /{name}[1](queued={queued},sid={:#x},to={})",
                    connection.session.0, connection.timeout_ms
                ),
                false => format!(" /{name}[1](queued={queued})"),
            }
        };
        self.connections().into_iter().map(line).collect()
    }

    fn mntr(&self) -> Vec<String> {
        let (db, service) = (self.peer.db(), self.peer.service());
        let owners = db.tree.owners();
        let ephemerals = owners.map(|session| db.tree.ephemerals_of(session).count());
        let data = db.tree.iter().map(|(path, node)| {
            let bytes = node.data.as_ref().map_or(0, |data| data.len());
            path.len() + bytes
        });
        let mut numbers: Vec<(&str, usize)> = vec![
            ("ephemerals_count", ephemerals.sum()),
            ("num_alive_connections", self.connections().len()),
            ("outstanding_requests", self.outstanding()),
            ("znode_count", self.nodes()),
            ("global_sessions", db.sessions.size()),
            ("watch_count", service.watches().len()),
            ("approximate_data_size", data.sum()),
        ];
        if let RoleState::Leading(leading) = self.peer.part() {
            let synced = |participant: bool| {
                let serving = leading.learners.values().filter(|l| l.serving);
                serving.filter(|l| l.participant == participant).count()
            };
            let pending = leading.pending_syncs.values().map(Vec::len);
            numbers.extend([
                ("learners", leading.learners.len()),
                ("synced_followers", synced(true)),
                ("synced_observers", synced(false)),
                ("pending_syncs", pending.sum()),
            ]);
        }
        let mut lines = vec![
            format!("zk_version\t{}", self.version),
            format!("zk_server_state\t{}", self.mode()),
        ];
        let line = |(key, value): (&str, usize)| format!("zk_{key}\t{value}");
        lines.extend(numbers.into_iter().map(line));
        lines
    }

    /// The wall clock of this server at an instant of the run.
    fn wall(&self, at: Instant) -> DateTime {
        let ms = self.world.config().clock_ms + self.host.clock_offset_ms;
        DateTime::of_ms(ms + (at.0 / 1_000).cast_signed())
    }

    /// The answer to `dump`. Only the leader tracks session expiry, so a follower or observer lists the sessions that it has
    /// heard from since it last reported to the leader.
    fn dump(&self) -> Vec<String> {
        let mut lines = vec!["SessionTracker dump:".to_owned()];
        match self.peer.part() {
            RoleState::Leading(leading) => {
                let mut buckets: BTreeMap<Instant, Vec<i64>> = BTreeMap::new();
                for (session, tracked) in &leading.sessions {
                    buckets.entry(tracked.expires).or_default().push(session.0);
                }
                let (sets, all) = (buckets.len(), leading.sessions.len());
                lines.push(format!("Session Sets ({sets})/({all}):"));
                for (expires, sessions) in buckets {
                    let when = self.wall(expires);
                    lines.push(format!("{} expire at {when}:", sessions.len()));
                    lines.extend(sessions.iter().map(|id| format!("\t{id:#x}")));
                }
            }
            RoleState::Learning(learning) => {
                lines.push(format!("Session Touches ({}):", learning.touched.len()));
                let touched = learning.touched.iter();
                lines.extend(touched.map(|(session, _)| format!("\t{:#x}", session.0)));
            }
            RoleState::Looking => {}
        }
        let tree = &self.peer.db().tree;
        lines.push("ephemeral nodes dump:".to_owned());
        lines.push(format!(
            "Sessions with Ephemerals ({}):",
            tree.owners().count()
        ));
        for session in tree.owners() {
            lines.push(format!("{:#x}:", session.0));
            lines.extend(tree.ephemerals_of(session).map(|path| format!("\t{path}")));
        }
        lines
    }

    /// The data watches of each connection. As in ZooKeeper, child watches are not listed.
    fn watched(&self) -> Vec<(ConnId, i64, BTreeSet<Arc<str>>)> {
        let watches = self.peer.service().watches();
        let of = |(_, connection): (_, &ServerConnection)| {
            let paths = watches.of(connection.conn).into_iter();
            let data = paths.filter(|(_, data, _)| !data.is_none());
            let paths: BTreeSet<Arc<str>> = data.map(|(path, ..)| path).gather();
            (connection.conn, connection.session.0, paths)
        };
        let all = self.peer.service().connections().map(of);
        all.filter(|(.., paths)| !paths.is_empty()).collect()
    }

    fn wchs(&self) -> Vec<String> {
        let watched = self.watched();
        let paths: BTreeSet<&Arc<str>> = watched.iter().flat_map(|(.., paths)| paths).gather();
        let total: usize = watched.iter().map(|(.., paths)| paths.len()).sum();
        vec![
            format!(
                "{} connections watching {} paths",
                watched.len(),
                paths.len()
            ),
            format!("Total watches:{total}"),
        ]
    }

    fn watches_by_session(&self) -> Vec<String> {
        let mut lines = Vec::new();
        for (_, session, paths) in self.watched() {
            lines.push(format!("{session:#x}"));
            lines.extend(paths.iter().map(|path| format!("\t{path}")));
        }
        lines
    }

    fn watches_by_path(&self) -> Vec<String> {
        let mut sessions: BTreeMap<Arc<str>, Vec<i64>> = BTreeMap::new();
        for (_, session, paths) in self.watched() {
            for path in paths {
                sessions.entry(path).or_default().push(session);
            }
        }
        let mut lines = Vec::new();
        for (path, sessions) in sessions {
            lines.push(path.to_string());
            lines.extend(sessions.iter().map(|session| format!("\t{session:#x}")));
        }
        lines
    }

    /// Snapshots and logs share a directory, so this is the size of both.
    fn directory_size(&self) -> u64 {
        let disk = &self.host.disk;
        let sizes = disk
            .names()
            .into_iter()
            .filter_map(|name| Some(disk.content(&name)?.len()));
        sizes.sum()
    }

    fn dirs(&self) -> Vec<String> {
        let size = self.directory_size();
        vec![
            format!("datadir_size: {size}"),
            format!("logdir_size: {size}"),
        ]
    }

    fn conf(&self) -> Vec<String> {
        let config = self.peer.config();
        let (least, most) = config.session_timeouts();
        // A usual path could lead a reader or a program to the files of a real server.
        let directory = format!("/simulated/zk{}/version-2", self.host.id.0);
        let size = self.directory_size();
        let mut lines = vec![
            format!("dataDir={directory}"),
            format!("dataDirSize={size}"),
            format!("dataLogDir={directory}"),
            format!("dataLogSize={size}"),
            format!("tickTime={}", config.tick.as_ms()),
            // A simulated server does not limit the connections from one host.
            "maxClientCnxns=0".to_owned(),
            format!("minSessionTimeout={least}"),
            format!("maxSessionTimeout={most}"),
            format!("serverId={}", self.host.id.0),
        ];
        if !self.peer.is_standalone() {
            lines.push(format!("initLimit={}", config.init_limit));
            lines.push(format!("syncLimit={}", config.sync_limit));
            if machines::lists_can_differ(self.world) {
                lines.push("membership: ".to_owned());
                let list = self.peer.membership().active.text();
                lines.extend(list.lines().map(str::to_owned));
            }
        }
        lines
    }
}

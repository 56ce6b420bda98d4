//! `zoo.cfg`, the configuration of a server: where its files are, who its members are, and whether a server accepts it.
//!
//! A server exits at the first fault. Here all faults are collected and the rest is still read, because a backup or an
//! inspection needs the directories even if the configuration is broken.

mod address;
mod keys;
mod members;
mod misread;
mod ports;
mod properties;
mod settings;

use std::fmt;
use std::fs::File;
use std::io::Read;
use std::path::{self, Path, PathBuf};

use zablab_core::scenario::decode_lossy;

pub use self::members::ConfiguredMembers;
use self::members::{ConfiguredServer, is_of_members};
pub use self::misread::MisreadPath;
pub use self::ports::Ports;
use self::properties::{ConfigEntry, MARK, Properties, as_typed};
use super::release::Release;
use crate::output::CliError;

/// The maximum size of a configuration file. A longer file must be something else, such as a log that was named by mistake.
const BYTES_MAX: u64 = 1 << 20;
/// The highest server number that can lead when extended types are enabled.
const EXTENDED_ID_MAX: i64 = 254;

/// A problem in the way a server is set up.
#[derive(Clone, Debug)]
pub struct ConfigFault {
    /// Where the problem is: a file name, with the line number if there is one.
    pub at: String,
    pub why: String,
    /// Advice on how to fix the problem.
    pub next: String,
    /// False if a server starts in spite of the problem, and then fails or serves the wrong data.
    pub exits: bool,
}

/// What the configuration of a server says.
#[derive(Clone, Debug)]
pub struct ZooCfg {
    pub path: PathBuf,
    /// The directory for snapshots: `dataDir`.
    pub data_dir: Option<PathBuf>,
    /// A separate directory for the log: `dataLogDir`.
    pub log_dir: Option<PathBuf>,
    /// The members of the ensemble, or `None` if the dynamic configuration file was not found.
    pub members: Option<ConfiguredMembers>,
    /// The newer list that an interrupted reconfiguration left in `zoo.cfg.dynamic.next`.
    pub pending: Option<ConfiguredMembers>,
    /// Whether the server starts as a member of an ensemble rather than standalone. That is possible even with a single
    /// voter.
    pub is_member: bool,
    /// Whether the server accepts logs without a snapshot: `snapshot.trust.empty`.
    pub trust_empty: bool,
    /// Whether the server treats an empty disk as a valid empty database: `db.autocreate`.
    pub autocreate: bool,
    /// Whether the server creates missing data directories: `datadir.autocreate`.
    pub makes_dirs: bool,
    /// Whether extended znode types, such as TTL nodes, are enabled: `extendedTypesEnabled`.
    pub extended_types: bool,
    /// Whether the server writes a copy of `zoo.cfg` into the same folder when it starts. It does so if `reconfigEnabled` is set
    /// and there is no dynamic configuration file yet.
    pub is_copied: bool,
    /// The faults that stop every server, whatever its `myid` is.
    pub faults: Vec<ConfigFault>,
    /// Set if the dynamic configuration file is not at the configured path. This is kept apart from `faults`, because it is normal
    /// for files that were copied to another machine.
    pub dynamic_missing: Option<ConfigFault>,
    /// The configured paths that a server reads differently than they were meant.
    pub misread: Vec<MisreadPath>,
    /// Notes on lines that may not do what their author meant.
    pub notes: Vec<String>,
    settings: Properties,
    release: Release,
}

impl ConfigFault {
    pub fn new(at: &str, why: impl Into<String>, next: impl Into<String>) -> Self {
        Self {
            at: at.to_owned(),
            why: why.into(),
            next: next.into(),
            exits: true,
        }
    }

    pub fn without_exit(self) -> Self {
        Self {
            exits: false,
            ..self
        }
    }
}

impl fmt::Display for ConfigFault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.at, self.why)
    }
}

/// Reads a `zoo.cfg` as the ZooKeeper version `release` would. `multi_address` is the Java flag
/// `-Dzookeeper.multiAddress.enabled`.
pub fn read(
    path: &Path,
    release: impl Into<Release>,
    multi_address: bool,
) -> Result<ZooCfg, CliError> {
    let release = release.into();
    let mut faults = Vec::new();
    let settings = load(path, &mut faults)?;
    faults.extend(settings::faults(&settings, release));
    let mut config = ZooCfg {
        path: path.to_owned(),
        data_dir: None,
        log_dir: None,
        members: None,
        pending: None,
        is_member: false,
        trust_empty: settings.is("snapshot.trust.empty", false),
        autocreate: settings.is("db.autocreate", true),
        makes_dirs: settings.is("datadir.autocreate", true),
        extended_types: settings.is("extendedTypesEnabled", false),
        is_copied: false,
        faults,
        dynamic_missing: None,
        misread: Vec::new(),
        notes: [notes(&settings), keys::notes(&settings)].concat(),
        settings: settings.clone(),
        release,
    };
    config.find_dirs(&settings);
    match settings.get("dynamicConfigFile") {
        Some(named) => config.read_dynamic(&settings, named, multi_address)?,
        None => {
            config.members = Some(ConfiguredMembers::read(
                &settings,
                multi_address,
                &mut config.faults,
            ))
        }
    }
    config.count_members(&settings);
    config
        .notes
        .extend(settings::purge_note(&settings, release));
    config.note_comments();
    Ok(config)
}

impl ZooCfg {
    /// The reason why a server with this `myid` (`None` if it has no such file) cannot join the configured ensemble, or
    /// `None` if it can.
    pub fn stranger(&self, myid: Option<i64>) -> Option<String> {
        let members = self.ensemble()?;
        match myid {
            None => Some("there is no myid with its number".to_owned()),
            Some(-1) => Some("its myid is -1, which a server takes for no number".to_owned()),
            Some(id) if !members.servers.contains_key(&id) => {
                Some(format!("its myid is {id}, and zoo.cfg has no server.{id}"))
            }
            Some(_) => None,
        }
    }

    /// The member list, if it is known and the server starts as a member.
    pub fn ensemble(&self) -> Option<&ConfiguredMembers> {
        self.members
            .as_ref()
            .filter(|it| self.is_member && it.voters().next().is_some())
    }

    /// False also if the members are not known.
    pub fn is_standalone(&self) -> bool {
        self.members.is_some() && !self.is_member
    }

    /// The host and port at which a client without TLS reaches this member from its own machine.
    pub fn client_address(&self, myid: Option<i64>) -> Option<(String, u16)> {
        Some(Ports::of(self, myid).clients()?.to_connect())
    }

    /// The place of the setting by which this server, an observer, writes no log.
    pub fn log_turned_off(&self, myid: Option<i64>) -> Option<&str> {
        self.line_of(myid).filter(|it| !it.votes)?;
        // The first is passed on as a system property, which wins.
        let mut keys = ["observer.syncEnabled", "syncEnabled"].into_iter();
        let entry = keys.find_map(|key| self.settings.get(key))?;
        (!entry.value().eq_ignore_ascii_case("true")).then_some(&*entry.at)
    }

    pub fn is_reconfigurable(&self) -> bool {
        self.settings.is("reconfigEnabled", false)
    }

    /// The faults and the notes that depend on the server's own member line.
    pub fn findings_for(&self, myid: Option<i64>) -> (Vec<ConfigFault>, Vec<String>) {
        let mut ports = Ports::of(self, myid);
        let mut others = self.members.iter().flat_map(|it| it.servers.keys());
        let shared = others.find_map(|other| ports.shared_with(&Ports::of(self, Some(*other))));
        ports.notes.extend(shared);
        if let Some((entry, line)) = self.settings.get("peerType").zip(self.line_of(myid))
            && entry.value().eq_ignore_ascii_case("observer") == line.votes
        {
            let role = if line.votes { "a voter" } else { "an observer" };
            ports.notes.push(format!(
                "{}: peerType has no effect: the line {} makes this server {role}",
                entry.at, line.entry.key
            ));
        }
        (ports.faults, ports.notes)
    }

    /// The faults that releases up to 3.9 find in lines that later ones accept.
    pub fn too_new(&self) -> Vec<ConfigFault> {
        if self.release == Release::V3_10_0 {
            return Vec::new();
        }
        let mut lists = self.members.iter().chain(&self.pending);
        let member = lists.find_map(ConfiguredMembers::too_new);
        member
            .into_iter()
            .chain(settings::too_new(&self.settings))
            .collect()
    }

    /// Notes the comments after values, on lines that have no other message.
    fn note_comments(&mut self) {
        for entry in self.settings.all() {
            let paths = self.misread.iter().map(|path| &path.fault);
            if paths.chain(&self.faults).all(|fault| fault.at != entry.at) {
                self.notes.extend(misread::comment_note(entry));
            }
        }
    }

    fn line_of(&self, myid: Option<i64>) -> Option<&ConfiguredServer> {
        self.members.as_ref()?.servers.get(&myid?)
    }

    fn find_dirs(&mut self, settings: &Properties) {
        let hidden = settings.get(&format!("{MARK}dataDir"));
        if settings.get("dataDir").is_none() {
            self.faults.push(match hidden {
                Some(entry) => entry.fault(
                    "a byte order mark hides dataDir",
                    "save the file as UTF-8 without a byte order mark",
                ),
                None => ConfigFault::new(
                    &settings.file,
                    "dataDir is not set",
                    "set it, or name the zoo.cfg of a server",
                ),
            });
        }
        self.data_dir = settings.get("dataDir").or(hidden).map(|it| self.find(it));
        self.log_dir = settings.get("dataLogDir").map(|it| self.find(it));
    }

    /// Resolves a configured path. A relative path starts at the server's working directory, which is unknown, so the current
    /// directory, the folder of `zoo.cfg` and that folder's parent are tried.
    fn find(&mut self, entry: &ConfigEntry) -> PathBuf {
        let whole = path::absolute(&self.path).unwrap_or_default();
        let bases = || std::iter::once(Path::new("")).chain(whole.ancestors().skip(1).take(2));
        let first = |value: &str| bases().map(|it| it.join(value)).find(|it| it.exists());
        let value = entry.value();
        let key = entry.key.trim_start_matches(MARK);
        let found = first(value).unwrap_or_else(|| {
            // What does not exist yet belongs in the working directory in which `dataDir` was found.
            let data = self.settings.get("dataDir").map(ConfigEntry::value);
            let base = data.and_then(|data| bases().find(|it| it.join(data).exists()));
            base.unwrap_or(Path::new("")).join(value)
        });
        let exists = |value: &str| first(value).is_some();
        self.misread
            .extend(MisreadPath::of(entry, found.clone(), exists));
        if exists(value) && found != Path::new(value) {
            self.notes.push(format!(
                "{}: {key} begins at the server's working directory; it is taken to be {}",
                entry.at,
                found.display()
            ));
        }
        found
    }

    fn read_dynamic(
        &mut self,
        settings: &Properties,
        named: &ConfigEntry,
        multi_address: bool,
    ) -> Result<(), CliError> {
        let misplaced = settings.all().into_iter();
        let misplaced = misplaced.filter(|entry| is_of_members(&entry.key));
        self.faults.extend(misplaced.map(|entry| {
            let why = format!("{} must not stand beside dynamicConfigFile", entry.key);
            entry.fault(why, "keep the members in one of the two files only")
        }));
        let mut path = self.find(named);
        if !path.is_file() {
            let why = format!("{} is not here", as_typed(named.value()));
            let next = match self.misread.iter().find(|misread| misread.path == path) {
                Some(misread) => &misread.fault.next,
                None => "correct the path, or bring the file back",
            };
            self.dynamic_missing = Some(named.fault(why, next));
            // A server records the absolute path of its dynamic file. In a copy that path is wrong, so look beside `zoo.cfg`
            // instead.
            path = self
                .path
                .with_file_name(path.file_name().unwrap_or_default());
            if !path.is_file() {
                return Ok(());
            }
        }
        let lines = load(&path, &mut self.faults)?;
        let foreign = lines.all().into_iter();
        let foreign = foreign.filter(|entry| !is_of_members(&entry.key));
        self.faults.extend(foreign.map(|entry| {
            let key = as_typed(&entry.key);
            entry.fault(
                format!(
                    "a dynamic file holds only servers, groups and weights, and here is {key:?}"
                ),
                match key.starts_with('\u{feff}') {
                    true => "save the file as UTF-8 without a byte order mark",
                    false => "remove the line; settings belong in zoo.cfg",
                },
            )
        }));
        let mut members = ConfiguredMembers::read(&lines, multi_address, &mut self.faults);
        let suffix = path.extension().and_then(|it| it.to_str());
        members.version = suffix
            .and_then(|it| i64::from_str_radix(it, 16).ok())
            .unwrap_or(0);
        // An interrupted reconfiguration leaves its member list in `zoo.cfg.dynamic.next`. A server parses that file too, so
        // check it for faults.
        let next = self.path.with_added_extension("dynamic.next");
        if next.is_file() {
            let lines = load(&next, &mut self.faults)?;
            let pending = ConfiguredMembers::read(&lines, multi_address, &mut self.faults);
            self.pending = Some(pending).filter(|it| it.version > members.version);
        }
        self.members = Some(members);
        Ok(())
    }

    fn count_members(&mut self, settings: &Properties) {
        let Some(members) = &self.members else { return };
        let voters = members.voters().count();
        let may_be_alone = settings.is("standaloneEnabled", true);
        self.is_member = voters > 1 || !may_be_alone;
        if !self.is_member {
            self.faults.extend(members.observer_alone());
            return;
        }
        if let Some(entry) = settings.get("standaloneEnabled").filter(|_| voters == 0) {
            self.faults.push(entry.fault(
                "standaloneEnabled=false needs a server that votes",
                "add a line such as server.1=HOST:2888:3888",
            ));
        }
        self.faults.extend(settings::limits(settings));
        self.is_copied = self.is_reconfigurable() && settings.get("dynamicConfigFile").is_none();
        let mut too_high = members.voters().filter(|number| *number > EXTENDED_ID_MAX);
        if let Some(entry) = settings.get("extendedTypesEnabled")
            && let Some(number) = too_high.next().filter(|_| self.extended_types)
        {
            self.notes.push(format!(
                "{}: with extendedTypesEnabled a server above {EXTENDED_ID_MAX} cannot lead: nobody serves while server {number} wins the election",
                entry.at
            ));
        }
    }
}

/// Reads a properties file. A file in UTF-16 is reported as a fault, and is then decoded so that its settings can still be used.
fn load(path: &Path, faults: &mut Vec<ConfigFault>) -> Result<Properties, CliError> {
    let name = path.display().to_string();
    let mut bytes = Vec::new();
    let read = File::open(path).and_then(|file| file.take(BYTES_MAX + 1).read_to_end(&mut bytes));
    if read.map_err(|why| CliError::Input(format!("{name}: {why}")))? as u64 > BYTES_MAX {
        let why = "it is longer than 1 MiB: is this the zoo.cfg of a server?";
        return Err(CliError::Input(format!("{name}: {why}")));
    }
    if let [0xff, 0xfe, ..] | [0xfe, 0xff, ..] | [0, _, 0, ..] | [_, 0, _, 0, ..] = bytes[..] {
        faults.push(ConfigFault::new(
            &format!("{name}:1"),
            "the file is in UTF-16, in which a server finds no setting",
            "save it as UTF-8 without a byte order mark",
        ));
        bytes = decode_lossy(&bytes).into_owned().into();
    }
    Ok(Properties::read(&name, &bytes, faults))
}

/// Notes on lines that a server accepts, but that do not have the effect that their author probably intended.
fn notes(settings: &Properties) -> Vec<String> {
    let note = |entry: &ConfigEntry| {
        let (key, value) = (entry.key.as_str(), entry.value());
        let hidden = key.strip_prefix(MARK);
        let what = match key {
            "jute.maxbuffer" => format!(
                "jute.maxbuffer has no effect in zoo.cfg: servers and clients take -Djute.maxbuffer={value}"
            ),
            _ if hidden.is_some_and(|key| key.starts_with(char::is_alphabetic)) => format!(
                "a server ignores this line, because the file begins with a byte order mark: {}",
                hidden?
            ),
            _ => return None,
        };
        Some(format!("{}: {what}", entry.at))
    };
    settings.all().into_iter().filter_map(note).collect()
}

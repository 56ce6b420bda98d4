//! Verbs about real data directories.

use std::path::PathBuf;

use lexopt::prelude::{Long, Short, Value};
use zablab_core::base::ServerId;
use zablab_core::model::Zxid;
use zablab_core::protocol::Profile;
use zablab_core::scenario::parser::value::parse_zxid;
use zablab_core::storage::jute;

use super::{Verb, bad, profile, size, text};
use crate::output::Failure;

/// Whose files, and what is known of the servers beside them.
#[derive(Debug, Default)]
pub struct Servers {
    /// A directory for each, `DIR` or `DIR:LOGDIR`.
    pub dirs: Vec<PathBuf>,
    /// Where the log is, when it is not there too.
    pub log_dir: Option<PathBuf>,
    /// Their `zoo.cfg`: one for all directories, or one for each server.
    pub configs: Vec<PathBuf>,
    /// Their `jute.maxbuffer`, when it is not the usual one.
    pub max_buffer: Option<i32>,
    /// They are started with `-Dzookeeper.multiAddress.enabled=true`.
    pub multi_address: bool,
}

impl Servers {
    /// How many servers are named.
    pub fn count(&self) -> usize {
        match self.dirs.len() {
            0 => self.configs.len(),
            dirs => dirs,
        }
    }

    /// The longest record or value that they accept.
    pub fn longest(&self) -> i32 {
        self.max_buffer.map_or(jute::LENGTH_MAX, jute::accepted)
    }

    pub(super) fn config(&mut self, parser: &mut lexopt::Parser) -> Result<(), Failure> {
        self.configs.push(value(parser)?);
        Ok(())
    }

    pub(super) fn limit(&mut self, parser: &mut lexopt::Parser) -> Result<(), Failure> {
        let word = text(parser)?;
        // With more than that a server adds two numbers to a negative one, and reads nothing.
        let bytes = size(&word).filter(|bytes| *bytes < 1 << 30);
        let bytes = bytes.and_then(|bytes| i32::try_from(bytes).ok());
        let odd = || {
            Failure::Input(format!(
                "zablab: expected bytes below 1G, like 4194304 or 4M, found {word:?}"
            ))
        };
        self.max_buffer = Some(bytes.ok_or_else(odd)?);
        Ok(())
    }
}

/// How one data directory is recovered.
#[derive(Debug)]
pub struct RecoverOptions {
    /// Whose.
    pub servers: Servers,
    /// JSON instead of text.
    pub json: bool,
    /// The judgement of which release.
    pub profile: Profile,
    /// Logs without a snapshot are good.
    pub trust_empty: bool,
    /// An empty directory is good.
    pub autocreate: bool,
    /// Without the tree.
    pub no_tree: bool,
    /// The server knows nodes with a time to live.
    pub extended_types: bool,
    /// Fail when the server would not start.
    pub check: bool,
    /// Stop after this transaction.
    pub until: Option<Zxid>,
    /// Print this znode and those below it.
    pub path: Option<String>,
}

/// Options of `boot`.
#[derive(Debug)]
pub struct BootOptions {
    /// The servers.
    pub servers: Servers,
    /// The numbers of the servers in the order in which they start.
    pub order: Option<Vec<i64>>,
    /// JSON instead of text.
    pub json: bool,
    /// Their release.
    pub profile: Profile,
    /// The servers know nodes with a time to live.
    pub extended_types: bool,
}

/// Options of `export`.
#[derive(Debug)]
pub struct ExportOptions {
    /// The script.
    pub path: PathBuf,
    /// Whose disk.
    pub server: ServerId,
    /// Where it goes.
    pub out: PathBuf,
    /// Only what survives a power loss.
    pub durable: bool,
    /// JSON instead of text.
    pub json: bool,
}

/// Options of `inspect`.
#[derive(Debug)]
pub struct InspectOptions {
    /// Logs, snapshots and directories.
    pub files: Vec<PathBuf>,
    /// Records from here on.
    pub from: Option<String>,
    /// Records up to here.
    pub to: Option<String>,
    /// Records and nodes of this path and below.
    pub path: Option<String>,
    /// Records of this session.
    pub session: Option<String>,
    /// Values are printed whole.
    pub whole_values: bool,
    /// JSON instead of text.
    pub json: bool,
}

/// Options of `diff`.
#[derive(Debug)]
pub struct DiffOptions {
    /// The two servers.
    pub servers: Servers,
    /// JSON instead of text.
    pub json: bool,
    /// The judgement of which release.
    pub profile: Profile,
}

pub(super) fn recover(mut parser: lexopt::Parser) -> Result<Verb, Failure> {
    let mut options = RecoverOptions {
        servers: Servers::default(),
        json: false,
        profile: Profile::V3_8_0,
        trust_empty: false,
        autocreate: true,
        no_tree: false,
        extended_types: true,
        check: false,
        until: None,
        path: None,
    };
    while let Some(arg) = parser.next().map_err(bad)? {
        match arg {
            Long("json") => options.json = true,
            Long("as") => options.profile = profile(&text(&mut parser)?)?,
            Long("log-dir") => options.servers.log_dir = Some(value(&mut parser)?),
            Long("config") => options.servers.config(&mut parser)?,
            Long("jute-maxbuffer") => options.servers.limit(&mut parser)?,
            Long("trust-empty") => options.trust_empty = true,
            Long("no-autocreate") => options.autocreate = false,
            Long("no-tree") => options.no_tree = true,
            Long("check") => options.check = true,
            Long("multi-address") => options.servers.multi_address = true,
            Long("until") => options.until = Some(zxid(&text(&mut parser)?)?),
            Long("path") => options.path = Some(znode(&text(&mut parser)?)?),
            Long("no-extended-types") => options.extended_types = false,
            Short('h') | Long("help") => return Ok(Verb::Help),
            Value(value) if options.servers.dirs.is_empty() => {
                options.servers.dirs.push(value.into())
            }
            other => return Err(bad(other.unexpected())),
        }
    }
    if options.check && options.until.is_some() {
        return Err(missing(
            "recover: --check judges a start, and no server stops at --until; give one of them",
        ));
    }
    match options.servers.count() {
        1 => Ok(Verb::Recover(options)),
        _ => Err(missing("recover: which DIR, or which --config zoo.cfg?")),
    }
}

fn zxid(word: &str) -> Result<Zxid, Failure> {
    parse_zxid(word).ok_or_else(|| {
        missing(&format!(
            "recover: expected a zxid like 1.7 or 0x100000007, found {word:?}"
        ))
    })
}

fn znode(word: &str) -> Result<String, Failure> {
    match word.strip_prefix('/') {
        Some(below) => Ok(format!("/{}", below.trim_end_matches('/'))),
        None => Err(missing(&format!(
            "recover: expected the path of a znode like /app, found {word:?}"
        ))),
    }
}

pub(super) fn boot(mut parser: lexopt::Parser) -> Result<Verb, Failure> {
    let mut options = BootOptions {
        servers: Servers::default(),
        order: None,
        json: false,
        profile: Profile::V3_8_0,
        extended_types: true,
    };
    while let Some(arg) = parser.next().map_err(bad)? {
        match arg {
            Long("json") => options.json = true,
            Long("as") => options.profile = profile(&text(&mut parser)?)?,
            Long("multi-address") => options.servers.multi_address = true,
            Long("order") => options.order = Some(order(&text(&mut parser)?)?),
            Long("no-extended-types") => options.extended_types = false,
            Long("config") => options.servers.config(&mut parser)?,
            Long("jute-maxbuffer") => options.servers.limit(&mut parser)?,
            Short('h') | Long("help") => return Ok(Verb::Help),
            Value(value) => options.servers.dirs.push(value.into()),
            other => return Err(bad(other.unexpected())),
        }
    }
    if !(2..=SERVERS_MAX).contains(&options.servers.count()) {
        return Err(missing(
            "boot: an ensemble has 2 to 9 directories, one for each server",
        ));
    }
    Ok(Verb::Boot(options))
}

/// Servers that vote.
const SERVERS_MAX: usize = 9;

fn order(list: &str) -> Result<Vec<i64>, Failure> {
    let ids: Option<Vec<i64>> = list.split(',').map(|id| id.parse().ok()).collect();
    ids.ok_or_else(|| {
        Failure::Input(format!(
            "zablab boot: expected servers like 2,1,3, found {list:?}"
        ))
    })
}

pub(super) fn export(mut parser: lexopt::Parser) -> Result<Verb, Failure> {
    let (mut path, mut server, mut out) = (None, None, None);
    let (mut durable, mut json) = (false, false);
    while let Some(arg) = parser.next().map_err(bad)? {
        match arg {
            Long("json") => json = true,
            Long("durable") => durable = true,
            Long("server") => server = Some(server_id(&text(&mut parser)?)?),
            Long("out") => out = Some(value(&mut parser)?),
            Short('h') | Long("help") => return Ok(Verb::Help),
            Value(value) if path.is_none() => path = Some(PathBuf::from(value)),
            other => return Err(bad(other.unexpected())),
        }
    }
    Ok(Verb::Export(ExportOptions {
        path: path.ok_or_else(|| missing("export: which FILE.zab?"))?,
        server: server.ok_or_else(|| missing("export: which --server N?"))?,
        out: out.ok_or_else(|| missing("export: which --out DIR?"))?,
        durable,
        json,
    }))
}

fn server_id(word: &str) -> Result<ServerId, Failure> {
    let id = word.parse().ok().filter(|id| *id > 0).map(ServerId);
    id.ok_or_else(|| {
        Failure::Input(format!(
            "zablab export: expected the number of a server, found {word:?}"
        ))
    })
}

pub(super) fn inspect(mut parser: lexopt::Parser) -> Result<Verb, Failure> {
    let mut options = InspectOptions {
        files: Vec::new(),
        from: None,
        to: None,
        path: None,
        session: None,
        whole_values: false,
        json: false,
    };
    while let Some(arg) = parser.next().map_err(bad)? {
        match arg {
            Long("json") => options.json = true,
            Long("from") => options.from = Some(text(&mut parser)?),
            Long("to") => options.to = Some(text(&mut parser)?),
            Long("path") => options.path = Some(text(&mut parser)?),
            Long("whole-values") => options.whole_values = true,
            Long("session") => options.session = Some(text(&mut parser)?),
            Short('h') | Long("help") => return Ok(Verb::Help),
            Value(value) => options.files.push(PathBuf::from(value)),
            other => return Err(bad(other.unexpected())),
        }
    }
    if options.files.is_empty() {
        return Err(missing("inspect: which FILE or DIR?"));
    }
    Ok(Verb::Inspect(options))
}

pub(super) fn diff(mut parser: lexopt::Parser) -> Result<Verb, Failure> {
    let mut servers = Servers::default();
    let (mut json, mut release) = (false, Profile::V3_8_0);
    while let Some(arg) = parser.next().map_err(bad)? {
        match arg {
            Long("json") => json = true,
            Long("as") => release = profile(&text(&mut parser)?)?,
            Long("config") => servers.config(&mut parser)?,
            Long("jute-maxbuffer") => servers.limit(&mut parser)?,
            Short('h') | Long("help") => return Ok(Verb::Help),
            Value(value) if servers.dirs.len() < 2 => servers.dirs.push(value.into()),
            other => return Err(bad(other.unexpected())),
        }
    }
    if servers.count() != 2 {
        return Err(missing("diff: which two directories?"));
    }
    Ok(Verb::Diff(DiffOptions {
        servers,
        json,
        profile: release,
    }))
}

fn value(parser: &mut lexopt::Parser) -> Result<PathBuf, Failure> {
    Ok(PathBuf::from(parser.value().map_err(bad)?))
}

fn missing(what: &str) -> Failure {
    Failure::Input(format!("zablab {what}"))
}

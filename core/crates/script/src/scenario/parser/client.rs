//! Parses the script lines about clients, such as `client a server=2` and `a create /p "data"`.

use std::sync::Arc;

use super::super::ast::{Action, LAST_VERSION};
use super::super::error::ScriptError;
use super::super::print;
use super::args::Args;
use super::expected;
use super::suggest;
use super::{Scope, fresh_name, members, recipe, value};
use zablab_sim::world::command::Command;
use zablab_store::base::{Duration, ServerId};
use zablab_store::model::request::{CreateMode, CreateOp};
use zablab_store::model::watch::{WatchKind, WatchMode};
use zablab_store::model::{Acl, Request};
use zablab_store::tree::path as tree_path;

/// Every word that may follow a client's name.
pub const VERBS: [&str; 25] = [
    "create",
    "set",
    "delete",
    "get",
    "ls",
    "exists",
    "sync",
    "check",
    "multi",
    "multi-read",
    "acl",
    "getacl",
    "watch",
    "watches",
    "unwatch",
    "ephemerals",
    "count",
    "auth",
    "whoami",
    "reconfig",
    "read-only",
    "close",
    "drop",
    "recipe",
    "stop",
];

/// The verbs that are allowed inside a multi.
const OPERATIONS: [&str; 5] = ["create", "set", "delete", "check", "acl"];

/// The verbs that are allowed inside a multi-read.
const READS: [&str; 2] = ["get", "ls"];

const TIMEOUT: Duration = Duration::from_s(10);

/// `client a server=2 timeout=10s`.
pub(crate) fn declaration(args: &mut Args, scope: &mut Scope) -> Result<Action, ScriptError> {
    let piece = args.word(expected::NEW_CLIENT)?;
    let name = fresh_name(&piece, expected::NEW_CLIENT)?;
    if scope.clients.contains(&name) {
        return Err(piece.expected(sentence!(
            "a name that no other client has",
            "未被其他客户端使用的名称"
        )));
    }
    let server = args
        .option("server")
        .map(|p| scope.server(&p))
        .transpose()?;
    let servers = args.option("servers").map(|p| scope.servers(&p));
    let servers = servers.transpose()?.unwrap_or_default();
    let first = servers.first().copied().unwrap_or(ServerId(1));
    let server = server.unwrap_or(first);
    if !servers.is_empty() && !servers.contains(&server) {
        return Err(args.missing(sentence!(
            "servers=... that include the server to begin with",
            "包含首选服务器的 servers=..."
        )));
    }
    let timeout = args
        .option("timeout")
        .map(|p| value::timeout(&p))
        .transpose()?;
    scope.clients.insert(name.clone());
    Ok(perform(Command::Client {
        name,
        server,
        servers,
        timeout: timeout.unwrap_or(TIMEOUT),
    }))
}

/// Parses what follows a client's name, except for a multi.
pub fn action(client: String, args: &mut Args) -> Result<Action, ScriptError> {
    let verb = args.keyword(expected::DEED)?;
    let request = match verb.text.as_str() {
        "close" => return Ok(perform(Command::Close { client })),
        "drop" => return Ok(perform(Command::Drop { client })),
        "recipe" => return recipe::begin(client, args).map(perform),
        "stop" => return Ok(perform(Command::Stop { client })),
        "auth" => auth(args)?,
        "whoami" => Request::WhoAmI,
        "read-only" => return Ok(perform(Command::AcceptReadOnly { client })),
        "reconfig" => members::reconfig(args)?,
        "ephemerals" => ephemerals(args)?,
        word => match read(word, args)? {
            Some(request) => request,
            None => match write(word, args)? {
                Some(request) => request,
                None => {
                    let words = VERBS.into_iter();
                    return Err(suggest::unknown(
                        &verb,
                        expected::DEED,
                        suggest::OF_CLIENTS,
                        words,
                    ));
                }
            },
        },
    };
    Ok(invoke(client, request))
}

fn auth(args: &mut Args) -> Result<Request, ScriptError> {
    let scheme = args
        .next(sentence!("a scheme, like digest", "认证方式，如 digest"))?
        .text;
    let auth = value::data(&args.next(sentence!(
        "user:password in double quotes",
        "双引号中的 user:password"
    ))?)?;
    Ok(Request::Auth { scheme, auth })
}

fn ephemerals(args: &mut Args) -> Result<Request, ScriptError> {
    let prefix = match args.next_if_any() {
        Some(piece) => value::path(piece)?,
        None => tree_path::ROOT.to_owned(),
    };
    Ok(Request::GetEphemerals { prefix })
}

/// Parses a read or a watch request. Returns `None` for any other verb.
fn read(word: &str, args: &mut Args) -> Result<Option<Request>, ScriptError> {
    Ok(Some(match word {
        "get" => Request::GetData {
            path: path(args)?,
            watch: args.take("watch"),
        },
        "ls" => Request::GetChildren {
            path: path(args)?,
            watch: args.take("watch"),
        },
        "exists" => Request::Exists {
            path: path(args)?,
            watch: args.take("watch"),
        },
        "sync" => Request::Sync { path: path(args)? },
        "getacl" => Request::GetAcl { path: path(args)? },
        "count" => Request::GetAllChildrenNumber { path: path(args)? },
        "watch" => Request::AddWatch {
            path: path(args)?,
            mode: match args.take("recursive") {
                true => WatchMode::Recursive,
                false => WatchMode::Persistent,
            },
        },
        "watches" => Request::CheckWatches {
            path: path(args)?,
            kind: watch_kind(args)?,
        },
        "unwatch" => Request::RemoveWatches {
            path: path(args)?,
            kind: watch_kind(args)?,
        },
        _ => return Ok(None),
    }))
}

/// Parses the kind of watch. The default is any.
fn watch_kind(args: &mut Args) -> Result<WatchKind, ScriptError> {
    const KINDS: [WatchKind; 5] = [
        WatchKind::Any,
        WatchKind::Data,
        WatchKind::Children,
        WatchKind::Persistent,
        WatchKind::Recursive,
    ];
    let words = KINDS.map(|kind| (print::watch_kind(kind), kind));
    match args.next_if_any() {
        Some(piece) => value::choice(
            &piece,
            sentence!(
                "any, data, children, persistent or recursive",
                "any、data、children、persistent 或 recursive"
            ),
            &words,
        ),
        None => Ok(WatchKind::Any),
    }
}

/// One line inside a multi-read.
pub fn reading(args: &mut Args) -> Result<Request, ScriptError> {
    let verb = args.keyword(expected::READ)?;
    match verb.text.as_str() {
        "get" | "ls" => Ok(read(&verb.text, args)?.expect("both words are reads")),
        _ => Err(verb.expected_word(expected::READ, READS)),
    }
}

pub(crate) fn multi_read(client: String, reads: Vec<Request>) -> Action {
    invoke(client, Request::MultiRead(reads))
}

/// One line inside a multi.
pub fn operation(args: &mut Args) -> Result<Request, ScriptError> {
    let verb = args.keyword(expected::OPERATION)?;
    match write(&verb.text, args)? {
        Some(request) => Ok(request),
        None => Err(verb.expected_word(expected::OPERATION, OPERATIONS)),
    }
}

pub fn multi(client: String, operations: Vec<Request>) -> Action {
    invoke(client, Request::Multi(operations))
}

fn perform(command: Command) -> Action {
    Action::Perform(Arc::new(command))
}

fn invoke(client: String, request: Request) -> Action {
    let request = Arc::new(request);
    perform(Command::Invoke { client, request })
}

fn write(word: &str, args: &mut Args) -> Result<Option<Request>, ScriptError> {
    Ok(Some(match word {
        "create" => create(args)?,
        "set" => Request::SetData {
            path: path(args)?,
            data: data(args)?,
            version: version(args)?,
        },
        "delete" => Request::Delete {
            path: path(args)?,
            version: version(args)?,
        },
        "check" => Request::Check {
            path: path(args)?,
            version: version(args)?,
        },
        "acl" => Request::SetAcl {
            path: path(args)?,
            acl: value::acl(&args.next(sentence!(
                "an access control list like world:anyone:r",
                "访问控制列表，如 world:anyone:r"
            ))?)?,
            version: version(args)?,
        },
        _ => return Ok(None),
    }))
}

/// `create /p "data" ephemeral sequential container ttl=60s acl=… stat`.
fn create(args: &mut Args) -> Result<Request, ScriptError> {
    let path = path(args)?;
    let data = data(args)?;
    let acl = match args.option("acl") {
        Some(piece) => value::acl(&piece)?,
        None => Acl::open(),
    };
    let (mode, stat) = mode(args)?;
    let op = match mode.op() {
        CreateOp::Create if stat => CreateOp::Create2,
        op => op,
    };
    Ok(Request::Create {
        path,
        data,
        acl,
        mode,
        op,
    })
}

/// Parses the create mode, and whether the reply should include the stat.
fn mode(args: &mut Args) -> Result<(CreateMode, bool), ScriptError> {
    let ttl = args.option("ttl");
    let ttl_ms = ttl.as_ref().map(value::timeout).transpose()?;
    let ttl_ms = ttl_ms.map(|d| d.as_ms() as i64);
    let (mut ephemeral, mut sequential, mut container) = (false, false, false);
    let mut stat = false;
    while let Some(word) = args.next_if_any() {
        let flag = match word.text.as_str() {
            "ephemeral" if !word.quoted => &mut ephemeral,
            "sequential" if !word.quoted => &mut sequential,
            "container" if !word.quoted => &mut container,
            "stat" if !word.quoted => &mut stat,
            _ => {
                let flags = ["ephemeral", "sequential", "container", "stat"];
                return Err(word.expected_word(
                    sentence!(
                        "data in double quotes, or a flag",
                        "双引号中的数据，或一个标志"
                    ),
                    flags,
                ));
            }
        };
        if std::mem::replace(flag, true) {
            return Err(word.expected(sentence!("each flag once", "每个标志只写一次")));
        }
    }
    let mode = match (ephemeral, sequential, container, ttl_ms) {
        (false, false, false, None) => CreateMode::Persistent,
        (false, true, false, None) => CreateMode::PersistentSequential,
        (true, false, false, None) => CreateMode::Ephemeral,
        (true, true, false, None) => CreateMode::EphemeralSequential,
        (false, false, true, None) => CreateMode::Container,
        (false, false, false, Some(ms)) => CreateMode::Ttl(ms),
        (false, true, false, Some(ms)) => CreateMode::TtlSequential(ms),
        _ => {
            return Err(args.missing(
                sentence!("flags that go together: ephemeral and sequential, or container, or ttl and sequential", "能同时使用的标志：ephemeral 与 sequential，或 container，或 ttl 与 sequential"),
            ));
        }
    };
    Ok((mode, stat))
}

fn path(args: &mut Args) -> Result<String, ScriptError> {
    value::path(args.next(expected::PATH)?)
}

/// The data, if the next word is data.
fn data(args: &mut Args) -> Result<Option<Arc<[u8]>>, ScriptError> {
    if !args.data_is_next() {
        return Ok(None);
    }
    let piece = args.next(sentence!("data in double quotes", "双引号中的数据"))?;
    Ok(Some(value::data(&piece)?.into()))
}

pub(crate) fn has_last_version(args: &Args) -> bool {
    args.has_pair("version", "last")
}

/// Turns a write with `version=last` into an action that becomes a command only when the line runs, because the version is unknown
/// until then.
pub(crate) fn with_last_version(action: Action, has_last: bool) -> Action {
    match &action {
        Action::Perform(command)
            if has_last && let Command::Invoke { client, request } = &**command =>
        {
            Action::WriteWithLastVersion {
                client: client.clone(),
                request: Arc::clone(request),
            }
        }
        _ => action,
    }
}

/// Parses `version=3` or `version=last`. Without the option it returns -1, which matches any version.
fn version(args: &mut Args) -> Result<i32, ScriptError> {
    let is_last = has_last_version(args);
    let found = args.option("version").map(|p| match is_last {
        true => Ok(LAST_VERSION),
        false => value::version(&p),
    });
    Ok(found.transpose()?.unwrap_or(-1))
}

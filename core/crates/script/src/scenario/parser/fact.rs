//! Parses `until` and `expect`, and the condition (the *claim*) that follows them.

use super::super::ast::{
    Action, BackupFileKind, BackupState, Claim, Fact, On, ReplyOutcome, TxnTarget,
};
use super::super::error::{Phrase, ScriptError};
use super::args::{Args, Piece};
use super::expected;
use super::{Scope, WITHIN, fault, members, recipe, value, znodes};
use zablab_sim::check::Property;
use zablab_sim::protocol::zab::state::Role;
use zablab_sim::protocol::zab::sync_plan::SyncMode;
use zablab_sim::world::client::ClientState;
use zablab_store::model::{ErrorCode, EventKind};

/// The words that a claim can begin with, apart from [`CLIENT_FACTS`].
pub const FACTS: [&str; 36] = [
    "leader",
    "role",
    "data",
    "absent",
    "committed",
    "applied",
    "stored",
    "lost",
    "lamp",
    "property",
    "sync",
    "file",
    "equal",
    "reply",
    "event",
    "session",
    "recipe",
    "store",
    "backup",
    "verified",
    "declared",
    "rpo",
    "rto",
    "epoch",
    "started",
    "crash",
    "synced",
    "quiet",
    "sent",
    "arrived",
    "votes",
    "refused",
    "snapshot",
    "members",
    "pending",
    "read-only",
];

/// More words that a claim can begin with. They are apart from [`FACTS`], whose length is part of its public type.
pub const CLIENT_FACTS: &[&str] = &["znode", "watching", "notified", "request", "struck"];

/// The ids of the six safety invariants that the page displays, as a script writes them.
pub const INVARIANTS: [&str; 6] = ["I1", "I2", "I3", "I4", "I5", "I6"];

/// Parses `until leader within=60s`.
pub fn until(args: &mut Args, scope: &Scope) -> Result<Action, ScriptError> {
    let within = args.option("within").map(|p| value::positive_duration(&p));
    let within = within.transpose()?.unwrap_or(WITHIN);
    let claim = claim(args, scope)?;
    Ok(Action::Until { claim, within })
}

/// Parses a fact, optionally preceded by `not`.
pub fn claim(args: &mut Args, scope: &Scope) -> Result<Claim, ScriptError> {
    let not = args.take("not");
    let word = args.keyword(sentence!("a fact, like leader", "一个事实，如 leader"))?;
    if word.text == "lost" && args.take("any") {
        return Ok(Claim {
            not: !not,
            fact: Fact::Lost(None),
        });
    }
    let fact = fact(&word, args, scope)?;
    Ok(Claim { not, fact })
}

fn fact(word: &Piece, args: &mut Args, scope: &Scope) -> Result<Fact, ScriptError> {
    Ok(match word.text.as_str() {
        "leader" => leader(args, scope)?,
        "role" => role(args, scope)?,
        "data" => Fact::Data {
            path: path(args)?,
            data: data(&args.next(sentence!(
                "data in double quotes, or null",
                "双引号中的数据，或 null"
            ))?)?,
            on: on(args, scope)?,
        },
        "absent" => Fact::Absent {
            path: path(args)?,
            on: on(args, scope)?,
        },
        "committed" => Fact::Committed(target(&args.next(TARGET)?)?),
        "applied" => Fact::Applied {
            target: target(&args.next(TARGET)?)?,
            on: on(args, scope)?,
        },
        "stored" => Fact::Stored {
            target: target(&args.next(TARGET)?)?,
            on: on(args, scope)?,
        },
        "lost" => Fact::Lost(lost(args)?),
        "lamp" => invariant(args)?,
        "property" => property(args)?,
        "sync" => {
            let server = scope.server(&args.word(expected::SERVER)?)?;
            let modes = [SyncMode::Diff, SyncMode::Trunc, SyncMode::Snap].map(|m| (m.word(), m));
            let what = sentence!("DIFF, TRUNC or SNAP", "DIFF、TRUNC 或 SNAP");
            Fact::Sync(server, value::choice(&args.word(what)?, what, &modes)?)
        }
        "sent" => Fact::Sent(fault::message(args, scope)?),
        "arrived" => Fact::Arrived(fault::message(args, scope)?),
        "votes" => votes(args, scope)?,
        "refused" => Fact::Refused {
            client: scope.client(&args.word(expected::CLIENT)?)?,
            by: scope.server(&args.required("by")?)?,
        },
        "snapshot" => snapshot(args, scope)?,
        "file" => file(args, scope)?,
        "equal" => {
            let piece = args.word(sentence!("servers like 1,2,3", "服务器，如 1,2,3"))?;
            let servers = scope.servers(&piece)?;
            if servers.len() < 2 {
                return Err(piece.expected(sentence!(
                    "at least two servers, like 1,2",
                    "至少两台服务器，如 1,2"
                )));
            }
            Fact::Equal(servers)
        }
        "reply" => reply(args, scope)?,
        "event" => event(args, scope)?,
        "session" => session(args, scope)?,
        "recipe" => recipe::standing(args, scope)?,
        "store" => recipe::store(args, scope)?,
        "backup" => backup(args, scope)?,
        "verified" => {
            let name = scope.backup(&args.word(expected::BACKUP)?)?;
            let to = args.next_if_any().map(|p| value::zxid(&p)).transpose()?;
            Fact::Verified(name, to)
        }
        "declared" => match args.take("none") {
            true => Fact::Declared(None),
            false => Fact::Declared(Some(value::zxid(
                &args.word(sentence!("none or a zxid", "none 或一个 zxid"))?,
            )?)),
        },
        "rpo" => Fact::Rpo(value::number(
            &args.word(expected::COUNT)?,
            expected::COUNT,
            0,
            1_000_000,
        )?),
        "rto" => Fact::Rto(value::duration(&args.word(expected::SPAN)?)?),
        "epoch" => epoch(args, scope)?,
        "started" => {
            let server = scope.server(&args.word(expected::SERVER)?)?;
            Fact::Started(server, value::yes_no(&args.word(expected::YES_NO)?)?)
        }
        "crash" => Fact::Crash(scope.server(&args.word(expected::SERVER)?)?),
        "synced" => Fact::Synced(scope.server(&args.word(expected::SERVER)?)?),
        "quiet" => Fact::Quiet,
        "struck" => {
            let count = |piece| value::number(&piece, expected::COUNT, 1, 1_000_000);
            Fact::Struck(args.next_if_any().map(count).transpose()?)
        }
        "members" => members::active(args, scope)?,
        "pending" => members::pending(args, scope)?,
        "read-only" => Fact::ReadOnly(scope.server(&args.word(expected::SERVER)?)?),
        "znode" => znodes::znode(args, scope)?,
        "watching" => Fact::Watching {
            client: scope.client(&args.word(expected::CLIENT)?)?,
            path: path(args)?,
        },
        "notified" => Fact::Notified {
            client: scope.client(&args.word(expected::CLIENT)?)?,
            kind: event_kind(args)?,
            path: path(args)?,
        },
        "request" => znodes::request(args, scope)?,
        _ => {
            let known = FACTS.iter().chain(CLIENT_FACTS).copied();
            return Err(word.expected_word(sentence!("a fact", "一个事实"), known));
        }
    })
}

const TARGET: Phrase = sentence!(
    "a zxid like 1.7 or a path like /p",
    "zxid（如 1.7）或路径（如 /p）"
);

fn leader(args: &mut Args, scope: &Scope) -> Result<Fact, ScriptError> {
    if args.take("none") {
        return Ok(Fact::Leader(Some(None)));
    }
    let server = args.next_if_any().map(|p| scope.server(&p)).transpose()?;
    Ok(Fact::Leader(server.map(Some)))
}

fn role(args: &mut Args, scope: &Scope) -> Result<Fact, ScriptError> {
    let server = scope.server(&args.word(expected::SERVER)?)?;
    let what = sentence!(
        "looking, following, leading, observing or down",
        "looking、following、leading、observing 或 down"
    );
    let words = [
        ("looking", Some(Role::Looking)),
        ("following", Some(Role::Following)),
        ("leading", Some(Role::Leading)),
        ("observing", Some(Role::Observing)),
        ("down", None),
    ];
    let role = value::choice(&args.word(what)?, what, &words)?;
    // A server that is down has no round, so the option is left over and reported.
    if let Some(role) = role
        && let Some(round) = args.option("round")
    {
        let round = value::number(&round, sentence!("a round", "轮次"), 1, u32::MAX.into())?;
        return Ok(Fact::RoleInRound(server, role, round));
    }
    Ok(Fact::Role(server, role))
}

/// `votes 1,2 for=2 seen-by=1`.
fn votes(args: &mut Args, scope: &Scope) -> Result<Fact, ScriptError> {
    let voters = scope.servers(&args.word(expected::SERVER)?)?;
    let candidate = scope.server(&args.required("for")?)?;
    let seen_by = args.option("seen-by").map(|it| scope.servers(&it));
    Ok(Fact::Votes {
        voters,
        candidate,
        seen_by: seen_by.transpose()?.unwrap_or_default(),
    })
}

/// `snapshot 1 has /p "data"`.
fn snapshot(args: &mut Args, scope: &Scope) -> Result<Fact, ScriptError> {
    let server = scope.server(&args.word(expected::SERVER)?)?;
    let what = sentence!("has and a path", "has 和一个路径");
    value::choice(&args.word(what)?, what, &[("has", ())])?;
    Ok(Fact::SnapshotHas {
        server,
        path: path(args)?,
        data: args.next_if_any().map(|it| value::data(&it)).transpose()?,
    })
}

fn lost(args: &mut Args) -> Result<Option<TxnTarget>, ScriptError> {
    let piece = args.next(sentence!(
        "none, any, a zxid or a path",
        "none、any、zxid 或路径"
    ))?;
    if piece.text == "none" && !piece.quoted {
        return Ok(None);
    }
    target(&piece).map(Some)
}

fn invariant(args: &mut Args) -> Result<Fact, ScriptError> {
    let names = INVARIANTS.map(|l| (l, l));
    let name = value::choice(
        &args.word(sentence!("a lamp, I1 to I6", "检查项，I1 到 I6"))?,
        sentence!("a lamp", "检查项"),
        &names,
    )?;
    let colours = [("green", true), ("red", false)];
    let green = value::choice(&args.word(expected::COLOUR)?, expected::COLOUR, &colours)?;
    Ok(Fact::Lamp {
        name: name.to_owned(),
        green,
    })
}

/// Parses a claim about a correctness property, such as `property S3 true`. The id is that of a safety property (`S1`, `S2`, …)
/// or of a liveness property (`L1` to `L6`).
fn property(args: &mut Args) -> Result<Fact, ScriptError> {
    let piece = args.word(sentence!("a property, like S9", "性质，如 S9"))?;
    if Property::from_name(&piece.text).is_none() {
        let what = sentence!(
            "a property, S1 to S20 or L1 to L6, or its name",
            "性质，S1 到 S20 或 L1 到 L6，或它的名称"
        );
        return Err(piece.expected_word(what, Property::ALL.iter().map(|it| it.title())));
    }
    let words = [("true", true), ("false", false)];
    let holds = value::choice(&args.word(expected::TRUTH)?, expected::TRUTH, &words)?;
    Ok(Fact::Property {
        name: piece.text,
        holds,
    })
}

fn file(args: &mut Args, scope: &Scope) -> Result<Fact, ScriptError> {
    let server = scope.server(&args.word(expected::SERVER)?)?;
    let name = args
        .next(sentence!(
            "a file name like log.100000001",
            "文件名，如 log.100000001"
        ))?
        .text;
    let mut bytes = |key| -> Result<Option<u64>, ScriptError> {
        let found = args.option(key);
        found
            .map(|p| value::size(&p, expected::SIZE, 0, 1 << 40))
            .transpose()
    };
    Ok(Fact::File {
        server,
        name,
        durable: bytes("durable")?,
        pending: bytes("pending")?,
    })
}

/// `reply a NODEEXISTS path=… data=… czxid=…`.
fn reply(args: &mut Args, scope: &Scope) -> Result<Fact, ScriptError> {
    let client = scope.client(&args.word(expected::CLIENT)?)?;
    let outcome = args.next_if_any().map(|p| outcome(&p)).transpose()?;
    let path = args.option("path").map(value::path).transpose()?;
    let data = args.option("data").map(|p| value::data(&p)).transpose()?;
    let czxid = args.option("czxid").map(|p| value::zxid(&p)).transpose()?;
    Ok(Fact::Reply {
        client,
        outcome,
        path,
        data,
        czxid,
    })
}

/// `event a NodeDeleted /p times=1`.
fn event(args: &mut Args, scope: &Scope) -> Result<Fact, ScriptError> {
    let client = scope.client(&args.word(expected::CLIENT)?)?;
    let kind = event_kind(args)?;
    let times = args
        .option("times")
        .map(|p| value::number(&p, sentence!("how often", "次数"), 0, 1_000_000));
    Ok(Fact::Event {
        client,
        kind,
        path: path(args)?,
        times: times.transpose()?,
    })
}

fn event_kind(args: &mut Args) -> Result<EventKind, ScriptError> {
    let what = sentence!("an event, like NodeDeleted", "事件，如 NodeDeleted");
    let piece = args.word(what)?;
    let names = EventKind::ALL.map(EventKind::name);
    EventKind::from_name(&piece.text).ok_or_else(|| piece.expected_word(what, names))
}

/// `session a connected on=3`.
fn session(args: &mut Args, scope: &Scope) -> Result<Fact, ScriptError> {
    let client = scope.client(&args.word(expected::CLIENT)?)?;
    let what = sentence!(
        "connecting, connected, closed or expired",
        "connecting、connected、closed 或 expired"
    );
    let words = ClientState::ALL.map(|state| (state.word(), state));
    let state = value::choice(&args.word(what)?, what, &words)?;
    let on = args.option("on").map(|p| scope.server(&p)).transpose()?;
    Ok(Fact::Session { client, state, on })
}

pub fn outcome(piece: &Piece) -> Result<ReplyOutcome, ScriptError> {
    match piece.text.as_str() {
        "unknown" => return Ok(ReplyOutcome::Unknown),
        "pending" => return Ok(ReplyOutcome::Pending),
        _ => {}
    }
    let code = ErrorCode::from_name(&piece.text).map(ReplyOutcome::Told);
    code.ok_or_else(|| {
        let names = ErrorCode::ALL.iter().map(|c| c.name());
        piece.expected_word(
            sentence!(
                "a reply code, unknown or pending",
                "响应码、unknown 或 pending"
            ),
            names.chain(["unknown", "pending"]),
        )
    })
}

/// `backup b1 whole`, `backup b1 progress=50%` or `backup b1 has log`.
fn backup(args: &mut Args, scope: &Scope) -> Result<Fact, ScriptError> {
    let name = scope.backup(&args.word(expected::BACKUP)?)?;
    if let Some(piece) = args.option("progress") {
        let digits = piece.part(0, piece.text.trim_end_matches('%'));
        let percent = value::number(&digits, sentence!("a percentage", "百分比"), 0, 100)?;
        return Ok(Fact::BackupProgress(name, percent as u8));
    }
    if args.take("has") {
        let what = sentence!("snapshot or log", "snapshot 或 log");
        let kinds = [BackupFileKind::Snapshot, BackupFileKind::Log].map(|it| (it.word(), it));
        return Ok(Fact::BackupHas(
            name,
            value::choice(&args.word(what)?, what, &kinds)?,
        ));
    }
    let what = sentence!(
        "taking, incomplete, whole, broken or gone",
        "taking、incomplete、whole、broken 或 gone"
    );
    let words = BackupState::ALL.map(|state| (state.word(), state));
    let state = value::choice(&args.word(what)?, what, &words)?;
    Ok(Fact::Backup(name, state))
}

fn epoch(args: &mut Args, scope: &Scope) -> Result<Fact, ScriptError> {
    let server = scope.server(&args.word(expected::SERVER)?)?;
    let accepted = args
        .option("accepted")
        .map(|p| value::epoch(&p))
        .transpose()?;
    let current = args
        .option("current")
        .map(|p| value::epoch(&p))
        .transpose()?;
    if accepted.is_none() && current.is_none() {
        return Err(args.missing(sentence!(
            "accepted=... or current=...",
            "accepted=… 或 current=…"
        )));
    }
    Ok(Fact::Epoch {
        server,
        accepted,
        current,
    })
}

pub fn on(args: &mut Args, scope: &Scope) -> Result<On, ScriptError> {
    match args.option("on") {
        None => Ok(On::All),
        Some(piece) if piece.text == "all" => Ok(On::All),
        Some(piece) => scope.servers(&piece).map(On::Servers),
    }
}

fn target(piece: &Piece) -> Result<TxnTarget, ScriptError> {
    if piece.quoted || piece.text.starts_with('/') {
        return Ok(TxnTarget::Path(piece.text.clone()));
    }
    match value::parse_zxid(&piece.text) {
        Some(zxid) => Ok(TxnTarget::Zxid(zxid)),
        None => Err(piece.expected(TARGET)),
    }
}

pub fn path(args: &mut Args) -> Result<String, ScriptError> {
    value::path(args.next(expected::PATH)?)
}

/// Data, or the word `null`.
fn data(piece: &Piece) -> Result<Option<Vec<u8>>, ScriptError> {
    if piece.text == "null" && !piece.quoted {
        return Ok(None);
    }
    value::data(piece).map(Some)
}

//! Parses the script lines for faults and operator actions: crashes, links, disks, clocks and snapshots.

use std::collections::BTreeSet;

use super::super::error::{Phrase, ScriptError};
use super::args::{Args, Piece};
use super::expected;
use super::{Scope, fresh_name, value};
use zablab_sim::protocol::WalkOptions;
use zablab_sim::protocol::zab::packet::Packet;
use zablab_sim::world::aim::{AimedEffect, AimedFault, Leg, OPERATIONS};
use zablab_sim::world::command::{
    Command, CrashKind, CrashPoint, Endpoint, FAULTS, Fault, PacketMatch, Syntax, WriteBack,
};
use zablab_store::base::{Duration, ServerId, Text};
use zablab_store::storage::Unsynced;

/// The packet types between a client and a server.
const CLIENT_WORDS: [&str; 5] = ["connect", "request", "connected", "reply", "event"];

/// Longest jump of a wall clock.
const CLOCK_MAX: Duration = Duration::from_s(1_000 * 3_600);

/// The largest value of `nth=`.
const NTH_MAX: u64 = 10_000;

const FACTOR: Phrase = sentence!("how many times slower", "慢到多少倍");
const EPOCH: Phrase = sentence!("an epoch", "epoch");
const JUMP: Phrase = sentence!("a jump like +1h or -5m", "时钟跳变，如 +1h 或 -5m");

/// Parses `settle` or `write-back=no`, if the line has one of them.
fn write_back(server: Option<ServerId>, args: &mut Args) -> Result<Option<Command>, ScriptError> {
    let mode = match args.option("write-back") {
        Some(piece) if value::yes_no(&piece)? => WriteBack::ByAge,
        Some(_) => WriteBack::Never,
        None if args.take("settle") => WriteBack::Now,
        None => return Ok(None),
    };
    Ok(Some(Command::WriteBack { server, mode }))
}

/// Parses the rest of a line that begins with `verb`. Returns `None`, and consumes nothing, if the verb is unknown.
pub fn command(verb: &str, args: &mut Args, scope: &Scope) -> Result<Option<Command>, ScriptError> {
    let server = |args: &mut Args| scope.server(&args.word(expected::SERVER)?);
    Ok(Some(match verb {
        "lose" | "late" | "crash" if is_aimed(args, scope) => {
            Command::Aim(aimed(verb, args, scope)?.into())
        }
        "expire" => Command::Expire {
            client: scope.client(&args.word(expected::CLIENT)?)?,
        },
        "crash" => crash(server(args)?, args)?,
        "cut" => {
            let (a, b) = ends(args, scope)?;
            let one_way = args.next_if_any().map(|piece| {
                value::choice(
                    &piece,
                    sentence!("one-way, or nothing more", "one-way，或者什么都不写"),
                    &[("one-way", ())],
                )
            });
            match one_way.transpose()? {
                Some(()) => Command::CutOneWay { from: a, to: b },
                None => Command::Cut(a, b),
            }
        }
        "partition" => Command::Partition(groups(args, scope)?),
        "heal" => heal(args, scope)?,
        "slow" => {
            let (a, b) = ends(args, scope)?;
            let by = value::duration(
                &args.word(sentence!("how much slower, like 200ms", "慢多少，如 200ms"))?,
            )?;
            Command::Slow { a, b, by }
        }
        "lose" if earlier_arrive(args)? => Command::LoseAfterEarlier(packet(args, scope)?),
        "lose" => Command::Lose(packet(args, scope)?),
        "late" => late(args, scope)?,
        "delays" => Command::Delays {
            latency: value::range(&args.required("latency")?)?,
            fsync: value::range(&args.required("fsync")?)?,
        },
        "disarm" => Command::Disarm,
        "reseed" => {
            let seed = args.word(expected::SEED)?;
            Command::Reseed(value::number(&seed, expected::SEED, 0, u64::MAX)?)
        }
        "store" => Command::Fencing(value::yes_no(&args.required("fencing")?)?),
        "pause" => match scope.endpoint(&args.word(expected::END)?)? {
            Endpoint::Server(server) => Command::Pause(server),
            Endpoint::Client(client) => Command::PauseClient { client },
        },
        "resume" => match scope.endpoint(&args.word(expected::END)?)? {
            Endpoint::Server(server) => Command::Resume(server),
            Endpoint::Client(client) => Command::ResumeClient { client },
        },
        "disk" if args.take("all") => write_back(None, args)?.ok_or_else(|| {
            args.missing(sentence!(
                "settle or write-back=no after disk all",
                "disk all 之后的 settle 或 write-back=no"
            ))
        })?,
        "disk" => {
            let server = server(args)?;
            match write_back(Some(server), args)? {
                Some(command) => command,
                None => disk(server, args)?,
            }
        }
        "snapshot" => Command::Snapshot(server(args)?, walk(args)?),
        "purge" => {
            let server = server(args)?;
            let retain = args.option("retain");
            let retain = retain.map(|p| value::number(&p, Text::same("retain"), 1, 1_000));
            let retain = retain.transpose()?.unwrap_or(3) as u32;
            Command::Purge { server, retain }
        }
        _ => match FAULTS.iter().find(|it| it.name == verb) {
            Some(fault) => declared(fault, server(args)?, None, args)?,
            None => return Ok(None),
        },
    }))
}

/// The options of `snapshot 1 pace=1s order=z-a`.
fn walk(args: &mut Args) -> Result<WalkOptions, ScriptError> {
    let pace = args.option("pace").map(|it| value::positive_duration(&it));
    let (what, orders) = (
        sentence!("a-z or z-a", "a-z 或 z-a"),
        [("a-z", false), ("z-a", true)],
    );
    let order = args
        .option("order")
        .map(|it| value::choice(&it, what, &orders));
    Ok(WalkOptions {
        pace: pace.transpose()?,
        is_reversed: order.transpose()?.unwrap_or(false),
    })
}

/// Whether `next` follows the verb as a keyword. A stored script may have a client of that name, and then a link follows.
fn is_aimed(args: &Args, scope: &Scope) -> bool {
    let is_end = |at| args.peek(at).is_some_and(|it| scope.endpoint(it).is_ok());
    args.peek(0)
        .is_some_and(|it| it.text.eq_ignore_ascii_case("next"))
        && !(is_end(0) && is_end(1))
}

/// `lose next reply op=create path=/lock/`, `late next request 2s` or `crash next reply power`.
fn aimed(verb: &str, args: &mut Args, scope: &Scope) -> Result<AimedFault, ScriptError> {
    args.take("next");
    let legs = [Leg::Reply, Leg::Request].map(|it| (it.word(), it));
    let (what, legs) = match verb {
        "crash" => (sentence!("the word reply", "关键字 reply"), &legs[..1]),
        _ => (sentence!("request or reply", "request 或 reply"), &legs[..]),
    };
    let leg = value::choice(&args.word(what)?, what, legs)?;
    let effect = match verb {
        "lose" if earlier_arrive(args)? => AimedEffect::LoseAfterEarlier(leg),
        "lose" => AimedEffect::Lose(leg),
        "late" => AimedEffect::Late(leg, delay(args)?),
        _ => AimedEffect::Crash(crash_kind(args)?),
    };
    if let Some(extra) = args.peek(0) {
        return Err(extra.expected(sentence!(
            "an option like op=create or path=/lock/",
            "选项，如 op=create 或 path=/lock/"
        )));
    }
    let operation = |piece: Piece| {
        let known = OPERATIONS.iter().copied();
        let found = known
            .clone()
            .find(|it| it.eq_ignore_ascii_case(&piece.text));
        let what =
            text!("a kind of request ({all})", "请求类型（{all}）"; all = OPERATIONS.join(", "));
        found.ok_or_else(|| piece.expected_word(what, known))
    };
    Ok(AimedFault {
        effect,
        operation: args.option("op").map(operation).transpose()?,
        path: args.option("path").map(value::path).transpose()?,
        client: args
            .option("client")
            .map(|name| {
                scope
                    .known_client(&name)
                    .map_or_else(|| fresh_name(&name, expected::NEW_CLIENT), Ok)
            })
            .transpose()?,
        nth: nth(args)?,
    })
}

fn crash_kind(args: &mut Args) -> Result<CrashKind, ScriptError> {
    let kinds = [CrashKind::Power, CrashKind::Process].map(|k| (k.word(), k));
    value::choice(&args.word(expected::DEATH)?, expected::DEATH, &kinds)
}

/// `crash 2 power keep=none`, or `crash 2 power at=after-fsync zxid=1.7`.
fn crash(server: ServerId, args: &mut Args) -> Result<Command, ScriptError> {
    let kind = crash_kind(args)?;
    let keep = (kind == CrashKind::Power)
        .then(|| args.option("keep"))
        .flatten();
    let keeps = [Unsynced::None, Unsynced::All, Unsynced::Torn].map(|it| (it.word(), it));
    let keep = keep.map(|it| {
        value::choice(
            &it,
            sentence!("none, all or torn", "none、all 或 torn"),
            &keeps,
        )
    });
    let at = match args.option("at") {
        Some(at) => {
            let points = CrashPoint::ALL.map(|p| (p.word(), p));
            let point = value::choice(&at, sentence!("a crash point", "宕机时机"), &points)?;
            Some((
                point,
                args.option("zxid").map(|p| value::zxid(&p)).transpose()?,
            ))
        }
        None => None,
    };
    Ok(match (keep.transpose()?, at) {
        (Some(keep), at) => Command::PowerLoss { server, keep, at },
        (None, Some((point, zxid))) => Command::CrashAt {
            server,
            kind,
            point,
            zxid,
        },
        (None, None) => Command::Crash { server, kind },
    })
}

fn ends(args: &mut Args, scope: &Scope) -> Result<(Endpoint, Endpoint), ScriptError> {
    let a = scope.endpoint(&args.word(expected::END)?)?;
    let piece = args.word(expected::END)?;
    let b = scope.endpoint(&piece)?;
    if a == b {
        return Err(piece.expected(expected::ENDS));
    }
    Ok((a, b))
}

/// Parses groups like `1,2,a 3,4,5`.
fn groups(args: &mut Args, scope: &Scope) -> Result<Vec<Vec<Endpoint>>, ScriptError> {
    let mut groups = Vec::new();
    let mut seen = BTreeSet::new();
    let mut next = Some(args.word(sentence!("a group like 1,2,a", "一组成员，如 1,2,a"))?);
    while let Some(piece) = next {
        let mut group = Vec::new();
        for part in piece.split(',') {
            let end = scope.endpoint(&part)?;
            if !seen.insert(end.clone()) {
                return Err(part.expected(sentence!("each end in one group", "每一端只属于一个组")));
            }
            group.push(end);
        }
        groups.push(group);
        next = args.next_if_any();
    }
    Ok(groups)
}

fn heal(args: &mut Args, scope: &Scope) -> Result<Command, ScriptError> {
    let Some(first) = args.next_if_any() else {
        return Ok(Command::Heal(None));
    };
    let a = scope.endpoint(&first)?;
    let piece = args.word(expected::END)?;
    let b = scope.endpoint(&piece)?;
    if a == b {
        return Err(piece.expected(expected::ENDS));
    }
    Ok(Command::Heal(Some((a, b))))
}

/// Parses `1 3 proposal`, optionally followed by a zxid.
pub fn message(args: &mut Args, scope: &Scope) -> Result<PacketMatch, ScriptError> {
    let (from, to) = ends(args, scope)?;
    let word = args.keyword(sentence!(
        "a kind of packet, like proposal",
        "报文种类，如 proposal"
    ))?;
    let with_client = [&from, &to]
        .iter()
        .any(|e| matches!(e, Endpoint::Client(_)));
    let words: &[&str] = if with_client {
        &CLIENT_WORDS
    } else {
        &Packet::WORDS
    };
    if !words.contains(&word.text.as_str()) {
        return Err(word.expected_word(
            sentence!("a kind of packet", "报文种类"),
            words.iter().copied(),
        ));
    }
    let zxid = match args.next_word_if(|text| value::parse_zxid(text).is_some()) {
        Some(piece) => Some(value::zxid(&piece)?),
        None => None,
    };
    Ok(PacketMatch {
        from,
        to,
        word: word.text,
        zxid,
        nth: 1,
    })
}

/// Parses a message with an optional `nth=`, which selects among the matching packets.
fn packet(args: &mut Args, scope: &Scope) -> Result<PacketMatch, ScriptError> {
    let message = message(args, scope)?;
    Ok(PacketMatch {
        nth: nth(args)?,
        ..message
    })
}

fn earlier_arrive(args: &mut Args) -> Result<bool, ScriptError> {
    args.option("earlier").map_or(Ok(false), |piece| {
        let what = sentence!("arrive or lost", "arrive 或 lost");
        value::choice(&piece, what, &[("arrive", true), ("lost", false)])
    })
}

fn nth(args: &mut Args) -> Result<u32, ScriptError> {
    let nth = args.option("nth");
    let nth = nth.map(|p| {
        value::number(
            &p,
            sentence!("which of those that match", "匹配的第几个"),
            1,
            NTH_MAX,
        )
    });
    Ok(nth.transpose()?.unwrap_or(1) as u32)
}

fn delay(args: &mut Args) -> Result<Duration, ScriptError> {
    value::duration(&args.word(sentence!("how late, like 200ms", "延迟多久，如 200ms"))?)
}

fn late(args: &mut Args, scope: &Scope) -> Result<Command, ScriptError> {
    let packet = packet(args, scope)?;
    let by = delay(args)?;
    Ok(Command::Late { packet, by })
}

/// What follows `disk N`: a pair like `slow=10x`, or a word like `flip` and its arguments.
fn disk(server: ServerId, args: &mut Args) -> Result<Command, ScriptError> {
    let faults = || FAULTS.iter().filter_map(|it| Some((it.disk_word()?, it)));
    for (key, fault) in faults().filter(|(_, it)| example_value(it).is_some()) {
        if let Some(value) = args.option(key) {
            return declared(fault, server, Some(value), args);
        }
    }
    let what = sentence!("what happens to the disk", "磁盘发生什么");
    let found = args.keyword(what)?;
    let mut known = Vec::new();
    for (word, fault) in faults() {
        match example_value(fault) {
            Some(value) => known.push(format!("{word}={value}")),
            None if word == found.text => return declared(fault, server, None, args),
            None => known.push(word.to_owned()),
        }
    }
    Err(found.expected_word(what, known.iter().map(String::as_str)))
}

/// An example value for error messages, if the fault takes a single value.
const fn example_value(fault: &Fault) -> Option<&'static str> {
    match fault.syntax {
        Syntax::Factor(_) => Some("10x"),
        Syntax::Epoch(_) => Some("3"),
        Syntax::Jump(_) => Some("+1h"),
        Syntax::Plain(_) | Syntax::File(_) | Syntax::Bit(_) => None,
    }
}

/// Parses the argument of a fault that is declared in [`FAULTS`], and builds its command. If the script wrote the argument
/// as `key=value`, the caller passes the value in `given`. Otherwise a fault that takes one value reads it from the next
/// word.
fn declared(
    fault: &Fault,
    server: ServerId,
    given: Option<Piece>,
    args: &mut Args,
) -> Result<Command, ScriptError> {
    let single = |args: &mut Args, what| given.map_or_else(|| args.word(what), Ok);
    Ok(match fault.syntax {
        Syntax::Plain(build) => build(server),
        Syntax::Factor(build) => build(server, factor(&single(args, FACTOR)?)?),
        Syntax::Epoch(build) => build(server, value::epoch(&single(args, EPOCH)?)?),
        Syntax::Jump(build) => build(server, jump(&single(args, JUMP)?)?),
        Syntax::File(build) => build(server, args.required("file")?.text),
        Syntax::Bit(build) => {
            let file = args.required("file")?.text;
            let what = sentence!("an offset", "偏移量");
            let offset = value::number(&args.required("offset")?, what, 0, 1 << 40)?;
            let bit = value::number(&args.required("bit")?, expected::BIT, 0, 7)?;
            build(server, file, offset, bit as u8)
        }
    })
}

/// `10x`, or just `10`.
fn factor(piece: &Piece) -> Result<u32, ScriptError> {
    let digits = piece.text.trim_suffix('x');
    Ok(value::number(&piece.part(0, digits), FACTOR, 1, 10_000)? as u32)
}

/// `+1h` or `-5m`, in milliseconds.
fn jump(piece: &Piece) -> Result<i64, ScriptError> {
    let (sign, text) = match piece.text.split_at_checked(1) {
        Some(("+", rest)) => (1, rest),
        Some(("-", rest)) => (-1, rest),
        _ => return Err(piece.expected(JUMP)),
    };
    let d = value::duration(&piece.part(1, text))?;
    if d.as_us() % 1_000 != 0 || d > CLOCK_MAX {
        return Err(piece.expected(sentence!(
            "a jump of whole milliseconds",
            "整毫秒的时钟跳变"
        )));
    }
    Ok(sign * d.as_ms() as i64)
}

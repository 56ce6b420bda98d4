//! Parses a script's `ensemble` line into the configuration of the run.

use std::collections::BTreeMap;

use super::super::error::{Phrase, ScriptError};
use super::args::{Args, Piece};
use super::expected;
use super::{members, value};
use zablab_sim::protocol::{Profile, Protocol, Switch, Switches};
use zablab_sim::world::config::{Config, MACHINES_MAX, OBSERVERS_MAX, Range, VOTERS_MAX};
use zablab_store::base::{Duration, ServerId, Text};
use zablab_store::model::{Ensemble, Quorum};

/// Parses the options of the `ensemble` line. Missing options get their defaults.
pub fn ensemble(args: &mut Args) -> Result<Config, ScriptError> {
    let base = Config::default();
    let servers = count(
        args,
        "servers",
        sentence!("the number of servers", "服务器数量"),
        (1, VOTERS_MAX),
        3,
    )?;
    let observers = count(
        args,
        "observers",
        sentence!("the number of observers", "Observer 的数量"),
        (0, OBSERVERS_MAX),
        0,
    )?;
    let mut ensemble = Ensemble::majority(servers, observers);
    ensemble.quorum = quorum(args, servers)?;
    let (profile, switches) = profile(args)?;
    let protocol = protocol(args)?;
    let what = sentence!("the number of spare machines", "备用机器的数量");
    let spare = count(
        args,
        "spare",
        what,
        (0, MACHINES_MAX - servers - observers),
        0,
    )?;
    Ok(Config {
        ensemble,
        spare,
        sites: members::sites(args, servers + observers + spare)?,
        reconfig: zab_only(args, "reconfig", protocol)?,
        read_only: zab_only(args, "read-only", protocol)?,
        local_sessions: yes_no(args, "local-sessions", base.local_sessions)?,
        stopped: stopped(args, servers + observers)?,
        protocol,
        seed: bounded(args, "seed", (0, u64::MAX), base.seed)?,
        profile,
        switches,
        tick: tick(args, base.tick)?,
        init_limit: bounded(args, "init-limit", (1, 10_000), u64::from(base.init_limit))? as u32,
        sync_limit: bounded(args, "sync-limit", (1, 10_000), u64::from(base.sync_limit))? as u32,
        snap_count: bounded(
            args,
            "snap-count",
            (2, 10_000_000),
            u64::from(base.snap_count),
        )? as u32,
        commit_log: bounded(args, "commit-log", (1, 100_000), u64::from(base.commit_log))? as u32,
        pre_alloc: pre_alloc(args, base.pre_alloc)?,
        force_sync: yes_no(args, "force-sync", base.force_sync)?,
        db_autocreate: yes_no(args, "db-autocreate", base.db_autocreate)?,
        trust_empty: base.trust_empty,
        latency: range(args, "latency", base.latency)?,
        fsync: range(args, "fsync", base.fsync)?,
        snap_rate: snap_rate(args)?,
        counter_max: bounded(
            args,
            "counter-max",
            (1, u64::from(u32::MAX)),
            u64::from(base.counter_max),
        )? as u32,
        session_timeout: [
            session_timeout(args, "min-session-timeout")?,
            session_timeout(args, "max-session-timeout")?,
        ],
        super_password: args.option("super").map(|p| p.text),
        enforce_quota: yes_no(args, "enforce-quota", base.enforce_quota)?,
        standalone: standalone(args, servers, observers)?,
        extended_types: yes_no(args, "extended-types", profile.knows_extended_types())?,
        longest_record: base.longest_record,
        clock_ms: clock(args, base.clock_ms)?,
    })
}

/// Parses `stopped=4,5` or `stopped=all`.
fn stopped(args: &mut Args, servers: u8) -> Result<Vec<ServerId>, ScriptError> {
    let Some(piece) = args.option("stopped") else {
        return Ok(Vec::new());
    };
    let all = (1..=servers).map(ServerId);
    if piece.text.eq_ignore_ascii_case("all") {
        return Ok(all.collect());
    }
    let number = |it: &Piece| value::number(it, expected::SERVER, 1, u64::from(servers));
    let named: Vec<u64> = piece
        .split(',')
        .iter()
        .map(number)
        .collect::<Result<_, _>>()?;
    Ok(all.filter(|it| named.contains(&u64::from(it.0))).collect())
}

/// Parses `standalone=yes`. Like ZooKeeper, it refuses observers beside a single voter.
fn standalone(args: &mut Args, servers: u8, observers: u8) -> Result<bool, ScriptError> {
    let Some(piece) = args.option("standalone") else {
        return Ok(false);
    };
    let alone = value::yes_no(&piece)?;
    match (alone, servers, observers) {
        (true, 1, 1..) => Err(piece.expected(sentence!(
            "standalone=no, because a standalone server has no observers",
            "standalone=no（单机模式不能有 Observer）"
        ))),
        _ => Ok(alone),
    }
}

/// Parses a yes/no option that is off by default, and may be turned on only with `protocol=zab`.
fn zab_only(args: &mut Args, key: &'static str, protocol: Protocol) -> Result<bool, ScriptError> {
    let Some(piece) = args.option(key) else {
        return Ok(false);
    };
    match value::yes_no(&piece)? {
        true if protocol != Protocol::Zab => Err(piece
            .expected(text!("{key}=yes with protocol=zab", "{key}=yes 与 protocol=zab 同写"; key))),
        is_on => Ok(is_on),
    }
}

fn session_timeout(args: &mut Args, key: &'static str) -> Result<Option<i32>, ScriptError> {
    let found = args.option(key).map(|p| value::timeout(&p)).transpose()?;
    Ok(found.map(|timeout| i32::try_from(timeout.as_ms()).unwrap_or(i32::MAX)))
}

fn count(
    args: &mut Args,
    key: &'static str,
    what: Phrase,
    (lo, hi): (u8, u8),
    default: u8,
) -> Result<u8, ScriptError> {
    let found = args.option(key);
    let n = found.map(|p| value::number(&p, what, u64::from(lo), u64::from(hi)));
    Ok(n.transpose()?.map_or(default, |n| n as u8))
}

fn bounded(
    args: &mut Args,
    key: &'static str,
    (lo, hi): (u64, u64),
    default: u64,
) -> Result<u64, ScriptError> {
    let found = args.option(key);
    let n = found.map(|p| value::number(&p, Text::same(key), lo, hi));
    Ok(n.transpose()?.unwrap_or(default))
}

fn tick(args: &mut Args, default: Duration) -> Result<Duration, ScriptError> {
    let found = args.option("tick");
    let d = found.map(|p| value::timeout(&p)).transpose()?;
    Ok(d.unwrap_or(default))
}

fn pre_alloc(args: &mut Args, default: u64) -> Result<u64, ScriptError> {
    let found = args.option("pre-alloc");
    let n = found.map(|p| value::size(&p, Text::same("pre-alloc"), 1, 64 << 20));
    Ok(n.transpose()?.unwrap_or(default))
}

fn snap_rate(args: &mut Args) -> Result<Option<u64>, ScriptError> {
    let found = args.option("snap-rate");
    let rate = found.map(|p| value::size(&p, expected::RATE, 1, 1 << 40));
    rate.transpose()
}

fn yes_no(args: &mut Args, key: &'static str, default: bool) -> Result<bool, ScriptError> {
    let found = args.option(key).map(|p| value::yes_no(&p)).transpose()?;
    Ok(found.unwrap_or(default))
}

fn range(args: &mut Args, key: &'static str, default: Range) -> Result<Range, ScriptError> {
    let found = args.option(key).map(|p| value::range(&p)).transpose()?;
    Ok(found.unwrap_or(default))
}

fn clock(args: &mut Args, default: i64) -> Result<i64, ScriptError> {
    let found = args.option("clock").map(|p| value::date(&p)).transpose()?;
    Ok(found.unwrap_or(default))
}

/// Parses `protocol=wait-for-all`.
fn protocol(args: &mut Args) -> Result<Protocol, ScriptError> {
    let words = Protocol::ALL.map(|p| (p.name(), p));
    let found = args.option("protocol");
    let what = sentence!("a protocol", "协议（protocol）");
    let found = found.map(|p| value::choice(&p, what, &words));
    Ok(found.transpose()?.unwrap_or_default())
}

/// Parses `profile=3.8.0 off=switch,switch on=switch`: which release to simulate, and which bug fixes to turn off or on.
fn profile(args: &mut Args) -> Result<(Profile, Switches), ScriptError> {
    let words = Profile::ALL.map(|p| (p.name(), p));
    let found = args.option("profile");
    let what = sentence!(
        "a profile: zablab, 3.8.0 (up to 3.8.4) or 3.9.4 (from 3.9.3 on; between them, try both)",
        "版本配置：zablab、3.8.0（3.8.4 及以前）或 3.9.4（3.9.3 起；介于其间的版本请两个都试）"
    );
    // The release with the most similar spelling need not behave alike, so none is suggested.
    let profile =
        found.map(|name| value::choice(&name, what, &words).map_err(|_| name.expected(what)));
    let profile = profile.transpose()?.unwrap_or(Profile::Zablab);
    let mut switches = profile.switches();
    for (key, on) in [("off", false), ("on", true)] {
        for part in args.option(key).iter().flat_map(|p| p.split(',')) {
            switches = switches.with(switch(&part)?, on);
        }
    }
    Ok((profile, switches))
}

fn switch(piece: &Piece) -> Result<Switch, ScriptError> {
    Switch::from_name(&piece.text).ok_or_else(|| {
        let names = Switch::ALL.iter().map(|s| s.card().name);
        piece.expected_word(sentence!("the name of a switch", "开关名"), names)
    })
}

/// `groups=1,2,3/4,5,6/7,8,9 weights=9:0`: a hierarchical quorum.
fn quorum(args: &mut Args, voters: u8) -> Result<Quorum, ScriptError> {
    let (groups, weights) = (args.option("groups"), args.option("weights"));
    let Some(groups) = groups else {
        return match weights {
            Some(piece) => Err(piece.expected(sentence!(
                "groups=1,2,3/4,5,6 beside weights=",
                "与 weights= 同写的 groups=1,2,3/4,5,6"
            ))),
            None => Ok(Quorum::Majority),
        };
    };
    let mut group = BTreeMap::new();
    for (number, list) in groups.split('/').iter().enumerate() {
        for part in list.split(',') {
            let id = voter(&part, voters)?;
            if group.insert(id, number as u8).is_some() {
                return Err(part.expected(sentence!(
                    "each voter in one group",
                    "每台投票服务器只属于一个组"
                )));
            }
        }
    }
    if group.len() < usize::from(voters) {
        return Err(groups.expected(sentence!(
            "every voter in a group",
            "每台投票服务器都属于某个组"
        )));
    }
    let mut weight = BTreeMap::new();
    for part in weights.iter().flat_map(|p| p.split(',')) {
        let (id, heavy) = weight_of(&part, voters)?;
        weight.insert(id, heavy);
    }
    if !weight.is_empty() && group.keys().all(|id| weight.get(id) == Some(&0)) {
        return Err(groups.expected(sentence!(
            "at least one voter with a weight",
            "至少一台有权重的投票服务器"
        )));
    }
    Ok(Quorum::Hierarchical { group, weight })
}

fn voter(piece: &Piece, voters: u8) -> Result<ServerId, ScriptError> {
    let n = value::number(
        piece,
        sentence!("a voter", "投票服务器编号"),
        1,
        u64::from(voters),
    )?;
    Ok(ServerId(n as u8))
}

fn weight_of(piece: &Piece, voters: u8) -> Result<(ServerId, u32), ScriptError> {
    let Some((id, weight)) = piece.text.split_once(':') else {
        return Err(piece.expected(sentence!("a weight like 9:0", "权重，如 9:0")));
    };
    let weight = piece.part(id.chars().count() + 1, weight);
    let id = voter(&piece.part(0, id), voters)?;
    let weight = value::number(&weight, sentence!("a weight", "权重"), 0, 1_000)?;
    Ok((id, weight as u32))
}

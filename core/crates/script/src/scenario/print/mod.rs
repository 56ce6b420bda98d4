//! Prints actions and commands as script text. Parsing that text gives the same actions.
//!
//! The page uses this to record each command that the user clicks as a line of script. Options that have their default value are
//! left out, except for a few that make the line easier to understand.

mod claim;
mod members;
mod recipe;
mod request;
mod vault;

use std::fmt::Write;

pub use self::claim::claim;
use self::claim::servers;
pub use self::members::member_list;
pub use self::recipe::recipe;
pub use self::request::request;
pub(crate) use self::request::watch_kind;
use super::ast::{Action, Program};
use super::parser::{RULES_VERSION, print_date};
use super::token::quote;
use zablab_sim::match_command;
use zablab_sim::protocol::Switches;
use zablab_sim::protocol::framing::ConnectRequest;
use zablab_sim::world::aim::{AimedEffect, AimedFault};
use zablab_sim::world::command::{
    Argument, Command, Endpoint, FaultCommand, PacketMatch, WriteBack,
};
use zablab_sim::world::config::{Config, Range};
use zablab_sim::world::outside::OutsideAction;
use zablab_store::base::{Duration, ServerId};
use zablab_store::model::{Acl, Quorum, Zxid};
use zablab_view::value;

/// Prints a whole script, starting with the version line `zablab 1`.
pub fn program(program: &Program) -> String {
    let mut out = format!("zablab {RULES_VERSION}\n");
    for action in program.actions() {
        out.push_str(&self::action(action));
        out.push('\n');
    }
    out
}

/// Prints one action. A multi takes several lines.
pub fn action(action: &Action) -> String {
    match action {
        Action::Ensemble(config) => ensemble(config),
        Action::Perform(c) => command(c),
        Action::WriteWithLastVersion { client, request: r } => {
            format!("{client} {}", request::with_last_version(r))
        }
        Action::Run(d) => format!("run {d}"),
        Action::RunBetween(it) => format!("run {}", range(*it)),
        Action::Step(n) => format!("step {n}"),
        Action::At { instant, after } => match after {
            None => format!("at {instant}s"),
            Some(n) => format!("at {instant}s+{n}"),
        },
        Action::Until { claim: c, within } => format!("until {} within={within}", claim(c)),
        Action::Expect(c) => format!("expect {}", claim(c)),
        Action::Beat(name) => format!("beat {name}"),
        Action::WhatIf(number) => format!("what-if {number}"),
        Action::Note(text) => format!("note {}", quote(text)),
        Action::Load {
            dir,
            server,
            sha256,
        } => load(dir, *server, sha256.as_ref()),
    }
}

/// Prints the `ensemble` line, with the options that differ from the defaults.
pub fn ensemble(config: &Config) -> String {
    let base = Config::default();
    let mut line = OptionLine(format!("ensemble servers={}", config.ensemble.voters.len()));
    line.add_if(
        !config.ensemble.observers.is_empty(),
        "observers",
        config.ensemble.observers.len(),
    );
    line.add_if(config.spare > 0, "spare", config.spare);
    line.add_if(
        !config.sites.is_empty(),
        "sites",
        members::sites(&config.sites),
    );
    line.add_if(config.reconfig, "reconfig", "yes");
    line.add_if(config.read_only, "read-only", "yes");
    line.add_if(config.local_sessions, "local-sessions", "yes");
    line.add_if(config.standalone, "standalone", yes_no(config.standalone));
    line.add_if(
        !config.stopped.is_empty(),
        "stopped",
        servers(&config.stopped),
    );
    line.add("seed", config.seed);
    line.add_if(
        config.profile != base.profile,
        "profile",
        config.profile.name(),
    );
    line.add_if(config.tick != base.tick, "tick", config.tick);
    line.add_if(
        config.init_limit != base.init_limit,
        "init-limit",
        config.init_limit,
    );
    line.add_if(
        config.sync_limit != base.sync_limit,
        "sync-limit",
        config.sync_limit,
    );
    line.add_if(
        config.snap_count != base.snap_count,
        "snap-count",
        config.snap_count,
    );
    line.add_if(
        config.commit_log != base.commit_log,
        "commit-log",
        config.commit_log,
    );
    line.add_if(
        config.latency != base.latency,
        "latency",
        range(config.latency),
    );
    line.add_if(config.fsync != base.fsync, "fsync", range(config.fsync));
    if let Some(rate) = config.snap_rate {
        line.add("snap-rate", rate);
    }
    line.add_if(
        config.force_sync != base.force_sync,
        "force-sync",
        yes_no(config.force_sync),
    );
    line.add_if(
        config.pre_alloc != base.pre_alloc,
        "pre-alloc",
        size(config.pre_alloc),
    );
    line.add_if(
        config.db_autocreate != base.db_autocreate,
        "db-autocreate",
        yes_no(config.db_autocreate),
    );
    line.add_if(
        config.clock_ms != base.clock_ms,
        "clock",
        print_date(config.clock_ms),
    );
    let [least, most] = config.session_timeout;
    let timeout = |ms: Option<i32>| ms.map(|ms| Duration::from_ms(ms.unsigned_abs().into()));
    line.add_some("min-session-timeout", timeout(least));
    line.add_some("max-session-timeout", timeout(most));
    line.add_if(
        config.enforce_quota,
        "enforce-quota",
        yes_no(config.enforce_quota),
    );
    line.add_if(
        config.extended_types != config.profile.knows_extended_types(),
        "extended-types",
        yes_no(config.extended_types),
    );
    line.add_some("super", config.super_password.as_deref().map(word));
    line.add_if(
        config.counter_max != base.counter_max,
        "counter-max",
        config.counter_max,
    );
    line.add_if(
        config.protocol != base.protocol,
        "protocol",
        config.protocol.name(),
    );
    switches(&mut line, config.profile.switches(), config.switches);
    quorum(&mut line, &config.ensemble.quorum);
    line.0
}

/// Prints one command. A multi takes several lines.
pub fn command(command: &Command) -> String {
    match_command!(match command {
        Declared => fault,
        Command::Client {
            name,
            server,
            servers,
            timeout,
        } => {
            let known: Vec<String> = servers.iter().map(|s| s.0.to_string()).collect();
            let mut line = OptionLine(format!("client {name} server={}", server.0));
            line.add_if(!known.is_empty(), "servers", known.join(","));
            line.add("timeout", *timeout);
            line.0
        }
        Command::Invoke { client, request: r } => format!("{client} {}", request(r)),
        Command::Close { client } => format!("{client} close"),
        Command::Drop { client } => format!("{client} drop"),
        Command::Recipe {
            client,
            recipe: r,
            path,
        } => format!("{client} recipe {}", recipe(*r, path)),
        Command::Stop { client } => format!("{client} stop"),
        Command::PauseClient { client } => format!("pause {client}"),
        Command::ResumeClient { client } => format!("resume {client}"),
        Command::WriteBack { server, mode } => {
            let server = server.map_or_else(|| "all".to_owned(), |it| it.0.to_string());
            match mode {
                WriteBack::Now => format!("disk {server} settle"),
                _ => format!(
                    "disk {server} write-back={}",
                    yes_no(*mode == WriteBack::ByAge)
                ),
            }
        }
        Command::Expire { client } => format!("expire {client}"),
        Command::Aim(fault) => aimed(fault),
        Command::Outside { client, action } => format!("outside {client} {}", outside(action)),
        Command::Delays { latency, fsync } =>
            format!("delays latency={} fsync={}", range(*latency), range(*fsync)),
        Command::Disarm => "disarm".to_owned(),
        Command::Reseed(seed) => format!("reseed {seed}"),
        Command::Fencing(on) => format!("store fencing={}", yes_no(*on)),
        Command::Crash { server, kind } => format!("crash {} {}", server.0, kind.word()),
        Command::CrashAt {
            server,
            kind,
            point,
            zxid,
        } => {
            let mut line = OptionLine(format!("crash {} {}", server.0, kind.word()));
            line.add("at", point.word());
            line.add_some("zxid", *zxid);
            line.0
        }
        Command::PowerLoss { server, keep, at } => {
            let mut line = OptionLine(format!("crash {} power", server.0));
            line.add("keep", keep.word());
            line.add_some("at", at.map(|(point, _)| point.word()));
            line.add_some("zxid", at.and_then(|(_, zxid)| zxid));
            line.0
        }
        Command::Load { server, image } => load(&image.name, *server, Some(&image.sha256)),
        Command::AddMachine { server, list } => {
            let mut line = OptionLine(format!("add {}", server.0));
            line.add_some("members", list.as_ref().map(member_list));
            line.0
        }
        Command::EditMembers { server, members } => {
            let mut line = OptionLine(format!(
                "members {} {}",
                server.0,
                member_list(&members.ensemble)
            ));
            line.add_if(members.version != Zxid::ZERO, "version", members.version);
            line.0
        }
        Command::Site { name, change } => format!("site {name} {}", change.word()),
        Command::AcceptReadOnly { client } => format!("{client} read-only"),
        Command::Cut(a, b) => format!("cut {} {}", end(a), end(b)),
        Command::CutOneWay { from, to } => format!("cut {} {} one-way", end(from), end(to)),
        Command::Partition(groups) => {
            let group = |g: &Vec<Endpoint>| g.iter().map(end).collect::<Vec<_>>().join(",");
            let groups: Vec<String> = groups.iter().map(group).collect();
            format!("partition {}", groups.join(" "))
        }
        Command::Heal(None) => "heal".to_owned(),
        Command::Heal(Some((a, b))) => format!("heal {} {}", end(a), end(b)),
        Command::Slow { a, b, by } => format!("slow {} {} {by}", end(a), end(b)),
        Command::Lose(p) => nth(format!("lose {}", packet(p)), p),
        Command::LoseAfterEarlier(p) => nth(format!("lose {} earlier=arrive", packet(p)), p),
        Command::Late { packet: p, by } => nth(format!("late {} {by}", packet(p)), p),
        Command::Snapshot(s, options) => {
            let mut line = OptionLine(format!("snapshot {}", s.0));
            line.add_some("pace", options.pace);
            line.add_if(options.is_reversed, "order", "z-a");
            line.0
        }
        Command::Purge { server, retain } => format!("purge {} retain={retain}", server.0),
        Command::Backup {
            kind,
            from,
            name,
            snapshot,
        } => {
            let mut line = OptionLine(format!("backup {} from={} as={name}", kind.word(), from.0));
            vault::first_snapshot(&mut line, *snapshot);
            line.0
        }
        Command::Copy { name, to } => format!("copy {name} to={}", to.0),
        Command::AdminRestore { name, to } => format!("admin-restore {name} to={}", to.0),
        Command::Vault(order) => vault::order(order),
    })
}

fn aimed(fault: &AimedFault) -> String {
    let mut line = OptionLine(match fault.effect {
        AimedEffect::Lose(leg) => format!("lose next {}", leg.word()),
        AimedEffect::LoseAfterEarlier(leg) => format!("lose next {} earlier=arrive", leg.word()),
        AimedEffect::Late(leg, by) => format!("late next {} {by}", leg.word()),
        AimedEffect::Crash(kind) => format!("crash next reply {}", kind.word()),
    });
    line.add_some("op", fault.operation);
    line.add_some("path", fault.path.as_deref().map(word));
    line.add_some("client", fault.client.as_ref());
    line.add_if(fault.nth > 1, "nth", fault.nth);
    line.0
}

fn outside(action: &OutsideAction) -> String {
    match action {
        OutsideAction::Connect { server, request } => {
            let (session, seen) = (request.session, request.last_zxid.0);
            let mut line = OptionLine(format!("connect server={}", server.0));
            line.add("timeout", request.timeout_ms);
            line.add_if(session.0 != 0, "session", session);
            let is_usual = request.password == ConnectRequest::usual_password(session);
            line.add_if(!is_usual, "password", hex(&request.password));
            line.add_if(seen != 0, "seen", format_args!("{seen:#x}"));
            line.0 + if request.read_only { " read-only" } else { "" }
        }
        OutsideAction::Request(asked) => request(asked),
        OutsideAction::Encoded { op, body } => format!("send op={op} {}", hex(body)),
        OutsideAction::HangUp => "hang-up".to_owned(),
    }
}

/// A line to which `key=value` pairs are appended.
struct OptionLine(String);

impl OptionLine {
    fn add(&mut self, key: &str, value: impl std::fmt::Display) {
        write!(self.0, " {key}={value}").expect("writing to a string cannot fail");
    }

    fn add_if(&mut self, there: bool, key: &str, value: impl std::fmt::Display) {
        if there {
            self.add(key, value);
        }
    }

    fn add_some(&mut self, key: &str, value: Option<impl std::fmt::Display>) {
        if let Some(value) = value {
            self.add(key, value);
        }
    }
}

fn switches(line: &mut OptionLine, profile: Switches, now: Switches) {
    let off: Vec<&str> = now
        .off()
        .filter(|s| profile.on(*s))
        .map(|s| s.card().name)
        .collect();
    let on: Vec<&str> = profile
        .off()
        .filter(|s| now.on(*s))
        .map(|s| s.card().name)
        .collect();
    line.add_if(!off.is_empty(), "off", off.join(","));
    line.add_if(!on.is_empty(), "on", on.join(","));
}

fn quorum(line: &mut OptionLine, quorum: &Quorum) {
    let Quorum::Hierarchical { group, weight } = quorum else {
        return;
    };
    let last = group.values().copied().max().unwrap_or(0);
    let members = |g: u8| {
        let ids = group.iter().filter(move |(_, of)| **of == g);
        ids.map(|(id, _)| id.0.to_string())
            .collect::<Vec<_>>()
            .join(",")
    };
    let groups: Vec<String> = (0..=last).map(members).collect();
    line.add("groups", groups.join("/"));
    let weights: Vec<String> = weight
        .iter()
        .map(|(id, w)| format!("{}:{w}", id.0))
        .collect();
    line.add_if(!weights.is_empty(), "weights", weights.join(","));
}

fn range(range: Range) -> String {
    format!("{}..{}", range.lo, range.hi)
}

const fn yes_no(yes: bool) -> &'static str {
    if yes { "yes" } else { "no" }
}

fn size(bytes: u64) -> String {
    match bytes {
        b if b > 0 && b % (1 << 20) == 0 => format!("{}M", b >> 20),
        b if b > 0 && b % (1 << 10) == 0 => format!("{}K", b >> 10),
        b => b.to_string(),
    }
}

fn end(end: &Endpoint) -> String {
    match end {
        Endpoint::Server(s) => s.0.to_string(),
        Endpoint::Client(name) => name.clone(),
    }
}

fn packet(packet: &PacketMatch) -> String {
    let mut line = format!("{} {} {}", end(&packet.from), end(&packet.to), packet.word);
    if let Some(zxid) = packet.zxid {
        write!(line, " {zxid}").expect("writing to a string cannot fail");
    }
    line
}

/// Appends `nth=` unless the first matching packet is meant.
fn nth(line: String, packet: &PacketMatch) -> String {
    let mut line = OptionLine(line);
    line.add_if(packet.nth > 1, "nth", packet.nth);
    line.0
}

fn fault(
    FaultCommand {
        fault,
        server,
        argument,
    }: FaultCommand<'_>,
) -> String {
    let (start, separator) = match fault.disk_word() {
        Some(word) => (format!("disk {} {word}", server.0), '='),
        None => (format!("{} {}", fault.name, server.0), ' '),
    };
    match argument {
        Argument::None => start,
        Argument::Factor(times) => format!("{start}{separator}{times}x"),
        Argument::Epoch(epoch) => format!("{start}{separator}{epoch}"),
        Argument::Jump(by_ms) => {
            let sign = if by_ms < 0 { '-' } else { '+' };
            let by = Duration::from_ms(by_ms.unsigned_abs());
            format!("{start}{separator}{sign}{by}")
        }
        Argument::File(file) => format!("{start} file={}", word(file)),
        Argument::Bit { file, offset, bit } => {
            format!("{start} file={} offset={offset} bit={bit}", word(file))
        }
    }
}

fn data<T: AsRef<[u8]>>(data: &Option<T>) -> String {
    data.as_ref()
        .map(|d| format!(" {}", bytes(d.as_ref())))
        .unwrap_or_default()
}

/// Prints data as quoted text if it is text, and otherwise in hexadecimal after `hex:`.
pub fn bytes(bytes: &[u8]) -> String {
    match str::from_utf8(bytes).map(quote) {
        // A few control characters must not double the size of a text, because scripts are limited.
        Ok(text) if value::as_text(bytes).is_some() || text.len() < 2 * bytes.len() => text,
        _ => hex(bytes),
    }
}

fn hex(bytes: &[u8]) -> String {
    format!("hex:{}", value::digits(bytes))
}

/// A path or name, quoted only if necessary.
fn word(text: &str) -> String {
    let plain = |c: char| !c.is_whitespace() && !c.is_control() && c != '"';
    let bare = text.starts_with(|c: char| c == '/' || c.is_ascii_alphabetic());
    if bare && text.chars().all(plain) && (text.starts_with('/') || !text.contains('=')) {
        return text.to_owned();
    }
    quote(text)
}

fn acl(list: &[Acl]) -> String {
    if list.is_empty() {
        return "none".to_owned();
    }
    word(
        &list
            .iter()
            .map(Acl::to_string)
            .collect::<Vec<_>>()
            .join(","),
    )
}

fn load(dir: &str, server: ServerId, sha256: Option<&String>) -> String {
    let mut line = OptionLine(format!("load {}", word(dir)));
    line.add("server", server.0);
    line.add_some("sha256", sha256);
    line.0
}

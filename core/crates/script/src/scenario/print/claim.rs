//! Prints the conditions (claims) of `until` and `expect`.

use super::super::ast::{Claim, Fact, On, ReplyOutcome, TxnTarget};
use super::{OptionLine, bytes, member_list, packet, quote, size, word, yes_no};
use zablab_store::base::ServerId;

/// Prints a claim, preceded by `not` if it is negated.
pub fn claim(claim: &Claim) -> String {
    let not = if claim.not { "not " } else { "" };
    format!("{not}{}", fact(&claim.fact))
}

fn fact(fact: &Fact) -> String {
    match fact {
        Fact::Leader(None) => "leader".to_owned(),
        Fact::Leader(Some(None)) => "leader none".to_owned(),
        Fact::Leader(Some(Some(s))) => format!("leader {}", s.0),
        Fact::Role(s, role) => format!("role {} {}", s.0, role.map_or("down", |r| r.word())),
        Fact::RoleInRound(s, role, round) => format!("role {} {} round={round}", s.0, role.word()),
        Fact::Data { path, data, on: o } => {
            let data = data.as_ref().map_or("null".to_owned(), |d| bytes(d));
            format!("data {} {data}{}", word(path), on(o))
        }
        Fact::Absent { path, on: o } => format!("absent {}{}", word(path), on(o)),
        Fact::Committed(t) => format!("committed {}", target(t)),
        Fact::Applied { target: t, on: o } => format!("applied {}{}", target(t), on(o)),
        Fact::Stored { target: t, on: o } => format!("stored {}{}", target(t), on(o)),
        Fact::Lost(None) => "lost none".to_owned(),
        Fact::Lost(Some(t)) => format!("lost {}", target(t)),
        Fact::Lamp { name, green } => {
            format!("lamp {name} {}", if *green { "green" } else { "red" })
        }
        Fact::Property { name, holds } => format!("property {name} {holds}"),
        Fact::Sync(s, mode) => format!("sync {} {}", s.0, mode.word()),
        Fact::Sent(it) => format!("sent {}", packet(it)),
        Fact::Arrived(it) => format!("arrived {}", packet(it)),
        Fact::Votes {
            voters,
            candidate,
            seen_by,
        } => {
            let mut line = OptionLine(format!("votes {} for={}", servers(voters), candidate.0));
            line.add_if(!seen_by.is_empty(), "seen-by", servers(seen_by));
            line.0
        }
        Fact::Refused { client, by } => format!("refused {client} by={}", by.0),
        Fact::SnapshotHas { server, path, data } => {
            format!(
                "snapshot {} has {}{}",
                server.0,
                word(path),
                super::data(data)
            )
        }
        Fact::File {
            server,
            name,
            durable,
            pending,
        } => {
            let mut line = OptionLine(format!("file {} {}", server.0, word(name)));
            line.add_some("durable", durable.map(size));
            line.add_some("pending", pending.map(size));
            line.0
        }
        Fact::Backup(name, state) => format!("backup {name} {}", state.word()),
        Fact::BackupProgress(name, percent) => format!("backup {name} progress={percent}%"),
        Fact::BackupHas(name, kind) => format!("backup {name} has {}", kind.word()),
        Fact::Verified(name, None) => format!("verified {name}"),
        Fact::Verified(name, Some(to)) => format!("verified {name} {to}"),
        Fact::Declared(None) => "declared none".to_owned(),
        Fact::Declared(Some(zxid)) => format!("declared {zxid}"),
        Fact::Rpo(count) => format!("rpo {count}"),
        Fact::Rto(most) => format!("rto {most}"),
        Fact::Equal(list) => format!("equal {}", servers(list)),
        Fact::Event {
            client,
            kind,
            path,
            times,
        } => {
            let mut line = OptionLine(format!("event {client} {} {}", kind.name(), word(path)));
            line.add_some("times", *times);
            line.0
        }
        Fact::Session { client, state, on } => {
            let mut line = OptionLine(format!("session {client} {}", state.word()));
            line.add_some("on", on.map(|server| server.0));
            line.0
        }
        Fact::Reply {
            client,
            outcome,
            path,
            data,
            czxid,
        } => {
            let mut line = OptionLine(format!("reply {client}"));
            line.0.extend(outcome.map(result));
            line.add_some("path", path.as_deref().map(word));
            line.add_some("data", data.as_deref().map(bytes));
            line.add_some("czxid", *czxid);
            line.0
        }
        Fact::Recipe {
            client,
            state,
            count,
            data,
        } => {
            let mut line = OptionLine(format!("recipe {client}"));
            if let Some(state) = state {
                line.0.push_str(&format!(" {}", state.word()));
            }
            line.add_some("count", *count);
            line.add_some("data", data.as_deref().map(bytes));
            line.0
        }
        Fact::Store {
            by,
            accepted,
            refused,
        } => {
            let mut line = OptionLine("store".to_owned());
            line.add_some("by", by.as_ref());
            line.add_some("accepted", *accepted);
            line.add_some("refused", *refused);
            line.0
        }
        Fact::StoreInOrder(yes) => format!("store in-order {}", yes_no(*yes)),
        Fact::Epoch {
            server,
            accepted,
            current,
        } => {
            let mut line = OptionLine(format!("epoch {}", server.0));
            line.add_some("accepted", *accepted);
            line.add_some("current", *current);
            line.0
        }
        Fact::Members {
            list,
            version,
            on: o,
        } => {
            let mut line = OptionLine(format!("members {}", member_list(list)));
            line.add_some("version", *version);
            line.0 + &on(o)
        }
        Fact::Pending { list, on: o } => {
            let list = list.as_ref().map_or("none".to_owned(), member_list);
            format!("pending {list}{}", on(o))
        }
        Fact::ReadOnly(s) => format!("read-only {}", s.0),
        Fact::Started(s, yes) => format!("started {} {}", s.0, yes_no(*yes)),
        Fact::Crash(s) => format!("crash {}", s.0),
        Fact::Synced(s) => format!("synced {}", s.0),
        Fact::Struck(None) => "struck".to_owned(),
        Fact::Struck(Some(count)) => format!("struck {count}"),
        Fact::Quiet => "quiet".to_owned(),
        Fact::Znode(it) => {
            let mut line = OptionLine(format!("znode {}", word(&it.path)));
            line.add_some("data", it.data.as_deref().map(bytes));
            line.add_some("version", it.version);
            line.add_some("children", it.children);
            line.add_some("owner", it.owner.as_ref());
            line.0 + &on(&it.on)
        }
        Fact::Watching { client, path } => format!("watching {client} {}", word(path)),
        Fact::Notified { client, kind, path } => {
            format!("notified {client} {} {}", kind.name(), word(path))
        }
        Fact::Request(it) => {
            let start = format!("request {} {} {}", it.client, it.verb, word(&it.path));
            let mut line = OptionLine(start + &result(it.outcome));
            line.0.extend(it.ephemeral.then_some(" ephemeral"));
            line.0.extend(it.sequential.then_some(" sequential"));
            line.add_some("data", it.data.as_deref().map(bytes));
            line.add_some("version", it.version);
            line.add_some("first", it.first.as_ref());
            line.add_some(
                "after",
                Some(it.after.join(",")).filter(|it| !it.is_empty()),
            );
            line.0
        }
    }
}

fn result(outcome: ReplyOutcome) -> String {
    match outcome {
        ReplyOutcome::Told(code) => format!(" {code}"),
        ReplyOutcome::Unknown => " unknown".to_owned(),
        ReplyOutcome::Pending => " pending".to_owned(),
    }
}

pub(super) fn servers(list: &[ServerId]) -> String {
    list.iter()
        .map(|s| s.0.to_string())
        .collect::<Vec<_>>()
        .join(",")
}

fn on(on: &On) -> String {
    match on {
        On::All => String::new(),
        On::Servers(list) => format!(" on={}", servers(list)),
    }
}

fn target(target: &TxnTarget) -> String {
    match target {
        TxnTarget::Zxid(zxid) => zxid.to_string(),
        TxnTarget::Path(path) if path.starts_with('/') => word(path),
        TxnTarget::Path(path) => quote(path),
    }
}

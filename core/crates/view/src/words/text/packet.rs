//! Formats messages, transactions and replies as short phrases for the text trace of a run.

use crate::words::caption;
use crate::words::names::wire_name;
use zablab_sim::protocol::zab::election::Vote;
use zablab_sim::protocol::zab::packet::Packet;
use zablab_sim::protocol::zab::state::Role;
use zablab_sim::protocol::{ClientPacket, ServerPacket};
use zablab_sim::world::message::{End, Message, Payload};
use zablab_store::base::{Lang, Text};
use zablab_store::model::{ErrorCode, Record, Request, TxnBody, WatchEvent};
use zablab_store::storage::{FileLoss, NameChange, PowerLoss};

/// Formats a payload as its wire name in capitals, followed by its important fields.
pub fn payload(payload: &Payload) -> String {
    let word = wire_name(payload.word());
    let rest = match payload {
        Payload::Peer(p) => peer(p),
        Payload::ToServer(ClientPacket::Connect {
            session, last_zxid, ..
        }) => match session.0 {
            0 => "for a new session".to_owned(),
            _ => format!("with session {session}, has seen {last_zxid}"),
        },
        Payload::ToServer(ClientPacket::Request { request: r, .. }) => request(r),
        Payload::ToClient(ServerPacket::Connected { session, .. }) => match session.0 {
            0 => "the session is over".to_owned(),
            _ => format!("session {session}"),
        },
        Payload::ToClient(ServerPacket::Reply { reply, txn, .. }) => match txn {
            Some(zxid) => format!("{} for {zxid}", reply.error),
            None => reply.error.to_string(),
        },
        Payload::ToClient(ServerPacket::Event(e)) => event(e),
    };
    format!("{word} {rest}").trim_end().to_owned()
}

/// Formats a watch event like `NodeDeleted /a`, with the zxid if the simulated ZooKeeper version sends one.
pub fn event(event: &WatchEvent) -> String {
    let zxid = event.zxid.map_or_else(String::new, |z| format!(" by {z}"));
    format!("{} {}{zxid}", event.kind.name(), event.path)
}

fn peer(packet: &Packet) -> String {
    match packet {
        Packet::Notification {
            vote, round, state, ..
        } => {
            let state = match state {
                Role::Looking => String::new(),
                _ => format!(", {}", state.word()),
            };
            if *vote == Vote::NOBODY {
                return format!("votes nobody round {round}{state}");
            }
            format!(
                "votes {} ({}, {}) round {round}{state}",
                vote.leader, vote.peer_epoch, vote.zxid
            )
        }
        Packet::FollowerInfo { accepted, .. } | Packet::ObserverInfo { accepted, .. } => {
            format!("acceptedEpoch={accepted}")
        }
        Packet::LeaderInfo { epoch } | Packet::NewLeader { epoch, .. } => format!("epoch {epoch}"),
        Packet::AckEpoch { current, last_zxid } => match current {
            Some(epoch) => format!("currentEpoch={epoch} last={last_zxid}"),
            None => format!("does not count, last={last_zxid}"),
        },
        Packet::Commit {
            zxid,
            next_leader: Some(leader),
        } => format!("{zxid}, led by {leader}"),
        Packet::Inform(record, Some(leader)) => format!("{}, led by {leader}", txn(record)),
        Packet::Diff { zxid }
        | Packet::Trunc { zxid }
        | Packet::Commit { zxid, .. }
        | Packet::Ping { zxid } => zxid.to_string(),
        Packet::Ack { zxid } if zxid.is_epoch_start() => {
            format!("of NEWLEADER, epoch {}", zxid.epoch())
        }
        Packet::Ack { zxid } => zxid.to_string(),
        Packet::Snap { zxid, image } => format!("{zxid}, {} B", image.len()),
        Packet::Proposal(record) | Packet::Inform(record, _) => txn(record),
        Packet::UpToDate | Packet::PingReply { .. } => String::new(),
        Packet::Request { request: r, .. } => request(r),
        Packet::Stamped(write) => format!("{} {}", write.wall_ms, request(&write.request)),
        Packet::Gossip(news) if news.len() == 1 => txn(&news[0]),
        Packet::Gossip(news) => format!("{} writes", news.len()),
        Packet::Revalidate { session, .. } => session.to_string(),
        Packet::Revalidated { session, valid } => {
            format!("{session} {}", if *valid { "is alive" } else { "is over" })
        }
        Packet::Sync { .. } => String::new(),
    }
}

/// Formats a transaction like `1.7 create /a`.
pub fn txn(record: &Record) -> String {
    match &record.txn.body {
        TxnBody::Error { code } => format!("{} error {}", record.zxid(), error((*code).into())),
        other => format!("{} {}", record.zxid(), body(other)),
    }
}

/// The name of an error, or its number when it has none.
pub fn error(code: i64) -> String {
    let known = i32::try_from(code).ok().and_then(ErrorCode::from_code);
    known.map_or_else(|| code.to_string(), |code| code.to_string())
}

fn body(body: &TxnBody) -> String {
    match (body, body.path()) {
        (TxnBody::Reconfig { .. }, _) => caption::transaction(body).text().en,
        (TxnBody::Multi(operations), _) => {
            let inner = operations.iter().map(self::body);
            format!("multi [{}]", inner.collect::<Vec<_>>().join(", "))
        }
        (_, Some(path)) => format!("{} {path}", body.word()),
        (_, None) => body.word().to_owned(),
    }
}

/// Formats a request like `create /a`.
pub fn request(request: &Request) -> String {
    match (request, request.path()) {
        (Request::Multi(operations) | Request::MultiRead(operations), _) => {
            let inner = operations.iter().map(self::request);
            let inner = inner.collect::<Vec<_>>().join(", ");
            format!("{} [{inner}]", request.word())
        }
        (
            Request::GetData { path, watch: true }
            | Request::Exists { path, watch: true }
            | Request::GetChildren { path, watch: true },
            _,
        ) => format!("{} {path} watch", request.word()),
        (Request::ChangeMembers(_), _) => caption::request(request),
        (Request::SetWatches { watches, .. }, _) => format!("setWatches of {}", watches.len()),
        (_, Some(path)) => format!("{} {path}", request.word()),
        (_, None) => request.word().to_owned(),
    }
}

/// The line for a newly connected client, with its session id and timeout. `None` for other
/// messages, or if the session has expired.
pub fn session(lang: Lang, client: &str, message: &Message) -> Option<String> {
    match (&message.payload, message.from) {
        (
            Payload::ToClient(ServerPacket::Connected {
                session,
                timeout_ms,
                ..
            }),
            End::Server(server),
        ) if session.0 != 0 => Some(say!(
            lang,
            "Client {client} has a session at {server}: {session}, timeout {timeout_ms} ms.",
            "客户端 {client} 在 {server} 上的会话是 {session}，超时时间为 {timeout_ms} ms。";
            client, server, session, timeout_ms
        )),
        _ => None,
    }
}

/// What a disk lost and kept in a power loss, one line per item.
pub(crate) fn power_loss(lost: &PowerLoss) -> Vec<Text> {
    let files = lost.files.iter().map(file_loss);
    files.chain(lost.names.iter().map(name_loss)).collect()
}

fn file_loss(loss: &FileLoss) -> Text {
    let file = &loss.file;
    let torn = match loss.torn {
        true => text!(", torn in a record", "，留下一条残缺的记录"),
        false => Text::default(),
    };
    match (loss.vanished, loss.lost, loss.kept) {
        (true, ..) => text!("{file}: the file itself is lost", "{file}：整个文件丢失"; file),
        (_, 0, 0) => text!("{file}: only its length is lost", "{file}：只丢失了文件长度"; file),
        (_, lost, 0) => {
            text!("{file}: {lost} B are lost{torn}", "{file}：丢失 {lost} B{torn}"; file, lost, torn)
        }
        (_, 0, kept) => {
            text!("{file}: {kept} B survive by luck{torn}", "{file}：{kept} B 侥幸保留{torn}"; file, kept, torn)
        }
        (_, lost, kept) => text!(
            "{file}: {lost} B are lost, {kept} B survive by luck{torn}",
            "{file}：丢失 {lost} B，{kept} B 侥幸保留{torn}"; file, lost, kept, torn
        ),
    }
}

fn name_loss(change: &NameChange) -> Text {
    match change {
        NameChange::Create { name } => {
            text!("{name}: its creation is lost", "{name}：创建操作丢失"; name)
        }
        NameChange::Rename { from, to } => {
            text!("{to}: it has its old name {from} again", "{to}：又变回了原名 {from}"; to, from)
        }
        NameChange::Unlink { name } => {
            text!("{name}: it is there again", "{name}：删除后又出现了"; name)
        }
    }
}

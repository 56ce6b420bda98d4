//! The captions for a client's connection: how it begins, fails or ends.

use zablab_sim::world::Obstacle;
use zablab_store::base::ServerId;
use zablab_store::phrase::Phrase;

use super::SessionKind;
use crate::facts::watching::RenewedWatches;

pub(super) fn connected(client: &Phrase, server: ServerId, kind: SessionKind) -> Phrase {
    match kind {
        SessionKind::New => phrase!(
            "{client} gets a new session at {server}.", "{client}在 {server} 上建立了新会话。";
            client, server
        ),
        SessionKind::Kept => phrase!(
            "{client} reconnects to {server} and keeps its session.",
            "{client}重连到 {server}，沿用原来的会话。"; client, server
        ),
        SessionKind::ReadOnly => phrase!(
            "{client} gets a read-only session at {server}.",
            "{client}在 {server} 上建立了只读会话。"; client, server
        ),
    }
}

/// What watches that are set again report of the time without a connection.
pub(crate) fn after_renewal(watches: RenewedWatches) -> Phrase {
    match watches {
        RenewedWatches::OneTime => phrase!(
            "They fire only for what differs now.",
            "只有现在仍有差异的才会触发。"
        ),
        RenewedWatches::Persistent => phrase!(
            "A persistent watch reports nothing that it missed.",
            "持久 Watcher 不会补发错过的变更。"
        ),
        RenewedWatches::Both => phrase!(
            "One-time watches fire for what differs now. Persistent ones report nothing that \
             they missed.",
            "一次性 Watcher 遇到差异会立即触发，持久 Watcher 则不会补发错过的变更。"
        ),
    }
}

pub(super) fn unknown(client: &Phrase, requests: &[String]) -> Phrase {
    match requests {
        [] => {
            phrase!("{client} loses its connection.", "{client}的连接断开。"; client)
        }
        [one] => phrase!(
            "{client} loses its connection. It cannot know whether {one} was carried out.",
            "{client}的连接断开，{one} 的结果未知。";
            client, one
        ),
        [one, ..] => phrase!(
            "{client} loses its connection. It cannot know the results of {n} requests, such as {one}.",
            "{client}的连接断开，{one} 等 {n} 个请求的结果未知。";
            client, n = requests.len(), one
        ),
    }
}

pub(super) fn no_server(client: &Phrase, requests: &[String]) -> Phrase {
    match requests {
        [one] => phrase!(
            "{client} finds no server that serves. {one} ends with CONNECTIONLOSS.",
            "{client}找不到能提供服务的服务器，{one} 以 CONNECTIONLOSS 结束。";
            client, one
        ),
        all => phrase!(
            "{client} finds no server that serves. {n} requests end with CONNECTIONLOSS.",
            "{client}找不到能提供服务的服务器，{n} 个请求以 CONNECTIONLOSS 结束。";
            client, n = all.len()
        ),
    }
}

pub(super) fn turned_away(
    client: &Phrase,
    server: ServerId,
    why: Obstacle,
    next: ServerId,
) -> Phrase {
    let why = match why {
        Obstacle::NotServing => phrase!("which does not serve yet", "它还不能提供服务"),
        Obstacle::ReadOnly => phrase!("which is read-only", "它处于只读模式"),
        Obstacle::Behind => phrase!("which is behind", "它的数据落后"),
        Obstacle::Down => phrase!("which is down", "它已停机"),
        Obstacle::NoAnswer => phrase!("which does not answer", "它没有响应"),
    };
    let then = match next == server {
        true => phrase!("It will try again.", "稍后重试。"),
        false => phrase!("It will try {next}.", "稍后改连 {next}。"; next),
    };
    phrase!(
        "{client} gets no session at {server}, {why}. {then}",
        "{client}没能连上 {server}：{why}。{then}";
        client, server, why, then
    )
}

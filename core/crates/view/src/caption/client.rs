//! The captions for a client that gets no connection or no answer.

use crate::Text;
use zablab_sim::world::Obstacle;
use zablab_store::base::ServerId;

pub(super) fn unknown(client: &str, requests: &[String]) -> Text {
    match requests {
        [] => {
            text!("Client {client} loses its connection.", "客户端 {client} 的连接断开。"; client)
        }
        [one] => text!(
            "Client {client} loses its connection. It cannot know whether {one} was carried out.",
            "客户端 {client} 的连接断开，{one} 的结果未知。";
            client, one
        ),
        [one, ..] => text!(
            "Client {client} loses its connection. It cannot know the results of {n} requests, such as {one}.",
            "客户端 {client} 的连接断开，{one} 等 {n} 个请求的结果未知。";
            client, n = requests.len(), one
        ),
    }
}

pub(super) fn no_server(client: &str, requests: &[String]) -> Text {
    match requests {
        [one] => text!(
            "Client {client} finds no server that serves. {one} ends with CONNECTIONLOSS.",
            "客户端 {client} 找不到能提供服务的服务器，{one} 以 CONNECTIONLOSS 结束。";
            client, one
        ),
        all => text!(
            "Client {client} finds no server that serves. {n} requests end with CONNECTIONLOSS.",
            "客户端 {client} 找不到能提供服务的服务器，{n} 个请求以 CONNECTIONLOSS 结束。";
            client, n = all.len()
        ),
    }
}

pub(super) fn turned_away(client: &str, server: ServerId, why: Obstacle, next: ServerId) -> Text {
    let why = match why {
        Obstacle::NotServing => text!("which does not serve yet", "它还不能提供服务"),
        Obstacle::ReadOnly => text!("which is read-only", "它处于只读模式"),
        Obstacle::Behind => text!("which is behind", "它的数据落后"),
        Obstacle::Down => text!("which is down", "它已停机"),
        Obstacle::NoAnswer => text!("which does not answer", "它没有响应"),
    };
    let then = match next == server {
        true => text!("It will try again.", "稍后重试。"),
        false => text!("It will try {next}.", "稍后改连 {next}。"; next),
    };
    text!(
        "Client {client} gets no session at {server}, {why}. {then}",
        "客户端 {client} 没能连上 {server}：{why}。{then}";
        client, server, why, then
    )
}

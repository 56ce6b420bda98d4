//! The captions for recipes, which are client programs such as locks, queues and barriers.

use super::{quoted, z};
use zablab_sim::world::{Recipe, RecipeState, Standing};
use zablab_store::base::Text;
use zablab_store::model::Zxid;

pub(super) fn begun(client: &str, recipe: Recipe, path: &str) -> Text {
    match recipe {
        Recipe::Lock { .. } => {
            text!("Client {client} wants the lock {path}.", "客户端 {client} 要获取锁 {path}。"; client, path)
        }
        Recipe::Produce { items } => text!(
            "Client {client} puts {items} into {path}.", "客户端 {client} 要向队列 {path} 放入{items}。"; client, items = count(items), path
        ),
        Recipe::Consume { .. } => {
            text!("Client {client} takes items from {path}.", "客户端 {client} 从队列 {path} 取元素。"; client, path)
        }
        Recipe::Config => {
            text!("Client {client} follows the value of {path}.", "客户端 {client} 跟踪 {path} 的值。"; client, path)
        }
        Recipe::Election => {
            text!("Client {client} stands for election at {path}.", "客户端 {client} 在 {path} 参加选主。"; client, path)
        }
        Recipe::Barrier { size, .. } => text!(
            "Client {client} comes to the barrier {path}. It opens when {size} clients are there.",
            "客户端 {client} 来到屏障 {path}，到齐 {size} 个客户端才会打开。"; client, path, size
        ),
        Recipe::Group => {
            text!("Client {client} joins the group {path}.", "客户端 {client} 加入组 {path}。"; client, path)
        }
    }
}

/// The sentence for a recipe that has changed its state.
pub(super) fn sentence(client: &str, recipe: Recipe, path: &str, now: &Standing) -> Text {
    match now.state {
        RecipeState::Done => {
            return text!("Client {client} is done with {path}.", "客户端 {client} 已结束在 {path} 的工作。"; client, path);
        }
        RecipeState::Failed => {
            return text!(
                "Client {client} gives up {path}, because a request was refused.", "客户端 {client} 的请求被拒绝，放弃 {path}。"; client, path
            );
        }
        _ => {}
    }
    match recipe {
        Recipe::Lock { .. } => lock(client, path, now),
        Recipe::Produce { .. } => produce(client, path, now),
        Recipe::Consume { .. } => consume(client, path, now),
        Recipe::Config => config(client, path, now),
        Recipe::Election => election(client, path, now),
        Recipe::Barrier { .. } => barrier(client, path, now),
        Recipe::Group => group(client, path, now),
    }
}

fn lock(client: &str, path: &str, now: &Standing) -> Text {
    match (now.state, now.token) {
        (RecipeState::Holding, Some(token)) => text!(
            "Client {client} holds the lock {path}. Its token is {token}.", "客户端 {client} 持有锁 {path}，令牌为 {token}。";
            client, path, token = z(token)
        ),
        (RecipeState::Leaving, _) => {
            text!("Client {client} gives the lock {path} back.", "客户端 {client} 释放锁 {path}。"; client, path)
        }
        (RecipeState::Lost, _) => text!(
            "Client {client} learns that it no longer has a claim to the lock {path}.", "客户端 {client} 得知自己已不在锁 {path} 的队列中。"; client, path
        ),
        (RecipeState::Doubting, _) => text!(
            "Client {client} cannot know whether it still holds the lock {path}.", "客户端 {client} 无法确定自己是否仍持有锁 {path}。"; client, path
        ),
        _ => {
            text!("Client {client} waits for the lock {path}.", "客户端 {client} 等待锁 {path}。"; client, path)
        }
    }
}

fn election(client: &str, path: &str, now: &Standing) -> Text {
    match now.state {
        RecipeState::Leading => text!(
            "Client {client} leads, because it is the first in {path}.", "客户端 {client} 在 {path} 中排在最前，成为主节点。"; client, path
        ),
        RecipeState::Doubting => text!(
            "Client {client} steps down, because it cannot know whether it still leads {path}.",
            "客户端 {client} 无法确定自己是否仍是 {path} 的主节点，暂时让位。"; client, path
        ),
        RecipeState::Following => text!(
            "Client {client} follows, because another one leads {path}.", "{path} 已有主节点，客户端 {client} 作为备用。"; client, path
        ),
        RecipeState::Leaving => {
            text!("Client {client} leaves the election at {path}.", "客户端 {client} 退出 {path} 的选主。"; client, path)
        }
        RecipeState::Lost => {
            text!("Client {client} learns that it is out of {path}.", "客户端 {client} 得知自己已不在 {path} 中。"; client, path)
        }
        _ => {
            text!("Client {client} looks for its place in {path}.", "客户端 {client} 在 {path} 中寻找自己的位置。"; client, path)
        }
    }
}

fn session_over(client: &str) -> Text {
    text!("Client {client} cannot continue, because its session is over.", "客户端 {client} 的会话已结束，无法继续。"; client)
}

fn produce(client: &str, path: &str, now: &Standing) -> Text {
    match now.state {
        RecipeState::Lost => session_over(client),
        _ => text!(
            "Client {client} has put {items} into {path}.", "客户端 {client} 已向 {path} 放入{items}。"; client, items = count(now.count), path
        ),
    }
}

fn consume(client: &str, path: &str, now: &Standing) -> Text {
    match (now.state, &now.data) {
        (RecipeState::Waiting, _) => {
            text!("Client {client} waits, because {path} is empty.", "{path} 是空的，客户端 {client} 等待。"; client, path)
        }
        (RecipeState::Lost, _) => session_over(client),
        (RecipeState::Taking, Some(item)) => text!(
            "Client {client} has taken {item} from {path}, {items} so far.", "客户端 {client} 从 {path} 取到 {item}，目前共{items}。";
            client, item = quoted(item), path, items = count(now.count)
        ),
        _ => {
            text!("Client {client} looks for items in {path}.", "客户端 {client} 查看 {path} 中的元素。"; client, path)
        }
    }
}

fn config(client: &str, path: &str, now: &Standing) -> Text {
    match (now.state, &now.data) {
        (RecipeState::Watching, Some(value)) => text!(
            "Client {client} knows the value of {path}: {value}.", "客户端 {client} 得知 {path} 的值：{value}。"; client, path, value = quoted(value)
        ),
        (RecipeState::Watching, None) => {
            text!("Client {client} finds no value in {path}.", "客户端 {client} 发现 {path} 没有值。"; client, path)
        }
        (RecipeState::Waiting, _) => {
            text!("Client {client} waits, because {path} does not exist.", "{path} 还不存在，客户端 {client} 等待。"; client, path)
        }
        (RecipeState::Lost, _) => {
            text!("Client {client} is no longer notified of changes.", "客户端 {client} 再也收不到变更通知。"; client)
        }
        _ => text!("Client {client} reads {path}.", "客户端 {client} 读取 {path}。"; client, path),
    }
}

fn barrier(client: &str, path: &str, now: &Standing) -> Text {
    match (now.state, now.count) {
        (RecipeState::Inside, _) => text!(
            "The barrier {path} is open, and client {client} goes through.", "屏障 {path} 已打开，客户端 {client} 通过。"; path, client
        ),
        (RecipeState::Leaving, 0) => {
            text!("Client {client} leaves {path} with the others.", "客户端 {client} 与其他客户端一起离开 {path}。"; client, path)
        }
        (RecipeState::Leaving, n) => text!(
            "Client {client} leaves {path}. Clients that are still there: {n}.", "客户端 {client} 离开 {path}，那里还有 {n} 个客户端。"; client, path, n
        ),
        (RecipeState::Lost, _) => {
            text!("Client {client} drops out of {path}.", "客户端 {client} 中途退出 {path}。"; client, path)
        }
        (_, 0) => {
            text!("Client {client} is at the barrier {path}.", "客户端 {client} 到达屏障 {path}。"; client, path)
        }
        (_, n) => text!(
            "Client {client} waits at the barrier {path}. Clients that are there: {n}.", "客户端 {client} 在屏障 {path} 前等待，已到 {n} 个客户端。"; client, path, n
        ),
    }
}

fn group(client: &str, path: &str, now: &Standing) -> Text {
    match (now.state, now.count) {
        (RecipeState::Leaving, _) => {
            text!("Client {client} leaves the group {path}.", "客户端 {client} 离开组 {path}。"; client, path)
        }
        (RecipeState::Lost, _) => {
            text!("Client {client} is no longer a member of {path}.", "客户端 {client} 已不是组 {path} 的成员。"; client, path)
        }
        (_, 1) => {
            text!("Client {client} is the only member of {path}.", "组 {path} 中只有客户端 {client} 自己。"; client, path)
        }
        (_, n) => {
            text!("Client {client} knows {n} members of {path}.", "客户端 {client} 得知组 {path} 有 {n} 个成员。"; client, n, path)
        }
    }
}

/// A number of items, with the right plural.
fn count(n: u32) -> Text {
    match n {
        1 => text!("1 item", " 1 个元素"),
        n => text!("{n} items", " {n} 个元素"; n),
    }
}

/// The name of a recipe's state, in one word.
pub(super) fn state(state: RecipeState) -> Text {
    match state {
        RecipeState::Starting => text!("starting", "开始"),
        RecipeState::Waiting => text!("waiting", "等待"),
        RecipeState::Holding => text!("holding", "持有"),
        RecipeState::Leading => text!("leading", "主节点"),
        RecipeState::Following => text!("following", "备用"),
        RecipeState::Doubting => text!("doubting", "存疑"),
        RecipeState::Producing => text!("producing", "放入"),
        RecipeState::Taking => text!("taking", "取出"),
        RecipeState::Watching => text!("watching", "监听"),
        RecipeState::Inside => text!("inside", "在内"),
        RecipeState::Member => text!("member", "成员"),
        RecipeState::Leaving => text!("leaving", "离开"),
        RecipeState::Done => text!("done", "完成"),
        RecipeState::Lost => text!("out", "退出"),
        RecipeState::Failed => text!("failed", "失败"),
    }
}

/// The sentence for a client's write to the external store. `newer` is a higher fencing token that the store has already seen.
pub(super) fn stored(client: &str, token: Zxid, newer: Option<Zxid>, accepted: bool) -> Text {
    let token = z(token);
    match (accepted, newer) {
        (true, None) => {
            text!("The store takes a write of client {client}, token {token}.", "外部存储接受客户端 {client} 的写入，令牌 {token}。"; client, token)
        }
        (true, Some(newer)) => text!(
            "The store takes a write of client {client} with token {token}, although it has seen {newer}: two clients hold the lock.",
            "外部存储已见过令牌 {newer}，却又接受了客户端 {client} 的写入，令牌 {token}：两个客户端同时持锁。";
            client, token, newer = z(newer)
        ),
        (false, Some(newer)) => text!(
            "The store refuses client {client}, because its token {token} is older than {newer}.", "外部存储拒绝客户端 {client}：令牌 {token} 比 {newer} 旧。";
            client, token, newer = z(newer)
        ),
        (false, None) => {
            text!("The store refuses a write of client {client}, token {token}.", "外部存储拒绝客户端 {client} 的写入，令牌 {token}。"; client, token)
        }
    }
}

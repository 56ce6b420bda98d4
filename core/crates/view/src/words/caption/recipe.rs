//! The captions for recipes, which are client programs such as locks, queues and barriers.

use super::{quoted, z};
use zablab_sim::world::{Recipe, RecipeState, Standing};
use zablab_store::base::Text;
use zablab_store::model::Zxid;
use zablab_store::phrase::Phrase;

pub(super) fn begun(client: &Phrase, recipe: Recipe, path: &str) -> Phrase {
    match recipe {
        Recipe::Lock { .. } => {
            phrase!("{client} wants the lock {path}.", "{client}要获取锁 {path}。"; client, path)
        }
        Recipe::Produce { items } => phrase!(
            "{client} puts {items} into {path}.", "{client}要向队列 {path} 放入{items}。"; client, items = count(items), path
        ),
        Recipe::Consume { .. } => {
            phrase!("{client} takes items from {path}.", "{client}从队列 {path} 取元素。"; client, path)
        }
        Recipe::Config => {
            phrase!("{client} follows the value of {path}.", "{client}跟踪 {path} 的值。"; client, path)
        }
        Recipe::Election => {
            phrase!("{client} stands for election at {path}.", "{client}在 {path} 参加选主。"; client, path)
        }
        Recipe::Barrier { size: 1, .. } => phrase!(
            "{client} comes to the barrier {path}, which waits for nobody else.",
            "{client}来到屏障 {path}，不必等待其他客户端。"; client, path
        ),
        Recipe::Barrier { size, .. } => phrase!(
            "{client} comes to the barrier {path}. It opens when {size} clients are there.",
            "{client}来到屏障 {path}，到齐 {size} 个客户端才会打开。"; client, path, size
        ),
        Recipe::Write { .. } => {
            phrase!("{client} keeps writing to {path}.", "{client}持续写入 {path}。"; client, path)
        }
        Recipe::Group => {
            phrase!("{client} joins the group {path}.", "{client}加入组 {path}。"; client, path)
        }
    }
}

/// The sentence for a recipe that has changed its state.
pub(super) fn sentence(client: &Phrase, recipe: Recipe, path: &str, now: &Standing) -> Phrase {
    match now.state {
        RecipeState::Done => {
            return phrase!("{client} is done with {path}.", "{client}已结束在 {path} 的工作。"; client, path);
        }
        RecipeState::Failed => {
            return phrase!(
                "{client} gives up {path}, because a request was refused.", "{client}的请求被拒绝，放弃 {path}。"; client, path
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
        Recipe::Write {
            per_second: Some(rate),
            ..
        } => phrase!(
            "{client} counts {path} up by {rate} a second, without waiting for replies.",
            "{client}每秒把 {path} 的值递增 {rate} 次，不等待回复。"; client, path, rate
        ),
        Recipe::Write { .. } => {
            phrase!("{client} counts {path} up, four times a second.", "{client}每秒把 {path} 的值递增四次。"; client, path)
        }
    }
}

fn lock(client: &Phrase, path: &str, now: &Standing) -> Phrase {
    match (now.state, now.token) {
        (RecipeState::Holding, Some(token)) => phrase!(
            "{client} holds the lock {path}. Its token is {token}.", "{client}持有锁 {path}，令牌为 {token}。";
            client, path, token = z(token)
        ),
        (RecipeState::Leaving, _) => {
            phrase!("{client} gives the lock {path} back.", "{client}释放锁 {path}。"; client, path)
        }
        (RecipeState::Lost, _) => phrase!(
            "{client} learns that it no longer has a claim to the lock {path}.", "{client}得知自己已不在锁 {path} 的队列中。"; client, path
        ),
        (RecipeState::Doubting, _) => phrase!(
            "{client} cannot know whether it still holds the lock {path}.", "{client}无法确定自己是否仍持有锁 {path}。"; client, path
        ),
        _ => {
            phrase!("{client} waits for the lock {path}.", "{client}等待锁 {path}。"; client, path)
        }
    }
}

fn election(client: &Phrase, path: &str, now: &Standing) -> Phrase {
    match now.state {
        RecipeState::Leading => phrase!(
            "{client} leads, because it is the first in {path}.", "{client}在 {path} 中排在最前，成为主节点。"; client, path
        ),
        RecipeState::Doubting => phrase!(
            "{client} steps down, because it cannot know whether it still leads {path}.",
            "{client}无法确定自己是否仍是 {path} 的主节点，暂时让位。"; client, path
        ),
        RecipeState::Following => phrase!(
            "{client} follows, because it is not the first in {path}.", "{client}在 {path} 中不是最前，作为备用。"; client, path
        ),
        RecipeState::Leaving => {
            phrase!("{client} leaves the election at {path}.", "{client}退出 {path} 的选主。"; client, path)
        }
        RecipeState::Lost => {
            phrase!("{client} learns that it is out of {path}.", "{client}得知自己已不在 {path} 中。"; client, path)
        }
        _ => {
            phrase!("{client} looks for its place in {path}.", "{client}在 {path} 中寻找自己的位置。"; client, path)
        }
    }
}

fn session_over(client: &Phrase) -> Phrase {
    phrase!("{client} cannot continue, because its session is over.", "{client}的会话已结束，无法继续。"; client)
}

fn produce(client: &Phrase, path: &str, now: &Standing) -> Phrase {
    match now.state {
        RecipeState::Lost => session_over(client),
        _ => phrase!(
            "{client} has put {items} into {path}.", "{client}已向 {path} 放入{items}。"; client, items = count(now.count), path
        ),
    }
}

fn consume(client: &Phrase, path: &str, now: &Standing) -> Phrase {
    match (now.state, &now.data) {
        (RecipeState::Waiting, _) => {
            phrase!("{client} waits, because {path} is empty.", "{path} 是空的，{client}等待。"; client, path)
        }
        (RecipeState::Lost, _) => session_over(client),
        (RecipeState::Taking, Some(item)) => phrase!(
            "{client} has taken {item} from {path}, {items} so far.", "{client}从 {path} 取到 {item}，目前共{items}。";
            client, item = quoted(item), path, items = count(now.count)
        ),
        _ => {
            phrase!("{client} looks for items in {path}.", "{client}查看 {path} 中的元素。"; client, path)
        }
    }
}

fn config(client: &Phrase, path: &str, now: &Standing) -> Phrase {
    match (now.state, &now.data) {
        (RecipeState::Watching, Some(value)) => phrase!(
            "{client} knows the value of {path}: {value}.", "{client}得知 {path} 的值：{value}。"; client, path, value = quoted(value)
        ),
        (RecipeState::Watching, None) => {
            phrase!("{client} finds no value in {path}.", "{client}发现 {path} 没有值。"; client, path)
        }
        (RecipeState::Waiting, _) => {
            phrase!("{client} waits, because {path} does not exist.", "{path} 还不存在，{client}等待。"; client, path)
        }
        (RecipeState::Lost, _) => {
            phrase!("{client} is no longer notified of changes.", "{client}再也收不到变更通知。"; client)
        }
        _ => phrase!("{client} reads {path}.", "{client}读取 {path}。"; client, path),
    }
}

fn barrier(client: &Phrase, path: &str, now: &Standing) -> Phrase {
    match (now.state, now.count) {
        (RecipeState::Inside, _) => phrase!(
            "The barrier {path} is open, and {client} goes through.", "屏障 {path} 已打开，{client}通过。"; path, client
        ),
        (RecipeState::Leaving, 0) => {
            phrase!("{client} leaves {path} with the others.", "{client}与其他客户端一起离开 {path}。"; client, path)
        }
        (RecipeState::Leaving, n) => phrase!(
            "{client} leaves {path}. Clients that are still there: {n}.", "{client}离开 {path}，那里还有 {n} 个客户端。"; client, path, n
        ),
        (RecipeState::Lost, _) => {
            phrase!("{client} drops out of {path}.", "{client}中途退出 {path}。"; client, path)
        }
        (_, 0) => {
            phrase!("{client} is at the barrier {path}.", "{client}到达屏障 {path}。"; client, path)
        }
        (_, n) => phrase!(
            "{client} waits at the barrier {path}. Clients that are there: {n}.", "{client}在屏障 {path} 前等待，已到 {n} 个客户端。"; client, path, n
        ),
    }
}

fn group(client: &Phrase, path: &str, now: &Standing) -> Phrase {
    match (now.state, now.count) {
        (RecipeState::Leaving, _) => {
            phrase!("{client} leaves the group {path}.", "{client}离开组 {path}。"; client, path)
        }
        (RecipeState::Lost, _) => {
            phrase!("{client} is no longer a member of {path}.", "{client}已不是组 {path} 的成员。"; client, path)
        }
        (_, 1) => {
            phrase!("{client} is the only member of {path}.", "组 {path} 中只有{client}自己。"; client, path)
        }
        (_, n) => {
            phrase!("{client} knows {n} members of {path}.", "{client}得知组 {path} 有 {n} 个成员。"; client, n, path)
        }
    }
}

/// A number of items, with the right plural.
fn count(n: u32) -> Phrase {
    match n {
        1 => phrase!("1 item", " 1 个元素"),
        n => phrase!("{n} items", " {n} 个元素"; n),
    }
}

/// The name of a recipe's state, in one word.
pub(crate) fn state(state: RecipeState) -> Text {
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
pub(super) fn stored(client: &Phrase, token: Zxid, newer: Option<Zxid>, accepted: bool) -> Phrase {
    let token = z(token);
    match (accepted, newer) {
        (true, None) => {
            phrase!("The store takes a write of {client}, token {token}.", "外部存储接受{client}的写入，令牌 {token}。"; client, token)
        }
        (true, Some(newer)) => phrase!(
            "The store takes a write of {client} with token {token}, although it has seen {newer}: two clients hold the lock.",
            "外部存储已见过令牌 {newer}，却又接受了{client}的写入，令牌 {token}：两个客户端同时持锁。";
            client, token, newer = z(newer)
        ),
        (false, Some(newer)) => phrase!(
            "The store refuses {client}, because its token {token} is older than {newer}.", "外部存储拒绝{client}：令牌 {token} 比 {newer} 旧。";
            client, token, newer = z(newer)
        ),
        (false, None) => {
            phrase!("The store refuses a write of {client}, token {token}.", "外部存储拒绝{client}的写入，令牌 {token}。"; client, token)
        }
    }
}

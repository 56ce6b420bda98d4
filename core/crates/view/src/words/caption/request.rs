//! The names of requests and transactions, and what a reply means for a watch.

use zablab_sim::world::{Invocation, Outcome, RequestOutcome, Step, World};
use zablab_store::model::request::CreateMode;
use zablab_store::model::watch::WatchMode;
use zablab_store::model::{ErrorCode, ReplyBody, Request, TxnBody};
use zablab_store::phrase::{Phrase, ToPhrase};

use super::members;
use crate::facts::watching::sets_watch;

pub(crate) fn subject(word: &str, path: Option<&str>) -> String {
    match path {
        Some(path) => format!("{word} {path}"),
        None => word.to_owned(),
    }
}

/// A request as people write it: `create /orders/2`.
pub fn request(asked: &Request) -> String {
    match asked {
        Request::Multi(_) if let Some(root) = deleted(asked) => subject("deleteall", Some(root)),
        Request::Multi(parts) => {
            let main = parts.iter().find(|it| !matches!(it, Request::Check { .. }));
            multi(main.or(parts.first()).map(request), parts.len())
        }
        Request::ChangeMembers(change) => members::request(change),
        Request::Create { path, .. } => subject("create", Some(path)),
        _ => subject(asked.word(), asked.path()),
    }
}

fn multi(main: Option<String>, parts: usize) -> String {
    let others = if parts > 1 { ", …" } else { "" };
    format!("multi [{}{others}]", main.unwrap_or_default())
}

/// The znode that a request deletes. A `deleteall` arrives as a multi that ends with its root.
pub fn deleted(request: &Request) -> Option<&str> {
    match request {
        Request::Delete { path, .. } => Some(path),
        Request::Multi(parts) => {
            let root = parts.last()?.path()?;
            let is_part = |it| deleted(it).is_some_and(|path| is_within(path, root));
            parts.iter().all(is_part).then_some(root)
        }
        _ => None,
    }
}

pub(crate) fn is_within(path: &str, root: &str) -> bool {
    let rest = path.strip_prefix(root);
    rest.is_some_and(|it| it.is_empty() || it.starts_with('/'))
}

/// A request with the kind of its znode or watch, for the sentence in which it is sent.
pub(crate) fn request_in_full(asked: &Request) -> Phrase {
    let it = request(asked);
    match asked {
        Request::Create { path, mode, .. } => create(path, *mode),
        Request::AddWatch {
            mode: WatchMode::Recursive,
            ..
        } => phrase!("{it} (recursive)", "{it}（递归）"; it),
        Request::GetData { watch: true, .. }
        | Request::Exists { watch: true, .. }
        | Request::GetChildren { watch: true, .. } => {
            phrase!("{it} with a watch", "{it}（带 Watcher）"; it)
        }
        _ => it.phrase(),
    }
}

fn create(path: &str, mode: CreateMode) -> Phrase {
    let kind = match mode {
        CreateMode::Persistent | CreateMode::Other(_) => {
            return subject("create", Some(path)).phrase();
        }
        CreateMode::Ephemeral => phrase!("ephemeral", "临时节点"),
        CreateMode::PersistentSequential => phrase!("sequential", "顺序节点"),
        CreateMode::EphemeralSequential => phrase!("ephemeral sequential", "临时顺序节点"),
        CreateMode::Container => phrase!("container", "容器节点"),
        CreateMode::Ttl(_) => phrase!("TTL znode", "TTL 节点"),
        CreateMode::TtlSequential(_) => phrase!("sequential TTL znode", "TTL 顺序节点"),
    };
    phrase!("create {kind} {path}", "create {kind} {path}"; kind, path)
}

/// A transaction in short: `create /orders/2`. It does not record whether a name is sequential.
pub(crate) fn transaction(body: &TxnBody) -> Phrase {
    match body {
        _ if let Some(error) = refusal(body) => {
            phrase!("a refusal: {error}", "拒绝：{error}"; error)
        }
        TxnBody::Create {
            path,
            ephemeral: true,
            ..
        } => create(path, CreateMode::Ephemeral),
        TxnBody::CreateContainer { path, .. } => create(path, CreateMode::Container),
        TxnBody::CreateTtl { path, ttl_ms, .. } => create(path, CreateMode::Ttl(*ttl_ms)),
        TxnBody::DeleteContainer { path } => {
            phrase!("automatic delete {path}", "自动删除 {path}"; path)
        }
        TxnBody::Reconfig { data, .. }
            if let Some(list) = data.as_deref().and_then(members::transaction) =>
        {
            list.phrase()
        }
        TxnBody::Multi(parts) => {
            let root = parts.last().and_then(TxnBody::path).unwrap_or_default();
            let is_part = |it: &_| matches!(it, TxnBody::Delete { path } if is_within(path, root));
            let main = parts.iter().find(|it| !matches!(it, TxnBody::Check { .. }));
            match main.or(parts.first()) {
                Some(_) if parts.iter().all(is_part) => subject("deleteall", Some(root)),
                main => multi(main.map(|it| subject(it.word(), it.path())), parts.len()),
            }
            .phrase()
        }
        _ => subject(body.word(), body.path()).phrase(),
    }
}

/// The error that a transaction records. Of a multi, the first one is the cause.
pub(crate) fn refusal(body: &TxnBody) -> Option<ErrorCode> {
    match body {
        TxnBody::Error { code } => ErrorCode::from_code(*code),
        TxnBody::Multi(parts) => parts.iter().find_map(refusal),
        _ => None,
    }
}

/// Like [`request`], but a create that is answered has the path of the reply, with its sequence
/// number.
pub(crate) fn answered(asked: &Invocation) -> String {
    match &asked.outcome {
        RequestOutcome::Told { reply, .. } if let ReplyBody::Created { path, .. } = &reply.body => {
            subject("create", Some(path))
        }
        _ => request(&asked.request),
    }
}

/// The request whose reply arrives in this step, with its outcome.
pub(crate) fn replied<'a>(step: &Step, world: &'a World) -> Option<(&'a Request, ErrorCode)> {
    let asked = step.outcomes.iter().find_map(|it| match it {
        Outcome::Told { client, entry, .. } => {
            let client = world.clients().get(usize::from(client.0))?;
            client.history.get(*entry as usize)
        }
        _ => None,
    })?;
    match &asked.outcome {
        RequestOutcome::Told { reply, .. } => Some((&asked.request, reply.outcome())),
        _ => None,
    }
}

/// Says whether a request that asks for a watch has set it.
pub fn watch_result(request: &Request, outcome: ErrorCode) -> Option<Phrase> {
    Some(match (sets_watch(request, outcome)?, request, outcome) {
        (true, Request::AddWatch { .. }, _) => {
            phrase!("A persistent watch is set.", "持久 Watcher 已注册。")
        }
        (true, _, ErrorCode::NoNode) => phrase!(
            "A watch is set on the missing znode.",
            "znode 虽不存在，Watcher 仍已注册。"
        ),
        (true, ..) => phrase!("A watch is set.", "Watcher 已注册。"),
        (false, _, ErrorCode::NoNode) => phrase!(
            "No watch is set: of the reads, only exists can watch a missing znode.",
            "Watcher 没有注册：读请求中只有 exists 能监听不存在的 znode。"
        ),
        (false, ..) => phrase!("No watch is set.", "Watcher 没有注册。"),
    })
}

/// The [`watch_result`] of the reply that arrives in this step.
pub(crate) fn watch_of(step: &Step, world: &World) -> Option<Phrase> {
    replied(step, world).and_then(|(request, outcome)| watch_result(request, outcome))
}

/// The sentence for the reply that arrives in this step, followed by its [`watch_result`].
pub(crate) fn with_watch_result(line: Phrase, step: &Step, world: &World) -> Phrase {
    match watch_of(step, world) {
        Some(watch) => phrase!("{line} {watch}", "{line}{watch}"; line, watch),
        None => line,
    }
}

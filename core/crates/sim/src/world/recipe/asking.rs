//! Tracks a recipe's one outstanding request, and builds the requests that recipes use.

use zablab_store::model::request::{CreateMode, CreateOp};
use zablab_store::model::txn::Data;
use zablab_store::model::{Acl, Reply, ReplyBody, Request, Stat, Zxid};

use super::ProgramEffect;

/// Identifies a request within a recipe.
pub type Tag = u32;

/// Tracks the one request that a recipe has outstanding, if any. A value of type `Q` records why the recipe sent it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Asking<Q> {
    asked: Tag,
    open: Option<(Tag, Q)>,
}

impl<Q> Asking<Q> {
    pub(super) const fn new() -> Self {
        Self {
            asked: 0,
            open: None,
        }
    }

    pub(super) const fn is_open(&self) -> bool {
        self.open.is_some()
    }

    pub(super) fn ask(&mut self, about: Q, request: Request) -> ProgramEffect {
        self.asked += 1;
        self.open = Some((self.asked, about));
        let tag = self.asked;
        ProgramEffect::Ask { tag, request }
    }

    /// Completes the outstanding request if it has this tag, and returns what it was for.
    pub(super) fn close(&mut self, tag: Tag) -> Option<Q> {
        let (_, about) = self.open.take_if(|(open, _)| *open == tag)?;
        Some(about)
    }
}

/// A create request whose reply includes the stat.
pub(super) fn create(path: String, data: Data, mode: CreateMode) -> Request {
    Request::Create {
        path,
        data: Some(data),
        acl: Acl::open(),
        mode,
        op: CreateOp::Create2,
    }
}

/// A request to create an empty persistent znode as the parent of others.
pub(super) fn create_dir(path: String) -> Request {
    Request::create(path, None, Acl::open(), CreateMode::Persistent)
}

pub(super) fn delete(path: String) -> Request {
    Request::Delete { path, version: -1 }
}

/// A `getData` request with a watch. Recipes use it instead of `exists`, which would also set a watch if the znode is already
/// gone. That watch would never fire and never be removed.
pub(super) fn get_and_watch(path: String) -> Request {
    Request::GetData { path, watch: true }
}

pub(super) fn list(path: String, watch: bool) -> Request {
    Request::GetChildren { path, watch }
}

pub(super) fn exists(path: String, watch: bool) -> Request {
    Request::Exists { path, watch }
}

pub(super) fn sync(path: String) -> Request {
    Request::Sync { path }
}

pub(super) fn below(dir: &str, name: &str) -> String {
    match dir {
        "/" => format!("/{name}"),
        _ => format!("{dir}/{name}"),
    }
}

/// The names of the children in a `getChildren` reply. Empty for any other reply.
pub(super) fn names(reply: &Reply) -> &[String] {
    match &reply.body {
        ReplyBody::Children { names, .. } => names,
        _ => &[],
    }
}

/// The path and the czxid of a node that was created.
pub(super) fn created(reply: &Reply) -> Option<(&str, Zxid)> {
    match &reply.body {
        ReplyBody::Created { path, stat } => Some((path, stat.czxid)),
        _ => None,
    }
}

/// Data and stat of a node that was read.
pub(super) fn content(reply: &Reply) -> Option<(Option<&Data>, &Stat)> {
    match &reply.body {
        ReplyBody::Data { data, stat } => Some((data.as_ref(), stat)),
        _ => None,
    }
}

/// The czxid in the reply to an `exists` or `getData` request, or `None` if the reply has no such result.
pub(super) const fn czxid(reply: &Reply) -> Option<Zxid> {
    match &reply.body {
        ReplyBody::Stat(stat) | ReplyBody::Data { stat, .. } => Some(stat.czxid),
        _ => None,
    }
}

/// The number of digits in the sequence number at the end of a sequential znode's name.
pub(super) const DIGITS: usize = 10;

#[cfg(test)]
mod tests {
    use super::*;
    use zablab_store::tree::path::sequence_number;

    #[test]
    fn a_question_is_closed_once_and_by_its_own_answer() {
        let mut asking = Asking::new();
        let ProgramEffect::Ask { tag, .. } = asking.ask('x', sync("/".to_owned())) else {
            panic!("it asks");
        };
        assert_eq!(asking.close(tag + 1), None);
        assert_eq!(asking.close(tag), Some('x'));
        assert_eq!(asking.close(tag), None);
    }

    #[test]
    fn the_number_is_what_the_leader_added() {
        assert_eq!(sequence_number("a-1-0000000042"), Some(42));
        assert_eq!(sequence_number("0000000042"), Some(42));
        assert_eq!(sequence_number("ready"), None);
        assert_eq!(sequence_number("a-1-00000x0042"), None);
        assert_eq!(sequence_number("第一号锁节点"), None);
    }
}

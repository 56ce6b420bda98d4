//! Applies the writes to the model in zxid order, and checks each reply at its position.
//!
//! The state changes only at a transaction, so a read is checked against the model after the last transaction at
//! or below the zxid of its reply.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use super::model::{Answer, Model, OrderPosition, timeless};
use super::{
    Answered, ClientHistory, Contradiction, ContradictionKind, Histories, OperationName,
    OrderedWrite,
};
use crate::world::client::RequestOutcome;
use zablab_store::base::{Gather, Order, SessionId};
use zablab_store::model::{ErrorCode, Reply, ReplyBody, Request, Zxid};

/// A transaction to apply to the model, classified by its origin.
enum ModelWrite<'a> {
    /// A write whose reply reached the client.
    Told(Answered<'a>),
    /// A write whose reply never reached the client.
    InDoubt(&'a ClientHistory, usize, &'a OrderedWrite),
    /// The leader ended a session.
    Closed(SessionId),
    /// The leader tried to delete an unused container or an expired TTL node. The flag says whether it succeeded.
    Reaped(&'a str, bool),
}

/// What to report on a mismatch: the kind of fault, the operation, and the observed result.
type Discrepancy<'a> = (ContradictionKind, OperationName, &'a dyn std::fmt::Debug);

struct Sequence<'a> {
    model: Model,
    done: BTreeMap<Zxid, OperationName>,
    faults: Vec<Contradiction>,
    reads: std::iter::Peekable<std::vec::IntoIter<Answered<'a>>>,
}

/// Returns all replies that contradict the model.
pub(super) fn judge(histories: &Histories) -> Vec<Contradiction> {
    let mut faults = Vec::new();
    let writes = writes(histories, &mut faults);
    let mut reads: Vec<Answered<'_>> = histories.answered().collect();
    reads.retain(|a| a.txn.is_none() && a.reply.zxid > Zxid::ZERO);
    reads.order_by_key(|a| a.reply.zxid);
    let mut sequence = Sequence {
        model: Model::new(),
        done: BTreeMap::new(),
        faults,
        reads: reads.into_iter().peekable(),
    };
    for (zxid, write) in &writes {
        sequence.read_before(Some(*zxid));
        sequence.write(*zxid, write);
    }
    sequence.read_before(None);
    sequence.read_back(histories);
    sequence.faults
}

/// The transactions in order.
fn writes<'a>(
    histories: &'a Histories,
    faults: &mut Vec<Contradiction>,
) -> BTreeMap<Zxid, ModelWrite<'a>> {
    let mut writes: BTreeMap<Zxid, ModelWrite<'a>> = BTreeMap::new();
    for told in histories.answered() {
        let Some(zxid) = told.txn else { continue };
        if let Some(ModelWrite::Told(other)) = writes.get(&zxid) {
            faults.push(Contradiction::of(
                ContradictionKind::SameZxid,
                other.named(),
                told.named(),
            ));
            continue;
        }
        writes.insert(zxid, ModelWrite::Told(told));
    }
    if let Some(order) = &histories.order {
        let committed = order.committed();
        compare(&writes, &committed, faults);
        let askers = askers(histories);
        for (zxid, entry) in committed {
            let Entry::Vacant(slot) = writes.entry(zxid) else {
                continue;
            };
            match untold(entry, &askers) {
                Some(write) => {
                    slot.insert(write);
                }
                None if is_nothing(entry) => {}
                None => faults.push(Contradiction {
                    kind: ContradictionKind::Unasked,
                    first: None,
                    second: None,
                    detail: format!("{zxid} of session {:x} #{}", entry.session.0, entry.cxid),
                }),
            }
        }
    }
    writes
}

type Askers<'a> = BTreeMap<(SessionId, i32), (&'a ClientHistory, usize)>;

/// Builds an index from session and request number to the client and its request.
fn askers(histories: &Histories) -> Askers<'_> {
    let mut askers = BTreeMap::new();
    for story in &histories.stories {
        for (entry, asked) in story.asked.iter().enumerate() {
            if asked.cxid > 0 {
                askers.insert((asked.session, asked.cxid), (story, entry));
            }
        }
    }
    askers
}

/// Classifies a committed transaction whose zxid appears in no reply. Returns `None` if there is no valid reason for it: nobody
/// requested it, or the client's request was answered with a different zxid.
fn untold<'a>(entry: &'a OrderedWrite, askers: &Askers<'a>) -> Option<ModelWrite<'a>> {
    if let Some(path) = &entry.reaps {
        return Some(ModelWrite::Reaped(path, entry.error.is_none()));
    }
    if let Some((story, place)) = askers.get(&(entry.session, entry.cxid)) {
        let told = matches!(story.asked[*place].outcome, RequestOutcome::Told { .. });
        return (!told).then_some(ModelWrite::InDoubt(story, *place, entry));
    }
    entry.closes.then_some(ModelWrite::Closed(entry.session))
}

/// True for a session creation, or for a failed request that the leader issued itself. Neither changes a node.
fn is_nothing(entry: &OrderedWrite) -> bool {
    entry.opens || entry.session == SessionId(0)
}

/// Checks that each answered write is in the committed order, with its own zxid.
fn compare(
    writes: &BTreeMap<Zxid, ModelWrite<'_>>,
    committed: &BTreeMap<Zxid, &OrderedWrite>,
    faults: &mut Vec<Contradiction>,
) {
    for (zxid, write) in writes {
        let ModelWrite::Told(told) = write else {
            continue;
        };
        let kind = match committed.get(zxid) {
            None => ContradictionKind::Uncommitted,
            Some(e) if (e.session, e.cxid) != (told.asked.session, told.asked.cxid) => {
                ContradictionKind::Misplaced
            }
            Some(_) => continue,
        };
        faults.push(Contradiction {
            kind,
            first: None,
            second: Some(told.named()),
            detail: String::new(),
        });
    }
}

impl Sequence<'_> {
    fn write(&mut self, zxid: Zxid, write: &ModelWrite<'_>) {
        match write {
            ModelWrite::Told(told) => {
                let answer = (told.reply.error, timeless(&told.reply.body));
                let session = told.asked.session;
                let request = &told.asked.request;
                let code = told.reply.outcome();
                let fits = |a: &Answer| *a == answer;
                let found: Discrepancy<'_> =
                    (ContradictionKind::WrongResult, told.named(), &answer);
                self.carry_out((session, zxid), request, code, fits, found);
                self.done.insert(zxid, told.named());
            }
            ModelWrite::InDoubt(story, entry, recorded) => {
                let asked = &story.asked[*entry];
                let code = recorded.error.unwrap_or(ErrorCode::Ok);
                let fits = |a: &Answer| outcome(a) == code;
                let named = story.named(*entry);
                let found: Discrepancy<'_> = (ContradictionKind::WrongRecord, named.clone(), &code);
                self.carry_out((asked.session, zxid), &asked.request, code, fits, found);
                self.done.insert(zxid, named);
            }
            ModelWrite::Closed(session) => self.model.close(*session, zxid),
            ModelWrite::Reaped(path, true) => self.model.remove(path, zxid),
            ModelWrite::Reaped(_, false) => {}
        }
    }

    /// Applies a write to the model, and reports a contradiction unless `fits` accepts the model's answer. `code` is the
    /// result that the write really had. A NOTEMPTY is also accepted if the node's last children were removed by a session
    /// close, because the leader may still have counted them.
    fn carry_out(
        &mut self,
        (session, zxid): (SessionId, Zxid),
        request: &Request,
        code: ErrorCode,
        fits: impl Fn(&Answer) -> bool,
        (kind, named, told): Discrepancy<'_>,
    ) {
        // Skip results that the model cannot produce. Also skip a `check` request outside a multi: ZooKeeper 3.8.0 accepts
        // it, but it changes nothing.
        if !is_modelled(code) || matches!(request, Request::Check { .. }) {
            return;
        }
        let place = |slow_close| OrderPosition {
            session,
            zxid,
            slow_close,
        };
        if is_of_servers(request) {
            return self.carry_out_the_rest(place(false), request, code);
        }
        if code == ErrorCode::NotEmpty && fits(&self.model.clone().write(place(true), request)) {
            return;
        }
        let touched = request.path().and_then(|path| self.model.last_touch(path));
        let answer = self.model.write(place(false), request);
        if fits(&answer) {
            return;
        }
        let first = touched.and_then(|zxid| self.done.get(&zxid).cloned());
        self.faults.push(Contradiction {
            kind,
            first,
            second: Some(named),
            detail: format!("told {told:?}; model {answer:?}"),
        });
    }

    /// Applies the operations of a successful multi, except those on `/zookeeper` and below, which the model does not hold. The
    /// reply is not checked.
    fn carry_out_the_rest(&mut self, place: OrderPosition, request: &Request, code: ErrorCode) {
        if let (Request::Multi(operations), ErrorCode::Ok) = (request, code) {
            for operation in operations.iter().filter(|it| !is_of_servers(it)) {
                self.model.write(place, operation);
            }
        }
    }

    /// Checks the remaining reads with a zxid below `next` against the current model, or all remaining reads if `next` is
    /// `None`.
    fn read_before(&mut self, next: Option<Zxid>) {
        let is_now = |a: &Answered<'_>| next.is_none_or(|next| a.reply.zxid < next);
        while let Some(read) = self.reads.next_if(is_now) {
            self.read(&read);
        }
    }

    fn read(&mut self, read: &Answered<'_>) {
        let request = &read.asked.request;
        let Some(expected) = self.model.read(read.asked.session, request) else {
            return;
        };
        let mut told = timeless(&read.reply.body);
        if let ReplyBody::Paths(paths) = &mut told {
            paths.retain(|path| !is_path_of_servers(path));
        }
        if !is_answer_modelled(read.reply)
            || is_of_servers(request)
            || expected == (read.reply.error, told)
        {
            return;
        }
        let kind = match read.story.last {
            true => ContradictionKind::Lost,
            false => ContradictionKind::WrongRead,
        };
        let touched = request.path().and_then(|path| self.model.last_touch(path));
        self.faults.push(Contradiction {
            kind,
            first: touched.and_then(|zxid| self.done.get(&zxid).cloned()),
            second: Some(read.named()),
            detail: format!("told {:?}; model {expected:?}", read.reply),
        });
    }

    /// Checks that a client that reads everything back at the end has read every znode of the model.
    fn read_back(&mut self, histories: &Histories) {
        for story in histories.stories.iter().filter(|s| s.last) {
            let read: BTreeSet<&str> = story
                .answered()
                .filter(|a| matches!(*a.asked.request, Request::GetData { .. }))
                .filter_map(|a| a.asked.request.path())
                .gather();
            for path in self.model.paths().filter(|path| !read.contains(path)) {
                let touched = self.model.last_touch(path);
                self.faults.push(Contradiction {
                    kind: ContradictionKind::NotReadBack,
                    first: touched.and_then(|zxid| self.done.get(&zxid).cloned()),
                    second: None,
                    detail: format!("{path} by {}", story.name),
                });
            }
        }
    }
}

/// True for the results that the model can produce. It does not model session state, ACLs, quotas or limits.
const fn is_modelled(code: ErrorCode) -> bool {
    matches!(
        code,
        ErrorCode::Ok
            | ErrorCode::NoNode
            | ErrorCode::NodeExists
            | ErrorCode::BadVersion
            | ErrorCode::NotEmpty
            | ErrorCode::NoChildrenForEphemerals
    )
}

fn is_answer_modelled(reply: &Reply) -> bool {
    match &reply.body {
        ReplyBody::Multi(results) => results.iter().all(|(code, _)| is_modelled(*code)),
        _ => is_modelled(reply.error),
    }
}

/// True for a request that names `/zookeeper` or a node below it, and for a reconfiguration, which writes there.
fn is_of_servers(request: &Request) -> bool {
    match request {
        Request::Multi(parts) | Request::MultiRead(parts) => parts.iter().any(is_of_servers),
        Request::Reconfig | Request::ChangeMembers(_) => true,
        // The number makes this znode a sibling of `/zookeeper`.
        Request::Create { path, mode, .. } if mode.is_sequential() && path == "/zookeeper" => false,
        _ => request.path().is_some_and(is_path_of_servers),
    }
}

fn is_path_of_servers(path: &str) -> bool {
    path == "/zookeeper" || path.starts_with("/zookeeper/")
}

/// The overall error code of the model's answer, for comparison with the error code in a committed transaction.
fn outcome((code, body): &Answer) -> ErrorCode {
    let reply = Reply {
        zxid: Zxid::ZERO,
        error: *code,
        body: body.clone(),
    };
    reply.outcome()
}

//! What became of the writes that were open at an earlier moment of a run, and why.

use zablab_sim::world::{Client, Invocation, RequestOutcome};
use zablab_store::base::{Order, ServerId};
use zablab_store::phrase::Phrase;

use super::Service;
use crate::facts::changes::data::backups_with;
use crate::facts::members::quorum;
use crate::facts::servers::log_index::LogIndex;
use crate::facts::writes::{Fate, Gone, Told, WriteId, WriteState, Writes};
use crate::words::caption;
use crate::words::names::{lasting, server_names};

/// How many of each client's newest requests are looked at, so that the cost does not grow with the run.
const NEWEST: usize = 24;

/// The present state of the clients' writes that were undecided at an earlier moment, were sent after it, or have changed their
/// fate since. The oldest comes first.
#[derive(Clone, Debug)]
pub(crate) struct OpenWrites(Vec<WriteState>);

impl OpenWrites {
    pub(crate) fn between(then: &Writes<'_>, now: &Writes<'_>, logs: &mut LogIndex) -> Self {
        let mut asked = Vec::new();
        for client in now.world().clients() {
            let count = client.history.len();
            for entry in count.saturating_sub(NEWEST)..count {
                let it = &client.history[entry];
                if it.request.is_write() {
                    asked.push((it.invoked, WriteId::request(client.id, entry as u32)));
                }
            }
        }
        asked.order();
        let open = asked.into_iter().filter_map(|(_, id)| {
            let state = now.state(id, logs);
            let before = then.invocation(id).map(|_| then.state(id, logs));
            let was_settled = before.is_some_and(|it| {
                it.told != Told::Waiting
                    && match it.fate {
                        Fate::OnItsWay | Fate::Open | Fate::AtRisk => false,
                        Fate::Lost(_) | Fate::Dropped(_) => {
                            state.fate.gone().is_some() && it.durable_on == state.durable_on
                        }
                        fate => fate == state.fate,
                    }
            });
            (!was_settled).then_some(state)
        });
        Self(open.collect())
    }

    /// The write that a summary describes: the newest that was not simply confirmed, or else the newest. While the ensemble takes
    /// writes, one that is merely in progress comes last.
    pub(crate) fn main(&self, service: Service) -> Option<&WriteState> {
        self.0.iter().max_by_key(|it| {
            let is_in_progress = it.told == Told::Waiting && service.takes_writes();
            (
                !is_in_progress,
                it.fate != Fate::Kept,
                !matches!(it.told, Told::Ok(_)),
            )
        })
    }

    fn newest_of_each_client(&self) -> Vec<&WriteState> {
        let client = |it: &WriteState| match it.id {
            WriteId::Request { client, .. } => Some(client),
            _ => None,
        };
        let mut newest: Vec<&WriteState> = Vec::new();
        for write in &self.0 {
            newest.retain(|it| client(it) != client(write));
            newest.push(write);
        }
        newest
    }

    /// If exactly two clients had writes open, who got an OK, for the newest write of each.
    pub(crate) fn of_two_clients(&self, writes: &Writes<'_>) -> Option<Vec<Phrase>> {
        let is_ok = |it: &WriteState| matches!(it.told, Told::Ok(_));
        let (first, second) = match self.newest_of_each_client()[..] {
            [first, second] if is_ok(second) && !is_ok(first) => (second, first),
            [first, second] => (first, second),
            _ => return None,
        };
        let a = WriteOutcome::of(first, writes)?.client();
        let b = WriteOutcome::of(second, writes)?.client();
        let mut all = vec![match (is_ok(first), is_ok(second)) {
            (true, true) => {
                phrase!("{a} and {b} both get an OK.", "{a}和{b}都收到了成功响应。"; a, b)
            }
            (true, false) => {
                phrase!("{a} gets its OK, but {b} does not.", "{a}收到了成功响应，{b}没有。"; a, b)
            }
            _ => phrase!("Neither {a} nor {b} gets an OK.", "{a}和{b}都没有收到成功响应。"; a, b),
        }];
        let is_done = |it: &WriteState| is_ok(it) && it.fate == Fate::Kept;
        if is_done(first) && is_done(second) && first.durable_on == second.durable_on {
            all.push(phrase!(
                "{who} {which} on disk: a majority.", "{which}都已在 {who} 上落盘，达到过半。";
                which = match self.0.len() {
                    2 => phrase!("both writes", "两次写入"),
                    _ => phrase!("the last write of each", "各自的最后一次写入"),
                },
                who = server_names(&first.durable_on, writes.world()).with("has", "have")
            ));
        }
        Some(all)
    }

    /// Counts the writes, if there are several.
    pub(crate) fn tally(&self) -> Option<Phrase> {
        let is_committed = |it: &&WriteState| matches!(it.fate, Fate::Kept | Fate::AtRisk);
        let (n, all) = (self.0.iter().filter(is_committed).count(), self.0.len());
        (all > 1).then(|| {
            phrase!("Committed: {n} of {all} recent writes.", "最近 {all} 次写入中有 {n} 次已提交。"; n, all)
        })
    }
}

/// One write of a client, to be described.
pub struct WriteOutcome<'a> {
    state: &'a WriteState,
    writes: &'a Writes<'a>,
    client: &'a Client,
    asked: &'a Invocation,
}

impl<'a> WriteOutcome<'a> {
    /// `None` if no client has asked for the write.
    pub fn of(state: &'a WriteState, writes: &'a Writes<'a>) -> Option<Self> {
        let WriteId::Request { client, .. } = state.id else {
            return None;
        };
        Some(Self {
            asked: writes.invocation(state.id)?,
            client: &writes.world().clients()[usize::from(client.0)],
            state,
            writes,
        })
    }

    pub fn verdict(&self) -> Phrase {
        match (self.state.fate, self.state.told) {
            (_, Told::Refused(_)) => phrase!("The write is refused.", "写入被拒绝。"),
            (Fate::Lost(Gone::Declared), _) => {
                phrase!(
                    "The restore gave up the write.",
                    "恢复备份时放弃了这次写入。"
                )
            }
            _ if let Some(backup) = self.only_in_backup() => phrase!(
                "The servers have lost the write, but {backup} holds it.",
                "服务器丢了这次写入，但{backup}里还有。"; backup
            ),
            (Fate::Lost(_), Told::Ok(_)) => phrase!(
                "The write is lost, although its client got an OK.",
                "写入丢了，尽管客户端收到过成功响应。"
            ),
            (Fate::Lost(_) | Fate::Dropped(_) | Fate::NeverProposed, _) => {
                phrase!("The write is lost.", "写入丢了。")
            }
            (Fate::Kept, Told::Ok(_)) if let Some(path) = caption::deleted(&self.asked.request) => {
                phrase!(
                    "The write is committed, and has deleted {path}.",
                    "写入已提交，删除了 {path}。"; path
                )
            }
            (Fate::Kept, Told::Ok(_)) => phrase!("The write is committed.", "写入已提交。"),
            (Fate::Kept, _) => phrase!(
                "The write is committed, without an OK.",
                "写入已提交，只是没有得到响应。"
            ),
            (Fate::AtRisk, _) => phrase!(
                "The write is committed, but it can still be lost.",
                "写入已提交，但仍可能丢失。"
            ),
            (Fate::Open, _) if self.is_on_majority() => phrase!(
                "The write is stored, but not committed yet.",
                "写入已落盘，但尚未提交。"
            ),
            (Fate::Open, _) => phrase!("The write is not decided yet.", "写入的去留未定。"),
            (Fate::NotSent, Told::Waiting) => {
                phrase!("The write is not sent yet.", "写入还没有发出去。")
            }
            (Fate::NotSent, _) => phrase!("The write was never sent.", "写入没有发出去。"),
            (Fate::OnItsWay, Told::Unknown) => phrase!(
                "The write has got no answer, and no leader has proposed it.",
                "写入没有得到响应，也还没有 Leader 为它发起提案。"
            ),
            (Fate::OnItsWay, _) => phrase!("The write is on its way.", "写入还在路上。"),
        }
    }

    /// What the write's client was told, and when.
    pub fn reply(&self) -> Phrase {
        let (client, request) = (Phrase::client(&self.client.name), &self.asked.request);
        let path = request.path().or(caption::deleted(request));
        let path = path.unwrap_or(request.word());
        match (self.state.told, &self.asked.outcome) {
            (Told::Refused(error), _) => {
                phrase!("{client} got {error} for {path}.", "{client}写 {path}，收到 {error}。"; client, error, path)
            }
            (_, RequestOutcome::Told { at, .. }) => phrase!(
                "{client} got the OK for {path} after {time}.", "{client}写 {path}，{time}后收到成功响应。";
                client, path, time = lasting(at.since(self.asked.invoked))
            ),
            (_, RequestOutcome::Pending) => {
                phrase!("{client} still waits for {path}.", "{client}写 {path}，仍在等待。"; client, path)
            }
            _ => {
                phrase!("{client} got no answer for {path}.", "{client}写 {path}，没有收到响应。"; client, path)
            }
        }
    }

    /// Who has the write on disk, unless it was refused, is on its way or is gone.
    pub fn copies(&self) -> Option<Phrase> {
        let (state, world) = (self.state, self.writes.world());
        let names = |ids: &[ServerId]| server_names(ids, world);
        let who = names(&state.durable_on).with("has", "have");
        let on_disk = state.places.iter().filter(|place| place.durable);
        let on_disk: Vec<ServerId> = on_disk.map(|place| place.server).collect();
        let mut uncounted = on_disk.clone();
        uncounted.retain(|server| !state.lists.counts(*server));
        Some(match (state.fate, state.told) {
            (_, Told::Refused(_))
            | (Fate::OnItsWay | Fate::NotSent | Fate::Lost(_) | Fate::Dropped(_), _) => {
                return None;
            }
            (Fate::NeverProposed, _) => {
                phrase!("No leader proposed it.", "没有 Leader 为它发起提案。")
            }
            _ if !uncounted.is_empty() && self.is_on_majority() => phrase!(
                "{who} it on disk: a majority; {others} it too, but no vote.",
                "{who} 已落盘，达到过半；{others} 也已落盘，但没有投票权。";
                who, others = names(&uncounted).with("has", "have")
            ),
            _ if !uncounted.is_empty() => phrase!(
                "{all} it on disk, but only voting members count; {others} not among them, so that is no majority.",
                "{all} 已落盘，但 {others} 不是有投票权的成员，不计入，所以没有过半。";
                all = names(&on_disk).with("has", "have"), others = names(&uncounted).with("is", "are")
            ),
            _ if state.durable_on.is_empty() => {
                phrase!("No server has it on disk.", "还没有服务器落盘。")
            }
            _ if self.is_on_majority() => {
                phrase!("{who} it on disk: a majority.", "{who} 已落盘，达到过半。"; who)
            }
            _ => {
                phrase!("Only {who} it on disk, which is no majority.", "只有 {who} 落盘，没有过半。"; who)
            }
        })
    }

    /// If this write has failed, but its client's previous write to the same path is still there, a verdict that tells them apart.
    pub(crate) fn verdict_of_retry(&self, logs: &mut LogIndex) -> Option<Phrase> {
        let WriteId::Request { client, entry } = self.state.id else {
            return None;
        };
        let has_failed = matches!(self.state.fate, Fate::NeverProposed | Fate::Dropped(_));
        let path = self
            .asked
            .request
            .path()
            .filter(|_| has_failed && self.only_in_backup().is_none())?;
        let mut earlier = (0..entry).rev().take(NEWEST).filter(|it| {
            let request = &self.client.history[*it as usize].request;
            request.is_write() && request.path() == Some(path)
        });
        let stands = earlier.any(|it| {
            let state = self.writes.of_request(client, it, logs);
            matches!(state.fate, Fate::Kept | Fate::AtRisk | Fate::Open)
                && !matches!(state.told, Told::Refused(_))
        });
        stands.then(|| phrase!(
            "This write is lost, but the earlier one to {path} is not.", "这次写入丢了，但之前对 {path} 的写入还在。"; path
        ))
    }

    /// Says that the last copy of an uncommitted write has left the disks.
    pub(crate) fn discarded(&self) -> Option<Phrase> {
        (matches!(self.state.fate, Fate::Dropped(_)) && self.state.durable_on.is_empty()).then(
            || {
                phrase!(
                    "The write of {who} was never committed, and no server keeps it.",
                    "{who}的写入从未提交，已没有服务器保留它。"; who = self.client()
                )
            },
        )
    }

    pub(crate) fn same_without_action() -> Phrase {
        phrase!(
            "The write would have ended the same without your action.",
            "没有你的操作，这次写入的结果也一样。"
        )
    }

    fn client(&self) -> Phrase {
        Phrase::client(&self.client.name)
    }

    fn only_in_backup(&self) -> Option<Phrase> {
        self.state.fate.gone()?;
        backups_with(self.state.id, self.writes)
            .pop()
            .map(Phrase::backup)
    }

    fn is_on_majority(&self) -> bool {
        let mut lists = quorum::distinct(&self.state.lists);
        lists.all(|it| it.is_quorum(self.state.durable_on.iter().copied()))
    }
}

//! Words an answer: what the rule needs, what was missing, and what the replays have found.

mod actions;
mod clients;
mod expiry;
mod finding;
mod hindrances;
mod need;
mod remarks;

use zablab_sim::world::{End, World};
use zablab_store::base::{Order, ServerId};
use zablab_store::phrase::Phrase;

use super::names::clock;
use super::rules::Rule;
use super::{anomaly, caption};
use crate::facts::why::{Answer, Asked, ClientFact, Need, Obstacle, Question, Wait};

#[derive(Clone, Debug)]
pub struct Sentence {
    pub phrase: Phrase,
    /// The steps that show it.
    pub steps: Vec<u64>,
    pub rule: Option<Rule>,
}

fn request(asked: &Asked) -> String {
    caption::request(&asked.request)
}

impl Question {
    /// The name in JSON and in the page's attributes.
    pub const fn word(&self) -> &'static str {
        match self {
            Self::Gone(_) => "gone",
            Self::SessionEnded(_) => "session-ended",
            Self::ClaimLost(_) => "claim-lost",
            Self::Refused { .. } => "refused",
            Self::Watch { .. } => "watch",
            Self::Stale(_) => "stale",
            Self::Failed(_) | Self::Unanswered(..) => "failed",
            Self::Waiting(_) => "waiting",
            Self::NoLeader | Self::NoMajority(_) => "no-leader",
            Self::NotServing(_) => "not-serving",
            Self::Won(_) => "won",
            Self::NotWon(_) => "not-elected",
            Self::TwoLeaders(..) => "two-leaders",
            Self::Backup(..) => "backup",
            Self::Restore { .. } => "restore",
            Self::Broken(_) => "guarantee",
        }
    }

    pub fn phrase(&self, world: &World) -> Phrase {
        match self {
            Self::Gone(it) => {
                phrase!("Why is {it} ({zxid}) gone?", "{it}（{zxid}）为什么丢了？"; zxid = caption::z(it.zxid()), it = caption::transaction(&it.txn.body))
            }
            Self::SessionEnded(id) => phrase!(
                "Why did the session of {who} end?", "{who}的会话为什么结束了？";
                who = clients::name(*id, world)
            ),
            Self::ClaimLost(id) => phrase!(
                "Why did {who} lose its claim?", "{who}为什么失去了位置？";
                who = clients::name(*id, world)
            ),
            Self::Refused { server, party } => phrase!(
                "Why does {server} refuse {who}?", "{server} 为什么拒绝{who}？";
                server, who = names(&[*party], world)
            ),
            Self::Watch {
                client,
                path,
                is_missed: true,
            } => phrase!(
                "Why was {who} not told of a change of {path}?", "{who}为什么没有收到 {path} 的变更通知？";
                who = clients::name(*client, world), path
            ),
            Self::Watch { client, path, .. } => phrase!(
                "Why was {who} told late of {path}?", "{who}为什么很晚才收到 {path} 的通知？";
                who = clients::name(*client, world), path
            ),
            Self::Stale(it) => {
                phrase!("Why was {it} stale?", "{it} 为什么读到旧数据？"; it = request(it))
            }
            Self::Failed(it) => {
                phrase!("Why did {it} fail?", "{it} 为什么没有成功？"; it = request(it))
            }
            Self::Unanswered(it, true) => {
                phrase!("Why did the committed {it} get no answer?", "已提交的 {it} 为什么没有收到响应？"; it = request(it))
            }
            Self::Unanswered(it, false) => {
                phrase!("Why did {it} get no answer?", "{it} 为什么没有收到响应？"; it = request(it))
            }
            Self::Waiting(it) => {
                phrase!("Why is {it} still waiting?", "{it} 为什么还在等待？"; it = request(it))
            }
            Self::NoLeader => phrase!("Why is there no leader?", "为什么没有 Leader？"),
            Self::NoMajority(_) => {
                phrase!(
                    "Why can no leader commit?",
                    "为什么没有一个 Leader 能提交写入？"
                )
            }
            Self::NotServing(id) => {
                phrase!("Why does {id} not serve?", "{id} 为什么不提供服务？"; id)
            }
            Self::Won(id) => phrase!("Why did {id} win?", "{id} 为什么当选？"; id),
            Self::NotWon(id) => phrase!("Why did {id} not win?", "{id} 为什么没有当选？"; id),
            Self::TwoLeaders(older, newer) => phrase!(
                "Why do {a} and {b} both claim to lead?", "为什么 {a} 和 {b} 都自认是 Leader？";
                a = older.min(newer), b = older.max(newer)
            ),
            Self::Backup(name, trouble) => anomaly::backup_question(name, *trouble),
            Self::Restore {
                server,
                is_undone: true,
                ..
            } => phrase!(
                "Why was the restore of {server} undone?", "{server} 恢复的数据为什么又被覆盖了？";
                server
            ),
            Self::Restore { backup, .. } => phrase!(
                "Why did the restore of {it} fail?", "{it}为什么没有恢复成功？";
                it = Phrase::backup(backup)
            ),
            Self::Broken(property) => anomaly::guarantee_question(*property),
        }
    }
}

impl Wait {
    /// The one sentence that the telling has for a wait that lasts.
    pub(crate) fn stalled(&self, world: &World) -> Phrase {
        let why = hindrances::clauses(&self.hindrances, (false, false), world);
        match &self.question {
            Question::Waiting(it) => {
                phrase!("The request {it} is stuck: {why}.", "{it} 一直没有结果：{why}。"; it = request(it), why)
            }
            Question::NotServing(id) => {
                phrase!("{id} still does not serve: {why}.", "{id} 仍未提供服务：{why}。"; id, why)
            }
            // The election ends by itself, once the vote has been repeated.
            _ if self
                .hindrances
                .iter()
                .any(|it| it.obstacle == Obstacle::RepeatsVote) =>
            {
                phrase!("The election drags on: {why}.", "选举迟迟没有结果：{why}。"; why)
            }
            _ => phrase!("The ensemble is stuck: {why}.", "集群无法继续工作：{why}。"; why),
        }
    }
}

impl Answer {
    /// The question as it is offered, which can name more than [`Question::phrase`] knows.
    pub fn question(&self, world: &World) -> Phrase {
        match &self.wait.need {
            Need::Client(fact) if let ClientFact::ClaimLost(lost) = &**fact => phrase!(
                "Why did {who} lose {claim}?", "{who}为什么失去了{claim}？";
                who = clients::name(lost.client, world), claim = lost.claim.phrase()
            ),
            _ => self.wait.question.phrase(world),
        }
    }

    /// `world` gives only the names of clients and the run's settings.
    pub fn sentences(&self, world: &World) -> Vec<Sentence> {
        let has_rules = world.config().protocol.has_leader();
        let sentence = |phrase, step: Option<u64>, rule: Option<Rule>| Sentence {
            phrase,
            steps: Vec::from_iter(step),
            rule: rule.filter(|_| has_rules),
        };
        let (need, rule) = need::sentence(&self.wait, world);
        let mut all = vec![sentence(need, self.steps[0], rule)];
        let rule = self
            .wait
            .told()
            .iter()
            .find_map(|it| hindrances::rule(&it.obstacle));
        let remarks = self.remarks.iter().map(|it| it.sentence(world));
        let second = [self.missing(world), clients::survival(&self.wait.need)];
        let second = second.into_iter().flatten().chain(remarks);
        all.extend(in_a_row(second).map(|it| sentence(it, self.steps[1], rule)));
        all
    }

    /// The sentences that a result shows without being asked.
    pub fn cause(&self, world: &World) -> Vec<Phrase> {
        let need = need::sentence(&self.wait, world).0;
        // That a request has to travel is no news beside its result.
        let need = (!matches!(self.wait.need, Need::Exchange(_))).then_some(need);
        let remark = || Some(self.remarks.first()?.sentence(world));
        let second = self.missing(world).or_else(remark);
        need.into_iter().chain(second).collect()
    }

    fn missing(&self, world: &World) -> Option<Phrase> {
        if let Need::Client(fact) = &self.wait.need {
            return clients::sentences(fact, world).missing;
        }
        if let Need::Anomaly(anomaly) = &self.wait.need
            && let Some(reason) = anomaly.reason(world)
        {
            return Some(reason);
        }
        let mut told = self.wait.told();
        let Some(at) = self.at else {
            return hindrances::sentence(&told, self.wait.question.is_of_past(), world);
        };
        // A server is soon back, and the reader may then see it serve.
        let idle = Vec::from_iter(told.extract_if(.., |it| it.obstacle == Obstacle::NotServing));
        let when = |it| phrase!("{it} at {at}", "在 {at} 时{it}"; it, at = clock(at.0));
        let mut all = Vec::new();
        if !idle.is_empty() {
            all.push(when(hindrances::clauses(&idle, (true, true), world)));
        }
        if !told.is_empty() {
            all.push(hindrances::clauses(&told, (true, idle.is_empty()), world));
        }
        let all = all
            .into_iter()
            .reduce(|a, b| phrase!("{a}; {b}", "{a}；{b}"; a, b))?;
        Some(phrase!("{all}.", "{all}。"; all))
    }

    /// The servers and clients that the answer names.
    pub fn parties(&self) -> Vec<End> {
        let mut all = Vec::from_iter(self.wait.told().iter().map(|it| it.party));
        if let Question::TwoLeaders(_, newer) = self.wait.question {
            all.push(End::Server(newer));
        }
        all.extend(
            self.wait
                .question
                .subject()
                .into_iter()
                .chain(self.wait.need.server().map(End::Server)),
        );
        all.order();
        all.dedup();
        all
    }
}

/// Joins whole sentences.
fn in_a_row(all: impl Iterator<Item = Phrase>) -> Option<Phrase> {
    all.reduce(|a, b| phrase!("{a} {b}", "{a}{b}"; a, b))
}

fn servers(ids: &[ServerId], world: &World) -> Phrase {
    names(&Vec::from_iter(ids.iter().copied().map(End::Server)), world)
}

/// Joins clauses, with "and" before the last.
fn joined(mut all: Vec<Phrase>) -> Option<Phrase> {
    let last = all.pop()?;
    let others = all
        .into_iter()
        .reduce(|a, b| phrase!("{a}, {b}", "{a}，{b}"; a, b));
    Some(others.map_or(
        last.clone(),
        |others| phrase!("{others}, and {last}", "{others}，{last}"; others, last),
    ))
}

/// Names every one of them, because the reader may want to repair them.
fn names(ends: &[End], world: &World) -> Phrase {
    let mut ends = ends.to_vec();
    ends.order();
    ends.dedup();
    super::incident::listed(
        ends.iter()
            .map(|it| caption::SubjectNames::of(&[*it], world).text)
            .collect(),
    )
}

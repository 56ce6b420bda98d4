//! Says how the requests of a run turn out differently without one of its actions.

use std::collections::BTreeMap;

use zablab_sim::history::Recorded;
use zablab_sim::world::{Command, Invocation, RequestOutcome};
use zablab_store::base::Text;
use zablab_store::model::{ErrorCode, ReplyBody};
use zablab_store::phrase::{Phrase, ToPhrase};
use zablab_view::outcome::Service;
use zablab_view::writes::{Fate, WriteId, Writes};
use zablab_view::{LogIndex, caption, value};

use super::summary::Summary;
use crate::playing::consequence::RunResult;
use crate::playing::player::Player;
use crate::run::BranchState;

/// The requests of a client that has made more are only counted.
const COMPARED: usize = 200;
/// How many differences are named.
const NAMED: usize = 6;

/// How a request has ended. Zxids and times are left out, because any change shifts them.
#[derive(PartialEq)]
enum RequestEnding {
    Ok,
    OkButLost,
    Value(String),
    Error(ErrorCode),
    CommittedUnanswered,
    Unanswered,
    Waiting,
}

/// How the shown run differs from the old one in its commands.
pub(crate) struct RunEdit<'a> {
    pub(crate) removed: &'a [Recorded],
    pub(crate) titles: &'a [Text],
    /// The later actions that have become impossible.
    pub(crate) skipped: &'a [Text],
    /// What an answer to "Why?" has said of this run.
    pub(crate) ending: Option<&'a Phrase>,
    /// The old run's request that the answer is about. It comes first, even if it ends alike.
    pub(crate) asked: Option<WriteId>,
}

/// Compares the end of the shown run with that of `old`.
pub(crate) fn result(player: &Player, mut old: BranchState, change: &RunEdit<'_>) -> RunResult {
    let new = player.run.branch();
    // A request that only had less time must not count as a difference.
    while old.step_until(new.timeline.now()) {}
    let left_out = change.removed.iter().find_map(|it| {
        let Command::Invoke { client, .. } = &*it.command else {
            return None;
        };
        let world = old.timeline.world_at(it.at_step);
        let client = world.client_named(client)?;
        Some(WriteId::request(client.id, client.history.len() as u32))
    });
    let (before, after) = (endings(&old, left_out), endings(new, None));
    // The requests of a client that keeps writing shift in time, so they can only be counted.
    let counts = Vec::from_iter(new.timeline.world().clients().iter().filter_map(|client| {
        let shifts = client.history.len() > COMPARED || after.keys().any(|it| it.0 == &*client.name && !before.contains_key(it));
        let [earlier, now] = [old.timeline.world().client_named(&client.name)?, client].map(|it| it.history.iter().filter(|it| got_ok(it)).count());
        shifts.then(|| phrase!("Requests of {client} with OK: {now} (before: {earlier}).", "{client}成功的请求：{now} 个（原来：{earlier} 个）。";
            client = Phrase::client(&client.name), now, earlier))
    }));
    let (mut asked, mut differences) = (None, Vec::new());
    for (key, (_, now)) in &after {
        let Some((id, earlier)) = before.get(key) else {
            continue;
        };
        let (client, request) = (Phrase::client(key.0), &key.2);
        let sentence = match earlier == now {
            true => {
                phrase!("For {client}, {request}: {now}.", "{client}的 {request}：{now}。"; client, request, now = now.phrase())
            }
            false => {
                phrase!("For {client}, {request}: {now} (before: {earlier}).", "{client}的 {request}：{now}（原来：{earlier}）。";
                client, request, now = now.phrase(), earlier = earlier.phrase())
            }
        };
        if change.asked == Some(*id) {
            asked = Some(sentence);
        } else if earlier != now {
            differences.push(sentence);
        }
    }
    let verdict = match differences.len() {
        _ if !counts.is_empty() => phrase!("the requests end as follows", "请求的结果如下"),
        0 => phrase!("no request ends differently", "所有请求的结果都不变"),
        1 => phrase!("one request ends differently", "有 1 个请求的结果不同"),
        n => phrase!("{n} requests end differently", "有 {n} 个请求的结果不同"; n),
    };
    let quoted = |all: &[Text]| Phrase::list(all.iter().map(|it| phrase!("“{it}”", "“{it}”"; it)));
    let removed = quoted(change.titles);
    let mut main = vec![match change.ending {
        Some(ending) => {
            phrase!("Without {removed}, {ending}.", "去掉{removed}后，{ending}。"; removed, ending)
        }
        None => phrase!(
            "Without {removed}, {verdict} in this run.", "去掉{removed}后，这次运行中{verdict}。";
            removed, verdict
        ),
    }];
    main.extend(asked);
    if !change.skipped.is_empty() {
        let all = quoted(change.skipped);
        main.push(
            phrase!("No longer possible, and left out: {all}.", "以下操作无法再执行，已略去：{all}。"; all),
        );
    }
    main.extend(counts.into_iter().chain(differences).take(NAMED));
    main.push(Service::of(new.timeline.world()).sentence(new.timeline.world()));
    Summary::of(main).worded(player)
}

fn got_ok(asked: &Invocation) -> bool {
    matches!(&asked.outcome, RequestOutcome::Told { reply, .. } if reply.outcome() == ErrorCode::Ok)
}

/// A request's time differs between the runs, so it is known by its client, by the number of equal
/// requests before it, and by its text.
fn endings(
    branch: &BranchState,
    left_out: Option<WriteId>,
) -> BTreeMap<(&str, usize, String), (WriteId, RequestEnding)> {
    let (world, mut logs, mut all) = (
        branch.timeline.world(),
        LogIndex::default(),
        BTreeMap::new(),
    );
    let writes = branch.writes(world);
    for client in world
        .clients()
        .iter()
        .filter(|it| it.history.len() <= COMPARED)
    {
        for entry in 0..client.history.len() {
            let (asked, id) = (
                &client.history[entry],
                WriteId::request(client.id, entry as u32),
            );
            if left_out == Some(id) {
                continue;
            }
            let mut key = (&*client.name, 0, caption::request(&asked.request));
            while all.contains_key(&key) {
                key.1 += 1;
            }
            all.insert(key, (id, RequestEnding::of(asked, id, &writes, &mut logs)));
        }
    }
    all
}

impl RequestEnding {
    fn of(asked: &Invocation, id: WriteId, writes: &Writes<'_>, logs: &mut LogIndex) -> Self {
        let fate = asked
            .request
            .is_write()
            .then(|| writes.state(id, logs).fate);
        match (&asked.outcome, fate) {
            (RequestOutcome::Pending, _) => Self::Waiting,
            (RequestOutcome::Told { reply, .. }, _) if reply.outcome() != ErrorCode::Ok => {
                Self::Error(reply.outcome())
            }
            (RequestOutcome::Told { .. }, Some(Fate::Lost(_))) => Self::OkButLost,
            (RequestOutcome::Told { reply, .. }, _) => match &reply.body {
                ReplyBody::Data { data, .. } => {
                    Self::Value(value::shortened(data.as_deref().unwrap_or_default(), 60))
                }
                ReplyBody::Children { names, .. } => Self::Value(names.join(", ")),
                ReplyBody::Created { path, .. } if asked.request.path() != Some(path) => {
                    Self::Value(path.clone())
                }
                _ => Self::Ok,
            },
            (_, Some(Fate::Kept | Fate::AtRisk)) => Self::CommittedUnanswered,
            _ => Self::Unanswered,
        }
    }

    fn phrase(&self) -> Phrase {
        match self {
            Self::Ok => phrase!("OK", "成功"),
            Self::OkButLost => phrase!("OK, but gone", "返回成功，数据却没了"),
            Self::Value(it) => phrase!("“{it}”", "“{it}”"; it),
            Self::Error(error) => error.phrase(),
            Self::CommittedUnanswered => {
                phrase!("committed without an answer", "已提交，但没有响应")
            }
            Self::Unanswered => phrase!("no answer", "没有响应"),
            Self::Waiting => phrase!("still waiting", "仍在等待"),
        }
    }
}

//! Clients as the stage shows them: a name, the current request or recipe (such as a lock or a queue), and its result.
//!
//! If not all fit, those named in `show` come first, and then those that acted last.

use super::state::{ClientFacts, State};
use crate::Text;
use crate::panels::clients::{self, ClientState, ClockView, OutcomeView};
use crate::stage::story::{NamedWrite, Story, Which};
use crate::stage::words;
use crate::words::caption;
use crate::words::value;
use zablab_sim::world::{End, ExternalStore, Invocation, Recipe, RecipeState, RequestOutcome};
use zablab_store::base::{ClientId, ServerId, SessionId};
use zablab_store::model::{ErrorCode, ReplyBody};
use zablab_store::phrase::{Phrase, ToPhrase};

/// The maximum number of values listed for a watched znode.
const VALUES: usize = 4;

/// A client in a scene. Texts come in several lengths, the longest first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Person {
    pub(crate) id: ClientId,
    pub(crate) name_in_script: String,
    pub(crate) name: Text,
    /// The server that the client is connected or connecting to, or `None` once its session has ended.
    pub(crate) server: Option<ServerId>,
    /// A server on the client's side of the network.
    pub(crate) near: Option<ServerId>,
    pub(crate) is_connected: bool,
    pub(crate) is_frozen: bool,
    /// Whether the client has a session at a server in read-only mode.
    pub(crate) is_read_only: bool,
    pub(crate) does: Vec<Phrase>,
    pub(crate) status: Vec<Phrase>,
    pub(crate) tone: StatusTone,
    /// Whether the client's last write was confirmed and then lost.
    pub(crate) has_lost: bool,
    /// Whether the client's last write was discarded on purpose by a restore.
    pub(crate) is_undone: bool,
    /// The client's current or most recent session.
    pub(crate) session: SessionId,
}

/// Whether a status is good or bad, which decides its colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StatusTone {
    Neutral,
    Good,
    Bad,
    /// The answer to a read lacks a committed write.
    Stale,
}

impl Person {
    /// A client that tries a server beyond a cut, or has none, stays where it was `before`.
    pub(crate) fn find_side(&mut self, state: &State, before: &[Self]) {
        let earlier = before
            .iter()
            .find(|it| it.id == self.id)
            .and_then(|it| it.near);
        let mut servers = self
            .server
            .into_iter()
            .chain(earlier)
            .chain(state.in_service().map(|it| it.id));
        self.near = servers
            .find(|it| !state.is_cut(End::Client(self.id), End::Server(*it)))
            .or(earlier);
    }

    /// Describes a client. `earlier` is the number of requests that the client had already made in the first scene.
    pub(crate) fn of(
        client: &ClientFacts,
        earlier: usize,
        story: &Story,
        store: Option<&ExternalStore>,
    ) -> Self {
        let view = &client.view;
        let has_ended = matches!(view.state, ClientState::Closed | ClientState::Expired);
        let is_read_only = client.whole.is_read_only && view.state == ClientState::Connected;
        let (does, mut status, mut tone) = busy_with(client, earlier, story);
        if shows_recipe(client) {
            (status, tone) = recipe_status(client, store);
        }
        match view.state {
            // If the external store has refused the client's write, show that instead of the session state, because the refusal
            // is what a lesson on locks wants to show.
            _ if shows_recipe(client) && tone == StatusTone::Bad => {}
            _ if view.paused => {
                (status, tone) = (vec![phrase!("frozen", "已冻结")], StatusTone::Neutral)
            }
            ClientState::Expired => {
                status = vec![
                    phrase!("session expired", "会话已过期"),
                    phrase!("expired", "已过期"),
                ];
                tone = StatusTone::Bad;
            }
            ClientState::Closed => {
                (status, tone) = (vec![phrase!("closed", "已关闭")], StatusTone::Neutral)
            }
            ClientState::Connecting if status.is_empty() => {
                status = vec![phrase!("connecting", "正在连接")]
            }
            ClientState::Connected if is_read_only && status.is_empty() => {
                status = vec![phrase!("read-only", "只读")]
            }
            ClientState::Connecting | ClientState::Connected => {}
        }
        let named = story.people.iter().find(|(name, _)| *name == view.name);
        Self {
            id: view.id,
            name_in_script: view.name.clone(),
            name: named.map_or_else(|| Text::same(&view.name), |(_, name)| name.clone()),
            server: view.server.filter(|_| !has_ended),
            is_connected: view.state == ClientState::Connected && !view.cut,
            is_frozen: view.paused,
            near: None,
            is_read_only,
            does,
            is_undone: client.is_undone,
            session: client.whole.session,
            has_lost: tone == StatusTone::Good && client.has_lost,
            status,
            tone,
        }
    }
}

/// A steady writer is shown with its last request and the result, like a client without a recipe.
fn shows_recipe(client: &ClientFacts) -> bool {
    client
        .whole
        .recipe()
        .is_some_and(|it| !matches!(it.recipe, Recipe::Write { .. }))
}

fn busy_with(
    client: &ClientFacts,
    earlier: usize,
    story: &Story,
) -> (Vec<Phrase>, Vec<Phrase>, StatusTone) {
    if client.view.recipe.is_some()
        && let Some(texts) = values_read(client)
    {
        return (texts, Vec::new(), StatusTone::Neutral);
    }
    if let Some(recipe) = client.whole.recipe().filter(|_| shows_recipe(client)) {
        let is_over = (client.view.session.as_ref()).is_some_and(|it| it.clock == ClockView::Over);
        let paths = [recipe.path.phrase(), phrase!("it", "")];
        let is_mistaken = is_over && recipe.standing.state == RecipeState::Holding;
        // The session has expired, so the client only believes that it holds the lock. The shortest status text shows that with
        // quotation marks.
        let believed = is_mistaken.then(|| phrase!("“holds it”", "“仍持有”"));
        return (
            paths
                .map(|it| clients::standing(recipe, &it, is_over))
                .into_iter()
                .chain(believed)
                .collect(),
            Vec::new(),
            StatusTone::Neutral,
        );
    }
    let history = &client.whole.history;
    let own = story.writes.iter().filter_map(|write| match &write.which {
        Which::Request(follow) if follow.client == client.view.name => Some((write, follow)),
        _ => None,
    });
    let mut unsent = own.clone().filter(|(_, follow)| {
        !history
            .iter()
            .any(|it| it.request.is_write() && follow.is_of(&it.request))
    });
    if let Some((write, _)) = unsent.next().filter(|_| history.len() <= earlier) {
        let status = vec![phrase!("not sent yet", "尚未发送")];
        return (write_name(write), status, StatusTone::Neutral);
    }
    let Some(asked) = history.last() else {
        return (Vec::new(), Vec::new(), StatusTone::Neutral);
    };
    let is_write = asked.request.is_write();
    let named = own
        .clone()
        .find(|(_, follow)| is_write && follow.is_of(&asked.request));
    let is_at = |write: &NamedWrite| matches!(&write.which, Which::Request(it) if Some(&*it.path) == asked.request.path());
    let read = story
        .read
        .as_ref()
        .filter(|_| !is_write && story.writes.iter().any(is_at));
    let does = match (named, read) {
        (Some((write, _)), _) if !write.name.is_empty() => write_name(write),
        (_, Some(what)) => vec![phrase!("reads {what}", "读取{what}"; what), what.phrase()],
        // Requests that only set up the lesson are not shown.
        _ if history.len() <= earlier && !story.people.is_empty() => {
            return (Vec::new(), Vec::new(), StatusTone::Neutral);
        }
        _ => request_name(asked, story),
    };
    let (status, tone) = status(asked, client.is_stale, story);
    let does = match client.view.pending {
        n @ 2.. => vec![phrase!("{n} requests", "{n} 个请求"; n)],
        _ => does,
    };
    (does, status, tone)
}

/// The last values that a client has read from the znode that it watches. They show which updates
/// it missed.
fn values_read(client: &ClientFacts) -> Option<Vec<Phrase>> {
    let recipe = client.whole.recipe()?;
    recipe.standing.data.as_ref()?;
    if recipe.standing.state != RecipeState::Watching {
        return None;
    }
    let history = client.whole.history.iter().rev();
    let reads = history.filter(|it| it.request.path() == Some(&recipe.path));
    let values = reads.filter_map(|it| clients::data(&it.outcome)?.0);
    let values = values.take(VALUES + 1).map(clients::shortened);
    let mut values: Vec<String> = values.map(|it| format!("“{it}”")).collect();
    values.reverse();
    let last = values.last()?.phrase();
    let from = |first: usize| {
        let (more, shown) = (if first > 0 { "…" } else { "" }, &values[first..]);
        Text::new(
            format!("has read {more}{}", shown.join(", ")),
            format!("读到过{more}{}", shown.concat()),
        )
        .phrase()
    };
    let firsts = values.len().saturating_sub(VALUES)..values.len();
    Some(firsts.map(from).chain([last]).collect())
}

/// The status line of a client that runs a recipe. It shows the first of these that exists: the external store's answer to the
/// client's last write, the client's fencing token, or the znode that the client watches.
fn recipe_status(client: &ClientFacts, store: Option<&ExternalStore>) -> (Vec<Phrase>, StatusTone) {
    let writes = store.into_iter().flat_map(ExternalStore::writes);
    if let Some(write) = writes.filter(|it| it.client == client.view.id).last() {
        let (answer, tone) = match write.accepted {
            true => (phrase!("written", "已写入"), StatusTone::Neutral),
            false => (phrase!("refused", "被拒绝"), StatusTone::Bad),
        };
        let long = phrase!("token {token}: {answer}", "令牌 {token}：{answer}"; token = write.token.on_page(), answer);
        return (vec![long, answer], tone);
    }
    let token = client.view.recipe.as_ref().and_then(|it| it.token);
    let texts = match (
        token.filter(|_| store.is_some()),
        client.view.watched.first(),
    ) {
        (Some(token), _) => vec![phrase!("token {token}", "令牌 {token}"; token)],
        (None, Some(path)) => {
            let name = words::znode_name(path).0;
            vec![
                phrase!("watches {name}", "监听 {name}"; name),
                phrase!("watches", "正在监听"),
            ]
        }
        (None, None) => Vec::new(),
    };
    (texts, StatusTone::Neutral)
}

fn write_name(write: &NamedWrite) -> Vec<Phrase> {
    let short = write
        .name
        .map(|it| it.split([':', '：']).next().unwrap_or(it).to_owned());
    vec![write.name.phrase(), short.phrase(), write.label.phrase()]
}

fn request_name(asked: &Invocation, story: &Story) -> Vec<Phrase> {
    let word = match (story.people.is_empty(), asked.request.word()) {
        (false, "getData") => phrase!("reads", "读取"),
        (_, word) => word.phrase(),
    };
    let Some(path) = asked.request.path() else {
        return vec![caption::request(&asked.request).phrase(), word];
    };
    let name = words::short_path(path);
    let with = |what: &str| phrase!("{word} {what}", "{word} {what}"; word, what);
    vec![with(path), with(&name), word.clone()]
}

pub(crate) fn status(
    asked: &Invocation,
    is_stale: bool,
    story: &Story,
) -> (Vec<Phrase>, StatusTone) {
    let (ok, good, bad) = match is_stale {
        true => (
            phrase!("answered", "已返回"),
            StatusTone::Stale,
            StatusTone::Stale,
        ),
        false => (phrase!("✓ OK", "✓ 成功"), StatusTone::Good, StatusTone::Bad),
    };
    match (clients::outcome(&asked.outcome), &asked.outcome) {
        (OutcomeView::Pending, _) => (vec![phrase!("waiting", "等待响应")], StatusTone::Neutral),
        (OutcomeView::Unknown, _) => {
            let words = vec![
                phrase!("result unknown", "结果未知"),
                phrase!("unknown", "未知"),
            ];
            (words, StatusTone::Bad)
        }
        (OutcomeView::NeverSent, _) => (vec![phrase!("never sent", "没有发出")], StatusTone::Bad),
        (OutcomeView::Failed(name), RequestOutcome::Told { reply, .. }) => {
            let words = match reply.error {
                ErrorCode::NoNode if !asked.request.is_write() => phrase!("not there", "不存在"),
                _ => name.phrase(),
            };
            (vec![words, phrase!("error", "出错")], bad)
        }
        (_, RequestOutcome::Told { reply, .. }) if !asked.request.is_write() => {
            let answer = match &reply.body {
                ReplyBody::Data { data, .. } => {
                    value(&value::label(data.as_deref().unwrap_or_default()), story).phrase()
                }
                ReplyBody::Children { names, .. } => {
                    phrase!("children: {n}", "{n} 个子节点"; n = names.len())
                }
                _ => return (vec![ok], good),
            };
            (
                vec![
                    text!("→ {answer}", "→ {answer}"; answer).phrase(),
                    answer,
                    ok,
                ],
                good,
            )
        }
        _ => (vec![ok], good),
    }
}

/// The lesson's display name for this data value, or else the data in quotes.
pub(crate) fn value(data: &str, story: &Story) -> Text {
    let named = story.values.iter().find(|(it, _)| it == data);
    named.map_or_else(|| Text::same(format!("“{data}”")), |(_, name)| name.clone())
}

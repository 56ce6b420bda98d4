//! The first goal that an attempt has not reached, and what is true instead.

use zablab_script::scenario::ast::{Claim, Fact, On, TxnTarget};
use zablab_script::scenario::claim::ClaimContext;
use zablab_sim::history::quiet;
use zablab_sim::world::{Client, Host, RequestOutcome, World};
use zablab_store::base::Text;
use zablab_store::model::{ErrorCode, ReplyBody};
use zablab_store::phrase::Phrase;
use zablab_view::why::Question;
use zablab_view::{caption, value};

use super::Task;

/// A longer value is cut, because the sentence shares a small box with the result.
const VALUE_CHARS_MAX: usize = 24;

#[derive(Clone, Debug)]
pub(crate) struct Shortfall {
    pub(crate) label: Text,
    /// It is `None` where the result of the last action says the same, as it does of the leader.
    pub(crate) instead: Option<Phrase>,
    failed: Vec<Claim>,
}

impl Shortfall {
    /// `start` is the world at the start of the task.
    pub(super) fn find(task: &Task, scene: &ClaimContext<'_>, start: &World) -> Option<Self> {
        task.goals.iter().find_map(|goal| {
            let failed = goal.claims.iter().filter(|it| !scene.holds(it));
            let failed: Vec<Claim> = failed.cloned().collect();
            (!failed.is_empty()).then(|| Self {
                label: goal.label.clone(),
                instead: failed.iter().find_map(|claim| instead(claim, scene, start)),
                failed,
            })
        })
    }

    /// Whether the answer to this question of "Why?" also says why the goal is missed.
    pub(crate) fn is_explained_by(&self, question: &Question, world: &World) -> bool {
        let claim = &self.failed[0];
        match (&claim.fact, question) {
            _ if claim.not => false,
            (Fact::Data { .. } | Fact::Absent { .. }, Question::Restore { .. })
            | (Fact::Leader(None | Some(Some(_))), Question::NoLeader) => true,
            (Fact::Leader(Some(Some(wanted))), Question::Won(winner)) => winner != wanted,
            (Fact::Synced(id), Question::NotServing(other)) => {
                id == other && world.host(*id).is_up()
            }
            _ => false,
        }
    }
}

/// Describes the state of what a false claim is about.
fn instead(claim: &Claim, scene: &ClaimContext<'_>, start: &World) -> Option<Phrase> {
    let world = scene.world;
    Some(match (&claim.fact, claim.not) {
        (Fact::Data { path, on, .. } | Fact::Absent { path, on }, _) => {
            znode_at_fault(claim, path, on, scene)?
        }
        (Fact::Znode(znode), false) => znode_at_fault(claim, &znode.path, &znode.on, scene)?,
        (Fact::Role(id, _) | Fact::Crash(id) | Fact::Synced(id) | Fact::Started(id, _), _) => {
            server(world.host(*id))
        }
        (Fact::RoleInRound(..), _) => {
            phrase!("{state}.", "{state}。"; state = scene.reason(claim))
        }
        (Fact::Reply { client, .. }, _) => last_reply(world.client_named(client)?, start),
        (Fact::File { server, name, .. }, true) => {
            phrase!("{server} has {name}.", "{server} 上还有 {name}。"; server, name)
        }
        (Fact::Committed(TxnTarget::Path(path)), false) => {
            phrase!("No new write to {path} is committed.", "{path} 没有新的写入被提交。"; path)
        }
        (
            Fact::Stored {
                on: On::Servers(all),
                ..
            },
            true,
        ) => {
            phrase!("The write is on the disk of {all}.", "这次写入已在 {all} 上落盘。"; all = Text::list(all))
        }
        (Fact::Lost(_), _)
            if scene.holds(&Claim {
                fact: Fact::Lost(None),
                not: false,
            }) =>
        {
            phrase!("No confirmed write is lost.", "已确认的写入都还在。")
        }
        _ => return None,
    })
}

/// The znode on a server for which the claim is false. That is the leader if possible.
fn znode_at_fault(claim: &Claim, path: &str, on: &On, scene: &ClaimContext<'_>) -> Option<Phrase> {
    let hosts = scene.world.hosts().iter().filter(|host| match on {
        On::All => host.is_up(),
        On::Servers(all) => all.contains(&host.id),
    });
    let leader = quiet::leader(scene.world).and_then(|status| status.leader);
    let at_fault = hosts.filter(|host| !scene.holds(&only_on(claim, host)));
    let host = at_fault.min_by_key(|host| Some(host.id) != leader)?;
    let (id, Some(peer)) = (host.id, &host.process) else {
        return Some(server(host));
    };
    Some(match peer.db().tree.node(path) {
        None if path.ends_with('*') => return None,
        None => phrase!("{id} has no {path}.", "{id} 上没有 {path}。"; id, path),
        Some(node) if matches!(claim.fact, Fact::Data { .. }) => phrase!(
            "On {id}, {path} is “{data}”.", "{id} 上的 {path} 是“{data}”。"; id, path,
            data = value::shortened(node.data.as_deref().unwrap_or_default(), VALUE_CHARS_MAX)
        ),
        Some(node) if let Some(owner) = owner(scene.world, node.stat.ephemeral_owner) => {
            phrase!("{owner} owns {path}.", "{path} 属于{owner}。"; owner, path)
        }
        Some(_) if matches!(claim.fact, Fact::Znode(_)) => return None,
        Some(_) => phrase!("{id} has {path}.", "{id} 上有 {path}。"; id, path),
    })
}

fn only_on(claim: &Claim, host: &Host) -> Claim {
    let mut claim = claim.clone();
    match &mut claim.fact {
        Fact::Data { on, .. } | Fact::Absent { on, .. } => *on = On::Servers(vec![host.id]),
        Fact::Znode(znode) => znode.on = On::Servers(vec![host.id]),
        _ => {}
    }
    claim
}

fn owner(world: &World, session: i64) -> Option<Phrase> {
    let mut clients = world.clients().iter();
    let client = clients.find(|it| session != 0 && it.session.0 == session)?;
    Some(Phrase::client(&client.name))
}

fn server(host: &Host) -> Phrase {
    let id = host.id;
    match &host.process {
        None => phrase!("{id} is down.", "{id} 已宕机。"; id),
        Some(_) if host.paused => phrase!("{id} is frozen.", "{id} 被冻结了。"; id),
        Some(peer) if peer.serves() => {
            phrase!("{id} runs and serves.", "{id} 正常运行，在提供服务。"; id)
        }
        Some(_) => phrase!("{id} runs, but does not serve.", "{id} 在运行，但没有提供服务。"; id),
    }
}

fn last_reply(client: &Client, start: &World) -> Phrase {
    let who = Phrase::client(&client.name);
    let earlier = start.client_named(&client.name).map(|it| it.history.len());
    let is_new = client.history.len() > earlier.unwrap_or(0);
    let Some(asked) = client.last().filter(|_| is_new) else {
        return phrase!("{who} has sent no request yet.", "{who}还没有发出请求。"; who);
    };
    let request = caption::request(&asked.request);
    match &asked.outcome {
        RequestOutcome::Told { reply, .. }
            if let ReplyBody::Data {
                data: Some(data), ..
            } = &reply.body =>
        {
            phrase!(
                "{who} last read “{data}”.", "{who}最后读到的是“{data}”。";
                who, data = value::shortened(data, VALUE_CHARS_MAX)
            )
        }
        RequestOutcome::Told { reply, .. } => phrase!(
            "{who} got {code} for {request}.", "{who}的 {request} 得到了 {code}。";
            who, request, code = reply.outcome()
        ),
        RequestOutcome::Expired { .. } => phrase!(
            "{who} got {code} for {request}.", "{who}的 {request} 得到了 {code}。";
            who, request, code = ErrorCode::SessionExpired
        ),
        RequestOutcome::Pending => {
            phrase!("{who} still waits for {request}.", "{who}还在等 {request} 的响应。"; who, request)
        }
        RequestOutcome::Unknown { .. } => {
            phrase!("{who} got no answer to {request}.", "{who}的 {request} 没有得到响应。"; who, request)
        }
    }
}

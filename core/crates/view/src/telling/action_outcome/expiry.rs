//! Which sessions have expired since an action, and why. The reason is read from the world at the
//! moment of the expiry, because a client may learn of it only after a repair.

use zablab_sim::world::{Client, ClientState, Command, End, Outcome, Step, World};
use zablab_store::base::{Duration, ServerId};
use zablab_store::phrase::Phrase;

use super::{ActionOutcome, is_behind, server_names, serves};
use crate::facts::members::{machines, quorum};
use crate::telling::moves::expired;
use crate::words::caption::SubjectNames;
use crate::words::outcome::{Service, lasting};

#[derive(PartialEq)]
enum Reason {
    Ordered,
    Frozen,
    /// These are all the servers of its connect string, and others did serve.
    KnowsOnly(Vec<ServerId>),
    AllDown,
    ReachesNone,
    /// None of these belonged to a leader's majority.
    ReachesOnly(Vec<ServerId>),
    Refused,
    /// A server would have taken the client, but this timeout ended first.
    TooLate(Duration),
    /// Nobody timed the session out. A wipe or a restore removed it.
    Unknown,
}

impl ActionOutcome<'_> {
    /// One sentence for each reason.
    pub fn expired_sessions(&self) -> Vec<Phrase> {
        let mut groups: Vec<(Reason, Vec<End>)> = Vec::new();
        for (index, new) in self.now.clients().iter().enumerate() {
            let old = self.before.clients().get(index);
            let timeout = self.steps.iter().find(|it| self.times_out(it, new));
            let was_over = old.is_some_and(|it| it.state == ClientState::Expired);
            if was_over || timeout.is_none() && new.state != ClientState::Expired {
                continue;
            }
            let reason = self.reason_of(old.unwrap_or(new), timeout);
            match groups.iter_mut().find(|(other, _)| *other == reason) {
                Some((_, clients)) => clients.push(End::Client(new.id)),
                None => groups.push((reason, vec![End::Client(new.id)])),
            }
        }
        let sentences = groups.iter().map(|(why, who)| why.sentence(who, self.now));
        sentences.collect()
    }

    fn times_out(&self, step: &Step, who: &Client) -> bool {
        let gives_up =
            |it: &Outcome| matches!(it, Outcome::GaveUpSession { client } if *client == who.id);
        step.outcomes.iter().any(gives_up) || expired(step, self.now).any(|id| id == who.id)
    }

    fn reason_of(&self, who: &Client, timeout: Option<&Step>) -> Reason {
        let is_ordered = self.commands_since(0).any(|it| {
            matches!(&*it.command, Command::Expire { client } if *client == who.name)
                && (self.timeline.world_at(it.at_step).client_named(&who.name))
                    .is_some_and(|then| then.session == who.session)
        });
        if is_ordered {
            return Reason::Ordered;
        }
        let earlier = self.timeline.monitor().seen().filter(|(record, step)| {
            record.txn.header.session == who.session
                && record.txn.body.is_of_session()
                && step.0 < self.now.steps()
                && (self.timeline.steps(step.0..step.0 + 1).iter())
                    .any(|it| self.times_out(it, who))
        });
        let steps = earlier.map(|(_, step)| step.0);
        match steps.chain(timeout.map(|it| it.id.0)).min() {
            Some(step) => {
                let world = self.timeline.world_at(step);
                Reason::of_timeout(&world.clients()[usize::from(who.id.0)], &world)
            }
            None => Reason::Unknown,
        }
    }
}

impl Reason {
    fn of_timeout(client: &Client, world: &World) -> Self {
        let (known, end) = (client.servers(), End::Client(client.id));
        let all = || machines::in_service(world).map(|host| host.id);
        let runs = |id: ServerId| world.host(id).is_up() && !world.host(id).paused;
        let works = |id: ServerId| match Service::of(world) {
            Service::Led(leader) if world.ensemble().is_voter(id) => {
                serves(world, id) && quorum::followers(world, leader).contains(&id)
            }
            _ => serves(world, id),
        };
        let is_near = |id: ServerId| runs(id) && !world.is_cut(end, End::Server(id));
        let reached: Vec<_> = all()
            .filter(|id| known.contains(id) && is_near(*id))
            .collect();
        let mut working = reached.iter().filter(|id| works(**id)).peekable();
        if client.paused {
            Self::Frozen
        } else if working.peek().is_some() {
            match working.all(|id| is_behind(world, *id, client)) {
                true => Self::Refused,
                false => Self::TooLate(Duration::from_ms(client.timeout_ms.unsigned_abs().into())),
            }
        } else if all().any(|id| works(id) && is_near(id)) {
            Self::KnowsOnly(known.to_vec())
        } else if !all().any(runs) {
            Self::AllDown
        } else if reached.is_empty() {
            Self::ReachesNone
        } else {
            Self::ReachesOnly(reached)
        }
    }

    fn sentence(&self, clients: &[End], world: &World) -> Phrase {
        let who = SubjectNames::of(clients, world);
        let it = who.pick("it", "they");
        let why = match self {
            Self::Ordered => phrase!("an operator forced that", "运维人员强制结束了会话"),
            Self::Frozen => phrase!(
                "a frozen client sends no heartbeat",
                "冻结的客户端发不出心跳"
            ),
            Self::KnowsOnly(ids) => phrase!(
                "{it} knew only {servers} and could not move to another server",
                "{it}连接串里只有 {servers}，无法改连其他服务器";
                it, servers = server_names(ids, world).text
            ),
            Self::AllDown => phrase!(
                "no server ran, and {it} gave up waiting", "没有服务器在运行，{it}客户端等到超时后放弃了"; it
            ),
            Self::ReachesNone => phrase!(
                "{it} could reach no running server", "{it}连不上任何运行中的服务器"; it
            ),
            Self::ReachesOnly(ids) => phrase!(
                "{it} could reach only {servers}, outside the majority",
                "{it}只连得上多数派之外的 {servers}"; it, servers = server_names(ids, world).text
            ),
            Self::Refused => phrase!(
                "{it} had seen a newer zxid, which the servers refuse",
                "{it}见过更新的 zxid，一直被服务器拒绝"; it
            ),
            Self::TooLate(timeout) => phrase!(
                "no heartbeat got through within the timeout of {time}",
                "心跳没能在 {time}的超时时间内送达"; time = lasting(*timeout)
            ),
            Self::Unknown => phrase!(
                "the servers no longer have a record of {it}", "服务器上已经没有会话的记录{it}";
                it = who.pick("it", "them")
            ),
        };
        phrase!(
            "The {sessions} of {who} expired, because {why}.", "{who}的会话已过期{sessions}，因为{why}。";
            sessions = who.pick("session", "sessions"), who = who.text, why
        )
    }
}

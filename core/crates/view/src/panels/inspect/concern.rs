//! Selects what the inspector panel lists for its target (the inspected item, such as a server): the steps of the target's
//! history, and the protocol decisions that explain its state.
//!
//! Routine steps, such as pings and idle timers, are in no target's history.

use std::sync::Arc;

use crate::panels::inspect::target::Target;
use crate::words::caption;
pub use crate::words::caption::decision::is_of_role;
use zablab_sim::history::classify::is_background;
use zablab_sim::history::classify::{Weight, is_background_message};
use zablab_sim::protocol::zab::packet::Packet;
use zablab_sim::protocol::{Decision, Effect};
use zablab_sim::world::command::Affected;
use zablab_sim::world::outside::OutsideAction;
use zablab_sim::world::{
    Actor, Cause, Command, End, Endpoint, Message, Outcome, Payload, Step, World,
};
use zablab_store::base::{ServerId, SessionId};
use zablab_store::model::{Record, Zxid};
use zablab_store::storage::{FileOp, SyncTarget};

/// Whether the step belongs in the target's history.
pub fn concerns(step: &Step, target: &Target, world: &World) -> bool {
    match target {
        Target::Server(id) => of_server(step, *id) && matters(step, world),
        Target::Client(id) => {
            let name = world.clients().get(usize::from(id.0)).map(|c| &*c.name);
            let theirs = step.actor == Actor::Client(*id) || commanded(step, name);
            let is_command = matches!(step.cause, Cause::Command(_)) && !is_background(step);
            theirs && (matters(step, world) || is_command)
        }
        Target::Entry(server, zx) => {
            step.actor == Actor::Server(*server) && of_zxid(step, (*zx).into())
        }
        Target::Transaction(zx) => of_zxid(step, (*zx).into()) || answers(step, (*zx).into()),
        Target::File(server, name) => {
            step.actor == Actor::Server(*server) && step.outcomes.iter().any(|o| of_file(o, name))
        }
        Target::Link(a, b) => of_link(step, *a, *b),
        Target::Backup(name) => step.outcomes.iter().any(|o| match o {
            Outcome::Vault(event) => **event.backup() == **name,
            _ => false,
        }),
        Target::Vault => step.outcomes.iter().any(|o| matches!(o, Outcome::Vault(_))),
        Target::Znode(_, path) => matches!(&step.cause, Cause::Command(command)
            if matches!(&**command, Command::Invoke { request, .. } | Command::Outside { action: OutsideAction::Request(request), .. }
                if request.path() == Some(path))),
        // For a message, an invariant or a step, the relevant step numbers are already known, so no search is needed.
        Target::Message(_) | Target::Lamp(_) | Target::Step(_) => false,
    }
}

/// Whether the decision helps to explain the target's state.
pub fn explains(server: ServerId, decision: &Decision, target: &Target, world: &World) -> bool {
    match target {
        Target::Server(id) => server == *id && is_of_role(decision),
        Target::Client(id) => {
            let client = world.clients().get(usize::from(id.0));
            client.is_some_and(|c| of_session(decision, c.session))
        }
        Target::Entry(on, zx) => {
            of_txn(decision, (*zx).into())
                && (server == *on || !matches!(decision, Decision::Truncated { .. }))
        }
        Target::Transaction(zx) => of_txn(decision, (*zx).into()),
        Target::Step(_) => true,
        _ => false,
    }
}

fn of_session(decision: &Decision, of: SessionId) -> bool {
    match decision {
        Decision::ForwardedWrite { session, .. }
        | Decision::ExpiredSession { session }
        | Decision::LocalSession { session, .. }
        | Decision::SessionRevalidated { session, .. } => *session == of,
        Decision::RefusedStaleServer { .. } => true,
        _ => false,
    }
}

fn of_txn(decision: &Decision, of: Zxid) -> bool {
    match decision {
        Decision::QuorumOfAcks { zxid, .. }
        | Decision::LateAck { zxid, .. }
        | Decision::FailedRequest { zxid, .. } => *zxid == of,
        Decision::Truncated { to } => *to < of,
        Decision::Established { history, .. } => of <= *history,
        Decision::GroupCommit { .. } => true,
        _ => false,
    }
}

/// Whether the step has a caption that is more important than background activity such as heartbeats.
fn matters(step: &Step, world: &World) -> bool {
    let said = caption::captions(step, world);
    said.iter()
        .any(|caption| caption.weight() > Weight::Background)
}

fn of_server(step: &Step, id: ServerId) -> bool {
    if step.actor == Actor::Server(id) {
        return true;
    }
    let dies = |o: &Outcome| matches!(o, Outcome::Died { server, .. } if *server == id);
    if step.outcomes.iter().any(dies) {
        return true;
    }
    let Cause::Command(command) = &step.cause else {
        return false;
    };
    match command.affected() {
        Affected::Server(server) => server == id,
        Affected::Link(a, b) => [a, b].contains(&&Endpoint::Server(id)),
        Affected::AllLinks => true,
        Affected::Client(_) | Affected::Packet(_) | Affected::Other => false,
    }
}

fn commanded(step: &Step, name: Option<&str>) -> bool {
    let Cause::Command(command) = &step.cause else {
        return false;
    };
    command.client().is_some_and(|of| Some(of) == name)
}

fn of_zxid(step: &Step, zxid: Zxid) -> bool {
    let is = |record: &Arc<Record>| record.zxid() == zxid;
    match &step.cause {
        Cause::Synced { records, .. } if records.iter().any(is) => return true,
        Cause::Delivered(m) if is_about(m, zxid) => return true,
        _ => {}
    }
    step.outcomes.iter().any(|outcome| match outcome {
        Outcome::Effect(
            Effect::Append { record, .. } | Effect::Propose(record) | Effect::Apply(record),
        ) => is(record),
        Outcome::Effect(Effect::Commit(z)) => *z == zxid,
        Outcome::Effect(Effect::Decide(Decision::Truncated { to })) => step
            .before
            .is_some_and(|before| *to < zxid && zxid <= before.logged),
        Outcome::Sent(m) | Outcome::Lost(m) => is_about(m, zxid),
        _ => false,
    })
}

/// Whether a message carries, acknowledges or commits this transaction.
fn is_about(message: &Message, zxid: Zxid) -> bool {
    let of_log = matches!(
        &message.payload,
        Payload::Peer(
            Packet::Proposal(_) | Packet::Ack { .. } | Packet::Commit { .. } | Packet::Inform(..)
        )
    );
    of_log && message.payload.zxid() == Some(zxid)
}

fn answers(step: &Step, zxid: Zxid) -> bool {
    let told = |o: &Outcome| matches!(o, Outcome::Told { txn: Some(z), .. } if *z == zxid);
    step.outcomes.iter().any(told)
}

fn of_file(outcome: &Outcome, name: &str) -> bool {
    let op = |op: &FileOp| match op {
        FileOp::Rename { from, to } => &**from == name || &**to == name,
        op => &**op.name() == name,
    };
    match outcome {
        Outcome::Effect(effect) | Outcome::Refused(effect) => match effect {
            Effect::Append { ops, .. } => ops.iter().any(op),
            Effect::Write(one) => op(one),
            Effect::Sync {
                target: SyncTarget::Files(names),
                ..
            } => names.iter().any(|n| &**n == name),
            _ => false,
        },
        _ => false,
    }
}

fn of_link(step: &Step, a: ServerId, b: ServerId) -> bool {
    let ends = [End::Server(a), End::Server(b)];
    let on = |m: &Message| ends.contains(&m.from) && ends.contains(&m.to);
    match &step.cause {
        Cause::Delivered(m) | Cause::Dropped(m) if on(m) => {
            return !is_background_message(&m.payload);
        }
        Cause::Opened(peer) | Cause::Closed(peer) | Cause::LinkUp(peer) => {
            let me = step.actor;
            return (me == Actor::Server(a) && *peer == b)
                || (me == Actor::Server(b) && *peer == a);
        }
        Cause::Command(command) => {
            let ends = [a, b].map(Endpoint::Server);
            let both = |x, y| ends.contains(x) && ends.contains(y);
            match command.affected() {
                Affected::Link(x, y) => return both(x, y),
                Affected::Packet(packet) => return both(&packet.from, &packet.to),
                Affected::AllLinks => return true,
                Affected::Server(_) | Affected::Client(_) | Affected::Other => {}
            }
        }
        _ => {}
    }
    let lost = |o: &Outcome| matches!(o, Outcome::Lost(m) if on(m));
    step.outcomes.iter().any(lost)
}

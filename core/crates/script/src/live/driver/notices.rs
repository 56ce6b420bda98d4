//! Picks the steps of the ensemble that the person at the terminal should hear of.

use super::Output;
use zablab_sim::check::Property;
use zablab_sim::history::Timeline;
use zablab_sim::protocol::Effect;
use zablab_sim::protocol::zab::state::{Phase, Role, Status};
use zablab_sim::world::{Actor, Outcome, Step};
use zablab_store::model::TxnBody;

#[derive(Clone, Debug, Default)]
pub(super) struct Notices {
    told_broken: Vec<Property>,
}

impl Notices {
    pub(super) fn observe(&mut self, step: &Step, timeline: &Timeline, outputs: &mut Vec<Output>) {
        let mut tell = |text| outputs.push(Output::Notice(text));
        let leads = |status: Option<Status>| {
            status.is_some_and(|it| it.role == Role::Leading && it.phase == Phase::Broadcast)
        };
        if let Actor::Server(server) = step.actor
            && leads(step.after)
            && !leads(step.before)
        {
            tell(text!("{server} is the leader.", "{server} 成为 Leader。"; server));
        }
        for outcome in &step.outcomes {
            if let Outcome::Effect(Effect::Apply(record)) = outcome
                && matches!(record.txn.body, TxnBody::CloseSession { .. })
                && leads(step.after)
                && let (session, cxid) = record.txn.header.request()
                && let Some(client) = timeline
                    .world()
                    .clients()
                    .iter()
                    .find(|it| it.session == session)
            {
                // Only a client's own request has a number.
                tell(match cxid {
                    0 => {
                        text!("The session of {name} has expired.", "{name} 的会话已过期。"; name = client.name)
                    }
                    _ => {
                        text!("{name} has closed its session.", "{name} 已关闭会话。"; name = client.name)
                    }
                });
            }
        }
        for violation in timeline.monitor().verdicts().violations() {
            if !self.told_broken.contains(&violation.property) {
                self.told_broken.push(violation.property);
                tell(
                    text!("The guarantee {title} is broken.", "保证 {title} 已被破坏。"; title = violation.property.title()),
                );
            }
        }
    }
}

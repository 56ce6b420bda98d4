//! The sentences for a leader that ends sessions, drops several servers at once, or steps down.

use zablab_sim::protocol::Decision;
use zablab_sim::protocol::decision::LeaveReason;
use zablab_sim::world::End;
use zablab_store::model::Quorum;
use zablab_store::phrase::Phrase;

use super::{LineContext, SubjectNames};
use crate::telling::moves::classifying::{decided, dropped, expired};
use crate::telling::moves::subject::MoveSubject;
use crate::words::caption::{Caption, znodes};

impl LineContext<'_> {
    /// Adds what the proposed end of a session deletes. In a lesson, a close is left to its text.
    pub(super) fn with_ephemerals(&self, line: Phrase, subject: &MoveSubject) -> Phrase {
        let facts = self.facts;
        let is_told = match subject {
            MoveSubject::Expiry(_) => true,
            MoveSubject::Silence(_) | MoveSubject::Alone(Caption::Died { .. }) => false,
            _ => facts.is_unplanned,
        };
        let sessions = match facts.ended_sessions {
            1 if is_told => phrase!("session", "会话"),
            2.. if is_told => phrase!("sessions", "这些会话"),
            _ => return line,
        };
        match &facts.ephemerals[..] {
            [] => phrase!(
                "{line} The {sessions} had no ephemeral znode to delete.",
                "{line}{sessions}没有临时节点可删。"; line, sessions
            ),
            all => phrase!(
                "{line} Ending the {sessions} deletes the ephemeral {it}.",
                "{line}结束{sessions}会删除临时节点 {it}。"; line, sessions, it = znodes(all)
            ),
        }
    }

    pub(super) fn of_leaving(&self, subject: &MoveSubject) -> Option<Phrase> {
        let (step, leader) = (self.facts.first.as_ref()?, &self.actors.text);
        let several =
            |all: Vec<End>| (all.len() > 1).then(|| SubjectNames::of(&all, self.world).text);
        let decision = match subject {
            MoveSubject::Expiry(_) => {
                let clients = Vec::from_iter(expired(step, self.world).map(End::Client));
                let who = match clients.len() {
                    n @ 5.. => phrase!("{n} clients", " {n} 个客户端"; n),
                    _ => several(clients)?,
                };
                return Some(phrase!(
                    "{leader} ends the sessions of {who}.", "{leader} 判定{who}的会话过期。";
                    leader, who
                ));
            }
            MoveSubject::Alone(caption) => decided(caption)?,
            _ => return None,
        };
        let list = &self.facts.lists.as_ref()?.before.active.ensemble;
        Some(match decision {
            Decision::DroppedLearner { .. } if self.facts.timed_out => phrase!(
                "{leader} drops {who}: their answers have not come in time.",
                "{leader} 没有按时收到 {who} 的回应，于是断开连接。";
                leader, who = several(dropped(step).into_iter().map(End::Server).collect())?
            ),
            // The usual sentence speaks of a majority, and of what the followers do. But a leader
            // only knows what it hears, and they may well follow it across a cut.
            Decision::WentLooking {
                why: LeaveReason::NoQuorum,
            } if self.facts.is_unplanned || list.quorum != Quorum::Majority => {
                phrase!(
                    "{leader} hears from too few followers for a quorum, and steps down.",
                    "{leader} 收到的回应凑不够法定人数，于是退位。"; leader
                )
            }
            _ => return None,
        })
    }
}

//! Chooses the main outcome of an action for the servers, and its cause. Causes are read from the
//! present world where possible, so that they also hold for several actions at once.

use std::collections::BTreeSet;

use zablab_sim::check::assumption::{BrokenAssumption, Damage};
use zablab_sim::protocol::{Decision, HaltReason};
use zablab_sim::world::command::CommandClass;
use zablab_sim::world::vault::VaultOrder;
use zablab_sim::world::{Command, DownReason, End, Outcome, VaultEvent, World};
use zablab_store::base::{ServerId, StepId};
use zablab_store::phrase::{Phrase, ToPhrase};

use super::{ActionOutcome, both, serves};
use crate::facts::members::quorum;
use crate::facts::why::{Answer, Question};
use crate::words::caption;
use crate::words::caption::breach;
use crate::words::outcome::Service;

impl ActionOutcome<'_> {
    /// If a server has refused to start or has stopped itself, that and why.
    pub fn halt(&self) -> Option<Vec<Phrase>> {
        let is_own = |(server, _): &(ServerId, _)| self.command.server() == Some(*server);
        let (server, reason) = self.halts().max_by_key(is_own)?;
        let (what, why) = caption::halt_parts(server, reason);
        let mut own = self
            .commands_since(0)
            .filter(|it| it.command.server() == Some(server));
        let damage = own
            .rfind(|it| !is_start_or_crash(&it.command))
            .and_then(|it| {
                let CommandClass::Damage(kind) = it.command.class() else {
                    return None;
                };
                let at = StepId(it.at_step);
                Some(breach::assumption(&BrokenAssumption::Damaged(Damage {
                    server,
                    at,
                    kind,
                })))
            });
        let mut all = vec![
            phrase!("{what}.", "{what}。"; what),
            match reason {
                HaltReason::Refused(_) | HaltReason::Epochs(_) => {
                    phrase!("It cannot trust its disk ({why}).", "磁盘内容不可信（{why}）。"; why)
                }
                _ => phrase!("The reason is that {why}.", "原因是{why}。"; why),
            },
        ];
        all.extend(damage.map(|it| it.phrase()));
        Some(all)
    }

    /// The outcome and then its causes. The changes in `anyway` would have come without the action.
    pub fn outcome(&self, anyway: &[Phrase], answers: &[Answer]) -> Vec<Phrase> {
        let explained = |is_it: fn(&Question) -> bool| {
            let answer = answers.iter().find(|it| is_it(&it.wait.question));
            answer.map(|it| it.cause(self.now)).unwrap_or_default()
        };
        let is_news = |change: &Phrase| !anyway.contains(change);
        let (service, did_serve) = (
            Service::of(self.now),
            Service::of(&self.before).takes_writes(),
        );
        let state = Some(service.sentence(self.now));
        let (action, direct) = (self.sentence(), self.direct_effect());
        let cause = || self.message_fault().or_else(|| self.remaining_majority());
        let all = if let Some([outcome, cause]) = self.of_vault() {
            [Some(outcome), Some(cause), None]
        } else if did_serve && !service.takes_writes() {
            let outcome = phrase!("No write can be committed now.", "现在无法提交任何写入。");
            return [
                vec![outcome],
                explained(|it| matches!(it, Question::NoLeader | Question::NoMajority(_))),
            ]
            .concat();
        } else if let Some(outcome) = self.new_leader().filter(is_news) {
            let why = explained(|it| matches!(it, Question::Won(_)));
            let is_restore = matches!(self.command, Command::Vault(_));
            let outcome = action.filter(|_| is_restore).unwrap_or(outcome);
            return [outcome]
                .into_iter()
                .chain(cause())
                .chain(why.into_iter().take(1))
                .chain(self.joined())
                .collect();
        } else if let Some(joined) = self.joined().filter(is_news) {
            [self.caught_up(), self.message_fault(), Some(joined)]
        } else if let Some(outcome) = self.goes_on_without() {
            [Some(outcome), cause(), None]
        } else if let Command::Start(server) | Command::Restart(server) = *self.command
            && self.now.host(server).is_up()
            && !serves(self.now, server)
        {
            let outcome = phrase!("{server} runs, but does not serve yet.", "{server} 已启动，但还不能提供服务。"; server);
            let own = answers.iter().find(|it| it.wait.keeps_out(server));
            let why = own.map_or_else(
                || explained(|it| *it == Question::NoLeader),
                |it| it.cause(self.now),
            );
            return [vec![outcome], why].concat();
        } else if let Some(fault) = self.message_fault().filter(|_| service.takes_writes()) {
            [
                Some(phrase!("Writes go on.", "写入照常进行。")),
                Some(fault),
                None,
            ]
        } else if matches!(self.command, Command::Snapshot(_) | Command::Purge { .. }) {
            [direct.or(action), None, None]
        } else if !service.takes_writes() {
            [action, direct, state]
        } else if self.command.server().is_none() && self.command.class() == CommandClass::Fault {
            [self.expired_sessions().pop(), action, direct]
        } else {
            [action, direct.or_else(cause), None]
        };
        all.into_iter().flatten().collect()
    }

    /// Which servers a leader has to do without, and why it can.
    pub fn remaining_majority(&self) -> Option<Phrase> {
        let Service::Led(leader) = Service::of(self.now) else {
            return None;
        };
        Some(phrase!(
            "{absent}, but {majority}.", "{absent}，但 {majority}。";
            absent = self.absent(leader)?, majority = self.majority()?
        ))
    }

    fn majority(&self) -> Option<Phrase> {
        let (list, mut voters) = (self.now.ensemble(), with_leader(self.now));
        voters.retain(|id| list.is_voter(*id));
        let who = self.servers(|id| voters.contains(&id))?.with("is", "are");
        Some(match voters.len() >= list.majority_size() {
            true => phrase!("{who} a majority", "{who} 已经过半"; who),
            false => phrase!("{who} enough here", "这里有 {who} 就够了"; who),
        })
    }

    /// A clause about the servers that do not run or do not reach `leader`.
    fn absent(&self, leader: ServerId) -> Option<Phrase> {
        let host = |id| self.now.host(id);
        let has_no_power = |id| host(id).down == Some(DownReason::Power);
        let is_cut_off = |id| {
            let is_cut = self.now.is_cut(End::Server(id), End::Server(leader));
            host(id).is_up() && !host(id).paused && is_cut
        };
        let clauses = [
            self.servers(has_no_power)
                .map(|it| phrase!("{who} no power", "{who} 断电"; who = it.with("has", "have"))),
            self.servers(|id| !host(id).is_up() && !has_no_power(id))
                .map(|it| phrase!("{who} down", "{who} 没有运行"; who = it.with("is", "are"))),
            self.servers(|id| host(id).is_up() && host(id).paused)
                .map(|it| phrase!("{who} frozen", "{who} 被冻结"; who = it.with("is", "are"))),
            self.servers(is_cut_off).map(|it| {
                phrase!("{who} cut off from the leader", "{who} 连不上 Leader"; who = it.with("is", "are"))
            }),
        ];
        clauses.into_iter().flatten().reduce(|a, b| both(&a, &b))
    }

    fn goes_on_without(&self) -> Option<Phrase> {
        let [old, new] = [&self.before, self.now].map(with_leader);
        let who = self.servers(|id| !new.is_empty() && old.contains(&id) && !new.contains(&id))?;
        Some(phrase!("Writes go on without {who}.", "少了 {who}，写入照常进行。"; who = who.text))
    }

    fn caught_up(&self) -> Option<Phrase> {
        let Service::Led(leader) = Service::of(self.now) else {
            return None;
        };
        let is_planned = |id| {
            self.decisions_of(leader)
                .any(|it| matches!(it, Decision::PlannedSync { learner, .. } if *learner == id))
        };
        let who = self.servers(|id| is_planned(id) && serves(self.now, id))?;
        Some(
            phrase!("{who} in sync with the leader, {leader}.", "{who} 已与 Leader {leader} 同步。"; who = who.with("is now", "are now"), leader),
        )
    }

    /// A new schedule of backups, the verdict of a trial restore, or a backup that has failed.
    fn of_vault(&self) -> Option<[Phrase; 2]> {
        let rule = match self.command {
            Command::Vault(VaultOrder::Policy(Some(order))) => {
                Some(caption::policy(order).phrase())
            }
            Command::Vault(VaultOrder::Ship(order)) => Some(phrase!(
                "The log of {from} is copied every {every}.", "每 {every} 复制一次 {from} 的事务日志。";
                from = order.from, every = order.every
            )),
            _ => None,
        };
        if let Some(rule) = rule {
            return Some([
                phrase!(
                    "ZabLab now takes backups by itself.",
                    "ZabLab 开始自动备份。"
                ),
                rule,
            ]);
        }
        let incomplete = |name: &str| phrase!("{it} is not complete.", "{it}没有完成。"; it = Phrase::backup(name));
        let is_trial = matches!(self.command, Command::Vault(VaultOrder::Verify(_)));
        let is_copy = matches!(self.command, Command::Vault(VaultOrder::Take(_)));
        self.outcomes().rev().find_map(|outcome| {
            let Outcome::Vault(event) = outcome else {
                return None;
            };
            Some(match event {
                VaultEvent::Verified { backup, verdict } if is_trial => {
                    let it = Phrase::backup(backup);
                    let outcome = match verdict.restorable {
                        Ok(_) => phrase!("{it} passes its trial restore.", "{it}通过了试恢复。"; it),
                        Err(_) => phrase!("{it} fails its trial restore.", "{it}没有通过试恢复。"; it),
                    };
                    [outcome, verdict.phrase()]
                }
                VaultEvent::Stopped { backup, why, .. } if is_copy => {
                    [incomplete(backup), caption::stopped(why).phrase()]
                }
                VaultEvent::Broken { backup, why, .. } if is_copy => [incomplete(backup), why.phrase()],
                VaultEvent::NothingNew { server, .. } if is_copy => [
                    phrase!("There is no new backup.", "没有产生新备份。"),
                    phrase!("The log of {server} has nothing new.", "{server} 的事务日志没有新内容。"; server),
                ],
                _ => return None,
            })
        })
    }
}

/// The leader that can commit and those who follow it, or nobody.
fn with_leader(world: &World) -> BTreeSet<ServerId> {
    match Service::of(world) {
        Service::Led(leader) => quorum::followers(world, leader),
        _ => BTreeSet::new(),
    }
}

const fn is_start_or_crash(command: &Command) -> bool {
    matches!(
        command,
        Command::Start(_) | Command::Restart(_) | Command::Crash { .. }
    )
}

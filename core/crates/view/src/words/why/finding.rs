//! The third sentence of an answer: what the replays have left out or changed, and how they ended.

use zablab_sim::history::Recorded;
use zablab_store::phrase::Phrase;

use super::{Sentence, actions};
use crate::facts::experiment::{Blame, ConfigChange, Doubt, Finding, ReplayEnding, TIMINGS, Tally};
use crate::facts::why::Question;

impl Finding {
    /// `scripted` are the steps of the commands that a lesson has given, and not the reader.
    pub fn sentence(&self, question: &Question, scripted: &[u64]) -> Option<Sentence> {
        let mut setting = self.setting;
        let blamed = match &self.blame {
            Blame::Commands(groups, tally) => {
                let same = setting.take_if(|(_, other)| other == tally);
                let did = who_did(&self.commands(), scripted);
                Some(of_commands(
                    &did,
                    groups,
                    same.map(|it| it.0),
                    &counted(question, *tally),
                ))
            }
            Blame::NoFault => None,
            _ if setting.is_some() => None,
            Blame::Regardless if matches!(question, Question::Restore { .. }) => Some(phrase!(
                "No fault is to blame: it also happens in a replay with only the restore.",
                "这与故障无关：只保留恢复操作重放，结果也一样。"
            )),
            blame => Some(of_nothing(blame)),
        };
        let cure = setting.map(|(setting, tally)| {
            phrase!("With {it}, {ending}.", "改用 {it}，{ending}。";
                it = name(setting), ending = counted(question, tally))
        });
        let all = [blamed, cure].into_iter().flatten();
        Some(Sentence {
            phrase: all.reduce(|a, b| phrase!("{a} {b}", "{a}{b}"; a, b))?,
            steps: self.commands().iter().map(|it| it.at_step).collect(),
            rule: None,
        })
    }

    /// The result of the run that lacks the blamed commands.
    pub fn other_ending(&self, question: &Question) -> Option<Phrase> {
        let Blame::Commands(_, tally) = &self.blame else {
            return None;
        };
        Some(ending(question, tally.ending))
    }
}

fn who_did(commands: &[&Recorded], scripted: &[u64]) -> Phrase {
    let (lesson, own): (Vec<&Recorded>, Vec<&Recorded>) = commands
        .iter()
        .partition(|it| scripted.contains(&it.at_step));
    match (actions::clauses(&lesson), actions::clauses(&own)) {
        (Some(lesson), Some(own)) => {
            phrase!("The lesson {lesson}, and you {own}", "课程脚本{lesson}，你又{own}"; lesson, own)
        }
        (Some(lesson), None) => phrase!("The lesson {lesson}", "课程脚本{lesson}"; lesson),
        (None, own) => phrase!("You {own}", "你{own}"; own = own.unwrap_or_default()),
    }
}

fn of_commands(
    did: &Phrase,
    groups: &[Vec<Recorded>],
    setting: Option<ConfigChange>,
    ending: &Phrase,
) -> Phrase {
    let without = match groups {
        [only] if only.len() == 1 => phrase!("; without that", "；去掉这个操作"),
        [_] => phrase!("; without that", "；去掉这些操作"),
        [one, other] if one.len() + other.len() == 2 => {
            phrase!(
                ". Either is enough; without both",
                "，任何一个都足以造成这个结果；两个都去掉"
            )
        }
        _ => phrase!(
            ". A part of that is enough; without any of it",
            "，其中一部分就足以造成这个结果；全部去掉"
        ),
    };
    let or = setting.map(|it| phrase!(", or with {it}", "，或者改用 {it}"; it = name(it)));
    phrase!("{did}{without}{or}, {ending}.", "{did}{without}{or}，{ending}。";
        did, without, or = or.unwrap_or_default(), ending)
}

fn of_nothing(blame: &Blame) -> Phrase {
    let why = match blame {
        Blame::Undetermined(Doubt::Timing) => {
            phrase!("the replays disagree", "各次重放的结果不一致")
        }
        Blame::Undetermined(Doubt::OverBudget) => {
            phrase!(
                "the run is too long to replay that often",
                "这次运行太长，无法反复重放"
            )
        }
        Blame::Undetermined(Doubt::OlderFaults) => phrase!(
            "the newest faults made no difference, and older ones were not tested",
            "最近的故障与此无关，更早的没有检验"
        ),
        _ => {
            return phrase!(
                "No fault is to blame: it also happens in a replay without any.",
                "这与故障无关：去掉所有故障重放，结果也一样。"
            );
        }
    };
    phrase!("The cause was not determined: {why}.", "起因未能确定：{why}。"; why)
}

fn name(setting: ConfigChange) -> Phrase {
    match setting {
        ConfigChange::ForceSync => phrase!("forceSync=yes", "forceSync=yes"),
        ConfigChange::SessionLimit(_) => {
            phrase!("a higher maxSessionTimeout", "更大的 maxSessionTimeout")
        }
        ConfigChange::Correction(switch) => {
            phrase!("the correction {it}", "含修正 {it} 的版本"; it = switch.card().name)
        }
        ConfigChange::Release => phrase!("ZabLab’s own rules", "ZabLab 自己的规则"),
    }
}

fn counted(question: &Question, tally: Tally) -> Phrase {
    let Tally {
        prevented,
        reproduced,
        ..
    } = tally;
    let count = phrase!(
        "{ending} in {prevented} of {all} replays", "{ending}（{all} 次重放中有 {prevented} 次）";
        ending = ending(question, tally.ending), prevented, all = TIMINGS
    );
    match 2 * reproduced > TIMINGS {
        true => count,
        false => phrase!(
            "{count}. This is a race: with nothing left out, only {reproduced} of them had it",
            "{count}。这取决于时序：原样重放也只有 {reproduced} 次如此"; count, reproduced
        ),
    }
}

fn ending(question: &Question, ending: ReplayEnding) -> Phrase {
    match (ending, question) {
        (ReplayEnding::Kept, _) => phrase!("the write is kept", "写入得以保留"),
        (ReplayEnding::Reply(code), _) => {
            phrase!("the request gets {it}", "请求返回 {it}"; it = code.name())
        }
        (ReplayEnding::Leads(id), _) => phrase!("{id} leads", "由 {id} 担任 Leader"; id),
        (_, Question::Gone(_)) => phrase!("no such write is lost", "没有丢失这样的写入"),
        (_, Question::Stale(_)) => phrase!("the read is not stale", "没有读到旧数据"),
        (_, Question::Failed(_)) => phrase!("this failure is avoided", "就不会这样失败"),
        (_, Question::Unanswered(..) | Question::Waiting(_)) => {
            phrase!("the request is answered", "请求得到了响应")
        }
        (_, Question::NoLeader | Question::NoMajority(_)) => {
            phrase!("a leader can commit", "集群可以提交写入")
        }
        (_, Question::NotServing(id)) => phrase!("{id} serves", "{id} 正常提供服务"; id),
        (_, Question::SessionEnded(_)) => phrase!("the session survives", "会话没有结束"),
        (_, Question::ClaimLost(_)) => phrase!("it is not lost", "就不会失去"),
        (_, Question::Refused { .. }) => phrase!("the refusals are avoided", "不再有这样的拒绝"),
        (_, Question::Watch { .. }) => phrase!("the notification is on time", "通知及时送达"),
        (_, Question::NotWon(id)) => phrase!("{id} does not lose", "{id} 没有落选"; id),
        (_, Question::TwoLeaders(..)) => {
            phrase!("there is one leader at a time", "没有出现两个 Leader")
        }
        (_, Question::Backup(..)) => phrase!("this failure is avoided", "就不会这样失败"),
        (_, Question::Restore { .. }) => phrase!("the restore holds", "恢复得以生效"),
        (_, Question::Broken(_)) => phrase!("the guarantee holds", "这项保证成立"),
        (_, Question::Won(id)) => phrase!("{id} does not win", "{id} 没有当选"; id),
    }
}

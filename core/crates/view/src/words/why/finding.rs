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
                "No fault is to blame: it also happens with only the restore and what that needs.",
                "这与故障无关：只保留恢复及其必需的操作，结果也一样。"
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
                ". Either alone is enough; with neither",
                "，任何一个都足以造成这个结果；两个都去掉"
            )
        }
        _ => phrase!(
            ". Fewer of these actions would have been enough; with none of them",
            "，其中几个就足以造成这个结果；全部去掉"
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
            "it also happens without the newest faults, and older ones were not tested",
            "去掉最近的故障结果也一样，更早的故障没有检验"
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
            "{count}. Timing played a part too: the same actions give this result in only \
             {reproduced} of {all} replays",
            "{count}。这也与时序有关：操作不变，{all} 次重放中也只有 {reproduced} 次是这个结果";
            count, reproduced, all = TIMINGS
        ),
    }
}

fn ending(question: &Question, ending: ReplayEnding) -> Phrase {
    match (ending, question) {
        (ReplayEnding::NoOccasion, Question::Won(_) | Question::NotWon(_)) => {
            phrase!("there is no such election", "就不会有这次选举")
        }
        (ReplayEnding::NoOccasion, Question::Watch { .. }) => {
            phrase!("the watch has nothing to report", "就没有需要通知的变更")
        }
        (ReplayEnding::NoOccasion, Question::Unanswered(..) | Question::Waiting(_)) => {
            phrase!("no such request is made", "就不会发出这个请求")
        }
        (ReplayEnding::NoOccasion, _) => phrase!("it does not come to that", "就不会走到这一步"),
        (ReplayEnding::Unconfirmed, _) => {
            phrase!(
                "the write is not lost after an OK",
                "写入不会在返回成功后丢失"
            )
        }
        (ReplayEnding::Kept, _) => phrase!("the write is kept", "写入得以保留"),
        (ReplayEnding::Reply(code), _) => {
            phrase!("the request gets {it}", "请求返回 {it}"; it = code.name())
        }
        (ReplayEnding::Leads(id), _) => phrase!("{id} leads", "由 {id} 担任 Leader"; id),
        (_, Question::Gone(_)) => phrase!("no such write is lost", "没有丢失这样的写入"),
        (_, Question::Stale(_)) => phrase!("the read is not stale", "没有读到旧数据"),
        (_, Question::Failed(_) | Question::Backup(..) | Question::Restore { .. }) => {
            phrase!("this failure is avoided", "就不会这样失败")
        }
        (_, Question::Unanswered(..) | Question::Waiting(_)) => {
            phrase!("the request is answered", "请求得到了响应")
        }
        (_, Question::NoLeader | Question::NoMajority(_)) => {
            phrase!("a leader can commit", "集群可以提交写入")
        }
        (_, Question::NotServing(id)) => phrase!("{id} serves", "{id} 正常提供服务"; id),
        (_, Question::SessionEnded(_)) => phrase!("the session survives", "会话就不会结束"),
        (_, Question::ClaimLost(_)) => phrase!("the client does not lose it", "就不会失去"),
        (_, Question::Refused { .. }) => phrase!("no such refusal lasts", "不会一直被拒绝"),
        (_, Question::Watch { is_missed, .. }) => match is_missed {
            true => phrase!("the notification arrives", "通知能够送达"),
            false => phrase!("the notification is on time", "通知及时送达"),
        },
        (_, Question::TwoLeaders(..)) => {
            phrase!("there is no second leader", "没有出现两个 Leader")
        }
        (_, Question::Broken(_)) => phrase!("the guarantee holds", "这项保证成立"),
        (_, Question::Won(_) | Question::NotWon(_)) => {
            phrase!("another server leads", "由另一台服务器担任 Leader")
        }
    }
}

//! The second sentence of an answer: what was missing. Like hindrances share a clause.

use zablab_sim::world::{End, Message, World};
use zablab_store::base::{ServerId, Text};
use zablab_store::phrase::Phrase;

use super::{joined, names};
use crate::facts::why::{Hindrance, Obstacle, Transit};
use crate::words::caption::{halt_parts, z};
use crate::words::incident::described;
use crate::words::rules::Rule;

pub(super) fn sentence(all: &[Hindrance], is_past: bool, world: &World) -> Option<Phrase> {
    all.first()?;
    Some(phrase!("{it}.", "{it}。"; it = clauses(all, (is_past, true), world)))
}

pub(super) fn clauses(all: &[Hindrance], (is_past, begins): (bool, bool), world: &World) -> Phrase {
    let (mut rest, mut clauses) = (Vec::from_iter(all), Vec::new());
    while let Some(&first) = rest.first() {
        let alike = Vec::from_iter(rest.extract_if(.., |it| is_alike(first, it)));
        // The same parties are often cut off from several others, which one clause can name.
        let mut far_side = Vec::from_iter(cut_off_from(first));
        if !far_side.is_empty() {
            for to in Vec::from_iter(rest.iter().filter_map(|it| cut_off_from(it))) {
                let others = rest.iter().filter(|it| cut_off_from(it) == Some(to));
                if others
                    .map(|it| it.party)
                    .eq(alike.iter().map(|it| it.party))
                {
                    rest.retain(|it| cut_off_from(it) != Some(to));
                    far_side.push(to);
                }
            }
        }
        clauses.push(clause(
            &alike,
            &far_side,
            (is_past, begins && clauses.is_empty()),
            world,
        ));
    }
    joined(clauses).unwrap_or_default()
}

const fn cut_off_from(hindrance: &Hindrance) -> Option<End> {
    match hindrance.obstacle {
        Obstacle::Cut {
            to,
            is_one_way: false,
            held: None,
        } => Some(to),
        _ => None,
    }
}

fn message(hindrance: &Hindrance) -> Option<&Message> {
    match &hindrance.obstacle {
        Obstacle::Message(_, it) | Obstacle::Cut { held: Some(it), .. } => Some(it),
        _ => None,
    }
}

fn is_alike(one: &Hindrance, other: &Hindrance) -> bool {
    let word = |it| message(it).map(|it| it.payload.word());
    match (&one.obstacle, &other.obstacle) {
        (Obstacle::Message(a, _), Obstacle::Message(b, _)) => a == b && word(one) == word(other),
        (Obstacle::Cut { held: Some(_), .. }, Obstacle::Cut { .. }) => word(one) == word(other),
        (a, b) => a == b,
    }
}

fn clause(
    all: &[&Hindrance],
    far_side: &[End],
    (is_past, begins): (bool, bool),
    world: &World,
) -> Phrase {
    let messages = Vec::from_iter(all.iter().filter_map(|it| message(it)));
    let (who, is_plural) = match messages[..] {
        [] => (
            names(&Vec::from_iter(all.iter().map(|it| it.party)), world),
            all.len() > 1,
        ),
        _ => {
            let ((it, is_plural), the) = (
                described(&messages, world),
                Text::new(if begins { "The" } else { "the" }, ""),
            );
            (phrase!("{the} {it}", "{the}{it}"; the, it), is_plural)
        }
    };
    let verb =
        |forms: [&str; 4]| Text::new(forms[2 * usize::from(is_past) + usize::from(is_plural)], "");
    let (is, has) = (
        verb(["is", "are", "was", "were"]),
        verb(["has", "have", "had", "had"]),
    );
    let (it_is, it_has) = (
        phrase!("{who} {is}", "{who}{is}"; who, is),
        phrase!("{who} {has}", "{who}{has}"; who, has),
    );
    let name = |end| names(&[end], world);
    match &all[0].obstacle {
        Obstacle::Down => phrase!("{it_is} down", "{it_is}已停机"; it_is),
        Obstacle::NotStarted => phrase!("{it_has} not been started", "{it_has}还没有启动"; it_has),
        Obstacle::Halted(why) => {
            phrase!("{it_has} exited ({why})", "{it_has}已自行退出（{why}）"; it_has, why = halt_parts(ServerId(0), why).1)
        }
        Obstacle::Frozen => phrase!("{it_is} frozen", "{it_is}被冻结"; it_is),
        Obstacle::DiskFull => {
            phrase!("{it_is} unable to write to a full disk", "{it_is}的磁盘已满，无法写入"; it_is)
        }
        Obstacle::SlowDisk => {
            phrase!("{it_is} waiting for a slow disk", "{it_is}的磁盘很慢，还没写完"; it_is)
        }
        Obstacle::EmptyDisk => {
            phrase!("{it_is} not allowed to vote with an empty disk", "{it_is}的磁盘是空的，不能投票"; it_is)
        }
        Obstacle::Cut { held: Some(_), .. } => {
            phrase!("{it_is} held up at a cut", "{it_is}因链路断开而送不到"; it_is)
        }
        Obstacle::Cut {
            to,
            is_one_way: true,
            ..
        } => {
            phrase!("{it_is} unable to reach {to}", "{it_is}的消息送不到{to}"; it_is, to = name(*to))
        }
        Obstacle::Cut { .. } => {
            phrase!("{it_is} cut off from {to}", "{it_is}连不上{to}"; it_is, to = names(far_side, world))
        }
        Obstacle::SlowLink(to) => {
            phrase!("{it_has} a slow link to {to}", "{it_has}到{to}的链路很慢"; it_has, to = name(*to))
        }
        Obstacle::Message(Transit::Travelling, _) => {
            phrase!("{it_is} still on the way", "{it_is}还在路上"; it_is)
        }
        Obstacle::Message(Transit::Delayed, _) => {
            phrase!("{it_is} delayed", "{it_is}被延迟"; it_is)
        }
        Obstacle::Message(Transit::Lost, _) => {
            phrase!("{it_is} lost, which broke the connection", "{it_is}丢了，连接随之断开"; it_is)
        }
        Obstacle::Fsync => phrase!("{it_is} waiting for an fsync", "{it_is}在等 fsync"; it_is),
        Obstacle::Follows(leader) => {
            phrase!("{it_has} not given up on {leader} as leader", "{it_has}仍把 {leader} 当作 Leader"; it_has, leader)
        }
        Obstacle::Leads => phrase!("{it_is} acting as leader", "{it_is}自认是 Leader"; it_is),
        Obstacle::NotServing => phrase!("{it_is} not serving", "{it_is}未提供服务"; it_is),
        Obstacle::Behind => {
            phrase!("{it_is} behind the zxid that the client has seen", "{it_is}还没追上客户端见过的 zxid"; it_is)
        }
        Obstacle::NewerEpoch => {
            phrase!("{it_has} accepted a higher epoch than the leader’s", "{it_has}接受过的 epoch 比 Leader 的大"; it_has)
        }
        Obstacle::FinalWait => {
            phrase!("{it_is} allowing 200 ms for a better vote", "{it_is}要再等 200 毫秒，看有没有更优的选票"; it_is)
        }
        Obstacle::RepeatsVote => {
            phrase!("{it_has} to repeat a vote, at ever longer intervals", "{it_has}要等超时后才重发选票，而且间隔越来越长"; it_has)
        }
        Obstacle::Connecting => phrase!("{it_is} still connecting", "{it_is}还在建立连接"; it_is),
        Obstacle::Disconnected => {
            phrase!("{it_has} a broken connection", "{it_has}的连接已断"; it_has)
        }
        Obstacle::Lacked(zxid) => {
            phrase!("{who} did not have {zxid}", "{who}没有 {zxid}"; who, zxid = z(*zxid))
        }
        Obstacle::BackedUpOnly(name, last) => phrase!(
            "{who} was the source of {backup}, which ends at {last}",
            "{backup}取自{who}，只到 {last} 为止"; who, backup = Phrase::backup(name), last = z(*last)
        ),
        Obstacle::LostCopy => {
            phrase!("{it_has} got the write but lost it", "{it_has}收到过这次写入，后来又丢了"; it_has)
        }
        Obstacle::LeftOut => {
            phrase!("{who} logged the write but did not lead the new epoch", "{who}把这次写入记入了日志，却没有成为新 Leader"; who)
        }

        Obstacle::Unconfirmed {
            leader,
            is_established,
        } => phrase!(
            "{it_is} unable to join {leader}, which too few name as leader, so they wait for {limit}",
            "称 {leader} 为 Leader 的服务器太少，{it_is}无法加入，只能等 {limit} 超时";
            it_is, leader, limit = if *is_established { "syncLimit" } else { "initLimit" }
        ),
    }
}

/// The rule by which the missing party would act.
pub(super) fn rule(obstacle: &Obstacle) -> Option<Rule> {
    Some(match obstacle {
        Obstacle::Message(_, it) | Obstacle::Cut { held: Some(it), .. } => {
            match it.payload.word() {
                "proposal" => Rule::Propose,
                "ack" => Rule::Log,
                "commit" | "inform" => Rule::Apply,
                "notification" => Rule::Prefer,
                _ => return None,
            }
        }
        Obstacle::Follows(_) => Rule::Suspect,
        Obstacle::Leads => Rule::Resign,
        Obstacle::NewerEpoch => Rule::Promise,
        Obstacle::FinalWait | Obstacle::LeftOut => Rule::Elect,
        Obstacle::RepeatsVote => Rule::Stand,
        Obstacle::Lacked(_) => Rule::Propose,
        Obstacle::Halted(_) | Obstacle::EmptyDisk => Rule::Recover,
        Obstacle::NotServing | Obstacle::Behind => Rule::Serve,
        Obstacle::Unconfirmed { .. } => Rule::Join,
        _ => return None,
    })
}

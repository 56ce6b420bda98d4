//! The sentences for incidents. They read the world only for the names of clients.

mod answers;
mod clients;
mod election;
mod messages;
mod takeover;
mod writes;

use zablab_sim::check::Violation;
use zablab_sim::world::{End, World};
use zablab_store::base::{Order, ServerId};
use zablab_store::phrase::{Phrase, ToPhrase};

use super::caption::{Caption, SubjectNames, breach, recipe_phrase, z};
use super::describe::wire;
use super::guarantee;
pub(crate) use super::names::listed;
use crate::facts::incidents::{Incident, RefusedWrite, SenderState};
pub(crate) use election::{because, values};
pub(crate) use messages::described;

/// Appends the incidents to the sentence `lead`. Those that are alike share a sentence, which
/// names a few of them and counts the others.
pub(crate) fn told(lead: Option<Phrase>, mut all: Vec<&Incident>, world: &World) -> Phrase {
    all.order_by_key(|it| match it {
        Incident::OldNews(..) | Incident::Won(_) => 0,
        Incident::Breach { is_first, .. } => 3 - u8::from(*is_first),
        _ => 1,
    });
    let is_explained = all.iter().any(|it| {
        matches!(
            it,
            Incident::Discarded(_) | Incident::Breach { is_first: true, .. }
        )
    });
    let mut sentences = Vec::from_iter(lead);
    while let Some(&first) = all.first() {
        let mut alike = vec![all.remove(0)];
        alike.extend(all.extract_if(.., |it| it.is_like(first)));
        sentences.push(sentence(&alike, world));
        if let (Incident::Breach { violation, .. }, false) = (first, is_explained) {
            sentences.push(breach::what_phrase(&violation.what, world));
        }
    }
    let joined = sentences
        .into_iter()
        .reduce(|a, b| phrase!("{a} {b}", "{a}{b}"; a, b));
    joined.unwrap_or_default()
}

fn sentence(alike: &[&Incident], world: &World) -> Phrase {
    macro_rules! each {
        ($kind:pat => $part:expr) => {
            &Vec::from_iter(alike.iter().filter_map(|it| match it {
                $kind => Some($part),
                _ => None,
            }))
        };
    }
    match alike[0] {
        Incident::Struck(fault, _) => {
            messages::sentence(*fault, each!(Incident::Struck(_, it) => &**it), world)
        }
        Incident::SessionEnded(_) => {
            clients::session_ends(each!(Incident::SessionEnded(it) => it), world)
        }
        Incident::RefusedAgain(refusal) => clients::refused_again(refusal, world),
        Incident::WatchesRenewed(.., kind) => {
            clients::watches_renewed(each!(Incident::WatchesRenewed(id, ..) => *id), *kind, world)
        }
        Incident::LateNotification(gap) => clients::late_notification(gap),
        Incident::DiskFull(..) => disk_full(each!(Incident::DiskFull(id, it) => (*id, *it)), world),
        Incident::Discarded(_) => writes::sentence(each!(Incident::Discarded(it) => it)),
        Incident::BadAnswer(_) => answers::sentence(each!(Incident::BadAnswer(it) => it), world),
        Incident::BackupStopped(event) => Caption::Vault(event.clone()).phrase(),
        Incident::ClaimLost(client, running) => {
            recipe_phrase(&wire::name(End::Client(*client), world), running)
        }
        Incident::Stalled(wait) => wait.stalled(world),
        Incident::Won(victory) => election::sentence(victory, alike.len(), world),
        Incident::OldNews(end, state) => old_news(&names([*end], world).text, *state),
        Incident::Breach {
            violation,
            is_first: true,
        } => phrase!(
            "The guarantee {name} breaks. {what}",
            "{name}这项保证被破坏：{what}";
            name = name_of(violation), what = breach::what_phrase(&violation.what, world)
        ),
        Incident::Breach { .. } => {
            let all = each!(Incident::Breach { violation, .. } => violation);
            let all = Phrase::list(all.iter().map(|it| name_of(it)));
            phrase!("Also broken now: {all}.", "被破坏的保证还有{all}。"; all)
        }
        Incident::TwoLeaders(rivalry) => rivalry.sentence(),
        Incident::BackupStalled(stall) => stall.sentence(),
        Incident::RestoreFailed(restore) => restore.sentence(),
        Incident::Revived(revival) => revival.sentence(world),
        Incident::TimeoutRestarted(leader, _) => {
            let silent: &Vec<_> = each!(Incident::TimeoutRestarted(_, it) => *it);
            takeover::timeouts_restarted(*leader, silent, world)
        }
    }
}

fn name_of(violation: &Violation) -> Phrase {
    phrase!("“{it}”", "“{it}”"; it = guarantee::name(violation.property))
}

fn names(ends: impl IntoIterator<Item = End>, world: &World) -> SubjectNames {
    let mut ends = Vec::from_iter(ends);
    ends.order();
    ends.dedup();
    SubjectNames::of(&ends, world)
}

fn disk_full(all: &[(ServerId, RefusedWrite)], world: &World) -> Phrase {
    let who = names(all.iter().map(|(id, _)| End::Server(*id)), world);
    // A server that has failed to log a write is sent the same one again when it rejoins.
    let is_new = |at: &usize| all[..*at].iter().all(|it| it.1 != all[*at].1);
    let (writes, n) = ((0..all.len()).filter(is_new).count(), all.len());
    let is_repeated = (1..n).any(|at| all[..at].contains(&all[at]));
    let what = match all[0].1 {
        RefusedWrite::Record(_) if writes > 1 => {
            phrase!("{writes} writes", " {writes} 个写入"; writes)
        }
        RefusedWrite::Record(zxid) if is_repeated => {
            phrase!("{it} in {n} attempts", "写入 {it}，共 {n} 次"; it = z(zxid), n)
        }
        RefusedWrite::Record(zxid) => phrase!("{it}", "写入 {it}"; it = z(zxid)),
        RefusedWrite::Other if is_repeated => {
            phrase!("{n} attempts to write", " {n} 次写入尝试"; n)
        }
        RefusedWrite::Promise => phrase!(
            "the new epoch, so no promise is made",
            "保存新的 epoch，所以无法作出承诺"
        ),
        RefusedWrite::Other => phrase!("a write", "写入"),
    };
    phrase!(
        "The full {disk} of {who} {what}.", "{who} 的磁盘已满{disk}，拒绝{what}。";
        disk = who.pick("disk", "disks"), who = who.with("refuses", "refuse"), what
    )
}

fn old_news(who: &Phrase, state: SenderState) -> Phrase {
    match state {
        SenderState::Down => phrase!(
            "Meanwhile {who} has gone down.", "此时 {who} 已停机。"; who
        ),
        SenderState::NoLongerLeads => phrase!(
            "Meanwhile {who} has stopped leading.",
            "此时 {who} 已不是 Leader。"; who
        ),
        SenderState::Disconnected => phrase!(
            "Meanwhile {who} has left that server.", "此时{who}已经离开了这台服务器。"; who
        ),
    }
}

//! The sentences for the ACKEPOCHs that a leader compares with its own history.

use super::{LineContext, SubjectNames};
use crate::telling::moves::subject::MoveSubject;
use zablab_sim::world::End;
use zablab_store::base::Order;
use zablab_store::phrase::Phrase;

impl LineContext<'_> {
    pub(super) fn of_promises(&self, subject: &MoveSubject) -> Option<Phrase> {
        let (all, leader) = (&self.facts.promises, &self.actors.text);
        if matches!(subject, MoveSubject::Folded(_)) {
            return None;
        }
        let promise = all.iter().find(|it| it.is_newer()).or(all.first())?;
        if !promise.is_newer() && self.senders.is_plural {
            let mut counted: Vec<End> = all.iter().map(|it| End::Server(it.follower)).collect();
            counted.order();
            let counted = SubjectNames::of(&counted, self.world);
            return Some(phrase!(
                "Each ACKEPOCH has a currentEpoch and last zxid. By these, {who} not newer than {leader}, so {counts}.",
                "ACKEPOCH 带有 currentEpoch 和最后的 zxid。比较下来，{who} 不比 {leader} 新，承诺有效{counts}。";
                who = counted.with("is", "are"), leader,
                counts = counted.pick("its promise counts", "their promises count")
            ));
        }
        let [theirs, own] = promise.pairs();
        let is = match promise.is_newer() {
            true => phrase!("is", "比"),
            false => phrase!("is not", "不比"),
        };
        let result = match (promise.is_refused, promise.is_newer()) {
            (true, _) => phrase!("so it is refused", "所以被拒绝"),
            (false, true) => phrase!("yet its promise counts", "它的承诺却照样算数"),
            (false, false) => phrase!("so its promise counts", "所以它的承诺有效"),
        };
        Some(phrase!(
            "ACKEPOCH gives currentEpoch and last zxid: {follower} ({theirs}) {is} newer than {leader} ({own}), {result}.",
            "ACKEPOCH 带来 currentEpoch 和最后的 zxid：{follower}（{theirs}）{is} {leader}（{own}）新，{result}。";
            follower = promise.follower, theirs, is, leader, own, result
        ))
    }
}

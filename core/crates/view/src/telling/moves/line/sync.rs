//! The sentences for a DIFF, TRUNC or SNAP, with the zxids that the leader has compared.

use crate::facts::incidents::LeadersCopy;
use crate::telling::moves::facts::MoveFacts;
use crate::telling::moves::subject::MoveSubject;
use crate::words::caption::decision::{no_disk_log, truncation};
use crate::words::caption::{Caption, z};
use zablab_sim::protocol::Decision;
use zablab_sim::protocol::zab::sync_plan::{NoDiskLog, SyncMode, SyncReason};
use zablab_store::phrase::Phrase;

pub(super) fn of(subject: &MoveSubject, facts: &MoveFacts) -> Option<Phrase> {
    let MoveSubject::CatchUp(
        learner,
        Caption::Decided(leader, decision) | Caption::DecidedByHalf(leader, decision),
    ) = subject
    else {
        return None;
    };
    let Decision::PlannedSync { peer, plan, .. } = decision else {
        return None;
    };
    let (own, peer, last) = (*peer, z(*peer), z(plan.zxid));
    let compared = phrase!(
        "{learner} is at {peer}, and {leader} at {last}.",
        "{learner} 停在 {peer}，{leader} 已到 {last}。";
        learner, peer, leader, last
    );
    let why = match (plan.mode, plan.reason) {
        (SyncMode::Trunc, _) if facts.leaders_copy == Some(LeadersCopy::OpenProposal) => {
            return Some(phrase!(
                "{leader} has not committed {peer} yet. So {learner} must cut its log back to \
                 {last} (TRUNC), and is sent that write again.",
                "{leader} 还没有提交 {peer}，所以 {learner} 先把日志截断到 {last}（TRUNC），再重新接收它。";
                leader, peer, learner, last
            ));
        }
        (SyncMode::Trunc, _) if facts.leaders_copy == Some(LeadersCopy::Missing) => {
            let surplus = phrase!(
                "{learner} has {peer}, which {leader} does not have",
                "{learner} 多出 {leader} 没有的 {peer}"; learner, peer, leader
            );
            return Some(truncation(&surplus, plan));
        }
        // The caption of the decision says it all.
        (SyncMode::Trunc, _) | (_, SyncReason::UnknownEpoch { .. }) => return None,
        (SyncMode::Diff, _) => {
            return Some(phrase!(
                "{compared} So {leader} sends {missing} (DIFF).",
                "{compared}所以 {leader} 补发{missing}（DIFF）。";
                compared, leader,
                missing = match plan.count {
                    1 => phrase!("the missing write", "缺少的那次写入"),
                    n => phrase!("the {n} missing writes", "缺少的 {n} 次写入"; n),
                }
            ));
        }
        (_, SyncReason::Nothing) => phrase!(
            "{leader} is at {last}, but {learner} reports nothing to continue from",
            "{leader} 已到 {last}，{learner} 却报告没有可接续的日志";
            leader, last, learner
        ),
        (_, SyncReason::OtherEpoch { entry }) => phrase!(
            "{learner} has {peer} where {leader} has {entry}. TRUNC cannot cross epochs",
            "{learner} 有 {peer}，{leader} 的日志在这里却是 {entry}。TRUNC 不能跨越 epoch";
            learner, peer, leader, entry = z(entry)
        ),
        (_, SyncReason::TooOld { disk, .. }) => {
            let why = match (disk, facts.leaders_copy) {
                (NoDiskLog::BeginsLater, Some(LeadersCopy::Purged)) if !own.is_epoch_start() => {
                    phrase!(
                        "{leader} has purged its log of that time",
                        "{leader} 已经清理了那时的日志"; leader
                    )
                }
                _ => no_disk_log(*leader, own, disk),
            };
            phrase!("{compared} {why}", "{compared}{why}"; compared, why)
        }
        _ => return None,
    };
    Some(phrase!(
        "{why}, so {learner} gets a full copy (SNAP).",
        "{why}，所以 {learner} 需要全量同步（SNAP）。";
        why, learner
    ))
}

//! The two things that a job must show of a new backup: that it is of the running server, and that
//! it continues the vault's history.

use zablab_core::model::Zxid;

use super::check::{NodeCount, Snapshots};
use super::run::Job;
use super::srvr::Answer;
use crate::backup::breaks::Break;
use crate::backup::chain::{self, Chain, Presence};
use crate::backup::continuity::{self, ByLog, Outline};
use crate::backup::epoch;
use crate::backup::history::History;
use crate::backup::log_state::LogState;
use crate::backup::verdict::{Hex, HistoryVerdict, ServerVerdict, Verdict};

/// What the server said to `srvr` before the copy, and after it.
#[derive(Clone, Copy)]
pub struct Answers {
    pub before: Answer,
    pub after: Option<Answer>,
}

impl Answers {
    /// The answer whose node count a copy must have. A server reads its zxid and its count at two
    /// moments, so a busy one may count later writes. One that has fallen silent is not excused.
    pub fn to_count(self) -> Option<Answer> {
        let is_still = |it: Answer| (it.zxid, it.nodes) == (self.before.zxid, self.before.nodes);
        self.after.is_none_or(is_still).then_some(self.before)
    }

    fn all(self) -> impl Iterator<Item = Answer> {
        [self.before].into_iter().chain(self.after)
    }

    /// The last write of a chain that the server has applied. Its first answer is in the chain.
    fn confirmed_in(self, chain: &Chain) -> Zxid {
        let last = chain.last();
        let is_of_chain = |zxid: &Zxid| match *zxid > last {
            true => zxid.epoch() == last.epoch(),
            false => chain.presence(*zxid) == Presence::Held,
        };
        let later = self.after.map(|it| it.zxid).filter(is_of_chain);
        later
            .into_iter()
            .fold(self.before.zxid, Zxid::max)
            .min(last)
    }
}

/// All that is known of a backup that has just been copied.
pub struct Evidence<'a> {
    pub chain: &'a Chain<'a>,
    pub log: &'a LogState,
    pub snapshots: &'a Snapshots,
    /// `None` if the server was not asked, or did not answer.
    pub answers: Option<Answers>,
    /// Of the restored tree, at the zxid of [`Answers::to_count`].
    pub count: Option<NodeCount>,
}

/// Also returns the break that begins with this backup, if there is one.
pub fn judge(job: &Job, evidence: &Evidence) -> (Verdict, Option<Break>) {
    let history = History::of(&job.vault, &job.server.name);
    let verdict = |server, history| Verdict {
        server,
        history,
        compared_with: None,
    };
    let unknown = |server| (verdict(server, HistoryVerdict::Unknown), None);
    let server = server_verdict(job, &history, evidence);
    let mut verdict = verdict(server, HistoryVerdict::Begins);
    if verdict.has_failed() || evidence.log.lacks_writes() {
        return unknown(server);
    }
    let Some(older) = history.last_good().map(|it| Chain::to(&job.vault, it)) else {
        return (verdict, None);
    };
    verdict.compared_with = Some(older.id().clone());
    let begins = |why: String, is_accepted| Break {
        after: older.id().clone(),
        first: evidence.chain.id().clone(),
        why,
        is_accepted,
    };
    if let Some(zxid) = restored_since(job, &older, evidence.chain) {
        // A restored copy on another host may be a drill, while the real server goes on.
        let why = match job.is_on_new_host {
            true => format!("the server was restored to {zxid:#x} on another host"),
            false => format!("the server was restored to {zxid:#x}"),
        };
        return (verdict, Some(begins(why, !job.is_on_new_host)));
    }
    verdict.history = match continues(job, &history, &older, evidence.chain) {
        Ok(found) => found,
        Err(_) if server == ServerVerdict::Unanswered => HistoryVerdict::Departs,
        Err(why) => return (verdict, Some(begins(why, false))),
    };
    match evidence.answers.and_then(|it| lower_zxid(it, &history)) {
        Some(server) => unknown(server),
        None => (verdict, None),
    }
}

fn server_verdict(job: &Job, history: &History, evidence: &Evidence) -> ServerVerdict {
    let Some(answers) = evidence.answers else {
        return match job.setup.policy.server_check {
            true => ServerVerdict::Unanswered,
            false => ServerVerdict::NotAsked,
        };
    };
    let is_member = answers.all().all(|it| !it.is_standalone);
    let config = job.server.dirs.config.as_ref();
    let is_configured = config.is_some_and(|it| it.is_member);
    if !is_member && history.is_of_member().unwrap_or(is_configured) {
        return ServerVerdict::Standalone;
    }
    if evidence.log.lacks_writes() {
        return ServerVerdict::LacksWrites;
    }
    let other_count = match evidence.count.zip(answers.to_count()) {
        Some((count, answer)) => count.other_than(answer),
        // A busy server cannot be counted, and only a later snapshot can mend what a count found.
        None => history.other_count().and_then(|(zxid, verdict)| {
            let is_mended = evidence.snapshots.newest() >= Some(zxid);
            (job.setup.policy.restore_check && !is_mended).then_some(verdict)
        }),
    };
    match other_count {
        // The lower zxid is the plainer sign of a server that runs on other files.
        Some(other) => lower_zxid(answers, history).unwrap_or(other),
        None => ServerVerdict::Confirmed {
            zxid: Hex(answers.confirmed_in(evidence.chain)),
            is_member,
        },
    }
}

fn lower_zxid(answers: Answers, history: &History) -> Option<ServerVerdict> {
    let before = Some(answers.before.zxid).filter(|it| !it.is_epoch_start());
    let earlier = [history.confirmed(), history.confirmed().max(before)];
    answers.all().zip(earlier).find_map(|(answer, earlier)| {
        Some(ServerVerdict::LowerZxid {
            reported: Hex(answer.zxid),
            confirmed: Hex(earlier.filter(|it| answer.zxid < *it)?),
        })
    })
}

/// The zxid of a restore since `older`. Its note stays for good, so the epoch must show that it is
/// new.
fn restored_since(job: &Job, older: &Chain, newer: &Chain) -> Option<Zxid> {
    let (zxid, epoch) = job.server.restored?;
    let epoch_of = |chain: &Chain| epoch::of_backup(&job.vault, chain.tip());
    (epoch_of(older) < epoch && epoch <= epoch_of(newer)).then_some(zxid)
}

/// The error says how the history is broken.
fn continues(
    job: &Job,
    history: &History,
    older: &Chain,
    newer: &Chain,
) -> Result<HistoryVerdict, String> {
    let (vault, committed, progress) = (&job.vault, history.confirmed(), job.options.progress);
    match continuity::by_log(vault, older, newer, history.server_had()) {
        ByLog::Continues => return Ok(HistoryVerdict::Continues),
        ByLog::Contradicts(why) => return Err(why),
        ByLog::Unknown => {}
    }
    let is_too_large = [older, newer].map(|it| vault.too_long(it.tip()).is_some());
    let may_load = job.setup.policy.restore_check && is_too_large == [false; 2];
    let Some(Ok(new)) = may_load.then(|| Outline::load(vault, newer, progress)) else {
        return Ok(HistoryVerdict::NotCompared);
    };
    let mut earlier = chain::of_source(vault, &job.server.name);
    earlier.retain(|it| it.position < older.position && history.backups().any(|b| b == it.tip()));
    let chains = [older].into_iter().chain(earlier.iter().rev());
    match Outline::of_first_sound(vault, chains, progress) {
        Some((chain, old)) => {
            let why = new.contradiction(&old, chain.last(), committed);
            why.map_or(Ok(HistoryVerdict::Continues), Err)
        }
        None if job.server.has_end_of(vault, older) => Ok(HistoryVerdict::Continues),
        None => Err("no earlier backup is sound enough to be compared with it".to_owned()),
    }
}

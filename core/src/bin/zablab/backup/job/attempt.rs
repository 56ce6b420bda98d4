//! One backup of a job: it asks the server, copies, and checks the copy before that counts.

use zablab_core::model::Zxid;
use zablab_core::storage::backup::{
    BackupExtent, BackupId, BrokenReason, CopyOrder, Manifest, ManifestState, Way,
};
use zablab_core::storage::snapshot;

use super::check::{self, Checked, NodeCount, Snapshots};
use super::proof::{self, Answers, Evidence};
use super::report::TakenBackup;
use super::run::Job;
use super::setup;
use super::srvr::{self, Answer};
use crate::backup::breaks::Break;
use crate::backup::chain::{self, Chain};
use crate::backup::history::History;
use crate::backup::log_state::{CHECK_DIRECTORIES, LogState};
use crate::backup::source_dir::SourceDir;
use crate::backup::take::{self, Request};
use crate::backup::verdict::{Fault, HistoryVerdict, Verdict};
use crate::backup::{advice, fork, oldest};
use crate::output::CliError;

pub const WAY: Way = Way::Copy(CopyOrder::SnapshotFirst);

/// How a backup ended. Each text says what to do.
pub enum Outcome {
    Good(BackupId),
    /// It is in the vault, but has failed a check.
    Unconfirmed(String),
    GivenUp {
        why: String,
        may_retry: bool,
    },
}

pub struct Attempt<'a, 'o> {
    job: &'a mut Job<'o>,
    snapshots: Snapshots,
    /// What the server said before the copy.
    answer: Option<Answer>,
    /// Why that is unknown, although the policy asks for it.
    no_answer: Option<String>,
    /// Whether the job has waited in vain for that zxid to be logged.
    is_log_behind: bool,
}

fn ask(job: &Job) -> Result<Answer, String> {
    let mut verdicts = job
        .vault
        .catalog()
        .backups
        .iter()
        .flat_map(|it| &it.verdict);
    let has_answered = verdicts.any(|it| it.confirmed().is_some());
    srvr::answer(&setup::client_address(&job.server)?, has_answered)
}

impl<'a, 'o> Attempt<'a, 'o> {
    pub fn after_asking(job: &'a mut Job<'o>) -> Self {
        let snapshots = Snapshots::of(&job.server);
        let asked = job.setup.policy.server_check.then(|| ask(job)).transpose();
        let answer = asked.clone().unwrap_or_default();
        let reported = answer.map(|it| it.zxid);
        job.report.server_zxid = reported.map(|it| format!("{it:#x}"));
        // What a member writes on its own is no part of the ensemble's history.
        let is_member = History::of(&job.vault, &job.server.name).is_of_member() == Some(true);
        let write =
            answer.filter(|it| !it.zxid.is_epoch_start() && !(is_member && it.is_standalone));
        job.reported = job.reported.max(write.map(|it| it.zxid));
        let arrives = |zxid| check::wait_for_log(&job.server, &snapshots, zxid, job.options.wait);
        Self {
            is_log_behind: !reported.is_none_or(arrives),
            no_answer: asked.err(),
            job,
            snapshots,
            answer,
        }
    }

    /// A full backup begins early enough to have the zxid `reach_back`, or as early as it can.
    pub fn take(
        mut self,
        kind: BackupExtent,
        reach_back: Option<Zxid>,
    ) -> Result<Outcome, CliError> {
        let request = Request {
            options: &self.job.options.to_take(self.job.vault.dir()),
            kind,
            way: WAY,
            parent: None,
            oldest_snapshot: false,
        };
        let base = (kind == BackupExtent::Full).then(|| self.base(reach_back));
        let (base, is_early) = base.unwrap_or_default();
        let Job { vault, server, .. } = self.job;
        let mut source = server.files_to_copy()?;
        let mut copied = take::copy(&request, vault, server, &mut source, base)?;
        let answers = self.answer.map(|before| Answers {
            before,
            after: ask(self.job).ok(),
        });
        let (checked, count) = self.check(&copied.manifest, answers);
        let (mut inexact, mut wrong) = (None, None);
        match checked {
            Checked::Good => {}
            Checked::Inexact(why) => inexact = Some(why),
            Checked::Wrong(why) => wrong = Some(why),
            Checked::Differs(file) => wrong = Some(self.note_difference(&copied.manifest, &file)?),
        }
        if let Some(why) = wrong {
            copied.manifest.state = ManifestState::Broken(BrokenReason::FailedCheck(why.into()));
        }
        let (manifest, Job { vault, server, .. }) = (&copied.manifest, &*self.job);
        if let ManifestState::Broken(why) = &manifest.state {
            copied.finish(vault, server, None, None)?;
            let has_changed = self.snapshots != Snapshots::of(server);
            return Ok(Outcome::GivenUp {
                why: self.why_given_up(manifest, why, &source),
                may_retry: copied.is_resumed || has_changed || is_early,
            });
        }
        let log = self.log_state(manifest);
        let evidence = Evidence {
            chain: &Chain::to(vault, manifest),
            log: &log,
            snapshots: &self.snapshots,
            answers,
            count,
        };
        let (mut verdict, found) = proof::judge(self.job, &evidence);
        match found {
            // The job fails for that file anyway, and a later one finds the break again.
            Some(_) if vault.breaks_fault().is_some() => verdict.history = HistoryVerdict::Unknown,
            // This comes first, so that a killed job leaves no backup that hides a break.
            Some(found) => self.note_break(found)?,
            None => {}
        }
        let Job { vault, server, .. } = &*self.job;
        copied.finish(vault, server, Some(&log), Some(verdict.clone()))?;
        Ok(self.note_kept(manifest, &log, &verdict, inexact))
    }

    fn reported(&self) -> Option<Zxid> {
        self.answer.map(|it| it.zxid)
    }

    const fn can_confirm(&self) -> bool {
        self.answer.is_some() && !self.is_log_behind
    }

    /// The snapshot of a full backup, and whether an older one than usual was chosen.
    fn base(&self, reach_back: Option<Zxid>) -> (Option<Zxid>, bool) {
        let (server, may_load) = (&self.job.server, self.job.setup.policy.restore_check);
        let newest = self.snapshots.newest_unchanged(server);
        let early = reach_back
            .filter(|zxid| may_load && Some(*zxid) < newest)
            .and_then(|zxid| oldest::snapshot(server, zxid, &drop).ok()?)
            .filter(|zxid| Some(*zxid) < newest);
        // A restore can reach the reported zxid only from a snapshot that was finished by then.
        let usual = newest.filter(|_| self.can_confirm());
        (early.or(usual), early.is_some())
    }

    fn check(&self, backup: &Manifest, answers: Option<Answers>) -> (Checked, Option<NodeCount>) {
        let Job {
            vault,
            server,
            setup,
            options,
            ..
        } = &*self.job;
        let (chain, snapshots) = (Chain::to(vault, backup), &self.snapshots);
        let checked = match (vault.too_long(chain.root()), vault.too_long(backup)) {
            _ if !backup.is_whole() => Checked::Good,
            _ if self.can_confirm() && !snapshots.had_finished(backup) => {
                Checked::Wrong("Its snapshot is newer than the server's answer.".to_owned())
            }
            // Its files can still be copied back by hand.
            (Some(why), _) => Checked::Inexact(format!("{why}. Reduce the data.")),
            (None, Some(why)) => Checked::Wrong(why),
            _ if setup.policy.restore_check => {
                let zxid = answers.and_then(Answers::to_count).map(|it| it.zxid);
                return check::by_restore(vault, &chain, server, snapshots, zxid, options.progress);
            }
            _ => check::changed_file(vault, &chain).map_or(Checked::Good, Checked::Wrong),
        };
        (checked, None)
    }

    /// The earlier backups may be at fault, unless a SNAP since then can explain the difference.
    /// That takes an election, and a snapshot that they do not reach.
    fn note_difference(&mut self, backup: &Manifest, file: &str) -> Result<String, CliError> {
        let why = format!("The server's {file} leads to other data.");
        let zxid = snapshot::zxid_of(file);
        let root = Chain::to(&self.job.vault, backup).root().id.clone();
        let may_be_snap = |end: Zxid| end < zxid && end.epoch() < zxid.max(backup.zxid()).epoch();
        if backup.follows_zxid.is_some_and(|end| !may_be_snap(end)) {
            let (fault, setup) = (Fault::WrongData(why.clone()), &mut self.job.setup);
            if !setup.reported.contains(&*root) {
                setup.unreported.insert(root.to_string(), why.clone());
            }
            self.job.vault.amend(&root, |it| it.fault = Some(fault))?;
        }
        Ok(why)
    }

    /// A restore is the operator's answer to the breaks before it, too.
    fn note_break(&mut self, found: Break) -> Result<(), CliError> {
        self.job.vault.change_breaks(|all| {
            if found.is_accepted {
                all.accept_all();
            }
            all.breaks.retain(|it| it.first != found.first);
            all.breaks.push(found);
        })
    }

    fn why_given_up(&self, backup: &Manifest, why: &BrokenReason, source: &SourceDir) -> String {
        let id = &backup.id;
        if let Some(zxid) = self.reported().filter(|_| self.is_log_behind) {
            return format!("{id} was given up, as the log lacks {zxid:#x}. {CHECK_DIRECTORIES}");
        }
        match advice::next_step(backup, source, true) {
            Some(next) if backup.parent.is_none() => {
                format!("{id} was given up. {why} What to do: {next}.")
            }
            _ => format!("{id} was given up. {why}"),
        }
    }

    /// A transaction that the server has reported replaces what the other verbs infer from its
    /// directories. The start of an epoch says nothing about the log.
    fn log_state(&self, backup: &Manifest) -> LogState {
        let Job { vault, server, .. } = &*self.job;
        let chain = Chain::to(vault, backup);
        let is_confirmed =
            |zxid| check::has_zxid(vault, &chain, zxid) && self.snapshots.had_finished(backup);
        match self.reported() {
            Some(zxid) if !is_confirmed(zxid) => LogState::Behind(format!("{zxid:#x}")),
            Some(zxid) if !zxid.is_epoch_start() => match server.has_log() {
                true => LogState::Found,
                false => LogState::Empty,
            },
            _ => LogState::of_new(vault, &chain, server),
        }
    }

    fn note_kept(
        self,
        backup: &Manifest,
        log: &LogState,
        verdict: &Verdict,
        inexact: Option<String>,
    ) -> Outcome {
        let Job {
            vault,
            setup,
            report,
            ..
        } = self.job;
        let (id, chain) = (backup.id.clone(), Chain::to(vault, backup));
        report.taken.push(TakenBackup {
            id: id.clone(),
            zxid: format!("{:#x}", backup.zxid()),
            bytes: backup.bytes(),
        });
        // The failure of this job is the alarm for an inexact chain.
        let root = chain.root().id.to_string();
        if inexact.is_some() {
            setup.reported.insert(root);
        }
        let before = chain::of_source(vault, chain.source()).pop();
        if let Some(before) = before.filter(|_| verdict.is_in_history()) {
            let went_back = fork::went_back(vault, &before, &chain);
            // A break that nobody has accepted is the job's failure.
            let is_failure = vault.open_breaks().any(|it| it.first == id);
            let warning = went_back.or_else(|| gap(&before, &chain));
            report.warnings.extend(warning.filter(|_| !is_failure));
        }
        if verdict.history == HistoryVerdict::NotCompared {
            report
                .not_checked
                .push("whether the history goes on across a gap, so the chain before it stays");
        }
        let refuted = (verdict.in_words().zip(verdict.server.advice()))
            .map(|(why, next)| format!("{id} {why}. {next}"));
        let failure = refuted
            .or(log.warning(&id).filter(|_| log.lacks_writes()))
            .or(inexact.map(|why| format!("{id}: {why}")))
            .or((self.no_answer).map(|why| format!("{id} may lack writes, because {why}")));
        failure.map_or(Outcome::Good(id), Outcome::Unconfirmed)
    }
}

fn gap(before: &Chain, new: &Chain) -> Option<String> {
    let (after, first) = (before.last(), new.first());
    (after.next() < first && new.links.len() == 1).then(|| {
        format!(
            "no backup restores a point between {after:#x} and {first:#x}, because the server has \
             purged that log or got a SNAP. If it purges, run the job more often, or raise \
             autopurge.snapRetainCount"
        )
    })
}

//! `backup run`: takes the backups that are due, and prunes if they are good.

use std::mem;

use zablab_core::model::Zxid;
use zablab_core::storage::backup::{BackupExtent, BackupId};

use super::attempt::{Attempt, Outcome, WAY};
use super::expiry::{self, Expiry};
use super::identity;
use super::report::Report;
use super::setup::{self, Member, Setup};
use crate::args::JobOptions;
use crate::backup::chain::Chain;
use crate::backup::failures::ends_at;
use crate::backup::judgement::Doubt;
use crate::backup::retention::ages_ms;
use crate::backup::server::Server;
use crate::backup::take::now_ms;
use crate::backup::vault::VaultDir;
use crate::backup::verdict::{Fault, Hex};
use crate::backup::{chain, removal};
use crate::output::CliError;
use crate::server_files::data_dir::CONTENT_MAX;

const HOUR_MS: i64 = 3_600_000;
/// An election or a purge during the copy spoils it, and they may come one after the other.
const FULL_TRIES: u32 = 3;

/// Returns true if the vault now has a checked backup of the server's last write.
pub fn run(options: &JobOptions) -> Result<bool, CliError> {
    let (mut vault, saved) = Setup::lock_vault(&options.vault)?;
    let dir = vault.dir().to_owned();
    let server = setup::locate(&saved.config, &dir)?;
    let mut setup = saved.clone();
    setup.member = Member::of(&server);
    setup.follow(&server);
    let is_on_new_host = !mem::take(&mut setup.has_moved) && setup.member.host != saved.member.host;
    let is_same_member = setup.member.myid == saved.member.myid && {
        server.claim(&mut vault, &setup.earlier_sources)?;
        !is_on_new_host
            || identity::continues_the_vault(&vault, &server, saved.policy.restore_check)
    };
    if !is_same_member {
        let why = format!(
            "it was set up for {}, and this is {}. Give each member a vault of its own or, if \
             this one has moved, run `zablab backup init --moved`",
            saved.member, setup.member
        );
        return Err(ends_at(&dir, &why));
    }
    let mut job = Job {
        options,
        vault,
        setup,
        server,
        is_on_new_host,
        suspect: None,
        reported: None,
        report: Report {
            not_checked: saved.policy.not_checked(),
            ..Report::default()
        },
    };
    let done = job.carry_out();
    let noted = match job.setup == saved {
        true => Ok(()),
        false => job.setup.write(&dir),
    };
    job.report.why = match done.and_then(|failure| noted.map(|()| failure)) {
        Ok(failure) => failure,
        Err(CliError::NoSpace(_)) => Some(format!(
            "no space is left in {}. Make room on its volume; to need less, then lower \
             --keep-days with `zablab backup init`",
            dir.display()
        )),
        Err(CliError::Input(why)) if !job.report.taken.is_empty() => Some(why),
        Err(error) => return Err(error),
    };
    job.report.print(options.json)?;
    Ok(job.report.why.is_none())
}

pub struct Job<'a> {
    pub options: &'a JobOptions,
    pub vault: VaultDir,
    pub setup: Setup,
    pub server: Server,
    pub report: Report,
    /// Whether the host's name has changed since the last job, and nobody has announced that.
    pub is_on_new_host: bool,
    /// The highest zxid of a write that the server has reported before a copy.
    pub reported: Option<Zxid>,
    /// The end of the chain that could not be continued.
    suspect: Option<BackupId>,
}

impl Job<'_> {
    /// Returns why the job has failed, if it has.
    fn carry_out(&mut self) -> Result<Option<String>, CliError> {
        let doubt = self.vault.catalog_fault().map(Doubt::OrderUnknown);
        let has_order = doubt.is_none();
        self.report.warnings.extend(doubt.map(|it| it.to_string()));
        self.report
            .warnings
            .extend(setup::without_log(&self.server));
        let outcome = self.back_up_with_room();
        self.note_not_copied();
        let (checked, failure) = match (outcome?, self.open_break()) {
            (Outcome::Good(id), None) => (Some(id), None),
            (Outcome::Good(_), failure) => (None, failure),
            (Outcome::Unconfirmed(why) | Outcome::GivenUp { why, .. }, also) => {
                self.report.warnings.extend(also);
                (None, Some(why))
            }
        };
        let due = expiry::next_to_check(&self.vault, &self.setup);
        self.setup.last_checked.clone_from(&due);
        let expiry = Expiry::new(
            &self.vault,
            &self.setup,
            checked.as_ref(),
            self.options.progress,
        );
        let repaired = expiry.look_for_damage(self.suspect.as_ref(), due.as_ref());
        let removed = match checked.is_some() && has_order {
            true => expiry.prune(false),
            false => Ok(Vec::new()),
        };
        self.setup.unreported = expiry.into_bad();
        self.note_removed(removed?);
        let newest = checked.as_ref().and_then(|it| self.vault.get(it));
        let newest = newest.map(|it| Chain::to(&self.vault, it).root().id.clone());
        for sound in repaired.iter().chain(&newest) {
            self.forget_damage(sound)?;
        }
        self.store_faults()?;
        Ok(failure.or_else(|| self.alarm(&checked?)))
    }

    /// The failure for a break that nobody has accepted.
    fn open_break(&self) -> Option<String> {
        let Some(found) = self.vault.open_breaks().next() else {
            return self.vault.breaks_fault().cloned();
        };
        let dir = self.vault.dir().to_string_lossy();
        Some(format!(
            "{found}. Check that the server has its own volumes and data; if that is lost, \
             restore {}. If its data is as you want it, run `zablab backup accept {}`",
            found.after,
            shlex::try_quote(&dir).expect("a path has no NUL")
        ))
    }

    /// Tells later restores that the server had more than the newest backup. The job has failed
    /// then, perhaps for lack of space, so another error would only hide the first.
    fn note_not_copied(&mut self) {
        let newest = chain::of_source(&self.vault, &self.server.name).pop();
        let behind = newest.filter(|it| Some(it.last()) < self.reported);
        if let Some(id) = behind.map(|it| it.id().clone()) {
            let zxid = self.reported;
            let _ = self.vault.amend(&id, |it| {
                it.not_copied = zxid.max(it.not_copied.map(|it| it.0)).map(Hex);
            });
        }
    }

    /// Lets the other verbs know which chains are bad, because they do not read the setup.
    fn store_faults(&mut self) -> Result<(), CliError> {
        let Self { vault, setup, .. } = self;
        for id in setup.reported.iter().chain(setup.unreported.keys()) {
            if vault.entry(id).is_none_or(|it| it.fault.is_some()) {
                continue;
            }
            let fault = match setup.unreported.get(id) {
                Some(why) => Some(Fault::Unusable(why.clone())),
                None => expiry::fault_of_reported(vault, setup, id),
            };
            if fault.is_some() {
                vault.amend(id, |it| it.fault = fault)?;
            }
        }
        Ok(())
    }

    /// Lets a chain count again whose files the operator has repaired.
    fn forget_damage(&mut self, full: &BackupId) -> Result<(), CliError> {
        if !matches!(self.vault.fault(full), Some(Fault::Unusable(_))) {
            return Ok(());
        }
        self.setup.reported.remove(&**full);
        self.setup.unreported.remove(&**full);
        self.vault.amend(full, |it| it.fault = None)
    }

    fn reload(&mut self) -> Result<(), CliError> {
        self.vault.reload()?;
        let earlier = &self.setup.earlier_sources;
        self.server.claim(&mut self.vault, earlier)
    }

    fn back_up_with_room(&mut self) -> Result<Outcome, CliError> {
        let outcome = self.back_up();
        if !matches!(outcome, Err(CliError::NoSpace(_))) {
            return outcome;
        }
        self.reload()?;
        let expiry = Expiry::new(&self.vault, &self.setup, None, self.options.progress);
        let removed = expiry.prune(true)?;
        self.setup.unreported = expiry.into_bad();
        self.note_removed(removed);
        self.reload()?;
        let outcome = self.back_up();
        // A full backup that does not fit would otherwise keep the room of the next increments.
        if matches!(outcome, Err(CliError::NoSpace(_))) {
            self.reload()?;
            let own = self
                .vault
                .backups()
                .filter(|it| it.source == self.server.name);
            for unfinished in own.filter(|it| !it.is_whole()) {
                removal::remove(&self.vault, &unfinished.id)?;
            }
        }
        outcome
    }

    /// A full backup reaches back only to the server's newest snapshot, so an increment comes first
    /// even if a full backup is due.
    fn back_up(&mut self) -> Result<Outcome, CliError> {
        let mut reach_back = None;
        if let Some(chain) = chain::of_source(&self.vault, &self.server.name).pop() {
            let (end, last) = (chain.id().clone(), chain.last());
            let outcome = match self.vault.links(chain.tip()) {
                Ok(_) => self.take(BackupExtent::Incremental, None)?,
                Err(why) => Outcome::GivenUp {
                    why: why.to_string(),
                    may_retry: false,
                },
            };
            if let Outcome::GivenUp { why, .. } = outcome {
                (self.report.replaced, self.suspect) = (Some(why), Some(end));
                reach_back = Some(last);
            } else if !self.is_full_due() {
                return Ok(outcome);
            }
        }
        for _ in 1..FULL_TRIES {
            match self.take(BackupExtent::Full, reach_back.take())? {
                Outcome::GivenUp {
                    may_retry: true, ..
                } => {}
                outcome => return Ok(outcome),
            }
        }
        self.take(BackupExtent::Full, None)
    }

    fn take(&mut self, kind: BackupExtent, reach_back: Option<Zxid>) -> Result<Outcome, CliError> {
        let outcome = Attempt::after_asking(self).take(kind, reach_back)?;
        self.reload()?;
        Ok(outcome)
    }

    fn is_full_due(&self) -> bool {
        let (vault, source, now) = (&self.vault, &self.server.name, now_ms());
        let Some(chain) = chain::of_source(vault, source).pop() else {
            return true;
        };
        let full = chain.root();
        // The age by the clock is too low once that has been set back.
        let counted = ages_ms(vault, source, now).get(&*full.id).copied();
        let age = counted
            .unwrap_or(0)
            .max(now.saturating_sub(full.started_ms));
        // Without the margin, a job that starts a second early would put it off by a whole run.
        let period = i64::from(self.setup.policy.full_every_hours) * HOUR_MS;
        let bytes = chain.links.iter().map(|it| it.bytes());
        age >= period - HOUR_MS / 12
            || matches!(
                vault.fault(&full.id),
                Some(Fault::WrongData(_) | Fault::Unexplained)
            )
            || nears_limit(full.bytes(), bytes.fold(0, u64::saturating_add))
            || vault
                .interrupted(BackupExtent::Full, WAY, source, None)
                .is_some()
    }

    fn note_removed(&mut self, removed: Vec<BackupId>) {
        for id in removed {
            self.setup.reported.remove(&*id);
            self.setup.unreported.remove(&*id);
            self.report.removed.push(id);
        }
    }

    fn alarm(&mut self, checked: &BackupId) -> Option<String> {
        let bad = mem::take(&mut self.setup.unreported);
        let each = bad
            .iter()
            .map(|(name, why)| format!("{name} ({})", why.trim_end_matches('.')));
        let each = Vec::from_iter(each).join(", ");
        self.setup.reported.extend(bad.into_keys());
        (!each.is_empty()).then(|| {
            format!(
                "{checked} is good, but these earlier backups are not: {each}. If you need them, \
                 get them from a copy, or use another member's. This alarm comes only once"
            )
        })
    }
}

/// Whether the increments fill three quarters of the room that their full backup leaves.
fn nears_limit(full_bytes: u64, chain_bytes: u64) -> bool {
    let room = CONTENT_MAX.checked_sub(full_bytes);
    room.is_some_and(|room| chain_bytes.saturating_sub(full_bytes) > room / 4 * 3)
}

#[cfg(test)]
mod tests {
    use super::nears_limit;

    #[test]
    fn a_large_full_backup_alone_does_not_call_for_the_next() {
        const MIB: u64 = 1 << 20;
        assert!(!nears_limit(MIB, 3_000 * MIB) && nears_limit(MIB, 3_100 * MIB));
        assert!(!nears_limit(4_000 * MIB, 4_050 * MIB) && nears_limit(4_000 * MIB, 4_080 * MIB));
        assert!(!nears_limit(5_000 * MIB, 6_000 * MIB));
    }
}

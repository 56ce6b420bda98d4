//! Hashes imported disks and runs ZooKeeper's recovery on them, a chunk of one disk per call.
//!
//! `Digesting` turns the files of a disk into an `Image` with a SHA-256 hash. `Recovering` then yields the verdict on whether a
//! server could start from that image.

use std::collections::VecDeque;
use std::fmt;
use std::sync::Arc;

use super::servers::ImportedFiles;
use super::sorting::SortedFiles;
use super::{ImportView, Purpose};
use zablab_sim::protocol::{Config, Profile, Switch};
use zablab_store::storage::judge::{Judgement, RestoreNote};
use zablab_store::storage::{Content, Digesting, Image, RecoverOptions, Recovering};
use zablab_view::import::{ImportVerdictView, ImportedDiskView};

/// An imported disk that has been hashed.
#[derive(Clone, Debug)]
pub(super) struct HashedDisk {
    pub(super) image: Arc<Image>,
    restore: Option<RestoreNote>,
}

/// Imported disks that are being hashed and run through recovery, to find out whether a server could start from each.
#[derive(Debug)]
pub(super) struct Judging {
    pub(super) goal: Purpose,
    /// False if the disks are only judged again, by the rules of another release.
    pub(super) is_new: bool,
    /// The disks that have been hashed, with their verdicts so far.
    pub(super) view: ImportView,
    /// The files of the hashed disks, in the same order as in `view`.
    pub(super) disks: Vec<HashedDisk>,
    /// The disks that have not been hashed yet.
    raw: VecDeque<ImportedFiles>,
    now: Option<JudgingPhase>,
    /// The number of bytes processed so far.
    pub(super) done: u64,
    /// The total number of bytes to process.
    pub(super) total: u64,
}

impl Clone for Judging {
    /// The partial work on the current disk is not cloned, so the clone starts that disk again.
    fn clone(&self) -> Self {
        Self {
            goal: self.goal.clone(),
            view: self.view.clone(),
            disks: self.disks.clone(),
            raw: self.raw.clone(),
            now: None,
            ..*self
        }
    }
}

/// The work in progress.
enum JudgingPhase {
    /// Hashing the first disk in `raw`.
    Digest(Box<Digesting>),
    /// Recovering the disk with this index.
    Recover(usize, Box<Recovering>),
}

impl fmt::Debug for JudgingPhase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Digest(..) => "Digest",
            Self::Recover(..) => "Recover",
        })
    }
}

/// Returns the recovery options of a release.
fn rules(profile: Profile) -> RecoverOptions {
    RecoverOptions {
        window: 0,
        ..release(profile).recover_options()
    }
}

/// Returns the default configuration of a ZooKeeper release.
pub(super) fn release(profile: Profile) -> Config {
    Config {
        profile,
        switches: profile.switches(),
        ..Config::default()
    }
}

impl Judging {
    /// Starts hashing and recovering newly imported files.
    pub(super) fn new(found: SortedFiles, profile: Profile) -> Self {
        let files = found.disks.iter().flat_map(|disk| disk.files.values());
        let passes = if found.goal == Purpose::Show { 2 } else { 1 };
        Self {
            total: passes * files.map(Content::data_end).sum::<u64>(),
            goal: found.goal,
            is_new: true,
            view: ImportView {
                profile,
                disks: Vec::new(),
                notes: found.notes,
                plan: plan(found.disks.len()),
            },
            disks: Vec::new(),
            raw: found.disks.into(),
            now: None,
            done: 0,
        }
    }

    /// Starts recovering the same disks again, by the rules of another ZooKeeper release.
    pub(super) fn again(shown: &ImportView, disks: &[HashedDisk], profile: Profile) -> Self {
        let files = disks.iter().flat_map(|disk| disk.image.files().values());
        let mut view = shown.clone();
        view.profile = profile;
        view.disks.iter_mut().for_each(|disk| disk.verdict = None);
        Self {
            total: files.map(Content::data_end).sum(),
            view,
            is_new: false,
            disks: disks.to_vec(),
            ..Self::new(SortedFiles::default(), profile)
        }
    }

    /// Processes about this many bytes. Returns true when all disks are done.
    pub(super) fn advance(&mut self, bytes: u64) -> bool {
        if self.now.is_none() {
            self.now = self.begin();
            return self.now.is_none();
        }
        self.done += bytes;
        let finished = match &mut self.now {
            Some(JudgingPhase::Digest(work)) => work.advance(bytes),
            Some(JudgingPhase::Recover(_, work)) => work.advance(bytes),
            None => false,
        };
        match self.now.take_if(|_| finished) {
            Some(JudgingPhase::Digest(work)) => {
                let raw = self.raw.pop_front().unwrap_or_default();
                let myid = raw.number().and_then(|number| u8::try_from(number).ok());
                let image = work.finish();
                self.view.disks.push(ImportedDiskView::of(&image, myid));
                self.disks.push(HashedDisk {
                    image: Arc::new(image),
                    restore: raw.restore,
                });
            }
            Some(JudgingPhase::Recover(at, work)) => {
                let resume = self.view.profile.switches().on(Switch::ResumeSync);
                let (disk, recovery) = (&self.disks[at], work.finish());
                let judgement = Judgement::of(&*disk.image, disk.restore, &recovery, resume);
                let verdict = ImportVerdictView::of(&disk.image, &recovery, &judgement);
                self.view.disks[at].verdict = Some(verdict);
            }
            None => {}
        }
        false
    }

    /// Starts hashing or recovering the next disk. All disks are hashed first. Recovery is run only if its verdicts will be
    /// shown to the user.
    fn begin(&mut self) -> Option<JudgingPhase> {
        if let Some(disk) = self.raw.front() {
            let work = Digesting::new(&disk.name, disk.files.clone());
            return Some(JudgingPhase::Digest(Box::new(work)));
        }
        if self.goal != Purpose::Show {
            return None;
        }
        let at = self.view.disks.iter().position(|it| it.verdict.is_none())?;
        let work = Recovering::new(&*self.disks[at].image, &rules(self.view.profile));
        Some(JudgingPhase::Recover(at, Box::new(work)))
    }
}

/// Returns the default assignment of disks to servers: one server for each disk, and at least three servers.
fn plan(disks: usize) -> Vec<Option<usize>> {
    let servers = disks.max(3);
    (0..servers).map(|i| (i < disks).then_some(i)).collect()
}

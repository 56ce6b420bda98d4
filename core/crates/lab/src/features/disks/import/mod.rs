//! Imports real disks: reads their files, groups them by server, recovers them, and starts an ensemble from them.
//!
//! The front end calls `Lab::begin_import`, passes in files chunk by chunk, and calls `Lab::end_import`. `Lab::work`
//! then hashes and recovers the disks, and `Lab::imported` returns the report. `Action::Judge` repeats the recovery by the rules
//! of another release, and `Action::UseDisks` runs a new script that loads the disks.
//!
//! The current run does not change until the disks are used. The caller learns after each chunk whether to continue, because an
//! import may be cancelled or exceed a limit.
//!
//! `sorting` assigns files to servers, `servers` merges separate log directories and checks ids,
//! `judging` hashes and recovers the disks, `opened` draws one of them, and `adopt` writes the
//! script of the new ensemble.

mod adopt;
mod judging;
mod opened;
mod servers;
mod sorting;

use std::sync::Arc;

use zablab_script::scenario::Images;
use zablab_sim::protocol::Profile;
use zablab_store::base::Text;
use zablab_store::storage::FileEvent;
use zablab_view::import::ImportedDiskView;
use zablab_view::stage::Shot;

use self::judging::{HashedDisk, Judging};
pub use self::opened::OpenedDisk;
use self::sorting::{Refused, Sorting};
use crate::base::notice::{CurrentNotice, NoticeKind};
use crate::base::work::{Work, WorkKind};

/// The release that judges real files until the user names one, on the page and on the command
/// line. The exit codes of the command line depend on it, so it must stay the same.
pub const USUAL_RELEASE: Profile = Profile::V3_8_0;

/// Converts a work budget in simulation steps into bytes: hashing or recovering this many bytes counts as one step.
const BYTES_A_STEP: u64 = 1 << 10;

/// Identifies an import, so that the code that reads its files notices when it has been cancelled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ImportId(u64);

/// Why the front end could not read an imported file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unread {
    /// The browser could not read the file.
    File,
    /// The file was expected to be gzip, but has another format or is damaged.
    Gzip,
}

/// The imported disks, as a panel shows them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportView {
    /// The release whose recovery rules were applied.
    pub profile: Profile,
    /// The disks, sorted by the server id in their `myid` file and then by name.
    pub disks: Vec<ImportedDiskView>,
    /// Notes on which files were left out and which directories were joined.
    pub notes: Vec<Text>,
    /// For each server, the index of the disk that it would get.
    pub plan: Vec<Option<usize>>,
}

/// The imported disks, and the import in progress.
#[derive(Clone, Debug, Default)]
pub(crate) struct Imports {
    begun: u64,
    reading: Option<IncomingFiles>,
    judging: Option<Judging>,
    shown: Option<Arc<ImportView>>,
    /// The files of the disks in `shown`.
    disks: Vec<HashedDisk>,
    opened: Option<OpenedDisk>,
    /// The picture of all disks, from which each is opened.
    still: Option<Shot>,
    /// The disks that were imported in order to restore a saved run.
    restored: Images,
}

/// What the imported files are for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
enum Purpose {
    /// The user wants to look at the disks in the import panel.
    #[default]
    Show,
    /// The disks came with this script, which will be run and loads them.
    Run(String),
    /// The disks are needed to restore this saved run.
    Restore(String),
}

/// An import whose files are still arriving.
#[derive(Clone, Debug)]
struct IncomingFiles {
    id: ImportId,
    total: u64,
    done: u64,
    goal: Purpose,
    sorting: Sorting,
}

/// A script or a saved run that loads the disks of a finished import. The caller has to run it.
pub(crate) enum Imported {
    /// A script that came with its disks, and notes on what was left out.
    Script(String, Images, Vec<Text>),
    /// The text of a saved run.
    SavedRun(String),
}

/// A handle through which the front end passes in the files of one import. Its methods return false once the import has been
/// cancelled or has failed, so that the caller can stop reading.
pub(crate) struct ImportHandle<'a> {
    imports: &'a mut Imports,
    status: &'a mut CurrentNotice,
    id: ImportId,
}

impl Imports {
    /// Cancels any running import, and starts a new one of about `total` bytes. If `saved` is given, the disks are imported to
    /// restore that saved run.
    pub(crate) fn begin(
        &mut self,
        status: &mut CurrentNotice,
        total: u64,
        saved: Option<String>,
    ) -> ImportId {
        status.set_notice(None);
        status.mark_changed();
        self.begun += 1;
        (self.judging, self.opened) = (None, None);
        let id = ImportId(self.begun);
        self.reading = Some(IncomingFiles {
            id,
            total,
            done: 0,
            goal: saved.map_or(Purpose::Show, Purpose::Restore),
            sorting: Sorting::default(),
        });
        id
    }

    pub(crate) const fn upload<'a>(
        &'a mut self,
        status: &'a mut CurrentNotice,
        id: ImportId,
    ) -> ImportHandle<'a> {
        ImportHandle {
            imports: self,
            status,
            id,
        }
    }

    pub(crate) fn wants_file(path: &str) -> bool {
        sorting::belongs(path)
    }

    pub(crate) fn view(&self) -> Option<Arc<ImportView>> {
        self.shown.clone()
    }

    pub(crate) const fn is_busy(&self) -> bool {
        self.reading.is_some() || self.judging.is_some()
    }

    pub(crate) const fn is_judging(&self) -> bool {
        self.judging.is_some()
    }

    /// Cancels the running import. Disks that were imported earlier are kept.
    pub(crate) fn stop(&mut self) {
        (self.reading, self.judging) = (None, None);
    }

    pub(crate) fn close(&mut self) {
        self.stop();
        (self.shown, self.disks) = (None, Vec::new());
        (self.opened, self.still) = (None, None);
    }

    /// Recovers the imported disks again, by the rules of another ZooKeeper release.
    pub(crate) fn judge(&mut self, profile: Profile) {
        if let Some(shown) = &self.shown {
            self.judging = Some(Judging::again(shown, &self.disks, profile));
        }
    }

    pub(crate) fn progress(&self) -> Option<Work> {
        let (kind, done, total) = match (&self.reading, &self.judging) {
            (Some(reading), _) => (WorkKind::Read, reading.done, reading.total),
            (None, Some(judging)) => (WorkKind::Recover, judging.done, judging.total),
            (None, None) => return None,
        };
        let kib = |bytes: u64| u32::try_from(bytes >> 10).unwrap_or(u32::MAX);
        Some(Work {
            kind,
            line: kib(done.min(total)),
            lines: kib(total).max(1),
            steps: 0,
            now_us: 0,
        })
    }

    /// Hashes or recovers the next slice of the disks. When all are done, returns the script or saved run that came with them, if
    /// any.
    pub(crate) fn advance(&mut self, status: &mut CurrentNotice, steps: u64) -> Option<Imported> {
        let mut judging = self.judging.take()?;
        status.mark_changed();
        if !judging.advance(steps.saturating_mul(BYTES_A_STEP)) {
            self.judging = Some(judging);
            return None;
        }
        let named = adopt::by_name(judging.disks.iter().map(|disk| &disk.image));
        match judging.goal {
            Purpose::Show => {
                self.shown = Some(Arc::new(judging.view));
                (self.disks, self.still) = (judging.disks, None);
                let opened = self.opened.take().map(|it| it.index);
                self.open(opened.or(judging.is_new.then_some(0)));
                None
            }
            Purpose::Run(script) => Some(Imported::Script(script, named, judging.view.notes)),
            Purpose::Restore(saved) => {
                self.restored = named;
                Some(Imported::SavedRun(saved))
            }
        }
    }
}

impl ImportHandle<'_> {
    pub(crate) fn leave_out(&mut self, path: &str) -> bool {
        self.read(|reading| {
            reading.sorting.leave_out(path);
            Ok(())
        })
    }

    /// Adds the header of a new file, or some bytes of the current file.
    pub(crate) fn piece(&mut self, piece: FileEvent<'_>) -> bool {
        self.read(|reading| match piece {
            FileEvent::File { path, len } => reading.sorting.file(path, len),
            FileEvent::Bytes { offset, bytes } => reading.sorting.bytes(offset, bytes),
        })
    }

    /// Adds bytes to the current file like [`Self::piece`], and also counts them towards the import's progress.
    pub(crate) fn bytes(&mut self, offset: u64, bytes: &[u8]) -> bool {
        self.read(|reading| {
            reading.done += bytes.len() as u64;
            reading.sorting.bytes(offset, bytes)
        })
    }

    pub(crate) fn add_progress(&mut self, bytes: u64) -> bool {
        self.read(|reading| {
            reading.done += bytes;
            Ok(())
        })
    }

    pub(crate) fn fail(&mut self, name: &str, why: Unread) {
        self.read(|_| Err(Refused::Unread(name.to_owned(), why)));
    }

    pub(crate) fn refuse_archive(&mut self, name: &str, why: Text) {
        self.read(|_| Err(Refused::Archive(name.to_owned(), why)));
    }

    /// Reports that all files have been read, and starts hashing and recovering the disks.
    pub(crate) fn end(&mut self) {
        let Some(reading) = self.imports.reading.take_if(|it| it.id == self.id) else {
            return;
        };
        self.status.mark_changed();
        match reading.sorting.finish(reading.goal) {
            Ok(found) => {
                let profile = self.imports.shown.as_ref().map(|shown| shown.profile);
                let profile = profile.unwrap_or(USUAL_RELEASE);
                self.imports.judging = Some(Judging::new(found, profile));
            }
            Err(refused) => self.refuse(&refused),
        }
    }

    /// Like [`Self::end`], with notes for the user. They are shown with the imported disks, or with the error if there are no
    /// disks.
    pub(crate) fn end_with(&mut self, notes: Vec<Text>) {
        if !self.read(|_| Ok(())) {
            return;
        }
        self.end();
        if let Some(judging) = &mut self.imports.judging {
            judging.view.notes.splice(0..0, notes);
        } else if let Some(notice) = self.status.take_notice() {
            let all = notes.into_iter().chain([notice.text]);
            self.status.say(notice.kind, Text::joined(all, " ", ""));
        }
    }

    fn read(&mut self, act: impl FnOnce(&mut IncomingFiles) -> Result<(), Refused>) -> bool {
        let Some(reading) = self.imports.reading.as_mut().filter(|it| it.id == self.id) else {
            return false;
        };
        let done = act(reading);
        self.status.mark_changed();
        if let Err(refused) = &done {
            self.refuse(refused);
        }
        done.is_ok()
    }

    fn refuse(&mut self, refused: &Refused) {
        self.imports.stop();
        let kind = match refused {
            Refused::Limit(_) => NoticeKind::Limit,
            _ => NoticeKind::Refused,
        };
        self.status.say(kind, refused.text());
    }
}

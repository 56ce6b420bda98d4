//! Reads dropped or picked files in pieces and passes them to the lab. Nothing leaves the browser.
//!
//! ```text
//!   picked ──► paths and files ──► kind ─┬─► a file of a server ───────────────────► lab.import_bytes
//!                                        ├─► tar, zip ──► inflate ──► its members ──► lab.import_piece
//!                                        └─► anything else ──► a note (see `words`)
//! ```
//! After every piece the lab says whether to continue. It stops when a limit is reached or the user presses Stop. The
//! browser can render between two pieces.

mod inflate;
mod kind;
mod picked;
mod tar;
mod words;
mod zip;

use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;

use js_sys::Uint8Array;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Blob;
use yew::Callback;
use zablab_lab::{Action, FileEvent, ImportId, Lab, Unread};
use zablab_view::Text;

use self::inflate::Inflating;
use self::kind::UploadKind;
use self::words::Skipped;
use super::dropped::Dropped;
use crate::browser::saved_run;
use crate::browser::scheduler::now_ms;

pub(super) use self::kind::{HEAD, is_archive, is_named_like_archive};
pub use self::picked::Picked;
pub(super) use self::words::Skips;
pub(crate) use self::zip::paths_in_zip;

/// How many bytes are read at once: few enough not to delay an animation frame.
const PIECE: u64 = 256 << 10;
/// Milliseconds between two progress updates.
const TELL_MS: f64 = 100.0;

/// Imports files as servers' disks, or as a script. `on_progress` is called at intervals and at the
/// end.
pub(crate) fn read(lab: &Rc<RefCell<Lab>>, dropped: Dropped, on_progress: Callback<()>) {
    let (lab, Dropped { files, skips, .. }) = (Rc::clone(lab), dropped);
    let total = files.iter().map(|(_, file)| file.size() as u64).sum();
    let id = lab.borrow_mut().begin_import(total);
    spawn_local(async move {
        // Scripts refer to a disk by its path inside the archive. So if there is only one archive, its name is not put in
        // front of those paths.
        let alone = files
            .iter()
            .filter(|(path, _)| !path.ends_with(".zab"))
            .count()
            == 1;
        let sources = files
            .iter()
            .map(|(path, file)| UploadedFile { path, file, alone });
        Upload::new(lab, id, on_progress, skips).all(sources).await;
    });
}

/// Restores a saved run. If the run uses imported disks, they are first read back from the browser's cache.
pub(crate) fn bring_back(lab: &Rc<RefCell<Lab>>, saved: String, on_progress: Callback<()>) {
    let lab = Rc::clone(lab);
    spawn_local(async move {
        let Some(file) = &saved_run::disks(&saved).await else {
            lab.borrow_mut().dispatch(Action::Restore(saved));
            return on_progress.emit(());
        };
        let id = lab.borrow_mut().begin_return(file.size() as u64, saved);
        let source = UploadedFile {
            path: "zablab.tar.gz",
            file,
            alone: true,
        };
        let upload = Upload::new(lab, id, on_progress, Skips::default());
        upload.all([source].into_iter()).await;
    });
}

/// One of the dropped or picked files.
#[derive(Clone, Copy)]
struct UploadedFile<'a> {
    path: &'a str,
    file: &'a Blob,
    /// Whether this is the only file of the import, not counting `.zab` scripts. If it is an archive, the paths inside it
    /// then cannot collide with those of another.
    alone: bool,
}

impl UploadedFile<'_> {
    fn len(&self) -> u64 {
        self.file.size() as u64
    }

    /// The path of an archive member. Unless `alone` is set, the path starts with the archive's name, because archives from
    /// different servers all contain `data/`.
    fn path_of(&self, member: &str) -> String {
        match self.alone {
            true => member.to_owned(),
            false => format!("{}/{member}", self.path),
        }
    }
}

/// The lab has stopped the import and reports the reason itself.
struct ImportStopped;

/// A callback that receives the next decompressed bytes.
type BytesCallback<'a> = &'a mut dyn FnMut(&mut Upload, &[u8]) -> Result<(), ImportStopped>;

/// An import in progress.
struct Upload {
    lab: Rc<RefCell<Lab>>,
    id: ImportId,
    on_progress: Callback<()>,
    last_ms: f64,
    skips: Skips,
}

impl Upload {
    fn new(lab: Rc<RefCell<Lab>>, id: ImportId, on_progress: Callback<()>, skips: Skips) -> Self {
        Self {
            lab,
            id,
            on_progress,
            last_ms: 0.0,
            skips,
        }
    }

    async fn all(mut self, sources: impl Iterator<Item = UploadedFile<'_>>) {
        for source in sources {
            if self.file(source).await.is_err() {
                return self.on_progress.emit(());
            }
        }
        self.lab
            .borrow_mut()
            .end_import_with(self.id, self.skips.notes());
        self.on_progress.emit(());
    }

    async fn file(&mut self, source: UploadedFile<'_>) -> Result<(), ImportStopped> {
        let (path, len) = (source.path, source.len());
        let head = self.bytes(source, 0..HEAD).await?;
        match UploadKind::of(path, &head) {
            UploadKind::Tar => return self.tar(source, Inflating::Stored).await,
            UploadKind::GzippedTar => return self.tar(source, Inflating::gzip()).await,
            UploadKind::Zip => return self.zip(source).await,
            UploadKind::Unsupported => self.skips.add(Skipped::Unsupported, path),
            UploadKind::Plain if Lab::wants_file(path) => return self.plain(source).await,
            UploadKind::Plain => self.lab(|lab, id| lab.import_left_out(id, path))?,
        }
        self.lab(|lab, id| lab.import_progress(id, len))
    }

    async fn plain(&mut self, source: UploadedFile<'_>) -> Result<(), ImportStopped> {
        self.lab(|lab, id| lab.import_file(id, source.path, source.len()))?;
        for at in (0..source.len()).step_by(PIECE as usize) {
            let bytes = self.bytes(source, at..at + PIECE).await?;
            self.lab(|lab, id| lab.import_bytes(id, at, &bytes))?;
        }
        Ok(())
    }

    /// Whether to read a member of an archive. If not, records why it was skipped.
    fn wants_member(&mut self, path: &str) -> Result<bool, ImportStopped> {
        if is_named_like_archive(path) {
            self.skips.add(Skipped::Nested, path);
            return Ok(false);
        }
        if path.split('/').any(|part| part == "..") {
            self.skips.add(Skipped::Outside, path);
            return Ok(false);
        }
        let wanted = Lab::wants_file(path);
        if !wanted {
            self.lab(|lab, id| lab.import_left_out(id, path))?;
        }
        Ok(wanted)
    }

    /// Decompresses a range of an archive and passes the result to `see` piece by piece. Returns `Ok(false)` if the data is
    /// damaged.
    async fn unpack(
        &mut self,
        source: UploadedFile<'_>,
        mut range: Range<u64>,
        inflating: &mut Inflating,
        see: BytesCallback<'_>,
    ) -> Result<bool, ImportStopped> {
        while !range.is_empty() {
            let end = range.end.min(range.start.saturating_add(PIECE));
            let packed = self.bytes(source, range.start..end).await?;
            let mut out = Vec::new();
            let Ok(taken @ 1..) = inflating.push(&packed, &mut out) else {
                return Ok(false);
            };
            see(self, &out)?;
            self.lab(|lab, id| lab.import_progress(id, taken as u64))?;
            range.start += taken as u64;
        }
        match inflating.finish() {
            Ok(out) => see(self, &out).map(|()| true),
            Err(_) => Ok(false),
        }
    }

    /// Reads a range of a file. The result is shorter if the file ends first.
    async fn bytes(
        &mut self,
        source: UploadedFile<'_>,
        range: Range<u64>,
    ) -> Result<Vec<u8>, ImportStopped> {
        let (from, to) = (range.start as f64, range.end as f64);
        let read = match source.file.slice_with_f64_and_f64(from, to) {
            Ok(slice) => JsFuture::from(slice.array_buffer()).await,
            Err(error) => Err(error),
        };
        read.map(|buffer| Uint8Array::new(&buffer).to_vec())
            .map_err(|_| self.unread(source, Unread::File))
    }

    fn piece(&mut self, piece: FileEvent<'_>) -> Result<(), ImportStopped> {
        self.lab(|lab, id| lab.import_piece(id, piece))
    }

    /// Runs `act` on the simulator, and returns `ImportStopped` if `act` returns false. Also calls `on_progress`, at most once in
    /// `TELL_MS`.
    fn lab(&mut self, act: impl FnOnce(&mut Lab, ImportId) -> bool) -> Result<(), ImportStopped> {
        let goes_on = act(&mut self.lab.borrow_mut(), self.id);
        let now_ms = now_ms();
        if now_ms - self.last_ms > TELL_MS {
            self.last_ms = now_ms;
            self.on_progress.emit(());
        }
        goes_on.then_some(()).ok_or(ImportStopped)
    }

    fn unread(&self, source: UploadedFile<'_>, why: Unread) -> ImportStopped {
        self.lab
            .borrow_mut()
            .import_failed(self.id, source.path, why);
        ImportStopped
    }

    /// Aborts the whole import because one file cannot be read. Without that file, the report on whether its disk can be
    /// recovered would be wrong.
    fn refuse(&self, source: UploadedFile<'_>, why: Text) -> ImportStopped {
        self.lab
            .borrow_mut()
            .import_refused(self.id, source.path, why);
        ImportStopped
    }
}

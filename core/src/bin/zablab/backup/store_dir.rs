//! Writes a backup or a restored data directory into a real directory, with a pipeline of three threads. The digester hashes the
//! bytes, the writer writes them and returns the buffers for reuse, and the forcer fsyncs the files.
//!
//! ```text
//!   caller ──orders──► digester ──orders──► writer ──files──► forcer ──► on the disk
//!          ◄──────────used buffers─────────────┘
//! ```
//!
//! Reading, hashing, writing and fsync overlap. A long file is synced repeatedly while it is written, so that little is left for
//! the last fsync. Only backups are hashed. The queues between the threads are bounded.
//!
//! A file is durable once [`StoreDir::settle`] has returned. Manifests go through the same pipeline without blocking the caller,
//! so a manifest is written only after all files that it names are on disk.

use std::fs::{self, File};
use std::io::{ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Receiver, SyncSender, TrySendError, sync_channel};
use std::sync::{Arc, Mutex};
use std::thread::JoinHandle;

use zablab_core::storage::FileName;
use zablab_core::storage::backup::{Digester, FilePart, Manifest, SourceFault, Store, Sum};

use super::failures::{failed, not_written};
use super::manifest_file::{self, MANIFEST};
use super::places::create_file;
use super::source_dir::listed;
use crate::fsync::{fsync, fsync_dir};

/// The capacity of the queues to the digester and the writer.
const WAITING: usize = 8;
/// The capacity of the queue to the fsync thread.
const FORCING: usize = 4;
/// An unfinished file is synced in the background whenever this many more bytes are written.
const FORCED_EVERY: u64 = 32 << 20;

/// A directory that is written to.
pub struct StoreDir {
    dir: PathBuf,
    orders: Option<SyncSender<WriterCommand>>,
    digests: bool,
    /// Buffers that the writer has finished with, for reuse.
    spent: Receiver<Vec<u8>>,
    threads: Vec<JoinHandle<()>>,
    failure: SharedFault,
}

type SharedFault = Arc<Mutex<Option<SourceFault>>>;

enum WriterCommand {
    Create(PathBuf),
    Write(Vec<u8>),
    /// Asks for the digest of the bytes written since the last `Create`.
    Digest(SyncSender<String>),
    Finish,
    Note(Box<Manifest>),
    /// Asks for a reply once all earlier orders are done.
    Tell(SyncSender<()>),
}

/// A job for the fsync thread.
enum Force {
    File(PathBuf, File),
    Note(Box<Manifest>),
    Tell(SyncSender<()>),
}

impl StoreDir {
    /// Starts the threads that write into `dir`, which must already exist.
    pub fn new(dir: PathBuf) -> Self {
        let (orders, taken) = sync_channel(WAITING);
        let (spend, spent) = sync_channel(2 * WAITING);
        let (force, forced) = sync_channel(FORCING);
        let failure = SharedFault::default();
        let place = dir.clone();
        let writer = thread(&failure, move || write_all(&taken, &spend, &force));
        let forcer = thread(&failure, move || force_all(&forced, &place));
        Self {
            dir,
            orders: Some(orders),
            digests: false,
            spent,
            threads: vec![writer, forcer],
            failure,
        }
    }

    /// Like `new`, but also computes the digest of each file.
    pub fn digesting(dir: PathBuf) -> Self {
        let mut store = Self::new(dir);
        if let Some(next) = store.orders.take() {
            let (orders, taken) = sync_channel(WAITING);
            store.orders = Some(orders);
            store.digests = true;
            let digester = thread(&store.failure, move || {
                digest_all(&taken, &next);
                Ok(())
            });
            store.threads.push(digester);
        }
        store
    }

    pub fn dir(&self) -> &Path {
        &self.dir
    }

    /// Queues a manifest, which is written once all earlier data is on disk.
    pub fn note(&self, manifest: Manifest) -> Result<(), SourceFault> {
        self.order(WriterCommand::Note(Box::new(manifest)))
    }

    /// Waits until all files and their directory entries are on disk.
    pub fn settle(&self) -> Result<(), SourceFault> {
        let (tell, told) = sync_channel(1);
        self.order(WriterCommand::Tell(tell))?;
        // If a thread has ended early, it has stored its error, which the call to `self.good()` below returns.
        let _ = told.recv();
        self.good()?;
        sync_dir(&self.dir)
    }

    fn order(&self, order: WriterCommand) -> Result<(), SourceFault> {
        self.good()?;
        let sent = self.orders.as_ref().map(|orders| orders.send(order));
        match sent {
            Some(Ok(())) => Ok(()),
            _ => self.good().and(Err(failed(&self.dir, &"nobody writes"))),
        }
    }

    fn good(&self) -> Result<(), SourceFault> {
        let failure = self.failure.lock().map_or(None, |failure| failure.clone());
        failure.map_or(Ok(()), Err)
    }
}

impl Drop for StoreDir {
    fn drop(&mut self) {
        drop(self.orders.take());
        for thread in self.threads.drain(..) {
            let _ = thread.join();
        }
    }
}

impl Store for StoreDir {
    fn create(&mut self, name: &FileName) -> Result<(), SourceFault> {
        self.order(WriterCommand::Create(self.dir.join(&**name)))
    }

    fn write(&mut self, _name: &FileName, _at: u64, bytes: &[u8]) -> Result<(), SourceFault> {
        let mut piece = self.spent.try_recv().unwrap_or_default();
        piece.clear();
        piece.extend_from_slice(bytes);
        self.order(WriterCommand::Write(piece))
    }

    fn finish(&mut self, _name: &FileName) -> Result<(), SourceFault> {
        self.order(WriterCommand::Finish)
    }

    fn discard(&mut self, name: &FileName) -> Result<(), SourceFault> {
        self.settle()?;
        remove(&self.dir.join(&**name))
    }

    fn keep_only(&mut self, parts: &[FilePart]) -> Result<(), SourceFault> {
        for name in listed(&self.dir, |name| name != MANIFEST)? {
            let path = self.dir.join(&*name);
            if path.is_file() && !parts.iter().any(|part| part.name == name) {
                remove(&path)?;
            }
        }
        Ok(())
    }

    fn digester(&mut self) -> Option<&mut dyn Digester> {
        match self.digests {
            true => Some(self),
            false => None,
        }
    }
}

impl Digester for StoreDir {
    fn digest(&mut self) -> Result<String, SourceFault> {
        let (tell, told) = sync_channel(1);
        self.order(WriterCommand::Digest(tell))?;
        match told.recv() {
            Ok(digest) => Ok(digest),
            // The hashing thread has ended because the writer or the fsync thread failed.
            Err(_) => self.good().and(Err(failed(&self.dir, &"nobody digests"))),
        }
    }
}

/// Runs `work` in a thread. An error is stored before the channels in `work` are dropped, so a caller that finds a
/// channel closed also finds the reason.
fn thread(
    failure: &SharedFault,
    mut work: impl FnMut() -> Result<(), SourceFault> + Send + 'static,
) -> JoinHandle<()> {
    let failure = Arc::clone(failure);
    std::thread::spawn(move || {
        if let Err(why) = work()
            && let Ok(mut failure) = failure.lock()
        {
            failure.get_or_insert(why);
        }
    })
}

/// Hashes the bytes and forwards the orders to the writer.
fn digest_all(orders: &Receiver<WriterCommand>, next: &SyncSender<WriterCommand>) {
    let mut sum = Sum::default();
    while let Ok(order) = orders.recv() {
        match &order {
            WriterCommand::Create(_) => sum = Sum::default(),
            WriterCommand::Write(bytes) => sum.add(bytes),
            WriterCommand::Digest(told) => {
                // The caller may have stopped waiting.
                let _ = told.send(sum.text());
                continue;
            }
            WriterCommand::Finish | WriterCommand::Note(_) | WriterCommand::Tell(_) => {}
        }
        if next.send(order).is_err() {
            // The writer has ended and stored its error.
            return;
        }
    }
}

/// The file that is being written. `since` counts the bytes since its last fsync was queued.
struct FileInProgress {
    path: PathBuf,
    file: File,
    since: u64,
}

fn write_all(
    orders: &Receiver<WriterCommand>,
    spend: &SyncSender<Vec<u8>>,
    force: &SyncSender<Force>,
) -> Result<(), SourceFault> {
    let mut open: Option<FileInProgress> = None;
    while let Ok(order) = orders.recv() {
        let mut next = None;
        match order {
            WriterCommand::Create(path) => match create_file(&path) {
                Ok(file) => {
                    open = Some(FileInProgress {
                        path,
                        file,
                        since: 0,
                    })
                }
                Err(e) => return Err(not_written(&path, &e)),
            },
            WriterCommand::Write(bytes) => {
                if let Some(open) = &mut open {
                    open.write(&bytes, force)?;
                }
                // If enough buffers are waiting for reuse, this one is dropped.
                let _ = spend.try_send(bytes);
            }
            // The hashing thread answers this order, so the writer has nothing to do.
            WriterCommand::Digest(_) => {}
            WriterCommand::Finish => {
                let finished = open.take();
                next = finished.map(|open| Force::File(open.path, open.file));
            }
            WriterCommand::Note(manifest) => next = Some(Force::Note(manifest)),
            WriterCommand::Tell(told) => next = Some(Force::Tell(told)),
        }
        if let Some(next) = next
            && force.send(next).is_err()
        {
            // The fsync thread has ended and stored its error.
            break;
        }
    }
    Ok(())
}

impl FileInProgress {
    fn write(&mut self, bytes: &[u8], force: &SyncSender<Force>) -> Result<(), SourceFault> {
        let written = self.file.write_all(bytes);
        written.map_err(|e| not_written(&self.path, &e))?;
        self.since += bytes.len() as u64;
        if self.since >= FORCED_EVERY
            && let Ok(same) = self.file.try_clone()
            && let Ok(()) | Err(TrySendError::Disconnected(_)) =
                force.try_send(Force::File(self.path.clone(), same))
        {
            self.since = 0;
        }
        Ok(())
    }
}

fn force_all(files: &Receiver<Force>, dir: &Path) -> Result<(), SourceFault> {
    while let Ok(next) = files.recv() {
        match next {
            Force::File(path, file) => fsync(&file).map_err(|e| not_written(&path, &e))?,
            Force::Note(manifest) => {
                sync_dir(dir)?;
                manifest_file::write(dir, &manifest)?;
            }
            Force::Tell(told) => {
                // The caller may have stopped waiting.
                let _ = told.send(());
            }
        }
    }
    Ok(())
}

/// Syncs a directory, which makes its entries durable. Only Unix supports that, so errors are ignored elsewhere.
pub fn sync_dir(dir: &Path) -> Result<(), SourceFault> {
    let synced = File::open(dir).and_then(|dir| fsync_dir(&dir));
    match cfg!(unix) {
        true => synced.map_err(|e| failed(dir, &e)),
        false => Ok(()),
    }
}

fn remove(path: &Path) -> Result<(), SourceFault> {
    match fs::remove_file(path) {
        Err(e) if e.kind() != ErrorKind::NotFound => Err(failed(path, &e)),
        _ => Ok(()),
    }
}

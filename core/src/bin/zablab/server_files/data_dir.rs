//! Reads real data directories. It never writes to them.
//!
//! ```text
//!   dataDir/    myid  initialize  version-2/  snapshot.*  acceptedEpoch  currentEpoch
//!   dataLogDir/       initialize  version-2/  log.*        (the same directory unless it is set apart)
//! ```
//!
//! A path may name `version-2` or its parent. Runs of zeros take no memory, so a log that was preallocated to 64 MiB
//! costs only as much as its records.
//!
//! A server starts from one snapshot and the logs after it. Of the other large files, [`LoadMode::Needed`] therefore
//! reads only enough to tell whether a snapshot is finished. [`DataDir::fill`] reads the rest on demand. A large snapshot to
//! start from is not kept in memory either: recovery reads it from [`DataDir::open_snapshots`].

use std::collections::BTreeMap;
use std::fmt;
use std::fs::{self, File};
use std::io::{Read, Seek, SeekFrom};
use std::path::{self, Path, PathBuf};

use zablab_core::model::Zxid;
use zablab_core::storage::judge::RestoreNote;
use zablab_core::storage::purge::whole_snapshots;
use zablab_core::storage::recovery::INITIALIZE;
use zablab_core::storage::scan::log_files;
use zablab_core::storage::snapshot::zxid_of;
use zablab_core::storage::{Content, FileName, MyId, Packing, ReadFiles};

use crate::output::CliError;
use crate::output::progress::ReadProgress;

/// The maximum number of bytes that a directory may hold, not counting zeros, because they are kept in memory.
pub const CONTENT_MAX: u64 = 4 << 30;
/// The folder beside `version-2` that `backup restore` fills, and renames once it is complete.
pub const STAGING: &str = "version-2.restoring";
/// Bytes read at once.
const PIECE: usize = 1 << 20;

/// The placeholder content for a directory that has the name of a log or snapshot. Parsing it fails, as it would in a real server.
const NO_FILE: &[u8] = b"(this is no file)";

/// Files up to this size are always read whole.
const SMALL: u64 = 1 << 20;
/// The length of the marker at the end of every finished snapshot.
const END: u64 = 5;

/// How much of a directory's files is loaded up front.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum LoadMode {
    All,
    /// Only what a server needs if its newest snapshot is intact.
    Needed,
}

/// The files of one server.
#[derive(Clone, Default)]
pub struct DataDir {
    /// The snapshots, logs and epoch files, and the `initialize` marker file.
    pub files: BTreeMap<FileName, Content>,
    /// Notes on what looks wrong, such as a folder with the name of a file, or two logs with the same zxid.
    pub left_out: Vec<String>,
    /// A file that makes a server with a separate log directory refuse to start.
    pub misplaced: Option<MisplacedFile>,
    /// It is not among `files`, because no server reads it and it must not change a run.
    pub restore: Option<RestoreNote>,
    /// The file names, in the order in which the file system lists them.
    listed: Vec<FileName>,
    /// Files that are not loaded yet, except perhaps for their end marker.
    hollow: BTreeMap<FileName, PathBuf>,
    /// The hollow snapshots whose logs are loaded, so that recovery can start from them.
    streamed: Vec<FileName>,
    /// The bytes in memory so far, which count towards `CONTENT_MAX`.
    taken: u64,
}

/// A file in the wrong directory: a log in the snapshot directory, or a snapshot in the log directory.
#[derive(Clone)]
pub struct MisplacedFile {
    pub name: String,
    /// A description of the directory that the file must not be in, for the error message.
    pub place: &'static str,
    /// True if the snapshot and log paths lead to the same directory, such as through a symbolic link.
    pub one_place: bool,
}

impl fmt::Display for MisplacedFile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} must not be in {}", self.name, self.place)
    }
}

/// Reads the directories of one server. One that does not exist counts as empty, because a server creates it.
pub fn read(dir: &Path, log_dir: Option<&Path>, reading: LoadMode) -> Result<DataDir, CliError> {
    let files = |dir: &Path| match dir.is_dir() {
        true => version_2(dir),
        false => path::absolute(dir.join("version-2")).map_err(|e| bad(dir, &e)),
    };
    let snapshots = files(dir)?;
    let logs = log_dir.map_or(Ok(snapshots.clone()), files)?;
    let mut found = DataDir::default();
    read_into(&mut found, &snapshots, reading)?;
    if logs != snapshots {
        found.misplaced = misplaced(&found, "log.", "the directory of the snapshots");
        let mut apart = DataDir {
            taken: found.taken,
            ..DataDir::default()
        };
        read_into(&mut apart, &logs, reading)?;
        let also = misplaced(&apart, "snapshot.", "the directory of the log");
        found.misplaced = also.or(found.misplaced);
        if let Some(misplaced) = &mut found.misplaced {
            let real = |path: &Path| fs::canonicalize(path).ok();
            misplaced.one_place = real(&snapshots) == real(&logs);
        }
        found.left_out.extend(apart.left_out);
        found.taken = apart.taken;
        let is_log = |name: &FileName| name.starts_with("log.");
        let logs = apart.files.into_iter().filter(|(name, _)| is_log(name));
        found.files.extend(logs);
        found.listed.retain(|name| !is_log(name));
        found.listed.extend(apart.listed.into_iter().filter(is_log));
        let hollow = apart.hollow.into_iter().filter(|(name, _)| is_log(name));
        found.hollow.extend(hollow);
    }
    if home(&logs).join("initialize").exists() {
        found.files.insert(INITIALIZE.into(), Content::default());
        found.listed.push(INITIALIZE.into());
    }
    match restore_note(&snapshots.join(RestoreNote::FILE)) {
        Ok(note) => found.restore = note,
        Err(warning) => found.left_out.push(warning),
    }
    let twins = found.twins();
    found.left_out.extend(twins);
    found.fill_needed()?;
    Ok(found)
}

impl ReadFiles for DataDir {
    /// Lists the names in the reverse of the file system's order. This matters when several logs have the same zxid in their
    /// names: a real server reads them in reverse listing order or, if they begin before the snapshot, reads only the first one
    /// listed. In ZooKeeper: `FileTxnIterator.init`.
    fn names(&self) -> Vec<FileName> {
        self.listed.iter().rev().cloned().collect()
    }

    fn content(&self, name: &str) -> Option<&Content> {
        self.files.get(name)
    }
}

impl DataDir {
    /// Returns a note if two logs have the same zxid in their names.
    fn twins(&self) -> Option<String> {
        let logs = log_files(self);
        let twins = logs.windows(2).rev().find(|pair| pair[0].0 == pair[1].0)?;
        let (last, first) = (&twins[0].1, &twins[1].1);
        Some(format!(
            "{first} and {last} have the same zxid: what a server reads depends on the file system; move one of them away"
        ))
    }

    /// Loads a partly read snapshot and the logs after it. Returns false if it was already loaded.
    pub fn fill(&mut self, name: &FileName) -> Result<bool, CliError> {
        let Some(path) = self.hollow.remove(name) else {
            return Ok(false);
        };
        let content = content(&path, &mut self.taken)?;
        self.files.insert(name.clone(), content);
        self.fill_logs(zxid_of(name))?;
        Ok(true)
    }

    /// Opens the snapshots that recovery is to read as streams. One that cannot be opened or read looks corrupt to it, and
    /// [`Self::fill`] then reports the error.
    pub fn open_snapshots(&self) -> impl Iterator<Item = (FileName, File)> {
        let open = |name: &FileName| Some((name.clone(), File::open(self.hollow.get(name)?).ok()?));
        self.streamed.iter().filter_map(open)
    }

    /// Ignores a file from now on.
    pub fn forget(&mut self, name: &FileName) {
        self.files.remove(name);
        self.listed.retain(|listed| listed != name);
    }

    /// Prepares a start from the newest snapshot, and loads the logs after it. Some ZooKeeper releases accept a snapshot that still
    /// has its temporary name, so this covers both the newest snapshot including temporary ones and the newest excluding them.
    pub fn fill_needed(&mut self) -> Result<(), CliError> {
        let newest = [true, false].map(|tmp| whole_snapshots(&self.files, tmp).into_iter().next());
        let oldest = newest.iter().flatten().map(|(zxid, _)| *zxid).min();
        for (_, name) in newest.into_iter().flatten() {
            // The tree of a snapshot is in memory even if the file is not, so the limit still applies. `fill` reports it.
            if self.files[&name].len() > CONTENT_MAX {
                self.fill(&name)?;
            } else if !self.streamed.contains(&name) {
                self.streamed.push(name);
            }
        }
        self.fill_logs(oldest.unwrap_or(Zxid::ZERO))
    }

    /// Loads the log that may contain `from`, and all later ones.
    fn fill_logs(&mut self, from: Zxid) -> Result<(), CliError> {
        let logs = log_files(self);
        let first = logs.iter().rposition(|(zxid, _)| *zxid <= from);
        for (_, name) in &logs[first.unwrap_or(0)..] {
            if let Some(path) = self.hollow.remove(name) {
                let content = content(&path, &mut self.taken)?;
                self.files.insert(name.clone(), content);
            }
        }
        Ok(())
    }
}

/// `DIR/version-2` if it exists, else `DIR` itself. Symbolic links are not resolved, because ZooKeeper treats two different paths
/// as separate directories even if they lead to the same place.
pub fn version_2(dir: &Path) -> Result<PathBuf, CliError> {
    let inner = dir.join("version-2");
    let found = if inner.is_dir() {
        inner
    } else {
        dir.to_path_buf()
    };
    let is_dir = fs::metadata(&found).map_err(|e| bad(&found, &e))?.is_dir();
    match is_dir {
        true => path::absolute(&found).map_err(|e| bad(&found, &e)),
        false => Err(bad(&found, &"not a directory")),
    }
}

/// The directory with `myid` and the other files that lie beside `version-2`. It is one level up if `dir` is that folder itself,
/// or a copy of it.
pub fn home(dir: &Path) -> PathBuf {
    let is_inner =
        !dir.join("version-2").is_dir() && (dir.ends_with("version-2") || holds(dir, ""));
    let whole = path::absolute(dir).unwrap_or_default();
    whole
        .parent()
        .filter(|_| is_inner)
        .unwrap_or(dir)
        .to_owned()
}

/// The names in a directory, or none when it cannot be read.
pub fn names_in(dir: &Path) -> Vec<String> {
    let entries = fs::read_dir(dir).into_iter().flatten().flatten();
    let names = entries.map(|entry| entry.file_name().to_string_lossy().into_owned());
    names.collect()
}

/// Returns true if the directory itself holds a snapshot or a log whose name starts with `prefix`.
pub fn holds(dir: &Path, prefix: &str) -> bool {
    let is_data = |name: &str| name.starts_with("snapshot.") || name.starts_with("log.");
    let names = names_in(dir);
    names
        .iter()
        .any(|name| is_data(name) && name.starts_with(prefix))
}

/// The file `myid` of a data directory and what it holds, if there is one.
pub fn myid(dir: &Path) -> Result<Option<(PathBuf, MyId)>, CliError> {
    let path = dir.join("myid");
    if !path.is_file() {
        return Ok(None);
    }
    let mut bytes = Vec::new();
    let read = File::open(&path).and_then(|file| file.take(MyId::BYTES).read_to_end(&mut bytes));
    read.map_err(|e| bad(&path, &e))?;
    Ok(Some((path, MyId::read(&bytes))))
}

/// Reads the note of a restore, if there is one. The error is only a warning, because a server
/// does not need the note.
pub fn restore_note(path: &Path) -> Result<Option<RestoreNote>, String> {
    if !path.is_file() {
        return Ok(None);
    }
    let mut bytes = Vec::new();
    let read = File::open(path).and_then(|it| it.take(RestoreNote::BYTES).read_to_end(&mut bytes));
    let note = read.ok().and_then(|_| RestoreNote::read(&bytes));
    note.map(Some).ok_or_else(|| {
        let path = path.display();
        format!("{path} cannot be read, so an old log that undoes the restore would go unnoticed")
    })
}

fn misplaced(dir: &DataDir, prefix: &str, place: &'static str) -> Option<MisplacedFile> {
    let name = dir.files.keys().find(|name| name.starts_with(prefix))?;
    Some(MisplacedFile {
        name: name.to_string(),
        place,
        one_place: false,
    })
}

fn read_into(found: &mut DataDir, dir: &Path, reading: LoadMode) -> Result<(), CliError> {
    if !dir.is_dir() {
        return Ok(());
    }
    for entry in fs::read_dir(dir).map_err(|e| bad(dir, &e))? {
        let path = entry.map_err(|e| bad(dir, &e))?.path();
        let Some(name) = path.file_name().map(|name| name.to_string_lossy()) else {
            continue;
        };
        if !belongs(&name) {
            continue;
        }
        let end = match reading {
            LoadMode::Needed => end_of(&path, &name)?,
            LoadMode::All => None,
        };
        let content = if let Some(end) = end {
            found.hollow.insert(name.as_ref().into(), path.clone());
            end
        } else if path.is_file() {
            content(&path, &mut found.taken)?
        } else {
            found.left_out.push(format!("{name} is not a file"));
            Content::from(NO_FILE)
        };
        found.files.insert(name.as_ref().into(), content);
        found.listed.push(name.as_ref().into());
    }
    Ok(())
}

/// Returns a placeholder for a large uncompressed file, or `None` if the file is to be read whole. For a log it is
/// empty. For a snapshot it has only the end marker, so that it cannot be parsed as a snapshot by mistake.
pub fn end_of(path: &Path, name: &str) -> Result<Option<Content>, CliError> {
    let len = fs::metadata(path).map_or(0, |about| about.len());
    if !path.is_file() || len <= SMALL || Packing::of_name(name) != Packing::Plain {
        return Ok(None);
    }
    let mut end = Content::default();
    if name.starts_with("snapshot.") {
        let mut bytes = [0; END as usize];
        let mut file = File::open(path).map_err(|e| bad(path, &e))?;
        let read = file.seek(SeekFrom::Start(len - END));
        read.and_then(|_| file.read_exact(&mut bytes))
            .map_err(|e| bad(path, &e))?;
        end.write(len - END, &bytes);
    }
    Ok(Some(end))
}

fn belongs(name: &str) -> bool {
    ["log.", "snapshot.", "acceptedEpoch", "currentEpoch"]
        .iter()
        .any(|prefix| name.starts_with(prefix))
}

/// Reads a file, and adds the memory that it takes (runs of zeros take none) to `taken`, the total over all files. Fails if
/// that total exceeds `CONTENT_MAX`.
pub fn content(path: &Path, taken: &mut u64) -> Result<Content, CliError> {
    let mut file = File::open(path).map_err(|e| bad(path, &e))?;
    let mut content = Content::default();
    let mut piece = vec![0; PIECE];
    let len = file.metadata().map_or(0, |about| about.len());
    let mut bar = ReadProgress::new(&path.file_name().unwrap_or_default().to_string_lossy());
    let mut at = 0;
    loop {
        let read = file.read(&mut piece).map_err(|e| bad(path, &e))?;
        if read == 0 {
            break;
        }
        let before = content.stored_bytes();
        content.write(at, &piece[..read]);
        at += read as u64;
        if at < len {
            bar.tell(at, len);
        }
        let grown = content.stored_bytes() - before;
        *taken += grown;
        if *taken > CONTENT_MAX {
            let why = format!("limit reached: at most {CONTENT_MAX} bytes, zeros not counted");
            return Err(bad(path, &why));
        }
    }
    Ok(content)
}

fn bad(path: &Path, why: &dyn fmt::Display) -> CliError {
    CliError::Input(format!("{}: {why}", path.display()))
}

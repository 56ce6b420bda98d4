//! Locates a server's snapshots and logs, which are in one directory or in two. There are three ways to name them on the
//! command line:
//!
//! ```text
//!   zk1                     contains version-2 or data/version-2
//!   zk1/data:zk1/datalog    the snapshot directory and the log directory
//!   zk1/data                contains only snapshots, so the log is searched for nearby
//! ```
//!
//! A `zoo.cfg` can also name the directories and the recovery settings. If it is given without a directory, nothing is
//! searched for. Whatever a search finds is reported in a note. Nothing is written.

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use zablab_core::storage::jute;
use zablab_core::storage::recovery::Recovering;
use zablab_core::storage::{Finding, MyId, ReadFiles, RecoverOptions, Recovery, StartRefusal};

use super::data_dir::{self, DataDir, LoadMode, STAGING, holds};
use super::log_search::{self, Log};
use super::release::Release;
use super::strays;
use super::zoo_cfg::{self, ConfigFault, MisreadPath, ZooCfg};
use crate::output::CliError;
use crate::output::progress::ReadProgress;

/// The servers that a command line names, and the Java flags that they are started with.
#[derive(Debug, Default)]
pub struct Servers {
    /// One for each server, as `DIR` or `DIR:LOGDIR`.
    pub dirs: Vec<PathBuf>,
    /// The value of `--log-dir`.
    pub log_dir: Option<PathBuf>,
    /// One `zoo.cfg` for all directories, or one for each server.
    pub configs: Vec<PathBuf>,
    /// `-Djute.maxbuffer`, if it is set.
    pub max_buffer: Option<i32>,
    /// `-Dzookeeper.multiAddress.enabled`.
    pub multi_address: bool,
    /// Whether the user named the servers' release. Otherwise lines that only 3.10 accepts pass.
    pub is_release_known: bool,
    pub may_lack: MayLack,
}

/// Which of the directories in `zoo.cfg` need not exist. A server creates both, but for a command that is after the data, a
/// missing directory more likely means that the file comes from another machine.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum MayLack {
    #[default]
    Neither,
    LogDir,
    Both,
}

impl Servers {
    pub fn count(&self) -> usize {
        match self.dirs.len() {
            0 => self.configs.len(),
            dirs => dirs,
        }
    }

    /// The longest record or value that the servers accept.
    pub fn longest(&self) -> i32 {
        self.max_buffer.map_or(jute::LENGTH_MAX, jute::accepted)
    }
}

/// Where one server has its files.
#[derive(Clone, Debug)]
pub struct ServerDirs {
    /// The path as the user gave it.
    pub name: String,
    /// Holds the snapshots, and the log unless `log_dir` is set.
    pub dir: PathBuf,
    pub log_dir: Option<PathBuf>,
    pub config: Option<ZooCfg>,
    /// Notes on directories that were found by searching.
    pub notes: Vec<String>,
}

/// One server's files, and what was found out about them.
pub struct ServerFolder {
    pub dir: DataDir,
    /// The number in `myid`.
    pub myid: Option<i64>,
    /// What is wrong with the way the server is set up.
    pub faults: Vec<ConfigFault>,
    /// Why the server's `myid` prevents it from joining the ensemble that its configuration describes.
    pub stranger: Option<String>,
    /// Notes on directories that were found by searching, and on what looks wrong.
    pub notes: Vec<String>,
}

/// Reads the `zoo.cfg` files named on the command line, as the ZooKeeper version `release` would.
pub fn configs(servers: &Servers, release: Release) -> Result<Vec<ZooCfg>, CliError> {
    let read = |path: &PathBuf| {
        let mut config = zoo_cfg::read(path, release, servers.multi_address)?;
        let too_new = config.too_new();
        if servers.is_release_known {
            config.faults.extend(too_new);
        } else {
            let note = |fault: &ConfigFault| format!("{fault}; {}", fault.next);
            config.notes.extend(too_new.iter().map(note));
        }
        Ok(config)
    };
    servers.configs.iter().map(read).collect()
}

/// Locates the directories of all servers named on the command line.
pub fn places(servers: &Servers, release: impl Into<Release>) -> Result<Vec<ServerDirs>, CliError> {
    places_with(servers, &configs(servers, release.into())?)
}

/// Like `places`, with configurations that are already read.
pub fn places_with(servers: &Servers, configs: &[ZooCfg]) -> Result<Vec<ServerDirs>, CliError> {
    if let Some(config) = configs.iter().find(|config| config.data_dir.is_none()) {
        let path = config.path.display();
        return Err(CliError::Input(format!(
            "{path}: no dataDir: is this the zoo.cfg of a server?"
        )));
    }
    let log_dir = servers.log_dir.as_deref();
    let dirs = servers.dirs.iter();
    match configs {
        [] => dirs.map(|dir| ServerDirs::find(dir, log_dir)).collect(),
        configs if servers.dirs.is_empty() => {
            let place = |config| ServerDirs::configured(config, log_dir, servers.may_lack);
            configs.iter().map(place).collect()
        }
        configs if configs.len() == 1 || configs.len() == servers.dirs.len() => {
            let configs = configs.iter().cycle();
            let found = dirs.zip(configs).map(|(dir, config)| {
                let mut place = ServerDirs::named(dir, log_dir)?;
                if place.log_dir.is_none() {
                    place.expect_log_of(config);
                    place.note_missing(config, servers.may_lack)?;
                }
                place.config = Some(config.clone());
                Ok(place)
            });
            found.collect()
        }
        _ => Err(CliError::Input(
            "zablab: one --config for all directories, or one for each".to_owned(),
        )),
    }
}

impl ServerDirs {
    /// Locates a server's files from one path, and searches nearby for the log if none is named.
    pub fn find(named: &Path, log_dir: Option<&Path>) -> Result<Self, CliError> {
        let mut place = Self::named(named, log_dir)?;
        if place.log_dir.is_none() {
            place.search_log();
        }
        Ok(place)
    }

    fn named(named: &Path, log_dir: Option<&Path>) -> Result<Self, CliError> {
        let (split, beside) = split(named);
        let dir = inner(&split);
        data_dir::version_2(&dir)?;
        let log_dir = log_dir.map(Path::to_path_buf).or(beside);
        log_dir.as_deref().map(data_dir::version_2).transpose()?;
        let moved = (dir != split).then(|| format!("the data is in {}", dir.display()));
        Ok(Self {
            name: named.display().to_string(),
            dir,
            log_dir,
            config: None,
            notes: moved.into_iter().collect(),
        })
    }

    fn search_log(&mut self) {
        match log_search::beside(&self.dir) {
            Some(Log::In(found)) => {
                self.notes
                    .push(format!("the log is in {}", found.display()));
                self.log_dir = Some(found);
            }
            Some(Log::Unclear(all)) => {
                let all: Vec<String> = all.iter().map(|it| it.display().to_string()).collect();
                self.notes.push(format!(
                    "the logs in {} are not read, because it is not clear whose they are: name the right one as DIR:LOGDIR",
                    all.join(", ")
                ));
            }
            None => {}
        }
    }

    /// Uses the directories in `zoo.cfg` without searching, as a server does. `log_dir` overrides the configured log
    /// directory.
    fn configured(
        config: &ZooCfg,
        log_dir: Option<&Path>,
        may_lack: MayLack,
    ) -> Result<Self, CliError> {
        log_dir.map(data_dir::version_2).transpose()?;
        let path = config.path.display();
        let dir = config.data_dir.clone().unwrap_or_default();
        let log_dir = log_dir
            .map(Path::to_path_buf)
            .or_else(|| config.log_dir.clone());
        let named = || [Some(&dir), log_dir.as_ref()].into_iter().flatten();
        if let Some(flat) = named().find(|dir| !dir.join("version-2").is_dir() && holds(dir, "")) {
            let flat = flat.display();
            return Err(CliError::Input(format!(
                "{path}: the files are in {flat}, but a server reads {flat}/version-2"
            )));
        }
        let mut place = Self {
            name: path.to_string(),
            dir,
            log_dir,
            config: Some(config.clone()),
            notes: Vec::new(),
        };
        place.note_missing(config, may_lack)?;
        Ok(place)
    }

    /// Notes each configured directory that does not exist, or fails if the command needs it.
    fn note_missing(&mut self, config: &ZooCfg, may_lack: MayLack) -> Result<(), CliError> {
        let path = config.path.display();
        let log_dir = self.log_dir.as_ref().filter(|it| **it != self.dir);
        for (dir, is_needed, form) in [
            (Some(&self.dir), may_lack != MayLack::Both, "DIR"),
            (log_dir, may_lack == MayLack::Neither, "DIR:LOGDIR"),
        ] {
            let Some(gone) = dir.filter(|dir| !dir.is_dir()) else {
                continue;
            };
            if let Some(garbled) = config.misread.iter().find(|path| path.is_garbled) {
                return Err(CliError::Input(garbled.to_string()));
            }
            // A directory that this user may not look at can be full of data.
            if let Err(why) = fs::metadata(gone)
                && why.kind() == ErrorKind::PermissionDenied
            {
                return Err(CliError::Input(format!(
                    "{}: {why}: run this as the user of the server",
                    gone.display()
                )));
            }
            match config.misread.iter().find(|misread| misread.path == *gone) {
                Some(misread) if is_needed => return Err(CliError::Input(misread.to_string())),
                // `all_notes` gives the real reason, so advice on mounting would only mislead.
                Some(_) => continue,
                None => {}
            }
            let what = format!("{path}: {} is not here", gone.display());
            let next = format!("name the directory, too, as in {form} --config {path}");
            if is_needed {
                return Err(CliError::Input(format!("{what}: {next}")));
            }
            self.notes.push(format!("{what}, so it counts as empty, as at a first start; if it held data, mount it, or {next}"));
        }
        Ok(())
    }

    /// Locates the log when the user gave both a directory and a configuration.
    fn expect_log_of(&mut self, config: &ZooCfg) {
        if self.is_dir_of(config) {
            // The user named the configured data directory itself, so use the configured log directory, as the server does.
            self.log_dir.clone_from(&config.log_dir);
            return;
        }
        self.search_log();
        if let Some(log) = &config.log_dir
            && self.log_dir.is_none()
            && config.log_dir != config.data_dir
        {
            let log = log.display();
            self.notes.push(format!(
                "the server has its log in {log}: name the copy of that with --log-dir"
            ));
        }
    }

    fn is_dir_of(&self, config: &ZooCfg) -> bool {
        let real = |path: &Path| fs::canonicalize(data_dir::version_2(path).ok()?).ok();
        let configured = config.data_dir.as_deref().and_then(real);
        config.data_dir.as_ref() == Some(&self.dir)
            || (configured.is_some() && real(&self.dir) == configured)
    }

    /// Returns true if `zoo.cfg` names this directory as its `dataDir`. The directory is then the server's own, and not a copy.
    pub fn is_at_home(&self) -> bool {
        self.config.as_ref().is_some_and(|it| self.is_dir_of(it))
    }

    fn misread(&self) -> impl Iterator<Item = &MisreadPath> {
        self.config.iter().flat_map(|config| &config.misread)
    }

    /// Whether the server would start from this misread path, in which no server has run yet.
    fn starts_empty_in(&self, MisreadPath { path, .. }: &MisreadPath) -> bool {
        let is_used = *path == self.dir || Some(path) == self.log_dir.as_ref();
        is_used && !path.join("version-2").is_dir()
    }

    /// The notes of the search, and those on the given paths and on data that the server misses.
    fn all_notes<'a>(&self, misread: impl Iterator<Item = &'a MisreadPath>) -> Vec<String> {
        let dirs: Vec<&PathBuf> = std::iter::once(&self.dir).chain(&self.log_dir).collect();
        let mut notes = self.notes.clone();
        notes.extend(misread.map(ToString::to_string));
        notes.extend(strays::notes(&dirs, self.is_at_home()));
        notes
    }

    /// Prints the notes to standard error, for a command whose output has no place for them.
    pub fn print_notes(&self) {
        for note in self.all_notes(self.misread()) {
            eprintln!("{note}");
        }
    }

    /// Combines the recovery settings of the command line with those of the configuration.
    pub fn rules(&self, base: RecoverOptions) -> RecoverOptions {
        let config = self.config.as_ref();
        RecoverOptions {
            trust_empty: base.trust_empty || config.is_some_and(|config| config.trust_empty),
            autocreate: base.autocreate && config.is_none_or(|config| config.autocreate),
            extended_types: base.extended_types
                && config.is_none_or(|config| config.extended_types),
            ..base
        }
    }
}

/// Reads all files of a server.
pub fn member(place: &ServerDirs) -> Result<ServerFolder, CliError> {
    read(place, LoadMode::All)
}

/// Reads the files that a server needs for its start, and recovers from them.
pub fn recovered(
    place: &ServerDirs,
    rules: &RecoverOptions,
) -> Result<(ServerFolder, Recovery), CliError> {
    let mut member = read(place, LoadMode::Needed)?;
    let recovery = recovery(&mut member.dir, rules)?;
    Ok((member, recovery))
}

/// Recovers from partly read files, and loads more of them as needed.
pub fn recovery(dir: &mut DataDir, rules: &RecoverOptions) -> Result<Recovery, CliError> {
    loop {
        let mut work = Recovering::new(dir, rules);
        for (name, file) in dir.open_snapshots() {
            work.stream_snapshot(name, Box::new(file));
        }
        let recovery = finish_with_progress(work);
        if !fill_refused(dir, &recovery)? {
            return Ok(recovery);
        }
    }
}

/// Recovers from files in memory, with a progress bar if that takes long.
pub fn recover(files: &impl ReadFiles, rules: &RecoverOptions) -> Recovery {
    finish_with_progress(Recovering::new(files, rules))
}

pub fn finish_with_progress(mut work: Recovering) -> Recovery {
    const STEP_BYTES: u64 = 1 << 20;
    let mut bar = ReadProgress::new("recovering");
    while !work.advance(STEP_BYTES) {
        let progress = work.progress();
        bar.tell(progress.done, progress.done + progress.left);
    }
    work.finish()
}

/// Loads a snapshot that recovery rejected only because it was partly read. Returns true if there was one.
fn fill_refused(dir: &mut DataDir, recovery: &Recovery) -> Result<bool, CliError> {
    let passed_over = recovery.report.iter().filter_map(|finding| match finding {
        Finding::SnapshotCorrupt(why) => why.file.as_ref(),
        _ => None,
    });
    let refused = match &recovery.outcome {
        Err(StartRefusal::Corrupt(why)) => why.file.as_ref(),
        _ => None,
    };
    for name in passed_over.chain(refused) {
        if dir.fill(name)? {
            return Ok(true);
        }
    }
    Ok(false)
}

fn read(place: &ServerDirs, reading: LoadMode) -> Result<ServerFolder, CliError> {
    let (empty, others): (Vec<_>, Vec<_>) =
        place.misread().partition(|it| place.starts_empty_in(it));
    let mut notes = place.all_notes(others.into_iter());
    let mut read = data_dir::read(&place.dir, place.log_dir.as_deref(), reading)?;
    let has = |prefix: &str| read.files.keys().any(|name| name.starts_with(prefix));
    if has("snapshot.") && !has("log.") {
        notes.push("there is no log: what was written after the snapshot is not here".to_owned());
    }
    notes.append(&mut read.left_out);
    let file = myid(&place.dir)?;
    let myid = file.as_ref().and_then(|(_, myid)| myid.meant());
    let unreadable = file.and_then(|(path, myid)| {
        let next = "write nothing but the number of the server into the first line";
        let at = format!("{}:1", path.display());
        Some(ConfigFault::new(&at, myid.fault()?.en, next))
    });
    let mut faults = Vec::new();
    let mut stranger = None;
    if let Some(config) = &place.config {
        notes.extend(config.notes.iter().cloned());
        faults.extend(config.faults.iter().cloned());
        faults.extend(empty.into_iter().map(MisreadPath::starts_empty));
        let (own_faults, own_notes) = config.findings_for(myid);
        faults.extend(own_faults);
        notes.extend(own_notes);
        match &config.dynamic_missing {
            Some(missing) if place.is_at_home() => faults.push(missing.clone()),
            Some(missing) if config.members.is_none() => {
                notes.push(format!("{missing}, so the members are not known"));
            }
            _ => {}
        }
        stranger = config.stranger(myid).filter(|_| unreadable.is_none());
    }
    faults.extend(unreadable);
    faults.extend(unfinished_restore(&place.dir));
    Ok(ServerFolder {
        myid,
        faults,
        stranger,
        dir: read,
        notes,
    })
}

fn unfinished_restore(dir: &Path) -> Option<ConfigFault> {
    let staging = data_dir::home(dir).join(STAGING);
    let fault = ConfigFault::new(
        &staging.display().to_string(),
        "a restore is unfinished, and a server would start without its data",
        "let the restore finish, or run it again; if it is no longer wanted, remove that folder",
    );
    staging.is_dir().then(|| fault.without_exit())
}

/// Splits `DIR:LOGDIR`, unless a path with that whole name exists. Each colon is tried, because
/// either part may begin with a drive.
fn split(place: &Path) -> (PathBuf, Option<PathBuf>) {
    let whole = place.to_string_lossy();
    let mut splits = whole
        .rmatch_indices(':')
        .map(|(at, _)| (&whole[..at], &whole[at + 1..]));
    match splits.find(|(dir, _)| Path::new(dir).is_dir()) {
        Some((dir, log)) if !place.exists() => (dir.into(), Some(log.into())),
        _ => (place.to_path_buf(), None),
    }
}

/// Returns `zk1/data` for `zk1` if the data is there, as in container images with two volumes.
fn inner(dir: &Path) -> PathBuf {
    let data = dir.join("data");
    let is_it = !dir.join("version-2").exists()
        && !holds(dir, "")
        && ["version-2", STAGING]
            .iter()
            .any(|it| data.join(it).is_dir());
    if is_it { data } else { dir.to_path_buf() }
}

/// `myid` lies beside `version-2`, so it is one level up when that folder itself was named.
pub fn myid(dir: &Path) -> Result<Option<(PathBuf, MyId)>, CliError> {
    match data_dir::myid(dir)? {
        None => data_dir::myid(&data_dir::home(dir)),
        own => Ok(own),
    }
}

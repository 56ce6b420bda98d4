//! Says what is wrong with a vault, without loading its data. Every verb that reads a vault asks
//! here, so that none trusts a backup that another would refuse.

use std::fmt;
use std::fs::File;
use std::io::ErrorKind;

use zablab_core::model::Zxid;
use zablab_core::storage::backup::{BackupId, FilePart, Manifest, NotRestorable};

use super::breaks::Break;
use super::chain::{self, Chain};
use super::failures::failed;
use super::history::{self, History};
use super::json_file::Unreadable;
use super::log_state::LogState;
use super::vault::{UnreadableBackup, VaultDir};
use super::verdict::{Fault, Verdict};
use super::{catalog, epoch};

/// Why the end of a chain may not be its server's data at the last backup.
pub enum Doubt<'a> {
    OrderUnknown(&'a Unreadable),
    NewerIsUnreadable(&'a UnreadableBackup),
    NoLog(&'a BackupId),
    /// Only a verb that has loaded the data can see this.
    Inexact(&'a BackupId),
    /// The job that took this backup, which is in the chain or before it, has failed it.
    Failed(&'a BackupId, &'a Verdict),
    /// A later job has found this in the chains of that full backup.
    Faulty(&'a BackupId, &'a Fault),
    /// The server is known to have had this zxid, which the backup does not reach.
    Lacks(&'a BackupId, Zxid),
    OpenBreak(&'a Break),
    BreaksUnknown(&'a str),
}

impl fmt::Display for Doubt<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::OrderUnknown(why) => write!(
                f,
                "{} cannot be read ({why}), so only the clock gives the order of the backups",
                catalog::FILE
            ),
            Self::NewerIsUnreadable(it) => {
                write!(
                    f,
                    "{} may be the newest backup, and cannot be read",
                    it.name
                )
            }
            Self::Inexact(id) => write!(
                f,
                "{id} is not exact, because its data does not fit its log"
            ),
            Self::NoLog(id) => write!(f, "{id} was taken without its server's log"),
            Self::Failed(id, verdict) => {
                write!(f, "{id} {}", verdict.in_words().unwrap_or_default())
            }
            Self::Faulty(id, fault) => write!(f, "a job has found {id} to be bad ({fault})"),
            Self::Lacks(id, zxid) => {
                write!(f, "{id} lacks writes up to {zxid:#x}, which its server had")
            }
            Self::OpenBreak(found) => write!(f, "{found}. Nobody has accepted that break"),
            Self::BreaksUnknown(why) => why.fmt(f),
        }
    }
}

/// `newest` is the last readable chain of its data directory.
pub fn doubt_about<'a>(vault: &'a VaultDir, newest: &Chain<'a>) -> Option<Doubt<'a>> {
    let may_be_newer = |it: &&UnreadableBackup| {
        vault.entry(it.id()).is_some_and(|entry| {
            vault.position(&entry.id) > newest.position
                && entry.source.as_ref().is_none_or(|it| it == newest.source())
        })
    };
    let newer = vault.unreadable().iter().rfind(may_be_newer);
    let order = vault.catalog_fault().map(Doubt::OrderUnknown);
    order
        .or(newer.map(Doubt::NewerIsUnreadable))
        .or_else(|| open_break(vault, newest))
        .or_else(|| doubt_about_end(vault, newest))
        .or_else(|| doubt_about_later_writes(vault, newest))
}

/// Why the end of a chain is not what its server had when it was taken.
pub fn doubt_about_end<'a>(vault: &'a VaultDir, chain: &Chain<'a>) -> Option<Doubt<'a>> {
    if LogState::of(vault, chain).lacks_writes() {
        return Some(Doubt::NoLog(chain.id()));
    }
    let failed = vault.verdict(chain.id()).filter(|it| it.has_failed());
    let failed = failed.map(|it| Doubt::Failed(chain.id(), it));
    failed.or_else(|| wrong_data(vault, chain, chain.last()))
}

/// What a job learns of the server stays true when later jobs copy nothing, or get no answer.
fn doubt_about_later_writes<'a>(vault: &'a VaultDir, newest: &Chain<'a>) -> Option<Doubt<'a>> {
    let history = History::of(vault, newest.source());
    let answered = history.last_answered();
    // No job has seen the note of a restore yet, if the newest backup was taken by hand.
    if vault.verdict(newest.id()).is_none()
        && let Some(before) = answered.and_then(|(id, _)| vault.get(id))
        && let [was, is] = [before, newest.tip()].map(|it| epoch::of_backup(vault, it))
        && epoch::suggests_restore(was, is)
    {
        return None;
    }
    let failed = answered.filter(|(_, it)| it.has_failed());
    let lacking = history.server_had().filter(|it| *it > newest.last());
    let failed = failed.map(|(id, verdict)| Doubt::Failed(id, verdict));
    failed.or(lacking.map(|zxid| Doubt::Lacks(newest.id(), zxid)))
}

/// Why a chain may give other data at `zxid` than the ensemble had. A backup that the server has
/// confirmed vouches for those that it builds on.
pub fn wrong_data<'a>(vault: &'a VaultDir, chain: &Chain<'a>, zxid: Zxid) -> Option<Doubt<'a>> {
    let root = &chain.root().id;
    if let Some(fault @ (Fault::WrongData(_) | Fault::Unexplained)) = vault.fault(root) {
        return Some(Doubt::Faulty(root, fault));
    }
    let links = chain.links.iter().rev();
    let judged = links.filter_map(|it| Some((it, vault.verdict(&it.id)?)));
    let (first, verdict) = judged
        .take_while(|(_, it)| it.confirmed().is_none())
        .filter(|(_, it)| it.has_other_data())
        .last()?;
    (first.follows_zxid < Some(zxid)).then_some(Doubt::Failed(&first.id, verdict))
}

/// The break that nobody has accepted, if a chain comes after one.
pub fn open_break<'a>(vault: &'a VaultDir, chain: &Chain) -> Option<Doubt<'a>> {
    let mut open = vault.open_breaks();
    let found = open.find(|it| history::start_after(vault, it) <= chain.position);
    let unknown = vault.breaks_fault().map(|why| Doubt::BreaksUnknown(why));
    unknown.or(found.map(Doubt::OpenBreak))
}

/// The doubts about the newest backups of all data directories.
pub fn doubts(vault: &VaultDir) -> Vec<Doubt<'_>> {
    let sources = chain::by_source(&chain::all(vault));
    let newest = sources.iter().filter_map(|chains| chains.last());
    let mut all: Vec<Doubt> = newest.filter_map(|it| doubt_about(vault, it)).collect();
    // A directory may have no readable backup at all.
    let is_alone = |it: &&UnreadableBackup| {
        vault.entry(it.id()).is_some_and(|entry| {
            let mut readable = sources.iter().map(|chains| chains[0].source());
            !readable.any(|source| entry.source.as_ref().is_none_or(|it| it == source))
        })
    };
    let alone = vault.unreadable().iter().rfind(is_alone);
    all.extend(alone.map(Doubt::NewerIsUnreadable));
    all
}

/// The first file of a chain that is missing, unreadable or of the wrong length. Changed bytes
/// show only when the data is loaded.
pub fn lost_file(vault: &VaultDir, chain: &Chain) -> Option<NotRestorable> {
    chain.links.iter().find_map(|backup| {
        let mut parts = backup.files.iter();
        parts.find_map(|part| check_file(vault, backup, part).err())
    })
}

pub fn check_file(
    vault: &VaultDir,
    backup: &Manifest,
    part: &FilePart,
) -> Result<(), NotRestorable> {
    let path = vault.dir_of(&backup.id).join(&*part.name);
    match File::open(&path).and_then(|file| file.metadata()) {
        Ok(found) if found.len() == part.len => Ok(()),
        Err(e) if e.kind() != ErrorKind::NotFound => Err(NotRestorable::Fault(failed(&path, &e))),
        _ => Err(NotRestorable::PartMissing {
            backup: backup.id.clone(),
            file: part.name.clone(),
        }),
    }
}

/// All that is stored against a chain. Every verb that shows or uses the chain repeats this.
pub fn verdicts(vault: &VaultDir, chain: &Chain) -> Vec<String> {
    let (id, root) = (chain.id(), &chain.root().id);
    let own = vault.verdict(id).filter(|it| it.in_words().is_some());
    let doubts = [
        own.map(|it| Doubt::Failed(id, it)),
        wrong_data(vault, chain, chain.last()),
        vault.fault(root).map(|it| Doubt::Faulty(root, it)),
        open_break(vault, chain),
    ];
    let mut all = Vec::from_iter(LogState::of(vault, chain).warning(id));
    all.extend(doubts.iter().flatten().map(ToString::to_string));
    all.dedup();
    all
}

/// The last point of a chain that leaves out the writes which its server never confirmed, if the
/// chain has such writes and a job has taken it.
pub fn last_confirmed(vault: &VaultDir, chain: &Chain) -> Option<Zxid> {
    vault.verdict(chain.id())?;
    let mut links = chain.links.iter().rev();
    let own = links.find_map(|it| vault.verdict(&it.id)?.confirmed());
    let earlier = || {
        let history = History::of(vault, chain.source());
        let is_own = history.backups().any(|it| it.id == *chain.id());
        history
            .confirmed()
            .filter(|it| is_own && *it >= chain.first())
    };
    let zxid = own.or_else(earlier)?.max(chain.first());
    (zxid < chain.last() && !chain.last().is_epoch_start()).then_some(zxid)
}

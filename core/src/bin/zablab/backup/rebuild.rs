//! Builds the data of one point of a chain in memory, and decides whether it can be trusted.
//! `verify`, `restore` and `prune` all ask here, so they agree.

use std::collections::BTreeMap;
use std::fmt;

use zablab_core::model::Zxid;
use zablab_core::storage::backup::{
    Assembling, CopyOrder, Links, NotRestorable, NotThere, RestorePoint, TrialResult, Verifying,
    Warning, Way, trial_options, trial_outcome, without_repeats,
};
use zablab_core::storage::judge::MissingLog;
use zablab_core::storage::{Content, FileName, LastLog, RecoverOptions, StartRefusal, scan};
use zablab_core::tree::Database;

use super::PIECE;
use super::bar::CopyProgress;
use super::chain::{Chain, Write};
use super::source_dir::SourceDir;
use super::vault::VaultDir;
use crate::exactness::{self, Doubt, Exactness};
use crate::server_files::layout;

type Files = BTreeMap<FileName, Content>;

pub struct Rebuilt {
    pub db: Database,
    /// The time of the last write, unless only the snapshot has that write.
    pub last_ms: Option<i64>,
    /// Why the data that was backed up may not be the leader's.
    pub warning: Option<String>,
}

/// Why a chain does not give a point.
pub enum Refusal {
    Damaged(NotRestorable),
    TooLarge(String),
    /// The point precedes `first`. For a time, `around` has the logged writes before and after it.
    TooEarly {
        first: Zxid,
        around: [Option<Write>; 2],
    },
    Outside(NotThere),
    /// The chain goes on after `before` in an epoch beyond that of `asked`.
    NoSuchEpoch {
        asked: Zxid,
        before: Zxid,
    },
    InexactPoint(Doubt),
    InexactEnd(Doubt),
    /// It would load, but a stored verdict says that it must be named.
    Verdict(String),
}

impl From<NotRestorable> for Refusal {
    fn from(why: NotRestorable) -> Self {
        Self::Damaged(why)
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Damaged(why) => why.fmt(f),
            Self::TooLarge(why) | Self::Verdict(why) => why.fmt(f),
            Self::TooEarly { first, .. } => NotThere::Before { first: *first }.fmt(f),
            Self::Outside(why) => why.fmt(f),
            Self::NoSuchEpoch { asked, before } => write!(
                f,
                "{asked:#x} is in epoch {}, of which the backup has no transaction. The last point \
                 before it is {before:#x}.",
                asked.epoch()
            ),
            Self::InexactPoint(why) => write!(f, "The data is not exact there: {why}."),
            Self::InexactEnd(why) => write!(
                f,
                "The data is not exact: {why}. Choose an earlier point, or take a full backup."
            ),
        }
    }
}

pub fn at(
    vault: &VaultDir,
    chain: &Chain,
    point: RestorePoint,
    progress: bool,
) -> Result<Rebuilt, Refusal> {
    match point {
        RestorePoint::End => ChainRecovery::of(vault, chain, progress)?.end(vault, chain),
        RestorePoint::Zxid(zxid) => until(&assemble(vault, chain, progress)?, chain, zxid),
        RestorePoint::BeforeTime(ms) => {
            let files = assemble(vault, chain, progress)?;
            until(&files, chain, last_before(&files, chain, ms)?)
        }
    }
}

/// A recovery of a whole chain.
pub struct ChainRecovery {
    pub verdict: TrialResult,
    pub files: Files,
    db: Option<Database>,
}

impl ChainRecovery {
    pub fn of(vault: &VaultDir, chain: &Chain, progress: bool) -> Result<Self, Refusal> {
        let mut work = Verifying::new(links(vault, chain)?).of_real_server();
        let mut bar = CopyProgress::new(progress, 0);
        while !work.advance(PIECE) {
            bar.tell(work.progress(), chain.id());
        }
        let verdict = work.verdict().expect("it has finished").clone();
        if verdict.restorable.is_ok() {
            bar.end(work.progress(), chain.id());
        }
        Ok(Self {
            verdict,
            files: work.files().clone(),
            db: work.database().cloned(),
        })
    }

    /// The end need not be exact if the full backup was already inexact, because the server itself
    /// starts from those files. It does not start from a chain, so a difference that begins in an
    /// increment may be the chain's own.
    pub fn end(self, vault: &VaultDir, chain: &Chain) -> Result<Rebuilt, Refusal> {
        self.verdict.restorable?;
        let (files, db) = (self.files, self.db.expect("a restorable chain has one"));
        let rebuilt = |db, warning| Rebuilt {
            db,
            last_ms: chain.time_of(chain.last()),
            warning,
        };
        let mut warnings = self.verdict.warnings.iter();
        let snapshot = chain.root().snapshot.as_ref().map(|it| &*it.file);
        // Each tree is freed before the next one is built.
        let why = if warnings.any(|it| matches!(it, Warning::DigestMismatch { .. })) {
            drop(db);
            match until(&files, chain, chain.last()) {
                Err(Refusal::InexactPoint(why)) => why,
                other => return other,
            }
        } else if let Some(missing) = MissingLog::find(&files, snapshot, &db) {
            drop(db);
            Doubt::MissingLog(missing)
        } else {
            return Ok(rebuilt(db, None));
        };
        let is_full_exact = || {
            let full = at(
                vault,
                &Chain::to(vault, chain.root()),
                RestorePoint::End,
                false,
            );
            full.is_ok_and(|it| it.warning.is_none())
        };
        let origin = match chain.links.len() {
            1 => "The server that was backed up loads the same data",
            _ if is_full_exact() => return Err(Refusal::InexactEnd(why)),
            _ => "Nor is that of its full backup",
        };
        let recovery = layout::recover(&files, &trial_options(None));
        let warning =
            format!("The data is not exact: {why}. {origin}. Prefer a backup of another server.");
        Ok(rebuilt(
            trial_outcome(&recovery, false)?.clone(),
            Some(warning),
        ))
    }
}

fn links(vault: &VaultDir, chain: &Chain) -> Result<Links<SourceDir>, Refusal> {
    match vault.too_long(chain.tip()) {
        Some(why) => Err(Refusal::TooLarge(why)),
        None => Ok(vault.links(chain.tip())?),
    }
}

fn assemble(vault: &VaultDir, chain: &Chain, progress: bool) -> Result<Files, Refusal> {
    let mut work = Assembling::new(links(vault, chain)?)?;
    let mut bar = CopyProgress::new(progress, 0);
    while !work.advance(PIECE)? {
        bar.tell(work.progress(), chain.id());
    }
    bar.end(work.progress(), chain.id());
    Ok(work.finish())
}

/// The data after `zxid` or, if there is no such transaction, after the last one before it. It
/// must be exact by the rules of `recover --until`.
pub fn until(files: &Files, chain: &Chain, zxid: Zxid) -> Result<Rebuilt, Refusal> {
    let (first, last) = (chain.first(), chain.last());
    if zxid > last {
        return Err(Refusal::Outside(NotThere::Behind { last }));
    }
    // If the log ends before the first point, the recovery below gives the better reason.
    if zxid < first && first <= last {
        return Err(Refusal::TooEarly {
            first,
            around: [None; 2],
        });
    }
    // A log that was copied after the snapshot has every write that the snapshot may contain.
    let logs_first = chain.root().way == Way::Copy(CopyOrder::LogsFirst);
    let finished = chain.links.get(usize::from(logs_first)).map(|it| it.zxid());
    let options = trial_options(Some(zxid));
    let Ok((recovery, exactness)) = exactness::by_fitting_rules(options.rules, |rules| {
        let recovery = layout::recover(files, &RecoverOptions { rules, ..options });
        let exactness = exactness::judge(files, &recovery, finished.as_slice());
        Ok::<_, !>((recovery, exactness))
    });
    if matches!(recovery.outcome, Err(StartRefusal::Disorder(_)))
        && let Some(files) = without_repeats(files)
    {
        return until(&files, chain, zxid);
    }
    let db = trial_outcome(&recovery, false)?.clone();
    let ends = db.last_zxid;
    match exactness {
        Exactness::Doubtful(why) => return Err(Refusal::InexactPoint(why)),
        Exactness::Consistent if finished.is_none() => {
            return Err(Refusal::InexactPoint(Doubt::UnknownWrites(last)));
        }
        Exactness::Proven | Exactness::Consistent => {}
    }
    let mut rest = logged(files, ends).map_while(Result::ok).peekable();
    let last_ms = rest.next_if(|it| it.zxid == ends).map(|it| it.ms);
    if ends < zxid {
        let next = rest.next().filter(|it| it.zxid.follows(ends));
        let promised = zxid;
        let next = next.ok_or(NotRestorable::Torn { ends, promised })?.zxid;
        // The empty tree has the zxid 0, but no transaction of epoch 0.
        if ![ends, next]
            .iter()
            .any(|it| *it != Zxid::ZERO && it.epoch() == zxid.epoch())
        {
            let (asked, before) = (zxid, ends);
            return Err(Refusal::NoSuchEpoch { asked, before });
        }
    }
    Ok(Rebuilt {
        db,
        last_ms,
        warning: None,
    })
}

/// The point just before the first transaction at or after a time.
fn last_before(files: &Files, chain: &Chain, ms: i64) -> Result<Zxid, Refusal> {
    let (mut found, mut next) = (None, None);
    for write in logged(files, Zxid::ZERO) {
        let write = write?;
        if write.ms >= ms {
            next = Some(write);
            break;
        }
        found = Some(write);
    }
    let first = chain.first();
    match found {
        Some(write) if write.zxid >= first => Ok(write.zxid),
        // The writes of a received or restored snapshot are in no log. All that is known of their
        // times is that they precede the backup.
        _ if chain.root().taken_ms < ms && next.is_none_or(|it| it.zxid > first) => Ok(first),
        None if next.is_none() => Err(Refusal::Outside(NotThere::NoTime)),
        _ => Err(Refusal::TooEarly {
            first,
            around: [found, next],
        }),
    }
}

fn logged(files: &Files, from: Zxid) -> impl Iterator<Item = Result<Write, NotRestorable>> {
    scan::records(files, from, LastLog::MayBeTorn).map(|found| {
        let record = found.map_err(NotRestorable::Damaged)?.record;
        Ok(Write {
            zxid: record.zxid(),
            ms: record.txn.header.time_ms,
        })
    })
}

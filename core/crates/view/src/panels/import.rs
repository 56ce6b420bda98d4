//! Builds the report on a real data directory that the user has imported: its files, and what a given ZooKeeper release would
//! recover from them.
//!
//! [`ImportedDiskView`] lists the names and sizes of the files. [`ImportVerdictView`] says whether a server starts from them and at which zxid,
//! and contains the recovery report.
//!
//! The verdict is the same as that of `zablab recover`. It ignores the epoch files, because a
//! standalone server does not read them. Whether a member of an ensemble would accept them is
//! reported separately.

use crate::words::describe::findings;
use zablab_store::base::Text;
use zablab_store::phrase::Phrase;
use zablab_store::storage::epochs::EpochFile;
use zablab_store::storage::judge::Judgement;
use zablab_store::storage::{Content, FileName, Finding, Image, ReadFiles, Recovery};
use zablab_store::tree::Database;

/// An imported disk.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ImportedDiskView {
    /// The name by which scripts refer to the disk.
    pub name: String,
    /// The id of the server that the disk was taken from, if it is known.
    pub myid: Option<u8>,
    /// The files on the disk, sorted by name.
    pub files: Vec<ImportedFileView>,
    /// The result of recovery, or `None` while that is still running.
    pub verdict: Option<ImportVerdictView>,
}

/// A file on an imported disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportedFileView {
    pub name: String,
    /// The length of the file in bytes.
    pub len: u64,
    /// The length of the file without the zeros at its end.
    pub data_end: u64,
}

/// The result of recovering from a disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportVerdictView {
    /// Whether a server starts from these files.
    pub starts: bool,
    /// Whether it would start with the wrong data.
    pub must_not_start: bool,
    /// A sentence that says from which state the server starts, or why it does not or must not start.
    pub text: Text,
    /// The zxid of the last recovered transaction, formatted like `0x93`.
    pub zxid: Option<String>,
    /// The name of the snapshot that recovery loads.
    pub snapshot: Option<String>,
    /// The number of transactions replayed after the snapshot.
    pub replayed: u64,
    /// The number of digest mismatches, where the recovered tree differs from the leader's.
    pub mismatches: usize,
    /// The contents of the files `acceptedEpoch` and `currentEpoch`, in this order. An entry is `None` if its file is
    /// missing.
    pub epochs: [Option<String>; 2],
    /// Why a member of an ensemble would refuse to start with these epoch files, if it would.
    pub epochs_refused: Option<Text>,
    /// Advice for the operator if the server does not start, cannot join an ensemble because of its epoch files, or starts
    /// with writes missing.
    pub next: Option<Text>,
    /// The findings of the recovery, in order.
    pub report: Vec<ReportLine>,
}

/// A line of the report.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReportLine {
    pub text: Text,
    /// Whether the line reports anything other than a normal step of recovery.
    pub unusual: bool,
}

impl ImportedDiskView {
    /// Lists the files of a disk image. `verdict`, the result of recovery, is left as `None`.
    pub fn of(image: &Image, myid: Option<u8>) -> Self {
        let file = |(name, content): (&FileName, &Content)| ImportedFileView {
            name: name.to_string(),
            len: content.len(),
            data_end: content.data_end(),
        };
        Self {
            name: image.name.clone(),
            myid,
            files: image.files().iter().map(file).collect(),
            verdict: None,
        }
    }
}

impl ImportVerdictView {
    /// Summarises the recovery of `image` and its judgement.
    pub fn of(image: &Image, recovery: &Recovery, judgement: &Judgement) -> Self {
        let found = &recovery.report;
        let zxid = crate::panels::disk::ends_of(recovery);
        Self {
            starts: zxid.is_some(),
            must_not_start: judgement.must_not_start().is_some(),
            text: match &recovery.outcome {
                Ok(_) if let Some(hazard) = judgement.must_not_start() => {
                    text!("must not start: {why}", "不应启动：{why}"; why = hazard.text())
                }
                Ok(database) => starts(database.clone()),
                Err(why) => {
                    text!("does not start: {why}", "无法启动：{why}"; why = findings::refusal(why))
                }
            },
            zxid: zxid.map(|zxid| format!("{:#x}", zxid.0)),
            snapshot: found.iter().rev().find_map(|finding| match finding {
                Finding::SnapshotLoaded { file, .. } => Some(file.to_string()),
                _ => None,
            }),
            replayed: found.iter().map(replayed).sum(),
            mismatches: found.iter().filter(|f| is_mismatch(f)).count(),
            epochs: [EpochFile::Accepted, EpochFile::Current].map(|file| number(image, file)),
            epochs_refused: judgement.epochs.as_ref().map(findings::epochs),
            next: judgement.advice(),
            report: findings::lines(found).into_iter().map(line).collect(),
        }
    }
}

fn starts(mut database: Database) -> Text {
    database.drop_orphan_ephemerals();
    let (nodes, sessions) = (database.tree.len(), database.sessions.size());
    text!(
        "starts at {hex}: {nodes}, {sessions}", "从 {hex} 启动：{nodes}，{sessions}";
        hex = format!("{:#x}", database.last_zxid), nodes = findings::znodes(nodes), sessions = findings::sessions(sessions)
    )
}

fn line((finding, line): (&Finding, Phrase)) -> ReportLine {
    ReportLine {
        text: line.text(),
        unusual: findings::is_unusual(finding),
    }
}

const fn replayed(finding: &Finding) -> u64 {
    match finding {
        Finding::Replayed { records, .. } => *records,
        _ => 0,
    }
}

/// Whether the finding is a digest mismatch.
const fn is_mismatch(finding: &Finding) -> bool {
    matches!(
        finding,
        Finding::DigestMismatch { .. } | Finding::SnapshotDigestDiffers { .. }
    )
}

fn number(image: &Image, file: EpochFile) -> Option<String> {
    let bytes = image.content(file.name())?.read(0..24);
    Some(String::from_utf8_lossy(&bytes).trim().to_owned())
}

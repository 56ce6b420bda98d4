//! What a repair gives up. Bytes that the server does not read count as lost writes, unless the
//! zxids before and after them leave no room for one.

use std::fmt;

use zablab_core::model::Zxid;
use zablab_core::storage::log_writer::HEADER_LEN;
use zablab_core::storage::scan::zxid_in_name;
use zablab_core::storage::{Content, FileName, Finding, LogFile, StopWhy, snapshot};

use super::plan::Repaired;

/// The end of a log, or all of it, that the server will not read.
#[derive(Clone)]
pub struct Unread {
    file: FileName,
    from: u64,
    /// Whether there is nothing but zeros behind the place of the header.
    is_blank: bool,
    /// The last write that is still legible in it.
    last: Zxid,
}

impl Unread {
    pub fn of(file: &FileName, content: &Content, from: u64) -> Self {
        let mut log = LogFile::resume(file.clone(), content.clone(), from.max(HEADER_LEN));
        let mut last = Zxid::ZERO;
        loop {
            match log.next_record() {
                Ok(Ok(found)) => last = last.max(found.record.zxid()),
                _ if matches!(log.pass(), Ok(Ok(_))) => {}
                _ => break,
            }
        }
        Self {
            file: file.clone(),
            from,
            is_blank: content.data_end() <= HEADER_LEN,
            last,
        }
    }
}

#[derive(Default, PartialEq)]
pub struct Loss {
    /// The writes that are lost, and the places that may hold more.
    parts: Vec<String>,
    /// Logs without a record. A crash leaves such a file, but so does a disk that loses its data.
    blank: Vec<FileName>,
    /// Whether the snapshot could hold a part of the writes that a blank log has lost.
    pub may_be_fuzzy: bool,
    /// The znodes that the server loads, but deletes before it serves.
    pub deleted: Option<String>,
}

impl Loss {
    /// The loss of a start at `reached`, whose findings since its snapshot are `report`. Also
    /// returns the first place where the replay went on although writes may be missing before it.
    pub fn of(
        files: &Repaired,
        report: &[Finding],
        reached: Zxid,
    ) -> (Self, Option<(FileName, u64)>) {
        let (mut loss, mut holes) = (Self::default(), Vec::new());
        let mut unread = files.removed.clone();
        for finding in report {
            match finding {
                Finding::LogEnds(stop) => {
                    let content = &files.dir.files[&stop.file];
                    let is_cut_short = matches!(stop.why, StopWhy::Empty | StopWhy::Torn);
                    if is_cut_short || content.data_end() > stop.offset {
                        unread.push(Unread::of(&stop.file, content, stop.offset));
                    }
                }
                Finding::Gap(gap) => {
                    let (after, found) = (gap.after, gap.found);
                    loss.parts
                        .push(format!("the writes between {after:#x} and {found:#x}"));
                    holes.push((gap.file.clone(), gap.offset));
                }
                Finding::Disorder(it) => holes.push((it.file.clone(), it.offset)),
                _ => {}
            }
        }
        let known = unread
            .iter()
            .map(|it| it.last)
            .chain(files.snapshots.iter().copied());
        let last = known.fold(files.snapshots_reach, Zxid::max);
        let ends_early = last > reached && !last.is_epoch_start();
        if ends_early {
            loss.parts
                .push(format!("all later writes, which reach at least {last:#x}"));
        } else if last > reached {
            loss.parts.push(format!(
                "any write that only {} holds",
                snapshot::file_name(last)
            ));
        }
        for Unread {
            file,
            from,
            is_blank,
            ..
        } in unread
        {
            match sequel(report, &file) {
                Some((_, true)) => continue,
                Some((next, false)) => holes.push((next.clone(), 0)),
                None if ends_early => continue,
                None => {}
            }
            match (is_blank, from) {
                (true, _) => loss.blank.push(file),
                (false, 0) => loss.parts.push(format!("any write that only {file} holds")),
                _ => loss.parts.push(format!(
                    "any write that only {file} holds from byte {from} on"
                )),
            }
        }
        (
            loss,
            holes
                .into_iter()
                .min_by_key(|(file, at)| (zxid_in_name(file, "log"), *at)),
        )
    }

    pub fn is_nothing(&self) -> bool {
        self.parts.is_empty() && self.blank.is_empty() && self.deleted.is_none()
    }

    /// Whether a log may have lost writes that left no trace.
    pub fn is_uncertain(&self) -> bool {
        !self.blank.is_empty()
    }

    /// Whether another member or a backup is likely to have more.
    pub fn is_serious(&self) -> bool {
        !self.parts.is_empty()
    }
}

/// The log in which the replay went on after `log`, and whether it did so with the very next zxid.
/// The first zxid of a new epoch does not tell where the old one ended.
fn sequel<'a>(report: &'a [Finding], log: &str) -> Option<(&'a FileName, bool)> {
    let mut before = Zxid::ZERO;
    for finding in report {
        match finding {
            Finding::SnapshotLoaded { zxid, .. } => before = *zxid,
            Finding::Replayed {
                file, first, last, ..
            } => {
                if zxid_in_name(file, "log") > zxid_in_name(log, "log") {
                    return Some((file, *first == before.next()));
                }
                before = *last;
            }
            _ => {}
        }
    }
    None
}

impl fmt::Display for Loss {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.is_serious() {
            true => write!(f, "gives up {}", self.parts.join(", and "))?,
            false => write!(f, "keeps every write that these files hold")?,
        }
        if let Some(names) = &self.deleted {
            write!(f, ", but deletes znodes that no session owns: {names}")?;
        }
        if !self.blank.is_empty() {
            let logs = self.blank.join(" or ");
            write!(
                f,
                ". If {logs} once held writes, only another member or a backup has them"
            )?;
        }
        if self.may_be_fuzzy {
            write!(
                f,
                ", and the snapshot may have left parts of them in the tree"
            )?;
        }
        Ok(())
    }
}

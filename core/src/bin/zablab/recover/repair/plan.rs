//! The changes that an operator can make, carried out on a copy of the files in memory.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::io::Read;

use flate2::read::MultiGzDecoder;
use zablab_core::model::Zxid;
use zablab_core::protocol::Profile;
use zablab_core::storage::log_writer::HEADER_LEN;
use zablab_core::storage::scan::{log_files, zxid_in_name};
use zablab_core::storage::{Content, FileName, RecoverOptions, snapshot};

use super::loss::Unread;
use crate::recover::release;
use crate::server_files::data_dir::{CONTENT_MAX, DataDir};

/// The release that an upgrade leads to.
const NEWEST: Profile = Profile::V3_9_4;

pub enum Step {
    /// Unpacks this gzipped log and the later ones.
    Unpack(FileName),
    MoveSnapshot(FileName),
    /// Ends one log at this byte.
    Cut(FileName, u64),
    /// Ends the whole history at this byte, so the later logs go too.
    EndAt(FileName, u64),
    Upgrade,
    TrustLogs,
    /// Raises `jute.maxbuffer` above this length.
    Accept(i32),
}

/// The sum of some steps. Files go by the names that they have now, even if they get unpacked.
#[derive(Clone, Default, PartialEq)]
pub struct Plan {
    unpacked: BTreeSet<FileName>,
    cut: BTreeMap<FileName, u64>,
    moved: BTreeSet<FileName>,
    upgrades: bool,
    trusts_logs: bool,
    max_buffer: Option<i32>,
}

/// A server's files and settings after a plan. Copies share the bytes of their files.
#[derive(Clone)]
pub struct Repaired {
    pub plan: Plan,
    pub dir: DataDir,
    pub rules: RecoverOptions,
    /// The parts of logs that the plan has removed.
    pub removed: Vec<Unread>,
    /// The zxids of all snapshots from before the plan, including unusable ones.
    pub snapshots: Vec<Zxid>,
    /// The last write that a removed snapshot may hold.
    pub snapshots_reach: Zxid,
}

impl Repaired {
    pub fn new(dir: &DataDir, rules: &RecoverOptions) -> Self {
        let zxids = dir.files.keys().map(|name| snapshot::zxid_of(name));
        Self {
            plan: Plan::default(),
            dir: dir.clone(),
            // The last record is kept for its digest.
            rules: RecoverOptions {
                window: 1,
                ..*rules
            },
            removed: Vec::new(),
            snapshots: zxids.filter(|it| *it >= Zxid::ZERO).collect(),
            snapshots_reach: Zxid::ZERO,
        }
    }

    /// Takes one more step. Returns `None` if it is impossible, or needs a file that is unreadable.
    pub fn after(mut self, step: Step) -> Option<Self> {
        match step {
            Step::Unpack(first) => {
                for file in self.logs_after(&first).into_iter().chain([first]) {
                    if is_gzipped(&self.dir.files[&file]) && twin(&self.dir, &file).is_none() {
                        let room = CONTENT_MAX.saturating_sub(self.bytes());
                        let plain = gunzip(&self.dir.files[&file], room)?;
                        self.dir.files.insert(file.clone(), plain);
                        self.plan.unpacked.insert(file);
                    }
                }
            }
            Step::MoveSnapshot(file) => {
                self.dir.fill(&file).ok()?;
                let content = &self.dir.files[&file];
                let reach = snapshot::reach(content, &file);
                // The damage of a snapshot may lie in that very number.
                if reach > snapshot::zxid_of(&file) && snapshot::is_sound(content, &file) {
                    self.snapshots_reach = self.snapshots_reach.max(reach);
                }
                self.move_away(file);
            }
            Step::Cut(file, at) => self.cut(file, at)?,
            Step::EndAt(file, at) => {
                for later in self.logs_after(&file) {
                    self.cut(later, 0)?;
                }
                self.cut(file, at)?;
            }
            Step::Upgrade if self.rules.rules == release(Profile::V3_8_0).rules => {
                self.plan.upgrades = true;
                self.rules = RecoverOptions {
                    trust_empty: self.rules.trust_empty,
                    autocreate: self.rules.autocreate,
                    extended_types: self.rules.extended_types,
                    longest: self.rules.longest,
                    window: self.rules.window,
                    ..release(NEWEST)
                };
            }
            Step::Upgrade => return None,
            Step::TrustLogs => (self.plan.trusts_logs, self.rules.trust_empty) = (true, true),
            Step::Accept(length) => {
                // Rounding up saves a trial for each slightly longer value that follows.
                self.rules.longest = 2_i32.checked_pow(length.checked_ilog2()? + 1)?;
                self.plan.max_buffer = Some(self.rules.longest);
            }
        }
        self.dir.fill_needed().ok()?;
        Some(self)
    }

    /// How many bytes of the files are in memory.
    pub fn bytes(&self) -> u64 {
        self.dir.files.values().map(Content::stored_bytes).sum()
    }

    /// The logs that begin later than `file`, oldest first.
    pub fn logs_after(&self, file: &str) -> Vec<FileName> {
        let logs = log_files(&self.dir).into_iter();
        let later = logs.filter(|(zxid, _)| *zxid > zxid_in_name(file, "log"));
        later.map(|(_, name)| name).collect()
    }

    fn cut(&mut self, file: FileName, at: u64) -> Option<()> {
        let at = if at > HEADER_LEN { at } else { 0 };
        let content = self.dir.files.get_mut(&file)?;
        self.removed.push(Unread::of(&file, content, at));
        if at == 0 {
            self.move_away(file);
        } else {
            content.set_len(at);
            self.plan.cut.insert(file, at);
        }
        Some(())
    }

    fn move_away(&mut self, file: FileName) {
        self.dir.forget(&file);
        self.plan.unpacked.remove(&file);
        self.plan.cut.remove(&file);
        self.plan.moved.insert(file);
    }
}

impl Plan {
    /// The number of files and settings that change.
    pub fn size(&self) -> usize {
        let settings = [self.upgrades, self.trusts_logs, self.max_buffer.is_some()];
        let settings = settings.into_iter().filter(|it| *it).count();
        self.unpacked.len() + self.cut.len() + self.moved.len() + settings
    }
}

impl fmt::Display for Plan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let list = |files: &BTreeSet<FileName>| {
            let names: Vec<&str> = files.iter().map(|it| &**it).collect();
            (!names.is_empty()).then(|| names.join(" and "))
        };
        let mut steps = Vec::new();
        // Moving comes first, because an unpacked log may take the name of a moved one.
        // Another name is not enough, because a server also reads `log.1.bak`.
        steps.extend(list(&self.moved).map(|it| format!("move {it} out of version-2")));
        steps.extend(list(&self.unpacked).map(|it| format!("unpack {it} with gunzip")));
        for (file, len) in &self.cut {
            let plain = file
                .strip_suffix(".gz")
                .filter(|_| self.unpacked.contains(file));
            steps.push(format!("truncate {} to {len} bytes", plain.unwrap_or(file)));
        }
        steps.extend(self.max_buffer.map(|it| format!("set jute.maxbuffer={it}")));
        if self.upgrades {
            steps.push(format!("use ZooKeeper {}", NEWEST.name()));
        }
        if self.trusts_logs {
            steps.push("start once with snapshot.trust.empty=true".to_owned());
        }
        f.write_str(&steps.join(", then "))
    }
}

pub fn is_gzipped(content: &Content) -> bool {
    content.read(0..2) == [0x1f, 0x8b]
}

/// Another log with the same zxid in its name. Unpacking could overwrite that one.
pub fn twin<'a>(dir: &'a DataDir, file: &FileName) -> Option<&'a FileName> {
    let zxid = zxid_in_name(file, "log");
    dir.files
        .keys()
        .find(|it| *it != file && zxid_in_name(it, "log") == zxid)
}

/// Returns `None` if the file is damaged, or holds more than `room` bytes.
fn gunzip(packed: &Content, room: u64) -> Option<Content> {
    let packed = packed.to_vec();
    let mut reader = MultiGzDecoder::new(&packed[..]);
    let (mut plain, mut piece) = (Content::default(), vec![0; 1 << 20]);
    while plain.len() <= room {
        match reader.read(&mut piece).ok()? {
            0 => return Some(plain),
            read => plain.write(plain.len(), &piece[..read]),
        }
    }
    None
}

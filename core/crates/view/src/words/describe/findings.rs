//! A text for each thing that recovery can find on a disk, and for each reason to refuse a disk. The text of a finding
//! begins with a verb, so that the caller can put the server's name in front.

use zablab_store::base::Text;
use zablab_store::phrase::{Phrase, ToPhrase};
use zablab_store::storage::epochs::EpochRefusal;
use zablab_store::storage::{Finding, Misplaced, StartRefusal, Stop, StopWhy};

/// Whether a finding is anything other than a normal step of recovery.
pub fn is_unusual(finding: &Finding) -> bool {
    match finding {
        Finding::SnapshotLoaded { .. }
        | Finding::TrustedEmpty
        | Finding::UntrustedEmpty
        | Finding::Replayed { .. }
        | Finding::SnapshotDigestAgrees { .. } => false,
        Finding::LogEnds(stop) => stop.hides.is_some() || !stop.why.is_ordinary(),
        _ => true,
    }
}

/// The lines of a recovery report, each with its finding. One loss spoils every later digest, so
/// the mismatches after a snapshot share the line of the first.
pub fn lines(report: &[Finding]) -> Vec<(&Finding, Phrase)> {
    let mismatch = |finding: &Finding| match finding {
        Finding::DigestMismatch { zxid, .. } => Some(*zxid),
        _ => None,
    };
    let mut lines = Vec::new();
    for attempt in report.chunk_by(|_, next| !matches!(next, Finding::SnapshotLoaded { .. })) {
        let mut zxids: Vec<_> = attempt.iter().filter_map(mismatch).collect();
        for finding in attempt {
            if mismatch(finding).is_none() {
                lines.push((finding, finding_phrase(finding)));
                continue;
            }
            let line = match std::mem::take(&mut zxids)[..] {
                [] => continue,
                [_] => finding_phrase(finding),
                ref all @ [first, .., last] => phrase!(
                    "has other data than the leader had after {n} writes, from {first} to {last}",
                    "从 {first} 到 {last}，有 {n} 次写入之后的数据与 Leader 当时的不同";
                    n = all.len(), first = first.on_page(), last = last.on_page()
                ),
            };
            lines.push((finding, line));
        }
    }
    lines
}

/// Describes a finding, as one line of the recovery report.
pub fn finding(finding: &Finding) -> Text {
    finding_phrase(finding).text()
}

/// Like [`finding`], for any notation of zxids.
pub fn finding_phrase(finding: &Finding) -> Phrase {
    match finding {
        Finding::SnapshotUnfinished { file } => {
            phrase!("skips {file}, which was never finished", "跳过 {file}：快照没有写完"; file)
        }
        Finding::SnapshotCorrupt(why) => {
            phrase!("skips a damaged snapshot ({why})", "跳过一个损坏的快照（{why}）"; why = why.text())
        }
        Finding::SnapshotTooNew { file } => {
            phrase!("skips {file}, which is too new", "跳过 {file}：太新"; file)
        }
        Finding::LongValue { file, len } => phrase!(
            "finds a value of {len} bytes in {file}, which the default jute.maxbuffer does not allow",
            "{file} 中有一个长 {len} 字节的值，超过默认的 jute.maxbuffer"; len, file
        ),
        Finding::SnapshotUnrepaired {
            file,
            seen,
            log_ends,
        } => phrase!(
            "skips {file}: it may have some of the writes up to {seen}, but the log ends at {ends}",
            "跳过 {file}：其中可能有到 {seen} 为止的部分写入，而日志只到 {ends}";
            file, seen = seen.on_page(), ends = log_ends.on_page()
        ),
        Finding::SnapshotLoaded {
            file,
            nodes,
            sessions,
            ..
        } => phrase!(
            "loads {file}: {nodes}, {sessions}", "载入 {file}：{nodes}，{sessions}";
            file, nodes = znodes(*nodes), sessions = self::sessions(*sessions)
        ),
        Finding::TrustedEmpty => phrase!(
            "finds an empty disk and starts as a new server",
            "磁盘为空，按新服务器启动"
        ),
        Finding::UntrustedEmpty => phrase!(
            "finds an empty disk, so its vote does not count",
            "磁盘为空，选票不计数"
        ),
        Finding::LogsWithoutSnapshot => phrase!(
            "finds logs but no snapshot, and uses the logs",
            "只有事务日志没有快照，照常重放"
        ),
        Finding::Replayed {
            file, first, last, ..
        } if first == last => {
            phrase!("replays {first} from {file}", "重放 {file} 中的 {first}"; first = first.on_page(), file)
        }
        Finding::Replayed {
            file,
            first,
            last,
            records,
        } => phrase!(
            "replays {first} to {last} from {file}: {records} records",
            "重放 {file} 中的 {first} 至 {last}：{records} 条记录";
            first = first.on_page(), last = last.on_page(), file, records
        ),
        Finding::LogEnds(why) => {
            phrase!("stops reading {why}", "读到此处为止：{why}"; why = stop_phrase(why))
        }
        Finding::Gap(m) => {
            phrase!("finds that writes are missing: {m}", "发现缺少写入：{m}"; m = misplaced(m))
        }
        Finding::Disorder(m) => {
            phrase!("finds writes in the wrong order: {m}", "发现写入顺序错误：{m}"; m = misplaced(m))
        }
        Finding::DigestMismatch { zxid, .. } => phrase!(
            "has other data after {zxid} than the leader had", "应用 {zxid} 之后的数据与 Leader 当时的不同"; zxid = zxid.on_page()
        ),
        Finding::SnapshotDigestAgrees { zxid } => phrase!(
            "has the data at {zxid} that the digest in the snapshot asks for", "{zxid} 处的数据与快照中的摘要相符"; zxid = zxid.on_page()
        ),
        Finding::SnapshotDigestDiffers { zxid, .. } => phrase!(
            "has other data at {zxid} than the digest in the snapshot asks for", "{zxid} 处的数据与快照中的摘要不符"; zxid = zxid.on_page()
        ),
        Finding::SnapshotDigestNeverMet { zxid } => phrase!(
            "has a digest for {zxid} in the snapshot, but no such write in the log",
            "快照里有 {zxid} 的摘要，但日志里没有这条事务"; zxid = zxid.on_page()
        ),
    }
}

/// Why recovery refuses a disk.
pub fn refusal(why: &StartRefusal) -> Text {
    refusal_phrase(why).text()
}

/// Like [`refusal`], for any notation of zxids.
pub fn refusal_phrase(why: &StartRefusal) -> Phrase {
    match why {
        StartRefusal::NoUsableSnapshot => phrase!("no snapshot can be used", "没有可用的快照"),
        StartRefusal::NoSnapshot => {
            phrase!("there are logs but no snapshot", "有事务日志，但没有快照")
        }
        StartRefusal::Corrupt(why) => why.text().phrase(),
        StartRefusal::Gap(m) => {
            phrase!("writes are missing: {m}", "缺少写入：{m}"; m = misplaced(m))
        }
        StartRefusal::Disorder(m) => {
            phrase!("writes are in the wrong order: {m}", "写入顺序错误：{m}"; m = misplaced(m))
        }
        StartRefusal::Poison(zxid) => {
            phrase!("this release cannot apply {zxid}", "此版本无法应用 {zxid}"; zxid = zxid.on_page())
        }
        StartRefusal::Damaged(why) => {
            phrase!("a record is damaged: {why}", "有一条记录损坏：{why}"; why = stop_phrase(why))
        }
    }
}

/// Why the epoch files prevent a server from starting.
pub fn epochs(why: &EpochRefusal) -> Text {
    match why {
        EpochRefusal::CurrentBehindLog { current, log } => text!(
            "currentEpoch is {current}, but the log is of epoch {log}", "currentEpoch 是 {current}，而日志属于 epoch {log}"; current, log
        ),
        EpochRefusal::AcceptedBehindCurrent { accepted, current } => text!(
            "acceptedEpoch is {accepted}, but currentEpoch is {current}", "acceptedEpoch 是 {accepted}，而 currentEpoch 是 {current}";
            accepted, current
        ),
        EpochRefusal::Corrupt(why) => why.text(),
    }
}

/// Formats a count like `4 znodes`.
pub fn znodes(n: usize) -> Text {
    match n {
        1 => text!("1 znode", "1 个 znode"),
        n => text!("{n} znodes", "{n} 个 znode"; n),
    }
}

/// Formats a count like `2 sessions`.
pub fn sessions(n: usize) -> Text {
    match n {
        1 => text!("1 session", "1 个会话"),
        n => text!("{n} sessions", "{n} 个会话"; n),
    }
}

/// Where and why reading a log file ended.
pub fn stop(stop: &Stop) -> Text {
    stop_phrase(stop).text()
}

/// Like [`stop`], for any notation of zxids.
pub fn stop_phrase(stop: &Stop) -> Phrase {
    let Stop { file, offset, .. } = stop;
    let why = match stop.why {
        StopWhy::Complete => phrase!("the file ends", "文件结束"),
        StopWhy::Padding => phrase!("only zeros follow", "之后全是零"),
        StopWhy::Torn => phrase!("the file ends inside a record", "文件在记录中间结束"),
        StopWhy::NoEndByte => phrase!("a record has no end byte", "记录缺少结束字节"),
        StopWhy::Short => phrase!("a record is too short", "记录长度不足"),
        StopWhy::Empty => phrase!("the file is empty", "文件是空的"),
    };
    let hides = stop.hides.map_or_else(
        Phrase::default,
        |zxid| phrase!(", although {zxid} comes after it", "，但其后还有 {zxid}"; zxid = zxid.on_page()),
    );
    phrase!(
        "{file} at byte {offset}, where {why}{hides}", "{file} 第 {offset} 字节，{why}{hides}"; file, offset, why, hides
    )
}

fn misplaced(m: &Misplaced) -> Phrase {
    phrase!(
        "{found} comes after {after} in {file}", "{file} 中 {after} 之后是 {found}"; found = m.found.on_page(), after = m.after.on_page(), file = m.file
    )
}

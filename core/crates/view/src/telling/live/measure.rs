//! The numbers that can be read from a [`Tally`], with their names and sentences.

use std::ops::Range;

use super::tally::{Tally, TallyKind};
use crate::Text;
use crate::words::names::lasting;
use zablab_store::base::{Instant, ServerId, StepLog};

/// A *write* is here one that got an OK.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    /// Fsyncs of log files, per running server and write.
    Fsyncs,
    /// The mean time from a write's request to its OK.
    Latency,
    /// REQUEST, PROPOSAL, ACK, COMMIT and INFORM between servers, per write.
    Messages,
    /// The transactions that the last start of a server replays.
    Replayed,
    /// The snapshots that `snapCount` triggers, per running server and 100 writes.
    Snapshots,
    /// The longest time without an OK while a client keeps writing, even if unfinished.
    Outage,
    /// New leaders whose predecessor had not crashed.
    FalseAlarms,
    /// The number in the fact `rpo`.
    Lost,
}

impl Measure {
    pub const ALL: [Self; 8] = [
        Self::Fsyncs,
        Self::Latency,
        Self::Messages,
        Self::Replayed,
        Self::Snapshots,
        Self::Outage,
        Self::FalseAlarms,
        Self::Lost,
    ];

    /// The name in scripts, options and `data-` attributes.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Fsyncs => "fsyncs",
            Self::Latency => "latency",
            Self::Messages => "messages",
            Self::Replayed => "replayed",
            Self::Snapshots => "snapshots",
            Self::Outage => "outage",
            Self::FalseAlarms => "false-alarms",
            Self::Lost => "lost",
        }
    }

    /// The words that follow an [amount](Self::amount).
    pub fn name(self) -> Text {
        Text::from(match self {
            Self::Fsyncs => sentence!(
                "fsyncs per write on each disk",
                "次 fsync（每块磁盘、每次写入）"
            ),
            Self::Latency => sentence!("from request to OK", "从请求到返回成功"),
            Self::Messages => sentence!("messages per write", "条消息（每次写入）"),
            Self::Replayed => sentence!("records replayed", "条记录需要重放"),
            Self::Snapshots => sentence!("snapshots per 100 writes", "个快照（每 100 次写入）"),
            Self::Outage => sentence!("longest outage, on average", "最长的写入中断（平均）"),
            Self::FalseAlarms => sentence!("false alarms per run", "次误判（每次运行）"),
            Self::Lost => sentence!("confirmed writes lost", "次已确认的写入丢失"),
        })
    }

    /// The name in a menu or above a column.
    pub fn short_name(self) -> Text {
        Text::from(match self {
            Self::Fsyncs => sentence!("fsyncs", "fsync 次数"),
            Self::Latency => sentence!("latency", "延迟"),
            Self::Messages => sentence!("messages", "消息数"),
            Self::Replayed => sentence!("records replayed", "重放的记录数"),
            Self::Snapshots => sentence!("snapshots", "快照数"),
            Self::Outage => sentence!("outage", "中断时长"),
            Self::FalseAlarms => sentence!("false alarms", "误判次数"),
            Self::Lost => sentence!("writes lost", "丢失的写入数"),
        })
    }

    /// The unit of the values, if they are times.
    pub const fn unit(self) -> Option<&'static str> {
        match self {
            Self::Latency => Some("ms"),
            Self::Outage => Some("s"),
            _ => None,
        }
    }

    /// A value without its unit, rounded for a reader.
    pub fn figure(self, value: f64) -> String {
        let (hundredths, tenths) = ((value * 100.0 + 0.5) as u64, (value * 10.0 + 0.5) as u64);
        let places = match self {
            Self::Fsyncs | Self::FalseAlarms => 2,
            Self::Outage if hundredths < 100 => 2,
            Self::Outage | Self::Snapshots => 1,
            _ if tenths.is_multiple_of(10) => 0,
            Self::Messages => 1,
            _ => u8::from(tenths < 100),
        };
        match places {
            0 => ((value + 0.5) as u64).to_string(),
            1 => format!("{}.{}", tenths / 10, tenths % 10),
            _ => format!("{}.{:02}", hundredths / 100, hundredths % 100),
        }
    }

    /// A value with its unit: `21 ms` or `0.13`.
    pub fn amount(self, value: f64) -> Text {
        let n = self.figure(value);
        match self {
            Self::Latency => text!("{n} ms", "{n} 毫秒"; n),
            Self::Outage => text!("{n} s", "{n} 秒"; n),
            _ => Text::same(n),
        }
    }

    /// Why a run has no value.
    pub fn why_none(self) -> Text {
        Text::from(match self {
            Self::Replayed => sentence!(
                "No server starts after the set-up, so nothing is replayed.",
                "准备阶段之后没有服务器启动，所以没有重放。"
            ),
            Self::Outage => sentence!(
                "An outage counts only while a client keeps writing, as with “a recipe write /n”.",
                "只有客户端持续写入时才统计中断，例如“a recipe write /n”。"
            ),
            _ => sentence!(
                "No write gets an OK after the set-up.",
                "准备阶段之后没有写入返回成功。"
            ),
        })
    }
}

/// The sums over a span of time.
#[derive(Default)]
struct Sums {
    writes: u64,
    /// Each write counts once for each server that runs.
    writes_on_servers: u64,
    latency_us: u64,
    fsyncs: u64,
    messages: u64,
    snapshots: u64,
    false_alarms: u64,
    lost: u64,
    last_start: Option<(ServerId, u64)>,
}

impl Tally {
    /// With `only`, the fsyncs and snapshots of other servers are left out.
    fn sums(&self, span: &Range<Instant>, only: Option<ServerId>) -> Sums {
        let mut sums = Sums::default();
        let count = |server| u64::from(only.is_none_or(|it| it == server));
        for event in self.events(span) {
            match event.kind {
                TallyKind::Ok {
                    latency, servers, ..
                } => {
                    sums.writes += 1;
                    sums.writes_on_servers += u64::from(servers);
                    sums.latency_us += latency.as_us();
                }
                TallyKind::Fsync { server, .. } => sums.fsyncs += count(server),
                TallyKind::Message(_) => sums.messages += 1,
                TallyKind::Snapshot { server } => sums.snapshots += count(server),
                TallyKind::Replayed {
                    server, records, ..
                } => sums.last_start = Some((server, records)),
                TallyKind::Lost { writes, .. } => sums.lost = writes as u64,
                TallyKind::Leader { is_false_alarm, .. } => {
                    sums.false_alarms += u64::from(is_false_alarm);
                }
                _ => {}
            }
        }
        sums
    }

    /// `None` if there is [nothing to measure](Measure::why_none).
    pub fn value(&self, measure: Measure, span: &Range<Instant>) -> Option<f64> {
        let sums = self.sums(span, None);
        let (count, per) = match measure {
            Measure::Fsyncs => (sums.fsyncs, sums.writes_on_servers),
            Measure::Latency => (sums.latency_us, sums.writes * 1_000),
            Measure::Messages => (sums.messages, sums.writes),
            Measure::Replayed => (sums.last_start?.1, 1),
            Measure::Snapshots => (sums.snapshots * 100, sums.writes_on_servers),
            Measure::Outage => {
                let lengths = self.gaps(span).into_iter().map(|it| it.end.since(it.start));
                (lengths.max()?.as_us(), 1_000_000)
            }
            Measure::FalseAlarms => (sums.false_alarms, 1),
            Measure::Lost => (sums.lost, 1),
        };
        (per > 0).then(|| count as f64 / per as f64)
    }

    /// The server whose fsyncs or snapshots stand for all. It is the last leader, but a server that
    /// restarts shows better what its snapshots are good for.
    pub fn server(&self, measure: Measure, span: &Range<Instant>) -> ServerId {
        let restarted = self.sums(span, None).last_start.map(|(server, _)| server);
        let leader = self.leaders.iter().rev().find_map(|(_, it)| *it);
        let restarted =
            restarted.filter(|_| matches!(measure, Measure::Replayed | Measure::Snapshots));
        restarted.or(leader).unwrap_or(ServerId(1))
    }

    /// Says what one run has counted.
    pub fn sentence(&self, measure: Measure, span: &Range<Instant>) -> Text {
        let Some(value) = self.value(measure, span) else {
            return measure.why_none();
        };
        let server = self.server(measure, span);
        let (sums, amount) = (self.sums(span, Some(server)), measure.amount(value));
        let writes = counted(sums.writes, "write");
        match (measure, value as u64) {
            (Measure::Fsyncs, _) => text!(
                "{server} needs {n} for {writes}.", "{writes} 次写入，{server} 共执行 {n} 次 fsync。";
                server, n = counted(sums.fsyncs, "fsync"), writes
            ),
            (Measure::Latency, _) => text!(
                "A write waits {amount} for its OK, on average.", "每次写入平均等待 {amount}才返回成功。";
                amount
            ),
            (Measure::Messages, _) => text!(
                "The servers exchange {n} for {writes}.", "{writes} 次写入，服务器之间共发送 {n} 条消息。";
                n = counted(sums.messages, "message"), writes
            ),
            (Measure::Replayed, n) => text!(
                "{server} replays {n} when it starts.", "{server} 启动时重放了 {n} 条记录。";
                server, n = counted(n, "record")
            ),
            (Measure::Snapshots, _) => text!(
                "{server} takes {n} in {writes}.", "{writes} 次写入，{server} 共生成 {n} 个快照。";
                server, n = counted(sums.snapshots, "snapshot"), writes
            ),
            (Measure::Outage, _) if self.is_outage_unfinished(span) => text!(
                "No write gets an OK for at least {amount}.", "写入至少中断了 {amount}。";
                amount
            ),
            (Measure::Outage, _) => {
                text!("No write gets an OK for {amount}.", "写入最长中断了 {amount}。"; amount)
            }
            (Measure::FalseAlarms, 0) => self.without_false_alarm(span),
            (Measure::FalseAlarms, n) => text!(
                "The servers hold {n} although the leader has not crashed.",
                "Leader 没有宕机，却发生了 {n} 次重新选举。";
                n = counted(n, "election")
            ),
            (Measure::Lost, 0) => text!("No confirmed write is lost.", "已确认的写入都没有丢。"),
            (Measure::Lost, n) => text!(
                "This run loses {n}.", "这次运行丢了 {n} 次已确认的写入。";
                n = counted(n, "confirmed write")
            ),
        }
    }

    fn without_false_alarm(&self, span: &Range<Instant>) -> Text {
        // The last leader has survived each freeze since it was established.
        let (since, leader) = self.leaders.last().copied().unwrap_or_default();
        let first = self.events.beyond(since).first();
        let since = first.map_or(span.end, |(_, it)| it.at.max(span.start));
        let mut freezes = self.freezes(&(since..span.end)).into_iter();
        // Only a later OK shows that its followers have not left it meanwhile.
        let last_ok = self.last_ok(u64::MAX).map(|(at, _)| at);
        match freezes.rfind(|(server, it)| Some(*server) == leader && Some(it.end) < last_ok) {
            Some((server, freeze)) => text!(
                "{server} is frozen for {time}, and stays the leader.",
                "{server} 冻结了 {time}，仍然是 Leader。";
                server, time = lasting(freeze.end.since(freeze.start))
            ),
            None => text!(
                "No leader is replaced unless it has crashed.",
                "没有宕机的 Leader 都没有被换掉。"
            ),
        }
    }
}

/// A number with its English noun. A Chinese sentence has the noun itself, because it needs no
/// plural.
fn counted(n: u64, noun: &str) -> Text {
    let ending = if n == 1 { "" } else { "s" };
    Text::new(format!("{n} {noun}{ending}"), n.to_string())
}

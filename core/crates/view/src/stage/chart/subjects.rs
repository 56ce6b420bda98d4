//! Says which column a message or a command belongs in, and what the heading of a column says.

use zablab_sim::protocol::zab::election::Criterion;
use zablab_sim::protocol::zab::{Packet, state};
use zablab_sim::protocol::{ClientPacket, ServerPacket};
use zablab_sim::world::{Command, DiskFault, Message, Payload};
use zablab_store::base::ServerId;
use zablab_store::model::{ErrorCode, Request};
use zablab_store::phrase::Phrase;

use super::model::{Action, Band, Chart, Column, Detail, Lane, ReplyKind, Subject};
use crate::Lang;
use crate::facts::episodes::EpisodePhase;
use crate::stage::draw::StageIcon;
use crate::stage::facts::transfer::Cargo;
use crate::stage::layout::outline::Outline;
use crate::stage::{tag, words};
use crate::words::names;

/// The server that a vote is for, or `None` if the message is no vote.
pub(super) const fn candidate(message: &Message) -> Option<ServerId> {
    match &message.payload {
        Payload::Peer(Packet::Notification { vote, .. }) => Some(vote.leader),
        _ => None,
    }
}

pub(super) fn of_request(request: &Request) -> (Subject, Detail) {
    let path = request.path().map(|it| Detail::Path(it.into()));
    (Subject::Request(request.word()), path.unwrap_or_default())
}

pub(super) fn of_message(message: &Message) -> (Subject, Detail) {
    let payload = &message.payload;
    let subject = match payload {
        Payload::ToServer(ClientPacket::Request { request, .. }) => return of_request(request),
        Payload::ToClient(ServerPacket::Reply { reply, txn, .. }) => match txn {
            Some(_) => Subject::Reply(reply.outcome(), ReplyKind::Confirmation),
            None => Subject::Reply(reply.outcome(), ReplyKind::Answer),
        },
        Payload::ToClient(ServerPacket::Event(event)) => {
            let path = Detail::Path(event.path.as_ref().into());
            return (Subject::Notification(event.kind.name()), path);
        }
        Payload::Peer(Packet::Notification { vote, state, .. }) => {
            return match state {
                state::Role::Looking => (Subject::Vote(vote.leader), Detail::None),
                _ => (Subject::Leads(vote.leader), Detail::None),
            };
        }
        Payload::Peer(Packet::Ack { zxid }) if zxid.is_epoch_start() => Subject::NewLeaderAck,
        _ => Subject::Packet(payload.word()),
    };
    let about = words::message(payload).1;
    let detail = match payload.zxid() {
        _ if about != Phrase::default() => Detail::Words(about),
        // These name where the catch-up ends, which its records then say better.
        _ if matches!(payload.word(), "diff" | "ping") => Detail::None,
        Some(zxid) if zxid.counter() > 0 => Detail::Zxids(zxid, zxid),
        _ => Detail::None,
    };
    (subject, detail)
}

/// The commands that change nothing else in a chart, each with the server that it acts on. One that
/// only schedules a fault is left out, so that the reader does not learn of it early.
pub(super) fn of_command(command: &Command) -> Option<(Action, Option<ServerId>, Detail)> {
    Some(match command {
        Command::Slow { by, .. } => (Action::SlowLink, None, Detail::Words(names::exactly(*by))),
        Command::Disk {
            server,
            fault: DiskFault::Slow { .. },
        } => (Action::SlowDisk, Some(*server), Detail::None),
        Command::Disk { server, .. } => (Action::DiskFault, Some(*server), Detail::None),
        Command::Wipe(server) => (Action::Wipe, Some(*server), Detail::None),
        Command::Purge { server, .. } => (Action::Purge, Some(*server), Detail::None),
        _ => return None,
    })
}

impl Action {
    /// The sign on the lane that it acts on, with its colour.
    pub(super) const fn icon(self) -> Option<(StageIcon, &'static str)> {
        let icon = match self {
            Self::Freeze => StageIcon::Pause,
            Self::DiskFault | Self::Drop => StageIcon::Cross,
            Self::Wipe => StageIcon::Empty,
            Self::Snapshot => StageIcon::Tree,
            Self::Purge => StageIcon::Scissors,
            Self::Expiry | Self::SlowDisk => StageIcon::Clock,
            _ => return None,
        };
        Some((icon, self.hue()))
    }

    const fn hue(self) -> &'static str {
        match self {
            Self::Start | Self::Resume | Self::Heal | Self::Store => "hue-slate",
            Self::Snapshot | Self::Purge | Self::Backup | Self::Restore => "hue-copy",
            _ => "hue-loss",
        }
    }

    const fn name(self, lang: Lang) -> &'static str {
        match self {
            Self::Start => lang.pick("start", "启动"),
            Self::Freeze => lang.pick("frozen", "冻结"),
            Self::Resume => lang.pick("resumed", "解冻"),
            Self::Split => lang.pick("split", "分区"),
            Self::Cut => lang.pick("cut", "断开"),
            Self::Heal => lang.pick("healed", "恢复连接"),
            Self::SlowLink => lang.pick("slow link", "链路变慢"),
            Self::SlowDisk => lang.pick("disk speed", "磁盘速度"),
            Self::DiskFault => lang.pick("disk", "磁盘"),
            Self::Wipe => lang.pick("wiped", "清空磁盘"),
            Self::Snapshot => lang.pick("snapshot", "快照"),
            Self::Purge => lang.pick("purge", "清理"),
            Self::Backup => lang.pick("backup", "备份"),
            Self::Restore => lang.pick("restore", "恢复"),
            Self::Expiry => lang.pick("expiry", "会话过期"),
            Self::Drop => lang.pick("dropped", "被断开"),
            Self::Store => lang.pick("store", "外部存储"),
        }
    }
}

impl Subject {
    /// Whether an event may join a column that an earlier move has opened.
    pub(super) const fn may_straggle(self) -> bool {
        matches!(
            self,
            Self::Packet(_)
                | Self::NewLeaderAck
                | Self::Fsync
                | Self::Looking { .. }
                | Self::Vote(_)
                | Self::Elected(_)
        )
    }

    pub(super) fn is_of_session(self) -> bool {
        matches!(
            self,
            Self::Packet("connect" | "connected" | "revalidate" | "revalidated")
        )
    }

    /// The phase in which a lecture would draw it. The run's outline enters a phase one event
    /// earlier, for example with the arrival of the request that is then proposed.
    pub(super) fn phase(self) -> Option<EpisodePhase> {
        Some(match self {
            Self::Request(_) | Self::Packet("request") => EpisodePhase::Request,
            Self::Packet("proposal") => EpisodePhase::Proposal,
            Self::Fsync | Self::Packet("ack") => EpisodePhase::LogAndAck,
            Self::Packet("commit" | "inform") => EpisodePhase::Commit,
            Self::Reply(..) => EpisodePhase::Reply,
            Self::Looking { .. } | Self::Down(_) => EpisodePhase::Detection,
            Self::Vote(_) | Self::Quorum(_) | Self::Leads(_) | Self::Elected(_) => {
                EpisodePhase::Election
            }
            Self::Packet("followerinfo" | "observerinfo" | "leaderinfo" | "ackepoch") => {
                EpisodePhase::Discovery
            }
            Self::Packet("diff" | "trunc" | "snap" | "newleader") | Self::NewLeaderAck => {
                EpisodePhase::Synchronization
            }
            Self::Packet("uptodate") => EpisodePhase::Broadcast,
            _ => return None,
        })
    }

    pub(super) fn hue(self) -> &'static str {
        match self {
            Self::Packet(word) => tag::look_of(word, false, false).0,
            Self::Reply(ErrorCode::Ok, ReplyKind::Confirmation) => "hue-committed",
            Self::Reply(ErrorCode::Ok, ReplyKind::Answer) => "hue-slate",
            Self::Reply(..) | Self::NoAnswer | Self::Down(_) => "hue-loss",
            Self::Looking { has_timed_out } if has_timed_out => "hue-loss",
            Self::Fsync => "hue-durable",
            Self::NewLeaderAck | Self::Looking { .. } | Self::Elected(_) => "hue-lead",
            Self::Vote(_) | Self::Quorum(_) | Self::Leads(_) => "hue-lead",
            Self::Action(action) => action.hue(),
            _ => "hue-slate",
        }
    }
}

/// Words what a chart holds, in one language and with the names that a lesson gives.
#[derive(Clone, Copy)]
pub(super) struct ChartWords<'a> {
    pub(super) chart: &'a Chart,
    pub(super) outline: &'a Outline,
    pub(super) lang: Lang,
}

impl ChartWords<'_> {
    pub(super) fn label(&self, phrase: &Phrase) -> String {
        self.outline.label(phrase, self.lang)
    }

    pub(super) fn lane(&self, lane: Lane) -> String {
        match lane {
            Lane::Server(id) => id.to_string(),
            Lane::Vault => self.lang.pick("vault", "备份库").to_owned(),
            Lane::Client(id) => {
                let name = &self.chart.client_names[usize::from(id.0)];
                let mut people = self.outline.story.people.iter();
                let named = people.find(|(it, _)| it == name);
                named
                    .map_or(name.as_str(), |(_, it)| it.get(self.lang))
                    .to_owned()
            }
        }
    }

    /// The name of a phase, or of an episode if it has none.
    pub(super) fn name_of(&self, (kind, phase): Band) -> String {
        let name = phase.map_or_else(|| kind.name(), EpisodePhase::name);
        name.get(self.lang).to_owned()
    }

    pub(super) fn band(&self, column: &Column) -> String {
        column.band.map(|it| self.name_of(it)).unwrap_or_default()
    }

    /// The two lines of a heading.
    pub(super) fn heading(&self, column: &Column) -> [String; 2] {
        let lang = self.lang;
        let name = match column.subject {
            _ if column.is_omitted => return ["⋯".to_owned(), String::new()],
            Subject::Start => return Default::default(),
            Subject::Wait(time) => return [self.label(&names::lasting(time)), String::new()],
            Subject::Packet("connected") => lang.pick("session", "会话"),
            Subject::Packet(word) => &names::wire_name(word),
            Subject::NewLeaderAck => "ACK",
            Subject::Request(word) | Subject::Notification(word) => word,
            Subject::Reply(ErrorCode::Ok, ReplyKind::Confirmation) => "OK",
            Subject::Reply(ErrorCode::Ok, ReplyKind::Answer) => lang.pick("answer", "响应"),
            Subject::Reply(error, _) => error.name(),
            Subject::NoAnswer => lang.pick("no answer", "没有响应"),
            Subject::Fsync => "fsync",
            Subject::Looking { has_timed_out } if has_timed_out => lang.pick("timeout", "超时"),
            Subject::Looking { .. } => lang.pick("no leader", "没有 Leader"),
            Subject::Vote(ServerId(0)) => lang.pick("vote", "选票"),
            Subject::Vote(id) => &say!(lang, "vote {id}", "投 {id}"; id),
            Subject::Quorum(id) => {
                let name = lang.pick("quorum", "票数足够").to_owned();
                return [name, say!(lang, "for {id}", "{id}"; id)];
            }
            Subject::Leads(id) => &say!(lang, "{id} leads", "{id} 已当选"; id),
            Subject::Elected(id) => {
                return [lang.pick("elected", "当选").to_owned(), id.to_string()];
            }
            Subject::Down(role) => words::role(role, lang)[0],
            Subject::Action(action) if let Detail::Files(id, _) = &column.detail => {
                let named = self.outline.story.backup_name(id);
                &format!(
                    "{} {}",
                    action.name(lang),
                    named.map_or(&**id, |it| it.get(lang))
                )
            }
            Subject::Action(action) => action.name(lang),
            Subject::Other => &self.band(column).to_lowercase(),
        };
        [name.to_owned(), self.detail(&column.detail)]
    }

    pub(super) fn detail(&self, detail: &Detail) -> String {
        let lang = self.lang;
        match detail {
            Detail::None | Detail::Mixed => String::new(),
            Detail::Zxids(first, last) => self.label(&words::range((*first, *last))),
            Detail::Path(path) => path_label(path),
            Detail::Files(_, Cargo::File(name)) => name.to_string(),
            Detail::Files(_, Cargo::Tree | Cargo::TreeBack) => {
                lang.pick("tree", "数据树").to_owned()
            }
            Detail::Files(..) => lang.pick("all files", "全部文件").to_owned(),
            Detail::Link(one, other) => format!("{}–{}", self.lane(*one), self.lane(*other)),
            Detail::Lanes(lanes) if lanes.len() > 3 => String::new(),
            Detail::Lanes(lanes) => Vec::from_iter(lanes.iter().map(|it| self.lane(*it))).join(" "),
            Detail::Reason(Criterion::Epoch) => lang.pick("higher epoch", "epoch 更大").to_owned(),
            Detail::Reason(Criterion::Zxid) => lang.pick("higher zxid", "zxid 更大").to_owned(),
            Detail::Reason(Criterion::Id) => lang.pick("higher id", "myid 更大").to_owned(),
            Detail::Words(phrase) => self.label(phrase),
        }
    }

    /// A message's name with its detail, such as `COMMIT e1·4`.
    pub(super) fn message(&self, message: &Message) -> String {
        let (name, about) = words::message(&message.payload);
        let detail = match candidate(message) {
            Some(_) => self.label(&about),
            None => self.detail(&of_message(message).1),
        };
        format!("{} {detail}", name.get(self.lang))
            .trim_end()
            .to_owned()
    }
}

/// A long path would widen every column that names it.
pub(super) fn path_label(path: &str) -> String {
    match path.chars().count() {
        ..=14 => path.to_owned(),
        _ => words::short_path(path),
    }
}

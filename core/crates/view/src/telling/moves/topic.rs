//! Says what a move is about, so that nothing has to search its sentence.

use super::client_side::{EventKind, arriving_request};
use super::facts::MoveFacts;
use super::subject::{FoldableActivity, MoveSubject};
use super::together::SharedEvent;
use super::{MoveKind, RecoveryPart, RestorePart, expired};
use crate::words::caption::{self, Caption};
use zablab_sim::protocol::zab::election::Criterion;
use zablab_sim::protocol::{Decision, HaltReason, Timer};
use zablab_sim::world::{Cause, Command, End, Step, VaultEvent, World};
use zablab_store::base::ServerId;
use zablab_store::model::{Record, Zxid};

/// A kind of event that a move can show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MoveEvent {
    Request,
    Reply,
    /// A client opens, resumes or loses its connection or session.
    Session,
    /// The leader ends a session.
    Expiry,
    /// A watch fires.
    Notification,
    /// A server, a disk or the external store refuses something.
    Refusal,
    Proposal,
    Fsync,
    Ack,
    Commit,
    Election,
    /// A server adopts a better vote.
    Vote,
    /// A leader and its followers agree on an epoch.
    Discovery,
    CatchUp,
    Reconfig,
    Crash,
    /// A server or a client freezes or continues.
    Pause,
    /// A server starts, or ends its recovery.
    Start,
    /// A server or a restore loads a snapshot.
    Load,
    Replay,
    /// A server writes a snapshot.
    Snapshot,
    /// Files are damaged, skipped or deleted.
    Disk,
    /// Links are cut, slowed or healed, or a whole site fails or returns.
    Network,
    Backup,
    /// A backup or an operator copies files.
    Copy,
    /// A trial restore comes to its verdict.
    Trial,
    Restore,
    /// Time passes, or a timeout runs down.
    Wait,
}

/// What a move is about.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MoveTopic {
    /// The most specific event comes first. A rare move has none.
    pub events: Vec<MoveEvent>,
    /// The first and the last of its writes.
    pub zxids: Option<(Zxid, Zxid)>,
    /// The servers at which it happens.
    pub servers: Vec<ServerId>,
    /// Its messages, operations, paths, errors and backups as a script names them, or the field
    /// that decides between two votes.
    pub names: Vec<String>,
}

impl MoveTopic {
    pub fn has(&self, event: MoveEvent) -> bool {
        self.events.contains(&event)
    }

    pub fn has_name(&self, name: &str) -> bool {
        self.names.iter().any(|it| it.eq_ignore_ascii_case(name))
    }

    pub(super) fn of(
        subject: &MoveSubject,
        facts: &MoveFacts,
        kind: MoveKind,
        world: &World,
    ) -> Self {
        let events = events_of_part(kind).unwrap_or_else(|| events_of_subject(subject, facts));
        let mut topic = Self {
            events: events.to_vec(),
            zxids: match kind {
                MoveKind::Recovery(RecoveryPart::Replays(first, last))
                | MoveKind::Restore(RestorePart::Replays(first, last)) => Some((first, last)),
                _ => facts.writes().map(|it| (it.first, it.last)),
            },
            servers: facts.actors.iter().filter_map(server).collect(),
            names: Vec::new(),
        };
        if kind != MoveKind::Folded && facts.promises.iter().any(|it| it.is_refused) {
            topic.events.insert(0, MoveEvent::Refusal);
        }
        let first = facts.first.as_ref();
        match subject {
            MoveSubject::Alone(caption) | MoveSubject::CatchUp(_, caption) => topic.name(caption),
            MoveSubject::Answer(_) if let Some(step) = first => {
                for caption in &caption::captions(step, world) {
                    topic.name(caption);
                }
            }
            MoveSubject::Adopted { by, .. } => topic.add_names([match by {
                Criterion::Epoch => "epoch",
                Criterion::Zxid => "zxid",
                Criterion::Id => "id",
            }]),
            MoveSubject::AckNewLeader(_) => topic.add_names(["ack", "newleader"]),
            MoveSubject::Together(_, servers) => topic.servers.clone_from(servers),
            _ => {}
        }
        if let Some(step) = first.filter(|_| kind != MoveKind::Folded) {
            topic.name_reply(step, world);
        }
        if let Some(request) = &facts.request {
            topic.add_names([request.word()].into_iter().chain(request.path()));
        }
        if let Some(body) = facts.proposed.as_ref().map(|it| &it.txn.body) {
            topic.add_names([body.word()].into_iter().chain(body.path()));
        }
        if let Some(Cause::Delivered(message)) = first.map(|it| &it.cause)
            && kind != MoveKind::Folded
        {
            topic.add_names([message.payload.word()]);
        }
        topic
    }

    /// The topic of one step in the client's view, in which the record `written` takes effect.
    pub(super) fn for_clients(
        kind: &EventKind,
        step: &Step,
        said: &[Caption],
        written: Option<&Record>,
        world: &World,
    ) -> Self {
        let events = match kind {
            EventKind::Connected(_) => vec![MoveEvent::Session],
            EventKind::Request => vec![MoveEvent::Request],
            EventKind::Commit => vec![MoveEvent::Commit],
            EventKind::Reply | EventKind::Progress => vec![MoveEvent::Reply],
            EventKind::Notified(_) => vec![MoveEvent::Notification],
            EventKind::NewLeader => vec![MoveEvent::Election],
            _ if expired(step, world).next().is_some() => vec![MoveEvent::Expiry],
            _ if written.is_some() => vec![MoveEvent::Session],
            _ => said.iter().flat_map(events_of_caption).copied().collect(),
        };
        let mut topic = Self {
            events,
            zxids: written.map(|it| (it.zxid(), it.zxid())),
            ..Self::default()
        };
        said.iter().for_each(|it| topic.name(it));
        if let Some((_, request)) = arriving_request(step) {
            topic.add_names([request.word()].into_iter().chain(request.path()));
        }
        topic.name_reply(step, world);
        if let Some(body) = written.map(|it| &it.txn.body) {
            topic.add_names([body.word()].into_iter().chain(body.path()));
        }
        topic
    }

    /// Joins the following move to this one. It comes first, because the picture shows it.
    pub(super) fn absorb(&mut self, later: Self) {
        let mut earlier = std::mem::replace(self, later);
        earlier.events.retain(|it| !self.has(*it));
        self.events.extend(earlier.events);
        self.servers.extend(earlier.servers);
        self.add_names(earlier.names.iter().map(String::as_str));
        self.zxids = match (earlier.zxids, self.zxids) {
            (Some((first, _)), Some((_, last))) => Some((first, last)),
            (earlier, later) => earlier.or(later),
        };
    }

    /// A caption says `create` or `deleteall` where a lesson may say `create2` or `multi`.
    fn name_reply(&mut self, step: &Step, world: &World) {
        let word = caption::replied(step, world).map(|(request, _)| request.word());
        self.add_names(word.filter(|it| !self.has_name(it)));
    }

    /// Notes the things that a caption's fields name.
    fn name(&mut self, caption: &Caption) {
        match caption {
            Caption::Told { request, error, .. } => {
                self.add_names(request.split(' ').chain([error.name()]));
            }
            Caption::Exists { request, .. } => self.add_names(request.split(' ')),
            Caption::Notified { event, .. } => self.add_names([event.kind.name(), &event.path]),
            Caption::Recipe { path, .. } => self.add_names([path.as_str()]),
            Caption::Decided(_, Decision::PlannedSync { plan, .. }) => {
                self.add_names([plan.mode.word()]);
            }
            Caption::Vault(event) => {
                self.add_names([&event.backup()[..]]);
                self.servers.extend(event.server());
            }
            Caption::Command(command) => self.servers.extend(command.server()),
            Caption::Died { server, .. } => self.servers.push(*server),
            _ => {}
        }
    }

    fn add_names<'a>(&mut self, names: impl IntoIterator<Item = &'a str>) {
        self.names.extend(names.into_iter().map(str::to_owned));
    }
}

const fn server(end: &End) -> Option<ServerId> {
    match end {
        End::Server(id) => Some(*id),
        _ => None,
    }
}

const fn events_of_part(kind: MoveKind) -> Option<&'static [MoveEvent]> {
    use MoveEvent::{Disk, Load, Replay, Restore};
    Some(match kind {
        MoveKind::Recovery(RecoveryPart::LoadsSnapshot)
        | MoveKind::Restore(RestorePart::LoadsSnapshot) => &[Load],
        MoveKind::Recovery(RecoveryPart::Replays(..))
        | MoveKind::Restore(RestorePart::Replays(..)) => &[Replay],
        MoveKind::Recovery(_) => &[Disk],
        MoveKind::Restore(_) => &[Restore],
        _ => return None,
    })
}

fn events_of_subject(subject: &MoveSubject, facts: &MoveFacts) -> &'static [MoveEvent] {
    use {FoldableActivity as Activity, MoveEvent as Event, MoveSubject as Subject};
    let commits = facts.committed.is_some();
    match subject {
        Subject::Request(_) | Subject::Forward(_) | Subject::Sync(_) => &[Event::Request],
        Subject::Answer(_) | Subject::SyncDone(_) => &[Event::Reply],
        Subject::Proposal(_) | Subject::Spread(_) => &[Event::Proposal],
        Subject::Fsync(..) => &[Event::Fsync],
        Subject::Ack(_) | Subject::OwnAck(_) if commits => &[Event::Ack, Event::Commit],
        Subject::Ack(_) | Subject::OwnAck(_) | Subject::LateAck(_) | Subject::LastAck(_) => {
            &[Event::Ack]
        }
        Subject::Commit(_) | Subject::Inform(_) => &[Event::Commit],
        Subject::Folded(Activity::Write) => match (facts.numbered, commits) {
            (Some(_), true) => &[Event::Proposal, Event::Commit],
            (Some(_), false) => &[Event::Proposal],
            (None, true) => &[Event::Commit],
            (None, false) => &[],
        },
        Subject::Activate { .. } | Subject::HandOver(_) | Subject::NewerList => &[Event::Reconfig],
        Subject::Recovered { replayed: 0, .. } if facts.follows_restore => {
            &[Event::Start, Event::Load]
        }
        Subject::FirstStart { .. } | Subject::Recovered { .. } | Subject::EndOfRecovery(_) => {
            &[Event::Start]
        }
        Subject::Expiry(_) => &[Event::Expiry],
        Subject::Adopted { .. } => &[Event::Vote, Event::Election],
        Subject::Looking(_)
        | Subject::KeptVote
        | Subject::QuorumOfVotes(_)
        | Subject::Elected(_)
        | Subject::Folded(Activity::Election) => &[Event::Election],
        Subject::LearnerInfo(_) | Subject::LeaderInfo(..) | Subject::AckEpoch(_) => {
            &[Event::Discovery]
        }
        Subject::Folded(Activity::CatchUp)
            if !facts.looking.is_empty() && facts.established.is_some() =>
        {
            &[Event::CatchUp, Event::Election]
        }
        Subject::EmptyDiff(_)
        | Subject::CatchUp(..)
        | Subject::History(_)
        | Subject::NewLeader(_)
        | Subject::AckNewLeader(_)
        | Subject::UpToDate(_)
        | Subject::Folded(Activity::CatchUp) => &[Event::CatchUp],
        Subject::Connect
        | Subject::Revalidate(_)
        | Subject::Revalidated(_)
        | Subject::Folded(Activity::Session) => &[Event::Session],
        Subject::Folded(Activity::Refusal) => &[Event::Refusal],
        Subject::Silence(_) | Subject::Quiet(_) => &[Event::Wait],
        Subject::Alone(caption) => events_of_caption(caption),
        Subject::Together(event, _) => match event {
            SharedEvent::Die(_) => &[Event::Crash],
            SharedEvent::AreWiped | SharedEvent::GetEpoch(_) => &[Event::Disk],
            SharedEvent::GetBackup(_) => &[Event::Restore],
            SharedEvent::Restart => &[Event::Start],
            SharedEvent::BeginSnapshot(_) | SharedEvent::EndSnapshot(_) => &[Event::Snapshot],
        },
        Subject::Incident | Subject::PartOfRecovery(_) | Subject::Folded(Activity::Repetition) => {
            &[]
        }
    }
}

fn events_of_caption(caption: &Caption) -> &'static [MoveEvent] {
    use MoveEvent as Event;
    match caption {
        Caption::Decided(_, it) | Caption::DecidedByHalf(_, it) => events_of_decision(it),
        Caption::Command(command) => events_of_command(command),
        Caption::Halted(_, HaltReason::Refused(_) | HaltReason::Epochs(_)) => {
            &[Event::Refusal, Event::Start]
        }
        Caption::Died { .. } | Caption::Halted(..) => &[Event::Crash],
        Caption::Proposed { .. } => &[Event::Proposal],
        Caption::Acked { .. } => &[Event::Ack],
        Caption::Booted(_) => &[Event::Start],
        Caption::TimerFired(_, Timer::SnapshotWalk) => &[Event::Snapshot],
        Caption::DiskFailed(_) => &[Event::Refusal, Event::Disk],
        Caption::Stored {
            accepted: false, ..
        } => &[Event::Refusal],
        Caption::Lost(_) | Caption::Dropped(_) => &[Event::Network],
        Caption::Passes { .. } => &[Event::CatchUp],
        Caption::Asked { .. } | Caption::Stored { .. } => &[Event::Request],
        Caption::Told { .. } | Caption::Exists { .. } | Caption::Recipe { .. } => &[Event::Reply],
        Caption::Notified { .. } => &[Event::Notification],
        Caption::Connected { .. }
        | Caption::WatchesAgain { .. }
        | Caption::Unknown { .. }
        | Caption::NeverSent { .. }
        | Caption::NoServer { .. }
        | Caption::TurnedAway { .. }
        | Caption::Disconnected(_)
        | Caption::Expired(_)
        | Caption::GaveUpSession(_) => &[Event::Session],
        Caption::Vault(VaultEvent::Verified { .. }) => &[Event::Trial],
        Caption::Vault(VaultEvent::Copying { .. }) => &[Event::Copy, Event::Backup],
        Caption::Vault(
            VaultEvent::CopiedBack { .. }
            | VaultEvent::Declared(_)
            | VaultEvent::Staged { .. }
            | VaultEvent::Restored { .. }
            | VaultEvent::GivenUp { .. },
        ) => &[Event::Restore],
        Caption::Vault(_) => &[Event::Backup],
        _ => &[],
    }
}

const fn events_of_decision(decision: &Decision) -> &'static [MoveEvent] {
    use MoveEvent as Event;
    match decision {
        Decision::RefusedEpoch { .. }
        | Decision::RefusedReadOnly { .. }
        | Decision::RefusedStaleServer { .. }
        | Decision::DiskRefused => &[Event::Refusal],
        Decision::JoinedRound { .. }
        | Decision::IgnoredOldRound { .. }
        | Decision::Elected { .. }
        | Decision::JoinedEstablished { .. }
        | Decision::TooFewVotes { .. }
        | Decision::NamedOldLeader { .. }
        | Decision::WentLooking { .. } => &[Event::Election],
        Decision::AcceptedEpochAgain { .. } | Decision::FollowerAhead { .. } => &[Event::Discovery],
        Decision::PlannedSync { .. }
        | Decision::Truncated { .. }
        | Decision::LoadedSnap { .. }
        | Decision::Established { .. }
        | Decision::Serving => &[Event::CatchUp],
        Decision::DroppedLearner { .. } => &[Event::Network],
        Decision::ExpiredSession { .. } => &[Event::Expiry],
        Decision::SessionRevalidated { .. } | Decision::LocalSession { .. } => &[Event::Session],
        Decision::Recovered { .. } | Decision::FreshDisk { .. } => &[Event::Start],
        Decision::SnapshotBegun { .. } | Decision::SnapshotDone { .. } => &[Event::Snapshot],
        Decision::Purged { .. } => &[Event::Disk],
        Decision::Restored { .. } => &[Event::Restore, Event::Load],
        _ => &[],
    }
}

const fn events_of_command(command: &Command) -> &'static [MoveEvent] {
    use MoveEvent as Event;
    match command {
        Command::Invoke { .. } | Command::Recipe { .. } => &[Event::Request],
        Command::Client { .. } | Command::Close { .. } | Command::Drop { .. } => &[Event::Session],
        Command::Restart(_) | Command::Start(_) => &[Event::Start],
        Command::AddMachine { .. } | Command::EditMembers { .. } => &[Event::Reconfig],
        Command::Cut(..)
        | Command::CutOneWay { .. }
        | Command::Partition(_)
        | Command::Site { .. }
        | Command::Heal(_)
        | Command::Slow { .. }
        | Command::Lose(_)
        | Command::LoseAfterEarlier(_)
        | Command::Late { .. } => &[Event::Network],
        Command::Disk { .. }
        | Command::Purge { .. }
        | Command::Wipe(_)
        | Command::WriteBack { .. } => &[Event::Disk],
        Command::Pause(_)
        | Command::Resume(_)
        | Command::PauseClient { .. }
        | Command::ResumeClient { .. } => &[Event::Pause],
        Command::Snapshot(..) => &[Event::Snapshot],
        Command::Backup { .. } => &[Event::Copy, Event::Backup],
        Command::Vault(_) => &[Event::Backup],
        Command::Copy { .. } | Command::AdminRestore { .. } => &[Event::Restore],
        Command::Expire { .. } => &[Event::Expiry],
        _ => &[],
    }
}

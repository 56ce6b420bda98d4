//! What-if branches: one past event is changed, and the later commands, whether from the script or from the user, are
//! replayed.
//!
//! For example, to show what happens if an ACK is lost, a new branch forks just before that message is sent, and begins with
//! a command such as `lose 2 1 ack 1.7`. The later commands of the original branch are then repeated on the new one.
//!
//! If a message is lost or delayed, or a command is added, the later commands keep their simulated
//! times. If commands are left out, the later ones keep their gaps and waits, as [`Replay`] explains.
//! Commands that have become impossible are skipped and reported to the user. The branch is
//! simulated a limited number of steps at a time.
//!
//! The result is an ordinary branch, which its script describes completely.
//!
//! The script's later `beat` (named moment) and `note` lines are not copied, because they describe the original run.

use std::sync::Arc;

use zablab_script::scenario::print;
use zablab_sim::history::replay::{Replay, Replayed, Schedule, ScheduleReader};
use zablab_sim::history::{MessageTrace, Recorded, Timeline};
use zablab_sim::world::{Command, Endpoint, Message, Outcome, PacketMatch, World};
use zablab_store::base::{Duration, Instant};
use zablab_view::inspect::PastChange;
use zablab_view::why::OtherRun;
use zablab_view::{Text, caption};

use super::removal::Removal;
use crate::base::notice::NoticeKind;
use crate::base::work::{Work, WorkKind};
use crate::playing::player::Player;
use crate::run::{BranchState, Run};

/// The maximum number of skipped commands that are listed to the user. The rest are only counted.
const NAMED: usize = 3;

/// A what-if branch whose later commands are still being replayed.
#[derive(Clone, Debug)]
pub(crate) struct WhatIfReplay {
    stage: Stage,
    new: NewBranch,
    /// How long the branch goes on after the time that corresponds to the end of the old one.
    tail: Duration,
    disarms: bool,
}

#[derive(Clone, Debug)]
enum Stage {
    /// The steps are those of the commands to leave out.
    Reading(Box<ScheduleReader>, Vec<u64>),
    Replaying(Replay),
    GoingOn(Instant),
}

#[derive(Clone, Debug)]
struct NewBranch {
    old: Arc<BranchState>,
    branch: BranchState,
    /// The commands that were refused in the replay, each with the reason.
    skipped: Vec<(String, Text)>,
    /// The id of the message that is to be lost or delayed. It is cleared once that message has been sent.
    wanted: Option<u64>,
    /// The step to show when the branch is done.
    shown: u64,
    removed: Option<Removal>,
}

/// The start of a what-if branch: the number of steps after which it forks from the original branch, and the command that
/// makes the change. `command` is `None` if the change is to leave out the original branch's next command.
pub(crate) struct Fork {
    pub(crate) after: u64,
    pub(crate) command: Option<Command>,
    name: Text,
    message: Option<u64>,
}

impl Fork {
    /// Finds where a change forks from the branch. Fails if the branch has no such message or command.
    pub(crate) fn of(branch: &BranchState, change: PastChange) -> Result<Self, Text> {
        match change {
            PastChange::Lost(message) => Self::at_message(branch, message, |packet, said| {
                let name = text!("{said} lost", "{said} 丢失"; said);
                (Command::LoseAfterEarlier(packet), name)
            }),
            PastChange::Late(message, by) => Self::at_message(branch, message, |packet, said| {
                let name = text!("{said} late by {by}", "{said} 延迟 {by}"; said, by);
                (Command::Late { packet, by }, name)
            }),
            PastChange::Without(step) => {
                let recording = branch.timeline.recording();
                let found = recording.commands.iter().find(|c| c.at_step == step);
                let without = what(&found.ok_or_else(no_command)?.command);
                Ok(Self {
                    after: step,
                    command: None,
                    name: text!("without: {without}", "去掉：{without}"; without),
                    message: None,
                })
            }
            PastChange::Done { after, command } => Ok(Self {
                after: after.min(branch.timeline.len()),
                name: what(&command),
                command: Some(command),
                message: None,
            }),
        }
    }

    /// A fork just before a message is sent, with a command that loses or delays it.
    fn at_message(
        branch: &BranchState,
        message: u64,
        done: impl Fn(PacketMatch, String) -> (Command, Text),
    ) -> Result<Self, Text> {
        let trace = branch.timeline.message_trace(message);
        let trace = trace.ok_or_else(no_message)?;
        // A fault strikes a message only when it is first sent.
        if trace.message.step.0 != trace.sent {
            return Err(text!(
                "It is being sent again after a cut. Go back and choose it before the repair.",
                "这是链路修复后重发的消息。请退回到修复之前再选它。"
            ));
        }
        let (packet, said) = Self::match_of(branch, &trace);
        let Some(nth) = free_nth(&branch.timeline, &trace, &packet) else {
            return Err(text!(
                "An earlier loss or delay is waiting for such a message. Choose another one.",
                "之前设下的丢失或延迟正在等这类消息，请另选一条。"
            ));
        };
        let (command, name) = done(PacketMatch { nth, ..packet }, said);
        Ok(Self {
            after: trace.sent,
            command: Some(command),
            name,
            message: Some(message),
        })
    }

    /// Returns a pattern for a `lose` or `late` command, and a name for the message, such as `ACK S2→S1 e1·7`. The pattern
    /// selects exactly this message only if the command is given just before the message is sent.
    fn match_of(branch: &BranchState, trace: &MessageTrace) -> (PacketMatch, String) {
        let world = branch.timeline.world();
        let message = &trace.message;
        let packet = PacketMatch {
            from: world.endpoint(message.from),
            to: world.endpoint(message.to),
            word: message.payload.word().to_owned(),
            zxid: message.payload.zxid(),
            nth: trace.nth,
        };
        let name = |end: &Endpoint| match end {
            Endpoint::Server(id) => id.to_string(),
            Endpoint::Client(name) => name.clone(),
        };
        let zxid = message.payload.zxid().filter(|z| z.0 > 0);
        let zxid = zxid.map(|z| format!(" {}", zablab_view::frame::Zx::from(z)));
        let word = zablab_view::names::wire_name(&packet.word);
        let (from, to) = (name(&packet.from), name(&packet.to));
        let said = format!("{word} {from}→{to}{}", zxid.unwrap_or_default());
        (packet, said)
    }
}

impl WhatIfReplay {
    /// With `seen`, the reader leaves a lesson: only that many steps are replayed, and the armed faults are then dropped.
    pub(crate) fn start(
        run: &Run,
        change: PastChange,
        seen: Option<u64>,
    ) -> Result<Self, (NoticeKind, Text)> {
        let old = &run.branches()[run.shown()];
        let fork = Fork::of(old, change).map_err(|why| (NoticeKind::Refused, why))?;
        let mut new = NewBranch::at(run, fork.after, fork.name)?;
        let end = seen.map_or_else(
            || old.timeline.world().clone(),
            |it| old.timeline.world_at(it.max(fork.after + 1)),
        );
        let (timeline, branch) = (&old.timeline, &mut new.branch);
        if seen.is_some() {
            branch.note_departure();
        }
        let stage = match fork.command {
            Some(command) => {
                branch
                    .perform(command)
                    .map_err(|refusal| (NoticeKind::Refused, refusal.text()))?;
                let number = old.index.what_ifs.next_number();
                branch.index.what_ifs.mark(fork.after, number);
                let schedule = Schedule::by_instants(timeline, fork.after, &end);
                Stage::Replaying(Replay::new(schedule.into(), Vec::new()))
            }
            None => Stage::Reading(
                Box::new(ScheduleReader::new(timeline, fork.after, &end)),
                vec![fork.after],
            ),
        };
        (new.shown, new.wanted) = (new.branch.timeline.len(), fork.message);
        Ok(Self {
            stage,
            new,
            tail: Duration::ZERO,
            disarms: seen.is_some(),
        })
    }

    /// Leaves out one of the reader's actions, and repeats the `later` ones.
    pub(crate) fn without(
        run: &Run,
        action: &[Recorded],
        later: &[&[Recorded]],
    ) -> Result<Self, (NoticeKind, Text)> {
        let mut replay = Self::start(run, PastChange::Without(action[0].at_step), None)?;
        let removal = Removal::of(action, later);
        if let Stage::Reading(_, omitted) = &mut replay.stage {
            *omitted = removal.steps();
        }
        replay.new.remove(removal);
        Ok(replay)
    }

    /// Repeats the replay that has confirmed an answer to "Why?".
    pub(crate) fn of_answer(
        run: &Run,
        other: OtherRun,
        removal: Removal,
    ) -> Result<Self, (NoticeKind, Text)> {
        let title = text!("without the cause", "去掉起因");
        let mut new = NewBranch::at(run, other.from, title)?;
        new.remove(removal);
        Ok(Self {
            stage: Stage::Replaying(other.replay),
            new,
            tail: other.tail,
            disarms: false,
        })
    }

    /// Adds the finished branch to the run and shows it.
    pub(crate) fn finish(self, player: &mut Player) {
        let NewBranch {
            mut branch,
            skipped,
            shown,
            removed,
            ..
        } = self.new;
        if let Some(removal) = removed {
            return removal.show(branch, player);
        }
        // `Run::last_action` tells the repeated commands from the reader's by this one.
        let mut commands = branch.timeline.recording().commands.iter();
        let has_repeated = commands.any(|it| it.at_step > branch.from) || !skipped.is_empty();
        if self.disarms && (has_repeated || branch.timeline.world().has_armed_faults()) {
            let done = branch.perform(Command::Disarm);
            debug_assert!(done.is_ok(), "nothing refuses it");
        }
        player.adopt(branch, shown, |branch, old| {
            branch_notice(branch, old, &skipped)
        });
    }

    pub(crate) fn work(&self) -> Work {
        let [line, lines] = match &self.stage {
            Stage::Reading(..) => [0, 1],
            Stage::Replaying(replay) => replay.progress(),
            Stage::GoingOn(_) => [1, 1],
        }
        .map(|count| u32::try_from(count).unwrap_or(u32::MAX));
        Work {
            kind: WorkKind::Branch,
            line,
            lines,
            steps: self.new.branch.timeline.len(),
            now_us: self.new.branch.timeline.now().0,
        }
    }

    /// Replays at most `steps` steps. Returns true while there is more to do.
    pub(crate) fn advance(&mut self, steps: u64) -> bool {
        for _ in 0..steps {
            match &mut self.stage {
                Stage::Reading(reader, omitted) => {
                    if let Some(schedule) = reader.step(&self.new.old.timeline) {
                        let replay = Replay::new(schedule.into(), std::mem::take(omitted));
                        self.stage = Stage::Replaying(replay);
                    }
                }
                Stage::Replaying(replay) => {
                    if !replay.step(&mut self.new) {
                        self.stage = Stage::GoingOn(self.new.world().now() + self.tail);
                    }
                }
                Stage::GoingOn(end) => {
                    if !self.new.step_until(*end) {
                        return false;
                    }
                }
            }
        }
        true
    }
}

impl NewBranch {
    fn at(run: &Run, steps: u64, title: Text) -> Result<Self, (NoticeKind, Text)> {
        run.check_room_for_branch()
            .map_err(|why| (NoticeKind::Limit, why))?;
        let old = Arc::clone(&run.branches()[run.shown()]);
        Ok(Self {
            branch: BranchState {
                title,
                ..old.fork(steps, String::new())
            },
            old,
            skipped: Vec::new(),
            wanted: None,
            shown: steps,
            removed: None,
        })
    }

    fn remove(&mut self, removal: Removal) {
        if self.old.noted_departure() >= Some(self.branch.from) {
            self.branch.note_departure();
        }
        self.removed = Some(removal);
    }

    /// Remembers the step that sends the message to be lost or delayed. That step is shown when the what-if branch is finished.
    fn notice_message(&mut self) {
        let Some(step) = self.branch.timeline.last() else {
            return;
        };
        let wanted = self.wanted;
        let is =
            |o: &Outcome| matches!(o, Outcome::Sent(m) | Outcome::Lost(m) if Some(m.id) == wanted);
        if wanted.is_some() && step.outcomes.iter().any(is) {
            self.wanted = None;
            self.shown = step.id.0 + 1;
        }
    }
}

impl Replayed for NewBranch {
    fn world(&self) -> &World {
        self.branch.timeline.world()
    }

    fn step_until(&mut self, limit: Instant) -> bool {
        let went = self.branch.step_until(limit);
        if went {
            self.notice_message();
        }
        went
    }

    fn advance_to(&mut self, at: Instant) {
        self.branch.timeline.advance_to(at);
    }

    fn repeat(&mut self, recorded: &Recorded) {
        let (command, step) = (
            Command::clone(&recorded.command),
            self.branch.timeline.len(),
        );
        match &mut self.removed {
            Some(removal) => removal.repeat(command, recorded.at_step, &mut self.branch),
            None => match self.branch.perform(command) {
                Ok(_) => self.notice_message(),
                Err(refusal) => {
                    let line = print::command(&recorded.command);
                    self.skipped.push((line, refusal.text()));
                }
            },
        }
        // A refused command takes no step.
        let number = self.old.index.what_ifs.number_at(recorded.at_step);
        if let Some(number) = number.filter(|_| self.branch.timeline.len() > step) {
            self.branch.index.what_ifs.mark(step, number);
        }
    }
}

/// The `nth` with which a new fault for `packet` strikes the traced message.
///
/// Only the oldest fault that matches a message counts or strikes it. A new fault therefore does
/// not see what an earlier one takes, and the result is `None` if that is the traced message.
fn free_nth(timeline: &Timeline, trace: &MessageTrace, packet: &PacketMatch) -> Option<u32> {
    let world = timeline.world();
    let selects = |pattern: &PacketMatch, message: &Message| {
        pattern.from == world.endpoint(message.from)
            && pattern.to == world.endpoint(message.to)
            && pattern.word == message.payload.word()
            && (pattern.zxid.is_none() || pattern.zxid == message.payload.zxid())
    };
    let armed = timeline.world_at(trace.sent).armed_faults().into_iter();
    let mut earlier = Vec::from_iter(armed.filter_map(|fault| match fault {
        Command::Lose(packet)
        | Command::LoseAfterEarlier(packet)
        | Command::Late { packet, .. } => Some(packet),
        _ => None,
    }));
    let step = timeline.steps(trace.sent..trace.sent + 1).pop()?;
    // This also finds a fault that is aimed at a client's next request or reply.
    let id = trace.message.id;
    let strikes = |it: &Outcome| matches!(it, Outcome::Struck { message, .. } if message.id == id);
    if step.outcomes.iter().any(strikes) {
        return None;
    }
    let sent = step.outcomes.iter().filter_map(|outcome| match outcome {
        Outcome::Sent(message) | Outcome::Lost(message) => Some(message),
        _ => None,
    });
    let mut nth = 0;
    for message in sent.filter(|message| message.step == step.id) {
        let mut waiting = earlier.iter_mut().filter(|fault| fault.nth > 0);
        let taker = waiting.find(|fault| selects(fault, message));
        let is_free = taker.is_none();
        match taker {
            Some(fault) => fault.nth -= 1,
            None => nth += u32::from(selects(packet, message)),
        }
        if message.id == id {
            return is_free.then_some(nth);
        }
    }
    None
}

fn branch_notice(branch: &BranchState, old: &str, skipped: &[(String, Text)]) -> Text {
    let (name, title, from) = (&branch.name, &branch.title, branch.from);
    let done = text!(
        "New branch {name} from step {from}: {title}. {old} is kept.",
        "从第 {from} 步新建分支 {name}：{title}。{old} 已保留。";
        name, from, title, old
    );
    if skipped.is_empty() {
        return done;
    }
    let named = skipped.iter().take(NAMED);
    let named = named.map(|(line, why)| text!("{line} ({why})", "{line}（{why}）"; line, why));
    let named = Text::joined(named, "; ", "；");
    let more = match skipped.len().saturating_sub(NAMED) {
        0 => Text::default(),
        more => text!(" and {more} more", "，另有 {more} 条"; more),
    };
    text!(
        "{done} Left out, because it is not possible there: {named}{more}.",
        "{done}以下命令在该分支中无法执行，已略去：{named}{more}。";
        done, named, more
    )
}

/// A short description of a command, without a full stop.
fn what(command: &Command) -> Text {
    let said = caption::Caption::Command(Arc::new(command.clone()));
    said.text().without_stop()
}

fn no_message() -> Text {
    text!(
        "This run has no message with that number.",
        "本次运行中没有这个编号的消息。"
    )
}

fn no_command() -> Text {
    text!(
        "You did nothing in that step.",
        "你在这一步没有做任何操作。"
    )
}

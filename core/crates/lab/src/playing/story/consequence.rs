//! The result with which the reader's own run ends. It chooses one outcome to lead with its cause,
//! and keeps the other facts as details. It is computed from the run, and no author writes it.

use zablab_sim::check::INVARIANTS;
use zablab_sim::world::Command;
use zablab_sim::world::command::CommandClass;
use zablab_sim::world::vault::VaultOrder;
use zablab_store::base::{Duration, Order};
use zablab_store::phrase::{Phrase, ToPhrase};
use zablab_view::action_outcome::{
    ActionOutcome, of_discarded_write, of_lost_writes, of_two_clients,
};
use zablab_view::frame::Frame;
use zablab_view::outcome::{OpenWrites, Service, WriteOutcome, lasting};
use zablab_view::writes::{Fate, Gone, Told, WriteId, WriteState, Writes};
use zablab_view::{LogIndex, guarantee, moves};

use super::backup_outcome::backup_outcome;
use super::request_outcome::request_outcome;
use super::summary::Summary;
use super::why;
use crate::playing::consequence::{Consequence, RunResult};
use crate::playing::player::Player;
use crate::run::{BranchState, Run};
use zablab_view::why::{Answer, Explainer, Question};

/// How many of the newest writes are searched for one that is lost.
const NEWEST: usize = 24;
/// A longer run is not simulated a second time for comparison.
const COMPARED_STEPS: usize = 4_000;

/// Describes the effect of the reader's last command, or in a task that of the whole attempt. It is `None` before their first
/// command.
pub(crate) fn consequence(player: &Player) -> Option<RunResult> {
    let (run, start) = (&player.run, own_start(player));
    let (last, _) = run.last_action().filter(|it| it.0 >= start)?;
    if run.branch().is_untouched() {
        return None;
    }
    let is_task = player.mode().is_task();
    consequence_since(
        player,
        if is_task {
            start
        } else {
            start_of_pause(run, last).max(start)
        },
    )
}

/// In a sandbox, the actions before a fork are the reader's too.
fn own_start(player: &Player) -> u64 {
    match player.mode().is_sandbox() {
        true => 0,
        false => player.run.own_start(),
    }
}

/// The step of the first command at the same time as that of step `last`, or of a delay that still
/// lasts. Nothing has come of those commands one by one, so they share a result.
pub(super) fn start_of_pause(run: &Run, last: u64) -> u64 {
    let recording = run.branch().timeline.recording();
    let [earlier @ .., newest] = &recording.commands[..recording.commands_before(last + 1)] else {
        return last;
    };
    // Damage and a trial take no time, so they have had their own result, unless a wipe adds to it.
    let is_told = |it: &Command| {
        matches!(it, Command::Vault(VaultOrder::Verify(_)))
            || matches!(it.class(), CommandClass::Damage(_))
                && !matches!(*newest.command, Command::Wipe(_))
    };
    let lasting = |command: &Command| match command {
        Command::Late { by, .. } => *by,
        _ => Duration::ZERO,
    };
    let together = earlier
        .iter()
        .rev()
        .take_while(|it| it.at + lasting(&it.command) >= newest.at && !is_told(&it.command));
    together.last().map_or(last, |it| it.at_step)
}

pub(crate) fn consequence_since(player: &Player, since: u64) -> Option<RunResult> {
    let (run, mut logs) = (&player.run, player.screen.logs().clone());
    let (branch, world) = (run.branch(), run.world()?);
    let earlier = branch.timeline.world_at(since);
    // A task is answered as a whole, and the table has little room for text.
    let is_of_action = player.mode().has_stage() && !player.mode().is_task();
    let command = run.last_action().filter(|_| is_of_action).map(|it| it.1);
    let action = command.map(|it| ActionOutcome::of(&branch.timeline, (since, it), world));
    let actions = action
        .as_ref()
        .map(ActionOutcome::sentences)
        .unwrap_or_default();
    let untouched =
        (actions.first().and(branch.departure())).and_then(|_| without_action(run, since));
    let anyway = untouched
        .as_ref()
        .zip(command)
        .map(|(other, it)| ActionOutcome::of(&other.timeline, (since, it), other.timeline.world()));
    let facts = Facts {
        player,
        since,
        then: branch.writes(&earlier),
        now: branch.writes(world),
        command,
        action,
        actions,
        anyway: anyway.iter().flat_map(ActionOutcome::changes).collect(),
        untouched: untouched.as_ref(),
        answers: why::answers_since(player, since),
    };
    facts.result(&mut logs)
}

/// The run before and after what the reader did.
struct Facts<'a> {
    player: &'a Player,
    since: u64,
    then: Writes<'a>,
    now: Writes<'a>,
    command: Option<&'a Command>,
    action: Option<ActionOutcome<'a>>,
    /// A sentence for each action that is no request.
    actions: Vec<Phrase>,
    /// The lesson's run without the actions, and the changes that it has too.
    untouched: Option<&'a BranchState>,
    anyway: Vec<Phrase>,
    /// Whatever has failed or waits takes its cause from these.
    answers: Vec<Answer>,
}

impl Facts<'_> {
    fn result(&self, logs: &mut LogIndex) -> Option<RunResult> {
        let (player, action) = (self.player, self.action.as_ref());
        let halt = action.and_then(ActionOutcome::halt);
        let (loss, is_new_loss) = self.loss(logs).unwrap_or_default();
        let mut troubles = action.map(ActionOutcome::troubles).unwrap_or_default();
        let broken = broken_guarantee(player);
        troubles.extend(broken.clone().filter(|_| self.has_broken_main_guarantee()));
        let mut lesson = None;
        let mut summary = if halt.is_some() || is_new_loss {
            let mut summary = Summary::of(halt.unwrap_or_default());
            summary.warn(if is_new_loss { &loss } else { &[] });
            summary.details = [troubles, self.background(None)].concat();
            summary
        } else if let Some(mut summary) = backup_outcome(&player.run) {
            summary.is_success &= troubles.is_empty();
            summary.main.extend(troubles);
            summary.main.append(&mut summary.details);
            summary
        } else if let Some(mut summary) = self.of_clients() {
            summary.warn(&troubles);
            summary
        } else {
            let open = OpenWrites::between(&self.then, &self.now, logs);
            let write = self.main_write(&open, logs);
            let mut summary = match &write {
                Some(write) => self.of_write(write, &open, &troubles, logs)?,
                // The full view has panels for the state of the ensemble.
                None if !player.mode().is_story() => return None,
                None => self.of_ensemble(&troubles),
            };
            let write = write.map(|it| it.id);
            summary.details.extend(self.background(write));
            if write.is_none() {
                summary
                    .details
                    .extend(nothing_lost(player, &self.now, logs));
            }
            lesson = in_lesson(player, write, &self.now).filter(|_| player.mode().has_stage());
            summary
        };
        summary.details.extend(loss);
        summary.details.extend(broken);
        Some(RunResult {
            lesson,
            ..summary.worded(player)
        })
    }

    /// The actions, all that they changed, and the state of the ensemble.
    fn background(&self, told: Option<WriteId>) -> Vec<Phrase> {
        // The table shows the ensemble anyway.
        if !self.player.mode().has_stage() {
            return Vec::new();
        }
        let mut all = self.actions.clone();
        if let Some(action) = &self.action {
            all.extend(action.direct_effect());
            all.extend(self.changes());
            all.extend(action.unanswered(told));
        }
        all.push(self.service().sentence(self.now.world()));
        all.extend(self.outage());
        all
    }

    fn changes(&self) -> Vec<Phrase> {
        let all = self.action.iter().flat_map(ActionOutcome::changes);
        all.filter(|it| !self.anyway.contains(it)).collect()
    }

    fn service(&self) -> Service {
        Service::of(self.now.world())
    }

    fn outage(&self) -> Option<Phrase> {
        outage(self.player, self.since).filter(|_| self.service().takes_writes())
    }

    fn has_broken_main_guarantee(&self) -> bool {
        let run = &self.player.run;
        run.branch()
            .timeline
            .monitor()
            .verdicts()
            .violations()
            .any(|it| {
                (self.since..run.at()).contains(&it.at.0)
                    && INVARIANTS.iter().any(|(_, main)| *main == it.property)
            })
    }

    /// The answer to a request, or the news of an action that concerns only clients.
    fn of_clients(&self) -> Option<Summary> {
        let player = self.player;
        let leaves_data_alone = self.command.is_some_and(|command| match command {
            Command::Invoke { request, .. } => !request.is_write(),
            command => matches!(command, Command::Close { .. } | Command::Client { .. }),
        });
        if let Some(answer) = request_outcome(player, false)
            .or_else(|| read_outcome(player, player.screen.frame()))
            .or_else(|| request_outcome(player, leaves_data_alone))
        {
            let mut summary = Summary::of(answer);
            if self.command.is_some_and(|it| it.client().is_none()) {
                summary.warn(&self.actions);
                summary.details = self.background(None);
            }
            return Some(summary);
        }
        // Freezing a client or stopping its recipe does nothing to the ensemble.
        let (_, command) = player.run.last_action()?;
        let is_of_client = command.client().is_some() && !matches!(command, Command::Invoke { .. });
        let news = Some(news_for_clients(player)).filter(|it| is_of_client && !it.is_empty())?;
        let expired = self.action.as_ref().map(ActionOutcome::expired_sessions);
        Some(Summary::of(
            [expired.unwrap_or_default(), self.actions.clone(), news].concat(),
        ))
    }

    fn main_write(&self, open: &OpenWrites, logs: &mut LogIndex) -> Option<WriteState> {
        let (player, now) = (self.player, &self.now);
        // The reader's own write comes first. Guided play sends several, and stops at the first
        // result.
        if let Some(Command::Invoke { client, request }) = self.command
            && request.is_write()
            && !player.mode().uses_lessons_tools()
            && let Some(client) = now.world().client_named(client)
            && let Some(entry) = client.history.iter().rposition(|it| it.request == *request)
        {
            return Some(now.of_request(client.id, entry as u32, logs));
        }
        open.main(self.service()).cloned().or_else(|| {
            // The table and free play follow one write, even when that was decided long ago.
            let is_about_it = !player.mode().has_stage()
                || player.mode().uses_hints() && player.reader.guide()?.has_write();
            let zxid = player
                .screen
                .frame()
                .followed
                .as_ref()?
                .zxid
                .filter(|_| is_about_it)?;
            Some(now.state(now.named_by(zxid.into()), logs))
                .filter(|it| now.invocation(it.id).is_some())
        })
    }

    fn explainer(&self) -> Explainer<'_> {
        Explainer {
            timeline: &self.player.run.branch().timeline,
            writes: &self.now,
        }
    }

    /// Why a write is gone, has failed or waits.
    fn cause_of(&self, write: &WriteState) -> Option<Vec<Phrase>> {
        let is_own = |it: &&Answer| match (&it.wait.question, write.id, write.told) {
            (Question::Waiting(it), WriteId::Request { client, .. }, Told::Waiting) => {
                it.client == client
            }
            (Question::SessionEnded(id), WriteId::Request { client, .. }, Told::Expired) => {
                *id == client
            }
            (Question::Failed(it) | Question::Unanswered(it, _), id, _) => {
                WriteId::request(it.client, it.entry) == id
            }
            _ => false,
        };
        let loss = self.explainer().loss_of(write);
        Some(
            loss.as_ref()
                .or_else(|| self.answers.iter().find(is_own))?
                .cause(self.now.world()),
        )
    }

    fn of_write(
        &self,
        state: &WriteState,
        open: &OpenWrites,
        troubles: &[Phrase],
        logs: &mut LogIndex,
    ) -> Option<Summary> {
        let (player, action) = (self.player, self.action.as_ref());
        let write = WriteOutcome::of(state, &self.now)?;
        let verdict = write
            .verdict_of_retry(logs)
            .unwrap_or_else(|| write.verdict());
        let cause = self.cause_of(state);
        let reason = cause
            .clone()
            .unwrap_or_else(|| vec![write.copies().unwrap_or_else(|| write.reply())]);
        if !player.mode().has_stage() {
            return Some(Summary::of([vec![verdict], reason].concat()));
        }
        let is_as_in = |other: &Writes<'_>| {
            other.invocation(state.id).is_some() && {
                let there = other.state(state.id, &mut LogIndex::default());
                (there.fate, there.told) == (state.fate, state.told)
            }
        };
        // In a sandbox, the previous result has told this fate already.
        if !self.actions.is_empty() && player.mode().is_sandbox() && is_as_in(&self.then) {
            let mut summary = self.of_ensemble(troubles);
            summary.warn(of_discarded_write(state, &write).as_slice());
            summary
                .details
                .extend([vec![write.reply(), verdict], reason].concat());
            return Some(summary);
        }
        let message_fault = action.and_then(ActionOutcome::message_fault);
        if let Some(both) = of_two_clients(open, &self.now).filter(|_| player.mode().is_sandbox()) {
            return Some(Summary::of(
                [
                    &both[..],
                    &open
                        .main(self.service())
                        .and_then(|it| self.cause_of(it))
                        .unwrap_or_default(),
                    troubles,
                ]
                .concat(),
            ));
        }
        let is_usual = matches!((state.fate, state.told), (Fate::Kept, Told::Ok(_)));
        // Then the copies decide the write, and the cause only explains the missing reply.
        let is_unanswered = state.told == Told::Unknown && state.fate.gone().is_none();
        let mut summary = Summary::of(vec![verdict]);
        summary.main.extend(match (cause, message_fault) {
            (Some(cause), _) if !is_unanswered => cause,
            _ if !self.service().takes_writes() => write
                .copies()
                .into_iter()
                .chain([self.service().sentence(self.now.world())])
                .collect(),
            (Some(mut cause), _) => write.copies().into_iter().chain(cause.pop()).collect(),
            (None, Some(fault)) => [fault]
                .into_iter()
                .chain(action.and_then(ActionOutcome::joined))
                .collect(),
            (None, None) => {
                let majority = action
                    .and_then(ActionOutcome::remaining_majority)
                    .filter(|_| is_usual);
                let first = majority.map_or(reason, |it| vec![it]).into_iter();
                first
                    .chain(action.and_then(ActionOutcome::direct_effect))
                    .collect()
            }
        });
        summary
            .main
            .extend([write.reply()].into_iter().chain(write.copies()));
        summary.warn(troubles);
        if !is_usual
            && self
                .untouched
                .is_some_and(|it| is_as_in(&it.writes(it.timeline.world())))
        {
            summary.warn(&[phrase!(
                "The write would have ended the same without your action.",
                "没有你的操作，这次写入的结果也一样。"
            )]);
        }
        summary.details.extend(open.tally());
        Some(summary)
    }

    fn of_ensemble(&self, troubles: &[Phrase]) -> Summary {
        let (player, service) = (self.player, self.service());
        let mut main = Vec::new();
        if let Some(action) = &self.action {
            main = action.outcome(&self.anyway, &self.answers);
        } else if !service.takes_writes() {
            main.push(phrase!(
                "No write can be committed now.",
                "现在无法提交任何写入。"
            ));
        }
        main.extend(news_for_clients(player).pop());
        if service != Service::of(self.then.world()) {
            main.extend(self.outage());
        }
        // The outcome has told already who caught up.
        let joined = self.action.as_ref().and_then(ActionOutcome::joined);
        main.extend(
            self.changes()
                .into_iter()
                .filter(|it| Some(it) != joined.as_ref()),
        );
        if main.len() + troubles.len() < 2 || self.action.is_none() {
            main.push(service.sentence(self.now.world()));
        }
        if self.action.is_none() && (self.since + 1 == player.run.at() || main.len() == 1) {
            // A command may have no other effect than the one that the last move describes.
            main.extend(player.move_line().map(|it| it.phrase()));
        }
        let mut summary = Summary::of(main);
        summary.warn(troubles);
        summary
    }

    /// Describes the confirmed writes that the servers have lost since the reader took over. The
    /// flag says whether that is news: it has just happened, or the servers begin to serve without
    /// them.
    fn loss(&self, logs: &mut LogIndex) -> Option<(Vec<Phrase>, bool)> {
        let (run, branch) = (&self.player.run, self.player.run.branch());
        let confirmed = self.now.confirmed(NEWEST).into_iter();
        let mut lost: Vec<_> = confirmed.map(|id| self.now.state(id, logs)).collect();
        // A write that a restore has discarded on purpose does not count.
        lost.retain(|it| it.is_broken_promise() && it.fate != Fate::Lost(Gone::Declared));
        let start = lost
            .first()
            .map(|_| branch.timeline.world_at(own_start(self.player)))?;
        let mut is_lost_after = |then: &Writes<'_>, id| {
            then.invocation(id).is_none() || !then.state(id, logs).is_broken_promise()
        };
        let at_start = branch.writes(&start);
        lost.retain(|it| is_lost_after(&at_start, it.id));
        lost.order_by_key(|it| it.zxid);
        let resumes =
            self.service().takes_writes() && !Service::of(self.then.world()).takes_writes();
        let is_news = self.action.is_none()
            || !matches!(self.command, Some(Command::Vault(_)))
                && (resumes || lost.iter().any(|it| is_lost_after(&self.then, it.id)));
        let breaches = self.player.screen.breaches(run);
        // The checker names one disk at most, but knows the settings that are to blame.
        let blamed = breaches
            .iter()
            .find_map(|breach| breach.why.as_ref().map(ToPhrase::phrase));
        let answer = self.explainer().loss_of(lost.first()?);
        let cause = blamed.or_else(|| answer?.cause(self.now.world()).pop());
        Some((of_lost_writes(&lost, &self.now, cause)?, is_news))
    }
}

/// The run up to the present time if the reader had not acted after `step` steps. What happens
/// there too is no cost of their action.
fn without_action(run: &Run, step: u64) -> Option<BranchState> {
    let (mut other, end) = (run.branch().fork(step, String::new()), run.world()?.now());
    if run.branch().departure() == Some(step) {
        other.disarm();
    }
    (0..COMPARED_STEPS)
        .any(|_| !other.step_until(end))
        .then_some(other)
}

/// In the client's view, the replies and notifications since the reader's last command.
fn news_for_clients(player: &Player) -> Vec<Phrase> {
    match player
        .run
        .last_action()
        .filter(|_| player.shows_clients_view())
    {
        Some((since, _)) => {
            moves::news_for_clients(&player.run.branch().timeline, since..player.run.at())
        }
        None => Vec::new(),
    }
}

/// The position before the newest fault, if there was one at `since` or later.
fn last_fault(player: &Player, since: u64) -> Option<u64> {
    let recording = player.run.branch().timeline.recording();
    let range = recording.commands_before(since)..recording.commands_before(player.run.at());
    let mut commands = recording.commands[range].iter();
    let fault = commands.rfind(|it| it.command.class() == CommandClass::Fault);
    fault.map(|it| it.at_step)
}

fn outage(player: &Player, since: u64) -> Option<Phrase> {
    let branch = player.run.branch();
    let mut outages = branch
        .index
        .outages
        .ended_in(since..player.run.at())
        .peekable();
    // The time before the first leader is no cost of anything that the reader did.
    if outages.next_if(|(begin, _)| *begin == 0).is_some() {
        outages.peek()?;
    }
    let is_older = outages.peek().is_some_and(|(begin, _)| *begin <= since);
    let lengths =
        outages.map(|(begin, end)| branch.time_after(end).since(branch.time_after(begin)));
    match lengths.reduce(|a: Duration, b| a + b) {
        Some(time) if is_older => Some(phrase!(
            "Writes were unavailable for {time}, starting before you acted.",
            "写入在你操作之前就已中断，共 {time}。"; time = lasting(time)
        )),
        Some(time) => Some(phrase!(
            "Writes were unavailable for {time}.", "写入中断了 {time}。"; time = lasting(time)
        )),
        None => last_fault(player, since)
            .map(|_| phrase!("There was no outage.", "集群的写入没有中断。")),
    }
}

/// Says that the data is safe, if there is any, and both the checker and the state of the newest writes say so.
fn nothing_lost(player: &Player, now: &Writes<'_>, logs: &mut LogIndex) -> Option<Phrase> {
    let mut broken = player
        .run
        .branch()
        .timeline
        .monitor()
        .verdicts()
        .violations();
    let mut confirmed = now.confirmed(NEWEST);
    confirmed.retain(|it| now.invocation(*it).is_some());
    let is_safe = !confirmed.is_empty()
        && broken.all(|it| it.at.0 >= player.run.at())
        && confirmed
            .iter()
            .all(|it| now.state(*it, logs).fate == Fate::Kept);
    is_safe.then(|| phrase!("No confirmed write is lost.", "已确认的写入都还在。"))
}

/// Names the first guarantee that has broken since the reader took over, and one that the lesson
/// had broken already. The stage flags only the main guarantees, so those come first.
fn broken_guarantee(player: &Player) -> Option<Phrase> {
    let (run, start) = (&player.run, own_start(player));
    let first_in = |steps: std::ops::Range<u64>| {
        let all = run.branch().timeline.monitor().verdicts().violations();
        let first = all
            .filter(|broken| steps.contains(&broken.at.0))
            .min_by_key(|broken| {
                (
                    INVARIANTS.iter().all(|(_, main)| *main != broken.property),
                    broken.at,
                )
            });
        first.map(|broken| guarantee::name(broken.property))
    };
    let old = first_in(0..start).filter(|_| run.branch().departure().is_some());
    Some(match (old, first_in(start..run.at())) {
        (None, None) => return None,
        (None, Some(new)) => {
            phrase!("The guarantee “{new}” is broken.", "“{new}”这项保证已被破坏。"; new)
        }
        (Some(old), None) => phrase!(
            "The guarantee “{old}” broke before you acted.", "“{old}”这项保证在你操作之前就被破坏了。"; old
        ),
        (Some(old), Some(new)) => phrase!(
            "The guarantee “{old}” broke before you acted, and now “{new}” is broken too.",
            "“{old}”这项保证在你操作之前就被破坏了，现在“{new}”也不再成立。"; old, new
        ),
    })
}

/// How the lesson's own run ends, for the same write if the lesson has it. It is withheld while any question is open, because
/// the end of the run may be the answer.
fn in_lesson(player: &Player, write: Option<WriteId>, own: &Writes<'_>) -> Option<Consequence> {
    let (main, departure) = (&player.run.branches()[0], player.run.branch().departure()?);
    let end = main.timeline.recording().beats.last()?.at_step;
    if main.rest.is_some() || end <= departure {
        return None;
    }
    let world = main.timeline.world_at(end);
    let writes = main.writes(&world);
    let request = |writes: &Writes<'_>, id| writes.invocation(id).map(|it| it.request.clone());
    let same = write.filter(|id| request(&writes, *id) == request(own, *id));
    let mut sentences = Vec::new();
    if let Some(state) = same.map(|id| writes.state(id, &mut LogIndex::default())) {
        let write = WriteOutcome::of(&state, &writes)?;
        sentences.extend([write.verdict(), write.reply()]);
    }
    sentences.push(Service::of(&world).sentence(&world));
    Some(Summary::of(sentences).worded(player).own)
}

/// Describes the value that the server returned, if the last command was a read.
fn read_outcome(player: &Player, frame: &Frame) -> Option<Vec<Phrase>> {
    let (_, Command::Invoke { client, .. }) = player.run.last_command()? else {
        return None;
    };
    let client = frame.clients.iter().find(|it| it.name == *client)?;
    let (data, server) = client.request.as_ref()?.read.as_ref()?;
    Some(vec![
        phrase!("{server} answers “{data}”.", "{server} 返回“{data}”。"; server, data),
        phrase!(
            "A server answers a read from its own data, without asking any other.",
            "服务器直接用自己的数据响应读取，不会去问其他服务器。"
        ),
    ])
}

//! The answer with which the reader's own run ends: their action and what it cost, what became of
//! the open writes, who leads, and whether a guarantee is broken. It is computed from the run, and
//! no author writes it.

use zablab_sim::check::INVARIANTS;
use zablab_sim::world::Command;
use zablab_sim::world::command::CommandClass;
use zablab_store::base::{Duration, Text};
use zablab_store::phrase::{Phrase, Wording};
use zablab_view::action_outcome::ActionOutcome;
use zablab_view::frame::Frame;
use zablab_view::outcome::{OpenWrites, Service, WriteOutcome, lasting};
use zablab_view::writes::{Fate, Gone, Told, WriteId, Writes};
use zablab_view::{LogIndex, guarantee, moves};

use super::backup_outcome::backup_outcome;
use super::request_outcome::request_outcome;
use crate::playing::consequence::{Consequence, RunResult};
use crate::playing::player::Player;
use crate::run::{BranchState, Run};

/// How many of the newest writes are searched for one that is lost.
const NEWEST: usize = 24;
/// How many of an action's effects are told, so that the answer fits below the stage.
const CHANGES: usize = 2;
/// A longer run is not simulated a second time for comparison.
const COMPARED_STEPS: usize = 4_000;

/// Describes the effect of the reader's last command, or in a task that of the whole attempt. It is `None` before their first
/// command.
pub(crate) fn consequence(player: &Player) -> Option<RunResult> {
    let (run, start) = (&player.run, player.run.own_start());
    let (last, _) = run.last_action().filter(|it| it.0 >= start)?;
    if run.branch().is_untouched() {
        return None;
    }
    let is_task = player.reader.is_in_task(run);
    consequence_since(player, if is_task { start } else { last })
}

pub(crate) fn consequence_since(player: &Player, since: u64) -> Option<RunResult> {
    let (run, mut logs) = (&player.run, player.screen.logs().clone());
    let (branch, world) = (run.branch(), run.world()?);
    let now = branch.writes(world);
    // A task is answered as a whole, and the table has little room for text.
    let is_table = player.staging().is_none();
    let last = run
        .last_action()
        .filter(|_| !is_table && !player.reader.is_in_task(run));
    let action = last.map(|last| ActionOutcome::of(&branch.timeline, last, world));
    let named = action.as_ref().and_then(ActionOutcome::sentence);
    let troubles = |told| {
        action
            .as_ref()
            .map(|action| action.troubles(told))
            .unwrap_or_default()
    };
    let untouched = last
        .filter(|_| named.is_some())
        .and_then(|(step, _)| without_action(run, step));
    let costs = |told| -> Vec<Phrase> {
        let anyway = untouched
            .as_ref()
            .zip(last)
            .map(|(other, last)| ActionOutcome::of(&other.timeline, last, other.timeline.world()));
        let anyway: Vec<Phrase> = anyway.iter().flat_map(ActionOutcome::changes).collect();
        let action = action.as_ref().filter(|_| named.is_some());
        let changes = action.into_iter().flat_map(ActionOutcome::changes);
        let changes = changes.filter(|change| !anyway.contains(change));
        let direct = action.and_then(ActionOutcome::direct_effect);
        direct
            .into_iter()
            .chain(changes)
            .take(CHANGES)
            .chain(troubles(told))
            .collect()
    };
    let introduced = |own: Consequence, costs: &[Phrase]| Consequence {
        head: joined([in_words(player, named.as_slice()), own.head]),
        text: joined([in_words(player, costs), own.text]),
        is_success: false,
    };

    if let Some(mut own) = lost_an_answered_write(player, &now, &mut logs) {
        own.text = joined([own.text, in_words(player, &troubles(None))]);
        let direct = action.as_ref().and_then(ActionOutcome::direct_effect);
        return Some(introduced(own, direct.as_slice()).into());
    }
    if let Some(mut own) = backup_outcome(run) {
        let mut bad_news = troubles(None);
        bad_news.extend(broken_guarantee(player));
        own.is_success &= bad_news.is_empty();
        own.text = joined([own.text, in_words(player, &bad_news)]);
        return Some(own.into());
    }
    let leaves_data_alone = last.is_some_and(|(_, command)| match command {
        Command::Invoke { request, .. } => !request.is_write(),
        command => matches!(command, Command::Close { .. } | Command::Client { .. }),
    });
    let of_request = |is_wanted| Some(worded(player, &request_outcome(player, is_wanted)?));
    if let Some(mut own) = of_request(false)
        .or_else(|| read_outcome(player, player.screen.frame()))
        .or_else(|| of_request(leaves_data_alone))
    {
        if last.is_some_and(|(_, command)| command.client().is_none()) {
            own = introduced(own, &costs(None));
        }
        let broken = broken_guarantee(player).map(|it| it.text());
        own.text = Text::joined([own.text].into_iter().chain(broken), " ", "");
        return Some(own.into());
    }

    // Freezing a client or stopping its recipe does nothing to the ensemble, so the answer is about the clients alone.
    let mut news = news_for_clients(player);
    let is_of_client =
        |it: &Command| it.client().is_some() && !matches!(it, Command::Invoke { .. });
    if !news.is_empty() && run.last_action().is_some_and(|(_, it)| is_of_client(it)) {
        news.extend(broken_guarantee(player));
        news.splice(..0, named.clone());
        return Some(worded(player, &news).into());
    }

    let earlier = branch.timeline.world_at(since);
    let open = OpenWrites::between(&branch.writes(&earlier), &now, &mut logs);
    let (service, mut sentences) = (Service::of(world), Vec::new());
    // The reader's own write comes first. Guided play sends several, and stops at the first result.
    let sent = last.and_then(|(_, command)| match command {
        Command::Invoke { client, request } if request.is_write() && !player.is_guided_play() => {
            let client = world.client_named(client)?;
            let entry = (0..client.history.len())
                .rfind(|entry| client.history[*entry].request == *request)?;
            Some(now.of_request(client.id, entry as u32, &mut logs))
        }
        _ => None,
    });
    // The table and free play follow one write, even when that was decided long ago.
    let followed = || {
        let is_about_it = is_table || run.is_free_play() && player.reader.guide()?.has_write();
        let zxid = player
            .screen
            .frame()
            .followed
            .as_ref()?
            .zxid
            .filter(|_| is_about_it)?;
        Some(now.state(now.named_by(zxid.into()), &mut logs))
            .filter(|it| now.invocation(it.id).is_some())
    };
    let main = sent
        .or_else(|| open.main(service).cloned())
        .or_else(followed);
    if let Some(state) = &main {
        let fault = last_fault(player, since).map(|it| branch.timeline.world_at(it));
        let at_fault = fault.map(|it| branch.writes(&it).state(state.id, &mut logs));
        let write = WriteOutcome::of(state, &now)?;
        let verdict = write
            .verdict_of_retry(&mut logs)
            .unwrap_or_else(|| write.verdict());
        // The table shows the client and the ensemble anyway, and has little room for text.
        if is_table {
            let why = write
                .reason(at_fault.as_ref())
                .unwrap_or_else(|| write.reply());
            return Some(worded(player, &[verdict, why]).into());
        }
        sentences.extend([verdict, write.reply()]);
        sentences.extend(write.reason(at_fault.as_ref()));
        let is_usual = matches!((state.fate, state.told), (Fate::Kept, Told::Ok(_)));
        let is_same = untouched.as_ref().is_some_and(|other| {
            let writes = other.writes(other.timeline.world());
            !is_usual && writes.invocation(state.id).is_some() && {
                let there = writes.state(state.id, &mut LogIndex::default());
                (there.fate, there.told) == (state.fate, state.told)
            }
        });
        sentences.extend(is_same.then(|| {
            phrase!(
                "Your action did not change that.",
                "没有你的操作，结果也一样。"
            )
        }));
        sentences.extend(open.tally());
    } else if !player.reader.is_story() {
        // The full view has panels for the state of the ensemble.
        return None;
    } else if !service.takes_writes() && (named.is_none() || Service::of(&earlier).takes_writes()) {
        sentences.push(phrase!(
            "No write can be committed now.",
            "现在无法提交任何写入。"
        ));
    } else if named.is_some() {
        // The action alone is the heading.
        sentences.push(Phrase::default());
    }
    sentences.push(service.sentence(world));
    if service.takes_writes() {
        sentences.extend(outage(player, since));
    }
    let write = main.as_ref().map(|state| state.id);
    let costs = costs(write);
    sentences.extend(
        news.pop()
            .filter(|_| main.is_none() && costs.len() < CHANGES),
    );
    sentences.extend(broken_guarantee(player));
    let has_no_detail = sentences.len() == 1;
    if main.is_none() {
        sentences.extend(nothing_lost(player, &now, &mut logs));
    }
    let mut own = worded(player, &sentences);
    if main.is_none() && named.is_none() && (since + 1 == run.at() || has_no_detail) {
        // A command may have no other effect than the one that the last move describes.
        own.text = joined([player.move_line().unwrap_or_default(), own.text]);
    }
    Some(RunResult {
        own: introduced(own, &costs),
        lesson: in_lesson(player, write, &now),
    })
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

/// Makes the first sentence the verdict.
fn worded(player: &Player, sentences: &[Phrase]) -> Consequence {
    let (head, text) = sentences.split_at(sentences.len().min(1));
    Consequence {
        head: in_words(player, head),
        text: in_words(player, text),
        is_success: false,
    }
}

/// Names clients, backups and writes as the stage does.
fn in_words(player: &Player, sentences: &[Phrase]) -> Text {
    let guide = player.run.lesson().and_then(|it| it.guide.as_ref());
    let people = guide.map(|it| it.client_names()).unwrap_or_default();
    let shot = player.staging().and_then(|staging| staging.shot());
    let mut wording = Wording::new(shot.map(|shot| shot.notation()).unwrap_or_default());
    if !player.reader.uses_script_names {
        wording.people = &people;
    }
    wording.backups = guide.map(|guide| &guide.backups[..]).unwrap_or_default();
    joined(sentences.iter().map(|sentence| sentence.worded(&wording)))
}

fn joined(sentences: impl IntoIterator<Item = Text>) -> Text {
    Text::joined(
        sentences.into_iter().filter(|text| !text.is_empty()),
        " ",
        "",
    )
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
    let (run, start) = (&player.run, player.run.own_start());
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
    Some(worded(player, &sentences))
}

/// Describes the value that the server returned, if the last command was a read.
fn read_outcome(player: &Player, frame: &Frame) -> Option<Consequence> {
    let (_, Command::Invoke { client, .. }) = player.run.last_command()? else {
        return None;
    };
    let client = frame.clients.iter().find(|it| it.name == *client)?;
    let (data, server) = client.request.as_ref()?.read.as_ref()?;
    Some(Consequence {
        head: text!("{server} answers “{data}”.", "{server} 返回“{data}”。"; server, data),
        text: text!(
            "A server answers a read from its own data, without asking any other.",
            "服务器直接用自己的数据响应读取，不会去问其他服务器。"
        ),
        is_success: false,
    })
}

/// Reports that the ensemble has lost an acknowledged write since the reader took over. The text names which of ZooKeeper's
/// assumptions about faults was broken.
fn lost_an_answered_write(
    player: &Player,
    now: &Writes<'_>,
    logs: &mut LogIndex,
) -> Option<Consequence> {
    let (run, branch) = (&player.run, player.run.branch());
    let mut lost: Vec<_> = now
        .confirmed(NEWEST)
        .into_iter()
        .map(|id| now.state(id, logs))
        .collect();
    // A write that a restore has discarded on purpose does not count.
    lost.retain(|it| it.is_broken_promise() && it.fate != Fate::Lost(Gone::Declared));
    let start = lost
        .first()
        .map(|_| branch.timeline.world_at(run.own_start()))?;
    let then = branch.writes(&start);
    lost.retain(|it| {
        then.invocation(it.id).is_none() || !then.state(it.id, logs).is_broken_promise()
    });
    let first = lost.iter().min_by_key(|it| it.zxid)?;
    let (zxid, cause) = (first.zxid?.on_page(), first.fate.gone()?.text());
    let breaches = player.screen.breaches(run);
    let why = breaches.iter().find_map(|breach| breach.why.clone());
    // Free play challenges the reader to lose a write. Elsewhere that may not be what they wanted.
    let head = match branch.departure().is_some() || player.reader.is_in_task(run) {
        true => text!(
            "A write is lost, although its client got an OK.",
            "一次已返回成功的写入丢了。"
        ),
        false => text!(
            "You did it: a write is lost, although its client got an OK.",
            "你做到了：一次已返回成功的写入丢了。"
        ),
    };
    let gone =
        text!("{zxid} is gone because {cause}.", "{zxid} 丢了，原因是{cause}。"; zxid, cause);
    let service = Service::of(now.world()).sentence(now.world()).text();
    Some(Consequence {
        head,
        text: Text::joined([gone].into_iter().chain(why).chain([service]), " ", ""),
        is_success: false,
    })
}

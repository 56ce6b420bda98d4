//! Checks over random runs that a replay is judged on the same thing as the run. The replays are
//! built anew as ordinary timelines, and read without the code that has judged them.

use std::collections::BTreeMap;
use std::mem::discriminant;

use zablab_core::base::rng::{Dice, Subject};
use zablab_core::base::{Duration, Instant, ServerId};
use zablab_core::history::Timeline;
use zablab_core::model::Record;
use zablab_core::protocol::zab::state::{Role, Status};
use zablab_core::world::command::CommandClass;
use zablab_core::world::vault::VaultOrder;
use zablab_core::world::{Actor, Command, Outcome, RequestOutcome, VaultEvent};
use zablab_tests::{Extent, sweep};
use zablab_view::why::{
    BackupTrouble, Blame, ClientFact, Need, OtherRun, Question, ReplayEnding, WatchGap,
};

use super::blame::{Tested, built, check_other_run, leads, schedule, tested};
use super::why::played;
use super::{Verdict, assert_none, ensure, improvised, seeds};

/// A run with a watch, an ephemeral znode and backups, in which faults alternate with the events
/// that those are about. Several of these events are themselves the work of a fault.
fn script(seed: u64) -> Vec<String> {
    let dice = &mut Dice::new(seed, Subject::Generator);
    let [a, b, w, source] = [0; 4].map(|_| dice.between(1, 3));
    let watch = *dice.pick(&[
        "exists /w watch",
        "exists /w watch",
        "ls / watch",
        "watch / recursive",
        "get /d watch",
    ]);
    let mut text = format!(
        "ensemble servers=3 seed={seed}\nrun 500ms\nclient a server={a}\nclient b server={b}\n\
         client w server={w} timeout=1s\nrun 200ms\nw create /w ephemeral\na create /d\n\
         run 100ms\nbackup full from={source} as=base\nuntil backup base whole\nb {watch}\n\
         backup ship from={source} parent=base as=inc every=1s\nrun 50ms\n"
    );
    for round in 0..dice.between(1, 3) {
        let (fault, repair) = match dice.below(8) {
            0 | 1 => (format!("late {b} b event 1500ms"), "run 1ms".to_owned()),
            2 => ("partition 1,2,3,a,w b".to_owned(), "heal".to_owned()),
            3 => ("pause b".to_owned(), "resume b".to_owned()),
            4 => ("vault cut".to_owned(), "vault heal".to_owned()),
            _ => improvised::fault(dice, 3),
        };
        let server = dice.between(1, 3);
        let event = match dice.below(7) {
            0 | 1 => "pause w".to_owned(),
            2 => "expire w".to_owned(),
            3 => format!("a set /d \"{round}\""),
            4 => format!("crash {server} process\ncopy base to={server}\nrestart {server}"),
            5 => format!("backup full from={source} as=b{round}\ncrash {server} power"),
            _ => "restore base to=1,2,3".to_owned(),
        };
        let wait = *dice.pick(&["600ms", "2s", "3500ms"]);
        text += &format!("{fault}\n{event}\nrun {wait}\na create /n{round}\nrun 1200ms\n");
        if dice.chance(2, 3) {
            text += &format!("{repair}\na create /m{round}\nrun 1200ms\n");
        }
    }
    text.lines().map(str::to_owned).collect()
}

fn gap_of(it: &Tested) -> Option<&WatchGap> {
    match &it.answer.wait.need {
        Need::Client(fact) if let ClientFact::Watch(gap) = &**fact => Some(gap),
        _ => None,
    }
}

/// The transactions of `other` that do what `record` does.
fn counterparts<'a>(other: &'a Timeline, record: &'a Record) -> impl Iterator<Item = &'a Record> {
    let (body, all) = (&record.txn.body, other.monitor().seen().map(|it| &**it.0));
    all.filter(move |it| {
        discriminant(&it.txn.body) == discriminant(body) && it.txn.body.paths() == body.paths()
    })
}

/// The servers that have won an election after `from` steps.
fn winners(run: &Timeline, from: u64) -> Vec<ServerId> {
    let is_leading = |it: Option<Status>| it.is_some_and(|it| it.role == Role::Leading);
    let steps = run.steps(from..run.len());
    let won = steps.iter().filter_map(|it| match it.actor {
        Actor::Server(id) if is_leading(it.after) && !is_leading(it.before) => Some(id),
        _ => None,
    });
    won.collect()
}

/// Whether `other`, which shares `from` steps with the run, has what a question is about.
fn has_occasion(it: &Tested, run: &Timeline, other: &Timeline, from: u64) -> bool {
    let world = other.world();
    match &it.answer.wait.question {
        Question::Watch { .. } => {
            let change = gap_of(it).and_then(|gap| run.monitor().transaction(gap.due));
            let change = change.expect("the run has it").record;
            counterparts(other, change).next().is_some()
        }
        Question::Gone(record) => counterparts(other, record).next().is_some(),
        Question::Won(_) | Question::NotWon(_) => !winners(other, from).is_empty(),
        Question::Stale(asked)
        | Question::Failed(asked)
        | Question::Unanswered(asked, _)
        | Question::Waiting(asked) => {
            let mut history = world.clients()[usize::from(asked.client.0)].history.iter();
            history.any(|it| it.request == asked.request)
        }
        Question::Backup(name, _) => {
            world.vault().get(name).is_some() || world.vault().is_schedule(owner(name))
        }
        _ => true,
    }
}

/// In these scripts, only the name of a rule's backup has a hyphen.
fn owner(backup: &str) -> &str {
    backup.split_once('-').map_or(backup, |it| it.0)
}

fn without_faults(run: &Timeline) -> Option<OtherRun> {
    let faults = run.recording().commands.iter().filter(|it| {
        matches!(*it.command, Command::Vault(VaultOrder::Restore(_)))
            || ![CommandClass::Operation, CommandClass::Repair].contains(&it.command.class())
    });
    let omitted = Vec::from_iter(faults.map(|it| it.at_step));
    let from = *omitted.first()?;
    Some(OtherRun {
        from,
        replay: schedule(run, from, run.world(), omitted),
        tail: Duration::from_s(2),
    })
}

/// Whether a backup of the same rule or name breaks or stops after `from` steps.
fn fails(run: &Timeline, from: u64, name: &str, trouble: BackupTrouble) -> bool {
    let steps = run.steps(from..run.len());
    let mut outcomes = steps.iter().flat_map(|it| &it.outcomes);
    outcomes.any(|it| match (it, trouble) {
        (Outcome::Vault(VaultEvent::Broken { backup, .. }), BackupTrouble::Broken)
        | (Outcome::Vault(VaultEvent::Stopped { backup, .. }), BackupTrouble::Stopped) => {
            owner(backup) == owner(name)
        }
        _ => false,
    })
}

/// When a transaction was proposed.
fn time_of(run: &Timeline, record: &Record) -> Instant {
    let step = run.monitor().first_seen(record.zxid());
    step.and_then(|it| run.index(it.0)).expect("it was seen").at
}

/// The time from the commit of a watched change to its notification. After a restore, a session
/// can end a second time, so the change is the like one that is nearest to the time `at`.
fn delay(run: &Timeline, gap: &WatchGap, change: &Record, at: Instant) -> Option<Duration> {
    let all = counterparts(run, change);
    let zxid = all
        .min_by_key(|it| time_of(run, it).0.abs_diff(at.0))?
        .zxid();
    let committed = run.index(run.monitor().transaction(zxid)?.committed?.0)?.at;
    let mut events = run.world().clients()[usize::from(gap.client.0)]
        .events
        .iter();
    let own = events.find(|it| it.at >= committed && it.event.zxid.is_none_or(|it| it == zxid))?;
    Some(own.at.since(committed))
}

/// What an answer says of the other run is so there, and is not so in the run.
fn check_difference(
    it: &Tested,
    ending: ReplayEnding,
    run: &Timeline,
    other: &Timeline,
) -> Verdict {
    let (world, question) = (run.world(), &it.answer.wait.question);
    match (question, ending) {
        (_, ReplayEnding::Leads(id)) => {
            ensure!(!leads(world, id) && *question != Question::Won(id), id);
        }
        (Question::Won(_) | Question::NotWon(_), ReplayEnding::NoOccasion) => {
            let won = it.answer.steps[0].and_then(|it| run.index(it));
            let since = other
                .briefs()
                .first_at(won.ok_or("there is no election")?.at);
            let (here, there) = (winners(run, 0).pop(), winners(other, since).pop());
            ensure!(here != there, here);
        }
        (_, ReplayEnding::NoOccasion) => {}
        (Question::Failed(asked) | Question::Unanswered(asked, _), ReplayEnding::Reply(code)) => {
            let own = &world.clients()[usize::from(asked.client.0)].history[asked.entry as usize];
            if let RequestOutcome::Told { reply, .. } = &own.outcome {
                ensure!(reply.outcome() != code);
            }
        }
        (Question::Watch { .. }, _) if let Some(gap) = gap_of(it) => {
            let change = run
                .monitor()
                .transaction(gap.due)
                .ok_or("there is no change")?;
            let at = time_of(run, change.record);
            let [here, there] = [run, other].map(|it| delay(it, gap, change.record, at));
            ensure!(
                there.is_some_and(|it| here.is_none_or(|own| it < own)),
                here,
                there
            );
        }
        (Question::Backup(name, trouble), _) => {
            // The other run ends two seconds after the moment of the failure.
            let before = Instant(other.now().0.saturating_sub(Duration::from_s(3).as_us()));
            ensure!(!fails(
                other,
                other.briefs().first_at(before),
                name,
                *trouble
            ));
        }
        _ => {}
    }
    Ok(())
}

/// `needs_fault` says whether the run without any fault lacks the occasion.
fn check(it: &Tested, run: &Timeline, needs_fault: bool) -> Verdict {
    ensure!(!needs_fault || it.finding.blame != Blame::Regardless);
    let (Blame::Commands(_, tally), Some(other)) = (&it.finding.blame, &it.other) else {
        return Ok(());
    };
    // The faults that are not named are acquitted by this run. A leader needs no new election.
    let (from, other) = (other.from, &built(run, other.clone()));
    let question = &it.answer.wait.question;
    let is_of_election = matches!(question, Question::Won(_) | Question::NotWon(_));
    let says_so = tally.ending == ReplayEnding::NoOccasion;
    ensure!(is_of_election || says_so || has_occasion(it, run, other, from));
    check_other_run(run, it)?;
    check_difference(it, tally.ending, run, other)
}

sweep!(a_replay_is_judged_on_the_same_thing);
fn a_replay_is_judged_on_the_same_thing(extent: Extent) {
    const TRAP: &str = "a fault makes the occasion";
    let (mut counts, mut faults) = (BTreeMap::<(&str, &str), u64>::new(), Vec::new());
    let runs = extent.seeds(400);
    for seed in seeds(runs) {
        let mut lines = match seed % 4 {
            0 => improvised::script(seed),
            _ => script(seed),
        };
        let run = &played(&mut lines);
        let faultless = without_faults(run).map(|it| (it.from, built(run, it)));
        for it in &tested(run, run.len(), u64::MAX) {
            let question = &it.answer.wait.question;
            // Here a search that took no notice of the occasion would acquit every fault.
            let needs_fault =
                (faultless.iter()).any(|(from, other)| !has_occasion(it, run, other, *from));
            let verdict = match it.finding.blame {
                Blame::Commands(..) => "blamed",
                Blame::Undetermined(_) => "undetermined",
                Blame::NoFault | Blame::Regardless => "acquitted",
            };
            for what in [verdict].into_iter().chain(needs_fault.then_some(TRAP)) {
                *counts.entry((question.word(), what)).or_default() += 1;
            }
            faults.extend(check(it, run, needs_fault).err().map(|why| {
                let (blamed, script) = (it.blamed(), lines.join("; "));
                format!("{why}\n{question:?} by {blamed}\nseed {seed}: {script}")
            }));
        }
    }
    println!("{runs} runs: {counts:?}");
    assert_none(&faults);
    let wanted = ["watch", "session-ended", "gone", "backup", "won"].map(|it| (it, "blamed"));
    let others = [("watch", TRAP), ("won", TRAP), ("restore", "acquitted")];
    for kind in wanted.iter().chain(&others) {
        assert!(counts.contains_key(kind), "no run had {kind:?}");
    }
}

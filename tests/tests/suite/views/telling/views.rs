//! Checks the rules that the moves keep in each view.

use std::collections::{BTreeMap, BTreeSet};

use zablab_core::base::rng::{Dice, Subject};
use zablab_core::base::{Duration, Lang, ServerId, StepId};
use zablab_core::history::Timeline;
use zablab_core::protocol::Decision;
use zablab_core::scenario::{Runner, parse};
use zablab_core::world::{Actor, Cause, Outcome, RequestOutcome, Step, World};
use zablab_tests::{Extent, outages, scripts, sweep};
use zablab_view::incidents::{Incident, MessageFault};
use zablab_view::moves::{self, Focus, Move, MoveEvent, MoveKind, MovePosition};
use zablab_view::stage::StageLayout::{Clients, Messages, Servers};
use zablab_view::stage::{Stage, StageLayout, Story, default_storage_server};
use zablab_view::writes::Notes;

use super::claims::kind;
use super::{
    Played, Verdict, assert_none, check_moves, decisions, ensure, improvised, incidents, seeds,
};

const SET_UP: &str = "until quiet\nclient a server=1\nclient b server=2\nclient c server=3\n\
    a create /x\nuntil reply a\nbeat start\n";

/// Three clients whose requests overlap, now and then under a fault.
fn busy_script(seed: u64) -> Vec<String> {
    let dice = &mut Dice::new(seed, Subject::Generator);
    let count = *dice.pick(&[3, 3, 5]);
    let mut text = format!("ensemble servers={count} seed={seed}\nuntil quiet\n");
    for name in ["a", "b", "c"] {
        text += &format!("client {name} server={}\n", dice.between(1, count));
    }
    text += "a create /x\nuntil quiet\n";
    for round in 0..14 {
        let (client, server) = (*dice.pick(&["a", "b", "c"]), dice.between(1, count));
        text += &match dice.below(16) {
            0 => format!("crash {server} process\nrun 1s\nrestart {server}\n"),
            1 => format!("late {count} {} commit 60ms\n", dice.between(1, count - 1)),
            2 | 3 => "b get /x watch\nc get /x watch\n".to_owned(),
            4..=9 => format!("{client} get /x\n"),
            _ => format!("{client} set /x \"{round}\"\n"),
        };
        text += &format!("run {}ms\n", dice.pick(&[1, 1, 2, 3, 6, 12, 100]));
    }
    text += "run 2s";
    text.lines().map(str::to_owned).collect()
}

fn moves_in(timeline: &Timeline, layout: StageLayout, mut story: Story) -> Vec<Move> {
    story.layouts.rest = layout;
    let stops = Vec::from_iter(timeline.recording().beats.iter().map(|it| it.at_step));
    let span = 0..timeline.len();
    let stage = Stage::of(timeline, &Notes::of(timeline), span, &stops, story);
    stage.moves().to_vec()
}

fn plain() -> Story {
    Story {
        unplanned_from: Some(0),
        ..Story::default()
    }
}

fn index_of_steps(moves: &[Move]) -> BTreeMap<StepId, usize> {
    let all = moves.iter().enumerate();
    BTreeMap::from_iter(all.flat_map(|(at, it)| it.steps.iter().map(move |step| (*step, at))))
}

/// Whether the history of a client gains a request or an outcome.
fn changes_history(run: &Played<'_>, step: &Step) -> bool {
    let counts = |world: &World| {
        let all = || world.clients().iter().flat_map(|it| &it.history);
        let open = all().filter(|it| it.outcome == RequestOutcome::Pending);
        (all().count(), open.count())
    };
    counts(run.before(step)) != counts(run.after(step))
}

fn keeps_calls_in_order(run: &Played<'_>, moves: &[Move]) -> Verdict {
    let (index, mut newest) = (index_of_steps(moves), 0);
    for step in run.steps.iter().filter(|it| changes_history(run, it)) {
        let own = *index.get(&step.id).ok_or("a call or reply is in no move")?;
        ensure!(newest <= own, step.at, moves[own].line.en);
        newest = own;
    }
    Ok(())
}

sweep!(calls_and_replies_keep_their_order_among_the_messages);
fn calls_and_replies_keep_their_order_among_the_messages(extent: Extent) {
    let (mut faults, mut reordered) = (Vec::new(), 0);
    let lesson = Story {
        focus: Focus::EVERYTHING,
        ..Story::default()
    };
    for seed in seeds(extent.seeds(200)) {
        let mut lines = busy_script(seed);
        let runner = outages::play(&mut lines);
        let run = Played::of(runner.timeline());
        for story in [plain(), Story::default(), lesson.clone()] {
            let check =
                |layout| keeps_calls_in_order(&run, &moves_in(run.timeline, layout, story.clone()));
            reordered += usize::from(reordered == 0 && check(Servers).is_err());
            if let Err(why) = check(Messages) {
                faults.push(format!("seed {seed}: {why}\n{}", lines.join("; ")));
            }
        }
    }
    assert_none(&faults);
    assert!(reordered > 0, "these runs do not need the rule");
}

/// Each actor keeps the order of its steps, and no message arrives before it is sent.
fn shows_causes_first(run: &Played<'_>, moves: &[Move]) -> Verdict {
    let (index, mut last_of) = (index_of_steps(moves), BTreeMap::new());
    for (id, own) in &index {
        let step = run.step(*id);
        let earlier = last_of.insert(step.actor, own);
        ensure!(step.actor == Actor::World || earlier <= Some(own), step.at);
        if let Cause::Delivered(message) = &step.cause {
            ensure!(index.get(&message.step) <= Some(own), step.at);
        }
    }
    Ok(())
}

fn tells_faults(run: &Played<'_>, moves: &[Move], on_servers: &[Move]) -> Verdict {
    let dies = |it: &Outcome| matches!(it, Outcome::Died { .. });
    for step in run.steps.iter().filter(|it| it.outcomes.iter().any(dies)) {
        let tells = |it: &Move| it.kind == MoveKind::Fault && it.told.contains(&step.id);
        ensure!(moves.iter().any(tells), step.at);
    }
    let counts = |moves| {
        let mut counts = BTreeMap::new();
        for incident in incidents(moves) {
            if let Incident::Struck(MessageFault::Lost | MessageFault::Delayed(_), _)
            | Incident::BadAnswer(_)
            | Incident::SessionEnded(_)
            | Incident::Breach { .. }
            | Incident::Stalled(_)
            | Incident::BackupStopped(_) = incident
            {
                *counts.entry(kind(incident)).or_insert(0) += 1;
            }
        }
        counts
    };
    ensure!(
        counts(moves) == counts(on_servers),
        counts(moves),
        counts(on_servers)
    );
    Ok(())
}

/// The server that a storage view shows replays record by record.
fn joins_like_events(moves: &[Move], shown: Option<ServerId>) -> Verdict {
    for [one, next] in moves.array_windows() {
        let replays = |it: &Move| {
            it.topic.has(MoveEvent::Replay)
                && shown.is_none_or(|id| !it.topic.servers.contains(&id))
        };
        ensure!(!(replays(one) && replays(next)), next.at, next.line.en);
        let is_alike = |event| {
            [one, next]
                .iter()
                .all(|it| it.topic.events == [event] && it.incidents.is_empty())
                && (one.at, &one.topic.names) == (next.at, &next.topic.names)
        };
        ensure!(!is_alike(MoveEvent::Notification), next.at, next.line.en);
        let repeats_vote = is_alike(MoveEvent::Election) && one.line == next.line;
        ensure!(!repeats_vote, next.at, next.line.en);
    }
    Ok(())
}

/// The last move may have no neighbour to join.
fn joins_late_acks(run: &Played<'_>, moves: &[Move]) -> Verdict {
    let is_late_ack = |id: &StepId| {
        let step = run.step(*id);
        let is_on_time = matches!(&step.cause, Cause::Delivered(it)
            if step.at <= it.sent + Duration::from_ms(5));
        is_on_time && decisions(step).any(|it| matches!(it, Decision::LateAck { .. }))
    };
    for shown in moves.iter().rev().skip(1) {
        let is_bare = shown.kind == MoveKind::Plain && shown.incidents.is_empty();
        let is_late = !shown.told.is_empty() && shown.told.iter().all(is_late_ack);
        ensure!(!(is_bare && is_late), shown.at, shown.line.en);
    }
    Ok(())
}

fn keeps_the_rules(run: &Played<'_>) -> Verdict {
    let on_servers = moves_in(run.timeline, Servers, plain());
    for layout in StageLayout::ALL {
        let moves = moves_in(run.timeline, layout, plain());
        let shown = (layout.is_storage()).then(|| default_storage_server(run.timeline));
        let is_true = match layout {
            Clients => Ok(()),
            _ => check_moves(run, &moves, &mut BTreeSet::new()),
        };
        is_true
            .and_then(|()| shows_causes_first(run, &moves))
            .and_then(|()| tells_faults(run, &moves, &on_servers))
            .and_then(|()| joins_like_events(&moves, shown))
            .and_then(|()| joins_late_acks(run, &moves))
            .map_err(|why| format!("{layout:?}: {why}"))?;
    }
    Ok(())
}

sweep!(every_view_tells_the_faults_and_joins_what_is_minor);
fn every_view_tells_the_faults_and_joins_what_is_minor(extent: Extent) {
    let mut faults = Vec::new();
    for seed in seeds(extent.seeds(200)) {
        for mut lines in [busy_script(seed), improvised::script(seed)] {
            let runner = outages::play(&mut lines);
            if let Err(why) = keeps_the_rules(&Played::of(runner.timeline())) {
                faults.push(format!("seed {seed}: {why}\n{}", lines.join("; ")));
            }
        }
    }
    assert_none(&faults);
}

fn play(script: &str) -> Runner {
    let program = parse(script).unwrap_or_else(|error| panic!("{error}\n{script}"));
    scripts::run(program, |_, _| {})
}

/// The sentences after `beat start`.
fn lines(script: &str, layout: StageLayout) -> Vec<String> {
    let runner = play(script);
    let opening = runner.timeline().recording().beats[0].at_step;
    let moves = moves_in(runner.timeline(), layout, plain()).into_iter();
    let shown = moves.filter(|it| it.position > MovePosition::after(opening));
    shown.map(|it| it.line.en).collect()
}

fn count(lines: &[String], words: &str) -> usize {
    lines.iter().filter(|it| it.contains(words)).count()
}

sweep!(a_later_write_is_one_move_and_nothing_is_left_over);
fn a_later_write_is_one_move_and_nothing_is_left_over(extent: Extent) {
    for seed in seeds(extent.seeds(100)) {
        let (servers, writer) = (3 + seed % 3 * 2, ["a", "b", "c"][seed as usize / 3 % 3]);
        let script = format!(
            "ensemble servers={servers} seed={seed}\n{SET_UP}a create /first\nuntil reply a\n\
             beat later\n{writer} create /later\nuntil reply {writer}\nbeat read\nb get /x\n\
             until quiet"
        );
        for layout in StageLayout::ALL {
            let all = lines(&script, layout);
            let context = format!("seed {seed} {layout:?}: {all:#?}");
            assert!(all[0].contains("create /first"), "{context}");
            let later = all.iter().position(|it| it.contains("/later"));
            let rest = &all[later.expect(&context) + 1..];
            assert_eq!(count(rest, "getData /x"), rest.len(), "{context}");
            assert_eq!(count(&all, "committed already"), 0, "{context}");
            let most = usize::from(layout != Clients);
            assert!(count(&all, "to the tree") <= most, "{context}");
        }
    }
}

#[test]
fn a_later_write_that_meets_a_fault_keeps_its_phases() {
    let script = format!(
        "{SET_UP}a create /first\nuntil quiet\nlate 3 2 commit 1s\na create /later\nrun 2s"
    );
    let all = lines(&script, Servers);
    assert_eq!(count(&all, "forwards the write"), 2, "{all:#?}");
    assert!(
        all.last().is_some_and(|it| it.contains("S2 applies")),
        "{all:#?}"
    );
}

#[test]
fn a_catch_up_has_a_move_for_each_phase_or_for_each_message() {
    let script = format!("ensemble servers=5\n{SET_UP}crash 5 process\nrun 4s");
    let words = [
        "report",
        "LEADERINFO",
        "ACKEPOCH",
        "DIFF",
        "NEWLEADER",
        "UPTODATE",
        "session",
    ];
    let counts = |layout| {
        let all = lines(&script, layout);
        words.map(|it| count(&all, it))
    };
    assert_eq!(counts(Servers), [0, 1, 0, 1, 1, 0, 0]);
    assert_eq!(counts(Messages), [1, 1, 1, 1, 2, 1, 0]);
    let for_clients = lines(&script, Clients);
    assert!(
        matches!(&for_clients[..], [crash, failover]
            if crash.contains("S5 dies") && failover.contains("new leader")),
        "{for_clients:#?}"
    );
}

#[test]
fn work_on_disks_has_its_phases_only_on_the_servers() {
    let script = format!(
        "{SET_UP}crash 2 process\nrestart 2\nrun 3s\nsnapshot 1\nrun 1s\n\
         backup full from=2 as=b rate=1K\nrun 9s"
    );
    let counts = |layout| {
        let all = lines(&script, layout);
        ["S2 replays", "snapshot.10", "Backup b"].map(|it| count(&all, it))
    };
    assert_eq!(counts(Servers), [1, 2, 4]);
    assert_eq!(counts(Messages), [0, 1, 1]);
    assert_eq!(counts(Clients), [0, 0, 0]);
}

#[test]
fn many_notifications_are_few_moves() {
    let script = |writes| {
        format!(
            "{SET_UP}b watch /x\nuntil quiet\n\
             repeat {writes} {{\nc set /x \"$i\"\nuntil reply c\n}}\nrun 1s"
        )
    };
    let (few, many) = (lines(&script(10), Servers), lines(&script(40), Servers));
    assert_eq!(few.len(), many.len(), "{many:#?}");
    let script = format!("{SET_UP}a watch /x\nb watch /x\nuntil quiet\nc delete /x\nuntil quiet");
    for layout in StageLayout::ALL {
        let all = lines(&script, layout);
        assert_eq!(count(&all, "NodeDeleted"), 1, "{all:#?}");
    }
}

#[test]
fn the_restart_of_a_lone_server_is_no_failover() {
    let runner = play(
        "ensemble servers=1\nuntil quiet\nclient a\na create /x\nuntil quiet\ncrash 1 power\n\
         restart 1\nrun 3s",
    );
    let text = moves::outlined_transcript(runner.timeline(), Lang::En);
    let headings = Vec::from_iter(text.lines().filter(|it| it.starts_with("# ")));
    assert_eq!(
        headings,
        ["# Set-up", "# Write", "# Crash of S1", "# Restart of S1"]
    );
    assert!(
        !text.contains("beat nobody") && !text.contains("majority"),
        "{text}"
    );
}

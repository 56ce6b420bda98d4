//! Checks the rules that the moves keep in each view.

use std::collections::BTreeMap;

use zablab_core::base::StepId;
use zablab_core::base::rng::{Dice, Subject};
use zablab_core::history::Timeline;
use zablab_core::world::{RequestOutcome, Step, World};
use zablab_tests::{Extent, outages, sweep};
use zablab_view::moves::{Focus, Move};
use zablab_view::stage::{Stage, StageLayout, Story};
use zablab_view::writes::Notes;

use super::{Played, Verdict, assert_none, ensure, seeds};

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
    let span = 0..timeline.len();
    let stage = Stage::of(timeline, &Notes::of(timeline), span, &[], story);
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
            reordered += usize::from(reordered == 0 && check(StageLayout::Servers).is_err());
            if let Err(why) = check(StageLayout::Messages) {
                faults.push(format!("seed {seed}: {why}\n{}", lines.join("; ")));
            }
        }
    }
    assert_none(&faults);
    assert!(reordered > 0, "these runs do not need the rule");
}

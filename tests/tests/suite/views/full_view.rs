//! Checks that the texts of the full view agree with its picture, for elections, epochs and broken guarantees.

use zablab_core::history::classify;
use zablab_core::lab::scenarios::Scenario;
use zablab_core::lab::{Action, Lab, MarkKind};
use zablab_core::model::Zxid;
use zablab_core::scenario::generate::{self, Class};
use zablab_core::storage::epochs;
use zablab_core::view::frame::{Phase, Role, ServerRow};
use zablab_core::view::writes::{Notes, Writes};
use zablab_core::view::{Frame, FrameInput, LogIndex, guarantee};
use zablab_core::world::World;
use zablab_tests::{Extent, seeds, sweep};

const SEEDS: u64 = 12;

/// Plays random runs, and calls `check` with the `Frame` (what the page would show) after every step that is not a heartbeat.
fn in_random_runs(extent: Extent, mut check: impl FnMut(&Frame, &World, &str)) {
    let fixed = seeds::or_fresh(1..=extent.seeds(SEEDS))
        .map(|seed| (format!("seed {seed}"), generate::play(seed, Class::A).0));
    let changing = seeds::or_fresh(1..=extent.seeds(SEEDS) / 2).map(|seed| {
        let runner = generate::play_with_reconfigurations(seed).0;
        (format!("seed {seed} with reconfigurations"), runner)
    });
    for (name, runner) in fixed.chain(changing) {
        let timeline = runner.timeline();
        let (notes, mut logs) = (Notes::of(timeline), LogIndex::default());
        let mut walk = timeline.walk(0);
        while let Some(step) = walk.next(timeline) {
            if classify::is_background(&step) {
                continue;
            }
            let input = FrameInput {
                writes: &Writes::at(walk.world(), timeline.monitor(), &notes),
                step: Some(&step),
                followed: None,
                named: Vec::new(),
                reads: Vec::new(),
                until: None,
                lamps: Vec::new(),
            };
            let place = format!("{name}, step {}", step.id.0);
            check(&Frame::of(input, &mut logs), walk.world(), &place);
        }
    }
}

sweep!(
    #[ignore = "slow"]
    what_is_said_of_elections_and_epochs_is_what_the_rows_show
);
fn what_is_said_of_elections_and_epochs_is_what_the_rows_show(extent: Extent) {
    let (mut restarts, mut choices, mut discoveries) = (0, 0, 0);
    in_random_runs(extent, |frame, world, place| {
        let added = world.hosts().iter().filter(|it| !it.is_spare);
        assert!(
            frame
                .servers
                .iter()
                .map(|it| it.id)
                .eq(added.map(|it| it.id)),
            "{place}"
        );
        let reason = frame.phase.as_ref().map_or("", |it| &it.reason.en);
        let has_not_voted = |it: &&_| {
            matches!(
                it,
                ServerRow {
                    role: Some(Role::Looking),
                    ballot: None,
                    ..
                }
            )
        };
        for row in frame.servers.iter().filter(has_not_voted) {
            let on_disk = epochs::read(&world.host(row.id).disk, Zxid::ZERO, true);
            if on_disk.is_ok_and(|it| it.accepted.0 > 0) {
                assert!(row.accepted > 0, "{place}: a restart erases no epoch");
                restarts += 1;
            }
            let claim = format!("{} waits a little for a better vote", row.id);
            assert!(!reason.contains(&claim), "{place}: {reason}");
        }
        let has_chosen_one_that_runs = frame.servers.iter().any(|row| {
            let runs = row.leader.is_some_and(|it| world.host(it).is_up());
            runs && row.phase == Some(Phase::Discovery)
        });
        if has_chosen_one_that_runs {
            assert_ne!(frame.caption.heading.en, "The leader is gone", "{place}");
            choices += usize::from(frame.caption.heading.en.starts_with("Election"));
        }
        if let Some(phase) = &frame.phase
            && let Some((_, epoch)) = phase.fact.en.split_once("have accepted ")
        {
            let epoch = epoch.split_once(" (").map_or(epoch, |(epoch, _list)| epoch);
            for slot in &phase.slots {
                assert!(!slot.counts || slot.says == epoch, "{place}: {phase:?}");
            }
            discoveries += 1;
        }
    });
    let seen = [restarts, choices, discoveries];
    assert!(!seen.contains(&0), "{seen:?}");
}

/// Runs the script of a bundled lesson to its end, without the lesson's questions.
fn at_end(id: &str) -> Lab {
    let script = Scenario::find(id).expect("it is bundled").script();
    let mut lab = Lab::new(script).expect("the script is good");
    lab.dispatch(Action::Seek(u64::MAX));
    lab
}

#[test]
fn only_what_broke_first_is_counted_and_marked() {
    let lab = at_end("queued-history");
    let invariants = lab.invariants();
    assert!(invariants.iter().filter(|it| it.broken.is_some()).count() > 1);
    let first = guarantee::broken_first(&invariants);
    assert_eq!(first.iter().map(|it| &it.id).collect::<Vec<_>>(), ["I1"]);
    let marks = lab.transport().marks;
    let marked = marks.iter().filter(|it| it.kind == MarkKind::Broken);
    let marked: Vec<u64> = marked.map(|it| it.step).collect();
    assert_eq!(marked, [lab.breaches()[0].at]);
}

#[test]
fn a_breach_is_over_only_when_every_write_is_safe_again() {
    for (id, is_over) in [
        ("old-backup-corrected", true),
        ("old-backup-shipped", false),
    ] {
        let mut lab = at_end(id);
        let is_safe = |lab: &mut Lab| guarantee::is_safe_again(&lab.invariants(), || lab.ledger());
        assert_eq!(is_safe(&mut lab), is_over, "{id}");
        let breach = lab.breaches()[0].clone();
        lab.dispatch(Action::Seek(breach.at));
        assert!(!is_safe(&mut lab), "{id}");
        lab.dispatch(Action::Seek(breach.cause_at.expect("files were copied")));
        let said = &lab.frame().caption.sentences[0].en;
        assert!(said.contains("b1"), "{id}: {said}");
    }
}

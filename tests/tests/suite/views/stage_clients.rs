//! Tests of the client's view: its tree is the committed one, it can be read at any size, and a switch keeps the moment.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use zablab_core::base::{Lang, ServerId};
use zablab_core::history::Timeline;
use zablab_core::lab::lesson::{Lesson, LessonFiles};
use zablab_core::lab::{Action, Direction, Lab};
use zablab_core::scenario::generate::{self, Class};
use zablab_core::tree::{Database, TreeRules};
use zablab_core::view::figure::{Figure, Style};
use zablab_core::view::inspect::Operation;
use zablab_core::view::stage::StageLayout::{Clients, Messages, Servers};
use zablab_core::view::stage::{Overlay, Presentation, Shot, Stage, Story};
use zablab_core::view::writes::Notes;
use zablab_core::world::{End, World};
use zablab_tests::{Extent, sweep};

use super::stage::{BOXES, can_be_read, forward, seeds};
use super::stage_pictures::{Seen, at, moves_of, seen_in};

const LARGE: (u32, u32) = (1220, 600);

pub(super) fn shots(timeline: &Timeline) -> Vec<Shot> {
    let mut story = Story::default();
    story.layouts.rest = Clients;
    let stage = Stage::of(
        timeline,
        &Notes::of(timeline),
        0..timeline.len(),
        &[],
        story,
    );
    let presentation = Presentation {
        layout: Clients,
        ..Presentation::default()
    };
    (0..=stage.moves().len())
        .map(|it| {
            stage
                .shot(it, Overlay::default())
                .presented(presentation.clone())
        })
        .collect()
}

sweep!(the_clients_view_of_random_runs_has_the_committed_tree_and_marks_lagging_clients);
fn the_clients_view_of_random_runs_has_the_committed_tree_and_marks_lagging_clients(
    extent: Extent,
) {
    let mut compared = 0;
    for seed in seeds(extent) {
        let (runner, _) = generate::play(seed, Class::A);
        let timeline = runner.timeline();
        let (mut expected, mut ledger) = (Database::new(), timeline.monitor().ledger().peekable());
        for shot in shots(timeline) {
            let (steps, seen) = (shot.scene().steps, Seen::of(&shot, LARGE));
            while let Some((record, ..)) = ledger.next_if(|(_, committed, _)| committed.0 < steps) {
                expected.apply(&record.txn, TreeRules::zablab());
            }
            let place = format!("seed {seed}, step {steps}: {}", shot.line.en);
            let is_own = |path: &&str| path.len() > 1 && !path.starts_with("/zookeeper");
            let states = seen.states("znode");
            let drawn = states
                .iter()
                .filter_map(|it| it.rsplit_once(' '))
                .filter(|(_, state)| !matches!(*state, "deleted" | "absent"));
            let drawn: BTreeSet<&str> = drawn.map(|(path, _)| path).filter(is_own).collect();
            assert_eq!(
                drawn,
                expected
                    .tree
                    .iter()
                    .map(|(it, _)| &**it)
                    .filter(is_own)
                    .collect(),
                "{place}"
            );
            let rows = shot.table(Lang::En).rows;
            for path in drawn {
                let (key, name) = (
                    format!("znode0{path}"),
                    path.rsplit('/').next().expect("it has a name"),
                );
                assert!(
                    seen.says(&key, path) || seen.says(&key, name),
                    "{path}, {place}"
                );
                let version = expected.tree.stat(path).expect("it exists").version;
                assert!(
                    version == 0
                        || rows.iter().any(
                            |it| it[0] == path && it[1].contains(&format!("version {version}"))
                        ),
                    "{path}, {place}"
                );
                compared += 1;
            }
            assert_lag_is_marked(&seen, &timeline.world_at(steps), &expected, &place);
        }
    }
    assert!(compared > 0);
}

fn assert_lag_is_marked(seen: &Seen, world: &World, committed: &Database, place: &str) {
    for session in seen.states("session") {
        let Some((name, state @ ("connected" | "lagging"))) = session.split_once(' ') else {
            continue;
        };
        let server = world
            .client_named(name)
            .and_then(|it| it.server)
            .expect("it is connected");
        // A server that has stopped serving replays its uncommitted records, so its tree can differ by being ahead.
        let is_stale = world.host(server).process.as_ref().is_some_and(|it| {
            it.db().last_zxid <= committed.last_zxid
                && it.db().tree.difference(&committed.tree).is_some()
        });
        let is_told_soon = world.in_flight().any(|it| {
            it.to == End::Server(server) && matches!(it.payload.word(), "commit" | "inform")
        });
        assert!(
            if state == "lagging" {
                is_stale
            } else {
                !is_stale || is_told_soon
            },
            "{session}, {place}"
        );
    }
}

sweep!(
    #[ignore = "slow"]
    the_clients_view_of_random_runs_can_be_read
);
fn the_clients_view_of_random_runs_can_be_read(extent: Extent) {
    for (seed, class) in seeds(extent).flat_map(|it| [(it, Class::A), (it, Class::B)]) {
        for (nth, shot) in shots(generate::play(seed, class).0.timeline())
            .iter()
            .enumerate()
        {
            let lang = [Lang::En, Lang::Zh][nth % 2];
            let lowest = [320, 540, 696, 1220].map(|it| (it, shot.min_height(it, lang)));
            for size in [BOXES[nth % BOXES.len()], lowest[nth / 2 % 4]] {
                assert_eq!(
                    can_be_read(shot, size, lang),
                    Ok(()),
                    "seed {seed} {class:?}"
                );
                let labels = shot.scrolled(size, lang, None).labels();
                for (nth, label) in labels.iter().enumerate() {
                    assert_eq!(
                        labels[..nth].iter().find(|it| it.area.overlaps(label.area)),
                        None,
                        "seed {seed} {class:?} {size:?}: {label:?}"
                    );
                }
            }
        }
    }
}

/// A lesson in the client's view with clients a, b and c on S1, S2 and S3.
fn lesson(chapters: &str) -> Lab {
    let lesson = format!(
        "# Test\n\n```lesson\nlayout: clients\nlock: /lock\n```\n\n```zab\nzablab 1\nensemble servers=3 seed=7\nuntil quiet\n\
         client a server=1\nclient b server=2\nclient c server=3\nuntil quiet\na create /lock\nuntil quiet\n```\n\n{chapters}"
    );
    let lesson = Lesson::read(LessonFiles {
        lesson,
        translation: None,
    })
    .expect("it is valid");
    assert_eq!(lesson.warnings(), []);
    let mut lab = Lab::open_lesson(Arc::new(lesson)).expect("it runs");
    lab.ask_questions(true);
    lab
}

/// A chapter that waits after each of the commands, which are separated by semicolons.
fn chapter(commands: &str) -> String {
    format!(
        "## Chapter\n\n```zab\n{}\nrun 300ms\n```\n\nText.\n\n",
        commands.replace("; ", "\nrun 300ms\n")
    )
}

fn at_end(mut lab: Lab) -> Lab {
    while forward(&mut lab) {}
    lab
}

#[test]
fn a_lock_built_by_hand_is_held_awaited_released_and_lost() {
    let queue = "a create /lock/z- \"\" ephemeral sequential; b create /lock/y- \"\" ephemeral sequential; \
                 c create /lock/x- \"\" ephemeral sequential; b get /lock/z-0000000000 watch";
    let after = |more: &str| {
        seen_in(
            &at_end(lesson(&chapter(&format!("{queue}; {more}")))),
            LARGE,
        )
    };
    let waiting = after("run 1ms");
    assert_eq!(
        waiting.states("standing"),
        ["a holds", "b waits", "c waits"]
    );
    assert!(waiting.says("client2/standing", "waits for b"));
    assert_eq!(waiting.states("watch"), ["b/lock/z-0000000000"]);

    let refused = after("a multi {\ndelete /lock/z-0000000000\ndelete /missing\n}");
    assert_eq!(refused.states("standing"), waiting.states("standing"));

    let passed = after("a delete /lock/z-0000000000");
    assert!(
        passed.says("client0/standing", "released the lock")
            && passed.says("znode0/lock/z", "deleted by a")
    );
    assert!(
        passed
            .states("exchange")
            .contains(&"b/lock/z-0000000000 notification".to_owned())
    );
    assert!(passed.states("watch").is_empty());
    let later = after("a delete /lock/z-0000000000; c close");
    assert_eq!(
        later.states("standing"),
        ["a released", "b holds", "c left"]
    );
    assert!(later.states("exchange").is_empty() && !later.says("znode0/lock/z", "deleted by a"));

    assert_eq!(after("a close").states("standing")[0], "a released");
    assert_eq!(
        after("c delete /lock/z-0000000000").states("standing")[0],
        "a lost"
    );
    let expired = after("pause a; run 60s");
    assert_eq!(
        [
            &expired.states("standing")[0],
            &expired.states("session")[0]
        ],
        ["a lost", "a expired"]
    );
}

#[test]
fn a_client_whose_server_misses_a_write_is_marked_and_no_caption_is_about_replication() {
    let moves = moves_of(lesson(&chapter(
        "c create /x \"old\"; cut 1 3; c set /x \"new\"; a get /x",
    )));
    assert_eq!(at(&moves, "create /x").states("session")[0], "a connected");
    let stale = at(&moves, "getData /x");
    assert!(stale.line.contains("old") && stale.says("znode0/x", ": new"));
    assert_eq!(
        stale.states("session"),
        ["a lagging", "b connected", "c connected"]
    );
    for it in &moves {
        assert!(
            ["ACK", "propos", "fsync", "lead"]
                .iter()
                .all(|word| !it.line.contains(word)),
            "{}",
            it.line
        );
    }
}

#[test]
#[ignore = "slow"]
fn a_large_tree_scrolls_through_every_whole_name_and_a_figure_has_them_all() {
    let names: Vec<String> = (100..220)
        .map(|it| format!("worker-{it}"))
        .chain(["w".repeat(300)])
        .collect();
    let creates: Vec<String> = names
        .iter()
        .map(|it| format!("a create /lock/{it} \"a value of some length\""))
        .collect();
    let lab = at_end(lesson(&chapter(&creates.join("\n"))));
    let shot = lab.shot().expect("it has a stage");
    for size in [(374, 400), (696, 230)] {
        let scroll = shot
            .scrolled(size, Lang::En, None)
            .scroll()
            .expect("it is too large");
        assert!(scroll.first_row > 0, "the last change is in view");
        // The longest name is higher than the low box, so its rows are put together by their keys.
        let groups = (0..=scroll.max)
            .flat_map(|row| shot.scrolled(size, Lang::En, Some(row)).at(u32::MAX).groups);
        let rows: BTreeMap<_, _> = groups.map(|it| (it.key, it.content)).collect();
        let text: String = rows
            .values()
            .flat_map(|it| it.split(['<', '>']).step_by(2))
            .collect();
        assert!(names.iter().all(|it| text.contains(it)), "{size:?}");
    }
    let figure = Figure::new(lab.title(), Lang::En, Style::of(""))
        .still(lab.recent_moves().moves.last().expect("it has moves"));
    assert!(figure.size.1 > 1_000 && names[..120].iter().all(|it| figure.text.contains(it)));
}

#[test]
fn clients_that_do_not_fit_are_counted() {
    let lab = at_end(lesson(&chapter(
        "client d; client e; client f; client g; g get /lock",
    )));
    let shot = lab.shot().expect("it has a stage");
    let seen = Seen::of(&shot, (366, shot.min_height(366, Lang::En)));
    assert_eq!(seen.states("session").len(), 4);
    assert!(seen.says("others", "3 more clients"));
}

#[test]
fn a_low_phone_keeps_five_clients_and_the_store_and_all_have_menus() {
    let lab = at_end(Lab::open_story(Some("recipe-lock")));
    let shot = lab.shot().expect("it has a stage");
    let size = (366, 240);
    let seen = Seen::of(&shot, size);
    assert_eq!(
        seen.states("standing"),
        [
            "a released",
            "b released",
            "c released",
            "d left",
            "e holds"
        ]
    );
    assert_eq!(seen.states("store"), ["store in-order"]);
    let things = shot.scrolled(size, Lang::En, None).pressables();
    for id in ["S2", "client-e", "S1/lock/e-1-0000000004"] {
        assert!(
            things
                .iter()
                .any(|it| it.id == id && lab.has_menu(&it.target)),
            "{id}"
        );
    }
}

fn assert_switch_keeps_the_moment(lab: &Lab) {
    let moment = |it: &Lab| {
        (
            it.position().steps,
            it.frame().now_us,
            it.is_asking(),
            it.story_view().own,
            it.story_view().consequence.is_some(),
        )
    };
    let mut switched = lab.clone();
    for layout in [Servers, Messages, Clients, Messages, Servers] {
        switched.dispatch(Action::Layout(layout));
        let shot = switched.shot().expect("it has a stage");
        assert_eq!(
            (shot.layout(), moment(&switched)),
            (layout, moment(lab)),
            "{}",
            shot.line.en
        );
    }
}

#[test]
#[ignore = "slow"]
fn a_switch_keeps_the_moment_in_a_lesson_and_in_a_run_of_ones_own() {
    for layout in [Clients, Messages, Servers] {
        let mut lab = Lab::open_story(Some("lock-with-fencing"));
        lab.dispatch(Action::Layout(layout));
        while forward(&mut lab) {
            assert_switch_keeps_the_moment(&lab);
        }
        lab.dispatch(Action::Act {
            operation: Operation::Isolate(ServerId(3)),
            watch: false,
        });
        for _ in 0..3 {
            assert!(lab.story_view().own);
            assert_switch_keeps_the_moment(&lab);
            lab.dispatch(Action::Move {
                direction: Direction::Back,
                watch: false,
            });
        }
    }
}

#[test]
fn a_chapter_can_unfold_the_servers_and_another_lesson_forgets_the_readers_choice() {
    let unfolded = "```lesson\nlayout: servers\n```\n\n";
    let mut lab = lesson(&format!(
        "{}## Inside\n\n{unfolded}Text.\n\n{}{}{unfolded}",
        chapter("a create /x"),
        chapter("a create /y"),
        chapter("a create /z")
    ));
    let mut seen = Vec::new();
    while forward(&mut lab) {
        let shot = lab.shot().expect("it has a stage");
        seen.push((shot.layout(), shot.line.en.contains("ACK")));
    }
    assert_eq!(
        seen[..3],
        [(Clients, false), (Servers, false), (Clients, false)]
    );
    assert!(seen.contains(&(Servers, true)));
    lab.dispatch(Action::Layout(Clients));
    lab.dispatch(Action::Open("election".to_owned()));
    while lab.work(100_000) {}
    assert_eq!(lab.layout(), Servers);
}

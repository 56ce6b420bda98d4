//! Tests of the failure map's engine and of the search.

use std::sync::Arc;

use zablab_script::scenario::generate::{self, Class};
use zablab_script::scenario::{Action, Images, Options, Program, Progress, Runner, parse};
use zablab_sim::protocol::{Profile, Protocol};
use zablab_sim::world::RequestOutcome;
use zablab_store::base::Duration;
use zablab_store::base::rng::{self, Dice};
use zablab_store::model::ErrorCode;
use zablab_store::phrase::Wording;
use zablab_view::outcome::Service;
use zablab_view::writes::WriteId;

use crate::explore::{
    Explorer, FaultKind, MapRequest, MapRow, MapView, Outcome, SEARCH_BUDGET, SearchResult, Subject,
};
use crate::seeds;
use crate::sweep;
use crate::sweep::Extent;

fn one_write(settings: &str, before: &str) -> String {
    format!(
        "ensemble latency=2ms fsync=5ms {settings}\nuntil quiet\nclient a server=1\nuntil quiet\n{before}\nbeat ready\n\
         a create /x \"1\"\nuntil reply a OK\nexpect data /x \"1\" on=1\nbeat done\n"
    )
}

fn explorer(script: &str, request: MapRequest) -> Explorer {
    Explorer::new(
        &parse(script).expect("the script is good"),
        Images::new(),
        request,
    )
}

fn finished(explorer: &mut Explorer) -> MapView {
    explorer.finish();
    assert_eq!(explorer.error(), None);
    explorer.view(&Wording::default()).expect("there is a map")
}

/// The map without any run, or `None` after an error.
fn planned(explorer: &mut Explorer) -> Option<MapView> {
    while explorer.is_busy() && explorer.progress().1 == 0 {
        explorer.advance(5_000);
    }
    explorer.view(&Wording::default())
}

/// One line for each row, with the first letter of each outcome.
fn letters(map: &MapView) -> Vec<String> {
    let line = |row: &MapRow| {
        let cells = row
            .cells
            .iter()
            .map(|it| it.as_ref().map_or(" ", |it| &it.outcome.word()[..1]));
        format!("{} {}", cells.collect::<String>(), row.key)
    };
    map.rows.iter().map(line).collect()
}

fn played(script: &str) -> Runner {
    let program = parse(script).unwrap_or_else(|error| panic!("{error:?}\n{script}"));
    let mut runner = Runner::new(Arc::new(program), Options::default()).without_causes();
    assert_eq!(runner.finish_with(&mut ()), Progress::Finished, "{script}");
    assert!(runner.passed(), "{script}");
    runner
}

/// Judges the create of `path` from its reply and the leader's tree, without the model of writes.
fn observed(runner: &Runner, client: &str, path: &str) -> Outcome {
    let world = runner.world();
    let asked = world
        .client_named(client)
        .and_then(|it| it.last())
        .expect("it has written");
    let is_ok = matches!(&asked.outcome, RequestOutcome::Told { reply, .. } if reply.error == ErrorCode::Ok);
    let Service::Led(leader) = Service::of(world) else {
        return Outcome::Unavailable;
    };
    let peer = world.host(leader).process.as_ref().expect("a leader runs");
    match (is_ok, peer.db().tree.node(path).is_some()) {
        (true, true) => Outcome::Confirmed,
        (true, false) => Outcome::Lost,
        (false, true) => Outcome::Kept,
        (false, false) => Outcome::Dropped,
    }
}

#[test]
fn one_write_has_three_bands_and_without_fsync_a_fourth() {
    let mut explorer = explorer(&one_write("", ""), MapRequest::default());
    let map = finished(&mut explorer);
    let names: Vec<&str> = map.columns.iter().map(|it| &*it.name.en).collect();
    // The PROPOSALs have a column each, because with S1 and S3 only S2's copy survives.
    assert_eq!(
        names.join(" "),
        "create create REQUEST PROPOSAL PROPOSAL fsync ACK COMMIT OK"
    );
    let bands = [
        "ddkkkkkkc s1",
        "ccccccccc s2",
        "dddkkkkcc s3",
        "ddkkkkkkc s1-s2",
        "ddddkkkkc s1-s3",
        "dddkkkkcc s2-s3",
        "dddddkkkc s1-s2-s3",
    ];
    assert_eq!(letters(&map), bands);
    let run = explorer
        .run("s3", "proposal-s2", &Wording::default())
        .expect("it has a run");
    assert_eq!(
        run.detail.en,
        "S3 loses power just after S3’s PROPOSAL for e1·2 reaches S2. At that point, S1 and S2 still have the write, and S2 commits it after the next election."
    );

    explorer.compare(Some("force-sync=no"));
    let map = finished(&mut explorer);
    assert_eq!(letters(&map)[6], "ddddd ddl s1-s2-s3");
    assert!(explorer.broke_a_guarantee());
    let absent = map.columns.iter().filter(|it| it.is_absent);
    assert_eq!(absent.map(|it| &*it.name.en).collect::<Vec<_>>(), ["fsync"]);
    let lost = map.rows[6]
        .cells
        .last()
        .cloned()
        .flatten()
        .expect("it is computed");
    assert_eq!(
        (lost.outcome, lost.original),
        (Outcome::Lost, Some(Outcome::Confirmed))
    );
    assert_eq!(
        lost.border.expect("the OK decides").en,
        "Until the OK reaches client a, the outcome is “Never happened”."
    );
    explorer.compare(None);
    assert!(!explorer.is_busy() && !explorer.broke_a_guarantee());
}

sweep!(
    #[ignore = "slow"]
    each_cells_script_ends_as_the_cell_says
);
fn each_cells_script_ends_as_the_cell_says(extent: Extent) {
    for seed in seeds::or_fresh(0..extent.seeds(60)) {
        let mut dice = Dice::new(seed, rng::Subject::Network);
        let size = dice.pick(&[
            "servers=3",
            "servers=3",
            "servers=2",
            "servers=4",
            "servers=3 observers=1",
        ]);
        let rules = dice.pick(&[
            "",
            "profile=3.8.0",
            "profile=3.9.4",
            "force-sync=no",
            "off=fsync-before-ack",
        ]);
        let before = dice.pick(&[
            "",
            "disk 2 slow=10x",
            "crash 2 power at=after-fsync",
            "a create /y",
            "snapshot 2",
        ]);
        let script = one_write(&format!("seed={seed} {size} {rules}"), before)
            .replace("latency=2ms fsync=5ms", "");
        let fault = FaultKind::ALL[seed as usize % 4];
        let repair_after = Duration::from_ms(*dice.pick(&[0, 300, 5_000, 15_000]));
        let mut explorer = explorer(
            &script,
            MapRequest {
                fault,
                repair_after,
                ..MapRequest::default()
            },
        );
        let map = finished(&mut explorer);
        for row in &map.rows {
            for (column, cell) in map.columns.iter().zip(&row.cells) {
                let run = explorer
                    .run(
                        &row.key,
                        &dice.pick(&column.events).key,
                        &Wording::default(),
                    )
                    .expect("it has a run");
                let said = cell.as_ref().expect("it is computed").outcome;
                let seen = observed(&played(&run.script), "a", "/x");
                assert_eq!(
                    [run.outcome, seen],
                    [said; 2],
                    "seed {seed}\n{}",
                    run.script
                );
            }
        }
    }
}

sweep!(
    #[ignore = "slow"]
    a_write_in_the_middle_of_a_random_run_has_a_map
);
fn a_write_in_the_middle_of_a_random_run_has_a_map(extent: Extent) {
    let mut outcomes = Vec::new();
    for seed in seeds::or_fresh(0..extent.seeds(150)) {
        let mut dice = Dice::new(seed, rng::Subject::Network);
        let class = *dice.pick(&[Class::A, Class::B]);
        let (runner, _) = generate::play(seed, class);
        let writes = writes_of(&runner);
        let Some(write) = writes.first().map(|_| *dice.pick(&writes)) else {
            continue;
        };
        let request = MapRequest {
            subject: Subject::Write(write),
            fault: *dice.pick(&FaultKind::ALL[..3]),
            ..MapRequest::default()
        };
        let mut explorer = Explorer::new(runner.program(), Images::new(), request);
        let Some(map) = planned(&mut explorer) else {
            let why = explorer.error().expect("there is a reason").text().en;
            assert!(
                why.contains("cells") || why.contains("nobody"),
                "seed {seed}: {why}"
            );
            continue;
        };
        for _ in 0..4 {
            let (row, column) = (dice.pick(&map.rows), dice.pick(&map.columns));
            let run = explorer
                .run(&row.key, &column.events[0].key, &Wording::default())
                .expect("it has a run");
            played(&run.script);
            assert!(
                class == Class::B || run.outcome != Outcome::Lost,
                "seed {seed}\n{}",
                run.script
            );
            outcomes.push(run.outcome);
        }
    }
    assert!(outcomes.contains(&Outcome::Dropped) && outcomes.contains(&Outcome::Confirmed));
}

/// The writes of all clients, oldest first.
fn writes_of(runner: &Runner) -> Vec<WriteId> {
    let mut all = Vec::new();
    for client in runner.world().clients() {
        let writes = client
            .history
            .iter()
            .zip(0..)
            .filter(|it| it.0.request.is_write());
        all.extend(writes.map(|(it, entry)| (it.invoked, WriteId::request(client.id, entry))));
    }
    crate::Order::order(&mut all[..]);
    all.into_iter().map(|it| it.1).collect()
}

sweep!(
    #[ignore = "slow"]
    no_fault_loses_the_first_write_of_a_course_lesson
);
fn no_fault_loses_the_first_write_of_a_course_lesson(extent: Extent) {
    let mut maps = 0;
    for lesson in extent.lessons().filter(|it| it.card().group.is_course()) {
        let own = parse(&lesson.lesson().script).expect("the script is good");
        let mut config = (*own.config()).clone();
        (config.profile, config.switches) = (Profile::Zablab, Profile::Zablab.switches());
        (config.force_sync, config.protocol) = (true, Protocol::Zab);
        let rest = own
            .actions()
            .filter(|it| !matches!(it, Action::Ensemble(_)))
            .cloned();
        let program = Program::of([Action::Ensemble(Arc::new(config))].into_iter().chain(rest));
        let mut runner =
            Runner::new(Arc::new(program.clone()), Options::default()).without_causes();
        while writes_of(&runner).is_empty() && runner.advance(100) == Progress::More {}
        let Some(first) = writes_of(&runner).first().copied() else {
            continue;
        };
        for fault in FaultKind::ALL.into_iter().take(extent.pick(1, 4)) {
            let request = MapRequest {
                subject: Subject::Write(first),
                fault,
                ..MapRequest::default()
            };
            let mut explorer = Explorer::of_lesson(&program, Images::new(), request);
            let map = finished(&mut explorer);
            assert!(
                !explorer.broke_a_guarantee(),
                "{} {fault:?}: {:#?}",
                lesson.id,
                letters(&map)
            );
            maps += 1;
        }
    }
    assert!(maps >= 3);
}

fn searched(script: &str, budget: usize) -> SearchResult {
    let mut explorer = explorer(script, MapRequest::default());
    explorer.search(budget);
    explorer.finish();
    explorer
        .found(&Wording::default())
        .expect("the search has ended")
}

#[test]
#[ignore = "slow"]
fn the_search_finds_the_loss_when_an_ack_does_not_wait_for_the_disk() {
    let slow = "disk 1 slow=20x\ndisk 2 slow=20x\ndisk 3 slow=20x";
    for script in [
        one_write("force-sync=no", ""),
        one_write("off=fsync-before-ack", slow),
    ] {
        let run = searched(&script, SEARCH_BUDGET)
            .failure
            .expect("a write can be lost");
        assert_eq!(observed(&played(&run.script), "a", "/x"), Outcome::Lost);
        assert!(run.script.contains("expect lost 1.2"), "{}", run.script);
    }
}

#[test]
#[ignore = "slow"]
fn the_search_finds_a_loss_that_takes_two_faults() {
    // Only S3 really stores the write. The others must lose power, and then elect a leader without S3.
    let found = searched(&one_write("", "disk 1 lying\ndisk 2 lying"), SEARCH_BUDGET);
    let run = found.failure.expect("a write can be lost");
    assert_eq!(observed(&played(&run.script), "a", "/x"), Outcome::Lost);
    assert_eq!(
        run.detail.en.matches("just after").count(),
        2,
        "{}",
        run.detail.en
    );
}

#[test]
fn a_write_is_followed_from_when_its_client_has_a_session() {
    let mut explorer = explorer("until quiet\nclient a\na create /x", MapRequest::default());
    let map = planned(&mut explorer).expect("there is a map");
    assert_eq!(map.columns[0].events[0].key, "connected-a");
}

#[test]
#[ignore = "slow"]
fn a_search_without_a_failure_says_what_it_tried() {
    let found = searched(&one_write("", ""), 400);
    assert_eq!((found.runs, found.failure), (400, None));
    let tried = "No failure in 400 runs: all 286 runs with one fault and 114 of the ";
    assert!(found.summary.en.starts_with(tried), "{}", found.summary.en);
}

#[test]
#[ignore = "slow"]
fn repeats_mark_a_write_that_only_the_old_leader_has() {
    let mut explorer = explorer(&one_write("", ""), MapRequest::default());
    explorer.repeat(true);
    let map = finished(&mut explorer);
    let column = map
        .columns
        .iter()
        .position(|it| it.events[0].key == "fsync-s3")
        .expect("the leader syncs first");
    let cell = |column: usize| map.rows[6].cells[column].clone().expect("it is computed");
    assert_eq!(
        (cell(column).outcome, cell(column).also),
        (Outcome::Kept, vec![Outcome::Dropped])
    );
    assert!(cell(column + 1).also.is_empty(), "a majority has it");
    let other = explorer
        .repeated_run(
            "s1-s2-s3",
            "fsync-s3",
            Outcome::Dropped,
            &Wording::default(),
        )
        .expect("it has a run");
    assert_eq!(
        observed(&played(&other.script), "a", "/x"),
        Outcome::Dropped
    );
    assert!(
        map.scope.en.starts_with("637 runs, seed 7."),
        "{}",
        map.scope.en
    );
}

#[test]
fn another_seed_keeps_the_past_and_changes_the_future() {
    let digests = |seed: u64| {
        ["", "run 2s"].map(|rest| {
            played(&format!("until quiet\nreseed {seed}\n{rest}"))
                .world()
                .digest()
        })
    };
    assert_eq!(digests(1)[0], digests(2)[0]);
    assert_ne!(digests(1)[1], digests(2)[1]);
}

#[test]
fn equal_followers_share_a_row() {
    let rows = |settings, before| {
        planned(&mut explorer(
            &one_write(settings, before),
            MapRequest::default(),
        ))
        .expect("there is a map")
        .rows
        .len()
    };
    // The leader or not, the client's server or not, and none to all of the others; but not nobody.
    assert_eq!(rows("servers=5", ""), 2 * 2 * 4 - 1);
    assert_eq!(rows("servers=5", "disk 2 slow=10x"), 2 * 2 * 2 * 3 - 1);
    assert_eq!(rows("servers=9 observers=4", ""), 2 * 2 * 8 * 5 - 1);
}

#[test]
fn whatever_tells_a_server_apart_gives_it_rows_of_its_own() {
    let rows = |settings: &str, before, fact: Option<&str>| {
        let request = MapRequest {
            subject: fact.map_or(Subject::WriteTo(None), |fact| {
                Subject::Fact(fact.to_owned())
            }),
            from: Some("ready".to_owned()),
            ..MapRequest::default()
        };
        let script = one_write(&format!("servers=5 {settings}"), before);
        planned(&mut explorer(&script, request))
            .expect("there is a map")
            .rows
    };
    let plain = rows("", "", None);
    assert!(plain.iter().all(|row| row.key != "s4"));
    for (settings, before, fact) in [
        ("groups=1,2,3/4,5", "", None),
        ("groups=1,2,3,4,5 weights=4:0", "", None),
        ("", "disk 4 lying", None),
        ("", "disk 4 write-back=no", None),
        ("", "clock 4 +1h", None),
        ("", "slow 4 5 50ms", None),
        ("", "cut 4 a", None),
        ("", "late 5 4 commit 50ms", None),
        ("", "crash 4 power at=during-snapshot", None),
        (
            "",
            "client b server=4\nuntil quiet",
            Some("session b connected"),
        ),
        ("", "", Some("znode /x on=4")),
    ] {
        let rows = rows(settings, before, fact);
        // The rows of equal servers stay, because links name them.
        for key in plain.iter().map(|row| &*row.key).chain(["s4"]) {
            assert!(
                rows.iter().any(|row| row.key == key),
                "{key}: {settings}{before} {fact:?}"
            );
        }
        let count = |row: &MapRow| rows.iter().filter(|other| other.name == row.name).count();
        assert!(rows.iter().all(|row| count(row) == 1));
    }
}

#[test]
fn three_groups_of_three_have_a_row_of_followers_that_ends_the_quorum() {
    let script =
        one_write("servers=9 groups=1,2,3/4,5,6/7,8,9", "").replace("server=1", "server=9");
    let mut explorer = explorer(&script, MapRequest::default());
    planned(&mut explorer);
    let is_confirmed = |row| {
        let run = explorer.run(row, "send-a", &Wording::default()).expect(row);
        run.outcome == Outcome::Confirmed
    };
    assert!(is_confirmed("s1-s2-s3-s4") && !is_confirmed("s1-s2-s4-s5"));
}

#[test]
fn a_search_knows_the_failures_that_the_map_already_shows() {
    let mut explorer = explorer(&one_write("force-sync=no", ""), MapRequest::default());
    explorer.finish();
    explorer.search(1);
    explorer.finish();
    let failure = explorer
        .found(&Wording::default())
        .and_then(|found| found.failure);
    assert_eq!(failure.map(|run| run.outcome), Some(Outcome::Lost));
}

#[test]
fn settling_in_the_middle_of_a_wait_leaves_the_events_as_they_are() {
    for wait in ["run 1s", "step 150", "until reply a OK", "at 1s"] {
        let script =
            format!("ensemble force-sync=no\nclient a\na create /x\n{wait}\nbeat later\na get /x");
        let request = MapRequest {
            from: Some("later".to_owned()),
            ..MapRequest::default()
        };
        let mut explorer = explorer(&script, request);
        planned(&mut explorer);
        let run = explorer
            .run("s1-s2-s3", "send-a", &Wording::default())
            .expect(wait);
        assert_eq!(run.outcome, Outcome::Lost, "{}", run.script);
        assert_eq!(run.script.matches("disk all settle").count(), 1);
        let mut own = Runner::new(Arc::new(parse(&script).expect(wait)), Options::default());
        own.finish_with(&mut ());
        assert_eq!(run.fault_at, own.world().steps() + 1, "{}", run.script);
    }
}

#[test]
fn a_release_starts_from_settled_disks() {
    let mut explorer = explorer(&one_write("profile=3.8.0", ""), MapRequest::default());
    let map = finished(&mut explorer);
    assert!(map.legend.iter().all(|it| it.0 != Outcome::Unavailable));
    let run = explorer
        .run("s1-s2-s3", "reply-a", &Wording::default())
        .expect("it has a run");
    assert!(
        run.script.contains("disk all settle\na create /x"),
        "{}",
        run.script
    );
}

#[test]
fn a_fact_is_mapped_from_the_line_that_declares_its_names() {
    let script = one_write("", "") + "backup full from=2 as=b1 rate=2K\nuntil backup b1 whole\n";
    let subject = Subject::Fact("backup b1 whole".to_owned());
    let mut explorer = explorer(
        &script,
        MapRequest {
            subject,
            ..MapRequest::default()
        },
    );
    let map = finished(&mut explorer);
    assert_eq!(map.columns[0].name.en, "backup");
    for (row, letters) in map.rows.iter().zip(letters(&map)) {
        assert_eq!(
            letters.starts_with('f'),
            row.key.contains("s2"),
            "{letters}"
        );
        assert!(letters.contains("h "), "{letters}");
        let run = explorer
            .run(&row.key, "backup-s2", &Wording::default())
            .expect("it has a run");
        assert_eq!(
            run.script.ends_with("expect not backup b1 whole\n"),
            row.key.contains("s2")
        );
        played(&run.script);
    }
}

#[test]
fn a_request_that_does_not_fit_says_what_to_do() {
    let script = one_write("", "") + "repeat 400 a set /x\nuntil quiet";
    let any = || Subject::WriteTo(None);
    for (subject, from, to, why) in [
        (any(), Some("redy"), None, "Its beats are: ready, done."),
        (any(), Some("done"), Some("ready"), "Swap them."),
        (any(), None, Some("ready"), "There is no write"),
        (any(), Some("ready"), None, "more than 20000 cells"),
        (
            Subject::WriteTo(Some("/y".into())),
            None,
            None,
            "No client writes to /y",
        ),
        (
            Subject::Fact("reply b OK".into()),
            None,
            None,
            "is no fact of this script",
        ),
        (
            Subject::Fact(String::new()),
            None,
            None,
            "is no fact of this script",
        ),
    ] {
        let [from, to] = [from, to].map(|it| it.map(str::to_owned));
        let mut explorer = explorer(
            &script,
            MapRequest {
                subject,
                from,
                to,
                ..MapRequest::default()
            },
        );
        assert_eq!(planned(&mut explorer), None, "{why}");
        let said = explorer.error().expect("there is a reason").text().en;
        assert!(said.contains(why), "{said}");
    }
}

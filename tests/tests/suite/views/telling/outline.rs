//! Checks the episodes and phases of runs against their steps and their moves.

use std::collections::{BTreeMap, BTreeSet};

use zablab_core::base::rng::{Dice, Subject};
use zablab_core::base::{Lang, StepId};
use zablab_core::history::Timeline;
use zablab_core::protocol::Decision;
use zablab_core::protocol::zab::Packet;
use zablab_core::scenario::generate::{self, Class};
use zablab_core::scenario::{Runner, parse};
use zablab_core::world::{Cause, Outcome, Payload, Step};
use zablab_tests::{Extent, scripts, sweep};
use zablab_view::episodes::{EpisodeEnding, EpisodeKind, EpisodePhase, Episodes, OtherEvent};
use zablab_view::moves::{self, Move, MoveKind};

use super::{Verdict, assert_none, decisions, ensure, moves_of, seeds};

fn play(script: &str) -> Runner {
    let program = parse(script).unwrap_or_else(|error| panic!("{error}\n{script}"));
    scripts::run(program, |_, _| {})
}

/// A few writes, faults and repairs on three to nine servers, some in the middle of an activity.
fn random_script(seed: u64) -> String {
    let mut dice = Dice::new(seed, Subject::Generator);
    let count = 3 + dice.below(7);
    let mut script = format!(
        "ensemble servers={count} seed={seed}\nuntil quiet\nclient a server=1\n\
         client b server={count}\nuntil quiet\n"
    );
    let mut down = BTreeSet::new();
    for round in 0..6 {
        let highest = (1..=count).rfind(|id| !down.contains(id)).unwrap_or(1);
        let any = 1 + dice.below(count);
        let server = *dice.pick(&[highest, any]);
        script += &match dice.below(7) {
            0 => format!("a create /a{round}\nb create /b{round}\n"),
            1 => format!("a create /a{round}\n"),
            2 => "b get /a0\n".to_owned(),
            3 => {
                let others = (1..=count)
                    .filter(|id| *id != server)
                    .map(|id| id.to_string());
                format!("partition {server} {}\n", Vec::from_iter(others).join(","))
            }
            4 => "heal\n".to_owned(),
            _ if down.remove(&server) => format!("restart {server}\n"),
            _ => {
                down.insert(server);
                format!("crash {server} {}\n", dice.pick(&["process", "power"]))
            }
        };
        script += &format!("run {}ms\n", dice.pick(&[4, 12, 225, 245, 1_000, 3_000]));
    }
    script
}

fn packet(step: &Step) -> Option<&Packet> {
    match &step.cause {
        Cause::Delivered(message) if let Payload::Peer(packet) = &message.payload => Some(packet),
        _ => None,
    }
}

fn check(timeline: &Timeline, seen: &mut BTreeSet<EpisodePhase>) -> Verdict {
    let (episodes, told) = (Episodes::of(timeline), moves_of(timeline));
    for part in 1..5 {
        let steps = timeline.len() * part / 5;
        let is_prefix = Episodes::of(&timeline.fork_at(steps)) == episodes.before(steps);
        ensure!(is_prefix, steps);
    }
    let mut reached = BTreeMap::new();
    for shown in &told {
        let place = shown.place;
        if let Some((id, phase)) = place.shown {
            let before = reached.insert(id, phase).flatten();
            ensure!(before <= phase, shown.line.en, shown.at);
            ensure!(
                episodes.all()[id].begins <= shown.position.steps,
                shown.line.en
            );
            seen.extend(phase);
        }
    }
    crashes_name_their_servers(timeline, &episodes)?;
    phases_have_moves(timeline, &episodes, &told)?;
    failovers_are_told(timeline, &episodes, &told)
}

fn crashes_name_their_servers(timeline: &Timeline, episodes: &Episodes) -> Verdict {
    for step in timeline.steps(0..timeline.len()) {
        let died = step.outcomes.iter().find_map(|it| match it {
            Outcome::Died { server, .. } => Some(server),
            _ => None,
        });
        let owner = episodes.owner(step.id).map(|id| &episodes.all()[id]);
        let crash = owner.filter(|it| it.kind == EpisodeKind::Other(OtherEvent::Crash));
        if let (Some(server), Some(crash)) = (died, crash) {
            let named = crash.at(timeline.len()).servers;
            ensure!(named.contains(server), step.at, named);
        }
    }
    Ok(())
}

fn phases_have_moves(timeline: &Timeline, episodes: &Episodes, told: &[Move]) -> Verdict {
    let set_up = moves::set_up(timeline, episodes);
    let own = BTreeSet::from_iter(told.iter().filter_map(|it| it.place.own));
    let all = told.iter().filter(|it| it.kind != MoveKind::Folded);
    let described = BTreeSet::from_iter(all.flat_map(|it| it.told.iter().copied()));
    let faults = told.iter().filter(|it| it.kind == MoveKind::Fault);
    let faults = BTreeSet::from_iter(faults.map(|it| it.told[0].0));
    let (mut writes_in_a_row, mut has_written) = (0, false);
    for (id, episode) in episodes.all().iter().enumerate() {
        writes_in_a_row = match episode.kind {
            EpisodeKind::Write => writes_in_a_row + 1,
            kind if kind.is_request() => writes_in_a_row,
            _ => 0,
        };
        if episode.begins < set_up || episodes.is_repetition(id) || writes_in_a_row > 4 {
            continue;
        }
        // A later write is one move, unless a fault comes before its answer.
        if episode.kind == EpisodeKind::Write
            && std::mem::replace(&mut has_written, true)
            && let Some(ends) = episode.ends()
            && faults.range(episode.begins..ends).next().is_none()
        {
            continue;
        }
        let ends = episode.phases().skip(1).map(|(steps, _)| Some(steps - 1));
        for ((steps, phase), end) in episode.phases().zip(ends.chain([None])) {
            // A request is shown when it arrives, and a server shows nothing while it only looks.
            let may_be_silent =
                phase == EpisodePhase::Request || phase == EpisodePhase::Election && end.is_none();
            // One move can show the same event of several episodes, and is placed in the first.
            let during = StepId(steps - 1)..StepId(end.unwrap_or(u64::MAX).max(steps));
            let is_shared = described
                .range(during.clone())
                .any(|step| *step == during.start || episodes.owner(*step) == Some(id));
            let has_move = own.contains(&(id, Some(phase)));
            ensure!(
                has_move || is_shared || may_be_silent,
                episode.kind,
                episode.time,
                phase
            );
        }
    }
    Ok(())
}

/// Whenever a leader is established with followers, moves of their own have shown its discovery and
/// its synchronization, under those names. This reads the packets, and not the outline.
fn failovers_are_told(timeline: &Timeline, episodes: &Episodes, told: &[Move]) -> Verdict {
    let steps = timeline.steps(0..timeline.len());
    let set_up = moves::set_up(timeline, episodes);
    for end in steps.iter().filter(|it| it.id.0 >= set_up) {
        let Some(epoch) = decisions(end).find_map(|it| match it {
            Decision::Established { epoch, .. } => Some(*epoch),
            _ => None,
        }) else {
            continue;
        };
        let earlier = &steps[..end.id.0 as usize];
        let offer = earlier.iter().find(|step| {
            matches!(packet(step), Some(Packet::LeaderInfo { epoch: offered }) if *offered == epoch)
        });
        let is_loop = episodes
            .owner(end.id)
            .is_some_and(|id| episodes.is_repetition(id));
        let Some(offer) = offer.filter(|it| it.id.0 >= set_up && !is_loop) else {
            continue;
        };
        let mut phases = Vec::new();
        for shown in told {
            if shown.told.iter().any(|it| (offer.id..=end.id).contains(it)) {
                phases.extend(shown.place.own.and_then(|(_, phase)| phase));
            }
        }
        use EpisodePhase::{Broadcast, Discovery, Synchronization};
        let mut rest = phases.iter();
        let are_in_order = [Discovery, Synchronization, Broadcast]
            .iter()
            .all(|wanted| rest.any(|phase| phase == wanted));
        ensure!(are_in_order, end.at, phases);
    }
    Ok(())
}

sweep!(every_phase_of_a_random_run_has_its_moves);
fn every_phase_of_a_random_run_has_its_moves(extent: Extent) {
    let (mut faults, mut seen) = (Vec::new(), BTreeSet::new());
    for seed in seeds(extent.seeds(200)) {
        let script = random_script(seed);
        if let Err(why) = check(play(&script).timeline(), &mut seen) {
            faults.push(format!("seed {seed}: {why}\n{script}"));
        }
    }
    assert_none(&faults);
    assert!(seen.len() >= 12, "{seen:?}");
}

sweep!(
    #[ignore = "slow"]
    every_phase_has_its_moves_under_all_kinds_of_fault
);
fn every_phase_has_its_moves_under_all_kinds_of_fault(extent: Extent) {
    let (mut faults, mut seen) = (Vec::new(), BTreeSet::new());
    for seed in seeds(extent.seeds(100)) {
        let runs = [
            generate::play(seed, Class::A),
            generate::play(seed, Class::B),
            generate::play_with_reconfigurations(seed),
        ];
        for (class, (runner, _)) in ["A", "B", "reconfig"].iter().zip(runs) {
            if let Err(why) = check(runner.timeline(), &mut seen) {
                faults.push(format!("seed {seed} {class}: {why}"));
            }
        }
    }
    assert_none(&faults);
}

/// In this run, S1 dies in a step of S3, and then a pending member list has no quorum.
#[test]
fn a_fault_is_placed_where_it_strikes() {
    let (runner, _) = generate::play_with_reconfigurations(71_087);
    assert_eq!(check(runner.timeline(), &mut BTreeSet::new()), Ok(()));
}

#[test]
fn a_leader_that_dies_as_it_is_elected_begins_no_second_attempt() {
    let (runner, _) = generate::play_with_reconfigurations(82_128);
    assert_eq!(check(runner.timeline(), &mut BTreeSet::new()), Ok(()));
}

#[test]
fn servers_that_rejoin_together_each_have_their_discovery() {
    for seed in [46, 54] {
        let (runner, _) = generate::play_with_reconfigurations(seed);
        assert_eq!(check(runner.timeline(), &mut BTreeSet::new()), Ok(()));
    }
}

#[test]
fn a_second_leader_has_its_discovery() {
    let (runner, _) = generate::play(82_364, Class::B);
    assert_eq!(check(runner.timeline(), &mut BTreeSet::new()), Ok(()));
}

/// In this run, S3 resumes and counts old votes for itself while S1 already follows S2.
#[test]
fn a_server_that_old_votes_elect_does_not_take_over_the_failover() {
    let (runner, _) = generate::play(140_172, Class::A);
    assert_eq!(check(runner.timeline(), &mut BTreeSet::new()), Ok(()));
}

const SET_UP: &str = "until quiet\nclient a server=1\nuntil quiet\n";

/// The headings that `run --moves` prints, without those of the set-up.
fn headings(servers: u8, script: &str) -> String {
    let runner = play(&format!("ensemble servers={servers}\n{SET_UP}{script}"));
    let text = moves::outlined_transcript(runner.timeline(), Lang::En);
    let headings = text.lines().filter(|line| line.starts_with('#')).skip(1);
    Vec::from_iter(headings).join(" ").replace(" ## ", ", ")
}

#[test]
fn a_failover_has_the_same_phases_with_any_number_of_servers() {
    for servers in 3..=9 {
        let found = headings(servers, &format!("crash {servers} power\nrun 4s"));
        let expected = "# Failover, Detection, Election, Discovery, Synchronization, Broadcast";
        assert!(found.starts_with(expected), "{servers}: {found}");
    }
}

#[test]
fn servers_behind_a_partition_rejoin_only_after_its_repair() {
    let told = headings(5, "partition 3,4,5 1,2\nrun 6s\nheal\nrun 3s");
    let (split, healed) = told.split_once("# Repair").expect("it has a heading");
    assert!(split.contains("# S1 and S2 without a leader"), "{told}");
    assert!(!split.contains("Rejoin"), "{told}");
    assert!(healed.contains("# Rejoin of S1 and S2"), "{told}");
}

#[test]
fn a_heading_counts_only_the_writes_that_its_move_proposes() {
    let told = headings(3, "repeat 3 {\na create /n$i\nuntil reply a\n}");
    assert!(told.ends_with("Reply # Write # Write"), "{told}");
}

#[test]
fn each_activity_has_the_phases_of_the_textbook() {
    let script = "a create /x\nuntil quiet\na get /x\nuntil quiet\ncrash 2 process\nrun 1s\n\
        restart 2\nrun 1s\nbackup full from=2 as=b rate=1K\nrun 9s\nrestore b to=1,2,3\nrun 100ms";
    assert_eq!(
        headings(3, script),
        "# Write, Request, Proposal, Log and ACK, Commit, Reply # Read, Request, Reply \
         # Crash of S2 # Restart of S2, Load snapshot, Replay \
         # Rejoin of S2, Election, Discovery, Synchronization, Broadcast \
         # Backup, Copy snapshot, Copy log, Complete \
         # Restore, Load snapshot, Replay, Copy files, Switch \
         # Restart of S1, S2 and S3, Load snapshot # Failover, Election"
    );
}

#[test]
fn a_crash_of_the_elected_server_begins_a_second_attempt_and_that_of_a_follower_does_not() {
    let until_discovery = "crash 5 process\nuntil role 4 leading\nrun 42ms\n";
    let found = headings(5, &format!("{until_discovery}crash 4 process\nrun 3s"));
    assert!(
        found.contains("# Failover, attempt 2, Detection, Election, Discovery, Synchronization"),
        "{found}"
    );
    let found = headings(5, &format!("{until_discovery}crash 1 process\nrun 3s"));
    let expected = "# Failover, Detection, Election, Discovery, Synchronization, Broadcast";
    assert!(
        found.starts_with(expected) && !found.contains("attempt"),
        "{found}"
    );
}

#[test]
fn a_failover_ends_in_detection_if_the_leader_returns_in_time() {
    let runner = play(&format!("{SET_UP}pause 3\nrun 300ms\nresume 3\nrun 3s"));
    let episodes = Episodes::of(runner.timeline());
    let mut all = episodes.all().iter();
    let failover = all.find(|it| it.kind == EpisodeKind::Failover);
    let state = failover.expect("a failover").at(u64::MAX);
    assert_eq!(state.phase, Some(EpisodePhase::Detection));
    std::assert_matches!(state.ending, Some(EpisodeEnding::StillLeads(id)) if id.0 == 3);
}

#[test]
fn a_failover_ends_when_a_new_member_list_gives_the_leader_its_quorum_back() {
    let runner = play(
        "ensemble servers=4 reconfig=yes super=secret\nuntil quiet\nclient a server=4\n\
         a auth digest \"super:secret\"\nuntil quiet\ncrash 1 process\nrun 100ms\nslow 3 4 30ms\n\
         crash 2 process at=after-ack\na reconfig remove=1\nuntil reply a OK\nrun 2s",
    );
    let episodes = Episodes::of(runner.timeline());
    let mut all = episodes.all().iter();
    let failover = all.find(|it| it.kind == EpisodeKind::Failover);
    let state = failover.expect("a failover").at(u64::MAX);
    std::assert_matches!(state.ending, Some(EpisodeEnding::StillLeads(id)) if id.0 == 4);
}

#[test]
fn a_write_commits_although_its_last_ack_kills_the_follower() {
    let script = "until quiet\nclient a server=3\nuntil quiet\nslow 2 3 30ms\n\
        crash 1 process at=after-ack\na create /x\nrun 1s";
    let runner = play(script);
    let episodes = Episodes::of(runner.timeline());
    let mut all = episodes.all().iter();
    let write = all
        .find(|it| it.kind == EpisodeKind::Write)
        .expect("a write");
    let phases = Vec::from_iter(write.phases().map(|(_, phase)| phase));
    assert_eq!(phases, EpisodeKind::Write.phases());
    let text = moves::outlined_transcript(runner.timeline(), Lang::En);
    assert!(
        text.contains("commits 1.2. The process of S1 dies"),
        "{text}"
    );
}

#[test]
fn an_expiry_that_kills_the_leader_tells_of_its_death() {
    let runner = play(&format!(
        "{SET_UP}crash 3 process at=before-write\nexpire a\nrun 1s"
    ));
    let text = moves::outlined_transcript(runner.timeline(), Lang::En);
    let tells_both = |line: &str| line.contains("made to expire.") && line.contains("S3 dies");
    assert!(text.lines().any(tells_both), "{text}");
}

#[test]
fn a_single_voter_that_dies_as_it_is_elected_begins_no_second_attempt() {
    let script = "crash 1 process\nrun 1s\nrestart 1\ncrash 1 process at=before-epoch\nrun 3s\n\
        restart 1\nrun 3s";
    // Without the observer, there would be no failover at all.
    let runner = play(&format!("ensemble servers=1 observers=1\n{SET_UP}{script}"));
    let found = moves::outlined_transcript(runner.timeline(), Lang::En);
    assert!(
        found.contains("## Broadcast") && !found.contains("attempt"),
        "{found}"
    );
}

#[test]
fn the_follower_of_a_second_leader_has_its_discovery() {
    let runner = play(&format!(
        "ensemble servers=4 off=strict-quorum\n{SET_UP}partition 1,a 2 3,4\nrun 4s\nheal 1 2\n\
         run 1s"
    ));
    let text = moves::outlined_transcript(runner.timeline(), Lang::En);
    let (before, _) = text
        .split_once("S2 offers epoch e2")
        .expect("S2 is elected");
    let heading = before.lines().rfind(|line| line.starts_with("## "));
    assert_eq!(heading, Some("## Discovery"), "{text}");
}

#[test]
fn a_longer_loop_or_series_of_writes_has_no_more_moves() {
    let count = |script: String| moves_of(play(&script).timeline()).len();
    let loops = [
        "disk 1 full\ncrash 3 process\nrestart 3",
        "disk 1 full\ncrash 3 process",
    ];
    for faults in loops {
        let lasting = |seconds| count(format!("until quiet\n{faults}\nrun {seconds}s"));
        assert_eq!(lasting(30), lasting(60), "{faults}");
    }
    let writes = |count: usize| {
        let lines = (0..count).map(|nth| format!("a create /n{nth}\nuntil reply a\n"));
        format!("{SET_UP}{}run 1s", String::from_iter(lines))
    };
    assert_eq!(count(writes(8)), count(writes(40)));
}

#[test]
fn a_run_without_an_election_gets_no_invented_episodes() {
    let told = |script: &str| moves::outlined_transcript(play(script).timeline(), Lang::En);
    let writes = "run 1s\nclient a server=1\nrun 1s\na create /x\nrun 1s\na create /y\nrun 1s";
    for ensemble in ["servers=1 standalone=yes", "protocol=gossip"] {
        let text = told(&format!("ensemble {ensemble}\n{writes}"));
        let episodes = Vec::from_iter(text.lines().filter(|line| line.starts_with("# ")));
        assert_eq!(episodes, ["# Set-up", "# Write", "# Write"], "{text}");
        assert!(!text.contains("votes"), "{text}");
    }
}

#[test]
fn a_write_that_waits_for_its_session_has_one_heading() {
    let runner = play("until leader\nclient a server=1\na create /p\nrun 1s");
    let text = moves::outlined_transcript(runner.timeline(), Lang::En);
    let episodes = Vec::from_iter(text.lines().filter(|line| line.starts_with("# ")));
    assert_eq!(episodes, ["# Set-up", "# Write"], "{text}");
}

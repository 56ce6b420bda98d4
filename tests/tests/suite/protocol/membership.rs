//! Tests the parts of reconfiguration that a script's own expectations cannot check: the files beside `zoo.cfg`, the reported
//! cause of a violated guarantee, the error messages of the script language, and that random scripts reach the hard cases.

use std::collections::BTreeSet;

use zablab_core::base::ServerId;
use zablab_core::check::{BrokenAssumption, Property};
use zablab_core::protocol::Decision;
use zablab_core::scenario::{Options, Progress, Runner, generate, parse, print};
use zablab_tests::{scripts, seeds};

fn played(name: &str) -> Runner {
    scripts::run(scripts::named(&format!("membership/{name}")), |_, _| {})
}

#[test]
fn the_files_beside_zoo_cfg_keep_every_version() {
    let runner = played("a-dead-server-is-replaced-in-one-request");
    let names = runner.world().host(ServerId(3)).member_files.names();
    let expected = [
        "zoo.cfg",
        "zoo.cfg.bak",
        "zoo.cfg.dynamic.100000000",
        "zoo.cfg.dynamic.100000002",
    ];
    assert_eq!(names, expected);
    let fixed = played("growing-one-server-at-a-time-is-safe");
    assert_eq!(
        fixed.world().host(ServerId(3)).member_files.names(),
        ["zoo.cfg"]
    );
}

#[test]
fn two_ensembles_break_a_guarantee_and_their_lists_are_the_cause() {
    for (name, sizes) in [
        (
            "a-survivor-that-counts-alone-makes-a-second-ensemble",
            (3, 1),
        ),
        ("growing-by-two-at-once-makes-two-leaders", (3, 5)),
        ("a-lone-server-that-grows-to-three-loses-everything", (1, 3)),
    ] {
        let runner = played(name);
        let verdicts = runner.timeline().monitor().verdicts();
        assert_eq!(verdicts.of(Property::S9).as_bool(), Some(false), "{name}");
        for violation in verdicts.violations() {
            let Some(BrokenAssumption::ListsDiffer(lists)) = &violation.assumption else {
                panic!("{name}: {violation:?}");
            };
            assert_eq!(
                (lists.earlier.1.voters.len(), lists.later.1.voters.len()),
                sizes,
                "{name}"
            );
        }
    }
    for name in [
        "growing-one-server-at-a-time-is-safe",
        "three-healthy-servers-wait-for-two-paused-joiners",
    ] {
        assert!(
            played(name).timeline().monitor().assumptions_hold(),
            "{name}"
        );
    }
}

#[test]
fn add_declares_its_machines_and_is_printed_again() {
    let program = parse(
        "until quiet\nadd 4\nADD 5 members=1,2,3,5,6:Observer\nclient a\na reconfig add=4,5:observer remove=9 version=1.0\n",
    );
    let program = program.expect("the script is correct");
    let printed = print::program(&program);
    let expected = "zablab 1\nensemble servers=3 spare=3 seed=7\nuntil quiet within=1m\nadd 4\nadd 5 members=1,2,3,5,6:observer\n\
                    client a server=1 timeout=10s\na reconfig add=4,5:observer remove=9 version=1.0\n";
    assert_eq!(printed, expected);
    assert_eq!(parse(&printed), Ok(program));
}

#[test]
fn older_scripts_may_name_a_client_like_one_of_the_new_verbs() {
    let script = "client add\nclient site\nclient members\nadd create /a\nsite get /a\nmembers ls /\nadd 4\n";
    let program = parse(script).expect("the script is correct");
    assert!(
        print::program(&program).ends_with("add create /a\nsite get /a\nmembers ls /\nadd 4\n")
    );
}

#[test]
fn a_mistake_names_its_line_and_what_would_be_right() {
    for (script, line, hint) in [
        ("add 14", 1, "1 to 13"),
        ("add 4 members=4:observer", 1, "1 to 9 voters"),
        ("crash 1 power\nmembers 1 1,2,2", 2, "each server once"),
        ("members 1 1,2,3:watcher", 1, "4:observer"),
        (
            "ensemble sites=east:1,2/west:2",
            1,
            "each server in one site",
        ),
        ("ensemble sites=east:1,2/west:3\nsite est cut", 2, "east"),
        ("ensemble protocol=gossip reconfig=yes", 1, "protocol=zab"),
        (
            "client a\na reconfig add=2 members=1,2",
            2,
            "either members=",
        ),
        ("members 1 1,2", 1, "server 1 is up"),
        ("add 3", 1, "stop it and write `members 3"),
        ("ensemble spare=1\nstart 4", 2, "write `add 4` first"),
        (
            "ensemble reconfig=yes\nclient a\na reconfig add=4",
            3,
            "write `add 4`",
        ),
    ] {
        let error = parse(script).map_or_else(Some, |program| {
            match Runner::new(program.into(), Options::default()).finish_with(&mut ()) {
                Progress::Failed(error) => Some(error),
                _ => None,
            }
        });
        let error = error.unwrap_or_else(|| panic!("no error in {script}"));
        assert!(
            error.at.line == line && error.to_string().contains(hint),
            "{script}: {error}"
        );
    }
}

/// Checks that the random scripts reach the hard cases, because they would also pass if no reconfiguration ever succeeded.
#[test]
#[ignore = "slow"]
fn random_reconfigurations_reach_hand_overs_and_interrupted_changes() {
    let mut reached = BTreeSet::new();
    for seed in seeds::or_fresh(0..60) {
        let program = generate::play_with_reconfigurations(seed)
            .0
            .program()
            .clone();
        scripts::run(program, |step, _| {
            let decisions: Vec<&Decision> = scripts::decisions(step).collect();
            let is_established = decisions
                .iter()
                .any(|it| matches!(it, Decision::Established { .. }));
            reached.extend(decisions.iter().filter_map(|decision| match decision {
                Decision::ActivatedMembers { members, .. } if members.version.is_epoch_start() => {
                    None
                }
                Decision::ActivatedMembers {
                    from_vote: Some(_), ..
                } => Some("learnt from a vote"),
                Decision::ActivatedMembers { .. } if is_established => {
                    Some("completed by the next leader")
                }
                Decision::ActivatedMembers { .. } => Some("committed"),
                Decision::DroppedMembers { .. } => Some("dropped"),
                Decision::NamedSuccessor { .. } => Some("handed over"),
                _ => None,
            }));
        });
    }
    assert_eq!(reached.len(), 5, "{reached:?}");
}

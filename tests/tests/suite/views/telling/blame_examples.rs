//! Runs whose causes were judged by hand, most of them because they were once blamed wrongly.

use zablab_core::base::{Instant, ServerId};
use zablab_core::world::End;
use zablab_view::why::{Obstacle, Transit};

use super::blame::tested;
use super::why::played;
use super::{assert_none, cases};

/// The first answer of this kind: its hindrances, and the blamed commands as lines of a script.
fn facts(script: &str, kind: &str, at_ms: Option<u64>) -> (Vec<(End, Obstacle)>, String) {
    let timeline = &played(&mut script.lines().map(str::to_owned).collect());
    let at = at_ms.map(|it| timeline.briefs().first_at(Instant(it * 1_000)));
    let all = tested(timeline, at.unwrap_or(timeline.len()), u64::MAX);
    let Some(it) = all.iter().find(|it| it.answer.wait.question.word() == kind) else {
        return (Vec::new(), "no such question".to_owned());
    };
    let hindrances = it.answer.wait.hindrances.iter();
    let blamed = match it.finding.is_conclusive() {
        true => it.blamed(),
        false => format!("{:?}", it.finding.blame),
    };
    (
        hindrances
            .map(|it| (it.party, it.obstacle.clone()))
            .collect(),
        blamed,
    )
}

#[test]
fn the_examples_give_their_facts() {
    macro_rules! case {
        ($name:literal, $kind:literal, $at:expr, $actions:literal, $($id:literal: $obstacle:pat),+) => {
            let (found, actions) = facts(&cases::script($name), $kind, $at);
            assert_eq!(actions, $actions, $name);
            $(assert!(
                found.iter().any(|it| matches!(it, (End::Server(ServerId($id)), $obstacle))),
                "{}: {found:?}", $name
            );)+
        };
    }
    use Obstacle::{Cut, Down, Follows, Lacked, LeftOut, LostCopy, Message, RepeatsVote};
    case!("lost-ack", "waiting", None, "cut 1 3 one-way; cut 2 3 one-way",
        1: Cut { held: Some(_), .. }, 2: Cut { held: Some(_), .. });
    case!("loss-unsaid", "gone", None, "crash 1 power; crash 2 process; wipe 3",
        1: Lacked(_), 2: LeftOut, 3: LostCopy);
    case!("lost-reply", "failed", None, "lose next reply", 2: Message(Transit::Lost, _));
    case!("stale-read", "stale", None, "late 3 2 commit 800ms", 3: Message(Transit::Delayed, _));
    case!("vote-reason", "won", None, "crash 2 process; crash 3 process", 2: Lacked(_), 3: Down);
    case!("stalled-election", "no-leader", Some(8_000), "crash 1 process; crash 3 power", 2: RepeatsVote, 3: Down);
    case!("stuck-outside", "not-serving", None, "cut 1 3", 3: Cut { .. });
    case!("old-news", "no-leader", None, "slow 2 3 2500ms; crash 1 process", 1: Down, 2: Follows(_));
}

#[test]
fn an_answer_names_the_actions_that_matter_and_no_others() {
    let backup = |name| format!("backup full from=3 as={name}; until backup {name} whole");
    let two_restores = format!(
        "{}; a create /q; until quiet; {}; restore b2 to=1,2,3; until quiet; \
         restore b1 to=1,2,3; until quiet",
        backup("b1"),
        backup("b2")
    );
    let lost_parent = format!("{two_restores}; client b; b create /q/c; run 2s");
    let (lost_acks, lost_proposals) = (
        "lose 1 3 ack; lose 2 3 ack",
        "lose 3 1 proposal; lose 3 2 proposal",
    );
    let flip = "disk 1 flip file=log.100000001 offset=20 bit=3";
    let mut wrong = Vec::new();
    for (script, kind, wanted) in [
        (&two_restores[..], "gone", "restore b1 to=1,2,3"),
        (&lost_parent, "failed", "restore b1 to=1,2,3"),
        (
            &format!("{lost_proposals}; a create /x; run 3ms"),
            "waiting",
            lost_proposals,
        ),
        (
            &format!("{lost_acks}; a create /x; run 5s"),
            "won",
            lost_acks,
        ),
        (
            &format!("{lost_acks}; a create /x; run 5s"),
            "failed",
            lost_acks,
        ),
        // No fault lasts, but the leader has not yet noticed that it is alone.
        (
            "crash 1 process; crash 2 power; restart 1; restart 2; a create /x; run 15ms",
            "waiting",
            "crash 1 process; crash 2 power",
        ),
        // The leader was replaced while it was frozen, and has not yet noticed.
        (
            "pause 3; a create /x; run 3s; resume 3; run 20ms",
            "waiting",
            "pause 3",
        ),
        (
            "pause 3; a create /x; run 2100ms; resume 3; run 20ms",
            "waiting",
            "pause 3",
        ),
        // The freeze begins when the followers have already left.
        (
            "cut 1 3; cut 2 3; a create /x; run 2100ms; pause 3; run 1s; heal; resume 3; run 20ms",
            "waiting",
            "cut 1 3; cut 2 3",
        ),
        // A slightly slow link and a disk that refused no write cause no timeout.
        (
            "slow 1 3 1ms; pause 3; disk 3 full; run 3s; disk 3 ok; a create /x; resume 3; \
             run 20ms",
            "waiting",
            "pause 3",
        ),
        (
            "slow 1 3 9s; slow 2 3 9s; a create /x; run 2100ms; slow 1 3 0ms; slow 2 3 0ms",
            "waiting",
            "slow 1 3 9s; slow 2 3 9s",
        ),
        // A freeze at the moment of the timeout does not hide the slow links.
        (
            "slow 1 3 9s; slow 2 3 9s; a create /x; run 1700ms; pause 3; run 400ms; \
             slow 1 3 0ms; slow 2 3 0ms; resume 3",
            "waiting",
            "slow 1 3 9s; slow 2 3 9s",
        ),
        // A later crash does not hide why the followers left.
        (
            "pause 3; a create /x; run 3s; crash 1 process; restart 1; crash 2 process; restart 2; \
             resume 3; run 20ms",
            "waiting",
            "pause 3",
        ),
        // S1 reads its damaged log only because it has crashed.
        (
            &format!(
                "crash 1 process; {flip}; restart 1; run 1s; {flip}; crash 2 power; restart 1; \
                 restart 2; a create /x; run 15ms"
            ),
            "waiting",
            &format!("crash 1 process; {flip}; crash 2 power"),
        ),
        // Two of three voters are enough.
        ("crash 1 process; a create /x; step 2", "waiting", ""),
        ("lose 3 1 proposal; a create /x; step 2", "waiting", ""),
        (
            &format!("crash 1 process; {flip}; disk 1 lying; restart 1; run 1s"),
            "not-serving",
            &format!("crash 1 process; {flip}"),
        ),
        (
            &format!(
                "crash 1 process; {flip}; disk 1 lying; crash 2 power; restart 2; restart 1; run 2s"
            ),
            "not-serving",
            &format!("crash 1 process; {flip}"),
        ),
        (
            "a create /x; until quiet; crash 1 process; restart 1; until quiet; crash 1 power; \
             crash 2 power; crash 3 power; wipe 2; wipe 3; restart 2; restart 3; run 5s; \
             restart 1; run 5s",
            "gone",
            "crash 1 power; wipe 2; wipe 3",
        ),
        (
            "lose 3 1 proposal; a create /x; run 3ms; cut 1 3; cut 1 2; run 10s; \
             crash 2 process; run 10s",
            "no-leader",
            "cut 1 3; crash 2 process",
        ),
        // S3 leads without these faults too, but without either there is no election.
        (
            "crash 2 process; a create /x; until quiet; wipe 2; crash 1 process; run 3s; \
             restart 2; run 5s",
            "won",
            "crash 2 process; crash 1 process",
        ),
        // The crash of the leader only makes the election, which S2 loses for its own.
        (
            "crash 2 process; a create /x; until quiet; crash 3 process; restart 2; run 5s",
            "not-elected",
            "crash 2 process",
        ),
        // The cut would be enough, but it is between servers of which one is down by now.
        (
            "crash 1 process; run 1s; cut 2 3; run 5s; crash 2 power; run 3s",
            "no-leader",
            "crash 1 process; crash 2 power",
        ),
        // The freeze holds up the notification, and the crash ends its connection for good.
        (
            "client b server=2; a create /d; until quiet; b watch /d; until quiet; pause 2; \
             a set /d; run 500ms; crash 2 process; run 3s; a set /d; run 1s",
            "watch",
            "pause 2; crash 2 process",
        ),
        (
            "client b server=1; until quiet; pause 1; b get /x; a create /x; until reply a OK; \
             b get /x; run 100ms; resume 1; run 1s",
            "stale",
            "pause 1",
        ),
    ] {
        let script = format!("until quiet; client a server=3; until quiet; {script}");
        let (_, actions) = facts(&script.replace("; ", "\n"), kind, None);
        if actions != wanted {
            wrong.push(format!(
                "{kind}: {script}\nblames {actions:?}, and not {wanted:?}"
            ));
        }
    }
    assert_none(&wrong);
    let alone = "ensemble servers=1\nrun 1s\nclient a\nrun 1s\ndisk 1 full\na create /x\nrun 1s";
    assert_eq!(facts(alone, "not-serving", None).1, "disk 1 full");
}

#[test]
fn a_leader_that_hands_over_has_not_lost_its_followers_to_a_fault() {
    let mut seen = 0;
    for delay in 0..12 {
        let script = format!(
            "ensemble servers=3 reconfig=yes super=secret; until quiet; client a server=3; \
             client b server=3; a auth digest \"super:secret\"; until quiet; \
             a reconfig remove=3; run {delay}ms; b create /x; run 50ms"
        );
        let timeline = &played(&mut script.split("; ").map(str::to_owned).collect());
        for it in tested(timeline, timeline.len(), u64::MAX) {
            assert!(
                ["", "a reconfig remove=3"].contains(&&*it.blamed()),
                "{}",
                it.blamed()
            );
            seen += 1;
        }
    }
    assert!(seen > 0, "the handover raised no question");
}

#[test]
fn a_copy_that_outlives_a_power_loss_is_not_said_to_be_lost_in_it() {
    let script = "until quiet; client a server=3; a create /x; until quiet; crash 1 power; \
                  crash 2 power; crash 3 power; wipe 1; wipe 2; restart 1; restart 2; run 5s; \
                  restart 3; run 5s";
    let (found, _) = facts(&script.replace("; ", "\n"), "gone", None);
    let obstacles = Vec::from_iter(found.into_iter().map(|it| it.1));
    assert_eq!(
        obstacles,
        [Obstacle::LostCopy, Obstacle::LostCopy, Obstacle::LeftOut]
    );
}

#[test]
fn of_four_stopped_servers_all_are_missing_and_three_are_enough() {
    let stops = [1, 2, 3, 4].map(|id| format!("crash {id} process"));
    let script = format!(
        "ensemble servers=5\nuntil quiet\n{}\nrun 5s",
        stops.join("\n")
    );
    let down = [1, 2, 3, 4].map(|id| (End::Server(ServerId(id)), Obstacle::Down));
    assert_eq!(
        facts(&script, "no-leader", None),
        (down.to_vec(), stops[..3].join("; "))
    );
}

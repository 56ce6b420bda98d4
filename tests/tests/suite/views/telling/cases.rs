//! Checks the facts of scripts that were once told wrongly. Each script, and the words that tell
//! it, are in a file of `tests/transcripts/scripts/`.

use std::collections::BTreeSet;
use std::sync::Arc;

use zablab_core::base::ServerId;
use zablab_core::check::breach_detail::BreachDetail;
use zablab_core::check::{BrokenAssumption, Property};
use zablab_core::protocol::zab::election::Criterion;
use zablab_core::protocol::{Decision, Switch, Timer};
use zablab_core::scenario::{Options, Runner, parse};
use zablab_core::world::{Actor, Cause, Outcome, Step};
use zablab_view::incidents::{AnswerFlaw, BadAnswer, Incident};
use zablab_view::moves::Move;

use super::claims::kind;
use super::{Played, check, decisions, incidents, moves_of, reading};

/// The script that this transcript quotes.
pub(super) fn script(name: &str) -> String {
    let path = format!(
        "{}/transcripts/scripts/{name}.txt",
        env!("CARGO_MANIFEST_DIR")
    );
    let transcript = std::fs::read_to_string(path).expect(name);
    let quoted = transcript.lines().filter_map(|it| it.strip_prefix('|'));
    quoted.flat_map(|it| [it.trim_start(), "\n"]).collect()
}

fn play(script: &str) -> Runner {
    let mut runner = Runner::new(Arc::new(parse(script).expect(script)), Options::default());
    runner.finish_with(&mut ());
    runner
}

fn told(script: &str) -> Vec<Move> {
    moves_of(play(script).timeline())
}

/// The kinds of incident after the first election, without immediate repetitions.
fn kinds(told: &[Move]) -> String {
    let mut all = Vec::from_iter(incidents(told).skip(1).map(kind));
    all.dedup();
    all.join(", ")
}

#[test]
fn each_case_is_told_truly_with_its_incidents_in_order() {
    for (name, wanted) in [
        ("answers-hidden", ""),
        (
            "copy-lacks-writes",
            "cut, stalled, unknown, stalled, won, breach, copy",
        ),
        ("drops-one", ""),
        ("lock-and-backup", "error, session, backup, claim, expired"),
        ("expired-waits", "session, expired"),
        ("full-disk", "won, full, stalled, full"),
        ("leader-has-it", "lost"),
        ("lose-takes-earlier", "lost, broken, unknown, unproposed"),
        ("loss-unsaid", "down, breach, won, left out, breach, copy"),
        ("lost-ack", "cut, stalled"),
        ("lost-reply", "lost, unknown, committed"),
        ("lost-votes", "stalled"),
        ("old-news", "stalled, deposed"),
        ("slow-link", "slow"),
        ("stale-read", "delayed, error, stale"),
        ("stalled-election", "down, stalled, won"),
        ("stuck-outside", "stalled"),
        (
            "three-too-few",
            "won, full, stalled, won, full, won, full, stalled",
        ),
        (
            "trunc-folded",
            "cut, stalled, won, left out, two leaders, unknown, stalled, copy",
        ),
        ("vote-reason", "won"),
    ] {
        let runner = play(&script(name));
        assert_eq!(
            check(runner.timeline(), &mut BTreeSet::new()),
            Ok(()),
            "{name}"
        );
        let told = moves_of(runner.timeline());
        assert_eq!(kinds(&told), wanted, "{name}");
        assert!(told.len() < 70, "{name}: {}", told.len());
    }
}

#[test]
fn the_reader_of_sentences_rejects_five_that_were_once_told() {
    let rejects = |name: &str, line: &str, is_it: fn(&Step) -> bool| {
        let runner = play(&script(name));
        let run = Played::of(runner.timeline());
        let step = run.steps.iter().rfind(|it| is_it(it)).expect(name);
        assert!(
            reading::claims(&run, line, step, &mut BTreeSet::new()).is_err(),
            "{line}"
        );
    };
    rejects(
        "leader-has-it",
        "S2 has e1·2, which S3 does not have.",
        |it| matches!(&it.cause, Cause::Delivered(it) if it.payload.word() == "trunc"),
    );
    rejects(
        "three-too-few",
        "S2 counts 3 of 5 votes for S3. That is too few.",
        |it| it.cause == Cause::Timer(Timer::Notify),
    );
    rejects(
        "old-news",
        "A majority already follows S3, so S2 tries to join.",
        |it| decisions(it).any(|it| matches!(it, Decision::JoinedEstablished { .. })),
    );
    rejects("full-disk", "S1 accepts it, which is a promise.", |it| {
        decisions(it).any(|it| matches!(it, Decision::AcceptedEpoch { .. }))
    });
    rejects(
        "expired-waits",
        "Client a is not connected, so create /order waits.",
        |it| matches!(it.outcomes[..], [Outcome::Expired { .. }]),
    );
}

#[test]
fn a_newer_log_is_given_as_the_reason_for_beating_a_higher_id() {
    let told = told(&script("vote-reason"));
    let Some(Incident::Won(victory)) = incidents(&told).last() else {
        panic!("nobody wins");
    };
    let compared = victory.closest.expect("S2 has voted");
    assert_eq!(
        (
            victory.leader,
            compared.worse.leader,
            compared.by,
            &victory.absent[..]
        ),
        (
            ServerId(1),
            ServerId(2),
            Criterion::Zxid,
            &[ServerId(3)][..]
        )
    );
}

#[test]
fn each_kind_of_read_names_the_write_that_would_have_changed_it() {
    for read in ["ls /", "count /", "get /order"] {
        let more = format!("a set /order \"sent\"\nrun 50ms\nb {read}");
        let told = told(&script("stale-read").replace("b get /order", &more));
        let missed = incidents(&told).find_map(|it| match it {
            Incident::BadAnswer(BadAnswer {
                flaw: AnswerFlaw::Stale { missing, .. },
                ..
            }) => Some(missing.counter()),
            _ => None,
        });
        assert_eq!(missed, Some(3), "{read}");
    }
}

#[test]
fn with_earlier_arrive_only_the_named_message_and_later_ones_are_lost() {
    for seed in zablab_tests::seeds::or_fresh(0..10) {
        let plain = format!(
            "ensemble seed={seed}\n{}expect absent /valid\nexpect data /host \"new\"\n",
            script("lose-takes-earlier")
        );
        let aimed = "lose next request op=set path=/port";
        assert!(!play(&plain).passed());
        let exact = plain.replace(aimed, &format!("{aimed} earlier=arrive"));
        assert!(
            play(&format!("{exact}expect data /port \"old\"")).passed(),
            "{seed}"
        );

        let fault = "slow 3 2 50ms\nlose 3 2 proposal 1.7 earlier=arrive";
        let runner = play(&plain.replace(aimed, fault));
        let steps = runner.timeline().steps(0..runner.timeline().len());
        let of_follower = steps
            .iter()
            .filter(|it| it.actor == Actor::Server(ServerId(2)));
        let connected = of_follower.take_while(|it| {
            it.cause != Cause::Closed(ServerId(3))
                || it.before.is_some_and(|it| it.logged.counter() == 0)
        });
        let proposals = connected.filter_map(|it| match &it.cause {
            Cause::Delivered(it) if it.payload.word() == "proposal" => it.payload.zxid(),
            _ => None,
        });
        assert_eq!(proposals.last().map(|it| it.counter()), Some(6), "{seed}");
    }
}

#[test]
fn a_correction_that_helps_by_luck_is_not_named() {
    let mut breaches = 0;
    for seed in 1..=6 {
        let runner =
            play(&script("cause-by-luck").replace("ensemble", &format!("ensemble seed={seed}")));
        if let Some(it) = runner
            .timeline()
            .monitor()
            .verdicts()
            .of(Property::S2)
            .violation()
        {
            assert_eq!(
                it.assumption,
                Some(BrokenAssumption::SwitchOff(Switch::SyncDirectory)),
                "{seed}"
            );
            breaches += 1;
        }
    }
    assert!(breaches >= 2);
}

#[test]
fn a_lost_write_keeps_its_verdicts_but_is_not_told_as_a_wrong_digest_or_recovery() {
    let runner = play(&script("digest-of-unseen-write"));
    let verdicts = runner.timeline().monitor().verdicts();
    let what = verdicts
        .of(Property::S15)
        .violation()
        .map(|it| it.what.clone());
    std::assert_matches!(what, Some(BreachDetail::ServesWithoutLostWrite { .. }));
    assert_eq!(verdicts.of(Property::S14).as_bool(), Some(false));
    let told = moves_of(runner.timeline());
    let named = Vec::from_iter(incidents(&told).filter_map(|it| match it {
        Incident::Breach { violation, .. } => Some(violation.property),
        _ => None,
    }));
    assert_eq!(
        named,
        [Property::S5, Property::S9, Property::S8, Property::S13]
    );
}

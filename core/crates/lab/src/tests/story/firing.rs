//! Tests which rules of ZAB the moves of a run light, and how Details quotes them.

use std::collections::BTreeSet;

use zablab_script::scenario::generate::{self, Class};
use zablab_script::scenario::print;
use zablab_view::Target;
use zablab_view::moves::{Focus, MoveKind};
use zablab_view::rules::{CLAUSES, Firing, Lit, Rule, Sentence};
use zablab_view::stage::{Stage, Story};

use super::firing_truth::Evidence;
use super::*;

fn stage(lab: &Lab, focus: Focus) -> Stage {
    let branch = lab.run().branch().whole();
    let (timeline, story) = (
        &branch.timeline,
        Story {
            focus,
            ..Story::default()
        },
    );
    Stage::of(timeline, &branch.index.notes, 0..timeline.len(), &[], story)
}

fn all_lit(stage: &Stage) -> impl Iterator<Item = Lit> {
    (1..=stage.moves().len()).map(|at| stage.lit(at))
}

fn lesson(id: &str) -> Lab {
    let mut lab = Lab::open(Some(id));
    lab.dispatch(Action::Seek(u64::MAX));
    lab
}

/// What the run lights when it is shown in full detail. Each firing is judged on the way.
fn true_firings(lab: &Lab, name: &str) -> Vec<Firing> {
    let stage = stage(lab, Focus::EVERYTHING);
    let all = Vec::from_iter(all_lit(&stage).filter_map(|it| it.firing));
    let timeline = &lab.run().branch().whole().timeline;
    let mut walk = timeline.walk(0);
    while walk.at() < timeline.len() {
        let own = Vec::from_iter(all.iter().filter(|it| it.step.0 == walk.at()));
        let hosts = Vec::from_iter(own.iter().map(|it| walk.world().host(it.server).clone()));
        let step = &walk.next(timeline).expect("a step");
        for (firing, before) in own.into_iter().zip(&hosts) {
            let after = walk.world().host(firing.server);
            let evidence = Evidence {
                firing,
                step,
                before,
                after,
            };
            assert!(evidence.holds(), "{name}: {firing:?} in {step:?}");
        }
    }
    all
}

fn random_run(seed: u64) -> Lab {
    let (runner, _) = generate::play(seed, [Class::A, Class::B][seed as usize % 2]);
    at_end(&print::program(runner.program()))
}

#[test]
fn a_lit_sentence_and_its_values_are_true_of_its_server_in_random_runs() {
    let (mut lit, mut ensembles) = (BTreeSet::new(), BTreeSet::new());
    // These runs include the rare cases: a TRUNC, a purge, and Establish below its quorum.
    for seed in [1, 3, 5, 8, 25, 31, 35] {
        let lab = random_run(seed);
        let list = lab.run().branch().whole().timeline.world().ensemble();
        ensembles.insert((list.voters.len(), list.observers.len()));
        let all = true_firings(&lab, &format!("seed {seed}"));
        lit.extend(all.iter().map(|it| (it.sentence.rule(), it.is_waiting)));
    }
    for rule in Rule::ALL {
        assert!(lit.contains(&(*rule, false)), "{rule:?}");
    }
    for rule in [Rule::Establish, Rule::Commit, Rule::Suspect] {
        assert!(lit.contains(&(rule, true)), "{rule:?} never waits");
    }
    let has_voters = |count| ensembles.iter().any(|it| it.0 == count);
    assert!(
        has_voters(3) && has_voters(5) && ensembles.iter().any(|it| it.1 > 0),
        "{ensembles:?}"
    );
}

#[test]
fn each_rule_is_lit_by_a_lesson_as_its_reader_sees_it() {
    let mut unlit = Rule::ALL.to_vec();
    for id in [
        "election",
        "election-rounds",
        "new-epoch",
        "catching-up",
        "one-write",
        "majority",
        "forgotten-tail",
        "purge",
    ] {
        let mut lab = Lab::open_story(Some(id));
        while moves::forward(&mut lab) {
            if let Some(firing) = lab.rules().and_then(|it| it.lit.firing) {
                assert!(
                    firing.is_waiting || firing.values.en.contains('`'),
                    "{firing:?}"
                );
                unlit.retain(|it| *it != firing.sentence.rule() || firing.is_waiting);
            }
        }
    }
    assert_eq!(unlit, []);
}

#[test]
fn a_lit_sentence_is_true_in_the_counterexample_of_each_clause() {
    for clause in CLAUSES {
        assert_ne!(true_firings(&lesson(clause.lesson), clause.lesson), []);
    }
}

#[test]
fn nothing_is_lit_where_the_rules_do_not_apply() {
    let lights = |lab: &Lab| all_lit(&stage(lab, Focus::EVERYTHING)).any(|it| it != Lit::default());
    let run = |setup: &str| {
        at_end(&format!(
            "zablab 1\nensemble {setup}\nrun 1s\nclient a server=1\na create /x \"1\"\nuntil reply a within=5s\n"
        ))
    };
    assert!(lights(&run("servers=3")));
    for protocol in ["gossip", "by-timestamp", "wait-for-all"] {
        assert!(
            !lights(&run(&format!("servers=3 protocol={protocol}"))),
            "{protocol}"
        );
    }
    assert!(!lights(&run("servers=1 standalone=yes")));
}

#[test]
fn a_folded_move_names_its_rules_without_values() {
    let stage = stage(
        &at_end(SCRIPT),
        Focus {
            elections: false,
            ..Focus::EVERYTHING
        },
    );
    assert_eq!(stage.moves()[0].kind, MoveKind::Folded);
    let Lit { firing, others } = stage.lit(1);
    assert_eq!(
        (firing, others),
        (None, vec![Rule::Stand, Rule::Prefer, Rule::Elect])
    );
}

#[test]
fn the_latest_firing_is_the_one_that_its_move_lit() {
    let lab = lesson("new-epoch");
    let timeline = &lab.run().branch().whole().timeline;
    let mut checks = true_firings(&lab, "new-epoch");
    checks.retain(|it| it.sentence == Sentence::CheckCount);
    let latest = |steps| Firing::latest(timeline, Rule::Check, steps);
    assert_eq!(latest(checks[0].step.0), None);
    assert_eq!(latest(checks[1].step.0).as_ref(), checks.first());
    assert_eq!(latest(timeline.len()).as_ref(), checks.last());
}

#[test]
fn details_quotes_the_rule_and_marks_a_struck_clause() {
    let quoted = |setup: &str| {
        let mut lab = at_end(&SCRIPT.replace("seed=7", setup));
        let found = lab.explain(&Target::Server(ServerId(1))).expect("a server");
        let mut texts = found.why.into_iter().map(|it| it.text.en.to_string());
        texts
            .find(|it| it.starts_with("Rule Log"))
            .expect("a follower")
    };
    let whole = quoted("seed=7");
    assert!(
        whole.ends_with(Rule::Log.why(zablab_view::Lang::En)) && !whole.contains('['),
        "{whole}"
    );
    let struck = quoted("seed=7 off=fsync-before-ack");
    assert!(
        struck.contains("[not in this run: wait for") && !struck.contains("Why"),
        "{struck}"
    );
}

//! Tests of the generated practice questions. Each must have exactly one right answer, always giving the same answer must not
//! succeed most of the time, and a name such as `election-1-4711` must always generate the same question.

use std::collections::BTreeMap;

use zablab_core::base::Mix;
use zablab_core::lab::practice::{Case, LEVELS, PracticeKind};
use zablab_core::lab::{Action, Given, Lab};
use zablab_tests::{Extent, seeds, sweep};

/// The number of seeds for each kind and level of question, unless `ZABLAB_SEEDS` asks for more.
const SEEDS: u64 = 100;
/// One in this many generated questions is also played as a full lesson, which takes much longer.
const AS_LESSON: u32 = 25;
const PERCENT_MAX: u32 = 60;
/// Questions that must never change, because links and homework refer to them by name. Each line has a name, a hash of the
/// question's script, and its right answer.
const NAMED: &str = "\
election-1-4711 d7f501f960e9da21 S1 wins
election-2-4711 91fe500707d99d8a Nobody can win
election-3-4711 10c423eed5e1b48d S2 wins
commit-1-4711 8b8b051696032e7b Not yet
commit-2-4711 fd6215f38ba68206 Yes
commit-3-4711 1ecaace9cde5f865 Not yet
sync-1-4711 9e2742fae884eebc TRUNC
sync-2-4711 bea64244973b7e86 SNAP
sync-3-4711 9142c3d373ffb7cc SNAP
survival-1-4711 82588cceb5fbdf3d It survives
survival-2-4711 969b82220408228d It survives
survival-3-4711 b9875c0dd227cef8 It survives
restart-1-4711 604f3cd3e38cd861 Up to e1·3
restart-2-4711 a7d8ed3eb7c11dba Up to e1·4
restart-3-4711 f612a5b77f3640fe Up to e1·3
backups-1-4711 8cb6fcc37ceb5460 B1
backups-2-4711 f3edae233634790d B1 + B2
backups-3-4711 55e849589e5a53b9 B1 + B2 + B3
";

fn kinds_and_levels() -> impl Iterator<Item = (PracticeKind, u8)> {
    let levels = |kind| (1..=LEVELS).map(move |level| (kind, level));
    PracticeKind::ALL.into_iter().flat_map(levels)
}

sweep!(
    #[ignore = "slow"]
    exactly_one_answer_is_right_and_none_usually
);
fn exactly_one_answer_is_right_and_none_usually(extent: Extent) {
    let seeds = extent.seeds(SEEDS) as u32;
    let mut unbalanced = Vec::new();
    for (kind, level) in kinds_and_levels() {
        let mut counts = BTreeMap::<String, u32>::new();
        for seed in seeds::or_fresh(1..=seeds) {
            let case = Case::new(kind, level, seed);
            let right = case.answers().iter().filter(|it| it.is_right);
            assert_eq!(right.count(), 1, "{case}: {case:#?}");
            // Always choosing the same text, or the same position, must not be a winning strategy.
            let (at, all) = (case.right(), case.answers().len());
            let words = case.answers()[at].text.en.clone();
            for guess in [words, format!("#{}", at + 1), format!("#-{}", all - at)] {
                *counts.entry(guess).or_default() += 1;
            }
        }
        let shares = counts.iter().map(|(it, count)| (it, count * 100 / seeds));
        let line = format!("{kind:?} {level}: {:?}", shares.collect::<Vec<_>>());
        println!("{line}");
        if counts.values().any(|it| it * 100 > PERCENT_MAX * seeds) {
            unbalanced.push(line);
        }
    }
    // The sample has too few cases for their shares to mean anything.
    assert!(
        extent == Extent::Sample || unbalanced.is_empty(),
        "{unbalanced:#?}"
    );
}

sweep!(
    #[ignore = "slow"]
    the_lesson_of_a_case_passes_the_check_and_shows_what_the_answer_says
);
fn the_lesson_of_a_case_passes_the_check_and_shows_what_the_answer_says(extent: Extent) {
    let seeds = extent.seeds(SEEDS) as u32;
    for (kind, level) in kinds_and_levels() {
        for seed in seeds::or_fresh(1..=seeds.div_ceil(AS_LESSON)) {
            let case = Case::new(kind, level, seed);
            let lesson = case.lesson();
            let checked = lesson.check();
            let file = &lesson.files().lesson;
            assert!(
                checked.holds && checked.problems.is_empty(),
                "{case}: {checked:?}\n{file}"
            );
            assert_eq!(lesson.lang(), None, "{case} has both languages");

            let mut lab = Lab::open_lesson(lesson.into()).expect("it has been checked");
            let asked = lab.story_view().question.expect("it opens at its question");
            assert_eq!(&asked.stem, case.stem());
            assert!(asked.answers[case.right()].right, "{case}");
            lab.dispatch(Action::Give(Given::Answer(case.right())));
            lab.dispatch(Action::Next { watch: false });
            let (_, given) = lab.story_view().answer.expect("it is explained at its end");
            assert_eq!(given.why, case.answers()[case.right()].why);
            let is_broken = lab.invariants().iter().any(|it| it.holds == Some(false));
            assert!(!is_broken, "{case} breaks a guarantee");
        }
    }
}

#[test]
fn a_name_keeps_its_case() {
    let mut told = String::new();
    for (kind, level) in kinds_and_levels() {
        let name = format!("{}-{level}-4711", kind.name());
        let case: Case = name.parse().expect("it is a name");
        assert_eq!(case.to_string(), name);
        let bytes = case.lesson().script().as_bytes().to_vec();
        let hash = (bytes.into_iter()).fold(Mix::new(), |mix, it| mix.add(it.into()));
        let right = &case.answers()[case.right()].text.en;
        told += &format!("{name} {:016x} {right}\n", hash.value());
    }
    assert_eq!(told, NAMED);
}

#[test]
fn a_wrong_name_is_refused_with_an_example() {
    for name in [
        "", "election", "quiz-1-1", "sync-0-1", "sync-4-1", "sync-1-x",
    ] {
        let error = name.parse::<Case>().expect_err(name);
        assert!(error.en.contains("election-2-4711") && error.zh.contains("backups"));
    }
}

#[test]
fn the_next_case_is_another_one() {
    let case = Case::new(PracticeKind::Commit, 1, 7);
    assert_ne!(case.next(1, 7).lesson().script(), case.lesson().script());
    assert_eq!(case.next(2, 7).to_string(), "commit-2-7");
}

#[test]
fn each_kind_names_a_bundled_lesson() {
    for kind in PracticeKind::ALL {
        assert!(Lab::gallery().iter().any(|it| it.id == kind.lesson_id()));
    }
}

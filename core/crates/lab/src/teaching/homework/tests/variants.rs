//! Tests of renumbered servers, and of the search for numberings that hold.

use zablab_script::scenario::{Action as Line, parse};

use super::*;
use crate::content::task::Judge;
use crate::scenarios::SCENARIOS;
use crate::sweep;
use crate::sweep::Extent;
use crate::teaching::homework::rewrite::renumbered;

fn renumber(text: &str, variant: &str) -> String {
    let lesson = lesson(text);
    let config = lesson.program().expect("it was read").config();
    let variant = Variant::parse(variant).expect("it is a variant");
    renumbered(lesson.files(), &config, &variant).lesson
}

#[test]
fn the_server_of_a_storage_view_gets_its_new_number() {
    for server in ["S1", "s1", "1"] {
        let text =
            format!("# T\n```lesson\nlayout: storage {server}\n```\n```zab\nuntil quiet\n```\n");
        assert!(renumber(&text, "213-7").contains("layout: storage S2\n"));
    }
}

#[test]
fn text_in_html_follows_the_new_numbers_but_tags_and_addresses_stay() {
    let text = |n| {
        format!(
            "<!-- S1 --> See S{n}, [S{n}](s1.pdf)\n\n<center\ntitle='> S1'>S{n} leads</center>\n"
        )
    };
    let after = renumber(&format!("{EXAMPLE}\n{}", text(1)), "21453-7");
    assert!(after.ends_with(&text(2)), "{after}");
}

#[test]
fn a_map_follows_the_new_numbers() {
    let block = |n| {
        format!("## S{n} leads\n```map\nfact: leader {n}\nto: s{n}-leads\nrepair-after: 1s\n```\n")
    };
    let after = renumber(
        &format!("# T\n```zab\nuntil quiet\n```\n{}", block(1)),
        "213-9",
    );
    assert!(after.ends_with(&block(2)), "{after}");
}

#[test]
fn servers_get_their_new_numbers_and_nothing_else_does() {
    let before = "# S1 and S2\n```lesson\nname /S1: at S1\n```\n```zab\nensemble servers=3 # S1\nclient a\nrepeat 2 snapshot 1\nstep 2\n\
        a create /S1 \"S1 1 on=1\"\npartition 1,a 2,3 # S2 alone\nexpect property S1 true\nlose 1 2 ack 1.2 nth=2\n```\n\
        ## S1 returns\nS1和S2, S1/S2, `crash 1 power`, `2`, S12, AWS1, 1 of 2, [S1](s1.md)\n\n### Who?\n- [x] S2 `expect votes 1,2 for=2`\n\
        ## Task\n```task\nfrom: s1-returns\ngoal: data /S1 \"1\" on=1\noffer: cut 1 3\nfaults: at most 1\nhint: Try S1.\n```\n```zab solution\nwipe 2\n```\n";
    let after = "# S2 and S1\n```lesson\nname /S1: at S2\n```\n```zab\nensemble servers=3 seed=9\nclient a servers=2,1,3\nrepeat 2 snapshot 2\nstep 2\n\
        a create /S1 \"S1 1 on=1\"\npartition 2,a 1,3 # S1 alone\nexpect property S1 true\nlose 2 1 ack 1.2 nth=2\n```\n\
        ## S2 returns\nS2和S1, S2/S1, `crash 2 power`, `2`, S12, AWS1, 1 of 2, [S2](s1.md)\n\n### Who?\n- [x] S1 `expect votes 2,1 for=1`\n\
        ## Task\n```task\nfrom: s2-returns\ngoal: data /S1 \"1\" on=2\noffer: cut 2 3\nfaults: at most 1\nhint: Try S2.\n```\n```zab solution\nwipe 1\n```\n";
    assert_eq!(renumber(before, "213-9"), after);
    assert!(lesson(after).task().is_some());
    let late = "# T\n```zab\nensemble seed=7 stopped=3\nuntil leader 2\nstart 3\nuntil quiet\nuntil leader 2\n```\n";
    assert_eq!(
        renumber("# T\n```zab\nuntil leader 3\n```\n", "132-7"),
        late
    );
}

sweep!(in_every_bundled_script_exactly_what_the_parser_takes_for_a_server_is_renumbered);
/// The parser knows which numbers are server ids, so it serves as the reference for the rewriter, which only uses heuristics.
fn in_every_bundled_script_exactly_what_the_parser_takes_for_a_server_is_renumbered(
    extent: Extent,
) {
    let lines = |script: &str| -> Vec<String> {
        let program = parse(script).expect("it is a script");
        let is_compared = |it: &&Line| match it {
            Line::Perform(command) => !matches!(**command, Command::Client { .. }),
            _ => !matches!(it, Line::Ensemble(_) | Line::Note(_) | Line::Beat(_)),
        };
        program
            .actions()
            .filter(is_compared)
            .map(|it| format!("{it:?}"))
            .collect()
    };
    for scenario in extent.lessons() {
        let original = scenario.lesson();
        let config = original.program().expect("it was read").config();
        let mut numbers: Vec<u8> = config.ensemble.voters.iter().map(|it| it.0).collect();
        if numbers.len() < 3
            || search::tells_machines_apart(&original.program().expect("it was read"))
        {
            continue;
        }
        numbers.swap(0, 1);
        let changed =
            search::lesson_in(&original, &Variant { numbers, seed: 1 }).expect(scenario.id);
        let swapped = |it: &String| {
            it.replace("ServerId(1)", "\0")
                .replace("ServerId(2)", "ServerId(1)")
                .replace('\0', "ServerId(2)")
        };
        let mut expected: Vec<String> = lines(original.script()).iter().map(swapped).collect();
        let mut found = lines(changed.script());
        // A `repeat` loop over the server ids is not renumbered, so it runs the same commands in a different order.
        if original.script().contains("$i") {
            expected.sort();
            found.sort();
        }
        assert_eq!(found, expected, "{}", scenario.id);
        assert_eq!(
            changed.warnings().len(),
            original.warnings().len(),
            "{}",
            scenario.id
        );
    }
}

#[test]
#[ignore = "slow"]
fn only_numberings_that_tell_the_same_story_and_can_be_solved_are_given_out() {
    assert_variants_hold(EXAMPLE, "Make S3 the leader");
    assert_variants_hold(CHINESE_EXAMPLE, "让 S3 当选");
}

fn assert_variants_hold(example: &str, task: &str) {
    let original = lesson(example);
    let variants = Variants::of(&original);
    assert!(variants.holding.len() >= 5, "{variants:?}");
    assert!(variants.holding.iter().any(|it| it.number_of(5) != 5));
    assert!(variants.left_out().count() >= 5 && variants.warning().is_none());
    for variant in &variants.holding {
        // The lesson's text says that S3 beats S1 and S2 by its id, so every variant must keep that id the highest of the three.
        assert!(variant.number_of(3) > variant.number_of(1).max(variant.number_of(2)));
        let lesson = search::lesson_in(&original, variant).expect("it holds");
        let judge = Judge::new(&lesson).expect("it has a task");
        let outcome = judge.replay(&judge.solution().expect("it holds"));
        assert!(outcome.is_ok_and(|it| it.is_solved && it.faults == 2));
        let title = &lesson.task().expect("it has one").title().en;
        let leader = format!("S{}", variant.number_of(3));
        assert_eq!(*title, task.replace("S3", &leader));
    }
}

#[test]
fn a_text_that_names_a_winner_without_an_expect_is_not_given_out_with_a_wrong_one() {
    let text = "# T\n```zab\nensemble servers=3\nuntil quiet\nclient a\nuntil quiet\nrun 1s\n```\n## After\n```zab\ncrash 3 power\nrun 5s\n```\nS2 leads.\n\
        ## Task\n```task\ngoal: crash 1\nallow: crash\nvary: servers\n```\n```zab solution\ncrash 1 power\n```\n";
    let variants = Variants::of(&lesson(text));
    assert_eq!(variants.given(), ["123-7", "132-7"]);
    let left_out: Vec<_> = variants.left_out().collect();
    assert!(
        left_out.len() == 2 && left_out.iter().all(|it| it.1.en.contains("“after”")),
        "{left_out:?}"
    );
    let unproved = Variants::of(&lesson(&text.replace("zab solution", "sh")));
    assert_eq!(unproved.given(), ["123-7"]);
    assert!(
        unproved
            .warning()
            .is_some_and(|it| it.en.contains("zab solution"))
    );
}

#[test]
#[ignore = "slow"]
fn a_bundled_lesson_that_asks_for_variants_has_some() {
    for scenario in SCENARIOS
        .iter()
        .filter(|it| it.texts[0].contains("\nvary:"))
    {
        assert_eq!(
            Variants::of(&scenario.lesson()).warning(),
            None,
            "{}",
            scenario.id
        );
    }
}

#[test]
fn a_lesson_with_spare_machines_keeps_its_numbers() {
    let variants = Variants::of(&lesson(&EXAMPLE.replacen(
        "ensemble servers=",
        "ensemble spare=1 servers=",
        1,
    )));
    assert_eq!(variants.given().len(), 1);
    assert!(
        variants
            .warning()
            .is_some_and(|it| it.en.contains("spare machines"))
    );
}

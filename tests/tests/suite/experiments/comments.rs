//! Tests how `# vary:` and `# measure:` are read, and what is said about mistakes.

use zablab_core::lab::experiment::{Experiment, Sweep};
use zablab_core::scenario::parse;

use super::{SET_UP, experiment};

const BODY: &str = "ensemble snap-count=50 # often\nuntil quiet\nclient a servers=1,2 timeout=4s\n\
                    client b timeout=4s # \"\na create /timeout=4s \"timeout=4s\"\n";

fn with_comments(vary: &str, measure: &str) -> String {
    format!("# vary: {vary}\n# measure: {measure}\n{BODY}")
}

fn first_script(script: &str) -> String {
    Sweep::new(experiment(script)).script(0, 0).text
}

#[test]
fn a_comment_that_only_looks_like_an_experiment_is_an_ordinary_one() {
    for head in [
        "# vary: servers=3,5\n",
        "# measure: latency\n",
        "# vary: the seed, and see\n# measure: latency\n",
        "# vary: try it with seed=3\n# measure: latency\n",
        "# vary: seed=1,2\n# measure: how long the election takes\n",
        "# vary: seed=1,2\n# measure: 选举用了多久\n",
        "# vary:\n# measure:\n",
        "run 1s\n# vary: servers=3,5\n# measure: latency\n",
    ] {
        let script = format!("{head}{SET_UP}");
        assert_eq!(Experiment::read(&script), Ok(None), "{head}");
    }
    assert_eq!(parse(&with_comments("nothing=1", "x")), parse(BODY));
}

#[test]
fn capitals_blanks_and_other_line_ends_mean_the_same() {
    let usual = experiment(&with_comments("snap-count=10,50", "replayed, fsyncs"));
    for (vary, measure) in [
        ("Snap-Count = 10 , 50,", "Replayed  FSYNCS"),
        ("snap-count=10 50 # two", "replayed,fsyncs, replayed # both"),
        ("snap-count＝10，50", "replayed、fsyncs"),
    ] {
        let script = with_comments(vary, measure).replace("# vary:", "#VARY ：");
        let script = format!("\u{feff}{}", script.replace('\n', "\r\n"));
        let [read, usual] = [experiment(&script), usual.clone()].map(Sweep::new);
        assert_eq!(read.results(), usual.results(), "{vary}");
        assert_eq!(read.script(1, 3), usual.script(1, 3), "{vary}");
    }
}

#[test]
fn a_setting_changes_only_the_ensemble_and_an_option_every_line_that_has_it() {
    let script = first_script(&with_comments("servers=5,7", "messages"));
    assert!(script.contains("ensemble servers=5"), "{script}");
    assert!(
        script.contains("snap-count=50") && script.contains("servers=1,2"),
        "{script}"
    );
    let script = first_script(&with_comments("timeout=6s,8s", "messages"));
    assert_eq!(script.matches(" timeout=6s\n").count(), 2, "{script}");
    assert!(script.contains("/timeout=4s \"timeout=4s\""), "{script}");
    let script = first_script(&format!(
        "zablab 1\n# vary: tick=1s,2s\n# measure: lost\n{SET_UP}"
    ));
    assert!(script.contains("tick=1s"), "{script}");
}

#[test]
fn the_scripts_own_value_is_found_however_it_is_spelt() {
    for (vary, own) in [
        ("snap-count=10,50,100", Some(1)),
        ("servers=5,3", Some(1)),
        ("timeout=4000ms,8s", Some(0)),
        ("snap-count=10,100", None),
    ] {
        let sweep = Sweep::new(experiment(&with_comments(vary, "lost")));
        assert_eq!(sweep.results().own, own, "{vary}");
    }
}

#[test]
fn a_mistake_is_told_with_its_line_and_the_nearest_word() {
    for (vary, measure, line, said) in [
        ("snapCount=10,20", "lost", 1, "did you mean \"snap-count\"?"),
        ("timout=1s,2s", "lost", 1, "did you mean \"timeout\"?"),
        (
            "per-second=1,2",
            "lost",
            1,
            "an option that a line of the script has",
        ),
        ("servers=3", "lost", 1, "values must be from 2 to 9, not 1"),
        ("seed=1,2,3,4,5,6,7,8,9,10", "lost", 1, "not 10"),
        ("servers=3,many", "lost", 1, "with servers=many, line 3: "),
        ("servers=1,3", "lost", 1, "with servers=1, line 5: "),
        (
            "timeout=2s,2000ms",
            "lost",
            1,
            "2s and 2000ms give the same script",
        ),
        ("servers=3,5", "latancy", 2, "did you mean \"latency\"?"),
        (
            "servers=3,5",
            "false alarms",
            2,
            "did you mean \"false-alarms\"?",
        ),
        ("servers=3,5", "throughput", 2, "(fsyncs, latency, "),
        (
            "servers=3,5",
            "lost, outage, fsyncs",
            2,
            "from 1 to 2, not 3",
        ),
    ] {
        let error = Experiment::read(&with_comments(vary, measure)).expect_err(said);
        let text = error.problem.text();
        assert!(text.en.contains(said), "{}", text.en);
        assert!(!text.zh.is_ascii(), "{}", text.zh);
        assert_eq!(error.at.line, line, "{said}");
    }
}

#[test]
fn a_script_that_must_be_an_experiment_is_told_what_it_lacks() {
    let said = |script: &str, vary| {
        let error = Experiment::required(script, vary, None).expect_err(script);
        error.to_string()
    };
    assert!(said(BODY, None).contains("“# vary: servers=3,5,7”"));
    assert!(said(BODY, Some("seed=1,2")).contains("“# measure: "));
    let prose = with_comments("the seed", "lost");
    assert!(said(&prose, None).starts_with("1:1: expected a key and its values"));
}

//! Tests of share links, which encode a whole run, and of finding the script line that belongs to the current step.

use super::*;

fn followed(fragment: &str) -> Lab {
    let shared = Shared::read(fragment, None).expect("it carries a run");
    let mut lab = Lab::open(None);
    lab.dispatch(Action::Follow(shared.expect("it can be read")));
    finish(&mut lab);
    lab
}

#[test]
fn a_run_comes_back_from_its_link_at_the_same_moment() {
    let mut lab = at_end(SCRIPT);
    lab.dispatch(Action::Perform(crash(2, CrashKind::Power)));
    lab.dispatch(Action::Step(30));
    lab.dispatch(Action::Step(-7));
    lab.dispatch(Action::Write(ServerId(1)));
    let fragment = lab.shared().fragment();
    assert!(fragment.len() < LINK_MAX, "{}", fragment.len());
    let again = followed(&fragment);
    assert_eq!(again.notice(), None);
    assert_eq!(*again.frame(), *lab.frame());
}

#[test]
fn every_text_survives_its_way_through_an_address() {
    for script in [
        "zablab 1\nensemble servers=3\nat 1.2s+2\nclock 2 +1h\nnote \"~&%#?=+ 写入 \u{1F980}'<>\"\n",
        "\n",
        "zablab 1\n",
    ] {
        let shared = Shared {
            scenario: None,
            script: script.to_owned(),
            at: 3,
            digest: 0x00ab_cdef,
        };
        let fragment = shared.fragment();
        let odd = |c: char| !c.is_ascii_graphic() || "\"#<>`'".contains(c);
        assert!(!fragment.contains(odd), "{fragment}");
        let read = Shared::read(&fragment, None).expect("a run").expect("good");
        assert_eq!(read.script.trim_end(), script.trim_end());
        assert_eq!((read.at, read.digest), (3, 0x00ab_cdef));
    }
}

#[test]
fn a_link_made_with_other_rules_is_followed_and_told() {
    let lab = at_end(SCRIPT);
    let shared = Shared {
        digest: 1,
        ..lab.shared()
    };
    let again = followed(&shared.fragment());
    assert_eq!(again.frame().digest, lab.frame().digest);
    assert_eq!(again.notice().map(|n| n.kind), Some(NoticeKind::Limit));
    let beyond = Shared {
        at: 1_000_000,
        ..lab.shared()
    };
    let again = followed(&beyond.fragment());
    assert_eq!(again.notice().map(|n| n.kind), Some(NoticeKind::Limit));
}

#[test]
fn what_is_no_run_is_none_and_what_is_broken_is_an_error() {
    assert_eq!(Shared::read("", None), None);
    assert_eq!(Shared::read("#at=14", None), None);
    let huge = format!("at=1&digest=0&run={}", "a".repeat(70_000));
    for bad in [
        "run=zablab+1",
        "at=1&run=zablab+1",
        "at=x&digest=0&run=zablab+1",
        "at=1&digest=xyz&run=zablab+1",
        "at=1&digest=0&run=%",
        "at=1&digest=0&run=%4",
        "at=1&digest=0&run=%zz",
        "at=1&digest=0&run=%ff%fe",
        &huge,
    ] {
        assert!(matches!(Shared::read(bad, None), Some(Err(_))), "{bad:.60}");
    }
    // An invalid script in a link is reported like any other.
    let shared = Shared::read("at=1&digest=0&run=nonsense", None).expect("a run");
    let mut lab = Lab::open(None);
    let before = lab.frame();
    lab.dispatch(Action::Follow(shared.expect("text it is")));
    finish(&mut lab);
    assert_eq!(lab.notice().map(|n| n.kind), Some(NoticeKind::Script));
    assert_eq!(*lab.frame(), *before);
}

fn opened(fragment: &str, scenario: Option<String>) -> Lab {
    let action = Shared::action(fragment, scenario).expect("it carries a run");
    let mut lab = Lab::open(None);
    lab.dispatch(action.expect("it can be read"));
    finish(&mut lab);
    lab
}

#[test]
fn a_link_may_name_its_moment_and_needs_no_digest() {
    let lab = at_end(SCRIPT);
    let whole = lab.shared().fragment();
    let (_, run) = whole.split_once("&run=").expect("it has the script");
    let elected = lab.place_of("beat:elected").expect("it is a chapter");
    for (before, step) in [
        ("at=beat:elected&", elected),
        ("at=beat%3Aelected&digest=0&", elected),
        ("at=7&", 7),
        ("", 0),
    ] {
        let again = opened(&format!("#{before}run={run}"), None);
        assert_eq!(
            (again.frame().step, again.notice()),
            (step, None),
            "{before}"
        );
        assert_eq!(again.script(), lab.script());
    }
    let lost = opened(&format!("at=beat:nowhere&run={run}"), None);
    assert_eq!(lost.notice().map(|n| n.kind), Some(NoticeKind::Refused));
    std::assert_matches!(Shared::action("at=1&run=%4", None), Some(Err(_)));
}

#[test]
fn a_link_to_the_beginning_does_not_depend_on_the_moment_shown() {
    let own = at_end(SCRIPT).fragment_from_beginning();
    let after_set_up = at_end(SCRIPT).place_of("elected");
    assert_eq!(Ok(opened(&own, None).frame().step), after_set_up);
    assert_eq!(Lab::open(Some("leader-dies")).fragment_from_beginning(), "");

    let mut lab = Lab::open(Some("happy-path"));
    let first = format!("beat:{}", lab.beats()[0]);
    assert_eq!(lab.fragment_from_beginning(), "");
    let without_questions = Lab::open(Some("recipe-queue"));
    assert_eq!(
        without_questions.fragment_from_beginning(),
        format!("at=beat:{}", without_questions.beats()[0])
    );
    lab.dispatch(Action::Perform(crash(2, CrashKind::Power)));
    let again = opened(&lab.fragment_from_beginning(), lab.scenario());
    assert_eq!(again.anchor().to_string(), first);
    assert_eq!(again.script(), lab.script());
}

#[test]
fn the_line_of_the_moment_is_the_last_that_was_carried_out() {
    let mut lab = at_end(SCRIPT);
    let line_at = |lab: &Lab| {
        let line = lab.script_line().expect("something was carried out") as usize;
        lab.script()
            .lines()
            .nth(line - 1)
            .expect("a line")
            .to_owned()
    };
    // In a handwritten script, the current line can also be one that waits, such as `until`.
    for (beat, line) in [("elected", "beat elected"), ("written", "beat written")] {
        lab.dispatch(Action::SeekBeat(beat.to_owned()));
        assert_eq!(line_at(&lab), line);
    }
    lab.dispatch(Action::SeekBeat("elected".to_owned()));
    lab.dispatch(Action::Step(-1));
    assert_eq!(line_at(&lab), "until leader within=5s");
    lab.dispatch(Action::Seek(0));
    assert_eq!(line_at(&lab), "ensemble servers=3 seed=7");
    // After a user's command the script is generated from the run. The current line is then the last command or `beat` line.
    lab.dispatch(Action::Seek(u64::MAX));
    lab.dispatch(Action::Perform(Command::Pause(ServerId(3))));
    assert_eq!(line_at(&lab), "pause 3");
    lab.dispatch(Action::Step(-1));
    assert_eq!(line_at(&lab), "beat written");
    lab.dispatch(Action::SeekBeat("elected".to_owned()));
    assert_eq!(line_at(&lab), "beat elected");
}

#[test]
#[ignore = "slow"]
fn a_link_that_is_cut_off_after_its_step_says_so_or_shows_the_same_moment() {
    let mut lab = at_end(SCRIPT);
    lab.dispatch(Action::Perform(crash(2, CrashKind::Power)));
    let whole = lab.shared().fragment();
    let start = whole.find("&digest").expect("it has a digest") + "&d".len();
    for end in start..whole.len() {
        let cut = &whole[..end];
        if Shared::action(cut, None).expect("it is noticed").is_err() {
            continue;
        }
        let again = opened(cut, None);
        match again.notice() {
            // A link that is cut off in the middle of a number may still parse. In that case only its digest (the hash that
            // verifies the replay) is wrong.
            Some(it) => assert!(
                it.text.en.contains("cut off") || again.frame().step == lab.frame().step,
                "{cut}: {it:?}"
            ),
            None => assert_eq!(again.frame().digest, lab.frame().digest, "{cut}"),
        }
    }
    for complete in ["at=7", "at=7&lang=zh", "at=7&digest=0&lesson=abc"] {
        assert!(Shared::action(complete, None).is_none(), "{complete}");
    }
}

#[test]
fn a_mistyped_id_leads_to_the_nearest_lesson() {
    let nearest = |typed| Library::default().nearest(typed).map(|it| it.id);
    for typed in [
        "leader-die",
        "Leader-Dies",
        "leader-dies.",
        "laeder-dies",
        "leader_dies",
    ] {
        assert_eq!(nearest(typed).as_deref(), Some("leader-dies"), "{typed}");
    }
    assert_eq!(nearest("leader-pow").as_deref(), Some("leader-power-loss"));
    assert_eq!(nearest("Backup").as_deref(), Some("backup"));
    for typed in ["", "l", "nowhere", "课程"] {
        assert_eq!(nearest(typed), None, "{typed}");
    }
}

//! Tests of the failure map as a reader uses it.

use zablab_store::base::rng::{self, Dice};
use zablab_view::inspect::Operation;

use super::*;
use crate::explore::{FaultKind, Outcome, Subject};
use crate::features::map::{MapAction, MapActivity, ShownMap, cell_keys};
use crate::seeds;
use crate::sweep;
use crate::sweep::Extent;

const WATCH: MapAction = MapAction::Watch { watch: false };

fn act(lab: &mut Lab, action: MapAction) {
    lab.dispatch(Action::Map(action));
    finish(lab);
}

fn shown(lab: &Lab) -> Arc<ShownMap> {
    Arc::clone(lab.map().expect("a map is shown"))
}

fn selected(lab: &Lab) -> String {
    let map = shown(lab);
    let keys = map
        .view
        .as_ref()
        .zip(map.selected)
        .and_then(|(view, at)| cell_keys(view, at));
    keys.map(|(row, event)| format!("{row},{event}"))
        .unwrap_or_default()
}

fn select(lab: &mut Lab, row: &str, event: &str) {
    act(lab, MapAction::Select(row.to_owned(), event.to_owned()));
}

fn at_copies() -> Lab {
    let mut lab = Lab::open_story(Some("leader-dies"));
    lab.dispatch(Action::Go("beat:copies".to_owned()));
    lab
}

fn opened() -> Lab {
    let mut lab = at_copies();
    act(&mut lab, MapAction::Open(Some(ServerId(2))));
    lab
}

fn act_on_stage(lab: &mut Lab, operation: Operation) {
    lab.dispatch(Action::Act {
        operation,
        watch: false,
    });
}

/// Watches the selected run to its end, and compares it with its script played alone.
fn assert_watchable(lab: &mut Lab) {
    let run = shown(lab).run.clone().expect("a cell has a run");
    act(lab, WATCH);
    assert!(lab.map().is_none(), "{:?}", lab.notice());
    assert_eq!(
        (lab.frame().step, lab.run().branch().departure()),
        (run.fault_at, Some(run.fault_at)),
        "{}",
        run.script
    );
    assert_eq!(consequence(lab), "");
    lab.dispatch(Action::Next { watch: false });
    assert_eq!(consequence(lab), run.verdict.en, "{}", run.script);
    assert!(lab.own_run().is_some_and(|it| it.has_ended));
    let mut alone = at_end(&run.script);
    let roles = |lab: &Lab| Vec::from_iter(lab.frame().servers.iter().map(|it| it.role));
    if matches!(
        run.outcome,
        Outcome::Dropped | Outcome::Kept | Outcome::Confirmed
    ) {
        assert_eq!(roles(lab), roles(&alone), "{}", run.script);
    }
    alone.dispatch(Action::Seek(lab.frame().step));
    assert_eq!(lab.frame().digest, alone.frame().digest);
}

#[test]
fn a_map_opens_on_the_pressed_server_or_on_the_readers_fault() {
    assert_eq!(selected(&opened()), "s2,fsync-s1");
    let mut first = Lab::open_story(Some("leader-dies"));
    act(&mut first, MapAction::Open(None));
    assert_eq!(
        (&*selected(&first), &shown(&first).request),
        ("s3,send-a", &shown(&opened()).request)
    );
    let mut lab = at_copies();
    act_on_stage(&mut lab, Operation::Do(crash(1, CrashKind::Process)));
    let own = lab.saved();
    act(&mut lab, MapAction::Open(None));
    assert_eq!(
        (&*selected(&lab), shown(&lab).request.fault),
        ("s1,fsync-s1", FaultKind::Kill)
    );
    assert_watchable(&mut lab);
    act(&mut lab, MapAction::Close);
    assert_eq!(lab.saved(), own);
}

#[test]
#[ignore = "slow"]
fn any_cell_plays_as_its_script_and_leaves_nothing_behind() {
    let (mut lab, before) = (opened(), at_copies());
    let mut dice = Dice::new(seeds::first(7), rng::Subject::Generator);
    for fault in FaultKind::ALL {
        for compares in [false, true] {
            lab.dispatch(Action::Map(MapAction::Fault(fault)));
            act(&mut lab, MapAction::Compare(compares));
            let view = shown(&lab).view.clone().expect("a view");
            select(
                &mut lab,
                &dice.pick(&view.rows).key,
                &dice.pick(&view.columns).events[0].key,
            );
            let map = shown(&lab);
            assert_watchable(&mut lab);
            act(&mut lab, MapAction::Back);
            assert_eq!(shown(&lab), map);
        }
    }
    act(&mut lab, WATCH);
    lab.dispatch(Action::BackToLesson);
    assert_eq!((lab.map(), lab.saved()), (None, None));
    assert_eq!(
        (lab.story_view(), lab.frame()),
        (before.story_view(), before.frame())
    );
}

#[test]
#[ignore = "slow"]
fn the_switch_keeps_the_selection_and_an_address_brings_both_back() {
    let mut lab = opened();
    select(&mut lab, "s1-s2-s3", "fsync-s3");
    let cell = selected(&lab);
    act(&mut lab, MapAction::Compare(true));
    assert_eq!(selected(&lab), "s1-s2-s3,proposal-s2");
    act(&mut lab, MapAction::Compare(false));
    assert_eq!(selected(&lab), cell);
    act(&mut lab, MapAction::Compare(true));
    let map = shown(&lab);
    act(&mut lab, WATCH);
    assert_eq!(
        (lab.saved(), lab.anchor().to_string()),
        (None, "beat:copies".to_owned())
    );

    let (mut other, fragment) = (at_copies(), lab.map_fragment().expect("an address"));
    act(
        &mut other,
        MapAction::Follow {
            fragment,
            watch: false,
        },
    );
    assert_eq!(other.frame().digest, lab.frame().digest);
    act(&mut other, MapAction::Back);
    assert_eq!(shown(&other), map);

    // The map's address no longer describes a run in which the reader has acted.
    act_on_stage(&mut lab, Operation::Do(crash(1, CrashKind::Power)));
    assert!(lab.map_fragment().is_none() && lab.shared().script.contains("force-sync=no"));
    act(&mut lab, MapAction::Back);
    assert_eq!(shown(&lab), map);
}

#[test]
fn a_link_plays_its_own_event_before_the_columns_have_split() {
    let (mut lab, mut other) = (opened(), at_copies());
    select(&mut lab, "s1-s3", "proposal-s1");
    act(&mut lab, WATCH);
    let fragment = lab.map_fragment().expect("an address");
    act(
        &mut other,
        MapAction::Follow {
            fragment,
            watch: false,
        },
    );
    assert_eq!(other.script(), lab.script());
}

#[test]
fn a_bad_address_says_what_is_wrong() {
    for fragment in [
        "map=",
        "map=write:x",
        "map=write:9.9",
        "map=write:0.99",
        "map=write&fault=x",
        "map=fact:x",
        "map=write&from=x&watch=on",
        "map=write&compare=x",
    ] {
        let mut lab = at_copies();
        act(
            &mut lab,
            MapAction::Follow {
                fragment: fragment.to_owned(),
                watch: false,
            },
        );
        assert!(
            lab.notice().is_some() || shown(&lab).error.is_some(),
            "{fragment}"
        );
    }
}

#[test]
fn a_map_fills_in_slices_and_can_be_stopped() {
    let mut lab = at_copies();
    lab.dispatch(Action::Map(MapAction::Open(Some(ServerId(2)))));
    while shown(&lab).progress.0 < 10 {
        assert!(lab.work(64));
    }
    act(&mut lab, MapAction::Stop);
    assert_eq!(
        (shown(&lab).activity, shown(&lab).progress.0),
        (MapActivity::Stopped, 10)
    );
    act(&mut lab, MapAction::Continue);
    assert_eq!(shown(&lab), shown(&opened()));
}

#[test]
#[ignore = "slow"]
fn a_search_shows_the_failure_that_it_finds() {
    let mut lab = opened();
    lab.dispatch(Action::Map(MapAction::Search { watch: false }));
    act(&mut lab, MapAction::Stop);
    assert_eq!(shown(&lab).activity, MapActivity::Complete);
    lab.dispatch(Action::Map(MapAction::Compare(true)));
    act(&mut lab, MapAction::Search { watch: false });
    lab.dispatch(Action::NextChapter);
    assert!(consequence(&lab).contains("lost"), "{}", consequence(&lab));
    act(&mut lab, MapAction::Back);
    assert!(shown(&lab).searched.is_some());
}

#[test]
fn a_sandbox_maps_its_election_until_it_has_a_write() {
    let mut lab = Lab::open_story(Some("sandbox-3"));
    lab.dispatch(Action::Map(MapAction::Open(None)));
    assert_eq!(
        shown(&lab).request.subject,
        Subject::Fact("leader".to_owned())
    );
    act(&mut lab, MapAction::Close);
    act_on_stage(&mut lab, Operation::Write(ServerId(1)));
    let own = lab.saved();
    act(&mut lab, MapAction::Open(None));
    std::assert_matches!(shown(&lab).request.subject, Subject::Write(_));
    assert_watchable(&mut lab);
    lab.dispatch(Action::BackToLesson);
    assert_eq!(lab.saved(), own);
}

sweep!(
    #[ignore = "slow"]
    every_course_lesson_has_a_map_at_its_first_and_last_chapter
);
fn every_course_lesson_has_a_map_at_its_first_and_last_chapter(extent: Extent) {
    let mut wrong = Vec::new();
    for id in Lab::lessons()
        .into_iter()
        .filter(|it| extent.has_lesson(it))
    {
        let mut lab = Lab::open_story(Some(&id));
        let chapters = lab.moments_from(true);
        for chapter in [&chapters[0], &chapters[chapters.len() - 1]] {
            lab.dispatch(Action::Go(chapter.clone()));
            lab.dispatch(Action::Map(MapAction::Open(None)));
            while shown(&lab).view.is_none() && lab.work(500) {}
            match shown(&lab).run {
                Some(_) => assert_watchable(&mut lab),
                None => wrong.push(format!("{id} {chapter}: {:?}", shown(&lab).error)),
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn no_map_gives_away_a_task_or_a_scored_answer() {
    let mut lab = at_copies();
    assert!(lab.offers_map(false) && !lab.offers_map(true));
    let mut lessons = Lab::lessons()
        .into_iter()
        .map(|it| Lab::open_story(Some(&it)));
    lab = lessons
        .find(|it| it.lesson().is_some_and(|it| it.task().is_some()))
        .expect("a task");
    lab.dispatch(Action::FreePlay);
    act(&mut lab, MapAction::Open(None));
    assert!(!lab.offers_map(false) && lab.map().is_none());
}

#[test]
fn a_chapter_shows_its_map_once_its_question_is_closed() {
    let (mut lab, mut maps) = (Lab::open_story(Some("every-moment")), 0);
    for chapter in lab.run().branch().whole().beat_names() {
        assert!(!lab.is_asking() || lab.map().is_none(), "{chapter}");
        lab.dispatch(Action::Give(Given::Skipped));
        finish(&mut lab);
        let block = lab.lesson().and_then(|it| it.map_at(&chapter));
        assert_eq!(
            lab.map().map(|it| it.compares),
            block.map(|it| it.compare.is_some()),
            "{chapter}"
        );
        if block.is_some() {
            let before = (shown(&lab), lab.story_view());
            assert_watchable(&mut lab);
            lab.dispatch(Action::BackToLesson);
            assert_eq!((shown(&lab), lab.story_view()), before);
            maps += 1;
        }
        lab.dispatch(Action::NextChapter);
    }
    assert!(maps > 0);
}

#[test]
fn the_map_of_an_own_run_says_what_it_covers_and_selects_the_crash_whoever_is_pressed() {
    let of_lesson = shown(&opened());
    let scope = &of_lesson.view.as_ref().expect("a view").scope.en;
    assert!(
        of_lesson.lead.is_empty() && scope.contains("“crash 3 power at=before-commit”"),
        "{scope}"
    );

    let mut lab = at_copies();
    act_on_stage(&mut lab, Operation::Do(crash(3, CrashKind::Power)));
    act_on_stage(&mut lab, Operation::Do(Command::Restart(ServerId(3))));
    act(&mut lab, MapAction::Open(Some(ServerId(1))));
    let map = shown(&lab);
    assert_eq!(selected(&lab), "s3,fsync-s1");
    assert_eq!(map.run.as_ref().map(|run| run.outcome), Some(Outcome::Kept));
    assert!(
        map.lead
            .en
            .starts_with("This map replays your run up to the write")
    );
    assert!(
        map.view
            .as_ref()
            .is_some_and(|view| view.scope.en.ends_with("left out: “crash 3 power”."))
    );
}

#[test]
#[ignore = "slow"]
fn a_map_with_one_outcome_leads_with_the_reason() {
    let mut lab = Lab::open_story(Some("two-leaders"));
    let third = lab.run().branch().whole().beat_names()[2].clone();
    lab.dispatch(Action::Go(format!("beat:{third}")));
    act(&mut lab, MapAction::Open(Some(ServerId(1))));
    let lead = shown(&lab).lead.en.clone();
    assert!(
        lead.starts_with("Every run ends as “Never happened”")
            && lead.ends_with("reaches no quorum."),
        "{lead}"
    );
}

#[test]
fn sentences_have_the_lessons_names_and_notation() {
    let mut lab = opened();
    for (event, en, zh) in [
        ("send-a", "after your client sends", "你的客户端发出"),
        ("proposal-s1", "PROPOSAL for write 6", "对写入 6 的"),
        ("fsync-s1", "the fsync of write 6", "写入 6 的 fsync"),
    ] {
        select(&mut lab, "s1", event);
        let said = shown(&lab).run.clone().expect("a cell has a run").detail;
        assert!(said.en.contains(en) && said.zh.contains(zh), "{said:?}");
    }
}

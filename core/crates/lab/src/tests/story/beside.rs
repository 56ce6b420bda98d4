//! Tests of the second run, which repeats the main run with other settings and is shown beside it.

use super::*;
use crate::Given;
use zablab_view::frame::ClientOutcome;

fn answers(lab: &Lab) -> [ClientOutcome; 2] {
    let beside = lab.beside().expect("the lesson compares two rules");
    let frames = [lab.frame(), beside.frame];
    frames.map(|frame| {
        frame
            .followed
            .as_ref()
            .expect("there is a write")
            .answer
            .clone()
    })
}

/// Opens a lesson, skips the question in the chapter `question`, and goes to `chapter`.
fn past_question(id: &str, question: &str, chapter: &str) -> Lab {
    let mut lab = Lab::open(Some(id));
    lab.dispatch(Action::SeekBeat(question.to_owned()));
    lab.dispatch(Action::Give(Given::Skipped));
    lab.dispatch(Action::SeekBeat(chapter.to_owned()));
    lab
}

#[test]
fn one_script_runs_by_two_rules_at_the_same_time() {
    let mut lab = Lab::open(Some("all-must-agree"));
    let beside = lab.beside().expect("the lesson compares two rules");
    assert_eq!(beside.there.en, "ZooKeeper");
    assert_eq!(beside.parting, None, "nothing was written yet");
    lab.dispatch(Action::SeekBeat("one-is-off".to_owned()));
    lab.dispatch(Action::Give(Given::Skipped));
    lab.dispatch(Action::SeekBeat("waits".to_owned()));
    let [here, there] = answers(&lab);
    assert_eq!(here, ClientOutcome::Asked(OutcomeView::Pending));
    assert!(
        matches!(there, ClientOutcome::Asked(OutcomeView::Confirmed(..))),
        "{there:?}"
    );
    let beside = lab.beside().expect("the same");
    let parting = beside.parting.expect("only one has committed it");
    assert_eq!(parting.server, ServerId(3));
    assert!(parting.after_us < 50_000, "{parting:?}");
    let state = |frame: &Frame| frame.servers[0].cells.last().map(|cell| cell.state);
    assert_eq!(state(&lab.frame()), Some(CellState::Durable));
    assert_eq!(state(&beside.frame), Some(CellState::Applied));
    lab.dispatch(Action::SeekBeat("back".to_owned()));
    let [here, there] = answers(&lab);
    assert!(
        [here, there]
            .iter()
            .all(|it| matches!(it, ClientOutcome::Asked(OutcomeView::Confirmed(..))))
    );
    // Seeking back in the main run also moves the other run back.
    lab.dispatch(Action::SeekBeat("one-is-off".to_owned()));
    assert!(answers(&lab).iter().all(|it| *it == ClientOutcome::NotSent));
}

#[test]
fn what_the_reader_does_happens_in_both() {
    let mut lab = Lab::open(Some("all-must-agree"));
    lab.dispatch(Action::SeekBeat("back".to_owned()));
    lab.dispatch(Action::Perform(crash(1, CrashKind::Power)));
    let beside = lab.beside().expect("the same");
    let down = |frame: &Frame| !frame.servers[0].power.has_memory();
    assert!(down(&lab.frame()) && down(&beside.frame));
    lab.dispatch(Action::Undo);
    let beside = lab.beside().expect("the same");
    assert!(!down(&lab.frame()) && !down(&beside.frame));
}

#[test]
fn an_open_question_stays_open_in_both() {
    let mut lab = Lab::open_story(Some("all-must-agree"));
    lab.dispatch(Action::SeekBeat("one-is-off".to_owned()));
    assert!(lab.is_asking());
    assert!(answers(&lab).iter().all(|it| *it == ClientOutcome::NotSent));
    lab.dispatch(Action::Give(Given::Answer(1)));
    lab.dispatch(Action::Next { watch: false });
    let [here, there] = answers(&lab);
    assert_eq!(here, ClientOutcome::Asked(OutcomeView::Pending));
    assert!(
        matches!(there, ClientOutcome::Asked(OutcomeView::Confirmed(..))),
        "{there:?}"
    );
}

#[test]
fn a_run_with_a_defect_is_compared_with_the_corrected_one() {
    let lost = "committed, but lost";
    for (id, beat, here, there) in [
        ("old-backup-shipped", "end", lost, "committed; 3 of 3"),
        ("admin-restore-shipped", "end", lost, "committed; 1 of 1"),
        (
            "dirty-snapshot-shipped",
            "later",
            "not committed, but in the data",
            "on 0 of 3",
        ),
    ] {
        let mut lab = Lab::open(Some(id));
        assert_eq!(lab.compares(), Some(false), "{id}");
        assert_eq!(lab.beside(), None, "{id}: nobody asked for it");
        lab.dispatch(Action::Beside(true));
        lab.dispatch(Action::SeekBeat(beat.to_owned()));
        let beside = lab.beside().expect("it stands beside");
        for (frame, fact) in [(lab.frame(), here), (beside.frame, there)] {
            let verdict = frame.verdict.as_ref().expect("there is a write");
            assert!(verdict.fact.en.starts_with(fact), "{id}: {verdict:?}");
        }
        lab.dispatch(Action::Write(ServerId(1)));
        assert_eq!(
            (lab.compares(), lab.beside()),
            (None, None),
            "{id}: the run is the reader's own"
        );
    }
    assert_eq!(
        Lab::open(Some("happy-path")).compares(),
        None,
        "it has no defect"
    );
}

#[test]
fn what_another_belief_loses_zookeeper_had_not_promised() {
    let ok =
        |answer: &ClientOutcome| matches!(answer, ClientOutcome::Asked(OutcomeView::Confirmed(..)));
    let lab = past_question("memory-is-enough", "promised", "back");
    let [here, there] = answers(&lab);
    assert!(ok(&here) && !ok(&there), "{here:?} {there:?}");
    let there = lab.beside().expect("it compares").frame;
    let gone = |frame: &Frame| frame.followed.as_ref().is_some_and(|write| write.is_gone);
    assert!(gone(&lab.frame()) && gone(&there), "it was on no disk");
}

/// For each server, returns the zxid counter of the lesson's tracked write on that server, and whether another write has
/// displaced it.
fn own_places(frame: &Frame) -> Vec<(Option<u32>, bool)> {
    let write = frame.followed.as_ref().expect("there is a write");
    let places = write.places.iter();
    places
        .map(|own| (own.zxid.map(|zxid| zxid.counter), own.displaced))
        .collect()
}

#[test]
fn by_gossip_a_seat_has_two_owners_and_one_of_them_is_forgotten() {
    let mut lab = past_question("gossip", "split", "two-ok");
    let [here, there] = answers(&lab);
    std::assert_matches!(here, ClientOutcome::Asked(OutcomeView::Confirmed(..)));
    assert_eq!(there, ClientOutcome::Asked(OutcomeView::Pending));
    assert_eq!(
        own_places(&lab.frame()),
        [(Some(4), false), (None, false), (None, false)]
    );
    let gone = |frame: &Frame| frame.followed.as_ref().is_some_and(|write| write.is_gone);
    let beside = lab.beside().expect("it compares").frame;
    assert!(!gone(&lab.frame()) && !gone(&beside), "it only waits");
    lab.dispatch(Action::SeekBeat("equal".to_owned()));
    assert_eq!(own_places(&lab.frame())[0], (Some(4), true));
    assert!(gone(&lab.frame()), "the newer booking stands everywhere");
    assert_eq!(lab.ledger().lost, 1);
    let [_, there] = answers(&lab);
    std::assert_matches!(there, ClientOutcome::Asked(OutcomeView::Failed(..)));
}

#[test]
fn sorted_by_time_one_write_has_two_numbers() {
    let lab = past_question("sorted-by-time", "first", "apart");
    assert_eq!(
        own_places(&lab.frame()),
        [(Some(5), false), (Some(4), true), (Some(4), true)]
    );
    let beside = lab.beside().expect("it compares").frame;
    assert_eq!(
        own_places(&beside),
        [(Some(5), false); 3],
        "a leader numbered it for all"
    );
    let write = beside.followed.as_ref().expect("there is a write");
    assert!(write.is_final && write.undone.is_empty());
}

#[test]
fn under_the_same_script_zookeeper_keeps_all_its_promises() {
    for id in ["all-must-agree", "gossip", "sorted-by-time"] {
        let mut lab = Lab::open(Some(id));
        lab.dispatch(Action::Seek(u64::MAX));
        let frame = lab.beside().expect("it compares").frame;
        let broken = |invariant: &&InvariantView| invariant.holds != Some(true);
        assert_eq!(frame.lamps.len(), 6, "{id}");
        assert_eq!(frame.lamps.iter().find(broken), None, "{id}");
    }
}

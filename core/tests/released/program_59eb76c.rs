//! A program of somebody else, written for the first documented engine. It is never adapted: when it does not
//! compile any more, or finds something else, a promise is broken.

use std::sync::Arc;

use zablab_core::lab::{Action, Direction, Lab, ServerId, Unit};
use zablab_core::scenario::{Options, Runner, parse};
use zablab_core::view::frame::CellState;

const SCRIPT: &str = "zablab 1
ensemble servers=3 seed=7
until leader within=10s
client a server=1
a create /x \"1\"
until reply a within=5s
beat written
crash 3 power
until leader 2 within=20s
beat elected
restart 3
until synced 3 within=20s
expect data /x \"1\" on=all
expect lost none
";

#[test]
fn a_script_is_run_and_its_timeline_read() {
    let program = parse(SCRIPT).expect("the script is correct");
    let mut runner = Runner::new(Arc::new(program), Options::default());
    runner.finish_with(&mut ());
    assert!(runner.all_held());
    let timeline = runner.timeline();
    assert!(timeline.monitor().verdicts().violations().next().is_none());
    assert!(timeline.len() > 100 && timeline.now().0 > 0);
    let node = |id: u8| {
        let server = timeline.world().host(ServerId(id)).process.as_ref();
        server.and_then(|peer| peer.db().tree.node("/x").cloned())
    };
    assert!((1..=3).all(|id| node(id).is_some()));
    let (end, middle) = (timeline.len(), timeline.len() / 2);
    let mut past = timeline.fork_at(middle);
    assert_eq!(past.len(), middle);
    while past.len() < end && past.step().is_some() {}
    assert!(past.monitor().verdicts().violations().next().is_none());
}

#[test]
fn a_lab_is_driven_and_its_frames_are_read() {
    let mut lab = Lab::new(SCRIPT).expect("the script is correct");
    assert_eq!(lab.beats(), ["written", "elected"]);
    lab.dispatch(Action::SeekBeat("written".to_owned()));
    let frame = lab.frame();
    assert_eq!(frame.servers.len(), 3);
    let states = frame.servers.iter().flat_map(|row| &row.cells);
    assert!(
        states
            .map(|cell| cell.state)
            .any(|state| state == CellState::Applied)
    );
    lab.dispatch(Action::SeekBeat("elected".to_owned()));
    let at = lab.transport().step;
    lab.dispatch(Action::StepBy(Unit::Message, Direction::Back));
    assert!(lab.transport().step < at);
    lab.dispatch(Action::Write(ServerId(1)));
    lab.dispatch(Action::Play);
    assert!(lab.is_playing());
    while lab.advance(1_000_000) && lab.transport().step < at + 200 {}
    lab.dispatch(Action::Pause);
    assert!(lab.breaches().is_empty());
    lab.dispatch(Action::Undo);
    assert!(lab.script().starts_with("zablab 1"));
    let (id, title) = Lab::scenarios().remove(0);
    assert_eq!(Lab::open(Some(&id)).scenario(), Some(id));
    assert!(!title.en.is_empty() && !title.zh.is_empty());
}

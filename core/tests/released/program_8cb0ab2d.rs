//! A program that uses everything the release 8cb0ab2d promised to Rust programs. It is never adapted: when it no
//! longer compiles or passes, that promise is broken.

use std::sync::Arc;

use zablab_core::check::{Property, Verdict};
use zablab_core::history::{Keep, Timeline};
use zablab_core::lab::scenarios::{SCENARIOS, Scenario};
use zablab_core::lab::{
    Action, Breach, Command, CrashKind, Direction, EventLine, Given, Lab, MarkKind, NoticeKind,
    Profile, ServerId, Shared, Speed, Transport, Unit, check_lesson,
};
use zablab_core::scenario::{
    Options, Progress, Runner, ScriptError, parse, parse_bytes, print, recorded,
};
use zablab_core::view::frame::{CellState, Role};
use zablab_core::view::{Frame, Lang, Text};

const FAILOVER: &str = "zablab 1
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

const LOSS: &str = "zablab 1
ensemble servers=3 seed=7
until leader within=10s
client a server=1
a create /x \"1\"
until reply a within=5s
crash 1 process
crash 2 process
crash 3 process
wipe 1
wipe 2
wipe 3
restart 1
restart 2
restart 3
until leader within=20s
run 2s
expect lost none
";

fn run(script: &str, options: Options) -> Runner {
    let program = parse(script).expect("the script is correct");
    let mut runner = Runner::new(Arc::new(program), options);
    assert_eq!(runner.finish_with(&mut ()), Progress::Finished);
    runner
}

fn finish(lab: &mut Lab) {
    while lab.work(1_000) {}
}

#[test]
fn scripts_are_parsed_printed_and_refused() {
    let program = parse_bytes(FAILOVER.as_bytes()).expect("the script is correct");
    let printed = print::program(&program);
    let again = parse(&printed).expect("a printed script is correct");
    assert!(again.actions().eq(program.actions()));
    let error: ScriptError = parse("zablab 1\nensemble\nrun backwards\n").expect_err("line 3");
    assert_eq!((error.at.line, error.at.column), (3, 5));
    assert!(!error.problem.text().zh.is_empty() && !error.to_string().is_empty());
}

#[test]
fn a_script_runs_whole_in_slices_and_under_a_release() {
    let whole = run(FAILOVER, Options::default());
    assert!(whole.all_held() && whole.passed() && whole.unforeseen().is_empty());
    let mut checks = whole.checks().iter();
    assert!(checks.any(|check| check.ok && check.at.line == 14 && check.text.contains("lost")));

    let mut sliced = Runner::new(Arc::new(whole.program().clone()), Options::default());
    while sliced.advance(10) == Progress::More {}
    assert_eq!(sliced.world().digest(), whole.world().digest());

    let release = Options {
        keep: Keep::NoHistory,
        profile: Profile::from_name("3.9.4"),
        ..Options::default()
    };
    assert!(run(&FAILOVER.replace("power", "process"), release).passed());
}

#[test]
fn a_timeline_is_read_sought_and_replayed() {
    let mut timeline: Timeline = run(FAILOVER, Options::default()).into_timeline();
    let (end, digest) = (timeline.len(), timeline.world().digest());
    assert!(!timeline.is_empty() && timeline.now().0 > 0);
    let beats = timeline.recording().beats.clone();
    assert_eq!(beats[0].name, "written");
    assert_eq!(timeline.steps(0..10).len(), 10);
    let written = timeline.seek(beats[0].at_step);
    assert_eq!(written.world.steps(), beats[0].at_step);
    assert!(written.step.is_some() && written.verdicts.violations().next().is_none());
    assert_eq!(timeline.fork_at(end / 2).len(), end / 2);
    let replayed = Timeline::replay(timeline.recording(), end, Keep::Everything);
    assert_eq!(replayed.world().digest(), digest);
    let script = print::program(&recorded(&timeline));
    assert_eq!(run(&script, Options::default()).world().digest(), digest);
}

#[test]
fn verdicts_say_what_holds_and_what_broke() {
    let never_lost = Property::from_name("S9").expect("S9 is a property");
    let good = run(FAILOVER, Options::default());
    let monitor = good.timeline().monitor();
    let verdict: Verdict = monitor.verdicts().of(never_lost);
    assert_eq!(verdict.as_bool(), Some(true));
    let lamps = monitor.lamps().map(|lamp| lamp.name);
    assert_eq!(lamps, ["I1", "I2", "I3", "I4", "I5", "I6"]);
    assert!(monitor.properties().iter().any(|(name, _)| *name == "S1"));
    assert!(monitor.lost().is_empty());

    let bad = run(LOSS, Options::default());
    assert!(!bad.all_held() && bad.unforeseen().contains(&never_lost));
    let monitor = bad.timeline().monitor();
    let verdict = monitor.verdicts().of(never_lost);
    let violation = verdict.violation().expect("the write is gone");
    assert_eq!(violation.property.name(), "S9");
    assert!(violation.at.0 < bad.timeline().len() && !violation.witness.is_empty());
    assert!(violation.assumption.is_some() && !monitor.lost().is_empty());
}

#[test]
fn a_lab_shows_frames_events_and_its_transport() {
    let mut lab = Lab::new(FAILOVER).expect("the script is correct");
    assert_eq!(lab.beats(), ["written", "elected"]);
    lab.dispatch(Action::Go("beat:written".to_owned()));
    let frame: Arc<Frame> = lab.frame();
    let transport: Transport = lab.transport();
    assert_eq!(frame.step, transport.step);
    assert!(transport.step < transport.total && !transport.playing);
    assert!(transport.marks.iter().any(|m| m.kind == MarkKind::Crash));
    assert_eq!((frame.ensemble.voters, frame.ensemble.majority), (3, 2));
    assert!(frame.now_us > 0 && !frame.digest.is_empty());
    assert_eq!((frame.clients.len(), frame.lamps.len()), (1, 6));
    assert!(frame.lamps.iter().all(|lamp| lamp.holds != Some(false)));
    assert!(!frame.columns.shown.is_empty() && !frame.caption.sentences.is_empty());
    let mut servers = frame.servers.iter();
    let leader = servers.find(|row| row.role == Some(Role::Leading));
    let leader = leader.expect("somebody leads");
    assert_eq!(leader.id, ServerId(3));
    assert!(leader.cells.iter().any(|c| c.state == CellState::Applied));
    let last: EventLine = lab.events().pop().expect("something happened");
    assert_eq!((last.step + 1, last.at_us), (frame.step, frame.now_us));
    let text: Text = last.text;
    assert_ne!(text.get(Lang::En), text.get(Lang::Zh));

    lab.dispatch(Action::Step(-2));
    lab.dispatch(Action::SetUnit(Unit::Beat));
    lab.dispatch(Action::StepUnit(Direction::Forward));
    assert_eq!(lab.transport().step, transport.step);
    lab.dispatch(Action::SetSpeed(Speed::Double));
    lab.dispatch(Action::Play);
    for _ in 0..20 {
        lab.advance(500_000);
    }
    lab.dispatch(Action::Pause);
    assert!(lab.transport().step > transport.step && !lab.is_playing());
}

#[test]
fn a_lab_branches_undoes_saves_and_shares() {
    let mut lab = Lab::new(FAILOVER).expect("the script is correct");
    lab.dispatch(Action::SeekBeat("written".to_owned()));
    lab.dispatch(Action::Perform(Command::Crash {
        server: ServerId(1),
        kind: CrashKind::Process,
    }));
    lab.dispatch(Action::Pause);
    assert!(lab.script().contains("crash 1 process"));
    assert_eq!(lab.transport().branches.len(), 2);
    lab.dispatch(Action::Undo);
    assert_eq!(lab.transport().branches.len(), 1);
    lab.dispatch(Action::Redo);
    assert_eq!(lab.transport().branch, 1);

    let link = Shared::read(&lab.shared().fragment(), None);
    let link = link.expect("it carries a run").expect("it can be read");
    let saved = lab.saved().expect("it was edited");
    for action in [Action::Follow(link), Action::Restore(saved)] {
        let mut other = Lab::open(None);
        other.dispatch(action);
        finish(&mut other);
        assert_eq!(other.frame().digest, lab.frame().digest);
    }
    lab.dispatch(Action::SwitchBranch(0));
    assert_eq!(&*lab.script(), FAILOVER);
    lab.dispatch(Action::Load("zablab 1\nnonsense\n".to_owned()));
    finish(&mut lab);
    assert_eq!(lab.notice().map(|it| it.kind), Some(NoticeKind::Script));
}

#[test]
fn a_lab_names_breaches() {
    let mut lab = Lab::new(LOSS).expect("the script is correct");
    assert!(lab.breaches().is_empty());
    lab.dispatch(Action::Seek(u64::MAX));
    let breaches = lab.breaches();
    let lost: Option<&Breach> = breaches.iter().find(|it| it.property == "S9");
    let lost = lost.expect("the write is gone");
    assert_eq!(lost.lamp.as_deref(), Some("I1"));
    assert!(lost.why.is_some() && !lost.what.en.is_empty() && !lost.witness.is_empty());
}

#[test]
fn scenarios_are_listed_opened_and_checked() {
    assert_eq!(Lab::scenarios().len(), SCENARIOS.len());
    let lesson = Scenario::find("leader-dies").expect("ids never change");
    assert!(lesson.script().contains("beat copies") && !lesson.title().en.is_empty());
    assert!(lesson.check().is_empty() && !check_lesson(FAILOVER, "title =").is_empty());
    let mut lab = Lab::open(None);
    lab.dispatch(Action::Open(lesson.id.to_owned()));
    finish(&mut lab);
    assert_eq!(lab.scenario().as_deref(), Some("leader-dies"));
    lab.dispatch(Action::SeekBeat("power-loss".to_owned()));
    assert!(lab.is_asking());
    lab.dispatch(Action::Give(Given::Skipped));
    lab.dispatch(Action::Next { watch: false });
    assert!(!lab.is_asking());
}

//! Tests of how the lab follows a running ensemble and shows a saved run file. The test plays the sockets and the channel.

use zablab_core::base::{ClientId, Duration, Lang, ServerId, Text};
use zablab_core::lab::run_file::{RunFileInput, RunFileState, RunFileView};
use zablab_core::lab::{Action, Command, CrashKind, Direction, Lab};
use zablab_core::live::{Limits, Live, RequestFault, add_verdict, default_set_up};
use zablab_core::scenario::Images;
use zablab_core::view::Target;
use zablab_core::view::inspect::{MenuItem, Operation};
use zablab_core::view::stage::StageLayout;
use zablab_core::world::aim::Leg;
use zablab_tests::rig::{Rig, cell_file};
use zablab_tests::{frames, seeds};

const SOCKET: u64 = 1;
const POWER_LOSS: Command = Command::Crash {
    server: ServerId(3),
    kind: CrashKind::Power,
};

struct Watched {
    live: Live,
    lab: Lab,
    file: String,
    requests: i32,
    ticks: u64,
}

impl Watched {
    fn start(limits: Limits) -> Self {
        let mut live = Live::start(default_set_up(0), Images::new(), limits).expect("it starts");
        live.announce("127.0.0.1:1,127.0.0.1:2,127.0.0.1:3");
        let mut lab = Lab::open_story(Some("sandbox-3"));
        lab.open_run_file(None);
        let mut watched = Self {
            live,
            lab,
            file: String::new(),
            requests: 0,
            ticks: 0,
        };
        watched.pass(1);
        watched
    }

    fn with_client() -> Self {
        let mut watched = Self::start(Limits::default());
        watched.connect();
        watched
    }

    fn connect(&mut self) {
        self.live.opened(SOCKET, ServerId(1));
        self.live.received(SOCKET, &frames::handshake());
        self.pass(30);
    }

    /// Creates `/n1`, then `/n2`, and so on.
    fn write(&mut self) {
        self.requests += 1;
        let path = format!("/n{}", self.requests);
        self.live
            .received(SOCKET, &frames::create(self.requests, &path, b"secret"));
    }

    /// Lets time pass for the ensemble and the page, while the client pings. Returns the new sentences on the stage.
    fn pass(&mut self, seconds: u64) -> Vec<String> {
        let mut said = vec![self.view().sentence.en];
        for _ in 0..seconds * 10 {
            self.ticks += 1;
            if self.ticks.is_multiple_of(30) {
                self.live.received(SOCKET, &frames::request(-2, 11, &[]));
            }
            self.live.want_news();
            self.live
                .advance_to(self.live.now() + Duration::from_ms(100));
            self.live.take_outputs();
            self.deliver();
            self.lab.advance(100_000);
            said.push(self.view().sentence.en);
        }
        said.dedup();
        said.split_off(1)
    }

    fn deliver(&mut self) {
        let text = self.live.take_recorded();
        self.file += &text;
        self.lab.tell_run_file(RunFileInput::Text(text));
        while self.lab.work(64) {}
    }

    fn view(&self) -> RunFileView {
        view(&self.lab)
    }

    fn shows(&self, request: i32) -> bool {
        self.lab
            .znode(ServerId(1), &format!("/n{request}"))
            .is_some()
    }

    fn cut_power(&mut self) -> Vec<String> {
        self.lab.dispatch(Action::Act {
            operation: Operation::Do(POWER_LOSS),
            watch: true,
        });
        self.lab.take_live_lines()
    }
}

fn view(lab: &Lab) -> RunFileView {
    lab.run_file().expect("a run file is open")
}

/// Steps as far as it goes, and returns every sentence on the way.
fn walk(lab: &mut Lab, direction: Direction) -> Vec<String> {
    let mut said = vec![view(lab).sentence.en];
    while if direction == Direction::Back {
        view(lab).has_previous
    } else {
        view(lab).has_next
    } {
        lab.dispatch(Action::Move {
            direction,
            watch: false,
        });
        said.push(view(lab).sentence.en);
        assert!(said.len() < 1_000, "stepping does not end");
    }
    said
}

fn saved_file() -> String {
    let mut watched = Watched::with_client();
    watched.write();
    watched.pass(1);
    watched.live.finish();
    watched.deliver();
    assert_eq!(watched.view().state, RunFileState::Ended);
    assert!(watched.view().hint.en.starts_with("zablab live has ended"));
    watched.file
}

fn opened(text: &str) -> Lab {
    let mut lab = Lab::open_story(None);
    lab.open_run_file(Some("a.zabrun".to_owned()));
    lab.tell_run_file(RunFileInput::Text(text.to_owned()));
    lab.tell_run_file(RunFileInput::End);
    assert!(lab.work(10));
    assert!(lab.working().is_some_and(|it| it.steps <= 10));
    while lab.work(10) {}
    lab
}

#[test]
fn one_write_is_told_move_by_move_in_both_layouts_and_pings_leave_its_last_sentence() {
    for (layout, least) in [
        (StageLayout::Servers, 5),
        (StageLayout::Messages, 5),
        (StageLayout::Clients, 1),
    ] {
        let mut watched = Watched::start(Limits::default());
        assert_eq!(
            watched.view().command.as_deref(),
            Some("zkCli.sh -server 127.0.0.1:1")
        );
        watched.lab.dispatch(Action::Layout(layout));
        watched.connect();
        assert_eq!(watched.view().command, None);
        watched.write();
        let mut said = watched.pass(1);
        assert!(watched.lab.motion_ms().is_some());
        said.extend(watched.pass(60));
        assert!(
            said.len() >= least && said.concat().contains("/n1"),
            "{said:#?}"
        );
        assert!(watched.shows(1));
        assert_eq!(watched.lab.shot().map(|it| it.layout()), Some(layout));

        let version = watched.lab.version();
        assert_eq!(watched.pass(60), [""; 0]);
        assert_eq!(
            (watched.lab.version(), watched.lab.wait_us()),
            (version, None)
        );
    }
}

#[test]
#[ignore = "slow"]
fn the_stage_keeps_up_with_a_burst_and_with_a_slow_stream() {
    for (each_second, seconds, lag) in [(60, 15, 8), (1, 90, 30)] {
        let mut watched = Watched::with_client();
        let mut has_skipped = false;
        for second in 1..=seconds {
            (0..each_second).for_each(|_| watched.write());
            watched.pass(1);
            has_skipped |= watched.view().hint.en.contains("skipped ahead");
            assert!(
                second <= lag || watched.shows((second - lag) * each_second),
                "{each_second} a second, after {second} s"
            );
        }
        assert!(has_skipped);
    }
}

#[test]
fn a_replay_that_is_behind_says_so_and_is_not_slowed_by_renders() {
    let mut watched = Watched::with_client();
    (0..100).for_each(|_| watched.write());
    watched.live.want_news();
    watched
        .live
        .advance_to(watched.live.now() + Duration::from_s(2));
    watched
        .lab
        .tell_run_file(RunFileInput::Text(watched.live.take_recorded()));
    let version = watched.lab.version();
    for _ in 0..10 {
        assert!(watched.lab.work(64));
        watched.lab.advance(100_000);
    }
    assert_eq!(watched.lab.version(), version);
    assert!(watched.view().hint.en.contains("catching up"));
    watched.pass(2);
    assert!(watched.shows(100));
}

#[test]
fn the_past_stands_still_while_the_ensemble_runs_on() {
    let mut watched = Watched::with_client();
    watched.lab.dispatch(Action::Pause);
    watched.write();
    assert_eq!(watched.pass(5), [""; 0]);
    assert_eq!(watched.view().state, RunFileState::Past);
    assert!(!watched.shows(1) && !watched.lab.has_hands());
    assert_eq!(watched.cut_power(), [""; 0]);

    watched.lab.tell_run_file(RunFileInput::Now);
    assert_eq!(watched.view().state, RunFileState::Following);
    assert!(watched.shows(1));

    let mut back = walk(&mut watched.lab, Direction::Back);
    back.reverse();
    assert_eq!(walk(&mut watched.lab, Direction::Forward), back);
    watched
        .lab
        .tell_run_file(RunFileInput::Seek(watched.view().length - 10));
    watched.lab.dispatch(Action::Play);
    assert_eq!(watched.view().state, RunFileState::Past);
    watched.pass(60);
    assert_eq!(watched.view().state, RunFileState::Following);
}

#[test]
fn a_fault_goes_to_the_ensemble_and_nothing_changes_the_run_locally() {
    let mut watched = Watched::with_client();
    let total = watched.lab.transport().total;
    for action in [
        Action::Perform(POWER_LOSS),
        Action::Step(500),
        Action::Next { watch: false },
        Action::Write(ServerId(1)),
        Action::Undo,
        Action::Hold,
    ] {
        watched.lab.dispatch(action);
        while watched.lab.work(64) {}
    }
    assert_eq!(watched.cut_power(), ["crash 3 power"]);
    assert_eq!(watched.lab.transport().total, total);
    watched.live.submit(1, "crash 3 power");
    let said = watched.pass(2);
    assert!(
        said[0].contains("S3") && said[0].contains("power"),
        "{said:#?}"
    );
    assert_eq!(watched.view().warnings, []);
}

#[test]
fn an_armed_fault_gets_a_sentence() {
    let mut watched = Watched::with_client();
    watched.live.submit(1, "lose next reply client=c1");
    let said = watched.pass(2);
    assert!(said.concat().contains("reply"), "{said:#?}");
}

#[test]
fn menus_offer_faults_but_no_requests() {
    let mut lab = Watched::with_client().lab;
    for (target, first) in [
        (Target::Server(ServerId(1)), "crash-power"),
        (Target::Client(ClientId(0)), "lose-reply"),
    ] {
        let menu = lab.menu_page(&target).expect("it has a menu");
        let ids: Vec<&str> = menu
            .items
            .iter()
            .flat_map(MenuItem::offers)
            .map(|it| it.id.as_str())
            .collect();
        assert_eq!(ids[0], first);
        assert!(
            !ids.iter()
                .any(|it| matches!(*it, "write" | "read" | "connect")),
            "{ids:?}"
        );
    }
    assert!(!lab.has_menu(&Target::Message(1)) && !lab.offers_map(false));
}

#[test]
fn a_saved_file_loads_in_slices_and_stays_out_of_links_and_storage() {
    let mut lab = opened(&saved_file());
    assert_eq!(
        (view(&lab).state, view(&lab).warnings),
        (RunFileState::Saved, Vec::new())
    );
    assert!(walk(&mut lab, Direction::Back).concat().contains("/n1"));
    assert!(!lab.has_hands());
    let before = Lab::open_story(None);
    assert_eq!(lab.saved_in_any_case(), before.saved_in_any_case());
    assert_eq!(lab.shared(), before.shared());

    lab.dispatch(Action::Open("sandbox-5".to_owned()));
    while lab.work(64) {}
    assert_eq!((lab.run_file(), lab.frame().servers.len()), (None, 5));
}

#[test]
fn a_file_that_is_not_the_whole_run_says_so_and_keeps_its_beginning() {
    let file = saved_file();
    let (beginning, last_line) = file.split_at(file.rfind("zablab end").expect("it has ended"));
    let digest = last_line
        .split(' ')
        .find(|it| it.starts_with("digest="))
        .expect("it has one");
    let mut limited = Watched::start(Limits {
        steps: 2_000,
        ..Limits::default()
    });
    limited.connect();
    (0..300).for_each(|_| limited.write());
    limited.pass(10);
    assert!(limited.view().hint.en.contains("keeps serving"));
    for (text, warning) in [
        (beginning.to_owned(), "breaks off"),
        (file.replace(digest, "digest=0x0000000000000000"), "differs"),
        (format!("{beginning}nonsense\n"), "of the run file"),
        (limited.file, "limit"),
    ] {
        let lab = opened(&text);
        assert!(
            view(&lab).warnings[0].en.contains(warning),
            "{:?}",
            view(&lab)
        );
        assert!(lab.znode(ServerId(3), "/n1").is_some(), "{warning}");
    }
}

#[test]
fn without_an_ensemble_the_page_says_what_to_do() {
    for (input, problem) in [
        (RunFileInput::WrongToken, "token"),
        (RunFileInput::End, "Start zablab live"),
    ] {
        let mut lab = Lab::open_story(None);
        lab.open_run_file(None);
        lab.tell_run_file(input);
        while lab.work(64) {}
        assert_eq!(view(&lab).state, RunFileState::Failed);
        assert!(view(&lab).sentence.en.contains(problem));
    }
}

#[test]
fn a_cell_opens_where_its_fault_strikes_and_both_layouts_lead_back_there() {
    let (repair_after, fsync) = (Duration::from_ms(500), Duration::from_s(1));
    for (fault, words) in [
        (RequestFault::Lose(Leg::Request), "cannot know"),
        (RequestFault::Lose(Leg::Reply), "cannot know"),
        (RequestFault::CommitLate { fsync }, "cannot know"),
        (RequestFault::KillLeader { repair_after }, "dies"),
        (RequestFault::Expire, "expire"),
    ] {
        for seed in seeds::or_fresh(0..12) {
            let mut lab = opened(&cell_file(fault.clone(), seed));
            let first = view(&lab);
            assert!(first.fault.is_some_and(|it| it.abs_diff(first.offset) < 10));
            assert!(first.has_next && !first.is_playing && first.warnings.is_empty());
            for layout in StageLayout::ALL.into_iter().rev() {
                lab.dispatch(Action::Layout(layout));
                lab.tell_run_file(RunFileInput::Now);
                lab.tell_run_file(RunFileInput::Fault);
                let said = view(&lab).sentence.en;
                assert!(
                    said.contains(words),
                    "{fault:?}, {seed}, {layout:?}: {said}"
                );
            }
            assert_eq!(view(&lab), first);
        }
    }
}

#[test]
fn a_verdict_may_have_any_text_and_without_a_fault_changes_nothing_else() {
    let mut file = saved_file();
    let plain = view(&opened(&file));
    let odd = "\"a\" \\n <b> multi {\r\n# zablab fault\ncrash 1\u{1b}";
    add_verdict(&mut file, &Text::new(odd, "长".repeat(999)), true);
    let mut shown = view(&opened(&file.replace('\n', " \r\n")));
    let verdict = shown.verdict.take().expect("it has one");
    assert!(verdict.holds);
    assert_eq!(verdict.sentence.en, odd.replace(char::is_control, " "));
    assert_eq!(verdict.sentence.zh, "长".repeat(400) + "…");
    assert_eq!(shown, plain);
    let damaged = file.replace("verdict true", "verdict maybe");
    assert_eq!(view(&opened(&damaged)), plain);
}

#[test]
fn binary_counters_differ_on_every_stage() {
    for bytes in [u64::to_be_bytes, u64::to_le_bytes] {
        let mut labs = [1, 2].map(|number| {
            let mut rig = Rig::new("ensemble");
            let socket = rig.connect(1);
            rig.live
                .received(socket, &frames::create(1, "/n", &bytes(number)));
            rig.pass(100);
            opened(&rig.saved())
        });
        for layout in StageLayout::ALL {
            for (width, height) in [(378, 330), (700, 260), (1200, 500)] {
                let [one, two] = labs.each_mut().map(|lab| {
                    lab.dispatch(Action::Layout(layout));
                    let shot = lab.shot().expect("it has a picture");
                    let picture = shot.animation(width, height, Lang::En).at(shot.motion_ms());
                    picture.to_svg("")
                });
                assert!(one != two && one.contains("0x0"), "{layout:?}, {width}");
                assert!(!one.contains(char::REPLACEMENT_CHARACTER));
            }
        }
    }
}

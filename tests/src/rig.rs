//! Drives a live run without sockets or a clock, and replays its run file.

use std::collections::{BTreeMap, BTreeSet};

use zablab_core::base::{Duration, ServerId};
use zablab_core::history::Keep;
use zablab_core::live::{
    Answer, Baseline, Limits, ListedRequest, Live, Output, ReplayProgress, RequestFault,
    RunFileEnding, RunReplay,
};
use zablab_core::scenario::{Images, parse};

use crate::frames;

/// A live run with everything that it has put out.
pub struct Rig {
    pub live: Live,
    /// The frames that each socket has received.
    pub sent: BTreeMap<u64, Vec<Vec<u8>>>,
    pub closed: BTreeSet<u64>,
    pub answers: Vec<Answer>,
    pub notices: Vec<String>,
    pub warnings: Vec<String>,
    pub file: String,
}

impl Rig {
    pub fn new(set_up: &str) -> Self {
        Self::with_limits(set_up, Limits::default())
    }

    pub fn with_limits(set_up: &str, limits: Limits) -> Self {
        let program = parse(set_up).expect("the set-up is well-formed");
        Self {
            live: Live::start(program, Images::new(), limits).expect("the set-up passes"),
            sent: BTreeMap::new(),
            closed: BTreeSet::new(),
            answers: Vec::new(),
            notices: Vec::new(),
            warnings: Vec::new(),
            file: String::new(),
        }
    }

    pub fn pass(&mut self, ms: u64) {
        let end = self.live.now() + Duration::from_ms(ms);
        while self.live.now() < end {
            self.live.advance_to(end);
        }
        for output in self.live.take_outputs() {
            match output {
                Output::Send { socket, bytes } => {
                    assert!(!self.closed.contains(&socket), "socket {socket} is closed");
                    self.sent.entry(socket).or_default().push(bytes);
                }
                Output::Close { socket } => assert!(self.closed.insert(socket)),
                Output::Answer { answer, .. } => self.answers.push(answer),
                Output::Warning(text) => self.warnings.push(text.en),
                Output::LineWarning { text, .. } => assert!(self.warnings.contains(&text.en)),
                Output::Notice(text) => self.notices.push(text.en),
            }
        }
        self.file += &self.live.take_recorded();
    }

    /// Opens a socket and sends its first bytes. No time passes.
    pub fn open(&mut self, server: u8, bytes: &[u8]) -> u64 {
        let socket = self.sent.len() as u64;
        self.sent.insert(socket, Vec::new());
        self.live.opened(socket, ServerId(server));
        self.live.received(socket, bytes);
        socket
    }

    /// Asks for a new session, and waits long enough for the answer.
    pub fn connect(&mut self, server: u8) -> u64 {
        let socket = self.open(server, &frames::handshake());
        self.pass(100);
        socket
    }

    /// Types a line, waits until it is done, and returns its error.
    pub fn error_of(&mut self, line: &str) -> Option<String> {
        let earlier = self.answers.len();
        self.live.type_line(line);
        while self.answers.len() == earlier {
            self.pass(1);
        }
        let Answer { ok, error, .. } = self.answers[earlier].clone();
        assert_eq!(ok, error.is_none());
        error
    }

    #[track_caller]
    pub fn run(&mut self, lines: &str) {
        for line in lines.lines() {
            assert_eq!(self.error_of(line), None, "{line}");
        }
    }

    /// Ends the run, asserts that its file replays to the same digest, and returns the file.
    #[track_caller]
    pub fn saved(&mut self) -> String {
        self.live.finish();
        self.pass(0);
        let (replay, end) = replayed(&self.file, u64::MAX);
        assert_eq!(
            (end, replay.difference()),
            (ReplayProgress::Ended(RunFileEnding::Complete), None),
            "{}",
            self.file
        );
        let digest = replay.timeline().map(|it| it.world().digest());
        assert_eq!(digest, Some(self.live.world().digest()));
        self.file.clone()
    }
}

/// Replays at most `steps` steps of a whole file.
pub fn replayed(file: &str, steps: u64) -> (RunReplay, ReplayProgress) {
    let mut replay = RunReplay::new(Keep::NoHistory);
    replay.feed(file);
    replay.end_of_input();
    let progress = replay.advance(steps, &mut ());
    (replay, progress)
}

/// The file of a short run with an outside client, a simulated one and faults.
pub fn sample_file() -> String {
    let mut rig = Rig::new("client a\na multi {\ncreate /m \"1\"\n}\nbeat ready");
    rig.live.announce("127.0.0.1:2181");
    let socket = rig.connect(1);
    rig.live
        .received(socket, &frames::assorted("/a", b"one").concat());
    rig.run("run 200ms\nlose next reply op=create\ncrash 2 power\nexpire c1\nrun 50ms");
    rig.saved()
}

/// The file of a run in which a fault strikes the write that raises a binary counter from 1 to 2.
pub fn cell_file(fault: RequestFault, seed: u64) -> String {
    let mut rig = Rig::new(&format!("ensemble seed={seed}"));
    let write = ListedRequest {
        nth: 3,
        client: "c1".to_owned(),
        operation: "setData",
        path: Some("/n".to_owned()),
        is_write: true,
        owners: Vec::new(),
    };
    let baseline = Baseline::new(vec![write.clone()], vec![write]);
    rig.live.list_requests(Some((fault, baseline.finder(0))));
    let socket = rig.connect((seed % 3) as u8 + 1);
    for frame in [
        frames::create(1, "/n", &1_u64.to_be_bytes()),
        frames::get(2, "/n"),
        frames::set(3, "/n", &2_u64.to_be_bytes()),
    ] {
        rig.live.received(socket, &frame);
        rig.pass(100);
    }
    rig.pass(2_000);
    rig.connect(2);
    rig.saved()
}
